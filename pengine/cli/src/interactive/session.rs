//! The state of a shell: its level and its working copy. Carries out commands.

use std::ffi::OsString;
use std::os::unix::process::{CommandExt as _, ExitStatusExt as _};
use std::path::PathBuf;

use clap::{Command, CommandFactory as _};

use super::super::input::Source;
use super::super::output::print_stdout;
use super::super::{Cli, CommandError, Then, execute, status};
use super::level::Level;
use super::step::{Step, translate};
use super::working_copy::WorkingCopy;
use super::{cluster, help, words};

/// What a session works on, and how.
#[derive(Debug)]
pub(super) struct Settings {
    /// The socket of the daemon.
    pub socket: PathBuf,
    /// The socket from the command line, if any: other commands need it too.
    pub named_socket: Option<PathBuf>,
    /// The CIB file to work on instead of the running cluster.
    pub file: Option<PathBuf>,
    /// Options that each command gets if it has them.
    pub added_options: Vec<&'static str>,
    /// A person types the commands.
    pub is_interactive: bool,
}

pub(super) struct Session {
    pub settings: Settings,
    pub level: Level,
    pub has_ended: bool,
    pub(super) program: Command,
    pub(super) copy: Option<WorkingCopy>,
}

impl Session {
    pub fn new(settings: Settings) -> Self {
        Self { settings, level: Level::Top, has_ended: false, program: Cli::command(), copy: None }
    }

    /// Carries out a line. Returns the exit status.
    pub fn carry_out_line(&mut self, line: &str) -> Result<u8, CommandError> {
        if line.trim_start().starts_with('#') {
            return Ok(0);
        }
        let open = || CommandError::new(status::USAGE, "a quotation mark is missing");
        self.carry_out(&words::split(line).ok_or_else(open)?)
    }

    /// Carries out a command. Returns the exit status.
    pub fn carry_out(&mut self, command: &[String]) -> Result<u8, CommandError> {
        match translate(&self.program, self.level, command).map_err(|problem| CommandError::new(status::USAGE, problem))? {
            Step::Run(commands) => self.run_all(&commands),
            Step::Own(own, arguments) => self.run_own(own, &arguments),
            Step::Enter(level) => self.change_level(level),
            Step::Leave => self.change_level(Level::Top),
            Step::Quit => self.end(),
            Step::Help(command) if command.is_empty() => print_stdout(help::commands(&self.program, self.level)).map(|_| 0),
            Step::Help(command) => self.explain(&command),
        }
    }

    /// Ends the session, if the working copy can be left.
    pub fn end(&mut self) -> Result<u8, CommandError> {
        let status = self.change_level(Level::Top)?;
        self.has_ended = self.level == Level::Top;
        Ok(status)
    }

    fn change_level(&mut self, level: Level) -> Result<u8, CommandError> {
        if self.level == Level::Configure && level != Level::Configure {
            let status = self.leave_copy()?;
            if status != 0 {
                return Ok(status);
            }
        }
        self.level = level;
        Ok(0)
    }

    pub(super) fn run_all(&mut self, commands: &[Vec<String>]) -> Result<u8, CommandError> {
        for command in commands {
            let status = self.run(command)?;
            if status != 0 {
                return Ok(status);
            }
        }
        Ok(0)
    }

    /// Shows the help of a command.
    fn explain(&mut self, command: &[String]) -> Result<u8, CommandError> {
        match translate(&self.program, self.level, command) {
            Ok(Step::Run(commands)) => {
                let names =
                    commands.first().map(|words| words.iter().filter(|word| !word.starts_with('-'))).into_iter().flatten();
                let words = names.cloned().chain(["--help".to_owned()]).collect::<Vec<_>>();
                Ok(self.execute(&words))
            }
            Ok(Step::Enter(level)) => print_stdout(help::commands(&self.program, level)).map(|_| 0),
            Ok(_) => {
                let all = help::commands(&self.program, self.level);
                let name = command.last().map(String::as_str).unwrap_or_default();
                let line = all.lines().find(|line| line.split_whitespace().next() == Some(name)).unwrap_or(&all);
                print_stdout(format!("{}\n", line.trim_end())).map(|_| 0)
            }
            Err(problem) => Err(CommandError::new(status::USAGE, problem)),
        }
    }

