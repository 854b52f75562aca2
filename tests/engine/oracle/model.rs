//! A simple and slow model that places primitives. It follows the written rules and shares no code with the engine.
//!
//! Each function is one rule and names its code. To stay simple, the model caches nothing.

use std::cmp::Reverse;

use super::cluster::{Colocation, NODES, RESOURCES, SmallCluster};

const INFINITY: i32 = 1_000_000;

/// A score for each node.
pub type Table = Vec<i32>;

/// The state of the calculation.
pub struct Oracle<'c> {
    cluster: &'c SmallCluster,
    tables: Vec<Table>,
    states: Vec<State>,
    /// The table of each primitive when it was assigned.
    shown: Vec<Table>,
    /// The primitives whose scores are being merged.
    merging: Vec<bool>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum State {
    /// The primitive has no place yet.
    Unassigned,
    UnderWay,
    Assigned(Option<usize>),
}

/// Returns the node of each primitive, and the scores that decided it.
pub fn place(cluster: &SmallCluster) -> (Vec<Option<usize>>, Vec<Table>) {
    let count = cluster.primitives.len();
    let tables: Vec<Table> = (0..count).map(|primitive| own_table(cluster, primitive)).collect();
    let states = vec![State::Unassigned; count];
    let mut oracle = Oracle { cluster, shown: tables.clone(), tables, states, merging: vec![false; count] };
    // Higher priorities come first, then the order of the document (PLACE-4, PLACE-56).
    let mut order: Vec<usize> = (0..count).collect();
    order.sort_by_key(|&primitive| Reverse(cluster.primitives[primitive].priority));
    order.into_iter().for_each(|primitive| oracle.assign(primitive));
    let places = oracle.states.iter().map(|state| if let State::Assigned(node) = state { *node } else { None });
    (places.collect(), oracle.shown)
}

/// Adds two scores. Minus infinity wins, then infinity. Other sums stay between them (PLACE-8).
fn add(a: i32, b: i32) -> i32 {
    match () {
        () if a <= -INFINITY || b <= -INFINITY => -INFINITY,
        () if a >= INFINITY || b >= INFINITY => INFINITY,
        () => (a + b).clamp(-INFINITY, INFINITY),
    }
}

/// Returns the scores of a primitive without colocations: INFINITY where it is active but unmanaged, its locations from the
/// last to the first, and its stickiness (PLACE-18, PLACE-41, PLACE-50).
fn own_table(cluster: &SmallCluster, at: usize) -> Table {
    let primitive = &cluster.primitives[at];
    let mut table = vec![0; cluster.nodes.len()];
    if let Some(node) = primitive.active_on.filter(|_| !primitive.is_managed) {
        table[node] = add(table[node], INFINITY);
    }
    for location in cluster.locations.iter().rev().filter(|location| location.primitive == at) {
        table[location.node] = add(table[location.node], location.score);
    }
    if let Some(node) = primitive.active_on.filter(|_| primitive.is_managed && primitive.stickiness >= 1) {
        table[node] = add(table[node], primitive.stickiness);
    }
    table
}

fn is_mandatory(colocation: &Colocation) -> bool {
    colocation.score.abs() >= INFINITY
}

