//! Asks the user questions.

use std::io::{self, BufRead as _};

use super::output::print_stderr;
use super::{CommandError, status};

/// Asks a question. `usual` is what an empty answer means. Input that ends without an answer means no.
pub(super) fn ask(question: &str, usual: bool) -> Result<bool, CommandError> {
    print_stderr(&format!("{question} {}", if usual { "[Y/n]" } else { "[y/N]" }));
    let mut answer = String::new();
    let read = io::stdin().lock().read_line(&mut answer);
    let length =
        read.map_err(|error| CommandError::new(status::UNREADABLE, format_args!("could not read the answer: {error}")))?;
    Ok(means_yes(&answer, usual && length > 0))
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
