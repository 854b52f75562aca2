//! Checks that corosync, the quorum device, the watchdog, sbd and fencing fit each other (STON-12, STON-14).

use pengine::cib::{NextChange, Options, RuleInput, parse_bool, parse_interval_ms};
use pengine::fencing::FenceSetup;
use pengine::votes::{DeviceState, VoteTrouble};
use pengine::{Cib, Settings, Snapshot};
use pengine_controller::core::SbdTimes;
use pengine_host::sbd;

use super::super::super::real_now;
use super::super::handover::Manager;
use super::super::setup::Setup;
use super::super::units::QUORUM_DEVICE_UNIT;

pub(super) fn problems(setup: &Setup, cib: &Cib, manager: Manager) -> Vec<String> {
    let mut problems = Vec::from_iter(of_consensus(setup, cib));
    problems.extend(of_two_node(setup, cib));
    problems.extend(of_quorum_device(setup));
    problems.extend(of_missing_sbd(setup, cib));
    let has_own_watchdog = manager == Manager::Pengined && setup.has_option("--watchdog");
    if has_own_watchdog || manager == Manager::Pengined && setup.is_active("sbd") && setup.sbd_disks() == 0 {
        let fencing = FenceSetup::read(cib, &Settings { now: real_now(), ..Settings::default() });
        problems.extend(fencing.useless_watchdogs().iter().map(ToString::to_string));
    }
    if has_own_watchdog {
        problems.extend(of_watchdog(setup));
    }
    if manager == Manager::Pengined {
        problems.extend(setup.sbd_obstacle().map(str::to_owned));
    }
    if setup.is_active("sbd") && setup.sbd_disks() > 0 {
        problems.extend(of_sbd(setup, cib));
    }
    problems
}

/// Corosync's `token` and `consensus`, in milliseconds.
fn corosync_times(setup: &Setup) -> Option<(u64, u64)> {
    setup.number("token-ms").zip(setup.number("consensus-ms"))
}

/// Remote nodes are no members of corosync.
fn member_count(cib: &Cib) -> usize {
    let nodes = cib.section("nodes").into_iter().flat_map(|nodes| nodes.children_named("node"));
    nodes.filter(|node| node.attr("type") != Some("remote")).count()
}

/// What corosync's settings add to the downtime after the loss of a node.
pub(super) fn downtime(setup: &Setup, cib: &Cib) -> Option<String> {
    let (token_ms, consensus_ms) = corosync_times(setup)?;
    let seconds = |ms: u64| format!("{}.{} s", (ms + 50) / 1000, (ms + 50) % 1000 / 100);
    let advice = if member_count(cib) == 2 && consensus_ms >= token_ms {
        " With two nodes, 'consensus: 500' in the totem section of corosync.conf shortens this downtime, but a \
         network outage of 2 seconds then gets a node fenced."
    } else {
        ""
    };
    Some(format!(
        "When a node fails, its services are down for {} (corosync's token of {} and consensus of {}), plus the time for fencing and \
         starting them.{advice}",
        seconds(token_ms + consensus_ms),
        seconds(token_ms),
        seconds(consensus_ms)
    ))
}

fn of_consensus(setup: &Setup, cib: &Cib) -> Option<String> {
    let (token_ms, consensus_ms) = corosync_times(setup)?;
    (member_count(cib) > 2 && consensus_ms < token_ms).then(|| {
        format!(
            "corosync's consensus ({consensus_ms} ms) is shorter than its token ({token_ms} ms), which is safe only for two nodes; \
             remove consensus from corosync.conf"
        )
    })
}

/// `crm cluster join` writes `two_node` after it has reloaded corosync. Corosync ignores it beside a quorum device.
fn of_two_node(setup: &Setup, cib: &Cib) -> Option<String> {
    let is_unapplied = setup.number("two-node-file") == Some(1) && setup.number("two-node") == Some(0);
    (is_unapplied && member_count(cib) == 2 && setup.text("quorum-device").is_empty()).then(|| {
        "corosync has not applied two_node from corosync.conf, so all resources stop if either node goes down. Run \
         'pengine cluster propagate --reload'"
            .to_owned()
    })
}

fn of_quorum_device(setup: &Setup) -> Option<String> {
    if !setup.has_quorum_device() || !setup.is_active("corosync") {
        return None;
    }
    let state = if !setup.is_active(QUORUM_DEVICE_UNIT) {
        DeviceState::Stopped
    } else if setup.number("votes-of-device") == Some(0) {
        DeviceState::Silent
    } else {
        let is_forgotten = setup.is_enabled("corosync") && !setup.is_enabled(QUORUM_DEVICE_UNIT);
        return is_forgotten
            .then(|| "corosync-qdevice doesn't start at boot. Run 'systemctl enable corosync-qdevice'".to_owned());
    };
    let trouble = VoteTrouble::of_device("this node", state);
    Some(format!("{}. To fix this, {}", trouble.with_cause(), trouble.remedy()))
}

