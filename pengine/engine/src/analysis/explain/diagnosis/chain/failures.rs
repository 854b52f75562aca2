//! Failed operations as facts, with the settings that say what follows from them.

use crate::actions::known_operation_settings;
use crate::cib::{ElementRef, Score, parse_integer};
use crate::model::{ActionKey, Cause, FailedOperation, NodeId, OnFail, Operation, Resource, ResourceId, Role, Task, op_element};
use crate::read::history::entry::HistoryEntry;

use super::super::super::context::ExplainContext;
use super::super::{SettingNote, SettingPlace};
use super::{Chain, Effect, Fact, Reach, Rule};

impl ExplainContext<'_, '_> {
    /// The failures of a primitive or of another instance of it, on one node or on all.
    pub(super) fn failures_of(&self, leaf: ResourceId, node: Option<NodeId>) -> Vec<Chain> {
        let failed = self.failed_operations(leaf).filter(|failed| node.is_none_or(|node| node == failed.node));
        failed.map(|failed| self.failure_chain(failed)).collect()
    }

    /// All failures of these primitives that the cluster remembers.
    pub(super) fn recorded_failures(&self, leaves: &[ResourceId]) -> Vec<Chain> {
        let mut leaves = leaves.to_vec();
        leaves.sort_by_key(|&leaf| &self.run[leaf].xml_id);
        leaves.dedup_by_key(|leaf| &self.run[*leaf].xml_id);
        leaves.into_iter().flat_map(|leaf| self.failures_of(leaf, None)).collect()
    }

