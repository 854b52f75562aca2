//! The answer to "why not?": whether some expectations hold, what stands in their way, and what would make them hold.

use super::assumptions::assumed_fencing_passage;
use super::chain::{chain_passages, wait_passage};
use super::commands::commands;
use super::remedy::{condition_text, measure_text, side_effects_text};
use super::text_of;
use super::words::names_text;
use crate::analysis::explain::{Chain, Condition, FORMAT, Hint, Measure, NodeVerdict, Observation, Tool, Wait};
use crate::analysis::outcome::Outcome;
use crate::analysis::record::{FAILED_FENCING, nodes_with_attribute};
use crate::analysis::search::{self, Danger, Effort, Events, Expectations, SideEffect};
use crate::analysis::simulate::SimulateError;
use crate::cib::Cib;
use crate::model::Settings;
use crate::report::outcome::Tense;
use crate::report::passage::{Item, Passage, PassageKind, page_of};

/// What stands between two commands. Programs read it in JSON, so it is not the separator of a shell.
const THEN: &str = ", then ";

/// Whether a cluster does what somebody expects, and if not, what would make it do so.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[non_exhaustive]
pub struct WhyNot {
    /// The version of the output format.
    pub format: u32,
    /// Whether all expectations hold.
    pub holds: bool,
    /// The expectations in their order.
    pub expectations: Vec<Judged>,
    /// What the cluster does without a change.
    #[doc(hidden)]
    pub outcome: Outcome,
    /// The facts that lead to what the cluster does instead.
    pub obstacles: Vec<Chain>,
    /// What is for and against the node that was asked about, and after it those that the resource gets instead. Only the controller's
    /// `why_not` fills this in.
    #[cfg_attr(feature = "serde", serde(skip_serializing_if = "Vec::is_empty"))]
    pub nodes: Vec<NodeVerdict>,
    /// The nodes that have to be fenced, and why no device can do that.
    pub waits: Vec<Wait>,
    /// The nodes whose fencing has failed so far. The answer assumes that it succeeds.
    #[cfg_attr(feature = "serde", serde(skip_serializing_if = "Vec::is_empty"))]
    pub assumes_fenced: Vec<String>,
    /// The cluster has no quorum in the end. A resource may then run only because its stop has to wait.
    #[cfg_attr(feature = "serde", serde(skip_serializing_if = "std::ops::Not::not"))]
    pub lacks_quorum: bool,
    /// What `check` finds about the resource that doesn't do what is expected.
    pub hints: Vec<Hint>,
    #[cfg_attr(feature = "serde", serde(skip_serializing_if = "Vec::is_empty"))]
    pub(crate) observations: Vec<Observation>,
    #[cfg_attr(feature = "serde", serde(skip))]
    tool: Tool,
    /// The smallest harmless changes that make all expectations hold, the best first. Each was tried.
    pub solutions: Vec<Solution>,
    /// Changes that would do so, too, but are dangerous. They are named only if there is no solution.
    pub dangerous: Vec<Solution>,
    /// How much was tried, and what was left out.
    #[cfg_attr(feature = "serde", serde(flatten))]
    pub effort: Effort,
}

/// An expectation with its result.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[non_exhaustive]
pub struct Judged {
    /// The expectation as it was given.
    pub text: String,
    /// What the cluster does instead. `None` if the expectation holds.
    pub instead: Option<String>,
}

/// A change that makes the expectations hold.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[non_exhaustive]
pub struct Solution {
    /// What to do.
    pub measure: Measure,
    /// The same as commands. `None` if none does it, such as for switching a node on.
    pub command: Option<String>,
    /// What has to be repaired or checked first.
    pub condition: Option<Condition>,
    /// What it does to other resources.
    pub also: Vec<SideEffect>,
    /// Why it is dangerous.
    pub danger: Option<Danger>,
}

impl WhyNot {
    /// Searches for expectations that were read from these texts.
    #[doc(hidden)]
    pub fn of(
        (cib, settings, events): (&Cib, &Settings, &Events),
        (texts, expectations): (&[&str], &dyn Expectations),
        tool: Tool,
        progress: &mut dyn FnMut(usize, usize),
    ) -> Result<Self, SimulateError> {
        let search::SearchResult { outcome, misses, lacks_quorum, obstacles, waits, hints, observations, solutions, effort } =
            search::search(cib, settings, events, expectations, progress)?;
        let judged = |(index, text): (usize, &&str)| Judged {
            text: (*text).to_owned(),
            instead: misses.iter().find(|miss| miss.index == index).map(|miss| miss.found.clone()),
        };
        let solutions = solutions.into_iter().map(|search::Solution { measure, spots, condition, also, danger, .. }| Solution {
            command: commands(tool, &measure, &spots, THEN),
            measure,
            condition,
            also,
            danger,
        });
        let (solutions, dangerous) = solutions.partition(|solution| solution.danger.is_none());
        let expectations = texts.iter().enumerate().map(judged).collect();
        let assumes_fenced = nodes_with_attribute(cib, FAILED_FENCING).into_iter().collect();
        Ok(Self {
            format: FORMAT,
            outcome,
            holds: misses.is_empty(),
            expectations,
            obstacles,
            nodes: Vec::new(),
            waits,
            assumes_fenced,
            lacks_quorum,
            hints,
            observations,
            tool,
            solutions,
            dangerous,
            effort,
        })
    }

