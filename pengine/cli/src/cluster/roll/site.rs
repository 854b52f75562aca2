//! The cluster that a roll works on, and the checks before it takes a node away.

use pengine::audit::Premises;
use pengine::cib::edit::pairs_named;
use pengine::cib::{ElementRef, is_true};
use pengine::history::ActionLog;
use pengine::roll::{Proof, Request, Survey, Turn, plan, proof, with_trial};
use pengine::{Cib, base_name};
use pengine_control::NodeStatus;
use pengine_controller::verdict::IssueKind;

use super::super::machine::{Machine, Member};
use super::super::patience::{Patience, incomplete, items};
use super::super::setup::Setup;
use super::record::Leniency;
use crate::history::action_log;
use crate::live::steering::{Rest, Steering};
use crate::socket::SocketArg;
use crate::{CommandError, status};

/// The cluster and its machines.
#[derive(Debug)]
pub(super) struct Site<'a> {
    pub(super) steering: Steering,
    pub(super) socket: &'a SocketArg,
    pub(super) members: &'a [Member<'a>],
    pub(super) patience: Patience,
    /// The command line that continues the roll.
    pub(super) continuation: Vec<String>,
}

/// A node with the way to its machine.
#[derive(Debug, Clone)]
pub(super) struct Target {
    pub(super) name: String,
    address: Option<String>,
    pub(super) is_remote: bool,
}

impl Target {
    pub(super) fn machine(&self) -> Machine<'_> {
        Machine { address: self.address.as_deref() }
    }

    pub(super) fn member(&self) -> Member<'_> {
        Member { name: &self.name, machine: self.machine() }
    }

    pub(super) fn is_here(&self) -> bool {
        self.address.is_none()
    }

    pub(super) fn state<'s>(&self, nodes: &'s [NodeStatus]) -> Option<&'s NodeStatus> {
        nodes.iter().find(|node| node.name == self.name)
    }

    /// Whether it has a standby that outlasts a reboot. Any other could end while the command runs.
    pub(super) fn is_in_standby(&self, cib: &Cib) -> bool {
        let mut nodes = cib.section("nodes").into_iter().flat_map(ElementRef::children);
        let node = nodes.find(|node| node.attr("uname") == Some(&self.name));
        node.and_then(|node| pairs_named(node, "instance_attributes", "standby").next()?.attr("value")).is_some_and(is_true)
    }
}

impl Leniency {
    pub(super) fn premises(&self) -> Premises {
        self.accepted_losses.iter().fold(Premises::default(), |premises, resource| premises.accepting_loss_of(resource))
    }

    pub(super) fn survey(&self, rest: &Rest) -> Survey {
        Survey::of(&rest.cib, &rest.settings, &self.premises())
    }

    /// How a patched node can prove that it works, while these nodes are left.
    pub(super) fn proof(&self, rest: &Rest, node: &str, left: &[String]) -> Proof {
        proof(&rest.cib, &rest.settings, Request { nodes: left, last: None, premises: &self.premises(), measurements: &[] }, node)
    }
}

