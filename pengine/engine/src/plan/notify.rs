//! Notifications: the instances of a clone hear before and after others start, stop, are promoted or demoted (FENCE section 12).

use crate::actions::{ensure_action, ensure_pseudo_action, meta, newest_action, relate};
use crate::cib::{NameValues, Score};
use crate::model::{ActionId, ActionKey, NodeId, NotifyPhase, OrderingKinds, ResourceId, Role, SchedulerState, Task};

/// The pseudo-actions around one task of a clone.
#[derive(Debug, Clone, Copy)]
pub struct NotifyActions {
    pre: ActionId,
    confirmed_post: ActionId,
}

/// Creates a clone's pseudo-actions around a task. `action` begins the task, `done` says that it is done (FENCE-62, FENCE-63).
pub fn create_pseudo(
    run: &mut SchedulerState<'_>,
    clone: ResourceId,
    task: Task,
    action: ActionId,
    done: ActionId,
) -> NotifyActions {
    let pre = create_one(run, clone, NotifyPhase::Pre, task, action);
    let confirmed_pre = create_one(run, clone, NotifyPhase::ConfirmedPre, task, action);
    relate(run, pre, confirmed_pre, OrderingKinds::SEQUENCE);
    relate(run, confirmed_pre, action, OrderingKinds::SEQUENCE);
    let (post, confirmed_post) = create_post(run, clone, task, done);
    relate(run, confirmed_pre, post, OrderingKinds::SEQUENCE);
    NotifyActions { pre, confirmed_post }
}

fn create_post(run: &mut SchedulerState<'_>, resource: ResourceId, task: Task, done: ActionId) -> (ActionId, ActionId) {
    let post = create_one(run, resource, NotifyPhase::Post, task, done);
    let confirmed_post = create_one(run, resource, NotifyPhase::ConfirmedPost, task, done);
    for action in [post, confirmed_post] {
        run[action].runnable = run[done].runnable;
        run[action].priority = Score::INFINITY.value();
    }
    relate(run, done, post, OrderingKinds::FIRST_IMPLIES_THEN);
    relate(run, post, confirmed_post, OrderingKinds::FIRST_IMPLIES_THEN);
    (post, confirmed_post)
}

fn create_one(run: &mut SchedulerState<'_>, resource: ResourceId, phase: NotifyPhase, task: Task, about: ActionId) -> ActionId {
    let about_task = run[about].task;
    let key = ActionKey::notification(phase, about_task);
    let optional = run[about].optional;
    let action = ensure_pseudo_action(run, resource, key, optional);
    let kind = if matches!(phase, NotifyPhase::Pre | NotifyPhase::ConfirmedPre) { "pre" } else { "post" };
    let values = [
        ("notify_key_type", phase.as_str()),
        ("notify_key_operation", run.cluster.tasks.name(about_task)),
        ("notify_type", kind),
        ("notify_operation", run.cluster.tasks.name(task)),
    ];
    let values = values.map(|(name, value)| (name.to_owned(), value.to_owned()));
    run[action].meta.extend(values);
    action
}

/// Orders the notifications about stops before those about starts (INST-60).
pub fn order_stop_before_start(run: &mut SchedulerState<'_>, start: &NotifyActions, stop: &NotifyActions) {
    relate(run, stop.confirmed_post, start.pre, OrderingKinds::SEQUENCE);
}

/// Orders the notifications around promotion and demotion (INST-60).
pub fn order_promotion(run: &mut SchedulerState<'_>, clone: ResourceId, promote: &NotifyActions, demote: &NotifyActions) {
    let find =
        |run: &SchedulerState<'_>, phase, task| run.plan.with_key(clone, ActionKey::notification(phase, task)).first().copied();
    let stopped = find(run, NotifyPhase::ConfirmedPost, Task::Stopped);
    let started = find(run, NotifyPhase::ConfirmedPost, Task::Running);
    let pairs = [
        (stopped, Some(promote.pre)),
        (started, Some(promote.pre)),
        (Some(demote.confirmed_post), Some(promote.pre)),
        (Some(demote.confirmed_post), find(run, NotifyPhase::Pre, Task::Start)),
        (Some(demote.confirmed_post), find(run, NotifyPhase::Pre, Task::Stop)),
    ];
    for (first, then) in pairs {
        if let (Some(first), Some(then)) = (first, then) {
            relate(run, first, then, OrderingKinds::SEQUENCE);
        }
    }
}

