//! Proves on the placer's model that a change is admitted, so that most changes of a fleet need no simulation (NODE-95).
//!
//! It proves nothing in a case that the model doesn't cover, or if room is scarce. The simulations decide then.

use std::collections::BTreeSet;

use super::super::fleet::{Amounts, Fleet, UnitKind};
use super::super::ledger::{Ledger, add};
use super::super::placer;
use super::FleetPlanner;
use super::choices::{Choice, has_room_for_all};
use super::definitions::{Definitions, Key};
use super::model::Model;
use super::nodes::{Cast, Excerpt};
use crate::analysis::careful::Policy;
use crate::analysis::fence_devices::CALLER_DEVICE;
use crate::cib::{Cib, Patch};
use crate::model::{Cluster, NodeId, Settings};
use crate::schedule::is_divisible;

impl FleetPlanner {
    /// Whether it is certain that everything has room after a patch, and if that is asked, after the loss of any host, too. The planner must
    /// have decided for this document.
    pub fn has_room_after(&self, cib: &Cib, settings: &Settings, patch: &Patch, loses_host: bool) -> bool {
        let old = BTreeSet::from_iter(patch.names().map(|name| self.index.definitions.key_of(name)));
        let old = Vec::from_iter(old.iter().filter(|key| self.entries.contains_key(*key)));
        let is_at_rest = self.open.is_empty() && self.index.hosts.unclean.is_empty();
        let mut attributes = self.attributes.clone();
        let Some(model) = is_at_rest.then(|| self.model_after(cib, settings, &old, patch, &mut attributes)).flatten() else {
            return false;
        };
        // The domains of a new attribute are not known yet.
        let Some(choices) = (attributes == self.attributes).then(|| self.place_instead_of(&old, &model)).flatten() else {
            return false;
        };
        !loses_host || self.can_lose_a_node() && self.survives_each_loss(&old, &model, &choices)
    }

    /// One model of the components that a patch changes or adds. None unless the placer alone decides whether they run.
    fn model_after(
        &self,
        cib: &Cib,
        settings: &Settings,
        old: &[&Key],
        patch: &Patch,
        attributes: &mut Vec<String>,
    ) -> Option<Model> {
        let hosts = &self.index.hosts;
        let mut casts =
            old.iter().map(|&key| Some((key, self.entries.get(key)?.model.cast.clone()))).collect::<Option<Vec<_>>>()?;
        let excerpt = |casts: &[(&Key, Cast)]| {
            let casts = Vec::from_iter(casts.iter().map(|(key, cast)| (*key, cast)));
            Excerpt::of(&self.index, cib, settings, &casts, &[]).edited(|excerpt| patch.apply(excerpt))
        };
        let first = excerpt(&casts);
        let definitions = Definitions::of(first.cib())?;
        let mut special = BTreeSet::from_iter(casts.iter().flat_map(|(_, cast)| &cast.special).copied());
        let mut spares = super::needed_spares(&first.prepare(Policy::Careful).run.cluster);
        for definition in definitions.keys().map(|key| definitions.get(key)) {
            special.extend(definition.named_nodes.iter().filter_map(|name| hosts.cluster.node_named(name)));
            spares = spares.filter(|_| !definition.reads_all_nodes);
            // What a removed resource has left behind may keep a new one with its name off a node.
            let is_known = |name| old.contains(&&self.index.definitions.key_of(name)) || self.index.records.of(name).is_empty();
            definition.names.iter().all(|name| is_known(name.as_str())).then_some(())?;
        }
        let (cast, nothing) = (Cast { special: special.into_iter().collect(), spares }, Key::default());
        casts.push((&nothing, cast.clone()));

        let excerpt = excerpt(&casts);
        let schedule = excerpt.prepare(Policy::Careful);
        let (cluster, fleet) = (&schedule.run.cluster, Fleet::of(&schedule.run));
        let placed =
            BTreeSet::from_iter(fleet.units.iter().flat_map(|unit| unit.parts.iter()).map(|part| &cluster[part.leaf].xml_id));
        let mut primitives = cluster.resources.iter().map(|(_, resource)| resource).filter(|at| at.is_primitive());
        let is_covered = is_divisible(cluster, &schedule.run.diagnostics)
            && primitives.all(|at| at.managed && !at.removed && !at.failed && placed.contains(&at.xml_id))
            && fleet.units.iter().all(|unit| unit.kind != UnitKind::Reserved)
            // Whether a primary can be replaced depends on what its agents say.
            && cluster.resources.iter().all(|(id, at)| !at.promotable || !cluster.is_active(id))
            && cluster.tickets.is_empty();
        is_covered.then(|| Model::of(&schedule, &fleet, &excerpt, cast, hosts, attributes)).flatten()
    }

