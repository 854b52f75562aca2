//! The remedy for a resource that is switched off or not managed. Several settings may say so at once.

use std::mem::discriminant;

use super::super::Change;
use super::super::context::{ExplainContext, with_causes};
use super::search::Found;
use super::{MainCause, Measure, SettingNote, SettingPlace};
use crate::analysis::careful::{Policy, decide};
use crate::cib::edit::{is_resource, pairs_named};
use crate::cib::{Cib, ElementRef, is_true};
use crate::model::{ResourceId, Settings};

/// How often the search plans again to find a further setting.
const MAX_ROUNDS: usize = 4;

impl ExplainContext<'_, '_> {
    /// Turns on all that keeps the explained resource off.
    pub(super) fn turn_on(&self, cib: &Cib, settings: &Settings, asked: ResourceId, found: &Found) -> Option<Measure> {
        let (mut measures, settings) = (self.switches(found), with_causes(settings));
        let is_stopped = self.run.cluster.leaves(asked).into_iter().all(|leaf| !self.run.cluster.is_active(leaf));
        for _ in 0..MAX_ROUNDS {
            let changed = Measure::Several { measures: measures.clone() }.change(cib, &self.run.cluster);
            let schedule = decide(&changed, &settings, Policy::of(&changed));
            let after = ExplainContext::of(&schedule);
            let next = after.resource(&self.run[asked].id).ok().and_then(|asked| after.main_cause(asked));
            // If it still runs, its user may want it stopped. Then the remedy must not start it.
            let next = next.filter(|next| is_stopped || discriminant(&next.cause) == discriminant(&found.cause));
            let more =
                next.map(|next| after.switches(&next)).filter(|more| more.first().is_some_and(|at| !measures.contains(at)));
            let Some(more) = more else { break };
            measures.extend(more);
        }
        if measures.len() > 1 { Some(Measure::Several { measures }) } else { measures.pop() }
    }

    /// Ends one cause, also in the parts of its resource.
    fn switches(&self, found: &Found) -> Vec<Measure> {
        let (MainCause::TargetRole { setting, .. } | MainCause::NotManaged { setting, .. }) = &found.cause else {
            return Vec::new();
        };
        let (name, value) = match (&found.cause, setting) {
            (MainCause::TargetRole { .. }, _) => ("target-role", "Started"),
            (_, Some(SettingNote { name, .. })) if name == "maintenance" => ("maintenance", "false"),
            _ => ("is-managed", "true"),
        };
        let resource = match setting.as_ref().map(|note| &note.place) {
            Some(SettingPlace::Defaults) => return vec![Measure::SetDefault { name: name.to_owned(), value: value.to_owned() }],
            Some(SettingPlace::Resource { id }) => id,
            _ => &self.run[found.at].xml_id,
        };
        let is_off = |text: &str| match name {
            "target-role" => text.eq_ignore_ascii_case("stopped"),
            _ => is_true(text) != is_true(value),
        };
        let parts = self.definition(resource).into_iter().flat_map(ElementRef::descendants).filter(|at| is_resource(at.name()));
        // A managed member can't start in a group that is not managed.
        let parents = std::iter::successors(self.definition(resource), |part| part.parent());
        let parts = parts.chain(parents.filter(|parent| name != "target-role" && is_resource(parent.name())));
        let parts =
            parts.filter(|&at| pairs_named(at, "meta_attributes", name).any(|pair| pair.attr("value").is_some_and(is_off)));
        let parts = parts.filter_map(ElementRef::id).filter(|id| id != resource);
        let measure = |resource: String| match name {
            "target-role" => Measure::Change { change: Change::Start { resource } },
            "is-managed" => Measure::Change { change: Change::Manage { resource } },
            _ => Measure::SetMeta { resource, name: name.to_owned(), value: value.to_owned() },
        };
        [resource.as_str()].into_iter().chain(parts).map(str::to_owned).map(measure).collect()
    }
}
