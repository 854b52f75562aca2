//! `pengine cluster change-key`: replaces corosync's key in a running cluster.

use pengine::record::configured_remotes;

use super::super::files::{Files, new_key};
use super::super::print_line;
use super::super::remote_key::FALLBACK;
use super::super::steps::refuse_if_any;
use super::running::{RunningCluster, Survey};
use crate::CommandError;

pub(super) fn change(cluster: &RunningCluster) -> Result<(), CommandError> {
    let Survey { setups, mut obstacles } = cluster.survey(&cluster.hosts, |_| ())?;
    if cluster.files.key.is_empty() || cluster.configuration.contains_key() {
        obstacles.push(
            "corosync doesn't read its key from a file. Edit corosync.conf, and run 'pengine cluster propagate --reload'"
                .to_owned(),
        );
    }
    let is_shared = setups.iter().any(|(_, setup)| setup.text("remote-key-file") == FALLBACK);
    if is_shared && !configured_remotes(cluster.cib.root()).is_empty() {
        obstacles.push(
            "the remote nodes use corosync's key, and a new one would get them fenced. First give them their own; see 'pengine cluster \
             remote-key'"
                .to_owned(),
        );
    }
    refuse_if_any(obstacles)?;
    if cluster.is_dry_run {
        print_line("Would make a new key for corosync")?;
    }
    cluster.install(&Files { key: new_key()?, ..cluster.files.clone() }, &cluster.hosts)?;
    cluster.reload()?;
    cluster.conclude("All nodes use the new key. Make a new backup, because older ones have the old key")
}