impl Site<'_> {
    /// The name of this machine in corosync's list.
    pub(super) fn here(&self) -> &str {
        self.members.iter().find(|member| member.machine.address.is_none()).map_or("", |member| member.name)
    }

    /// All cluster nodes and remote nodes, under the names that the cluster has for them.
    pub(super) fn targets(&self, cib: &Cib) -> Vec<Target> {
        let names = || cib.section("nodes").into_iter().flat_map(ElementRef::children).filter_map(|node| node.attr("uname"));
        let members = self.members.iter().map(|member| Target {
            name: names().find(|name| name.eq_ignore_ascii_case(member.name)).unwrap_or(member.name).to_owned(),
            address: member.machine.address.map(str::to_owned),
            is_remote: false,
        });
        let remotes = super::super::remote_nodes::addresses(cib).into_iter();
        members.chain(remotes.map(|(name, address)| Target { name, address: Some(address), is_remote: true })).collect()
    }

    /// The nodes of the daemon's cluster, if corosync's list on this machine has none of them.
    pub(super) fn nodes_of_other_cluster(&self) -> Result<Option<Vec<Target>>, CommandError> {
        let nodes = self.steering.status()?.nodes;
        let is_listed = nodes.iter().any(|node| self.members.iter().any(|member| member.name.eq_ignore_ascii_case(&node.name)));
        let target = |NodeStatus { name, .. }| Target { address: Some(name.clone()), name, is_remote: false };
        Ok((!is_listed).then(|| nodes.into_iter().map(target).collect()))
    }

    /// The node with a name. This machine needs no daemon for that, because the command or a reboot may have stopped it.
    pub(super) fn target(&self, name: &str) -> Result<Target, CommandError> {
        if name.eq_ignore_ascii_case(self.here())
            && self.steering.status().is_err_and(|error| error.status == status::DISCONNECTED)
        {
            return Ok(Target { name: name.to_owned(), address: None, is_remote: false });
        }
        let all = self.targets(&self.steering.cib()?);
        let names: Vec<&str> = all.iter().map(|target| target.name.as_str()).collect();
        let problem = || format!("there is no cluster node or remote node '{name}', only {}", names.join(", "));
        all.iter()
            .find(|target| target.name.eq_ignore_ascii_case(name))
            .cloned()
            .ok_or_else(|| CommandError::new(status::USAGE, problem()))
    }

    /// The actions of the cluster. Without them, a roll knows less about downtimes, but does the same.
    pub(super) fn log(&self, since: i64) -> ActionLog {
        action_log(self.socket, since)
    }

    /// The turns of some nodes.
    pub(super) fn plan(&self, rest: &Rest, targets: &[Target], reboots: bool, leniency: &Leniency) -> Vec<Turn> {
        self.with_request(rest, targets, reboots, leniency, |request| plan(&rest.cib, &rest.settings, request))
    }

    /// The turns of a whole roll, with the move that proves that a patched node works.
    pub(super) fn whole_plan(&self, rest: &Rest, targets: &[Target], reboots: bool, leniency: &Leniency) -> Vec<Turn> {
        self.with_request(rest, targets, reboots, leniency, |request| {
            let turns = plan(&rest.cib, &rest.settings, request);
            // A roll that is refused never makes its trial, and the obstacles are to be those of the cluster as it is.
            let is_refused = turns.iter().any(|turn| !turn.obstacles.is_empty());
            if leniency.skips_trial || is_refused { turns } else { with_trial(&rest.cib, &rest.settings, request, turns) }
        })
    }

    /// The node that runs the roll comes last if it reboots, so that the user can watch all others.
    fn with_request(
        &self,
        rest: &Rest,
        targets: &[Target],
        reboots: bool,
        leniency: &Leniency,
        planner: impl FnOnce(Request<'_>) -> Vec<Turn>,
    ) -> Vec<Turn> {
        let nodes: Vec<String> = targets.iter().map(|target| target.name.clone()).collect();
        let last = targets.iter().find(|target| reboots && target.is_here()).map(|target| target.name.as_str());
        let (premises, measurements) = (&leniency.premises(), &self.log(rest.settings.now).measurements());
        planner(Request { nodes: &nodes, last, premises, measurements })
    }

    /// Fails unless the roll is root on these machines and on this one. One that can't be reached may only be rebooting.
    pub(super) fn require_rights(&self, targets: &[Target]) -> Result<(), CommandError> {
        let others = targets.iter().filter(|target| !target.is_here()).map(Target::machine);
        Setup::of_all([Machine { address: None }].into_iter().chain(others)).map(drop)
    }

    /// Fails unless the cluster is healthy, and can do without each of these nodes in its turn.
    pub(super) fn check(&self, rest: &Rest, targets: &[Target], turns: &[Turn], leniency: &Leniency) -> Result<(), CommandError> {
        let survey = leniency.survey(rest);
        let is_accepted =
            |name: &str| survey.is_dispensable(name) || leniency.accepted_losses.iter().any(|accepted| accepted == name);
        let problems =
            rest.verdict.problems().filter(|problem| !leniency.ignores_problems && !is_accepted(base_name(problem.subject())));
        // A standby needs no fencing.
        let problems = problems.filter(|problem| !matches!(problem.what, IssueKind::Unfenceable { .. }));
        let problems = items(problems.map(|problem| self.steering.problem_text(problem)));
        let absences = items(targets.iter().filter_map(|target| self.absence(target, rest)));
        let obstacles = items(turns.iter().flat_map(Turn::obstacle_texts));
        let sections = [
            ("The cluster has problems. Fix them first, or add --force:", problems),
            ("Some nodes can't be taken out of service. You can name the others with --node:", absences),
            ("Some resources would suffer. If one may be down while its node is away, name it with --accept-loss:", obstacles),
        ];
        let found: Vec<String> =
            sections.iter().filter(|(_, items)| !items.is_empty()).map(|(heading, items)| format!("{heading}{items}")).collect();
        if found.is_empty() {
            Ok(())
        } else {
            Err(incomplete(format_args!("it is not safe to take a node out of service.\n{}", found.join("\n"))))
        }
    }

    fn absence(&self, target: &Target, rest: &Rest) -> Option<String> {
        let name = &target.name;
        if target.state(&rest.status.nodes).is_none_or(|node| !node.online) {
            return Some(format!("{name} is offline"));
        }
        self.quorum_obstacle(target).unwrap_or_else(|error| Some(format!("{name}: {}", error.message)))
    }

    /// Why corosync can't do without a machine.
    pub(super) fn quorum_obstacle(&self, target: &Target) -> Result<Option<String>, CommandError> {
        let mut setup = Setup::of(target.machine())?;
        let Some(own) = setup.number("votes-own") else { return Ok(None) };
        // A machine that has lost the quorum device doesn't count its votes, but the nodes that remain may still have them.
        if setup.has_quorum_device() && setup.number("votes-of-device").is_none_or(|votes| votes == 0) {
            let others = self.members.iter().filter(|member| member.machine.address != target.machine().address);
            let mut views = others.filter_map(|member| Setup::of(member.machine).ok());
            setup = views.find(|view| view.text("members") == setup.text("members")).unwrap_or(setup);
        }
        let (Some(total), Some(needed)) = (setup.number("votes-total"), setup.number("votes-needed")) else { return Ok(None) };
        let left = total.saturating_sub(own);
        Ok((left > 0 && left < needed).then(|| {
            format!("the cluster would lose quorum without {}: it needs {needed} votes, and {left} would be left", target.name)
        }))
    }
}
