//! Where the agents of this machine are.

use std::fs;
use std::io::ErrorKind;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};

use super::{Agent, Class};
use crate::files::plain_name;

/// The folder that tells where OCF agents are, if it is not one of the usual ones.
const OCF_ROOT: &str = "OCF_ROOT";
/// Where the daemon of a machine puts its own agents.
const DAEMON_ROOT: &str = "/var/lib/pengine/ocf";
/// The file that OCF agents need below their root.
const FUNCTIONS: &str = "lib/heartbeat/ocf-shellfuncs";
/// The ends of the names of systemd units.
const UNIT_KINDS: [&str; 11] =
    ["service", "socket", "device", "mount", "automount", "swap", "target", "path", "timer", "slice", "scope"];
/// Where programs are. A user's own `PATH` may lack the folders for administrators.
pub(super) const PROGRAM_FOLDERS: [&str; 6] = ["/usr/local/sbin", "/usr/local/bin", "/usr/sbin", "/usr/bin", "/sbin", "/bin"];
/// How the names of fence agents begin.
const FENCE_PREFIX: &str = "fence_";
/// The provider of OCF agents without one.
pub const DEFAULT_PROVIDER: &str = "heartbeat";

/// Where agents are, each list in the order of the search. The default has no folders.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct AgentFolders {
    /// The roots of OCF agents, with `resource.d/PROVIDER/TYPE` below each.
    pub ocf_roots: Vec<PathBuf>,
    /// The folders with fence agents.
    pub programs: Vec<PathBuf>,
    /// The folders with systemd units.
    pub units: Vec<PathBuf>,
    /// The folders with init scripts.
    pub init_scripts: Vec<PathBuf>,
    /// The folders with scripts of Heartbeat 1.
    pub heartbeat: Vec<PathBuf>,
}

impl AgentFolders {
    /// The folders of this machine: the usual ones and that of the daemon, unless `OCF_ROOT` names another root.
    #[must_use]
    pub fn of_machine() -> Self {
        let usual = Self::usual();
        match std::env::var_os(OCF_ROOT).filter(|root| !root.is_empty()) {
            Some(root) => Self { ocf_roots: vec![root.into()], ..usual },
            None => Self { ocf_roots: [usual.ocf_roots, vec![DAEMON_ROOT.into()]].concat(), ..usual },
        }
    }

    /// The folders where packages install agents.
    #[must_use]
    pub fn usual() -> Self {
        let folders = |paths: &[&str]| paths.iter().map(PathBuf::from).collect();
        Self {
            ocf_roots: folders(&["/usr/lib/ocf", "/usr/libexec/ocf", "/usr/local/lib/ocf"]),
            programs: folders(&PROGRAM_FOLDERS),
            units: folders(&[
                "/etc/systemd/system",
                "/run/systemd/system",
                "/run/systemd/generator",
                "/usr/local/lib/systemd/system",
                "/usr/lib/systemd/system",
                "/lib/systemd/system",
                "/run/systemd/generator.late",
            ]),
            init_scripts: folders(&["/etc/init.d"]),
            heartbeat: folders(&["/etc/ha.d/resource.d"]),
        }
    }

    /// The providers of OCF agents.
    #[must_use]
    pub fn providers(&self) -> Vec<String> {
        let folders = self.ocf_roots.iter().flat_map(|root| entries(&root.join("resource.d")));
        sorted(folders.filter(|path| path.is_dir()))
    }

    /// The names of the installed agents of a class, and of a provider if it is given.
    #[must_use]
    pub fn types(&self, class: Class, provider: Option<&str>) -> Vec<String> {
        if provider.is_some_and(|provider| plain_name(provider).is_none() || is_hidden(provider)) {
            return Vec::new();
        }
        let programs =
            |folders: &[PathBuf]| sorted(folders.iter().flat_map(|folder| entries(folder)).filter(|path| is_program(path)));
        match class {
            Class::Ocf => {
                let providers = provider.map_or_else(|| self.providers(), |provider| vec![provider.to_owned()]);
                let below =
                    |root: &PathBuf| providers.iter().map(|provider| root.join("resource.d").join(provider)).collect::<Vec<_>>();
                programs(&self.ocf_roots.iter().flat_map(below).collect::<Vec<_>>())
            }
            Class::Stonith => {
                let mut names = programs(&self.programs);
                names.retain(|name| name.starts_with(FENCE_PREFIX));
                names
            }
            Class::Systemd => {
                let units = self.units.iter().flat_map(|folder| entries(folder)).filter(|path| path.is_file());
                sorted(
                    units
                        .filter(|path| path.extension().is_some_and(|kind| kind == "service"))
                        .map(|path| path.with_extension("")),
                )
            }
            Class::Lsb => programs(&self.init_scripts),
            Class::Heartbeat => programs(&self.heartbeat),
            Class::Service => {
                let mut names = self.types(Class::Systemd, None);
                names.extend(self.types(Class::Lsb, None));
                names.sort_unstable();
                names.dedup();
                names
            }
        }
    }

