//! Finds the saved inputs in a report of `crm_report`, `hb_report` or sos.
//!
//! Their layouts differ between versions, so a saved input is known by its file name alone, wherever it is.

use std::fs::{self, File};
use std::io::{self, Read, Seek as _};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, OnceLock};
use std::time::SystemTime;

use crate::files::archive::{self, Limits};
use crate::files::{self, Packing, ReadError};
use crate::pacemaker::{SavedInput, action_logs, is_action_log, saved_inputs};

const LIMITS: Limits = Limits { unpacked_mib: 4096, kept_mib: 500 };

/// The limit for one unpacked input. It is lower than for a single file, because each processor core may unpack one.
const LARGEST_INPUT_MIB: usize = 100;

/// The packed inputs of an archive may have this many times its size, plus one largest input. A fixed limit would refuse the reports of
/// large clusters, or let a tiny archive take minutes.
const LARGEST_RATIO: u64 = 1000;

/// How many bytes the inputs in a file of this size may have when they are unpacked.
fn allowance_for(size: u64) -> Arc<AtomicU64> {
    Arc::new(AtomicU64::new(size.saturating_mul(LARGEST_RATIO).saturating_add((LARGEST_INPUT_MIB as u64) << 20)))
}

/// The file in which `crm_report` saves the CIB with its status. Its `cib.xml` is the file from the disk, which has none.
const LIVE_CIB: &str = "cib.xml.live";
/// How deep that file lies in a sosreport.
const DEEPEST_CIB: usize = 6;

/// The CIB in an unpacked report, or in a directory where somebody has collected one with its logs.
fn cib_below(folder: &Path) -> io::Result<Option<PathBuf>> {
    if let Some(live) = nearest(folder, LIVE_CIB, DEEPEST_CIB)? {
        return Ok(Some(live));
    }
    let mut own = fs::read_dir(folder)?.map(|entry| Ok(entry?.path())).collect::<io::Result<Vec<_>>>()?;
    own.retain(|path| path.extension().is_some_and(|ending| ending == "xml") && !path.is_symlink());
    // Other XML files may be there, too.
    own.retain(|path| files::read(path).is_ok_and(|text| text.contains("<cib")));
    if own.len() == 1 { Ok(own.pop()) } else { nearest(folder, "cib.xml", 2) }
}

/// The nearest file of this name that is not empty. Links are not followed.
fn nearest(folder: &Path, name: &str, depth: usize) -> io::Result<Option<PathBuf>> {
    let mut folders = vec![folder.to_owned()];
    for _ in 0..depth {
        let mut entries = Vec::new();
        for folder in folders.drain(..) {
            entries.extend(fs::read_dir(folder)?.collect::<io::Result<Vec<_>>>()?);
        }
        entries.sort_by_cached_key(fs::DirEntry::path);
        for entry in entries {
            let kind = entry.file_type()?;
            if kind.is_file() && entry.file_name() == name && entry.metadata()?.len() > 0 {
                return Ok(Some(entry.path()));
            }
            folders.extend(kind.is_dir().then(|| entry.path()));
        }
    }
    Ok(None)
}

/// The text of a log, which may be packed.
fn log_text(bytes: Vec<u8>) -> io::Result<String> {
    let bytes = match Packing::of_content(&bytes) {
        Some(packing) => packing.unpack_at_most(&bytes, LARGEST_INPUT_MIB).map_err(io::Error::other)?,
        None => bytes,
    };
    // This honours a byte order mark. A log may have stray bytes, which must not hide its other lines.
    Ok(encoding_rs::UTF_8.decode(&bytes).0.into_owned())
}

/// The file of an input in an archive.
#[derive(Debug)]
struct Archived {
    bytes: Vec<u8>,
    /// How many more bytes the inputs of the archive may have when they are unpacked.
    allowance: Arc<AtomicU64>,
    /// Whether the allowance was enough for this one. An input may be read several times, but is counted once.
    fits: OnceLock<bool>,
}

impl Archived {
    fn unpack(&self, packing: Packing) -> Result<Vec<u8>, ReadError> {
        let mut unpacked = Vec::new();
        let result = packing.unpack_into(&mut unpacked, &self.bytes, LARGEST_INPUT_MIB);
        let spend = |left: u64| left.checked_sub(unpacked.len() as u64);
        if *self.fits.get_or_init(|| self.allowance.try_update(Ordering::Relaxed, Ordering::Relaxed, spend).is_ok()) {
            return result.map(|()| unpacked);
        }
        let reason = format!(
            "the inputs of this archive have more than {LARGEST_RATIO} times its size when unpacked; if that is right, unpack it with \
             'tar -xf', and name the directory"
        );
        Err(io::Error::new(io::ErrorKind::FileTooLarge, reason).into())
    }
}

