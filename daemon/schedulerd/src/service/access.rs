//! Who may connect (SVC-4).

use std::io;

use pengine_host::users::{User, group_id, groups_of};

/// The user and the group of Pacemaker's daemons.
const USER: &str = "hacluster";
const GROUP: &str = "haclient";

/// The users that may send requests.
#[derive(Debug, Clone, Copy)]
pub struct Access {
    daemon: Option<u32>,
    group: Option<u32>,
}

impl Access {
    /// Looks up the user and the group of Pacemaker's daemons.
    pub fn of_system() -> io::Result<Self> {
        Ok(Self { daemon: User::named(USER)?.map(|user| user.id), group: group_id(GROUP) })
    }

    /// The group that all these users except root belong to.
    pub fn group(&self) -> Option<u32> {
        self.group
    }

    /// Whether a user may send requests. Looking up groups can take long, but Pacemaker's own daemons need no look-up.
    pub fn allows(&self, uid: u32, gid: u32) -> io::Result<bool> {
        Ok(uid == 0 || Some(uid) == self.daemon || Some(gid) == self.group || self.is_member(uid, gid)?)
    }

    fn is_member(&self, uid: u32, gid: u32) -> io::Result<bool> {
        let groups = groups_of(User::with_id(uid)?.map(|user| user.name).as_deref(), gid)?;
        Ok(self.group.is_some_and(|group| groups.contains(&group)))
    }
}