    /// The file of an agent. `None` if it isn't installed, or can't be run.
    #[must_use]
    pub fn find(&self, agent: Agent<'_>) -> Option<PathBuf> {
        let is_visible = !agent.provider.into_iter().chain([agent.type_name]).any(is_hidden);
        let is_unit = |path: &Path| self.units.iter().any(|folder| path.parent() == Some(folder));
        self.locate(agent).filter(|path| is_visible && (is_program(path) || is_unit(path)))
    }

    /// The file that a call of an agent uses. If it can't be run, the call says why.
    #[must_use]
    pub fn locate(&self, agent: Agent<'_>) -> Option<PathBuf> {
        let name = plain_name(agent.type_name)?;
        let script = |folders: &[PathBuf]| first_file(folders, Path::new(name));
        match agent.class {
            Class::Ocf => {
                let provider = plain_name(agent.provider.unwrap_or(DEFAULT_PROVIDER))?;
                first_file(&self.ocf_roots, &Path::new("resource.d").join(provider).join(name))
            }
            Class::Stonith => script(&self.programs).filter(|_| name.starts_with(FENCE_PREFIX)),
            Class::Systemd => self.unit(name),
            Class::Lsb => script(&self.init_scripts),
            // An init script comes first (EXEC-30).
            Class::Service => script(&self.init_scripts).or_else(|| self.unit(name)),
            Class::Heartbeat => script(&self.heartbeat),
        }
    }

    /// The root for the environment of the OCF agent in this file. The root of somebody's own agents has no shell functions, so
    /// those agents get the system's.
    #[must_use]
    pub fn ocf_root_for(&self, file: &Path) -> Option<&Path> {
        let own = self.ocf_roots.iter().find(|root| file.starts_with(root.join("resource.d")))?;
        let with_functions = std::iter::once(own).chain(&self.ocf_roots).find(|root| root.join(FUNCTIONS).is_file());
        Some(with_functions.unwrap_or(own))
    }

    /// Whether a systemd unit is enabled, so that another unit wants it. Vendors' links in the other folders can't be disabled.
    #[must_use]
    pub fn is_enabled(&self, unit: &str) -> bool {
        let folders = self.units.first().map(|folder| entries(folder)).unwrap_or_default();
        let is_list = |folder: &&PathBuf| folder.extension().is_some_and(|end| end == "wants" || end == "requires");
        plain_name(unit).is_some_and(|unit| folders.iter().filter(is_list).any(|folder| folder.join(unit).is_symlink()))
    }

    /// The file of a systemd unit. That of `getty@tty1` is `getty@.service`.
    fn unit(&self, name: &str) -> Option<PathBuf> {
        let unit = unit_name(name);
        let template = unit.split_once('@').zip(unit.rsplit_once('.')).map(|((stem, _), (_, kind))| format!("{stem}@.{kind}"));
        let files = std::iter::once(&unit).chain(&template);
        // A masked unit is a link to /dev/null, which is no regular file.
        files.flat_map(|file| self.units.iter().map(move |folder| folder.join(file))).find(|path| path.is_file())
    }
}

/// The name of the systemd unit for an agent's name. A name without a suffix is that of a service.
#[must_use]
pub fn unit_name(name: &str) -> String {
    let has_kind = name.rsplit_once('.').is_some_and(|(_, kind)| UNIT_KINDS.contains(&kind));
    if has_kind { name.to_owned() } else { format!("{name}.service") }
}

/// The first file at this path below some folders, or else the first such path that can't be examined. A call of it fails with the
/// reason. "Not installed" would tell the cluster that the resource isn't running.
fn first_file(folders: &[PathBuf], below: &Path) -> Option<PathBuf> {
    let paths = || folders.iter().map(|folder| folder.join(below));
    let is_missing = |kind| matches!(kind, ErrorKind::NotFound | ErrorKind::NotADirectory | ErrorKind::InvalidFilename);
    paths()
        .find(|path| path.is_file())
        .or_else(|| paths().find(|path| fs::metadata(path).is_err_and(|error| !is_missing(error.kind()))))
}

fn is_hidden(name: &str) -> bool {
    name.starts_with('.')
}

fn entries(folder: &Path) -> Vec<PathBuf> {
    fs::read_dir(folder).into_iter().flatten().filter_map(|entry| Some(entry.ok()?.path())).collect()
}

fn is_program(path: &Path) -> bool {
    fs::metadata(path).is_ok_and(|file| file.is_file() && file.permissions().mode() & 0o111 != 0)
}

/// The names of files, sorted, without hidden ones.
fn sorted(paths: impl Iterator<Item = PathBuf>) -> Vec<String> {
    let names = paths.filter_map(|path| Some(path.file_name()?.to_str()?.to_owned()));
    let mut names: Vec<String> = names.filter(|name| !is_hidden(name)).collect();
    names.sort_unstable();
    names.dedup();
    names
}
