//! Converts the configurations of older cluster systems: heartbeat 1 to 3, and cman with rgmanager.
//!
//! ```
//! use pengine_convert::{InputFile, convert};
//!
//! let file = InputFile { name: "haresources", text: "alice 192.0.2.10 httpd\n" };
//! let conversion = convert(&[file], &|_| None)?;
//! assert!(conversion.configuration.starts_with("primitive web-ip IPaddr2"));
//! for note in conversion.notes {
//!     println!("{note}");
//! }
//! # Ok::<(), pengine_convert::ConvertError>(())
//! ```

mod agents;
mod cluster_conf;
mod corosync;
mod draft;
mod drbd;
mod format;
mod heartbeat;
mod input;
mod node_names;
mod notes;
mod old_cib;
mod xml;

pub use agents::{Advised, Monitor};
pub use corosync::{Corosync, CorosyncNode, Logging};
pub use input::InputFile;
pub use notes::{Advice, Note, NoteKind};

use draft::Draft;
use format::Format;
use pengine::cib::parse_bool;
use pengine::crm_language::draft::{Command, pairs, text};
use xml::XmlFile;

/// The scripts of old systems had no time limit. Today's default of 20 seconds is too short for many of them.
const TIMEOUT: &str = "120s";

/// A converted configuration.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Conversion {
    /// The configuration of the cluster in the language of `crm configure`.
    pub configuration: String,
    /// The settings of corosync. `None` if the files don't say which nodes there are.
    pub corosync: Option<Corosync>,
    /// What a person has to know, in the order of the files and lines.
    pub notes: Vec<Note>,
}

/// Why files can't be converted.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ConvertError {
    /// Neither the content nor the name of a file say what it is.
    #[error(
        "{file}: this is no configuration of heartbeat or rgmanager; if it is, name it haresources, ha.cf, authkeys, cib.xml or cluster.conf"
    )]
    #[allow(missing_docs)]
    Unknown { file: String },
    /// An XML file is damaged.
    #[error("{file}:{line}: this is not well-formed XML: {message}")]
    #[allow(missing_docs)]
    NotXml { file: String, line: u32, message: String },
    /// The CIB is one of Pacemaker.
    #[error("{file}: this configuration needs no conversion: its schema is {schema}, which the cluster still reads")]
    #[allow(missing_docs)]
    NotOld { file: String, schema: String },
    /// Two files have the same format, or come from different systems.
    #[error("{first} and {second} belong to different clusters: convert them one after the other")]
    #[allow(missing_docs)]
    Different { first: String, second: String },
}

