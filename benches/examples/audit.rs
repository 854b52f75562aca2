//! Measures an audit of a synthetic cluster in one thread: `audit KIND NODES RESOURCES STATE [STEP]`. With a step, only one of so many
//! scenarios is tried.

mod measure;

use std::collections::BTreeMap;

use pengine::audit::Audit;
use pengine::{Cib, Settings};
use pengine_benches::Synthetic;

use measure::{kind, timed};

const USAGE: &str = "usage: audit KIND NODES RESOURCES STATE [STEP]";

fn main() -> Result<(), String> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let number = |text: &str| text.parse::<usize>().map_err(|_| USAGE.to_owned());
    let (synthetic, step) = match &arguments[..] {
        [kind, nodes, resources, state, rest @ ..] => {
            let synthetic =
                Synthetic { kind: kind.parse()?, nodes: number(nodes)?, resources: number(resources)?, state: state.parse()? };
            (synthetic, rest.first().map_or(Ok(1), |step| number(step))?.max(1))
        }
        _ => return Err(USAGE.to_owned()),
    };
    let cib = Cib::parse(synthetic.cib()).map_err(|error| error.to_string())?;
    let settings = Settings { now: 1_700_000_000, ..Settings::default() };
    let (audit, took) = timed(|| Audit::begin(&cib, &settings));
    println!("start: {took:.0} ms");

    let mut by_kind: BTreeMap<&str, (usize, f64)> = BTreeMap::new();
    for scenario in audit.scenarios(1).iter().step_by(step) {
        let ((), took) = timed(|| drop(audit.carry_out(scenario)));
        let (count, time) = by_kind.entry(kind(scenario)).or_default();
        (*count, *time) = (*count + 1, *time + took);
    }
    for (kind, (count, time)) in &by_kind {
        println!("{kind}: {count} scenarios, {:.1} ms each", time / *count as f64);
    }
    let (count, time) = by_kind.values().fold((0, 0.0), |(count, time), (more, took)| (count + more, time + took));
    println!("all: {count} scenarios in {:.1} s, {:.0} in a second", time / 1e3, count as f64 / time * 1e3);
    Ok(())
}
