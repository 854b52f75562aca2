//! What a node has to look at for each resource, and which findings prove that a start would fail.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::allowed::Allowed;
use super::gap::stamp_of;
use super::prerequisites::Prerequisites;
use super::{CANNOT_RUN, Gap, GapKind, active_on, first_instances};
use crate::agent::{
    AgentClass, AgentName, CALLER, Need, PathKind, has_need, needed_path, provided_path, usual_configurations, usual_programs,
};
use crate::analysis::fencing::WATCHDOG_AGENT;
use crate::cib::Cib;
use crate::model::{Cluster, NodeId, ResourceId, Role, SchedulerState, Settings, parameters};
use crate::read::constraints;
use crate::schedule::Snapshot;

/// What is below these directories comes and goes with running programs.
const VOLATILE: [&str; 7] = ["/run", "/var/run", "/var/lock", "/tmp", "/var/tmp", "/proc", "/sys"];
/// What is below these directories comes from packages, and no resource mounts or writes it.
const OF_THE_SYSTEM: [&str; 4] = ["/usr", "/bin", "/sbin", "/lib"];
/// How the common agents say that a program is not installed.
const MISSING_PROGRAM: [&str; 3] = ["couldn't find command", "binary not found", "program not found"];
/// The exit statuses with which `validate-all` rejects a resource. Others say that the agent doesn't know the action, or has run a monitor.
const REJECTIONS: [i32; 5] = [1, 2, 4, 5, 6];

/// A primitive that the configuration allows on a node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Check {
    /// Its id.
    pub resource: String,
    /// Its agent.
    pub agent: AgentName,
    /// Its parameters on that node.
    pub parameters: BTreeMap<String, String>,
    /// It doesn't run there, and the node could take it now.
    pub is_spare: bool,
    /// The node is in use. One in standby or maintenance, or one that shuts down, calls no agent for a check.
    pub is_in_use: bool,
    /// It is in a clone, whose instances may differ on purpose.
    pub is_cloned: bool,
    /// What can be known about its files before it starts.
    pub sight: Sight,
    stamp: String,
}

/// Which files would be there at the start of a resource only if they are there now.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Sight {
    /// The directories and links that resources provide, without a slash at their ends.
    provided: Arc<BTreeSet<String>>,
    prerequisite: Prerequisite,
}

/// What has to start on the node before a resource.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Prerequisite {
    Nothing,
    /// Only addresses, devices and known file systems.
    Known,
    /// Something that may create any file.
    Unknown,
}

/// What a look at a resource has shown.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Finding {
    /// Nothing is missing.
    Passed,
    /// A start would fail.
    Failed(Gap),
    /// The same if `validate-all` passes on another node. Some agents reject settings with which they start well.
    Doubted(Gap),
    /// It proves nothing.
    Inconclusive,
}

/// The checks of a node. Bundles bring their own files, and the daemon itself is the agent of connections and watchdogs.
#[must_use]
pub fn checks_for(cib: &Cib, settings: &Settings, node: &str) -> Vec<Check> {
    let mut run = Snapshot::read(cib, settings).run;
    constraints::read(&mut run);
    let Some(node) = run.cluster.node_named(node) else { return Vec::new() };
    let mut leaves = Vec::from_iter(first_instances(&run.cluster).into_values());
    leaves.sort_unstable();
    let (mut described, mut provided) = (Vec::new(), BTreeSet::new());
    for leaf in leaves {
        let Some(agent) = agent_of(&run.cluster, leaf) else { continue };
        let values = parameters(&mut run, leaf, Some(node));
        provided.extend(provided_path(&agent, |name| values.get(name)).map(|path| path.trim_end_matches('/').to_owned()));
        described.push((leaf, agent, values));
    }
    let (cluster, provided) = (&run.cluster, Arc::new(provided));
    let (allowed, active, prerequisite) = (Allowed::on(cluster, node), active_on(cluster, node), prerequisites_on(&run, node));
    let mut checks = Vec::new();
    for (leaf, agent, values) in described {
        let is_own =
            cluster[leaf].is_connection || agent.type_name == WATCHDOG_AGENT || agent.provider.as_deref() == Some(CALLER);
        if !is_own && allowed.has(leaf) && !cluster[cluster.outermost_of(leaf)].is_bundle() {
            checks.push(Check {
                resource: cluster[leaf].xml_id.clone(),
                agent,
                parameters: values.iter().map(|(name, value)| (name.to_string(), value.to_string())).collect(),
                is_spare: cluster[node].is_available() && !active.contains(cluster[leaf].xml_id.as_str()),
                is_in_use: cluster[node].is_available(),
                is_cloned: cluster[cluster.top_of(leaf)].is_clone(),
                sight: Sight { provided: Arc::clone(&provided), prerequisite: prerequisite(leaf) },
                stamp: stamp_of(cluster, leaf),
            });
        }
    }
    checks
}

