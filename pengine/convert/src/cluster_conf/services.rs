//! Services of rgmanager: a group for each, with its resources in the order of their starts.

use rustc_hash::{FxHashMap, FxHashSet};

use super::super::corosync::CorosyncNode;
use super::super::draft::Draft;
use super::super::drbd::{add_device, relate_to_device};
use super::super::notes::Advice;
use super::domains::{Domain, read_domains, restrict};
use super::kinds::start_order;
use super::resources::{Attributes, convert};
use super::{Source, is_on, text};
use pengine::cib::{ElementRef, Score};
use pengine::crm_language::draft::{Command, Member, Pairs, Primitive, pairs};

/// More exclusive services than any cluster needs. Each gets a constraint for each other service.
const MOST_EXCLUSIVE: usize = 32;

/// All services while they are converted.
struct Services<'f> {
    source: Source<'f>,
    domains: FxHashMap<String, Domain>,
    /// The resources that services refer to, by kind and name.
    shared: FxHashMap<(&'f str, &'f str), ElementRef<'f>>,
    /// The shared resources and the files of scripts that a service has used.
    used: FxHashSet<(&'f str, &'f str)>,
    /// The clones of file systems that several services use.
    clones: FxHashMap<&'f str, String>,
    /// The clones of DRBD devices, by the names of the devices.
    devices: FxHashMap<&'f str, String>,
    exports: u32,
    /// The new id of each service, by its kind and old name.
    ids: FxHashMap<String, String>,
}

/// The resources of a service.
#[derive(Default)]
struct Members {
    primitives: Vec<Primitive>,
    /// The clones of the file systems and of the DRBD devices that it needs.
    mounts: Vec<String>,
    devices: Vec<String>,
}

pub(super) fn convert_services(source: Source<'_>, nodes: &[CorosyncNode], draft: &mut Draft<'_>) {
    let name = |element: ElementRef<'_>| if element.name() == "ip" { "address" } else { "name" };
    let shared = source.at(["rm", "resources"]).flat_map(ElementRef::children);
    let mut services = Services {
        source,
        domains: read_domains(source, nodes, draft),
        shared: shared.filter_map(|element| Some(((element.name(), element.attr(name(element))?), element))).collect(),
        used: FxHashSet::default(),
        clones: FxHashMap::default(),
        devices: FxHashMap::default(),
        exports: 0,
        ids: FxHashMap::default(),
    };
    services.clone_shared_mounts(draft);
    let all: Vec<ElementRef<'_>> = source.file.root().children_named("rm").flat_map(ElementRef::children).collect();
    let mut alike: FxHashMap<_, Vec<ElementRef<'_>>> = FxHashMap::default();
    for element in &all {
        if let Some(script) = services.script_of_one_node(*element) {
            alike.entry(script).or_default().push(*element);
        }
    }
    for element in &all {
        match element.name() {
            "service" | "vm" => match services.script_of_one_node(*element).and_then(|script| alike.get_mut(&script)) {
                Some(instances) if instances.len() != 1 => services.convert_instances(&std::mem::take(instances), draft),
                _ => services.convert_service(*element, draft),
            },
            "failoverdomains" | "resources" => {}
            name => source.note(draft, *element, Advice::UnknownElement { name: name.to_owned(), similar: None }),
        }
    }
    services.relate(&all, draft);
    // Rgmanager leaves a service on its node unless a domain prefers another (OLD-30).
    if !services.ids.is_empty() {
        draft.rsc_defaults.extend(pairs(&[("resource-stickiness", "1")]));
    }
    for element in source.at(["rm", "resources"]).flat_map(ElementRef::children) {
        let name = element.attr(name(element)).unwrap_or_default();
        if !services.used.contains(&(element.name(), name)) && !services.clones.contains_key(name) {
            source.note(draft, element, Advice::UnusedResource { name: name.to_owned() });
        }
    }
}

