//! The data that is needed to carry an action out. It doesn't borrow from the plan, so the CIB may change meanwhile.

use crate::model::{ActionId, NodeId, ResourceId, SchedulerState, Task, parse_key_interval};
use crate::plan::selection::inputs::Selection;
use crate::transition::ElementKind;
use crate::transition::element::priority;
use smol_str::SmolStr;

use super::element::{ElementWriter, number};

/// An action of a transition, ready to be carried out.
#[derive(Debug, Clone)]
pub(crate) struct ExecutableAction {
    pub action: ActionId,
    pub priority: i32,
    /// The key that the graph shows.
    pub key: SmolStr,
    /// The node that the graph shows.
    pub node: Option<NodeId>,
    pub resource: Option<ResourceId>,
    pub task: Task,
    pub work: ActionWork,
}

/// How an action is carried out.
#[derive(Debug, Clone)]
pub(crate) enum ActionWork {
    /// There is nothing to do: it is a pseudo-action.
    Nothing,
    /// The cluster itself carries it out.
    Cluster,
    /// A node is fenced; the value is `off`, `reboot` or `on`.
    Fence(SmolStr),
    /// An agent carries it out.
    Agent(Box<AgentCall>),
}

/// The arguments of a call to an agent.
#[derive(Debug, Clone)]
pub(crate) struct AgentCall {
    /// The interval in milliseconds; 0 for a single call.
    pub interval: u32,
    /// Another node forwards the call to the remote node.
    pub is_routed: bool,
    /// The exit status that is expected, as text.
    pub expected: Option<SmolStr>,
    /// The phase and the operation that a notification is about.
    pub notify: Option<(SmolStr, SmolStr)>,
    pub migrate_source: Option<SmolStr>,
    pub migrate_target: Option<SmolStr>,
    /// The digest of its parameters.
    pub digest: String,
}

impl ExecutableAction {
    /// The node that it fences. Unfencing doesn't count.
    pub fn fence_target(&self) -> Option<NodeId> {
        self.node.filter(|_| matches!(&self.work, ActionWork::Fence(word) if !word.eq_ignore_ascii_case("on")))
    }

    /// Returns all actions of the selection, in the order of the synapses.
    pub fn all(run: &SchedulerState<'_>, selection: &Selection) -> Vec<Self> {
        selection.chosen.iter().map(|&id| Self::of(run, id)).collect()
    }

    /// The number of its action.
    pub fn number(&self) -> u32 {
        number(self.action)
    }

    fn of(run: &SchedulerState<'_>, id: ActionId) -> Self {
        let writer = ElementWriter::new(run, id);
        let action = &run[id];
        let work = match writer.kind() {
            ElementKind::Pseudo => ActionWork::Nothing,
            ElementKind::Cluster if action.task == Task::Fence => {
                ActionWork::Fence(writer.attributes().detail("stonith_action").unwrap_or_default().into())
            }
            ElementKind::Cluster => ActionWork::Cluster,
            ElementKind::Resource => ActionWork::Agent(Box::new(AgentCall::of(writer, action.task))),
        };
        let (key, node) = (writer.key().into(), writer.node());
        Self { action: id, priority: priority(run, id), key, node, resource: action.resource, task: action.task, work }
    }
}

impl AgentCall {
    fn of(writer: ElementWriter<'_, '_>, task: Task) -> Self {
        let attributes = writer.attributes();
        let detail = |name| attributes.detail(name).map(SmolStr::new);
        let (is_notification, is_migration) = (task == Task::Notify, matches!(task, Task::MigrateTo | Task::MigrateFrom));
        let interval = attributes.detail("interval").map_or(0, parse_key_interval);
        Self {
            interval,
            is_routed: writer.node().and_then(|node| writer.router(node)).is_some(),
            expected: detail("op_target_rc"),
            notify: is_notification.then(|| detail("notify_type").zip(detail("notify_operation"))).flatten(),
            migrate_source: is_migration.then(|| detail("migrate_source")).flatten(),
            migrate_target: is_migration.then(|| detail("migrate_target")).flatten(),
            digest: attributes.parameter_digest(interval),
        }
    }
}
