//! The section at the top: whether everything is well, and how much happens.

use std::collections::{BTreeSet, HashMap};

use maud::{Markup, html};

use crate::analysis::check::Findings;
use crate::analysis::outcome::Outcome;
use crate::model::Severity;
use crate::report::document::Verb;
use crate::report::lists::with_verb;
use crate::report::outcome::Tense;

use super::nodes::Node;
use super::services::Service;

/// What the cluster can do with resources, as one of them and as several do it. The first entries are always shown.
const VERBS: [(Verb, &str, &str); 10] = [
    (Verb::Start, "resource starts", "resources start"),
    (Verb::Stop, "resource stops", "resources stop"),
    (Verb::Move, "resource moves", "resources move"),
    (Verb::Restart, "resource restarts", "resources restart"),
    (Verb::Promote, "resource is promoted", "resources are promoted"),
    (Verb::Demote, "resource is demoted", "resources are demoted"),
    (Verb::Migrate, "resource migrates", "resources migrate"),
    (Verb::Recover, "resource is recovered", "resources are recovered"),
    (Verb::Reload, "resource reloads", "resources reload"),
    (Verb::RePromote, "resource is promoted again", "resources are promoted again"),
];
const ALWAYS_SHOWN: usize = 5;

pub(super) fn section(
    outcome: &Outcome,
    maintenance: bool,
    failed: usize,
    nodes: &[Node<'_>],
    services: &[Service<'_>],
    found: &Findings,
    named: &[String],
) -> Markup {
    let mut problems = problems(outcome, maintenance, failed, nodes, services);
    // Without a count, the worst problem itself is the headline.
    let (worst, named) = named.split_at(usize::from(problems.is_empty() && !outcome.is_alarming() && !named.is_empty()));
    problems.extend(worst.iter().map(|problem| format!("{problem}.")));
    let mistakes = mistakes(found);
    let (class, headline) = headline(outcome, &problems, mistakes);
    let numbers = services_by_verb(services);
    html! {
        section #summary {
            div.banner.(class) {
                div {
                    p.headline { (headline) }
                    @if mistakes > 0 {
                        p { "The configuration has " (mistakes) @if mistakes == 1 { " likely mistake." } @else { " likely mistakes." } }
                    }
                }
            }
            @if !named.is_empty() { ul.problems { @for problem in named { li.bad { (problem) "." } } } }
            ul.counts {
                (count(nodes.iter().filter(|node| node.is_fenced()).count(), ["node is to be fenced", "nodes are to be fenced"], "#plan", "Fence"))
                @for (index, (verb, one, several)) in VERBS.into_iter().enumerate() {
                    @let number = numbers.get(verb.as_str()).copied().unwrap_or_default();
                    @if number > 0 || index < ALWAYS_SHOWN { (count(number, [one, several], "#plan", verb.as_str())) }
                }
                (count(found.findings.len(), ["finding of the check", "findings of the check"], "#findings", ""))
            }
        }
    }
}

/// A number that leads to its details. The script then shows only those with this action.
fn count(number: usize, [one, several]: [&str; 2], target: &str, action: &str) -> Markup {
    let text = html! { strong { (number) } " " (if number == 1 { one } else { several }) };
    html! { @if number == 0 { li.none { span { (text) } } } @else { li { a href=(target) data-state=(action) { (text) } } } }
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

/// Counts the findings that say that something is wrong.
fn mistakes(found: &Findings) -> usize {
    found.findings.iter().filter(|finding| finding.severity >= Severity::Warning).count()
}

/// What is wrong with the cluster itself, beyond the outcome.
fn problems(outcome: &Outcome, maintenance: bool, failed: usize, nodes: &[Node<'_>], services: &[Service<'_>]) -> Vec<String> {
    let counted = |number: usize, one: &str, several: &str| match number {
        0 => None,
        1 => Some(format!("One {one}.")),
        _ => Some(format!("{number} {several}.")),
    };
    let is_told = |name: &&str| outcome.fenced.iter().chain(&outcome.unfenced).any(|node| node == name);
    let down = Vec::from_iter(nodes.iter().filter(|node| node.stays_down()).map(|node| node.name).filter(|name| !is_told(name)));
    let blocked = services.iter().flat_map(|service| &service.actions).filter(|action| action.blocked).count();
    let problems = [
        maintenance.then(|| "The cluster is in maintenance mode.".to_owned()),
        (!down.is_empty()).then(|| with_verb(&down, "is offline.", "are offline.")),
        counted(failed, "operation has failed", "operations have failed"),
        counted(blocked, "planned action can't be done", "planned actions can't be done"),
    ];
    problems.into_iter().flatten().collect()
}

/// Returns the class and the text of the line that says whether the cluster is healthy.
fn headline(outcome: &Outcome, problems: &[String], mistakes: usize) -> (&'static str, String) {
    // Beside the present state, "is fenced" would read as if that were done.
    let due = Outcome { unfenced: outcome.fenced.clone(), ..Outcome::default() }.obstacle_text(Tense::Present);
    let sentences =
        Vec::from_iter(due.into_iter().chain(Outcome { fenced: Vec::new(), ..outcome.clone() }.sentences(Tense::Future)));
    if outcome.is_alarming() || !outcome.fenced.is_empty() || !problems.is_empty() {
        return ("bad", [&sentences, problems].concat().join(" "));
    }
    let text = if sentences.is_empty() {
        "The cluster is healthy.".to_owned()
    } else {
        format!("Nothing has failed. {}", sentences.join(" "))
    };
    (if mistakes > 0 { "notable" } else { "good" }, text)
}
