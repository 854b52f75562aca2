//! The scores that one resource adds to another's over a colocation (COLO-73 to COLO-76).

use std::borrow::Cow;

use rustc_hash::FxHashMap;

use crate::cib::Score;
use crate::model::{ColocationId, NodeId, NodeTable, ResourceId, SchedulerState};
use crate::place::colocation::attribute_view::{AttributeView, Value};
use crate::place::colocation::effect::has_influence;
use crate::place::location::concerns;

/// Returns the factor of a chain of colocations after one more. It has single precision, which decides how scores are rounded
/// (COLO-76).
pub(super) fn factor_over(factor: f32, score: Score) -> f32 {
    factor * score.value() as f32 / 1_000_000.0
}

/// Returns what `source` adds to the score of each node in the table of `target`. The ban of its pin can count only with `heeds_pins`.
pub(super) fn own_scores(
    run: &SchedulerState<'_>,
    target: ResourceId,
    source: ResourceId,
    via: ColocationId,
    factor: f32,
    heeds_pins: bool,
) -> Vec<Score> {
    let colocation = &run[via];
    // A follower's lack of room is no reason to overrule an agent's promotion scores. Its pin counts only if it runs, and the placer has
    // chosen its node, which is then that of the expected primary.
    let is_settled = || run.cluster.is_active(source) && run.precautions.has_placed(&run[source].xml_id);
    let is_loose_follower = run[target].promotable && !run.precautions.pins.is_empty() && !is_settled();
    let heeds_pin = heeds_pins && factor >= 1.0 && !is_loose_follower;
    let best = BestScores::of(run, source, via, heeds_pin);
    let view = AttributeView::new(run, &colocation.attribute, target);
    let double_negative = factor < 0.0 && has_influence(run, colocation, colocation.primary);
    let has_no_other = double_negative && has_one_choice(run, colocation.dependent);
    let stickiness = run[colocation.primary].stickiness.value();
    let added = |node: NodeId| {
        let score = best.get(view.value(node));
        let is_skipped = factor < 0.0 && score.is_negative() && !(has_no_other && stickiness < -score.value());
        if is_skipped { Score::ZERO } else { portion(factor, score) }
    };
    run.cluster.nodes.ids().map(added).collect()
}

/// Returns the part of a score that gets through a chain. Rounding never makes it zero (COLO-76).
fn portion(factor: f32, score: Score) -> Score {
    if factor == 1.0 {
        return score;
    }
    let exact = f64::from(factor * score.value() as f32);
    let rounded = if exact < 0.0 { exact - 0.5 } else { exact + 0.5 } as i64;
    if rounded != 0 || score == Score::ZERO || factor == 0.0 {
        return Score::new(rounded);
    }
    // The sign is that of the factor, not that of the score.
    Score::new(if factor > 0.0 { 1 } else { -1 })
}

/// Returns whether the dependent can run on exactly one node (COLO-73.2).
fn has_one_choice(run: &SchedulerState<'_>, dependent: ResourceId) -> bool {
    let scores = run.cluster.allowed[dependent].iter().map(|(node, entry)| without_pin(run, dependent, node, entry.score));
    scores.filter(|score| !score.is_negative()).count() == 1
}

/// The source's best score for each value of an attribute. Only available nodes count (COLO-75).
#[derive(Debug, Default)]
struct BestScores {
    by_node: Vec<Score>,
    by_text: FxHashMap<String, Score>,
    absent: Option<Score>,
}

impl BestScores {
    fn of(run: &SchedulerState<'_>, source: ResourceId, via: ColocationId, heeds_pin: bool) -> Self {
        let view = AttributeView::new(run, &run[via].attribute, source);
        let mut best = Self { by_node: vec![Score::MINUS_INFINITY; run.cluster.nodes.len()], ..Self::default() };
        for (node, entry) in table_for_merging(run, source, via).iter() {
            if run[node].is_available() {
                best.put(view.value(node), if heeds_pin { entry.score } else { without_pin(run, source, node, entry.score) });
            }
        }
        best
    }

    fn put(&mut self, value: Value<'_>, score: Score) {
        let best = match value {
            Value::Node(Some(node)) => match self.by_node.get_mut(node.index()) {
                Some(best) => best,
                None => return,
            },
            Value::Text(Some(text)) => self.by_text.entry(text.to_ascii_lowercase()).or_insert(score),
            Value::Node(None) | Value::Text(None) => self.absent.get_or_insert(score),
        };
        *best = score.max(*best);
    }

    fn get(&self, value: Value<'_>) -> Score {
        let best = match value {
            Value::Node(Some(node)) => self.by_node.get(node.index()).copied(),
            Value::Text(Some(text)) => self.by_text.get(&text.to_ascii_lowercase()).copied(),
            Value::Node(None) | Value::Text(None) => self.absent,
        };
        best.unwrap_or(Score::MINUS_INFINITY)
    }
}

/// Returns a score of the source without the ban of its pin. That ban only says where there is room. If it counted as a preference, other
/// resources would move for it, and return with the next decision that needs no placer (NODE-70). A source that gets no node at all keeps
/// its bans, so that it moves nothing.
fn without_pin(run: &SchedulerState<'_>, source: ResourceId, node: NodeId, score: Score) -> Score {
    if !score.is_negative() {
        return score;
    }
    let pin = run.precautions.pins.get(&run[source].xml_id);
    let is_pinned_away = pin.is_some_and(|pin| !pin.nodes.is_empty() && !pin.nodes.contains(&run[node].name));
    is_pinned_away.then(|| run.own_score(source, node)).flatten().unwrap_or(score)
}

/// Returns the source's table. The location scores of a group are only in the table of its first member, so a later member that
/// is colocated by itself gets them here.
fn table_for_merging<'r>(run: &'r SchedulerState<'_>, source: ResourceId, via: ColocationId) -> Cow<'r, NodeTable> {
    let table = &run.cluster.allowed[source];
    let colocation = &run[via];
    let group = run[source].parent.filter(|&parent| run[parent].is_group() && run[parent].children.first() != Some(&source));
    let Some(group) = group.filter(|_| colocation.explicit && colocation.dependent == source) else {
        return Cow::Borrowed(table);
    };
    let mut table = table.clone();
    for &id in &run[group].locations {
        if concerns(run, id, source) {
            for &(node, score) in &run[id].nodes {
                table.add_or_insert(node, &run[node], score);
            }
        }
    }
    Cow::Owned(table)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn portion_of(score: i64, factor_score: i64) -> i32 {
        portion(factor_over(1.0, Score::new(factor_score)), Score::new(score)).value()
    }

    #[test]
    fn portions_round_away_from_zero_and_never_to_nothing() {
        assert_eq!(portion_of(100, 1_000_000), 100);
        assert_eq!(portion_of(-1_000_000, 1000), -1000);
        assert_eq!(portion_of(5, 500_000), 3);
        assert_eq!(portion_of(-5, 500_000), -3);
        assert_eq!(portion_of(0, 100), 0);
    }

    #[test]
    fn a_portion_too_small_has_the_sign_of_the_factor() {
        assert_eq!(portion_of(-1000, 100), 1);
        assert_eq!(portion_of(1000, -100), -1);
    }

    #[test]
    fn infinity_goes_over_whole() {
        assert_eq!(portion(factor_over(1.0, Score::INFINITY), Score::MINUS_INFINITY), Score::MINUS_INFINITY);
    }
}
