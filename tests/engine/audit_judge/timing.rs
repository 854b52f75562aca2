//! An audit takes all agents for equally fast. No audit could name the right nodes without such a premise.

use pengine::audit::Scenario;
use pengine::config::Config;
use pengine_controller::Time;
use pengine_testing::plots::Plot;

use super::world::World;
use super::{BEGIN, seen_on_machines, without_places};

/// The failed starts interrupt transitions, and the next plans depend on how far the other services have got.
#[test]
fn a_slow_agent_changes_where_other_services_end() {
    let plot = Plot::of(1);
    let mut world = World::at_rest(&plot, &Config::from_crm(&plot.text).unwrap(), Time::from_secs(BEGIN.into()));
    let scenario = Scenario::StartFailure { service: "mail".to_owned() };
    let [usual, slow] = [None, Some("mail")].map(|slow| {
        world.slow = slow;
        seen_on_machines(&world, &scenario, &world.after(&scenario).after_rechecks())
    });
    assert_ne!(usual["web"], slow["web"]);
    assert_eq!(without_places(&usual), without_places(&slow));
}
