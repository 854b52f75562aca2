//! A planner that remembers earlier plans decides as one that plans for all again.

use std::fs;

use pengine::simulate::EffectiveTime;
use pengine::{Cib, Planner, Settings};
use pengine_benches::{Kind, State, Synthetic};
use pengine_testing::{Failed, Trial};
use pengine_tests::walk::{Step, difference_on_walk, partial_plans_on_walk};
use pengine_tests::{Fixture, REAL_NOW, recorded_cases};

/// The number of steps with each cluster.
const STEPS: usize = 12;
/// One of so many recorded inputs is tried.
const RECORDED: usize = 4;

#[cases]
fn fixtures() -> Vec<Trial> {
    let mut trials = Vec::new();
    for fixture in Fixture::all() {
        trials.push(Trial::test(format!("planner::{}", fixture.name), move || {
            let (cib, settings) = fixture.cib();
            check(cib, &settings, fixture.name.len())
        }));
    }
    trials
}

fn check(cib: Cib, settings: &Settings, seed: usize) -> Result<(), Failed> {
    // Multiplying by an odd number gives each number below a power of two once.
    let numbers = (0..STEPS).map(|at| ((at + seed) * 2_654_435_761) >> 7);
    let of_state = difference_on_walk(cib.clone(), settings, numbers.clone().map(Step::of));
    let with_changes = numbers.map(|number| if number % 5 < 3 { Step::Configure(number / 5) } else { Step::of(number / 5) });
    of_state.or_else(|| difference_on_walk(cib, settings, with_changes)).map_or(Ok(()), |difference| Err(difference.into()))
}

/// Reading a history numbers an action for each running monitor. So equal numbers show that other resources aren't even read.
#[test]
fn other_resources_are_not_read() -> Result<(), Failed> {
    let graph_after_failure = |resources: usize| -> Result<String, Failed> {
        let mut cib = Cib::parse(Synthetic { kind: Kind::Groups, nodes: 3, resources, state: State::Warm }.cib())?;
        let (mut planner, mut settings) = (Planner::default(), Settings { now: REAL_NOW, ..Settings::default() });
        planner.schedule(&mut cib, &settings);
        Step::ResourceFailure(15).make(&mut cib, &mut settings);
        Ok(planner.schedule(&mut cib, &settings).graph())
    };
    let graph = graph_after_failure(100)?;
    assert!(graph.contains("r0001m5_stop_0"), "{graph}");
    assert_eq!(graph, graph_after_failure(400)?);
    Ok(())
}

#[test]
fn a_recovery_in_place_is_planned_alone_with_capacities() -> Result<(), Failed> {
    for (strategy, stickiness) in [("balanced", 0), ("balanced", 100), ("utilization", 0), ("minimal", 100)] {
        for kind in [Kind::Primitives, Kind::Chains, Kind::Groups, Kind::Clones] {
            let cluster = Synthetic { kind, nodes: 3, resources: 120, state: State::Warm };
            let cib = Cib::parse(cluster.cib_with_capacities(strategy, stickiness))?;
            let steps = [0, 7].into_iter().flat_map(|choice| [Step::ResourceFailure(choice), Step::CarryOut]);
            let partial_plans = partial_plans_on_walk(cib, &Settings { now: REAL_NOW, ..Settings::default() }, steps)?;
            assert_eq!(partial_plans, 2, "{kind:?}, {strategy}, stickiness {stickiness}");
        }
    }
    Ok(())
}

#[test]
fn a_changed_resource_is_planned_alone() -> Result<(), Failed> {
    for kind in [Kind::Primitives, Kind::Chains, Kind::Groups] {
        let cib = Cib::parse(Synthetic { kind, nodes: 3, resources: 120, state: State::Warm }.cib())?;
        let settings = Settings { now: REAL_NOW, ..Settings::default() };
        // The first one stops a resource, and the second one adds a new one.
        let steps = [0, 4].into_iter().flat_map(|choice| [Step::Configure(choice), Step::CarryOut]);
        assert_eq!(partial_plans_on_walk(cib.clone(), &settings, steps)?, 2, "{kind:?}");
        (0..4).step_by(pengine_testing::sample::step()).try_for_each(|seed| check(cib.clone(), &settings, seed * STEPS))?;
    }
    Ok(())
}

#[test]
fn recorded_inputs() -> Result<(), Failed> {
    let folder = recorded_cases();
    let mut differences = Vec::new();
    let mut files: Vec<_> =
        fs::read_dir(folder.join("xml"))?.map(|file| file.map(|file| file.path())).collect::<Result<_, _>>()?;
    files.sort();
    for (at, file) in files.iter().enumerate().step_by(RECORDED * pengine_testing::sample::step()) {
        let Ok(cib) = Cib::parse(fs::read_to_string(file)?) else { continue };
        let settings = Settings { now: EffectiveTime::of(&cib, None, REAL_NOW).now, ..Settings::default() };
        if let Err(difference) = check(cib, &settings, at) {
            differences.push(format!("{}: {}", file.display(), difference.message().unwrap_or_default()));
        }
    }
    if differences.is_empty() { Ok(()) } else { Err(differences.join("\n").into()) }
}
