//! Lets a cluster change in small steps, and plans after each of them.

use pengine::cib::ElementRef;
use pengine::record::{StatusSection, remembers_failures};
use pengine::simulate::{Injections, SessionOptions, simulate};
use pengine::transition::{GraphAction, Transition};
use pengine::{Cib, Planner, Schedule, Settings, Snapshot, schedule};

/// A step of a walk.
#[derive(Debug, Clone, Copy)]
pub enum Step {
    /// The planned actions are carried out.
    CarryOut,
    /// A monitor finds that a resource failed. The number chooses one of those that run.
    ResourceFailure(usize),
    /// A node fails. The number chooses it.
    NodeFailure(usize),
    /// A node comes back. The number chooses it.
    NodeReturn(usize),
    /// An operation was done with other parameters than the configured ones. The number chooses it.
    OtherParameters(usize),
    /// The cluster loses quorum, or has it again.
    Quorum(bool),
    /// An attribute of a node is set or removed. The number chooses the node, the attribute and the value.
    Attribute(usize),
    /// The history and the failures of a resource are forgotten. The number chooses it.
    Cleanup(usize),
    /// A history or an attribute is removed, moved or renamed by hand. The number chooses it.
    Edit(usize),
    /// The clock changes by so many seconds.
    Clock(i64),
    /// A resource or a constraint is added, changed, moved or removed. The number chooses what happens, and to which one.
    Configure(usize),
}

impl Step {
    /// Returns the step for a number. More than a third of all steps carry out what is planned.
    #[must_use]
    pub fn of(number: usize) -> Self {
        let choice = number / 32;
        match number % 32 {
            0..12 => Self::CarryOut,
            12..18 => Self::ResourceFailure(choice),
            18 => Self::NodeFailure(choice),
            19 | 20 => Self::NodeReturn(choice),
            21 => Self::OtherParameters(choice),
            22 => Self::Quorum(!choice.is_multiple_of(3)),
            23..27 => Self::Attribute(choice),
            27 => Self::Cleanup(choice),
            28 => Self::Edit(choice),
            _ => Self::Clock([-70, 7, 61, 113][choice % 4]),
        }
    }

    /// Makes the step. Leaves the CIB as it is if nothing can be done.
    pub fn make(self, cib: &mut Cib, settings: &mut Settings) {
        let status = Snapshot::read(cib, settings).status();
        let node = |choice: usize| status.nodes.get(choice % status.nodes.len().max(1)).map(|node| node.name.clone());
        let mut injections = Injections::default();
        match self {
            Self::CarryOut => {}
            Self::ResourceFailure(choice) => {
                let primitives = status.primitives();
                let places = primitives.iter().flat_map(|at| at.nodes.iter().map(|node| (&at.name, &node.name)));
                let places: Vec<String> = places.map(|(name, node)| format!("{name}_monitor_10000@{node}=7")).collect();
                injections.operations.extend(choose(&places, choice));
            }
            Self::NodeFailure(choice) => injections.node_fail.extend(node(choice)),
            Self::NodeReturn(choice) => injections.node_up.extend(node(choice)),
            Self::OtherParameters(choice) => return set_other_digest(cib, choice),
            Self::Attribute(choice) => return set_attribute(cib, choice),
            Self::Cleanup(choice) => return clean_up(cib, choice),
            Self::Edit(choice) => return edit(cib, choice),
            Self::Configure(choice) => return configure(cib, choice),
            Self::Clock(seconds) => return settings.now += seconds,
            Self::Quorum(has_quorum) => {
                let root = cib.root().element_id();
                return cib.tree_mut().set(root, "have-quorum", if has_quorum { "1" } else { "0" });
            }
        }
        let execute = matches!(self, Self::CarryOut);
        let wanted = SessionOptions { process: execute, execute, injections, ..SessionOptions::default() };
        if let Ok(session) = simulate(cib.clone(), &SessionOptions { real_now: settings.now, ..wanted }) {
            *cib = session.cib;
        }
    }
}

fn set_other_digest(cib: &mut Cib, choice: usize) {
    let entries = cib.section("status").into_iter().flat_map(ElementRef::descendants);
    let entries: Vec<_> = entries.filter(|at| at.attr("op-digest").is_some()).map(ElementRef::element_id).collect();
    if let Some(entry) = choose(&entries, choice) {
        cib.tree_mut().set(entry, "op-digest", "0123");
    }
}

