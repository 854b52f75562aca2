//! Writes the graph in the language of Graphviz (GRAPH section 12).

use std::fmt::{self, Write};

use crate::actions::meta;
use crate::model::{ActionId, OrderingKinds, SchedulerState, Task};
use crate::plan::selection::inputs::{Input, Selection};

use super::element::{action_key, shown_interval, shown_task};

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
    let mut text = String::from(" digraph \"g\" {\n");
    let newest_first = || (0..run.plan.graph.node_count()).rev().map(ActionId::new);
    let names = Names::of(run, options);
    let mut shown = vec![false; run.plan.graph.node_count()];
    for id in newest_first() {
        if let Some((style, color, font)) = style_of(run, selection, id, options) {
            shown[id.index()] = true;
            let name = names.get(id);
            text.extend(["\"", name, "\" [ style=", style, " color=\"", color, "\" fontcolor=\"", font, "\"]\n"]);
        }
    }
    for id in newest_first() {
        for input in selection.inputs(id) {
            let both_shown = shown[id.index()] && shown[input.first.index()];
            if let Some(style) = edge_style(input, both_shown, options) {
                text.extend(["\"", names.get(input.first), "\" -> \"", names.get(id), "\" [ style = ", style, "]\n"]);
            }
        }
    }
    text.push_str("}\n");
    text
}

/// The names of all actions, stored in one text.
struct Names {
    text: String,
    ends: Vec<usize>,
}

impl Names {
    fn of(run: &SchedulerState<'_>, options: DotOptions) -> Self {
        let mut names = Self { text: String::new(), ends: Vec::with_capacity(run.plan.graph.node_count()) };
        for id in run.plan.graph.node_indices() {
            // Writing into a string can't fail.
            let _ = write_name(run, id, options, &mut names.text);
            names.ends.push(names.text.len());
        }
        names
    }

    fn get(&self, id: ActionId) -> &str {
        let start = id.index().checked_sub(1).map_or(0, |before| self.ends[before]);
        &self.text[start..self.ends[id.index()]]
    }
}

/// Style, colour and font colour of an action; `None` if it isn't shown (GRAPH-59).
fn style_of(
    run: &SchedulerState<'_>,
    selection: &Selection,
    id: ActionId,
    options: DotOptions,
) -> Option<(&'static str, &'static str, &'static str)> {
    let action = &run[id];
    let font = if action.pseudo { "orange" } else { "black" };
    if selection.in_graph.get(id.index()).copied().unwrap_or(false) {
        return Some(("bold", "green", font));
    }
    if action.resource.is_some_and(|resource| !run[resource].managed) {
        return options.all_actions.then_some(("dashed", "red", "purple"));
    }
    if action.optional {
        return options.all_actions.then_some(("dashed", "blue", font));
    }
    Some(("dashed", "red", font))
}

/// The style of an edge: bold if the transition uses it, else dashed; `None` if it isn't shown (GRAPH-60).
fn edge_style(input: &Input, both_shown: bool, options: DotOptions) -> Option<&'static str> {
    if input.used {
        return Some("bold");
    }
    if input.kinds.is_empty() {
        return None;
    }
    let dashed = both_shown && input.kinds != OrderingKinds::LOAD || options.all_actions;
    dashed.then_some("dashed")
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
        (None, Some(_)) if action.resource.is_some() => out.extend([prefix, &action_key(run, id)]),
        (None, Some(_)) => out.push_str(run.cluster.tasks.name(action.task)),
        (None, None) => out.push_str(&action_key(run, id)),
    }
    if let Some(host) = host {
        out.extend([" ", host]);
    }
    if options.numbers {
        write!(out, " ({})", id.index() + 1)?;
    }
    Ok(())
}
