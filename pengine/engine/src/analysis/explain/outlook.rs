//! What a resource does now and next, as the first sentence of an explanation says it.

use std::collections::BTreeSet;

use super::{Doubt, Doubts, Explanation, Part, ResourceKind, Troubles, Verdict, Wait};
use crate::analysis::outcome::{EffectKind, Outcome};
use crate::model::Role;

/// What a diagnosis knows about a resource beyond its explanation.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Caveats<'d> {
    pub doubts: &'d Doubts,
    pub troubles: &'d Troubles,
    pub waits: &'d [Wait],
}

/// The present and the future of a resource.
#[derive(Debug)]
pub(crate) struct Outlook<'e> {
    pub now: Presence<'e>,
    /// None for a group, clone or bundle that stays as it is.
    pub next: Option<Next<'e>>,
    pub proviso: Option<Proviso<'e>>,
    pub lacks_primary: bool,
}

/// Where a resource is.
#[derive(Debug)]
pub(crate) enum Presence<'e> {
    /// A primitive, or anything that runs nowhere.
    Single {
        role: Role,
        nodes: &'e [String],
        doubt: Option<&'e Doubt>,
    },
    /// Some parts were on nodes that are lost.
    PartlyLost {
        lost: Vec<&'e String>,
        others: Vec<&'e String>,
    },
    /// It is on several nodes, and has failed on some. Each node has its parts.
    PartlyFailed(Vec<(&'e String, Vec<&'e Part>)>),
    Active(&'e [String]),
}

