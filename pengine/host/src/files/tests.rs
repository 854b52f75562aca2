#![allow(clippy::unwrap_used)]

use super::*;

const CIB: &str = "<cib>\n  <node uname=\"Köln\"/>\n</cib>\n";

fn message(bytes: &[u8]) -> String {
    text(bytes).unwrap_err().to_string()
}

/// What `read` says about a file with this name and content.
fn message_for(name: &str, bytes: &[u8]) -> String {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join(name);
    std::fs::write(&path, bytes).unwrap();
    read(&path).unwrap_err().to_string()
}

fn utf_16(text: &str, to_bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
    text.encode_utf16().flat_map(to_bytes).collect()
}

#[test]
fn compressed_files_are_read() {
    let folder = tempfile::tempdir().unwrap();
    let (packed, plain) = (folder.path().join("cib.xml.bz2"), folder.path().join("cib.xml"));
    std::fs::write(&packed, pack_bzip2("<cib/>\n").unwrap()).unwrap();
    std::fs::write(&plain, "<cib/>\n").unwrap();
    assert!(is_packed(&packed) && !is_packed(&plain));
    assert_eq!(read(&packed).unwrap(), read(&plain).unwrap());
}

#[test]
fn an_error_shows_the_place_of_the_wrong_byte() {
    let message = message(b"<cib>\n  \xc3\xa4 \xff");
    assert!(
        message.starts_with("line 2, column 5: this is not valid UTF-8 text; convert the file to UTF-8, for example with"),
        "{message}"
    );
}

#[test]
fn utf_16_needs_its_byte_order_mark() {
    for to_bytes in [u16::to_le_bytes, u16::to_be_bytes] {
        assert!(message(&utf_16(CIB, to_bytes)).contains("UTF-16 without a byte order mark"));
        assert_eq!(text(&utf_16(&format!("\u{feff}{CIB}"), to_bytes)).unwrap(), CIB);
    }
    let odd = utf_16(&format!("\u{feff}{CIB}"), u16::to_le_bytes);
    assert!(message(&odd[..odd.len() - 1]).starts_with("line 3, column 7: this is not valid UTF-16LE text"));
}

#[test]
fn a_declared_encoding_is_used_and_leaves_the_declaration() {
    let declared = |encoding: &str| format!("<?xml version='1.0' encoding={encoding}?>").into_bytes();
    let rest = b"<cib uname='K\xf6ln'/>";
    for encoding in ["'ISO-8859-1'", "\"windows-1252\"", "'latin1'"] {
        let start = declared(encoding);
        let text = text(&[&start, rest.as_slice()].concat()).unwrap();
        assert!(text.starts_with("<?xml version='1.0'  ") && !text.contains("encoding") && text.ends_with("'Köln'/>"), "{text}");
        assert_eq!(text.find("<cib"), Some(start.len()));
    }
    let unknown = message(&[&declared("'EBCDIC-US'"), rest.as_slice()].concat());
    assert!(unknown.starts_with("the encoding of this text, EBCDIC-US, is not supported"), "{unknown}");
}

#[test]
fn a_declaration_that_was_kept_after_a_conversion_does_no_harm() {
    let declared = format!("<?xml version='1.0' encoding='UTF-16'?>{CIB}");
    assert!(text(declared.as_bytes()).unwrap().ends_with(CIB));
    assert!(text(&format!("\u{feff}{}", declared.replace("UTF-16", "latin1")).into_bytes()).unwrap().ends_with(CIB));
    let plain = declared.replace("UTF-16", "utf-8");
    assert_eq!(text(plain.as_bytes()).unwrap(), plain);
}

#[test]
fn all_line_ends_count_alike() {
    for end in ["\r\n", "\r"] {
        assert_eq!(text(&CIB.replace('\n', end).into_bytes()).unwrap(), CIB);
    }
}

#[test]
fn the_content_says_how_a_file_is_packed() {
    let (folder, packed) = (tempfile::tempdir().unwrap(), pack_bzip2(CIB).unwrap());
    for (name, bytes) in [("cib.xml", &packed[..]), ("cib.xml.gz", &packed), ("cib.xml.xz", CIB.as_bytes())] {
        let path = folder.path().join(name);
        std::fs::write(&path, bytes).unwrap();
        assert!(read(&path).unwrap() == CIB && is_packed(&path), "{name}");
    }
    assert_eq!(message_for("cib.xml.xz", b""), "this is empty");
    assert!(message_for("cib.xml.bz2", &packed[..20]).starts_with("this is packed with bzip2, but damaged or cut off: "));
    assert_eq!(read_stream(&packed[..]).unwrap(), CIB);
}

#[test]
fn files_of_other_kinds_are_named() {
    let tar = [&[b'a'; 257], b"ustar\0".as_slice()].concat();
    for (bytes, start) in [
        (b"".as_slice(), "this is empty"),
        (b"\xef\xbb\xbf \r\n\t", "this is empty"),
        (b"PK\x03\x04...", "this is a ZIP archive"),
        (&tar, "this is a tar archive"),
        (b"\x7fELF\x02\x01\x01\0\0", "this contains a NUL byte"),
    ] {
        let message = message(bytes);
        assert!(message.starts_with(start), "{message}");
    }
}

#[test]
fn a_wrong_path_is_explained() {
    let folder = tempfile::tempdir().unwrap();
    assert_eq!(read(folder.path()).unwrap_err().to_string(), "this is a directory; name a file in it");
    let path = folder.path().join("pe-input-7.bz2");
    std::fs::write(&path, "").unwrap();
    for wrong in ["pe-input-7", "pe-input-7.gz"] {
        let message = read(&folder.path().join(wrong)).unwrap_err().to_string();
        assert_eq!(message, format!("there is no such file, but there is {}", path.display()));
    }
    assert!(matches!(read(&folder.path().join("pe-input-8")), Err(ReadError::Io(_))));
}

#[test]
fn plain_names_lead_nowhere_else() {
    assert_eq!(super::plain_name("IPaddr2"), Some("IPaddr2"));
    for wrong in ["", ".", "..", "../x", "a/b", "/etc/passwd", "a/"] {
        assert_eq!(super::plain_name(wrong), None, "{wrong}");
    }
}

#[test]
fn unpacking_ends_at_its_limit() {
    let packed = |size| pack_bzip2(&" ".repeat(size)).unwrap();
    assert_eq!(Packing::Bzip2.unpack_at_most(&packed(1 << 20), 1).unwrap().len(), 1 << 20);
    let refusal = Packing::Bzip2.unpack_at_most(&packed((1 << 20) + 1), 1).unwrap_err().to_string();
    assert!(refusal.starts_with("this has more than 1 MiB when it is unpacked"), "{refusal}");
}
