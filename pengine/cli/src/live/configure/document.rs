//! The configuration that a command works on: that of the running cluster, or a file.

use std::path::Path;

use pengine::check::check;
use pengine::cib::storable::check_element;
use pengine::cib::{EditableCib, write_xml};
use pengine::crm_language::{WriteOptions, is_language, write};
use pengine::outcome::Prediction;
use pengine::search::Events;
use pengine::{AgentRecords, Cib, KeptHolds, Settings};
use pengine_control::{Change, CibChange, Original, Version};
use pengine_controller::forecast::of_prediction;
use pengine_host::agents::AgentCatalog;

use super::super::super::input::Source;
use super::super::super::output::{NewFile, print_note, print_stdout};
use super::super::super::{CommandError, real_now, status};
use super::super::change::{Submission, original_of};
use super::super::palette::Palette;
use super::super::preview::{check_agents, check_edit, print_findings};
use super::super::{Daemon, plan};
use super::EditArgs;
use crate::pasted::is_lone_configuration;
use crate::situation::{Situation, unusable};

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
        Submission::from(self.change_to(cib.to_xml_without_status())).made_from(self.original.clone())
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

    /// A file with a status counts as live, because it may be a shadow or working copy that goes back to its cluster.
    fn is_live(&self, cib: &EditableCib) -> bool {
        matches!(self, Self::Cluster(_)) || cib.root().child("status").is_some_and(|status| status.child("node_state").is_some())
    }

    /// Gives a loaded configuration what agents have recorded.
    pub fn keep_records(&self, before: &EditableCib, loaded: &mut EditableCib) -> AgentRecords {
        if self.is_live(before) { AgentRecords::keep(before, loaded) } else { AgentRecords::default() }
    }

    /// Gives the configuration of a file what agents have recorded, and the holds that it is silent about. Returns the notes on that.
    pub fn keep_records_and_holds(&self, before: &EditableCib, loaded: &mut EditableCib) -> Vec<String> {
        let mut notes = self.keep_records(before, loaded).notes();
        if self.is_live(before) {
            notes.extend(KeptHolds::keep(before, loaded).note());
        }
        notes
    }

    /// The agents that the resources can use.
    pub fn agents(&self) -> AgentCatalog {
        match self {
            Self::File(_) => AgentCatalog::new(),
            Self::Cluster(daemon) => pengine_host::daemon::agents(&daemon.socket),
        }
    }

    /// Compares changed resources with their agents. A file may be for other machines, so it gets only warnings.
    pub fn check_agents(&self, before: &EditableCib, after: &EditableCib, edit: &EditArgs) -> Result<(), CommandError> {
        let is_file = matches!(self, Self::File(_));
        check_agents(&self.agents(), before.root(), after.root(), edit.change.is_forced() || is_file, !is_file)
    }

    /// Shows what the cluster would do after a change.
    pub fn show_plan(&self, cib: &EditableCib, base: &Base, edit: &EditArgs) -> Result<(), CommandError> {
        match self {
            Self::File(path) => {
                print_findings(&check(&cib.to_xml(), real_now()).map(|found| found.findings).unwrap_or_default());
                print_stdout(plan::text(Palette::of_process(), &of_prediction(&self.predict(Source::of(path), cib)?))).map(|_| ())
            }
            Self::Cluster(daemon) => {
                check_edit(daemon, &base.change_to(cib.to_xml()), base.original.clone(), edit.refuses())?;
                print_stdout(edit.change.plan(daemon, &base.replacement(cib))?.text(daemon.palette)).map(|_| ())
            }
        }
    }

    /// What the cluster in a file would do with a changed configuration.
    fn predict(&self, source: Source, changed: &EditableCib) -> Result<Prediction, CommandError> {
        let changed = source.parse(changed.to_xml())?;
        // Standard input can't be read again. It and a file without nodes stand for a cluster in which nothing runs yet.
        let old = (source != Source::StandardInput).then(|| self.read()).transpose()?.map(|(cib, _)| cib);
        let old = old.filter(|old| old.section("nodes").is_some_and(|nodes| nodes.children().next().is_some()));
        let text =
            old.map_or_else(|| changed.to_xml_without(|at| matches!(at.name(), "resources" | "constraints")), |old| old.to_xml());
        let Situation { source, cluster, .. } = Situation::of_text(source, &text, None)?;
        cluster
            .predict_after(&cluster.with_configuration_of(&changed), &Events::default())
            .map_err(|error| unusable(&source, error))
    }

    /// Fails if a change takes a file past a limit. A cluster judges that itself.
    fn check_limits(&self, changed: &EditableCib) -> Result<(), CommandError> {
        let parse = |cib: &EditableCib| Cib::parse(cib.to_xml()).map_err(|error| CommandError::new(status::UNUSABLE, error));
        let (changed, settings) = (parse(changed)?, Settings { now: real_now(), ..Settings::default() });
        if changed.check_limits(&settings).is_ok() {
            return Ok(());
        }
        let judged = changed.check_limits_since(&parse(&self.read()?.0)?, &settings);
        judged.map_err(|excess| CommandError::new(status::UNUSABLE, format_args!("nothing was changed, because {excess}")))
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
                self.check_limits(cib)?;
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
                NewFile::create_for_cib(path).and_then(|file| file.write(&text)).map_err(failed)
            }
            Self::Cluster(daemon) => {
                let xml = cib.to_xml_without_status();
                check_edit(daemon, &base.change_to(xml.clone()), base.original.clone(), edit.refuses())?;
                let deadline = edit.change.deadline();

                edit.change.make_until(
                    daemon,
                    Submission::from(Change::Cib(CibChange::Replace { xml, base: base.version }))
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
