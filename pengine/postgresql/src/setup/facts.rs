//! What a command needs to know about a node before it changes anything.

use std::fs;
use std::os::unix::fs::MetadataExt as _;
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};

use crate::error::{AtPath, Error, Result};
use crate::instance::Instance;
use crate::program::{SHORT_TIME, output};
use crate::rule::members::Members;
use crate::rule::position::{Position, Timeline};
use crate::server::configuration::{Configuration, application_name};
use crate::server::status::Server;
use crate::server::wal::Wal;
use crate::state_file::{Data, StateFile};
use crate::{files, repair};

const OLDEST_VERSION: u32 = 15;
const DEBIAN_CONFIGURATIONS: &str = "/etc/postgresql";

/// The state of PostgreSQL on a node.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[allow(clippy::struct_excessive_bools)]
pub struct Facts {
    /// The major version of the programs, if they are installed.
    pub version: Option<u32>,
    /// Why the agent could not run this installation.
    pub obstacle: Option<String>,
    /// The data directory has more than a new installation.
    pub has_user_data: bool,
    /// The data was set up as a standby.
    pub is_standby: bool,
    /// The agent has taken the data for the cluster's, or is repairing it.
    pub is_enrolled: bool,
    /// The members, as far as this node knows.
    pub members: Members,
    /// The end of the WAL, if the data can be used.
    pub position: Option<Position>,
    /// The highest timeline that this node has heard of.
    pub timeline: Timeline,
    /// It has the replicas' password.
    pub has_password: bool,
    /// A copy was asked for, and is not complete.
    pub wants_copy: bool,
    /// Why the last repair has failed, or can't begin.
    pub repair_failure: Option<String>,
    /// The server, if it answers.
    pub server: Option<Running>,
}

/// A server that answers.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Running {
    /// It accepts writes.
    pub is_primary: bool,
    /// The names under which replicas stream from it.
    streaming: Vec<String>,
}

impl Running {
    /// Whether the replica of a node streams from this server.
    #[must_use]
    pub fn feeds(&self, node: &str) -> bool {
        self.streaming.contains(&application_name(node))
    }
}

pub(super) fn version(instance: &Instance) -> Result<u32> {
    let text = output(instance.command("postgres").arg("--version"), SHORT_TIME)?;
    let number = text.split(|letter: char| !letter.is_ascii_digit()).find_map(|digits| digits.parse().ok());
    number.ok_or(Error::Program { program: "postgres".to_owned(), message: text })
}

impl Facts {
    pub(super) fn of(instance: &Instance) -> Result<Self> {
        let (version, state) = match StateFile::open(instance) {
            // A new copy replaces it.
            Err(Error::Damaged(_)) => (version(instance)?, crate::state_file::State::default()),
            file => (version(instance)?, file?.get().clone()),
        };
        let is_usable = matches!(state.data, Data::Foreign | Data::Intact);
        // Data that can't be read is no obstacle to a command that replaces it.
        let wal = Wal::open(instance).ok().filter(|_| is_usable);
        let position = wal.as_ref().and_then(|wal| wal.history().ok()).map(|history| history.end);
        let server = Server::observe(instance, SHORT_TIME)?;
        Ok(Self {
            version: Some(version),
            obstacle: check(instance, version).err().map(|error| error.to_string()),
            has_user_data: repair::has_user_data(instance)?,
            is_standby: files::exists(&instance.standby_signal())?,
            is_enrolled: state.data != Data::Foreign,
            members: state.membership.newest(),
            position,
            timeline: wal.map(|wal| wal.newest_history()).unwrap_or_default().max(state.promise),
            has_password: files::exists(&instance.password_file())?,
            wants_copy: state.wants_copy,
            repair_failure: repair::last_failure(instance)?,
            server: server.status().map(|status| Running {
                is_primary: !status.is_standby,
                streaming: status.replicas.iter().filter(|it| it.is_streaming).map(|it| it.name.clone()).collect(),
            }),
        })
    }
}

