//! The drawing of the transition, with a column for each step.

use std::collections::HashMap;
use std::fmt::Write;

use crate::cib::Escaped;
use crate::transition::ElementKind;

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
pub(super) fn svg(steps: &[&[Placed<'_>]]) -> String {
    let rows = steps.iter().map(|step| step.len()).max().unwrap_or_default();
    let width = 2 * MARGIN + steps.len() * (WIDTH + GAP_ACROSS) - GAP_ACROSS;
    let height = 2 * MARGIN + rows * (HEIGHT + GAP_DOWN) - GAP_DOWN;
    let mut page = format!(
        "<div class=\"scroll\" id=\"drawing\" tabindex=\"0\" role=\"region\" aria-label=\"Drawing of the transition\">\n\
         <svg width=\"{width}\" height=\"{height}\" role=\"img\" \
         aria-label=\"The list below has the same actions\">\n"
    );
    let by_number: HashMap<u32, &Placed<'_>> =
        steps.iter().flat_map(|step| step.iter()).map(|at| (at.synapse.action.id, at)).collect();
    // Cards come after all lines, so that they cover them.
    for (number, step) in (1..).zip(steps) {
        let _ = write!(page, "<path class=\"line\" data-step=\"{number}\" d=\"");
        for at in *step {
            let before = at.synapse.inputs.iter().filter_map(|input| by_number.get(input));
            before.for_each(|before| line(&mut page, before, at));
        }
        page.push_str("\"/>\n");
    }
    for (number, step) in (1..).zip(steps) {
        let _ = writeln!(page, "<g data-step=\"{number}\">");
        step.iter().for_each(|at| card(&mut page, at));
        page.push_str("</g>\n");
    }
    page + "</svg>\n</div>\n"
}

/// Returns the upper left corner of an action in the drawing.
fn corner(at: &Placed<'_>) -> (usize, usize) {
    (MARGIN + at.layer * (WIDTH + GAP_ACROSS), MARGIN + at.row * (HEIGHT + GAP_DOWN))
}

/// Draws a line from an action to one that waits for it.
fn line(page: &mut String, from: &Placed<'_>, to: &Placed<'_>) {
    let ((x, y), (end_x, end_y)) = (corner(from), corner(to));
    let (x, y, end_y) = (x + WIDTH, y + HEIGHT / 2, end_y + HEIGHT / 2);
    let bend = GAP_ACROSS / 2;
    let _ = write!(page, "M{x} {y}C{} {y} {} {end_y} {end_x} {end_y}", x + bend, end_x.saturating_sub(bend));
}

/// Draws the box of an action.
fn card(page: &mut String, at: &Placed<'_>) {
    let ((x, y), action) = (corner(at), &at.synapse.action);
    let class = match action.kind {
        _ if fencing(action).is_some() => " fence",
        ElementKind::Pseudo => " pseudo",
        _ => "",
    };
    let (name, node) = (title(action), action.attribute("on_node").unwrap_or_default());
    let _ = write!(page, "<g class=\"card{class}\" transform=\"translate({x} {y})\">");
    let (short, short_node) = (shortened(&name), shortened(node));
    if short != name || short_node != node {
        let _ = write!(page, "<title>{} {}</title>", Escaped(&name), Escaped(node));
    }
    let _ =
        write!(page, "<rect width=\"{WIDTH}\" height=\"{HEIGHT}\" rx=\"6\"/><text x=\"8\" y=\"18\">{}</text>", Escaped(&short));
    let _ = writeln!(page, "<text class=\"where\" x=\"8\" y=\"34\">{}</text></g>", Escaped(&short_node));
}

fn shortened(text: &str) -> String {
    if text.chars().count() <= MAX_NAME_LENGTH {
        return text.to_owned();
    }
    text.chars().take(MAX_NAME_LENGTH - 1).chain(['…']).collect()
}
