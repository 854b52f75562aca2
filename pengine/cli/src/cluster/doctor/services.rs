//! Checks that a node has what the resources need: agents, secrets, units that wait for the cluster, and fence devices that answer.

use std::collections::{BTreeMap, BTreeSet};

use pengine::agent::{AgentClass, STORED_SECRET};
use pengine::cib::ElementRef;
use pengine::fencing::{FenceSetup, WATCHDOG_AGENT};
use pengine::readiness::GapKind;
use pengine::{Cib, FenceDevice, Settings};
use pengine_controller::core::base_name;
use pengine_host::agents::{SECRETS_FOLDER, agent_of, unit_name};

use super::super::super::{CommandError, real_now};
use super::super::corosync_check::quote;
use super::super::machine::Member;

/// How long a fence device may take to answer, in seconds.
const DEVICE_TIME_S: u32 = 60;

/// Each problem, with the shell command that succeeds if a node doesn't have it.
type Tests = BTreeMap<String, String>;

pub(super) fn problems(member: Member<'_>, cib: &Cib) -> Result<Vec<String>, CommandError> {
    let resources = cib.section("resources").into_iter().flat_map(ElementRef::descendants);
    let mut tests: Tests = resources.flat_map(|resource| of_agent(resource).into_iter().chain(of_secrets(resource))).collect();
    tests.extend(of_devices(cib, member.name));
    let lines = tests.values().enumerate().map(|(at, test)| format!("{{ {test}; }} </dev/null >/dev/null 2>&1 || echo {at}\n"));
    // The script has passwords, so it doesn't go on a command line.
    let failed = member.machine.run("sh -s", lines.collect::<String>().as_bytes())?;
    let failed: BTreeSet<usize> = String::from_utf8_lossy(&failed).lines().filter_map(|line| line.parse().ok()).collect();
    Ok(tests.into_keys().enumerate().filter(|(at, _)| failed.contains(at)).map(|(_, problem)| problem).collect())
}

/// Whether these tests find such a gap themselves, also in a cluster whose nodes report none.
pub(super) fn is_tested(kind: GapKind) -> bool {
    matches!(kind, GapKind::Agent | GapKind::Unit | GapKind::MaskedUnit | GapKind::BrokenUnit | GapKind::Secret)
}

fn of_agent(resource: ElementRef<'_>) -> Tests {
    // The agent of a bundle is in its image.
    let is_in_bundle = resource.parent().is_some_and(|parent| parent.name() == "bundle");
    let Some(agent) = agent_of(resource).filter(|_| !is_in_bundle) else { return Tests::new() };
    // The cluster manager handles such a device and connections itself.
    if (agent.class == AgentClass::Stonith && agent.type_name == WATCHDOG_AGENT) || agent.to_string() == "ocf:pacemaker:remote" {
        return Tests::new();
    }
    if agent.class != AgentClass::Systemd {
        let test = format!("pengine agent show {}", quote(&agent.to_string()));
        return [(format!("the agent {agent} is missing or doesn't work, so its resources can't run there; install it"), test)]
            .into();
    }
    let name = unit_name(&agent.type_name);
    let property = |property: &str| format!("systemctl show --value --property={property} -- {}", quote(&name));
    [
        (format!("there is no unit {name}, or it is masked or can't be loaded; 'systemctl status {name}' says which"), format!("{} | grep -qx loaded", property("LoadState"))),
        (
            format!("{name} starts at boot, outside the cluster's control; run 'systemctl disable {name}'"),
            format!("! {} | grep -qx enabled", property("UnitFileState")),
        ),
        (
            format!(
                "{name} has After=pengined.service, so at a shutdown systemd stops it outside the cluster's control; remove that line"
            ),
            format!("! {} | grep -qwF pengined.service", property("After")),
        ),
    ]
    .into()
}

fn secret_file(resource: &str, name: &str) -> String {
    quote(&format!("{SECRETS_FOLDER}/{}/{name}", base_name(resource)))
}

fn of_secrets(resource: ElementRef<'_>) -> Tests {
    let pairs = resource.children_named("instance_attributes").flat_map(ElementRef::children);
    let secrets =
        pairs.filter(|pair| pair.attr("value") == Some(STORED_SECRET)).filter_map(|pair| resource.id().zip(pair.attr("name")));
    let test = |(id, name): (&str, &str)| {
        let file = secret_file(id, name);
        (
            format!("the secret {name} of {id} is missing; copy it with 'cibsecret sync'"),
            format!("test -f {file} -a -f {file}.sign"),
        )
    };
    secrets.filter(|_| resource.name() == "primitive").map(test).collect()
}

/// The devices that a node may have to call.
fn of_devices(cib: &Cib, caller: &str) -> Tests {
    let setup = FenceSetup::read(cib, &Settings { now: real_now(), ..Settings::default() });
    let targets = cib.section("nodes").into_iter().flat_map(ElementRef::children).filter_map(|node| node.attr("uname"));
    let mut devices = BTreeMap::new();
    for target in targets.filter(|target| !target.eq_ignore_ascii_case(caller)) {
        let usable = setup.candidates(target).filter_map(|id| setup.as_called_by(id, caller, target));
        devices.extend(usable.map(|used| (&used.device.id, used.device)));
    }
    devices.retain(|_, device| device.agent != WATCHDOG_AGENT);
    devices.values().map(|device| (format!("the fence device {} doesn't respond", device.id), monitor(device))).collect()
}

fn monitor(device: &FenceDevice) -> String {
    let action = device.parameters.get("pcmk_monitor_action").map_or("monitor", String::as_str);
    let parameters = device.parameters.iter().filter(|(name, _)| !name.starts_with("pcmk_") && *name != "action");
    let lines = parameters.map(|(name, value)| match value.as_str() {
        STORED_SECRET => format!("{}\"$(cat {})\"", quote(&format!("{name}=")), secret_file(&device.id, name)),
        _ => quote(&format!("{name}={value}")),
    });
    let lines: Vec<String> = lines.chain([quote(&format!("action={action}"))]).collect();
    format!("printf '%s\\n' {} | timeout {DEVICE_TIME_S} {}", lines.join(" "), quote(&device.agent))
}
