//! Reads `rsc_ticket`: resources that may run only where a ticket is granted (PLACE section 6, ORD section 5).

use crate::actions::request_fencing;
use crate::cib::Score;
use crate::model::{
    Cause, FenceReason, LossPolicy, Problem, ResourceId, Role, SchedulerState, Ticket, TicketUse, TicketUseId, add_score,
};
use crate::read::constraints::expand::{ConstraintEnd, EndTarget, Sets};
use crate::read::constraints::{Constraint, expand, required_attr, role_filter_or_diagnose};

/// Reads an `rsc_ticket`.
pub fn read<'c>(run: &mut SchedulerState<'c>, constraint: Constraint<'c>) {
    let Some(name) = required_attr(run, constraint, "ticket", "ticket") else { return };
    if name.is_empty() {
        return;
    }
    let ticket = find_or_add_ticket(run, name);
    if let Some(sets) = expand::read_resource_sets(run, constraint) {
        return add_ticket_uses_of_sets(run, constraint, ticket, &sets);
    }
    let Some(resource) = required_attr(run, constraint, "rsc", "resource") else { return };
    let end = ConstraintEnd { name: resource, role: constraint.attr("rsc-role"), action: None };
    match end.find(run, constraint) {
        None => {}
        Some(EndTarget::Resource(resource)) => add_ticket_uses(run, constraint, ticket, &[resource], end.role),
        Some(members) => {
            let sets = Sets { sets: vec![end.into_set(members)], replaced: true };
            add_ticket_uses_of_sets(run, constraint, ticket, &sets);
        }
    }
}

/// Returns the index of a ticket. A ticket without state in the CIB is added; it isn't granted.
fn find_or_add_ticket(run: &mut SchedulerState<'_>, name: &str) -> usize {
    let tickets = &mut run.cluster.tickets;
    tickets.iter().position(|ticket| ticket.id == name).unwrap_or_else(|| {
        tickets.push(Ticket { id: name.to_owned(), ..Ticket::default() });
        tickets.len() - 1
    })
}

fn add_ticket_uses_of_sets(run: &mut SchedulerState<'_>, constraint: Constraint<'_>, ticket: usize, sets: &Sets<'_>) {
    for set in &sets.sets {
        if set.id.is_empty() {
            return;
        }
        let unknown = set.members.iter().find(|member| member.resource.is_none());
        let resources: Vec<_> = set.members.iter().map_while(|member| member.resource).collect();
        add_ticket_uses(run, constraint, ticket, &resources, set.role);
        if let Some(unknown) = unknown {
            let problem = Problem::UnknownMember { set: set.id.to_owned(), name: unknown.name.clone() };
            return run.diagnose(constraint.id, problem);
        }
    }
}

/// Makes resources depend on a ticket. If the ticket isn't granted, its loss policy is applied at once (ORD-23).
fn add_ticket_uses(
    run: &mut SchedulerState<'_>,
    constraint: Constraint<'_>,
    ticket: usize,
    resources: &[ResourceId],
    role: Option<&str>,
) {
    let Some(role) = role_filter_or_diagnose(run, constraint, role) else { return };
    let loss_policy = read_policy(run, constraint, ticket, role);
    for &resource in resources {
        let ticket_use = TicketUse { id: constraint.id.to_owned(), ticket, role, loss_policy };
        let id = run.cluster.ticket_uses.alloc(ticket_use);
        run[resource].tickets.push(id);
        for primitive in run.cluster.leaves(resource) {
            apply_loss(run, id, primitive);
        }
    }
}

/// Reads what happens if the ticket is lost (PLACE-46).
fn read_policy(run: &mut SchedulerState<'_>, constraint: Constraint<'_>, ticket: usize, role: Option<Role>) -> LossPolicy {
    let policy = configured_policy(constraint.attr("loss-policy"), role);
    if policy == LossPolicy::Fence && !run.cluster.options.fencing_enabled {
        let ticket = run.cluster.tickets.get(ticket).map(|ticket| ticket.id.clone()).unwrap_or_default();
        run.diagnose(constraint.id, Problem::LossPolicyNeedsFencing { ticket });
        return LossPolicy::Stop;
    }
    policy
}

fn configured_policy(text: Option<&str>, role: Option<Role>) -> LossPolicy {
    const POLICIES: [(&str, LossPolicy); 4] = [
        ("stop", LossPolicy::Stop),
        ("demote", LossPolicy::Demote),
        ("fence", LossPolicy::Fence),
        ("freeze", LossPolicy::Freeze),
    ];
    let named = text.and_then(|text| POLICIES.iter().find(|(name, _)| name.eq_ignore_ascii_case(text)));
    match named {
        Some((_, policy)) => *policy,
        None if role == Some(Role::Promoted) => LossPolicy::Demote,
        None => LossPolicy::Stop,
    }
}

