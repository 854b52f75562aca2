//! The drawing of the transition, with a column for each step.

use std::collections::HashMap;

use maud::{Markup, html};

use super::layers::Placed;
use super::steps::{fencing, title};

const WIDTH: usize = 210;
const HEIGHT: usize = 42;
const GAP_ACROSS: usize = 60;
const GAP_DOWN: usize = 16;
const MARGIN: usize = 10;
/// The drawing shortens longer names. The list of the steps shows them in full.
const MAX_NAME_LENGTH: usize = 27;

/// Draws the actions of each step, which are sorted by step and row.
pub(super) fn svg(steps: &[&[Placed<'_>]]) -> Markup {
    let rows = steps.iter().map(|step| step.len()).max().unwrap_or_default();
    let width = 2 * MARGIN + steps.len() * (WIDTH + GAP_ACROSS) - GAP_ACROSS;
    let height = 2 * MARGIN + rows * (HEIGHT + GAP_DOWN) - GAP_DOWN;
    let by_number: HashMap<u32, &Placed<'_>> = steps.iter().copied().flatten().map(|placed| (placed.action.id, placed)).collect();
    let lines_into = |step: &[Placed<'_>]| -> String {
        let ends = step.iter().flat_map(|to| to.inputs.iter().map(move |input| (input, to)));
        ends.filter_map(|(input, to)| Some(line(by_number.get(input)?, to))).collect()
    };
    html! {
        div.scroll #drawing tabindex="0" role="region" aria-label="Drawing of the transition" {
            svg width=(width) height=(height) role="img" aria-label="The list below has the same actions" {
                // Cards come after all lines, so that they cover them.
                @for (number, step) in (1_usize..).zip(steps) { path.line data-step=(number) d=(lines_into(step)) {} }
                @for (number, step) in (1_usize..).zip(steps) { g data-step=(number) { @for placed in *step { (card(placed)) } } }
            }
        }
    }
}

/// Returns the upper left corner of an action in the drawing.
fn corner(placed: &Placed<'_>) -> (usize, usize) {
    (MARGIN + placed.layer * (WIDTH + GAP_ACROSS), MARGIN + placed.row * (HEIGHT + GAP_DOWN))
}

/// The path from an action to one that waits for it.
fn line(from: &Placed<'_>, to: &Placed<'_>) -> String {
    let ((x, y), (end_x, end_y)) = (corner(from), corner(to));
    let (x, y, end_y) = (x + WIDTH, y + HEIGHT / 2, end_y + HEIGHT / 2);
    let bend = GAP_ACROSS / 2;
    format!("M{x} {y}C{} {y} {} {end_y} {end_x} {end_y}", x + bend, end_x.saturating_sub(bend))
}

/// Draws the box of an action.
fn card(placed: &Placed<'_>) -> Markup {
    let ((x, y), action) = (corner(placed), placed.action);
    let (name, node) = (title(action), action.attribute("on_node").unwrap_or_default());
    let (short, short_node) = (shortened(&name), shortened(node));
    html! {
        g.card.fence[fencing(action).is_some()] transform={ "translate(" (x) " " (y) ")" } {
            @if short != name || short_node != node { title { (name) " " (node) } }
            rect width=(WIDTH) height=(HEIGHT) rx="6" {}
            text x="8" y="18" { (short) }
            text class="where" x="8" y="34" { (short_node) }
        }
    }
}

fn shortened(text: &str) -> String {
    if text.chars().count() <= MAX_NAME_LENGTH {
        return text.to_owned();
    }
    text.chars().take(MAX_NAME_LENGTH - 1).chain(['…']).collect()
}
