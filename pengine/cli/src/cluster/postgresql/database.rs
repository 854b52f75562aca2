//! What all commands for PostgreSQL share: the cluster, a database in it, and the steps on its nodes.

use std::fmt::{Display, Write as _};
use std::time::Duration;

use pengine::cib::{ConfiguredResource, ElementRef};
use pengine::crm_language::quote_word;
use pengine::{Cib, base_name};
use pengine_control::{ClusterStatus, ResourceStatus, exit_status};
use pengine_controller::verdict::IssueKind;
use pengine_postgresql::Instance;
use pengine_postgresql::setup::{Facts, Step, Task};
use serde::de::DeserializeOwned;

use super::super::corosync_check::quote;
use super::super::files::new_key;
use super::super::machine::Member;
use super::super::patience::{Patience, Progress, incomplete};
use super::super::print_line;
use super::super::steps::{act, refusal};
use crate::CommandError;
use crate::live::steering::Steering;

pub(super) const AGENT: &str = "ocf:pengine:postgresql";

/// A copy takes as long as it takes. The command says what it waits for, and may be interrupted.
pub(super) const PATIENCE: Patience = Patience(Duration::from_secs(7 * 24 * 3600));

/// The cluster as it was when the command began.
#[derive(Debug)]
pub(super) struct Site<'a> {
    pub(super) members: &'a [Member<'a>],
    /// Those of all nodes, on all links.
    pub(super) addresses: Vec<String>,
    pub(super) steering: Steering,
    pub(super) status: ClusterStatus,
    pub(super) cib: Cib,
    pub(super) is_dry_run: bool,
}

#[derive(Debug)]
pub(super) struct Database<'a> {
    pub(super) site: &'a Site<'a>,
    pub(super) instance: Instance,
}

pub(super) fn new_password() -> Result<String, CommandError> {
    let mut password = String::new();
    for byte in new_key()?.into_iter().take(24) {
        // Writing to a string can't fail.
        let _ = write!(password, "{byte:02x}");
    }
    Ok(password)
}

pub(super) fn agent_of(primitive: ConfiguredResource<'_>) -> String {
    let parts = ["class", "provider", "type"].into_iter().filter_map(|name| primitive.agent_element().attr(name));
    parts.collect::<Vec<_>>().join(":")
}

/// The ids of the primitives with our agent.
pub(in crate::cluster) fn databases(cib: &Cib) -> Vec<&str> {
    let all = cib.section("resources").into_iter().flat_map(ElementRef::descendants);
    all.filter(|at| at.name() == "primitive" && agent_of(ConfiguredResource::of(*at)) == AGENT)
        .filter_map(ElementRef::id)
        .collect()
}

impl<'a> Site<'a> {
    pub(super) fn member(&self, name: &str) -> Result<Member<'a>, CommandError> {
        self.members.iter().copied().find(|member| member.name.eq_ignore_ascii_case(name)).ok_or_else(|| {
            let names: Vec<&str> = self.members.iter().map(|member| member.name).collect();
            CommandError::new(exit_status::NO_SUCH, format_args!("there is no cluster node '{name}', only {}", names.join(", ")))
        })
    }

    pub(super) fn is_online(&self, member: Member<'_>) -> bool {
        self.status.nodes.iter().any(|node| node.name == member.name && node.online)
    }

    pub(super) fn online(&self) -> impl Iterator<Item = Member<'a>> {
        self.members.iter().copied().filter(|&member| self.is_online(member))
    }

    /// The primitive with an id, or the one in the clone with that id.
    pub(super) fn primitive(&self, id: &str) -> Option<ElementRef<'_>> {
        let all = self.cib.section("resources").into_iter().flat_map(ElementRef::descendants);
        let found = all.into_iter().find(|at| ["primitive", "clone", "master"].contains(&at.name()) && at.id() == Some(id))?;
        if found.name() == "primitive" { Some(found) } else { found.child("primitive") }
    }

    pub(super) fn database(&'a self, id: &str) -> Result<Database<'a>, CommandError> {
        let missing =
            || CommandError::new(exit_status::NO_SUCH, format_args!("there is no resource '{id}'; 'pengine status' lists them"));
        let element = self.primitive(id).ok_or_else(missing)?;
        let primitive = ConfiguredResource::of(element);
        if agent_of(primitive) != AGENT {
            return Err(refusal(format_args!("{id} has the agent {}, and not {AGENT}", agent_of(primitive))));
        }
        let instance = Instance::from_parameters(element.id().unwrap_or(id), |name| primitive.parameter(name).map(str::to_owned));
        Ok(Database { site: self, instance: instance.map_err(refusal)? })
    }

    /// Says what is done, and does it unless this is a dry run.
    pub(super) fn act(&self, what: impl Display, work: impl FnOnce() -> Result<(), CommandError>) -> Result<(), CommandError> {
        act(self.is_dry_run, what, work)
    }
}

