//! Compares what is wanted with what is, when the cluster has done all that it can.

use std::collections::{BTreeMap, BTreeSet};

use pengine::cib::edit::{MoveKind, moves, pairs_named};
use pengine::cib::{ElementRef, is_true};
use pengine::report::document::{ClusterStatus, PrimitiveStatus};
use pengine::{BlockedChange, Blocker, Cib, pengine_command, schedule};
use pengine_control::{Problem, ProblemKind};

use super::Core;
use super::change::{primitives_below, short_list};
use super::document::base_name;

impl Core {
    /// The changes that wait for another resource. Finding them takes a plan, which a cluster without such a resource doesn't need.
    pub(super) fn blocked_changes(&self, status: &ClusterStatus) -> Vec<BlockedChange> {
        let may_block = |primitive: &&PrimitiveStatus| {
            if primitive.nodes.is_empty() { !primitive.orphaned } else { !primitive.managed || primitive.blocked }
        };
        if !status.primitives().iter().any(may_block) {
            return Vec::new();
        }
        let mut changes = schedule(self.document.cib(), &self.engine_settings()).blocked_changes();
        // In maintenance everything is meant to stay, but new parameters are still owed.
        changes.retain(|change| !status.maintenance_mode || change.by == change.resource);
        changes
    }
}

/// Says what waits, and for what.
pub(super) fn blocked_change(cib: &Cib, BlockedChange { resource, change, node, by, obstacle, .. }: &BlockedChange) -> Problem {
    let wanted = match *change {
        "promote" | "demote" => format!("be {change}d on {node}"),
        "move" => format!("move away from {node}"),
        _ => format!("{change} on {node}"),
    };
    let blocker = if by == resource { "it has new parameters, and".to_owned() } else { format!("{by} is in the way, and") };
    let (cause, remedy) = match obstacle {
        Blocker::Unmanaged => {
            let (state, remedy) = why_unmanaged(cib, by);
            (format!("{blocker} is {state}"), remedy)
        }
        Blocker::Blocked => (format!("{blocker} has failed"), pengine_command(&["resource", "cleanup", by])),
        Blocker::Stopped => (format!("it waits for {by}, which does not run"), pengine_command(&["explain", by])),
    };
    let text = format!("{resource} should {wanted}, but can't");
    Problem { kind: ProblemKind::BlockedResource, subject: resource.clone(), text, cause, remedy }
}

/// Why the cluster leaves a primitive alone, and the command that ends that.
pub(super) fn why_unmanaged(cib: &Cib, primitive: &str) -> (&'static str, String) {
    let mut options =
        cib.section("crm_config").into_iter().flat_map(|at| pairs_named(at, "cluster_property_set", "maintenance-mode"));
    if options.any(|pair| pair.attr("value").is_some_and(is_true)) {
        return ("in maintenance", pengine_command(&["property", "maintenance-mode=false"]));
    }
    let element = cib.find_unique("primitive", primitive);
    let is_on = |owner, set| pairs_named(owner, set, "maintenance").any(|pair| pair.attr("value").is_some_and(is_true));
    let mut family = std::iter::successors(element, |element| element.parent());
    match family.find(|&owner| is_on(owner, "meta_attributes")).and_then(ElementRef::id) {
        Some(owner) => ("in maintenance", pengine_command(&["resource", "maintenance", owner, "off"])),
        None => {
            let nodes = cib.section("nodes").into_iter().flat_map(ElementRef::children);
            let has_it = |node: &&str| super::status_change::may_run_on(cib, node, primitive);
            match nodes.filter(|&node| is_on(node, "instance_attributes")).filter_map(|node| node.attr("uname")).find(has_it) {
                Some(node) => ("on a node in maintenance", pengine_command(&["node", "maintenance", node, "off"])),
                None => ("unmanaged", pengine_command(&["resource", "manage", primitive])),
            }
        }
    }
}

/// The unmanaged primitives that run although they are told to stop, or their node is in standby.
pub(super) fn left_in_place(cib: &Cib, status: &ClusterStatus) -> Vec<Problem> {
    let in_standby: BTreeSet<&String> =
        status.nodes.iter().filter(|node| node.standby && node.online).map(|node| &node.name).collect();
    let mut problems = Vec::new();
    for primitive in status.primitives().into_iter().filter(|primitive| !primitive.managed && !primitive.blocked) {
        let name = base_name(&primitive.name);
        for node in primitive.nodes.iter().map(|node| &node.name).filter(|node| primitive.disabled || in_standby.contains(node)) {
            let why = if primitive.disabled { "it is told to stop" } else { "that node is in standby" };
            let (state, remedy) = why_unmanaged(cib, name);
            let text = format!("{name} still runs on {node}, although {why}");
            problems.push(Problem {
                kind: ProblemKind::BlockedResource,
                subject: name.to_owned(),
                text,
                cause: format!("it is {state}"),
                remedy,
            });
        }
    }
    problems
}

/// The resources that bans keep off all nodes but the one where they run.
pub(super) fn without_failover(cib: &Cib, status: &ClusterStatus) -> Vec<Problem> {
    let mut banned: BTreeMap<&str, BTreeSet<String>> = BTreeMap::new();
    // A ban with a rule ends by itself.
    for ban in moves(cib.root()).filter(|found| found.kind == MoveKind::Ban && found.element.attr("node").is_some()) {
        banned.entry(ban.resource).or_default().extend(ban.node.map(str::to_ascii_lowercase));
    }
    banned.retain(|_, nodes| status.nodes.iter().filter(|node| !nodes.contains(&node.name.to_ascii_lowercase())).count() == 1);
    if banned.is_empty() {
        return Vec::new();
    }
    let primitives = status.primitives();
    let running: BTreeSet<&str> = primitives.iter().filter(|at| !at.nodes.is_empty()).map(|at| base_name(&at.name)).collect();
    let resources = cib.section("resources").into_iter().flat_map(|section| section.descendants());
    let problems = resources.filter_map(|resource| {
        let (id, nodes) = banned.get_key_value(resource.id()?)?;
        primitives_below(resource).iter().any(|primitive| running.contains(primitive.as_str())).then(|| Problem {
            kind: ProblemKind::Other,
            subject: (*id).to_owned(),
            text: format!("{id} has no node to fail over to"),
            cause: format!("a move or a ban keeps it off {}", short_list(nodes.iter().map(String::as_str))),
            remedy: pengine_command(&["resource", "clear", id]),
        })
    });
    problems.collect()
}
