//! Answers requests that agents make through the tools.

use pengine::cib::ElementRef;
use pengine::record::remembers_failures;
use pengine::report::document::Role;
use pengine::{Cib, Snapshot};
use pengine_control::{AgentAnswer, AgentRequest, Lifetime, NodeName, NodeValue, Refusal, Reply, UtilizationOwner};

use super::attributes::{INFINITY, new_value, number, transient_attributes};
use super::change::{Editor, primitives_below, set_option, set_permanent_attribute};
use super::configuration::{ConfigurationChange, PendingChange};
use super::document::base_name;
use super::known_nodes::configured_nodes;
use super::storable::transient_value;
use super::{Core, RequestId, RequestSource};

impl Core {
    pub(super) fn answer_agent(&mut self, request: RequestId, source: &RequestSource, what: AgentRequest) {
        if let AgentRequest::SetAttribute { name, value, .. } = &what
            && let Err(refusal) = source.details.checks.check_attribute(name, value.as_deref())
        {
            return self.reply_to(Some(request), Reply::Refused(refusal));
        }
        let answer = match what {
            AgentRequest::GetAttribute { name, node, lifetime } => self.attribute(&name, node.as_deref(), lifetime),
            AgentRequest::SetAttribute { lifetime: Lifetime::Forever, private: false, .. }
            | AgentRequest::SetOption { .. }
            | AgentRequest::SetUtilization { .. } => {
                let change = ConfigurationChange::Agent(what);
                return self.change_configuration(PendingChange { request: Some(request), source: source.clone(), change });
            }
            AgentRequest::SetAttribute { name, value, node, private, dampening, .. } => transient_value(&name, value.as_deref())
                .map(|value| {
                    self.update_attribute(&self.node_name(node.as_deref()), &name, value.as_deref(), private, dampening);
                    AgentAnswer::Done
                }),
            AgentRequest::GetOption { name, set } => self.option_values(&name, set.as_deref()),
            AgentRequest::GetUtilization { of, name } => self.utilization(&of, &name),
            AgentRequest::Nodes => Ok(self.node_names()),
            AgentRequest::Locate { resource } => self.active_nodes(&resource),
            AgentRequest::GetParameter { resource, name, meta } => self.parameter(&resource, &name, meta),
            AgentRequest::GetFailCount { resource, node } => Ok(self.fail_count_answer(&resource, node)),
            AgentRequest::ClearFailCount { resource, node } => {
                let node = node.unwrap_or_else(|| self.settings.node.clone());
                self.clear_fail_counts(&resource, Some(&node));
                self.request_decision("failures were forgotten");
                Ok(AgentAnswer::Done)
            }
        };
        self.reply_to(Some(request), answer.map_or_else(Reply::Refused, Reply::Agent));
    }

    /// Makes a change of the configuration that an agent requested.
    pub(super) fn configure_for_agent(&self, cib: &mut Cib, request: &AgentRequest) -> Result<(), Refusal> {
        match request {
            AgentRequest::SetAttribute { name, value, node, .. } => {
                let node = node.clone().unwrap_or_else(|| self.settings.node.clone());
                let present = permanent_attribute(cib, &node, name).map(str::to_owned);
                let value = value.as_deref().map(|value| new_value(present.as_deref(), value));
                set_permanent_attribute(&mut Editor::new(cib), &node, name, value.as_deref())
            }
            AgentRequest::SetOption { name, value, set } => {
                set_option(&mut Editor::new(cib), name, value.as_deref(), set.as_deref());
                Ok(())
            }
            AgentRequest::SetUtilization { of, name, value } => {
                let mut editor = Editor::new(cib);
                let mut sets = match of {
                    UtilizationOwner::Node(node) => {
                        let owner = editor.node(node)?;
                        editor.sets(owner, "utilization").with_new_id(&format!("nodes-{node}-utilization"))
                    }
                    UtilizationOwner::Resource(resource) => {
                        let owner = editor.resource(resource)?;
                        editor.sets(owner, "utilization")
                    }
                };
                sets.set(name, value.as_deref());
                Ok(())
            }
            _ => Ok(()),
        }
    }

    /// The name of a node as the cluster spells it (NODE-42). Without a name, this node.
    pub(super) fn node_name(&self, given: Option<&str>) -> String {
        let Some(given) = given else { return self.settings.node.clone() };
        let members = self.membership.members.iter().map(|member| member.name.as_str());
        let mut names = members.chain(configured_nodes(self.document.cib()).filter_map(|node| node.attr("uname")));
        names.find(|name| name.eq_ignore_ascii_case(given)).unwrap_or(given).to_owned()
    }

    fn attribute(&self, name: &str, node: Option<&str>, lifetime: Option<Lifetime>) -> Result<AgentAnswer, Refusal> {
        let cib = self.document.cib();
        let nodes = match node {
            Some(_) => vec![self.node_name(node)],
            None => self.known_nodes().into_iter().map(|node| node.name).collect(),
        };
        let value = |node: &str| {
            let permanent = || permanent_attribute(cib, node, name);
            let transient = || self.newest_attribute(node, name);
            match lifetime {
                None => permanent().or_else(transient),
                Some(Lifetime::Forever) => permanent(),
                Some(Lifetime::Reboot) => transient(),
            }
        };
        let values = nodes.iter().filter_map(|node| Some(NodeValue { node: node.clone(), value: value(node)?.to_owned() }));
        Ok(AgentAnswer::Values { values: values.collect() })
    }

