//! `authkeys`: the old key. Notes never show it.

use super::super::draft::Draft;
use super::super::input::{InputFile, Word, lines};
use super::super::notes::Advice;

/// Whether a line is one of `authkeys`: `auth N`, or `N METHOD [SECRET]`.
pub(crate) fn is_authkeys_line(words: &[Word<'_>]) -> bool {
    let is_number = |word: &Word<'_>| word.text.parse::<u32>().is_ok();
    match words {
        [auth, number] if auth.text == "auth" => is_number(number),
        [number, method, ..] => is_number(number) && matches!(method.text, "crc" | "md5" | "sha1"),
        _ => false,
    }
}

/// Notes that corosync gets a new key (OLD-10).
pub(crate) fn note_authkeys(file: InputFile<'_>, draft: &mut Draft<'_>) {
    let lines = lines(file.text);
    let line = lines.iter().flatten().next().map_or(1, |word| word.line);
    draft.note(file.name, line, Advice::NewKey);
}
