//! Carries out requests on a document that no cluster runs, such as a shadow copy. The core's own code does the work.

use pengine::Cib;
use pengine::record::StatusSection;
use pengine_control::{AgentAnswer, AgentRequest, Change, Lifetime, NodeChange, Refusal, Reply, Request, ResourceChange};

use super::attributes::new_value;
use super::{Core, Document, LocalCopy, NodeList, Now, RequestSource, Settings, SharedState, StateChange, change, version_of};

/// Answers a request, and makes its change in the document. `node` stands for the local node. None if only a cluster can do it.
pub fn answer_offline(cib: &mut Cib, node: &str, epoch_s: i64, request: &Request) -> Option<Result<Reply, Refusal>> {
    let settings =
        Settings { node: node.to_owned(), node_id: String::new(), node_limit: 0, run_id: String::new(), has_cluster: true };
    let (document, quorum) = (Document::of(cib.clone()), cib.root().attr("have-quorum").is_some_and(pengine::cib::is_true));
    let copy = LocalCopy { settings: &settings, document: &document, node_list: &NodeList::default(), quorum };
    let mut core = copy.core(Now { monotonic_ms: 0, epoch_s }, SharedState::default());
    let done = |result: Result<(), Refusal>| Some(result.map(|()| Reply::Agent(AgentAnswer::Done)));
    match request {
        Request::Change { change, dry_run: false } if !needs_cluster(change) => {
            Some(core.change_offline(cib, change).map(|()| Reply::Changed { version: version_of(cib) }))
        }
        Request::Agent(AgentRequest::SetAttribute { name, value, node, lifetime: Lifetime::Reboot, private: false, .. }) => {
            let node = core.node_name(node.as_deref());
            let value = value.as_deref().map(|value| new_value(core.newest_attribute(&node, name), value));
            done(
                change::Editor::new(cib)
                    .node(&node)
                    .map(|_| apply(cib, [StateChange::Attribute { node, name: name.clone(), value }])),
            )
        }
        Request::Agent(AgentRequest::SetAttribute { private: true, .. }) => None,
        Request::Agent(
            what @ (AgentRequest::SetAttribute { .. } | AgentRequest::SetOption { .. } | AgentRequest::SetUtilization { .. }),
        ) => done(core.configure_for_agent(cib, what)),
        Request::Agent(AgentRequest::ClearFailCount { resource, node }) => {
            apply(
                cib,
                [StateChange::FailuresForgotten { resource: resource.clone(), node: Some(core.node_name(node.as_deref())) }],
            );
            done(Ok(()))
        }
        Request::Agent(_) => match copy.answer_with(&mut core, &RequestSource::default(), request, "")? {
            Reply::Refused(refusal) => Some(Err(refusal)),
            reply => Some(Ok(reply)),
        },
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

impl Core {
    fn change_offline(&self, cib: &mut Cib, change: &Change) -> Result<(), Refusal> {
        let states = self.state_changes_for(change)?;
        if states.is_empty() {
            return change::configure(cib, change, &self.active_resources(), version_of(cib));
        }
        apply(cib, states);
        Ok(())
    }
}

fn apply(cib: &mut Cib, changes: impl IntoIterator<Item = StateChange>) {
    let mut section = StatusSection::new(cib, false);
    changes.into_iter().for_each(|change| change.apply(&mut section));
    section.finish();
}