    /// Whether a primitive is in a failed state. On an unclean node the engine doesn't mark that, so the last result counts there.
    pub(super) fn has_failed(&self, leaf: ResourceId) -> bool {
        let (run, resource) = (self.run, &self.run[leaf]);
        let is_last = |entry: ElementRef<'_>| {
            let call = |at: ElementRef<'_>| at.attr("call-id").and_then(parse_integer);
            entry.parent().into_iter().flat_map(ElementRef::children).all(|other| call(other) <= call(entry))
        };
        let mut unheeded =
            self.failed_operations(leaf).filter(|failed| run[failed.node].unclean && resource.active_on.contains(&failed.node));
        resource.failed || unheeded.any(|failed| is_last(run.cib.element(failed.entry)))
    }

    /// A failed migration concerns both of its nodes, also one where the resource is no longer active.
    pub(super) fn is_failed_migration(&self, failed: &FailedOperation) -> bool {
        matches!(self.run.cib.element(failed.entry).attr("operation"), Some("migrate_to" | "migrate_from"))
    }

    /// The settings of the operation that has failed, if the engine has looked at them.
    pub(in super::super) fn failed_settings(&self, failed: &FailedOperation) -> Option<&Operation> {
        let entry = HistoryEntry::read(self.run.cib.element(failed.entry));
        let task = Task::from_name(entry.operation?).or_else(|| self.run.cluster.tasks.find(entry.operation?))?;
        let id = known_operation_settings(self.run, failed.resource, ActionKey::recurring(task, entry.interval_ms()), task)?;
        Some(&self.run.plan.operations[id])
    }

    pub(super) fn failure_chain(&self, failed: &FailedOperation) -> Chain {
        let (run, &FailedOperation { resource, node, .. }) = (self.run, failed);
        let mut failure = self.failure_note(failed);
        let bans: Vec<Cause> = run.cluster.ancestry(resource).flat_map(|at| self.bans(at, node)).map(|ban| ban.cause).collect();
        let forbids = bans.iter().find_map(|cause| match cause {
            Cause::HardError | Cause::MaskedProbe => Some(Reach::Node),
            Cause::FatalError if failure.forbids_all_nodes() => Some(Reach::Cluster),
            _ => None,
        });
        let is_masked = bans.contains(&Cause::MaskedProbe) && failure.is_probe();
        let settings = self.failed_settings(failed).filter(|_| !failure.is_degraded() && !is_masked);
        let response = settings.map(|settings| settings.on_fail);
        let count = self.fail_count(resource, node);
        let is_banned = bans.contains(&Cause::MigrationThreshold);
        let instances = || run.cluster.by_name.get(run[resource].xml_id.as_str()).into_iter().flatten().chain([&resource]);
        let is_failed = instances().any(|&at| (self.has_failed(at) || run[at].blocked) && run[at].active_on.contains(&node));
        let awaits_promotion =
            |at: &Resource| at.assigned == Some(node) && at.next_role == Role::Promoted && at.role != Role::Promoted;
        let is_tried_again = failure.operation == "promote" && instances().any(|&at| awaits_promotion(&run[at]));
        let lasts = response.is_some_and(|response| response >= OnFail::Ban);
        let is_migration_undone = self.is_failed_migration(failed) && self.is_affected(resource);
        let is_over = !is_failed && !is_tried_again && !is_migration_undone && !is_banned && !lasts && forbids.is_none();
        let mut rules = Vec::new();
        // On an unclean node, fencing takes the place of the response (HIST-53).
        let settings = settings.filter(|settings| {
            !run[node].unclean || settings.on_fail == OnFail::Stop || (run[node].online && settings.on_fail == OnFail::FenceNode)
        });
        if let Some(settings) = settings.filter(|_| is_failed || lasts || response == Some(OnFail::Ignore)) {
            let rule = self.response_rule(settings, &failure.operation);
            // The cluster calls no agent to recover an unmanaged resource.
            let is_left_alone = !run[resource].managed && !run[resource].blocked;
            if !is_left_alone || !matches!(rule.effect, Effect::Restart | Effect::Demote | Effect::Stop | Effect::Ban) {
                rules.push(rule);
            }
        }
        if failure.operation == "stop" && !is_over && !run.cluster.options.fencing_enabled {
            rules.push(self.fencing_rule());
        }
        failure.is_fatal &= is_banned && count.is_infinite();
        // A failed stop has the highest count anyway, and a hard error needs none.
        if is_banned && failure.operation != "stop" && forbids.is_none() {
            let setting = match failure.is_fatal {
                true => self.option("start-failure-is-fatal"),
                false => self.setting_or(resource, "migration-threshold", &Score::INFINITY.to_string()),
            };
            rules.push(Rule { setting, effect: Effect::Ban });
        }
        if is_over && run[resource].failure_timeout_ms == 0 {
            rules.push(Rule { setting: self.setting_or(resource, "failure-timeout", "0"), effect: Effect::Remember });
        }
        let (resource, node) = (run[resource].xml_id.clone(), self.node_name(node));
        Chain { rules, ..Fact::Failure { resource, node, failure, count, forbids, is_over }.into() }
    }

    fn response_rule(&self, settings: &Operation, operation: &str) -> Rule {
        const NAME: &str = "on-fail";
        let (default, effect) = match settings.on_fail {
            OnFail::Ignore => ("ignore", Effect::Ignore),
            OnFail::Demote => ("demote", Effect::Demote),
            OnFail::Restart => ("restart", Effect::Restart),
            OnFail::ResetRemote => ("restart", Effect::Reconnect),
            OnFail::RestartContainer => ("restart-container", Effect::RestartContainer),
            OnFail::Ban => ("migrate", Effect::Ban),
            OnFail::Block => ("block", Effect::Block),
            OnFail::Stop => ("stop", Effect::Stop),
            OnFail::Standby => ("standby", Effect::Standby),
            OnFail::FenceNode => ("fence", Effect::Fence),
        };
        let value = settings.meta.get(NAME);
        let has_it = |at: ElementRef<'_>| {
            at.attr(NAME) == value || at.descendants().any(|pair| pair.attr("name") == Some(NAME) && pair.attr("value") == value)
        };
        let place = match settings.op.map(|op| op_element(self.run, op)) {
            _ if value.is_none() => SettingPlace::Default,
            Some(op) if has_it(op) => SettingPlace::Operation { name: operation.to_owned() },
            _ if self.run.cib.section("op_defaults").is_some_and(has_it) => SettingPlace::OperationDefaults,
            // A demotion takes the setting of the primary's monitor.
            _ => SettingPlace::Operation { name: "monitor".to_owned() },
        };
        Rule { setting: SettingNote { name: NAME.to_owned(), value: value.unwrap_or(default).to_owned(), place }, effect }
    }
}
