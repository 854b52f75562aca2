//! A node's copy of the document. All nodes make the same changes in the same order, so all copies are the same.

use std::collections::{BTreeMap, BTreeSet};

use pengine::cib::TimeZone;
use pengine::record::ticket_states;
use pengine::{Cib, CibError};
use pengine_control::Version;
use pengine_controller::core::{
    Authority, Document, Draft, NodeList, SharedChange, SharedState, StateChange, Tickets, version_of,
};
use pengine_controller::verdict::is_after_damage;

use super::agreement::Agreement;
use crate::lineage::{Claim, Integrity, Lineage, digest_of};
use crate::message::Join;
use crate::term::{LastTerm, Term};

/// A copy of the document, and the terms that it comes from.
#[derive(Debug, Clone)]
pub struct Replica {
    document: Document,
    lineage: Lineage,
    shared: SharedState,
    /// The node's last term.
    term: Option<Term>,
    /// How many batches of that term's coordinator it has applied. None if the node was in no term since its start.
    applied_index: Option<u64>,
    /// The document has the members and the quorum of that term, and no longer those of the one before.
    knows_members: bool,
    /// The number of the last term with quorum that the configuration comes from.
    configuration_term: Option<u64>,
    /// The number of the last term with quorum that the state comes from.
    state_term: Option<u64>,
    /// The number of the first term since which the node has always been present.
    present_since: u64,
    /// The number of the last term that this daemon shared with the other node of a two-node cluster.
    paired_term: Option<u64>,
    tickets: Tickets,
    pending: Option<PendingConfiguration>,
    /// How many configurations were to be saved, and how many results have come.
    saves_requested: u64,
    saves_finished: u64,
    /// The configurations that were given up, by the numbers of the saves that take them off the disk.
    withdrawals: BTreeMap<u64, Version>,
}

/// A configuration that takes effect when enough nodes have saved it.
#[derive(Debug, Clone)]
struct PendingConfiguration {
    version: Version,
    xml: String,
    lineage: Lineage,
    /// The number of its save request.
    number: u64,
    is_saved: bool,
}

impl Replica {
    /// Creates a copy from the saved configuration.
    pub(super) fn new(cib: &Cib, lineage: Lineage, last: Option<LastTerm>) -> Result<Self, CibError> {
        let (term, configured) = (last.map(|last| last.term), last.and_then(|last| last.quorate));
        Ok(Self {
            document: Document::new(cib)?,
            shared: SharedState::default(),
            lineage,
            term,
            applied_index: None,
            knows_members: false,
            configuration_term: configured,
            state_term: None,
            present_since: 0,
            paired_term: None,
            tickets: Tickets::default(),
            pending: None,
            saves_requested: 0,
            saves_finished: 0,
            withdrawals: BTreeMap::new(),
        })
    }

    /// The document.
    #[must_use]
    pub fn document(&self) -> &Document {
        &self.document
    }

    /// The state that all nodes have beside the document.
    #[must_use]
    pub fn shared(&self) -> &SharedState {
        &self.shared
    }

    pub(super) fn replace_shared(&mut self, shared: SharedState) {
        self.shared = shared;
    }

    pub(super) fn lineage(&self) -> &Lineage {
        &self.lineage
    }

    /// Returns whether the lineage was another one before.
    pub(super) fn replace_lineage(&mut self, lineage: Lineage) -> bool {
        std::mem::replace(&mut self.lineage, lineage) != self.lineage
    }

    /// The lineage that a change to this configuration would have now.
    pub(super) fn next_lineage(&self, version: Version, xml: &str, node_list: &NodeList) -> Lineage {
        let is_automatic = || Draft::read(xml).is_ok_and(|draft| draft.is_automatic());
        let number = self.term.map(|term| term.number);
        let lineage = self.lineage.after_change(&self.document, number, self.authority(node_list), is_automatic);
        lineage.with_version(version, self.term.map_or(0, |term| term.origin))
    }

    /// Confirms provisional changes if the partition has gained full authority. Returns whether it did.
    pub(super) fn confirm(&mut self, node_list: &NodeList) -> bool {
        let is_due = self.lineage.is_provisional() && self.pending.is_none() && self.authority(node_list) == Authority::Full;
        is_due && self.replace_lineage(self.lineage.confirmed_in(self.term.map(|term| term.number)))
    }

    pub(super) fn knows_members(&self) -> bool {
        self.knows_members
    }

    /// Both nodes of a two-node cluster are in the present term.
    pub(super) fn note_pair(&mut self) {
        self.paired_term = self.term.map(|term| term.number);
    }

    /// Notes whether this node of a two-node cluster is the last to run. Returns whether that is news.
    pub(super) fn note_survival(&mut self, node_list: &NodeList, is_alone: bool) -> bool {
        let is_news = self.lineage.is_of_survivor() != is_alone
            && self.pending.is_none()
            && (!is_alone || (node_list.nodes.len() == 2 && self.authority(node_list) == Authority::Full));
        is_news && self.replace_lineage(self.lineage.of_survivor(is_alone))
    }

