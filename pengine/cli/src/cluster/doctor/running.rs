//! Compares what a node really sees and runs with to its files, and to this machine.

use std::path::Path;

use super::super::files::Folder;
use super::super::machine::Member;
use super::super::setup::Setup;
use super::super::{DIRECTORY, addresses, is_in_use};
use crate::CommandError;
use crate::corosync_conf::{Section, node};

/// Compares a machine to the entry that its corosync.conf has for it.
pub(super) fn address_problems(member: Member<'_>, setup: &Setup) -> Result<Vec<String>, CommandError> {
    let folder = Folder { address: member.machine.address, directory: Path::new(DIRECTORY) };
    let text = folder.current_configuration()?.filter(|text| is_in_use(text));
    let Some(configuration) = text.and_then(|text| Section::parse(&text).ok()) else { return Ok(Vec::new()) };
    let nodes = configuration.nodes();
    let by_id = nodes.iter().find(|node| configuration.id_of(&node.name) == Some(setup.text("node-id")));
    match by_id.or_else(|| node::of_host(&nodes, member.name)) {
        Some(node) => {
            let found = addresses::problems(member.machine, "this node", node, &nodes)?;
            Ok(found.into_iter().map(|problem| format!("corosync can't work as configured: {problem}")).collect())
        }
        None => Ok(Vec::new()),
    }
}

pub(super) fn problems(setup: &Setup, own: &Setup) -> Vec<String> {
    let mut problems = setup.link_problems();
    let [members, own_members] = [setup, own].map(|setup| setup.text("members"));
    if members != own_members && !members.is_empty() && !own_members.is_empty() {
        problems.push(format!(
            "the cluster is split: corosync sees the node ids {members} there, and {own_members} on this machine. Check the network. If \
             the key has changed, run 'pengine cluster propagate --reload' on a node that has not restarted since"
        ));
    }
    let running = Vec::from_iter(setup.text("corosync-running").split_whitespace());
    let unheeded = Vec::from_iter(setup.text("corosync-written").split_whitespace().filter(|written| !running.contains(written)));
    if !running.is_empty() && !unheeded.is_empty() {
        problems.push(format!(
            "corosync runs without these settings of its file, so the next reboot may isolate a node: {}. Run 'pengine cluster propagate \
             --reload'. If corosync refuses them, run 'pengine cluster stop' and 'start'",
            unheeded.join(", ")
        ));
    }
    if setup.runs_old_daemon() {
        problems
            .push("pengined was upgraded, but the old version still runs. Run 'pengine cluster restart-daemon' there".to_owned());
    }
    problems
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_real_differences_are_named() {
        let own = "members=1 2\ncorosync-written=token:3000\ncorosync-running=crypto_hash:none token:3000\n";
        let found = |other: &str| problems(&Setup::parse(&format!("{own}{other}")), &Setup::parse(own)).concat();
        assert_eq!(found("") + &found("members=\ncorosync-running="), "");
        assert!(found("members=3").contains("split"));
        assert!(found("links-down=1,192.0.2.2,192.0.2.1").contains("link 1 between 192.0.2.1 and 192.0.2.2 is down"));
        assert!(found("corosync-written=token:5000").contains("token:5000"));
        assert!(found("pengined-program=/usr/sbin/pengined (deleted)").contains("restart-daemon"));
    }
}
