//! Puts commands into a configuration (LANG-8 to LANG-12).

mod containers;
mod existing;
mod ids;
mod options;
mod place;
mod references;
mod schema;

use rustc_hash::{FxHashMap, FxHashSet};

use super::command::CommandKind;
use super::dialect::Dialect;
use super::error::{ErrorKind, Failure, LanguageError, LineIndex, Problem};
use super::modgroup;
use super::read::{Command, Language, read_command};
use super::words::commands;
use crate::cib::edit::{OPTIONS_SET, is_resource};
use crate::cib::{EditableCib, ElementId, ElementRef, Tree};
use existing::Existing;
use ids::IdMaker;

pub(super) use existing::{elements, node_names};
pub(super) use ids::defines_id;
pub(super) use place::fill_in_targets;

/// What happens to the parts of a configuration that a text doesn't name, or names too (LANG-12).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LoadMode {
    /// The text adds to the configuration. It may change nodes and options, but no other element that exists.
    Add,
    /// Commands replace elements with the same id. Everything else stays.
    Update,
    /// As `Update`, but everything that the text doesn't name is removed, except single options.
    Push,
    /// Everything except the nodes is removed first.
    Replace,
}

/// What reading a text depends on, besides the text and the configuration.
#[derive(Clone, Copy)]
pub struct LoadOptions<'l> {
    /// What happens to the rest of the configuration.
    pub mode: LoadMode,
    /// Whether a set of options loses those that the text doesn't name. Otherwise the text adds to the set.
    pub replaces_options: bool,
    /// Whether a password may stay masked, because the result is only looked at.
    pub accepts_masks: bool,
    /// The version of the language; by default that of the configuration's schema.
    pub dialect: Option<Dialect>,
    /// Finds the provider of an installed OCF agent by its type. `None` means that no such agent is installed.
    pub provider: &'l dyn Fn(&str) -> Option<String>,
}

impl LoadOptions<'_> {
    /// Options for a machine without agents.
    #[must_use]
    pub fn new(mode: LoadMode) -> Self {
        Self { mode, replaces_options: false, accepts_masks: false, dialect: None, provider: &|_| None }
    }
}

impl std::fmt::Debug for LoadOptions<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("LoadOptions").field("mode", &self.mode).field("dialect", &self.dialect).finish_non_exhaustive()
    }
}

/// Reads a text into a configuration. Returns warnings.
///
/// # Errors
///
/// Everything that is wrong with the text. Then the configuration stays as it is.
pub fn load(cib: &mut EditableCib, text: &str, options: &LoadOptions<'_>) -> Result<Vec<LanguageError>, Vec<LanguageError>> {
    let dialect = options.dialect.unwrap_or_else(|| Dialect::of_schema(cib.schema()));
    let lines = LineIndex::new(text);
    let mut draft = Tree::default();
    let (mut found, mut errors, mut warnings) = (Vec::new(), Vec::new(), Vec::new());
    let mut comments: Vec<String> = Vec::new();
    let language = Language { dialect, provider: options.provider };
    let (group_changes, definitions): (Vec<_>, Vec<_>) = commands(text).into_iter().partition(modgroup::is_modgroup);
    for command in definitions {
        let start = command.span().start;
        if command.text.starts_with('#') {
            match comment(command.text.trim_end(), dialect) {
                Ok(comment) => comments.push(comment),
                Err(problem) => errors.push((Failure::new(problem, command.span()), start)),
            }
            continue;
        }
        let mut notes = Vec::new();
        match read_command(&command, &std::mem::take(&mut comments), &mut draft, language, &mut notes) {
            Ok(read) if command.was_typed() && add_to_earlier_set(&read, &found, &mut draft) => {}
            Ok(read) => found.push(read),
            Err(failure) => errors.push((failure, start)),
        }
        warnings.extend(notes.into_iter().map(|failure| (failure, start)));
    }
    if errors.is_empty() {
        // Commands are taken kind by kind, and in the order of the text within a kind.
        found.sort_by_key(|command| command.kind.rank());
        let mut loader = Loader::new(cib.clone(), &draft, options, dialect);
        loader.load(&found, &lines);
        errors = loader.errors;
        warnings.extend(loader.warnings);
        for command in &group_changes {
            if errors.is_empty()
                && let Err(failure) = modgroup::carry_out(&mut loader.cib, command)
            {
                errors.push((failure, command.span().start));
            }
        }
        if errors.is_empty() {
            *cib = loader.cib;
        }
    }
    let sorted = |failures: Vec<(Failure, usize)>| {
        let mut errors: Vec<LanguageError> = failures.into_iter().map(|(failure, start)| lines.error(failure, start)).collect();
        errors.sort_by_key(|error| (error.command_line, error.span.start));
        errors
    };
    if errors.is_empty() { Ok(sorted(warnings)) } else { Err(sorted(errors)) }
}

/// Commands that were typed one after the other may set options of the same set, and the later value wins (LANG-80). Returns whether
/// an earlier command has taken the options of this one.
fn add_to_earlier_set(command: &Command, earlier: &[Command], draft: &mut Tree) -> bool {
    let set = draft.get(command.element);
    let is_same =
        |known: &&Command| known.kind == command.kind && id_of(known.kind, draft.get(known.element)) == id_of(command.kind, set);
    let is_plain =
        matches!(set.name(), "cluster_property_set" | "meta_attributes") && set.children().all(|at| at.name() == "nvpair");
    let Some(first) = earlier.iter().find(is_same).filter(|_| is_plain).map(|known| known.element) else { return false };
    let pairs: Vec<(ElementId, Option<String>)> =
        set.children().map(|pair| (pair.element_id(), pair.attr("name").map(str::to_owned))).collect();
    for (pair, name) in pairs {
        let old = draft.get(first).children().find(|old| old.attr("name") == name.as_deref()).map(ElementRef::element_id);
        if let Some(old) = old {
            draft.remove(old);
        }
        draft.move_to(pair, first);
    }
    true
}