/// What a notification contains: the instances that start, stop and so on, and their nodes (FENCE-66).
#[derive(Debug, Clone, Default)]
struct InstanceLists {
    start: Vec<(ResourceId, Option<NodeId>)>,
    stop: Vec<(ResourceId, Option<NodeId>)>,
    promote: Vec<(ResourceId, Option<NodeId>)>,
    demote: Vec<(ResourceId, Option<NodeId>)>,
    active: Vec<(ResourceId, Option<NodeId>)>,
    inactive: Vec<(ResourceId, Option<NodeId>)>,
    unpromoted: Vec<(ResourceId, Option<NodeId>)>,
    promoted: Vec<(ResourceId, Option<NodeId>)>,
}

impl InstanceLists {
    fn collect(run: &SchedulerState<'_>, leaves: &[ResourceId]) -> Self {
        let mut lists = Self::default();
        for &leaf in leaves {
            let entry = (leaf, run[leaf].active_on.first().copied());
            match run[leaf].role {
                Role::Stopped => lists.inactive.push(entry),
                Role::Started => lists.active.push(entry),
                Role::Unpromoted => {
                    lists.unpromoted.push(entry);
                    lists.active.push(entry);
                }
                Role::Promoted => {
                    lists.promoted.push(entry);
                    lists.active.push(entry);
                }
                Role::Unknown => {}
            }
            lists.collect_actions(run, leaf);
        }
        lists
    }

    fn collect_actions(&mut self, run: &SchedulerState<'_>, leaf: ResourceId) {
        for &action in &run[leaf].actions {
            let action = &run[action];
            let Some(node) = action.node.filter(|_| !action.optional) else { continue };
            let is_lost_stop = action.task == Task::Stop && run[node].unclean;
            let list = match action.task {
                Task::Start => &mut self.start,
                Task::Stop => &mut self.stop,
                Task::Promote => &mut self.promote,
                Task::Demote => &mut self.demote,
                _ => continue,
            };
            if action.runnable || is_lost_stop {
                list.push((leaf, Some(node)));
            }
        }
    }

    fn of(&self, task: Task) -> &[(ResourceId, Option<NodeId>)] {
        match task {
            Task::Start => &self.start,
            Task::Stop => &self.stop,
            Task::Promote => &self.promote,
            _ => &self.demote,
        }
    }

    /// Returns the attributes that the agent gets (FENCE-67).
    fn attributes(&self, run: &SchedulerState<'_>, clone: ResourceId) -> NameValues {
        let mut values = NameValues::default();
        let lists = [
            (&["stop"][..], &self.stop),
            (&["start"], &self.start),
            (&["demote"], &self.demote),
            (&["promote"], &self.promote),
            (&["active"], &self.active),
            (&["unpromoted", "slave"], &self.unpromoted),
            (&["promoted", "master"], &self.promoted),
        ];
        for (names, list) in lists {
            let (resources, nodes) = texts(run, list);
            for name in names {
                values.insert(format!("notify_{name}_resource"), resources.clone());
                values.insert(format!("notify_{name}_uname"), nodes.clone());
            }
        }
        values.insert("notify_inactive_resource", texts(run, &self.inactive).0);
        insert_node_names(run, clone, &mut values);
        values
    }
}

/// Returns the resource ids and the node names of a list: sorted, with one entry for each resource. An empty list is a single
/// blank.
fn texts(run: &SchedulerState<'_>, list: &[(ResourceId, Option<NodeId>)]) -> (String, String) {
    let mut sorted = list.to_vec();
    let node_id = |node: Option<NodeId>| node.map_or("", |node| run[node].id.as_str());
    sorted.sort_by(|a, b| (run[a.0].id.as_str(), node_id(a.1)).cmp(&(run[b.0].id.as_str(), node_id(b.1))));
    sorted.dedup_by(|later, first| run[later.0].id == run[first.0].id);
    if sorted.is_empty() {
        return (" ".to_owned(), " ".to_owned());
    }
    let resources: Vec<_> = sorted.iter().map(|(resource, _)| run[*resource].id.as_str()).collect();
    let nodes: Vec<_> = sorted.iter().filter_map(|(_, node)| Some(run[(*node)?].name.as_str())).collect();
    (resources.join(" "), nodes.join(" "))
}

