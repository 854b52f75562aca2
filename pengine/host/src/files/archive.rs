//! Takes some files out of a tar archive while it streams by. Nothing is written to the disk, and other files are not kept.

use std::cell::Cell;
use std::io::{self, BufReader, ErrorKind, Read};
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use crate::files::packing::{Packing, TAR, archive};

/// How the names of archives end.
const ENDINGS: [&str; 8] = [".tar", ".tar.gz", ".tgz", ".tar.bz2", ".tbz2", ".tbz", ".tar.xz", ".txz"];

/// `sos collect` packs a sosreport of each node, and each may have a packed `crm_report`.
const DEEPEST: usize = 4;

/// The size of a header of tar. Each file takes at least that much room.
const BLOCK: u64 = 512;

/// The room for the headers between two files. They have long names, which the crate `tar` reads into memory whatever their size.
const HEADERS: u64 = 1 << 20;

/// How large an archive may be, with all archives in it.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Limits {
    /// All files. This limits the time.
    pub unpacked_mib: u64,
    /// The wanted files. This limits the memory.
    pub kept_mib: u64,
}

/// A file of an archive.
#[derive(Debug)]
pub(crate) struct Member {
    /// The path of the archive, followed by the path in it.
    pub path: PathBuf,
    pub modified: Option<SystemTime>,
    pub content: Vec<u8>,
}

/// What an archive has.
#[derive(Debug, Default)]
pub(crate) struct Members {
    pub wanted: Vec<Member>,
    /// The archives that could not be read to their end, each with the reason.
    pub damaged: Vec<(PathBuf, io::Error)>,
}

/// Whether a file is an archive, according to its name.
pub(crate) fn is_archive(path: &Path) -> bool {
    path.to_str().is_some_and(|name| ENDINGS.iter().any(|ending| name.ends_with(ending)))
}

/// Reads the wanted files of an archive and of the archives in it. Fails with [`ErrorKind::FileTooLarge`] beyond a limit.
pub(crate) fn read(stream: &mut dyn Read, path: &Path, limits: Limits, is_wanted: fn(&Path) -> bool) -> io::Result<Members> {
    let mut reader = Reader { limits, is_wanted, unpacked: 0, kept: 0, members: Members::default() };
    reader.read_or_note(stream, path, 1)?;
    Ok(reader.members)
}

struct Reader {
    limits: Limits,
    is_wanted: fn(&Path) -> bool,
    unpacked: u64,
    kept: u64,
    members: Members,
}

impl Reader {
    /// A download that was cut off still has its first files, so only a limit ends the reading.
    fn read_or_note(&mut self, stream: &mut dyn Read, path: &Path, depth: usize) -> io::Result<()> {
        match self.read(stream, path, depth) {
            Err(error) if error.kind() != ErrorKind::FileTooLarge => {
                self.keep(path, 0)?;
                self.members.damaged.push((path.to_owned(), error));
                Ok(())
            }
            result => result,
        }
    }

    fn read(&mut self, stream: &mut dyn Read, path: &Path, depth: usize) -> io::Result<()> {
        if depth > DEEPEST {
            return Err(io::Error::other("this archive is nested too deeply inside other archives"));
        }
        let (allowed, passed) = (Cell::new(HEADERS), Cell::new(0));
        let mut tar = tar::Archive::new(Rationed { stream: open(stream)?, allowed: &allowed, passed: &passed });
        let mut size_before = 0;
        for entry in tar.entries()? {
            let mut entry = entry.map_err(damage)?;
            let kind = entry.header().entry_type();
            // The holes of a sparse file are not in the archive.
            let size = if kind.is_gnu_sparse() { entry.header().entry_size().map_err(damage)? } else { entry.size() };
            // The header tells the size, so a huge file is refused before it is unpacked.
            self.count(passed.take().saturating_sub(size_before).saturating_add(size))?;
            size_before = size;
            allowed.set(size.saturating_add(HEADERS));
            // A link has no content. What it leads to is in the archive, too.
            if !kind.is_file() {
                continue;
            }
            let inner = entry.path().map_err(damage)?;
            let inner = path.join(inner.strip_prefix("/").or_else(|_| inner.strip_prefix(".")).unwrap_or(&inner));
            if (self.is_wanted)(&inner) {
                self.keep(&inner, size)?;
                let mut content = Vec::with_capacity(usize::try_from(size).unwrap_or(0));
                if entry.read_to_end(&mut content).map_err(damage)? as u64 != size {
                    return Err(damage(ErrorKind::UnexpectedEof.into()));
                }
                let modified = entry.header().mtime().ok().and_then(|time| UNIX_EPOCH.checked_add(Duration::from_secs(time)));
                self.members.wanted.push(Member { path: inner, modified, content });
            } else if is_archive(&inner) {
                self.read_or_note(&mut entry, &inner, depth + 1)?;
            }
        }
        Ok(())
    }

    fn count(&mut self, bytes: u64) -> io::Result<()> {
        self.unpacked = self.unpacked.saturating_add(bytes);
        refuse_beyond(self.unpacked, self.limits.unpacked_mib, "this archive has")
    }

    fn keep(&mut self, path: &Path, size: u64) -> io::Result<()> {
        self.kept = self.kept.saturating_add(size).saturating_add(BLOCK + path.as_os_str().len() as u64);
        refuse_beyond(self.kept, self.limits.kept_mib, "the files that are needed from this archive have")
    }
}

