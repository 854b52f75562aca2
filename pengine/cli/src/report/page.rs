//! The frame of the report, and the parts that the engine's sections lack.

use maud::{DOCTYPE, Markup, PreEscaped, html};
use pengine::Rebalancing;
use pengine::audit::Verdict;
use pengine::report::web::{FILTER, FRAME_STYLE, SCRIPT, STYLE};

/// So many single points of failure are in sight. The others are folded.
const SHOWN: usize = 5;

/// All that a report says. The sections are HTML.
pub(super) struct Page {
    pub(super) cluster: Option<String>,
    /// The file or the daemon that the CIB came from.
    pub(super) source: String,
    /// The time that the plan is made for.
    pub(super) time: String,
    pub(super) summary: String,
    pub(super) rebalancing: Option<Rebalancing>,
    pub(super) failures: String,
    /// The verdict of the audit, or why it could not begin. `None` if the user wants no audit.
    pub(super) audit: Option<Result<Verdict, String>>,
    pub(super) findings: String,
    pub(super) plan: String,
    pub(super) transition: String,
    pub(super) scores: String,
}

impl Page {
    pub(super) fn to_html(&self) -> String {
        let title = self.cluster.as_ref().map_or_else(|| "Cluster report".to_owned(), |name| format!("Report on {name}"));
        let page = html! {
            (DOCTYPE)
            html lang="en" {
                head {
                    meta charset="utf-8";
                    meta name="viewport" content="width=device-width, initial-scale=1";
                    meta name="color-scheme" content="light dark";
                    meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'";
                    title { (title) " · " (self.time) }
                    style { (PreEscaped(STYLE)) (PreEscaped(FRAME_STYLE)) }
                    script { (PreEscaped(SCRIPT)) }
                }
                body { (self.side_bar()) main { h1 { (title) } (self.content()) } }
            }
        };
        page.into_string() + "\n"
    }

    fn side_bar(&self) -> Markup {
        let sections = [
            ("#summary", "Summary", true),
            ("#failures", "Failed operations", !self.failures.is_empty()),
            ("#audit", "Audit", self.audit.is_some()),
            ("#plan", "Plan", true),
            ("#findings", "Findings", true),
            ("#transition", "Transition", true),
            ("#scores", "Scores", true),
        ];
        html! {
            header {
                span.brand { "pengine" }
                @if let Some(name) = &self.cluster { strong.cluster { (name) } }
                nav aria-label="Sections" { @for (target, text, exists) in sections { @if exists { a href=(target) { (text) } } } }
            }
        }
    }

    /// The sections, in the order in which a reader needs them.
    fn content(&self) -> Markup {
        let panel = |section: &str| html! { div.panel { (PreEscaped(section)) } };
        html! {
            p.soft #origin { "As of " (self.time) ". Made from " (self.source) " by pengine " (env!("CARGO_PKG_VERSION")) "." }
            (PreEscaped(&self.summary))
            @if let Some(rebalancing) = &self.rebalancing { p.verdict.notable #rebalancing { (rebalancing) } }
            (panel(&self.failures))
            @if let Some(audit) = &self.audit {
                div.panel {
                    section #audit {
                        h2 { "Audit" }
                        @match audit {
                            Ok(verdict) => { (audit_results(verdict)) }
                            Err(reason) => { p.verdict.notable { "The audit could not run: " (reason) } }
                        }
                    }
                }
            }
            (PreEscaped(FILTER))
            @for section in [&self.plan, &self.findings, &self.transition, &self.scores] { (panel(section)) }
        }
    }
}

fn audit_results(verdict: &Verdict) -> Markup {
    let class = match (verdict.sound, verdict.without_fencing || !verdict.warnings.is_empty()) {
        (true, false) => "good",
        (true, true) => "notable",
        (false, _) => "bad",
    };
    let points: Vec<Markup> = verdict
        .weak_points
        .iter()
        .map(|point| html! { li { (point.to_text()) "." @for cause in &point.causes { " " span.soft { (cause) } } } })
        .collect();
    let (shown, others) = points.split_at(points.len().min(SHOWN));
    html! {
        p.verdict.(class) { (verdict.headline()) }
        @if !shown.is_empty() { h3 { "Single points of failure" } ul { @for point in shown { (point) } } }
        @if !others.is_empty() { details { summary { (others.len()) " more" } ul { @for point in others { (point) } } } }
        details { summary { "The whole result, with its warnings and assumptions" } pre { (verdict.to_text()) } }
    }
}
