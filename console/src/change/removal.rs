//! The plan of changes that remove running services. The daemon stops these in their present order, and then makes the changes.

use std::collections::BTreeSet;

use pengine_control::{Change, Forecast, ResourceChange};

use crate::app::App;
use crate::document::outcome;
use crate::session::User;

/// The first step of a removal.
pub(super) struct Stopping {
    pub(super) services: BTreeSet<String>,
    /// The CIB in which they are told to stop.
    pub(super) document: String,
}

/// The first step of some changes, as the daemon foresees it. None if they remove nothing that runs.
pub(super) async fn stopping(app: &App, user: &User, changes: &[Change], forecast: Option<&Forecast>) -> Option<Stopping> {
    let services: BTreeSet<String> = forecast?.stopped_first.iter().flatten().cloned().collect();
    if services.is_empty() {
        return None;
    }
    let stop = |service: &String| Change::Resource { resource: service.clone(), change: ResourceChange::Stop };
    let stops: Vec<Change> = services.iter().map(stop).collect();
    let stops = stops.chunks(Change::MAX_SEVERAL).map(|changes| Change::Several { changes: changes.to_vec(), base: None });
    // The second step takes its state from the first, so changes of the state belong here.
    let first = changes.iter().filter(|change| change.is_of_state()).cloned().chain(stops).collect();
    // A change of the state may name a service that is new. Then one plan shows everything.
    outcome(app, user, first).await.ok().map(|document| Stopping { services, document })
}
