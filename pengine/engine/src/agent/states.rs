//! The node attributes in which well-known agents keep the state of a replication, and what their values mean.

use super::Reading;

/// Whether an agent keeps its state in a node attribute. `resource` is the id of its primitive.
pub(crate) fn is_state_attribute(agent: &str, resource: &str, name: &str) -> bool {
    let own = name.strip_prefix(resource).and_then(|rest| rest.strip_prefix(['-', '_']));
    match agent {
        "SAPHana" | "SAPHanaController" => {
            let is_state = ["_roles", "_clone_state", "_sync_state"].iter().any(|end| name.ends_with(end));
            name.starts_with("hana_") && is_state || name.starts_with("lpa_") && name.ends_with("_lpt")
        }
        "pgsql" => matches!(own, Some("status" | "data-status" | "xlog-loc")),
        "galera" => matches!(own, Some("last-committed" | "no-grastate" | "bootstrap" | "safe-to-bootstrap")),
        "mysql" | "mariadb" => name == "readable",
        "ag" => matches!(own, Some("sequence-number")),
        "db2" => name.starts_with("db2hadr_") || name.starts_with("db2hadr-"),
        "rabbitmq-cluster" => name.starts_with("rmq-node-attr-"),
        _ => false,
    }
}

/// Whether an agent writes a node attribute or a cluster property, with its state or with what it has found out.
#[cfg(feature = "check")]
pub(crate) fn is_kept_by_agent(agent: &str, resource: &str, name: &str) -> bool {
    is_state_attribute(agent, resource, name) || agent.starts_with("SAPHana") && name.starts_with("hana_")
}

/// Whether administrators set a node attribute for an agent, although it is named after the resource.
#[cfg(feature = "check")]
pub(crate) fn is_setting_of_agent(agent: &str, name: &str) -> bool {
    matches!(agent, "mysql" | "mariadb") && name.ends_with("_mysql_master_IP")
        || agent == "redis" && name.ends_with("-tunnel-port")
}

/// The state attributes of one node.
pub(crate) type State<'s> = &'s [(String, String)];

/// What the states of all nodes say. Each reading is a reason why the agent holds back an instance on purpose.
pub(crate) fn state_reading(agent: &str, states: &[State<'_>], has_primary: bool) -> Option<&'static Reading> {
    let values = |end: &'static str| {
        states.iter().flat_map(|state| *state).filter(move |(name, _)| name.ends_with(end)).map(|(_, value)| value)
    };
    let has = |end, wanted: &[&str]| values(end).any(|value| wanted.iter().any(|start| value.starts_with(start)));
    let in_mode = |mode| values("_roles").filter(|roles| roles.split(':').nth(1) == Some(mode)).count();
    match agent {
        "SAPHana" | "SAPHanaController" if in_mode("N") > 0 => Some(&HANA_STANDALONE),
        "SAPHana" | "SAPHanaController" if in_mode("P") > 1 || has("_clone_state", &["WAITING4REG", "WAITING4LPA"]) => {
            Some(&HANA_TWO_PRIMARIES)
        }
        "SAPHana" | "SAPHanaController" if has("_sync_state", &["SFAIL"]) => Some(&HANA_OUT_OF_SYNC),
        "SAPHana" | "SAPHanaController" if has("_clone_state", &["WAITING"]) => Some(&HANA_WAITING),
        "pgsql" if has("-data-status", &["DISCONNECT", "STREAMING|ASYNC", "STREAMING|POTENTIAL"]) && !has_primary => {
            Some(&PGSQL_OUTDATED)
        }
        "galera" if !has_primary && (1..states.len()).contains(&values("-last-committed").count()) => Some(&GALERA_WAITING),
        _ => None,
    }
}

const HANA_STANDALONE: Reading = Reading {
    meaning: "The second field of the roles attribute is N instead of P or S, so system replication is switched off there. The agent doesn't \
        start a standalone HANA",
    remedy: "run 'hdbnsutil -sr_enable' on the primary and 'hdbnsutil -sr_register' on the secondary, and then clean up the failures",
};
const HANA_TWO_PRIMARIES: Reading = Reading {
    meaning: "After a takeover, the former primary still takes itself for one. The agent holds it back on purpose, because only one side \
        has the current data",
    remedy: "register the former primary as the secondary with 'hdbnsutil -sr_register', and then clean up its failures. \
        AUTOMATED_REGISTER=true does that after DUPLICATE_PRIMARY_TIMEOUT",
};
const HANA_OUT_OF_SYNC: Reading = Reading {
    meaning: "SFAIL means that the secondary is not in sync. The agent doesn't let it take over, because that would lose data",
    remedy: "repair the replication; systemReplicationStatus.py on the primary shows its state. Don't set the attribute by hand",
};
const HANA_WAITING: Reading = Reading {
    meaning: "The agent waits on purpose for the primary, or for more nodes",
    remedy: "start the primary or the missing nodes",
};
const PGSQL_OUTDATED: Reading = Reading {
    meaning: "The agent promotes only an instance whose data-status is LATEST or STREAMING|SYNC. The others may lack committed transactions",
    remedy: "bring back the node that has the latest data. Only if that is lost for good, set the data-status of the best replica to \
        LATEST, and accept the loss of data",
};
const GALERA_WAITING: Reading = Reading {
    meaning: "The agent bootstraps Galera only after each node has reported its last committed transaction. It waits on purpose, because a \
        missing node may have the newest data",
    remedy: "bring back the nodes that have no last-committed attribute. If the start has failed on one, repair it there and clean up the failure",
};
