//! Checks the rights on all machines before a command changes any.

use pengine_control::exit_status::NOT_ALLOWED;

use super::super::CommandError;
use super::machine::Machine;
use super::patience::items;

/// Fails unless commands run as root on a machine.
pub(super) fn require_root(machine: Machine<'_>, is_root: bool) -> Result<(), CommandError> {
    let problem = match machine.address {
        _ if is_root => return Ok(()),
        None => "this command needs root's rights; run it as root".to_owned(),
        Some(address) => {
            format!(
                "ssh doesn't log in to {address} as root, or as a user who may use sudo without a password; check 'User' in the configuration of ssh, and that sudo has no 'requiretty' for that user"
            )
        }
    };
    Err(CommandError::new(NOT_ALLOWED, problem))
}

/// Whether the machine has answered, but not to a user with enough rights.
pub(super) fn is_lacking(error: &CommandError) -> bool {
    error.status == NOT_ALLOWED
}

/// Takes a result for each machine, and fails with all that lack rights. Returns the others.
pub(super) fn on_all<T>(
    results: impl IntoIterator<Item = Result<T, CommandError>>,
) -> Result<Vec<Result<T, CommandError>>, CommandError> {
    let results: Vec<_> = results.into_iter().collect();
    let errors = results.iter().filter_map(|result| result.as_ref().err());
    let lacking = items(errors.filter(|error| is_lacking(error)).map(|error| error.message.clone()));
    if lacking.is_empty() {
        return Ok(results);
    }
    Err(CommandError::new(NOT_ALLOWED, format_args!("nothing was changed, because rights are missing:{lacking}")))
}
