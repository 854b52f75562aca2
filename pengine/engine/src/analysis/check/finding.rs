//! The result of a check: findings with their places in the text.

use std::ops::Range;

use super::Code;
use crate::model::Severity;

/// The findings of a check, in the order of the text.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Findings {
    /// The findings.
    pub findings: Vec<Finding>,
}

/// A problem or a likely mistake in a configuration.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Finding {
    /// The kind of the finding.
    pub code: Code,
    /// Its severity.
    pub severity: Severity,
    /// What is wrong.
    pub message: String,
    /// The id of the element, or of the nearest one around it that has an id.
    pub id: Option<String>,
    /// Where it is.
    #[cfg_attr(feature = "serde", serde(flatten))]
    pub place: Place,
    /// A related place, with a label.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub related: Option<(Place, String)>,
}

/// A place in the text.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Place {
    /// The line, from 1.
    pub line: u32,
    /// The character in the line, from 1.
    pub column: u32,
    /// The bytes of the text.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub span: Range<usize>,
}
