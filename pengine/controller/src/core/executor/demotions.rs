//! Lets changed parameters reach demoted instances. The scheduler plans restarts from the digests in the histories, and ignores
//! those of a demotion.

use std::collections::BTreeSet;

use pengine::cib::ElementRef;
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
        let mut demoted = match &self.demoted {
            Some(known) => demoted_among(context.document.histories_of(&known.iter().map(String::as_str).collect())),
            None => demoted_among(context.document.histories()),
        };
        let primitives = BTreeSet::from_iter(demoted.iter().map(|(_, name)| base_name(name).to_owned()));
        if !demoted.is_empty() {
            // A start would end the failure, and with it the recovery.
            let failed = context.present_instances_of(&primitives.iter().map(String::as_str).collect());
            let failed = failed.into_iter().filter(|instance| instance.failed);
            let failed: BTreeSet<String> = failed.map(|instance| base_name(&instance.name).to_owned()).collect();
            if demoted.extract_if(.., |(_, name)| failed.contains(base_name(name))).count() > 0 {
                self.compared_configuration = None;
            }
        }
        self.demoted = Some(primitives);
        record_as_starts(context, demoted);
    }
}

/// Makes sure that outdated parameters restart the instances of these primitives, on all nodes or on one.
pub(in crate::core) fn prepare_restart(context: &mut Context, primitives: &[String], only: Option<&str>) {
    restart_after_start(context, primitives, only);
    let mut demoted = demoted_among(context.document.histories_of(&primitives.iter().map(String::as_str).collect()));
    demoted.retain(|(node, _)| only.is_none_or(|only| only == node));
    record_as_starts(context, demoted);
}

/// The node and the name of each instance whose last operation was a demotion.
fn demoted_among<'d>(histories: impl Iterator<Item = (&'d str, ElementRef<'d>)>) -> Vec<(String, String)> {
    let demoted = histories.filter(|(_, history)| last_demotion(*history).is_some());
    let mut found = Vec::from_iter(demoted.filter_map(|(node, history)| Some((node.to_owned(), history.id()?.to_owned()))));
    // A restored controller finds them in another order.
    found.sort();
    found
}

/// The scheduler compares the parameters of a start, but not those of a demotion.
pub(super) fn record_as_starts(context: &mut Context, demoted: Vec<(String, String)>) {
    for (node, resource) in demoted {
        context.share(SharedChange::Status(StatusChange::DemotionAsStart { node, resource }));
    }
}
