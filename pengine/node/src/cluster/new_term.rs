//! Begins a term on this node, once the nodes have agreed on it.

use std::collections::BTreeMap;

use pengine::CibError;
use pengine_control::Happening;
use pengine_controller::core::{Continuity, Core, ResumeState, Takeover};

use super::coordinator::Coordinator;
use super::election::Election;
use super::{ClusterNode, Stage};
use crate::interface::Output;
use crate::message::{Join, Message, TermStart};
use crate::term::NodeId;
use crate::wire::WITH_REMOTES;

impl ClusterNode {
    /// `without_contact_ms`: for so long before their joins, none of the nodes has been in contact with any other node.
    pub(super) fn begin_term(&mut self, election: &Election, start: &TermStart, without_contact_ms: u64) {
        let term = election.agreement.term;
        let Some(own) = election.joins.get(&self.id) else { return };
        // A number comes again if this node's join is older than its last term, which then has decided nothing.
        let has_decided = self.replica.knows_members() || self.replica.applied_index().is_none();
        let last = self.replica.last_term().map(|last| (last.term.number, has_decided));
        debug_assert!(last <= Some((term.number, false)), "a term with decisions is followed by a higher one");

        // These two are about the last term, so they are read before the replica changes.
        let continuity =
            if self.replica.knows_members() { election.continuity(own, self.node_list.nodes.len()) } else { Continuity::Broken };
        let has_missed_changes = self.replica.applied_index().is_none() || !election.is_informed(own);
        debug_assert!(election.agreement.needs_synchronization || !has_missed_changes, "a node that is behind gets the state");

        if let Err(error) = self.take_document(election, own, start) {
            return self.give_up_unreadable(&error);
        }
        self.stage = Stage::InTerm(term);
        self.leases.forget_renewals();
        self.take_shared_state(election);
        // A fenced node must send nothing in the term: the others would count it as a member.
        if self.replica.shared().fencing.is_fenced(&self.settings.node) {
            return self.react_to_own_fencing();
        }
        if self.replica.replace_tickets(election.tickets()) {
            self.effects.push(Output::KeepTickets(self.replica.tickets().clone()));
        }
        self.enter_term(election);
        // This drops the reports that the cluster has already, so it comes before the others are sent again.
        self.finish_recovery(election.continuation(own));
        if term.coordinator == self.id {
            self.become_coordinator(election, continuity, without_contact_ms);
        }
        self.resend_open_work();
        self.forget_start_state();
        self.repeat_shutdown_request();
        self.check_own_watchdog();
        self.refuse_old_releases(election, own);
        if has_missed_changes {
            // The others may have removed a resource that runs here.
            self.look_for_unconfigured();
        }
    }

    fn take_document(&mut self, election: &Election, own: &Join, start: &TermStart) -> Result<(), CibError> {
        if election.agreement.needs_synchronization {
            match self.synchronize(election, own, start) {
                Ok(()) => return Ok(()),
                Err(error) if !election.is_informed(own) => return Err(error),
                // All nodes read the same texts. Those that have the state already must go on, or nobody would be left.
                Err(error) => {
                    self.warn(format!("the state for the joining nodes can't be read ({error}), so this node keeps its own"))
                }
            }
        }
        self.replica.begin_term(&election.agreement);
        Ok(())
    }

