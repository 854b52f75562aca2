//! Describes an action as an element of the graph: its names, node, router and resource, and the nodes that it takes down
//! (GRAPH sections 8 and 10).

use std::ops::Deref;

use petgraph::Direction::Incoming;
use smol_str::{SmolStr, SmolStrBuilder};

use crate::actions::meta;
use crate::model::{Action, ActionId, ActionKey, Cluster, NodeId, ResourceId, SchedulerState, Task};

use super::ElementKind;
use super::attributes::{Attributes, Name, collect};
use super::graph::SHUTDOWN_LOCK;

/// A text of an element: borrowed, or built for it.
#[derive(Debug, Clone)]
pub(super) enum Text<'a> {
    Borrowed(&'a str),
    Made(SmolStr),
}

impl Deref for Text<'_> {
    type Target = str;
    fn deref(&self) -> &str {
        match self {
            Text::Borrowed(text) => text,
            Text::Made(text) => text,
        }
    }
}

impl<'a> From<&'a str> for Text<'a> {
    fn from(text: &'a str) -> Self {
        Text::Borrowed(text)
    }
}

impl From<Text<'_>> for SmolStr {
    fn from(text: Text<'_>) -> Self {
        match text {
            Text::Borrowed(text) => SmolStr::new(text),
            Text::Made(text) => text,
        }
    }
}

impl From<SmolStr> for Text<'_> {
    fn from(text: SmolStr) -> Self {
        Text::Made(text)
    }
}

/// The name and attributes of an element. An action's inputs are written as headers without bodies.
#[derive(Debug)]
pub(super) struct ElementHeader<'a> {
    pub kind: ElementKind,
    pub number: u32,
    /// The attributes in order.
    pub names: Vec<(&'static str, Text<'a>)>,
}

/// The children of an element.
#[derive(Debug)]
pub(super) struct ElementBody<'a> {
    /// The `primitive` element's attributes in order.
    pub resource: Option<Vec<(&'static str, &'a str)>>,
    /// The `attributes` element, sorted by name.
    pub attributes: Vec<(Name<'a>, Text<'a>)>,
    /// `param` children of `attributes`.
    pub params: Vec<(&'a str, &'a str)>,
    /// Ids of nodes below `downed`.
    pub downed: Option<Vec<&'a str>>,
    /// Node ids and whether they are in maintenance, below `maintenance`.
    pub maintenance: Option<Vec<(&'a str, bool)>>,
}

/// All that the operation and the key of an action are made of.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Subject(ResourceId, ActionKey, Task);

/// Builds the element of one action.
#[derive(Debug, Clone, Copy)]
pub(super) struct ElementWriter<'r, 'c> {
    run: &'r SchedulerState<'c>,
    id: ActionId,
    kind: ElementKind,
}

impl<'r, 'c> ElementWriter<'r, 'c> {
    pub fn new(run: &'r SchedulerState<'c>, id: ActionId) -> Self {
        // The task and the pseudo flag decide how the element is called (GRAPH-40).
        let action = &run[id];
        let kind = match action.task {
            Task::Fence if action.pseudo => ElementKind::Pseudo,
            Task::Fence | Task::Shutdown | Task::ClearFailcount | Task::LrmDelete => ElementKind::Cluster,
            _ if action.pseudo => ElementKind::Pseudo,
            _ => ElementKind::Resource,
        };
        Self { run, id, kind }
    }

    /// The full element.
    pub fn element(self) -> (ElementHeader<'r>, ElementBody<'r>) {
        (self.collect_names(true), self.body())
    }

