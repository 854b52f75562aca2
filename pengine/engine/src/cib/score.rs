//! Scores, and how they add up.

use std::fmt;
use std::ops::{Add, AddAssign, Neg};

use super::scalar::leading_integer;

/// How much a resource wants a node: an integer from [`Score::MINUS_INFINITY`] to [`Score::INFINITY`] (one million).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct Score(i32);

impl From<i32> for Score {
    fn from(value: i32) -> Self {
        Self::new(value.into())
    }
}

impl Score {
    /// The resource must be there: one million.
    pub const INFINITY: Self = Self(1_000_000);
    /// The resource must not be there: minus one million.
    pub const MINUS_INFINITY: Self = Self(-1_000_000);
    /// Another name for [`Score::INFINITY`].
    pub const MUST: Self = Self::INFINITY;
    /// Another name for [`Score::MINUS_INFINITY`].
    pub const NEVER: Self = Self::MINUS_INFINITY;
    /// No preference.
    pub const ZERO: Self = Self(0);

    /// Returns the score nearest to `value`.
    #[must_use]
    pub fn new(value: i64) -> Self {
        Self(value.clamp(-1_000_000, 1_000_000) as i32)
    }

    /// Returns the number, from -1000000 to 1000000.
    #[must_use]
    pub const fn value(self) -> i32 {
        self.0
    }

    /// Whether this is plus infinity.
    #[must_use]
    pub fn is_infinite(self) -> bool {
        self >= Self::INFINITY
    }

    /// Whether this is minus infinity.
    #[must_use]
    pub fn is_minus_infinite(self) -> bool {
        self <= Self::MINUS_INFINITY
    }

    /// Whether this is plus or minus infinity.
    #[must_use]
    pub fn is_mandatory(self) -> bool {
        self.is_infinite() || self.is_minus_infinite()
    }

    /// Whether this is less than zero.
    #[must_use]
    pub fn is_negative(self) -> bool {
        self.0 < 0
    }

    /// Parses a score: a form of `INFINITY`, a health word, or an integer at the start of the text (CIB-78).
    #[must_use]
    pub fn parse(text: &str, words: HealthWords) -> Option<Self> {
        match text {
            "INFINITY" | "+INFINITY" => return Some(Self::INFINITY),
            "-INFINITY" => return Some(Self::MINUS_INFINITY),
            _ => {}
        }
        if text.eq_ignore_ascii_case("red") {
            return Some(words.red);
        }
        if text.eq_ignore_ascii_case("yellow") {
            return Some(words.yellow);
        }
        if text.eq_ignore_ascii_case("green") {
            return Some(words.green);
        }
        leading_integer(text).map(|number| Self::new(number.value))
    }
}

/// The scores that the words `red`, `yellow` and `green` stand for (CIB-97).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct HealthWords {
    /// The score of `red`.
    pub red: Score,
    /// The score of `yellow`.
    pub yellow: Score,
    /// The score of `green`.
    pub green: Score,
}

/// Minus infinity plus any score is minus infinity. Otherwise infinity plus any score is infinity (CIB-80).
impl Add for Score {
    type Output = Self;
    fn add(self, other: Self) -> Self {
        if self.is_minus_infinite() || other.is_minus_infinite() {
            Self::MINUS_INFINITY
        } else if self.is_infinite() || other.is_infinite() {
            Self::INFINITY
        } else {
            Self::new(i64::from(self.0) + i64::from(other.0))
        }
    }
}

impl AddAssign for Score {
    fn add_assign(&mut self, other: Self) {
        *self = *self + other;
    }
}

impl Neg for Score {
    type Output = Self;
    fn neg(self) -> Self {
        Self(-self.0)
    }
}

impl fmt::Display for Score {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.is_infinite() {
            f.write_str("INFINITY")
        } else if self.is_minus_infinite() {
            f.write_str("-INFINITY")
        } else {
            write!(f, "{}", self.0)
        }
    }
}

/// Writes a finite score as a number, and an infinite one as `INFINITY` or `-INFINITY`.
#[cfg(feature = "serde")]
impl serde::Serialize for Score {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if self.is_mandatory() { serializer.collect_str(self) } else { serializer.serialize_i32(self.0) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(text: &str) -> Option<i32> {
        Score::parse(text, HealthWords::default()).map(Score::value)
    }

    #[test]
    fn minus_infinity_wins() {
        assert_eq!(Score::INFINITY + Score::MINUS_INFINITY, Score::MINUS_INFINITY);
        assert_eq!(Score::INFINITY + Score::new(-5), Score::INFINITY);
        assert_eq!(Score::new(900_000) + Score::new(200_000), Score::INFINITY);
    }

    #[test]
    fn parses_the_forms_that_pacemaker_accepts() {
        assert_eq!(parse("+INFINITY"), Some(1_000_000));
        assert_eq!(parse("infinity"), None);
        assert_eq!(parse("5x"), Some(5));
        assert_eq!(parse(" 5"), Some(5));
        assert_eq!(parse("99999999999999999999"), Some(1_000_000));
        assert_eq!(parse(""), None);
    }
}
