//! Finds the resources that a command line means.

use std::collections::{BTreeMap, BTreeSet};

use pengine::careful::failed_promotions;
use pengine::cib::ElementRef;
use pengine::{Cib, Settings};
use pengine_control::Change;
use pengine_controller::core::base_name;

use super::super::{CommandError, real_now};
use super::Daemon;

/// The ids of resources, each once. A tag stands for its members.
pub(super) fn resources(daemon: &Daemon, names: &[String]) -> Vec<String> {
    // A configuration may have no tags, and access control lists may hide them.
    let text = daemon.cib_text(Some("tags")).map(|(xml, _)| xml).unwrap_or_default();
    let tags = roxmltree::Document::parse(&text).ok();
    let tags = tags.iter().flat_map(|tags| tags.descendants()).filter(|element| element.has_tag_name("tag"));
    let members: BTreeMap<&str, Vec<&str>> = tags
        .filter_map(|tag| Some((tag.attribute("id")?, tag.children().filter_map(|member| member.attribute("id")).collect())))
        .collect();
    let mut seen = BTreeSet::new();
    let ids = names.iter().flat_map(|name| members.get(name.as_str()).cloned().unwrap_or_else(|| vec![name]));
    ids.filter(|&id| seen.insert(id)).map(str::to_owned).collect()
}

/// These resources with all their members, if they are groups or clones.
pub(super) fn with_members(section: Option<ElementRef<'_>>, ids: &[String]) -> Vec<String> {
    let all = section.into_iter().flat_map(ElementRef::descendants);
    let named = all.filter(|element| element.id().is_some_and(|id| ids.iter().any(|name| name == id)));
    let members = named.flat_map(ElementRef::descendants).filter(|part| pengine::cib::edit::is_resource(part.name()));
    let mut seen = BTreeSet::new();
    ids.iter()
        .map(String::as_str)
        .chain(members.filter_map(ElementRef::id))
        .filter(|&id| seen.insert(id))
        .map(str::to_owned)
        .collect()
}

/// The primitives that have a failure, or are blocked.
pub(super) fn failed(daemon: &Daemon) -> Result<Vec<String>, CommandError> {
    let status = daemon.status()?;
    let blocked = status.resources.iter().filter(|resource| resource.failed || resource.blocked).map(|resource| &resource.id);
    // A failed promotion outlasts the other traces of its failure.
    let cib = daemon.cib_text(None).ok().and_then(|(xml, _)| Cib::parse(xml).ok());
    let settings = Settings { now: real_now(), ..Settings::default() };
    let promotions = cib.map(|cib| failed_promotions(&cib, &settings)).unwrap_or_default();
    let names: BTreeSet<&str> = status
        .failures
        .iter()
        .map(|failure| &failure.resource)
        .chain(blocked)
        .chain(promotions.keys())
        .map(|name| base_name(name))
        .collect();
    Ok(names.into_iter().map(str::to_owned).collect())
}

/// Several changes as one. A single one stays as it is, so that each daemon knows it.
pub(super) fn as_one(changes: Vec<Change>) -> Change {
    match <[Change; 1]>::try_from(changes) {
        Ok([only]) => only,
        Err(changes) => Change::Several { changes, base: None },
    }
}
