//! Saves a controller as bytes, and restores it.
//!
//! The bytes are a mark, a checksum, and two values in CBOR. The first one is the same in all releases: a stamp that ends with the number
//! of the format, and the configuration as text. The second one is the state, in that format.
//! Since format 8, it is compressed with deflate.
//!
//! The code that writes and reads the state is 40 % of this crate's, and no program of ours calls it. In a release build, `inline` leaves it
//! to the callers to compile it. A debug build compiles it here, so that tests and examples can share it.

mod fields;
mod format_2;
mod format_8;

use std::io::{BufWriter, Read};

use ciborium::Value;
use flate2::Compression;
use flate2::bufread::DeflateDecoder;
use flate2::write::DeflateEncoder;
use pengine::Cib;
use pengine::config::Config;

use super::{Controller, Error, State, Time};

const MARK: &[u8] = b"pengine controller\n";
const CHECKSUM_BYTES: usize = 16;
/// It grows with each release that changes a saved type, so that earlier releases refuse what they would only read in part.
const FORMAT: u32 = 10;

impl Controller {
    /// All that the controller knows, with its open jobs and timers. This includes the parameters of resources, so it may have passwords.
    #[must_use]
    #[cfg_attr(not(debug_assertions), inline)]
    pub fn save(&self) -> Vec<u8> {
        let mut body = Vec::new();
        // Writing into memory can't fail.
        let _ = ciborium::into_writer(&(format!("format/{FORMAT}"), self.config().cib().to_xml()), &mut body);
        let mut encoder = BufWriter::new(DeflateEncoder::new(&mut body, Compression::fast()));
        let _ = ciborium::into_writer(&self.state, &mut encoder);
        let _ = encoder.into_inner().map(DeflateEncoder::finish);
        [MARK, &md5::compute(&body).0, &body].concat()
    }

    /// Continues where a controller was saved, on any machine, by this or an earlier release. The time between the two dates has
    /// passed, so monitors are due, and open jobs may have timed out.
    ///
    /// The saved controller must not have given out a job after that. If you can't be sure, make a new one from [`Self::saved_config`].
    ///
    /// # Errors
    ///
    /// The bytes are damaged, or a newer release has saved them in a format that this one doesn't know.
    #[cfg_attr(not(debug_assertions), inline)]
    pub fn resume(saved: &[u8], now: Time) -> Result<Self, Error> {
        let state = read_state(saved)?;
        Ok(Self { state: State { clock: state.clock.resumed_at(now), ..state } })
    }

    /// Like [`Self::resume`], but the timers have stood still, so each open job has the rest of its time. Don't call this for each
    /// event: no monitor would ever be due.
    ///
    /// # Errors
    ///
    /// Those of [`Self::resume`].
    #[cfg_attr(not(debug_assertions), inline)]
    pub fn restore(saved: &[u8], now: Time) -> Result<Self, Error> {
        let state = read_state(saved)?;
        Ok(Self { state: State { clock: state.clock.continued_at(now), ..state } })
    }

    /// The configuration of a controller that any version has saved, with all changes that were made. A change that
    /// [was waiting](Self::has_waiting_change) is not among them, so apply it again.
    ///
    /// # Errors
    ///
    /// The bytes are damaged.
    pub fn saved_config(saved: &[u8]) -> Result<Config, Error> {
        let cib = Cib::parse(open(saved)?.1).map_err(|_| Error::Damaged)?;
        Ok(Config::in_use(&cib))
    }

    /// The state of a saved controller in CBOR, after its migrations. Tests use it to see that restoring loses nothing.
    #[doc(hidden)]
    pub fn saved_state(saved: &[u8]) -> Result<Vec<u8>, Error> {
        present_state(saved)
    }
}

#[cfg_attr(not(debug_assertions), inline)]
fn read_state(saved: &[u8]) -> Result<State, Error> {
    ciborium::from_reader(&*present_state(saved)?).map_err(|_| Error::Damaged)
}

/// The stamp, the configuration, and the bytes of the state.
fn open(saved: &[u8]) -> Result<(String, String, &[u8]), Error> {
    let (checksum, mut body) =
        saved.strip_prefix(MARK).and_then(|rest| rest.split_at_checked(CHECKSUM_BYTES)).ok_or(Error::Damaged)?;
    if md5::compute(body).0 != checksum {
        return Err(Error::Damaged);
    }
    let (stamp, configuration) = ciborium::from_reader(&mut body).map_err(|_| Error::Damaged)?;
    Ok((stamp, configuration, body))
}

/// The bytes of the state, migrated as far as today's types need it.
fn present_state(saved: &[u8]) -> Result<Vec<u8>, Error> {
    let (stamp, _, state) = open(saved)?;
    match stamp.rsplit_once('/').and_then(|(_, format)| format.parse().ok()) {
        // Version 0.1.0. No release has the formats between 2 and 6.
        Some(2) => migrated(state, |state| format_8::to_format_9(format_2::to_format_6(state)?)).ok_or(Error::Damaged),
        Some(6 | 7) => migrated(state, format_8::to_format_9).ok_or(Error::Damaged),
        Some(8) => migrated(&inflated(state)?, format_8::to_format_9).ok_or(Error::Damaged),
        // The fields that format 9 lacks have defaults.
        Some(9 | FORMAT) => inflated(state),
        _ => Err(Error::OtherVersion),
    }
}

fn inflated(state: &[u8]) -> Result<Vec<u8>, Error> {
    let mut bytes = Vec::new();
    DeflateDecoder::new(state).read_to_end(&mut bytes).map_err(|_| Error::Damaged)?;
    Ok(bytes)
}

fn migrated(state: &[u8], migration: fn(Value) -> Option<Value>) -> Option<Vec<u8>> {
    let mut bytes = Vec::new();
    ciborium::into_writer(&migration(ciborium::from_reader(state).ok()?)?, &mut bytes).ok()?;
    Some(bytes)
}
