//! Uses each public item of the released `pengine_control`. `generate.py` writes this file.

use crate::{Is, type_of};

const _: () = { fn pin(value: &pengine_control::AgentAnswer) { match value {
    pengine_control::AgentAnswer::Done => { }
    pengine_control::AgentAnswer::Values { values } => { let _: Is<Vec<pengine_control::NodeValue>> = type_of(values); }
    pengine_control::AgentAnswer::Nodes { nodes, have_quorum } => { let _: Is<Vec<pengine_control::NodeName>> = type_of(nodes); let _: Is<bool> = type_of(have_quorum); }
    pengine_control::AgentAnswer::Active { nodes } => { let _: Is<Vec<(String, bool)>> = type_of(nodes); }
} } };
const _: () = { fn pin(value: pengine_control::AgentAnswer) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine_control::AgentAnswer) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine_control::AgentRequest) { match value {
    pengine_control::AgentRequest::GetAttribute { name, node, lifetime } => { let _: Is<String> = type_of(name); let _: Is<Option<String>> = type_of(node); let _: Is<Option<pengine_control::Lifetime>> = type_of(lifetime); }
    pengine_control::AgentRequest::SetAttribute { name, value, node, lifetime, private, dampening } => { let _: Is<String> = type_of(name); let _: Is<Option<String>> = type_of(value); let _: Is<Option<String>> = type_of(node); let _: Is<pengine_control::Lifetime> = type_of(lifetime); let _: Is<bool> = type_of(private); let _: Is<Option<pengine_control::Dampening>> = type_of(dampening); }
    pengine_control::AgentRequest::GetOption { name, set } => { let _: Is<String> = type_of(name); let _: Is<Option<String>> = type_of(set); }
    pengine_control::AgentRequest::SetOption { name, value, set } => { let _: Is<String> = type_of(name); let _: Is<Option<String>> = type_of(value); let _: Is<Option<String>> = type_of(set); }
    pengine_control::AgentRequest::GetUtilization { of, name } => { let _: Is<pengine_control::UtilizationOwner> = type_of(of); let _: Is<String> = type_of(name); }
    pengine_control::AgentRequest::SetUtilization { of, name, value } => { let _: Is<pengine_control::UtilizationOwner> = type_of(of); let _: Is<String> = type_of(name); let _: Is<Option<String>> = type_of(value); }
    pengine_control::AgentRequest::Nodes => { }
    pengine_control::AgentRequest::Locate { resource } => { let _: Is<String> = type_of(resource); }
    pengine_control::AgentRequest::GetParameter { resource, name, meta } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(name); let _: Is<bool> = type_of(meta); }
    pengine_control::AgentRequest::GetFailCount { resource, node } => { let _: Is<String> = type_of(resource); let _: Is<Option<String>> = type_of(node); }
    pengine_control::AgentRequest::ClearFailCount { resource, node } => { let _: Is<String> = type_of(resource); let _: Is<Option<String>> = type_of(node); }
} } };
const _: fn(pengine_control::AgentRequest, &str) -> pengine_control::AgentRequest = <pengine_control::AgentRequest>::on;
const _: fn(&pengine_control::AgentRequest) -> bool = <pengine_control::AgentRequest>::needs_write;
const _: () = { fn pin(value: pengine_control::AgentRequest) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine_control::AgentRequest) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine_control::Change) { match value {
    pengine_control::Change::Node { node, change } => { let _: Is<String> = type_of(node); let _: Is<pengine_control::NodeChange> = type_of(change); }
    pengine_control::Change::Resource { resource, change } => { let _: Is<String> = type_of(resource); let _: Is<pengine_control::ResourceChange> = type_of(change); }
    pengine_control::Change::Cib(f0) => { let _: Is<pengine_control::CibChange> = type_of(f0); }
    pengine_control::Change::Ticket { ticket, change } => { let _: Is<String> = type_of(ticket); let _: Is<pengine_control::TicketChange> = type_of(change); }
    pengine_control::Change::Several { changes, base } => { let _: Is<Vec<pengine_control::Change>> = type_of(changes); let _: Is<Option<pengine_control::Version>> = type_of(base); }
} } };
const _: () = { fn pin() { let _: Is<usize> = type_of(&<pengine_control::Change>::MAX_SEVERAL); } };
const _: fn(&pengine_control::Change) -> bool = <pengine_control::Change>::is_of_state;
const _: () = { fn pin(value: pengine_control::Change) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine_control::Change) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine_control::CibChange) { match value {
    pengine_control::CibChange::Replace { xml, base } => { let _: Is<String> = type_of(xml); let _: Is<Option<pengine_control::Version>> = type_of(base); }
    pengine_control::CibChange::Patch { xml, base } => { let _: Is<String> = type_of(xml); let _: Is<Option<pengine_control::Version>> = type_of(base); }
} } };
const _: () = { fn pin(value: pengine_control::CibChange) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine_control::CibChange) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine_control::Client) { match value {
    pengine_control::Client { .. } => { }
} } };
const _: fn(&std::path::Path) -> std::result::Result<pengine_control::Client, pengine_control::ClientError> = <pengine_control::Client>::connect;
const _: fn(&mut pengine_control::Client, Option<std::time::Duration>) -> std::result::Result<(), pengine_control::ClientError> = <pengine_control::Client>::set_patience;
const _: fn(&mut pengine_control::Client, &pengine_control::Request) -> std::result::Result<pengine_control::Reply, pengine_control::ClientError> = <pengine_control::Client>::ask;
const _: fn(&mut pengine_control::Client) -> std::result::Result<pengine_control::Event, pengine_control::ClientError> = <pengine_control::Client>::next_event;
const _: () = { fn pin(value: pengine_control::Client) -> impl Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine_control::ClientError) { match value {
    pengine_control::ClientError::Unreachable { path, source } => { let _: Is<std::path::PathBuf> = type_of(path); let _: Is<std::io::Error> = type_of(source); }
    pengine_control::ClientError::NotAllowed { path } => { let _: Is<std::path::PathBuf> = type_of(path); }
    pengine_control::ClientError::Broken { path, source } => { let _: Is<std::path::PathBuf> = type_of(path); let _: Is<std::io::Error> = type_of(source); }
    pengine_control::ClientError::Silent { path, patience } => { let _: Is<std::path::PathBuf> = type_of(path); let _: Is<std::time::Duration> = type_of(patience); }
    pengine_control::ClientError::NotUnderstood(f0) => { let _: Is<serde_json::Error> = type_of(f0); }
    pengine_control::ClientError::OffTopic(f0) => { let _: Is<Box<pengine_control::Reply>> = type_of(f0); }
    pengine_control::ClientError::Refused(f0) => { let _: Is<pengine_control::Refusal> = type_of(f0); }
} } };
const _: fn(&pengine_control::ClientError) -> u8 = <pengine_control::ClientError>::exit_status;
const _: () = { fn pin(value: pengine_control::ClientError) -> impl From<pengine_control::Refusal> + From<serde_json::Error> + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin(value: &pengine_control::ClusterStatus) { match value {
    pengine_control::ClusterStatus { local_node, nodes, resources, failures, have_quorum, transition, version, text } => { let _: Is<String> = type_of(local_node); let _: Is<Vec<pengine_control::NodeStatus>> = type_of(nodes); let _: Is<Vec<pengine_control::ResourceStatus>> = type_of(resources); let _: Is<Vec<pengine_control::Failure>> = type_of(failures); let _: Is<bool> = type_of(have_quorum); let _: Is<pengine_control::TransitionStatus> = type_of(transition); let _: Is<pengine_control::Version> = type_of(version); let _: Is<String> = type_of(text); }
} } };
const _: () = { fn pin(value: pengine_control::ClusterStatus) -> impl Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine_control::ClusterStatus) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin() { let _: Is<&str> = type_of(&pengine_control::DEFAULT_SOCKET); } };

