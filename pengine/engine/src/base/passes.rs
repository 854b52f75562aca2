//! Counts the work that grows with a document, so that a test can limit it without a clock. Without the feature `count-passes`,
//! nothing is counted, and the library has no state.

/// The work since the last [`Passes::take`] on this thread.
#[derive(Debug, Clone, Copy, Default)]
#[cfg_attr(not(feature = "count-passes"), allow(dead_code))]
pub struct Passes {
    pub parsed_bytes: usize,
    pub written_bytes: usize,
    pub checked_bytes: usize,
    pub copied_elements: usize,
    pub read_histories: usize,
}

#[cfg(feature = "count-passes")]
thread_local!(static PASSES: std::cell::RefCell<Passes> = Default::default());

#[cfg(feature = "count-passes")]
impl Passes {
    pub fn take() -> Self {
        PASSES.take()
    }
}

#[cfg(feature = "count-passes")]
pub(crate) fn count(add: impl FnOnce(&mut Passes)) {
    PASSES.with_borrow_mut(add);
}

#[cfg(not(feature = "count-passes"))]
pub(crate) fn count(_: impl FnOnce(&mut Passes)) {}

/// Does work that only a debug assertion needs, and so doesn't count.
#[doc(hidden)]
pub fn uncounted<T>(work: impl FnOnce() -> T) -> T {
    let mut before = Passes::default();
    count(|passes| before = *passes);
    let result = work();
    count(|passes| *passes = before);
    result
}
