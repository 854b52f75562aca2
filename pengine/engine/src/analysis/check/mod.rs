//! Checks a configuration for problems and likely mistakes. Each finding has its place in the text.
//!
//! The checks look at the text as it is written, even if it has an old schema. The checks of constraints use the scheduler's own
//! parser. The result doesn't depend on the state of the cluster.

mod agent_needs;
mod attributes;
mod bystanders;
mod change;
mod clones;
mod code;
mod collector;
mod colocations;
mod constraint_view;
mod device_parameters;
mod diagnostics;
mod fence_delays;
mod fencing;
mod finding;
mod health_checks;
mod ids;
#[cfg(feature = "configure")]
mod language;
mod location_texts;
mod locations;
mod meta;
mod monitors;
mod operations;
mod options;
mod orders;
mod partners;
mod primary_address;
mod promotions;
mod references;
mod rule_names;
mod schema;
mod start_order;
mod storage;
mod structure;
mod times;
mod utilization;
mod vocabulary;

use std::borrow::Cow;

pub(crate) use bystanders::Bystanders;
pub use bystanders::{changed_parts, is_checked_alone};
pub use change::{check_change, ticket_typo};
pub use code::Code;
use collector::FindingCollector;
use constraint_view::ConstraintView;
pub use finding::{Finding, Findings, Place};
#[cfg(feature = "configure")]
pub use language::check_language;
pub use meta::{is_meta_attribute, name_problem, node_attribute_doubt, node_attribute_problem};
pub use monitors::unmonitored;
use roxmltree::Document;
use rustc_hash::FxHashMap;
pub use vocabulary::is_option;
pub(crate) use vocabulary::{Home, home_of};

use crate::analysis::careful::is_of_pengined;
use crate::analysis::fencing::FenceSetup;
use crate::cib::{Cib, CibError, ElementRef, FEATURE_SET, parse_document};
use crate::model::Settings;
use crate::read::constraints;
use crate::schedule::Snapshot;

/// Checks the text of a CIB. `now` is the time for its rules, in seconds since the epoch.
///
/// ```
/// # use pengine_engine as pengine;
/// # fn review(text: &str) -> Result<(), pengine::CibError> {
/// for finding in pengine::check::check(text, 1_700_000_000)?.findings {
///     println!("{}: {}", finding.code.name(), finding.message);
/// }
/// # Ok(())
/// # }
/// ```
///
/// # Errors
///
/// Those of [`Cib::parse`].
pub fn check(text: &str, now: i64) -> Result<Findings, CibError> {
    check_parsed(text, &Cib::parse(text)?, now)
}

/// Like [`check`], for a caller that has parsed the same text already.
///
/// # Errors
///
/// If the text is not XML.
pub fn check_parsed(text: &str, cib: &Cib, now: i64) -> Result<Findings, CibError> {
    let text = without_status(text, cib);
    let document = parse_document(&text)?;
    let excesses = cib.excesses(&Settings { now, ..Settings::default() });
    if excesses.is_empty() {
        return Ok(collect(&document, cib, now).finish());
    }
    let mut collector = FindingCollector::new(&document);
    for excess in excesses {
        let element = excess.element.as_deref().map_or_else(|| collector.named("resources").next(), |id| collector.element(id));
        collector.note(Code::PastLimit, element.unwrap_or_else(|| collector.root()), "id", excess.to_string());
    }
    Ok(collector.finish())
}

/// Like [`check`], but goes on if the text is past a limit. A change of such a configuration needs all findings, or its old errors
/// would count as new ones once it is repaired.
pub(crate) fn check_stored(text: &str, now: i64) -> Result<Findings, CibError> {
    let cib = Cib::parse(text)?;
    let text = without_status(text, &cib);
    let document = parse_document(&text)?;
    Ok(collect(&document, &cib, now).finish())
}

/// Whether a configuration has resources, but neither nodes nor the fence device that it needs. Guides print such parts.
#[must_use]
pub fn is_part_without_fencing(cib: &Cib, now: i64) -> bool {
    cib.section("nodes").is_none_or(|nodes| nodes.children().next().is_none())
        && Snapshot::read(cib, &Settings { now, ..Settings::default() }).misses_fence_device()
}

/// The messages about users of storage that lack their constraints. No simulated agent fails for that, so an audit has to ask.
pub(crate) fn untied_storage(cib: &Cib, cluster: &crate::model::Cluster, now: i64) -> Vec<String> {
    let Some(text) = storage::has_providers(cluster).then(|| cib.to_xml()) else { return Vec::new() };
    let Ok(document) = parse_document(&text) else { return Vec::new() };
    let (mut collector, settings) = (FindingCollector::new(&document), Settings { now, ..Settings::default() });
    let mut run = Snapshot::read(cib, &settings).run;
    constraints::read(&mut run);
    let view = ConstraintView::of(&mut run, &collector);
    storage::check(&mut collector, &view);
    collector.finish().findings.into_iter().map(|finding| finding.message).collect()
}

