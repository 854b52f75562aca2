//! Uses each public item of the released `pengine`. `generate.py` writes this file.

use crate::{Is, type_of};

const _: () = { fn pin(value: &pengine::Cib) { match value {
    pengine::Cib { .. } => { }
} } };
const _: () = { fn pin(a0: impl Into<String>) -> std::result::Result<pengine::Cib, pengine::CibError> { <pengine::Cib>::parse(a0) } };
const _: for<'this> fn(&'this pengine::Cib) -> pengine::cib::ElementRef<'this> = <pengine::Cib>::root;
const _: for<'this> fn(&'this pengine::Cib, pengine::cib::ElementId) -> pengine::cib::ElementRef<'this> = <pengine::Cib>::element;
const _: for<'this> fn(&'this mut pengine::Cib) -> &'this mut pengine::cib::Tree = <pengine::Cib>::tree_mut;
const _: for<'this> fn(&'this pengine::Cib, &str) -> Option<pengine::cib::ElementRef<'this>> = <pengine::Cib>::section;
const _: for<'this> fn(&'this pengine::Cib) -> Option<pengine::cib::ElementRef<'this>> = <pengine::Cib>::resources;
const _: for<'this> fn(&'this pengine::Cib, &str, &str) -> Option<pengine::cib::ElementRef<'this>> = <pengine::Cib>::find_unique;
const _: fn(&pengine::Cib) -> bool = <pengine::Cib>::is_too_new;
const _: for<'this> fn(&'this pengine::Cib) -> &'this [String] = <pengine::Cib>::notes;
const _: fn(&pengine::Cib) -> String = <pengine::Cib>::to_xml;
const _: () = { fn pin(value: pengine::Cib) -> impl Clone + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::CibError) { match value {
    pengine::CibError::CutOff { element, line, column } => { let _: Is<String> = type_of(element); let _: Is<u32> = type_of(line); let _: Is<u32> = type_of(column); }
    pengine::CibError::NotXml { message, line, column } => { let _: Is<String> = type_of(message); let _: Is<u32> = type_of(line); let _: Is<u32> = type_of(column); }
    pengine::CibError::NoCibElement { name, line, column } => { let _: Is<String> = type_of(name); let _: Is<u32> = type_of(line); let _: Is<u32> = type_of(column); }
    pengine::CibError::UnknownSchema { schema, line, column } => { let _: Is<Option<String>> = type_of(schema); let _: Is<u32> = type_of(line); let _: Is<u32> = type_of(column); }
} } };
const _: () = { fn pin(value: pengine::CibError) -> impl Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin(value: &pengine::Diagnostic) { match value {
    pengine::Diagnostic { severity, element, what } => { let _: Is<pengine::Severity> = type_of(severity); let _: Is<String> = type_of(element); let _: Is<pengine::Problem> = type_of(what); }
} } };
const _: () = { fn pin(value: pengine::Diagnostic) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display { value } };
const _: () = { fn pin(value: pengine::report::document::DiagnosticEntry) -> impl From<&'static pengine::Diagnostic> { value } };

const _: () = { fn pin(value: &pengine::FenceDevice) { match value {
    pengine::FenceDevice { id, agent, parameters, active_on } => { let _: Is<String> = type_of(id); let _: Is<String> = type_of(agent); let _: Is<std::collections::BTreeMap<String, String>> = type_of(parameters); let _: Is<Vec<String>> = type_of(active_on); }
} } };
const _: () = { fn pin(value: pengine::FenceDevice) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::Limits) { match value {
    pengine::Limits { instances, all_instances, replicas, all_replicas, set_members, rule_conditions } => { let _: Is<u32> = type_of(instances); let _: Is<u32> = type_of(all_instances); let _: Is<u32> = type_of(replicas); let _: Is<u32> = type_of(all_replicas); let _: Is<usize> = type_of(set_members); let _: Is<u32> = type_of(rule_conditions); }
} } };
const _: () = { fn pin(value: pengine::Limits) -> impl Clone + Copy + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine::Limits) -> impl serde::Deserialize<'de> where pengine::Limits: Default { value } };

const _: () = { fn pin(value: &pengine::NodeMembership) { match value {
    pengine::NodeMembership { node, member, controller, join, expected } => { let _: Is<String> = type_of(node); let _: Is<bool> = type_of(member); let _: Is<bool> = type_of(controller); let _: Is<String> = type_of(join); let _: Is<String> = type_of(expected); }
} } };
const _: () = { fn pin(value: pengine::NodeMembership) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine::NodeMembership) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin<'c>(value: &pengine::Placement<'c>) { match value {
    pengine::Placement { .. } => { }
} } };
const _: () = { fn pin<'c>() { let _: fn(pengine::Placement<'c>) -> pengine::Planned<'c> = <pengine::Placement<'c>>::plan; } };
const _: () = { fn pin<'c>(value: pengine::Placement<'c>) -> impl Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin<'c>(value: &pengine::Planned<'c>) { match value {
    pengine::Planned { .. } => { }
} } };
const _: () = { fn pin<'c>() { let _: fn(pengine::Planned<'c>) -> pengine::Schedule<'c> = <pengine::Planned<'c>>::select; } };
const _: () = { fn pin<'c>(value: pengine::Planned<'c>) -> impl Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::Planner) { match value {
    pengine::Planner { .. } => { }
} } };
const _: () = { fn pin<'c>(a0: &'c mut pengine::Planner, a1: &'c mut pengine::Cib, a2: &'c pengine::Settings) -> pengine::Schedule<'c> { <pengine::Planner>::schedule(a0, a1, a2) } };
const _: () = { fn pin(value: pengine::Planner) -> impl Default + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::Problem) { match value {
    pengine::Problem::ResourceWithoutId { kind } => { let _: Is<String> = type_of(kind); }
    pengine::Problem::InvalidResource { kind, resource } => { let _: Is<String> = type_of(kind); let _: Is<String> = type_of(resource); }
    pengine::Problem::TooManyInstances { resource, asked, most } => { let _: Is<String> = type_of(resource); let _: Is<u32> = type_of(asked); let _: Is<u32> = type_of(most); }
    pengine::Problem::ConstraintWithoutId { kind } => { let _: Is<String> = type_of(kind); }
    pengine::Problem::UnsupportedConstraint { kind } => { let _: Is<String> = type_of(kind); }
    pengine::Problem::MissingPart { constraint, part } => { let _: Is<String> = type_of(constraint); let _: Is<&'static str> = type_of(part); }
    pengine::Problem::UnknownName { name } => { let _: Is<String> = type_of(name); }
    pengine::Problem::UnusedTemplate { name } => { let _: Is<String> = type_of(name); }
    pengine::Problem::EmptyTag { name } => { let _: Is<String> = type_of(name); }
    pengine::Problem::InvalidName { constraint, name } => { let _: Is<String> = type_of(constraint); let _: Is<String> = type_of(name); }
    pengine::Problem::InvalidSets { constraint, name } => { let _: Is<String> = type_of(constraint); let _: Is<String> = type_of(name); }
    pengine::Problem::SetWithoutId { constraint } => { let _: Is<String> = type_of(constraint); }
    pengine::Problem::UnknownMember { set, name } => { let _: Is<String> = type_of(set); let _: Is<String> = type_of(name); }
    pengine::Problem::DanglingReference { kind, reference } => { let _: Is<&'static str> = type_of(kind); let _: Is<String> = type_of(reference); }
    pengine::Problem::CircularSets { constraint, set } => { let _: Is<String> = type_of(constraint); let _: Is<String> = type_of(set); }
    pengine::Problem::InvalidRole { constraint, role } => { let _: Is<String> = type_of(constraint); let _: Is<String> = type_of(role); }
    pengine::Problem::InvalidPattern { constraint, pattern } => { let _: Is<String> = type_of(constraint); let _: Is<String> = type_of(pattern); }
    pengine::Problem::UnknownNode { constraint, node } => { let _: Is<String> = type_of(constraint); let _: Is<String> = type_of(node); }
    pengine::Problem::InvalidLocationScore { constraint, score } => { let _: Is<String> = type_of(constraint); let _: Is<String> = type_of(score); }
    pengine::Problem::InvalidLocationRole { constraint, role } => { let _: Is<String> = type_of(constraint); let _: Is<String> = type_of(role); }
    pengine::Problem::InvalidDiscovery { value } => { let _: Is<String> = type_of(value); }
    pengine::Problem::RuleWithoutId { constraint } => { let _: Is<String> = type_of(constraint); }
    pengine::Problem::InvalidRuleRole { constraint, rule, role } => { let _: Is<String> = type_of(constraint); let _: Is<String> = type_of(rule); let _: Is<String> = type_of(role); }
    pengine::Problem::InvalidRuleOperator { constraint, rule, operator } => { let _: Is<String> = type_of(constraint); let _: Is<String> = type_of(rule); let _: Is<String> = type_of(operator); }
    pengine::Problem::RuleWithoutScore { rule } => { let _: Is<String> = type_of(rule); }
    pengine::Problem::InvalidRuleScore { rule, score } => { let _: Is<String> = type_of(rule); let _: Is<String> = type_of(score); }
    pengine::Problem::InvalidAttributeScore { constraint, node, attribute, value } => { let _: Is<String> = type_of(constraint); let _: Is<String> = type_of(node); let _: Is<String> = type_of(attribute); let _: Is<String> = type_of(value); }
    pengine::Problem::InvalidColocationScore { colocation, score } => { let _: Is<String> = type_of(colocation); let _: Is<String> = type_of(score); }
    pengine::Problem::InvalidSetScore { colocation, set, score } => { let _: Is<String> = type_of(colocation); let _: Is<String> = type_of(set); let _: Is<String> = type_of(score); }
    pengine::Problem::TwoTemplates { constraint } => { let _: Is<String> = type_of(constraint); }
    pengine::Problem::UnknownFromHere { name, set } => { let _: Is<String> = type_of(name); let _: Is<String> = type_of(set); }
    pengine::Problem::UnknownDependent { dependents, primaries, name } => { let _: Is<String> = type_of(dependents); let _: Is<String> = type_of(primaries); let _: Is<String> = type_of(name); }
    pengine::Problem::UnknownPrimary { dependents, primaries, name } => { let _: Is<String> = type_of(dependents); let _: Is<String> = type_of(primaries); let _: Is<String> = type_of(name); }
    pengine::Problem::InvalidInfluence { constraint } => { let _: Is<String> = type_of(constraint); }
    pengine::Problem::DeprecatedSetOrdering { set } => { let _: Is<String> = type_of(set); }
    pengine::Problem::RemovedSymmetrical => { }
    pengine::Problem::InvalidKind { constraint, kind } => { let _: Is<String> = type_of(constraint); let _: Is<String> = type_of(kind); }
    pengine::Problem::DeprecatedOrderScore => { }
    pengine::Problem::DeprecatedRequireAll => { }
    pengine::Problem::SymmetricSerialize { order } => { let _: Is<String> = type_of(order); }
    pengine::Problem::UnknownAction { action } => { let _: Is<String> = type_of(action); }
    pengine::Problem::NotInvertible { constraint } => { let _: Is<String> = type_of(constraint); }
    pengine::Problem::LossPolicyNeedsFencing { ticket } => { let _: Is<String> = type_of(ticket); }
} } };
const _: fn(&pengine::Problem) -> pengine::Severity = <pengine::Problem>::severity;
const _: () = { fn pin(value: pengine::Problem) -> impl Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin<'c>(value: &pengine::Schedule<'c>) { match value {
    pengine::Schedule { .. } => { }
} } };
const _: () = { fn pin<'own>(a0: &pengine::Schedule<'own>) -> impl Iterator<Item = pengine::explain::ScoreSheet> { <pengine::Schedule<'own>>::score_sheets(a0) } };
const _: () = { fn pin<'own>() { let _: fn(&mut pengine::Schedule<'own>) -> Vec<pengine::report::document::PlannedAction> = <pengine::Schedule<'own>>::summary; } };
const _: () = { fn pin<'own>() { let _: fn(&pengine::Schedule<'own>, &mut pengine::report::Page) = <pengine::Schedule<'own>>::write_summary; } };
const _: () = { fn pin<'own>() { let _: fn(&pengine::Schedule<'own>) -> Vec<pengine::report::document::ScoreEntry> = <pengine::Schedule<'own>>::scores; } };
const _: () = { fn pin<'own>() { let _: fn(&pengine::Schedule<'own>, &mut pengine::report::Page, bool) = <pengine::Schedule<'own>>::write_scores; } };
const _: () = { fn pin<'own>() { let _: fn(&pengine::Schedule<'own>) -> pengine::transition::Transition = <pengine::Schedule<'own>>::transition; } };
const _: () = { fn pin<'own>() { let _: fn(&pengine::Schedule<'own>) -> String = <pengine::Schedule<'own>>::graph; } };
const _: () = { fn pin<'own>() { let _: fn(&pengine::Schedule<'own>, pengine::transition::DotOptions) -> String = <pengine::Schedule<'own>>::dot; } };
const _: () = { fn pin<'own>() { let _: for<'this> fn(&'this pengine::Schedule<'own>, &str) -> Vec<&'this str> = <pengine::Schedule<'own>>::nodes_of; } };
const _: () = { fn pin<'own>() { let _: fn(&pengine::Schedule<'own>) -> Option<i64> = <pengine::Schedule<'own>>::next_check; } };
const _: () = { fn pin<'own>() { let _: for<'this> fn(&'this pengine::Schedule<'own>) -> &'this [pengine::Diagnostic] = <pengine::Schedule<'own>>::diagnostics; } };
const _: () = { fn pin<'c>(value: pengine::Schedule<'c>) -> impl Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::Settings) { match value {
    pengine::Settings { now, membership, sanitized, keep_scores, keep_utilization, keep_causes, transition_id, limits } => { let _: Is<i64> = type_of(now); let _: Is<Vec<pengine::NodeMembership>> = type_of(membership); let _: Is<bool> = type_of(sanitized); let _: Is<bool> = type_of(keep_scores); let _: Is<bool> = type_of(keep_utilization); let _: Is<bool> = type_of(keep_causes); let _: Is<u32> = type_of(transition_id); let _: Is<pengine::Limits> = type_of(limits); }
} } };
const _: () = { fn pin(value: pengine::Settings) -> impl Clone + Default + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine::Settings) -> impl serde::Deserialize<'de> where pengine::Settings: Default { value } };

const _: () = { fn pin(value: &pengine::Severity) { match value {
    pengine::Severity::Info => { }
    pengine::Severity::Notice => { }
    pengine::Severity::Warning => { }
    pengine::Severity::Error => { }
} } };
const _: () = { fn pin(value: pengine::Severity) -> impl Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin<'c>(value: &pengine::Snapshot<'c>) { match value {
    pengine::Snapshot { .. } => { }
} } };
const _: () = { fn pin<'own>() { let _: fn(&mut pengine::Snapshot<'own>) -> Vec<pengine::FenceDevice> = <pengine::Snapshot<'own>>::fence_devices; } };
const _: () = { fn pin<'own>() { let _: fn(&pengine::Snapshot<'own>) -> Vec<String> = <pengine::Snapshot<'own>>::unfencing_devices; } };
const _: () = { fn pin<'own>() { let _: fn(pengine::Snapshot<'own>) -> std::collections::BTreeMap<String, std::collections::BTreeSet<String>> = <pengine::Snapshot<'own>>::fence_device_users; } };
const _: () = { fn pin<'own>() { let _: fn(&pengine::Snapshot<'own>, &str) -> Vec<Vec<String>> = <pengine::Snapshot<'own>>::fencing_levels; } };
const _: () = { fn pin<'own>() { let _: fn(pengine::Snapshot<'own>, &pengine::report::monitor::View, i64) -> String = <pengine::Snapshot<'own>>::monitor; } };
const _: () = { fn pin<'own>() { let _: fn(&mut pengine::Snapshot<'own>) -> pengine::report::document::ClusterStatus = <pengine::Snapshot<'own>>::status; } };
const _: () = { fn pin<'own>() { let _: fn(&mut pengine::Snapshot<'own>, &mut pengine::report::Page, &str, pengine::report::StatusOptions) = <pengine::Snapshot<'own>>::write_status; } };
const _: () = { fn pin<'c>() { let _: fn(&'c pengine::Cib, &'c pengine::Settings) -> pengine::Snapshot<'c> = <pengine::Snapshot<'c>>::read; } };
const _: () = { fn pin<'c>() { let _: fn(pengine::Snapshot<'c>) -> pengine::Schedule<'c> = <pengine::Snapshot<'c>>::schedule; } };
const _: () = { fn pin<'c>() { let _: fn(pengine::Snapshot<'c>) -> pengine::Placement<'c> = <pengine::Snapshot<'c>>::place; } };
const _: () = { fn pin<'own>() { let _: fn(&pengine::Snapshot<'own>) -> bool = <pengine::Snapshot<'own>>::misses_fence_device; } };
const _: () = { fn pin<'c>(value: pengine::Snapshot<'c>) -> impl Send + Sync + std::fmt::Debug { value } };

use pengine::agent as _;

const _: () = { fn pin(value: &pengine::agent::ActionRole) { match value {
    pengine::agent::ActionRole::Promoted => { }
    pengine::agent::ActionRole::Unpromoted => { }
} } };
const _: fn(pengine::agent::ActionRole) -> &'static str = <pengine::agent::ActionRole>::as_str;
const _: () = { fn pin(value: pengine::agent::ActionRole) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::agent::ActionTime) { match value {
    pengine::agent::ActionTime { ms } => { let _: Is<u32> = type_of(ms); }
} } };
const _: fn(u16) -> pengine::agent::ActionTime = <pengine::agent::ActionTime>::seconds;
const _: () = { const fn pin(a0: u16) -> pengine::agent::ActionTime { <pengine::agent::ActionTime>::seconds(a0) } };
const _: () = { fn pin(value: pengine::agent::ActionTime) -> impl Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug + std::fmt::Display + std::hash::Hash { value } };

const _: () = { fn pin(value: &pengine::agent::AdvisedOperation) { match value {
    pengine::agent::AdvisedOperation { name, interval, timeout, role } => { let _: Is<&'static str> = type_of(name); let _: Is<Option<pengine::agent::ActionTime>> = type_of(interval); let _: Is<pengine::agent::ActionTime> = type_of(timeout); let _: Is<Option<pengine::agent::ActionRole>> = type_of(role); }
} } };
const _: () = { fn pin(a0: &pengine::agent::AdvisedOperation) -> impl Iterator<Item = (&'static str, String)> + use<> { <pengine::agent::AdvisedOperation>::attributes(a0) } };
const _: () = { fn pin(value: pengine::agent::AdvisedOperation) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::agent::AgentAction) { match value {
    pengine::agent::AgentAction { name, timeout, interval, start_delay, role, depth, automatic, on_target } => { let _: Is<String> = type_of(name); let _: Is<Option<pengine::agent::ActionTime>> = type_of(timeout); let _: Is<Option<pengine::agent::ActionTime>> = type_of(interval); let _: Is<Option<pengine::agent::ActionTime>> = type_of(start_delay); let _: Is<Option<pengine::agent::ActionRole>> = type_of(role); let _: Is<u32> = type_of(depth); let _: Is<bool> = type_of(automatic); let _: Is<bool> = type_of(on_target); }
} } };
const _: () = { fn pin(value: pengine::agent::AgentAction) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::agent::AgentClass) { match value {
    pengine::agent::AgentClass::Ocf => { }
    pengine::agent::AgentClass::Stonith => { }
    pengine::agent::AgentClass::Systemd => { }
    pengine::agent::AgentClass::Lsb => { }
    pengine::agent::AgentClass::Service => { }
    pengine::agent::AgentClass::Heartbeat => { }
} } };
const _: () = { fn pin() { let _: Is<[pengine::agent::AgentClass; 6]> = type_of(&<pengine::agent::AgentClass>::ALL); } };
const _: fn(&str) -> Option<pengine::agent::AgentClass> = <pengine::agent::AgentClass>::from_name;
const _: fn(pengine::agent::AgentClass) -> &'static str = <pengine::agent::AgentClass>::as_str;
const _: () = { fn pin(value: pengine::agent::AgentClass) -> impl Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::fmt::Display + std::hash::Hash { value } };

const _: () = { fn pin(value: &pengine::agent::AgentFinding) { match value {
    pengine::agent::AgentFinding::Missing { parameter } => { let _: Is<String> = type_of(parameter); }
    pengine::agent::AgentFinding::Unknown { parameter, meant } => { let _: Is<String> = type_of(parameter); let _: Is<Option<String>> = type_of(meant); }
    pengine::agent::AgentFinding::WrongValue { parameter, value, expected } => { let _: Is<String> = type_of(parameter); let _: Is<String> = type_of(value); let _: Is<pengine::agent::ValueType> = type_of(expected); }
    pengine::agent::AgentFinding::Deprecated { parameter, successor } => { let _: Is<String> = type_of(parameter); let _: Is<Option<String>> = type_of(successor); }
} } };
const _: fn(&pengine::agent::AgentFinding, &pengine::agent::AgentName) -> String = <pengine::agent::AgentFinding>::message;
const _: () = { fn pin(value: pengine::agent::AgentFinding) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::agent::AgentMetadata) { match value {
    pengine::agent::AgentMetadata { standard, summary, description, parameters, actions } => { let _: Is<String> = type_of(standard); let _: Is<String> = type_of(summary); let _: Is<String> = type_of(description); let _: Is<Vec<pengine::agent::AgentParameter>> = type_of(parameters); let _: Is<Vec<pengine::agent::AgentAction>> = type_of(actions); }
} } };
const _: fn(String) -> pengine::agent::AgentMetadata = <pengine::agent::AgentMetadata>::of_service;
const _: for<'this> fn(&'this pengine::agent::AgentMetadata, &str) -> Option<&'this pengine::agent::AgentParameter> = <pengine::agent::AgentMetadata>::parameter;
const _: fn(&pengine::agent::AgentMetadata, &str) -> bool = <pengine::agent::AgentMetadata>::offers;
const _: fn(&pengine::agent::AgentMetadata) -> bool = <pengine::agent::AgentMetadata>::is_fence_agent;
const _: fn(&pengine::agent::AgentMetadata, &pengine::agent::AgentParameter) -> bool = <pengine::agent::AgentMetadata>::is_needed;
const _: fn(&str) -> std::result::Result<pengine::agent::AgentMetadata, pengine::agent::MetadataError> = <pengine::agent::AgentMetadata>::parse;
const _: fn(&str, &str) -> std::result::Result<pengine::agent::AgentMetadata, pengine::agent::MetadataError> = <pengine::agent::AgentMetadata>::parse_in;
const _: () = { fn pin(value: pengine::agent::AgentMetadata) -> impl Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::agent::AgentName) { match value {
    pengine::agent::AgentName { class, provider, type_name } => { let _: Is<pengine::agent::AgentClass> = type_of(class); let _: Is<Option<String>> = type_of(provider); let _: Is<String> = type_of(type_name); }
} } };
const _: () = { fn pin(a0: impl Into<String>, a1: impl Into<String>) -> pengine::agent::AgentName { <pengine::agent::AgentName>::ocf(a0, a1) } };
const _: () = { fn pin(a0: pengine::agent::AgentClass, a1: impl Into<String>) -> pengine::agent::AgentName { <pengine::agent::AgentName>::of_class(a0, a1) } };
const _: () = { fn pin(value: pengine::agent::AgentName) -> impl Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::str::FromStr<Err = pengine::agent::AgentNameError> { value } };

const _: () = { fn pin(value: &pengine::agent::AgentNameError) { match value {
    pengine::agent::AgentNameError::NoClass(f0) => { let _: Is<String> = type_of(f0); }
    pengine::agent::AgentNameError::UnknownClass(f0) => { let _: Is<String> = type_of(f0); }
    pengine::agent::AgentNameError::NoProvider(f0) => { let _: Is<String> = type_of(f0); }
    pengine::agent::AgentNameError::Invalid(f0) => { let _: Is<String> = type_of(f0); }
} } };
const _: () = { fn pin(value: pengine::agent::AgentNameError) -> impl Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin(value: &pengine::agent::AgentParameter) { match value {
    pengine::agent::AgentParameter { name, required, unique, reloadable, private, value, default, summary, description, deprecated, successor } => { let _: Is<String> = type_of(name); let _: Is<bool> = type_of(required); let _: Is<bool> = type_of(unique); let _: Is<bool> = type_of(reloadable); let _: Is<bool> = type_of(private); let _: Is<pengine::agent::ValueType> = type_of(value); let _: Is<Option<String>> = type_of(default); let _: Is<String> = type_of(summary); let _: Is<String> = type_of(description); let _: Is<bool> = type_of(deprecated); let _: Is<Option<String>> = type_of(successor); }
} } };
const _: () = { fn pin(value: pengine::agent::AgentParameter) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::agent::MetadataError) { match value {
    pengine::agent::MetadataError::NotXml(f0) => { let _: Is<String> = type_of(f0); }
    pengine::agent::MetadataError::NotAnAgent(f0) => { let _: Is<String> = type_of(f0); }
} } };
const _: () = { fn pin(value: pengine::agent::MetadataError) -> impl Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin(value: &pengine::agent::ValueType) { match value {
    pengine::agent::ValueType::Text => { }
    pengine::agent::ValueType::Integer => { }
    pengine::agent::ValueType::Boolean => { }
    pengine::agent::ValueType::Time => { }
    pengine::agent::ValueType::Choice(f0) => { let _: Is<Vec<String>> = type_of(f0); }
} } };
const _: fn(&pengine::agent::ValueType, &str) -> bool = <pengine::agent::ValueType>::accepts;
const _: () = { fn pin(value: pengine::agent::ValueType) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug + std::fmt::Display { value } };

const _: fn(&pengine::agent::AgentMetadata) -> Vec<pengine::agent::AdvisedOperation> = pengine::agent::advised_operations;

const _: () = { fn pin<'p>(a0: &pengine::agent::AgentMetadata, a1: impl std::iter::IntoIterator<Item = (&'p str, &'p str)>) -> Vec<pengine::agent::AgentFinding> { pengine::agent::check(a0, a1) } };

const _: () = { fn pin<'n>(a0: &str, a1: impl Iterator<Item = &'n str>) -> Option<&'n str> { pengine::agent::nearest(a0, a1) } };

const _: fn(Option<&str>) -> String = pengine::agent::suggestion;

use pengine::audit as _;

const _: () = { fn pin(value: &pengine::audit::Audit) { match value {
    pengine::audit::Audit { .. } => { }
} } };
const _: fn(&pengine::Cib, &pengine::Settings) -> pengine::audit::Audit = <pengine::audit::Audit>::begin;
const _: for<'this> fn(&'this pengine::audit::Audit) -> &'this [pengine::audit::Caveat] = <pengine::audit::Audit>::caveats;
const _: fn(&pengine::audit::Audit, usize) -> Vec<pengine::audit::Scenario> = <pengine::audit::Audit>::scenarios;
const _: fn(&pengine::audit::Audit, &pengine::audit::Scenario) -> pengine::audit::ScenarioReport = <pengine::audit::Audit>::carry_out;
const _: fn(&pengine::audit::Audit, Vec<pengine::audit::ScenarioReport>) -> pengine::audit::AuditReport = <pengine::audit::Audit>::report;
const _: () = { fn pin(value: pengine::audit::Audit) -> impl Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::audit::AuditReport) { match value {
    pengine::audit::AuditReport { format, services, stopped, start, scenarios, single_points, single_node_services } => { let _: Is<u32> = type_of(format); let _: Is<Vec<String>> = type_of(services); let _: Is<Vec<String>> = type_of(stopped); let _: Is<pengine::audit::End> = type_of(start); let _: Is<Vec<pengine::audit::ScenarioReport>> = type_of(scenarios); let _: Is<Vec<pengine::audit::SinglePoint>> = type_of(single_points); let _: Is<Vec<pengine::audit::SingleNode>> = type_of(single_node_services); }
} } };
const _: fn(&pengine::audit::AuditReport) -> bool = <pengine::audit::AuditReport>::is_sound;
const _: fn(&pengine::audit::AuditReport) -> String = <pengine::audit::AuditReport>::to_text;
const _: fn(&pengine::audit::AuditReport) -> serde_json::Result<String> = <pengine::audit::AuditReport>::to_json;
const _: () = { fn pin(value: pengine::audit::AuditReport) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::audit::Caveat) { match value {
    pengine::audit::Caveat::Unfenceable(f0) => { let _: Is<Vec<String>> = type_of(f0); }
    pengine::audit::Caveat::Unmonitored(f0) => { let _: Is<Vec<String>> = type_of(f0); }
    _ => {}
} } };
const _: () = { fn pin(value: pengine::audit::Caveat) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin(value: &pengine::audit::Disturbance) { match value {
    pengine::audit::Disturbance::Moved(f0) => { let _: Is<pengine::audit::Move> = type_of(f0); }
    pengine::audit::Disturbance::Restarted { service, node } => { let _: Is<String> = type_of(service); let _: Is<String> = type_of(node); }
} } };
const _: () = { fn pin(value: pengine::audit::Disturbance) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::audit::End) { match value {
    pengine::audit::End::Settled => { }
    pengine::audit::End::Cycle { rounds } => { let _: Is<Vec<Vec<String>>> = type_of(rounds); }
    pengine::audit::End::Unsettled => { }
    pengine::audit::End::Broken { problem } => { let _: Is<String> = type_of(problem); }
} } };
const _: () = { fn pin(value: pengine::audit::End) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin() { let _: Is<u32> = type_of(&pengine::audit::FORMAT); } };

const _: () = { fn pin(value: &pengine::audit::Move) { match value {
    pengine::audit::Move { service, from, to } => { let _: Is<String> = type_of(service); let _: Is<Vec<String>> = type_of(from); let _: Is<Vec<String>> = type_of(to); }
} } };
const _: () = { fn pin(value: pengine::audit::Move) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::audit::Reduction) { match value {
    pengine::audit::Reduction { service, from, to } => { let _: Is<String> = type_of(service); let _: Is<usize> = type_of(from); let _: Is<usize> = type_of(to); }
} } };
const _: () = { fn pin(value: pengine::audit::Reduction) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::audit::Scenario) { match value {
    pengine::audit::Scenario::NodeFailure { node } => { let _: Is<String> = type_of(node); }
    pengine::audit::Scenario::Standby { node } => { let _: Is<String> = type_of(node); }
    pengine::audit::Scenario::ResourceFailure { resource, service, node } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(service); let _: Is<String> = type_of(node); }
    pengine::audit::Scenario::StopFailure { resource, service, node } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(service); let _: Is<String> = type_of(node); }
    pengine::audit::Scenario::StartFailure { service } => { let _: Is<String> = type_of(service); }
    pengine::audit::Scenario::QuorumLoss => { }
    pengine::audit::Scenario::PairFailure { nodes } => { let _: Is<[String; 2]> = type_of(nodes); }
} } };
const _: fn(&pengine::audit::Scenario) -> bool = <pengine::audit::Scenario>::concerns_nodes;
const _: () = { fn pin(value: pengine::audit::Scenario) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::audit::ScenarioReport) { match value {
    pengine::audit::ScenarioReport { scenario, end, rounds, survives, lost, demoted, reduced, moved, disturbed } => { let _: Is<pengine::audit::Scenario> = type_of(scenario); let _: Is<pengine::audit::End> = type_of(end); let _: Is<usize> = type_of(rounds); let _: Is<Vec<String>> = type_of(survives); let _: Is<Vec<String>> = type_of(lost); let _: Is<Vec<String>> = type_of(demoted); let _: Is<Vec<pengine::audit::Reduction>> = type_of(reduced); let _: Is<Vec<pengine::audit::Move>> = type_of(moved); let _: Is<Vec<pengine::audit::Disturbance>> = type_of(disturbed); }
} } };
const _: fn(&pengine::audit::ScenarioReport) -> bool = <pengine::audit::ScenarioReport>::is_sound;
const _: () = { fn pin(value: pengine::audit::ScenarioReport) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::audit::SingleNode) { match value {
    pengine::audit::SingleNode { service, node } => { let _: Is<String> = type_of(service); let _: Is<String> = type_of(node); }
} } };
const _: () = { fn pin(value: pengine::audit::SingleNode) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::audit::SinglePoint) { match value {
    pengine::audit::SinglePoint { scenario, lost } => { let _: Is<pengine::audit::Scenario> = type_of(scenario); let _: Is<Vec<String>> = type_of(lost); }
} } };
const _: () = { fn pin(value: pengine::audit::SinglePoint) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

use pengine::check as _;

const _: () = { fn pin(value: &pengine::check::Code) { match value {
    pengine::check::Code::UnknownOption => { }
    pengine::check::Code::UnknownMetaAttribute => { }
    pengine::check::Code::UnknownAttribute => { }
    pengine::check::Code::MisplacedSetting => { }
    pengine::check::Code::InvalidValue => { }
    pengine::check::Code::DanglingReference => { }
    pengine::check::Code::UnknownNode => { }
    pengine::check::Code::DuplicateId => { }
    pengine::check::Code::ContradictingLocations => { }
    pengine::check::Code::ContradictingColocations => { }
    pengine::check::Code::ImpossibleColocation => { }
    pengine::check::Code::ColocationAgainstOrder => { }
    pengine::check::Code::OrderingLoop => { }
    pengine::check::Code::RunsNowhere => { }
    pengine::check::Code::NoFencing => { }
    pengine::check::Code::NoTimeout => { }
    pengine::check::Code::DuplicateOperation => { }
    pengine::check::Code::RedundantInterval => { }
    pengine::check::Code::SuspiciousUnit => { }
    pengine::check::Code::UnheededOption => { }
    pengine::check::Code::OrderWithoutColocation => { }
    pengine::check::Code::StartBeforePromotion => { }
    pengine::check::Code::NoInterleave => { }
    pengine::check::Code::MutualFencing => { }
    pengine::check::Code::LeftoverConstraint => { }
    pengine::check::Code::RuleWithoutNode => { }
    pengine::check::Code::ContradictingRoles => { }
    pengine::check::Code::NamesCloneContent => { }
    pengine::check::Code::UnofferedUtilization => { }
    pengine::check::Code::MisplacedElement => { }
    pengine::check::Code::MissingSection => { }
    pengine::check::Code::NewerFeatureSet => { }
    pengine::check::Code::SchedulerWarning => { }
} } };
const _: () = { fn pin() { let _: Is<&[pengine::check::Code]> = type_of(&<pengine::check::Code>::ALL); } };
const _: fn(pengine::check::Code) -> &'static str = <pengine::check::Code>::name;
const _: fn(pengine::check::Code) -> pengine::Severity = <pengine::check::Code>::severity;
const _: fn(pengine::check::Code) -> &'static str = <pengine::check::Code>::explanation;
const _: fn(&str) -> Option<pengine::check::Code> = <pengine::check::Code>::parse;
const _: () = { fn pin(value: pengine::check::Code) -> impl Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug + std::hash::Hash { value } };

const _: () = { fn pin(value: &pengine::check::Finding) { match value {
    pengine::check::Finding { code, severity, message, id, place, related } => { let _: Is<pengine::check::Code> = type_of(code); let _: Is<pengine::Severity> = type_of(severity); let _: Is<String> = type_of(message); let _: Is<Option<String>> = type_of(id); let _: Is<pengine::check::Place> = type_of(place); let _: Is<Option<(pengine::check::Place, String)>> = type_of(related); }
} } };
const _: () = { fn pin(value: pengine::check::Finding) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::check::Findings) { match value {
    pengine::check::Findings { findings } => { let _: Is<Vec<pengine::check::Finding>> = type_of(findings); }
} } };
const _: fn(&pengine::check::Findings) -> serde_json::Result<String> = <pengine::check::Findings>::to_json;
const _: () = { fn pin(value: pengine::check::Findings) -> impl Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::check::Place) { match value {
    pengine::check::Place { line, column, span } => { let _: Is<u32> = type_of(line); let _: Is<u32> = type_of(column); let _: Is<std::ops::Range<usize>> = type_of(span); }
} } };
const _: () = { fn pin(value: pengine::check::Place) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: fn(&str, i64) -> std::result::Result<pengine::check::Findings, pengine::CibError> = pengine::check::check;

const _: fn(&str, i64) -> std::result::Result<pengine::check::Findings, Vec<pengine::crm_language::LanguageError>> = pengine::check::check_language;

const _: fn(&str, &pengine::Cib, i64) -> std::result::Result<pengine::check::Findings, pengine::CibError> = pengine::check::check_parsed;

const _: fn(&str) -> std::result::Result<pengine::check::Findings, pengine::CibError> = pengine::check::check_structure;

use pengine::cib as _;

const _: () = { fn pin<'a>(value: &pengine::cib::Agent<'a>) { match value {
    pengine::cib::Agent { class, provider, kind } => { let _: Is<Option<&'a str>> = type_of(class); let _: Is<Option<&'a str>> = type_of(provider); let _: Is<Option<&'a str>> = type_of(kind); }
} } };
const _: () = { fn pin<'a>(value: pengine::cib::Agent<'a>) -> impl Clone + Copy + Default + Send + Sync + std::fmt::Debug { value } };

use pengine::cib::Cib as _;

use pengine::cib::CibError as _;