const _: () = { fn pin(value: &pengine_control::Dampening) { match value {
    pengine_control::Dampening { delay_ms, anew } => { let _: Is<u64> = type_of(delay_ms); let _: Is<bool> = type_of(anew); }
} } };
const _: () = { fn pin(value: pengine_control::Dampening) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine_control::Dampening) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine_control::DeviceFailure) { match value {
    pengine_control::DeviceFailure { device, by, reason } => { let _: Is<String> = type_of(device); let _: Is<String> = type_of(by); let _: Is<String> = type_of(reason); }
} } };
const _: () = { fn pin(value: pengine_control::DeviceFailure) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug + std::fmt::Display { value } };
const _: () = { fn pin<'de>(value: pengine_control::DeviceFailure) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine_control::Event) { match value {
    pengine_control::Event { at, what } => { let _: Is<i64> = type_of(at); let _: Is<pengine_control::Happening> = type_of(what); }
} } };
const _: () = { fn pin(value: pengine_control::Event) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine_control::Event) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine_control::FailedFencing) { match value {
    pengine_control::FailedFencing { node, attempts, at, next_attempt, devices } => { let _: Is<String> = type_of(node); let _: Is<u32> = type_of(attempts); let _: Is<i64> = type_of(at); let _: Is<Option<i64>> = type_of(next_attempt); let _: Is<Vec<pengine_control::DeviceFailure>> = type_of(devices); }
} } };
const _: () = { fn pin(value: pengine_control::FailedFencing) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine_control::FailedFencing) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine_control::Failure) { match value {
    pengine_control::Failure { resource, operation, interval_ms, node, exit_status, exit_text, reason, at, count } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(operation); let _: Is<u64> = type_of(interval_ms); let _: Is<String> = type_of(node); let _: Is<i32> = type_of(exit_status); let _: Is<String> = type_of(exit_text); let _: Is<String> = type_of(reason); let _: Is<i64> = type_of(at); let _: Is<Option<u64>> = type_of(count); }
} } };
const _: () = { fn pin(value: pengine_control::Failure) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine_control::Failure) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine_control::Happening) { match value {
    pengine_control::Happening::Planned { number, actions, cause } => { let _: Is<u32> = type_of(number); let _: Is<usize> = type_of(actions); let _: Is<String> = type_of(cause); }
    pengine_control::Happening::Ended { number, complete } => { let _: Is<u32> = type_of(number); let _: Is<bool> = type_of(complete); }
    pengine_control::Happening::Began { key, node } => { let _: Is<String> = type_of(key); let _: Is<String> = type_of(node); }
    pengine_control::Happening::Succeeded { key, node, took_ms } => { let _: Is<String> = type_of(key); let _: Is<String> = type_of(node); let _: Is<u64> = type_of(took_ms); }
    pengine_control::Happening::Failed { key, node, exit_status, reason } => { let _: Is<String> = type_of(key); let _: Is<String> = type_of(node); let _: Is<i32> = type_of(exit_status); let _: Is<String> = type_of(reason); }
    pengine_control::Happening::Configured { version, what } => { let _: Is<pengine_control::Version> = type_of(version); let _: Is<String> = type_of(what); }
    pengine_control::Happening::Warning { text } => { let _: Is<String> = type_of(text); }
    pengine_control::Happening::Elected { node } => { let _: Is<String> = type_of(node); }
    pengine_control::Happening::Stopping { leave_running } => { let _: Is<bool> = type_of(leave_running); }
} } };
const _: () = { fn pin(value: pengine_control::Happening) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine_control::Happening) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine_control::Health) { match value {
    pengine_control::Health { problems, failed_fencing, local_copy } => { let _: Is<Vec<pengine_control::Problem>> = type_of(problems); let _: Is<Vec<pengine_control::FailedFencing>> = type_of(failed_fencing); let _: Is<Option<String>> = type_of(local_copy); }
} } };
const _: () = { fn pin(value: pengine_control::Health) -> impl Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine_control::Health) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine_control::Lifetime) { match value {
    pengine_control::Lifetime::Forever => { }
    pengine_control::Lifetime::Reboot => { }
} } };
const _: () = { fn pin(value: pengine_control::Lifetime) -> impl Clone + Copy + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine_control::Lifetime) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine_control::NoVersion) { match value {
    pengine_control::NoVersion(f0) => { let _: Is<String> = type_of(f0); }
} } };
const _: () = { fn pin(value: pengine_control::NoVersion) -> impl Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin(value: &pengine_control::NodeChange) { match value {
    pengine_control::NodeChange::Standby { on } => { let _: Is<bool> = type_of(on); }
    pengine_control::NodeChange::Maintenance { on } => { let _: Is<bool> = type_of(on); }
    pengine_control::NodeChange::Fence => { }
    pengine_control::NodeChange::ConfirmOff => { }
    pengine_control::NodeChange::Attribute { name, value, lifetime } => { let _: Is<String> = type_of(name); let _: Is<Option<String>> = type_of(value); let _: Is<pengine_control::Lifetime> = type_of(lifetime); }
} } };
const _: () = { fn pin(value: pengine_control::NodeChange) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine_control::NodeChange) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine_control::NodeName) { match value {
    pengine_control::NodeName { name, id, online } => { let _: Is<String> = type_of(name); let _: Is<String> = type_of(id); let _: Is<bool> = type_of(online); }
} } };
const _: () = { fn pin(value: pengine_control::NodeName) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine_control::NodeName) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine_control::NodeStatus) { match value {
    pengine_control::NodeStatus { name, online, standby, maintenance, dc, unclean } => { let _: Is<String> = type_of(name); let _: Is<bool> = type_of(online); let _: Is<bool> = type_of(standby); let _: Is<bool> = type_of(maintenance); let _: Is<bool> = type_of(dc); let _: Is<bool> = type_of(unclean); }
} } };
const _: () = { fn pin(value: pengine_control::NodeStatus) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine_control::NodeStatus) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine_control::NodeValue) { match value {
    pengine_control::NodeValue { node, value } => { let _: Is<String> = type_of(node); let _: Is<String> = type_of(value); }
} } };
const _: () = { fn pin(value: pengine_control::NodeValue) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine_control::NodeValue) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine_control::Problem) { match value {
    pengine_control::Problem { kind, subject, text, cause, remedy } => { let _: Is<pengine_control::ProblemKind> = type_of(kind); let _: Is<String> = type_of(subject); let _: Is<String> = type_of(text); let _: Is<String> = type_of(cause); let _: Is<String> = type_of(remedy); }
} } };
const _: () = { fn pin(value: pengine_control::Problem) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine_control::Problem) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine_control::ProblemKind) { match value {
    pengine_control::ProblemKind::NoQuorum => { }
    pengine_control::ProblemKind::UncleanNode => { }
    pengine_control::ProblemKind::FailedFencing => { }
    pengine_control::ProblemKind::NoFenceDevice => { }
    pengine_control::ProblemKind::BlockedResource => { }
    pengine_control::ProblemKind::FailedResource => { }
    pengine_control::ProblemKind::NotInstalled => { }
    pengine_control::ProblemKind::StoppedResource => { }
    pengine_control::ProblemKind::RepeatedActions => { }
    pengine_control::ProblemKind::Unsupported => { }
    pengine_control::ProblemKind::UnknownNode => { }
    pengine_control::ProblemKind::UnheededOption => { }
    pengine_control::ProblemKind::Other => { }
} } };
const _: () = { fn pin(value: pengine_control::ProblemKind) -> impl Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine_control::ProblemKind) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine_control::Refusal) { match value {
    pengine_control::Refusal::NotAllowed => { }
    pengine_control::Refusal::Malformed { reason } => { let _: Is<String> = type_of(reason); }
    pengine_control::Refusal::Unknown { what, id, known } => { let _: Is<String> = type_of(what); let _: Is<String> = type_of(id); let _: Is<String> = type_of(known); }
    pengine_control::Refusal::Stale { base, present } => { let _: Is<pengine_control::Version> = type_of(base); let _: Is<pengine_control::Version> = type_of(present); }
    pengine_control::Refusal::Invalid { reason } => { let _: Is<String> = type_of(reason); }
    pengine_control::Refusal::NotSaved { reason } => { let _: Is<String> = type_of(reason); }
    pengine_control::Refusal::NoQuorum => { }
    pengine_control::Refusal::CoordinatorLost => { }
    pengine_control::Refusal::ShuttingDown => { }
} } };
const _: () = { fn pin(value: pengine_control::Refusal) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };
const _: () = { fn pin(value: pengine_control::ClientError) -> impl From<pengine_control::Refusal> { value } };
const _: () = { fn pin<'de>(value: pengine_control::Refusal) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine_control::Reply) { match value {
    pengine_control::Reply::Status(f0) => { let _: Is<Box<pengine_control::ClusterStatus>> = type_of(f0); }
    pengine_control::Reply::Health(f0) => { let _: Is<Box<pengine_control::Health>> = type_of(f0); }
    pengine_control::Reply::Cib { xml, version } => { let _: Is<String> = type_of(xml); let _: Is<pengine_control::Version> = type_of(version); }
    pengine_control::Reply::Changed { version } => { let _: Is<pengine_control::Version> = type_of(version); }
    pengine_control::Reply::Plan { text } => { let _: Is<String> = type_of(text); }
    pengine_control::Reply::Following => { }
    pengine_control::Reply::Agent(f0) => { let _: Is<pengine_control::AgentAnswer> = type_of(f0); }
    pengine_control::Reply::Metrics { text } => { let _: Is<String> = type_of(text); }
    pengine_control::Reply::Refused(f0) => { let _: Is<pengine_control::Refusal> = type_of(f0); }
} } };
const _: () = { fn pin(value: pengine_control::Reply) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine_control::Reply) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine_control::Request) { match value {
    pengine_control::Request::Status => { }
    pengine_control::Request::Health => { }
    pengine_control::Request::Cib { section } => { let _: Is<Option<String>> = type_of(section); }
    pengine_control::Request::Change { change, dry_run } => { let _: Is<pengine_control::Change> = type_of(change); let _: Is<bool> = type_of(dry_run); }
    pengine_control::Request::Preview { change } => { let _: Is<pengine_control::Change> = type_of(change); }
    pengine_control::Request::Outcome { changes } => { let _: Is<Vec<pengine_control::Change>> = type_of(changes); }
    pengine_control::Request::OnBehalf { user, client, may_change, request } => { let _: Is<String> = type_of(user); let _: Is<String> = type_of(client); let _: Is<bool> = type_of(may_change); let _: Is<Box<pengine_control::Request>> = type_of(request); }
    pengine_control::Request::Follow => { }
    pengine_control::Request::Agent(f0) => { let _: Is<pengine_control::AgentRequest> = type_of(f0); }
    pengine_control::Request::Metrics => { }
} } };
const _: () = { fn pin() { let _: Is<usize> = type_of(&<pengine_control::Request>::MAX_OUTCOME); } };
const _: fn(&pengine_control::Request) -> bool = <pengine_control::Request>::needs_write;
const _: () = { fn pin(value: pengine_control::Request) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine_control::Request) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine_control::ResourceChange) { match value {
    pengine_control::ResourceChange::Start => { }
    pengine_control::ResourceChange::Stop => { }
    pengine_control::ResourceChange::Restart => { }
    pengine_control::ResourceChange::Move { node } => { let _: Is<Option<String>> = type_of(node); }
    pengine_control::ResourceChange::Ban { node } => { let _: Is<Option<String>> = type_of(node); }
    pengine_control::ResourceChange::Clear { node } => { let _: Is<Option<String>> = type_of(node); }
    pengine_control::ResourceChange::Cleanup { node } => { let _: Is<Option<String>> = type_of(node); }
    pengine_control::ResourceChange::Manage => { }
    pengine_control::ResourceChange::Unmanage => { }
} } };
const _: () = { fn pin(value: pengine_control::ResourceChange) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine_control::ResourceChange) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine_control::ResourceStatus) { match value {
    pengine_control::ResourceStatus { id, agent, role, node, managed, failed, blocked, pending } => { let _: Is<String> = type_of(id); let _: Is<String> = type_of(agent); let _: Is<String> = type_of(role); let _: Is<Option<String>> = type_of(node); let _: Is<bool> = type_of(managed); let _: Is<bool> = type_of(failed); let _: Is<bool> = type_of(blocked); let _: Is<Option<String>> = type_of(pending); }
} } };
const _: () = { fn pin(value: pengine_control::ResourceStatus) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine_control::ResourceStatus) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin() { let _: Is<&str> = type_of(&pengine_control::SOCKET_VARIABLE); } };

