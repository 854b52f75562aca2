//! The directory `pg_wal`: its segments and its history files.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::ErrorKind;
use std::os::unix::fs::FileExt as _;
use std::path::{Path, PathBuf};

use super::control::Control;
use super::records::{LONG_PAGE_HEADER, Pages, Reader, Record, is_page_of};
use crate::error::{AtPath, Error, Result};
use crate::files;
use crate::instance::Instance;
use crate::rule::history::{History, parse_forks};
use crate::rule::position::{Lsn, Position, Timeline};

/// The text of a history file whose number is skipped.
const PLACEHOLDER: &str = "# No ancestor of the next timeline has this number.\n";

/// A file in `pg_wal`, as its name says.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum WalFile {
    /// The position is its beginning.
    Segment(Position),
    History(Timeline),
}

impl WalFile {
    pub(crate) fn named(name: &str, segment_size: u64) -> Option<Self> {
        let number = |range| u32::from_str_radix(name.get(range)?, 16).ok();
        let timeline = Timeline(number(0..8)?);
        if name.get(8..) == Some(".history") {
            return Some(Self::History(timeline));
        }
        let lsn = (u64::from(number(8..16)?) << 32).checked_add(u64::from(number(16..24)?).checked_mul(segment_size)?)?;
        (name.len() == 24).then_some(Self::Segment(Position { timeline, lsn: Lsn(lsn) }))
    }

    pub(crate) fn name(self, segment_size: u64) -> String {
        match self {
            Self::Segment(Position { timeline, lsn }) => {
                format!("{:08X}{:08X}{:08X}", timeline.0, lsn.0 >> 32, (lsn.0 & 0xFFFF_FFFF) / segment_size)
            }
            Self::History(timeline) => format!("{:08X}.history", timeline.0),
        }
    }
}

/// Where the oldest segment begins.
pub(crate) fn oldest(instance: &Instance, segment_size: u64) -> Result<Lsn> {
    let begin =
        |name: &String| if let WalFile::Segment(begin) = WalFile::named(name, segment_size)? { Some(begin.lsn) } else { None };
    Ok(files::names(&instance.wal_directory())?.iter().filter_map(begin).min().unwrap_or_default())
}

/// The files as they were when it was opened.
#[derive(Debug)]
pub(crate) struct Wal {
    pub(crate) control: Control,
    pub(crate) directory: PathBuf,
    segments: BTreeSet<Position>,
    histories: BTreeSet<Timeline>,
}

impl Wal {
    pub(crate) fn open(instance: &Instance) -> Result<Self> {
        let control = Control::read(instance)?;
        if !control.segment_size.is_power_of_two() || !control.page_size.is_power_of_two() {
            return Err(Error::Damaged(instance.datadir.join("global/pg_control")));
        }
        let mut wal =
            Self { control, directory: instance.wal_directory(), segments: BTreeSet::new(), histories: BTreeSet::new() };
        for name in files::names(&wal.directory)? {
            match WalFile::named(&name, wal.control.segment_size) {
                Some(WalFile::Segment(begin)) => wal.segments.insert(begin),
                Some(WalFile::History(timeline)) => wal.histories.insert(timeline),
                None => false,
            };
        }
        Ok(wal)
    }

    /// Finds the last complete record, on the highest timeline that has one.
    pub(crate) fn history(&self) -> Result<History> {
        for &segment in self.segments.iter().rev() {
            if self.open_segment(segment)?.is_none() {
                continue;
            }
            let Some(forks) = self.forks(segment.timeline)? else { continue };
            let fork = forks.last().map(|fork| fork.lsn).unwrap_or_default();
            let mut history = History { forks, end: segment };
            let mut end = None;
            self.read(&history, segment.lsn, |record| {
                end = Some(record.end);
                true
            })?;
            // A segment may have only the rest of a long record, and the first one of a timeline only records of its parent.
            if let Some(end) = end.filter(|&end| end > fork) {
                history.end.lsn = end;
                return Ok(history);
            }
        }
        Err(Error::NoRecord(self.directory.clone()))
    }

    /// Visits the valid records from a place on, as long as `visit` says so.
    pub(crate) fn read(&self, history: &History, begin: Lsn, mut visit: impl FnMut(Record) -> bool) -> Result<()> {
        let pages = SegmentPages { wal: self, history, open: None };
        let mut reader = Reader::new(pages, self.control.segment_size, self.control.page_size, begin);
        while reader.next()?.is_some_and(&mut visit) {}
        Ok(())
    }

    /// The beginning of an incomplete last record that would go on in another segment. A standby would wait for the rest of it even
    /// on a new timeline, and would ask the primary for a segment that this has not begun.
    pub(crate) fn torn_record(&self, history: &History) -> Result<Option<Lsn>> {
        let pages = SegmentPages { wal: self, history, open: None };
        let next = Reader::new(pages, self.control.segment_size, self.control.page_size, history.end.lsn).peek()?;
        // The headers of the pages take less than one part in a hundred.
        let end =
            |begin: Lsn, length: u32| Lsn(begin.0 + u64::from(length) + u64::from(length) / 100 + 64 * u64::from(length > 0));
        Ok(next.filter(|&(begin, length)| self.segment_begin(end(begin, length)) > begin).map(|(begin, _)| begin))
    }

