//! What `explain` advises has the effect that it promises, stops nothing else, and cuts no dependency.

use pengine::Cib;
use pengine::cib::ElementRef;
use pengine::explain::{Part, diagnose, explain_difference};
use pengine::report::document::Role;
use proptest::prelude::*;

use super::random_cluster::clusters;
use super::{config, parse, settings};

/// The constraints that make resources depend on each other or on tickets, as text.
fn dependencies(cib: &Cib) -> Vec<String> {
    let constraints = cib.section("constraints").into_iter().flat_map(ElementRef::children);
    let text = |at: ElementRef<'_>| {
        let parts = std::iter::once(at).chain(at.descendants());
        parts.map(|part| format!("{} {:?}", part.name(), part.attributes().collect::<Vec<_>>())).collect()
    };
    constraints.into_iter().filter(|at| at.name() != "rsc_location").map(text).collect()
}

/// Whether a primitive is active now, and stays so.
fn runs_on(part: &Part) -> bool {
    !part.active_on.is_empty() && is_up(part)
}

/// Whether a primitive will be active.
fn is_up(part: &Part) -> bool {
    part.assigned_to.is_some() && part.next_role > Role::Stopped
}

proptest! {
    #![proptest_config(config(48))]

    #[test]
    fn remedies_do_what_they_promise(cluster in clusters()) {
        let text = cluster.to_xml();
        let (cib, settings) = (parse(&text), settings());
        let resources: Vec<String> = cib.resources().into_iter().flat_map(ElementRef::children).filter_map(|at| at.id().map(str::to_owned)).collect();
        for resource in resources.iter().take(4) {
            let Ok(diagnosis) = diagnose(&cib, &settings, resource, None) else { continue };
            for remedy in diagnosis.answer.into_iter().flat_map(|answer| answer.remedies) {
                let changed = remedy.measure.carry_out(&cib, &settings);
                prop_assert_eq!(dependencies(&cib), dependencies(&changed), "{:?}", remedy);
                let difference = explain_difference([(&cib, &settings), (&changed, &settings)], None).unwrap();
                for at in &difference.resources {
                    let (Some(first), Some(second)) = (&at.first, &at.second) else { continue };
                    if let Some(effect) = remedy.effect.as_ref().filter(|effect| effect.resource == at.resource) {
                        prop_assert_eq!(effect, second, "{:?}", remedy);
                    }
                    prop_assert!(!runs_on(first) || is_up(second), "{:?} stops {:?}", remedy, at);
                }
            }
        }
    }
}
