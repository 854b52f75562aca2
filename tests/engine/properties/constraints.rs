//! Mandatory orders and colocations hold at every moment of a transition, in whatever order the actions are done.

use proptest::prelude::*;

use super::config;
use super::graph::Action;
use super::plan::Plan;
use super::random_cluster::{Constraint, History, Link, Pair, Part, PartRole, clusters};

/// One side of a constraint: a resource, or its promoted instances.
#[derive(Debug, Clone, Copy)]
struct Side {
    resource: usize,
    is_promoted: bool,
}

impl Side {
    fn dependent(Pair { dependent: resource, promotes_dependent: is_promoted, .. }: Pair) -> Self {
        Self { resource, is_promoted }
    }

    fn primary(Pair { primary: resource, promotes_primary: is_promoted, .. }: Pair) -> Self {
        Self { resource, is_promoted }
    }

    /// The task that brings the resource into the state that the constraint means.
    fn begin(self) -> &'static str {
        if self.is_promoted { "promote" } else { "start" }
    }

    /// The task that ends this state.
    fn end(self) -> &'static str {
        if self.is_promoted { "demote" } else { "stop" }
    }

    /// Whether a primitive was in this state on a node.
    fn was_on(self, plan: &Plan<'_>, part: &Part, node: usize) -> bool {
        let history = plan.cluster.history(part, node);
        let was_promoted = || match Inside::of(plan, part) {
            Some(inside) => history.may_be_active() && self.was_on(plan, inside.part, inside.node),
            None => history == History::Promoted,
        };
        plan.reads_history(node) && if self.is_promoted { was_promoted() } else { history.may_be_active() }
    }

    /// Whether a primitive is in this state on a node after the transition.
    fn will_be_on(self, plan: &Plan<'_>, part: &Part, node: usize) -> bool {
        let done = |task: &str| plan.graph.at_node(part, task, &plan.cluster.node_name(node)).is_some();
        let stays = || plan.cluster.history(part, node) == History::Promoted && !done("demote") && !done("start");
        let is_promoted = || match Inside::of(plan, part) {
            Some(inside) => self.will_be_on(plan, inside.part, inside.node),
            None => done("promote") || stays(),
        };
        plan.will_be_active_on(part, node) && (!self.is_promoted || is_promoted())
    }
}

/// The resource inside a container of a bundle, and the node that the container is.
struct Inside<'c> {
    part: &'c Part,
    node: usize,
}

impl<'c> Inside<'c> {
    fn of(plan: &Plan<'c>, container: &Part) -> Option<Self> {
        let cluster = plan.cluster;
        let launches = |link: &Link| link.resource == container.resource && link.launcher == Some(container.member);
        let node = cluster.nodes().find(|&node| cluster.link(node).is_some_and(launches))?;
        let part = cluster.parts_of(container.resource).iter().find(|part| part.role == PartRole::Contained)?;
        Some(Self { part, node })
    }
}

/// The primitives of a resource that its orders apply to.
fn ordered<'c>(plan: &Plan<'c>, resource: usize) -> impl Iterator<Item = &'c Part> + use<'c> {
    plan.cluster.parts_of(resource).iter().filter(|part| part.role.is_ordered())
}

/// The primitives of a resource that its colocations apply to.
fn placed<'c>(plan: &Plan<'c>, resource: usize) -> impl Iterator<Item = &'c Part> + use<'c> {
    plan.cluster.parts_of(resource).iter().filter(|part| part.role.is_placed())
}

/// The actions of a resource's primitives that call an agent.
fn actions<'p>(plan: &'p Plan<'_>, resource: usize, task: &str) -> Vec<&'p Action> {
    let parts: Vec<&Part> = ordered(plan, resource).collect();
    let has_task = |action: &&Action| action.is_real() && action.interval == 0 && action.task == task;
    let of_resource = |action: &&Action| parts.iter().any(|part| part.is_called(&action.resource));
    plan.graph.done().filter(has_task).filter(of_resource).collect()
}

/// Whether a member or instance of the first resource of an order may stop before the second resource. The order only delays
/// the stop of the first resource as a whole. The cluster doesn't do this stop if another resource must stop first and is left
/// alone (ORD-66).
fn may_stop_before(plan: &Plan<'_>, primary: usize) -> bool {
    let has_parts = placed(plan, primary).count() > 1 || plan.cluster.resources[primary].has_instances();
    let stays = |constraint: &Constraint| match constraint {
        Constraint::Order { pair, .. } => pair.primary == primary && plan.is_left_alone(pair.dependent),
        Constraint::OrderSet { resources, .. } => {
            resources.contains(&primary) && resources.iter().any(|&other| plan.is_left_alone(other))
        }
        _ => false,
    };
    has_parts && plan.cluster.constraints.iter().any(stays)
}