const _: () = { fn pin(value: &pengine_control::TicketChange) { match value {
    pengine_control::TicketChange::Set { attributes } => { let _: Is<std::collections::BTreeMap<String, Option<String>>> = type_of(attributes); }
    pengine_control::TicketChange::Forget => { }
} } };
const _: () = { fn pin(a0: &str, a1: impl std::string::ToString) -> pengine_control::TicketChange { <pengine_control::TicketChange>::set(a0, a1) } };
const _: () = { fn pin(value: pengine_control::TicketChange) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine_control::TicketChange) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine_control::TransitionState) { match value {
    pengine_control::TransitionState::Starting => { }
    pengine_control::TransitionState::Idle => { }
    pengine_control::TransitionState::Running => { }
    pengine_control::TransitionState::Aborting => { }
    pengine_control::TransitionState::Stopping => { }
} } };
const _: fn(pengine_control::TransitionState) -> &'static str = <pengine_control::TransitionState>::as_str;
const _: () = { fn pin(value: pengine_control::TransitionState) -> impl Clone + Copy + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine_control::TransitionState) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine_control::TransitionStatus) { match value {
    pengine_control::TransitionStatus { state, number, done, total, running, next_check } => { let _: Is<pengine_control::TransitionState> = type_of(state); let _: Is<u32> = type_of(number); let _: Is<usize> = type_of(done); let _: Is<usize> = type_of(total); let _: Is<Vec<String>> = type_of(running); let _: Is<Option<i64>> = type_of(next_check); }
} } };
const _: () = { fn pin(value: pengine_control::TransitionStatus) -> impl Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine_control::TransitionStatus) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine_control::UtilizationOwner) { match value {
    pengine_control::UtilizationOwner::Node(f0) => { let _: Is<String> = type_of(f0); }
    pengine_control::UtilizationOwner::Resource(f0) => { let _: Is<String> = type_of(f0); }
} } };
const _: () = { fn pin(value: pengine_control::UtilizationOwner) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine_control::UtilizationOwner) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine_control::Version) { match value {
    pengine_control::Version { admin_epoch, epoch, num_updates } => { let _: Is<u32> = type_of(admin_epoch); let _: Is<u32> = type_of(epoch); let _: Is<u32> = type_of(num_updates); }
} } };
const _: () = { fn pin(value: pengine_control::Version) -> impl Clone + Copy + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::str::FromStr<Err = pengine_control::NoVersion> { value } };
const _: () = { fn pin<'de>(value: pengine_control::Version) -> impl serde::Deserialize<'de> { value } };

