//! The command line, and its defaults.

use std::net::SocketAddr;
use std::path::{Path, PathBuf};

use clap::{ArgAction, Parser};
use rustix::process::geteuid;
use rustix::system::uname;

use crate::observability::{LogFormat, LogTarget, Metrics};
use crate::server::ServerSettings;

const LINK_TOOLS: &str = "\
For scripts that call Pacemaker's tools by their full paths, as /usr/sbin/attrd_updater, 'pengined link-tools' makes links to this \
program there; 'pengined link-tools --help' tells more.";

/// Runs this machine's services through resource agents, as the policy engine decides.
///
/// The daemon joins the cluster of corosync. With --standalone it manages only this machine. Without --cib it starts with an
/// empty configuration, which `pengine cib replace` fills. It runs in the foreground. At SIGTERM or SIGINT it stops its
/// services and ends; a second signal ends it at once. At SIGHUP it opens the file of --log-file again, and applies a
/// changed file of --cib, unless that would remove something or undo another change.
#[derive(Debug, Clone, PartialEq, Eq, Parser)]
#[command(name = "pengined", version, next_line_help = false, after_help = LINK_TOOLS)]
pub struct Cli {
    /// Manage this machine alone, without a cluster
    #[arg(long)]
    standalone: bool,

    /// This node's name [default: the host's name]
    #[arg(long, value_name = "NAME", value_parser = clap::builder::NonEmptyStringValueParser::new())]
    pub node: Option<String>,

    /// The configuration for the first start, and for a reload by SIGHUP; .bz2, .gz and .xz files work, too
    #[arg(long, value_name = "FILE")]
    cib: Option<PathBuf>,

    /// Where the configuration and inputs of decisions are kept [default: /var/lib/pengine; for an ordinary user
    /// $XDG_STATE_HOME/pengine or ~/.local/state/pengine]
    #[arg(long, value_name = "DIR")]
    state_dir: Option<PathBuf>,

    /// Where to listen for `pengine` and for agents [default: /run/pengine/socket; for an ordinary user
    /// $XDG_RUNTIME_DIR/pengine/socket, or `socket` in the state folder]
    #[arg(long, value_name = "PATH")]
    socket: Option<PathBuf>,

    /// The group whose members may read and change, beside root and the daemon's own user [default: haclient, if it exists]
    #[arg(long, value_name = "GROUP")]
    group: Option<String>,

    /// The group whose members may only read
    #[arg(long, value_name = "GROUP")]
    read_group: Option<String>,

    /// A root of OCF agents (DIR/resource.d/PROVIDER/NAME), searched before the system's; can be used several times
    #[arg(long, value_name = "DIR")]
    agent_dir: Vec<PathBuf>,

    /// Leave services running at the end; the next start takes them over
    #[arg(long)]
    leave_running: bool,

    /// How many agents may run at once [default: twice the number of cores, at least 4]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..))]
    max_agents: Option<u16>,

    /// How many generations of the configuration to keep
    #[arg(long, value_name = "N", default_value_t = 50, value_parser = clap::value_parser!(u16).range(1..))]
    generations: u16,

    /// How many inputs of decisions to keep, for `pengine simulate -x`; 0 keeps none
    #[arg(long, value_name = "N", default_value_t = 200)]
    archive: u16,

    /// Serve metrics for Prometheus at /metrics, and health checks at /active/RESOURCE, /primary/RESOURCE and /replica/RESOURCE, without
    /// authentication. The default address is 127.0.0.1; 0.0.0.0:PORT and [::]:PORT listen on all addresses
    #[arg(long, value_name = "[ADDRESS:]PORT", value_parser = metrics_address)]
    #[allow(rustdoc::broken_intra_doc_links)]
    pub(crate) metrics: Option<SocketAddr>,

    /// The watchdog, such as /dev/watchdog0. It resets the machine if the daemon hangs, or if it runs services and has lost the
    /// cluster. Other nodes can rely on that (fencing-watchdog-timeout)
    #[arg(long, value_name = "DEVICE")]
    watchdog: Option<PathBuf>,

    /// The format of logs [default: journald if systemd's journal reads standard error, otherwise plain]
    #[arg(long, value_enum, value_name = "FORM")]
    log: Option<LogFormat>,

    /// Write logs to a file instead of standard error
    #[arg(long, value_name = "FILE")]
    log_file: Option<PathBuf>,

    /// Log more; twice for everything
    #[arg(long, short, action = ArgAction::Count)]
    verbose: u8,

    /// Save the configuration in this file as this node's newest, and start nothing; no daemon may run
    #[arg(long, value_name = "FILE")]
    pub(crate) import: Option<PathBuf>,

