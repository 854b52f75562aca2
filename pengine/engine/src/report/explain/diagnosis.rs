//! Shows the short answer: the main cause in one sentence, and what helps.

use crate::analysis::explain::{
    ActionNote, Answer, Caveats, Chain, Diagnosis, Fact, Hint, MainCause, NodeObstacle, NodeVerdict, Observation, Obstacle, Tool,
    Wait,
};
use crate::cib::Score;
use crate::model::PrintedKey;
use crate::report::outcome::Tense;
use crate::report::passage::{Item, Passage, PassageKind, Topic, page_of};

use super::advice::{advice, unblocking};
use super::assumptions::{
    awaited_daemons_passage, failed_fencing_passages, quorum_passage, unawaited_fencing_passage, unconnected_passage,
};
use super::cause::cause_text;
use super::chain::{chain_passages, wait_passage};
use super::difference::action_text;
use super::facts::{failure_clause, obstacle_text, promotion_text};
use super::observations::{advisable, without_coordinator};
use super::remedy::{general_advice, remedy_item};
use super::resource::{Detail, part_text};
use super::text_of;

/// How many nodes the text names. JSON has all of them.
const SHOWN_NODES: usize = 8;

impl Hint {
    pub(super) fn to_text(&self) -> String {
        let place = self.id.as_ref().map_or_else(String::new, |id| format!("{id}: "));
        format!("{place}{} ({})", self.message, self.code)
    }
}

impl Diagnosis {
    /// The diagnosis as readable text.
    #[must_use]
    pub fn to_text(&self) -> String {
        text_of(page_of(&self.passages()))
    }

    /// Whether the resource runs nowhere after the plan.
    #[doc(hidden)]
    #[must_use]
    pub fn stays_stopped(&self) -> bool {
        !self.explanation.runs()
    }

    /// Whether the cluster has a coordinator, so that the plan means something.
    #[doc(hidden)]
    #[must_use]
    pub fn has_coordinator(&self) -> bool {
        !self.observations.contains(&Observation::NoCoordinator)
    }

    /// The parts of [`Diagnosis::to_text`].
    #[doc(hidden)]
    #[must_use]
    pub fn passages(&self) -> Vec<Passage> {
        self.passages_by_topic().into_iter().map(|(_, passage)| passage).collect()
    }