impl<'f> Services<'f> {
    /// Makes a clone of each cluster file system that several services use.
    fn clone_shared_mounts(&mut self, draft: &mut Draft<'_>) {
        let mut counts: FxHashMap<&str, u32> = FxHashMap::default();
        for element in self.source.file.root().descendants().filter(|element| element.name() == "clusterfs") {
            if let Some(name) = element.attr("ref") {
                *counts.entry(name).or_default() += 1;
            }
        }
        for element in self.source.at(["rm", "resources"]).flat_map(|resources| resources.children_named("clusterfs")) {
            let Some(name) = element.attr("name").filter(|name| counts.get(name).is_some_and(|&count| count > 1)) else {
                continue;
            };
            let agent = convert("clusterfs", &Attributes { definition: None, used: element }, None, 0);
            agent.advice.into_iter().for_each(|advice| self.source.note(draft, element, advice));
            let id = draft.ids.take(name);
            let primitive = draft.primitive(&id, &agent.name, agent.parameters);
            draft.commands.push(Command::Primitive(primitive));
            let clone = draft.ids.take(&format!("{id}-clone"));
            let meta = pairs(&[("interleave", "true")]);
            draft.commands.push(Command::Clone { id: clone.clone(), resource: id, meta });
            self.clones.insert(name, clone);
        }
    }

