//! Cuts a line into words, as the configuration language does (LANG-4).

/// Cuts a line at blanks and tabs. Quotation marks, apostrophes and backslashes protect them. Returns `None` if a quotation is open.
///
/// The command `xml` is followed by an element, whose quotation marks are its own. So the element stays one word.
pub(super) fn split(line: &str) -> Option<Vec<String>> {
    if let Some((name, element)) = line.trim().split_once([' ', '\t']).filter(|(name, _)| name.eq_ignore_ascii_case("xml")) {
        return Some(vec![name.to_owned(), element.trim().to_owned()]);
    }
    let (mut words, mut open, mut quote): (Vec<String>, Option<String>, Option<char>) = (Vec::new(), None, None);
    let mut letters = line.chars().peekable();
    while let Some(letter) = letters.next() {
        if quote.is_none() && letter.is_whitespace() {
            words.extend(open.take());
            continue;
        }
        let word = open.get_or_insert_default();
        match (quote, letter) {
            (None, '"' | '\'') => quote = Some(letter),
            (Some(end), _) if letter == end => quote = None,
            (None, '\\') => word.extend(letters.next()),
            (Some('"'), '\\') => word.push(letters.next_if(|next| matches!(next, '"' | '\\')).unwrap_or('\\')),
            _ => word.push(letter),
        }
    }
    words.extend(open);
    quote.is_none().then_some(words)
}

/// Adds the next line to a command. Returns whether the command goes on after that: its line ends in a backslash (LANG-1).
pub(super) fn join(command: &mut String, line: &str) -> bool {
    let line = line.trim();
    let text = line.trim_end_matches('\\');
    command.push_str(text);
    text.len() < line.len()
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn quotation_protects_blanks() {
        assert_eq!(split(r#" a  b="x y" 'c "d' e\ f "" "#).unwrap(), ["a", "b=x y", "c \"d", "e f", ""]);
        assert_eq!(split("location l web rule #uname eq bob").unwrap().len(), 7);
        assert_eq!(split("xml <tag id=\"a b\"/>").unwrap(), ["xml", "<tag id=\"a b\"/>"]);
        assert_eq!(split("a 'b"), None);
    }

    #[test]
    fn a_backslash_continues_a_command() {
        let mut command = String::new();
        assert!(join(&mut command, "primitive web apache \\"));
        assert!(!join(&mut command, "\tmeta priority=1\r"));
        assert_eq!(command, "primitive web apache meta priority=1");
    }
}
