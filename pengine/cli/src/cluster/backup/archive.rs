//! The archive of a backup: a packed tar file with the common files, and one tar file for each node.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Read as _};
use std::path::{Component, Path};

use bzip2::Compression;
use bzip2::read::BzDecoder;
use bzip2::write::BzEncoder;
use pengine::Cib;

use super::super::files::Files;
use super::super::tar_entry::append_private;

/// The files and directories of each node, relative to its root. A restore writes no others, apart from corosync's two files.
pub(super) const SETTINGS: [&str; 14] = [
    "etc/booth",
    "etc/corosync/qdevice",
    "etc/corosync/uidgid.d",
    "etc/default/pacemaker",
    "etc/default/pengine-audit",
    "etc/default/pengine-console",
    "etc/default/pengined",
    "etc/default/sbd",
    "etc/pacemaker",
    "etc/pengine",
    "etc/sysconfig/pacemaker",
    "etc/sysconfig/sbd",
    "etc/systemd/system/pengined.service.d",
    "var/lib/pacemaker/lrm/secrets",
];

const FORMAT: (&str, &[u8]) = ("format", b"pengine backup 1\n");
const CIB: &str = "cib.xml";
const COROSYNC: &str = "corosync.conf";
const KEY: &str = "authkey";
const AT_BOOT: &str = "at-boot";

/// All that a cluster needs on blank machines.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Archive {
    /// The CIB without its status.
    pub(super) configuration: String,
    pub(super) corosync: Files,
    /// A tar file with the settings of each node.
    pub(super) nodes: BTreeMap<String, Vec<u8>>,
    /// The nodes that start the cluster at boot.
    pub(super) at_boot: BTreeSet<String>,
}

impl Archive {
    pub(super) fn to_bytes(&self, now: u64) -> io::Result<Vec<u8>> {
        let Files { configuration: corosync, key } = &self.corosync;
        let at_boot = Vec::from_iter(self.at_boot.iter().map(String::as_str)).join("\n");
        let common = [
            FORMAT,
            (CIB, self.configuration.as_bytes()),
            (COROSYNC, corosync.as_bytes()),
            (KEY, key),
            (AT_BOOT, at_boot.as_bytes()),
        ];
        let nodes = self.nodes.iter().map(|(name, settings)| (format!("nodes/{name}.tar"), &settings[..]));
        let mut archive = tar::Builder::new(BzEncoder::new(Vec::new(), Compression::default()));
        for (name, bytes) in common.into_iter().map(|(name, bytes)| (name.to_owned(), bytes)).chain(nodes) {
            append_private(&mut archive, name, now, bytes)?;
        }
        archive.into_inner()?.finish()
    }

    /// Fails unless all of it is intact.
    pub(super) fn read(packed: &[u8]) -> io::Result<Self> {
        // The last checksum comes after the last file.
        let mut unpacked = Vec::new();
        BzDecoder::new(packed).read_to_end(&mut unpacked)?;
        let mut files: BTreeMap<String, Vec<u8>> = BTreeMap::new();
        for entry in tar::Archive::new(&unpacked[..]).entries()? {
            let mut entry = entry?;
            let name = entry.path()?.display().to_string();
            entry.read_to_end(files.entry(name).or_default())?;
        }
        let mut take = |name: &str| files.remove(name).ok_or_else(|| io::Error::other(format!("it lacks the file '{name}'")));
        if take(FORMAT.0)? != FORMAT.1 {
            return Err(io::Error::other("it has the format of a later version"));
        }
        let text = |bytes| String::from_utf8(bytes).map_err(io::Error::other);
        let (configuration, corosync) = (text(take(CIB)?)?, Files { configuration: text(take(COROSYNC)?)?, key: take(KEY)? });
        Cib::parse(configuration.clone()).map_err(io::Error::other)?;
        let at_boot = text(files.remove(AT_BOOT).unwrap_or_default())?.lines().map(str::to_owned).collect();
        let of_node = |(name, bytes): (String, _)| Some((name.strip_prefix("nodes/")?.strip_suffix(".tar")?.to_owned(), bytes));
        let nodes: BTreeMap<String, Vec<u8>> = files.into_iter().filter_map(of_node).collect();
        nodes.values().try_for_each(|settings| check_settings(settings))?;
        Ok(Self { configuration, corosync, nodes, at_boot })
    }
}

fn check_settings(settings: &[u8]) -> io::Result<()> {
    for entry in tar::Archive::new(settings).entries()? {
        let entry = entry?;
        let (path, kind) = (entry.path()?, entry.header().entry_type());
        let is_plain = (kind.is_file() || kind.is_dir()) && path.components().all(|part| matches!(part, Component::Normal(_)));
        if !is_plain || !SETTINGS.iter().any(|allowed| path.starts_with(Path::new(allowed))) {
            return Err(io::Error::other(format!("it has {}, which is no setting of a cluster", path.display())));
        }
    }
    Ok(())
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn with_setting(path: &str) -> Archive {
        let (mut settings, mut header) = (tar::Builder::new(Vec::new()), tar::Header::new_gnu());
        header.set_size(0);
        settings.append_data(&mut header, path, io::empty()).unwrap();
        Archive {
            configuration: "<cib validate-with='none'><configuration/></cib>".to_owned(),
            corosync: Files { configuration: "totem {}".to_owned(), key: vec![7; 256] },
            nodes: BTreeMap::from([("alice".to_owned(), settings.into_inner().unwrap())]),
            at_boot: BTreeSet::from(["alice".to_owned()]),
        }
    }

    #[test]
    fn no_damage_goes_unnoticed() {
        let archive = with_setting("etc/pengine/webhook");
        let bytes = archive.to_bytes(0).unwrap();
        assert_eq!(Archive::read(&bytes).unwrap(), archive);
        for at in 0..bytes.len() {
            assert!(Archive::read(&bytes[..at]).is_err(), "cut at {at}");
            let mut damaged = bytes.clone();
            damaged[at] ^= 0x10;
            assert!(Archive::read(&damaged).ok().is_none_or(|read| read == archive), "changed at {at}");
        }
    }

    #[test]
    fn only_settings_are_restored() {
        for path in ["etc/passwd", "etc/pengine-other"] {
            let error = Archive::read(&with_setting(path).to_bytes(0).unwrap()).unwrap_err();
            assert!(error.to_string().contains(path), "{error}");
        }
    }
}
