//! Why two snapshots lead to different plans: the differences in nodes, scores and actions.

use std::collections::{BTreeMap, BTreeSet};

use super::action::Verdict;
use super::context::{ExplainContext, with_causes};
use super::{ContributionNote, FORMAT, NodeCondition, Part, Unknown};
use crate::analysis::careful::{Policy, decide};
use crate::cib::{Cib, Score};
use crate::model::{ResourceId, Settings};
use crate::transition::key_text;

/// The differences between two snapshots of a cluster, and between the plans for them.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct ClusterDifference {
    /// [`FORMAT`].
    pub format: u32,
    /// Nodes whose condition differs.
    pub nodes: Vec<NodeDifference>,
    /// Primitives whose current or planned state differs.
    pub resources: Vec<ResourceDifference>,
    /// Actions that only the first plan has.
    pub only_first: Vec<ActionNote>,
    /// Actions that only the second plan has.
    pub only_second: Vec<ActionNote>,
}

/// A node whose condition differs.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct NodeDifference {
    /// The node.
    pub node: String,
    /// Its condition in the first snapshot; `None` if the node isn't there.
    pub first: Option<NodeCondition>,
    /// Its condition in the second snapshot.
    pub second: Option<NodeCondition>,
}

/// A primitive whose current or planned state differs.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct ResourceDifference {
    /// The resource.
    pub resource: String,
    /// Its state in the first snapshot; `None` if the resource isn't there.
    pub first: Option<Part>,
    /// Its state in the second snapshot.
    pub second: Option<Part>,
    /// Scores that differ.
    pub scores: Vec<ScoreDifference>,
}

/// A score that differs.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct ScoreDifference {
    /// The node.
    pub node: String,
    /// The score in the first snapshot; `None` if the resource has no score for the node.
    pub first: Option<Score>,
    /// The score in the second snapshot.
    pub second: Option<Score>,
    /// Parts of the score that only the first snapshot has.
    pub only_first: Vec<ContributionNote>,
    /// Parts of the score that only the second snapshot has.
    pub only_second: Vec<ContributionNote>,
}

/// A planned action.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct ActionNote {
    /// Its key.
    pub action: String,
    /// Its node, if it has one.
    pub node: Option<String>,
}

/// Compares two snapshots and the plans for them: for one resource and its parts, or for all resources.
///
/// # Errors
///
/// If neither snapshot has the resource.
pub fn explain_difference([first, second]: [(&Cib, &Settings); 2], resource: Option<&str>) -> Result<ClusterDifference, Unknown> {
    let settings = [with_causes(first.1), with_causes(second.1)];
    let schedules = [decide(first.0, &settings[0], Policy::of(first.0)), decide(second.0, &settings[1], Policy::of(second.0))];
    let pair = ContextPair { first: ExplainContext::of(&schedules[0]), second: ExplainContext::of(&schedules[1]) };
    let names = pair.resources(resource)?;
    let [only_first, only_second] = pair.actions(resource.map(|_| &names[..]));
    Ok(ClusterDifference {
        format: FORMAT,
        nodes: pair.nodes(),
        resources: names.into_iter().filter_map(|name| pair.compare(name)).collect(),
        only_first,
        only_second,
    })
}

/// A score with its parts.
type ExplainedScore = (Score, Vec<ContributionNote>);

struct ContextPair<'s, 'c> {
    first: ExplainContext<'s, 'c>,
    second: ExplainContext<'s, 'c>,
}

impl<'s, 'c> ContextPair<'s, 'c> {
    fn both(&self) -> [&ExplainContext<'s, 'c>; 2] {
        [&self.first, &self.second]
    }

    fn nodes(&self) -> Vec<NodeDifference> {
        let conditions = |context: &ExplainContext<'_, '_>| -> BTreeMap<String, NodeCondition> {
            context.run.cluster.node_order.iter().map(|&node| (context.node_name(node), context.condition(node))).collect()
        };
        let (first, second) = (conditions(&self.first), conditions(&self.second));
        let names: BTreeSet<&String> = first.keys().chain(second.keys()).collect();
        let all = names.into_iter().map(|node| NodeDifference {
            node: node.clone(),
            first: first.get(node).copied(),
            second: second.get(node).copied(),
        });
        all.filter(|at| at.first != at.second).collect()
    }

