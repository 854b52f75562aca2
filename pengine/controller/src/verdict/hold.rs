//! The options by which `pengine cluster stop` keeps resources stopped. Their ids tell them from an administrator's, which stay.

use pengine::Cib;
use pengine::cib::edit::{Sets, pairs_named};
use pengine::cib::{EditableCib, ElementRef, is_true};

const OPTION_SETS: &str = "cluster_property_set";

/// An option that keeps resources from starting.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Hold {
    /// It stops them, too. But a cluster that starts with it fences its remote nodes, because it may not connect to them.
    StopAll,
    /// A cluster that starts with it fences no node that it has not seen yet.
    Maintenance,
}

impl Hold {
    /// Both of them.
    pub const ALL: [Self; 2] = [Self::StopAll, Self::Maintenance];

    /// The name of the cluster option.
    #[must_use]
    pub fn option(self) -> &'static str {
        match self {
            Self::StopAll => "stop-all-resources",
            Self::Maintenance => "maintenance-mode",
        }
    }

    /// Whether the option is true, whoever has set it.
    #[must_use]
    pub fn is_on(self, root: ElementRef<'_>) -> bool {
        self.pair(root).and_then(|pair| pair.attr("value")).is_some_and(is_true)
    }

    /// Whether `cluster start` may lift it. A stop never leaves a maintenance over active resources.
    #[must_use]
    pub fn is_left_by_stop(self, root: ElementRef<'_>, has_active_resources: bool) -> bool {
        self.is_own(root) && !(self == Self::Maintenance && has_active_resources)
    }

    fn is_own(self, root: ElementRef<'_>) -> bool {
        self.pair(root).is_some_and(|pair| pair.id() == Some(&self.own_id()))
    }

    /// Sets the option, unless an administrator has done that.
    pub fn set(self, cib: &mut EditableCib) {
        if self.is_on(cib.root()) {
            return;
        }
        let options = cib.section_mut("crm_config");
        Sets::of(cib.tree_mut(), options, OPTION_SETS).set(self.option(), Some("true"));
        if let Some(pair) = self.pair(cib.root()).map(ElementRef::element_id) {
            cib.tree_mut().set(pair, "id", &self.own_id());
        }
    }

    /// Removes the option if [`Self::set`] has set it.
    pub fn release(self, cib: &mut EditableCib) {
        if let Some(pair) = self.pair(cib.root()).filter(|_| self.is_own(cib.root())).map(ElementRef::element_id) {
            cib.tree_mut().remove(pair);
        }
    }

    /// Removes the option once somebody has switched it off by hand. Otherwise a later maintenance would pass for that of a stop.
    pub(crate) fn forget_if_off(self, cib: &mut Cib) {
        let root = cib.root();
        if let Some(pair) = self.pair(root).filter(|_| self.is_own(root) && !self.is_on(root)).map(ElementRef::element_id) {
            cib.tree_mut().remove(pair);
        }
    }

    fn own_id(self) -> String {
        format!("pengine-cluster-stop-{}", self.option())
    }

    fn pair(self, root: ElementRef<'_>) -> Option<ElementRef<'_>> {
        pairs_named(root.child("configuration")?.child("crm_config")?, OPTION_SETS, self.option()).next()
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    /// Whether the cluster is in maintenance after a stop, and after a start.
    fn holds(pair: &str) -> [bool; 2] {
        let set = format!("<crm_config><cluster_property_set id='options'>{pair}</cluster_property_set></crm_config>");
        let mut cib =
            EditableCib::parse(&format!("<cib validate-with='none'><configuration>{set}</configuration></cib>")).unwrap();
        Hold::Maintenance.set(&mut cib);
        let stopped = Hold::Maintenance.is_on(cib.root());
        Hold::Maintenance.release(&mut cib);
        [stopped, Hold::Maintenance.is_on(cib.root())]
    }

    #[test]
    fn a_start_lifts_only_the_hold_of_a_stop() {
        assert_eq!(holds(""), [true, false]);
        assert_eq!(holds("<nvpair id='own' name='maintenance-mode' value='false'/>"), [true, false]);
        assert_eq!(holds("<nvpair id='own' name='maintenance-mode' value='true'/>"), [true, true]);
    }
}
