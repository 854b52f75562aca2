//! Reads saved inputs and the action log for another node, a page at a time.

use std::os::unix::fs::MetadataExt as _;
use std::path::Path;
use std::{fs, io};

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use pengine_control::InputFile;
use pengine_host::files::GzipPacker;
use serde::{Deserialize, Serialize};

use super::action_log::action_logs_since;
use super::archive::PREFIX;
use super::folder::{self, unless_rotated};

/// A page ends with the file that reaches this size. Small pages don't hold up the cluster's other messages.
const PAGE_BYTES: usize = 128 * 1024;
/// How many inputs before and after a span of time come with it. They show causes and outcomes.
const CONTEXT: usize = 20;

/// The inputs that a node asks for.
#[derive(Debug, Clone, Copy, Default, Serialize, Deserialize)]
pub(crate) struct Selection {
    pub(crate) since: Option<i64>,
    pub(crate) until: Option<i64>,
    /// Only those with a lower number.
    pub(crate) below: Option<u64>,
}

/// The newest inputs of a selection.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Page {
    pub(crate) files: Vec<InputFile>,
    /// The selection of the next page, if there is one.
    pub(crate) rest: Option<Selection>,
}

pub(crate) fn page(inputs: &Path, selection: Selection) -> io::Result<Page> {
    let mut all = Vec::new();
    for (number, path) in folder::numbered(inputs, PREFIX)? {
        all.extend(unless_rotated(fs::metadata(&path))?.map(|file| (number, file.mtime(), path)));
    }
    let first = all.iter().position(|(_, time, _)| selection.since.is_none_or(|since| *time >= since)).unwrap_or(all.len());
    let last = all.iter().rposition(|(_, time, _)| selection.until.is_none_or(|until| *time <= until)).map_or(0, |last| last + 1);
    let wanted = all.into_iter().take(last + CONTEXT).skip(first.saturating_sub(CONTEXT));
    let (mut files, mut size) = (if selection.below.is_none() { action_logs(inputs, selection)? } else { Vec::new() }, 0);
    for (number, modified, path) in wanted.rev().filter(|(number, ..)| selection.below.is_none_or(|below| *number < below)) {
        if size >= PAGE_BYTES {
            return Ok(Page { files, rest: Some(Selection { below: Some(number + 1), ..selection }) });
        }
        let Some(bytes) = unless_rotated(fs::read(&path))? else { continue };
        let file = file_of(&path, modified, &bytes);
        size += file.content.len();
        files.push(file);
    }
    Ok(Page { files, rest: None })
}

fn file_of(path: &Path, modified: i64, bytes: &[u8]) -> InputFile {
    let mut file = InputFile::default();
    file.name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
    (file.modified, file.content) = (modified, BASE64_STANDARD.encode(bytes));
    file
}

/// The files of the action log that reach into the span of time, packed, the newest first. They come with the first page.
fn action_logs(inputs: &Path, selection: Selection) -> io::Result<Vec<InputFile>> {
    let mut files = Vec::new();
    for file in action_logs_since(inputs, selection.since)?.iter().rev() {
        files.push(file_of(&file.path, file.modified, &GzipPacker::default().pack(&file.text)?));
    }
    Ok(files)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::time::{Duration, UNIX_EPOCH};

    use super::*;

    #[test]
    fn the_pages_have_each_input_near_the_span_once() {
        let inputs = tempfile::tempdir().unwrap();
        for number in 1..=100 {
            let file = fs::File::create(inputs.path().join(format!("{PREFIX}{number}.xml.gz"))).unwrap();
            file.set_len(30_000).unwrap();
            file.set_modified(UNIX_EPOCH + Duration::from_secs(number)).unwrap();
        }
        let next = |last: &Page| Some(page(inputs.path(), last.rest?).unwrap());
        let first = page(inputs.path(), Selection { since: Some(40), until: Some(50), below: None }).unwrap();
        assert!(first.rest.is_some());
        let times: Vec<i64> =
            std::iter::successors(Some(first), next).flat_map(|page| page.files).map(|file| file.modified).collect();
        assert_eq!(times, (20..=70).rev().collect::<Vec<_>>());
    }
}
