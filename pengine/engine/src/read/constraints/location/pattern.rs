//! `rsc-pattern`: POSIX extended regular expressions that may match anywhere in the text (PLACE-33).

use std::iter::Peekable;
use std::str::Chars;

use regex_lite::{Regex, RegexBuilder};

/// Compiles a POSIX extended regular expression, if it is valid.
pub fn compile(pattern: &str) -> Option<Regex> {
    RegexBuilder::new(&translate(pattern)?).dot_matches_new_line(true).build().ok()
}

/// Returns the match in `text` and its groups. Groups that aren't part of the match are empty.
pub fn submatches(expression: &Regex, text: &str) -> Option<Vec<String>> {
    let captures = expression.captures(text)?;
    Some(captures.iter().map(|group| group.map_or_else(String::new, |group| group.as_str().to_owned())).collect())
}

/// Translates a POSIX expression for [`regex_lite`]. Returns `None` for some expressions that only [`regex_lite`] accepts.
fn translate(pattern: &str) -> Option<String> {
    let mut translated = String::with_capacity(pattern.len() + 8);
    let mut rest = pattern.chars().peekable();
    let mut open = 0_usize;
    while let Some(next) = rest.next() {
        match next {
            '\\' => translate_escape(rest.next()?, &mut translated),
            '[' => translate_bracket(&mut rest, &mut translated)?,
            '(' if rest.peek() == Some(&'?') => return None,
            '(' => {
                open += 1;
                translated.push('(');
            }
            // A closing parenthesis without an opening one is an ordinary character.
            ')' if open == 0 => translated.push_str("\\)"),
            ')' => {
                open -= 1;
                translated.push(')');
            }
            // In POSIX, a second repetition repeats the first one. In `regex_lite`, a `?` would make it lazy.
            '*' | '+' | '?' => translate_repetition(next, &mut rest, &mut translated),
            other => translated.push(other),
        }
    }
    Some(translated)
}

fn translate_escape(escaped: char, translated: &mut String) {
    match escaped {
        // Both syntaxes have these extensions: word characters, spaces and word boundaries.
        'w' | 'W' | 's' | 'S' | 'b' | 'B' => translated.extend(['\\', escaped]),
        '<' => translated.push_str("\\b{start}"),
        '>' => translated.push_str("\\b{end}"),
        other => translated.push_str(&regex_lite::escape(other.encode_utf8(&mut [0; 4]))),
    }
}

/// Translates repetitions that follow each other: together they are as wide as the widest of them.
fn translate_repetition(first: char, rest: &mut Peekable<Chars<'_>>, translated: &mut String) {
    let mut repetition = first;
    while let Some(&next @ ('*' | '+' | '?')) = rest.peek() {
        if next != repetition {
            repetition = '*';
        }
        rest.next();
    }
    translated.push(repetition);
}

/// Translates a bracket expression. Inside it a backslash is an ordinary character, and so is a closing bracket at the start.
fn translate_bracket(rest: &mut Peekable<Chars<'_>>, translated: &mut String) -> Option<()> {
    translated.push('[');
    if rest.next_if_eq(&'^').is_some() {
        translated.push('^');
    }
    let mut first = true;
    loop {
        match rest.next()? {
            ']' if !first => break,
            '[' if rest.peek() == Some(&':') => translate_class(rest, translated)?,
            special @ ('[' | ']' | '\\' | '&' | '~' | '^') => translated.extend(['\\', special]),
            // A hyphen at the start or the end is an ordinary character. It is escaped because `--` is an operator in
            // `regex_lite`.
            '-' if first || rest.peek() == Some(&']') => translated.push_str("\\-"),
            other => translated.push(other),
        }
        first = false;
    }
    translated.push(']');
    Some(())
}

/// Copies a class such as `[:alpha:]`. Its opening bracket was already read.
fn translate_class(rest: &mut Peekable<Chars<'_>>, translated: &mut String) -> Option<()> {
    translated.push('[');
    loop {
        let next = rest.next()?;
        translated.push(next);
        if next == ']' {
            return Some(());
        }
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn matches(pattern: &str, text: &str) -> bool {
        compile(pattern).unwrap().is_match(text)
    }

    #[test]
    fn searches_without_anchors_and_in_exact_case() {
        assert!(matches("rsc3.*", "my-rsc3"));
        assert!(matches("^rsc[0-9]$", "rsc3"));
        assert!(!matches("^rsc[0-9]$", "rsc34"));
        assert!(!matches("RSC", "rsc"));
    }

    #[test]
    fn brackets_are_those_of_posix() {
        assert!(matches(r"^[\d]$", r"\"));
        assert!(!matches(r"^[\d]$", "7"));
        assert!(matches("^[]a]+$", "a]"));
        assert!(matches("^[^]]$", "a"));
        assert!(matches("^[[:digit:][]+$", "4["));
        assert!(matches("^[a&&b-]+$", "a&b-"));
        assert!(compile("[a").is_none());
    }

    #[test]
    fn escapes_are_those_of_posix() {
        assert!(matches(r"^\d$", "d"));
        assert!(matches(r"^a\.b$", "a.b"));
        assert!(matches("a)", "a)"));
        assert!(compile("a\\").is_none());
        assert!(compile("(?i)a").is_none());
        assert!(compile("(a").is_none());
        assert!(compile("*a").is_none());
    }

    #[test]
    fn groups_are_submatches() {
        let expression = compile("^web-([a-z]+)(-x)?([0-9]*?)$").unwrap();
        assert_eq!(submatches(&expression, "web-db42").unwrap(), ["web-db42", "db", "", "42"]);
        assert_eq!(submatches(&expression, "db"), None);
    }
}
