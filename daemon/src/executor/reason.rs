//! Finds out from an agent's output why a call failed.

use pengine::agent::SecretValues;

use super::outcome::ocf_status;
use super::process::Output;
use super::secrets::one_line;

/// The prefix of lines with an agent's reason.
pub(super) const MARK: &str = pengine_host::agents::EXIT_REASON_MARK;
/// The mark of errors in the logs of agents.
pub(super) const ERROR: &str = "ERROR: ";
/// What fence agents print after an error in their options. It explains nothing.
const USAGE: &str = "Please use '-h' for usage";
/// How much of a line is shown, in characters.
const LONGEST: usize = 400;

/// Why a program failed, from its exit status in OCF's terms. Empty if it didn't fail.
pub(super) fn of_exit(exit_status: i32, output: &Output, secrets: &SecretValues) -> String {
    match exit_status {
        ocf_status::FINE => String::new(),
        // This is a failure only if another state was expected. Then the agent's reason explains it.
        ocf_status::NOT_RUNNING | ocf_status::PROMOTED => of_agent(&output.stderr, secrets).unwrap_or_default(),
        _ => of_agent(&output.stderr, secrets)
            .or_else(|| last_words(&output.stderr, secrets))
            .or_else(|| last_words(&output.stdout, secrets))
            .unwrap_or_default(),
    }
}

/// The last reason that an agent gave.
pub(super) fn of_agent(stderr: &str, secrets: &SecretValues) -> Option<String> {
    stderr.lines().rev().find_map(|line| line.strip_prefix(MARK)).map(|line| shown(line, secrets))
}

/// The last error in a text, or else its last line.
pub(super) fn last_words(text: &str, secrets: &SecretValues) -> Option<String> {
    let mut errors = text.lines().rev().filter_map(|line| line.split_once(ERROR).map(|(_, error)| error));
    let error = errors.find(|error| error.trim() != USAGE);
    error.or_else(|| text.lines().rev().find(|line| !line.trim().is_empty())).map(|line| shown(line, secrets))
}

/// A line for messages: without secrets and control characters, and not too long.
pub(super) fn shown(line: &str, secrets: &SecretValues) -> String {
    one_line(line, secrets).trim().chars().take(LONGEST).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn of_exit(exit_status: i32, output: &Output) -> String {
        super::of_exit(exit_status, output, &SecretValues::default())
    }

    fn output(stdout: &str, stderr: &str) -> Output {
        Output { stdout: stdout.to_owned(), stderr: stderr.to_owned() }
    }

    /// EXEC-25: the last `ocf-exit-reason:` on standard error is the reason.
    #[test]
    fn the_last_reason_counts() {
        let two = output("", "ocf-exit-reason:first\nnoise\nocf-exit-reason: second \nmore noise\n");
        assert_eq!(of_exit(1, &two), "second");
        assert_eq!(of_exit(7, &two), "second");
        assert_eq!(of_exit(0, &two), "", "what went well needs no reason");
        assert_eq!(of_exit(1, &output("ocf-exit-reason:on the wrong stream", "last\n\n")), "last");
    }

    #[test]
    fn without_a_reason_the_last_error_counts() {
        let logged = output("out", "Jan 01 00:00:00 ERROR: no such device\nJan 01 00:00:00 INFO: bye\n");
        assert_eq!(of_exit(1, &logged), "no such device");
        assert_eq!(of_exit(7, &logged), "", "that nothing runs is what most probes expect");
        let wrong_option =
            output("", "2026-01-01 ERROR: Failed: no such option\n\n2026-01-01 ERROR: Please use '-h' for usage\n\n");
        assert_eq!(of_exit(1, &wrong_option), "Failed: no such option");
        assert_eq!(of_exit(5, &output("only \u{1b}[31mthis\n", "  \n")), "only this");
        assert_eq!(of_exit(1, &output("", "")), "");
        assert_eq!(of_exit(1, &output(&"x".repeat(5000), "")).len(), LONGEST);
    }
}
