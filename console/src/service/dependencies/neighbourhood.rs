//! Chooses the few services that the drawing shows.

use std::collections::HashSet;

use pengine::cib::ElementRef;
use pengine::explain::Diagnosis;

use super::bonds::{Bonds, Neighbour, Side, family, is_service};
use crate::links::service_id;

/// How many neighbours of the service are shown on each side, and how many of each of these.
const SHOWN: [usize; 2] = [5, 2];
/// How many parts of a group are shown.
const SHOWN_PARTS: usize = 6;

/// What a service has to do with the state of the one in the middle.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Blame {
    /// A cause lies with it.
    Cause,
    /// It passes a cause on.
    Link,
    None,
}

/// A service in the drawing, with those behind it.
pub(super) struct Branch<'c> {
    pub(super) definition: ElementRef<'c>,
    /// How it is tied to the one before it.
    pub(super) tie: String,
    pub(super) is_mandatory: bool,
    pub(super) blame: Blame,
    pub(super) next: Fork<'c>,
}

/// The neighbours of a service on one side.
#[derive(Default)]
pub(super) struct Fork<'c> {
    pub(super) shown: Vec<Branch<'c>>,
    /// How many are left out.
    pub(super) more: usize,
}

/// A service with what is near it.
pub(super) struct Neighbourhood<'c> {
    pub(super) middle: Branch<'c>,
    pub(super) needed: Fork<'c>,
    pub(super) dependent: Fork<'c>,
    /// What it is a part of, and its own parts.
    pub(super) family: Fork<'c>,
}

impl<'c> Neighbourhood<'c> {
    pub(super) fn of(bonds: &Bonds<'c>, diagnosis: &Diagnosis) -> Option<Self> {
        let service = bonds.definition(&diagnosis.explanation.resource)?;
        let search = Search::new(bonds, service, diagnosis);
        let fork = |side| search.fork(service, side, 0, &mut search.own.clone());
        let mut middle = search.branch(
            service,
            if service.name() == "primitive" { "this resource".to_owned() } else { format!("this {}", service.name()) },
        );
        middle.blame = Blame::None;
        let mut around =
            Self { middle, needed: fork(Side::Needed), dependent: fork(Side::Dependent), family: search.family(service) };
        search.add_far_cause(&mut around);
        Some(around)
    }

    pub(super) fn is_empty(&self) -> bool {
        [&self.needed, &self.dependent, &self.family].iter().all(|fork| fork.shown.is_empty())
    }

    /// Whether a service with this part in the causes is shown.
    pub(super) fn has(&self, blame: Blame) -> bool {
        [&self.needed, &self.dependent, &self.family].iter().any(|fork| fork.has(blame))
    }
}

impl Fork<'_> {
    fn has(&self, blame: Blame) -> bool {
        self.shown.iter().any(|branch| branch.blame == blame || branch.next.has(blame))
    }
}

struct Search<'s, 'c> {
    bonds: &'s Bonds<'c>,
    /// The service in the middle with its family.
    own: HashSet<&'c str>,
    /// The services that the causes lie with, the nearest first.
    causes: Vec<&'s str>,
    /// The services on the way to them.
    links: HashSet<&'s str>,
}

impl<'s, 'c> Search<'s, 'c> {
    fn new(bonds: &'s Bonds<'c>, service: ElementRef<'c>, diagnosis: &'s Diagnosis) -> Self {
        let chains = || diagnosis.chains.iter().filter(|chain| !chain.is_remark());
        // A fact about a node or the cluster is a cause for the service at the end of the way.
        let ends = chains().filter_map(|chain| match service_id(chain.fact.subject()) {
            subject if bonds.definition(subject).is_some() => Some(subject),
            _ => chain.path.last().map(|link| service_id(&link.on)),
        });
        let links = chains().flat_map(|chain| &chain.path).flat_map(|link| [service_id(&link.resource), service_id(&link.on)]);
        Self { bonds, own: family(service).collect(), causes: ends.collect(), links: links.collect() }
    }

