//! Reads values from corosync's map. Only a key that doesn't exist is missing; all other errors are passed on.

use std::cell::Cell;
use std::str::FromStr;

use rust_corosync::{CsError, cmap};

thread_local! {
    static SPARE: Cell<Option<cmap::Handle>> = const { Cell::new(None) };
}

/// Connects to the map, unless the spare connection still works.
pub(super) fn connect() -> Result<cmap::Handle, CsError> {
    SPARE.take().filter(|spare| text(spare, "totem.version").is_ok()).map_or_else(|| cmap::initialize(cmap::Map::Icmap), Ok)
}

/// Keeps a connection for its next user. Once the large buffer of one is freed, glibc takes the later ones from the heap, which costs
/// the daemon a megabyte for good.
pub(super) fn keep(connection: cmap::Handle) {
    SPARE.set(Some(connection));
}

/// The value of a key as text. An empty text is treated as missing.
pub(super) fn text(map: &cmap::Handle, key: &str) -> Result<Option<String>, CsError> {
    let text = match cmap::get(map, key) {
        Ok(data) => text_of(&data)?,
        Err(CsError::CsErrNotExist) => return Ok(None),
        // The crate offers corosync only 16 bytes for the value. Its iterator asks for the length first.
        Err(CsError::CsErrInvalidParam) => long_text(map, key)?,
        Err(error) => return Err(error),
    };
    Ok(Some(text).filter(|text| !text.is_empty()))
}

/// The value of a key as a number. Corosync keeps the numbers of other programs, such as the quorum device, as text.
pub(super) fn number<T: FromStr>(map: &cmap::Handle, key: &str) -> Result<Option<T>, CsError> {
    text(map, key)?.map(|text| text.parse().map_err(|_| CsError::CsErrInvalidParam)).transpose()
}

/// The keys that begin with a text. After an error, the last ones are missing.
pub(super) fn keys(map: &cmap::Handle, prefix: &str) -> Result<Vec<String>, CsError> {
    Ok(cmap::CmapIterStart::new(map, prefix)?.into_iter().map(|entry| entry.key_name().to_owned()).collect())
}

fn long_text(map: &cmap::Handle, key: &str) -> Result<String, CsError> {
    // Corosync frees an iterator only at its end.
    let entries: Vec<cmap::CmapIter> = cmap::CmapIterStart::new(map, key)?.into_iter().collect();
    // The iterator ends silently after an error, and the key existed a moment ago.
    text_of(entries.iter().find(|entry| entry.key_name() == key).ok_or(CsError::CsErrTryAgain)?.data())
}

fn text_of(data: &cmap::Data) -> Result<String, CsError> {
    match data {
        cmap::Data::String(text) => Ok(text.clone()),
        cmap::Data::UInt8(number) => Ok(number.to_string()),
        cmap::Data::UInt16(number) => Ok(number.to_string()),
        cmap::Data::UInt32(number) => Ok(number.to_string()),
        cmap::Data::UInt64(number) => Ok(number.to_string()),
        _ => Err(CsError::CsErrInvalidParam),
    }
}
