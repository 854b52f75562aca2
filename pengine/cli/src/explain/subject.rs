//! The whole answer about one resource or node: its diagnosis, the evidence, the outcome, and what helps.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::time::{Duration, Instant};

use indicatif::ProgressBar;
use pengine::explain::{Diagnosis, NodeDiagnosis, Tool, Unknown, Wait, diagnose, diagnose_node};
use pengine::outcome::{Effect, EffectKind, Loop, Outcome, Prediction, Tense};
use pengine::record::configured_remotes;
use pengine::report::passage::{self, Passage, PassageKind};
use pengine::search::{Solution, WhyNot};
use pengine::{Cib, Settings, base_name};
use pengine_control::Evidence;
use pengine_controller::scenario::Question;
use pengine_controller::verdict::evidence_for;
use serde::Serialize;

use super::past::Past;
use crate::parallel::progress_bar;
use crate::situation::Situation;
use crate::{CommandError, evidence, status};

/// All that `explain NAME` says. The text and the JSON are both made from it.
#[derive(Serialize)]
pub(super) struct Answer {
    #[serde(flatten)]
    subject: Subject,
    /// What the events on the command line come to.
    #[serde(skip_serializing_if = "Option::is_none")]
    outcome_of_events: Option<Outcome>,
    /// The file and its mistakes, if they may be the cause.
    #[serde(skip_serializing_if = "Option::is_none")]
    corosync_flaws: Option<(PathBuf, Vec<String>)>,
    #[serde(flatten)]
    past: Past,
}

#[derive(Serialize)]
#[serde(untagged)]
enum Subject {
    Resource(Box<Resource>),
    Node(Box<NodeDiagnosis>),
}

#[derive(Serialize)]
struct Resource {
    #[serde(flatten)]
    diagnosis: Diagnosis,
    /// What becomes of it until the cluster is stable.
    outcome: Outcome,
    /// The node that it connects.
    #[serde(skip_serializing_if = "Option::is_none")]
    remote_node: Option<NodeDiagnosis>,
    /// What would make it run, if the diagnosis has no remedy.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    solutions: Vec<Solution>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    evidence: Vec<Evidence>,
    #[serde(rename = "loop", skip_serializing_if = "Option::is_none")]
    endless_loop: Option<Loop>,
}

impl Answer {
    /// The answer about a name, on all nodes or on one.
    pub fn of(
        situation: &Situation,
        after_events: Option<Prediction>,
        (name, node): (&str, Option<&str>),
        tool: Tool,
    ) -> Result<Self, CommandError> {
        let (cib, settings) =
            (after_events.as_ref().map_or(&situation.cluster.cib, |events| &events.start), &situation.cluster.settings);
        let outcome_of_events = after_events.as_ref().map(|events| events.outcome.clone());
        let of_node = || {
            let unknown =
                |_| CommandError::new(status::CANNOT_CREATE, format_args!("there is no resource '{name}', and no such node"));
            let mut diagnosis = diagnose_node(cib, settings, name).map_err(unknown)?;
            diagnosis.tool = tool;
            Ok::<_, CommandError>(diagnosis)
        };
        let subject = match diagnose(cib, settings, name, node) {
            Err(Unknown::Resource(_)) if node.is_none() => Subject::Node(Box::new(of_node()?)),
            diagnosis => {
                let mut diagnosis = diagnosis.map_err(not_found)?;
                diagnosis.tool = tool;
                let prediction = after_events.clone().map_or_else(|| situation.prediction(), Ok)?;
                let mut resource = Resource::of(situation, diagnosis, prediction);
                if node.is_none() {
                    resource.remote_node =
                        configured_remotes(cib.root()).iter().any(|remote| remote.name == name).then(of_node).transpose()?;
                    // An instance or a removed resource is no subject of an expectation.
                    let found =
                        Question::obvious_for(&resource.diagnosis).and_then(|question| search(&question, cib, settings).ok());
                    resource.solutions = found.map(|found| found.solutions).unwrap_or_default();
                }
                Subject::Resource(Box::new(resource))
            }
        };
        let suspects_corosync = match &subject {
            Subject::Resource(resource) => resource.diagnosis.suspects_corosync(),
            Subject::Node(diagnosis) => diagnosis.suspects_corosync(),
        };
        let past = match &subject {
            _ if after_events.is_some() || node.is_some() => Past::default(),
            // In the middle of an incident, the answer must not wait for the other nodes.
            Subject::Resource(resource) if !resource.diagnosis.waits.is_empty() && !situation.source.is_report() => {
                Past::default()
            }
            Subject::Node(diagnosis) => Past::of(situation, Some(&diagnosis.node), None)?,
            Subject::Resource(resource) => {
                let own = (name, Vec::from_iter(primitives_of(&resource.diagnosis)));
                let awaited = resource
                    .diagnosis
                    .waits
                    .iter()
                    .find_map(|wait| if let Wait::Fencing { node, .. } = wait { Some(&**node) } else { None });
                match resource.remote_node {
                    Some(_) => Past::of(situation, Some(name), Some(own))?,
                    None => Past::of(situation, awaited, Some(own))?.with_failed_fencing_only(),
                }
            }
        };
        Ok(Self {
            past,
            subject,
            outcome_of_events,
            corosync_flaws: suspects_corosync.then(|| situation.flaws_of_corosync()).flatten(),
        })
    }

