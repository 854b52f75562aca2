//! Hands out the key with which cluster nodes connect to remote, guest and bundle nodes (REMOTE-2).

use super::super::{CommandError, status};
use super::files::new_key;
use super::machine::{Machine, Member};
use super::print_line;

/// Bundles mount exactly this file into their containers.
pub(super) const PATH: &str = "/etc/pacemaker/authkey";

/// The key, and whether to write it.
pub(super) struct RemoteKey {
    bytes: Vec<u8>,
    is_dry_run: bool,
}

fn read(machine: Machine<'_>) -> Result<Option<Vec<u8>>, CommandError> {
    let bytes = machine.run(&format!("[ ! -e {PATH} ] || cat {PATH}"), b"")?;
    Ok((!bytes.is_empty()).then_some(bytes))
}

impl RemoteKey {
    /// The key that a machine has.
    pub(super) fn of(machine: Machine<'_>, is_dry_run: bool) -> Result<Option<Self>, CommandError> {
        Ok(read(machine)?.map(|bytes| Self { bytes, is_dry_run }))
    }

    /// The key of the cluster's nodes, or a new one if none of them has one.
    pub(super) fn of_cluster(members: &[Member<'_>], is_dry_run: bool) -> Result<Self, CommandError> {
        let mut found: Option<(&str, Vec<u8>)> = None;
        for member in members {
            match (read(member.machine)?, &found) {
                (Some(bytes), None) => found = Some((member.name, bytes)),
                (Some(bytes), Some((first, known))) if bytes != *known => {
                    let problem = format_args!(
                        "nothing was changed, because {first} and {} have different keys in {PATH}. Remove the one that the remote \
                         nodes don't have",
                        member.name
                    );
                    return Err(CommandError::new(status::INCOMPLETE, problem));
                }
                _ => {}
            }
        }
        Ok(Self { bytes: found.map_or_else(new_key, |(_, bytes)| Ok(bytes))?, is_dry_run })
    }

    /// Fails if a machine has another key. It may belong to another cluster.
    pub(super) fn refuse_other_key(&self, member: Member<'_>) -> Result<(), CommandError> {
        if read(member.machine)?.is_none_or(|bytes| bytes == self.bytes) {
            return Ok(());
        }
        let problem = format_args!(
            "nothing was changed, because {} has another key in {PATH}. --force replaces it, and keeps a copy",
            member.name
        );
        Err(CommandError::new(status::INCOMPLETE, problem))
    }

    /// Writes the key on a machine, unless it is there. Returns whether it was missing.
    pub(super) fn install(&self, member: Member<'_>) -> Result<bool, CommandError> {
        if read(member.machine)?.as_ref() == Some(&self.bytes) {
            return Ok(false);
        }
        if self.is_dry_run {
            return print_line(&format!("Would write {PATH} on {}", member.name)).map(|()| true);
        }
        // Pacemaker's daemons read it as the user hacluster. A login script may have consumed a part of the input.
        let script = format!(
            "mkdir -p /etc/pacemaker && umask 027 && cat >{PATH}.new && [ $(wc -c <{PATH}.new) = {} ] && \
             {{ ! getent group haclient >/dev/null || chgrp haclient {PATH}.new; }} && \
             {{ [ ! -e {PATH} ] || cp -p --backup=numbered {PATH} {PATH}.old; }} && mv {PATH}.new {PATH} && sync",
            self.bytes.len()
        );
        member.machine.run(&script, &self.bytes)?;
        print_line(&format!("Wrote {PATH} on {}", member.name)).map(|()| true)
    }
}

/// `pengine cluster remote-key`: gives the key to all nodes, and to the machines at some addresses.
pub(super) fn hand_out(
    members: &[Member<'_>],
    addresses: &[String],
    is_forced: bool,
    is_dry_run: bool,
) -> Result<(), CommandError> {
    let key = RemoteKey::of_cluster(members, is_dry_run)?;
    let others: Vec<Member<'_>> =
        addresses.iter().map(|name| Member { name, machine: Machine { address: Some(name) } }).collect();
    others.iter().filter(|_| !is_forced).try_for_each(|other| key.refuse_other_key(*other))?;
    let written = members.iter().chain(&others).map(|member| key.install(*member)).collect::<Result<Vec<bool>, _>>()?;
    if written.contains(&true) { Ok(()) } else { print_line("Nothing to do: all of these machines have the same key") }
}
