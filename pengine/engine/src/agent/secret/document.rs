//! Where a CIB has secrets, and how they are masked and put back. Every view of a configuration takes its masks from here.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use super::embedded::{path_of_url, with_stars};
use super::{HIDDEN_VALUE, NUMBERED_MASK, STORED_SECRET, SecretNames};
use crate::cib::{ElementId, ElementRef, Tree};

/// How the node attributes begin that have the id of a resource in their name, which may look like that of a secret.
const OF_RESOURCES: [&str; 3] = ["fail-count-", "last-failure-", "master-"];
/// The elements that own parameters. A masked value only ever stands for a secret of the same owner.
const OWNERS: [&str; 8] = ["primitive", "template", "group", "clone", "master", "bundle", "alert", "node"];

/// A new value for an attribute of an element.
pub(crate) type NewValue = (ElementId, String, String);

/// A masked value for which no secret is known. If it were saved, an agent would get the mask as its password.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("'{name}' of {owner} is masked, and the real value is unknown; replace the mask with the real value")]
pub struct MaskedValue {
    /// The id of the resource, alert, node or set.
    pub owner: String,
    /// The parameter or attribute.
    pub name: String,
}

impl SecretNames {
    /// The parts of an attribute's value that are secret.
    pub(crate) fn places_in(&self, element: ElementRef<'_>, attribute: &str, value: &str) -> Vec<Range<usize>> {
        if self.is_whole_secret(element, attribute, value) {
            return std::iter::once(0..value.len()).collect();
        }
        if attribute != "value" {
            return self.embedded_in(value);
        }
        let mut places = self.parts_of(element.attr("name").unwrap_or_default(), value);
        // Whoever knows the path of a webhook can post to it.
        if let Some(path) = path_of_url(value).filter(|_| owner_of(element).name() == "alert") {
            places.push(path);
        }
        places
    }

    /// Whether a name says that the whole value of an attribute is a secret.
    pub(crate) fn is_whole_secret(&self, element: ElementRef<'_>, attribute: &str, value: &str) -> bool {
        let name = match (element.name(), attribute) {
            _ if value == STORED_SECRET => None,
            ("nvpair", "value") => element.attr("name"),
            // The rule must get the same mask as the node attribute that it is about.
            ("expression", "value") => element.attr("attribute"),
            // An agent may mark `id` or `type` as private, so marks don't count here.
            _ => return Self::default().is_secret(attribute),
        };
        let is_read = |name: &str| {
            let is_amount = element.parent().is_some_and(|set| set.name() == "utilization") && value.parse::<i64>().is_ok();
            let is_score = value.parse::<i64>().is_ok() || value.trim_start_matches(['+', '-']).eq_ignore_ascii_case("INFINITY");
            is_amount || is_score && !is_parameter(element) && OF_RESOURCES.iter().any(|prefix| name.starts_with(prefix))
        };
        name.is_some_and(|name| self.hides(name) && !is_read(name))
    }

    fn with_stars_in<'v>(&self, element: ElementRef<'_>, attribute: &str, value: &'v str) -> Cow<'v, str> {
        with_stars(value, self.places_in(element, attribute, value))
    }

    /// Puts stars in the place of all secrets below an element.
    #[doc(hidden)]
    pub fn mask(&self, tree: &mut Tree, top: ElementId) {
        self.mask_except(tree, top, |_| false);
    }

    /// The same, but some elements keep their secrets. Returns whether a value has changed.
    pub(crate) fn mask_except(&self, tree: &mut Tree, top: ElementId, keeps: impl Fn(ElementRef<'_>) -> bool) -> bool {
        // A node attribute that a rule tests is a label, and with stars all nodes would pass the test.
        let tested: BTreeSet<&str> = tree.get(top).descendants().filter_map(tested_attribute).collect();
        let is_label = |element: ElementRef<'_>| {
            let is_attribute = element.name() == "nvpair" && !is_parameter(element);
            tested_attribute(element).is_some() || is_attribute && element.attr("name").is_some_and(|name| tested.contains(name))
        };
        let mut changes = Vec::new();
        for element in tree.get(top).descendants() {
            for (attribute, value) in element.attributes() {
                let masked = self.with_stars_in(element, attribute, value);
                if masked != value && !is_label(element) && !keeps(element) {
                    changes.push((element.element_id(), attribute.to_owned(), masked.into_owned()));
                }
            }
        }
        set_all(tree, &changes);
        tree.change_comments(|text| Some(self.without_embedded(text).into_owned()));
        !changes.is_empty()
    }

