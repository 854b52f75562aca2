//! Reads the history on a node where a failed probe is the only sign of a resource that is active elsewhere (NODE-81).

use crate::cib::ElementRef;
use crate::model::{Cause, OnFail, Stray};
use crate::read::history::order::sorted_entries;
use crate::read::history::reader::HistoryReader;

impl<'c> HistoryReader<'_, 'c> {
    /// Draws the consequences for this node, and leaves the state of the resource to the nodes where it is known.
    pub(super) fn read_stray(&mut self, history: ElementRef<'c>) {
        let resource = self.resource_mut();
        let (role, next_role, pending) = (std::mem::take(&mut resource.role), resource.next_role, resource.pending.take());
        let (failed, must_stop, was_blocked) = (resource.failed, resource.must_stop, resource.blocked);
        for entry in &sorted_entries(history) {
            self.read_entry(entry);
        }
        self.mark_known();
        // A move to this node would end in an outage if the stop hangs, too.
        self.ban_self(Cause::Failure);
        if self.node().maintenance {
            self.resource_mut().managed = false;
            self.resource_mut().maintenance = true;
        } else if !self.node().online && self.resource().managed {
            self.fence_offline_node();
        }
        if !self.node().unclean && matches!(self.response, OnFail::FenceNode | OnFail::Standby | OnFail::Block) {
            self.apply_response(self.response, true);
        }
        let resource = self.resource_mut();
        (resource.role, resource.next_role, resource.pending) = (role, next_role, pending);
        // A copy that can't be stopped blocks the resource as any failed stop does, so that it starts nowhere else.
        (resource.failed, resource.must_stop) = (failed || (resource.blocked && !was_blocked), must_stop);
        self.run.history.strays.push(Stray { resource: self.id, node: self.node, stop: None });
    }
}
