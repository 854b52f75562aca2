//! A picture of where each service ran, with a mark for each entry of the history.
//!
//! All steps have the same width, because clusters are quiet for months and then do much in seconds. Positions from left to right are
//! percentages, so the picture fills a wide window, and scrolls in a narrow one.

use std::collections::BTreeSet;

use maud::{Markup, html};

use super::lanes::{Lane, Stretch, lanes};
use super::{PATH, path_of};
use crate::clock::time_text;
use crate::links::service_path;
use crate::past::{Entry, Kind, Places};

/// How many services are drawn.
const MOST_LANES: usize = 25;
/// The least width of a step, the height of a lane, and that of the times and marks above the lanes. `history.css` has the heights, too.
const STEP: usize = 88;
const LANE: usize = 32;
const HEAD: usize = 64;
/// The width of a letter in a bar, and that of the space around the text.
const LETTER: usize = 7;
const PADDING: usize = 18;
/// How many colours `history.css` has for nodes.
const COLOURS: usize = 6;

const KINDS: [Kind; 4] = [Kind::Failure, Kind::Fencing, Kind::Change, Kind::Other];

/// The section with the picture. Without the present state, it ends at the last entry.
pub(super) fn element(entries: &[Entry], present: Option<&Places>, filter: &str) -> Markup {
    let steps: Vec<&Places> = entries.iter().map(|entry| &entry.before).chain(present).collect();
    let mut lanes = lanes(&steps, entries, filter);
    let all = lanes.len();
    lanes.truncate(MOST_LANES);
    let nodes = steps.iter().flat_map(|places| places.values()).flat_map(|nodes| nodes.keys()).map(String::as_str);
    let picture = Picture { entries, present, nodes: nodes.collect::<BTreeSet<_>>().into_iter().collect() };
    html! {
        section.panel #timeline {
            h2 { "Where resources ran" }
            @if entries.is_empty() {
                p.soft { "There is nothing to draw yet. When resources start, move or fail, a picture here shows where each of them ran." }
            } @else {
                @if all > MOST_LANES || !filter.is_empty() {
                    form.buttons method="get" action=(PATH) role="search" {
                        input type="search" name="service" value=(filter) aria-label="Part of a resource's name" placeholder="Part of a name";
                        button { "Filter" }
                        @if all > MOST_LANES { span.soft { "These are " (MOST_LANES) " of " (all) " resources, those that changed last first." } }
                        @if !filter.is_empty() { a href=(PATH) { "Show all" } }
                    }
                }
                @if all == 0 && !filter.is_empty() {
                    p { "No resource has “" (filter) "” in its name." }
                } @else {
                    (picture.element(&lanes))
                    ul.legend {
                        @for kind in KINDS { li { span aria-hidden="true" { (sign(kind)) } (name(kind)) } }
                        li { "★ primary" }
                        li { "The steps are not to scale." }
                    }
                    details { summary { "The timeline as text" } (picture.text(&lanes)) }
                }
            }
        }
    }
}

fn name(kind: Kind) -> &'static str {
    match kind {
        Kind::Failure => "Failure",
        Kind::Fencing => "Fencing",
        Kind::Change => "Change of the configuration",
        Kind::Other => "Other event",
    }
}

/// The shape of a mark, around the origin. Each kind has its own, for those who can't tell the colours apart.
fn shape(kind: Kind) -> Markup {
    html! {
        @match kind {
            Kind::Failure => { circle.grave r="9" {} path.cross d="M-4-4 4 4M4-4-4 4" {} }
            Kind::Fencing => { rect.grave x="-9" y="-9" width="18" height="18" rx="3" {} path.bolt d="M2-7-5 1h4l-1 6 7-8h-4z" {} }
            Kind::Change => { path.edit d="M0-9 9 0 0 9-9 0z" {} }
            Kind::Other => { circle.other r="5" {} }
        }
    }
}

/// A mark as a small picture of its own.
pub(super) fn sign(kind: Kind) -> Markup {
    html! { svg.sign viewBox="-10 -10 20 20" width="20" height="20" role="img" aria-label=(name(kind)) { (shape(kind)) } }
}

struct Picture<'p> {
    entries: &'p [Entry],
    present: Option<&'p Places>,
    /// All nodes, by name.
    nodes: Vec<&'p str>,
}

