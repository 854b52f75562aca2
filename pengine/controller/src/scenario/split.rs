//! Cuts some nodes off the others. Each side has a coordinator of its own then, and the one that fences first goes on.

use std::collections::BTreeSet;
use std::time::Duration;

use super::cluster::Cluster;
use super::step::Verb;

impl Cluster {
    /// Splits the cluster, and lets it become the side that survives. That side has yet to react.
    pub(super) fn isolate(&mut self, nodes: &BTreeSet<&str>) {
        let (isolated, others): (BTreeSet<String>, BTreeSet<String>) =
            self.online.iter().cloned().partition(|node| nodes.contains(node.as_str()));
        let side = |lost: &BTreeSet<String>| {
            let mut side = self.clone();
            side.lose_contact(lost.clone());
            let mut later = side.clone();
            // The side that goes on runs again, and reports it if it doesn't come to rest.
            let _ = later.run(Duration::ZERO);
            (side, later.first_fencing_of(lost), later)
        };
        let (rest, alone) = (side(&isolated), side(&others));
        let is_first =
            |own: Option<Duration>, other: Option<Duration>| own.is_some_and(|own| other.is_none_or(|other| own < other));
        if rest.1.is_some() && rest.1 == alone.1 {
            self.diary.story.push(
                "both sides fence each other at the same moment, which pcmk_delay_max on the devices would prevent".to_owned(),
            );
            return self.switch_off(isolated.iter().chain(&others).map(String::as_str));
        }
        let is_alone_stronger = is_first(alone.1, rest.1) || (rest.1.is_none() && alone.0.has_quorum() && !rest.0.has_quorum());
        let ((winner, fences, _), (.., loser)) = if is_alone_stronger { (alone, rest) } else { (rest, alone) };
        *self = winner;
        self.faults.add_strikes_of(&loser.faults);
        // Without fencing, the other side runs what it decides.
        for node in loser.online.iter().filter(|_| fences.is_none()) {
            self.agents.take_node_of(&loser.agents, node);
        }
    }

    /// How long it has taken to fence the first of some nodes.
    fn first_fencing_of(&self, nodes: &BTreeSet<String>) -> Option<Duration> {
        let fenced = self.diary.actions.iter().filter(|action| action.verb == Verb::Fence && action.has_succeeded);
        fenced.filter(|action| nodes.contains(&action.node) && !action.took.is_zero()).map(|action| action.took).min()
    }
}
