//! `pengine agent`: lists the agents of this machine, and shows how to use them.

use clap::{Args, Subcommand};
use pengine::agent::{AgentClass, AgentName, nearest, suggestion};
use pengine::report::{AgentPage, TextStyle};
use pengine_host::agents::AgentCatalog;
use serde::Serialize;

use super::answer::{Format, write};
use super::output::wants_colour;
use super::socket::SocketArg;
use super::{CommandError, status};

const EXAMPLES: &str = "\
Examples:
  Which agents can manage an IP address?
    pengine agent list | grep -i addr
  Which fence agents are there?
    pengine agent list stonith
  Which parameters does an agent have?
    pengine agent show IPaddr2
    pengine agent show systemd:nginx

Exit status: 0 for success, 64 for wrong usage, 74 if the output can't be written, 105 if there is no such agent, or if it says
nothing about itself.";

/// The width of a page that isn't for a terminal.
const USUAL_WIDTH: usize = 80;
/// Narrower pages can't be read.
const LEAST_WIDTH: usize = 40;

/// List the agents of this machine, and show how to use them
#[derive(Debug, Args)]
#[command(after_help = EXAMPLES)]
pub struct AgentArgs {
    #[command(subcommand)]
    command: AgentCommand,
    /// Output format
    #[arg(long, value_name = "FORMAT", default_value = "text", global = true)]
    output_as: Format,
}

#[derive(Debug, Subcommand)]
enum AgentCommand {
    /// List the full names of the installed agents
    List {
        /// Only agents of this class (ocf, stonith, systemd, lsb, service, heartbeat), or of a provider: ocf:heartbeat
        #[arg(value_name = "CLASS[:PROVIDER]")]
        class: Option<String>,
    },
    /// Show what an agent does, its parameters, and the operations that it advises
    Show {
        /// The agent: ocf:heartbeat:IPaddr2, or only IPaddr2
        name: String,
    },
}

/// The agents that `list` shows as JSON.
#[derive(Debug, Serialize)]
struct AgentList {
    agents: Vec<AgentName>,
}

/// Runs the command. Returns the exit status.
pub(super) fn run(args: &AgentArgs, socket: &SocketArg) -> Result<u8, CommandError> {
    let catalog = pengine_host::daemon::agents(&socket.path());
    write(match &args.command {
        AgentCommand::List { class } => list(&catalog, class.as_deref(), args.output_as)?,
        AgentCommand::Show { name } => show(&catalog, name, args.output_as)?,
    })?;
    Ok(0)
}

fn list(catalog: &AgentCatalog, group: Option<&str>, format: Format) -> Result<String, CommandError> {
    let (class, provider) = group.map_or((None, None), |group| match group.split_once(':') {
        Some((class, provider)) => (Some(class), Some(provider)),
        None => (Some(group), None),
    });
    let class = class.map(class_of).transpose()?;
    if let (Some(class), Some(provider)) = (class, provider)
        && (class != AgentClass::Ocf || provider.contains('/'))
    {
        return Err(not_found(format_args!("agents of the class {class} have no provider '{provider}'")));
    }
    let agents = catalog.names(class, provider);
    if let (true, Some(group)) = (agents.is_empty(), group) {
        return Err(not_found(format_args!("no agents of {group} are installed on this machine")));
    }
    match format {
        Format::Text => Ok(agents.iter().map(|agent| format!("{agent}\n")).collect()),
        Format::Json => {
            let text = serde_json::to_string_pretty(&AgentList { agents });
            text.map(|text| text + "\n").map_err(|error| CommandError::new(status::SOFTWARE, error))
        }
    }
}

fn class_of(name: &str) -> Result<AgentClass, CommandError> {
    AgentClass::from_name(name).ok_or_else(|| {
        let meant = suggestion(nearest(name, AgentClass::ALL.iter().map(|class| class.as_str())));
        not_found(format_args!("there is no class '{name}' of agents{meant}"))
    })
}

fn show(catalog: &AgentCatalog, name: &str, format: Format) -> Result<String, CommandError> {
    let found = catalog.find(name);
    let Some((agent, others)) = found.split_first() else {
        let meant = catalog.similar(name);
        let advice = match &meant {
            Some(_) => suggestion(meant.as_deref()),
            None => "; 'pengine agent list' shows all".to_owned(),
        };
        if name.starts_with("ocf:pengine:") {
            let place =
                "pengined keeps the agents of the provider pengine in its state directory; set OCF_ROOT=/var/lib/pengine/ocf";
            return Err(not_found(format_args!("'{name}' is not in the usual directories; {place}")));
        }
        return Err(not_found(format_args!("there is no agent '{name}' on this machine{advice}")));
    };
    let metadata = catalog.metadata(agent).map_err(not_found)?;
    let page = AgentPage::new(agent, &metadata, others);
    Ok(match format {
        Format::Text => page.to_text(TextStyle { width: width(), highlighted: wants_colour() }),
        Format::Json => page.to_json().map_err(|error| CommandError::new(status::SOFTWARE, error))?,
    })
}

fn not_found(problem: impl std::fmt::Display) -> CommandError {
    CommandError::new(status::CANNOT_CREATE, problem)
}

/// The width of the terminal.
fn width() -> usize {
    let size = rustix::termios::tcgetwinsize(std::io::stdout()).ok().filter(|size| size.ws_col > 0);
    size.map_or(USUAL_WIDTH, |size| usize::from(size.ws_col).max(LEAST_WIDTH))
}
