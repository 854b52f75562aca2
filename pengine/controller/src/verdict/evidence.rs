//! Chooses the evidence that belongs to a diagnosis or to a verdict.

use pengine::base_name;
use pengine::explain::{Chain, Diagnosis};
use pengine_control::{Clue, ClueSource, Evidence, Failure};

use super::failures::reason_of;
use super::lines::{likely_cause, names_error, shape};
use super::{Issue, IssueKind, Verdict};

/// For how many failures evidence is shown.
const MOST: usize = 2;

/// The evidence on the failures that a diagnosis names, the newest first. `all` has the oldest first.
/// The advice of the diagnosis is adapted to it.
pub fn evidence_for<'e>(diagnosis: &mut Diagnosis, all: &'e [Evidence]) -> Vec<&'e Evidence> {
    let chosen = evidence_for_causes(&mut diagnosis.chains, all);
    let is_telling = |evidence: &&&Evidence| {
        let own = evidence.clues.iter().filter(|clue| clue.source != ClueSource::Earlier);
        own.count() > 1 || evidence.from_logs && likely_cause(&evidence.clues).is_some()
    };
    chosen.iter().filter(is_telling).for_each(|evidence| diagnosis.note_evidence(&evidence.resource));
    if chosen.is_empty() {
        diagnosis.note_lack_of_evidence();
    }
    chosen
}

/// The same for the causes of anything.
pub fn evidence_for_causes<'e>(chains: &mut [Chain], all: &'e [Evidence]) -> Vec<&'e Evidence> {
    let chosen = evidence_on_some(Chain::failures(chains).into_iter().map(|(failure, _)| failure), all);
    // Evidence stands for its repetitions on other nodes, unless they have their own.
    for chain in chains {
        let Some(&((resource, node, operation, _), _)) = Chain::failures(std::slice::from_ref(chain)).first() else { continue };
        let alike = chosen.iter().filter(|evidence| evidence.resource == resource && evidence.operation == operation);
        let Some(Evidence { resource, operation, clues, .. }) = alike.max_by_key(|evidence| evidence.node == node) else {
            continue;
        };
        let lines = |is_earlier: bool| {
            clues.iter().filter(move |clue| (clue.source == ClueSource::Earlier) == is_earlier).map(|clue| clue.text.as_str())
        };
        let (errors, changes) = (Vec::from_iter(lines(false).filter(|line| names_error(line))), Vec::from_iter(lines(true)));
        chain.weigh_evidence(
            (resource, operation),
            &errors,
            &changes,
            clues.iter().any(|clue| clue.source == ClueSource::Absence),
        );
    }
    chosen
}

/// The evidence on the first of some failures. A service often fails in the same way on each node, and such repetitions are left out.
pub fn evidence_on_some<'f>(
    failures: impl IntoIterator<Item = (&'f str, &'f str, &'f str, i64)>,
    all: &[Evidence],
) -> Vec<&Evidence> {
    let mut chosen: Vec<&Evidence> = Vec::new();
    let shapes =
        |evidence: &Evidence| Vec::from_iter(evidence.clues.iter().map(|clue| shape(&clue.text.replace(&evidence.node, ""))));
    for evidence in failures.into_iter().filter_map(|failure| evidence_on(failure, all)) {
        let is_same = |known: &&Evidence| {
            (&known.resource, &known.operation) == (&evidence.resource, &evidence.operation) && shapes(known) == shapes(evidence)
        };
        chosen.extend((!chosen.iter().any(is_same)).then_some(evidence));
    }
    chosen.truncate(MOST);
    chosen
}

/// The evidence on the failure of a resource on a node, in an operation, at a time.
#[must_use]
pub fn evidence_on<'e>((resource, node, operation, at): (&str, &str, &str, i64), all: &'e [Evidence]) -> Option<&'e Evidence> {
    let about = all.iter().filter(|evidence| evidence.resource == resource && evidence.is_about(node, operation, at));
    about.rev().min_by_key(|evidence| evidence.ended.abs_diff(at))
}

impl Verdict {
    /// Whether there may be evidence on any issue.
    #[must_use]
    pub fn has_failures(&self) -> bool {
        self.issues.iter().any(|issue| issue.failure().is_some())
    }

    /// Names the cause of each failure by the evidence that `explain` shows. An agent's last line often tells only a consequence.
    pub fn add_evidence(&mut self, all: &[Evidence]) {
        for issue in &mut self.issues {
            let Some(failure @ Failure { resource, node, operation, at, .. }) = issue.failure() else { continue };
            let Some(evidence) = evidence_on((base_name(resource), node, operation, *at), all) else { continue };
            let reason = reason_of(failure);
            let is_news = |clue: &&Clue| !clue.text.contains(reason) && !reason.contains(&clue.text);
            let others = Vec::from_iter(evidence.clues.iter().filter(is_news).cloned());
            if let Some(Clue { source, text, .. }) = likely_cause(&others) {
                issue.explanation = format!("{text} (from {source}); the agent's result: {reason}");
            }
        }
    }
}

impl Issue {
    fn failure(&self) -> Option<&Failure> {
        match &self.what {
            IssueKind::Failed { failure, .. } | IssueKind::RepeatedActions { failure: Some(failure), .. } => Some(failure),
            _ => None,
        }
    }
}
