//! Deprecated: use `pengine_host::files`, which has the same items.

pub use pengine_host::files::{
    GzipPacker, NewFile, Packing, ReadError, TextPart, is_packed, pack_bzip2, read, read_stream, text,
};
