//! Shows the short answer: the main cause in one sentence, and what helps.

use crate::analysis::explain::{
    ActionNote, Answer, AttributeTest, Bond, Dependency, Diagnosis, FailureNote, LocationNote, MainCause, NodeCondition,
    NodeObstacle, Obstacle, PromotionNote, SettingNote, SettingPlace,
};
use crate::analysis::kept_primaries::KeptPrimaries;
use crate::cib::Score;
use crate::cib::edit::MoveKind;
use crate::model::{PrintedKey, Role};
use crate::report::exit_text;
use crate::report::failures::date_text;
use crate::report::passage::{Item, Passage, PassageKind, page_of};

use super::difference::action_text;
use super::placement::link_text;
use super::remedy::{DRBD_CONSTRAINT, general_advice, remedy_item};
use super::resource::part_text;
use super::text_of;
use super::words::{condition_text, contribution_text};

/// How many nodes the text names. JSON has all of them.
const SHOWN_NODES: usize = 8;
/// How many resources the text names that use the capacity of a node.
const SHOWN_USERS: usize = 3;

impl Diagnosis {
    /// The diagnosis as readable text.
    #[must_use]
    pub fn to_text(&self) -> String {
        text_of(page_of(&self.passages()))
    }

    /// The parts of [`Diagnosis::to_text`].
    #[doc(hidden)]
    #[must_use]
    pub fn passages(&self) -> Vec<Passage> {
        // What holds for other resources, too, must not look like a setting of this one.
        let cause = self.answer.as_ref().map(|answer| &answer.cause);
        let is_general = matches!(cause, Some(MainCause::NoFenceDevice | MainCause::MaintenanceMode | MainCause::Held { .. }));
        let mut passages = vec![Passage::new(PassageKind::Sentence, self.explanation.headline(!is_general, &self.doubts))];
        // The details begin with the comparison of scores, so it isn't said twice.
        if let Some(answer) = self.answer.as_ref().filter(|answer| !matches!(answer.cause, MainCause::Scores { .. })) {
            passages.extend(self.answer_passages(answer));
        }
        let hints = self.hints.iter().map(|hint| {
            let place = hint.id.as_ref().map_or_else(String::new, |id| format!("{id}: "));
            format!("{place}{} ({})", hint.message, hint.code)
        });
        passages.extend(Passage::list("What 'pengine check' says", hints));
        let has_remedy = self.answer.as_ref().is_some_and(|answer| !answer.remedies.is_empty());
        let is_held = matches!(cause, Some(MainCause::Held { .. }));
        let with_change = !has_remedy && !is_held && (self.explanation.change.is_some() || self.hints.is_empty());
        passages.extend(self.explanation.details(!is_general, with_change, &self.doubts));
        let companions = self.companions.iter().map(|other| format!("{} ({})", part_text(&other.part), other.constraint));
        passages.extend(Passage::list("What changes with it", companions));
        let later = self.later.iter().map(|later| {
            let constraint = later.constraint.as_ref().map_or_else(String::new, |id| format!(" ({id})"));
            format!("{}, after {}{constraint}", step_text(&later.then), step_text(&later.first))
        });
        passages.extend(Passage::list("What waits for it", later));
        passages
    }

    fn answer_passages(&self, answer: &Answer) -> impl Iterator<Item = Passage> + use<> {
        let details = answer.details();
        let more = (details.len() > SHOWN_NODES).then(|| format!("and {} more nodes", details.len() - SHOWN_NODES));
        let items = details.into_iter().take(SHOWN_NODES).chain(more).map(Item::from).collect();
        let cause = Passage { kind: PassageKind::Sentence, text: answer.sentence(), items };
        let connection = answer.connection().map(|text| Passage::new(PassageKind::Sequel, text));
        let advice = general_advice(answer).into_iter().map(Item::from);
        let remedies = answer.remedies.iter().map(remedy_item);
        let is_failure = |at: &NodeObstacle| matches!(at.obstacle, Obstacle::Failed { .. });
        // Advice about failures is for the next time. Other advice is better than the remedies.
        let remedies: Vec<Item> = match &answer.cause {
            MainCause::TargetRole { .. } => remedies.chain(advice).collect(),
            MainCause::KeptOff { nodes, .. } if nodes.iter().any(is_failure) => remedies.chain(advice).collect(),
            _ => advice.chain(remedies).collect(),
        };
        let title = if self.explanation.runs() { "What would change that" } else { "What helps" };
        [Some(cause), connection, Passage::list(title, remedies)].into_iter().flatten()
    }
}