const _: () = { fn pin(value: &pengine::cib::EditableCib) { match value {
    pengine::cib::EditableCib { .. } => { }
} } };
const _: fn(&str) -> std::result::Result<pengine::cib::EditableCib, pengine::CibError> = <pengine::cib::EditableCib>::parse;
const _: fn(&str) -> pengine::cib::EditableCib = <pengine::cib::EditableCib>::empty;
const _: for<'this> fn(&'this pengine::cib::EditableCib) -> pengine::cib::ElementRef<'this> = <pengine::cib::EditableCib>::root;
const _: for<'this> fn(&'this pengine::cib::EditableCib, pengine::cib::ElementId) -> pengine::cib::ElementRef<'this> = <pengine::cib::EditableCib>::element;
const _: for<'this> fn(&'this pengine::cib::EditableCib) -> &'this str = <pengine::cib::EditableCib>::schema;
const _: for<'this> fn(&'this pengine::cib::EditableCib, &str) -> Option<pengine::cib::ElementRef<'this>> = <pengine::cib::EditableCib>::section;
const _: for<'this> fn(&'this mut pengine::cib::EditableCib) -> &'this mut pengine::cib::Tree = <pengine::cib::EditableCib>::tree_mut;
const _: fn(&mut pengine::cib::EditableCib, &str) -> pengine::cib::ElementId = <pengine::cib::EditableCib>::section_mut;
const _: fn(&pengine::cib::EditableCib) -> String = <pengine::cib::EditableCib>::to_xml;
const _: () = { fn pin(value: pengine::cib::EditableCib) -> impl Clone + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::cib::Element) { match value {
    pengine::cib::Element { .. } => { }
} } };
const _: () = { fn pin(value: pengine::cib::Element) -> impl Clone + Send + Sync + std::fmt::Debug { value } };

use pengine::cib::ElementId as _;

const _: () = { fn pin<'t>(value: &pengine::cib::ElementRef<'t>) { match value {
    pengine::cib::ElementRef { .. } => { }
} } };
const _: () = { fn pin<'t>(a0: pengine::cib::ElementRef<'t>) -> impl Iterator<Item = &'t str> { <pengine::cib::ElementRef<'t>>::comments_before(a0) } };
const _: () = { fn pin<'t>(a0: pengine::cib::ElementRef<'t>) -> impl Iterator<Item = &'t str> { <pengine::cib::ElementRef<'t>>::comments_at_end(a0) } };
const _: () = { fn pin<'t>() { let _: fn(pengine::cib::ElementRef<'t>) -> pengine::cib::ElementId = <pengine::cib::ElementRef<'t>>::element_id; } };
const _: () = { fn pin<'t>() { let _: fn(pengine::cib::ElementRef<'t>) -> &'t pengine::cib::Tree = <pengine::cib::ElementRef<'t>>::tree; } };
const _: () = { fn pin<'t>() { let _: fn(pengine::cib::ElementRef<'t>) -> &'t str = <pengine::cib::ElementRef<'t>>::name; } };
const _: () = { fn pin<'t>() { let _: fn(pengine::cib::ElementRef<'t>, &str) -> Option<&'t str> = <pengine::cib::ElementRef<'t>>::attr; } };
const _: () = { fn pin<'t>() { let _: fn(pengine::cib::ElementRef<'t>) -> Option<&'t str> = <pengine::cib::ElementRef<'t>>::id; } };
const _: () = { fn pin<'t>(a0: pengine::cib::ElementRef<'t>) -> impl Iterator<Item = (&'t str, &'t str)> { <pengine::cib::ElementRef<'t>>::attributes(a0) } };
const _: () = { fn pin<'t>() { let _: fn(pengine::cib::ElementRef<'t>) -> Option<pengine::cib::ElementRef<'t>> = <pengine::cib::ElementRef<'t>>::parent; } };
const _: () = { fn pin<'t>(a0: pengine::cib::ElementRef<'t>) -> impl Iterator<Item = pengine::cib::ElementRef<'t>> { <pengine::cib::ElementRef<'t>>::children(a0) } };
const _: () = { fn pin<'t>(a0: pengine::cib::ElementRef<'t>, a1: &str) -> impl Iterator<Item = pengine::cib::ElementRef<'t>> { <pengine::cib::ElementRef<'t>>::children_named(a0, a1) } };
const _: () = { fn pin<'t>() { let _: fn(pengine::cib::ElementRef<'t>, &str) -> Option<pengine::cib::ElementRef<'t>> = <pengine::cib::ElementRef<'t>>::child; } };
const _: () = { fn pin<'t>() { let _: fn(pengine::cib::ElementRef<'t>) -> Option<pengine::cib::ElementRef<'t>> = <pengine::cib::ElementRef<'t>>::next_sibling; } };
const _: () = { fn pin<'t>(a0: pengine::cib::ElementRef<'t>) -> impl Iterator<Item = pengine::cib::ElementRef<'t>> { <pengine::cib::ElementRef<'t>>::descendants(a0) } };
const _: () = { fn pin<'t>() { let _: fn(pengine::cib::ElementRef<'t>) -> Option<usize> = <pengine::cib::ElementRef<'t>>::position; } };
const _: () = { fn pin<'t>(value: pengine::cib::ElementRef<'t>) -> impl Clone + Copy + Send + Sync { value } };
const _: () = { fn pin<'own>(value: pengine::cib::ElementRef<'own>) -> impl std::fmt::Debug { value } };

const _: () = { fn pin<'t>(value: &pengine::cib::Escaped<'t>) { match value {
    pengine::cib::Escaped(f0) => { let _: Is<&'t str> = type_of(f0); }
} } };
const _: () = { fn pin<'t>(value: pengine::cib::Escaped<'t>) -> impl Clone + Copy + Send + Sync + std::fmt::Debug { value } };
const _: () = { fn pin<'own>(value: pengine::cib::Escaped<'own>) -> impl std::fmt::Display { value } };

const _: () = { fn pin() { let _: Is<&str> = type_of(&pengine::cib::FEATURE_SET); } };

const _: () = { fn pin(value: &pengine::cib::HealthStrategy) { match value {
    pengine::cib::HealthStrategy::None => { }
    pengine::cib::HealthStrategy::Custom => { }
    pengine::cib::HealthStrategy::OnlyGreen => { }
    pengine::cib::HealthStrategy::Progressive => { }
    pengine::cib::HealthStrategy::MigrateOnRed => { }
} } };
const _: () = { fn pin(value: pengine::cib::HealthStrategy) -> impl Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::cib::HealthWords) { match value {
    pengine::cib::HealthWords { red, yellow, green } => { let _: Is<pengine::cib::Score> = type_of(red); let _: Is<pengine::cib::Score> = type_of(yellow); let _: Is<pengine::cib::Score> = type_of(green); }
} } };
const _: () = { fn pin(value: pengine::cib::HealthWords) -> impl Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin<'a>(value: &pengine::cib::IdScope<'a>) { match value {
    pengine::cib::IdScope { cib, own } => { let _: Is<&'a pengine::Cib> = type_of(cib); let _: Is<Option<pengine::cib::ElementRef<'a>>> = type_of(own); }
} } };
const _: () = { fn pin<'a>(value: pengine::cib::IdScope<'a>) -> impl Clone + Copy + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin<'t>(value: &pengine::cib::LeadingInteger<'t>) { match value {
    pengine::cib::LeadingInteger { value, overflow, rest } => { let _: Is<i64> = type_of(value); let _: Is<bool> = type_of(overflow); let _: Is<&'t str> = type_of(rest); }
} } };
const _: () = { fn pin<'t>(value: pengine::cib::LeadingInteger<'t>) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin<'a>(value: &pengine::cib::LocationInput<'a>) { match value {
    pengine::cib::LocationInput { parameters, meta, submatches } => { let _: Is<&'a pengine::cib::NameValues> = type_of(parameters); let _: Is<&'a pengine::cib::NameValues> = type_of(meta); let _: Is<Option<&'a [String]>> = type_of(submatches); }
} } };
const _: () = { fn pin<'a>(value: pengine::cib::LocationInput<'a>) -> impl Clone + Copy + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::cib::NameValues) { match value {
    pengine::cib::NameValues { .. } => { }
} } };
const _: for<'this> fn(&'this pengine::cib::NameValues, &str) -> Option<&'this str> = <pengine::cib::NameValues>::get;
const _: fn(&pengine::cib::NameValues, &str) -> bool = <pengine::cib::NameValues>::contains_key;
const _: () = { fn pin(a0: &mut pengine::cib::NameValues, a1: impl Into<smol_str::SmolStr>, a2: impl Into<smol_str::SmolStr>) { <pengine::cib::NameValues>::insert(a0, a1, a2) } };
const _: () = { fn pin(a0: &mut pengine::cib::NameValues, a1: impl Into<smol_str::SmolStr> + std::convert::AsRef<str>, a2: impl Into<smol_str::SmolStr>) { <pengine::cib::NameValues>::insert_new(a0, a1, a2) } };
const _: fn(&mut pengine::cib::NameValues, &str) = <pengine::cib::NameValues>::remove;
const _: () = { fn pin(a0: &mut pengine::cib::NameValues, a1: impl std::ops::Fn(&str) -> bool) { <pengine::cib::NameValues>::retain(a0, a1) } };
const _: for<'this> fn(&'this pengine::cib::NameValues) -> std::slice::Iter<'this, (smol_str::SmolStr, smol_str::SmolStr)> = <pengine::cib::NameValues>::iter;
const _: () = { fn pin<'this>(a0: &'this pengine::cib::NameValues) -> impl Iterator<Item = &'this str> { <pengine::cib::NameValues>::names(a0) } };
const _: fn(&pengine::cib::NameValues) -> usize = <pengine::cib::NameValues>::len;
const _: fn(&pengine::cib::NameValues) -> bool = <pengine::cib::NameValues>::is_empty;
const _: () = { fn pin(value: pengine::cib::NameValues) -> impl Clone + Default + Send + Sync + std::fmt::Debug + std::iter::IntoIterator<Item = (smol_str::SmolStr, smol_str::SmolStr), IntoIter = std::vec::IntoIter<(smol_str::SmolStr, smol_str::SmolStr)>> { value } };
const _: () = { fn pin<N, V>(value: pengine::cib::NameValues) -> impl std::iter::Extend<(N, V)> + std::iter::FromIterator<(N, V)> where N: Into<smol_str::SmolStr>, V: Into<smol_str::SmolStr> { value } };
const _: () = { fn pin<'v>(value: &'v pengine::cib::NameValues) -> impl std::iter::IntoIterator<Item = &'v (smol_str::SmolStr, smol_str::SmolStr), IntoIter = std::slice::Iter<'v, (smol_str::SmolStr, smol_str::SmolStr)>> { value } };

const _: () = { fn pin(value: &pengine::cib::NextChange) { match value {
    pengine::cib::NextChange(f0) => { let _: Is<Option<i64>> = type_of(f0); }
} } };
const _: fn(&mut pengine::cib::NextChange, i64) = <pengine::cib::NextChange>::note;
const _: () = { fn pin(value: pengine::cib::NextChange) -> impl Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::cib::NoQuorumPolicy) { match value {
    pengine::cib::NoQuorumPolicy::Stop => { }
    pengine::cib::NoQuorumPolicy::Freeze => { }
    pengine::cib::NoQuorumPolicy::Ignore => { }
    pengine::cib::NoQuorumPolicy::Demote => { }
    pengine::cib::NoQuorumPolicy::Fence => { }
} } };
const _: () = { fn pin(value: pengine::cib::NoQuorumPolicy) -> impl Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::cib::Options) { match value {
    pengine::cib::Options { texts, no_quorum_policy, shutdown_lock, shutdown_lock_limit_ms, symmetric_cluster, maintenance_mode, start_failure_is_fatal, enable_startup_probes, fence_remote_without_quorum, fencing_enabled, fencing_action, have_watchdog, concurrent_fencing, startup_fencing, priority_fencing_delay_ms, node_pending_timeout_ms, stop_all_resources, stop_removed_resources, cancel_removed_actions, health_strategy, health_base, health_words, placement_strategy, cluster_name } => { let _: Is<pengine::cib::NameValues> = type_of(texts); let _: Is<pengine::cib::NoQuorumPolicy> = type_of(no_quorum_policy); let _: Is<bool> = type_of(shutdown_lock); let _: Is<u32> = type_of(shutdown_lock_limit_ms); let _: Is<bool> = type_of(symmetric_cluster); let _: Is<bool> = type_of(maintenance_mode); let _: Is<bool> = type_of(start_failure_is_fatal); let _: Is<bool> = type_of(enable_startup_probes); let _: Is<bool> = type_of(fence_remote_without_quorum); let _: Is<bool> = type_of(fencing_enabled); let _: Is<String> = type_of(fencing_action); let _: Is<bool> = type_of(have_watchdog); let _: Is<bool> = type_of(concurrent_fencing); let _: Is<bool> = type_of(startup_fencing); let _: Is<u32> = type_of(priority_fencing_delay_ms); let _: Is<u32> = type_of(node_pending_timeout_ms); let _: Is<bool> = type_of(stop_all_resources); let _: Is<bool> = type_of(stop_removed_resources); let _: Is<bool> = type_of(cancel_removed_actions); let _: Is<pengine::cib::HealthStrategy> = type_of(health_strategy); let _: Is<pengine::cib::Score> = type_of(health_base); let _: Is<pengine::cib::HealthWords> = type_of(health_words); let _: Is<pengine::cib::PlacementStrategy> = type_of(placement_strategy); let _: Is<Option<String>> = type_of(cluster_name); }
} } };
const _: for<'this> fn(&'this pengine::cib::Options, &str) -> &'this str = <pengine::cib::Options>::text;
const _: fn() -> pengine::cib::Options = <pengine::cib::Options>::unread;
const _: fn(&pengine::Cib, &pengine::cib::RuleInput<'_>, bool, &mut pengine::cib::NextChange) -> pengine::cib::Options = <pengine::cib::Options>::read;
const _: () = { fn pin(value: pengine::cib::Options) -> impl Clone + Default + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::cib::PlacementStrategy) { match value {
    pengine::cib::PlacementStrategy::Default => { }
    pengine::cib::PlacementStrategy::Utilization => { }
    pengine::cib::PlacementStrategy::Minimal => { }
    pengine::cib::PlacementStrategy::Balanced => { }
} } };
const _: () = { fn pin(value: pengine::cib::PlacementStrategy) -> impl Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin<'a>(value: &pengine::cib::RuleInput<'a>) { match value {
    pengine::cib::RuleInput { now, most_conditions, node, agent, operation, location } => { let _: Is<i64> = type_of(now); let _: Is<u32> = type_of(most_conditions); let _: Is<Option<&'a pengine::cib::NameValues>> = type_of(node); let _: Is<Option<pengine::cib::Agent<'a>>> = type_of(agent); let _: Is<Option<(&'a str, u32)>> = type_of(operation); let _: Is<Option<pengine::cib::LocationInput<'a>>> = type_of(location); }
} } };
const _: () = { fn pin<'a>(value: pengine::cib::RuleInput<'a>) -> impl Clone + Copy + Send + Sync + std::fmt::Debug { value } };
const _: () = { fn pin<'own>(value: pengine::cib::RuleInput<'own>) -> impl Default { value } };

const _: () = { fn pin(value: &pengine::cib::Score) { match value {
    pengine::cib::Score { .. } => { }
} } };
const _: () = { fn pin() { let _: Is<pengine::cib::Score> = type_of(&<pengine::cib::Score>::INFINITY); } };
const _: () = { fn pin() { let _: Is<pengine::cib::Score> = type_of(&<pengine::cib::Score>::MINUS_INFINITY); } };
const _: () = { fn pin() { let _: Is<pengine::cib::Score> = type_of(&<pengine::cib::Score>::ZERO); } };
const _: fn(i64) -> pengine::cib::Score = <pengine::cib::Score>::new;
const _: fn(pengine::cib::Score) -> i32 = <pengine::cib::Score>::value;
const _: () = { const fn pin(a0: pengine::cib::Score) -> i32 { <pengine::cib::Score>::value(a0) } };
const _: fn(pengine::cib::Score) -> bool = <pengine::cib::Score>::is_infinite;
const _: fn(pengine::cib::Score) -> bool = <pengine::cib::Score>::is_minus_infinite;
const _: fn(pengine::cib::Score) -> bool = <pengine::cib::Score>::is_mandatory;
const _: fn(pengine::cib::Score) -> bool = <pengine::cib::Score>::is_negative;
const _: fn(&str, pengine::cib::HealthWords) -> Option<pengine::cib::Score> = <pengine::cib::Score>::parse;
const _: () = { fn pin(value: pengine::cib::Score) -> impl Clone + Copy + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::ops::Add<Output = pengine::cib::Score> + std::ops::AddAssign + std::ops::Neg<Output = pengine::cib::Score> { value } };

const _: () = { fn pin(value: &pengine::cib::Tree) { match value {
    pengine::cib::Tree { .. } => { }
} } };
const _: fn(&mut pengine::cib::Tree, pengine::cib::ElementId, &str) = <pengine::cib::Tree>::add_comment;
const _: for<'this> fn(&'this pengine::cib::Tree, pengine::cib::ElementId) -> pengine::cib::ElementRef<'this> = <pengine::cib::Tree>::get;
const _: fn(&mut pengine::cib::Tree, &str) -> pengine::cib::ElementId = <pengine::cib::Tree>::add_root;
const _: fn(&mut pengine::cib::Tree, pengine::cib::ElementId, &str) -> pengine::cib::ElementId = <pengine::cib::Tree>::add_child;
const _: fn(&mut pengine::cib::Tree, pengine::cib::ElementId, &str, &[(&str, &str)]) -> pengine::cib::ElementId = <pengine::cib::Tree>::add_child_with;
const _: () = { fn pin<'v>(a0: &mut pengine::cib::Tree, a1: pengine::cib::ElementId, a2: &str, a3: impl Iterator<Item = (&'v str, &'v str)>) -> pengine::cib::ElementId { <pengine::cib::Tree>::add_child_new(a0, a1, a2, a3) } };
const _: fn(&mut pengine::cib::Tree, pengine::cib::ElementId, pengine::cib::ElementId) = <pengine::cib::Tree>::move_to;
const _: fn(&mut pengine::cib::Tree, pengine::cib::ElementId, pengine::cib::ElementId) = <pengine::cib::Tree>::move_before;
const _: fn(&mut pengine::cib::Tree, pengine::cib::ElementId, &str, &str) = <pengine::cib::Tree>::set;
const _: fn(&mut pengine::cib::Tree, pengine::cib::ElementId, &str) = <pengine::cib::Tree>::unset;
const _: fn(&mut pengine::cib::Tree, pengine::cib::ElementId, &str, &str) = <pengine::cib::Tree>::rename_attribute;
const _: fn(&mut pengine::cib::Tree, pengine::cib::ElementId, &str) = <pengine::cib::Tree>::rename;
const _: fn(&mut pengine::cib::Tree, pengine::cib::ElementId) = <pengine::cib::Tree>::remove;
const _: fn(&mut pengine::cib::Tree, Option<pengine::cib::ElementId>, pengine::cib::ElementRef<'_>) -> pengine::cib::ElementId = <pengine::cib::Tree>::add_copy;
const _: fn(&mut pengine::cib::Tree, pengine::cib::ElementId, pengine::cib::ElementId) -> pengine::cib::ElementId = <pengine::cib::Tree>::duplicate;
const _: () = { fn pin(value: pengine::cib::Tree) -> impl Clone + Default + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin() { let _: Is<&[pengine::cib::UnheededOption]> = type_of(&pengine::cib::UNHEEDED_OPTIONS); } };

const _: () = { fn pin(value: &pengine::cib::UnheededOption) { match value {
    pengine::cib::UnheededOption { name, instead } => { let _: Is<&'static str> = type_of(name); let _: Is<&'static str> = type_of(instead); }
} } };
const _: () = { fn pin(value: pengine::cib::UnheededOption) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: fn(&str, &str) -> std::cmp::Ordering = pengine::cib::compare_names;

const _: fn(&str, &str) -> std::cmp::Ordering = pengine::cib::compare_versions;

const _: fn(&str, Option<&[String]>) -> String = pengine::cib::expand_submatches;

const _: fn(i64) -> String = pengine::cib::format_utc;

const _: fn(&str, &str) -> bool = pengine::cib::is_instance;

const _: fn(&str) -> bool = pengine::cib::is_true;

const _: fn(&str) -> Option<pengine::cib::LeadingInteger<'_>> = pengine::cib::leading_integer;

const _: fn(u32) -> i64 = pengine::cib::ms_to_seconds;

const _: () = { fn pin() -> impl Iterator<Item = &'static str> { pengine::cib::option_names() } };

const _: fn(&str) -> Option<bool> = pengine::cib::parse_bool;

const _: fn(&str, i64) -> Option<i64> = pengine::cib::parse_epoch_seconds;

const _: fn(&str) -> Option<i64> = pengine::cib::parse_integer;

const _: fn(&str) -> Option<u32> = pengine::cib::parse_interval_ms;

const _: fn(&str) -> Option<i64> = pengine::cib::parse_time_ms;

const _: fn(&str) -> u32 = pengine::cib::parse_timeout_ms;

const _: () = { fn pin<'e>(a0: impl Iterator<Item = pengine::cib::ElementRef<'e>>, a1: &str, a2: pengine::cib::IdScope<'e>, a3: &pengine::cib::RuleInput<'_>, a4: pengine::cib::HealthWords, a5: &mut pengine::cib::NameValues, a6: &mut pengine::cib::NextChange) -> bool { pengine::cib::read_sets(a0, a1, a2, a3, a4, a5, a6) } };

const _: fn(pengine::cib::ElementRef<'_>, pengine::cib::IdScope<'_>, &pengine::cib::RuleInput<'_>, &mut pengine::cib::NextChange) -> bool = pengine::cib::rule_passes;

const _: () = { fn pin(a0: &pengine::Cib) -> impl Iterator<Item = pengine::cib::UnheededOption> { pengine::cib::unheeded_options(a0) } };

const _: () = { fn pin(a0: &mut (impl std::fmt::Write), a1: &str, a2: &str) -> std::fmt::Result { pengine::cib::write_attribute(a0, a1, a2) } };

const _: fn(pengine::cib::ElementRef<'_>) -> String = pengine::cib::write_xml;

const _: fn(&str) -> String = pengine::cib::xml_id;

use pengine::comparison as _;

const _: () = { fn pin(value: &pengine::comparison::Comparison) { match value {
    pengine::comparison::Comparison { differences, known } => { let _: Is<Vec<pengine::comparison::Difference>> = type_of(differences); let _: Is<Vec<pengine::comparison::KnownDifference>> = type_of(known); }
} } };
const _: fn(&pengine::comparison::Comparison) -> bool = <pengine::comparison::Comparison>::agrees;
const _: fn(&pengine::comparison::Comparison) -> Vec<String> = <pengine::comparison::Comparison>::to_lines;
const _: () = { fn pin(value: pengine::comparison::Comparison) -> impl Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::comparison::Difference) { match value {
    pengine::comparison::Difference::OnlyOurs { step } => { let _: Is<pengine::comparison::Step> = type_of(step); }
    pengine::comparison::Difference::OnlyTheirs { step } => { let _: Is<pengine::comparison::Step> = type_of(step); }
    pengine::comparison::Difference::Order { step, only_ours, only_theirs } => { let _: Is<pengine::comparison::Step> = type_of(step); let _: Is<Vec<pengine::comparison::Step>> = type_of(only_ours); let _: Is<Vec<pengine::comparison::Step>> = type_of(only_theirs); }
    pengine::comparison::Difference::Value { step, name, ours, theirs } => { let _: Is<Option<pengine::comparison::Step>> = type_of(step); let _: Is<String> = type_of(name); let _: Is<Option<String>> = type_of(ours); let _: Is<Option<String>> = type_of(theirs); }
} } };
const _: () = { fn pin(value: pengine::comparison::Difference) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::comparison::GraphError) { match value {
    pengine::comparison::GraphError::NotXml(f0) => { let _: Is<roxmltree::Error> = type_of(f0); }
    pengine::comparison::GraphError::NotAGraph(f0) => { let _: Is<String> = type_of(f0); }
} } };
const _: () = { fn pin(value: pengine::comparison::GraphError) -> impl Clone + Eq + From<roxmltree::Error> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin(value: &pengine::comparison::KnownDifference) { match value {
    pengine::comparison::KnownDifference::FencingHasNodeAttributes => { }
} } };
const _: () = { fn pin(value: pengine::comparison::KnownDifference) -> impl Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin(value: &pengine::comparison::Step) { match value {
    pengine::comparison::Step { action, node } => { let _: Is<String> = type_of(action); let _: Is<Option<String>> = type_of(node); }
} } };
const _: () = { fn pin(value: pengine::comparison::Step) -> impl Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug + std::fmt::Display + std::hash::Hash { value } };

const _: fn(&pengine::transition::Transition, &str) -> std::result::Result<pengine::comparison::Comparison, pengine::comparison::GraphError> = pengine::comparison::compare;

use pengine::convert as _;

const _: () = { fn pin(value: &pengine::convert::Advice) { match value {
    pengine::convert::Advice::NotNeeded { name } => { let _: Is<String> = type_of(name); }
    pengine::convert::Advice::Keepalive => { }
    pengine::convert::Advice::MulticastGroup { group } => { let _: Is<String> = type_of(group); }
    pengine::convert::Advice::NewKey => { }
    pengine::convert::Advice::Status => { }
    pengine::convert::Advice::UnusedPing => { }
    pengine::convert::Advice::Copy { name } => { let _: Is<String> = type_of(name); }
    pengine::convert::Advice::Exclusive => { }
    pengine::convert::Advice::GuessedAddresses => { }
    pengine::convert::Advice::HeartbeatScript { name } => { let _: Is<String> = type_of(name); }
    pengine::convert::Advice::IgnoredByHeartbeat { switch_line } => { let _: Is<u32> = type_of(switch_line); }
    pengine::convert::Advice::IncompleteAddresses => { }
    pengine::convert::Advice::InitScript { name } => { let _: Is<String> = type_of(name); }
    pengine::convert::Advice::MachineFile { file } => { let _: Is<String> = type_of(file); }
    pengine::convert::Advice::NfsExport => { }
    pengine::convert::Advice::NoFailback => { }
    pengine::convert::Advice::NoFencing => { }
    pengine::convert::Advice::Outlets { agent } => { let _: Is<String> = type_of(agent); }
    pengine::convert::Advice::Samba => { }
    pengine::convert::Advice::SharedFilesystem => { }
    pengine::convert::Advice::Upgrade { text } => { let _: Is<String> = type_of(text); }
    pengine::convert::Advice::VolumeGroupMode => { }
    pengine::convert::Advice::DebugFile => { }
    pengine::convert::Advice::DrbdOutdater => { }
    pengine::convert::Advice::DrbdWithoutName => { }
    pengine::convert::Advice::FenceFile { plugin, file } => { let _: Is<String> = type_of(plugin); let _: Is<String> = type_of(file); }
    pengine::convert::Advice::FenceParameter { agent, name } => { let _: Is<String> = type_of(agent); let _: Is<String> = type_of(name); }
    pengine::convert::Advice::FencePlugin { plugin } => { let _: Is<String> = type_of(plugin); }
    pengine::convert::Advice::Logging { facility } => { let _: Is<String> = type_of(facility); }
    pengine::convert::Advice::ManualFencing => { }
    pengine::convert::Advice::MissingParameters { agent, parameters } => { let _: Is<String> = type_of(agent); let _: Is<Vec<String>> = type_of(parameters); }
    pengine::convert::Advice::NoHaCf => { }
    pengine::convert::Advice::NodeAttributes { node, attributes } => { let _: Is<String> = type_of(node); let _: Is<Vec<String>> = type_of(attributes); }
    pengine::convert::Advice::NoSuchParameters { agent, names } => { let _: Is<String> = type_of(agent); let _: Is<Vec<String>> = type_of(names); }
    pengine::convert::Advice::OtherFileCounts { other } => { let _: Is<String> = type_of(other); }
    pengine::convert::Advice::Program { path } => { let _: Is<String> = type_of(path); }
    pengine::convert::Advice::QuorumDisk => { }
    pengine::convert::Advice::ScriptPath { path } => { let _: Is<String> = type_of(path); }
    pengine::convert::Advice::SecondLink { device } => { let _: Is<String> = type_of(device); }
    pengine::convert::Advice::SerialLink => { }
    pengine::convert::Advice::TestFencing { plugin } => { let _: Is<String> = type_of(plugin); }
    pengine::convert::Advice::UnknownMeta { name } => { let _: Is<String> = type_of(name); }
    pengine::convert::Advice::UnknownOption { name } => { let _: Is<String> = type_of(name); }
    pengine::convert::Advice::UnknownResource { kind } => { let _: Is<String> = type_of(kind); }
    pengine::convert::Advice::UnusedResource { name } => { let _: Is<String> = type_of(name); }
    pengine::convert::Advice::Warntime => { }
    pengine::convert::Advice::Watchdog { device } => { let _: Is<String> = type_of(device); }
    pengine::convert::Advice::EmptyService { name } => { let _: Is<String> = type_of(name); }
    pengine::convert::Advice::NoAddress { text } => { let _: Is<String> = type_of(text); }
    pengine::convert::Advice::NoNetmask { text } => { let _: Is<String> = type_of(text); }
    pengine::convert::Advice::NoNodeInLine { word } => { let _: Is<String> = type_of(word); }
    pengine::convert::Advice::NoPort { text } => { let _: Is<String> = type_of(text); }
    pengine::convert::Advice::NoSwitch { name, text } => { let _: Is<String> = type_of(name); let _: Is<String> = type_of(text); }
    pengine::convert::Advice::NoTime { name, text } => { let _: Is<String> = type_of(name); let _: Is<String> = type_of(text); }
    pengine::convert::Advice::NoValue { name } => { let _: Is<String> = type_of(name); }
    pengine::convert::Advice::OtherNodeName { name, known } => { let _: Is<String> = type_of(name); let _: Is<Option<String>> = type_of(known); }
    pengine::convert::Advice::TooManyArguments { script, rest } => { let _: Is<String> = type_of(script); let _: Is<String> = type_of(rest); }
    pengine::convert::Advice::UnknownDirective { name, similar } => { let _: Is<String> = type_of(name); let _: Is<Option<String>> = type_of(similar); }
    pengine::convert::Advice::UnknownDomain { name } => { let _: Is<String> = type_of(name); }
    pengine::convert::Advice::UnknownElement { name, similar } => { let _: Is<String> = type_of(name); let _: Is<Option<String>> = type_of(similar); }
    pengine::convert::Advice::UnknownFenceDevice { name } => { let _: Is<String> = type_of(name); }
    pengine::convert::Advice::UnknownReference { kind, name } => { let _: Is<String> = type_of(kind); let _: Is<String> = type_of(name); }
    _ => {}
} } };
const _: fn(&pengine::convert::Advice) -> pengine::convert::NoteKind = <pengine::convert::Advice>::kind;
const _: () = { fn pin(value: pengine::convert::Advice) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin<'a>(value: &pengine::convert::Advised<'a>) -> Is<&'a (dyn std::ops::Fn(&str) -> Option<pengine::convert::Monitor>)> { type_of(value) } };

const _: () = { fn pin(value: &pengine::convert::Conversion) { match value {
    pengine::convert::Conversion { configuration, corosync, notes } => { let _: Is<String> = type_of(configuration); let _: Is<Option<pengine::convert::Corosync>> = type_of(corosync); let _: Is<Vec<pengine::convert::Note>> = type_of(notes); }
} } };
const _: () = { fn pin(value: pengine::convert::Conversion) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::convert::ConvertError) { match value {
    pengine::convert::ConvertError::Unknown { file } => { let _: Is<String> = type_of(file); }
    pengine::convert::ConvertError::NotXml { file, line, message } => { let _: Is<String> = type_of(file); let _: Is<u32> = type_of(line); let _: Is<String> = type_of(message); }
    pengine::convert::ConvertError::NotOld { file, schema } => { let _: Is<String> = type_of(file); let _: Is<String> = type_of(schema); }
    pengine::convert::ConvertError::Different { first, second } => { let _: Is<String> = type_of(first); let _: Is<String> = type_of(second); }
} } };
const _: () = { fn pin(value: pengine::convert::ConvertError) -> impl Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin(value: &pengine::convert::Corosync) { match value {
    pengine::convert::Corosync { cluster_name, nodes, token_ms, port, logging } => { let _: Is<Option<String>> = type_of(cluster_name); let _: Is<Vec<pengine::convert::CorosyncNode>> = type_of(nodes); let _: Is<Option<u32>> = type_of(token_ms); let _: Is<Option<u16>> = type_of(port); let _: Is<pengine::convert::Logging> = type_of(logging); }
} } };
const _: () = { fn pin(value: pengine::convert::Corosync) -> impl Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::convert::CorosyncNode) { match value {
    pengine::convert::CorosyncNode { name, addresses, id, votes } => { let _: Is<String> = type_of(name); let _: Is<Vec<String>> = type_of(addresses); let _: Is<Option<u32>> = type_of(id); let _: Is<Option<u32>> = type_of(votes); }
} } };
const _: () = { fn pin(value: pengine::convert::CorosyncNode) -> impl Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin<'a>(value: &pengine::convert::InputFile<'a>) { match value {
    pengine::convert::InputFile { name, text } => { let _: Is<&'a str> = type_of(name); let _: Is<&'a str> = type_of(text); }
} } };
const _: () = { fn pin<'a>(value: pengine::convert::InputFile<'a>) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::convert::Logging) { match value {
    pengine::convert::Logging { file, facility, is_without_syslog, is_debug } => { let _: Is<Option<String>> = type_of(file); let _: Is<Option<String>> = type_of(facility); let _: Is<bool> = type_of(is_without_syslog); let _: Is<bool> = type_of(is_debug); }
} } };
const _: () = { fn pin(value: pengine::convert::Logging) -> impl Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::convert::Monitor) { match value {
    pengine::convert::Monitor { interval, timeout } => { let _: Is<u32> = type_of(interval); let _: Is<u32> = type_of(timeout); }
} } };
const _: () = { fn pin(value: pengine::convert::Monitor) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::convert::Note) { match value {
    pengine::convert::Note { file, line, advice } => { let _: Is<String> = type_of(file); let _: Is<Option<u32>> = type_of(line); let _: Is<pengine::convert::Advice> = type_of(advice); }
} } };
const _: fn(&pengine::convert::Note) -> pengine::convert::NoteKind = <pengine::convert::Note>::kind;
const _: () = { fn pin(value: pengine::convert::Note) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin(value: &pengine::convert::NoteKind) { match value {
    pengine::convert::NoteKind::NotNeeded => { }
    pengine::convert::NoteKind::Check => { }
    pengine::convert::NoteKind::NotConverted => { }
    pengine::convert::NoteKind::Mistake => { }
} } };
const _: () = { fn pin(value: pengine::convert::NoteKind) -> impl Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::fmt::Display { value } };