    /// The same, each with what it is about.
    #[doc(hidden)]
    #[must_use]
    pub fn passages_by_topic(&self) -> Vec<(Topic, Passage)> {
        if let Some((events, remedies)) = without_coordinator(&self.explanation.resource, &self.observations, self.tool) {
            let events = headed(1, events);
            return events.chain(remedies.map(|passage| (Topic::Remedies, passage))).collect();
        }
        // What holds for other resources, too, must not look like a setting of this one.
        let cause = self.answer.as_ref().map(|answer| &answer.cause);
        let is_general = matches!(cause, Some(MainCause::NoFenceDevice | MainCause::MaintenanceMode | MainCause::Held { .. }));
        let caveats = Caveats { doubts: &self.doubts, troubles: &self.troubles, waits: &self.waits };
        let mut passages = Vec::from_iter(awaited_daemons_passage(&self.troubles.awaited));
        let (outlook, mut lines) = (self.explanation.outlook(caveats), vec![self.explanation.headline(!is_general, caveats)]);
        if outlook.omits(&self.planned) {
            let plan = self.planned.to_text(Tense::Future);
            // What may not come true must not be the first thing that people read.
            if self.waits.iter().any(|wait| matches!(wait, Wait::Fencing { obstacles: Some(_), .. }))
                || outlook.proviso.is_some()
                || !self.troubles.unfenced.is_empty()
            {
                lines.push(format!("This is planned, but has to wait: {plan}"));
            } else {
                lines.insert(0, format!("Next: {plan}"));
            }
        }
        passages.extend(
            [PassageKind::Sentence, PassageKind::Sequel].into_iter().zip(lines).map(|(kind, line)| Passage::new(kind, line)),
        );
        let headlines = passages.len();
        passages.extend(self.implied_by.iter().map(|bundle| {
            let clone = &self.explanation.resource;
            Passage::new(
                PassageKind::Sequel,
                format!("{clone} is the clone that the cluster creates for the resource in the bundle {bundle}."),
            )
        }));
        passages.extend(chain_passages(&self.chains));
        passages.extend(self.waits.iter().filter_map(|wait| wait_passage(wait, Some(&self.explanation.resource))));
        passages.extend(self.preferred_remotes());
        passages.extend(failed_fencing_passages(&self.waits, &self.troubles.unfenced, self.troubles.is_fencing_error_shown));
        let is_explained = !self.chains.iter().all(Chain::is_remark);
        let is_said = |answer: &&Answer| {
            self.chains.iter().any(|chain| matches!(&chain.fact, Fact::Decision { cause } if *cause == answer.cause))
        };
        passages.extend(self.answer.iter().filter(|answer| !is_said(answer)).flat_map(|answer| answer.passages(is_explained)));
        let mut passages: Vec<_> = headed(headlines, passages).collect();
        for observation in &self.observations {
            // That a loss is avoidable is no further cause of it, but a finding to act on.
            let topic = if matches!(observation, Observation::Avoidable(_)) { Topic::Findings } else { Topic::Events };
            passages.extend(observation.passages().into_iter().map(|passage| (topic, passage)));
        }
        // Each remedy would end the maintenance, which is not safe before the remote nodes can be reached.
        let remedies = if self.troubles.unconnected.is_empty() { self.what_helps() } else { Vec::new() };
        let has_remedy = !remedies.is_empty()
            && !self
                .chains
                .iter()
                .all(|chain| matches!(chain.fact, Fact::Failure { is_over: true, .. } | Fact::Unmonitored { .. }))
            || !self.remedies.is_empty();
        let has_trouble = !self.explanation.runs() || self.explanation.failed || !self.waits.is_empty();
        let assumed = [
            unawaited_fencing_passage(&self.waits, &self.troubles.unfenced),
            quorum_passage(&self.troubles.last_voters),
            unconnected_passage(&self.troubles.unconnected),
        ];
        passages.extend(assumed.into_iter().flatten().map(|passage| (Topic::Events, passage)));
        passages.extend(Topic::Findings.list("What 'pengine check' says", self.hints.iter().map(Hint::to_text)));
        let below = self.observations.iter().flat_map(|observation| observation.advice(self.tool)).map(Item::from);
        passages.extend(
            Topic::Remedies.list(if has_trouble { "What helps" } else { "What would change that" }, below.chain(remedies)),
        );
        passages.extend(Topic::Remedies.list("To find the cause", self.next_steps()));
        let is_held = matches!(cause, Some(MainCause::Held { .. }));
        // A preference would only hide a constraint that has no effect.
        let has_idle_setting = self.hints.iter().any(|hint| matches!(&*hint.code, "misplaced-setting" | "dangling-reference"));
        let with_change =
            !has_remedy && !is_held && !has_idle_setting && (self.explanation.change.is_some() || self.hints.is_empty());
        passages.extend(self.explanation.details(
            Detail { with_causes: !is_general && !is_explained, with_change, with_commands: self.tool != Tool::Library },
            caveats,
        ));
        let companions = self.companions.iter().map(|other| {
            format!(
                "{} (it is connected to {} through the colocation {})",
                part_text(&other.part),
                self.explanation.resource,
                other.constraint
            )
        });
        passages.extend(Topic::Details.list("What changes with it", companions));
        let later = self.later.iter().map(|later| {
            let constraint = later
                .constraint
                .as_ref()
                .map(|id| format!("constraint {id}"))
                .or_else(|| Some(format!("their order in the group {}", later.group.as_ref()?)));
            let constraint = constraint.map_or_else(String::new, |source| format!(" ({source})"));
            format!("{}, after {}{constraint}", step_text(&later.then), step_text(&later.first))
        });
        passages.extend(Topic::Details.list("What waits for it", later));
        passages
    }

    /// The plan ends with the connection to a remote node that was lost. Only the next plan can move a resource back there.
    fn preferred_remotes(&self) -> impl Iterator<Item = Passage> {
        let is_preferred = |at: &&NodeVerdict| {
            let bans = at.contributions.iter().filter(|note| note.is_ban()).count();
            !at.chosen && bans == 1 && at.contributions.iter().any(|note| note.score > Score::ZERO)
        };
        let connecting = self.explanation.nodes.iter().filter(|at| self.troubles.connecting.contains(&at.node));
        connecting.filter(is_preferred).map(|NodeVerdict { node, .. }| {
            let resource = &self.explanation.resource;
            let text = format!(
                "The cluster is trying to connect to {node}, which {resource} prefers. If it succeeds, {resource} may move there."
            );
            Passage::new(PassageKind::Sequel, text)
        })
    }

    /// Leaves out the hints at `pengine status`, for a page that shows the errors of failed fencing itself.
    #[doc(hidden)]
    pub fn assume_fencing_error_shown(&mut self) {
        self.troubles.is_fencing_error_shown = true;
    }

