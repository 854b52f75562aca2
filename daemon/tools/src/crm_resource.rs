//! `crm_resource`: parameters, places and operations of resources.

use std::thread::sleep;
use std::time::{Duration, Instant};

use clap::{ArgGroup, Parser};
use pengine::cib::edit::{MoveLimits, pairs_named};
use pengine::cib::{ElementRef, parse_interval_ms, write_xml};
use pengine::{Settings, Snapshot};
use pengine_control::{
    AgentAnswer, AgentRequest, Change, ClientError, ExtendedRequest, Reply, Request, ResourceChange, TransitionState,
    UtilizationOwner,
};
use pengine_host::duration::parse_duration;

use super::operations::operations;
use super::session::{Session, ToolError, real_now, unexpected_reply};
use super::{CommonArgs, Tool};
use pengine_controller::core::base_name;
use pengine_controller::core::change::{Editor, move_with_limits};

/// How long to wait before looking again.
const PAUSE: Duration = Duration::from_millis(200);

/// Prints a resource, or changes its parameters and where it may run
#[derive(Debug, Parser)]
#[command(name = "crm_resource", version, disable_version_flag = true, args_override_self = true)]
#[command(group = ArgGroup::new("task").required(true))]
pub(super) struct CrmResource {
    /// The resource, if it isn't the one in OCF_RESOURCE_INSTANCE
    #[arg(short, long, value_name = "RESOURCE")]
    resource: Option<String>,
    /// The node
    #[arg(short = 'N', long, value_name = "NODE")]
    node: Option<String>,
    /// Move or ban only the promoted role
    #[arg(long, alias = "master")]
    promoted: bool,
    /// Let a move or a ban end after this time, such as PT30M
    #[arg(short = 'u', long, value_name = "DURATION", value_parser = lifetime_ms)]
    lifetime: Option<u32>,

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
    #[arg(short = 'M', long = "move", group = "task")]
    move_it: bool,
    /// Ban the resource from the node
    #[arg(short = 'B', long, group = "task")]
    ban: bool,
    /// Remove the constraints of --move and --ban
    #[arg(short = 'U', long, group = "task")]
    clear: bool,
    /// Forget the failures of the resource, or of all, and probe it again where it has failed
    #[arg(short = 'C', long, group = "task")]
    cleanup: bool,
    /// Forget the failures and the history of the resource, or of all, and probe it again
    #[arg(short = 'R', long, group = "task")]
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
    /// Print the XML of the resource
    #[arg(short = 'w', long, group = "task")]
    query_xml_raw: bool,
    /// Print the operations in the history of the node, or of all
    #[arg(short = 'O', long, short_alias = 'o', alias = "list-all-operations", group = "task")]
    list_operations: bool,
    /// Wait until the cluster has nothing more to do
    #[arg(long, group = "task")]
    wait: bool,

    /// The value to set
    #[arg(short = 'v', long, value_name = "VALUE", allow_hyphen_values = true)]
    parameter_value: Option<String>,
    /// Use a utilization attribute
    #[arg(short = 'z', long)]
    utilization: bool,
    /// Use a meta-attribute
    #[arg(short, long, conflicts_with = "utilization")]
    meta: bool,
    /// How long to wait, in seconds or with a unit
    #[arg(short = 'T', long, value_name = "TIME", value_parser = parse_duration, requires = "wait")]
    timeout: Option<Duration>,
    /// Print only values and names
    #[arg(short = 'Q', long)]
    quiet: bool,
    #[command(flatten)]
    common: CommonArgs,
}

impl Tool for CrmResource {
    fn run(self, session: &mut Session<'_>) -> Result<String, ToolError> {
        if self.list_operations {
            return operations(session, self.resource.as_deref(), self.node.as_deref());
        }
        if self.list_raw {
            return instances(session);
        }
        if self.wait {
            return wait(session, self.timeout);
        }
        if self.cleanup || self.refresh {
            return self.forget(session);
        }
        let resource = session.resource(self.resource.clone())?;
        if self.fail {
            // An agent's own name may have the number of its instance.
            let resource = base_name(&resource).to_owned();
            return session.extended(&ExtendedRequest::FailResource { resource, node: self.node }).map(|()| String::new());
        }
        if let Some(name) = self.set_parameter.as_ref().or(self.delete_parameter.as_ref()) {
            let value = self.parameter_value.as_deref().filter(|_| self.set_parameter.is_some());
            return self.set(session, resource, name, value);
        }
        if let Some(name) = self.get_parameter {
            let request = if self.utilization {
                AgentRequest::GetUtilization { of: UtilizationOwner::Resource(resource.clone()), name: name.clone() }
            } else {
                AgentRequest::GetParameter { resource: resource.clone(), name: name.clone(), meta: self.meta }
            };
            let value = session.value(request)?;
            let missing = || ToolError::no_such(format_args!("resource '{resource}' has no attribute '{name}'"));
            return Ok(format!("{}\n", value.ok_or_else(missing)?));
        }
        let node = self.node;
        let change = match () {
            () if self.locate => return locate(session, resource, self.quiet),
            () if self.query_xml_raw => return xml(session, &resource),
            () if self.move_it => ResourceChange::Move { node },
            () if self.ban => ResourceChange::Ban { node },
            () => ResourceChange::Clear { node },
        };
        let until = self.lifetime.map(|ms| real_now() + i64::from(ms / 1000));
        let limits = MoveLimits { is_of_primary: self.promoted, until };
        if limits == MoveLimits::default() || self.clear {
            return session.change(Change::Resource { resource, change });
        }
        let refused = |refusal| ToolError::from(ClientError::Refused(refusal));
        session.change_cib(&|cib| move_with_limits(cib, &resource, &change, limits, real_now()).map_err(refused))?;
        Ok(String::new())
    }
}

