//! A whole configuration in the language, as an input of its own.

use super::command::CommandKind;
use super::load::{LoadMode, LoadOptions, load};
use super::{LanguageError, nearest, words};
use crate::cib::{EditableCib, ElementId, ElementRef};

/// The schema of configurations that don't come from a CIB.
const SCHEMA: &str = "pacemaker-4.0";

/// Whether a text is in the configuration language, and not XML: its first command, or the text behind comments, says it.
#[must_use]
pub fn is_language(text: &str) -> bool {
    let text = text.trim_start_matches('\u{feff}');
    // The search for commands copies the text, which takes long for a large XML document.
    if text.trim_start().starts_with('<') {
        return false;
    }
    let commands = words::commands(text);
    let mut first_words =
        commands.iter().filter(|command| !command.text.starts_with('#')).map(|command| command.text.split(words::BLANKS).next());
    let is_command =
        |word: &str| word.eq_ignore_ascii_case("xml") || word == super::modgroup::WORD || CommandKind::of_word(word).is_some();
    // The first command may be misspelled.
    let is_meant = |word: &str| is_command(word) || nearest(word, CommandKind::words()).is_some();
    first_words.next().flatten().is_some_and(is_meant)
}

/// Makes a CIB of a text. It has no status: nothing is known about the state of the cluster. Also returns warnings.
///
/// # Errors
///
/// Everything that is wrong with the text.
pub fn parse(text: &str) -> Result<(EditableCib, Vec<LanguageError>), Vec<LanguageError>> {
    let mut cib = EditableCib::empty(SCHEMA);
    let warnings = load(&mut cib, text, &LoadOptions { accepts_masks: true, ..LoadOptions::new(LoadMode::Replace) })?;
    Ok((cib, warnings))
}

/// Makes all nodes of a configuration online, with quorum. Nothing is active. So a text without a state can be planned.
pub fn put_nodes_online(cib: &mut EditableCib) {
    let members = cib.section("nodes").into_iter().flat_map(ElementRef::children);
    let members = members.filter(|node| node.attr("type").is_none_or(|kind| kind == "member"));
    let members: Vec<(String, String)> =
        members.filter_map(|node| Some((node.attr("id")?.to_owned(), node.attr("uname")?.to_owned()))).collect();
    let root = cib.root().element_id();
    let status: Option<ElementId> = cib.root().child("status").map(ElementRef::element_id);
    let tree = cib.tree_mut();
    tree.set(root, "have-quorum", "1");
    if let Some((id, _)) = members.first() {
        tree.set(root, "dc-uuid", id);
    }
    let status = status.unwrap_or_else(|| tree.add_child(root, "status"));
    for (id, name) in &members {
        let state = [
            ("id", id.as_str()),
            ("uname", name),
            ("in_ccm", "true"),
            ("crmd", "online"),
            ("join", "member"),
            ("expected", "member"),
        ];
        tree.add_child_with(status, "node_state", &state);
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn the_first_command_tells_the_language_from_xml() {
        assert!(is_language("\u{feff}# the web server\n\n  Primitive web apache"));
        assert!(is_language("xml <tag id='a'/>") && is_language("primitve web apache"));
        for other in ["<cib/>", "<!-- primitive --><cib/>", "", "# only a comment", "{\"primitive\": 1}", "something else"] {
            assert!(!is_language(other), "{other}");
        }
    }

    #[test]
    fn all_nodes_of_a_text_are_online_members() {
        let (mut cib, _) = parse("node alice\nnode far:remote\nprimitive web apache").unwrap();
        put_nodes_online(&mut cib);
        let states: Vec<_> = cib.root().child("status").unwrap().children().map(|state| state.attr("uname")).collect();
        assert_eq!((states, cib.root().attr("have-quorum")), (vec![Some("alice")], Some("1")));
    }
}
