//! The nodes with their resources, before and after a plan.

use std::collections::BTreeMap;

use maud::{Markup, html};
use pengine::report::document::{ClusterStatus, NodeStatus, Role};
use pengine_control::StepKind;

use super::Plan;
use super::rows::{Kind, Row};
use crate::icons::icon;
use crate::links::service_id;

/// Up to so many nodes, the resources are drawn one by one. With more, they are counted.
const MOST_NODES: usize = 8;
/// So many resources are drawn on each node. Those that change come first.
const MOST_RESOURCES: usize = 10;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum State {
    Running,
    Primary,
    Failed,
    /// A former primary that its agent keeps down.
    NeedsRepair,
    /// Its node has to be fenced.
    Unknown,
}

/// The resources of one node.
type Load<'p> = BTreeMap<&'p str, State>;

struct Card<'p> {
    name: &'p str,
    before: Load<'p>,
    after: Load<'p>,
    /// The colour and the word for what is special about the node afterwards.
    condition: Option<(&'static str, &'static str)>,
}

/// The picture for the rows of a plan, in which each instance has its own.
pub(super) fn element(plan: &Plan, rows: &[Row]) -> Markup {
    let Some(status) = plan.present() else { return html! {} };
    let mut loads = loads(status);
    let cards: Vec<Card<'_>> = status
        .nodes
        .iter()
        .map(|node| Card::of(plan, &node.name, loads.remove(node.name.as_str()).unwrap_or_default(), rows))
        .collect();
    if cards.len() > MOST_NODES {
        return html! { p.footnote { "Resources on each node, before and after:" } ul.machines aria-label="The number of resources on each node, before and after" { @for card in &cards { (card.tile()) } } };
    }
    html! {
        ul.nodes aria-label="The nodes before and after" {
            @for card in &cards {
                li data-node=(card.name) {
                    h3 { (icon("server")) (card.name) @if let Some((class, word)) = card.condition { small.badge.(class) { (word) } } }
                    div.before { small { "Before" } (chips(&card.before, &card.after, "leaves")) }
                    div.after { small { "After" } (chips(&card.after, &card.before, "arrives")) }
                }
            }
        }
    }
}

fn loads(status: &ClusterStatus) -> BTreeMap<&str, Load<'_>> {
    let mut loads: BTreeMap<&str, Load<'_>> = BTreeMap::new();
    for primitive in status.primitives() {
        for node in &primitive.nodes {
            let state = match primitive.role {
                _ if !node.online => State::Unknown,
                _ if primitive.failed => State::Failed,
                Role::Promoted => State::Primary,
                _ => State::Running,
            };
            loads.entry(&node.name).or_default().insert(service_id(&primitive.name), state);
        }
    }
    loads
}

impl<'p> Card<'p> {
    fn of(plan: &Plan, name: &'p str, before: Load<'p>, rows: &'p [Row]) -> Self {
        let rows = || rows.iter().filter(|row| !row.is_blocked);
        let node = plan.report.revised_status.iter().flat_map(|status| &status.nodes).find(|node| node.name == name);
        let is_fenced = rows().any(|row| row.kind == Kind::Fence && row.node == name);
        let mut after = before.clone();
        if is_fenced || node.is_some_and(|node| !node.online && !node.unclean) {
            after.clear();
        } else if plan.is_lost(name) {
            after.values_mut().for_each(|state| *state = State::Unknown);
        }
        // One instance of a clone may come where another one leaves.
        for row in rows().filter(|row| row.node == name && (row.kind == Kind::Stop || row.target.is_some())) {
            after.remove(row.subject());
        }
        for row in rows().filter(|row| row.resource.is_some() && row.kind != Kind::Stop && row.destination() == name) {
            let was_primary = after.get(row.subject()) == Some(&State::Primary);
            if row.kind != Kind::Demote || after.contains_key(row.subject()) {
                after.insert(row.subject(), if row.is_promoted.unwrap_or(was_primary) { State::Primary } else { State::Running });
            }
        }
        let repairs = plan
            .forecast
            .iter()
            .flat_map(|forecast| &forecast.repairs)
            .filter(|step| step.node == name && step.action == StepKind::Demote);
        for resource in repairs.filter_map(|step| step.resource.as_deref()) {
            if let Some(state) = after.get_mut(resource) {
                *state = State::NeedsRepair;
            }
        }
        let condition = if is_fenced { Some(("bad", "fenced")) } else { node.and_then(condition) };
        Self { name, before, after, condition }
    }

    /// The card with numbers instead of names.
    fn tile(&self) -> Markup {
        let missing_in = |load: &Load<'_>, other: &Load<'_>| load.keys().filter(|name| !other.contains_key(*name)).count();
        let changes = [(missing_in(&self.before, &self.after), "out"), (missing_in(&self.after, &self.before), "in")];
        let changes =
            Vec::from_iter(changes.iter().filter(|(number, _)| *number > 0).map(|(number, way)| format!("{number} {way}")));
        let class = if self.before == self.after { "idle" } else { "calm" };
        html! {
            li class=(self.condition.map_or(class, |(class, _)| class)) data-node=(self.name) {
                strong { (self.name) }
                span { (self.before.len()) " → " (self.after.len()) }
                small {
                    @if let Some((class, word)) = self.condition { span.badge.(class) { (word) } }
                    @else if changes.is_empty() { "none in or out" }
                    @else { (changes.join(", ")) }
                }
            }
        }
    }
}

fn condition(node: &NodeStatus) -> Option<(&'static str, &'static str)> {
    match node {
        _ if node.unclean => Some(("bad", "unclean")),
        _ if !node.online => Some(("bad", "offline")),
        _ if node.standby => Some(("notable", "in standby")),
        _ if node.maintenance => Some(("notable", "in maintenance")),
        _ => None,
    }
}

/// The resources of a node. Those that differ from the other side get the class `change`.
fn chips(load: &Load<'_>, other: &Load<'_>, change: &str) -> Markup {
    let mut chips: Vec<(bool, &str, State)> =
        load.iter().map(|(name, state)| (other.get(name) == Some(state), *name, *state)).collect();
    chips.sort_by_key(|(stays, ..)| *stays);
    html! {
        ul {
            @for (stays, name, state) in chips.iter().take(MOST_RESOURCES) {
                li class=(if *stays { "stays" } else { change }) {
                    (name)
                    @match state {
                        State::Running => {}
                        State::Primary => { " " b { "primary" } }
                        State::Failed => { " " b.failed { "failed" } }
                        State::NeedsRepair => { " " b.failed { "down, needs repair" } }
                        State::Unknown => { " " b.failed { "unknown" } }
                    }
                }
            }
            @if chips.len() > MOST_RESOURCES { li.rest { (chips.len() - MOST_RESOURCES) " more" } }
            @if chips.is_empty() { li.rest { "nothing" } }
        }
    }
}
