//! Sets of options: `property`, `rsc_defaults` and `op_defaults` (LANG-12, LANG-49).

use rustc_hash::FxHashMap;

use super::{Command, Loader, usual_id};
use crate::cib::{ElementId, ElementRef, other_option_name};
use crate::crm_language::error::{Failure, Problem};

impl Loader<'_> {
    /// Adds options to a set, or makes one.
    pub(super) fn place_set(&mut self, command: &Command, number: usize) -> Result<(), Failure> {
        let draft = self.draft.get(command.element);
        let section = self.cib.section_mut(command.kind.section());
        let usual = usual_id(command.kind).unwrap_or_default();
        let known = match draft.id() {
            Some(id) => self.get(section).children().find(|set| set.id() == Some(id)),
            // Without an id, the usual set is meant, or the only one.
            None => {
                let sets = || self.get(section).children_named(command.kind.element());
                sets().find(|set| set.id() == Some(usual)).or_else(|| sets().next().filter(|set| set.child("rule").is_none()))
            }
        };
        let known = known.map(ElementRef::element_id);
        if draft.id().is_none() && known.is_none() && self.existing.by_id.contains_key(usual) {
            return Err(Failure::new(Problem::IdInUse { id: usual.to_owned() }, command.span.clone()));
        }
        match known {
            Some(known) if !self.replaces_options => {
                self.add_options(known, draft);
                self.ids.assign(self.cib.tree_mut(), known, None);
                self.made.push((known, number));
                Ok(())
            }
            _ => {
                let new = self.tree().add_copy(Some(section), draft);
                let id = known.and_then(|known| self.get(known).id()).or(draft.id()).unwrap_or(usual).to_owned();
                self.tree().set(new, "id", &id);
                if let Some(known) = known {
                    self.ids.release(self.cib.element(known));
                    self.tree().move_before(new, known);
                }
                self.finish(new, known, command, number)?;
                if let Some(known) = known {
                    self.tree().remove(known);
                }
                Ok(())
            }
        }
    }

    /// Sets the options of a command in a set, also those that the set has under another name.
    fn add_options(&mut self, set: ElementId, options: ElementRef<'_>) {
        let comments: Vec<String> = options.children().next().map_or_else(
            || options.comments_at_end().map(str::to_owned).collect(),
            |first| first.comments_before().map(str::to_owned).collect(),
        );
        if !comments.is_empty() {
            self.tree().add_comments_first(set, &comments);
        }
        let pairs =
            self.get(set).children_named("nvpair").filter_map(|pair| Some((pair.attr("name")?.to_owned(), pair.element_id())));
        let pairs: FxHashMap<String, ElementId> = pairs.collect();
        for option in options.children() {
            let known = option.attr("name").and_then(|name| pairs.get(name).or_else(|| pairs.get(other_option_name(name)?)));
            match (known.copied(), option.attr("value")) {
                (Some(pair), Some(value)) => self.tree().set(pair, "value", value),
                (Some(pair), None) => self.tree().unset(pair, "value"),
                (None, _) => {
                    self.tree().add_copy(Some(set), option);
                }
            }
        }
    }
}
