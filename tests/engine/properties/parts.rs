//! Planning for a part of a cluster gives the same results as planning for all of it.

use std::cell::Cell;

use pengine::audit::{Audit, ScenarioReport};
use pengine::cib::ElementRef;
use pengine::explain::explain;
use pengine::{Snapshot, schedule};
use pengine_tests::walk::{Step, difference_on_walk, partial_plans_on_walk};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::test_runner::TestRunner;

use super::loose_cluster::{clusters_with_capacities, loose_clusters};
use super::random_cluster::clusters;
use super::{config, dear_config, parse, settings};

/// This changes nothing. But with a rule outside the constraints, an audit reads and plans everything for each scenario.
const RULE: &str = "<alerts><alert id='alert' path='/bin/true'><meta_attributes id='alert-meta'><rule id='alert-rule'/>\
                    </meta_attributes></alert></alerts></configuration>";

fn texts() -> impl Strategy<Value = String> {
    prop_oneof![3 => loose_clusters(), 1 => clusters().prop_map(|cluster| cluster.to_xml())]
}

fn failures_of_services(text: &str) -> Vec<ScenarioReport> {
    let audit = Audit::begin(&parse(text), &settings());
    audit.scenarios(1).iter().filter(|at| !at.concerns_nodes()).map(|scenario| audit.carry_out(scenario)).collect()
}

proptest! {
    #![proptest_config(dear_config(48))]

    #[test]
    fn a_planner_decides_as_a_whole_plan(text in texts(), numbers in vec(0..1_usize << 24, 0..60)) {
        let steps = [Step::CarryOut; 2].into_iter().chain(numbers.into_iter().map(Step::of));
        if let Some(difference) = difference_on_walk(parse(&text), &settings(), steps) {
            return Err(TestCaseError::fail(difference));
        }
    }
}

#[test]
fn a_planner_decides_as_a_whole_plan_with_capacities() {
    let config = dear_config(24);
    let (clusters, partial_plans) = (config.cases as usize, Cell::new(0));
    let walks = (clusters_with_capacities(), vec(0..1_usize << 24, 0..60));
    let result = TestRunner::new(config).run(&walks, |(text, numbers)| {
        let steps = [Step::CarryOut; 2].into_iter().chain(numbers.into_iter().map(Step::of));
        let count = partial_plans_on_walk(parse(&text), &settings(), steps).map_err(TestCaseError::fail)?;
        partial_plans.set(partial_plans.get() + count);
        Ok(())
    });
    assert_eq!(result.map_err(|failure| failure.to_string()), Ok(()));
    assert!(partial_plans.get() >= clusters, "only {} partial plans in {clusters} clusters", partial_plans.get());
}

proptest! {
    #![proptest_config(dear_config(4))]

    #[test]
    fn an_audit_finds_what_whole_plans_find_with_capacities(text in clusters_with_capacities()) {
        prop_assert_eq!(failures_of_services(&text), failures_of_services(&text.replace("</configuration>", RULE)));
    }
}

proptest! {
    #![proptest_config(dear_config(12))]

    #[test]
    fn an_audit_finds_what_whole_plans_find(text in texts()) {
        let expected = failures_of_services(&text.replace("</configuration>", RULE));
        for (found, expected) in failures_of_services(&text).iter().zip(&expected) {
            prop_assert_eq!(found, expected);
        }
    }
}

proptest! {
    #![proptest_config(config(256))]

    #[test]
    fn a_catalog_of_histories_changes_no_result(text in prop_oneof![loose_clusters(), clusters().prop_map(|at| at.to_xml())]) {
        let (plain, mut with_catalog, settings) = (parse(&text), parse(&text), settings());
        with_catalog.catalog_histories();
        let results = |cib| (Snapshot::read(cib, &settings).status(), schedule(cib, &settings).graph());
        prop_assert_eq!(results(&with_catalog), results(&plain));
    }
}

proptest! {
    #![proptest_config(dear_config(24))]

    #[test]
    fn a_preference_is_tried_as_with_whole_plans(text in texts()) {
        let (cib, whole) = (parse(&text), parse(&text.replace("</configuration>", RULE)));
        for resource in cib.resources().into_iter().flat_map(ElementRef::children).filter_map(ElementRef::id).take(3) {
            let change = |cib| explain(cib, &settings(), resource, None).map(|explanation| explanation.change);
            prop_assert_eq!(change(&cib), change(&whole), "{}", resource);
        }
    }
}
