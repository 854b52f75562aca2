//! Checks that a cold start waits for the node with the newest data.

use pengine::Cib;
use pengine::agent::needs_all_nodes_at_start;
use pengine::cib::ElementRef;

use super::super::setup::Setup;

/// The file decides, because corosync reads it anew at a cold start.
pub(super) fn problem(setup: &Setup, cib: &Cib) -> Option<String> {
    let waits = setup.number("wait-for-all-file").or(setup.number("two-node-file")).is_some_and(|flag| flag != 0);
    if waits || !setup.is_active("corosync") || setup.has_option("--standalone") {
        return None;
    }
    let mut resources = cib.section("resources").into_iter().flat_map(ElementRef::descendants);
    let resource = resources.find(|resource| resource.attr("type").is_some_and(needs_all_nodes_at_start))?.id()?;
    Some(format!(
        "after a power cut, the cluster starts without a node that boots late, so an outdated replica of {resource} can be promoted. \
         Add 'wait_for_all: 1' to the quorum section of corosync.conf, and run 'pengine cluster propagate'. Also see \"Prepare for a \
         power cut\" in the manual's PostgreSQL guide"
    ))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn only_an_election_without_all_nodes_is_named() {
        let is_named = |agent: &str, settings: &str| {
            let (cib, _) = pengine::crm_language::parse(&format!("primitive db ocf:heartbeat:{agent}")).unwrap();
            problem(&Setup::parse(&format!("corosync-active=active\n{settings}")), &Cib::parse(cib.to_xml()).unwrap()).is_some()
        };
        assert!(is_named("pgsqlms", "") && is_named("pgsqlms", "two-node-file=1\nwait-for-all-file=0"));
        assert!(!is_named("pgsqlms", "wait-for-all-file=1") && !is_named("pgsqlms", "two-node-file=1\nwait-for-all-file="));
        assert!(!is_named("nginx", ""));
    }
}
