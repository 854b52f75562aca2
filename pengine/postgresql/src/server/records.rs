//! Reads WAL records as far as they are valid. `pg_waldump` can't do that for us: it waits for a missing segment, and then prints nothing.
//!
//! The layout is that of PostgreSQL's manual and of its header `xlogrecord.h`, and has not changed since version 9.5.

use crate::error::Result;
use crate::rule::position::Lsn;

const RECORD_HEADER: usize = 24;
const SHORT_PAGE_HEADER: usize = 24;
pub(super) const LONG_PAGE_HEADER: usize = 40;
const ALIGNMENT: u64 = 8;
/// Flags of a page: it begins with the rest of a record, or in place of a rest that a crash has lost.
const CONTINUES: u16 = 1;
const OVERWRITES: u16 = 8;
/// Resource managers, and the kinds of their records that matter here.
const XLOG: u8 = 0;
const SWITCH: u8 = 0x40;
const TRANSACTION: u8 = 1;
const COMMITS: [u8; 3] = [0x00, 0x10, 0x30];

/// Where the pages come from.
pub(super) trait Pages {
    /// Fills the buffer with the page at an address. False if no file has it.
    fn read(&mut self, address: u64, page: &mut [u8]) -> Result<bool>;
}

/// A record whose checksum is right.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Record {
    /// Where the next one can begin.
    pub(crate) end: Lsn,
    /// It commits or prepares a transaction.
    pub(crate) is_commit: bool,
}

/// The field of a header at an offset. Callers pass whole headers.
fn field<const SIZE: usize>(header: &[u8], offset: usize) -> [u8; SIZE] {
    header.get(offset..).and_then(<[u8]>::first_chunk).copied().unwrap_or([0; SIZE])
}

/// Whether a page has been written for this address. A recycled segment still has the pages of its former address.
pub(super) fn is_page_of(address: u64, page: &[u8]) -> bool {
    u64::from_ne_bytes(field(page, 8)) == address && u16::from_ne_bytes(field(page, 0)) != 0
}

/// How reading some bytes has ended.
#[derive(Debug, PartialEq, Eq)]
enum Taken {
    All,
    Invalid,
    /// The record was given up after a crash, and another one begins on the present page.
    Overwritten,
}

pub(super) struct Reader<P> {
    pages: P,
    segment_size: u64,
    page: Vec<u8>,
    /// The address of the page in the buffer.
    loaded: Option<u64>,
    /// The next byte to read.
    place: u64,
    /// The beginning of the last record, to which the next one must link.
    previous: Option<u64>,
}

impl<P: Pages> Reader<P> {
    /// Begins at a record, or at a page. The rest of a record at the beginning of that page is skipped.
    pub(super) fn new(pages: P, segment_size: u64, page_size: u64, begin: Lsn) -> Self {
        let page = vec![0; usize::try_from(page_size).unwrap_or_default().max(LONG_PAGE_HEADER)];
        Self { pages, segment_size, page, loaded: None, place: begin.0, previous: None }
    }

    /// None at the end of the valid WAL.
    pub(super) fn next(&mut self) -> Result<Option<Record>> {
        loop {
            let Some((Lsn(begin), length)) = self.peek()? else { return Ok(None) };
            let Some(body) = (length as usize).checked_sub(RECORD_HEADER) else { return Ok(None) };
            let (mut header, mut checksum) = (Vec::with_capacity(RECORD_HEADER), 0);
            let mut taken = self.take(RECORD_HEADER, body, |bytes| header.extend_from_slice(bytes))?;
            if taken == Taken::All {
                if self.previous.is_some_and(|previous| previous != u64::from_ne_bytes(field(&header, 8))) {
                    return Ok(None);
                }
                taken = self.take(body, 0, |bytes| checksum = crc32c::crc32c_append(checksum, bytes))?;
            }
            match taken {
                Taken::Overwritten => continue,
                Taken::All
                    if crc32c::crc32c_append(checksum, &field::<20>(&header, 0)) == u32::from_ne_bytes(field(&header, 20)) => {}
                Taken::All | Taken::Invalid => return Ok(None),
            }
            let [info, manager] = field(&header, 16);
            let is_switch = manager == XLOG && info & 0xF0 == SWITCH;
            self.place = self.place.next_multiple_of(if is_switch { self.segment_size } else { ALIGNMENT });
            self.previous = Some(begin);
            return Ok(Some(Record {
                end: Lsn(self.place),
                is_commit: manager == TRANSACTION && COMMITS.contains(&(info & 0x70)),
            }));
        }
    }

    /// Where the next record begins, and the length that it claims to have, whether it is complete or not. A record is aligned, so its
    /// length is on its first page.
    pub(super) fn peek(&mut self) -> Result<Option<(Lsn, u32)>> {
        Ok(self.go_to_record()?.then(|| (Lsn(self.place), u32::from_ne_bytes(field(&self.page, self.offset())))))
    }

    /// Loads the page of the next record, and steps over its header.
    fn go_to_record(&mut self) -> Result<bool> {
        loop {
            if !self.load()? {
                return Ok(false);
            }
            if self.offset() != 0 {
                return Ok(true);
            }
            let rest = self.continuation();
            if rest == 0 {
                self.place += self.header_size();
                return Ok(true);
            }
            if self.previous.is_some() || self.take(rest, 0, |_| {})? == Taken::Invalid {
                return Ok(false);
            }
            self.place = self.place.next_multiple_of(ALIGNMENT);
        }
    }

    /// Passes on the next bytes of a record, of which `later` more follow.
    fn take(&mut self, mut count: usize, later: usize, mut receive: impl FnMut(&[u8])) -> Result<Taken> {
        while count > 0 {
            if self.offset() == 0 {
                if !self.load()? {
                    return Ok(Taken::Invalid);
                }
                if self.flags() & OVERWRITES != 0 {
                    return Ok(Taken::Overwritten);
                }
                if self.continuation() != count + later {
                    return Ok(Taken::Invalid);
                }
                self.place += self.header_size();
            }
            let rest = self.page.get(self.offset()..).unwrap_or_default();
            let bytes = rest.get(..count).unwrap_or(rest);
            receive(bytes);
            count -= bytes.len();
            self.place += bytes.len() as u64;
        }
        Ok(Taken::All)
    }

    fn load(&mut self) -> Result<bool> {
        let address = self.place - self.offset() as u64;
        if self.loaded != Some(address) {
            let is_valid = self.pages.read(address, &mut self.page)? && is_page_of(address, &self.page);
            self.loaded = is_valid.then_some(address);
        }
        Ok(self.loaded.is_some())
    }

    fn offset(&self) -> usize {
        usize::try_from(self.place % self.page.len() as u64).unwrap_or_default()
    }

    fn flags(&self) -> u16 {
        u16::from_ne_bytes(field(&self.page, 2))
    }

    /// How many bytes of an earlier record remain at the beginning of the page.
    fn continuation(&self) -> usize {
        if self.flags() & CONTINUES == 0 { 0 } else { u32::from_ne_bytes(field(&self.page, 16)) as usize }
    }

    fn header_size(&self) -> u64 {
        (if self.place.is_multiple_of(self.segment_size) { LONG_PAGE_HEADER } else { SHORT_PAGE_HEADER }) as u64
    }
}
