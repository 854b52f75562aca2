//! The `node_state` of a remote node.

use std::collections::BTreeMap;

use pengine::Cib;
use pengine::careful::Idleness;
use pengine::cib::{ElementRef, is_true, write_xml};
use pengine::fencing::FOUND_SBD;
use pengine::record::StatusSection;
use serde::{Deserialize, Serialize};

use crate::core::recording::ORIGIN;
use crate::core::status_change::{node_state, node_states, set};

const HOST: &str = "connection_host";
const RUN: &str = "daemon_run";
const OWN_DAEMON: &str = "pengine_remoted";
const LAUNCHER: &str = "launcher";
const FENCED: &str = "node_fenced";
const MAINTENANCE: &str = "node_in_maintenance";

/// The `node_state` of a remote, guest or bundle node.
#[derive(Debug, Clone, Copy)]
pub struct RemoteState<'c>(pub(super) ElementRef<'c>);

/// Whether a document has the state of any remote node. Daemons that don't know such nodes would start their services again.
#[must_use]
pub fn has_remote_states(cib: &Cib) -> bool {
    RemoteState::all(cib).next().is_some()
}

impl<'c> RemoteState<'c> {
    pub(in crate::core) fn in_element(state: ElementRef<'c>) -> Option<Self> {
        state.attr("remote_node").is_some_and(is_true).then_some(Self(state))
    }

    /// The state of the remote node with this name.
    #[must_use]
    pub fn of(cib: &'c Cib, node: &str) -> Option<Self> {
        Self::in_element(node_state(cib, node)?)
    }

    /// The states of all remote nodes.
    pub fn all(cib: &'c Cib) -> impl Iterator<Item = Self> {
        node_states(cib).filter_map(Self::in_element)
    }

    /// The states of some remote nodes, as text by their names.
    #[must_use]
    pub fn texts(cib: &'c Cib, is_wanted: impl Fn(&Self) -> bool) -> BTreeMap<String, String> {
        Self::all(cib).filter(is_wanted).map(|state| (state.name().to_owned(), write_xml(state.0))).collect()
    }

    /// The name of the node.
    #[must_use]
    pub fn name(self) -> &'c str {
        self.0.attr("uname").unwrap_or_default()
    }

    /// The node that has connected last, unless its connection has failed or was stopped. That node itself may be lost.
    #[must_use]
    pub fn host(self) -> Option<&'c str> {
        self.0.attr(HOST)
    }

    /// Whether it was connected, and was neither disconnected nor fenced since.
    #[must_use]
    pub fn is_up(self) -> bool {
        self.0.attr("in_ccm").is_some_and(is_true)
    }

    /// Whether its daemon was `pengine-remoted` when it was last connected.
    #[must_use]
    pub fn has_own_daemon(self) -> bool {
        self.0.attr(OWN_DAEMON).is_some()
    }

    /// Whether its daemon had found an sbd with disks when it was last connected. None if it did not tell.
    pub(in crate::core) fn runs_sbd(self) -> Option<bool> {
        self.0.attr(FOUND_SBD).map(|answer| answer == "true")
    }

    /// Whether a resource launches it, so that it needs no fence device.
    pub(in crate::core) fn is_guest(self) -> bool {
        self.launcher().is_some()
    }

    pub(in crate::core) fn run(self) -> Option<&'c str> {
        self.0.attr(RUN)
    }

    pub(in crate::core) fn launcher(self) -> Option<&'c str> {
        self.0.attr(LAUNCHER)
    }

    pub(in crate::core) fn is_in_maintenance(self) -> bool {
        self.0.attr(MAINTENANCE).is_some_and(is_true)
    }

    pub(super) fn idleness(self) -> Option<Idleness> {
        Idleness::of(self.0)
    }
}

/// A change of the state of a remote node. The node gets a state if it has none.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum RemoteChange {
    /// A host has connected. `run` identifies the run of the remote daemon.
    Connected {
        host: String,
        run: Option<String>,
        launcher: Option<String>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        runs_sbd: Option<bool>,
    },
    /// The connection has failed, or is about to be closed.
    Interrupted,
    /// The connection is stopped.
    Down {
        idleness: Option<Idleness>,
    },
    /// The node was fenced at this time.
    Fenced {
        at: i64,
    },
    Maintenance(bool),
    /// Whether its daemon is `pengine-remoted`.
    OwnDaemon(bool),
    /// The transient attributes end.
    AttributesDropped,
}

impl RemoteChange {
    pub(in crate::core) fn apply(&self, cib: &mut Cib, node: &str) {
        let mut section = StatusSection::new(cib, false);
        let state = section.node_state(node, Some(node)).ok();
        if let Some(state) = state.filter(|_| *self == Self::AttributesDropped) {
            section.remove_transient_attributes(state, |_| true);
        }
        section.status_changed();
        section.finish();
        let Some(state) = state else { return };
        let mut write = |values: &[(&str, Option<&str>)]| values.iter().for_each(|(name, value)| set(cib, state, name, *value));
        write(&[("remote_node", Some("true")), ("crm-debug-origin", Some(ORIGIN))]);
        let (down, idle) = ([("in_ccm", Some("false")), (HOST, None)], Idleness::ATTRIBUTE);
        match self {
            Self::Connected { host, run, launcher, runs_sbd } => {
                let runs_sbd = runs_sbd.map(|answer| answer.to_string());
                write(&[("in_ccm", Some("true")), (FENCED, Some("0")), (idle, None), (FOUND_SBD, runs_sbd.as_deref())]);
                write(&[(HOST, Some(host)), (RUN, run.as_deref()), (LAUNCHER, launcher.as_deref())]);
            }
            Self::Interrupted => write(&[(HOST, None)]),
            Self::Down { idleness } => {
                write(&down);
                write(&[(idle, idleness.map(Idleness::as_str))]);
            }
            Self::Fenced { at } => {
                write(&down);
                write(&[(FENCED, Some(&at.to_string())), (idle, Some(Idleness::Fenced.as_str()))]);
            }
            Self::Maintenance(is_on) => write(&[(MAINTENANCE, Some(if *is_on { "1" } else { "0" }))]),
            Self::OwnDaemon(is_ours) => write(&[(OWN_DAEMON, is_ours.then_some("true"))]),
            Self::AttributesDropped => {}
        }
    }
}