    /// What holds for a part holds for the whole, but not the other way round.
    fn blame(&self, service: ElementRef<'_>) -> Blame {
        let ids = || service.descendants().filter(|at| is_service(*at)).filter_map(ElementRef::id);
        match () {
            () if ids().any(|id| self.causes.contains(&id)) => Blame::Cause,
            () if ids().any(|id| self.links.contains(id)) => Blame::Link,
            () => Blame::None,
        }
    }

    fn branch(&self, definition: ElementRef<'c>, tie: String) -> Branch<'c> {
        Branch { definition, tie, is_mandatory: true, blame: self.blame(definition), next: Fork::default() }
    }

    /// The neighbours that aren't `seen` yet, and theirs. Those on a chain of causes come first, so they are never left out for others.
    fn fork(&self, service: ElementRef<'c>, side: Side, depth: usize, seen: &mut HashSet<&'c str>) -> Fork<'c> {
        let mut neighbours = self.bonds.neighbours(service, side);
        neighbours.retain(|neighbour| neighbour.definition.id().is_some_and(|id| !seen.contains(id)));
        neighbours.sort_by_cached_key(|neighbour| self.blame(neighbour.definition));
        let more = neighbours.len().saturating_sub(SHOWN.get(depth).copied().unwrap_or(0));
        seen.extend(neighbours.iter().filter_map(|neighbour| neighbour.definition.id()).filter(|_| depth < SHOWN.len()));
        neighbours.truncate(neighbours.len() - more);
        let branch = |Neighbour { definition, kinds }| {
            let tie = kinds.iter().map(|&kind| side.text(kind)).collect::<Vec<_>>().join(", ");
            let next = self.fork(definition, side, depth + 1, seen);
            Branch { is_mandatory: kinds.into_iter().any(|kind| kind.is_mandatory()), next, ..self.branch(definition, tie) }
        };
        Fork { shown: neighbours.into_iter().map(branch).collect(), more }
    }

    fn family(&self, service: ElementRef<'c>) -> Fork<'c> {
        let whole = service.parent().filter(|parent| is_service(*parent));
        let whole = whole.map(|whole| Branch { blame: Blame::None, ..self.branch(whole, format!("its {}", whole.name())) });
        let parts: Vec<ElementRef<'c>> = service.children().filter(|at| is_service(*at)).collect();
        let tie =
            |at: usize| if parts.len() == 1 { "its part".to_owned() } else { format!("part {} of {}", at + 1, parts.len()) };
        let mut shown: Vec<(usize, Branch<'c>)> =
            parts.iter().enumerate().map(|(at, part)| (at, self.branch(*part, tie(at)))).collect();
        shown.sort_by_key(|(_, part)| part.blame);
        shown.truncate(SHOWN_PARTS);
        shown.sort_by_key(|(at, _)| *at);
        let more = parts.len() - shown.len();
        Fork { shown: whole.into_iter().chain(shown.into_iter().map(|(_, part)| part)).collect(), more }
    }

    /// Shows a cause that is too far away for the drawing, at the end of the chain that leads there.
    fn add_far_cause(&self, around: &mut Neighbourhood<'c>) {
        let far = self.causes.iter().filter(|id| !self.own.contains(**id)).find_map(|id| self.bonds.definition(id));
        let Some(far) = far.filter(|_| !around.has(Blame::Cause)) else { return };
        let is_dependent = around.dependent.has(Blame::Link) && !around.needed.has(Blame::Link);
        let mut fork = if is_dependent { &mut around.dependent } else { &mut around.needed };
        while let Some(at) = fork.shown.iter().position(|branch| branch.blame == Blame::Link) {
            fork = &mut fork.shown[at].next;
        }
        // The line to the cause stands for what is left out there.
        if fork.shown.is_empty() {
            fork.more = 0;
        }
        fork.shown.insert(0, self.branch(far, "at the end of the chain".to_owned()));
    }
}
