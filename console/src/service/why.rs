//! Lays a diagnosis out: the state, the cause, what helps and the scores. The rest is folded away.

use maud::{Markup, html};
use pengine::Cib;
use pengine::cib::Score;
use pengine::explain::{Chain, Diagnosis, Fact, FailureNote, NodeVerdict, PlacementLink, PlacementReason, Relation};
use pengine::report::passage::{Item, Passage, Topic};

use crate::diagnosis::{entry, passages};
use crate::links::node_path;
use crate::overview::Board;
use crate::session::Session;
use crate::wish::{Action, Wish, suggestion};

/// The id of the colocations that keep a group together.
const GROUP_MEMBERS: &str = "#group-members";
/// So many nodes have their scores in sight.
const SHOWN_NODES: usize = 6;

/// The engine's words about a service, sorted by what they are for.
pub(super) struct Why<'d> {
    diagnosis: &'d Diagnosis,
    /// What it does now and next.
    pub(super) headline: String,
    /// The nearest first.
    causes: Vec<Cause>,
    remedies: Vec<Passage>,
    hints: Vec<Passage>,
    /// One for each node of the explanation.
    scores: Vec<Item>,
    rest: Vec<Passage>,
}

/// A sentence, and what follows from it.
struct Cause {
    text: String,
    items: Vec<Item>,
}

impl Cause {
    fn element(&self) -> Markup {
        html! { p { (self.text) } @if !self.items.is_empty() { ul { @for item in &self.items { li { (item) } } } } }
    }
}

/// Says that a resource goes with another one. The engine calls that a ban from all other nodes.
fn follows_other(link: &PlacementLink) -> Option<String> {
    let PlacementReason::Banned { by, .. } = &link.reason else { return None };
    let other = by.resource.as_ref().filter(|_| by.relation == Some(Relation::With))?;
    let (resource, node) = (&link.resource, link.assigned_to.as_ref()?);
    match by.id.as_deref()? {
        GROUP_MEMBERS => Some(format!("{resource} runs where {other} runs, which comes before it in their group.")),
        // The cluster has made this constraint itself, so the user wouldn't find it.
        id if id.contains('#') => None,
        id => Some(format!("{resource} is placed on {node} because it must run with {other} (colocation {id}).")),
    }
}

impl<'d> Why<'d> {
    pub(super) fn of(diagnosis: &'d Diagnosis) -> Self {
        let all = diagnosis.passages_by_topic();
        let about = |topic: Topic| all.iter().filter(move |(own, _)| *own == topic).map(|(_, passage)| passage.clone());
        let placement: Vec<Passage> = about(Topic::Placement).collect();
        let mut details: Vec<Passage> = about(Topic::Details).collect();
        let mut causes = causes(diagnosis);
        if diagnosis.chains.iter().all(Chain::is_remark) {
            let links = placement.iter().flat_map(|list| &list.items);
            let links = links.zip(&diagnosis.explanation.causes).map(|(item, link)| {
                let text = follows_other(link).unwrap_or_else(|| format!("{}.", item.to_string().trim_end_matches('.')));
                Cause { text, items: Vec::new() }
            });
            // What has happened to the resource matters more than why it has its node, even if it is over.
            let has_failure = diagnosis.chains.iter().any(|chain| failure(chain).is_some());
            let at = if has_failure { causes.len() } else { 0 };
            causes.splice(at..at, links);
        } else {
            details.extend(placement);
        }
        Self {
            diagnosis,
            headline: about(Topic::Headline).map(|passage| passage.text).collect::<Vec<_>>().join(" "),
            causes,
            remedies: about(Topic::Remedies).collect(),
            hints: about(Topic::Findings).collect(),
            scores: about(Topic::Scores).flat_map(|passage| passage.items).collect(),
            rest: details,
        }
    }

    /// The cause, and what helps.
    pub(super) fn cause(&self, session: &Session, cib: &Cib) -> Markup {
        html! {
            @match &self.causes[..] {
                [] => p.soft { "Nothing special decides where it runs." },
                [first, others @ ..] => {
                    div.cause { (first.element()) }
                    @if !others.is_empty() {
                        details { summary { "Other causes (" (others.len()) ")" } @for other in others { (other.element()) } }
                    }
                }
            }
            @for list in &self.remedies {
                h3 { (list.text) }
                (remedies(session, &list.items, cib))
            }
            (passages(session, &self.hints, cib))
            @if !self.rest.is_empty() { details { summary { "Details" } (passages(session, &self.rest, cib)) } }
        }
    }