    /// Print what would keep this node from running the configuration in this file, and start nothing
    #[arg(long, value_name = "FILE", conflicts_with = "import")]
    pub(crate) check: Option<PathBuf>,

    /// Print what speaks against 'pengine cluster restart-daemon' now, and start nothing; the file has the running cluster's CIB
    #[arg(long, value_name = "FILE", conflicts_with_all = ["import", "check", "forget_secrets"])]
    pub(crate) check_restart: Option<PathBuf>,

    /// Delete this node's saved configurations, mask the passwords in its saved inputs, and start nothing; no daemon may run
    #[arg(long, conflicts_with_all = ["import", "check"])]
    pub(crate) forget_secrets: bool,

    /// Print the manual page, and start nothing
    #[arg(long, exclusive = true)]
    pub(crate) manual: bool,
}

fn metrics_address(text: &str) -> Result<SocketAddr, &'static str> {
    let address = text.parse::<u16>().map(|port| (Metrics::DEFAULT_ADDRESS, port).into()).or_else(|_| text.parse::<SocketAddr>());
    let expected = "expected a port from 1 to 65535, alone or after an IP address, as in 9664, 192.0.2.1:9664 or [::]:9664";
    address.ok().filter(|address| address.port() != 0).ok_or(expected)
}

/// The options of the daemon, with their defaults.
#[derive(Debug, Clone)]
pub struct Options {
    /// Manage this machine alone, without a cluster. If this is false, `Mode::find` decides.
    pub is_standalone: bool,
    /// The path of corosync's configuration, if the environment has one.
    pub corosync: Option<PathBuf>,
    /// This node's name from the command line.
    pub given_name: Option<String>,
    /// This node's name, unless the cluster has another one.
    pub node: String,
    /// The configuration to begin with.
    pub cib: Option<PathBuf>,
    /// Where state is kept.
    pub state: PathBuf,
    /// Where to listen, and to whom.
    pub server: ServerSettings,
    /// Roots of OCF agents, searched first.
    pub agent_roots: Vec<PathBuf>,
    /// The daemon leaves its services running when it ends.
    pub leave_running: bool,
    /// How many agents may run at once.
    pub most_agents: Option<usize>,
    /// How many generations of the configuration are kept.
    pub generations: usize,
    /// How many inputs of transitions are kept.
    pub inputs: usize,
    /// The address for metrics and health checks.
    pub metrics: Option<SocketAddr>,
    /// The watchdog that resets the machine.
    pub watchdog: Option<PathBuf>,
    /// Where logs go.
    pub log: LogTarget,
}

/// What the defaults depend on.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct ProcessContext {
    /// The daemon runs as root.
    pub is_root: bool,
    /// The host's name.
    pub host: Option<String>,
    /// `$HOME`.
    pub home: Option<PathBuf>,
    /// `$XDG_STATE_HOME`.
    pub state_home: Option<PathBuf>,
    /// `$XDG_RUNTIME_DIR`.
    pub runtime_dir: Option<PathBuf>,
    /// `$COROSYNC_MAIN_CONFIG_FILE`, corosync's own variable for where its configuration is.
    pub corosync: Option<PathBuf>,
    /// The form of logs that suits what reads standard error.
    pub log: LogFormat,
}

/// An option that is missing, and has no default here.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum UsageError {
    /// The node's name is unknown.
    #[error("the host has no name; give the node one with --node")]
    NoName,
    /// There is no folder for the state.
    #[error("neither HOME nor XDG_STATE_HOME says where state can be kept; say so with --state-dir")]
    NoStateDir,
}

impl ProcessContext {
    /// The context of this process.
    #[must_use]
    pub fn of_process() -> Self {
        // Relative paths in these variables don't count, as their specification says.
        let path = |name| std::env::var_os(name).map(PathBuf::from).filter(|path| path.is_absolute());
        Self {
            is_root: geteuid().is_root(),
            host: uname().nodename().to_str().ok().map(str::to_owned).filter(|name| !name.is_empty()),
            home: path("HOME"),
            state_home: path("XDG_STATE_HOME"),
            runtime_dir: path("XDG_RUNTIME_DIR"),
            corosync: path("COROSYNC_MAIN_CONFIG_FILE"),
            log: LogFormat::suitable(),
        }
    }

    fn state(&self) -> Option<PathBuf> {
        if self.is_root {
            return Some(PathBuf::from("/var/lib/pengine"));
        }
        let base = self.state_home.clone().or_else(|| Some(self.home.as_ref()?.join(".local/state")));
        Some(base?.join("pengine"))
    }

