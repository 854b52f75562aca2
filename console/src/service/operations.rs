//! What agents said about a service, newest first.

use maud::{Markup, html};
use pengine::Cib;
use pengine::agent::ActionTime;
use pengine::record::{Entry, is_instance};
use pengine::report::{execution_text, exit_text};

use crate::clock::time_element;

/// How many operations are shown.
const SHOWN: usize = 30;

pub(super) fn history(cib: &Cib, id: &str) -> Markup {
    let mut operations: Vec<_> = entries(cib, id).collect();
    operations.sort_by_key(|(_, entry)| std::cmp::Reverse(entry.changed_at()));
    html! {
        @if operations.is_empty() {
            p.empty { "No agent was called for it yet." }
        } @else {
            div.scroll {
                table.full {
                    thead { tr { @for title in ["When", "What", "Node", "Result"] { th scope="col" { (title) } } } }
                    tbody { @for (node, entry) in operations.iter().take(SHOWN) { (row(node, entry)) } }
                }
            }
        }
    }
}

fn row(node: &str, entry: &Entry<'_>) -> Markup {
    html! {
        tr class=[entry.has_failed().then_some("bad")] {
            td { (time_element(entry.changed_at().unwrap_or(0))) }
            td {
                (entry.operation())
                @if entry.interval_ms() > 0 { " every " (ActionTime { ms: entry.interval_ms() }) }
            }
            td { (node) }
            td {
                @if entry.has_exit_status() { (exit_text(entry.exit_status())) } @else { (execution_text(entry.execution())) }
                @if let Some(reason) = entry.reason() { ": " (reason) }
                @if let Some(took) = entry.took_ms().filter(|_| !entry.is_pending()) { " " small { "after " (took) " ms" } }
            }
        }
    }
}

/// The entries of a primitive on all nodes, each with its node.
fn entries<'c>(cib: &'c Cib, id: &str) -> impl Iterator<Item = (&'c str, Entry<'c>)> {
    let states = cib.section("status").into_iter().flat_map(|status| status.children_named("node_state"));
    states.flat_map(move |state| {
        let node = state.attr("uname").or_else(|| state.id()).unwrap_or_default();
        let histories = state.descendants().filter(|element| element.name() == "lrm_resource");
        let own = histories.filter(move |history| history.id().is_some_and(|name| is_instance(name, id)));
        own.flat_map(Entry::all_in).map(move |entry| (node, entry))
    })
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn table(operation: &str, execution: i32, status: i32, expected: i32) -> String {
        let xml = format!(
            r#"<cib validate-with="pacemaker-4.0"><configuration/><status><node_state id="1" uname="n1"><lrm><lrm_resources>
            <lrm_resource id="web"><lrm_rsc_op id="web_last_0" operation="{operation}" interval="0" op-status="{execution}"
            rc-code="{status}" transition-key="1:1:{expected}:owner"/></lrm_resource></lrm_resources></lrm></node_state></status></cib>"#
        );
        history(&Cib::parse(xml).unwrap(), "web").into_string()
    }

    #[test]
    fn only_failures_are_marked() {
        let is_marked = |table: String| table.contains(r#"class="bad""#);
        assert!(is_marked(table("start", 0, 1, 0)));
        assert!(!is_marked(table("start", -1, 193, 0)), "a pending start");
        assert!(!is_marked(table("monitor", 0, 0, 7)), "a probe that has found its resource");
    }
}
