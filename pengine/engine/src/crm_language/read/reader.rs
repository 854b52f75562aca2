//! Goes through the words of a command.

use std::ops::Range;

use super::Language;
use crate::cib::edit::is_id;
use crate::cib::{ElementId, Tree};
use crate::crm_language::command::CommandKind;
use crate::crm_language::error::{Choice, Expected, Failure, Problem};
use crate::crm_language::scores::score_attribute;
use crate::crm_language::words::Word;

/// The words of a command, and the tree that gets its element. Other files of this folder add methods for each part of a command.
pub(super) struct CommandReader<'c> {
    words: &'c [Word],
    at: usize,
    pub tree: &'c mut Tree,
    pub language: Language<'c>,
    comments: &'c [String],
    warnings: &'c mut Vec<Failure>,
    /// The resources that move into the element.
    pub members: Vec<Word>,
}

pub(super) type Parsed<T> = Result<T, Failure>;

impl<'c> CommandReader<'c> {
    pub fn new(
        words: &'c [Word],
        tree: &'c mut Tree,
        language: Language<'c>,
        comments: &'c [String],
        warnings: &'c mut Vec<Failure>,
    ) -> Self {
        Self { words, at: 1, tree, language, comments, warnings, members: Vec::new() }
    }

    /// Reads the words behind the name of the command.
    pub fn command(&mut self, kind: CommandKind) -> Parsed<ElementId> {
        let element = self.tree.add_root(kind.element());
        let start = self.words.first().map_or(0, |word| word.span.start);
        self.tree.set_position(element, start);
        for comment in self.comments {
            self.tree.add_comment(element, comment);
        }
        match kind {
            CommandKind::Node => self.node(element),
            CommandKind::Template | CommandKind::Primitive => self.primitive(element),
            CommandKind::Bundle => self.bundle(element),
            CommandKind::Group => self.group(element),
            CommandKind::Master | CommandKind::Clone => self.clone(element),
            CommandKind::Monitor => self.monitor(element),
            CommandKind::Tag => self.tag(element),
            CommandKind::Location => self.location(element),
            CommandKind::Colocation => self.colocation(element),
            CommandKind::Order => self.order(element),
            CommandKind::Ticket => self.ticket(element),
            CommandKind::FencingTopology => self.fencing_topology(element),
            CommandKind::Property | CommandKind::ResourceDefaults | CommandKind::OperationDefaults => self.defaults(element),
            CommandKind::Role => self.role(element),
            CommandKind::Target | CommandKind::AclGroup => self.roles_of_user(element),
            CommandKind::User => Err(self.failure_at_start(Problem::OldUser)),
            CommandKind::Alert => self.alert(element),
        }?;
        Ok(element)
    }

    /// Makes sure that no word is left over. Returns the members.
    pub fn finish(self) -> Parsed<Vec<Word>> {
        match self.peek() {
            Some(word) => Err(unexpected(word)),
            None => Ok(self.members),
        }
    }

