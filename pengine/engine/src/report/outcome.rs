//! The words for an outcome. A long one names fewer resources and nodes, but leaves out no kind of effect.

use super::lists::{joined, listed, with_verb};
use crate::analysis::outcome::{Effect, EffectKind, MissingVotes, Outcome, Override};
use crate::base::shell::pengine_command;

/// With more different places than these, the effects of one kind get one sentence without nodes.
const MOST_PLACES: usize = 2;
/// So many resources of an outage are all named.
const MOST_DOWN: usize = 8;
/// Fence devices are told only beside so few other sentences.
const FEW_SENTENCES: usize = 3;

/// When an outcome is told.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Tense {
    /// Before it happens.
    Future,
    /// While its end is the present state.
    Present,
    /// Later.
    Past,
}

impl Outcome {
    /// What happens to the cluster and its resources, in one line.
    #[must_use]
    pub fn to_text(&self, tense: Tense) -> String {
        let mut sentences = self.sentences(tense);
        if self.effects.is_empty() {
            let standstill =
                if tense == Tense::Past { "Nothing was started, stopped or moved." } else { "All resources stay as they are." };
            sentences.push(standstill.to_owned());
        }
        sentences.join(" ")
    }

    /// The same as single sentences. There are none if all is well and nothing happens.
    #[must_use]
    pub fn sentences(&self, tense: Tense) -> Vec<String> {
        let mut sentences = Vec::from_iter(self.obstacle_text(tense));
        sentences.extend(self.is_unstable.then(|| "The cluster keeps repeating actions without end.".to_owned()));
        let fenced = if tense == Tense::Future { ["is fenced.", "are fenced."] } else { ["was fenced.", "were fenced."] };
        sentences.extend((!self.fenced.is_empty()).then(|| with_verb(&names(&self.fenced), fenced[0], fenced[1])));
        let (auxiliary, main): (Vec<&Effect>, Vec<&Effect>) = self.effects.iter().partition(|effect| effect.is_auxiliary);
        let has_outage = main.iter().any(|effect| effect.kind.is_outage());
        let [main, auxiliary] = [main, auxiliary].map(|effects| effect_sentences(effects, tense));
        let has_room = main.is_empty() || !has_outage && main.len() + auxiliary.len() <= FEW_SENTENCES;
        sentences.extend(main.into_iter().chain(auxiliary.into_iter().filter(|_| has_room)));
        let swap =
            "swap nodes. No third node can take one of them, so they share a node meanwhile, even if it is too small for that.";
        sentences
            .extend((tense == Tense::Future && !self.swapping.is_empty()).then(|| with_verb(&names(&self.swapping), swap, swap)));
        sentences
    }

    /// The cause that blocks all else. Without quorum, fencing alone would not help.
    #[must_use]
    pub fn obstacle_text(&self, tense: Tense) -> Option<String> {
        if let Some(votes) = &self.no_quorum {
            return Some(match tense {
                Tense::Future => "The cluster has no quorum, so it can't fence nodes or recover resources.".to_owned(),
                Tense::Present => {
                    format!("The cluster has no quorum, so it can't fence nodes or recover resources.{}", advice(votes))
                }
                Tense::Past => "The cluster had no quorum.".to_owned(),
            });
        }
        let [one, several] = match tense {
            Tense::Future => {
                ["can't be fenced, so its resources don't fail over.", "can't be fenced, so their resources don't fail over."]
            }
            Tense::Present => ["has to be fenced.", "have to be fenced."],
            Tense::Past => ["was not fenced.", "were not fenced."],
        };
        (!self.unfenced.is_empty()).then(|| with_verb(&names(&self.unfenced), one, several))
    }

    /// A sentence for each standby, maintenance, move or ban that ends or begins.
    pub fn override_sentences(&self, tense: Tense) -> impl Iterator<Item = String> {
        let ended = self.ended.iter().map(move |ended| ended.sentence(false, tense));
        ended.chain(self.begun.iter().map(move |begun| begun.sentence(true, tense)))
    }
}

fn names(texts: &[String]) -> Vec<&str> {
    texts.iter().map(String::as_str).collect()
}

fn advice(MissingVotes { nodes, one_is_enough }: &MissingVotes) -> String {
    match nodes.len() {
        0 => String::new(),
        2 | 3 if *one_is_enough => format!(" Start {}, or repair the network.", nodes.join(" or ")),
        _ => format!(" Start {}, or repair the network.", listed(&names(nodes))),
    }
}

