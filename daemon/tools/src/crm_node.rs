//! `crm_node`: nodes and quorum.

use clap::Parser;
use pengine_control::{Change, Lifetime, NodeChange};
use pengine_controller::core::TO_BE_REMOVED;
use pengine_controller::core::change::Editor;

use super::session::{Session, ToolError, status};
use super::{CommonArgs, Tool};

/// Prints nodes and quorum; if there are several questions, the last one counts
#[derive(Debug, Parser)]
#[command(name = "crm_node", version, disable_version_flag = true, args_override_self = true)]
pub(super) struct CrmNode {
    /// Print the name of this node
    #[arg(short, long, overrides_with_all = ["cluster_id", "list", "partition", "quorum"])]
    name: bool,
    /// Print the id of this node
    #[arg(short = 'i', long, overrides_with_all = ["name", "list", "partition", "quorum"])]
    cluster_id: bool,
    /// Print id, name and state of each node
    #[arg(short, long, overrides_with_all = ["name", "cluster_id", "partition", "quorum"])]
    list: bool,
    /// Print the names of the nodes that are online
    #[arg(short, long, overrides_with_all = ["name", "cluster_id", "list", "quorum"])]
    partition: bool,
    /// Print 1 if there is quorum, otherwise 0
    #[arg(short, long, overrides_with_all = ["name", "cluster_id", "list", "partition"])]
    quorum: bool,
    /// Print the name of the node with this id
    #[arg(short = 'N', long, value_name = "ID")]
    name_for_id: Option<String>,
    /// Remove a node that is offline, and that corosync's list no longer has; needs --force
    #[arg(short = 'R', long, value_name = "NODE", requires = "force")]
    remove: Option<String>,
    /// Confirm --remove
    #[arg(short, long)]
    force: bool,
    /// Without effect: there is never more than the answer
    #[arg(short = 'Q', long, hide = true)]
    quiet: bool,
    #[command(flatten)]
    common: CommonArgs,
}

impl Tool for CrmNode {
    fn run(self, session: &mut Session<'_>) -> Result<String, ToolError> {
        if let Some(id) = &self.name_for_id {
            return Ok(super::stonith_admin::name_of_id(session, id)? + "\n");
        }
        if let Some(node) = &self.remove {
            return remove(session, node).map(|()| String::new());
        }
        if self.name {
            return Ok(format!("{}\n", session.local_node()?.name));
        }
        if self.cluster_id {
            return Ok(format!("{}\n", session.local_node()?.id));
        }
        if !(self.list || self.partition || self.quorum) {
            return Err(ToolError::usage("say what to print: --name, --cluster-id, --list, --partition or --quorum"));
        }
        let (mut nodes, have_quorum) = session.nodes()?;
        // A remote node comes first in its own list, and has its name as its id. Agents expect only cluster nodes (REMOTE-49).
        if matches!(&nodes[..], [own, _, ..] if own.id == own.name) && session.file().is_none() {
            nodes.remove(0);
        }
        if self.quorum {
            return Ok(format!("{}\n", u8::from(have_quorum)));
        }
        if self.partition {
            let names: Vec<&str> = nodes.iter().filter(|node| node.online).map(|node| node.name.as_str()).collect();
            return Ok(format!("{}\n", names.join(" ")));
        }
        let state = |online| if online { "member" } else { "lost" };
        Ok(nodes.iter().map(|node| format!("{} {} {}\n", node.id, node.name, state(node.online))).collect())
    }
}

pub(super) fn remove(session: &mut Session<'_>, name: &str) -> Result<(), ToolError> {
    if session.nodes()?.0.iter().any(|node| node.online && node.name.eq_ignore_ascii_case(name)) {
        return Err(ToolError::failed(format_args!("{name} is online; stop pengined there first")));
    }
    let removal = session.change_cib(&|cib| {
        let mut editor = Editor::new(cib);
        editor.node(name).into_iter().for_each(|node| editor.tree().remove(node));
        Ok(())
    });
    let is_refused_or_done = removal.as_ref().err().is_none_or(|error| error.status == status::UNUSABLE);
    if !is_refused_or_done || session.file().is_some() || Editor::new(&mut session.cib()?).node(name).is_err() {
        return removal;
    }
    // crmsh removes a node here first, and from corosync's list afterwards.
    let mark =
        NodeChange::Attribute { name: TO_BE_REMOVED.to_owned(), value: Some("true".to_owned()), lifetime: Lifetime::Forever };
    session.change(Change::Node { node: name.to_owned(), change: mark })?;
    session.warn(format_args!("{name} stays in the configuration until corosync's list of nodes no longer has it"));
    Ok(())
}
