//! The units that a cluster relies on besides corosync and `pengined`: the quorum device and sbd.

use pengine::Cib;
use pengine::cib::ElementRef;
use pengine::fencing::watchdog_timeout_ms;

use super::super::output::print_warning;
use super::super::{CommandError, real_now};
use super::machine::{Machine, Member};
use super::print_line;
use super::setup::Setup;

/// It stops with corosync, but doesn't start with it.
pub(super) const QUORUM_DEVICE_UNIT: &str = "corosync-qdevice";
/// Once it is enabled, it starts and stops with corosync.
pub(super) const SBD_UNIT: &str = "sbd";
/// The command that lets the cluster start at boot.
pub(super) const START_AT_BOOT: &str =
    "systemctl enable corosync pengined && systemctl add-wants pengined.service corosync.service && sync";

/// systemd only says that a unit has failed, so the error also has the last line that the unit's program has logged.
pub(super) fn systemctl_on(member: Member<'_>, verb: &str, unit: &str) -> Result<(), CommandError> {
    let Err(error) = member.machine.text(&format!("systemctl {verb} {unit}")) else { return Ok(()) };
    let mut message = format!("on {}, {}", member.name, error.message);
    // The first error matters more than one in reading the journal.
    if let Ok(line) = member.machine.text(&format!("journalctl --quiet --identifier {unit} --since -1min --lines 1 --output cat"))
        && !line.trim().is_empty()
    {
        message = format!("{message}\nIts last message was: {}", line.trim());
    }
    Err(CommandError::new(error.status, message))
}

/// Enables the units that a restored configuration relies on.
pub(super) fn enable_after_restore(member: Member<'_>, cib: &Cib) -> Result<(), CommandError> {
    let setup = Setup::of(member.machine)?;
    if setup.has_quorum_device() {
        enable(member, &setup, QUORUM_DEVICE_UNIT)?;
    }
    let mut resources = cib.section("resources").into_iter().flat_map(ElementRef::descendants);
    let needs_watchdog = watchdog_timeout_ms(cib, real_now()).is_some() && !setup.has_option("--watchdog");
    if needs_watchdog || resources.any(|resource| resource.attr("type") == Some("fence_sbd")) {
        enable(member, &setup, SBD_UNIT)?;
    }
    Ok(())
}

/// Gives a joining machine the settings of a member's quorum device and sbd, and enables their units. Returns the units to start by hand.
pub(super) fn take_over(from: Machine<'_>, joining: Member<'_>) -> Result<Vec<&'static str>, CommandError> {
    let (model, own) = (Setup::of(from)?, Setup::of(joining.machine)?);
    if model.is_enabled(SBD_UNIT) && !own.is_enabled(SBD_UNIT) {
        // A machine may know the shared disks by other names.
        if own.sbd_disks() == 0 {
            copy(from, joining.machine, &["etc/default/sbd", "etc/sysconfig/sbd"])?;
        }
        enable(joining, &own, SBD_UNIT)?;
    }
    if !model.has_quorum_device() {
        return Ok(Vec::new());
    }
    // All nodes of a cluster show the same certificate to the device's server.
    copy(from, joining.machine, &["etc/corosync/qdevice"])?;
    enable(joining, &own, QUORUM_DEVICE_UNIT)?;
    Ok(vec![QUORUM_DEVICE_UNIT])
}

/// A file that is replaced stays beside the new one, with `~` after its name. Somebody may have edited it for this machine.
pub(super) fn copy(from: Machine<'_>, to: Machine<'_>, paths: &[&str]) -> Result<(), CommandError> {
    to.run("tar --extract --backup=simple --file - --directory /", &from.pack(paths)?).map(drop)
}

fn enable(Member { name, machine }: Member<'_>, setup: &Setup, unit: &str) -> Result<(), CommandError> {
    if !setup.is_installed(unit) {
        print_warning(format_args!(
            "the cluster relies on {unit}, which {name} lacks; install it, and run 'systemctl enable {unit}'"
        ));
        return Ok(());
    }
    machine.text(&format!("systemctl enable {unit}"))?;
    print_line(&format!("Enabled {unit} on {name}"))
}
