//! `status`: who decides now and after the next start, and what pengine has done.

use std::fmt::Write as _;
use std::fs::File;
use std::path::Path;

use rustix::fs::{FlockOperation, flock};
use serde::Serialize;

use crate::install::{Mode, installed_mode};
use crate::original::scheduler_path;
use crate::record::{RecordFile, ServiceRecord, ShadowRecord};
use crate::running::Running;

/// The version of the JSON format.
const FORMAT: u32 = 1;

/// All that `status` shows.
#[derive(Debug, Serialize)]
pub struct Status {
    format: u32,
    /// Who decides now. None if Pacemaker doesn't run.
    running: Option<Mode>,
    /// Who decides after the next start. None if Pacemaker is not installed.
    installed: Option<Mode>,
    service: ServiceRecord,
    shadow: ShadowRecord,
}

impl Status {
    /// Looks at this machine.
    pub fn read(run_folder: &Path) -> Self {
        let service: ServiceRecord = RecordFile::of_service(run_folder).read();
        let running = Running::find().map(|running| {
            if service.pid == u32::try_from(running.pid).ok() {
                Mode::Pengine
            } else if has_watcher(run_folder) {
                Mode::Shadow
            } else {
                Mode::Original
            }
        });
        Self {
            format: FORMAT,
            running,
            installed: scheduler_path(Path::new("/")).map(|path| installed_mode(&path)),
            service,
            shadow: RecordFile::of_shadow(run_folder).read(),
        }
    }

    /// Whether the installed scheduler runs.
    pub fn is_settled(&self) -> bool {
        self.running.is_some() && self.running == self.installed
    }

    /// The status as readable text.
    pub fn to_text(&self) -> String {
        let name = |mode: Option<Mode>, none: &'static str| match mode {
            Some(Mode::Pengine) => "pengine",
            Some(Mode::Shadow) => "Pacemaker's own scheduler, and pengine compares its plans",
            Some(Mode::Original) => "Pacemaker's own scheduler",
            None => none,
        };
        let mut text = format!("Decides now:              {}\n", name(self.running, "nobody: Pacemaker doesn't run"));
        let Self { service, shadow, .. } = self;
        // Writing into a string can't fail.
        let _ = writeln!(text, "Decides after a restart:  {}", name(self.installed, "nobody: Pacemaker is not installed"));
        if service.by_engine + service.by_original > 0 || !service.reasons.is_empty() {
            let _ = writeln!(text, "Plans of pengine:         {}", service.by_engine);
            let _ = writeln!(text, "Left to the original:     {}", service.by_original);
        }
        for reason in &service.reasons {
            let time = jiff::Timestamp::from_second(reason.time).map(|time| time.to_string()).unwrap_or_default();
            let _ = writeln!(text, "  {time}: {}", reason.reason);
        }
        let compared = shadow.agreeing + shadow.differing + shadow.failed;
        if compared > 0 {
            let _ = writeln!(text, "Compared plans:           {compared}; {} are equal", shadow.agreeing);
        }
        if let Some(problem) = &shadow.last_problem {
            let _ = writeln!(text, "  The last one that differs or failed: {}", problem.display());
            let _ = writeln!(text, "  'pengine history --compare' shows the differences");
        }
        text
    }
}

/// Whether a watcher runs: it holds a lock.
fn has_watcher(run_folder: &Path) -> bool {
    let lock = File::open(run_folder.join(crate::shadow::LOCK));
    lock.is_ok_and(|lock| flock(lock, FlockOperation::NonBlockingLockShared).is_err())
}
