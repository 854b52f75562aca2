//! Reads the configuration of a bundle, and derives the options of its containers (RSC-100 to RSC-111).

use crate::cib::{ElementRef, leading_integer, parse_bool, xml_id};
use crate::model::Replica;

/// The default port of connections.
const DEFAULT_PORT: &str = "3121";

/// The path of the cluster's authentication key, on hosts and in containers.
const KEY_FILE: &str = "/etc/pacemaker/authkey";

/// The directory for the logs of containers.
const LOG_ROOT: &str = "/var/log/pacemaker/bundles";

/// The configuration of a bundle.
pub(super) struct BundleConfig<'c> {
    pub id: &'c str,
    pub technology: &'static str,
    pub container: ElementRef<'c>,
    pub network: Option<ElementRef<'c>>,
    pub content: Option<ElementRef<'c>>,
    pub promoted_max: u32,
    pub replica_count: u32,
    pub per_host: u32,
    pub first_address: Option<&'c str>,
    pub mounts: Vec<Mount>,
    pub ports: Vec<(String, String)>,
}

pub(super) struct Mount {
    pub source: String,
    pub target: String,
    pub options: Option<String>,
    pub per_replica: bool,
}

/// The container of each node of a bundle, in the order of the replicas. A bundle without a resource inside has no nodes.
pub(crate) fn containers_of_nodes(bundle: ElementRef<'_>) -> impl Iterator<Item = String> {
    let config = BundleConfig::read(bundle).filter(|config| config.content.is_some());
    config.into_iter().flat_map(|config| (0..config.replica_count).map(move |offset| config.container_id(offset)))
}

impl<'c> BundleConfig<'c> {
    pub fn read(element: ElementRef<'c>) -> Option<Self> {
        let technology = ["docker", "podman"].into_iter().find(|name| element.child(name).is_some())?;
        let container = element.child(technology)?;
        let network = element.child("network");
        let promoted_max = number(container, "promoted-max", 0, 0);
        let replicas_default = if promoted_max > 0 { promoted_max } else { 1 };
        Some(Self {
            id: element.id()?,
            technology,
            container,
            network,
            content: element.child("primitive"),
            promoted_max,
            replica_count: number(container, "replicas", replicas_default, 1),
            per_host: number(container, "replicas-per-host", 1, 1),
            first_address: network.and_then(|network| network.attr("ip-range-start")),
            mounts: read_mounts(element),
            ports: read_ports(network),
        })
    }

    /// Checks that a resource inside the bundle can be reached over the network. Without IP addresses, a host can have only one
    /// replica (RSC-104, RSC-105).
    pub fn apply_network_limits(&mut self) -> Option<()> {
        let has_port = self.network.is_some_and(|network| network.attr("control-port").is_some());
        if self.first_address.is_none() {
            if !has_port {
                return None;
            }
            self.per_host = 1;
        }
        Some(())
    }

    /// The id of a replica's container (RSC-110).
    pub fn container_id(&self, offset: u32) -> String {
        xml_id(&format!("{}-{}-{offset}", self.id, self.technology))
    }

    pub fn control_port(&self) -> &'c str {
        self.network.and_then(|network| network.attr("control-port")).unwrap_or(DEFAULT_PORT)
    }

    /// Adds the mounts and ports that a container with a resource inside needs (RSC-106).
    pub fn add_defaults(&mut self) {
        let plain = |source: &str, target: &str, per_replica: bool| Mount {
            source: source.to_owned(),
            target: target.to_owned(),
            options: None,
            per_replica,
        };
        let has_log = self.mounts.iter().any(|mount| mount.target == "/var/log");
        self.mounts.push(plain(KEY_FILE, KEY_FILE, false));
        if !has_log {
            self.mounts.push(plain(LOG_ROOT, "/var/log", true));
        }
        let port = self.control_port().to_owned();
        self.ports.push((port.clone(), port));
    }

    /// Returns the options that make the names of all replicas known in each container (RSC-107).
    pub fn host_options(&self, replicas: &[Replica]) -> String {
        let add_host = self.network.and_then(|network| network.attr("add-host")).and_then(parse_bool) != Some(false);
        let mut text = String::new();
        for replica in replicas {
            let Some(address) = &replica.address else { continue };
            let name = format!("{}-{}", self.id, replica.offset);
            text += &if add_host { format!(" --add-host={name}:{address}") } else { format!(" --hosts-entry={address}={name}") };
        }
        text
    }

    /// Returns the container's `run_opts`. The exact text matters, because it is part of digests (RSC-111).
    pub fn run_options(&self, replica: &Replica, host_options: &str) -> String {
        let name = format!("{}-{}", self.id, replica.offset);
        let mut text = String::new();
        if self.technology == "docker" {
            text += " --restart=no";
        }
        if self.first_address.is_some() {
            text += &format!(" -h {name}");
        }
        text += " -e PCMK_stderr=1";
        let network = self.container.attr("network");
        if let Some(network) = network {
            text += &format!(" --net={network}");
        }
        text += &format!(" -e PCMK_remote_port={}", self.control_port());
        for mount in &self.mounts {
            let subdirectory = if mount.per_replica { format!("/{name}") } else { String::new() };
            text += &format!(" -v {}{subdirectory}:{}", mount.source, mount.target);
            if let Some(options) = &mount.options {
                text += &format!(":{options}");
            }
        }
        for (source, target) in &self.ports {
            match &replica.address {
                Some(address) => text += &format!(" -p {address}:{source}:{target}"),
                None if network == Some("host") => {}
                None => text += &format!(" -p {source}:{target}"),
            }
        }
        if let Some(options) = self.container.attr("options") {
            text += &format!(" {options}");
        }
        text + " " + host_options
    }
}

fn number(element: ElementRef<'_>, name: &str, default: u32, minimum: u32) -> u32 {
    let Some(text) = element.attr(name) else { return default };
    let value = leading_integer(text).map_or(0, |number| number.value.clamp(0, i64::from(i32::MAX)));
    u32::try_from(value).unwrap_or(minimum).max(minimum)
}

fn read_mounts(bundle: ElementRef<'_>) -> Vec<Mount> {
    let mappings = bundle.child("storage").into_iter().flat_map(|storage| storage.children_named("storage-mapping"));
    let read = |mapping: ElementRef<'_>| {
        let plain = mapping.attr("source-dir");
        Some(Mount {
            source: plain.or_else(|| mapping.attr("source-dir-root"))?.to_owned(),
            target: mapping.attr("target-dir")?.to_owned(),
            options: mapping.attr("options").map(str::to_owned),
            per_replica: plain.is_none(),
        })
    };
    mappings.filter_map(read).collect()
}

fn read_ports(network: Option<ElementRef<'_>>) -> Vec<(String, String)> {
    let mappings = network.into_iter().flat_map(|network| network.children_named("port-mapping"));
    let read = |mapping: ElementRef<'_>| {
        let (source, target) = match mapping.attr("port") {
            Some(port) => (port, mapping.attr("internal-port")),
            None => (mapping.attr("range")?, None),
        };
        (!source.is_empty()).then(|| (source.to_owned(), target.unwrap_or(source).to_owned()))
    };
    mappings.filter_map(read).collect()
}
