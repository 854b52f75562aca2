//! Saves inputs where Pacemaker's tools look for them (SVC-36).
//!
//! Packing a large CIB takes longer than deciding. So the disk space is reserved first, then the controller gets its answer with the name
//! of the file, and then the file is packed. A full disk shows itself before the answer. Where space can't be reserved, the file is packed
//! before the answer.

use std::hash::{DefaultHasher, Hasher as _};
use std::path::Path;
use std::{fs, io};

use pengine::cib::{EditableCib, TimeZone};
use pengine_host::files::{Durability, NewFile};
use pengine_host::pacemaker::Series;
use pengine_host::time_zone::record_zone;
use rustix::fs::{FallocateFlags, fallocate};
use rustix::io::Errno;

use super::job::SavedInput;

/// The attribute with the time of the decision.
const EXECUTION_DATE: &str = "execution-date";

/// How many files a series has if the configuration doesn't say it.
fn default_maximum(series: Series) -> i64 {
    match series {
        Series::Input => 4000,
        Series::Warning => 5000,
        Series::Error => -1,
    }
}

/// What happens to an input.
#[derive(Debug)]
pub enum Saving {
    /// It is in this file.
    Done(SavedInput),
    /// It will be in this file. The disk space is reserved.
    Reserved(SavedInput, NewFile),
    /// The configuration says that inputs of this series are not saved.
    Off,
}

/// An input that has to be saved.
#[derive(Debug, Clone)]
pub struct Input<'a> {
    /// The CIB as it came.
    pub cib: &'a str,
    /// When it was scheduled, in seconds since the epoch.
    pub now: i64,
    /// The time zone of its rules.
    pub zone: TimeZone,
    /// What was wrong.
    pub series: Series,
    /// How many files the series has at most. A negative number means any number.
    pub maximum: Option<i64>,
}

impl Input<'_> {
    /// Decides which file the input gets, and reserves the space for it. An input that is equal to the previous one needs no new file.
    pub fn prepare(&self, folder: &Path, previous: Option<SavedInput>) -> io::Result<Saving> {
        let maximum = self.maximum.unwrap_or_else(|| default_maximum(self.series));
        if maximum == 0 {
            return Ok(Saving::Off);
        }
        let mut hasher = DefaultHasher::new();
        hasher.write(self.cib.as_bytes());
        hasher.write(self.zone.to_string().as_bytes());
        let hash = hasher.finish();
        if let Some(previous) = previous.filter(|previous| previous.hash == hash) {
            return Ok(Saving::Done(previous));
        }
        let counter = folder.join(format!("{}.last", self.series.name()));
        let is_allowed = |number: &i64| *number >= 0 && (maximum < 0 || *number < maximum);
        let next = fs::read_to_string(&counter).ok().and_then(|text| text.trim().parse().ok());
        let number = next.filter(is_allowed).unwrap_or(0);
        let saved = SavedInput { path: folder.join(format!("{}-{number}.bz2", self.series.name())), hash };
        let draft = NewFile::with_mode(&saved.path, 0o640)?;
        // bzip2 makes no text longer than this.
        let most = self.cib.len() as u64 * 101 / 100 + 1000;
        let saving = match fallocate(draft.as_file(), FallocateFlags::empty(), 0, most) {
            Ok(()) => Saving::Reserved(saved, draft),
            Err(Errno::OPNOTSUPP | Errno::NOSYS) => {
                self.write(draft)?;
                Saving::Done(saved)
            }
            Err(error) => return Err(error.into()),
        };
        let next = Some(number + 1).filter(is_allowed).unwrap_or(0);
        // This process may be killed at any time. A half-written number would let the series begin again.
        NewFile::create(&counter)?.write(&next.to_string())?;
        Ok(saving)
    }

    /// Writes the input into the reserved file, and gives the file its name.
    pub fn write(&self, draft: NewFile) -> io::Result<()> {
        let packed = pengine_host::files::pack_bzip2(&self.dated())?;
        draft.as_file().set_len(packed.len() as u64)?;
        draft.write_parts(&[&packed], Durability::Visible)
    }

    /// Returns the CIB with the time and zone of the decision, so that a later simulation decides the same (SVC-35). It comes in one line, but people
    /// read these files.
    fn dated(&self) -> String {
        let Ok(mut cib) = EditableCib::parse(self.cib) else { return self.dated_as_is() };
        let root = cib.root().element_id();
        cib.tree_mut().set(root, EXECUTION_DATE, &self.now.to_string());
        record_zone(&mut cib, &self.zone);
        cib.to_xml()
    }

    /// Does the same with a CIB that the engine can't read.
    fn dated_as_is(&self) -> String {
        let rest = self.cib.strip_prefix("<cib").unwrap_or_default();
        if rest.split('>').next().is_some_and(|tag| tag.contains(EXECUTION_DATE)) {
            return self.cib.to_owned();
        }
        format!("<cib {EXECUTION_DATE}=\"{}\"{rest}", self.now)
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn input(cib: &str) -> Input<'_> {
        Input { cib, now: 7, zone: TimeZone::default(), series: Series::Warning, maximum: None }
    }

    fn save(input: Input<'_>, folder: &Path, previous: Option<SavedInput>) -> SavedInput {
        match input.prepare(folder, previous).unwrap() {
            Saving::Done(saved) => saved,
            Saving::Reserved(saved, draft) => {
                input.write(draft).unwrap();
                saved
            }
            Saving::Off => unreachable!("inputs are saved"),
        }
    }

    #[test]
    fn numbers_begin_again() {
        let folder = tempfile::tempdir().unwrap();
        let cibs = ["<cib a=\"1\"/>", "<cib a=\"2\"/>", "<cib a=\"3\"/>"];
        let saved = cibs.map(|cib| save(Input { maximum: Some(2), ..input(cib) }, folder.path(), None));
        let names = saved.map(|saved| saved.path.file_name().unwrap().to_str().unwrap().to_owned());
        assert_eq!(names, ["pe-warn-0.bz2", "pe-warn-1.bz2", "pe-warn-0.bz2"]);
        assert_eq!(fs::read_to_string(folder.path().join("pe-warn.last")).unwrap(), "1");
        let text = pengine_host::files::read(&folder.path().join("pe-warn-0.bz2")).unwrap();
        assert_eq!(text, "<cib execution-date=\"7\" a=\"3\"/>");
    }

    #[test]
    fn an_equal_input_is_not_saved_again() {
        let folder = tempfile::tempdir().unwrap();
        let first = save(input("<cib/>"), folder.path(), None);
        assert_eq!(save(input("<cib/>"), folder.path(), Some(first.clone())), first);
        assert_ne!(save(input("<cib a=\"\"/>"), folder.path(), Some(first.clone())), first);
    }

    #[test]
    fn the_time_of_the_decision_is_saved() {
        let cib = "<cib validate-with=\"none\" execution-date=\"123\"><status/></cib>";
        assert_eq!(
            input(cib).dated(),
            "<cib validate-with=\"none\" execution-date=\"7\">\n  <status pengine-time-zone=\"UTC0\"/>\n</cib>\n"
        );
        assert_eq!(input("<cib x=\"\"/>").dated(), "<cib execution-date=\"7\" x=\"\"/>");
    }

    #[test]
    fn nothing_is_saved_if_the_administrator_wants_it() {
        let folder = tempfile::tempdir().unwrap();
        let saving = Input { maximum: Some(0), ..input("<cib/>") }.prepare(folder.path(), None).unwrap();
        assert!(matches!(saving, Saving::Off));
        assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 0);
    }
}