    fn socket(&self, state: &Path) -> PathBuf {
        match &self.runtime_dir {
            _ if self.is_root => PathBuf::from(pengine_control::DEFAULT_SOCKET),
            Some(folder) => folder.join("pengine/socket"),
            None => state.join("socket"),
        }
    }
}

impl Cli {
    /// The options from the command line, with defaults for the others.
    ///
    /// # Errors
    ///
    /// [`UsageError`].
    pub fn options(self, context: &ProcessContext) -> Result<Options, UsageError> {
        let node = self.node.clone().or_else(|| context.host.clone()).ok_or(UsageError::NoName)?;
        let state = self.state_dir.or_else(|| context.state()).ok_or(UsageError::NoStateDir)?;
        let path = self.socket.unwrap_or_else(|| context.socket(&state));
        let format = match (self.log, &self.log_file) {
            (Some(format), _) => format,
            (None, Some(_)) => LogFormat::Plain,
            (None, None) => context.log,
        };
        Ok(Options {
            is_standalone: self.standalone,
            corosync: context.corosync.clone(),
            given_name: self.node,
            node,
            cib: self.cib,
            state,
            server: ServerSettings { path, group: self.group, read_group: self.read_group },
            agent_roots: self.agent_dir,
            leave_running: self.leave_running,
            most_agents: self.max_agents.map(usize::from),
            generations: self.generations.into(),
            inputs: self.archive.into(),
            metrics: self.metrics,
            watchdog: self.watchdog,
            log: LogTarget { format, file: self.log_file, verbosity: self.verbose },
        })
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use clap::CommandFactory;

    use super::*;

    fn options(words: &[&str], context: &ProcessContext) -> Result<Options, UsageError> {
        Cli::try_parse_from([&["pengined"], words].concat()).unwrap().options(context)
    }

    fn root() -> ProcessContext {
        ProcessContext { is_root: true, host: Some("alice".to_owned()), ..ProcessContext::default() }
    }

    fn user() -> ProcessContext {
        ProcessContext { is_root: false, home: Some("/home/eve".into()), ..root() }
    }

    #[test]
    fn the_command_line_is_consistent() {
        Cli::command().debug_assert();
    }

    #[test]
    fn standalone_is_the_only_option_needed() {
        let options = options(&["--standalone"], &root()).unwrap();
        assert_eq!(options.node, "alice");
        assert_eq!(options.state, Path::new("/var/lib/pengine"));
        assert_eq!(options.server.path, Path::new("/run/pengine/socket"));
        assert_eq!((options.generations, options.inputs, options.metrics), (50, 200, None));
    }

    #[test]
    fn an_ordinary_user_has_places_of_his_own() {
        let places = |context: &ProcessContext| {
            let options = options(&["--standalone"], context).unwrap();
            (options.state.display().to_string(), options.server.path.display().to_string())
        };
        let expected = |state: &str, socket: &str| (state.to_owned(), socket.to_owned());
        assert_eq!(places(&user()), expected("/home/eve/.local/state/pengine", "/home/eve/.local/state/pengine/socket"));
        let modern = ProcessContext { state_home: Some("/state".into()), runtime_dir: Some("/run/user/7".into()), ..user() };
        assert_eq!(places(&modern), expected("/state/pengine", "/run/user/7/pengine/socket"));
    }

    #[test]
    fn missing_options_are_named() {
        let nobody = ProcessContext::default();
        assert_eq!(options(&["--standalone"], &nobody).unwrap_err(), UsageError::NoName);
        assert_eq!(options(&["--standalone", "--node", "a"], &nobody).unwrap_err(), UsageError::NoStateDir);
        assert!(options(&["--standalone", "--node", "a", "--state-dir", "d"], &nobody).is_ok());
    }

    #[test]
    fn metrics_stay_on_this_machine_unless_an_address_is_given() {
        for (text, address) in [("9664", "127.0.0.1:9664"), ("192.0.2.1:80", "192.0.2.1:80"), ("[::]:80", "[::]:80")] {
            assert_eq!(metrics_address(text).unwrap().to_string(), address);
        }
        for text in ["0", "192.0.2.1", "192.0.2.1:0", ":80", "alice:80"] {
            assert!(metrics_address(text).is_err(), "{text}");
        }
    }

    #[test]
    fn numbers_that_make_no_sense_are_refused() {
        for words in [["--generations", "0"], ["--max-agents", "0"], ["--metrics", "70000"], ["--node", ""]] {
            assert!(Cli::try_parse_from(["pengined", words[0], words[1]]).is_err(), "{words:?}");
        }
        assert!(Cli::try_parse_from(["pengined", "--archive", "0"]).is_ok());
    }
}
