//! Constraints: where resources run, with which others, in which order, and with which tickets.

use super::error::{Complaint, MistakeKind};
use super::part::Part;
use super::{Rule, Step, Subject};
use crate::cib::{Score, xml_id};

/// Any constraint. Its id follows from what it is about, without its score. So one with another score replaces an earlier one.
#[derive(Debug, Clone)]
pub struct Constraint(pub(super) Part);

fn named(element: &'static str, id: &str) -> Part {
    Part::new(element).with("id", xml_id(id))
}

/// How much a resource wants some nodes.
///
/// ```
/// # use pengine_engine as pengine;
/// use pengine::config::{Location, Score, attribute};
///
/// let home = Location::node("vm", "a", 100);
/// let needs_gpu = Location::rule("vm", attribute("gpu").is_unset(), Score::NEVER).id("vm-needs-gpu");
/// ```
#[derive(Debug, Clone)]
#[must_use]
pub struct Location(Part);

impl Location {
    /// Adds a score on one node. [`Score::MUST`] is only the strongest wish: without the node, the resource runs elsewhere.
    pub fn node(subject: impl Into<Subject>, node: &str, score: impl Into<Score>) -> Self {
        let subject = subject.into();
        let part = named("rsc_location", &format!("{}-on-{node}", subject.label())).with("rsc", subject.resource);
        Self(part.with_some("role", subject.role).with("node", node).with("score", score.into()))
    }

    /// Adds a score on each node that meets a rule.
    pub fn rule(subject: impl Into<Subject>, rule: Rule, score: impl Into<Score>) -> Self {
        let subject = subject.into();
        let part = named("rsc_location", &format!("{}-if-{}", subject.label(), rule.label)).with("rsc", subject.resource);
        Self(part.with_children([rule.into_part().with("score", score.into()).with_some("role", subject.role)]))
    }
}

/// How much resources want to run together, or apart with a negative score.
#[derive(Debug, Clone)]
#[must_use]
pub struct Colocation(Part);

impl Colocation {
    /// No two of these resources run on the same node. If there are too few nodes, the last ones stay stopped. Give it an
    /// [id](Self::id) if you want to remove it later.
    pub fn apart(resources: impl IntoIterator<Item = impl ToString>) -> Self {
        Self::sets([Set::new(resources)], Score::NEVER)
    }

    /// The cluster places `primary` first, and `dependent` follows. With [`Score::MUST`], `dependent` runs nowhere else.
    pub fn new(dependent: impl Into<Subject>, primary: impl Into<Subject>, score: impl Into<Score>) -> Self {
        let (dependent, primary) = (dependent.into(), primary.into());
        let part = named("rsc_colocation", &format!("{}-with-{}", dependent.label(), primary.label()));
        let part = part.with("rsc", dependent.resource).with_some("rsc-role", dependent.role);
        Self(part.with("with-rsc", primary.resource).with_some("with-rsc-role", primary.role).with("score", score.into()))
    }

    /// Each member of a set follows the one before it. Each set follows the set after it.
    pub fn sets(sets: impl IntoIterator<Item = Set>, score: impl Into<Score>) -> Self {
        Self(of_sets("rsc_colocation", "colocate", sets).with("score", score.into()))
    }

    /// Nodes with the same value of this attribute count as one place, such as a rack. This is only for [`Self::new`]: to spread
    /// several resources over racks, keep each pair of them apart with [`Score::NEVER`].
    pub fn by_attribute(self, name: &str) -> Self {
        Self(self.0.with("node-attribute", name))
    }
}

/// Which step comes first. Unless you say otherwise, the later one needs the earlier one, and stops go in the reverse order.
#[derive(Debug, Clone)]
#[must_use]
pub struct Order(Part);

impl Order {
    /// `then` waits for `first`.
    pub fn new(first: impl Into<Step>, then: impl Into<Step>) -> Self {
        let (first, then) = (first.into(), then.into());
        let part = named("rsc_order", &format!("{}-{}-then-{}-{}", first.action, first.resource, then.action, then.resource));
        let part = part.with("first", first.resource).with("first-action", first.action);
        Self(part.with("then", then.resource).with("then-action", then.action))
    }

    /// Each set waits for the one before it.
    pub fn sets(sets: impl IntoIterator<Item = Set>) -> Self {
        Self(of_sets("rsc_order", "order", sets))
    }

    /// The order holds only if both steps happen anyway.
    pub fn optional(self) -> Self {
        Self(self.0.with("kind", "Optional"))
    }

