//! The selectors of crmsh for `configure show`: `type:primitive`, `related:web`, `tag:site` and `web*`.

use pengine::cib::{EditableCib, ElementRef};
use pengine::crm_language::element;

/// Replaces each selector by the ids that it stands for. One that selects nothing stays.
pub(super) fn expand(cib: &EditableCib, words: &[String]) -> Vec<String> {
    let ids = |word: &String| Some(selected(cib, word)).filter(|ids| !ids.is_empty()).unwrap_or_else(|| vec![word.clone()]);
    words.iter().flat_map(ids).collect()
}

/// Says why these words show nothing.
pub(super) fn describe_unknown(words: &[&str]) -> String {
    let (selectors, ids): (Vec<&str>, Vec<&str>) = words.iter().partition(|word| word.contains([':', '*']));
    let mut problems = Vec::new();
    if !ids.is_empty() {
        problems.push(format!("there is no element with the id {}", ids.join(", ")));
    }
    if !selectors.is_empty() {
        problems.push(format!("nothing in the configuration matches {}", selectors.join(", ")));
    }
    problems.join(", and ")
}

fn selected(cib: &EditableCib, word: &str) -> Vec<String> {
    let all =
        cib.section("configuration").into_iter().flat_map(ElementRef::descendants).filter_map(|at| Some((name_of(at)?, at)));
    let found: Vec<&str> = match (word.split_once(':'), word.split_once('*')) {
        (Some(("type", kind)), _) => all.filter(|(_, at)| kind_of(*at) == Some(kind)).map(|(id, _)| id).collect(),
        (Some(("tag", tag)), _) => {
            element(cib, tag).into_iter().flat_map(|tag| tag.children_named("obj_ref")).filter_map(ElementRef::id).collect()
        }
        (Some(("related", id)), _) => {
            all.filter(|(_, at)| kind_of(*at).is_some() && mentions(*at, id)).map(|(id, _)| id).collect()
        }
        (_, Some((begin, end))) => all
            .filter(|(id, at)| kind_of(*at).is_some() && id.strip_prefix(begin).is_some_and(|rest| rest.ends_with(end)))
            .map(|(id, _)| id)
            .collect(),
        _ => Vec::new(),
    };
    found.into_iter().map(str::to_owned).collect()
}

/// Whether an element is a resource, contains it, or names it.
fn mentions(element: ElementRef<'_>, id: &str) -> bool {
    element.descendants().any(|part| part.id() == Some(id)) || pengine::cib::names_in(element).any(|name| name == id)
}

fn name_of(element: ElementRef<'_>) -> Option<&str> {
    element.attr("uname").or(element.id())
}

/// The command that makes an element.
fn kind_of(element: ElementRef<'_>) -> Option<&str> {
    Some(match element.name() {
        name @ ("primitive" | "group" | "clone" | "bundle" | "node" | "tag" | "alert" | "rsc_ticket" | "acl_target") => name,
        name @ ("rsc_location" | "rsc_colocation" | "rsc_order") => name.trim_start_matches("rsc_"),
        "master" => "ms",
        "template" => "rsc_template",
        "cluster_property_set" => "property",
        "acl_role" => "role",
        "meta_attributes" => element.parent().map(ElementRef::name).filter(|section| section.ends_with("_defaults"))?,
        _ => return None,
    })
}
