//! Runs an agent through a [keeper](super::keeper), or waits for one that a crashed daemon has run that way (NODE-54).

use std::path::Path;
use std::process::Stdio;
use std::time::Duration;
use std::{fs, io};

use rustix::process::Pid;
use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::net::UnixStream;
use tokio::process::Child;
use tokio::time::timeout;

use super::call_limits::CallLimits;
use super::call_record::{self, CallRecord};
use super::keeper::{self, End, Note, Order};
use super::launch;
use super::process::{LAST_WAIT, MAX_KEPT, Output, Program, ProgramResult, Streams};
use super::process_tree::{Process, ProcessTree};
use crate::core::CallEnd;

/// How often to check whether an agent has ended that is no child of this daemon.
const POLL_INTERVAL: Duration = Duration::from_millis(20);
/// Why an operation counts as failed.
pub(super) const LOST_RESULT: &str = "its result was lost in a crash of pengined, so it counts as failed";

/// What a keeper has noted so far.
#[derive(Debug, Default)]
pub(super) struct Notes {
    keeper: Option<Process>,
    agent: Option<Process>,
    end: Option<End>,
}

impl Notes {
    /// There are none if the file can't be read.
    pub(super) fn read(record: &Path) -> Self {
        let mut notes = Self::default();
        fs::read_to_string(record).unwrap_or_default().lines().for_each(|line| notes.add(line));
        notes
    }

    fn add(&mut self, line: &str) {
        match serde_json::from_str(line) {
            Ok(Note::Keeper(keeper)) => self.keeper = Some(keeper),
            Ok(Note::Agent(agent)) => self.agent = Some(agent),
            Ok(Note::End(end)) => self.end = Some(end),
            // The keeper may still be writing a line.
            Ok(Note::Unkept) | Err(_) => {}
        }
    }

    pub(super) fn has_succeeded(&self) -> bool {
        matches!(self.end, Some(End::Exited { status: 0, .. }))
    }

    fn is_running(&self) -> bool {
        self.end.is_none() && [self.keeper, self.agent].into_iter().flatten().any(Process::lives)
    }
}

/// Runs a program whose input is empty. If the keeper can't be started, the program runs without it.
pub(super) async fn run(program: &Program, keeper: &Path, record: &Path, limits: &CallLimits) -> ProgramResult {
    debug_assert!(program.input.is_empty(), "a keeper passes no input on");
    let Ok((mut child, socket)) = start(keeper) else { return run_unkept(program, record, limits).await };
    let mut call_record = program.environment.get(call_record::VARIABLE).map(Path::new).map(CallRecord::create);
    let mut streams = Streams::of(&mut child, MAX_KEPT);
    let mut notes = Notes::default();
    let order = Order {
        program: program.path.clone().into(),
        arguments: program.arguments.clone(),
        environment: program.environment.clone(),
        record: record.into(),
    };
    let mut socket = BufReader::new(socket);
    let listen = async {
        socket.write_all(format!("{}\n", serde_json::json!(order)).as_bytes()).await?;
        let mut lines = (&mut socket).lines();
        while let Some(line) = lines.next_line().await? {
            notes.add(&line);
            if let Some((call_record, agent)) = call_record.as_mut().zip(notes.agent) {
                call_record.set_process(agent.id().cast_unsigned());
            }
        }
        io::Result::Ok(())
    };
    let limit = streams.keep_until(async {
        tokio::select! {
            biased;
            _ = listen => None,
            end = limits.reached() => Some(end),
        }
    });
    let limit = limit.await;
    // A daemon that was frozen sees its timer expire before it hears of the end.
    if limit.is_some() && notes.end.is_none() {
        notes.end = Notes::read(record).end;
    }
    if let Some(end) = limit.filter(|_| notes.end.is_none()) {
        let leader = notes.agent.map(Process::id).or(child.id().map(u32::cast_signed));
        let ending = async { tokio::join!(end_agent(program, leader, end), timeout(program.grace + LAST_WAIT, child.wait())).0 };
        let result = streams.keep_until(ending).await;
        return result.with_output(streams.drain().await);
    }
    // Its end of the socket is closed, so it has ended.
    let _ = child.wait().await;
    if notes.keeper.is_none() && notes.end.is_none() {
        drop(call_record);
        return run_unkept(program, record, limits).await;
    }
    let result = match notes.end {
        Some(end) => result_of(program, end),
        None => streams.keep_until(follow(program, record, limits)).await,
    };
    result.with_output(streams.drain().await)
}

/// Runs a program whose result a crash would lose.
pub(super) async fn run_unkept(program: &Program, record: &Path, limits: &CallLimits) -> ProgramResult {
    note_unkept(record);
    program.run(limits).await
}

/// How long the call of an earlier daemon has run so far, or until its end.
pub(super) fn time_spent(record: &Path) -> Duration {
    let notes = Notes::read(record);
    let since_end = notes.end.and_then(|_| fs::metadata(record).and_then(|file| file.modified()).ok()?.elapsed().ok());
    notes.keeper.map_or(Duration::ZERO, Process::age).saturating_sub(since_end.unwrap_or_default())
}

/// Records that an operation begins without a keeper.
pub(super) fn note_unkept(record: &Path) {
    // A call must not fail for want of a record.
    let _ = fs::write(record, format!("{}\n", serde_json::json!(Note::Unkept)));
}

fn start(keeper: &Path) -> io::Result<(Child, UnixStream)> {
    let (mut command, socket) = launch::own_program(keeper, keeper::ARGUMENT)?;
    Ok((launch::spawn(command.stdout(Stdio::piped()).stderr(Stdio::piped()))?, socket))
}

/// Waits for the end of an agent that was started before, or ends it when the rest of its time is over.
pub(super) async fn resume(program: &Program, record: &Path, time: Duration, limits: &CallLimits) -> ProgramResult {
    let spent = Notes::read(record).keeper.map_or(Duration::ZERO, Process::age);
    follow(program, record, &limits.with_time(time.saturating_sub(spent))).await
}

async fn follow(program: &Program, record: &Path, limits: &CallLimits) -> ProgramResult {
    loop {
        let notes = Notes::read(record);
        if !notes.is_running() {
            // The keeper may have written its last note in between.
            let end = notes.end.or_else(|| Notes::read(record).end);
            return end.map_or_else(|| ProgramResult::Refused(LOST_RESULT.to_owned()), |end| result_of(program, end));
        }
        if let Ok(end) = timeout(POLL_INTERVAL, limits.reached()).await {
            let leader = [notes.agent, notes.keeper].into_iter().flatten().find(|process| process.lives());
            return end_agent(program, leader.map(Process::id), end).await;
        }
    }
}

async fn end_agent(program: &Program, leader: Option<i32>, end: CallEnd) -> ProgramResult {
    let Some(tree) = leader.and_then(Pid::from_raw).map(ProcessTree::of) else {
        return ProgramResult::Ended(end, Output::default(), Vec::new());
    };
    let unfinished = tree.descriptions();
    tree.end(program.grace).await;
    ProgramResult::Ended(end, Output::default(), unfinished)
}

fn result_of(program: &Program, end: End) -> ProgramResult {
    match end {
        End::NotStarted(error) => program.not_started(&io::Error::from_raw_os_error(error)),
        End::Exited { status, stdout, stderr } => ProgramResult::Exited(status, Output { stdout, stderr }),
        End::Killed { signal } => ProgramResult::Killed(signal, Output::default()),
    }
}
