//! Uses each public item of the released `pengine_console`. `generate.py` writes this file.

use crate::{Is, type_of};

use pengine_console::overview as _;

const _: () = { fn pin(value: &pengine_console::overview::Board) { match value {
    pengine_console::overview::Board { nodes, services } => { let _: Is<Vec<pengine_console::overview::Column>> = type_of(nodes); let _: Is<Vec<pengine_console::overview::Service>> = type_of(services); }
} } };
const _: fn(&pengine_control::ClusterStatus, &pengine_console::overview::Outline) -> pengine_console::overview::Board = <pengine_console::overview::Board>::of;
const _: fn(&pengine_console::overview::Board, &pengine_console::overview::Board) -> bool = <pengine_console::overview::Board>::has_layout_of;
const _: () = { fn pin(value: pengine_console::overview::Board) -> impl Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine_console::overview::Changes) { match value {
    pengine_console::overview::Changes { .. } => { }
} } };
const _: fn(&pengine_console::overview::Board, &pengine_console::overview::Board) -> pengine_console::overview::Changes = <pengine_console::overview::Changes>::between;
const _: fn(&pengine_console::overview::Changes) -> bool = <pengine_console::overview::Changes>::is_empty;
const _: () = { fn pin(value: pengine_console::overview::Changes) -> impl Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine_console::overview::Column) { match value {
    pengine_console::overview::Column { name, condition, is_coordinator, active } => { let _: Is<String> = type_of(name); let _: Is<pengine_console::overview::Condition> = type_of(condition); let _: Is<bool> = type_of(is_coordinator); let _: Is<usize> = type_of(active); }
} } };
const _: () = { fn pin(value: pengine_console::overview::Column) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine_console::overview::Condition) { match value {
    pengine_console::overview::Condition::Online => { }
    pengine_console::overview::Condition::Standby => { }
    pengine_console::overview::Condition::Maintenance => { }
    pengine_console::overview::Condition::Offline => { }
    pengine_console::overview::Condition::Unclean => { }
} } };
const _: fn(pengine_console::overview::Condition) -> &'static str = <pengine_console::overview::Condition>::as_str;
const _: () = { fn pin(value: pengine_console::overview::Condition) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine_console::overview::Outline) { match value {
    pengine_console::overview::Outline { .. } => { }
} } };
const _: fn(&str, pengine_control::Version) -> pengine_console::overview::Outline = <pengine_console::overview::Outline>::read;
const _: fn(&pengine::Cib, pengine_control::Version) -> pengine_console::overview::Outline = <pengine_console::overview::Outline>::of;
const _: fn(&pengine_console::overview::Outline, pengine_control::Version) -> bool = <pengine_console::overview::Outline>::is_of;
const _: for<'this> fn(&'this pengine_console::overview::Outline, &str) -> Option<&'this str> = <pengine_console::overview::Outline>::collective;
const _: () = { fn pin(value: pengine_console::overview::Outline) -> impl Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine_console::overview::Place) { match value {
    pengine_console::overview::Place { state, pending } => { let _: Is<pengine_console::overview::ServiceState> = type_of(state); let _: Is<Option<String>> = type_of(pending); }
} } };
const _: () = { fn pin(value: pengine_console::overview::Place) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine_console::overview::Service) { match value {
    pengine_console::overview::Service { id, collective, places, is_unmanaged, pending, has_failed } => { let _: Is<String> = type_of(id); let _: Is<Option<String>> = type_of(collective); let _: Is<Vec<(usize, pengine_console::overview::Place)>> = type_of(places); let _: Is<bool> = type_of(is_unmanaged); let _: Is<Option<String>> = type_of(pending); let _: Is<bool> = type_of(has_failed); }
} } };
const _: fn(&pengine_console::overview::Service) -> &'static str = <pengine_console::overview::Service>::summary;
const _: () = { fn pin(value: pengine_console::overview::Service) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine_console::overview::ServiceState) { match value {
    pengine_console::overview::ServiceState::Started => { }
    pengine_console::overview::ServiceState::Unpromoted => { }
    pengine_console::overview::ServiceState::Promoted => { }
    pengine_console::overview::ServiceState::Failed => { }
    pengine_console::overview::ServiceState::Blocked => { }
} } };
const _: fn(pengine_console::overview::ServiceState) -> &'static str = <pengine_console::overview::ServiceState>::as_str;
const _: () = { fn pin(value: pengine_console::overview::ServiceState) -> impl Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug { value } };

const _: fn(&pengine::Cib) -> (pengine_control::ClusterStatus, pengine_control::Health) = pengine_console::overview::state;

const _: fn(&pengine_console::overview::Board) -> maud::Markup = pengine_console::overview::table;

const _: () = { fn pin(a0: impl Iterator<Item = std::ffi::OsString>) -> std::process::ExitCode { pengine_console::run(a0) } };
