//! What a node has: its attributes, its capacities, and the devices that can fence it.

use maud::{Markup, html};
use pengine::agent::SecretNames;
use pengine::cib::ElementRef;
use pengine::fencing::FenceSetup;
use pengine::{Cib, Settings};

use crate::clock::now;
use crate::forms::{fencing_ways, form_link};

/// A name, a value, and perhaps a remark on when it applies.
type Pair<'c> = (&'c str, &'c str, Option<&'static str>);

pub(super) fn panels(cib: &Cib, name: &str) -> Markup {
    let own =
        |section| cib.section(section).into_iter().flat_map(ElementRef::children).find(|node| node.attr("uname") == Some(name));
    let transient = own("status").and_then(|state| state.child("transient_attributes"));
    let mut attributes = pairs(own("nodes"), "instance_attributes", None);
    attributes.extend(pairs(transient, "instance_attributes", Some("transient")));
    // The cluster keeps its own notes there. The page shows the failures in a better form.
    attributes.retain(|(name, ..)| !["#", "fail-count-", "last-failure-"].iter().any(|prefix| name.starts_with(prefix)));
    let ways = fencing_ways(&FenceSetup::read(cib, &Settings { now: now(), ..Settings::default() }), name);
    html! {
        section.panel #attributes {
            div.title { h2 { "Attributes" } (form_link("attributes", Some(name), "Edit attributes")) }
            (list(&attributes, "The node has no attributes."))
        }
        section.panel #capacities {
            div.title { h2 { "Capacities" } (form_link("capacities", Some(name), "Edit capacities")) }
            (list(&pairs(own("nodes"), "utilization", None), "No capacities are set."))
        }
        section.panel #devices {
            div.title { h2 { "Fence devices" } (form_link("levels", Some(name), "Fencing levels")) }
            @if ways.is_empty() { p.soft { "No device can fence this node." } } @else { p { (ways.join(", or else ")) } }
        }
    }
}

fn pairs<'c>(owner: Option<ElementRef<'c>>, kind: &str, remark: Option<&'static str>) -> Vec<Pair<'c>> {
    let mut pairs = Vec::new();
    for set in owner.into_iter().flat_map(ElementRef::children).filter(|set| set.name() == kind) {
        let remark = set.child("rule").map(|_| "while its rule applies").or(remark);
        pairs.extend(set.children_named("nvpair").filter_map(|pair| Some((pair.attr("name")?, pair.attr("value")?, remark))));
    }
    pairs
}

fn list(pairs: &[Pair<'_>], if_empty: &str) -> Markup {
    let secrets = SecretNames::default();
    html! {
        @if pairs.is_empty() { p.soft { (if_empty) } } @else {
            dl.pairs {
                @for (name, value, remark) in pairs {
                    div { dt { (name) @if let Some(remark) = remark { " " small { "(" (remark) ")" } } } dd { (secrets.shown(name, value)) } }
                }
            }
        }
    }
}
