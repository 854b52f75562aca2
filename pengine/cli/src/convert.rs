//! `pengine convert`: converts the configurations of heartbeat and rgmanager.

use std::fmt::Display;
use std::fs;
use std::io::Write as _;
use std::os::unix::fs::OpenOptionsExt as _;
use std::path::{Path, PathBuf};

use clap::{Args, ValueEnum};
use pengine_convert::{Advice, Conversion, ConvertError, InputFile, convert_with};
use pengine_host::files::ReadError;

use super::cluster::converted::Converted;
use super::output::{print_stderr, print_stdout};
use super::{CommandError, status};

const EXAMPLES: &str = "\
Examples:
  Show what a configuration of heartbeat becomes:
    pengine convert /etc/ha.d/haresources /etc/ha.d/ha.cf
  Write the new configuration, and that of corosync, to a folder:
    pengine convert /etc/ha.d/haresources /etc/ha.d/ha.cf -o new
  The same if the old cluster has no fence device, and you will add one:
    pengine convert /etc/ha.d/haresources /etc/ha.d/ha.cf --fencing on -o new
  The same for rgmanager, with an address for a name that can't be resolved:
    pengine convert /etc/cluster/cluster.conf --address alice=192.0.2.11 -o new

Exit status: 0 if the files were converted, 64 for wrong usage, or if --fencing or a node's address is needed, 65 if a file can't be
read or is none of heartbeat or rgmanager, 74 if the output can't be written, 105 if an output file exists.";

/// The names of the written files.
const CLUSTER: &str = "cluster.crm";
const COROSYNC: [&str; 2] = ["corosync.conf", "authkey"];

/// Convert the configuration of an old cluster: heartbeat, or cman with rgmanager
///
/// The new configuration is for `crm configure`. Notes about lines that need attention go to standard error.
#[derive(Debug, Args)]
#[command(after_help = EXAMPLES)]
pub struct ConvertArgs {
    /// The files of one cluster: haresources, ha.cf, authkeys, cib.xml (heartbeat 2), or cluster.conf
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// A node's addresses, one for each link [default: what the name leads to]
    #[arg(long, value_name = "NAME=ADDRESS[,ADDRESS...]")]
    address: Vec<String>,
    /// Whether the new cluster fences; required if the files have no fence device
    #[arg(long, value_name = "CHOICE")]
    fencing: Option<Fencing>,
    /// Write cluster.crm, corosync.conf and its key to this folder, instead of cluster.crm to standard output
    #[arg(short, long, value_name = "FOLDER")]
    output: Option<PathBuf>,
    /// Replace existing files in the folder
    #[arg(long, requires = "output")]
    force: bool,
}

/// A person's choice about fencing.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Fencing {
    /// No service starts until the cluster has a fence device
    On,
    /// A network failure can leave a service running on two nodes (split brain)
    Off,
}

/// Converts the files. Returns the exit status.
pub(super) fn run(args: &ConvertArgs) -> Result<u8, CommandError> {
    let texts: Vec<(String, String)> = args.files.iter().map(|path| read(path)).collect::<Result<_, _>>()?;
    let files: Vec<InputFile<'_>> = texts.iter().map(|(name, text)| InputFile { name, text }).collect();
    let fences = args.fencing.map(|choice| choice == Fencing::On);
    let Conversion { configuration, corosync, mut notes } = convert_with(&files, &|_| None, fences).map_err(|error| {
        let status = if matches!(error, ConvertError::Different { .. }) { status::USAGE } else { status::UNREADABLE };
        CommandError::new(status, error)
    })?;
    if fences.is_none() && notes.iter().any(|note| matches!(note.advice, Advice::NoFencing)) {
        // They may say why a device of the old cluster could not be converted.
        for note in notes.iter().filter(|note| !matches!(note.advice, Advice::NoFencing)) {
            print_stderr(&note.to_string());
        }
        let problem = "nothing was converted, because the result would have no fence device. Without fencing, a network failure can \
                       leave a service running on two nodes (split brain). Repeat the command with '--fencing on' and add a device \
                       before you start the new cluster, or accept that risk with '--fencing off'";
        return Err(CommandError::new(status::USAGE, problem));
    }
    let Some(folder) = &args.output else {
        notes.iter().for_each(|note| print_stderr(&note.to_string()));
        if corosync.is_some() {
            print_stderr("To write corosync.conf and its key as well, name an output directory with -o.");
        }
        return print_stdout(configuration).map(|_| 0);
    };
    let corosync = corosync.map(|corosync| Converted::new(&corosync, &args.address)).transpose()?;
    if corosync.as_ref().is_some_and(|corosync| corosync.links() > 1) {
        notes.retain(|note| !matches!(note.advice, Advice::SecondLink { .. }));
    }
    let names: Vec<&str> = std::iter::once(CLUSTER).chain(corosync.iter().flat_map(|_| COROSYNC)).collect();
    if let Some(present) = names.iter().map(|name| folder.join(name)).find(|path| path.exists() && !args.force) {
        let problem =
            format_args!("{} exists already: choose another directory, or add --force to replace it", present.display());
        return Err(CommandError::new(status::CANNOT_CREATE, problem));
    }
    if let Some(corosync) = corosync {
        corosync.write(folder)?;
    }
    write(&folder.join(CLUSTER), &configuration)?;
    notes.iter().for_each(|note| print_stderr(&note.to_string()));
    print_stdout(format!("Wrote {} to {}\n", names.join(", "), folder.display())).map(|_| 0)
}

/// Reads a file. Returns its name and text. Old files may be in Latin 1, where each byte is a letter.
fn read(path: &Path) -> Result<(String, String), CommandError> {
    let name = path.display().to_string();
    let unreadable = |error: &dyn Display| CommandError::new(status::UNREADABLE, format_args!("{name}: {error}"));
    match pengine_host::files::read(path) {
        Ok(text) => Ok((name, text)),
        Err(ReadError::NoText { .. }) => {
            let bytes = fs::read(path).map_err(|error| unreadable(&error))?;
            Ok((name, bytes.into_iter().map(char::from).collect()))
        }
        Err(error) => Err(unreadable(&error)),
    }
}

/// Writes the configuration for its owner only, because it can have passwords of fence devices.
fn write(path: &Path, text: &str) -> Result<(), CommandError> {
    let write = || {
        if let Some(folder) = path.parent() {
            fs::create_dir_all(folder)?;
        }
        // An existing file can have other permissions.
        if path.exists() {
            fs::remove_file(path)?;
        }
        fs::OpenOptions::new().write(true).create_new(true).mode(0o600).open(path)?.write_all(text.as_bytes())
    };
    write().map_err(|error| CommandError::new(status::CANNOT_WRITE, format_args!("can't write {}: {error}", path.display())))
}
