//! Updates of transient attributes: private ones, and those whose changes wait for further changes (dampening).

use pengine::Cib;
use pengine::cib::ElementRef;
use pengine::record::REPORTED_CAPACITY;
use pengine_control::Dampening;

use super::StateChange;
use super::context::Context;
use super::shared::{Attribute, Deadline, SharedChange};
use super::status_change::node_state;

/// The number for `INFINITY`.
pub(super) const INFINITY: i64 = 1_000_000;
/// How many keys of updates an attribute remembers.
const UPDATE_KEYS: usize = 64;

/// Sets or removes a transient attribute, as a tool asks.
pub(super) fn update_attribute(
    context: &mut Context,
    node: &str,
    name: &str,
    value: Option<&str>,
    is_private: bool,
    dampening: Option<Dampening>,
) {
    let known = context.shared.attributes.get(name).cloned();
    // The update that creates an attribute decides about these two (ATTR-9, ATTR-10).
    let created = || Attribute { is_private, delay_ms: dampening.map_or(0, |new| new.delay_ms), ..Attribute::default() };
    let mut attribute = known.clone().unwrap_or_else(created);
    let present = newest_attribute(context, node, name);
    let value = value.map(|value| new_value(present, value));
    let is_changed = value.as_deref() != present;
    if is_changed && attribute.is_private && value.is_none() {
        attribute.hidden.remove(node);
    } else if is_changed {
        attribute.hidden.insert(node.to_owned(), value);
    }
    let new_delay = dampening.filter(|new| new.anew && new.delay_ms != attribute.delay_ms);
    attribute.delay_ms = new_delay.map_or(attribute.delay_ms, |new| new.delay_ms);
    if attribute.is_private {
        // Its values never become visible.
    } else if new_delay.is_some() || attribute.delay_ms == 0 {
        make_visible(context, name, &mut attribute);
    } else if is_changed {
        // Each change on any node starts the delay anew (ATTR-8).
        attribute.release = Some(Deadline::after(attribute.delay_ms, &context.settings.run_id, context.now));
    }
    let creates_nothing = known.is_none() && !is_changed && dampening.is_none();
    if known.as_ref() != Some(&attribute) && !creates_nothing {
        context.share(SharedChange::Attribute { name: name.to_owned(), attribute });
    }
}

/// The name under which an attribute is stored. The update that creates it decides whether it is a capacity (ATTR-16).
pub(super) fn stored_name(context: &Context, name: &str) -> String {
    let is_known = |name: &str| context.shared.attributes.get(name).is_some();
    let other = name.strip_prefix(REPORTED_CAPACITY).map_or_else(|| format!("{REPORTED_CAPACITY}{name}"), str::to_owned);
    if !is_known(name) && is_known(&other) { other } else { name.to_owned() }
}

/// Whether an attribute has had the update with this key. Its tool has sent it again, because a crash has lost the answer.
pub(super) fn has_had_update(context: &Context, name: &str, key: &str) -> bool {
    context.shared.attributes.get(name).is_some_and(|attribute| attribute.update_keys.iter().any(|known| known == key))
}

pub(super) fn note_update(context: &mut Context, name: &str, key: &str) {
    if let Some(mut attribute) = context.shared.attributes.get(name).cloned() {
        attribute.update_keys.insert(0, key.to_owned());
        attribute.update_keys.truncate(UPDATE_KEYS);
        context.share(SharedChange::Attribute { name: name.to_owned(), attribute });
    }
}

/// Makes the values visible whose delay ends by this moment, in milliseconds.
pub(super) fn release_attributes(context: &mut Context, until_ms: u64) {
    let is_due = |attribute: &Attribute| attribute.release.as_ref().is_some_and(|release| release.at_ms() <= until_ms);
    let due = context.shared.attributes.iter().filter(|(_, attribute)| is_due(attribute));
    let due: Vec<(String, Attribute)> = due.map(|(name, attribute)| (name.clone(), attribute.clone())).collect();
    for (name, mut attribute) in due {
        make_visible(context, &name, &mut attribute);
        context.share(SharedChange::Attribute { name, attribute });
    }
}

fn make_visible(context: &mut Context, name: &str, attribute: &mut Attribute) {
    attribute.release = None;
    for (node, value) in std::mem::take(&mut attribute.hidden) {
        if transient_attribute(context.document.cib(), &node, name) != value.as_deref() {
            set_transient_attribute(context, &node, name, value.as_deref());
            context.decide_for_attributes(vec![name.to_owned()], &format!("the attribute {name} of {node} changed"));
        }
    }
}

