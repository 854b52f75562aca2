//! The state with which a node goes on when its daemon returns from a crash (NODE-51).

use std::collections::BTreeSet;

use pengine::CibError;
use pengine::agent::is_connection_agent;
use pengine::cib::{ElementRef, write_xml};
use pengine::record::{AWAITED_DAEMON, Entry, has_healed_failure};

use super::memo::NodeMemo;
use crate::core::attributes::transient_attributes;
use crate::core::change::records::is_own_record;
use crate::core::shared::ReportCount;
use crate::core::status_change::{histories_in, may_be_probed_again, node_state};
use crate::core::{AgentCall, Command, Document, Operation, RecurringKey, RemoteState, SharedState, StateChange};

/// How a daemon continues the work of a crashed one.
#[derive(Debug, Clone, Copy)]
pub struct Continuation<'m> {
    node: &'m str,
    source: Source<'m>,
}

/// Where the state of the node comes from.
#[derive(Debug, Clone, Copy)]
enum Source<'m> {
    /// The cluster has kept it, with the node's reports up to this number.
    Cluster { handled: u64, memo: &'m NodeMemo },
    /// The cluster has kept it, but nobody knows what the daemon was doing, because it couldn't write its memo.
    ClusterAlone,
    /// The cluster has dropped the node's attributes, or never had them. So it has only those that were set since.
    Memo(&'m NodeMemo),
    /// The node has gone on in another partition.
    NewerMemo(&'m NodeMemo),
}

impl<'m> Continuation<'m> {
    /// For a daemon with a memo. `series` is that of its [`ReportCount`].
    #[must_use]
    pub fn with_memo(node: &'m str, series: &str, memo: &'m NodeMemo, shared: &SharedState) -> Self {
        let source = match shared.reports.get(node) {
            Some(count) if count.series == series && count.handled >= memo.work.confirmed => {
                Source::Cluster { handled: count.handled, memo }
            }
            Some(_) => Source::NewerMemo(memo),
            None => Source::Memo(memo),
        };
        Self { node, source }
    }

    /// For a daemon without one. None unless the cluster has the node's state from the same boot.
    #[must_use]
    pub fn without_memo(node: &'m str, boot: &str, shared: &SharedState) -> Option<Self> {
        let is_same_boot = shared.fencing.daemon(node)?.boot.as_deref() == Some(boot);
        (is_same_boot && shared.reports.contains_key(node)).then_some(Self { node, source: Source::ClusterAlone })
    }

    fn memo(self) -> Option<&'m NodeMemo> {
        match self.source {
            Source::Cluster { memo, .. } | Source::Memo(memo) | Source::NewerMemo(memo) => Some(memo),
            Source::ClusterAlone => None,
        }
    }

    /// The order that the states of all nodes had, unless the cluster has kept this node's.
    #[must_use]
    pub fn former_order(self) -> Option<&'m [String]> {
        if let Source::Memo(memo) = self.source { Some(&memo.order) } else { None }
    }

    /// The first run in the succession that the daemon continues. `shared` is the state of the cluster.
    #[must_use]
    pub fn first_run(self, shared: &'m SharedState) -> Option<&'m str> {
        self.memo().map_or_else(|| shared.successions.first_run(self.node), |memo| memo.first_run(self.node))
    }

    /// The state has the results of the node's reports up to this number.
    #[must_use]
    pub fn handled(self) -> u64 {
        match self.source {
            Source::Cluster { handled, .. } => handled,
            _ => self.memo().map_or(0, |memo| memo.work.confirmed),
        }
    }

    /// The commands whose results the node still owes.
    pub fn commands(self) -> impl Iterator<Item = &'m Command> {
        self.memo().into_iter().flat_map(move |memo| memo.work.open_commands(self.handled()))
    }

    /// Ends the pause in the shared state.
    pub fn end_pause(self, series: &str, shared: &mut SharedState) {
        if let Source::NewerMemo(_) = self.source {
            shared.attributes.drop_node(self.node);
        }
        if let Source::Memo(memo) | Source::NewerMemo(memo) = self.source {
            memo.complete(self.node, shared);
        }
        let probes =
            self.memo().into_iter().flat_map(|memo| memo.work.instances.values()).map(|instance| instance.probe(self.node));
        for mut probe in probes.filter(Operation::is_connection) {
            if self.memo().is_some_and(|memo| !memo.is_old) {
                probe.parameters.insert(AgentCall::AFTER_SHORT_PAUSE.to_owned(), "true".to_owned());
            }
            shared.remotes.reconnections.push(probe);
        }
        shared.forgo_probes_of(self.node);
        shared.reports.insert(self.node.to_owned(), ReportCount { series: series.to_owned(), handled: self.handled() });
    }

    /// The state of the node, and those of its remote nodes that the cluster's document lacks, as text with their names.
    ///
    /// # Errors
    ///
    /// The memo is damaged.
    pub fn states(self, cluster: &Document) -> Result<Vec<(String, String)>, CibError> {
        let node = self.node;
        let mut document = match self.source {
            Source::Memo(memo) | Source::NewerMemo(memo) => memo.document()?,
            _ => Document::of_states(node_state(cluster.cib(), node).map(write_xml).as_slice())?,
        };
        let newer = transient_attributes(cluster.cib(), node);
        let newer = newer.filter(|(name, _)| matches!(self.source, Source::Memo(_)) && !is_own_record(name));
        // Whoever starts a daemon doesn't want the last one's shutdown to go on.
        for (name, value) in newer.map(|(name, value)| (name, Some(value))).chain([("shutdown", None), (AWAITED_DAEMON, None)]) {
            document.apply(&StateChange::Attribute {
                node: node.to_owned(),
                name: name.to_owned(),
                value: value.map(str::to_owned),
            });
        }
        let is_host = |remote: &str| {
            let state = RemoteState::of(cluster.cib(), remote).or_else(|| RemoteState::of(document.cib(), remote));
            state.is_none_or(|state| state.host() == Some(node))
        };
        let open: Vec<&Operation> = self.commands().filter_map(Command::operation).collect();
        let histories = node_state(document.cib(), node).into_iter().flat_map(histories_in);
        let changes: Vec<StateChange> = histories.flat_map(|history| self.corrections(history, &open, is_host)).collect();
        changes.iter().for_each(|change| document.apply(change));
        Ok(document.states().into_iter().filter(|(name, _)| RemoteState::of(cluster.cib(), name).is_none()).collect())
    }

    /// Takes out of a history what has ended with the daemon, or has never reached it. The next plan makes up for that.
    fn corrections(self, history: ElementRef<'_>, open: &[&Operation], is_host: impl Fn(&str) -> bool) -> Vec<StateChange> {
        let text = |name| history.attr(name).unwrap_or_default();
        let (resource, node) = (text("id"), self.node.to_owned());
        let open: BTreeSet<&str> =
            open.iter().filter(|open| open.resource == resource).map(|open| open.action.as_str()).collect();
        let is_lost = |entry: &Entry<'_>| entry.is_pending() && !open.contains(entry.operation());
        let needs_probe = if is_connection_agent(text("class"), history.attr("provider"), text("type")) {
            // The probe opens the channel again. A connection that has failed must stay failed.
            is_host(resource) || has_healed_failure(history) || Entry::last_failure_in(history).is_none()
        } else if let Some(memo) = self.memo() {
            memo.is_old && open.is_empty() && may_be_probed_again(history)
        } else {
            // The lost operation may have run. A probe could take what a failed stop has left for stopped, so a stop is repeated.
            may_be_probed_again(history) || Entry::all_in(history).any(|entry| is_lost(&entry) && entry.operation() != "stop")
        };
        if needs_probe || Entry::all_in(history).all(|entry| is_lost(&entry)) {
            return vec![StateChange::HistoriesRemoved { node, names: vec![resource.to_owned()] }];
        }
        let key_of = |entry: Entry<'_>| RecurringKey {
            resource: resource.to_owned(),
            action: entry.operation().to_owned(),
            interval_ms: 0,
        };
        let ended = RecurringKey::all_in(history, resource).filter(|key| self.memo().is_none_or(|memo| !memo.work.repeats(key)));
        let entries = Entry::all_in(history).filter(is_lost).map(key_of).chain(ended);
        entries.map(|key| StateChange::RecurringCancelled { node: node.clone(), key }).collect()
    }
}
