//! Changes that the caller wants.

use std::collections::BTreeSet;

use pengine::audit::{Admission, Shortage};
use pengine::careful::{CORDON, REBALANCE, Rebalance};
use pengine::cib::{ElementRef, Patch};
use pengine::config::{Config, ConfigBuilder, busy_node_text};
use pengine::explain::{self, Measure};
use pengine::record::ticket_states;
use pengine::{Cib, NodeState};
use pengine_control::{self as control, CibChange, Lifetime, NodeChange, ResourceChange, TicketChange};
use serde::{Deserialize, Serialize};

use super::event::check_attribute;
use super::{Controller, Error, State, Status, Time};
use crate::core::{Ask, Document, configuration_text};

/// A change of the configuration or of the cluster's state, for [`Controller::preview`] and [`Controller::apply`].
///
/// ```
/// # use pengine_controller::Change;
/// use pengine::config::{Config, Resource};
///
/// let evacuate = Change::standby("a", true);
/// let add = Change::update(Config::builder().resource(Resource::new("vm2")).colocate("vm2", "vm1", -100));
/// let remove = Change::remove("vm1");
/// ```
///
/// Its serialized form is for a log or a queue, not for people. Later releases can read it.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[must_use]
pub struct Change(Kind);

#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Kind {
    Update(Box<ConfigBuilder>),
    Replace(#[serde(with = "crate::core::saving::cib")] Box<Cib>),
    Refresh(String),
    Command(control::Change),
    /// All of them, or none.
    Steps(Vec<Change>),
    Add(Box<ConfigBuilder>),
    /// With at most so many moves.
    Rebalance(u32),
    UnlessOthersStop(Box<Change>),
    IfAdmitted(Box<Change>, Admission),
    RestartOn {
        resource: String,
        node: String,
    },
}

/// A failure that a cluster should survive, for [`Change::if_it_survives`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Loss<'a> {
    /// That of any one node.
    Host,
    /// That of all nodes with one value of this attribute, such as `zone`.
    Domain(&'a str),
}

impl Loss<'_> {
    pub(super) fn admission(self) -> Admission {
        match self {
            Self::Host => Admission::Host,
            Self::Domain(attribute) => Admission::Domain(attribute.to_owned()),
        }
    }
}

impl Change {
    /// Adds, replaces and removes parts of the configuration, as [`ConfigBuilder::update`] describes. Everything else stays.
    pub fn update(parts: ConfigBuilder) -> Self {
        Self(Kind::Update(Box::new(parts)))
    }

    /// The same, but it is refused if one of its resources exists already. An update would replace that one, and may restart it.
    pub fn create(parts: ConfigBuilder) -> Self {
        Self(Kind::Add(Box::new(parts)))
    }

    /// Evens out the cluster by at most so many moves: live migrations, replicas that start elsewhere before they stop, and switchovers
    /// of primaries. It leaves no constraint behind, and is refused while resources start, stop or move.
    pub fn rebalance(most_moves: u32) -> Self {
        Self(Kind::Rebalance(most_moves))
    }

    /// The same change, but it fails with [`Error::WouldStop`] if a running resource would end up stopped that it neither stops nor
    /// removes itself, or if a replica would lose its room to another resource. This costs as much as a preview.
    pub fn unless_others_stop(self) -> Self {
        Self(Kind::UnlessOthersStop(Box::new(self)))
    }

    /// The same change, but it fails with [`Error::NotAdmitted`] if a resource or a replica would lack room that doesn't lack it now.
    pub fn if_it_fits(self) -> Self {
        Self(Kind::IfAdmitted(Box::new(self), Admission::Fits))
    }

    /// The same, and it also fails if such a loss would then leave more instances down than it would now. This simulates each loss. A replica
    /// for which no node is left counts only if fewer than the minimum remain.
    pub fn if_it_survives(self, loss: Loss<'_>) -> Self {
        Self(Kind::IfAdmitted(Box::new(self), loss.admission()))
    }