fn effect_sentences(mut effects: Vec<&Effect>, tense: Tense) -> Vec<String> {
    let has_same_nodes = |one: &Effect, other: &Effect| (&one.from, &one.to) == (&other.from, &other.to);
    // What goes the same way as the only primary that moves belongs into its sentence.
    let mut followers = Vec::new();
    if let [switch] = Vec::from_iter(effects.iter().copied().filter(|effect| effect.kind == EffectKind::Switch))[..] {
        (followers, effects) = effects
            .into_iter()
            .partition(|effect| effect.kind == EffectKind::Move && has_same_nodes(effect, switch) && effect.downtime_s.is_none());
        followers.retain(|follower| follower.name != switch.name);
    }
    // A start that ends an outage has its length, so it can't share a clause with the start of a further instance.
    let ends_outage = |effect: &Effect| effect.kind == EffectKind::Start && effect.downtime_s.is_some();
    for of_kind in effects.chunk_by_mut(|one, next| one.kind == next.kind) {
        of_kind.sort_by_key(|effect| !ends_outage(effect));
    }
    let class = |effect: &Effect| (effect.kind, effect.is_old, effect.interruptions, ends_outage(effect));
    let mut sentences = Vec::new();
    for of_kind in effects.chunk_by(|one, next| class(one) == class(next)) {
        let mut sorted = of_kind.to_vec();
        sorted.sort_by_key(|&effect| (&effect.from, &effect.to));
        let by_place: Vec<&[&Effect]> = sorted.chunk_by(|one, next| has_same_nodes(one, next)).collect();
        let has_places = by_place.len() <= MOST_PLACES;
        for alike in if has_places { by_place } else { vec![of_kind] } {
            let mut sentence = clause(alike, has_places, tense);
            if alike.iter().any(|effect| effect.kind == EffectKind::Switch) && !followers.is_empty() {
                sentence += &format!(", with {}", listed(&Vec::from_iter(followers.iter().map(|effect| effect.name.as_str()))));
            }
            sentences.push(sentence + ".");
        }
    }
    sentences
}

/// Effects of one kind in one clause. With `has_places`, they all have the same nodes.
fn clause(alike: &[&Effect], has_places: bool, tense: Tense) -> String {
    let Some(first) = alike.first() else { return String::new() };
    let (kind, is_plural) = (first.kind, alike.len() > 1);
    let all = Vec::from_iter(alike.iter().map(|effect| effect.name.as_str()));
    let mut subject = if kind.is_outage() && all.len() <= MOST_DOWN { joined(&all) } else { listed(&all) };
    let times: Option<Vec<u64>> = alike.iter().map(|effect| effect.downtime_s).collect();
    if kind == EffectKind::Switch || kind.changes_primary() && times.is_some() {
        subject = format!("The {} of {subject}", if is_plural { "primaries" } else { "primary" });
    }
    let place = |word: &str, nodes: &[String]| {
        if has_places && !nodes.is_empty() { format!(" {word} {}", listed(&names(nodes))) } else { String::new() }
    };
    if let Some((&least, &most)) = times.as_ref().and_then(|times| times.iter().min().zip(times.iter().max())) {
        if let Some(count) = first.interruptions {
            let (verb, bound) = (if is_plural { "were" } else { "was" }, if least == most && most > 0 { "" } else { "at most " });
            return format!("{subject} {verb} interrupted {count} times, for {bound}{} in all", downtime_text(most.max(1)));
        }
        let time = format!("{} {}", if least == most && most > 0 { "after" } else { "within" }, downtime_text(most.max(1)));
        return format!("{subject} {} back{} {time}", if is_plural { "were" } else { "was" }, place("on", &first.to));
    }
    if (kind, tense, has_places) == (EffectKind::Switch, Tense::Present, true) {
        return format!("{subject} {} now{}", if is_plural { "are" } else { "is" }, place("on", &first.to));
    }
    let [from, to] = if first.from.is_empty() || first.to.is_empty() { ["on"; 2] } else { ["from", "to"] };
    format!("{subject} {}{}{}", verbs(first, tense)[usize::from(is_plural)], place(from, &first.from), place(to, &first.to))
}