    fn claim(&self, node_list: &NodeList) -> Claim {
        let has_quorum = self.applied_index.is_some() && self.document.cib().root().attr("have-quorum") == Some("1");
        Claim {
            lineage: self.lineage.clone(),
            is_in_charge: self.applied_index.is_some() && self.authority(node_list) == Authority::Full,
            has_quorum,
            paired_term: self.paired_term,
            // Both nodes of a pair save a change before it is acknowledged. Otherwise a majority does, which includes this node.
            integrity: Some(match node_list.nodes.len() {
                _ if !is_after_damage(self.document.cib()) => Integrity::Whole,
                2 => Integrity::Damaged { witnesses: 1 },
                nodes => Integrity::Damaged { witnesses: nodes / 2 + 1 },
            }),
            fenced: if has_quorum { self.shared.fencing.away().cloned().collect() } else { BTreeSet::new() },
            has_resources: self.document.cib().section("resources").is_some_and(|section| section.children().next().is_some()),
        }
    }

    fn authority(&self, node_list: &NodeList) -> Authority {
        Authority::of(&self.document, &self.shared, node_list)
    }

    pub(super) fn renew_waits_for_watchdogs(&mut self) {
        self.shared.fencing.renew_waits_for_watchdogs();
    }

    pub(super) fn apply_shared(&mut self, change: &SharedChange) {
        self.shared.apply(change, &mut self.document);
    }

    /// The coordinator has handled a report.
    pub(super) fn count_report(&mut self, node: &str, number: u64) {
        if let Some(count) = self.shared.reports.get_mut(node) {
            count.handled = count.handled.max(number);
        }
    }

    /// Sets the time for the rules of options, in seconds since the epoch.
    pub(super) fn set_time(&mut self, epoch_s: i64) {
        self.document.set_time(epoch_s);
    }

    /// Sets the time zone of this machine.
    pub(super) fn set_time_zone(&mut self, zone: &TimeZone) {
        self.document.set_time_zone(zone);
    }

    /// The version of the configuration that waits to take effect.
    pub(super) fn pending_version(&self) -> Option<Version> {
        self.pending.as_ref().map(|pending| pending.version)
    }

    pub(super) fn check_invariants(&self) {
        let number = self.term.map(|term| term.number);
        debug_assert!(self.state_term <= number && self.configuration_term <= number, "nothing comes from a later term");
        debug_assert!(self.paired_term <= number && self.present_since <= number.unwrap_or(0), "nor does the node's past");
        debug_assert!(self.saves_finished <= self.saves_requested, "each result belongs to a save");
        if let Some(pending) = &self.pending {
            debug_assert_eq!(pending.number, self.saves_requested, "no older configuration is written over the pending one");
        }
    }

    /// The version of the document.
    #[must_use]
    pub fn version(&self) -> Version {
        version_of(self.document.cib())
    }

    /// How many batches of the present term's coordinator it has applied. Copies with the same term and index are the same.
    #[must_use]
    pub fn applied_index(&self) -> Option<u64> {
        self.applied_index
    }

    /// The last term, as it is saved.
    #[must_use]
    pub fn last_term(&self) -> Option<LastTerm> {
        self.term.map(|term| LastTerm { term, quorate: self.configuration_term })
    }

    /// The part of a node's join that is about its copy.
    pub(super) fn join(&self, name: &str, node_list: &NodeList) -> Join {
        let states = self.document.states().into_iter();
        Join {
            name: name.to_owned(),
            term: self.term,
            claim: self.claim(node_list),
            shared: self.shared.clone(),
            applied_index: self.applied_index,
            configuration_term: self.configuration_term,
            state_term: self.state_term,
            present_since: self.present_since,
            version: self.version(),
            digest: digest_of(&self.document),
            state: states.filter(|(node, _)| node == name && self.applied_index.is_some()).map(|(_, state)| state).next(),
            tickets: self.tickets.clone(),
            ..Join::default()
        }
    }

    /// The states of nodes with other names than these.
    #[must_use]
    pub fn states_without(&self, names: &[&str]) -> Vec<String> {
        let states = self.document.states().into_iter();
        states.filter(|(node, _)| !names.contains(&node.as_str())).map(|(_, state)| state).collect()
    }

    /// Begins a term in which all nodes already have the same document.
    pub(super) fn begin_term(&mut self, agreement: &Agreement) {
        let Agreement { term, state_term, configuration_term, .. } = *agreement;
        if self.applied_index.is_none() {
            self.present_since = term.number;
        }
        self.knows_members = false;
        (self.term, self.state_term, self.configuration_term, self.applied_index) =
            (Some(term), state_term, configuration_term, Some(0));
    }