impl<'a> Database<'a> {
    pub(super) fn id(&self) -> &str {
        &self.instance.resource
    }

    pub(super) fn ask<T: DeserializeOwned>(&self, member: Member<'_>, step: Step) -> Result<T, CommandError> {
        let task = serde_json::to_vec(&Task { instance: self.instance.clone(), step }).map_err(incomplete)?;
        let own = std::env::current_exe().map_err(incomplete)?;
        let program = if member.machine.address.is_none() { quote(&own.to_string_lossy()) } else { "pengine".to_owned() };
        let output = member.machine.run(&format!("{program} postgresql on-node"), &task)?;
        let answer: Result<T, String> = serde_json::from_slice(&output).map_err(|error| {
            incomplete(format_args!("{} gives an unknown answer ({error}); upgrade pengine there", member.name))
        })?;
        answer.map_err(|reason| incomplete(format_args!("on {}: {reason}", member.name)))
    }

    pub(super) fn on_each(&self, members: impl IntoIterator<Item = Member<'a>>, step: &Step) -> Result<(), CommandError> {
        members.into_iter().try_for_each(|member| self.ask(member, step.clone()))
    }

    pub(super) fn inspect(
        &self,
        members: impl IntoIterator<Item = Member<'a>>,
    ) -> Result<Vec<(Member<'a>, Facts)>, CommandError> {
        members.into_iter().map(|member| Ok((member, self.ask(member, Step::Inspect)?))).collect()
    }

    /// Why a node can't have an instance beside a server with this version.
    pub(super) fn unfitness(&self, member: Member<'_>, facts: &Facts, version: Option<u32>) -> Option<String> {
        let (node, bindir) = (member.name, self.instance.bindir.display());
        match (facts.version, &facts.obstacle) {
            (None, _) => Some(format!("{node} has no PostgreSQL in {bindir}. Install the same version on all nodes")),
            (Some(own), _) if version.is_some_and(|version| version != own) => {
                Some(format!("{node} has another major version, {own}"))
            }
            (_, obstacle) => obstacle.as_ref().map(|obstacle| format!("on {node}: {obstacle}")),
        }
    }

    /// Why the whole cluster can't get this agent now.
    pub(super) fn cluster_obstacles(&self) -> Vec<String> {
        let site = self.site;
        let settings = pengine::Settings { now: crate::real_now(), ..pengine::Settings::default() };
        let fencing = pengine::fencing::FenceSetup::read(&site.cib, &settings);
        let offline = site.members.iter().filter(|&&member| !site.is_online(member));
        let mut obstacles: Vec<String> =
            offline.map(|member| format!("{} is not online. All nodes have to be", member.name)).collect();
        let names = site.members.iter().map(|member| member.name);
        let unfenced: Vec<&str> = names.filter(|node| !fencing.is_enabled() || fencing.is_unfenceable(node)).collect();
        if site.members.len() > 1 && !unfenced.is_empty() {
            let nodes = unfenced.join(", ");
            obstacles.push(format!(
                "{nodes} can't be fenced, so two primaries could run. First set up fencing, as the tutorial shows"
            ));
        }
        obstacles
    }

