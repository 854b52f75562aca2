//! The `cib.xml` of heartbeat 2 (OLD-20).
//!
//! First it becomes a document that Pacemaker 1.0 would accept. The upgrade that each CIB gets does the rest.

mod commands;
mod constraints;
mod normalize;
mod resources;

use super::ConvertError;
use super::corosync::{Corosync, CorosyncNode};
use super::draft::Draft;
use super::notes::{Advice, Note};
use super::xml::XmlFile;
use pengine::cib::{Cib, write_xml};

/// Converts the file. Returns the nodes for corosync.
pub(super) fn convert_old_cib(mut file: XmlFile<'_>, draft: &mut Draft<'_>) -> Result<Corosync, ConvertError> {
    if let Some(schema) = file.root().attr("validate-with").filter(|schema| schema.starts_with("pacemaker-")) {
        return Err(ConvertError::NotOld { file: file.name.to_owned(), schema: schema.to_owned() });
    }
    normalize::normalize(&mut file, draft);
    let cib = Cib::parse(write_xml(file.root())).map_err(|error| ConvertError::NotXml {
        file: file.name.to_owned(),
        line: 1,
        message: error.to_string(),
    })?;
    // The notes about mere renaming have the level DEBUG.
    let dropped = cib.notes().iter().filter(|note| !note.starts_with("DEBUG"));
    draft.notes.extend(dropped.map(|text| Note {
        file: file.name.to_owned(),
        line: None,
        advice: Advice::Upgrade { text: text.clone() },
    }));
    commands::add_commands(&cib, draft);
    let nodes = cib.section("nodes").into_iter().flat_map(|nodes| nodes.children_named("node"));
    let nodes = nodes.filter_map(|node| node.attr("uname"));
    let nodes = nodes.map(|name| CorosyncNode { name: name.to_owned(), ..CorosyncNode::default() }).collect();
    Ok(Corosync { nodes, ..Corosync::default() })
}