    /// The names of the primitives to compare, in the order of the first snapshot.
    fn resources(&self, wanted: Option<&str>) -> Result<Vec<String>, Unknown> {
        let mut names: Vec<String> = Vec::new();
        let mut known = BTreeSet::new();
        let mut errors = Vec::new();
        for context in self.both() {
            let cluster = &context.run.cluster;
            let leaves = match wanted.map(|wanted| context.resource(wanted)) {
                None => cluster.top.iter().flat_map(|&top| cluster.leaves(top)).collect(),
                Some(Ok(resource)) => cluster.leaves(resource),
                Some(Err(error)) => {
                    errors.push(error);
                    continue;
                }
            };
            names.extend(leaves.into_iter().map(|leaf| context.resource_name(leaf)).filter(|name| known.insert(name.clone())));
        }
        match <[Unknown; 2]>::try_from(errors) {
            Ok([error, _]) => Err(error),
            Err(_) => Ok(names),
        }
    }

    /// Compares a primitive; `None` if nothing differs.
    fn compare(&self, name: String) -> Option<ResourceDifference> {
        let ids = self.both().map(|context| context.primitive(&name));
        let [first, second] = [0, 1].map(|at| ids[at].map(|id| self.both()[at].part(id)));
        let scores = self.scores(ids);
        let differs = first != second || !scores.is_empty();
        differs.then_some(ResourceDifference { resource: name, first, second, scores })
    }

    fn scores(&self, ids: [Option<ResourceId>; 2]) -> Vec<ScoreDifference> {
        let mut rows: BTreeMap<String, [Option<ExplainedScore>; 2]> = BTreeMap::new();
        for (at, (context, id)) in self.both().into_iter().zip(ids).enumerate() {
            let Some(id) = id else { continue };
            for &(node, score) in context.scores(id) {
                let notes = context.contributions(id, node).iter().map(|&at| context.note(at)).collect();
                rows.entry(context.node_name(node)).or_default()[at] = Some((score, notes));
            }
        }
        let differing = rows.into_iter().filter(|(_, [first, second])| first != second);
        differing.map(|(node, [first, second])| ScoreDifference::of(node, first, second)).collect()
    }

    /// The actions that only one of the plans has, for all resources or for these.
    fn actions(&self, about: Option<&[String]>) -> [Vec<ActionNote>; 2] {
        let planned = |context: &ExplainContext<'_, '_>| context.planned(about);
        let (first, second) = (planned(&self.first), planned(&self.second));
        let without = |these: &[ActionNote], those: &[ActionNote]| -> Vec<ActionNote> {
            these.iter().filter(|at| those.binary_search(at).is_err()).cloned().collect()
        };
        [without(&first, &second), without(&second, &first)]
    }
}

impl ScoreDifference {
    fn of(node: String, first: Option<ExplainedScore>, second: Option<ExplainedScore>) -> Self {
        let (first, of_first) = first.map_or((None, Vec::new()), |(score, notes)| (Some(score), notes));
        let (second, of_second) = second.map_or((None, Vec::new()), |(score, notes)| (Some(score), notes));
        let without = |these: &[ContributionNote], those: &[ContributionNote]| {
            these.iter().filter(|at| !those.contains(at)).cloned().collect()
        };
        let (only_first, only_second) = (without(&of_first, &of_second), without(&of_second, &of_first));
        Self { node, first, second, only_first, only_second }
    }
}

impl ExplainContext<'_, '_> {
    fn primitive(&self, name: &str) -> Option<ResourceId> {
        let cluster = &self.run.cluster;
        cluster.all_resources().into_iter().find(|&at| cluster[at].is_primitive() && cluster[at].id == name)
    }

    /// The planned actions that do something, sorted.
    fn planned(&self, about: Option<&[String]>) -> Vec<ActionNote> {
        let chosen = self.selection.chosen.iter().copied().filter(|&id| !self.run[id].pseudo);
        let concerns =
            |resource: Option<ResourceId>| about.is_none_or(|about| resource.is_some_and(|at| about.contains(&self.run[at].id)));
        let mut notes: Vec<ActionNote> = chosen
            .filter(|&id| concerns(self.run[id].resource) && self.verdict_of(id) == Verdict::Planned)
            .map(|id| ActionNote { action: key_text(self.run, id), node: self.run[id].node.map(|node| self.node_name(node)) })
            .collect();
        notes.sort();
        notes
    }
}
