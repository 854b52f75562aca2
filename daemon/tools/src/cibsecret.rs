//! `cibsecret`: keeps the values of parameters in files on all nodes, and out of the CIB.

use std::fs;
use std::io::Write as _;
use std::path::Path;
use std::process::{Command, Stdio};

use clap::{Args, Parser, Subcommand};
use pengine::agent::STORED_SECRET;
use pengine::shell_word;
use pengine_control::AgentRequest;
use pengine_controller::core::change::Editor;
use pengine_host::agents::{SECRETS_FOLDER, SecretFiles};
use pengine_host::files::folder_of;

use super::session::{Session, ToolError};
use super::{CommonArgs, Tool};

/// Keeps secret parameters in files that only root can read; it copies them to the other nodes by ssh
#[derive(Debug, Parser)]
#[command(name = "cibsecret", version, disable_version_flag = true)]
pub(super) struct Cibsecret {
    /// Don't read or change the CIB
    #[arg(short = 'C')]
    without_cib: bool,
    #[command(subcommand)]
    task: Task,
    #[command(flatten)]
    common: CommonArgs,
}

#[derive(Debug, Subcommand)]
enum Task {
    /// Give a parameter a secret value
    Set {
        #[command(flatten)]
        parameter: Parameter,
        /// The value
        #[arg(allow_hyphen_values = true)]
        value: String,
    },
    /// Print the secret value
    Get(Parameter),
    /// Check that the value fits to its hash
    Check(Parameter),
    /// Move a value from the CIB to the files
    Stash(Parameter),
    /// Move a value from the files to the CIB
    Unstash(Parameter),
    /// Remove a secret parameter
    Delete(Parameter),
    /// Copy all secrets of this node to the others
    Sync,
}

#[derive(Debug, Args)]
struct Parameter {
    /// The id of a resource
    resource: String,
    /// The name of its parameter
    name: String,
}

impl Tool for Cibsecret {
    fn run(self, session: &mut Session<'_>) -> Result<String, ToolError> {
        let uses_cib = !self.without_cib;
        match &self.task {
            Task::Get(parameter) => return Ok(parameter.secret()? + "\n"),
            Task::Check(parameter) => drop(parameter.secret()?),
            Task::Sync => sync(session)?,
            Task::Set { parameter, value } => {
                // This fails for an unknown resource, before any file is written.
                uses_cib.then(|| parameter.in_cib(session)).transpose()?;
                parameter.store(session, value)?;
                uses_cib.then(|| parameter.set_in_cib(session, Some(STORED_SECRET))).transpose()?;
            }
            Task::Stash(parameter) => {
                let value = parameter.in_cib(session)?.filter(|value| value != STORED_SECRET);
                parameter.store(session, &value.ok_or_else(|| ToolError::no_such("the CIB has no value to move"))?)?;
                parameter.set_in_cib(session, Some(STORED_SECRET))?;
            }
            Task::Unstash(parameter) | Task::Delete(parameter) => {
                let is_delete = matches!(self.task, Task::Delete(_));
                if uses_cib || !is_delete {
                    if parameter.in_cib(session)?.as_deref() != Some(STORED_SECRET) {
                        return Err(ToolError::no_such(format_args!(
                            "{} of {} is no secret",
                            parameter.name, parameter.resource
                        )));
                    }
                    parameter.set_in_cib(session, (!is_delete).then(|| parameter.secret()).transpose()?.as_deref())?;
                    // The resource stops with its old parameters, so it needs the files until then.
                    session.wait_until_idle(None)?;
                }
                parameter.remove(session)?;
            }
        }
        Ok(String::new())
    }
}

impl Parameter {
    fn files(&self) -> Result<SecretFiles, ToolError> {
        SecretFiles::of(Path::new(SECRETS_FOLDER), &self.resource, &self.name).map_err(ToolError::usage)
    }

    fn secret(&self) -> Result<String, ToolError> {
        self.files()?.read().map_err(ToolError::no_such)
    }

    fn in_cib(&self, session: &mut Session<'_>) -> Result<Option<String>, ToolError> {
        let mut cib = session.cib()?;
        let editor = Editor::new(&mut cib);
        if editor.get(editor.resource(&self.resource)?).name() != "primitive" {
            return Err(ToolError::usage(format_args!(
                "{} is no primitive; secrets belong to the resource with the agent",
                self.resource
            )));
        }
        session.value(AgentRequest::GetParameter { resource: self.resource.clone(), name: self.name.clone(), meta: false })
    }

