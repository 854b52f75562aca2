//! `pengine ticket`: shows, grants and revokes the tickets of this site.

use std::collections::BTreeMap;

use clap::{Args, Subcommand};
use pengine::Cib;
use pengine::cib::{ElementRef, is_true};
use pengine::record::{is_instance, known_tickets};
use pengine_control::{Change, Reply, Request, TicketChange};
use serde::Serialize;

use super::super::CommandError;
use super::super::output::print_warning;
use super::super::status as exit;
use super::change::ChangeArgs;
use super::palette::{Palette, Tone};
use super::selection::{resources, with_members};
use super::table::{plain, table};
use super::{CommonArgs, Daemon, unexpected_reply};

const EXAMPLES: &str = "\
Examples:
  What would happen if this site lost its ticket?
    pengine ticket revoke site-a --dry-run
  Hand services over to another site: first stop them here and revoke the ticket,
    pengine ticket standby site-a --wait
    pengine ticket revoke site-a
  then grant the ticket on the other site:
    pengine ticket grant site-a

This cluster doesn't know which tickets other sites have. Before you grant a ticket, make sure that no other site has it.";

/// Show, grant and revoke the tickets of this site
#[derive(Debug, Args)]
#[command(after_help = EXAMPLES)]
pub(in super::super) struct TicketArgs {
    #[command(flatten)]
    pub(super) common: CommonArgs,
    #[command(subcommand)]
    command: TicketCommand,
}

#[derive(Debug, Subcommand)]
enum TicketCommand {
    /// List all tickets that were ever granted or that constraints use
    List,
    /// Grant a ticket to this site: resources that need it may run
    Grant(TicketChangeArgs),
    /// Revoke a ticket from this site: the loss-policy of each constraint says what happens to its resources
    Revoke(TicketChangeArgs),
    /// Put a ticket in standby: the site keeps it, but resources that need it stop
    Standby(TicketChangeArgs),
    /// Take a ticket out of standby
    Activate(TicketChangeArgs),
}

#[derive(Debug, Args)]
#[command(mut_arg("force", |force| force.help("Accept an unknown ticket name even if it looks like a misspelling of another ticket")))]
struct TicketChangeArgs {
    /// The ticket's name
    ticket: String,
    #[command(flatten)]
    change: ChangeArgs,
}

/// A ticket.
#[derive(Debug, Serialize)]
struct Ticket {
    id: String,
    granted: bool,
    standby: bool,
    attributes: BTreeMap<String, String>,
}

impl TicketArgs {
    pub(super) fn run(&self, daemon: &Daemon) -> Result<(), CommandError> {
        let (args, name, value) = match &self.command {
            TicketCommand::List => return list(daemon),
            TicketCommand::Grant(args) => (args, "granted", true),
            TicketCommand::Revoke(args) => (args, "granted", false),
            TicketCommand::Standby(args) => (args, "standby", true),
            TicketCommand::Activate(args) => (args, "standby", false),
        };
        if matches!(self.command, TicketCommand::Revoke(_) | TicketCommand::Standby(_)) {
            warn_of_what_stays(daemon, &args.ticket)?;
        }
        let change = TicketChange::set(name, value);
        args.change.make(daemon, Change::Ticket { ticket: args.ticket.clone(), change })
    }
}

/// Another site may take over next, so the user must know what stays.
fn warn_of_what_stays(daemon: &Daemon, ticket: &str) -> Result<(), CommandError> {
    let cib = read_cib(daemon)?;
    let constraints = cib.section("constraints").into_iter().flat_map(|section| section.children_named("rsc_ticket"));
    let uses: Vec<ElementRef<'_>> = constraints.filter(|constraint| constraint.attr("ticket") == Some(ticket)).collect();
    if uses.is_empty() {
        print_warning(format_args!(
            "no resource depends on the ticket '{ticket}', so no resource will be stopped; see 'pengine ticket list'"
        ));
        return Ok(());
    }
    let members = uses.iter().flat_map(|constraint| constraint.descendants()).filter(|part| part.name() == "resource_ref");
    let named = members.filter_map(ElementRef::id).chain(uses.iter().filter_map(|constraint| constraint.attr("rsc")));
    let named: Vec<String> = named.map(str::to_owned).collect();
    let users = with_members(cib.section("resources"), &resources(daemon, &named));
    let mut left = daemon.status()?.resources;
    left.retain(|at| !at.managed && at.node.is_some() && users.iter().any(|user| is_instance(&at.id, user)));
    if !left.is_empty() {
        let names = left.into_iter().map(|at| at.id).collect::<Vec<_>>().join(", ");
        print_warning(format_args!(
            "the cluster doesn't manage {names}, and unmanaged resources keep running even without the ticket"
        ));
    }
    Ok(())
}

fn read_cib(daemon: &Daemon) -> Result<Cib, CommandError> {
    match daemon.ask(&Request::Cib { section: None })? {
        Reply::Cib { xml, .. } => Cib::parse(xml).map_err(|error| CommandError::new(exit::SOFTWARE, error)),
        other => Err(unexpected_reply(other)),
    }
}

fn list(daemon: &Daemon) -> Result<(), CommandError> {
    let cib = read_cib(daemon)?;
    let tickets = known_tickets(&cib).into_iter().map(|(id, attributes)| {
        let is_on = |name: &str| attributes.get(name).is_some_and(|text| is_true(text));
        Ticket { id, granted: is_on("granted"), standby: is_on("standby"), attributes }
    });
    let tickets: Vec<Ticket> = tickets.collect();
    daemon.show(|palette| ticket_table(palette, &tickets), &BTreeMap::from([("tickets", &tickets)]))
}

fn ticket_table(palette: Palette, tickets: &[Ticket]) -> String {
    let state = |ticket: &Ticket| match (ticket.granted, ticket.standby) {
        (true, false) => (Tone::Good, "granted".to_owned()),
        (true, true) => (Tone::Notable, "granted, standby".to_owned()),
        (false, _) => (Tone::Notable, "not granted".to_owned()),
    };
    let rows: Vec<_> = tickets.iter().map(|ticket| [plain(&ticket.id), state(ticket)]).collect();
    table(palette, ["TICKET", "STATE"], &rows)
}
