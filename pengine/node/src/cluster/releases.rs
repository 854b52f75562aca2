//! Keeps daemons apart that can't be in one cluster (NODE-89).
//!
//! Releases before 0.1.3 announce the same protocol as we do, so they take us for their own kind. Ignoring one would be dangerous: it
//! would soon take us for silent, go on alone with corosync's quorum, and fence us. So both sides begin the term, and then one of them
//! leaves it in a way that those releases know. The cluster that is running stays.

use std::collections::BTreeMap;

use pengine_controller::core::{Banishment, has_remote_states};

use super::ClusterNode;
use super::election::Election;
use crate::interface::Output;
use crate::message::{Join, Message};
use crate::term::NodeId;
use crate::wire::{WITH_REMOTES, WITHOUT_REMOTES};

pub(super) fn names_of_too_old(joins: &BTreeMap<NodeId, Join>) -> String {
    let names: Vec<&str> = joins.values().filter(|join| join.is_too_old).map(|join| join.name.as_str()).collect();
    names.join(", ")
}

fn upgrade_first(too_old: &str) -> String {
    format!(
        "this node can't join, because pengined on {too_old} is older than 0.1.3. Upgrade all nodes to 0.1.3 first, and only then \
         to this version"
    )
}

impl ClusterNode {
    /// The oldest and the newest version of the protocol that this node can work with now. A coordinator without remote nodes would
    /// take their services for stopped, and start them a second time.
    pub(super) fn protocol(&self) -> (u32, u32) {
        let oldest = if has_remote_states(self.replica.document().cib()) { WITH_REMOTES } else { WITHOUT_REMOTES };
        (oldest, if self.runs_remotes { WITH_REMOTES } else { WITHOUT_REMOTES })
    }

    /// Exits before the term begins, because this node has no version of the protocol in common with the others. They have come to
    /// the same conclusion.
    pub(super) fn exit_as_incompatible(&mut self, too_old: &str) {
        self.warn(if too_old.is_empty() {
            "this node can't join, because the cluster has remote nodes, and one of the daemons was built without them. Install the same \
             build of pengined on all nodes"
                .to_owned()
        } else {
            upgrade_first(too_old)
        });
        self.banishment = Some(Banishment::Incompatible);
        self.effects.push(Output::Exit);
    }

    /// Leaves a term that has just begun, or makes the daemons leave it that are too old.
    pub(super) fn refuse_old_releases(&mut self, election: &Election, own: &Join) {
        if self.too_old_members.is_empty() {
            return;
        }
        let too_old = names_of_too_old(&election.joins);
        let coordinator = election.agreement.term.coordinator;
        let are_running = self.too_old_members.contains(&coordinator)
            || election.joins.values().any(|join| join.is_too_old && election.is_informed(join));
        if self.is_leaving_old_cluster() {
            if coordinator == self.id {
                // Only this node could let itself go now, and it decides nothing beside them.
                self.abort(upgrade_first(&too_old));
            }
        } else if are_running && !election.is_informed(own) {
            // A graceful shutdown spares this node the fencing, and stops whatever an earlier daemon has left running here.
            self.banishment = Some(Banishment::Incompatible);
            self.warn(upgrade_first(&too_old));
            self.stop(false);
        } else {
            self.warn(format!(
                "{too_old} can't join, because pengined there is older than 0.1.3. Upgrade it while it is stopped"
            ));
            self.exclude_old_releases();
        }
    }

    /// Reports the members that are too old as unresponsive. That is the one message after which every release ends its daemon, and
    /// leaves its watchdog on. A report is void if the node has sent something since, so it is repeated after each of their batches.
    pub(super) fn exclude_old_releases(&mut self) {
        if !self.is_leaving_old_cluster() {
            self.outgoing.push(Message::Unresponsive(self.heartbeats.counts_of(&self.too_old_members)));
        }
    }

    fn is_leaving_old_cluster(&self) -> bool {
        self.banishment == Some(Banishment::Incompatible)
    }
}
