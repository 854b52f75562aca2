//! Everything that programs may use of `pengine`: each path, with its types.
//!
//! This file is a promise to these programs. It doesn't compile if an item is missing, has moved or has another type.
//! Then bring the item back, for example with a `pub use`; don't change this file. Each release adds its new items.

#![allow(irrefutable_let_patterns, deprecated, clippy::type_complexity)]

/// Checks the fields of a struct or of an enum variant. There may be more fields.
macro_rules! fields {
    ($path:path { $($field:ident: $type:ty),+ $(,)? }) => {
        const _: fn() = || {
            let _ = |value| {
                if let $path { $($field,)+ .. } = value {
                    $(let _: $type = $field;)+
                }
            };
        };
    };
}

/// Checks that types implement traits.
macro_rules! implemented {
    ([$first:path $(, $other:path)*] for $($type:ty),+ $(,)?) => {
        const _: fn() = || {
            fn check<T: $first $(+ $other)*>() {}
            $(check::<$type>();)+
        };
    };
}

mod root {
    use pengine::explain::ScoreSheet;
    use pengine::report::document::{ClusterStatus, PlannedAction, ScoreEntry};
    use pengine::report::{Page, StatusOptions};
    use pengine::transition::{DotOptions, Transition};
    use pengine::{
        Cib, CibError, Diagnostic, FenceDevice, Limits, NodeMembership, Placement, Planned, Planner, Problem, Schedule, Settings,
        Severity, Snapshot, schedule,
    };
    use std::collections::BTreeMap;
    use std::error::Error;
    use std::fmt::{Debug, Display};

