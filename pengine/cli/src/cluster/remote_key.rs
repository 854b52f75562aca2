//! Hands out the key with which cluster nodes connect to remote, guest and bundle nodes (REMOTE-2).

use super::super::{CommandError, status};
use super::corosync_check::quote;
use super::files::new_key;
use super::handover::{Manager, hosts};
use super::machine::{Machine, Member};
use super::print_line;
use super::setup::Setup;

/// Bundles mount exactly this file into their containers.
pub(super) const PATH: &str = "/etc/pacemaker/authkey";
/// The daemons use this key if they have none of their own. It lets its owner join the cluster, so it is never handed out.
pub(super) const FALLBACK: &str = "/etc/corosync/authkey";

/// The key, and whether to write it.
pub(super) struct RemoteKey {
    bytes: Vec<u8>,
    is_dry_run: bool,
}

fn read_file(machine: Machine<'_>, path: &str) -> Result<Option<Vec<u8>>, CommandError> {
    let bytes = machine.run(&format!("[ ! -e {0} ] || cat {0}", quote(path)), b"")?;
    Ok((!bytes.is_empty()).then_some(bytes))
}

/// The key that the daemon of a machine uses, unless it is that of corosync.
fn read(machine: Machine<'_>) -> Result<Option<Vec<u8>>, CommandError> {
    match Setup::of(machine)?.text("remote-key-file") {
        "" | FALLBACK => Ok(None),
        path => read_file(machine, path),
    }
}

impl RemoteKey {
    /// The key that a machine has.
    pub(super) fn of(machine: Machine<'_>, is_dry_run: bool) -> Result<Option<Self>, CommandError> {
        Ok(read(machine)?.map(|bytes| Self { bytes, is_dry_run }))
    }

    /// The key of the cluster, or a new one. Debian's Pacemaker makes a random key on each machine, so the nodes may differ. Then
    /// that of a node with a working connection wins, or else that of this machine.
    pub(super) fn of_cluster(members: &[Member<'_>], is_dry_run: bool) -> Result<Self, CommandError> {
        let here = Machine { address: None };
        let setup = Setup::of(here)?;
        let running = [Manager::Pengined, Manager::Pacemaker].into_iter().find(|manager| setup.is_active(manager.unit()));
        let hosts = running.map(|manager| manager.cib(here)).transpose()?.as_ref().map(hosts).unwrap_or_default();
        let mut members = members.to_vec();
        members.sort_by_key(|member| (!hosts.values().any(|host| host == member.name), member.machine.address.is_some()));
        for member in members {
            if let Some(key) = Self::of(member.machine, is_dry_run)? {
                return Ok(key);
            }
        }
        if !hosts.is_empty() {
            let problem = format_args!(
                "nothing was changed, because the remote nodes use the key {FALLBACK}, and a new key on the cluster nodes would get \
                 them fenced. First put the same new key into {PATH} on all cluster nodes and remote nodes"
            );
            return Err(CommandError::new(status::INCOMPLETE, problem));
        }
        Ok(Self { bytes: new_key()?, is_dry_run })
    }

    /// Fails if another cluster uses a machine with its own key.
    fn refuse_foreign(&self, member: Member<'_>) -> Result<(), CommandError> {
        if read(member.machine)?.is_none_or(|bytes| bytes == self.bytes) || !Setup::of(member.machine)?.is_managed() {
            return Ok(());
        }
        let problem = format_args!(
            "nothing was changed, because {} has a different authentication key and is already managed by a cluster",
            member.name
        );
        Err(CommandError::new(status::INCOMPLETE, problem))
    }

    /// Writes the key on a machine, unless it is there. Another one is kept as a copy. Returns whether it was missing.
    pub(super) fn install(&self, member: Member<'_>) -> Result<bool, CommandError> {
        let setup = Setup::of(member.machine)?;
        let mut is_written = self.write(member, PATH)?;
        if !["", PATH, FALLBACK].contains(&setup.text("remote-key-place")) {
            is_written |= self.write(member, setup.text("remote-key-place"))?;
        }
        Ok(is_written)
    }

    fn write(&self, member: Member<'_>, path: &str) -> Result<bool, CommandError> {
        if read_file(member.machine, path)?.as_ref() == Some(&self.bytes) {
            return Ok(false);
        }
        if self.is_dry_run {
            return print_line(&format!("Would write {path} on {}", member.name)).map(|()| true);
        }
        // Pacemaker's daemons read it as the user hacluster. A login script may have consumed a part of the input.
        let script = format!(
            "mkdir -p \"$(dirname {file})\" && umask 027 && cat >{file}.new && [ $(wc -c <{file}.new) = {} ] && \
             {{ ! getent group haclient >/dev/null || chgrp haclient {file}.new; }} && \
             {{ [ ! -e {file} ] || cp -p --backup=numbered {file} {file}.old; }} && mv {file}.new {file} && sync",
            self.bytes.len(),
            file = quote(path)
        );
        member.machine.run(&script, &self.bytes)?;
        print_line(&format!("Wrote {path} on {}", member.name)).map(|()| true)
    }
}

/// Fails unless root can reach all of these machines. Otherwise only some would get the key.
pub(super) fn require_access<'a>(members: impl Iterator<Item = &'a Member<'a>>) -> Result<(), CommandError> {
    Setup::of_all(members.map(|member| member.machine))?.into_iter().try_for_each(|setup| setup.map(drop))
}

/// `pengine cluster remote-key`: gives the key to all nodes, and to the machines at some addresses.
pub(super) fn hand_out(members: &[Member<'_>], addresses: &[String], is_dry_run: bool) -> Result<(), CommandError> {
    let others: Vec<Member<'_>> =
        addresses.iter().map(|name| Member { name, machine: Machine { address: Some(name) } }).collect();
    require_access(members.iter().chain(&others))?;
    let key = RemoteKey::of_cluster(members, is_dry_run)?;
    others.iter().try_for_each(|other| key.refuse_foreign(*other))?;
    let written = members.iter().chain(&others).map(|member| key.install(*member)).collect::<Result<Vec<bool>, _>>()?;
    match written.iter().rposition(|is_written| *is_written) {
        None => print_line("Nothing to do: all of these machines have the same key"),
        Some(last) if last >= members.len() => print_line(
            "If a machine runs pacemaker_remote, restart that, because it keeps its old key; pengine-remoted needs no restart.\n\
             If a connection has failed before, run 'pengine resource cleanup NODE'",
        ),
        Some(_) => Ok(()),
    }
}
