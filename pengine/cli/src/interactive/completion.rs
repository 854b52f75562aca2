//! Completion with Tab, in the shell itself and for the command lines `crm ...` and `pengine shell ...`.

use std::path::PathBuf;

use clap::Command;
use rustyline::completion::{Completer, Pair};
use rustyline::highlight::Highlighter;
use rustyline::hint::Hinter;
use rustyline::validate::Validator;
use rustyline::{Context, Helper};

use super::candidates::{Place, candidates};
use super::level::Level;
use super::step::{Step, command_words, translate};
use super::vocabulary::Own;
use super::words::split;

/// What the editor has to know about the session.
#[derive(Debug)]
pub(super) struct Assistant {
    pub program: Command,
    pub level: Level,
    pub place: Place,
}

impl Helper for Assistant {}
impl Highlighter for Assistant {}
impl Validator for Assistant {}

impl Hinter for Assistant {
    type Hint = String;
}

impl Completer for Assistant {
    type Candidate = Pair;

    fn complete(&self, line: &str, position: usize, _: &Context<'_>) -> rustyline::Result<(usize, Vec<Pair>)> {
        let typed = line.get(..position).unwrap_or(line);
        let start = typed.rfind([' ', '\t']).map_or(0, |at| at + 1);
        let (done, current) = typed.split_at(start);
        let Some(done) = split(done) else { return Ok((start, Vec::new())) };
        let found = next_words(&self.program, self.level, &done, current, &self.place);
        let pair = |word: String| {
            let is_open = word.ends_with(['=', ':', '/']) && !word.ends_with("inf:");
            let replacement = if is_open { word.clone() } else { format!("{word} ") };
            Pair { display: word, replacement }
        };
        Ok((start, found.into_iter().map(pair).collect()))
    }
}

/// The words that can come next in a command of the shell.
pub(super) fn next_words(program: &Command, level: Level, done: &[String], current: &str, place: &Place) -> Vec<String> {
    let mut found = match translate(program, level, done) {
        Ok(Step::Run(commands)) => match commands.into_iter().next_back() {
            None => command_words(program, level),
            Some(command) => arguments(command, current, place),
        },
        Ok(Step::Enter(below)) => command_words(program, below),
        Ok(Step::Help(words)) if words.is_empty() => command_words(program, level),
        Ok(Step::Own(own, _)) => {
            // These take the same arguments.
            let similar = match own {
                Own::ResourceStatus => ["resource", "start"],
                Own::Ready => ["node", "online"],
                Own::Providers => ["agent", "show"],
                _ => return Vec::new(),
            };
            arguments(similar.map(str::to_owned).to_vec(), current, place)
        }
        _ => Vec::new(),
    };
    found.retain(|word| word.starts_with(current));
    found
}

/// The words that can come next in a command of `pengine`.
fn arguments(command: Vec<String>, current: &str, place: &Place) -> Vec<String> {
    let mut words = vec!["pengine".to_owned()];
    let option = |name: &str, path: &Option<PathBuf>| {
        path.iter().flat_map(|path| [name.to_owned(), path.display().to_string()]).collect::<Vec<_>>()
    };
    words.extend(option("--socket", &place.socket));
    let mut rest = command.into_iter();
    let name = rest.next().unwrap_or_default();
    let is_configure = name == "configure";
    words.push(name);
    if is_configure {
        words.extend(option("--xml-file", &place.file));
    }
    words.extend(rest.chain([current.to_owned()]));
    candidates(&words)
}