fn of_missing_sbd(setup: &Setup, cib: &Cib) -> Option<String> {
    let is_missing = setup.is_active("corosync") && !setup.is_active("sbd") && !setup.is_enabled("sbd");
    let (device, _) = is_missing.then(|| sbd_timeouts(cib))?.into_iter().next()?;
    Some(format!(
        "sbd isn't running, so {device} can't fence this node. Run 'systemctl enable sbd', and restart corosync, which moves the \
         node's resources"
    ))
}

fn of_watchdog(setup: &Setup) -> Vec<String> {
    let mut problems = Vec::new();
    let Some(watchdog_s) = setup.number("watchdog-s") else {
        problems.push("the watchdog device named by --watchdog doesn't exist, or doesn't report its timeout".to_owned());
        return problems;
    };
    let pause_ms = corosync_times(setup).map(|(token, consensus)| token + consensus);
    if let Some(pause_ms) = pause_ms.filter(|&pause_ms| watchdog_s * 1000 <= pause_ms) {
        problems.push(format!(
            "the watchdog's timeout ({watchdog_s} s) isn't above corosync's token plus consensus ({pause_ms} ms), so a healthy node may reset"
        ));
    }
    problems
}

fn of_sbd(setup: &Setup, cib: &Cib) -> Vec<String> {
    let mut problems = Vec::new();
    if setup.sbd_disks() < 3 && parse_bool(setup.text("sbd-pacemaker")) == Some(false) {
        problems.push(
            "sbd has fewer than three disks and SBD_PACEMAKER=no, so losing one disk resets all nodes. Set SBD_PACEMAKER=yes"
                .to_owned(),
        );
    }
    let (Some(watchdog_s), Some(wait_s)) = (setup.number("sbd-watchdog-s"), setup.number("sbd-msgwait-s")) else {
        problems.push("the header of sbd's first disk can't be read".to_owned());
        return problems;
    };
    let delay_s = sbd::delay_s(setup.number("sbd-loop-s"), sbd::Options::parse(setup.text("sbd-options")).io_timeout_s());
    problems.extend(SbdTimes { watchdog_s, message_wait_s: wait_s, delay_s }.short_message_wait().map(|short| short.to_string()));
    let short = sbd_timeouts(cib).into_iter().filter(|&(_, timeout_ms)| timeout_ms <= wait_s * 1000);
    problems.extend(
        short.map(|(id, ms)| {
            format!("fencing by {id} times out after {} s, before sbd's msgwait ({wait_s} s) is over", ms / 1000)
        }),
    );
    problems
}

