//! Restarts that a user asks for, or that changed parameters need. The scheduler plans both from the digests in the histories.

use std::collections::BTreeSet;

use pengine::wanted::Assessment;
use pengine_control::{ProblemKind, Refusal, Version};

use super::document::base_name;
use super::shared::SharedChange;
use super::status_change::{StatusChange, last_demotion};
use super::{Core, Forget, Rehearsal, StateChange};
use crate::verdict::{Issue, hindrance_text};

impl Core {
    /// Makes sure that outdated parameters restart the instances of these primitives, on all nodes or on one.
    pub(super) fn prepare_restart(&mut self, primitives: &[String], only: Option<&str>) {
        if only.is_none() {
            self.commands.restart_after_start(primitives);
        }
        let is_meant =
            |node: &str, name: &str| only.is_none_or(|only| only == node) && primitives.iter().any(|id| id == base_name(name));
        self.record_as_starts(self.demoted_instances().into_iter().filter(|(node, name)| is_meant(node, name)).collect());
    }

    /// Lets a new configuration reach demoted instances, too (EXEC-24). A demotion that is under way counts when it has ended.
    pub(super) fn compare_demoted_instances(&mut self) {
        let configuration = Some(Version { num_updates: 0, ..self.document.version() });
        if self.compared_configuration == configuration {
            return;
        }
        if self.commands.iter().next().is_none() {
            self.compared_configuration = configuration;
        }
        let mut demoted = self.demoted_instances();
        if !demoted.is_empty() {
            // A start would end the failure, and with it the recovery.
            let failed = self.active_in(self.document.cib()).into_iter().filter(|instance| instance.failed);
            let failed: BTreeSet<String> = failed.map(|instance| base_name(&instance.name).to_owned()).collect();
            if demoted.extract_if(.., |(_, name)| failed.contains(base_name(name))).count() > 0 {
                self.compared_configuration = None;
            }
        }
        self.record_as_starts(demoted);
    }

    /// The node and the name of each instance whose last operation was a demotion.
    fn demoted_instances(&self) -> Vec<(String, String)> {
        let demoted = self.document.histories().filter(|(_, history)| last_demotion(*history).is_some());
        demoted.filter_map(|(node, history)| Some((node.to_owned(), history.id()?.to_owned()))).collect()
    }

    /// The scheduler compares the parameters of a start, but not those of a demotion.
    pub(super) fn record_as_starts(&mut self, demoted: Vec<(String, String)>) {
        for (node, resource) in demoted {
            self.share(SharedChange::Status(StatusChange::DemotionAsStart { node, resource }));
        }
    }

    /// Fails if a restart can't be made as it is asked for.
    pub(super) fn check_restarts(&self, changes: &[StateChange]) -> Result<(), Refusal> {
        for change in changes {
            let StateChange::Forgotten { primitives, node, what: Forget::Parameters } = change else { continue };
            // Such an instance would restart by surprise, when the cluster manages it again.
            let held = Assessment::of(self.document.cib(), &self.engine_settings(), self.circumstances()).held;
            let mut meant = held.iter().filter(|(resource, ..)| primitives.contains(resource));
            if let Some((resource, place, hindrance)) = meant.find(|(_, place, _)| node.iter().all(|node| node == place)) {
                let state = hindrance_text(resource, hindrance);
                let has_others = node.is_none() && self.active_resources().nodes_of(primitives).len() > 1;
                let advice = if has_others { "; restart the others one by one" } else { "" };
                return Err(Refusal::Invalid {
                    reason: format!("nothing restarts '{resource}' on {place}, because {state}{advice}"),
                });
            }
        }
        self.rehearse_restarts(changes)
    }

    /// Fails if a restart would do something else: get stuck below an unmanaged resource, or become a migration to a node whose
    /// failure it ends. A busy cluster can't tell.
    fn rehearse_restarts(&self, changes: &[StateChange]) -> Result<(), Refusal> {
        let restarts = || {
            changes.iter().filter_map(|change| match change {
                StateChange::Forgotten { primitives, node, what: Forget::Parameters } => Some((change, primitives, node)),
                _ => None,
            })
        };
        if restarts().next().is_none() || !self.is_settled() {
            return Ok(());
        }
        let active = self.active_in(self.document.cib());
        let unmanaged: BTreeSet<&str> = active.iter().filter(|at| !at.managed).map(|at| base_name(&at.name)).collect();
        if unmanaged.is_empty() && self.failed_primitives().is_empty() {
            return Ok(());
        }
        let mut rehearsal = Rehearsal::of(self);
        for (change, primitives, node) in restarts() {
            rehearsal.core.prepare_restart(primitives, node.as_deref());
            rehearsal.core.change_state(change.clone());
        }
        rehearsal.core.request_decision("a restart is tried");
        rehearsal.settle()?;
        let is_meant = |(primitive, place): &&(String, String)| {
            !unmanaged.contains(primitive.as_str())
                && restarts().any(|(_, primitives, node)| primitives.contains(primitive) && node.iter().all(|node| node == place))
        };
        let Some((primitive, _)) = rehearsal.never_started().find(is_meant) else { return Ok(()) };
        let (after, known) = (rehearsal.core.verdict(), self.verdict());
        let is_in_the_way = |issue: &&Issue| {
            issue.what.category() == ProblemKind::BlockedResource
                && (issue.subject() == primitive || !known.issues().contains(issue))
        };
        let why = match (after.problems().find(is_in_the_way), rehearsal.work.first()) {
            (Some(issue), _) => format!("the restart would get stuck: {issue}"),
            (None, Some(work)) => format!("the cluster would {work}, and not restart {primitive}; stop and start it instead"),
            (None, None) => format!("the restart would get stuck; 'pengine status' names what keeps {primitive} running"),
        };
        Err(Refusal::Invalid { reason: format!("nothing was changed, because {why}") })
    }
}
