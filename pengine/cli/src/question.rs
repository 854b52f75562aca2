//! Asks the user questions.

use std::io::{self, BufRead as _, Write as _};

use super::output::print_stderr;
use super::{CommandError, status};

/// Asks a question. `usual` is what an empty answer means. Input that ends without an answer means no.
pub(super) fn ask(question: &str, usual: bool) -> Result<bool, CommandError> {
    print_stderr(&format!("{question} {}", if usual { "[Y/n]" } else { "[y/N]" }));
    let answer = read_answer()?;
    Ok(means_yes(&answer, usual && !answer.is_empty()))
}

/// Asks before a step that can destroy data. Fails unless the answer is the whole word.
pub(super) fn require_typed_yes(question: &str) -> Result<(), CommandError> {
    let asked = write!(io::stderr(), "{question} Type 'yes' to go on: ");
    asked.map_err(|error| CommandError::new(status::CANNOT_WRITE, format_args!("could not ask for confirmation: {error}")))?;
    if read_answer()?.trim().eq_ignore_ascii_case("yes") {
        return Ok(());
    }
    Err(CommandError::new(pengine_control::exit_status::FAILED, "nothing was changed"))
}

/// Empty at the end of the input.
fn read_answer() -> Result<String, CommandError> {
    let mut answer = String::new();
    let read = io::stdin().lock().read_line(&mut answer);
    read.map_err(|error| CommandError::new(status::UNREADABLE, format_args!("could not read the answer: {error}")))?;
    Ok(answer)
}

fn means_yes(answer: &str, usual: bool) -> bool {
    match answer.trim().to_ascii_lowercase().as_str() {
        "" => usual,
        answer => matches!(answer, "y" | "yes"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_empty_answer_means_the_usual_one() {
        assert!(means_yes("\n", true) && !means_yes("\n", false));
        assert!(means_yes("Yes\n", false) && !means_yes("n\n", true) && !means_yes("maybe\n", true));
    }
}