use pengine_control::exit_status as _;

const _: () = { fn pin() { let _: Is<u8> = type_of(&pengine_control::exit_status::DISCONNECTED); } };

const _: () = { fn pin() { let _: Is<u8> = type_of(&pengine_control::exit_status::FAILED); } };

const _: () = { fn pin() { let _: Is<u8> = type_of(&pengine_control::exit_status::NOT_ALLOWED); } };

const _: () = { fn pin() { let _: Is<u8> = type_of(&pengine_control::exit_status::NO_SUCH); } };

const _: () = { fn pin() { let _: Is<u8> = type_of(&pengine_control::exit_status::USAGE); } };

const _: () = { fn pin(a0: &mut pengine_control::Client, a1: &(impl serde::Serialize), a2: &pengine_control::RequestOptions) -> std::result::Result<(pengine_control::Reply, pengine_control::ReplyDetails), pengine_control::ClientError> { <pengine_control::Client>::ask_with(a0, a1, a2) } };
const _: fn(&mut pengine_control::Client, &pengine_control::ExtendedRequest) -> std::result::Result<pengine_control::Reply, pengine_control::ClientError> = <pengine_control::Client>::ask_extended;

const _: () = { fn pin(value: &pengine_control::ExtendedRequest) { match value {
    pengine_control::ExtendedRequest::Refresh { resource, node } => { let _: Is<String> = type_of(resource); let _: Is<Option<String>> = type_of(node); }
    pengine_control::ExtendedRequest::TryRefresh { resource, node } => { let _: Is<String> = type_of(resource); let _: Is<Option<String>> = type_of(node); }
    pengine_control::ExtendedRequest::RestartOn { resource, node, dry_run } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); let _: Is<bool> = type_of(dry_run); }
    pengine_control::ExtendedRequest::Configurations => { }
    pengine_control::ExtendedRequest::FailResource { resource, node } => { let _: Is<String> = type_of(resource); let _: Is<Option<String>> = type_of(node); }
    pengine_control::ExtendedRequest::SetMatchingAttributes { pattern, value, node, lifetime } => { let _: Is<String> = type_of(pattern); let _: Is<Option<String>> = type_of(value); let _: Is<Option<String>> = type_of(node); let _: Is<pengine_control::Lifetime> = type_of(lifetime); }
    pengine_control::ExtendedRequest::ReleaseAttributes => { }
    pengine_control::ExtendedRequest::AwaitCluster => { }
    pengine_control::ExtendedRequest::Fence { node, action, enough_since, timeout_s, delay_s, client } => { let _: Is<String> = type_of(node); let _: Is<pengine_control::FenceAction> = type_of(action); let _: Is<Option<i64>> = type_of(enough_since); let _: Is<Option<u32>> = type_of(timeout_s); let _: Is<i32> = type_of(delay_s); let _: Is<String> = type_of(client); }
    pengine_control::ExtendedRequest::ClearFencingHistory { node } => { let _: Is<Option<String>> = type_of(node); }
    _ => {}
} } };
const _: fn(&pengine_control::ExtendedRequest) -> pengine_control::Request = <pengine_control::ExtendedRequest>::with_same_rights;
const _: () = { fn pin(value: pengine_control::ExtendedRequest) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine_control::ExtendedRequest) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine_control::FenceAction) { match value {
    pengine_control::FenceAction::Off => { }
    pengine_control::FenceAction::Reboot => { }
    pengine_control::FenceAction::On => { }
    _ => {}
} } };
const _: () = { fn pin(value: pengine_control::FenceAction) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine_control::FenceAction) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine_control::Forecast) { match value {
    pengine_control::Forecast { actions, summary, problems, assumptions, held_back, same_configuration, .. } => { let _: Is<Vec<pengine_control::Step>> = type_of(actions); let _: Is<Vec<pengine_control::Step>> = type_of(summary); let _: Is<Vec<pengine_control::Problem>> = type_of(problems); let _: Is<Vec<String>> = type_of(assumptions); let _: Is<Vec<String>> = type_of(held_back); let _: Is<bool> = type_of(same_configuration); }
} } };
const _: fn(Vec<pengine_control::Step>, Vec<pengine_control::Problem>, Vec<String>) -> pengine_control::Forecast = <pengine_control::Forecast>::new;
const _: () = { fn pin(value: pengine_control::Forecast) -> impl Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine_control::Forecast) -> impl serde::Deserialize<'de> where pengine_control::Forecast: Default { value } };

