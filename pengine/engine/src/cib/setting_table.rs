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
    option("maintenance", "false", Boolean, "Leave the resource alone, and end its monitors"),
    option("priority", "0", Integer, "Resources with a higher number get a node first"),
    option("critical", "true", Boolean, "Let the resource move what it is colocated with"),
    option("resource-stickiness", "", Integer, "The score for staying on the present node"),
    option("requires", "", Word(REQUIREMENTS), "What must hold before the resource starts"),
    option("migration-threshold", "INFINITY", Integer, "After this many failures the resource leaves a node"),
    option("failure-timeout", "0", Interval, "After this time failures are forgotten; 0 keeps them"),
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