/// Reads a duration such as PT30M, and returns milliseconds.
fn lifetime_ms(text: &str) -> Result<u32, String> {
    parse_interval_ms(text).ok_or_else(|| "write a duration such as PT30M".to_owned())
}

impl CrmResource {
    /// Makes a cleanup or a refresh.
    fn forget(&self, session: &mut Session<'_>) -> Result<String, ToolError> {
        let resources = match session.named_resource(self.resource.clone()) {
            Some(resource) => vec![resource],
            None => top_resources(session)?,
        };
        for resource in resources {
            let refresh = ExtendedRequest::Refresh { resource: resource.clone(), node: self.node.clone() };
            // The cleanup of an older daemon is a refresh.
            if !(self.refresh && session.try_extended(&refresh)?) {
                session.change(Change::Resource { resource, change: ResourceChange::Cleanup { node: self.node.clone() } })?;
            }
        }
        Ok(String::new())
    }

    fn set(&self, session: &mut Session<'_>, resource: String, name: &str, value: Option<&str>) -> Result<String, ToolError> {
        if self.utilization {
            let (of, value) = (UtilizationOwner::Resource(resource), value.map(str::to_owned));
            return session.make_change(AgentRequest::SetUtilization { of, name: name.to_owned(), value });
        }
        session.change_cib(&|cib| {
            let mut editor = Editor::new(cib);
            let mut owner = editor.resource(&resource).map_err(ToolError::no_such)?;
            let kind = if self.meta { "meta_attributes" } else { "instance_attributes" };
            // A meta-attribute that a cloned resource doesn't have goes to the clone, because it counts for all instances in
            // any case.
            let own = editor.tree().get(owner);
            let clone = own.parent().filter(|at| {
                self.meta && matches!(at.name(), "clone" | "master") && pairs_named(own, kind, name).next().is_none()
            });
            owner = clone.map_or(owner, ElementRef::element_id);
            editor.sets(owner, kind).set(name, value);
            Ok(())
        })?;
        Ok(String::new())
    }
}

/// The ids of the resources that are part of no other one.
fn top_resources(session: &mut Session<'_>) -> Result<Vec<String>, ToolError> {
    let cib = session.cib()?;
    let resources = cib.section("resources").into_iter().flat_map(ElementRef::children);
    Ok(resources.filter(|element| element.name() != "template").filter_map(ElementRef::id).map(str::to_owned).collect())
}

fn xml(session: &mut Session<'_>, resource: &str) -> Result<String, ToolError> {
    let mut cib = session.cib()?;
    let mut editor = Editor::new(&mut cib);
    let element = editor.resource(resource).map_err(ToolError::no_such)?;
    Ok(write_xml(editor.tree().get(element)))
}

fn instances(session: &mut Session<'_>) -> Result<String, ToolError> {
    let cib = session.cib()?;
    let settings = Settings { now: real_now(), ..Settings::default() };
    let status = Snapshot::read(&cib, &settings).status();
    Ok(status.primitives().iter().map(|primitive| format!("{}\n", primitive.id)).collect())
}

fn wait(session: &mut Session<'_>, timeout: Option<Duration>) -> Result<String, ToolError> {
    let begin = Instant::now();
    loop {
        match session.ask(&Request::Status)? {
            Reply::Status(status) if status.transition.state == TransitionState::Idle => return Ok(String::new()),
            Reply::Status(_) => {}
            other => return Err(unexpected_reply(other)),
        }
        if timeout.is_some_and(|timeout| timeout <= begin.elapsed()) {
            return Err(ToolError::timed_out("the cluster is still at work"));
        }
        sleep(PAUSE);
    }
}

fn locate(session: &mut Session<'_>, resource: String, quiet: bool) -> Result<String, ToolError> {
    let nodes = match session.ask(&Request::Agent(AgentRequest::Locate { resource: resource.clone() }))? {
        Reply::Agent(AgentAnswer::Active { nodes }) => nodes,
        other => return Err(unexpected_reply(other)),
    };
    if nodes.is_empty() && !quiet {
        return Ok(format!("resource {resource} is NOT running\n"));
    }
    let line = |(node, promoted): &(String, bool)| match (quiet, promoted) {
        (true, _) => format!("{node}\n"),
        (false, true) => format!("resource {resource} is running on: {node} Promoted\n"),
        (false, false) => format!("resource {resource} is running on: {node}\n"),
    };
    Ok(nodes.iter().map(line).collect())
}
