//! Starts corosync, the quorum device and `pengined` on some machines, and waits for each.

use std::collections::BTreeSet;
use std::thread::sleep;
use std::time::{Duration, Instant};

use super::super::patience::{Patience, Progress};
use super::super::setup::Setup;
use super::super::steps::act;
use super::super::units::{QUORUM_DEVICE_UNIT, START_AT_BOOT, systemctl_on};
use super::host::{HERE, Host, names};
use crate::CommandError;
use crate::live::steering::Steering;
use crate::output::print_warning;

/// How long a daemon may take to find its peers.
pub(super) const PATIENCE: Patience = Patience(Duration::from_secs(120));
/// How long after the first link to a node the others may come up.
const TIME_FOR_LINKS: Duration = Duration::from_secs(5);

/// The steps that bring some hosts into the cluster of this machine.
#[derive(Debug, Clone, Copy)]
pub(super) struct Daemons<'a> {
    pub(super) hosts: &'a [Host],
    pub(super) has_device: bool,
    pub(super) is_dry_run: bool,
}

impl Daemons<'_> {
    pub(super) fn start_now_and_at_boot(self, steering: &Steering) -> Result<(), CommandError> {
        self.start_corosync()?;
        act(self.is_dry_run, format_args!("let the cluster start at boot on {}", names(self.hosts)), || {
            self.on_each(START_AT_BOOT)
        })?;
        self.start_after_corosync(steering)
    }

    pub(super) fn start_now(self, steering: &Steering) -> Result<(), CommandError> {
        self.start_corosync()?;
        self.start_after_corosync(steering)
    }

    /// Nothing else starts before corosync has joined. A node that is cut off could take the device's vote from the running nodes, or
    /// fence them.
    fn start_corosync(self) -> Result<(), CommandError> {
        act(self.is_dry_run, format_args!("start corosync on {}", names(self.hosts)), || {
            for host in self.hosts {
                let setup = Setup::of(host.machine())?;
                // Debian starts corosync with a sample file. One that has peers stays, because they would fence a node that leaves.
                let has_peers = setup.text("members").split_whitespace().count() > 1;
                let verb = if has_peers || !setup.is_stopped("pengined") { "start" } else { "restart" };
                systemctl_on(host.member(), verb, "corosync")?;
            }
            PATIENCE.wait(|| self.membership())
        })
    }

    fn membership(self) -> Result<Progress<()>, CommandError> {
        let own = Setup::of(HERE)?;
        for host in self.hosts.iter().filter(|host| !host.is_here) {
            // Each node is among its own members, so two nodes with the same list see each other.
            if own.text("members").is_empty() || Setup::of(host.machine())?.text("members") != own.text("members") {
                return Ok(Err(format!(
                    "corosync on {} has not joined. Check its addresses, and that the firewalls let UDP port 5405 through",
                    host.name
                )));
            }
        }
        Ok(Ok(()))
    }

    fn start_after_corosync(self, steering: &Steering) -> Result<(), CommandError> {
        if self.has_device {
            self.start_device()?;
        }
        act(self.is_dry_run, format_args!("start pengined on {}", names(self.hosts)), || {
            self.hosts.iter().try_for_each(|host| systemctl_on(host.member(), "start", "pengined"))?;
            PATIENCE.wait(|| self.presence(steering))?;
            self.warn_of_links()
        })
    }

    /// One link is enough to join, so nothing else would show that a firewall blocks another.
    fn warn_of_links(self) -> Result<(), CommandError> {
        let began = Instant::now();
        loop {
            let mut problems = BTreeSet::new();
            for host in self.hosts {
                problems.extend(Setup::of(host.machine())?.link_problems());
            }
            if problems.is_empty() || began.elapsed() > TIME_FOR_LINKS {
                for problem in problems {
                    print_warning(problem);
                }
                return Ok(());
            }
            sleep(TIME_FOR_LINKS / 5);
        }
    }

    fn presence(self, steering: &Steering) -> Result<Progress<()>, CommandError> {
        // Until it has joined, a new daemon refuses the request.
        let status = match steering.status() {
            Ok(status) => status,
            Err(error) => return Ok(Err(error.message)),
        };
        Ok(match self.hosts.iter().find(|host| !host.is_online(&status)) {
            Some(host) => Err(format!("{} is not online. 'journalctl --unit pengined' there may say why", host.name)),
            None => Ok(()),
        })
    }

    pub(super) fn start_device(self) -> Result<(), CommandError> {
        act(self.is_dry_run, format_args!("start {QUORUM_DEVICE_UNIT} on {}", names(self.hosts)), || {
            // After some failures in a row, systemd refuses a start until they are reset.
            let start = format!("systemctl reset-failed {QUORUM_DEVICE_UNIT} 2>/dev/null; systemctl start {QUORUM_DEVICE_UNIT}");
            self.on_each(&start)
        })
    }

    /// Waits until the quorum device gives each host its vote.
    pub(super) fn await_device(self) -> Result<(), CommandError> {
        act(self.is_dry_run, "wait for the vote of the quorum device", || PATIENCE.wait(|| self.vote_of_device()))
    }

    fn vote_of_device(self) -> Result<Progress<()>, CommandError> {
        for host in self.hosts {
            if !Setup::of(host.machine())?.has_vote_of_device() {
                return Ok(Err(format!(
                    "the quorum device gives {} no vote, so the loss of a node may cost the quorum. 'journalctl --unit \
                     {QUORUM_DEVICE_UNIT}' there may say why",
                    host.name
                )));
            }
        }
        Ok(Ok(()))
    }

    pub(super) fn on_each(self, command: &str) -> Result<(), CommandError> {
        self.hosts.iter().try_for_each(|host| host.machine().text(command).map(drop))
    }
}
