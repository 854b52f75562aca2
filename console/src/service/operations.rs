//! What agents said about a service, newest first.

use maud::{Markup, html};
use pengine::Cib;
use pengine::agent::ActionTime;
use pengine::cib::ElementRef;
use pengine::record::is_instance;
use pengine::report::exit_text;

use crate::clock::time_element;

/// How many operations are shown.
const SHOWN: usize = 30;

/// A call of an agent, as the history has it.
struct Operation<'c> {
    node: &'c str,
    name: &'c str,
    interval_ms: u32,
    status: i64,
    /// Whether the cluster expected another result.
    is_failure: bool,
    reason: &'c str,
    /// In seconds since the epoch.
    at: i64,
    took_ms: Option<u64>,
}

pub(super) fn history(cib: &Cib, id: &str) -> Markup {
    let mut operations: Vec<Operation<'_>> = entries(cib, id).collect();
    operations.sort_by_key(|operation| std::cmp::Reverse(operation.at));
    html! {
        @if operations.is_empty() {
            p.empty { "No agent was called for it yet." }
        } @else {
            div.scroll {
                table.full {
                    thead { tr { @for title in ["When", "What", "Node", "Result"] { th scope="col" { (title) } } } }
                    tbody { @for operation in operations.iter().take(SHOWN) { (row(operation)) } }
                }
            }
        }
    }
}

fn row(operation: &Operation<'_>) -> Markup {
    html! {
        tr class=[operation.is_failure.then_some("bad")] {
            td { (time_element(operation.at)) }
            td {
                (operation.name)
                @if operation.interval_ms > 0 { " every " (ActionTime { ms: operation.interval_ms }) }
            }
            td { (operation.node) }
            td {
                (exit_text(operation.status))
                @if !operation.reason.is_empty() { ": " (operation.reason) }
                @if let Some(took) = operation.took_ms { " " small { "after " (took) " ms" } }
            }
        }
    }
}

fn entries<'c>(cib: &'c Cib, id: &str) -> impl Iterator<Item = Operation<'c>> {
    let states = cib.section("status").into_iter().flat_map(|status| status.children_named("node_state"));
    states.flat_map(move |state| {
        let node = state.attr("uname").or_else(|| state.id()).unwrap_or_default();
        let histories = state.descendants().filter(|element| element.name() == "lrm_resource");
        let own = histories.filter(move |history| history.id().is_some_and(|name| is_instance(name, id)));
        own.flat_map(|history| history.children_named("lrm_rsc_op")).filter_map(move |entry| operation(node, entry))
    })
}

fn operation<'c>(node: &'c str, entry: ElementRef<'c>) -> Option<Operation<'c>> {
    let number = |name: &str| entry.attr(name).and_then(|text| text.parse::<i64>().ok());
    let status = number("rc-code")?;
    // The key ends with the result that the cluster expected.
    let key = entry.attr("transition-key").unwrap_or_default();
    let expected = key.split(':').nth(2).and_then(|text| text.parse().ok()).unwrap_or(0);
    Some(Operation {
        node,
        name: entry.attr("operation")?,
        interval_ms: number("interval").and_then(|interval| interval.try_into().ok()).unwrap_or(0),
        status,
        is_failure: status != expected,
        reason: entry.attr("exit-reason").unwrap_or_default(),
        at: number("last-rc-change").unwrap_or(0),
        took_ms: number("exec-time").and_then(|time| time.try_into().ok()),
    })
}
