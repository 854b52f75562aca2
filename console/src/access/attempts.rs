//! Slows down those who guess passwords.

use std::collections::{HashMap, HashSet};
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

/// Failures are forgotten after this time.
const MEMORY: Duration = Duration::from_secs(60 * 60);
/// The table has at most so many entries.
const MOST_ENTRIES: usize = 10_000;
/// Longer names are cut, so that the table stays small.
const LONGEST_NAME: usize = 64;

/// What attempts are counted for.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
enum Source {
    /// The name that was given, also if there is no such account.
    Account(String),
    /// An account at an address from which it has logged in before. Those who guess elsewhere can't keep its user out.
    Familiar(String, IpAddr),
    /// An address.
    Address(IpAddr),
}

/// The address that limits apply to. Whoever has an IPv6 or loopback address has a whole network of them.
pub(crate) fn origin(address: IpAddr) -> IpAddr {
    match address.to_canonical() {
        address if address.is_loopback() => Ipv4Addr::LOCALHOST.into(),
        IpAddr::V6(address) => Ipv6Addr::from_bits(address.to_bits() & !u128::from(u64::MAX)).into(),
        address @ IpAddr::V4(_) => address,
    }
}

impl Source {
    /// The time until the next attempt. Many people can share an address, and nobody should be kept out for long because others guess.
    fn wait(&self, failures: u32) -> Duration {
        let (free, longest) = match self {
            Self::Account(_) | Self::Familiar(..) => (4, 60),
            Self::Address(_) => (15, 600),
        };
        let doublings = failures.saturating_sub(free);
        let seconds = if doublings == 0 { 0 } else { 1_u64 << doublings.min(10) };
        Duration::from_secs(seconds.min(longest))
    }
}

/// An attempt to log in that has begun.
#[derive(Debug)]
pub(super) struct Attempt([Source; 2]);

#[derive(Debug)]
struct Failures {
    count: u32,
    /// The next attempt may come then.
    next: Instant,
}

/// The failed attempts.
#[derive(Debug, Default)]
pub(super) struct Attempts {
    failures: Mutex<HashMap<Source, Failures>>,
    familiar: Mutex<HashSet<Source>>,
}

impl Attempts {
    /// Begins an attempt, or returns how long it has to wait. It counts as failed until it succeeds, so many at once don't help.
    pub(super) fn begin(&self, name: &str, address: IpAddr, now: Instant) -> Result<Attempt, Duration> {
        let mut table = self.failures.lock().unwrap_or_else(PoisonError::into_inner);
        let (name, address) = (name.chars().take(LONGEST_NAME).collect::<String>(), origin(address));
        let familiar =
            self.familiar.lock().unwrap_or_else(PoisonError::into_inner).get(&Source::Familiar(name.clone(), address)).cloned();
        let sources = [familiar.unwrap_or(Source::Account(name)), Source::Address(address)];
        let next = sources.iter().filter_map(|source| table.get(source)).map(|failures| failures.next).max();
        if let Some(wait) = next.map(|next| next.saturating_duration_since(now)).filter(|wait| !wait.is_zero()) {
            // A rounded time never ends too early.
            return Err(Duration::from_secs(wait.as_secs() + 1));
        }
        for source in &sources {
            if !table.contains_key(source) {
                make_room(&mut table, now);
            }
            let failures = table.entry(source.clone()).or_insert(Failures { count: 0, next: now });
            failures.count = if now > failures.next + MEMORY { 1 } else { failures.count.saturating_add(1) };
            failures.next = now + source.wait(failures.count);
        }
        Ok(Attempt(sources))
    }

    /// Forgets the failures of the account, and this attempt of the address: others may be guessing from there.
    pub(super) fn succeeded(&self, Attempt([account, address]): &Attempt) {
        let mut table = self.failures.lock().unwrap_or_else(PoisonError::into_inner);
        table.remove(account);
        let mut familiar = self.familiar.lock().unwrap_or_else(PoisonError::into_inner);
        if let (Source::Account(name), Source::Address(address)) = (account, address)
            && familiar.len() < MOST_ENTRIES
        {
            familiar.insert(Source::Familiar(name.clone(), *address));
        }
        if let Some(failures) = table.get_mut(address) {
            failures.count = failures.count.saturating_sub(1);
        }
    }
}

