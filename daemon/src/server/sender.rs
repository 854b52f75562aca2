//! Who sends requests, and for whom.

use std::io;

use pengine::cib::storable::is_unprintable;
use pengine_control::{Refusal, Request};
use pengine_controller::compat::RequestDetails;

use super::access::{Access, look_up_user};
use crate::core::{Author, RequestSource, Requester};

/// The name of the program in the record of the last change, unless the request names another one.
const CLIENT: &str = "pengine";
/// The longest name of a user or program.
const LONGEST_NAME: usize = 256;

/// A peer that may send requests.
#[derive(Debug, Clone)]
pub(super) struct Sender {
    pub(super) access: Access,
    /// The name of its user.
    pub(super) user: String,
    /// The same user, if access control lists may limit them.
    pub(super) limited: Option<Requester>,
}

impl Sender {
    /// Like [`Self::judge`], for a program that may have given its name, and may have named a user in the details.
    pub(super) async fn judge_from(
        &self,
        program: Option<String>,
        request: Request,
        mut details: RequestDetails,
    ) -> Result<(RequestSource, Request), Refusal> {
        details.is_reader = self.access < Access::Write || matches!(request, Request::OnBehalf { may_change: false, .. });
        // The peer's own name needs no look-up, which could hang.
        let sender = match details.for_user.take().filter(|user| *user != self.user) {
            Some(user) => {
                let requester = self.acting_for(user).await?;
                // The daemon of a remote node passes only the details on to its host.
                details.for_user = Some(requester.user.clone());
                Self { access: self.access, user: requester.user.clone(), limited: Some(requester) }
            }
            None => self.clone(),
        };
        let (mut source, request) = sender.judge(request).await?;
        if let Some((author, program)) = source.author.as_mut().zip(program) {
            check_name("program", &program)?;
            author.client = program;
        }
        Ok((source.with_details(details), request))
    }

    /// Judges a request by what its sender may do. Returns for whom it is made, and what is requested. A request on behalf of
    /// somebody becomes the one that it contains.
    async fn judge(&self, request: Request) -> Result<(RequestSource, Request), Refusal> {
        if request.needs_write() && self.access < Access::Write {
            return Err(Refusal::NotAllowed);
        }
        let Request::OnBehalf { user, client, may_change, request } = request else {
            return Ok((RequestSource::new(self.limited.clone(), Author::new(&self.user, CLIENT)), request));
        };
        if request.needs_write() && !may_change {
            return Err(Refusal::NotAllowed);
        }
        check_name("client", &client)?;
        let requester = self.acting_for(user).await?;
        let author = Author::new(&requester.user, &client);
        Ok((RequestSource::new(Some(requester), author), *request))
    }

    /// Whose access control lists apply if this peer names a user. Only peers without limits can name somebody else (IPC-6).
    async fn acting_for(&self, user: String) -> Result<Requester, Refusal> {
        match &self.limited {
            Some(own) if !own.is_unlimited() => check_name("user", &user).map(|()| own.clone()),
            _ => named_user(user).await,
        }
    }
}

/// The user with this name, and the groups that they have on this machine.
pub(crate) async fn named_user(user: String) -> Result<Requester, Refusal> {
    check_name("user", &user)?;
    let user = tokio::task::spawn_blocking(move || look_up_user(&user)).await;
    user.map_err(io::Error::from).and_then(|user| user).map_err(|error| unknown_user(&error))
}

/// The refusal for a user whose look-up has failed.
pub(super) fn unknown_user(error: &io::Error) -> Refusal {
    Refusal::Invalid { reason: format!("the user can't be looked up: {error}") }
}