    /// Sets the number of replicas of a resource. Those that stay go on running, and a primary is among them.
    pub fn scale(resource: &str, replicas: u32) -> Self {
        Self::update(Config::builder().set_instances(resource, replicas))
    }

    /// Lets a node keep and restart what it runs, and gives it nothing new. Or ends that.
    pub fn cordon(node: &str, on: bool) -> Self {
        Self::attribute(node, CORDON, on.then_some("true"))
    }

    /// Restarts the replica of a resource on one node.
    pub fn restart_on(resource: &str, node: &str) -> Self {
        Self(Kind::RestartOn { resource: resource.to_owned(), node: node.to_owned() })
    }

    /// Removes a constraint, a node that is off, or a resource. A resource stops first, in order. The controller refuses to
    /// remove one that another needs, as [`ConfigBuilder::remove`] describes. It stops an unmanaged one, too. On a node or in a cluster
    /// in maintenance it stops nothing: the resource is removed at once, and stops when the maintenance ends.
    pub fn remove(id: &str) -> Self {
        Self::update(Config::builder().remove(id))
    }

    /// Replaces the whole configuration. That also ends each standby, maintenance, stop, move and ban that it doesn't have.
    pub fn replace(config: Config) -> Self {
        Self::of_document(config.cib().clone())
    }

    /// Sets one parameter of a resource, and leaves the rest of it as it is. The resource restarts.
    pub fn parameter(resource: &str, name: &str, value: impl ToString) -> Self {
        Self::update(Config::builder().set_parameter(resource, name, value))
    }

    /// Sets how much of a capacity a resource needs, and leaves the rest of it as it is.
    pub fn need(resource: &str, name: &str, amount: u32) -> Self {
        Self::update(Config::builder().set_need(resource, name, amount))
    }

    /// The change that carries out a remedy of [`Controller::explain`] or a solution of [`Controller::why_not`]. None if it needs an
    /// [`Event`](super::Event): a node has to come online, become healthy, or bring quorum.
    #[must_use]
    pub fn of_measure(measure: &Measure) -> Option<Self> {
        let update = || ConfigBuilder::of_measure(measure).map(Self::update);
        let transient = |node: &str, name: String, value| {
            Self::of_node(node, NodeChange::Attribute { name, value, lifetime: Lifetime::Reboot })
        };
        Some(match measure {
            Measure::CleanupEverywhere { resource } => Self::cleanup(resource),
            Measure::ClearMoves { resource } => Self::clear_moves(resource),
            Measure::ConfirmOff { node } => Self::confirm_off(node),
            Measure::ActivateTicket { ticket } => Self::of_ticket(ticket, TicketChange::set("standby", false)),
            Measure::SetTransient { node, name, value, .. } => transient(node, name.clone(), value.clone()),
            Measure::SetPromotionScore { resource, node, score } => {
                transient(node, format!("master-{resource}"), Some(score.to_string()))
            }
            Measure::StopChecks { cleanup, .. } => {
                Self(Kind::Steps(vec![update()?, Self::of_measure(&Measure::Change { change: cleanup.clone() })?]))
            }
            Measure::Several { measures } => Self(Kind::Steps(measures.iter().map(Self::of_measure).collect::<Option<_>>()?)),
            Measure::Change { change } => match change {
                explain::Change::Cleanup { resource, node } => {
                    Self::of_resource(resource, ResourceChange::Cleanup { node: Some(node.clone()) })
                }
                explain::Change::LeaveStandby { node } => Self::standby(node, false),
                explain::Change::LeaveMaintenance { node } => Self::maintenance(node, false),
                explain::Change::Manage { resource } => Self::manage(resource, true),
                explain::Change::Start { resource } => Self::start(resource),
                explain::Change::Grant { ticket } => Self::ticket(ticket, true),
                explain::Change::Remove { constraint } => Self::remove(constraint),
                _ => update()?,
            },
            _ => update()?,
        })
    }

    pub(super) fn has_steps(&self) -> bool {
        matches!(self.0, Kind::Steps(_) | Kind::UnlessOthersStop(_) | Kind::IfAdmitted(..))
    }

