//! A drawing of a service with what it depends on, and what depends on it.

mod bonds;
mod drawing;
mod neighbourhood;

use maud::{Markup, html};
use pengine::Cib;
use pengine::explain::Diagnosis;

use crate::cluster::View;
use crate::overview::Board;
use bonds::Bonds;
use neighbourhood::Neighbourhood;

/// The drawing for the service that a diagnosis is about.
pub(super) fn element(cib: &Cib, diagnosis: &Diagnosis, board: &Board, view: &View) -> Markup {
    let bonds = Bonds::read(cib);
    html! {
        @match Neighbourhood::of(&bonds, diagnosis).filter(|around| !around.is_empty()) {
            Some(around) => (drawing::element(&around, board, view)),
            None => p.empty { "It depends on no other resource, and none depends on it." },
        }
    }
}