impl<'c> Oracle<'c> {
    /// Returns the colocations that have a primitive on one side. Those with a higher priority on the other side come first,
    /// then the order is by name. Between the same two primitives, the last colocation comes first (COLO-34, COLO-35).
    fn colocations(
        &self,
        one: impl Fn(&Colocation) -> usize,
        primitive: usize,
        other: impl Fn(&Colocation) -> usize,
    ) -> Vec<&'c Colocation> {
        let mut found: Vec<&Colocation> = self.cluster.colocations.iter().rev().filter(|next| one(next) == primitive).collect();
        found.sort_by_key(|next| (Reverse(self.cluster.primitives[other(next)].priority), RESOURCES[other(next)]));
        found
    }

    fn this_with(&self, primitive: usize) -> Vec<&'c Colocation> {
        self.colocations(|next| next.dependent, primitive, |next| next.primary)
    }

    /// Returns the colocations with a primitive as the primary. They count only if the primary is inactive or the dependent is
    /// critical (COLO-44).
    fn with_this(&self, primitive: usize) -> Vec<&'c Colocation> {
        let mut found = self.colocations(|next| next.primary, primitive, |next| next.dependent);
        found.retain(|next| self.has_influence(next));
        found
    }

    fn has_influence(&self, colocation: &Colocation) -> bool {
        let primitives = &self.cluster.primitives;
        primitives[colocation.dependent].is_critical || primitives[colocation.primary].active_on.is_none()
    }

    /// Whether any usable node is not banned (PLACE-60).
    fn is_possible(&self, table: &Table) -> bool {
        table.iter().zip(&self.cluster.nodes).any(|(&score, &is_usable)| is_usable && score >= 0)
    }

    /// Assigns a primitive after those that it is colocated with (PLACE-65).
    fn assign(&mut self, at: usize) {
        if self.states[at] != State::Unassigned {
            return;
        }
        self.states[at] = State::UnderWay;
        for mandatory in [true, false] {
            for colocation in self.this_with(at).into_iter().filter(|next| is_mandatory(next) == mandatory) {
                self.assign(colocation.primary);
                self.apply_colocation(colocation);
            }
            for colocation in self.with_this(at).into_iter().filter(|next| is_mandatory(next) == mandatory) {
                let table = self.tables[at].clone();
                self.tables[at] = self.merge(colocation, table, factor(1.0, colocation));
            }
        }
        let primitive = &self.cluster.primitives[at];
        if !primitive.is_wanted {
            self.tables[at].fill(-INFINITY);
        }
        self.shown[at].clone_from(&self.tables[at]);
        let node = if primitive.is_managed { self.choose(at) } else { primitive.active_on };
        self.states[at] = State::Assigned(node);
    }

    /// Changes the scores of a dependent after its primary has a place (COLO-53, COLO-55, PLACE-65.5).
    fn apply_colocation(&mut self, &Colocation { dependent, primary, score }: &Colocation) {
        let State::Assigned(place) = self.states[primary] else { return };
        let old = self.tables[dependent].clone();
        let changed = |(node, &at): (usize, &i32)| match place {
            None if score < 0 => at,
            None => add(at, -score),
            Some(place) if place == node => {
                if score < INFINITY {
                    add(at, score)
                } else {
                    at
                }
            }
            Some(_) if score >= INFINITY => -INFINITY,
            Some(_) => at,
        };
        let new: Table = old.iter().enumerate().map(changed).collect();
        let is_mandatory = score.abs() >= INFINITY;
        self.tables[dependent] = if is_mandatory || self.is_possible(&new) { new } else { old };
    }

    /// Adds the preferences of a dependent, and of its own dependents, to a table (COLO-72).
    fn merge(&mut self, colocation: &Colocation, table: Table, factor_here: f32) -> Table {
        let source = colocation.dependent;
        if self.merging[source] {
            return table;
        }
        self.merging[source] = true;
        let mut work = self.with_own_scores(colocation, &table, factor_here);
        if self.is_possible(&work) {
            for next in self.with_this(source) {
                work = self.merge(next, work, factor(factor_here, next));
            }
        } else {
            work = table;
        }
        self.merging[source] = false;
        work
    }

    /// Adds a dependent's own scores to a table (COLO-73, COLO-75).
    fn with_own_scores(&self, colocation: &Colocation, table: &Table, factor: f32) -> Table {
        let own = &self.tables[colocation.dependent];
        let allowed = own.iter().filter(|&&score| score >= 0).count();
        let stickiness = self.cluster.primitives[colocation.primary].stickiness;
        let changed = |(node, &at): (usize, &i32)| {
            let score = if self.cluster.nodes[node] { own[node] } else { -INFINITY };
            let is_only_place = stickiness < -score && self.has_influence(colocation) && allowed == 1;
            if factor < 0.0 && score < 0 && !is_only_place { at } else { add(weighted(factor, score), at) }
        };
        table.iter().enumerate().map(changed).collect()
    }

    /// Chooses the best node. Of equal nodes, the current one wins. There is none if the best node can't be used or is banned
    /// (PLACE-70 to PLACE-76).
    fn choose(&self, at: usize) -> Option<usize> {
        let (table, usable) = (&self.tables[at], &self.cluster.nodes);
        let current = self.cluster.primitives[at].active_on;
        let load = |node: usize| self.states.iter().filter(|state| **state == State::Assigned(Some(node))).count();
        let score = |node: usize| if usable[node] { table[node] } else { -INFINITY };
        let best = (0..table.len()).min_by_key(|&node| (Reverse(score(node)), load(node), current != Some(node), NODES[node]))?;
        let stays = |&node: &usize| usable[node] && usable[best] && table[node] == table[best] && table[best] > 0;
        let chosen = current.filter(stays).unwrap_or(best);
        (usable[chosen] && table[chosen] >= 0).then_some(chosen)
    }
}

/// Multiplies a factor by the score of a colocation as a fraction of INFINITY, in single precision (COLO-76).
#[allow(clippy::cast_precision_loss)]
fn factor(before: f32, colocation: &Colocation) -> f32 {
    before * colocation.score as f32 / INFINITY as f32
}

/// Multiplies a score by a factor. Halves are rounded away from zero, and the result is zero only if the factor or the score is
/// (COLO-76).
#[allow(clippy::cast_precision_loss, clippy::cast_possible_truncation)]
fn weighted(factor: f32, score: i32) -> i32 {
    let rounded = f64::from(factor * score as f32).round() as i32;
    match () {
        () if rounded != 0 || score == 0 || factor == 0.0 => rounded,
        () if factor > 0.0 => 1,
        () => -1,
    }
}
