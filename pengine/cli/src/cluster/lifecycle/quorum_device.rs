//! `pengine cluster add-quorum-device` and `remove-quorum-device`.
//!
//! Corosync takes both changes on a reload, and switches `two_node` with them. While it counts on a device that doesn't vote, only all
//! nodes together are sure to have quorum. So all must be online, and that time is kept short.

use pengine::Settings;
use pengine::fencing::{FenceSetup, WatchdogObstacle};
use pengine::votes::{Device, VoteTrouble};

use super::super::corosync_check::quote;
use super::super::machine::Machine;
use super::super::patience::{incomplete, items};
use super::super::setup::Setup;
use super::super::steps::{act, refusal, refuse_if_any};
use super::super::units::{QUORUM_DEVICE_UNIT, SBD_UNIT};
use super::super::{print_line, rights};
use super::certificates;
use super::host::{HERE, Host, names, unreachable};
use super::running::{RunningCluster, Survey};
use crate::corosync_conf::Section;
use crate::{CommandError, real_now};

const SERVER_UNIT: &str = "corosync-qnetd";
/// The default of `SBD_WATCHDOG_TIMEOUT`.
const USUAL_SBD_TIMEOUT_S: u64 = 5;

pub(super) fn add(cluster: &RunningCluster, address: &str) -> Result<(), CommandError> {
    let server = Machine { address: Some(address) };
    let name = check_configuration(&cluster.configuration, address)?;
    let change = |all: &mut Section| all.add_device(address);
    let Survey { setups, mut obstacles } = cluster.survey(&cluster.hosts, change)?;
    let sync_ms = cluster
        .configuration
        .counting()
        .and_then(|counting| counting.device)
        .map_or(Device::USUAL_SYNC_MS, |device| device.sync_ms);
    for (host, setup) in &setups {
        obstacles.extend(host.lack_of(QUORUM_DEVICE_UNIT, setup));
        obstacles.extend(watchdog_obstacle(setup, sync_ms).map(|obstacle| format!("{}: {obstacle}", host.name)));
    }
    match Setup::of(server) {
        Ok(setup) => obstacles.extend(server_obstacles(cluster, address, &setup, name)?),
        Err(error) if rights::is_lacking(&error) => obstacles.push(error.message),
        Err(error) => obstacles.push(unreachable("the server", address, &error)),
    }
    refuse_if_any(obstacles)?;

    act(cluster.is_dry_run, format_args!("start {SERVER_UNIT} on {address}, now and at boot"), || {
        certificates::create_authority(server)?;
        server.text(&format!("systemctl enable --now {SERVER_UNIT}"))?;
        let closed = closed_ports(cluster, address)?;
        if closed.is_empty() {
            Ok(())
        } else {
            Err(incomplete(format_args!("the nodes are unchanged, because:{}", items(closed))))
        }
    })?;
    // A node that has the vote has a good certificate, and keeps its connection.
    let voter = setups.iter().find(|(_, setup)| setup.has_vote_of_device()).map(|(host, _)| *host);
    let waiting = Vec::from_iter(setups.iter().filter(|(_, setup)| !setup.has_vote_of_device()).map(|(host, _)| (*host).clone()));
    if !waiting.is_empty() {
        act(cluster.is_dry_run, format_args!("give a certificate to {}", names(&waiting)), || {
            cluster.daemons(&waiting).on_each(&format!("systemctl stop {QUORUM_DEVICE_UNIT}"))?;
            hand_out_certificate(cluster, voter, &waiting, server, name)
        })?;
    }
    cluster.install(&cluster.files_after(change), &cluster.hosts)?;
    let daemons = cluster.daemons(&cluster.hosts);
    act(cluster.is_dry_run, format_args!("let {QUORUM_DEVICE_UNIT} start at boot"), || {
        daemons.on_each(&format!("systemctl enable {QUORUM_DEVICE_UNIT} && sync"))
    })?;
    cluster.reload()?;
    daemons.start_device()?;
    daemons.await_device()?;
    cluster.conclude(&format!("The quorum device on {address} votes for {}", names(&cluster.hosts)))
}

