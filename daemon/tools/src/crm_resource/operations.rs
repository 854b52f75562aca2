//! The operations in the history, as `crm_resource` lists them.

use pengine::cib::ElementRef;
use pengine::record::Entry;

use crate::session::{Session, ToolError};

/// The operations in the history, one on each line. Agents read the last word.
pub(super) fn operations(session: &mut Session<'_>, resource: Option<&str>, node: Option<&str>) -> Result<String, ToolError> {
    let cib = session.cib()?;
    let mut lines = String::new();
    let states = cib.section("status").into_iter().flat_map(|status| status.children_named("node_state"));
    for state in
        states.filter(|state| node.is_none_or(|node| state.attr("uname").is_some_and(|name| name.eq_ignore_ascii_case(node))))
    {
        let history = state.child("lrm").and_then(|lrm| lrm.child("lrm_resources"));
        let resources = history.into_iter().flat_map(|history| history.children_named("lrm_resource"));
        for at in resources.filter(|at| resource.is_none_or(|resource| at.id() == Some(resource))) {
            for operation in at.children_named("lrm_rsc_op") {
                lines.push_str(&operation_line(state, at, operation));
            }
        }
    }
    Ok(lines)
}

fn operation_line(state: ElementRef<'_>, resource: ElementRef<'_>, operation: ElementRef<'_>) -> String {
    let agent: Vec<&str> = ["class", "provider", "type"].into_iter().filter_map(|name| resource.attr(name)).collect();
    let entry = Entry::read(operation);
    let attr = |name| operation.attr(name).unwrap_or("");
    let end = match entry {
        _ if entry.is_pending() => "pending",
        _ if entry.has_exit_status() => "complete",
        _ => "failed",
    };
    format!(
        "{}\t({}):\t {} (node={}, call={}, rc={}, exec={}ms): {end}\n",
        resource.id().unwrap_or(""),
        agent.join(":"),
        attr("operation_key"),
        state.attr("uname").unwrap_or(""),
        attr("call-id"),
        entry.exit_status(),
        attr("exec-time"),
    )
}
