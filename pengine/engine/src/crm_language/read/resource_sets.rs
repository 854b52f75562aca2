//! The resources of constraints: pairs, and sets with brackets (LANG-41, LANG-46 to LANG-48).

use std::ops::Range;

use super::operation::ROLES;
use super::reader::{CommandReader, Parsed, choose, no_such};
use crate::cib::ElementId;
use crate::crm_language::error::{Choice, Failure, Problem};
use crate::crm_language::words::Word;

const ACTIONS: [&str; 4] = ["start", "stop", "promote", "demote"];
const SET_ATTRIBUTES: [&str; 2] = ["sequential", "require-all"];
const BOOLEANS: [&str; 6] = ["true", "yes", "on", "false", "no", "off"];

/// What may stand behind a resource and a colon.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Qualifier {
    Role,
    Action,
}

/// A resource with its role, its action, or the number of its instance.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Member {
    pub id: String,
    pub qualifier: Option<String>,
    pub start: usize,
}

/// Resources that a constraint treats alike.
#[derive(Debug, Clone, Default)]
pub(super) struct ResourceSet {
    is_parallel: bool,
    is_any: bool,
    members: Vec<Member>,
}

/// The resources of a constraint.
#[derive(Debug, Default)]
pub(super) struct ResourceSets {
    sets: Vec<ResourceSet>,
    /// Something says that these are sets, even if there are only two resources.
    are_explicit: bool,
    /// The word `_rsc_set_` says it.
    has_mark: bool,
}

impl ResourceSets {
    /// The resources, if they need no sets: there are exactly `count`, without anything else.
    pub fn plain(&self, count: usize) -> Option<Vec<&Member>> {
        let members: Vec<&Member> = self.sets.iter().flat_map(|set| &set.members).collect();
        (!self.are_explicit && members.len() == count).then_some(members)
    }

    /// Whether there are too few resources. Only with a mark a set needs as many as the constraint has attributes for.
    pub fn lacks_members(&self, count: usize) -> bool {
        let members: usize = self.sets.iter().map(|set| set.members.len()).sum();
        members == 0 || self.has_mark && members < count
    }
}

/// A part of a word: brackets may touch the resources in them.
enum Token<'w> {
    Open(char),
    Close(char),
    Text(&'w str),
}

fn tokens(word: &str) -> Vec<(Token<'_>, Range<usize>)> {
    let mut found = Vec::new();
    let is_open = |letter| matches!(letter, '(' | '[');
    let is_close = |letter| matches!(letter, ')' | ']');
    let start = word.len() - word.trim_start_matches(is_open).len();
    let end = word.trim_end_matches(is_close).len().max(start);
    found.extend(word[..start].char_indices().map(|(at, letter)| (Token::Open(letter), at..at + 1)));
    if start < end {
        found.push((Token::Text(&word[start..end]), start..end));
    }
    found.extend(word[end..].char_indices().map(|(at, letter)| (Token::Close(letter), end + at..end + at + 1)));
    found
}

