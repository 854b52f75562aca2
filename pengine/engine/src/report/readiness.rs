//! The words for what a node lacks for a resource.

use std::fmt;

use crate::analysis::readiness::{Gap, GapKind, Unready};
use crate::base::shell::pengine_command;

/// What is wrong, as a clause about the node.
impl fmt::Display for Gap {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let detail = &self.detail;
        match self.kind {
            GapKind::Agent => write!(out, "the agent {detail} is missing or damaged there"),
            GapKind::Unit => write!(out, "the unit {detail} doesn't exist there"),
            GapKind::MaskedUnit => write!(out, "the unit {detail} is masked there"),
            GapKind::BrokenUnit => write!(out, "systemd can't load the unit {detail} there"),
            GapKind::Program => write!(out, "the program {detail} is missing or not executable there"),
            GapKind::Software => write!(out, "its agent misses a program there ({detail})"),
            GapKind::Path => write!(out, "{detail} doesn't exist there"),
            GapKind::Secret => write!(out, "{detail}"),
            GapKind::Rejected => write!(out, "its agent's validate-all fails there, but not on another node ({detail})"),
            GapKind::FailedProbe if detail.is_empty() => write!(out, "its last probe has failed there"),
            GapKind::FailedProbe => write!(out, "its last probe has failed there ({detail})"),
        }
    }
}

/// The node, the resource and the gap in one clause.
impl fmt::Display for Unready {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{} can't run {}, because {}", self.node, self.resource, self.gap)
    }
}

impl Unready {
    /// What an administrator can do about it.
    #[must_use]
    pub fn remedy(&self) -> String {
        let Self { resource, node, gap: Gap { kind, detail } } = self;
        let repair = match kind {
            GapKind::Agent | GapKind::Program => format!("install {detail} on {node}"),
            GapKind::Unit => format!("install {detail} on {node}, and run 'systemctl daemon-reload' there"),
            GapKind::MaskedUnit => format!("run 'systemctl unmask {detail}' on {node}"),
            GapKind::BrokenUnit => format!("correct the unit on {node}; 'systemctl status {detail}' there says what is wrong"),
            GapKind::Software => format!("install the missing program on {node}"),
            GapKind::Path => format!("provide {detail} on {node}, as on the other nodes"),
            GapKind::Secret => format!("copy the secret to {node} with 'cibsecret sync'"),
            GapKind::FailedProbe => {
                format!("once that is corrected on {node}, run '{}'", pengine_command(&["resource", "cleanup", resource, node]))
            }
            GapKind::Rejected => {
                format!("correct that on {node}; 'crm_resource --resource {resource} --validate' there repeats the check")
            }
        };
        // An agent is called less often than files are looked for.
        let is_of_agent = matches!(kind, GapKind::Software | GapKind::Rejected);
        let again = if is_of_agent {
            format!(". Then run '{}'", pengine_command(&["resource", "refresh", resource]))
        } else {
            String::new()
        };
        let ban = pengine_command(&["configure", "location", &format!("{resource}-not-on-{node}"), resource, "-inf:", node]);
        format!("{repair}{again}. If {resource} is not meant to run there: {ban}")
    }
}
