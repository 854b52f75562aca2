//! Checks from time to time whether this node could run the resources that may fail over to it, and records the gaps.
//!
//! Some agents reject settings with which they start well. So a node tells the others of a rejection in a private attribute, they call
//! `validate-all` too, and the rejection is a gap only if one of them passes.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use pengine::readiness::{CANNOT_RUN, Check, Finding, Gap, checks_for};
use pengine::{Cib, Settings};
use pengine_control::Version;
use pengine_controller::core::Now;
use pengine_controller::core::change::records::VALIDATION;
use pengine_node::Node;
use pengine_node::term::Term;
use tokio::task::spawn_blocking;
use tokio::time::{Instant, sleep};

use super::OwnAttributes;
use super::series::{IDLE_FACTOR, Series};
use crate::executor::Examiner;
use crate::inspection::Inspections;

/// The pause between two rounds, and the time after which a round records what it has found so far.
const TICK: Duration = Duration::from_secs(3);
/// The shortest intervals of looks, of validations, and of validations that have found a gap.
const LOOK_INTERVAL: Duration = Duration::from_secs(9);
const VALIDATION_INTERVAL: Duration = Duration::from_secs(60);
const REPAIR_INTERVAL: Duration = Duration::from_secs(15);
/// After this time the CIB is read again even if it is the same, because its rules may depend on the time.
const READING_AGE: Duration = Duration::from_secs(300);

/// The beginnings of the values in the private attributes. The stamp of the check follows.
const REJECTED: &str = "rejected:";
const PASSED: &str = "passed:";

pub(super) struct Checker {
    own: OwnAttributes,
    inspections: Inspections,
    examiner: Examiner,
    entries: BTreeMap<String, Entry>,
    reading: Option<Reading>,
}

/// The state of the CIB that the entries come from.
struct Reading {
    of: (Term, Version),
    ended: Instant,
    cost: Duration,
}

struct Entry {
    check: Check,
    look: Series,
    validation: Series,
}

/// What this node's copy of the cluster says.
struct View {
    of: (Term, Version),
    now: i64,
    /// A copy, if the entries have to be made anew.
    cib: Option<Cib>,
    /// This node's attributes with gaps, and its private ones.
    gaps: BTreeMap<String, String>,
    told: BTreeMap<String, String>,
    /// The names and values of the other nodes' private attributes.
    heard: BTreeSet<(String, String)>,
}

impl View {
    /// None while the nodes are agreeing on a term. `wants_cib` says for the state of the CIB whether to copy it.
    fn of(node: &Node, name: &str, now: Now, wants_cib: impl FnOnce((Term, Version)) -> bool) -> Option<Self> {
        let replica = node.clustered()?.replica();
        let of = (node.term()?, replica.version());
        let mut gaps = replica.document().attributes(name);
        gaps.retain(|attribute, _| attribute.starts_with(CANNOT_RUN));
        let (mut told, mut heard) = (BTreeMap::new(), BTreeSet::new());
        for (attribute, node, value) in replica.shared().private_attributes(VALIDATION) {
            let pair = Some((attribute.to_owned(), value.to_owned()));
            if node == name { told.extend(pair) } else { heard.extend(pair) }
        }
        Some(Self { of, now: now.epoch_s, cib: wants_cib(of).then(|| replica.document().cib().clone()), gaps, told, heard })
    }

    fn has_heard(&self, result: &str, check: &Check) -> bool {
        !self.heard.is_empty() && self.heard.contains(&private_attribute(result, check))
    }
}

fn private_attribute(result: &str, check: &Check) -> (String, String) {
    (format!("{VALIDATION}{}", check.resource), format!("{result}{}", check.stamp()))
}

impl Checker {
    pub(super) fn new(own: OwnAttributes, inspections: Inspections, examiner: Examiner) -> Self {
        Self { own, inspections, examiner, entries: BTreeMap::new(), reading: None }
    }

    /// Runs until the daemon ends.
    pub(super) async fn run(mut self) {
        loop {
            sleep(TICK).await;
            if self.examiner.is_busy() {
                continue;
            }
            let (name, wants_cib) = (self.own.node.clone(), self.wants_cib());
            let Some(view) = self.inspections.read_node(move |node, now| View::of(node, &name, now, wants_cib)).await else {
                return;
            };
            let Some(mut view) = view else { continue };
            if let Some(cib) = view.cib.take() {
                self.read(cib, &view).await;
            }
            // Without a reading, the attributes of an earlier daemon would be taken for outdated.
            if self.reading.is_some() {
                self.check(&view).await;
                self.record(&view).await;
            }
        }
    }

    fn wants_cib(&self) -> impl FnOnce((Term, Version)) -> bool + use<> {
        let last = self.reading.as_ref().map(|reading| (reading.of, reading.ended.elapsed(), reading.cost));
        move |present| last.is_none_or(|(of, age, cost)| age >= cost * IDLE_FACTOR && (of != present || age >= READING_AGE))
    }

