//! Finds incomplete primitives: those without a usable id, or without an agent.

use pengine::Cib;
use pengine::cib::ElementRef;
use pengine::cib::edit::is_id;

use crate::rejection::{RULE, Rejection};

/// The errors of incomplete primitives, each with the primitive's id.
pub(super) fn incomplete(cib: &Cib) -> Vec<String> {
    let below = cib.section("resources").into_iter().flat_map(ElementRef::descendants);
    below.filter(|element| element.name() == "primitive").filter_map(missing_part).collect()
}

fn missing_part(primitive: ElementRef<'_>) -> Option<String> {
    let Some(id) = primitive.id().filter(|id| !id.is_empty()) else { return Some("a primitive has no id".to_owned()) };
    if !is_id(id) {
        return Some(format!("'{id}' can't be the id of a primitive: {RULE}"));
    }
    if primitive.attr("template").is_some() {
        return None;
    }
    let missing = ["class", "type"].into_iter().find(|name| primitive.attr(name).is_none_or(str::is_empty))?;
    Some(format!("primitive '{id}' has no {missing}, so its agent is not defined"))
}

/// Refuses incomplete primitives that a change adds. Those that were there before may stay.
pub(super) fn check(cib: &Cib, before: &[String]) -> Result<(), Rejection> {
    let new = incomplete(cib).into_iter().find(|lack| !before.contains(lack));
    new.map_or(Ok(()), |reason| Err(Rejection::Mistake(reason)))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn only_what_is_new_and_has_no_agent_is_refused() {
        let cib = |resources: &str| {
            let text = format!("<configuration><resources>{resources}</resources></configuration>");
            Cib::parse(format!(r#"<cib validate-with="none">{text}</cib>"#)).unwrap()
        };
        let refused = |resources: &str, before: &[String]| check(&cib(resources), before).is_err();
        let old = r#"<primitive id="old" class="ocf"/>"#;
        let known = incomplete(&cib(old));
        for whole in [r#"<primitive id="a" template="t"/>"#, r#"<primitive id="a" class="lsb" type="x"/>"#, old] {
            assert!(!refused(whole, &known), "{whole}");
        }
        for wrong in ["a 1", "../a", "1a"] {
            assert!(refused(&format!(r#"<primitive id="{wrong}" class="lsb" type="x"/>"#), &[]), "{wrong}");
        }
        for partial in [r#"<primitive class="lsb" type="x"/>"#, r#"<group id="g"><primitive id="a" type="x"/></group>"#, old] {
            assert!(refused(partial, &[]), "{partial}");
        }
    }
}
