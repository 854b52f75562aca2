//! Writes the graph in the language of Graphviz (GRAPH section 12).

use std::fmt::{self, Write};

use crate::actions::meta;
use crate::model::{ActionId, OrderingKinds, SchedulerState, Task};
use crate::plan::selection::inputs::{Input, Selection};

use super::chunks::Chunks;
use super::element::{key_pieces, shown_interval, shown_task};

/// What the dot file shows.
#[derive(Debug, Clone, Copy, Default)]
pub struct DotOptions {
    /// Also show actions that are not in the transition.
    pub all_actions: bool,
    /// Show the number of each action after its name.
    pub numbers: bool,
}

/// The graph in Graphviz's language.
#[must_use]
pub fn dot(run: &SchedulerState<'_>, selection: &Selection, options: DotOptions) -> String {
    let mut text = String::new();
    // Writing into a string can't fail.
    let _ = write_dot(run, selection, options, &mut text);
    text
}

/// Writes the same text.
pub fn write_dot(run: &SchedulerState<'_>, selection: &Selection, options: DotOptions, out: &mut dyn Write) -> fmt::Result {
    let actions = || run.plan.graph.node_indices();
    let shown: Vec<bool> = actions().map(|id| style_of(run, selection, id, options).is_some()).collect();
    let edges_to = |id: ActionId| {
        let shown = &shown;
        let style = move |input: &Input| edge_style(input, shown[id.index()] && shown[input.first.index()], options);
        selection.inputs(id).iter().filter_map(move |input| Some((input.first, id, style(input)?)))
    };
    let mut named = shown.clone();
    for (first, then, _) in actions().flat_map(edges_to) {
        named[first.index()] = true;
        named[then.index()] = true;
    }
    let names = Names::of(run, &named, options)?;
    let mut out = Chunks::new(out);
    out.text.push_str(" digraph \"g\" {\n");
    for id in actions().rev() {
        let Some(style) = style_of(run, selection, id, options) else { continue };
        push_all(&mut out.text, ["\"", names.get(id), style]);
        out.pass_on()?;
    }
    for (first, then, style) in actions().rev().flat_map(edges_to) {
        push_all(&mut out.text, ["\"", names.get(first), "\" -> \"", names.get(then), style]);
        out.pass_on()?;
    }
    out.text.push_str("}\n");
    out.finish()
}

/// The names of actions, stored in one text.
struct Names {
    text: String,
    ends: Vec<usize>,
}

impl Names {
    /// Makes only the wanted names. In a cluster that has little to do, most actions don't appear.
    fn of(run: &SchedulerState<'_>, wanted: &[bool], options: DotOptions) -> Result<Self, fmt::Error> {
        let mut names = Self { text: String::new(), ends: Vec::with_capacity(wanted.len()) };
        for (id, &is_wanted) in run.plan.graph.node_indices().zip(wanted) {
            if is_wanted {
                let start = names.text.len();
                write_name(run, id, options, &mut names.text)?;
                escape_from(start, &mut names.text);
            }
            names.ends.push(names.text.len());
        }
        Ok(names)
    }

    #[inline]
    fn get(&self, id: ActionId) -> &str {
        let start = id.index().checked_sub(1).map_or(0, |before| self.ends[before]);
        &self.text[start..self.ends[id.index()]]
    }
}

/// Keeps the end of a text from closing the quotation marks around it.
fn escape_from(start: usize, text: &mut String) {
    if text.as_bytes()[start..].iter().any(|byte| matches!(byte, b'"' | b'\\')) {
        let name = text.split_off(start);
        text.push_str(&name.replace('\\', "\\\\").replace('"', "\\\""));
    }
}

/// The rest of an action's line behind its name.
macro_rules! style {
    ($style:literal, $color:literal, $font:literal) => {
        concat!("\" [ style=", $style, " color=\"", $color, "\" fontcolor=\"", $font, "\"]\n")
    };
    ($style:literal, $color:literal, font of $action:expr) => {
        if $action.pseudo { style!($style, $color, "orange") } else { style!($style, $color, "black") }
    };
}

/// Style, colour and font colour of an action; `None` if it isn't shown (GRAPH-59).
fn style_of(run: &SchedulerState<'_>, selection: &Selection, id: ActionId, options: DotOptions) -> Option<&'static str> {
    let action = &run[id];
    if selection.in_graph.get(id.index()).copied().unwrap_or(false) {
        return Some(style!("bold", "green", font of action));
    }
    if action.resource.is_some_and(|resource| !run[resource].managed) {
        return options.all_actions.then_some(style!("dashed", "red", "purple"));
    }
    if action.optional {
        return options.all_actions.then_some(style!("dashed", "blue", font of action));
    }
    Some(style!("dashed", "red", font of action))
}

/// The rest of an edge's line: bold if the transition uses it, else dashed; `None` if it isn't shown (GRAPH-60).
fn edge_style(input: &Input, both_shown: bool, options: DotOptions) -> Option<&'static str> {
    if input.used {
        return Some("\" [ style = bold]\n");
    }
    if input.kinds.is_empty() {
        return None;
    }
    let dashed = both_shown && input.kinds != OrderingKinds::LOAD || options.all_actions;
    dashed.then_some("\" [ style = dashed]\n")
}

/// Writes the name of an action: its key, its node, and its number if wanted (GRAPH-61).
fn write_name(run: &SchedulerState<'_>, id: ActionId, options: DotOptions, out: &mut String) -> fmt::Result {
    let action = &run[id];
    let host = match action.node {
        Some(node) => Some(run[node].name.as_str()),
        None if !action.pseudo => Some("<none>"),
        None => None,
    };
    let prefix = if action.task == Task::Cancel { "Cancel " } else { "" };
    let text = |name: &str| meta(run, id, name).unwrap_or_default();
    let history_name = action.resource.and_then(|resource| run[resource].history_name.as_deref());
    match (history_name, host) {
        (Some(name), _) if matches!(action.task, Task::Notify | Task::Notified) => {
            write!(out, "{prefix}{name}_{}_notify_{}_0", text("notify_key_type"), text("notify_key_operation"))?;
        }
        (Some(name), _) => write!(out, "{prefix}{name}_{}_{}", shown_task(run, id), shown_interval(run, id))?,
        (None, _) if action.task == Task::Fence => write!(out, "stonith '{}'", text("stonith_action"))?,
        (None, Some(_)) if action.resource.is_some() => {
            out.push_str(prefix);
            push_key(run, id, out);
        }
        (None, Some(_)) => out.push_str(run.cluster.tasks.name(action.task)),
        (None, None) => push_key(run, id, out),
    }
    if let Some(host) = host {
        push_all(out, [" ", host]);
    }
    if options.numbers {
        write!(out, " ({})", id.index() + 1)?;
    }
    Ok(())
}

fn push_key(run: &SchedulerState<'_>, id: ActionId, out: &mut String) {
    push_all(out, key_pieces(run, id, &mut itoa::Buffer::new()));
}

/// Adds pieces to a text. Inlined, the constant ones are copied without a call.
#[inline(always)]
fn push_all<const COUNT: usize>(out: &mut String, pieces: [&str; COUNT]) {
    for piece in &pieces {
        if !piece.is_empty() {
            out.push_str(piece);
        }
    }
}
