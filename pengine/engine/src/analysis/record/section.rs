//! Changes the status section of a CIB: an index finds node states and histories by name.

use rustc_hash::FxHashMap;

use super::configured_nodes::ConfiguredNodes;
use super::histories::{Histories, HistoryId, lists};
use crate::cib::{Cib, ElementId, ElementRef, Tree, edit, is_true, parse_integer, xml_id};
use crate::read::history::entry::CANCELLED;
use crate::read::history::known::is_quiet;

/// A value for digests that matches no parameters.
pub const OUTDATED: &str = "outdated";

/// A status section with an index that every change updates.
#[derive(Debug)]
pub struct StatusSection<'c> {
    pub(crate) tree: &'c mut Tree,
    root: ElementId,
    status: ElementId,
    nodes: Option<ElementId>,
    /// Whether nodes that are used but not configured are added to the configuration (SIM-67.1).
    invents_nodes: bool,
    /// Only a search for a state that is missing or ambiguous builds the indexes.
    is_indexed: bool,
    states_by_name: FxHashMap<String, Vec<ElementId>>,
    states_by_id: FxHashMap<String, Vec<ElementId>>,
    /// Built on first use, because most changes concern nodes that have a state.
    configured: Option<ConfiguredNodes>,
    /// Ids of remote nodes that have a state, by lower-case name.
    remote_ids: FxHashMap<String, String>,
    histories: Histories,
    updates: i64,
}

/// The agent of a resource.
#[derive(Debug, Clone, Copy, Default)]
pub struct AgentName<'a> {
    /// `ocf`, `lsb`, `systemd`, …
    pub class: &'a str,
    /// The provider, which only OCF agents have.
    pub provider: Option<&'a str>,
    /// Its type.
    pub kind: &'a str,
}

/// Why a node has no usable state.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum StateError {
    /// There is no such node.
    #[error("node '{0}' is unknown")]
    UnknownNode(String),
    /// A node has several states, or one without id (SIM-67.4).
    #[error("the status section has no usable node_state for node '{0}': there are several, or it has no id")]
    Ambiguous(String),
}

impl<'c> StatusSection<'c> {
    /// Opens the status section of a CIB for changes. With `invents_nodes`, nodes that are used but not configured are added to the
    /// configuration (SIM-67.1).
    pub fn new(cib: &'c mut Cib, invents_nodes: bool) -> Self {
        let root = cib.root().element_id();
        let status = cib.root().child("status").map(ElementRef::element_id);
        let nodes = cib.root().child("configuration").and_then(|at| at.child("nodes")).map(ElementRef::element_id);
        let tree = cib.tree_mut();
        let status = status.unwrap_or_else(|| tree.add_child(root, "status"));
        Self {
            tree,
            root,
            status,
            nodes,
            invents_nodes,
            is_indexed: false,
            states_by_name: FxHashMap::default(),
            states_by_id: FxHashMap::default(),
            configured: None,
            remote_ids: FxHashMap::default(),
            histories: Histories::default(),
            updates: 0,
        }
    }

    fn index_states(&mut self) {
        for state in self.tree.get(self.status).children_named("node_state") {
            if let Some(name) = state.attr("uname") {
                self.states_by_name.entry(name.to_owned()).or_default().push(state.element_id());
                if state.attr("remote_node").is_some_and(is_true) {
                    self.remote_ids.entry(name.to_ascii_lowercase()).or_insert_with(|| name.to_owned());
                }
            }
            if let Some(id) = state.id() {
                self.states_by_id.entry(id.to_owned()).or_default().push(state.element_id());
            }
        }
    }

    /// Finds or adds the state of a node (SIM-67). A given `id` takes precedence over the one in the configuration.
    ///
    /// # Errors
    ///
    /// See [`StateError`].
    pub fn node_state(&mut self, name: &str, id: Option<&str>) -> Result<ElementId, StateError> {
        if self.invents_nodes {
            self.configure_node(name);
        }
        if !self.is_indexed {
            let mut named =
                self.tree.get(self.status).states_named(name).into_iter().filter(|state| state.attr("uname") == Some(name));
            if let Some(only) = named.next().filter(|only| only.id().is_some() && named.next().is_none()) {
                return Ok(only.element_id());
            }
        }
        if !std::mem::replace(&mut self.is_indexed, true) {
            self.index_states();
        }
        let ambiguous = || StateError::Ambiguous(name.to_owned());
        match self.states_by_name.get(name).map(Vec::as_slice) {
            None | Some([]) => {}
            Some(&[only]) if self.tree.get(only).id().is_some() => return Ok(only),
            Some(_) => return Err(ambiguous()),
        }
        let Some(id) = id.map(str::to_owned).or_else(|| self.known_id(name)) else {
            return Err(StateError::UnknownNode(name.to_owned()));
        };
        let state = match self.states_by_id.get(&id).map(Vec::as_slice) {
            None | Some([]) => self.tree.add_child_with(self.status, "node_state", &[("id", &id)]),
            Some(&[only]) => only,
            Some(_) => return Err(ambiguous()),
        };
        self.tree.set(state, "uname", name);
        self.status_changed();
        self.states_by_name.entry(name.to_owned()).or_default().push(state);
        let same_id = self.states_by_id.entry(id).or_default();
        if !same_id.contains(&state) {
            same_id.push(state);
        }
        Ok(state)
    }

