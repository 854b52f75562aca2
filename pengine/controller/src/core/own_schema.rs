//! Remembers the schema of a user's configuration. The cluster works with the newest one, which an older Pacemaker refuses.

use pengine::cib::EditableCib;
use pengine::{Cib, CibError};

/// The attribute of the root element that has the user's schema. Older nodes keep it without knowing it.
pub(super) const OWN_SCHEMA: &str = "pengine-own-schema";
/// The oldest schema that allows all that an upgrade writes.
const OLDEST: &str = "pacemaker-3.0";

/// Parses a user's configuration, and notes its schema in it if that is an older one.
///
/// # Errors
///
/// Those of [`Cib::parse`].
pub fn parse_noting_schema(text: impl Into<String>) -> Result<Cib, CibError> {
    let mut cib = Cib::parse(text)?;
    if let Some(schema) = cib.upgraded_from().map(|schema| schema.max(OLDEST).to_owned()) {
        set_own_schema(&mut cib, Some(&schema));
    }
    Ok(cib)
}

/// The older schema that the user's configuration has.
#[must_use]
pub fn own_schema(cib: &Cib) -> Option<&str> {
    cib.root().attr(OWN_SCHEMA)
}

/// Gives a configuration another schema. None is the newest one.
pub fn set_own_schema(cib: &mut Cib, schema: Option<&str>) {
    let root = cib.root().element_id();
    match schema {
        Some(schema) => cib.tree_mut().set(root, OWN_SCHEMA, schema),
        None => cib.tree_mut().unset(root, OWN_SCHEMA),
    }
}

/// The text of a document with the user's schema.
#[must_use]
pub fn with_own_schema(xml: String) -> String {
    let Some(mut cib) = xml.contains(OWN_SCHEMA).then(|| EditableCib::parse(&xml).ok()).flatten() else { return xml };
    let Some(schema) = cib.root().attr(OWN_SCHEMA).map(str::to_owned) else { return xml };
    let root = cib.root().element_id();
    cib.tree_mut().set(root, "validate-with", &schema);
    cib.tree_mut().unset(root, OWN_SCHEMA);
    cib.to_xml()
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn a_schema_survives_the_upgrade() {
        for (given, shown) in [("3.9", "3.9"), ("3.10", "3.10"), ("1.2", "3.0"), ("4.0", "4.0")] {
            let cib = parse_noting_schema(format!(r#"<cib validate-with="pacemaker-{given}"><configuration/></cib>"#)).unwrap();
            let saved = parse_noting_schema(cib.to_xml()).unwrap().to_xml();
            assert!(with_own_schema(saved).starts_with(&format!(r#"<cib validate-with="pacemaker-{shown}">"#)));
        }
    }
}
