//! What `pengine cluster add-remote` asks of the running cluster.

use pengine::cib::EditableCib;
use pengine::crm_language::{LoadMode, LoadOptions, load};
use pengine::record::configured_remotes;
use pengine_control::exit_status;

use super::super::socket::SocketArg;
use super::super::{CommandError, status};
use super::Daemon;
use super::change::ChangeArgs;
use super::configure::add_text;
use super::node_removal::daemon_at;

/// The connection to a new remote node.
pub(crate) struct Addition {
    daemon: Daemon,
    /// Its definition in the configuration language.
    text: String,
}

impl Addition {
    /// Fails if the configuration can't take the connection, before any machine is changed.
    pub(crate) fn check(socket: &SocketArg, name: &str, text: String) -> Result<Self, CommandError> {
        let daemon = daemon_at(socket);
        let mut cib =
            EditableCib::parse(&daemon.cib_text(None)?.0).map_err(|error| CommandError::new(status::UNREADABLE, error))?;
        if configured_remotes(cib.root()).iter().any(|remote| remote.name == name) {
            let problem =
                format_args!("{name} is a remote node of this cluster already. If it is offline, 'pengine status' says why");
            return Err(CommandError::new(exit_status::FAILED, problem));
        }
        match load(&mut cib, &text, &LoadOptions::new(LoadMode::Add)).err().and_then(|errors| errors.into_iter().next()) {
            Some(error) => Err(CommandError::new(exit_status::FAILED, format_args!("{name} can't be added: {}", error.problem))),
            None => Ok(Self { daemon, text }),
        }
    }

    /// Saves it, and waits until the node is online.
    pub(crate) fn make(&self, is_dry_run: bool) -> Result<(), CommandError> {
        add_text(&self.daemon, &self.text, if is_dry_run { ChangeArgs::dry_run() } else { ChangeArgs::default().waiting() })
    }
}
