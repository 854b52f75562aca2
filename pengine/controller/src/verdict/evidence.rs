//! Chooses the evidence that belongs to a diagnosis.

use pengine::explain::Diagnosis;
use pengine_control::{ClueSource, Evidence};

use super::lines::shape;

/// For how many failures evidence is shown.
const MOST: usize = 2;

/// The evidence on the failures that a diagnosis names, the newest first. `all` has the oldest first. A service often fails in the
/// same way on each node, and such repetitions are left out. The advice of the diagnosis is adapted to it.
pub fn evidence_for<'e>(diagnosis: &mut Diagnosis, all: &'e [Evidence]) -> Vec<&'e Evidence> {
    let mut chosen: Vec<&Evidence> = Vec::new();
    let shapes =
        |evidence: &Evidence| Vec::from_iter(evidence.clues.iter().map(|clue| shape(&clue.text.replace(&evidence.node, ""))));
    for evidence in diagnosis.failures().into_iter().filter_map(|failure| evidence_on(failure, all)) {
        let is_same = |known: &&Evidence| {
            (&known.resource, &known.operation) == (&evidence.resource, &evidence.operation) && shapes(known) == shapes(evidence)
        };
        chosen.extend((!chosen.iter().any(is_same)).then_some(evidence));
    }
    chosen.truncate(MOST);
    for evidence in chosen.iter().filter(|evidence| evidence.clues.iter().any(|clue| clue.source == ClueSource::Absence)) {
        diagnosis.note_wait_in_vain(&evidence.resource, &evidence.operation);
    }
    chosen.iter().filter(|evidence| evidence.clues.len() > 1).for_each(|evidence| diagnosis.note_evidence(&evidence.resource));
    if chosen.is_empty() {
        diagnosis.note_lack_of_evidence();
    }
    chosen
}

/// The evidence on the failure of a resource on a node, in an operation, at a time.
#[must_use]
pub fn evidence_on<'e>((resource, node, operation, at): (&str, &str, &str, i64), all: &'e [Evidence]) -> Option<&'e Evidence> {
    let about = all.iter().filter(|evidence| evidence.resource == resource && evidence.is_about(node, operation, at));
    about.rev().min_by_key(|evidence| evidence.ended.abs_diff(at))
}
