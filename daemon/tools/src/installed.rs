//! The schemas of an installed `pacemaker-common`. Clients check the output of the tools by them, so it must not be newer.

use std::fs;

/// The version of a schema.
pub(super) type SchemaVersion = (u32, u32);

/// The newest schema of configurations that the daemon knows.
pub(super) const NEWEST_CIB: SchemaVersion = (4, 0);
/// The version of the XML output of Pacemaker 3.0.2.
pub(super) const NEWEST_API: SchemaVersion = (2, 42);

/// The newest schema of configurations that both we and the clients know.
pub(super) fn cib_schema() -> SchemaVersion {
    newest("/usr/share/pacemaker", "pacemaker-", NEWEST_CIB)
}

/// The same for the XML output.
pub(super) fn api() -> SchemaVersion {
    newest("/usr/share/pacemaker/api", "api-result-", NEWEST_API)
}

/// Reads a version such as `3.9`.
pub(super) fn version(text: &str) -> Option<SchemaVersion> {
    let (major, minor) = text.split_once('.')?;
    Some((major.parse().ok()?, minor.parse().ok()?))
}

/// The name of a schema of configurations.
pub(super) fn schema_name((major, minor): SchemaVersion) -> String {
    format!("pacemaker-{major}.{minor}")
}

fn newest(folder: &str, prefix: &str, ours: SchemaVersion) -> SchemaVersion {
    let files = fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.file_name());
    let versions = files.filter_map(|file| version(file.to_str()?.strip_prefix(prefix)?.strip_suffix(".rng")?));
    versions.max().map_or(ours, |installed| installed.min(ours))
}
