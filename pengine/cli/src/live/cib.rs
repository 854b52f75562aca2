//! `pengine cib`: shows and changes the CIB.

use std::path::PathBuf;
use std::time::Instant;

use clap::{Args, Subcommand};
use pengine::cib::EditableCib;
use pengine::{AgentRecords, KeptHolds};
use pengine_control::{Change, CibChange, Reply, Request, Version, exit_status};
use pengine_controller::core::with_own_schema;
use serde_json::json;

use super::super::CommandError;
use super::super::input::Source;
use super::super::output::{print_note, print_warning};
use super::change::{ChangeArgs, Submission, repeat_if_stale};
use super::preview::{Refuses, check_change};
use super::{CommonArgs, Daemon, end_last_line, unexpected_reply};

const EXAMPLES: &str = "\
Examples:
  Change the configuration in an editor; 'replace' fails if somebody else has changed it meanwhile:
    pengine cib query > cib.xml && editor cib.xml
    pengine cib replace cib.xml --dry-run
    pengine cib replace cib.xml
  Change one value; 'pengine cib query' shows its id:
    echo '<modify><nvpair id=\"cib-bootstrap-options-fencing-enabled\" value=\"true\"/></modify>' | pengine cib patch -";

const FORCED_REPLACE: &str = "Replace the configuration regardless of its version, even if it has errors or there is no quorum; without quorum the change \
     can be lost";

/// Show and change the CIB
#[derive(Debug, Args)]
#[command(after_help = EXAMPLES)]
pub(in super::super) struct CibArgs {
    #[command(flatten)]
    pub(super) common: CommonArgs,
    #[command(subcommand)]
    command: CibCommand,
}

#[derive(Debug, Subcommand)]
enum CibCommand {
    /// Show the CIB
    #[command(aliases = ["show", "get"])]
    Query {
        /// Show only this section: configuration, status, nodes, resources, constraints, ...
        #[arg(long, value_name = "NAME")]
        section: Option<String>,
    },
    /// Replace the whole configuration
    #[command(mut_arg("force", |force| force.help(FORCED_REPLACE).conflicts_with("base")))]
    Replace {
        /// A complete CIB, may be compressed; `-` is standard input; its status section is ignored
        file: PathBuf,
        #[command(flatten)]
        args: EditArgs,
        /// Restore the present configuration if a resource that the new one lacks doesn't stop
        #[arg(long)]
        stop_first: bool,
    },
    /// Create, modify or delete elements
    Patch {
        /// `<create parent="ID">…</create>`, `<modify>…</modify>` or `<delete>…</delete>`, or a `<patch>` with several of them;
        /// `-` is standard input
        file: PathBuf,
        #[command(flatten)]
        args: EditArgs,
    },
}

#[derive(Debug, Args)]
struct EditArgs {
    /// Change nothing unless the CIB is still at this version, such as 0.12.3 [default for 'replace': the version in FILE]
    #[arg(long, value_name = "VERSION")]
    base: Option<Version>,
    /// Change nothing if 'pengine check' would find new problems; without this, only errors keep a change from being made
    #[arg(long)]
    strict: bool,
    #[command(flatten)]
    change: ChangeArgs,
}

impl EditArgs {
    fn check(&self, daemon: &Daemon, change: CibChange) -> Result<(), CommandError> {
        let is_forced = self.change.is_forced();
        let preview = check_change(daemon, &Change::Cib(change), Refuses::of(self.strict, is_forced))?;
        preview.map_or(Ok(()), |preview| preview.check_agents(daemon, is_forced))
    }

    fn make(&self, daemon: &Daemon, change: CibChange, restores: bool, deadline: Option<Instant>) -> Result<(), CommandError> {
        self.change.make_until(daemon, Submission::from(Change::Cib(change)).restoring(restores), deadline)
    }
}

