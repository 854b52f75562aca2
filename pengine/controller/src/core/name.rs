//! Names that can be ids in the document, names of files, and names of variables.

/// The rule of [`is_id`](pengine::cib::edit::is_id), in the words of messages.
pub(super) const RULE: &str = "it begins with a letter, and has letters, digits, '.', '-' and '_'";
