//! Runs the user's command on a machine, and shows its output.

use std::thread::sleep;
use std::time::Duration;

use super::super::corosync_check::quote;
use super::super::machine::Member;
use super::super::patience::{Patience, incomplete};
use super::super::print_line;
use crate::CommandError;

const SCRIPT: &str = include_str!("command.sh");
/// Where a machine keeps the output of its last command.
pub(super) const FOLDER: &str = "/var/lib/pengine/roll-command";
const PAUSE: Duration = Duration::from_secs(1);

/// One run of the command on one machine.
#[derive(Debug, Clone, Copy)]
pub(super) struct Attempt<'a> {
    pub(super) member: Member<'a>,
    pub(super) folder: &'a str,
    /// Tells it from earlier runs there.
    pub(super) id: &'a str,
}

/// How an attempt has ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum End {
    Exited(u8),
    /// It was killed, or the machine has rebooted.
    Lost,
    /// The roll was interrupted before it started the command.
    NeverStarted,
}

/// Fails unless a machine has the program of a command. Otherwise the roll would drain the node in vain.
pub(super) fn require_program(member: Member<'_>, words: &[String]) -> Result<(), CommandError> {
    let Some(program) = words.first() else { return Ok(()) };
    let search = format!("cd / && command -v -- {} || true", quote(program));
    if !member.machine.run("sh -s", search.as_bytes())?.is_empty() {
        return Ok(());
    }
    let advice = if program.contains([' ', '=']) { ". For a line of the shell, write: -- sh -c 'LINE'" } else { "" };
    Err(incomplete(format_args!("nothing was changed, because {} has no program '{program}'{advice}", member.name)))
}

impl Attempt<'_> {
    pub(super) fn start(self, words: &[String]) -> Result<(), CommandError> {
        self.script("start", [self.member.name].into_iter().chain(words.iter().map(String::as_str))).map(drop)
    }

    /// Waits for its end, however long that takes. The patience is for a machine that can't be reached.
    pub(super) fn follow(
        self,
        patience: Patience,
        mut meanwhile: impl FnMut() -> Result<(), CommandError>,
    ) -> Result<End, CommandError> {
        let mut shown = 0;
        loop {
            let answer = patience.wait(|| self.script("look", [(shown + 1).to_string().as_str()]).map(Ok))?;
            let mut parts = answer.splitn(2, |&byte| byte == b'\n');
            let (state, output) = (String::from_utf8_lossy(parts.next().unwrap_or_default()), parts.next().unwrap_or_default());
            let end = match &*state {
                "running" => None,
                "unknown" => Some(End::NeverStarted),
                "lost" => Some(End::Lost),
                status => {
                    Some(End::Exited(status.parse().map_err(|_| incomplete(format_args!("'{status}' is no exit status")))?))
                }
            };
            for line in output.split_inclusive(|&byte| byte == b'\n').filter(|line| end.is_some() || line.ends_with(b"\n")) {
                shown += line.len();
                print_line(&format!("  {}| {}", self.member.name, String::from_utf8_lossy(line).trim_end()))?;
            }
            if let Some(end) = end {
                return Ok(end);
            }
            meanwhile()?;
            sleep(PAUSE);
        }
    }

    fn script<'w>(self, verb: &str, words: impl IntoIterator<Item = &'w str>) -> Result<Vec<u8>, CommandError> {
        // The words go with the script, so that no error message repeats them.
        let words: Vec<String> =
            [verb, self.folder, self.id].map(quote).into_iter().chain(words.into_iter().map(quote)).collect();
        self.member.machine.run("sh -s", format!("set -- {}\n{SCRIPT}", words.join(" ")).as_bytes())
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::super::super::machine::Machine;
    use super::*;

    #[test]
    fn a_command_gets_its_words_and_reports_its_end() {
        let folder = tempfile::tempdir().unwrap();
        let (member, patience) = (Member { name: "alice", machine: Machine { address: None } }, Patience(Duration::ZERO));
        let attempt = |id| Attempt { member, folder: folder.path().to_str().unwrap(), id };
        let words = ["sh", "-c", "echo \"$PENGINE_NODE $0\"; exit 3", "it's $HOME"].map(str::to_owned);
        assert_eq!(attempt("1").follow(patience, || Ok(())).unwrap(), End::NeverStarted);
        attempt("1").start(&words).unwrap();
        assert_eq!(attempt("1").follow(patience, || Ok(())).unwrap(), End::Exited(3));
        assert_eq!(std::fs::read_to_string(folder.path().join("output")).unwrap(), "alice it's $HOME\n");
        assert_eq!(attempt("2").follow(patience, || Ok(())).unwrap(), End::NeverStarted);
        attempt("2").start(&["sh", "-c", "kill -KILL 0"].map(str::to_owned)).unwrap();
        assert_eq!(attempt("2").follow(patience, || Ok(())).unwrap(), End::Lost);
    }
}