    pub fn peek(&self) -> Option<&'c Word> {
        self.words.get(self.at)
    }

    /// The next word, if it fulfils a condition. The reader stays before it.
    pub fn peek_if(&self, is_it: impl FnOnce(&str) -> bool) -> Option<&'c Word> {
        self.peek().filter(|word| is_it(&word.text))
    }

    pub fn next_if(&mut self, is_it: impl FnOnce(&str) -> bool) -> Option<&'c Word> {
        let word = self.peek_if(is_it)?;
        self.at += 1;
        Some(word)
    }

    /// The next word. If there is none, `expected` is missing.
    pub fn next(&mut self, expected: Expected) -> Parsed<&'c Word> {
        self.next_if(|_| true).ok_or_else(|| self.missing(expected))
    }

    /// Skips a keyword, in any case of letters (LANG-7).
    pub fn next_keyword(&mut self, keyword: &str) -> Option<&'c Word> {
        self.next_if(|word| word.eq_ignore_ascii_case(keyword))
    }

    /// The rest of the next word, if it begins with a prefix.
    pub fn next_after(&mut self, prefix: &str) -> Option<&'c str> {
        let word = self.next_if(|word| word.starts_with(prefix))?;
        word.text.get(prefix.len()..)
    }

    /// Removes the last word of the command, if it begins with a prefix, and returns the rest of it.
    pub fn take_last(&mut self, prefix: &str) -> Option<&'c Word> {
        let (last, others) = self.words.split_last()?;
        if self.at < self.words.len() && last.text.starts_with(prefix) {
            self.words = others;
            return Some(last);
        }
        None
    }

    /// The words that are left. The reader stays before them.
    pub fn upcoming(&self) -> &'c [Word] {
        self.words.get(self.at..).unwrap_or_default()
    }

    /// Reads all words that are left.
    pub fn rest(&mut self) -> &'c [Word] {
        let rest = self.upcoming();
        self.at = self.words.len();
        rest
    }

    /// Reads the id of the command's element (LANG-13).
    pub fn id(&mut self, element: ElementId) -> Parsed<&'c str> {
        let word = self.next(Expected::Id)?;
        self.check_id(&word.text, word.span.clone())?;
        self.tree.set(element, "id", &word.text);
        Ok(&word.text)
    }

    pub fn check_id(&self, id: &str, span: Range<usize>) -> Parsed<()> {
        if is_id(id) { Ok(()) } else { Err(Failure::new(Problem::InvalidId { id: id.to_owned() }, span)) }
    }

    /// Reads `description=TEXT` directly behind the head of a command (LANG-23).
    pub fn description(&mut self, element: ElementId) {
        if let Some(text) = self.next_after("description=") {
            self.tree.set(element, "description", text);
        }
    }

    /// Adds an element that a word stands for.
    pub fn add(&mut self, parent: ElementId, name: &str, word: &Word) -> ElementId {
        let element = self.tree.add_child(parent, name);
        self.tree.set_position(element, word.span.start);
        element
    }

    pub fn warn(&mut self, problem: Problem, word: &Word) {
        self.warnings.push(Failure::new(problem, word.span.clone()));
    }

    /// A failure behind the last word that was read.
    pub fn missing(&self, expected: Expected) -> Failure {
        let last = self.at.min(self.words.len()).checked_sub(1).and_then(|at| self.words.get(at));
        Failure::new(Problem::Missing(expected), last.map_or(0..0, |word| word.span.end..word.span.end))
    }

    /// The failure if a score or a kind is missing: often only its colon is.
    pub fn missing_score(&self, expected: Expected, kinds: &[&str]) -> Failure {
        let is_meant =
            |word: &str| score_attribute(word).0 == "score" || kinds.iter().any(|kind| kind.eq_ignore_ascii_case(word));
        match self.peek_if(is_meant) {
            Some(word) => Failure::new(Problem::MissingColon { word: word.text.clone() }, word.span.clone()),
            None => self.missing(expected),
        }
    }

    pub fn failure_at_start(&self, problem: Problem) -> Failure {
        Failure::new(problem, self.words.first().map_or(0..0, |word| word.span.clone()))
    }
}

/// The failure for a word that has no place in the command.
pub(super) fn unexpected(word: &Word) -> Failure {
    let text = &word.text;
    let problem = if text == "=" || text.starts_with('=') {
        Problem::BlankBesideEquals { word: text.clone() }
    } else {
        let nearest = crate::crm_language::nearest(text, super::attribute_list::KEYWORDS.iter().copied());
        Problem::UnexpectedWord { word: text.clone(), nearest }
    };
    Failure::new(problem, word.span.clone())
}

/// The failure for a word that must be one of a few.
pub(super) fn no_such(choice: Choice, word: &Word, text: &str, known: &[&'static str]) -> Failure {
    Failure::new(Problem::NoSuchChoice { choice, word: text.to_owned(), known: known.to_vec() }, word.span.clone())
}

/// Finds a word among the known ones, in any case of letters.
pub(super) fn choose(known: &[&'static str], text: &str) -> Option<&'static str> {
    known.iter().find(|known| known.eq_ignore_ascii_case(text)).copied()
}
