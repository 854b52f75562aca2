//! Prints and changes the parameters and attributes of a resource.

use pengine::Cib;
use pengine::cib::edit::pairs_named;
use pengine::cib::{ElementId, ElementRef};
use pengine::record::Parts;
use pengine_control::{AgentRequest, UtilizationOwner};
use pengine_controller::core::base_name;
use pengine_controller::core::change::Editor;

use super::CrmResource;
use crate::session::{Session, ToolError};
use crate::xml;

/// The element of a resource, or of the resource of an instance.
pub(super) fn element(cib: &mut Cib, resource: &str) -> Result<ElementId, ToolError> {
    Editor::new(cib).resource(base_name(resource)).map_err(ToolError::no_such)
}

/// The primitives of a resource, which may be one that a bundle creates.
pub(super) fn parts<'c>(cib: &'c Cib, resource: &'c str) -> Result<Parts<'c>, ToolError> {
    let id = base_name(resource);
    Parts::of(cib.root(), id).ok_or_else(|| ToolError::no_such(Editor::new(&mut cib.clone()).unknown_resource(id)))
}

impl CrmResource {
    pub(super) fn get(&self, session: &mut Session<'_>, resource: &str, name: &str) -> Result<String, ToolError> {
        let (id, owned) = (resource.to_owned(), name.to_owned());
        let value = if self.element {
            let mut cib = session.cib()?;
            element(&mut cib, resource).map(|element| cib.element(element).attr(name).map(str::to_owned))?
        } else if self.utilization {
            session.value(AgentRequest::GetUtilization { of: UtilizationOwner::Resource(id), name: owned })?
        } else {
            session.value(AgentRequest::GetParameter { resource: id, name: owned, meta: self.meta })?
        };
        let value = value.ok_or_else(|| ToolError::no_such(format_args!("resource '{resource}' has no attribute '{name}'")))?;
        if session.is_xml {
            return Ok(xml::element(
                "list",
                &[("name", "attributes"), ("count", "1")],
                &xml::text("item", &[("name", name)], &value),
            ));
        }
        Ok(value + "\n")
    }

    pub(super) fn set(
        &self,
        session: &mut Session<'_>,
        resource: &str,
        name: &str,
        value: Option<&str>,
    ) -> Result<(), ToolError> {
        if self.utilization {
            let (of, value) = (UtilizationOwner::Resource(resource.to_owned()), value.map(str::to_owned));
            return session.make_change(AgentRequest::SetUtilization { of, name: name.to_owned(), value }).map(drop);
        }
        session.change_cib(&|cib| {
            let owner = element(cib, resource)?;
            let (mut editor, kind) = (Editor::new(cib), if self.meta { "meta_attributes" } else { "instance_attributes" });
            // A meta-attribute that a cloned resource doesn't have goes to the clone, because it counts for all instances in
            // any case.
            let own = editor.get(owner);
            let clone = own.parent().filter(|at| {
                self.meta && matches!(at.name(), "clone" | "master") && pairs_named(own, kind, name).next().is_none()
            });
            let clone = clone.map(ElementRef::element_id);
            match (self.element, &self.set_name, value) {
                (true, _, Some(value)) => editor.tree().set(owner, name, value),
                (true, _, None) => editor.tree().unset(owner, name),
                (false, Some(set), _) => editor.sets(owner, kind).set_in(set, name, value),
                (false, None, _) => editor.sets(clone.unwrap_or(owner), kind).set(name, value),
            }
            Ok(())
        })
    }
}