/// Whether colocations apply to the resource of an action.
fn is_placed(plan: &Plan<'_>, action: &Action) -> bool {
    plan.cluster.parts().any(|part| part.role.is_placed() && part.is_called(&action.resource))
}

/// Whether two actions may be unordered because of interleaving. Each instance of an interleaved clone is ordered only with the
/// instance of the other clone on its own node (INST-63).
fn interleaving_separates(plan: &Plan<'_>, pair: Pair, waiting: usize, (one, other): (&Action, &Action)) -> bool {
    let resources = &plan.cluster.resources;

    let are_clones = resources[pair.primary].is_clone() && resources[pair.dependent].is_clone();
    resources[waiting].is_interleaved() && are_clones && one.node != other.node
}

/// Whether a side is active on one of these nodes after the transition. For a clone or bundle, one instance is enough. A group
/// needs all members.
fn will_be_active(plan: &Plan<'_>, side: Side, on: &[usize]) -> bool {
    let mut parts = placed(plan, side.resource);
    let will_be_active = |part: &Part| on.iter().any(|&node| side.will_be_on(plan, part, node));
    if plan.cluster.resources[side.resource].has_instances() { parts.any(will_be_active) } else { parts.all(will_be_active) }
}

/// Whether a constraint between two resources must hold. There are three exceptions: a resource that is left alone (ORD-31,
/// COLO-57), a resource that is starting already (ACT-50), and a resource that stays on its expected node while it stops on
/// others. The last one counts as started there even if it was not (ACT-54, ACT-55).
fn applies(plan: &Plan<'_>, pair: Pair) -> bool {
    let follows_constraints = |resource: usize| {
        !plan.is_left_alone(resource) && !plan.is_any_starting(resource) && !stays_on_expected_node(plan, resource)
    };
    follows_constraints(pair.dependent) && follows_constraints(pair.primary)
}

/// Mandatory orders, and whether each one is symmetrical. If several orders have the same resources, only the first one is sure
/// to apply (ORD-45).
fn orders<'p>(plan: &'p Plan<'_>) -> impl Iterator<Item = (Pair, bool)> + 'p {
    let constraints = plan.cluster.constraints.iter().enumerate();
    constraints.filter_map(|(at, constraint)| match *constraint {
        Constraint::Order { pair, kind: "Mandatory", symmetrical } if applies(plan, pair) => {
            let is_first = !plan.cluster.constraints.iter().take(at).any(|earlier| is_ordered_by(earlier, pair));
            is_first.then_some((pair, symmetrical))
        }
        Constraint::Base { link, base } => {
            let pair = Pair { dependent: link, primary: base, promotes_dependent: false, promotes_primary: false };
            applies(plan, pair).then_some((pair, true))
        }
        _ => None,
    })
}

fn is_ordered_by(constraint: &Constraint, Pair { dependent, primary, .. }: Pair) -> bool {
    match constraint {
        Constraint::Order { pair, .. } => (pair.dependent, pair.primary) == (dependent, primary),
        Constraint::OrderSet { resources, .. } => resources.contains(&dependent) && resources.contains(&primary),
        _ => false,
    }
}

/// Whether a resource that is active on several nodes doesn't stop on its expected node.
fn stays_on_expected_node(plan: &Plan<'_>, resource: usize) -> bool {
    plan.cluster.resources[resource].meta.multiple_active == Some("stop_unexpected")
}

/// Whether a negative colocation keeps an instance away only from its partner, not from all instances of the primary. This
/// applies to an interleaved clone with another clone (COLO-61), and to a clone or bundle with a bundle (COLO-65).
fn avoids_only_its_partner(plan: &Plan<'_>, pair: Pair) -> bool {
    let (dependent, primary) = (&plan.cluster.resources[pair.dependent], &plan.cluster.resources[pair.primary]);
    dependent.is_interleaved() && primary.is_clone() || dependent.has_instances() && primary.is_bundle()
}

/// Whether the action that brings a side into its state is never done. The module `absent` checks whether this is right.
fn never_begins(plan: &Plan<'_>, side: Side) -> bool {
    let mut parts = placed(plan, side.resource);
    let is_stuck = |part: &Part| plan.graph.stuck().any(|action| action.task == side.begin() && part.is_called(&action.resource));
    parts.any(is_stuck)
}