fn insert_node_names(run: &SchedulerState<'_>, clone: ResourceId, values: &mut NameValues) {
    let all = &run.cluster.node_order;
    let names = |nodes: &mut dyn Iterator<Item = NodeId>| {
        let names: Vec<_> = nodes.map(|node| run[node].name.as_str()).collect();
        if names.is_empty() { " ".to_owned() } else { names.join(" ") }
    };
    let mut allowed = all.iter().copied().filter(|&node| run.cluster.allowed[clone].contains(node));
    values.insert("notify_available_uname", names(&mut allowed));
    values.insert("notify_all_uname", names(&mut all.iter().copied()));
    if run[clone].meta("container-attribute-target") == Some("host") {
        let host = |node: NodeId| {
            let launcher = run.cluster.launcher_of(node).filter(|_| run[node].is_remote_kind());
            launcher.and_then(|launcher| run.cluster.current_node(launcher)).unwrap_or(node)
        };
        values.insert("notify_all_hosts", names(&mut all.iter().map(|&node| host(node))));
    }
}

/// The notifications about one task of a clone.
struct Notifications {
    task: Task,
    /// The pseudo-actions before and after the notifications that precede the task.
    pre: Option<(ActionId, ActionId)>,
    /// The same for those that follow it.
    post: Option<(ActionId, ActionId)>,
    values: NameValues,
    /// True if some instance of the clone does the task.
    happens: bool,
}

/// Plans the notifications of a clone: those about starts, stops, promotions and demotions, in this order (FENCE-65).
pub fn create(run: &mut SchedulerState<'_>, clone: ResourceId) {
    if !run[clone].notify {
        return;
    }
    let leaves = run.cluster.leaves(clone);
    let tasks = [(Task::Start, Task::Running), (Task::Stop, Task::Stopped)];
    let promotions = [(Task::Promote, Task::Promoted), (Task::Demote, Task::Demoted)];
    let promotions = promotions.into_iter().filter(|_| run[clone].promotable);
    for (task, done) in tasks.into_iter().chain(promotions).collect::<Vec<_>>() {
        let find = |run: &SchedulerState<'_>, phase, task: Task| {
            run.plan.with_key(clone, ActionKey::notification(phase, task)).first().copied()
        };
        let pre = find(run, NotifyPhase::Pre, task).zip(find(run, NotifyPhase::ConfirmedPre, task));
        let post = find(run, NotifyPhase::Post, done).zip(find(run, NotifyPhase::ConfirmedPost, done));
        let lists = InstanceLists::collect(run, &leaves);
        let happens = !lists.of(task).is_empty();
        if happens {
            for (first, second) in [pre, post].into_iter().flatten() {
                run[first].optional = false;
                run[second].optional = false;
            }
        }
        let notifications = Notifications { values: lists.attributes(run, clone), task, pre, post, happens };
        for &leaf in &leaves {
            notifications.notify(run, leaf);
        }
    }
}

/// Plans the notifications about a stop that fencing implies (FENCE-78).
pub fn create_after_fencing(run: &mut SchedulerState<'_>, resource: ResourceId, stop: ActionId, fencing: ActionId) {
    let post = create_post(run, resource, Task::Stop, fencing);
    let node = run[stop].node.map_or_else(String::new, |node| run[node].name.clone());
    let mut values = NameValues::default();
    values.insert("notify_stop_resource", run[resource].id.clone());
    values.insert("notify_stop_uname", node);
    let notifications = Notifications { task: Task::Stop, pre: None, post: Some(post), values, happens: true };
    let top = run.cluster.top_of(resource);
    for leaf in run.cluster.leaves(top) {
        notifications.notify(run, leaf);
    }
}

impl Notifications {
    fn notify(&self, run: &mut SchedulerState<'_>, leaf: ResourceId) {
        self.add_values_to_actions(run, leaf);
        match self.task {
            Task::Stop => self.notify_going_down(run, leaf),
            Task::Demote if self.happens => self.notify_going_down(run, leaf),
            Task::Start | Task::Promote if self.happens => self.notify_coming_up(run, leaf),
            _ => {}
        }
    }