    /// Begins a term with a document from other nodes. Returns the replaced configuration, if it was another one.
    pub(super) fn begin_synchronized_term(
        &mut self,
        agreement: &Agreement,
        configuration: Option<&str>,
        states: &[String],
        is_informed: bool,
    ) -> Result<Option<String>, CibError> {
        let assembled = match configuration {
            Some(configuration) => Document::assemble(configuration, states)?,
            None => Document::assemble(&self.document.configuration(), states)?,
        };
        let before = std::mem::replace(&mut self.document, assembled);
        if let Some(zone) = before.cib().time_zone() {
            self.set_time_zone(&zone);
        }
        if !is_informed {
            self.applied_index = None;
        }
        self.begin_term(agreement);
        Ok((before.configuration_section() != self.document.configuration_section()).then(|| before.configuration()))
    }

    /// A batch of the coordinator has been applied.
    pub fn advance(&mut self) {
        if let Some(applied_index) = &mut self.applied_index {
            *applied_index += 1;
        }
    }

    /// Changes the state. If the term has quorum from now on, returns what to save of it.
    pub fn apply(&mut self, change: &StateChange) -> Option<LastTerm> {
        self.document.apply(change);
        let number = self.term.map(|term| term.number);
        if let StateChange::Ticket { .. } = change {
            let changed = (number.unwrap_or(0), self.applied_index.unwrap_or(0));
            self.tickets = Tickets { changed, states: ticket_states(self.document.cib()) };
        }
        if let StateChange::ShutdownAllowed { node } = change {
            self.shared.reports.remove(node);
        }
        self.knows_members |= matches!(change, StateChange::Members { .. });
        let has_quorum = matches!(change, StateChange::Members { membership, .. } if membership.quorum);
        if !has_quorum || self.state_term == number {
            return None;
        }
        (self.state_term, self.configuration_term) = (number, number);
        self.last_term()
    }

    /// The tickets that it knows.
    #[must_use]
    pub fn tickets(&self) -> &Tickets {
        &self.tickets
    }

    /// Replaces the tickets. Returns whether they were others before.
    pub fn replace_tickets(&mut self, tickets: Tickets) -> bool {
        self.document.set_tickets(&tickets.states);
        std::mem::replace(&mut self.tickets, tickets) != self.tickets
    }

    /// The number of the present term, if it has had quorum.
    pub(super) fn quorate_term(&self) -> Option<u64> {
        self.state_term.filter(|&number| self.term.is_some_and(|term| term.number == number))
    }

    /// Whether the state comes from a term with quorum.
    #[must_use]
    pub fn has_had_quorum(&self) -> bool {
        self.state_term.is_some()
    }

    /// Counts a configuration that is to be saved.
    pub fn count_requested_save(&mut self) {
        self.saves_requested += 1;
    }

    /// Remembers a configuration that takes effect when enough nodes have saved it. It must be the next one to be saved.
    pub(super) fn prepare(&mut self, version: Version, xml: String, lineage: Lineage) {
        self.pending = Some(PendingConfiguration { version, xml, lineage, number: self.saves_requested + 1, is_saved: false });
    }

    /// The configuration that the last finished save has taken off the disk.
    pub(super) fn take_withdrawn(&mut self) -> Option<Version> {
        self.withdrawals.remove(&self.saves_finished)
    }

    /// Counts the result of a save. Returns whether it belongs to the pending configuration.
    pub fn finish_save(&mut self, worked: bool) -> bool {
        self.saves_finished += 1;
        let Some(pending) = self.pending.as_mut().filter(|pending| pending.number == self.saves_finished) else { return false };
        pending.is_saved = worked;
        true
    }

    /// Puts a saved configuration into effect.
    ///
    /// # Errors
    ///
    /// It can't be parsed. This doesn't happen with texts that the daemon wrote.
    pub fn adopt(&mut self, version: Version) -> Result<(), CibError> {
        match self.pending.take().filter(|pending| pending.version == version) {
            Some(pending) => self.put_into_effect(pending),
            None => Ok(()),
        }
    }

    fn put_into_effect(&mut self, pending: PendingConfiguration) -> Result<(), CibError> {
        self.document.adopt(&Draft::read(&pending.xml)?)?;
        self.lineage = pending.lineage;
        Ok(())
    }

    /// Gives up the pending configuration. Returns whether this node's disk may have it. The present one must then be saved next.
    pub fn abandon(&mut self) -> bool {
        let Some(pending) = self.pending.take() else { return false };
        self.withdrawals.insert(self.saves_requested + 1, pending.version);
        true
    }

    /// Ends a term. If this node has saved the pending configuration, it takes effect, because it may have been acknowledged.
    /// Returns whether the disk may have one that isn't in effect.
    ///
    /// # Errors
    ///
    /// It can't be parsed. This doesn't happen with texts that the daemon wrote.
    pub fn end_term(&mut self) -> Result<bool, CibError> {
        self.withdrawals.clear();
        match self.pending.take() {
            Some(pending) if pending.is_saved => self.put_into_effect(pending).map(|()| false),
            unsaved => Ok(unsaved.is_some()),
        }
    }
}
