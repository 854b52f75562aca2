//! Changes that an administrator requests.

mod complete;
mod description;
mod editor;
mod limited_move;
mod node;
mod option;
mod patch;
mod promotion;
mod rebase;
pub mod records;
mod resource;
mod sections;

use crate::rejection::Rejection;
use pengine::cib::ElementRef;
use pengine::cib::edit::MoveLimits;
use pengine::record::{Parts, is_instance};
use pengine::report::document::Role;
use pengine::{Cib, Settings, Snapshot};
use pengine_control::{Change, CibChange, Refusal, ResourceChange, Version};

pub(super) use crate::verdict::short_list;
pub use description::describe;
pub use editor::Editor;
pub use limited_move::Move;
pub(super) use node::refuse_bundle_maintenance;
pub use node::set_permanent_attribute;
pub use option::set_option;
pub use patch::{SECTIONS, modify as merge};
pub(super) use rebase::{configuration_element, is_overtaken, rebased};
pub use resource::{Forget, primitives_below};
pub(super) use resource::{is_promotable, stop_primitives};

/// Where resources are active.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ActiveResources {
    /// The names of instances in histories, each with the name of a node.
    pub active: Vec<(String, String)>,
}

impl ActiveResources {
    /// Reads them from a snapshot.
    #[must_use]
    pub fn of(snapshot: &mut Snapshot<'_>) -> Self {
        let mut active = Vec::new();
        for primitive in snapshot.status().primitives() {
            active.extend(primitive.nodes.iter().map(|node| (primitive.name.clone(), node.name.clone())));
        }
        Self { active }
    }

    /// The names of the nodes where any of these primitives is active, each once.
    #[must_use]
    pub fn nodes_of(&self, primitives: &[String]) -> Vec<String> {
        self.nodes_with(|name| primitives.iter().any(|primitive| is_instance(name, primitive)))
    }

    /// The nodes that a move takes a resource from. What is in a bundle moves with its container, unless only its role moves.
    fn origins(&self, resource: ElementRef<'_>, is_of_primary: bool) -> Vec<String> {
        let parts = Parts::below(resource);
        self.nodes_with(
            |name| if parts.bundle().is_some() && !is_of_primary { parts.is_container(name) } else { parts.have(name) },
        )
    }

    fn nodes_with(&self, is_meant: impl Fn(&str) -> bool) -> Vec<String> {
        let mut nodes: Vec<String> = Vec::new();
        for (_, node) in self.active.iter().filter(|(name, _)| is_meant(name)) {
            if !nodes.contains(node) {
                nodes.push(node.clone());
            }
        }
        nodes
    }
}

/// Makes a change of the configuration. Does nothing for a change of the state.
///
/// # Errors
///
/// The change makes no sense for this document.
pub fn configure(cib: &mut Cib, change: &Change, active: &ActiveResources, present: Version) -> Result<(), Rejection> {
    match change {
        Change::Node { node, change } => node::configure(&mut Editor::new(cib), node, change),
        Change::Resource { resource, change } => {
            resource::configure(&mut Editor::new(cib), resource, change, active, MoveLimits::default())
        }
        Change::Cib(change) => {
            let (CibChange::Replace { base, .. } | CibChange::Patch { base, .. }) = change;
            check_base(*base, present)?;
            let incomplete = complete::incomplete(cib);
            let layout = sections::Layout::of(cib);
            match change {
                CibChange::Replace { xml, .. } => *cib = patch::replacement(xml)?,
                CibChange::Patch { xml, .. } => patch::apply(&mut Editor::new(cib), xml)?,
            }
            layout.check(cib)?;
            complete::check(cib, &incomplete)
        }
        // Tickets are part of the state.
        Change::Ticket { .. } => Ok(()),
        Change::Several { changes, base } => {
            check_base(*base, present)?;
            check_several(changes)?;
            changes.iter().try_for_each(|change| configure(cib, change, active, present))
        }
    }
}

/// Whether [`configure`] has to know where resources are active: a move or a ban without a node is about the present one.
pub(super) fn reads_places(change: &Change) -> bool {
    match change {
        Change::Resource { change: ResourceChange::Move { node } | ResourceChange::Ban { node }, .. } => node.is_none(),
        Change::Several { changes, .. } => changes.iter().any(reads_places),
        _ => false,
    }
}

/// The nodes where a resource or its containers are active, or only those where it is promoted.
///
/// # Errors
///
/// There is no such resource.
pub fn present_nodes(cib: &mut Cib, resource: &str, only_primaries: bool, now: i64) -> Result<Vec<String>, Rejection> {
    let element = Editor::new(cib).resource(resource)?;
    Ok(active_instances(cib, only_primaries, now).origins(cib.element(element), only_primaries))
}

fn active_instances(cib: &Cib, only_primaries: bool, now: i64) -> ActiveResources {
    let status = Snapshot::read(cib, &Settings { now, ..Settings::default() }).status();
    let instances = status.primitives().into_iter().filter(|instance| !only_primaries || instance.role == Role::Promoted);
    let active = instances.flat_map(|instance| instance.nodes.iter().map(|node| (instance.name.clone(), node.name.clone())));
    ActiveResources { active: active.collect() }
}

/// Refuses changes that can't be made as one.
fn check_several(changes: &[Change]) -> Result<(), Rejection> {
    Err(match changes {
        [] => Rejection::NoChanges,
        _ if changes.len() > Change::MAX_SEVERAL => Rejection::TooManyChanges(changes.len()),
        _ if changes.iter().any(|change| matches!(change, Change::Several { .. })) => Rejection::NestedChanges,
        _ if changes.iter().any(Change::is_of_state) => Rejection::StateAmongChanges,
        _ => return Ok(()),
    })
}

/// Refuses a change that was made from another version of the configuration. The state may differ.
fn check_base(base: Option<Version>, present: Version) -> Result<(), Rejection> {
    let configuration = |version: Version| (version.admin_epoch, version.epoch);
    match base {
        Some(base) if configuration(base) != configuration(present) => Err(Refusal::Stale { base, present }.into()),
        _ => Ok(()),
    }
}
