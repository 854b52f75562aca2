//! Finds ids that are defined twice.

use rustc_hash::FxHashMap;

use super::Code;
use super::collector::{FindingCollector, defines_id};

pub(super) fn check(collector: &mut FindingCollector<'_>) {
    let mut nodes = FxHashMap::default();
    for element in collector.configuration() {
        let Some(id) = element.attribute("id") else { continue };
        let first = if defines_id(element) {
            collector.element(id).filter(|first| *first != element)
        } else if element.has_tag_name("node") {
            nodes.insert(id, element)
        } else {
            None
        };
        if let Some(first) = first {
            collector.note_pair(Code::DuplicateId, element, (first, "the other one"), format!("the id '{id}' appears twice"));
        }
    }
}
