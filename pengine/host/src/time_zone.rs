//! The time zone of this machine.
//!
//! `jiff` finds it too, but doesn't give out the rule that is saved with inputs, and keeps an outdated zone for minutes.

use std::env;
use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::time::{SystemTime, UNIX_EPOCH};

use pengine::cib::{EditableCib, TIME_ZONE, TimeZone};
use pengine::simulate::EffectiveTime;
use pengine::{Cib, is_of_pengined};

/// Real files of zones have a few kilobytes.
const MAX_BYTES: u64 = 1 << 20;

/// The file of the machine's time zone can't be used.
#[derive(Debug, thiserror::Error)]
#[error("can't read the time zone from {}: {source}", .path.display())]
pub struct ZoneError {
    path: PathBuf,
    source: io::Error,
}

/// Reads the present zone as the C library does: from the variable `TZ`, or else from `/etc/localtime`. Without both it is UTC.
///
/// # Errors
///
/// The file is unreadable or damaged, or `TZ` names an unknown zone.
pub fn read() -> Result<TimeZone, ZoneError> {
    read_at(now())
}

/// The present zone, or UTC if it can't be read. That is what `date` and Pacemaker use then.
#[must_use]
pub fn local_zone() -> TimeZone {
    read().unwrap_or_default()
}

/// Gives this machine's zone to a document that has none, such as one from Pacemaker. A state from pengined 0.1.0 stays in UTC,
/// because that version decided so.
#[must_use]
pub fn with_assumed_zone(mut cib: Cib) -> Cib {
    if cib.time_zone().is_none() && !is_of_pengined(&cib) {
        let zone = read_at(EffectiveTime::of(&cib, None, now()).now).unwrap_or_default();
        if zone != TimeZone::default() {
            cib.set_time_zone(&zone);
        }
    }
    cib
}

/// Records a zone in a document that keeps its schema.
pub fn record_zone(cib: &mut EditableCib, zone: &TimeZone) {
    if let Some(status) = cib.root().child("status").map(|status| status.element_id()) {
        cib.tree_mut().set(status, TIME_ZONE, &zone.to_string());
    }
}

fn read_at(time: i64) -> Result<TimeZone, ZoneError> {
    let Some(variable) = env::var_os("TZ") else {
        return match read_file(Path::new("/etc/localtime"), time) {
            Err(error) if error.source.kind() == io::ErrorKind::NotFound => Ok(TimeZone::default()),
            result => result,
        };
    };
    let variable = variable.to_string_lossy();
    let name = variable.strip_prefix(':').unwrap_or(&variable);
    if matches!(name, "" | "UTC") {
        return Ok(TimeZone::default());
    }
    let database = env::var_os("TZDIR").map_or_else(|| "/usr/share/zoneinfo".into(), PathBuf::from);
    read_file(&database.join(name), time).or_else(|error| name.parse().map_err(|_| error))
}

fn read_file(path: &Path, time: i64) -> Result<TimeZone, ZoneError> {
    let mut bytes = Vec::new();
    File::open(path)
        .and_then(|file| file.take(MAX_BYTES).read_to_end(&mut bytes))
        .and_then(|_| TimeZone::from_tzif(&bytes, time).map_err(io::Error::other))
        .map_err(|source| ZoneError { path: path.to_owned(), source })
}

fn now() -> i64 {
    let since_epoch = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    i64::try_from(since_epoch.as_secs()).unwrap_or(i64::MAX)
}