    const _: fn(Cib) -> pengine::cib::Cib = |same| same;
    const _: fn(CibError) -> pengine::cib::CibError = |same| same;
    fields!(FenceDevice { id: String, agent: String, parameters: BTreeMap<String, String>, active_on: Vec<String> });
    fields!(Diagnostic { severity: Severity, element: String, what: Problem });
    const _: [Problem; 3] = [Problem::RemovedSymmetrical, Problem::DeprecatedOrderScore, Problem::DeprecatedRequireAll];
    fields!(Problem::ResourceWithoutId { kind: String });
    fields!(Problem::InvalidResource { kind: String, resource: String });
    fields!(Problem::TooManyInstances { resource: String, asked: u32, most: u32 });
    fields!(Problem::ConstraintWithoutId { kind: String });
    fields!(Problem::UnsupportedConstraint { kind: String });
    fields!(Problem::MissingPart { constraint: String, part: &str });
    fields!(Problem::UnknownName { name: String });
    fields!(Problem::UnusedTemplate { name: String });
    fields!(Problem::EmptyTag { name: String });
    fields!(Problem::InvalidName { constraint: String, name: String });
    fields!(Problem::InvalidSets { constraint: String, name: String });
    fields!(Problem::SetWithoutId { constraint: String });
    fields!(Problem::UnknownMember { set: String, name: String });
    fields!(Problem::DanglingReference { kind: &str, reference: String });
    fields!(Problem::CircularSets { constraint: String, set: String });
    fields!(Problem::InvalidRole { constraint: String, role: String });
    fields!(Problem::InvalidPattern { constraint: String, pattern: String });
    fields!(Problem::UnknownNode { constraint: String, node: String });
    fields!(Problem::InvalidLocationScore { constraint: String, score: String });
    fields!(Problem::InvalidLocationRole { constraint: String, role: String });
    fields!(Problem::InvalidDiscovery { value: String });
    fields!(Problem::RuleWithoutId { constraint: String });
    fields!(Problem::InvalidRuleRole { constraint: String, rule: String, role: String });
    fields!(Problem::InvalidRuleOperator { constraint: String, rule: String, operator: String });
    fields!(Problem::RuleWithoutScore { rule: String });
    fields!(Problem::InvalidRuleScore { rule: String, score: String });
    fields!(Problem::InvalidAttributeScore { constraint: String, node: String, attribute: String, value: String });
    fields!(Problem::InvalidColocationScore { colocation: String, score: String });
    fields!(Problem::InvalidSetScore { colocation: String, set: String, score: String });
    fields!(Problem::TwoTemplates { constraint: String });
    fields!(Problem::UnknownFromHere { name: String, set: String });
    fields!(Problem::UnknownDependent { dependents: String, primaries: String, name: String });
    fields!(Problem::UnknownPrimary { dependents: String, primaries: String, name: String });
    fields!(Problem::InvalidInfluence { constraint: String });
    fields!(Problem::DeprecatedSetOrdering { set: String });
    fields!(Problem::InvalidKind { constraint: String, kind: String });
    fields!(Problem::SymmetricSerialize { order: String });
    fields!(Problem::UnknownAction { action: String });
    fields!(Problem::NotInvertible { constraint: String });
    fields!(Problem::LossPolicyNeedsFencing { ticket: String });
    const _: fn(&Problem) -> Severity = Problem::severity;
    const _: [Severity; 4] = [Severity::Info, Severity::Notice, Severity::Warning, Severity::Error];
    fields!(Limits {
        instances: u32,
        all_instances: u32,
        replicas: u32,
        all_replicas: u32,
        set_members: usize,
        rule_conditions: u32
    });
    fields!(NodeMembership { node: String, member: bool, controller: bool, join: String, expected: String });
    const _: fn(Placement<'static>) -> Planned<'static> = Placement::plan;
    const _: fn(Planned<'static>) -> Schedule<'static> = Planned::select;
    const _: for<'c> fn(&'c mut Planner, &'c mut Cib, &'c Settings) -> Schedule<'c> = Planner::schedule;
    const _: fn(&Schedule<'static>) -> Transition = Schedule::transition;
    const _: fn(&Schedule<'static>) -> String = Schedule::graph;
    const _: fn(&mut Schedule<'static>) -> Vec<PlannedAction> = Schedule::summary;
    const _: fn(&Schedule<'static>) -> Vec<ScoreEntry> = Schedule::scores;
    const _: fn(&'static Schedule<'static>) -> Option<ScoreSheet> = |value| value.score_sheets().next();
    const _: fn(&Schedule<'static>) -> Option<i64> = Schedule::next_check;
    const _: fn(&Schedule<'static>, &mut Page, bool) = Schedule::write_scores;
    const _: fn(&Schedule<'static>, DotOptions) -> String = Schedule::dot;
    const _: for<'a> fn(&'a Schedule<'static>) -> &'a [Diagnostic] = Schedule::diagnostics;
    fields!(Settings {
        now: i64, membership: Vec<NodeMembership>, sanitized: bool, keep_scores: bool, keep_utilization: bool, keep_causes:
        bool, transition_id: u32, limits: Limits
    });
    const _: fn(&mut Snapshot<'static>) -> Vec<FenceDevice> = Snapshot::fence_devices;
    const _: fn(&Snapshot<'static>, &str) -> Vec<Vec<String>> = Snapshot::fencing_levels;
    const _: fn(&'static Cib, &'static Settings) -> Snapshot<'static> = Snapshot::read;
    const _: fn(Snapshot<'static>) -> Schedule<'static> = Snapshot::schedule;
    const _: fn(Snapshot<'static>) -> Placement<'static> = Snapshot::place;
    const _: fn(&mut Snapshot<'static>) -> ClusterStatus = Snapshot::status;
    const _: fn(&mut Snapshot<'static>, &mut Page, &str, StatusOptions) = Snapshot::write_status;
    const _: for<'c> fn(&'c Cib, &'c Settings) -> Schedule<'c> = schedule;
    implemented!([Clone, Debug, Default] for Settings);
    implemented!([Clone, Debug, Display, Eq] for Diagnostic);
    implemented!([Clone, Debug, Eq] for FenceDevice, NodeMembership);
    implemented!([Clone, Eq, Error] for Problem);
    implemented!([Copy, Debug, Default, Eq] for Limits);
    implemented!([Copy, Debug, Ord] for Severity);
    implemented!([Debug, Default] for Planner);
    implemented!([Debug] for Placement<'static>, Planned<'static>, Schedule<'static>, Snapshot<'static>);
    #[cfg(feature = "serde")]
    implemented!([serde::Serialize] for Severity, Limits, NodeMembership, Settings);
    #[cfg(feature = "serde")]
    implemented!([serde::de::DeserializeOwned] for Limits, NodeMembership, Settings);
}

mod audit {
    use pengine::audit::{
        Audit, AuditReport, Caveat, Disturbance, End, FORMAT, Move, Reduction, Scenario, ScenarioReport, SingleNode, SinglePoint,
    };
    use pengine::{Cib, Settings};
    use std::fmt::Debug;

    fields!(AuditReport {
        format: u32, services: Vec<String>, stopped: Vec<String>, start: End, scenarios: Vec<ScenarioReport>, single_points:
        Vec<SinglePoint>, single_node_services: Vec<SingleNode>
    });
    const _: fn(&Audit) -> &[Caveat] = Audit::caveats;
    const _: [fn(Vec<String>) -> Caveat; 2] = [Caveat::Unfenceable, Caveat::Unmonitored];
    const _: fn(&AuditReport) -> bool = AuditReport::is_sound;
    const _: fn(&AuditReport) -> String = AuditReport::to_text;
    #[cfg(feature = "json")]
    const _: fn(&AuditReport) -> serde_json::Result<String> = AuditReport::to_json;
    const _: fn(Move) -> Disturbance = Disturbance::Moved;
    fields!(Disturbance::Restarted { service: String, node: String });
    fields!(Move { service: String, from: Vec<String>, to: Vec<String> });
    fields!(Reduction { service: String, from: usize, to: usize });
    fields!(ScenarioReport {
        scenario: Scenario, end: End, rounds: usize, survives: Vec<String>, lost: Vec<String>, demoted: Vec<String>, reduced:
        Vec<Reduction>, moved: Vec<Move>, disturbed: Vec<Disturbance>
    });
    const _: fn(&ScenarioReport) -> bool = ScenarioReport::is_sound;
    fields!(SingleNode { service: String, node: String });
    fields!(SinglePoint { scenario: Scenario, lost: Vec<String> });
    const _: [End; 2] = [End::Settled, End::Unsettled];
    fields!(End::Cycle { rounds: Vec<Vec<String>> });
    fields!(End::Broken { problem: String });
    const _: [Scenario; 1] = [Scenario::QuorumLoss];
    fields!(Scenario::NodeFailure { node: String });
    fields!(Scenario::Standby { node: String });
    fields!(Scenario::ResourceFailure { resource: String, service: String, node: String });
    fields!(Scenario::StopFailure { resource: String, service: String, node: String });
    fields!(Scenario::StartFailure { service: String });
    fields!(Scenario::PairFailure { nodes: [String; 2] });
    const _: u32 = FORMAT;
    const _: fn(&Cib, &Settings) -> Audit = Audit::begin;
    const _: fn(&Audit, usize) -> Vec<Scenario> = Audit::scenarios;
    const _: fn(&Audit, &Scenario) -> ScenarioReport = Audit::carry_out;
    const _: fn(&Audit, Vec<ScenarioReport>) -> AuditReport = Audit::report;
    implemented!(
        [Clone, Debug, Eq] for AuditReport, Disturbance, Move, Reduction, ScenarioReport, SingleNode, SinglePoint, End,
        Scenario
    );
    implemented!([Debug] for Audit);
    #[cfg(feature = "serde")]
    implemented!(
        [serde::Serialize] for AuditReport, Disturbance, Move, Reduction, ScenarioReport, SingleNode, SinglePoint, End,
        Scenario
    );
}

#[cfg(feature = "check")]
mod check {
    use pengine::check::{Code, Finding, Findings, Place, check, check_structure};
    use pengine::{CibError, Severity};
    use std::fmt::Debug;
    use std::hash::Hash;
    use std::ops::Range;

    const _: [Code; 20] = [
        Code::UnknownOption,
        Code::UnknownMetaAttribute,
        Code::UnknownAttribute,
        Code::MisplacedSetting,
        Code::InvalidValue,
        Code::DanglingReference,
        Code::UnknownNode,
        Code::DuplicateId,
        Code::ContradictingLocations,
        Code::ContradictingColocations,
        Code::ImpossibleColocation,
        Code::ColocationAgainstOrder,
        Code::OrderingLoop,
        Code::RunsNowhere,
        Code::NoFencing,
        Code::NoTimeout,
        Code::DuplicateOperation,
        Code::RedundantInterval,
        Code::SuspiciousUnit,
        Code::SchedulerWarning,
    ];
    const _: &[Code] = Code::ALL;
    const _: fn(Code) -> &'static str = Code::name;
    const _: fn(Code) -> Severity = Code::severity;
    const _: fn(Code) -> &'static str = Code::explanation;
    const _: fn(&str) -> Option<Code> = Code::parse;
    fields!(Finding {
        code: Code, severity: Severity, message: String, id: Option<String>, place: Place, related: Option<(Place, String)>
    });
    fields!(Findings { findings: Vec<Finding> });
    #[cfg(feature = "cli")]
    const _: fn(&Findings) -> serde_json::Result<String> = Findings::to_json;
    fields!(Place { line: u32, column: u32, span: Range<usize> });
    const _: fn(&str, i64) -> Result<Findings, CibError> = check;
    const _: fn(&str) -> Result<Findings, CibError> = check_structure;
    implemented!([Clone, Debug, Default, Eq] for Findings);
    implemented!([Clone, Debug, Eq] for Finding, Place);
    implemented!([Copy, Debug, Hash, Ord] for Code);
    #[cfg(feature = "serde")]
    implemented!([serde::Serialize] for Code, Finding, Findings, Place);
}

mod cib {
    use pengine::cib::{
        Agent, Cib, CibError, Element, ElementId, ElementRef, Escaped, FEATURE_SET, HealthStrategy, HealthWords, IdScope,
        LeadingInteger, LocationInput, NameValues, NextChange, NoQuorumPolicy, Options, PlacementStrategy, RuleInput, Score,
        Tree, compare_names, compare_versions, expand_submatches, format_utc, is_true, leading_integer, ms_to_seconds,
        parse_bool, parse_epoch_seconds, parse_integer, parse_interval_ms, parse_time_ms, parse_timeout_ms, read_sets,
        rule_passes, write_attribute, write_xml, xml_id,
    };
    use smol_str::SmolStr;
    use std::cmp::Ordering;
    use std::error::Error;
    use std::fmt::{Debug, Display};
    use std::hash::Hash;
    use std::slice::Iter;

    fields!(HealthWords { red: Score, yellow: Score, green: Score });
    const _: Score = Score::INFINITY;
    const _: Score = Score::MINUS_INFINITY;
    const _: Score = Score::ZERO;
    const _: fn(i64) -> Score = Score::new;
    const _: fn(Score) -> i32 = Score::value;
    const _: fn(Score) -> bool = Score::is_infinite;
    const _: fn(Score) -> bool = Score::is_minus_infinite;
    const _: fn(Score) -> bool = Score::is_mandatory;
    const _: fn(Score) -> bool = Score::is_negative;
    const _: fn(&str, HealthWords) -> Option<Score> = Score::parse;
    const _: fn(ElementId) -> ElementId = |id| id;
    const _: fn(ElementRef<'static>) -> ElementId = ElementRef::element_id;
    const _: fn(ElementRef<'static>) -> &'static Tree = ElementRef::tree;
    const _: fn(ElementRef<'static>) -> &'static str = ElementRef::name;
    const _: fn(ElementRef<'static>, &str) -> Option<&'static str> = ElementRef::attr;
    const _: fn(ElementRef<'static>) -> Option<&'static str> = ElementRef::id;
    const _: fn(ElementRef<'static>) -> Option<(&'static str, &'static str)> = |value| value.attributes().next();
    const _: fn(ElementRef<'static>) -> Option<ElementRef<'static>> = ElementRef::parent;
    const _: fn(ElementRef<'static>) -> Option<ElementRef<'static>> = |value| value.children().next();
    const _: fn(ElementRef<'static>, &'static str) -> Option<ElementRef<'static>> =
        |value, name| value.children_named(name).next();
    const _: fn(ElementRef<'static>, &str) -> Option<ElementRef<'static>> = ElementRef::child;
    const _: fn(ElementRef<'static>) -> Option<ElementRef<'static>> = ElementRef::next_sibling;
    const _: fn(ElementRef<'static>) -> Option<ElementRef<'static>> = |value| value.descendants().next();
    const _: fn(ElementRef<'static>) -> Option<usize> = ElementRef::position;
    const _: fn(&Tree, ElementId) -> ElementRef<'_> = Tree::get;
    const _: fn(&mut Tree, &str) -> ElementId = Tree::add_root;
    const _: fn(&mut Tree, ElementId, &str) -> ElementId = Tree::add_child;
    const _: fn(&mut Tree, ElementId, &str, &[(&str, &str)]) -> ElementId = Tree::add_child_with;
    const _: fn(&mut Tree, ElementId, &str, std::iter::Empty<(&'static str, &'static str)>) -> ElementId = Tree::add_child_new;
    const _: fn(&mut Tree, ElementId, ElementId) = Tree::move_to;
    const _: fn(&mut Tree, ElementId, ElementId) = Tree::move_before;
    const _: fn(&mut Tree, ElementId, &str, &str) = Tree::set;
    const _: fn(&mut Tree, ElementId, &str) = Tree::unset;
    const _: fn(&mut Tree, ElementId, &str, &str) = Tree::rename_attribute;
    const _: fn(&mut Tree, ElementId, &str) = Tree::rename;
    const _: fn(&mut Tree, ElementId) = Tree::remove;
    const _: fn(&mut Tree, Option<ElementId>, ElementRef<'_>) -> ElementId = Tree::add_copy;
    const _: fn(&mut Tree, ElementId, ElementId) -> ElementId = Tree::duplicate;
    const _: fn(&'static str) -> Escaped<'static> = Escaped;
    const _: fn(&mut String, &str, &str) -> std::fmt::Result = write_attribute;
    const _: fn(&str) -> String = xml_id;
    const _: for<'a> fn(&'a NameValues, &str) -> Option<&'a str> = NameValues::get;
    const _: fn(&NameValues, &str) -> bool = NameValues::contains_key;
    const _: fn(&mut NameValues, &'static str, &'static str) = NameValues::insert;
    const _: fn(&mut NameValues, &'static str, &'static str) = NameValues::insert_new;
    const _: fn(&mut NameValues, &str) = NameValues::remove;
    const _: fn(&mut NameValues, fn(&str) -> bool) = NameValues::retain;
    const _: fn(&NameValues) -> Iter<'_, (SmolStr, SmolStr)> = NameValues::iter;
    const _: fn(&'static NameValues) -> Option<&'static str> = |value| value.names().next();
    const _: fn(&NameValues) -> usize = NameValues::len;
    const _: fn(&NameValues) -> bool = NameValues::is_empty;
    const _: [NoQuorumPolicy; 5] =
        [NoQuorumPolicy::Stop, NoQuorumPolicy::Freeze, NoQuorumPolicy::Ignore, NoQuorumPolicy::Demote, NoQuorumPolicy::Fence];
    const _: [HealthStrategy; 5] = [
        HealthStrategy::None,
        HealthStrategy::Custom,
        HealthStrategy::OnlyGreen,
        HealthStrategy::Progressive,
        HealthStrategy::MigrateOnRed,
    ];
    const _: [PlacementStrategy; 4] =
        [PlacementStrategy::Default, PlacementStrategy::Utilization, PlacementStrategy::Minimal, PlacementStrategy::Balanced];
    fields!(Options {
        texts: NameValues, no_quorum_policy: NoQuorumPolicy, shutdown_lock: bool, shutdown_lock_limit_ms: u32,
        symmetric_cluster: bool, maintenance_mode: bool, start_failure_is_fatal: bool, enable_startup_probes: bool,
        fence_remote_without_quorum: bool, fencing_enabled: bool, fencing_action: String, have_watchdog: bool,
        concurrent_fencing: bool, startup_fencing: bool, priority_fencing_delay_ms: u32, node_pending_timeout_ms: u32,
        stop_all_resources: bool, stop_removed_resources: bool, cancel_removed_actions: bool, health_strategy: HealthStrategy,
        health_base: Score, health_words: HealthWords, placement_strategy: PlacementStrategy, cluster_name: Option<String>
    });
    const _: for<'a> fn(&'a Options, &str) -> &'a str = Options::text;
    const _: fn(&Cib, &RuleInput<'_>, bool, &mut NextChange) -> Options = Options::read;
    fields!(LeadingInteger { value: i64, overflow: bool, rest: &str });
    const _: fn(&str) -> Option<LeadingInteger<'_>> = leading_integer;
    const _: fn(&str) -> Option<i64> = parse_integer;
    const _: fn(&str) -> Option<bool> = parse_bool;
    const _: fn(&str) -> bool = is_true;
    const _: fn(&str, i64) -> Option<i64> = parse_epoch_seconds;
    const _: fn(i64) -> String = format_utc;
    const _: fn(&'static str) -> Result<Cib, CibError> = Cib::parse;
    const _: fn(&Cib) -> ElementRef<'_> = Cib::root;
    const _: fn(&Cib, ElementId) -> ElementRef<'_> = Cib::element;
    const _: fn(&mut Cib) -> &mut Tree = Cib::tree_mut;
    const _: for<'a> fn(&'a Cib, &str) -> Option<ElementRef<'a>> = Cib::section;
    const _: fn(&Cib) -> Option<ElementRef<'_>> = Cib::resources;
    const _: for<'a> fn(&'a Cib, &str, &str) -> Option<ElementRef<'a>> = Cib::find_unique;
    const _: fn(&Cib) -> bool = Cib::is_too_new;
    const _: fn(&Cib) -> &[String] = Cib::notes;
    const _: fn(&Cib) -> String = Cib::to_xml;
    fields!(CibError::NotXml { message: String, line: u32, column: u32 });
    fields!(CibError::NoCibElement { name: String, line: u32, column: u32 });
    fields!(CibError::UnknownSchema { schema: Option<String>, line: u32, column: u32 });
    const _: fn(&str) -> Option<u32> = parse_interval_ms;
    const _: fn(&str) -> Option<i64> = parse_time_ms;
    const _: fn(&str) -> u32 = parse_timeout_ms;
    const _: fn(u32) -> i64 = ms_to_seconds;
    const _: fn(&str, &str) -> Ordering = compare_names;
    const _: fn(&str, Option<&[String]>) -> String = expand_submatches;
    fields!(RuleInput {
        now: i64, most_conditions: u32, node: Option<&NameValues>, agent: Option<Agent<'_>>, operation: Option<(&str, u32)>,
        location: Option<LocationInput<'_>>
    });
    fields!(Agent { class: Option<&str>, provider: Option<&str>, kind: Option<&str> });
    fields!(LocationInput { parameters: &NameValues, meta: &NameValues, submatches: Option<&[String]> });
    const _: fn(Option<i64>) -> NextChange = NextChange;
    const _: fn(&mut NextChange, i64) = NextChange::note;
    const _: fn(ElementRef<'_>, IdScope<'_>, &RuleInput<'_>, &mut NextChange) -> bool = rule_passes;
    fields!(IdScope { cib: &Cib, own: Option<ElementRef<'_>> });
    const _: fn(
        std::iter::Empty<ElementRef<'static>>,
        &str,
        IdScope<'static>,
        &RuleInput<'_>,
        HealthWords,
        &mut NameValues,
        &mut NextChange,
    ) -> bool = read_sets;
    const _: &str = FEATURE_SET;
    const _: fn(&str, &str) -> Ordering = compare_versions;
    const _: fn(ElementRef<'_>) -> String = write_xml;
    implemented!([Clone, Debug] for Element, Cib);
    implemented!([Clone, Debug, Default] for Tree, NameValues, Options);
    implemented!([Clone, Eq, Error] for CibError);
    implemented!([Copy, Debug] for ElementRef<'static>, LocationInput<'static>, IdScope<'static>);
    implemented!([Copy, Debug, Default] for RuleInput<'static>, Agent<'static>);
    implemented!([Copy, Debug, Default, Display, Hash, Ord] for Score);
    implemented!([Copy, Debug, Default, Eq] for HealthWords, NoQuorumPolicy, HealthStrategy, PlacementStrategy, NextChange);
    implemented!([Copy, Debug, Display] for Escaped<'static>);
    implemented!([Copy, Debug, Eq] for LeadingInteger<'static>);
    #[cfg(feature = "serde")]
    implemented!([serde::Serialize] for Score);
}

mod explain {
    use pengine::cib::Score;
    use pengine::explain::{
        ActionExplanation, ActionLink, ActionNote, ActionReason, ActionReport, Answer, AssignStep, CauseKind, Change, ChangeNote,
        ClusterDifference, Companion, Condition, ContributionNote, Dependency, Diagnosis, Explanation, FORMAT, Hint, LaterAction,
        MainCause, Measure, NodeCondition, NodeDifference, NodeScore, NodeVerdict, Part, PlacementLink, PlacementReason,
        Relation, Remedy, ResourceDifference, ResourceKind, ScoreDifference, ScoreSheet, Unknown, Verdict, diagnose, explain,
        explain_action, explain_difference,
    };
    use pengine::report::document::{ReasonNote, Role};
    use pengine::{Cib, Settings};
    use std::error::Error;
    use std::fmt::Debug;

    const _: [AssignStep; 4] = [AssignStep::Primitive, AssignStep::Group, AssignStep::Clone, AssignStep::Bundle];
    fields!(ActionExplanation {
        action: String, node: Option<String>, verdict: Verdict, causes: Vec<ActionLink>, placement: Vec<PlacementLink>,
        waits_for: Vec<String>, before: Vec<String>
    });
    fields!(ActionLink { action: String, node: Option<String>, verdict: Verdict, reason: ActionReason });
    const _: [ActionReason; 11] = [
        ActionReason::NotThere,
        ActionReason::Stops,
        ActionReason::Failed,
        ActionReason::Restart,
        ActionReason::MultiplyActive,
        ActionReason::AgentChanged,
        ActionReason::StartUnderWay,
        ActionReason::NoNode,
        ActionReason::Unmanaged,
        ActionReason::AlreadySo,
        ActionReason::Unspoken,
    ];
    fields!(ActionReason::Plan { reason: ReasonNote });
    fields!(ActionReason::Leaves { to: String });
    fields!(ActionReason::Role { next: Role });
    fields!(ActionReason::ContentFailed { resource: String });
    fields!(ActionReason::StandsFor { action: String });
    fields!(ActionReason::Condition { condition: NodeCondition });
    fields!(ActionReason::Behind { action: String });
    fields!(ActionReason::TooFew { needed: u32 });
    fields!(ActionReport { format: u32, action: String, found: Vec<ActionExplanation>, absent: Option<Part> });
    const _: fn(&ActionReport) -> String = ActionReport::to_text;
    #[cfg(feature = "json")]
    const _: fn(&ActionReport) -> serde_json::Result<String> = ActionReport::to_json;
    const _: [Verdict; 4] = [Verdict::Planned, Verdict::NotNeeded, Verdict::Impossible, Verdict::Held];
    const _: fn(&Cib, &Settings, &str, Option<&str>) -> Result<ActionReport, Unknown> = explain_action;
    const _: [Change; 1] = [Change::Quorum];
    fields!(Change::Prefer { resource: String, node: String, score: Score });
    fields!(Change::Cleanup { resource: String, node: String });
    fields!(Change::LeaveStandby { node: String });
    fields!(Change::LeaveMaintenance { node: String });
    fields!(Change::Recover { node: String });
    fields!(Change::Enlarge { node: String, attribute: String, by: i64 });
    fields!(Change::Online { node: String });
    fields!(Change::Manage { resource: String });
    fields!(Change::Start { resource: String });
    fields!(Change::Grant { ticket: String });
    fields!(Change::Remove { constraint: String });
    fields!(ChangeNote { change: Change, assigned_to: String });
    fields!(ActionNote { action: String, node: Option<String> });
    fields!(ClusterDifference {
        format: u32, nodes: Vec<NodeDifference>, resources: Vec<ResourceDifference>, only_first: Vec<ActionNote>, only_second:
        Vec<ActionNote>
    });
    const _: fn(&ClusterDifference) -> String = ClusterDifference::to_text;
    #[cfg(feature = "json")]
    const _: fn(&ClusterDifference) -> serde_json::Result<String> = ClusterDifference::to_json;
    fields!(NodeDifference { node: String, first: Option<NodeCondition>, second: Option<NodeCondition> });
    fields!(ResourceDifference { resource: String, first: Option<Part>, second: Option<Part>, scores: Vec<ScoreDifference> });
    fields!(ScoreDifference {
        node: String, first: Option<Score>, second: Option<Score>, only_first: Vec<ContributionNote>, only_second:
        Vec<ContributionNote>
    });
    const _: fn([(&Cib, &Settings); 2], Option<&str>) -> Result<ClusterDifference, Unknown> = explain_difference;
    const _: [NodeCondition; 7] = [
        NodeCondition::Online,
        NodeCondition::Standby,
        NodeCondition::Maintenance,
        NodeCondition::ShuttingDown,
        NodeCondition::Pending,
        NodeCondition::Unclean,
        NodeCondition::Offline,
    ];
    const _: fn(String) -> Unknown = Unknown::Resource;
    const _: fn(String) -> Unknown = Unknown::Node;
    fields!(PlacementLink { resource: String, assigned_to: Option<String>, reason: PlacementReason });
    const _: [PlacementReason; 5] = [
        PlacementReason::Unmanaged,
        PlacementReason::Blocked,
        PlacementReason::Removed,
        PlacementReason::NoNodes,
        PlacementReason::OnlyNode,
    ];
    fields!(PlacementReason::NoPartner { others: String, node: Option<String> });
    fields!(PlacementReason::Condition { node: String, condition: NodeCondition });
    fields!(PlacementReason::Banned { node: String, by: ContributionNote });
    fields!(PlacementReason::Unwanted { node: String, score: Score, by: Option<ContributionNote> });
    fields!(PlacementReason::Outscored { node: String, score: Score, own: Score, by: Option<(String, ContributionNote)> });
    fields!(PlacementReason::Stays { node: String, score: Score });
    fields!(PlacementReason::Tie { node: String, score: Score });
    fields!(Explanation {
        format: u32, resource: String, kind: ResourceKind, active_on: Vec<String>, assigned_to: Option<String>, role: Role,
        next_role: Role, managed: bool, failed: bool, blocked: bool, migration_threshold: Option<Score>, parts: Vec<Part>,
        causes: Vec<PlacementLink>, nodes: Vec<NodeVerdict>, actions: Vec<ActionExplanation>, change: Option<ChangeNote>
    });
    const _: fn(&Explanation) -> String = Explanation::to_text;
    #[cfg(feature = "json")]
    const _: fn(&Explanation) -> serde_json::Result<String> = Explanation::to_json;
    fields!(NodeVerdict {
        node: String, score: Score, contributions: Vec<ContributionNote>, condition: NodeCondition, bans:
        Vec<ContributionNote>, fail_count: Score, chosen: bool
    });
    fields!(Part { resource: String, active_on: Vec<String>, assigned_to: Option<String>, role: Role, next_role: Role });
    const _: [ResourceKind; 4] = [ResourceKind::Primitive, ResourceKind::Group, ResourceKind::Clone, ResourceKind::Bundle];
    const _: fn(&Cib, &Settings, &str, Option<&str>) -> Result<Explanation, Unknown> = explain;
    const _: fn(&Cib, &Settings, &str, Option<&str>) -> Result<Diagnosis, Unknown> = diagnose;
    const _: fn(&Diagnosis) -> String = Diagnosis::to_text;
    #[cfg(feature = "json")]
    const _: fn(&Diagnosis) -> serde_json::Result<String> = Diagnosis::to_json;
    const _: fn(&Diagnosis) -> (&Explanation, &Option<Answer>, &Vec<Companion>, &Vec<LaterAction>, &Vec<Hint>) =
        |at| (&at.explanation, &at.answer, &at.companions, &at.later, &at.hints);
    const _: fn(&Answer) -> (&MainCause, &Vec<Dependency>, &Vec<Remedy>) = |at| (&at.cause, &at.path, &at.remedies);
    const _: fn(&Answer) -> String = Answer::sentence;
    const _: fn(&Remedy) -> (&Measure, &Option<Condition>, &Option<Part>, &Vec<Part>) =
        |at| (&at.measure, &at.condition, &at.effect, &at.also);
    const _: fn(&Measure, &Cib, &Settings) -> Cib = Measure::carry_out;
    const _: [CauseKind; 23] = [
        CauseKind::Node,
        CauseKind::BundleNode,
        CauseKind::Unmanaged,
        CauseKind::MultiplyActive,
        CauseKind::FailedStop,
        CauseKind::Failure,
        CauseKind::HardError,
        CauseKind::FatalError,
        CauseKind::MaskedProbe,
        CauseKind::Removed,
        CauseKind::Ticket,
        CauseKind::ShutdownLock,
        CauseKind::Location,
        CauseKind::Health,
        CauseKind::Stickiness,
        CauseKind::Failures,
        CauseKind::ExclusiveDiscovery,
        CauseKind::NestedRemote,
        CauseKind::TargetRole,
        CauseKind::Utilization,
        CauseKind::Colocation,
        CauseKind::Instances,
        CauseKind::Promotion,
    ];
    fields!(ContributionNote {
        cause: CauseKind, id: Option<String>, score: Score, resource: Option<String>, relation: Option<Relation>
    });
    const _: fn(&ContributionNote) -> bool = ContributionNote::is_ban;
    fields!(NodeScore { node: String, score: Score, contributions: Vec<ContributionNote> });
    const _: [Relation; 3] = [Relation::With, Relation::Apart, Relation::For];
    fields!(ScoreSheet { step: AssignStep, resource: String, nodes: Vec<NodeScore> });
    const _: u32 = FORMAT;
    implemented!([Clone, Debug, Default, Eq] for ClusterDifference);
    implemented!(
        [Clone, Debug, Eq] for ActionExplanation, ActionLink, ActionReason, ActionReport, Change, ChangeNote, NodeDifference,
        ResourceDifference, ScoreDifference, PlacementLink, PlacementReason, Explanation, NodeVerdict, Part, ContributionNote,
        NodeScore, ScoreSheet
    );
    implemented!([Clone, Debug, Ord] for ActionNote);
    implemented!([Clone, Eq, Error] for Unknown);
    implemented!([Copy, Debug, Eq] for AssignStep, Verdict, NodeCondition, ResourceKind, CauseKind, Relation);
    #[cfg(feature = "serde")]
    implemented!(
        [serde::Serialize] for AssignStep, ActionExplanation, ActionLink, ActionReason, ActionReport, Verdict, Change,
        ChangeNote, ActionNote, ClusterDifference, NodeDifference, ResourceDifference, ScoreDifference, NodeCondition,
        PlacementLink, PlacementReason, Explanation, NodeVerdict, Part, ResourceKind, CauseKind, ContributionNote, NodeScore,
        Relation, ScoreSheet
    );
}

mod record {
    use pengine::Cib;
    use pengine::cib::ElementId;
    use pengine::record::{
        AgentName, Failure, History, HistoryId, Outcome, ParameterDigest, StateError, StatusSection, TransitionKey, is_instance,
        last_failure_entry, parameter_digest, remembers_failures,
    };
    use std::error::Error;
    use std::fmt::Debug;

    const _: fn(std::iter::Empty<(&'static str, &'static str)>, u32) -> String = parameter_digest;
    fields!(Failure { resource: &str, operation: &str, interval: u32, status: i32, fatal: bool, real_now: i64 });
    const _: fn(&Failure<'static>, &mut StatusSection<'_>, ElementId) -> Vec<(String, String)> = Failure::count;
    const _: fn(&Failure<'static>) -> [String; 2] = Failure::attribute_names;
    const _: fn(&str, &str) -> bool = is_instance;
    const _: fn(&str) -> String = last_failure_entry;
    const _: fn(&str, &str) -> bool = remembers_failures;
    const _: fn(HistoryId) -> HistoryId = |id| id;
    fields!(Outcome {
        resource: &str, operation: &str, interval: u32, node: &str, status: i32, failed: bool, execution: i32, reason: &str,
        notify: Option<(&str, &str)>, migrate_source: Option<&str>, migrate_target: Option<&str>, digest: Option<&str>,
        restart: Option<ParameterDigest>, secure: Option<ParameterDigest>, real_now: i64, exec_ms: u64, queue_ms: u64, origin:
        &str, key: TransitionKey<'_>
    });
    const _: fn(&Outcome<'static>, &mut StatusSection<'_>, HistoryId) = Outcome::record;
    fields!(ParameterDigest { names: Vec<String>, digest: String });
    fields!(TransitionKey { action: Option<u32>, transition: i64, expected: i32, owner: &str });
    fields!(AgentName { class: &str, provider: Option<&str>, kind: &str });
    const _: fn(String) -> StateError = StateError::UnknownNode;
    const _: fn(String) -> StateError = StateError::Ambiguous;
    const _: fn(&'static mut Cib, bool) -> StatusSection<'static> = StatusSection::new;
    const _: fn(&mut StatusSection<'static>, &str, Option<&str>) -> Result<ElementId, StateError> = StatusSection::node_state;
    const _: fn(&StatusSection<'static>, ElementId) -> String = StatusSection::state_id;
    const _: fn(&mut StatusSection<'static>, ElementId, bool, &str) = StatusSection::set_membership;
    const _: fn(&mut StatusSection<'static>, ElementId, &str) = StatusSection::set_lost;
    const _: fn(&mut StatusSection<'static>, ElementId, &str) = StatusSection::expect_down;
    const _: fn(&mut StatusSection<'static>, ElementId) = StatusSection::set_fenced;
    const _: fn(&StatusSection<'static>, ElementId) -> bool = StatusSection::is_there;
    const _: fn(&mut StatusSection<'static>, ElementId) = StatusSection::forget;
    const _: fn(&mut StatusSection<'static>, ElementId, &str, Option<&str>) -> Option<HistoryId> = StatusSection::find_history;
    const _: fn(&StatusSection<'static>) -> Vec<(ElementId, String)> = StatusSection::states;
    const _: fn(&mut StatusSection<'static>, ElementId) -> Vec<String> = StatusSection::history_names;
    const _: fn(&mut StatusSection<'static>, HistoryId) = StatusSection::outdate_parameters;
    const _: fn(&mut StatusSection<'static>, ElementId, &str, AgentName<'_>) -> HistoryId = StatusSection::add_history;
    const _: fn(&mut StatusSection<'static>, ElementId, &str) = StatusSection::remove_history;
    const _: fn(&mut StatusSection<'static>, HistoryId) -> i64 = StatusSection::next_call;
    const _: fn(&mut StatusSection<'static>, HistoryId, &str) = StatusSection::remove_entry;
    const _: fn(&mut StatusSection<'static>, HistoryId, &'static str, std::iter::Empty<(&'static str, &'static str)>) =
        StatusSection::write_entry;
    const _: fn(&StatusSection<'static>) -> ElementId = StatusSection::status;
    const _: fn(&mut StatusSection<'static>, &str) -> ElementId = StatusSection::configuration_part;
    const _: for<'a> fn(&'a StatusSection<'static>, ElementId, &str) -> Option<&'a str> = StatusSection::transient_attribute;
    const _: fn(&mut StatusSection<'static>, ElementId, &str, &str) = StatusSection::set_transient_attribute;
    const _: fn(&mut StatusSection<'static>, ElementId, fn(&str) -> bool) = StatusSection::remove_transient_attributes;
    const _: fn(&mut StatusSection<'static>, &str) = StatusSection::set_quorum;
    const _: fn(&mut StatusSection<'static>, &str) = StatusSection::set_coordinator;
    const _: fn(&mut StatusSection<'static>) = StatusSection::status_changed;
    const _: fn(&mut StatusSection<'static>) = StatusSection::configuration_changed;
    const _: fn(StatusSection<'static>) = StatusSection::finish;
    implemented!([Clone, Debug, Default] for Outcome<'static>);
    implemented!([Clone, Debug, Eq] for ParameterDigest);
    implemented!([Clone, Eq, Error] for StateError);
    implemented!([Copy, Debug] for Failure<'static>);
    implemented!([Copy, Debug, Default] for TransitionKey<'static>, AgentName<'static>);
    implemented!([Debug] for History, StatusSection<'static>);
    #[cfg(feature = "serde")]
    implemented!([serde::Serialize] for ParameterDigest);
    #[cfg(feature = "serde")]
    implemented!([serde::de::DeserializeOwned] for ParameterDigest);
}

mod report {
    use pengine::report::{Chunk, Health, InstanceCounts, Page, PendingState, StatusOptions, effective_time, exit_text};
    use pengine::simulate::EffectiveTime;
    use std::fmt::Debug;

    const _: fn(i64) -> &'static str = exit_text;
    const _: [Health; 3] = [Health::Green, Health::Yellow, Health::Red];
    const _: fn(String) -> Chunk = Chunk::Out;
    const _: fn(String) -> Chunk = Chunk::Err;
    const _: fn(bool) -> Page = Page::new;
    const _: fn(&mut Page, &'static str) = Page::begin;
    const _: fn(&mut Page) = Page::end;
    const _: fn(&mut Page, &'static str) = Page::item;
    const _: fn(&mut Page, &'static str) = Page::open;
    const _: fn(&mut Page, &'static str) = Page::line;
    const _: fn(&mut Page) = Page::blank;
    const _: fn(&mut Page) = Page::begin_section;
    const _: fn(&mut Page) = Page::separate_section;
    const _: fn(&mut Page) = Page::mark_section;
    const _: fn(&mut Page, &'static str) = Page::note;
    const _: fn(Page) -> Vec<Chunk> = Page::finish;
    fields!(InstanceCounts { all: usize, disabled: usize, blocked: usize });
    const _: [PendingState; 6] = [
        PendingState::Starting,
        PendingState::Stopping,
        PendingState::Migrating,
        PendingState::Promoting,
        PendingState::Demoting,
        PendingState::Monitoring,
    ];
    const _: fn(PendingState) -> &'static str = PendingState::as_str;
    fields!(StatusOptions { pending: bool, attributes: bool, failures: bool });
    const _: fn(&mut Page, &EffectiveTime) = effective_time;
    implemented!([Clone, Debug, Default] for Page);
    implemented!([Clone, Debug, Eq] for Chunk);
    implemented!([Copy, Debug, Default] for StatusOptions);
    implemented!([Copy, Debug, Default, Eq] for InstanceCounts);
    implemented!([Copy, Debug, Default, Ord] for Health);
    implemented!([Copy, Debug, Eq] for PendingState);
    #[cfg(feature = "serde")]
    implemented!([serde::Serialize] for Health, InstanceCounts, PendingState);
}

mod report_document {
    use pengine::cib::Score;
    use pengine::explain::AssignStep;
    use pengine::report::document::{
        ActiveNode, AttributeEntry, BundleStatus, ClusterStatus, CollectiveStatus, DiagnosticEntry, ExecutionReport, ExitStatus,
        FORMAT, FailCountEntry, FailedAction, NodeAction, NodeAttributes, NodeChange, NodeFailCounts, NodeStatus, NodeType,
        NodeVerb, PlannedAction, PrimitiveStatus, ReasonNote, ReplicaStatus, ResourceAction, ResourceStatus, Role, ScoreEntry,
        SimulationReport, Step, TimeNote, TimeOrigin, Timing, UtilizationEntry, Values, Verb,
    };
    use pengine::report::{Health, InstanceCounts, PendingState};
    use pengine::simulate::{EffectiveTime, TicketChange};
    use pengine::transition::Transition;
    use pengine::{Diagnostic, Severity};
    use std::collections::BTreeMap;
    use std::fmt::Debug;
    use std::hash::Hash;

    const _: [Verb; 10] = [
        Verb::Migrate,
        Verb::Reload,
        Verb::RePromote,
        Verb::Stop,
        Verb::Recover,
        Verb::Move,
        Verb::Restart,
        Verb::Demote,
        Verb::Promote,
        Verb::Start,
    ];
    const _: fn(Verb) -> &'static str = Verb::as_str;
    const _: [Role; 5] = [Role::Unknown, Role::Stopped, Role::Started, Role::Unpromoted, Role::Promoted];
    const _: fn(&str) -> Option<Role> = Role::parse;
    const _: fn(Role) -> &'static str = Role::as_str;
    const _: u32 = FORMAT;
    fields!(SimulationReport {
        format: u32, effective_time: Option<TimeNote>, current_status: Option<ClusterStatus>, modifications:
        Option<Vec<Step>>, scores: Option<Vec<ScoreEntry>>, utilization: Option<Vec<UtilizationEntry>>, actions:
        Option<Vec<PlannedAction>>, transition: Option<Transition>, execution: Option<ExecutionReport>, revised_status:
        Option<ClusterStatus>, timings: Option<Vec<Timing>>, diagnostics: Vec<DiagnosticEntry>, messages: Vec<String>, errors:
        Vec<String>, status: ExitStatus
    });
    const _: fn(u8, String) -> SimulationReport = SimulationReport::ended;
    const _: fn(Vec<Timing>) -> SimulationReport = SimulationReport::of_timings;
    #[cfg(feature = "json")]
    const _: fn(&SimulationReport) -> serde_json::Result<String> = SimulationReport::to_json;
    const _: fn(&SimulationReport, &str) -> String = SimulationReport::to_xml;
    fields!(TimeNote { seconds: i64, source: TimeOrigin, text: Option<String> });
    const _: fn(&'static EffectiveTime) -> TimeNote = TimeNote::from;
    const _: [TimeOrigin; 3] = [TimeOrigin::Given, TimeOrigin::Recorded, TimeOrigin::Real];
    fields!(DiagnosticEntry { severity: Severity, element: String, text: String });
    const _: fn(&'static Diagnostic) -> DiagnosticEntry = DiagnosticEntry::from;
    fields!(Timing { file: String, seconds: f64 });
    fields!(ExitStatus { code: u8, message: String, detail: Option<String> });
    const _: fn(u8) -> ExitStatus = ExitStatus::of;
    const _: fn(Values) -> BTreeMap<String, String> = |value| value;
    fields!(ReasonNote { kind: &str, text: String });
    fields!(ScoreEntry::Assignment { step: AssignStep, resource: String, node: String, score: Score });
    fields!(ScoreEntry::Promotion { resource: String, node: Option<String>, score: Score });
    fields!(UtilizationEntry::Original { node: String, values: Values });
    fields!(UtilizationEntry::Used { resource: String, node: String, values: Values });
    fields!(UtilizationEntry::Remaining { node: String, values: Values });
    const _: fn(NodeAction) -> PlannedAction = PlannedAction::Node;
    const _: fn(ResourceAction) -> PlannedAction = PlannedAction::Resource;
    fields!(NodeAction { action: NodeVerb, fencing: Option<String>, node: String, launcher: Option<String>, reason: ReasonNote });
    const _: [NodeVerb; 2] = [NodeVerb::Fence, NodeVerb::Shutdown];
    fields!(ResourceAction {
        action: Verb, resource: String, origin: Option<String>, destination: Option<String>, role: Role, next_role: Role,
        blocked: bool, reason: Option<ReasonNote>
    });
    fields!(ExecutionReport { steps: Vec<Step>, complete: bool });
    fields!(Step::Quorum { value: String });
    fields!(Step::Watchdog { value: String });
    fields!(Step::Node { node: String, change: NodeChange });
    fields!(Step::Ticket { ticket: String, change: TicketChange });
    fields!(Step::Operation { specification: String });
    fields!(Step::Attribute { name: String, value: String, node_id: String });
    fields!(Step::Pseudo { key: String, node: Option<String> });
    fields!(Step::Resource { resource: String, operation: String, interval_ms: u32, node: String });
    fields!(Step::PretendedFailure { action: u32, exit_status: i32 });
    fields!(Step::Fencing { node: String, fencing: String });
    fields!(Step::Cluster { operation: String, resource: Option<String>, node: String });
    const _: [NodeChange; 3] = [NodeChange::Online, NodeChange::Offline, NodeChange::Failing];
    fields!(ClusterStatus {
        maintenance_mode: bool, instances: InstanceCounts, nodes: Vec<NodeStatus>, resources: Vec<ResourceStatus>,
        node_attributes: Option<Vec<NodeAttributes>>, fail_counts: Option<Vec<NodeFailCounts>>, failed_actions:
        Option<Vec<FailedAction>>
    });
    const _: fn(&ClusterStatus) -> Vec<&PrimitiveStatus> = ClusterStatus::primitives;
    fields!(NodeStatus {
        name: String, id: String, kind: NodeType, online: bool, standby: bool, standby_on_fail: bool, maintenance: bool,
        pending: bool, unclean: bool, health: Health, feature_set: Option<String>, shutting_down: bool, expected_up: bool,
        is_dc: bool, resources_running: usize, launcher: Option<String>
    });
    const _: [NodeType; 3] = [NodeType::Member, NodeType::Remote, NodeType::Guest];
    const _: fn(PrimitiveStatus) -> ResourceStatus = ResourceStatus::Primitive;
    const _: fn(CollectiveStatus) -> ResourceStatus = ResourceStatus::Group;
    const _: fn(CollectiveStatus) -> ResourceStatus = ResourceStatus::Clone;
    const _: fn(BundleStatus) -> ResourceStatus = ResourceStatus::Bundle;
    fields!(PrimitiveStatus {
        id: String, name: String, agent: String, role: Role, target_role: Option<String>, active: bool, orphaned: bool,
        blocked: bool, maintenance: bool, managed: bool, disabled: bool, failed: bool, failure_ignored: bool, pending:
        Option<PendingState>, locked_to: Option<String>, failed_probe: Option<String>, nodes: Vec<ActiveNode>
    });
    fields!(ActiveNode { name: String, id: String, online: bool });
    fields!(CollectiveStatus {
        id: String, target_role: Option<String>, promotable: bool, unique: bool, maintenance: bool, managed: bool, disabled:
        bool, failed: bool, failure_ignored: bool, members: Vec<ResourceStatus>
    });
    fields!(BundleStatus {
        id: String, technology: String, image: String, unique: bool, maintenance: bool, managed: bool, failed: bool, replicas:
        Vec<ReplicaStatus>
    });
    fields!(ReplicaStatus { number: u32, address: Option<String>, resources: Vec<ResourceStatus> });
    fields!(NodeAttributes { node: String, attributes: Vec<AttributeEntry> });
    fields!(AttributeEntry { name: String, value: String, expected: Option<i64> });
    fields!(NodeFailCounts { node: String, failures: Vec<FailCountEntry> });
    fields!(FailCountEntry {
        resource: String, orphaned: bool, migration_threshold: Score, fail_count: Score, last_failure: Option<i64>
    });
    fields!(FailedAction {
        key: String, operation: String, interval_ms: u32, node: String, exit_status: i64, exit_text: String, exit_reason:
        Option<String>, call: Option<i64>, execution_status: String, last_change: Option<i64>, queue_time_ms: Option<i64>,
        execution_time_ms: Option<i64>
    });
    implemented!([Clone, Debug, Default] for SimulationReport);
    implemented!([Clone, Debug, Default, Eq] for ExitStatus);
    implemented!(
        [Clone, Debug, Eq] for TimeNote, DiagnosticEntry, ReasonNote, ScoreEntry, UtilizationEntry, PlannedAction, NodeAction,
        ResourceAction, ExecutionReport, Step, ActiveNode, NodeAttributes, AttributeEntry, NodeFailCounts, FailCountEntry,
        FailedAction
    );
    implemented!(
        [Clone, Debug, PartialEq] for Timing, ClusterStatus, NodeStatus, ResourceStatus, PrimitiveStatus, CollectiveStatus,
        BundleStatus, ReplicaStatus
    );
    implemented!([Copy, Debug, Default, Hash, Ord] for Role);
    implemented!([Copy, Debug, Eq] for Verb, TimeOrigin, NodeVerb, NodeChange, NodeType);
    #[cfg(feature = "serde")]
    implemented!(
        [serde::Serialize] for Verb, Role, SimulationReport, TimeNote, TimeOrigin, DiagnosticEntry, Timing, ExitStatus,
        ReasonNote, ScoreEntry, UtilizationEntry, PlannedAction, NodeAction, NodeVerb, ResourceAction, ExecutionReport, Step,
        NodeChange, ClusterStatus, NodeStatus, NodeType, ResourceStatus, PrimitiveStatus, ActiveNode, CollectiveStatus,
        BundleStatus, ReplicaStatus, NodeAttributes, AttributeEntry, NodeFailCounts, FailCountEntry, FailedAction
    );
}

mod simulate {
    use pengine::record::StateError;
    use pengine::report::Chunk;
    use pengine::report::document::SimulationReport;
    use pengine::simulate::{
        EffectiveTime, Injections, Refusal, Session, SessionOptions, SimulateError, TicketChange, TimeSource, simulate,
        simulate_report,
    };
    use pengine::transition::{DotOptions, Transition};
    use pengine::{Cib, Severity};
    use std::error::Error;
    use std::fmt::Debug;

    fields!(Refusal::NoAgent { resource: String, node: String });
    fields!(Refusal::InvalidClass { resource: String, class: String });
    fields!(Refusal::NoProvider { resource: String });
    const _: [SimulateError; 1] = [SimulateError::AmbiguousWatchdog];
    const _: fn(String) -> SimulateError = SimulateError::UnknownNode;
    const _: fn(StateError) -> SimulateError = SimulateError::AmbiguousNodeState;
    const _: fn(Refusal) -> SimulateError = SimulateError::Refused;
    const _: fn(StateError) -> SimulateError = SimulateError::from;
    const _: [TicketChange; 4] = [TicketChange::Grant, TicketChange::Revoke, TicketChange::Standby, TicketChange::Activate];
    fields!(Injections {
        quorum: Option<String>, watchdog: Option<String>, node_up: Vec<String>, node_down: Vec<String>, node_fail:
        Vec<String>, tickets: Vec<(TicketChange, String)>, operations: Vec<String>
    });
    const _: fn(&Injections) -> bool = Injections::is_empty;
    const _: fn(&Injections) -> bool = Injections::invents_nodes;
    fields!(Session {
        output: Vec<Chunk>, transition: Option<Transition>, graph: Option<String>, dot: Option<String>, input: Option<Cib>,
        cib: Cib, complete: bool
    });
    fields!(SessionOptions {
        process: bool, execute: bool, show_attributes: bool, show_failcounts: bool, show_scores: bool, show_utilization: bool,
        quiet: bool, graph: bool, transition: bool, dot: Option<DotOptions>, diagnostics: Option<Severity>, keep_input: bool,
        datetime: Option<String>, sanitized: bool, injections: Injections, failures: Vec<String>, real_now: i64
    });
    const _: fn(Cib, &SessionOptions) -> Result<Session, SimulateError> = simulate;
    const _: fn(Cib, &SessionOptions) -> Result<(Session, SimulationReport), SimulateError> = simulate_report;
    fields!(EffectiveTime { now: i64, source: TimeSource });
    const _: fn(&Cib, Option<&str>, i64) -> EffectiveTime = EffectiveTime::of;
    const _: [TimeSource; 2] = [TimeSource::Recorded, TimeSource::Real];
    const _: fn(String) -> TimeSource = TimeSource::Given;
    implemented!([Clone, Debug] for Session);
    implemented!([Clone, Debug, Default] for SessionOptions);
    implemented!([Clone, Debug, Default, Eq] for Injections);
    implemented!([Clone, Debug, Eq] for Refusal, EffectiveTime, TimeSource);
    implemented!([Clone, Eq, Error] for SimulateError);
    implemented!([Copy, Debug, Eq] for TicketChange);
    #[cfg(feature = "serde")]
    implemented!([serde::Serialize] for TicketChange);
}

mod transition {
    use pengine::transition::{Details, DotOptions, ElementKind, GraphAction, Synapse, Transition};
    use smol_str::SmolStr;
    use std::fmt::Debug;
    use std::sync::Arc;

    fields!(DotOptions { all_actions: bool, numbers: bool });
    fields!(Details {
        resource: Option<Vec<(&str, SmolStr)>>, attributes: Vec<(Arc<str>, SmolStr)>, params: Vec<(String, String)>, downed:
        Option<Vec<String>>, maintenance: Option<Vec<(String, bool)>>
    });
    const _: [ElementKind; 3] = [ElementKind::Resource, ElementKind::Pseudo, ElementKind::Cluster];
    const _: fn(ElementKind) -> &'static str = ElementKind::as_str;
    fields!(GraphAction { kind: ElementKind, id: u32, attributes: Vec<(&str, SmolStr)>, details: Option<Box<Details>> });
    const _: for<'a> fn(&'a GraphAction, &str) -> Option<&'a str> = GraphAction::attribute;
    const _: for<'a> fn(&'a GraphAction, &str) -> Option<&'a str> = GraphAction::detail;
    const _: for<'a> fn(&'a GraphAction, &str) -> Option<&'a str> = GraphAction::resource;
    const _: fn(&GraphAction) -> u32 = GraphAction::interval_ms;
    const _: fn(&GraphAction) -> String = GraphAction::parameter_digest;
    fields!(Synapse { priority: i32, action: GraphAction, inputs: Vec<u32> });
    fields!(Transition { header: Vec<(&str, String)>, synapses: Vec<Synapse>, absent: Vec<GraphAction> });
    const _: for<'a> fn(&'a Transition, &str) -> Option<&'a str> = Transition::option;
    const _: fn(&Transition, &str) -> bool = Transition::is_fatal;
    const _: fn(&Transition) -> String = Transition::to_xml;
    const _: fn(&Transition, &mut String) -> std::fmt::Result = Transition::write_xml;
    implemented!([Clone, Debug] for GraphAction, Synapse);
    implemented!([Clone, Debug, Default] for Details, Transition);
    implemented!([Copy, Debug, Default] for DotOptions);
    implemented!([Copy, Debug, Eq] for ElementKind);
    #[cfg(feature = "serde")]
    implemented!([serde::Serialize] for GraphAction, Synapse, Transition);
}

#[cfg(feature = "configure")]
mod crm_language {
    use pengine::cib::{CibError, EditableCib, ElementId, ElementRef, Tree};
    use pengine::crm_language::{
        Dialect, EditError, ErrorKind, LanguageError, LoadMode, LoadOptions, Problem, WriteOptions, is_language, load, parse,
        put_nodes_online, quote_word, remove, rename, set_value, value, write,
    };
    use std::error::Error;
    use std::ops::Range;

    const _: fn(&str) -> Result<EditableCib, CibError> = EditableCib::parse;
    const _: fn(&str) -> EditableCib = EditableCib::empty;
    const _: fn(&EditableCib) -> ElementRef<'_> = EditableCib::root;
    const _: fn(&EditableCib, ElementId) -> ElementRef<'_> = EditableCib::element;
    const _: fn(&EditableCib) -> &str = EditableCib::schema;
    const _: for<'c> fn(&'c EditableCib, &str) -> Option<ElementRef<'c>> = EditableCib::section;
    const _: fn(&mut EditableCib) -> &mut Tree = EditableCib::tree_mut;
    const _: fn(&mut EditableCib, &str) -> ElementId = EditableCib::section_mut;
    const _: fn(&EditableCib) -> String = EditableCib::to_xml;
    const _: [Dialect; 2] = [Dialect::Crmsh4, Dialect::Crmsh5];
    const _: [LoadMode; 4] = [LoadMode::Add, LoadMode::Update, LoadMode::Push, LoadMode::Replace];
    const _: fn(&mut EditableCib, &str, &LoadOptions<'_>) -> Result<Vec<LanguageError>, Vec<LanguageError>> = load;
    const _: fn(&EditableCib, &WriteOptions<'_>) -> String = write;
    const _: fn(&str) -> bool = is_language;
    const _: fn(&str) -> Result<(EditableCib, Vec<LanguageError>), Vec<LanguageError>> = parse;
    const _: fn(&mut EditableCib) = put_nodes_online;
    const _: fn(&str) -> String = quote_word;
    const _: fn(&mut EditableCib, &[String]) -> Result<Vec<String>, EditError> = remove;
    const _: fn(&mut EditableCib, &str, &str) -> Result<(), EditError> = rename;
    const _: fn(&mut EditableCib, &str, Option<&str>) -> Result<(), EditError> = set_value;
    const _: fn(&EditableCib, &str) -> Result<Option<String>, EditError> = value;
    const _: fn(&Problem) -> ErrorKind = Problem::kind;
    fields!(LanguageError { problem: Problem, line: u32, column: u32, span: Range<usize>, command_line: u32 });
    implemented!([Error, Clone, Eq] for LanguageError, EditError);
}

#[cfg(feature = "configure")]
mod agent {
    use pengine::agent::{AdvisedOperation, AgentFinding, AgentMetadata, AgentName, MetadataError, advised_operations};

    const _: fn(&str) -> Result<AgentMetadata, MetadataError> = AgentMetadata::parse;
    const _: fn(&AgentMetadata) -> Vec<AdvisedOperation> = advised_operations;
    const _: fn(&AgentFinding, &AgentName) -> String = AgentFinding::message;
}

mod comparison {
    use pengine::comparison::{Comparison, Difference, GraphError, KnownDifference, Step, compare};
    use pengine::report::{ComparisonReport, DifferingInput, FailedInput};
    use pengine::transition::Transition;
    use std::error::Error;

    const _: fn(&Transition, &str) -> Result<Comparison, GraphError> = compare;
    const _: fn(&Comparison) -> bool = Comparison::agrees;
    const _: fn(&Comparison) -> Vec<String> = Comparison::to_lines;
    const _: KnownDifference = KnownDifference::FencingHasNodeAttributes;
    fields!(Comparison { differences: Vec<Difference>, known: Vec<KnownDifference> });
    fields!(Step { action: String, node: Option<String> });
    fields!(Difference::OnlyOurs { step: Step });
    fields!(Difference::OnlyTheirs { step: Step });
    fields!(Difference::Order { step: Step, only_ours: Vec<Step>, only_theirs: Vec<Step> });
    fields!(Difference::Value { step: Option<Step>, name: String, ours: Option<String>, theirs: Option<String> });
    fields!(ComparisonReport { scheduler: String, agreeing: usize, differing: Vec<DifferingInput>, failed: Vec<FailedInput> });
    implemented!([Error] for GraphError);
}

#[cfg(feature = "configure")]
mod history {
    use pengine::crm_language::{ChangeKind, CommandChange, difference};
    use pengine::history::{Author, Cause, History, HistoryEntry, Moment, NodeChange, PlannedChange, TransitionDetails, causes};
    use pengine::report::document::{FailedAction, PlannedAction};
    use pengine::{Cib, Settings, cib::EditableCib};

    const _: fn(&Cib, &Settings) -> Moment = Moment::of;
    const _: fn(Option<&Moment>, &Moment, Vec<CommandChange>) -> Vec<Cause> = causes;
    const _: fn(&EditableCib, &EditableCib) -> Vec<CommandChange> = difference;
    const _: fn(Vec<HistoryEntry>) -> History = History::of;
    const _: fn(&History) -> String = History::to_text;
    const _: fn(&TransitionDetails) -> String = TransitionDetails::to_text;
    const _: [NodeChange; 3] = [NodeChange::Joined, NodeChange::Left, NodeChange::Lost];
    const _: [ChangeKind; 3] = [ChangeKind::Added, ChangeKind::Removed, ChangeKind::Changed];
    fields!(PlannedChange { action: PlannedAction, parts_of: Vec<String> });
    fields!(HistoryEntry { input: String, time: i64, changes: Vec<PlannedChange>, causes: Vec<Cause> });
    fields!(Cause::Failure { operation: FailedAction });
    fields!(Cause::Node { node: String, change: NodeChange });
    fields!(Cause::Configuration { author: Author, changes: Vec<CommandChange> });
    fields!(CommandChange { element: String, kind: ChangeKind, removed: Vec<String>, added: Vec<String> });
}