/// Returns the cluster's name, by which the server knows it.
fn check_configuration<'a>(configuration: &'a Section, address: &str) -> Result<&'a str, CommandError> {
    let nodes = configuration.nodes().len();
    let problem = if configuration.has_device() && configuration.device_host() != Some(address) {
        "the cluster already has another quorum device. Run 'pengine cluster remove-quorum-device' first".to_owned()
    } else if !configuration.has_device() && nodes % 2 == 1 {
        format!(
            "a quorum device decides between two equal halves, and so needs an even number of nodes; this cluster has {nodes}"
        )
    } else if let Some(option) = configuration.option_against_device() {
        format!("corosync doesn't allow a quorum device beside {option}. Remove that from corosync.conf, and restart the cluster")
    } else if let Some(name) = configuration.cluster_name() {
        return Ok(name);
    } else {
        "a quorum device needs a cluster_name in corosync.conf. Add one, and restart the cluster".to_owned()
    };
    Err(refusal(problem))
}

/// After the loss of a node, corosync waits up to `sync_ms` for the device. A watchdog must outlast that.
fn watchdog_obstacle(setup: &Setup, sync_ms: u64) -> Option<String> {
    if setup.is_active(SBD_UNIT) {
        let seconds = setup.number("sbd-watchdog-s").or(setup.number("sbd-timeout-s")).unwrap_or(USUAL_SBD_TIMEOUT_S);
        let watchdog_ms = seconds.saturating_mul(1000);
        let trouble =
            WatchdogObstacle::of_quorum_device(watchdog_ms, sync_ms).map(|_| VoteTrouble::EarlyReset { watchdog_ms, sync_ms })?;
        return Some(format!("with a quorum device, {}. To fix this, {}", trouble.with_cause(), trouble.remedy()));
    }
    let obstacle = WatchdogObstacle::of_quorum_device(setup.number("watchdog-s")?.saturating_mul(1000), sync_ms)?;
    Some(format!("{obstacle} ({} s), so watchdog fencing would not work. Raise the watchdog's timeout", sync_ms / 1000))
}

fn server_obstacles(cluster: &RunningCluster, address: &str, setup: &Setup, name: &str) -> Result<Vec<String>, CommandError> {
    let own = Setup::of(HERE)?;
    if setup.text("corosync-files") == own.text("corosync-files") {
        return Ok(vec![format!(
            "{address} is a node of this cluster, and its loss would cost two votes. Choose another machine"
        )]);
    }
    if !setup.is_installed(SERVER_UNIT) {
        return Ok(vec![format!("{SERVER_UNIT} is not installed on {address}. Install it there")]);
    }
    if !setup.is_active(SERVER_UNIT) {
        return Ok(Vec::new());
    }
    let mut found = closed_ports(cluster, address)?;
    if !cluster.configuration.has_device() && !own.has_vote_of_device() {
        let clients = Machine { address: Some(address) }.text("corosync-qnetd-tool -l")?;
        if clients.lines().any(|line| line.trim() == format!("Cluster \"{name}\":")) {
            found.push(format!(
                "{address} already serves a cluster named '{name}', and would take both for one. Use another server, or another \
                 cluster_name"
            ));
        }
    }
    Ok(found)
}

/// A sentence for each node that can't connect to the server.
fn closed_ports(cluster: &RunningCluster, address: &str) -> Result<Vec<String>, CommandError> {
    let port = cluster.configuration.device_port();
    let sentence = |host: &Host| format!("{} can't connect to TCP port {port} of {address}. Open it in the firewalls", host.name);
    Ok(cut_off_from(cluster, address)?.into_iter().map(sentence).collect())
}

