//! Shares the connections among ordinary users, so that none of them can keep another one out.

use std::collections::HashMap;
use std::sync::{Arc, Weak};

use pengine_control::Refusal;

/// How many connections all ordinary users may have together. The daemon needs its other file descriptors for agents.
const MAX_OF_ALL: usize = 256;
/// How many connections one user may have.
const MAX_OF_USER: usize = 64;
/// Half of the places are kept for users who have fewer connections than this.
const FEW: usize = 4;

/// The open connections by user id.
#[derive(Debug, Default)]
pub(super) struct Places(HashMap<u32, Weak<()>>);

/// The place of a connection. It is free again when it is dropped.
#[derive(Debug)]
pub(super) struct Place {
    _counted: Arc<()>,
}

impl Places {
    /// A place for one more connection of a user.
    pub(super) fn take(&mut self, user: u32) -> Result<Place, Refusal> {
        self.0.retain(|_, open| open.strong_count() > 0);
        let all: usize = self.0.values().map(Weak::strong_count).sum();
        let open = self.0.entry(user).or_default();
        let own = open.strong_count();
        if own >= MAX_OF_USER || all >= if own < FEW { MAX_OF_ALL } else { MAX_OF_ALL / 2 } {
            let reason =
                format!("the daemon has too many open connections, and {own} of them are yours; close some, or try again later");
            return Err(Refusal::Invalid { reason });
        }
        let counted = open.upgrade().unwrap_or_default();
        *open = Arc::downgrade(&counted);
        Ok(Place { _counted: counted })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn users_who_take_all_that_they_can_leave_places_for_others() {
        let mut places = Places::default();
        let mut take_all = |user| std::iter::from_fn(|| places.take(user).ok()).collect::<Vec<_>>();
        let taken = [1, 2, 3, 4].map(&mut take_all);
        assert_eq!(taken.each_ref().map(Vec::len), [MAX_OF_USER, MAX_OF_USER, FEW, FEW]);
        drop(taken);
        assert_eq!(take_all(4).len(), MAX_OF_USER);
    }
}
