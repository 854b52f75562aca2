//! Shows the explanation of one resource.

use std::collections::BTreeSet;

use crate::analysis::explain::{
    Caveats, Doubt, Doubts, Explanation, Next, NodeCondition, NodeVerdict, Outlook, Part, Presence, Proviso, ResourceKind,
    Troubles, Verdict, Wait,
};
use crate::cib::Score;
use crate::model::{Role, Task};
use crate::report::page::Page;
use crate::report::passage::{Item, Passage, PassageKind, Topic, page_of};

use super::action::action_item;
use super::placement::link_text;
use super::text_of;
use super::words::{change_text, condition_text, contribution_text, names_text, place_text};

/// The parts that can be left out if there is a better answer.
#[derive(Debug, Clone, Copy)]
pub(super) struct Detail {
    pub with_causes: bool,
    pub with_change: bool,
    /// The reader has a command line.
    pub with_commands: bool,
}

impl Explanation {
    /// The explanation as readable text.
    #[must_use]
    pub fn to_text(&self) -> String {
        let caveats = Caveats { doubts: &Doubts::new(), troubles: &Troubles::default(), waits: &[] };
        let mut passages = vec![Passage::new(PassageKind::Sentence, self.headline(true, caveats))];
        passages.extend(
            self.details(Detail { with_causes: true, with_change: true, with_commands: true }, caveats)
                .into_iter()
                .map(|(_, passage)| passage),
        );
        text_of(page_of(&passages))
    }

    /// All but the first line.
    pub(super) fn details(
        &self,
        Detail { with_causes, with_change, with_commands }: Detail,
        caveats: Caveats<'_>,
    ) -> Vec<(Topic, Passage)> {
        let fenced =
            caveats.waits.iter().filter_map(|wait| if let Wait::Fencing { node, .. } = wait { Some(node) } else { None });
        let actions = match &fenced.collect::<Vec<_>>()[..] {
            [] => Proviso::of_remotes(caveats.waits)
                .map_or_else(|| "Actions".to_owned(), |proviso| format!("Actions, {}", proviso_text(&proviso))),
            nodes => format!("Actions, provided that the fencing of {} succeeds", names_text(nodes)),
        };
        let lists = [
            Topic::Details.list("It consists of", self.parts.iter().map(|part| self.part_line(part, caveats))),
            Topic::Placement.list("Why", self.causes.iter().filter(|_| with_causes).map(link_text)),
            Topic::Scores.list("Nodes, best first", self.nodes.iter().map(|node| self.node_item(node))),
            Topic::Details.list(&actions, self.actions.iter().map(|action| action_item(action, with_causes))),
            self.smallest_change(with_commands).filter(|_| with_change),
        ];
        lists.into_iter().flatten().collect()
    }

    pub(super) fn headline(&self, tells_management: bool, caveats: Caveats<'_>) -> String {
        let Outlook { now, next, proviso, lacks_primary } = self.outlook(caveats);
        // Behind a list of nodes, "failed" would seem to be about the last one.
        let marks_nodes = matches!(now, Presence::PartlyFailed(_));
        let states = [
            (self.failed && !marks_nodes, "failed"),
            (self.blocked && !marks_nodes, "blocked"),
            (tells_management && !self.managed && !self.blocked, "not managed"),
        ];
        let marks: Vec<&str> = states.iter().filter(|(is_so, _)| *is_so).map(|(_, state)| *state).collect();
        let (name, now) = (&self.resource, presence_text(&now, caveats.troubles));
        let next = next.map_or_else(String::new, |next| format!(", and {}", next_text(&next)));
        let proviso = proviso.map_or_else(String::new, |proviso| format!(" {}", proviso_text(&proviso)));
        let future = format!("{next}{proviso}{}", if lacks_primary { ", but has no primary" } else { "" });
        let (kind, marked) = match self.kind {
            ResourceKind::Primitive => ("", (self.active_on.len() > 1 && !marks.is_empty()).then_some(name.as_str())),
            ResourceKind::Group => (", a group,", (self.failed && !marks_nodes).then_some("The group")),
            ResourceKind::Clone => (", a clone,", None),
            ResourceKind::Bundle => (", a bundle,", None),
        };
        match marked {
            Some(marked) => format!("{name}{kind} is {now}{future}. {marked} is marked as {}.", names_text(&marks)),
            None => format!("{name}{kind} is {now}{}{future}.", remarks_text(&states)),
        }
    }

    /// Describes a part, and whether it restarts or can't be started.
    fn part_line(&self, part: &Part, Caveats { doubts, troubles, waits }: Caveats<'_>) -> String {
        let now = present_text(part.role, &part.active_on, doubts.get(&part.resource)) + &trouble_text(&[part], troubles);
        let is_held =
            |wait: &Wait| matches!(wait, Wait::InTheWay { resource, by, .. } if [resource, by].contains(&&part.resource));
        if self.is_stuck(part, troubles) || waits.iter().any(is_held) {
            return format!("{}: {now}", part.resource);
        }
        let whole = format!("{}: {}", part.resource, movement_from(now.clone(), part));
        let Some(node) = part.assigned_to.as_deref() else { return whole };
        let has = |task: &str, verdict: Verdict| self.has_action(&part.resource, task, node, verdict);
        match () {
            () if has("start", Verdict::Impossible) => {
                format!("{}: {now}, and its start on {node} is blocked", part.resource)
            }
            () if has("start", Verdict::Planned) && has("stop", Verdict::Planned) => format!("{whole}, restarts there"),
            () => whole,
        }
    }

