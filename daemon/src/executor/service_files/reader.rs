//! The process that reads the files of services. Its standard input is a socket to the daemon.

use std::collections::BTreeSet;
use std::io::{self, BufRead as _, Write as _};
use std::os::fd::AsFd as _;
use std::os::unix::fs::MetadataExt as _;
use std::os::unix::net::UnixStream;
use std::path::{Path, PathBuf};
use std::sync::mpsc;
use std::{fs, thread};

use super::messages::{Finding, Length, Party, Reply, Request, Task, Wanted};
use super::walk::{Found, Obstacle, walk};
use super::{contents, mounts, rights};

/// The argument that makes the daemon's program a reader.
pub(crate) const ARGUMENT: &str = "--read-service-files";

/// How many entries of directories are looked at for one request.
const MOST_ENTRIES: usize = 2_000;

/// Answers the daemon's requests until it closes the socket.
pub(crate) fn serve() -> io::Result<()> {
    let mut daemon = UnixStream::from(io::stdin().as_fd().try_clone_to_owned()?);
    let (sender, requests) = mpsc::channel();
    thread::Builder::new().spawn(move || {
        let _ = io::stdin().lock().lines().map_while(Result::ok).try_for_each(|line| sender.send(line));
        // A read may hang. After a crash of the daemon, nobody else would end it.
        std::process::exit(0)
    })?;
    for line in requests {
        let reply = answer(serde_json::from_str(&line)?)?;
        daemon.write_all((serde_json::to_string(&reply)? + "\n").as_bytes())?;
    }
    Ok(())
}

fn answer(request: Request) -> io::Result<Reply> {
    let closed = if request.may_enter_mounts { BTreeSet::new() } else { mounts::of_services()? };
    let mut work = Work { closed, reply: Reply::default(), entries_left: MOST_ENTRIES };
    for task in request.tasks {
        match walk(&task.path, &work.closed).and_then(|found| work.carry_out(&task, &found)) {
            Err(Obstacle::Missing(place)) if matches!(task.wanted, Wanted::Presence) => {
                work.reply.findings.push((task.path, Finding::Missing(place)));
            }
            Ok(()) | Err(Obstacle::Missing(_) | Obstacle::Unreadable) => {}
            Err(Obstacle::ClosedMount) => work.reply.postponed.push(task),
            Err(Obstacle::Forbidden(party)) => work.reply.findings.push((task.path, Finding::Forbidden(party))),
        }
    }
    Ok(work.reply)
}

struct Work {
    /// The mount points that must not be touched.
    closed: BTreeSet<PathBuf>,
    reply: Reply,
    entries_left: usize,
}

impl Work {
    fn carry_out(&mut self, task: &Task, found: &Found) -> Result<(), Obstacle> {
        let configuration = BTreeSet::from([Party::CONFIGURATION]);
        let finding = match &task.wanted {
            Wanted::Lengths { depth } => {
                self.measure(&task.path, &found.place, &found.metadata, *depth);
                return Ok(());
            }
            Wanted::Gain { old, since, choosers } => {
                contents::gain(&found.metadata, *old, *since, || found.open_for(choosers))?.map(Finding::Text)
            }
            Wanted::Denials { since, until } => {
                Some(Finding::Text(contents::denials(&found.open_for(&configuration)?, *since, *until)?))
            }
            Wanted::Presence => Some(Finding::Present { is_executable: found.metadata.mode() & 0o111 != 0 }),
            Wanted::Process => {
                let writers = found.changers.iter().copied().chain(rights::writers(&found.handle, &found.metadata)).collect();
                contents::process(&found.open_for(&configuration)?)?.map(|id| Finding::Process { id, writers })
            }
        };
        self.reply.findings.extend(finding.map(|finding| (task.path.clone(), finding)));
        Ok(())
    }

    /// `place` is the path without symbolic links.
    fn measure(&mut self, path: &Path, place: &Path, metadata: &fs::Metadata, depth: usize) {
        if metadata.is_file() {
            let length = Length { inode: metadata.ino(), bytes: metadata.len() };
            self.reply.findings.push((path.to_owned(), Finding::Length(length)));
        }
        let Some(depth) = depth.checked_sub(1).filter(|_| metadata.is_dir()) else { return };
        let names = fs::read_dir(place).into_iter().flatten().filter_map(|entry| entry.ok()?.file_name().into_string().ok());
        // The journal has no text files.
        let names: Vec<String> = names.filter(|name| name != "journal").take(self.entries_left).collect();
        self.entries_left -= names.len();
        for name in names {
            let (path, place) = (path.join(&name), place.join(&name));
            if self.closed.contains(&place) {
                self.reply.postponed.push(Task { path, wanted: Wanted::Lengths { depth } });
            } else if let Ok(metadata) = fs::symlink_metadata(&place) {
                self.measure(&path, &place, &metadata, depth);
            }
        }
    }
}
