//! The state of a service, group, clone or bundle in a few words.

use maud::{Markup, html};
use pengine::cib::ElementRef;
use pengine::record::Parts;

use crate::cluster::{Down, Outage};
use crate::overview::{Board, Condition, Service};

/// So many nodes are named. More are counted.
const NAMED: usize = 2;

/// How a service is, or all services of a group, clone or bundle.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum State {
    Running,
    Partly,
    Changing,
    Stopped,
    /// It should run, and doesn't.
    Down,
    /// Its instances run, but none of them is the primary.
    NoPrimary,
    Unknown,
    Failed,
}

/// A state, and where it holds.
pub(super) struct Standing<'b> {
    pub(super) state: State,
    /// The primitives.
    pub(super) parts: Vec<&'b Service>,
    nodes: Vec<&'b str>,
}

impl State {
    /// The class of its colour, a sign for those who don't see colours, and a word.
    pub(super) fn look(self) -> (&'static str, &'static str, &'static str) {
        match self {
            Self::Running => ("good", "●", "running"),
            Self::Partly => ("notable", "◐", "partly running"),
            Self::Changing => ("notable", "↻", "changing"),
            Self::Stopped => ("idle", "○", "stopped"),
            Self::Down => ("bad", "✖", "down"),
            Self::NoPrimary => ("bad", "✖", "no primary"),
            Self::Unknown => ("bad", "?", "unknown"),
            Self::Failed => ("bad", "✖", "failed"),
        }
    }

    pub(super) fn badge(self) -> Markup {
        let (class, sign, word) = self.look();
        html! { span.badge.(class) { span aria-hidden="true" { (sign) " " } (word) } }
    }
}

impl<'b> Standing<'b> {
    pub(super) fn of(definition: ElementRef<'_>, board: &'b Board, down: &Down) -> Self {
        let own = Parts::below(definition);
        let parts: Vec<&Service> = board.services.iter().filter(|service| own.have(&service.id)).collect();
        let has = |outage| parts.iter().any(|part| down.get(&part.id) == Some(&outage));
        let state = match parts.iter().filter(|part| !part.places.is_empty()).count() {
            _ if parts.iter().any(|part| part.has_failed) => State::Failed,
            _ if has(Outage::Possible) => State::Unknown,
            _ if parts.iter().any(|part| part.is_changing()) => State::Changing,
            _ if has(Outage::Certain) => State::Down,
            _ if has(Outage::OfPrimary) => State::NoPrimary,
            0 => State::Stopped,
            active if active < parts.len() => State::Partly,
            _ => State::Running,
        };
        let is_meant = |column: &usize| state != State::Unknown || board.nodes[*column].condition == Condition::Unclean;
        let mut columns: Vec<usize> = parts
            .iter()
            .filter(|part| own.is_located_by(&part.id))
            .flat_map(|part| &part.places)
            .map(|(column, _)| *column)
            .filter(is_meant)
            .collect();
        columns.sort_unstable();
        columns.dedup();
        Self { state, parts, nodes: columns.into_iter().map(|column| board.nodes[column].name.as_str()).collect() }
    }

    /// Such as "running on alice".
    pub(super) fn text(&self) -> String {
        let (_, _, word) = self.state.look();
        match self.nodes.len() {
            _ if self.state == State::NoPrimary => word.to_owned(),
            0 => word.to_owned(),
            1..=NAMED => format!("{word} on {}", self.nodes.join(", ")),
            many => format!("{word} on {many} nodes"),
        }
    }
}
