//! All commands take a setting as `NAME VALUE` or as `NAME=VALUE`.

use pengine_control::exit_status;

use super::super::CommandError;

/// The name, and the value if there is one.
pub(super) fn pair<'a>(first: &'a str, second: Option<&'a str>) -> (&'a str, Option<&'a str>) {
    first.split_once('=').filter(|_| second.is_none()).map_or((first, second), |(name, value)| (name, Some(value)))
}

/// The same for a command that needs the value.
pub(super) fn required_pair<'a>(first: &'a str, second: Option<&'a str>) -> Result<(&'a str, &'a str), CommandError> {
    let (name, value) = pair(first, second);
    let missing = || CommandError::new(exit_status::USAGE, format_args!("the value is missing. Write {name}=VALUE"));
    Ok((name, value.ok_or_else(missing)?))
}
