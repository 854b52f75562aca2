//! `pengine audit`: simulates failures, and shows which services survive.

use std::path::PathBuf;

use clap::{Args, ValueEnum};
use pengine::audit::{Audit, Premises, Scenario};
use pengine::cib::ElementRef;
use pengine::cib::edit::is_resource;
use pengine::report::fold_long_lines;
use pengine_host::files::NewFile;

use super::answer;
use super::input::InputArgs;
use super::output::print_warning;
use super::socket::SocketArg;
use super::votes::note_votes;
use super::{CommandError, parallel, real_now, status};

const EXAMPLES: &str = "\
Examples:
  Does every service of the running cluster survive the failure of any single node or resource?
    pengine audit
  What if two nodes fail at the same time?
    pengine audit cib.xml --depth 2 --all
  Does a large cluster survive the failure of any single node?
    pengine audit cib.xml --only nodes
  Try an excerpt that has neither nodes nor a fence device:
    pengine audit web.crm --nodes a,b --assume-fencing
  What if the replica on elm is behind?
    pengine audit db.crm --attribute elm:master-db=-INFINITY
  Tell Prometheus which services would survive the loss of which node:
    pengine audit --live --output-as=prometheus --output /var/lib/prometheus/node-exporter/pengine-audit.prom
  Fail a pipeline if the configuration has a single point of failure:
    pengine audit cib.xml --output-as=json > audit.json || exit 1

Exit status: 0 if the cluster settles in every scenario and each resource survives each single failure and standby, 1 if not
(but 0 with --output-as=prometheus), 64 for wrong usage, 65 if the file can't be read, 74 if the output can't be written,
78 if the file is not a usable CIB.";

/// Simulate failures of nodes and resources, and show which resources survive
///
/// The scenarios are: a node fails, a node goes into standby, a resource fails, its stop fails, its start fails on all nodes, the cluster
/// loses quorum. The audit first carries out the current plan on a copy of the cluster. Each scenario starts from the result, and runs
/// until nothing is left to do. Without live state, the audit assumes what agents would set, and says so.
#[derive(Debug, Args)]
#[command(after_help = EXAMPLES)]
pub struct AuditArgs {
    #[command(flatten)]
    input: InputArgs,
    /// Maximum number of nodes that fail at the same time: 1 or 2
    #[arg(short, long, value_name = "N", default_value_t = 1, value_parser = clap::value_parser!(u8).range(1..=2))]
    depth: u8,
    /// Try only some of the scenarios, which is much faster for a large cluster
    #[arg(long, value_name = "WHAT")]
    only: Option<Part>,
    /// Number of scenarios to simulate in parallel [default: the number of processor cores]
    #[arg(short, long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..))]
    jobs: Option<u16>,
    /// Use this time instead of the CIB's time or the clock
    #[arg(short = 't', long, value_name = "DATETIME", allow_hyphen_values = true)]
    set_datetime: Option<String>,
    /// Take these nodes for online, and add them if the configuration doesn't have them
    #[arg(long, value_name = "NAME,...", value_delimiter = ',', value_parser = node_name)]
    nodes: Vec<String>,
    /// Give all nodes an attribute, or one node; repeat it for several
    #[arg(long, value_name = "[NODE:]NAME=VALUE", value_parser = Attribute::parse)]
    attribute: Vec<Attribute>,
    /// Assume that each node can be fenced, even without a fence device
    #[arg(long)]
    assume_fencing: bool,
    /// Accept that these resources don't survive each failure, such as helpers that belong to one node
    #[arg(long, value_name = "RESOURCE,...", value_delimiter = ',')]
    accept_loss: Vec<String>,
    /// Accept that two nodes may write to shared storage at once, because fencing is disabled
    #[arg(long)]
    accept_split_brain: bool,
    /// Number of nodes that have quorum [default: more than half of them, or one of two]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..))]
    quorum: Option<u16>,
    /// Show each scenario, not only the verdict
    #[arg(short, long)]
    all: bool,
    /// Output format
    #[arg(long, value_name = "FORMAT", default_value = "text")]
    output_as: Format,
    /// Replace this file with the output in one step, so that no reader sees a part of it
    #[arg(short, long, value_name = "FILE")]
    output: Option<PathBuf>,
}

/// An output format.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Format {
    /// Text for people
    Text,
    /// JSON for programs
    Json,
    /// Metrics that say whether each resource would survive the loss of each node
    Prometheus,
}

/// A node attribute on the command line.
#[derive(Debug, Clone)]
struct Attribute {
    node: Option<String>,
    name: String,
    value: String,
}

