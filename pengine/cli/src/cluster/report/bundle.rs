//! The files of a support bundle, and how they become an archive without secrets.

use std::io::{self, Read as _, Write};
use std::path::{Path, PathBuf};
use std::time::UNIX_EPOCH;

use bzip2::Compression;
use bzip2::write::BzEncoder;
use pengine::agent::SecretNames;
use pengine::cib::storable::plain;
use pengine::history::ActionLog;
use pengine::{Cib, Masks};
use pengine_host::files::{GzipPacker, ReadError};
use pengine_host::pacemaker::{FoundInput, Report, SavedInput, is_action_log};

use super::super::tar_entry::append_private;

/// The name of a node's CIB.
pub(super) const CIB: &str = "cib.xml";

/// What was collected. It still has all secrets.
#[derive(Debug, Default)]
pub(super) struct Bundle {
    /// Each with its path in the archive.
    texts: Vec<(PathBuf, String)>,
    inputs: Report,
}

impl Bundle {
    pub(super) fn add_text(&mut self, path: impl Into<PathBuf>, text: String) {
        self.texts.push((path.into(), text));
    }

    pub(super) fn text(&self, path: &Path) -> Option<&str> {
        self.texts.iter().find(|(own, _)| own == path).map(|(_, text)| text.as_str())
    }

    pub(super) fn add_inputs(&mut self, inputs: impl Iterator<Item = FoundInput>) {
        self.inputs.inputs.extend(inputs);
    }

    pub(super) fn add_action_logs(&mut self, logs: impl Iterator<Item = (PathBuf, String)>) {
        self.inputs.action_logs.extend(logs);
    }

    pub(super) fn input_count(&self) -> usize {
        self.inputs.inputs.len()
    }

    /// Adds the files in the tar archive of a node.
    pub(super) fn add_node(&mut self, node: &str, archive: &[u8]) -> io::Result<()> {
        for entry in tar::Archive::new(archive).entries()? {
            let mut entry = entry?;
            let inner = entry.path()?.into_owned();
            let names = inner.components().filter(|part| matches!(part, std::path::Component::Normal(_)));
            let path = Path::new(node).join(PathBuf::from_iter(names));
            if !entry.header().entry_type().is_file() {
                continue;
            }
            let mut bytes = Vec::new();
            entry.read_to_end(&mut bytes)?;
            if SavedInput::of(&path).is_some() || is_action_log(&path) {
                self.inputs.add_copy(
                    &path,
                    UNIX_EPOCH.checked_add(std::time::Duration::from_secs(entry.header().mtime()?)),
                    bytes,
                );
            } else {
                self.add_text(path, String::from_utf8_lossy(&bytes).into_owned());
            }
        }
        Ok(())
    }

    /// Writes a packed tar archive with one directory of this name. Returns a sentence for each file that is left out, and adds these to
    /// the README: a CIB that can't be read can't be masked either.
    pub(super) fn write(
        &self,
        output: impl Write,
        root: &Path,
        readme: &str,
        names: SecretNames,
        now: u64,
    ) -> io::Result<Vec<String>> {
        let present = || self.texts.iter().filter(|(path, _)| path.ends_with(CIB)).map(|(_, text)| Ok(text.clone()));
        let documents = || present().chain(self.inputs.inputs.iter().map(FoundInput::text)).filter_map(|text| parse(text).ok());
        let mut masks = Masks::of(names, documents);
        let (mut archive, mut left_out) = (tar::Builder::new(BzEncoder::new(output, Compression::default())), Vec::new());
        let mut append =
            |path: &Path, modified: u64, bytes: &[u8]| append_private(&mut archive, root.join(path), modified, bytes);
        for (path, text) in &self.texts {
            match if path.ends_with(CIB) { masked(&mut masks, Ok(text.clone())) } else { Ok(masks.hide(&plain(text))) } {
                Ok(text) => append(path, now, text.as_bytes())?,
                Err(reason) => left_out.push(omission(path, &reason)),
            }
        }
        for (path, text) in &self.inputs.action_logs {
            let mut lines = String::new();
            // Masking the whole line could damage its JSON.
            for mut entry in ActionLog::parse(text) {
                entry.map_reason(|reason| masks.hide(reason));
                lines += &(serde_json::to_string(&entry)? + "\n");
            }
            append(path, now, lines.as_bytes())?;
        }
        let mut packer = GzipPacker::default();
        for found in &self.inputs.inputs {
            let modified =
                found.modified.and_then(|time| time.duration_since(UNIX_EPOCH).ok()).map_or(now, |time| time.as_secs());
            match masked(&mut masks, found.text()) {
                Ok(text) => append(&found.input.path.with_extension("gz"), modified, &packer.pack(&text)?)?,
                Err(reason) => left_out.push(omission(&found.input.path, &reason)),
            }
        }
        let readme = left_out.iter().fold(readme.to_owned(), |text, sentence| text + sentence + "\n");
        append(Path::new("README.txt"), now, masks.hide(&readme).as_bytes())?;
        archive.into_inner()?.finish()?.flush()?;
        Ok(left_out)
    }
}

fn omission(path: &Path, reason: &str) -> String {
    format!("{} is left out, because it can't be parsed to mask its secrets: {reason}", path.display())
}

fn parse(text: Result<String, ReadError>) -> Result<Cib, String> {
    Cib::parse(text.map_err(|error| error.to_string())?).map_err(|error| error.to_string())
}

fn masked(masks: &mut Masks, text: Result<String, ReadError>) -> Result<String, String> {
    Ok(masks.masked_xml(parse(text)?))
}