    fn configure_node(&mut self, name: &str) {
        let Some(nodes) = self.nodes.filter(|_| !self.configured_nodes().has(name)) else { return };
        let node = self.tree.add_child_with(nodes, "node", &[("id", name), ("uname", name)]);
        self.configured_nodes().add(name, name, node);
        self.configuration_changed();
    }

    fn configured_nodes(&mut self) -> &mut ConfiguredNodes {
        self.configured.get_or_insert_with(|| ConfiguredNodes::of(self.tree.get(self.root)))
    }

    fn known_id(&mut self, name: &str) -> Option<String> {
        let configured = self.configured_nodes().id(name).map(str::to_owned);
        configured.or_else(|| self.remote_ids.get(&name.to_ascii_lowercase()).cloned())
    }

    /// The id of a node state.
    pub fn state_id(&self, state: ElementId) -> String {
        self.tree.get(state).id().unwrap_or_default().to_owned()
    }

    /// Marks a node as an online member, or as down.
    pub fn set_membership(&mut self, state: ElementId, up: bool, origin: &str) {
        let values: [&str; 4] = if up { ["true", "online", "member", "member"] } else { ["false", "offline", "down", "down"] };
        for (name, value) in ["in_ccm", "crmd", "join", "expected"].into_iter().zip(values) {
            self.tree.set(state, name, value);
        }
        self.tree.set(state, "crm-debug-origin", origin);
        self.status_changed();
    }

    /// Marks a node as lost. Whether it is expected to be a member stays as it is.
    pub fn set_lost(&mut self, state: ElementId, origin: &str) {
        for (name, value) in [("in_ccm", "false"), ("crmd", "offline"), ("join", "down"), ("crm-debug-origin", origin)] {
            self.tree.set(state, name, value);
        }
        self.status_changed();
    }

    /// Marks that a node is expected to shut down.
    pub fn expect_down(&mut self, state: ElementId, origin: &str) {
        self.tree.set(state, "expected", "down");
        self.tree.set(state, "crm-debug-origin", origin);
        self.status_changed();
    }

    /// Marks that a remote node was fenced since its last connection.
    pub fn set_fenced(&mut self, state: ElementId) {
        self.tree.set(state, "node_fenced", "1");
        self.status_changed();
    }

    /// Whether a state is that of a remote, guest or bundle node.
    #[doc(hidden)]
    #[must_use]
    pub fn is_remote(&self, state: ElementId) -> bool {
        self.tree.get(state).attr("remote_node").is_some_and(is_true)
    }

    /// Notes the launcher of a resource. The scheduler needs it to stop the resource after both were removed from the configuration.
    #[doc(hidden)]
    pub fn set_launcher(&mut self, history: HistoryId, launcher: &str) {
        self.tree.set(self.histories.element(history), "container", launcher);
    }

    /// Whether a node is marked as a member.
    #[must_use]
    pub fn is_there(&self, state: ElementId) -> bool {
        self.tree.get(state).attr("in_ccm").is_some_and(is_true)
    }

    /// Removes a node's histories and transient attributes (SIM-116).
    pub fn forget(&mut self, state: ElementId) {
        for name in ["lrm", "transient_attributes"] {
            if let Some(part) = self.tree.get(state).child(name).map(ElementRef::element_id) {
                self.tree.remove(part);
                self.status_changed();
            }
        }
    }

    /// Finds the history of a resource on a node by `name`, or else by `other`.
    pub fn find_history(&mut self, state: ElementId, name: &str, other: Option<&str>) -> Option<HistoryId> {
        let found = self.histories.find(self.tree, state, name);
        found.or_else(|| self.histories.find(self.tree, state, other?))
    }

    /// The node states that have a name, in document order.
    #[must_use]
    pub fn states(&self) -> Vec<(ElementId, String)> {
        let states = self.tree.get(self.status).children_named("node_state");
        states.filter_map(|state| Some((state.element_id(), state.attr("uname")?.to_owned()))).collect()
    }

    /// The names of the histories of a node, sorted.
    pub fn history_names(&mut self, state: ElementId) -> Vec<String> {
        let histories = lists(self.tree.get(state)).flat_map(|list| list.children_named("lrm_resource"));
        let mut names: Vec<String> = histories.filter_map(ElementRef::id).map(str::to_owned).collect();
        names.sort_unstable();
        names.dedup();
        names
    }