const _: () = { fn pin(value: &pengine_control::ReplyDetails) { match value {
    pengine_control::ReplyDetails { forecast, notes, configurations, .. } => { let _: Is<Option<pengine_control::Forecast>> = type_of(forecast); let _: Is<Vec<pengine_control::Problem>> = type_of(notes); let _: Is<Vec<pengine_control::SavedConfiguration>> = type_of(configurations); }
} } };
const _: () = { fn pin(value: pengine_control::ReplyDetails) -> impl Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine_control::ReplyDetails) -> impl serde::Deserialize<'de> where pengine_control::ReplyDetails: Default { value } };

const _: () = { fn pin(value: &pengine_control::RequestOptions) { match value {
    pengine_control::RequestOptions { force, without_quorum, lenient, forecast, program, .. } => { let _: Is<bool> = type_of(force); let _: Is<bool> = type_of(without_quorum); let _: Is<bool> = type_of(lenient); let _: Is<bool> = type_of(forecast); let _: Is<Option<String>> = type_of(program); }
} } };
const _: () = { fn pin(value: pengine_control::RequestOptions) -> impl Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine_control::RequestOptions) -> impl serde::Deserialize<'de> where pengine_control::RequestOptions: Default { value } };

const _: () = { fn pin(value: &pengine_control::SavedConfiguration) { match value {
    pengine_control::SavedConfiguration { version, xml, .. } => { let _: Is<pengine_control::Version> = type_of(version); let _: Is<String> = type_of(xml); }
} } };
const _: fn(pengine_control::Version, String) -> pengine_control::SavedConfiguration = <pengine_control::SavedConfiguration>::new;
const _: () = { fn pin(value: pengine_control::SavedConfiguration) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine_control::SavedConfiguration) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine_control::Step) { match value {
    pengine_control::Step { action, resource, node, target, .. } => { let _: Is<pengine_control::StepKind> = type_of(action); let _: Is<Option<String>> = type_of(resource); let _: Is<String> = type_of(node); let _: Is<Option<String>> = type_of(target); }
} } };
const _: fn(pengine_control::StepKind, Option<&str>, &str) -> pengine_control::Step = <pengine_control::Step>::new;
const _: fn(pengine_control::Step, &str) -> pengine_control::Step = <pengine_control::Step>::to;
const _: () = { fn pin(value: pengine_control::Step) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug + std::fmt::Display { value } };
const _: () = { fn pin<'de>(value: pengine_control::Step) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine_control::StepKind) { match value {
    pengine_control::StepKind::Start => { }
    pengine_control::StepKind::Stop => { }
    pengine_control::StepKind::Promote => { }
    pengine_control::StepKind::Demote => { }
    pengine_control::StepKind::Migrate => { }
    pengine_control::StepKind::Reload => { }
    pengine_control::StepKind::Fence => { }
    pengine_control::StepKind::Unfence => { }
    pengine_control::StepKind::Restart => { }
    pengine_control::StepKind::Move => { }
    pengine_control::StepKind::Other => { }
    _ => {}
} } };
const _: fn(pengine_control::StepKind) -> &'static str = <pengine_control::StepKind>::as_str;
const _: fn(pengine_control::StepKind) -> bool = <pengine_control::StepKind>::interrupts;
const _: () = { fn pin(value: pengine_control::StepKind) -> impl Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug + std::hash::Hash { value } };
const _: () = { fn pin<'de>(value: pengine_control::StepKind) -> impl serde::Deserialize<'de> { value } };

