//! Cuts a scenario into lines and words, and takes the words one by one.

use std::collections::VecDeque;

use super::super::objection::{Mistake, Objection, hint};
use super::super::step::Word;

impl<'t> Word<'t> {
    /// A slice of this word's text, as a word.
    pub(super) fn part(self, text: &'t str) -> Self {
        Self { text, start: self.start + (text.as_ptr().addr() - self.text.as_ptr().addr()) }
    }

    pub(in super::super) fn is_not(self, what: &'static str, example: &'static str) -> Objection {
        Mistake::Value { text: self.text.to_owned(), what, example }.at(self.span())
    }
}

/// The lines that are no comments. One that ends in a backslash includes the next, as in the configuration language.
/// A backslash in a comment doesn't, because that would hide the next line.
pub(super) fn lines(text: &str) -> Vec<Word<'_>> {
    let whole = Word { text, start: 0 };
    let (mut lines, mut open) = (Vec::new(), None);
    for line in text.split('\n').map(|line| whole.part(line.trim())) {
        if open.is_none() && (line.text.is_empty() || line.text.starts_with('#')) {
            continue;
        }
        let start = open.take().unwrap_or(line.start);
        if line.text.ends_with('\\') && !line.text.split_whitespace().any(|word| word == "#") {
            open = Some(start);
        } else {
            lines.push(whole.part(text[start..line.span().end].trim_end()));
        }
    }
    lines.extend(open.map(|start| whole.part(text[start..].trim_end())));
    lines
}

/// The words of a line that are not read yet.
pub(super) struct Words<'t> {
    line: Word<'t>,
    rest: VecDeque<Word<'t>>,
    /// The words that the next one could have been.
    tried: Vec<&'static str>,
    /// How the command is written.
    form: &'static str,
}

impl<'t> Words<'t> {
    /// A lone `#` begins a comment. A word such as `#health-disk` doesn't.
    pub fn of(line: Word<'t>) -> Self {
        let words = line.text.split_whitespace().take_while(|word| *word != "#").filter(|word| *word != "\\");
        Self { line, rest: words.map(|word| line.part(word)).collect(), tried: Vec::new(), form: "" }
    }

    /// The same words as the rest of a command that is written as `form`.
    pub fn after_command(self, form: &'static str) -> Self {
        Self { form, ..self }
    }

    pub fn peek(&self, ahead: usize) -> Option<&'t str> {
        self.rest.get(ahead).map(|word| word.text)
    }

    pub fn is_over(&self) -> bool {
        self.rest.is_empty()
    }

    /// Takes the next word if it is one of these.
    pub fn take(&mut self, known: &[&'static str]) -> bool {
        self.take_as(known, |_| Some(())).is_some()
    }

    /// Takes the next word if it is in a table, and returns its meaning.
    pub fn choose<T: Clone>(&mut self, table: &[(&'static str, T)]) -> Option<T> {
        let known: Vec<&'static str> = table.iter().map(|(word, _)| *word).collect();
        self.take_as(&known, |index| table.get(index).map(|(_, meaning)| meaning.clone()))
    }

    fn take_as<T>(&mut self, known: &[&'static str], meaning: impl Fn(usize) -> Option<T>) -> Option<T> {
        let found = self.peek(0).and_then(|next| known.iter().position(|word| *word == next)).and_then(meaning);
        match found {
            Some(_) => drop(self.advance()),
            None => self.tried.extend(known),
        }
        found
    }

    /// Takes a word that says how the line goes on. Messages then show `form`.
    pub fn command(&mut self, known: &[&'static str], form: &'static str) -> bool {
        let is_meant = self.take(known);
        if is_meant {
            self.form = form;
        }
        is_meant
    }

    /// Takes a word that only says what kind of name follows. The last word of a line is the name itself.
    pub fn skip(&mut self, known: &[&'static str]) {
        if self.peek(1).is_some() {
            self.take(known);
        }
    }

    fn advance(&mut self) -> Option<Word<'t>> {
        self.tried.clear();
        self.rest.pop_front()
    }

    pub fn name(&mut self, what: &'static str) -> Result<Word<'t>, Objection> {
        self.advance().ok_or_else(|| self.missing(what))
    }

    /// The name after one of these words, if that word comes next.
    pub fn name_after(&mut self, known: &[&'static str], what: &'static str) -> Result<Option<Word<'t>>, Objection> {
        self.take(known).then(|| self.name(what)).transpose()
    }

    /// All other words, at least one. Commas and `and` may separate them.
    pub fn names(&mut self, what: &'static str) -> Result<Vec<Word<'t>>, Objection> {
        let parts = self.rest.drain(..).flat_map(|word| word.text.split(',').map(move |part| word.part(part)));
        let names: Vec<Word<'t>> = parts.filter(|word| !matches!(word.text, "" | "and")).collect();
        if names.is_empty() { Err(self.missing(what)) } else { Ok(names) }
    }

    /// All other words as one, without quotation marks around it.
    pub fn rest(&mut self, what: &'static str) -> Result<Word<'t>, Objection> {
        let end = self.rest.back().map_or(0, |last| last.span().end);
        let rest = self.until(end, what)?;
        Ok(rest.part(unquoted(rest.text)))
    }

    /// The rest of the line as it is written, for the reader of another language.
    pub fn rest_of_line(&mut self, what: &'static str) -> Result<Word<'t>, Objection> {
        self.until(self.line.span().end, what)
    }

    fn until(&mut self, end: usize, what: &'static str) -> Result<Word<'t>, Objection> {
        let first = self.name(what)?;
        self.rest.clear();
        Ok(self.line.part(&self.line.text[first.start - self.line.start..end - self.line.start]))
    }

    /// Takes the end of the line from a word on, and returns what follows that word.
    pub fn take_end(&mut self, word: &str) -> Option<Word<'t>> {
        let at = self.rest.iter().rposition(|known| known.text == word).filter(|&at| at > 0 && at + 1 < self.rest.len())?;
        let end = self.rest.split_off(at);
        let span = end.get(1)?.start - self.line.start..end.back()?.span().end - self.line.start;
        Some(self.line.part(&self.line.text[span]))
    }

    pub fn end(&self) -> Result<(), Objection> {
        if self.is_over() { Ok(()) } else { Err(self.wrong("")) }
    }

    /// The mistake that the next word is none of those that were tried, or that there is no word.
    pub fn wrong(&self, what: &'static str) -> Objection {
        let Some(next) = self.rest.front() else { return self.missing(what) };
        let (word, tried) = (next.text.to_owned(), self.tried.iter().copied());
        let mistake = if next.start == self.line.start && self.form.is_empty() {
            let usual = "; a line begins with a word such as expect, fail, join, standby, configure or wait";
            Mistake::UnknownCommand { hint: hint(&word, tried, || usual.to_owned()), word }
        } else {
            Mistake::Unexpected { hint: hint(&word, tried, || format!("; write '{}'", self.form)), word }
        };
        mistake.at(next.span())
    }

    fn missing(&self, what: &'static str) -> Objection {
        Mistake::Missing { what, form: self.form }.at(self.line.span())
    }
}

pub(super) fn unquoted(text: &str) -> &str {
    ['"', '\''].into_iter().find_map(|mark| text.strip_prefix(mark)?.strip_suffix(mark)).unwrap_or(text)
}
