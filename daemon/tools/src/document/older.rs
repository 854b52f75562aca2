//! Keeps a section or a document that was saved earlier from undoing what has happened in the cluster since (NODE-75).

use std::cell::RefCell;
use std::cmp::Ordering;
use std::collections::BTreeSet;

use pengine::cib::ElementRef;
use pengine::{AgentRecords, Cib, KeptHolds, guards_data, guards_of_removed};
use pengine_control::Version;
use pengine_controller::core::change::SECTIONS;
use pengine_controller::core::section;

use super::write_back::configuration_of;
use super::{Edit, Reliance, epochs, replace, version_of};
use crate::session::{Session, ToolError};

impl Session<'_> {
    /// Makes an edit that puts these elements in the place of present ones.
    pub(crate) fn replace_in_cib<'g>(
        &mut self,
        given: impl IntoIterator<Item = ElementRef<'g>>,
        reliance: &Reliance,
        edit: Edit<'_>,
    ) -> Result<(), ToolError> {
        let is_section = |at: &ElementRef<'_>| matches!(at.name(), "cib" | "configuration") || SECTIONS.contains(&at.name());
        // Only a whole document has a version. A section counts as older than any configuration.
        let Some(version) = given.into_iter().find(is_section).map(version_of).filter(|_| self.file().is_none()) else {
            return self.change_cib_relying_on(reliance, edit);
        };
        let notes = RefCell::default();
        self.change_cib_relying_on(reliance, &|cib| {
            let live = cib.clone();
            edit(cib)?;
            notes.replace(keep(&live, cib, version)?);
            Ok(())
        })?;
        notes.into_inner().iter().for_each(|note| self.warn(note));
        Ok(())
    }
}

/// Gives a CIB that was made from a file of this version what the file can't know. Returns the notes on that.
pub(super) fn keep(live: &Cib, new: &mut Cib, version: Version) -> Result<Vec<String>, ToolError> {
    let (present, mut kept) = (configuration_of(live.root())?, configuration_of(new.root())?);
    // Each edit of a file raises its version, so not even the present one proves that the file has seen a ban.
    let notes = match epochs(version).cmp(&epochs(version_of(live.root()))) {
        Ordering::Equal => AgentRecords::keep_guards(&present, &mut kept).notes(),
        Ordering::Greater => AgentRecords::keep(&present, &mut kept).notes(),
        Ordering::Less => {
            let mut notes = AgentRecords::keep(&present, &mut kept).notes();
            notes.extend(KeptHolds::keep(&present, &mut kept).note());
            notes
        }
    };
    if !notes.is_empty() {
        replace(new, Some("configuration"), kept.root())?;
    }
    Ok(notes)
}

/// Fails if a change lifts a ban that guards data, and does something else, too. `crm` turns an older file into such a patch.
pub(super) fn check_guards(before: &Cib, after: &Cib) -> Result<(), ToolError> {
    let (old, new) = (guards(before), guards(after));
    let Some(lifted) = old.difference(&new).next() else { return Ok(()) };
    let rest = |cib: &Cib| cib.without(|element| element.name() == "status" || guard_id(element).is_some());
    // A ban gets a new id when its resource is renamed.
    let is_renamed = new.len() >= old.len() && guards_of_removed(before.root(), after.root()).is_empty();
    if is_renamed || rest(before).has_configuration_of(&rest(after), |_| true) {
        return Ok(());
    }
    Err(ToolError::unusable(format_args!(
        "nothing was changed, because the change also lifts {lifted}, which keeps outdated data from being used. Wait until the \
         replica has caught up, or delete that constraint by itself first"
    )))
}

fn guards(cib: &Cib) -> BTreeSet<&str> {
    section(cib, "constraints").into_iter().flat_map(ElementRef::children).filter_map(guard_id).collect()
}

fn guard_id(element: ElementRef<'_>) -> Option<&str> {
    element.id().filter(|id| element.name() == "rsc_location" && guards_data(id))
}
