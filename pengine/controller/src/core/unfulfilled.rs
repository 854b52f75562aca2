//! Compares what is wanted with what is, when the cluster has done all that it can.

use std::collections::{BTreeMap, BTreeSet};

use pengine::cib::edit::{MoveKind, moves, pairs_named};
use pengine::cib::{ElementRef, is_true};
use pengine::record::known_tickets;
use pengine::report::document::{ClusterStatus, PrimitiveStatus};
use pengine::{BlockedChange, Blocker, Cib, LeftAlone, Objection, pengine_command, schedule};
use pengine_control::{Problem, ProblemKind};

use super::Core;
use super::change::{primitives_below, short_list};
use super::document::base_name;

/// What the cluster can't do, or must not.
#[derive(Debug, Default)]
pub(super) struct Unfulfilled {
    /// The changes that wait for another resource.
    pub(super) blocked: Vec<BlockedChange>,
    pub(super) left_alone: Vec<LeftAlone>,
}

impl Core {
    /// Finding these takes a plan, which most clusters don't need.
    pub(super) fn unfulfilled(&self, status: &ClusterStatus) -> Unfulfilled {
        let cib = self.document.cib();
        let may_block = |primitive: &&PrimitiveStatus| {
            if primitive.nodes.is_empty() { !primitive.orphaned } else { !primitive.managed || primitive.blocked }
        };
        // The status doesn't show what a lost ticket has frozen.
        let is_lost = |state: &BTreeMap<String, String>| !state.get("granted").is_some_and(|granted| is_true(granted));
        if !status.primitives().iter().any(may_block) && !known_tickets(cib).values().any(is_lost) {
            return Unfulfilled::default();
        }
        let settings = self.engine_settings();
        let schedule = schedule(cib, &settings);
        // In maintenance everything is meant to stay.
        let blocked = if status.maintenance_mode { Vec::new() } else { schedule.blocked_changes() };
        Unfulfilled { blocked, left_alone: schedule.left_alone() }
    }
}

/// Says what waits, and for what.
pub(super) fn blocked_change(cib: &Cib, BlockedChange { resource, change, node, by, obstacle, .. }: &BlockedChange) -> Problem {
    let wanted = match *change {
        "promote" | "demote" => format!("be {change}d on {node}"),
        "move" => format!("move away from {node}"),
        _ => format!("{change} on {node}"),
    };
    let (state, remedy) = state_and_remedy(cib, by, *obstacle);
    let cause = match obstacle {
        Blocker::Stopped => format!("it waits for {by}, which {state}"),
        _ => format!("{by} is in the way, and {state}"),
    };
    let text = format!("{resource} should {wanted}, but can't");
    Problem { kind: ProblemKind::BlockedResource, subject: resource.clone(), text, cause, remedy }
}

/// What is the matter with a primitive, such as "is unmanaged", and the command that helps.
pub(super) fn state_and_remedy(cib: &Cib, primitive: &str, obstacle: Blocker) -> (String, String) {
    let explain = || pengine_command(&["explain", primitive]);
    match obstacle {
        Blocker::Unmanaged => {
            let (state, remedy) = why_unmanaged(cib, primitive);
            (format!("is {state}"), remedy)
        }
        Blocker::Blocked => ("has failed".to_owned(), pengine_command(&["resource", "cleanup", primitive])),
        Blocker::Stopped => ("does not run".to_owned(), explain()),
        // Another site may have the ticket, so granting it is no safe advice.
        Blocker::Frozen => ("is frozen since its ticket was lost".to_owned(), explain()),
    }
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

/// Says why a primitive that the cluster leaves alone should not stay as it is. None if it may.
pub(super) fn left_in_place(cib: &Cib, LeftAlone { resource, node, obstacle, objections, .. }: &LeftAlone) -> Option<Problem> {
    let (state, remedy) = state_and_remedy(cib, resource, *obstacle);
    let runs = |why: &str| (format!("{resource} still runs on {node}, although {why}"), format!("it {state}"));
    let (text, cause) = match objections.first()? {
        Objection::Parameters => {
            (format!("{resource} should restart on {node}, but can't"), format!("it has new parameters, and {state}"))
        }
        // Its failure is a problem already.
        _ if *obstacle == Blocker::Blocked => return None,
        Objection::TargetRole => runs("it is told to stop"),
        Objection::Standby => runs("that node is in standby"),
        Objection::Ban => runs("a constraint forbids that"),
        Objection::Ticket => runs("it needs a ticket that this site has given up"),
    };
    Some(Problem { kind: ProblemKind::BlockedResource, subject: resource.clone(), text, cause, remedy })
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
