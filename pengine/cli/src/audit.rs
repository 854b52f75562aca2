//! `pengine audit`: simulates failures, and shows which services survive.

use clap::{Args, ValueEnum};
use pengine::Cib;
use pengine::audit::Audit;
use pengine::cib::EditableCib;
use pengine::crm_language::put_nodes_online;

use super::answer::{self, Format, answer_text};
use super::input::InputArgs;
use super::output::print_message;
use super::socket::SocketArg;
use super::{CommandError, parallel, status};

const EXAMPLES: &str = "\
Examples:
  Does every service of the running cluster survive the failure of any single node or resource?
    pengine audit
  What if two nodes fail at the same time?
    pengine audit cib.xml --depth 2
  Does a large cluster survive the failure of any single node?
    pengine audit cib.xml --only nodes
  Fail a pipeline if the configuration has a single point of failure:
    pengine audit cib.xml --output-as=json > audit.json || exit 1

Exit status: 0 if the cluster settles in every scenario and each service survives each single failure and standby, 1 if not,
64 for wrong usage, 65 if the file can't be read, 74 if the output can't be written, 78 if the file is not a usable CIB.";

/// Simulate failures of nodes and resources, and show which services survive
///
/// The scenarios are: a node fails, a node goes into standby, a resource fails, its stop fails, its start fails on all nodes, the cluster
/// loses quorum. The audit first carries out
/// the current plan on a copy of the cluster. Each scenario starts from the result, and runs until nothing is left to do.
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
    /// Output format
    #[arg(long, value_name = "FORMAT", default_value = "text")]
    output_as: Format,
}

/// A part of the scenarios.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Part {
    /// Failures and standby of nodes, and the loss of quorum
    Nodes,
    /// Failures of services
    Services,
}

/// Audits a cluster. Returns the exit status.
pub(super) fn run(args: &AuditArgs, socket: &SocketArg) -> Result<u8, CommandError> {
    let source = args.input.source(socket);
    let (mut cib, settings) = answer::read(&source, args.set_datetime.as_deref())?;
    if let Some(online) = with_nodes_online(&cib) {
        print_message(&format!("{} has no live state, so the audit takes all nodes for online", source.name()));
        cib = online;
    }
    let audit = Audit::begin(&cib, &settings);
    let mut scenarios = audit.scenarios(args.depth.into());
    scenarios.retain(|scenario| args.only.is_none_or(|part| scenario.concerns_nodes() == (part == Part::Nodes)));
    let reports = parallel::map(&scenarios, args.jobs, "scenarios", |scenario| audit.carry_out(scenario))?;
    let report = audit.report(reports);
    answer::write(answer_text!(args.output_as, report))?;
    audit.caveats().iter().for_each(|caveat| print_message(&format!("warning: {caveat}")));
    Ok(if report.is_sound() { 0 } else { status::INCOMPLETE })
}

/// Puts the nodes of a configuration online if it comes without any state, as from a repository.
fn with_nodes_online(cib: &Cib) -> Option<Cib> {
    if cib.section("status").is_some_and(|status| status.children().next().is_some()) {
        return None;
    }
    let mut cib = EditableCib::parse(&cib.to_xml()).ok()?;
    put_nodes_online(&mut cib);
    Cib::parse(cib.to_xml()).ok()
}
