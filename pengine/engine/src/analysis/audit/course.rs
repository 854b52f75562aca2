//! What a cluster does until it is stable, step by step, with agents that succeed.

use std::collections::{BTreeMap, BTreeSet};

use super::environment::Environment;
use super::faults::set_everywhere;
use super::mishaps::{Broken, Mishaps, ResourceFailure};
use super::old_histories::drop_instance_numbers;
use super::premises::{Premises, has_live_state};
use super::services::{Services, leaves, service_of};
use super::stability::{End, Observer, run_observed, run_until_stable};
use crate::actions::digest::{digest_of, parameter_set};
use crate::analysis::outcome::{Act, State, Step};
use crate::analysis::simulate::{Event, Injections, ORIGIN, SimulateError, inject};
use crate::cib::{Cib, ElementRef, is_true};
use crate::model::{ActionKey, Cluster, Role, Settings};
use crate::read::history::matching::base_name;
use crate::schedule::{Configuration, Snapshot};
use crate::transition::{ActionWork, ExecutableAction};

/// What happens to a cluster before it plans.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Events {
    /// The changes of its state. A remote node that fails or goes down stays off, and the connection to it breaks.
    pub injections: Injections,
    /// The running resources that fail.
    pub resource_failures: Vec<ResourceFailure>,
    /// Operations that fail when the cluster calls them: `RESOURCE_TASK_INTERVAL@NODE=STATUS`.
    pub failures: Vec<String>,
    /// What is known beyond the CIB, such as the votes.
    pub premises: Premises,
    /// A CIB without histories gets no nodes online and no tickets, as it otherwise does.
    pub(crate) takes_state_as_it_is: bool,
}

impl Events {
    /// Whether the state changes before the cluster plans.
    pub(crate) fn change_state(&self) -> bool {
        self.injections != Injections::default() || !self.resource_failures.is_empty()
    }
}

/// The nodes of each service, with its role there.
pub type Places = BTreeMap<String, BTreeMap<String, Role>>;

/// The way of a cluster to its stable state.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Course {
    /// The actions in their order.
    pub steps: Vec<Step>,
    /// Where the services are at the end.
    pub places: Places,
    /// The services that may still be active at the end, with their nodes, although they serve nobody. Their stop has failed or is not
    /// allowed, or the node isn't fenced.
    pub remnants: BTreeSet<(String, String)>,
    /// The nodes that are online at the end, each with whether it is in standby.
    pub online: BTreeMap<String, bool>,
    /// Whether there is quorum at the end.
    pub has_quorum: bool,
    /// The containers of bundle nodes that are active at the end, with their hosts.
    pub containers: BTreeSet<(String, String)>,
    /// The primitives that have failed and that the cluster doesn't recover, with their nodes. It may take them for healthy.
    pub(crate) unrecovered: Vec<(String, String)>,
    /// Where the services were at first.
    pub(crate) first_places: Places,
    /// The fence devices.
    pub(crate) devices: BTreeSet<String>,
    /// The nodes that wait for a fencing that nobody can carry out.
    pub(crate) unfenced: BTreeSet<String>,
    /// The services that are unmanaged or blocked at the end, on any node.
    pub(crate) unmanaged: BTreeSet<String>,
    pub(crate) swapping: BTreeSet<String>,
    pub(crate) is_settled: bool,
    /// There was nothing to do, and the quorum has stayed.
    pub(crate) is_unchanged: bool,
}

/// Says which actions never end, by their subjects and nodes.
pub type Hold<'h> = &'h dyn Fn(Act, &str, &str) -> bool;

/// A cluster directly after some events.
#[derive(Debug)]
pub(crate) struct Start {
    pub cib: Cib,
    /// The state before the events.
    pub state: State,
    environment: Environment,
    mishaps: Mishaps,
}

