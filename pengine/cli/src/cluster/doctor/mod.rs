//! `pengine cluster doctor`: checks on all nodes what no CIB shows.

mod services;
mod times;

use std::collections::{BTreeMap, BTreeSet};

use pengine::Cib;

use super::super::{CommandError, status};
use super::handover::Manager;
use super::machine::{Machine, Member};
use super::print_line;
use super::setup::Setup;

/// Prints each problem with the nodes that have it. Returns the exit status.
pub(super) fn run(members: &[Member<'_>]) -> Result<u8, CommandError> {
    let here = Machine { address: None };
    let own = Setup::of(here)?;
    let manager = if own.is_active("pacemaker") { Manager::Pacemaker } else { Manager::Pengined };
    let cib = manager.cib(here).map_err(|error| {
        CommandError::new(status::DISCONNECTED, format_args!("start the cluster on this machine first: {}", error.message))
    })?;
    let mut problems: BTreeMap<String, BTreeSet<&str>> = BTreeMap::new();
    for member in members {
        let found =
            examine(*member, &cib, (manager, &own)).unwrap_or_else(|error| vec![format!("not examined: {}", error.message)]);
        for problem in found {
            problems.entry(problem).or_default().insert(member.name);
        }
    }
    for (problem, nodes) in &problems {
        print_line(&format!("{}: {problem}", nodes.iter().copied().collect::<Vec<_>>().join(", ")))?;
    }
    if !problems.is_empty() {
        return Ok(status::INCOMPLETE);
    }
    let names: Vec<&str> = members.iter().map(|member| member.name).collect();
    print_line(&format!("No problem found on {}", names.join(", ")))?;
    times::downtime(&own, &cib).map_or(Ok(()), |text| print_line(&text)).map(|()| 0)
}

fn examine(member: Member<'_>, cib: &Cib, (manager, own): (Manager, &Setup)) -> Result<Vec<String>, CommandError> {
    let setup = Setup::of(member.machine)?;
    let conditions = [
        (
            setup.text("corosync-files") != own.text("corosync-files"),
            "corosync's files differ from those here; see 'pengine cluster propagate'",
        ),
        (
            setup.text("zone") != own.text("zone"),
            "the time zone differs from the one here, so the hours in rules shift when another node becomes the coordinator",
        ),
        (setup.is_enabled("pacemaker") && setup.is_enabled("pengined"), "both pacemaker and pengined start at boot; disable one"),
    ];
    let mut problems: Vec<String> = conditions.iter().filter(|(holds, _)| *holds).map(|(_, text)| (*text).to_owned()).collect();
    problems.extend(times::problems(&setup, cib, manager));
    problems.extend((!setup.is_active(manager.unit())).then(|| format!("{} doesn't run", manager.unit())));
    problems.extend(setup.unfinished_handover());
    if setup.text("pengine").is_empty() {
        problems.push("pengine is not installed, so agents, units and devices are not examined".to_owned());
    } else {
        problems.extend(services::problems(member, cib)?);
    }
    Ok(problems)
}
