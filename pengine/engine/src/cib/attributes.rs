//! The attributes that the elements of a configuration have.

/// The XML attributes of each element.
const ATTRIBUTES: &[(&[&str], &str)] = &[
    (&["primitive", "template"], "id class provider type template description"),
    (&["group", "clone", "master", "bundle"], "id description"),
    (&["docker", "podman", "rkt"], "image replicas replicas-per-host promoted-max masters run-command network options"),
    (&["network"], "id ip-range-start control-port host-interface host-netmask add-host"),
    (&["port-mapping"], "id port internal-port range"),
    (&["storage-mapping"], "id source-dir source-dir-root target-dir options"),
    (&["meta_attributes", "instance_attributes", "utilization", "cluster_property_set"], "id id-ref score"),
    (&["nvpair"], "id id-ref name value"),
    (&["operations"], "id id-ref"),
    (
        &["op"],
        "id id-ref name interval timeout description start-delay interval-origin enabled record-pending role on-fail requires \
         prereq disabled",
    ),
    (&["rsc_location"], "id rsc rsc-pattern role node score resource-discovery description boolean-op"),
    (
        &["rsc_colocation"],
        "id rsc with-rsc score score-attribute score-attribute-mangle rsc-role with-rsc-role rsc-instance with-rsc-instance \
         node-attribute influence symmetrical description",
    ),
    (
        &["rsc_order"],
        "id first then first-action then-action first-instance then-instance kind score symmetrical require-all description",
    ),
    (&["rsc_ticket"], "id rsc rsc-role ticket loss-policy description"),
    (
        &["resource_set"],
        "id id-ref sequential require-all ordering action role score score-attribute score-attribute-mangle kind symmetrical \
         description",
    ),
    (&["resource_ref", "obj_ref"], "id"),
    (&["rule"], "id id-ref role score score-attribute boolean-op description"),
    (&["expression"], "id attribute operation value type value-source"),
    (&["date_expression"], "id operation start end"),
    (&["rsc_expression"], "id class provider type"),
    (&["op_expression"], "id name interval"),
    (&["node"], "id uname type score description"),
    (&["configuration", "crm_config", "nodes", "resources", "constraints", "rsc_defaults", "op_defaults"], ""),
    (&["fencing-topology", "acls", "tags", "alerts", "storage"], ""),
    (&["tag", "role"], "id"),
    (&["alert"], "id path description"),
    (&["recipient"], "id value description"),
    (&["acl_role", "acl_target", "acl_group"], "id name description"),
    (&["acl_permission"], "id kind xpath reference object-type attribute description"),
    (&["date_spec", "duration"], "id years months weeks days hours minutes seconds monthdays weekdays yeardays weekyears moon"),
    (&["fencing-level"], "id target target-pattern target-attribute target-value index devices description"),
];

/// The attributes that an element may have; `None` for elements that aren't checked.
#[must_use]
pub fn attributes_of(element: &str) -> Option<impl Iterator<Item = &'static str> + Clone> {
    let known = ATTRIBUTES.iter().find(|(elements, _)| elements.contains(&element));
    known.map(|(_, attributes)| attributes.split_ascii_whitespace())
}