impl Answer {
    /// The main cause in one sentence or two.
    #[must_use]
    pub fn sentence(&self) -> String {
        cause_text(&self.cause)
    }

    /// Why the cause matters for the explained resource, if it is about another one.
    fn connection(&self) -> Option<String> {
        let mut links: Vec<String> = Vec::new();
        let mut rest = &self.path[..];
        while let Some((first, _)) = rest.split_first() {
            let in_group = rest.iter().take_while(|at| matches!(at.by, Bond::Group { .. }) && at.by == first.by).count();
            let (together, others) = rest.split_at(in_group.max(1));
            links.push(dependency_text(first, together.last().map_or(&first.on, |last| &last.on)));
            rest = others;
        }
        (!links.is_empty()).then(|| format!("This concerns {}, because {}.", self.path[0].resource, links.join(", and ")))
    }

    /// What the cause looks like on each node.
    #[must_use]
    pub fn details(&self) -> Vec<String> {
        match &self.cause {
            MainCause::KeptOff { nodes, .. } => nodes.iter().map(obstacle_text).collect(),
            MainCause::NotPromoted { nodes, .. } | MainCause::Promoted { nodes, .. } => {
                nodes.iter().map(promotion_text).collect()
            }
            MainCause::Blocked { failure: Some(failure), .. } | MainCause::FailedWhereForbidden { failure, .. } => {
                vec![failure_text(failure)]
            }
            _ => Vec::new(),
        }
    }
}

fn dependency_text(Dependency { resource, by, .. }: &Dependency, on: &str) -> String {
    match by {
        Bond::Group { id } => {
            format!("{resource} and {on} are in the group {id}, where a member needs those before it on its node")
        }
        Bond::Colocation { id, role: Some(role) } => {
            format!("{resource} has to be where {on} is {} ({id})", role.as_str().to_lowercase())
        }
        Bond::Colocation { id, role: None } => format!("{resource} has to be with {on} ({id})"),
        Bond::Order => format!("{resource} has to wait for {on}"),
    }
}

