//! The commands of `pengine` that make the same change. Each is tried on a copy first, so none is shown that does something else.

use std::collections::{BTreeMap, BTreeSet};

use pengine::agent::SecretNames;
use pengine::cib::edit::is_resource;
use pengine::cib::{EditableCib, ElementRef};
use pengine::crm_language::{
    ChangeKind, LoadMode, LoadOptions, WriteOptions, difference, load, remove, set_value, write, write_hiding,
};
use pengine::pengine_command;
use pengine_control::{Change, CibChange, NodeChange, ResourceChange};

use crate::agents;
use crate::session::Draft;

/// A longer text is of no use on a command line.
const MOST_ELEMENTS: usize = 70;

/// The commands for a change. If no short one does it, this is the command that opens an editor.
pub(super) fn of(draft: &Draft) -> Vec<String> {
    if let Some(plan) = &draft.rebalance {
        let moves = (plan.moves.len() + plan.switchovers.len()).to_string();
        return vec![pengine_command(&["resource", "rebalance", "--max-moves", &moves])];
    }
    let commands = match (&draft.change, &draft.edited) {
        (Change::Cib(CibChange::Replace { xml, .. }), Some(edited)) => EditableCib::parse(&edited.before)
            .ok()
            .zip(EditableCib::parse(xml).ok())
            .and_then(|(before, after)| between(&before, &after)),
        (change, _) => of_change(change).map(|words| vec![pengine_command(&words)]),
    };
    commands.unwrap_or_else(|| vec![pengine_command(&["configure", "edit"])])
}

fn of_change(change: &Change) -> Option<Vec<&str>> {
    Some(match change {
        Change::Node { node, change } => match change {
            NodeChange::Standby { on } => vec!["node", if *on { "standby" } else { "online" }, node],
            NodeChange::Maintenance { on } => vec!["node", "maintenance", node, if *on { "on" } else { "off" }],
            NodeChange::Fence => vec!["node", "fence", node],
            NodeChange::ConfirmOff => vec!["node", "confirm-off", node],
            _ => return None,
        },
        Change::Resource { resource, change } => {
            let (verb, node) = match change {
                ResourceChange::Start => ("start", &None),
                ResourceChange::Stop => ("stop", &None),
                ResourceChange::Restart => ("restart", &None),
                ResourceChange::Manage => ("manage", &None),
                ResourceChange::Unmanage => ("unmanage", &None),
                ResourceChange::Move { node } => ("move", node),
                ResourceChange::Ban { node } => ("ban", node),
                ResourceChange::Clear { node } => ("clear", node),
                ResourceChange::Cleanup { node } => ("cleanup", node),
            };
            ["resource", verb, resource].into_iter().chain(node.as_deref()).collect()
        }
        _ => return None,
    })
}

/// A command of `pengine configure`.
enum Command {
    /// Sets or removes the value at a path.
    Set(String, Option<String>),
    /// One command of the language, whose words need no quotes.
    Define(String),
    /// A text, the same with its secrets hidden, and whether the command would add a monitor unless it is told not to.
    Load {
        text: String,
        shown: String,
        is_bare: bool,
    },
    Delete(Vec<String>),
}

impl Command {
    fn succeeds_on(&self, cib: &mut EditableCib) -> bool {
        let provider = |name: &str| agents::catalog().usual_provider(name);
        let options = |mode| LoadOptions { provider: &provider, ..LoadOptions::new(mode) };
        match self {
            Self::Set(path, value) => set_value(cib, path, value.as_deref()).is_ok(),
            Self::Define(text) => load(cib, text, &options(LoadMode::Add)).is_ok(),
            Self::Load { text, .. } => {
                let live = cib.clone();
                let is_loaded = load(cib, text, &options(LoadMode::Update)).is_ok();
                pengine::AgentRecords::keep(&live, cib);
                pengine::KeptHolds::keep(&live, cib);
                is_loaded
            }
            Self::Delete(ids) => remove(cib, ids).is_ok(),
        }
    }

    fn text(&self, secrets: &SecretNames) -> String {
        let configure = |words: Vec<&str>| pengine_command(&[&["configure"], &words[..]].concat());
        match self {
            Self::Set(path, Some(value)) => {
                configure(vec!["set", path, &secrets.shown(path.split_once(".params.").map_or(path, |(_, name)| name), value)])
            }
            Self::Set(path, None) => configure(vec!["unset", path]),
            Self::Define(text) if text.starts_with("property ") => pengine_command(&text.split(' ').collect::<Vec<_>>()),
            Self::Define(text) => configure(text.split(' ').collect()),
            Self::Load { shown, is_bare, .. } => {
                let words = ["load", "update", "-"].into_iter().chain(is_bare.then_some("--bare"));
                format!("{} <<'END'\n{}\nEND", configure(words.collect()), shown.trim_end())
            }
            Self::Delete(ids) => configure(["delete"].into_iter().chain(ids.iter().map(String::as_str)).collect()),
        }
    }
}

