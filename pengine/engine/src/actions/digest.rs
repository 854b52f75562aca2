//! Parameter digests. They show whether a running resource was started with the current parameters (HIST section 15).

use std::cmp::Ordering;

use crate::actions::operation_settings;
use crate::base::number_text::digits;
use crate::cib::{
    FEATURE_SET, IdScope, NameValues, NextChange, RuleInput, compare_versions, parse_integer, read_sets, write_attribute,
};
use crate::model::{ActionKey, NodeId, OpElement, OperationId, ResourceId, SchedulerState, op_element, parameters};

/// Stands for a digest that access control lists keep from a user. That user may not see all parameters, so they count as unchanged.
pub const WITHHELD: &str = "withheld";

/// The timeout of an operation. It is part of a recurring operation's digest.
pub const TIMEOUT: &str = "CRM_meta_timeout";
/// The parameters that are private if no history names others.
pub const USUALLY_PRIVATE: &str = "passwd password user";
/// The placeholder for the address of a bundle's node without IP address: that is the address of the container's host.
const LATE_ADDRESS: &str = "#uname";

/// Returns the digest of a set of parameters (HIST-83).
#[must_use]
pub fn digest_of(parameters: &NameValues) -> String {
    let mut sorted: Vec<_> = parameters.iter().collect();
    sorted.sort_unstable();
    let mut text = String::with_capacity(256);
    text.push_str(" <parameters");
    for (name, value) in sorted {
        let _ = write_attribute(&mut text, name, value);
    }
    text.push_str("/>\n");
    digest_of_text(&text)
}

pub(crate) fn digest_of_text(text: &str) -> String {
    hexadecimal(md5::compute(text))
}

fn hexadecimal(md5::Digest(bytes): md5::Digest) -> String {
    const DIGITS: &[u8; 16] = b"0123456789abcdef";
    let mut text = [0; 32];
    for (pair, byte) in text.as_chunks_mut::<2>().0.iter_mut().zip(bytes) {
        pair.copy_from_slice(&[DIGITS[usize::from(byte >> 4)], DIGITS[usize::from(byte & 15)]]);
    }
    std::str::from_utf8(&text).unwrap_or_default().to_owned()
}

/// Returns the digest of an operation's parameters, as it is recorded in the history (SIM-94).
#[must_use]
pub fn parameter_digest<'p>(parameters: impl IntoIterator<Item = (&'p str, &'p str)>, interval_ms: u32) -> String {
    let counted = parameters.into_iter().filter(|&(name, _)| is_counted(name) || name == TIMEOUT);
    let mut parameters: NameValues = counted.collect();
    filter_parameters(&mut parameters, interval_ms);
    digest_of(&parameters)
}

fn is_counted(name: &str) -> bool {
    const NOT_COUNTED: [&str; 6] = ["id", "crm_feature_set", "op-digest", "on_node", "on_node_uuid", "pcmk_external_ip"];
    !name.starts_with("CRM_meta_") && !NOT_COUNTED.contains(&name)
}

/// Removes everything that isn't part of an operation's digest. The timeout stays for recurring operations only (HIST-84).
pub fn filter_parameters(parameters: &mut NameValues, interval_ms: u32) {
    let timeout = parameters.get(TIMEOUT).and_then(parse_integer).filter(|&timeout| timeout > 0);
    parameters.retain(is_counted);
    if interval_ms > 0 {
        parameters.insert(TIMEOUT, digits(timeout.unwrap_or(20_000)));
    }
}

/// Returns a fencing device's digests for unfencing a node: of all parameters, and without the private ones (HIST-91).
pub fn digests_for_unfencing(run: &mut SchedulerState<'_>, device: ResourceId, node: NodeId) -> (String, String) {
    let key = ActionKey::once(run.cluster.tasks.task("stonith-on"));
    let set = parameter_set(run, device, node, key);
    let secure = secure_digest(run, device, node, &set.parameters, None, Some(USUALLY_PRIVATE));
    (digest_of(&set.parameters), secure)
}

/// Whether a connection's address is unknown until its container has a node (RSC-113).
pub fn has_late_address(run: &mut SchedulerState<'_>, resource: ResourceId) -> bool {
    run[resource].is_connection
        && run.cluster.bundle_of(resource).is_some()
        && parameters(run, resource, None).get("addr").is_some_and(|address| address == LATE_ADDRESS)
}

/// The parameters of an operation that are part of its digest.
pub struct ParameterSet {
    /// Names and values.
    pub parameters: NameValues,
    /// Some of them come from the `op` element.
    pub has_op_parameters: bool,
}