fn cause_text(cause: &MainCause) -> String {
    match cause {
        MainCause::NoFenceDevice => {
            "Fencing is enabled, but there is no fence device. So the cluster starts and stops nothing.".to_owned()
        }
        MainCause::MaintenanceMode => {
            "The cluster is in maintenance mode (maintenance-mode=true). So it leaves everything as it is.".to_owned()
        }
        MainCause::StopAllResources => "The cluster has to stop all resources (stop-all-resources=true).".to_owned(),
        MainCause::NoQuorum { policy } if policy == "freeze" => {
            "The cluster has no quorum, so it starts nothing (no-quorum-policy=freeze).".to_owned()
        }
        MainCause::NoQuorum { policy } => {
            format!("The cluster has no quorum, so it stops what runs and starts nothing (no-quorum-policy={policy}).")
        }
        MainCause::Blocked { resource, failure, is_fencing_off } => {
            let is_failed_stop = failure.as_ref().is_some_and(|failure| failure.operation == "stop");
            let fencing = match is_failed_stop && *is_fencing_off {
                true => " After a failed stop, only fencing could help, and fencing is off.",
                false => "",
            };
            format!("{resource} failed, and the cluster leaves it alone until somebody cleans up the failure.{fencing}")
        }
        MainCause::ActiveOnSeveral { resource, nodes } => format!(
            "{resource} is active on {} at the same time, so the cluster leaves it alone (multiple-active=block).",
            nodes.join(" and ")
        ),
        MainCause::NodeMaintenance { node } => {
            format!("{node} is in maintenance, so the cluster leaves everything there as it is.")
        }
        MainCause::NotManaged { resource, setting } => {
            format!("The cluster doesn't manage {resource}, so it leaves it as it is{}.", setting_text(setting.as_ref()))
        }
        MainCause::Held { resource, primary, node, dependent, is_blocked } => {
            let (state, end) = if *is_blocked { ("blocked", "cleaned up") } else { ("unmanaged", "managed again") };
            format!(
                "{dependent} is {state}, and needs {primary} promoted on {node}. So the cluster leaves {resource} there until \
                 {dependent} is {end}."
            )
        }
        MainCause::TargetRole { resource, setting } => {
            let is_stopped = setting.as_ref().is_none_or(|note| note.value.eq_ignore_ascii_case("stopped"));
            let what = if is_stopped { "has to be stopped" } else { "may not be promoted" };
            format!("{resource} {what}{}.", setting_text(setting.as_ref()))
        }
        MainCause::Removed { resource } => format!("{resource} was removed from the configuration."),
        MainCause::NotAllowed { resource } => format!(
            "No node is allowed for {resource}. This cluster is opt-in (symmetric-cluster=false): a resource runs only where a location \
             constraint allows it, and {resource} has none."
        ),
        MainCause::KeptOff { resource, has_place: true, nodes } => {
            let nodes: Vec<&str> = nodes.iter().map(|at| at.node.as_str()).collect();
            format!("{resource} can't be on {}:", nodes.join(", "))
        }
        MainCause::KeptOff { resource, .. } => format!("{resource} can run on no node:"),
        MainCause::FailedWhereForbidden { resource, node, constraint, .. } => format!(
            "{resource} may not run on {node} ({constraint}). But the cluster looks for running instances on every node, and the agent failed \
             there:"
        ),
        MainCause::NotPromoted { resource, .. } => format!("No instance of {resource} is promoted:"),
        MainCause::Promoted { resource, nodes } => {
            let promoted = nodes.iter().filter(|note| note.next_role == Some(Role::Promoted));
            let verb = if promoted.clone().all(|note| note.is_promoted) { "is" } else { "is to be" };
            let promoted: Vec<&str> = promoted.map(|note| note.node.as_str()).collect();
            let online = nodes.iter().filter(|note| note.condition == NodeCondition::Online);
            let best = online.map(|note| note.agent_score).max().flatten();
            let (with_best, others): (Vec<_>, Vec<_>) =
                nodes.iter().filter(|note| note.agent_score == best).partition(|note| note.next_role == Some(Role::Promoted));
            let reason = match (with_best.is_empty(), others.is_empty()) {
                (true, _) => "",
                // Something has outweighed the constraints, so the agent's scores alone don't decide.
                _ if nodes.iter().any(|note| {
                    note.next_role != Some(Role::Promoted) && note.locations.iter().any(|by| by.score > Score::ZERO)
                }) =>
                {
                    ""
                }
                (false, true) => ", because its promotion score is the highest there",
                (false, false) => ", because no node has a higher promotion score",
            };
            format!("{resource} {verb} promoted on {}{reason}:", promoted.join(", "))
        }
        MainCause::Scores { link } => format!("{}.", link_text(link)),
    }
}

fn setting_text(setting: Option<&SettingNote>) -> String {
    let Some(SettingNote { name, value, place }) = setting else { return String::new() };
    match place {
        SettingPlace::Resource { id } => format!(" ({name}={value} of {id})"),
        SettingPlace::Template { id } => format!(" ({name}={value} in the template {id})"),
        SettingPlace::Defaults => format!(" ({name}={value} in rsc_defaults, which holds for all resources)"),
    }
}

/// Describes an action in words.
fn step_text(action: &ActionNote) -> String {
    let Some(key) = PrintedKey::parse(&action.action) else { return action_text(action) };
    let what = match key.task {
        "start" => "starts",
        "stop" => "stops",
        "promote" => "is promoted",
        "demote" => "is demoted",
        "migrate_to" => "begins to migrate",
        "migrate_from" => "arrives",
        _ => return action_text(action),
    };
    let node = action.node.as_ref().map_or_else(String::new, |node| format!(" on {node}"));
    format!("{} {what}{node}", key.resource)
}

