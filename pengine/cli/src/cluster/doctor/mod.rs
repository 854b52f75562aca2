//! `pengine cluster doctor`: checks on all nodes what no CIB shows.

mod files;
mod running;
mod services;
mod times;

use std::collections::{BTreeMap, BTreeSet};

use pengine::fencing::FenceSetup;
use pengine::readiness::Unready;
use pengine::record::{configured_remotes, is_bundle_node};
use pengine::{Cib, Settings};

use self::files::Versions;
use super::super::{CommandError, real_now, status};
use super::handover::{Manager, for_pengined};
use super::machine::{Machine, Member};
use super::print_line;
use super::remote_nodes::addresses;
use super::setup::Setup;

/// What an examination has found.
pub(super) struct Findings {
    /// Each problem with the nodes that have it, or else that there is none.
    pub(super) lines: Vec<String>,
    has_problems: bool,
}

/// Prints the findings. Returns the exit status.
pub(super) fn run(members: &[Member<'_>]) -> Result<u8, CommandError> {
    let Findings { lines, has_problems } = examine_all(members)?;
    print_line(&lines.join("\n")).map(|()| if has_problems { status::INCOMPLETE } else { 0 })
}

pub(super) fn examine_all(members: &[Member<'_>]) -> Result<Findings, CommandError> {
    let mut lines = Vec::new();
    let here = Machine { address: None };
    let own = Setup::of(here)?;
    let manager = if own.is_active("pacemaker") { Manager::Pacemaker } else { Manager::Pengined };
    let cib = manager.cib(here).map_err(|error| {
        let handover = own.unfinished_handover().or_else(|| own.closed_gate());
        let problem = handover.unwrap_or_else(|| {
            if own.is_installed(manager.unit()) && own.is_stopped(manager.unit()) {
                "the cluster isn't running on this machine, and the checks need its configuration. Run 'pengine cluster start' first"
                    .to_owned()
            } else {
                format!("start the cluster on this machine first: {}", error.message)
            }
        });
        CommandError::new(status::DISCONNECTED, problem)
    })?;
    let mut problems: BTreeMap<String, BTreeSet<&str>> = BTreeMap::new();
    let (settings, mut versions) = (&Settings { now: real_now(), ..Settings::default() }, Versions::default());
    for member in members {
        let found =
            examine(*member, &cib, (manager, &own)).and_then(|found| versions.add(*member, &cib, settings).map(|()| found));
        for problem in found.unwrap_or_else(|error| vec![format!("not examined: {}", error.message)]) {
            problems.entry(problem).or_default().insert(member.name);
        }
    }
    for (problem, nodes) in versions.differences() {
        problems.entry(problem).or_default().extend(nodes);
    }
    let unready = Unready::all(&cib, settings);
    for found in unready.iter().filter(|found| !services::is_tested(found.gap.kind)) {
        let problem = format!("{} can't run, because {}. To fix this, {}", found.resource, found.gap, found.remedy());
        problems.entry(problem).or_default().insert(&found.node);
    }
    let mut names: Vec<&str> = members.iter().map(|member| member.name).collect();
    let remotes = addresses(&cib);
    let fencing = FenceSetup::read(&cib, settings);
    let has_devices = members.iter().any(|member| fencing.candidates(member.name).next().is_some());
    for name in fencing.unfenceable_nodes().filter(|name| has_devices && names.contains(name)) {
        let problem = "no fence device can fence this node, so its resources can't be recovered if it fails";
        problems.entry(problem.to_owned()).or_default().insert(name);
    }
    for (name, address) in &remotes {
        if has_devices && fencing.candidates(name).next().is_none() {
            problems
                .entry("no fence device can fence this remote node, so its resources can't be recovered if it fails".to_owned())
                .or_default()
                .insert(name);
        }
        // Many sites allow no ssh to their remote nodes. Connecting to their daemons would get them fenced (REMOTE-29).
        match Setup::of(Machine { address: Some(address) }) {
            Ok(setup) => {
                names.push(name);
                for problem in examine_remote(&setup, &own) {
                    problems.entry(problem).or_default().insert(name);
                }
            }
            Err(error) => lines.push(format!("{name}: not examined: {}", error.message)),
        }
    }
    for (problem, nodes) in &problems {
        lines.push(format!("{}: {problem}", nodes.iter().copied().collect::<Vec<_>>().join(", ")));
    }
    if problems.is_empty() {
        lines.push(format!("No problem found on {}", names.join(", ")));
        lines.extend(times::downtime(&own, &cib));
    }
    Ok(Findings { lines, has_problems: !problems.is_empty() })
}

/// Why a node would not join the cluster after a reboot.
fn boot_problem(setup: &Setup, manager: Manager) -> Option<String> {
    let needs_corosync = manager == Manager::Pengined && setup.is_active("corosync") && !setup.has_option("--standalone");
    let missing = if setup.text(&format!("{}-enabled", manager.unit())) == "disabled" {
        manager.unit()
    } else if needs_corosync && !setup.is_enabled("corosync") && setup.number("corosync-wanted") == Some(0) {
        "corosync"
    } else {
        return None;
    };
    Some(format!("the cluster doesn't start at boot. Unless that is intended, run 'systemctl enable {missing}'"))
}

fn examine(member: Member<'_>, cib: &Cib, (manager, own): (Manager, &Setup)) -> Result<Vec<String>, CommandError> {
    let setup = Setup::of(member.machine)?;
    let conditions = [
        (
            setup.text("corosync-files") != own.text("corosync-files"),
            "corosync's files differ from those on this machine; see 'pengine cluster propagate'",
        ),
        (
            setup.text("zone") != own.text("zone"),
            "the time zone differs from this machine's, so time-based rules shift when another node becomes the coordinator (DC)",
        ),
        (
            setup.text("stand-in-enabled").starts_with("masked"),
            "pacemaker.service is masked. The compatibility package makes that unit start and stop pengined, so pengined refuses \
             to start, and 'systemctl stop pacemaker' has no effect. Unless that is intended, run 'systemctl unmask pacemaker'",
        ),
        (
            setup.text("webhook") != own.text("webhook"),
            "/etc/pengine/webhook differs from the one on this machine, or one of them is missing",
        ),
        (setup.is_enabled("pacemaker") && setup.is_enabled("pengined"), "both pacemaker and pengined start at boot; disable one"),
    ];
    let mut problems: Vec<String> = conditions.iter().filter(|(holds, _)| *holds).map(|(_, text)| (*text).to_owned()).collect();
    problems.extend(running::problems(&setup, own));
    problems.extend(running::address_problems(member, &setup)?);
    problems.extend(times::problems(&setup, cib, manager));
    problems.extend((!setup.is_active(manager.unit())).then(|| format!("{} doesn't run", manager.unit())));
    problems.extend(boot_problem(&setup, manager));
    problems.extend(setup.unfinished_handover().or_else(|| setup.closed_gate()));
    problems.extend(setup.dlm_problem());
    problems.extend(files::full_disks(member)?);
    if manager == Manager::Pengined && setup.is_installed(manager.unit()) {
        problems.extend(for_pengined(member, &setup, &cib.to_xml())?);
    }
    let remotes = configured_remotes(cib.root());
    let has_bundle_nodes = remotes.iter().any(|remote| is_bundle_node(cib, &remote.name));
    problems.extend(key_problem(&setup, own, has_bundle_nodes).filter(|_| !remotes.is_empty()));
    if setup.text("pengine").is_empty() {
        problems.push("pengine is not installed, so agents, units and devices are not examined".to_owned());
    } else {
        problems.extend(services::problems(member, cib)?);
    }
    Ok(problems)
}

fn examine_remote(setup: &Setup, own: &Setup) -> Vec<String> {
    let of_daemon = match setup.remote_unit() {
        None => Some("no remote daemon is installed. Install the package pengine-remoted".to_owned()),
        Some(unit) if !setup.is_active(unit) => Some(format!("{unit} doesn't run")),
        Some(unit) if !setup.is_enabled(unit) => Some(format!("{unit} doesn't start at boot. Run 'systemctl enable {unit}'")),
        Some(_) => None,
    };
    [of_daemon, key_problem(setup, own, false), setup.remote_obstacle().map(str::to_owned)].into_iter().flatten().collect()
}

fn key_problem(setup: &Setup, own: &Setup, has_bundle_nodes: bool) -> Option<String> {
    let usual = super::remote_key::PATH;
    let (path, problem) = match (setup.text("remote-key"), own.text("remote-key")) {
        (key, _) if key.is_empty() || has_bundle_nodes && setup.text("bundle-key").is_empty() => (usual, "is missing"),
        (key, own) if key != own && !own.is_empty() => (setup.text("remote-key-file"), "differs from the one here"),
        _ => return None,
    };
    Some(format!("the key {path} {problem}, so connections to remote nodes fail. See 'pengine cluster remote-key'"))
}
