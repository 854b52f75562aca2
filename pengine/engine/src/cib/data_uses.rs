//! Finds the services whose data is on a configured file system, although no colocation or group keeps the two together.

use std::collections::BTreeMap;

use petgraph::unionfind::UnionFind;
use rustc_hash::FxHashMap;

use super::edit::is_resource;
use super::{ConfiguredResource, ElementRef, TieGraph, TieKind};

/// Where well-known agents and units have their data, unless the named parameter says otherwise.
const USUAL_DATA: [(&[&str], Option<&str>, &[&str]); 3] = [
    (&["mysql", "mysqld", "mariadb", "galera"], Some("datadir"), &["/var/lib/mysql"]),
    (&["pgsql", "pgsqlms", "postgresql"], Some("pgdata"), &["/var/lib/pgsql/data", "/var/lib/postgresql"]),
    (&["apache", "apache2", "httpd", "nginx"], None, &["/var/www/html"]),
];

/// A primitive has data in a directory that other primitives mount.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DataUse<'c> {
    /// The id of the primitive.
    pub service: &'c str,
    /// The mount point.
    pub directory: &'c str,
    /// The ids of the primitives that mount it. Any one of them will do.
    pub file_systems: Vec<&'c str>,
    /// Order constraints connect the service with one of them.
    pub is_ordered: bool,
}

/// The uses of file systems that no colocation or group covers, in the CIB with this root. Any colocation counts, also a weak or negative
/// one: whoever has written it has decided where the two run.
#[must_use]
pub fn untied_data_uses(cib: ElementRef<'_>) -> Vec<DataUse<'_>> {
    let mut mounts: BTreeMap<&str, Vec<ElementRef<'_>>> = BTreeMap::new();
    for primitive in primitives(cib) {
        if let Some(directory) = mount_point(primitive) {
            mounts.entry(directory).or_default().push(primitive);
        }
    }
    if mounts.is_empty() {
        return Vec::new();
    }
    let mut uses = Vec::new();
    for service in primitives(cib) {
        let own = mount_point(service);
        let mut directories: Vec<&str> =
            paths(service).into_iter().filter_map(|path| mounted_above(path, own, &mounts)).collect();
        directories.sort_unstable();
        directories.dedup();
        for directory in directories {
            let mounters = mounts.get(directory).map_or(&[][..], Vec::as_slice);
            // The instances of a clone can't all use a file system that only one node has, so they mean a local directory.
            let mounters = mounters.iter().filter(|&&mounter| is_cloned(mounter) || !is_cloned(service));
            let file_systems: Vec<&str> = mounters.filter_map(|mounter| mounter.id()).collect();
            if let Some(service) = service.id().filter(|_| !file_systems.is_empty()) {
                uses.push(DataUse { service, directory, file_systems, is_ordered: false });
            }
        }
    }
    if !uses.is_empty() {
        let together = Connections::of(cib, |kind| kind.affects_plans() && !matches!(kind, TieKind::Order { .. }));
        uses.retain(|data| !together.connect(data));
    }
    if !uses.is_empty() {
        let ordered = Connections::of(cib, |kind| matches!(kind, TieKind::Whole | TieKind::Order { must: true }));
        for data in &mut uses {
            data.is_ordered = ordered.connect(data);
        }
    }
    uses
}

/// The primitives that use the paths of a node. One in a bundle has those of its container.
fn primitives(cib: ElementRef<'_>) -> Vec<ElementRef<'_>> {
    let sections = cib.children_named("configuration").flat_map(|configuration| configuration.children_named("resources"));
    let (mut found, mut open) = (Vec::new(), Vec::from_iter(sections));
    while let Some(parent) = open.pop() {
        for child in parent.children().filter(|child| is_resource(child.name()) && child.name() != "bundle") {
            if child.name() == "primitive" { found.push(child) } else { open.push(child) }
        }
    }
    found
}

fn is_cloned(primitive: ElementRef<'_>) -> bool {
    primitive.ancestry().any(|at| matches!(at.name(), "clone" | "master"))
}

fn mount_point(primitive: ElementRef<'_>) -> Option<&str> {
    let resource = Some(ConfiguredResource::of(primitive)).filter(|resource| resource.agent() == Some("Filesystem"))?;
    Some(resource.parameter("directory")?.trim_end_matches('/')).filter(|directory| directory.starts_with('/'))
}

/// The absolute paths in the parameters of a primitive, also among options such as `--data=/srv` or `-v /srv:/data`.
fn paths(primitive: ElementRef<'_>) -> Vec<&str> {
    let resource = ConfiguredResource::of(primitive);
    // Recovery must never wait for a file system.
    if resource.is_fence_device() || resource.agent() == Some("remote") {
        return Vec::new();
    }
    let mut paths = Vec::new();
    for value in resource.pairs("instance_attributes").filter_map(|pair| pair.attr("value")) {
        // After a colon comes the path on another machine, or in a container.
        let words = value.split([' ', '=', ',']).filter(|word| word.starts_with('/')).filter_map(|word| word.split(':').next());
        paths.extend(words.chain(Some(value).filter(|value| value.starts_with('/'))));
    }
    let agent = resource.agent().unwrap_or_default().trim_end_matches(".service");
    for (agents, parameter, usual) in USUAL_DATA {
        if agents.contains(&agent) && parameter.is_none_or(|name| resource.parameter(name).is_none()) {
            paths.extend(usual);
        }
    }
    paths
}

/// The innermost mount point that has a path. `own` is what the primitive with that path mounts itself.
fn mounted_above<'c, T>(path: &str, own: Option<&str>, mounts: &BTreeMap<&'c str, T>) -> Option<&'c str> {
    let mut rest = path;
    loop {
        if let Some((&directory, _)) = mounts.get_key_value(rest).filter(|_| Some(rest) != own) {
            return Some(directory);
        }
        rest = rest.rsplit_once('/')?.0;
    }
}

/// Which resources some kinds of ties connect, directly or through others.
struct Connections<'c> {
    sets: UnionFind<usize>,
    /// The first tie that names each resource.
    ties: FxHashMap<&'c str, usize>,
}

impl<'c> Connections<'c> {
    fn of(cib: ElementRef<'c>, is_wanted: impl Fn(TieKind) -> bool) -> Self {
        let graph = TieGraph::of(cib, is_wanted);
        let (mut sets, mut ties) = (UnionFind::new(graph.iter().count()), FxHashMap::default());
        for (number, tie) in graph.iter().enumerate() {
            for name in graph.with_meant(tie.names()) {
                sets.union(*ties.entry(name).or_insert(number), number);
            }
        }
        Self { sets, ties }
    }

    fn connect(&self, data: &DataUse<'_>) -> bool {
        let Some(&own) = self.ties.get(data.service) else { return false };
        data.file_systems.iter().filter_map(|id| self.ties.get(id)).any(|&other| self.sets.equiv(own, other))
    }
}
