//! The health checks that a recurring monitor may carry (EXEC-40).

use std::num::NonZeroU16;

/// A way to ask a service whether it works.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum HealthCheck {
    /// `check-port`: it accepts a TCP connection.
    Port,
    /// `check-url`: it answers an HTTP request without an error.
    Url,
    /// `check-command`: a shell command succeeds.
    Command,
}

impl HealthCheck {
    /// All kinds, the cheapest first.
    pub const ALL: [Self; 3] = [Self::Port, Self::Url, Self::Command];

    /// The parameter with the longest configured timeout of the monitors whose checks a call has to pass, in milliseconds.
    pub const TIMEOUT: &str = "CRM_meta_health_check_timeout";

    /// The parameter with the names of the call's checks that may never have passed, separated by blanks.
    pub const UNPROVEN: &str = "CRM_meta_health_check_unproven";

    /// The name of its setting on a monitor.
    #[must_use]
    pub fn setting(self) -> &'static str {
        match self {
            Self::Port => "check-port",
            Self::Url => "check-url",
            Self::Command => "check-command",
        }
    }

    /// The kind that has this setting.
    #[must_use]
    pub fn of_setting(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|kind| kind.setting() == name)
    }

    /// The parameter of a call that tells a node to make this check. The names of further checks of this kind begin with it.
    #[must_use]
    pub fn parameter(self) -> &'static str {
        match self {
            Self::Port => "CRM_meta_health_check_port",
            Self::Url => "CRM_meta_health_check_url",
            Self::Command => "CRM_meta_health_check_command",
        }
    }

    /// The host and the port in a value of `check-port`. Without a host, it is this machine.
    #[must_use]
    pub fn host_and_port(value: &str) -> Option<(&str, u16)> {
        let (host, port) = value.rsplit_once(':').unwrap_or(("localhost", value));
        let bracketed = host.strip_prefix('[').and_then(|host| host.strip_suffix(']'));
        let is_name = !host.is_empty() && host.chars().all(|letter| letter.is_ascii_alphanumeric() || "-._".contains(letter));
        bracketed.or(is_name.then_some(host)).zip(port.parse().ok().map(NonZeroU16::get))
    }

    /// What a value has to look like, if this one doesn't.
    #[must_use]
    pub fn mistake_in(self, value: &str) -> Option<&'static str> {
        let (is_valid, form) = match self {
            Self::Port => (Self::host_and_port(value).is_some(), "a port with or without a host, such as 6379 or 192.0.2.9:6379"),
            Self::Url => (is_url(value), "a URL that begins with http:// or https://, without spaces or an invalid port"),
            Self::Command => (!value.trim().is_empty(), "a shell command"),
        };
        (!is_valid).then_some(form)
    }
}

fn is_url(value: &str) -> bool {
    let Some(rest) = value.strip_prefix("http://").or_else(|| value.strip_prefix("https://")) else { return false };
    let authority = rest.split(['/', '?', '#']).next().unwrap_or_default();
    let address = authority.rsplit_once('@').map_or(authority, |(_, address)| address);
    let has_port = address.contains(':') && !address.ends_with(']');
    let has_address = if has_port { HealthCheck::host_and_port(address).is_some() } else { !address.is_empty() };
    has_address && rest.chars().all(|letter| letter.is_ascii_graphic())
}

#[cfg(test)]
mod tests {
    use super::HealthCheck;

    #[test]
    fn a_port_may_have_a_host() {
        let read = ["80", "db.example.com:5432", "[::1]:80", "::1", "0", "http"].map(HealthCheck::host_and_port);
        assert_eq!(read, [Some(("localhost", 80)), Some(("db.example.com", 5432)), Some(("::1", 80)), None, None, None]);
    }

    #[test]
    fn a_url_needs_a_host_and_a_possible_port() {
        for url in ["http://oak", "https://ann:a:b@oak/c:d?e=f@g", "http://[::1]/", "http://[::1]:80?a"] {
            assert_eq!(HealthCheck::Url.mistake_in(url), None, "{url}");
        }
        for url in ["oak", "http://:80/", "http://ann@/", "http://oak:80800/", "http://ann:a/b@oak/", "http://oak/a b"] {
            assert!(HealthCheck::Url.mistake_in(url).is_some(), "{url}");
        }
    }
}
