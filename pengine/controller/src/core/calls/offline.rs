//! Carries out requests on a document that no cluster runs, such as a shadow copy. The core's own code does the work.

use pengine::Cib;
use pengine::record::StatusSection;
use pengine_control::{AgentAnswer, AgentRequest, Change, Lifetime, NodeChange, ResourceChange};

use super::agents::configure_for_agent;
use super::changes::state_changes_for;
use crate::core::attributes::{new_value, newest_attribute};
use crate::core::context::Context;
use crate::core::{
    Answer, Ask, Call, Document, LocalCopy, NodeList, Now, Settings, SharedState, StateChange, change, version_of,
};
use crate::rejection::Rejection;

/// Answers a call, and makes its change in the document. `node` stands for the local node. None if only a cluster can do it.
pub fn answer_offline(cib: &mut Cib, node: &str, epoch_s: i64, what: &Ask) -> Option<Answer> {
    let settings =
        Settings { node: node.to_owned(), node_id: String::new(), node_limit: 0, run_id: String::new(), has_cluster: true };
    let (document, quorum) = (Document::of(cib.clone()), cib.root().attr("have-quorum").is_some_and(pengine::cib::is_true));
    let copy = LocalCopy { settings: &settings, document: &document, node_list: &NodeList::default(), quorum };
    let mut core = copy.core(Now { monotonic_ms: 0, epoch_s }, SharedState::default());
    let context = &core.context;
    let done = |result: Result<(), Rejection>| Some(result.map_or_else(Answer::Refused, |()| Answer::Agent(AgentAnswer::Done)));
    match what {
        Ask::Change(change) if !needs_cluster(change) => {
            Some(change_offline(context, cib, change).map_or_else(Answer::Refused, |()| Answer::Changed(version_of(cib))))
        }
        Ask::Agent(AgentRequest::SetAttribute { name, value, node, lifetime: Lifetime::Reboot, private: false, .. }) => {
            let node = context.node_name(node.as_deref());
            let value = value.as_deref().map(|value| new_value(newest_attribute(context, &node, name), value));
            let known = change::Editor::new(cib).node_name(&node).map_err(Rejection::from);
            done(known.map(|_| apply(cib, [StateChange::Attribute { node, name: name.clone(), value }])))
        }
        Ask::Agent(AgentRequest::SetAttribute { private: true, .. }) => None,
        Ask::Agent(
            what @ (AgentRequest::SetAttribute { .. } | AgentRequest::SetOption { .. } | AgentRequest::SetUtilization { .. }),
        ) => done(configure_for_agent(context, cib, what)),
        Ask::Agent(AgentRequest::ClearFailCount { resource, node }) => {
            let node = Some(context.node_name(node.as_deref()));
            apply(cib, [StateChange::FailuresForgotten { resource: resource.clone(), node }]);
            done(Ok(()))
        }
        Ask::Agent(_) => copy.answer_with(&mut core, Call::of(what.clone()), ""),
        _ => None,
    }
}

fn needs_cluster(change: &Change) -> bool {
    matches!(
        change,
        Change::Resource { change: ResourceChange::Restart, .. }
            | Change::Node { change: NodeChange::Fence | NodeChange::ConfirmOff, .. }
    )
}

fn change_offline(context: &Context, cib: &mut Cib, change: &Change) -> Result<(), Rejection> {
    let states = state_changes_for(context, change)?;
    if states.is_empty() {
        return change::configure(cib, change, &context.active_resources(), version_of(cib));
    }
    apply(cib, states);
    Ok(())
}

fn apply(cib: &mut Cib, changes: impl IntoIterator<Item = StateChange>) {
    let mut section = StatusSection::new(cib, false);
    changes.into_iter().for_each(|change| change.apply(&mut section));
    section.finish();
}