/// The nodes that a colocation can't tell from this one. A remote node without an entry in the configuration has no `#uname`
/// until it is online, and all such nodes match each other (COLO-46, COLO-47). A real cluster decides again when such a node
/// connects, before it starts anything there (REMOTE-24).
fn nodes_like(plan: &Plan<'_>, node: usize) -> Vec<usize> {
    let cluster = plan.cluster;
    let lacks_name = |node: usize| {
        let is_unlisted = cluster.link(node).is_some_and(|link| link.node(&cluster.node_name(node)).is_none());
        is_unlisted && !cluster.accepts_actions(node)
    };
    cluster.nodes().filter(|&other| other == node || lacks_name(node) && lacks_name(other)).collect()
}

/// Mandatory colocations with this score.
fn colocations<'p>(plan: &'p Plan<'_>, wanted: &'static str) -> impl Iterator<Item = Pair> + 'p {
    plan.cluster.constraints.iter().filter_map(move |constraint| match *constraint {
        Constraint::Colocation { pair, score } if score == wanted && applies(plan, pair) => Some(pair),
        _ => None,
    })
}

/// Whether a resource has blocked actions that don't block the resources colocated with it. Colocated resources are blocked
/// only if no member or instance can start. Blocked actions in a bundle never block them (ORD-57). Blocked members of a cloned
/// group don't either, as long as the groups themselves can start (COLO-92).
fn is_only_partly_blocked(plan: &Plan<'_>, resource: usize) -> bool {
    let has_blocked_action = |part: &Part| plan.has_blocked_action(part);
    let is_active = |part: &Part| plan.cluster.may_be_active_on(part).next().is_some();
    let configured = &plan.cluster.resources[resource];
    let is_any_active =
        || configured.is_clone() && placed(plan, resource).any(|part| has_blocked_action(part) && is_active(part));
    let never_blocks = configured.is_bundle() || configured.has_groups();
    let is_partial = || never_blocks || !placed(plan, resource).all(has_blocked_action) || is_any_active();
    placed(plan, resource).any(has_blocked_action) && is_partial()
}

