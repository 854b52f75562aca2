//! Masks what has the form of a secret in each line of the log, whichever part of the daemon has written it.

use std::io::{self, Write};

use pengine::agent::SecretNames;
use serde_json::Value;
use tracing::Metadata;
use tracing_subscriber::fmt::MakeWriter;

/// A log, or the writer of one entry, that takes each entry in one piece.
#[derive(Debug)]
pub(super) struct MaskedLog<L> {
    pub(super) log: L,
    pub(super) is_json: bool,
}

impl<'l, L: MakeWriter<'l>> MakeWriter<'l> for MaskedLog<L> {
    type Writer = MaskedLog<L::Writer>;

    fn make_writer(&'l self) -> Self::Writer {
        MaskedLog { log: self.log.make_writer(), is_json: self.is_json }
    }

    fn make_writer_for(&'l self, metadata: &Metadata<'_>) -> Self::Writer {
        MaskedLog { log: self.log.make_writer_for(metadata), is_json: self.is_json }
    }
}

impl<W: Write> Write for MaskedLog<W> {
    fn write(&mut self, entry: &[u8]) -> io::Result<usize> {
        let (names, text) = (SecretNames::default(), String::from_utf8_lossy(entry));
        let mut masked = names.without_embedded(&text);
        // A mask in the whole line could take a part of its syntax with it.
        if self.is_json && masked != text {
            let mut fields: serde_json::Map<String, Value> = serde_json::from_str(&text)?;
            for value in fields.values_mut() {
                if let Value::String(text) = value {
                    *text = names.without_embedded(text).into_owned();
                }
            }
            masked = format!("{}\n", Value::Object(fields)).into();
        }
        self.log.write_all(masked.as_bytes()).map(|()| entry.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.log.flush()
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn entries_lose_their_passwords_and_keep_their_format() {
        for (is_json, entry, expected) in [
            (false, "WARN app --password a,b failed", "WARN app --password ****** failed"),
            (true, r#"{"message":"app --password a,b","node":"n1"}"#, r#"{"message":"app --password ******","node":"n1"}"#),
        ] {
            let mut writer = MaskedLog { log: Vec::new(), is_json };
            writer.write_all(format!("{entry}\n").as_bytes()).unwrap();
            assert_eq!(String::from_utf8(writer.log).unwrap(), format!("{expected}\n"));
        }
    }
}
