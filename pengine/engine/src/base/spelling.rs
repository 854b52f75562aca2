//! Suggestions for unknown names.

/// The name that is most similar to a word, if any is similar enough.
#[must_use]
pub fn nearest<'n>(word: &str, names: impl Iterator<Item = &'n str>) -> Option<&'n str> {
    let plain = |name: &str| name.to_ascii_lowercase().replace('_', "-");
    let wanted = plain(word);
    let most = match wanted.chars().count() {
        0..4 => return None,
        4..8 => 1,
        8..12 => 2,
        _ => 3,
    };
    let known = names.filter(|name| *name != word && name.len().abs_diff(word.len()) <= most);
    let rated = known.map(|name| (strsim::damerau_levenshtein(&wanted, &plain(name)), name));
    rated.filter(|(distance, _)| *distance <= most).min().map(|(_, name)| name)
}

/// Like [`nearest`], but also for a word of two or three letters. That suits the few names that one cluster has, such as those of its
/// nodes. Among all names of options, nearly every short word would be similar to one.
#[must_use]
pub fn nearest_of_few<'n>(word: &str, names: impl Iterator<Item = &'n str>) -> Option<&'n str> {
    match word.chars().count() {
        0..2 => None,
        2..4 => {
            let rate =
                |name: &'n str| (strsim::damerau_levenshtein(&word.to_ascii_lowercase(), &name.to_ascii_lowercase()), name);
            names.filter(|name| *name != word).map(rate).filter(|(distance, _)| *distance <= 1).min().map(|(_, name)| name)
        }
        _ => nearest(word, names),
    }
}

/// The end of a message with a suggestion, if there is one.
#[must_use]
pub fn suggestion(nearest: Option<&str>) -> String {
    nearest.map_or_else(String::new, |name| format!("; did you mean '{name}'?"))
}

/// Whether a value begins with a quotation mark of a word processor. Neither a shell nor the configuration language removes those.
#[must_use]
pub fn has_typographic_quotes(value: &str) -> bool {
    value.starts_with(['\u{201c}', '\u{201d}', '\u{201e}', '\u{2018}', '\u{2019}'])
}