proptest! {
    #![proptest_config(config(160))]

    #[test]
    fn the_second_resource_of_an_order_starts_later_and_stops_earlier(cluster in clusters()) {
        let plan = Plan::of(&cluster);
        for (pair, is_symmetrical) in orders(&plan) {
            let (dependent, primary) = (Side::dependent(pair), Side::primary(pair));
            for first in actions(&plan, pair.primary, primary.begin()) {
                for then in actions(&plan, pair.dependent, dependent.begin()) {
                    let waits = plan.graph.precedes(first, then);
                    let holds = waits || interleaving_separates(&plan, pair, pair.dependent, (first, then));
                    prop_assert!(holds, "{} does not wait for {}", then.key(), first.key());
                }
            }
            let is_reversed = is_symmetrical && !may_stop_before(&plan, pair.primary);
            for first in actions(&plan, pair.dependent, dependent.end()).into_iter().filter(|_| is_reversed) {
                for then in actions(&plan, pair.primary, primary.end()) {
                    let waits = plan.graph.precedes(first, then);
                    let holds = waits || interleaving_separates(&plan, pair, pair.primary, (first, then));
                    prop_assert!(holds, "{} does not wait for {}", then.key(), first.key());
                }
            }
        }
    }

    #[test]
    fn the_second_resource_of_an_order_starts_only_if_the_first_is_active(cluster in clusters()) {
        let plan = Plan::of(&cluster);
        let anywhere: Vec<usize> = cluster.nodes().collect();
        // An order can't block the promotion of a bundle. It blocks the actions of the containers, and these have no promotion
        // (INST-65).
        let blocks = |pair: &Pair| !pair.promotes_dependent || !cluster.resources[pair.dependent].is_bundle();
        // If the order is not symmetrical, some resources start anyway: an instance without a partner (INST-64), and a resource
        // in an active container (INST-65).
        let is_active = |part: &Part| cluster.may_be_active_on(part).next().is_some();
        let has_active_container = |at: usize| cluster.resources[at].is_bundle() && placed(&plan, at).any(is_active);
        let starts_anyway =
            |pair: &Pair| cluster.resources[pair.dependent].is_interleaved() || has_active_container(pair.dependent);
        let waits = |pair: &Pair, is_symmetrical: bool| is_symmetrical || !starts_anyway(pair);
        for (pair, _) in orders(&plan).filter(|(pair, is_symmetrical)| blocks(pair) && waits(pair, *is_symmetrical)) {
            let begin = actions(&plan, pair.dependent, Side::dependent(pair).begin()).first().map(|begin| begin.key());
            let holds = begin.is_none() || will_be_active(&plan, Side::primary(pair), &anywhere);
            prop_assert!(holds, "{} without {:?}", begin.unwrap_or_default(), Side::primary(pair));
        }
    }

    #[test]
    fn the_second_resource_of_an_order_stops_if_the_first_stops(cluster in clusters()) {
        let plan = Plan::of(&cluster);
        let single = |pair: &Pair| !cluster.resources[pair.primary].is_clone() && !pair.promotes_dependent;
        // If the first resource migrates, the second one doesn't stop (ORD-88). If an instance will be promoted again, it has
        // no demotion that the order could require (INST-61).
        let migrates = |pair: &Pair| !actions(&plan, pair.primary, "migrate_to").is_empty();
        let orders = orders(&plan).filter(|(pair, is_symmetrical)| *is_symmetrical && single(pair) && !migrates(pair));
        for (pair, _) in orders {
            // The resource in a container may stop while the container stays active. Orders of stops apply to the container
            // (INST-64).
            let stop = actions(&plan, pair.primary, "stop").into_iter().find(|stop| is_placed(&plan, stop));
            let Some(stop) = stop else { continue };
            for part in ordered(&plan, pair.dependent) {
                for node in cluster.may_be_active_on(part).filter(|&node| cluster.accepts_actions(node)) {
                    let stops = plan.graph.at_node(part, "stop", &cluster.node_name(node)).is_some();
                    prop_assert!(stops || !plan.will_be_active_on(part, node), "{} while {} stays active", stop.key(), part.name);
                }
            }
        }
    }

    #[test]
    fn resources_with_a_negative_colocation_are_never_on_one_node(cluster in clusters()) {
        let plan = Plan::of(&cluster);
        let pairs = colocations(&plan, "-INFINITY").filter(|pair| !avoids_only_its_partner(&plan, *pair));
        let both_ways = |pair: Pair| [(Side::dependent(pair), Side::primary(pair)), (Side::primary(pair), Side::dependent(pair))];
        for (one, other) in pairs.flat_map(both_ways) {
            for begin in actions(&plan, one.resource, one.begin()).into_iter().filter(|begin| is_placed(&plan, begin)) {
                let Some(node) = plan.node_of(begin) else { continue };
                for part in placed(&plan, other.resource) {
                    prop_assert!(!other.will_be_on(&plan, part, node), "{} beside {}", begin.key(), part.name);
                    let name = cluster.node_name(node);
                    let mut ends = plan.graph.at_node(part, other.end(), &name).into_iter().chain(plan.graph.fencing_of(&name));
                    let leaves = ends.any(|end| plan.graph.precedes(end, begin));
                    prop_assert!(leaves || !other.was_on(&plan, part, node), "{} while {} is there", begin.key(), part.name);
                }
            }
        }
    }

    // A colocation doesn't order actions (COLO-95). During the transition, the dependent may be active without its primary,
    // unless there is also an order.
    #[test]
    fn resources_with_a_mandatory_colocation_end_on_one_node(cluster in clusters()) {
        let plan = Plan::of(&cluster);
        // The cluster pairs an instance with the container on its node. If the resource in this container is not promoted, a
        // colocation with promoted instances doesn't apply (COLO-65, COLO-54).
        let counts = |pair: &Pair| {
            let (dependent, primary) = (&cluster.resources[pair.dependent], &cluster.resources[pair.primary]);
            !pair.promotes_primary || !dependent.has_instances() || !primary.is_bundle()
        };
        for pair in colocations(&plan, "INFINITY").filter(counts) {
            let begins = actions(&plan, pair.dependent, Side::dependent(pair).begin());
            for begin in begins.into_iter().filter(|begin| is_placed(&plan, begin)) {
                let nodes = plan.node_of(begin).map_or_else(Vec::new, |node| nodes_like(&plan, node));
                let primary = Side::primary(pair);
                let is_excused = is_only_partly_blocked(&plan, pair.primary)
                    || never_begins(&plan, primary)
                    || plan.may_lack_partners(pair.primary);
                prop_assert!(is_excused || will_be_active(&plan, primary, &nodes), "{} without {:?}", begin.key(), primary);
            }
        }
    }
}