fn agent_of(cluster: &Cluster, leaf: ResourceId) -> Option<AgentName> {
    let (resource, class) = (&cluster[leaf], AgentClass::from_name(cluster[leaf].meta("class")?)?);
    let provider = resource.meta("provider").filter(|_| class == AgentClass::Ocf).map(str::to_owned);
    Some(AgentName { class, provider, type_name: resource.meta("type")?.to_owned() })
}

/// Tells for each primitive what the node would have to start or promote first.
fn prerequisites_on(run: &SchedulerState<'_>, node: NodeId) -> impl Fn(ResourceId) -> Prerequisite + use<> {
    let cluster = &run.cluster;
    let serves = |leaf: ResourceId| !cluster.is_promotable(leaf) || cluster[leaf].role == Role::Promoted;
    let present =
        BTreeSet::from_iter(cluster[node].running.iter().filter(|&&leaf| serves(leaf)).map(|&leaf| &cluster[leaf].xml_id));
    let absent = || cluster.resources.ids().filter(|&id| cluster[id].is_primitive() && !present.contains(&cluster[id].xml_id));
    // Without an order, nothing can rely on files that another service creates. A partner may still bring a device or an address.
    let ordered = Prerequisites::of(run);
    let after_unknown = ordered.dependents(absent().filter(|&leaf| !has_known_effect(cluster, leaf)));
    let after_any = ordered.with_colocations(run).dependents(absent());
    move |leaf| match (after_unknown.contains(&leaf), after_any.contains(&leaf)) {
        (true, _) => Prerequisite::Unknown,
        (false, true) => Prerequisite::Known,
        (false, false) => Prerequisite::Nothing,
    }
}

/// Whether the start of a primitive brings no files, apart from devices and from what [`provided_path`] names.
fn has_known_effect(cluster: &Cluster, leaf: ResourceId) -> bool {
    let Some(agent) = agent_of(cluster, leaf) else { return false };
    let has = |need| has_need(&agent.type_name, need);
    provided_path(&agent, |_| Some("")).is_some()
        || has(Need::Storage) && !has(Need::Mount)
        || [Need::Address, Need::RoutesClients, Need::WatchesNetwork].into_iter().any(has)
}

impl Check {
    /// The name of the attribute that records a gap.
    #[must_use]
    pub fn attribute(&self) -> String {
        format!("{CANNOT_RUN}{}", self.resource)
    }

    /// Its value.
    #[must_use]
    pub fn record(&self, gap: &Gap) -> String {
        gap.record(&self.stamp)
    }

    /// Whether a value of that attribute is about the present parameters, and has a gap of this kind.
    #[must_use]
    pub fn is_record_of(&self, record: &str, kind: GapKind) -> bool {
        Gap::of_record(record, &self.stamp).is_some_and(|gap| gap.kind == kind)
    }

    /// A text that is the same on all nodes, and changes with the agent and the parameters.
    #[must_use]
    pub fn stamp(&self) -> &str {
        &self.stamp
    }

    /// The paths in the parameters that have to exist now.
    pub fn paths(&self) -> impl Iterator<Item = (PathKind, &str)> {
        let named = self.parameters.iter().filter_map(|(name, value)| Some((needed_path(&self.agent, name)?, value.as_str())));
        named.filter(|(_, path)| self.sight.reaches(path))
    }

