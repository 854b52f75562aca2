//! `crm_resource`: parameters, places and operations of resources.

pub(super) mod agent_call;
pub(super) mod agents;
mod changes;
mod digests;
mod forced;
mod operations;
mod parameters;
mod queries;

use std::time::Duration;

use agents::AgentArgs;
use clap::{ArgGroup, Parser};
use forced::ForcedArgs;
use pengine_control::Request;
use pengine_controller::core::base_name;
use pengine_host::duration::parse_duration;
pub(super) use queries::top_resources;

use super::session::{Session, ToolError};
use super::{CommonArgs, OutputArgs, Tool};

/// Prints a resource, or changes its parameters and where it may run
#[derive(Debug, Parser)]
#[command(name = "crm_resource", version, disable_version_flag = true, args_override_self = true)]
#[command(group = ArgGroup::new("task"))]
pub(super) struct CrmResource {
    /// The resource, if it isn't the one in OCF_RESOURCE_INSTANCE
    #[arg(short, long, value_name = "RESOURCE")]
    resource: Option<String>,
    /// The node
    #[arg(short = 'N', long, value_name = "NODE")]
    node: Option<String>,
    /// Move, ban or clear only the promoted role
    #[arg(long, alias = "master")]
    promoted: bool,
    /// Let a move or a ban end after this time, such as PT30M
    #[arg(short = 'u', long, value_name = "DURATION", value_parser = pengine_host::duration::parse_lifetime)]
    lifetime: Option<Duration>,

    /// Print a parameter, or a meta-attribute or utilization attribute
    #[arg(short, long, value_name = "NAME", group = "task")]
    get_parameter: Option<String>,
    /// Set a parameter, or a meta-attribute or utilization attribute
    #[arg(short = 'p', long, value_name = "NAME", group = "task", requires = "parameter_value")]
    set_parameter: Option<String>,
    /// Remove a parameter, or a meta-attribute or utilization attribute
    #[arg(short, long, value_name = "NAME", group = "task")]
    delete_parameter: Option<String>,
    /// Move the resource to the node, or away from its present one
    #[arg(short = 'M', long = "move", alias = "migrate", group = "task")]
    move_it: bool,
    /// Ban the resource from the node
    #[arg(short = 'B', long, group = "task")]
    ban: bool,
    /// Remove the constraints of --move and --ban
    #[arg(short = 'U', long, aliases = ["un-move", "un-migrate"], group = "task")]
    clear: bool,
    /// Forget the failures of the resource, or of all, and probe it again where it has failed
    #[arg(short = 'C', long, group = "task")]
    cleanup: bool,
    /// Forget the failures and the history of the resource, or of all, and probe it again
    #[arg(short = 'R', long, alias = "reprobe", short_alias = 'P', group = "task")]
    refresh: bool,
    /// Record a failure of the resource on the node, or on this one, so that the cluster recovers it
    #[arg(short = 'F', long, group = "task")]
    fail: bool,
    /// Print the nodes where it is active
    #[arg(short = 'W', long, group = "task")]
    locate: bool,
    /// Print the ids of all primitives and their instances
    #[arg(short = 'l', long, group = "task")]
    list_raw: bool,
    /// Print all resources with their states (default)
    #[arg(id = "list", short = 'L', long = "list", group = "task")]
    _list: bool,
    /// Print the locations and colocations of the resource
    #[arg(short = 'a', long, group = "task")]
    constraints: bool,
    /// The same, also for the resources that it is colocated with
    #[arg(short = 'A', long, group = "task")]
    stack: bool,
    /// Say why resources run where they do, or why they don't
    #[arg(short = 'Y', long, group = "task")]
    why: bool,
    /// Stop the resource and what depends on it, start them again, and wait for that
    #[arg(long, group = "task")]
    restart: bool,
    /// Remove the resource from the configuration
    #[arg(short = 'D', long, group = "task", requires = "resource_type")]
    delete: bool,
    /// Print the state and the XML of the resource
    #[arg(short = 'q', long, group = "task")]
    query_xml: bool,
    /// Print the XML of the resource
    #[arg(short = 'w', long, group = "task")]
    query_xml_raw: bool,
    /// Print the operations in the history of the node, or of all
    #[arg(short = 'O', long, short_alias = 'o', alias = "list-all-operations", group = "task")]
    list_operations: bool,
    /// Print the digests of its parameters on the node; NAME=VALUE replaces a parameter
    #[arg(long, group = "task")]
    digests: bool,
    /// Wait until the cluster has nothing more to do
    #[arg(long, group = "task")]
    wait: bool,
    #[command(flatten)]
    agents: AgentArgs,
    #[command(flatten)]
    forced: ForcedArgs,