    /// The steps only must not run at the same time.
    pub fn serialized(self) -> Self {
        Self(self.0.with("kind", "Serialize"))
    }

    /// The reverse steps have no order.
    pub fn one_way(self) -> Self {
        Self(self.0.with("symmetrical", false))
    }
}

/// Several resources in a [`Colocation`] or an [`Order`].
#[derive(Debug, Clone)]
#[must_use]
pub struct Set(Part);

impl Set {
    /// Resources that depend on each other in this order.
    pub fn new(resources: impl IntoIterator<Item = impl ToString>) -> Self {
        Self(Part::new("resource_set").with_children(resources.into_iter().map(|id| Part::new("resource_ref").with("id", id))))
    }

    /// The members don't depend on each other.
    pub fn independent(self) -> Self {
        Self(self.0.with("sequential", false))
    }

    /// In an order, one member is enough for the next set.
    pub fn any(self) -> Self {
        Self(self.independent().0.with("require-all", false))
    }

    /// A colocation is about the promoted instances, and an order about the promotion.
    pub fn promoted(self) -> Self {
        Self(self.0.with("role", "Promoted").with("action", "promote"))
    }
}

fn of_sets(element: &'static str, verb: &str, sets: impl IntoIterator<Item = Set>) -> Part {
    let mut sets: Vec<Part> = sets.into_iter().map(|set| set.0).collect();
    let other_kind = if element == "rsc_order" { "role" } else { "action" };
    sets.iter_mut().for_each(|set| set.attributes.0.retain(|(name, _)| name != other_kind));
    let members: Vec<&str> = sets.iter().flat_map(|set| &set.children).map(Part::id).collect();
    named(element, &format!("{verb}-{}", members.join("-"))).with_children(sets)
}

/// The settings of a constraint that the cluster would ignore.
pub(super) fn ignored_settings(constraint: &Part) -> impl Iterator<Item = Complaint> {
    let value = |name| constraint.attributes.get(name);
    let needs_one = |set: &Part| set.attributes.get("require-all").is_some();
    let (is_colocation, sets) = (constraint.name == "rsc_colocation", &constraint.children);
    let problems = [
        (
            value("node-attribute").is_some() && value("rsc").is_none(),
            "has by_attribute, which works only between two resources: use Colocation::new(a, b, score).by_attribute(..) for each pair",
        ),
        (is_colocation && sets.iter().any(needs_one), "has a set with any(), which works only in an order: use independent()"),
        (!is_colocation && sets.last().is_some_and(needs_one), "has any() in its last set, for which no other set waits"),
        (
            value("with-rsc").is_some() && value("rsc") == value("with-rsc"),
            "colocates a resource with itself, which has no effect",
        ),
    ];
    let found = problems.into_iter().filter(|(has, _)| *has);
    found
        .map(|(_, text)| MistakeKind::Inconsistent.about(constraint.id(), format!("the constraint '{}' {text}", constraint.id())))
}

/// A resource runs only while this cluster has a ticket. Tickets say which of several sites may run it.
#[derive(Debug, Clone)]
#[must_use]
pub struct Ticket(Part);

/// What happens to a resource when its ticket is revoked.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum TicketLoss {
    /// It stops. This is the default.
    Stop,
    /// It is demoted.
    Demote,
    /// It stays as it is.
    Freeze,
    /// Its nodes are fenced.
    Fence,
}

impl Ticket {
    /// A resource, or one of its roles, needs this ticket.
    pub fn new(subject: impl Into<Subject>, ticket: &str) -> Self {
        let subject = subject.into();
        let part = named("rsc_ticket", &format!("{}-needs-{ticket}", subject.label())).with("rsc", subject.resource);
        Self(part.with_some("rsc-role", subject.role).with("ticket", ticket))
    }

    /// Says what happens when the ticket is revoked.
    pub fn on_loss(self, loss: TicketLoss) -> Self {
        let policy = match loss {
            TicketLoss::Stop => "stop",
            TicketLoss::Demote => "demote",
            TicketLoss::Freeze => "freeze",
            TicketLoss::Fence => "fence",
        };
        Self(self.0.with("loss-policy", policy))
    }
}

macro_rules! constraints {
    ($($kind:ident),+) => {$(
        impl $kind {
            /// Gives it an id, by which you can replace or remove it later.
            pub fn id(self, id: &str) -> Self {
                Self(self.0.with("id", id))
            }
        }

        impl From<$kind> for Constraint {
            fn from(constraint: $kind) -> Self {
                Self(constraint.0)
            }
        }
    )+};
}

constraints!(Location, Colocation, Order, Ticket);
