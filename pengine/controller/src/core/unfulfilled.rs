//! Compares what is wanted with what is, when the cluster has done all that it can.

use std::collections::{BTreeMap, BTreeSet};

use pengine::cib::edit::{MoveKind, moves};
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
        if status.maintenance_mode || !status.primitives().iter().any(may_block) {
            return Vec::new();
        }
        schedule(self.document.cib(), &self.engine_settings()).blocked_changes()
    }
}

/// Says what waits, and for what.
pub(super) fn blocked_change(BlockedChange { resource, change, node, by, obstacle, .. }: &BlockedChange) -> Problem {
    let wanted = match *change {
        "promote" | "demote" => format!("be {change}d on {node}"),
        "move" => format!("move away from {node}"),
        _ => format!("{change} on {node}"),
    };
    let (cause, remedy) = match obstacle {
        Blocker::Unmanaged => (format!("{by} is in the way, and is unmanaged"), pengine_command(&["resource", "manage", by])),
        Blocker::Blocked => (format!("{by} is in the way, and has failed"), pengine_command(&["resource", "cleanup", by])),
        Blocker::Stopped => (format!("it waits for {by}, which does not run"), pengine_command(&["explain", by])),
    };
    let text = format!("{resource} should {wanted}, but can't");
    Problem { kind: ProblemKind::BlockedResource, subject: resource.clone(), text, cause, remedy }
}

/// The unmanaged primitives that run although they are told to stop, or their node is in standby.
pub(super) fn left_in_place(status: &ClusterStatus) -> Vec<Problem> {
    let in_standby: BTreeSet<&String> =
        status.nodes.iter().filter(|node| node.standby && node.online).map(|node| &node.name).collect();
    let mut problems = Vec::new();
    for primitive in status.primitives().into_iter().filter(|primitive| !primitive.managed && !primitive.blocked) {
        let name = base_name(&primitive.name);
        for node in primitive.nodes.iter().map(|node| &node.name).filter(|node| primitive.disabled || in_standby.contains(node)) {
            let why = if primitive.disabled { "it is told to stop" } else { "that node is in standby" };
            let (cause, remedy) = if primitive.maintenance {
                ("it is in maintenance", "end the maintenance".to_owned())
            } else {
                ("it is unmanaged", pengine_command(&["resource", "manage", name]))
            };
            let text = format!("{name} still runs on {node}, although {why}");
            problems.push(Problem {
                kind: ProblemKind::BlockedResource,
                subject: name.to_owned(),
                text,
                cause: cause.to_owned(),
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