    fn node_item(&self, node: &NodeVerdict) -> Item {
        let mut facts = vec![node.score.to_string()];
        let is_stuck = node.chosen && node.score.is_negative() && self.active_on.contains(&node.node);
        if node.chosen && !is_stuck {
            facts.push("chosen".to_owned());
        }
        if node.condition != NodeCondition::Online {
            facts.push(condition_text(node.condition).to_owned());
        }
        if node.fail_count != Score::ZERO {
            let most = self.migration_threshold.map_or_else(String::new, |most| format!(" (migration-threshold {most})"));
            facts.push(format!("fail count {}{most}", node.fail_count));
        }
        let bans = node.bans.iter().filter(|ban| !node.contributions.contains(ban));
        let scores = node.contributions.iter().map(|note| (note, format!("{}: {}", note.score, contribution_text(note))));
        let mut below: Vec<_> =
            scores.chain(bans.map(|ban| (ban, format!("ruled out, because {}", contribution_text(ban))))).collect();
        // A ban is no stronger for being there twice.
        below.dedup_by(|(note, text), (_, other)| note.is_ban() && text == other);
        let below = below.into_iter().map(|(_, text)| text).collect();
        let stuck = if is_stuck { format!(", but {} can't be moved off this node now", self.resource) } else { String::new() };
        Item::Text { text: format!("{}: {}{stuck}", node.node, facts.join(", ")), below }
    }

    fn smallest_change(&self, with_commands: bool) -> Option<(Topic, Passage)> {
        let is_collective = matches!(self.kind, ResourceKind::Clone | ResourceKind::Bundle);
        // A clone may already run on all nodes.
        if is_collective && self.change.is_none() {
            return None;
        }
        // It is still running, so no change is needed to let it run.
        if self.change.is_none() && !self.can_start() && self.assigned_to.as_ref().is_some_and(|to| self.active_on.contains(to)) {
            return None;
        }
        let effect = |to: &String| match is_collective {
            true => format!("an instance starts on {to}"),
            false if self.active_on.contains(to) => format!("{} stays on {to}", self.resource),
            false => format!("{} runs on {to}", self.resource),
        };
        let text =
            self.change.as_ref().map(|note| format!("{} -> then {}", change_text(&note.change), effect(&note.assigned_to)));
        let is_up = self.assigned_to.is_some() && self.can_start();
        // A ban or a standby always sends it away, so the search doesn't try them.
        let further = if with_commands { "; 'pengine explain --expect' tries other changes" } else { "" };
        let text = text.unwrap_or_else(|| match is_up {
            true => format!("adding a single location preference or removing a single constraint would not be enough{further}"),
            false => "no single change helps".to_owned(),
        });
        let title = match (is_collective, is_up) {
            (true, _) => "What would start an additional instance on another node",
            (false, true) => "What would place it differently",
            (false, false) => "What would let it run",
        };
        Topic::Details.list(title, [text])
    }
}

fn presence_text(presence: &Presence<'_>, troubles: &Troubles) -> String {
    match presence {
        Presence::Single { role, nodes, doubt } => present_text(*role, nodes, *doubt),
        Presence::PartlyLost { lost, others } => {
            let noun = if lost.len() > 1 { "nodes" } else { "node" };
            let lost = format!("possibly still active on the lost {noun} {}", names_text(lost));
            if others.is_empty() { lost } else { format!("active on {}, and {lost}", names_text(others)) }
        }
        Presence::PartlyFailed(nodes) => {
            let mut nodes: Vec<(&String, String)> =
                nodes.iter().map(|(node, parts)| (*node, trouble_text(parts, troubles))).collect();
            // The troubled nodes come first, so that their remarks can't seem to be about the whole list.
            nodes.sort_by_key(|(_, trouble)| trouble.is_empty());
            format!("active on {}", names_text(&Vec::from_iter(nodes.iter().map(|(node, trouble)| format!("{node}{trouble}")))))
        }
        Presence::Active(nodes) => format!("active on {}", nodes.join(", ")),
    }
}

