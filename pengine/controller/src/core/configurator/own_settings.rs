//! What the coordinator itself writes into the configuration, beside the nodes.

use pengine::Cib;
use pengine::cib::{ConfiguredResource, ElementRef, Options, is_true};
use pengine::fencing::watchdog_timeout_ms;
use pengine::record::configured_remotes;

use crate::core::calls::agents::permanent_attribute;
use crate::core::change::{Editor, set_option, set_permanent_attribute};
use crate::core::context::Context;
use crate::core::option::OptionValues;
use crate::core::{ClusterOption, Document, StartState};
use crate::rejection::Rejection;
use crate::verdict::maintenance_after_damage;

/// The version of Pacemaker whose decisions the daemon takes, and its own. Agents compare the first numbers.
const DC_VERSION: &str = concat!("3.0.2-pengined-", env!("CARGO_PKG_VERSION"));

impl StartState {
    /// Whether a configuration has a node in this state.
    pub fn holds(self, document: &Document, node: &str) -> bool {
        permanent_attribute(document.cib(), node, "standby").is_some_and(is_true) == (self == Self::Standby)
    }

    /// Puts a node into this state.
    pub(super) fn write(self, context: &Context, cib: &mut Cib, node: &str) -> Result<(), Rejection> {
        if self.holds(&context.document, node) {
            return Ok(());
        }
        set_permanent_attribute(&mut Editor::new(cib), node, "standby", (self == Self::Standby).then_some("on"))
    }
}

/// Whether a standalone machine with this configuration has nothing to fence with, and no remote node that could be lost (STON-49).
#[must_use]
pub fn has_no_use_for_fencing(cib: &Cib) -> bool {
    let mut resources = cib.resources().into_iter().flat_map(ElementRef::descendants);
    !resources.any(|at| ConfiguredResource::of(at).is_fence_device())
        && watchdog_timeout_ms(cib, 0).is_none()
        && configured_remotes(cib.root()).iter().all(|remote| remote.is_guest)
}

/// Lets a standalone machine go without fencing. The option itself would switch off the fencing of a cluster that the machine joins
/// later, whereas each cluster replaces this mark.
fn write_standalone_mark(context: &Context, cib: &mut Cib) {
    let (name, value) = Options::STANDALONE;
    let present = OptionValues::read(cib, context.now.epoch_s);
    let (is_marked, is_useless) = (present.named(name) == Some(value), has_no_use_for_fencing(cib));
    if is_marked && !is_useless {
        set_option(&mut Editor::new(cib), name, None, None);
    } else if !is_marked && is_useless && present.get(ClusterOption::FencingEnabled).is_none() {
        set_option(&mut Editor::new(cib), name, Some(value), None);
    }
}

/// Sets the options that describe the cluster (NODE-39, STON-10).
pub(super) fn write_own_options(context: &Context, cib: &mut Cib) {
    if !context.settings.has_cluster {
        return write_standalone_mark(context, cib);
    }
    let Some(corosync) = context.members.corosync() else { return };
    let present = OptionValues::read(cib, context.now.epoch_s);
    let name = corosync.cluster_name.as_deref().filter(|_| present.named("cluster-name").is_none());
    let watchdog = if context.members.has_watchdog() { Some("true") } else { present.named("have-watchdog").map(|_| "false") };
    let options = [
        ("dc-version", Some(DC_VERSION)),
        ("cluster-infrastructure", Some("corosync")),
        ("cluster-name", name),
        ("have-watchdog", watchdog),
    ];
    for (option, value) in options.into_iter().filter(|&(option, value)| value.is_some() && present.named(option) != value) {
        set_option(&mut Editor::new(cib), option, value, None);
    }
}

/// Removes the maintenance that followed a damaged configuration once it is off. Otherwise a later one would inherit its reason.
pub(super) fn forget_damage(cib: &mut Cib) {
    let ended = maintenance_after_damage(cib).filter(|pair| !pair.attr("value").is_some_and(is_true));
    if let Some(pair) = ended.map(ElementRef::element_id) {
        cib.tree_mut().remove(pair);
    }
}

/// Puts the nodes that have just joined into the state that they ask for (NODE-38).
pub(super) fn write_start_states(context: &Context, cib: &mut Cib) {
    for (node, state) in context.members.details().iter().filter_map(|(node, details)| Some((node, details.start_state?))) {
        // This fails only for a node that isn't configured, and online nodes were just added.
        let _ = state.write(context, cib, node);
    }
}
