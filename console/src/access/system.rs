//! Accounts of the system: PAM checks the password, and groups decide about the rights.

use std::ffi::{OsStr, OsString};
use std::fmt;
use std::net::IpAddr;

use nonstick::items::{Items as _, ItemsMut as _};
use nonstick::{AuthnFlags, ConversationAdapter, ErrorCode, PamShared as _, Transaction as _, TransactionBuilder};
use pengine_host::users::{User as SystemUser, group_id, groups_of};

use crate::session::{Rights, Secret, User};

/// The name of the service in `/etc/pam.d`. Without a file there, PAM uses `other`.
const SERVICE: &str = "pengine-console";

/// The groups whose members can log in.
#[derive(Debug, Clone, clap::Args)]
pub(crate) struct Groups {
    /// Members of this group of the system can log in with their own passwords, and change the cluster
    #[arg(long, value_name = "GROUP", default_value = "haclient")]
    group: String,
    /// Members of this group of the system can log in with their own passwords, and only look
    #[arg(long, value_name = "GROUP")]
    read_group: Option<String>,
}

impl fmt::Display for Groups {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "members of the group {}", self.group)?;
        self.read_group.iter().try_for_each(|group| write!(f, " and, only to look, {group}"))
    }
}

impl Groups {
    /// The rights of a user of the system, if any.
    fn rights(&self, name: &str) -> Option<Rights> {
        let found = SystemUser::named(name).and_then(|user| user.map(|user| groups_of(Some(name), user.group)).transpose());
        let groups = found
            .inspect_err(|error| tracing::error!("A log-in is refused, because its user can't be looked up: {error}"))
            .ok()??;
        let is_member = |group: &str| group_id(group).is_some_and(|group| groups.contains(&group));
        if is_member(&self.group) {
            return Some(Rights::Change);
        }
        self.read_group.as_deref().is_some_and(is_member).then_some(Rights::Look)
    }
}

/// The user of the system with this name and password, if a group gives rights.
pub(super) fn check(name: &str, password: &Secret, address: IpAddr, groups: &Groups) -> Option<User> {
    // Strangers must not be able to lock other accounts of the system by wrong passwords.
    groups.rights(name)?;
    match authenticate(name, password, address) {
        Ok(name) => Some(User { rights: groups.rights(&name)?, name }),
        Err(ErrorCode::AuthenticationError | ErrorCode::UserUnknown) => None,
        Err(error) => {
            tracing::warn!("The PAM service {SERVICE} has refused a log-in from {address}: {error}");
            None
        }
    }
}

/// Returns the name of the user whom PAM has admitted. A module may have mapped the given name to another one.
fn authenticate(name: &str, password: &Secret, address: IpAddr) -> Result<String, ErrorCode> {
    let answers = Answers { name, password }.into_conversation();
    let mut transaction = TransactionBuilder::new_with_service(SERVICE).username(name).build(answers)?;
    transaction.items_mut().set_remote_host(Some(address.to_canonical().to_string().as_ref()))?;
    let flags = AuthnFlags::SILENT | AuthnFlags::DISALLOW_NULL_AUTHTOK;
    transaction.authenticate(flags)?;
    // Accounts that have expired or are locked fail in this step.
    transaction.account_management(flags)?;
    let admitted = transaction.items().user()?;
    admitted.and_then(|name| name.into_string().ok()).ok_or(ErrorCode::UserUnknown)
}

/// Answers the questions of PAM.
struct Answers<'a> {
    name: &'a str,
    password: &'a Secret,
}

impl ConversationAdapter for Answers<'_> {
    fn prompt(&self, _: impl AsRef<OsStr>) -> Result<OsString, ErrorCode> {
        Ok(self.name.into())
    }

    fn masked_prompt(&self, _: impl AsRef<OsStr>) -> Result<OsString, ErrorCode> {
        Ok(self.password.text().into())
    }

    // Nobody could read messages.
    fn error_msg(&self, _: impl AsRef<OsStr>) {}

    fn info_msg(&self, _: impl AsRef<OsStr>) {}
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn groups(group: &str, read_group: Option<&str>) -> Groups {
        Groups { group: group.to_owned(), read_group: read_group.map(str::to_owned) }
    }

    #[test]
    fn groups_decide_about_rights() {
        // The only user and group that every machine has.
        assert_eq!(groups("root", None).rights("root"), Some(Rights::Change));
        assert_eq!(groups("no-such-group", Some("root")).rights("root"), Some(Rights::Look));
        assert_eq!(groups("no-such-group", None).rights("root"), None);
        assert_eq!(groups("root", None).rights("no-such-user"), None);
        assert_eq!(groups("root", None).rights("ro\0ot"), None);
    }

    #[test]
    fn a_user_without_a_group_can_not_log_in() {
        assert_eq!(check("root", &Secret::of("password"), [127, 0, 0, 1].into(), &groups("no-such-group", None)), None);
    }
}