    /// The remedies that were tried, and advice.
    fn what_helps(&self) -> Vec<Item> {
        let is_remedied = |resource: &String| {
            let has_it =
                |answer: &Answer| matches!(&answer.cause, MainCause::NotManaged { resource: own, .. } if own == resource);
            self.answer.as_ref().is_some_and(has_it) && !self.remedies.is_empty()
        };
        let mut waits = advisable(&self.waits, &self.observations);
        waits.retain(|wait| !matches!(wait, Wait::InTheWay { by, .. } if is_remedied(by)));
        let has_remedies = !self.remedies.is_empty();
        let unblocking = self.chains.iter().filter(|_| !has_remedies).filter_map(|chain| unblocking(chain, self.tool));
        let repairs = waits.iter().filter_map(|wait| match wait {
            Wait::Fencing { node, obstacles: None } if self.troubles.unfenced.contains(node) => {
                let is_shown = self.troubles.is_fencing_error_shown;
                let hint = if is_shown { "" } else { "; 'pengine status' shows the error, and what else you can do" };
                Some(format!("repair the fencing of {node}{hint}"))
            }
            _ => None,
        });
        let is_explained = |chain: &&Chain| {
            let is_about = |observation: &Observation| matches!((observation, &chain.fact), (Observation::MigrationAtShutdown { resource, .. }, Fact::Failure { resource: own, .. }) if own == resource);
            self.observations.iter().any(is_about)
        };
        let unexplained: Vec<Chain> = self.chains.iter().filter(|chain| !is_explained(chain)).cloned().collect();
        // A trial can't bring back a lost node, so the search may find no remedy for this cause.
        let lacks_quorum =
            self.chains.iter().any(|chain| matches!(chain.fact, Fact::Decision { cause: MainCause::NoQuorum { .. } }));
        let quorum = (lacks_quorum && !has_remedies)
            .then(|| "restore the quorum: start the other nodes, or repair the network".to_owned());
        let of_facts = quorum
            .into_iter()
            .chain(repairs)
            .chain(advice(&unexplained, &waits, &self.troubles, self.tool))
            .chain(unblocking)
            .map(Item::from);
        let remedies = self.remedies.iter().map(|remedy| remedy_item(remedy, &self.explanation, self.tool));
        let Some(answer) = &self.answer else { return of_facts.chain(remedies).collect() };
        let advice = general_advice(answer, self.tool).into_iter().map(Item::from);
        let is_failure = |at: &NodeObstacle| matches!(at.obstacle, Obstacle::Failed { .. });
        // Advice about failures is for the next time. Other advice is better than the remedies.
        match &answer.cause {
            MainCause::TargetRole { .. } => remedies.chain(of_facts).chain(advice).collect(),
            MainCause::KeptOff { nodes, .. } if nodes.iter().any(is_failure) => of_facts.chain(remedies).chain(advice).collect(),
            _ => of_facts.chain(advice).chain(remedies).collect(),
        }
    }
}

impl Answer {
    /// What the answer adds to the chains of causes.
    fn passages(&self, is_explained: bool) -> Vec<Passage> {
        let is_new = match &self.cause {
            // The details begin with the comparison of scores.
            MainCause::Scores { .. } => false,
            MainCause::Promoted { .. } => true,
            MainCause::FailedWhereForbidden { .. } if is_explained => {
                return vec![Passage::new(PassageKind::Sentence, format!("{}.", self.sentence().trim_end_matches(':')))];
            }
            _ => !is_explained,
        };
        if !is_new {
            return Vec::new();
        }
        let details = self.details();
        let more = (details.len() > SHOWN_NODES).then(|| format!("and {} more nodes", details.len() - SHOWN_NODES));
        let items = details.into_iter().take(SHOWN_NODES).chain(more).map(Item::from).collect();
        vec![Passage { kind: PassageKind::Sentence, text: self.sentence(), items }]
    }

    /// The main cause in one sentence or two.
    #[must_use]
    pub fn sentence(&self) -> String {
        cause_text(&self.cause)
    }

    /// What the cause looks like on each node.
    #[must_use]
    pub fn details(&self) -> Vec<String> {
        match &self.cause {
            MainCause::KeptOff { nodes, .. } => {
                nodes.iter().map(|at| format!("{}: {}", at.node, obstacle_text(&at.obstacle))).collect()
            }
            MainCause::NotPromoted { nodes, .. } | MainCause::Promoted { nodes, .. } => {
                nodes.iter().map(promotion_text).collect()
            }
            MainCause::Blocked { failure: Some(failure), .. } | MainCause::FailedWhereForbidden { failure, .. } => {
                vec![failure_clause(failure, None)]
            }
            _ => Vec::new(),
        }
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

/// The passages about what happens, of which the first ones are the headline.
fn headed(headlines: usize, passages: Vec<Passage>) -> impl Iterator<Item = (Topic, Passage)> {
    std::iter::repeat_n(Topic::Headline, headlines).chain(std::iter::repeat(Topic::Events)).zip(passages)
}
