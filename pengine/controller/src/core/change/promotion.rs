//! Guards the move of a primary, for all programs that can ask for one.

use std::collections::BTreeSet;

use pengine::careful::failed_promotions;
use pengine::cib::ElementRef;
use pengine::record::is_made_for;
use pengine::{Cib, Settings, base_name};

use crate::rejection::Rejection;
use crate::verdict::Remedy;

/// Fails if the target for the primary of a bundle is not one of the bundle's nodes. The scheduler would ignore the constraint.
pub(super) fn refuse_host_of_bundle(cib: &Cib, resource: &str, node: &str) -> Result<(), Rejection> {
    let bundles = cib.section("resources").into_iter().flat_map(|all| all.children_named("bundle"));
    let mut around = bundles.filter(|bundle| bundle.descendants().any(|element| element.id() == Some(resource)));
    let Some(bundle) = around.find(|bundle| !is_made_for(node, *bundle)).and_then(ElementRef::id) else { return Ok(()) };
    Err(Rejection::PrimaryOnHost { node: node.to_owned(), bundle: bundle.to_owned() })
}

/// Fails if a promotion has failed on this node, or if the agent gives promotion scores only to others. The constraint would override
/// those, and promote old data.
pub(super) fn refuse_unfit_primary(cib: &Cib, resource: &str, node: &str, now: i64) -> Result<(), Rejection> {
    let clone =
        cib.section("resources").into_iter().flat_map(ElementRef::descendants).find(|element| element.id() == Some(resource));
    let ids: BTreeSet<&str> = clone.into_iter().flat_map(ElementRef::descendants).filter_map(ElementRef::id).collect();
    let failed = failed_promotions(cib, &Settings { now, ..Settings::default() });
    if failed.iter().any(|(primitive, nodes)| ids.contains(primitive.as_str()) && nodes.contains(node)) {
        let cleanup = Remedy::Cleanup { resource: resource.to_owned(), node: Some(node.to_owned()) };
        return Err(Rejection::FailedPromotion { node: node.to_owned(), cleanup });
    }
    let is_score = |pair: &ElementRef<'_>| {
        let primitive = pair.attr("name").and_then(|name| name.strip_prefix("master-"));
        primitive.is_some_and(|name| ids.contains(base_name(name)))
            && pair.attr("value").is_some_and(|score| !score.starts_with('-'))
    };
    let nodes = cib.root().descendants().filter(|element| matches!(element.name(), "node" | "node_state"));
    let fit: Vec<&str> =
        nodes.filter(|node| node.descendants().any(|pair| is_score(&pair))).filter_map(|node| node.attr("uname")).collect();
    if fit.is_empty() || fit.iter().any(|name| name.eq_ignore_ascii_case(node)) {
        return Ok(());
    }
    Err(Rejection::NoPromotionScore { resource: resource.to_owned(), node: node.to_owned() })
}