/// The text of an XML comment, which can't have two dashes side by side (LANG-2).
fn comment(text: &str, dialect: Dialect) -> Result<String, Problem> {
    if !text.contains("--") && !text.ends_with('-') {
        return Ok(text.to_owned());
    }
    if dialect == Dialect::Crmsh4 {
        return Err(Problem::DashesInComment);
    }
    let mut comment = String::new();
    for letter in text.chars() {
        if letter == '-' && comment.ends_with('-') {
            comment.push(' ');
        }
        comment.push(letter);
    }
    if comment.ends_with('-') {
        comment.push(' ');
    }
    Ok(comment)
}

/// Puts commands into a copy of the configuration.
struct Loader<'l> {
    cib: EditableCib,
    /// The tree with the elements of the commands.
    draft: &'l Tree,
    mode: LoadMode,
    replaces_options: bool,
    accepts_masks: bool,
    dialect: Dialect,
    ids: IdMaker,
    existing: Existing,
    /// The elements that commands made, each with the number of its command.
    made: Vec<(ElementId, usize)>,
    errors: Vec<(Failure, usize)>,
    warnings: Vec<(Failure, usize)>,
}

impl<'l> Loader<'l> {
    fn new(mut cib: EditableCib, draft: &'l Tree, options: &LoadOptions<'_>, dialect: Dialect) -> Self {
        let &LoadOptions { mode, replaces_options, accepts_masks, .. } = options;
        if mode == LoadMode::Replace {
            existing::clear(&mut cib);
        }
        let mut ids = IdMaker::new(dialect);
        if let Some(configuration) = cib.section("configuration") {
            ids.take(configuration);
        }
        let existing = Existing::of(&cib);
        Self {
            cib,
            draft,
            mode,
            replaces_options,
            accepts_masks,
            dialect,
            ids,
            existing,
            made: Vec::new(),
            errors: Vec::new(),
            warnings: Vec::new(),
        }
    }

    fn load(&mut self, commands: &[Command], lines: &LineIndex<'_>) {
        self.find_duplicates(commands, lines);
        if !self.errors.is_empty() {
            return;
        }
        if self.mode == LoadMode::Push {
            self.remove_unnamed(commands);
        }
        for (number, command) in commands.iter().enumerate() {
            if let Err(failure) = self.place(command, number) {
                self.errors.push((failure, command.span.start));
            }
        }
        // Errors that only follow from earlier ones would confuse.
        if self.errors.is_empty() {
            self.resolve_references(commands);
        }
        if self.errors.is_empty() {
            self.check_schema(commands);
        }
    }

    /// Each id may be given by one command only. Nodes have ids of their own (LANG-9).
    fn find_duplicates(&mut self, commands: &[Command], lines: &LineIndex<'_>) {
        let mut first: FxHashMap<(bool, String), usize> = FxHashMap::default();
        let mut in_order: Vec<&Command> = commands.iter().filter(|command| command.kind != CommandKind::Monitor).collect();
        in_order.sort_by_key(|command| command.span.start);
        for command in in_order {
            let element = self.draft.get(command.element);
            let is_node = command.kind == CommandKind::Node;
            let id = id_of(command.kind, element).to_owned();
            let at = command.span.start;
            let known = *first.entry((is_node, id.clone())).or_insert(at);
            if known != at {
                let problem = Problem::Duplicate { id, first_line: lines.line(known) };
                self.errors.push((Failure::new(problem, command.span.clone()), at));
            }
        }
    }

    /// The elements that commands made, each with its command. Members of groups and clones have commands of their own.
    fn made_elements<'c>(&self, commands: &'c [Command]) -> Vec<(ElementId, &'c Command)> {
        let mut found = Vec::new();
        for &(top, number) in &self.made {
            let Some(command) = commands.get(number) else { continue };
            let mut open = vec![top];
            while let Some(element) = open.pop() {
                found.push((element, command));
                let inside = self.get(element).children().filter(|child| !is_resource(child.name()));
                open.extend(inside.map(ElementRef::element_id));
            }
        }
        found
    }

    fn tree(&mut self) -> &mut Tree {
        self.cib.tree_mut()
    }

    fn get(&self, element: ElementId) -> ElementRef<'_> {
        self.cib.element(element)
    }

    fn fail(&mut self, command: &Command, problem: Problem, id: &str) {
        let failure = Failure::new(problem, command.place_of(id));
        let list = if failure.problem.kind() == ErrorKind::Warning { &mut self.warnings } else { &mut self.errors };
        list.push((failure, command.span.start));
    }
}

/// The id of a command's element. Nodes go by their name, and sets of options have a usual id.
pub(super) fn id_of(kind: CommandKind, element: ElementRef<'_>) -> &str {
    match kind {
        CommandKind::Node => element.attr("uname").unwrap_or_default(),
        CommandKind::FencingTopology => kind.word(),
        _ => element.id().or_else(|| usual_id(kind)).unwrap_or_default(),
    }
}

/// The id of a set of options that was given none (LANG-49).
pub(super) fn usual_id(kind: CommandKind) -> Option<&'static str> {
    match kind {
        CommandKind::Property => Some(OPTIONS_SET),
        CommandKind::ResourceDefaults => Some("rsc-options"),
        CommandKind::OperationDefaults => Some("op-options"),
        _ => None,
    }
}

/// The ids that commands name, nodes aside.
fn named_ids(commands: &[Command], draft: &Tree) -> FxHashSet<String> {
    commands.iter().map(|command| id_of(command.kind, draft.get(command.element)).to_owned()).collect()
}