    pub(super) fn instances<'s>(&self, status: &'s ClusterStatus) -> impl Iterator<Item = &'s ResourceStatus> {
        status.resources.iter().filter(|found| base_name(&found.id) == self.id() && found.node.is_some())
    }

    pub(super) fn primary_in(&self, status: &ClusterStatus) -> Option<Member<'a>> {
        let primary =
            self.instances(status).find(|found| found.role == "Promoted" && !found.failed && found.pending.is_none())?;
        self.site.member(primary.node.as_deref()?).ok()
    }

    pub(super) fn require_primary(&self) -> Result<Member<'a>, CommandError> {
        let primary = self.primary_in(&self.site.status).filter(|&member| self.site.is_online(member));
        primary.ok_or_else(|| refusal(format_args!("{0} has no primary. 'pengine explain {0}' says why", self.id())))
    }

    /// The primitive in the crm language.
    pub(super) fn definition(&self) -> String {
        let parameters = self.instance.parameters().into_iter().map(|(name, value)| quote_word(&format!("{name}={value}")));
        // A demotion stops the server, so a failed primary needs no further restart, and keeps its vote.
        format!(
            "primitive {} {AGENT} params {} op monitor interval=2s role=Promoted timeout=12s on-fail=demote monitor-on-exit=always \
             op monitor interval=1s role=Unpromoted timeout=30s monitor-on-exit=always op start timeout=60s op stop timeout=120s \
             op promote timeout=600s op demote timeout=120s op notify timeout=90s",
            quote_word(self.id()),
            parameters.collect::<Vec<_>>().join(" ")
        )
    }

    /// Waits until there is a primary, these nodes have their copies, and their replicas can take over.
    pub(super) fn await_replicas(&self, members: &[Member<'a>]) -> Result<(), CommandError> {
        let primary = PATIENCE.wait(|| self.look_at_replicas(members))?;
        print_line(&format!("{} is ready. Its primary is on {}", self.id(), primary.name))
    }

    fn look_at_replicas(&self, members: &[Member<'a>]) -> Result<Progress<Member<'a>>, CommandError> {
        let (id, steering) = (self.id(), &self.site.steering);
        let (status, verdict) = (steering.status()?, steering.verdict()?);
        let is_awaited = |node: &str| members.iter().any(|member| member.name == node);
        for issue in verdict.problems().filter(|issue| base_name(issue.subject()) == id) {
            let has_failed = match &issue.what {
                IssueKind::Failed { failure, .. } => is_awaited(&failure.node) && failure.operation == "start",
                IssueKind::Unusable { .. } => self.instances(&status).next().is_none(),
                _ => false,
            };
            if has_failed {
                return Err(incomplete(steering.problem_text(issue)));
            }
        }
        let unfit = verdict.issues().iter().filter(|issue| issue.subject() == id).find(|issue| match &issue.what {
            IssueKind::UnfitReplica { node, .. } => is_awaited(node),
            IssueKind::NoCandidate { outdated, .. } => outdated.iter().any(|node| is_awaited(node)),
            _ => false,
        });
        let active =
            members.iter().filter(|member| self.instances(&status).any(|found| found.node.as_deref() == Some(member.name)));
        let mut copying = None;
        for (member, facts) in self.inspect(active.copied())? {
            if let Some(failure) = facts.repair_failure {
                let node = member.name;
                let next = if facts.wants_copy { "The agent keeps trying" } else { "The instance goes on with its present data" };
                return Err(incomplete(format_args!("the copy on {node} has failed: {failure}\n{next}")));
            }
            copying = copying.or(facts.wants_copy.then(|| format!("{} is getting its copy", member.name)));
        }
        let Some(primary) = self.primary_in(&status) else { return Ok(Err(format!("{id} has no primary yet"))) };
        let reason = unfit.map(|issue| steering.problem_text(issue)).or(copying);
        Ok(match reason {
            Some(reason) => Err(reason),
            None => steering.rest()?.map(|_| primary),
        })
    }
}
