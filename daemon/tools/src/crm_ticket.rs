//! `crm_ticket`: the tickets of this site, for people and for ticket managers such as booth.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use clap::Parser;
use jiff::Timestamp;
use jiff::tz::TimeZone;
use pengine::cib::{ElementRef, is_true, write_xml};
use pengine::record::{TicketStates, known_tickets};
use pengine_control::{Change, TicketChange};

use super::session::{Session, ToolError};
use super::{CommonArgs, Tool};

/// Prints, grants and revokes tickets; if there are several questions, the last one counts
#[derive(Debug, Parser)]
#[command(name = "crm_ticket", version, disable_version_flag = true, args_override_self = true)]
pub(super) struct CrmTicket {
    /// The ticket
    #[arg(short, long, value_name = "TICKET")]
    ticket: Option<String>,

    /// Print each ticket with its state
    #[arg(short = 'l', long)]
    info: bool,
    /// Print all attributes, too
    #[arg(short = 'L', long)]
    details: bool,
    /// Print only the names of tickets
    #[arg(short = 'w', long)]
    raw: bool,
    /// Print the state as XML
    #[arg(short, long)]
    query_xml: bool,
    /// Print the constraints that need tickets
    #[arg(short, long)]
    constraints: bool,
    /// Print an attribute
    #[arg(short = 'G', long, value_name = "NAME")]
    get_attr: Option<String>,

    /// Give the ticket to this site
    #[arg(short, long, conflicts_with = "revoke")]
    grant: bool,
    /// Take the ticket from this site
    #[arg(short, long)]
    revoke: bool,
    /// Stop what needs the ticket, but keep the ticket
    #[arg(short, long, conflicts_with = "activate")]
    standby: bool,
    /// Take the ticket out of standby
    #[arg(short, long)]
    activate: bool,
    /// Set an attribute to the value of -v; several are set at once
    #[arg(short = 'S', long, value_name = "NAME")]
    set_attr: Vec<String>,
    /// The value to set
    #[arg(short = 'v', long, value_name = "VALUE", allow_hyphen_values = true)]
    attr_value: Vec<String>,
    /// Remove an attribute
    #[arg(short = 'D', long, value_name = "NAME")]
    delete_attr: Vec<String>,
    /// Forget everything about the ticket
    #[arg(short = 'C', long)]
    cleanup: bool,

    /// What to print if there is no such attribute
    #[arg(short, long, value_name = "VALUE", allow_hyphen_values = true)]
    default: Option<String>,
    /// Grant or revoke the ticket, whatever the consequences
    #[arg(short, long)]
    force: bool,
    /// Without effect: values are printed alone
    #[arg(short = 'Q', long, hide = true)]
    quiet: bool,
    #[command(flatten)]
    common: CommonArgs,
}

impl Tool for CrmTicket {
    fn run(self, session: &mut Session<'_>) -> Result<String, ToolError> {
        if self.info || self.details || self.raw || self.query_xml || self.constraints || self.get_attr.is_some() {
            return self.tell(session);
        }
        let change = self.change()?;
        let Some(ticket) = self.ticket.clone() else { return Err(ToolError::usage("say which ticket is meant: --ticket")) };
        if !self.force {
            may_change(session, &ticket, &change)?;
        }
        session.change(Change::Ticket { ticket, change })
    }
}

impl CrmTicket {
    /// All changes together.
    fn change(&self) -> Result<TicketChange, ToolError> {
        if self.cleanup {
            return Ok(TicketChange::Forget);
        }
        if let Some(name) = self.set_attr.get(self.attr_value.len()) {
            return Err(ToolError::usage(format_args!("say what {name} is to be: --attr-value")));
        }
        let text = |name: &str, value: &str| (name.to_owned(), Some(value.to_owned()));
        let given = self.set_attr.iter().zip(&self.attr_value).map(|(name, value)| text(name, value));
        let mut attributes: BTreeMap<String, Option<String>> = given.collect();
        attributes.extend(self.delete_attr.iter().map(|name| (name.clone(), None)));
        let switches = [
            (self.grant, "granted", "true"),
            (self.revoke, "granted", "false"),
            (self.standby, "standby", "true"),
            (self.activate, "standby", "false"),
        ];
        attributes.extend(switches.into_iter().filter(|(is_meant, ..)| *is_meant).map(|(_, name, value)| text(name, value)));
        if attributes.is_empty() {
            return Err(ToolError::usage("say what to do, for example --info, --grant or --revoke; --help tells all"));
        }
        Ok(TicketChange::Set { attributes })
    }

