//! Lets changed parameters reach demoted instances. The scheduler plans restarts from the digests in the histories, and ignores
//! those of a demotion.

use std::collections::BTreeSet;

use pengine_control::Version;

use super::Executor;
use super::due_restarts::restart_after_start;
use crate::core::base_name;
use crate::core::context::Context;
use crate::core::shared::SharedChange;
use crate::core::status_change::{StatusChange, last_demotion};

impl Executor {
    /// Lets a new configuration reach demoted instances, too (EXEC-24). A demotion that is under way counts when it has ended.
    pub(super) fn compare_demoted_instances(&mut self, context: &mut Context) {
        let configuration = Some(Version { num_updates: 0, ..context.document.version() });
        if self.compared_configuration == configuration {
            return;
        }
        if context.commands.iter().next().is_none() {
            self.compared_configuration = configuration;
        }
        let mut demoted = if self.has_no_demotions { Vec::new() } else { demoted_instances(context) };
        self.has_no_demotions = demoted.is_empty();
        if !demoted.is_empty() {
            // A start would end the failure, and with it the recovery.
            let failed = context.active_in(context.document.cib()).into_iter().filter(|instance| instance.failed);
            let failed: BTreeSet<String> = failed.map(|instance| base_name(&instance.name).to_owned()).collect();
            if demoted.extract_if(.., |(_, name)| failed.contains(base_name(name))).count() > 0 {
                self.compared_configuration = None;
            }
        }
        record_as_starts(context, demoted);
    }
}

/// Makes sure that outdated parameters restart the instances of these primitives, on all nodes or on one.
pub(in crate::core) fn prepare_restart(context: &mut Context, primitives: &[String], only: Option<&str>) {
    restart_after_start(context, primitives, only);
    let is_meant =
        |node: &str, name: &str| only.is_none_or(|only| only == node) && primitives.iter().any(|id| id == base_name(name));
    record_as_starts(context, demoted_instances(context).into_iter().filter(|(node, name)| is_meant(node, name)).collect());
}

/// The node and the name of each instance whose last operation was a demotion.
fn demoted_instances(context: &Context) -> Vec<(String, String)> {
    let demoted = context.document.histories().filter(|(_, history)| last_demotion(*history).is_some());
    demoted.filter_map(|(node, history)| Some((node.to_owned(), history.id()?.to_owned()))).collect()
}

/// The scheduler compares the parameters of a start, but not those of a demotion.
pub(super) fn record_as_starts(context: &mut Context, demoted: Vec<(String, String)>) {
    for (node, resource) in demoted {
        context.share(SharedChange::Status(StatusChange::DemotionAsStart { node, resource }));
    }
}
