//! Shows in the text format of Prometheus which services would survive the loss of which nodes.

use std::fmt::Write;

use crate::analysis::audit::{Audit, AuditReport, End, Scenario};

impl Audit {
    /// Metrics about the failures of nodes in a report of this audit. `now` is the real time in seconds since the epoch.
    #[must_use]
    pub fn metrics(&self, report: &AuditReport, now: i64) -> String {
        let services: Vec<_> = self.wanted_services().into_iter().map(|(name, is_up)| (name, escaped(name), is_up)).collect();
        let mut text = String::new();

        let name = declare(
            &mut text,
            "service_up",
            "Whether a service is running once the cluster is idle, with a promoted instance if it is promotable.",
        );
        for (_, service, is_up) in &services {
            let _ = writeln!(text, "{name}{{service=\"{service}\"}} {}", u8::from(*is_up));
        }

        let name = declare(&mut text, "survives_node_loss", "Whether a service would be up after the loss of a node right now.");
        for at in &report.scenarios {
            let Scenario::NodeFailure { node } = &at.scenario else { continue };
            let node = escaped(node);
            for (id, service, is_up) in &services {
                let is_listed = at.survives.contains(id);
                let survives = *is_up && is_listed && at.end == End::Settled;
                let _ = writeln!(text, "{name}{{service=\"{service}\",lost_node=\"{node}\"}} {}", u8::from(survives));
            }
        }

        let name = declare(&mut text, "node_fenceable", "Whether fencing is on, and the other nodes have a way to fence a node.");
        for (node, is_fenceable) in self.fenceable_nodes() {
            let _ = writeln!(text, "{name}{{target=\"{}\"}} {}", escaped(node), u8::from(is_fenceable));
        }

        let name = declare(&mut text, "timestamp_seconds", "When the audit was made.");
        let _ = writeln!(text, "{name} {now}");
        text
    }
}

/// Writes the head of a metric, and returns its whole name.
fn declare(text: &mut String, name: &str, help: &str) -> String {
    let name = format!("pengine_audit_{name}");
    let _ = writeln!(text, "# HELP {name} {help}\n# TYPE {name} gauge");
    name
}

fn escaped(label: &str) -> String {
    label.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n")
}
