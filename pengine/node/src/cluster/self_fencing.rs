//! When a node must not go on: it was fenced (STON-3), or lacks the watchdog that the others rely on (STON-9).

use std::time::Duration;

use pengine_controller::core::{Banishment, Now, watchdog_problem};

use super::ClusterNode;
use crate::interface::Reliability;

/// What a node's watchdog has to ensure.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum WatchdogDuty {
    /// Nothing: the node has had no quorum yet, or has left in order (STON-8).
    None,
    /// The node must not run services without a partition that has quorum (STON-6).
    Guard,
    /// The node has agreed to be reset (STON-11).
    Reset,
}

impl ClusterNode {
    /// Ends the node at once, because it was fenced. The daemon then stops the resources without it (STON-50).
    pub(super) fn react_to_own_fencing(&mut self) {
        self.memo.end();
        self.give_up_lease();
        self.banishment = Some(Banishment::after_fencing(self.replica.document()));
        self.abort("this node was fenced, but is still running: restart the machine to let it join again".to_owned());
    }

    /// Leaves in order if the configuration relies on a watchdog that this node lacks.
    pub(super) fn check_own_watchdog(&mut self) {
        // Many clusters with sbd's disks have the option, too. The status says so if they would need it (STON-14).
        if self.has_sbd_disks && self.watchdog_ms.is_none() {
            return;
        }
        let problem = watchdog_problem(self.replica.document().cib(), self.now.epoch_s, &self.settings.node, self.watchdog_ms);
        if let Some(problem) = problem.filter(|_| self.banishment.is_none()) {
            self.banishment = Some(Banishment::NoWatchdog);
            self.warn(problem);
            self.stop(false);
        }
    }

    /// Changes the watchdog's duty, unless the node has agreed to be reset.
    pub(super) fn set_watchdog_duty(&mut self, duty: WatchdogDuty) {
        if self.watchdog_duty != WatchdogDuty::Reset {
            self.watchdog_duty = duty;
        }
    }

    /// For how long sbd may keep the machine running if nothing else happens. As under Pacemaker, it also resets a node without
    /// quorum that runs nothing, and whatever `no-quorum-policy` says (IPC-21).
    pub(crate) fn fitness_for_sbd(&self, now: Now) -> Duration {
        match self.watchdog_duty {
            // With disks, this verdict counts only once they are lost. Then the node can't be fenced, and may run services
            // even before its first quorum.
            WatchdogDuty::None if self.view.quorum || !self.has_sbd_disks => Duration::MAX,
            WatchdogDuty::Guard if self.view.quorum => {
                Duration::from_millis(self.heartbeats.connected_for_ms(now.monotonic_ms, &self.corosync))
            }
            WatchdogDuty::None | WatchdogDuty::Guard | WatchdogDuty::Reset => Duration::ZERO,
        }
    }

