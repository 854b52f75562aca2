//! The users and groups of this machine, and who is at the other end of a socket.
//!
//! All other system calls go through `rustix`. This module uses `nix`, because `rustix` can't ask the system's user database, and
//! can't hold the credentials of a process from another PID namespace, whose number is 0.
//!
//! A look-up can be slow if the users are on another machine. One that fails is an error, and not a missing user.

use std::ffi::CString;
use std::io::{self, IoSliceMut};
use std::os::fd::{AsFd, AsRawFd as _};
use std::path::PathBuf;

use nix::errno::Errno;
use nix::sys::socket::{ControlMessageOwned, MsgFlags, UnixAddr, UnixCredentials, getsockopt, recvmsg, sockopt};
use nix::unistd::{self, Gid, Group, Uid, getgrouplist};

/// A user of this machine.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct User {
    /// The name as the system writes it.
    pub name: String,
    /// The number.
    pub id: u32,
    /// The number of the primary group.
    pub group: u32,
    /// The home directory.
    pub home: PathBuf,
}

impl User {
    /// The user with this name.
    pub fn named(name: &str) -> io::Result<Option<Self>> {
        Ok(found(unistd::User::from_name(name))?.map(Self::of))
    }

    /// The user with this number.
    pub fn with_id(id: u32) -> io::Result<Option<Self>> {
        Ok(found(unistd::User::from_uid(Uid::from_raw(id)))?.map(Self::of))
    }

    /// The user without rights, with the ids that Linux reserves for it. This needs no look-up.
    #[must_use]
    pub fn nobody() -> Self {
        Self { name: "nobody".to_owned(), id: 65_534, group: 65_534, home: "/".into() }
    }

    fn of(user: unistd::User) -> Self {
        Self { name: user.name, id: user.uid.as_raw(), group: user.gid.as_raw(), home: user.dir }
    }
}

/// The groups of a process, in ascending order: its own, and all that the system has for the name of its user.
pub fn groups_of(user: Option<&str>, own_group: u32) -> io::Result<Vec<u32>> {
    let name = user.map(CString::new).transpose()?;
    let listed = name.map(|name| getgrouplist(&name, Gid::from_raw(own_group))).transpose()?;
    let mut groups: Vec<u32> = listed.into_iter().flatten().map(Gid::as_raw).chain([own_group]).collect();
    groups.sort_unstable();
    groups.dedup();
    Ok(groups)
}

/// The number of the group with this name.
#[must_use]
pub fn group_id(name: &str) -> Option<u32> {
    Group::from_name(name).ok()?.map(|group| group.gid.as_raw())
}

/// The name of the group with this number.
pub fn group_name(id: u32) -> io::Result<Option<String>> {
    Ok(found(Group::from_gid(Gid::from_raw(id)))?.map(|group| group.name))
}

/// Some name services answer with an error if there is no such entry; see getpwnam(3).
fn found<T>(answer: nix::Result<Option<T>>) -> io::Result<Option<T>> {
    match answer {
        Err(Errno::ENOENT | Errno::ESRCH) => Ok(None),
        answer => Ok(answer?),
    }
}

/// The process that has opened the other end of a Unix socket. Its number is 0 if it isn't visible from here.
#[must_use]
pub fn peer_process(socket: &impl AsFd) -> Option<i32> {
    getsockopt(socket, sockopt::PeerCredentials).ok().map(|peer| peer.pid())
}

/// A datagram that has come.
#[derive(Debug)]
#[non_exhaustive]
pub struct Datagram {
    /// How many bytes of the buffer it fills.
    pub size: usize,
    /// The user who sent it, as the kernel says. The socket needs the option `SO_PASSCRED` for this.
    pub sender: Option<u32>,
    /// The abstract name of the sender's socket.
    pub address: Option<Vec<u8>>,
}

/// Takes a datagram from a Unix socket, without waiting.
///
/// # Errors
///
/// None is there ([`io::ErrorKind::WouldBlock`]), or the socket fails.
pub fn receive_datagram(socket: &impl AsFd, buffer: &mut [u8]) -> io::Result<Datagram> {
    let mut space = nix::cmsg_space!(UnixCredentials);
    let mut parts = [IoSliceMut::new(buffer)];
    let message = recvmsg::<UnixAddr>(socket.as_fd().as_raw_fd(), &mut parts, Some(&mut space), MsgFlags::MSG_DONTWAIT)?;
    let sender = message.cmsgs()?.find_map(|control| match control {
        ControlMessageOwned::ScmCredentials(credentials) => Some(credentials.uid()),
        _ => None,
    });
    let address = message.address.as_ref().and_then(UnixAddr::as_abstract).map(<[u8]>::to_vec);
    Ok(Datagram { size: message.bytes, sender, address })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_failed_look_up_is_not_a_missing_entry() {
        assert!(matches!(found::<()>(Err(Errno::ENOENT)), Ok(None)));
        assert!(found::<()>(Err(Errno::EIO)).is_err());
    }
}
