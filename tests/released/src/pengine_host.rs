//! Uses each public item of the released `pengine_host`. `generate.py` writes this file.

use crate::{Is, type_of};
use pengine_host::agents as _;
use pengine_host::agents::Agent as _;

const _: () = { fn pin(value: &pengine_host::agents::AgentCatalog) { match value {
    pengine_host::agents::AgentCatalog { .. } => { }
} } };
const _: fn() -> pengine_host::agents::AgentCatalog = <pengine_host::agents::AgentCatalog>::new;
const _: () = { fn pin(a0: impl Into<String>) -> pengine_host::agents::AgentCatalog { <pengine_host::agents::AgentCatalog>::in_language(a0) } };
const _: fn(&pengine_host::agents::AgentCatalog) -> Vec<pengine::agent::AgentClass> = <pengine_host::agents::AgentCatalog>::classes;
const _: fn(&pengine_host::agents::AgentCatalog, pengine::agent::AgentClass, Option<&str>) -> Vec<String> = <pengine_host::agents::AgentCatalog>::types;
const _: fn(&pengine_host::agents::AgentCatalog, &str) -> Vec<String> = <pengine_host::agents::AgentCatalog>::providers;
const _: fn(&pengine_host::agents::AgentCatalog, &str) -> Option<String> = <pengine_host::agents::AgentCatalog>::usual_provider;
const _: fn(&pengine_host::agents::AgentCatalog, &pengine::agent::AgentName) -> Option<std::path::PathBuf> = <pengine_host::agents::AgentCatalog>::file;
const _: fn(&pengine_host::agents::AgentCatalog, &pengine::agent::AgentName) -> bool = <pengine_host::agents::AgentCatalog>::is_installed;
const _: fn(&pengine_host::agents::AgentCatalog, Option<pengine::agent::AgentClass>, Option<&str>) -> Vec<pengine::agent::AgentName> = <pengine_host::agents::AgentCatalog>::names;
const _: fn(&pengine_host::agents::AgentCatalog, &str) -> Vec<pengine::agent::AgentName> = <pengine_host::agents::AgentCatalog>::find;
const _: fn(&pengine_host::agents::AgentCatalog, &str) -> Option<String> = <pengine_host::agents::AgentCatalog>::similar;
const _: fn(&pengine_host::agents::AgentCatalog, &pengine::agent::AgentName) -> std::result::Result<std::rc::Rc<pengine::agent::AgentMetadata>, pengine_host::agents::AgentError> = <pengine_host::agents::AgentCatalog>::metadata;
const _: fn(&pengine_host::agents::AgentCatalog, pengine::cib::ElementRef<'_>, pengine::cib::ElementRef<'_>) -> Vec<pengine_host::agents::Remark> = <pengine_host::agents::AgentCatalog>::remarks;
const _: fn(&pengine_host::agents::AgentCatalog, &pengine::agent::AgentName) -> Option<String> = <pengine_host::agents::AgentCatalog>::meant_by;
const _: () = { fn pin(value: pengine_host::agents::AgentCatalog) -> impl Default + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine_host::agents::AgentError) { match value {
    pengine_host::agents::AgentError { problem, .. } => { let _: Is<pengine_agents::MetadataError> = type_of(problem); }
} } };
const _: () = { fn pin(value: pengine_host::agents::AgentError) -> impl Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };
use pengine_host::agents::AgentFolders as _;
use pengine_host::agents::Class as _;

const _: () = { fn pin() { let _: Is<&str> = type_of(&pengine_host::agents::DEFAULT_PROVIDER); } };

const _: () = { fn pin() { let _: Is<&str> = type_of(&pengine_host::agents::EXIT_REASON_MARK); } };

const _: () = { fn pin() { let _: Is<std::time::Duration> = type_of(&pengine_host::agents::METADATA_TIMEOUT); } };
use pengine_host::agents::MetadataError as _;

const _: () = { fn pin(value: &pengine_host::agents::Remark) { match value {
    pengine_host::agents::Remark { kind, text, .. } => { let _: Is<pengine_host::agents::RemarkKind> = type_of(kind); let _: Is<String> = type_of(text); }
} } };
const _: () = { fn pin(value: pengine_host::agents::Remark) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine_host::agents::RemarkKind) { match value {
    pengine_host::agents::RemarkKind::Absent => { }
    pengine_host::agents::RemarkKind::Doubtful => { }
    pengine_host::agents::RemarkKind::Harmful => { }
    _ => {}
} } };
const _: () = { fn pin(value: pengine_host::agents::RemarkKind) -> impl Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin() { let _: Is<&str> = type_of(&pengine_host::agents::SECRETS_FOLDER); } };

