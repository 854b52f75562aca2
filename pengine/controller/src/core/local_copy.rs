//! Answers questions from a node's copy of the document when the coordinator doesn't answer.

use pengine_control::{Reply, Request};

use super::{
    AnyEffect, Core, CoreEffect, Document, Membership, NodeList, Now, RequestId, RequestSource, Requester, ResumeState, Settings,
    SharedState, Takeover,
};

/// A node's copy of the document, and what else an answer needs.
#[derive(Debug)]
pub struct LocalCopy<'a> {
    /// The node's settings.
    pub settings: &'a Settings,
    /// The copy.
    pub document: &'a Document,
    /// The nodes that can be part of the cluster.
    pub node_list: &'a NodeList,
    /// Whether there is quorum.
    pub quorum: bool,
}

impl LocalCopy<'_> {
    /// Answers a question, and says why the answer comes from a copy. None if only the coordinator can answer.
    #[must_use]
    pub fn answer(&self, now: Now, by: Option<&Requester>, question: &Request, reason: &str) -> Option<Reply> {
        let can_answer = matches!(
            question,
            Request::Status | Request::Health | Request::Cib { .. } | Request::Preview { .. } | Request::Outcome { .. }
        );
        let source = RequestSource { limited: by.cloned(), ..RequestSource::default() };
        can_answer.then(|| self.answer_with(&mut self.core(now, SharedState::default()), &source, question, reason)).flatten()
    }

    /// A core for answers only. What it changes stays in it.
    pub fn core(&self, now: Now, shared: SharedState) -> Core {
        let takeover = Takeover { shared, ..Takeover::default() };
        let mut core = Core::take_over(self.settings.clone(), self.document.clone(), ResumeState::default(), takeover, now);
        core.membership = Membership { members: self.document.online_members(), quorum: self.quorum };
        core.node_list = self.node_list.clone();
        core
    }

    /// The answer of such a core. It takes a change of the configuration for saved.
    pub fn answer_with(&self, core: &mut Core, source: &RequestSource, what: &Request, reason: &str) -> Option<Reply> {
        let mut source = source.clone();
        source.details.takes_details = false;
        core.answer_for(&source, RequestId(0), what.clone());
        let saved = core.effects.iter().find_map(|effect| match effect {
            AnyEffect::Released(CoreEffect::Save { version, .. }) => Some(*version),
            _ => None,
        });
        saved.into_iter().for_each(|version| core.saved(version, Ok(())));
        let effects = std::mem::take(&mut core.effects);
        let reply = effects.into_iter().find_map(|effect| match effect {
            AnyEffect::Released(CoreEffect::Reply(_, reply)) => Some(reply),
            _ => None,
        })?;
        Some(match reply {
            Reply::Status(mut status) => {
                status.nodes.iter_mut().for_each(|node| node.dc = false);
                let node = &self.settings.node;
                status.text =
                    format!("{node} answers from its own copy of the state, which may be old: {reason}\n\n{}", status.text);
                Reply::Status(status)
            }
            Reply::Health(mut health) => {
                health.local_copy = Some(reason.to_owned());
                Reply::Health(health)
            }
            reply => reply,
        })
    }
}
