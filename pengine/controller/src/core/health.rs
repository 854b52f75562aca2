//! Problems that need attention.

use pengine::cib::{UnheededOption, unheeded_options};
use pengine_control::{Health, Problem, ProblemKind, Reply, ReplyDetails};

use super::problems::has_chain;
use super::{Core, RequestSource, acls_are_enabled, unsupported};

/// How the name of a private node attribute begins that says why an alert has failed there. The alert's id follows.
pub const FAILED_ALERT: &str = "failed-alert-";

impl Core {
    pub(super) fn health_reply(&self, source: &RequestSource) -> Reply {
        let mut details = ReplyDetails::default();
        if source.details.takes_details {
            details.notes = self.notes();
        }
        let mut health = self.health();
        // These causes may name constraints and attributes that access control lists hide.
        if source.limited.is_some() && acls_are_enabled(self.document.cib()) {
            health.problems.iter_mut().filter(|problem| has_chain(problem)).for_each(|problem| problem.cause.clear());
        }
        source.details.reply_with(Reply::Health(Box::new(health)), &details)
    }

    pub(crate) fn health(&self) -> Health {
        let failed_fencing = self.failed_fencing();
        let mut problems = self.problems(&failed_fencing);
        let repeated = self.repeated_actions(&problems);
        problems.retain(|problem| problem.kind != ProblemKind::FailedResource || !is_about(&repeated, problem));
        problems.extend(repeated);
        problems.extend(self.unsupported());
        problems.extend(self.useless_watchdogs());
        problems.extend(self.unheeded_options());
        problems.extend(self.unsaved_configurations());
        problems.extend(self.nodes_that_cannot_leave());
        problems.extend(self.failed_alerts());
        problems.sort_by_key(|problem| problem.kind);
        Health { problems, failed_fencing, local_copy: None }
    }

    /// The resources whose actions are repeated without lasting effect.
    fn repeated_actions(&self, problems: &[Problem]) -> Vec<Problem> {
        let cause =
            |resource: &str| problems.iter().find(|problem| problem.subject == resource).map(|problem| problem.cause.clone());
        let problem = |resource: &String| Problem {
            kind: ProblemKind::RepeatedActions,
            subject: resource.clone(),
            text: format!("{resource} is restarted again and again without lasting effect, by now with pauses"),
            cause: cause(resource).unwrap_or_default(),
            remedy: format!("pengine resource cleanup {resource}"),
        };
        self.backoff.repeated().iter().map(problem).collect()
    }

    /// The nodes that want to leave, and stay although the cluster has done all that it can.
    fn nodes_that_cannot_leave(&self) -> impl Iterator<Item = Problem> {
        let is_at_rest = !self.is_busy() && !self.timer.is_due(self.now);
        let leaving = self.membership.members.iter().filter(move |member| is_at_rest && self.shutdown.is_leaving(&member.name));
        leaving.map(|member| Problem {
            kind: ProblemKind::Other,
            subject: member.name.clone(),
            text: format!("{} wants to leave, and stays because its services can't be stopped", member.name),
            cause: String::new(),
            remedy: "repair these services, or make them unmanaged so that they go on without the daemon".to_owned(),
        })
    }

    /// A node could save the configuration, or could not.
    pub fn note_disk(&mut self, node: &str, error: Option<String>) {
        if let Some(details) = self.nodes.get_mut(node) {
            details.disk_error = error;
        }
    }

    /// The nodes that have an old configuration on their disks.
    fn unsaved_configurations(&self) -> impl Iterator<Item = Problem> {
        self.nodes.iter().filter_map(|(node, details)| {
            Some(Problem {
                kind: ProblemKind::Other,
                subject: node.clone(),
                text: format!("{node} can't save the configuration, and has it only in memory"),
                cause: details.disk_error.clone()?,
                remedy: format!("make room in the state folder of {node}, or repair its disk; it then saves by itself"),
            })
        })
    }

    /// The configured alerts whose last call on a node has failed.
    fn failed_alerts(&self) -> impl Iterator<Item = Problem> {
        let alerts = self.document.cib().section("alerts").into_iter().flat_map(|section| section.children_named("alert"));
        alerts.filter_map(|alert| alert.id()).flat_map(|id| {
            let failures =
                self.shared.attributes.get(&format!("{FAILED_ALERT}{id}")).into_iter().flat_map(|failed| &failed.hidden);
            failures.filter_map(move |(node, cause)| {
                Some(Problem {
                    kind: ProblemKind::Other,
                    subject: node.clone(),
                    text: format!("the alert {id} has failed on {node}, so its recipients may have missed events"),
                    cause: cause.clone()?,
                    remedy: "repair the alert's program; its next success ends this".to_owned(),
                })
            })
        })
    }

    /// Options that are configured and have no effect.
    fn unheeded_options(&self) -> impl Iterator<Item = Problem> {
        unheeded_options(self.document.cib()).map(|option| Problem {
            kind: ProblemKind::UnheededOption,
            subject: option.name.to_owned(),
            text: unheeded_text(option),
            cause: String::new(),
            remedy: String::new(),
        })
    }

    /// The resources that the daemon doesn't support.
    fn unsupported(&self) -> Vec<Problem> {
        let problem = |found: unsupported::Unsupported| Problem {
            kind: ProblemKind::Unsupported,
            text: found.to_string(),
            subject: found.resource,
            cause: String::new(),
            remedy: String::new(),
        };
        unsupported::unsupported(self.document.cib()).into_iter().map(problem).collect()
    }
}

/// The message about an option that has no effect.
pub(super) fn unheeded_text(UnheededOption { name, instead }: UnheededOption) -> String {
    format!("the option {name} has no effect: {instead}")
}

/// Whether one of these problems has the same subject as another one.
fn is_about(problems: &[Problem], other: &Problem) -> bool {
    problems.iter().any(|problem| problem.subject == other.subject)
}
