//! Why a configuration is refused.

use crate::analysis::check::{Code, Finding};
use crate::base::limits::Excess;
use crate::cib::edit::is_id;
use crate::cib::{CibError, xml_id};
use crate::model::Severity;

/// Why a configuration is refused.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{}", .problems.join("; "))]
#[non_exhaustive]
pub struct ConfigError {
    /// Each problem in a sentence.
    pub problems: Vec<String>,
    /// The same problems as values, in the same order.
    pub mistakes: Vec<Mistake>,
}

/// One of the reasons why a configuration is refused.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[non_exhaustive]
pub struct Mistake {
    /// What is wrong.
    pub kind: MistakeKind,
    /// The id or name of what is wrong, if it has one.
    pub id: Option<String>,
}

/// What is wrong with a configuration.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "snake_case"))]
#[non_exhaustive]
pub enum MistakeKind {
    /// A text can't be read, or a value can't be stored.
    Unreadable,
    /// An id or a name has a form that isn't allowed.
    InvalidId,
    /// An id or a name appears twice.
    Duplicate,
    /// What an update changes or removes doesn't exist.
    Unknown,
    /// An update removes a resource that another one needs, or a node that may still run resources.
    StillNeeded,
    /// An amount is more than the scheduler can count, or the configuration is past a limit.
    TooLarge,
    /// The settings of a resource or a constraint don't fit together, so one of them would have no effect.
    Inconsistent,
    /// Nothing can fence.
    NoFencing,
    /// What `pengine check` reports with this code.
    Finding(Code),
}

/// A mistake with its sentence.
pub(super) type Complaint = (Mistake, String);

impl MistakeKind {
    pub(super) fn about(self, id: &str, text: String) -> Complaint {
        (Mistake { kind: self, id: Some(id.to_owned()) }, text)
    }
}

impl ConfigError {
    pub(super) fn of(kind: MistakeKind, problems: impl IntoIterator<Item = impl ToString>) -> Self {
        let (mistakes, problems) = problems.into_iter().map(|problem| (Mistake { kind, id: None }, problem.to_string())).unzip();
        Self { problems, mistakes }
    }

    /// Fails if there is any complaint.
    pub(super) fn if_any(complaints: impl IntoIterator<Item = Complaint>) -> Result<(), Self> {
        let (mistakes, problems): (Vec<_>, _) = complaints.into_iter().unzip();
        if mistakes.is_empty() { Ok(()) } else { Err(Self { problems, mistakes }) }
    }

    /// Fails if there is any finding.
    pub(super) fn of_findings<'f>(findings: impl Iterator<Item = &'f Finding>) -> Result<(), Self> {
        Self::if_any(findings.map(|Finding { code, id, message, .. }| {
            let text = id.as_ref().map_or_else(|| message.clone(), |id| format!("{message} (in '{id}')"));
            (Mistake { kind: MistakeKind::Finding(*code), id: id.clone() }, text)
        }))
    }
}

impl From<Excess> for ConfigError {
    fn from(excess: Excess) -> Self {
        Self { problems: vec![excess.to_string()], mistakes: vec![Mistake { kind: MistakeKind::TooLarge, id: excess.element }] }
    }
}

impl From<CibError> for ConfigError {
    fn from(error: CibError) -> Self {
        Self::of(MistakeKind::Unreadable, [error])
    }
}

/// The complaint about an id that isn't allowed, with one that is.
pub(super) fn invalid_id(id: &str) -> Option<Complaint> {
    (!is_id(id)).then(|| {
        let prefix = if id.starts_with(char::is_alphabetic) { "" } else { "id-" };
        let usable = xml_id(&format!("{prefix}{id}"));
        let text = format!("'{id}' is no id: begin with a letter, and use letters, digits, '.', '-' and '_', as in '{usable}'");
        MistakeKind::InvalidId.about(id, text)
    })
}

/// The complaints about the amounts of a node or resource. Like Pacemaker's, the scheduler would cut them down silently.
pub(super) fn excessive_amounts<'a>(owner: &str, amounts: impl IntoIterator<Item = &'a (String, String)>) -> Vec<Complaint> {
    let excessive = amounts.into_iter().filter(|(_, amount)| amount.parse::<u64>().is_ok() && amount.parse::<i32>().is_err());
    let text = |name, amount| format!("the {name} of '{owner}' is {amount}, but can be at most {}; use a larger unit", i32::MAX);
    excessive.map(|(name, amount)| MistakeKind::TooLarge.about(owner, text(name, amount))).collect()
}

pub(super) fn is_error(finding: &Finding) -> bool {
    finding.severity == Severity::Error
}

/// Old files may have settings that the cluster ignores or reads otherwise. In a program they are mistakes.
pub(super) fn is_error_in_program(finding: &Finding) -> bool {
    is_error(finding)
        || matches!(
            finding.code,
            Code::UnknownNode
                | Code::UnknownOption
                | Code::UnknownMetaAttribute
                | Code::MisplacedSetting
                | Code::SuspiciousUnit
                | Code::SchedulerWarning
        )
}
