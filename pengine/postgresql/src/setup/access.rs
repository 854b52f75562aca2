//! How the replicas log in: their role, its password, and `pg_hba.conf`.

use std::fmt::Write as _;
use std::fs;
use std::net::ToSocketAddrs as _;
use std::path::{Path, PathBuf};

use crate::error::{AtPath, Error, Result};
use crate::files;
use crate::instance::Instance;
use crate::program::SHORT_TIME;
use crate::server::configuration::Configuration;
use crate::server::processes::Postmaster;
use crate::server::sql::{Connection, literal};

/// Besides replicating, the role compares timelines, measures the database before a copy, and does what `pg_rewind` needs.
const RIGHTS: &str = "
    grant connect on database postgres to pengine;
    grant pg_checkpoint, pg_read_all_stats to pengine;
    grant execute on function pg_ls_dir(text, boolean, boolean), pg_stat_file(text, boolean), pg_read_binary_file(text),
        pg_read_binary_file(text, bigint, bigint, boolean) to pengine;
    alter role pengine set statement_timeout = 0;
    alter role pengine set search_path = pg_catalog;";

fn password_prefix() -> String {
    format!("*:*:*:{}:", Instance::ROLE)
}

pub(super) fn read_password(instance: &Instance) -> Result<Option<String>> {
    let path = instance.password_file();
    let text = fs::read_to_string(&path).if_present(&path)?;
    text.map(|text| text.trim_end().strip_prefix(&password_prefix()).map(str::to_owned).ok_or(Error::Damaged(path))).transpose()
}

pub(super) fn store_password(instance: &Instance, password: &str) -> Result<()> {
    if password.is_empty() || !password.bytes().all(|byte| byte.is_ascii_alphanumeric()) {
        return Err(Error::Refused("the replicas' password must consist of letters and digits"));
    }
    files::replace(&instance.password_file(), format!("{}{password}\n", password_prefix()))
}

pub(super) fn set_up_role(instance: &Instance, server: &Connection) -> Result<()> {
    let password = read_password(instance)?.ok_or(Error::Refused("this node lacks the replicas' password"))?;
    let (role, password) = (Instance::ROLE, literal(&password));
    let script = format!(
        "begin; set local password_encryption = 'scram-sha-256';
        select 'create role {role}' where to_regrole('{role}') is null \\gexec
        alter role {role} login replication password {password} valid until 'infinity'; {RIGHTS} commit;"
    );
    // An error's text may quote the statement.
    server.run(instance, &format!("\\set VERBOSITY terse\n{script}"), SHORT_TIME).map(drop)
}

fn authentication_file(instance: &Instance) -> Result<PathBuf> {
    let [path] = Configuration::draft(instance)?.values(["hba_file"])?;
    fs::canonicalize(&path).at(Path::new(&path))
}

/// The networks of the lines that `create` has written, or the script of version 0.1.3.
pub(super) fn clients(instance: &Instance) -> Result<Vec<String>> {
    let path = authentication_file(instance)?;
    let bytes = fs::read(&path).at(&path)?;
    let mut networks = Vec::new();
    for line in String::from_utf8_lossy(&bytes).lines() {
        if let ["host", "all" | "all,replication", "all", network, "scram-sha-256"] =
            line.split(' ').collect::<Vec<_>>().as_slice()
        {
            networks.push((*network).to_owned());
        }
    }
    Ok(networks)
}

/// The replicas' lines go first, where no line of the site can reject them. That of the clients goes last, where it overrides none.
pub(super) fn admit(instance: &Instance, hosts: &[String], clients: &[String]) -> Result<()> {
    // Where the configuration is in the data directory, a blank node gets it with its copy.
    if !files::exists(&instance.config)? {
        return Ok(());
    }
    let path = authentication_file(instance)?;
    let old = fs::read(&path).at(&path)?;
    let has = |text: &[u8], line: &str| text.split(|&byte| byte == b'\n').any(|present| present.trim_ascii() == line.as_bytes());
    let mut first = String::new();
    for host in hosts {
        for address in (host.as_str(), 0).to_socket_addrs().at(Path::new(host))? {
            let prefix = if address.is_ipv4() { 32 } else { 128 };
            let line = format!("host replication,postgres {} {}/{prefix} scram-sha-256", Instance::ROLE, address.ip());
            if !has(&old, &line) && !has(first.as_bytes(), &line) {
                // Writing to a string can't fail.
                let _ = writeln!(first, "{line}");
            }
        }
    }
    let last = clients.iter().map(|network| format!("host all all {network} scram-sha-256")).filter(|line| !has(&old, line));
    let new =
        [first.as_bytes(), &old, last.flat_map(|line| ["\n".to_owned(), line, "\n".to_owned()]).collect::<String>().as_bytes()]
            .concat();
    if new != old {
        let permissions = fs::metadata(&path).at(&path)?.permissions();
        files::replace(&path, new)?;
        fs::set_permissions(&path, permissions).at(&path)?;
    }
    Postmaster::find(instance)?.map_or(Ok(()), |postmaster| postmaster.reload())
}
