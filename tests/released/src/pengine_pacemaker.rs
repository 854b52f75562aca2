//! Uses each public item of the released `pengine_pacemaker`. `generate.py` writes this file.

use crate::{Is, type_of};

const _: () = { fn pin(value: &pengine_pacemaker::CrmSimulate) { match value {
    pengine_pacemaker::CrmSimulate { .. } => { }
} } };
const _: fn() -> Option<pengine_pacemaker::CrmSimulate> = <pengine_pacemaker::CrmSimulate>::find;
const _: fn(std::path::PathBuf) -> pengine_pacemaker::CrmSimulate = <pengine_pacemaker::CrmSimulate>::at;
const _: fn(&pengine_pacemaker::CrmSimulate) -> std::result::Result<String, pengine_pacemaker::CrmSimulateError> = <pengine_pacemaker::CrmSimulate>::version;
const _: fn(&pengine_pacemaker::CrmSimulate, &std::path::Path, std::time::Duration) -> std::result::Result<String, pengine_pacemaker::CrmSimulateError> = <pengine_pacemaker::CrmSimulate>::graph;
const _: fn(&pengine_pacemaker::CrmSimulate, &std::path::Path, std::time::Duration) -> std::result::Result<String, pengine_pacemaker::CrmSimulateError> = <pengine_pacemaker::CrmSimulate>::graph_of_complete_cib;
const _: () = { fn pin(value: pengine_pacemaker::CrmSimulate) -> impl Clone + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine_pacemaker::CrmSimulateError) { match value {
    pengine_pacemaker::CrmSimulateError::Run(f0) => { let _: Is<std::io::Error> = type_of(f0); }
    pengine_pacemaker::CrmSimulateError::Failed(f0) => { let _: Is<String> = type_of(f0); }
} } };
const _: () = { fn pin(value: pengine_pacemaker::CrmSimulateError) -> impl From<std::io::Error> + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin() { let _: Is<&str> = type_of(&pengine_pacemaker::DAEMON_INPUTS); } };

const _: () = { fn pin(value: &pengine_pacemaker::LiveCibError) { match value {
    pengine_pacemaker::LiveCibError::NotInstalled => { }
    pengine_pacemaker::LiveCibError::Run(f0) => { let _: Is<std::io::Error> = type_of(f0); }
    pengine_pacemaker::LiveCibError::Refused(f0) => { let _: Is<String> = type_of(f0); }
} } };
const _: () = { fn pin(value: pengine_pacemaker::LiveCibError) -> impl From<std::io::Error> + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin() { let _: Is<&str> = type_of(&pengine_pacemaker::SAVED_INPUTS); } };

const _: () = { fn pin(value: &pengine_pacemaker::SavedInput) { match value {
    pengine_pacemaker::SavedInput { path, series, number } => { let _: Is<std::path::PathBuf> = type_of(path); let _: Is<pengine_pacemaker::Series> = type_of(series); let _: Is<u64> = type_of(number); }
} } };
const _: fn(&std::path::Path) -> Option<pengine_pacemaker::SavedInput> = <pengine_pacemaker::SavedInput>::of;
const _: fn(&pengine_pacemaker::SavedInput) -> Option<std::time::SystemTime> = <pengine_pacemaker::SavedInput>::modified;
const _: () = { fn pin(value: pengine_pacemaker::SavedInput) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine_pacemaker::Series) { match value {
    pengine_pacemaker::Series::Input => { }
    pengine_pacemaker::Series::Warning => { }
    pengine_pacemaker::Series::Error => { }
} } };
const _: () = { fn pin() { let _: Is<[pengine_pacemaker::Series; 3]> = type_of(&<pengine_pacemaker::Series>::ALL); } };
const _: fn(pengine_pacemaker::Series) -> &'static str = <pengine_pacemaker::Series>::name;
const _: fn(pengine_pacemaker::Series) -> &'static str = <pengine_pacemaker::Series>::option;
const _: () = { fn pin(value: pengine_pacemaker::Series) -> impl Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::hash::Hash { value } };

const _: () = { fn pin(value: &pengine_pacemaker::UnreadableFolder) { match value {
    pengine_pacemaker::UnreadableFolder { folder, error, .. } => { let _: Is<std::path::PathBuf> = type_of(folder); let _: Is<std::io::Error> = type_of(error); }
} } };
const _: () = { fn pin(value: pengine_pacemaker::UnreadableFolder) -> impl Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };

const _: fn(&str) -> Option<std::path::PathBuf> = pengine_pacemaker::find_program;

const _: fn() -> std::result::Result<String, pengine_pacemaker::LiveCibError> = pengine_pacemaker::live_cib;

const _: fn(&[std::path::PathBuf]) -> std::result::Result<Vec<pengine_pacemaker::SavedInput>, pengine_pacemaker::UnreadableFolder> = pengine_pacemaker::newest_inputs;

const _: fn(&mut std::process::Command, std::time::Duration) -> std::io::Result<std::process::Output> = pengine_pacemaker::output;

const _: fn(&std::path::Path) -> std::io::Result<Vec<pengine_pacemaker::SavedInput>> = pengine_pacemaker::saved_inputs;

const _: fn(&pengine_pacemaker::CrmSimulate, String, std::time::Duration) -> std::result::Result<String, pengine_pacemaker::CrmSimulateError> = <pengine_pacemaker::CrmSimulate>::graph_of_text;

const _: fn(&pengine_pacemaker::SavedInput) -> String = <pengine_pacemaker::SavedInput>::short_name;
const _: () = { fn pin(value: pengine_host::pacemaker::FoundInput) -> impl From<pengine_pacemaker::SavedInput> { value } };
