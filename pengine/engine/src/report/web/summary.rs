//! The section at the top: whether everything is well, and how much happens.

use std::collections::{BTreeSet, HashMap};
use std::fmt::Write;

use crate::analysis::check::Findings;
use crate::cib::Escaped;
use crate::model::Severity;
use crate::report::document::Verb;

use super::nodes::Node;
use super::services::Service;

/// What the cluster can do with services, as one of them and as several do it. The first entries are always shown.
const VERBS: [(Verb, &str, &str); 10] = [
    (Verb::Start, "service starts", "services start"),
    (Verb::Stop, "service stops", "services stop"),
    (Verb::Move, "service moves", "services move"),
    (Verb::Restart, "service restarts", "services restart"),
    (Verb::Promote, "service is promoted", "services are promoted"),
    (Verb::Demote, "service is demoted", "services are demoted"),
    (Verb::Migrate, "service migrates", "services migrate"),
    (Verb::Recover, "service is recovered", "services are recovered"),
    (Verb::Reload, "service reloads", "services reload"),
    (Verb::RePromote, "service is promoted again", "services are promoted again"),
];
const ALWAYS_SHOWN: usize = 5;

pub(super) fn section(
    maintenance: bool,
    failed: usize,
    nodes: &[Node<'_>],
    services: &[Service<'_>],
    found: &Findings,
    named: &[String],
) -> String {
    let changes = nodes.iter().any(Node::changes) || services.iter().any(Service::changes);
    let mut problems = problems(maintenance, failed, nodes, services);
    // Without a count, the worst problem itself is the headline.
    let (headline, named) = named.split_at(usize::from(problems.is_empty() && !named.is_empty()));
    problems.extend(headline.iter().cloned());
    let named: String = named.iter().map(|problem| format!("<p>{}.</p>\n", Escaped(problem))).collect();
    let (class, verdict) = verdict(&problems, mistakes(found), changes);
    let mut page =
        format!("<section id=\"summary\">\n<p class=\"verdict {class}\">{verdict}</p>\n{named}<ul class=\"counts\">\n");
    page.push_str(&count(number(nodes, Node::is_fenced), "node is to be fenced", "nodes are to be fenced", "#plan", "Fence"));
    let numbers = services_by_verb(services);
    for (at, (verb, one, several)) in VERBS.into_iter().enumerate() {
        let number = numbers.get(verb.as_str()).copied().unwrap_or_default();
        if number > 0 || at < ALWAYS_SHOWN {
            page.push_str(&count(number, one, several, "#plan", verb.as_str()));
        }
    }
    page.push_str(&count(found.findings.len(), "finding of check", "findings of check", "#findings", ""));
    page + "</ul>\n</section>\n"
}

/// Writes a number that leads to its details. The script then shows only those with this action.
fn count(number: usize, one: &str, several: &str, target: &str, action: &str) -> String {
    match number {
        0 => format!("<li class=\"none\"><span><strong>0</strong> {several}</span></li>\n"),
        _ => {
            let what = if number == 1 { one } else { several };
            format!("<li><a href=\"{target}\" data-state=\"{action}\"><strong>{number}</strong> {what}</a></li>\n")
        }
    }
}

fn services_by_verb(services: &[Service<'_>]) -> HashMap<&'static str, usize> {
    let mut numbers = HashMap::new();
    for service in services {
        let actions = || service.actions.iter().filter(|action| !action.blocked);
        let promotion = actions().any(|action| action.promotes_besides()).then_some(Verb::Promote);
        let verbs: BTreeSet<&str> = actions().map(|action| action.action).chain(promotion).map(Verb::as_str).collect();
        verbs.into_iter().for_each(|verb| *numbers.entry(verb).or_default() += 1);
    }
    numbers
}

fn number<T>(all: &[T], has: impl Fn(&T) -> bool) -> usize {
    all.iter().filter(|entry| has(entry)).count()
}

/// Counts the findings that say that something is wrong.
fn mistakes(found: &Findings) -> usize {
    found.findings.iter().filter(|finding| finding.severity >= Severity::Warning).count()
}

/// Says what is wrong with the cluster itself.
fn problems(maintenance: bool, failed: usize, nodes: &[Node<'_>], services: &[Service<'_>]) -> Vec<String> {
    let blocked = services.iter().flat_map(|service| &service.actions).filter(|action| action.blocked).count();
    let counts = [
        (number(nodes, Node::is_fenced), "node has to be fenced", "nodes have to be fenced"),
        (number(nodes, Node::stays_down), "node is down", "nodes are down"),
        (number(services, Service::is_missing), "service doesn't run afterwards", "services don't run afterwards"),
        (number(services, Service::stays_failed), "service stays failed", "services stay failed"),
        (number(services, Service::loses_promotion), "service is no longer promoted", "services are no longer promoted"),
        (failed, "operation has failed", "operations have failed"),
        (blocked, "planned action can't be done", "planned actions can't be done"),
    ];
    let mut problems: Vec<String> = maintenance.then(|| "the cluster is in maintenance mode".to_owned()).into_iter().collect();
    let counts = counts.into_iter().filter(|&(number, ..)| number > 0);
    problems.extend(counts.map(|(number, one, several)| format!("{number} {}", if number == 1 { one } else { several })));
    problems
}

/// Returns the class and the text of the line that says whether everything is well.
fn verdict(problems: &[String], mistakes: usize, changes: bool) -> (&'static str, String) {
    let (class, mut line) = match (problems, mistakes, changes) {
        ([], 0, false) => return ("good", "Everything is well. There is nothing to do.".to_owned()),
        ([], 0, true) => return ("good", "Nothing is wrong. The cluster only has to carry out the plan.".to_owned()),
        ([], ..) => ("notable", "The cluster is well, but its configuration isn't: ".to_owned()),
        _ => ("bad", format!("Not everything is well: {}", problems.join(", "))),
    };
    if mistakes > 0 {
        let separator = if problems.is_empty() { "" } else { ", " };
        let what = if mistakes == 1 { "likely mistake" } else { "likely mistakes" };
        let _ = write!(line, "{separator}check finds {mistakes} {what}");
    }
    (class, line + ".")
}
