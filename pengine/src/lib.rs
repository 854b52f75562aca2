//! A policy engine for high-availability clusters. It decides which actions a cluster needs, in which order, and explains why.
//!
//! The library reads no clock, no files and no environment variables, and starts no threads. The same input gives the same result, byte
//! for byte, on every machine. No input makes it panic. Its plans are those of the scheduler of Pacemaker 3.0.2.
//!
//! # Keep services running
//!
//! Describe the cluster, tell a controller what happens, and do the jobs that it gives you:
//!
//! ```
//! # #[cfg(feature = "controller")] {
//! use pengine::config::{Config, Fencing, Resource};
//! use pengine::controller::{Controller, Event, Outcome, Time, Work};
//!
//! let config = Config::builder().nodes(["a", "b"]).fencing(Fencing::ByCaller).resource(Resource::new("vm")).build()?;
//! let now = Time::from_secs(1_700_000_000);
//! let mut cluster = Controller::new(&config, now)?;
//! cluster.handle(now, Event::members(["a", "b"], true))?;
//!
//! while let Some(job) = cluster.poll_job() {
//!     let outcome = match job.work() {
//!         Work::Monitor { .. } => Outcome::Stopped,
//!         Work::Start { .. } => Outcome::Done,
//!         other => Outcome::failed(format!("I can't {other}")),
//!     };
//!     cluster.finish(now, job.id(), outcome)?;
//! }
//! assert_eq!(cluster.status().running_on("vm"), ["a"]);
//! # }
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! Read [the guide](guide::embedding) next, and above all [what you must guarantee](guide::embedding#what-you-must-guarantee): the
//! controller can prevent a split brain only with your help.
//!
//! # The core
//!
//! Most programs need only these. The other modules have the details of their results, and serve tools that work with Pacemaker's files.
//!
//! | To | Use |
//! |---|---|
//! | describe a cluster, and read its settings | [`config::Config`] |
//! | run it | [`controller::Controller`], with [`Event`](controller::Event), [`Job`](controller::Job) and [`Outcome`](controller::Outcome) |
//! | change it, or try a change first | [`controller::Change`], [`controller::Preview`] |
//! | watch it | [`controller::Status`], [`controller::Notice`] |
//! | ask it why | [`explain`](controller::Controller::explain), [`why_not`](controller::Controller::why_not) and [`audit`](controller::Controller::audit) of the controller |
//! | [plan without a controller](guide::planning) | [`schedule`] for a [`Cib`], which is Pacemaker's document with the configuration and the state |
//! | ask the same about a `Cib` | [`explain::diagnose`], [`why_not::Question`], [`audit::audit`], [`check::check`] |
//!
//! A code such as `CIB-41` names one of the numbered rules in the folder `docs/behaviour` of pengine's source.
//!
//! # Features
//!
//! An embedder usually wants `default-features = false, features = ["controller"]`, because the default includes the program `pengine`.
//! Without any feature, the library plans, explains and audits. The guide [lists all features](guide::embedding#features).
#![cfg_attr(docsrs, feature(doc_cfg))]
#![forbid(unsafe_code)]

#[cfg(feature = "configure")]
#[doc(inline)]
pub use pengine_convert as convert;
#[cfg(feature = "configure")]
#[doc(inline)]
pub use pengine_engine::config;
#[doc(no_inline)]
pub use pengine_engine::petgraph;
#[doc(inline)]
pub use pengine_engine::{
    Cib, CibError, Diagnostic, Excess, FenceDevice, Limit, Limits, NodeMembership, NodeState, Placement, Planned, Planner,
    Problem, Schedule, Settings, Severity, Snapshot, audit, comparison, explain, interruption, schedule, transition,
};

// The engine's modules of these names also have what our own programs need, so their public items are listed.

/// Agents: their names, and the meta-data in which they describe their parameters and actions.
pub mod agent {
    #[doc(inline)]
    pub use pengine_engine::agent::{
        ActionRole, ActionTime, AdvisedOperation, AgentAction, AgentClass, AgentMetadata, AgentName, AgentNameError,
        AgentParameter, HIDDEN_VALUE, MetadataError, STORED_SECRET, SecretNames, SecretValues, SourceText, ValueType,
        advised_operations, advised_timeout,
    };
    #[cfg(feature = "check")]
    #[doc(inline)]
    pub use pengine_engine::agent::{AgentFinding, check, nearest, suggestion};
}

/// Checks a configuration for problems and likely mistakes. Each finding has its place in the text.
#[cfg(feature = "check")]
pub mod check {
    #[cfg(feature = "configure")]
    #[doc(inline)]
    pub use pengine_engine::check::check_language;
    #[doc(inline)]
    pub use pengine_engine::check::{Code, Finding, Findings, Place, check, check_structure, new_findings};
}

/// The CIB: its elements, options, name-value sets, rules and times.
pub mod cib {
    #[doc(inline)]
    pub use pengine_engine::cib::{
        Agent, Cib, CibError, EditableCib, ElementId, ElementRef, Escaped, FEATURE_SET, HealthWords, IdScope, LocationInput,
        NameValues, NextChange, RuleInput, Score, TimeZone, TimeZoneError, Tree, UnheededOption, format_utc, is_true, parse_bool,
        parse_epoch_seconds, parse_interval_ms, read_sets, unheeded_options, write_xml, xml_id,
    };
}

/// The language of `crm configure`: reads a text into a CIB, and writes a CIB as text. Begin with [`parse`](crm_language::parse).
#[cfg(feature = "configure")]
pub mod crm_language {
    #[doc(inline)]
    pub use pengine_engine::crm_language::{
        ChangeKind, Choice, CommandChange, Dialect, EditError, ErrorKind, Expected, LanguageError, LoadMode, LoadOptions,
        Problem, WriteOptions, difference, element, is_language, load, parse, put_nodes_online, quote_word, remove, rename,
        set_value, value, write,
    };
}

/// What a cluster did and why, from the inputs that its scheduler saved.
#[cfg(feature = "configure")]
pub mod history {
    #[doc(inline)]
    pub use pengine_engine::history::{
        Author, Cause, Decision, DecisionDetails, Decisions, History, HistoryEntry, Moment, NodeChange, PlannedChange, Requested,
        Selection, Timeline, TransitionDetails, causes,
    };
}

/// Records results of operations, failures and the state of nodes in the status section of a CIB.
pub mod record {
    #[doc(inline)]
    pub use pengine_engine::record::{
        AgentName, Failure, History, HistoryId, Outcome, ParameterDigest, REPORTED_CAPACITY, StateError, StatusSection,
        TicketStates, TransitionKey, known_tickets, last_failure_entry, parameter_digest, remembers_failures, ticket_states,
    };
}

/// Output: status, transition summary, scores, explanations and audits as text, JSON, XML and web pages.
pub mod report {
    #[cfg(feature = "configure")]
    #[doc(inline)]
    pub use pengine_engine::report::web;
    #[doc(inline)]
    pub use pengine_engine::report::{
        AgentPage, Chunk, ComparisonReport, DifferingInput, FailedInput, Health, InstanceCounts, Page, PendingState,
        StatusOptions, TextStyle, document, effective_time, execution_text, exit_text, monitor, scenario_text,
    };
}

/// Simulation: changes a copy of the CIB, schedules it, and carries out the transition on the copy.
pub mod simulate {
    #[doc(inline)]
    pub use pengine_engine::simulate::{
        EffectiveTime, Injections, Refusal, Session, SessionOptions, SimulateError, TicketChange, TimeSource, simulate,
        simulate_report,
    };
}

/// Keeps the resources of a cluster running, in your own program. Begin with [`Controller`](controller::Controller).
#[cfg(feature = "controller")]
pub mod controller {
    #[doc(inline)]
    pub use pengine_controller::{
        Capacity, Change, Controller, Error, ErrorKind, Event, Instance, Job, JobId, Loss, Migration, NodeStatus, Notice,
        Outcome, Overcommitment, Preview, Problem, ProblemKind, ResourceStatus, Status, Time,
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

/// The pages of the manual that are about the library. Its other pages are in the folder `docs` of pengine's source.
#[cfg(feature = "controller")]
pub mod guide {
    // The first definition of a link counts, so these replace the paths that the pages have.
    /// [manual-concepts]: crate::guide
    /// [manual-check]: crate::check
    /// [manual-syntax]: crate::crm_language
    /// [manual-precautions]: crate::guide
    /// [manual-remote-nodes]: crate::guide
    /// [manual-vms]: crate::guide
    /// [manual-planning]: crate::guide::planning
    ///
    #[doc = include_str!("../guides/library.md")]
    pub mod embedding {}

    /// [manual-library]: crate::guide::embedding
    /// [manual-incremental]: crate::Planner
    /// [manual-syntax]: crate::crm_language
    /// [manual-why-not]: crate::why_not
    /// [manual-report]: crate::report
    /// [manual-limits]: crate::Limits
    ///
    #[doc = include_str!("../guides/planning.md")]
    pub mod planning {}
}

/// Compiles the examples of the README.
#[cfg(all(doctest, feature = "controller"))]
#[doc = include_str!("../README.md")]
struct Readme;
