//! The fence plugins of heartbeat, and the fence agents that do the same.

use pengine::crm_language::draft::Pairs;

/// A plugin with its parameters in the order of `stonith_host` lines, each with the agent's name for it.
#[derive(Debug, Clone, Copy)]
pub(crate) struct FencePlugin {
    name: &'static str,
    pub(crate) agent: &'static str,
    pub(super) parameters: &'static [(&'static str, &'static str)],
}

const PLUGINS: &[FencePlugin] = &[
    FencePlugin {
        name: "external/ipmi",
        agent: "fence_ipmilan",
        parameters: &[
            ("hostname", "pcmk_host_list"),
            ("ipaddr", "ip"),
            ("userid", "username"),
            ("passwd", "password"),
            ("interface", "lanplus"),
        ],
    },
    FencePlugin {
        name: "external/drac5",
        agent: "fence_drac5",
        parameters: &[("hostname", "pcmk_host_list"), ("ipaddr", "ip"), ("userid", "username"), ("passwd", "password")],
    },
    FencePlugin {
        name: "external/riloe",
        agent: "fence_ilo",
        parameters: &[
            ("hostlist", "pcmk_host_list"),
            ("ilo_hostname", "ip"),
            ("ilo_user", "username"),
            ("ilo_password", "password"),
        ],
    },
    FencePlugin {
        name: "apcmaster",
        agent: "fence_apc",
        parameters: &[("ipaddr", "ip"), ("login", "username"), ("password", "password")],
    },
    FencePlugin {
        name: "apcmastersnmp",
        agent: "fence_apc_snmp",
        parameters: &[("ipaddr", "ip"), ("port", "ipport"), ("community", "community")],
    },
    FencePlugin { name: "wti_nps", agent: "fence_wti", parameters: &[("ipaddr", "ip"), ("password", "password")] },
];

impl FencePlugin {
    pub(crate) fn find(name: &str) -> Option<Self> {
        PLUGINS.iter().find(|plugin| plugin.name == name).copied()
    }

    /// Whether a plugin only pretends to fence, or asks a person to do it.
    pub(crate) fn is_for_tests(name: &str) -> bool {
        matches!(name.trim_start_matches("external/"), "ssh" | "null" | "meatware")
    }

    /// Whether the device finds a node's outlet by the node's name.
    pub(crate) fn needs_outlets(self) -> bool {
        !self.parameters.iter().any(|(_, name)| *name == "pcmk_host_list")
    }
}

/// Renames the parameters of a plugin to those of its agent. Returns also the names that the agent doesn't have.
pub(crate) fn convert_parameters(plugin: FencePlugin, old: &[(String, String)]) -> (Pairs, Vec<String>) {
    let mut new = Pairs::new();
    let mut unknown = Vec::new();
    for (name, value) in old {
        match plugin.parameters.iter().find(|(old, _)| old == name) {
            // Of the interfaces `lan` and `lanplus`, the agent has a switch for the second one.
            Some((_, "lanplus")) if value != "lanplus" => {}
            Some((_, "lanplus")) => new.push(("lanplus".to_owned(), "1".to_owned())),
            Some((_, new_name)) => new.push(((*new_name).to_owned(), value.clone())),
            None => unknown.push(name.clone()),
        }
    }
    (new, unknown)
}
