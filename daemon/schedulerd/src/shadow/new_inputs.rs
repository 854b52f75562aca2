//! Waits for the inputs that a scheduler saves.

use std::collections::VecDeque;
use std::io;
use std::mem::MaybeUninit;
use std::os::fd::OwnedFd;
use std::path::{Path, PathBuf};

use pengine_host::pacemaker::SavedInput;
use rustix::event::{PollFd, PollFlags, poll};
use rustix::fs::inotify::{CreateFlags, Reader, WatchFlags, add_watch, init};
use rustix::io::Errno;
use rustix::process::{Pid, PidfdFlags, pidfd_open};

/// How many inputs can wait. If the comparisons fall behind, the oldest inputs are left out.
const MOST_WAITING: usize = 100;

/// The inputs that appear in a folder while a scheduler runs.
#[derive(Debug)]
pub struct NewInputs {
    folder: PathBuf,
    changes: OwnedFd,
    scheduler: OwnedFd,
    waiting: VecDeque<SavedInput>,
}

impl NewInputs {
    /// Notices inputs from now on.
    pub fn watch(folder: &Path, scheduler: Pid) -> io::Result<Self> {
        let changes = init(CreateFlags::CLOEXEC | CreateFlags::NONBLOCK)?;
        add_watch(&changes, folder, WatchFlags::CLOSE_WRITE | WatchFlags::MOVED_TO)?;
        let scheduler = pidfd_open(scheduler, PidfdFlags::empty())?;
        Ok(Self { folder: folder.to_owned(), changes, scheduler, waiting: VecDeque::new() })
    }

    /// Waits for the next input. None when the scheduler has ended.
    pub fn next(&mut self) -> io::Result<Option<SavedInput>> {
        loop {
            self.read_changes()?;
            if let Some(input) = self.waiting.pop_front() {
                return Ok(Some(input));
            }
            let mut sources = [PollFd::new(&self.changes, PollFlags::IN), PollFd::new(&self.scheduler, PollFlags::IN)];
            match poll(&mut sources, None) {
                Ok(_) if !sources[1].revents().is_empty() => return Ok(None),
                Ok(_) | Err(Errno::INTR) => {}
                Err(error) => return Err(error.into()),
            }
        }
    }

    fn read_changes(&mut self) -> io::Result<()> {
        let mut buffer = [MaybeUninit::uninit(); 8192];
        let mut reader = Reader::new(&self.changes, &mut buffer);
        loop {
            let event = match reader.next() {
                Ok(event) => event,
                Err(Errno::AGAIN) => return Ok(()),
                Err(error) => return Err(error.into()),
            };
            let name = event.file_name().and_then(|name| name.to_str().ok());
            let input = name.and_then(|name| SavedInput::of(&self.folder.join(name)));
            // A file that is written in several steps is compared once.
            if let Some(input) = input.filter(|input| !self.waiting.contains(input)) {
                self.waiting.push_back(input);
                if self.waiting.len() > MOST_WAITING {
                    self.waiting.pop_front();
                }
            }
        }
    }
}
