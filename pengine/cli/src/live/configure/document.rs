//! The configuration that a command works on: that of the running cluster, or a file.

use std::path::Path;

use pengine::check::check;
use pengine::cib::storable::check_element;
use pengine::cib::{EditableCib, write_xml};
use pengine::crm_language::{WriteOptions, is_language, put_nodes_online, write};
use pengine::simulate::{SessionOptions, simulate};
use pengine::{AgentRecords, Cib};
use pengine_control::{Change, CibChange, Original, Version};
use pengine_host::time_zone::with_assumed_zone;

use super::super::super::input::Source;
use super::super::super::output::{NewFile, print_note, print_stdout, write_chunks};
use super::super::super::{CommandError, real_now, status};
use super::super::change::{Submission, original_of};
use super::super::compat::stop_removed;
use super::super::preview::{check_agents, check_edit, print_findings};
use super::super::{Daemon, end_last_line};
use super::EditArgs;
use crate::pasted::is_lone_configuration;

pub(super) enum Document<'d> {
    File(&'d Path),
    Cluster(&'d Daemon),
}

/// The configuration that an edit was made from.
pub(super) struct Base {
    /// A file has none.
    version: Option<Version>,
    original: Option<Box<Original>>,
}

impl Base {
    /// For an edit that can be applied to a later configuration, too. It replaces the elements with these ids as a whole.
    pub fn of(before: &EditableCib, version: Option<Version>, replaced: Vec<String>) -> Self {
        Self { version, original: version.and_then(|_| original_of(before, replaced)) }
    }

    /// For an edit that replaces everything.
    pub fn exactly(version: Option<Version>) -> Self {
        Self { version, original: None }
    }

    /// The change that replaces this configuration.
    pub fn replacement(&self, cib: &EditableCib) -> Submission {
        Submission::from(self.change_to(cib.to_xml())).made_from(self.original.clone())
    }

    fn change_to(&self, xml: String) -> Change {
        Change::Cib(CibChange::Replace { xml, base: self.version })
    }
}

impl<'d> Document<'d> {
    pub fn new(file: Option<&'d Path>, daemon: &'d Daemon) -> Self {
        file.map_or(Self::Cluster(daemon), Self::File)
    }

    /// Reads the CIB, for a running cluster with its version. A file that doesn't exist is an empty CIB.
    pub fn read(&self) -> Result<(EditableCib, Option<Version>), CommandError> {
        match self {
            Self::File(path) => {
                let source = Source::of(path);
                if !path.exists() && path.as_os_str() != "-" {
                    return Ok((EditableCib::empty("pacemaker-4.0"), None));
                }
                let cib = source.parse_editable(&source.read_text()?);
                Ok((cib.map_err(|error| CommandError { status: status::UNREADABLE, ..error })?, None))
            }
            Self::Cluster(daemon) => daemon.configuration().map(|(cib, version)| (cib, Some(version))),
        }
    }

    /// Gives a loaded configuration what agents have recorded. A file with a status counts as live, because it may be a shadow or
    /// working copy that goes back to its cluster.
    pub fn keep_records(&self, before: &EditableCib, loaded: &mut EditableCib) -> AgentRecords {
        let has_status = before.root().child("status").is_some_and(|status| status.child("node_state").is_some());
        if has_status || matches!(self, Self::Cluster(_)) { AgentRecords::keep(before, loaded) } else { AgentRecords::default() }
    }

    /// Compares changed resources with their agents. A file may be for other machines, so it gets only warnings.
    pub fn check_agents(&self, before: &EditableCib, after: &EditableCib, edit: &EditArgs) -> Result<(), CommandError> {
        let is_file = matches!(self, Self::File(_));
        check_agents(before.root(), after.root(), edit.change.is_forced() || is_file, !is_file)
    }

    /// Shows what the cluster would do after a change.
    pub fn show_plan(&self, cib: &EditableCib, base: &Base, edit: &EditArgs) -> Result<(), CommandError> {
        match self {
            Self::File(_) => {
                let mut cib = cib.clone();
                // A configuration without state would have no plan.
                if cib.root().child("status").is_none_or(|status| status.children().next().is_none()) {
                    put_nodes_online(&mut cib);
                }
                let xml = cib.to_xml();
                print_findings(&check(&xml, real_now()).map(|found| found.findings).unwrap_or_default());
                let cib = Cib::parse(xml).map(with_assumed_zone).map_err(|error| CommandError::new(status::SOFTWARE, error))?;
                let options = SessionOptions { process: true, execute: true, real_now: real_now(), ..SessionOptions::default() };
                let session = simulate(cib, &options).map_err(|error| CommandError::new(status::SOFTWARE, error))?;
                write_chunks(&session.output).map_err(|error| CommandError::new(status::CANNOT_WRITE, error))
            }
            Self::Cluster(daemon) => {
                check_edit(daemon, &base.change_to(cib.to_xml()), base.original.clone(), edit.refuses())?;
                print_stdout(end_last_line(edit.change.plan(daemon, &base.replacement(cib))?.plan)).map(|_| ())
            }
        }
    }

    /// Saves a changed CIB. Fails if somebody else has changed the same things in the cluster's since it was read. `named` are the
    /// resources that the command names.
    pub fn save(&self, cib: &EditableCib, base: &Base, edit: &EditArgs, named: &[String]) -> Result<(), CommandError> {
        check_element(cib.root()).map_err(|problem| CommandError::new(status::UNUSABLE, problem))?;
        match self {
            Self::File(_) if edit.change.is_dry_run() => self.show_plan(cib, base, edit),
            Self::File(path) if Source::of(path).is_compressed() => {
                let reason = format_args!("{} is compressed; decompress it, and edit the decompressed file", path.display());
                Err(CommandError::new(status::CANNOT_CREATE, reason))
            }
            Self::File(path) => {
                if !path.exists() {
                    print_note(format!("{} is a new file", path.display()));
                }
                let failed = |error| {
                    CommandError::new(status::CANNOT_CREATE, format_args!("could not write '{}': {error}", path.display()))
                };
                // The file stays in its form.
                let old = Source::of(path).read_text().ok();
                let is_text = old.as_deref().map_or_else(|| path.extension().is_some_and(|end| end == "crm"), is_language);
                let text = if is_text {
                    write(cib, &WriteOptions::default()) + &last_comments(&old.unwrap_or_default())
                } else if old.as_deref().is_some_and(is_lone_configuration) {
                    cib.section("configuration").map(write_xml).unwrap_or_default()
                } else {
                    cib.to_xml()
                };
                NewFile::create(path).and_then(|file| file.write(&text)).map_err(failed)
            }
            Self::Cluster(daemon) => {
                let xml = cib.to_xml();
                check_edit(daemon, &base.change_to(xml.clone()), base.original.clone(), edit.refuses())?;
                let deadline = edit.change.deadline();
                let version = if edit.change.is_forced() {
                    base.version
                } else {
                    stop_removed(daemon, &xml, base.version, (&edit.change, named), deadline)?
                };
                edit.change.make_until(
                    daemon,
                    Submission::from(Change::Cib(CibChange::Replace { xml, base: version }))
                        .made_from(base.original.clone())
                        .naming(named)
                        .restoring(!edit.change.is_forced()),
                    deadline,
                )
            }
        }
    }
}

/// Returns the comments at the end of a text. No element of the CIB holds them (LANG-2).
fn last_comments(text: &str) -> String {
    let lines = text.lines().rev().filter(|line| !line.trim().is_empty());
    let comments: Vec<&str> = lines.take_while(|line| line.trim_start().starts_with('#')).collect();
    comments.iter().rev().flat_map(|line| [line, "\n"]).collect()
}
