//! The same life with and without a crash of daemons (NODE-51).

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::AtomicU64;
use std::sync::atomic::Ordering::Relaxed;

use pengine::cib::ElementRef;
use pengine::record::{Entry, FAILED_FENCING, has_healed_failure, nodes_with_attribute};
use pengine_control::Happening;
use pengine_controller::core::RemoteState;

use super::life::{Life, NOTE, QUIET_MS, Wish};
use crate::chance::Random;
use crate::remotes::REMOTE;
use crate::site::name;
use crate::steps::Step;
use crate::sweep::faults;
use crate::trace::Event;
use crate::world::World;

/// How many lives there are by default.
const LIVES: u64 = 160;
/// How long the daemons are away, in milliseconds.
const PAUSE_MS: u64 = 1_000;
/// How many twins with other times are tried.
const TIMINGS: u64 = 24;
/// How long it takes from a result to the beginning of the next operation, in milliseconds.
const COMMAND_MS: u64 = 4;
/// For how long after the last event a crash may come, in milliseconds.
const WINDOW_MS: u64 = 25_000;

/// The lives that equal only a twin that waits, only one whose agents also take other times, and those that can't be compared.
static DELAYED: AtomicU64 = AtomicU64::new(0);
static RACING: AtomicU64 = AtomicU64::new(0);
static EXCUSED: AtomicU64 = AtomicU64::new(0);

/// How a life has ended.
#[derive(Debug)]
struct Outcome {
    /// The services with their roles, and the attributes, of which fail counts are a part.
    facts: BTreeSet<String>,
    monitors: BTreeSet<String>,
    /// The actions of the last plan wait for each other, because the drawn orders form a loop.
    is_stuck: bool,
    /// How often each service was started, stopped and so on, and each node was fenced.
    actions: BTreeMap<String, usize>,
}

impl Outcome {
    fn of(world: &mut World) -> Self {
        let mut facts = BTreeSet::new();
        for node in world.places() {
            facts.extend(world.machine(node).services.iter().map(|(service, role)| format!("{service} is {role:?} on n{node}")));
        }
        let monitors = world.all_calls.iter().filter(|call| call.began_ms + QUIET_MS / 2 > world.now && !call.is_of_connection);
        let monitors =
            monitors.map(|call| format!("n{} checks {} every {} ms", call.node, call.resource, call.interval_ms)).collect();
        // No agent has run between the beginning of the last plan and its premature end.
        let mut events = world.trace.iter().rev().map(|entry| &entry.event);
        let last_end = events.find(|event| matches!(event, Event::Published(Happening::Ended { .. })));
        let is_stuck = matches!(last_end, Some(Event::Published(Happening::Ended { complete: false, .. })))
            && matches!(events.next(), Some(Event::Published(Happening::Planned { .. })));
        if let Some(&asked) = world.online().first() {
            facts.extend(world.nodes().map(|node| format!("n{node} notes {:?}", world.query(asked, node, NOTE))));
            facts.extend(world.document(asked).section("status").unwrap().children_named("node_state").flat_map(attributes));
        }
        let calls = world.all_calls.iter().filter(|call| call.changes_role() && !call.is_of_device && !call.is_of_connection);
        let calls = calls.map(|call| format!("{} of {} on n{}", call.action, call.resource, call.node));
        let mut actions = BTreeMap::new();
        for action in calls.chain(world.fenced().into_iter().map(|node| format!("fencing of n{node}"))) {
            *actions.entry(action).or_default() += 1;
        }
        Self { facts, monitors, is_stuck, actions }
    }

    fn differences_from(&self, twin: &Self) -> Vec<String> {
        let further = self.actions.iter().filter(|&(action, count)| twin.actions.get(action) < Some(count));
        // A plan that is stuck can't replace the monitors that were cancelled for a stop which the crash has dropped.
        let [own, theirs] =
            [self, twin].map(|life| if twin.is_stuck { life.facts.clone() } else { &life.facts | &life.monitors });
        (further.map(|(action, _)| format!("a further {action}")))
            .chain(own.difference(&theirs).map(|fact| format!("only with the crash, {fact}")))
            .chain(theirs.difference(&own).map(|fact| format!("only without it, {fact}")))
            .collect()
    }
}

fn attributes(state: ElementRef<'_>) -> impl Iterator<Item = String> {
    state.descendants().filter(|element| element.name() == "nvpair").map(move |pair| {
        let name = pair.attr("name").unwrap();
        let is_time = name.starts_with("last-failure-") || matches!(name, "#node-unfenced" | FAILED_FENCING);
        format!("{} has {name}={}", state.attr("uname").unwrap(), if is_time { "a time" } else { pair.attr("value").unwrap() })
    })
}

/// What happens to the daemons for a while.
#[derive(Debug, Clone, Copy)]
enum Pause {
    None,
    /// They drop their transition, and decide nothing. With a seed, that begins a moment later, and work may take random times.
    Wait(Option<u64>),
    /// They wait, and the victims miss the commands of the last milliseconds before that.
    WaitWithoutCommands(u64),
    /// They wait, and so do the victims' operations of fence devices, which a new daemon would begin again.
    WaitWithSlowDevices,
    Crash,
}