    /// Puts the secrets of an old document back into a new one, wherever that has their masks.
    ///
    /// # Errors
    ///
    /// A mask stands for no secret of the old document.
    #[doc(hidden)]
    pub fn unmask(tree: &mut Tree, top: ElementId, old: ElementRef<'_>) -> Result<(), MaskedValue> {
        let secrets = Self::behind_masks(tree.get(top), Some(old), old)?;
        set_all(tree, &secrets);
        tree.change_comments(|text| {
            let names = text.contains(HIDDEN_VALUE).then(|| Self::default().with_history(old))?;
            let mut comments = old.descendants().flat_map(|element| element.comments_before().chain(element.comments_at_end()));
            comments.find(|comment| names.without_embedded(comment) == text).map(str::to_owned)
        });
        Ok(())
    }

    /// Fails if a document has a mask in the place of a secret.
    ///
    /// # Errors
    ///
    /// The first such value.
    #[doc(hidden)]
    pub fn check_unmasked(document: ElementRef<'_>) -> Result<(), MaskedValue> {
        Self::behind_masks(document, None, document).map(drop)
    }

    /// The real values for the masked ones below `new`, from its `old` version in a `document`.
    pub(crate) fn behind_masks(
        new: ElementRef<'_>,
        old: Option<ElementRef<'_>>,
        document: ElementRef<'_>,
    ) -> Result<Vec<NewValue>, MaskedValue> {
        // The status section is never taken over, and the reasons of failures in it have stars.
        let [new, old] = [Some(new), old].map(|top| top.map(|top| top.child("configuration").unwrap_or(top)));
        let mut masked: BTreeMap<(Slot<'_>, &str), Vec<ElementRef<'_>>> = BTreeMap::new();
        for (element, attribute, value) in values_below(new).filter(|(_, _, value)| has_mask(value)) {
            masked.entry((Slot::of(element, attribute), value)).or_default().push(element);
        }
        if masked.is_empty() {
            return Ok(Vec::new());
        }
        let mut known: BTreeMap<Slot<'_>, Vec<(ElementRef<'_>, &str)>> = BTreeMap::new();
        let mut saved_masks = BTreeSet::new();
        for (element, attribute, value) in values_below(old) {
            known.entry(Slot::of(element, attribute)).or_default().push((element, value));
            saved_masks.extend(has_mask(value).then_some((Slot::of(element, attribute).name, value)));
        }
        let (names, mut secrets) = (Self::default().with_history(document), Vec::new());
        for ((slot, mask), elements) in masked {
            let mut fitting = known.get(&slot).cloned().unwrap_or_default();
            // For a whole value the name doesn't matter, because the program that has shown it may know of more secrets.
            fitting.retain(|&(old, value)| mask == HIDDEN_VALUE || names.with_stars_in(old, slot.attribute, value) == mask);
            for &element in &elements {
                match real_value(element, elements.len(), &fitting) {
                    Some(value) => secrets.push((element.element_id(), slot.attribute.to_owned(), value.to_owned())),
                    // Nothing is lost if the old version was masked itself.
                    None if saved_masks.contains(&(slot.name, mask)) || !names.is_mask(element, slot.attribute, mask) => {}
                    None => return Err(MaskedValue { owner: slot.owner.1.to_owned(), name: slot.name.to_owned() }),
                }
            }
        }
        Ok(secrets)
    }

    /// Stars may also be a user's own text, as in a description.
    fn is_mask(&self, element: ElementRef<'_>, attribute: &str, value: &str) -> bool {
        let is_whole = value == HIDDEN_VALUE && element.name() == "nvpair";
        let filled = value.replace(HIDDEN_VALUE, "hidden");
        let is_in_secret =
            self.places_in(element, attribute, &filled).into_iter().any(|place| value[place].contains(HIDDEN_VALUE));
        is_whole || is_in_secret || attribute != "description" && value.contains(NUMBERED_MASK)
    }
}

/// What a value is for, whatever the ids of its set and its element are.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Slot<'c> {
    /// The kind and the id. A node may have the id of a resource.
    owner: (&'c str, &'c str),
    name: &'c str,
    element: &'c str,
    attribute: &'c str,
}

impl<'c> Slot<'c> {
    fn of(element: ElementRef<'c>, attribute: &'c str) -> Self {
        let name = if attribute == "value" { element.attr("name").unwrap_or(element.name()) } else { attribute };
        let owner = owner_of(element);
        Self { owner: (owner.name(), owner.id().unwrap_or_default()), name, element: element.name(), attribute }
    }
}

/// The old value that one of `count` equal masks stands for. Ids may follow from positions, so they tell several values apart only if
/// none was added or removed.
fn real_value<'c>(element: ElementRef<'_>, count: usize, fitting: &[(ElementRef<'c>, &'c str)]) -> Option<&'c str> {
    let (_, first) = fitting.first()?;
    if fitting.iter().all(|(_, value)| value == first) {
        return Some(first);
    }
    fitting.iter().find(|(old, _)| old.id() == element.id() && count == fitting.len()).map(|&(_, value)| value)
}