impl Start {
    /// Lets the events happen. A configuration without live state has its first start before them.
    pub fn of(mut cib: Cib, settings: &Settings, events: &Events) -> Result<Self, SimulateError> {
        drop_instance_numbers(&mut cib, settings);
        super::treat_heartbeat_scripts_as_lsb(&mut cib);
        let is_new = !has_live_state(&cib) && !events.takes_state_as_it_is;
        if is_new {
            events.premises.apply(&mut cib, settings)?;
        }
        let snapshot = Snapshot::read(&cib, settings);
        let state = State::in_cluster(&cib, &snapshot.run.cluster);
        let (mut environment, _) = Environment::of_snapshot(snapshot, &known_facts(&cib, events));
        let mut mishaps = Mishaps::as_given(events);
        if events.change_state() {
            if is_new {
                let configuration = Configuration::read(&cib, settings);
                let Ok((stable, _)) = run_until_stable(&mut cib, settings, &configuration, &environment, &[]);
                environment.locks = stable.locks;
            }
            let cluster = Snapshot::read(&cib, settings).run.cluster;
            mishaps = Mishaps::of(events, &cluster)?;
            inject(&mut cib, &cluster, &mishaps.injections, settings.now)?;
            set_everywhere(&mut cib, &cluster, &mishaps.attributes)?;
            environment.count_votes(&mut cib);
        }
        add_digests(&mut cib, settings);
        Ok(Self { cib, state, environment, mishaps })
    }

    /// The events as the cluster has seen them.
    pub fn injections(&self) -> &Injections {
        &self.mishaps.injections
    }

    /// What the cluster does from here, and the CIB at the end of that.
    pub fn run(&self, settings: &Settings, hold: Option<Hold<'_>>) -> (Course, Cib) {
        let (mut cib, mut recorder) = (self.cib.clone(), Recorder { course: None, surplus: Vec::new(), hold });
        let configuration = Configuration::read(&cib, settings);
        let Ok((stable, services)) =
            run_observed(&mut cib, settings, &configuration, &self.environment, &self.mishaps.failures, &mut recorder);
        let (mut places, is_settled) = (services.into_places(), stable.end == End::Settled);
        let has_same_quorum = cib.root().attr("have-quorum") == self.cib.root().attr("have-quorum");
        let has_steps = recorder.course.as_ref().is_some_and(|course| !course.steps.is_empty());
        for (service, node, role) in recorder.surplus {
            places.entry(service).or_default().entry(node).or_insert(role);
        }
        let mut unrecovered = Vec::new();
        for Broken { primitive, service, node } in &self.mishaps.broken {
            if !stable.has_recovered(service, node) {
                if let Some(nodes) = places.get_mut(service) {
                    nodes.remove(node);
                }
                unrecovered.push((primitive.clone(), node.clone()));
            }
        }
        let mut course = recorder.course.unwrap_or_default();
        course.online.retain(|node, _| !self.mishaps.off.contains(node));
        (
            Course {
                places,
                unrecovered,
                is_settled,
                is_unchanged: is_settled && stable.rounds == 0 && !self.environment.has_pending && has_same_quorum && !has_steps,
                unfenced: stable.unfenced,
                swapping: stable.swapping,
                ..course
            },
            cib,
        )
    }
}

/// What the simulated surroundings must leave as it is: quorum that an event grants, and promotion scores in the configuration, which no
/// stop removes.
pub(super) fn known_facts(cib: &Cib, events: &Events) -> Premises {
    let has_quorum = events.injections.quorum.as_deref().is_some_and(is_true);
    let mut premises = if has_quorum { events.premises.clone().quorum(1) } else { events.premises.clone() };
    for node in cib.section("nodes").into_iter().flat_map(ElementRef::children) {
        let pairs = node.descendants().filter_map(|pair| pair.attr("name").zip(pair.attr("value")));
        for (name, value) in pairs.filter(|(name, _)| name.starts_with("master-")) {
            premises = premises.attribute(node.attr("uname"), name, value);
        }
    }
    premises
}

/// Gives injected results the digests of their parameters. The scheduler forgets a failure that has none (ACT-41).
fn add_digests(cib: &mut Cib, settings: &Settings) {
    let lacks_digest = |at: &ElementRef<'_>| {
        at.name() == "lrm_rsc_op" && at.attr("op-digest").is_none() && at.attr("crm-debug-origin") == Some(ORIGIN)
    };
    if !cib.section("status").into_iter().flat_map(ElementRef::descendants).any(|at| lacks_digest(&at)) {
        return;
    }
    let mut run = Snapshot::read(cib, settings).run;
    let entries = run.cib.root().descendants().filter(lacks_digest);
    let digest = |entry: ElementRef<'_>| {
        let (leaf, node) = (run.cluster.find(entry.parent()?.id()?)?, run.cluster.node_named(entry.attr("on_node")?)?);
        let key = ActionKey::recurring(run.cluster.tasks.task(entry.attr("operation")?), entry.attr("interval")?.parse().ok()?);
        Some((entry.element_id(), digest_of(&parameter_set(&mut run, leaf, node, key).parameters)))
    };
    let digests: Vec<_> = entries.collect::<Vec<_>>().into_iter().filter_map(digest).collect();
    digests.iter().for_each(|(entry, digest)| cib.tree_mut().set(*entry, "op-digest", digest));
}