/// The nodes that can't connect to the server.
pub(super) fn cut_off_from<'a>(cluster: &'a RunningCluster, address: &str) -> Result<Vec<&'a Host>, CommandError> {
    let port = cluster.configuration.device_port();
    // Under sshd, bash would read .bashrc, which may print something.
    let connect = format!(r#"timeout 10 bash --norc -c ': <"/dev/tcp/$0/{port}"' {} || echo closed"#, quote(address));
    let mut found = Vec::new();
    for host in &cluster.hosts {
        if !host.machine().text(&connect)?.is_empty() {
            found.push(host);
        }
    }
    Ok(found)
}

fn hand_out_certificate(
    cluster: &RunningCluster,
    voter: Option<&Host>,
    waiting: &[Host],
    server: Machine<'_>,
    name: &str,
) -> Result<(), CommandError> {
    if voter.is_none() {
        certificates::issue(server, name)?;
    }
    let source = voter.unwrap_or(&cluster.own);
    for host in waiting.iter().filter(|host| host.node != source.node) {
        certificates::share(source.machine(), host.machine())?;
    }
    Ok(())
}

pub(super) fn remove(cluster: &RunningCluster) -> Result<(), CommandError> {
    let Survey { setups, mut obstacles } = cluster.survey(&cluster.hosts, Section::remove_device)?;
    let with_unit = Vec::from_iter(
        setups.iter().filter(|(_, setup)| setup.is_installed(QUORUM_DEVICE_UNIT)).map(|(host, _)| (*host).clone()),
    );
    // The reload is the last step. Until then, corosync knows the device even if no file has it any more.
    let is_in_use = |setup: &Setup| setup.has_quorum_device() || !setup.text("quorum-device").is_empty();
    if !cluster.configuration.has_device() && !setups.iter().any(|(_, setup)| is_in_use(setup)) {
        return print_line("Nothing to do: the cluster has no quorum device");
    }
    if cluster.hosts.len() == 2 {
        let fencing = FenceSetup::read(&cluster.cib, &Settings { now: real_now(), ..Settings::default() });
        // No node has an empty name, so both stay.
        for node in fencing.needing_watchdogs_without("") {
            obstacles.push(format!(
                "only a watchdog can fence {node}, and with two nodes that needs a quorum device. First add a fence device for it"
            ));
        }
    }
    refuse_if_any(obstacles)?;

    cluster.install(&cluster.files_after(Section::remove_device), &cluster.hosts)?;
    // Corosync ignores `two_node` while a device is registered.
    act(cluster.is_dry_run, format_args!("stop and disable {QUORUM_DEVICE_UNIT} on {}", names(&with_unit)), || {
        cluster.daemons(&with_unit).on_each(&format!("systemctl disable --now {QUORUM_DEVICE_UNIT}"))
    })?;
    cluster.reload()?;
    cluster.conclude("The quorum device is removed. Its server was left as it is, because other clusters may use it")
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn a_watchdog_must_outlast_the_wait_for_the_device() {
        for (lines, is_refused) in [
            ("", false),
            ("sbd-active=active", true),
            ("sbd-active=active\nsbd-timeout-s=35", false),
            ("sbd-active=active\nsbd-timeout-s=35\nsbd-watchdog-s=5", true),
            ("watchdog-s=10", true),
            ("watchdog-s=30", false),
        ] {
            assert_eq!(watchdog_obstacle(&Setup::parse(lines), Device::USUAL_SYNC_MS).is_some(), is_refused, "{lines}");
        }
    }

    #[test]
    fn a_device_is_refused_where_it_would_do_harm() {
        let nodes = ["a", "b", "c"].map(|name| name.parse().unwrap());
        let problem = |all: &Section| check_configuration(all, "judge").unwrap_err().message;
        assert!(problem(&Section::new("web", &nodes)).contains("even number"));
        let mut pair = Section::new("web", &nodes[..2]);
        assert_eq!(check_configuration(&pair, "judge").ok(), Some("web"));
        pair.set("quorum", "auto_tie_breaker", "1");
        assert!(problem(&pair).contains("auto_tie_breaker"));
        pair.add_device("other");
        assert!(problem(&pair).contains("another quorum device"));
    }
}
