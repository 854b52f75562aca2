//! The known names of options, meta-attributes and XML attributes.

use crate::base::spelling::nearest;
use crate::cib::{HealthWords, KnownOption, Score, leading_integer, parse_bool, parse_integer, parse_interval_ms};

/// Options of old schemas, which an upgrade renames, moves or drops, and marks that programs leave.
const OLD_OPTIONS: &[&str] = &[
    "last-lrm-refresh",
    "probe_complete",
    "remove-after-stop",
    "default-resource-stickiness",
    "default-resource-failure-stickiness",
    "default-migration-threshold",
    "default-action-timeout",
    "is-managed-default",
    "require_quorum",
    "transition_timeout",
    "network-delay",
    "transition-idle-timeout",
    "expected-quorum-votes",
    "poweroff",
];

/// The resources that a meta-attribute applies to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Concern {
    /// Any resource.
    Resource,
    /// Clones, and the resources inside them.
    Clone,
}

/// Checks a value.
type Test = fn(&str) -> bool;

/// A meta-attribute of resources.
pub(super) struct MetaAttribute {
    pub(super) name: &'static str,
    pub(super) concern: Concern,
    pub(super) accepts: Option<Test>,
    /// Whether agents are unlikely to have a parameter with this name.
    pub(super) distinct: bool,
}

const fn meta(name: &'static str, accepts: Option<Test>) -> MetaAttribute {
    MetaAttribute { name, concern: Concern::Resource, accepts, distinct: true }
}

const fn common(name: &'static str, accepts: Option<Test>) -> MetaAttribute {
    MetaAttribute { name, concern: Concern::Resource, accepts, distinct: false }
}

const fn of_clones(name: &'static str, accepts: Test) -> MetaAttribute {
    MetaAttribute { name, concern: Concern::Clone, accepts: Some(accepts), distinct: true }
}

fn is_boolean(text: &str) -> bool {
    parse_bool(text).is_some()
}

fn is_integer(text: &str) -> bool {
    parse_integer(text).is_some()
}

fn is_interval(text: &str) -> bool {
    parse_interval_ms(text).is_some()
}

fn is_score(text: &str) -> bool {
    text.eq_ignore_ascii_case("default") || Score::parse(text, HealthWords::default()).is_some()
}

fn is_role(text: &str) -> bool {
    is_one_of(text, &["Stopped", "Started", "Unpromoted", "Promoted", "Slave", "Master", "default"])
}

fn is_activity_policy(text: &str) -> bool {
    is_one_of(text, &["stop_start", "stop_only", "block", "stop_unexpected", "default"])
}

fn is_requirement(text: &str) -> bool {
    is_one_of(text, &["nothing", "quorum", "fencing", "unfencing", "default"])
}

/// The value that counts, if a meta-attribute is a score, and the scheduler ignores what stands behind its number.
pub(super) fn shortened_score(name: &str, text: &str) -> Option<Score> {
    let has_rest = leading_integer(text).is_some_and(|number| !number.rest.trim().is_empty());
    let is_score = matches!(name, "priority" | "resource-stickiness" | "migration-threshold");
    Score::parse(text, HealthWords::default()).filter(|_| is_score && has_rest)
}

/// Whether a text is one of these words, ignoring case.
pub(super) fn is_one_of(text: &str, words: &[&str]) -> bool {
    words.iter().any(|word| word.eq_ignore_ascii_case(text))
}

