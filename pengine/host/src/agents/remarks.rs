//! Compares the resources that a change adds or alters with the agents of this machine.

use std::collections::HashMap;
use std::path::Path;

use pengine::agent::{AgentFinding, AgentMetadata, AgentName, check, nearest, suggestion};
use pengine::check::is_meta_attribute;
use pengine::cib::{ConfiguredResource, ElementRef, single_unit, untied_data_uses, write_xml};
use pengine::guards_of_removed;

use super::addresses::{against_clone, claim, conflict, mistake};
use super::mounts::{exclusive_device, second_mount, wrong_mount_point};
use super::{AgentCatalog, MetadataError, agent_of, unit_name};

/// The provider of the agents that `pengined` has itself. They are missing until it has run.
const OWN_PROVIDER: &str = "pengine";

/// How serious a remark is.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum RemarkKind {
    /// The agent isn't installed here, but other machines may have it.
    Absent,
    /// A name or a parameter looks wrong.
    Doubtful,
    /// The agent of a resource is replaced by a misspelt one. That would stop it.
    Harmful,
    /// The change writes a value that the agent rules out, or a typo in the name of a parameter. Or it lifts a ban that protects data.
    Mistaken,
    /// A new resource has an agent or a parameter that is probably misspelt. Other machines may have it all the same.
    Misspelt,
    /// A resource lacks a required parameter, or has the address of another one. A later change may set that right.
    Unworkable,
}

/// What is wrong with a resource.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Remark {
    /// How serious it is.
    pub kind: RemarkKind,
    /// The text, which begins with the resource.
    pub text: String,
    /// The id of the resource or the alert.
    pub id: String,
}

impl Remark {
    /// Whether it is likely to hold on the nodes, too, whatever versions of the agents they have.
    #[must_use]
    pub fn is_mistake(&self) -> bool {
        !matches!(self.kind, RemarkKind::Absent | RemarkKind::Doubtful)
    }

    /// Whether `pengine` and the console refuse a change with this remark, unless it is forced.
    #[must_use]
    pub fn refuses_change(&self) -> bool {
        matches!(self.kind, RemarkKind::Harmful | RemarkKind::Mistaken)
    }
}

