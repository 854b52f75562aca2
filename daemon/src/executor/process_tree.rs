//! The processes of a program: itself and everything that it has started, except what has detached itself.

use std::time::Duration;
use std::{fmt, fs};

use rustix::process::{Pid, Signal, kill_process, kill_process_group, test_kill_process_group};
use serde::{Deserialize, Serialize};
use tokio::time::{Instant, sleep};

use super::process_info::{ProcessInfo, TICK_MS, ticks_since_boot};

/// How often to check whether processes have ended.
const POLL_INTERVAL: Duration = Duration::from_millis(10);
/// How much of a command line is shown, in characters.
const LONGEST: usize = 200;

/// The processes of a program that leads a process group.
#[derive(Debug)]
pub(super) struct ProcessTree {
    leader: i32,
    members: Vec<Process>,
}

/// A process that was still running when its call was ended.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Unfinished {
    pub(super) process: i32,
    /// Its command line.
    pub(super) words: Vec<String>,
    /// How long it had been running.
    pub(super) age: Duration,
}

impl fmt::Display for Unfinished {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let line = self.words.join(" ");
        let shown: String = line.chars().map(|letter| if letter.is_control() { ' ' } else { letter }).take(LONGEST).collect();
        write!(formatter, "{shown} (process {})", self.process)
    }
}

/// A process of the program.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Process {
    process: i32,
    /// A moment at or soon after its start. A process that reuses its number starts later.
    started: u64,
}

impl Process {
    /// The process that has this number now.
    pub(super) fn with_id(id: u32) -> Self {
        let process = id.cast_signed();
        Self { process, started: ProcessInfo::of(process).map_or_else(ticks_since_boot, |info| info.started) }
    }

    /// A child that was just started. It keeps its number until it is waited for, so the kernel need not be asked.
    pub(super) fn new_child(id: u32) -> Self {
        Self { process: id.cast_signed(), started: ticks_since_boot() }
    }

    pub(super) fn id(self) -> i32 {
        self.process
    }

    pub(super) fn started(self) -> u64 {
        self.started
    }

    /// How long ago it started.
    pub(super) fn age(self) -> Duration {
        Duration::from_millis(ticks_since_boot().saturating_sub(self.started) * TICK_MS)
    }

    pub(super) fn lives(self) -> bool {
        ProcessInfo::of(self.process).is_some_and(|info| info.started <= self.started && !info.is_dead)
    }

    /// Whether it or one of its descendants uses the processor or a disk at this moment.
    pub(super) fn is_working(self) -> bool {
        let mut unseen = vec![self.process];
        while let Some(process) = unseen.pop() {
            if ProcessInfo::of(process).is_some_and(|info| info.is_working) {
                return true;
            }
            unseen.extend(ProcessInfo::children(process));
        }
        false
    }

    /// Its command line and its number.
    pub(super) fn description(self) -> Option<Unfinished> {
        let words = ProcessInfo::command_line(self.process);
        (!words.is_empty()).then_some(Unfinished { process: self.process, words, age: self.age() })
    }
}

impl ProcessTree {
    /// The present processes of a program.
    pub(super) fn of(leader: Pid) -> Self {
        let mut tree = Self { leader: leader.as_raw_pid(), members: Vec::new() };
        tree.find_members();
        tree
    }

    /// Describes the running processes, the youngest first: the others usually wait for it.
    pub(super) fn descriptions(&self) -> Vec<Unfinished> {
        let mut members = self.members.clone();
        members.sort_by_key(|member| std::cmp::Reverse((member.started, member.process)));
        members.into_iter().filter(|member| member.lives()).filter_map(Process::description).collect()
    }

    /// Asks all processes to end, and kills those that are left after some time.
    pub(super) async fn end(mut self, grace: Duration) {
        self.signal(Signal::TERM);
        let over = Instant::now() + grace;
        while Instant::now() < over && self.lives() {
            sleep(POLL_INTERVAL).await;
        }
        // More may have started since, even from a process that has ended.
        self.find_members();
        // The members are unknown if /proc can't be read, for example for lack of file descriptors.
        let has_group = Pid::from_raw(self.leader).is_some_and(|leader| test_kill_process_group(leader).is_ok());
        if has_group || !self.members.is_empty() {
            self.signal(Signal::KILL);
        }
    }

    fn lives(&self) -> bool {
        self.members.iter().any(|member| member.lives())
    }

    fn signal(&self, signal: Signal) {
        // A signal fails if the process has ended, which is fine.
        let _ = Pid::from_raw(self.leader).map(|leader| kill_process_group(leader, signal));
        let is_elsewhere = |member: &&Process| ProcessInfo::of(member.process).is_some_and(|info| info.group != self.leader);
        for member in self.members.iter().filter(|member| member.lives()).filter(is_elsewhere) {
            let _ = Pid::from_raw(member.process).map(|process| kill_process(process, signal));
        }
    }

    /// Adds all processes in the leader's group, and the children of known processes.
    fn find_members(&mut self) {
        let entries = fs::read_dir("/proc").into_iter().flatten();
        let processes = entries.filter_map(|entry| entry.ok()?.file_name().to_str()?.parse::<i32>().ok());
        let mut others: Vec<(i32, ProcessInfo)> =
            processes.filter_map(|process| Some((process, ProcessInfo::of(process)?))).collect();
        self.members.retain(|member| member.lives());
        loop {
            let belongs = |(process, info): &mut (i32, ProcessInfo)| {
                let is_known = |number| self.members.iter().any(|member| member.process == number);
                info.group == self.leader || is_known(info.parent) || is_known(*process)
            };
            let found: Vec<_> = others.extract_if(.., belongs).collect();
            if found.is_empty() {
                return;
            }
            for (process, ProcessInfo { started, .. }) in found {
                let member = Process { process, started };
                if !self.members.contains(&member) {
                    self.members.push(member);
                }
            }
        }
    }
}
