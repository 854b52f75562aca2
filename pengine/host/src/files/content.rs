//! Recognises files that people take for a CIB.

use crate::files::ReadError;
use crate::files::packing::{Packing, archive};

/// Refuses packed files and archives.
pub(super) fn refuse_packed(bytes: &[u8]) -> Result<(), ReadError> {
    if let Some(packing) = Packing::of_content(bytes) {
        return Err(ReadError::Packed(packing));
    }
    archive(bytes).map_or(Ok(()), |name| Err(ReadError::Archive(name)))
}

/// Refuses texts that hold no CIB in any language. Other XML is left to the parser.
pub(super) fn refuse_foreign(text: &str) -> Result<(), ReadError> {
    let start = text.trim_start();
    if start.is_empty() {
        Err(ReadError::Empty)
    } else if start.starts_with(['{', '[']) {
        Err(ReadError::Json)
    } else {
        Ok(())
    }
}
