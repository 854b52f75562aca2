//! `pengine-schedulerd` answers Pacemaker's controller in the place of Pacemaker's own scheduler.
#![forbid(unsafe_code)]

mod arguments;
mod decision;
mod envelope;
mod install;
mod log;
mod original;
mod record;
mod running;
mod service;
mod shadow;
mod status;

use std::fmt::Display;
use std::io::{self, Write as _};
use std::os::unix::process::parent_id;
use std::path::Path;
use std::process::{ExitCode, id};

use clap::Parser as _;

use self::arguments::{Arguments, Command, Format, ServiceOptions};
use self::install::{Mode, Place};
use self::log::{Level, log};
use self::record::RecordFile;
use self::running::{Replacement, Running};
use self::service::ServiceError;
use self::status::Status;

/// The exit status if another scheduler runs than is installed.
const NOT_SETTLED: u8 = 3;

fn main() -> ExitCode {
    let arguments = Arguments::parse();
    // A process that was started through /proc/self/exe is called `exe` otherwise.
    let _ = rustix::thread::set_name(c"pengine-schedulerd");
    let options = &arguments.options;
    match arguments.command {
        None => {
            log::begin(id());
            serve(arguments)
        }
        Some(Command::Install { shadow, place }) => change(&place, if shadow { Mode::Shadow } else { Mode::Pengine }),
        Some(Command::Uninstall { place }) => change(&place, Mode::Original),
        Some(Command::Status { .. }) if RecordFile::of_service(&options.run_folder).is_hidden() => {
            exit_code(Err("only root and members of haclient can see who decides"))
        }
        Some(Command::Status { output_as }) => {
            let status = Status::read(&options.run_folder);
            match output_as {
                Format::Text => print(status.to_text()),
                Format::Json => print(format_args!("{}\n", serde_json::json!(status))),
            }
            if status.is_settled() { ExitCode::SUCCESS } else { ExitCode::from(NOT_SETTLED) }
        }
        Some(Command::SelfTest) => exit_code(decision::self_test()),
        Some(Command::Decide) => {
            log::begin(parent_id());
            exit_code(decision::run(options))
        }
        Some(Command::Farewell) => exit_code(pengine_host::ipc::say_farewell()),
        Some(Command::Watch { scheduler, detached: false }) => exit_code(shadow::detach(scheduler, options)),
        Some(Command::Watch { scheduler, detached: true }) => {
            log::begin(id());
            let result = shadow::watch(scheduler, options);
            if let Err(error) = &result {
                log(Level::Error, format_args!("pengine can't compare plans: {error}"));
            }
            exit_code(result)
        }
        Some(Command::Compare { file }) => exit_code(compare(&file, options)),
    }
}

/// Answers the controller, or lets Pacemaker's own scheduler do it.
fn serve(arguments: Arguments) -> ExitCode {
    if arguments.shadow {
        // The cluster needs its scheduler in any case.
        if let Err(error) = shadow::start_watcher(&arguments.options) {
            log(Level::Error, format_args!("pengine can't compare plans: {error}"));
        }
    } else {
        let error = match service::run(arguments.options) {
            Ok(()) => return ExitCode::SUCCESS,
            Err(error @ ServiceError::Running) => return exit_code(Err(error)),
            Err(error) => error,
        };
        log(Level::Error, format_args!("Pacemaker's own scheduler takes over from pengine: {error}"));
    }
    let problem = match arguments.original.or_else(original::find) {
        Some(program) => original::take_over(&program),
        None => "Pacemaker's own scheduler is not where 'pengine-schedulerd install' keeps it".to_owned(),
    };
    log(Level::Error, problem);
    ExitCode::FAILURE
}

/// Installs a scheduler, and replaces the running one if that does no harm.
fn change(place: &Place, mode: Mode) -> ExitCode {
    let needs_test = mode != Mode::Original && place.is_running_system();
    let steps = match if needs_test { install::check_program() } else { Ok(()) }.and_then(|()| place.change(mode)) {
        Ok(steps) => steps,
        Err(error) => return exit_code(Err(error)),
    };
    let intention = if place.dry_run { "Would " } else { "Done: " };
    steps.iter().for_each(|step| print(format_args!("{intention}{step}\n")));
    if steps.is_empty() {
        print("Nothing to do: this scheduler is installed already\n");
    }
    if place.dry_run || !place.is_running_system() {
        return ExitCode::SUCCESS;
    }
    if Status::read(Path::new(record::RUN_FOLDER)).is_settled() {
        return ExitCode::SUCCESS;
    }
    let replacement = Running::replace();
    print(format_args!("{replacement}\n"));
    match replacement {
        Replacement::Done | Replacement::NotRunning => ExitCode::SUCCESS,
        Replacement::InUse | Replacement::Refused => ExitCode::from(NOT_SETTLED),
    }
}

fn compare(file: &Path, options: &ServiceOptions) -> io::Result<()> {
    decision::restrict(options)?;
    serde_json::to_writer(io::stdout(), &shadow::compare_file(file))?;
    Ok(())
}

/// Writes to standard output. A reader such as `head` may have enough before the end.
fn print(text: impl Display) {
    let _ = write!(io::stdout(), "{text}");
}

fn exit_code(result: Result<(), impl Display>) -> ExitCode {
    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("pengine-schedulerd: {error}");
            ExitCode::FAILURE
        }
    }
}
