//! Uses each public item of the released `pengined`. `generate.py` writes this file.

use crate::{Is, type_of};

use pengined::alerts as _;

const _: () = { fn pin(value: &pengined::alerts::Alert) { match value {
    pengined::alerts::Alert { id, path, timeout_ms, timestamp_format, variables } => { let _: Is<String> = type_of(id); let _: Is<String> = type_of(path); let _: Is<u32> = type_of(timeout_ms); let _: Is<String> = type_of(timestamp_format); let _: Is<std::collections::BTreeMap<String, String>> = type_of(variables); }
} } };
const _: () = { fn pin(value: pengined::alerts::Alert) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::alerts::Alerts) { match value {
    pengined::alerts::Alerts { .. } => { }
} } };
const _: fn(&mut pengined::alerts::Alerts, &str, &pengine::Cib, pengined::core::Now, &pengined::core::StateChange) -> Vec<pengined::alerts::Alert> = <pengined::alerts::Alerts>::of_state_change;
const _: () = { fn pin(value: pengined::alerts::Alerts) -> impl Default + Send + Sync + std::fmt::Debug { value } };

const _: fn(&str, &pengine::Cib, pengined::core::Now, &pengine_control::Event) -> Vec<pengined::alerts::Alert> = pengined::alerts::of_event;

use pengined::cli as _;

const _: () = { fn pin(value: &pengined::cli::Cli) { match value {
    pengined::cli::Cli { .. } => { }
} } };
const _: fn(pengined::cli::Cli, &pengined::cli::ProcessContext) -> std::result::Result<pengined::cli::Options, pengined::cli::UsageError> = <pengined::cli::Cli>::options;
const _: () = { fn pin(value: pengined::cli::Cli) -> impl Clone + Eq + PartialEq + Send + Sync + clap::Args + clap::CommandFactory + clap::FromArgMatches + clap::Parser + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::cli::Options) { match value {
    pengined::cli::Options { is_standalone, corosync, given_name, node, cib, state, server, agent_roots, leave_running, most_agents, generations, inputs, metrics, watchdog, log } => { let _: Is<bool> = type_of(is_standalone); let _: Is<Option<std::path::PathBuf>> = type_of(corosync); let _: Is<Option<String>> = type_of(given_name); let _: Is<String> = type_of(node); let _: Is<Option<std::path::PathBuf>> = type_of(cib); let _: Is<std::path::PathBuf> = type_of(state); let _: Is<pengined::server::ServerSettings> = type_of(server); let _: Is<Vec<std::path::PathBuf>> = type_of(agent_roots); let _: Is<bool> = type_of(leave_running); let _: Is<Option<usize>> = type_of(most_agents); let _: Is<usize> = type_of(generations); let _: Is<usize> = type_of(inputs); let _: Is<Option<u16>> = type_of(metrics); let _: Is<Option<std::path::PathBuf>> = type_of(watchdog); let _: Is<pengined::observability::LogTarget> = type_of(log); }
} } };
const _: () = { fn pin(value: pengined::cli::Options) -> impl Clone + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::cli::ProcessContext) { match value {
    pengined::cli::ProcessContext { is_root, host, home, state_home, runtime_dir, corosync, log } => { let _: Is<bool> = type_of(is_root); let _: Is<Option<String>> = type_of(host); let _: Is<Option<std::path::PathBuf>> = type_of(home); let _: Is<Option<std::path::PathBuf>> = type_of(state_home); let _: Is<Option<std::path::PathBuf>> = type_of(runtime_dir); let _: Is<Option<std::path::PathBuf>> = type_of(corosync); let _: Is<pengined::observability::LogFormat> = type_of(log); }
} } };
const _: fn() -> pengined::cli::ProcessContext = <pengined::cli::ProcessContext>::of_process;
const _: () = { fn pin(value: pengined::cli::ProcessContext) -> impl Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::cli::UsageError) { match value {
    pengined::cli::UsageError::NoName => { }
    pengined::cli::UsageError::NoStateDir => { }
} } };
const _: () = { fn pin(value: pengined::cli::UsageError) -> impl Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };

use pengined::cluster as _;

const _: () = { fn pin(value: &pengined::cluster::Agreement) { match value {
    pengined::cluster::Agreement { term, protocol, configuration_source, state_source, state_term, configuration_term, needs_synchronization } => { let _: Is<pengined::term::Term> = type_of(term); let _: Is<u32> = type_of(protocol); let _: Is<pengined::term::NodeId> = type_of(configuration_source); let _: Is<Option<pengined::term::NodeId>> = type_of(state_source); let _: Is<Option<u64>> = type_of(state_term); let _: Is<Option<u64>> = type_of(configuration_term); let _: Is<bool> = type_of(needs_synchronization); }
} } };
const _: fn(&std::collections::BTreeMap<pengined::term::NodeId, pengined::cluster::Join>) -> Option<pengined::cluster::Agreement> = <pengined::cluster::Agreement>::of;
const _: () = { fn pin(value: pengined::cluster::Agreement) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::cluster::Batch) { match value {
    pengined::cluster::Batch { term, messages } => { let _: Is<Option<pengined::term::Term>> = type_of(term); let _: Is<Vec<pengined::cluster::Message>> = type_of(messages); }
} } };
const _: () = { fn pin(value: pengined::cluster::Batch) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengined::cluster::Batch) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengined::cluster::ClusterNode) { match value {
    pengined::cluster::ClusterNode { .. } => { }
} } };
const _: fn(pengined::core::Settings, pengined::term::NodeId, &pengine::Cib, Option<pengined::term::LastTerm>, pengined::core::Now) -> std::result::Result<pengined::cluster::ClusterNode, pengine::CibError> = <pengined::cluster::ClusterNode>::new;
const _: fn(&pengined::cluster::ClusterNode) -> Option<pengined::term::Term> = <pengined::cluster::ClusterNode>::term;
const _: fn(&pengined::cluster::ClusterNode) -> bool = <pengined::cluster::ClusterNode>::is_coordinator;
const _: for<'this> fn(&'this pengined::cluster::ClusterNode) -> &'this pengined::cluster::Replica = <pengined::cluster::ClusterNode>::replica;
const _: () = { fn pin(value: pengined::cluster::ClusterNode) -> impl Send + Sync + pengined::node::Node + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::cluster::Join) { match value {
    pengined::cluster::Join { protocol, name, run, term, members, position, configuration_term, state_term, present_since, version, digest, state, open_commands, watchdog_ms, tickets } => { let _: Is<(u32, u32)> = type_of(protocol); let _: Is<String> = type_of(name); let _: Is<(String, u64)> = type_of(run); let _: Is<Option<pengined::term::Term>> = type_of(term); let _: Is<std::collections::BTreeMap<pengined::term::NodeId, String>> = type_of(members); let _: Is<Option<u64>> = type_of(position); let _: Is<Option<u64>> = type_of(configuration_term); let _: Is<Option<u64>> = type_of(state_term); let _: Is<u64> = type_of(present_since); let _: Is<pengine_control::Version> = type_of(version); let _: Is<String> = type_of(digest); let _: Is<Option<String>> = type_of(state); let _: Is<Vec<pengined::core::Command>> = type_of(open_commands); let _: Is<Option<u64>> = type_of(watchdog_ms); let _: Is<pengined::core::Tickets> = type_of(tickets); }
} } };
const _: () = { fn pin(value: pengined::cluster::Join) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengined::cluster::Join) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengined::cluster::Message) { match value {
    pengined::cluster::Message::Join(f0) => { let _: Is<Box<pengined::cluster::Join>> = type_of(f0); }
    pengined::cluster::Message::Exclude { silent, run } => { let _: Is<std::collections::BTreeSet<pengined::term::NodeId>> = type_of(silent); let _: Is<(String, u64)> = type_of(run); }
    pengined::cluster::Message::TermStart(f0) => { let _: Is<Box<pengined::cluster::TermStart>> = type_of(f0); }
    pengined::cluster::Message::Command(f0) => { let _: Is<Box<pengined::core::Command>> = type_of(f0); }
    pengined::cluster::Message::StateChanged(f0) => { let _: Is<Box<pengined::core::StateChange>> = type_of(f0); }
    pengined::cluster::Message::ReportHandled { node, number } => { let _: Is<String> = type_of(node); let _: Is<u64> = type_of(number); }
    pengined::cluster::Message::Save { version, xml } => { let _: Is<pengine_control::Version> = type_of(version); let _: Is<String> = type_of(xml); }
    pengined::cluster::Message::Adopted(f0) => { let _: Is<pengine_control::Version> = type_of(f0); }
    pengined::cluster::Message::Abandoned(f0) => { let _: Is<pengine_control::Version> = type_of(f0); }
    pengined::cluster::Message::Reply { to, request, reply } => { let _: Is<pengined::term::NodeId> = type_of(to); let _: Is<pengined::core::RequestId> = type_of(request); let _: Is<Box<pengine_control::Reply>> = type_of(reply); }
    pengined::cluster::Message::Publish(f0) => { let _: Is<pengine_control::Event> = type_of(f0); }
    pengined::cluster::Message::ShutdownAllowed(f0) => { let _: Is<String> = type_of(f0); }
    pengined::cluster::Message::WorkerReport(f0) => { let _: Is<Box<pengined::core::WorkerReport>> = type_of(f0); }
    pengined::cluster::Message::Request { request, what, by, author } => { let _: Is<pengined::core::RequestId> = type_of(request); let _: Is<Box<pengine_control::Request>> = type_of(what); let _: Is<Option<pengined::core::Requester>> = type_of(by); let _: Is<Option<pengined::core::Author>> = type_of(author); }
    pengined::cluster::Message::Saved(f0, f1) => { let _: Is<pengine_control::Version> = type_of(f0); let _: Is<std::result::Result<(), String>> = type_of(f1); }
    pengined::cluster::Message::ShutdownRequested => { }
    pengined::cluster::Message::Heartbeat => { }
    pengined::cluster::Message::Unresponsive(f0) => { let _: Is<std::collections::BTreeMap<pengined::term::NodeId, u64>> = type_of(f0); }
} } };
const _: () = { fn pin(value: pengined::cluster::Message) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengined::cluster::Message) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin() { let _: Is<u32> = type_of(&pengined::cluster::NEWEST_PROTOCOL); } };

const _: () = { fn pin() { let _: Is<u32> = type_of(&pengined::cluster::OLDEST_PROTOCOL); } };