    /// Returns the script and the settings of a service that may run on one node only, and has nothing else but shared mounts.
    fn script_of_one_node(&self, service: ElementRef<'f>) -> Option<(&'f str, Vec<(&'f str, &'f str)>)> {
        self.domains.get(service.attr("domain")?)?.only_node()?;
        let mount = |element: ElementRef<'f>| {
            element.attr("ref").filter(|name| element.name() == "clusterfs" && self.clones.contains_key(name))
        };
        let resources = || service.children().flat_map(ElementRef::descendants);
        let mut others = resources().filter(|element| mount(*element).is_none());
        let used = others.next().filter(|only| only.name() == "script" && others.next().is_none())?;
        let definition = used.attr("ref").and_then(|name| self.shared.get(&("script", name)).copied());
        let mut settings: Vec<_> = service.attributes().filter(|(name, _)| !matches!(*name, "name" | "domain")).collect();
        settings.extend(resources().filter_map(mount).map(|name| ("clusterfs", name)));
        settings.sort_unstable();
        Some((Attributes { definition, used }.get("file")?, settings))
    }

    /// Makes one clone of services that run the same script, each on its own node (OLD-32).
    fn convert_instances(&mut self, services: &[ElementRef<'f>], draft: &mut Draft<'_>) {
        let Some(&first) = services.first() else { return };
        let Members { primitives: mut members, mounts, .. } = self.members(first, &text(first, "name"), draft);
        let mut meta = settings(first, &mut members);
        meta.extend(pairs(&[("interleave", "true")]));
        let Some(script) = members.pop() else { return };
        let id = draft.ids.take(&format!("{}-clone", script.id));
        draft.commands.push(Command::Clone { id: id.clone(), resource: script.id.clone(), meta });
        draft.commands.push(Command::Primitive(script));
        let nodes = services.iter().filter_map(|service| self.domains.get(service.attr("domain")?)?.only_node());
        restrict(&id, nodes, draft);
        for clone in mounts {
            relate_to_clone(&id, &clone, draft);
        }
        self.ids.extend(services.iter().map(|service| (format!("service:{}", text(*service, "name")), id.clone())));
    }

    fn convert_service(&mut self, service: ElementRef<'f>, draft: &mut Draft<'_>) {
        let name = text(service, "name");
        let id = draft.ids.take(&name);
        let Members { primitives: mut members, mounts, devices } = self.members(service, &id, draft);
        let domain = text(service, "domain");
        if let Some(domain) = self.domains.get(&domain) {
            devices.iter().for_each(|device| domain.apply_to_device(device, members.is_empty(), draft));
        }
        if members.is_empty() {
            match devices.into_iter().next() {
                Some(device) => drop(self.ids.insert(format!("service:{name}"), device)),
                None => self.source.note(draft, service, Advice::EmptyService { name }),
            }
            return;
        }
        let mut meta = settings(service, &mut members);
        if let Some(stickiness) = self.domains.get(&domain).and_then(Domain::stickiness) {
            meta.push(("resource-stickiness".to_owned(), stickiness.to_string()));
        }
        if let [single] = members.as_mut_slice() {
            single.id.clone_from(&id);
            single.meta.extend(meta);
            draft.commands.extend(members.into_iter().map(Command::Primitive));
        } else {
            let ids = members.iter().map(|member| member.id.clone()).collect();
            draft.commands.extend(members.into_iter().map(Command::Primitive));
            draft.commands.push(Command::Group { id: id.clone(), members: ids, meta });
        }
        for clone in mounts {
            relate_to_clone(&id, &clone, draft);
        }
        for device in devices {
            relate_to_device(&id, &device, draft);
        }
        match self.domains.get(&domain) {
            Some(domain) => domain.apply(&id, draft),
            None if domain.is_empty() => {}
            None => self.source.note(draft, service, Advice::UnknownDomain { name: domain }),
        }
        self.ids.insert(format!("{}:{name}", service.name()), id);
    }

    /// Converts the resources of a service: each before what is inside it, and neighbours in the order of their kinds (OLD-31).
    fn members(&mut self, service: ElementRef<'f>, id: &str, draft: &mut Draft<'_>) -> Members {
        let mut members = Members::default();
        // Each entry has the folder of the file system around it.
        let mut open: Vec<(ElementRef<'f>, Option<&'f str>)> = Vec::new();
        let add_children = |open: &mut Vec<_>, parent: ElementRef<'f>, mount: Option<&'f str>| {
            let mut children: Vec<_> = parent.children().map(|child| (child, mount)).collect();
            children.sort_by_key(|(child, _)| start_order(child.name()));
            open.extend(children.into_iter().rev());
        };
        if service.name() == "vm" {
            open.push((service, None));
        } else {
            add_children(&mut open, service, None);
        }
        while let Some((element, mount)) = open.pop() {
            let kind = element.name();
            let definition = element.attr("ref").and_then(|name| {
                let definition = self.shared.get(&(kind, name)).copied();
                if definition.is_none() {
                    self.source.note(draft, element, Advice::UnknownReference { kind: kind.to_owned(), name: name.to_owned() });
                } else if !self.clones.contains_key(name) && !self.used.insert((kind, name)) && kind != "script" {
                    self.source.note(draft, element, Advice::Copy { name: name.to_owned() });
                }
                definition
            });
            let attributes = Attributes { definition, used: element };
            add_children(&mut open, element, attributes.get("mountpoint").or(mount));
            if element.attr("ref").is_some() && definition.is_none() {
                continue;
            }
            if let Some(clone) = element.attr("ref").and_then(|name| self.clones.get(name)).filter(|_| kind == "clusterfs") {
                members.mounts.push(clone.clone());
                continue;
            }
            if let Some(name) = attributes.get("resource").filter(|_| kind == "drbd") {
                members.devices.push(self.devices.entry(name).or_insert_with(|| add_device(name, draft)).clone());
                continue;
            }
            self.exports += u32::from(kind == "nfsclient");
            let agent = convert(kind, &attributes, mount, self.exports);
            let place = definition.unwrap_or(element);
            agent.advice.into_iter().for_each(|advice| self.source.note(draft, place, advice));
            if agent.name.is_empty() {
                continue;
            }
            if let Some(file) = attributes.get("file").filter(|file| kind == "script" && !self.used.insert(("file", file))) {
                self.source.note(draft, element, Advice::Copy { name: file.to_owned() });
            }
            let fallback = format!("{id}-{kind}");
            let member = if kind == "vm" {
                id.to_owned()
            } else {
                draft.ids.take_first(&[attributes.get("name").unwrap_or(&fallback), &fallback])
            };
            let mut primitive = draft.primitive(&member, &agent.name, agent.parameters);
            if kind == "vm" {
                primitive.meta.extend(pairs(&[("allow-migrate", "true")]));
            }
            members.primitives.push(primitive);
        }
        members
    }

    /// Adds what services mean for each other: dependencies, and services that want a node for themselves.
    fn relate(&self, all: &[ElementRef<'f>], draft: &mut Draft<'_>) {
        let id = |element: &ElementRef<'_>| self.ids.get(&format!("{}:{}", element.name(), text(*element, "name")));
        // A service that has only a DRBD device runs where that is promoted.
        let devices: FxHashSet<&String> = self.devices.values().collect();
        let member = |id: &String, state| if devices.contains(id) { Member::with_state(id, state) } else { Member::new(id) };
        for element in all {
            let Some((dependent, needed)) = id(element).zip(element.attr("depend")) else { continue };
            let Some(first) = self.ids.get(needed) else {
                self.source.note(
                    draft,
                    *element,
                    Advice::UnknownReference { kind: "service".to_owned(), name: needed.to_owned() },
                );
                continue;
            };
            let order = draft.ids.take(&format!("{first}-before-{dependent}"));
            draft.commands.push(Command::Order {
                id: order,
                score: Some(if text(*element, "depend_mode") == "soft" { Score::ZERO } else { Score::INFINITY }),
                first: member(first, "promote"),
                // Without an action of its own, it would get that of the first.
                then: if devices.contains(first) && !devices.contains(dependent) {
                    Member::with_state(dependent, "start")
                } else {
                    member(dependent, "promote")
                },
                is_symmetrical: true,
            });
        }
        for element in all.iter().filter(|element| is_on(**element, "exclusive")).take(MOST_EXCLUSIVE) {
            let Some(exclusive) = id(element) else { continue };
            self.source.note(draft, *element, Advice::Exclusive);
            for other in all.iter().filter_map(id).filter(|other| *other != exclusive) {
                let colocation = draft.ids.take(&format!("{exclusive}-without-{other}"));
                draft.commands.push(Command::Colocation {
                    id: colocation,
                    score: Score::MINUS_INFINITY,
                    resource: member(exclusive, "Promoted"),
                    with: member(other, "Promoted"),
                });
            }
        }
    }
}

/// Runs a service where a clone runs, and after its start.
fn relate_to_clone(service: &str, clone: &str, draft: &mut Draft<'_>) {
    let (resource, with) = (Member::new(service), Member::new(clone));
    let id = draft.ids.take(&format!("{service}-with-{clone}"));
    draft.commands.push(Command::Colocation { id, score: Score::INFINITY, resource: resource.clone(), with: with.clone() });
    let id = draft.ids.take(&format!("{clone}-before-{service}"));
    draft.commands.push(Command::Order { id, score: Some(Score::INFINITY), first: with, then: resource, is_symmetrical: true });
}

/// Converts `autostart` and `recovery`. Returns the meta-attributes of the service.
fn settings(service: ElementRef<'_>, members: &mut [Primitive]) -> Pairs {
    let mut meta = Pairs::new();
    if service.attr("autostart").is_some() && !is_on(service, "autostart") {
        meta.extend(pairs(&[("target-role", "Stopped")]));
    }
    match text(service, "recovery").as_str() {
        "relocate" => meta.extend(pairs(&[("migration-threshold", "1")])),
        "disable" => {
            let monitors = members.iter_mut().flat_map(|member| &mut member.operations);
            monitors.for_each(|monitor| monitor.attributes.extend(pairs(&[("on-fail", "stop")])));
        }
        _ => {
            if let Some(restarts) =
                service.attr("max_restarts").and_then(|text| text.parse::<u32>().ok()).filter(|&most| most > 0)
            {
                meta.push(("migration-threshold".to_owned(), restarts.saturating_add(1).to_string()));
            }
            if let Some(time) = service.attr("restart_expire_time").filter(|time| *time != "0") {
                meta.push(("failure-timeout".to_owned(), time.to_owned()));
            }
        }
    }
    meta
}
