//! Elements that an `XPath` expression selects, and the paths of elements.

use pengine::Cib;
use pengine::cib::{ElementId, ElementRef};

use crate::session::ToolError;
use pengine_controller::xpath;

/// The elements that an expression selects, in document order. If it selects an attribute, the attribute's element counts.
pub(crate) fn select(cib: &Cib, expression: &str) -> Result<Vec<ElementId>, ToolError> {
    let selected = xpath::select(cib, &[expression]).map_err(|error| {
        ToolError::usage(format_args!("'{expression}' is no XPath expression that can be used: {}", error.reason))
    })?;
    Ok(selected.into_iter().flatten().collect())
}

/// The path of an element, as an expression that selects it.
pub(crate) fn path_of(element: ElementRef<'_>) -> String {
    let steps: Vec<String> = std::iter::successors(Some(element), |at| at.parent()).map(step).collect();
    steps.into_iter().rev().collect()
}

/// The last step of an element's path.
pub(super) fn step(element: ElementRef<'_>) -> String {
    match element.id() {
        Some(id) => format!("/{}[@id='{id}']", element.name()),
        None => format!("/{}", element.name()),
    }
}
