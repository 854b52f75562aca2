//! The calls of cluster tools in the installed agents. Each must work, and give the output that the agent reads.

mod answers;
mod script;
mod stand_in;

use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};

use pengine_testing::needs;
use pengine_tools::{Environment, answer, names};
use script::{Word, calls, variables};

/// Where to find agents, their shared files, and the handlers of DRBD. Other providers are left out: nobody has read their scripts.
const FOLDERS: [&str; 8] = [
    "/usr/lib/ocf/lib/heartbeat",
    "/usr/lib/ocf/resource.d/heartbeat",
    "/usr/lib/ocf/resource.d/linbit",
    "/usr/lib/ocf/resource.d/pacemaker",
    "/usr/sbin",
    "/usr/share/fence",
    "/usr/lib/drbd",
    "/usr/share/cluster",
];

/// Calls that the tools refuse, and why.
const UNSUPPORTED: [(&str, &str); 1] =
    [("crm_resource --fail", "drbd-attr: the next monitor finds the failure without being told of it")];

/// The largest number of words in a call that may be empty.
const MAX_OPEN: u32 = 6;

fn scripts(folder: &Path, found: &mut Vec<PathBuf>) {
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        let (path, name) = (entry.path(), entry.file_name());
        match entry.file_type() {
            Ok(kind) if kind.is_dir() => scripts(&path, found),
            // Of the system's programs only fence agents are searched.
            Ok(kind) if kind.is_file() && (folder != Path::new("/usr/sbin") || name.to_string_lossy().starts_with("fence_")) => {
                found.push(path);
            }
            _ => {}
        }
    }
}

/// Whether a tool refuses a call with any combination of its empty words.
fn is_refused(call: &[Word]) -> Option<String> {
    let open: Vec<usize> = (0..call.len()).filter(|&at| call[at].is_open).collect();
    let most = 1_u32 << u32::try_from(open.len()).unwrap().min(MAX_OPEN);
    let mut why = None;
    for left_out in 0..most {
        let stays = |at: &usize| open.iter().position(|open| open == at).is_none_or(|bit| left_out & (1 << bit) == 0);
        // Scripts have the command of `cibadmin` in a variable, too.
        let is_command = |at: usize| at == 1 && call[at].is_open && call[0].text == "cibadmin";
        let words = (0..call.len()).filter(stays).map(|at| if is_command(at) { "--query" } else { call[at].text.as_str() });
        // Background processes and standard input don't matter here.
        let words = words.filter(|word| !matches!(*word, "-d" | "--daemonize") || call[0].text != "crm_mon");
        let words = words.flat_map(|word| if word == "--xml-pipe" { vec!["-X", "<a/>"] } else { vec![word] });
        let words: Vec<OsString> = words.map(OsString::from).collect();
        let outcome = answer(&words, &Environment { resource: Some("db".to_owned()), ..Environment::default() }).unwrap();
        if outcome.status != 64 {
            return None;
        }
        why.get_or_insert(outcome.err);
    }
    why
}

#[test]
fn installed_agents_call_nothing_that_is_refused() {
    let mut paths = Vec::new();
    FOLDERS.iter().for_each(|folder| scripts(Path::new(folder), &mut paths));
    let texts: Vec<(PathBuf, String)> =
        paths.into_iter().filter_map(|path| Some((path.clone(), fs::read_to_string(path).ok()?))).collect();
    let shared: Vec<_> = texts.iter().filter(|(path, _)| path.starts_with("/usr/lib/ocf/lib")).collect();
    let shared: Vec<_> = shared.into_iter().flat_map(|(_, text)| variables(text, &names())).collect();
    let (mut count, mut refused) = (0, Vec::new());
    for (path, text) in &texts {
        let known = variables(text, &names()).into_iter().chain(shared.iter().cloned()).collect::<Vec<_>>();
        for call in calls(text, &known, &names()) {
            count += 1;
            let line = call.iter().map(|word| word.text.as_str()).collect::<Vec<_>>().join(" ");
            if UNSUPPORTED.iter().any(|(begin, _)| line.starts_with(begin)) {
                continue;
            }
            if let Some(why) = is_refused(&call) {
                refused.push(format!("{}: {line}\n  {}", path.display(), why.lines().next().unwrap_or_default()));
            }
        }
    }
    if count == 0 {
        needs::not_installed("the package resource-agents or fence-agents");
    }
    assert!(refused.is_empty(), "{} of {count} calls are refused:\n{}", refused.len(), refused.join("\n"));
}
