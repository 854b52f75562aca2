//! Advice that follows from the facts, and can't be tried on a copy.

use crate::analysis::explain::{Bond, Chain, Effect, Fact, FailureNote, NodeEvent, Suspicion, Tool, Troubles, Wait};
use crate::model::Role;

use super::commands::{cleanup, confirm_off, refresh};
use super::words::names_text;

/// The advice for some chains and waits, each once.
pub(super) fn advice(chains: &[Chain], waits: &[Wait], troubles: &Troubles, tool: Tool) -> Vec<String> {
    let of_waits = waits.iter().flat_map(|wait| match wait {
        Wait::Fencing { node, obstacles: Some(_) } => vec![
            format!("add, enable or correct a fence device, so that another node can fence {node}"),
            format!("only after you have verified that {node} is powered off: {}", confirm_off(tool, node)),
        ],
        Wait::InTheWay { by, .. } => vec![format!("{by} has to be unblocked; to see how, run 'pengine explain {by}'")],
        _ => Vec::new(),
    });
    let of_sets = chains.iter().flat_map(|chain| &chain.path).filter_map(|link| match &link.by {
        Bond::Set { id, members } if members.len() > 2 => {
            let reversed: Vec<&str> = members.iter().rev().map(String::as_str).collect();
            Some(format!(
                "check the order in the resource set of the colocation '{id}': in '{}', each resource depends on the one before it. \
                 For the opposite direction, write '{}'",
                members.join(" "),
                reversed.join(" ")
            ))
        }
        _ => None,
    });
    let mut all: Vec<String> = Vec::new();
    for text in of_waits
        .chain(chains.iter().flat_map(|chain| for_fact(&chain.fact, troubles, tool)))
        .chain(keep_together(chains))
        .chain(of_sets)
    {
        if !all.contains(&text) {
            all.push(text);
        }
    }
    all
}

/// The cleanup that ends a block, for an answer that has no tried remedy.
pub(super) fn unblocking(chain: &Chain, tool: Tool) -> Option<String> {
    let Fact::Failure { resource, node, is_over: false, .. } = &chain.fact else { return None };
    let blocks = chain.rules.iter().any(|rule| rule.effect == Effect::Block);
    blocks.then(|| format!("when the cause is fixed, unblock {resource}: {}", cleanup(tool, resource, node)))
}

pub(in crate::report) fn for_failure(resource: &str, node: &str, failure: &FailureNote) -> Option<String> {
    let operation = &failure.operation;
    Some(match failure.suspicion()? {
        Suspicion::EarlyProbe { lacks } => format!(
            "the probe has run before {lacks} was started on {node}, because probes don't wait for an order. The configuration is \
             probably right, and the agent should have answered 'not running'. Clean up the failure, and update the agent of {resource}"
        ),
        Suspicion::Known(reading) => format!("the evidence shows that {}: {}", reading.meaning, reading.remedy),
        Suspicion::Exited => format!("find out why the service of {resource} exits during its {operation}, and fix that"),
        Suspicion::StuckAfterError => {
            format!(
                "fix the error in the lines above. The {operation} of {resource} has probably waited for something that had failed"
            )
        }
        Suspicion::SlowOrStuck => format!(
            "find out why the {operation} of {resource} takes so long. If it hangs, repair what it waits for; if it is only slow, \
             give it a longer timeout"
        ),
        Suspicion::NodeDiffers { works_on } => format!(
            "the same parameters work on {}, so find out what {resource} lacks on {node}, such as a file, a device or a package",
            names_text(works_on)
        ),
        Suspicion::BadParameters => format!(
            "the agent rejects the parameters of {resource}: correct them, or whatever they refer to, such as a file or a device"
        ),
        Suspicion::Unimplemented => format!(
            "the agent of {resource} doesn't implement the action {operation} (exit status 3). Add that action, or use another agent. \
             Each agent must implement start, stop and monitor, and a stop must succeed also if the service isn't running"
        ),
        Suspicion::NoPermission => format!(
            "the agent of {resource} lacks a permission on {node} (exit status 4). Check the owners and modes of its program and its \
             files, and the denials of SELinux or AppArmor"
        ),
        Suspicion::FailedStop => format!("find out why the stop of {resource} fails, and fix that"),
    })
}