    /// Overwrites the length of such a record. The server must be stopped.
    pub(crate) fn erase_record(&self, history: &History, begin: Lsn) -> Result<()> {
        let segment = self.segment_of(history, begin);
        let path = self.path(WalFile::Segment(segment));
        let file = File::options().write(true).open(&path).at(&path)?;
        file.write_all_at(&[0; 4], begin.0 - segment.lsn.0).and_then(|()| file.sync_data()).at(&path)
    }

    /// The segment from which a recovery reads an LSN: that of the newest timeline that has begun by then.
    pub(crate) fn segment_of(&self, history: &History, lsn: Lsn) -> Position {
        let lsn = self.segment_begin(lsn);
        let span = history.spans().filter(|&(begin, _)| self.segment_begin(begin) <= lsn).last();
        Position { timeline: span.map_or(history.end.timeline, |(_, end)| end.timeline), lsn }
    }

    pub(crate) fn segment_begin(&self, lsn: Lsn) -> Lsn {
        Lsn(lsn.0 - lsn.0 % self.control.segment_size)
    }

    /// The segments that belong to a history and are present, from the one with an LSN to the one with its end.
    pub(crate) fn segments_from(&self, history: &History, begin: Lsn) -> Vec<Position> {
        let is_within = |lsn| (self.segment_begin(begin)..history.end.lsn).contains(&lsn);
        self.segments.iter().copied().filter(|&at| is_within(at.lsn) && self.segment_of(history, at.lsn) == at).collect()
    }

    pub(crate) fn path(&self, file: WalFile) -> PathBuf {
        self.directory.join(file.name(self.control.segment_size))
    }

    pub(crate) fn newest_history(&self) -> Timeline {
        self.histories.last().copied().unwrap_or(Timeline::FIRST)
    }

    /// Removes the history files of timelines on which this instance has no record. A server would aim for the newest of them, and
    /// could then neither follow another primary nor begin a timeline in the right place. The server must be stopped.
    pub(crate) fn remove_histories_after(&self, own: Timeline) -> Result<()> {
        for &timeline in self.histories.range(own.next()..).rev() {
            let name = WalFile::History(timeline).name(self.control.segment_size);
            super::archive::forget(&self.directory, &name)?;
            files::remove(&self.directory.join(name))?;
        }
        Ok(())
    }

    /// Gives each number before a timeline a history file. PostgreSQL takes the first free number for a promotion, and a replica
    /// demands the files of all numbers between its own timeline and the primary's.
    pub(crate) fn fill_histories_before(&self, new: Timeline, history: &History) -> Result<()> {
        for timeline in (2..new.0).map(Timeline).filter(|timeline| !self.histories.contains(timeline)) {
            let text = history.file_of(timeline).filter(|text| !text.is_empty());
            files::replace(&self.path(WalFile::History(timeline)), text.as_deref().unwrap_or(PLACEHOLDER))?;
        }
        Ok(())
    }

    /// None if the timeline has never begun here.
    pub(crate) fn forks(&self, timeline: Timeline) -> Result<Option<Vec<Position>>> {
        let path = self.path(WalFile::History(timeline));
        let forks = parse_forks(&fs::read_to_string(&path).if_present(&path)?.unwrap_or_default())?;
        Ok((!forks.is_empty() || timeline <= self.control.checkpoint_timeline).then_some(forks))
    }

    /// None if the file is missing, or is only kept for later use.
    fn open_segment(&self, begin: Position) -> Result<Option<File>> {
        let path = self.path(WalFile::Segment(begin));
        let Some(file) = File::open(&path).if_present(&path)? else { return Ok(None) };
        let mut header = [0; LONG_PAGE_HEADER];
        Ok((read_at(&file, &path, 0, &mut header)? && is_page_of(begin.lsn.0, &header)).then_some(file))
    }
}

/// False if the file is too short. Any other error must not pass for the end of the WAL.
fn read_at(file: &File, path: &Path, offset: u64, buffer: &mut [u8]) -> Result<bool> {
    match file.read_exact_at(buffer, offset) {
        Err(error) if error.kind() == ErrorKind::UnexpectedEof => Ok(false),
        result => result.map(|()| true).at(path),
    }
}

struct SegmentPages<'a> {
    wal: &'a Wal,
    history: &'a History,
    open: Option<(Lsn, File)>,
}

impl Pages for SegmentPages<'_> {
    fn read(&mut self, address: u64, page: &mut [u8]) -> Result<bool> {
        let begin = self.wal.segment_begin(Lsn(address));
        if self.open.as_ref().is_none_or(|(open, _)| *open != begin) {
            self.open = self.wal.open_segment(self.wal.segment_of(self.history, begin))?.map(|file| (begin, file));
        }
        let Some((_, file)) = &self.open else { return Ok(false) };
        read_at(file, &self.wal.directory, address - begin.0, page)
    }
}