/// Converts the configuration files of one cluster.
///
/// `advised` finds the monitor that an agent's meta-data advises. Without an answer, a known or general one is used.
/// Fencing stays on even if the files have no fence device. The note [`Advice::NoFencing`] then says that nothing will start.
///
/// # Errors
///
/// See [`ConvertError`]. Mistakes in single lines are notes.
pub fn convert(files: &[InputFile<'_>], advised: Advised<'_>) -> Result<Conversion, ConvertError> {
    convert_with(files, advised, None)
}

/// Like [`convert`], for a person who has chosen whether the new cluster fences. That overrides what the files say.
///
/// # Errors
///
/// See [`ConvertError`].
pub fn convert_with(files: &[InputFile<'_>], advised: Advised<'_>, fences: Option<bool>) -> Result<Conversion, ConvertError> {
    let mut known: Vec<(Format, InputFile<'_>)> = Vec::new();
    for file in files {
        let format = Format::of(*file).ok_or_else(|| ConvertError::Unknown { file: file.name.to_owned() })?;
        let is_other = |other: Format| other == format || other.is_of_heartbeat() != format.is_of_heartbeat();
        if let Some((_, first)) = known.iter().find(|(other, _)| is_other(*other)) {
            return Err(ConvertError::Different { first: first.name.to_owned(), second: file.name.to_owned() });
        }
        known.push((format, *file));
    }
    let find = |wanted: Format| known.iter().find(|(format, _)| *format == wanted).map(|(_, file)| *file);
    let mut draft = Draft::new(advised);
    let corosync = match find(Format::ClusterConf) {
        Some(file) => {
            draft.op_defaults.extend(pairs(&[("timeout", TIMEOUT)]));
            Some(cluster_conf::convert_cluster_conf(&XmlFile::parse(file)?, &mut draft))
        }
        None => convert_heartbeat(find, &mut draft)?,
    };
    let nodes = corosync.iter().flat_map(|corosync| &corosync.nodes);
    let nodes: Vec<Command> = nodes.map(|node| Command::Node(node.name.clone())).collect();
    let is_switch = |(name, _): &(String, String)| matches!(name.as_str(), "stonith-enabled" | "fencing-enabled");
    if let Some(fences) = fences {
        draft.properties.retain(|property| !is_switch(property));
        draft.properties.extend(pairs(&[("stonith-enabled", if fences { "true" } else { "false" })]));
    }
    let is_off = draft.properties.iter().any(|property| is_switch(property) && parse_bool(&property.1) == Some(false));
    if !draft.commands.is_empty() && !draft.has_fencing() && !is_off {
        let main = [Format::HaCf, Format::OldCib, Format::Haresources].into_iter().find_map(find).or(files.first().copied());
        let file = main.map_or("", |file| file.name).to_owned();
        draft.notes.push(Note { file, line: None, advice: Advice::NoFencing });
    }
    draft.commands.extend(nodes);
    let (commands, mut notes) = draft.finish();
    let place = |note: &Note| files.iter().position(|file| file.name == note.file);
    notes.sort_by_key(|note| (place(note), note.line));
    Ok(Conversion { configuration: text(&commands), corosync, notes })
}

/// Converts the files of heartbeat. Returns the settings of corosync, if a file has the nodes.
fn convert_heartbeat<'a>(
    find: impl Fn(Format) -> Option<InputFile<'a>>,
    draft: &mut Draft<'_>,
) -> Result<Option<Corosync>, ConvertError> {
    let ha_cf = find(Format::HaCf).map(|file| (file, heartbeat::HaCf::read(file, draft)));
    let directives = ha_cf.as_ref().map(|(_, directives)| directives);
    let switch_line = directives.and_then(|directives| directives.crm);
    let (mut haresources, mut old_cib) = (find(Format::Haresources), find(Format::OldCib));
    if let (Some(resources), Some(cib)) = (haresources, old_cib) {
        // Only one of them was in use: both have the same services.
        let (unused, used) = if directives.is_none() || switch_line.is_some() { (resources, cib) } else { (cib, resources) };
        draft.notes.push(Note {
            file: unused.name.to_owned(),
            line: None,
            advice: Advice::OtherFileCounts { other: used.name.to_owned() },
        });
        haresources = haresources.filter(|file| *file != unused);
        old_cib = old_cib.filter(|file| *file != unused);
    }
    if let Some(file) = find(Format::Authkeys) {
        heartbeat::note_authkeys(file, draft);
    }
    let mut corosync = None;
    if let Some(file) = old_cib {
        corosync = Some(old_cib::convert_old_cib(XmlFile::parse(file)?, draft)?);
    }
    if let Some(file) = haresources {
        if let Some(switch_line) = switch_line {
            draft.notes.push(Note { file: file.name.to_owned(), line: None, advice: Advice::IgnoredByHeartbeat { switch_line } });
        }
        heartbeat::convert_haresources(file, directives, draft);
        heartbeat::set_stickiness(file, directives, draft);
        draft.op_defaults.extend(pairs(&[("timeout", TIMEOUT)]));
        if directives.is_none() {
            draft.notes.push(Note { file: file.name.to_owned(), line: None, advice: Advice::NoHaCf });
        }
    }
    if let Some((file, directives)) = &ha_cf {
        directives.convert(*file, old_cib.is_some(), draft);
        corosync = Some(directives.corosync(*file, draft));
    }
    Ok(corosync.filter(|corosync| !corosync.nodes.is_empty()))
}
