//! Finds what people have asked for without changing the configuration, such as a restart. The saved inputs note that.

use std::io;
use std::os::unix::fs::MetadataExt as _;
use std::path::{Path, PathBuf};

use pengine::Cib;
use pengine::history::Requested;
use pengine_control::{RecordEntry, Recorded, RecordedAuthor};
use pengine_controller::configuration_log::TOOLS_OF_AGENTS;
use pengine_controller::core::version_of;
use pengine_host::files;
use tracing::warn;

use crate::disk::saved_inputs;

/// Follows the inputs that this node saves while it is the coordinator.
#[derive(Debug)]
pub(super) struct RequestFinder {
    inputs: PathBuf,
    /// The number of the last input that was looked at.
    seen: u64,
}

impl RequestFinder {
    pub(super) fn new(inputs: PathBuf) -> Self {
        Self { inputs, seen: 0 }
    }

    /// The requests since the last call. At the first call, those before some time are known to be in the record.
    pub(super) fn find(&mut self, recorded_until: i64) -> io::Result<Vec<RecordEntry>> {
        let (mut found, is_first) = (Vec::new(), self.seen == 0);
        for [(_, before), (number, path)] in saved_inputs(&self.inputs)?.array_windows() {
            if *number <= self.seen {
                continue;
            }
            self.seen = *number;
            match request_in(path, before, if is_first { recorded_until } else { i64::MIN }) {
                Ok(entry) => found.extend(entry),
                // The archive removes old inputs meanwhile.
                Err(_) if !before.exists() => {}
                Err(error) => warn!("the record lacks any request in {}, which can't be read: {error}", path.display()),
            }
        }
        Ok(found)
    }
}

fn request_in(path: &Path, before: &Path, since: i64) -> io::Result<Option<RecordEntry>> {
    let written = path.metadata()?.mtime();
    if written < since {
        return Ok(None);
    }
    let text = files::read(path).map_err(io::Error::other)?;
    // Few inputs have a request, so this saves most of the parsing.
    if !text.contains(Requested::ATTRIBUTES[1]) {
        return Ok(None);
    }
    let cib = Cib::parse(text).map_err(io::Error::other)?;
    let values = Requested::ATTRIBUTES.map(|name| cib.section("status")?.attr(name).map(str::to_owned));
    let [Some(what), Some(user), Some(program), Some(node)] = values else { return Ok(None) };
    if TOOLS_OF_AGENTS.contains(&program.as_str()) {
        return Ok(None);
    }
    // The input before a request differs only by that request. One that has changed the configuration is recorded as that change.
    let earlier = Cib::parse(files::read(before).map_err(io::Error::other)?).map_err(io::Error::other)?;
    if version_of(&earlier).epoch != version_of(&cib).epoch {
        return Ok(None);
    }
    let time = cib.root().attr("execution-date").and_then(|time| time.parse().ok()).unwrap_or(written);
    Ok(Some(RecordEntry { time, what: Recorded::Request { what, author: RecordedAuthor { user, program, node } } }))
}