    /// The places of which one must have the service's program, unless a parameter names it.
    #[must_use]
    pub fn usual_programs(&self) -> &'static [&'static str] {
        let is_named = self.parameters.keys().any(|name| needed_path(&self.agent, name) == Some(PathKind::Program));
        if is_named { &[] } else { usual_programs(&self.agent) }
    }

    /// The configuration files that should be the same on all nodes that have them.
    #[must_use]
    pub fn configuration_files(&self) -> Vec<&str> {
        let is_configuration = |name: &str| needed_path(&self.agent, name) == Some(PathKind::Configuration);
        let mut files =
            Vec::from_iter(self.parameters.iter().filter(|(name, _)| is_configuration(name)).map(|(_, path)| &**path));
        if files.is_empty() {
            files.extend(usual_configurations(&self.agent).map(|path| -> &str { path }));
        }
        files.retain(|path| !self.is_cloned && is_plain(path) && !self.sight.is_provided(path));
        files
    }

    /// Whether to call `validate-all`. The agents of clones would ask for meta-attributes that only a planned start has.
    ///
    /// Some agents create directories in it. Where another resource is to put a link or a file system, that would make its start fail.
    #[must_use]
    pub fn is_validated(&self) -> bool {
        let names_provided_path =
            self.parameters.values().flat_map(|value| paths_in(value)).any(|path| self.sight.is_provided(path));
        let may_do_harm = names_provided_path || self.sight.prerequisite == Prerequisite::Unknown;
        self.agent.class == AgentClass::Ocf && !self.is_cloned && !may_do_harm
    }

    /// What `validate-all` has shown. A web server rejects its configuration while its address or its file system is on another node,
    /// so then only a missing program counts.
    #[must_use]
    pub fn validation(&self, exit_status: i32, reason: &str) -> Finding {
        if exit_status == 0 {
            return Finding::Passed;
        }
        if exit_status == Gap::EXIT_STATUS && MISSING_PROGRAM.iter().any(|words| reason.contains(words)) {
            let is_certain = paths_in(reason).all(|path| self.sight.reaches(path));
            return if is_certain { Finding::Failed(Gap::new(GapKind::Software, reason)) } else { Finding::Inconclusive };
        }
        let needs_mount = paths_in(reason).any(|path| self.sight.is_provided(path));
        if REJECTIONS.contains(&exit_status) && self.sight.prerequisite == Prerequisite::Nothing && !needs_mount {
            let reason = if reason.is_empty() { format!("exit status {exit_status}") } else { reason.to_owned() };
            return Finding::Doubted(Gap::new(GapKind::Rejected, reason));
        }
        Finding::Inconclusive
    }
}

impl Sight {
    /// Whether a path that is missing now would be missing at the start, too.
    #[must_use]
    pub fn reaches(&self, path: &str) -> bool {
        let is_below_any = |directories: &[&str]| directories.iter().any(|directory| is_below(path, directory));
        let is_settled = match self.prerequisite {
            Prerequisite::Nothing => true,
            Prerequisite::Known => !is_below(path, "/dev"),
            Prerequisite::Unknown => is_below_any(&OF_THE_SYSTEM),
        };
        is_settled && is_plain(path) && !is_below_any(&VOLATILE) && !self.is_provided(path)
    }

    /// The same for a service whose own start mounts these directories.
    #[must_use]
    pub fn with_mounts(mut self, directories: impl IntoIterator<Item = String>) -> Self {
        for directory in directories {
            Arc::make_mut(&mut self.provided).insert(directory.trim_end_matches('/').to_owned());
        }
        self
    }

    /// The same for a service whose own start first runs other programs.
    #[must_use]
    pub fn after_other_programs(self) -> Self {
        Self { prerequisite: Prerequisite::Unknown, ..self }
    }

    /// Agents create their mount points, so the directories above one count, too.
    fn is_provided(&self, path: &str) -> bool {
        let path = path.trim_end_matches('/');
        let mut above = path.match_indices('/').skip(1).map(|(end, _)| &path[..end]).chain([path]);
        above.any(|directory| self.provided.contains(directory))
            || self.provided.range(format!("{path}/")..).next().is_some_and(|next| is_below(next, path))
    }
}

fn is_below(path: &str, directory: &str) -> bool {
    path.strip_prefix(directory).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

/// Whether a value is one local path, and no share, pattern, list or command line.
fn is_plain(value: &str) -> bool {
    value.starts_with('/') && !value.contains("//") && !value.contains("/..") && !value.contains([' ', ',', '*', '?', '$', '%'])
}

fn paths_in(text: &str) -> impl Iterator<Item = &str> {
    text.split([' ', '=', ',', ':', '\'', '"']).filter(|word| word.starts_with('/'))
}
