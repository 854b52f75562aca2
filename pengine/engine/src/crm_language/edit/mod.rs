//! Small changes of a configuration: removing, renaming, and setting single values.

mod operations;
mod remove;
mod rename;
mod value;

use super::command::CommandKind;
use super::load::{defines_id, elements, id_of};
use super::nearest;
use crate::base::spelling::suggestion;
use crate::cib::{EditableCib, ElementId, ElementRef};

pub use operations::{add_advised_monitors, leaves_unmonitored, names_monitor};
pub use remove::remove;
pub use rename::rename;
pub use value::{set_value, value};

/// Attributes of constraints that name a resource.
const REFERENCES: [&str; 4] = ["rsc", "with-rsc", "first", "then"];

/// Why a configuration can't be changed so.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[allow(missing_docs)] // The messages say it.
pub enum EditError {
    #[error("there is no '{id}' in the configuration{}", suggestion(nearest.as_deref()))]
    Unknown { id: String, nearest: Option<String> },
    #[error("'{id}' already exists")]
    Exists { id: String },
    #[error("'{id}' can't be an id: an id begins with a letter, and has only letters, digits, '_', '-' and '.'")]
    InvalidId { id: String },
    #[error("'{path}' is not the path of a setting; write for example 'web.port' or 'web.meta.target-role'")]
    NoPath { path: String },
    #[error("'{id}' has no attributes to set")]
    NoAttributes { id: String },
    #[error("'{id}' has no attribute '{name}'; it has {}", known.join(", "))]
    UnknownAttribute { id: String, name: String, known: Vec<&'static str> },
    #[error("'{id}' has no operation '{operation}'; add it with 'edit {id}'")]
    NoOperation { id: String, operation: String },
    #[error("'{id}' has {count} operations named '{operation}'; change them with 'edit {id}'")]
    SeveralOperations { id: String, operation: String, count: usize },
    #[error("'{id}' is nested inside '{owner}', and can't be used on its own here; specify '{owner}'")]
    Inner { id: String, owner: String },
    #[error("a node can't be renamed here, because its name comes from corosync")]
    NodeName,
}

/// Returns the element with an id that a command can name.
#[must_use]
pub fn element<'c>(cib: &'c EditableCib, id: &str) -> Option<ElementRef<'c>> {
    find(cib, id).ok().map(|(_, element)| cib.element(element))
}