    /// The answer as readable text.
    #[must_use]
    pub fn to_text(&self) -> String {
        text_of(page_of(&self.passages()))
    }

    /// The parts of [`WhyNot::to_text`].
    #[doc(hidden)]
    #[must_use]
    pub fn passages(&self) -> Vec<Passage> {
        let verdict = |Judged { text, instead }: &Judged| match instead {
            Some(instead) => format!("'{text}' doesn't hold: {instead}."),
            None if self.assumes_fenced.is_empty() => format!("'{text}' holds."),
            None => format!("'{text}' holds if the fencing of {} succeeds.", names_text(&self.assumes_fenced)),
        };
        // Whoever asks the controller about one node has written no expectation, and wants to know the obstacle.
        let is_implied = !self.nodes.is_empty() && !self.obstacles.is_empty();
        let mut passages: Vec<Passage> = self
            .expectations
            .iter()
            .filter(|_| !is_implied)
            .map(|judged| Passage::new(PassageKind::Sequel, verdict(judged)))
            .collect();
        let warning = "However, the cluster would have no quorum. A resource may then be running only because the cluster \
            can't stop it yet.";
        passages.extend((self.holds && self.lacks_quorum).then(|| Passage::new(PassageKind::Sequel, warning.to_owned())));
        if self.outcome.is_blocked() && !(self.holds && self.lacks_quorum) {
            passages.push(Passage::new(PassageKind::Sequel, self.outcome.to_text(Tense::Future)));
        }
        let mut obstacles = chain_passages(&self.obstacles);
        obstacles.first_mut().into_iter().for_each(|first| first.kind = PassageKind::Sentence);
        passages.extend(obstacles);
        passages.extend(self.waits.iter().filter_map(|wait| wait_passage(wait, None)));
        passages.extend(assumed_fencing_passage(&self.assumes_fenced));
        passages.extend(self.observations.iter().flat_map(Observation::passages));
        passages.extend(Passage::list("What 'pengine check' says", self.hints.iter().map(Hint::to_text)));
        passages.extend(Passage::list(
            "What has to be done first",
            self.observations.iter().flat_map(|observation| observation.advice(self.tool)),
        ));
        passages.extend(self.solution_passages());
        passages
    }

    /// What would make the expectations hold, or that nothing would.
    fn solution_passages(&self) -> Vec<Passage> {
        let goal = if self.expectations.len() > 1 { "the expectations" } else { "the expectation" };
        let title = if self.solutions.len() > 1 { "Each of these changes makes" } else { "This change makes" };
        let mut passages =
            Vec::from_iter(Passage::list(&format!("{title} {goal} hold"), self.solutions.iter().map(Solution::item)));
        let Effort { tried, singles_left_out, pairs_left_out } = self.effort;
        if !self.holds && self.solutions.is_empty() {
            let kind = if self.dangerous.is_empty() { "" } else { "safe " };
            passages.push(Passage::new(
                PassageKind::Sentence,
                format!("No {kind}change was found that would satisfy {goal} ({tried} tried)."),
            ));
        }
        let warnings = self.dangerous.iter().filter_map(|solution| {
            Some(format!("{} would, but {}", measure_text(&solution.measure), danger_text(solution.danger?)))
        });
        passages.extend(Passage::list("Only dangerous changes would", warnings));
        let left_out = [(singles_left_out, "single changes"), (pairs_left_out, "pairs of changes")];
        let left_out: Vec<String> =
            left_out.iter().filter(|(count, _)| *count > 0).map(|(count, what)| format!("{count} {what}")).collect();
        if !left_out.is_empty() {
            let text = format!(
                "The search for a configuration change that would help tried only the most promising \
                 candidates, and skipped {}.",
                left_out.join(" and ")
            );
            passages.push(Passage::new(PassageKind::Sentence, text));
        }
        passages
    }
}

impl Solution {
    /// The solution as an item of a list.
    #[doc(hidden)]
    #[must_use]
    pub fn item(&self) -> Item {
        Item::Remedy {
            condition: self.condition.map_or("", condition_text),
            measure: self.measure.clone(),
            instruction: self.command.clone().unwrap_or_else(|| measure_text(&self.measure)),
            effect: side_effects_text(&self.also, &self.measure).unwrap_or_else(|| "no other resource is affected".to_owned()),
        }
    }
}

fn danger_text(danger: Danger) -> &'static str {
    match danger {
        Danger::NoFencing => "services could then start while a lost node still runs them, which corrupts data",
        Danger::Displacement => "another resource would then lose its room, and stop",
        Danger::NoQuorum => "both sides of a split brain could then run services, which corrupts data",
        Danger::SecondPrimary => "two primaries could then accept writes that can't be merged",
        Danger::SecondInstance => "a service could then run on two nodes at once, which corrupts data",
        Danger::NoStorage => "a service could then run without its storage, and lose what it writes",
        Danger::NoPrimary => "a service would then be without the primary that it needs",
        Danger::OutdatedData => "the cluster might promote a node with outdated data, and the newer data would be lost",
        Danger::Neglect => "the cluster would then no longer recover a service that fails",
        Danger::Fencing => "a healthy node would be fenced",
    }
}
