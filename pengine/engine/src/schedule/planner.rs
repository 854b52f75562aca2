//! Plans again and again for a cluster that changes a little each time.

use std::sync::OnceLock;

use super::partial::ComponentSet;
use super::{Baseline, Configuration, Excerpt, Missing, Schedule, Snapshot, TRIES};
use crate::base::limits::Limits;
use crate::cib::{Cib, ElementId, ElementRef, TimeZone, Watch};
use crate::model::Settings;
use crate::plan::known_histories::has_rules;

/// Plans for one cluster again and again, like [`schedule`](super::schedule()), but faster after a small change. It
/// reads, places and plans only the resources that have changed, and those that depend on them.
///
/// The decisions are the same. Only the numbers of the actions differ, and diagnostics about unchanged resources come only once.
///
/// ```
/// # use pengine_engine as pengine;
/// use pengine::record::StatusSection;
/// use pengine::{Cib, Planner, Settings};
///
/// # let text = "<cib validate-with='pacemaker-4.0'><configuration><crm_config/><nodes/><resources/><constraints/></configuration></cib>";
/// let mut cib = Cib::parse(text)?;
/// let mut planner = Planner::default();
/// let settings = Settings { now: 1_700_000_000, ..Settings::default() };
/// println!("{}", planner.schedule(&mut cib, &settings).graph());
///
/// let mut section = StatusSection::new(&mut cib, false);
/// section.set_quorum("false");
/// section.finish();
/// println!("{}", planner.schedule(&mut cib, &settings).graph());
/// # Ok::<(), pengine::CibError>(())
/// ```
#[derive(Debug, Default)]
pub struct Planner {
    memory: Option<Memory>,
    /// The excerpts of the last plan, which borrows from one of them.
    excerpts: Box<[OnceLock<Excerpt>; TRIES]>,
}

/// A copy goes on with a copy of the CIB.
impl Clone for Planner {
    fn clone(&self) -> Self {
        Self { memory: self.memory.clone(), excerpts: Box::default() }
    }
}

/// What earlier plans have found out.
#[derive(Debug, Clone)]
struct Memory {
    configuration: Configuration,
    baseline: Option<Baseline>,
    /// The moment of the last plan.
    watch: Watch,
    /// Its time.
    now: i64,
    root: RootContent,
    sanitized: bool,
    limits: Limits,
    /// The configuration is known to be within the limits.
    is_judged: bool,
    /// After so many more changes, most of what the configuration knows about histories is out of date.
    changes_left: usize,
}

/// What has to be planned again.
enum Outdated {
    Components(ComponentSet),
    State,
    Configuration,
}

impl Planner {
    /// Plans for a CIB. It notices by itself what was changed since the last call, and whether it is another CIB.
    pub fn schedule<'c>(&'c mut self, cib: &'c mut Cib, settings: &'c Settings) -> Schedule<'c> {
        // The limits depend only on the configuration, so most calls need not judge them again.
        let is_judged = self.memory.as_ref().is_some_and(|memory| memory.is_judged && memory.has_configuration_of(cib, settings));
        if !is_judged && let Err(excess) = cib.check_limits(settings) {
            self.memory = None;
            return super::limits::refusal(cib, settings, excess);
        }
        self.plan(cib, settings, true)
    }

    /// The same for the configuration that a cluster already has, even if that is past a limit.
    pub(crate) fn schedule_stored<'c>(&'c mut self, cib: &'c mut Cib, settings: &'c Settings) -> Schedule<'c> {
        self.plan(cib, settings, false)
    }

    fn plan<'c>(&'c mut self, cib: &'c mut Cib, settings: &'c Settings, is_judged: bool) -> Schedule<'c> {
        if settings.keep_scores || settings.keep_utilization || settings.keep_causes {
            return super::schedule_stored(cib, settings);
        }
        *self.excerpts = Default::default();
        if let Some(mut memory) = self.memory.take() {
            memory.is_judged = is_judged;
            let outdated = memory.follow(cib, settings);
            let is_worn_out = memory.changes_left == 0 || matches!(outdated, Outdated::Configuration);
            if let (Outdated::Components(changed), Some(baseline)) = (outdated, &mut memory.baseline)
                && let Some(schedule) = plan_components(baseline, changed, &self.excerpts, cib, settings)
            {
                return Schedule { baseline: self.memory.insert(memory).baseline.as_ref(), ..schedule };
            }
            if !is_worn_out {
                return self.memory.insert(memory).plan_state(cib, settings);
            }
        }
        // Rules can give another configuration at another time.
        if has_rules(cib) {
            return super::schedule_stored(cib, settings);
        }
        let watch = cib.tree_mut().watch();
        let (configuration, schedule, baseline) = Configuration::plan_first(cib, settings);
        let Settings { now, sanitized, limits, .. } = *settings;
        let (root, changes_left) = (RootContent::of(cib), schedule.run.cluster.resources.len());
        self.memory = Some(Memory { configuration, baseline, watch, now, root, sanitized, limits, is_judged, changes_left });
        schedule
    }

    /// A copy of the baseline for the present state of a CIB, and the components that have changed since the last plan.
    pub(super) fn baseline_for(&self, cib: &Cib, settings: &Settings) -> Option<(Baseline, ComponentSet)> {
        let memory = self.memory.as_ref().filter(|memory| memory.is_for(cib, settings) && memory.now <= settings.now)?;
        let (root, changes) = (cib.root(), cib.root().tree().changes_since(&memory.watch)?);
        if changes.iter().any(|change| is_configuration(cib.element(change.place()), root.element_id())) {
            return None;
        }
        let mut baseline = memory.baseline.clone()?;
        baseline.follow(cib, changes).map(|outdated| (baseline, outdated))
    }
}

