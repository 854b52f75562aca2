//! Where the agents of this machine are.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};

use super::{Agent, Class};

/// The folder that tells where OCF agents are, if it is not one of the usual ones.
const OCF_ROOT: &str = "OCF_ROOT";
/// The file that OCF agents need below their root.
const FUNCTIONS: &str = "lib/heartbeat/ocf-shellfuncs";
/// The ends of the names of systemd units.
const UNIT_KINDS: [&str; 7] = ["service", "socket", "target", "timer", "mount", "path", "slice"];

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
    /// The folders of this machine, which are those of `pengined`.
    #[must_use]
    pub fn of_machine() -> Self {
        let folders = |paths: &[&str]| paths.iter().map(PathBuf::from).collect();
        let named = std::env::var_os(OCF_ROOT).filter(|root| !root.is_empty()).map(|root| vec![PathBuf::from(root)]);
        Self {
            ocf_roots: named.unwrap_or_else(|| folders(&["/usr/lib/ocf", "/usr/libexec/ocf", "/usr/local/lib/ocf"])),
            programs: folders(&["/usr/local/sbin", "/usr/local/bin", "/usr/sbin", "/usr/bin", "/sbin", "/bin"]),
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
        if !provider.is_none_or(is_name) {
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
                names.retain(|name| name.starts_with("fence_"));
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

    /// The file of an agent. `None` if it isn't installed.
    #[must_use]
    pub fn find(&self, agent: Agent<'_>) -> Option<PathBuf> {
        let name = agent.type_name;
        if !is_name(name) || !agent.provider.is_none_or(is_name) {
            return None;
        }
        let program = |folders: &[PathBuf]| folders.iter().map(|folder| folder.join(name)).find(|path| is_program(path));
        match agent.class {
            Class::Ocf => {
                let below = Path::new("resource.d").join(agent.provider?);
                program(&self.ocf_roots.iter().map(|root| root.join(&below)).collect::<Vec<_>>())
            }
            Class::Stonith => program(&self.programs).filter(|_| name.starts_with("fence_")),
            Class::Systemd => self.unit(name),
            Class::Lsb => program(&self.init_scripts),
            Class::Service => self.unit(name).or_else(|| program(&self.init_scripts)),
            Class::Heartbeat => program(&self.heartbeat),
        }
    }

    /// The root for the environment of OCF agents: the first one with the functions that agents share.
    pub(super) fn ocf_root(&self) -> Option<&Path> {
        let with_functions = self.ocf_roots.iter().find(|root| root.join(FUNCTIONS).is_file());
        with_functions.or_else(|| self.ocf_roots.first()).map(PathBuf::as_path)
    }

    /// The file of a systemd unit. That of `getty@tty1` is `getty@.service`.
    fn unit(&self, name: &str) -> Option<PathBuf> {
        let (stem, kind) = name.rsplit_once('.').filter(|(_, kind)| UNIT_KINDS.contains(kind)).unwrap_or((name, "service"));
        let template = stem.split_once('@').map(|(template, _)| format!("{template}@.{kind}"));
        let files: Vec<String> = [Some(format!("{stem}.{kind}")), template].into_iter().flatten().collect();
        let paths = files.iter().flat_map(|file| self.units.iter().map(move |folder| folder.join(file)));
        // A masked unit is a link to /dev/null, which is no regular file.
        paths.into_iter().find(|path| path.is_file())
    }
}

/// Whether a text is the name of a file in a folder, and doesn't lead out of it.
fn is_name(text: &str) -> bool {
    !text.is_empty() && !text.starts_with('.') && !text.contains(['/', '\0'])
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
    let mut names: Vec<String> = names.filter(|name| !name.starts_with('.')).collect();
    names.sort_unstable();
    names.dedup();
    names
}