    /// Marks the parameters in a history as outdated, so that the scheduler restarts the resource.
    pub fn outdate_parameters(&mut self, history: HistoryId) {
        let history = self.tree.get(self.histories.element(history));
        let entries = history.children().filter(|entry| entry.attr("op-digest").is_some());
        let entries: Vec<ElementId> = entries.map(ElementRef::element_id).collect();
        for entry in entries {
            self.tree.set(entry, "op-digest", OUTDATED);
            if self.tree.get(entry).attr("op-restart-digest").is_some() {
                self.tree.set(entry, "op-restart-digest", OUTDATED);
            }
            self.updates += 1;
        }
    }

    /// Removes what an agent's meta-data said about the parameters of the last result. The agent may have been upgraded since.
    #[doc(hidden)]
    pub fn forget_partial_digests(&mut self, history: HistoryId) {
        let last = super::last_entry(self.tree.get(self.histories.element(history)));
        let Some(last) = last.map(ElementRef::element_id) else { return };
        for name in ["op-force-restart", "op-restart-digest", "op-secure-params", "op-secure-digest"] {
            self.tree.unset(last, name);
        }
    }

    /// Whether the last result in a history has left the instance promoted, or has found it so.
    #[must_use]
    pub fn is_promoted(&self, history: HistoryId) -> bool {
        let last = super::Entry::last_in(self.history_element(history));
        last.is_some_and(|last| last.has_succeeded() && last.reported_role() == Some(crate::model::Role::Promoted))
    }

    /// Whether [`Self::outdate_parameters`] marked the history, and the resource hasn't been started since.
    pub fn has_outdated_parameters(&self, history: HistoryId) -> bool {
        let mut entries = self.tree.get(self.histories.element(history)).children();
        entries.any(|entry| entry.attr("op-digest") == Some(OUTDATED))
    }

    /// Adds an empty history to a node.
    pub fn add_history(&mut self, state: ElementId, id: &str, agent: AgentName<'_>) -> HistoryId {
        let parent = histories_parent(self.tree, state);
        let provider = agent.provider.map(|provider| ("provider", provider));
        let attributes = [("id", id), ("class", agent.class)].into_iter().chain(provider).chain([("type", agent.kind)]);
        let history = self.tree.add_child_new(parent, "lrm_resource", attributes);
        self.histories.of_element(history)
    }

    /// Removes the history of a resource on a node.
    pub fn remove_history(&mut self, state: ElementId, name: &str) {
        if let Some(history) = self.histories.find(self.tree, state, name) {
            // A missing history must not pass for a stopped resource.
            if !is_quiet(self.history_element(history)) {
                self.add_to_inventory(state, name);
            }
            self.tree.remove(self.histories.element(history));
            self.updates += 1;
        }
    }

    /// Takes the next call number of a history.
    pub fn next_call(&mut self, history: HistoryId) -> i64 {
        let last_call = &mut self.histories.entries(self.tree, history).last_call;
        *last_call = last_call.saturating_add(1);
        *last_call
    }

    /// Removes one entry of a history.
    pub fn remove_entry(&mut self, history: HistoryId, id: &str) {
        if let Some(entry) = self.histories.entries(self.tree, history).by_id.remove(id) {
            self.tree.remove(entry);
            self.updates += 1;
        }
    }

    /// Records that the recurring operation with this key no longer runs. Its last failure stays.
    pub fn cancel_recurring(&mut self, history: HistoryId, key: &str) {
        self.remove_entry(history, key);
        let failure = super::Entry::last_failure_in(self.history_element(history)).filter(|failure| failure.key() == key);
        if let Some((entry, call)) = failure.map(|failure| (failure.element().element_id(), failure.call())) {
            self.tree.set(entry, CANCELLED, &call.to_string());
            self.updates += 1;
        }
    }

    /// Removes the results of the recurring operations of a history.
    pub(crate) fn remove_recurring_entries(&mut self, history: HistoryId) {
        let entries = self.tree.get(self.histories.element(history)).children();
        let recurring = entries.filter(|entry| entry.attr("interval").is_some_and(|interval| interval != "0"));
        let ids: Vec<String> = recurring.filter_map(ElementRef::id).map(str::to_owned).collect();
        ids.iter().for_each(|id| self.remove_entry(history, id));
    }