const _: () = { fn pin(value: &pengine_host::agents::SecretError) { match value {
    pengine_host::agents::SecretError::Name(f0) => { let _: Is<String> = type_of(f0); }
    pengine_host::agents::SecretError::Unreadable(f0, f1) => { let _: Is<std::path::PathBuf> = type_of(f0); let _: Is<std::io::Error> = type_of(f1); }
    pengine_host::agents::SecretError::Exposed(f0) => { let _: Is<std::path::PathBuf> = type_of(f0); }
    pengine_host::agents::SecretError::Changed(f0, f1) => { let _: Is<std::path::PathBuf> = type_of(f0); let _: Is<std::path::PathBuf> = type_of(f1); }
    _ => {}
} } };
const _: () = { fn pin(value: pengine_host::agents::SecretError) -> impl Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin(value: &pengine_host::agents::SecretFiles) { match value {
    pengine_host::agents::SecretFiles { value, hash, .. } => { let _: Is<std::path::PathBuf> = type_of(value); let _: Is<std::path::PathBuf> = type_of(hash); }
} } };
const _: fn(&std::path::Path, &str, &str) -> std::result::Result<pengine_host::agents::SecretFiles, pengine_host::agents::SecretError> = <pengine_host::agents::SecretFiles>::of;
const _: fn(&pengine_host::agents::SecretFiles) -> std::result::Result<String, pengine_host::agents::SecretError> = <pengine_host::agents::SecretFiles>::read;
const _: for<'this> fn(&'this pengine_host::agents::SecretFiles, &str) -> [(&'this std::path::Path, String); 2] = <pengine_host::agents::SecretFiles>::texts;
const _: fn(&pengine_host::agents::SecretFiles, &str) -> std::io::Result<()> = <pengine_host::agents::SecretFiles>::write;
const _: () = { fn pin(value: pengine_host::agents::SecretFiles) -> impl Clone + Send + Sync + std::fmt::Debug { value } };

const _: fn(pengine::cib::ElementRef<'_>) -> Option<pengine::agent::AgentName> = pengine_host::agents::agent_of;

const _: fn(&pengine::agent::AgentName) -> bool = pengine_host::agents::is_own_agent;

const _: fn(pengine_agents::Agent<'_>, &str, &std::collections::BTreeMap<String, String>) -> Vec<(String, String)> = pengine_host::agents::ocf_variables;

const _: () = { fn pin(a0: pengine::cib::ElementRef<'_>) -> impl Iterator<Item = (&str, &str)> { pengine_host::agents::parameters_of(a0) } };

const _: fn(&str) -> String = pengine_host::agents::unit_name;
use pengine_host::duration as _;

const _: fn(&str) -> std::result::Result<std::time::Duration, String> = pengine_host::duration::parse_duration;

const _: fn(&str) -> std::result::Result<u64, String> = pengine_host::duration::parse_duration_ms;
use pengine_host::files as _;

const _: () = { fn pin(value: &pengine_host::files::Durability) { match value {
    pengine_host::files::Durability::Durable => { }
    pengine_host::files::Durability::Visible => { }
    _ => {}
} } };
const _: () = { fn pin(value: pengine_host::files::Durability) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };
use pengine_host::files::GzipPacker as _;
use pengine_host::files::NewFile as _;
use pengine_host::files::Packing as _;
use pengine_host::files::ReadError as _;
use pengine_host::files::TextPart as _;

const _: fn(&std::path::Path) -> &std::path::Path = pengine_host::files::folder_of;
use pengine_host::files::is_packed as _;
use pengine_host::files::pack_bzip2 as _;

const _: fn(&str) -> Option<&str> = pengine_host::files::plain_name;
use pengine_host::files::read as _;
use pengine_host::files::read_stream as _;

const _: fn(&std::path::Path) -> std::io::Result<()> = pengine_host::files::remove_drafts;

const _: () = { fn pin(a0: &std::path::Path, a1: impl std::ops::FnOnce(&std::path::Path) -> std::io::Result<()>) -> std::io::Result<()> { pengine_host::files::replace_by_link(a0, a1) } };
use pengine_host::files::text as _;
use pengine_host::monitor as _;
use pengine_host::monitor::CrmMon as _;

const _: () = { fn pin<Any>() where Any: pengine_host::monitor::Monitor { let _: for<'this> fn(&'this Any) -> pengine_monitor::Way<'this> = <Any as pengine_host::monitor::Monitor>::way; } };
const _: () = { fn pin<Any>() where Any: pengine_host::monitor::Monitor { let _: fn(&Any, &[std::ffi::OsString]) -> std::result::Result<Any::View, String> = <Any as pengine_host::monitor::Monitor>::view; } };
const _: () = { fn pin<Any>() where Any: pengine_host::monitor::Monitor { let _: fn(&Any::View, String, i64) -> std::result::Result<String, String> = <Any as pengine_host::monitor::Monitor>::text; } };
const _: () = { fn pin<Any>() where Any: pengine_host::monitor::Monitor { let _: fn(&Any::View, &str) -> String = <Any as pengine_host::monitor::Monitor>::notice; } };
const _: () = { fn pin<Any>() where Any: pengine_host::monitor::Monitor { let _: fn(&Any::View) -> bool = <Any as pengine_host::monitor::Monitor>::is_for_programs; } };
const _: () = { struct Own<Any>(Any); impl<Any> pengine_host::monitor::Monitor for Own<Any> where Self: clap::Parser { type View = (); fn way(self: &Self) -> pengine_monitor::Way<'_> { loop {} } fn view(self: &Self, _: &[std::ffi::OsString]) -> std::result::Result<Self::View, String> { loop {} } fn text(_: &Self::View, _: String, _: i64) -> std::result::Result<String, String> { loop {} } fn notice(_: &Self::View, _: &str) -> String { loop {} } fn is_for_programs(_: &Self::View) -> bool { loop {} } } };
use pengine_host::monitor::MonitorError as _;
use pengine_host::monitor::Repetition as _;
use pengine_host::monitor::Source as _;
use pengine_host::monitor::Way as _;

const _: () = { fn pin<M>(a0: &[std::ffi::OsString], a1: &pengine_monitor::Source) -> (u8, String, String) where M: pengine_host::monitor::Monitor { pengine_host::monitor::answer::<M>(a0, a1) } };

const _: () = { fn pin<M>(a0: &M, a1: &[std::ffi::OsString], a2: &pengine_monitor::MonitorError) -> String where M: pengine_host::monitor::Monitor { pengine_host::monitor::refusal::<M>(a0, a1, a2) } };

const _: () = { fn pin<M>(a0: &M, a1: &[std::ffi::OsString], a2: &pengine_monitor::Source) -> std::result::Result<String, pengine_monitor::MonitorError> where M: pengine_host::monitor::Monitor { pengine_host::monitor::run::<M>(a0, a1, a2) } };
use pengine_host::monitor::screen as _;
use pengine_host::pacemaker as _;
use pengine_host::pacemaker::CrmSimulate as _;
use pengine_host::pacemaker::CrmSimulateError as _;
use pengine_host::pacemaker::DAEMON_INPUTS as _;

const _: () = { fn pin(value: &pengine_host::pacemaker::FoundInput) { match value {
    pengine_host::pacemaker::FoundInput { input, modified, .. } => { let _: Is<pengine_pacemaker::SavedInput> = type_of(input); let _: Is<Option<std::time::SystemTime>> = type_of(modified); }
} } };
const _: fn(&pengine_host::pacemaker::FoundInput) -> std::result::Result<String, pengine_files::ReadError> = <pengine_host::pacemaker::FoundInput>::text;
const _: fn(&pengine_host::pacemaker::FoundInput) -> bool = <pengine_host::pacemaker::FoundInput>::is_archived;
const _: () = { fn pin(value: pengine_host::pacemaker::FoundInput) -> impl From<pengine_pacemaker::SavedInput> + Send + Sync + std::fmt::Debug { value } };
use pengine_host::pacemaker::LiveCibError as _;

const _: () = { fn pin(value: &pengine_host::pacemaker::Report) { match value {
    pengine_host::pacemaker::Report { inputs, unreadable, .. } => { let _: Is<Vec<pengine_host::pacemaker::FoundInput>> = type_of(inputs); let _: Is<Vec<(std::path::PathBuf, std::io::Error)>> = type_of(unreadable); }
} } };
const _: fn(&std::path::Path) -> std::io::Result<pengine_host::pacemaker::Report> = <pengine_host::pacemaker::Report>::read;
const _: () = { fn pin(a0: impl std::io::Read, a1: &std::path::Path) -> std::io::Result<pengine_host::pacemaker::Report> { <pengine_host::pacemaker::Report>::of_archive(a0, a1) } };
const _: () = { fn pin(value: pengine_host::pacemaker::Report) -> impl Default + From<Vec<pengine_pacemaker::SavedInput>> + Send + Sync + std::fmt::Debug { value } };
use pengine_host::pacemaker::SAVED_INPUTS as _;
use pengine_host::pacemaker::SavedInput as _;
use pengine_host::pacemaker::Series as _;
use pengine_host::pacemaker::UnreadableFolder as _;

const _: fn() -> Option<std::path::PathBuf> = pengine_host::pacemaker::cib_file;
use pengine_host::pacemaker::find_program as _;
use pengine_host::pacemaker::live_cib as _;
use pengine_host::pacemaker::newest_inputs as _;
use pengine_host::pacemaker::output as _;

const _: fn(&mut std::process::Command, &[u8], std::time::Duration) -> std::io::Result<std::process::Output> = pengine_host::pacemaker::output_for;
use pengine_host::pacemaker::saved_inputs as _;

const _: fn(&str) -> Option<std::path::PathBuf> = pengine_host::pacemaker::shadow_file;

const _: fn() -> Vec<String> = pengine_host::pacemaker::shadow_names;

const _: fn(&std::path::Path, &str) -> std::io::Result<()> = pengine_host::pacemaker::write_shadow;
use pengine_host::users as _;

const _: () = { fn pin(value: &pengine_host::users::Datagram) { match value {
    pengine_host::users::Datagram { size, sender, address, .. } => { let _: Is<usize> = type_of(size); let _: Is<Option<u32>> = type_of(sender); let _: Is<Option<Vec<u8>>> = type_of(address); }
} } };
const _: () = { fn pin(value: pengine_host::users::Datagram) -> impl Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine_host::users::User) { match value {
    pengine_host::users::User { name, id, group, home, .. } => { let _: Is<String> = type_of(name); let _: Is<u32> = type_of(id); let _: Is<u32> = type_of(group); let _: Is<std::path::PathBuf> = type_of(home); }
} } };
const _: fn(&str) -> Option<pengine_host::users::User> = <pengine_host::users::User>::named;
const _: fn(u32) -> Option<pengine_host::users::User> = <pengine_host::users::User>::with_id;
const _: () = { fn pin(value: pengine_host::users::User) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: fn(&str) -> Option<u32> = pengine_host::users::group_id;

const _: fn(u32) -> Option<String> = pengine_host::users::group_name;

const _: fn(Option<&str>, u32) -> Vec<u32> = pengine_host::users::groups_of;

const _: () = { fn pin(a0: &(impl std::os::fd::AsFd)) -> Option<i32> { pengine_host::users::peer_process(a0) } };

const _: () = { fn pin(a0: &(impl std::os::fd::AsFd), a1: &mut [u8]) -> std::io::Result<pengine_host::users::Datagram> { pengine_host::users::receive_datagram(a0, a1) } };

const _: () = { fn pin(value: &pengine_host::agents::RemarkKind) { match value {
    pengine_host::agents::RemarkKind::Absent => { }
    pengine_host::agents::RemarkKind::Doubtful => { }
    pengine_host::agents::RemarkKind::Harmful => { }
    pengine_host::agents::RemarkKind::Mistaken => { }
    _ => {}
} } };

const _: fn(&mut pengine_host::pacemaker::Report, &std::path::Path, Option<std::time::SystemTime>, Vec<u8>) = <pengine_host::pacemaker::Report>::add_copy;
const _: fn(&std::path::Path) -> bool = <pengine_host::pacemaker::Report>::is_archive;
const _: fn(&std::path::Path) -> std::result::Result<Option<String>, pengine_files::ReadError> = <pengine_host::pacemaker::Report>::cib_in;