const _: fn() -> Option<&'static str> = pengine_control::copy_variable;

const _: fn(&pengine_control::ClusterStatus, &pengine_control::ResourceStatus) -> bool = <pengine_control::ClusterStatus>::is_unknown;

const _: () = { fn pin(value: &pengine_control::ExtendedRequest) { match value {
    pengine_control::ExtendedRequest::Refresh { resource, node } => { let _: Is<String> = type_of(resource); let _: Is<Option<String>> = type_of(node); }
    pengine_control::ExtendedRequest::TryRefresh { resource, node } => { let _: Is<String> = type_of(resource); let _: Is<Option<String>> = type_of(node); }
    pengine_control::ExtendedRequest::RestartOn { resource, node, dry_run } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); let _: Is<bool> = type_of(dry_run); }
    pengine_control::ExtendedRequest::Configurations => { }
    pengine_control::ExtendedRequest::InputsOfOthers { since, until } => { let _: Is<Option<i64>> = type_of(since); let _: Is<Option<i64>> = type_of(until); }
    pengine_control::ExtendedRequest::FailResource { resource, node } => { let _: Is<String> = type_of(resource); let _: Is<Option<String>> = type_of(node); }
    pengine_control::ExtendedRequest::SetMatchingAttributes { pattern, value, node, lifetime } => { let _: Is<String> = type_of(pattern); let _: Is<Option<String>> = type_of(value); let _: Is<Option<String>> = type_of(node); let _: Is<pengine_control::Lifetime> = type_of(lifetime); }
    pengine_control::ExtendedRequest::ReleaseAttributes => { }
    pengine_control::ExtendedRequest::AwaitCluster => { }
    pengine_control::ExtendedRequest::Fence { node, action, enough_since, timeout_s, delay_s, client } => { let _: Is<String> = type_of(node); let _: Is<pengine_control::FenceAction> = type_of(action); let _: Is<Option<i64>> = type_of(enough_since); let _: Is<Option<u32>> = type_of(timeout_s); let _: Is<i32> = type_of(delay_s); let _: Is<String> = type_of(client); }
    pengine_control::ExtendedRequest::ClearFencingHistory { node } => { let _: Is<Option<String>> = type_of(node); }
    _ => {}
} } };