/// Collects the parameters for a digest. If several sources have a parameter, the first one wins (HIST-84).
pub fn parameter_set(run: &mut SchedulerState<'_>, resource: ResourceId, node: NodeId, key: ActionKey) -> ParameterSet {
    let mut set = NameValues::default();
    if has_late_address(run, resource)
        && let Some(host) = host_of(run, resource)
    {
        set.insert("addr", run[host].name.clone());
    }
    for (name, value) in parameters(run, resource, Some(node)).iter() {
        set.insert_new(name.clone(), value.clone());
    }
    let settings = operation_settings(run, resource, key, key.task);
    let from_op = read_op_parameters(run, resource, node, settings);
    let has_op_parameters = !from_op.is_empty();
    for (name, value) in from_op {
        set.insert_new(name, value);
    }
    // Other meta-attributes of the operation aren't part of the digest.
    if key.interval > 0 {
        set.insert_new(TIMEOUT, digits(run.plan.operations[settings].timeout_ms));
    }
    filter_parameters(&mut set, key.interval);
    ParameterSet { parameters: set, has_op_parameters }
}

/// Returns the node that a connection's container is assigned to, or else runs on.
fn host_of(run: &SchedulerState<'_>, connection: ResourceId) -> Option<NodeId> {
    let container = run[connection].launcher?;
    run[container].assigned.or_else(|| run.cluster.current_node(container))
}

/// Returns the parameters in the `op` element, evaluated for a node.
fn read_op_parameters(run: &mut SchedulerState<'_>, resource: ResourceId, node: NodeId, settings: OperationId) -> NameValues {
    let mut values = NameValues::default();
    let Some(op) = run.plan.operations[settings].op else { return values };
    if op_element(run, op).children().next().is_none() {
        return values;
    }
    let mut change = NextChange::default();
    let definition = run.cluster.definitions.get(run[resource].xml);
    let own = matches!(op, OpElement::Definition(_)).then_some(definition);
    let input = RuleInput { node: Some(&run[node].attributes), ..run.cluster.rule_input() };
    let words = run.cluster.options.health_words;
    let scope = IdScope { cib: run.cib, own };
    read_sets(op_element(run, op).children(), "instance_attributes", scope, &input, words, &mut values, &mut change);
    if let Some(time) = change.0 {
        run.cluster.recheck_at(time);
    }
    values
}

/// Returns the digest without private parameters. What else is left out depends on the entry's feature set (HIST-84).
pub fn secure_digest(
    run: &mut SchedulerState<'_>,
    resource: ResourceId,
    node: NodeId,
    all: &NameValues,
    feature_set: Option<&str>,
    private: Option<&str>,
) -> String {
    let feature_set = feature_set.or(run.cib.root().attr("crm_feature_set")).unwrap_or(FEATURE_SET);
    let is_new = compare_versions(feature_set, "3.16.0") != Ordering::Less;
    let mut values = if is_new { all.clone() } else { (*parameters(run, resource, Some(node))).clone() };
    let drops_fencer_parameters = !is_new && run[resource].fencing_device;
    values.retain(|name| {
        let is_private = private.is_some_and(|names| is_listed(names, name));
        let is_dropped = drops_fencer_parameters && is_fencer_parameter(name);
        !is_private && !is_dropped
    });
    filter_parameters(&mut values, 0);
    digest_of(&values)
}

pub fn is_listed(names: &str, name: &str) -> bool {
    names.split(' ').any(|listed| listed == name)
}

/// Whether a parameter is for the fencer, not for the device's agent.
fn is_fencer_parameter(name: &str) -> bool {
    const NAMES: [&str; 9] = [
        "provides",
        "stonith-timeout",
        "pcmk_action_limit",
        "pcmk_delay_base",
        "pcmk_delay_max",
        "pcmk_host_argument",
        "pcmk_host_check",
        "pcmk_host_list",
        "pcmk_host_map",
    ];
    let is_of_action = || ["_action", "_timeout", "_retries"].iter().any(|end| name.ends_with(end));
    NAMES.contains(&name) || name.starts_with("pcmk_") && is_of_action()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns what is left of a timeout, a name and an address for an operation with this interval.
    fn filtered(interval_ms: u32) -> Vec<(String, String)> {
        let pairs = [("CRM_meta_timeout", "30000"), ("CRM_meta_name", "monitor"), ("ip", "1")];
        let mut set = NameValues::from_iter(pairs);
        filter_parameters(&mut set, interval_ms);
        set.iter().map(|(name, value)| (name.to_string(), value.to_string())).collect()
    }

    #[test]
    fn no_parameters_have_the_known_digest() {
        assert_eq!(digest_of(&NameValues::default()), "f2317cad3d54cec5d7d7aa7d0bf35cf8");
    }

    #[test]
    fn only_recurring_operations_keep_their_timeout() {
        let owned = |(name, value): (&str, &str)| (name.to_owned(), value.to_owned());
        assert_eq!(filtered(10_000), [("ip", "1"), ("CRM_meta_timeout", "30000")].map(owned));
        assert_eq!(filtered(0), [("ip", "1")].map(owned));
    }

    #[test]
    fn fencing_parameters_are_known_by_their_ends() {
        assert!(is_fencer_parameter("pcmk_off_timeout") && is_fencer_parameter("pcmk_host_map"));
        assert!(!is_fencer_parameter("pcmk_other") && !is_fencer_parameter("ip_timeout"));
    }
}
