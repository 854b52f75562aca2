//! Uses each public item of the released `pengine_files`. `generate.py` writes this file.

use crate::{Is, type_of};

const _: () = { fn pin(value: &pengine_files::GzipPacker) { match value {
    pengine_files::GzipPacker { .. } => { }
} } };
const _: fn(&mut pengine_files::GzipPacker, &str) -> std::io::Result<Vec<u8>> = <pengine_files::GzipPacker>::pack;
const _: for<'this> fn(&'this mut pengine_files::GzipPacker, &[pengine_files::TextPart]) -> std::io::Result<Vec<&'this [u8]>> = <pengine_files::GzipPacker>::pack_parts;
const _: () = { fn pin(value: pengine_files::GzipPacker) -> impl Default + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine_files::NewFile) { match value {
    pengine_files::NewFile { .. } => { }
} } };
const _: fn(&std::path::Path) -> std::io::Result<pengine_files::NewFile> = <pengine_files::NewFile>::create;
const _: fn(&std::path::Path) -> std::io::Result<pengine_files::NewFile> = <pengine_files::NewFile>::create_private;
const _: fn(pengine_files::NewFile, &str) -> std::io::Result<()> = <pengine_files::NewFile>::write;
const _: () = { fn pin(value: pengine_files::NewFile) -> impl Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine_files::Packing) { match value {
    pengine_files::Packing::Bzip2 => { }
    pengine_files::Packing::Gzip => { }
    pengine_files::Packing::Xz => { }
} } };
const _: fn(&std::path::Path) -> Option<pengine_files::Packing> = <pengine_files::Packing>::of_name;
const _: fn(pengine_files::Packing) -> &'static str = <pengine_files::Packing>::ending;
const _: () = { fn pin(value: pengine_files::Packing) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin(value: &pengine_files::ReadError) { match value {
    pengine_files::ReadError::Io(f0) => { let _: Is<std::io::Error> = type_of(f0); }
    pengine_files::ReadError::OtherEnding { similar } => { let _: Is<String> = type_of(similar); }
    pengine_files::ReadError::Folder => { }
    pengine_files::ReadError::Empty => { }
    pengine_files::ReadError::NamedWrongly(f0) => { let _: Is<pengine_files::Packing> = type_of(f0); }
    pengine_files::ReadError::NotPacked(f0) => { let _: Is<pengine_files::Packing> = type_of(f0); }
    pengine_files::ReadError::Packed(f0) => { let _: Is<pengine_files::Packing> = type_of(f0); }
    pengine_files::ReadError::Damaged { packing, error } => { let _: Is<pengine_files::Packing> = type_of(packing); let _: Is<std::io::Error> = type_of(error); }
    pengine_files::ReadError::Archive(f0) => { let _: Is<&'static str> = type_of(f0); }
    pengine_files::ReadError::Binary => { }
    pengine_files::ReadError::NoText { line, column, encoding } => { let _: Is<usize> = type_of(line); let _: Is<usize> = type_of(column); let _: Is<&'static str> = type_of(encoding); }
    pengine_files::ReadError::UnknownEncoding(f0) => { let _: Is<String> = type_of(f0); }
    pengine_files::ReadError::Json => { }
} } };
const _: () = { fn pin(value: pengine_files::ReadError) -> impl From<std::io::Error> + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin(value: &pengine_files::TextPart) { match value {
    pengine_files::TextPart { .. } => { }
} } };
const _: fn(&str) -> pengine_files::TextPart = <pengine_files::TextPart>::new;
const _: fn(&str) -> Vec<pengine_files::TextPart> = <pengine_files::TextPart>::split;
const _: for<'this> fn(&'this pengine_files::TextPart) -> &'this str = <pengine_files::TextPart>::as_str;
const _: () = { fn pin(value: pengine_files::TextPart) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash { value } };

const _: fn(&std::path::Path) -> bool = pengine_files::is_packed;

const _: fn(&str) -> std::io::Result<Vec<u8>> = pengine_files::pack_bzip2;

const _: fn(&std::path::Path) -> std::result::Result<String, pengine_files::ReadError> = pengine_files::read;

const _: () = { fn pin(a0: impl std::io::Read) -> std::result::Result<String, pengine_files::ReadError> { pengine_files::read_stream(a0) } };

const _: fn(Vec<u8>) -> std::result::Result<String, pengine_files::ReadError> = pengine_files::text;

const _: fn(&std::path::Path) -> std::io::Result<pengine_files::NewFile> = <pengine_files::NewFile>::in_place;
const _: fn(&pengine_files::NewFile) -> bool = <pengine_files::NewFile>::has_draft;
const _: fn(&std::path::Path, u32) -> std::io::Result<pengine_files::NewFile> = <pengine_files::NewFile>::with_mode;
const _: fn(&pengine_files::NewFile) -> std::io::Result<()> = <pengine_files::NewFile>::keep_owner;
const _: for<'this> fn(&'this pengine_files::NewFile) -> &'this std::fs::File = <pengine_files::NewFile>::as_file;
const _: fn(pengine_files::NewFile, &[&[u8]], pengine_host::files::Durability) -> std::io::Result<()> = <pengine_files::NewFile>::write_parts;