    /// Takes over the configuration and the state of the new term. If the node's own configuration has changes that this one
    /// lacks, it is set aside (NODE-55).
    fn synchronize(&mut self, election: &Election, own: &Join, start: &TermStart) -> Result<(), CibError> {
        let Some(source) = election.joins.get(&election.agreement.configuration_source) else { return Ok(()) };
        let mut states = start.absent.clone().unwrap_or_default();
        if !election.is_end_of_pause() {
            states.extend(election.joins.values().filter_map(|join| join.state.clone()));
        }
        let ours = self.replica.version();
        let configuration = start.configuration.as_deref();
        let replaced =
            self.replica.begin_synchronized_term(&election.agreement, configuration, &states, election.is_informed(own))?;
        let present = self.replica.version();
        // A newly installed node has nothing that anybody would miss.
        let loses_changes = own.claim.has_resources && self.replica.lineage().loses_changes(ours, &source.claim.lineage, present);
        let is_new_lineage = self.replica.replace_lineage(source.claim.lineage.clone());
        let is_new =
            replaced.is_some() || is_new_lineage || (ours.admin_epoch, ours.epoch) != (present.admin_epoch, present.epoch);
        // The old configuration is set aside before the new one is saved over it.
        if let Some(xml) = replaced.filter(|_| loses_changes) {
            self.effects.push(Output::KeepAside { version: ours, xml });
            self.warn(format!("the configuration of {} counts; the one of this node, version {ours}, is set aside", source.name));
        }
        if is_new {
            self.save_present();
        }
        Ok(())
    }

    fn take_shared_state(&mut self, election: &Election) {
        let mut shared = election.shared_state();
        if !election.joins.values().all(|join| election.is_informed(join)) {
            shared.doubt_unfencing(self.replica.document());
        }
        self.has_new_successions |= shared.successions != self.replica.shared().successions;
        self.replica.replace_shared(shared);
        self.memo.note_term(self.replica.shared());
    }

    /// Notes the members, and tells them that this node has begun the term.
    fn enter_term(&mut self, election: &Election) {
        self.term_members = election.joins.iter().map(|(&id, join)| (id, join.run.0.clone())).collect();
        self.too_old_members = election.joins.iter().filter(|(_, join)| join.is_too_old).map(|(&id, _)| id).collect();
        self.heartbeats = self.heartbeats.next(election.joins.keys().copied(), self.now.monotonic_ms);
        // The coordinator waits for this (NODE-56), and a watchdog needs a message that the others have received.
        self.outgoing.push(Message::Heartbeat);
        self.effects.extend(self.replica.last_term().map(Output::KeepTerm));
        let coordinator = election.joins.get(&election.agreement.term.coordinator);
        self.coordinator_name = coordinator.map(|join| join.name.clone()).unwrap_or_default();
        self.publish(Happening::Elected { node: self.coordinator_name.clone() });
    }

    fn become_coordinator(&mut self, election: &Election, continuity: Continuity, without_contact_ms: u64) {
        let takeover = Takeover {
            shared: self.replica.shared().clone(),
            nodes: election.node_details(),
            corosync: Some(self.corosync.clone()),
            lacks_remotes: election.agreement.protocol < WITH_REMOTES,
            last_contact_ms: Some(self.now.monotonic_ms.saturating_sub(without_contact_ms)),
            continuity,
        };
        let resume_state = ResumeState {
            term: election.agreement.term.number,
            transitions: self.transitions,
            without_quorum_since: self.first_view_ms.filter(|_| !self.replica.has_had_quorum()),
            open_commands: election.open_commands(),
            watchdogs: election.joins.values().filter_map(|join| Some((join.name.clone(), join.watchdog_ms?))).collect(),
        };
        let core = Core::take_over(self.settings.clone(), self.replica.document().clone(), resume_state, takeover, self.now);
        let names: BTreeMap<NodeId, String> = election.joins.iter().map(|(&id, join)| (id, join.name.clone())).collect();
        self.coordinator = Some(Coordinator::new(core, names));
        // The core judges the members by the list of nodes, so that comes first.
        self.tell_coordinator_of_corosync();
        self.handle_quorum(self.view.quorum);
    }

    /// Sends all that the last coordinator may have lost.
    fn resend_open_work(&mut self) {
        // An attribute that an agent has set comes before the agent's result (ATTR-6).
        self.resend_requests();
        self.outgoing.extensions.extend(self.worker.extensions());
        for report in self.worker.unconfirmed_reports() {
            self.outgoing.push(Message::WorkerReport(Box::new(report.clone())));
        }
    }
}
