//! `pengine cluster stop` and `start`: take the whole cluster down and up.
//!
//! If the nodes just left one by one, each would hand its resources to the next, and the last ones would lose quorum. So all resources
//! stop first, and they stay stopped until all nodes are back.

use std::collections::BTreeSet;
use std::time::Duration;

use clap::Args;
use pengine_control::{ClusterStatus, NodeStatus};
use pengine_controller::verdict::{Hold, short_list};
use pengine_host::duration::parse_duration;

use super::super::CommandError;
use super::super::live::steering::{Steering, confirm};
use super::super::output::print_warning;
use super::machine::Member;
use super::patience::{Patience, incomplete, items};
use super::print_line;
use super::setup::Setup;
use super::units::{QUORUM_DEVICE_UNIT, systemctl_on};

#[derive(Debug, Args)]
pub(super) struct StopArgs {
    /// Don't ask for confirmation
    #[arg(long)]
    yes: bool,
    /// How long the resources may take to stop
    #[arg(long, value_name = "TIME", value_parser = parse_duration, default_value = "30min")]
    timeout: Duration,
}

#[derive(Debug, Args)]
pub(super) struct StartArgs {
    /// How long the nodes may take to join, and the resources to start
    #[arg(long, value_name = "TIME", value_parser = parse_duration, default_value = "30min")]
    timeout: Duration,
}

/// The machines of a cluster.
struct Machines<'a> {
    reached: Vec<(Member<'a>, Setup)>,
    /// The others, each with the reason.
    absent: Vec<(&'a str, String)>,
}

impl<'a> Machines<'a> {
    fn find(members: &[Member<'a>]) -> Result<Self, CommandError> {
        let mut machines = Self { reached: Vec::new(), absent: Vec::new() };
        for (member, setup) in members.iter().zip(Setup::of_all(members.iter().map(|member| member.machine))?) {
            match setup {
                Ok(setup) => machines.reached.push((*member, setup)),
                Err(error) => machines.absent.push((member.name, error.message)),
            }
        }
        Ok(machines)
    }

    fn names(&self) -> String {
        short_list(self.reached.iter().map(|(member, _)| member.name))
    }

    fn runs_here(&self) -> bool {
        self.reached.iter().any(|(member, setup)| member.machine.address.is_none() && setup.is_active("pengined"))
    }

    /// Fails for the machines that can't be reached, unless the cluster knows that they are off.
    fn require_all(&self, status: Option<&ClusterStatus>, advice: &str) -> Result<(), CommandError> {
        let is_off = |name: &str| {
            let is_meant = |node: &NodeStatus| node.name.eq_ignore_ascii_case(name) && !node.online && !node.unclean;
            status.is_some_and(|status| status.have_quorum && status.nodes.iter().any(is_meant))
        };
        let needed =
            items(self.absent.iter().filter(|(name, _)| !is_off(name)).map(|(name, reason)| format!("{name}: {reason}")));
        if needed.is_empty() {
            return Ok(());
        }
        Err(incomplete(format_args!("nothing was changed, because some nodes can't be reached:{needed}\n{advice}")))
    }

    /// Gives a command to systemd on all machines at once.
    fn systemctl(&self, verb: &str, unit: &str) -> Result<(), CommandError> {
        let concerned = self.reached.iter().filter(|(_, setup)| match unit {
            "corosync" => !setup.has_option("--standalone"),
            QUORUM_DEVICE_UNIT => setup.has_quorum_device() && setup.is_installed(unit),
            _ => true,
        });
        std::thread::scope(|scope| {
            let calls: Vec<_> = concerned.map(|(member, _)| scope.spawn(|| systemctl_on(*member, verb, unit))).collect();
            calls.into_iter().try_for_each(|call| call.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)))
        })
    }
}