fn refuse_beyond(bytes: u64, mib: u64, subject: &str) -> io::Result<()> {
    if bytes <= mib << 20 {
        return Ok(());
    }
    let reason = format!(
        "{subject} more than {mib} MiB when unpacked; if that is right, unpack it with 'tar -xf', and name the directory"
    );
    Err(io::Error::new(ErrorKind::FileTooLarge, reason))
}

/// The messages of the crate `tar` quote damaged bytes, which may be anything.
fn damage(error: io::Error) -> io::Error {
    io::Error::new(error.kind(), "this archive is damaged or cut off")
}

/// Returns the stream of the tar archive. Its content says how it is packed, because downloads often get other names.
fn open<'r>(stream: &'r mut dyn Read) -> io::Result<impl Read + 'r> {
    let (start, whole) = peek(BufReader::new(stream))?;
    let unpacked: Box<dyn Read> = match Packing::of_content(&start) {
        Some(packing) => packing.unpacker(whole),
        None => Box::new(whole),
    };
    let (start, whole) = peek(unpacked)?;
    match archive(&start) {
        Some(TAR) => Ok(whole),
        Some(other) => Err(io::Error::other(format!("this is a {other} archive; unpack it, and name the directory"))),
        None => Err(io::Error::other("this is not a tar archive, neither plain nor packed with gzip, bzip2 or xz")),
    }
}

/// Returns the first block of a stream, and the whole stream.
fn peek(mut stream: impl Read) -> io::Result<(Vec<u8>, impl Read)> {
    let mut start = Vec::new();
    stream.by_ref().take(BLOCK).read_to_end(&mut start).map_err(damage)?;
    Ok((start.clone(), io::Cursor::new(start).chain(stream)))
}

/// A stream that gives only as many bytes as its user allows.
struct Rationed<'c, R> {
    stream: R,
    allowed: &'c Cell<u64>,
    /// How many bytes it has given.
    passed: &'c Cell<u64>,
}

impl<R: Read> Read for Rationed<'_, R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let length = self.stream.read(buffer)?;
        self.allowed.set(self.allowed.get().checked_sub(length as u64).ok_or(ErrorKind::InvalidData)?);
        self.passed.set(self.passed.get() + length as u64);
        Ok(length)
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use tar::{EntryType, Header};

    use super::*;

    const LIMITS: Limits = Limits { unpacked_mib: 4, kept_mib: 1 };

    fn header(name: &str, kind: EntryType, size: u64) -> Vec<u8> {
        let mut header = Header::new_gnu();
        header.set_path(name).unwrap();
        header.set_entry_type(kind);
        header.set_size(size);
        header.set_cksum();
        header.as_bytes().to_vec()
    }

    fn file(name: &str, content: &[u8]) -> Vec<u8> {
        let mut bytes = [&header(name, EntryType::Regular, content.len() as u64), content].concat();
        bytes.resize(bytes.len().next_multiple_of(512), 0);
        bytes
    }

    fn members(mut stream: impl Read) -> io::Result<Members> {
        read(&mut stream, Path::new("report"), LIMITS, |path| path.ends_with("wanted"))
    }

    fn is_too_large(stream: impl Read) -> bool {
        members(stream).is_err_and(|error| error.kind() == ErrorKind::FileTooLarge)
    }

    #[test]
    fn only_wanted_files_count_for_the_memory() {
        let found = members(&[file("log", &vec![b'x'; 3 << 20]), file("a/wanted", b"text")].concat()[..]).unwrap();
        let [member] = &found.wanted[..] else { unreachable!("{found:?}") };
        assert_eq!((member.path.to_str().unwrap(), &member.content[..]), ("report/a/wanted", &b"text"[..]));
        assert!(found.damaged.is_empty());
    }

    #[test]
    fn a_huge_file_is_refused_by_its_header() {
        assert!(is_too_large(&header("log", EntryType::Regular, 5 << 20)[..]));
        assert!(is_too_large(&header("wanted", EntryType::Regular, 2 << 20)[..]));
    }

    #[test]
    fn many_small_files_and_inner_archives_add_up() {
        assert!(is_too_large(&file("log", b"").repeat(9_000)[..]));
        assert!(is_too_large(&file("wanted", b"").repeat(3_000)[..]));
        let mut packed = Vec::new();
        flate2::read::GzEncoder::new(&file("log", &vec![0; 3 << 20])[..], flate2::Compression::fast())
            .read_to_end(&mut packed)
            .unwrap();
        assert!(!is_too_large(&file("inner.tgz", &packed)[..]));
        assert!(is_too_large(&file("inner.tgz", &packed).repeat(2)[..]));
    }

    #[test]
    fn an_endless_name_is_not_read() {
        let start = header("name", EntryType::GNULongName, 1 << 32);
        assert_eq!(members(start.as_slice().chain(io::repeat(b'x'))).unwrap().damaged.len(), 1);
    }

    #[test]
    fn archives_nest_only_a_few_times() {
        let nested = |depth| (1..depth).fold(file("wanted", b"text"), |inner, _| file("inner.tar", &inner));
        let counts = |depth| members(&nested(depth)[..]).map(|found| (found.wanted.len(), found.damaged.len())).unwrap();
        assert_eq!([counts(DEEPEST), counts(DEEPEST + 1)], [(1, 0), (0, 1)]);
    }

    #[test]
    fn an_archive_that_is_cut_off_gives_its_whole_files() {
        let whole = [file("a/wanted", b"one"), file("b/wanted", b"two")].concat();
        let found = members(&whole[..3 * 512 + 1]).unwrap();
        assert_eq!((found.wanted.len(), found.damaged.len()), (1, 1));
    }
}
