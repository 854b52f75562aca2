//! Some commands of `pcs` read the CIB, edit it, and replace the whole configuration. This keeps what others have changed meanwhile (NODE-65).

use std::fs;
use std::io;

use pengine::Cib;
use pengine::cib::{EditableCib, ElementRef, write_xml};
use pengine_control::Refusal;
use rustix::io::Errno;

use super::{epochs, parse, replace, version_of};
use crate::session::{Session, ToolError};

/// The name under which the changes of a process are saved, such as `pcs[4711]`, if `pcs` pipes XML to it. `pcs` names a file instead when
/// a person pushes one. A process that is out of sight, as in another container, counts as any other caller.
pub fn piping_pcs(process: i32) -> io::Result<Option<String>> {
    if !read_proc(process, "cmdline")?.is_some_and(|line| line.split('\0').any(|word| word == "--xml-pipe")) {
        return Ok(None);
    }
    let Some(parent) = if_visible(pengine_host::processes::parent_of(process))? else { return Ok(None) };
    Ok(read_proc(parent, "comm")?.filter(|name| name == "pcs\n").map(|_| format!("pcs[{parent}]")))
}

fn read_proc(process: i32, file: &str) -> io::Result<Option<String>> {
    let bytes = if_visible(fs::read(format!("/proc/{process}/{file}")))?;
    Ok(bytes.map(|bytes| String::from_utf8_lossy(&bytes).into_owned()))
}

/// What was read about a process. None if the process has ended or is hidden.
fn if_visible<T>(read: io::Result<T>) -> io::Result<Option<T>> {
    match read {
        Ok(value) => Ok(Some(value)),
        Err(error) => match Errno::from_io_error(&error) {
            Some(Errno::NOENT | Errno::SRCH | Errno::ACCESS | Errno::PERM) => Ok(None),
            _ => Err(error),
        },
    }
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

    /// Finds what this run of `pcs` takes for the configuration: the version that it has read, with what it has written since. It may
    /// take that back, as `pcs resource relocate` does. `view` gives a CIB the form in which the tool has shown it.
    pub(crate) fn find(
        session: &mut Session<'_>,
        pcs: &str,
        document: ElementRef<'d>,
        view: fn(&mut Cib),
    ) -> Result<Self, ToolError> {
        let shown = |text: String| {
            let mut cib = parse(text)?;
            view(&mut cib);
            Ok::<_, ToolError>(cib)
        };
        let (base, (text, present)) = (version_of(document), session.cluster_cib()?);
        if epochs(base) == epochs(present) {
            return Ok(Self { document, original: configuration_of(shown(text)?.root())? });
        }
        let mut saved = session.saved_configurations(present)?;
        saved.retain(|saved| (epochs(base)..epochs(present)).contains(&epochs(saved.version)));
        if saved.first().is_none_or(|first| epochs(first.version) != epochs(base)) {
            return Err(ToolError::outdated(Refusal::Stale { base, present }));
        }
        let versions = saved.into_iter().map(|saved| saved.xml).chain([text]).map(shown).collect::<Result<Vec<Cib>, _>>()?;
        let (mut original, node) = (configuration_of(versions[0].root())?, session.local_node()?.name);
        for (before, after) in versions.iter().map(Cib::root).zip(versions[1..].iter().map(Cib::root)) {
            if after.attr("update-client") == Some(pcs) && after.attr("update-origin") == Some(&node) {
                original.merge(&configuration_of(before)?, &configuration_of(after)?);
            }
        }
        Ok(Self { document, original })
    }

    /// Makes the edit in the present CIB.
    pub(crate) fn apply(&self, cib: &mut Cib) -> Result<(), ToolError> {
        let mut present = configuration_of(cib.root())?;
        // A merge doesn't carry over comments, so it is only for the rare case that needs it.
        if present.to_xml() == self.original.to_xml() {
            return replace(cib, Some("configuration"), self.document);
        }
        let edited = configuration_of(self.document)?;
        present.merge(&self.original, &edited);
        let lacks = Vec::from_iter(present.lacks_of_change(&self.original, &edited));
        if !lacks.is_empty() {
            return Err(ToolError::outdated(format_args!(
                "nothing was changed, because somebody else has changed, moved or removed {} meanwhile. Repeat the command",
                lacks.join(", ")
            )));
        }
        replace(cib, Some("configuration"), present.root())
    }
}

pub(super) fn configuration_of(document: ElementRef<'_>) -> Result<EditableCib, ToolError> {
    let configuration =
        document.child("configuration").ok_or_else(|| ToolError::no_such("the document has no <configuration>"))?;
    EditableCib::parse(&format!(r#"<cib validate-with="none">{}</cib>"#, write_xml(configuration))).map_err(ToolError::unusable)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn cib(resources: &str) -> Cib {
        Cib::parse(format!("<cib validate-with='none'><configuration><resources>{resources}</resources></configuration></cib>"))
            .unwrap()
    }

    #[test]
    fn an_edit_follows_its_resource_or_is_refused() {
        let web = "<primitive id='web' type='Old'/>";
        let (original, edited) = (cib(web), cib(&web.replace("Old", "New")));
        let edit = WriteBack { document: edited.root(), original: configuration_of(original.root()).unwrap() };
        let mut grouped = cib(&format!("<group id='shop'>{web}</group>"));
        edit.apply(&mut grouped).unwrap();
        assert!(grouped.to_xml().contains("New") && grouped.to_xml().contains("shop"));
        assert!(edit.apply(&mut cib("")).is_err());
    }
}
