//! Shows the explanation of one resource.

use std::collections::BTreeSet;

use crate::analysis::explain::{
    Doubt, Doubts, Explanation, NodeCondition, NodeVerdict, Part, ResourceKind, Troubles, Verdict, Wait,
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
}

/// What a diagnosis knows about a resource beyond its explanation.
#[derive(Debug, Clone, Copy)]
pub(super) struct Caveats<'d> {
    pub doubts: &'d Doubts,
    pub troubles: &'d Troubles,
    pub waits: &'d [Wait],
}

impl Explanation {
    /// The explanation as readable text.
    #[must_use]
    pub fn to_text(&self) -> String {
        let caveats = Caveats { doubts: &Doubts::new(), troubles: &Troubles::default(), waits: &[] };
        let mut passages = vec![Passage::new(PassageKind::Sentence, self.headline(true, caveats))];
        passages.extend(
            self.details(Detail { with_causes: true, with_change: true }, caveats).into_iter().map(|(_, passage)| passage),
        );
        text_of(page_of(&passages))
    }

    /// All but the first line.
    pub(super) fn details(&self, Detail { with_causes, with_change }: Detail, caveats: Caveats<'_>) -> Vec<(Topic, Passage)> {
        let fenced =
            caveats.waits.iter().filter_map(|wait| if let Wait::Fencing { node, .. } = wait { Some(node) } else { None });
        let actions = match &fenced.collect::<Vec<_>>()[..] {
            [] => {
                remote_condition(caveats.waits).map_or_else(|| "Actions".to_owned(), |condition| format!("Actions, {condition}"))
            }
            nodes => format!("Actions, provided that the fencing of {} succeeds", names_text(nodes)),
        };
        let lists = [
            Topic::Details.list("It consists of", self.parts.iter().map(|part| self.part_line(part, caveats))),
            Topic::Placement.list("Why", self.causes.iter().filter(|_| with_causes).map(link_text)),
            Topic::Scores.list("Nodes, best first", self.nodes.iter().map(|node| self.node_item(node))),
            Topic::Details.list(&actions, self.actions.iter().map(|action| action_item(action, with_causes))),
            self.smallest_change().filter(|_| with_change),
        ];
        lists.into_iter().flatten().collect()
    }

