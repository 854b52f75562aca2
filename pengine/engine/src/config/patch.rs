//! Makes an update as a patch, at the cost of the resources that it concerns.

use rustc_hash::FxHashSet;

use super::edit::Owner;
use super::error::is_error_in_program;
use super::part::Part;
use super::{Config, ConfigBuilder};
use crate::cib::{Cib, EditableCib, ElementRef, Patch, PieceIndex, RESOURCE_REFERENCES, Reach};

/// So many nodes stand for all those that an update doesn't name.
const SAMPLE_NODES: usize = 8;

impl ConfigBuilder {
    /// What [`Self::update`] would change. None if only that can tell: the update concerns more than some resources and constraints, or
    /// they have an error.
    #[doc(hidden)]
    #[must_use]
    pub fn patch(&self, cib: &Cib, index: &PieceIndex, most_bytes: usize) -> Option<Patch> {
        let has_settings =
            [&self.options, &self.resource_defaults, &self.operation_defaults].iter().any(|values| !values.0.is_empty());
        if has_settings || !self.nodes.is_empty() || !self.levels.is_empty() {
            return None;
        }
        let owners = self.edits.iter().map(|edit| {
            let (Owner::Resource(id) | Owner::Any(id)) = &edit.owner;
            id
        });
        let mut names = Vec::from_iter(self.removed.iter().chain(owners).cloned());
        let mut nodes = cib.section("nodes").into_iter().flat_map(ElementRef::children);
        let is_existing = |name: &String| index.has(name);
        if !names.iter().all(is_existing)
            || !names.is_empty() && nodes.any(|node| names.iter().any(|name| node.attr("uname") == Some(name)))
        {
            return None;
        }
        let mut named_nodes = FxHashSet::default();
        for part in self.resources.iter().map(super::Resource::part).chain(self.constraints.iter().cloned()) {
            add_names(&part, &mut names, &mut named_nodes);
        }
        let names = || names.iter().map(String::as_str);
        let locations = index.around(cib, names(), Reach::Checks).into_iter().filter_map(|piece| piece.attr("node"));
        named_nodes.extend(locations.map(str::to_ascii_lowercase));

        // With fewer nodes the checks find no fewer errors: what can run on one of them can run in the cluster.
        let mut others = 0;
        let sample = index.part_with_nodes(cib, names(), Reach::Checks, |node| {
            others += 1;
            others <= SAMPLE_NODES || node.attr("uname").is_some_and(|name| named_nodes.contains(&name.to_ascii_lowercase()))
        });
        let patch_of = |before: Cib| {
            let after = Config::of(self.merged_into(EditableCib::of(before.clone())).ok()?).ok()?;
            (before.has_settings_of(&after.cib) && !after.warnings().iter().any(is_error_in_program)).then_some(())?;
            index.patch(cib, [&before, &after.cib], Reach::Checks, most_bytes)
        };
        patch_of(sample).or_else(|| patch_of(index.part(cib, names(), Reach::Checks)))
    }
}

/// Adds the ids in a new element, the resources that it mentions, and its nodes.
fn add_names(part: &Part, names: &mut Vec<String>, nodes: &mut FxHashSet<String>) {
    names.extend(RESOURCE_REFERENCES.into_iter().chain(["id"]).filter_map(|name| part.attributes.get(name)).map(str::to_owned));
    nodes.extend(part.attributes.get("node").map(str::to_ascii_lowercase));
    for child in &part.children {
        add_names(child, names, nodes);
    }
}