/// What the plan does with a resource.
#[derive(Debug)]
pub(crate) enum Next<'e> {
    StaysStopped,
    /// It may run somewhere, and is not started.
    IsNotStarted,
    Stays,
    /// Its stop has to wait for another resource.
    StaysForNow,
    /// Its start would be impossible, and no stop is planned.
    StaysAsItIs,
    Stops,
    CannotStop,
    StopsAndCannotStart,
    /// The node is unknown for an attempt to connect, because the CIB doesn't show one that is under way.
    Starts(Option<&'e str>),
    CannotStart(&'e str),
    CannotPromote(&'e str),
    Promoted(&'e str),
    Demoted(&'e [String]),
    ChangesRole(Role),
    RestartsThere,
    Restarts {
        is_whole: bool,
    },
    Migrates(&'e str),
    Moves(&'e str),
    /// It is active on several nodes, and keeps only one.
    KeepsOnly(&'e str),
    ActiveOn {
        nodes: Vec<&'e str>,
        is_fewer: bool,
    },
    /// Its node is lost, and only the plan after the fencing decides about it, or about its start.
    DecidedAfterFencing {
        is_about_start: bool,
    },
}

/// What has to happen before the plan comes true.
#[derive(Debug)]
pub(crate) enum Proviso<'e> {
    Fencing(Vec<&'e String>),
    EndOfMaintenance(Vec<&'e String>),
    Connection(Vec<&'e String>),
}

impl Outlook<'_> {
    /// Whether it leaves out a planned stop, move or change of the primary.
    pub fn omits(&self, planned: &Outcome) -> bool {
        planned.effects.iter().any(|effect| {
            !matches!(
                (effect.kind, &self.next),
                (EffectKind::Start | EffectKind::Reload, _)
                    | (EffectKind::Stop, Some(Next::Stops | Next::StopsAndCannotStart))
                    | (EffectKind::Move, Some(Next::Moves(_)))
                    | (EffectKind::Migrate, Some(Next::Migrates(_)))
                    | (EffectKind::Restart, Some(Next::RestartsThere | Next::Restarts { is_whole: true }))
                    | (EffectKind::Promote, Some(Next::Promoted(_) | Next::ChangesRole(_)))
                    | (EffectKind::Demote, Some(Next::Demoted(_) | Next::ChangesRole(_)))
            )
        })
    }
}

impl<'e> Proviso<'e> {
    /// The condition for starts that need a remote node which is not connected.
    pub fn of_remotes(waits: &'e [Wait]) -> Option<Self> {
        let (mut in_maintenance, mut awaited) = (Vec::new(), Vec::new());
        for wait in waits {
            match wait {
                Wait::RemoteMaintenance { node } => in_maintenance.push(node),
                Wait::Connection { node } => awaited.push(node),
                _ => {}
            }
        }
        if in_maintenance.is_empty() {
            (!awaited.is_empty()).then_some(Self::Connection(awaited))
        } else {
            Some(Self::EndOfMaintenance(in_maintenance))
        }
    }
}

impl Explanation {
    pub(crate) fn outlook<'e>(&'e self, caveats: Caveats<'e>) -> Outlook<'e> {
        let Caveats { troubles, waits, .. } = caveats;
        let is_held = waits.iter().any(|wait| matches!(wait, Wait::InTheWay { .. }));
        let next = match self.kind {
            ResourceKind::Primitive => Some(self.next_of_primitive(caveats, is_held)),
            _ if is_held => None,
            _ if !troubles.unstoppable.is_empty() && !self.runs() => Some(Next::CannotStop),
            _ => self.next_of_parts(troubles),
        };
        let unfenced = waits.iter().filter_map(|wait| match wait {
            Wait::Fencing { node, obstacles: Some(_) } if self.can_start() => Some(node),
            _ => None,
        });
        let unfenced: Vec<&String> = unfenced.collect();
        let proviso = if unfenced.is_empty() { Proviso::of_remotes(waits) } else { Some(Proviso::Fencing(unfenced)) };
        Outlook {
            now: self.presence(caveats),
            proviso: next.as_ref().and(proviso),
            next,
            lacks_primary: troubles.lacks_primary && self.kind != ResourceKind::Primitive,
        }
    }

    fn presence<'e>(&'e self, Caveats { doubts, troubles, .. }: Caveats<'e>) -> Presence<'e> {
        let nodes = &self.active_on[..];
        if self.kind == ResourceKind::Primitive {
            return Presence::Single { role: self.role, nodes, doubt: doubts.get(&self.resource) };
        }
        if nodes.is_empty() {
            return Presence::Single {
                role: Role::Stopped,
                nodes,
                doubt: doubts.values().find(|&doubt| *doubt == Doubt::NotProbed),
            };
        }
        let parts_on = |node: &String| self.parts.iter().filter(|part| part.active_on.contains(node)).collect::<Vec<_>>();
        let is_lost = |node: &&String| parts_on(node).iter().any(|part| doubts.get(&part.resource) == Some(&Doubt::LostNode));
        let (lost, others): (Vec<&String>, Vec<&String>) = nodes.iter().partition(is_lost);
        let has_failed = self.parts.iter().any(|part| !part.active_on.is_empty() && troubles.failed.contains(&part.resource));
        if !lost.is_empty() {
            Presence::PartlyLost { lost, others }
        } else if has_failed && nodes.len() > 1 {
            Presence::PartlyFailed(nodes.iter().map(|node| (node, parts_on(node))).collect())
        } else {
            Presence::Active(nodes)
        }
    }

    fn next_of_primitive(&self, Caveats { doubts, waits, troubles }: Caveats<'_>, is_held: bool) -> Next<'_> {
        // What keeps it from stopping on a lost node no longer matters after the fencing.
        let is_lost = waits.iter().any(|wait| matches!(wait, Wait::Fencing { node, .. } if self.active_on.contains(node)));
        let is_connecting = waits.iter().any(|wait| matches!(wait, Wait::Connection { node } if *node == self.resource));
        let can_start = self.can_start();
        match (&self.active_on[..], self.assigned_to.as_deref()) {
            _ if is_connecting => Next::Starts(None),
            _ if is_held => Next::StaysForNow,
            _ if troubles.unstoppable.contains(&self.resource) => Next::CannotStop,
            (_, Some(_)) if is_lost && !can_start => Next::DecidedAfterFencing { is_about_start: true },
            _ if is_lost && !self.managed && !self.blocked => Next::DecidedAfterFencing { is_about_start: false },
            (_, None) if doubts.get(&self.resource) == Some(&Doubt::NotProbed) => Next::IsNotStarted,
            ([], None) => Next::StaysStopped,
            (_, None) => Next::Stops,
            ([from], Some(to)) if from == to => self.next_in_place(to),
            (_, Some(to)) if !can_start => Next::CannotStart(to),
            ([], Some(to)) if self.next_role == Role::Promoted => Next::Promoted(to),
            ([], Some(to)) => Next::Starts(Some(to)),
            (_, Some(to)) if self.migrates() => Next::Migrates(to),
            (nodes, Some(to)) if nodes.iter().any(|node| node == to) => Next::KeepsOnly(to),
            (_, Some(to)) => Next::Moves(to),
        }
    }

    fn next_in_place(&self, node: &str) -> Next<'_> {
        match (self.can_start(), self.is_planned("stop", node)) {
            (false, false) => Next::StaysAsItIs,
            (false, true) => Next::StopsAndCannotStart,
            _ if self.next_role > Role::Started && self.role != self.next_role => Next::ChangesRole(self.next_role),
            (true, true) if self.is_planned("start", node) => Next::RestartsThere,
            _ => Next::Stays,
        }
    }

    fn next_of_parts(&self, troubles: &Troubles) -> Option<Next<'_>> {
        let has =
            |part: &Part, task| part.assigned_to.iter().any(|node| self.has_action(&part.resource, task, node, Verdict::Planned));
        if !self.can_start() {
            let stops =
                |part: &Part| part.active_on.iter().all(|node| self.has_action(&part.resource, "stop", node, Verdict::Planned));
            let ends = !self.active_on.is_empty() && self.parts.iter().all(|part| stops(part) && !has(part, "start"));
            return ends.then_some(Next::Stops);
        }
        let stuck = self.parts.iter().filter(|part| self.is_stuck(part, troubles)).flat_map(|part| &part.active_on);
        let nodes = self.parts.iter().filter(|part| part.next_role != Role::Stopped).filter_map(|part| part.assigned_to.as_ref());
        let nodes: BTreeSet<&String> = nodes.chain(stuck).collect();
        if nodes != self.active_on.iter().collect() {
            let is_fewer = nodes.iter().all(|node| self.active_on.contains(node));
            let nodes: Vec<&str> = nodes.into_iter().map(String::as_str).collect();
            return Some(if nodes.is_empty() { Next::Stops } else { Next::ActiveOn { nodes, is_fewer } });
        }
        let promoted = self.parts.iter().filter(|part| part.next_role == Role::Promoted && part.role != Role::Promoted);
        if let Some(node) = promoted.into_iter().find_map(|part| part.assigned_to.as_ref()) {
            return Some(Next::Promoted(node));
        }
        if let Some(part) = self.parts.iter().find(|part| part.role == Role::Promoted && part.next_role != Role::Promoted) {
            return Some(Next::Demoted(&part.active_on));
        }
        let has_primary = self.parts.iter().any(|part| part.role == Role::Promoted);
        for part in self.parts.iter().filter(|_| !has_primary) {
            if let Some(node) =
                part.assigned_to.iter().find(|node| self.has_action(&part.resource, "promote", node, Verdict::Impossible))
            {
                return Some(Next::CannotPromote(node));
            }
        }
        let restarts = self.parts.iter().filter(|part| has(part, "stop") && has(part, "start")).count();
        (restarts > 0).then_some(Next::Restarts { is_whole: restarts == self.parts.len() })
    }

    /// Whether a part stays as it is, wherever it should be.
    pub(crate) fn is_stuck(&self, part: &Part, troubles: &Troubles) -> bool {
        let stops = |node: &String| self.has_action(&part.resource, "stop", node, Verdict::Planned);
        troubles.blocked.contains(&part.resource) && !part.active_on.is_empty() && !part.active_on.iter().any(stops)
    }

    /// Whether the resource itself will run somewhere.
    pub(crate) fn runs(&self) -> bool {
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

    pub(crate) fn can_start(&self) -> bool {
        !self.actions.iter().any(|action| action.verdict == Verdict::Impossible && action.node.is_some())
    }

    pub(crate) fn has_action(&self, resource: &str, task: &str, node: &str, verdict: Verdict) -> bool {
        let key = format!("{resource}_{task}_0");
        self.actions.iter().any(|at| at.action == key && at.node.as_deref() == Some(node) && at.verdict == verdict)
    }
}
