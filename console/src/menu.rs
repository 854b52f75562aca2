//! A button that opens a list of actions. It works without scripts.

use maud::{Markup, html};

use crate::icons::icon;

/// Whether a control is the one that a page puts forward.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Rank {
    Main,
    Other,
}

pub(crate) fn menu(text: &str, rank: Rank, items: &Markup) -> Markup {
    html! { details.menu { summary.button.main[rank == Rank::Main] { (text) (icon("chevron-down")) } div.items { (items) } } }
}
