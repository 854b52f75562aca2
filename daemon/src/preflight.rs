//! `pengined --check`: finds what would keep this node from running a configuration, without starting or changing anything.

use std::collections::BTreeSet;
use std::path::Path;

use pengine::cib::{EditableCib, ElementRef};
use pengine::fencing::WatchdogObstacle;
use pengine::{Cib, CibError};
use pengine_controller::core::{self, Agent, AgentClass, ClusterOption, WatchdogFlaw, unsupported_resources, watchdog_problem};
use pengine_host::ipc::FILE_SOCKETS;

use crate::cli::Options;
use crate::executor::{ExecutorSettings, why_no_fence_agent};
use crate::mode::{Mode, ModeError};
use crate::observability::Watchdog;
use crate::sbd::Sbd;

/// One sentence for each obstacle. `xml` is the configuration before any upgrade of its schema.
pub(crate) fn obstacles(options: &Options, xml: &str, epoch_s: i64) -> Result<Vec<String>, CibError> {
    let (original, cib) = (EditableCib::parse(xml)?, Cib::parse(xml)?);
    let mut found = Vec::new();
    // Corosync may still be configured before the start, but this program stays as it was built.
    if let Err(error @ ModeError::NoCluster) = Mode::find(options) {
        found.push(error.to_string());
    }
    found.extend(no_sockets());
    let sbd = Sbd::find().unwrap_or_else(|error| {
        found.push(format!("can't examine sbd: {error}"));
        None
    });
    let mut flaw = None;
    match options.watchdog.as_deref().map(Watchdog::find).transpose() {
        Ok(None) if matches!(sbd, Some(Sbd::WithDisks(_))) => flaw = Some(WatchdogFlaw::SbdDisks),
        Ok(own) => {
            let watchdog_ms = own.as_ref().map(Watchdog::timeout_ms).or_else(|| sbd?.watchdog_ms());
            found.extend(watchdog_problem(&cib, epoch_s, &options.node, watchdog_ms));
            match watchdog_ms.map(|watchdog_ms| quorum_obstacle(&cib, watchdog_ms)).transpose() {
                Ok(obstacle) => flaw = obstacle.flatten().map(WatchdogFlaw::Quorum),
                Err(error) => found.push(error),
            }
        }
        Err(error) => found.push(error.to_string()),
    }
    let flawed = Vec::from_iter(flaw.map(|flaw| (options.node.as_str(), flaw)));
    found.extend(core::obstacles(&cib, epoch_s, &flawed).iter().map(ToString::to_string));
    if !cfg!(feature = "remote") {
        found.extend(unsupported_resources(&cib).iter().map(|resource| format!("{}: {}", resource.resource, resource.reason())));
    }

    let settings = ExecutorSettings::new(options.state.clone(), options.server.path.clone());
    let kept: BTreeSet<&str> = resources(cib.section("resources")).map(|(id, _)| id).collect();
    for (id, resource) in resources(original.section("resources")) {
        let problem = if kept.contains(id) { of_agent(&settings, resource) } else { Some(why_dropped(resource)) };
        found.extend(problem.map(|problem| format!("{id}: {problem}")));
    }
    Ok(found)
}

/// Why the quorum would make a watchdog with this timeout useless. A corosync that doesn't run yet may still be set up otherwise.
#[cfg_attr(not(feature = "corosync"), allow(unused_variables, clippy::unnecessary_wraps))]
fn quorum_obstacle(cib: &Cib, watchdog_ms: u64) -> Result<Option<WatchdogObstacle>, String> {
    if ClusterOption::NoQuorumPolicy.text(cib).is_some_and(|policy| policy.eq_ignore_ascii_case("ignore")) {
        return Ok(Some(WatchdogObstacle::IgnoredQuorum));
    }
    #[cfg(feature = "corosync")]
    if crate::membership::Corosync::is_running() {
        let state = crate::membership::Corosync::state().map_err(|error| error.to_string())?;
        return Ok(state.watchdog_obstacle(watchdog_ms));
    }
    Ok(None)
}

/// Why Pacemaker's own programs couldn't reach a daemon on this machine (IPC-1).
pub(crate) fn no_sockets() -> Option<String> {
    Path::new(FILE_SOCKETS).exists().then(|| {
        format!("{FILE_SOCKETS} exists, so Pacemaker's tools, sbd and DLM can't reach pengined; remove that file, and reboot")
    })
}

fn resources(section: Option<ElementRef<'_>>) -> impl Iterator<Item = (&str, ElementRef<'_>)> {
    let elements = section.into_iter().flat_map(ElementRef::descendants);
    let resources = elements.filter(|element| matches!(element.name(), "primitive" | "template" | "bundle"));
    resources.filter_map(|resource| Some((resource.id()?, resource)))
}

fn why_dropped(resource: ElementRef<'_>) -> String {
    let class = resource.attr("class").map(|class| format!(" (class {class})")).unwrap_or_default();
    format!("pengined doesn't support this resource{class}, and would drop it from the configuration; replace or delete it")
}

fn of_agent(settings: &ExecutorSettings, resource: ElementRef<'_>) -> Option<String> {
    let name = resource.attr("type").filter(|_| resource.attr("class") == Some("stonith"))?;
    why_no_fence_agent(settings, &Agent { class: AgentClass::Stonith, provider: None, name: name.to_owned() })
}