    /// Moves all resources away from a node, or ends that.
    pub fn standby(node: &str, on: bool) -> Self {
        Self::of_node(node, NodeChange::Standby { on })
    }

    /// Leaves everything on a node as it is, or ends that.
    pub fn maintenance(node: &str, on: bool) -> Self {
        Self::of_node(node, NodeChange::Maintenance { on })
    }

    /// Sets an attribute of a node in the configuration, or removes it.
    pub fn attribute(node: &str, name: &str, value: Option<&str>) -> Self {
        Self::of_node(
            node,
            NodeChange::Attribute { name: name.to_owned(), value: value.map(str::to_owned), lifetime: Lifetime::Forever },
        )
    }

    /// Fences a node.
    pub fn fence(node: &str) -> Self {
        Self::of_node(node, NodeChange::Fence)
    }

    /// Counts a lost node as fenced. Somebody must have made sure that it is off.
    pub fn confirm_off(node: &str) -> Self {
        Self::of_node(node, NodeChange::ConfirmOff)
    }

    /// Lets a stopped resource run.
    pub fn start(resource: &str) -> Self {
        Self::of_resource(resource, ResourceChange::Start)
    }

    /// Stops a resource, and all that need it.
    pub fn stop(resource: &str) -> Self {
        Self::of_resource(resource, ResourceChange::Stop)
    }

    /// Stops a resource and starts it again.
    pub fn restart(resource: &str) -> Self {
        Self::of_resource(resource, ResourceChange::Restart)
    }

    /// Moves a resource to a node. Of a promotable resource, it moves the primary. It returns there whenever it can, until [`Self::clear_moves`].
    pub fn move_to(resource: &str, node: &str) -> Self {
        Self::of_resource(resource, ResourceChange::Move { node: Some(node.to_owned()) })
    }

    /// Keeps a resource away from a node, until [`Self::clear_moves`].
    pub fn ban(resource: &str, node: &str) -> Self {
        Self::of_resource(resource, ResourceChange::Ban { node: Some(node.to_owned()) })
    }

    /// Ends the moves and bans of a resource.
    pub fn clear_moves(resource: &str) -> Self {
        Self::of_resource(resource, ResourceChange::Clear { node: None })
    }

    /// Forgets the failures of a resource, and probes it where it has failed.
    pub fn cleanup(resource: &str) -> Self {
        Self::of_resource(resource, ResourceChange::Cleanup { node: None })
    }

    /// Forgets all about a resource, and probes it on all nodes.
    pub fn refresh(resource: &str) -> Self {
        Self(Kind::Refresh(resource.to_owned()))
    }

    /// Says whether the controller may start and stop a resource. It monitors it in any case.
    pub fn manage(resource: &str, on: bool) -> Self {
        Self::of_resource(resource, if on { ResourceChange::Manage } else { ResourceChange::Unmanage })
    }

    /// Grants a ticket to this cluster, or revokes it. A constraint must name the ticket.
    pub fn ticket(ticket: &str, granted: bool) -> Self {
        Self::of_ticket(ticket, TicketChange::set("granted", granted))
    }

    pub(crate) fn of_document(cib: Cib) -> Self {
        Self(Kind::Replace(Box::new(cib)))
    }

    pub(crate) fn of_ticket(ticket: &str, change: TicketChange) -> Self {
        Self(Kind::Command(control::Change::Ticket { ticket: ticket.to_owned(), change }))
    }

    pub(crate) fn of_node(node: &str, change: NodeChange) -> Self {
        Self(Kind::Command(control::Change::Node { node: node.to_owned(), change }))
    }

    pub(crate) fn of_resource(resource: &str, change: ResourceChange) -> Self {
        Self(Kind::Command(control::Change::Resource { resource: resource.to_owned(), change }))
    }
}

/// The change that carries out a rebalance.
#[doc(hidden)]
#[must_use]
pub fn rebalance_change(plan: &Rebalance) -> control::Change {
    let value = (!plan.is_empty()).then(|| plan.to_attribute());
    let change = NodeChange::Attribute { name: REBALANCE.to_owned(), value, lifetime: Lifetime::Reboot };
    control::Change::Node { node: plan.holder.clone(), change }
}

