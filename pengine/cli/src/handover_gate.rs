//! Whether a handover has closed its gate on this machine (IPC-30). It stays until the handover is complete.

use std::path::Path;

/// The gate's files.
const FOLDER: &str = "/run/pengine-handover";

/// What has to be said before any advice about the cluster, if the new manager may still lack tickets and attributes.
pub(crate) fn warning() -> Option<&'static str> {
    let text = "a handover of this cluster is running, or was interrupted, so tickets and node attributes may be missing. Don't end \
                the maintenance by hand; 'pengine cluster doctor' says how to finish the handover";
    Path::new(FOLDER).is_dir().then_some(text)
}
