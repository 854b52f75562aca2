//! Answers questions from a node's copy of the document when the coordinator doesn't answer.

use crate::core::configurator::ConfiguratorInput;
use crate::core::{
    Address, Answer, Call, Core, CoreOutput, Document, Membership, NodeList, Now, RequestId, ResumeState, Settings, SharedState,
    Takeover,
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
    /// A core for answers only. What it changes stays in it.
    pub fn core(&self, now: Now, shared: SharedState) -> Core {
        let takeover = Takeover { shared, ..Takeover::default() };
        let mut core = Core::take_over(self.settings.clone(), self.document.clone(), ResumeState::default(), takeover, now);
        core.context.members.set_online(Membership { members: self.document.online_members(), quorum: self.quorum });
        core.context.members.set_node_list(self.node_list.clone());
        core
    }

    /// The answer of such a core, which says why it comes from a copy. The core takes a change of the configuration for saved.
    pub fn answer_with(&self, core: &mut Core, call: Call, reason: &str) -> Option<Answer> {
        super::answer_unrehearsed(core, Address::of(RequestId(0)), call);
        core.route();
        if let Some(version) = core.configurator.saving() {
            core.send(ConfiguratorInput::Saved(version, Ok(())));
        }
        let answer = core.context.take_outputs().into_iter().find_map(|output| match output {
            CoreOutput::Answer(_, answer) => Some(*answer),
            _ => None,
        })?;
        Some(match answer {
            Answer::Status(mut status) => {
                status.nodes.iter_mut().for_each(|node| node.dc = false);
                let node = &self.settings.node;
                status.text = format!(
                    "{node} is showing its local copy of the cluster status, which may be out of date: {reason}\n\n{}",
                    status.text
                );
                Answer::Status(status)
            }
            Answer::Verdict { verdict, .. } => Answer::Verdict { verdict, local_copy: Some(reason.to_owned()) },
            answer => answer,
        })
    }
}
