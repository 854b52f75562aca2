//! Runs the tests of a crate. Rust's own harness can't skip a test once it runs, and runs all tests in one process.
//!
//! Here each `#[test]` has a process of its own. So it may enter namespaces, adopt processes, or run a script that it has just written.

use std::env;
use std::ffi::OsString;
use std::fs::{self, File};
use std::io::Write as _;
use std::num::NonZeroUsize;
use std::os::unix::process::CommandExt;
use std::path::Path;
use std::process::{Command, ExitCode, Stdio};
use std::thread::available_parallelism;

use libtest_mimic::{Arguments, Completion, Failed, Trial};

use crate::needs::{self, Unmet};

/// The first argument of a test's own process. The test's name follows, and the file for the reason of a skip.
const ONE_TEST: &str = "--in-this-process";

/// Many services are here, but these folders are not in the `PATH` of ordinary users.
const SYSTEM_PROGRAMS: [&str; 3] = ["/usr/local/sbin", "/usr/sbin", "/sbin"];

/// A function with the attribute `#[test]`.
pub struct Test {
    /// The function's name, behind those of its crate and its modules.
    pub path: &'static str,
    /// Whether it runs only with `--ignored`.
    pub is_ignored: bool,
    /// Calls the function.
    pub run: fn() -> Result<(), Failed>,
}

/// A function with the attribute `#[cases]`.
pub struct Cases {
    /// The function's name, behind those of its crate and its modules.
    pub path: &'static str,
    /// The function.
    pub list: fn() -> Vec<Trial>,
}

inventory::collect!(Test);
inventory::collect!(Cases);

/// What a test may return.
pub trait Verdict {
    /// Whether the test has passed.
    fn into_result(self) -> Result<(), Failed>;
}

impl Verdict for () {
    fn into_result(self) -> Result<(), Failed> {
        Ok(())
    }
}

impl<E: Into<Failed>> Verdict for Result<(), E> {
    fn into_result(self) -> Result<(), Failed> {
        self.map_err(Into::into)
    }
}

/// Runs a test that is `async`.
pub fn block_on<T>(test: impl Future<Output = T>) -> T {
    tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap().block_on(test)
}

/// How a test program runs its tests. The lists have the beginnings of names.
#[derive(Debug, Clone, Copy)]
pub struct Harness {
    /// How many tests run at once for each processor: more than one if they mostly wait.
    pub tests_per_processor: usize,
    /// These tests start first, so that they don't run alone at the end.
    pub slow: &'static [&'static str],
    /// These tests run in threads of one process, because they share something. Their output is not hidden.
    pub in_threads: &'static [&'static str],
}

/// The `main` of a test program.
pub fn run(Harness { tests_per_processor, slow, in_threads }: Harness) -> ExitCode {
    if let [flag, name, reason_file] = &env::args().skip(1).collect::<Vec<_>>()[..]
        && flag == ONE_TEST
    {
        return run_here(name, Path::new(reason_file));
    }
    // Expected outputs have their times in UTC. Only a new program can safely get another environment.
    if env::var_os("TZ").is_none_or(|zone| zone != "UTC") {
        let error = Command::new(env::current_exe().unwrap()).args(env::args_os().skip(1)).env("TZ", "UTC").exec();
        panic!("can't run the tests in UTC: {error}");
    }
    let mut arguments = Arguments::from_args();
    let threads = env::var("RUST_TEST_THREADS").ok().and_then(|text| text.parse().ok());
    let threads = threads.unwrap_or_else(|| tests_per_processor * available_parallelism().map_or(1, NonZeroUsize::get));
    arguments.test_threads.get_or_insert(threads);
    let shows_output = arguments.nocapture || arguments.show_output;
    let tests = inventory::iter::<Test>.into_iter().map(|test| {
        let name = without_crate(test.path);
        let run = move || if is_among(name, in_threads) { run_in_thread(test) } else { run_apart(name, shows_output) };
        Trial::ignorable_test(name, run).with_ignored_flag(test.is_ignored)
    });
    let mut trials: Vec<Trial> = tests.chain(inventory::iter::<Cases>.into_iter().flat_map(Cases::trials)).collect();
    trials.sort_by_cached_key(|trial| (!is_among(trial.name(), slow), trial.name().to_owned()));
    libtest_mimic::run(&arguments, trials).exit_code()
}

fn is_among(name: &str, beginnings: &[&str]) -> bool {
    beginnings.iter().any(|beginning| name.starts_with(beginning))
}

fn without_crate(path: &str) -> &str {
    path.split_once("::").map_or(path, |(_, rest)| rest)
}

impl Cases {
    /// The cases, or one skipped test if they are not on this machine.
    fn trials(&self) -> Vec<Trial> {
        let name = without_crate(self.path);
        match needs::catch(self.list) {
            Ok(trials) if trials.is_empty() => vec![Trial::test(name, || Err("there are no cases".into()))],
            Ok(trials) => trials,
            Err(unmet) => vec![Trial::ignorable_test(name, move || Ok(skipped(&unmet.reason_to_skip()?)))],
        }
    }
}

/// Also adds the reason to the file that `PENGINE_SKIP_LOG` names, from which `.ci/run` makes its last lines.
fn skipped(reason: &str) -> Completion {
    if let Some(log) = env::var_os("PENGINE_SKIP_LOG") {
        let mut log = File::options().create(true).append(true).open(log).unwrap();
        log.write_all(format!("a test {reason}\n").as_bytes()).unwrap();
    }
    Completion::ignored_with(format!("skipped: {reason}"))
}

fn run_in_thread(test: &Test) -> Result<Completion, Failed> {
    match needs::catch(test.run) {
        Ok(result) => result.map(|()| Completion::Completed),
        Err(unmet) => Ok(skipped(&unmet.reason_to_skip()?)),
    }
}

/// Runs a test in a new process. Its output goes to a file, because a service that outlives the test would keep a pipe open.
fn run_apart(name: &str, shows_output: bool) -> Result<Completion, Failed> {
    let folder = tempfile::tempdir()?;
    let (output_file, reason_file) = (folder.path().join("output"), folder.path().join("reason"));
    let output = File::create(&output_file)?;
    let mut command = Command::new(env::current_exe()?);
    command.args([ONE_TEST, name]).arg(&reason_file).env("PATH", search_path()).stdin(Stdio::null());
    if !shows_output {
        command.stdout(output.try_clone()?).stderr(output);
    }
    let status = command.status()?;
    if !status.success() {
        return Err(format!("{}({status})", String::from_utf8_lossy(&fs::read(output_file)?)).into());
    }
    Ok(fs::read_to_string(reason_file).map_or(Completion::Completed, |reason| skipped(&reason)))
}

fn search_path() -> OsString {
    let path = env::var_os("PATH").unwrap_or_default();
    env::join_paths(env::split_paths(&path).chain(SYSTEM_PROGRAMS.map(Into::into))).unwrap()
}

fn run_here(name: &str, reason_file: &Path) -> ExitCode {
    let test = inventory::iter::<Test>.into_iter().find(|test| without_crate(test.path) == name).unwrap();
    let skip = |unmet: Unmet| Ok(fs::write(reason_file, unmet.reason_to_skip()?)?);
    match needs::catch(test.run).unwrap_or_else(skip) {
        Ok(()) => ExitCode::SUCCESS,
        Err(failure) => {
            eprintln!("{}", failure.message().unwrap_or_default());
            ExitCode::FAILURE
        }
    }
}