/// Sets or removes a visible attribute of a node at once.
pub(super) fn set_transient_attribute(context: &mut Context, node: &str, name: &str, value: Option<&str>) {
    let (node, name, value) = (node.to_owned(), name.to_owned(), value.map(str::to_owned));
    context.change_state(StateChange::Attribute { node, name, value });
}

/// Drops the value that waits for an attribute of a node, because an administrator sets another one.
pub(super) fn drop_waiting_value(context: &mut Context, node: &str, name: &str) {
    let waiting = context.shared.attributes.get(name).filter(|known| !known.is_private && known.hidden.contains_key(node));
    if let Some(mut attribute) = waiting.cloned() {
        attribute.hidden.remove(node);
        context.share(SharedChange::Attribute { name: name.to_owned(), attribute });
    }
}

/// Drops the values of a node that aren't visible, because it has left, or was lost or fenced (ATTR-2).
pub(super) fn drop_hidden_attributes(context: &mut Context, node: &str) {
    if context.shared.attributes.has_values_of(node) || context.shared.reports.contains_key(node) {
        context.share(SharedChange::AttributesDropped { node: node.to_owned() });
    }
}

/// The newest value of a transient attribute, even if it is private or still waits.
pub(super) fn newest_attribute<'c>(context: &'c Context, node: &str, name: &str) -> Option<&'c str> {
    match context.shared.attributes.get(name).and_then(|attribute| attribute.hidden.get(node)) {
        Some(hidden) => hidden.as_deref(),
        None => transient_attribute(context.document.cib(), node, name),
    }
}

/// The names of all transient attributes that a node has.
pub(super) fn attribute_names<'c>(context: &'c Context, node: &str) -> impl Iterator<Item = &'c str> {
    let hidden = context.shared.attributes.iter().filter(move |(_, attribute)| attribute.hidden.contains_key(node));
    transient_attributes(context.document.cib(), node).map(|(name, _)| name).chain(hidden.map(|(name, _)| name.as_str()))
}

pub(super) fn transient_attribute<'c>(cib: &'c Cib, node: &str, name: &str) -> Option<&'c str> {
    transient_attributes(cib, node).find(|(known, _)| *known == name).map(|(_, value)| value)
}

/// The names and values of the visible attributes of a node.
pub(super) fn transient_attributes<'c>(cib: &'c Cib, node: &str) -> impl Iterator<Item = (&'c str, &'c str)> + use<'c> {
    let sets = node_state(cib, node).into_iter().flat_map(|state| state.children_named("transient_attributes"));
    let pairs = sets.flat_map(ElementRef::descendants).filter(|element| element.name() == "nvpair");
    pairs.filter_map(|pair| Some((pair.attr("name")?, pair.attr("value")?)))
}

/// The value that a text stands for. `++` and `+=N` add to the present value, alone or after the word `value` (ATTR-11).
pub(super) fn new_value(present: Option<&str>, value: &str) -> String {
    let Some(step) = increment_in(value) else { return value.to_owned() };
    match present.and_then(number).unwrap_or(0).saturating_add(step) {
        INFINITY.. => "INFINITY".to_owned(),
        sum if sum <= -INFINITY => "-INFINITY".to_owned(),
        sum => sum.to_string(),
    }
}

/// What a text adds to the present value of an attribute. None if it replaces that value.
#[must_use]
pub fn increment_in(value: &str) -> Option<i64> {
    match value.strip_prefix("value").unwrap_or(value) {
        "++" => Some(1),
        other => other.strip_prefix("+=").and_then(number),
    }
}

/// A score as a number.
pub(super) fn number(text: &str) -> Option<i64> {
    match text {
        "INFINITY" | "+INFINITY" => Some(INFINITY),
        "-INFINITY" => Some(-INFINITY),
        _ => text.parse().ok(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// ATTR-11: only `value++` and `value+=N` add, and at most up to INFINITY.
    #[test]
    fn values_count_on_from_the_present_one() {
        assert_eq!(new_value(None, "++"), "1");
        assert_eq!(new_value(Some("4"), "value++"), "5");
        assert_eq!(new_value(Some("4"), "value+=-6"), "-2");
        assert_eq!(new_value(Some("INFINITY"), "+=5"), "INFINITY");
        for text in ["plain", "a+=b", "C++", "a+=1"] {
            assert_eq!(new_value(Some("4"), text), text);
        }
    }
}