    /// Makes the entries anew. Those that are the same keep their findings.
    async fn read(&mut self, cib: Cib, view: &View) {
        let (node, settings) = (self.own.node.clone(), Settings { now: view.now, ..Settings::default() });
        let reading = spawn_blocking(move || {
            let began = Instant::now();
            (checks_for(&cib, &settings, &node), began.elapsed())
        });
        let (checks, cost) = match reading.await {
            Ok(read) => read,
            Err(error) => return tracing::error!("this node can't find out what may fail over to it: {error}"),
        };
        let mut old = std::mem::take(&mut self.entries);
        for check in checks {
            let same = old.remove(&check.resource).filter(|entry| entry.check == check);
            let entry = same.unwrap_or_else(|| Entry { check, look: Series::new(), validation: Series::new() });
            self.entries.insert(entry.check.resource.clone(), entry);
        }
        self.reading = Some(Reading { of: view.of, ended: Instant::now(), cost });
    }

    /// The intervals of the series without and with a gap, given their shortest ones.
    fn intervals(&self, series: fn(&Entry) -> &Series, shortest: [Duration; 2]) -> [Duration; 2] {
        let mut costs = [Duration::ZERO; 2];
        for series in self.entries.values().map(series) {
            costs[usize::from(series.has_gap())] += series.cost;
        }
        [0, 1].map(|kind| shortest[kind].max(costs[kind] * IDLE_FACTOR))
    }

    /// Makes the checks that are due, one at a time. The looks come first, because they are quick and find the most.
    async fn check(&mut self, view: &View) {
        let (round, examiner) = (Instant::now(), &self.examiner);
        for resource in examiner.take_probed() {
            if let Some(Entry { look, validation, .. }) = self.entries.get_mut(&resource) {
                look.repeat_soon();
                validation.repeat_soon();
            }
        }
        let may_go_on = || !examiner.is_busy() && round.elapsed() < TICK;
        let of_looks = self.intervals(|entry| &entry.look, [LOOK_INTERVAL, TICK]);
        let of_validations = self.intervals(|entry| &entry.validation, [VALIDATION_INTERVAL, REPAIR_INTERVAL]);
        for Entry { check, look, .. } in self.entries.values_mut() {
            if check.is_spare && look.is_due(of_looks[usize::from(look.has_gap())]) && may_go_on() {
                let began = Instant::now();
                look.note(began, examiner.look(check).await);
            }
        }
        for Entry { check, look, validation } in self.entries.values_mut() {
            let is_wanted = if check.is_spare {
                look.finding == Some(Finding::Passed)
            } else {
                check.is_in_use && view.has_heard(REJECTED, check)
            };
            let interval = of_validations[usize::from(gap_in(validation, check, view).is_some())];
            if check.is_validated() && is_wanted && validation.is_due(interval) && may_go_on() {
                let began = Instant::now();
                let finding = examiner.validate(check).await;
                // One that has made way for an operation is repeated afterwards.
                if finding.is_some() || !examiner.is_busy() {
                    validation.note(began, finding);
                }
            }
        }
    }

    async fn record(&self, view: &View) {
        let (mut gaps, mut told) = (BTreeMap::new(), BTreeMap::new());
        for Entry { check, look, validation } in self.entries.values() {
            match validation.finding {
                Some(Finding::Doubted(_)) if check.is_spare => told.extend([private_attribute(REJECTED, check)]),
                Some(Finding::Passed) if view.has_heard(REJECTED, check) => told.extend([private_attribute(PASSED, check)]),
                // What an earlier daemon has told stands, so that the other nodes don't withdraw their answers.
                None if check.is_validated() => {
                    let stands = |(name, value): &(String, String)| view.told.get(name) == Some(value);
                    told.extend([REJECTED, PASSED].map(|result| private_attribute(result, check)).into_iter().filter(stands));
                }
                _ => {}
            }
            let is_open = look.finding.is_none() || check.is_validated() && validation.finding.is_none();
            let value = match gap_in(look, check, view).or_else(|| gap_in(validation, check, view)) {
                _ if !check.is_spare => None,
                Some(gap) => Some(check.record(gap)),
                // What an earlier daemon has found stands until this one knows better.
                None if is_open => view.gaps.get(&check.attribute()).cloned(),
                None => None,
            };
            gaps.extend(value.map(|value| (check.attribute(), value)));
        }
        self.own.replace(&view.told, &told, true).await;
        self.own.replace(&view.gaps, &gaps, false).await;
    }
}

fn gap_in<'s>(series: &'s Series, check: &Check, view: &View) -> Option<&'s Gap> {
    // A rejection stands when the node that has passed is gone. That is just when it matters.
    let is_confirmed = |gap: &Gap| {
        view.has_heard(PASSED, check)
            || view.gaps.get(&check.attribute()).is_some_and(|record| check.is_record_of(record, gap.kind))
    };
    match series.finding.as_ref()? {
        Finding::Failed(gap) => Some(gap),
        Finding::Doubted(gap) if is_confirmed(gap) => Some(gap),
        _ => None,
    }
}