const _: () = { fn pin(value: &pengined::cluster::Replica) { match value {
    pengined::cluster::Replica { .. } => { }
} } };
const _: fn(&pengine::Cib, Option<pengined::term::LastTerm>) -> std::result::Result<pengined::cluster::Replica, pengine::CibError> = <pengined::cluster::Replica>::new;
const _: for<'this> fn(&'this pengined::cluster::Replica) -> &'this pengined::core::Document = <pengined::cluster::Replica>::document;
const _: fn(&pengined::cluster::Replica) -> pengine_control::Version = <pengined::cluster::Replica>::version;
const _: fn(&pengined::cluster::Replica) -> Option<u64> = <pengined::cluster::Replica>::position;
const _: fn(&pengined::cluster::Replica) -> Option<pengined::term::LastTerm> = <pengined::cluster::Replica>::last_term;
const _: fn(&pengined::cluster::Replica, &str, (String, u64)) -> pengined::cluster::Join = <pengined::cluster::Replica>::join;
const _: fn(&pengined::cluster::Replica, &[&str]) -> Vec<String> = <pengined::cluster::Replica>::states_without;
const _: fn(&mut pengined::cluster::Replica, &pengined::cluster::Agreement) = <pengined::cluster::Replica>::begin_term;
const _: fn(&mut pengined::cluster::Replica, &pengined::cluster::Agreement, &pengined::cluster::TermStart, &[&pengined::cluster::Join], bool) -> std::result::Result<Option<String>, pengine::CibError> = <pengined::cluster::Replica>::begin_synchronized_term;
const _: fn(&mut pengined::cluster::Replica) = <pengined::cluster::Replica>::advance;
const _: fn(&mut pengined::cluster::Replica, &pengined::core::StateChange) -> Option<pengined::term::LastTerm> = <pengined::cluster::Replica>::apply;
const _: for<'this> fn(&'this pengined::cluster::Replica) -> &'this pengined::core::Tickets = <pengined::cluster::Replica>::tickets;
const _: fn(&mut pengined::cluster::Replica, pengined::core::Tickets) -> bool = <pengined::cluster::Replica>::replace_tickets;
const _: fn(&pengined::cluster::Replica) -> bool = <pengined::cluster::Replica>::has_had_quorum;
const _: fn(&mut pengined::cluster::Replica) = <pengined::cluster::Replica>::count_requested_save;
const _: fn(&mut pengined::cluster::Replica, pengine_control::Version, String) = <pengined::cluster::Replica>::prepare;
const _: fn(&mut pengined::cluster::Replica, bool) -> bool = <pengined::cluster::Replica>::finish_save;
const _: fn(&mut pengined::cluster::Replica, pengine_control::Version) -> std::result::Result<(), pengine::CibError> = <pengined::cluster::Replica>::adopt;
const _: fn(&mut pengined::cluster::Replica) -> bool = <pengined::cluster::Replica>::abandon;
const _: fn(&mut pengined::cluster::Replica) -> std::result::Result<bool, pengine::CibError> = <pengined::cluster::Replica>::end_term;
const _: () = { fn pin(value: pengined::cluster::Replica) -> impl Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::cluster::TermStart) { match value {
    pengined::cluster::TermStart { configuration, absent } => { let _: Is<Option<String>> = type_of(configuration); let _: Is<Option<Vec<String>>> = type_of(absent); }
} } };
const _: () = { fn pin(value: pengined::cluster::TermStart) -> impl Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengined::cluster::TermStart) -> impl serde::Deserialize<'de> { value } };

use pengined::core as _;

