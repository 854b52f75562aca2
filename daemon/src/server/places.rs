//! Shares the connections among ordinary users, so that none of them can keep another one out.

use std::collections::HashMap;
use std::sync::{Arc, Weak};

use pengine_control::Refusal;

/// Half of the places are kept for users who have fewer connections than this.
const FEW: usize = 4;

/// The open connections by user id.
#[derive(Debug)]
pub(super) struct Places {
    open: HashMap<u32, Weak<()>>,
    most_of_all: usize,
    most_of_user: usize,
}

/// The place of a connection. It is free again when it is dropped.
#[derive(Debug)]
pub(super) struct Place {
    _counted: Arc<()>,
}

impl Places {
    pub(super) fn new(most_of_all: usize, most_of_user: usize) -> Self {
        Self { open: HashMap::new(), most_of_all, most_of_user }
    }

    /// A place for one more connection of a user.
    pub(super) fn take(&mut self, user: u32) -> Result<Place, Refusal> {
        self.open.retain(|_, open| open.strong_count() > 0);
        let all: usize = self.open.values().map(Weak::strong_count).sum();
        let open = self.open.entry(user).or_default();
        let own = open.strong_count();
        if own >= self.most_of_user || all >= if own < FEW { self.most_of_all } else { self.most_of_all / 2 } {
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
        const MAX_OF_USER: usize = 64;
        let mut places = Places::new(256, MAX_OF_USER);
        let mut take_all = |user| std::iter::from_fn(|| places.take(user).ok()).collect::<Vec<_>>();
        let taken = [1, 2, 3, 4].map(&mut take_all);
        assert_eq!(taken.each_ref().map(Vec::len), [MAX_OF_USER, MAX_OF_USER, FEW, FEW]);
        drop(taken);
        assert_eq!(take_all(4).len(), MAX_OF_USER);
    }
}