const _: fn(&[pengine::convert::InputFile<'_>], pengine::convert::Advised<'_>) -> std::result::Result<pengine::convert::Conversion, pengine::convert::ConvertError> = pengine::convert::convert;

use pengine::crm_language as _;

const _: () = { fn pin(value: &pengine::crm_language::ChangeKind) { match value {
    pengine::crm_language::ChangeKind::Added => { }
    pengine::crm_language::ChangeKind::Removed => { }
    pengine::crm_language::ChangeKind::Changed => { }
} } };
const _: () = { fn pin(value: pengine::crm_language::ChangeKind) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::crm_language::Choice) { match value {
    pengine::crm_language::Choice::Role => { }
    pengine::crm_language::Choice::Action => { }
    pengine::crm_language::Choice::OrderKind => { }
    pengine::crm_language::Choice::LossPolicy => { }
    pengine::crm_language::Choice::NodeType => { }
    pengine::crm_language::Choice::Comparison => { }
    pengine::crm_language::Choice::DateComparison => { }
    pengine::crm_language::Choice::DatePart => { }
    pengine::crm_language::Choice::SetAttribute => { }
    pengine::crm_language::Choice::Boolean => { }
    pengine::crm_language::Choice::Right => { }
    pengine::crm_language::Choice::Container => { }
    pengine::crm_language::Choice::Class => { }
    pengine::crm_language::Choice::EventKind => { }
} } };
const _: () = { fn pin(value: pengine::crm_language::Choice) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin(value: &pengine::crm_language::CommandChange) { match value {
    pengine::crm_language::CommandChange { element, kind, removed, added } => { let _: Is<String> = type_of(element); let _: Is<pengine::crm_language::ChangeKind> = type_of(kind); let _: Is<Vec<String>> = type_of(removed); let _: Is<Vec<String>> = type_of(added); }
} } };
const _: () = { fn pin(value: pengine::crm_language::CommandChange) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::crm_language::Dialect) { match value {
    pengine::crm_language::Dialect::Crmsh4 => { }
    pengine::crm_language::Dialect::Crmsh5 => { }
} } };
const _: fn(&str) -> pengine::crm_language::Dialect = <pengine::crm_language::Dialect>::of_schema;
const _: () = { fn pin(value: pengine::crm_language::Dialect) -> impl Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::crm_language::EditError) { match value {
    pengine::crm_language::EditError::Unknown { id, nearest } => { let _: Is<String> = type_of(id); let _: Is<Option<String>> = type_of(nearest); }
    pengine::crm_language::EditError::Exists { id } => { let _: Is<String> = type_of(id); }
    pengine::crm_language::EditError::InvalidId { id } => { let _: Is<String> = type_of(id); }
    pengine::crm_language::EditError::NoPath { path } => { let _: Is<String> = type_of(path); }
    pengine::crm_language::EditError::NoAttributes { id } => { let _: Is<String> = type_of(id); }
    pengine::crm_language::EditError::UnknownAttribute { id, name, known } => { let _: Is<String> = type_of(id); let _: Is<String> = type_of(name); let _: Is<Vec<&'static str>> = type_of(known); }
    pengine::crm_language::EditError::NoOperation { id, operation } => { let _: Is<String> = type_of(id); let _: Is<String> = type_of(operation); }
    pengine::crm_language::EditError::SeveralOperations { id, operation, count } => { let _: Is<String> = type_of(id); let _: Is<String> = type_of(operation); let _: Is<usize> = type_of(count); }
    pengine::crm_language::EditError::Inner { id, owner } => { let _: Is<String> = type_of(id); let _: Is<String> = type_of(owner); }
    pengine::crm_language::EditError::NodeName => { }
} } };
const _: () = { fn pin(value: pengine::crm_language::EditError) -> impl Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin(value: &pengine::crm_language::ErrorKind) { match value {
    pengine::crm_language::ErrorKind::Syntax => { }
    pengine::crm_language::ErrorKind::Id => { }
    pengine::crm_language::ErrorKind::Duplicate => { }
    pengine::crm_language::ErrorKind::Reference => { }
    pengine::crm_language::ErrorKind::Conflict => { }
    pengine::crm_language::ErrorKind::Schema => { }
    pengine::crm_language::ErrorKind::Warning => { }
} } };
const _: () = { fn pin(value: pengine::crm_language::ErrorKind) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::crm_language::Expected) { match value {
    pengine::crm_language::Expected::Id => { }
    pengine::crm_language::Expected::AgentType => { }
    pengine::crm_language::Expected::Resource => { }
    pengine::crm_language::Expected::Resources => { }
    pengine::crm_language::Expected::Operation => { }
    pengine::crm_language::Expected::Score => { }
    pengine::crm_language::Expected::NodeOrRule => { }
    pengine::crm_language::Expected::Node => { }
    pengine::crm_language::Expected::Interval => { }
    pengine::crm_language::Expected::Test => { }
    pengine::crm_language::Expected::Value => { }
    pengine::crm_language::Expected::Ticket => { }
    pengine::crm_language::Expected::Property => { }
    pengine::crm_language::Expected::Device => { }
    pengine::crm_language::Expected::Role => { }
    pengine::crm_language::Expected::Right => { }
    pengine::crm_language::Expected::Path => { }
    pengine::crm_language::Expected::Receiver => { }
    pengine::crm_language::Expected::Container => { }
    pengine::crm_language::Expected::Element => { }
} } };
const _: () = { fn pin(value: pengine::crm_language::Expected) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin(value: &pengine::crm_language::LanguageError) { match value {
    pengine::crm_language::LanguageError { problem, line, column, span, command_line } => { let _: Is<pengine::crm_language::Problem> = type_of(problem); let _: Is<u32> = type_of(line); let _: Is<u32> = type_of(column); let _: Is<std::ops::Range<usize>> = type_of(span); let _: Is<u32> = type_of(command_line); }
} } };
const _: () = { fn pin(value: pengine::crm_language::LanguageError) -> impl Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin(value: &pengine::crm_language::LoadMode) { match value {
    pengine::crm_language::LoadMode::Add => { }
    pengine::crm_language::LoadMode::Update => { }
    pengine::crm_language::LoadMode::Push => { }
    pengine::crm_language::LoadMode::Replace => { }
} } };
const _: () = { fn pin(value: pengine::crm_language::LoadMode) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin<'l>(value: &pengine::crm_language::LoadOptions<'l>) { match value {
    pengine::crm_language::LoadOptions { mode, replaces_options, dialect, provider } => { let _: Is<pengine::crm_language::LoadMode> = type_of(mode); let _: Is<bool> = type_of(replaces_options); let _: Is<Option<pengine::crm_language::Dialect>> = type_of(dialect); let _: Is<&'l (dyn std::ops::Fn(&str) -> Option<String>)> = type_of(provider); }
} } };
const _: () = { fn pin<'own>() { let _: fn(pengine::crm_language::LoadMode) -> pengine::crm_language::LoadOptions<'own> = <pengine::crm_language::LoadOptions<'own>>::new; } };
const _: () = { fn pin<'l>(value: pengine::crm_language::LoadOptions<'l>) -> impl Clone + Copy { value } };
const _: () = { fn pin<'own>(value: pengine::crm_language::LoadOptions<'own>) -> impl std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::crm_language::Problem) { match value {
    pengine::crm_language::Problem::OpenQuote { mark } => { let _: Is<char> = type_of(mark); }
    pengine::crm_language::Problem::UnknownCommand { word, nearest } => { let _: Is<String> = type_of(word); let _: Is<Option<String>> = type_of(nearest); }
    pengine::crm_language::Problem::ShellCommand { word } => { let _: Is<String> = type_of(word); }
    pengine::crm_language::Problem::Missing(f0) => { let _: Is<pengine::crm_language::Expected> = type_of(f0); }
    pengine::crm_language::Problem::UnexpectedWord { word, nearest } => { let _: Is<String> = type_of(word); let _: Is<Option<String>> = type_of(nearest); }
    pengine::crm_language::Problem::NoSuchChoice { choice, word, known } => { let _: Is<pengine::crm_language::Choice> = type_of(choice); let _: Is<String> = type_of(word); let _: Is<Vec<&'static str>> = type_of(known); }
    pengine::crm_language::Problem::BlankBesideEquals { word } => { let _: Is<String> = type_of(word); }
    pengine::crm_language::Problem::InvalidType { word } => { let _: Is<String> = type_of(word); }
    pengine::crm_language::Problem::BlankInValue { value } => { let _: Is<String> = type_of(value); }
    pengine::crm_language::Problem::MissingColon { word } => { let _: Is<String> = type_of(word); }
    pengine::crm_language::Problem::MissingBackslash { word } => { let _: Is<String> = type_of(word); }
    pengine::crm_language::Problem::NoOptionValue { name } => { let _: Is<String> = type_of(name); }
    pengine::crm_language::Problem::UnknownOperation { name, nearest } => { let _: Is<String> = type_of(name); let _: Is<Option<String>> = type_of(nearest); }
    pengine::crm_language::Problem::CommentBehindCommand => { }
    pengine::crm_language::Problem::MixedRule => { }
    pengine::crm_language::Problem::IncompleteDateRange => { }
    pengine::crm_language::Problem::NotLast { word } => { let _: Is<String> = type_of(word); }
    pengine::crm_language::Problem::LateOperationAttribute { name } => { let _: Is<String> = type_of(name); }
    pengine::crm_language::Problem::NoInterval { operation } => { let _: Is<String> = type_of(operation); }
    pengine::crm_language::Problem::NestedSet => { }
    pengine::crm_language::Problem::EmptySet => { }
    pengine::crm_language::Problem::OpenBracket(f0) => { let _: Is<char> = type_of(f0); }
    pengine::crm_language::Problem::WrongBracket { open, close } => { let _: Is<char> = type_of(open); let _: Is<char> = type_of(close); }
    pengine::crm_language::Problem::StrayBracket { close } => { let _: Is<char> = type_of(close); }
    pengine::crm_language::Problem::AttributeWithoutType => { }
    pengine::crm_language::Problem::DashesInComment => { }
    pengine::crm_language::Problem::NotXml { message } => { let _: Is<String> = type_of(message); }
    pengine::crm_language::Problem::UnknownElement { name } => { let _: Is<String> = type_of(name); }
    pengine::crm_language::Problem::InvalidId { id } => { let _: Is<String> = type_of(id); }
    pengine::crm_language::Problem::Duplicate { id, first_line } => { let _: Is<String> = type_of(id); let _: Is<u32> = type_of(first_line); }
    pengine::crm_language::Problem::Exists { id } => { let _: Is<String> = type_of(id); }
    pengine::crm_language::Problem::DuplicateMember { id } => { let _: Is<String> = type_of(id); }
    pengine::crm_language::Problem::UnknownResource { id, nearest } => { let _: Is<String> = type_of(id); let _: Is<Option<String>> = type_of(nearest); }
    pengine::crm_language::Problem::UnknownTemplate { id, nearest } => { let _: Is<String> = type_of(id); let _: Is<Option<String>> = type_of(nearest); }
    pengine::crm_language::Problem::UnknownReference { id } => { let _: Is<String> = type_of(id); }
    pengine::crm_language::Problem::InOtherContainer { id, container } => { let _: Is<String> = type_of(id); let _: Is<String> = type_of(container); }
    pengine::crm_language::Problem::NotContainable { id, container } => { let _: Is<String> = type_of(id); let _: Is<&'static str> = type_of(container); }
    pengine::crm_language::Problem::DuplicateOperation { resource, operation } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(operation); }
    pengine::crm_language::Problem::IdInUse { id } => { let _: Is<String> = type_of(id); }
    pengine::crm_language::Problem::UnusableName { name, id } => { let _: Is<String> = type_of(name); let _: Is<String> = type_of(id); }
    pengine::crm_language::Problem::UnknownAttribute { element, attribute } => { let _: Is<String> = type_of(element); let _: Is<String> = type_of(attribute); }
    pengine::crm_language::Problem::InvalidValue { attribute, value, known } => { let _: Is<String> = type_of(attribute); let _: Is<String> = type_of(value); let _: Is<Vec<&'static str>> = type_of(known); }
    pengine::crm_language::Problem::InvalidScore { score } => { let _: Is<String> = type_of(score); }
    pengine::crm_language::Problem::HiddenPassword => { }
    pengine::crm_language::Problem::ScatteredOperations => { }
    pengine::crm_language::Problem::EmptyContainer => { }
    pengine::crm_language::Problem::OldUser => { }
    pengine::crm_language::Problem::SuspiciousName { word, keyword } => { let _: Is<String> = type_of(word); let _: Is<String> = type_of(keyword); }
    pengine::crm_language::Problem::LateDescription => { }
    pengine::crm_language::Problem::UnknownNode { name, nearest } => { let _: Is<String> = type_of(name); let _: Is<Option<String>> = type_of(nearest); }
    pengine::crm_language::Problem::TypographicQuotes => { }
    pengine::crm_language::Problem::MonitorOnce => { }
    pengine::crm_language::Problem::MetaAmongParameters { name } => { let _: Is<String> = type_of(name); }
    _ => {}
} } };
const _: fn(&pengine::crm_language::Problem) -> pengine::crm_language::ErrorKind = <pengine::crm_language::Problem>::kind;
const _: () = { fn pin(value: pengine::crm_language::Problem) -> impl Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin<'w>(value: &pengine::crm_language::WriteOptions<'w>) { match value {
    pengine::crm_language::WriteOptions { ids, hides_passwords, dialect } => { let _: Is<Option<&'w [String]>> = type_of(ids); let _: Is<bool> = type_of(hides_passwords); let _: Is<Option<pengine::crm_language::Dialect>> = type_of(dialect); }
} } };
const _: () = { fn pin<'w>(value: pengine::crm_language::WriteOptions<'w>) -> impl Clone + Default + Send + Sync + std::fmt::Debug { value } };

const _: fn(&pengine::cib::EditableCib, &pengine::cib::EditableCib) -> Vec<pengine::crm_language::CommandChange> = pengine::crm_language::difference;

const _: () = { fn pin<'c>(a0: &'c pengine::cib::EditableCib, a1: &str) -> Option<pengine::cib::ElementRef<'c>> { pengine::crm_language::element(a0, a1) } };

const _: fn(&str) -> bool = pengine::crm_language::is_language;

const _: fn(&mut pengine::cib::EditableCib, &str, &pengine::crm_language::LoadOptions<'_>) -> std::result::Result<Vec<pengine::crm_language::LanguageError>, Vec<pengine::crm_language::LanguageError>> = pengine::crm_language::load;

const _: fn(&str) -> std::result::Result<(pengine::cib::EditableCib, Vec<pengine::crm_language::LanguageError>), Vec<pengine::crm_language::LanguageError>> = pengine::crm_language::parse;

const _: fn(&mut pengine::cib::EditableCib) = pengine::crm_language::put_nodes_online;

const _: fn(&str) -> String = pengine::crm_language::quote_word;

const _: fn(&mut pengine::cib::EditableCib, &[String]) -> std::result::Result<Vec<String>, pengine::crm_language::EditError> = pengine::crm_language::remove;

const _: fn(&mut pengine::cib::EditableCib, &str, &str) -> std::result::Result<(), pengine::crm_language::EditError> = pengine::crm_language::rename;

const _: fn(&mut pengine::cib::EditableCib, &str, Option<&str>) -> std::result::Result<(), pengine::crm_language::EditError> = pengine::crm_language::set_value;

const _: fn(&pengine::cib::EditableCib, &str) -> std::result::Result<Option<String>, pengine::crm_language::EditError> = pengine::crm_language::value;

const _: fn(&pengine::cib::EditableCib, &pengine::crm_language::WriteOptions<'_>) -> String = pengine::crm_language::write;

use pengine::crm_mon as _;

const _: () = { fn pin(value: &pengine::crm_mon::CrmMon) { match value {
    pengine::crm_mon::CrmMon { .. } => { }
} } };
const _: () = { fn pin(value: pengine::crm_mon::CrmMon) -> impl Clone + Send + Sync + clap::Args + clap::CommandFactory + clap::FromArgMatches + clap::Parser + pengine_monitor::Monitor<View = pengine::report::monitor::View> + std::fmt::Debug { value } };

use pengine::explain as _;

const _: () = { fn pin(value: &pengine::explain::ActionExplanation) { match value {
    pengine::explain::ActionExplanation { action, node, verdict, causes, placement, waits_for, before } => { let _: Is<String> = type_of(action); let _: Is<Option<String>> = type_of(node); let _: Is<pengine::explain::Verdict> = type_of(verdict); let _: Is<Vec<pengine::explain::ActionLink>> = type_of(causes); let _: Is<Vec<pengine::explain::PlacementLink>> = type_of(placement); let _: Is<Vec<String>> = type_of(waits_for); let _: Is<Vec<String>> = type_of(before); }
} } };
const _: () = { fn pin(value: pengine::explain::ActionExplanation) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::ActionLink) { match value {
    pengine::explain::ActionLink { action, node, verdict, reason } => { let _: Is<String> = type_of(action); let _: Is<Option<String>> = type_of(node); let _: Is<pengine::explain::Verdict> = type_of(verdict); let _: Is<pengine::explain::ActionReason> = type_of(reason); }
} } };
const _: () = { fn pin(value: pengine::explain::ActionLink) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::ActionNote) { match value {
    pengine::explain::ActionNote { action, node } => { let _: Is<String> = type_of(action); let _: Is<Option<String>> = type_of(node); }
} } };
const _: () = { fn pin(value: pengine::explain::ActionNote) -> impl Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::ActionReason) { match value {
    pengine::explain::ActionReason::Plan { reason } => { let _: Is<pengine::report::document::ReasonNote> = type_of(reason); }
    pengine::explain::ActionReason::NotThere => { }
    pengine::explain::ActionReason::Leaves { to } => { let _: Is<String> = type_of(to); }
    pengine::explain::ActionReason::Stops => { }
    pengine::explain::ActionReason::Failed => { }
    pengine::explain::ActionReason::Role { next } => { let _: Is<pengine::report::document::Role> = type_of(next); }
    pengine::explain::ActionReason::Restart => { }
    pengine::explain::ActionReason::MultiplyActive => { }
    pengine::explain::ActionReason::AgentChanged => { }
    pengine::explain::ActionReason::StartUnderWay => { }
    pengine::explain::ActionReason::ContentFailed { resource } => { let _: Is<String> = type_of(resource); }
    pengine::explain::ActionReason::StandsFor { action } => { let _: Is<String> = type_of(action); }
    pengine::explain::ActionReason::NoNode => { }
    pengine::explain::ActionReason::Condition { condition } => { let _: Is<pengine::explain::NodeCondition> = type_of(condition); }
    pengine::explain::ActionReason::Unmanaged => { }
    pengine::explain::ActionReason::Behind { action } => { let _: Is<String> = type_of(action); }
    pengine::explain::ActionReason::TooFew { needed } => { let _: Is<u32> = type_of(needed); }
    pengine::explain::ActionReason::AlreadySo => { }
    pengine::explain::ActionReason::Unspoken => { }
} } };
const _: () = { fn pin(value: pengine::explain::ActionReason) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::ActionReport) { match value {
    pengine::explain::ActionReport { format, action, found, absent } => { let _: Is<u32> = type_of(format); let _: Is<String> = type_of(action); let _: Is<Vec<pengine::explain::ActionExplanation>> = type_of(found); let _: Is<Option<pengine::explain::Part>> = type_of(absent); }
} } };
const _: fn(&pengine::explain::ActionReport) -> String = <pengine::explain::ActionReport>::to_text;
const _: fn(&pengine::explain::ActionReport) -> serde_json::Result<String> = <pengine::explain::ActionReport>::to_json;
const _: () = { fn pin(value: pengine::explain::ActionReport) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::Answer) { match value {
    pengine::explain::Answer { cause, path, remedies, .. } => { let _: Is<pengine::explain::MainCause> = type_of(cause); let _: Is<Vec<pengine::explain::Dependency>> = type_of(path); let _: Is<Vec<pengine::explain::Remedy>> = type_of(remedies); }
} } };
const _: fn(&pengine::explain::Answer) -> String = <pengine::explain::Answer>::sentence;
const _: fn(&pengine::explain::Answer) -> Vec<String> = <pengine::explain::Answer>::details;
const _: () = { fn pin(value: pengine::explain::Answer) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::AssignStep) { match value {
    pengine::explain::AssignStep::Primitive => { }
    pengine::explain::AssignStep::Group => { }
    pengine::explain::AssignStep::Clone => { }
    pengine::explain::AssignStep::Bundle => { }
} } };
const _: () = { fn pin(value: pengine::explain::AssignStep) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::AttributeTest) { match value {
    pengine::explain::AttributeTest { attribute, operation, value, actual, .. } => { let _: Is<String> = type_of(attribute); let _: Is<String> = type_of(operation); let _: Is<Option<String>> = type_of(value); let _: Is<Option<String>> = type_of(actual); }
} } };
const _: () = { fn pin(value: pengine::explain::AttributeTest) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::Bond) { match value {
    pengine::explain::Bond::Group { id } => { let _: Is<String> = type_of(id); }
    pengine::explain::Bond::Colocation { id, role } => { let _: Is<String> = type_of(id); let _: Is<Option<pengine::report::document::Role>> = type_of(role); }
    pengine::explain::Bond::Order => { }
    _ => {}
} } };
const _: () = { fn pin(value: pengine::explain::Bond) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::CauseKind) { match value {
    pengine::explain::CauseKind::Node => { }
    pengine::explain::CauseKind::BundleNode => { }
    pengine::explain::CauseKind::Unmanaged => { }
    pengine::explain::CauseKind::MultiplyActive => { }
    pengine::explain::CauseKind::FailedStop => { }
    pengine::explain::CauseKind::Failure => { }
    pengine::explain::CauseKind::HardError => { }
    pengine::explain::CauseKind::FatalError => { }
    pengine::explain::CauseKind::MaskedProbe => { }
    pengine::explain::CauseKind::Removed => { }
    pengine::explain::CauseKind::Ticket => { }
    pengine::explain::CauseKind::ShutdownLock => { }
    pengine::explain::CauseKind::Location => { }
    pengine::explain::CauseKind::Health => { }
    pengine::explain::CauseKind::Stickiness => { }
    pengine::explain::CauseKind::Failures => { }
    pengine::explain::CauseKind::ExclusiveDiscovery => { }
    pengine::explain::CauseKind::NestedRemote => { }
    pengine::explain::CauseKind::TargetRole => { }
    pengine::explain::CauseKind::Utilization => { }
    pengine::explain::CauseKind::Colocation => { }
    pengine::explain::CauseKind::Instances => { }
    pengine::explain::CauseKind::Promotion => { }
} } };
const _: () = { fn pin(value: pengine::explain::CauseKind) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::Change) { match value {
    pengine::explain::Change::Prefer { resource, node, score } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); let _: Is<pengine::cib::Score> = type_of(score); }
    pengine::explain::Change::Cleanup { resource, node } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); }
    pengine::explain::Change::LeaveStandby { node } => { let _: Is<String> = type_of(node); }
    pengine::explain::Change::LeaveMaintenance { node } => { let _: Is<String> = type_of(node); }
    pengine::explain::Change::Recover { node } => { let _: Is<String> = type_of(node); }
    pengine::explain::Change::Enlarge { node, attribute, by } => { let _: Is<String> = type_of(node); let _: Is<String> = type_of(attribute); let _: Is<i64> = type_of(by); }
    pengine::explain::Change::Online { node } => { let _: Is<String> = type_of(node); }
    pengine::explain::Change::Manage { resource } => { let _: Is<String> = type_of(resource); }
    pengine::explain::Change::Start { resource } => { let _: Is<String> = type_of(resource); }
    pengine::explain::Change::Grant { ticket } => { let _: Is<String> = type_of(ticket); }
    pengine::explain::Change::Quorum => { }
    pengine::explain::Change::Remove { constraint } => { let _: Is<String> = type_of(constraint); }
} } };
const _: () = { fn pin(value: pengine::explain::Change) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::ChangeNote) { match value {
    pengine::explain::ChangeNote { change, assigned_to } => { let _: Is<pengine::explain::Change> = type_of(change); let _: Is<String> = type_of(assigned_to); }
} } };
const _: () = { fn pin(value: pengine::explain::ChangeNote) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::ClusterDifference) { match value {
    pengine::explain::ClusterDifference { format, nodes, resources, only_first, only_second } => { let _: Is<u32> = type_of(format); let _: Is<Vec<pengine::explain::NodeDifference>> = type_of(nodes); let _: Is<Vec<pengine::explain::ResourceDifference>> = type_of(resources); let _: Is<Vec<pengine::explain::ActionNote>> = type_of(only_first); let _: Is<Vec<pengine::explain::ActionNote>> = type_of(only_second); }
} } };
const _: fn(&pengine::explain::ClusterDifference) -> String = <pengine::explain::ClusterDifference>::to_text;
const _: fn(&pengine::explain::ClusterDifference) -> serde_json::Result<String> = <pengine::explain::ClusterDifference>::to_json;
const _: () = { fn pin(value: pengine::explain::ClusterDifference) -> impl Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::Companion) { match value {
    pengine::explain::Companion { part, constraint, .. } => { let _: Is<pengine::explain::Part> = type_of(part); let _: Is<String> = type_of(constraint); }
} } };
const _: () = { fn pin(value: pengine::explain::Companion) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::Condition) { match value {
    pengine::explain::Condition::Mended => { }
    pengine::explain::Condition::TestCluster => { }
    pengine::explain::Condition::GoodData => { }
    pengine::explain::Condition::TicketIsFree => { }
    pengine::explain::Condition::NotNeeded => { }
    pengine::explain::Condition::NodeStaysAway => { }
    _ => {}
} } };
const _: () = { fn pin(value: pengine::explain::Condition) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::ContributionNote) { match value {
    pengine::explain::ContributionNote { cause, id, score, resource, relation } => { let _: Is<pengine::explain::CauseKind> = type_of(cause); let _: Is<Option<String>> = type_of(id); let _: Is<pengine::cib::Score> = type_of(score); let _: Is<Option<String>> = type_of(resource); let _: Is<Option<pengine::explain::Relation>> = type_of(relation); }
} } };
const _: fn(&pengine::explain::ContributionNote) -> bool = <pengine::explain::ContributionNote>::is_ban;
const _: () = { fn pin(value: pengine::explain::ContributionNote) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::Dependency) { match value {
    pengine::explain::Dependency { resource, on, by, .. } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(on); let _: Is<pengine::explain::Bond> = type_of(by); }
} } };
const _: () = { fn pin(value: pengine::explain::Dependency) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::Diagnosis) { match value {
    pengine::explain::Diagnosis { explanation, answer, companions, later, hints, .. } => { let _: Is<pengine::explain::Explanation> = type_of(explanation); let _: Is<Option<pengine::explain::Answer>> = type_of(answer); let _: Is<Vec<pengine::explain::Companion>> = type_of(companions); let _: Is<Vec<pengine::explain::LaterAction>> = type_of(later); let _: Is<Vec<pengine::explain::Hint>> = type_of(hints); }
} } };
const _: fn(&pengine::explain::Diagnosis) -> String = <pengine::explain::Diagnosis>::to_text;
const _: fn(&pengine::explain::Diagnosis) -> serde_json::Result<String> = <pengine::explain::Diagnosis>::to_json;
const _: () = { fn pin(value: pengine::explain::Diagnosis) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::Explanation) { match value {
    pengine::explain::Explanation { format, resource, kind, active_on, assigned_to, role, next_role, managed, failed, blocked, migration_threshold, parts, causes, nodes, actions, change } => { let _: Is<u32> = type_of(format); let _: Is<String> = type_of(resource); let _: Is<pengine::explain::ResourceKind> = type_of(kind); let _: Is<Vec<String>> = type_of(active_on); let _: Is<Option<String>> = type_of(assigned_to); let _: Is<pengine::report::document::Role> = type_of(role); let _: Is<pengine::report::document::Role> = type_of(next_role); let _: Is<bool> = type_of(managed); let _: Is<bool> = type_of(failed); let _: Is<bool> = type_of(blocked); let _: Is<Option<pengine::cib::Score>> = type_of(migration_threshold); let _: Is<Vec<pengine::explain::Part>> = type_of(parts); let _: Is<Vec<pengine::explain::PlacementLink>> = type_of(causes); let _: Is<Vec<pengine::explain::NodeVerdict>> = type_of(nodes); let _: Is<Vec<pengine::explain::ActionExplanation>> = type_of(actions); let _: Is<Option<pengine::explain::ChangeNote>> = type_of(change); }
} } };
const _: fn(&pengine::explain::Explanation) -> String = <pengine::explain::Explanation>::to_text;
const _: fn(&pengine::explain::Explanation) -> serde_json::Result<String> = <pengine::explain::Explanation>::to_json;
const _: () = { fn pin(value: pengine::explain::Explanation) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin() { let _: Is<u32> = type_of(&pengine::explain::FORMAT); } };

