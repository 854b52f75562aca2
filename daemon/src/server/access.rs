//! What a peer may do. This depends on its user.

use std::io;

use pengine_controller::core::Requester;
use pengine_host::users::{self, User, groups_of};
use rustix::process::geteuid;
use tokio::net::unix::UCred;

use super::sender::Sender;

/// What a peer may do.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Access {
    /// Nothing.
    Nothing,
    /// Read.
    Read,
    /// Read and change.
    Write,
}

/// The rules for access.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Policy {
    /// The daemon's own user.
    own_user: u32,
    /// The group that may read and change.
    group: Option<u32>,
    /// The group that may only read.
    read_group: Option<u32>,
}

/// A group that doesn't exist.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("there is no group '{0}' on this machine; create it (groupadd {0}) or name another one")]
pub struct NoSuchGroup(String);

/// Who can open the socket's file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum SocketAccess {
    /// The owner.
    Owner,
    /// The owner and a group.
    Group(u32),
    /// Everybody. This is for two groups, because a file can have only one.
    Everybody,
}

/// The process at the other end of a connection.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Peer {
    user: u32,
    groups: Vec<u32>,
    /// The names of its user and groups, for access control lists.
    names: Requester,
}

impl Policy {
    pub(super) fn new(group: Option<&str>, read_group: Option<&str>) -> Result<Self, NoSuchGroup> {
        let id = |name: Option<&str>| name.map(group_id).transpose();
        Ok(Self { own_user: geteuid().as_raw(), group: id(group)?, read_group: id(read_group)? })
    }

    /// Whether a user is root or the daemon's own.
    pub(super) fn is_privileged(&self, user: u32) -> bool {
        user == 0 || user == self.own_user
    }

    /// What a peer may do.
    pub(super) fn access(&self, peer: &Peer) -> Access {
        let is_member = |group: Option<u32>| group.is_some_and(|group| peer.groups.contains(&group));
        if self.is_privileged(peer.user) || is_member(self.group) {
            Access::Write
        } else if is_member(self.read_group) {
            Access::Read
        } else {
            Access::Nothing
        }
    }

    /// A peer as the sender of requests. Access control lists don't limit root and the daemon's own user.
    pub(super) fn sender(&self, peer: &Peer) -> Sender {
        let may_be_limited = !self.is_privileged(peer.user);
        let limited = may_be_limited.then(|| peer.names.clone());
        Sender { access: self.access(peer), user: peer.names.user.clone(), limited }
    }

    /// Who must be able to open the socket's file, so that all can connect who may do something.
    pub(super) fn socket_access(&self) -> SocketAccess {
        match (self.group, self.read_group) {
            (None, None) => SocketAccess::Owner,
            (Some(one), Some(other)) if one != other => SocketAccess::Everybody,
            (Some(group), _) | (None, Some(group)) => SocketAccess::Group(group),
        }
    }
}

impl Peer {
    /// Root needs no groups. So agents' tools work while the directory service hangs, which may itself be a resource of the cluster.
    pub(super) fn root() -> Self {
        Self { user: 0, groups: Vec::new(), names: Requester { user: "root".to_owned(), groups: Vec::new() } }
    }

    /// Looks up all groups of a peer's user. This can be slow if the users are on another machine.
    pub(super) fn look_up(credentials: UCred) -> io::Result<Self> {
        let (user, group) = (credentials.uid(), credentials.gid());
        let name = User::with_id(user)?.map(|user| user.name);
        let groups = groups_of(name.as_deref(), group)?;
        let names = Requester { user: name.unwrap_or_else(|| user.to_string()), groups: group_names(&groups)? };
        Ok(Self { user, groups, names })
    }
}

/// Looks up a user by name, with all their groups. A user whom the system doesn't know has none. This can be slow, too.
pub(super) fn look_up_user(name: &str) -> io::Result<Requester> {
    Ok(match User::named(name)? {
        // The system may know the user by a name in another case.
        Some(user) => Requester { groups: group_names(&groups_of(Some(&user.name), user.group)?)?, user: user.name },
        None => Requester { user: name.to_owned(), groups: Vec::new() },
    })
}

/// The group of Pacemaker's clients, if the machine has it, and it isn't meant to only read. A daemon of an ordinary user can't give it the socket.
pub(super) fn usual_group(read_group: Option<&str>) -> Option<&'static str> {
    Some("haclient").filter(|&name| read_group != Some(name) && geteuid().is_root() && users::group_id(name).is_some())
}

/// A group must not be left out because of an error: its access control list may deny something.
fn group_names(groups: &[u32]) -> io::Result<Vec<String>> {
    groups.iter().filter_map(|&group| users::group_name(group).transpose()).collect()
}

fn group_id(name: &str) -> Result<u32, NoSuchGroup> {
    users::group_id(name).ok_or_else(|| NoSuchGroup(name.to_owned()))
}

#[cfg(test)]
mod tests {
    use super::*;

    const OPERATORS: u32 = 50;
    const WATCHERS: u32 = 60;

    fn policy(group: Option<u32>, read_group: Option<u32>) -> Policy {
        Policy { own_user: 990, group, read_group }
    }

    fn peer(user: u32, groups: &[u32]) -> Peer {
        Peer { user, groups: groups.to_vec(), names: Requester { user: user.to_string(), groups: Vec::new() } }
    }

    #[test]
    fn root_and_the_daemons_user_need_no_group() {
        let policy = policy(None, None);
        assert_eq!(policy.access(&peer(0, &[0])), Access::Write);
        assert_eq!(policy.access(&peer(990, &[990])), Access::Write);
        assert_eq!(policy.access(&peer(1000, &[1000, 0])), Access::Nothing);
    }

    #[test]
    fn members_of_groups_do_what_their_group_may() {
        let policy = policy(Some(OPERATORS), Some(WATCHERS));
        assert_eq!(policy.access(&peer(1000, &[1000, OPERATORS])), Access::Write);
        assert_eq!(policy.access(&peer(1000, &[1000, WATCHERS])), Access::Read);
        assert_eq!(policy.access(&peer(1000, &[1000, WATCHERS, OPERATORS])), Access::Write);
        assert_eq!(policy.access(&peer(OPERATORS, &[1000])), Access::Nothing);
    }

    #[test]
    fn the_sockets_mode_admits_all_users_of_the_policy() {
        assert_eq!(policy(None, None).socket_access(), SocketAccess::Owner);
        assert_eq!(policy(Some(OPERATORS), None).socket_access(), SocketAccess::Group(OPERATORS));
        assert_eq!(policy(None, Some(WATCHERS)).socket_access(), SocketAccess::Group(WATCHERS));
        assert_eq!(policy(Some(OPERATORS), Some(OPERATORS)).socket_access(), SocketAccess::Group(OPERATORS));
        assert_eq!(policy(Some(OPERATORS), Some(WATCHERS)).socket_access(), SocketAccess::Everybody);
    }

    #[test]
    fn a_group_that_does_not_exist_is_an_error() {
        let error = Policy::new(Some("no-such-group"), None);
        assert_eq!(error, Err(NoSuchGroup("no-such-group".to_owned())));
    }
}
