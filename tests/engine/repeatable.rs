//! Settings of random tests: each run tries the same cases unless the environment sets another seed.

use pengine_testing::sample;
use proptest::test_runner::{Config, FileFailurePersistence, RngSeed};

/// Settings with a sample of so many cases, unless the environment sets another one. The file `failures` keeps the seeds of failed cases,
/// and each run begins with them.
pub fn config(cases: u32, failures: Option<&'static str>) -> Config {
    let config = Config::default();
    let rng_seed = if config.rng_seed == RngSeed::Random { RngSeed::Fixed(1) } else { config.rng_seed };
    let cases = if std::env::var_os("PROPTEST_CASES").is_some() { config.cases } else { cases.div_ceil(sample::step() as u32) };
    let failure_persistence = failures.map(|file| Box::new(FileFailurePersistence::Direct(file)) as Box<_>);
    Config { rng_seed, cases, failure_persistence, ..config }
}