/// A saved input on the disk or in an archive.
#[derive(Debug)]
#[non_exhaustive]
pub struct FoundInput {
    /// Its name. In an archive, the path goes on as if the archive were a folder.
    pub input: SavedInput,
    /// When its file was written.
    pub modified: Option<SystemTime>,
    /// The file, if it comes from an archive.
    content: Option<Archived>,
}

impl From<SavedInput> for FoundInput {
    fn from(input: SavedInput) -> Self {
        Self { modified: input.modified(), input, content: None }
    }
}

impl FoundInput {
    /// Reads its text.
    ///
    /// # Errors
    ///
    /// [`ReadError`].
    pub fn text(&self) -> Result<String, ReadError> {
        match &self.content {
            Some(content) => files::text_with(&content.bytes, |packing| content.unpack(packing)),
            None => files::read(&self.input.path),
        }
    }

    /// Whether it comes from an archive.
    #[must_use]
    pub fn is_archived(&self) -> bool {
        self.content.is_some()
    }
}

/// The saved inputs of a report. It may have the same input several times.
#[derive(Debug, Default)]
#[non_exhaustive]
pub struct Report {
    /// The inputs, in the order of their folders, series and numbers.
    pub inputs: Vec<FoundInput>,
    /// The folders and archives that could not be read to their end, each with the reason.
    pub unreadable: Vec<(PathBuf, io::Error)>,
    /// The files of the nodes' action logs, with their texts.
    pub action_logs: Vec<(PathBuf, String)>,
}

impl Report {
    /// Reads an archive or a folder. If the folder itself has no inputs, the folders and archives in it are searched.
    ///
    /// # Errors
    ///
    /// The path can't be opened, or an archive is too large ([`io::ErrorKind::FileTooLarge`]).
    pub fn read(path: &Path) -> io::Result<Self> {
        if !path.is_dir() {
            return match SavedInput::of(path).filter(|_| path.is_file()) {
                Some(input) => Ok(Self::from(vec![input])),
                None => Self::of_archive(File::open(path)?, path),
            };
        }
        let own = saved_inputs(path)?;
        if !own.is_empty() {
            return Ok(Self { action_logs: action_logs(path)?, ..Self::from(own) });
        }
        let (mut report, mut folders) = (Self::default(), vec![path.to_owned()]);
        while let Some(folder) = folders.pop() {
            if let Err(error) = report.search(&folder, &mut folders) {
                report.unreadable.push((folder, error));
            }
        }
        Ok(report.sorted())
    }

    /// Reads a tar archive with this name. It may be packed with gzip, bzip2 or xz, and may have further archives in it.
    ///
    /// # Errors
    ///
    /// It has more than 4 GiB when it is unpacked, or its inputs have more than 500 MiB ([`io::ErrorKind::FileTooLarge`]).
    pub fn of_archive(stream: impl Read, name: &Path) -> io::Result<Self> {
        let mut stream = stream.take(u64::MAX);
        let members = archive::read(&mut stream, name, LIMITS, |path| SavedInput::of(path).is_some() || is_action_log(path))?;
        let allowance = allowance_for(u64::MAX - stream.limit());
        let (logs, inputs): (Vec<_>, Vec<_>) = members.wanted.into_iter().partition(|member| is_action_log(&member.path));
        let action_logs = logs.into_iter().map(|log| (log.path, String::from_utf8_lossy(&log.content).into_owned())).collect();
        let inputs = inputs.into_iter().filter_map(|member| {
            let content = Archived { bytes: member.content, allowance: Arc::clone(&allowance), fits: OnceLock::new() };
            Some(FoundInput { input: SavedInput::of(&member.path)?, modified: member.modified, content: Some(content) })
        });
        Ok(Self { inputs: inputs.collect(), unreadable: members.damaged, action_logs }.sorted())
    }

    /// Adds an input or a file of an action log that has come from elsewhere, unless the path is not that of one.
    pub fn add_copy(&mut self, path: &Path, modified: Option<SystemTime>, bytes: Vec<u8>) {
        if is_action_log(path) {
            return match log_text(bytes) {
                Ok(text) => self.action_logs.push((path.to_owned(), text)),
                Err(error) => self.unreadable.push((path.to_owned(), error)),
            };
        }
        let content = Some(Archived { allowance: allowance_for(bytes.len() as u64), bytes, fits: OnceLock::new() });
        self.inputs.extend(SavedInput::of(path).map(|input| FoundInput { input, modified, content }));
    }