    /// Sets attributes of the entry with this id, or adds the entry.
    pub fn write_entry<'v>(&mut self, history: HistoryId, id: &'v str, values: impl Iterator<Item = (&'v str, &'v str)>) {
        let element = self.histories.element(history);
        let known = &mut self.histories.entries(self.tree, history).by_id;
        if let Some(&entry) = known.get(id) {
            values.for_each(|(name, value)| self.tree.set(entry, name, value));
            return;
        }
        let entry = self.tree.add_child_new(element, "lrm_rsc_op", std::iter::once(("id", id)).chain(values));
        known.insert(id.into(), entry);
    }

    pub(super) fn history_element(&self, history: HistoryId) -> ElementRef<'_> {
        self.tree.get(self.histories.element(history))
    }

    /// The `status` element.
    pub fn status(&self) -> ElementId {
        self.status
    }

    /// Finds or adds a section of the configuration.
    pub fn configuration_part(&mut self, name: &str) -> ElementId {
        edit::section(self.tree, self.root, name)
    }

    /// The value of a node's transient attribute; `None` if it is missing or ambiguous.
    #[must_use]
    pub fn transient_attribute(&self, state: ElementId, name: &str) -> Option<&str> {
        let parts = self.tree.get(state).children_named("transient_attributes").flat_map(ElementRef::descendants);
        let mut found = parts.filter(|at| at.name() == "nvpair" && at.attr("name") == Some(name));
        found.next().filter(|_| found.next().is_none())?.attr("value")
    }

    /// Sets a transient attribute of a node (SIM-81).
    pub fn set_transient_attribute(&mut self, state: ElementId, name: &str, value: &str) {
        self.put_transient_attribute(state, name, value);
        self.status_changed();
    }

    /// Sets a transient attribute without counting an update of the CIB.
    pub(crate) fn put_transient_attribute(&mut self, state: ElementId, name: &str, value: &str) {
        let node = self.state_id(state);
        let mut set = state;
        for part in ["transient_attributes", "instance_attributes"] {
            let found = self.tree.get(set).child(part).map(ElementRef::element_id);
            set = found.unwrap_or_else(|| self.tree.add_child_with(set, part, &[("id", &node)]));
        }
        let id = xml_id(&format!("{}-{name}", self.tree.get(set).attr("id").unwrap_or_default()));
        match self.tree.find_child(set, "nvpair", &id) {
            Some(pair) => {
                self.tree.set(pair, "name", name);
                self.tree.set(pair, "value", value);
            }
            None => {
                self.tree.add_child_with(set, "nvpair", &[("id", &id), ("name", name), ("value", value)]);
            }
        }
    }

    /// Removes a node's transient attributes whose names match.
    pub fn remove_transient_attributes(&mut self, state: ElementId, matches: impl Fn(&str) -> bool) {
        let parts = self.tree.get(state).children_named("transient_attributes").flat_map(ElementRef::descendants);
        let matching = parts.filter(|at| at.name() == "nvpair" && at.attr("name").is_some_and(&matches));
        let matching: Vec<ElementId> = matching.map(ElementRef::element_id).collect();
        for &pair in &matching {
            self.tree.remove(pair);
            self.updates += 1;
        }
    }

    /// Sets whether this partition has quorum.
    pub fn set_quorum(&mut self, value: &str) {
        self.tree.set(self.root, "have-quorum", value);
        self.status_changed();
    }

    /// Sets the coordinator by the id of its node.
    pub fn set_coordinator(&mut self, id: &str) {
        self.tree.set(self.root, "dc-uuid", id);
        self.status_changed();
    }

    /// Counts an update that doesn't touch the configuration (SIM-21).
    pub fn status_changed(&mut self) {
        self.updates += 1;
    }

    /// Raises the epoch for a change of the configuration (SIM-21).
    pub fn configuration_changed(&mut self) {
        let epoch = self.tree.get(self.root).attr("epoch").and_then(parse_integer).unwrap_or(0);
        self.tree.set(self.root, "epoch", &epoch.saturating_add(1).to_string());
        self.tree.set(self.root, "num_updates", "0");
        self.updates = 0;
    }

    /// Writes the number of updates into the CIB.
    pub fn finish(self) {
        if self.updates > 0 {
            let before = self.tree.get(self.root).attr("num_updates").and_then(parse_integer).unwrap_or(0);
            self.tree.set(self.root, "num_updates", &before.saturating_add(self.updates).to_string());
        }
    }
}

/// Finds or adds the element that holds a node's histories.
fn histories_parent(tree: &mut Tree, state: ElementId) -> ElementId {
    let lrm = tree.get(state).child("lrm").map(ElementRef::element_id);
    let lrm = lrm.unwrap_or_else(|| {
        let id = tree.get(state).id().unwrap_or_default().to_owned();
        tree.add_child_with(state, "lrm", &[("id", &id)])
    });
    let list = tree.get(lrm).child("lrm_resources").map(ElementRef::element_id);
    list.unwrap_or_else(|| tree.add_child(lrm, "lrm_resources"))
}
