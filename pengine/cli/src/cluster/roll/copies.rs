//! The copies of a roll's record on all cluster nodes. They let any node continue, and the one with the highest stamp wins.
//!
//! The record has the user's command, which may contain secrets. So it is not in the CIB, which readers, remote nodes and support
//! bundles get, but in a file that only root can read. It travels on the standard input of ssh, and never in a command line.

use std::thread;

use serde::{Deserialize, Serialize};

use super::super::corosync_check::quote;
use super::super::machine::Member;
use super::super::patience::incomplete;
use super::super::rights::require_root;
use super::record::Record;
use crate::{CommandError, real_now, status};

const SCRIPT: &str = include_str!("copies.sh");
pub(super) const FOLDER: &str = "/var/lib/pengine/roll";
/// The name on the machine that runs the roll.
const OWN_FILE: &str = "record.json";
/// The name on the others. A node that a roll has not upgraded yet would take a `record.json` for a roll of its own.
const COPY_FILE: &str = "copy.json";

/// The age of a copy. The fields are compared in their order.
#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) struct Stamp {
    /// When the roll began, but always later than for the roll before it, whatever the clocks say.
    roll: i64,
    /// How many processes have worked on this roll. What a lost machine has saved only for itself can't outrank its successor.
    term: u64,
    /// How often that process has saved.
    revision: u64,
    /// The node of that process.
    pub(super) runner: String,
}

impl Stamp {
    pub(super) fn next_roll(&self, runner: &str) -> Self {
        Self { roll: real_now().max(self.roll + 1), term: 0, revision: 0, runner: runner.to_owned() }
    }

    pub(super) fn next_term(&self, runner: &str) -> Self {
        Self { roll: self.roll, term: self.term + 1, revision: 0, runner: runner.to_owned() }
    }

    pub(super) fn advance(&mut self) {
        self.revision += 1;
    }
}

/// One copy. A roll that is given up leaves one without a record, which outranks that of a machine that was off at the time.
#[derive(Debug, Clone, Default)]
pub(super) struct Saved {
    pub(super) stamp: Stamp,
    pub(super) record: Option<Record>,
}

impl Saved {
    fn parse(line: &str, node: &str) -> Result<Self, serde_json::Error> {
        #[derive(Deserialize)]
        struct Header {
            stamp: Option<Stamp>,
            #[serde(default)]
            is_abandoned: bool,
        }
        let Header { stamp, is_abandoned } = serde_json::from_str(line)?;
        let record: Option<Record> = if is_abandoned { None } else { Some(serde_json::from_str(line)?) };
        // A record without a stamp has never been copied, so it is on the machine that ran the roll.
        let roll = record.as_ref().map_or(0, |record| record.began);
        Ok(Self { stamp: stamp.unwrap_or_else(|| Stamp { roll, runner: node.to_owned(), ..Stamp::default() }), record })
    }
}

/// The content of a file.
pub(super) fn text_of(stamp: &Stamp, record: Option<&Record>) -> Result<String, CommandError> {
    #[derive(Serialize)]
    struct File<'a> {
        stamp: &'a Stamp,
        is_abandoned: bool,
        #[serde(flatten)]
        record: Option<&'a Record>,
    }
    let file = File { stamp, is_abandoned: record.is_none(), record };
    serde_json::to_string(&file).map_err(|error| CommandError::new(status::SOFTWARE, error))
}

/// What the cluster nodes know about the last roll.
#[derive(Debug, Default)]
pub(super) struct Copies<'a> {
    pub(super) newest: Saved,
    /// The machines on which a process holds the roll's lock.
    pub(super) running: Vec<Member<'a>>,
    /// The names of the other nodes that can't be read, each with the reason.
    pub(super) unreachable: Vec<(&'a str, String)>,
    /// A copy that can't be parsed may be the newest one.
    pub(super) damage: Option<CommandError>,
}