    /// The placer's choices for a model that replaces some components. None unless all of it has room beside the others.
    fn place_instead_of(&self, old: &[&Key], model: &Model) -> Option<Vec<Choice>> {
        let mut totals = self.totals.clone();
        for entry in old.iter().filter_map(|&key| self.entries.get(key)) {
            totals.count_settled(&entry.model, &entry.settled.as_ref()?.placed, -1);
        }
        let (mut fleet, numbers) = self.fleet_of(&[(&Key::default(), model)], &BTreeSet::new());
        (fleet.preempts, fleet.makes_room) = (false, false);
        totals.leave_room_to_settled(&mut fleet);
        let ledger = placer::place(&fleet, false);
        let choices = numbers.iter().flatten().map(|&unit| Choice::of(&ledger, unit, |node| node));
        (has_room_for_all(&ledger) && ledger.retiring.is_empty()).then(|| choices.collect())
    }

    /// Whether the other nodes keep their quorum, and can fence a lost one.
    fn can_lose_a_node(&self) -> bool {
        let cluster = &self.index.hosts.cluster;
        let online = cluster.nodes.iter().filter(|(_, node)| node.online).count();
        let has_caller = self.entries.contains_key(&self.index.definitions.key_of(CALLER_DEVICE));
        online > Cluster::usual_quorum(cluster.nodes.len()) && has_caller && cluster.options.fencing_enabled
    }

    /// Whether the instances of each node find free room on the others.
    fn survives_each_loss(&self, old: &[&Key], model: &Model, choices: &[Choice]) -> bool {
        let nothing = Key::default();
        let (mut components, mut all_choices) = (vec![(&nothing, model)], vec![choices]);
        for (key, entry) in self.entries.iter().filter(|(key, _)| !old.contains(key)) {
            let Some(settled) = &entry.settled else { return false };
            components.push((key, &entry.model));
            all_choices.push(&settled.placed.choices);
        }
        let (fleet, numbers) = self.fleet_of(&components, &BTreeSet::new());
        let mut ledger = Ledger::empty(&fleet);
        for (&unit, choice) in numbers.iter().flatten().zip(all_choices.into_iter().flatten()) {
            for (instance, &(node, _)) in ledger.of_unit(unit).zip(&choice.instances) {
                ledger.put(instance, node);
            }
        }
        for &lost in &fleet.nodes {
            let (mark, guests) = (ledger.mark(), Vec::from_iter(ledger.guests(lost)));
            for &instance in &guests {
                ledger.put(instance, None);
            }
            let units = Vec::from_iter(guests.iter().map(|&instance| ledger.get(instance).unit));
            let are_movable = units.iter().all(|&unit| fleet.units[unit].kind != UnitKind::Reserved);
            if !(are_movable
                && (have_ample_room(&ledger, &guests, lost)
                    || placer::fill_free_room(&mut ledger, units.into_iter(), |node| node != lost)))
            {
                return false;
            }
            ledger.undo(mark);
        }
        true
    }
}

/// Whether the instances of a lost node all find another one, in whichever order and wherever the placer puts them. That is much cheaper
/// to see than the best node for each.
fn have_ample_room(ledger: &Ledger<'_>, guests: &[usize], lost: NodeId) -> bool {
    let mut all_needs = Amounts::from_iter(ledger.fleet.capacities.iter().map(|_| 0));
    for &guest in guests {
        add(&mut all_needs, &ledger.get(guest).needs, 1);
    }
    let has_choice = |&instance: &usize| has_more_nodes_than_others_fill(ledger, instance, lost, guests.len() - 1, &all_needs);
    // A partner that moves, too, would close a whole domain, and not one node.
    let has_partner = |&instance: &usize| {
        ledger.unit(instance).partners.iter().any(|partner| guests.iter().any(|&other| ledger.get(other).unit == partner.unit))
    };
    guests.iter().all(has_choice) && !guests.iter().any(has_partner)
}

/// Whether an instance fits on more nodes than the other instances of its host can fill. To fill a node, at least one of them has to go
/// there, and take more of some capacity than this instance would leave free. Both their number and their total needs limit that.
fn has_more_nodes_than_others_fill(ledger: &Ledger<'_>, instance: usize, lost: NodeId, others: usize, all_needs: &[i64]) -> bool {
    /// The share that stands for their total need of one capacity.
    const WHOLE: i64 = 1 << 16;
    let own = &ledger.get(instance).needs;
    let mut shares_left = WHOLE * own.len() as i64;
    let nodes = ledger.fleet.nodes.iter().filter(|&&node| node != lost && ledger.fits(instance, node, &[]));
    for (filled, &node) in nodes.enumerate() {
        let needed = own.iter().zip(ledger.free(node)).zip(all_needs).filter(|&((&own, _), &all)| own > 0 && all > 0);
        // The shares are rounded down, which favours the others.
        let Some(least) = needed.map(|((own, free), all)| (free - own).saturating_mul(WHOLE) / all).min() else { return true };
        shares_left = shares_left.saturating_sub(least);
        if filled >= others || shares_left < 0 {
            return true;
        }
    }
    false
}
