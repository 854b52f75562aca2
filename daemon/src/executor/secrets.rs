//! Secret parameters. The configuration has only `lrm://` in their place. The value is in a file on each node, which
//! Pacemaker's `cibsecret` writes. The daemon gives it to the agent, and to nobody else. It also keeps private parameters out
//! of its messages.

use pengine::agent::{STORED_SECRET, SecretNames, SecretValues};
use pengine_controller::core::{AgentCall, AgentMetadata, base_name};
use pengine_host::agents::SecretFiles;

use super::process_tree::Unfinished;
use super::settings::ExecutorSettings;

/// Puts the secrets into the parameters of a call. The error names all that can't be used.
pub(super) fn reveal(
    settings: &ExecutorSettings,
    call: &mut AgentCall,
    metadata: Option<&AgentMetadata>,
) -> Result<SecretValues, String> {
    let (mut stored, mut unusable) = (Vec::new(), Vec::new());
    // All instances of a resource have the same secrets.
    let resource = base_name(&call.resource).to_owned();
    call.parameters.retain(|name, value| {
        if value != STORED_SECRET {
            return true;
        }
        match SecretFiles::of(&settings.secrets, &resource, name).and_then(|files| files.read()) {
            Ok(secret) => {
                stored.push(name.clone());
                *value = secret;
                true
            }
            Err(error) => {
                unusable.push(format!("the secret value of '{name}' can't be used: {error}"));
                false
            }
        }
    });
    let secrets = values(call, metadata, &stored);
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

/// The values in a call that no message may show. `stored` names the parameters that come from files.
pub(super) fn values(call: &AgentCall, metadata: Option<&AgentMetadata>, stored: &[String]) -> SecretValues {
    let private = metadata.into_iter().flat_map(|metadata| &metadata.parameters).filter(|parameter| parameter.private);
    let marked = private.map(|parameter| &parameter.name).chain(stored).map(String::as_str);
    SecretValues::of(&call.parameters, &SecretNames::default().with_marked(marked))
}

/// A text that a service or an agent has chosen, as one line for people.
pub(super) fn one_line(text: &str, secrets: &SecretValues) -> String {
    secrets.printable(text).replace(['\n', '\t'], " ")
}

/// Masks a command line. If the call has secrets, only the program is left, because its arguments may have them in any encoding.
pub(super) fn hide_in_process(secrets: &SecretValues, unfinished: Unfinished) -> Unfinished {
    if secrets.is_empty() {
        // A word may be a whole script. The quotation marks show where a password with spaces ends.
        let words: Vec<String> = unfinished.words.iter().map(|word| quoted(word, secrets)).collect();
        return Unfinished { words: vec![secrets.hide(&words.join(" "))], ..unfinished };
    }
    let first = secrets.printable(unfinished.words.first().map_or("", String::as_str));
    // A process can put its whole command line into the first word.
    Unfinished { words: first.split_whitespace().take(1).map(str::to_owned).collect(), ..unfinished }
}

fn quoted(word: &str, secrets: &SecretValues) -> String {
    let hidden = secrets.printable(word);
    if word.contains(char::is_whitespace) { pengine::shell_word(&hidden).into_owned() } else { hidden }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_command_that_timed_out_shows_no_password() {
        for (words, expected) in [
            ("app|--password|two words|check", "app --password '******' check"),
            ("app|--password=two words|check", "app '--password=******' check"),
            ("mysql|-uroot|-pa,b|shop", "mysql -uroot -p****** shop"),
            ("sh|-c|PGPASSWORD=abc psql db://ann:abc@oak", "sh -c 'PGPASSWORD=******'"),
        ] {
            let process =
                Unfinished { process: 7, words: words.split('|').map(str::to_owned).collect(), age: std::time::Duration::ZERO };
            assert_eq!(hide_in_process(&SecretValues::default(), process).to_string(), format!("{expected} (process 7)"));
        }
    }
}
