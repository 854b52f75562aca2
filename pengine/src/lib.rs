//! A policy engine for high-availability clusters. It decides which actions a cluster needs, in which order, and explains why.
//!
//! To keep services running in a program of your own, describe them with `config`, and run them with `controller`.
//!
//! To plan, the input is a [`Cib`]: one XML document with the configuration and the state of the cluster. [`schedule`] returns a [`Schedule`]. It
//! holds the transition: a graph of actions that start, stop, promote and migrate resources, and fence nodes. The decisions are those of
//! the scheduler of Pacemaker 3.0.2, as its documentation and recorded results show them.
//!
//! The library reads no clock, no files and no environment variables. The same document and the same [`Settings`] give the same result,
//! byte for byte, on every machine. No document makes the library panic. A document that can't be read is an error ([`CibError`]). A
//! mistake in the configuration is a [`Diagnostic`], and scheduling continues.
//!
//! ```
//! use pengine::{Cib, Settings, schedule};
//!
//! let cib = Cib::parse(
//!     r#"<cib validate-with="pacemaker-4.0" crm_feature_set="3.20.5" have-quorum="1" dc-uuid="1">
//!          <configuration>
//!            <crm_config>
//!              <cluster_property_set id="options">
//!                <nvpair id="no-fencing" name="fencing-enabled" value="false"/>
//!              </cluster_property_set>
//!            </crm_config>
//!            <nodes><node id="1" uname="alice"/><node id="2" uname="bob"/></nodes>
//!            <resources><primitive id="web" class="ocf" provider="heartbeat" type="apache"/></resources>
//!            <constraints><rsc_location id="home" rsc="web" node="bob" score="100"/></constraints>
//!          </configuration>
//!          <status>
//!            <node_state id="1" uname="alice" in_ccm="true" crmd="online" join="member" expected="member"/>
//!            <node_state id="2" uname="bob" in_ccm="true" crmd="online" join="member" expected="member"/>
//!          </status>
//!        </cib>"#,
//! )?;
//! let settings = Settings { now: 1_700_000_000, ..Settings::default() };
//! let transition = schedule(&cib, &settings).transition();
//!
//! // First a probe on each node checks that the resource isn't running. Then it starts on its preferred node.
//! let keys = transition.synapses.iter().filter_map(|synapse| {
//!     Some((synapse.action.attribute("operation_key")?, synapse.action.attribute("on_node")?))
//! });
//! assert_eq!(
//!     keys.collect::<Vec<_>>(),
//!     [("web_start_0", "bob"), ("web_monitor_0", "bob"), ("web_monitor_0", "alice")]
//! );
//! # Ok::<(), pengine::CibError>(())
//! ```
//!
//! If the document doesn't hold the membership of the nodes, pass it in [`Settings::membership`].
#![forbid(unsafe_code)]

#[cfg(feature = "configure")]
#[doc(inline)]
pub use pengine_convert as convert;
#[cfg(feature = "check")]
#[doc(inline)]
pub use pengine_engine::check;
#[doc(inline)]
pub use pengine_engine::{
    Cib, CibError, Diagnostic, FenceDevice, Limits, NodeMembership, NodeState, Placement, Planned, Planner, Problem, Schedule,
    Settings, Severity, Snapshot, agent, audit, cib, comparison, explain, interruption, petgraph, record, report, schedule,
    simulate, transition,
};
#[cfg(feature = "configure")]
#[doc(inline)]
pub use pengine_engine::{config, crm_language, history};

/// Keeps the resources of a cluster running, in your own program. Begin with [`Controller`](controller::Controller).
#[cfg(feature = "controller")]
pub mod controller {
    #[doc(inline)]
    pub use pengine_controller::{
        Change, Controller, Error, Event, Instance, Job, JobId, NodeStatus, Notice, Outcome, Preview, Problem, ResourceStatus,
        Status, Time,
    };
    #[doc(no_inline)]
    pub use pengine_engine::transition::Work;
}

/// Asks why a cluster doesn't do what you expect, and what would make it do so. Begin with [`Question`](why_not::Question).
#[cfg(feature = "controller")]
pub mod why_not {
    #[doc(inline)]
    pub use pengine_controller::scenario::{Question, QuestionError};
    #[doc(inline)]
    pub use pengine_engine::search::{Danger, Effort, Judged, SideEffect, Solution, WhyNot};
}

/// The options and the output of Pacemaker's `crm_mon`. `pengine_host::monitor` runs the command.
#[cfg(feature = "monitor")]
pub mod crm_mon {
    #[doc(inline)]
    pub use pengine_host::monitor::CrmMon;
}

/// Compiles the examples of the manual.
#[cfg(all(doctest, feature = "controller"))]
#[doc = include_str!("../README.md")]
#[doc = include_str!("../../docs/library.md")]
#[doc = include_str!("../../docs/planning.md")]
struct Manual;
