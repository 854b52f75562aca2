//! Shows texts of the engine, which have paragraphs and nested lists. Commands in them become buttons.

use maud::{Markup, html};

use crate::session::Session;
use crate::wish::{Wish, suggestion};

/// An item of a list, with the items below it.
#[derive(Debug, PartialEq, Eq)]
struct Item<'t> {
    text: &'t str,
    below: Vec<Item<'t>>,
}

/// A paragraph and the list that follows it.
#[derive(Debug, PartialEq, Eq)]
struct Part<'t> {
    text: &'t str,
    items: Vec<Item<'t>>,
}

/// Shows a text. The first `leads` parts are sentences; the others have a title.
pub(crate) fn prose(session: &Session, text: &str, leads: usize) -> Markup {
    html! {
        @for (at, part) in parts(text).iter().enumerate() {
            @if at < leads { p { (part.text) } } @else { h3 { (part.text.trim_end_matches(':')) } }
            (list(session, &part.items))
        }
    }
}

fn list(session: &Session, items: &[Item<'_>]) -> Markup {
    html! {
        @if !items.is_empty() {
            ul { @for item in items { li { (line(session, item.text)) (list(session, &item.below)) } } }
        }
    }
}

/// A line. Some name a command and what comes of it: `pengine node online n1 -> web started on n1`.
fn line(session: &Session, text: &str) -> Markup {
    let command = text.split_once("pengine ").and_then(|(before, rest)| {
        let (command, effect) = rest.split_once(" -> ")?;
        Some((before, Wish::of_command(&format!("pengine {command}"))?, effect))
    });
    html! {
        @match command {
            Some((before, wish, effect)) => { (before) (suggestion(session, &wish)) " → " (effect) },
            None => (text),
        }
    }
}

fn parts(text: &str) -> Vec<Part<'_>> {
    let mut parts: Vec<Part<'_>> = Vec::new();
    for line in text.lines().filter(|line| !line.trim().is_empty()) {
        let content = line.trim_start();
        match (content.strip_prefix("* "), parts.last_mut()) {
            (Some(item), Some(part)) => place(&mut part.items, (line.len() - content.len()) / 2, item),
            _ => parts.push(Part { text: content, items: Vec::new() }),
        }
    }
    parts
}

/// Adds an item at a depth, from 1.
fn place<'t>(items: &mut Vec<Item<'t>>, depth: usize, text: &'t str) {
    let mut level = items;
    for _ in 1..depth {
        if level.is_empty() {
            break;
        }
        let last = level.len() - 1;
        level = &mut level[last].below;
    }
    level.push(Item { text, below: Vec::new() });
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lists_are_nested_as_in_the_text() {
        let text = "web runs.\n\nNodes:\n  * n1: 5\n    * 5: stickiness\n  * n2: 0\n";
        let item = |text, below| Item { text, below };
        let nodes = vec![item("n1: 5", vec![item("5: stickiness", vec![])]), item("n2: 0", vec![])];
        assert_eq!(parts(text), [Part { text: "web runs.", items: vec![] }, Part { text: "Nodes:", items: nodes }]);
    }
}