/// The shortest commands that lead from one configuration to another.
fn between(before: &EditableCib, after: &EditableCib) -> Option<Vec<String>> {
    let wanted = content(after);
    let is_equal = |commands: &Vec<Command>| {
        let mut cib = before.clone();
        !commands.is_empty() && commands.iter().all(|command| command.succeeds_on(&mut cib)) && content(&cib) == wanted
    };
    let values = values(before, after);
    let (short, long) = if values.len() == 1 { (values, Vec::new()) } else { (Vec::new(), values) };
    let secrets = agents::catalog().secret_names([before.root(), after.root()]);
    let (line, text) = elements(before, after, &secrets);
    [short, line, text, long]
        .into_iter()
        .find(is_equal)
        .map(|commands| commands.iter().map(|command| command.text(&secrets)).collect())
}

/// The configuration as text, without the lists that have lost their last pair.
fn content(cib: &EditableCib) -> String {
    let mut cib = cib.clone();
    crate::document::remove_empty_lists(&mut cib);
    write(&cib, &WriteOptions::default())
}

/// The commands that set each value that differs.
fn values(before: &EditableCib, after: &EditableCib) -> Vec<Command> {
    let (old, new) = (pairs(before), pairs(after));
    let paths: BTreeSet<&String> = old.keys().chain(new.keys()).filter(|path| old.get(*path) != new.get(*path)).collect();
    let command = |path: &String| match new.get(path) {
        Some((pair, value)) if is_plain(value) && pair.starts_with("property ") => Command::Define(format!("{pair}={value}")),
        value => Command::Set(path.clone(), value.map(|(_, value)| (*value).to_owned())),
    };
    if paths.len() > MOST_ELEMENTS { Vec::new() } else { paths.into_iter().map(command).collect() }
}

/// All values by their paths. An option or default also has the beginning of the command that sets it.
fn pairs(cib: &EditableCib) -> BTreeMap<String, (String, &str)> {
    fn entry(pair: ElementRef<'_>) -> Option<(String, (String, &str))> {
        let (set, name, value) = (pair.parent()?, pair.attr("name")?, pair.attr("value")?);
        let owner = set.parent()?;
        let list = match (owner.name(), set.name()) {
            ("crm_config", _) => return Some((format!("{}.{name}", set.id()?), (format!("property {name}"), value))),
            ("rsc_defaults" | "op_defaults", _) => return Some((format!("{}.{name}", set.id()?), (String::new(), value))),
            (kind, _) if kind != "node" && !is_resource(kind) => return None,
            (_, "meta_attributes") => "meta",
            (_, "utilization") => "utilization",
            ("node", _) => "attributes",
            _ => "params",
        };
        Some((format!("{}.{list}.{name}", owner.attr("uname").or(owner.id())?), (String::new(), value)))
    }
    let all = cib.section("configuration").into_iter().flat_map(ElementRef::descendants);
    all.filter(|element| element.name() == "nvpair").filter_map(entry).collect()
}

fn is_plain(text: &str) -> bool {
    !text.contains(['"', '\'', '\\', '\n', ' ']) && !text.is_empty()
}

/// The commands that define each element that differs: as one line if that is possible, and as a text.
fn elements(before: &EditableCib, after: &EditableCib, secrets: &SecretNames) -> (Vec<Command>, Vec<Command>) {
    let changes = difference(before, after);
    if changes.len() > MOST_ELEMENTS {
        return (Vec::new(), Vec::new());
    }
    let ids = |is_removed: bool| -> Vec<String> {
        let meant = changes.iter().filter(|change| (change.kind == ChangeKind::Removed) == is_removed);
        meant.map(|change| change.element.rsplit(' ').next().unwrap_or_default().to_owned()).collect()
    };
    let (removed, defined) = (ids(true), ids(false));
    let [text, shown] = [None, Some(secrets)]
        .map(|secrets| write_hiding(after, &WriteOptions { ids: Some(&defined), ..WriteOptions::default() }, secrets));
    let line = text.replace(" \\\n\t", " ").trim_end().to_owned();
    // The short command would give a primitive without a monitor the operations that its agent advises.
    let is_bare = pengine::crm_language::leaves_unmonitored(before, after);
    let is_short = text == shown && line.split(' ').all(is_plain) && !is_bare;
    let short = (is_short && removed.is_empty()).then_some(Command::Define(line));
    let long = [
        (!defined.is_empty()).then_some(Command::Load { text, shown, is_bare }),
        (!removed.is_empty()).then_some(Command::Delete(removed)),
    ];
    (short.into_iter().collect(), long.into_iter().flatten().collect())
}
