//! The section with the operations that have failed.

use std::fmt::Write;

use crate::cib::Escaped;
use crate::report::document::FailedAction;

/// Writes the section. Without failures there is none.
pub(super) fn section(failed: &[FailedAction]) -> String {
    if failed.is_empty() {
        return String::new();
    }
    let mut page = String::from("<section id=\"failures\">\n<h2>Failed operations</h2>\n<ul>\n");
    for at in failed {
        let reason = at.exit_reason.as_ref().filter(|reason| !reason.is_empty());
        let reason = reason.map_or_else(String::new, |reason| format!(": {}", Escaped(reason)));
        let (key, node, text) = (Escaped(&at.key), Escaped(&at.node), Escaped(&at.exit_text));
        let _ = writeln!(page, "<li><b>{key}</b> on <i>{node}</i>: {text} (exit status {}){reason}</li>", at.exit_status);
    }
    page + "</ul>\n</section>\n"
}
