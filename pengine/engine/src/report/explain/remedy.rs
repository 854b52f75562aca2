//! The texts for what an administrator can do, with the commands.

use crate::agent::DRBD_CONSTRAINT;
use crate::analysis::audit::AuditRemedy;
use crate::analysis::explain::{
    Answer, Bond, Change, Condition, Explanation, LocationNote, MainCause, Measure, NodeCondition, NodeObstacle, Obstacle, Part,
    PromotionNote, Remedy, ResourceKind, Spot, Tool,
};
use crate::analysis::search::{SideEffect, Solution, Wish};
use crate::cib::Score;
use crate::model::Role;
use crate::report::passage::Item;
use crate::report::scenario_text;

use super::commands::{AND, commands, list_devices, refresh, set_attribute};
use super::words::{change_text, names_text, place_text};

/// How many side effects the text names. JSON has all of them.
const SHOWN_EFFECTS: usize = 4;

/// Advice that can't be tried.
pub(super) fn general_advice(answer: &Answer, tool: Tool) -> Option<String> {
    match &answer.cause {
        MainCause::TargetRole { .. } => answer.path.iter().find_map(|at| match &at.by {
            Bond::Group { id } => Some(format!(
                "if the members of {id} don't have to start in order: replace the group with a colocation set with \
                 sequential=false, which only keeps them together"
            )),
            _ => None,
        }),
        MainCause::ActiveOnSeveral { resource, nodes } => {
            Some(format!("stop {resource} by hand on all but one of {}, then: {}", nodes.join(", "), refresh(tool, resource)))
        }
        MainCause::NoFenceDevice if tool == Tool::Library => Some("choose a way to fence with ConfigBuilder::fencing".to_owned()),
        MainCause::NoFenceDevice => Some(format!("add a fence device; '{}' shows the agents", list_devices(tool))),
        MainCause::NotPromoted { nodes, .. } => promotion_advice(nodes),
        MainCause::KeptOff { nodes, .. } => nodes.iter().find_map(|at| obstacle_advice(at, tool)),
        _ => None,
    }
}

fn promotion_advice(nodes: &[PromotionNote]) -> Option<String> {
    let is_made_by_drbd = |by: &LocationNote| by.id.starts_with(DRBD_CONSTRAINT);
    let away = nodes.iter().find(|note| note.condition != NodeCondition::Online);
    if let Some(away) = away.filter(|_| nodes.iter().any(|note| note.locations.iter().any(is_made_by_drbd))) {
        let node = &away.node;
        return Some(format!(
            "the safe way is to wait for {node}: once both nodes are in sync again, DRBD removes its constraint by itself"
        ));
    }
    let lacks_score =
        |note: &PromotionNote| note.condition == NodeCondition::Online && note.agent_score.is_none_or(Score::is_negative);
    nodes.iter().all(lacks_score).then(|| {
        "check the agent's log to find out why the agent doesn't allow promotion on any node. The agent allows promotion only where \
         the data is up to date. If a former primary has failed, recover that instance instead of overriding the scores. \
         For PostgreSQL, see \"If no node is the primary\" in the manual"
            .to_owned()
    })
}

fn obstacle_advice(at: &NodeObstacle, tool: Tool) -> Option<String> {
    match &at.obstacle {
        Obstacle::Failed { failure: Some(failure), .. } if failure.is_fatal && failure.expires.is_some() => Some(
            "the cluster tries again whenever the failure expires. If that is too often, raise or remove failure-timeout"
                .to_owned(),
        ),
        Obstacle::Failed { failure: Some(failure), .. } if failure.is_fatal => Some(
            "for the future: the meta-attribute failure-timeout makes failures expire automatically, and \
             start-failure-is-fatal=false makes migration-threshold apply to failed starts as well"
                .to_owned(),
        ),
        Obstacle::Location { by } => {
            let missing = &by.tests.iter().find(|test| test.actual.is_none())?.attribute;
            let (node, id) = (&at.node, &by.id);
            Some(match missing.contains("ping") {
                true => format!(
                    "find out why the node attribute {missing} is not set. Either a resource such as ocf:pacemaker:ping has to set it, \
                     or the rule in {id} uses the wrong attribute name"
                ),
                false => format!(
                    "set the node attribute on the nodes that should have it: \
                    {}",
                    set_attribute(tool, node, missing)
                ),
            })
        }
        _ => None,
    }
}