    /// The value to set
    #[arg(short = 'v', long, value_name = "VALUE", allow_hyphen_values = true)]
    parameter_value: Option<String>,
    /// Use a utilization attribute
    #[arg(short = 'z', long)]
    utilization: bool,
    /// Use a meta-attribute
    #[arg(short, long, conflicts_with = "utilization")]
    meta: bool,
    /// Use an attribute of the resource's own element, such as description
    #[arg(long, conflicts_with_all = ["utilization", "meta"])]
    element: bool,
    /// The id of the set that gets the value
    #[arg(short, long, value_name = "ID", conflicts_with_all = ["utilization", "element", "get_parameter"])]
    set_name: Option<String>,
    /// Let --clear remove only the constraints whose lifetime is over
    #[arg(short, long)]
    expired: bool,
    /// Let --cleanup forget only the failures of this operation
    #[arg(short = 'n', long, value_name = "NAME")]
    operation: Option<String>,
    /// The interval of that operation [default: 0]
    #[arg(short = 'I', long, value_name = "TIME", value_parser = duration_ms, requires = "operation")]
    interval: Option<u32>,
    /// The kind of the resource for --delete, such as primitive
    #[arg(short = 't', long, value_name = "ELEMENT")]
    resource_type: Option<String>,
    /// The same as --stack, with --constraints
    #[arg(long)]
    recursive: bool,
    /// Let --move also ban the present node; make a change although it has errors, or call an agent although that is unsafe
    #[arg(short, long)]
    force: bool,
    /// How long to wait, in seconds or with a unit
    #[arg(short = 'T', long, value_name = "TIME", value_parser = parse_duration)]
    timeout: Option<Duration>,
    /// Print only values and names
    #[arg(short = 'Q', long)]
    quiet: bool,
    #[command(flatten)]
    output: OutputArgs,
    #[command(flatten)]
    common: CommonArgs,
}

impl Tool for CrmResource {
    fn run(self, session: &mut Session<'_>) -> Result<String, ToolError> {
        if self.force {
            session.force();
        }
        let misplaced = [
            (self.expired && !self.clear, "--expired is for --clear"),
            (self.operation.is_some() && !self.cleanup, "--operation is for --cleanup"),
            (
                self.recursive && !self.constraints,
                "--recursive is only for --constraints; change each resource by a call of its own",
            ),
        ];
        if let Some((_, problem)) = misplaced.into_iter().find(|(is_misplaced, _)| *is_misplaced) {
            return Err(ToolError::usage(problem));
        }
        if let Some(task) = self.forced.task() {
            return self.call_agent(session, task);
        }
        if self.digests {
            let resource = session.resource(self.resource.clone())?;
            return digests::digests(session, &resource, self.node.as_deref(), &self.forced.overrides);
        }
        if self.forced.has_parameters() {
            return Err(ToolError::usage(
                "NAME=VALUE is for --validate, --force-start and the like; --set-parameter changes a parameter",
            ));
        }
        if let Some(result) = self.agents.run(session.is_xml) {
            return result;
        }
        let resource = session.resource(self.resource.clone());
        if let Some(name) = &self.get_parameter {
            return self.get(session, &resource?, name);
        }
        if self.locate {
            return queries::locate(session, &resource?, self.quiet);
        }
        let edits = [self.set_parameter.is_some(), self.delete_parameter.is_some(), self.delete];
        let commands = [self.wait, self.cleanup, self.refresh, self.clear, self.restart, self.fail, self.move_it, self.ban];
        if !edits.contains(&true) && !commands.contains(&true) {
            return session.refuse_xml().and_then(|()| self.text(session, resource));
        }
        self.change(session, resource).map(|()| String::new())
    }

    fn output(&self) -> Option<&OutputArgs> {
        Some(&self.output)
    }
}

impl CrmResource {
    fn text(&self, session: &mut Session<'_>, resource: Result<String, ToolError>) -> Result<String, ToolError> {
        let (named, node) = (self.resource.as_deref(), self.node.as_deref());
        if self.list_operations {
            return operations::operations(session, named, node);
        }
        let cib = session.cib()?;
        match () {
            () if self.list_raw => Ok(queries::instances(&cib)),
            () if self.why => queries::why(&cib, named, node),
            () if self.query_xml_raw => queries::definition(cib, &resource?),
            () if self.query_xml => {
                let resource = resource?;
                let state = queries::list(&cib, Some(resource.clone()));
                Ok(format!(
                    "{}Resource XML:\n{}",
                    state.split_once('\n').map_or("", |(_, lines)| lines),
                    queries::definition(cib, &resource)?
                ))
            }
            () if self.constraints || self.stack => queries::constraints(cib, &resource?, self.stack || self.recursive),
            () => Ok(queries::list(&cib, None)),
        }
    }

    fn change(&self, session: &mut Session<'_>, resource: Result<String, ToolError>) -> Result<(), ToolError> {
        match (&self.set_parameter, &self.delete_parameter) {
            (Some(name), _) => self.set(session, &resource?, name, self.parameter_value.as_deref()),
            (_, Some(name)) => self.set(session, &resource?, name, None),
            _ if self.wait => session.wait_until_idle(self.timeout),
            _ if self.cleanup || self.refresh => self.forget(session),
            _ if self.clear => self.clear(session),
            _ if self.restart => self.restart(session, resource?),
            _ if self.delete => self.delete(session, &resource?),
            // An agent's own name may have the number of its instance.
            _ if self.fail => {
                session.perform(&Request::FailResource { resource: base_name(&resource?).to_owned(), node: self.node.clone() })
            }
            _ => self.move_or_ban(session, resource?),
        }
    }
}

/// Reads a duration such as PT30M, and returns milliseconds.
fn duration_ms(text: &str) -> Result<u32, String> {
    pengine::cib::parse_interval_ms(text).ok_or_else(|| "write a duration such as PT30M".to_owned())
}