impl CibArgs {
    pub(super) fn run(&self, daemon: &Daemon) -> Result<(), CommandError> {
        match &self.command {
            CibCommand::Query { section } => query(daemon, section.clone()),
            CibCommand::Replace { file, args, stop_first } => {
                let is_forced = args.change.is_forced();
                let source = Source::of(file);
                let xml = without_status(source.read_text()?);
                let base = if is_forced {
                    None
                } else {
                    args.base.map_or_else(|| base_version(daemon, &source, &xml), |base| Ok(Some(base)))?
                };
                let deadline = args.change.deadline();
                let replace = || {
                    let mut xml = xml.clone();
                    // Even a forced change must not overwrite what an agent records meanwhile.
                    let base = base.or(keep_records(daemon, &mut xml)?);
                    args.check(daemon, CibChange::Replace { xml: xml.clone(), base })?;
                    args.make(daemon, CibChange::Replace { xml, base }, *stop_first, deadline)
                };
                if base.is_some() { replace() } else { repeat_if_stale(replace) }
            }
            CibCommand::Patch { file, args } => {
                let patch = CibChange::Patch { xml: Source::of(file).read_text()?, base: args.base };
                args.check(daemon, patch.clone())?;
                args.make(daemon, patch, false, args.change.deadline())
            }
        }
    }
}

/// Leaves out the status, which the daemon ignores, and which can make a request too long. The daemon says what is wrong with a text
/// that can't be read.
fn without_status(xml: String) -> String {
    let has_status = |cib: &EditableCib| cib.root().child("status").is_some_and(|status| status.children().next().is_some());
    EditableCib::parse(&xml).ok().filter(has_status).map_or(xml, |cib| cib.to_xml_without_status())
}

/// Gives a CIB what agents have recorded, and an older one also the holds. If it is a copy of the present configuration, each difference is the user's own edit.
/// Returns the version that the records are from.
fn keep_records(daemon: &Daemon, xml: &mut String) -> Result<Option<Version>, CommandError> {
    // Without resources, there are no agents.
    if !xml.contains("<primitive") {
        return Ok(None);
    }
    let (live, version) = daemon.cib_text(None)?;
    let age = version_of(xml).map(configuration).cmp(&Some(configuration(version)));
    if age.is_eq() {
        return Ok(Some(version));
    }
    match (EditableCib::parse(&live), EditableCib::parse(xml)) {
        (Ok(live), Ok(mut new)) => {
            let mut notes = AgentRecords::keep(&live, &mut new).notes();
            if age.is_lt() {
                notes.extend(KeptHolds::keep(&live, &mut new).note());
            }
            if !notes.is_empty() {
                *xml = new.to_xml();
            }
            notes.into_iter().for_each(print_note);
        }
        // This command is the way to replace such a CIB.
        (Err(error), _) => {
            print_warning(format_args!("the present CIB can't be read, so what agents have recorded is lost: {error}"))
        }
        // The cluster says what is wrong with it.
        (_, Err(_)) => {}
    }
    Ok(Some(version))
}

/// The part of a version that changes with the configuration.
fn configuration(version: Version) -> (u32, u32) {
    (version.admin_epoch, version.epoch)
}

/// Returns the version that a file may replace: the version in the file, or the current one if the file's is newer.
fn base_version(daemon: &Daemon, source: &Source, xml: &str) -> Result<Option<Version>, CommandError> {
    let Some(file_version) = version_of(xml) else { return Ok(None) };
    let current = match daemon.status() {
        Ok(status) => status.version,
        // Access control lists may allow a user to read the CIB, but not the status.
        Err(_) => match daemon.ask(&Request::Cib { section: None })? {
            Reply::Cib { version, .. } => version,
            other => return Err(unexpected_reply(other)),
        },
    };
    if configuration(file_version) < configuration(current) {
        let reason = format_args!(
            "the CIB from {} is based on version {file_version}, but the configuration has since changed to version {current}; \
             query the CIB again and repeat the change, or use --force",
            source.name()
        );
        return Err(CommandError::new(exit_status::FAILED, reason));
    }
    Ok(Some(if configuration(file_version) > configuration(current) { current } else { file_version }))
}

/// Reads the version in a document. Returns `None` if the document is invalid: the daemon reports the error.
fn version_of(xml: &str) -> Option<Version> {
    let document = roxmltree::Document::parse(xml).ok()?;
    let number = |name| document.root_element().attribute(name).and_then(|text| text.parse().ok());
    let epoch = number("epoch")?;
    let (admin_epoch, num_updates) = (number("admin_epoch").unwrap_or(0), number("num_updates").unwrap_or(0));
    Some(Version { admin_epoch, epoch, num_updates })
}

fn query(daemon: &Daemon, section: Option<String>) -> Result<(), CommandError> {
    match daemon.ask(&Request::Cib { section })? {
        Reply::Cib { xml, version } => {
            let xml = with_own_schema(xml);
            daemon.show(|_| end_last_line(xml.clone()), &json!({ "version": version, "xml": xml }))
        }
        other => Err(unexpected_reply(other)),
    }
}
