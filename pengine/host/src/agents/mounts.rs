//! Mounts that would do harm: over a directory of the system, or of a device that another resource mounts.

use std::path::Path;

use pengine::cib::{ConfiguredResource, ElementRef};

/// A node stops working if a mount hides one of these.
const SYSTEM_DIRECTORIES: [&str; 13] =
    ["/", "/bin", "/boot", "/dev", "/etc", "/lib", "/lib64", "/proc", "/run", "/sbin", "/sys", "/usr", "/var"];
/// The file systems that are destroyed if two nodes mount them at once.
const EXCLUSIVE: [&str; 4] = ["ext2", "ext3", "ext4", "xfs"];

fn parameter<'c>(resource: ElementRef<'c>, name: &str) -> Option<&'c str> {
    let configured = ConfiguredResource::of(resource);
    configured.agent().filter(|&agent| agent == "Filesystem").and_then(|_| configured.parameter(name))
}

/// Why the mount point of a resource can't be right.
pub(super) fn wrong_mount_point(resource: ElementRef<'_>) -> Option<String> {
    let directory = parameter(resource, "directory")?;
    let is_of_system = SYSTEM_DIRECTORIES.iter().any(|system| Path::new(system) == Path::new(directory));
    is_of_system
        .then(|| format!("a mount on {directory} would hide files that the node needs. Use a directory such as /srv/data"))
}

/// The device that a primitive mounts, if only one node may do so at a time.
pub(super) fn exclusive_device(resource: ElementRef<'_>) -> Option<&str> {
    parameter(resource, "fstype").filter(|kind| resource.name() == "primitive" && EXCLUSIVE.contains(kind))?;
    parameter(resource, "device")
}

/// Says so if one of these primitives mounts the same device, and may do that on another node.
pub(super) fn second_mount<'c>(resource: ElementRef<'_>, mut same: impl Iterator<Item = ElementRef<'c>>) -> Option<String> {
    let group =
        |primitive: ElementRef<'_>| primitive.parent().filter(|whole| whole.name() == "group").map(ElementRef::element_id);
    let other =
        same.find(|&other| other.id() != resource.id() && (group(resource).is_none() || group(other) != group(resource)))?;
    Some(format!(
        "{} mounts {} already. If they ran on two nodes, the file system would be destroyed",
        other.id()?,
        exclusive_device(resource)?
    ))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use pengine::crm_language::parse;

    use crate::agents::AgentCatalog;

    fn refusals(before: &str, after: &str) -> Vec<String> {
        let [before, after] =
            [before, after].map(|text| parse(&text.replace("FS", "ocf:heartbeat:Filesystem fstype=xfs")).unwrap().0);
        let remarks = AgentCatalog::new().remarks(before.root(), after.root());
        remarks.into_iter().filter(|remark| remark.refuses_change()).map(|remark| remark.text).collect()
    }

    #[test]
    fn a_new_mount_must_not_hide_the_system_or_share_a_device() {
        let one = "primitive one FS device=/dev/sdb directory=/srv/one\n";
        let two = "primitive two FS device=/dev/sdb directory=/srv/two\n";
        assert!(refusals("", &one.replace("/srv/one", "/etc/"))[0].contains("would hide files"));
        let both = [one, two].concat();
        assert!(matches!(&refusals(one, &both)[..], [only] if only.starts_with("two: one mounts /dev/sdb already")));
        assert_eq!(refusals(one, &format!("{both}group pair one two")), [""; 0]);
        assert_eq!(refusals(&both, &both.replace("primitive two", "primitive renamed")), [""; 0]);
    }
}