    fn tell(&self, session: &mut Session<'_>) -> Result<String, ToolError> {
        let cib = session.cib()?;
        let is_meant = |name: &str| self.ticket.as_deref().is_none_or(|ticket| ticket == name);
        if self.constraints && !(self.info || self.details || self.raw || self.query_xml || self.get_attr.is_some()) {
            let constraints = cib.section("constraints").into_iter().flat_map(|section| section.children_named("rsc_ticket"));
            let constraints = constraints.filter(|constraint| constraint.attr("ticket").is_some_and(is_meant));
            return Ok(format!("Constraints XML:\n\n{}", constraints.map(line).collect::<String>()));
        }
        let unknown = || ToolError::no_such(format_args!("there is no ticket '{}'", self.ticket.as_deref().unwrap_or_default()));
        if let Some(name) = &self.get_attr {
            let Some(ticket) = &self.ticket else { return Err(ToolError::usage("say which ticket is meant: --ticket")) };
            let value = known_tickets(&cib).remove(ticket).and_then(|mut attributes| attributes.remove(name));
            let missing = || ToolError::no_such(format_args!("ticket '{ticket}' has no attribute '{name}'"));
            return Ok(format!("{}\n", value.or_else(|| self.default.clone()).ok_or_else(missing)?));
        }
        if self.query_xml {
            let status = cib.root().child("status");
            let tickets = status.and_then(|status| status.child("tickets")).into_iter();
            let states: Vec<_> = match &self.ticket {
                None => tickets.collect(),
                Some(_) => tickets.flat_map(ElementRef::children).filter(|state| state.id().is_some_and(is_meant)).collect(),
            };
            if states.is_empty() {
                return Err(if self.ticket.is_some() { unknown() } else { ToolError::no_such("no ticket was ever granted") });
            }
            return Ok(format!("State XML:\n\n{}", states.into_iter().map(line).collect::<String>()));
        }
        let mut tickets: TicketStates = known_tickets(&cib);
        tickets.retain(|name, _| is_meant(name));
        if tickets.is_empty() && self.ticket.is_some() {
            return Err(unknown());
        }
        Ok(tickets
            .iter()
            .map(|(name, attributes)| if self.raw { format!("{name}\n") } else { self.row(name, attributes) })
            .collect())
    }

    /// A ticket with its state, in the form that scripts read.
    fn row(&self, name: &str, attributes: &BTreeMap<String, String>) -> String {
        let is_on = |name: &str| attributes.get(name).is_some_and(|text| is_true(text));
        let mut row = format!("{name}\t{}", if is_on("granted") { "granted" } else { "revoked" });
        // Writing to a text doesn't fail.
        let _ = write!(row, "{:10}", if is_on("standby") { " [standby]" } else { "" });
        if self.details {
            let first = ["granted", "standby", "last-granted"];
            let others = attributes.keys().map(String::as_str).filter(|name| !first.contains(name));
            let all = first.into_iter().chain(others).filter_map(|name| Some(shown(name, attributes.get(name)?)));
            let all: Vec<String> = all.collect();
            if !all.is_empty() {
                let _ = write!(row, " ({})", all.join(", "));
            }
        } else if let Some(at) = attributes.get("last-granted") {
            let _ = write!(row, " {}", shown("last-granted", at));
        }
        row.push('\n');
        row
    }
}

fn line(element: ElementRef<'_>) -> String {
    format!("{}\n", write_xml(element).trim_end())
}

fn shown(name: &str, value: &str) -> String {
    let time = value.parse().ok().filter(|_| matches!(name, "last-granted" | "expires"));
    match time.and_then(|seconds| Timestamp::from_second(seconds).ok()) {
        Some(time) => format!("{name}='{}'", time.to_zoned_datetime(TimeZone::system()).strftime("%a %b %e %H:%M:%S %Y")),
        None => format!("{name}={value}"),
    }
}

/// Some changes have consequences that nobody on this site can foresee. They need --force.
fn may_change(session: &mut Session<'_>, ticket: &str, change: &TicketChange) -> Result<(), ToolError> {
    let granted = match change {
        TicketChange::Set { attributes } => attributes.get("granted").cloned(),
        TicketChange::Forget => {
            let tickets = known_tickets(&session.cib()?);
            let is_granted = tickets.get(ticket).and_then(|state| state.get("granted")).is_some_and(|text| is_true(text));
            is_granted.then_some(None)
        }
    };
    let message = match granted {
        None => return Ok(()),
        Some(value) if value.as_deref().is_some_and(is_true) => {
            format!("nobody here knows whether another site has '{ticket}': if you have made sure that none has, say --force")
        }
        Some(_) => format!(
            "what needs '{ticket}' is treated as its loss-policy says, which --constraints shows; --standby stops it in order \
             first; to take the ticket all the same, say --force"
        ),
    };
    Err(ToolError::not_allowed(message))
}
