//! Brings an edit of the configuration up to date when it arrives. The configurator does that again when its turn has come.

use crate::core::acl::readable_part;
use crate::core::change::{configuration_element, is_overtaken, rebased};
use crate::core::context::Context;
use crate::core::{Ask, Call};

/// Afterwards, a call has an original only if it was made from the present configuration, and the original is all of that.
pub(super) fn catch_up(context: &Context, call: &mut Call) {
    let Some(mut original) = call.terms.original.take() else { return };
    let (Ask::Change(change) | Ask::Preview(change)) = &mut call.what else { return };
    let (present, version) = (context.document.cib(), context.document.version());
    if is_overtaken(change, version) {
        // If hidden parts counted, the answer would tell whether the user has guessed them.
        let Ok(part) = readable_part(context, &call.by) else { return };
        let Some(newer) = rebased(change, &original, part.as_ref().unwrap_or(present), version) else { return };
        *change = newer;
    }
    original.configuration = configuration_element(present);
    call.terms.original = Some(original);
}
