//! How services are grouped in the configuration.

use std::collections::HashMap;

use pengine::Cib;
use pengine::cib::ElementRef;
use pengine::outcome::Groups;
use pengine_control::Version;

/// The group, clone or bundle of each service.
#[derive(Debug, Default, Clone, PartialEq, Eq)]
pub struct Outline {
    version: Version,
    /// The outermost collective of each primitive that has one.
    collectives: HashMap<String, String>,
    pub(super) groups: Groups,
    /// Some resource needs a capacity.
    pub(crate) has_needs: bool,
}

impl Outline {
    /// Reads the section `resources` of a configuration. A text that can't be read has no groups.
    #[must_use]
    pub fn read(sections: &str, version: Version) -> Self {
        let document = format!("<cib validate-with=\"none\"><configuration>{sections}</configuration></cib>");
        Cib::parse(document).map_or_else(|_| Self { version, ..Self::default() }, |cib| Self::of(&cib, version))
    }

    /// Reads the groups of a whole document.
    #[must_use]
    pub fn of(cib: &Cib, version: Version) -> Self {
        let mut collectives = HashMap::new();
        for top in cib.section("resources").into_iter().flat_map(ElementRef::children) {
            if let ("group" | "clone" | "master" | "bundle", Some(id)) = (top.name(), top.attr("id")) {
                let primitives = top.descendants().filter(|element| element.name() == "primitive");
                collectives.extend(primitives.filter_map(|at| Some((at.attr("id")?.to_owned(), id.to_owned()))));
            }
        }
        let has_needs =
            cib.section("resources").into_iter().flat_map(ElementRef::descendants).any(|part| part.name() == "utilization");
        Self { version, collectives, has_needs, groups: Groups::of(cib) }
    }

    /// Whether the configuration is still the same.
    #[must_use]
    pub fn is_of(&self, version: Version) -> bool {
        (self.version.admin_epoch, self.version.epoch) == (version.admin_epoch, version.epoch)
    }

    /// The outermost group, clone or bundle of a service.
    #[must_use]
    pub fn collective(&self, service: &str) -> Option<&str> {
        self.collectives.get(service).map(String::as_str)
    }
}
