//! Reads clones and creates their instances (RSC-71 to RSC-84).

use crate::base::limits::UsedLimits;
use crate::base::number_text::digits;
use crate::cib::{ElementRef, is_true, leading_integer};
use crate::model::{CloneConfig, Definition, INSTANCE_NUMBER, Kind, ResourceId, SchedulerState, copy_scores};
use crate::read::resources::definition::DefinitionSource;

/// What agents of a class support (RSC-70).
struct AgentClass {
    unique_clones: bool,
    promotable: bool,
}

impl AgentClass {
    fn of(class: &str) -> Self {
        let is = |name: &str| class.eq_ignore_ascii_case(name);
        Self { unique_clones: is("ocf") || is("stonith"), promotable: is("ocf") }
    }
}

/// Reads a number from a clone's meta-attributes. Invalid and negative numbers are 0 (INST-1).
pub fn number(run: &SchedulerState<'_>, clone: ResourceId, names: &[&str], default: u32) -> u32 {
    let Some(text) = names.iter().find_map(|name| run[clone].meta(name)) else { return default };
    let value = leading_integer(text).map_or(0, |number| number.value);
    u32::try_from(value.clamp(0, i64::from(i32::MAX))).unwrap_or(0)
}

/// Reads the settings of a clone and creates its instances.
pub(super) fn build(run: &mut SchedulerState<'_>, clone: ResourceId, definition: &Definition) -> Option<()> {
    let source = run.cib.element(definition.source?);
    build_instances(run, clone, source)
}

/// Creates the instances of a clone. `source` is the element in the CIB that contains the cloned resource.
pub(super) fn build_instances(run: &mut SchedulerState<'_>, clone: ResourceId, source: ElementRef<'_>) -> Option<()> {
    let content = source.children().find(|child| matches!(child.name(), "primitive" | "group"))?;
    read_numbers(run, clone, content);
    let unique = run[clone].unique;
    let meta = run[clone].meta.change();
    // The instances inherit this stickiness. That of the clone itself stays 0 (RSC-45).
    meta.insert_new("resource-stickiness", "1");
    meta.insert("globally-unique", unique.to_string());
    loop {
        let count = run[clone].children.len();
        let max = run[clone].clone_config().map_or(0, |config| config.max as usize);
        // With `clone-max` 0 there is still one instance, which counts as removed.
        if count >= max.max(1) {
            return Some(());
        }
        match run[clone].children[..] {
            // The first instance can still change the clone, by making it anonymous. From the second one on all are read alike.
            [.., before, last] if is_plain_instance(run, before) && is_plain_instance(run, last) => {
                copy_instance(run, clone, last)
            }
            _ => _ = create_instance(run, clone)?,
        }
    }
}

/// Whether an instance is a primitive, and has its number as the meta-attribute `clone`. A set of the configuration can replace that.
fn is_plain_instance(run: &SchedulerState<'_>, id: ResourceId) -> bool {
    let number = run[id].meta(INSTANCE_NUMBER).and_then(|text| text.parse().ok());
    run[id].is_primitive() && number == run[id].instance
}

/// Creates the next instance as a copy of the last one. That is much faster than reading its settings again.
fn copy_instance(run: &mut SchedulerState<'_>, clone: ResourceId, last: ResourceId) {
    let mut copy = run[last].clone();
    let number = copy.instance.map_or(0, |number| number + 1);
    copy.instance = Some(number);
    copy.id.truncate(copy.xml_id.len());
    copy.id.extend([":", &digits(number)]);
    copy.meta.renumber(number);
    let instance = run.cluster.resources.alloc(copy);
    copy_scores(run, last, instance);
    run[clone].children.push(instance);
}

/// How many instances a clone asks for, if so many nodes are known.
pub(super) fn wanted_instances(run: &SchedulerState<'_>, clone: ResourceId, known_nodes: usize) -> u32 {
    number(run, clone, &["clone-max"], u32::try_from(known_nodes).unwrap_or(u32::MAX).max(1))
}

fn read_numbers(run: &mut SchedulerState<'_>, clone: ResourceId, content: ElementRef<'_>) {
    let promotable = run[clone].promotable;
    let raised = run.precautions.instance_counts.get(&run[clone].id).copied();
    let wanted = raised.unwrap_or_else(|| wanted_instances(run, clone, run.cluster.nodes.len()));
    let max = crate::read::resources::limit_instances(run, clone, wanted, UsedLimits::instances);
    let promoted = |names: &[&str]| if promotable { number(run, clone, names, 1) } else { 0 };
    let config = CloneConfig {
        max,
        // An anonymous clone can have only one instance on a node.
        node_max: match number(run, clone, &["clone-node-max"], 1) {
            many if many > 1 && !run[clone].unique => 1,
            node_max => node_max,
        },
        promoted_max: promoted(&["promoted-max", "master-max"]),
        promoted_node_max: promoted(&["promoted-node-max", "master-node-max"]),
        ordered: run[clone].meta("ordered").is_some_and(is_true),
        promotion_scores_added: false,
        promotion_sorted: false,
        in_order: false,
        content: content.element_id(),
    };
    run[clone].kind = Kind::Clone(config);
}

/// Creates one more instance of a clone. An instance beyond `clone-max` counts as removed (RSC-84).
fn create_instance(run: &mut SchedulerState<'_>, clone: ResourceId) -> Option<ResourceId> {
    let (content, max) = run[clone].clone_config().map(|config| (config.content, config.max))?;
    let number = u32::try_from(run[clone].children.len()).ok()?;
    let source = DefinitionSource::Document(run.cib.element(content));
    let instance = crate::read::resources::build(run, source, Some(clone), Some(number))?;
    if number >= max {
        for at in run.cluster.tree_of(instance) {
            run[at].removed = true;
        }
    }
    run[clone].children.push(instance);
    run[clone].clone_config_mut()?.in_order = false;
    run[instance].meta.change().insert("clone-max", max.to_string());
    Some(instance)
}

/// Adds an instance for an operation history, because all others are in use.
pub fn add_instance(run: &mut SchedulerState<'_>, clone: ResourceId) -> Option<ResourceId> {
    let instance = create_instance(run, clone)?;
    crate::read::resources::index_tree(run, instance);
    Some(instance)
}

/// Checks what the class of a primitive's agent supports. Without support for promotion the primitive is invalid; without
/// support for unique instances its clone becomes anonymous.
pub(super) fn apply_agent_class(run: &mut SchedulerState<'_>, primitive: ResourceId) -> Option<()> {
    let top = run.cluster.top_of(primitive);
    let class = AgentClass::of(run[primitive].meta("class").unwrap_or_default());
    if run[top].promotable && !class.promotable {
        return None;
    }
    if top != primitive && run[top].is_clone() && run[primitive].unique && !class.unique_clones {
        force_anonymous(run, top, primitive);
    }
    Some(())
}

fn force_anonymous(run: &mut SchedulerState<'_>, clone: ResourceId, primitive: ResourceId) {
    let known_nodes = u32::try_from(run.cluster.nodes.len()).unwrap_or(u32::MAX);
    if let Kind::Clone(config) = &mut run[clone].kind {
        config.node_max = 1;
        config.max = config.max.min(known_nodes);
    }
    // Resources that are still being built are not reached. They are corrected with the next instance (RSC-72).
    let mut affected = run.cluster.tree_of(clone);
    affected.push(primitive);
    for at in affected {
        run[at].unique = false;
        run[at].meta.change().insert("globally-unique", "false");
    }
}
