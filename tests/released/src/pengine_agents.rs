//! Uses each public item of the released `pengine_agents`. `generate.py` writes this file.

use crate::{Is, type_of};

const _: () = { fn pin<'a>(value: &pengine_agents::Agent<'a>) { match value {
    pengine_agents::Agent { class, provider, type_name, .. } => { let _: Is<pengine_agents::Class> = type_of(class); let _: Is<Option<&'a str>> = type_of(provider); let _: Is<&'a str> = type_of(type_name); }
} } };
const _: () = { fn pin<'a>() { let _: fn(pengine_agents::Class, Option<&'a str>, &'a str) -> pengine_agents::Agent<'a> = <pengine_agents::Agent<'a>>::new; } };
const _: () = { fn pin<'a>(value: pengine_agents::Agent<'a>) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash { value } };

const _: () = { fn pin(value: &pengine_agents::AgentFolders) { match value {
    pengine_agents::AgentFolders { ocf_roots, programs, units, init_scripts, heartbeat, .. } => { let _: Is<Vec<std::path::PathBuf>> = type_of(ocf_roots); let _: Is<Vec<std::path::PathBuf>> = type_of(programs); let _: Is<Vec<std::path::PathBuf>> = type_of(units); let _: Is<Vec<std::path::PathBuf>> = type_of(init_scripts); let _: Is<Vec<std::path::PathBuf>> = type_of(heartbeat); }
} } };
const _: fn(&pengine_agents::AgentFolders, pengine_agents::Agent<'_>) -> std::result::Result<String, pengine_agents::MetadataError> = <pengine_agents::AgentFolders>::metadata;
const _: fn(&pengine_agents::AgentFolders, pengine_agents::Agent<'_>) -> std::result::Result<String, pengine_agents::MetadataError> = <pengine_agents::AgentFolders>::service_summary;
const _: fn() -> pengine_agents::AgentFolders = <pengine_agents::AgentFolders>::of_machine;
const _: fn(&pengine_agents::AgentFolders) -> Vec<String> = <pengine_agents::AgentFolders>::providers;
const _: fn(&pengine_agents::AgentFolders, pengine_agents::Class, Option<&str>) -> Vec<String> = <pengine_agents::AgentFolders>::types;
const _: fn(&pengine_agents::AgentFolders, pengine_agents::Agent<'_>) -> Option<std::path::PathBuf> = <pengine_agents::AgentFolders>::find;
const _: () = { fn pin(value: pengine_agents::AgentFolders) -> impl Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine_agents::Class) { match value {
    pengine_agents::Class::Ocf => { }
    pengine_agents::Class::Stonith => { }
    pengine_agents::Class::Systemd => { }
    pengine_agents::Class::Lsb => { }
    pengine_agents::Class::Service => { }
    pengine_agents::Class::Heartbeat => { }
    _ => {}
} } };
const _: () = { fn pin(value: pengine_agents::Class) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash { value } };

const _: () = { fn pin(value: &pengine_agents::MetadataError) { match value {
    pengine_agents::MetadataError::NotInstalled => { }
    pengine_agents::MetadataError::NoMetadata(f0) => { let _: Is<String> = type_of(f0); }
    pengine_agents::MetadataError::CannotRun(f0) => { let _: Is<String> = type_of(f0); }
    _ => {}
} } };
const _: () = { fn pin(value: pengine_agents::MetadataError) -> impl Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin<'a>(value: pengine_agents::Agent<'a>) -> impl Clone + Copy + Eq + From<&'a pengine::agent::AgentName> + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash { value } };

const _: fn() -> pengine_agents::AgentFolders = <pengine_agents::AgentFolders>::usual;
const _: fn(&pengine_agents::AgentFolders, pengine_agents::Agent<'_>) -> Option<std::path::PathBuf> = <pengine_agents::AgentFolders>::locate;
const _: for<'this> fn(&'this pengine_agents::AgentFolders, &std::path::Path) -> Option<&'this std::path::Path> = <pengine_agents::AgentFolders>::ocf_root_for;

const _: () = { fn pin(value: pengine_agents::Class) -> impl Clone + Copy + Eq + From<pengine::agent::AgentClass> + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash { value } };
