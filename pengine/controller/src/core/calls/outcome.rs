//! The document with some changes in it, before the cluster has acted on them.

use pengine_control::Change;

use super::changes::state_changes_for;
use super::cleanup::clean_up;
use crate::core::configurator::{ConfigurationChange, draft, ended_transient_switches};
use crate::core::context::Context;
use crate::core::{Document, Forget, StateChange};
use crate::rejection::Rejection;

/// How many changes can be tried at once.
const MAX_CHANGES: usize = 100;

/// The document after some changes. Each is judged by the document after those before it.
pub(in crate::core) fn document_after(context: &Context, changes: &[Change]) -> Result<Document, Rejection> {
    if changes.len() > MAX_CHANGES {
        return Err(Rejection::TooManyToPreview { count: changes.len(), most: MAX_CHANGES });
    }
    let mut copy = context.clone();
    for change in changes {
        copy.document = after_one(&copy, change)?;
    }
    Ok(copy.document)
}

fn after_one(context: &Context, change: &Change) -> Result<Document, Rejection> {
    let mut next = context.document.clone();
    let states = state_changes_for(context, change)?;
    if states.is_empty() {
        ended_transient_switches(context, change).iter().for_each(|state| next.apply(state));
        let draft = draft(context, &ConfigurationChange::Command(change.clone()))?;
        if context.document.differs(&draft) {
            next.adopt(&draft)?;
        }
    }
    for state in states {
        match state {
            StateChange::Forgotten { primitives, node, what: Forget::History } => {
                clean_up(context, &mut next, &primitives, node.as_deref());
            }
            state => next.apply(&state),
        }
    }
    Ok(next)
}
