//! A list that needs no heap memory for a single entry.

/// A list that usually has at most one entry. It allocates memory only for more.
#[derive(Debug, Clone, Default)]
pub enum SmallList<T> {
    #[default]
    None,
    One(T),
    More(Vec<T>),
}

impl<T: Copy> SmallList<T> {
    pub fn as_slice(&self) -> &[T] {
        match self {
            Self::None => &[],
            Self::One(entry) => std::slice::from_ref(entry),
            Self::More(entries) => entries,
        }
    }

    pub fn push(&mut self, entry: T) {
        self.insert(self.as_slice().len(), entry);
    }

    /// Inserts an entry at an index.
    pub fn insert(&mut self, index: usize, entry: T) {
        match self {
            Self::None => *self = Self::One(entry),
            Self::One(only) => *self = Self::More(if index == 0 { vec![entry, *only] } else { vec![*only, entry] }),
            Self::More(entries) => entries.insert(index, entry),
        }
    }
}
