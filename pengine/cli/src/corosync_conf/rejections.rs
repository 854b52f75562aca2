//! What corosync's log shows of nodes whose settings differ.

use std::path::PathBuf;

/// What corosync logs for a packet that was made with another key, cipher or hash.
const REJECTIONS: [&str; 2] = ["Unable to decrypt/auth packet", "Digest does not match"];
/// What it logs when the members change.
const NEW_MEMBERSHIP: &str = "Members joined";

/// Says so if a corosync has rejected packets, and no node has joined it since.
pub(crate) fn rejected_packets(logs: &[(PathBuf, String)]) -> Option<String> {
    logs.iter().find_map(|(path, text)| {
        let mut since_last_join = text.lines().rev().take_while(|line| !line.contains(NEW_MEMBERSHIP));
        let words = since_last_join.find_map(|line| REJECTIONS.into_iter().find(|words| line.contains(words)))?;
        Some(format!(
            "corosync rejects the packets of another node ('{words}' in {}), so the nodes have different keys, or differ in \
             crypto_cipher or crypto_hash. Copy authkey and corosync.conf from one node to the others, and restart corosync there",
            path.display()
        ))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rejected_packets_count_until_a_node_joins() {
        let rejection = "n1 corosync[8]:   [KNET  ] rx: Unable to decrypt/auth packet\n";
        let found = |text: String| rejected_packets(&[(PathBuf::from("messages"), text)]);
        assert!(found(rejection.to_owned()).is_some_and(|text| text.contains("different keys")));
        assert_eq!(
            found(format!("{rejection}n1 corosync[8]:   [TOTEM ] A new membership (1.9) was formed. Members joined: 2\n")),
            None
        );
    }
}
