//! Values that are typed at a prompt, because every user of a machine can read its command lines.

use std::io::{self, IsTerminal as _};

use pengine_control::exit_status;

use super::super::super::{CommandError, standard_input};

/// Asks for a value at the terminal without showing it, or else reads a line of standard input.
pub(super) fn ask(name: &str) -> Result<String, CommandError> {
    let refused = |problem: String| CommandError::new(exit_status::USAGE, format_args!("nothing was changed, because {problem}"));
    if name.contains('=') {
        return Err(refused("--ask takes only a name, as in '--ask password'".to_owned()));
    }
    let unreadable = |error: io::Error| refused(format!("the value of {name} can't be read: {error}"));
    let value = if io::stdin().is_terminal() {
        let value = rpassword::prompt_password(format!("Value of {name}: ")).map_err(unreadable)?;
        if rpassword::prompt_password("The same again: ").map_err(unreadable)? != value {
            return Err(refused(format!("the two values of {name} differ")));
        }
        value
    } else if standard_input::is_shared_with_shell().map_err(unreadable)? {
        return Err(refused(format!(
            "the next line of standard input may belong to the script around this command, and not be the value of {name}. Give this \
             command its own input, as in '<FILE' or 'head -n 1 | pengine ...'"
        )));
    } else {
        let line = io::stdin().lines().next().transpose().map_err(unreadable)?.unwrap_or_default();
        line.trim_start_matches('\u{feff}').to_owned()
    };
    if value.is_empty() { Err(refused(format!("no value was given for {name}"))) } else { Ok(value) }
}

/// The words that define a resource, with these parameters asked for and added.
pub(super) fn with_parameters(words: &[String], names: &[String]) -> Result<Vec<String>, CommandError> {
    // Parameters follow the id and the agent, unless a keyword or a description comes between them.
    let is_heading = |word: &&String| word.starts_with("description=");
    let first = words.len().min(2) + words.iter().skip(2).take_while(is_heading).count();
    let place = words.iter().skip(2).position(|word| word == "params").map_or(first, |keyword| keyword + 3);
    let mut words = words.to_vec();
    for (number, name) in names.iter().enumerate() {
        words.insert(place + number, format!("{name}={}", ask(name)?));
    }
    Ok(words)
}
