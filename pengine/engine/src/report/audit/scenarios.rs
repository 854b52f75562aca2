//! Shows each scenario of an audit: a table, then the details.

use crate::analysis::audit::{AuditReport, Disturbance, End, Move, Scenario, ScenarioReport};
use crate::report::Page;
use crate::report::explain::{section, text_of};

use super::words::{counted, cycle_of, scenario_text, shortened};

/// An audit with more scenarios or services is shortened.
const LARGE: usize = 100;

impl AuditReport {
    /// The scenarios as readable text. [`Verdict`](crate::analysis::audit::Verdict) also has the causes and the assumptions.
    #[must_use]
    pub fn to_text(&self) -> String {
        let mut page = Page::new(false);
        page.line(self.headline());
        if self.start != End::Settled {
            page.line("The cluster does not become stable even without a failure.");
            section(&mut page, "What is done", &cycle_of(&self.start), |page, round| page.item(round));
        }
        section(&mut page, "Not running even without a failure", &self.stopped, |page, service| page.item(service));
        let lines = |at: &ScenarioReport| format!("{}: {}", scenario_text(&at.scenario), cycle_of(&at.end).join(", "));
        let restless = self.scenarios.iter().filter(|at| at.end != End::Settled).map(lines);
        section(&mut page, "The cluster never becomes stable", &self.shortened(restless.collect(), "scenarios"), |page, line| {
            page.item(line)
        });
        let points = self
            .single_points
            .iter()
            .map(|at| format!("{}: {}", scenario_text(&at.scenario), self.shortened(at.lost.clone(), "resources").join(", ")));
        section(&mut page, "Single points of failure", &self.shortened(points.collect(), "scenarios"), |page, line| {
            page.item(line)
        });
        self.write_scenarios(&mut page);
        text_of(page)
    }

    /// For a large cluster, this leaves out scenarios that change nothing, and shortens long lists.
    pub(super) fn write_scenarios(&self, page: &mut Page) {
        self.write_table(page);
        self.write_details(page);
        if self.is_large() {
            page.blank();
            page.line("Long lists are shortened. --output-as=json has all of them.");
        }
    }

    fn is_large(&self) -> bool {
        self.scenarios.len().max(self.services.len()) > LARGE
    }

    /// The first entries of a list, if the audit is large, and how many others there are.
    fn shortened(&self, list: Vec<String>, what: &str) -> Vec<String> {
        if self.is_large() { shortened(list, what) } else { list }
    }

    fn headline(&self) -> String {
        if self.services.is_empty() {
            return "No resource is running, so the audit could not test how resources survive failures.".to_owned();
        }
        let sound = self.scenarios.iter().filter(|at| at.is_sound()).count();
        let (services, all) = (counted(self.services.len(), "resource"), counted(self.scenarios.len(), "scenario"));
        format!("{services}, {all}: {sound} passed, {} failed.", self.scenarios.len() - sound)
    }

    fn write_table(&self, page: &mut Page) {
        let names: Vec<String> = self.scenarios.iter().map(|at| scenario_text(&at.scenario)).collect();
        let width = names.iter().map(|name| name.chars().count()).max().unwrap_or_default();
        page.blank();
        page.line(format_args!("{:width$}  survive  lost  move  disturbed  transitions", ""));
        let is_shown = |at: &ScenarioReport| !self.is_large() || at.scenario.concerns_nodes() || !is_quiet(at);
        for (name, at) in names.iter().zip(&self.scenarios).filter(|(_, at)| is_shown(at)) {
            let [survive, lost, moved, disturbed] =
                [at.survives.len(), at.lost.len() + at.demoted.len(), at.moved.len(), at.disturbed.len()];
            let rounds = if at.end == End::Settled { at.rounds.to_string() } else { "never rests".to_owned() };
            page.line(format_args!("{name:width$}  {survive:>7}  {lost:>4}  {moved:>4}  {disturbed:>9}  {rounds:>11}"));
        }
        let left_out = self.scenarios.iter().filter(|at| !is_shown(at)).count();
        if left_out > 0 {
            page.line(format_args!(
                "Not shown: {} in which no resource is lost, moved or disturbed.",
                counted(left_out, "scenario")
            ));
        }
    }

    fn write_details(&self, page: &mut Page) {
        let lines = |select: &dyn Fn(&ScenarioReport) -> Vec<String>| -> Vec<String> {
            let texts = self.scenarios.iter().map(|at| (scenario_text(&at.scenario), select(at)));
            let texts = texts.filter(|(_, items)| !items.is_empty());
            let texts = texts.map(|(name, items)| format!("{name}: {}", self.shortened(items, "resources").join(", ")));
            self.shortened(texts.collect(), "scenarios")
        };
        let write = |page: &mut Page, line: &String| page.item(line);
        section(page, "Lost", &lines(&lost_services), write);
        section(page, "No longer promoted anywhere", &lines(&|at| at.demoted.clone()), write);
        section(page, "On fewer nodes", &lines(&reductions), write);
        section(page, "Moves", &lines(&|at| at.moved.iter().map(move_text).collect()), write);
        section(page, "Interrupted although their own node did not fail", &lines(&disturbances), write);
        let is_moved = |at: &Disturbance| matches!(at, Disturbance::Moved(_));
        if self.scenarios.iter().any(|at| at.disturbed.iter().any(is_moved)) {
            page.blank();
            page.line("A higher resource-stickiness may prevent moves of resources whose own node did not fail.");
        }
        let single_node = self.single_node_services.iter().map(|at| format!("{}: {}", at.service, at.node));
        section(
            page,
            "Resources that have no other node to fail over to",
            &self.shortened(single_node.collect(), "resources"),
            write,
        );
    }
}

/// Whether a scenario concerns no other service than the one that fails.
fn is_quiet(at: &ScenarioReport) -> bool {
    let changed = at.demoted.len() + at.reduced.len() + at.moved.len() + at.disturbed.len();
    at.end == End::Settled && changed == 0 && lost_services(at).is_empty()
}

/// The services that are lost, without one that is itself the cause.
pub(super) fn lost_services(at: &ScenarioReport) -> Vec<String> {
    let is_cause = |lost: &String| matches!(&at.scenario, Scenario::StartFailure { service } if service == lost);
    at.lost.iter().filter(|lost| !is_cause(lost)).cloned().collect()
}

fn move_text(at: &Move) -> String {
    let from = if at.from.is_empty() { "nowhere".to_owned() } else { at.from.join(" and ") };
    format!("{} ({from} -> {})", at.service, at.to.join(" and "))
}

fn reductions(at: &ScenarioReport) -> Vec<String> {
    at.reduced.iter().map(|at| format!("{} ({} -> {})", at.service, at.from, at.to)).collect()
}

fn disturbances(at: &ScenarioReport) -> Vec<String> {
    let text = |at: &Disturbance| match at {
        Disturbance::Moved(moved) => move_text(moved),
        Disturbance::Restarted { service, node } => format!("{service} (restarted on {node})"),
    };
    at.disturbed.iter().map(text).collect()
}