    fn set_in_cib(&self, session: &mut Session<'_>, value: Option<&str>) -> Result<(), ToolError> {
        session.change_cib(&|cib| {
            let mut editor = Editor::new(cib);
            let owner = editor.resource(&self.resource)?;
            editor.sets(owner, "instance_attributes").set(&self.name, value);
            Ok(())
        })
    }

    /// Saves a value on all nodes that are online.
    fn store(&self, session: &mut Session<'_>, value: &str) -> Result<(), ToolError> {
        let (files, peers) = (self.files()?, peers(session)?);
        // No node gets a new value unless all can be reached.
        peers.iter().try_for_each(|node| on_node(node, "true", ""))?;
        files.write(value).map_err(|error| ToolError::failed(format_args!("can't write {}: {error}", files.value.display())))?;
        peers.iter().try_for_each(|node| copy(&files, value, node))
    }

    fn remove(&self, session: &mut Session<'_>) -> Result<(), ToolError> {
        let files = self.files()?;
        for path in [&files.value, &files.hash].into_iter().filter(|path| path.exists()) {
            fs::remove_file(path).map_err(|error| ToolError::failed(format_args!("can't remove {}: {error}", path.display())))?;
        }
        let script = format!("rm -f {} {}", quoted(&files.value), quoted(&files.hash));
        peers(session)?.iter().try_for_each(|node| on_node(node, &script, ""))
    }
}

fn sync(session: &mut Session<'_>) -> Result<(), ToolError> {
    let names = |folder: &Path| {
        fs::read_dir(folder).into_iter().flatten().flatten().filter_map(|entry| entry.file_name().into_string().ok())
    };
    let peers = peers(session)?;
    for resource in names(Path::new(SECRETS_FOLDER)) {
        for name in
            names(&Path::new(SECRETS_FOLDER).join(&resource)).filter_map(|file| Some(file.strip_suffix(".sign")?.to_owned()))
        {
            let parameter = Parameter { resource: resource.clone(), name };
            let (files, value) = (parameter.files()?, parameter.secret()?);
            peers.iter().try_for_each(|node| copy(&files, &value, node))?;
        }
    }
    Ok(())
}

/// The other nodes that are online. The files are the cluster's, so this fails for a copy of the CIB.
fn peers(session: &mut Session<'_>) -> Result<Vec<String>, ToolError> {
    session.connect()?;
    let (online, offline): (Vec<_>, Vec<_>) = session.nodes()?.0.into_iter().skip(1).partition(|node| node.online);
    for node in offline {
        session.warn(format_args!("{} is offline; run 'cibsecret sync' before it runs services again", node.name));
    }
    Ok(online.into_iter().map(|node| node.name).collect())
}

fn copy(files: &SecretFiles, value: &str, node: &str) -> Result<(), ToolError> {
    files.texts(value).into_iter().try_for_each(|(path, text)| {
        let (above, folder, file) = (quoted(folder_of(Path::new(SECRETS_FOLDER))), quoted(folder_of(path)), quoted(path));
        on_node(
            node,
            &format!("mkdir -p {above} && umask 077 && mkdir -p {folder} && cat >{file}.new && mv {file}.new {file}"),
            &text,
        )
    })
}

/// Runs a script on another node. Secrets go to its input, because others can read command lines.
fn on_node(node: &str, script: &str, input: &str) -> Result<(), ToolError> {
    let mut ssh = Command::new("ssh");
    ssh.args(["-o", "BatchMode=yes", "-o", "ConnectTimeout=20", "--", node, script]).stdin(Stdio::piped()).stderr(Stdio::piped());
    let ended = ssh.spawn().and_then(|mut child| {
        // If ssh has failed, its message says more than the closed pipe.
        let _ = child.stdin.take().map(|mut stdin| stdin.write_all(input.as_bytes()));
        child.wait_with_output()
    });
    let reason = match ended {
        Ok(output) if output.status.success() => return Ok(()),
        Ok(output) => String::from_utf8_lossy(&output.stderr).trim().to_owned(),
        Err(error) => error.to_string(),
    };
    Err(ToolError::failed(format_args!(
        "ssh to {node} fails: {reason}; root must reach each node by its name, without a password"
    )))
}

fn quoted(path: &Path) -> String {
    shell_word(&path.to_string_lossy()).into_owned()
}
