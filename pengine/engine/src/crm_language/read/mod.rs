//! Reads commands: each becomes an XML element that is not part of a configuration yet.

mod alert;
mod attribute_list;
mod bundle;
mod constraint;
mod container;
mod defaults;
mod fencing;
mod node;
mod operation;
mod reader;
mod resource;
mod resource_sets;
mod rights;
mod rule;
mod xml;

use std::ops::Range;

pub(super) use resource::has_usual_provider;

use super::command::CommandKind;
use super::dialect::Dialect;
use super::error::{Failure, Problem};
use super::prompts::SHELL_WORDS;
use super::words::{CommandText, Word};
use crate::cib::storable::check_element;
use crate::cib::{ElementId, Tree};
use attribute_list::KEYWORDS;
use reader::CommandReader;

/// What reading depends on, besides the text.
#[derive(Clone, Copy)]
pub(super) struct Language<'l> {
    pub dialect: Dialect,
    /// Finds the provider of an installed OCF agent.
    pub provider: &'l dyn Fn(&str) -> Option<String>,
}

/// A command that was read.
#[derive(Debug)]
pub(super) struct Command {
    pub kind: CommandKind,
    /// The element, with everything that the command says about it.
    pub element: ElementId,
    /// The resources that move into the element, or for `monitor` the resource that gets it.
    pub members: Vec<Word>,
    /// The words, to find the place of an error.
    pub words: Vec<Word>,
    pub span: Range<usize>,
}

impl Command {
    /// The place of an id in the command. After the id there may be a colon and a role or an action.
    pub fn place_of(&self, id: &str) -> Range<usize> {
        let is_it = |word: &&Word| {
            let text = word.text.trim_start_matches(['(', '[', '@']).trim_end_matches([')', ']']);
            text == id || text.split(':').next() == Some(id) || text.split_once('=').is_some_and(|(_, value)| value == id)
        };
        self.words.iter().skip(2).find(is_it).map_or_else(|| self.span.clone(), |word| word.span.clone())
    }
}

/// Reads a command into the tree `draft`. The comments before it become comments at the beginning of its element (LANG-2).
pub(super) fn read_command(
    text: &CommandText,
    comments: &[String],
    draft: &mut Tree,
    language: Language<'_>,
    warnings: &mut Vec<Failure>,
) -> Result<Command, Failure> {
    let span = text.span();
    if let Some(xml) = xml::source(text) {
        return xml::read(xml, text, comments, draft);
    }
    let words = text.words()?;
    let Some(first) = words.first() else {
        return Err(Failure::new(Problem::UnexpectedWord { word: String::new(), nearest: None }, span));
    };
    let Some(kind) = CommandKind::of_word(&first.text) else {
        let word = first.text.clone();
        let problem = if SHELL_WORDS.contains(&word.as_str()) {
            Problem::ShellCommand { word }
        } else if text.follows_gap {
            Problem::EmptyLineAfterBackslash { word }
        } else if KEYWORDS.iter().any(|keyword| keyword.eq_ignore_ascii_case(&word)) {
            Problem::MissingBackslash { word }
        } else {
            let nearest = super::nearest(&word, CommandKind::words().chain(["xml"]));
            Problem::UnknownCommand { word, nearest }
        };
        return Err(Failure::new(problem, first.span.clone()));
    };
    let mut reader = CommandReader::new(&words, draft, language, comments, warnings);
    let element = reader.command(kind)?;
    let members = reader.finish()?;
    check_element(draft.get(element))
        .map_err(|reason| Failure::new(Problem::Unstorable { reason: reason.to_string() }, span.clone()))?;
    Ok(Command { kind, element, members, words, span })
}
