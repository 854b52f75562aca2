//! The CIB that tools read and change: that of the cluster, or the file of `CIB_shadow` or `CIB_file`.

mod cluster;
mod difference;
mod edit;
mod file;
mod older;
mod patch;
mod write_back;
mod xpath;

use std::io::stdin;
use std::path::{Path, PathBuf};

use clap::Args;
use pengine::Cib;
use pengine::cib::ElementRef;
use pengine_control::Version;
use pengine_controller::core::parse_noting_schema;
use pengine_host::time_zone::with_assumed_zone;

use super::session::{Session, ToolError};

pub(super) use cluster::{for_clients, is_slip, schema_for_clients, transient_attributes};
pub(super) use difference::difference;
pub(super) use edit::{create, delete, modify, modify_element, replace, replace_element};
pub(super) use patch::{apply, apply_changes};
pub(super) use write_back::WriteBack;
pub use write_back::piping_pcs;
pub(super) use xpath::{path_of, select};

/// A change of a document.
type Edit<'e> = &'e dyn Fn(&mut Cib) -> Result<(), ToolError>;

/// What an edit relies on beside the things that it changes. If somebody else changes that first, the edit is made again.
#[derive(Debug, Clone)]
pub(super) enum Reliance {
    /// The elements with these ids, which it replaces.
    Elements(Vec<String>),
    /// The whole configuration, because it replaces a section or names a version.
    Everything,
}

impl Reliance {
    pub(super) const NOTHING: Self = Self::Elements(Vec::new());

    /// That of replacing an element with this one.
    pub(super) fn of_replacement(element: ElementRef<'_>) -> Self {
        element.id().map_or(Self::Everything, |id| Self::Elements(vec![id.to_owned()]))
    }

    pub(super) fn of_patch(patch: ElementRef<'_>) -> Self {
        if patch.child("version").is_some() { Self::Everything } else { Self::NOTHING }
    }

    /// That of several edits that count as one.
    pub(super) fn of_all(all: impl IntoIterator<Item = Self>) -> Self {
        all.into_iter().fold(Self::NOTHING, |one, other| match (one, other) {
            (Self::Elements(one), Self::Elements(other)) => Self::Elements([one, other].concat()),
            _ => Self::Everything,
        })
    }
}

/// XML from the command line.
#[derive(Debug, Args)]
#[group(id = "input", multiple = false)]
pub(super) struct InputArgs {
    /// The XML
    #[arg(short = 'X', long, value_name = "XML")]
    xml_text: Option<String>,
    /// The file with the XML
    #[arg(short = 'x', long, value_name = "FILE")]
    xml_file: Option<PathBuf>,
    /// Read the XML from standard input
    #[arg(short = 'p', long)]
    xml_pipe: bool,
}

impl InputArgs {
    /// Reads it. None if the command line names none.
    pub(super) fn read(&self) -> Result<Option<String>, ToolError> {
        let file = self.xml_file.as_deref().or(self.xml_pipe.then_some(Path::new("-")));
        Ok(file.map(read).transpose()?.or_else(|| self.xml_text.clone()))
    }
}

impl Session<'_> {
    /// The document as text for the tool's caller.
    pub(super) fn cib_text(&mut self) -> Result<String, ToolError> {
        match self.file() {
            Some(path) => read(path),
            None => cluster::for_clients(self.cluster_cib()?.0),
        }
    }

    /// The document.
    pub(super) fn cib(&mut self) -> Result<Cib, ToolError> {
        parse(match self.file() {
            Some(path) => read(path)?,
            None => self.cluster_cib()?.0,
        })
        .map(with_assumed_zone)
    }

    /// Changes the document.
    pub(super) fn change_cib(&mut self, edit: Edit<'_>) -> Result<(), ToolError> {
        self.change_cib_relying_on(&Reliance::NOTHING, edit)
    }

    /// The same for an edit that relies on more than it changes.
    pub(super) fn change_cib_relying_on(&mut self, reliance: &Reliance, edit: Edit<'_>) -> Result<(), ToolError> {
        match self.file() {
            Some(path) => self.change_file(path, edit),
            None => self.change_cluster(reliance, edit),
        }
    }

    /// Replaces the document. A cluster keeps its state, and refuses an older version.
    pub(super) fn replace_cib(&mut self, xml: String) -> Result<(), ToolError> {
        let new = parse(xml.clone())?;
        match self.file() {
            Some(path) => self.change_file(path, &|cib| {
                cib.clone_from(&new);
                Ok(())
            }),
            None => self.replace_in_cluster(xml, &new),
        }
    }
}

/// The version in the attributes of an element.
fn version_of(element: ElementRef<'_>) -> Version {
    let number = |name| element.attr(name).and_then(|text| text.parse().ok()).unwrap_or(0);
    Version { admin_epoch: number("admin_epoch"), epoch: number("epoch"), num_updates: number("num_updates") }
}

/// The part of a version that counts changes of the configuration.
fn epochs(version: Version) -> (u32, u32) {
    (version.admin_epoch, version.epoch)
}

/// Reads a file from a command line. `-` is standard input.
pub(super) fn read(path: &Path) -> Result<String, ToolError> {
    let text = if path == Path::new("-") { pengine_host::files::read_stream(stdin()) } else { pengine_host::files::read(path) };
    text.map_err(|error| ToolError::no_such(format_args!("can't read {}: {error}", path.display())))
}

pub(super) fn parse(text: String) -> Result<Cib, ToolError> {
    parse_noting_schema(text).map_err(ToolError::unusable)
}

/// Parses XML elements from a command line, in a `cib` element.
pub(super) fn fragment(xml: &str) -> Result<Cib, ToolError> {
    let xml = xml.trim_start();
    let declared = xml.strip_prefix("<?xml").and_then(|rest| rest.split_once("?>")).map(|(_, rest)| rest);
    // The parser reads whole documents.
    let wrapped = format!("<cib validate-with=\"none\">{}</cib>", declared.unwrap_or(xml));
    let cib =
        Cib::parse(wrapped).map_err(|error| ToolError::unusable(format_args!("that is no XML that can be used: {error}")))?;
    if elements_of(&cib).next().is_none() {
        return Err(ToolError::unusable("there is no XML element to change anything by"));
    }
    Ok(cib)
}

/// The elements of a fragment.
pub(super) fn elements_of(fragment: &Cib) -> impl Iterator<Item = ElementRef<'_>> {
    // A parsed document always has a status section, even if the text has none.
    fragment.root().children().filter(|element| element.position().is_some())
}

/// The first element of a fragment, as it is written.
pub(super) fn top_of(fragment: &Cib) -> ElementRef<'_> {
    elements_of(fragment).next().unwrap_or(fragment.root())
}

#[cfg(test)]
mod tests;
