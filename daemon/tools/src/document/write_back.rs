//! Some commands of `pcs` read the CIB, edit it, and replace the whole configuration. This keeps what others have changed meanwhile (NODE-65).

use std::fs;

use pengine::Cib;
use pengine::cib::{EditableCib, ElementRef, write_xml};
use pengine_control::{Refusal, SavedConfiguration, Version};

use super::{epochs, parse, replace, version_of};
use crate::session::{Session, ToolError};

/// Reads the configurations that the node has saved, up to a version.
pub type SavedConfigurations<'s> = &'s dyn Fn(Version) -> Vec<SavedConfiguration>;

/// Whether a process gets its XML from `pcs` through a pipe. `pcs` names a file instead when a person pushes or restores one. A process
/// that is out of sight, as in another container, counts as any other caller.
#[must_use]
pub fn is_piped_by_pcs(process: i32) -> bool {
    let read = |process: &str, file: &str| fs::read_to_string(format!("/proc/{process}/{file}")).ok();
    let process = process.to_string();
    let parent_name = || {
        let status = read(&process, "status")?;
        read(status.lines().find_map(|line| line.strip_prefix("PPid:"))?.trim(), "comm")
    };
    read(&process, "cmdline").is_some_and(|line| line.split('\0').any(|word| word == "--xml-pipe"))
        && parent_name().is_some_and(|name| name == "pcs\n")
}

/// An edit that `pcs` has made in a CIB that it has read from the cluster.
pub(crate) struct WriteBack<'d> {
    document: ElementRef<'d>,
    original: EditableCib,
}

impl<'d> WriteBack<'d> {
    /// Whether this replacement has the form of one. A checkpoint or a backup has no state of the nodes.
    pub(crate) fn is_shape(scope: Option<&str>, document: ElementRef<'_>) -> bool {
        let has_state = document.child("status").is_some_and(|status| status.child("node_state").is_some());
        scope == Some("configuration") && document.name() == "cib" && has_state
    }

    /// Finds the configuration from which the document was made. `view` gives it the form in which the tool has shown it.
    pub(crate) fn find(session: &mut Session<'_>, document: ElementRef<'d>, view: fn(&mut Cib)) -> Result<Self, ToolError> {
        let (base, (text, present)) = (version_of(document), session.cluster_cib()?);
        let text = if epochs(base) == epochs(present) {
            text
        } else {
            let saved = session.saved_configurations(present)?.into_iter().find(|saved| epochs(saved.version) == epochs(base));
            saved.ok_or_else(|| ToolError::outdated(Refusal::Stale { base, present }))?.xml
        };
        let mut original = parse(text)?;
        view(&mut original);
        Ok(Self { document, original: configuration_of(original.root())? })
    }

    /// Makes the edit in the present CIB.
    pub(crate) fn apply(&self, cib: &mut Cib) -> Result<(), ToolError> {
        let mut present = configuration_of(cib.root())?;
        // A merge doesn't carry over comments, so it is only for the rare case that needs it.
        if present.to_xml() == self.original.to_xml() {
            return replace(cib, Some("configuration"), self.document);
        }
        present.merge(&self.original, &configuration_of(self.document)?);
        replace(cib, Some("configuration"), present.root())
    }
}

fn configuration_of(document: ElementRef<'_>) -> Result<EditableCib, ToolError> {
    let configuration = document.child("configuration").ok_or_else(|| ToolError::no_such("the document has no <configuration>"))?;
    EditableCib::parse(&format!(r#"<cib validate-with="none">{}</cib>"#, write_xml(configuration))).map_err(ToolError::unusable)
}