    /// The scores of the nodes, best first. Nothing if it has none.
    pub(super) fn scores(&self, board: &Board) -> Option<Markup> {
        let rows: Vec<(&NodeVerdict, &Item)> = self.diagnosis.explanation.nodes.iter().zip(&self.scores).collect();
        let (best, others) = rows.split_at(rows.len().min(SHOWN_NODES));
        let table = |rows: &[(&NodeVerdict, &Item)]| {
            html! {
                table.full.scores {
                    thead { tr { th scope="col" { "Node" } th.number scope="col" { "Score" } th scope="col" { "Made of" } } }
                    tbody { @for (node, item) in rows { (self.score_row(node, item, board)) } }
                }
            }
        };
        (!rows.is_empty()).then(|| {
            html! {
                (table(best))
                @if !others.is_empty() { details { summary { "Other nodes (" (others.len()) ")" } (table(others)) } }
            }
        })
    }

    fn score_row(&self, node: &NodeVerdict, item: &Item, board: &Board) -> Markup {
        let condition = board.nodes.iter().find(|column| column.name == node.node).map(|column| column.condition);
        html! {
            tr.chosen[node.chosen] {
                th scope="row" {
                    a href=(node_path(&node.node)) { (node.node) }
                    @if node.chosen { " " span.badge.good { "chosen" } }
                    @if let Some(condition) = condition.filter(|condition| !condition.is_online()) { " " (condition.badge()) }
                }
                td.number { (node.score) }
                td {
                    @if let Item::Text { below, .. } = item { @for part in below { div { (part) } } }
                    @if node.fail_count != Score::ZERO {
                        div.soft {
                            "fail count " (node.fail_count)
                            @if let Some(most) = self.diagnosis.explanation.migration_threshold { " (migration-threshold " (most) ")" }
                        }
                    }
                }
            }
        }
    }
}

/// The remedies. Cleanups of one service on several nodes are one button.
fn remedies(session: &Session, items: &[Item], cib: &Cib) -> Markup {
    let cleanup = |item: &Item| {
        let Item::Remedy { condition, measure, .. } = item else { return None };
        Wish::of_measure_in(measure, cib).filter(|wish| wish.action == Action::Cleanup).map(|wish| (*condition, wish.subject))
    };
    html! {
        ul.remedies {
            @for same in items.chunk_by(|one, two| cleanup(one).is_some() && cleanup(one) == cleanup(two)) {
                li {
                    @match cleanup(&same[0]).filter(|_| same.len() > 1) {
                        Some((condition, service)) => { (condition) (suggestion(session, &Wish::new(Action::Cleanup, &service))) },
                        None => (entry(session, &same[0], cib)),
                    }
                }
            }
        }
    }
}

/// The causes, each said once: a failure that is the same on several nodes is one cause, and no consequence is repeated.
fn causes(diagnosis: &Diagnosis) -> Vec<Cause> {
    let mut distinct: Vec<(&Chain, Vec<&str>)> = Vec::new();
    for chain in &diagnosis.chains {
        let same = distinct.iter_mut().find(|(first, _)| failure(first).is_some() && failure(first) == failure(chain));
        match (same, &chain.fact) {
            (Some((_, nodes)), Fact::Failure { node, .. }) => nodes.push(node),
            _ => distinct.push((chain, Vec::new())),
        }
    }
    let mut merged = diagnosis.clone();
    merged.chains = distinct.iter().map(|(chain, _)| (*chain).clone()).collect();
    let mut causes: Vec<Passage> = merged
        .passages_by_topic()
        .into_iter()
        .filter_map(|(topic, passage)| (topic == Topic::Events).then_some(passage))
        .collect();
    // The passages begin with one for each summary.
    let summaries = Chain::summaries(&merged.chains);
    for (chain, nodes) in distinct.iter().filter(|(_, nodes)| !nodes.is_empty()) {
        let own = Chain::summaries(std::slice::from_ref(chain));
        let at = summaries.iter().position(|summary| own.contains(summary));
        if let Some(cause) = at
            .and_then(|at| causes.get_mut(at))
            .filter(|cause| own.iter().any(|own| cause.text.to_lowercase().contains(&own.to_lowercase())))
        {
            cause.items.push(Item::from(format!("the same happened on {}", nodes.join(", "))));
        }
    }
    let mut said: Vec<Item> = Vec::new();
    for cause in &mut causes {
        cause.items.retain(|item| !said.contains(item));
        said.extend(cause.items.iter().cloned());
    }
    causes.into_iter().map(|passage| Cause { text: passage.text, items: passage.items }).collect()
}

/// What makes a failure the same as one on another node.
fn failure(chain: &Chain) -> Option<impl PartialEq> {
    let Fact::Failure { resource, failure, is_over, .. } = &chain.fact else { return None };
    let FailureNote { operation, status, execution, reason, .. } = failure;
    Some((resource, operation, status, execution, reason, is_over))
}