const _: () = { fn pin(value: &pengined::core::Agent) { match value {
    pengined::core::Agent { class, provider, name } => { let _: Is<pengined::core::AgentClass> = type_of(class); let _: Is<Option<String>> = type_of(provider); let _: Is<String> = type_of(name); }
} } };
const _: () = { fn pin(value: pengined::core::Agent) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug + std::hash::Hash { value } };
const _: () = { fn pin<'de>(value: pengined::core::Agent) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengined::core::AgentAction) { match value {
    pengined::core::AgentAction { name, automatic, on_target } => { let _: Is<String> = type_of(name); let _: Is<bool> = type_of(automatic); let _: Is<bool> = type_of(on_target); }
} } };
const _: () = { fn pin(value: pengined::core::AgentAction) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::core::AgentCall) { match value {
    pengined::core::AgentCall { id, resource, agent, action, interval_ms, timeout_ms, parameters } => { let _: Is<pengined::core::CallId> = type_of(id); let _: Is<String> = type_of(resource); let _: Is<pengined::core::Agent> = type_of(agent); let _: Is<String> = type_of(action); let _: Is<u32> = type_of(interval_ms); let _: Is<u32> = type_of(timeout_ms); let _: Is<std::collections::BTreeMap<String, String>> = type_of(parameters); }
} } };
const _: () = { fn pin() { let _: Is<&'static str> = type_of(&<pengined::core::AgentCall>::TARGET); } };
const _: () = { fn pin() { let _: Is<&'static str> = type_of(&<pengined::core::AgentCall>::TARGET_PORT); } };
const _: () = { fn pin() { let _: Is<&'static str> = type_of(&<pengined::core::AgentCall>::USER); } };
const _: () = { fn pin() { let _: Is<&'static str> = type_of(&<pengined::core::AgentCall>::AFTER_OFF); } };
const _: () = { fn pin() { let _: Is<&'static str> = type_of(&<pengined::core::AgentCall>::TIMEOUT); } };
const _: fn(&pengined::core::AgentCall) -> std::time::Duration = <pengined::core::AgentCall>::start_delay;
const _: () = { fn pin(value: pengined::core::AgentCall) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengined::core::AgentCall) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengined::core::AgentClass) { match value {
    pengined::core::AgentClass::Ocf => { }
    pengined::core::AgentClass::Lsb => { }
    pengined::core::AgentClass::Systemd => { }
    pengined::core::AgentClass::Service => { }
    pengined::core::AgentClass::Heartbeat => { }
    pengined::core::AgentClass::Stonith => { }
} } };
const _: fn(&str) -> Option<pengined::core::AgentClass> = <pengined::core::AgentClass>::from_name;
const _: fn(pengined::core::AgentClass) -> &'static str = <pengined::core::AgentClass>::as_str;
const _: () = { fn pin(value: pengined::core::AgentClass) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug + std::hash::Hash { value } };
const _: () = { fn pin<'de>(value: pengined::core::AgentClass) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengined::core::AgentMetadata) { match value {
    pengined::core::AgentMetadata { standard, actions, parameters } => { let _: Is<String> = type_of(standard); let _: Is<Vec<pengined::core::AgentAction>> = type_of(actions); let _: Is<Vec<pengined::core::AgentParameter>> = type_of(parameters); }
} } };
const _: fn(&pengined::core::AgentMetadata, &str) -> bool = <pengined::core::AgentMetadata>::offers;
const _: fn(&pengined::core::AgentMetadata) -> Option<&'static str> = <pengined::core::AgentMetadata>::reload;
const _: fn(&pengined::core::AgentMetadata, &pengined::core::AgentParameter) -> bool = <pengined::core::AgentMetadata>::takes_by_reload;
const _: for<'this> fn(&'this pengined::core::AgentMetadata, &str) -> Option<&'this pengined::core::AgentParameter> = <pengined::core::AgentMetadata>::parameter;
const _: () = { fn pin(value: pengined::core::AgentMetadata) -> impl Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::core::AgentParameter) { match value {
    pengined::core::AgentParameter { name, required, unique, reloadable, private } => { let _: Is<String> = type_of(name); let _: Is<bool> = type_of(required); let _: Is<bool> = type_of(unique); let _: Is<bool> = type_of(reloadable); let _: Is<bool> = type_of(private); }
} } };
const _: () = { fn pin(value: pengined::core::AgentParameter) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::core::Attributes) -> Is<std::collections::BTreeMap<String, String>> { type_of(value) } };

const _: () = { fn pin(value: &pengined::core::Author) { match value {
    pengined::core::Author { user, client, .. } => { let _: Is<String> = type_of(user); let _: Is<String> = type_of(client); }
} } };
const _: fn(&str, &str) -> pengined::core::Author = <pengined::core::Author>::new;
const _: () = { fn pin(value: pengined::core::Author) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengined::core::Author) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengined::core::CallEnd) { match value {
    pengined::core::CallEnd::Exited => { }
    pengined::core::CallEnd::TimedOut => { }
    pengined::core::CallEnd::Cancelled => { }
    pengined::core::CallEnd::NotInstalled => { }
    pengined::core::CallEnd::Error => { }
} } };
const _: () = { fn pin(value: pengined::core::CallEnd) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengined::core::CallEnd) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengined::core::CallId) { match value {
    pengined::core::CallId(f0) => { let _: Is<u64> = type_of(f0); }
} } };
const _: fn(u64) -> pengined::core::CallId = <pengined::core::CallId>::before;
const _: fn(pengined::core::CallId) -> u64 = <pengined::core::CallId>::term;
const _: () = { fn pin(value: pengined::core::CallId) -> impl Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug + std::hash::Hash { value } };
const _: () = { fn pin<'de>(value: pengined::core::CallId) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengined::core::CallResult) { match value {
    pengined::core::CallResult { end, exit_status, reason, output, exec_ms, queue_ms } => { let _: Is<pengined::core::CallEnd> = type_of(end); let _: Is<i32> = type_of(exit_status); let _: Is<String> = type_of(reason); let _: Is<String> = type_of(output); let _: Is<u64> = type_of(exec_ms); let _: Is<u64> = type_of(queue_ms); }
} } };
const _: () = { fn pin() { let _: Is<usize> = type_of(&<pengined::core::CallResult>::MAX_OUTPUT); } };
const _: () = { fn pin(value: pengined::core::CallResult) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengined::core::CallResult) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengined::core::ClusterOption) { match value {
    pengined::core::ClusterOption::ClusterDelay => { }
    pengined::core::ClusterOption::DcDeadtime => { }
    pengined::core::ClusterOption::EnableAcl => { }
    pengined::core::ClusterOption::FencingEnabled => { }
    pengined::core::ClusterOption::FencingMaxAttempts => { }
    pengined::core::ClusterOption::FencingWatchdogTimeout => { }
    pengined::core::ClusterOption::NodeActionLimit => { }
    pengined::core::ClusterOption::NoQuorumPolicy => { }
    pengined::core::ClusterOption::RecheckInterval => { }
    pengined::core::ClusterOption::ShutdownEscalation => { }
    pengined::core::ClusterOption::TransitionDelay => { }
} } };
const _: () = { fn pin() { let _: Is<&[pengined::core::ClusterOption]> = type_of(&<pengined::core::ClusterOption>::ALL); } };
const _: fn(pengined::core::ClusterOption) -> &'static [&'static str] = <pengined::core::ClusterOption>::names;
const _: fn(pengined::core::ClusterOption, &pengine::Cib) -> Option<&str> = <pengined::core::ClusterOption>::text;
const _: () = { fn pin(value: pengined::core::ClusterOption) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::core::Command) { match value {
    pengined::core::Command { id, node, work } => { let _: Is<pengined::core::CallId> = type_of(id); let _: Is<String> = type_of(node); let _: Is<pengined::core::Work> = type_of(work); }
} } };
const _: fn(&pengined::core::Command) -> (pengined::core::CallId, String) = <pengined::core::Command>::identity;
const _: fn(&pengined::core::Command) -> u64 = <pengined::core::Command>::timeout_ms;
const _: fn(&pengined::core::Command) -> bool = <pengined::core::Command>::requests_reset;
const _: fn(&pengined::core::Command) -> String = <pengined::core::Command>::key;
const _: () = { fn pin(value: pengined::core::Command) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengined::core::Command) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengined::core::Core) { match value {
    pengined::core::Core { .. } => { }
} } };
const _: fn(pengined::core::Settings, &pengine::Cib, pengined::core::Now) -> std::result::Result<pengined::core::Core, pengine::CibError> = <pengined::core::Core>::new;
const _: fn(pengined::core::Settings, pengined::core::Document, pengined::core::ResumeState, pengined::core::Now) -> pengined::core::Core = <pengined::core::Core>::resume;
const _: for<'this> fn(&'this pengined::core::Core) -> &'this pengined::core::Document = <pengined::core::Core>::document;
const _: fn(&mut pengined::core::Core, &pengine::record::TicketStates) = <pengined::core::Core>::restore_tickets;
const _: fn(&mut pengined::core::Core, &str, &pengined::core::Attributes) = <pengined::core::Core>::restore_attributes;
const _: fn(&pengined::core::Core) -> u32 = <pengined::core::Core>::transitions;
const _: fn(&mut pengined::core::Core, pengined::core::Now, pengined::core::CoreEvent) -> Vec<pengined::core::CoreEffect> = <pengined::core::Core>::handle;
const _: fn(&pengined::core::Core) -> Option<u64> = <pengined::core::Core>::deadline;
const _: () = { fn pin(value: pengined::core::Core) -> impl Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::core::CoreEffect) { match value {
    pengined::core::CoreEffect::Command(f0) => { let _: Is<Box<pengined::core::Command>> = type_of(f0); }
    pengined::core::CoreEffect::ReportHandled { node, number } => { let _: Is<String> = type_of(node); let _: Is<u64> = type_of(number); }
    pengined::core::CoreEffect::StateChanged(f0) => { let _: Is<Box<pengined::core::StateChange>> = type_of(f0); }
    pengined::core::CoreEffect::Reply(f0, f1) => { let _: Is<pengined::core::RequestId> = type_of(f0); let _: Is<pengine_control::Reply> = type_of(f1); }
    pengined::core::CoreEffect::Save { version, xml } => { let _: Is<pengine_control::Version> = type_of(version); let _: Is<String> = type_of(xml); }
    pengined::core::CoreEffect::Adopted(f0) => { let _: Is<pengine_control::Version> = type_of(f0); }
    pengined::core::CoreEffect::Abandoned(f0) => { let _: Is<pengine_control::Version> = type_of(f0); }
    pengined::core::CoreEffect::Archive { transition, xml } => { let _: Is<u32> = type_of(transition); let _: Is<String> = type_of(xml); }
    pengined::core::CoreEffect::Publish(f0) => { let _: Is<pengine_control::Event> = type_of(f0); }
    pengined::core::CoreEffect::ShutdownAllowed(f0) => { let _: Is<String> = type_of(f0); }
} } };
const _: () = { fn pin(value: pengined::core::CoreEffect) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::core::CoreEvent) { match value {
    pengined::core::CoreEvent::MembershipChanged(f0) => { let _: Is<pengined::core::Membership> = type_of(f0); }
    pengined::core::CoreEvent::NodeListChanged(f0) => { let _: Is<pengined::core::NodeList> = type_of(f0); }
    pengined::core::CoreEvent::WorkerReported(f0) => { let _: Is<Box<pengined::core::WorkerReport>> = type_of(f0); }
    pengined::core::CoreEvent::Request(f0, f1) => { let _: Is<pengined::core::RequestId> = type_of(f0); let _: Is<pengine_control::Request> = type_of(f1); }
    pengined::core::CoreEvent::UserRequest(f0, f1, f2) => { let _: Is<pengined::core::RequestSource> = type_of(f0); let _: Is<pengined::core::RequestId> = type_of(f1); let _: Is<pengine_control::Request> = type_of(f2); }
    pengined::core::CoreEvent::Saved(f0, f1) => { let _: Is<pengine_control::Version> = type_of(f0); let _: Is<std::result::Result<(), String>> = type_of(f1); }
    pengined::core::CoreEvent::Tick => { }
    pengined::core::CoreEvent::ShutdownRequested(f0) => { let _: Is<String> = type_of(f0); }
    pengined::core::CoreEvent::LeaveServices => { }
} } };
const _: () = { fn pin(value: pengined::core::CoreEvent) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::core::Digests) { match value {
    pengined::core::Digests { restart, secure } => { let _: Is<Option<pengine::record::ParameterDigest>> = type_of(restart); let _: Is<Option<pengine::record::ParameterDigest>> = type_of(secure); }
} } };
const _: () = { fn pin(value: pengined::core::Digests) -> impl Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengined::core::Digests) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengined::core::Document) { match value {
    pengined::core::Document { .. } => { }
} } };
const _: fn(&pengine::Cib) -> std::result::Result<pengined::core::Document, pengine::CibError> = <pengined::core::Document>::new;
const _: fn(&str, &[String]) -> std::result::Result<pengined::core::Document, pengine::CibError> = <pengined::core::Document>::assemble;
const _: fn(&pengined::core::Document) -> String = <pengined::core::Document>::configuration;
const _: fn(&pengined::core::Document) -> String = <pengined::core::Document>::configuration_section;
const _: for<'this> fn(&'this pengined::core::Document) -> pengined::core::Primitives<'this> = <pengined::core::Document>::primitives;
const _: fn(&pengined::core::Document, &str) -> bool = <pengined::core::Document>::has_history;
const _: () = { fn pin<'this>(a0: &'this pengined::core::Document) -> impl Iterator<Item = (&'this str, pengine::cib::ElementRef<'this>)> { <pengined::core::Document>::histories(a0) } };
const _: fn(&pengined::core::Document) -> Vec<(String, String)> = <pengined::core::Document>::states;
const _: for<'this> fn(&'this pengined::core::Document) -> &'this pengine::Cib = <pengined::core::Document>::cib;
const _: fn(&mut pengined::core::Document, i64) -> String = <pengined::core::Document>::input;
const _: fn(&pengined::core::Document) -> pengine_control::Version = <pengined::core::Document>::version;
const _: fn(&mut pengined::core::Document, &pengined::core::StateChange) = <pengined::core::Document>::apply;
const _: fn(&pengined::core::Document, &str) -> pengined::core::Attributes = <pengined::core::Document>::attributes;
const _: fn(&mut pengined::core::Document, &pengine::record::TicketStates) = <pengined::core::Document>::set_tickets;
const _: fn(&pengined::core::Document, &pengined::core::StateChange) -> pengine::Cib = <pengined::core::Document>::with;
const _: () = { fn pin<E>(a0: &pengined::core::Document, a1: impl std::ops::FnOnce(&mut pengine::Cib) -> std::result::Result<(), E>) -> std::result::Result<pengined::core::Draft, E> { <pengined::core::Document>::draft::<E>(a0, a1) } };
const _: fn(&mut pengined::core::Document, pengine_control::Version) = <pengined::core::Document>::abandon;
const _: fn(&pengined::core::Document, &pengined::core::Draft) -> bool = <pengined::core::Document>::differs;
const _: fn(&pengined::core::Document, &pengined::core::Draft) -> std::result::Result<pengine::Cib, pengine::CibError> = <pengined::core::Document>::with_draft;
const _: fn(&mut pengined::core::Document, &pengined::core::Draft) -> std::result::Result<(), pengine::CibError> = <pengined::core::Document>::adopt;
const _: for<'this> fn(&'this pengined::core::Document, pengined::core::ClusterOption) -> Option<&'this str> = <pengined::core::Document>::option;
const _: fn(&pengined::core::Document, pengined::core::ClusterOption) -> Option<u32> = <pengined::core::Document>::time_ms;
const _: fn(&pengined::core::Document, pengined::core::ClusterOption) -> bool = <pengined::core::Document>::is_off;
const _: () = { fn pin(value: pengined::core::Document) -> impl Clone + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::core::Draft) { match value {
    pengined::core::Draft { cib, version, corrections } => { let _: Is<pengine::Cib> = type_of(cib); let _: Is<pengine_control::Version> = type_of(version); let _: Is<Vec<String>> = type_of(corrections); }
} } };
const _: fn(&str) -> std::result::Result<pengined::core::Draft, pengine::CibError> = <pengined::core::Draft>::read;
const _: fn(&mut pengined::core::Draft, Option<&pengined::core::Author>, &str, i64) = <pengined::core::Draft>::sign;
const _: fn(&pengined::core::Draft) -> String = <pengined::core::Draft>::configuration;
const _: () = { fn pin(value: pengined::core::Draft) -> impl Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::core::Forget) { match value {
    pengined::core::Forget::History => { }
    pengined::core::Forget::Parameters => { }
} } };
const _: () = { fn pin(value: pengined::core::Forget) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengined::core::Forget) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin<'a>(value: &pengined::core::LocalCopy<'a>) { match value {
    pengined::core::LocalCopy { settings, document, node_list, quorum } => { let _: Is<&'a pengined::core::Settings> = type_of(settings); let _: Is<&'a pengined::core::Document> = type_of(document); let _: Is<&'a pengined::core::NodeList> = type_of(node_list); let _: Is<bool> = type_of(quorum); }
} } };
const _: () = { fn pin<'own>() { let _: fn(&pengined::core::LocalCopy<'own>, pengined::core::Now, Option<&pengined::core::Requester>, &pengine_control::Request, &str) -> Option<pengine_control::Reply> = <pengined::core::LocalCopy<'own>>::answer; } };
const _: () = { fn pin<'a>(value: pengined::core::LocalCopy<'a>) -> impl Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::core::Member) { match value {
    pengined::core::Member { name, id } => { let _: Is<String> = type_of(name); let _: Is<String> = type_of(id); }
} } };
const _: () = { fn pin(value: pengined::core::Member) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengined::core::Member) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengined::core::Membership) { match value {
    pengined::core::Membership { members, quorum } => { let _: Is<Vec<pengined::core::Member>> = type_of(members); let _: Is<bool> = type_of(quorum); }
} } };
const _: fn(&pengined::core::Membership, &str) -> bool = <pengined::core::Membership>::has;
const _: () = { fn pin(value: pengined::core::Membership) -> impl Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengined::core::Membership) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengined::core::NodeList) { match value {
    pengined::core::NodeList { nodes, has_majority_quorum } => { let _: Is<std::collections::BTreeMap<String, Option<String>>> = type_of(nodes); let _: Is<bool> = type_of(has_majority_quorum); }
} } };
const _: () = { fn pin(value: pengined::core::NodeList) -> impl Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::core::Now) { match value {
    pengined::core::Now { monotonic_ms, epoch_s } => { let _: Is<u64> = type_of(monotonic_ms); let _: Is<i64> = type_of(epoch_s); }
} } };
const _: () = { fn pin(value: pengined::core::Now) -> impl Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::core::Operation) { match value {
    pengined::core::Operation { resource, class, provider, kind, action, interval_ms, timeout_ms, node, expected, digest, parameters, number, transition, owner, is_fatal } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(class); let _: Is<Option<String>> = type_of(provider); let _: Is<String> = type_of(kind); let _: Is<String> = type_of(action); let _: Is<u32> = type_of(interval_ms); let _: Is<u32> = type_of(timeout_ms); let _: Is<String> = type_of(node); let _: Is<i32> = type_of(expected); let _: Is<String> = type_of(digest); let _: Is<std::collections::BTreeMap<String, String>> = type_of(parameters); let _: Is<u32> = type_of(number); let _: Is<u32> = type_of(transition); let _: Is<String> = type_of(owner); let _: Is<bool> = type_of(is_fatal); }
} } };
const _: fn(&pengined::core::Operation) -> bool = <pengined::core::Operation>::is_reload;
const _: fn(&pengine::transition::GraphAction, u32, &str) -> Option<pengined::core::Operation> = <pengined::core::Operation>::of;
const _: fn(&pengined::core::Operation) -> String = <pengined::core::Operation>::key;
const _: fn(&pengined::core::Operation) -> Option<pengined::core::RecurringKey> = <pengined::core::Operation>::recurring_key;
const _: fn(&pengined::core::Operation) -> Option<pengined::core::Agent> = <pengined::core::Operation>::agent;
const _: fn(&pengined::core::Operation, pengined::core::CallId) -> Option<pengined::core::AgentCall> = <pengined::core::Operation>::call;
const _: fn(&pengined::core::Operation) -> u64 = <pengined::core::Operation>::start_delay_ms;
const _: fn(&pengined::core::Operation) -> bool = <pengined::core::Operation>::is_probe;
const _: fn(&pengined::core::Operation, &pengined::core::CallResult) -> bool = <pengined::core::Operation>::is_expected;
const _: fn(i32) -> bool = <pengined::core::Operation>::is_degraded;
const _: fn(&pengined::core::Operation, &pengined::core::CallResult) -> bool = <pengined::core::Operation>::is_failure;
const _: for<'this> fn(&'this pengined::core::Operation, &str) -> Option<&'this str> = <pengined::core::Operation>::meta;
const _: () = { fn pin(value: pengined::core::Operation) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengined::core::Operation) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin<'d>(value: &pengined::core::Primitives<'d>) { match value {
    pengined::core::Primitives { .. } => { }
} } };
const _: () = { fn pin<'own>() { let _: fn(&pengined::core::Primitives<'own>, &str) -> bool = <pengined::core::Primitives<'own>>::have; } };
const _: () = { fn pin<'d>(value: pengined::core::Primitives<'d>) -> impl Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin() { let _: Is<&str> = type_of(&pengined::core::RELOAD_AGENT); } };

