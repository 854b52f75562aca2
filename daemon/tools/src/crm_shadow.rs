//! `crm_shadow`: copies of the CIB that the other tools change in place of the cluster.

use std::env;
use std::fs;
use std::os::unix::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::Command;

use clap::{ArgGroup, Parser};
use pengine_controller::core::section;
use pengine_host::pacemaker::{shadow_file, write_shadow};

use super::cibadmin::{UNSAFE, empty_cib};
use super::document::{Reliance, difference, fragment, parse, read, replace, top_of};
use super::session::{Session, ToolError};
use super::{CommonArgs, Environment, Tool};

/// The exit status if a copy would be overwritten.
const CANNOT_CREATE: u8 = 73;

/// Makes a copy of the CIB for trying changes, and gives it back to the cluster
///
/// With CIB_shadow=NAME in the environment, the other tools work on that copy.
#[derive(Debug, Parser)]
#[command(name = "crm_shadow", version, disable_version_flag = true, args_override_self = true)]
#[command(group = ArgGroup::new("task").required(true))]
pub(super) struct CrmShadow {
    /// Make a copy of the cluster's CIB, and begin a shell that uses it
    #[arg(short, long, value_name = "NAME", group = "task")]
    create: Option<String>,
    /// The same with an empty CIB
    #[arg(short = 'e', long, value_name = "NAME", group = "task")]
    create_empty: Option<String>,
    /// Make an existing copy anew
    #[arg(short, long, value_name = "NAME", group = "task")]
    reset: Option<String>,
    /// Begin a shell that uses a copy
    #[arg(short, long, value_name = "NAME", group = "task")]
    switch: Option<String>,
    /// Replace the cluster's configuration by that of a copy, also if others have changed it meanwhile; needs --force
    #[arg(short = 'C', long, value_name = "NAME", group = "task")]
    commit: Option<String>,
    /// Remove a copy; needs --force
    #[arg(short = 'D', long, value_name = "NAME", group = "task")]
    delete: Option<String>,
    /// Print the name of the copy in use
    #[arg(short, long, group = "task")]
    which: bool,
    /// Print its file
    #[arg(short = 'F', long, group = "task")]
    file: bool,
    /// Print its content
    #[arg(short = 'p', long, group = "task")]
    display: bool,
    /// Print how its configuration differs from the cluster's
    #[arg(short, long, group = "task")]
    diff: bool,
    /// Open it in $EDITOR
    #[arg(short = 'E', long, group = "task")]
    edit: bool,
    /// Begin no shell
    #[arg(short, long)]
    batch: bool,
    /// Overwrite or remove something
    #[arg(short, long)]
    force: bool,
    /// The schema for --create-empty
    #[arg(short = 'v', long, value_name = "SCHEMA")]
    validate_with: Option<String>,
    #[command(flatten)]
    common: CommonArgs,
}

impl Tool for CrmShadow {
    fn run(self, session: &mut Session<'_>) -> Result<String, ToolError> {
        let named = [&self.create, &self.create_empty, &self.reset, &self.switch, &self.commit, &self.delete]
            .into_iter()
            .find_map(Clone::clone);
        let name = named.or_else(|| env::var("CIB_shadow").ok().filter(|name| !name.is_empty()));
        let name = name.ok_or_else(|| ToolError::no_such("no copy is in use; CIB_shadow names one"))?;
        let path = shadow_file(&name).ok_or_else(|| ToolError::usage(format_args!("'{name}' can't be the name of a file")))?;
        if (self.commit.is_some() || self.delete.is_some()) && !self.force {
            return Err(ToolError::new(UNSAFE, "this overwrites or removes a configuration; add --force if you mean that"));
        }
        // With CIB_file alone, that file is the original.
        let original = env::var_os("CIB_file").filter(|file| !file.is_empty()).map(PathBuf::from);
        let environment = Environment { cib_file: original, ..session.environment().clone() };
        let mut cluster = Session::new(&environment, "crm_shadow");
        let result = self.carry_out(&name, &path, &mut cluster);
        session.warnings += &cluster.warnings;
        result
    }
}

impl CrmShadow {
    fn carry_out(&self, name: &str, path: &Path, cluster: &mut Session<'_>) -> Result<String, ToolError> {
        let failed = |error| ToolError::failed(format_args!("{}: {error}", path.display()));
        if self.create.is_some() || self.create_empty.is_some() || self.reset.is_some() {
            if path.exists() && !self.force && self.reset.is_none() {
                return Err(ToolError::new(CANNOT_CREATE, format_args!("the copy '{name}' already exists; --force replaces it")));
            }
            let schema = self.validate_with.as_deref().unwrap_or_default();
            let text = if self.create_empty.is_some() { empty_cib(schema)? } else { cluster.cib_text()? };
            write_shadow(path, &text).map_err(failed)?;
            return self.switch_to(name);
        }
        if self.which || self.file {
            return Ok(if self.which { format!("{name}\n") } else { format!("{}\n", path.display()) });
        }
        let text = read(path)?;
        match () {
            () if self.delete.is_some() => fs::remove_file(path).map(|()| String::new()).map_err(failed),
            () if self.switch.is_some() => self.switch_to(name),
            () if self.display => Ok(text),
            () if self.edit => Err(failed(Command::new(env::var_os("EDITOR").unwrap_or("vi".into())).arg(path).exec())),
            () if self.diff => {
                let copy = fragment(&text)?;
                let mut live = fragment(&cluster.cib_text()?)?;
                let (top, states) = (
                    top_of(&live).element_id(),
                    top_of(&live).children_named("status").map(|state| state.element_id()).collect::<Vec<_>>(),
                );
                states.into_iter().for_each(|state| live.tree_mut().remove(state));
                top_of(&copy).children_named("status").for_each(|state| _ = live.tree_mut().add_copy(Some(top), state));
                difference(top_of(&live), top_of(&copy), false).map_or(Ok(String::new()), |patch| Err(ToolError::differs(patch)))
            }
            () => {
                let copy = parse(text)?;
                let configuration =
                    section(&copy, "configuration").ok_or_else(|| ToolError::unusable("the copy has no configuration"))?;
                cluster
                    .replace_in_cib([copy.root()], &Reliance::Everything, &|cib| replace(cib, None, configuration))
                    .map(|()| String::new())
            }
        }
    }

    fn switch_to(&self, name: &str) -> Result<String, ToolError> {
        if self.batch {
            return Ok(format!("To work on this copy, run:\n  export CIB_shadow={}\n", pengine::shell_word(name)));
        }
        eprintln!("The tools in this shell work on the copy '{name}'. 'exit' ends that.");
        let error = Command::new(env::var_os("SHELL").unwrap_or("/bin/sh".into())).env("CIB_shadow", name).exec();
        Err(ToolError::failed(format_args!("can't begin a shell: {error}; --batch needs none")))
    }
}
