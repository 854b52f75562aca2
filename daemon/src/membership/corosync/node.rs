//! A node that also learns what [`NodeEvent`] can't say about corosync.

use std::time::Duration;

use pengine::cib::TimeZone;
use pengine_controller::worker::{Service, Unavailable};
use tokio::sync::watch;

use crate::cluster::ClusterNode;
use crate::core::{
    ActionLogger, Attributes, Banishment, ChannelEvent, Core, CorosyncState, Now, ProcessExit, Step, Successions, Tickets,
};
use crate::node::{Memo, MemoEntry, Node, NodeEffect, NodeEvent, Reliability, SbdDisks};
use crate::worker::StartedInstance;

/// A node of a cluster. Each list of nodes tells it to look at corosync's state again.
#[derive(Debug)]
pub(crate) struct CorosyncNode {
    pub(crate) node: ClusterNode,
    pub(crate) state: watch::Receiver<CorosyncState>,
}

impl CorosyncNode {
    fn inform(&mut self, event: &NodeEvent) {
        if matches!(event, NodeEvent::NodeListChanged(_)) {
            self.node.set_corosync(self.state.borrow().clone());
        }
    }
}

impl Node for CorosyncNode {
    fn restore_instances(&mut self, instances: Vec<StartedInstance>) {
        self.node.restore_instances(instances);
    }

    fn set_watchdog_timeout(&mut self, watchdog_ms: u64) {
        self.node.set_watchdog_timeout(watchdog_ms);
    }

    fn set_time_zone(&mut self, now: Now, zone: &TimeZone) {
        self.node.set_time_zone(now, zone);
    }

    fn note_exit(&mut self, now: Now, exit: ProcessExit) {
        self.node.note_exit(now, exit);
    }

    fn handle_channel_event(&mut self, now: Now, remote: &str, event: ChannelEvent) -> Vec<NodeEffect> {
        self.node.handle_channel_event(now, remote, event)
    }

    fn reliability(&self, now: Now) -> Reliability {
        self.node.reliability(now)
    }

    fn note_sbd_disks(&mut self, disks: SbdDisks) {
        self.node.note_sbd_disks(disks);
    }

    fn fitness_for_sbd(&self, now: Now) -> Duration {
        self.node.fitness_for_sbd(now)
    }

    fn banishment(&self) -> Option<Banishment> {
        self.node.banishment()
    }

    fn restore_tickets(&mut self, tickets: Tickets) {
        self.node.restore_tickets(tickets);
    }

    fn restore_attributes(&mut self, attributes: Attributes) {
        self.node.restore_attributes(attributes);
    }

    fn restore_memo(&mut self, memo: Memo) {
        self.node.restore_memo(memo);
    }

    fn serves(&mut self, service: &Service, now: Now) -> Result<(), Unavailable> {
        self.node.serves(service, now)
    }

    fn coordinating_core(&self) -> Option<&Core> {
        self.node.coordinating_core()
    }

    fn take_memo(&mut self, wants_snapshot: bool) -> Option<MemoEntry> {
        self.node.take_memo(wants_snapshot)
    }

    fn restore_successions(&mut self, successions: &Successions) {
        self.node.restore_successions(successions);
    }

    fn take_successions(&mut self) -> Option<Successions> {
        self.node.take_successions()
    }

    fn action_logger(&mut self) -> Option<&mut ActionLogger> {
        self.node.action_logger()
    }

    fn handle(&mut self, now: Now, event: NodeEvent) -> Vec<NodeEffect> {
        self.inform(&event);
        self.node.handle(now, event)
    }

    fn step(&mut self, now: Now, event: NodeEvent) -> Step<NodeEffect> {
        self.inform(&event);
        self.node.step(now, event)
    }

    fn deadline(&self) -> Option<u64> {
        self.node.deadline()
    }
}