/// Describes a remedy: its condition, the command, and what it does.
pub(super) fn remedy_item(remedy: &Remedy, explained: &Explanation, tool: Tool) -> Item {
    let condition = remedy.condition.map_or("", condition_text);
    let instruction = commands(tool, &remedy.measure, &remedy.spots, AND).unwrap_or_else(|| measure_text(&remedy.measure));
    let also = side_effects_text(&remedy.side_effects, &remedy.measure).map_or_else(String::new, |text| format!("; {text}"));
    let effect = match (&remedy.effect, &remedy.wish) {
        (Some(part), _) => next_text(part),
        (None, Wish::Allowed(_)) if matches!(remedy.measure, Measure::StopChecks { .. }) => "no probe fails there".to_owned(),
        (None, Wish::Allowed(_)) => format!("{} may run there again", explained.resource),
        (None, _) => "the cluster manages the resource again".to_owned(),
    };
    // The effect names only the first member that changes, and the reader has asked about the whole group.
    let member = remedy.effect.as_ref().filter(|_| explained.kind == ResourceKind::Group);
    let group = member.map_or_else(String::new, |_| format!(" (it is in the group {})", explained.resource));
    Item::Remedy { condition, measure: remedy.measure.clone(), instruction, effect: format!("then {effect}{group}{also}") }
}

impl std::fmt::Display for AuditRemedy {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let Self { solution: Solution { measure, spots, condition, also, effects, .. }, tool, service, scenario } = self;
        let instruction = commands(*tool, measure, spots, AND).unwrap_or_else(|| measure_text(measure));
        let gain = match scenario {
            Some(scenario) => format!("{service} survives if {}", scenario_text(scenario)),
            None => effects.first().map_or_else(|| format!("{service} runs"), next_text),
        };
        let also = side_effects_text(also, measure).map_or_else(String::new, |text| format!("; {text}"));
        write!(out, "{}{instruction} -> then {gain}{also}", condition.map_or("", condition_text))
    }
}

/// What a measure does to other resources, if anything.
pub(super) fn side_effects_text(effects: &[SideEffect], measure: &Measure) -> Option<String> {
    let (losses, others): (Vec<&SideEffect>, Vec<&SideEffect>) = effects.iter().partition(|effect| effect.is_loss());
    let shown = SHOWN_EFFECTS.max(losses.len());
    let more = effects.len().checked_sub(shown).filter(|&more| more > 0).map(|more| format!("{more} more change"));
    let texts: Vec<String> =
        losses.iter().chain(&others).take(shown).map(|effect| effect_text(effect, measure)).chain(more).collect();
    (!texts.is_empty()).then(|| format!("also {}", texts.join("; ")))
}

fn effect_text(effect: &SideEffect, measure: &Measure) -> String {
    let is_probed = measure.steps().iter().any(|step| matches!(step, Measure::Change { change: Change::Cleanup { .. } }));
    let (resource, words, nodes) = match effect {
        SideEffect::Stop { resource, nodes } => (resource, "is stopped on", nodes),
        // A probe may find it running.
        SideEffect::Start { resource, nodes } if is_probed => (resource, "runs on", nodes),
        SideEffect::Start { resource, nodes } => (resource, "starts on", nodes),
        SideEffect::Move { resource, nodes } => (resource, "moves to", nodes),
        SideEffect::Restart { resource, nodes } => (resource, "restarts on", nodes),
        SideEffect::Promote { resource, nodes } => (resource, "is promoted on", nodes),
        SideEffect::Demote { resource, nodes } => (resource, "has no primary on", nodes),
    };
    format!("{resource} {words} {}", names_text(nodes))
}