fn has_mask(value: &str) -> bool {
    value.contains(HIDDEN_VALUE) || value.contains(NUMBERED_MASK)
}

fn values_below<'c>(top: Option<ElementRef<'c>>) -> impl Iterator<Item = (ElementRef<'c>, &'c str, &'c str)> {
    let elements = top.into_iter().flat_map(ElementRef::descendants);
    elements.flat_map(|element| element.attributes().map(move |(attribute, value)| (element, attribute, value)))
}

/// The resource, alert or node that an element belongs to, or else its set.
fn owner_of(element: ElementRef<'_>) -> ElementRef<'_> {
    let owner = std::iter::successors(Some(element), |inner| inner.parent()).find(|outer| OWNERS.contains(&outer.name()));
    owner.or(element.parent().filter(|_| element.name() == "nvpair")).unwrap_or(element)
}

fn tested_attribute(element: ElementRef<'_>) -> Option<&str> {
    element.attr("attribute").filter(|_| element.name() == "expression")
}

/// Whether an element is a pair that an agent gets.
pub(crate) fn is_parameter(pair: ElementRef<'_>) -> bool {
    let owner = pair.parent().filter(|set| set.name() == "instance_attributes").and_then(ElementRef::parent);
    owner.is_some_and(|owner| !matches!(owner.name(), "node" | "transient_attributes"))
}

pub(crate) fn set_all(tree: &mut Tree, changes: &[NewValue]) {
    for (element, attribute, value) in changes {
        tree.set(*element, attribute, value);
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use crate::cib::Cib;

    const CIB: &str = r#"<cib validate-with="none"><configuration><nodes><node id="1" uname="a"><instance_attributes id="n">
        <nvpair id="n1" name="site_token" value="north"/></instance_attributes></node></nodes>
      <resources><!-- login with password=HUSH1 --><primitive id="db" class="lsb" type="db" description="****** old ******">
        <instance_attributes id="p"><nvpair id="p1" name="hexadecimal_kg" value="HUSH2"/><nvpair id="p2" name="password" value="lrm://"/>
          <nvpair id="p3" name="options" value="-e PASSWORD=HUSH3 -e DB=db://ann:HUSH4@oak/shop"/>
          <nvpair id="p4" name="testurl" value="http://oak/status"/></instance_attributes></primitive></resources>
      <constraints><rsc_location id="l" rsc="db"><rule id="r" score="1">
        <expression id="e" attribute="site_token" operation="eq" value="north"/></rule></rsc_location></constraints>
      <alerts><alert id="ops" path="/bin/true"><instance_attributes id="a"><nvpair id="a1" name="url" value="https://elm?key=HUSH5"/>
        </instance_attributes><recipient id="r1" value="https://chat/T0/HUSH6"/><recipient id="r2" value="https://chat/T0/HUSH7"/>
        <recipient id="r3" value="ann@example.com"/></alert></alerts></configuration></cib>"#;

    fn masked() -> String {
        let mut cib = Cib::parse(CIB).unwrap();
        let root = cib.root().element_id();
        SecretNames::default().mask(cib.tree_mut(), root);
        cib.to_xml()
    }

    fn unmasked(text: String) -> Result<String, MaskedValue> {
        let mut cib = Cib::parse(text).unwrap();
        let root = cib.root().element_id();
        SecretNames::unmask(cib.tree_mut(), root, Cib::parse(CIB).unwrap().root()).map(|()| cib.to_xml())
    }

    #[test]
    fn a_masked_document_has_no_secret_and_all_else() {
        let text = masked();
        assert!(!text.contains("HUSH"), "{text}");
        for kept in ["lrm://", "http://oak/status", "ann@example.com", "https://chat/******", "db://ann:******@oak/shop"] {
            assert!(text.contains(kept), "{kept}: {text}");
        }
        assert_eq!(text.matches("north").count(), 2);
    }

    #[test]
    fn masks_are_never_taken_over() {
        assert_eq!(unmasked(masked()).unwrap(), Cib::parse(CIB).unwrap().to_xml());
        for (old, new, name) in [
            ("@oak/shop", "@elm/shop", "options"),
            (" -e DB=db://ann:******@oak/shop", "", "options"),
            ("hexadecimal_kg", "banner", "banner"),
            (r#"<primitive id="db""#, r#"<primitive id="other""#, "hexadecimal_kg"),
            (r#"<recipient id="r2" value="https://chat/******"/>"#, "", "recipient"),
            ("http://oak/status", "[masked 2]", "testurl"),
        ] {
            assert_eq!(unmasked(masked().replace(old, new)).unwrap_err().name, name, "{old}");
        }
    }
}