    pub fn to_text(&self) -> String {
        let flaws = self
            .corosync_flaws
            .as_ref()
            .and_then(|(path, flaws)| Passage::list(&format!("What is wrong with {}", path.display()), flaws.clone()));
        let events =
            self.outcome_of_events.iter().map(|outcome| Passage::new(PassageKind::Sentence, outcome.to_text(Tense::Future)));
        let (mut own, name, tool) = match &self.subject {
            Subject::Resource(resource) => {
                (resource.passages(flaws), &resource.diagnosis.explanation.resource, resource.diagnosis.tool)
            }
            Subject::Node(diagnosis) => (after_first_paragraph(diagnosis.passages(), flaws), &diagnosis.node, diagnosis.tool),
        };
        // The past comes after the sentences about the present, and before the lists.
        let lists = own.iter().position(|passage| passage.kind == PassageKind::Title).unwrap_or(own.len());
        own.splice(lists..lists, self.past.passages(name, &own, tool));
        passage::to_text(&Vec::from_iter(events.chain(own)))
    }
}

impl Resource {
    fn of(situation: &Situation, mut diagnosis: Diagnosis, prediction: Prediction) -> Self {
        let all = situation.evidence_for(&diagnosis.chains);
        let evidence = evidence_for(&mut diagnosis, &all).into_iter().cloned().collect();
        let endless_loop = situation.cluster.loop_in(&prediction).map(|mut found| {
            found.tool = diagnosis.tool;
            found
        });
        let primitives = primitives_of(&diagnosis);
        let outcome = prediction.outcome.about(|name| primitives.contains(name));
        Self { diagnosis, outcome, remote_node: None, solutions: Vec::new(), evidence, endless_loop }
    }

    /// Whether the next transition, which the diagnosis explains, leaves out something of the end.
    fn ends_otherwise(&self) -> bool {
        let planned = &self.diagnosis.planned.effects;
        let is_told = |effect: &Effect| match effect.kind {
            EffectKind::Down | EffectKind::MaybeDown => self.diagnosis.stays_stopped() || effect.is_old && planned.is_empty(),
            EffectKind::NoPrimary | EffectKind::MaybeNoPrimary => {
                effect.is_old && planned.iter().all(|own| !own.kind.changes_primary())
            }
            _ => planned.iter().any(|own| (own.kind, &own.to) == (effect.kind, &effect.to)),
        };
        self.diagnosis.has_coordinator() && !self.outcome.effects.iter().all(is_told)
    }

    fn passages(&self, flaws: Option<Passage>) -> Vec<Passage> {
        let end = self
            .ends_otherwise()
            .then(|| Passage::new(PassageKind::Sequel, format!("In the end: {}", self.outcome.to_text(Tense::Future))));
        let findings = end
            .into_iter()
            .chain(self.endless_loop.iter().map(Loop::passage))
            .chain(flaws)
            .chain(self.evidence.iter().map(evidence::passage));
        let mut passages = after_first_paragraph(self.diagnosis.passages(), findings);
        passages.extend(Passage::list("What would make it run", self.solutions.iter().map(Solution::item)));
        let Some(node) = &self.remote_node else { return passages };
        passages.first_mut().into_iter().for_each(|first| first.kind = PassageKind::Sequel);
        let (mut of_node, plan) = (node.passages(), &self.diagnosis.planned);
        if !plan.effects.is_empty() {
            of_node.insert(
                of_node.len().min(1),
                Passage::new(PassageKind::Sequel, format!("Its connection {}", plan.to_text(Tense::Future))),
            );
        }
        [of_node, vec![Passage::new(PassageKind::Sentence, "Its connection, which has the same name:".to_owned())], passages]
            .concat()
    }
}

fn primitives_of(diagnosis: &Diagnosis) -> BTreeSet<&str> {
    let parts = diagnosis.explanation.parts.iter().map(|part| &part.resource).chain([&diagnosis.explanation.resource]);
    parts.map(|name| base_name(name)).collect()
}

/// The first paragraph names the failure, so what was found out about it comes next.
fn after_first_paragraph(mut passages: Vec<Passage>, findings: impl IntoIterator<Item = Passage>) -> Vec<Passage> {
    let end = passages.iter().skip(1).position(|passage| passage.kind != PassageKind::Sequel).map_or(passages.len(), |at| at + 1);
    passages.splice(end..end, findings);
    passages
}

/// Answers a question, with a progress bar if that takes long.
pub(super) fn search(question: &Question, cib: &Cib, settings: &Settings) -> Result<WhyNot, CommandError> {
    let (began, mut bar) = (Instant::now(), None);
    let found = question.answer_with_progress(cib, settings, |done, planned| {
        if began.elapsed() > Duration::from_millis(500) {
            let bar = bar.get_or_insert_with(|| progress_bar(planned, "changes"));
            bar.set_length(planned as u64);
            bar.set_position(done as u64);
        }
    });
    bar.iter().for_each(ProgressBar::finish_and_clear);
    found.map_err(|error| CommandError::new(status::USAGE, error))
}

pub(super) fn not_found(unknown: Unknown) -> CommandError {
    CommandError::new(status::CANNOT_CREATE, unknown)
}
