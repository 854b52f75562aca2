//! Fence devices: a resource for each node and device, and levels for nodes with several methods.

use rustc_hash::{FxHashMap, FxHashSet};

use super::super::draft::Draft;
use super::super::node_names::short;
use super::super::notes::Advice;
use super::{Source, text};
use pengine::cib::ElementRef;
use pengine::crm_language::draft::{Command, Pairs};

/// The names that fence agents have today for some parameters.
const RENAMED: &[(&str, &str)] = &[
    ("delay", "pcmk_delay_base"),
    ("ipaddr", "ip"),
    ("login", "username"),
    ("passwd", "password"),
    ("passwd_script", "password_script"),
    ("port", "plug"),
    ("secure", "ssh"),
];

/// Attributes that are no parameters: the cluster itself says what a device has to do.
const NO_PARAMETERS: &[&str] = &["action", "agent", "name", "option"];

pub(super) fn convert_fencing(source: Source<'_>, draft: &mut Draft<'_>) {
    let devices: FxHashMap<&str, ElementRef<'_>> =
        source.at(["fencedevices", "fencedevice"]).filter_map(|device| Some((device.attr("name")?, device))).collect();
    let mut topology = Vec::new();
    for node in source.at(["clusternodes", "clusternode"]) {
        let mut known = FxHashMap::default();
        let unfenced: FxHashSet<&str> =
            node.children_named("unfence").flat_map(ElementRef::children).filter_map(|device| device.attr("name")).collect();
        let mut levels: Vec<Vec<String>> = Vec::new();
        for method in node.children_named("fence").flat_map(|fence| fence.children_named("method")) {
            let (mut level, mut in_level) = (Vec::new(), FxHashSet::default());
            for used in method.children_named("device") {
                let name = text(used, "name");
                let Some(device) = devices.get(name.as_str()).copied() else {
                    source.note(draft, used, Advice::UnknownFenceDevice { name });
                    continue;
                };
                if text(device, "agent") == "fence_manual" {
                    source.note(draft, used, Advice::ManualFencing);
                    continue;
                }
                let parameters = parameters(device, used);
                // A device that switches off and on again is there twice. One resource does both.
                let id = known.entry((name, parameters)).or_insert_with_key(|(name, parameters)| {
                    add_device(&text(node, "name"), name, device, parameters, &unfenced, draft)
                });
                if in_level.insert(id.clone()) {
                    level.push(id.clone());
                }
            }
            levels.extend((!level.is_empty()).then_some(level));
        }
        // Without levels, the cluster tries the devices of a node one after the other. So a single device needs none.
        if levels.len() > 1 || levels.iter().any(|level| level.len() > 1) {
            topology.push((text(node, "name"), levels));
        }
    }
    if !topology.is_empty() {
        draft.commands.push(Command::FencingTopology(topology));
    }
}

/// Merges the parameters of a device with those for the node.
fn parameters(device: ElementRef<'_>, used: ElementRef<'_>) -> Pairs {
    let own: FxHashSet<&str> = used.attributes().map(|(name, _)| name).collect();
    let common = device.attributes().filter(|(name, _)| !own.contains(name));
    let all = common.chain(used.attributes()).filter(|(name, _)| !NO_PARAMETERS.contains(name));
    let renamed = |name: &str| RENAMED.iter().find(|(old, _)| *old == name).map_or(name, |(_, new)| *new).to_owned();
    all.map(|(name, value)| (renamed(name), value.to_owned())).collect()
}

/// Adds the resource of a device for a node. Returns its id.
fn add_device(
    node: &str,
    name: &str,
    device: ElementRef<'_>,
    parameters: &Pairs,
    unfenced: &FxHashSet<&str>,
    draft: &mut Draft<'_>,
) -> String {
    let short = short(node);
    let id = draft.ids.take(&if name.contains(short) { name.to_owned() } else { format!("{name}-{short}") });
    let mut parameters = parameters.clone();
    parameters.push(("pcmk_host_list".to_owned(), node.to_owned()));
    let mut primitive = draft.primitive(&id, &format!("stonith:{}", text(device, "agent")), parameters);
    if unfenced.contains(name) {
        primitive.meta.push(("provides".to_owned(), "unfencing".to_owned()));
    }
    draft.commands.push(Command::Primitive(primitive));
    id
}