const _: () = { fn pin(value: &pengine::explain::FailureNote) { match value {
    pengine::explain::FailureNote { operation, status, reason, at, is_fatal, expires, .. } => { let _: Is<String> = type_of(operation); let _: Is<i64> = type_of(status); let _: Is<Option<String>> = type_of(reason); let _: Is<Option<i64>> = type_of(at); let _: Is<bool> = type_of(is_fatal); let _: Is<Option<i64>> = type_of(expires); }
} } };
const _: () = { fn pin(value: pengine::explain::FailureNote) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::Hint) { match value {
    pengine::explain::Hint { code, id, message, .. } => { let _: Is<String> = type_of(code); let _: Is<Option<String>> = type_of(id); let _: Is<String> = type_of(message); }
} } };
const _: () = { fn pin(value: pengine::explain::Hint) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::LaterAction) { match value {
    pengine::explain::LaterAction { first, then, constraint, .. } => { let _: Is<pengine::explain::ActionNote> = type_of(first); let _: Is<pengine::explain::ActionNote> = type_of(then); let _: Is<Option<String>> = type_of(constraint); }
} } };
const _: () = { fn pin(value: pengine::explain::LaterAction) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::LocationNote) { match value {
    pengine::explain::LocationNote { id, score, tests, depends_on_time, .. } => { let _: Is<String> = type_of(id); let _: Is<pengine::cib::Score> = type_of(score); let _: Is<Vec<pengine::explain::AttributeTest>> = type_of(tests); let _: Is<bool> = type_of(depends_on_time); }
} } };
const _: () = { fn pin(value: pengine::explain::LocationNote) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::MainCause) { match value {
    pengine::explain::MainCause::NoFenceDevice => { }
    pengine::explain::MainCause::MaintenanceMode => { }
    pengine::explain::MainCause::StopAllResources => { }
    pengine::explain::MainCause::NoQuorum { policy } => { let _: Is<String> = type_of(policy); }
    pengine::explain::MainCause::Blocked { resource, failure, is_fencing_off } => { let _: Is<String> = type_of(resource); let _: Is<Option<pengine::explain::FailureNote>> = type_of(failure); let _: Is<bool> = type_of(is_fencing_off); }
    pengine::explain::MainCause::ActiveOnSeveral { resource, nodes } => { let _: Is<String> = type_of(resource); let _: Is<Vec<String>> = type_of(nodes); }
    pengine::explain::MainCause::NodeMaintenance { node } => { let _: Is<String> = type_of(node); }
    pengine::explain::MainCause::NotManaged { resource, setting } => { let _: Is<String> = type_of(resource); let _: Is<Option<pengine::explain::SettingNote>> = type_of(setting); }
    pengine::explain::MainCause::TargetRole { resource, setting } => { let _: Is<String> = type_of(resource); let _: Is<Option<pengine::explain::SettingNote>> = type_of(setting); }
    pengine::explain::MainCause::Removed { resource } => { let _: Is<String> = type_of(resource); }
    pengine::explain::MainCause::NotAllowed { resource } => { let _: Is<String> = type_of(resource); }
    pengine::explain::MainCause::KeptOff { resource, has_place, nodes } => { let _: Is<String> = type_of(resource); let _: Is<bool> = type_of(has_place); let _: Is<Vec<pengine::explain::NodeObstacle>> = type_of(nodes); }
    pengine::explain::MainCause::FailedWhereForbidden { resource, node, constraint, failure } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); let _: Is<String> = type_of(constraint); let _: Is<pengine::explain::FailureNote> = type_of(failure); }
    pengine::explain::MainCause::NotPromoted { resource, nodes } => { let _: Is<String> = type_of(resource); let _: Is<Vec<pengine::explain::PromotionNote>> = type_of(nodes); }
    pengine::explain::MainCause::Promoted { resource, nodes } => { let _: Is<String> = type_of(resource); let _: Is<Vec<pengine::explain::PromotionNote>> = type_of(nodes); }
    pengine::explain::MainCause::Scores { link } => { let _: Is<pengine::explain::PlacementLink> = type_of(link); }
    _ => {}
} } };
const _: () = { fn pin(value: pengine::explain::MainCause) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::Measure) { match value {
    pengine::explain::Measure::Change { change } => { let _: Is<pengine::explain::Change> = type_of(change); }
    pengine::explain::Measure::SetOption { name, value } => { let _: Is<String> = type_of(name); let _: Is<String> = type_of(value); }
    pengine::explain::Measure::SetDefault { name, value } => { let _: Is<String> = type_of(name); let _: Is<String> = type_of(value); }
    pengine::explain::Measure::SetMeta { resource, name, value } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(name); let _: Is<String> = type_of(value); }
    pengine::explain::Measure::ActivateTicket { ticket } => { let _: Is<String> = type_of(ticket); }
    pengine::explain::Measure::SetPriorities { priorities } => { let _: Is<Vec<(String, i32)>> = type_of(priorities); }
    pengine::explain::Measure::StopChecks { constraint, cleanup } => { let _: Is<String> = type_of(constraint); let _: Is<pengine::explain::Change> = type_of(cleanup); }
    pengine::explain::Measure::SetPromotionScore { resource, node, score } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); let _: Is<pengine::cib::Score> = type_of(score); }
    _ => {}
} } };
const _: fn(&pengine::explain::Measure, &pengine::Cib, &pengine::Settings) -> pengine::Cib = <pengine::explain::Measure>::carry_out;
const _: () = { fn pin(value: pengine::explain::Measure) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::NodeCondition) { match value {
    pengine::explain::NodeCondition::Online => { }
    pengine::explain::NodeCondition::Standby => { }
    pengine::explain::NodeCondition::Maintenance => { }
    pengine::explain::NodeCondition::ShuttingDown => { }
    pengine::explain::NodeCondition::Pending => { }
    pengine::explain::NodeCondition::Unclean => { }
    pengine::explain::NodeCondition::Offline => { }
} } };
const _: () = { fn pin(value: pengine::explain::NodeCondition) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::NodeDifference) { match value {
    pengine::explain::NodeDifference { node, first, second } => { let _: Is<String> = type_of(node); let _: Is<Option<pengine::explain::NodeCondition>> = type_of(first); let _: Is<Option<pengine::explain::NodeCondition>> = type_of(second); }
} } };
const _: () = { fn pin(value: pengine::explain::NodeDifference) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::NodeObstacle) { match value {
    pengine::explain::NodeObstacle { node, obstacle, .. } => { let _: Is<String> = type_of(node); let _: Is<pengine::explain::Obstacle> = type_of(obstacle); }
} } };
const _: () = { fn pin(value: pengine::explain::NodeObstacle) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::NodeScore) { match value {
    pengine::explain::NodeScore { node, score, contributions } => { let _: Is<String> = type_of(node); let _: Is<pengine::cib::Score> = type_of(score); let _: Is<Vec<pengine::explain::ContributionNote>> = type_of(contributions); }
} } };
const _: () = { fn pin(value: pengine::explain::NodeScore) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::NodeVerdict) { match value {
    pengine::explain::NodeVerdict { node, score, contributions, condition, bans, fail_count, chosen } => { let _: Is<String> = type_of(node); let _: Is<pengine::cib::Score> = type_of(score); let _: Is<Vec<pengine::explain::ContributionNote>> = type_of(contributions); let _: Is<pengine::explain::NodeCondition> = type_of(condition); let _: Is<Vec<pengine::explain::ContributionNote>> = type_of(bans); let _: Is<pengine::cib::Score> = type_of(fail_count); let _: Is<bool> = type_of(chosen); }
} } };
const _: () = { fn pin(value: pengine::explain::NodeVerdict) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::Obstacle) { match value {
    pengine::explain::Obstacle::Condition { condition } => { let _: Is<pengine::explain::NodeCondition> = type_of(condition); }
    pengine::explain::Obstacle::Failed { count, threshold, failure } => { let _: Is<pengine::cib::Score> = type_of(count); let _: Is<pengine::cib::Score> = type_of(threshold); let _: Is<Option<pengine::explain::FailureNote>> = type_of(failure); }
    pengine::explain::Obstacle::Location { by } => { let _: Is<pengine::explain::LocationNote> = type_of(by); }
    pengine::explain::Obstacle::Health => { }
    pengine::explain::Obstacle::Ticket { ticket, standby } => { let _: Is<String> = type_of(ticket); let _: Is<bool> = type_of(standby); }
    pengine::explain::Obstacle::ShutdownLock { locked_to } => { let _: Is<String> = type_of(locked_to); }
    pengine::explain::Obstacle::Colocation { id, with, role } => { let _: Is<String> = type_of(id); let _: Is<String> = type_of(with); let _: Is<Option<pengine::report::document::Role>> = type_of(role); }
    pengine::explain::Obstacle::Capacity { attribute, needed, free, users } => { let _: Is<String> = type_of(attribute); let _: Is<i64> = type_of(needed); let _: Is<i64> = type_of(free); let _: Is<Vec<(String, i64)>> = type_of(users); }
    pengine::explain::Obstacle::Other { by } => { let _: Is<pengine::explain::ContributionNote> = type_of(by); }
    _ => {}
} } };
const _: () = { fn pin(value: pengine::explain::Obstacle) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::Part) { match value {
    pengine::explain::Part { resource, active_on, assigned_to, role, next_role } => { let _: Is<String> = type_of(resource); let _: Is<Vec<String>> = type_of(active_on); let _: Is<Option<String>> = type_of(assigned_to); let _: Is<pengine::report::document::Role> = type_of(role); let _: Is<pengine::report::document::Role> = type_of(next_role); }
} } };
const _: () = { fn pin(value: pengine::explain::Part) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::PlacementLink) { match value {
    pengine::explain::PlacementLink { resource, assigned_to, reason } => { let _: Is<String> = type_of(resource); let _: Is<Option<String>> = type_of(assigned_to); let _: Is<pengine::explain::PlacementReason> = type_of(reason); }
} } };
const _: () = { fn pin(value: pengine::explain::PlacementLink) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::PlacementReason) { match value {
    pengine::explain::PlacementReason::Unmanaged => { }
    pengine::explain::PlacementReason::Blocked => { }
    pengine::explain::PlacementReason::Removed => { }
    pengine::explain::PlacementReason::NoNodes => { }
    pengine::explain::PlacementReason::OnlyNode => { }
    pengine::explain::PlacementReason::NoPartner { others, node } => { let _: Is<String> = type_of(others); let _: Is<Option<String>> = type_of(node); }
    pengine::explain::PlacementReason::Condition { node, condition } => { let _: Is<String> = type_of(node); let _: Is<pengine::explain::NodeCondition> = type_of(condition); }
    pengine::explain::PlacementReason::Banned { node, by } => { let _: Is<String> = type_of(node); let _: Is<pengine::explain::ContributionNote> = type_of(by); }
    pengine::explain::PlacementReason::Unwanted { node, score, by } => { let _: Is<String> = type_of(node); let _: Is<pengine::cib::Score> = type_of(score); let _: Is<Option<pengine::explain::ContributionNote>> = type_of(by); }
    pengine::explain::PlacementReason::Outscored { node, score, own, by } => { let _: Is<String> = type_of(node); let _: Is<pengine::cib::Score> = type_of(score); let _: Is<pengine::cib::Score> = type_of(own); let _: Is<Option<(String, pengine::explain::ContributionNote)>> = type_of(by); }
    pengine::explain::PlacementReason::Stays { node, score } => { let _: Is<String> = type_of(node); let _: Is<pengine::cib::Score> = type_of(score); }
    pengine::explain::PlacementReason::Tie { node, score } => { let _: Is<String> = type_of(node); let _: Is<pengine::cib::Score> = type_of(score); }
} } };
const _: () = { fn pin(value: pengine::explain::PlacementReason) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::PromotionNote) { match value {
    pengine::explain::PromotionNote { node, next_role, condition, agent_score, locations, failure, ticket, total, .. } => { let _: Is<String> = type_of(node); let _: Is<Option<pengine::report::document::Role>> = type_of(next_role); let _: Is<pengine::explain::NodeCondition> = type_of(condition); let _: Is<Option<pengine::cib::Score>> = type_of(agent_score); let _: Is<Vec<pengine::explain::LocationNote>> = type_of(locations); let _: Is<Option<pengine::explain::FailureNote>> = type_of(failure); let _: Is<Option<String>> = type_of(ticket); let _: Is<Option<pengine::cib::Score>> = type_of(total); }
} } };
const _: () = { fn pin(value: pengine::explain::PromotionNote) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::Relation) { match value {
    pengine::explain::Relation::With => { }
    pengine::explain::Relation::Apart => { }
    pengine::explain::Relation::For => { }
} } };
const _: () = { fn pin(value: pengine::explain::Relation) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::Remedy) { match value {
    pengine::explain::Remedy { measure, condition, effect, also, .. } => { let _: Is<pengine::explain::Measure> = type_of(measure); let _: Is<Option<pengine::explain::Condition>> = type_of(condition); let _: Is<Option<pengine::explain::Part>> = type_of(effect); let _: Is<Vec<pengine::explain::Part>> = type_of(also); }
} } };
const _: () = { fn pin(value: pengine::explain::Remedy) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::ResourceDifference) { match value {
    pengine::explain::ResourceDifference { resource, first, second, scores } => { let _: Is<String> = type_of(resource); let _: Is<Option<pengine::explain::Part>> = type_of(first); let _: Is<Option<pengine::explain::Part>> = type_of(second); let _: Is<Vec<pengine::explain::ScoreDifference>> = type_of(scores); }
} } };
const _: () = { fn pin(value: pengine::explain::ResourceDifference) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::ResourceKind) { match value {
    pengine::explain::ResourceKind::Primitive => { }
    pengine::explain::ResourceKind::Group => { }
    pengine::explain::ResourceKind::Clone => { }
    pengine::explain::ResourceKind::Bundle => { }
} } };
const _: () = { fn pin(value: pengine::explain::ResourceKind) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::ScoreDifference) { match value {
    pengine::explain::ScoreDifference { node, first, second, only_first, only_second } => { let _: Is<String> = type_of(node); let _: Is<Option<pengine::cib::Score>> = type_of(first); let _: Is<Option<pengine::cib::Score>> = type_of(second); let _: Is<Vec<pengine::explain::ContributionNote>> = type_of(only_first); let _: Is<Vec<pengine::explain::ContributionNote>> = type_of(only_second); }
} } };
const _: () = { fn pin(value: pengine::explain::ScoreDifference) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::ScoreSheet) { match value {
    pengine::explain::ScoreSheet { step, resource, nodes } => { let _: Is<pengine::explain::AssignStep> = type_of(step); let _: Is<String> = type_of(resource); let _: Is<Vec<pengine::explain::NodeScore>> = type_of(nodes); }
} } };
const _: () = { fn pin(value: pengine::explain::ScoreSheet) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::SettingNote) { match value {
    pengine::explain::SettingNote { name, value, place, .. } => { let _: Is<String> = type_of(name); let _: Is<String> = type_of(value); let _: Is<pengine::explain::SettingPlace> = type_of(place); }
} } };
const _: () = { fn pin(value: pengine::explain::SettingNote) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::SettingPlace) { match value {
    pengine::explain::SettingPlace::Resource { id } => { let _: Is<String> = type_of(id); }
    pengine::explain::SettingPlace::Template { id } => { let _: Is<String> = type_of(id); }
    pengine::explain::SettingPlace::Defaults => { }
    _ => {}
} } };
const _: () = { fn pin(value: pengine::explain::SettingPlace) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::Unknown) { match value {
    pengine::explain::Unknown::Resource(f0) => { let _: Is<String> = type_of(f0); }
    pengine::explain::Unknown::Node(f0) => { let _: Is<String> = type_of(f0); }
} } };
const _: () = { fn pin(value: pengine::explain::Unknown) -> impl Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin(value: &pengine::explain::Verdict) { match value {
    pengine::explain::Verdict::Planned => { }
    pengine::explain::Verdict::NotNeeded => { }
    pengine::explain::Verdict::Impossible => { }
    pengine::explain::Verdict::Held => { }
} } };
const _: () = { fn pin(value: pengine::explain::Verdict) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: fn(&pengine::Cib, &pengine::Settings, &str, Option<&str>) -> std::result::Result<pengine::explain::Diagnosis, pengine::explain::Unknown> = pengine::explain::diagnose;

const _: fn(&pengine::Cib, &pengine::Settings, &str, Option<&str>) -> std::result::Result<pengine::explain::Explanation, pengine::explain::Unknown> = pengine::explain::explain;

const _: fn(&pengine::Cib, &pengine::Settings, &str, Option<&str>) -> std::result::Result<pengine::explain::ActionReport, pengine::explain::Unknown> = pengine::explain::explain_action;

const _: fn([(&pengine::Cib, &pengine::Settings); 2], Option<&str>) -> std::result::Result<pengine::explain::ClusterDifference, pengine::explain::Unknown> = pengine::explain::explain_difference;

use pengine::history as _;

const _: () = { fn pin(value: &pengine::history::Author) { match value {
    pengine::history::Author { user, client, node } => { let _: Is<Option<String>> = type_of(user); let _: Is<Option<String>> = type_of(client); let _: Is<Option<String>> = type_of(node); }
} } };
const _: () = { fn pin(value: pengine::history::Author) -> impl Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::history::Cause) { match value {
    pengine::history::Cause::Failure { operation } => { let _: Is<pengine::report::document::FailedAction> = type_of(operation); }
    pengine::history::Cause::Node { node, change } => { let _: Is<String> = type_of(node); let _: Is<pengine::history::NodeChange> = type_of(change); }
    pengine::history::Cause::Quorum { has_quorum } => { let _: Is<bool> = type_of(has_quorum); }
    pengine::history::Cause::Ticket { ticket, granted } => { let _: Is<String> = type_of(ticket); let _: Is<bool> = type_of(granted); }
    pengine::history::Cause::Configuration { author, changes } => { let _: Is<pengine::history::Author> = type_of(author); let _: Is<Vec<pengine::crm_language::CommandChange>> = type_of(changes); }
    pengine::history::Cause::Forgotten { operation, node } => { let _: Is<String> = type_of(operation); let _: Is<String> = type_of(node); }
    pengine::history::Cause::Attribute { node, name, before, now } => { let _: Is<String> = type_of(node); let _: Is<String> = type_of(name); let _: Is<Option<String>> = type_of(before); let _: Is<Option<String>> = type_of(now); }
    pengine::history::Cause::Continuation => { }
    pengine::history::Cause::Unknown => { }
    pengine::history::Cause::Beginning => { }
} } };
const _: () = { fn pin(value: pengine::history::Cause) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::history::History) { match value {
    pengine::history::History { format, transitions } => { let _: Is<u32> = type_of(format); let _: Is<Vec<pengine::history::HistoryEntry>> = type_of(transitions); }
} } };
const _: fn(Vec<pengine::history::HistoryEntry>) -> pengine::history::History = <pengine::history::History>::of;
const _: fn(&pengine::history::History) -> String = <pengine::history::History>::to_text;
const _: () = { fn pin(a0: &pengine::history::History, a1: impl std::ops::Fn(i64) -> String) -> String { <pengine::history::History>::to_text_with(a0, a1) } };
const _: fn(&pengine::history::History) -> serde_json::Result<String> = <pengine::history::History>::to_json;
const _: () = { fn pin(value: pengine::history::History) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::history::HistoryEntry) { match value {
    pengine::history::HistoryEntry { input, time, changes, causes } => { let _: Is<String> = type_of(input); let _: Is<i64> = type_of(time); let _: Is<Vec<pengine::history::PlannedChange>> = type_of(changes); let _: Is<Vec<pengine::history::Cause>> = type_of(causes); }
} } };
const _: fn(&pengine::history::HistoryEntry) -> String = <pengine::history::HistoryEntry>::to_line;
const _: () = { fn pin(value: pengine::history::HistoryEntry) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::history::Moment) { match value {
    pengine::history::Moment { time, changes, version, .. } => { let _: Is<i64> = type_of(time); let _: Is<Vec<pengine::history::PlannedChange>> = type_of(changes); let _: Is<[i64; 3]> = type_of(version); }
} } };
const _: fn(&pengine::Cib, &pengine::Settings) -> pengine::history::Moment = <pengine::history::Moment>::of;
const _: fn(&pengine::history::Moment, &pengine::history::Moment) -> bool = <pengine::history::Moment>::has_configuration_of;
const _: fn(&pengine::history::Moment, Option<&pengine::history::Moment>) -> Vec<pengine::history::PlannedChange> = <pengine::history::Moment>::new_changes;
const _: () = { fn pin(value: pengine::history::Moment) -> impl Clone + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::history::NodeChange) { match value {
    pengine::history::NodeChange::Joined => { }
    pengine::history::NodeChange::Left => { }
    pengine::history::NodeChange::Lost => { }
    pengine::history::NodeChange::ShuttingDown => { }
    pengine::history::NodeChange::Standby => { }
    pengine::history::NodeChange::Active => { }
    pengine::history::NodeChange::Maintenance => { }
    pengine::history::NodeChange::Managed => { }
} } };
const _: () = { fn pin(value: pengine::history::NodeChange) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::history::PlannedChange) { match value {
    pengine::history::PlannedChange { action, parts_of } => { let _: Is<pengine::report::document::PlannedAction> = type_of(action); let _: Is<Vec<String>> = type_of(parts_of); }
} } };
const _: fn(&pengine::history::PlannedChange, &str) -> bool = <pengine::history::PlannedChange>::is_about_resource;
const _: fn(&pengine::history::PlannedChange, &str) -> bool = <pengine::history::PlannedChange>::is_about_node;
const _: () = { fn pin(value: pengine::history::PlannedChange) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::history::TransitionDetails) { match value {
    pengine::history::TransitionDetails { format, file, entry, explanations } => { let _: Is<u32> = type_of(format); let _: Is<String> = type_of(file); let _: Is<pengine::history::HistoryEntry> = type_of(entry); let _: Is<Vec<pengine::explain::Explanation>> = type_of(explanations); }
} } };
const _: fn(String, pengine::history::HistoryEntry, Vec<pengine::explain::Explanation>) -> pengine::history::TransitionDetails = <pengine::history::TransitionDetails>::of;
const _: fn(&pengine::history::TransitionDetails) -> String = <pengine::history::TransitionDetails>::to_text;
const _: fn(&pengine::history::TransitionDetails) -> serde_json::Result<String> = <pengine::history::TransitionDetails>::to_json;
const _: () = { fn pin(value: pengine::history::TransitionDetails) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: fn(Option<&pengine::history::Moment>, &pengine::history::Moment, Vec<pengine::crm_language::CommandChange>) -> Vec<pengine::history::Cause> = pengine::history::causes;

use pengine::interruption as _;

const _: () = { fn pin(value: &pengine::interruption::Interruption) { match value {
    pengine::interruption::Interruption { resource, kind, duration_ms, is_complete, .. } => { let _: Is<String> = type_of(resource); let _: Is<pengine::interruption::InterruptionKind> = type_of(kind); let _: Is<Option<u64>> = type_of(duration_ms); let _: Is<bool> = type_of(is_complete); }
} } };
const _: fn(&pengine::interruption::Interruption) -> Option<String> = <pengine::interruption::Interruption>::to_text;
const _: () = { fn pin(value: pengine::interruption::Interruption) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::interruption::InterruptionKind) { match value {
    pengine::interruption::InterruptionKind::Stopped => { }
    pengine::interruption::InterruptionKind::Demoted => { }
    _ => {}
} } };
const _: () = { fn pin(value: pengine::interruption::InterruptionKind) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug + std::hash::Hash { value } };

const _: fn(&pengine::Cib, &pengine::transition::Transition) -> Vec<pengine::interruption::Interruption> = pengine::interruption::interruptions;

use pengine::record as _;

const _: () = { fn pin<'a>(value: &pengine::record::AgentName<'a>) { match value {
    pengine::record::AgentName { class, provider, kind } => { let _: Is<&'a str> = type_of(class); let _: Is<Option<&'a str>> = type_of(provider); let _: Is<&'a str> = type_of(kind); }
} } };
const _: () = { fn pin<'a>(value: pengine::record::AgentName<'a>) -> impl Clone + Copy + Default + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin<'a>(value: &pengine::record::Failure<'a>) { match value {
    pengine::record::Failure { resource, operation, interval, status, fatal, real_now } => { let _: Is<&'a str> = type_of(resource); let _: Is<&'a str> = type_of(operation); let _: Is<u32> = type_of(interval); let _: Is<i32> = type_of(status); let _: Is<bool> = type_of(fatal); let _: Is<i64> = type_of(real_now); }
} } };
const _: () = { fn pin<'own>() { let _: fn(&pengine::record::Failure<'own>) -> [String; 2] = <pengine::record::Failure<'own>>::attribute_names; } };
const _: () = { fn pin<'own>() { let _: fn(&pengine::record::Failure<'own>, &mut pengine::record::StatusSection<'_>, pengine::cib::ElementId) -> Vec<(String, String)> = <pengine::record::Failure<'own>>::count; } };
const _: () = { fn pin<'a>(value: pengine::record::Failure<'a>) -> impl Clone + Copy + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::record::History) { match value {
    pengine::record::History { .. } => { }
} } };
const _: () = { fn pin(value: pengine::record::History) -> impl Send + Sync + std::fmt::Debug { value } };

use pengine::record::HistoryId as _;

const _: () = { fn pin<'a>(value: &pengine::record::Outcome<'a>) { match value {
    pengine::record::Outcome { resource, operation, interval, node, status, failed, execution, reason, notify, migrate_source, migrate_target, digest, restart, secure, real_now, exec_ms, queue_ms, origin, key } => { let _: Is<&'a str> = type_of(resource); let _: Is<&'a str> = type_of(operation); let _: Is<u32> = type_of(interval); let _: Is<&'a str> = type_of(node); let _: Is<i32> = type_of(status); let _: Is<bool> = type_of(failed); let _: Is<i32> = type_of(execution); let _: Is<&'a str> = type_of(reason); let _: Is<Option<(&'a str, &'a str)>> = type_of(notify); let _: Is<Option<&'a str>> = type_of(migrate_source); let _: Is<Option<&'a str>> = type_of(migrate_target); let _: Is<Option<&'a str>> = type_of(digest); let _: Is<Option<pengine::record::ParameterDigest>> = type_of(restart); let _: Is<Option<pengine::record::ParameterDigest>> = type_of(secure); let _: Is<i64> = type_of(real_now); let _: Is<u64> = type_of(exec_ms); let _: Is<u64> = type_of(queue_ms); let _: Is<&'a str> = type_of(origin); let _: Is<pengine::record::TransitionKey<'a>> = type_of(key); }
} } };
const _: () = { fn pin<'own>() { let _: fn(&pengine::record::Outcome<'own>, &mut pengine::record::StatusSection<'_>, pengine::record::HistoryId) = <pengine::record::Outcome<'own>>::record; } };
const _: () = { fn pin<'a>(value: pengine::record::Outcome<'a>) -> impl Clone + Default + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::record::ParameterDigest) { match value {
    pengine::record::ParameterDigest { names, digest } => { let _: Is<Vec<String>> = type_of(names); let _: Is<String> = type_of(digest); }
} } };
const _: () = { fn pin(value: pengine::record::ParameterDigest) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine::record::ParameterDigest) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine::record::StateError) { match value {
    pengine::record::StateError::UnknownNode(f0) => { let _: Is<String> = type_of(f0); }
    pengine::record::StateError::Ambiguous(f0) => { let _: Is<String> = type_of(f0); }
} } };
const _: () = { fn pin(value: pengine::record::StateError) -> impl Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };
const _: () = { fn pin(value: pengine::simulate::SimulateError) -> impl From<pengine::record::StateError> { value } };

const _: () = { fn pin<'c>(value: &pengine::record::StatusSection<'c>) { match value {
    pengine::record::StatusSection { .. } => { }
} } };
const _: () = { fn pin<'c>() { let _: fn(&'c mut pengine::Cib, bool) -> pengine::record::StatusSection<'c> = <pengine::record::StatusSection<'c>>::new; } };
const _: () = { fn pin<'c>() { let _: fn(&mut pengine::record::StatusSection<'c>, &str, Option<&str>) -> std::result::Result<pengine::cib::ElementId, pengine::record::StateError> = <pengine::record::StatusSection<'c>>::node_state; } };
const _: () = { fn pin<'c>() { let _: fn(&pengine::record::StatusSection<'c>, pengine::cib::ElementId) -> String = <pengine::record::StatusSection<'c>>::state_id; } };
const _: () = { fn pin<'c>() { let _: fn(&mut pengine::record::StatusSection<'c>, pengine::cib::ElementId, bool, &str) = <pengine::record::StatusSection<'c>>::set_membership; } };
const _: () = { fn pin<'c>() { let _: fn(&mut pengine::record::StatusSection<'c>, pengine::cib::ElementId, &str) = <pengine::record::StatusSection<'c>>::set_lost; } };
const _: () = { fn pin<'c>() { let _: fn(&mut pengine::record::StatusSection<'c>, pengine::cib::ElementId, &str) = <pengine::record::StatusSection<'c>>::expect_down; } };
const _: () = { fn pin<'c>() { let _: fn(&mut pengine::record::StatusSection<'c>, pengine::cib::ElementId) = <pengine::record::StatusSection<'c>>::set_fenced; } };
const _: () = { fn pin<'c>() { let _: fn(&pengine::record::StatusSection<'c>, pengine::cib::ElementId) -> bool = <pengine::record::StatusSection<'c>>::is_there; } };
const _: () = { fn pin<'c>() { let _: fn(&mut pengine::record::StatusSection<'c>, pengine::cib::ElementId) = <pengine::record::StatusSection<'c>>::forget; } };
const _: () = { fn pin<'c>() { let _: fn(&mut pengine::record::StatusSection<'c>, pengine::cib::ElementId, &str, Option<&str>) -> Option<pengine::record::HistoryId> = <pengine::record::StatusSection<'c>>::find_history; } };
const _: () = { fn pin<'c>() { let _: fn(&pengine::record::StatusSection<'c>) -> Vec<(pengine::cib::ElementId, String)> = <pengine::record::StatusSection<'c>>::states; } };
const _: () = { fn pin<'c>() { let _: fn(&mut pengine::record::StatusSection<'c>, pengine::cib::ElementId) -> Vec<String> = <pengine::record::StatusSection<'c>>::history_names; } };
const _: () = { fn pin<'c>() { let _: fn(&mut pengine::record::StatusSection<'c>, pengine::record::HistoryId) = <pengine::record::StatusSection<'c>>::outdate_parameters; } };
const _: () = { fn pin<'c>() { let _: fn(&pengine::record::StatusSection<'c>, pengine::record::HistoryId) -> bool = <pengine::record::StatusSection<'c>>::has_outdated_parameters; } };
const _: () = { fn pin<'c>() { let _: fn(&mut pengine::record::StatusSection<'c>, pengine::cib::ElementId, &str, pengine::record::AgentName<'_>) -> pengine::record::HistoryId = <pengine::record::StatusSection<'c>>::add_history; } };
const _: () = { fn pin<'c>() { let _: fn(&mut pengine::record::StatusSection<'c>, pengine::cib::ElementId, &str) = <pengine::record::StatusSection<'c>>::remove_history; } };
const _: () = { fn pin<'c>() { let _: fn(&mut pengine::record::StatusSection<'c>, pengine::record::HistoryId) -> i64 = <pengine::record::StatusSection<'c>>::next_call; } };
const _: () = { fn pin<'c>() { let _: fn(&mut pengine::record::StatusSection<'c>, pengine::record::HistoryId, &str) = <pengine::record::StatusSection<'c>>::remove_entry; } };
const _: () = { fn pin<'c, 'v>(a0: &mut pengine::record::StatusSection<'c>, a1: pengine::record::HistoryId, a2: &'v str, a3: impl Iterator<Item = (&'v str, &'v str)>) { <pengine::record::StatusSection<'c>>::write_entry(a0, a1, a2, a3) } };
const _: () = { fn pin<'c>() { let _: fn(&pengine::record::StatusSection<'c>) -> pengine::cib::ElementId = <pengine::record::StatusSection<'c>>::status; } };
const _: () = { fn pin<'c>() { let _: fn(&mut pengine::record::StatusSection<'c>, &str) -> pengine::cib::ElementId = <pengine::record::StatusSection<'c>>::configuration_part; } };
const _: () = { fn pin<'c>() { let _: for<'this> fn(&'this pengine::record::StatusSection<'c>, pengine::cib::ElementId, &str) -> Option<&'this str> = <pengine::record::StatusSection<'c>>::transient_attribute; } };
const _: () = { fn pin<'c>() { let _: fn(&mut pengine::record::StatusSection<'c>, pengine::cib::ElementId, &str, &str) = <pengine::record::StatusSection<'c>>::set_transient_attribute; } };
const _: () = { fn pin<'c>(a0: &mut pengine::record::StatusSection<'c>, a1: pengine::cib::ElementId, a2: impl std::ops::Fn(&str) -> bool) { <pengine::record::StatusSection<'c>>::remove_transient_attributes(a0, a1, a2) } };
const _: () = { fn pin<'c>() { let _: fn(&mut pengine::record::StatusSection<'c>, &str) = <pengine::record::StatusSection<'c>>::set_quorum; } };
const _: () = { fn pin<'c>() { let _: fn(&mut pengine::record::StatusSection<'c>, &str) = <pengine::record::StatusSection<'c>>::set_coordinator; } };
const _: () = { fn pin<'c>() { let _: fn(&mut pengine::record::StatusSection<'c>) = <pengine::record::StatusSection<'c>>::status_changed; } };
const _: () = { fn pin<'c>() { let _: fn(&mut pengine::record::StatusSection<'c>) = <pengine::record::StatusSection<'c>>::configuration_changed; } };
const _: () = { fn pin<'c>() { let _: fn(pengine::record::StatusSection<'c>) = <pengine::record::StatusSection<'c>>::finish; } };
const _: () = { fn pin<'own>() { let _: fn(&mut pengine::record::StatusSection<'own>, &str, &str, Option<&str>) = <pengine::record::StatusSection<'own>>::set_ticket; } };
const _: () = { fn pin<'own>() { let _: fn(&mut pengine::record::StatusSection<'own>, &str) = <pengine::record::StatusSection<'own>>::forget_ticket; } };
const _: () = { fn pin<'c>(value: pengine::record::StatusSection<'c>) -> impl Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::record::TicketStates) -> Is<std::collections::BTreeMap<String, std::collections::BTreeMap<String, String>>> { type_of(value) } };

const _: () = { fn pin<'a>(value: &pengine::record::TransitionKey<'a>) { match value {
    pengine::record::TransitionKey { action, transition, expected, owner } => { let _: Is<Option<u32>> = type_of(action); let _: Is<i64> = type_of(transition); let _: Is<i32> = type_of(expected); let _: Is<&'a str> = type_of(owner); }
} } };
const _: () = { fn pin<'a>(value: pengine::record::TransitionKey<'a>) -> impl Clone + Copy + Send + Sync + std::fmt::Debug { value } };
const _: () = { fn pin<'own>(value: pengine::record::TransitionKey<'own>) -> impl Default { value } };

use pengine::record::is_instance as _;

const _: fn(&pengine::Cib) -> pengine::record::TicketStates = pengine::record::known_tickets;

const _: fn(&str) -> String = pengine::record::last_failure_entry;

const _: () = { fn pin<'p>(a0: impl std::iter::IntoIterator<Item = (&'p str, &'p str)>, a1: u32) -> String { pengine::record::parameter_digest(a0, a1) } };

const _: fn(&str, &str) -> bool = pengine::record::remembers_failures;

const _: fn(&pengine::Cib) -> pengine::record::TicketStates = pengine::record::ticket_states;

use pengine::report as _;

const _: () = { fn pin<'a>(value: &pengine::report::AgentPage<'a>) { match value {
    pengine::report::AgentPage { agent, metadata, advised_operations, others } => { let _: Is<&'a pengine::agent::AgentName> = type_of(agent); let _: Is<&'a pengine::agent::AgentMetadata> = type_of(metadata); let _: Is<Vec<pengine::agent::AdvisedOperation>> = type_of(advised_operations); let _: Is<&'a [pengine::agent::AgentName]> = type_of(others); }
} } };
const _: () = { fn pin<'a>() { let _: fn(&'a pengine::agent::AgentName, &'a pengine::agent::AgentMetadata, &'a [pengine::agent::AgentName]) -> pengine::report::AgentPage<'a> = <pengine::report::AgentPage<'a>>::new; } };
const _: () = { fn pin<'a>() { let _: fn(&pengine::report::AgentPage<'a>, pengine::report::TextStyle) -> String = <pengine::report::AgentPage<'a>>::to_text; } };
const _: () = { fn pin<'own>() { let _: fn(&pengine::report::AgentPage<'own>) -> serde_json::Result<String> = <pengine::report::AgentPage<'own>>::to_json; } };
const _: () = { fn pin<'a>(value: pengine::report::AgentPage<'a>) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::Chunk) { match value {
    pengine::report::Chunk::Out(f0) => { let _: Is<String> = type_of(f0); }
    pengine::report::Chunk::Err(f0) => { let _: Is<String> = type_of(f0); }
} } };
const _: () = { fn pin(value: pengine::report::Chunk) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::ComparisonReport) { match value {
    pengine::report::ComparisonReport { format, scheduler, agreeing, differing, failed } => { let _: Is<u32> = type_of(format); let _: Is<String> = type_of(scheduler); let _: Is<usize> = type_of(agreeing); let _: Is<Vec<pengine::report::DifferingInput>> = type_of(differing); let _: Is<Vec<pengine::report::FailedInput>> = type_of(failed); }
} } };
const _: fn(String, Vec<(String, std::result::Result<pengine::comparison::Comparison, String>)>) -> pengine::report::ComparisonReport = <pengine::report::ComparisonReport>::of;
const _: fn(&pengine::report::ComparisonReport) -> String = <pengine::report::ComparisonReport>::to_text;
const _: fn(&pengine::report::ComparisonReport) -> serde_json::Result<String> = <pengine::report::ComparisonReport>::to_json;
const _: () = { fn pin(value: pengine::report::ComparisonReport) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::DifferingInput) { match value {
    pengine::report::DifferingInput { input, comparison } => { let _: Is<String> = type_of(input); let _: Is<pengine::comparison::Comparison> = type_of(comparison); }
} } };
const _: () = { fn pin(value: pengine::report::DifferingInput) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::FailedInput) { match value {
    pengine::report::FailedInput { input, reason } => { let _: Is<String> = type_of(input); let _: Is<String> = type_of(reason); }
} } };
const _: () = { fn pin(value: pengine::report::FailedInput) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::Health) { match value {
    pengine::report::Health::Green => { }
    pengine::report::Health::Yellow => { }
    pengine::report::Health::Red => { }
} } };
const _: () = { fn pin(value: pengine::report::Health) -> impl Clone + Copy + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::InstanceCounts) { match value {
    pengine::report::InstanceCounts { all, disabled, blocked } => { let _: Is<usize> = type_of(all); let _: Is<usize> = type_of(disabled); let _: Is<usize> = type_of(blocked); }
} } };
const _: () = { fn pin(value: pengine::report::InstanceCounts) -> impl Clone + Copy + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::Page) { match value {
    pengine::report::Page { .. } => { }
} } };
const _: fn(bool) -> pengine::report::Page = <pengine::report::Page>::new;
const _: () = { fn pin(a0: &mut pengine::report::Page, a1: impl std::fmt::Display) { <pengine::report::Page>::begin(a0, a1) } };
const _: fn(&mut pengine::report::Page) = <pengine::report::Page>::end;
const _: () = { fn pin(a0: &mut pengine::report::Page, a1: impl std::fmt::Display) { <pengine::report::Page>::item(a0, a1) } };
const _: () = { fn pin(a0: &mut pengine::report::Page, a1: impl std::fmt::Display) { <pengine::report::Page>::open(a0, a1) } };
const _: () = { fn pin(a0: &mut pengine::report::Page, a1: impl std::fmt::Display) { <pengine::report::Page>::line(a0, a1) } };
const _: fn(&mut pengine::report::Page) = <pengine::report::Page>::blank;
const _: fn(&mut pengine::report::Page) = <pengine::report::Page>::begin_section;
const _: fn(&mut pengine::report::Page) = <pengine::report::Page>::separate_section;
const _: fn(&mut pengine::report::Page) = <pengine::report::Page>::mark_section;
const _: () = { fn pin(a0: &mut pengine::report::Page, a1: impl std::fmt::Display) { <pengine::report::Page>::note(a0, a1) } };
const _: fn(pengine::report::Page) -> Vec<pengine::report::Chunk> = <pengine::report::Page>::finish;
const _: () = { fn pin(value: pengine::report::Page) -> impl Clone + Default + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::PendingState) { match value {
    pengine::report::PendingState::Starting => { }
    pengine::report::PendingState::Stopping => { }
    pengine::report::PendingState::Migrating => { }
    pengine::report::PendingState::Promoting => { }
    pengine::report::PendingState::Demoting => { }
    pengine::report::PendingState::Monitoring => { }
} } };
const _: fn(pengine::report::PendingState) -> &'static str = <pengine::report::PendingState>::as_str;
const _: () = { fn pin(value: pengine::report::PendingState) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::StatusOptions) { match value {
    pengine::report::StatusOptions { pending, attributes, failures } => { let _: Is<bool> = type_of(pending); let _: Is<bool> = type_of(attributes); let _: Is<bool> = type_of(failures); }
} } };
const _: () = { fn pin(value: pengine::report::StatusOptions) -> impl Clone + Copy + Default + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::TextStyle) { match value {
    pengine::report::TextStyle { width, highlighted } => { let _: Is<usize> = type_of(width); let _: Is<bool> = type_of(highlighted); }
} } };
const _: () = { fn pin(value: pengine::report::TextStyle) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

use pengine::report::document as _;

const _: () = { fn pin(value: &pengine::report::document::ActiveNode) { match value {
    pengine::report::document::ActiveNode { name, id, online } => { let _: Is<String> = type_of(name); let _: Is<String> = type_of(id); let _: Is<bool> = type_of(online); }
} } };
const _: () = { fn pin(value: pengine::report::document::ActiveNode) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::document::AttributeEntry) { match value {
    pengine::report::document::AttributeEntry { name, value, expected } => { let _: Is<String> = type_of(name); let _: Is<String> = type_of(value); let _: Is<Option<i64>> = type_of(expected); }
} } };
const _: () = { fn pin(value: pengine::report::document::AttributeEntry) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::document::BundleStatus) { match value {
    pengine::report::document::BundleStatus { id, technology, image, unique, maintenance, managed, failed, replicas } => { let _: Is<String> = type_of(id); let _: Is<String> = type_of(technology); let _: Is<String> = type_of(image); let _: Is<bool> = type_of(unique); let _: Is<bool> = type_of(maintenance); let _: Is<bool> = type_of(managed); let _: Is<bool> = type_of(failed); let _: Is<Vec<pengine::report::document::ReplicaStatus>> = type_of(replicas); }
} } };
const _: () = { fn pin(value: pengine::report::document::BundleStatus) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::document::ClusterStatus) { match value {
    pengine::report::document::ClusterStatus { maintenance_mode, instances, nodes, resources, node_attributes, fail_counts, failed_actions, .. } => { let _: Is<bool> = type_of(maintenance_mode); let _: Is<pengine::report::InstanceCounts> = type_of(instances); let _: Is<Vec<pengine::report::document::NodeStatus>> = type_of(nodes); let _: Is<Vec<pengine::report::document::ResourceStatus>> = type_of(resources); let _: Is<Option<Vec<pengine::report::document::NodeAttributes>>> = type_of(node_attributes); let _: Is<Option<Vec<pengine::report::document::NodeFailCounts>>> = type_of(fail_counts); let _: Is<Option<Vec<pengine::report::document::FailedAction>>> = type_of(failed_actions); }
} } };
const _: for<'this> fn(&'this pengine::report::document::ClusterStatus) -> Vec<&'this pengine::report::document::PrimitiveStatus> = <pengine::report::document::ClusterStatus>::primitives;
const _: () = { fn pin(value: pengine::report::document::ClusterStatus) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::document::CollectiveStatus) { match value {
    pengine::report::document::CollectiveStatus { id, target_role, promotable, unique, maintenance, managed, disabled, failed, failure_ignored, members } => { let _: Is<String> = type_of(id); let _: Is<Option<String>> = type_of(target_role); let _: Is<bool> = type_of(promotable); let _: Is<bool> = type_of(unique); let _: Is<bool> = type_of(maintenance); let _: Is<bool> = type_of(managed); let _: Is<bool> = type_of(disabled); let _: Is<bool> = type_of(failed); let _: Is<bool> = type_of(failure_ignored); let _: Is<Vec<pengine::report::document::ResourceStatus>> = type_of(members); }
} } };
const _: () = { fn pin(value: pengine::report::document::CollectiveStatus) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::document::DiagnosticEntry) { match value {
    pengine::report::document::DiagnosticEntry { severity, element, text } => { let _: Is<pengine::Severity> = type_of(severity); let _: Is<String> = type_of(element); let _: Is<String> = type_of(text); }
} } };
const _: () = { fn pin(value: pengine::report::document::DiagnosticEntry) -> impl Clone + Eq + From<&'static pengine::Diagnostic> + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::document::ExecutionReport) { match value {
    pengine::report::document::ExecutionReport { steps, complete } => { let _: Is<Vec<pengine::report::document::Step>> = type_of(steps); let _: Is<bool> = type_of(complete); }
} } };
const _: () = { fn pin(value: pengine::report::document::ExecutionReport) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::document::ExitStatus) { match value {
    pengine::report::document::ExitStatus { code, message, detail } => { let _: Is<u8> = type_of(code); let _: Is<String> = type_of(message); let _: Is<Option<String>> = type_of(detail); }
} } };
const _: fn(u8) -> pengine::report::document::ExitStatus = <pengine::report::document::ExitStatus>::of;
const _: () = { fn pin(value: pengine::report::document::ExitStatus) -> impl Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin() { let _: Is<u32> = type_of(&pengine::report::document::FORMAT); } };

