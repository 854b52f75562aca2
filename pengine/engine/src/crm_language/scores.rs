//! Scores in the language (LANG-14).

use std::borrow::Cow;

/// Translates a score with its colon to an attribute of an XML element: `score`, or `score-attribute` for the name of a node attribute.
pub(super) fn score_attribute(word: &str) -> (&'static str, Cow<'_, str>) {
    let text = word.strip_suffix(':').unwrap_or(word);
    let (sign, number) = text.split_at(usize::from(text.starts_with(['+', '-'])));
    match number {
        "inf" | "INF" | "infinity" | "INFINITY" => ("score", format!("{sign}INFINITY").into()),
        _ if !number.is_empty() && number.bytes().all(|byte| byte.is_ascii_digit()) => ("score", text.into()),
        _ if text.eq_ignore_ascii_case("mandatory") => ("score", "INFINITY".into()),
        _ if text.eq_ignore_ascii_case("advisory") => ("score", "0".into()),
        _ => ("score-attribute", text.into()),
    }
}

/// Writes a score without colon.
pub(super) fn short_score(score: &str) -> String {
    score.replace("INFINITY", "inf")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn scores_are_numbers_words_or_names_of_attributes() {
        let read = |word| {
            let (attribute, value) = score_attribute(word);
            format!("{attribute}={value}")
        };
        assert_eq!(
            ["inf:", "-INF:", "+infinity:", "-50:", "+7:"].map(read),
            ["INFINITY", "-INFINITY", "+INFINITY", "-50", "+7"].map(|value| format!("score={value}"))
        );
        assert_eq!(["mandatory:", "Advisory:"].map(read), ["score=INFINITY", "score=0"]);
        assert_eq!(["pingd:", "-:", "1x:"].map(read), ["score-attribute=pingd", "score-attribute=-", "score-attribute=1x"]);
        assert_eq!(short_score("-INFINITY"), "-inf");
    }
}
