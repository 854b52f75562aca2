//! Cuts a text into commands, and a command into words (LANG section 1).

use std::ops::Range;

use super::error::{Failure, Problem};
use super::prompts::Origin;
use super::script::Script;

/// What separates words. Text from web pages has non-breaking spaces.
pub(super) const BLANKS: [char; 3] = [' ', '\t', '\u{a0}'];

/// A word of a command, without its quotation marks.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Word {
    pub text: String,
    /// Where it is in the whole text.
    pub span: Range<usize>,
}

/// A command as it is written: one line, or several that are joined by backslashes (LANG-1).
#[derive(Debug, Default)]
pub(super) struct CommandText {
    pub text: String,
    /// Where each line begins: in `text`, and in the whole text.
    lines: Vec<(usize, usize)>,
    origin: Origin,
    /// The command before it has ended with a backslash and an empty line.
    pub follows_gap: bool,
}

/// Finds the commands of a text, also comments.
pub(super) fn commands(text: &str) -> Vec<CommandText> {
    let (mut commands, mut open, mut start) = (Vec::new(), None, 0);
    let (mut script, mut follows_gap) = (Script::default(), false);
    for line in text.split('\n') {
        let (content, origin) = match &open {
            Some(CommandText { origin, .. }) => (origin.bare_continuation(line.trim()), *origin),
            None => script.command(line.trim()),
        };
        let offset = start + line.trim_end().len() - content.len();
        start += line.len() + 1;
        let joined = content.trim_end_matches('\\');
        if !content.is_empty() {
            let command = open.get_or_insert_with(|| CommandText { origin, follows_gap, ..CommandText::default() });
            command.lines.push((command.text.len(), offset));
            command.text.push_str(joined);
        }
        follows_gap = content.is_empty() && (follows_gap || open.is_some());
        if joined.len() == content.len() {
            commands.extend(open.take());
        }
    }
    commands.extend(open);
    commands.retain(|command: &CommandText| !command.text.trim().is_empty());
    commands
}

impl CommandText {
    /// Whether it was typed into a shell or into crmsh, and is no line of a file.
    pub fn was_typed(&self) -> bool {
        self.origin != Origin::File
    }

    /// Where the command is in the whole text.
    pub fn span(&self) -> Range<usize> {
        self.place(0..self.text.trim_end().len())
    }

    /// Translates a part of the command to its place in the whole text.
    pub fn place(&self, part: Range<usize>) -> Range<usize> {
        let offset = |at: usize| {
            let line = self.lines.partition_point(|&(start, _)| start <= at).saturating_sub(1);
            self.lines.get(line).map_or(0, |&(start, offset)| offset + at - start)
        };
        let end = if part.is_empty() { offset(part.start) } else { offset(part.end - 1) + 1 };
        offset(part.start)..end
    }

    /// Splits the command at blanks and tabs. Quotation works as in a shell (LANG-4).
    pub fn words(&self) -> Result<Vec<Word>, Failure> {
        let mut words: Vec<Word> = Vec::new();
        // The word that is being read, with its start.
        let mut open: Option<(usize, String)> = None;
        let mut quote: Option<(char, usize)> = None;
        let mut letters = self.text.char_indices().peekable();
        while let Some((at, letter)) = letters.next() {
            if quote.is_none() && BLANKS.contains(&letter) {
                words.extend(open.take().map(|(start, text)| Word { text, span: self.place(start..at) }));
                continue;
            }
            if self.origin.interprets(letter, quote.map(|(mark, _)| mark), open.is_none()) {
                return Err(Failure::new(Problem::ShellSyntax { letter }, self.place(at..at + 1)));
            }
            let (_, word) = open.get_or_insert_with(|| (at, String::new()));
            match (quote, letter) {
                (None, '"' | '\'') => quote = Some((letter, at)),
                (Some((end, _)), _) if letter == end => quote = None,
                (None, '\\') => word.extend(letters.next().map(|(_, next)| next)),
                (Some(('"', _)), '\\') => {
                    word.push(letters.next_if(|(_, next)| matches!(next, '"' | '\\')).map_or('\\', |(_, next)| next))
                }
                _ => word.push(letter),
            }
        }
        if let Some((mark, at)) = quote {
            return Err(Failure::new(Problem::OpenQuote { mark }, self.place(at..self.text.len())));
        }
        words.extend(open.map(|(start, text)| Word { text, span: self.place(start..self.text.len()) }));
        Ok(words)
    }
}

/// Quotes a word of a command if that is necessary, so that it is read as the same word.
#[must_use]
pub fn quote_word(word: &str) -> String {
    let is_plain = |letter: char| !letter.is_whitespace() && !matches!(letter, '"' | '\'' | '\\');
    if !word.is_empty() && word.chars().all(is_plain) { word.to_owned() } else { quote(word) }
}

/// Puts a text between quotation marks. A backslash is only doubled where it would have a meaning.
pub(super) fn quote(text: &str) -> String {
    let mut quoted = String::from('"');
    let mut letters = text.chars().peekable();
    while let Some(letter) = letters.next() {
        if letter == '"' || letter == '\\' && matches!(letters.peek(), None | Some('"' | '\\')) {
            quoted.push('\\');
        }
        quoted.push(letter);
    }
    quoted.push('"');
    quoted
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn words(text: &str) -> Vec<Vec<String>> {
        let words = |command: &CommandText| command.words().unwrap().into_iter().map(|word| word.text).collect();
        commands(text).iter().map(words).collect()
    }

    #[test]
    fn backslashes_join_lines_directly() {
        assert_eq!(words("a \\\n  b\\\n c\\\\ \r\n\n  d\n\\"), [vec!["a", "bc"], vec!["d"]]);
    }

    #[test]
    fn quotes_and_backslashes_protect_blanks() {
        assert_eq!(words(r#"a="x y" 'b "c' d\ e "f\"\\\g" """#), [["a=x y", "b \"c", "d e", "f\"\\\\g", ""]]);
        for word in ["", "a b", "it's", "say \"hi\"", "one\\two", "ends\\", "two\\\\", "a\\\\b", "\\\"", "plain"] {
            assert_eq!(words(&format!("x {} y", quote_word(word))), [["x", word, "y"]]);
        }
    }

    #[test]
    fn commands_of_a_shell_are_read_as_crmsh_would_get_them() {
        assert_eq!(words("$ crm configure a \\\n> b='$x;' \\#c\nd \\\n> e;"), [["a", "b=$x;", "#c"], ["d", ">", "e;"]]);
        for rest in ["a; crm configure b", "a=$IP", "a=\"$IP\"", "a && b", "a # note"] {
            let problem = commands(&format!("crm configure {rest}"))[0].words().unwrap_err().problem;
            assert!(matches!(problem, Problem::ShellSyntax { .. }), "{rest}");
        }
    }

    #[test]
    fn words_know_their_places_in_joined_lines() {
        let text = "\n a bc\\\n  de f";
        let places: Vec<&str> = commands(text)[0].words().unwrap().iter().map(|word| &text[word.span.clone()]).collect();
        assert_eq!(places, ["a", "bc\\\n  de", "f"]);
        assert!(matches!(commands("a 'b")[0].words().unwrap_err().problem, Problem::OpenQuote { mark: '\'' }));
    }
}