    /// Adds the values to the instance's own required actions too (FENCE-69).
    fn add_values_to_actions(&self, run: &mut SchedulerState<'_>, leaf: ResourceId) {
        for id in run[leaf].actions.clone() {
            let action = &mut run[id];
            let gets_values = matches!(action.task, Task::Start | Task::Stop | Task::Promote | Task::Demote);
            if gets_values && !action.optional && action.node.is_some() {
                let values = self.values.iter().map(|(name, value)| (name.clone(), value.clone()));
                action.meta.extend(values);
            }
        }
    }

    fn notify_going_down(&self, run: &mut SchedulerState<'_>, leaf: ResourceId) {
        if run[leaf].role == Role::Stopped {
            return;
        }
        let stop = newest_action(run, leaf, Task::Stop, None);
        for node in run[leaf].active_on.clone() {
            let lost = run[node].unclean || run[node].reset_needed;
            if stop.is_some_and(|stop| run[stop].pseudo) && lost {
                continue;
            }
            self.make_pre(run, leaf, node);
            if self.task == Task::Demote || stop.is_none_or(|stop| run[stop].optional) {
                self.make_post(run, leaf, node);
            }
        }
    }

    fn notify_coming_up(&self, run: &mut SchedulerState<'_>, leaf: ResourceId) {
        if run[leaf].next_role == Role::Stopped {
            return;
        }
        let start = newest_action(run, leaf, Task::Start, None);
        if start.and_then(|start| run[start].node).is_some_and(|node| cannot_connect(run, node)) {
            return;
        }
        let Some(node) = run[leaf].assigned else { return };
        if self.task == Task::Promote || start.is_none_or(|start| run[start].optional) {
            self.make_pre(run, leaf, node);
        }
        self.make_post(run, leaf, node);
    }

    fn make_pre(&self, run: &mut SchedulerState<'_>, leaf: ResourceId, node: NodeId) {
        if let Some((begin, end)) = self.pre {
            self.make(run, leaf, node, NotifyPhase::Pre, begin, end);
        }
    }

    fn make_post(&self, run: &mut SchedulerState<'_>, leaf: ResourceId, node: NodeId) {
        let Some((begin, end)) = self.post else { return };
        if let Some(action) = self.make(run, leaf, node, NotifyPhase::Post, begin, end) {
            run[action].priority = Score::INFINITY.value();
        }
        // Recurring operations wait until all instances are notified.
        for action in run[leaf].actions.clone().into_iter().rev() {
            let recurs = meta(run, action, "interval").is_some_and(|interval| interval != "0");
            if recurs && run[action].task != Task::Cancel {
                relate(run, end, action, OrderingKinds::SEQUENCE);
            }
        }
    }

    /// Plans one notification of an instance (FENCE-72).
    fn make(
        &self,
        run: &mut SchedulerState<'_>,
        leaf: ResourceId,
        node: NodeId,
        phase: NotifyPhase,
        begin: ActionId,
        end: ActionId,
    ) -> Option<ActionId> {
        if !run[node].online || !run[begin].runnable {
            return None;
        }
        let optional = run[begin].optional;
        let key = ActionKey::notification(phase, self.task);
        let action = ensure_action(run, leaf, key, Some(node), optional);
        let operation = run[begin].operation.map(|operation| run.plan.operations[operation].meta.clone());
        let inherited = run[begin].meta.clone().into_iter().chain(operation.into_iter().flatten());
        for (name, value) in inherited {
            if meta(run, action, &name).is_none() {
                run[action].meta.insert(name, value);
            }
        }
        run[action].meta.extend(self.values.iter().map(|(name, value)| (name.clone(), value.clone())));
        relate(run, begin, action, OrderingKinds::SEQUENCE);
        relate(run, action, end, OrderingKinds::SEQUENCE);
        Some(action)
    }
}

/// Returns whether a remote or guest node can't be reached because its connection can't start.
fn cannot_connect(run: &SchedulerState<'_>, node: NodeId) -> bool {
    let connection = run[node].connection.filter(|_| run[node].is_remote_kind());
    let start = connection.and_then(|connection| newest_action(run, connection, Task::Start, None));
    start.is_some_and(|start| !run[start].runnable)
}