    pub(super) fn headline(&self, tells_management: bool, Caveats { doubts, troubles, waits }: Caveats<'_>) -> String {
        let is_left_alone = tells_management && !self.managed && !self.blocked;
        // Behind a list of nodes, "failed" would seem to be about the last one.
        let marks_nodes = self.active_on.len() > 1
            && self.parts.iter().any(|part| !part.active_on.is_empty() && troubles.failed.contains(&part.resource));
        let states =
            [(self.failed && !marks_nodes, "failed"), (self.blocked && !marks_nodes, "blocked"), (is_left_alone, "not managed")];
        let remarks = remarks_text(&states);
        let states: Vec<&str> = states.iter().filter(|(is_so, _)| *is_so).map(|(_, state)| *state).collect();
        let kind = match self.kind {
            ResourceKind::Primitive => "",
            ResourceKind::Group => ", a group,",
            ResourceKind::Clone => ", a clone,",
            ResourceKind::Bundle => ", a bundle,",
        };
        let is_lost_node = |node: &String| {
            self.parts.iter().any(|part| part.active_on.contains(node) && doubts.get(&part.resource) == Some(&Doubt::LostNode))
        };
        let now = match (self.kind, &self.active_on[..]) {
            (ResourceKind::Primitive, nodes) => present_text(self.role, nodes, doubts.get(&self.resource)),
            (_, []) => present_text(Role::Stopped, &[], doubts.values().find(|&doubt| *doubt == Doubt::NotProbed)),
            (_, nodes) if nodes.iter().any(is_lost_node) => {
                let (lost, others): (Vec<&String>, Vec<&String>) = nodes.iter().partition(|node| is_lost_node(node));
                let noun = if lost.len() > 1 { "nodes" } else { "node" };
                let lost = format!("possibly still active on the lost {noun} {}", names_text(&lost));
                if others.is_empty() { lost } else { format!("active on {}, and {lost}", names_text(&others)) }
            }
            (_, nodes) if marks_nodes => {
                let on = |node: &String| self.parts.iter().filter(|part| part.active_on.contains(node)).collect::<Vec<_>>();
                let is_well = |node: &&String| trouble_text(&on(node), troubles).is_empty();
                // The troubled nodes come first, so that their remarks can't seem to be about the whole list.
                let troubled =
                    nodes.iter().filter(|node| !is_well(node)).map(|node| node.clone() + &trouble_text(&on(node), troubles));
                format!("active on {}", names_text(&Vec::from_iter(troubled.chain(nodes.iter().filter(is_well).cloned()))))
            }
            (_, nodes) => format!("active on {}", nodes.join(", ")),
        };
        let is_held = waits.iter().any(|wait| matches!(wait, Wait::InTheWay { .. }));
        // What keeps it from stopping on a lost node no longer matters after the fencing.
        let is_lost = waits.iter().any(|wait| matches!(wait, Wait::Fencing { node, .. } if self.active_on.contains(node)));
        let is_unknown = doubts.get(&self.resource) == Some(&Doubt::NotProbed);
        // The CIB doesn't show an attempt that is under way, so the node that makes it is not known.
        let is_connecting = waits.iter().any(|wait| matches!(wait, Wait::Connection { node } if *node == self.resource));
        let next = match self.kind {
            ResourceKind::Primitive if is_connecting => ", and will start".to_owned(),
            ResourceKind::Primitive if is_held => ", and stays there for now".to_owned(),
            ResourceKind::Primitive if is_lost && self.assigned_to.is_some() && !self.can_start() => {
                ", and the cluster decides about its start after the fencing".to_owned()
            }
            ResourceKind::Primitive if is_lost && !self.managed && !self.blocked => {
                ", and the cluster decides about it after the fencing".to_owned()
            }
            ResourceKind::Primitive if is_unknown && self.assigned_to.is_none() => {
                ", and the cluster doesn't start it".to_owned()
            }
            ResourceKind::Primitive => format!(", and {}", self.future()),
            _ if is_held => String::new(),
            _ => self.future_nodes(troubles),
        };
        let unfenced = waits.iter().filter_map(|wait| match wait {
            Wait::Fencing { node, obstacles: Some(_) } if !next.is_empty() && self.can_start() => Some(node),
            _ => None,
        });
        let condition = match &unfenced.collect::<Vec<_>>()[..] {
            [] if next.is_empty() => String::new(),
            [] => remote_condition(waits).map_or_else(String::new, |condition| format!(" {condition}")),
            nodes => format!(" once the cluster has fenced {}", names_text(nodes)),
        };
        let lacks_primary = troubles.lacks_primary && self.kind != ResourceKind::Primitive;
        let condition = if lacks_primary { condition + ", but has no primary" } else { condition };
        match self.active_on.len() > 1 && self.kind == ResourceKind::Primitive {
            true if !states.is_empty() => {
                format!("{0} is {now}{next}{condition}. {0} is marked as {1}.", self.resource, names_text(&states))
            }
            true => format!("{} is {now}{next}{condition}.", self.resource),
            false if self.kind == ResourceKind::Group && self.failed && !marks_nodes => {
                format!("{}{kind} is {now}{next}{condition}. The group is marked as {}.", self.resource, names_text(&states))
            }
            false => format!("{}{kind} is {now}{remarks}{next}{condition}.", self.resource),
        }
    }

    fn future(&self) -> String {
        let can_start = self.can_start();
        match (&self.active_on[..], &self.assigned_to) {
            ([], None) => "stays stopped".to_owned(),
            (_, None) => "will be stopped".to_owned(),
            ([], Some(to)) if can_start && self.next_role == Role::Promoted => format!("will be promoted on {to}"),
            ([], Some(to)) if can_start => format!("will be started on {to}"),
            ([at], Some(to)) if !can_start && at == to && !self.is_planned("stop", at) => "stays as it is".to_owned(),
            ([at], Some(to)) if !can_start && at == to => "will be stopped. Its next start is blocked".to_owned(),
            (_, Some(to)) if !can_start => format!("its start on {to} is blocked"),
            ([at], Some(to)) if at == to && self.next_role > Role::Started && self.role != self.next_role => {
                format!("will be {} there", self.next_role.as_str().to_lowercase())
            }
            ([at], Some(to)) if at == to && self.is_planned("stop", to) && self.is_planned("start", to) => {
                "restarts there".to_owned()
            }
            ([at], Some(to)) if at == to => "stays there".to_owned(),
            (_, Some(to)) if self.migrates() => format!("migrates live to {to}"),
            (nodes, Some(to)) if nodes.contains(to) => format!("should run only on {to}"),
            (_, Some(to)) => format!("will move to {to}"),
        }
    }