impl AgentCatalog {
    /// Remarks about the primitives, templates and alerts that differ between two documents. Each agent is called once.
    pub fn remarks(&self, before: ElementRef<'_>, after: ElementRef<'_>) -> Vec<Remark> {
        let known: HashMap<&str, ElementRef<'_>> = primitives(before).collect();
        let present: HashMap<&str, ElementRef<'_>> = primitives(after).collect();
        let mut similar = HashMap::new();
        let mut remarks = missing_alert_programs(before, after);
        remarks.extend(lifted_guards(before, after));
        remarks.extend(newly_untied(before, after));
        remarks.extend(second_mounts(&known, after));
        let is_changed = |id, primitive| known.get(id).is_none_or(|&old| write_xml(old) != write_xml(primitive));
        let mut owners: HashMap<String, Vec<(&str, ElementRef<'_>)>> = HashMap::new();
        for (id, primitive) in primitives(after) {
            claim(primitive).into_iter().for_each(|address| owners.entry(address).or_default().push((id, primitive)));
        }
        for (id, primitive) in primitives(after) {
            let old = known.get(id).copied();
            let mut remark = |kind, text| remarks.push(Remark { kind, text: format!("{id}: {text}"), id: id.to_owned() });
            if let Some(reason) = against_its_clone(primitive).filter(|_| old.and_then(against_its_clone).is_none()) {
                remark(RemarkKind::Doubtful, reason);
            }
            let new_unit = single_unit(primitive).filter(|&unit| old.and_then(single_unit) != Some(unit)).map(unit_name);
            if let Some(unit) = new_unit.filter(|unit| self.folders.is_enabled(unit)) {
                let text = format!("{unit} also starts at boot. Each node disables it, because only the cluster may start it");
                remark(RemarkKind::Doubtful, text);
            }
            let Some(agent) = agent_of(ConfiguredResource::of(primitive).agent_element()).filter(|_| is_changed(id, primitive))
            else {
                continue;
            };
            let metadata = self.metadata(&agent);
            let examine = |primitive| examine(primitive, &agent, metadata.as_deref().ok());
            // An old mistake must not block other changes, nor a new name for its resource.
            let is_renamed =
                || known.iter().find(|(id, old)| !present.contains_key(*id) && has_same_parameters(**old, primitive));
            let old_remarks = old.or_else(|| is_renamed().map(|(_, old)| *old)).map(examine).unwrap_or_default();
            for found in examine(primitive) {
                remark(if old_remarks.contains(&found) { RemarkKind::Doubtful } else { found.0 }, found.1);
            }
            let rivals = claim(primitive).and_then(|address| owners.get(&address)).map_or(&[][..], Vec::as_slice);
            // Of two new resources, only the second one gets the remark.
            let is_first = rivals.first().is_some_and(|&(first, _)| first == id);
            let rivals = rivals.iter().filter(|&&(id, rival)| !is_first || !is_changed(id, rival)).map(|&(_, rival)| rival);
            if let Some(text) = conflict(primitive, rivals) {
                remark(RemarkKind::Unworkable, text);
            }
            match metadata {
                Err(error) if error.problem == MetadataError::NotInstalled && !is_own_agent(&agent) => {
                    let former = old.and_then(agent_of).filter(|former| *former != agent).map(|former| former.to_string());
                    // The daemon may have folders of agents that this program doesn't know, so the former name is a hint, too.
                    let like_former = || nearest(&agent.to_string(), former.iter().map(String::as_str)).map(str::to_owned);
                    let meant =
                        similar.entry(agent.clone()).or_insert_with(|| self.meant_by(&agent)).clone().or_else(like_former);
                    let kind = match (&former, &meant) {
                        (Some(_), Some(_)) => RemarkKind::Harmful,
                        // The change of another setting is no occasion to repeat this.
                        (None, None) if old.is_some() => continue,
                        (None, None) => RemarkKind::Absent,
                        (None, Some(meant)) if is_slip(&agent.to_string(), meant) => RemarkKind::Misspelt,
                        (None, Some(_)) | (Some(_), None) => RemarkKind::Doubtful,
                    };
                    remark(kind, format!("{error}{}", suggestion(meant.as_deref())));
                }
                _ => {}
            }
        }
        remarks
    }

    /// The installed agent that a missing one may stand for. Another class may have its name, such as `stonith:fence_ipmilan`.
    pub fn meant_by(&self, agent: &AgentName) -> Option<String> {
        self.find(&agent.type_name).first().map(ToString::to_string).or_else(|| self.similar(&agent.to_string()))
    }
}

/// The remarks about resources that begin to mount a device which another one has. Of two new ones, only the second gets a remark.
fn second_mounts(known: &HashMap<&str, ElementRef<'_>>, after: ElementRef<'_>) -> Vec<Remark> {
    let old_devices: Vec<&str> = known.values().copied().filter_map(exclusive_device).collect();
    let mounts = primitives(after).filter_map(|(id, primitive)| Some((id, primitive, exclusive_device(primitive)?)));
    let (old, new): (Vec<_>, Vec<_>) =
        mounts.partition(|&(id, _, device)| known.get(id).copied().and_then(exclusive_device) == Some(device));
    let mut mounters: HashMap<&str, Vec<ElementRef<'_>>> = HashMap::new();
    for (_, primitive, device) in old {
        mounters.entry(device).or_default().push(primitive);
    }
    let mut remarks = Vec::new();
    for (id, primitive, device) in new {
        let others = mounters.entry(device).or_default();
        // A new name for one of them adds no mount.
        let is_added = old_devices.iter().filter(|&&old| old == device).count() <= others.len();
        if let Some(text) = second_mount(primitive, others.iter().copied()).filter(|_| is_added) {
            remarks.push(Remark { kind: RemarkKind::Mistaken, text: format!("{id}: {text}"), id: id.to_owned() });
        }
        others.push(primitive);
    }
    remarks
}

/// The remarks about services that a change leaves without a tie to the file system with their data.
fn newly_untied(before: ElementRef<'_>, after: ElementRef<'_>) -> Vec<Remark> {
    let known = untied_data_uses(before);
    let mut remarks = Vec::new();
    for data in untied_data_uses(after) {
        if known.iter().all(|old| (old.service, old.directory) != (data.service, data.directory)) {
            let (id, directory, mounter) = (data.service, data.directory, data.file_systems.join(" or "));
            let text = format!(
                "{id}: its data is in {directory}, so it starts only where {mounter} has mounted that. Put both into a group, or add a \
                 colocation and an order, so that they also stop and move together"
            );
            remarks.push(Remark { kind: RemarkKind::Doubtful, text, id: id.to_owned() });
        }
    }
    remarks
}

/// The remarks about bans that guard data, and that a change removes together with their resources. No agent is called.
#[must_use]
pub fn lifted_guards(before: ElementRef<'_>, after: ElementRef<'_>) -> Vec<Remark> {
    guards_of_removed(before, after).into_iter().map(lifted_guard).collect()
}

fn lifted_guard((guard, id): (&str, &str)) -> Remark {
    let text = format!(
        "{id}: its removal also lifts {guard}, so outdated data could be used if the resource comes back. Wait until the replica has \
         caught up, or stop the resource and delete that constraint first"
    );
    Remark { kind: RemarkKind::Mistaken, text, id: id.to_owned() }
}

/// Whether two names differ by one letter. With a digit, or by more, they may well be those of two agents.
fn is_slip(name: &str, meant: &str) -> bool {
    let digits = |text: &str| String::from_iter(text.chars().filter(char::is_ascii_digit));
    strsim::damerau_levenshtein(&name.to_lowercase(), &meant.to_lowercase()) <= 1 && digits(name) == digits(meant)
}

/// What is wrong with the parameters of a primitive or template.
fn examine(resource: ElementRef<'_>, agent: &AgentName, metadata: Option<&AgentMetadata>) -> Vec<(RemarkKind, String)> {
    let mut found: Vec<_> =
        mistake(resource).or_else(|| wrong_mount_point(resource)).map(|text| (RemarkKind::Mistaken, text)).into_iter().collect();
    let Some(metadata) = metadata else { return found };
    // A template and its primitives complete each other.
    let is_whole = resource.name() == "primitive" && resource.attr("template").is_none();
    // A parameter may come from another set, or from a group or clone.
    let has_references = resource.descendants().any(|part| part.attr("id-ref").is_some())
        || resource.parent().is_some_and(|whole| whole.child("instance_attributes").is_some());
    let findings = check(metadata, parameters_of(resource));
    let lacks_one = is_whole && findings.iter().any(|finding| matches!(finding, AgentFinding::Missing { .. }));
    for finding in findings {
        let kind = match finding {
            AgentFinding::WrongValue { .. } | AgentFinding::Unknown { meant: Some(_), .. } => RemarkKind::Mistaken,
            AgentFinding::Unknown { .. } if lacks_one => RemarkKind::Misspelt,
            AgentFinding::Missing { .. } if !is_whole => continue,
            // Fence agents also get parameters from the cluster and from their own files.
            AgentFinding::Missing { .. } if !ConfiguredResource::of(resource).is_fence_device() && !has_references => {
                RemarkKind::Unworkable
            }
            _ => RemarkKind::Doubtful,
        };
        found.push((kind, finding.message(agent)));
    }
    let is_parameter = |name: &&str| metadata.parameter(name).is_some();
    let meta = resource.children_named("meta_attributes").flat_map(ElementRef::children).filter_map(|pair| pair.attr("name"));
    for name in meta.filter(is_parameter).filter(|name| !is_meta_attribute(name)) {
        found.push((RemarkKind::Mistaken, format!("'{name}' is a parameter of {agent}, but is set as a meta-attribute")));
    }
    for op in resource.children_named("operations").flat_map(ElementRef::children) {
        let operation = op.attr("name").unwrap_or_default();
        let is_only_there = |name: &&str| *name != "OCF_CHECK_LEVEL" && parameters_of(resource).all(|(own, _)| own != *name);
        for name in parameters_of(op).map(|(name, _)| name).filter(is_parameter).filter(is_only_there) {
            let text = format!("only the operation {operation} gets the parameter '{name}'; write it before 'op' if all need it");
            found.push((RemarkKind::Doubtful, text));
        }
    }
    found
}

fn has_same_parameters(one: ElementRef<'_>, other: ElementRef<'_>) -> bool {
    one.attr("type") == other.attr("type") && parameters_of(one).eq(parameters_of(other))
}

fn against_its_clone(primitive: ElementRef<'_>) -> Option<String> {
    let mut around = std::iter::successors(primitive.parent(), |element| element.parent());
    against_clone(primitive).filter(|_| around.any(|element| element.name() == "clone"))
}

/// Names the programs of new alerts that this machine lacks.
fn missing_alert_programs(before: ElementRef<'_>, after: ElementRef<'_>) -> Vec<Remark> {
    let known: Vec<_> = alerts(before).collect();
    let is_missing = |path: &str| Path::new(path).try_exists().is_ok_and(|exists| !exists);
    let missing = alerts(after).filter(|alert| !known.contains(alert) && is_missing(alert.1));
    missing
        .map(|(id, path)| Remark {
            kind: RemarkKind::Doubtful,
            text: format!("{id}: this machine has no program '{path}'"),
            id: id.to_owned(),
        })
        .collect()
}

fn alerts(root: ElementRef<'_>) -> impl Iterator<Item = (&str, &str)> {
    let all = root.child("configuration").and_then(|configuration| configuration.child("alerts"));
    all.into_iter().flat_map(ElementRef::children).filter_map(|alert| alert.id().zip(alert.attr("path")))
}

/// Whether `pengined` brings this agent itself.
#[must_use]
pub fn is_own_agent(agent: &AgentName) -> bool {
    agent.provider.as_deref() == Some(OWN_PROVIDER)
        && ["Dlm", "Service", "Stateful", "postgresql"].contains(&agent.type_name.as_str())
}

/// The names and values of the parameters in the element of a resource.
pub fn parameters_of(resource: ElementRef<'_>) -> impl Iterator<Item = (&str, &str)> {
    let pairs = resource.children_named("instance_attributes").flat_map(ElementRef::children);
    pairs.filter_map(|pair| Some((pair.attr("name")?, pair.attr("value").unwrap_or_default())))
}

fn primitives(root: ElementRef<'_>) -> impl Iterator<Item = (&str, ElementRef<'_>)> {
    let resources =
        root.child("configuration").and_then(|at| at.child("resources")).into_iter().flat_map(ElementRef::descendants);
    resources
        .filter(|element| matches!(element.name(), "primitive" | "template"))
        .filter_map(|element| Some((element.id()?, element)))
}
