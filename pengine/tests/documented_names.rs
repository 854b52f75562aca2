//! The names that the manual has only in its prose. Its examples are compiled, so they need no entry here.

use pengine::config::{Colocation, Config, ConfigBuilder, Fencing, Node, Promotion, Resource, Score};
use pengine::controller::{Change, Controller, Error, Event, Notice, Outcome, Preview, ResourceStatus};
use pengine::{Cib, Settings};

/// A name that is gone fails the build.
#[allow(dead_code)]
fn names(preview: &Preview, status: &ResourceStatus, error: &Error, event: &Event, notice: &Notice, outcome: &Outcome) {
    let _ =
        (Change::confirm_off, Change::create, Change::move_to, Change::need, Change::rebalance, Change::remove, Change::update);
    let _ = (Change::parameter("web", "port", 80), Controller::restore, Error::kind, Event::members(["alice"], true));
    let _ = (Cib::check_limits, Cib::set_time_zone, Settings::default().limits);
    let _ = (Config::constraints, Config::from_cib, Config::from_crm, ConfigBuilder::make_room, Colocation::apart(["a", "b"]));
    let _ = (|node: Node| node.capacity("memory", 1), |resource: Resource| resource.needs("memory", 1).live_migration());
    let _ = (Fencing::Off, Promotion::Anywhere, Promotion::ByScore, Score::MUST, Score::NEVER);
    let _ = (&preview.swapping, &status.migration, matches!(error, Error::WouldStop(_)), matches!(outcome, Outcome::Refused(_)));
    let _ = matches!(event, Event::Leaving { .. } | Event::Members { .. } | Event::TimeZone(_));
    let _ = matches!(notice, Notice::MayLeave { .. });
}
