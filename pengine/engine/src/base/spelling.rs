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

/// The end of a message with a suggestion, if there is one.
#[must_use]
pub fn suggestion(nearest: Option<&str>) -> String {
    nearest.map_or_else(String::new, |name| format!("; did you mean '{name}'?"))
}
