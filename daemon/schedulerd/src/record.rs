//! What the service has done since the machine was started. `status` shows it, and the next service learns from it whether this one crashed.

use std::path::{Path, PathBuf};
use std::time::SystemTime;
use std::{fs, io};

use pengine_host::files::NewFile;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

/// A folder of Pacemaker's daemons that is empty after each start of the machine.
pub const RUN_FOLDER: &str = "/run/crm";

/// How many crashes within how many seconds are too many.
const MOST_CRASHES: usize = 3;
const CRASH_PERIOD: i64 = 600;

/// How many reasons are kept.
const REASONS: usize = 5;

/// The record of the service.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct ServiceRecord {
    /// The process that answers, unless it has ended normally.
    pub pid: Option<u32>,
    /// How many requests the engine answered.
    pub by_engine: u64,
    /// How many requests Pacemaker's own scheduler answered through `crm_simulate`.
    pub by_original: u64,
    /// Why, with the newest reason at the end.
    pub reasons: Vec<Reason>,
    /// When the service ended without being asked to, in seconds since the epoch.
    pub crashes: Vec<i64>,
}

/// What a comparison shows.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Verdict {
    /// Both schedulers plan the same.
    Agrees,
    /// The differences in words.
    Differs(Vec<String>),
    /// One scheduler has no plan, and why.
    Failed(String),
}

/// The record of the shadow mode.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct ShadowRecord {
    /// For how many inputs both schedulers had the same plan.
    pub agreeing: u64,
    /// For how many inputs they had different plans.
    pub differing: u64,
    /// How many inputs could not be compared.
    pub failed: u64,
    /// The last input with a difference or a failure.
    pub last_problem: Option<PathBuf>,
}

impl ShadowRecord {
    /// Notes the result of a comparison.
    pub fn add(&mut self, input: &Path, verdict: &Verdict) {
        match verdict {
            Verdict::Agrees => self.agreeing += 1,
            Verdict::Differs(_) => self.differing += 1,
            Verdict::Failed(_) => self.failed += 1,
        }
        if *verdict != Verdict::Agrees {
            self.last_problem = Some(input.to_owned());
        }
    }
}

/// Why the engine had no plan.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reason {
    /// Seconds since the epoch.
    pub time: i64,
    /// The reason.
    pub reason: String,
}

/// The present time in seconds since the epoch.
pub fn now() -> i64 {
    SystemTime::now().duration_since(SystemTime::UNIX_EPOCH).map_or(0, |since| since.as_secs().cast_signed())
}

impl ServiceRecord {
    /// Notes that a service begins. A predecessor that is still noted has crashed.
    pub fn begin(&mut self, pid: u32, now: i64) {
        if self.pid.replace(pid).is_some() {
            self.crashes.push(now);
        }
        self.crashes.retain(|crash| (now - CRASH_PERIOD..=now).contains(crash));
    }

    /// Whether the service has crashed so often that it should leave its place to Pacemaker's own scheduler.
    pub fn is_unreliable(&self) -> bool {
        self.crashes.len() >= MOST_CRASHES
    }

    /// Notes why the engine had no plan.
    pub fn add_reason(&mut self, reason: &str) {
        self.reasons.push(Reason { time: now(), reason: reason.to_owned() });
        let surplus = self.reasons.len().saturating_sub(REASONS);
        self.reasons.drain(..surplus);
    }
}

/// A record in a file.
#[derive(Debug)]
pub struct RecordFile {
    path: PathBuf,
}

impl RecordFile {
    /// The file of the service.
    pub fn of_service(folder: &Path) -> Self {
        Self { path: folder.join("pengine-schedulerd.json") }
    }

    /// The file of the shadow mode.
    pub fn of_shadow(folder: &Path) -> Self {
        Self { path: folder.join("pengine-shadow.json") }
    }

    /// Reads the record. A missing or damaged file is an empty record.
    pub fn read<T: Default + DeserializeOwned>(&self) -> T {
        fs::read(&self.path).ok().and_then(|text| serde_json::from_slice(&text).ok()).unwrap_or_default()
    }

    /// Whether this user may not read the record.
    pub fn is_hidden(&self) -> bool {
        fs::File::open(&self.path).is_err_and(|error| error.kind() == io::ErrorKind::PermissionDenied)
    }

    /// Replaces the record.
    pub fn write(&self, record: &impl Serialize) -> io::Result<()> {
        NewFile::create(&self.path)?.write(&serde_json::to_string(record)?)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn several_crashes_within_minutes_are_too_many() {
        let mut record = ServiceRecord::default();
        for start in [0, 1000, 1010] {
            record.begin(1, start);
            assert!(!record.is_unreliable());
        }
        record.begin(1, 1020);
        assert!(record.is_unreliable());
        record.begin(1, 1000 + CRASH_PERIOD + 1);
        assert!(record.is_unreliable());
        // The crashes of the first minutes don't count any more.
        record.begin(1, 1020 + 2 * CRASH_PERIOD);
        assert!(!record.is_unreliable());
    }

    #[test]
    fn a_normal_end_is_no_crash() {
        let mut record = ServiceRecord::default();
        for start in 0..10 {
            record.begin(1, start);
            record.pid = None;
        }
        assert!(record.crashes.is_empty());
    }
}
