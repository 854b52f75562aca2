//! Reads what a crashed daemon of version 0.1.2 or earlier has left: its memo, and its records of agents.

use std::path::Path;
use std::time::Duration;
use std::{fs, io};

use pengine_node::recovery::{Memo, Migration};
use serde::Deserialize;

use super::call_record::{self, Beginning, Note};
use super::environment;
use super::process::{Output, ProgramResult};
use super::process_info::{ProcessInfo, Variables, ticks_since_boot};
use super::process_tree::Process;

const MEMO: &str = "memo.json";
/// The timeout of an agent whose own is unknown.
const USUAL_TIME: Duration = Duration::from_secs(60);

/// The memo in a folder, with the boot that it is from.
pub(super) fn memo(folder: &Path, migration: Migration<'_>) -> io::Result<(String, Memo)> {
    let path = folder.join(MEMO);
    // A file from the future has no age.
    let age = fs::metadata(&path)?.modified()?.elapsed().unwrap_or_default();
    Ok(migration.read(&fs::read(path)?, age)?)
}

/// A line of the process that version 0.1.2 starts for each operation. Its note of the agent is the same as ours.
#[derive(Deserialize)]
enum KeeperNote {
    Keeper(Process),
    End(End),
}

#[derive(Deserialize)]
enum End {
    NotStarted(i32),
    Exited { status: i32, stdout: String, stderr: String },
    Killed { signal: i32 },
}

/// What a line of a record means.
pub(super) fn notes(line: &str, record: &Path) -> Vec<Note> {
    let result = match serde_json::from_str(line) {
        Ok(KeeperNote::Keeper(parent)) => {
            return vec![Note::Begun(Beginning {
                parent,
                at: parent.started(),
                time: USUAL_TIME,
                resource: None,
                is_check: false,
            })];
        }
        Ok(KeeperNote::End(End::NotStarted(error))) => {
            ProgramResult::not_started("the agent", &io::Error::from_raw_os_error(error))
        }
        Ok(KeeperNote::End(End::Exited { status, stdout, stderr })) => ProgramResult::Exited(status, Output { stdout, stderr }),
        Ok(KeeperNote::End(End::Killed { signal })) => ProgramResult::Killed(signal, Output::default()),
        Err(_) => return line.parse().map_or_else(|_| Vec::new(), |id| notes_on_agent(id, record)),
    };
    vec![Note::Ended(result, ticks_since_boot())]
}

/// The other records have only the number of a process, whose environment tells the rest.
fn notes_on_agent(id: i32, record: &Path) -> Vec<Note> {
    let (agent, variables) = (Process::with_id(id.cast_unsigned()), Variables::of(id));
    if variables.get(call_record::VARIABLE).map(Path::new) != Some(record) {
        return Vec::new();
    }
    let beginning = Beginning {
        parent: agent,
        at: agent.started(),
        time: variables.get(environment::TIMEOUT).and_then(|text| text.parse().ok()).map_or(USUAL_TIME, Duration::from_millis),
        resource: variables.get(environment::INSTANCE).map(str::to_owned),
        is_check: ProcessInfo::command_line(id).last().is_some_and(|action| matches!(action.as_str(), "monitor" | "status")),
    };
    vec![Note::Begun(beginning), Note::Agent(agent)]
}
