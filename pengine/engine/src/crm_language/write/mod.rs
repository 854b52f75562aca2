//! Writes a configuration as text (LANG section 7).

mod constraint;
mod element;
mod fencing;
mod lists;
mod same;
mod xml;

use rustc_hash::FxHashSet;

use super::command::CommandKind;
use super::dialect::Dialect;
use super::load::{elements, id_of};
use super::words::quote_word;
use crate::agent::SecretNames;
use crate::cib::{EditableCib, ElementId, ElementRef};

/// How a configuration is written.
#[derive(Debug, Clone, Default)]
pub struct WriteOptions<'w> {
    /// Only elements with these ids, or all of them.
    pub ids: Option<&'w [String]>,
    /// Writes stars in place of passwords. The text can't be loaded again then.
    pub hides_passwords: bool,
    /// The version of the language; by default that of the configuration's schema.
    pub dialect: Option<Dialect>,
}

/// Writes a configuration as text. Read again, the text gives the same configuration, except for the order of its elements and for ids
/// of inner elements that nothing refers to.
#[must_use]
pub fn write(cib: &EditableCib, options: &WriteOptions<'_>) -> String {
    let secrets = options.hides_passwords.then(|| SecretNames::default().with_history(cib.root()));
    write_hiding(cib, options, secrets.as_ref())
}

/// Like [`write()`], but `secrets` alone says which values are hidden.
#[must_use]
pub fn write_hiding(cib: &EditableCib, options: &WriteOptions<'_>, secrets: Option<&SecretNames>) -> String {
    let dialect = options.dialect.unwrap_or_else(|| Dialect::of_schema(cib.schema()));
    let mut cib = cib.clone();
    remove_defaults(&mut cib);
    if let Some((secrets, top)) = secrets.zip(cib.section("configuration").map(ElementRef::element_id)) {
        secrets.mask(cib.tree_mut(), top);
    }
    let mut found = elements(&cib);
    found.sort_by_key(|&(kind, element)| (kind.rank(), sort_key(kind, element)));
    let configuration = cib.section("configuration").into_iter().flat_map(ElementRef::descendants);
    let referenced: FxHashSet<&str> = configuration.filter_map(|element| element.attr("id-ref")).collect();
    let writer = Writer { cib: &cib, is_draft: false, dialect, referenced: &referenced };
    let is_wanted = |kind, element: ElementRef<'_>| {
        options.ids.is_none_or(|ids| {
            ids.iter().any(|id| id == id_of(kind, element) || Some(id.as_str()) == element.id() || id == kind.word())
        })
    };
    found
        .into_iter()
        .filter(|&(kind, element)| is_wanted(kind, element))
        .map(|(kind, element)| writer.command(kind, element))
        .collect()
}

/// Writes the element of a new command. Line ends in it become blanks.
pub(super) fn draft_command(kind: CommandKind, element: ElementRef<'_>) -> String {
    let parts = with_draft_writer(|writer| writer.parts(kind, element));
    lines(&parts.iter().map(|part| part.replace(char::is_control, " ")).collect::<Vec<_>>())
}

/// Writes a new operation.
pub(super) fn draft_operation(operation: ElementRef<'_>) -> String {
    with_draft_writer(|writer| writer.operation(operation))
}

/// Writes a resource or a constraint as the command `xml`.
pub(super) fn xml_command(element: ElementRef<'_>) -> String {
    with_draft_writer(|writer| writer.xml(CommandKind::Primitive, element, false))
}

fn with_draft_writer<T>(work: impl FnOnce(Writer<'_>) -> T) -> T {
    let (cib, referenced) = (&EditableCib::empty(""), &FxHashSet::default());
    work(Writer { cib, dialect: Dialect::default(), is_draft: true, referenced })
}

/// Gives each part of a command a line.
fn lines(parts: &[String]) -> String {
    format!("{}\n", parts.join(" \\\n\t"))
}

/// Elements of a kind are sorted by id.
fn sort_key(kind: CommandKind, element: ElementRef<'_>) -> String {
    element.id().unwrap_or_else(|| id_of(kind, element)).to_owned()
}

#[derive(Clone, Copy)]
struct Writer<'w> {
    cib: &'w EditableCib,
    dialect: Dialect,
    /// The element lacks its defaults, so its text can't be read again for a check. Names are quoted, and agents stay as they are.
    is_draft: bool,
    /// The ids that something refers to.
    referenced: &'w FxHashSet<&'w str>,
}

impl Writer<'_> {
    /// Writes an element with its comments: as a command, or as XML if the command would not give the same element (LANG-73).
    fn command(&self, kind: CommandKind, element: ElementRef<'_>) -> String {
        let comments: Vec<&str> = same::comments_in(element).collect();
        let text = lines(&self.parts(kind, element));
        let can_be_said = comments.iter().all(|comment| !comment.contains('\n'));
        let mut written: String = comments.iter().filter(|_| can_be_said).map(|text| format!("{}\n", comment(text))).collect();
        let is_same = can_be_said && !has_dotted_id(kind, element) && self.gives(&text, kind, element);
        written.push_str(&if is_same { text } else { self.xml(kind, element, can_be_said) });
        written
    }

    /// Writes a name. crmsh quotes none (LANG-68), so an element of a configuration becomes XML if one needs that.
    fn name(&self, name: &str) -> String {
        if self.is_draft { quote_word(name) } else { name.to_owned() }
    }
}

/// A comment begins with `#` (LANG-62).
fn comment(text: &str) -> String {
    if text.starts_with('#') { text.to_owned() } else { format!("# {}", text.trim()) }
}

/// crmsh can't read a dot in the id of a node or of a set of options.
fn has_dotted_id(kind: CommandKind, element: ElementRef<'_>) -> bool {
    let is_special = match kind {
        CommandKind::Node => element.attr("id") != element.attr("uname"),
        CommandKind::Property | CommandKind::ResourceDefaults | CommandKind::OperationDefaults => true,
        _ => false,
    };
    is_special && element.id().is_some_and(|id| id.contains('.'))
}

/// Removes attributes that say what holds without them (LANG-70), and moves resources behind everything else in their container.
fn remove_defaults(cib: &mut EditableCib) {
    const DEFAULTS: [(&str, &str, &str); 5] = [
        ("resource_set", "sequential", "true"),
        ("resource_set", "require-all", "true"),
        ("rule", "boolean-op", "and"),
        ("expression", "type", "string"),
        ("node", "type", "normal"),
    ];
    let configuration = cib.section("configuration").into_iter().flat_map(ElementRef::descendants);
    let found: Vec<(ElementId, &str)> = configuration
        .flat_map(|element| {
            let needless = DEFAULTS
                .iter()
                .filter(move |(name, attribute, value)| element.name() == *name && element.attr(attribute) == Some(value));
            needless.map(move |(_, attribute, _)| (element.element_id(), *attribute))
        })
        .collect();
    found.into_iter().for_each(|(element, attribute)| cib.tree_mut().unset(element, attribute));
}
