//! Reads how a machine is set up: its units, corosync, its watchdog and sbd.

use std::collections::BTreeMap;

use super::super::CommandError;
use super::machine::Machine;
use super::rights;
use super::units::QUORUM_DEVICE_UNIT;

/// Prints lines of the form `name=value`.
const SCRIPT: &str = include_str!("setup.sh");

/// The unit of Pacemaker's remote daemon.
pub(super) const STOCK_REMOTE_UNIT: &str = "pacemaker_remote";

/// What no CIB shows about a machine.
#[derive(Debug, Clone, Default)]
pub(super) struct Setup(BTreeMap<String, String>);

impl Setup {
    /// Only root gets one. Another user would take all that it can't read for missing.
    pub(super) fn of(machine: Machine<'_>) -> Result<Self, CommandError> {
        let setup = Self::parse(&String::from_utf8_lossy(&machine.run("sh -s", SCRIPT.as_bytes())?));
        rights::require_root(machine, setup.text("user-id") == "0").map(|()| setup)
    }

    /// For a command that changes these machines. Fails if rights are missing on any, and has an error for each that can't be reached.
    pub(super) fn of_all<'a>(
        machines: impl IntoIterator<Item = Machine<'a>>,
    ) -> Result<Vec<Result<Self, CommandError>>, CommandError> {
        rights::on_all(machines.into_iter().map(Self::of))
    }

    pub(super) fn parse(text: &str) -> Self {
        let pairs = text.lines().filter_map(|line| line.split_once('='));
        Self(pairs.map(|(name, value)| (name.to_owned(), value.trim().to_owned())).collect())
    }

    pub(super) fn text(&self, name: &str) -> &str {
        self.0.get(name).map_or("", String::as_str)
    }

    pub(super) fn number(&self, name: &str) -> Option<u64> {
        self.text(name).parse().ok()
    }

    pub(super) fn is_installed(&self, unit: &str) -> bool {
        self.text(&format!("{unit}-loaded")) == "loaded"
    }

    pub(super) fn is_active(&self, unit: &str) -> bool {
        self.text(&format!("{unit}-active")) == "active"
    }

    /// A unit that starts, stops or waits for its restart is neither active nor stopped.
    pub(super) fn is_stopped(&self, unit: &str) -> bool {
        matches!(self.text(&format!("{unit}-active")), "" | "inactive" | "failed")
    }

    /// Whether an upgrade has replaced the program of the running daemon.
    pub(super) fn runs_old_daemon(&self) -> bool {
        self.text("pengined-program").ends_with(" (deleted)")
    }

    pub(super) fn is_enabled(&self, unit: &str) -> bool {
        self.text(&format!("{unit}-enabled")) == "enabled"
    }

    /// Whether `pengined` is started with this option.
    pub(super) fn has_option(&self, option: &str) -> bool {
        self.text("options").split([' ', '=', '"', '\'']).any(|word| word == option)
    }

    /// Says that a handover was begun on this machine, and has not ended.
    pub(super) fn unfinished_handover(&self) -> Option<String> {
        let command = self.0.get("handover")?;
        // Today's restart-daemon keeps no record, and so can't continue one.
        let continuation = match command.as_str() {
            "restart-daemon" => "",
            _ => "If the command was interrupted, log in to the node and run it again there. ",
        };
        Some(format!(
            "this node has an unfinished 'pengine cluster {command}'. {continuation}To abandon it, remove \
             /var/lib/pengine/handover on the node. You then have to restore \
             tickets and transient attributes yourself before you end the maintenance"
        ))
    }

    /// Says that calls of Pacemaker's tools wait here for a handover, or have done so.
    pub(super) fn closed_gate(&self) -> Option<String> {
        let text = "a handover holds up the calls of Pacemaker's tools for up to ten minutes. If it was interrupted, run the same \
                    'pengine cluster' command again";
        self.0.contains_key("gate").then(|| text.to_owned())
    }

    pub(super) fn sbd_disks(&self) -> usize {
        self.text("sbd-disks").split(';').filter(|disk| !disk.trim().is_empty()).count()
    }

    /// Whether `corosync.conf` counts on the vote of a quorum device.
    pub(super) fn has_quorum_device(&self) -> bool {
        !self.text("quorum-device-file").is_empty()
    }

    /// Whether the quorum device gives this node its vote.
    pub(super) fn has_vote_of_device(&self) -> bool {
        self.is_active(QUORUM_DEVICE_UNIT) && self.number("votes-of-device").is_some_and(|votes| votes > 0)
    }

    /// A sentence for each link that is down between this node and one that it still reaches on another link.
    pub(super) fn link_problems(&self) -> Vec<String> {
        let mut problems = Vec::new();
        for entry in self.text("links-down").split_whitespace() {
            let [link, from, to] = Vec::from_iter(entry.split(','))[..] else { continue };
            // Both ends get the same sentence, so that it is shown once.
            problems.push(format!(
                "corosync's link {link} between {} and {} is down, so it can't take over if another link fails. Check these addresses, \
                 the network and the firewalls; 'corosync-cfgtool -n' shows the links",
                from.min(to),
                from.max(to)
            ));
        }
        problems
    }

    /// Why `pengined` must not manage this machine as a remote node (REMOTE-40).
    pub(super) fn remote_obstacle(&self) -> Option<&'static str> {
        let sbd = "sbd runs, and pengined doesn't support it on remote nodes. Disable it, and use a fence device";
        self.is_active("sbd").then_some(sbd).or_else(|| self.certificate_obstacle())
    }

    /// Why the connections to remote nodes that this machine has under Pacemaker wouldn't work with `pengined` (REMOTE-4).
    pub(super) fn certificate_obstacle(&self) -> Option<&'static str> {
        (!self.text("remote-certificate").is_empty()).then_some(
            "PCMK_cert_file is set, but pengined connects to remote nodes only with a shared key. Switch all nodes from certificates \
             to a key first",
        )
    }

    /// Whether it is a running cluster node, or a remote node with a host.
    pub(super) fn is_managed(&self) -> bool {
        self.is_active("pengined") || self.is_active("pacemaker") || self.number("remote-hosts").is_some_and(|hosts| hosts > 0)
    }

    /// The unit of its remote daemon, if it has one. One that runs comes first.
    pub(super) fn remote_unit(&self) -> Option<&'static str> {
        let units = ["pengine-remoted", STOCK_REMOTE_UNIT];
        units.into_iter().find(|unit| self.is_active(unit)).or_else(|| units.into_iter().find(|unit| self.is_installed(unit)))
    }

    /// Why `pengined` must not run beside this machine's sbd.
    pub(super) fn sbd_obstacle(&self) -> Option<&'static str> {
        let is_missing = self.is_enabled("sbd") && !self.is_active("sbd") && self.is_active("corosync");
        is_missing.then_some("sbd is enabled but not running, which prevents pengined from starting; fix or disable sbd")
    }

    /// Why the `dlm_controld` that runs there would never learn that a node is fenced (STON-42).
    pub(super) fn dlm_problem(&self) -> Option<String> {
        let library = self.0.get("dlm-missing-library")?;
        Some(format!(
            "DLM's helper dlm_stonith needs {library}, which is missing, so GFS2 would hang when a node is lost. Make {library} a \
             link to the installed libstonithd"
        ))
    }
}