impl StopArgs {
    pub(super) fn run(&self, members: &[Member<'_>], steering: &Steering, is_dry_run: bool) -> Result<(), CommandError> {
        let machines = Machines::find(members)?;
        let status = machines.runs_here().then(|| steering.status()).transpose()?;
        machines.require_all(status.as_ref(), "They would go on alone, or be fenced when the cluster starts again.")?;
        let elsewhere = machines.reached.iter().find(|(_, setup)| setup.is_active("pengined"));
        match (&status, elsewhere) {
            (Some(status), _) => refuse_unmanaged(status)?,
            (None, Some((member, _))) => {
                let name = member.name;
                return Err(incomplete(format_args!(
                    "nothing was changed, because pengined isn't running here; run this command on {name}"
                )));
            }
            // An earlier call may have been interrupted before it stopped corosync.
            (None, None) if machines.reached.iter().any(|(_, setup)| setup.is_active("corosync")) => {}
            (None, None) => return print_line("Nothing to do: the cluster is stopped"),
        }
        if is_dry_run {
            return print_line(&format!("Would stop all resources where they are, and then the cluster on {}", machines.names()));
        }
        if status.is_some() {
            confirm("Stop all resources and the whole cluster?", self.yes)?;
            self.stop_resources(steering)?;
            steering.edit(|cib| {
                Hold::Maintenance.set(cib);
                Hold::StopAll.release(cib);
            })?;
        }
        print_line(&format!("Stopping the cluster on {}", machines.names()))?;
        // As long as corosync runs everywhere, no node loses quorum.
        machines.systemctl("stop", "pengined")?;
        machines.systemctl("stop", "corosync")?;
        print_line(
            "The cluster is stopped. Its resources stay stopped, even after a reboot, until you run 'pengine cluster start'",
        )
    }

    fn stop_resources(&self, steering: &Steering) -> Result<(), CommandError> {
        print_line("Stopping all resources")?;
        steering.edit(|cib| Hold::StopAll.set(cib))?;
        let state = "The cluster still runs, and keeps its resources stopped. Run this command again to go on, or 'pengine cluster start' \
                     to start them";
        let stopped = Patience(self.timeout).rest(steering).and_then(|rest| {
            let active = rest
                .status
                .resources
                .iter()
                .filter_map(|instance| Some(format!("{} on {}", instance.id, instance.node.as_ref()?)));
            let active = items(active);
            if active.is_empty() {
                Ok(())
            } else {
                Err(incomplete(format_args!("these resources have not stopped; 'pengine status' says why:{active}")))
            }
        });
        stopped.map_err(|error| CommandError::new(error.status, format_args!("{}\n{state}", error.message)))
    }
}

impl StartArgs {
    pub(super) fn run(&self, members: &[Member<'_>], steering: &Steering, is_dry_run: bool) -> Result<(), CommandError> {
        let (machines, patience) = (Machines::find(members)?, Patience(self.timeout));
        let advice = "The cluster would fence them. To go on without them, run 'systemctl start corosync pengined' on the other nodes, and \
                      start corosync-qdevice if the cluster has a quorum device. When \
                      the missing ones are fenced, or confirmed with 'pengine node confirm-off', run this command again.";
        machines.require_all(machines.runs_here().then(|| steering.status()).transpose()?.as_ref(), advice)?;
        if is_dry_run {
            return print_line(&format!(
                "Would start the cluster on {}, and the resources when all have joined",
                machines.names()
            ));
        }
        print_line(&format!("Starting the cluster on {}", machines.names()))?;
        // A node is not fenced while it runs corosync, however long its daemon takes to join.
        machines.systemctl("start", "corosync")?;
        // With all nodes there, the cluster has quorum without the device.
        if let Err(error) = machines.systemctl("start", QUORUM_DEVICE_UNIT) {
            print_warning(format_args!(
                "the quorum device is missing, so the loss of one node may cost the quorum: {}",
                error.message
            ));
        }
        machines.systemctl("start", "pengined")?;
        let rest = patience.wait(|| {
            let status = steering.status()?;
            let is_online = |name: &str| status.nodes.iter().any(|node| node.online && node.name.eq_ignore_ascii_case(name));
            match machines.reached.iter().find(|(member, _)| !is_online(member.name)) {
                Some((member, _)) => Ok(Err(format!("{} has not joined", member.name))),
                None => steering.rest(),
            }
        })?;
        let has_active = rest.status.resources.iter().any(|instance| instance.node.is_some());
        let (own, others): (Vec<Hold>, Vec<Hold>) =
            Hold::ALL.into_iter().partition(|hold| hold.is_left_by_stop(rest.cib.root(), has_active));
        if !own.is_empty() {
            print_line("Starting the resources")?;
            steering.edit(|cib| own.iter().for_each(|hold| hold.release(cib)))?;
        }
        for hold in others.iter().filter(|hold| hold.is_on(rest.cib.root())) {
            print_warning(format_args!("no resource starts until you run 'pengine property {}=false'", hold.option()));
        }
        let problems = items(patience.rest(steering)?.verdict.problems().map(|problem| steering.problem_text(problem)));
        if problems.is_empty() {
            print_line("The cluster is running")
        } else {
            Err(incomplete(format_args!("the cluster is running, but it has problems:{problems}")))
        }
    }
}

fn refuse_unmanaged(status: &ClusterStatus) -> Result<(), CommandError> {
    let unmanaged = status.resources.iter().filter(|instance| instance.node.is_some() && !instance.managed);
    let unmanaged: BTreeSet<&str> = unmanaged.map(|instance| instance.id.as_str()).collect();
    if unmanaged.is_empty() {
        return Ok(());
    }
    Err(incomplete(format_args!(
        "nothing was changed, because the cluster may not stop {}. End the maintenance, or let the cluster manage them again",
        short_list(unmanaged.into_iter())
    )))
}
