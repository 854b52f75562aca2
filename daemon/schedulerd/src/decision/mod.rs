//! The process that decides one request. It may crash, hang or fill its memory: the service is another process (`service/planner.rs`).

mod answer;
mod decide;
mod job;
mod saved_input;
mod trouble;

use std::io::{self, BufRead as _, Read as _, Write};
use std::path::Path;

use pengine::Severity;
use pengine_host::ipc::flag;
use pengine_host::pacemaker::Series;
use pengine_host::time_zone::local_zone;
use rustix::process::{Resource, Rlimit, nice, setrlimit};

use self::answer::Answer;
use self::decide::{Decision, Undecided, by_engine, by_original};
pub use self::job::{Decider, Job, Outcome, SavedInput};
use self::saved_input::{Input, Saving};
use crate::arguments::ServiceOptions;
use crate::envelope::{Envelope, cib};
use crate::log::{Level, log};
use crate::record::now;

/// A cluster with one resource to start.
const TINY_CLUSTER: &str = include_str!("tiny_cluster.xml");

/// Why this program can't decide.
#[derive(Debug, thiserror::Error)]
pub enum SelfTestError {
    /// It has no plan.
    #[error("can't plan for a tiny cluster: {0}")]
    Undecided(#[from] Undecided),
    /// The plan is wrong.
    #[error("the plan for a tiny cluster is wrong")]
    WrongPlan,
}

/// Plans for a tiny cluster.
pub fn self_test() -> Result<(), SelfTestError> {
    let decision = by_engine(TINY_CLUSTER, now(), &local_zone(), 1)?;
    if decision.graph.contains("operation_key=\"web_start_0\"") { Ok(()) } else { Err(SelfTestError::WrongPlan) }
}

/// Waits for a request on standard input, answers it on standard output, then logs it and saves its input.
pub fn run(options: &ServiceOptions) -> io::Result<()> {
    let mut input = io::stdin().lock();
    let mut line = String::new();
    if input.read_line(&mut line)? == 0 {
        // The service has ended.
        return Ok(());
    }
    let mut job: Job = serde_json::from_str(&line)?;
    if job.decider == Decider::Engine {
        restrict(options)?;
    }
    job.message.content = vec![0; job.size];
    input.read_exact(&mut job.message.content)?;
    answer(job, options)
}

/// Limits what this process may use.
pub fn restrict(options: &ServiceOptions) -> io::Result<()> {
    let memory = Some(options.memory_limit << 20);
    setrlimit(Resource::As, Rlimit { current: memory, maximum: memory })?;
    // Writing a large core file would only delay the answer of the original.
    setrlimit(Resource::Core, Rlimit { current: Some(0), maximum: Some(0) })?;
    Ok(())
}

fn answer(job: Job, options: &ServiceOptions) -> io::Result<()> {
    let Job { decider, transition, largest, previous, message, .. } = job;
    let (form, id, nearly_fills) = (message.form, message.id, message.nearly_fills(largest));
    let text = match message.text() {
        Ok(text) => text,
        Err(error) => return reply(&Outcome::Unreadable(error.to_string()), &[]),
    };
    let (Some(request), Some(cib)) = (Envelope::read(&text), cib(&text)) else {
        return reply(&Outcome::Unreadable("the request has no CIB".to_owned()), &[]);
    };
    let (now, zone) = (now(), local_zone());
    let decision = match decider {
        Decider::Engine => by_engine(cib, now, &zone, transition),
        Decider::Original => by_original(cib, transition, options.original_time()),
    };
    let decision = match decision {
        Ok(decision) => decision,
        Err(reason) => return reply(&Outcome::Undecided(reason.to_string()), &[]),
    };
    let input = Input { cib, now, zone, series: decision.series, maximum: decision.most_inputs };
    let saving = input.prepare(&options.folder, previous).unwrap_or_else(|error| {
        log(
            Level::Error,
            format_args!("Can't save the input of transition {transition} in {}: {error}", options.folder.display()),
        );
        Saving::Off
    });
    let saved = match &saving {
        Saving::Done(saved) | Saving::Reserved(saved, _) => Some(saved.clone()),
        Saving::Off => None,
    };
    let path = saved.as_ref().map(|saved| saved.path.as_path());
    let answer = Answer { request: &request, decision: &decision, saved: path };
    let datagrams = match form.datagrams(id, flag::EVENT, &answer.to_xml(), largest) {
        Ok(datagrams) => datagrams,
        Err(error) => return reply(&Outcome::Undecided(error.to_string()), &[]),
    };
    reply(&Outcome::Answer { datagrams: datagrams.iter().map(Vec::len).collect(), saved: saved.clone() }, &datagrams)?;

    // The controller has its plan. Nobody waits for the rest.
    let _ = nice(10);
    if nearly_fills {
        log(
            Level::Warning,
            format_args!(
                "The CIB is almost too large for a message of {largest} bytes, and then the controller would get no more plans: set \
                 net.core.wmem_max to {} (sysctl), and restart Pacemaker on this node",
                largest * 4
            ),
        );
    }
    decision.actions.iter().for_each(|action| log(Level::Notice, format_args!("Actions: {action}")));
    log_decision(&decision, transition, path);
    if let Saving::Reserved(saved, draft) = saving {
        input.write(draft).unwrap_or_else(|error| {
            log(
                Level::Error,
                format_args!("Can't save the input of transition {transition} in {}: {error}", saved.path.display()),
            );
        });
    }
    Ok(())
}

fn log_decision(decision: &Decision, transition: u32, path: Option<&Path>) {
    for (severity, problem) in &decision.problems {
        log(if *severity == Severity::Error { Level::Error } else { Level::Warning }, problem);
    }
    let (level, remark) = match decision.series {
        Series::Error => (Level::Error, " (with errors)"),
        Series::Warning => (Level::Warning, " (with warnings)"),
        Series::Input => (Level::Notice, ""),
    };
    match path {
        Some(path) => log(level, format_args!("Calculated transition {transition}{remark}, saving inputs in {}", path.display())),
        None => log(level, format_args!("Calculated transition {transition}{remark}")),
    }
}

fn reply(outcome: &Outcome, datagrams: &[Vec<u8>]) -> io::Result<()> {
    let mut output = io::stdout().lock();
    serde_json::to_writer(&mut output, outcome)?;
    output.write_all(b"\n")?;
    datagrams.iter().try_for_each(|datagram| output.write_all(datagram))?;
    output.flush()
}
