//! What the coordinator itself writes into the configuration, beside the nodes.

use pengine::Cib;
use pengine::cib::is_true;

use super::agent_requests::permanent_attribute;
use super::change::{Editor, set_option, set_permanent_attribute};
use super::option::OptionValues;
use super::{Core, Document, StartState};

/// The version of Pacemaker whose decisions the daemon takes, and its own. Agents compare the first numbers.
const DC_VERSION: &str = concat!("3.0.2-pengined-", env!("CARGO_PKG_VERSION"));

impl StartState {
    /// Whether a configuration has a node in this state.
    pub fn holds(self, document: &Document, node: &str) -> bool {
        permanent_attribute(document.cib(), node, "standby").is_some_and(is_true) == (self == Self::Standby)
    }
}

impl Core {
    /// Sets the options that describe the cluster (NODE-39, STON-10).
    pub(super) fn write_own_options(&self, cib: &mut Cib) {
        let Some(corosync) = &self.corosync else { return };
        let present = OptionValues::read(cib, self.now.epoch_s);
        let name = corosync.cluster_name.as_deref().filter(|_| present.named("cluster-name").is_none());
        let watchdog = if self.has_watchdog() { Some("true") } else { present.named("have-watchdog").map(|_| "false") };
        let options = [
            ("dc-version", Some(DC_VERSION)),
            ("cluster-infrastructure", Some("corosync")),
            ("cluster-name", name),
            ("have-watchdog", watchdog),
        ];
        for (option, value) in options.into_iter().filter(|&(option, value)| value.is_some() && present.named(option) != value) {
            set_option(&mut Editor::new(cib), option, value, None);
        }
    }

    /// Puts the nodes that have just joined into the state that they ask for (NODE-38).
    pub(super) fn write_start_states(&self, cib: &mut Cib) {
        for (node, state) in self.nodes.iter().filter_map(|(node, details)| Some((node, details.start_state?))) {
            if !state.holds(&self.document, node) {
                // This fails only for a node that isn't configured, and online nodes were just added.
                let _ = set_permanent_attribute(
                    &mut Editor::new(cib),
                    node,
                    "standby",
                    (state == StartState::Standby).then_some("on"),
                );
            }
        }
    }

    /// Forgets the start states that the configuration has now, so that administrators can change them.
    pub(super) fn forget_start_states(&mut self) {
        for (node, details) in &mut self.nodes {
            details.start_state.take_if(|state| state.holds(&self.document, node));
        }
    }
}
