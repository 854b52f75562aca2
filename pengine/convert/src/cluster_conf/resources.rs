//! A resource of rgmanager as a primitive.

use super::super::notes::Advice;
use super::kinds::{KINDS, Kind};
use pengine::cib::ElementRef;
use pengine::crm_language::draft::{Pairs, pairs};

/// Attributes that say where a resource belongs, or that are converted in another place.
const STRUCTURE: &[&str] = &[
    "name",
    "ref",
    "domain",
    "autostart",
    "recovery",
    "exclusive",
    "max_restarts",
    "restart_expire_time",
    "depend",
    "depend_mode",
];

/// The agent of a resource with its parameters.
#[derive(Debug, Default)]
pub(super) struct Agent {
    pub(super) name: String,
    pub(super) parameters: Pairs,
    /// What a person has to know about it.
    pub(super) advice: Vec<Advice>,
}

/// The attributes of a resource: those of its definition, and those where it is used, which count more.
pub(super) struct Attributes<'f> {
    pub(super) definition: Option<ElementRef<'f>>,
    pub(super) used: ElementRef<'f>,
}

impl<'f> Attributes<'f> {
    pub(super) fn get(&self, name: &str) -> Option<&'f str> {
        let defined = self.definition.and_then(|definition| definition.attr(name));
        self.used.attr(name).or(defined).map(str::trim).filter(|value| !value.is_empty())
    }

    fn names(&self) -> Vec<&'f str> {
        let mut names: Vec<&str> = self
            .definition
            .into_iter()
            .chain([self.used])
            .flat_map(|element| element.attributes().map(|(name, _)| name))
            .collect();
        names.sort_unstable();
        names.dedup();
        names
    }
}

/// Converts a resource. Without an agent, the advice says why. `mount` is the folder of the file system around the resource.
pub(super) fn convert(kind: &str, attributes: &Attributes<'_>, mount: Option<&str>, export: u32) -> Agent {
    let get = |name: &str| attributes.get(name).unwrap_or_default();
    let none = |advice| Agent { advice: vec![advice], ..Agent::default() };
    let Some(known) = KINDS.iter().find(|known| known.name == kind) else {
        return none(Advice::UnknownResource { kind: kind.to_owned() });
    };
    let mut advice = Vec::new();
    let mut parameters: Pairs = Vec::new();
    // Attributes that a branch below converts itself.
    let mut converted: &[&str] = &[];
    match kind {
        // It only holds the clients, each of which becomes an export.
        "nfsexport" => return Agent::default(),
        "script" => {
            let path = get("file");
            return match path.rsplit_once('/') {
                Some(("/etc/init.d" | "/etc/rc.d/init.d", name)) if !name.is_empty() => Agent {
                    name: format!("lsb:{name}"),
                    advice: vec![Advice::InitScript { name: name.to_owned() }],
                    ..Agent::default()
                },
                _ => none(Advice::ScriptPath { path: path.to_owned() }),
            };
        }
        "ip" => {
            let (address, mask) = get("address").split_once('/').unwrap_or((get("address"), ""));
            parameters.push(("ip".to_owned(), address.to_owned()));
            parameters.extend((!mask.is_empty()).then(|| ("cidr_netmask".to_owned(), mask.to_owned())));
            converted = &["address"];
        }
        "netfs" => {
            let slashes = if matches!(get("fstype"), "cifs" | "smbfs") { ("//", "/") } else { ("", ":") };
            let device = format!("{}{}{}{}", slashes.0, get("host"), slashes.1, get("export"));
            parameters.push(("device".to_owned(), device));
            converted = &["host", "export"];
        }
        "apache" if !get("config_file").is_empty() && !get("config_file").starts_with('/') => {
            let root = attributes.get("server_root").unwrap_or("/etc/httpd").trim_end_matches('/');
            parameters.push(("configfile".to_owned(), format!("{root}/{}", get("config_file"))));
            converted = &["config_file", "server_root"];
        }
        "vm" if get("xmlfile").is_empty() => {
            let first = get("path").split(':').find(|folder| !folder.is_empty());
            let folder = first.unwrap_or("/etc/libvirt/qemu").trim_end_matches('/');
            let file = format!("{folder}/{}.xml", get("name"));
            advice.push(Advice::MachineFile { file: file.clone() });
            parameters.push(("config".to_owned(), file));
            converted = &["path", "migrate"];
        }
        "lvm" => advice.push(Advice::VolumeGroupMode),
        _ => {}
    }
    let given = known.parameters.iter().filter(|(old, _)| !converted.contains(old));
    parameters.extend(given.filter_map(|(old, new)| Some(((*new).to_owned(), attributes.get(old)?.to_owned()))));
    match kind {
        "lvm" => parameters.extend(pairs(&[("vg_access_mode", "system_id")])),
        "nfsclient" => {
            if attributes.get("path").is_none() {
                parameters.push(("directory".to_owned(), mount.unwrap_or_default().to_owned()));
            }
            parameters.push(("fsid".to_owned(), export.to_string()));
            advice.push(Advice::NfsExport);
        }
        "netfs" if attributes.get("fstype").is_none() => parameters.extend(pairs(&[("fstype", "nfs")])),
        "clusterfs" => advice.push(Advice::SharedFilesystem),
        "smb" | "samba" => advice.push(Advice::Samba),
        _ => {}
    }
    advice.extend(ignored(known, attributes, converted));
    let lacks_type = matches!(kind, "fs" | "clusterfs") && attributes.get("fstype").is_none();
    let missing = if lacks_type { &["fstype"] } else { known.missing };
    if !missing.is_empty() {
        let parameters = missing.iter().map(|name| (*name).to_owned()).collect();
        advice.push(Advice::MissingParameters { agent: known.agent.to_owned(), parameters });
    }
    Agent { name: known.agent.to_owned(), parameters, advice }
}

/// Lists the attributes that the new agent doesn't have.
fn ignored(kind: &Kind, attributes: &Attributes<'_>, converted: &[&str]) -> Option<Advice> {
    let is_known =
        |name: &&str| kind.parameters.iter().any(|(old, _)| old == name) || converted.contains(name) || STRUCTURE.contains(name);
    let names: Vec<String> = attributes.names().into_iter().filter(|name| !is_known(name)).map(str::to_owned).collect();
    (!names.is_empty()).then(|| Advice::NoSuchParameters { agent: kind.agent.to_owned(), names })
}
