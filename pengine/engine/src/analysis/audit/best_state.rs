//! Chooses the state in which a cluster rests that would otherwise go round in a loop (NODE-103).

use std::cmp::Reverse;
use std::collections::BTreeSet;

use super::services::Services;
use crate::analysis::careful::KeptPlace;
use crate::model::Cluster;

/// For each state of a loop, the places of the services that move during that loop. The best state is the first: the one in which the
/// services with the highest priorities work. The order doesn't depend on the state in which the loop was noticed.
pub(super) fn places_by_rank(states: &[Services], cluster: &Cluster) -> Vec<BTreeSet<KeptPlace>> {
    let moving = BTreeSet::from_iter(states.windows(2).flat_map(|pair| pair[0].changed_in(&pair[1])));
    let priority =
        |service: &str| cluster.find_for_constraint(service).map_or(0, |at| cluster[cluster.outermost_of(at)].priority);
    let mut ranked = Vec::new();
    for state in states {
        let without_primary = BTreeSet::from_iter(state.unpromoted());
        let working = state.running().filter(|service| !without_primary.contains(service));
        let mut priorities = Vec::from_iter(working.map(|service| priority(service)));
        priorities.sort_unstable_by_key(|&priority| Reverse(priority));
        let places = places_in(state, &moving);
        ranked.push((Reverse(priorities), Reverse(places.len()), places));
    }
    ranked.sort_unstable();
    ranked.dedup();
    ranked.into_iter().map(|(.., places)| places).filter(|places| !places.is_empty()).collect()
}

fn places_in(state: &Services, services: &BTreeSet<&str>) -> BTreeSet<KeptPlace> {
    let mut places = BTreeSet::new();
    for &service in services {
        let primaries = state.primaries(service);
        for node in state.nodes(service) {
            places.insert(KeptPlace {
                resource: service.to_owned(),
                node: node.to_owned(),
                is_primary: primaries.contains(node),
            });
        }
    }
    places
}
