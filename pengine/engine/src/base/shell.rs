//! Commands that people can paste into a shell.

use std::borrow::Cow;

/// A word as a shell reads it back.
#[must_use]
pub fn shell_word(word: &str) -> Cow<'_, str> {
    let is_plain = |letter: char| letter.is_alphanumeric() || "_-./:=@%+,".contains(letter);
    if !word.is_empty() && word.chars().all(is_plain) { word.into() } else { format!("'{}'", word.replace('\'', r"'\''")).into() }
}

/// A call of the program `pengine` with these arguments.
#[must_use]
pub fn pengine_command(arguments: &[&str]) -> String {
    arguments.iter().fold("pengine".to_owned(), |command, word| format!("{command} {}", shell_word(word)))
}
