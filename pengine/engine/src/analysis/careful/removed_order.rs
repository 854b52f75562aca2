//! Finds the order in which resources stop, so that it can be kept when they are removed while they run.

use petgraph::algo::toposort;

use crate::cib::edit::{Sets, section};
use crate::cib::{Cib, ElementId, ElementRef};
use crate::model::Settings;
use crate::read::history::matching::base_name;
use crate::schedule::schedule_stored;
use crate::transition::{Action, Work};

/// The primitives in an order in which the cluster could stop all of them, if it managed all.
#[must_use]
pub fn stop_order(cib: &Cib, settings: &Settings) -> Vec<String> {
    let is_switch = |pair: &ElementRef<'_>| {
        pair.name() == "nvpair" && matches!(pair.attr("name"), Some("maintenance-mode" | "maintenance" | "is-managed"))
    };
    let switches: Vec<ElementId> = cib.root().descendants().filter(is_switch).map(ElementRef::element_id).collect();
    let mut stopping = cib.clone();
    for switch in switches {
        stopping.tree_mut().remove(switch);
    }
    let options = section(stopping.tree_mut(), cib.root().element_id(), "crm_config");
    Sets::of(stopping.tree_mut(), options, "cluster_property_set").set("stop-all-resources", Some("true"));
    let Ok(stopping) = Cib::parse(stopping.to_xml()) else { return Vec::new() };
    let graph = schedule_stored(&stopping, settings).transition().to_graph();
    let stopped = |index| match graph.node_weight(index)? {
        Action::Work(Work::Stop { resource, .. }) => Some(base_name(resource).to_owned()),
        _ => None,
    };
    toposort(&graph, None).unwrap_or_default().into_iter().filter_map(stopped).collect()
}
