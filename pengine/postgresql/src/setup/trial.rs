//! Tries settings before they are stored. One that keeps a server from starting would do so on all nodes after a power cut.

use std::fs::{self, DirBuilder};
use std::os::unix::fs::DirBuilderExt as _;
use std::path::Path;

use crate::error::{AtPath, Error, Result};
use crate::files;
use crate::instance::Instance;
use crate::program::{SHORT_TIME, output};
use crate::server::configuration::{AUTO_FILE, Configuration};
use crate::server::processes::Postmaster;
use crate::server::sql::{Connection, literal};

const CONTROL_FILE: &str = "global/pg_control";

/// Fails unless a server could start with the instance's settings. Returns those of the names that need a restart.
pub(super) fn try_settings(instance: &Instance, names: &[String]) -> Result<Vec<String>> {
    let draft = Configuration::draft(instance)?;
    if files::exists(&instance.datadir.join(CONTROL_FILE))? {
        rehearse_start(instance, &draft)?;
    }
    let Some(postmaster) = Postmaster::find(instance)? else { return Ok(Vec::new()) };
    let names: Vec<String> = names.iter().map(|name| literal(&name.to_ascii_lowercase())).collect();
    let query =
        format!("select name from pg_settings where context = 'postmaster' and name = any (array[{}]::text[])", names.join(", "));
    match Connection::local(instance, &postmaster).run(instance, &query, SHORT_TIME) {
        // A replica may not accept sessions yet. The primary knows the answer, too.
        Err(Error::Program { .. }) => Ok(Vec::new()),
        result => Ok(result?.lines().map(str::to_owned).collect()),
    }
}

/// To compute its need of memory, the server compares its settings and loads its libraries. That locks the data directory, so it gets a
/// stand-in.
fn rehearse_start(instance: &Instance, draft: &Configuration<'_>) -> Result<()> {
    let stand_in = instance.run_path("trial");
    files::remove_all(&stand_in)?;
    DirBuilder::new().recursive(true).mode(0o700).create(stand_in.join("global")).at(&stand_in)?;
    for name in ["PG_VERSION", CONTROL_FILE] {
        let path = instance.datadir.join(name);
        fs::copy(&path, stand_in.join(name)).at(&path)?;
    }
    files::replace(&stand_in.join(AUTO_FILE), draft.read_auto_file()?.kept)?;
    let mut command = draft.server();
    command.arg("-c").arg(format!("data_directory={}", stand_in.display()));
    command.args(["-c", "log_line_prefix=", "-c", "log_destination=stderr", "-C", "shared_memory_size"]);
    let answer = match output(&mut command, SHORT_TIME) {
        Err(Error::Program { message, .. }) => return Err(Error::Unstartable(complaint(&message, draft.path()))),
        result => result?,
    };
    let needed_mb: u64 = answer.trim().parse().map_err(|_| Error::Program { program: "postgres".to_owned(), message: answer })?;
    let system = rustix::system::sysinfo();
    let present_mb = (u128::from(system.totalram) * u128::from(system.mem_unit)) >> 20;
    if u128::from(needed_mb) > present_mb {
        return Err(Error::Unstartable(format!(
            "it would need {needed_mb} MB of shared memory, and the machine has {present_mb} MB"
        )));
    }
    Ok(())
}

/// The server's message without its levels, and without what it says about the draft, which the user has never seen.
fn complaint(message: &str, draft: &Path) -> String {
    let places = [" in file", " FATAL: configuration file"].map(|words| format!("{words} \"{}\"", draft.display()));
    let end = places.iter().filter_map(|place| message.find(place)).min().unwrap_or(message.len());
    ["LOG: ", "FATAL: ", "postgres: "].iter().fold(message[..end].to_owned(), |text, level| text.replace(level, ""))
}