    /// The nodes where a group, clone or bundle will be active, if that changes.
    fn future_nodes(&self, troubles: &Troubles) -> String {
        let stays_up = |part: &&Part| part.next_role != Role::Stopped;
        let stuck = self.parts.iter().filter(|part| self.is_stuck(part, troubles)).flat_map(|part| &part.active_on);
        let nodes = self.parts.iter().filter(stays_up).filter_map(|part| part.assigned_to.as_ref());
        let nodes: BTreeSet<&String> = nodes.chain(stuck).collect();
        if !self.can_start() {
            let stops =
                |part: &Part| part.active_on.iter().all(|node| self.has_action(&part.resource, "stop", node, Verdict::Planned));
            let starts = |part: &Part| {
                part.assigned_to.iter().any(|node| self.has_action(&part.resource, "start", node, Verdict::Planned))
            };
            let ends = !self.active_on.is_empty() && self.parts.iter().all(|part| stops(part) && !starts(part));
            return if ends { ", and will be stopped".to_owned() } else { String::new() };
        }
        if nodes == self.active_on.iter().collect() {
            let has = |part: &Part, task| {
                part.assigned_to.iter().any(|node| self.has_action(&part.resource, task, node, Verdict::Planned))
            };
            let is_new = |part: &&Part| part.next_role == Role::Promoted && part.role != Role::Promoted;
            if let Some(node) = self.parts.iter().filter(is_new).find_map(|part| part.assigned_to.as_ref()) {
                return format!(", and will be promoted on {node}");
            }
            if let Some(part) = self.parts.iter().find(|part| part.role == Role::Promoted && part.next_role != Role::Promoted) {
                return format!(", and will be demoted on {}", part.active_on.join(", "));
            }
            return match self.parts.iter().filter(|part| has(part, "stop") && has(part, "start")).count() {
                0 => String::new(),
                count if count == self.parts.len() => ", and restarts".to_owned(),
                _ => ", and restarts in part".to_owned(),
            };
        }
        let nodes: Vec<&str> = nodes.into_iter().map(String::as_str).collect();
        if nodes.is_empty() {
            ", and will be stopped".to_owned()
        } else {
            let is_shrinking = nodes.iter().all(|node| self.active_on.iter().any(|active| active == node));
            format!(", and will be active {}on {}", if is_shrinking { "only " } else { "" }, nodes.join(", "))
        }
    }

    /// Whether a part stays as it is, wherever it should be.
    fn is_stuck(&self, part: &Part, troubles: &Troubles) -> bool {
        let stops = |node: &String| self.has_action(&part.resource, "stop", node, Verdict::Planned);
        troubles.blocked.contains(&part.resource) && !part.active_on.is_empty() && !part.active_on.iter().any(stops)
    }

    /// Whether the resource itself will run somewhere.
    pub(super) fn runs(&self) -> bool {
        match self.kind {
            ResourceKind::Primitive => self.assigned_to.is_some() && self.can_start(),
            _ => self.parts.iter().any(|part| part.assigned_to.is_some()) && self.can_start(),
        }
    }

    fn is_planned(&self, task: &str, node: &str) -> bool {
        self.has_action(&self.resource, task, node, Verdict::Planned)
    }

    fn migrates(&self) -> bool {
        let migration = format!("{}_migrate_to_0", self.resource);
        self.actions.iter().any(|at| at.action == migration && at.verdict == Verdict::Planned)
    }

    fn can_start(&self) -> bool {
        !self.actions.iter().any(|action| action.verdict == Verdict::Impossible && action.node.is_some())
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

    fn has_action(&self, resource: &str, task: &str, node: &str, verdict: Verdict) -> bool {
        let key = format!("{resource}_{task}_0");
        self.actions.iter().any(|at| at.action == key && at.node.as_deref() == Some(node) && at.verdict == verdict)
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

    fn smallest_change(&self) -> Option<(Topic, Passage)> {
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
        let without = if is_up {
            "adding a single location preference or removing a single constraint would not be enough; 'pengine explain \
             --expect' tries other changes"
        } else {
            "no single change helps"
        };
        let text = text.unwrap_or_else(|| without.to_owned());
        let title = match (is_collective, is_up) {
            (true, _) => "What would start an additional instance on another node",
            (false, true) => "What would place it differently",
            (false, false) => "What would let it run",
        };
        Topic::Details.list(title, [text])
    }
}

/// The condition for starts that need a remote node which is not connected.
fn remote_condition(waits: &[Wait]) -> Option<String> {
    let (mut in_maintenance, mut awaited) = (Vec::new(), Vec::new());
    for wait in waits {
        match wait {
            Wait::RemoteMaintenance { node } => in_maintenance.push(node),
            Wait::Connection { node } => awaited.push(node),
            _ => {}
        }
    }
    if in_maintenance.is_empty() {
        (!awaited.is_empty()).then(|| format!("if the cluster can connect to {}", names_text(&awaited)))
    } else {
        Some(format!("once you end the maintenance of {}", names_text(&in_maintenance)))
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
