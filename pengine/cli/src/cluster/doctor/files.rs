//! Finds the units, agents and configuration files that differ between the nodes, and disks that are nearly full.

use std::collections::BTreeMap;

use pengine::agent::{AgentClass, AgentName};
use pengine::readiness::checks_for;
use pengine::report::lists::joined;
use pengine::{Cib, Settings};
use pengine_host::agents::{AgentFolders, unit_name};

use super::super::super::CommandError;
use super::super::corosync_check::quote;
use super::super::machine::Member;

/// From this share of its blocks or inodes on, a file system is nearly full, in percent.
const NEARLY_FULL: u32 = 95;
/// Lists the local file systems that can fill up.
const DISKS: &str =
    "timeout 20 df --local --output=pcent,ipcent,target -x squashfs -x iso9660 -x erofs -x udf -x efivarfs -x devtmpfs";

/// For each file, the nodes that have it, by the checksum of its content there.
#[derive(Debug, Default)]
pub(super) struct Versions<'n>(BTreeMap<String, BTreeMap<String, Vec<&'n str>>>);

impl<'n> Versions<'n> {
    /// Adds the files of the resources that may run on a node. One that is missing there is left out: that is a problem of its own.
    pub(super) fn add(&mut self, member: Member<'n>, cib: &Cib, settings: &Settings) -> Result<(), CommandError> {
        let mut readers = BTreeMap::new();
        for check in checks_for(cib, settings, member.name) {
            readers.extend(agent_reader(&check.agent));
            readers
                .extend(check.configuration_files().into_iter().map(|path| (path.to_owned(), file_reader(&[path.to_owned()]))));
        }
        let lines =
            readers.values().map(|reader| format!("if text=$({reader}); then printf %s \"$text\" | sha256sum; else echo; fi\n"));
        let sums = member.machine.run("sh -s", format!("exec 2>/dev/null\n{}", lines.collect::<String>()).as_bytes())?;
        for (file, sum) in readers.into_keys().zip(String::from_utf8_lossy(&sums).lines()).filter(|(_, sum)| !sum.is_empty()) {
            self.0.entry(file).or_default().entry(sum.to_owned()).or_default().push(member.name);
        }
        Ok(())
    }

    /// Each problem, with the nodes that have it.
    pub(super) fn differences(self) -> impl Iterator<Item = (String, Vec<&'n str>)> {
        self.0.into_iter().filter(|(_, versions)| versions.len() > 1).map(|(file, versions)| {
            let mut groups = Vec::from_iter(versions.into_values());
            groups.sort_by_key(|nodes| (std::cmp::Reverse(nodes.len()), nodes[0]));
            let usual = joined(&groups.remove(0));
            let problem = format!(
                "{file} differs from the one on {usual}, so the resource may behave differently after a failover. Copy the right \
                 version to all nodes"
            );
            (problem, groups.concat())
        })
    }
}

/// How to name an agent or a unit, and the shell command that prints it.
fn agent_reader(agent: &AgentName) -> Option<(String, String)> {
    let folders = AgentFolders::usual();
    let paths = match agent.class {
        AgentClass::Systemd => {
            let name = unit_name(&agent.type_name);
            // What is in /run is made by programs, such as our own drop-in on the node that runs the unit.
            let without_runtime = "awk '/^# \\//{own = /^# \\/run\\//; next} !own && NF'";
            let reader =
                format!("unit=$(systemctl cat -- {} </dev/null) && printf '%s\\n' \"$unit\" | {without_runtime}", quote(&name));
            return Some((format!("the unit {name}"), reader));
        }
        AgentClass::Ocf => {
            let provider = agent.provider.as_deref()?;
            Vec::from_iter(folders.ocf_roots.iter().map(|root| root.join("resource.d").join(provider)))
        }
        AgentClass::Lsb | AgentClass::Service => folders.init_scripts,
        AgentClass::Heartbeat => folders.heartbeat,
        AgentClass::Stonith => folders.programs,
    };
    let paths = Vec::from_iter(paths.iter().map(|folder| folder.join(&agent.type_name).display().to_string()));
    Some((format!("the agent {agent}"), file_reader(&paths)))
}

/// The command that sums up the first of some files that exists. A shell would drop the null bytes of the file itself.
fn file_reader(paths: &[String]) -> String {
    let readers = paths.iter().map(|path| format!("{{ test -f {0} && timeout 20 sha256sum <{0}; }}", quote(path)));
    Vec::from_iter(readers.chain(["false".to_owned()])).join(" || ")
}

/// The file systems of a node that are nearly full.
pub(super) fn full_disks(member: Member<'_>) -> Result<Vec<String>, CommandError> {
    // `df` fails if it can't examine one of them, and still lists the others.
    Ok(full_disks_in(&String::from_utf8_lossy(&member.machine.run(&format!("{DISKS} || true"), b"")?)))
}

fn full_disks_in(table: &str) -> Vec<String> {
    let mut problems = Vec::new();
    for line in table.lines() {
        let Some((shares, path)) = line.find('/').map(|at| line.split_at(at)) else { continue };
        for (share, what) in shares.split_whitespace().zip(["space", "inodes"]) {
            if let Some(percent) = share.trim_end_matches('%').parse::<u32>().ok().filter(|&percent| percent >= NEARLY_FULL) {
                problems.push(format!(
                    "the file system {path} has used {percent} % of its {what}. Free some before a service fails to write"
                ));
            }
        }
    }
    problems
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_disk_is_full_by_its_blocks_or_its_inodes() {
        let problems = full_disks_in("Use% IUse% Mounted on\n 94%    3% /\n 97%     - /srv/my data\n  1%  100% /var\n");
        assert_eq!(problems.len(), 2);
        assert!(problems[0].contains("/srv/my data has used 97 % of its space") && problems[1].contains("100 % of its inodes"));
    }

    #[test]
    fn the_nodes_that_differ_from_most_are_named() {
        let versions = [("a".to_owned(), vec!["n2"]), ("b".to_owned(), vec!["n1", "n3"])];
        let found = Vec::from_iter(Versions([("/etc/x".to_owned(), versions.into())].into()).differences());
        assert!(found[0].0.starts_with("/etc/x differs from the one on n1 and n3,") && found[0].1 == ["n2"], "{found:?}");
    }
}
