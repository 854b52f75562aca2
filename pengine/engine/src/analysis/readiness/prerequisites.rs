//! Which resources would start after others that a node doesn't have now. What they need may appear only then.
//!
//! Any order counts, also an optional one: it shows that the administrator sees a connection.

use rustc_hash::{FxHashMap, FxHashSet};

use crate::model::{ActionId, Kind, ResourceId, SchedulerState, Side, Task};

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
enum Point {
    /// The resource is about to start.
    Before(ResourceId),
    /// It has started.
    After(ResourceId),
    /// A pseudo-action between two sets of resources.
    Between(ActionId),
}

/// What comes directly after each point.
pub(super) struct Prerequisites(FxHashMap<Point, Vec<Point>>);

impl Prerequisites {
    /// The constraints must have been read.
    pub(super) fn of(run: &SchedulerState<'_>) -> Self {
        let mut all = Self(FxHashMap::default());
        for (id, resource) in run.cluster.resources.iter() {
            all.add(Point::Before(id), Point::After(id));
            for &child in &resource.children {
                all.add(Point::Before(id), Point::Before(child));
                all.add(Point::After(child), Point::After(id));
            }
            if matches!(resource.kind, Kind::Group(_)) {
                for (&first, &then) in resource.children.iter().zip(resource.children.iter().skip(1)) {
                    all.add(Point::After(first), Point::Before(then));
                }
            }
        }
        for ordering in run.plan.orderings.iter() {
            if let Some((first, then)) = activation(ordering.first, Point::After).zip(activation(ordering.then, Point::Before)) {
                all.add(first, then);
            }
        }
        all
    }

    /// Also counts a resource as coming after the one that it is placed with.
    pub(super) fn with_colocations(mut self, run: &SchedulerState<'_>) -> Self {
        for (_, colocation) in run.cluster.colocations.iter().filter(|(_, at)| at.explicit && !at.score.is_negative()) {
            self.add(Point::After(colocation.primary), Point::Before(colocation.dependent));
        }
        self
    }

    fn add(&mut self, first: Point, then: Point) {
        self.0.entry(first).or_default().push(then);
    }

    /// The resources that come after any of these, directly or through others.
    pub(super) fn dependents(&self, firsts: impl Iterator<Item = ResourceId>) -> FxHashSet<ResourceId> {
        let (mut reached, mut open) = (FxHashSet::default(), Vec::from_iter(firsts.map(Point::After)));
        while let Some(point) = open.pop() {
            if reached.insert(point) {
                open.extend(self.0.get(&point).into_iter().flatten());
            }
        }
        reached.into_iter().filter_map(|point| if let Point::Before(id) = point { Some(id) } else { None }).collect()
    }
}

/// None for the side of an ordering that is about stopping.
fn activation(side: Side, point: fn(ResourceId) -> Point) -> Option<Point> {
    match side {
        Side::Key(id, key) => matches!(key.task, Task::Start | Task::Promote).then(|| point(id)),
        Side::Action(action) => Some(Point::Between(action)),
    }
}
