//! Saves a controller as bytes, and restores it.
//!
//! The bytes are a mark, a checksum, and two values in CBOR. The first one is the same in all versions: the version, and the
//! configuration as text. The second one is the state, which only the same version reads.

use pengine::Cib;
use pengine::config::Config;

use super::{Controller, Error, State, Time};

const MARK: &[u8] = b"pengine controller\n";
const CHECKSUM_BYTES: usize = 16;
/// The number after the version grows with each change of a saved type.
const VERSION: &str = concat!(env!("CARGO_PKG_VERSION"), "/6");

impl Controller {
    /// All that the controller knows, with its open jobs and timers. This includes the parameters of resources, so it may have passwords.
    #[must_use]
    pub fn save(&self) -> Vec<u8> {
        let mut body = Vec::new();
        // Writing into memory can't fail.
        let _ = ciborium::into_writer(&(VERSION, self.state.core.document().configuration()), &mut body);
        let _ = ciborium::into_writer(&self.state, &mut body);
        [MARK, &md5::compute(&body).0, &body].concat()
    }

    /// Continues where a controller was saved, on any machine. Its timers have stood still since.
    ///
    /// The saved controller must not have given out a job after that. If you can't be sure, make a new one from [`Self::saved_config`].
    ///
    /// # Errors
    ///
    /// The bytes are damaged, or another version has saved them.
    pub fn restore(saved: &[u8], now: Time) -> Result<Self, Error> {
        let (version, _, rest) = open(saved)?;
        if version != VERSION {
            return Err(Error::OtherVersion);
        }
        let state: State = ciborium::from_reader(rest).map_err(|_| Error::OtherVersion)?;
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
        // An empty update keeps the errors that commands can cause, such as a ban from all nodes.
        Ok(Config::builder().update(&cib)?)
    }
}

/// The version, the configuration, and the bytes of the state.
fn open(saved: &[u8]) -> Result<(String, String, &[u8]), Error> {
    let (checksum, mut body) =
        saved.strip_prefix(MARK).and_then(|rest| rest.split_at_checked(CHECKSUM_BYTES)).ok_or(Error::Damaged)?;
    if md5::compute(body).0 != checksum {
        return Err(Error::Damaged);
    }
    let (version, configuration) = ciborium::from_reader(&mut body).map_err(|_| Error::Damaged)?;
    Ok((version, configuration, body))
}