    /// Runs a command of `pengine` on the working copy, the file or the cluster.
    pub(super) fn run(&mut self, command: &[String]) -> Result<u8, CommandError> {
        let Some(name) = command.first() else { return Ok(0) };
        let file = match (name.as_str(), self.settings.file.clone()) {
            ("configure", file) if self.level != Level::Configure => file,
            ("configure", _) => Some(self.working_copy()?.path()),
            ("status", Some(file)) => {
                return Ok(self.execute(&["simulate".to_owned(), "-x".to_owned(), file.display().to_string()]));
            }
            ("node" | "resource" | "ticket" | "cib" | "events" | "crm_mon", Some(_)) => {
                let problem =
                    format_args!("'{name}' needs the running cluster; in a file, only 'configure' can change something");
                return Err(CommandError::new(status::USAGE, problem));
            }
            _ => None,
        };
        let mut words = vec![name.clone()];
        if let Some(file) = file {
            words.extend(["--xml-file".to_owned(), file.display().to_string()]);
        }
        words.extend(self.with_added_options(command).into_iter().skip(1));
        if let [first, "standby" | "online" | "maintenance"] = command.iter().map(String::as_str).collect::<Vec<_>>()[..]
            && first == "node"
        {
            words.push(cluster::status(&self.settings.socket)?.local_node);
        }
        Ok(self.execute(&words))
    }

    /// Puts the options of the session behind the name of the command, if the command has them.
    fn with_added_options(&self, command: &[String]) -> Vec<String> {
        let (mut at, mut depth) = (&self.program, 0);
        while let Some(next) = command.get(depth).and_then(|word| at.find_subcommand(word)) {
            (at, depth) = (next, depth + 1);
        }
        let has = |option: &&&str| at.get_arguments().any(|known| known.get_long() == option.strip_prefix("--"));
        let is_missing = |option: &&&str| !command.iter().any(|word| word == **option);
        let added: Vec<String> =
            self.settings.added_options.iter().filter(has).filter(is_missing).map(|option| (*option).to_owned()).collect();
        let mut words = command.to_vec();
        words.splice(depth..depth, added);
        words
    }

    /// Executes a command of `pengine`. Returns its exit status.
    pub(super) fn execute(&self, command: &[String]) -> u8 {
        let socket = self.settings.named_socket.iter().flat_map(|path| ["--socket".into(), path.clone().into_os_string()]);
        let arguments: Vec<OsString> = socket.chain(command.iter().map(OsString::from)).collect();
        if !self.settings.is_interactive {
            return execute(&[OsString::from("pengine")].into_iter().chain(arguments).collect::<Vec<_>>(), Then::GoOn);
        }
        // In a process of its own, Ctrl-C ends the command and not the shell. The path works after an upgrade of the program too.
        let result = std::process::Command::new("/proc/self/exe").arg0("pengine").args(arguments).status();
        match result {
            Ok(ended) => {
                let code = ended.code().unwrap_or_else(|| 128 + ended.signal().unwrap_or_default());
                u8::try_from(code).unwrap_or(status::SOFTWARE)
            }
            Err(error) => {
                super::super::output::print_error(format!("the command could not be started: {error}"));
                status::SOFTWARE
            }
        }
    }

    /// The working copy. It is made when a command needs it.
    pub(super) fn working_copy(&mut self) -> Result<&WorkingCopy, CommandError> {
        let copy = match self.copy.take() {
            Some(copy) => copy,
            None => match &self.settings.file {
                Some(file) => WorkingCopy::new(Source::of(file).read_text()?, &file.display().to_string())?,
                None => WorkingCopy::new(cluster::cib(&self.settings.socket, None)?, "the configuration of the cluster")?,
            },
        };
        Ok(self.copy.insert(copy))
    }
}