/// Removes old entries from a full table, or else the one that would end first.
fn make_room(table: &mut HashMap<Source, Failures>, now: Instant) {
    if table.len() < MOST_ENTRIES {
        return;
    }
    table.retain(|_, failures| now <= failures.next + MEMORY);
    if table.len() >= MOST_ENTRIES
        && let Some(first) = table.iter().min_by_key(|(_, failures)| failures.next).map(|(source, _)| source.clone())
    {
        table.remove(&first);
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    const SECOND: Duration = Duration::from_secs(1);

    fn address(last: u8) -> IpAddr {
        [192, 0, 2, last].into()
    }

    #[test]
    fn waits_for_an_account_grow_from_all_addresses() {
        let (attempts, mut now) = (Attempts::default(), Instant::now());
        for last in 0..5 {
            attempts.begin("alice", address(last), now).unwrap();
        }
        let mut waits = Vec::new();
        for last in 5..12 {
            let wait = attempts.begin("alice", address(last), now).unwrap_err() - SECOND;
            waits.push(wait.as_secs());
            now += wait;
            attempts.begin("alice", address(last), now).unwrap();
        }
        assert_eq!(waits, [2, 4, 8, 16, 32, 60, 60]);
        attempts.begin("bob", address(5), now).unwrap();
        attempts.begin("alice", address(5), now + 2 * MEMORY).unwrap();
        attempts.begin("alice", address(5), now + 2 * MEMORY).unwrap();
    }

    #[test]
    fn an_address_that_tries_many_names_waits() {
        let (attempts, now) = (Attempts::default(), Instant::now());
        for name in 0..16 {
            attempts.begin(&name.to_string(), address(1), now).unwrap();
        }
        attempts.begin("alice", address(1), now).unwrap_err();
        attempts.begin("alice", "::ffff:192.0.2.1".parse().unwrap(), now).unwrap_err();
        attempts.begin("alice", address(2), now).unwrap();
    }

    #[test]
    fn a_network_of_ipv6_counts_as_one_address() {
        let [first, second, other] = ["2001:db8::1", "2001:db8::2", "2001:db8:0:1::1"].map(|text| origin(text.parse().unwrap()));
        assert_eq!(first, second);
        assert_ne!(first, other);
    }

    #[test]
    fn success_forgets_the_failures_of_an_account() {
        let (attempts, now) = (Attempts::default(), Instant::now());
        for _ in 0..3 {
            attempts.begin("alice", address(1), now).unwrap();
        }
        attempts.succeeded(&attempts.begin("alice", address(1), now).unwrap());
        for _ in 0..4 {
            attempts.begin("alice", address(1), now).unwrap();
        }
    }

    #[test]
    fn the_table_stays_small() {
        let (attempts, now) = (Attempts::default(), Instant::now());
        for number in 0..MOST_ENTRIES + 10 {
            let address = Ipv6Addr::from_bits((number as u128) << 64).into();
            attempts.begin(&"x".repeat(number % 1000), address, now).ok();
        }
        let table = attempts.failures.lock().unwrap();
        assert!(table.len() <= MOST_ENTRIES);
        assert!(table.keys().all(|source| !matches!(source, Source::Account(name) if name.len() > LONGEST_NAME)));
    }

    #[test]
    fn guesses_elsewhere_do_not_keep_a_user_out_at_a_familiar_address() {
        let (attempts, now) = (Attempts::default(), Instant::now());
        attempts.succeeded(&attempts.begin("alice", address(1), now).unwrap());
        let tries = |last| (0..10).filter(|_| attempts.begin("alice", address(last), now).is_ok()).count();
        assert_eq!([2, 3, 1].map(tries), [5, 0, 5]);
    }
}
