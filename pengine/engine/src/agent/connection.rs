//! The agent that stands for the connection to a remote node.

/// Whether an agent is `ocf:pacemaker:remote`.
#[must_use]
pub fn is_connection_agent(class: &str, provider: Option<&str>, kind: &str) -> bool {
    kind.eq_ignore_ascii_case("remote")
        && class.eq_ignore_ascii_case("ocf")
        && provider.is_some_and(|provider| provider.eq_ignore_ascii_case("pacemaker"))
}
