//! Whether the daemon manages its machine alone or as part of a cluster.

use std::path::{Path, PathBuf};

use tracing::warn;

use crate::cli::Options;
use crate::disk::PreviousMode;

/// The usual path of corosync's configuration.
pub(crate) const COROSYNC: &str = "/etc/corosync/corosync.conf";

/// How the machine is managed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mode {
    /// Alone.
    Standalone,
    /// With the other nodes that corosync knows.
    Cluster,
}

/// Why the daemon can't know how to manage the machine.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ModeError {
    /// This program was built without corosync.
    #[error(
        "this pengined was built without corosync; to manage this machine alone, add --standalone to the options (of the service: \
         PENGINED_OPTIONS in /etc/default/pengined), and for a cluster build it with \
         `cargo build --release -p pengined --features corosync`"
    )]
    NoCluster,
    /// Neither the options nor the machine tell it.
    #[error(
        "choose how this machine is managed. Alone: add --standalone to the options (of the service: PENGINED_OPTIONS in \
         /etc/default/pengined). In a cluster: configure corosync with `pengine cluster init` or `pengine cluster join`, and start \
         it; {} is not there yet", .0.display()
    )]
    Undecided(PathBuf),
}

/// What the mode depends on.
struct Evidence<'a> {
    standalone_option: bool,
    knows_clusters: bool,
    has_corosync: bool,
    previous_mode: PreviousMode,
    configuration: &'a Path,
}

impl Mode {
    /// The mode from the options, or else the one that fits the machine.
    ///
    /// # Errors
    ///
    /// [`ModeError`].
    pub fn find(options: &Options) -> Result<Self, ModeError> {
        let configuration = options.corosync.as_deref().unwrap_or(Path::new(COROSYNC));
        // Corosync may run with another configuration than the usual one.
        let may_run = !options.is_standalone && options.corosync.is_none();
        let evidence = Evidence {
            standalone_option: options.is_standalone,
            knows_clusters: cfg!(feature = "corosync"),
            // A file that can't be examined may exist, and then acting alone could cause a split brain.
            has_corosync: configuration.try_exists().unwrap_or(true) || (may_run && runs_corosync()),
            previous_mode: PreviousMode::of(&options.state),
            configuration,
        };
        let mode = evidence.mode()?;
        if mode == Self::Standalone && !options.is_standalone {
            warn!(
                "manages this machine alone, as before; say so by --standalone in the options (of the service: PENGINED_OPTIONS in \
                 /etc/default/pengined), as this is only a guess"
            );
        }
        Ok(mode)
    }
}

impl Evidence<'_> {
    /// A standalone daemon stays standalone if there can't be a cluster. Otherwise this needs the option: two machines that
    /// both act alone would run the same services.
    fn mode(&self) -> Result<Mode, ModeError> {
        match self {
            Self { standalone_option: true, .. } | Self { has_corosync: false, previous_mode: PreviousMode::Standalone, .. } => {
                Ok(Mode::Standalone)
            }
            Self { knows_clusters: false, .. } => Err(ModeError::NoCluster),
            Self { has_corosync: true, .. } => Ok(Mode::Cluster),
            Self { configuration, .. } => Err(ModeError::Undecided(configuration.to_path_buf())),
        }
    }
}

/// Whether corosync is running, wherever its configuration is.
#[cfg(feature = "corosync")]
fn runs_corosync() -> bool {
    crate::membership::Corosync::is_running()
}

#[cfg(not(feature = "corosync"))]
fn runs_corosync() -> bool {
    false
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_option_or_an_earlier_run_makes_a_node_standalone() {
        let mode = |standalone_option, has_corosync, previous_mode| {
            let configuration = Path::new("/corosync.conf");
            Evidence { standalone_option, knows_clusters: true, has_corosync, previous_mode, configuration }.mode().ok()
        };
        for previous_mode in [PreviousMode::None, PreviousMode::Standalone, PreviousMode::Cluster] {
            assert_eq!(mode(false, true, previous_mode), Some(Mode::Cluster), "{previous_mode:?}");
            assert_eq!(mode(true, true, previous_mode), Some(Mode::Standalone), "{previous_mode:?}");
            assert_eq!(
                mode(false, false, previous_mode),
                (previous_mode == PreviousMode::Standalone).then_some(Mode::Standalone),
                "{previous_mode:?}"
            );
        }
    }
}
