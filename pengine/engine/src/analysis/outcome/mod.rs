//! What a plan, a change or an incident comes to. All commands lead with this value, and only `report/outcome.rs` has words for it.

mod comparison;
mod groups;
mod overrides;
mod state;
mod step;

use std::cmp::Reverse;
use std::collections::BTreeSet;

pub use groups::Groups;
pub use overrides::Override;
pub use state::State;
pub(crate) use state::{is_disabled, needs_primary, serves};
pub use step::{Act, Step};

use crate::model::Cluster;

/// The difference between two states of a cluster, and what is still wrong in the second. The fields are in the order of their urgency.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(default))]
pub struct Outcome {
    /// The cluster has no quorum, and doesn't ignore that.
    pub no_quorum: Option<MissingVotes>,
    /// The nodes that still have to be fenced.
    pub unfenced: Vec<String>,
    /// The cluster repeats actions without end.
    pub is_unstable: bool,
    /// The nodes that are fenced on the way.
    pub fenced: Vec<String>,
    /// What becomes of the resources, the most urgent first.
    pub effects: Vec<Effect>,
    /// The resources that migrate to each other's nodes without waiting for room, because no third node can take one of them.
    #[cfg_attr(feature = "serde", serde(skip_serializing_if = "Vec::is_empty"))]
    pub swapping: Vec<String>,
    /// The overrides that begin.
    pub begun: Vec<Override>,
    /// The overrides that end.
    pub ended: Vec<Override>,
}

/// What a cluster lacks for quorum.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(default))]
pub struct MissingVotes {
    /// The cluster nodes that are offline.
    pub nodes: Vec<String>,
    /// Any one of them would make a majority.
    pub one_is_enough: bool,
}

/// Something that becomes of a primitive, or of all members of a group.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Effect {
    /// What it is.
    pub kind: EffectKind,
    /// The primitive or the group.
    pub name: String,
    /// The primitives.
    pub resources: Vec<String>,
    /// The nodes that it leaves.
    pub from: Vec<String>,
    /// The nodes that it arrives at, or where it restarts.
    pub to: Vec<String>,
    /// It is an outage that the first state has, too.
    pub is_old: bool,
    /// It is about a fence device, or about a resource that the cluster has created itself.
    pub is_auxiliary: bool,
    /// For how long it was down, in seconds, if that was measured.
    pub downtime_s: Option<u64>,
    /// The number of interruptions that this time is the sum of, if there were several.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub interruptions: Option<usize>,
}

/// What becomes of a resource, the most urgent first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(rename_all = "snake_case"))]
#[allow(missing_docs)]
pub enum EffectKind {
    /// It runs, and lacks the primary that it should have.
    NoPrimary,
    /// It should run, and works nowhere.
    Down,
    /// Its primary was on a node whose state is unknown.
    MaybeNoPrimary,
    /// It was only on nodes whose state is unknown.
    MaybeDown,
    /// Its primary moves.
    Switch,
    Promote,
    /// Its primary is demoted, and promoted on the same node.
    PromoteAgain,
    Demote,
    /// It stops on purpose, or only some of its instances stop.
    Stop,
    Move,
    Restart,
    Migrate,
    Start,
    Reload,
}

impl EffectKind {
    /// Whether the resource or its primary is missing in the end, or may be.
    #[must_use]
    pub fn is_outage(self) -> bool {
        self <= Self::MaybeDown
    }

    /// Whether a primary comes or goes.
    #[must_use]
    pub fn changes_primary(self) -> bool {
        (Self::Switch..=Self::Demote).contains(&self)
    }
}

impl MissingVotes {
    /// `all` is the number of cluster nodes.
    #[must_use]
    pub fn of(nodes: Vec<String>, all: usize) -> Self {
        Self { one_is_enough: all.saturating_sub(nodes.len()) + 1 >= Cluster::usual_quorum(all), nodes }
    }
}

impl Effect {
    /// An effect on one primitive, without nodes.
    #[must_use]
    pub fn new(kind: EffectKind, primitive: &str) -> Self {
        let (name, resources) = (primitive.to_owned(), vec![primitive.to_owned()]);
        Self {
            kind,
            name,
            resources,
            from: Vec::new(),
            to: Vec::new(),
            is_old: false,
            is_auxiliary: false,
            downtime_s: None,
            interruptions: None,
        }
    }
}

impl Outcome {
    /// Ranks the effects on single primitives: outages, then primaries, then all else, with groups as a whole and fence devices last.
    #[must_use]
    pub fn ranked(self, groups: &Groups) -> Self {
        let mut effects = groups.join(self.effects);
        effects.sort_by_key(|effect| {
            (effect.is_auxiliary, effect.kind, effect.is_old, Reverse(effect.interruptions), effect.resources.len() == 1)
        });
        Self { effects, ..self }
    }

    /// The same without the outages that were there before.
    #[must_use]
    pub fn without_old_outages(mut self) -> Self {
        self.effects.retain(|effect| !effect.is_old);
        self
    }

    /// The same with only the effects on some primitives.
    #[must_use]
    pub fn about(mut self, is_meant: impl Fn(&str) -> bool) -> Self {
        self.effects.retain(|effect| effect.resources.iter().any(|primitive| is_meant(primitive)));
        self
    }

    /// The primitives with an effect of some kinds.
    pub fn resources(&self, is_meant: impl Fn(EffectKind) -> bool) -> BTreeSet<&str> {
        let effects = self.effects.iter().filter(|effect| is_meant(effect.kind));
        effects.flat_map(|effect| &effect.resources).map(String::as_str).collect()
    }

    /// Whether something is down in the end, or the cluster can't act.
    #[must_use]
    pub fn is_alarming(&self) -> bool {
        self.is_blocked() || self.is_unstable || self.effects.iter().any(|effect| effect.kind.is_outage())
    }

    /// Whether the cluster lacks quorum or a fencing in the end.
    #[must_use]
    pub fn is_blocked(&self) -> bool {
        self.no_quorum.is_some() || !self.unfenced.is_empty()
    }
}