/// The ids of the elements in the resources section.
fn configured(cib: &Cib, names: &[&str]) -> Vec<String> {
    let elements = cib.resources().into_iter().flat_map(ElementRef::descendants);
    elements.filter(|at| names.contains(&at.name())).filter_map(ElementRef::id).map(str::to_owned).collect()
}

fn choose<T: Clone>(items: &[T], choice: usize) -> Option<T> {
    items.get(choice % items.len().max(1)).cloned()
}

fn set_attribute(cib: &mut Cib, choice: usize) {
    let resource = choose(&configured(cib, &["primitive"]), choice / 200).unwrap_or_default();
    let name = match choice % 10 {
        0 => "standby".to_owned(),
        1 => "#health-disk".to_owned(),
        2..5 => "ping".to_owned(),
        5 => format!("fail-count-{resource}#start_0"),
        _ => format!("master-{resource}"),
    };
    let mut section = StatusSection::new(cib, false);
    let Some((state, _)) = choose(&section.states(), choice / 40) else { return };
    match ["1", "50", "INFINITY"].get(choice / 10 % 4) {
        Some(value) => section.set_transient_attribute(state, &name, value),
        None => section.remove_transient_attributes(state, |at| at == name),
    }
    section.finish();
}

fn clean_up(cib: &mut Cib, choice: usize) {
    let Some(resource) = choose(&configured(cib, &["primitive"]), choice) else { return };
    let mut section = StatusSection::new(cib, false);
    for (state, _) in section.states() {
        section.remove_history(state, &resource);
        section.remove_transient_attributes(state, |attribute| remembers_failures(attribute, &resource));
    }
    section.finish();
}

fn edit(cib: &mut Cib, choice: usize) {
    let (kind, naming) = if choice.is_multiple_of(3) { ("nvpair", "name") } else { ("lrm_resource", "id") };
    let elements = cib.section("status").into_iter().flat_map(ElementRef::descendants).filter(|at| at.name() == kind);
    let elements: Vec<_> = elements.filter_map(|at| Some((at.element_id(), at.parent()?.element_id()))).collect();
    let Some(((element, list), (other, other_list))) = choose(&elements, choice / 21).zip(choose(&elements, choice / 1000))
    else {
        return;
    };
    let tree = cib.tree_mut();
    match choice % 7 {
        0 => tree.remove(element),
        1 => tree.remove(list),
        2 => tree.move_to(element, list),
        3 => tree.move_to(element, other_list),
        4 => tree.move_before(element, other),
        5 => drop(tree.duplicate(element, other_list)),
        _ => tree.set(element, naming, "unknown"),
    }
}

fn configure(cib: &mut Cib, choice: usize) {
    let resources = configured(cib, &["primitive", "group", "clone"]);
    let nodes = cib.section("nodes").into_iter().flat_map(ElementRef::children).filter_map(|node| node.attr("uname"));
    let node = choose(&nodes.collect::<Vec<_>>(), choice / 7).unwrap_or_default().to_owned();
    let (one, other) =
        (choose(&resources, choice / 12).unwrap_or_default(), choose(&resources, choice / 500).unwrap_or_default());
    let (id, score) = (format!("new-{choice}"), ["INFINITY", "-INFINITY", "50"][choice / 36 % 3]);
    let mut next = cib.clone();
    let section = |name| cib.section(name).map(ElementRef::element_id);
    let (Some(list), Some(constraints)) = (section("resources"), section("constraints")) else { return };
    let child = |list| choose(&cib.element(list).children().map(ElementRef::element_id).collect::<Vec<_>>(), choice / 12);
    let chosen = cib.element(list).descendants().find(|at| at.id() == Some(&one)).map(ElementRef::element_id);
    let tree = next.tree_mut();
    let mut set_meta = |name, value| {
        if let Some(resource) = chosen {
            let set = tree.add_child_with(resource, "meta_attributes", &[("id", &id), ("score", &choice.to_string())]);
            tree.add_child_with(set, "nvpair", &[("id", &format!("{id}-pair")), ("name", name), ("value", value)]);
        }
    };
    match choice % 12 {
        0 | 1 => set_meta("target-role", ["Stopped", "Started"][choice / 36 % 2]),
        2 => set_meta("is-managed", ["false", "true"][choice / 36 % 2]),
        3 => set_meta("priority", "5"),
        4 => drop(tree.add_child_with(list, "primitive", &[("id", &id), ("class", "ocf"), ("provider", "p"), ("type", "t")])),
        5 => drop(tree.add_child_with(
            constraints,
            "rsc_location",
            &[("id", &id), ("rsc", &one), ("node", &node), ("score", score)],
        )),
        6 => {
            let attributes = [("id", id.as_str()), ("rsc", &one), ("with-rsc", &other), ("score", score)];
            tree.add_child_with(constraints, "rsc_colocation", &attributes);
        }
        7 => drop(tree.add_child_with(constraints, "rsc_order", &[("id", &id), ("first", &one), ("then", &other)])),
        8 => child(constraints).into_iter().for_each(|constraint| tree.remove(constraint)),
        9 => chosen.into_iter().for_each(|resource| tree.remove(resource)),
        10 => chosen.into_iter().for_each(|resource| tree.move_to(resource, list)),
        _ => child(constraints).into_iter().for_each(|constraint| tree.move_to(constraint, constraints)),
    }
    cib.take_configuration_of(&next);
}

