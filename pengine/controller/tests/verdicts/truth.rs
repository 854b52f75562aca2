//! What is true of each primitive, from the layout, the settings and the agents.

use std::collections::{BTreeMap, BTreeSet};

use pengine_controller::Outcome;

use super::layout::{Layout, Link, NODES, Primitive};
use super::settings::Settings;
use super::site::Site;

/// The facts by the id of the primitive.
pub type Truth = BTreeMap<String, Facts>;

#[derive(Debug, Default)]
pub struct Facts {
    /// The online nodes where it runs.
    pub nodes: BTreeSet<String>,
    pub primaries: BTreeSet<String>,
    /// The lost nodes where it may still run.
    pub lost_on: BTreeSet<String>,
    pub is_told_to_stop: bool,
    /// It is not told to stop, and has its ticket.
    pub is_wanted: bool,
    /// It is wanted, and nothing that it needs is stopped on purpose.
    pub should_run: bool,
    pub is_unmanaged: bool,
    pub is_on_node_in_maintenance: bool,
    pub has_failed: bool,
    pub has_old_parameters: bool,
    /// Nothing at all can be held against it.
    pub is_healthy: bool,
}

impl Facts {
    pub fn may_run(&self) -> bool {
        !self.nodes.is_empty() || !self.lost_on.is_empty()
    }

    pub fn may_run_on(&self, node: &str) -> bool {
        self.nodes.contains(node) || self.lost_on.contains(node)
    }

    pub fn is_down(&self) -> bool {
        self.should_run && self.nodes.is_empty()
    }
}

struct Evidence<'a> {
    layout: &'a Layout,
    site: &'a Site,
    settings: Settings,
}

pub fn find(layout: &Layout, site: &Site) -> Truth {
    let evidence = Evidence { layout, site, settings: Settings::read(site.world.cluster.cib()) };
    let mut truth = Truth::new();
    for primitive in &layout.primitives {
        truth.insert(primitive.id.clone(), evidence.facts(primitive, &truth));
    }
    for primitive in &layout.primitives {
        let is_healthy = evidence.is_healthy(primitive, &truth);
        truth.get_mut(&primitive.id).unwrap().is_healthy = is_healthy;
    }
    truth
}

impl Evidence<'_> {
    fn facts(&self, primitive: &Primitive, earlier: &Truth) -> Facts {
        let Self { layout, site, settings } = self;
        let mut facts = Facts::default();
        for (place @ (id, node), found) in site.seen.iter().filter(|((id, _), _)| *id == primitive.id) {
            facts.has_old_parameters |= settings.get(id, "port") != Some(&site.ports[place]);
            facts.is_on_node_in_maintenance |= settings.is_on(node, "maintenance");
            if site.lost.contains(node) {
                facts.lost_on.insert(node.clone());
            } else {
                facts.nodes.insert(node.clone());
                facts.primaries.extend((*found == Outcome::Promoted).then(|| node.clone()));
            }
        }
        let is_offered = |&(needed, as_primary): &(&Primitive, bool)| {
            earlier[&needed.id].should_run && (!as_primary || self.may_promote(needed))
        };
        facts.is_told_to_stop = settings.meta(primitive, "target-role") == Some("Stopped");
        facts.is_wanted = !facts.is_told_to_stop && (site.has_ticket || !primitive.needs_ticket);
        facts.should_run = facts.is_wanted && layout.needs(primitive).iter().all(is_offered);
        facts.is_unmanaged = settings.is_unmanaged(primitive);
        facts.has_failed = site.failures.iter().any(|(id, _)| *id == primitive.id);
        facts
    }

    fn may_promote(&self, primitive: &Primitive) -> bool {
        primitive.is_promotable && self.settings.meta(primitive, "target-role") != Some("Unpromoted")
    }

    fn is_healthy(&self, primitive: &Primitive, truth: &Truth) -> bool {
        let facts = &truth[&primitive.id];
        if !facts.is_wanted {
            return !facts.may_run() && !facts.has_failed;
        }
        // The judge places nothing, so it can't tell whether a relative holds back a move or a restart.
        let relatives = self.layout.relatives(primitive);
        let is_alone = relatives.len() == 1 && !primitive.is_cloned && self.settings.locations(primitive).is_empty();
        relatives.iter().all(|relative| {
            let facts = &truth[&relative.id];
            self.is_as_configured(relative, facts) && (is_alone || !self.may_be_held(relative, facts))
        })
    }

    fn may_be_held(&self, primitive: &Primitive, facts: &Facts) -> bool {
        facts.is_unmanaged
            || self.settings.parent_has(primitive, "is-managed", "false")
            || self.settings.parent_has(primitive, "maintenance", "true")
            || NODES.iter().any(|node| self.settings.is_on(node, "maintenance"))
            || self.site.awaits_fencing()
    }

    /// Whether it runs beside something that it has to keep away from. The scheduler lets that happen between clones.
    fn meets_rival(&self, primitive: &Primitive, facts: &Facts) -> bool {
        let ties =
            self.layout.ties.iter().filter(|tie| tie.link == Link::Apart && tie.dependent == primitive.top() && !tie.on_primary);
        let mut rivals = ties.flat_map(|tie| self.layout.below(&tie.on));
        rivals.any(|rival| facts.nodes.iter().any(|node| self.site.seen.contains_key(&(rival.id.clone(), node.clone()))))
    }

    fn is_as_configured(&self, primitive: &Primitive, facts: &Facts) -> bool {
        let mut bans = self.settings.locations(primitive);
        bans.retain(|location| location.is_ban);
        let must_leave = |node: &String| {
            self.settings.is_on(node, "standby")
                || self.site.unfenced.contains(node)
                || !self.site.has_quorum()
                || bans.iter().any(|ban| ban.node.as_ref().is_none_or(|banned| banned == node))
        };
        let can_fail_over = bans.len() < NODES.len() - 1;
        facts.should_run == facts.may_run()
            && facts.primaries.len() == usize::from(facts.should_run && self.may_promote(primitive))
            && facts.lost_on.is_empty()
            && !facts.has_failed
            && !facts.has_old_parameters
            && !facts.nodes.iter().any(|node| self.site.restarts.contains(&(primitive.id.clone(), node.clone())))
            && !self.meets_rival(primitive, facts)
            && !facts.nodes.iter().any(must_leave)
            && can_fail_over
    }
}