fn devices_of(cluster: &Cluster) -> impl Iterator<Item = &str> {
    cluster.resources.iter().filter(|(_, resource)| resource.fencing_device).map(|(_, device)| device.xml_id.as_str())
}

struct Recorder<'h> {
    course: Option<Course>,
    /// The instances that are active although their clones have no room for them. If they are unmanaged, they stay.
    surplus: Vec<(String, String, Role)>,
    hold: Option<Hold<'h>>,
}

impl Observer for Recorder<'_> {
    fn state(&mut self, cluster: &Cluster) {
        let first = || Course {
            first_places: Services::in_cluster(cluster).into_places(),
            devices: devices_of(cluster).map(str::to_owned).collect(),
            ..Course::default()
        };
        let course = self.course.get_or_insert_with(first);
        let online = cluster.nodes.iter().map(|(_, node)| node).filter(|node| node.online);
        course.online = online.map(|node| (node.name.clone(), node.standby)).collect();
        course.has_quorum = cluster.has_quorum;
        let bundle_nodes = cluster.nodes.iter().map(|(node, _)| node).filter(|&node| cluster.is_bundle_node(node));
        course.containers = bundle_nodes
            .filter_map(|node| cluster.launcher_of(node))
            .flat_map(|container| cluster[container].active_on.iter().map(move |&host| (container, host)))
            .map(|(container, host)| (cluster[container].xml_id.to_string(), cluster[host].name.clone()))
            .collect();
        let unmanaged = leaves(cluster).filter(|&leaf| !cluster[leaf].managed);
        course.unmanaged = unmanaged.map(|leaf| service_of(cluster, leaf).to_owned()).collect();
        let clones = cluster.top.iter().filter(|&&top| cluster[top].is_clone() && !cluster[top].removed);
        let surplus = clones.flat_map(|&clone| cluster.leaves(clone)).filter(|&leaf| cluster[leaf].removed);
        self.surplus = surplus
            .flat_map(|leaf| cluster[leaf].active_on.iter().filter(|&&node| cluster[node].online).map(move |&node| (leaf, node)))
            .map(|(leaf, node)| (service_of(cluster, leaf).to_owned(), cluster[node].name.clone(), cluster[leaf].role))
            .collect();
        let active = leaves(cluster).flat_map(|leaf| cluster[leaf].active_on.iter().map(move |&node| (leaf, node)));
        let remnants = active.filter(|&(leaf, node)| cluster[leaf].failed || cluster[node].unclean);
        course.remnants =
            remnants.map(|(leaf, node)| (service_of(cluster, leaf).to_owned(), cluster[node].name.clone())).collect();
    }

    fn events(&mut self, cluster: &Cluster, events: &[Event]) {
        let devices: BTreeSet<&str> = devices_of(cluster).collect();
        let step = |(at, event): (usize, &Event)| {
            let (act, subject, node) = match event {
                Event::Resource { name, operation, node, .. } => (Act::of_operation(operation)?, base_name(name), node),
                Event::Fenced { node, action } => (Act::of_fencing(action), node.as_str(), node),
                _ => return None,
            };
            let is_of_device = matches!(event, Event::Resource { .. }) && devices.contains(subject);
            let has_succeeded = !matches!(events.get(at + 1), Some(Event::Pretended { .. }));
            Some(Step { subject: subject.to_owned(), act, node: node.to_string(), is_of_device, has_succeeded })
        };
        self.course.get_or_insert_default().steps.extend(events.iter().enumerate().filter_map(step));
    }

    fn holds_back(&self, cluster: &Cluster, action: &ExecutableAction) -> bool {
        let (Some(hold), Some(node)) = (self.hold, action.node.map(|node| cluster[node].name.as_str())) else { return false };
        match (&action.work, action.resource) {
            (ActionWork::Fence(word), _) => hold(Act::of_fencing(word), node, node),
            (ActionWork::Agent(_), Some(leaf)) => {
                Act::of_operation(cluster.tasks.name(action.task)).is_some_and(|act| hold(act, service_of(cluster, leaf), node))
            }
            _ => false,
        }
    }
}