const META: &[MetaAttribute] = &[
    common("priority", Some(is_score)),
    common("critical", Some(is_boolean)),
    meta("target-role", Some(is_role)),
    meta("is-managed", Some(is_boolean)),
    common("maintenance", Some(is_boolean)),
    meta("resource-stickiness", Some(is_score)),
    common("requires", Some(is_requirement)),
    meta("migration-threshold", Some(is_score)),
    meta("failure-timeout", Some(is_interval)),
    meta("multiple-active", Some(is_activity_policy)),
    meta("allow-migrate", Some(is_boolean)),
    meta("allow-unhealthy-nodes", Some(is_boolean)),
    meta("container-attribute-target", None),
    common("container", None),
    common("provides", None),
    common("notify", Some(is_boolean)),
    meta("remote-node", None),
    meta("remote-port", None),
    meta("remote-addr", None),
    meta("remote-connect-timeout", None),
    meta("remote-allow-migrate", None),
    meta("resource-discovery", None),
    common("ordered", Some(is_boolean)),
    common("collocated", Some(is_boolean)),
    common("description", None),
    common("isolation", None),
    common("restart-type", None),
    of_clones("interleave", is_boolean),
    of_clones("clone-max", is_integer),
    of_clones("clone-node-max", is_integer),
    of_clones("clone-min", is_integer),
    of_clones("spread-over", |name| !name.is_empty()),
    of_clones("spread-max", is_integer),
    of_clones("min-available", is_integer),
    of_clones("promotable", is_boolean),
    of_clones("promoted-max", is_integer),
    of_clones("promoted-node-max", is_integer),
    of_clones("master-max", is_integer),
    of_clones("master-node-max", is_integer),
    of_clones("globally-unique", is_boolean),
];

/// Settings of operations that no resource has.
pub(super) const OPERATION_SETTINGS: &[&str] = &[
    "timeout",
    "interval",
    "on-fail",
    "start-delay",
    "interval-origin",
    "record-pending",
    "failure-threshold",
    "monitor-on-exit",
];

/// What reads a setting.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Home {
    Cluster,
    Resource,
    /// A clone, and for some settings a group.
    Clone,
    Operation,
}

/// The setting that a name is, or probably stands for, and where that belongs.
pub(crate) fn home_of(name: &str) -> Option<(&'static str, Home)> {
    let of_meta = META.iter().map(|known| {
        let is_of_clone = known.concern == Concern::Clone || matches!(known.name, "notify" | "ordered");
        (known.name, if is_of_clone { Home::Clone } else { Home::Resource })
    });
    let of_operations = OPERATION_SETTINGS.iter().map(|&name| (name, Home::Operation));
    let all = || of_meta.clone().chain(of_operations.clone()).chain(all_options().map(|name| (name, Home::Cluster)));
    let exact = |name: &str| all().find(|(known, _)| *known == name);
    exact(name).or_else(|| exact(meant_meta_attribute(name).or_else(|| nearest(name, all().map(|(known, _)| known)))?))
}

/// The meta-attribute that an unknown name probably stands for. People also leave out the first word, as in `stickiness`.
pub(super) fn meant_meta_attribute(name: &str) -> Option<&'static str> {
    const SHORTEST_DISTINCT_END: usize = 8;
    let is_its_end =
        |known: &&str| name.len() >= SHORTEST_DISTINCT_END && known.split_once('-').is_some_and(|(_, end)| end == name);
    nearest(name, meta_names()).or_else(|| meta_names().find(is_its_end))
}

/// Finds a meta-attribute by its name.
pub(super) fn meta_attribute(name: &str) -> Option<&'static MetaAttribute> {
    META.iter().find(|known| known.name == name)
}

/// All names of meta-attributes.
pub(super) fn meta_names() -> impl Iterator<Item = &'static str> {
    META.iter().map(|known| known.name)
}

/// All names of cluster options, except those of old schemas.
pub(super) fn all_options() -> impl Iterator<Item = &'static str> {
    KnownOption::all().flat_map(KnownOption::names)
}

/// Whether a cluster option accepts a value; `None` if it is unknown.
pub(super) fn accepts(name: &str, text: &str) -> Option<bool> {
    KnownOption::named(name).map(|option| option.accepts.accepts(text))
}

/// Whether this is a cluster option, of the current or an old schema.
#[must_use]
pub fn is_option(name: &str) -> bool {
    all_options().any(|known| known == name) || OLD_OPTIONS.contains(&name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn slips_are_told_from_names_of_their_own() {
        let meant = |word| nearest(word, meta_names());
        assert_eq!(meant("migation-threshold"), Some("migration-threshold"));
        assert_eq!(meant("clone_max"), Some("clone-max"));
        assert_eq!(meant("tarrget-role"), Some("target-role"));
        for own in ["rack", "access", "ipv4", "source_storage", "comment", "is-managed"] {
            assert_eq!(meant(own), None, "{own}");
        }
        assert_eq!(nearest("no_quorum-policy", all_options()), Some("no-quorum-policy"));
    }
}