#[derive(Clone)]
struct Twins {
    world: World,
    victims: Vec<u32>,
    /// What another node is asked for in the middle of the pause.
    wish: Option<(u32, Wish)>,
    /// The daemons that crash after the wish, before the first one is back.
    later_victims: Vec<u32>,
}

impl Twins {
    /// Lives on. The outcome is missing if the cluster doesn't come to rest.
    fn live(&self, pause: Pause) -> (Option<Outcome>, World) {
        let mut world = self.world.clone();
        world.title += &format!("\nwith the pause {pause:?}");
        let wait_ms = PAUSE_MS + if self.later_victims.is_empty() { 0 } else { PAUSE_MS * 3 / 4 };
        match pause {
            Pause::None => {}
            Pause::Wait(seed) => {
                // Commands that are on their way still arrive after a crash.
                world.run_for(seed.map_or(0, |seed| seed % 4));
                if seed >= Some(4) {
                    world.chance = Box::new(Random::new(seed));
                }
                world.interrupt_cluster(wait_ms);
            }
            Pause::WaitWithoutCommands(span_ms) => {
                world.run_without(&self.victims, span_ms);
                world.interrupt_cluster(wait_ms);
            }
            Pause::WaitWithSlowDevices => {
                self.victims.iter().for_each(|&node| world.slow_down_devices(node, wait_ms));
                world.interrupt_cluster(wait_ms);
            }
            Pause::Crash => {
                world.compares_documents = true;
                self.victims.iter().for_each(|&node| world.crash_daemon(node));
            }
        }
        world.run_for(PAUSE_MS / 2);
        if let Some((node, wish)) = self.wish.clone() {
            world.send_wish(node, wish);
        }
        if matches!(pause, Pause::Crash) && !self.later_victims.is_empty() {
            world.run_for(PAUSE_MS / 4);
            self.later_victims.iter().for_each(|&node| world.crash_daemon(node));
        }
        (world.come_to_rest().then(|| Outcome::of(&mut world)), world)
    }
}

/// The numbers of the steps before which a crash may come, each with whether the cluster is only waiting then. They end where the cluster
/// sets out to fence, because it waits for no daemon then (NODE-52).
fn moments(mut world: World) -> Vec<(usize, bool)> {
    let (end_ms, first_entry, mut moments) = (world.now + WINDOW_MS, world.trace.len(), Vec::new());
    let mut has_news = true;
    for number in 0.. {
        let is_fencing = |node| world.daemon(node).unwrap().node.coordinating_core().unwrap().shared().fencing.is_active();
        let tries_again = |node| !nodes_with_attribute(world.document(node), FAILED_FENCING).is_empty();
        if world.coordinators().into_iter().any(|node| is_fencing(node) || number == 0 && tries_again(node))
            || world.is_whole().is_err()
        {
            break;
        }
        let Some(step) = world.next_step(end_ms) else { break };
        if matches!(step, Step::Wait(until_ms) if until_ms > world.now + 100) {
            moments.extend(std::mem::take(&mut has_news).then_some((number, true)));
        } else if !faults::before(&world, step).is_empty() {
            moments.push((number, false));
            has_news = true;
        }
        world.take(step);
    }
    assert!(!world.trace[first_entry..].iter().any(|entry| matches!(entry.event, Event::Fenced(..))));
    moments
}

/// The nodes whose daemons may crash now, and whether all may do so at once. An operation on a remote node loses its result with its
/// host's daemon (REMOTE-30), and only a running daemon knows that a disconnected remote node is down (NODE-51).
fn candidates(world: &World) -> (Vec<u32>, bool) {
    let remotes: Vec<_> = world.nodes().filter_map(|node| RemoteState::of(world.document(node), &name(REMOTE))).collect();
    let entries = world.nodes().flat_map(|node| Entry::all_below(world.document(node).root()));
    let mut places = entries.filter(Entry::is_pending).map(|entry| (entry.element().attr("on_node"), entry.key()));
    let is_busy = places.any(|(node, key)| node == Some(&name(REMOTE)) || key.starts_with(&name(REMOTE)));
    // Its monitors are planned anew, which the scheduler doesn't do for an instance that stays failed.
    let mut states = world.document(1).section("status").unwrap().children();
    let mut histories = states.find(|state| state.id() == Some(&name(REMOTE))).into_iter().flat_map(ElementRef::descendants);
    let is_busy = is_busy || histories.any(|history| Entry::last_failure_in(history).is_some() && !has_healed_failure(history));
    let is_host = |node: u32| remotes.iter().any(|remote| remote.host() == Some(&name(node)));
    let is_connected = !world.site.has_remotes || (!remotes.is_empty() && remotes.iter().all(|remote| remote.host().is_some()));
    (world.nodes().filter(|&node| !is_busy || !is_host(node)).collect(), is_connected && !is_busy)
}

