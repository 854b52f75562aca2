//! Refuses a change that the option `admission` doesn't admit, or that has a setting which some nodes would ignore (NODE-95).

use pengine::Cib;
use pengine::audit::{ADMISSION, Admission};
use pengine::careful::{CORDON, MIN_AVAILABLE, PREEMPTION, SPREAD_MAX, SPREAD_OVER};
use pengine::cib::{ElementRef, write_xml};

use super::{PendingChange, Stage};
use crate::core::context::Context;
use crate::core::{Checks, Draft};
use crate::rejection::Rejection;

/// The settings that only the placer reads, each with the section that it is in.
const SETTINGS: [(&str, &str); 6] = [
    (SPREAD_OVER, "resources"),
    (SPREAD_MAX, "resources"),
    (MIN_AVAILABLE, "resources"),
    (CORDON, "nodes"),
    (PREEMPTION, "crm_config"),
    (ADMISSION, "crm_config"),
];

pub(super) fn check_admission(context: &Context, pending: &PendingChange, draft: &Draft) -> Result<(), Rejection> {
    if pending.terms.checks == Checks::Nothing || !pending.change.is_by_person() || !matches!(pending.stage, Stage::Requested) {
        return Ok(());
    }
    let (present, changed) = (context.document.before(draft), &draft.cib);
    check_all_nodes_know(context, present, changed)?;
    let Some(admission) = context.document.named_option(&[ADMISSION]).and_then(Admission::parse) else { return Ok(()) };
    // A standby or a maintenance gives up redundancy on purpose, and a roll must be able to do that.
    let differs = |section| present.section(section).map(write_xml) != changed.section(section).map(write_xml);
    if !["resources", "constraints", "rsc_defaults"].into_iter().any(differs) {
        return Ok(());
    }
    admission
        .check(context.document.cib(), &context.document.after(draft), &context.engine_settings())
        .map_err(Rejection::NotAdmitted)
}

/// Any node may become the coordinator, and one of 0.1.3 would stop all replicas at once.
fn check_all_nodes_know(context: &Context, present: &Cib, changed: &Cib) -> Result<(), Rejection> {
    let mut older =
        context.members.details().iter().filter(|(node, details)| !details.has_placer && context.members.online().has(node));
    let Some((node, _)) = older.next() else { return Ok(()) };
    let count = |cib: &Cib, name: &str, section: &str| {
        let sections = [section, "rsc_defaults"].into_iter().filter_map(|section| cib.section(section));
        sections.flat_map(ElementRef::descendants).filter(|pair| pair.attr("name") == Some(name)).count()
    };
    let new = SETTINGS.into_iter().find(|(name, section)| count(changed, name, section) > count(present, name, section));
    new.map_or(Ok(()), |(setting, _)| Err(Rejection::UnknownToNode { setting: setting.to_owned(), node: node.clone() }))
}