const _: () = { fn pin(value: &pengine::report::document::FailCountEntry) { match value {
    pengine::report::document::FailCountEntry { resource, orphaned, migration_threshold, fail_count, last_failure } => { let _: Is<String> = type_of(resource); let _: Is<bool> = type_of(orphaned); let _: Is<pengine::cib::Score> = type_of(migration_threshold); let _: Is<pengine::cib::Score> = type_of(fail_count); let _: Is<Option<i64>> = type_of(last_failure); }
} } };
const _: () = { fn pin(value: pengine::report::document::FailCountEntry) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::document::FailedAction) { match value {
    pengine::report::document::FailedAction { key, operation, interval_ms, node, exit_status, exit_text, exit_reason, call, execution_status, last_change, queue_time_ms, execution_time_ms, .. } => { let _: Is<String> = type_of(key); let _: Is<String> = type_of(operation); let _: Is<u32> = type_of(interval_ms); let _: Is<String> = type_of(node); let _: Is<i64> = type_of(exit_status); let _: Is<String> = type_of(exit_text); let _: Is<Option<String>> = type_of(exit_reason); let _: Is<Option<i64>> = type_of(call); let _: Is<String> = type_of(execution_status); let _: Is<Option<i64>> = type_of(last_change); let _: Is<Option<i64>> = type_of(queue_time_ms); let _: Is<Option<i64>> = type_of(execution_time_ms); }
} } };
const _: () = { fn pin(value: pengine::report::document::FailedAction) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::document::NodeAction) { match value {
    pengine::report::document::NodeAction { action, fencing, node, launcher, reason } => { let _: Is<pengine::report::document::NodeVerb> = type_of(action); let _: Is<Option<String>> = type_of(fencing); let _: Is<String> = type_of(node); let _: Is<Option<String>> = type_of(launcher); let _: Is<pengine::report::document::ReasonNote> = type_of(reason); }
} } };
const _: () = { fn pin(value: pengine::report::document::NodeAction) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::document::NodeAttributes) { match value {
    pengine::report::document::NodeAttributes { node, attributes } => { let _: Is<String> = type_of(node); let _: Is<Vec<pengine::report::document::AttributeEntry>> = type_of(attributes); }
} } };
const _: () = { fn pin(value: pengine::report::document::NodeAttributes) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::document::NodeChange) { match value {
    pengine::report::document::NodeChange::Online => { }
    pengine::report::document::NodeChange::Offline => { }
    pengine::report::document::NodeChange::Failing => { }
} } };
const _: () = { fn pin(value: pengine::report::document::NodeChange) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::document::NodeFailCounts) { match value {
    pengine::report::document::NodeFailCounts { node, failures } => { let _: Is<String> = type_of(node); let _: Is<Vec<pengine::report::document::FailCountEntry>> = type_of(failures); }
} } };
const _: () = { fn pin(value: pengine::report::document::NodeFailCounts) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::document::NodeStatus) { match value {
    pengine::report::document::NodeStatus { name, id, kind, online, standby, standby_on_fail, maintenance, pending, unclean, health, feature_set, shutting_down, expected_up, is_dc, resources_running, launcher } => { let _: Is<String> = type_of(name); let _: Is<String> = type_of(id); let _: Is<pengine::report::document::NodeType> = type_of(kind); let _: Is<bool> = type_of(online); let _: Is<bool> = type_of(standby); let _: Is<bool> = type_of(standby_on_fail); let _: Is<bool> = type_of(maintenance); let _: Is<bool> = type_of(pending); let _: Is<bool> = type_of(unclean); let _: Is<pengine::report::Health> = type_of(health); let _: Is<Option<String>> = type_of(feature_set); let _: Is<bool> = type_of(shutting_down); let _: Is<bool> = type_of(expected_up); let _: Is<bool> = type_of(is_dc); let _: Is<usize> = type_of(resources_running); let _: Is<Option<String>> = type_of(launcher); }
} } };
const _: () = { fn pin(value: pengine::report::document::NodeStatus) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::document::NodeType) { match value {
    pengine::report::document::NodeType::Member => { }
    pengine::report::document::NodeType::Remote => { }
    pengine::report::document::NodeType::Guest => { }
} } };
const _: () = { fn pin(value: pengine::report::document::NodeType) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::document::NodeVerb) { match value {
    pengine::report::document::NodeVerb::Fence => { }
    pengine::report::document::NodeVerb::Shutdown => { }
} } };
const _: () = { fn pin(value: pengine::report::document::NodeVerb) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::document::PlannedAction) { match value {
    pengine::report::document::PlannedAction::Node(f0) => { let _: Is<pengine::report::document::NodeAction> = type_of(f0); }
    pengine::report::document::PlannedAction::Resource(f0) => { let _: Is<pengine::report::document::ResourceAction> = type_of(f0); }
} } };
const _: () = { fn pin(value: pengine::report::document::PlannedAction) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::document::PrimitiveStatus) { match value {
    pengine::report::document::PrimitiveStatus { id, name, agent, role, target_role, active, orphaned, blocked, maintenance, managed, disabled, failed, failure_ignored, pending, locked_to, failed_probe, nodes } => { let _: Is<String> = type_of(id); let _: Is<String> = type_of(name); let _: Is<String> = type_of(agent); let _: Is<pengine::report::document::Role> = type_of(role); let _: Is<Option<String>> = type_of(target_role); let _: Is<bool> = type_of(active); let _: Is<bool> = type_of(orphaned); let _: Is<bool> = type_of(blocked); let _: Is<bool> = type_of(maintenance); let _: Is<bool> = type_of(managed); let _: Is<bool> = type_of(disabled); let _: Is<bool> = type_of(failed); let _: Is<bool> = type_of(failure_ignored); let _: Is<Option<pengine::report::PendingState>> = type_of(pending); let _: Is<Option<String>> = type_of(locked_to); let _: Is<Option<String>> = type_of(failed_probe); let _: Is<Vec<pengine::report::document::ActiveNode>> = type_of(nodes); }
} } };
const _: () = { fn pin(value: pengine::report::document::PrimitiveStatus) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::document::ReasonNote) { match value {
    pengine::report::document::ReasonNote { kind, text } => { let _: Is<&'static str> = type_of(kind); let _: Is<String> = type_of(text); }
} } };
const _: () = { fn pin(value: pengine::report::document::ReasonNote) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::document::ReplicaStatus) { match value {
    pengine::report::document::ReplicaStatus { number, address, resources } => { let _: Is<u32> = type_of(number); let _: Is<Option<String>> = type_of(address); let _: Is<Vec<pengine::report::document::ResourceStatus>> = type_of(resources); }
} } };
const _: () = { fn pin(value: pengine::report::document::ReplicaStatus) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::document::ResourceAction) { match value {
    pengine::report::document::ResourceAction { action, resource, origin, destination, role, next_role, blocked, reason } => { let _: Is<pengine::report::document::Verb> = type_of(action); let _: Is<String> = type_of(resource); let _: Is<Option<String>> = type_of(origin); let _: Is<Option<String>> = type_of(destination); let _: Is<pengine::report::document::Role> = type_of(role); let _: Is<pengine::report::document::Role> = type_of(next_role); let _: Is<bool> = type_of(blocked); let _: Is<Option<pengine::report::document::ReasonNote>> = type_of(reason); }
} } };
const _: () = { fn pin(value: pengine::report::document::ResourceAction) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::document::ResourceStatus) { match value {
    pengine::report::document::ResourceStatus::Primitive(f0) => { let _: Is<pengine::report::document::PrimitiveStatus> = type_of(f0); }
    pengine::report::document::ResourceStatus::Group(f0) => { let _: Is<pengine::report::document::CollectiveStatus> = type_of(f0); }
    pengine::report::document::ResourceStatus::Clone(f0) => { let _: Is<pengine::report::document::CollectiveStatus> = type_of(f0); }
    pengine::report::document::ResourceStatus::Bundle(f0) => { let _: Is<pengine::report::document::BundleStatus> = type_of(f0); }
} } };
const _: () = { fn pin(value: pengine::report::document::ResourceStatus) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::document::Role) { match value {
    pengine::report::document::Role::Unknown => { }
    pengine::report::document::Role::Stopped => { }
    pengine::report::document::Role::Started => { }
    pengine::report::document::Role::Unpromoted => { }
    pengine::report::document::Role::Promoted => { }
} } };
const _: fn(&str) -> Option<pengine::report::document::Role> = <pengine::report::document::Role>::parse;
const _: fn(pengine::report::document::Role) -> &'static str = <pengine::report::document::Role>::as_str;
const _: () = { fn pin(value: pengine::report::document::Role) -> impl Clone + Copy + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug + std::hash::Hash { value } };

const _: () = { fn pin(value: &pengine::report::document::ScoreEntry) { match value {
    pengine::report::document::ScoreEntry::Assignment { step, resource, node, score } => { let _: Is<pengine::explain::AssignStep> = type_of(step); let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); let _: Is<pengine::cib::Score> = type_of(score); }
    pengine::report::document::ScoreEntry::Promotion { resource, node, score } => { let _: Is<String> = type_of(resource); let _: Is<Option<String>> = type_of(node); let _: Is<pengine::cib::Score> = type_of(score); }
} } };
const _: () = { fn pin(value: pengine::report::document::ScoreEntry) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::document::SimulationReport) { match value {
    pengine::report::document::SimulationReport { format, effective_time, current_status, modifications, scores, utilization, actions, transition, execution, revised_status, timings, diagnostics, messages, errors, status } => { let _: Is<u32> = type_of(format); let _: Is<Option<pengine::report::document::TimeNote>> = type_of(effective_time); let _: Is<Option<pengine::report::document::ClusterStatus>> = type_of(current_status); let _: Is<Option<Vec<pengine::report::document::Step>>> = type_of(modifications); let _: Is<Option<Vec<pengine::report::document::ScoreEntry>>> = type_of(scores); let _: Is<Option<Vec<pengine::report::document::UtilizationEntry>>> = type_of(utilization); let _: Is<Option<Vec<pengine::report::document::PlannedAction>>> = type_of(actions); let _: Is<Option<pengine::transition::Transition>> = type_of(transition); let _: Is<Option<pengine::report::document::ExecutionReport>> = type_of(execution); let _: Is<Option<pengine::report::document::ClusterStatus>> = type_of(revised_status); let _: Is<Option<Vec<pengine::report::document::Timing>>> = type_of(timings); let _: Is<Vec<pengine::report::document::DiagnosticEntry>> = type_of(diagnostics); let _: Is<Vec<String>> = type_of(messages); let _: Is<Vec<String>> = type_of(errors); let _: Is<pengine::report::document::ExitStatus> = type_of(status); }
} } };
const _: fn(u8, String) -> pengine::report::document::SimulationReport = <pengine::report::document::SimulationReport>::ended;
const _: fn(Vec<pengine::report::document::Timing>) -> pengine::report::document::SimulationReport = <pengine::report::document::SimulationReport>::of_timings;
const _: fn(&pengine::report::document::SimulationReport) -> serde_json::Result<String> = <pengine::report::document::SimulationReport>::to_json;
const _: fn(&pengine::report::document::SimulationReport, &str) -> String = <pengine::report::document::SimulationReport>::to_xml;
const _: () = { fn pin(value: pengine::report::document::SimulationReport) -> impl Clone + Default + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::document::Step) { match value {
    pengine::report::document::Step::Quorum { value } => { let _: Is<String> = type_of(value); }
    pengine::report::document::Step::Watchdog { value } => { let _: Is<String> = type_of(value); }
    pengine::report::document::Step::Node { node, change } => { let _: Is<String> = type_of(node); let _: Is<pengine::report::document::NodeChange> = type_of(change); }
    pengine::report::document::Step::Ticket { ticket, change } => { let _: Is<String> = type_of(ticket); let _: Is<pengine::simulate::TicketChange> = type_of(change); }
    pengine::report::document::Step::Operation { specification } => { let _: Is<String> = type_of(specification); }
    pengine::report::document::Step::Attribute { name, value, node_id } => { let _: Is<String> = type_of(name); let _: Is<String> = type_of(value); let _: Is<String> = type_of(node_id); }
    pengine::report::document::Step::Pseudo { key, node } => { let _: Is<String> = type_of(key); let _: Is<Option<String>> = type_of(node); }
    pengine::report::document::Step::Resource { resource, operation, interval_ms, node } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(operation); let _: Is<u32> = type_of(interval_ms); let _: Is<String> = type_of(node); }
    pengine::report::document::Step::PretendedFailure { action, exit_status } => { let _: Is<u32> = type_of(action); let _: Is<i32> = type_of(exit_status); }
    pengine::report::document::Step::Fencing { node, fencing } => { let _: Is<String> = type_of(node); let _: Is<String> = type_of(fencing); }
    pengine::report::document::Step::Cluster { operation, resource, node } => { let _: Is<String> = type_of(operation); let _: Is<Option<String>> = type_of(resource); let _: Is<String> = type_of(node); }
} } };
const _: () = { fn pin(value: pengine::report::document::Step) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::document::TimeNote) { match value {
    pengine::report::document::TimeNote { seconds, source, text } => { let _: Is<i64> = type_of(seconds); let _: Is<pengine::report::document::TimeOrigin> = type_of(source); let _: Is<Option<String>> = type_of(text); }
} } };
const _: () = { fn pin(value: pengine::report::document::TimeNote) -> impl Clone + Eq + From<&'static pengine::simulate::EffectiveTime> + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::document::TimeOrigin) { match value {
    pengine::report::document::TimeOrigin::Given => { }
    pengine::report::document::TimeOrigin::Recorded => { }
    pengine::report::document::TimeOrigin::Real => { }
} } };
const _: () = { fn pin(value: pengine::report::document::TimeOrigin) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::document::Timing) { match value {
    pengine::report::document::Timing { file, seconds } => { let _: Is<String> = type_of(file); let _: Is<f64> = type_of(seconds); }
} } };
const _: () = { fn pin(value: pengine::report::document::Timing) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::document::UtilizationEntry) { match value {
    pengine::report::document::UtilizationEntry::Original { node, values } => { let _: Is<String> = type_of(node); let _: Is<pengine::report::document::Values> = type_of(values); }
    pengine::report::document::UtilizationEntry::Used { resource, node, values } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); let _: Is<pengine::report::document::Values> = type_of(values); }
    pengine::report::document::UtilizationEntry::Remaining { node, values } => { let _: Is<String> = type_of(node); let _: Is<pengine::report::document::Values> = type_of(values); }
} } };
const _: () = { fn pin(value: pengine::report::document::UtilizationEntry) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::document::Values) -> Is<std::collections::BTreeMap<String, String>> { type_of(value) } };

const _: () = { fn pin(value: &pengine::report::document::Verb) { match value {
    pengine::report::document::Verb::Migrate => { }
    pengine::report::document::Verb::Reload => { }
    pengine::report::document::Verb::RePromote => { }
    pengine::report::document::Verb::Stop => { }
    pengine::report::document::Verb::Recover => { }
    pengine::report::document::Verb::Move => { }
    pengine::report::document::Verb::Restart => { }
    pengine::report::document::Verb::Demote => { }
    pengine::report::document::Verb::Promote => { }
    pengine::report::document::Verb::Start => { }
} } };
const _: fn(pengine::report::document::Verb) -> &'static str = <pengine::report::document::Verb>::as_str;
const _: () = { fn pin(value: pengine::report::document::Verb) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: fn(&mut pengine::report::Page, &pengine::simulate::EffectiveTime) = pengine::report::effective_time;

const _: fn(i64) -> &'static str = pengine::report::execution_text;

const _: fn(i64) -> &'static str = pengine::report::exit_text;

use pengine::report::monitor as _;

const _: () = { fn pin(value: &pengine::report::monitor::Form) { match value {
    pengine::report::monitor::Form::Text => { }
    pengine::report::monitor::Form::Html(f0) => { let _: Is<Option<u64>> = type_of(f0); }
    pengine::report::monitor::Form::Xml(f0) => { let _: Is<String> = type_of(f0); }
    pengine::report::monitor::Form::OldXml => { }
} } };
const _: () = { fn pin(value: pengine::report::monitor::Form) -> impl Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::monitor::Section) { match value {
    pengine::report::monitor::Section::Stack => { }
    pengine::report::monitor::Section::Dc => { }
    pengine::report::monitor::Section::Times => { }
    pengine::report::monitor::Section::Counts => { }
    pengine::report::monitor::Section::Options => { }
    pengine::report::monitor::Section::MaintMode => { }
    pengine::report::monitor::Section::Nodes => { }
    pengine::report::monitor::Section::Resources => { }
    pengine::report::monitor::Section::Attributes => { }
    pengine::report::monitor::Section::Failcounts => { }
    pengine::report::monitor::Section::Operations => { }
    pengine::report::monitor::Section::Failures => { }
    pengine::report::monitor::Section::Tickets => { }
    pengine::report::monitor::Section::Bans => { }
} } };
const _: () = { fn pin() { let _: Is<[pengine::report::monitor::Section; 14]> = type_of(&<pengine::report::monitor::Section>::ALL); } };
const _: () = { fn pin() { let _: Is<[pengine::report::monitor::Section; 5]> = type_of(&<pengine::report::monitor::Section>::SUMMARY); } };
const _: () = { fn pin() { let _: Is<[pengine::report::monitor::Section; 8]> = type_of(&<pengine::report::monitor::Section>::USUAL); } };
const _: () = { fn pin(value: pengine::report::monitor::Section) -> impl Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::report::monitor::View) { match value {
    pengine::report::monitor::View { form, sections, ban_prefix, inactive, by_node, timing } => { let _: Is<pengine::report::monitor::Form> = type_of(form); let _: Is<std::collections::BTreeSet<pengine::report::monitor::Section>> = type_of(sections); let _: Is<String> = type_of(ban_prefix); let _: Is<bool> = type_of(inactive); let _: Is<bool> = type_of(by_node); let _: Is<bool> = type_of(timing); }
} } };
const _: fn(&pengine::report::monitor::View, &str) -> String = <pengine::report::monitor::View>::notice;
const _: () = { fn pin(value: pengine::report::monitor::View) -> impl Clone + Default + Send + Sync + std::fmt::Debug { value } };

const _: fn(&pengine::audit::Scenario) -> String = pengine::report::scenario_text;

use pengine::report::web as _;

const _: () = { fn pin() { let _: Is<&str> = type_of(&pengine::report::web::FILTER); } };

const _: () = { fn pin() { let _: Is<&str> = type_of(&pengine::report::web::SCRIPT); } };

const _: () = { fn pin() { let _: Is<&str> = type_of(&pengine::report::web::STYLE); } };

const _: () = { fn pin() { let _: Is<&str> = type_of(&pengine::report::web::TRANSITION_SCRIPT); } };

const _: () = { fn pin() { let _: Is<&str> = type_of(&pengine::report::web::TRANSITION_STYLE); } };

const _: fn(&pengine::report::document::SimulationReport) -> String = pengine::report::web::failures_section;

const _: fn(&str, &pengine::check::Findings) -> String = pengine::report::web::findings_section;

const _: fn(&pengine::report::document::SimulationReport, &[pengine::interruption::Interruption]) -> String = pengine::report::web::plan_section;

const _: fn(&pengine::report::document::SimulationReport, &[pengine::explain::ScoreSheet]) -> String = pengine::report::web::scores_section;

const _: fn(&pengine::report::document::SimulationReport, &pengine::check::Findings) -> String = pengine::report::web::summary_section;

const _: fn(Option<&pengine::transition::Transition>) -> String = pengine::report::web::transition_section;

const _: () = { fn pin<'c>(a0: &'c pengine::Cib, a1: &'c pengine::Settings) -> pengine::Schedule<'c> { pengine::schedule(a0, a1) } };

use pengine::simulate as _;

const _: () = { fn pin(value: &pengine::simulate::EffectiveTime) { match value {
    pengine::simulate::EffectiveTime { now, source } => { let _: Is<i64> = type_of(now); let _: Is<pengine::simulate::TimeSource> = type_of(source); }
} } };
const _: fn(&pengine::Cib, Option<&str>, i64) -> pengine::simulate::EffectiveTime = <pengine::simulate::EffectiveTime>::of;
const _: () = { fn pin(value: pengine::simulate::EffectiveTime) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };
const _: () = { fn pin(value: pengine::report::document::TimeNote) -> impl From<&'static pengine::simulate::EffectiveTime> { value } };

const _: () = { fn pin(value: &pengine::simulate::Injections) { match value {
    pengine::simulate::Injections { quorum, watchdog, node_up, node_down, node_fail, tickets, operations } => { let _: Is<Option<String>> = type_of(quorum); let _: Is<Option<String>> = type_of(watchdog); let _: Is<Vec<String>> = type_of(node_up); let _: Is<Vec<String>> = type_of(node_down); let _: Is<Vec<String>> = type_of(node_fail); let _: Is<Vec<(pengine::simulate::TicketChange, String)>> = type_of(tickets); let _: Is<Vec<String>> = type_of(operations); }
} } };
const _: fn(&pengine::simulate::Injections) -> bool = <pengine::simulate::Injections>::is_empty;
const _: fn(&pengine::simulate::Injections) -> bool = <pengine::simulate::Injections>::invents_nodes;
const _: () = { fn pin(value: pengine::simulate::Injections) -> impl Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::simulate::Refusal) { match value {
    pengine::simulate::Refusal::NoAgent { resource, node } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); }
    pengine::simulate::Refusal::InvalidClass { resource, class } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(class); }
    pengine::simulate::Refusal::NoProvider { resource } => { let _: Is<String> = type_of(resource); }
} } };
const _: () = { fn pin(value: pengine::simulate::Refusal) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin(value: &pengine::simulate::Session) { match value {
    pengine::simulate::Session { output, transition, graph, dot, input, cib, complete } => { let _: Is<Vec<pengine::report::Chunk>> = type_of(output); let _: Is<Option<pengine::transition::Transition>> = type_of(transition); let _: Is<Option<String>> = type_of(graph); let _: Is<Option<String>> = type_of(dot); let _: Is<Option<pengine::Cib>> = type_of(input); let _: Is<pengine::Cib> = type_of(cib); let _: Is<bool> = type_of(complete); }
} } };
const _: () = { fn pin(value: pengine::simulate::Session) -> impl Clone + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::simulate::SessionOptions) { match value {
    pengine::simulate::SessionOptions { process, execute, show_attributes, show_failcounts, show_scores, show_utilization, quiet, graph, transition, dot, diagnostics, keep_input, datetime, sanitized, injections, failures, real_now } => { let _: Is<bool> = type_of(process); let _: Is<bool> = type_of(execute); let _: Is<bool> = type_of(show_attributes); let _: Is<bool> = type_of(show_failcounts); let _: Is<bool> = type_of(show_scores); let _: Is<bool> = type_of(show_utilization); let _: Is<bool> = type_of(quiet); let _: Is<bool> = type_of(graph); let _: Is<bool> = type_of(transition); let _: Is<Option<pengine::transition::DotOptions>> = type_of(dot); let _: Is<Option<pengine::Severity>> = type_of(diagnostics); let _: Is<bool> = type_of(keep_input); let _: Is<Option<String>> = type_of(datetime); let _: Is<bool> = type_of(sanitized); let _: Is<pengine::simulate::Injections> = type_of(injections); let _: Is<Vec<String>> = type_of(failures); let _: Is<i64> = type_of(real_now); }
} } };
const _: () = { fn pin(value: pengine::simulate::SessionOptions) -> impl Clone + Default + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::simulate::SimulateError) { match value {
    pengine::simulate::SimulateError::UnknownNode(f0) => { let _: Is<String> = type_of(f0); }
    pengine::simulate::SimulateError::AmbiguousNodeState(f0) => { let _: Is<pengine::record::StateError> = type_of(f0); }
    pengine::simulate::SimulateError::AmbiguousWatchdog => { }
    pengine::simulate::SimulateError::Refused(f0) => { let _: Is<pengine::simulate::Refusal> = type_of(f0); }
} } };
const _: () = { fn pin(value: pengine::simulate::SimulateError) -> impl Clone + Eq + From<pengine::record::StateError> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin(value: &pengine::simulate::TicketChange) { match value {
    pengine::simulate::TicketChange::Grant => { }
    pengine::simulate::TicketChange::Revoke => { }
    pengine::simulate::TicketChange::Standby => { }
    pengine::simulate::TicketChange::Activate => { }
} } };
const _: () = { fn pin(value: pengine::simulate::TicketChange) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::simulate::TimeSource) { match value {
    pengine::simulate::TimeSource::Given(f0) => { let _: Is<String> = type_of(f0); }
    pengine::simulate::TimeSource::Recorded => { }
    pengine::simulate::TimeSource::Real => { }
} } };
const _: () = { fn pin(value: pengine::simulate::TimeSource) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: fn(pengine::Cib, &pengine::simulate::SessionOptions) -> std::result::Result<pengine::simulate::Session, pengine::simulate::SimulateError> = pengine::simulate::simulate;

const _: fn(pengine::Cib, &pengine::simulate::SessionOptions) -> std::result::Result<(pengine::simulate::Session, pengine::report::document::SimulationReport), pengine::simulate::SimulateError> = pengine::simulate::simulate_report;

use pengine::transition as _;

const _: () = { fn pin(value: &pengine::transition::Details) { match value {
    pengine::transition::Details { resource, attributes, params, downed, maintenance } => { let _: Is<Option<Vec<(&'static str, smol_str::SmolStr)>>> = type_of(resource); let _: Is<Vec<(std::sync::Arc<str>, smol_str::SmolStr)>> = type_of(attributes); let _: Is<Vec<(String, String)>> = type_of(params); let _: Is<Option<Vec<String>>> = type_of(downed); let _: Is<Option<Vec<(String, bool)>>> = type_of(maintenance); }
} } };
const _: () = { fn pin(value: pengine::transition::Details) -> impl Clone + Default + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::transition::DotOptions) { match value {
    pengine::transition::DotOptions { all_actions, numbers } => { let _: Is<bool> = type_of(all_actions); let _: Is<bool> = type_of(numbers); }
} } };
const _: () = { fn pin(value: pengine::transition::DotOptions) -> impl Clone + Copy + Default + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::transition::ElementKind) { match value {
    pengine::transition::ElementKind::Resource => { }
    pengine::transition::ElementKind::Pseudo => { }
    pengine::transition::ElementKind::Cluster => { }
} } };
const _: fn(pengine::transition::ElementKind) -> &'static str = <pengine::transition::ElementKind>::as_str;
const _: () = { fn pin(value: pengine::transition::ElementKind) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::transition::GraphAction) { match value {
    pengine::transition::GraphAction { kind, id, attributes, details } => { let _: Is<pengine::transition::ElementKind> = type_of(kind); let _: Is<u32> = type_of(id); let _: Is<Vec<(&'static str, smol_str::SmolStr)>> = type_of(attributes); let _: Is<Option<Box<pengine::transition::Details>>> = type_of(details); }
} } };
const _: for<'this> fn(&'this pengine::transition::GraphAction, &str) -> Option<&'this str> = <pengine::transition::GraphAction>::attribute;
const _: for<'this> fn(&'this pengine::transition::GraphAction, &str) -> Option<&'this str> = <pengine::transition::GraphAction>::detail;
const _: for<'this> fn(&'this pengine::transition::GraphAction, &str) -> Option<&'this str> = <pengine::transition::GraphAction>::resource;
const _: fn(&pengine::transition::GraphAction) -> u32 = <pengine::transition::GraphAction>::interval_ms;
const _: fn(&pengine::transition::GraphAction) -> i32 = <pengine::transition::GraphAction>::expected_status;
const _: fn(&pengine::transition::GraphAction) -> String = <pengine::transition::GraphAction>::parameter_digest;
const _: () = { fn pin(value: pengine::transition::GraphAction) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::transition::Synapse) { match value {
    pengine::transition::Synapse { priority, action, inputs } => { let _: Is<i32> = type_of(priority); let _: Is<pengine::transition::GraphAction> = type_of(action); let _: Is<Vec<u32>> = type_of(inputs); }
} } };
const _: () = { fn pin(value: pengine::transition::Synapse) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::transition::Transition) { match value {
    pengine::transition::Transition { header, synapses, absent } => { let _: Is<Vec<(&'static str, String)>> = type_of(header); let _: Is<Vec<pengine::transition::Synapse>> = type_of(synapses); let _: Is<Vec<pengine::transition::GraphAction>> = type_of(absent); }
} } };
const _: for<'this> fn(&'this pengine::transition::Transition, &str) -> Option<&'this str> = <pengine::transition::Transition>::option;
const _: fn(&pengine::transition::Transition, &str) -> bool = <pengine::transition::Transition>::is_fatal;
const _: fn(&pengine::transition::Transition) -> String = <pengine::transition::Transition>::to_xml;
const _: () = { fn pin(a0: &pengine::transition::Transition, a1: &mut (impl std::fmt::Write)) -> std::fmt::Result { <pengine::transition::Transition>::write_xml(a0, a1) } };
const _: () = { fn pin(value: pengine::transition::Transition) -> impl Clone + Default + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: for<'this> fn(&'this pengine::Cib) -> Option<&'this str> = <pengine::Cib>::upgraded_from;

const _: () = { fn pin(value: pengine::config::ConfigError) -> impl From<pengine::CibError> { value } };

const _: () = { fn pin(a0: impl Into<String>, a1: pengine::NodeState) -> pengine::NodeMembership { <pengine::NodeMembership>::new(a0, a1) } };

const _: () = { fn pin(value: &pengine::NodeState) { match value {
    pengine::NodeState::Online => { }
    pengine::NodeState::Lost => { }
    pengine::NodeState::Off => { }
    _ => {}
} } };
const _: () = { fn pin(value: pengine::NodeState) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash { value } };

const _: () = { fn pin(value: &pengine::audit::Assumption) { match value {
    pengine::audit::Assumption::NoLiveState => { }
    pengine::audit::Assumption::PromotionScores(f0) => { let _: Is<Vec<String>> = type_of(f0); }
    pengine::audit::Assumption::AgentAttributes(f0) => { let _: Is<Vec<(String, String)>> = type_of(f0); }
    pengine::audit::Assumption::UnsetAttributes(f0) => { let _: Is<Vec<String>> = type_of(f0); }
    pengine::audit::Assumption::Tickets(f0) => { let _: Is<Vec<String>> = type_of(f0); }
    pengine::audit::Assumption::FencingWorks => { }
    pengine::audit::Assumption::LostNodesAreOff => { }
    pengine::audit::Assumption::Quorum { needed, nodes } => { let _: Is<usize> = type_of(needed); let _: Is<usize> = type_of(nodes); }
    pengine::audit::Assumption::QuorumDevice => { }
    _ => {}
} } };
const _: () = { fn pin(value: pengine::audit::Assumption) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug + std::fmt::Display { value } };

const _: fn(&pengine::audit::Audit, pengine::audit::AuditReport) -> pengine::audit::Verdict = <pengine::audit::Audit>::verdict;
const _: fn(&pengine::Cib, &pengine::Settings, &pengine::audit::Premises) -> std::result::Result<pengine::audit::Audit, pengine::simulate::SimulateError> = <pengine::audit::Audit>::begin_with;
const _: fn(&pengine::audit::Audit, &pengine::audit::AuditReport, i64) -> String = <pengine::audit::Audit>::metrics;

const _: () = { fn pin(value: &pengine::audit::Cause) { match value {
    pengine::audit::Cause::NoNodes => { }
    pengine::audit::Cause::NoNodeLeft => { }
    pengine::audit::Cause::NoFenceDevice => { }
    pengine::audit::Cause::NoQuorum { left, needed, .. } => { let _: Is<usize> = type_of(left); let _: Is<usize> = type_of(needed); }
    pengine::audit::Cause::Unfenced { node, devices, .. } => { let _: Is<String> = type_of(node); let _: Is<Vec<(String, String)>> = type_of(devices); }
    pengine::audit::Cause::Unnoticed { service, only_promoted, .. } => { let _: Is<String> = type_of(service); let _: Is<bool> = type_of(only_promoted); }
    pengine::audit::Cause::Stuck { behind, has_failed, .. } => { let _: Is<String> = type_of(behind); let _: Is<bool> = type_of(has_failed); }
    pengine::audit::Cause::Decision(f0) => { let _: Is<Vec<pengine::explain::Chain>> = type_of(f0); }
    _ => {}
} } };
const _: () = { fn pin(value: pengine::audit::Cause) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin(value: &pengine::audit::Caveat) { match value {
    pengine::audit::Caveat::Unfenceable(f0) => { let _: Is<Vec<String>> = type_of(f0); }
    pengine::audit::Caveat::Unmonitored(f0) => { let _: Is<Vec<String>> = type_of(f0); }
    pengine::audit::Caveat::Obstacles { node, devices, .. } => { let _: Is<String> = type_of(node); let _: Is<Vec<(String, String)>> = type_of(devices); }
    _ => {}
} } };
const _: () = { fn pin(value: pengine::audit::Caveat) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin(value: &pengine::audit::Premises) { match value {
    pengine::audit::Premises { .. } => { }
} } };
const _: fn(pengine::audit::Premises, &str) -> pengine::audit::Premises = <pengine::audit::Premises>::node;
const _: fn(pengine::audit::Premises, Option<&str>, &str, &str) -> pengine::audit::Premises = <pengine::audit::Premises>::attribute;
const _: fn(pengine::audit::Premises) -> pengine::audit::Premises = <pengine::audit::Premises>::working_fencing;
const _: fn(pengine::audit::Premises, usize) -> pengine::audit::Premises = <pengine::audit::Premises>::quorum;
const _: () = { fn pin(value: pengine::audit::Premises) -> impl Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::audit::StuckPlan) { match value {
    pengine::audit::StuckPlan { scenario, causes, .. } => { let _: Is<pengine::audit::Scenario> = type_of(scenario); let _: Is<Vec<pengine::audit::Cause>> = type_of(causes); }
} } };
const _: () = { fn pin(value: pengine::audit::StuckPlan) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::audit::Verdict) { match value {
    pengine::audit::Verdict { sound, anything_runs, report, unpromoted, idle_causes, weak_points, stuck_plans, warnings, without_fencing, assumptions, .. } => { let _: Is<bool> = type_of(sound); let _: Is<bool> = type_of(anything_runs); let _: Is<pengine::audit::AuditReport> = type_of(report); let _: Is<Vec<String>> = type_of(unpromoted); let _: Is<Vec<pengine::audit::Cause>> = type_of(idle_causes); let _: Is<Vec<pengine::audit::WeakPoint>> = type_of(weak_points); let _: Is<Vec<pengine::audit::StuckPlan>> = type_of(stuck_plans); let _: Is<Vec<pengine::audit::Caveat>> = type_of(warnings); let _: Is<bool> = type_of(without_fencing); let _: Is<Vec<pengine::audit::Assumption>> = type_of(assumptions); }
} } };
const _: fn(&pengine::audit::Verdict) -> String = <pengine::audit::Verdict>::headline;
const _: fn(&pengine::audit::Verdict) -> String = <pengine::audit::Verdict>::to_text;
const _: fn(&pengine::audit::Verdict) -> String = <pengine::audit::Verdict>::to_full_text;
const _: fn(&pengine::audit::Verdict) -> serde_json::Result<String> = <pengine::audit::Verdict>::to_json;
const _: () = { fn pin(value: pengine::audit::Verdict) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::audit::WeakPoint) { match value {
    pengine::audit::WeakPoint { scenario, lost, demoted, causes, .. } => { let _: Is<pengine::audit::Scenario> = type_of(scenario); let _: Is<Vec<String>> = type_of(lost); let _: Is<Vec<String>> = type_of(demoted); let _: Is<Vec<pengine::audit::Cause>> = type_of(causes); }
} } };
const _: fn(&pengine::audit::WeakPoint) -> String = <pengine::audit::WeakPoint>::to_text;
const _: () = { fn pin(value: pengine::audit::WeakPoint) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: fn(&str, &str, i64) -> Vec<pengine::check::Finding> = pengine::check::new_findings;

const _: fn(&mut pengine::cib::EditableCib, &pengine::cib::EditableCib, &pengine::cib::EditableCib) = <pengine::cib::EditableCib>::merge;

const _: () = { fn pin() { let _: Is<pengine::cib::Score> = type_of(&<pengine::cib::Score>::MUST); } };
const _: () = { fn pin() { let _: Is<pengine::cib::Score> = type_of(&<pengine::cib::Score>::NEVER); } };
const _: () = { fn pin(value: pengine::cib::Score) -> impl Clone + Copy + Default + Eq + From<i32> + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::ops::Add<Output = pengine::cib::Score> + std::ops::AddAssign + std::ops::Neg<Output = pengine::cib::Score> { value } };
use pengine::config as _;

const _: () = { fn pin(value: &pengine::config::Attribute) { match value {
    pengine::config::Attribute { .. } => { }
} } };
const _: fn(pengine::config::Attribute) -> pengine::config::Rule = <pengine::config::Attribute>::is_set;
const _: fn(pengine::config::Attribute) -> pengine::config::Rule = <pengine::config::Attribute>::is_unset;
const _: () = { fn pin(a0: pengine::config::Attribute, a1: impl std::string::ToString) -> pengine::config::Rule { <pengine::config::Attribute>::is(a0, a1) } };
const _: () = { fn pin(a0: pengine::config::Attribute, a1: impl std::string::ToString) -> pengine::config::Rule { <pengine::config::Attribute>::is_not(a0, a1) } };
const _: fn(pengine::config::Attribute, i64) -> pengine::config::Rule = <pengine::config::Attribute>::at_least;
const _: fn(pengine::config::Attribute, i64) -> pengine::config::Rule = <pengine::config::Attribute>::less_than;
const _: () = { fn pin(value: pengine::config::Attribute) -> impl Clone + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::config::ClusterState) { match value {
    pengine::config::ClusterState { .. } => { }
} } };
const _: fn(pengine::config::ClusterState, bool) -> pengine::config::ClusterState = <pengine::config::ClusterState>::quorum;
const _: fn(pengine::config::ClusterState, &str, pengine::NodeState) -> pengine::config::ClusterState = <pengine::config::ClusterState>::node;
const _: fn(pengine::config::ClusterState, &str, &str) -> pengine::config::ClusterState = <pengine::config::ClusterState>::running;
const _: fn(pengine::config::ClusterState, &str, &str) -> pengine::config::ClusterState = <pengine::config::ClusterState>::promoted;
const _: () = { fn pin(a0: pengine::config::ClusterState, a1: &str, a2: &str, a3: impl std::string::ToString) -> pengine::config::ClusterState { <pengine::config::ClusterState>::attribute(a0, a1, a2, a3) } };
const _: fn(pengine::config::ClusterState, &str, &str, u32) -> pengine::config::ClusterState = <pengine::config::ClusterState>::promotion_score;
const _: fn(pengine::config::ClusterState, &str) -> pengine::config::ClusterState = <pengine::config::ClusterState>::ticket;
const _: () = { fn pin(value: pengine::config::ClusterState) -> impl Clone + Default + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::config::Colocation) { match value {
    pengine::config::Colocation { .. } => { }
} } };
const _: () = { fn pin(a0: impl Into<pengine::config::Subject>, a1: impl Into<pengine::config::Subject>, a2: impl Into<pengine::cib::Score>) -> pengine::config::Colocation { <pengine::config::Colocation>::new(a0, a1, a2) } };
const _: () = { fn pin(a0: impl std::iter::IntoIterator<Item = pengine::config::Set>, a1: impl Into<pengine::cib::Score>) -> pengine::config::Colocation { <pengine::config::Colocation>::sets(a0, a1) } };
const _: fn(pengine::config::Colocation, &str) -> pengine::config::Colocation = <pengine::config::Colocation>::by_attribute;
const _: fn(pengine::config::Colocation, &str) -> pengine::config::Colocation = <pengine::config::Colocation>::id;
const _: () = { fn pin(value: pengine::config::Colocation) -> impl Clone + Send + Sync + std::fmt::Debug { value } };
const _: () = { fn pin(value: pengine::config::Constraint) -> impl From<pengine::config::Colocation> { value } };