fn obstacle_text(at: &NodeObstacle) -> String {
    let text = match &at.obstacle {
        Obstacle::Condition { condition } => format!("the node is {}", condition_text(*condition)),
        Obstacle::Failed { count, threshold, failure } => failed_text(*count, *threshold, failure.as_ref()),
        Obstacle::Location { by } => location_text(by),
        Obstacle::Health => "the node's health is bad".to_owned(),
        Obstacle::Ticket { ticket, standby: false } => format!("this site doesn't have the ticket {ticket}"),
        Obstacle::Ticket { ticket, standby: true } => format!("the ticket {ticket} is in standby"),
        Obstacle::ShutdownLock { locked_to } => {
            format!("it is locked to {locked_to}, which was shut down (shutdown-lock=true), and waits for that node")
        }
        Obstacle::Capacity { attribute, needed, free, users } => {
            let named = users.iter().take(SHOWN_USERS).map(|(resource, amount)| format!("{resource} uses {amount}"));
            let others = users.len().saturating_sub(SHOWN_USERS);
            let used: Vec<String> = named.chain((others > 0).then(|| format!("and {others} more use the rest"))).collect();
            let used = if used.is_empty() { String::new() } else { format!("; {}", used.join(", ")) };
            format!("it needs {needed} of {attribute}, and {free} is free{used}")
        }
        Obstacle::Colocation { id, with, role: Some(role) } => {
            format!("{with} would have to be {} there, and isn't ({id})", role.as_str().to_lowercase())
        }
        Obstacle::Colocation { id, with, role: None } => format!("{with} would have to be there, and isn't ({id})"),
        Obstacle::Other { by } => contribution_text(by),
    };
    format!("{}: {text}", at.node)
}

fn failed_text(count: Score, threshold: Score, failure: Option<&FailureNote>) -> String {
    let what = failure.map_or_else(|| "it failed there".to_owned(), failure_text);
    let is_fatal = failure.is_some_and(|failure| failure.is_fatal);
    let limit = match () {
        () if is_fatal => "; one failed start is enough (start-failure-is-fatal=true)".to_owned(),
        () if threshold.is_infinite() || count == Score::ZERO => String::new(),
        () => format!("; fail count {count}, and migration-threshold allows fewer than {threshold}"),
    };
    let expiry = failure.and_then(|failure| failure.expires).map(|time| format!("; forgotten at {}", date_text(time)));
    format!("{what}{limit}{}", expiry.unwrap_or_default())
}

fn failure_text(failure: &FailureNote) -> String {
    let reason = failure.reason.as_ref().map_or_else(String::new, |reason| format!(", \"{reason}\""));
    let at = failure.at.map_or_else(String::new, |time| format!("{}, ", date_text(time)));
    let status = failure.status;
    format!("its {} failed ({at}exit status {status}: {}{reason})", failure.operation, exit_text(status).to_lowercase())
}

fn location_text(by: &LocationNote) -> String {
    if KeptPrimaries::is_ban(&by.id) {
        return "it is not tried again before a cleanup, because the primary is healthy".to_owned();
    }
    if KeptPrimaries::is_of_hold(&by.id) {
        return "the present primary can't be demoted".to_owned();
    }
    let mut facts: Vec<String> = by.tests.iter().map(test_text).collect();
    facts.dedup();
    if by.depends_on_time {
        facts.push("the time counts".to_owned());
    }
    let facts = if facts.is_empty() { String::new() } else { format!(" ({})", facts.join("; ")) };
    let origin = match &by.id {
        id if id.starts_with(DRBD_CONSTRAINT) => {
            ". DRBD made this constraint when it lost the other node, because the data here may be old. DRBD removes it when both nodes \
             have the same data"
        }
        id if MoveKind::of_id(id).is_some() => ". A command to move or ban a resource left this constraint",
        _ => "",
    };
    format!("the constraint {} gives it {}{facts}{origin}", by.id, by.score)
}

fn test_text(test: &AttributeTest) -> String {
    let actual = test.actual.as_ref().map_or_else(|| "is not set".to_owned(), |value| format!("is {value}"));
    format!("the node attribute {} {actual}", test.attribute)
}

fn promotion_text(note: &PromotionNote) -> String {
    let node = &note.node;
    if note.condition != NodeCondition::Online {
        return format!("{node}: the node is {}", condition_text(note.condition));
    }
    let mut parts = vec![match note.agent_score {
        Some(score) => format!("the agent gives it a promotion score of {score}"),
        None => "the agent has set no promotion score".to_owned(),
    }];
    parts.extend(note.locations.iter().map(location_text));
    parts.extend(note.failure.iter().map(failure_text));
    parts.extend(note.ticket.iter().map(|ticket| format!("this site doesn't have the ticket {ticket}")));
    format!("{node}: {}", parts.join("; "))
}