const _: () = { fn pin(value: &pengined::core::RecordedResult) { match value {
    pengined::core::RecordedResult { operation, result, digests, at } => { let _: Is<pengined::core::Operation> = type_of(operation); let _: Is<pengined::core::CallResult> = type_of(result); let _: Is<pengined::core::Digests> = type_of(digests); let _: Is<i64> = type_of(at); }
} } };
const _: () = { fn pin(value: pengined::core::RecordedResult) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengined::core::RecordedResult) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengined::core::RecurringKey) { match value {
    pengined::core::RecurringKey { resource, action, interval_ms } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(action); let _: Is<u32> = type_of(interval_ms); }
} } };
const _: () = { fn pin(value: pengined::core::RecurringKey) -> impl Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengined::core::RecurringKey) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengined::core::ReportSource) { match value {
    pengined::core::ReportSource::Command(f0) => { let _: Is<pengined::core::Command> = type_of(f0); }
    pengined::core::ReportSource::Recurring { operation, is_first } => { let _: Is<Box<pengined::core::Operation>> = type_of(operation); let _: Is<bool> = type_of(is_first); }
} } };
const _: for<'this> fn(&'this pengined::core::ReportSource) -> Option<&'this pengined::core::Operation> = <pengined::core::ReportSource>::operation;
const _: () = { fn pin(value: pengined::core::ReportSource) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengined::core::ReportSource) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengined::core::RequestId) { match value {
    pengined::core::RequestId(f0) => { let _: Is<u64> = type_of(f0); }
} } };
const _: () = { fn pin(value: pengined::core::RequestId) -> impl Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug + std::hash::Hash { value } };
const _: () = { fn pin<'de>(value: pengined::core::RequestId) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengined::core::RequestSource) { match value {
    pengined::core::RequestSource { limited, author, node, .. } => { let _: Is<Option<pengined::core::Requester>> = type_of(limited); let _: Is<Option<pengined::core::Author>> = type_of(author); let _: Is<Option<String>> = type_of(node); }
} } };
const _: fn(Option<pengined::core::Requester>, pengined::core::Author) -> pengined::core::RequestSource = <pengined::core::RequestSource>::new;
const _: () = { fn pin(value: pengined::core::RequestSource) -> impl Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::core::Requester) { match value {
    pengined::core::Requester { user, groups } => { let _: Is<String> = type_of(user); let _: Is<Vec<String>> = type_of(groups); }
} } };
const _: () = { fn pin(value: pengined::core::Requester) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug + std::fmt::Display { value } };
const _: () = { fn pin<'de>(value: pengined::core::Requester) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengined::core::ResumeState) { match value {
    pengined::core::ResumeState { term, transitions, without_quorum_since, open_commands, watchdogs } => { let _: Is<u64> = type_of(term); let _: Is<u32> = type_of(transitions); let _: Is<Option<u64>> = type_of(without_quorum_since); let _: Is<Vec<pengined::core::Command>> = type_of(open_commands); let _: Is<std::collections::BTreeMap<String, u64>> = type_of(watchdogs); }
} } };
const _: () = { fn pin(value: pengined::core::ResumeState) -> impl Default + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::core::Settings) { match value {
    pengined::core::Settings { node, node_id, node_limit, run_id, has_cluster } => { let _: Is<String> = type_of(node); let _: Is<String> = type_of(node_id); let _: Is<usize> = type_of(node_limit); let _: Is<String> = type_of(run_id); let _: Is<bool> = type_of(has_cluster); }
} } };
const _: () = { fn pin(value: pengined::core::Settings) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::core::StateChange) { match value {
    pengined::core::StateChange::Members { membership, coordinator } => { let _: Is<pengined::core::Membership> = type_of(membership); let _: Is<String> = type_of(coordinator); }
    pengined::core::StateChange::Result(f0) => { let _: Is<Box<pengined::core::RecordedResult>> = type_of(f0); }
    pengined::core::StateChange::Fenced { node } => { let _: Is<String> = type_of(node); }
    pengined::core::StateChange::ShutdownAllowed { node } => { let _: Is<String> = type_of(node); }
    pengined::core::StateChange::HistoriesRemoved { node, names } => { let _: Is<String> = type_of(node); let _: Is<Vec<String>> = type_of(names); }
    pengined::core::StateChange::RecurringCancelled { node, key } => { let _: Is<String> = type_of(node); let _: Is<pengined::core::RecurringKey> = type_of(key); }
    pengined::core::StateChange::Forgotten { primitives, node, what } => { let _: Is<Vec<String>> = type_of(primitives); let _: Is<Option<String>> = type_of(node); let _: Is<pengined::core::Forget> = type_of(what); }
    pengined::core::StateChange::FailuresForgotten { resource, node } => { let _: Is<String> = type_of(resource); let _: Is<Option<String>> = type_of(node); }
    pengined::core::StateChange::Attribute { node, name, value } => { let _: Is<String> = type_of(node); let _: Is<String> = type_of(name); let _: Is<Option<String>> = type_of(value); }
    pengined::core::StateChange::Ticket { ticket, attributes } => { let _: Is<String> = type_of(ticket); let _: Is<Option<std::collections::BTreeMap<String, Option<String>>>> = type_of(attributes); }
} } };
const _: fn(&pengined::core::StateChange, &str) -> bool = <pengined::core::StateChange>::forgets_history_on;
const _: fn(&pengined::core::StateChange, &mut pengine::record::StatusSection<'_>) = <pengined::core::StateChange>::apply;
const _: () = { fn pin(value: pengined::core::StateChange) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengined::core::StateChange) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin<E>(value: &pengined::core::Step<E>) { match value {
    pengined::core::Step { effects, inputs } => { let _: Is<Vec<E>> = type_of(effects); let _: Is<Vec<pengined::core::TransitionInput>> = type_of(inputs); }
} } };
const _: () = { fn pin<E>(value: pengined::core::Step<E>) -> impl Send where E: Send { value } };
const _: () = { fn pin<E>(value: pengined::core::Step<E>) -> impl Sync where E: Sync { value } };
const _: () = { fn pin<E>(value: pengined::core::Step<E>) -> impl std::fmt::Debug where E: std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::core::Tickets) { match value {
    pengined::core::Tickets { changed, states } => { let _: Is<(u64, u64)> = type_of(changed); let _: Is<pengine::record::TicketStates> = type_of(states); }
} } };
const _: fn(pengined::core::Tickets, i64) -> pengined::core::Tickets = <pengined::core::Tickets>::still_valid;
const _: () = { fn pin(value: pengined::core::Tickets) -> impl Clone + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengined::core::Tickets) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengined::core::TransitionInput) { match value {
    pengined::core::TransitionInput { transition, parts } => { let _: Is<u32> = type_of(transition); let _: Is<Vec<pengine_files::TextPart>> = type_of(parts); }
} } };
const _: fn(&pengined::core::TransitionInput) -> String = <pengined::core::TransitionInput>::xml;
const _: () = { fn pin(value: pengined::core::TransitionInput) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin() { let _: Is<&str> = type_of(&pengined::core::WATCHDOG_AGENT); } };

const _: () = { fn pin(value: &pengined::core::Work) { match value {
    pengined::core::Work::Operation(f0) => { let _: Is<Box<pengined::core::Operation>> = type_of(f0); }
    pengined::core::Work::Fencing { call, is_enough } => { let _: Is<Box<pengined::core::AgentCall>> = type_of(call); let _: Is<bool> = type_of(is_enough); }
} } };
const _: () = { fn pin(value: pengined::core::Work) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengined::core::Work) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengined::core::WorkerReport) { match value {
    pengined::core::WorkerReport { node, number, source, result, digests } => { let _: Is<String> = type_of(node); let _: Is<u64> = type_of(number); let _: Is<pengined::core::ReportSource> = type_of(source); let _: Is<pengined::core::CallResult> = type_of(result); let _: Is<pengined::core::Digests> = type_of(digests); }
} } };
const _: () = { fn pin(value: pengined::core::WorkerReport) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengined::core::WorkerReport) -> impl serde::Deserialize<'de> { value } };

const _: fn(&pengine::Cib) -> bool = pengined::core::acls_are_enabled;

const _: fn(pengined::core::CallEnd) -> i32 = pengined::core::execution_status;

const _: fn(&pengine::Cib, &pengined::core::Requester) -> std::result::Result<(), pengine_control::Refusal> = pengined::core::may_follow;

const _: fn(&str, &str, &str, u64) -> String = pengined::core::metric;

const _: fn(&pengine::Cib) -> pengine_control::Version = pengined::core::version_of;

use pengined::disk as _;

const _: () = { fn pin(value: &pengined::disk::Archive) { match value {
    pengined::disk::Archive { .. } => { }
} } };
const _: fn(&std::path::Path, usize) -> std::io::Result<pengined::disk::Archive> = <pengined::disk::Archive>::open;
const _: fn(&mut pengined::disk::Archive, u32, &str) -> std::io::Result<Option<std::path::PathBuf>> = <pengined::disk::Archive>::keep;
const _: fn(&mut pengined::disk::Archive, &pengined::core::TransitionInput) -> std::io::Result<Option<std::path::PathBuf>> = <pengined::disk::Archive>::keep_input;
const _: () = { fn pin(value: pengined::disk::Archive) -> impl Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::disk::CibFile) { match value {
    pengined::disk::CibFile { .. } => { }
} } };
const _: fn(std::path::PathBuf, &pengined::disk::Store) -> pengined::disk::CibFile = <pengined::disk::CibFile>::new;
const _: for<'this> fn(&'this pengined::disk::CibFile) -> &'this std::path::Path = <pengined::disk::CibFile>::file;
const _: fn(&pengined::disk::CibFile) -> std::result::Result<String, pengined::disk::ConfigurationError> = <pengined::disk::CibFile>::read;
const _: fn(&pengined::disk::CibFile, &str) -> bool = <pengined::disk::CibFile>::has_changed;
const _: fn(&pengined::disk::CibFile, &str) -> std::io::Result<()> = <pengined::disk::CibFile>::remember;
const _: () = { fn pin(value: pengined::disk::CibFile) -> impl Clone + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::disk::ConfigurationError) { match value {
    pengined::disk::ConfigurationError::Unreadable { file, source } => { let _: Is<std::path::PathBuf> = type_of(file); let _: Is<pengine_files::ReadError> = type_of(source); }
    pengined::disk::ConfigurationError::Invalid { file, errors } => { let _: Is<std::path::PathBuf> = type_of(file); let _: Is<String> = type_of(errors); }
    pengined::disk::ConfigurationError::NoCib { place, source } => { let _: Is<std::path::PathBuf> = type_of(place); let _: Is<pengine::CibError> = type_of(source); }
    pengined::disk::ConfigurationError::NotSaved { folder, source } => { let _: Is<std::path::PathBuf> = type_of(folder); let _: Is<std::io::Error> = type_of(source); }
} } };
const _: () = { fn pin(value: pengined::disk::ConfigurationError) -> impl Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin(value: &pengined::disk::Disk) { match value {
    pengined::disk::Disk { .. } => { }
} } };
const _: fn(pengined::disk::Store, pengined::disk::Archive, pengined::inbox::Inbox) -> pengined::disk::Disk = <pengined::disk::Disk>::start;
const _: fn(&pengined::disk::Disk, pengine_control::Version, String) = <pengined::disk::Disk>::save;
const _: fn(&pengined::disk::Disk, pengine_control::Version, String) = <pengined::disk::Disk>::keep_aside;
const _: fn(&pengined::disk::Disk, pengined::term::LastTerm) = <pengined::disk::Disk>::keep_term;
const _: fn(&pengined::disk::Disk, u32, String) = <pengined::disk::Disk>::archive;
const _: fn(&pengined::disk::Disk, pengined::core::TransitionInput) = <pengined::disk::Disk>::archive_input;
const _: () = { async fn pin(a0: pengined::disk::Disk) { <pengined::disk::Disk>::close(a0).await } };
const _: () = { fn pin(value: pengined::disk::Disk) -> impl Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin() { let _: Is<&str> = type_of(&pengined::disk::EMPTY); } };

