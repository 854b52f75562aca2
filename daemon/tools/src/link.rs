//! `pengined link-tools`: links to the tools for scripts that call them by their full paths.

use std::ffi::OsStr;
use std::fs;
use std::path::{Path, PathBuf};

use clap::Parser;
use pengine_host::files::ensure_symlink;

use super::session::{Session, ToolError};
use super::{Tool, daemons, names};

/// Creates links to this program with the names of Pacemaker's tools, for scripts that call them by their full paths
///
/// Other files are never changed. If Pacemaker's own tools are installed, nothing happens.
#[derive(Debug, Parser)]
#[command(name = "link-tools", bin_name = "pengined link-tools")]
pub(super) struct LinkTools {
    /// The folder for the links; beside a folder `sbin`, `lib/pacemaker` gets those that describe the options
    #[arg(value_name = "FOLDER", default_value = "/usr/sbin")]
    folder: PathBuf,
    /// Remove these links
    #[arg(long)]
    remove: bool,
}

/// What exists at the path of a tool.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Present {
    Nothing,
    Link,
    Other,
}

impl Present {
    fn at(path: &Path) -> Self {
        match (fs::symlink_metadata(path), fs::read_link(path)) {
            (Err(_), _) => Self::Nothing,
            // An older version of the program may have been in another folder.
            (Ok(_), Ok(target)) if target.file_name() == Some(OsStr::new("pengined")) => Self::Link,
            _ => Self::Other,
        }
    }
}

/// The names of the tools that Pacemaker has, too. The package installs the others.
fn pacemakers_names() -> Vec<&'static str> {
    names().into_iter().filter(|name| !name.starts_with("pengine")).collect()
}

impl Tool for LinkTools {
    fn run(self, _: &mut Session<'_>) -> Result<String, ToolError> {
        let mut paths: Vec<PathBuf> = pacemakers_names().iter().map(|name| self.folder.join(name)).collect();
        let of_daemons = self.folder.ends_with("sbin").then(|| self.folder.with_file_name("lib").join("pacemaker"));
        paths.extend(of_daemons.iter().flat_map(|folder| daemons::NAMES.map(|name| folder.join(name))));
        let with = |state| paths.iter().filter(move |path| Present::at(path) == state);
        let failed = |path: &Path, error| ToolError::failed(format_args!("{}: {error}", path.display()));
        if self.remove {
            let links: Vec<&PathBuf> = with(Present::Link).collect();
            links.iter().try_for_each(|path| fs::remove_file(path).map_err(|error| failed(path, error)))?;
            return Ok(format!("{} links are removed\n", links.len()));
        }
        let foreign: Vec<String> = with(Present::Other).map(|path| path.display().to_string()).collect();
        if !foreign.is_empty() {
            let foreign = foreign.join(", ");
            return Err(ToolError::failed(format_args!(
                "nothing is changed, as these are not ours: {foreign}; is Pacemaker installed?"
            )));
        }
        let program =
            std::env::current_exe().map_err(|error| ToolError::failed(format_args!("can't find this program: {error}")))?;
        of_daemons.iter().try_for_each(|folder| fs::create_dir_all(folder).map_err(|error| failed(folder, error)))?;
        paths.iter().try_for_each(|path| ensure_symlink(&program, path).map_err(|error| failed(path, error)))?;
        Ok(format!("{} links are made for {}\n", paths.len(), self.folder.display()))
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::os::unix::fs::symlink;

    use super::*;
    use crate::{Environment, answer};

    #[test]
    fn links_are_made_and_removed_and_nothing_else_is_touched() {
        let folder = tempfile::tempdir().unwrap();
        let run = |more: &[&str]| {
            let words = ["/usr/sbin/pengined", "link-tools", folder.path().to_str().unwrap()];
            let words: Vec<_> = words.iter().chain(more).map(Into::into).collect();
            answer(&words, &Environment::default()).unwrap()
        };
        let count = || fs::read_dir(folder.path()).unwrap().count();
        fs::write(folder.path().join("crm_mon"), "Pacemaker's").unwrap();
        let refused = run(&[]);
        assert_eq!((refused.status, count()), (1, 1));
        assert!(refused.err.contains("/crm_mon;"), "{}", refused.err);
        fs::remove_file(folder.path().join("crm_mon")).unwrap();

        symlink("/old/place/pengined", folder.path().join("crm_node")).unwrap();
        assert_eq!((run(&[]).status, count()), (0, pacemakers_names().len()));
        assert_eq!(fs::read_link(folder.path().join("crm_node")).unwrap(), std::env::current_exe().unwrap());
        for name in pacemakers_names() {
            let path = folder.path().join(name);
            fs::remove_file(&path).unwrap();
            symlink("/usr/sbin/pengined", path).unwrap();
        }
        symlink("/usr/sbin/pengined", folder.path().join("other")).unwrap();
        assert_eq!((run(&["--remove"]).status, count()), (0, 1));
    }
}
