//! Whether a cluster node may use corosync's key for its remote nodes (REMOTE-2).
//!
//! Whoever has that key can join the cluster, so no new remote node should get it. But Pacemaker 2 and earlier versions of this daemon
//! use it if the proper key is missing, and the remote nodes that depend on that would be fenced without it.

use std::path::Path;
use std::{fs, io};

use tracing::warn;

use super::tls::KeyFiles;

/// The file in the state directory that says that this node has no such remote nodes.
const MARK: &str = "own-remote-key";

/// The files with the key of a node that starts. `inherits_remotes`: the configuration that it has found on its disk has remote nodes.
pub(crate) async fn key_files(state: &Path, inherits_remotes: bool) -> KeyFiles {
    choose(KeyFiles::usual(), state, inherits_remotes).await
}

async fn choose(own: KeyFiles, state: &Path, inherits_remotes: bool) -> KeyFiles {
    let mark = state.join(MARK);
    if mark.exists() {
        return own;
    }
    if inherits_remotes && !own.present().await.exists() {
        warn!(
            "{} is missing, so the remote nodes are reached with corosync's key, with which they could join the cluster. \
             Put the same new key into that file on all cluster nodes and remote nodes",
            own.present().await.display()
        );
        return own.or_that_of_corosync();
    }
    if let Err(error) = fs::write(&mark, "") {
        warn!("can't write {}: {error}", mark.display());
    }
    own
}

/// Lets the next start decide anew, because the node has got the configuration of another cluster manager.
pub(crate) fn reconsider_key(state: &Path) -> io::Result<()> {
    match fs::remove_file(state.join(MARK)) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
        result => result,
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn only_inherited_remote_nodes_may_have_corosyncs_key() {
        let state = tempfile::tempdir().unwrap();
        let own = KeyFiles::only(state.path().join("authkey"));
        let borrows = async |inherits_remotes| choose(own.clone(), state.path(), inherits_remotes).await != own;
        assert!(borrows(true).await && borrows(true).await, "an upgrade, and the next start");
        assert!(!borrows(false).await && !borrows(true).await, "a remote node that was added later");
        reconsider_key(state.path()).unwrap();
        assert!(borrows(true).await, "a takeover");
        fs::write(state.path().join("authkey"), "key").unwrap();
        assert!(!borrows(true).await);
    }
}
