//! Finds the processes of a service, and the logs that they write.

use std::collections::{BTreeSet, HashMap};
use std::fs;
use std::path::PathBuf;

use rustix::fs::OFlags;

use super::super::environment::INSTANCE;
use super::super::process_info::{ProcessInfo, Variables};
use super::super::service_files::Party;
use super::watch::Subject;

/// How many open files of a process are looked at.
const MOST_FILES: usize = 512;
/// How long a chain of parents may be.
const DEEPEST: usize = 64;

#[derive(Debug, Clone, Copy)]
pub(super) struct ServiceProcess {
    pub id: i32,
    /// When it started, in clock ticks.
    pub started: u64,
    /// The daemon is among its ancestors, so it has not detached itself from the agent.
    pub is_of_agent: bool,
}

/// The numbers of all processes. None can be found if `/proc` can't be read.
pub(super) fn all() -> impl Iterator<Item = i32> {
    fs::read_dir("/proc").into_iter().flatten().filter_map(|entry| entry.ok()?.file_name().to_str()?.parse().ok())
}

pub(super) fn exists(process: i32) -> bool {
    ProcessInfo::of(process).is_some_and(|info| !info.is_dead)
}

/// The number that the newest process has got.
pub(super) fn last_number() -> Option<i32> {
    fs::read_to_string("/proc/loadavg").ok()?.split_whitespace().last()?.parse().ok()
}

/// The systemd unit that a process runs in.
pub(super) fn unit_of(process: i32) -> Option<String> {
    let groups = fs::read_to_string(format!("/proc/{process}/cgroup")).ok()?;
    let mut parts = groups.lines().flat_map(|line| line.rsplit('/'));
    parts.find(|part| part.ends_with(".service") || part.ends_with(".scope")).map(str::to_owned)
}

/// The processes of a resource: those of its unit, or else the known ones, the new ones with its name in their environment, and their
/// descendants. Many servers overwrite their environment, so a new one in the daemon's own unit counts if it names no other resource.
pub(super) fn find(subject: &Subject, known: &BTreeSet<i32>, since_ticks: u64) -> Vec<ServiceProcess> {
    let infos: HashMap<i32, ProcessInfo> =
        all().filter_map(|id| Some((id, ProcessInfo::of(id).filter(|info| !info.is_dead)?))).collect();
    let daemon = std::process::id().cast_signed();
    let own_unit = unit_of(daemon);
    let ancestry = |id: i32| std::iter::successors(Some(id), |id| Some(infos.get(id)?.parent)).take(DEEPEST);
    let is_root = |id: i32, info: &ProcessInfo| match &subject.unit {
        Some(unit) => unit_of(id).as_ref() == Some(unit),
        None if known.contains(&id) => true,
        None if info.started < since_ticks => false,
        None => match Variables::of(id).get(INSTANCE) {
            Some(resource) => resource == subject.resource,
            None => info.parent == 1 && own_unit.is_some() && unit_of(id) == own_unit,
        },
    };
    let roots: BTreeSet<i32> = infos.iter().filter(|&(&id, info)| id != daemon && is_root(id, info)).map(|(&id, _)| id).collect();
    let found = infos.iter().filter(|&(&id, _)| ancestry(id).any(|ancestor| roots.contains(&ancestor)));
    let process = |(&id, info): (&i32, &ProcessInfo)| ServiceProcess {
        id,
        started: info.started,
        is_of_agent: ancestry(id).any(|id| id == daemon),
    };
    let mut found: Vec<ServiceProcess> = found.map(process).collect();
    found.sort_by_key(|process| (process.started, process.id));
    found
}

/// What the descriptors of a process lead to, each with its number. Reading a link doesn't touch the file.
pub(super) fn open_files(process: i32) -> impl Iterator<Item = (u32, PathBuf)> {
    let entries = fs::read_dir(format!("/proc/{process}/fd")).into_iter().flatten().flatten();
    entries
        .take(MOST_FILES)
        .filter_map(|entry| Some((entry.file_name().to_str()?.parse().ok()?, fs::read_link(entry.path()).ok()?)))
}

/// The files that a process only appends to, or has as its output, each with the party that has chosen it. A database opens its data
/// in other ways.
pub(super) fn open_logs(process: i32) -> impl Iterator<Item = (PathBuf, Party)> {
    let flags_of = move |number: u32| {
        let info = fs::read_to_string(format!("/proc/{process}/fdinfo/{number}")).ok()?;
        let flags = u32::from_str_radix(info.lines().find_map(|line| line.strip_prefix("flags:"))?.trim(), 8).ok()?;
        Some(OFlags::from_bits_retain(flags))
    };
    let is_log = move |(number, path): &(u32, PathBuf)| {
        let is_output = matches!(number, 1 | 2);
        let is_named_so =
            path.starts_with("/var/log") || path.extension().is_some_and(|suffix| suffix == "log" || suffix == "err");
        // Anybody can get a mere handle of a file, and pass it to a program that becomes root.
        let is_written =
            |flags: OFlags| flags.intersects(OFlags::WRONLY | OFlags::RDWR) && (is_output || flags.contains(OFlags::APPEND));
        path.is_absolute() && !path.starts_with("/dev") && (is_output || is_named_so) && flags_of(*number).is_some_and(is_written)
    };
    let logs: Vec<PathBuf> = open_files(process).filter(is_log).map(|(_, path)| path).collect();
    // This comes last, because a process that gives up root may open other files afterwards.
    let chooser = ProcessInfo::user(process).map_or(Party::Anybody, Party::User);
    logs.into_iter().map(move |path| (path, chooser))
}
