//! The definition of a resource: its element and what is read from it once, for all instances.

use std::sync::Arc;

use crate::cib::ElementId;
use crate::model::Op;

/// A resource's own element, with the parts that are read from it once.
#[derive(Debug, Clone)]
pub struct Definition {
    /// The id in the configuration.
    pub id: String,
    /// The resource's own element, among the definitions.
    pub element: ElementId,
    /// The element in the CIB that it is a copy of, if there is one.
    pub source: Option<ElementId>,
    /// The kind of resource that it defines.
    pub kind: ElementKind,
    /// The template that it uses.
    pub template: Option<String>,
    /// Its operations.
    pub ops: Arc<[Op]>,
    /// Its name-value sets. They are listed here because a group's element may have thousands of other children.
    pub sets: Arc<[ElementId]>,
}

/// The kind of resource that an element defines (RSC-4).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ElementKind {
    Primitive,
    Group,
    Clone,
    Bundle,
}

impl ElementKind {
    /// Parses the name of an element. Other names define no resource.
    #[must_use]
    pub fn parse(name: &str) -> Option<Self> {
        const NAMES: [(&str, ElementKind); 4] = [
            ("primitive", ElementKind::Primitive),
            ("group", ElementKind::Group),
            ("clone", ElementKind::Clone),
            ("bundle", ElementKind::Bundle),
        ];
        NAMES.iter().find(|(known, _)| known.eq_ignore_ascii_case(name)).map(|(_, kind)| *kind)
    }
}
