//! `attrd_updater`: transient node attributes.

use clap::Parser;
use pengine::record::REPORTED_CAPACITY;
use pengine_control::{AgentRequest, Dampening, Lifetime, Request};
use pengine_host::duration::parse_duration_ms;

use super::attribute_update::{WaitArgs, set_matching};
use super::session::{Session, ToolError};
use super::{CommonArgs, OutputArgs, Tool, xml};

/// Prints, sets or removes a transient node attribute, which lasts until the node restarts
#[derive(Debug, Parser)]
#[command(name = "attrd_updater", version, disable_version_flag = true, args_override_self = true)]
pub(super) struct AttrdUpdater {
    /// The name of the attribute
    #[arg(short, long, value_name = "NAME", required_unless_present_any = ["pattern", "refresh"])]
    name: Option<String>,
    /// Set or remove all existing attributes whose names match this regular expression
    #[arg(short = 'P', long, value_name = "PATTERN", conflicts_with_all = ["name", "delay"])]
    pattern: Option<String>,
    /// Let all values count at once that wait for their delay
    #[arg(short = 'R', long, conflicts_with_all = ["pattern", "query", "update", "update_both", "delete", "update_delay"])]
    refresh: bool,
    /// Print the value; this is the default
    #[arg(short = 'Q', long)]
    query: bool,
    /// Set it
    #[arg(short = 'U', long, short_alias = 'v', value_name = "VALUE", allow_hyphen_values = true)]
    update: Option<String>,
    /// Set it together with --delay; if that changes the delay, the value counts at once
    #[arg(short = 'B', long, value_name = "VALUE", allow_hyphen_values = true, conflicts_with = "update")]
    update_both: Option<String>,
    /// Remove it
    #[arg(short = 'D', long, conflicts_with_all = ["update", "update_both"])]
    delete: bool,
    /// Change only the delay; if that changes it, a waiting value counts at once
    #[arg(short = 'Y', long, requires = "delay", conflicts_with_all = ["update", "update_both", "delete"])]
    update_delay: bool,
    /// The node, if it isn't the agent's
    #[arg(short = 'N', long, value_name = "NODE")]
    node: Option<String>,
    /// Print the value on each node that has one
    #[arg(short = 'A', long, conflicts_with = "node")]
    all: bool,
    /// Make it private: it is not part of the CIB
    #[arg(short, long)]
    private: bool,
    /// Make a new attribute a capacity of the node
    #[arg(short = 'z', long)]
    utilization: bool,
    /// Without effect: a node has one set of transient attributes
    #[arg(short, long, value_name = "SET", hide = true)]
    set: Option<String>,
    /// How long a change of a new attribute waits for further changes
    #[arg(short, long, value_name = "TIME", value_parser = parse_duration_ms)]
    delay: Option<u64>,
    /// Without effect: the section of the attribute
    #[arg(short = 'S', value_name = "SECTION", hide = true)]
    section: Option<String>,
    /// Without effect: it always ends with a restart of the node
    #[arg(short, long, value_name = "LIFETIME", hide = true)]
    lifetime: Option<String>,
    #[command(flatten)]
    wait: WaitArgs,
    /// Without effect
    #[arg(short = 'q', hide = true)]
    quiet: bool,
    #[command(flatten)]
    output: OutputArgs,
    #[command(flatten)]
    common: CommonArgs,
    /// Without effect: some agents pass the time to wait without its option.
    #[arg(hide = true)]
    ignored: Vec<String>,
}

impl Tool for AttrdUpdater {
    fn output(&self) -> Option<&OutputArgs> {
        Some(&self.output)
    }

    fn run(self, session: &mut Session<'_>) -> Result<String, ToolError> {
        if self.refresh {
            session.perform(&Request::ReleaseAttributes)?;
            return self.wait.wait(session);
        }
        let dampening = self.delay.map(|delay_ms| Dampening { delay_ms, anew: self.update_both.is_some() });
        let (value, private) = (self.update.or(self.update_both), self.private);
        let name = match (self.name, self.pattern) {
            (Some(name), _) => name,
            (None, Some(pattern)) if self.delete || value.is_some() => {
                set_matching(session, pattern, value, self.node, Lifetime::Reboot)?;
                return self.wait.wait(session);
            }
            (None, _) => return Err(ToolError::usage("--pattern is for --update and --delete")),
        };
        if self.delete || value.is_some() {
            let node = session.named_node(self.node);
            let (name, lifetime) = (if self.utilization { format!("{REPORTED_CAPACITY}{name}") } else { name }, Lifetime::Reboot);
            session.make_change(AgentRequest::SetAttribute { name, value, node, lifetime, private, dampening })?;
            return self.wait.wait(session);
        }
        if self.update_delay {
            let of = session.node(self.node)?;
            let lifetime = Lifetime::Reboot;
            let question = AgentRequest::GetAttribute { name: name.clone(), node: Some(of.clone()), lifetime: Some(lifetime) };
            let value = session.value(question)?;
            let dampening = self.delay.map(|delay_ms| Dampening { delay_ms, anew: true });
            session.make_change(AgentRequest::SetAttribute { name, value, node: Some(of), lifetime, private, dampening })?;
            return self.wait.wait(session);
        }
        let is_xml = session.is_xml;
        let line = |node: &str, value: &str| {
            if is_xml {
                xml::element("attribute", &[("name", &name), ("value", value), ("host", node)], "")
            } else {
                format!("name=\"{name}\" host=\"{node}\" value=\"{value}\"\n")
            }
        };
        let question = |node| AgentRequest::GetAttribute { name: name.clone(), node, lifetime: Some(Lifetime::Reboot) };
        let node = if self.all { None } else { Some(session.node(self.node)?) };
        if let Some(node) = &node
            && let Some(value) = session.value(question(Some(node.clone())))?
        {
            return Ok(line(node, &value));
        }
        let values = session.values(question(None))?;
        match node {
            _ if values.is_empty() => Err(ToolError::no_such(format_args!("no node has the attribute '{name}'"))),
            // The cluster knows the attribute, but this node has no value (ATTR-13).
            Some(node) => Ok(line(&node, "")),
            None => Ok(values.iter().map(|found| line(&found.node, &found.value)).collect()),
        }
    }
}
