//! What the status, the metrics, the library and `explain` must say about a cluster at rest.

use std::collections::BTreeSet;

use super::client::{self, Claim, Complaint, Shown};
use super::layout::{Layout, NODES, Primitive};
use super::site::Site;
use super::truth::{Facts, Truth};
use super::violation::{Kind, Record};

pub fn check_problems(layout: &Layout, truth: &Truth, problems: &[Complaint], record: &mut Record) {
    for primitive @ Primitive { id, .. } in &layout.primitives {
        let facts = &truth[id];
        if problems.iter().all(|problem| problem.subject != *id) {
            if !facts.lost_on.is_empty() {
                record.violation(Kind::LostNotNamed, id);
            } else if facts.is_down() {
                record.violation(if problems.is_empty() { Kind::FalseAllClear } else { Kind::DownNotNamed }, id);
            }
        }
        let is_first = problems.first().is_some_and(|first| primitive.family().any(|id| id == first.subject));
        if facts.primaries.len() > 1 && !is_first {
            record.violation(Kind::TwoPrimariesNotFirst, id);
        }
    }
    for problem in problems {
        let named = layout.below(&problem.subject);
        if !named.is_empty() && named.iter().all(|primitive| is_false(problem.claim, primitive, &truth[&primitive.id])) {
            record.violation(Kind::HealthyNamed, &problem.text);
        }
    }
}

fn is_false(claim: Claim, primitive: &Primitive, facts: &Facts) -> bool {
    match claim {
        Claim::NoReplica => facts.is_healthy && facts.nodes != facts.primaries,
        _ if facts.is_healthy => true,
        Claim::Stopped => !primitive.is_cloned && !facts.nodes.is_empty() && !facts.has_failed,
        Claim::Failed => !facts.has_failed && !facts.is_down() && facts.lost_on.is_empty(),
        Claim::Other => false,
    }
}

pub fn check_roles(site: &mut Site, truth: &Truth, problems: &[Complaint], record: &mut Record) {
    let roles = client::roles(&mut site.world);
    for (id, facts) in truth {
        for node in NODES {
            let place = (id.clone(), node.to_owned());
            let shown = roles.get(&place).copied().unwrap_or(Shown::Stopped);
            let (real, kind) = match () {
                () if facts.lost_on.contains(node) => (Shown::Unknown, Kind::LostNotUnknown),
                () if facts.primaries.contains(node) => (Shown::Promoted, Kind::WrongRole),
                () if facts.nodes.contains(node) => (Shown::Running, Kind::WrongRole),
                () if site.lost.contains(node) => (Shown::Stopped, Kind::LostNotUnknown),
                () => (Shown::Stopped, Kind::WrongRole),
            };
            let is_fair = match shown {
                // With two primaries, the monitor of either one may expect the other role.
                Shown::Failed => site.failures.contains(&place) || facts.primaries.len() > 1,
                Shown::Unknown => site.lost.contains(node) || site.unfenced.contains(node),
                Shown::Stopped if site.unfenced.contains(node) && problems.iter().any(|problem| problem.doubts(id, node)) => true,
                _ => shown == real,
            };
            if !is_fair {
                record.violation(kind, format_args!("{id} on {node} is shown as {shown:?}, and is {real:?}"));
            }
        }
    }
}

pub fn check_metrics(site: &mut Site, problems: &[Complaint], record: &mut Record) {
    let count = client::problems_in_metrics(&mut site.world);
    if count != problems.len() {
        record.violation(Kind::MetricsDiffer, format_args!("{count} problems"));
    }
}

pub fn check_library(site: &Site, truth: &Truth, problems: &[Complaint], record: &mut Record) {
    let library = client::library(&site.world);
    if !library.subjects.iter().eq(problems.iter().map(|problem| &problem.subject)) {
        record.violation(Kind::LibraryDiffers, format_args!("it names {:?}", library.subjects));
    }
    for (id, facts) in truth.iter().filter(|(_, facts)| !facts.has_failed) {
        let mut differences = library.running[id].symmetric_difference(&facts.nodes);
        if differences.any(|node| !site.unfenced.contains(node)) {
            record.violation(Kind::LibraryDiffers, format_args!("{id} runs on {:?}", library.running[id]));
        }
    }
}

/// `resource` is a clone, or a primitive outside of clones.
pub fn check_explanation(site: &Site, resource: &str, parts: &[&Facts], record: &mut Record) {
    let explained = client::explain(&site.world, resource);
    let nodes: BTreeSet<String> = parts.iter().flat_map(|facts| facts.nodes.clone()).collect();
    let is_down = parts.iter().all(|facts| facts.is_down());
    let mistake = if &explained.active_on - &site.lost != nodes && parts.iter().all(|facts| !facts.has_failed) {
        "has the wrong nodes"
    } else if is_down && explained.promises_start && !site.awaits_fencing() {
        "promises a start that doesn't come"
    } else if is_down && !explained.has_cause && !site.awaits_fencing() {
        "gives no cause"
    } else {
        return;
    };
    record.violation(Kind::ExplainDiffers, format_args!("the explanation of {resource} {mistake}"));
}