fn next_text(next: &Next<'_>) -> String {
    match next {
        Next::StaysStopped => "stays stopped".to_owned(),
        Next::IsNotStarted => "the cluster doesn't start it".to_owned(),
        Next::Stays => "stays there".to_owned(),
        Next::StaysForNow => "stays there for now".to_owned(),
        Next::StaysAsItIs => "stays as it is".to_owned(),
        Next::Stops => "will be stopped".to_owned(),
        Next::CannotStop => "should stop, but its stop is blocked".to_owned(),
        Next::StopsAndCannotStart => "will be stopped. Its next start is blocked".to_owned(),
        Next::Starts(None) => "will start".to_owned(),
        Next::Starts(Some(node)) => format!("will be started on {node}"),
        Next::CannotStart(node) => format!("its start on {node} is blocked"),
        Next::CannotPromote(node) => format!("its promotion on {node} is blocked"),
        Next::Promoted(node) => format!("will be promoted on {node}"),
        Next::Demoted(nodes) => format!("will be demoted on {}", nodes.join(", ")),
        Next::ChangesRole(role) => format!("will be {} there", role.as_str().to_lowercase()),
        Next::RestartsThere => "restarts there".to_owned(),
        Next::Restarts { is_whole: true } => "restarts".to_owned(),
        Next::Restarts { is_whole: false } => "restarts in part".to_owned(),
        Next::Migrates(node) => format!("migrates live to {node}"),
        Next::Moves(node) => format!("will move to {node}"),
        Next::KeepsOnly(node) => format!("should run only on {node}"),
        Next::ActiveOn { nodes, is_fewer } => {
            format!("will be active {}on {}", if *is_fewer { "only " } else { "" }, nodes.join(", "))
        }
        Next::DecidedAfterFencing { is_about_start: true } => "the cluster decides about its start after the fencing".to_owned(),
        Next::DecidedAfterFencing { is_about_start: false } => "the cluster decides about it after the fencing".to_owned(),
    }
}

fn proviso_text(proviso: &Proviso<'_>) -> String {
    match proviso {
        Proviso::Fencing(nodes) => format!("once the cluster has fenced {}", names_text(nodes)),
        Proviso::EndOfMaintenance(nodes) => format!("once you end the maintenance of {}", names_text(nodes)),
        Proviso::Connection(nodes) => format!("if the cluster can connect to {}", names_text(nodes)),
    }
}

/// Writes an empty line and a titled list, unless the list is empty.
pub(in crate::report) fn section<T>(page: &mut Page, title: &str, items: &[T], mut write: impl FnMut(&mut Page, &T)) {
    if items.is_empty() {
        return;
    }
    page.blank();
    page.begin(title);
    items.iter().for_each(|item| write(page, item));
    page.end();
}

/// Describes the current and the planned state of a primitive.
pub(super) fn part_text(part: &Part) -> String {
    format!("{}: {}", part.resource, movement_text(part))
}

/// The same, and whether it has failed or is blocked.
pub(super) fn marked_part_text(part: &Part, troubles: &Troubles) -> String {
    let now = place_text(part.role, &part.active_on) + &trouble_text(&[part], troubles);
    format!("{}: {}", part.resource, movement_from(now, part))
}

fn trouble_text(parts: &[&Part], troubles: &Troubles) -> String {
    let has = |names: &BTreeSet<String>| parts.iter().any(|part| names.contains(&part.resource));
    remarks_text(&[(has(&troubles.failed), "failed"), (has(&troubles.blocked), "blocked")])
}

/// The remarks that hold, in brackets.
fn remarks_text(remarks: &[(bool, &str)]) -> String {
    let remarks: Vec<&str> = remarks.iter().filter(|(is_so, _)| *is_so).map(|(_, remark)| *remark).collect();
    if remarks.is_empty() { String::new() } else { format!(" ({})", remarks.join(", ")) }
}

/// Describes the current and the planned state of a primitive, without its name.
pub(super) fn movement_text(part: &Part) -> String {
    movement_from(place_text(part.role, &part.active_on), part)
}

fn movement_from(now: String, part: &Part) -> String {
    let next = place_text(part.next_role, part.assigned_to.as_slice());
    match (&part.active_on[..], &part.assigned_to) {
        _ if place_text(part.role, &part.active_on) == next => now,
        ([from], Some(to)) if from != to && part.role == part.next_role => format!("{now}, will move to {to}"),
        _ => format!("{now}, will be {next}"),
    }
}

/// Describes the current state of a primitive, as far as it is known.
fn present_text(role: Role, nodes: &[String], doubt: Option<&Doubt>) -> String {
    let (doing, node) = match doubt {
        Some(Doubt::LostNode) => return format!("possibly still {} (the node is lost)", place_text(role, nodes)),
        Some(Doubt::PartlyLost(lost)) => {
            let others: Vec<String> = nodes.iter().filter(|node| !lost.contains(node)).cloned().collect();
            return format!("{}, and possibly still on {} (lost)", place_text(role, &others), lost.join(", "));
        }
        Some(Doubt::NotProbed) => return "presumed stopped (not yet probed on all nodes)".to_owned(),
        Some(Doubt::Pending(Task::Start, node)) => ("starting", node),
        Some(Doubt::Pending(Task::Stop, node)) => ("stopping", node),
        Some(Doubt::Pending(Task::Promote, node)) => ("being promoted", node),
        Some(Doubt::Pending(Task::Demote, node)) => ("being demoted", node),
        Some(Doubt::Pending(..)) | None => return place_text(role, nodes),
    };
    format!("{doing} on {node}")
}
