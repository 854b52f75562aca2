//! `pengine cluster test-alert`: lets the daemon of each node call the configured alert agents, and reports what they have achieved.
//!
//! The command changes nothing in the cluster, so it can be interrupted and repeated at any point.

use clap::Args;
use pengine_control::{AlertDelivery, Client, Request, RequestOptions};

use super::Machines;
use super::machine::Member;
use super::patience::{incomplete, items};
use super::print_line;
use crate::socket::{REPLY_TIMEOUT, SocketArg};
use crate::{CommandError, status};

const EXAMPLES: &str = "\
Each node's daemon calls the agents as it does for a real alert, with the same user, environment and timeout. A message counts as
delivered if its agent exits with 0; for mail, that means that the node's mail server has accepted it.

Examples:
  Show the recipients, and check that the agents are installed:
    pengine cluster test-alert --dry-run
  Send one message from each node to each recipient:
    pengine cluster test-alert
  Send only from alice:
    pengine cluster test-alert --node alice";

#[derive(Debug, Args)]
#[command(after_help = EXAMPLES)]
pub(super) struct TestAlertArgs {
    /// Send only from this node; repeat for more [default: all cluster nodes]
    #[arg(long = "node", value_name = "NAME")]
    nodes: Vec<String>,
    /// The same command on another node wants the results of this machine as JSON
    #[arg(long, hide = true, conflicts_with = "nodes")]
    for_peer: bool,
}

impl TestAlertArgs {
    pub(super) fn run(&self, machines: &Machines, socket: &SocketArg, is_dry_run: bool) -> Result<(), CommandError> {
        if self.for_peer {
            return print_line(&serde_json::json!(ask_daemon(socket, is_dry_run)?).to_string());
        }
        machines.with_members(|members| {
            let senders = self.senders(members)?;
            let checked = check_all(&senders, socket)?;
            if is_dry_run { show_plan(&senders, &checked) } else { send_from_all(&senders, socket) }
        })
    }

    fn senders<'a>(&self, members: &[Member<'a>]) -> Result<Vec<Member<'a>>, CommandError> {
        if let Some(name) = self.nodes.iter().find(|name| members.iter().all(|member| !member.name.eq_ignore_ascii_case(name))) {
            let names: Vec<&str> = members.iter().map(|member| member.name).collect();
            let problem =
                format_args!("there is no cluster node '{name}', only {}. Remote nodes send no alerts", names.join(", "));
            return Err(CommandError::new(status::USAGE, problem));
        }
        let is_named = |member: &Member<'_>| self.nodes.iter().any(|name| member.name.eq_ignore_ascii_case(name));
        Ok(members.iter().copied().filter(|member| self.nodes.is_empty() || is_named(member)).collect())
    }
}

/// The results of a dry run on each node. Fails unless all daemons answer, and there is a recipient.
fn check_all(senders: &[Member<'_>], socket: &SocketArg) -> Result<Vec<Vec<AlertDelivery>>, CommandError> {
    let (mut checked, mut obstacles) = (Vec::new(), Vec::new());
    for &sender in senders {
        match ask(sender, socket, true) {
            Ok(deliveries) => checked.push(deliveries),
            Err(error) => obstacles.push(format!("{}: {}", sender.name, error.message)),
        }
    }
    if !obstacles.is_empty() {
        return Err(incomplete(format_args!(
            "nothing was sent, because the daemons of some nodes can't be asked:{}\nEach node needs pengine and a running pengined \
             of version 0.1.4 or later. To send only from the other nodes, name them with --node",
            items(obstacles)
        )));
    }
    if checked.iter().all(Vec::is_empty) {
        return Err(incomplete(
            "nothing was sent, because no alert is configured or enabled. 'pengine configure alert --help' shows how to add one",
        ));
    }
    Ok(checked)
}

fn show_plan(senders: &[Member<'_>], checked: &[Vec<AlertDelivery>]) -> Result<(), CommandError> {
    for (sender, deliveries) in senders.iter().zip(checked) {
        print_results(sender.name, deliveries, "would be sent", "would fail")?;
    }
    if checked.iter().flatten().any(|delivery| delivery.failure.is_some()) {
        return Err(incomplete("some agents are missing. Install them on all cluster nodes. Nothing was sent (dry run)"));
    }
    print_line("All checks passed. Nothing was sent (dry run).")
}

/// A node that fails doesn't keep the others from being tested.
fn send_from_all(senders: &[Member<'_>], socket: &SocketArg) -> Result<(), CommandError> {
    let mut failed = Vec::new();
    for &sender in senders {
        let has_succeeded = match ask(sender, socket, false) {
            Ok(deliveries) => {
                print_results(sender.name, &deliveries, "delivered", "failed")?;
                deliveries.iter().all(|delivery| delivery.failure.is_none())
            }
            Err(error) => {
                print_line(&format!("From {}: the results are unknown: {}", sender.name, error.message))?;
                false
            }
        };
        if !has_succeeded {
            failed.push(sender.name);
        }
    }
    if failed.is_empty() {
        return print_line("All test alerts were delivered. Check that they have arrived.");
    }
    Err(incomplete(format_args!(
        "not all test alerts from {} were delivered, so real alerts could be lost. Fix the cause, and run this command again",
        failed.join(", ")
    )))
}

fn print_results(node: &str, deliveries: &[AlertDelivery], success: &str, failure: &str) -> Result<(), CommandError> {
    let mut lines = Vec::new();
    for delivery in deliveries {
        let recipient = delivery.recipient.as_ref().map(|recipient| format!(" to {recipient}")).unwrap_or_default();
        let result = delivery.failure.as_ref().map_or_else(|| success.to_owned(), |reason| format!("{failure}: {reason}"));
        lines.push(format!("{}{recipient}: {result}", delivery.alert));
    }
    print_line(&format!("From {node}:{}", items(lines)))
}

fn ask(sender: Member<'_>, socket: &SocketArg, is_dry_run: bool) -> Result<Vec<AlertDelivery>, CommandError> {
    if sender.machine.address.is_none() {
        return ask_daemon(socket, is_dry_run);
    }
    let option = if is_dry_run { " --dry-run" } else { "" };
    let answer = sender.machine.text(&format!("pengine cluster test-alert --for-peer{option}"))?;
    serde_json::from_str(&answer).map_err(|error| incomplete(format_args!("its answer can't be read: {error}")))
}

fn ask_daemon(socket: &SocketArg, is_dry_run: bool) -> Result<Vec<AlertDelivery>, CommandError> {
    let mut client = Client::connect(&socket.path())?;
    // The daemon ends each agent at its configured timeout, so a real call needs no limit here.
    client.set_patience(is_dry_run.then_some(REPLY_TIMEOUT))?;
    Ok(client.ask_with(&Request::TestAlert { dry_run: is_dry_run }, &RequestOptions::default())?.1.deliveries)
}
