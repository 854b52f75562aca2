//! The settings of resources that people choose most, with their descriptions.

use super::Accepts::{Any, Boolean, Integer, Interval, Word};
use super::KnownOption;
use super::option_table::option;

const TARGET_ROLES: &[&str] = &["Stopped", "Started", "Unpromoted", "Promoted"];
const REQUIREMENTS: &[&str] = &["nothing", "quorum", "fencing", "unfencing"];
const RECOVERIES: &[&str] = &["block", "stop_only", "stop_start", "stop_unexpected"];
const HOST_CHECKS: &[&str] = &["dynamic-list", "static-list", "status", "none"];

/// The meta-attributes of a primitive that the daemon acts on.
#[rustfmt::skip]
pub const META_ATTRIBUTES: &[KnownOption] = &[
    option("target-role", "Started", Word(TARGET_ROLES), "The highest role that the resource may have"),
    option("is-managed", "true", Boolean, "Let the cluster start and stop the resource"),
    option("maintenance", "false", Boolean, "Don't manage the resource, and pause its monitors"),
    option("priority", "0", Integer, "Resources with a higher number get a node first"),
    option("critical", "true", Boolean, "If this resource must leave a node, the resource that it follows moves too"),
    option("resource-stickiness", "", Integer, "The score for staying on the present node; by default 0, or 1 in a clone, but a new cluster sets 1 for all resources"),
    option("requires", "", Word(REQUIREMENTS), "What the resource needs before it can start; by default fencing, or unfencing if a device provides that, or quorum if fencing is disabled"),
    option("migration-threshold", "INFINITY", Integer, "After this many failures the resource leaves a node"),
    option("failure-timeout", "0", Interval, "After this time, failures expire; 0 keeps them"),
    option("multiple-active", "stop_start", Word(RECOVERIES), "What to do if the resource runs on several nodes"),
    option("allow-migrate", "false", Boolean, "Move the resource without stopping it"),
    option("allow-unhealthy-nodes", "false", Boolean, "Let the resource run on nodes with bad health"),
];

/// The further meta-attributes of a clone.
#[rustfmt::skip]
pub const CLONE_ATTRIBUTES: &[KnownOption] = &[
    option("promotable", "false", Boolean, "Promote some instances, as for the primary of a database"),
    option("clone-max", "", Integer, "How many instances run; by default as many as there are nodes"),
    option("clone-node-max", "1", Integer, "How many instances may run on one node"),
    option("promoted-max", "1", Integer, "How many instances are promoted"),
    option("notify", "false", Boolean, "Tell the instances when another one starts, stops or changes its role"),
    option("interleave", "false", Boolean, "Let an instance wait only for the instance of another clone on its own node"),
];

/// Meta-attributes that few people choose. All are for clones, and `ordered` is for groups, too.
#[rustfmt::skip]
pub const RARE_ATTRIBUTES: &[KnownOption] = &[
    option("ordered", "", Boolean, "Start the members or instances one after the other"),
    option("clone-min", "0", Integer, "How many instances must run before what is ordered after the clone starts"),
    option("spread-over", "", Any, "Let pengined spread the instances over the values of this node attribute, such as zone"),
    option("spread-max", "", Integer, "How many instances one value of that attribute may get"),
    option("min-available", "0", Integer, "How many instances pengined keeps serving during a standby, a restart or a change of parameters"),
    option("promoted-node-max", "1", Integer, "How many instances may be promoted on one node"),
    option("globally-unique", "false", Boolean, "Give each instance a name of its own"),
];

/// The reactions to a failed operation.
pub(crate) const ON_FAIL: &[&str] = &["ignore", "block", "stop", "restart", "standby", "fence", "demote", "restart-container"];

/// The XML attributes that change decisions, by the names of their elements. Those with the mildest effects come first.
#[rustfmt::skip]
pub const ELEMENT_ATTRIBUTES: &[(&str, KnownOption)] = {
    const SCORES: &[&str] = &["INFINITY", "100", "-100", "-INFINITY"];
    const ROLES: &[&str] = &["Started", "Promoted", "Unpromoted"];
    const ACTIONS: &[&str] = &["start", "promote", "demote", "stop"];
    &[
        ("rsc_location", option("role", "Started", Word(ROLES), "The role that the constraint is about")),
        ("rsc_location", option("score", "", Word(SCORES), "How much the resource prefers the node")),
        ("rsc_colocation", option("influence", "true", Boolean, "Let the resource move the one that it follows")),
        ("rsc_colocation", option("score", "", Word(SCORES), "How much the resources want to be together")),
        ("rsc_colocation", option("with-rsc-role", "Started", Word(ROLES), "The role that is followed")),
        ("rsc_colocation", option("rsc-role", "Started", Word(ROLES), "The role that follows")),
        ("rsc_order", option("symmetrical", "true", Boolean, "Stop in the opposite order")),
        ("rsc_order", option("kind", "Mandatory", Word(&["Mandatory", "Optional", "Serialize"]), "How strict the order is")),
        ("rsc_order", option("first-action", "start", Word(ACTIONS), "The earlier action")),
        ("rsc_order", option("then-action", "", Word(ACTIONS), "The later action")),
        ("rsc_ticket", option("loss-policy", "stop", Word(&["stop", "demote", "fence", "freeze"]), "What the loss of the ticket does")),
        ("resource_set", option("require-all", "true", Boolean, "Wait for all members, not only for one")),
        ("resource_set", option("sequential", "true", Boolean, "Let each member depend on the one before it")),
        ("resource_set", option("role", "Started", Word(ROLES), "The role of the members")),
        ("rule", option("boolean-op", "and", Word(&["and", "or"]), "How the conditions are combined")),
        ("rule", option("score", "", Word(SCORES), "The score where the rule holds")),
        ("expression", option("type", "", Word(&["number", "version", "string"]), "How the values are compared")),
        ("expression", option("operation", "", Word(&["eq", "ne", "lt", "lte", "gt", "gte", "defined", "not_defined"]), "The comparison")),
        ("op", option("on-fail", "", Word(ON_FAIL), "What a failure of the operation leads to")),
        ("op", option("enabled", "true", Boolean, "Run the operation")),
    ]
};

/// The parameters that each fence device has, except those for single actions.
#[rustfmt::skip]
pub const FENCE_PARAMETERS: &[KnownOption] = &[
    option("pcmk_host_list", "", Any, "The nodes that the device can fence"),
    option("pcmk_host_map", "", Any, "The device's own names for nodes, such as alice:1;bob:2"),
    option("pcmk_host_check", "", Word(HOST_CHECKS), "How the cluster finds out which nodes the device can fence"),
    option("pcmk_host_argument", "", Any, "The parameter that tells the agent the node"),
    option("pcmk_delay_base", "0s", Any, "The shortest time to wait before fencing, for all nodes or as alice:5s"),
    option("pcmk_delay_max", "0s", Interval, "The longest time to wait before fencing"),
    option("pcmk_action_limit", "1", Integer, "How many actions a node runs on the device at once"),
];
