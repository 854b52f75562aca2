//! Takes what is wanted from the text of a file.

use std::fs::{File, Metadata};
use std::io::{self, Read as _, Seek as _, SeekFrom};
use std::os::unix::fs::MetadataExt as _;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use super::messages::Length;
use super::walk::Obstacle;

/// How much is read of the beginning, and of the end, of what a log has gained.
const MOST_BYTES: u64 = 32 * 1024;
/// How much is read of the end of auditd's log. By default it is rotated at this size.
const MOST_AUDIT_BYTES: u64 = 8 * 1024 * 1024;
/// How far the clock for files and audit records may be behind.
const COARSENESS: Duration = Duration::from_millis(20);

fn read(mut file: &File, from: u64, most: u64) -> io::Result<String> {
    let mut bytes = Vec::new();
    file.seek(SeekFrom::Start(from))?;
    file.take(most).read_to_end(&mut bytes)?;
    Ok(String::from_utf8_lossy(&bytes).into_owned())
}

/// The text that a log has gained. The file is opened only if there is any.
pub(super) fn gain(
    now: &Metadata,
    old: Option<Length>,
    since: SystemTime,
    open: impl FnOnce() -> Result<File, Obstacle>,
) -> Result<Option<String>, Obstacle> {
    let created = now.created().ok();
    let from = match (old, created.map(|created| created + COARSENESS >= since)) {
        // On a busy machine it may have been measured too late.
        _ if created >= Some(since) => 0,
        (Some(old), _) if old.inode == now.ino() && old.bytes <= now.len() => old.bytes,
        // It was emptied, or rotated.
        (Some(old), _) if old.inode == now.ino() => 0,
        (_, Some(true)) | (Some(_), None) => 0,
        // Of an older file that was not measured, nobody can tell what is new.
        _ => return Ok(None),
    };
    let gained = now.len() - from;
    if gained == 0 {
        return Ok(None);
    }
    let file = open()?;
    let text = if gained <= 2 * MOST_BYTES {
        Some(read(&file, from, gained)?)
    } else {
        // A line that is cut may have lost the name of its password.
        let (first, last) = (read(&file, from, MOST_BYTES)?, read(&file, now.len() - MOST_BYTES, MOST_BYTES)?);
        first.rsplit_once('\n').zip(last.split_once('\n')).map(|((first, _), (_, last))| [first, last].join("\n"))
    };
    Ok(text.filter(|text| !text.contains('\0')))
}

/// The denials of SELinux and AppArmor in a period, without the headers of their records.
pub(super) fn denials(log: &File, since: SystemTime, until: SystemTime) -> io::Result<String> {
    let (metadata, period) = (log.metadata()?, since - COARSENESS..=until);
    if metadata.modified()? < *period.start() {
        return Ok(String::new());
    }
    let text = read(log, metadata.len().saturating_sub(MOST_AUDIT_BYTES), MOST_AUDIT_BYTES)?;
    let denials = text.lines().filter_map(denial).filter(|(time, _)| period.contains(time));
    Ok(Vec::from_iter(denials.map(|(_, denial)| denial)).join("\n"))
}

/// The time and the text of a record such as `type=AVC msg=audit(1700000000.123:45): avc:  denied …`.
fn denial(record: &str) -> Option<(SystemTime, &str)> {
    let (header, rest) = record.split_once(" msg=audit(")?;
    if !matches!(header.rsplit(' ').next()?, "type=AVC" | "type=USER_AVC") {
        return None;
    }
    let (stamp, text) = rest.split_once("): ")?;
    let time = Duration::try_from_secs_f64(stamp.split_once(':')?.0.parse().ok()?).ok()?;
    // In the enriched format, the names for the numbers follow this separator.
    Some((UNIX_EPOCH.checked_add(time)?, text.split('\x1d').next()?))
}

/// The number in a pid file. The parameter may well name something else.
pub(super) fn process(file: &File) -> io::Result<Option<i32>> {
    Ok(read(file, 0, 64)?.split_whitespace().next().and_then(|word| word.parse().ok()).filter(|&id| id > 0))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::fs;

    use super::*;

    #[test]
    fn only_new_lines_are_read_also_after_a_rotation() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("log");
        fs::write(&path, "old\nnew\n").unwrap();
        let now = fs::metadata(&path).unwrap();
        let later = SystemTime::now() + Duration::from_secs(1);
        let gain = |inode, bytes, since| gain(&now, Some(Length { inode, bytes }), since, || Ok(File::open(&path)?)).unwrap();
        assert_eq!(gain(now.ino(), 4, later).unwrap(), "new\n");
        assert_eq!(gain(now.ino(), 8, later), None);
        assert_eq!(gain(now.ino(), 99, later).unwrap(), "old\nnew\n");
        assert_eq!(gain(now.ino() + 1, 4, UNIX_EPOCH).unwrap(), "old\nnew\n");
        if now.created().is_ok() {
            assert_eq!(gain(now.ino() + 1, 4, later), None, "an older file has taken its place");
        }
    }
}
