//! `pengined --check`: finds what would keep this node from running a configuration, without starting or changing anything.

use std::collections::BTreeSet;

use pengine::cib::{EditableCib, ElementRef};
use pengine::{Cib, CibError};

use crate::cli::Options;
use crate::core::{Agent, AgentClass, unsupported_resources, watchdog_problem};
use crate::executor::{ExecutorSettings, why_no_fence_agent};
use crate::mode::{Mode, ModeError};
use crate::observability::Watchdog;

/// One sentence for each obstacle. `xml` is the configuration before any upgrade of its schema.
pub(crate) fn obstacles(options: &Options, xml: &str, epoch_s: i64) -> Result<Vec<String>, CibError> {
    let (original, cib) = (EditableCib::parse(xml)?, Cib::parse(xml)?);
    let mut found = Vec::new();
    // Corosync may still be configured before the start, but this program stays as it was built.
    if let Err(error @ ModeError::NoCluster) = Mode::find(options) {
        found.push(error.to_string());
    }
    match options.watchdog.as_deref().map(Watchdog::find).transpose() {
        Ok(watchdog) => found.extend(watchdog_problem(&cib, epoch_s, &options.node, watchdog.as_ref().map(Watchdog::timeout_ms))),
        Err(error) => found.push(error.to_string()),
    }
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
    match (resource.attr("class")?, resource.attr("provider"), resource.attr("type")?) {
        ("stonith", _, name) => why_no_fence_agent(settings, &Agent { class: AgentClass::Stonith, provider: None, name: name.to_owned() }),
        ("ocf", Some("pacemaker"), "controld") => Some(
            "with ocf:pacemaker:controld, DLM asks Pacemaker for fencing, so it would block when a node is lost; use ocf:pengine:Dlm"
                .to_owned(),
        ),
        ("ocf", Some("pacemaker"), "o2cb") => {
            Some("ocf:pacemaker:o2cb runs a daemon that needs Pacemaker; use OCFS2 with ocf:pengine:Dlm".to_owned())
        }
        _ => None,
    }
}
