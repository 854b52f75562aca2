//! The lines and words of old configuration files.

/// A file to convert.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct InputFile<'a> {
    /// The name of the file, for notes. It also helps to recognise the file.
    pub name: &'a str,
    /// The content of the file.
    pub text: &'a str,
}

/// A word and the number of its line.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Word<'t> {
    pub(super) text: &'t str,
    pub(super) line: u32,
}

/// Splits a text into lines of words. `#` begins a comment, and a backslash at the end continues the line (OLD-1). Blanks behind the
/// backslash don't matter, because nobody can see them. A comment that ends in a backslash doesn't take the next line with it.
pub(super) fn lines(text: &str) -> Vec<Vec<Word<'_>>> {
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    let mut lines = Vec::new();
    let mut current: Vec<Word<'_>> = Vec::new();
    for (number, raw) in (1..).zip(text.lines()) {
        let raw = raw.trim();
        let continued = raw.strip_suffix('\\');
        let words = continued.unwrap_or(raw).split_whitespace().take_while(|word| !word.starts_with('#'));
        current.extend(words.map(|text| Word { text, line: number }));
        if continued.is_none() && !current.is_empty() {
            lines.push(std::mem::take(&mut current));
        }
    }
    if !current.is_empty() {
        lines.push(current);
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    fn texts(text: &str) -> Vec<Vec<&str>> {
        lines(text).iter().map(|line| line.iter().map(|word| word.text).collect()).collect()
    }

    #[test]
    fn lines_go_on_behind_a_backslash_and_end_at_a_comment() {
        let text = "# a \\\r\nn1 a\\ \r\n\tb \\\r\n# c \\\r\n d # e\r\n\r\nn2 f\\";
        assert_eq!(texts(text), [vec!["n1", "a", "b", "d"], vec!["n2", "f"]]);
        assert_eq!(lines(text)[0][3].line, 5);
    }
}
