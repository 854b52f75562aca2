//! Why a configuration is refused.

use crate::analysis::check::{Code, Finding};
use crate::cib::CibError;
use crate::model::Severity;

/// Why a configuration is refused.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{}", .problems.join("; "))]
#[non_exhaustive]
pub struct ConfigError {
    /// Each problem in a sentence.
    pub problems: Vec<String>,
}

impl ConfigError {
    pub(super) fn of(problems: impl IntoIterator<Item = impl ToString>) -> Self {
        Self { problems: problems.into_iter().map(|problem| problem.to_string()).collect() }
    }

    /// Fails if there is any problem.
    pub(super) fn if_any(problems: Vec<String>) -> Result<(), Self> {
        if problems.is_empty() { Ok(()) } else { Err(Self { problems }) }
    }

    /// Fails if there is any finding.
    pub(super) fn of_findings<'f>(findings: impl Iterator<Item = &'f Finding>) -> Result<(), Self> {
        let text = |finding: &Finding| match &finding.id {
            Some(id) => format!("{} (in '{id}')", finding.message),
            None => finding.message.clone(),
        };
        Self::if_any(findings.map(text).collect())
    }
}

impl From<CibError> for ConfigError {
    fn from(error: CibError) -> Self {
        Self::of([error])
    }
}

pub(super) fn is_error(finding: &Finding) -> bool {
    finding.severity == Severity::Error
}

/// Old files may have names that mean nothing. In a program they are typing errors.
pub(super) fn is_error_in_program(finding: &Finding) -> bool {
    is_error(finding) || matches!(finding.code, Code::UnknownNode | Code::UnknownOption | Code::MisplacedSetting)
}
