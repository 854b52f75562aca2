//! Who sends requests, and for whom.

use std::io;

use pengine::cib::storable::is_unprintable;
use pengine_control::{Refusal, Request};
use pengine_controller::core::{Author, Call, Requester};
use pengine_controller::protocol::RequestLine;

use super::access::{Access, look_up_user};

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
    /// The call that a line means, with its caller, if the peer may make it. A request on behalf of somebody becomes the one that it contains.
    pub(super) async fn judge(&self, line: RequestLine) -> Result<Call, Refusal> {
        let RequestLine { request, mut options, for_user } = line;
        let mut may_change = self.access == Access::Write;
        let (request, on_behalf) = match request {
            Request::OnBehalf { user, client, may_change: is_allowed, request } => {
                may_change &= is_allowed;
                (*request, Some((user, client)))
            }
            request => (request, None),
        };
        let program = options.program.take();
        let mut call = Call::of_request(request, options);
        if call.needs_write() && !may_change {
            return Err(Refusal::NotAllowed);
        }
        // Each name is judged by the rights of the one before it, so naming somebody never adds rights.
        let (mut acting, mut client) = (self.clone(), CLIENT.to_owned());
        // The peer's own name needs no look-up, which could hang.
        if let Some(user) = for_user.filter(|user| *user != self.user) {
            acting = acting.acting_for(user).await?;
        }
        if let Some((user, named_client)) = on_behalf {
            check_name("client", &named_client)?;
            (acting, client) = (acting.acting_for(user).await?, named_client);
        }
        if let Some(program) = program {
            check_name("program", &program)?;
            client = program;
        }
        call.by.author = Some(Author::new(&acting.user, &client));
        (call.by.limited, call.by.is_reader) = (acting.limited, !may_change);
        Ok(call)
    }

    /// Whose access control lists apply if this peer names a user. Only peers without limits can name somebody else (IPC-6).
    async fn acting_for(&self, user: String) -> Result<Self, Refusal> {
        let requester = match &self.limited {
            Some(own) if !own.is_unlimited() => check_name("user", &user).map(|()| own.clone())?,
            _ => named_user(user).await?,
        };
        Ok(Self { access: self.access, user: requester.user.clone(), limited: Some(requester) })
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
    use pengine_controller::core::Ask;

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
        let Call { by: source, what, .. } = root.judge(for_user("no-such-user", true, standby()).into()).await.unwrap();
        assert_eq!((source.author, what), (Some(Author::new("no-such-user", "console")), Call::from(standby()).what));
        assert_eq!(source.limited, Some(Requester { user: "no-such-user".to_owned(), groups: Vec::new() }));
        let source = root.judge(for_user("root", false, Request::Status).into()).await.unwrap().by;
        assert!(source.limited.is_some_and(|root| root.user == "root" && root.groups.contains(&"root".to_owned())));
        assert_eq!(root.judge(for_user("ann", false, standby()).into()).await, Err(Refusal::NotAllowed));
        let source = root.judge(standby().into()).await.unwrap().by;
        assert_eq!((source.limited, source.author), (None, Some(Author::new("eve", "pengine"))));
    }

    #[tokio::test]
    async fn other_peers_keep_their_own_user_and_rights() {
        for user in ["root", "hacluster", "ann"] {
            let eve = sender(Access::Write, true);
            let source = eve.judge(for_user(user, true, standby()).into()).await.unwrap().by;
            assert_eq!((&source.limited, source.author), (&eve.limited, Some(Author::new("eve", "console"))));
            assert_eq!(eve.judge(for_user(user, false, standby()).into()).await, Err(Refusal::NotAllowed));
            let reader = sender(Access::Read, true);
            assert_eq!(reader.judge(for_user(user, true, standby()).into()).await, Err(Refusal::NotAllowed));
            let nested = for_user(user, true, for_user(user, true, standby()));
            assert!(matches!(reader.judge(nested.into()).await.unwrap().what, Ask::Unsupported { .. }));
            assert!(reader.judge(for_user(user, false, Request::Follow).into()).await.is_ok());
        }
    }

    /// IPC-6: only a peer without limits can name another user.
    #[tokio::test]
    async fn a_named_user_never_adds_rights() {
        let judged = async |sender: &Sender, user: &str, request| {
            let call = sender.judge(RequestLine { for_user: Some(user.to_owned()), ..RequestLine::from(request) }).await?;
            Ok::<_, Refusal>(call.by.limited.map(|requester| requester.user))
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
                let refused = sender.judge(for_user(name, true, Request::Status).into()).await;
                assert!(matches!(refused, Err(Refusal::Invalid { .. })), "{name:?}");
            }
        }
    }
}