/// Refuses names that can't be written into the configuration and the log.
fn check_name(what: &str, name: &str) -> Result<(), Refusal> {
    if name.is_empty() || name.len() > LONGEST_NAME || name.contains(is_unprintable) {
        let reason = format!("this request needs a '{what}': a name of at most {LONGEST_NAME} bytes, in one line");
        return Err(Refusal::Invalid { reason });
    }
    Ok(())
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use pengine_control::{Change, NodeChange};

    use super::*;

    fn sender(access: Access, limited: bool) -> Sender {
        let user = "eve".to_owned();
        let limited = limited.then(|| Requester { user: user.clone(), groups: vec!["operators".to_owned()] });
        Sender { access, user, limited }
    }

    fn for_user(user: &str, may_change: bool, request: Request) -> Request {
        Request::OnBehalf { user: user.to_owned(), client: "console".to_owned(), may_change, request: Box::new(request) }
    }

    fn standby() -> Request {
        let change = Change::Node { node: "alice".to_owned(), change: NodeChange::Standby { on: true } };
        Request::Change { change, dry_run: false }
    }

    #[tokio::test]
    async fn a_peer_without_limits_speaks_for_others() {
        let root = sender(Access::Write, false);
        let (source, request) = root.judge(for_user("no-such-user", true, standby())).await.unwrap();
        assert_eq!((source.author, request), (Some(Author::new("no-such-user", "console")), standby()));
        assert_eq!(source.limited, Some(Requester { user: "no-such-user".to_owned(), groups: Vec::new() }));
        let (source, _) = root.judge(for_user("root", false, Request::Status)).await.unwrap();
        assert!(source.limited.is_some_and(|root| root.user == "root" && root.groups.contains(&"root".to_owned())));
        assert_eq!(root.judge(for_user("ann", false, standby())).await, Err(Refusal::NotAllowed));
        let (source, _) = root.judge(standby()).await.unwrap();
        assert_eq!((source.limited, source.author), (None, Some(Author::new("eve", "pengine"))));
    }

    #[tokio::test]
    async fn other_peers_keep_their_own_user_and_rights() {
        for user in ["root", "hacluster", "ann"] {
            let eve = sender(Access::Write, true);
            let (source, _) = eve.judge(for_user(user, true, standby())).await.unwrap();
            assert_eq!((&source.limited, source.author), (&eve.limited, Some(Author::new("eve", "console"))));
            assert_eq!(eve.judge(for_user(user, false, standby())).await, Err(Refusal::NotAllowed));
            let reader = sender(Access::Read, true);
            assert_eq!(reader.judge(for_user(user, true, standby())).await, Err(Refusal::NotAllowed));
            let nested = for_user(user, true, for_user(user, true, standby()));
            assert_eq!(reader.judge(nested).await, Err(Refusal::NotAllowed));
            assert!(reader.judge(for_user(user, false, Request::Follow)).await.is_ok());
        }
    }

    /// IPC-6: only a peer without limits can name another user.
    #[tokio::test]
    async fn a_named_user_never_adds_rights() {
        let judged = async |sender: &Sender, user: &str, request| {
            let details = RequestDetails { for_user: Some(user.to_owned()), ..RequestDetails::default() };
            let (source, _) = sender.judge_from(None, request, details).await?;
            let limited = source.limited.map(|requester| requester.user);
            assert_eq!(source.details.for_user, limited);
            Ok::<_, Refusal>(limited)
        };
        let hacluster = Requester { user: "hacluster".to_owned(), groups: Vec::new() };
        let hacluster = Sender { access: Access::Write, user: hacluster.user.clone(), limited: Some(hacluster) };
        for privileged in [sender(Access::Write, false), hacluster] {
            for request in [standby(), for_user("root", true, standby())] {
                assert_eq!(judged(&privileged, "no-such-user", request).await, Ok(Some("no-such-user".to_owned())));
            }
        }
        assert_eq!(judged(&sender(Access::Write, true), "root", standby()).await, Ok(Some("eve".to_owned())));
        assert_eq!(judged(&sender(Access::Read, true), "root", standby()).await, Err(Refusal::NotAllowed));
    }

    #[tokio::test]
    async fn names_must_be_usable() {
        let long = "long".repeat(100);
        for name in ["", "a\nb", "\0", "\u{ffff}", &long] {
            for sender in [sender(Access::Write, true), sender(Access::Write, false)] {
                let refused = sender.judge(for_user(name, true, Request::Status)).await;
                assert!(matches!(refused, Err(Refusal::Invalid { .. })), "{name:?}");
            }
        }
    }
}
