//! Uses each public item of the released `pengine_monitor`. `generate.py` writes this file.

use crate::{Is, type_of};

const _: () = { fn pin<Any>() where Any: pengine_monitor::Monitor { let _: for<'this> fn(&'this Any) -> pengine_monitor::Way<'this> = <Any as pengine_monitor::Monitor>::way; } };
const _: () = { fn pin<Any>() where Any: pengine_monitor::Monitor { let _: fn(&Any, &[std::ffi::OsString]) -> std::result::Result<Any::View, String> = <Any as pengine_monitor::Monitor>::view; } };
const _: () = { fn pin<Any>() where Any: pengine_monitor::Monitor { let _: fn(&Any::View, String, i64) -> std::result::Result<String, String> = <Any as pengine_monitor::Monitor>::text; } };
const _: () = { fn pin<Any>() where Any: pengine_monitor::Monitor { let _: fn(&Any::View, &str) -> String = <Any as pengine_monitor::Monitor>::notice; } };
const _: () = { fn pin<Any>() where Any: pengine_monitor::Monitor { let _: fn(&Any::View) -> bool = <Any as pengine_monitor::Monitor>::is_for_programs; } };
const _: () = { struct Own<Any>(Any); impl<Any> pengine_monitor::Monitor for Own<Any> where Self: clap::Parser { type View = (); fn way(self: &Self) -> pengine_monitor::Way<'_> { loop {} } fn view(self: &Self, _: &[std::ffi::OsString]) -> std::result::Result<Self::View, String> { loop {} } fn text(_: &Self::View, _: String, _: i64) -> std::result::Result<String, String> { loop {} } fn notice(_: &Self::View, _: &str) -> String { loop {} } fn is_for_programs(_: &Self::View) -> bool { loop {} } } };

const _: () = { fn pin(value: &pengine_monitor::MonitorError) { match value {
    pengine_monitor::MonitorError::Daemon(f0) => { let _: Is<pengine_control::ClientError> = type_of(f0); }
    pengine_monitor::MonitorError::File { path, error } => { let _: Is<std::path::PathBuf> = type_of(path); let _: Is<pengine_files::ReadError> = type_of(error); }
    pengine_monitor::MonitorError::Cib(f0) => { let _: Is<String> = type_of(f0); }
    pengine_monitor::MonitorError::Usage(f0) => { let _: Is<String> = type_of(f0); }
    pengine_monitor::MonitorError::System { what, error } => { let _: Is<String> = type_of(what); let _: Is<std::io::Error> = type_of(error); }
} } };
const _: fn(&pengine_monitor::MonitorError) -> u8 = <pengine_monitor::MonitorError>::exit_status;
const _: () = { fn pin(value: pengine_monitor::MonitorError) -> impl From<pengine_control::ClientError> + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin<'a>(value: &pengine_monitor::Repetition<'a>) { match value {
    pengine_monitor::Repetition::Never => { }
    pengine_monitor::Repetition::OnTerminal => { }
    pengine_monitor::Repetition::InBackground(f0) => { let _: Is<Option<&'a std::path::Path>> = type_of(f0); }
    pengine_monitor::Repetition::Always => { }
} } };
const _: () = { fn pin<'a>(value: pengine_monitor::Repetition<'a>) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine_monitor::Source) { match value {
    pengine_monitor::Source { socket, file } => { let _: Is<std::path::PathBuf> = type_of(socket); let _: Is<Option<std::path::PathBuf>> = type_of(file); }
} } };
const _: () = { fn pin(value: pengine_monitor::Source) -> impl Clone + Default + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin<'a>(value: &pengine_monitor::Way<'a>) { match value {
    pengine_monitor::Way { output, interval, repetition } => { let _: Is<Option<&'a std::path::Path>> = type_of(output); let _: Is<std::time::Duration> = type_of(interval); let _: Is<pengine_monitor::Repetition<'a>> = type_of(repetition); }
} } };
const _: () = { fn pin<'a>(value: pengine_monitor::Way<'a>) -> impl Clone + Copy + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin<M>(a0: &[std::ffi::OsString], a1: &pengine_monitor::Source) -> (u8, String, String) where M: pengine_monitor::Monitor { pengine_monitor::answer::<M>(a0, a1) } };

const _: () = { fn pin<M>(a0: &M, a1: &[std::ffi::OsString], a2: &pengine_monitor::MonitorError) -> String where M: pengine_monitor::Monitor { pengine_monitor::refusal::<M>(a0, a1, a2) } };

const _: () = { fn pin<M>(a0: &M, a1: &[std::ffi::OsString], a2: &pengine_monitor::Source) -> std::result::Result<String, pengine_monitor::MonitorError> where M: pengine_monitor::Monitor { pengine_monitor::run::<M>(a0, a1, a2) } };

const _: fn(&str) -> String = pengine_monitor::screen;
use pengine_monitor::Monitor as _;
use pengine_monitor::answer as _;
use pengine_monitor::refusal as _;
use pengine_monitor::run as _;