/// Runs all checks that need only the configuration.
fn collect<'d>(document: &'d Document<'d>, cib: &Cib, now: i64) -> FindingCollector<'d> {
    crate::base::passes::count(|passes| passes.checked_bytes += document.input_text().len());
    let mut collector = FindingCollector::new(document);
    if structure::refuses_depth(&mut collector) {
        return collector;
    }
    if cib.is_too_new() {
        check_newer(&mut collector);
        return collector;
    }
    structure::check(&mut collector);
    attributes::check(&mut collector);
    ids::check(&mut collector);
    options::check(&mut collector, is_of_pengined(cib));
    meta::check(&mut collector);
    meta::check_names(&mut collector);
    meta::check_quotes(&mut collector);
    operations::check(&mut collector);
    health_checks::check(&mut collector);
    times::check(&mut collector);
    location_texts::check(&mut collector);

    let settings = Settings { now, ..Settings::default() };
    let mut run = Snapshot::read(cib, &settings).run;
    constraints::read(&mut run);
    let diagnostics = std::mem::take(&mut run.diagnostics);
    references::check(&mut collector);
    diagnostics::check(&mut collector, &run.cluster, &diagnostics);
    device_parameters::check(&mut collector, cib, &run.cluster);
    agent_needs::check(&mut collector, &run.cluster);
    utilization::check(&mut collector, &run.cluster);
    let view = ConstraintView::of(&mut run, &collector);
    locations::check(&mut collector, &view);
    colocations::check(&mut collector, &view);
    partners::check(&mut collector, &view);
    orders::check(&mut collector, &view);
    promotions::check(&mut collector, &view);
    storage::check(&mut collector, &view);
    start_order::check(&mut collector, cib, &view);
    primary_address::check(&mut collector, &view);
    clones::check(&mut collector, &view);
    clones::check_names(&mut collector);
    // This comes last, because it changes the scores of the resources.
    let setup = FenceSetup::of(&mut run);
    fencing::check(&mut collector, &run.cluster, &setup);
    fencing::check_watchdog(&mut collector, cib, &run.cluster);
    fence_delays::check(&mut collector, cib, &run.cluster, &setup);
    schema::check(&mut collector);
    collector
}

/// Leaves out the status section if it comes last, as usual. It is by far the largest part, and nothing in it has findings. All other places
/// in the text stay the same.
fn without_status<'t>(text: &'t str, cib: &Cib) -> Cow<'t, str> {
    let begin = |element: ElementRef<'_>| element.position();
    let status = cib.root().children().filter(|child| begin(*child).is_some()).max_by_key(|child| begin(*child));
    let before = status.filter(|last| last.name() == "status").and_then(|status| text.get(..begin(status)?));
    before.map_or(Cow::Borrowed(text), |before| Cow::Owned(format!("{before}</cib>")))
}

/// Finds only what Pacemaker's schema refuses: elements, attributes, values and ids.
///
/// # Errors
///
/// If the text is not XML.
pub fn check_structure(text: &str) -> Result<Findings, CibError> {
    let document = parse_document(text)?;
    let mut collector = FindingCollector::new(&document);
    if structure::refuses_depth(&mut collector) {
        return Ok(collector.finish());
    }
    structure::check(&mut collector);
    if collector.follows_modern_schema() {
        attributes::check(&mut collector);
        ids::check(&mut collector);
        schema::check(&mut collector);
    }
    Ok(collector.finish())
}

/// The findings that a changed text has, and the text before the change has not. A text that is no CIB has none.
/// [`Cib::check_limits_since`] judges the limits.
#[must_use]
pub fn new_findings(before: &str, after: &str, now: i64) -> Vec<Finding> {
    only_in_second(before, after, |text| check_stored(text, now))
}

/// The same for what [`check_structure`] finds.
#[must_use]
pub fn new_structure_findings(before: &str, after: &str) -> Vec<Finding> {
    only_in_second(before, after, check_structure)
}

fn only_in_second(before: &str, after: &str, check: impl Fn(&str) -> Result<Findings, CibError>) -> Vec<Finding> {
    let findings = |text: &str| check(text).map(|found| found.findings).unwrap_or_default();
    let mut found = findings(after);
    if found.is_empty() {
        return found;
    }
    let mut known = KnownFindings::of(findings(before));
    found.retain(|finding| !known.take(finding));
    found
}

/// The findings of the text before a change, without their places.
struct KnownFindings(FxHashMap<(Code, Option<String>, String), usize>);

impl KnownFindings {
    fn of(findings: Vec<Finding>) -> Self {
        let mut counts = FxHashMap::default();
        for finding in findings {
            *counts.entry((finding.code, finding.id, finding.message)).or_default() += 1;
        }
        Self(counts)
    }

    /// Whether a finding of the changed text is a known one. Each of those explains only one.
    fn take(&mut self, finding: &Finding) -> bool {
        match self.0.get_mut(&(finding.code, finding.id.clone(), finding.message.clone())) {
            Some(count @ 1..) => {
                *count -= 1;
                true
            }
            _ => false,
        }
    }
}

/// Checks a document that is newer than this program. Its names and values may be right in the newer version.
fn check_newer(collector: &mut FindingCollector<'_>) {
    let root = collector.root();
    let version = root.attribute("crm_feature_set").unwrap_or_default();
    let message = format!(
        "the feature set {version} is newer than {FEATURE_SET}, the latest that pengine supports, so pengine \
         schedules no actions"
    );
    collector.note(Code::NewerFeatureSet, root, "crm_feature_set", message);
    ids::check(collector);
    references::check(collector);
}