const _: () = { fn pin(value: &pengine::config::Config) { match value {
    pengine::config::Config { .. } => { }
} } };
const _: fn(&pengine::config::Config, &pengine::config::ClusterState) -> std::result::Result<pengine::Cib, pengine::config::ConfigError> = <pengine::config::Config>::in_state;
const _: fn() -> pengine::config::ConfigBuilder = <pengine::config::Config>::builder;
const _: fn(&pengine::Cib) -> std::result::Result<pengine::config::Config, pengine::config::ConfigError> = <pengine::config::Config>::from_cib;
const _: fn(&str) -> std::result::Result<pengine::config::Config, pengine::config::ConfigError> = <pengine::config::Config>::from_crm;
const _: for<'this> fn(&'this pengine::config::Config) -> &'this pengine::Cib = <pengine::config::Config>::cib;
const _: for<'this> fn(&'this pengine::config::Config) -> &'this [pengine::check::Finding] = <pengine::config::Config>::warnings;
const _: () = { fn pin(value: pengine::config::Config) -> impl Clone + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::config::ConfigBuilder) { match value {
    pengine::config::ConfigBuilder { .. } => { }
} } };
const _: () = { fn pin(a0: pengine::config::ConfigBuilder, a1: impl Into<pengine::config::Node>) -> pengine::config::ConfigBuilder { <pengine::config::ConfigBuilder>::node(a0, a1) } };
const _: () = { fn pin(a0: pengine::config::ConfigBuilder, a1: impl std::iter::IntoIterator<Item = impl Into<pengine::config::Node>>) -> pengine::config::ConfigBuilder { <pengine::config::ConfigBuilder>::nodes(a0, a1) } };
const _: fn(pengine::config::ConfigBuilder, pengine::config::Fencing) -> pengine::config::ConfigBuilder = <pengine::config::ConfigBuilder>::fencing;
const _: fn(pengine::config::ConfigBuilder, &str, u8, &[&str]) -> pengine::config::ConfigBuilder = <pengine::config::ConfigBuilder>::fencing_level;
const _: fn(pengine::config::ConfigBuilder, pengine::config::Resource) -> pengine::config::ConfigBuilder = <pengine::config::ConfigBuilder>::resource;
const _: () = { fn pin(a0: pengine::config::ConfigBuilder, a1: impl std::iter::IntoIterator<Item = pengine::config::Resource>) -> pengine::config::ConfigBuilder { <pengine::config::ConfigBuilder>::resources(a0, a1) } };
const _: () = { fn pin(a0: pengine::config::ConfigBuilder, a1: impl Into<pengine::config::Constraint>) -> pengine::config::ConfigBuilder { <pengine::config::ConfigBuilder>::constraint(a0, a1) } };
const _: () = { fn pin(a0: pengine::config::ConfigBuilder, a1: impl Into<pengine::config::Subject>, a2: &str, a3: impl Into<pengine::cib::Score>) -> pengine::config::ConfigBuilder { <pengine::config::ConfigBuilder>::prefer(a0, a1, a2, a3) } };
const _: () = { fn pin(a0: pengine::config::ConfigBuilder, a1: impl Into<pengine::config::Subject>, a2: impl Into<pengine::config::Subject>, a3: impl Into<pengine::cib::Score>) -> pengine::config::ConfigBuilder { <pengine::config::ConfigBuilder>::colocate(a0, a1, a2, a3) } };
const _: () = { fn pin(a0: pengine::config::ConfigBuilder, a1: impl Into<pengine::config::Step>, a2: impl Into<pengine::config::Step>) -> pengine::config::ConfigBuilder { <pengine::config::ConfigBuilder>::order(a0, a1, a2) } };
const _: () = { fn pin(a0: pengine::config::ConfigBuilder, a1: impl Into<pengine::cib::Score>) -> pengine::config::ConfigBuilder { <pengine::config::ConfigBuilder>::stickiness(a0, a1) } };
const _: fn(pengine::config::ConfigBuilder, std::time::Duration) -> pengine::config::ConfigBuilder = <pengine::config::ConfigBuilder>::timeout;
const _: fn(pengine::config::ConfigBuilder, std::time::Duration) -> pengine::config::ConfigBuilder = <pengine::config::ConfigBuilder>::fencing_timeout;
const _: fn(pengine::config::ConfigBuilder, pengine::config::NoQuorum) -> pengine::config::ConfigBuilder = <pengine::config::ConfigBuilder>::without_quorum;
const _: fn(pengine::config::ConfigBuilder, pengine::config::Strategy) -> pengine::config::ConfigBuilder = <pengine::config::ConfigBuilder>::strategy;
const _: fn(pengine::config::ConfigBuilder, std::time::Duration) -> pengine::config::ConfigBuilder = <pengine::config::ConfigBuilder>::wait_for_nodes;
const _: fn(pengine::config::ConfigBuilder, u32) -> pengine::config::ConfigBuilder = <pengine::config::ConfigBuilder>::max_jobs;
const _: fn(pengine::config::ConfigBuilder, u32) -> pengine::config::ConfigBuilder = <pengine::config::ConfigBuilder>::max_jobs_per_node;
const _: fn(pengine::config::ConfigBuilder, u32) -> pengine::config::ConfigBuilder = <pengine::config::ConfigBuilder>::max_migrations;
const _: () = { fn pin(a0: pengine::config::ConfigBuilder, a1: impl Into<String>, a2: impl std::string::ToString) -> pengine::config::ConfigBuilder { <pengine::config::ConfigBuilder>::option(a0, a1, a2) } };
const _: () = { fn pin(a0: pengine::config::ConfigBuilder, a1: impl Into<String>) -> pengine::config::ConfigBuilder { <pengine::config::ConfigBuilder>::remove(a0, a1) } };
const _: fn(pengine::config::ConfigBuilder) -> std::result::Result<pengine::config::Config, pengine::config::ConfigError> = <pengine::config::ConfigBuilder>::build;
const _: fn(&pengine::config::ConfigBuilder, &pengine::Cib) -> std::result::Result<pengine::config::Config, pengine::config::ConfigError> = <pengine::config::ConfigBuilder>::update;
const _: () = { fn pin(value: pengine::config::ConfigBuilder) -> impl Clone + Default + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::config::ConfigError) { match value {
    pengine::config::ConfigError { problems, .. } => { let _: Is<Vec<String>> = type_of(problems); }
} } };
const _: () = { fn pin(value: pengine::config::ConfigError) -> impl Clone + Eq + From<pengine::CibError> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin(value: &pengine::config::Constraint) { match value {
    pengine::config::Constraint { .. } => { }
} } };
const _: () = { fn pin(value: pengine::config::Constraint) -> impl Clone + From<pengine::config::Colocation> + From<pengine::config::Location> + From<pengine::config::Order> + From<pengine::config::Ticket> + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::config::Fencing) { match value {
    pengine::config::Fencing::ByCaller => { }
    pengine::config::Fencing::ByDevices => { }
    pengine::config::Fencing::Off => { }
    _ => {}
} } };
const _: () = { fn pin(value: pengine::config::Fencing) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::config::Location) { match value {
    pengine::config::Location { .. } => { }
} } };
const _: () = { fn pin(a0: impl Into<pengine::config::Subject>, a1: &str, a2: impl Into<pengine::cib::Score>) -> pengine::config::Location { <pengine::config::Location>::node(a0, a1, a2) } };
const _: () = { fn pin(a0: impl Into<pengine::config::Subject>, a1: pengine::config::Rule, a2: impl Into<pengine::cib::Score>) -> pengine::config::Location { <pengine::config::Location>::rule(a0, a1, a2) } };
const _: fn(pengine::config::Location, &str) -> pengine::config::Location = <pengine::config::Location>::id;
const _: () = { fn pin(value: pengine::config::Location) -> impl Clone + Send + Sync + std::fmt::Debug { value } };
const _: () = { fn pin(value: pengine::config::Constraint) -> impl From<pengine::config::Location> { value } };

const _: () = { fn pin(value: &pengine::config::Monitor) { match value {
    pengine::config::Monitor { .. } => { }
} } };
const _: fn(std::time::Duration) -> pengine::config::Monitor = <pengine::config::Monitor>::every;
const _: fn(pengine::config::Monitor, std::time::Duration) -> pengine::config::Monitor = <pengine::config::Monitor>::timeout;
const _: fn(pengine::config::Monitor, pengine::config::OnFail) -> pengine::config::Monitor = <pengine::config::Monitor>::on_fail;
const _: fn(pengine::config::Monitor, u32) -> pengine::config::Monitor = <pengine::config::Monitor>::failure_threshold;
const _: () = { fn pin(value: pengine::config::Monitor) -> impl Clone + From<std::time::Duration> + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::config::NoQuorum) { match value {
    pengine::config::NoQuorum::Stop => { }
    pengine::config::NoQuorum::Freeze => { }
    pengine::config::NoQuorum::Demote => { }
    pengine::config::NoQuorum::Ignore => { }
    _ => {}
} } };
const _: () = { fn pin(value: pengine::config::NoQuorum) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::config::Node) { match value {
    pengine::config::Node { .. } => { }
} } };
const _: () = { fn pin(a0: impl Into<String>) -> pengine::config::Node { <pengine::config::Node>::new(a0) } };
const _: () = { fn pin(a0: pengine::config::Node, a1: impl Into<String>, a2: impl std::string::ToString) -> pengine::config::Node { <pengine::config::Node>::attribute(a0, a1, a2) } };
const _: () = { fn pin(a0: pengine::config::Node, a1: impl Into<String>, a2: u32) -> pengine::config::Node { <pengine::config::Node>::capacity(a0, a1, a2) } };
const _: fn(pengine::config::Node) -> pengine::config::Node = <pengine::config::Node>::standby;
const _: () = { fn pin(value: pengine::config::Node) -> impl Clone + From<&'static str> + From<String> + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::config::OnFail) { match value {
    pengine::config::OnFail::Restart => { }
    pengine::config::OnFail::Stop => { }
    pengine::config::OnFail::Block => { }
    pengine::config::OnFail::Ignore => { }
    pengine::config::OnFail::Standby => { }
    pengine::config::OnFail::Fence => { }
    _ => {}
} } };
const _: () = { fn pin(value: pengine::config::OnFail) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::config::Operation) { match value {
    pengine::config::Operation::Start => { }
    pengine::config::Operation::Stop => { }
    pengine::config::Operation::Promote => { }
    pengine::config::Operation::Demote => { }
    pengine::config::Operation::Migrate => { }
    pengine::config::Operation::Notify => { }
    _ => {}
} } };
const _: () = { fn pin(value: pengine::config::Operation) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::config::Order) { match value {
    pengine::config::Order { .. } => { }
} } };
const _: () = { fn pin(a0: impl Into<pengine::config::Step>, a1: impl Into<pengine::config::Step>) -> pengine::config::Order { <pengine::config::Order>::new(a0, a1) } };
const _: () = { fn pin(a0: impl std::iter::IntoIterator<Item = pengine::config::Set>) -> pengine::config::Order { <pengine::config::Order>::sets(a0) } };
const _: fn(pengine::config::Order) -> pengine::config::Order = <pengine::config::Order>::optional;
const _: fn(pengine::config::Order) -> pengine::config::Order = <pengine::config::Order>::serialized;
const _: fn(pengine::config::Order) -> pengine::config::Order = <pengine::config::Order>::one_way;
const _: fn(pengine::config::Order, &str) -> pengine::config::Order = <pengine::config::Order>::id;
const _: () = { fn pin(value: pengine::config::Order) -> impl Clone + Send + Sync + std::fmt::Debug { value } };
const _: () = { fn pin(value: pengine::config::Constraint) -> impl From<pengine::config::Order> { value } };

const _: () = { fn pin(value: &pengine::config::Promotion) { match value {
    pengine::config::Promotion::Anywhere => { }
    pengine::config::Promotion::ByScore => { }
    _ => {}
} } };
const _: () = { fn pin(value: pengine::config::Promotion) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::config::Resource) { match value {
    pengine::config::Resource { .. } => { }
} } };
const _: () = { fn pin(a0: impl Into<String>) -> pengine::config::Resource { <pengine::config::Resource>::new(a0) } };
const _: () = { fn pin(a0: impl Into<String>, a1: impl std::iter::IntoIterator<Item = pengine::config::Resource>) -> pengine::config::Resource { <pengine::config::Resource>::group(a0, a1) } };
const _: fn(pengine::config::Resource, &str) -> pengine::config::Resource = <pengine::config::Resource>::kind;
const _: fn(pengine::config::Resource, pengine::agent::AgentName) -> pengine::config::Resource = <pengine::config::Resource>::agent;
const _: () = { fn pin(a0: pengine::config::Resource, a1: impl Into<String>, a2: impl std::string::ToString) -> pengine::config::Resource { <pengine::config::Resource>::parameter(a0, a1, a2) } };
const _: () = { fn pin(a0: pengine::config::Resource, a1: impl Into<String>, a2: u32) -> pengine::config::Resource { <pengine::config::Resource>::needs(a0, a1, a2) } };
const _: () = { fn pin(a0: pengine::config::Resource, a1: impl Into<pengine::config::Monitor>) -> pengine::config::Resource { <pengine::config::Resource>::monitor(a0, a1) } };
const _: fn(pengine::config::Resource, std::time::Duration) -> pengine::config::Resource = <pengine::config::Resource>::timeout;
const _: fn(pengine::config::Resource, pengine::config::Operation, std::time::Duration) -> pengine::config::Resource = <pengine::config::Resource>::timeout_of;
const _: fn(pengine::config::Resource) -> pengine::config::Resource = <pengine::config::Resource>::live_migration;
const _: () = { fn pin(a0: pengine::config::Resource, a1: impl Into<pengine::cib::Score>) -> pengine::config::Resource { <pengine::config::Resource>::stickiness(a0, a1) } };
const _: fn(pengine::config::Resource, i32) -> pengine::config::Resource = <pengine::config::Resource>::priority;
const _: fn(pengine::config::Resource, u32) -> pengine::config::Resource = <pengine::config::Resource>::move_after_failures;
const _: fn(pengine::config::Resource, std::time::Duration) -> pengine::config::Resource = <pengine::config::Resource>::forget_failures_after;
const _: fn(pengine::config::Resource) -> pengine::config::Resource = <pengine::config::Resource>::stopped;
const _: () = { fn pin(a0: pengine::config::Resource, a1: impl Into<String>, a2: impl std::string::ToString) -> pengine::config::Resource { <pengine::config::Resource>::meta(a0, a1, a2) } };
const _: fn(pengine::config::Resource) -> pengine::config::Resource = <pengine::config::Resource>::cloned;
const _: fn(pengine::config::Resource, u32) -> pengine::config::Resource = <pengine::config::Resource>::instances;
const _: fn(pengine::config::Resource, pengine::config::Promotion) -> pengine::config::Resource = <pengine::config::Resource>::promotable;
const _: fn(pengine::config::Resource, u32) -> pengine::config::Resource = <pengine::config::Resource>::promoted_instances;
const _: fn(pengine::config::Resource) -> pengine::config::Resource = <pengine::config::Resource>::notified;
const _: () = { fn pin(a0: pengine::config::Resource, a1: impl Into<String>, a2: impl std::string::ToString) -> pengine::config::Resource { <pengine::config::Resource>::clone_meta(a0, a1, a2) } };
const _: () = { fn pin(value: pengine::config::Resource) -> impl Clone + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::config::Rule) { match value {
    pengine::config::Rule { .. } => { }
} } };
const _: fn(pengine::config::Rule, pengine::config::Rule) -> pengine::config::Rule = <pengine::config::Rule>::and;
const _: fn(pengine::config::Rule, pengine::config::Rule) -> pengine::config::Rule = <pengine::config::Rule>::or;
const _: () = { fn pin(value: pengine::config::Rule) -> impl Clone + Send + Sync + std::fmt::Debug { value } };
use pengine::config::Score as _;

const _: () = { fn pin(value: &pengine::config::Set) { match value {
    pengine::config::Set { .. } => { }
} } };
const _: () = { fn pin(a0: impl std::iter::IntoIterator<Item = impl std::string::ToString>) -> pengine::config::Set { <pengine::config::Set>::new(a0) } };
const _: fn(pengine::config::Set) -> pengine::config::Set = <pengine::config::Set>::independent;
const _: fn(pengine::config::Set) -> pengine::config::Set = <pengine::config::Set>::any;
const _: fn(pengine::config::Set) -> pengine::config::Set = <pengine::config::Set>::promoted;
const _: () = { fn pin(value: pengine::config::Set) -> impl Clone + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::config::Step) { match value {
    pengine::config::Step { .. } => { }
} } };
const _: () = { fn pin(value: pengine::config::Step) -> impl Clone + From<&'static str> + From<String> + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::config::Strategy) { match value {
    pengine::config::Strategy::Balanced => { }
    pengine::config::Strategy::FewestResources => { }
    pengine::config::Strategy::Packed => { }
    _ => {}
} } };
const _: () = { fn pin(value: pengine::config::Strategy) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::config::Subject) { match value {
    pengine::config::Subject { .. } => { }
} } };
const _: () = { fn pin(value: pengine::config::Subject) -> impl Clone + From<&'static str> + From<String> + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::config::Ticket) { match value {
    pengine::config::Ticket { .. } => { }
} } };
const _: () = { fn pin(a0: impl Into<pengine::config::Subject>, a1: &str) -> pengine::config::Ticket { <pengine::config::Ticket>::new(a0, a1) } };
const _: fn(pengine::config::Ticket, pengine::config::TicketLoss) -> pengine::config::Ticket = <pengine::config::Ticket>::on_loss;
const _: fn(pengine::config::Ticket, &str) -> pengine::config::Ticket = <pengine::config::Ticket>::id;
const _: () = { fn pin(value: pengine::config::Ticket) -> impl Clone + Send + Sync + std::fmt::Debug { value } };
const _: () = { fn pin(value: pengine::config::Constraint) -> impl From<pengine::config::Ticket> { value } };

const _: () = { fn pin(value: &pengine::config::TicketLoss) { match value {
    pengine::config::TicketLoss::Stop => { }
    pengine::config::TicketLoss::Demote => { }
    pengine::config::TicketLoss::Freeze => { }
    pengine::config::TicketLoss::Fence => { }
    _ => {}
} } };
const _: () = { fn pin(value: pengine::config::TicketLoss) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(a0: impl Into<String>) -> pengine::config::Attribute { pengine::config::attribute(a0) } };

const _: () = { fn pin(a0: impl Into<String>) -> pengine::config::Step { pengine::config::demote(a0) } };

const _: () = { fn pin(a0: impl Into<String>) -> pengine::config::Step { pengine::config::promote(a0) } };

const _: () = { fn pin(a0: impl Into<String>) -> pengine::config::Subject { pengine::config::promoted(a0) } };

const _: fn(u64) -> std::time::Duration = pengine::config::secs;
const _: () = { const fn pin(a0: u64) -> std::time::Duration { pengine::config::secs(a0) } };

const _: () = { fn pin(a0: impl Into<String>) -> pengine::config::Step { pengine::config::start(a0) } };

const _: () = { fn pin(a0: impl Into<String>) -> pengine::config::Step { pengine::config::stop(a0) } };

const _: () = { fn pin(a0: impl Into<String>) -> pengine::config::Subject { pengine::config::unpromoted(a0) } };
use pengine::controller as _;

const _: () = { fn pin(value: &pengine::controller::Change) { match value {
    pengine::controller::Change { .. } => { }
} } };
const _: fn(pengine::config::ConfigBuilder) -> pengine::controller::Change = <pengine::controller::Change>::update;
const _: fn(&str) -> pengine::controller::Change = <pengine::controller::Change>::remove;
const _: fn(pengine::config::Config) -> pengine::controller::Change = <pengine::controller::Change>::replace;
const _: fn(&str, bool) -> pengine::controller::Change = <pengine::controller::Change>::standby;
const _: fn(&str, bool) -> pengine::controller::Change = <pengine::controller::Change>::maintenance;
const _: fn(&str, &str, Option<&str>) -> pengine::controller::Change = <pengine::controller::Change>::attribute;
const _: fn(&str) -> pengine::controller::Change = <pengine::controller::Change>::fence;
const _: fn(&str) -> pengine::controller::Change = <pengine::controller::Change>::confirm_off;
const _: fn(&str) -> pengine::controller::Change = <pengine::controller::Change>::start;
const _: fn(&str) -> pengine::controller::Change = <pengine::controller::Change>::stop;
const _: fn(&str) -> pengine::controller::Change = <pengine::controller::Change>::restart;
const _: fn(&str, &str) -> pengine::controller::Change = <pengine::controller::Change>::move_to;
const _: fn(&str, &str) -> pengine::controller::Change = <pengine::controller::Change>::ban;
const _: fn(&str) -> pengine::controller::Change = <pengine::controller::Change>::clear_moves;
const _: fn(&str) -> pengine::controller::Change = <pengine::controller::Change>::cleanup;
const _: fn(&str) -> pengine::controller::Change = <pengine::controller::Change>::refresh;
const _: fn(&str, bool) -> pengine::controller::Change = <pengine::controller::Change>::manage;
const _: fn(&str, bool) -> pengine::controller::Change = <pengine::controller::Change>::ticket;
const _: () = { fn pin(value: pengine::controller::Change) -> impl Clone + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::controller::Controller) { match value {
    pengine::controller::Controller { .. } => { }
} } };
const _: fn(&mut pengine::controller::Controller, pengine::controller::Time, pengine::controller::Change) -> std::result::Result<(), pengine::controller::Error> = <pengine::controller::Controller>::apply;
const _: fn(&pengine::controller::Controller) -> bool = <pengine::controller::Controller>::has_waiting_change;
const _: fn(&pengine::controller::Controller, &pengine::controller::Change) -> std::result::Result<pengine::controller::Preview, pengine::controller::Error> = <pengine::controller::Controller>::preview;
const _: fn(&pengine::controller::Controller) -> Vec<u8> = <pengine::controller::Controller>::save;
const _: fn(&[u8], pengine::controller::Time) -> std::result::Result<pengine::controller::Controller, pengine::controller::Error> = <pengine::controller::Controller>::restore;
const _: fn(&[u8]) -> std::result::Result<pengine::config::Config, pengine::controller::Error> = <pengine::controller::Controller>::saved_config;
const _: fn(&pengine::controller::Controller) -> pengine::controller::Status = <pengine::controller::Controller>::status;
const _: fn(&pengine::config::Config, pengine::controller::Time) -> std::result::Result<pengine::controller::Controller, pengine::controller::Error> = <pengine::controller::Controller>::new;
const _: fn(&mut pengine::controller::Controller, pengine::controller::Time, pengine::controller::Event) -> std::result::Result<(), pengine::controller::Error> = <pengine::controller::Controller>::handle;
const _: fn(&mut pengine::controller::Controller) -> Option<pengine::controller::Job> = <pengine::controller::Controller>::poll_job;
const _: fn(&mut pengine::controller::Controller, pengine::controller::Time, pengine::controller::JobId, pengine::controller::Outcome) -> std::result::Result<(), pengine::controller::Error> = <pengine::controller::Controller>::finish;
const _: fn(&pengine::controller::Controller) -> Option<pengine::controller::Time> = <pengine::controller::Controller>::poll_timeout;
const _: fn(&mut pengine::controller::Controller) -> Option<pengine::controller::Notice> = <pengine::controller::Controller>::poll_notice;
const _: () = { fn pin<'this>(a0: &'this pengine::controller::Controller) -> impl Iterator<Item = &'this pengine::controller::Job> { <pengine::controller::Controller>::open_jobs(a0) } };
const _: fn(&pengine::controller::Controller) -> bool = <pengine::controller::Controller>::is_settled;
const _: fn(&pengine::controller::Controller, &str) -> std::result::Result<pengine::explain::Diagnosis, pengine::controller::Error> = <pengine::controller::Controller>::explain;
const _: for<'this> fn(&'this pengine::controller::Controller) -> &'this pengine::Cib = <pengine::controller::Controller>::cib;
const _: () = { fn pin(value: pengine::controller::Controller) -> impl Clone + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::controller::Error) { match value {
    pengine::controller::Error::UnknownNode(f0) => { let _: Is<String> = type_of(f0); }
    pengine::controller::Error::UnknownResource(f0) => { let _: Is<String> = type_of(f0); }
    pengine::controller::Error::UnknownTicket(f0) => { let _: Is<String> = type_of(f0); }
    pengine::controller::Error::Offline(f0) => { let _: Is<String> = type_of(f0); }
    pengine::controller::Error::UnknownJob(f0) => { let _: Is<pengine::controller::JobId> = type_of(f0); }
    pengine::controller::Error::ClosedJob(f0) => { let _: Is<pengine::controller::JobId> = type_of(f0); }
    pengine::controller::Error::WrongOutcome(f0) => { let _: Is<pengine::controller::JobId> = type_of(f0); }
    pengine::controller::Error::Config(f0) => { let _: Is<pengine::config::ConfigError> = type_of(f0); }
    pengine::controller::Error::Refused(f0) => { let _: Is<String> = type_of(f0); }
    pengine::controller::Error::Damaged => { }
    pengine::controller::Error::OtherVersion => { }
    _ => {}
} } };
const _: () = { fn pin(value: pengine::controller::Error) -> impl Clone + Eq + From<pengine::config::ConfigError> + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin(value: &pengine::controller::Event) { match value {
    pengine::controller::Event::Members { online, quorum } => { let _: Is<Vec<String>> = type_of(online); let _: Is<bool> = type_of(quorum); }
    pengine::controller::Event::Tick => { }
    pengine::controller::Event::PromotionScore { resource, node, score } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); let _: Is<Option<u32>> = type_of(score); }
    pengine::controller::Event::Attribute { node, name, value } => { let _: Is<String> = type_of(node); let _: Is<String> = type_of(name); let _: Is<Option<String>> = type_of(value); }
    pengine::controller::Event::Failed { resource, node } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); }
    pengine::controller::Event::Leaving { node } => { let _: Is<String> = type_of(node); }
    _ => {}
} } };
const _: () = { fn pin(a0: impl std::iter::IntoIterator<Item = impl std::string::ToString>, a1: bool) -> pengine::controller::Event { <pengine::controller::Event>::members(a0, a1) } };
const _: fn(&str, &str, Option<u32>) -> pengine::controller::Event = <pengine::controller::Event>::promotion_score;
const _: () = { fn pin(value: pengine::controller::Event) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::controller::Instance) { match value {
    pengine::controller::Instance { node, promoted, failed, .. } => { let _: Is<String> = type_of(node); let _: Is<bool> = type_of(promoted); let _: Is<bool> = type_of(failed); }
} } };
const _: () = { fn pin(value: pengine::controller::Instance) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::controller::Job) { match value {
    pengine::controller::Job { .. } => { }
} } };
const _: fn(&pengine::controller::Job) -> pengine::controller::JobId = <pengine::controller::Job>::id;
const _: for<'this> fn(&'this pengine::controller::Job) -> &'this pengine::controller::Work = <pengine::controller::Job>::work;
const _: fn(&pengine::controller::Job) -> std::time::Duration = <pengine::controller::Job>::timeout;
const _: for<'this> fn(&'this pengine::controller::Job) -> &'this str = <pengine::controller::Job>::kind;
const _: () = { fn pin<'this>(a0: &'this pengine::controller::Job) -> impl Iterator<Item = (&'this str, &'this str)> { <pengine::controller::Job>::parameters(a0) } };
const _: for<'this> fn(&'this pengine::controller::Job, &str) -> Option<&'this str> = <pengine::controller::Job>::parameter;
const _: () = { fn pin<'this>(a0: &'this pengine::controller::Job) -> impl Iterator<Item = &'this str> { <pengine::controller::Job>::notified_of(a0) } };
const _: for<'this> fn(&'this pengine::controller::Job, &str) -> Option<&'this str> = <pengine::controller::Job>::meta;
const _: for<'this> fn(&'this pengine::controller::Job) -> &'this str = <pengine::controller::Job>::action;
const _: () = { fn pin(value: pengine::controller::Job) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug + std::fmt::Display { value } };
const _: () = { fn pin<'de>(value: pengine::controller::Job) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine::controller::JobId) { match value {
    pengine::controller::JobId { .. } => { }
} } };
const _: () = { fn pin(value: pengine::controller::JobId) -> impl Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug + std::fmt::Display + std::hash::Hash { value } };
const _: () = { fn pin<'de>(value: pengine::controller::JobId) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine::controller::NodeStatus) { match value {
    pengine::controller::NodeStatus { name, state, standby, maintenance, .. } => { let _: Is<String> = type_of(name); let _: Is<pengine::NodeState> = type_of(state); let _: Is<bool> = type_of(standby); let _: Is<bool> = type_of(maintenance); }
} } };
const _: () = { fn pin(value: pengine::controller::NodeStatus) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::controller::Notice) { match value {
    pengine::controller::Notice::Failed { work, reason, .. } => { let _: Is<pengine::controller::Work> = type_of(work); let _: Is<String> = type_of(reason); }
    pengine::controller::Notice::JobClosed { job, .. } => { let _: Is<pengine::controller::Job> = type_of(job); }
    pengine::controller::Notice::MayLeave { node, .. } => { let _: Is<String> = type_of(node); }
    pengine::controller::Notice::ChangeRefused { reason, .. } => { let _: Is<String> = type_of(reason); }
    pengine::controller::Notice::Warning { text, .. } => { let _: Is<String> = type_of(text); }
    _ => {}
} } };
const _: () = { fn pin(value: pengine::controller::Notice) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug + std::fmt::Display { value } };
const _: () = { fn pin<'de>(value: pengine::controller::Notice) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine::controller::Outcome) { match value {
    pengine::controller::Outcome::Done => { }
    pengine::controller::Outcome::Running => { }
    pengine::controller::Outcome::Promoted => { }
    pengine::controller::Outcome::Stopped => { }
    pengine::controller::Outcome::Failed(f0) => { let _: Is<String> = type_of(f0); }
    pengine::controller::Outcome::Unavailable(f0) => { let _: Is<String> = type_of(f0); }
    pengine::controller::Outcome::TimedOut => { }
    _ => {}
} } };
const _: () = { fn pin(a0: impl std::string::ToString) -> pengine::controller::Outcome { <pengine::controller::Outcome>::failed(a0) } };
const _: () = { fn pin(value: pengine::controller::Outcome) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine::controller::Outcome) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine::controller::Preview) { match value {
    pengine::controller::Preview { work, status, .. } => { let _: Is<Vec<pengine::controller::Work>> = type_of(work); let _: Is<pengine::controller::Status> = type_of(status); }
} } };
const _: () = { fn pin(value: pengine::controller::Preview) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::controller::Problem) { match value {
    pengine::controller::Problem { subject, text, cause, .. } => { let _: Is<Option<String>> = type_of(subject); let _: Is<String> = type_of(text); let _: Is<Option<String>> = type_of(cause); }
} } };
const _: () = { fn pin(value: pengine::controller::Problem) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin(value: &pengine::controller::ResourceStatus) { match value {
    pengine::controller::ResourceStatus { name, instances, .. } => { let _: Is<String> = type_of(name); let _: Is<Vec<pengine::controller::Instance>> = type_of(instances); }
} } };
const _: () = { fn pin(value: pengine::controller::ResourceStatus) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::controller::Status) { match value {
    pengine::controller::Status { quorum, nodes, resources, problems, notes, .. } => { let _: Is<bool> = type_of(quorum); let _: Is<Vec<pengine::controller::NodeStatus>> = type_of(nodes); let _: Is<Vec<pengine::controller::ResourceStatus>> = type_of(resources); let _: Is<Vec<pengine::controller::Problem>> = type_of(problems); let _: Is<Vec<pengine::controller::Problem>> = type_of(notes); }
} } };
const _: for<'this> fn(&'this pengine::controller::Status, &str) -> Vec<&'this str> = <pengine::controller::Status>::running_on;
const _: for<'this> fn(&'this pengine::controller::Status, &str) -> Vec<&'this str> = <pengine::controller::Status>::promoted_on;
const _: () = { fn pin(value: pengine::controller::Status) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::controller::Time) { match value {
    pengine::controller::Time { .. } => { }
} } };
const _: fn(std::time::Duration, std::time::SystemTime) -> pengine::controller::Time = <pengine::controller::Time>::new;
const _: fn(u64) -> pengine::controller::Time = <pengine::controller::Time>::from_secs;
const _: fn(pengine::controller::Time, pengine::controller::Time) -> std::time::Duration = <pengine::controller::Time>::since;
const _: () = { fn pin(value: pengine::controller::Time) -> impl Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::hash::Hash + std::ops::Add<std::time::Duration, Output = pengine::controller::Time> + std::ops::AddAssign<std::time::Duration> { value } };

const _: () = { fn pin(value: &pengine::controller::Work) { match value {
    pengine::controller::Work::Monitor { resource, node, interval, .. } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); let _: Is<Option<std::time::Duration>> = type_of(interval); }
    pengine::controller::Work::Start { resource, node, .. } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); }
    pengine::controller::Work::Stop { resource, node, .. } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); }
    pengine::controller::Work::Promote { resource, node, .. } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); }
    pengine::controller::Work::Demote { resource, node, .. } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); }
    pengine::controller::Work::MigrateTo { resource, node, target, .. } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); let _: Is<String> = type_of(target); }
    pengine::controller::Work::MigrateFrom { resource, node, source, .. } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); let _: Is<String> = type_of(source); }
    pengine::controller::Work::Reload { resource, node, .. } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); }
    pengine::controller::Work::Notify { resource, node, operation, is_done, .. } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); let _: Is<String> = type_of(operation); let _: Is<bool> = type_of(is_done); }
    pengine::controller::Work::Fence { node, reboot, .. } => { let _: Is<String> = type_of(node); let _: Is<bool> = type_of(reboot); }
    pengine::controller::Work::Unfence { node, .. } => { let _: Is<String> = type_of(node); }
    pengine::controller::Work::Other { resource, node, operation, .. } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); let _: Is<String> = type_of(operation); }
    _ => {}
} } };
const _: for<'this> fn(&'this pengine::controller::Work) -> Option<&'this str> = <pengine::controller::Work>::resource;
const _: for<'this> fn(&'this pengine::controller::Work) -> &'this str = <pengine::controller::Work>::node;
const _: () = { fn pin(value: pengine::controller::Work) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug + std::fmt::Display + std::hash::Hash { value } };
const _: () = { fn pin<'de>(value: pengine::controller::Work) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine::crm_language::Problem) { match value {
    pengine::crm_language::Problem::OpenQuote { mark } => { let _: Is<char> = type_of(mark); }
    pengine::crm_language::Problem::UnknownCommand { word, nearest } => { let _: Is<String> = type_of(word); let _: Is<Option<String>> = type_of(nearest); }
    pengine::crm_language::Problem::ShellCommand { word } => { let _: Is<String> = type_of(word); }
    pengine::crm_language::Problem::Missing(f0) => { let _: Is<pengine::crm_language::Expected> = type_of(f0); }
    pengine::crm_language::Problem::UnexpectedWord { word, nearest } => { let _: Is<String> = type_of(word); let _: Is<Option<String>> = type_of(nearest); }
    pengine::crm_language::Problem::NoSuchChoice { choice, word, known } => { let _: Is<pengine::crm_language::Choice> = type_of(choice); let _: Is<String> = type_of(word); let _: Is<Vec<&'static str>> = type_of(known); }
    pengine::crm_language::Problem::BlankBesideEquals { word } => { let _: Is<String> = type_of(word); }
    pengine::crm_language::Problem::InvalidType { word } => { let _: Is<String> = type_of(word); }
    pengine::crm_language::Problem::BlankInValue { value } => { let _: Is<String> = type_of(value); }
    pengine::crm_language::Problem::MissingColon { word } => { let _: Is<String> = type_of(word); }
    pengine::crm_language::Problem::IdWithoutColon { word } => { let _: Is<String> = type_of(word); }
    pengine::crm_language::Problem::MissingBackslash { word } => { let _: Is<String> = type_of(word); }
    pengine::crm_language::Problem::ShellSyntax { letter } => { let _: Is<char> = type_of(letter); }
    pengine::crm_language::Problem::NoOptionValue { name } => { let _: Is<String> = type_of(name); }
    pengine::crm_language::Problem::UnknownOperation { name, nearest } => { let _: Is<String> = type_of(name); let _: Is<Option<String>> = type_of(nearest); }
    pengine::crm_language::Problem::CommentBehindCommand => { }
    pengine::crm_language::Problem::MixedRule => { }
    pengine::crm_language::Problem::IncompleteDateRange => { }
    pengine::crm_language::Problem::NotLast { word } => { let _: Is<String> = type_of(word); }
    pengine::crm_language::Problem::LateOperationAttribute { name } => { let _: Is<String> = type_of(name); }
    pengine::crm_language::Problem::NoInterval { operation } => { let _: Is<String> = type_of(operation); }
    pengine::crm_language::Problem::NestedSet => { }
    pengine::crm_language::Problem::EmptySet => { }
    pengine::crm_language::Problem::OpenBracket(f0) => { let _: Is<char> = type_of(f0); }
    pengine::crm_language::Problem::WrongBracket { open, close } => { let _: Is<char> = type_of(open); let _: Is<char> = type_of(close); }
    pengine::crm_language::Problem::StrayBracket { close } => { let _: Is<char> = type_of(close); }
    pengine::crm_language::Problem::AttributeWithoutType => { }
    pengine::crm_language::Problem::DashesInComment => { }
    pengine::crm_language::Problem::NotXml { message } => { let _: Is<String> = type_of(message); }
    pengine::crm_language::Problem::UnknownElement { name } => { let _: Is<String> = type_of(name); }
    pengine::crm_language::Problem::InvalidId { id } => { let _: Is<String> = type_of(id); }
    pengine::crm_language::Problem::Duplicate { id, first_line } => { let _: Is<String> = type_of(id); let _: Is<u32> = type_of(first_line); }
    pengine::crm_language::Problem::Exists { id } => { let _: Is<String> = type_of(id); }
    pengine::crm_language::Problem::DuplicateMember { id } => { let _: Is<String> = type_of(id); }
    pengine::crm_language::Problem::UnknownResource { id, nearest } => { let _: Is<String> = type_of(id); let _: Is<Option<String>> = type_of(nearest); }
    pengine::crm_language::Problem::UnknownTemplate { id, nearest } => { let _: Is<String> = type_of(id); let _: Is<Option<String>> = type_of(nearest); }
    pengine::crm_language::Problem::UnknownReference { id } => { let _: Is<String> = type_of(id); }
    pengine::crm_language::Problem::InOtherContainer { id, container } => { let _: Is<String> = type_of(id); let _: Is<String> = type_of(container); }
    pengine::crm_language::Problem::NotContainable { id, container } => { let _: Is<String> = type_of(id); let _: Is<&'static str> = type_of(container); }
    pengine::crm_language::Problem::DuplicateOperation { resource, operation } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(operation); }
    pengine::crm_language::Problem::IdInUse { id } => { let _: Is<String> = type_of(id); }
    pengine::crm_language::Problem::UnusableName { name, id } => { let _: Is<String> = type_of(name); let _: Is<String> = type_of(id); }
    pengine::crm_language::Problem::UnknownAttribute { element, attribute } => { let _: Is<String> = type_of(element); let _: Is<String> = type_of(attribute); }
    pengine::crm_language::Problem::InvalidValue { attribute, value, known } => { let _: Is<String> = type_of(attribute); let _: Is<String> = type_of(value); let _: Is<Vec<&'static str>> = type_of(known); }
    pengine::crm_language::Problem::InvalidScore { score } => { let _: Is<String> = type_of(score); }
    pengine::crm_language::Problem::HiddenPassword => { }
    pengine::crm_language::Problem::ScatteredOperations => { }
    pengine::crm_language::Problem::EmptyContainer => { }
    pengine::crm_language::Problem::OldUser => { }
    pengine::crm_language::Problem::SuspiciousName { word, keyword } => { let _: Is<String> = type_of(word); let _: Is<String> = type_of(keyword); }
    pengine::crm_language::Problem::LateDescription => { }
    pengine::crm_language::Problem::UnknownNode { name, nearest } => { let _: Is<String> = type_of(name); let _: Is<Option<String>> = type_of(nearest); }
    pengine::crm_language::Problem::TypographicQuotes => { }
    pengine::crm_language::Problem::MonitorOnce => { }
    pengine::crm_language::Problem::MetaAmongParameters { name } => { let _: Is<String> = type_of(name); }
    _ => {}
} } };

