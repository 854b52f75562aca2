//! The tickets in the status section. A ticket lets one site of several run resources.

use std::collections::BTreeMap;

use super::StatusSection;
use crate::cib::storable::{as_stored, check_name};
use crate::cib::{Cib, ElementId, ElementRef};

/// Tickets by their names, each with its attributes.
pub type TicketStates = BTreeMap<String, BTreeMap<String, String>>;

/// The tickets in the status section.
#[must_use]
pub fn ticket_states(cib: &Cib) -> TicketStates {
    let tickets = cib.root().child("status").into_iter().flat_map(|status| status.children_named("tickets"));
    let states = tickets.flat_map(|tickets| tickets.children_named("ticket_state"));
    let tickets = states.filter_map(|state| {
        let others = state.attributes().filter(|(name, _)| *name != "id");
        Some((state.id()?.to_owned(), others.map(|(name, value)| (name.to_owned(), value.to_owned())).collect()))
    });
    tickets.collect()
}

/// The tickets in the status section and those that only constraints name. The latter have no attributes.
#[must_use]
pub fn known_tickets(cib: &Cib) -> TicketStates {
    let mut tickets = ticket_states(cib);
    let constraints = cib.section("constraints").into_iter().flat_map(|section| section.children_named("rsc_ticket"));
    for ticket in constraints.filter_map(|constraint| constraint.attr("ticket")) {
        tickets.entry(ticket.to_owned()).or_default();
    }
    tickets
}

impl StatusSection<'_> {
    /// Sets or removes an attribute of a ticket. The ticket need not exist or be used by a constraint (SIM-63).
    pub fn set_ticket(&mut self, ticket: &str, name: &str, value: Option<&str>) {
        // Version 0.1.0 accepted such names, and may have saved or sent one.
        if check_name(name).is_err() {
            return;
        }
        let status = self.status();
        let tickets = self.tree.get(status).child("tickets").map(ElementRef::element_id);
        let tickets = tickets.unwrap_or_else(|| self.tree.add_child(status, "tickets"));
        let state = self.ticket_states(ticket).first().copied();
        let state = state.unwrap_or_else(|| self.tree.add_child_with(tickets, "ticket_state", &[("id", ticket)]));
        match value {
            Some(value) => self.tree.set(state, name, &as_stored(value)),
            None => self.tree.unset(state, name),
        }
        self.status_changed();
    }

    /// Removes a ticket from the status section.
    pub fn forget_ticket(&mut self, ticket: &str) {
        for state in self.ticket_states(ticket) {
            self.tree.remove(state);
            self.status_changed();
        }
    }

    fn ticket_states(&self, ticket: &str) -> Vec<ElementId> {
        let tickets = self.tree.get(self.status()).children_named("tickets");
        let states = tickets.flat_map(|tickets| tickets.children_named("ticket_state"));
        states.filter(|state| state.id() == Some(ticket)).map(ElementRef::element_id).collect()
    }
}
