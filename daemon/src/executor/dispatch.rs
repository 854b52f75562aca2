//! Decides who carries out a call: the runner, an earlier runner that has begun it, systemd, or the daemon itself.

use std::io;
use std::path::PathBuf;
use std::time::Duration;

use pengine_controller::core::{AgentCall, AgentClass};
use pengine_node::Input;

use super::Context;
use super::call_limits::CallLimits;
use super::call_record::{self, Note, Record, RecordFile};
use super::earlier_calls::{self, LOST_RESULT};
use super::job::Job;
use super::memo_store::Caller;
use super::outcome::{CallOutcome, ocf_status};
use super::process::{Program, ProgramResult};
use super::runner::NotDone;
use super::service_pipes::Origin;
use super::streams::MAX_KEPT;

/// How much of a fence device's list is kept. Only a program that has gone wrong writes more.
const MAX_LIST: usize = 64 * 1024 * 1024;
/// After so many runners have failed to do a job, the daemon does it.
const RUNNERS: usize = 2;

impl Context {
    /// The record of a call that the memo has from this daemon, or from an earlier one.
    fn record_of(&self, call: &AgentCall, caller: Caller) -> Option<PathBuf> {
        self.memos.as_ref()?.record(call.id, caller)
    }

    pub(super) fn is_resumed(&self, call: &AgentCall) -> bool {
        self.record_of(call, Caller::Earlier).is_some()
    }

    /// How long a call has run under earlier daemons, as far as its record tells.
    pub(super) fn time_spent(&self, call: &AgentCall) -> Duration {
        self.record_of(call, Caller::Earlier)
            .and_then(|path| Record::read(&path).ok())
            .map_or(Duration::ZERO, |record| record.time_spent())
    }

    /// Runs an agent, or waits for the one that an earlier daemon has had started for this call.
    pub(super) async fn run_program(&self, call: &AgentCall, program: Program, limits: &CallLimits) -> ProgramResult {
        let result = match self.record_of(call, Caller::Earlier) {
            Some(record) => {
                earlier_calls::result_of(&record, Duration::from_millis(call.timeout_ms.into()), program.grace, limits).await
            }
            None => self.run_job(call, self.job(call, program, limits), limits).await.map(Some),
        };
        match result {
            Ok(result) => result.unwrap_or_else(|| ProgramResult::Refused(LOST_RESULT.to_owned())),
            Err(error) => ProgramResult::Refused(format!("{LOST_RESULT}: {error}")),
        }
    }

    fn job(&self, call: &AgentCall, mut program: Program, limits: &CallLimits) -> Job {
        let lasting = self.record_of(call, Caller::This);
        let origin = Origin { resource: call.resource.clone(), action: call.action.clone(), is_lasting: lasting.is_some() };
        let record = lasting.unwrap_or_else(|| call_record::new_path(&self.records));
        program.environment.insert(call_record::VARIABLE.to_owned(), record.into());
        let is_check = match call.action.as_str() {
            "monitor" | "status" | "list" | "validate-all" => true,
            "start" => call.agent.class == AgentClass::Stonith,
            _ => false,
        };
        Job {
            program,
            needs_record: origin.is_lasting,
            origin,
            time: limits.rest(),
            most_output: if call.action == "list" { MAX_LIST } else { MAX_KEPT },
            is_check,
        }
    }

    async fn run_job(&self, call: &AgentCall, mut job: Job, of_call: &CallLimits) -> io::Result<ProgramResult> {
        let mut failed_runners = 0;
        while let Some(runner) = self.runner.as_ref().filter(|_| failed_runners < RUNNERS) {
            let limits = self.limits_of(&job, of_call);
            let result = self.attend(call, &job, &limits, runner.run(&job, &limits)).await?;
            of_call.extend_like(&limits);
            match result {
                Ok(result) => return Ok(result),
                Err(NotDone::Unrecorded(reason)) if job.needs_record => self.record_elsewhere(call, &mut job, reason),
                Err(_) => failed_runners += 1,
            }
        }
        let (record, limits) = (self.if_recorded(job.begin(), job.origin.is_lasting), self.limits_of(&job, of_call));
        let result = self.attend(call, &job, &limits, Box::pin(job.run(record, &limits))).await;
        of_call.extend_like(&limits);
        Ok(result)
    }

    fn limits_of(&self, job: &Job, of_call: &CallLimits) -> CallLimits {
        of_call.with_time(job.time).with_extra(self.inbox.tool_waits().follow(job.record()))
    }

    /// Waits for a run of an agent. Meanwhile it frees the place of an idle agent, and tells the node when the agent gets more time.
    async fn attend<T>(&self, call: &AgentCall, job: &Job, limits: &CallLimits, run: impl Future<Output = T>) -> T {
        let tell_node = async {
            let mut extra = limits.extra.clone();
            while extra.changed().await.is_ok() {
                self.inbox.send(Input::CallExtended(call.id, limits.rest().as_millis().try_into().unwrap_or(u32::MAX))).await;
            }
            std::future::pending().await
        };
        tokio::select! {
            biased;
            result = run => result,
            never = limits.place.release_when_idle(job.record()) => never,
            never = tell_node => never,
        }
    }

    /// Gives a job a record in the spare folder, or lets it do without one if that has failed, too.
    fn record_elsewhere(&self, call: &AgentCall, job: &mut Job, reason: String) {
        match self.memos.as_ref().map(|memos| memos.move_record(call.id)) {
            Some(Ok(spare)) if spare != job.record() => {
                job.program.environment.insert(call_record::VARIABLE.to_owned(), spare.into());
            }
            _ => {
                self.memos.iter().for_each(|memos| memos.discard(&io::Error::other(reason.as_str())));
                job.needs_record = false;
            }
        }
    }

    /// A call must not fail for want of a record. But with its memo, the next daemon would take the call for one that never began.
    fn if_recorded(&self, record: io::Result<RecordFile>, is_lasting: bool) -> Option<RecordFile> {
        record.inspect_err(|error| self.memos.iter().filter(|_| is_lasting).for_each(|memos| memos.discard(error))).ok()
    }

    /// Runs a call for a systemd unit. The job of an earlier daemon goes on in systemd, and the unit's state tells its result.
    pub(super) async fn run_unit(&self, call: &AgentCall, limits: &CallLimits) -> CallOutcome {
        if let Some((record, memos)) = self.record_of(call, Caller::This).zip(self.memos.as_ref()) {
            let create = |path: PathBuf| RecordFile::create(&path, &Note::InUnit);
            self.if_recorded(create(record).or_else(|_| memos.move_record(call.id).and_then(create)), true);
        }
        let is_resumed = self.is_resumed(call);
        match call.action.as_str() {
            // A second start could come after the cluster has started the service elsewhere.
            "start" if is_resumed => {
                let found = self.systemd.run(&AgentCall { action: "monitor".to_owned(), ..call.clone() }, limits).await;
                match found.exit_status {
                    ocf_status::NOT_RUNNING => CallOutcome { exit_status: ocf_status::FAILED, ..found },
                    _ => found,
                }
            }
            "reload" if is_resumed => CallOutcome::error(LOST_RESULT),
            _ => self.systemd.run(call, limits).await,
        }
    }
}
