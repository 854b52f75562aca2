//! The CIB that tools read and change: that of the cluster, or the file of `CIB_shadow` or `CIB_file`.

mod difference;
mod edit;
mod patch;
mod xpath;

use std::path::Path;

use pengine::Cib;
use pengine::cib::ElementRef;
use pengine_control::{Change, CibChange, ClientError, Refusal, Reply, Request, Version};
use pengine_host::files::NewFile;

use super::session::{Session, ToolError, unexpected_reply};

pub(super) use difference::difference;
pub(super) use edit::{create, delete, modify, replace};
pub(super) use patch::apply;
pub(super) use xpath::{path_of, select};

/// How often a change is repeated because another one came first.
const ATTEMPTS: usize = 20;

/// A change of a document.
type Edit<'e> = &'e dyn Fn(&mut Cib) -> Result<(), ToolError>;

impl Session<'_> {
    /// The document as text.
    pub(super) fn cib_text(&mut self) -> Result<String, ToolError> {
        match self.file() {
            Some(path) => read(path),
            None => Ok(self.cluster_cib()?.0),
        }
    }

    /// The document.
    pub(super) fn cib(&mut self) -> Result<Cib, ToolError> {
        parse(self.cib_text()?)
    }

    fn cluster_cib(&mut self) -> Result<(String, Version), ToolError> {
        match self.ask(&Request::Cib { section: None })? {
            Reply::Cib { xml, version } => Ok((xml, version)),
            other => Err(unexpected_reply(other)),
        }
    }

    /// Changes the configuration. If it has changed since it was read, the change is made again.
    pub(super) fn change_cib(&mut self, edit: Edit<'_>) -> Result<(), ToolError> {
        if let Some(path) = self.file() {
            let mut cib = parse(read(path)?)?;
            edit(&mut cib)?;
            return write(path, &mut cib);
        }
        for _ in 0..ATTEMPTS {
            let (text, version) = self.cluster_cib()?;
            let mut cib = parse(text)?;
            edit(&mut cib)?;
            let change = Change::Cib(CibChange::Replace { xml: cib.to_xml(), base: Some(version) });
            match self.try_change(change)? {
                Err(ClientError::Refused(Refusal::Stale { .. })) => {}
                result => return Ok(result?),
            }
        }
        Err(ToolError::outdated("others change the configuration all the time; try again"))
    }

    /// Replaces the configuration.
    pub(super) fn replace_cib(&mut self, xml: String) -> Result<(), ToolError> {
        let mut cib = parse(xml.clone())?;
        if let Some(path) = self.file() {
            return write(path, &mut cib);
        }
        match self.try_change(Change::Cib(CibChange::Replace { xml, base: Some(version_of(cib.root())) }))? {
            Err(ClientError::Refused(stale @ Refusal::Stale { .. })) => Err(ToolError::outdated(stale)),
            result => Ok(result?),
        }
    }
}

/// The version in the attributes of an element.
fn version_of(element: ElementRef<'_>) -> Version {
    let number = |name| element.attr(name).and_then(|text| text.parse().ok()).unwrap_or(0);
    Version { admin_epoch: number("admin_epoch"), epoch: number("epoch"), num_updates: number("num_updates") }
}

/// Reads a file from a command line.
pub(super) fn read(path: &Path) -> Result<String, ToolError> {
    pengine_host::files::read(path).map_err(|error| ToolError::no_such(format_args!("can't read {}: {error}", path.display())))
}

pub(super) fn parse(text: String) -> Result<Cib, ToolError> {
    Cib::parse(text).map_err(ToolError::unusable)
}

/// Writes a changed document back to its file.
fn write(path: &Path, cib: &mut Cib) -> Result<(), ToolError> {
    let (root, version) = (cib.root().element_id(), version_of(cib.root()));
    cib.tree_mut().set(root, "epoch", &version.epoch.saturating_add(1).to_string());
    cib.tree_mut().set(root, "num_updates", "0");
    let written = NewFile::create(path).and_then(|file| file.write(&cib.to_xml()));
    written.map_err(|error| ToolError::failed(format_args!("can't write {}: {error}", path.display())))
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

#[cfg(test)]
mod tests;
