//! Makes changes on a part of the configuration, and applies them in place. So a change costs only as much as what it concerns.

use std::borrow::Cow;
use std::sync::Arc;

use pengine::check::is_checked_alone;
use pengine::cib::{ElementRef, Patch, PieceIndex, Reach, is_true};
use pengine::config::ConfigBuilder;
use pengine::{Cib, uncounted};
use serde::{Deserialize, Serialize};

use super::{Document, Draft};
use crate::core::option::OptionValues;
use crate::core::storable::MAX_CONFIGURATION_MIB;

/// What a draft was made from, if it has only a part of the configuration.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct Part {
    #[serde(with = "crate::core::saving::cib")]
    before: Cib,
    patch: Patch,
    /// It has only the nodes that the change names, and changes none.
    #[serde(default)]
    lacks_nodes: bool,
}

impl Draft {
    /// Whether it has only a part of the configuration.
    pub(in crate::core) fn is_partial(&self) -> bool {
        self.part.is_some()
    }
}

impl Document {
    fn pieces(&self) -> Option<&PieceIndex> {
        self.pieces.get_or_init(|| PieceIndex::of(&self.cib, is_checked_alone).map(Arc::new)).as_deref()
    }

    /// An update as a patch. None if it has to be made on the whole configuration, which also gives an error its right words.
    pub(crate) fn patch_for(&self, update: &ConfigBuilder) -> Option<Patch> {
        update.patch(&self.cib, self.pieces()?, MAX_CONFIGURATION_MIB << 20)
    }

    /// A copy of the configuration in which to look up nodes, and perhaps a resource. It has all resources if that one is unknown, so
    /// that the refusal can name them.
    pub(in crate::core) fn scratch(&self, resource: Option<&str>) -> Cib {
        match self.pieces().filter(|index| resource.is_none_or(|id| index.has(id) && self.resource(id).is_some())) {
            Some(index) => index.part(&self.cib, resource, Reach::Command),
            None => self.without_histories(),
        }
    }

    /// A draft with only the part of the configuration around some names. `change` gets that part, and a copy of it to change. None if
    /// the change fails, or if it has to be made on the whole configuration for another reason.
    pub(in crate::core) fn draft_of_part<E>(
        &self,
        names: &[&str],
        lacks_nodes: bool,
        change: impl FnOnce(&Cib, &mut Cib) -> Result<(), E>,
    ) -> Option<Draft> {
        let index = self.pieces()?;
        let is_named =
            |node: ElementRef<'_>| node.attr("uname").is_some_and(|own| names.iter().any(|name| name.eq_ignore_ascii_case(own)));
        let before =
            index.part_with_nodes(&self.cib, names.iter().copied(), Reach::Command, |node| !lacks_nodes || is_named(node));
        let draft = self.draft_from(before.clone(), |cib| change(&before, cib)).ok()?;
        let patch = index.patch(&self.cib, [&before, &draft.cib], Reach::Command, MAX_CONFIGURATION_MIB << 20)?;
        Some(Draft { part: Some(Part { before, patch, lacks_nodes }), ..draft })
    }

    /// What to compare the document of a draft with.
    pub(in crate::core) fn before<'d>(&'d self, draft: &'d Draft) -> &'d Cib {
        draft.part.as_ref().map_or(&self.cib, |part| &part.before)
    }

    /// The same draft with the whole configuration.
    pub(in crate::core) fn whole<'d>(&self, draft: &'d Draft) -> Cow<'d, Draft> {
        let Some(part) = &draft.part else { return Cow::Borrowed(draft) };
        let mut cib = self.cib.without(|element| element.parent().is_some_and(super::is_status));
        cib.take_settings_of(&draft.cib, part.lacks_nodes);
        part.patch.apply(&mut cib);
        Cow::Owned(Draft { cib, part: None, version: draft.version, corrections: draft.corrections.clone() })
    }

    /// The present state with the configuration of a draft.
    pub(in crate::core) fn after(&self, draft: &Draft) -> Cib {
        self.with_configuration(&self.whole(draft).cib)
    }

    pub(super) fn adopt_part(&mut self, changed: &Cib, part: &Part) {
        let expected = cfg!(debug_assertions).then(|| uncounted(|| self.text_on_other_nodes(changed, part)));
        let mut next = changed.clone();
        self.lend_state_attributes(&mut next);
        let mut copied = self.cib.take_settings_of(&next, part.lacks_nodes);
        match self.pieces.get_mut() {
            Some(Some(index)) => copied += Arc::make_mut(index).apply(&mut self.cib, &part.patch),
            // A restored document has no index yet.
            _ => part.patch.apply(&mut self.cib),
        }
        debug_assert!(
            expected.is_none_or(|text| text == Some(uncounted(|| self.configuration()))),
            "other nodes get another document"
        );

        self.inputs.note_configuration();
        self.options = OptionValues::read(&self.cib, self.options.epoch_s());
        // No patch adds or removes a remote node, so those stay as they are.
        let index = self.pieces.get().and_then(Option::as_ref);
        match (self.catalog.get_mut(), index) {
            (Some(catalog), Some(index)) => Arc::make_mut(catalog).follow(&self.cib, index, [&part.before, changed]),
            _ => drop(self.catalog.take()),
        }
        if mentions_migration(&part.before) != mentions_migration(changed) {
            self.allows_migration.take();
        }
        self.count_updates(copied + 1);
    }

    /// The configuration of a node that gets the whole draft as text.
    fn text_on_other_nodes(&self, changed: &Cib, part: &Part) -> Option<String> {
        let draft = Draft { cib: changed.clone(), part: Some(part.clone()), version: self.version(), corrections: Vec::new() };
        let mut next = self.clone();
        next.adopt(&self.whole(&draft)).ok().map(|()| next.configuration())
    }
}

pub(super) fn mentions_migration(cib: &Cib) -> bool {
    let mut elements = cib.root().child("configuration").into_iter().flat_map(ElementRef::descendants);
    elements.any(|pair| pair.attr("name") == Some("allow-migrate") && pair.attr("value").is_some_and(is_true))
}