/// Finds an element that a command can name.
fn find(cib: &EditableCib, id: &str) -> Result<(CommandKind, ElementId), EditError> {
    let all = elements(cib);
    // A remote node shares its name with its connection, which is what commands mean.
    let named = all.iter().filter(|&&(kind, element)| id_of(kind, element) == id);
    let found = named.min_by_key(|(_, element)| element.name() == "node" && element.attr("type") == Some("remote"));
    found.map(|(kind, element)| (*kind, element.element_id())).ok_or_else(|| {
        let has_part =
            |element: ElementRef<'_>| element.descendants().any(|part| part.attr("id") == Some(id) && defines_id(part));
        if let Some(owner) = all.iter().find(|(_, element)| has_part(*element)).and_then(|(_, element)| element.id()) {
            return EditError::Inner { id: id.to_owned(), owner: owner.to_owned() };
        }
        let known = all.iter().map(|&(kind, element)| id_of(kind, element));
        EditError::Unknown { id: id.to_owned(), nearest: nearest(id, known) }
    })
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use crate::crm_language::{LoadMode, LoadOptions, WriteOptions, load, write};

    fn cib(text: &str) -> EditableCib {
        let mut cib = EditableCib::empty("pacemaker-4.0");
        load(&mut cib, text, &LoadOptions::new(LoadMode::Replace)).unwrap();
        cib
    }

    fn text(cib: &EditableCib) -> String {
        write(cib, &WriteOptions::default()).replace(" \\\n\t", " ")
    }

    const WEB: &str = "primitive ip IPaddr2\nprimitive web apache\nprimitive db mysql\ngroup site ip web\nclone all db\n\
                       colocation near inf: site db\norder first all ip web";

    #[test]
    fn removing_a_resource_removes_its_constraints_and_empty_containers() {
        let mut cib = cib(WEB);
        assert_eq!(remove(&mut cib, &["db".to_owned()]).unwrap(), ["db", "all", "near"]);
        assert_eq!(text(&cib), "primitive ip IPaddr2\nprimitive web apache\ngroup site ip web\norder first _rsc_set_ ip web\n");
        assert_eq!(remove(&mut cib, &["site".to_owned()]).unwrap(), ["site"]);
        assert!(matches!(remove(&mut cib, &["wbe".to_owned()]), Err(EditError::Unknown { .. })));
    }

    #[test]
    fn renaming_changes_all_references() {
        let mut cib = cib(WEB);
        rename(&mut cib, "db", "data").unwrap();
        assert!(text(&cib).contains("clone all data\n") && text(&cib).contains("inf: site data\n"));
        assert_eq!(rename(&mut cib, "data", "web"), Err(EditError::Exists { id: "web".to_owned() }));
        assert_eq!(rename(&mut cib, "data", "1st"), Err(EditError::InvalidId { id: "1st".to_owned() }));
    }

    #[test]
    fn values_are_found_in_any_list() {
        let mut cib = cib("primitive a.b Dummy params x=1 meta priority=2\ngroup g a.b\nproperty maintenance-mode=false");
        assert_eq!(value(&cib, "a.b.x").unwrap().as_deref(), Some("1"));
        set_value(&mut cib, "a.b.priority", Some("3")).unwrap();
        set_value(&mut cib, "a.b.y", Some("new")).unwrap();
        set_value(&mut cib, "g.meta.target-role", Some("Stopped")).unwrap();
        set_value(&mut cib, "a.b.x", None).unwrap();
        set_value(&mut cib, "cib-bootstrap-options.maintenance-mode", Some("true")).unwrap();
        let expected = "primitive a.b Dummy params y=new meta priority=3\ngroup g a.b meta target-role=Stopped\n\
                        property cib-bootstrap-options: maintenance-mode=true\n";
        assert_eq!(text(&cib), expected);
        assert!(matches!(value(&cib, "x"), Err(EditError::NoPath { .. })));
    }

    #[test]
    fn the_first_setting_of_an_action_adds_its_operation() {
        let mut cib = cib("primitive a Dummy op monitor interval=10s\nprimitive b Dummy");
        set_value(&mut cib, "a.start.timeout", Some("120s")).unwrap();
        set_value(&mut cib, "b.monitor.interval", Some("5s")).unwrap();
        let expected = "primitive a Dummy op monitor interval=10s op start interval=0s timeout=120s\n\
                        primitive b Dummy op monitor interval=5s\n";
        assert_eq!(text(&cib), expected);
        for (path, value) in [("a.strat.timeout", Some("9s")), ("a.stop.timeout", None), ("a.stop.timeuot", Some("9s"))] {
            assert!(set_value(&mut cib, path, value).is_err(), "{path}");
        }
        assert_eq!(text(&cib), expected);
    }

    #[test]
    fn operations_and_constraints_have_values_too() {
        let mut cib = cib(
            "primitive a Dummy op monitor interval=10s op start\nprimitive b Dummy\ncolocation c inf: a b\nlocation l a rule 1: x eq 1",
        );
        set_value(&mut cib, "a.monitor.timeout", Some("7s")).unwrap();
        set_value(&mut cib, "c.score", Some("-inf")).unwrap();
        assert!(text(&cib).contains("op monitor interval=10s timeout=7s") && text(&cib).contains("colocation c -inf: a b"));
        assert!(matches!(set_value(&mut cib, "a.monitor.colour", Some("7s")), Err(EditError::UnknownAttribute { .. })));
        assert_eq!(
            remove(&mut cib, &["l-rule".to_owned()]),
            Err(EditError::Inner { id: "l-rule".to_owned(), owner: "l".to_owned() })
        );
    }
}