impl Controller {
    /// Makes a change. Its jobs follow.
    ///
    /// A change that removes running resources only stops them at first, and is made when they have stopped. If a stop fails, you
    /// get a [`Notice::ChangeRefused`](super::Notice::ChangeRefused), and they remain told to stop until a [`Change::start`].
    ///
    /// # Errors
    ///
    /// The change names something unknown, gives the configuration an error, or would do harm now. Then nothing changes.
    pub fn apply(&mut self, now: Time, change: Change) -> Result<(), Error> {
        self.state.clock.set(now);
        self.state.admit_nodes();
        self.state.apply(change)
    }

    /// Whether a change still waits for resources to stop. Until then the configuration has only their stops, and nothing else of it.
    #[must_use]
    pub fn has_waiting_change(&self) -> bool {
        self.state.core.leaving_primitives().next().is_some()
    }
}

/// Whether an update of the whole configuration is accepted, too, and gives the same pieces.
fn has_same_effect(patch: &Patch, update: &ConfigBuilder, cib: &Cib) -> bool {
    pengine::uncounted(|| {
        let mut patched = Config::in_use(cib).cib().clone();
        patch.apply(&mut patched);
        update.update(cib).is_ok_and(|whole| Patch::between(whole.cib(), &patched) == Some(Patch::default()))
    })
}

impl State {
    pub(super) fn apply(&mut self, change: Change) -> Result<(), Error> {
        if !change.has_steps() {
            return self.ask(self.ask_for(change)?);
        }
        if let Kind::IfAdmitted(inner, admission) = &change.0
            && matches!(inner.0, Kind::Update(_) | Kind::Add(_))
            && let Ask::Patch(patch) = self.ask_for((**inner).clone())?
            && self.core.proves_admission(&patch, admission)
        {
            debug_assert_eq!(
                pengine::uncounted(|| self.simulate_admission(&patch, admission)),
                Ok(()),
                "the simulations refuse what the model admits"
            );
            return self.ask(Ask::Patch(patch));
        }
        let mut changed = self.clone();
        match change.0 {
            Kind::Steps(steps) => steps.into_iter().try_for_each(|step| changed.apply(step))?,
            Kind::UnlessOthersStop(change) => {
                changed.apply(*change)?;
                self.check_nothing_stops(&changed)?;
            }
            Kind::IfAdmitted(change, admission) => {
                changed.apply(*change)?;
                let [before, after] = [&self.core, &changed.core].map(|core| core.document().cib());
                self.check_attribute_is_known(&admission)?;
                admission.check(before, after, &self.core.engine_settings()).map_err(Error::NotAdmitted)?;
            }
            _ => debug_assert!(false, "only these kinds have steps"),
        }
        *self = changed;
        Ok(())
    }

    fn simulate_admission(&self, patch: &Patch, admission: &Admission) -> Result<(), Shortage> {
        let before = self.core.document().cib();
        let mut after = before.clone();
        patch.apply(&mut after);
        admission.check(before, &after, &self.core.engine_settings())
    }

