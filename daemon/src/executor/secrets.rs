//! Secret parameters. The configuration has only `lrm://` in their place. The value is in a file on each node, which
//! Pacemaker's `cibsecret` writes. The daemon gives it to the agent, and to nobody else. It also keeps private parameters out
//! of its messages.

use std::fs::File;
use std::io::{self, Read as _};
use std::os::unix::fs::MetadataExt as _;
use std::path::{Path, PathBuf};

use pengine::agent::{HIDDEN_VALUE, STORED_SECRET, Secrecy};
use pengine_host::files::plain_name;
use rustix::process::geteuid;

use super::process_tree::Unfinished;
use super::settings::ExecutorSettings;
use crate::core::{AgentCall, AgentMetadata, base_name};

/// The secret and the private values in the parameters of a call.
#[derive(Debug, Default)]
pub(super) struct Secrets(Vec<String>);

/// Why a secret can't be used.
#[derive(Debug, thiserror::Error)]
pub(super) enum SecretError {
    #[error("'{0}' can't be the name of a file")]
    Name(String),
    #[error("{0} can't be read on this node: {1}; 'cibsecret sync' copies secrets from another one")]
    Unreadable(PathBuf, io::Error),
    #[error("{0} can be read by others: it must belong to root or to the daemon's user, and have the mode 600")]
    Exposed(PathBuf),
    #[error("{0} does not fit to its hash in {1}: it was changed, or damaged")]
    Changed(PathBuf, PathBuf),
}

/// Puts the secrets into the parameters of a call. The error names all that can't be used.
pub(super) fn reveal(
    settings: &ExecutorSettings,
    call: &mut AgentCall,
    metadata: Option<&AgentMetadata>,
) -> Result<Secrets, String> {
    let (mut secrets, mut unusable) = (Secrets::default(), Vec::new());
    // All instances of a resource have the same secrets.
    let resource = base_name(&call.resource).to_owned();
    call.parameters.retain(|name, value| {
        if value != STORED_SECRET {
            secrets.0.extend(is_private(name, metadata).then(|| value.clone()));
            return true;
        }
        match read(&settings.secrets, &resource, name) {
            Ok(secret) => {
                secrets.0.push(secret.clone());
                *value = secret;
                true
            }
            Err(error) => {
                unusable.push(format!("the secret value of '{name}' can't be used: {error}"));
                false
            }
        }
    });
    // Texts are handled line by line.
    secrets.0 = secrets
        .0
        .iter()
        .flat_map(|secret| secret.lines())
        .map(str::trim)
        .filter(|line| !line.is_empty())
        .map(str::to_owned)
        .collect();
    // A secret may be part of another one, so long ones are replaced first.
    secrets.0.sort_by_key(|secret| std::cmp::Reverse(secret.len()));
    if unusable.is_empty() {
        return Ok(secrets);
    }
    let reason = unusable.join("; ");
    if call.action != "stop" {
        return Err(reason);
    }
    // If the resource couldn't start without the secret, nothing has to stop, and a failed stop would fence the node.
    tracing::warn!(resource = call.resource, "is stopped without a parameter: {reason}");
    Ok(secrets)
}

fn is_private(name: &str, metadata: Option<&AgentMetadata>) -> bool {
    let is_marked = metadata.and_then(|metadata| metadata.parameter(name)).is_some_and(|parameter| parameter.private);
    Secrecy::of(name, is_marked) == Secrecy::Secret
}

fn read(folder: &Path, resource: &str, name: &str) -> Result<String, SecretError> {
    let plain = |name: &str| plain_name(name).map(str::to_owned).ok_or_else(|| SecretError::Name(name.to_owned()));
    let path = folder.join(plain(resource)?).join(plain(name)?);
    let sign = path.with_file_name(format!("{name}.sign"));
    let (value, hash) = (read_protected(&path)?, read_protected(&sign)?);
    // The newline at the end isn't part of the value.
    let value = value.trim_end_matches('\n');
    if !format!("{:x}", md5::compute(value)).eq_ignore_ascii_case(hash.trim()) {
        return Err(SecretError::Changed(path, sign));
    }
    Ok(value.to_owned())
}

/// Reads a file that nobody else can read.
fn read_protected(path: &Path) -> Result<String, SecretError> {
    let unreadable = |error| SecretError::Unreadable(path.to_owned(), error);
    let mut file = File::open(path).map_err(unreadable)?;
    let metadata = file.metadata().map_err(unreadable)?;
    let is_ours = metadata.uid() == 0 || metadata.uid() == geteuid().as_raw();
    if !is_ours || metadata.mode() & 0o077 != 0 {
        return Err(SecretError::Exposed(path.to_owned()));
    }
    let mut text = String::new();
    file.read_to_string(&mut text).map_err(unreadable)?;
    Ok(text)
}

impl Secrets {
    /// Replaces the secrets in a text. Agents may print their parameters.
    pub(super) fn hide(&self, text: &str) -> String {
        self.0.iter().fold(text.to_owned(), |text, secret| text.replace(secret, HIDDEN_VALUE))
    }

    /// Leaves only the program of a command line if there are secrets. Its arguments may have them in any encoding.
    pub(super) fn hide_in_process(&self, unfinished: Unfinished) -> Unfinished {
        if self.0.is_empty() {
            return unfinished;
        }
        let first = self.hide(unfinished.words.first().map_or("", String::as_str));
        // A process can put its whole command line into the first word.
        Unfinished { words: first.split_whitespace().take(1).map(str::to_owned).collect(), ..unfinished }
    }
}
