//! Answers the requests that came after [`Request`](pengine_control::Request) was closed.

use std::collections::BTreeSet;

use pengine::cib::ElementRef;
use pengine_control::{AgentAnswer, AgentRequest, Change, ExtendedRequest, Lifetime, NodeChange, Refusal, Reply};
use regex_lite::Regex;

use super::configuration::{ConfigurationChange, PendingChange};
use super::fencing::FenceRequest;
use super::known_nodes::configured_nodes;
use super::{Core, RequestId, RequestSource};

impl Core {
    pub(super) fn answer_extended(&mut self, request: RequestId, source: &RequestSource, what: ExtendedRequest) {
        let reply = match what {
            ExtendedRequest::Refresh { resource, node } => {
                self.refresh(source, &resource, node.as_deref()).map(|()| self.changed())
            }
            ExtendedRequest::TryRefresh { resource, node } => {
                Ok(self.extended_dry_run(source, ExtendedRequest::Refresh { resource, node }))
            }
            ExtendedRequest::RestartOn { resource, node, dry_run: false } => self.restart_on(source, resource, &node),
            ExtendedRequest::RestartOn { resource, node, .. } => {
                Ok(self.extended_dry_run(source, ExtendedRequest::RestartOn { resource, node, dry_run: false }))
            }
            // The server of the node adds what it has on its disk.
            ExtendedRequest::Configurations => {
                Ok(Reply::Cib { xml: self.document.configuration(), version: self.document.version() })
            }
            ExtendedRequest::FailResource { resource, node } => {
                let node = self.node_name(node.as_deref().or(source.node.as_deref()));
                self.fail_resource(&resource, &node).map(|()| self.changed())
            }
            ExtendedRequest::SetMatchingAttributes { pattern, value, node, lifetime } => {
                let node = self.node_name(node.as_deref().or(source.node.as_deref()));
                match self.matching_attributes(&node, &pattern, lifetime) {
                    Ok(names) if lifetime == Lifetime::Forever && !names.is_empty() => {
                        return self.set_permanent_attributes(request, source, &node, names, value.as_deref());
                    }
                    Ok(names) => {
                        names.iter().for_each(|name| self.update_attribute(&node, name, value.as_deref(), false, None));
                        Ok(Reply::Agent(AgentAnswer::Done))
                    }
                    Err(refusal) => Err(refusal),
                }
            }
            ExtendedRequest::ReleaseAttributes => {
                self.release_attributes(u64::MAX);
                Ok(Reply::Agent(AgentAnswer::Done))
            }
            // All nodes receive the answer after everything that the node has sent before.
            ExtendedRequest::AwaitCluster => return self.answer_agent(request, source, AgentRequest::Nodes),
            ExtendedRequest::Fence { node, action, enough_since, timeout_s, delay_s, client } => {
                let what = FenceRequest { node, action, enough_since, timeout_s, delay_s, client };
                return self.request_fencing(request, source, &what);
            }
            ExtendedRequest::ClearFencingHistory { node } => {
                self.clear_fencing_history(node);
                Ok(self.changed())
            }
            _ => Err(Refusal::Invalid { reason: "this version of pengined doesn't know the request; update it".to_owned() }),
        };
        self.reply_to(Some(request), reply.unwrap_or_else(Reply::Refused));
    }

    fn extended_dry_run(&self, source: &RequestSource, what: ExtendedRequest) -> Reply {
        let (mut source, rights) = (source.clone(), what.with_same_rights());
        source.details.extended = Some(Box::new(what));
        self.dry_run(&source, rights)
    }

    /// The answer to a change of the state.
    pub(super) fn changed(&self) -> Reply {
        Reply::Changed { version: self.document.version() }
    }

    fn matching_attributes(&self, node: &str, pattern: &str, lifetime: Lifetime) -> Result<BTreeSet<String>, Refusal> {
        let invalid = |error| Refusal::Invalid { reason: format!("'{pattern}' is no regular expression: {error}") };
        let pattern = Regex::new(pattern).map_err(invalid)?;
        let names: Vec<&str> = match lifetime {
            Lifetime::Reboot => self.attribute_names(node).collect(),
            Lifetime::Forever => {
                let entries = configured_nodes(self.document.cib()).filter(|entry| entry.attr("uname") == Some(node));
                let sets = entries.flat_map(|entry| entry.children_named("instance_attributes"));
                sets.flat_map(ElementRef::children).filter_map(|pair| pair.attr("name")).collect()
            }
        };
        Ok(names.into_iter().filter(|name| pattern.is_match(name)).map(str::to_owned).collect())
    }

    fn set_permanent_attributes(
        &mut self,
        request: RequestId,
        source: &RequestSource,
        node: &str,
        names: BTreeSet<String>,
        value: Option<&str>,
    ) {
        let change = |name| {
            let change = NodeChange::Attribute { name, value: value.map(str::to_owned), lifetime: Lifetime::Forever };
            Change::Node { node: node.to_owned(), change }
        };
        let changes = Change::Several { changes: names.into_iter().map(change).collect(), base: None };
        let change = ConfigurationChange::AgentCommand(changes);
        self.change_configuration(PendingChange { request: Some(request), source: source.clone(), change });
    }
}