fn check(instance: &Instance, version: u32) -> Result<()> {
    if version < OLDEST_VERSION {
        return Err(Error::Refused("the agent needs PostgreSQL 15 or later"));
    }
    let parent = instance.datadir.parent().unwrap_or(&instance.datadir);
    rustix::fs::access(parent, rustix::fs::Access::WRITE_OK).at(parent)?;
    if let Some(found) = fs::symlink_metadata(&instance.datadir).if_present(&instance.datadir)?
        && (found.is_symlink() || found.dev() != fs::metadata(parent).at(parent)?.dev())
    {
        return Err(Error::Refused(
            "the data directory is a mount point or a link, so no copy could replace it. Use a directory inside it",
        ));
    }
    if instance.config.starts_with(&instance.datadir) && instance.is_empty()? {
        return Ok(());
    }
    let [level, senders, addresses] =
        Configuration::draft(instance)?.values(["wal_level", "max_wal_senders", "listen_addresses"])?;
    if level == "minimal" || senders == "0" {
        return Err(Error::Refused("wal_level or max_wal_senders allows no replication. Remove them from the configuration"));
    }
    if addresses.split(',').all(|address| ["", "localhost", "127.0.0.1", "::1"].contains(&address.trim())) {
        return Err(Error::Refused(
            "listen_addresses keeps the other nodes out. Remove it from the configuration, or set it to '*'",
        ));
    }
    Ok(())
}

/// The paths in a directory.
fn children(directory: impl AsRef<Path>) -> Result<Vec<PathBuf>> {
    let directory = directory.as_ref();
    let names = if directory.is_dir() { files::names(directory)? } else { Vec::new() };
    Ok(names.into_iter().map(|name| directory.join(name)).collect())
}

/// The only configuration file in the places of Debian and Red Hat.
fn usual_configuration() -> Result<PathBuf> {
    let mut directories = vec![PathBuf::from("/var/lib/pgsql/data")];
    for version in children(DEBIAN_CONFIGURATIONS)? {
        directories.extend(children(version)?);
    }
    directories.extend(children("/var/lib/pgsql")?.into_iter().map(|version| version.join("data")));
    let found: Vec<PathBuf> = directories.iter().map(|it| it.join("postgresql.conf")).filter(|it| it.is_file()).collect();
    match found.as_slice() {
        [only] => Ok(only.clone()),
        [] => Err(Error::Refused(
            "there is no postgresql.conf in the usual places. Install PostgreSQL, or name the file with --config",
        )),
        _ => Err(Error::Refused("there are several databases. Name the postgresql.conf of one with --config")),
    }
}

/// Completes an instance of which `config` and `bindir` may be empty.
pub(super) fn discover(given: &Instance) -> Result<Instance> {
    let mut instance = given.clone();
    if instance.config.as_os_str().is_empty() {
        instance.config = usual_configuration()?;
    }
    fs::metadata(&instance.config).at(&instance.config)?;
    let directory = instance.config.parent().unwrap_or(Path::new("/")).to_owned();
    // Debian has /etc/postgresql/VERSION/NAME, and the others have the file in the data directory.
    let debian = directory.strip_prefix(DEBIAN_CONFIGURATIONS).ok().and_then(|rest| rest.to_str()?.split_once('/'));
    if instance.bindir.as_os_str().is_empty() {
        let path = directory.join("PG_VERSION");
        let version =
            debian.map(|(version, _)| version.to_owned()).or(fs::read_to_string(&path).if_present(&path)?).unwrap_or_default();
        let places = [
            format!("/usr/lib/postgresql/{}/bin", version.trim()),
            format!("/usr/pgsql-{}/bin", version.trim()),
            "/usr/bin".to_owned(),
        ];
        let found = places.into_iter().map(PathBuf::from).find(|place| place.join("postgres").exists());
        instance.bindir =
            found.ok_or(Error::Refused("the program postgres is not in the usual places. Name its directory with --bindir"))?;
    }
    let mut command = instance.command("postgres");
    command
        .arg("-D")
        .arg(&directory)
        .arg("-c")
        .arg(format!("config_file={}", instance.config.display()))
        .args(["-C", "data_directory"]);
    instance.datadir = output(&mut command, SHORT_TIME)?.trim_end().into();
    instance.logfile = match debian {
        Some((version, name)) => format!("/var/log/postgresql/postgresql-{version}-{name}.log").into(),
        None => files::with_suffix(&instance.datadir, "log"),
    };
    Ok(instance)
}
