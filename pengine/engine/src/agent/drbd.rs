//! The constraint that DRBD's handler makes when it loses the other node.

/// How its id begins.
pub(crate) const DRBD_CONSTRAINT: &str = "drbd-fence-by-handler";

/// The id of such a constraint without the name of its clone. When the replica has caught up, the handler removes the constraint whose id
/// ends with the clone's present name, so a rename has to change the id, too.
#[cfg(feature = "check")]
pub(crate) fn drbd_constraint_stem<'i>(id: &'i str, clone: &str) -> Option<&'i str> {
    id.strip_suffix(clone).filter(|stem| stem.starts_with(DRBD_CONSTRAINT) && stem.ends_with('-'))
}
