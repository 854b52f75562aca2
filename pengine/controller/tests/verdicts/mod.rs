//! Compares what the cluster says with what really runs, after each step of random lives.
//!
//! `PENGINE_VERDICTS=5000` or `PENGINE_VERDICTS=17..18` chooses the seeds. Only `client` reads the verdict, and the rules share no code
//! with it. Where both answers can be defended, the rules accept both.

mod change_rules;
mod client;
mod layout;
mod life;
mod settings;
mod site;
mod status_rules;
mod step;
mod truth;
mod violation;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use violation::{Kind, Record};

const USUAL_SEEDS: Range<u64> = 0..40;
/// Lives with rare situations, such as new parameters for a crashed resource that can't be stopped.
const RARE_SEEDS: [u64; 21] =
    [279, 284, 349, 398, 429, 462, 476, 597, 717, 965, 1496, 1804, 2106, 2233, 2412, 2500, 3226, 3466, 4074, 4245, 4428];
/// How many failing seeds are listed for each kind of violation.
const LISTED_SEEDS: usize = 12;

fn seeds() -> Vec<u64> {
    let Ok(text) = std::env::var("PENGINE_VERDICTS") else {
        return USUAL_SEEDS.chain(RARE_SEEDS).step_by(pengine_testing::sample::step()).collect();
    };
    let (first, end) = text.split_once("..").unwrap_or(("0", &text));
    let number = |text: &str| text.parse().expect("PENGINE_VERDICTS must be a number, or a range such as 17..18");
    (number(first)..number(end)).collect()
}

#[test]
fn the_cluster_tells_the_truth_in_random_lives() {
    let mut failing: BTreeMap<Kind, Vec<u64>> = BTreeMap::new();
    for seed in seeds() {
        let Record { story, kinds } = life::play(seed);
        // A few examples of each kind keep the output of a long run readable.
        if kinds.iter().any(|kind| failing.get(kind).is_none_or(|seeds| seeds.len() < LISTED_SEEDS)) {
            println!("=== seed {seed}\n{}\n", story.join("\n"));
        }
        for kind in kinds {
            failing.entry(kind).or_default().push(seed);
        }
    }
    for (kind, seeds) in &failing {
        println!("{:5} {kind:?}, such as {:?}", seeds.len(), &seeds[..seeds.len().min(LISTED_SEEDS)]);
    }
    let failed: BTreeSet<&u64> = failing.values().flatten().collect();
    assert!(failed.is_empty(), "{} of {} seeds fail", failed.len(), seeds().len());
}