    fn option_values(&self, name: &str, set: Option<&str>) -> Result<AgentAnswer, Refusal> {
        let section = self.document.cib().section("crm_config");
        let sets = section.into_iter().flat_map(|section| section.children_named("cluster_property_set"));
        let sets = sets.filter(|at| set.is_none() || at.id() == set);
        let pairs: Vec<_> = sets.flat_map(|set| set.children_named("nvpair")).collect();
        // Agents ask for the name that their version of Pacemaker has (STON-44).
        let other_names = super::ClusterOption::ALL.iter().map(|option| option.names()).find(|names| names.contains(&name));
        let mut names = [name].into_iter().chain(other_names.into_iter().flatten().copied());
        let value = names.find_map(|name| pairs.iter().find(|pair| pair.attr("name") == Some(name)));
        Ok(single_value(value.and_then(|pair| pair.attr("value"))))
    }

    fn utilization(&self, of: &UtilizationOwner, name: &str) -> Result<AgentAnswer, Refusal> {
        let mut scratch = self.document.cib().clone();
        let mut editor = Editor::new(&mut scratch);
        let owner = match of {
            UtilizationOwner::Node(node) => editor.node(node)?,
            UtilizationOwner::Resource(resource) => editor.resource(resource)?,
        };
        Ok(single_value(named_value(editor.tree().get(owner), "utilization", name)))
    }

    fn parameter(&self, resource: &str, name: &str, meta: bool) -> Result<AgentAnswer, Refusal> {
        let mut scratch = self.document.cib().clone();
        let mut editor = Editor::new(&mut scratch);
        let element = editor.resource(base_name(resource))?;
        let kind = if meta { "meta_attributes" } else { "instance_attributes" };
        let above = std::iter::successors(Some(editor.tree().get(element)), |at| at.parent());
        let defaults = self.document.cib().section("rsc_defaults").filter(|_| meta);
        let mut values = above.chain(defaults).filter_map(|at| named_value(at, kind, name));
        Ok(single_value(values.next()))
    }

    /// All nodes that are configured or online: this node first, the others by name.
    fn known_nodes(&self) -> Vec<NodeName> {
        let members = self.membership.members.iter().map(|member| (member.name.clone(), member.id.clone()));
        let mut nodes: Vec<NodeName> = members.map(|(name, id)| NodeName { name, id, online: true }).collect();
        let configured = self.document.cib().section("nodes").into_iter().flat_map(|nodes| nodes.children_named("node"));
        for node in configured {
            let (Some(name), Some(id)) = (node.attr("uname"), node.id()) else { continue };
            if !nodes.iter().any(|known| known.name.eq_ignore_ascii_case(name)) {
                nodes.push(NodeName { name: name.to_owned(), id: id.to_owned(), online: false });
            }
        }
        nodes.sort_by_key(|node| (!self.is_local(&node.name), node.name.clone()));
        nodes
    }

    fn node_names(&self) -> AgentAnswer {
        AgentAnswer::Nodes { nodes: self.known_nodes(), have_quorum: self.membership.quorum }
    }

    fn active_nodes(&self, resource: &str) -> Result<AgentAnswer, Refusal> {
        let mut scratch = self.document.cib().clone();
        let mut editor = Editor::new(&mut scratch);
        let element = editor.resource(base_name(resource))?;
        let primitives = primitives_below(editor.tree().get(element));
        let settings = self.engine_settings();
        let status = Snapshot::read(self.document.cib(), &settings).status();
        let mut nodes: Vec<(String, bool)> = Vec::new();
        for primitive in status.primitives() {
            let is_meant = primitives.iter().any(|id| base_name(&primitive.id) == id);
            for node in primitive.nodes.iter().filter(|_| is_meant) {
                let found = (node.name.clone(), primitive.role == Role::Promoted);
                if !nodes.contains(&found) {
                    nodes.push(found);
                }
            }
        }
        Ok(AgentAnswer::Active { nodes })
    }

    /// How often operations of a resource failed on a node.
    pub(super) fn fail_count(&self, resource: &str, node: &str) -> i64 {
        let counts = transient_attributes(self.document.cib(), node)
            .filter(|(name, _)| name.starts_with("fail-count-") && remembers_failures(name, resource));
        counts.fold(0, |sum: i64, (_, value)| sum.saturating_add(number(value).unwrap_or(0)).min(INFINITY))
    }

    fn fail_count_answer(&self, resource: &str, node: Option<String>) -> AgentAnswer {
        let node = node.unwrap_or_else(|| self.settings.node.clone());
        let count = self.fail_count(resource, &node);
        let value = if count == INFINITY { "INFINITY".to_owned() } else { count.to_string() };
        AgentAnswer::Values { values: vec![NodeValue { node, value }] }
    }
}

fn single_value(value: Option<&str>) -> AgentAnswer {
    let values = value.into_iter().map(|value| NodeValue { node: String::new(), value: value.to_owned() });
    AgentAnswer::Values { values: values.collect() }
}

fn named_value<'t>(owner: ElementRef<'t>, kind: &str, name: &str) -> Option<&'t str> {
    let pairs = owner.children_named(kind).flat_map(|set| set.children_named("nvpair"));
    pairs.filter(|pair| pair.attr("name") == Some(name)).find_map(|pair| pair.attr("value"))
}

pub(super) fn permanent_attribute<'c>(cib: &'c Cib, node: &str, name: &str) -> Option<&'c str> {
    let nodes = cib.root().child("configuration")?.child("nodes")?;
    let mut meant = nodes.children_named("node");
    let node = meant.find(|at| at.attr("uname").is_some_and(|uname| uname.eq_ignore_ascii_case(node)))?;
    named_value(node, "instance_attributes", name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn instances_have_the_name_of_their_resource() {
        assert_eq!(base_name("web:12"), "web");
        assert_eq!(base_name("web"), "web");
        assert_eq!(base_name("a:b"), "a:b");
    }
}
