//! How many cases the random tests try, and those that go through long lists. By default they try a fixed sample, so that
//! `cargo test` is quick. `.ci/run full` sets `PENGINE_THOROUGH=1`, with which they try all.

use std::env;

/// The sample has one in so many cases.
const ONE_IN: usize = 16;

/// Whether all cases are tried.
#[must_use]
pub fn is_thorough() -> bool {
    env::var_os("PENGINE_THOROUGH").is_some_and(|value| value == "1")
}

/// The distance between two cases that are tried.
#[must_use]
pub fn step() -> usize {
    if is_thorough() { 1 } else { ONE_IN }
}

/// How many of so many random cases to try.
#[must_use]
pub fn of(all: u64) -> u64 {
    all.div_ceil(step() as u64)
}

/// The same, unless a variable has another number.
#[must_use]
pub fn count(variable: &str, all: u64) -> u64 {
    number_in(variable).unwrap_or_else(|| of(all))
}

/// The number in a variable of the environment, if that is set.
#[must_use]
pub fn number_in(variable: &str) -> Option<u64> {
    let text = env::var_os(variable)?;
    Some(text.to_str().and_then(|text| text.parse().ok()).unwrap_or_else(|| panic!("{variable} must be a number")))
}
