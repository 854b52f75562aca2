//! Reads the lines that begin with `expect`.

use pengine::spelling::nearest;

use super::super::objection::Objection;
use super::super::step::{Expectation, NodeCondition, Nodes, Pattern, Role, Target, Verb, Word};
use super::words::Words;

pub(super) const FORM: &str = "expect RESOURCE on NODE', 'expect RESOURCE stopped', 'expect RESOURCE promoted on NODE', \
                               'expect fenced NODE', 'expect ACTION before ACTION' or 'expect no actions";

const VERBS: [(&str, Verb); 14] = [
    ("start", Verb::Start),
    ("started", Verb::Start),
    ("stop", Verb::Stop),
    ("stopped", Verb::Stop),
    ("promote", Verb::Promote),
    ("promoted", Verb::Promote),
    ("demote", Verb::Demote),
    ("demoted", Verb::Demote),
    ("migrate", Verb::Migrate),
    ("migrated", Verb::Migrate),
    ("fence", Verb::Fence),
    ("fenced", Verb::Fence),
    ("unfence", Verb::Unfence),
    ("unfenced", Verb::Unfence),
];

/// The states of a resource. None stands for stopped.
const STATES: [(&str, Option<Role>); 8] = [
    ("running", Some(Role::Running)),
    ("runs", Some(Role::Running)),
    ("started", Some(Role::Running)),
    ("promoted", Some(Role::Promoted)),
    ("master", Some(Role::Promoted)),
    ("unpromoted", Some(Role::Unpromoted)),
    ("slave", Some(Role::Unpromoted)),
    ("stopped", None),
];

const CONDITIONS: [(&str, NodeCondition); 3] =
    [("online", NodeCondition::Online), ("standby", NodeCondition::Standby), ("offline", NodeCondition::Offline)];

const FENCED: [(&str, Verb); 2] = [("fenced", Verb::Fence), ("unfenced", Verb::Unfence)];

pub(super) fn read<'t>(words: &mut Words<'t>) -> Result<Expectation<'t>, Objection> {
    if words.take(&["no"]) {
        return nothing(words);
    }
    if words.take(&["not"]) {
        let Some(role) = words.choose(&STATES) else { return nothing(words) };
        let resource = words.name("the resource")?;
        return placement(words, resource, role, true);
    }
    if words.peek(1).is_none() {
        if words.take(&["quorum"]) {
            return Ok(Expectation::Quorum(true));
        }
    } else if words.take(&["node", "resource"]) {
        return state(words);
    }
    // A resource may be called `fence`, so the second word decides.
    let is_state = words.peek(1).is_none_or(|second| {
        let known = STATES.iter().map(|(word, _)| word).chain(CONDITIONS.iter().map(|(word, _)| word));
        known.chain(&["on", "also", "is", "in", "not", "with"]).any(|word| *word == second)
    });
    let first = words.peek(0);
    let has_order = (0..).map_while(|ahead| words.peek(ahead)).any(|word| matches!(word, "before" | "after"));
    // A misspelt verb gets its suggestion there, unless the second word shows that the first is a name.
    let verbs = VERBS.iter().map(|(word, _)| *word);
    let has_name_first = FENCED.iter().any(|(word, _)| words.peek(1) == Some(word));
    let is_verb = |first| verbs.clone().any(|verb| verb == first) || nearest(first, verbs.clone()).is_some();
    if has_order || !is_state && !has_name_first && first.is_some_and(is_verb) {
        // `expect stopped web` is about the present. A stop may have been followed by a start.
        return match if has_order { None } else { words.choose(&STATES) } {
            Some(role) => {
                let resource = words.name("the resource")?;
                placement(words, resource, role, false)
            }
            None => order(words),
        };
    }
    state(words)
}

fn nothing<'t>(words: &mut Words<'t>) -> Result<Expectation<'t>, Objection> {
    if words.take(&["actions", "action"]) {
        Ok(Expectation::NoActions(words.name_after(&["for", "of"], "the resource")?))
    } else if words.take(&["quorum"]) {
        Ok(Expectation::Quorum(false))
    } else if words.take(&["fencing"]) {
        let of_node = |name| Expectation::NoAction(Pattern { verb: Verb::Fence, target: Target { name, node: None } });
        Ok(words.name_after(&["of"], "the node")?.map_or(Expectation::NoFencing, of_node))
    } else {
        pattern(words).map(Expectation::NoAction)
    }
}