impl CommandReader<'_> {
    /// Reads resources until `end`, or to the end of the command.
    pub fn resource_sets(&mut self, qualifier: Qualifier, end: Option<&str>) -> Parsed<ResourceSets> {
        let mut sets = ResourceSets::default();
        let mut open: Option<(char, Range<usize>)> = None;
        // Whether the next resource begins a new set.
        let mut is_new = true;
        while let Some(word) = self.next_if(|word| Some(word) != end) {
            if word.text == "_rsc_set_" {
                (sets.are_explicit, sets.has_mark) = (true, true);
                continue;
            }
            for (token, part) in tokens(&word.text) {
                let place = word.span.start + part.start..word.span.start + part.end;
                match token {
                    Token::Open(_) if open.is_some() => return Err(Failure::new(Problem::NestedSet, place)),
                    Token::Open(bracket) => {
                        open = Some((bracket, place));
                        sets.are_explicit = true;
                        sets.sets.push(ResourceSet { is_parallel: true, is_any: bracket == '[', members: Vec::new() });
                        is_new = false;
                    }
                    Token::Close(close) => {
                        let Some((bracket, _)) = open.take() else {
                            return Err(Failure::new(Problem::StrayBracket { close }, place));
                        };
                        if (bracket, close) != ('(', ')') && (bracket, close) != ('[', ']') {
                            return Err(Failure::new(Problem::WrongBracket { open: bracket, close }, place));
                        }
                        if sets.sets.last().is_none_or(|set| set.members.is_empty()) {
                            return Err(Failure::new(Problem::EmptySet, place));
                        }
                        is_new = true;
                    }
                    Token::Text(text) if text.contains('=') => {
                        sets.are_explicit = true;
                        set_attribute(sets.sets.last_mut(), word, text)?;
                    }
                    Token::Text(text) => {
                        let member = self.member(qualifier, word, text)?;
                        add(&mut sets.sets, member, std::mem::take(&mut is_new));
                    }
                }
            }
        }
        match open {
            Some((bracket, place)) => Err(Failure::new(Problem::OpenBracket(bracket), place)),
            None => Ok(sets),
        }
    }

    fn member(&self, qualifier: Qualifier, word: &Word, text: &str) -> Parsed<Member> {
        let (id, given) = text.split_once(':').map_or((text, None), |(id, given)| (id, Some(given)));
        let (choice, known): (_, &[&str]) = match qualifier {
            Qualifier::Role => (Choice::Role, &ROLES),
            Qualifier::Action => (Choice::Action, &ACTIONS),
        };
        let qualifier = match given {
            Some(number) if !number.is_empty() && number.bytes().all(|byte| byte.is_ascii_digit()) => Some(number.to_owned()),
            Some(given) => {
                let known = choose(known, given).ok_or_else(|| no_such(choice, word, given, known))?;
                Some(self.language.dialect.role(known).to_owned())
            }
            None => None,
        };
        Ok(Member { id: id.to_owned(), qualifier, start: word.span.start })
    }

    /// Adds sets to a constraint. `attribute` has their role or action.
    pub fn add_sets(&mut self, constraint: ElementId, sets: &ResourceSets, attribute: &str) {
        for set in &sets.sets {
            let element = self.tree.add_child(constraint, "resource_set");
            if let Some(first) = set.members.first() {
                self.tree.set_position(element, first.start);
                if let Some(qualifier) = &first.qualifier {
                    self.tree.set(element, attribute, qualifier);
                }
            }
            if set.is_parallel {
                self.tree.set(element, "sequential", "false");
            }
            if set.is_any {
                self.tree.set(element, "require-all", "false");
            }
            for member in &set.members {
                let reference = self.tree.add_child_with(element, "resource_ref", &[("id", &member.id)]);
                self.tree.set_position(reference, member.start);
            }
        }
    }
}

/// Adds a resource to the last set. Another role or action begins a new set, with the same attributes.
fn add(sets: &mut Vec<ResourceSet>, member: Member, is_new: bool) {
    let last = sets.last().filter(|_| !is_new);
    let has_other_qualifier = last.and_then(|set| set.members.first()).is_some_and(|first| first.qualifier != member.qualifier);
    let next = match last {
        Some(set) if has_other_qualifier => Some(ResourceSet { members: Vec::new(), ..set.clone() }),
        Some(_) => None,
        None => Some(ResourceSet::default()),
    };
    sets.extend(next);
    if let Some(set) = sets.last_mut() {
        set.members.push(member);
    }
}

/// `sequential=` and `require-all=` say the opposite of what the brackets say (LANG-47).
fn set_attribute(set: Option<&mut ResourceSet>, word: &Word, text: &str) -> Parsed<()> {
    let (name, value) = text.split_once('=').unwrap_or_default();
    let name = choose(&SET_ATTRIBUTES, name).ok_or_else(|| no_such(Choice::SetAttribute, word, text, &SET_ATTRIBUTES))?;
    let value = boolean(value).ok_or_else(|| no_such(Choice::Boolean, word, value, &BOOLEANS))?;
    if let Some(set) = set {
        match name {
            "sequential" => set.is_parallel = !value,
            _ => set.is_any = !value,
        }
    }
    Ok(())
}

/// Reads a truth value.
pub(super) fn boolean(text: &str) -> Option<bool> {
    choose(&BOOLEANS, text).map(|known| BOOLEANS.iter().take(3).any(|yes| *yes == known))
}