/// Describes what a primitive will be.
fn next_text(part: &Part) -> String {
    match &part.assigned_to {
        Some(node) if part.role == part.next_role && part.active_on.contains(node) => {
            format!("{} can stay on {node}", part.resource)
        }
        Some(node) if part.next_role <= Role::Started => format!("{} runs on {node}", part.resource),
        Some(node) if part.next_role == Role::Unpromoted => format!("{} runs on {node} in the Unpromoted role", part.resource),
        node => format!("{} is {}", part.resource, place_text(part.next_role, node.as_slice())),
    }
}

pub(super) fn condition_text(condition: Condition) -> &'static str {
    match condition {
        Condition::Mended => "after fixing the cause: ",
        Condition::DataRepaired => {
            "after fixing the cause and, if this instance was the primary, repairing its data (see \"A PostgreSQL cluster\" in the manual): "
        }
        Condition::FormerPrimaryRepaired => {
            "after repairing the data of a former primary (see \"A PostgreSQL cluster\" in the manual): "
        }
        Condition::DaemonIsBack => "only once the daemon on that node is running again, or else the node is fenced: ",
        Condition::TestCluster => "only in a test cluster: ",
        Condition::GoodData => "only if the node to be promoted has up-to-date data: ",
        Condition::TicketIsFree => "if no other site has the ticket: ",
        Condition::NodeStaysAway => "if the node doesn't come back soon: ",
        Condition::AgentMigrates => "if its agent can migrate: ",
        Condition::NodeHasRoom => "if the node really has that much capacity: ",
        Condition::WatchdogIsFaster => "only if this value is at least twice the watchdog timeout of every node: ",
        Condition::Independent => "only if the resources work without this dependency: ",
        Condition::MayOverload => "only if overloading the nodes is acceptable: ",
        Condition::RuleIsWrong => "only if the rule doesn't say what you meant: ",
        Condition::TrueOfNode => "only if this correctly describes the node: ",
        Condition::NotNeeded => "if the constraint isn't needed any more: ",
    }
}

impl Measure {
    /// The commands of `pengine` that carry it out, or else a description.
    #[doc(hidden)]
    #[must_use]
    pub fn instruction(&self) -> String {
        commands(Tool::Pengine, self, &vec![Spot::Usual; self.steps().len()], AND).unwrap_or_else(|| measure_text(self))
    }
}

pub(super) fn measure_text(measure: &Measure) -> String {
    match measure {
        Measure::Change { change: Change::Quorum } => "starting more nodes, until there is quorum".to_owned(),
        Measure::Change { change } => change_text(change),
        Measure::SetOption { name, value } | Measure::SetDefault { name, value } => format!("setting {name} to {value}"),
        Measure::SetMeta { resource, name, value } => format!("setting {name} of {resource} to {value}"),
        Measure::ActivateTicket { ticket } => format!("ending the standby of the ticket {ticket}"),
        Measure::StopChecks { constraint, .. } => format!("resource-discovery=never in the constraint {constraint}"),
        Measure::SetPriorities { priorities } => {
            let settings: Vec<String> =
                priorities.iter().rev().map(|(resource, priority)| format!("priority={priority} on {resource}")).collect();
            format!("placing the largest resources first, by setting {}", settings.join(", "))
        }
        Measure::SetPromotionScore { resource, node, score } => {
            format!("setting the promotion score of {resource} on {node} to {score}")
        }
        Measure::SetValue { owner, name, value, .. } | Measure::SetTransient { node: owner, name, value } => match value {
            Some(value) => format!("setting {name} of {owner} to {value}"),
            None => format!("removing {name} of {owner}"),
        },
        Measure::CleanupEverywhere { resource } => format!("cleaning up the failures of {resource}"),
        Measure::ClearMoves { resource } => format!("ending the moves and bans of {resource}"),
        Measure::ConfirmOff { node } => format!("confirming that {node} is off"),
        Measure::Add { id, .. } => format!("adding the constraint {id}"),
        Measure::Several { measures } => measures.iter().map(measure_text).collect::<Vec<_>>().join(", and "),
    }
}
