//! What `explain` advises has the effect that it promises, stops nothing else, and cuts no dependency.

use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};

use pengine::Cib;
use pengine::audit::Audit;
use pengine::cib::ElementRef;
use pengine::explain::{Part, diagnose};
use pengine_controller::scenario::Question;
use proptest::prelude::*;

use super::random_cluster::clusters;
use super::{dear_config, parse, settings};

/// The constraints that make resources depend on each other or on tickets, as text.
fn dependencies(cib: &Cib) -> Vec<String> {
    let constraints = cib.section("constraints").into_iter().flat_map(ElementRef::children);
    let text = |at: ElementRef<'_>| {
        let parts = std::iter::once(at).chain(at.descendants());
        parts.map(|part| format!("{} {:?}", part.name(), part.attributes().collect::<Vec<_>>())).collect()
    };
    constraints.into_iter().filter(|at| at.name() != "rsc_location").map(text).collect()
}

fn is_device(cib: &Cib, id: &str) -> bool {
    cib.root().descendants().any(|element| element.id() == Some(id) && element.attr("class") == Some("stonith"))
}

/// Without fencing such a service is blocked, and an audit no longer counts it as working.
fn has_failed_stop(cib: &Cib, id: &str) -> bool {
    let mut histories = cib.root().descendants().filter(|element| element.name() == "lrm_resource");
    histories.any(|history| history.id().map(pengine::base_name) == Some(id) && pengine::record::has_failed_stop(history))
}

/// The services that run when the cluster has come to rest.
fn services_at_rest(cib: &Cib) -> Vec<String> {
    Audit::begin(cib, &settings()).report(Vec::new()).services
}

/// Whether an expectation holds. The parts of a bundle are no subjects of expectations, so none about them does.
fn holds(cib: &Cib, expectation: &str) -> bool {
    /// The search for a change begins only if the expectation fails, and takes a hundred times as long as the verdict.
    struct SearchHasBegun;
    let end_search = |_, _| resume_unwind(Box::new(SearchHasBegun));
    let ask = || Question::default().expect(expectation).answer_with_progress(cib, &settings(), end_search);
    match catch_unwind(AssertUnwindSafe(ask)) {
        Ok(answer) => answer.is_ok_and(|answer| answer.holds),
        Err(payload) if payload.is::<SearchHasBegun>() => false,
        Err(panic) => resume_unwind(panic),
    }
}

proptest! {
    #![proptest_config(dear_config(48))]

    #[test]
    fn remedies_do_what_they_promise(cluster in clusters()) {
        let text = cluster.to_xml();
        let (cib, settings) = (parse(&text), settings());
        // An audit of a CIB without histories assumes that all nodes are online.
        prop_assume!(text.contains("<lrm_resource "));
        let before = services_at_rest(&cib);
        let resources: Vec<String> = cib.resources().into_iter().flat_map(ElementRef::children).filter_map(|at| at.id().map(str::to_owned)).collect();
        for resource in resources.iter().take(4) {
            let Ok(diagnosis) = diagnose(&cib, &settings, resource, None) else { continue };
            for remedy in diagnosis.answer.into_iter().flat_map(|answer| answer.remedies) {
                let changed = remedy.measure.carry_out(&cib, &settings);
                prop_assert_eq!(dependencies(&cib), dependencies(&changed), "{:?}", remedy);
                let after = services_at_rest(&changed);
                let is_needed = |service: &&String| !is_device(&cib, service) && !has_failed_stop(&cib, service);
                prop_assert!(before.iter().filter(is_needed).all(|service| after.contains(service)), "{:?} stops {:?}", remedy, before);
                if let Some(Part { resource, assigned_to: Some(node), .. }) = &remedy.effect {
                    prop_assert!(!holds(&changed, &format!("{resource} not on {node}")), "{:?}", remedy);
                }
            }
        }
    }
}