const _: () = { fn pin() { let _: Is<&str> = type_of(&pengined::disk::EMPTY_STANDALONE); } };

const _: () = { fn pin(value: &pengined::disk::InstanceStore) { match value {
    pengined::disk::InstanceStore { .. } => { }
} } };
const _: fn(&std::path::Path) -> std::io::Result<(pengined::disk::InstanceStore, Vec<pengined::worker::StartedInstance>)> = <pengined::disk::InstanceStore>::open;
const _: fn(&pengined::disk::InstanceStore, &pengined::worker::InstanceChange) = <pengined::disk::InstanceStore>::keep;
const _: () = { fn pin(value: pengined::disk::InstanceStore) -> impl Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::disk::Loaded) { match value {
    pengined::disk::Loaded { document, skipped } => { let _: Is<Option<String>> = type_of(document); let _: Is<Vec<pengined::disk::Skipped>> = type_of(skipped); }
} } };
const _: () = { fn pin(value: pengined::disk::Loaded) -> impl Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::disk::Lock) { match value {
    pengined::disk::Lock { .. } => { }
} } };
const _: fn(&std::path::Path) -> std::result::Result<pengined::disk::Lock, pengined::disk::LockError> = <pengined::disk::Lock>::take;
const _: () = { fn pin(value: pengined::disk::Lock) -> impl Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::disk::LockError) { match value {
    pengined::disk::LockError::Held { folder, pid } => { let _: Is<std::path::PathBuf> = type_of(folder); let _: Is<Option<u32>> = type_of(pid); }
    pengined::disk::LockError::Io { path, source } => { let _: Is<std::path::PathBuf> = type_of(path); let _: Is<std::io::Error> = type_of(source); }
} } };
const _: () = { fn pin(value: pengined::disk::LockError) -> impl Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin(value: &pengined::disk::PreviousMode) { match value {
    pengined::disk::PreviousMode::None => { }
    pengined::disk::PreviousMode::Standalone => { }
    pengined::disk::PreviousMode::Cluster => { }
} } };
const _: fn(&std::path::Path) -> pengined::disk::PreviousMode = <pengined::disk::PreviousMode>::of;
const _: () = { fn pin(value: pengined::disk::PreviousMode) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin() { let _: Is<&str> = type_of(&pengined::disk::RUNTIME_FOLDER); } };

const _: () = { fn pin<T>(value: &pengined::disk::RuntimeFile<T>) { match value {
    pengined::disk::RuntimeFile { .. } => { }
} } };
const _: () = { fn pin<T>() where T: serde::Serialize + serde::de::DeserializeOwned + Default { let _: fn(&std::path::Path, &'static str) -> std::io::Result<(pengined::disk::RuntimeFile<T>, T)> = <pengined::disk::RuntimeFile<T>>::open; } };
const _: () = { fn pin<T>() where T: serde::Serialize + serde::de::DeserializeOwned + Default { let _: fn(&pengined::disk::RuntimeFile<T>, &T) = <pengined::disk::RuntimeFile<T>>::keep; } };
const _: () = { fn pin<T>(value: pengined::disk::RuntimeFile<T>) -> impl Send + Sync { value } };
const _: () = { fn pin<T>(value: pengined::disk::RuntimeFile<T>) -> impl std::fmt::Debug where T: std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::disk::Skipped) { match value {
    pengined::disk::Skipped { path, reason } => { let _: Is<std::path::PathBuf> = type_of(path); let _: Is<String> = type_of(reason); }
} } };
const _: () = { fn pin(value: pengined::disk::Skipped) -> impl Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin(value: &pengined::disk::Store) { match value {
    pengined::disk::Store { .. } => { }
} } };
const _: fn(&std::path::Path, usize) -> std::result::Result<(pengined::disk::Store, pengined::disk::Loaded), pengined::disk::StoreError> = <pengined::disk::Store>::open;
const _: for<'this> fn(&'this pengined::disk::Store) -> &'this std::path::Path = <pengined::disk::Store>::folder;
const _: fn(&mut pengined::disk::Store, &str) -> std::io::Result<()> = <pengined::disk::Store>::save;
const _: fn(&mut pengined::disk::Store, &str) -> std::io::Result<std::path::PathBuf> = <pengined::disk::Store>::keep_aside;
const _: fn(&pengined::disk::Store, pengined::term::LastTerm) -> std::io::Result<()> = <pengined::disk::Store>::keep_term;
const _: fn(&pengined::disk::Store) -> Option<pengined::term::LastTerm> = <pengined::disk::Store>::term;
const _: () = { fn pin(value: pengined::disk::Store) -> impl Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::disk::StoreError) { match value {
    pengined::disk::StoreError::Io { folder, source } => { let _: Is<std::path::PathBuf> = type_of(folder); let _: Is<std::io::Error> = type_of(source); }
    pengined::disk::StoreError::NoneWhole { folder } => { let _: Is<std::path::PathBuf> = type_of(folder); }
} } };
const _: () = { fn pin(value: pengined::disk::StoreError) -> impl Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin(value: &pengined::disk::TermRecord) { match value {
    pengined::disk::TermRecord { .. } => { }
} } };
const _: fn(Option<pengined::term::LastTerm>) -> pengined::disk::TermRecord = <pengined::disk::TermRecord>::new;
const _: () = { fn pin<E>(a0: &mut pengined::disk::TermRecord, a1: pengined::term::LastTerm, a2: impl std::ops::FnOnce(pengined::term::LastTerm) -> std::result::Result<(), E>) -> std::result::Result<(), E> { <pengined::disk::TermRecord>::keep_term::<E>(a0, a1, a2) } };
const _: () = { fn pin<E>(a0: &mut pengined::disk::TermRecord, a1: std::result::Result<(), E>, a2: impl std::ops::FnOnce(pengined::term::LastTerm) -> std::result::Result<(), E>) -> std::result::Result<(), E> { <pengined::disk::TermRecord>::configuration_saved::<E>(a0, a1, a2) } };
const _: () = { fn pin(value: pengined::disk::TermRecord) -> impl Default + Send + Sync + std::fmt::Debug { value } };

const _: fn(&mut pengined::disk::Store, Option<String>, Option<&pengined::disk::CibFile>, &str) -> std::result::Result<pengine::Cib, pengined::disk::ConfigurationError> = pengined::disk::first_configuration;

use pengined::event_loop as _;

const _: () = { fn pin(value: &pengined::event_loop::Clock) { match value {
    pengined::event_loop::Clock { .. } => { }
} } };
const _: fn() -> pengined::event_loop::Clock = <pengined::event_loop::Clock>::start;
const _: fn(&pengined::event_loop::Clock) -> pengined::core::Now = <pengined::event_loop::Clock>::now;
const _: () = { fn pin(value: pengined::event_loop::Clock) -> impl Clone + Copy + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin<Any>() where Any: pengined::event_loop::EffectHandler { let _: fn(&mut Any, &pengined::worker::InstanceChange) = <Any as pengined::event_loop::EffectHandler>::keep_instance; } };
const _: () = { fn pin<Any>() where Any: pengined::event_loop::EffectHandler { let _: fn(&mut Any, &pengined::core::Tickets) = <Any as pengined::event_loop::EffectHandler>::keep_tickets; } };
const _: () = { fn pin<Any>() where Any: pengined::event_loop::EffectHandler { let _: fn(&mut Any, &pengined::core::Attributes) = <Any as pengined::event_loop::EffectHandler>::keep_attributes; } };
const _: () = { fn pin<Any>() where Any: pengined::event_loop::EffectHandler { let _: fn(&mut Any, pengined::core::AgentCall) = <Any as pengined::event_loop::EffectHandler>::call; } };
const _: () = { fn pin<Any>() where Any: pengined::event_loop::EffectHandler { let _: fn(&mut Any, pengined::core::CallId) = <Any as pengined::event_loop::EffectHandler>::cancel; } };
const _: () = { fn pin<Any>() where Any: pengined::event_loop::EffectHandler { let _: fn(&mut Any, pengine_control::Version, String) = <Any as pengined::event_loop::EffectHandler>::save; } };
const _: () = { fn pin<Any>() where Any: pengined::event_loop::EffectHandler { let _: fn(&mut Any, u32, String) = <Any as pengined::event_loop::EffectHandler>::archive; } };
const _: () = { fn pin<Any>() where Any: pengined::event_loop::EffectHandler { let _: fn(&mut Any, pengined::core::TransitionInput) = <Any as pengined::event_loop::EffectHandler>::archive_input; } };
const _: () = { fn pin<Any>() where Any: pengined::event_loop::EffectHandler { let _: fn(&mut Any, pengined::term::LastTerm) = <Any as pengined::event_loop::EffectHandler>::keep_term; } };
const _: () = { fn pin<Any>() where Any: pengined::event_loop::EffectHandler { let _: fn(&mut Any, pengine_control::Version, String) = <Any as pengined::event_loop::EffectHandler>::keep_aside; } };
const _: () = { fn pin<Any>() where Any: pengined::event_loop::EffectHandler { let _: fn(&mut Any, Vec<u8>) = <Any as pengined::event_loop::EffectHandler>::send; } };
const _: () = { fn pin<Any>() where Any: pengined::event_loop::EffectHandler { let _: fn(&mut Any, pengined::alerts::Alert) = <Any as pengined::event_loop::EffectHandler>::alert; } };
const _: () = { struct Own<Any>(Any); impl<Any> pengined::event_loop::EffectHandler for Own<Any> where Self:  { fn keep_instance(self: &mut Self, _: &pengined::worker::InstanceChange) { loop {} } fn keep_tickets(self: &mut Self, _: &pengined::core::Tickets) { loop {} } fn keep_attributes(self: &mut Self, _: &pengined::core::Attributes) { loop {} } fn call(self: &mut Self, _: pengined::core::AgentCall) { loop {} } fn cancel(self: &mut Self, _: pengined::core::CallId) { loop {} } fn save(self: &mut Self, _: pengine_control::Version, _: String) { loop {} } fn archive(self: &mut Self, _: u32, _: String) { loop {} } fn keep_term(self: &mut Self, _: pengined::term::LastTerm) { loop {} } fn keep_aside(self: &mut Self, _: pengine_control::Version, _: String) { loop {} } fn send(self: &mut Self, _: Vec<u8>) { loop {} } fn alert(self: &mut Self, _: pengined::alerts::Alert) { loop {} } } };
const _: () = { fn pin(_: &dyn pengined::event_loop::EffectHandler) {} };

