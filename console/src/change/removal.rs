//! The plan of changes that remove running services. The daemon stops these in their present order, and then makes the changes.

use std::collections::BTreeSet;

use pengine::cib::ElementRef;
use pengine::report::document::PrimitiveStatus;
use pengine::{Cib, Settings, Snapshot};
use pengine_control::{Change, ResourceChange};

use crate::app::App;
use crate::clock::now;
use crate::cluster::in_background;
use crate::document::outcome;
use crate::links::service_id;
use crate::problem::Problem;
use crate::session::User;

/// The first step of a removal.
pub(super) struct Stopping {
    pub(super) services: BTreeSet<String>,
    /// The CIB in which they are told to stop.
    pub(super) document: String,
}

/// The first step of changes that lead from one document to another. None if they remove nothing that runs.
pub(super) async fn stopping(
    app: &App,
    user: &User,
    changes: &[Change],
    (before, after): (String, String),
) -> Result<Option<Stopping>, Problem> {
    let services = in_background(move || running_and_removed(before, after)).await?.unwrap_or_default();
    if services.is_empty() {
        return Ok(None);
    }
    let stop = |service: &String| Change::Resource { resource: service.clone(), change: ResourceChange::Stop };
    let stops: Vec<Change> = services.iter().map(stop).collect();
    let stops = stops.chunks(Change::MAX_SEVERAL).map(|changes| Change::Several { changes: changes.to_vec(), base: None });
    // The second step takes its state from the first, so changes of the state belong here.
    let first = changes.iter().filter(|change| change.is_of_state()).cloned().chain(stops).collect();
    // A change of the state may name a service that is new. Then one plan shows everything.
    Ok(outcome(app, user, first).await.ok().map(|document| Stopping { services, document }))
}

fn running_and_removed(before: String, after: String) -> Option<BTreeSet<String>> {
    let (before, after) = (Cib::parse(before).ok()?, Cib::parse(after).ok()?);
    let configured: BTreeSet<&str> = before.section("resources")?.descendants().filter_map(ElementRef::id).collect();
    let status = Snapshot::read(&after, &Settings { now: now(), ..Settings::default() }).status();
    let kept = after.section("resources").into_iter().flat_map(ElementRef::descendants).filter_map(ElementRef::id);
    let removed = &configured - &kept.collect();
    let stops = |service: &&PrimitiveStatus| service.managed && !service.nodes.is_empty();
    let services = status.primitives().into_iter().filter(stops).map(|service| service_id(&service.name));
    Some(services.filter(|service| removed.contains(service)).map(str::to_owned).collect())
}
