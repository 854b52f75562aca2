//! The command line.

use std::ffi::OsString;
use std::path::PathBuf;
use std::time::Duration;

use clap::{Args, Parser, Subcommand, ValueEnum};
use pengine_host::pacemaker::SAVED_INPUTS;

use crate::install::Place;
use crate::record::RUN_FOLDER;

/// What the help ends with.
const EXAMPLES: &str = "\
Examples:
  pengine-schedulerd install --shadow   compare the plans of both schedulers for some days
  pengine-schedulerd status             see how many were equal
  pengine-schedulerd install            let pengine decide
  pengine-schedulerd uninstall          let Pacemaker's own scheduler decide again

Exit status:
  0  it worked; for 'status': the installed scheduler runs
  1  it failed, and says why
  2  the command line is wrong
  3  'install', 'uninstall': done, but the old scheduler runs until Pacemaker is restarted on this node
     'status': another scheduler runs than is installed, or none";

/// Decides for a running Pacemaker in the place of its own scheduler.
///
/// Without a command, it answers Pacemaker's controller. `pacemakerd` starts it in this way.
#[derive(Debug, Parser)]
#[command(name = "pengine-schedulerd", version, after_help = EXAMPLES)]
pub struct Arguments {
    #[command(subcommand)]
    pub command: Option<Command>,
    #[command(flatten)]
    pub options: ServiceOptions,
    /// Let Pacemaker's own scheduler decide, and compare its plans with pengine's. The log has a line for each.
    #[arg(long)]
    pub shadow: bool,
    /// Pacemaker's own scheduler, which takes over if this program can't serve. By default, it is where `install` keeps it.
    #[arg(long, value_name = "PROGRAM")]
    pub original: Option<PathBuf>,
}

#[derive(Debug, Subcommand)]
pub enum Command {
    /// Lets pengine decide for the Pacemaker of this node.
    ///
    /// Pacemaker's own scheduler stays on the machine. It decides again if this program is removed or broken.
    Install {
        /// Let Pacemaker's own scheduler go on deciding, and only compare its plans with pengine's.
        #[arg(long)]
        shadow: bool,
        #[command(flatten)]
        place: Place,
    },
    /// Lets Pacemaker's own scheduler decide again.
    Uninstall {
        #[command(flatten)]
        place: Place,
    },
    /// Shows who decides, and what pengine has done since the machine was started.
    Status {
        /// The format of the output.
        #[arg(long, value_enum, default_value_t)]
        output_as: Format,
    },
    /// Plans for a tiny cluster, to see whether this program works here.
    #[command(hide = true)]
    SelfTest,
    /// Decides the request on standard input. The service starts this.
    #[command(hide = true)]
    Decide,
    /// Closes the connection on standard input when the service has ended. The service starts this.
    #[command(hide = true)]
    Farewell,
    /// Compares the plans for new inputs as long as a scheduler runs. The shadow mode starts this.
    #[command(hide = true)]
    Watch {
        /// The process of the scheduler.
        #[arg(long, value_name = "PID")]
        scheduler: i32,
        /// Do it in this process, not in a new one.
        #[arg(long)]
        detached: bool,
    },
    /// Compares the plans for one saved input. The watcher starts this.
    #[command(hide = true)]
    Compare {
        /// The saved input.
        file: PathBuf,
    },
}

/// A format of the output.
#[derive(Debug, Clone, Copy, Default, ValueEnum)]
pub enum Format {
    /// For people.
    #[default]
    Text,
    /// For programs.
    Json,
}

/// What the service and its processes may use, and where they write.
#[derive(Debug, Clone, Args)]
pub struct ServiceOptions {
    /// The longest time for a decision of the engine, in seconds. After it, Pacemaker's own scheduler decides.
    #[arg(long, value_name = "SECONDS", default_value_t = 30, env = "PENGINE_TIME_LIMIT", value_parser = clap::value_parser!(u64).range(0..=50))]
    time_limit: u64,
    /// The memory for a decision, in MiB. If it isn't enough, Pacemaker's own scheduler decides.
    #[arg(long, value_name = "MIB", default_value_t = 4096, env = "PENGINE_MEMORY_LIMIT")]
    pub memory_limit: u64,
    /// The largest message to and from the controller, in bytes. Pacemaker up to 3.0.0 compresses longer ones. By default, it is 200,000, or
    /// more if the last CIB was large. `net.core.wmem_max` of the kernel must be as large.
    #[arg(long, value_name = "BYTES", env = "PENGINE_MESSAGE_SIZE",
          value_parser = clap::value_parser!(u32).range(50_000..=4_000_000))]
    pub message_size: Option<u32>,
    /// Where inputs are saved.
    #[arg(long = "save-in", value_name = "FOLDER", default_value = SAVED_INPUTS)]
    pub folder: PathBuf,
    /// Where the service notes what it has done.
    #[arg(long, value_name = "FOLDER", default_value = RUN_FOLDER, hide = true)]
    pub run_folder: PathBuf,
}

/// The controller waits two minutes for a plan (SVC-3). This leaves time for packing and sending.
const TIME_FOR_BOTH: Duration = Duration::from_secs(100);

impl ServiceOptions {
    /// The longest time for a decision of the engine.
    pub fn time(&self) -> Duration {
        Duration::from_secs(self.time_limit).min(TIME_FOR_BOTH / 2)
    }

    /// The longest time for Pacemaker's own scheduler after it.
    pub fn original_time(&self) -> Duration {
        TIME_FOR_BOTH.saturating_sub(self.time())
    }

    /// The options that say the same. They stand before the command.
    pub fn to_arguments(&self) -> [OsString; 8] {
        let number = |number: u64| OsString::from(number.to_string());
        [
            "--time-limit".into(),
            number(self.time_limit),
            "--memory-limit".into(),
            number(self.memory_limit),
            "--save-in".into(),
            self.folder.clone().into(),
            "--run-folder".into(),
            self.run_folder.clone().into(),
        ]
    }
}