const _: () = { fn pin<N, H>(value: &pengined::event_loop::EventLoop<N, H>) { match value {
    pengined::event_loop::EventLoop { node, clock, effect_handler, receiver, notifier, reloader, leave_running, watchdog } => { let _: Is<N> = type_of(node); let _: Is<pengined::event_loop::Clock> = type_of(clock); let _: Is<H> = type_of(effect_handler); let _: Is<pengined::inbox::InboxReceiver> = type_of(receiver); let _: Is<pengined::observability::Notifier> = type_of(notifier); let _: Is<pengined::observability::Reloader> = type_of(reloader); let _: Is<bool> = type_of(leave_running); let _: Is<Option<pengined::observability::Watchdog>> = type_of(watchdog); }
} } };
const _: () = { async fn pin<N, H>(a0: pengined::event_loop::EventLoop<N, H>, a1: pengined::observability::Signals) -> (pengined::event_loop::Exit, H) where N: pengined::node::Node, H: pengined::event_loop::EffectHandler { <pengined::event_loop::EventLoop<N, H>>::run(a0, a1).await } };
const _: () = { fn pin<N, H>(value: pengined::event_loop::EventLoop<N, H>) -> impl Send where N: Send, H: Send { value } };
const _: () = { fn pin<N, H>(value: pengined::event_loop::EventLoop<N, H>) -> impl Sync where N: Sync, H: Sync { value } };
const _: () = { fn pin<N, H>(value: pengined::event_loop::EventLoop<N, H>) -> impl std::fmt::Debug where N: std::fmt::Debug, H: std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::event_loop::Exit) { match value {
    pengined::event_loop::Exit::Finished => { }
    pengined::event_loop::Exit::Immediate => { }
} } };
const _: () = { fn pin(value: pengined::event_loop::Exit) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

use pengined::executor as _;

const _: () = { fn pin(value: &pengined::executor::AlertRunner) { match value {
    pengined::executor::AlertRunner { .. } => { }
} } };
const _: fn(&pengined::executor::ExecutorSettings) -> pengined::executor::AlertRunner = <pengined::executor::AlertRunner>::new;
const _: fn(&mut pengined::executor::AlertRunner, pengined::alerts::Alert) = <pengined::executor::AlertRunner>::call;
const _: () = { async fn pin(a0: pengined::executor::AlertRunner) { <pengined::executor::AlertRunner>::close(a0).await } };
const _: () = { fn pin(value: pengined::executor::AlertRunner) -> impl Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::executor::Executor) { match value {
    pengined::executor::Executor { .. } => { }
} } };
const _: fn(pengined::executor::ExecutorSettings, pengined::inbox::Inbox) -> std::io::Result<pengined::executor::Executor> = <pengined::executor::Executor>::new;
const _: fn(&mut pengined::executor::Executor, pengined::core::AgentCall) = <pengined::executor::Executor>::call;
const _: fn(&mut pengined::executor::Executor, pengined::core::CallId) = <pengined::executor::Executor>::cancel;
const _: () = { async fn pin(a0: pengined::executor::Executor) { <pengined::executor::Executor>::close(a0).await } };
const _: () = { fn pin(value: pengined::executor::Executor) -> impl Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::executor::ExecutorSettings) { match value {
    pengined::executor::ExecutorSettings { most_at_once, grace, ocf_roots, init_directory, legacy_directory, search_path, tools, state, private, socket, home, bus, unit_additions, secrets, debug } => { let _: Is<usize> = type_of(most_at_once); let _: Is<std::time::Duration> = type_of(grace); let _: Is<Vec<std::path::PathBuf>> = type_of(ocf_roots); let _: Is<std::path::PathBuf> = type_of(init_directory); let _: Is<std::path::PathBuf> = type_of(legacy_directory); let _: Is<Vec<std::path::PathBuf>> = type_of(search_path); let _: Is<Option<std::path::PathBuf>> = type_of(tools); let _: Is<std::path::PathBuf> = type_of(state); let _: Is<bool> = type_of(private); let _: Is<std::path::PathBuf> = type_of(socket); let _: Is<std::path::PathBuf> = type_of(home); let _: Is<Option<String>> = type_of(bus); let _: Is<std::path::PathBuf> = type_of(unit_additions); let _: Is<std::path::PathBuf> = type_of(secrets); let _: Is<bool> = type_of(debug); }
} } };
const _: fn(std::path::PathBuf, std::path::PathBuf) -> pengined::executor::ExecutorSettings = <pengined::executor::ExecutorSettings>::new;
const _: () = { fn pin(value: pengined::executor::ExecutorSettings) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: fn(&std::path::Path) -> std::io::Result<()> = pengined::executor::write_own_agents;

use pengined::inbox as _;

const _: () = { fn pin(value: &pengined::inbox::Inbox) { match value {
    pengined::inbox::Inbox { .. } => { }
} } };
const _: fn() -> (pengined::inbox::Inbox, pengined::inbox::InboxReceiver) = <pengined::inbox::Inbox>::new;
const _: () = { async fn pin(a0: &pengined::inbox::Inbox, a1: pengined::node::NodeEvent) { <pengined::inbox::Inbox>::send(a0, a1).await } };
const _: fn(&pengined::inbox::Inbox, pengined::node::NodeEvent) = <pengined::inbox::Inbox>::send_blocking;
const _: () = { async fn pin(a0: &pengined::inbox::Inbox, a1: pengine_control::Request) -> pengine_control::Reply { <pengined::inbox::Inbox>::request(a0, a1).await } };
const _: () = { async fn pin(a0: &pengined::inbox::Inbox, a1: pengined::core::RequestSource, a2: pengine_control::Request) -> pengine_control::Reply { <pengined::inbox::Inbox>::request_as(a0, a1, a2).await } };
const _: fn(&pengined::inbox::Inbox) -> tokio::sync::broadcast::Receiver<pengine_control::Event> = <pengined::inbox::Inbox>::follow;
const _: () = { fn pin(value: pengined::inbox::Inbox) -> impl Clone + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::inbox::InboxReceiver) { match value {
    pengined::inbox::InboxReceiver { inputs, events } => { let _: Is<tokio::sync::mpsc::Receiver<pengined::inbox::Input>> = type_of(inputs); let _: Is<tokio::sync::broadcast::Sender<pengine_control::Event>> = type_of(events); }
} } };
const _: () = { fn pin(value: pengined::inbox::InboxReceiver) -> impl Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::inbox::Input) { match value {
    pengined::inbox::Input::Event(f0) => { let _: Is<pengined::node::NodeEvent> = type_of(f0); }
    pengined::inbox::Input::Request(f0, f1) => { let _: Is<pengine_control::Request> = type_of(f0); let _: Is<tokio::sync::oneshot::Sender<pengine_control::Reply>> = type_of(f1); }
    pengined::inbox::Input::UserRequest(f0, f1, f2) => { let _: Is<pengined::core::RequestSource> = type_of(f0); let _: Is<pengine_control::Request> = type_of(f1); let _: Is<tokio::sync::oneshot::Sender<pengine_control::Reply>> = type_of(f2); }
} } };
const _: () = { fn pin(value: pengined::inbox::Input) -> impl Send + Sync + std::fmt::Debug { value } };

use pengined::membership as _;

#[cfg(feature = "corosync")]
const _: () = { fn pin(value: &pengined::membership::Corosync) { match value {
    pengined::membership::Corosync { id, name, host } => { let _: Is<pengined::term::NodeId> = type_of(id); let _: Is<Option<String>> = type_of(name); let _: Is<Option<String>> = type_of(host); }
} } };
#[cfg(feature = "corosync")]
const _: fn() -> bool = <pengined::membership::Corosync>::is_running;
#[cfg(feature = "corosync")]
const _: fn() -> std::result::Result<pengined::membership::Corosync, pengined::membership::CorosyncError> = <pengined::membership::Corosync>::find;
#[cfg(feature = "corosync")]
#[cfg(feature = "corosync")]
const _: fn(pengined::membership::Corosync, pengined::inbox::Inbox) -> std::result::Result<pengined::membership::Outgoing, pengined::membership::CorosyncError> = <pengined::membership::Corosync>::join;
#[cfg(feature = "corosync")]
const _: () = { fn pin(value: pengined::membership::Corosync) -> impl Send + Sync + std::fmt::Debug { value } };