/// Plans after each step, once with a planner that remembers the earlier plans, and once without. Returns the first difference.
#[must_use]
pub fn difference_on_walk(cib: Cib, settings: &Settings, steps: impl Iterator<Item = Step>) -> Option<String> {
    partial_plans_on_walk(cib, settings, steps).err()
}

/// The same walk. Returns how many plans that change a resource were made for only a part of the cluster.
///
/// # Errors
///
/// The first difference.
pub fn partial_plans_on_walk(mut cib: Cib, settings: &Settings, steps: impl Iterator<Item = Step>) -> Result<usize, String> {
    let mut partial_plans = 0;
    let (mut planner, settings) = (Planner::default(), &mut settings.clone());
    for (at, step) in steps.enumerate() {
        let resources = configured(&cib, &["primitive", "group", "clone"]);
        let whole = schedule(&cib, settings);
        let diagnostics = whole.diagnostics().to_vec();
        let whole_graph = whole.graph();
        let expected = decisions(whole, &resources);
        let planned = planner.schedule(&mut cib, settings);
        if let Some(wrong) = planned.diagnostics().iter().find(|at| !diagnostics.contains(at)) {
            return Err(format!("before step {at}, {step:?}: only the planner says: {wrong}"));
        }
        // With the same decisions, only the numbers can differ. They do if other resources weren't read.
        partial_plans += usize::from(planned.graph() != whole_graph && !planned.summary().is_empty());
        let found = decisions(planned, &resources);
        if found != expected {
            let missing = expected.iter().filter(|action| !found.contains(action)).cloned().collect::<Vec<_>>().join("\n  ");
            let added = found.iter().filter(|action| !expected.contains(action)).cloned().collect::<Vec<_>>().join("\n  ");
            return Err(format!("before step {at}, {step:?}:\nmissing:\n  {missing}\nadded:\n  {added}"));
        }
        step.make(&mut cib, settings);
    }
    Ok(partial_plans)
}

/// The actions of a plan, its summary, the nodes of these resources, and the time of the next check.
fn decisions(schedule: Schedule<'_>, resources: &[String]) -> Vec<String> {
    let mut decisions = unnumbered(&schedule.transition());
    decisions.extend(schedule.summary().iter().map(|action| format!("{action:?}")));
    decisions.extend(resources.iter().map(|resource| format!("{resource} on {:?}", schedule.nodes_of(resource))));
    decisions.push(format!("has unmanaged resources: {}", schedule.has_unmanaged_resources()));
    decisions.push(format!("next check at {:?}", schedule.next_check()));
    decisions
}

/// The actions of a transition with what they wait for, without their numbers.
fn unnumbered(transition: &Transition) -> Vec<String> {
    let actions = transition.synapses.iter().map(|synapse| &synapse.action).chain(&transition.absent);
    let names: std::collections::BTreeMap<u32, String> = actions.map(|action| (action.id, name(action))).collect();
    let describe = |synapse: &pengine::transition::Synapse| {
        let mut inputs: Vec<&str> = synapse.inputs.iter().map(|input| names.get(input).map_or("?", String::as_str)).collect();
        inputs.sort_unstable();
        let Some(details) = &synapse.action.details else { return String::new() };
        format!("{} {} {details:?} after {inputs:?}", synapse.priority, names[&synapse.action.id])
    };
    transition.synapses.iter().map(describe).collect()
}

fn name(action: &GraphAction) -> String {
    let attributes = action.attributes.iter().filter(|(name, _)| *name != "id").map(|(name, value)| format!(" {name}={value}"));
    [action.kind.as_str().to_owned()].into_iter().chain(attributes).collect()
}