    /// A change in the words of the core.
    pub(super) fn ask_for(&self, change: Change) -> Result<Ask, Error> {
        let change = match change.0 {
            Kind::Update(parts) => {
                self.check_not_leaving(|id| parts.resource_ids().any(|own| own == id))?;
                let document = self.core.document();
                if let Some(patch) = document.patch_for(&parts) {
                    debug_assert!(
                        has_same_effect(&patch, &parts, document.cib()),
                        "the whole configuration is updated otherwise"
                    );
                    return Ok(Ask::Patch(patch));
                }
                self.replacement(parts.update(document.cib())?.cib())?
            }
            Kind::Replace(cib) => {
                let document = Document::new(&cib).map_err(Error::refused)?;
                let primitives = document.primitives();
                self.check_not_leaving(|id| primitives.have(id))?;
                self.replacement(&cib)?
            }
            Kind::Add(parts) => {
                let existing = parts.resource_ids().find(|id| self.core.document().resource(id).is_some()).map(str::to_owned);
                return match existing {
                    Some(id) => Err(Error::Refused(format!("'{id}' exists already"))),
                    None => self.ask_for(Change(Kind::Update(parts))),
                };
            }
            Kind::Rebalance(most) => {
                let plan = Rebalance::plan(self.core.document().cib(), &self.core.engine_settings(), most as usize);
                return Ok(Ask::Change(rebalance_change(&plan.map_err(Error::refused)?)));
            }
            Kind::Refresh(resource) => return Ok(Ask::Refresh { resource, node: None }),
            Kind::RestartOn { resource, node } => {
                return self.check_resource(&resource).map(|()| Ask::RestartOn { resource, node });
            }
            Kind::Command(
                change @ (control::Change::Node { .. } | control::Change::Resource { .. } | control::Change::Ticket { .. }),
            ) => change,
            // Only a deserializer can make these.
            Kind::Command(_) | Kind::Steps(_) | Kind::UnlessOthersStop(_) | Kind::IfAdmitted(..) => {
                return Err(Error::refused("this is not a change that the controller has made"));
            }
        };
        match &change {
            control::Change::Node { change: NodeChange::Attribute { name, value, .. }, .. } => {
                check_attribute(name, value.as_deref())?
            }
            control::Change::Resource { resource, change: ResourceChange::Cleanup { .. } }
                if self.core.document().has_history(resource) => {}
            control::Change::Resource { resource, .. } => self.check_resource(resource)?,
            control::Change::Ticket { ticket, .. } => self.check_ticket(ticket)?,
            _ => {}
        }
        Ok(Ask::Change(change))
    }

    /// A misspelt attribute would make no domain, and so admit everything.
    pub(super) fn check_attribute_is_known(&self, admission: &Admission) -> Result<(), Error> {
        let Admission::Domain(attribute) = admission else { return Ok(()) };
        let mut pairs = self.core.document().cib().section("nodes").into_iter().flat_map(ElementRef::descendants);
        if pairs.any(|pair| pair.attr("name") == Some(attribute)) {
            return Ok(());
        }
        Err(Error::Refused(format!("no node has the attribute '{attribute}'")))
    }

    /// A misspelt revocation would leave the real ticket granted.
    fn check_ticket(&self, ticket: &str) -> Result<(), Error> {
        let cib = self.core.document().cib();
        let mut constraints = cib.section("constraints").into_iter().flat_map(|all| all.children_named("rsc_ticket"));
        let is_known =
            constraints.any(|constraint| constraint.attr("ticket") == Some(ticket)) || ticket_states(cib).contains_key(ticket);
        if is_known { Ok(()) } else { Err(Error::UnknownTicket(ticket.to_owned())) }
    }

    /// Fails if a change configures a primitive that an earlier one is about to remove.
    fn check_not_leaving(&self, configures: impl Fn(&str) -> bool) -> Result<(), Error> {
        let leaving = self.core.leaving_primitives().find(|id| configures(id));
        leaving.map_or(Ok(()), |id| Err(Error::Refused(format!("{id} is being removed; wait until it has stopped"))))
    }

    fn replacement(&self, cib: &Cib) -> Result<control::Change, Error> {
        let nodes = cib.section("nodes").into_iter().flat_map(|nodes| nodes.children());
        let kept: BTreeSet<&str> = nodes.filter_map(|node| node.attr("uname")).collect();
        if self.core.configured_members().any(|node| !kept.contains(node.name.as_str())) {
            // The cluster would start the node's resources elsewhere, and fence nobody.
            let nodes = Status::of(&self.core).nodes;
            if let Some(node) = nodes.iter().find(|node| node.state != NodeState::Off && !kept.contains(node.name.as_str())) {
                return Err(Error::Refused(busy_node_text(&node.name)));
            }
        }
        Ok(control::Change::Cib(CibChange::Replace { xml: configuration_text(cib), base: None }))
    }
}
