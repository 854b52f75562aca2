//! The summary of a forecast: the engine's outcome of its actions, with a row for each resource and node.

use std::collections::BTreeMap;

use pengine::outcome::{Effect, EffectKind, Groups, Outcome};
use pengine_control::{Forecast, Step, StepKind};

use super::steps_of;

/// The forecast of these actions.
#[must_use]
pub fn of_actions(actions: Vec<Step>) -> Forecast {
    let mut forecast = Forecast::default();
    forecast.actions = actions;
    let mut summary: Vec<Step> = forecast.actions.iter().filter(|action| action.resource.is_none()).cloned().collect();
    for effect in Outcome::of_steps(&steps_of(&forecast), Groups::default()).effects {
        summary.extend(rows_of(&effect));
    }
    let places = Places::of(&forecast.actions);
    // A stop says more than the demotion before it.
    summary.retain(|row| row.action != StepKind::Demote || places.first(StepKind::Stop, row).is_none());
    summary.sort_by_cached_key(|row| places.of_row(row));
    forecast.summary = summary;
    forecast
}

fn rows_of(effect: &Effect) -> Vec<Step> {
    let rows = |action, nodes: &[String]| Vec::from_iter(nodes.iter().map(|node| Step::new(action, Some(&effect.name), node)));
    let (from, to) = (effect.from.as_slice(), effect.to.as_slice());
    match effect.kind {
        EffectKind::Start => rows(StepKind::Start, to),
        EffectKind::Stop => rows(StepKind::Stop, from),
        EffectKind::Restart => rows(StepKind::Restart, to),
        EffectKind::Reload => rows(StepKind::Reload, to),
        EffectKind::Switch | EffectKind::Promote | EffectKind::Demote => {
            [rows(StepKind::Demote, from), rows(StepKind::Promote, to)].concat()
        }
        EffectKind::PromoteAgain => [rows(StepKind::Demote, to), rows(StepKind::Promote, to)].concat(),
        EffectKind::Move | EffectKind::Migrate => {
            let action = if effect.kind == EffectKind::Move { StepKind::Move } else { StepKind::Migrate };
            let moves = Vec::from_iter(rows(action, from).into_iter().zip(to).map(|(row, target)| row.to(target)));
            // A clone may leave more nodes than it comes to, or fewer.
            let (stopped, started) = (&from[moves.len()..], &to[moves.len()..]);
            [moves, rows(StepKind::Stop, stopped), rows(StepKind::Start, started)].concat()
        }
        // Actions alone show no outage.
        EffectKind::NoPrimary | EffectKind::Down | EffectKind::MaybeNoPrimary | EffectKind::MaybeDown => Vec::new(),
    }
}

/// Where each kind of action on a resource and a node comes first among all actions.
struct Places<'a>(BTreeMap<(StepKind, Option<&'a str>, &'a str), usize>);

impl<'a> Places<'a> {
    fn of(actions: &'a [Step]) -> Self {
        let mut places = BTreeMap::new();
        for (place, action) in actions.iter().enumerate() {
            places.entry((action.action, action.resource.as_deref(), action.node.as_str())).or_insert(place);
        }
        Self(places)
    }

    fn first(&self, action: StepKind, row: &Step) -> Option<usize> {
        self.0.get(&(action, row.resource.as_deref(), row.node.as_str())).copied()
    }

    /// A row stands where its first action does.
    fn of_row(&self, row: &Step) -> usize {
        let beginnings: &[StepKind] = match row.action {
            StepKind::Stop | StepKind::Restart | StepKind::Move => &[StepKind::Demote, StepKind::Migrate, StepKind::Stop],
            _ => &[row.action],
        };
        beginnings.iter().filter_map(|&action| self.first(action, row)).min().unwrap_or(usize::MAX)
    }
}

#[cfg(test)]
mod tests {
    use pengine_control::StepKind::{Demote, Migrate, Promote, Start, Stop};

    use super::*;

    fn summary(actions: Vec<Step>) -> String {
        of_actions(actions).summary.iter().map(Step::to_string).collect::<Vec<_>>().join(", ")
    }

    fn on(action: StepKind, node: &str) -> Step {
        Step::new(action, Some("db"), node)
    }

    #[test]
    fn the_summary_joins_the_actions_of_a_resource() {
        assert_eq!(summary(vec![on(Stop, "a"), on(Start, "b")]), "move db from a to b");
        assert_eq!(summary(vec![on(Demote, "a"), on(Stop, "a"), on(Promote, "b")]), "stop db on a, promote db on b");
        assert_eq!(
            summary(vec![on(Stop, "a"), on(Stop, "b"), on(Start, "c"), on(Start, "a")]),
            "restart db on a, move db from b to c"
        );
        assert_eq!(summary(vec![on(Migrate, "a").to("b"), on(Stop, "a")]), "migrate db from a to b");
        assert_eq!(summary(vec![on(Demote, "a"), on(Promote, "a")]), "demote db on a, promote db on a");
    }
}