    /// The element's header, as it stands among the inputs of other actions (GRAPH-41).
    pub fn header(self) -> ElementHeader<'r> {
        self.collect_names(false)
    }

    fn collect_names(self, with_lock: bool) -> ElementHeader<'r> {
        let mut names = Vec::with_capacity(8);
        self.names(with_lock, |name, pieces| names.push((name, joined(pieces).into())));
        ElementHeader { kind: self.kind, number: number(self.id), names }
    }

    /// Hands over the element's attributes in order. Each value comes in pieces, so that a writer needs no memory for it.
    pub fn names(self, with_lock: bool, mut add: impl FnMut(&'static str, &[&str])) {
        self.number_names(&mut add);
        self.operation_names(&mut add);
        self.node_names(&mut add);
        self.lock_names(with_lock, &mut add);
    }

    /// The first part of these attributes.
    pub fn number_names(self, mut add: impl FnMut(&'static str, &[&str])) {
        if self.run[self.id].task == Task::LrmDelete {
            add("mode", &["cib"]);
        }
        add("id", &[itoa::Buffer::new().format(number(self.id))]);
    }

    /// The second part. It is the same for all actions with the same [`Subject`].
    pub fn operation_names(self, mut add: impl FnMut(&'static str, &[&str])) {
        let Self { run, id, .. } = self;
        add("operation", &[run.cluster.tasks.name(run[id].task)]);
        let mut digits = itoa::Buffer::new();
        let key = key_pieces(run, id, &mut digits);
        match self.history_key() {
            Some(shown) => {
                add("operation_key", &shown);
                add("internal_operation_key", &key);
            }
            None => add("operation_key", &key),
        }
    }

    /// The third part. It is the same for all actions with the same [`Self::cluster_node`].
    pub fn node_names(self, mut add: impl FnMut(&'static str, &[&str])) {
        let (run, Some(node)) = (self.run, self.node()) else { return };
        add("on_node", &[&run[node].name]);
        add("on_node_uuid", &[&run[node].id]);
        if let Some(router) = self.router(node) {
            add("router_node", &[&run[router].name]);
        }
    }

    /// The last part.
    pub fn lock_names(self, with_lock: bool, mut add: impl FnMut(&'static str, &[&str])) {
        if with_lock && let Some(since) = self.lock_time() {
            add(SHUTDOWN_LOCK, &[itoa::Buffer::new().format(since)]);
        }
    }

    /// What the element's operation and key are made of. There is nothing for an action with a name of its own, or for a resource that has
    /// another name in the operation history.
    pub fn subject(self) -> Option<Subject> {
        let (run, action) = (self.run, &self.run[self.id]);
        let resource = action.resource.filter(|&resource| action.name.is_none() && run[resource].history_name.is_none())?;
        Some(Subject(resource, action.key, action.task))
    }

    /// The node that the element names, unless another node has to forward the action.
    pub fn cluster_node(self) -> Option<NodeId> {
        self.node().filter(|&node| !self.run[node].is_remote_kind())
    }

    /// The operation key that the graph shows.
    pub fn key(self) -> Text<'r> {
        self.history_key().map_or_else(|| action_key(self.run, self.id), |pieces| joined(&pieces).into())
    }

    /// Parameters, meta-attributes and extras, unsorted.
    pub fn attributes(self) -> Attributes<'r> {
        collect(self.run, self.id, self.node())
    }

    /// The children of the element.
    pub fn body(self) -> ElementBody<'r> {
        let Self { run, id, kind } = self;
        let Attributes { mut attributes, params, .. } = self.attributes();
        attributes.sort_unstable_by(|a, b| a.0.cmp(&b.0));
        let has_resource = kind != ElementKind::Pseudo;
        ElementBody {
            resource: run[id].resource.filter(|_| has_resource).map(|id| resource_element(&run.cluster, id).collect()),
            attributes,
            params,
            downed: self.downed(),
            maintenance: self.maintenance(),
        }
    }

    /// The element's kind.
    pub fn kind(self) -> ElementKind {
        self.kind
    }

    /// The node that the element names.
    pub fn node(self) -> Option<NodeId> {
        let action = &self.run[self.id];
        action.node.filter(|_| self.kind != ElementKind::Pseudo || action.task == Task::Fence)
    }

    /// The key with the name that the resource has in the operation history (GRAPH-42).
    fn history_key(self) -> Option<[&'r str; 6]> {
        let Self { run, id, .. } = self;
        let name = run[run[id].resource?].history_name.as_deref()?;
        if run[id].task == Task::Notify {
            let text = |name: &str| meta(run, id, name).unwrap_or_default();
            return Some([name, "_", text("notify_type"), "_notify_", text("notify_operation"), "_0"]);
        }
        Some([name, "_", shown_task(run, id), "_", shown_interval(run, id), ""])
    }

    /// The cluster node that forwards this action to a remote or guest node (GRAPH-44).
    pub fn router(self, node: NodeId) -> Option<NodeId> {
        let Self { run, id, .. } = self;
        let action = &run[id];
        let connection = run[node].connection.filter(|_| run[node].is_remote_kind() && action.task != Task::Fence)?;
        let (current, next) = (run.cluster.current_node(connection), run[connection].assigned);
        let (Some(current), Some(next)) = (current, next) else { return current.or(next) };
        let is_migrating = run[connection].launcher.is_none() && run[connection].partial_migration.is_some();
        let task = match action.task {
            Task::Notify => Task::from_name(meta(run, id, "notify_operation").unwrap_or_default()),
            task => Some(task),
        };
        let uses_current = matches!(task, Some(Task::Cancel | Task::Stop | Task::Demote | Task::MigrateFrom | Task::MigrateTo));
        Some(if uses_current && !is_migrating { current } else { next })
    }

    /// The time since which the resource is locked to the action's node, which was shut down (GRAPH-45).
    fn lock_time(self) -> Option<i64> {
        let Self { run, id, kind } = self;
        let action = &run[id];
        let lock = run[action.resource?].lock.filter(|lock| kind != ElementKind::Pseudo && action.node == Some(lock.node))?;
        (!run[lock.node].shutting_down || action.task == Task::Stop).then_some(lock.since)
    }

    /// The ids of the nodes that this action takes down: by shutdown, by fencing, or by stopping a connection (GRAPH-56).
    fn downed(self) -> Option<Vec<&'r str>> {
        let Self { run, id, .. } = self;
        let action = &run[id];
        let node = self.node()?;
        match action.task {
            Task::Shutdown => Some(vec![&run[node].id]),
            Task::Fence => {
                let fence_action = action.meta.get("stonith_action")?;
                (fence_action == "reboot" || fence_action == "off").then(|| self.fenced_nodes(node))
            }
            Task::Stop => {
                let resource = action.resource.filter(|&resource| run[resource].is_connection)?;
                (!self.follows_migration(resource)).then(|| vec![run[resource].id.as_str()])
            }
            _ => None,
        }
    }

    fn fenced_nodes(self, node: NodeId) -> Vec<&'r str> {
        let run = self.run;
        let guests = run[node].running.iter().filter(|&&id| run[id].is_connection && run[id].launcher.is_some());
        std::iter::once(run[node].id.as_str()).chain(guests.map(|&id| run[id].id.as_str())).collect()
    }

    fn follows_migration(self, resource: ResourceId) -> bool {
        let run = self.run;
        let mut before = run.plan.graph.neighbors_directed(self.id, Incoming);
        before.any(|at| run[at].task == Task::MigrateFrom && run[at].resource == Some(resource))
    }

    /// The nodes whose maintenance mode changed. Only the pseudo-action `maintenance_nodes` has them (GRAPH-57).
    fn maintenance(self) -> Option<Vec<(&'r str, bool)>> {
        let run = self.run;
        let is_update = run[self.id].name.as_deref() == Some("maintenance_nodes");
        let nodes = run.cluster.node_order.iter();
        is_update.then(|| nodes.filter_map(|&node| Some((run[node].id.as_str(), run[node].changed_maintenance()?))).collect())
    }
}