/// What a missing ticket does to a primitive.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum TicketEffect {
    None,
    Ban,
    BanAndFence,
    Freeze,
}

impl TicketEffect {
    /// Returns the effect of a ticket's state (ORD-23). `current` is the primitive's role if it is active.
    fn of(ticket: &Ticket, policy: LossPolicy, role: Option<Role>, current: Option<Role>) -> Self {
        if ticket.granted && !ticket.standby {
            return TicketEffect::None;
        }
        let lost = current.filter(|_| !ticket.granted);
        let applies_to = |current| role.is_none_or(|role| role == current);
        match (policy, lost) {
            (LossPolicy::Fence, Some(current)) => {
                if applies_to(current) {
                    TicketEffect::BanAndFence
                } else {
                    TicketEffect::None
                }
            }
            (LossPolicy::Freeze, Some(current)) => {
                if applies_to(current) {
                    TicketEffect::Freeze
                } else {
                    TicketEffect::None
                }
            }
            (LossPolicy::Stop, _) => TicketEffect::Ban,
            // The resource isn't banned: it only loses its promoted role, when roles are chosen.
            _ if role == Some(Role::Promoted) => TicketEffect::None,
            _ => TicketEffect::Ban,
        }
    }
}

fn apply_loss(run: &mut SchedulerState<'_>, id: TicketUseId, primitive: ResourceId) {
    let TicketUse { ticket, role, loss_policy: policy, .. } = run.cluster[id];
    let Some(ticket) = run.cluster.tickets.get(ticket) else { return };
    let resource = &run[primitive];
    let current = (!resource.active_on.is_empty()).then_some(resource.role);
    let effect = TicketEffect::of(ticket, policy, role, current);
    if matches!(effect, TicketEffect::Ban | TicketEffect::BanAndFence) {
        add_score(run, primitive, None, Score::MINUS_INFINITY, Cause::Ticket(id));
    }
    if effect == TicketEffect::BanAndFence {
        for node in run[primitive].active_on.clone() {
            request_fencing(run, node, FenceReason::TicketLost, false);
        }
    }
    if effect == TicketEffect::Freeze {
        run[primitive].managed = false;
        run[primitive].blocked = true;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const ALL: [LossPolicy; 4] = [LossPolicy::Stop, LossPolicy::Demote, LossPolicy::Fence, LossPolicy::Freeze];

    fn effects(granted: bool, standby: bool, role: Option<Role>, current: Option<Role>) -> [TicketEffect; 4] {
        let ticket = Ticket { id: "T".to_owned(), granted, standby };
        ALL.map(|policy| TicketEffect::of(&ticket, policy, role, current))
    }

    #[test]
    fn a_granted_ticket_does_nothing() {
        assert_eq!(effects(true, false, None, Some(Role::Started)), [TicketEffect::None; 4]);
    }

    #[test]
    fn a_lost_ticket_does_what_its_policy_says() {
        use TicketEffect::{Ban, BanAndFence, Freeze, None as Nothing};
        assert_eq!(effects(false, true, None, Some(Role::Started)), [Ban, Ban, BanAndFence, Freeze]);
        let promoted = Some(Role::Promoted);
        assert_eq!(effects(false, false, promoted, promoted), [Ban, Nothing, BanAndFence, Freeze]);
        assert_eq!(effects(false, false, promoted, Some(Role::Unpromoted)), [Ban, Nothing, Nothing, Nothing]);
    }

    #[test]
    fn a_ticket_in_standby_bans_inactive_resources() {
        use TicketEffect::{Ban, None as Nothing};
        assert_eq!(effects(false, false, None, None), [Ban; 4]);
        assert_eq!(effects(true, true, None, Some(Role::Started)), [Ban; 4]);
        assert_eq!(effects(true, true, Some(Role::Promoted), Some(Role::Promoted)), [Ban, Nothing, Nothing, Nothing]);
    }

    #[test]
    fn the_default_policy_depends_on_the_role() {
        assert_eq!(configured_policy(None, None), LossPolicy::Stop);
        assert_eq!(configured_policy(Some("nonsense"), Some(Role::Promoted)), LossPolicy::Demote);
        assert_eq!(configured_policy(Some("FREEZE"), None), LossPolicy::Freeze);
    }
}
