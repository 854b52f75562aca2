//! Gives a changed `failure-threshold`, `monitor-on-exit` or health check to monitors that repeat. The scheduler doesn't renew a monitor for
//! a meta-attribute.

use std::collections::BTreeSet;

use pengine::Cib;
use pengine::cib::{ElementRef, HealthCheck};

use crate::core::agent::MONITOR_ON_EXIT;
use crate::core::context::Context;
use crate::core::document::base_name;
use crate::core::operation::FAILURE_THRESHOLD;
use crate::core::{RecurringKey, StateChange};

/// These settings of a configuration: the primitive, the id of the operation or set, and the value. Defaults and templates have no
/// primitive.
type MonitorSettings = BTreeSet<[Option<String>; 3]>;

fn monitor_settings(cib: &Cib) -> MonitorSettings {
    let elements =
        ["resources", "op_defaults"].into_iter().filter_map(|name| cib.section(name)).flat_map(ElementRef::descendants);
    let setting = |pair: ElementRef<'_>| {
        let primitive = std::iter::successors(pair.parent(), |above| above.parent()).find(|above| above.name() == "primitive");
        [primitive.and_then(ElementRef::id), pair.id(), pair.attr("value")].map(|text| text.map(str::to_owned))
    };
    let is_setting = |name: &str| matches!(name, FAILURE_THRESHOLD | MONITOR_ON_EXIT) || HealthCheck::of_setting(name).is_some();
    elements.filter(|pair| pair.attr("name").is_some_and(is_setting)).map(setting).collect()
}

/// The primitives whose settings differ between two configurations. None stands for all.
pub(super) fn changed_monitors(before: &Cib, after: &Cib) -> BTreeSet<Option<String>> {
    (&monitor_settings(before) ^ &monitor_settings(after)).into_iter().map(|[primitive, ..]| primitive).collect()
}

/// Cancels the monitors of these primitives. The next plan starts them again.
pub(super) fn renew_monitors(context: &mut Context, changed: &BTreeSet<Option<String>>) {
    let changed = BTreeSet::from_iter(changed.iter().map(Option::as_deref));
    if changed.is_empty() {
        return;
    }
    let histories = context.document.histories().filter_map(|(node, history)| Some((node, history, history.id()?)));
    let meant = histories.filter(|(node, _, name)| {
        context.is_online(node) && (changed.contains(&None) || changed.contains(&Some(base_name(name))))
    });
    let monitors =
        meant.flat_map(|(node, history, name)| RecurringKey::all_in(history, name).map(move |key| (node.to_owned(), key)));
    for (node, key) in monitors.collect::<Vec<_>>() {
        context.change_state(StateChange::RecurringCancelled { node, key });
    }
}
