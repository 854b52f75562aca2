//! Migrates the state that version 0.1.0 has saved. Its core was one struct, it ran transitions instead of plans, and it had no remote nodes.

use ciborium::Value;
use pengine::careful::Plan;
use pengine::transition::{Details, ElementKind, GraphAction, Synapse, Transition};
use serde::Deserialize;

use super::fields::{Fields, NO_ITEMS, at, each_item, each_value, if_some};

/// The members, the jobs, the clock and the notices stay as they are. So do the clients, because the public API had none that waited.
pub(super) fn to_format_6(state: Value) -> Option<Value> {
    Some(Fields::of(state)?.change("core", core)?.change("workers", |workers| each_value(workers, host))?.into())
}

fn core(core: Value) -> Option<Fields> {
    let mut core = Fields::of(core)?;
    let (mut timer, mut fencer, mut changes) = (core.open("timer")?, core.open("fencing")?, core.open("configuration")?);
    let members = core
        .split_off(&["node_list", "corosync"])?
        .with("online", core.take("membership")?)
        .with("details", core.take("nodes")?)
        .with("watchdogs", fencer.take("watchdogs")?)
        .with("without_quorum_since", timer.take("without_quorum_since")?)
        .with_all(core.open("shutdown")?)
        .with("lacks_remotes", false);
    let journal = core.open("requested")?.with("is_off", !core.take("keeps_inputs")?.as_bool()?).with("has_failure", false);
    let context = core
        .split_off(&["settings", "now", "document", "shared", "commands", "counters"])?
        .with("members", members)
        .with("journal", journal)
        // The core finds these out before it handles anything.
        .with("situation", Fields::default().with("is_at_rest", false).with("fencing_fails", false))
        .with("warnings", changes.take("warnings")?);
    let executor = core
        .split_off(&["transitions", "backoff", "inherited", "compared_configuration"])?
        .change("transitions", transitions)?
        .with("timer", timer);
    let fencer = fencer.change("waiters", |waiters| each_item(waiters, |entry| at(entry, 1, waiter)))?;
    let configurator = changes
        .change("current", |current| if_some(current, |current| at(current, 0, pending_change)))?
        .change("waiting", |waiting| each_item(waiting, pending_change))?
        .with("removals", each_item(core.open("removals")?.take("waiting")?, removal)?)
        .with("held", NO_ITEMS)
        .with("has_restored_inherited", true);
    Some(core.with("context", context).with("executor", executor).with("fencer", fencer).with("configurator", configurator))
}

fn host(worker: Value) -> Option<Fields> {
    // The next result of a monitor grants its extra runs.
    let monitor = |monitor| Some(Fields::of(monitor)?.with("extra_runs", 0).with("is_hurried", false));
    let worker = Fields::of(worker)?
        .change("recurring", |recurring| Fields::of(recurring)?.change("operations", |all| each_value(all, monitor)))?
        .change("started", |started| Some(Fields::of(started)?.with("unstoppable", NO_ITEMS)))?;
    Some(Fields::default().with("own", worker).with("remotes", Fields::default()).with("connections", 0))
}

fn address(request: Value) -> Fields {
    Fields::default().with("request", request)
}

fn waiter(waiter: Value) -> Option<Fields> {
    let mut waiter = Fields::of(waiter)?;
    Some(match waiter.take("Request") {
        Some(request) => waiter.with("Request", address(request)),
        None => waiter,
    })
}

fn pending_change(pending: Value) -> Option<Fields> {
    let mut pending = Fields::of(pending)?;
    let mut caller = pending.open("source")?;
    let terms =
        caller.open("details")?.split_off(&["checks", "needs_no_quorum", "key"])?.with("on_stuck_removal", "InsistIfKnown");
    let address = if_some(pending.take("request")?, |request| Some(address(request)))?;
    Some(pending.with("address", address).with("by", caller).with("terms", terms).with("stage", "Requested"))
}

fn removal(removal: Value) -> Option<Fields> {
    let mut removal = Fields::of(removal)?.change("requested", pending_change)?;
    let stopping = removal.take("stopping")?;
    // The configuration before the stops is not known. Only a removal that takes its stops back needs it, and this one doesn't.
    let original = stopping.as_array()?.first()?.clone();
    Some(removal.with("stopping", stopping).with("original", original).with("failed", NO_ITEMS))
}

fn transitions(transitions: Value) -> Option<Fields> {
    Fields::of(transitions)?
        .change("current", |current| if_some(current, runner))?
        .change("earlier", |all| each_item(all, runner))
}

/// The runner knows actions by their indices, and each synapse becomes the step with the same index.
fn runner(runner: Value) -> Option<Fields> {
    let mut runner = Fields::of(runner)?;
    let (options, synapses): (_, Vec<SavedSynapse>) = runner.take("transition")?.deserialized().ok()?;
    let transition = Transition {
        header: named(["failed-start-offset", "failed-stop-offset"], options),
        synapses: synapses.into_iter().map(Synapse::from).collect(),
        absent: Vec::new(),
    };
    Some(runner.with("plan", Value::serialized(&Plan::from(transition)).ok()?))
}

#[derive(Deserialize)]
#[serde(remote = "ElementKind")]
enum SavedKind {
    Resource,
    Pseudo,
    Cluster,
}

#[derive(Deserialize)]
struct SavedSynapse {
    priority: i32,
    inputs: Vec<u32>,
    id: u32,
    #[serde(with = "SavedKind")]
    kind: ElementKind,
    attributes: [Option<String>; 4],
    resource: [Option<String>; 5],
    details: Vec<(String, String)>,
    params: Vec<(String, String)>,
}

impl From<SavedSynapse> for Synapse {
    fn from(saved: SavedSynapse) -> Self {
        let details = Details {
            resource: Some(named(["id", "long-id", "class", "provider", "type"], saved.resource)),
            attributes: saved.details.into_iter().map(|(name, value)| (name.into(), value.into())).collect(),
            params: saved.params,
            ..Details::default()
        };
        let attributes = named(["operation", "operation_key", "on_node", "shutdown-lock"], saved.attributes);
        let action = GraphAction { kind: saved.kind, id: saved.id, attributes, details: Some(Box::new(details)) };
        Self { priority: saved.priority, action, inputs: saved.inputs }
    }
}

fn named<V: From<String>, const N: usize>(names: [&'static str; N], values: [Option<String>; N]) -> Vec<(&'static str, V)> {
    names.into_iter().zip(values).filter_map(|(name, value)| Some((name, value?.into()))).collect()
}
