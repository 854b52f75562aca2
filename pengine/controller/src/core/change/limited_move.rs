//! Moves and bans that last for some time, or that concern only the promoted role.

use pengine::Cib;
use pengine::cib::edit::MoveLimits;
use pengine_control::{Change, ResourceChange};
use serde::{Deserialize, Serialize};

use super::promotion::{refuse_host_of_bundle, refuse_unfit_primary};
use super::{Editor, active_instances, present_nodes, resource};
use crate::rejection::Rejection;

/// A move or a ban that no [`Change`] can say.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Move {
    pub resource: String,
    /// The target of a move, or the node of a ban. Without one, the resource leaves its present node.
    pub node: Option<String>,
    pub is_ban: bool,
    /// Only the promoted role moves, and the instance itself stays.
    pub is_of_primary: bool,
    /// After how many seconds the constraint expires.
    pub lifetime_s: Option<u64>,
    /// The present node is banned, too, so that nothing can hold the resource there.
    pub bans_origin: bool,
}

impl Move {
    /// The command that it is a form of.
    #[must_use]
    pub fn command(&self) -> Change {
        Change::Resource { resource: self.resource.clone(), change: self.change() }
    }

    fn change(&self) -> ResourceChange {
        let node = self.node.clone();
        if self.is_ban { ResourceChange::Ban { node } } else { ResourceChange::Move { node } }
    }

    /// Adds its constraints to a document with state. If it `is_guarded`, it promotes no instance that may have old data.
    ///
    /// # Errors
    ///
    /// It makes no sense for this document.
    pub fn make(&self, cib: &mut Cib, is_guarded: bool, now: i64) -> Result<(), Rejection> {
        let target = self.node.as_deref().filter(|_| !self.is_ban);
        if let Some(node) = self.node.as_deref().filter(|_| self.is_of_primary && is_guarded) {
            refuse_host_of_bundle(cib, &self.resource, node)?;
        }
        if let Some(target) = target.filter(|_| is_guarded && self.is_of_primary) {
            refuse_unfit_primary(cib, &self.resource, target, now)?;
        }
        let until = self.lifetime_s.map(|seconds| now.saturating_add_unsigned(seconds));
        let (limits, active) =
            (MoveLimits { is_of_primary: self.is_of_primary, until }, active_instances(cib, self.is_of_primary, now));
        resource::configure(&mut Editor::new(cib), &self.resource, &self.change(), &active, limits)?;
        let Some(target) = target.filter(|_| self.bans_origin) else { return Ok(()) };
        match &present_nodes(cib, &self.resource, self.is_of_primary, now)?[..] {
            [origin] if !origin.eq_ignore_ascii_case(target) => {
                let ban = ResourceChange::Ban { node: Some(origin.clone()) };
                resource::configure(&mut Editor::new(cib), &self.resource, &ban, &active, limits)
            }
            _ => Ok(()),
        }
    }
}