/// The devices of `fence_sbd`, each with the time that it gets for fencing.
fn sbd_timeouts(cib: &Cib) -> Vec<(String, u64)> {
    let input = RuleInput { now: real_now(), ..RuleInput::default() };
    let options = Options::read(cib, &input, true, &mut NextChange::default());
    let (default_ms, action) =
        (parse_interval_ms(options.text("fencing-timeout")).unwrap_or(0).into(), options.text("fencing-action"));
    let devices = Snapshot::read(cib, &Settings { now: real_now(), ..Settings::default() }).fence_devices();
    let of_sbd = devices.into_iter().filter(|device| device.agent == "fence_sbd");
    of_sbd
        .map(|device| {
            let own = device.parameters.get(&format!("pcmk_{action}_timeout")).and_then(|text| parse_interval_ms(text));
            (device.id, own.map_or(default_ms, u64::from))
        })
        .collect()
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn found(setup: &str) -> Vec<String> {
        let cib = Cib::parse(
            r#"<cib validate-with="pacemaker-4.0"><configuration><crm_config/><nodes><node id="1" uname="a"/></nodes>
               <resources><primitive id="disks" class="stonith" type="fence_sbd"/></resources><constraints/></configuration></cib>"#,
        );
        problems(&Setup::parse(&setup.replace(", ", "\n")), &cib.unwrap(), Manager::Pengined)
    }

    fn assert_finds(good: &str, changes: &[(&str, &str)]) {
        assert_eq!(found(good), [""; 0]);
        for (change, words) in changes {
            let found = found(&format!("{good}, {change}"));
            assert!(matches!(&found[..], [only] if only.contains(words)), "{change}: {found:?}");
        }
    }

    /// STON-12: a watchdog needs a quorum that only one partition can have. The coordinator knows whether it has one.
    #[test]
    fn an_obstacle_that_the_coordinator_has_recorded_is_named() {
        let cib = Cib::parse(
            r##"<cib validate-with="pacemaker-4.0"><configuration><crm_config><cluster_property_set id="options">
                 <nvpair id="wait" name="fencing-watchdog-timeout" value="-1"/></cluster_property_set></crm_config>
               <nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes></configuration>
               <status><node_state id="1" uname="a"><transient_attributes id="1"><instance_attributes id="status-1">
                 <nvpair id="why" name="#watchdog-obstacle" value="shared-quorum"/>
               </instance_attributes></transient_attributes></node_state></status></cib>"##,
        );
        let found = problems(&Setup::parse("options=--watchdog /dev/watchdog0\nwatchdog-s=30"), &cib.unwrap(), Manager::Pengined);
        assert!(matches!(&found[..], [only] if only.contains("two_node")), "{found:?}");
    }

    #[test]
    fn two_node_must_be_in_effect() {
        let nodes = "<nodes><node id='1' uname='a'/><node id='2' uname='b'/></nodes>";
        let cib = Cib::parse(format!("<cib validate-with='pacemaker-4.0'><configuration>{nodes}</configuration></cib>")).unwrap();
        let is_found = |setup: &str| of_two_node(&Setup::parse(&format!("two-node-file=1\n{setup}")), &cib).is_some();
        assert!(is_found("two-node=0") && !is_found("two-node=1") && !is_found("two-node=0\nquorum-device=net"));
    }

    #[test]
    fn the_consensus_must_fit_the_number_of_nodes() {
        let judged = |nodes: usize, consensus_ms: u64| {
            let nodes: String = (1..=nodes).map(|id| format!("<node id='{id}' uname='n{id}'/>")).collect();
            let cib = format!("<cib validate-with='pacemaker-4.0'><configuration><nodes>{nodes}</nodes></configuration></cib>");
            let (cib, setup) = (Cib::parse(cib).unwrap(), Setup::parse(&format!("token-ms=3000\nconsensus-ms={consensus_ms}")));
            (problems(&setup, &cib, Manager::Pengined).len(), downtime(&setup, &cib).unwrap())
        };
        assert!(matches!(judged(2, 500), (0, text) if text.contains("down for 3.5 s") && !text.contains("shortens")));
        assert!(matches!(judged(2, 3600), (0, text) if text.contains("down for 6.6 s") && text.contains("shortens")));
        assert!(matches!(judged(3, 3600), (0, text) if !text.contains("shortens")));
        assert_eq!(judged(3, 500).0, 1);
    }

    #[test]
    fn a_watchdog_must_outlast_corosyncs_pause() {
        assert_finds(
            "options=--watchdog /dev/watchdog0, watchdog-s=30, token-ms=3000, consensus-ms=3600",
            &[("token-ms=30000", "consensus"), ("watchdog-s=", "exist")],
        );
    }

    /// STON-52: `fence_sbd` needs a running sbd. A quorum device must run, vote, and start at boot.
    #[test]
    fn sbd_and_the_quorum_device_must_run() {
        assert_finds(
            "corosync-active=active, corosync-enabled=enabled, sbd-active=active, quorum-device-file=net, votes-of-device=1, \
             corosync-qdevice-active=active, corosync-qdevice-enabled=enabled",
            &[
                ("sbd-active=inactive", "disks can't fence this node"),
                ("corosync-qdevice-active=inactive", "corosync-qdevice isn't running"),
                ("votes-of-device=0", "gives this node no vote"),
                ("corosync-qdevice-enabled=disabled", "doesn't start at boot"),
            ],
        );
    }

    /// STON-14: an sbd that doesn't ask about its node needs three disks, and fencing must outlast `msgwait`.
    #[test]
    fn sbd_must_survive_a_lost_disk_and_fence_in_time() {
        assert_finds(
            "sbd-active=active, sbd-disks=a, sbd-pacemaker=yes, sbd-watchdog-s=15, sbd-msgwait-s=30",
            &[
                ("sbd-pacemaker=no", "losing one disk"),
                ("sbd-msgwait-s=20", "before a fenced node has reset"),
                ("sbd-options=-I 20", "may need 45 s"),
                ("sbd-loop-s=18", "may need 45 s"),
                ("sbd-msgwait-s=60", "fencing by disks times out"),
            ],
        );
    }
}
