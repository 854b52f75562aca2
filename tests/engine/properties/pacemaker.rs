//! An installed Pacemaker plans the same. `PENGINE_CRM_SIMULATE` names its program `crm_simulate`; without it, the test is skipped.
//! Versions before 3.0.2 plan some clusters in another way.

use std::time::Duration;
use std::{env, fs};

use pengine::comparison::compare;
use pengine_host::pacemaker::CrmSimulate;
use pengine_testing::needs;
use pengine_tests::REAL_NOW;
use proptest::prelude::*;
use proptest::test_runner::{TestError, TestRunner};

use super::random_cluster::{RandomCluster, clusters};
use super::{config, parse, settings};

#[test]
fn pacemaker_plans_the_same() {
    let Some(program) = env::var_os("PENGINE_CRM_SIMULATE") else {
        needs::not_offered("PENGINE_CRM_SIMULATE, the path of a crm_simulate to compare with");
    };
    let pacemaker = CrmSimulate::at(program.into());
    let result = TestRunner::new(config(512)).run(&clusters(), |cluster| {
        let differences = differences(&pacemaker, &cluster);
        prop_assert!(differences.is_empty(), "{differences:#?}");
        Ok(())
    });
    if let Err(TestError::Fail(reason, cluster)) = result {
        panic!("{reason}\n{}", text(&cluster));
    }
}

fn text(cluster: &RandomCluster) -> String {
    cluster.to_xml().replacen("<cib ", &format!("<cib execution-date=\"{REAL_NOW}\" "), 1)
}

/// How the plans for a cluster differ.
fn differences(pacemaker: &CrmSimulate, cluster: &RandomCluster) -> Vec<String> {
    let text = text(cluster);
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("cib.xml");
    fs::write(&file, &text).unwrap();
    let theirs = match pacemaker.graph(&file, Duration::from_secs(60)) {
        Ok(theirs) => theirs,
        Err(error) => return vec![error.to_string()],
    };
    let settings = pengine::Settings { sanitized: true, ..settings() };
    compare(&pengine::schedule(&parse(&text), &settings).transition(), &theirs).unwrap().to_lines()
}