impl Memory {
    fn is_for(&self, cib: &Cib, settings: &Settings) -> bool {
        (self.sanitized, self.limits) == (settings.sanitized, settings.limits) && self.root == RootContent::of(cib)
    }

    fn has_configuration_of(&self, cib: &Cib, settings: &Settings) -> bool {
        let root = cib.root();
        let Some(changes) = root.tree().changes_since(&self.watch).filter(|_| self.is_for(cib, settings)) else { return false };
        !changes.iter().any(|change| is_configuration(cib.element(change.place()), root.element_id()))
    }

    /// Follows the changes since the last plan.
    fn follow(&mut self, cib: &mut Cib, settings: &Settings) -> Outdated {
        let Some(changes) = cib.tree_mut().take_changes(&mut self.watch) else { return Outdated::Configuration };
        let root = cib.root().element_id();
        if !self.is_for(cib, settings) {
            return Outdated::Configuration;
        }
        let (of_configuration, of_state): (Vec<_>, Vec<_>) =
            changes.into_iter().partition(|change| is_configuration(cib.element(change.place()), root));
        self.changes_left = self.changes_left.saturating_sub(of_state.len());
        // If the clock goes back, failures that have expired count again.
        let goes_on = std::mem::replace(&mut self.now, settings.now) <= settings.now;
        let mut baseline = self.baseline.as_mut().filter(|_| goes_on);
        let concerned = baseline.as_mut().and_then(|baseline| baseline.follow(cib, &of_state));
        if of_configuration.is_empty() {
            return concerned.map_or(Outdated::State, Outdated::Components);
        }
        // Only the baseline follows, so the next plan for all resources has to begin anew.
        self.changes_left = 0;
        let Some((baseline, concerned)) = baseline.zip(concerned).filter(|_| !has_rules(cib)) else {
            return Outdated::Configuration;
        };
        let formed = baseline.reconfigure(cib, &of_configuration, &Configuration::read(cib, settings));
        formed.map_or(Outdated::Configuration, |formed| Outdated::Components(&formed | &concerned))
    }

    /// Plans for all resources, with the configuration that was read before.
    fn plan_state<'c>(&'c mut self, cib: &'c Cib, settings: &'c Settings) -> Schedule<'c> {
        let snapshot = Snapshot::read_state(cib, settings, &self.configuration);
        let mut schedule = Baseline::place(snapshot, &self.configuration).plan().select();
        self.baseline = Baseline::of(&mut schedule, &self.configuration);
        schedule
    }
}

/// Plans for some components, and for those that depend on them. Returns nothing if these are too many.
fn plan_components<'c>(
    baseline: &mut Baseline,
    mut components: ComponentSet,
    places: &'c [OnceLock<Excerpt>; TRIES],
    cib: &Cib,
    settings: &'c Settings,
) -> Option<Schedule<'c>> {
    for place in places {
        let excerpt = baseline.excerpt(cib, &components)?;
        let Excerpt { cib, surroundings } = place.get_or_init(|| excerpt);
        let mut schedule = surroundings.read(cib, settings).schedule();
        match baseline.adopt(surroundings, &mut schedule) {
            Ok(()) => return Some(schedule),
            Err(Missing::Components(more)) => components.extend(more),
            Err(Missing::All) => break,
        }
    }
    None
}

/// What the options and the nodes depend on directly in the root element.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct RootContent {
    attributes: [Option<String>; 4],
    sections: Vec<ElementId>,
    zone: Option<TimeZone>,
}

impl RootContent {
    pub fn of(cib: &Cib) -> Self {
        let sections = cib.root().children().filter(|section| section.name() != "status");
        Self {
            attributes: ["crm_feature_set", "no-quorum-panic", "have-quorum", "dc-uuid"]
                .map(|name| cib.root().attr(name).map(str::to_owned)),
            zone: cib.time_zone(),
            sections: sections.map(ElementRef::element_id).collect(),
        }
    }
}

/// Whether an element is in the document, but not in its status section.
fn is_configuration(element: ElementRef<'_>, root: ElementId) -> bool {
    let mut section = element;
    while let Some(parent) = section.parent() {
        if parent.element_id() == root {
            return section.name() != "status";
        }
        section = parent;
    }
    false
}
