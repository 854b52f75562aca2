//! The judge's own reading of the saved settings. They are read back, because a command such as `start` may choose where it writes.

use std::collections::BTreeMap;

use pengine::Cib;

use super::layout::{DEFAULTS, OPTIONS, Primitive, TEMPLATE};

#[derive(Default)]
pub struct Settings {
    /// The values by owner and name.
    values: BTreeMap<String, BTreeMap<String, String>>,
    locations: Vec<Location>,
}

pub struct Location {
    resource: String,
    /// None for a rule. The generated rules ban from all nodes.
    pub node: Option<String>,
    pub is_ban: bool,
}

impl Settings {
    pub fn read(cib: &Cib) -> Self {
        let mut settings = Self::default();
        for element in cib.section("configuration").unwrap().descendants() {
            let text = |name: &str| element.attr(name).map(str::to_owned);
            match element.name() {
                "nvpair" => {
                    let owner = element.parent().unwrap().parent().unwrap();
                    let section = if owner.name() == "rsc_defaults" { DEFAULTS } else { OPTIONS };
                    let owner = owner.attr("uname").or(owner.id()).unwrap_or(section);
                    settings.values.entry(owner.to_owned()).or_default().extend(text("name").zip(text("value")));
                }
                "rsc_location" => {
                    let is_ban = element.attr("score").is_none_or(|score| score.starts_with('-'));
                    settings.locations.push(Location { resource: text("rsc").unwrap(), node: text("node"), is_ban });
                }
                _ => {}
            }
        }
        settings
    }

    pub fn get(&self, owner: &str, name: &str) -> Option<&str> {
        self.values.get(owner)?.get(name).map(String::as_str)
    }

    pub fn is_on(&self, owner: &str, name: &str) -> bool {
        matches!(self.get(owner, name), Some("true" | "on"))
    }

    /// The meta-attribute that applies to a primitive (RSC-27, RSC-30).
    pub fn meta(&self, primitive: &Primitive, name: &str) -> Option<&str> {
        let own = [primitive.id.as_str()].into_iter().chain(primitive.has_template.then_some(TEMPLATE));
        own.chain(primitive.family().skip(1)).chain([DEFAULTS]).find_map(|owner| self.get(owner, name))
    }

    /// Whether a value applies to a parent of a primitive, even if the primitive overrides it.
    pub fn parent_has(&self, primitive: &Primitive, name: &str, value: &str) -> bool {
        let of_parent = |level| primitive.family().skip(level).chain([DEFAULTS]).find_map(|owner| self.get(owner, name));
        (1..=primitive.parents.len()).any(|level| of_parent(level) == Some(value))
    }

    pub fn is_unmanaged(&self, primitive: &Primitive) -> bool {
        self.meta(primitive, "is-managed") == Some("false")
            || self.meta(primitive, "maintenance") == Some("true")
            || self.is_on(OPTIONS, "maintenance-mode")
    }

    pub fn locations(&self, primitive: &Primitive) -> Vec<&Location> {
        self.locations.iter().filter(|location| primitive.family().any(|id| id == location.resource)).collect()
    }
}
