//! Measures how the time of an audit's scenario grows with the number of resources, and prints the table in `README.md`.

mod measure;

use std::collections::BTreeMap;

use pengine::audit::{Audit, Scenario};
use pengine::{Cib, CibError, Settings};
use pengine_benches::{Kind, State, Synthetic};

use measure::{kind, timed};

const NODES: usize = 16;
const RESOURCES: [usize; 3] = [250, 1000, 4000];
/// About so many scenarios of each kind are tried.
const SAMPLES: usize = 100;

fn main() -> Result<(), CibError> {
    let heads: String = RESOURCES.iter().map(|count| format!(" {count} |")).collect();
    println!("| scenario | stickiness |{heads}\n|---|---|{}", "---|".repeat(RESOURCES.len()));
    for stickiness in [100, 0] {
        let mut rows: BTreeMap<&str, String> = BTreeMap::new();
        for resources in RESOURCES {
            let audit = Audit::begin(&cluster(resources, stickiness)?, &Settings { now: 1_700_000_000, ..Settings::default() });
            for scenarios in audit.scenarios(1).chunk_by(|one, other| kind(one) == kind(other)) {
                *rows.entry(kind(&scenarios[0])).or_default() += &cell(&audit, scenarios);
            }
        }
        rows.iter().for_each(|(kind, cells)| println!("| {kind} | {stickiness} |{cells}"));
    }
    Ok(())
}

fn cluster(resources: usize, stickiness: u32) -> Result<Cib, CibError> {
    let defaults = format!(
        "<rsc_defaults><meta_attributes id='defaults'><nvpair id='stickiness' name='resource-stickiness' value='{stickiness}'/>\
         </meta_attributes></rsc_defaults></configuration>"
    );
    let text = Synthetic { kind: Kind::Mixed, nodes: NODES, resources, state: State::Warm }.cib();
    Cib::parse(text.replace("</configuration>", &defaults))
}

/// The mean time of scenarios, and the mean number of services that they move or stop.
fn cell(audit: &Audit, scenarios: &[Scenario]) -> String {
    let count = scenarios.len().min(SAMPLES);
    let (mut milliseconds, mut changed) = (0.0, 0);
    for at in 0..count {
        let (report, took) = timed(|| audit.carry_out(&scenarios[at * scenarios.len() / count]));
        milliseconds += took;
        changed += report.lost.len() + report.reduced.len() + report.moved.len() + report.disturbed.len();
    }
    format!(" {:.1} ({:.0}) |", milliseconds / count as f64, changed as f64 / count as f64)
}