const _: () = { fn pin(value: pengine::crm_mon::CrmMon) -> impl Clone + Send + Sync + clap::Args + clap::CommandFactory + clap::FromArgMatches + clap::Parser + pengine_host::monitor::Monitor<View = pengine::report::monitor::View> + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::Bond) { match value {
    pengine::explain::Bond::Group { id } => { let _: Is<String> = type_of(id); }
    pengine::explain::Bond::Colocation { id, role } => { let _: Is<String> = type_of(id); let _: Is<Option<pengine::report::document::Role>> = type_of(role); }
    pengine::explain::Bond::Order => { }
    pengine::explain::Bond::Ordered { id } => { let _: Is<String> = type_of(id); }
    pengine::explain::Bond::Set { id, members } => { let _: Is<String> = type_of(id); let _: Is<Vec<String>> = type_of(members); }
    pengine::explain::Bond::Preferred { id } => { let _: Is<String> = type_of(id); }
    pengine::explain::Bond::Apart { id } => { let _: Is<String> = type_of(id); }
    pengine::explain::Bond::Followed { id } => { let _: Is<String> = type_of(id); }
    pengine::explain::Bond::Node { node } => { let _: Is<String> = type_of(node); }
    pengine::explain::Bond::Parts { id } => { let _: Is<String> = type_of(id); }
    pengine::explain::Bond::Load => { }
    _ => {}
} } };

const _: () = { fn pin(value: &pengine::explain::Chain) { match value {
    pengine::explain::Chain { fact, rules, path, .. } => { let _: Is<pengine::explain::Fact> = type_of(fact); let _: Is<Vec<pengine::explain::Rule>> = type_of(rules); let _: Is<Vec<pengine::explain::Dependency>> = type_of(path); }
} } };
const _: fn(&pengine::explain::Chain) -> bool = <pengine::explain::Chain>::is_remark;
const _: fn(&[pengine::explain::Chain]) -> Vec<String> = <pengine::explain::Chain>::summaries;
const _: fn(&[pengine::explain::Chain]) -> String = <pengine::explain::Chain>::brief;
const _: fn(&pengine::explain::Chain) -> Vec<String> = <pengine::explain::Chain>::consequences;
const _: () = { fn pin(value: pengine::explain::Chain) -> impl Clone + Eq + From<pengine::explain::Fact> + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::DeviceObstacle) { match value {
    pengine::explain::DeviceObstacle { device, reason, .. } => { let _: Is<String> = type_of(device); let _: Is<String> = type_of(reason); }
} } };
const _: () = { fn pin(value: pengine::explain::DeviceObstacle) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::Diagnosis) { match value {
    pengine::explain::Diagnosis { explanation, chains, waits, tool, answer, companions, later, hints, .. } => { let _: Is<pengine::explain::Explanation> = type_of(explanation); let _: Is<Vec<pengine::explain::Chain>> = type_of(chains); let _: Is<Vec<pengine::explain::Wait>> = type_of(waits); let _: Is<pengine::explain::Tool> = type_of(tool); let _: Is<Option<pengine::explain::Answer>> = type_of(answer); let _: Is<Vec<pengine::explain::Companion>> = type_of(companions); let _: Is<Vec<pengine::explain::LaterAction>> = type_of(later); let _: Is<Vec<pengine::explain::Hint>> = type_of(hints); }
} } };

const _: () = { fn pin(value: &pengine::explain::Effect) { match value {
    pengine::explain::Effect::Ignore => { }
    pengine::explain::Effect::Demote => { }
    pengine::explain::Effect::Restart => { }
    pengine::explain::Effect::Reconnect => { }
    pengine::explain::Effect::RestartContainer => { }
    pengine::explain::Effect::Ban => { }
    pengine::explain::Effect::Block => { }
    pengine::explain::Effect::Stop => { }
    pengine::explain::Effect::StopOthers => { }
    pengine::explain::Effect::Standby => { }
    pengine::explain::Effect::Fence => { }
    pengine::explain::Effect::NoFencing => { }
    pengine::explain::Effect::CountHealth => { }
    pengine::explain::Effect::Remember => { }
    _ => {}
} } };
const _: () = { fn pin(value: pengine::explain::Effect) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::Fact) { match value {
    pengine::explain::Fact::Failure { resource, node, failure, count, forbids, is_over, .. } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); let _: Is<pengine::explain::FailureNote> = type_of(failure); let _: Is<pengine::cib::Score> = type_of(count); let _: Is<Option<pengine::explain::Reach>> = type_of(forbids); let _: Is<bool> = type_of(is_over); }
    pengine::explain::Fact::ActiveOnSeveral { resource, nodes, is_assumed } => { let _: Is<String> = type_of(resource); let _: Is<Vec<String>> = type_of(nodes); let _: Is<bool> = type_of(is_assumed); }
    pengine::explain::Fact::ParametersUnknown { resource } => { let _: Is<String> = type_of(resource); }
    pengine::explain::Fact::RestartRequested { resource } => { let _: Is<String> = type_of(resource); }
    pengine::explain::Fact::ParametersChanged { resource, is_reloaded } => { let _: Is<String> = type_of(resource); let _: Is<bool> = type_of(is_reloaded); }
    pengine::explain::Fact::AgentChanged { resource } => { let _: Is<String> = type_of(resource); }
    pengine::explain::Fact::Unfinished { resource, node, operation } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); let _: Is<String> = type_of(operation); }
    pengine::explain::Fact::NoRecord { resource, nodes } => { let _: Is<String> = type_of(resource); let _: Is<Vec<String>> = type_of(nodes); }
    pengine::explain::Fact::NotRunning { resource, node } => { let _: Is<String> = type_of(resource); let _: Is<Option<String>> = type_of(node); }
    pengine::explain::Fact::TooManyInstances { resource, most } => { let _: Is<String> = type_of(resource); let _: Is<u32> = type_of(most); }
    pengine::explain::Fact::Unmonitored { resource, role } => { let _: Is<String> = type_of(resource); let _: Is<Option<pengine::report::document::Role>> = type_of(role); }
    pengine::explain::Fact::Node { node, event } => { let _: Is<String> = type_of(node); let _: Is<pengine::explain::NodeEvent> = type_of(event); }
    pengine::explain::Fact::Health { node, attributes, watchers, .. } => { let _: Is<String> = type_of(node); let _: Is<Vec<(String, String)>> = type_of(attributes); let _: Is<Vec<String>> = type_of(watchers); }
    pengine::explain::Fact::Ticket { ticket, standby } => { let _: Is<String> = type_of(ticket); let _: Is<bool> = type_of(standby); }
    pengine::explain::Fact::Location { resource, node, by, for_promotion, rather, .. } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); let _: Is<pengine::explain::LocationNote> = type_of(by); let _: Is<bool> = type_of(for_promotion); let _: Is<Option<(String, pengine::explain::LocationNote)>> = type_of(rather); }
    pengine::explain::Fact::NotAllowed { resource, node } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); }
    pengine::explain::Fact::Colocation { resource, node, with, by } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); let _: Is<String> = type_of(with); let _: Is<pengine::explain::Bond> = type_of(by); }
    pengine::explain::Fact::NoNodeApart { resource, with, spared, by } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(with); let _: Is<String> = type_of(spared); let _: Is<pengine::explain::Bond> = type_of(by); }
    pengine::explain::Fact::PromotionScore { resource, node, score, rival } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); let _: Is<Option<pengine::cib::Score>> = type_of(score); let _: Is<Option<(String, pengine::cib::Score)>> = type_of(rival); }
    pengine::explain::Fact::NoPrimary { resource } => { let _: Is<String> = type_of(resource); }
    pengine::explain::Fact::Stickiness { resource, node, members, sum, against, limit, .. } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); let _: Is<usize> = type_of(members); let _: Is<pengine::cib::Score> = type_of(sum); let _: Is<pengine::explain::ContributionNote> = type_of(against); let _: Is<i64> = type_of(limit); }
    pengine::explain::Fact::Obstacle { resource, at } => { let _: Is<String> = type_of(resource); let _: Is<pengine::explain::NodeObstacle> = type_of(at); }
    pengine::explain::Fact::Decision { cause } => { let _: Is<pengine::explain::MainCause> = type_of(cause); }
    pengine::explain::Fact::Planned { action, reason } => { let _: Is<String> = type_of(action); let _: Is<pengine::report::document::ReasonNote> = type_of(reason); }
    _ => {}
} } };
const _: for<'this> fn(&'this pengine::explain::Fact) -> &'this str = <pengine::explain::Fact>::subject;
const _: () = { fn pin(value: pengine::explain::Fact) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin(value: pengine::explain::Chain) -> impl From<pengine::explain::Fact> { value } };

const _: () = { fn pin(value: &pengine::explain::FailureNote) { match value {
    pengine::explain::FailureNote { operation, interval_ms, status, execution, timeout_ms, reason, at, is_fatal, expires, .. } => { let _: Is<String> = type_of(operation); let _: Is<u32> = type_of(interval_ms); let _: Is<i64> = type_of(status); let _: Is<i64> = type_of(execution); let _: Is<Option<u32>> = type_of(timeout_ms); let _: Is<Option<String>> = type_of(reason); let _: Is<Option<i64>> = type_of(at); let _: Is<bool> = type_of(is_fatal); let _: Is<Option<i64>> = type_of(expires); }
} } };

const _: () = { fn pin(value: &pengine::explain::LaterAction) { match value {
    pengine::explain::LaterAction { first, then, constraint, group, .. } => { let _: Is<pengine::explain::ActionNote> = type_of(first); let _: Is<pengine::explain::ActionNote> = type_of(then); let _: Is<Option<String>> = type_of(constraint); let _: Is<Option<String>> = type_of(group); }
} } };

const _: () = { fn pin(value: &pengine::explain::MainCause) { match value {
    pengine::explain::MainCause::NoFenceDevice => { }
    pengine::explain::MainCause::MaintenanceMode => { }
    pengine::explain::MainCause::StopAllResources => { }
    pengine::explain::MainCause::NoQuorum { policy } => { let _: Is<String> = type_of(policy); }
    pengine::explain::MainCause::Blocked { resource, failure, is_fencing_off } => { let _: Is<String> = type_of(resource); let _: Is<Option<pengine::explain::FailureNote>> = type_of(failure); let _: Is<bool> = type_of(is_fencing_off); }
    pengine::explain::MainCause::ActiveOnSeveral { resource, nodes } => { let _: Is<String> = type_of(resource); let _: Is<Vec<String>> = type_of(nodes); }
    pengine::explain::MainCause::NodeMaintenance { node } => { let _: Is<String> = type_of(node); }
    pengine::explain::MainCause::NotManaged { resource, setting } => { let _: Is<String> = type_of(resource); let _: Is<Option<pengine::explain::SettingNote>> = type_of(setting); }
    pengine::explain::MainCause::Held { resource, primary, node, dependent, is_blocked } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(primary); let _: Is<String> = type_of(node); let _: Is<String> = type_of(dependent); let _: Is<bool> = type_of(is_blocked); }
    pengine::explain::MainCause::TargetRole { resource, setting } => { let _: Is<String> = type_of(resource); let _: Is<Option<pengine::explain::SettingNote>> = type_of(setting); }
    pengine::explain::MainCause::Removed { resource } => { let _: Is<String> = type_of(resource); }
    pengine::explain::MainCause::NotAllowed { resource } => { let _: Is<String> = type_of(resource); }
    pengine::explain::MainCause::KeptOff { resource, has_place, nodes } => { let _: Is<String> = type_of(resource); let _: Is<bool> = type_of(has_place); let _: Is<Vec<pengine::explain::NodeObstacle>> = type_of(nodes); }
    pengine::explain::MainCause::FailedWhereForbidden { resource, node, constraint, failure } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); let _: Is<String> = type_of(constraint); let _: Is<pengine::explain::FailureNote> = type_of(failure); }
    pengine::explain::MainCause::NotPromoted { resource, nodes } => { let _: Is<String> = type_of(resource); let _: Is<Vec<pengine::explain::PromotionNote>> = type_of(nodes); }
    pengine::explain::MainCause::Promoted { resource, nodes } => { let _: Is<String> = type_of(resource); let _: Is<Vec<pengine::explain::PromotionNote>> = type_of(nodes); }
    pengine::explain::MainCause::Scores { link } => { let _: Is<pengine::explain::PlacementLink> = type_of(link); }
    _ => {}
} } };

const _: () = { fn pin(value: &pengine::explain::Measure) { match value {
    pengine::explain::Measure::Change { change } => { let _: Is<pengine::explain::Change> = type_of(change); }
    pengine::explain::Measure::SetOption { name, value } => { let _: Is<String> = type_of(name); let _: Is<String> = type_of(value); }
    pengine::explain::Measure::SetDefault { name, value } => { let _: Is<String> = type_of(name); let _: Is<String> = type_of(value); }
    pengine::explain::Measure::SetMeta { resource, name, value } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(name); let _: Is<String> = type_of(value); }
    pengine::explain::Measure::ActivateTicket { ticket } => { let _: Is<String> = type_of(ticket); }
    pengine::explain::Measure::SetPriorities { priorities } => { let _: Is<Vec<(String, i32)>> = type_of(priorities); }
    pengine::explain::Measure::StopChecks { constraint, cleanup } => { let _: Is<String> = type_of(constraint); let _: Is<pengine::explain::Change> = type_of(cleanup); }
    pengine::explain::Measure::SetPromotionScore { resource, node, score } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); let _: Is<pengine::cib::Score> = type_of(score); }
    pengine::explain::Measure::Several { measures } => { let _: Is<Vec<pengine::explain::Measure>> = type_of(measures); }
    _ => {}
} } };

const _: () = { fn pin(value: &pengine::explain::NodeDiagnosis) { match value {
    pengine::explain::NodeDiagnosis { format, node, condition, is_member, is_fenced, chains, waits, parts, tool, .. } => { let _: Is<u32> = type_of(format); let _: Is<String> = type_of(node); let _: Is<pengine::explain::NodeCondition> = type_of(condition); let _: Is<bool> = type_of(is_member); let _: Is<bool> = type_of(is_fenced); let _: Is<Vec<pengine::explain::Chain>> = type_of(chains); let _: Is<Vec<pengine::explain::Wait>> = type_of(waits); let _: Is<Vec<pengine::explain::Part>> = type_of(parts); let _: Is<pengine::explain::Tool> = type_of(tool); }
} } };
const _: fn(&pengine::explain::NodeDiagnosis) -> String = <pengine::explain::NodeDiagnosis>::to_text;
const _: fn(&pengine::explain::NodeDiagnosis) -> serde_json::Result<String> = <pengine::explain::NodeDiagnosis>::to_json;
const _: () = { fn pin(value: pengine::explain::NodeDiagnosis) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::NodeEvent) { match value {
    pengine::explain::NodeEvent::Lost => { }
    pengine::explain::NodeEvent::ManagerGone => { }
    pengine::explain::NodeEvent::NeverSeen => { }
    pengine::explain::NodeEvent::LeftWithResources => { }
    pengine::explain::NodeEvent::JoinTimedOut => { }
    pengine::explain::NodeEvent::Refused => { }
    pengine::explain::NodeEvent::FencingRequested => { }
    pengine::explain::NodeEvent::Offline => { }
    pengine::explain::NodeEvent::Joining => { }
    pengine::explain::NodeEvent::ShuttingDown => { }
    pengine::explain::NodeEvent::Standby => { }
    pengine::explain::NodeEvent::Maintenance => { }
    _ => {}
} } };
const _: () = { fn pin(value: pengine::explain::NodeEvent) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::PromotionNote) { match value {
    pengine::explain::PromotionNote { node, next_role, condition, agent_score, locations, failure, ticket, preferences, total, .. } => { let _: Is<String> = type_of(node); let _: Is<Option<pengine::report::document::Role>> = type_of(next_role); let _: Is<pengine::explain::NodeCondition> = type_of(condition); let _: Is<Option<pengine::cib::Score>> = type_of(agent_score); let _: Is<Vec<pengine::explain::LocationNote>> = type_of(locations); let _: Is<Option<pengine::explain::FailureNote>> = type_of(failure); let _: Is<Option<String>> = type_of(ticket); let _: Is<Vec<pengine::explain::ContributionNote>> = type_of(preferences); let _: Is<Option<pengine::cib::Score>> = type_of(total); }
} } };

const _: () = { fn pin(value: &pengine::explain::Reach) { match value {
    pengine::explain::Reach::Node => { }
    pengine::explain::Reach::Cluster => { }
} } };
const _: () = { fn pin(value: pengine::explain::Reach) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::Rule) { match value {
    pengine::explain::Rule { setting, effect, .. } => { let _: Is<pengine::explain::SettingNote> = type_of(setting); let _: Is<pengine::explain::Effect> = type_of(effect); }
} } };
const _: () = { fn pin(value: pengine::explain::Rule) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::SettingPlace) { match value {
    pengine::explain::SettingPlace::Resource { id } => { let _: Is<String> = type_of(id); }
    pengine::explain::SettingPlace::Template { id } => { let _: Is<String> = type_of(id); }
    pengine::explain::SettingPlace::Defaults => { }
    pengine::explain::SettingPlace::Operation { name } => { let _: Is<String> = type_of(name); }
    pengine::explain::SettingPlace::OperationDefaults => { }
    pengine::explain::SettingPlace::Constraint { id } => { let _: Is<String> = type_of(id); }
    pengine::explain::SettingPlace::Options => { }
    pengine::explain::SettingPlace::Default => { }
    _ => {}
} } };

const _: () = { fn pin<'n>(value: &pengine::explain::Subject<'n>) { match value {
    pengine::explain::Subject::Plan => { }
    pengine::explain::Subject::Resource(f0) => { let _: Is<&'n str> = type_of(f0); }
    pengine::explain::Subject::Node(f0) => { let _: Is<&'n str> = type_of(f0); }
    _ => {}
} } };
const _: () = { fn pin<'n>(value: pengine::explain::Subject<'n>) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::Tool) { match value {
    pengine::explain::Tool::Pengine => { }
    pengine::explain::Tool::Pcs => { }
    pengine::explain::Tool::Crm => { }
    _ => {}
} } };
const _: fn(&pengine::Cib) -> pengine::explain::Tool = <pengine::explain::Tool>::of;
const _: () = { fn pin(value: pengine::explain::Tool) -> impl Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::Wait) { match value {
    pengine::explain::Wait::Fencing { node, obstacles, .. } => { let _: Is<String> = type_of(node); let _: Is<Option<Vec<pengine::explain::DeviceObstacle>>> = type_of(obstacles); }
    pengine::explain::Wait::Probes { nodes } => { let _: Is<Vec<String>> = type_of(nodes); }
    pengine::explain::Wait::InTheWay { resource, change, by, .. } => { let _: Is<String> = type_of(resource); let _: Is<&'static str> = type_of(change); let _: Is<String> = type_of(by); }
    pengine::explain::Wait::UnorderedStop { constraint, first, then } => { let _: Is<String> = type_of(constraint); let _: Is<String> = type_of(first); let _: Is<String> = type_of(then); }
    _ => {}
} } };
const _: () = { fn pin(value: pengine::explain::Wait) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: fn(&pengine::Cib, &pengine::Settings, &[pengine::explain::Subject<'_>]) -> std::result::Result<Vec<Vec<pengine::explain::Chain>>, pengine::explain::Unknown> = pengine::explain::chains;

const _: fn(&pengine::Cib, &pengine::Settings, &str) -> std::result::Result<pengine::explain::NodeDiagnosis, pengine::explain::Unknown> = pengine::explain::diagnose_node;

const _: () = { fn pin(value: &pengine::history::Decision) { match value {
    pengine::history::Decision { input, time, .. } => { let _: Is<String> = type_of(input); let _: Is<i64> = type_of(time); }
} } };
const _: () = { fn pin<'this>(a0: &'this pengine::history::Decision) -> impl Iterator<Item = &'this pengine::history::PlannedChange> { <pengine::history::Decision>::changes(a0) } };
const _: fn(&pengine::history::Decision) -> String = <pengine::history::Decision>::to_line;
const _: () = { fn pin(value: pengine::history::Decision) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::history::DecisionDetails) { match value {
    pengine::history::DecisionDetails { .. } => { }
} } };
const _: fn(String, pengine::history::Decision, Vec<pengine::explain::Explanation>) -> pengine::history::DecisionDetails = <pengine::history::DecisionDetails>::of;
const _: () = { fn pin(a0: &pengine::history::DecisionDetails, a1: impl std::ops::Fn(i64) -> String) -> String { <pengine::history::DecisionDetails>::to_text(a0, a1) } };
const _: fn(&pengine::history::DecisionDetails) -> serde_json::Result<String> = <pengine::history::DecisionDetails>::to_json;
const _: () = { fn pin(value: pengine::history::DecisionDetails) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::history::Decisions) { match value {
    pengine::history::Decisions { .. } => { }
} } };
const _: fn(Vec<pengine::history::Decision>) -> pengine::history::Decisions = <pengine::history::Decisions>::of;
const _: () = { fn pin(a0: &pengine::history::Decisions, a1: impl std::ops::Fn(i64) -> String) -> String { <pengine::history::Decisions>::to_text(a0, a1) } };
const _: fn(&pengine::history::Decisions) -> serde_json::Result<String> = <pengine::history::Decisions>::to_json;
const _: () = { fn pin(value: pengine::history::Decisions) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: for<'this> fn(&'this pengine::history::Moment) -> Option<&'this str> = <pengine::history::Moment>::coordinator;
const _: () = { fn pin<'this>(a0: &'this pengine::history::Moment) -> impl Iterator<Item = &'this str> { <pengine::history::Moment>::node_names(a0) } };

const _: () = { fn pin(value: &pengine::history::Requested) { match value {
    pengine::history::Requested { what, author, .. } => { let _: Is<String> = type_of(what); let _: Is<pengine::history::Author> = type_of(author); }
} } };
const _: () = { fn pin(value: pengine::history::Requested) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin<'s>(value: &pengine::history::Selection<'s>) { match value {
    pengine::history::Selection { resource, node, .. } => { let _: Is<Option<&'s str>> = type_of(resource); let _: Is<Option<&'s str>> = type_of(node); }
} } };
const _: () = { fn pin<'s>(value: pengine::history::Selection<'s>) -> impl Clone + Copy + Default + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::history::Timeline) { match value {
    pengine::history::Timeline { .. } => { }
} } };
const _: () = { fn pin(a0: impl std::iter::IntoIterator<Item = (String, pengine::history::Moment)>) -> pengine::history::Timeline { <pengine::history::Timeline>::of(a0) } };
const _: () = { fn pin(a0: &pengine::history::Timeline, a1: usize, a2: pengine::history::Selection<'_>, a3: impl std::ops::Fn(usize) -> Option<String>) -> Option<pengine::history::Decision> { <pengine::history::Timeline>::news(a0, a1, a2, a3) } };
const _: () = { fn pin(a0: &pengine::history::Timeline, a1: usize, a2: impl std::ops::Fn(usize) -> Option<String>) -> Option<pengine::history::Decision> { <pengine::history::Timeline>::decision(a0, a1, a2) } };
const _: () = { fn pin(value: pengine::history::Timeline) -> impl Clone + Send + Sync + std::fmt::Debug { value } };
use pengine::petgraph as _;

const _: () = { fn pin<'c>() { let _: fn(&pengine::record::StatusSection<'c>, pengine::record::HistoryId) -> bool = <pengine::record::StatusSection<'c>>::is_promoted; } };

const _: () = { fn pin(value: &pengine::transition::Action) { match value {
    pengine::transition::Action::Work(f0) => { let _: Is<pengine::controller::Work> = type_of(f0); }
    pengine::transition::Action::CancelMonitor { resource, node, .. } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); }
    pengine::transition::Action::ForgetFailures { resource, node, .. } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); }
    pengine::transition::Action::ForgetHistory { resource, node, .. } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); }
    pengine::transition::Action::Shutdown { node, .. } => { let _: Is<String> = type_of(node); }
    pengine::transition::Action::Milestone { name, .. } => { let _: Is<String> = type_of(name); }
    pengine::transition::Action::Impossible { name, .. } => { let _: Is<String> = type_of(name); }
    _ => {}
} } };
const _: () = { fn pin(value: pengine::transition::Action) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display + std::hash::Hash { value } };

const _: fn(&pengine::transition::GraphAction) -> pengine::transition::Action = <pengine::transition::GraphAction>::to_action;

const _: fn(&pengine::transition::Transition) -> pengine::petgraph::graph::DiGraph<pengine::transition::Action, ()> = <pengine::transition::Transition>::to_graph;
use pengine::transition::Work as _;

const _: fn(&pengine::Cib) -> Option<pengine::cib::TimeZone> = <pengine::Cib>::time_zone;
const _: fn(&mut pengine::Cib, &pengine::cib::TimeZone) = <pengine::Cib>::set_time_zone;

const _: () = { fn pin(value: pengine::Planner) -> impl Clone + Default + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin() { let _: Is<&str> = type_of(&pengine::agent::HIDDEN_VALUE); } };

const _: () = { fn pin() { let _: Is<&str> = type_of(&pengine::agent::STORED_SECRET); } };

const _: () = { fn pin(value: &pengine::agent::SecretNames) { match value {
    pengine::agent::SecretNames { .. } => { }
} } };
const _: () = { fn pin<'n>(a0: pengine::agent::SecretNames, a1: impl std::iter::IntoIterator<Item = &'n str>) -> pengine::agent::SecretNames { <pengine::agent::SecretNames>::with_marked(a0, a1) } };
const _: fn(pengine::agent::SecretNames, Option<&pengine::agent::AgentMetadata>) -> pengine::agent::SecretNames = <pengine::agent::SecretNames>::with_agent;
const _: fn(pengine::agent::SecretNames, pengine::cib::ElementRef<'_>) -> pengine::agent::SecretNames = <pengine::agent::SecretNames>::with_history;
const _: fn(&pengine::agent::SecretNames, &str) -> bool = <pengine::agent::SecretNames>::hides;
const _: () = { fn pin<'v>(a0: &pengine::agent::SecretNames, a1: &str, a2: &'v str) -> &'v str { <pengine::agent::SecretNames>::shown(a0, a1, a2) } };
const _: () = { fn pin(value: pengine::agent::SecretNames) -> impl Clone + Default + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::agent::SecretValues) { match value {
    pengine::agent::SecretValues { .. } => { }
} } };
const _: () = { fn pin<'p>(a0: impl std::iter::IntoIterator<Item = (&'p String, &'p String)>, a1: &pengine::agent::SecretNames) -> pengine::agent::SecretValues { <pengine::agent::SecretValues>::of(a0, a1) } };
const _: fn(&pengine::agent::SecretValues) -> bool = <pengine::agent::SecretValues>::is_empty;
const _: fn(&pengine::agent::SecretValues, &str) -> String = <pengine::agent::SecretValues>::hide;
const _: () = { fn pin(value: pengine::agent::SecretValues) -> impl Default + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin<'t>(value: &pengine::agent::SourceText<'t>) { match value {
    pengine::agent::SourceText { .. } => { }
} } };
const _: () = { fn pin<'t>() { let _: fn(&'t str) -> pengine::agent::SourceText<'t> = <pengine::agent::SourceText<'t>>::new; } };
const _: () = { fn pin<'t>() { let _: fn(&pengine::agent::SourceText<'t>) -> &'t str = <pengine::agent::SourceText<'t>>::original; } };
const _: () = { fn pin<'t>() { let _: fn(&pengine::agent::SourceText<'t>, std::ops::Range<usize>) -> String = <pengine::agent::SourceText<'t>>::quote; } };
const _: () = { fn pin<'t>(value: pengine::agent::SourceText<'t>) -> impl Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::audit::Assumption) { match value {
    pengine::audit::Assumption::NoLiveState => { }
    pengine::audit::Assumption::PromotionScores(f0) => { let _: Is<Vec<String>> = type_of(f0); }
    pengine::audit::Assumption::AgentAttributes(f0) => { let _: Is<Vec<(String, String)>> = type_of(f0); }
    pengine::audit::Assumption::UnsetAttributes(f0) => { let _: Is<Vec<String>> = type_of(f0); }
    pengine::audit::Assumption::Tickets(f0) => { let _: Is<Vec<String>> = type_of(f0); }
    pengine::audit::Assumption::FencingWorks => { }
    pengine::audit::Assumption::LostNodesAreOff => { }
    pengine::audit::Assumption::Quorum { needed, nodes } => { let _: Is<usize> = type_of(needed); let _: Is<usize> = type_of(nodes); }
    pengine::audit::Assumption::QuorumDevice => { }
    pengine::audit::Assumption::AcceptedLosses(f0) => { let _: Is<Vec<String>> = type_of(f0); }
    pengine::audit::Assumption::NeedNoMonitor(f0) => { let _: Is<Vec<String>> = type_of(f0); }
    _ => {}
} } };

const _: fn(pengine::audit::Premises, &str) -> pengine::audit::Premises = <pengine::audit::Premises>::accepting_loss_of;

const _: () = { fn pin(value: &pengine::cib::TimeZone) { match value {
    pengine::cib::TimeZone { .. } => { }
} } };
const _: fn(&[u8], i64) -> std::result::Result<pengine::cib::TimeZone, pengine::cib::TimeZoneError> = <pengine::cib::TimeZone>::from_tzif;
const _: fn(&pengine::cib::TimeZone, i64) -> i32 = <pengine::cib::TimeZone>::offset_at;
const _: () = { fn pin(value: pengine::cib::TimeZone) -> impl Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display + std::str::FromStr<Err = pengine::cib::TimeZoneError> { value } };

const _: () = { fn pin(value: &pengine::cib::TimeZoneError) { match value {
    pengine::cib::TimeZoneError { .. } => { }
} } };
const _: () = { fn pin(value: pengine::cib::TimeZoneError) -> impl Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin(value: &pengine::controller::Event) { match value {
    pengine::controller::Event::Members { online, quorum } => { let _: Is<Vec<String>> = type_of(online); let _: Is<bool> = type_of(quorum); }
    pengine::controller::Event::Tick => { }
    pengine::controller::Event::PromotionScore { resource, node, score } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); let _: Is<Option<u32>> = type_of(score); }
    pengine::controller::Event::Attribute { node, name, value } => { let _: Is<String> = type_of(node); let _: Is<String> = type_of(name); let _: Is<Option<String>> = type_of(value); }
    pengine::controller::Event::Failed { resource, node } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); }
    pengine::controller::Event::Leaving { node } => { let _: Is<String> = type_of(node); }
    pengine::controller::Event::TimeZone(f0) => { let _: Is<pengine::cib::TimeZone> = type_of(f0); }
    _ => {}
} } };

const _: () = { fn pin(value: &pengine::controller::Instance) { match value {
    pengine::controller::Instance { node, promoted, failed, unknown, .. } => { let _: Is<String> = type_of(node); let _: Is<bool> = type_of(promoted); let _: Is<bool> = type_of(failed); let _: Is<bool> = type_of(unknown); }
} } };

