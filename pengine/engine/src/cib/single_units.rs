//! The systemd units that may run on only one node, so that only the cluster may start them (EXEC-29a).

use super::{ConfiguredResource, ElementRef, parse_bool};

/// The name of a primitive's unit as it is configured, if the cluster manages it and runs it on one node at most.
///
/// Systemd has to go on starting a unit that the cluster only watches. The class `service` may also mean an init script.
#[must_use]
pub fn single_unit(primitive: ElementRef<'_>) -> Option<&str> {
    let resource = ConfiguredResource::of(primitive);
    let class = resource.class().filter(|_| primitive.name() == "primitive")?;
    let is_unit = class.eq_ignore_ascii_case("systemd") || class.eq_ignore_ascii_case("service");
    let is_managed = meta(primitive, "is-managed").and_then(parse_bool) != Some(false);
    let is_single = primitive.ancestry().all(|at| match at.name() {
        "clone" | "master" => meta(at, "clone-max") == Some("1"),
        name => name != "bundle",
    });
    resource.agent().filter(|_| is_unit && is_managed && is_single)
}

fn meta<'c>(resource: ElementRef<'c>, name: &str) -> Option<&'c str> {
    let resource = ConfiguredResource::of(resource);
    resource.value("meta_attributes", name).or_else(|| resource.inherited_meta(name))
}
