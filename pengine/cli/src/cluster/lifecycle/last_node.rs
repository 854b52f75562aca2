//! `pengine cluster go-on-alone` and `return-to-normal`.
//!
//! Only the running corosync is changed, and not its file. So a node that reboots has no quorum until somebody confirms again that the
//! others are off.

use std::io::{self, IsTerminal as _};
use std::time::{Duration, Instant};
use std::{slice, thread};

use pengine::Settings;
use pengine::fencing::FenceSetup;
use pengine_control::{Change, NodeChange};

use super::super::machine::Machine;
use super::super::patience::{Patience, Progress, incomplete};
use super::super::postgresql::databases;
use super::super::print_line;
use super::super::setup::Setup;
use super::super::steps::{act, refuse_if_any};
use super::super::units::QUORUM_DEVICE_UNIT;
use super::daemons::{Daemons, PATIENCE};
use super::host::{HERE, Host, inspect, is_host_key_refused, names};
use super::quorum_device;
use super::running::RunningCluster;
use crate::output::print_warning;
use crate::question::require_typed_yes;
use crate::{CommandError, real_now, status};

/// How long the fence devices of a node get, before the user's word counts instead.
const TIME_FOR_FENCING: Duration = Duration::from_secs(60);
/// How long the resources may take to start.
const RECOVERY: Patience = Patience(Duration::from_secs(30 * 60));
/// How long corosync may take to count the votes again.
const RECOUNT: Duration = Duration::from_secs(2);
/// The exit status of ssh if it has run no command.
const SSH_FAILED: i32 = 255;

pub(super) fn go_on_alone(cluster: &RunningCluster, is_confirmed: bool) -> Result<(), CommandError> {
    let absent = Vec::from_iter(cluster.hosts.iter().filter(|host| !host.is_here && !host.is_online(&cluster.status)));
    if cluster.status.have_quorum && !absent.iter().any(|host| host.is_lost(&cluster.status)) {
        print_line("Nothing to do: the cluster has quorum, and waits for no fencing")?;
        return if absent.is_empty() { Ok(()) } else { advise(cluster) };
    }
    let others = names(absent.iter().copied());
    let must_ask = !is_confirmed && !cluster.is_dry_run;
    // This comes first, because the check below waits for machines that are off.
    if must_ask {
        require_terminal(&others)?;
    }
    print_line(&format!("Checking that there is no answer from {others}"))?;
    refuse_if_any(running_machines(&absent)?)?;
    if must_ask {
        confirm(&others)?;
    }
    // With quorum, the cluster would fence them itself. Its reboot would switch them on, and they could form a majority of their own.
    act(cluster.is_dry_run, format_args!("fence {others} with 'off', or rely on your confirmation where fencing fails"), || {
        absent.iter().try_for_each(|host| keep_off(cluster, host))
    })?;
    act(cluster.is_dry_run, format_args!("give the cluster quorum without {others}"), || {
        gain_quorum()?;
        PATIENCE.wait(|| settle(cluster, &absent))
    })?;
    act(cluster.is_dry_run, "wait for the resources", || RECOVERY.rest(&cluster.steering).map(drop))?;
    cluster.conclude(&format!("The cluster goes on without {others}. 'pengine status' shows what runs"))?;
    if cluster.is_dry_run { Ok(()) } else { advise(cluster) }
}

fn advise(cluster: &RunningCluster) -> Result<(), CommandError> {
    for database in databases(&cluster.cib) {
        print_line(&format!(
            "The database {database} accepts no write without a majority of its nodes. To lift that, run 'pengine postgresql go-on-alone \
             {database} {}'",
            cluster.own.name
        ))?;
    }
    print_line(
        "When the other machines and the network are repaired, boot them one at a time, and run 'pengine cluster return-to-normal'",
    )
}

/// A sentence for each machine that answers on one of its links. Silence proves nothing, so the user is asked all the same.
fn running_machines(hosts: &[&Host]) -> Result<Vec<String>, CommandError> {
    thread::scope(|scope| {
        let mut calls = Vec::new();
        for host in hosts {
            for address in &host.node.addresses {
                calls.push((host, address, scope.spawn(move || answers(address))));
            }
        }
        let mut found = Vec::new();
        for (host, address, call) in calls {
            if call.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))? {
                found
                    .push(format!("{} is not off: it answers at {address}. Start the cluster there, or power it off", host.name));
            }
        }
        Ok(found)
    })
}

/// A machine that refuses the login runs, too.
fn answers(address: &str) -> Result<bool, CommandError> {
    let output = Machine { address: Some(address) }.shell("true", b"")?;
    let errors = String::from_utf8_lossy(&output.stderr);
    Ok(output.status.code() != Some(SSH_FAILED) || is_host_key_refused(&errors) || errors.contains("Permission denied ("))
}

fn require_terminal(others: &str) -> Result<(), CommandError> {
    if io::stdin().is_terminal() {
        return Ok(());
    }
    let problem = format_args!(
        "nothing was changed, because there is no terminal to ask for confirmation. Add --yes if you have made sure that the power of \
         {others} is off"
    );
    Err(CommandError::new(status::USAGE, problem))
}

fn confirm(others: &str) -> Result<(), CommandError> {
    require_typed_yes(&format!(
        "The cluster will go on without {others}, and start what ran there.\n\
         If a machine is only unreachable, its resources will run on two nodes at once, which can destroy their data.\n\
         If a replica here is outdated, promoting it loses the newer writes.\n\
         Have you made sure that the power of {others} is off, and stays off?"
    ))
}

