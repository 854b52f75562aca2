//! Who can change a file or a directory, and what such a party may do.

use std::fs::{self, File, Metadata};
use std::os::fd::AsRawFd as _;
use std::os::unix::fs::MetadataExt as _;
use std::thread;

use pengine_host::users::{User, groups_of};
use rustix::fs::{Mode, getxattr};
use rustix::io::Errno;
use rustix::process::{Gid, Uid, geteuid};
use rustix::thread::{set_thread_groups, set_thread_res_gid, set_thread_res_uid};

use super::messages::Party;

/// An id that distributions give to no user and no group. Unlike `nobody`, it owns no files.
const STRANGER: u32 = 65_533;

/// The attribute with an access control list. After a version, each entry has a tag, the permissions and an id.
const ACL: &str = "system.posix_acl_access";
const ACL_USER: u8 = 2;
const ACL_OWNING_GROUP: u8 = 4;
const ACL_GROUP: u8 = 8;
const ACL_WRITE: u8 = 2;
/// The size of the largest attribute.
const LONGEST_ACL: usize = 64 * 1024;

/// A path that always leads to the file of a handle.
pub(super) fn path_of(handle: &File) -> String {
    format!("/proc/self/fd/{}", handle.as_raw_fd())
}

/// Whether a party has all rights of the daemon anyway.
pub(super) fn is_trusted(party: Party) -> bool {
    party == Party::User(0) || party == Party::User(geteuid().as_raw())
}

/// Who but root can put something else in the place of a directory's entry.
pub(super) fn replacers(handle: &File, directory: &Metadata, entry: &Metadata) -> Vec<Party> {
    // In a sticky directory such as /tmp, a file may have been linked or moved there by somebody else than its owner.
    if Mode::from_raw_mode(directory.mode()).contains(Mode::SVTX) && entry.is_dir() {
        return [directory.uid(), entry.uid()].map(Party::User).into_iter().filter(|&owner| !is_trusted(owner)).collect();
    }
    writers(handle, directory)
}

/// Who but root can write to a file or a directory. Its owner can always get that right.
pub(super) fn writers(handle: &File, metadata: &Metadata) -> Vec<Party> {
    let (mode, mut parties) = (Mode::from_raw_mode(metadata.mode()), vec![Party::User(metadata.uid())]);
    if mode.contains(Mode::WOTH) {
        parties.push(Party::Anybody);
    }
    // With an access control list, this bit is the limit for all its entries.
    if mode.contains(Mode::WGRP) {
        parties.extend(listed_writers(handle, metadata.gid()));
    }
    parties.into_iter().flat_map(members).filter(|&party| !is_trusted(party)).collect()
}

fn listed_writers(handle: &File, owning_group: u32) -> Vec<Party> {
    let mut list = vec![0; LONGEST_ACL];
    match getxattr(path_of(handle), ACL, &mut list[..]) {
        Ok(length) => list.truncate(length),
        Err(Errno::NODATA | Errno::NOTSUP) => return vec![Party::Group(owning_group)],
        Err(_) => return vec![Party::Anybody],
    }
    let entries = list.get(size_of::<u32>()..).unwrap_or_default().as_chunks::<8>().0.iter();
    let writer = |&[tag, _, permissions, _, id @ ..]: &[u8; 8]| match tag {
        _ if permissions & ACL_WRITE == 0 => None,
        ACL_USER => Some(Party::User(u32::from_le_bytes(id))),
        ACL_OWNING_GROUP => Some(Party::Group(owning_group)),
        ACL_GROUP => Some(Party::Group(u32::from_le_bytes(id))),
        _ => None,
    };
    entries.filter_map(writer).collect()
}

/// The users of a local group. Distributions let a service's group write to the directory of its logs, and only its user read them.
/// A directory service doesn't list all members, so any other group stays as it is.
fn members(party: Party) -> Vec<Party> {
    let Party::Group(group) = party else { return vec![party] };
    let (Ok(groups), Ok(users)) = (fs::read_to_string("/etc/group"), fs::read_to_string("/etc/passwd")) else {
        return vec![party];
    };
    let field = |line: &str, index: usize| line.split(':').nth(index)?.parse::<u32>().ok();
    let entries: Vec<&str> = groups.lines().filter(|line| field(line, 2) == Some(group)).collect();
    let names = entries.iter().filter_map(|line| line.split(':').nth(3)).flat_map(|names| names.split(','));
    let listed = names.filter(|name| !name.is_empty()).map(|name| match User::named(name) {
        Ok(Some(user)) => Party::User(user.id),
        // The group stands in for a member who is unknown.
        Ok(None) | Err(_) => party,
    });
    let primary = users.lines().filter(|line| field(line, 3) == Some(group)).filter_map(|line| field(line, 2).map(Party::User));
    let members: Vec<Party> = listed.chain(primary).collect();
    if entries.is_empty() || members.is_empty() { vec![party] } else { members }
}

/// Runs a test with only the rights of a party. None if this process can't take them on.
pub(super) fn try_as(party: Party, test: impl FnOnce() -> bool + Send) -> Option<bool> {
    let (user, groups) = match party {
        _ if !geteuid().is_root() => return None,
        Party::User(id) => match User::with_id(id).ok()? {
            Some(user) => (id, groups_of(Some(&user.name), user.group).ok()?),
            None => (id, Vec::new()),
        },
        Party::Group(id) => (STRANGER, vec![id]),
        Party::Anybody => (STRANGER, Vec::new()),
    };
    // Each thread has its own ids. The real ones stay, so that the party can't send signals to this process.
    let attempt = move || {
        set_thread_groups(&Vec::from_iter(groups.into_iter().map(Gid::from_raw))).ok()?;
        set_thread_res_gid(None, Gid::from_raw(STRANGER), None).ok()?;
        set_thread_res_uid(None, Uid::from_raw(user), None).ok()?;
        Some(test())
    };
    thread::scope(|scope| thread::Builder::new().spawn_scoped(scope, attempt).ok()?.join().ok()?)
}
