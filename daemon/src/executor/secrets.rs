//! Secret parameters. The configuration has only `lrm://` in their place. The value is in a file on each node, which
//! Pacemaker's `cibsecret` writes. The daemon gives it to the agent, and to nobody else. It also keeps private parameters out
//! of its messages.

use pengine::agent::{HIDDEN_VALUE, STORED_SECRET, Secrecy};
use pengine_host::agents::SecretFiles;

use super::process_tree::Unfinished;
use super::settings::ExecutorSettings;
use crate::core::{AgentCall, AgentMetadata, base_name};

/// The secret and the private values in the parameters of a call.
#[derive(Debug, Default)]
pub(super) struct Secrets(Vec<String>);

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
        match SecretFiles::of(&settings.secrets, &resource, name).and_then(|files| files.read()) {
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