/// What is said of one resource, and of several.
fn verbs(effect: &Effect, tense: Tense) -> [&'static str; 2] {
    use EffectKind as Kind;
    use Tense::{Future, Past, Present};
    match (effect.kind, tense) {
        (Kind::NoPrimary, Future) if !effect.is_old => ["is left with no primary", "are left with no primary"],
        (Kind::NoPrimary, Future) => ["still has no primary", "still have no primary"],
        (Kind::NoPrimary, Present) => ["has no primary", "have no primary"],
        (Kind::NoPrimary, Past) => ["was left with no primary", "were left with no primary"],
        (Kind::Down, Future) if !effect.is_old => ["stops, and stays down", "stop, and stay down"],
        (Kind::Down, Future) => ["stays down", "stay down"],
        (Kind::Down, Present) => ["is down", "are down"],
        (Kind::Down, Past) => ["stayed down"; 2],
        (Kind::MaybeNoPrimary, Past) => ["may have had no primary"; 2],
        (Kind::MaybeNoPrimary, _) => ["may have no primary"; 2],
        (Kind::MaybeDown, Past) => ["may have been down"; 2],
        (Kind::MaybeDown, _) => ["may be down"; 2],
        (Kind::Switch | Kind::Move, Future) => ["moves", "move"],
        (Kind::Switch | Kind::Move, _) => ["moved"; 2],
        (Kind::Promote, Future | Present) => ["is promoted", "are promoted"],
        (Kind::Promote, Past) => ["was promoted", "were promoted"],
        (Kind::PromoteAgain, Future) => ["is demoted and promoted again", "are demoted and promoted again"],
        (Kind::PromoteAgain, _) => ["was demoted and promoted again", "were demoted and promoted again"],
        (Kind::Demote, Future | Present) => ["is demoted", "are demoted"],
        (Kind::Demote, Past) => ["was demoted", "were demoted"],
        (Kind::Stop, Future) => ["stops", "stop"],
        (Kind::Stop, Present) => ["is stopped", "are stopped"],
        (Kind::Stop, Past) => ["was stopped", "were stopped"],
        (Kind::Restart, Future) => ["restarts", "restart"],
        (Kind::Restart, _) => ["was restarted", "were restarted"],
        (Kind::Migrate, Future) => ["migrates", "migrate"],
        (Kind::Migrate, _) => ["migrated"; 2],
        (Kind::Start, Future) => ["starts", "start"],
        // A probe may have found it running.
        (Kind::Start, Present) => ["now runs", "now run"],
        (Kind::Start, Past) => ["was started", "were started"],
        (Kind::Reload, Future) => ["reloads", "reload"],
        (Kind::Reload, _) => ["was reloaded", "were reloaded"],
    }
}

/// The length of an outage in words.
#[must_use]
pub fn downtime_text(seconds: u64) -> String {
    match seconds {
        0..=120 => format!("{seconds} s"),
        121..=7200 if seconds.is_multiple_of(60) => format!("{} min", seconds / 60),
        121..=7200 => format!("{} min {} s", seconds / 60, seconds % 60),
        _ => format!("{} h {} min", seconds / 3600, seconds % 3600 / 60),
    }
}

impl Override {
    /// What it is called, such as "the standby of oak".
    #[must_use]
    pub fn name(&self) -> String {
        let role = |is_of_primary: &bool| if *is_of_primary { "the primary of " } else { "" };
        match self {
            Self::ClusterMaintenance => "the cluster's maintenance".to_owned(),
            Self::DefaultMaintenance => "the maintenance that the resource defaults set".to_owned(),
            Self::DefaultUnmanaged => "the unmanaged state that the resource defaults set".to_owned(),
            Self::NodeMaintenance { node: name } | Self::Maintenance { resource: name } => format!("the maintenance of {name}"),
            Self::Standby { node } => format!("the standby of {node}"),
            Self::Unmanaged { resource } => format!("the unmanaged state of {resource}"),
            Self::Move { resource, node, is_of_primary } => format!("the move of {}{resource} to {node}", role(is_of_primary)),
            Self::Ban { resource, node, is_of_primary } => format!("the ban of {}{resource} from {node}", role(is_of_primary)),
        }
    }

    fn sentence(&self, begins: bool, tense: Tense) -> String {
        let (name, is_future) = (self.name(), tense == Tense::Future);
        let (subject, [before, after]) = match self {
            _ if is_future && !begins => return format!("This would end {name}."),
            Self::Move { .. } | Self::Ban { .. } if !begins => return format!("This has ended {name}."),
            Self::Move { resource, .. } | Self::Ban { resource, .. } => {
                let (leaves, clear) =
                    (if is_future { "would leave" } else { "leaves" }, pengine_command(&["resource", "clear", resource]));
                return format!("This {leaves} a constraint for {name}; '{clear}' removes it.");
            }
            Self::ClusterMaintenance => ("The cluster", ["out of maintenance", "in maintenance"]),
            Self::NodeMaintenance { node: name } | Self::Maintenance { resource: name } => {
                (&**name, ["out of maintenance", "in maintenance"])
            }
            Self::DefaultMaintenance => ("By default, each resource", ["out of maintenance", "in maintenance"]),
            Self::DefaultUnmanaged => ("By default, each resource", ["managed again", "unmanaged"]),
            Self::Standby { node } => (&**node, ["out of standby", "in standby"]),
            Self::Unmanaged { resource } => (&**resource, ["managed again", "unmanaged"]),
        };
        format!("{subject} {} {}.", if is_future { "would be" } else { "is now" }, if begins { after } else { before })
    }
}