impl<'a> Copies<'a> {
    /// Fails only if this machine can't be read.
    pub(super) fn read(members: &[Member<'a>]) -> Result<Self, CommandError> {
        let mut copies = Self::default();
        for (&member, answer) in members.iter().zip(on_each(members, read_from)) {
            match answer {
                Ok(answer) => copies.add(member, &answer),
                Err(error) if member.machine.address.is_none() => return Err(error),
                Err(error) => copies.unreachable.push((member.name, error.message)),
            }
        }
        Ok(copies)
    }

    fn add(&mut self, member: Member<'a>, answer: &str) {
        let mut lines = answer.lines().skip(1);
        if lines.next() == Some("running") {
            self.running.push(member);
        }
        for line in lines {
            match Saved::parse(line, member.name) {
                Ok(saved) if saved.stamp > self.newest.stamp => self.newest = saved,
                Ok(_) => {}
                // The parser's message could quote the command.
                Err(_) => {
                    let problem = format_args!(
                        "the record of the last roll in {FOLDER} on {} is damaged. 'pengine cluster roll --abandon' replaces it",
                        member.name
                    );
                    self.damage = Some(CommandError::new(status::UNREADABLE, problem));
                }
            }
        }
    }
}

fn read_from(member: Member<'_>) -> Result<String, CommandError> {
    let answer = run_script(member, &["read", FOLDER])?;
    require_root(member.machine, answer.lines().next() == Some("0")).map(|()| answer)
}

pub(super) fn write_to(member: Member<'_>, text: &str) -> Result<(), CommandError> {
    let file = if member.machine.address.is_none() { OWN_FILE } else { COPY_FILE };
    run_script(member, &["write", FOLDER, file, text]).map(drop)
}

fn run_script(member: Member<'_>, words: &[&str]) -> Result<String, CommandError> {
    let words: Vec<String> = words.iter().copied().map(quote).collect();
    let output = member.machine.run("sh -s", format!("set -- {}\n{SCRIPT}", words.join(" ")).as_bytes())?;
    Ok(String::from_utf8_lossy(&output).into_owned())
}

/// Works on all machines at once, so that several that are off cost only one timeout.
pub(super) fn on_each<T: Send>(
    members: &[Member<'_>],
    work: impl Fn(Member<'_>) -> Result<T, CommandError> + Sync,
) -> Vec<Result<T, CommandError>> {
    let work = &work;
    thread::scope(|scope| {
        let threads: Vec<_> = members.iter().map(|&member| scope.spawn(move || work(member))).collect();
        threads.into_iter().map(|thread| thread.join().unwrap_or_else(|_| Err(incomplete("a thread has panicked")))).collect()
    })
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::super::super::machine::Machine;
    use super::super::record::{Phase, Task};
    use super::*;

    const RELEASED: &str = include_str!("../../../../../daemon/tests/service/state-of-0abdb427/roll/record.json");

    fn copies_of(files: &[&str]) -> Copies<'static> {
        let mut copies = Copies::default();
        for file in files {
            copies.add(Member { name: "alice", machine: Machine { address: None } }, &format!("0\nidle\n{file}\n"));
        }
        copies
    }

    /// The command of a roll may be the upgrade of this program.
    #[test]
    fn an_unfinished_roll_of_0abdb427_can_be_continued() {
        let Saved { stamp, record } = copies_of(&[RELEASED]).newest;
        let record = record.unwrap();
        assert_eq!((stamp.runner.as_str(), record.task), ("alice", Task { command: vec!["false".to_owned()], reboots: false }));
        let visit = record.current.unwrap();
        assert_eq!((visit.node.as_str(), visit.phase, visit.units.len()), ("bob", Phase::Drain, 2));
        for survey in [record.first, visit.before] {
            assert_eq!(serde_json::json!(survey)["services"]["web"]["nodes"][0], "alice");
        }
    }

    #[test]
    fn a_successor_outranks_what_a_lost_machine_has_saved_since() {
        let Saved { stamp: mut lost, record } = copies_of(&[RELEASED]).newest;
        let successor = lost.next_term("bob");
        lost.advance();
        let [lost, continued] = [&lost, &successor].map(|stamp| text_of(stamp, record.as_ref()).unwrap());
        assert_eq!(copies_of(&[&continued, &lost]).newest.stamp, successor);
        let abandoned = text_of(&successor.next_roll("carol"), None).unwrap();
        assert!(copies_of(&[&lost, &abandoned, &continued]).newest.record.is_none());
    }

    #[test]
    fn a_damaged_copy_is_not_taken_for_none() {
        assert!(copies_of(&["{}"]).damage.is_some() && copies_of(&[""]).damage.is_some());
    }
}
