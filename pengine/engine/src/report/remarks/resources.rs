//! Meta-attributes with values that don't count (RSC-40 to RSC-48).

use super::Remarks;
use crate::cib::{ElementRef, HealthWords, Score, leading_integer, parse_bool};
use crate::model::{Cluster, Requires, ResourceId, Role, SchedulerState};

const REQUIREMENTS: [&str; 4] = ["nothing", "quorum", "fencing", "unfencing"];
const MULTIPLE_ACTIVE: [&str; 4] = ["stop_start", "stop_only", "block", "stop_unexpected"];

pub(super) fn add(remarks: &mut Remarks, run: &SchedulerState<'_>) {
    let cluster = &run.cluster;
    let pairs = run.cib.resources().into_iter().flat_map(ElementRef::descendants).filter(|pair| pair.name() == "nvpair");
    let mut defaults = pairs.filter(|pair| pair.attr("value").is_some_and(|value| value.eq_ignore_ascii_case("#default")));
    if let Some(name) = defaults.next().and_then(|pair| pair.attr("name")) {
        remarks.warn(format!(
            "Support for setting meta-attributes (such as {name}) to the explicit value '#default' is deprecated and will be \
             removed in a future release"
        ));
    }
    for resource in cluster.all_resources() {
        if cluster[resource].is_primitive() {
            check_target_role(remarks, cluster, resource);
        }
        check_words(remarks, cluster, resource);
        check_numbers(remarks, cluster, resource);
    }
}

fn check_target_role(remarks: &mut Remarks, cluster: &Cluster, resource: ResourceId) {
    let Some(text) = cluster[resource].meta("target-role").filter(|text| !text.eq_ignore_ascii_case("default")) else { return };
    let id = &cluster[resource].id;
    match Role::parse(text) {
        None => remarks.error(format!("Ignoring 'target-role' for {id} because '{text}' is not valid")),
        Some(Role::Unpromoted | Role::Promoted) if !cluster.is_promotable(resource) => {
            remarks.error(format!("Ignoring 'target-role' for {id} because '{text}' only makes sense for promotable clones"));
        }
        Some(_) => {}
    }
}

fn check_words(remarks: &mut Remarks, cluster: &Cluster, resource: ResourceId) {
    let (id, own) = (&cluster[resource].id, &cluster[resource]);
    let is_one_of = |text: &str, words: &[&str]| words.iter().any(|word| text.eq_ignore_ascii_case(word));
    if let Some(text) = own.meta("requires").filter(|text| !is_one_of(text, &REQUIREMENTS)) {
        let used = match own.requires {
            Requires::Nothing => "nothing",
            Requires::Quorum => "quorum",
            Requires::Fencing => "fencing",
            Requires::Unfencing => "unfencing",
        };
        remarks.error(format!("Resetting 'requires' for {id} to '{used}' because '{text}' is not valid"));
    }
    if own.meta("requires").is_some_and(|text| text.eq_ignore_ascii_case("fencing")) && !cluster.options.fencing_enabled {
        remarks.warn(format!("{id} requires fencing but fencing is disabled"));
    }
    if let Some(text) = own.meta("multiple-active").filter(|text| !is_one_of(text, &MULTIPLE_ACTIVE)) {
        remarks.warn(format!("{text} is not a valid value for multiple-active, using default of \"stop_start\""));
    }
    if own.is_group() {
        let is_off = |name: &&str| own.meta(name).and_then(parse_bool) == Some(false);
        for name in ["ordered", "collocated"].iter().filter(|name| is_off(name)) {
            remarks.warn(format!(
                "Support for the '{name}' group meta-attribute is deprecated and will be removed in a future release (use a \
                 resource set instead)"
            ));
        }
    }
    let node_max = own.meta("clone-node-max").and_then(leading_integer).map_or(1, |number| number.value);
    if own.is_clone() && !own.unique && node_max > 1 {
        remarks.error(format!(
            "Ignoring clone-node-max of {node_max} for {id} because anonymous clones support only one instance per node"
        ));
    }
}

fn check_numbers(remarks: &mut Remarks, cluster: &Cluster, resource: ResourceId) {
    let (id, own) = (&cluster[resource].id, &cluster[resource]);
    let invalid = |name: &str| own.meta(name).filter(|text| Score::parse(text, HealthWords::default()).is_none());
    for name in ["priority", "resource-stickiness"] {
        if let Some(text) = invalid(name) {
            let why = format!("because '{text}' is not a valid value: Bad input value provided");
            remarks.warn(format!("Using default (0) for resource {id} {name} {why}"));
        }
    }
    if let Some(text) = invalid("migration-threshold") {
        let why = format!("because '{text}' is not a valid value: Bad input value provided");
        remarks.warn(format!("Using default (INFINITY) for resource {id} meta-attribute migration-threshold {why}"));
    }
}
