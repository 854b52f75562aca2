//! Shows the verdict of an audit. For a healthy cluster of any size it fits one screen.

use std::collections::BTreeSet;

use crate::analysis::audit::{Assumption, Cause, End, Scenario, ScenarioReport, Verdict, WeakPoint};
use crate::analysis::explain::{Chain, Fact};
use crate::report::Page;
use crate::report::explain::{section, text_of};

use super::scenarios::lost_services;
use super::words::{counted, cycle_of, listed, scenario_text, shortened};

/// How many weak points are shown, unless all are asked for.
const SHOWN: usize = 10;

impl Verdict {
    /// The verdict in one line.
    #[must_use]
    pub fn headline(&self) -> String {
        if !self.anything_runs {
            return "FAILED: no resource is running, so the audit could not test how resources survive failures.".to_owned();
        }
        let report = &self.report;
        let restless = report.start != End::Settled || report.scenarios.iter().any(|at| at.end != End::Settled);
        let some = |count: usize, what: &str, rest: &str| (count > 0).then(|| format!("{} {rest}", counted(count, what)));
        let problems = [
            some(self.weak_points.len(), "single point", "of failure"),
            some(report.stopped.len(), "resource", self.idle_words()),
            some(self.unpromoted.len(), "resource", "without a primary"),
            (!self.unfenced_storage.is_empty()).then(|| "shared storage without fencing".to_owned()),
            restless.then(|| "in some scenarios the cluster keeps repeating actions without end".to_owned()),
        ];
        let problems: Vec<String> = problems.into_iter().flatten().collect();
        let tried =
            format!("{} tested in {}", counted(report.services.len(), "resource"), counted(report.scenarios.len(), "scenario"));
        let has_gaps = self.assumptions.iter().any(|assumption| matches!(assumption, Assumption::AcceptedLosses(_)));
        let every = if has_gaps { "except for the accepted losses, every" } else { "every" };
        let verdict = if self.sound && self.without_fencing {
            format!(
                "PASSED without fencing: {every} resource survives each single failure that was simulated, but only if a lost \
                 node is really off ({tried})."
            )
        } else if self.sound {
            format!("PASSED: {every} resource survives each single failure that was simulated ({tried}).")
        } else {
            format!("FAILED: {} ({tried}).", problems.join(", "))
        };
        // These gaps matter, also if no scenario shows them.
        let gravest = self.warnings.iter().find(|warning| warning.is_grave());
        verdict + &gravest.map_or_else(String::new, |warning| format!(" Warning: {warning}."))
    }

    /// What the lack of fencing means for shared storage, if the audit fails for that.
    #[must_use]
    pub fn split_brain_text(&self) -> Option<String> {
        (!self.unfenced_storage.is_empty()).then(|| {
            format!(
                "Fencing is disabled. If a node hangs or is cut off, two nodes write to {} at once (split brain), which can \
                 destroy the data. Add a fence device, and enable fencing.",
                listed(&self.unfenced_storage, "resources")
            )
        })
    }

