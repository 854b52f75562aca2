//! Keeps what is needed to take back the stops of a removal, also across a change of the members. A failed stop usually ends in fencing.

use pengine::Cib;
use pengine::cib::ElementRef;
use pengine::cib::edit::{TARGET_ROLE, is_resource};
use pengine_control::{Change, Happening, ResourceChange};

use super::{ConfigurationChange, Configurator, PendingChange, Stage, check_authority};
use crate::core::context::Context;
use crate::core::shared::RemovalUndo;
use crate::core::{Checks, SharedChange, Terms};
use crate::verdict::short_list;

/// Lets all nodes know how to take a removal back.
pub(super) fn keep_undo(context: &mut Context, undo: Option<RemovalUndo>) {
    let Some(undo) = undo else { return };
    let others = context.shared.removals.iter().filter(|other| other.primitives != undo.primitives);
    let all = others.cloned().chain([undo.clone()]).collect();
    context.share(SharedChange::Removals(all));
}

impl Configurator {
    /// Takes back the removals of earlier coordinators, and forgets those that are over.
    pub(super) fn review_undos(&mut self, context: &mut Context) {
        let is_busy = self.current.is_some() || !self.waiting.is_empty();
        if context.shared.removals.is_empty() {
            self.has_restored_inherited = true;
        } else if !is_busy && check_authority(context, || false).is_ok() {
            let is_own = |undo: &&RemovalUndo| self.removals.iter().any(|removal| removal.is_undone_by(undo));
            let (own, others): (Vec<_>, Vec<_>) = context.shared.removals.iter().partition(is_own);
            if others.is_empty() {
                self.has_restored_inherited = true;
            } else if std::mem::replace(&mut self.has_restored_inherited, true) {
                context.share(SharedChange::Removals(own.into_iter().cloned().collect()));
            } else {
                for undo in others.into_iter().cloned().collect::<Vec<_>>() {
                    self.restore(context, undo);
                }
            }
        }
    }

    /// Whether the stops of an earlier coordinator's removal are being taken back. A decision would still carry them out.
    pub(in crate::core) fn takes_stops_back(&self) -> bool {
        self.current.iter().any(|(pending, _)| matches!(pending.stage, Stage::AfterStops) && pending.address.is_none())
    }

    fn restore(&mut self, context: &mut Context, RemovalUndo { primitives, original, stopping, by }: RemovalUndo) {
        // The earlier coordinator may have made the change in its last moment.
        if primitives.iter().all(|id| context.document.primitives().have(id)) {
            let names = short_list(primitives.iter().map(String::as_str));
            let text = format!(
                "the removal of {names} is cancelled, because a node joined or left and the cluster \
                 elected a coordinator (DC) while the removal was in progress. Repeat the change"
            );
            context.publish(Happening::Warning { text });
            let terms = Terms { checks: Checks::Nothing, ..Terms::default() };
            let nothing = ConfigurationChange::Command(Change::Several { changes: Vec::new(), base: None });
            let pending = PendingChange { stage: Stage::AfterStops, ..PendingChange::new(None, by, terms, nothing) };
            self.replace_stops(context, pending, &stopping, &original);
        }
    }

    /// Makes the stops that somebody asks for during a removal outlast it. They don't change what the removal has stopped already.
    pub(super) fn keep_requested_stops(&mut self, context: &mut Context, pending: &PendingChange) {
        let (ConfigurationChange::Command(change) | ConfigurationChange::AgentCommand(change)) = &pending.change else { return };
        let parts = if let Change::Several { changes, .. } = change { changes.as_slice() } else { std::slice::from_ref(change) };
        for part in parts.iter().filter(|_| pending.address.is_some()) {
            let Change::Resource { resource, change: ResourceChange::Stop } = part else { continue };
            for removal in &mut self.removals {
                if let Some(stopped) = with_stop(&removal.original, resource) {
                    removal.original = stopped;
                    keep_undo(context, removal.undo());
                }
            }
        }
    }
}

/// A configuration that the core has written, with a resource told to stop. None if it lacks the resource.
fn with_stop(configuration: &str, resource: &str) -> Option<String> {
    let mut cib = Cib::parse(configuration).ok()?;
    let is_meant = |element: &ElementRef<'_>| is_resource(element.name()) && element.id() == Some(resource);
    let element = cib.section("resources")?.descendants().find(is_meant)?.element_id();
    TARGET_ROLE.turn_off(cib.tree_mut(), element);
    Some(cib.to_xml())
}
