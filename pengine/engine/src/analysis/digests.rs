//! The digests that operations get with the configured parameters (HIST-84).

use crate::actions::digest::{
    TIMEOUT, USUALLY_PRIVATE, digest_of, digests_for_unfencing, is_listed, parameter_set, secure_digest,
};
use crate::cib::{ElementRef, NameValues};
use crate::model::{ActionKey, NodeId, ResourceId, SchedulerState};
use crate::read::history::entry::HistoryEntry;
use crate::read::history::matching::base_name;
use crate::schedule::Snapshot;

/// A digest, and the parameters that it covers.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Digest {
    /// The digest.
    pub hash: String,
    /// Names and values.
    pub parameters: Vec<(String, String)>,
}

/// The digests of an operation.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OperationDigests {
    /// Of all parameters.
    pub all: Digest,
    /// Of those that aren't private.
    pub public: Digest,
    /// Of those that need a restart, if the history names them.
    pub restart: Option<Digest>,
}

impl Digest {
    fn of(all: &NameValues, is_covered: impl Fn(&str) -> bool) -> Self {
        let mut values = all.clone();
        values.retain(is_covered);
        let parameters = values.iter().map(|(name, value)| (name.to_string(), value.to_string())).collect();
        Self { hash: digest_of(&values), parameters }
    }
}

impl OperationDigests {
    fn of(values: &NameValues, entry: Option<&HistoryEntry<'_>>) -> Self {
        let private = entry.map_or(Some(USUALLY_PRIVATE), |entry| entry.secure_names).unwrap_or_default();
        let restart = entry
            .filter(|entry| entry.restart_digest.is_some())
            .map(|entry| Digest::of(values, |name| entry.restart_names.is_none_or(|names| is_listed(names, name))));
        let public = Digest::of(values, |name| name != TIMEOUT && !is_listed(private, name));
        Self { all: Digest::of(values, |_| true), public, restart }
    }
}

impl Snapshot<'_> {
    /// The digests of the last operation of a primitive on a node, or of a start, with some parameters replaced. `CRM_meta_interval`
    /// and `CRM_meta_timeout` among them make it a recurring operation. None if there is no such primitive or node.
    #[doc(hidden)]
    pub fn digests(
        &mut self,
        primitive: &str,
        node: &str,
        replaced: &[(String, String)],
    ) -> Option<(String, u32, OperationDigests)> {
        let run = &mut self.run;
        let (resource, node) = place(run, primitive, node)?;
        let histories = histories(run.cib.root())
            .filter(|(on, history)| *on == run[node].name && history.id().map(base_name) == Some(primitive));
        let entries = histories.flat_map(|(_, history)| history.children()).map(HistoryEntry::read);
        let once = entries.filter(|entry| entry.interval_ms() == 0 && entry.digest.is_some());
        let entry = once.max_by_key(|entry| (entry.restart_digest.is_some(), entry.call()));
        let interval =
            replaced.iter().find(|(name, _)| name == "CRM_meta_interval").and_then(|(_, value)| value.parse().ok()).unwrap_or(0);
        let operation = entry.and_then(|entry| entry.operation).unwrap_or("start");
        let key = ActionKey::recurring(run.cluster.tasks.task(operation), interval);
        let mut values = parameter_set(run, resource, node, key).parameters;
        for (name, value) in
            replaced.iter().filter(|(name, _)| !name.starts_with("CRM_meta_") || (name == TIMEOUT && interval > 0))
        {
            values.insert(name.as_str(), value.as_str());
        }
        Some((operation.to_owned(), interval, OperationDigests::of(&values, entry.as_ref())))
    }

    /// For each history of a configured primitive, its id with the digests that its entries and the unfencing of its node would get now.
    /// Documents that differ only in values give lists that match.
    pub(crate) fn expected_digests(&mut self) -> Vec<(String, String)> {
        let (run, mut found) = (&mut self.run, Vec::new());
        for (node, history) in histories(run.cib.root()) {
            let id = history.id().map(base_name).unwrap_or_default();
            let Some((resource, node)) = place(run, id, node) else { continue };
            let mut hashes = Vec::new();
            for entry in history.children().map(HistoryEntry::read) {
                let key = entry.action_key(run);
                let values = parameter_set(run, resource, node, key).parameters;
                let OperationDigests { all, restart, .. } = OperationDigests::of(&values, Some(&entry));
                hashes.extend([all].into_iter().chain(restart).map(|digest| digest.hash));
                hashes.push(secure_digest(run, resource, node, &values, entry.feature_set, entry.secure_names));
            }
            if run[resource].fencing_device {
                hashes.extend(<[String; 2]>::from(digests_for_unfencing(run, resource, node)));
            }
            found.extend(hashes.into_iter().map(|hash| (id.to_owned(), hash)));
        }
        found
    }
}

/// A primitive and a node by their names.
pub(super) fn place(run: &SchedulerState<'_>, primitive: &str, node: &str) -> Option<(ResourceId, NodeId)> {
    let resource = run.cluster.resources.ids().find(|&id| run[id].xml_id == primitive && !run[id].removed)?;
    Some((resource, run.cluster.node_named(node)?))
}

/// All `lrm_resource` elements, each with the name of its node.
pub(super) fn histories(cib: ElementRef<'_>) -> impl Iterator<Item = (&str, ElementRef<'_>)> {
    let states = cib.children_named("status").flat_map(|status| status.children_named("node_state"));
    states.flat_map(|state| {
        let histories = state.descendants().filter(|element| element.name() == "lrm_resource");
        histories.map(move |history| (state.attr("uname").unwrap_or_default(), history))
    })
}
