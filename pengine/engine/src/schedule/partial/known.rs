//! What a configuration may have if only a part of it is to be planned. Anything else may connect resources in a way that components
//! don't show, and so gets a plan for all resources.

use crate::cib::{ElementRef, Options, RESOURCE_REFERENCES};
use crate::model::{Cluster, Diagnostic, Problem};

/// The attributes of constraints and their rules that name node attributes.
pub(super) const ATTRIBUTE_NAMES: [&str; 3] = ["attribute", "score-attribute", "node-attribute"];

/// Whether only constraints, and the load and the capacities of nodes, connect the resources.
pub(crate) fn is_divisible(cluster: &Cluster, diagnostics: &[Diagnostic]) -> bool {
    // All resources share the limit of instances.
    let is_limited = diagnostics.iter().any(|diagnostic| matches!(diagnostic.what, Problem::TooManyInstances { .. }));
    !cluster.unfencing
        && !is_limited
        && treats_resources_apart(&cluster.options)
        && cluster.resources.iter().all(|(_, resource)| resource.meta.names().all(is_own_setting))
}

/// Names each option, so that a new one doesn't compile until it has its place here.
fn treats_resources_apart(options: &Options) -> bool {
    matches!(
        options,
        Options {
            shutdown_lock: false,
            placement_strategy: _,
            texts: _,
            no_quorum_policy: _,
            shutdown_lock_limit_ms: _,
            symmetric_cluster: _,
            maintenance_mode: _,
            start_failure_is_fatal: _,
            enable_startup_probes: _,
            fence_remote_without_quorum: _,
            fencing_enabled: _,
            fencing_action: _,
            have_watchdog: _,
            concurrent_fencing: _,
            startup_fencing: _,
            priority_fencing_delay_ms: _,
            node_pending_timeout_ms: _,
            stop_all_resources: _,
            stop_removed_resources: _,
            cancel_removed_actions: _,
            health_strategy: _,
            health_base: _,
            health_words: _,
            cluster_name: _,
        }
    )
}

/// Whether a meta-attribute concerns only its resource and that resource's parts. The attributes of the element count, too.
fn is_own_setting(name: &str) -> bool {
    #[rustfmt::skip]
    const OWN: &[&str] = &[
        "id", "class", "provider", "type", "template", "description",
        "target-role", "is-managed", "maintenance", "priority", "critical", "resource-stickiness", "requires",
        "migration-threshold", "failure-timeout", "multiple-active", "allow-migrate", "allow-unhealthy-nodes",
        "ordered", "collocated", "notify", "interleave", "globally-unique", "clone", "clone-max", "clone-node-max", "clone-min",
        "promotable", "promoted-max", "promoted-node-max", "master-max", "master-node-max",
        "spread-over", "spread-max", "min-available",
    ];
    OWN.contains(&name)
}

/// Whether components show all that this element of a resource, constraint or tag connects.
pub(super) fn is_known(element: ElementRef<'_>) -> bool {
    #[rustfmt::skip]
    const ELEMENTS: &[&str] = &[
        "primitive", "group", "clone", "master", "template", "operations", "op", "description",
        "meta_attributes", "instance_attributes", "utilization", "nvpair",
        "rule", "expression", "date_expression", "date_spec", "duration", "rsc_expression", "op_expression",
        "resource_ref", "tag", "obj_ref",
    ];
    #[rustfmt::skip]
    const CONSTRAINT_SETTINGS: &[&str] = &[
        "id", "id-ref", "description", "score", "node", "role", "rsc-pattern", "resource-discovery", "rsc-role", "with-rsc-role",
        "influence", "kind", "symmetrical", "require-all", "first-action", "then-action", "sequential", "ordering", "action",
        "ticket", "loss-policy",
    ];
    let is_known_attribute =
        |name| [&RESOURCE_REFERENCES[..], &ATTRIBUTE_NAMES, CONSTRAINT_SETTINGS].iter().any(|known| known.contains(&name));
    match element.name() {
        "rsc_location" | "rsc_colocation" | "rsc_order" | "rsc_ticket" | "resource_set" => {
            element.attributes().all(|(name, _)| is_known_attribute(name))
        }
        name => ELEMENTS.contains(&name),
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use crate::cib::Cib;
    use crate::model::Settings;
    use crate::schedule::Configuration;

    /// Whether a cluster can be planned in parts, with this in its resource and in its constraints.
    fn has_baseline(in_resource: &str, constraints: &str) -> bool {
        let text = format!(
            "<cib validate-with='pacemaker-4.0' have-quorum='1'><configuration><resources>\
             <primitive id='a' class='ocf' provider='p' type='t'>{in_resource}</primitive></resources>\
             <constraints>{constraints}</constraints></configuration></cib>"
        );
        let (mut cib, settings) = (Cib::parse(text).unwrap(), Settings::default());
        cib.tree_mut().watch();
        Configuration::plan_first(&cib, &settings).2.is_some()
    }

    #[test]
    fn anything_unknown_gets_a_plan_for_all_resources() {
        let meta = |name: &str| format!("<meta_attributes id='m'><nvpair id='p' name='{name}' value='1'/></meta_attributes>");
        let location = |more: &str| format!("<rsc_location id='l' rsc='a' node='n' score='1' {more}/>");
        assert!(has_baseline(&meta("priority"), &location("")));
        assert!(!has_baseline(&meta("follows"), ""));
        assert!(!has_baseline("<partner id='b'/>", ""));
        assert!(!has_baseline("", &location("beside='b'")));
        assert!(!has_baseline("", "<rsc_neighbour id='n' rsc='a'/>"));
    }
}