    /// A service that has failed may still run, for example after a failed stop.
    fn idle_words(&self) -> &'static str {
        let is_failure = |chain: &Chain| matches!(chain.fact, Fact::Failure { .. });
        let has_failure = |cause: &Cause| matches!(cause, Cause::Decision(chains) if chains.iter().any(is_failure));
        if self.idle_causes.iter().any(has_failure) { "not working" } else { "not running" }
    }

    /// The verdict, the single points of failure with their causes, the assumptions, and a line for each kind of scenario.
    #[must_use]
    pub fn to_text(&self) -> String {
        let mut page = self.page(SHOWN);
        if self.anything_runs {
            self.write_summary(&mut page);
            if self.names_options {
                page.blank();
                page.line("--all shows each scenario.");
            }
        }
        text_of(page)
    }

    /// The same with each scenario.
    #[must_use]
    pub fn to_full_text(&self) -> String {
        let mut page = self.page(usize::MAX);
        if self.anything_runs {
            self.report.write_scenarios(&mut page);
        }
        text_of(page)
    }

    fn page(&self, shown: usize) -> Page {
        let mut page = Page::new(false);
        page.line(self.headline());
        let losses = self.weak_points.iter().flat_map(|point| point.demoted.iter().chain(&point.lost));
        let mut named = BTreeSet::new();
        let affected = self.unpromoted.iter().chain(&self.report.stopped).chain(losses).filter(|name| named.insert(*name));
        let affected: Vec<String> = affected.cloned().collect();
        if !affected.is_empty() {
            page.line(format_args!("This affects {}.", listed(&affected, "resources")));
        }
        if let Some(risk) = self.split_brain_text() {
            page.line(self.with_option(risk, Some(" To accept the risk instead, use --accept-split-brain.")));
        }
        let (points, others) = self.weak_points.split_at(shown.min(self.weak_points.len()));
        section(&mut page, "Single points of failure", points, |page, point| {
            self.write_causes(page, &point.to_text(), &point.causes)
        });
        if !others.is_empty() {
            page.line(format_args!("  and {} more", others.len()));
        }
        if let Some(idle) = losses_text(&self.report.stopped, self.idle_words(), &self.unpromoted) {
            section(&mut page, "Even if nothing happens", &[idle], |page, idle| self.write_causes(page, idle, &self.idle_causes));
        }
        section(&mut page, "What helps", &self.remedies, |page, remedy| page.item(remedy));
        let pinned = BTreeSet::from_iter(self.weak_points.iter().flat_map(WeakPoint::pinned).map(String::as_str));
        if self.names_options && !pinned.is_empty() {
            page.blank();
            let list = Vec::from_iter(pinned).join(",");
            page.line(format_args!("If a resource belongs to one node on purpose, accept its loss: --accept-loss {list}"));
        }
        section(&mut page, "The cluster never becomes stable", &self.unrest(), |page, line| page.item(line));
        section(
            &mut page,
            "Resources that are kept in place, because they would move back and forth",
            &self.ended_loops(),
            |page, line| page.item(line),
        );
        section(&mut page, "Resources that should stop but keep running", &self.stuck_plans, |page, plan| {
            self.write_causes(page, &scenario_text(&plan.scenario), &plan.causes);
        });
        section(&mut page, "Warnings", &self.warnings, |page, warning| page.item(self.with_option(warning, warning.option())));
        section(&mut page, "The audit assumes", &self.assumptions, |page, assumption| {
            page.item(self.with_option(assumption, assumption.option()))
        });
        page
    }

    fn with_option(&self, text: impl std::fmt::Display, option: Option<&str>) -> String {
        format!("{text}{}", option.filter(|_| self.names_options).unwrap_or_default())
    }

    fn write_causes(&self, page: &mut Page, effect: &str, causes: &[Cause]) {
        page.open(effect);
        for cause in causes {
            for sentence in cause.sentences() {
                page.item(self.with_option(sentence, cause.option()));
            }
        }
        page.end();
    }

    /// The scenarios that don't end. A loop that is understood is told once.
    fn unrest(&self) -> Vec<String> {
        let ends = self.report.scenarios.iter().map(|at| (scenario_text(&at.scenario), &at.end));
        let ends = std::iter::once(("without any failure".to_owned(), &self.report.start)).chain(ends);
        let restless = Vec::from_iter(ends.filter(|(_, end)| **end != End::Settled));
        let (Some(found), [(first, _), others @ ..]) = (&self.first_loop, &restless[..]) else {
            let lines = restless.iter().map(|(name, end)| format!("{name}: {}", cycle_of(end).join(", ")));
            return shortened(lines.collect(), "scenarios");
        };
        let passage = found.passage();
        let mut lines = vec![format!("{first}: {}", passage.text)];
        lines.extend(passage.items.iter().map(ToString::to_string));
        lines.extend(
            (!others.is_empty()).then(|| format!("it also stays unstable in {}", counted(others.len(), "other scenario"))),
        );
        lines
    }

    fn ended_loops(&self) -> Vec<String> {
        let scenarios = self.report.scenarios.iter().filter(|at| !at.kept.is_empty());
        let lines = scenarios.map(|at| format!("{}: {}", scenario_text(&at.scenario), listed(&at.kept, "resources")));
        shortened(lines.collect(), "scenarios")
    }

    fn write_summary(&self, page: &mut Page) {
        page.blank();
        page.line(format_args!("{:28}  scenarios  lose resources  disturb others", ""));
        for alike in self.report.scenarios.chunk_by(|one, other| kind_text(&one.scenario) == kind_text(&other.scenario)) {
            let count = |is_meant: fn(&ScenarioReport) -> bool| alike.iter().filter(|at| is_meant(at)).count();
            let losing = count(|at| !lost_services(at).is_empty() || !at.demoted.is_empty());
            let (all, disturbing) = (alike.len(), count(|at| !at.disturbed.is_empty()));
            let kind = alike.first().map_or("", |at| kind_text(&at.scenario));
            page.line(format_args!("{kind:28}  {all:>9}  {losing:>14}  {disturbing:>14}"));
        }
    }
}

impl WeakPoint {
    /// The failure and what it costs, in one line.
    #[must_use]
    pub fn to_text(&self) -> String {
        format!("{}: {}", scenario_text(&self.scenario), losses_text(&self.lost, "lost", &self.demoted).unwrap_or_default())
    }
}

/// Says which services are in a bad state, and which have no primary. Nothing if there are none.
fn losses_text(gone: &[String], state: &str, unpromoted: &[String]) -> Option<String> {
    let part = |names: &[String], one: &str, several: &str, rest: &str| {
        (!names.is_empty())
            .then(|| format!("{} {} {rest}", listed(names, "resources"), if names.len() == 1 { one } else { several }))
    };
    let parts = [part(unpromoted, "has", "have", "no primary"), part(gone, "is", "are", state)];
    parts.into_iter().flatten().reduce(|first, second| format!("{first}; {second}"))
}

fn kind_text(scenario: &Scenario) -> &'static str {
    match scenario {
        Scenario::NodeFailure { .. } => "a node fails",
        Scenario::Standby { .. } => "a node goes into standby",
        Scenario::ResourceFailure { .. } => "a resource fails",
        Scenario::StopFailure { .. } => "a stop fails",
        Scenario::StartFailure { .. } => "a start fails everywhere",
        Scenario::QuorumLoss => "quorum is lost",
        Scenario::PairFailure { .. } => "two nodes fail",
        Scenario::DomainFailure { .. } => "a whole domain fails",
    }
}