fn after_steps(beginning: &World, steps: usize, end_ms: u64) -> World {
    let mut world = beginning.clone();
    (0..steps).for_each(|_| world.take(world.next_step(end_ms).unwrap()));
    world
}

fn live(seed: u64) {
    let mut life = Life::new(seed);
    let (waits, others): (Vec<_>, Vec<_>) = moments(life.world.clone()).into_iter().partition(|&(_, is_wait)| is_wait);
    let moments = if others.is_empty() || (!waits.is_empty() && life.chance.bool()) { waits } else { others };
    let Some((steps, is_wait)) = life.chance.choice(moments) else { return count(&EXCUSED) };
    let end_ms = life.world.now + WINDOW_MS;
    let beginning = life.world.clone();
    life.world = after_steps(&beginning, steps, end_ms);
    let (candidates, all_may_crash) = candidates(&life.world);
    let Some(victim) = life.chance.choice(candidates) else { return count(&EXCUSED) };
    let victims = if all_may_crash && life.chance.u8(..5) == 0 { life.world.nodes().collect() } else { vec![victim] };
    // At other moments a wish would race with messages that the crash loses.
    let wish = (is_wait && victims.len() == 1).then(|| (victim % life.world.site.nodes + 1, life.wish_about(victim)));
    let all_follow = all_may_crash && matches!(wish, Some((_, Wish::Tool(_)))) && life.chance.bool();
    let later_victims = life.world.nodes().filter(|&node| all_follow && node != victim).collect();
    let twins = Twins { world: life.world, victims, wish, later_victims };

    // A test that fails prints the traces of the worlds that still exist.
    let (Some(undisturbed), _world) = twins.live(Pause::None) else { return count(&EXCUSED) };
    let (crashed, _world) = twins.live(Pause::Crash);
    let equals = |twin: &Outcome| crashed.as_ref().is_some_and(|crashed| crashed.differences_from(twin).is_empty());
    if equals(&undisturbed) {
        return;
    }
    let (Some(delayed), _world) = twins.live(Pause::Wait(None)) else { return count(&EXCUSED) };
    if equals(&delayed) {
        return count(&DELAYED);
    }
    // For example, the instance that sets its score first is promoted.
    let waits = || (0..=TIMINGS).map(|timing| Pause::Wait(Some(timing)));
    let pauses = || waits().chain((0..COMMAND_MS).map(Pause::WaitWithoutCommands)).chain([Pause::WaitWithSlowDevices]);
    let has_race = |twins: &Twins| pauses().filter_map(|pause| twins.live(pause).0).any(|twin| equals(&twin));
    // A crash loses the commands that have not begun. A twin lacks them only if it begins to wait before they are given.
    let mut earlier = (0..steps)
        .rev()
        .map(|steps| after_steps(&beginning, steps, end_ms))
        .take_while(|world| world.now + COMMAND_MS >= twins.world.now);
    let is_race = has_race(&twins) || earlier.any(|world| has_race(&Twins { world, ..twins.clone() }));
    let differences = crashed.map(|crashed| crashed.differences_from(&delayed));
    assert!(is_race, "NODE-51: in life {seed}, a crash on {:?} leads to {differences:?}", twins.victims);
    count(&RACING);
}

fn count(lives: &AtomicU64) {
    lives.fetch_add(1, Relaxed);
}

#[test]
fn a_life_ends_the_same_with_and_without_a_crash() {
    pengine_testing::lives::all_end_well(LIVES, live);
    let (all, excused) = (pengine_testing::sample::count("PENGINE_LIVES", LIVES), EXCUSED.load(Relaxed));
    println!(
        "of {all} lives, {DELAYED:?} equal only a twin that waits, {RACING:?} only one with other times, and {excused} are not compared"
    );
    assert!(excused <= 2 + all / 20, "too many lives are not compared");
}

/// NODE-51: in these lives, the host of a remote node crashes just before that node is to be unfenced, or to get another host.
#[test]
fn the_probes_after_a_reconnection_wait_for_nothing() {
    [7_602, 19_136].into_iter().for_each(live);
}

/// NODE-51: in this life, a stop on the host of a remote node hangs, and gets the host fenced. No probe could run before that.
#[test]
fn an_idle_remote_node_stays_known_to_be_idle() {
    live(18_693);
}

/// NODE-20: in this life, one of two daemons crashes after a failed unfencing, and the other one gets a change.
#[test]
fn a_change_waits_for_a_crashed_daemon_even_if_fencing_fails() {
    live(12_701);
}

/// NODE-51: in this life, the order of the nodes' states decides which instance of a clone is one too many.
#[test]
fn the_states_keep_their_order_if_all_daemons_crash() {
    live(16_184);
}

/// NODE-54: in this life, the start of a fence device is repeated, and a service that waits for it meets a failure of another one.
#[test]
fn the_start_of_a_device_is_only_late_after_a_crash() {
    live(13_631);
}