    /// Whether a file is an archive, according to its name.
    #[must_use]
    pub fn is_archive(path: &Path) -> bool {
        archive::is_archive(path)
    }

    /// The CIB that a cluster had when a report was made, with its path. That of the node which has made the report comes first.
    /// The report may be unpacked.
    ///
    /// # Errors
    ///
    /// [`ReadError`].
    pub fn named_cib_in(path: &Path) -> Result<Option<(PathBuf, String)>, ReadError> {
        if path.is_dir() {
            return cib_below(path)?.map(|file| files::read(&file).map(|text| (file, text))).transpose();
        }
        let is_cib = |path: &Path| path.ends_with("cib.xml") || path.ends_with(LIVE_CIB);
        let mut members = archive::read(&mut File::open(path)?, path, LIMITS, is_cib)?;
        let found = members.wanted.into_iter().filter(|member| !member.content.is_empty());
        match found.min_by_key(|member| (!member.path.ends_with(LIVE_CIB), member.path.components().count())) {
            Some(member) => Ok(Some((member.path, files::text(&member.content)?))),
            None => members.damaged.pop().map_or(Ok(None), |(_, error)| Err(error.into())),
        }
    }

    /// The texts of some other files of a report, which may be unpacked. Packed ones are unpacked, and links are not followed.
    ///
    /// # Errors
    ///
    /// The report can't be read, or is too large.
    pub fn texts_in(path: &Path, is_wanted: fn(&Path) -> bool) -> io::Result<Vec<(PathBuf, String)>> {
        let (mut found, mut open) = (Vec::new(), vec![(path.to_owned(), fs::metadata(path)?.file_type())]);
        while let Some((path, kind)) = open.pop() {
            if kind.is_dir() {
                for entry in fs::read_dir(&path)? {
                    open.push(entry.and_then(|entry| Ok((entry.path(), entry.file_type()?)))?);
                }
            } else if kind.is_file() && archive::is_archive(&path) {
                for member in archive::read(&mut File::open(&path)?, &path, LIMITS, is_wanted)?.wanted {
                    found.push((member.path, log_text(member.content)?));
                }
            } else if kind.is_file() && is_wanted(&path) {
                found.push((path.clone(), Self::end_of_log(&path)?));
            }
        }
        found.sort();
        Ok(found)
    }

    /// The text of a log. Of a very long one it is only the end.
    ///
    /// # Errors
    ///
    /// It can't be read.
    pub fn end_of_log(path: &Path) -> io::Result<String> {
        let (mut file, mut bytes, most) = (File::open(path)?, Vec::new(), (LARGEST_INPUT_MIB as u64) << 20);
        let skipped = file.metadata()?.len().saturating_sub(most);
        file.seek(io::SeekFrom::Start(skipped))?;
        file.take(most).read_to_end(&mut bytes)?;
        log_text(bytes)
    }

    /// Adds what a folder has, and notes the folders in it.
    fn search(&mut self, folder: &Path, folders: &mut Vec<PathBuf>) -> io::Result<()> {
        self.action_logs.extend(super::saved_inputs::action_logs_in(folder)?);
        for entry in fs::read_dir(folder)? {
            let entry = entry?;
            // Links are not followed. Reports have many, and they may lead to this machine's own files.
            let (path, kind) = (entry.path(), entry.file_type()?);
            if kind.is_dir() {
                folders.push(path);
            } else if kind.is_file() && archive::is_archive(&path) {
                match File::open(&path).and_then(|file| Self::of_archive(file, &path)) {
                    Ok(inner) => {
                        self.inputs.extend(inner.inputs);
                        self.action_logs.extend(inner.action_logs);
                        self.unreadable.extend(inner.unreadable);
                    }
                    Err(error) => self.unreadable.push((path, error)),
                }
            } else if kind.is_file() {
                self.inputs.extend(SavedInput::of(&path).map(FoundInput::from));
            }
        }
        Ok(())
    }

    fn sorted(mut self) -> Self {
        self.inputs.sort_by_cached_key(|FoundInput { input, .. }| {
            (input.path.parent().map(Path::to_owned), input.series, input.number, input.path.clone())
        });
        self.action_logs.sort();
        self.unreadable.sort_by(|one, other| one.0.cmp(&other.0));
        self
    }
}

impl From<Vec<SavedInput>> for Report {
    fn from(inputs: Vec<SavedInput>) -> Self {
        Self { inputs: inputs.into_iter().map(FoundInput::from).collect(), ..Self::default() }
    }
}
