//! What a node lacks for a resource, and the attribute in which it says so.

use crate::agent::SecretNames;
use crate::model::{Cluster, ResourceId};

/// How the transient attribute begins that records a gap. The id of the primitive follows.
pub const CANNOT_RUN: &str = "cannot-run-";

/// Why a start would fail on a node.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Gap {
    /// What is wrong.
    pub kind: GapKind,
    /// The name or the path of what is missing, or the words of the agent.
    pub detail: String,
}

/// What is wrong on a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum GapKind {
    /// The agent is not installed, or its file is damaged.
    Agent,
    /// Systemd has no such unit.
    Unit,
    /// The unit is masked.
    MaskedUnit,
    /// Systemd can't load the unit.
    BrokenUnit,
    /// The program at a path is missing, or may not be run.
    Program,
    /// The agent says that a program is missing.
    Software,
    /// A file, directory or device is missing.
    Path,
    /// A parameter that `cibsecret` keeps is missing.
    Secret,
    /// The agent's `validate-all` fails, although it succeeds on another node.
    Rejected,
    /// A probe has found that the node can't run the resource. Its result bans the resource until somebody cleans it up.
    FailedProbe,
}

/// The words for the kinds in the attribute.
const KEYWORDS: [(GapKind, &str); 9] = [
    (GapKind::Agent, "missing-agent"),
    (GapKind::Unit, "missing-unit"),
    (GapKind::MaskedUnit, "masked-unit"),
    (GapKind::BrokenUnit, "broken-unit"),
    (GapKind::Program, "missing-program"),
    (GapKind::Software, "missing-software"),
    (GapKind::Path, "missing-path"),
    (GapKind::Secret, "missing-secret"),
    (GapKind::Rejected, "rejected"),
];

impl Gap {
    /// The exit status that simulations give the start: "not installed", which bans a resource from that node only.
    pub const EXIT_STATUS: i32 = 5;

    /// A gap of some kind.
    #[must_use]
    pub fn new(kind: GapKind, detail: impl Into<String>) -> Self {
        Self { kind, detail: detail.into() }
    }

    /// The value of the attribute: `KIND:STAMP:DETAIL`.
    pub(super) fn record(&self, stamp: &str) -> String {
        let keyword = KEYWORDS.iter().find(|(kind, _)| *kind == self.kind).map_or("", |(_, keyword)| keyword);
        format!("{keyword}:{stamp}:{}", self.detail)
    }

    /// None if the value is about another definition of the resource, or of a kind that only a later version knows.
    pub(super) fn of_record(value: &str, stamp: &str) -> Option<Self> {
        let (keyword, rest) = value.split_once(':')?;
        let detail = rest.strip_prefix(stamp)?.strip_prefix(':')?;
        KEYWORDS.iter().find(|(_, known)| *known == keyword).map(|&(kind, _)| Self::new(kind, detail))
    }
}

/// A checksum of the agent and the parameters of a primitive. With it, a gap ends at the moment when somebody corrects the resource, and
/// the dry run of that correction doesn't see it. It is too short to tell anything about a password that has an unusual name.
pub(super) fn stamp_of(cluster: &Cluster, leaf: ResourceId) -> String {
    let (mut sum, secrets) = (md5::Context::new(), SecretNames::default());
    for part in ["class", "provider", "type"] {
        sum.consume(cluster[leaf].meta(part).unwrap_or_default());
    }
    let sets = cluster.ancestry(leaf).flat_map(|part| cluster.sets_of(part)).filter(|set| set.name() == "instance_attributes");
    for (name, value) in sets.flat_map(|set| set.children()).filter_map(|pair| pair.attr("name").zip(pair.attr("value"))) {
        if !secrets.hides(name) {
            sum.consume(format!("\0{name}\0{value}"));
        }
    }
    let md5::Digest([first, second, ..]) = sum.finalize();
    format!("{first:02x}{:x}", second >> 4)
}
