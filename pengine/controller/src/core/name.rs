//! Names that can be ids in the document, names of files, and names of variables.

/// The rule of [`is_id`](pengine::cib::edit::is_id), in the words of messages.
pub(super) const RULE: &str = "a valid name begins with a letter, and contains only letters, digits, '.', '-' and '_'";