fn for_fact(fact: &Fact, troubles: &Troubles, tool: Tool) -> Vec<String> {
    match fact {
        Fact::Failure { resource, node, failure, is_over: true, .. } => {
            let repair =
                for_failure(resource, node, failure).filter(|_| matches!(failure.suspicion(), Some(Suspicion::Known(_))));
            repair.into_iter().chain([format!("to clean up the old failure: {}", cleanup(tool, resource, node))]).collect()
        }
        Fact::Location { by, .. } if by.score.is_negative() => {
            let silent = by.tests.iter().find(|test| test.attribute.starts_with("ping") && test.actual.as_deref() == Some("0"));
            Vec::from_iter(silent.map(|test| {
                format!(
                    "where {} is 0, no host in the host_list of the ping resource answers: check the network there, and these hosts",
                    test.attribute
                )
            }))
        }
        Fact::Failure { resource, failure, .. } if failure.timeout_ms.is_some() && troubles.connections.contains(resource) => {
            vec![format!(
                "check that the machine {resource} is up, that its remote daemon is running, and that the cluster nodes can reach it"
            )]
        }
        Fact::Failure { resource, node, failure, .. } => Vec::from_iter(for_failure(resource, node, failure)),
        Fact::ParametersChanged { resource, is_reloaded: false } => {
            vec![format!("to avoid the restart, restore the old parameters of {resource}")]
        }
        Fact::Node { node, event: NodeEvent::Joining } => vec![format!(
            "if {node} stays pending, start the cluster manager there, or fence the node. With node-pending-timeout, the cluster fences \
             such a node by itself"
        )],
        Fact::OrderingLoop { .. } => {
            vec!["remove one of the order constraints of the loop; 'pengine check' names them".to_owned()]
        }
        Fact::SeveralPrimaries { resource, .. } => vec![
            "find out which node has the newer data. That is usually the node where the cluster itself promoted the \
             resource, rather than one where a probe found it already promoted. Ban the resource from the other node, and \
             rebuild it as a replica"
                .to_owned(),
            format!("make sure that nothing but the cluster starts {resource}, and in particular that it is not enabled at boot"),
        ],
        Fact::Unfencing { devices, has_changed: true, .. } => vec![format!(
            "to avoid the restart, restore the old parameters of {}. On Pacemaker, 'pcs stonith update-scsi-devices' \
             changes the disks without a restart",
            names_text(devices)
        )],
        Fact::Unfencing { devices, .. } => vec![format!(
            "if this state persists, the unfencing is failing: check the fencing history, and test {} by hand",
            names_text(devices)
        )],
        Fact::Unmonitored { resource, role } => {
            let example = match role {
                Some(Role::Promoted) => "interval=29s role=Promoted",
                Some(_) => "interval=31s role=Unpromoted",
                None => "interval=30s",
            };
            vec![format!(
                "give {resource} a monitor, such as 'op monitor {example}'; to probe its state once now: {}",
                refresh(tool, resource)
            )]
        }
        Fact::Stickiness { resource, members, limit, .. } => {
            let whose = if *members > 1 { format!("each member of {resource}") } else { resource.clone() };
            vec![format!("to let the constraint win: give {whose} a resource-stickiness below {limit}")]
        }
        Fact::Health { attributes, watchers, .. } => {
            let names: Vec<&String> = attributes.iter().map(|(name, _)| name).collect();
            let watchers = watchers.iter().map(|watcher| {
                format!(
                    "{watcher} is also banned from unhealthy nodes, so it can't report that a node has \
                     recovered. If {watcher} updates the health attribute, give it allow-unhealthy-nodes=true"
                )
            });
            [format!("once a node is healthy again, reset its health status by setting {} to 0", names_text(&names))]
                .into_iter()
                .chain(watchers)
                .collect()
        }
        _ => Vec::new(),
    }
}

/// A resource that must be with two others has no node while they are apart.
fn keep_together(chains: &[Chain]) -> Option<String> {
    let mut needs = chains.iter().filter_map(|chain| match &chain.fact {
        Fact::Colocation { resource, with, by: Bond::Colocation { .. } | Bond::Set { .. }, .. } => Some((resource, with)),
        _ => None,
    });
    let (resource, first) = needs.next()?;
    let (_, second) = needs.find(|&(same, other)| same == resource && other != first)?;
    Some(format!(
        "nothing keeps {first} and {second} together: colocate them, or make them a group. A location preference for \
         one node helps only until one of them moves"
    ))
}
