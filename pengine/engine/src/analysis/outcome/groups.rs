//! Names a group in the place of its members, and tells fence devices from the resources that users notice.

use std::collections::{BTreeMap, BTreeSet};

use super::Effect;
use crate::cib::{Cib, ConfiguredResource, ElementRef};
use crate::read::history::matching::base_name;

/// What the ranking of an outcome needs to know of a configuration.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Groups {
    /// The group of each primitive that is in one with others, and the number of its members.
    of_members: BTreeMap<String, (String, usize)>,
    devices: BTreeSet<String>,
}

impl Groups {
    /// The groups and fence devices of a CIB.
    #[must_use]
    pub fn of(cib: &Cib) -> Self {
        let mut groups = Self::default();
        for element in cib.resources().into_iter().flat_map(ElementRef::descendants) {
            let id = || element.id().unwrap_or_default().to_owned();
            if element.name() == "group" {
                let members: Vec<&str> = element.children_named("primitive").filter_map(ElementRef::id).collect();
                if members.len() > 1 {
                    groups.of_members.extend(members.iter().map(|&member| (member.to_owned(), (id(), members.len()))));
                }
            } else if element.name() == "primitive" && ConfiguredResource::of(element).is_fence_device() {
                groups.devices.insert(id());
            }
        }
        groups
    }

    /// Replaces the effects that are the same for all members of a group by one.
    pub(super) fn join(&self, effects: Vec<Effect>) -> Vec<Effect> {
        let mut alike: BTreeMap<_, Vec<Effect>> = BTreeMap::new();
        let mut joined = Vec::new();
        for mut effect in effects {
            effect.is_auxiliary |= self.devices.contains(base_name(&effect.name));
            match self.of_members.get(&effect.name) {
                Some(group) => {
                    alike
                        .entry((group, effect.kind, effect.is_old, effect.from.clone(), effect.to.clone()))
                        .or_default()
                        .push(effect);
                }
                None => joined.push(effect),
            }
        }
        for (((group, size), ..), members) in alike {
            match &members[..] {
                [first, ..] if members.len() == *size => joined.push(Effect {
                    name: group.clone(),
                    resources: members.iter().map(|member| member.name.clone()).collect(),
                    is_auxiliary: members.iter().all(|member| member.is_auxiliary),
                    downtime_s: members.iter().filter_map(|member| member.downtime_s).max(),
                    interruptions: members.iter().filter_map(|member| member.interruptions).max(),
                    ..first.clone()
                }),
                _ => joined.extend(members),
            }
        }
        joined
    }
}