fn order<'t>(words: &mut Words<'t>) -> Result<Expectation<'t>, Objection> {
    let mut patterns = vec![pattern(words)?];
    let link = words.choose(&[("before", "before"), ("after", "after")]);
    if let Some(link) = link {
        patterns.push(pattern(words)?);
        while words.take(&[link]) {
            patterns.push(pattern(words)?);
        }
    }
    if link == Some("after") {
        patterns.reverse();
    }
    Ok(Expectation::Actions(patterns))
}

/// Reads `start web on alice`, or `web started on alice`.
fn pattern<'t>(words: &mut Words<'t>) -> Result<Pattern<'t>, Objection> {
    let is_verb = |word: Option<&str>| VERBS.iter().any(|(verb, _)| word == Some(verb));
    let name_first = (!is_verb(words.peek(0)) && is_verb(words.peek(1))).then(|| words.name("the name")).transpose()?;
    let verb = words.choose(&VERBS).ok_or_else(|| words.wrong("an action"))?;
    words.skip(&["of", "node"]);
    let name = name_first.map_or_else(|| words.name(if verb.is_of_node() { "the node" } else { "the resource" }), Ok)?;
    let node = match verb {
        Verb::Fence | Verb::Unfence => None,
        Verb::Migrate => words.name_after(&["to"], "the node")?,
        _ => words.name_after(&["on"], "the node")?,
    };
    Ok(Pattern { verb, target: Target { name, node } })
}

fn state<'t>(words: &mut Words<'t>) -> Result<Expectation<'t>, Objection> {
    let name = words.name("the expectation")?;
    words.skip(&["is"]);
    let is_denied = words.take(&["not"]);
    if let Some(verb) = words.choose(&FENCED) {
        let pattern = Pattern { verb, target: Target { name, node: None } };
        return Ok(if is_denied { Expectation::NoAction(pattern) } else { Expectation::Actions(vec![pattern]) });
    }
    if words.take(&["with"]) {
        return Ok(Expectation::Together { resource: name, other: words.name("the other resource")?, is_wanted: !is_denied });
    }
    if !is_denied {
        if words.peek(1) == Some("standby") {
            words.take(&["in"]);
        }
        if let Some(state) = words.choose(&CONDITIONS) {
            return Ok(Expectation::Node { node: name, state });
        }
    }
    match words.choose(&STATES) {
        Some(role) => placement(words, name, role, is_denied),
        None if matches!(words.peek(0), Some("on" | "also")) => placement(words, name, Some(Role::Running), is_denied),
        None => Err(words.wrong("the expected state")),
    }
}

fn placement<'t>(
    words: &mut Words<'t>,
    resource: Word<'t>,
    role: Option<Role>,
    is_denied: bool,
) -> Result<Expectation<'t>, Objection> {
    let allows_others = words.peek(1) == Some("on") && words.take(&["also"]);
    let has_nodes = words.take(&["on"]);
    // `a or b` has the word between all names.
    let is_choice = words.peek(1) == Some("or") && words.peek(2).is_some();
    let mut nodes = Vec::new();
    if has_nodes && is_choice {
        nodes.push(words.name("the node")?);
        while let Some(node) = words.name_after(&["or"], "the node")? {
            nodes.push(node);
        }
    } else if has_nodes {
        nodes = words.names("the node")?;
    }
    let is_absent = role.is_none() != is_denied;
    let role = role.unwrap_or(Role::Running);
    Ok(match () {
        () if is_absent => Expectation::Absent { resource, role, nodes },
        () if !has_nodes => Expectation::Placed { resource, role, nodes: Nodes::Any },
        () if is_choice => Expectation::Placed { resource, role, nodes: Nodes::Among(nodes) },
        () if allows_others => Expectation::Placed { resource, role, nodes: Nodes::AtLeast(nodes) },
        () => Expectation::Placed { resource, role, nodes: Nodes::Exactly(nodes) },
    })
}
