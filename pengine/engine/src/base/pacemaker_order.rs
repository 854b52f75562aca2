//! Orders that come from internal algorithms of Pacemaker. They decide between equal candidates, so they must be the same here
//! (PLACE-106, INST-10).

use std::cmp::Ordering;

/// Returns the order in which Pacemaker visits the entries of a hash table with these keys, as indexes into `keys` (PLACE-106).
///
/// The keys are inserted in the given order. Of equal keys, only the first is in the table.
#[must_use]
pub fn table_order(keys: &[&str]) -> Vec<usize> {
    let mut table = Table::new(keys);
    for key in 0..keys.len() {
        table.insert(key);
    }
    table.slots.into_iter().flatten().collect()
}

/// A copy of Pacemaker's hash table: open addressing, no removals (CIB-136 to CIB-140). A slot holds an index into `keys`.
struct Table<'k> {
    keys: &'k [&'k str],
    hashes: Vec<u32>,
    slots: Vec<Option<usize>>,
    modulus: u32,
    used: usize,
}

impl<'k> Table<'k> {
    fn new(keys: &'k [&'k str]) -> Self {
        let hashes = keys.iter().map(|key| hash(key)).collect();
        Self { keys, hashes, slots: vec![None; 8], modulus: 7, used: 0 }
    }

    fn insert(&mut self, key: usize) {
        let is_free_or_same = |at: usize| self.slots[at].is_none_or(|other| self.keys[other] == self.keys[key]);
        let slot = self.probe(key, is_free_or_same);
        if self.slots[slot].is_some() {
            return;
        }
        self.slots[slot] = Some(key);
        self.used += 1;
        // The table grows when nearly all slots are used (CIB-138). Without removals, each used slot has a key.
        if self.slots.len() <= self.used + self.used / 16 {
            self.grow();
        }
    }

    /// Returns the first suitable slot for a key. Each step to the next slot is longer by one (CIB-137).
    fn probe(&self, key: usize, is_suitable: impl Fn(usize) -> bool) -> usize {
        let mut slot = (self.hashes[key].wrapping_mul(11) % self.modulus) as usize;
        let mut step = 0;
        while !is_suitable(slot) {
            step += 1;
            slot = (slot + step) % self.slots.len();
        }
        slot
    }

    /// Enlarges the table in place (CIB-139). Each key moves to its first slot that no moved key has. A key that was there moves next.
    fn grow(&mut self) {
        let old_size = self.slots.len();
        let digits = usize::BITS - (self.used * 1333 / 1000).leading_zeros();
        let size = 1_usize << digits.max(3);
        self.slots.resize(size, None);
        self.modulus = largest_prime_below(size);
        let mut has_moved_key = vec![false; size];
        for slot in 0..old_size {
            if has_moved_key[slot] {
                continue;
            }
            let mut displaced = self.slots[slot].take();
            while let Some(key) = displaced {
                let target = self.probe(key, |at| !has_moved_key[at]);
                has_moved_key[target] = true;
                displaced = self.slots[target].replace(key);
            }
        }
    }
}

/// Hashes a key. Bytes are signed, and the table reserves the values 0 and 1 (CIB-136).
fn hash(key: &str) -> u32 {
    let hash = key.bytes().fold(0_u32, |hash, byte| hash.wrapping_mul(31).wrapping_add_signed(i32::from(byte.cast_signed())));
    hash.max(2)
}

/// Returns the modulus for a table of `size` slots (CIB-137).
fn largest_prime_below(size: usize) -> u32 {
    let size = u32::try_from(size).unwrap_or(u32::MAX);
    let is_prime =
        |number: &u32| (2..).take_while(|factor| *factor <= number / factor).all(|factor| !number.is_multiple_of(factor));
    (2..size).rev().find(is_prime).unwrap_or(2)
}

/// Sorts with the same merge sort as Pacemaker (INST-10). Some comparisons are not transitive, so another algorithm can give another
/// order.
pub fn merge_sort<T: Clone>(items: &mut [T], compare: &mut impl FnMut(&T, &T) -> Ordering) {
    sort_with_buffer(items, &mut Vec::new(), compare);
}

fn sort_with_buffer<T: Clone>(items: &mut [T], buffer: &mut Vec<T>, compare: &mut impl FnMut(&T, &T) -> Ordering) {
    match items {
        [] | [_] => {}
        [first, second] => {
            if compare(first, second) == Ordering::Greater {
                std::mem::swap(first, second);
            }
        }
        _ => {
            let (first, second) = items.split_at_mut(items.len() / 2);
            sort_with_buffer(first, buffer, compare);
            sort_with_buffer(second, buffer, compare);
            buffer.extend_from_slice(first);
            merge(buffer, items, compare);
        }
    }
}

/// Merges two sorted lists into `items`. The first one is taken from the buffer; the second one is the rest of `items` behind its length.
fn merge<T>(buffer: &mut Vec<T>, items: &mut [T], compare: &mut impl FnMut(&T, &T) -> Ordering) {
    let (mut free, mut next) = (0, buffer.len());
    for left in buffer.drain(..) {
        while items.get(next).is_some_and(|right| compare(&left, right) == Ordering::Greater) {
            items.swap(free, next);
            (free, next) = (free + 1, next + 1);
        }
        items[free] = left;
        free += 1;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn walk(keys: &[&str]) -> String {
        table_order(keys).into_iter().map(|at| keys[at]).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn small_tables_walk_by_home_slot() {
        assert_eq!(walk(&["1", "2", "3"]), "1 3 2");
        assert_eq!(walk(&["4", "5", "6"]), "5 4 6");
        assert_eq!(walk(&["1", "2", "1"]), "1 2");
    }

    #[test]
    fn moduli_are_those_of_the_table() {
        let moduli: Vec<u32> = (3..=12).map(|digits| largest_prime_below(1 << digits)).collect();
        assert_eq!(moduli, [7, 13, 31, 61, 127, 251, 509, 1021, 2039, 4093]);
    }

    #[test]
    fn tables_grow_at_the_known_sizes_and_lose_nothing() {
        let names: Vec<String> = (0..200).map(|number| format!("node-{number}")).collect();
        let keys: Vec<&str> = names.iter().map(String::as_str).collect();
        let mut table = Table::new(&keys);
        let mut grown = Vec::new();
        for key in 0..keys.len() {
            let before = table.slots.len();
            table.insert(key);
            if table.slots.len() != before {
                grown.push((key + 1, table.slots.len()));
            }
        }
        assert_eq!(grown, [(8, 16), (16, 32), (31, 64), (61, 128), (121, 256)]);
        let mut order = table_order(&keys);
        order.sort_unstable();
        assert_eq!(order, (0..200).collect::<Vec<_>>());
    }

    #[test]
    fn bytes_are_signed_in_the_hash() {
        assert_eq!(hash("\u{e9}"), 31_u32.wrapping_mul(0xc3_u8.cast_signed() as u32).wrapping_add(0xa9_u8.cast_signed() as u32));
        assert_eq!(hash(""), 2);
    }

    #[test]
    fn merge_sort_is_stable() {
        let mut items = [(2, 'a'), (1, 'b'), (2, 'c'), (1, 'd')];
        merge_sort(&mut items, &mut |a, b| a.0.cmp(&b.0));
        assert_eq!(items, [(1, 'b'), (1, 'd'), (2, 'a'), (2, 'c')]);
    }
}
