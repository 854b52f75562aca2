//! The score of a colocation or location, as people say it: must, should, should not or must not.

use pengine::cib::{HealthWords, Score};

use super::super::form::{Field, Mistake};
use super::super::values::Values;

const STRENGTH: &str = "strength";
const WEIGHT: &str = "weight";
/// As much as the stickiness that recipes give.
const USUAL_WEIGHT: &str = "100";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Strength {
    Must,
    Should(u32),
    ShouldNot(u32),
    MustNot,
}

impl Strength {
    /// The strength of a score. `None` if it is no number.
    pub(super) fn of(score: Option<&str>) -> Option<Self> {
        let score = Score::parse(score?, HealthWords::default())?;
        Some(match score.value().unsigned_abs() {
            _ if score.is_infinite() => Self::Must,
            _ if score.is_minus_infinite() => Self::MustNot,
            weight if score.is_negative() => Self::ShouldNot(weight),
            weight => Self::Should(weight),
        })
    }

    /// Reads the fields.
    pub(super) fn read(values: &Values) -> Result<Self, Mistake> {
        let text = values.given(WEIGHT).unwrap_or(USUAL_WEIGHT);
        let weight = text.parse().ok().filter(|&weight: &u32| !Score::new(weight.into()).is_infinite());
        let weight = weight
            .ok_or_else(|| Mistake::at(WEIGHT, format!("'{text}' is not a score. Write a whole number from 0 to 999999.")))?;
        let strength = match values.get(STRENGTH) {
            "must" => Self::Must,
            "must not" => Self::MustNot,
            "should not" => Self::ShouldNot(weight),
            _ => Self::Should(weight),
        };
        if strength.weight().is_none() && values.is_changed(WEIGHT) && values.given(WEIGHT).is_some() {
            return Err(Mistake::at(
                WEIGHT,
                "Only 'should' and 'should not' have a score. Choose one of them, or empty the field.",
            ));
        }
        Ok(strength)
    }

    /// The word for the sentence, and the score, which stands apart from it. `must` are the words for the highest score.
    pub(super) fn fields(self, must: &str) -> [Field; 2] {
        let choices = [("must", must), ("should", "should"), ("should not", "should not"), ("must not", "must not")];
        let weight = self.weight().map(|weight| weight.to_string());
        [
            Field::choice(STRENGTH, "Strength", Some(self.word()), &choices),
            Field::text(WEIGHT, "Score", weight.as_deref())
                .placeholder(USUAL_WEIGHT)
                .hint("Only “should” and “should not” have a score. The node with the highest sum wins."),
        ]
    }

    pub(super) fn word(self) -> &'static str {
        match self {
            Self::Must => "must",
            Self::Should(_) => "should",
            Self::ShouldNot(_) => "should not",
            Self::MustNot => "must not",
        }
    }

    fn weight(self) -> Option<u32> {
        if let Self::Should(weight) | Self::ShouldNot(weight) = self { Some(weight) } else { None }
    }

    /// The end of a sentence.
    pub(super) fn remark(self) -> String {
        self.weight().map(|_| format!(" (score {})", self.score())).unwrap_or_default()
    }

    pub(super) fn score(self) -> String {
        let score = match self {
            Self::Must => Score::INFINITY,
            Self::Should(weight) => Score::new(weight.into()),
            Self::ShouldNot(weight) => Score::new(-i64::from(weight)),
            Self::MustNot => Score::MINUS_INFINITY,
        };
        score.to_string()
    }
}
