//! Packs texts that resemble each other, such as the inputs of successive decisions.

use std::collections::HashMap;
use std::collections::hash_map::Entry;
use std::io::{self, Read};

use flate2::{Compression, bufread::GzEncoder};

use crate::files::TextPart;

/// Higher levels take twice the time, and make files a tenth smaller.
const LEVEL: Compression = Compression::new(3);

/// Packs texts for files whose names end in `.gz`. It packs only the parts that the text before didn't have. `gunzip` puts them together.
#[derive(Debug, Default)]
pub struct GzipPacker {
    /// The parts of the last text.
    packed: HashMap<TextPart, Vec<u8>>,
}

impl GzipPacker {
    /// Packs a text.
    ///
    /// # Errors
    ///
    /// None in practice, because this writes only to memory.
    pub fn pack(&mut self, text: &str) -> io::Result<Vec<u8>> {
        Ok(self.pack_parts(&TextPart::split(text))?.concat())
    }

    /// Packs a text that is split already. Returns the pieces of the file.
    ///
    /// # Errors
    ///
    /// None in practice, because this writes only to memory.
    pub fn pack_parts(&mut self, parts: &[TextPart]) -> io::Result<Vec<&[u8]>> {
        // A file without any packed part would be damaged.
        let parts = if parts.is_empty() { &[TextPart::new("")] } else { parts };
        let mut known = std::mem::replace(&mut self.packed, HashMap::with_capacity(parts.len()));
        for part in parts {
            if let Entry::Vacant(place) = self.packed.entry(part.clone()) {
                place.insert(known.remove(part).map_or_else(|| gzip(part.as_str()), Ok)?);
            }
        }
        Ok(parts.iter().filter_map(|part| self.packed.get(part)).map(Vec::as_slice).collect())
    }
}

fn gzip(text: &str) -> io::Result<Vec<u8>> {
    let mut packed = Vec::new();
    GzEncoder::new(text.as_bytes(), LEVEL).read_to_end(&mut packed)?;
    Ok(packed)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use crate::files::Packing;

    fn unpacked(packed: &[u8]) -> String {
        String::from_utf8(Packing::Gzip.unpack_at_most(packed, 100).unwrap()).unwrap()
    }

    fn lines(numbers: std::ops::Range<u32>) -> String {
        numbers.map(|number| format!("<primitive id=\"r{number}\" class=\"ocf\"/>\n")).collect()
    }

    #[test]
    fn texts_are_unpacked_whole() {
        let mut packer = GzipPacker::default();
        let long = lines(0..5_000);
        let others = ["", "<cib/>", "<cib/>\n", &long, &long[1..], "", &long[..long.len() / 2], &long.replace('\n', " "), "ä"];
        for text in others {
            assert_eq!(unpacked(&packer.pack(text).unwrap()), text);
        }
    }

    #[test]
    fn only_parts_that_have_changed_are_packed_again() {
        let mut packer = GzipPacker::default();
        packer.pack(&lines(0..20_000)).unwrap();
        let before: Vec<*const u8> = packer.packed.values().map(Vec::as_ptr).collect();
        let changed = [lines(0..7_000), lines(30_000..30_010), lines(7_000..20_000)].concat();
        assert_eq!(unpacked(&packer.pack(&changed).unwrap()), changed);
        let new = packer.packed.values().filter(|part| !before.contains(&part.as_ptr())).count();
        assert!(before.len() > 20 && new <= 2, "{new} of {} parts", before.len());
    }
}