#[cfg(feature = "corosync")]
const _: () = { fn pin(value: &pengined::membership::CorosyncError) { match value {
    pengined::membership::CorosyncError::Unreachable(f0) => { let _: Is<rust_corosync::CsError> = type_of(f0); }
    pengined::membership::CorosyncError::Refused { what, source } => { let _: Is<&'static str> = type_of(what); let _: Is<rust_corosync::CsError> = type_of(source); }
} } };
#[cfg(feature = "corosync")]
const _: () = { fn pin(value: pengined::membership::CorosyncError) -> impl Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin<Any>() where Any: pengined::membership::MembershipSource { let _: fn(&Any) -> &'static str = <Any as pengined::membership::MembershipSource>::name; } };
const _: () = { fn pin<Any>(a0: &mut Any) -> impl std::future::Future<Output = std::io::Result<pengined::core::Membership>> + Send where Any: pengined::membership::MembershipSource { <Any as pengined::membership::MembershipSource>::next(a0) } };
const _: () = { struct Own<Any>(Any); impl<Any> pengined::membership::MembershipSource for Own<Any> where Self: Send { fn name(self: &Self) -> &'static str { loop {} } fn next(self: &mut Self) -> impl std::future::Future<Output = std::io::Result<pengined::core::Membership>> + Send { async { loop {} } } } };

#[cfg(feature = "corosync")]
const _: () = { fn pin(value: &pengined::membership::Outgoing) { match value {
    pengined::membership::Outgoing { .. } => { }
} } };
#[cfg(feature = "corosync")]
const _: fn(&pengined::membership::Outgoing, Vec<u8>) = <pengined::membership::Outgoing>::send;
#[cfg(feature = "corosync")]
const _: () = { fn pin(value: pengined::membership::Outgoing) -> impl Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::membership::Standalone) { match value {
    pengined::membership::Standalone { .. } => { }
} } };
const _: fn(pengined::core::Member) -> pengined::membership::Standalone = <pengined::membership::Standalone>::new;
const _: () = { fn pin(value: pengined::membership::Standalone) -> impl Send + Sync + pengined::membership::MembershipSource + std::fmt::Debug { value } };

#[cfg(feature = "corosync")]
const _: fn(&pengine::Cib, pengined::term::NodeId) -> Option<String> = pengined::membership::configured_name;

const _: fn(&pengine::Cib, &str) -> String = pengined::membership::node_id;

const _: () = { async fn pin(a0: impl pengined::membership::MembershipSource, a1: pengined::core::Member, a2: pengined::inbox::Inbox) { pengined::membership::watch(a0, a1, a2).await } };

use pengined::mode as _;

const _: () = { fn pin(value: &pengined::mode::Mode) { match value {
    pengined::mode::Mode::Standalone => { }
    pengined::mode::Mode::Cluster => { }
} } };
const _: fn(&pengined::cli::Options) -> std::result::Result<pengined::mode::Mode, pengined::mode::ModeError> = <pengined::mode::Mode>::find;
const _: () = { fn pin(value: pengined::mode::Mode) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::mode::ModeError) { match value {
    pengined::mode::ModeError::NoCluster => { }
    pengined::mode::ModeError::Undecided(f0) => { let _: Is<std::path::PathBuf> = type_of(f0); }
} } };
const _: () = { fn pin(value: pengined::mode::ModeError) -> impl Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };

use pengined::node as _;

const _: () = { fn pin<Any>() where Any: pengined::node::Node { let _: fn(&mut Any, Vec<pengined::worker::StartedInstance>) = <Any as pengined::node::Node>::restore_instances; } };
const _: () = { fn pin<Any>() where Any: pengined::node::Node { let _: fn(&mut Any, u64) = <Any as pengined::node::Node>::set_watchdog_timeout; } };
const _: () = { fn pin<Any>() where Any: pengined::node::Node { let _: fn(&Any, pengined::core::Now) -> pengined::node::Reliability = <Any as pengined::node::Node>::reliability; } };
const _: () = { fn pin<Any>() where Any: pengined::node::Node { let _: fn(&mut Any, pengined::core::Tickets) = <Any as pengined::node::Node>::restore_tickets; } };
const _: () = { fn pin<Any>() where Any: pengined::node::Node { let _: fn(&mut Any, pengined::core::Attributes) = <Any as pengined::node::Node>::restore_attributes; } };
const _: () = { fn pin<Any>() where Any: pengined::node::Node { let _: fn(&mut Any, pengined::core::Now, pengined::node::NodeEvent) -> Vec<pengined::node::NodeEffect> = <Any as pengined::node::Node>::handle; } };
const _: () = { fn pin<Any>() where Any: pengined::node::Node { let _: fn(&mut Any, pengined::core::Now, pengined::node::NodeEvent) -> pengined::core::Step<pengined::node::NodeEffect> = <Any as pengined::node::Node>::step; } };
const _: () = { fn pin<Any>() where Any: pengined::node::Node { let _: fn(&Any) -> Option<u64> = <Any as pengined::node::Node>::deadline; } };
const _: () = { struct Own<Any>(Any); impl<Any> pengined::node::Node for Own<Any> where Self: Send { fn restore_instances(self: &mut Self, _: Vec<pengined::worker::StartedInstance>) { loop {} } fn set_watchdog_timeout(self: &mut Self, _: u64) { loop {} } fn reliability(self: &Self, _: pengined::core::Now) -> pengined::node::Reliability { loop {} } fn restore_tickets(self: &mut Self, _: pengined::core::Tickets) { loop {} } fn restore_attributes(self: &mut Self, _: pengined::core::Attributes) { loop {} } fn handle(self: &mut Self, _: pengined::core::Now, _: pengined::node::NodeEvent) -> Vec<pengined::node::NodeEffect> { loop {} } fn deadline(self: &Self) -> Option<u64> { loop {} } } };
const _: () = { fn pin(_: &dyn pengined::node::Node) {} };

const _: () = { fn pin(value: &pengined::node::NodeEffect) { match value {
    pengined::node::NodeEffect::KeepInstance(f0) => { let _: Is<pengined::worker::InstanceChange> = type_of(f0); }
    pengined::node::NodeEffect::KeepTickets(f0) => { let _: Is<pengined::core::Tickets> = type_of(f0); }
    pengined::node::NodeEffect::KeepAttributes(f0) => { let _: Is<pengined::core::Attributes> = type_of(f0); }
    pengined::node::NodeEffect::Call(f0) => { let _: Is<pengined::core::AgentCall> = type_of(f0); }
    pengined::node::NodeEffect::Cancel(f0) => { let _: Is<pengined::core::CallId> = type_of(f0); }
    pengined::node::NodeEffect::Reply(f0, f1) => { let _: Is<pengined::core::RequestId> = type_of(f0); let _: Is<pengine_control::Reply> = type_of(f1); }
    pengined::node::NodeEffect::Save { version, xml } => { let _: Is<pengine_control::Version> = type_of(version); let _: Is<String> = type_of(xml); }
    pengined::node::NodeEffect::Send(f0) => { let _: Is<Vec<u8>> = type_of(f0); }
    pengined::node::NodeEffect::KeepTerm(f0) => { let _: Is<pengined::term::LastTerm> = type_of(f0); }
    pengined::node::NodeEffect::KeepAside { version, xml } => { let _: Is<pengine_control::Version> = type_of(version); let _: Is<String> = type_of(xml); }
    pengined::node::NodeEffect::Archive { transition, xml } => { let _: Is<u32> = type_of(transition); let _: Is<String> = type_of(xml); }
    pengined::node::NodeEffect::Publish(f0) => { let _: Is<pengine_control::Event> = type_of(f0); }
    pengined::node::NodeEffect::Alert(f0) => { let _: Is<Box<pengined::alerts::Alert>> = type_of(f0); }
    pengined::node::NodeEffect::Exit => { }
    pengined::node::NodeEffect::Abort => { }
} } };
const _: () = { fn pin(value: pengined::node::NodeEffect) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::node::NodeEvent) { match value {
    pengined::node::NodeEvent::MembershipChanged(f0) => { let _: Is<pengined::core::Membership> = type_of(f0); }
    pengined::node::NodeEvent::ViewChanged(f0) => { let _: Is<pengined::term::View> = type_of(f0); }
    pengined::node::NodeEvent::QuorumChanged(f0) => { let _: Is<bool> = type_of(f0); }
    pengined::node::NodeEvent::NodeListChanged(f0) => { let _: Is<pengined::core::NodeList> = type_of(f0); }
    pengined::node::NodeEvent::MessagePart(f0, f1) => { let _: Is<pengined::term::NodeId> = type_of(f0); let _: Is<Vec<u8>> = type_of(f1); }
    pengined::node::NodeEvent::ConnectionLost(f0) => { let _: Is<String> = type_of(f0); }
    pengined::node::NodeEvent::CallEnded(f0, f1) => { let _: Is<pengined::core::CallId> = type_of(f0); let _: Is<pengined::core::CallResult> = type_of(f1); }
    pengined::node::NodeEvent::MetadataRead(f0, f1) => { let _: Is<pengined::core::Agent> = type_of(f0); let _: Is<pengined::core::AgentMetadata> = type_of(f1); }
    pengined::node::NodeEvent::Request(f0, f1) => { let _: Is<pengined::core::RequestId> = type_of(f0); let _: Is<pengine_control::Request> = type_of(f1); }
    pengined::node::NodeEvent::UserRequest(f0, f1, f2) => { let _: Is<pengined::core::RequestSource> = type_of(f0); let _: Is<pengined::core::RequestId> = type_of(f1); let _: Is<pengine_control::Request> = type_of(f2); }
    pengined::node::NodeEvent::Saved(f0, f1) => { let _: Is<pengine_control::Version> = type_of(f0); let _: Is<std::result::Result<(), String>> = type_of(f1); }
    pengined::node::NodeEvent::Tick => { }
    pengined::node::NodeEvent::Stop { leave_running } => { let _: Is<bool> = type_of(leave_running); }
} } };
const _: () = { fn pin(value: pengined::node::NodeEvent) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::node::Reliability) { match value {
    pengined::node::Reliability::NothingRuns => { }
    pengined::node::Reliability::Connected => { }
    pengined::node::Reliability::Unreliable => { }
} } };
const _: () = { fn pin(value: pengined::node::Reliability) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::node::ShutdownTimeout) { match value {
    pengined::node::ShutdownTimeout { .. } => { }
} } };
const _: () = { fn pin() { let _: Is<&str> = type_of(&<pengined::node::ShutdownTimeout>::REASON); } };
const _: fn(&mut pengined::node::ShutdownTimeout, pengined::core::Now, &pengined::core::Document) = <pengined::node::ShutdownTimeout>::start;
const _: fn(&pengined::node::ShutdownTimeout) -> Option<u64> = <pengined::node::ShutdownTimeout>::deadline;
const _: fn(&pengined::node::ShutdownTimeout, pengined::core::Now) -> bool = <pengined::node::ShutdownTimeout>::is_due;
const _: () = { fn pin(value: pengined::node::ShutdownTimeout) -> impl Default + Send + Sync + std::fmt::Debug { value } };

use pengined::observability as _;

const _: () = { fn pin(value: &pengined::observability::LogFormat) { match value {
    pengined::observability::LogFormat::Plain => { }
    pengined::observability::LogFormat::Journald => { }
    pengined::observability::LogFormat::Json => { }
} } };
const _: fn() -> pengined::observability::LogFormat = <pengined::observability::LogFormat>::suitable;
const _: () = { fn pin(value: pengined::observability::LogFormat) -> impl Clone + Copy + Default + Eq + PartialEq + Send + Sync + clap::ValueEnum + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::observability::LogTarget) { match value {
    pengined::observability::LogTarget { format, file, verbosity } => { let _: Is<pengined::observability::LogFormat> = type_of(format); let _: Is<Option<std::path::PathBuf>> = type_of(file); let _: Is<u8> = type_of(verbosity); }
} } };
const _: () = { fn pin(value: pengined::observability::LogTarget) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::observability::Logging) { match value {
    pengined::observability::Logging { .. } => { }
} } };
const _: fn(&pengined::observability::LogTarget) -> std::io::Result<pengined::observability::Logging> = <pengined::observability::Logging>::start;
const _: fn(&pengined::observability::Logging) -> std::io::Result<()> = <pengined::observability::Logging>::reopen;
const _: () = { fn pin(value: pengined::observability::Logging) -> impl Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::observability::Metrics) { match value {
    pengined::observability::Metrics { .. } => { }
} } };
const _: () = { async fn pin(a0: u16) -> std::io::Result<pengined::observability::Metrics> { <pengined::observability::Metrics>::bind(a0).await } };
const _: fn(&pengined::observability::Metrics) -> std::io::Result<std::net::SocketAddr> = <pengined::observability::Metrics>::address;
const _: () = { async fn pin(a0: pengined::observability::Metrics, a1: pengined::inbox::Inbox) { <pengined::observability::Metrics>::serve(a0, a1).await } };
const _: () = { fn pin(value: pengined::observability::Metrics) -> impl Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::observability::Notifier) { match value {
    pengined::observability::Notifier { .. } => { }
} } };
const _: fn() -> pengined::observability::Notifier = <pengined::observability::Notifier>::from_environment;
const _: fn(&pengined::observability::Notifier) -> Option<std::time::Duration> = <pengined::observability::Notifier>::keep_alive;
const _: fn(&pengined::observability::Notifier) = <pengined::observability::Notifier>::ready;
const _: fn(&pengined::observability::Notifier) = <pengined::observability::Notifier>::stopping;
const _: fn(&pengined::observability::Notifier, &str) = <pengined::observability::Notifier>::status;
const _: fn(&pengined::observability::Notifier) = <pengined::observability::Notifier>::alive;
const _: () = { fn pin(value: pengined::observability::Notifier) -> impl Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::observability::Reloader) { match value {
    pengined::observability::Reloader { inbox, file, logging } => { let _: Is<pengined::inbox::Inbox> = type_of(inbox); let _: Is<Option<pengined::disk::CibFile>> = type_of(file); let _: Is<pengined::observability::Logging> = type_of(logging); }
} } };
const _: fn(&pengined::observability::Reloader) = <pengined::observability::Reloader>::begin;
const _: () = { fn pin(value: pengined::observability::Reloader) -> impl Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::observability::Signal) { match value {
    pengined::observability::Signal::Stop => { }
    pengined::observability::Signal::Reload => { }
} } };
const _: () = { fn pin(value: pengined::observability::Signal) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::observability::Signals) { match value {
    pengined::observability::Signals { .. } => { }
} } };
const _: fn() -> std::io::Result<pengined::observability::Signals> = <pengined::observability::Signals>::listen;
const _: () = { async fn pin(a0: &mut pengined::observability::Signals) -> pengined::observability::Signal { <pengined::observability::Signals>::next(a0).await } };
const _: () = { fn pin(value: pengined::observability::Signals) -> impl Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::observability::Watchdog) { match value {
    pengined::observability::Watchdog { .. } => { }
} } };
const _: fn(&std::path::Path) -> std::result::Result<pengined::observability::Watchdog, pengined::observability::WatchdogError> = <pengined::observability::Watchdog>::start;
const _: fn(&pengined::observability::Watchdog) -> u64 = <pengined::observability::Watchdog>::timeout_ms;
const _: fn(&pengined::observability::Watchdog) -> tokio::time::Instant = <pengined::observability::Watchdog>::due;
const _: fn(&mut pengined::observability::Watchdog, tokio::time::Instant, bool) = <pengined::observability::Watchdog>::serve;
const _: fn(pengined::observability::Watchdog) = <pengined::observability::Watchdog>::stop;
const _: () = { fn pin(value: pengined::observability::Watchdog) -> impl Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::observability::WatchdogError) { match value {
    pengined::observability::WatchdogError::Missing(f0) => { let _: Is<std::path::PathBuf> = type_of(f0); }
    pengined::observability::WatchdogError::Unknown { path, reason } => { let _: Is<std::path::PathBuf> = type_of(path); let _: Is<String> = type_of(reason); }
    pengined::observability::WatchdogError::TooShort { path, timeout } => { let _: Is<std::path::PathBuf> = type_of(path); let _: Is<std::time::Duration> = type_of(timeout); }
    pengined::observability::WatchdogError::Taken { path, source } => { let _: Is<std::path::PathBuf> = type_of(path); let _: Is<std::io::Error> = type_of(source); }
} } };
const _: () = { fn pin(value: pengined::observability::WatchdogError) -> impl Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };

use pengined::observability::event_log as _;

const _: fn(&pengine_control::Happening) = pengined::observability::event_log::log;

const _: fn(&pengine_control::Happening) -> Option<String> = pengined::observability::event_log::status;

use pengined::server as _;

const _: () = { fn pin(value: &pengined::server::BindError) { match value {
    pengined::server::BindError::InUse { path } => { let _: Is<std::path::PathBuf> = type_of(path); }
    pengined::server::BindError::NoSocket { path } => { let _: Is<std::path::PathBuf> = type_of(path); }
    pengined::server::BindError::System { path, source } => { let _: Is<std::path::PathBuf> = type_of(path); let _: Is<std::io::Error> = type_of(source); }
} } };
const _: () = { fn pin(value: pengined::server::BindError) -> impl Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };
const _: () = { fn pin(value: pengined::server::ServerError) -> impl From<pengined::server::BindError> { value } };

const _: () = { fn pin(value: &pengined::server::NoSuchGroup) { match value {
    pengined::server::NoSuchGroup { .. } => { }
} } };
const _: () = { fn pin(value: pengined::server::NoSuchGroup) -> impl Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };
const _: () = { fn pin(value: pengined::server::ServerError) -> impl From<pengined::server::NoSuchGroup> { value } };

const _: () = { fn pin(value: &pengined::server::Server) { match value {
    pengined::server::Server { .. } => { }
} } };
const _: fn(&pengined::server::ServerSettings) -> std::result::Result<pengined::server::Server, pengined::server::ServerError> = <pengined::server::Server>::bind;
const _: () = { async fn pin(a0: pengined::server::Server, a1: pengined::inbox::Inbox, a2: impl std::future::Future<Output = ()>) { <pengined::server::Server>::serve(a0, a1, a2).await } };
const _: () = { fn pin(value: pengined::server::Server) -> impl Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::server::ServerError) { match value {
    pengined::server::ServerError::NoSuchGroup(f0) => { let _: Is<pengined::server::NoSuchGroup> = type_of(f0); }
    pengined::server::ServerError::Bind(f0) => { let _: Is<pengined::server::BindError> = type_of(f0); }
} } };
const _: () = { fn pin(value: pengined::server::ServerError) -> impl From<pengined::server::BindError> + From<pengined::server::NoSuchGroup> + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin(value: &pengined::server::ServerSettings) { match value {
    pengined::server::ServerSettings { path, group, read_group } => { let _: Is<std::path::PathBuf> = type_of(path); let _: Is<Option<String>> = type_of(group); let _: Is<Option<String>> = type_of(read_group); }
} } };
const _: () = { fn pin(value: pengined::server::ServerSettings) -> impl Clone + Default + Send + Sync + std::fmt::Debug { value } };

use pengined::standalone as _;

const _: () = { fn pin(value: &pengined::standalone::StandaloneNode) { match value {
    pengined::standalone::StandaloneNode { .. } => { }
} } };
const _: fn(pengined::core::Settings, &pengine::Cib, pengined::core::Now) -> std::result::Result<pengined::standalone::StandaloneNode, pengine::CibError> = <pengined::standalone::StandaloneNode>::new;
const _: () = { fn pin(value: pengined::standalone::StandaloneNode) -> impl Send + Sync + pengined::node::Node + std::fmt::Debug { value } };

use pengined::startup as _;

const _: fn(&[std::ffi::OsString]) -> std::process::ExitCode = pengined::startup::run;

use pengined::term as _;

const _: () = { fn pin(value: &pengined::term::LastTerm) { match value {
    pengined::term::LastTerm { term, quorate } => { let _: Is<pengined::term::Term> = type_of(term); let _: Is<Option<u64>> = type_of(quorate); }
} } };
const _: () = { fn pin(value: pengined::term::LastTerm) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengined::term::LastTerm) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengined::term::NodeId) { match value {
    pengined::term::NodeId(f0) => { let _: Is<u32> = type_of(f0); }
} } };
const _: () = { fn pin(value: pengined::term::NodeId) -> impl Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug + std::fmt::Display + std::hash::Hash { value } };
const _: () = { fn pin<'de>(value: pengined::term::NodeId) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengined::term::Term) { match value {
    pengined::term::Term { number, coordinator, origin } => { let _: Is<u64> = type_of(number); let _: Is<pengined::term::NodeId> = type_of(coordinator); let _: Is<u64> = type_of(origin); }
} } };
const _: () = { fn pin(value: pengined::term::Term) -> impl Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug + std::hash::Hash { value } };
const _: () = { fn pin<'de>(value: pengined::term::Term) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengined::term::View) { match value {
    pengined::term::View { members, quorum } => { let _: Is<std::collections::BTreeSet<pengined::term::NodeId>> = type_of(members); let _: Is<bool> = type_of(quorum); }
} } };
const _: () = { fn pin(value: pengined::term::View) -> impl Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

use pengined::tools as _;

const _: () = { fn pin(value: &pengined::tools::Environment) { match value {
    pengined::tools::Environment { socket, resource, attribute_node, cib_file } => { let _: Is<std::path::PathBuf> = type_of(socket); let _: Is<Option<String>> = type_of(resource); let _: Is<Option<String>> = type_of(attribute_node); let _: Is<Option<std::path::PathBuf>> = type_of(cib_file); }
} } };
const _: fn() -> pengined::tools::Environment = <pengined::tools::Environment>::of_process;
const _: () = { fn pin(value: pengined::tools::Environment) -> impl Clone + Default + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::tools::ToolOutput) { match value {
    pengined::tools::ToolOutput { status, out, err } => { let _: Is<u8> = type_of(status); let _: Is<String> = type_of(out); let _: Is<String> = type_of(err); }
} } };
const _: () = { fn pin(value: pengined::tools::ToolOutput) -> impl Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: fn(&[std::ffi::OsString], &pengined::tools::Environment) -> Option<pengined::tools::ToolOutput> = pengined::tools::answer;

const _: fn(&std::path::Path) -> std::io::Result<()> = pengined::tools::install;

const _: fn() -> Vec<&'static str> = pengined::tools::names;

const _: fn(&[std::ffi::OsString]) -> Option<std::process::ExitCode> = pengined::tools::run;

use pengined::worker as _;

const _: () = { fn pin(value: &pengined::worker::InstanceChange) { match value {
    pengined::worker::InstanceChange::Started(f0) => { let _: Is<pengined::worker::StartedInstance> = type_of(f0); }
    pengined::worker::InstanceChange::Stopped(f0) => { let _: Is<String> = type_of(f0); }
} } };
const _: () = { fn pin(value: pengined::worker::InstanceChange) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::worker::StartedInstance) { match value {
    pengined::worker::StartedInstance { resource, class, provider, kind, parameters } => { let _: Is<String> = type_of(resource); let _: Is<String> = type_of(class); let _: Is<Option<String>> = type_of(provider); let _: Is<String> = type_of(kind); let _: Is<std::collections::BTreeMap<String, String>> = type_of(parameters); }
} } };
const _: fn(&pengined::worker::StartedInstance, &str) -> pengined::core::Operation = <pengined::worker::StartedInstance>::probe;
const _: () = { fn pin(value: pengined::worker::StartedInstance) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };
const _: () = { fn pin<'de>(value: pengined::worker::StartedInstance) -> impl serde::Deserialize<'de> { value } };

const _: () = { fn pin(value: &pengined::worker::Worker) { match value {
    pengined::worker::Worker { .. } => { }
} } };
const _: fn(String) -> pengined::worker::Worker = <pengined::worker::Worker>::new;
const _: fn(&mut pengined::worker::Worker, Vec<pengined::worker::StartedInstance>) = <pengined::worker::Worker>::restore_instances;
const _: () = { fn pin(a0: &mut pengined::worker::Worker, a1: pengined::core::Now, a2: impl std::ops::Fn(&str) -> bool) -> Vec<pengined::worker::WorkerEffect> { <pengined::worker::Worker>::look_for_unconfigured(a0, a1, a2) } };
const _: fn(&mut pengined::worker::Worker, pengined::core::Now, pengined::core::Command) -> Vec<pengined::worker::WorkerEffect> = <pengined::worker::Worker>::handle_command;
const _: fn(&mut pengined::worker::Worker, pengined::core::Agent, pengined::core::AgentMetadata) = <pengined::worker::Worker>::set_metadata;
const _: fn(&mut pengined::worker::Worker, pengined::core::Now, pengined::core::CallId, pengined::core::CallResult) -> Vec<pengined::worker::WorkerEffect> = <pengined::worker::Worker>::handle_result;
const _: fn(&mut pengined::worker::Worker, pengined::core::Now) -> Vec<pengined::worker::WorkerEffect> = <pengined::worker::Worker>::tick;
const _: fn(&mut pengined::worker::Worker, &pengined::core::StateChange) -> Vec<pengined::worker::WorkerEffect> = <pengined::worker::Worker>::handle_state_change;
const _: fn(&mut pengined::worker::Worker, u64) = <pengined::worker::Worker>::confirm_report;
const _: () = { fn pin<'this>(a0: &'this pengined::worker::Worker) -> impl Iterator<Item = &'this pengined::core::WorkerReport> { <pengined::worker::Worker>::unconfirmed_reports(a0) } };
const _: () = { fn pin<'this>(a0: &'this pengined::worker::Worker) -> impl Iterator<Item = &'this pengined::core::Command> { <pengined::worker::Worker>::open_commands(a0) } };
const _: fn(&mut pengined::worker::Worker) = <pengined::worker::Worker>::stop_starting;
const _: fn(&pengined::worker::Worker) -> bool = <pengined::worker::Worker>::runs_nothing;
const _: fn(&pengined::worker::Worker) -> bool = <pengined::worker::Worker>::is_idle;
const _: fn(&pengined::worker::Worker) -> u64 = <pengined::worker::Worker>::repetitions;
const _: fn(&pengined::worker::Worker) -> Option<u64> = <pengined::worker::Worker>::deadline;
const _: () = { fn pin(value: pengined::worker::Worker) -> impl Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengined::worker::WorkerEffect) { match value {
    pengined::worker::WorkerEffect::KeepInstance(f0) => { let _: Is<pengined::worker::InstanceChange> = type_of(f0); }
    pengined::worker::WorkerEffect::Call(f0) => { let _: Is<pengined::core::AgentCall> = type_of(f0); }
    pengined::worker::WorkerEffect::Cancel(f0) => { let _: Is<pengined::core::CallId> = type_of(f0); }
    pengined::worker::WorkerEffect::Report(f0) => { let _: Is<Box<pengined::core::WorkerReport>> = type_of(f0); }
} } };
const _: () = { fn pin(value: pengined::worker::WorkerEffect) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };
