//! What the scripts of version 0.1.3 have left on a site that runs PAF.

use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{fs, io, thread};

use pengine_control::{AgentAnswer, AgentRequest, Client, ClientError, Lifetime, Reply, Request};

use super::systemctl;
use crate::error::{AtPath, Result};
use crate::files;
use crate::instance::Instance;
use crate::program::SHORT_TIME;
use crate::server::sql::{Connection, identifier};

const SETTINGS: &str = "/etc/pengine/postgresql";
const STATE: &str = "/var/lib/pengine-postgresql";
/// The units, each with the one that has started it.
const UNITS: [(&str, &str); 2] =
    [("pengine-postgresql-recover.service", "multi-user.target"), ("pengine-postgresql-rejoin.service", "pengined.service")];

/// How often the daemon looks whether all nodes are upgraded.
const REMINDER_INTERVAL: Duration = Duration::from_secs(30);

/// If those scripts have prepared this node, starts a thread that says so in `pengine status` until the site has adopted the agent.
///
/// # Errors
///
/// Their settings are there, but can't be read.
pub fn remind_of_adoption(socket: PathBuf) -> io::Result<()> {
    let text = match fs::read_to_string(SETTINGS) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(()),
        text => text?,
    };
    let resource = text.lines().find_map(|line| line.strip_prefix("RESOURCE=")).unwrap_or("db").to_owned();
    let remind_for_ever = move || {
        loop {
            thread::sleep(REMINDER_INTERVAL);
            if !Path::new(SETTINGS).exists() {
                return;
            }
            // The daemon may have no term yet. The next round tries again.
            let _ = remind(&socket, &resource);
        }
    };
    thread::Builder::new().name("adoption".to_owned()).spawn(remind_for_ever).map(drop)
}

/// A problem would stop a rolling upgrade, which has to end before the adoption. So it is a note until all nodes have that note.
fn remind(socket: &Path, resource: &str) -> Result<(), ClientError> {
    let mut client = Client::connect(socket)?;
    let mut ask = |request| client.ask(&Request::Agent(request));
    let set = |end: &str, text: String| AgentRequest::SetAttribute {
        name: format!("{resource}-{end}"),
        value: Some(text),
        node: None,
        lifetime: Lifetime::Reboot,
        private: false,
        dampening: None,
    };
    let Reply::Agent(AgentAnswer::Active { nodes: active }) = ask(AgentRequest::Locate { resource: resource.to_owned() })? else {
        return Ok(());
    };
    let command = format!("'pengine postgresql adopt {resource}'");
    ask(set("note", format!("once all nodes are upgraded, run {command}")))?;
    let notes =
        ask(AgentRequest::GetAttribute { name: format!("{resource}-note"), node: None, lifetime: Some(Lifetime::Reboot) })?;
    if let (Reply::Agent(AgentAnswer::Values { values }), Reply::Agent(AgentAnswer::Nodes { nodes, .. })) =
        (notes, ask(AgentRequest::Nodes)?)
        && nodes.iter().all(|node| node.online)
        && active.iter().all(|(node, _)| values.iter().any(|note| note.node == *node))
    {
        ask(set(
            "repair",
            format!("the units that recover and rewind it after a failure are no longer installed. Run {command}"),
        ))?;
    }
    Ok(())
}

/// The files of the units are gone after the upgrade, so `systemctl disable` would fail.
pub(super) fn remove_units() -> Result<()> {
    for (unit, parent) in UNITS {
        if systemctl(&["is-active", unit])? {
            systemctl(&["stop", unit])?;
        }
        files::remove(&Path::new("/etc/systemd/system").join(format!("{parent}.wants")).join(unit))?;
    }
    systemctl(&["daemon-reload"])?;
    files::remove_all(Path::new(STATE))?;
    files::remove(Path::new(SETTINGS))
}

pub(super) fn remove_settings(instance: &Instance) -> Result<()> {
    let path = instance.config.with_file_name("conf.d").join("cluster.conf");
    let is_ours = fs::read(&path).if_present(&path)?.is_some_and(|text| text.starts_with(b"# The script 'prepare' of pengine"));
    if is_ours { files::remove(&path) } else { Ok(()) }
}

/// The schema came first in the superuser's search path, so a table may have landed there. Then both stay.
pub(super) fn clean_database(instance: &Instance, server: &Connection) -> Result<()> {
    let script = format!(
        "select to_regprocedure('paf.pg_last_wal_receive_lsn()') is not null as is_prepared \\gset
        \\if :is_prepared
            begin;
            drop function paf.pg_last_wal_receive_lsn();
            select not exists (select from pg_depend where refclassid = 'pg_namespace'::regclass and refobjid = 'paf'::regnamespace)
                as is_empty \\gset
            \\if :is_empty
                drop schema paf;
                alter role {} in database postgres reset search_path;
            \\endif
            commit;
        \\endif",
        identifier(&instance.user)
    );
    server.run(instance, &script, SHORT_TIME).map(drop)
}
