//! What a person has to know about a conversion.

mod text;

use std::fmt;

/// A note about a line of the input.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Note {
    /// The name of the file.
    pub file: String,
    /// The number of the line, from 1. `None` if the note is about the whole file.
    pub line: Option<u32>,
    /// What to know, and what to do.
    pub advice: Advice,
}

/// How important a note is.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum NoteKind {
    /// The line has no counterpart, and needs none.
    NotNeeded,
    /// The line was converted with a guess, or works a little differently.
    Check,
    /// The line has no counterpart, but may be needed: somebody has to do it by hand.
    NotConverted,
    /// The line has a mistake.
    Mistake,
}

/// What to know about a line. The text comes with `to_string()`.
///
/// It never contains secrets: passwords and keys stay out of notes.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
#[allow(missing_docs)] // The texts say what each of them means.
pub enum Advice {
    // Nothing is missing.
    NotNeeded { name: String },
    Keepalive,
    MulticastGroup { group: String },
    NewKey,
    Status,
    UnusedPing,

    // Guesses and differences.
    Copy { name: String },
    Exclusive,
    GuessedAddresses,
    HeartbeatScript { name: String },
    IgnoredByHeartbeat { switch_line: u32 },
    IncompleteAddresses,
    InitScript { name: String },
    MachineFile { file: String },
    NfsExport,
    NoFailback,
    NoFencing,
    Outlets { agent: String },
    Samba,
    SharedFilesystem,
    Upgrade { text: String },
    VolumeGroupMode,

    // Work for a person.
    DebugFile,
    DrbdOutdater,
    DrbdWithoutName,
    FenceFile { plugin: String, file: String },
    FenceParameter { agent: String, name: String },
    FencePlugin { plugin: String },
    Logging { facility: String },
    ManualFencing,
    MissingParameters { agent: String, parameters: Vec<String> },
    NoHaCf,
    NodeAttributes { node: String, attributes: Vec<String> },
    NoSuchParameters { agent: String, names: Vec<String> },
    OtherFileCounts { other: String },
    Program { path: String },
    QuorumDisk,
    ScriptPath { path: String },
    SecondLink { device: String },
    SerialLink,
    TestFencing { plugin: String },
    UnknownMeta { name: String },
    UnknownOption { name: String },
    UnknownResource { kind: String },
    UnusedResource { name: String },
    Warntime,
    Watchdog { device: String },

    // Mistakes.
    EmptyService { name: String },
    NoAddress { text: String },
    NoNetmask { text: String },
    NoNodeInLine { word: String },
    NoPort { text: String },
    NoSwitch { name: String, text: String },
    NoTime { name: String, text: String },
    NoValue { name: String },
    OtherNodeName { name: String, known: Option<String> },
    TooManyArguments { script: String, rest: String },
    UnknownDirective { name: String, similar: Option<String> },
    UnknownDomain { name: String },
    UnknownElement { name: String, similar: Option<String> },
    UnknownFenceDevice { name: String },
    UnknownReference { kind: String, name: String },
}

impl Note {
    /// Returns how important the note is.
    #[must_use]
    pub fn kind(&self) -> NoteKind {
        self.advice.kind()
    }
}

/// Writes `FILE:LINE: KIND: TEXT`.
impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.file)?;
        self.line.iter().try_for_each(|line| write!(f, ":{line}"))?;
        write!(f, ": {}: {}", self.kind(), self.advice)
    }
}

impl fmt::Display for NoteKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::NotNeeded => "not needed",
            Self::Check => "check",
            Self::NotConverted => "not converted",
            Self::Mistake => "mistake",
        })
    }
}

impl Advice {
    /// Returns how important the advice is.
    #[must_use]
    pub fn kind(&self) -> NoteKind {
        match self {
            Self::NotNeeded { .. }
            | Self::Keepalive
            | Self::MulticastGroup { .. }
            | Self::NewKey
            | Self::Status
            | Self::UnusedPing => NoteKind::NotNeeded,
            Self::Copy { .. }
            | Self::Exclusive
            | Self::GuessedAddresses
            | Self::HeartbeatScript { .. }
            | Self::IgnoredByHeartbeat { .. }
            | Self::IncompleteAddresses
            | Self::InitScript { .. }
            | Self::MachineFile { .. }
            | Self::NfsExport
            | Self::NoFailback
            | Self::NoFencing
            | Self::Outlets { .. }
            | Self::Samba
            | Self::SharedFilesystem
            | Self::Upgrade { .. }
            | Self::VolumeGroupMode => NoteKind::Check,
            Self::OtherNodeName { known: Some(_), .. } => NoteKind::Check,
            Self::EmptyService { .. }
            | Self::NoAddress { .. }
            | Self::NoNetmask { .. }
            | Self::NoNodeInLine { .. }
            | Self::NoPort { .. }
            | Self::NoSwitch { .. }
            | Self::NoTime { .. }
            | Self::NoValue { .. }
            | Self::OtherNodeName { .. }
            | Self::TooManyArguments { .. }
            | Self::UnknownDirective { .. }
            | Self::UnknownDomain { .. }
            | Self::UnknownElement { .. }
            | Self::UnknownFenceDevice { .. }
            | Self::UnknownReference { .. } => NoteKind::Mistake,
            _ => NoteKind::NotConverted,
        }
    }
}