/// The number of an action in the graph.
pub(super) fn number(action: ActionId) -> u32 {
    u32::try_from(action.index() + 1).unwrap_or(u32::MAX)
}

/// The key of an action, with the full id of its resource.
pub(super) fn action_key<'r>(run: &'r SchedulerState<'_>, id: ActionId) -> Text<'r> {
    match &run[id].name {
        Some(name) => (&**name).into(),
        None => joined(&key_pieces(run, id, &mut itoa::Buffer::new())).into(),
    }
}

/// The same key in pieces, of which some are empty.
#[inline]
pub(super) fn key_pieces<'a>(run: &'a SchedulerState<'_>, id: ActionId, digits: &'a mut itoa::Buffer) -> [&'a str; 7] {
    let Action { name, resource, key, .. } = &run[id];
    if let Some(name) = name {
        return [name, "", "", "", "", "", ""];
    }
    let (subject, between) = resource.map_or(("", ""), |resource| (run[resource].id.as_str(), "_"));
    let (phase, notify) = key.notify.map_or(("", ""), |phase| (phase.as_str(), "_notify_"));
    let (before_interval, interval) = if key.interval == 0 { ("_0", "") } else { ("_", digits.format(key.interval)) };
    [subject, between, phase, notify, run.cluster.tasks.name(key.task), before_interval, interval]
}

fn joined(pieces: &[&str]) -> SmolStr {
    if let [whole] = pieces {
        return SmolStr::new(whole);
    }
    let mut text = SmolStrBuilder::new();
    pieces.iter().filter(|piece| !piece.is_empty()).for_each(|piece| text.push_str(piece));
    text.finish()
}

/// The key of an action, with the full id of its resource, as an owned text.
pub fn key_text(run: &SchedulerState<'_>, id: ActionId) -> String {
    action_key(run, id).to_string()
}

/// The key that the graph shows, with the name that the resource has in the operation history (GRAPH-42).
pub fn shown_key(run: &SchedulerState<'_>, id: ActionId) -> String {
    ElementWriter::new(run, id).key().to_string()
}

/// The task in a key. The key of a cancellation has the cancelled task.
pub(super) fn shown_task<'r>(run: &'r SchedulerState<'_>, id: ActionId) -> &'r str {
    let action = &run[id];
    run.cluster.tasks.name(if action.task == Task::Cancel { action.key.task } else { action.task })
}

/// The interval in a key.
pub(super) fn shown_interval<'r>(run: &'r SchedulerState<'_>, id: ActionId) -> &'r str {
    meta(run, id, "interval").unwrap_or("0")
}

/// The attributes of a `primitive` element in order (GRAPH-47).
pub fn resource_element(cluster: &Cluster, id: ResourceId) -> impl Iterator<Item = (&'static str, &str)> {
    let resource = &cluster[id];
    let (shown, long) = match &resource.history_name {
        Some(name) if resource.removed => (name, Some(&resource.id)),
        name if !resource.unique => {
            let long = name.as_ref().filter(|&name| *name != resource.xml_id).unwrap_or(&resource.id);
            (&resource.xml_id, Some(long))
        }
        _ => (&resource.id, None),
    };
    let meta = |name| resource.meta(name).map(|value| (name, value));
    let long = long.map(|long| ("long-id", long.as_str()));
    [Some(("id", shown.as_str())), long, meta("class"), meta("provider"), meta("type")].into_iter().flatten()
}

/// The priority of a synapse: the higher one of the action and its resource, and at least 0 (GRAPH-38).
pub(crate) fn priority(run: &SchedulerState<'_>, id: ActionId) -> i32 {
    let action = &run[id];
    let resource = action.resource.map_or(0, |resource| run[resource].priority);
    action.priority.max(resource).max(0)
}
