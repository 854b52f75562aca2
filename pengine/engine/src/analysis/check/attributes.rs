//! Finds XML attributes that an element can't have.

use super::{Code, collector::FindingCollector};
use crate::base::spelling::{nearest, suggestion};
use crate::cib::attributes_of;

pub(super) fn check(collector: &mut FindingCollector<'_>) {
    let allows_any = collector.follows_no_schema();
    for element in collector.configuration() {
        let Some(known) = attributes_of(element.tag_name().name()) else { continue };
        for attribute in element.attributes().filter(|attribute| attribute.namespace().is_none()) {
            let name = attribute.name();
            if known.clone().any(|known| known == name) {
                continue;
            }
            let meant = nearest(name, known.clone());
            // Without a schema, unknown attributes are meta-attributes of a resource (CIB-116).
            if meant.is_some() || !allows_any {
                let message = format!("<{}> has no attribute '{name}'{}", element.tag_name().name(), suggestion(meant));
                collector.note_attribute(Code::UnknownAttribute, element, &attribute, message);
            }
        }
    }
}