const _: () = { fn pin(value: &pengine_control::Forecast) { match value {
    pengine_control::Forecast { actions, summary, problems, assumptions, repairs, killed, changes_node_mode, held_back, awaited_remotes, unrelated, stopped_first, same_configuration, miss, refusal, .. } => { let _: Is<Vec<pengine_control::Step>> = type_of(actions); let _: Is<Vec<pengine_control::Step>> = type_of(summary); let _: Is<Vec<pengine_control::Problem>> = type_of(problems); let _: Is<Vec<String>> = type_of(assumptions); let _: Is<Vec<pengine_control::Step>> = type_of(repairs); let _: Is<Vec<pengine_control::Step>> = type_of(killed); let _: Is<bool> = type_of(changes_node_mode); let _: Is<Vec<String>> = type_of(held_back); let _: Is<Vec<String>> = type_of(awaited_remotes); let _: Is<Vec<String>> = type_of(unrelated); let _: Is<Option<Vec<String>>> = type_of(stopped_first); let _: Is<bool> = type_of(same_configuration); let _: Is<Option<String>> = type_of(miss); let _: Is<Option<String>> = type_of(refusal); }
} } };
const _: () = { fn pin<'this>(a0: &'this pengine_control::Forecast) -> impl Iterator<Item = &'this pengine_control::Step> { <pengine_control::Forecast>::own_steps(a0) } };

const _: () = { fn pin(value: &pengine_control::InputFile) { match value {
    pengine_control::InputFile { name, modified, content, .. } => { let _: Is<String> = type_of(name); let _: Is<i64> = type_of(modified); let _: Is<String> = type_of(content); }
} } };
const _: () = { fn pin(value: pengine_control::InputFile) -> impl Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine_control::InputFile) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine_control::NodeInputs) { match value {
    pengine_control::NodeInputs { node, files, has_more, .. } => { let _: Is<String> = type_of(node); let _: Is<Vec<pengine_control::InputFile>> = type_of(files); let _: Is<bool> = type_of(has_more); }
} } };
const _: () = { fn pin(value: pengine_control::NodeInputs) -> impl Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine_control::NodeInputs) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine_control::ReplyDetails) { match value {
    pengine_control::ReplyDetails { forecast, notes, configurations, inputs, .. } => { let _: Is<Option<pengine_control::Forecast>> = type_of(forecast); let _: Is<Vec<pengine_control::Problem>> = type_of(notes); let _: Is<Vec<pengine_control::SavedConfiguration>> = type_of(configurations); let _: Is<Vec<pengine_control::NodeInputs>> = type_of(inputs); }
} } };

const _: () = { fn pin(value: &pengine_control::RequestOptions) { match value {
    pengine_control::RequestOptions { force, without_quorum, lenient, forecast, restore, restore_after_ms, program, .. } => { let _: Is<bool> = type_of(force); let _: Is<bool> = type_of(without_quorum); let _: Is<bool> = type_of(lenient); let _: Is<bool> = type_of(forecast); let _: Is<bool> = type_of(restore); let _: Is<Option<u64>> = type_of(restore_after_ms); let _: Is<Option<String>> = type_of(program); }
} } };

const _: () = { fn pin() { let _: Is<&str> = type_of(&<pengine_control::ResourceStatus>::PROBING); } };

