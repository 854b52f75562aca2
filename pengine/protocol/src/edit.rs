//! Edits of the configuration that others may overtake.

use std::hash::{BuildHasher as _, RandomState};
use std::thread::sleep;
use std::time::{Duration, Instant};

use serde::{Deserialize, Serialize};

/// The longest configuration that is sent beside its replacement. Both must fit into one request.
const LONGEST_ORIGINAL: usize = 4 << 20;
/// How long an edit is repeated. In each round one of the competing edits succeeds.
const PATIENCE: Duration = Duration::from_secs(120);
/// The first and the last limit of the random pause between two attempts.
const PAUSES: (Duration, Duration) = (Duration::from_millis(50), Duration::from_secs(2));

/// What a [replacement](crate::CibChange::Replace) was made from. If the configuration has changed since, the coordinator applies the
/// difference to the present one. It still answers [`Stale`](crate::Refusal::Stale) if both changes concern the same things, or if it
/// is older than 0.1.3.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Original {
    /// The `configuration` element.
    pub configuration: String,
    /// The ids of the elements that the edit replaces as a whole. Nobody else may have changed anything in them.
    pub replaced: Vec<String>,
}

impl Original {
    /// None if the configuration is too long.
    #[must_use]
    pub fn new(configuration: String, replaced: Vec<String>) -> Option<Box<Self>> {
        (configuration.len() <= LONGEST_ORIGINAL).then(|| Box::new(Self { configuration, replaced }))
    }
}

/// Repeats an edit of the newest configuration as long as it is refused because others came first.
///
/// # Errors
///
/// That of the last attempt.
pub fn repeat_while_stale<T, E>(mut attempt: impl FnMut() -> Result<T, E>, is_stale: impl Fn(&E) -> bool) -> Result<T, E> {
    let (begin, mut limit) = (Instant::now(), PAUSES.0);
    loop {
        match attempt() {
            Err(error) if is_stale(&error) && begin.elapsed() < PATIENCE => {}
            result => return result,
        }
        // Without a random pause, all the losers would collide again.
        let [share, ..] = RandomState::new().hash_one(limit).to_ne_bytes();
        sleep(limit * u32::from(share) / 256);
        limit = PAUSES.1.min(limit * 2);
    }
}
