//! Tickets of this site. They are part of the state. A cluster keeps them while one of its daemons runs. A standalone node
//! keeps them until it reboots: by then another site may have them.

use std::collections::BTreeMap;

use pengine::cib::edit::is_id;
use pengine::cib::{is_true, parse_bool};
use pengine::record::{StatusSection, TicketStates, ticket_states};
use pengine_control::{Refusal, TicketChange};
use serde::{Deserialize, Serialize};

use super::StateChange;
use super::context::Context;
use super::storable::check_ticket_attribute;
use crate::rejection::Rejection;

/// Whether this site has a ticket.
const GRANTED: &str = "granted";
/// When this site got the ticket last, in seconds since the epoch.
const LAST_GRANTED: &str = "last-granted";
/// When the grant ends, in seconds since the epoch.
const EXPIRES: &str = "expires";

/// All tickets, with the time of their last change. The greater value is the newer one.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Default, Serialize, Deserialize)]
pub struct Tickets {
    /// The term in which they changed last, and the position in that term.
    pub changed: (u64, u64),
    /// The tickets.
    pub states: TicketStates,
}

impl Tickets {
    /// The tickets of an earlier run of the daemon, without grants that have ended: other sites may have those tickets.
    #[must_use]
    pub fn still_valid(mut self, epoch_s: i64) -> Self {
        for state in self.states.values_mut() {
            let expires = state.get(EXPIRES).and_then(|text| text.parse::<i64>().ok()).filter(|&at| at > 0);
            if expires.is_some_and(|at| at <= epoch_s) {
                state.insert(GRANTED.to_owned(), "false".to_owned());
            }
        }
        self
    }

    /// Takes over what another partition has revoked since the two parted (NODE-21).
    pub fn take_revocations_of(&mut self, other: &Self) {
        for (ticket, ours) in &mut self.states {
            let Some(theirs) = other.states.get(ticket).filter(|_| other.changed > self.changed) else { continue };
            if !is_granted(theirs) && theirs.get(LAST_GRANTED) == ours.get(LAST_GRANTED) {
                ours.clone_from(theirs);
            }
        }
    }

    /// Revokes the grants that other tickets don't have, too.
    pub fn keep_grants_of(&mut self, other: &Self) {
        for (ticket, ours) in &mut self.states {
            if is_granted(ours) && !other.states.get(ticket).is_some_and(is_granted) {
                ours.insert(GRANTED.to_owned(), "false".to_owned());
            }
        }
    }
}

fn is_granted(state: &BTreeMap<String, String>) -> bool {
    state.get(GRANTED).is_some_and(|granted| is_true(granted))
}

/// Replaces the tickets of a document.
pub(super) fn replace_tickets(section: &mut StatusSection<'_>, before: &TicketStates, states: &TicketStates) {
    before.keys().for_each(|ticket| section.forget_ticket(ticket));
    for (ticket, attributes) in states {
        attributes.iter().for_each(|(name, value)| section.set_ticket(ticket, name, Some(value)));
    }
}

/// Whether a change revokes a ticket, or puts it on standby.
pub(super) fn takes_ticket_away(change: &StateChange) -> bool {
    let StateChange::Ticket { attributes, .. } = change else { return false };
    attributes.as_ref().is_none_or(|attributes| {
        let flag = |name: &str| attributes.get(name).map(|value| value.as_deref().is_some_and(is_true));
        flag(GRANTED) == Some(false) || flag("standby") == Some(true)
    })
}

/// The change of the state that a request for a ticket means.
pub(super) fn ticket_change(context: &Context, ticket: &str, change: &TicketChange) -> Result<StateChange, Rejection> {
    let known = ticket_states(context.document.cib());
    let mut attributes = match change {
        TicketChange::Forget if !known.contains_key(ticket) => {
            let known: Vec<&str> = known.keys().map(String::as_str).collect();
            let known = if known.is_empty() { "none".to_owned() } else { known.join(", ") };
            return Err(Refusal::Unknown { what: "ticket".to_owned(), id: ticket.to_owned(), known }.into());
        }
        TicketChange::Forget => return Ok(StateChange::Ticket { ticket: ticket.to_owned(), attributes: None }),
        TicketChange::Set { attributes } => attributes.clone(),
    };
    if !is_id(ticket) {
        return Err(Rejection::BadTicketName(ticket.to_owned()));
    }
    for (name, value) in &attributes {
        if name == "id" || !is_id(name) {
            return Err(Rejection::BadTicketAttribute(name.clone()));
        }
        check_ticket_attribute(name, value.as_deref().unwrap_or_default())?;
        let is_switch = matches!(name.as_str(), GRANTED | "standby");
        if let Some(value) = value.as_ref().filter(|value| is_switch && parse_bool(value).is_none()) {
            return Err(Rejection::NotBoolean { name: name.clone(), value: value.clone() });
        }
    }
    if attributes.get(GRANTED).and_then(Option::as_deref).is_some_and(is_true) {
        attributes.entry(LAST_GRANTED.to_owned()).or_insert_with(|| Some(context.now.epoch_s.to_string()));
    }
    Ok(StateChange::Ticket { ticket: ticket.to_owned(), attributes: Some(attributes) })
}