const _: () = { fn pin(value: &pengine_control::Clue) { match value {
    pengine_control::Clue { source, text, .. } => { let _: Is<pengine_control::ClueSource> = type_of(source); let _: Is<String> = type_of(text); }
} } };
const _: fn(pengine_control::ClueSource, String) -> pengine_control::Clue = <pengine_control::Clue>::new;
const _: () = { fn pin(value: pengine_control::Clue) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine_control::Clue) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine_control::ClueSource) { match value {
    pengine_control::ClueSource::Agent => { }
    pengine_control::ClueSource::Journal { writer } => { let _: Is<String> = type_of(writer); }
    pengine_control::ClueSource::File { path } => { let _: Is<String> = type_of(path); }
    pengine_control::ClueSource::Kernel => { }
    pengine_control::ClueSource::Processes => { }
    pengine_control::ClueSource::Absence => { }
    pengine_control::ClueSource::Parameters => { }
    pengine_control::ClueSource::Other => { }
    _ => {}
} } };
const _: () = { fn pin(value: pengine_control::ClueSource) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug + std::fmt::Display { value } };
const _: () = { fn pin<'de>(value: pengine_control::ClueSource) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengine_control::Evidence) { match value {
    pengine_control::Evidence { node, resource, operation, began, ended, clues, from_logs, .. } => { let _: Is<String> = type_of(node); let _: Is<String> = type_of(resource); let _: Is<String> = type_of(operation); let _: Is<i64> = type_of(began); let _: Is<i64> = type_of(ended); let _: Is<Vec<pengine_control::Clue>> = type_of(clues); let _: Is<bool> = type_of(from_logs); }
} } };
const _: fn(&pengine_control::Evidence, &str, &str, i64) -> bool = <pengine_control::Evidence>::is_about;
const _: fn(&pengine_control::Evidence) -> String = <pengine_control::Evidence>::heading;
const _: () = { fn pin(value: pengine_control::Evidence) -> impl Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengine_control::Evidence) -> impl serde::Deserialize<'de> where pengine_control::Evidence: Default { value } };

const _: () = { fn pin(value: &pengine_control::ExtendedRequest) { match value {
    pengine_control::ExtendedRequest::Refresh { resource, node } => { let _: Is<String> = type_of(resource); let _: Is<Option<String>> = type_of(node); }
    pengine_control::ExtendedRequest::TryRefresh { resource, node } => { let _: Is<String> = type_of(resource); let _: Is<Option<String>> = type_of(node); }
    pengine_control::ExtendedRequest::RestartOn { resource, node, dry_run } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(node); let _: Is<bool> = type_of(dry_run); }
    pengine_control::ExtendedRequest::Configurations => { }
    pengine_control::ExtendedRequest::InputsOfOthers { since, until } => { let _: Is<Option<i64>> = type_of(since); let _: Is<Option<i64>> = type_of(until); }
    pengine_control::ExtendedRequest::Evidence => { }
    pengine_control::ExtendedRequest::FailResource { resource, node } => { let _: Is<String> = type_of(resource); let _: Is<Option<String>> = type_of(node); }
    pengine_control::ExtendedRequest::SetMatchingAttributes { pattern, value, node, lifetime } => { let _: Is<String> = type_of(pattern); let _: Is<Option<String>> = type_of(value); let _: Is<Option<String>> = type_of(node); let _: Is<pengine_control::Lifetime> = type_of(lifetime); }
    pengine_control::ExtendedRequest::ReleaseAttributes => { }
    pengine_control::ExtendedRequest::AwaitCluster => { }
    pengine_control::ExtendedRequest::Fence { node, action, enough_since, timeout_s, delay_s, client } => { let _: Is<String> = type_of(node); let _: Is<pengine_control::FenceAction> = type_of(action); let _: Is<Option<i64>> = type_of(enough_since); let _: Is<Option<u32>> = type_of(timeout_s); let _: Is<i32> = type_of(delay_s); let _: Is<String> = type_of(client); }
    pengine_control::ExtendedRequest::ClearFencingHistory { node } => { let _: Is<Option<String>> = type_of(node); }
    _ => {}
} } };

const _: () = { fn pin(value: &pengine_control::Forecast) { match value {
    pengine_control::Forecast { actions, summary, problems, assumptions, repairs, killed, changes_node_mode, held_back, awaited_remotes, unrelated, under_way, stopped_first, same_configuration, miss, refusal, .. } => { let _: Is<Vec<pengine_control::Step>> = type_of(actions); let _: Is<Vec<pengine_control::Step>> = type_of(summary); let _: Is<Vec<pengine_control::Problem>> = type_of(problems); let _: Is<Vec<String>> = type_of(assumptions); let _: Is<Vec<pengine_control::Step>> = type_of(repairs); let _: Is<Vec<pengine_control::Step>> = type_of(killed); let _: Is<bool> = type_of(changes_node_mode); let _: Is<Vec<String>> = type_of(held_back); let _: Is<Vec<String>> = type_of(awaited_remotes); let _: Is<Vec<String>> = type_of(unrelated); let _: Is<Vec<String>> = type_of(under_way); let _: Is<Option<Vec<String>>> = type_of(stopped_first); let _: Is<bool> = type_of(same_configuration); let _: Is<Option<String>> = type_of(miss); let _: Is<Option<String>> = type_of(refusal); }
} } };

const _: () = { fn pin(value: &pengine_control::ReplyDetails) { match value {
    pengine_control::ReplyDetails { forecast, notes, configurations, inputs, evidence, .. } => { let _: Is<Option<pengine_control::Forecast>> = type_of(forecast); let _: Is<Vec<pengine_control::Problem>> = type_of(notes); let _: Is<Vec<pengine_control::SavedConfiguration>> = type_of(configurations); let _: Is<Vec<pengine_control::NodeInputs>> = type_of(inputs); let _: Is<Vec<pengine_control::Evidence>> = type_of(evidence); }
} } };
