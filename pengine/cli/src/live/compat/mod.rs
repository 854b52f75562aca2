//! What this program does itself for a daemon that is too old for it.

mod stop_first;

use pengine_control::{Change, CibChange, ExtendedRequest, Reply, ReplyDetails, RequestOptions};
use pengine_controller::core::change::Move;
pub(super) use stop_first::stop_removed;

use super::super::CommandError;
use super::Daemon;
use super::change::{ChangeArgs, Submission};
use super::moves::with_move;

/// Makes a move with a role or a lifetime as an edit of the configuration.
pub(super) fn move_by_edit(daemon: &Daemon, args: &ChangeArgs, wish: &Move) -> Result<(), CommandError> {
    let (moved, version) = with_move(daemon, args, wish)?;
    let edit = Change::Cib(CibChange::Replace { xml: moved.to_xml(), base: Some(version) });
    args.make(daemon, Submission::from(wish.command()).by_constraints(edit))
}

/// Sends a refresh or its dry run. An older daemon gets a cleanup, because it drops the history at each cleanup.
pub(super) fn refresh(
    daemon: &Daemon,
    request: &ExtendedRequest,
    options: &RequestOptions,
) -> Result<(Reply, ReplyDetails), CommandError> {
    let cleanup = request.with_same_rights();
    match daemon.send_new(request, cleanup.needs_write(), options) {
        Err(error) if error.is_too_old => daemon.send(&cleanup, options, None),
        answer => answer,
    }
}