impl Picture<'_> {
    /// The width of some steps, which is also where the next one begins.
    fn share(&self, steps: usize) -> String {
        let thousandths = steps * 100_000 / (self.entries.len() + 1);
        format!("{}.{:03}%", thousandths / 1000, thousandths % 1000)
    }

    fn element(&self, lanes: &[Lane<'_>]) -> Markup {
        let height = HEAD + lanes.len() * LANE;
        let exists = |service| self.present.is_some_and(|present| present.contains_key(service));
        html! {
            div.timeline {
                ul {
                    @for Lane { service, .. } in lanes {
                        li title=(service) { @if exists(*service) { a href=(service_path(service)) { (service) } } @else { (service) } }
                    }
                }
                div {
                    svg width=((self.entries.len() + 1) * STEP) height=(height) role="group" aria-label="Where each resource ran. The same follows as text." {
                        g aria-hidden="true" {
                            (self.axis(height))
                            @for (row, lane) in lanes.iter().enumerate() {
                                @for stretch in &lane.stretches { (self.bar(stretch, HEAD + row * LANE)) }
                            }
                        }
                        @for (at, entry) in self.entries.iter().enumerate() {
                            (self.mark(at, HEAD - LANE / 2, entry.kind, name(entry.kind)))
                        }
                        @for (row, lane) in lanes.iter().enumerate() {
                            @for &at in &lane.failures {
                                (self.mark(at, HEAD + row * LANE + LANE / 2, Kind::Failure, &format!("Failure of {}", lane.service)))
                            }
                        }
                    }
                }
            }
        }
    }

    /// A line with the time for each entry. Each has its date, because only a part of the picture may be in view.
    fn axis(&self, height: usize) -> Markup {
        let times: Vec<String> = self.entries.iter().map(|entry| time_text(entry.decision.time)).collect();
        let part = |at: usize, part: usize| times.get(at).and_then(|time| time.split(' ').nth(part));
        html! {
            @for at in 0..times.len() {
                @let x = self.share(at + 1);
                text.time.date x=(x) y="14" { (part(at, 0).unwrap_or_default()) }
                text.time x=(x) y="30" { (part(at, 1).unwrap_or_default()) }
                line x1=(x) x2=(x) y1=(HEAD - LANE / 2) y2=(height) {}
            }
            text.time.end x="100%" dx="-4" y="30" { @if self.present.is_some() { "now" } @else { "?" } }
        }
    }

    fn bar(&self, stretch: &Stretch<'_>, top: usize) -> Markup {
        let colour = stretch.main_node().and_then(|node| self.nodes.binary_search(&node).ok()).map(|at| at % COLOURS);
        let class = match colour {
            Some(colour) => format!("node-{colour}"),
            None if stretch.nodes.is_empty() => "stopped".to_owned(),
            None if stretch.is_unknown() => "unknown".to_owned(),
            None => "several".to_owned(),
        };
        let room = (stretch.steps.len() * STEP - PADDING) / LETTER;
        // A narrow window shows the right end first.
        let is_long = stretch.steps.len() > 3 && stretch.steps.end > self.entries.len();
        html! {
            svg class=(class) x=(self.share(stretch.steps.start)) y=(top + 4) width=(self.share(stretch.steps.len())) height=(LANE - 8) {
                title { (stretch.text("(promoted)")) }
                rect width="100%" height="100%" rx="5" {}
                text.end[is_long] x=(if is_long { "100%" } else { "0" }) dx=(if is_long { -8 } else { 12 }) y="16" { (stretch.label(room)) }
            }
        }
    }

    /// A mark that leads to the entry at a position.
    fn mark(&self, at: usize, y: usize, kind: Kind, what: &str) -> Markup {
        html! {
            @if let Some(entry) = self.entries.get(at) {
                svg.mark x=(self.share(at + 1)) y=(y) {
                    a href=(path_of(entry)) aria-label={ (what) ", " (time_text(entry.decision.time)) } {
                        title { (entry.decision.to_line()) }
                        rect.reach x="-14" y="-14" width="28" height="28" {}
                        (shape(kind))
                    }
                }
            }
        }
    }

    fn text(&self, lanes: &[Lane<'_>]) -> Markup {
        let time = |at: Option<usize>| {
            let entry = at.and_then(|at| self.entries.get(at));
            html! { @if let Some(entry) = entry { a href=(path_of(entry)) { (time_text(entry.decision.time)) } } @else { "before the first entry" } }
        };
        html! {
            dl {
                @for lane in lanes {
                    dt { (lane.service) }
                    @for stretch in &lane.stretches {
                        dd {
                            @if !stretch.nodes.is_empty() && !stretch.is_unknown() { "on " } (stretch.text("(promoted)")) " from " (time(stretch.steps.start.checked_sub(1)))
                            " until " @if stretch.steps.end > self.entries.len() { "now" } @else { (time(stretch.steps.end.checked_sub(1))) }
                        }
                    }
                    @for &at in &lane.failures { dd { "failed at " (time(Some(at))) } }
                }
            }
        }
    }
}