    pub(crate) fn reliability(&self, now: Now) -> Reliability {
        let is_connected = || self.view.quorum && self.heartbeats.is_connected(now.monotonic_ms, &self.corosync);
        // A node that is cut off, or whose daemon exits abruptly, doesn't learn that a guest has migrated to it.
        let is_idle = || self.worker.own().runs_nothing() && !self.replica.document().allows_migration();
        match self.watchdog_duty {
            WatchdogDuty::None => Reliability::NothingRuns,
            WatchdogDuty::Guard if is_idle() => Reliability::NothingRuns,
            WatchdogDuty::Guard if is_connected() => Reliability::Connected,
            WatchdogDuty::Guard | WatchdogDuty::Reset => Reliability::Unreliable,
        }
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::collections::{BTreeMap, VecDeque};

    use pengine::Cib;
    use pengine_controller::core::StartedInstance;

    use super::*;
    use crate::interface::{Input, Mode, Output, SbdDisks, Settings};
    use crate::stored::Stored;
    use crate::term::{NodeId, View};

    const ID: NodeId = NodeId(1);

    /// A node in maintenance with these further options. `has_service`: an earlier run has left a service.
    fn node(options: &str, has_service: bool) -> ClusterNode {
        let cib = Cib::parse(format!(
            r#"<cib validate-with="pacemaker-4.0"><configuration><crm_config><cluster_property_set id="options">
                 <nvpair id="maintenance" name="maintenance-mode" value="true"/>{options}
               </cluster_property_set></crm_config><nodes><node id="1" uname="n1"/></nodes></configuration></cib>"#
        ));
        let settings = Settings {
            name: "n1".to_owned(),
            mode: Mode::Cluster { id: ID },
            run_id: "run".to_owned(),
            boot: "boot".to_owned(),
            action_limit: 0,
            start_state: None,
            watchdog_ms: None,
            sbd_disks: SbdDisks::Unknown,
            runs_remotes: true,
        };
        let (resource, class, kind) = ("web".to_owned(), "lsb".to_owned(), "web".to_owned());
        let web = StartedInstance { resource, class, provider: None, kind, parameters: BTreeMap::new() };
        let (cib, instances) = (cib.unwrap(), has_service.then_some(web).into_iter().collect());
        ClusterNode::new(&settings, ID, Stored { instances, ..Stored::only(&cib) }, Now::default()).unwrap()
    }

    /// Lets a node that is alone handle an event and all that follows. Returns whether it ends in order.
    fn handle(node: &mut ClusterNode, event: Input) -> bool {
        let (mut events, mut ends) = (VecDeque::from([event, Input::Tick]), false);
        while let Some(event) = events.pop_front() {
            for effect in node.handle(Now::default(), event) {
                match effect {
                    Output::Send(part) => events.extend([Input::MessagePart(ID, part), Input::Tick]),
                    Output::Save { version, .. } => events.push_back(Input::Saved(version, Ok(()))),
                    Output::Exit => ends = true,
                    _ => {}
                }
            }
        }
        ends
    }

    fn view(quorum: bool) -> Input {
        Input::ViewChanged(View { members: [ID].into(), quorum })
    }

    /// STON-6: a node with services feeds its watchdog only with quorum and a working corosync. A restart doesn't change that.
    #[test]
    fn a_node_with_services_needs_quorum() {
        let mut node = node("", true);
        node.watchdog_ms = Some(30_000);
        assert_eq!(node.reliability(Now::default()), Reliability::Unreliable);
        handle(&mut node, view(true));
        assert_eq!(node.reliability(Now::default()), Reliability::Connected);
        assert_eq!(node.reliability(Now { monotonic_ms: 30_000, epoch_s: 0 }), Reliability::Unreliable);
        handle(&mut node, Input::QuorumChanged(false));
        assert_eq!(node.reliability(Now::default()), Reliability::Unreliable);
    }

    /// STON-6: a guest may have migrated to a node that has started nothing.
    #[test]
    fn an_idle_node_is_reset_only_if_guests_can_migrate() {
        for (value, expected) in [("false", Reliability::NothingRuns), ("true", Reliability::Unreliable)] {
            let mut node = node(&format!(r#"<nvpair id="live" name="allow-migrate" value="{value}"/>"#), false);
            node.watchdog_ms = Some(30_000);
            handle(&mut node, view(true));
            assert_eq!(node.reliability(Now { monotonic_ms: 30_000, epoch_s: 0 }), expected);
            let may_stop_watchdog = node.reliability(Now::default()) == Reliability::NothingRuns;
            assert_eq!(may_stop_watchdog, value == "false");
        }
    }

    /// IPC-21: sbd hears of a lost quorum even if nothing runs, or if the cluster ignores it. Before the first quorum, only an sbd
    /// with disks does.
    #[test]
    fn sbd_gets_the_real_quorum() {
        let is_fit = |node: &ClusterNode, monotonic_ms| !node.fitness_for_sbd(Now { monotonic_ms, epoch_s: 0 }).is_zero();
        for options in ["", r#"<nvpair id="policy" name="no-quorum-policy" value="ignore"/>"#] {
            for has_disks in [false, true] {
                let mut node = node(options, false);
                node.has_sbd_disks = has_disks;
                handle(&mut node, view(false));
                assert_eq!(is_fit(&node, 0), !has_disks);
                handle(&mut node, view(true));
                assert!(is_fit(&node, 26_599) && !is_fit(&node, 26_600));
                handle(&mut node, Input::QuorumChanged(false));
                assert!(!is_fit(&node, 0));
            }
        }
    }

    /// STON-14: a node whose sbd has disks stays, although it offers no watchdog.
    #[test]
    fn a_node_with_sbd_disks_needs_no_watchdog() {
        let mut node = node(r#"<nvpair id="wait" name="stonith-watchdog-timeout" value="10s"/>"#, false);
        node.has_sbd_disks = true;
        assert!(!handle(&mut node, view(true)));
    }

    /// STON-8: no reset before the first quorum, and none after a leave in order, whatever runs.
    #[test]
    fn a_node_is_not_reset_before_its_first_quorum_or_after_it_has_left() {
        let mut fresh = node("", false);
        handle(&mut fresh, view(false));
        // A probe has found a service.
        fresh.worker = node("", true).worker;
        assert_eq!(fresh.reliability(Now::default()), Reliability::NothingRuns);

        let mut leaving = node("", true);
        handle(&mut leaving, view(true));
        assert!(handle(&mut leaving, Input::Stop { leave_running: false }));
        assert_eq!(leaving.reliability(Now::default()), Reliability::NothingRuns);
    }

    /// NODE-49: a node that can't read the state of a term doesn't take part in it.
    #[test]
    fn a_node_that_cannot_read_the_state_exits() {
        let (mut node, mut has_exited) = (node("", false), false);
        let mut events = VecDeque::from([view(true)]);
        while let Some(event) = events.pop_front() {
            for effect in node.handle(Now::default(), event) {
                has_exited |= effect == Output::Abort;
                if let Output::Send(part) = effect {
                    let damaged = String::from_utf8(part).unwrap().replace("</nodes>", "");
                    events.push_back(Input::MessagePart(ID, damaged.into_bytes()));
                }
            }
        }
        assert!(has_exited && node.term().is_none());
    }

    /// STON-9: a daemon without the watchdog that the cluster relies on leaves, and stays away.
    #[test]
    fn a_node_without_its_watchdog_leaves() {
        let mut node = node(r#"<nvpair id="wait" name="fencing-watchdog-timeout" value="-1"/>"#, false);
        assert!(handle(&mut node, view(true)));
        assert_eq!(node.banishment(), Some(Banishment::NoWatchdog));
    }
}
