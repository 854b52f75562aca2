//! Finds clusters of two nodes that can fence each other at the same moment.

use super::{Code, collector::FindingCollector};
use crate::analysis::careful::Policy;
use crate::analysis::fencing::FenceSetup;
use crate::analysis::votes::Votes;
use crate::cib::{Cib, ElementRef};
use crate::model::Cluster;

pub(super) fn check(collector: &mut FindingCollector<'_>, cib: &Cib, cluster: &Cluster, setup: &FenceSetup) {
    // This delay is for the node with the higher priority, so it needs resources with a priority.
    let has_priorities = || cluster.resources.iter().any(|(_, resource)| resource.priority != 0);
    let has_one_survivor = Votes::recorded(cib).is_some_and(|votes| votes.decide_splits());
    if is_for_pengined(cib) || has_one_survivor || cluster.options.priority_fencing_delay_ms > 0 && has_priorities() {
        return;
    }
    let ([one, other], None) = (setup.members(), setup.unfenceable_nodes().next()) else { return };
    let Some([first, second]) = setup.race_of_pair().filter(|race| race.is_certain).map(|race| race.devices) else { return };
    let (Some(element), Some(related)) = (collector.element(&first.id), collector.element(&second.id)) else { return };
    let problem = format!("under Pacemaker, {one} and {other} fence each other at the same moment if they lose contact");
    if element == related {
        collector.note(Code::MutualFencing, element, "", format!("{problem}; set pcmk_delay_max for this device"));
    } else {
        let message = format!("{problem}; give one of their devices a longer delay with pcmk_delay_base");
        collector.note_pair(Code::MutualFencing, element, (related, "the other device"), message);
    }
}

/// `pengined` adds a delay by itself (STON-48). A configuration without its state still has its version.
fn is_for_pengined(cib: &Cib) -> bool {
    let mut pairs = cib.section("crm_config").into_iter().flat_map(ElementRef::descendants);
    let version = pairs.find(|pair| pair.attr("name") == Some("dc-version")).and_then(|pair| pair.attr("value"));
    Policy::of(cib) == Policy::Careful || version.is_some_and(|version| version.contains("pengined"))
}
