//! Keeps the parameters of started instances, in a file for each. Services outlive the daemon, and must stop with the same
//! parameters. A reboot removes the files, because nothing runs any more.

use std::path::{Path, PathBuf};
use std::{fs, io};

use pengine_controller::worker::{InstanceChange, StartedInstance};
use pengine_node::digest::sha256;
use tracing::warn;

use super::folder::{self, Access, Durability};

/// Where instances are kept.
#[derive(Debug)]
pub struct InstanceStore {
    folder: PathBuf,
}

impl InstanceStore {
    /// Opens the store in a folder that is emptied after a reboot, and reads its instances.
    ///
    /// # Errors
    ///
    /// What the system said.
    pub fn open(agents: &Path) -> io::Result<(Self, Vec<StartedInstance>)> {
        let folder = agents.join("instances");
        folder::create(&folder, Access::Owner)?;
        folder::remove_drafts(&folder)?;
        let mut instances = Vec::new();
        for entry in fs::read_dir(&folder)? {
            let path = entry?.path();
            match fs::read(&path).and_then(|text| Ok(serde_json::from_slice(&text)?)) {
                Ok(instance) => instances.push(instance),
                Err(error) => {
                    warn!("{} can't be read, so a service may be stopped with other parameters: {error}", path.display())
                }
            }
        }
        Ok((Self { folder }, instances))
    }

    /// Keeps a change. When this returns, it survives the end of the daemon.
    pub fn keep(&self, change: &InstanceChange) {
        let (resource, result) = match change {
            InstanceChange::Started(instance) => (&instance.resource, self.write(instance)),
            InstanceChange::Stopped(resource) => (resource, folder::remove(&self.folder.join(file_name(resource)))),
        };
        if let Err(error) = result {
            warn!("what {resource} was started with can't be kept for the next run of the daemon: {error}");
        }
    }

    fn write(&self, instance: &StartedInstance) -> io::Result<()> {
        let text = serde_json::to_vec(instance)?;
        folder::write(&self.folder, &file_name(&instance.resource), &[&text], Durability::Visible).map(drop)
    }
}

/// The name of the file for an instance, which may have any name.
fn file_name(resource: &str) -> String {
    format!("{}.json", sha256(resource.as_bytes()))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;

    #[test]
    fn instances_are_found_again_until_they_are_stopped() {
        let folder = tempfile::tempdir().unwrap();
        let instance = |resource: &str, ip: &str| StartedInstance {
            resource: resource.to_owned(),
            class: "ocf".to_owned(),
            provider: Some("heartbeat".to_owned()),
            kind: "IPaddr2".to_owned(),
            parameters: BTreeMap::from([("ip".to_owned(), ip.to_owned())]),
        };
        let (store, found) = InstanceStore::open(folder.path()).unwrap();
        assert!(found.is_empty());
        for ip in ["192.0.2.8", "192.0.2.9"] {
            store.keep(&InstanceChange::Started(instance("a/b:0", ip)));
        }
        store.keep(&InstanceChange::Started(instance("c", "192.0.2.10")));
        store.keep(&InstanceChange::Stopped("c".to_owned()));
        store.keep(&InstanceChange::Stopped("never-there".to_owned()));
        assert_eq!(InstanceStore::open(folder.path()).unwrap().1, [instance("a/b:0", "192.0.2.9")]);
    }
}
