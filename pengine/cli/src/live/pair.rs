//! All commands take a setting as `NAME VALUE`, and one or several as `NAME=VALUE`.

use pengine_control::exit_status;

use super::super::CommandError;

/// The names with their values. No name contains `=`.
pub(crate) fn pairs(words: &[String]) -> Result<Vec<(&str, &str)>, CommandError> {
    match words {
        [name, value] if !name.contains('=') => Ok(vec![(name, value)]),
        _ => words.iter().map(|word| pair(word)).collect(),
    }
}

fn pair(word: &str) -> Result<(&str, &str), CommandError> {
    let problem = match word.split_once('=') {
        Some(("", _)) => "a name is missing before '='. Write NAME=VALUE without spaces".to_owned(),
        Some(pair) => return Ok(pair),
        None => format!("the value is missing. Write {word}=VALUE"),
    };
    Err(CommandError::new(exit_status::USAGE, problem))
}