const _: () = { fn pin(value: &pengine::crm_language::Problem) { match value {
    pengine::crm_language::Problem::OpenQuote { mark } => { let _: Is<char> = type_of(mark); }
    pengine::crm_language::Problem::UnknownCommand { word, nearest } => { let _: Is<String> = type_of(word); let _: Is<Option<String>> = type_of(nearest); }
    pengine::crm_language::Problem::ShellCommand { word } => { let _: Is<String> = type_of(word); }
    pengine::crm_language::Problem::Missing(f0) => { let _: Is<pengine::crm_language::Expected> = type_of(f0); }
    pengine::crm_language::Problem::UnexpectedWord { word, nearest } => { let _: Is<String> = type_of(word); let _: Is<Option<String>> = type_of(nearest); }
    pengine::crm_language::Problem::NoSuchChoice { choice, word, known } => { let _: Is<pengine::crm_language::Choice> = type_of(choice); let _: Is<String> = type_of(word); let _: Is<Vec<&'static str>> = type_of(known); }
    pengine::crm_language::Problem::BlankBesideEquals { word } => { let _: Is<String> = type_of(word); }
    pengine::crm_language::Problem::InvalidType { word } => { let _: Is<String> = type_of(word); }
    pengine::crm_language::Problem::BlankInValue { value } => { let _: Is<String> = type_of(value); }
    pengine::crm_language::Problem::MissingColon { word } => { let _: Is<String> = type_of(word); }
    pengine::crm_language::Problem::IdWithoutColon { word } => { let _: Is<String> = type_of(word); }
    pengine::crm_language::Problem::MissingBackslash { word } => { let _: Is<String> = type_of(word); }
    pengine::crm_language::Problem::ShellSyntax { letter } => { let _: Is<char> = type_of(letter); }
    pengine::crm_language::Problem::NoOptionValue { name } => { let _: Is<String> = type_of(name); }
    pengine::crm_language::Problem::UnknownOperation { name, nearest } => { let _: Is<String> = type_of(name); let _: Is<Option<String>> = type_of(nearest); }
    pengine::crm_language::Problem::CommentBehindCommand => { }
    pengine::crm_language::Problem::MixedRule => { }
    pengine::crm_language::Problem::IncompleteDateRange => { }
    pengine::crm_language::Problem::NotLast { word } => { let _: Is<String> = type_of(word); }
    pengine::crm_language::Problem::LateOperationAttribute { name } => { let _: Is<String> = type_of(name); }
    pengine::crm_language::Problem::NoInterval { operation } => { let _: Is<String> = type_of(operation); }
    pengine::crm_language::Problem::NestedSet => { }
    pengine::crm_language::Problem::EmptySet => { }
    pengine::crm_language::Problem::OpenBracket(f0) => { let _: Is<char> = type_of(f0); }
    pengine::crm_language::Problem::WrongBracket { open, close } => { let _: Is<char> = type_of(open); let _: Is<char> = type_of(close); }
    pengine::crm_language::Problem::StrayBracket { close } => { let _: Is<char> = type_of(close); }
    pengine::crm_language::Problem::AttributeWithoutType => { }
    pengine::crm_language::Problem::DashesInComment => { }
    pengine::crm_language::Problem::NotXml { message } => { let _: Is<String> = type_of(message); }
    pengine::crm_language::Problem::Unstorable { reason } => { let _: Is<String> = type_of(reason); }
    pengine::crm_language::Problem::UnknownElement { name } => { let _: Is<String> = type_of(name); }
    pengine::crm_language::Problem::InvalidId { id } => { let _: Is<String> = type_of(id); }
    pengine::crm_language::Problem::Duplicate { id, first_line } => { let _: Is<String> = type_of(id); let _: Is<u32> = type_of(first_line); }
    pengine::crm_language::Problem::Exists { id } => { let _: Is<String> = type_of(id); }
    pengine::crm_language::Problem::DuplicateMember { id } => { let _: Is<String> = type_of(id); }
    pengine::crm_language::Problem::UnknownResource { id, nearest } => { let _: Is<String> = type_of(id); let _: Is<Option<String>> = type_of(nearest); }
    pengine::crm_language::Problem::UnknownTemplate { id, nearest } => { let _: Is<String> = type_of(id); let _: Is<Option<String>> = type_of(nearest); }
    pengine::crm_language::Problem::UnknownReference { id } => { let _: Is<String> = type_of(id); }
    pengine::crm_language::Problem::InOtherContainer { id, container } => { let _: Is<String> = type_of(id); let _: Is<String> = type_of(container); }
    pengine::crm_language::Problem::NotContainable { id, container } => { let _: Is<String> = type_of(id); let _: Is<&'static str> = type_of(container); }
    pengine::crm_language::Problem::DuplicateOperation { resource, operation } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(operation); }
    pengine::crm_language::Problem::IdInUse { id } => { let _: Is<String> = type_of(id); }
    pengine::crm_language::Problem::UnusableName { name, id } => { let _: Is<String> = type_of(name); let _: Is<String> = type_of(id); }
    pengine::crm_language::Problem::UnknownAttribute { element, attribute } => { let _: Is<String> = type_of(element); let _: Is<String> = type_of(attribute); }
    pengine::crm_language::Problem::InvalidValue { attribute, value, known } => { let _: Is<String> = type_of(attribute); let _: Is<String> = type_of(value); let _: Is<Vec<&'static str>> = type_of(known); }
    pengine::crm_language::Problem::InvalidScore { score } => { let _: Is<String> = type_of(score); }
    pengine::crm_language::Problem::HiddenPassword => { }
    pengine::crm_language::Problem::ScatteredOperations => { }
    pengine::crm_language::Problem::EmptyContainer => { }
    pengine::crm_language::Problem::OldUser => { }
    pengine::crm_language::Problem::SuspiciousName { word, keyword } => { let _: Is<String> = type_of(word); let _: Is<String> = type_of(keyword); }
    pengine::crm_language::Problem::LateDescription => { }
    pengine::crm_language::Problem::UnknownNode { name, nearest } => { let _: Is<String> = type_of(name); let _: Is<Option<String>> = type_of(nearest); }
    pengine::crm_language::Problem::TypographicQuotes => { }
    pengine::crm_language::Problem::MonitorOnce => { }
    pengine::crm_language::Problem::MetaAmongParameters { name } => { let _: Is<String> = type_of(name); }
    _ => {}
} } };

const _: () = { fn pin(value: &pengine::explain::Condition) { match value {
    pengine::explain::Condition::Mended => { }
    pengine::explain::Condition::TestCluster => { }
    pengine::explain::Condition::GoodData => { }
    pengine::explain::Condition::TicketIsFree => { }
    pengine::explain::Condition::NotNeeded => { }
    pengine::explain::Condition::NodeStaysAway => { }
    pengine::explain::Condition::AgentMigrates => { }
    pengine::explain::Condition::NodeHasRoom => { }
    pengine::explain::Condition::WatchdogIsFaster => { }
    pengine::explain::Condition::Independent => { }
    pengine::explain::Condition::MayOverload => { }
    pengine::explain::Condition::RuleIsWrong => { }
    pengine::explain::Condition::TrueOfNode => { }
    pengine::explain::Condition::DataRepaired => { }
    pengine::explain::Condition::DaemonIsBack => { }
    _ => {}
} } };

const _: () = { fn pin(value: &pengine::explain::Fact) { match value {
    pengine::explain::Fact::Failure { resource, node, failure, count, forbids, is_over, .. } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); let _: Is<pengine::explain::FailureNote> = type_of(failure); let _: Is<pengine::cib::Score> = type_of(count); let _: Is<Option<pengine::explain::Reach>> = type_of(forbids); let _: Is<bool> = type_of(is_over); }
    pengine::explain::Fact::ActiveOnSeveral { resource, nodes, is_assumed } => { let _: Is<String> = type_of(resource); let _: Is<Vec<String>> = type_of(nodes); let _: Is<bool> = type_of(is_assumed); }
    pengine::explain::Fact::ParametersUnknown { resource } => { let _: Is<String> = type_of(resource); }
    pengine::explain::Fact::RestartRequested { resource } => { let _: Is<String> = type_of(resource); }
    pengine::explain::Fact::ParametersChanged { resource, is_reloaded } => { let _: Is<String> = type_of(resource); let _: Is<bool> = type_of(is_reloaded); }
    pengine::explain::Fact::AgentChanged { resource } => { let _: Is<String> = type_of(resource); }
    pengine::explain::Fact::Unfinished { resource, node, operation } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); let _: Is<String> = type_of(operation); }
    pengine::explain::Fact::NoRecord { resource, nodes } => { let _: Is<String> = type_of(resource); let _: Is<Vec<String>> = type_of(nodes); }
    pengine::explain::Fact::NotRunning { resource, node } => { let _: Is<String> = type_of(resource); let _: Is<Option<String>> = type_of(node); }
    pengine::explain::Fact::TooManyInstances { resource, most } => { let _: Is<String> = type_of(resource); let _: Is<u32> = type_of(most); }
    pengine::explain::Fact::Unmonitored { resource, role } => { let _: Is<String> = type_of(resource); let _: Is<Option<pengine::report::document::Role>> = type_of(role); }
    pengine::explain::Fact::Node { node, event } => { let _: Is<String> = type_of(node); let _: Is<pengine::explain::NodeEvent> = type_of(event); }
    pengine::explain::Fact::Health { node, attributes, watchers, .. } => { let _: Is<String> = type_of(node); let _: Is<Vec<(String, String)>> = type_of(attributes); let _: Is<Vec<String>> = type_of(watchers); }
    pengine::explain::Fact::Ticket { ticket, standby } => { let _: Is<String> = type_of(ticket); let _: Is<bool> = type_of(standby); }
    pengine::explain::Fact::Location { resource, node, by, for_promotion, rather, .. } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); let _: Is<pengine::explain::LocationNote> = type_of(by); let _: Is<bool> = type_of(for_promotion); let _: Is<Option<(String, pengine::explain::LocationNote)>> = type_of(rather); }
    pengine::explain::Fact::NotAllowed { resource, node } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); }
    pengine::explain::Fact::Colocation { resource, node, with, by } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); let _: Is<String> = type_of(with); let _: Is<pengine::explain::Bond> = type_of(by); }
    pengine::explain::Fact::NoNodeApart { resource, with, spared, by } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(with); let _: Is<String> = type_of(spared); let _: Is<pengine::explain::Bond> = type_of(by); }
    pengine::explain::Fact::PromotionScore { resource, node, score, rival } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); let _: Is<Option<pengine::cib::Score>> = type_of(score); let _: Is<Option<(String, pengine::cib::Score)>> = type_of(rival); }
    pengine::explain::Fact::SeveralPrimaries { resource, nodes, found, .. } => { let _: Is<String> = type_of(resource); let _: Is<Vec<String>> = type_of(nodes); let _: Is<Vec<String>> = type_of(found); }
    pengine::explain::Fact::Unfencing { node, devices, has_changed, .. } => { let _: Is<String> = type_of(node); let _: Is<Vec<String>> = type_of(devices); let _: Is<bool> = type_of(has_changed); }
    pengine::explain::Fact::NoPrimary { resource } => { let _: Is<String> = type_of(resource); }
    pengine::explain::Fact::Stickiness { resource, node, members, sum, against, limit, .. } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); let _: Is<usize> = type_of(members); let _: Is<pengine::cib::Score> = type_of(sum); let _: Is<pengine::explain::ContributionNote> = type_of(against); let _: Is<i64> = type_of(limit); }
    pengine::explain::Fact::Obstacle { resource, at } => { let _: Is<String> = type_of(resource); let _: Is<pengine::explain::NodeObstacle> = type_of(at); }
    pengine::explain::Fact::Decision { cause } => { let _: Is<pengine::explain::MainCause> = type_of(cause); }
    pengine::explain::Fact::Planned { action, reason } => { let _: Is<String> = type_of(action); let _: Is<pengine::report::document::ReasonNote> = type_of(reason); }
    _ => {}
} } };

const _: () = { fn pin(value: &pengine::explain::Measure) { match value {
    pengine::explain::Measure::Change { change } => { let _: Is<pengine::explain::Change> = type_of(change); }
    pengine::explain::Measure::SetOption { name, value } => { let _: Is<String> = type_of(name); let _: Is<String> = type_of(value); }
    pengine::explain::Measure::SetDefault { name, value } => { let _: Is<String> = type_of(name); let _: Is<String> = type_of(value); }
    pengine::explain::Measure::SetMeta { resource, name, value } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(name); let _: Is<String> = type_of(value); }
    pengine::explain::Measure::ActivateTicket { ticket } => { let _: Is<String> = type_of(ticket); }
    pengine::explain::Measure::SetPriorities { priorities } => { let _: Is<Vec<(String, i32)>> = type_of(priorities); }
    pengine::explain::Measure::StopChecks { constraint, cleanup } => { let _: Is<String> = type_of(constraint); let _: Is<pengine::explain::Change> = type_of(cleanup); }
    pengine::explain::Measure::SetPromotionScore { resource, node, score } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); let _: Is<pengine::cib::Score> = type_of(score); }
    pengine::explain::Measure::SetValue { owner, list, name, value, .. } => { let _: Is<String> = type_of(owner); let _: Is<pengine::explain::ValueList> = type_of(list); let _: Is<String> = type_of(name); let _: Is<Option<String>> = type_of(value); }
    pengine::explain::Measure::SetTransient { node, name, value, .. } => { let _: Is<String> = type_of(node); let _: Is<String> = type_of(name); let _: Is<Option<String>> = type_of(value); }
    pengine::explain::Measure::Add { id, constraint, .. } => { let _: Is<String> = type_of(id); let _: Is<pengine::explain::NewConstraint> = type_of(constraint); }
    pengine::explain::Measure::Several { measures } => { let _: Is<Vec<pengine::explain::Measure>> = type_of(measures); }
    _ => {}
} } };

const _: () = { fn pin(value: &pengine::explain::NewConstraint) { match value {
    pengine::explain::NewConstraint::Location { resource, is_promoted, node, score, .. } => { let _: Is<String> = type_of(resource); let _: Is<bool> = type_of(is_promoted); let _: Is<String> = type_of(node); let _: Is<pengine::cib::Score> = type_of(score); }
    pengine::explain::NewConstraint::Colocation { resource, with, with_promoted, score, .. } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(with); let _: Is<bool> = type_of(with_promoted); let _: Is<pengine::cib::Score> = type_of(score); }
    pengine::explain::NewConstraint::Order { first, first_action, then, then_action, is_symmetrical, .. } => { let _: Is<String> = type_of(first); let _: Is<&'static str> = type_of(first_action); let _: Is<String> = type_of(then); let _: Is<&'static str> = type_of(then_action); let _: Is<bool> = type_of(is_symmetrical); }
    _ => {}
} } };
const _: () = { fn pin(value: pengine::explain::NewConstraint) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin<'de>(value: pengine::explain::SettingPlace) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine::explain::ValueList) { match value {
    pengine::explain::ValueList::Own => { }
    pengine::explain::ValueList::Meta => { }
    pengine::explain::ValueList::Parameters => { }
    pengine::explain::ValueList::Utilization => { }
    _ => {}
} } };
const _: () = { fn pin(value: pengine::explain::ValueList) -> impl Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::explain::Wait) { match value {
    pengine::explain::Wait::Fencing { node, obstacles, .. } => { let _: Is<String> = type_of(node); let _: Is<Option<Vec<pengine::explain::DeviceObstacle>>> = type_of(obstacles); }
    pengine::explain::Wait::Probes { nodes } => { let _: Is<Vec<String>> = type_of(nodes); }
    pengine::explain::Wait::InTheWay { resource, change, by, .. } => { let _: Is<String> = type_of(resource); let _: Is<&'static str> = type_of(change); let _: Is<String> = type_of(by); }
    pengine::explain::Wait::UnorderedStop { constraint, first, then } => { let _: Is<String> = type_of(constraint); let _: Is<String> = type_of(first); let _: Is<String> = type_of(then); }
    pengine::explain::Wait::RemoteMaintenance { node, .. } => { let _: Is<String> = type_of(node); }
    pengine::explain::Wait::Connection { node, .. } => { let _: Is<String> = type_of(node); }
    _ => {}
} } };

const _: fn(&pengine::history::Moment, &str) -> bool = <pengine::history::Moment>::is_remote;
use pengine::why_not as _;

const _: () = { fn pin(value: &pengine::why_not::Danger) { match value {
    pengine::why_not::Danger::NoFencing => { }
    pengine::why_not::Danger::NoQuorum => { }
    pengine::why_not::Danger::SecondPrimary => { }
    pengine::why_not::Danger::SecondInstance => { }
    pengine::why_not::Danger::NoStorage => { }
    pengine::why_not::Danger::NoPrimary => { }
    pengine::why_not::Danger::OutdatedData => { }
    pengine::why_not::Danger::Neglect => { }
    pengine::why_not::Danger::Fencing => { }
    _ => {}
} } };
const _: () = { fn pin(value: pengine::why_not::Danger) -> impl Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::why_not::Effort) { match value {
    pengine::why_not::Effort { tried, singles_left_out, pairs_left_out, .. } => { let _: Is<usize> = type_of(tried); let _: Is<usize> = type_of(singles_left_out); let _: Is<usize> = type_of(pairs_left_out); }
} } };
const _: () = { fn pin(value: pengine::why_not::Effort) -> impl Clone + Copy + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::why_not::Judged) { match value {
    pengine::why_not::Judged { text, instead, .. } => { let _: Is<String> = type_of(text); let _: Is<Option<String>> = type_of(instead); }
} } };
const _: () = { fn pin(value: pengine::why_not::Judged) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
use pengine::why_not::Question as _;
use pengine::why_not::QuestionError as _;

const _: () = { fn pin(value: &pengine::why_not::SideEffect) { match value {
    pengine::why_not::SideEffect::Stop { resource, nodes } => { let _: Is<String> = type_of(resource); let _: Is<Vec<String>> = type_of(nodes); }
    pengine::why_not::SideEffect::Start { resource, nodes } => { let _: Is<String> = type_of(resource); let _: Is<Vec<String>> = type_of(nodes); }
    pengine::why_not::SideEffect::Move { resource, nodes } => { let _: Is<String> = type_of(resource); let _: Is<Vec<String>> = type_of(nodes); }
    pengine::why_not::SideEffect::Restart { resource, nodes } => { let _: Is<String> = type_of(resource); let _: Is<Vec<String>> = type_of(nodes); }
    pengine::why_not::SideEffect::Promote { resource, nodes } => { let _: Is<String> = type_of(resource); let _: Is<Vec<String>> = type_of(nodes); }
    pengine::why_not::SideEffect::Demote { resource, nodes } => { let _: Is<String> = type_of(resource); let _: Is<Vec<String>> = type_of(nodes); }
    _ => {}
} } };
const _: () = { fn pin(value: pengine::why_not::SideEffect) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::why_not::Solution) { match value {
    pengine::why_not::Solution { measure, command, condition, also, danger, .. } => { let _: Is<pengine::explain::Measure> = type_of(measure); let _: Is<Option<String>> = type_of(command); let _: Is<Option<pengine::explain::Condition>> = type_of(condition); let _: Is<Vec<pengine::why_not::SideEffect>> = type_of(also); let _: Is<Option<pengine::why_not::Danger>> = type_of(danger); }
} } };
const _: () = { fn pin(value: pengine::why_not::Solution) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::why_not::WhyNot) { match value {
    pengine::why_not::WhyNot { format, holds, expectations, obstacles, waits, assumes_fenced, lacks_quorum, hints, solutions, dangerous, effort, .. } => { let _: Is<u32> = type_of(format); let _: Is<bool> = type_of(holds); let _: Is<Vec<pengine::why_not::Judged>> = type_of(expectations); let _: Is<Vec<pengine::explain::Chain>> = type_of(obstacles); let _: Is<Vec<pengine::explain::Wait>> = type_of(waits); let _: Is<Vec<String>> = type_of(assumes_fenced); let _: Is<bool> = type_of(lacks_quorum); let _: Is<Vec<pengine::explain::Hint>> = type_of(hints); let _: Is<Vec<pengine::why_not::Solution>> = type_of(solutions); let _: Is<Vec<pengine::why_not::Solution>> = type_of(dangerous); let _: Is<pengine::why_not::Effort> = type_of(effort); }
} } };
const _: fn(&pengine::why_not::WhyNot) -> String = <pengine::why_not::WhyNot>::to_text;
const _: fn(&pengine::why_not::WhyNot) -> serde_json::Result<String> = <pengine::why_not::WhyNot>::to_json;
const _: () = { fn pin(value: pengine::why_not::WhyNot) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: fn(&pengine::Cib, &pengine::config::ConfigBuilder) -> std::result::Result<pengine::Cib, pengine::config::ConfigError> = <pengine::Cib>::with;

const _: () = { fn pin(value: pengine::NodeState) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug + std::hash::Hash { value } };
const _: () = { fn pin<'de>(value: pengine::NodeState) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin<'de>(value: pengine::agent::AgentName) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: pengine::agent::SecretValues) -> impl Clone + Default + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::audit::Assumption) { match value {
    pengine::audit::Assumption::NoLiveState => { }
    pengine::audit::Assumption::PromotionScores(f0) => { let _: Is<Vec<String>> = type_of(f0); }
    pengine::audit::Assumption::AgentAttributes(f0) => { let _: Is<Vec<(String, String)>> = type_of(f0); }
    pengine::audit::Assumption::UnsetAttributes(f0) => { let _: Is<Vec<String>> = type_of(f0); }
    pengine::audit::Assumption::Tickets(f0) => { let _: Is<Vec<String>> = type_of(f0); }
    pengine::audit::Assumption::FencingWorks => { }
    pengine::audit::Assumption::LostNodesAreOff => { }
    pengine::audit::Assumption::Quorum { needed, nodes } => { let _: Is<usize> = type_of(needed); let _: Is<usize> = type_of(nodes); }
    pengine::audit::Assumption::QuorumDevice => { }
    pengine::audit::Assumption::AcceptedLosses(f0) => { let _: Is<Vec<String>> = type_of(f0); }
    pengine::audit::Assumption::NeedNoMonitor(f0) => { let _: Is<Vec<String>> = type_of(f0); }
    pengine::audit::Assumption::FencingKeepsFailing(f0) => { let _: Is<Vec<String>> = type_of(f0); }
    pengine::audit::Assumption::ClientNetworkWorks(f0) => { let _: Is<Vec<String>> = type_of(f0); }
    _ => {}
} } };

const _: () = { fn pin(value: &pengine::audit::Caveat) { match value {
    pengine::audit::Caveat::Unfenceable(f0) => { let _: Is<Vec<String>> = type_of(f0); }
    pengine::audit::Caveat::Unmonitored(f0) => { let _: Is<Vec<String>> = type_of(f0); }
    pengine::audit::Caveat::Obstacles { node, devices, .. } => { let _: Is<String> = type_of(node); let _: Is<Vec<(String, String)>> = type_of(devices); }
    pengine::audit::Caveat::NoWatchdog => { }
    pengine::audit::Caveat::NeverJoined(f0) => { let _: Is<Vec<String>> = type_of(f0); }
    pengine::audit::Caveat::Leftovers(f0) => { let _: Is<Vec<String>> = type_of(f0); }
    pengine::audit::Caveat::UntiedStorage(f0) => { let _: Is<String> = type_of(f0); }
    _ => {}
} } };

const _: fn(pengine::audit::Premises, &str) -> pengine::audit::Premises = <pengine::audit::Premises>::voter;

const _: fn(&pengine::Cib, &pengine::Settings) -> pengine::audit::Verdict = pengine::audit::audit;

const _: () = { fn pin(value: pengine::cib::TimeZone) -> impl Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug + std::fmt::Display + std::str::FromStr<Err = pengine::cib::TimeZoneError> { value } };
const _: () = { fn pin<'de>(value: pengine::cib::TimeZone) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin<'this>(a0: &'this pengine::config::Config) -> impl Iterator<Item = pengine::config::ResourceView<'this>> { <pengine::config::Config>::resources(a0) } };
const _: for<'this> fn(&'this pengine::config::Config, &str) -> Option<pengine::config::ResourceView<'this>> = <pengine::config::Config>::resource;
const _: () = { fn pin<'this>(a0: &'this pengine::config::Config) -> impl Iterator<Item = pengine::config::NodeView<'this>> { <pengine::config::Config>::nodes(a0) } };
const _: for<'this> fn(&'this pengine::config::Config, &str) -> Option<pengine::config::NodeView<'this>> = <pengine::config::Config>::node;
const _: () = { fn pin(value: pengine::config::Config) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine::config::Config) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(a0: pengine::config::ConfigBuilder, a1: impl std::iter::IntoIterator<Item = impl std::string::ToString>) -> pengine::config::ConfigBuilder { <pengine::config::ConfigBuilder>::apart(a0, a1) } };
const _: () = { fn pin(a0: pengine::config::ConfigBuilder, a1: &str, a2: &str, a3: impl std::string::ToString) -> pengine::config::ConfigBuilder { <pengine::config::ConfigBuilder>::set_parameter(a0, a1, a2, a3) } };
const _: fn(pengine::config::ConfigBuilder, &str, &str) -> pengine::config::ConfigBuilder = <pengine::config::ConfigBuilder>::unset_parameter;
const _: fn(pengine::config::ConfigBuilder, &str, &str, u32) -> pengine::config::ConfigBuilder = <pengine::config::ConfigBuilder>::set_need;
const _: () = { fn pin(a0: pengine::config::ConfigBuilder, a1: &str, a2: &str, a3: impl std::string::ToString) -> pengine::config::ConfigBuilder { <pengine::config::ConfigBuilder>::set_meta(a0, a1, a2, a3) } };
const _: () = { fn pin(value: pengine::config::ConfigBuilder) -> impl Clone + Default + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine::config::ConfigBuilder) -> impl serde::Deserialize<'de> where pengine::config::ConfigBuilder: Default { value } };

const _: () = { fn pin(value: &pengine::config::ConfigError) { match value {
    pengine::config::ConfigError { problems, mistakes, .. } => { let _: Is<Vec<String>> = type_of(problems); let _: Is<Vec<pengine::config::Mistake>> = type_of(mistakes); }
} } };

const _: () = { fn pin(value: pengine::config::Fencing) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine::config::Fencing) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine::config::Mistake) { match value {
    pengine::config::Mistake { kind, id, .. } => { let _: Is<pengine::config::MistakeKind> = type_of(kind); let _: Is<Option<String>> = type_of(id); }
} } };
const _: () = { fn pin(value: pengine::config::Mistake) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::config::MistakeKind) { match value {
    pengine::config::MistakeKind::Unreadable => { }
    pengine::config::MistakeKind::InvalidId => { }
    pengine::config::MistakeKind::Duplicate => { }
    pengine::config::MistakeKind::Unknown => { }
    pengine::config::MistakeKind::StillNeeded => { }
    pengine::config::MistakeKind::TooLarge => { }
    pengine::config::MistakeKind::Inconsistent => { }
    pengine::config::MistakeKind::NoFencing => { }
    pengine::config::MistakeKind::Finding(f0) => { let _: Is<pengine::check::Code> = type_of(f0); }
    _ => {}
} } };
const _: () = { fn pin(value: pengine::config::MistakeKind) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: pengine::config::Monitor) -> impl Clone + From<std::time::Duration> + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine::config::Monitor) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: pengine::config::Node) -> impl Clone + From<&'static String> + From<&'static str> + From<String> + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine::config::Node) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin<'c>(value: &pengine::config::NodeView<'c>) { match value {
    pengine::config::NodeView { .. } => { }
} } };
const _: () = { fn pin<'c>() { let _: fn(pengine::config::NodeView<'c>) -> &'c str = <pengine::config::NodeView<'c>>::name; } };
const _: () = { fn pin<'c>() { let _: fn(pengine::config::NodeView<'c>, &str) -> Option<&'c str> = <pengine::config::NodeView<'c>>::attribute; } };
const _: () = { fn pin<'c>() { let _: fn(pengine::config::NodeView<'c>, &str) -> Option<u32> = <pengine::config::NodeView<'c>>::capacity; } };
const _: () = { fn pin<'c>(value: pengine::config::NodeView<'c>) -> impl Clone + Copy + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: pengine::config::OnFail) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine::config::OnFail) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: pengine::config::Promotion) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine::config::Promotion) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: pengine::config::Resource) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine::config::Resource) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin<'c>(value: &pengine::config::ResourceView<'c>) { match value {
    pengine::config::ResourceView { .. } => { }
} } };
const _: () = { fn pin<'c>() { let _: fn(pengine::config::ResourceView<'c>) -> &'c str = <pengine::config::ResourceView<'c>>::id; } };
const _: () = { fn pin<'c>() { let _: fn(pengine::config::ResourceView<'c>) -> Option<&'c str> = <pengine::config::ResourceView<'c>>::kind; } };
const _: () = { fn pin<'c>() { let _: fn(pengine::config::ResourceView<'c>, &str) -> Option<&'c str> = <pengine::config::ResourceView<'c>>::parameter; } };
const _: () = { fn pin<'c>() { let _: fn(pengine::config::ResourceView<'c>, &str) -> Option<u32> = <pengine::config::ResourceView<'c>>::need; } };
const _: () = { fn pin<'c>() { let _: fn(pengine::config::ResourceView<'c>, &str) -> Option<&'c str> = <pengine::config::ResourceView<'c>>::meta; } };
const _: () = { fn pin<'c>(value: pengine::config::ResourceView<'c>) -> impl Clone + Copy + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: pengine::config::Step) -> impl Clone + From<&'static String> + From<&'static str> + From<String> + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: pengine::config::Subject) -> impl Clone + From<&'static String> + From<&'static str> + From<String> + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine::controller::Capacity) { match value {
    pengine::controller::Capacity { total, used, .. } => { let _: Is<u64> = type_of(total); let _: Is<u64> = type_of(used); }
} } };
const _: fn(pengine::controller::Capacity) -> u64 = <pengine::controller::Capacity>::free;
const _: () = { fn pin(value: pengine::controller::Capacity) -> impl Clone + Copy + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine::controller::Capacity) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(a0: &str, a1: &str, a2: impl std::string::ToString) -> pengine::controller::Change { <pengine::controller::Change>::parameter(a0, a1, a2) } };
const _: fn(&str, &str, u32) -> pengine::controller::Change = <pengine::controller::Change>::need;
const _: fn(&pengine::explain::Measure) -> Option<pengine::controller::Change> = <pengine::controller::Change>::of_measure;
const _: () = { fn pin(value: pengine::controller::Change) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine::controller::Change) -> impl serde::Deserialize<'de> { value } };

const _: fn(&pengine::controller::Controller) -> pengine::audit::Verdict = <pengine::controller::Controller>::audit;
const _: fn(&[u8], pengine::controller::Time) -> std::result::Result<pengine::controller::Controller, pengine::controller::Error> = <pengine::controller::Controller>::resume;
const _: fn(&pengine::controller::Controller) -> pengine::config::Config = <pengine::controller::Controller>::config;
const _: fn(&pengine::controller::Controller, &str, &str) -> std::result::Result<pengine::why_not::WhyNot, pengine::controller::Error> = <pengine::controller::Controller>::why_not;

const _: fn(&pengine::controller::Error) -> pengine::controller::ErrorKind = <pengine::controller::Error>::kind;

const _: () = { fn pin(value: &pengine::controller::ErrorKind) { match value {
    pengine::controller::ErrorKind::NotFound => { }
    pengine::controller::ErrorKind::Invalid => { }
    pengine::controller::ErrorKind::Conflict => { }
    pengine::controller::ErrorKind::Unreadable => { }
    _ => {}
} } };
const _: () = { fn pin(value: pengine::controller::ErrorKind) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine::controller::ErrorKind) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: pengine::controller::Event) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine::controller::Event) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: pengine::controller::Instance) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine::controller::Instance) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine::controller::NodeStatus) { match value {
    pengine::controller::NodeStatus { name, state, standby, maintenance, capacities, .. } => { let _: Is<String> = type_of(name); let _: Is<pengine::NodeState> = type_of(state); let _: Is<bool> = type_of(standby); let _: Is<bool> = type_of(maintenance); let _: Is<std::collections::BTreeMap<String, pengine::controller::Capacity>> = type_of(capacities); }
} } };
const _: () = { fn pin(value: pengine::controller::NodeStatus) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine::controller::NodeStatus) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine::controller::Notice) { match value {
    pengine::controller::Notice::Failed { work, reason, .. } => { let _: Is<pengine::controller::Work> = type_of(work); let _: Is<String> = type_of(reason); }
    pengine::controller::Notice::JobClosed { job, .. } => { let _: Is<pengine::controller::Job> = type_of(job); }
    pengine::controller::Notice::MayLeave { node, .. } => { let _: Is<String> = type_of(node); }
    pengine::controller::Notice::ChangeRefused { reason, .. } => { let _: Is<String> = type_of(reason); }
    pengine::controller::Notice::Warning { text, .. } => { let _: Is<String> = type_of(text); }
    pengine::controller::Notice::Started { resource, node, .. } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); }
    pengine::controller::Notice::Stopped { resource, node, .. } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); }
    pengine::controller::Notice::Promoted { resource, node, .. } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); }
    pengine::controller::Notice::Demoted { resource, node, .. } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); }
    pengine::controller::Notice::Fenced { node, .. } => { let _: Is<String> = type_of(node); }
    _ => {}
} } };
const _: fn(&pengine::controller::Notice) -> bool = <pengine::controller::Notice>::is_routine;

const _: () = { fn pin(value: &pengine::controller::Overcommitment) { match value {
    pengine::controller::Overcommitment { node, capacity, total, needed, .. } => { let _: Is<String> = type_of(node); let _: Is<String> = type_of(capacity); let _: Is<u64> = type_of(total); let _: Is<u64> = type_of(needed); }
} } };
const _: () = { fn pin(value: pengine::controller::Overcommitment) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine::controller::Overcommitment) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine::controller::Preview) { match value {
    pengine::controller::Preview { work, status, overcommitted, .. } => { let _: Is<Vec<pengine::controller::Work>> = type_of(work); let _: Is<pengine::controller::Status> = type_of(status); let _: Is<Vec<pengine::controller::Overcommitment>> = type_of(overcommitted); }
} } };
const _: () = { fn pin(value: pengine::controller::Preview) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine::controller::Preview) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine::controller::Problem) { match value {
    pengine::controller::Problem { kind, subject, text, cause, .. } => { let _: Is<pengine::controller::ProblemKind> = type_of(kind); let _: Is<Option<String>> = type_of(subject); let _: Is<String> = type_of(text); let _: Is<Option<String>> = type_of(cause); }
} } };
const _: () = { fn pin(value: pengine::controller::Problem) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug + std::fmt::Display { value } };
const _: () = { fn pin<'de>(value: pengine::controller::Problem) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine::controller::ProblemKind) { match value {
    pengine::controller::ProblemKind::NoQuorum => { }
    pengine::controller::ProblemKind::UncleanNode => { }
    pengine::controller::ProblemKind::CannotFence => { }
    pengine::controller::ProblemKind::RecentFencing => { }
    pengine::controller::ProblemKind::Duplicate => { }
    pengine::controller::ProblemKind::Down => { }
    pengine::controller::ProblemKind::NoPrimary => { }
    pengine::controller::ProblemKind::Stuck => { }
    pengine::controller::ProblemKind::Failed => { }
    pengine::controller::ProblemKind::Blocked => { }
    pengine::controller::ProblemKind::Unavailable => { }
    pengine::controller::ProblemKind::Banned => { }
    pengine::controller::ProblemKind::Unmanaged => { }
    pengine::controller::ProblemKind::MissingTicket => { }
    pengine::controller::ProblemKind::Probing => { }
    pengine::controller::ProblemKind::Other => { }
    _ => {}
} } };
const _: () = { fn pin(value: pengine::controller::ProblemKind) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine::controller::ProblemKind) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine::controller::ResourceStatus) { match value {
    pengine::controller::ResourceStatus { name, instances, fail_counts, needs, .. } => { let _: Is<String> = type_of(name); let _: Is<Vec<pengine::controller::Instance>> = type_of(instances); let _: Is<std::collections::BTreeMap<String, u32>> = type_of(fail_counts); let _: Is<std::collections::BTreeMap<String, u64>> = type_of(needs); }
} } };
const _: () = { fn pin(value: pengine::controller::ResourceStatus) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine::controller::ResourceStatus) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: pengine::controller::Status) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine::controller::Status) -> impl serde::Deserialize<'de> { value } };

const _: fn(pengine::controller::Time) -> std::time::Duration = <pengine::controller::Time>::steady;
const _: fn(pengine::controller::Time) -> std::time::SystemTime = <pengine::controller::Time>::date;
const _: () = { fn pin(value: pengine::controller::Time) -> impl Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug + std::hash::Hash + std::ops::Add<std::time::Duration, Output = pengine::controller::Time> + std::ops::AddAssign<std::time::Duration> { value } };
const _: () = { fn pin<'de>(value: pengine::controller::Time) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine::explain::Measure) { match value {
    pengine::explain::Measure::Change { change } => { let _: Is<pengine::explain::Change> = type_of(change); }
    pengine::explain::Measure::SetOption { name, value } => { let _: Is<String> = type_of(name); let _: Is<String> = type_of(value); }
    pengine::explain::Measure::SetDefault { name, value } => { let _: Is<String> = type_of(name); let _: Is<String> = type_of(value); }
    pengine::explain::Measure::SetMeta { resource, name, value } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(name); let _: Is<String> = type_of(value); }
    pengine::explain::Measure::ActivateTicket { ticket } => { let _: Is<String> = type_of(ticket); }
    pengine::explain::Measure::SetPriorities { priorities } => { let _: Is<Vec<(String, i32)>> = type_of(priorities); }
    pengine::explain::Measure::StopChecks { constraint, cleanup } => { let _: Is<String> = type_of(constraint); let _: Is<pengine::explain::Change> = type_of(cleanup); }
    pengine::explain::Measure::SetPromotionScore { resource, node, score } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); let _: Is<pengine::cib::Score> = type_of(score); }
    pengine::explain::Measure::SetValue { owner, list, name, value, .. } => { let _: Is<String> = type_of(owner); let _: Is<pengine::explain::ValueList> = type_of(list); let _: Is<String> = type_of(name); let _: Is<Option<String>> = type_of(value); }
    pengine::explain::Measure::SetTransient { node, name, value, .. } => { let _: Is<String> = type_of(node); let _: Is<String> = type_of(name); let _: Is<Option<String>> = type_of(value); }
    pengine::explain::Measure::Add { id, constraint, .. } => { let _: Is<String> = type_of(id); let _: Is<pengine::explain::NewConstraint> = type_of(constraint); }
    pengine::explain::Measure::CleanupEverywhere { resource } => { let _: Is<String> = type_of(resource); }
    pengine::explain::Measure::ClearMoves { resource } => { let _: Is<String> = type_of(resource); }
    pengine::explain::Measure::ConfirmOff { node } => { let _: Is<String> = type_of(node); }
    pengine::explain::Measure::Several { measures } => { let _: Is<Vec<pengine::explain::Measure>> = type_of(measures); }
    _ => {}
} } };

const _: () = { fn pin<'de>(value: pengine::explain::ValueList) -> impl serde::Deserialize<'de> { value } };
use pengine::guide as _;
use pengine::guide::embedding as _;
use pengine::guide::planning as _;

const _: () = { fn pin(value: &pengine::why_not::WhyNot) { match value {
    pengine::why_not::WhyNot { format, holds, expectations, obstacles, nodes, waits, assumes_fenced, lacks_quorum, hints, solutions, dangerous, effort, .. } => { let _: Is<u32> = type_of(format); let _: Is<bool> = type_of(holds); let _: Is<Vec<pengine::why_not::Judged>> = type_of(expectations); let _: Is<Vec<pengine::explain::Chain>> = type_of(obstacles); let _: Is<Vec<pengine::explain::NodeVerdict>> = type_of(nodes); let _: Is<Vec<pengine::explain::Wait>> = type_of(waits); let _: Is<Vec<String>> = type_of(assumes_fenced); let _: Is<bool> = type_of(lacks_quorum); let _: Is<Vec<pengine::explain::Hint>> = type_of(hints); let _: Is<Vec<pengine::why_not::Solution>> = type_of(solutions); let _: Is<Vec<pengine::why_not::Solution>> = type_of(dangerous); let _: Is<pengine::why_not::Effort> = type_of(effort); }
} } };