impl Attribute {
    fn parse(text: &str) -> Result<Self, &'static str> {
        let (key, value) = text.split_once('=').ok_or("write NAME=VALUE or NODE:NAME=VALUE")?;
        let (node, name) = key.split_once(':').map_or((None, key), |(node, name)| (Some(node), name));
        if name.is_empty() || text.contains(char::is_control) {
            return Err("an attribute needs a name, and can't have control characters");
        }
        let node = node.map(node_name).transpose()?;
        Ok(Self { node, name: name.to_owned(), value: value.to_owned() })
    }
}

fn node_name(text: &str) -> Result<String, &'static str> {
    let is_name = !text.is_empty() && !text.contains(|letter: char| letter.is_whitespace() || letter.is_control());
    is_name.then(|| text.to_owned()).ok_or("the name of a node is one word")
}

/// A part of the scenarios.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Part {
    /// Failures and standby of nodes, and the loss of quorum
    Nodes,
    /// Failures of resources
    Services,
}

impl AuditArgs {
    fn premises(&self) -> Premises {
        let mut premises = self.nodes.iter().fold(Premises::default(), |premises, node| premises.node(node));
        for Attribute { node, name, value } in &self.attribute {
            premises = premises.attribute(node.as_deref(), name, value);
        }
        premises = self.accept_loss.iter().fold(premises, |premises, resource| premises.accepting_loss_of(resource));
        if self.assume_fencing {
            premises = premises.working_fencing();
        }
        if self.accept_split_brain {
            premises = premises.accepting_split_brain();
        }
        self.quorum.into_iter().fold(premises, |premises, nodes| premises.quorum(nodes.into()))
    }

    fn includes(&self, scenario: &Scenario) -> bool {
        if self.output_as == Format::Prometheus {
            return matches!(scenario, Scenario::NodeFailure { .. });
        }
        self.only.is_none_or(|part| scenario.concerns_nodes() == (part == Part::Nodes))
    }

    fn write(&self, text: String) -> Result<(), CommandError> {
        let Some(path) = &self.output else { return answer::write(text) };
        NewFile::create(path).and_then(|file| file.write(&text)).map_err(|error| {
            CommandError::new(status::CANNOT_WRITE, format_args!("could not write '{}': {error}", path.display()))
        })
    }
}

/// Audits a cluster. Returns the exit status.
pub(super) fn run(args: &AuditArgs, socket: &SocketArg) -> Result<u8, CommandError> {
    let source = args.input.source(socket)?;
    args.output.iter().try_for_each(|output| source.refuse_as_output(output))?;
    let mut cib = source.parse_excerpt(source.read_text_or_bundle()?)?;
    let settings = answer::settings(&source, &mut cib, args.set_datetime.as_deref());
    let resources = || cib.resources().into_iter().flat_map(ElementRef::descendants).filter(|at| is_resource(at.name()));
    if let Some(unknown) = args.accept_loss.iter().find(|name| resources().all(|at| at.id() != Some(name))) {
        return Err(CommandError::new(status::USAGE, format_args!("--accept-loss: there is no resource '{unknown}'")));
    }
    let premises = note_votes(&source, &mut cib, args.premises());
    let audit = Audit::begin_with(&cib, &settings, &premises).map_err(|error| {
        let status = if args.premises() == Premises::default() { status::UNUSABLE } else { status::USAGE };
        CommandError::new(status, format_args!("{}: {error}", source.name()))
    })?;
    let mut scenarios = audit.scenarios(args.depth.into());
    scenarios.retain(|scenario| args.includes(scenario));
    let reports = parallel::map(&scenarios, args.jobs, "scenarios", |scenario| audit.carry_out(scenario))?;
    let report = audit.report(reports);
    if args.output_as == Format::Prometheus {
        // The metrics have the verdict, so a timer fails only if it gets none.
        return args.write(audit.metrics(&report, real_now())).map(|()| 0);
    }
    let verdict = audit.verdict(report);
    args.write(match args.output_as {
        Format::Json => verdict.to_json().map_err(|error| CommandError::new(status::SOFTWARE, error))?,
        _ if args.all => fold_long_lines(&verdict.to_full_text()),
        _ => fold_long_lines(&verdict.to_text()),
    })?;
    // A person who doesn't get the text should see them, too.
    if args.output_as == Format::Json || args.output.is_some() {
        verdict.warnings.iter().for_each(print_warning);
    }
    Ok(if verdict.sound { 0 } else { status::INCOMPLETE })
}