/// Tries the mildest change first.
fn gain_quorum() -> Result<(), CommandError> {
    if is_quorate(&Setup::of(HERE)?) {
        return Ok(());
    }
    // This also resets the votes, so it must come before they are changed.
    let setup = recount("corosync-cmapctl -s quorum.cancel_wait_for_all u8 1")?;
    if is_quorate(&setup) {
        return Ok(());
    }
    // Corosync always expects the votes of a device that it knows, even of one that is down. A reload brings the device back.
    if !setup.text("quorum-device").is_empty() {
        HERE.text(&format!("systemctl stop {QUORUM_DEVICE_UNIT} && corosync-cmapctl -D quorum.device."))?;
    }
    let present = Setup::of(HERE)?.number("votes-total").ok_or_else(|| incomplete("corosync doesn't tell its votes"))?;
    if is_quorate(&recount(&format!("corosync-quorumtool -e {present}"))?) {
        return Ok(());
    }
    Err(incomplete("corosync still gives no quorum. 'journalctl --unit corosync' may say why"))
}

/// Runs a command that changes the votes. Returns the state when there is quorum, or when corosync has had time to count.
fn recount(command: &str) -> Result<Setup, CommandError> {
    HERE.text(command)?;
    let began = Instant::now();
    loop {
        let is_late = began.elapsed() > RECOUNT;
        let setup = Setup::of(HERE)?;
        if is_late || is_quorate(&setup) {
            return Ok(setup);
        }
        thread::sleep(RECOUNT / 4);
    }
}

fn is_quorate(setup: &Setup) -> bool {
    setup.text("quorate") == "yes"
}

/// Fencing goes first, because it also protects a user who was wrong.
fn keep_off(cluster: &RunningCluster, host: &Host) -> Result<(), CommandError> {
    let fencing = FenceSetup::read(&cluster.cib, &Settings { now: real_now(), ..Settings::default() });
    if !fencing.is_unfenceable(&host.name) && cluster.steering.power_off(&host.name, TIME_FOR_FENCING).is_ok() {
        return Ok(());
    }
    if host.is_lost(&cluster.steering.status()?) { confirm_off(cluster, host) } else { Ok(()) }
}

fn confirm_off(cluster: &RunningCluster, Host { name, .. }: &Host) -> Result<(), CommandError> {
    print_line(&format!("{name} could not be fenced, so it counts as off, as you have confirmed"))?;
    cluster.steering.change(Change::Node { node: name.clone(), change: NodeChange::ConfirmOff })
}

/// Waits for the daemon's quorum. Only with that may it find that another node is lost, whose fencing has failed before.
fn settle(cluster: &RunningCluster, absent: &[&Host]) -> Result<Progress<()>, CommandError> {
    let status = cluster.steering.status()?;
    if !status.have_quorum {
        return Ok(Err("the daemon has no quorum yet".to_owned()));
    }
    for host in absent.iter().filter(|host| host.is_lost(&status)) {
        confirm_off(cluster, host)?;
    }
    Ok(Ok(()))
}

pub(super) fn return_to_normal(cluster: &RunningCluster) -> Result<(), CommandError> {
    let setups = inspect(&cluster.hosts).map_err(|error| {
        let next =
            "All nodes must be up. If a machine is lost for good, see 'pengine cluster replace' and 'pengine cluster remove'";
        CommandError::new(error.status, format_args!("{}\n{next}", error.message))
    })?;
    let mut obstacles = Vec::new();
    for (host, setup) in &setups {
        if host.configuration_in_use()?.is_none() {
            obstacles.push(format!("{0} is a blank machine. Run 'pengine cluster replace {0}' first", host.name));
            continue;
        }
        obstacles.extend(host.obstacles_to_start(setup, true));
        obstacles.extend(cluster.difference(host, |_| ())?);
    }
    refuse_if_any(obstacles)?;

    // Two nodes that start together, and can't reach this one, would have a majority of their own.
    for host in cluster.hosts.iter().filter(|host| !host.is_online(&cluster.status)) {
        Daemons { has_device: false, ..cluster.daemons(slice::from_ref(host)) }.start_now(&cluster.steering)?;
    }
    cluster.reload()?;
    // Only after the reload do all nodes know the device again.
    if cluster.configuration.has_device() {
        let daemons = cluster.daemons(&cluster.hosts);
        daemons.start_device()?;
        require_server(cluster)?;
        daemons.await_device()?;
    }
    cluster.conclude("All nodes are online, and quorum needs the usual votes again")
}

/// Fails if the wait for the device's vote would be in vain. That is no reason to refuse earlier: all nodes together need no device.
fn require_server(cluster: &RunningCluster) -> Result<(), CommandError> {
    let Some(server) = cluster.configuration.device_host() else { return Ok(()) };
    let cut_off = quorum_device::cut_off_from(cluster, server)?;
    if cut_off.is_empty() {
        return Ok(());
    }
    let problem = format!(
        "{} can't connect to the quorum device's server {server} (TCP port {}), so the loss of a node may cost the quorum",
        names(cut_off),
        cluster.configuration.device_port()
    );
    if cluster.is_dry_run {
        print_warning(problem);
        return Ok(());
    }
    Err(incomplete(format_args!(
        "all nodes are online, and quorum needs the usual votes again. But {problem}.\nStart corosync-qnetd there, and open the port; \
         the nodes then connect by themselves. If the server is lost for good, run 'pengine cluster remove-quorum-device'"
    )))
}
