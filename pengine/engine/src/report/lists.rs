//! Lists and numbers in sentences.

/// So many names are written out. The others are counted.
const NAMED: usize = 3;

/// Such as "a, b and c".
#[must_use]
pub fn joined(parts: &[impl AsRef<str>]) -> String {
    let parts: Vec<&str> = parts.iter().map(AsRef::as_ref).collect();
    match parts.split_last() {
        Some((last, others)) if !others.is_empty() => format!("{} and {last}", others.join(", ")),
        _ => parts.concat(),
    }
}

/// The same for a list that can be long, such as "a, b, c and 7 more".
#[must_use]
pub fn listed(names: &[&str]) -> String {
    match names.split_at_checked(NAMED) {
        Some((named, others)) if others.len() > 1 => format!("{} and {} more", named.join(", "), others.len()),
        _ => joined(names),
    }
}

/// Such as "1 step" or "2 steps".
#[must_use]
pub fn counted(number: usize, noun: &str) -> String {
    format!("{number} {noun}{}", if number == 1 { "" } else { "s" })
}

/// Names with the form of a verb that fits their number, such as "a and b are down".
#[must_use]
pub fn with_verb(names: &[&str], singular: &str, plural: &str) -> String {
    format!("{} {}", listed(names), if names.len() == 1 { singular } else { plural })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_list_counts_its_end() {
        let names = ["a", "b", "c", "d", "e"];
        assert_eq!([1, 2, 4, 5].map(|count| listed(&names[..count])), ["a", "a and b", "a, b, c and d", "a, b, c and 2 more"]);
    }
}
