//! The kinds of resources of rgmanager, and the agents that do the same (OLD-31).

/// A kind of resource.
pub(super) struct Kind {
    pub(super) name: &'static str,
    /// The agent. An empty one means that the kind needs more than other names.
    pub(super) agent: &'static str,
    /// The old and new names of the parameters.
    pub(super) parameters: &'static [(&'static str, &'static str)],
    /// Parameters that the agent needs, but the old configuration doesn't have.
    pub(super) missing: &'static [&'static str],
}

const MOUNT: &[(&str, &str)] = &[
    ("device", "device"),
    ("mountpoint", "directory"),
    ("fstype", "fstype"),
    ("options", "options"),
    ("force_unmount", "force_unmount"),
];

const fn kind(name: &'static str, agent: &'static str, parameters: &'static [(&'static str, &'static str)]) -> Kind {
    Kind { name, agent, parameters, missing: &[] }
}

/// All kinds. At the same depth, resources start in the order of this table up to `smb`; the others keep the order of the file.
pub(super) const KINDS: &[Kind] = &[
    kind("lvm", "LVM-activate", &[("vg_name", "vgname"), ("lv_name", "lvname")]),
    kind("fs", "Filesystem", MOUNT),
    kind("clusterfs", "Filesystem", MOUNT),
    kind("netfs", "Filesystem", MOUNT),
    kind("nfsexport", "", &[]),
    kind("nfsclient", "exportfs", &[("target", "clientspec"), ("options", "options"), ("path", "directory")]),
    kind("ip", "IPaddr2", &[("address", "ip"), ("prefer_interface", "nic")]),
    kind("smb", "systemd:smb", &[]),
    kind("script", "", &[]),
    kind("apache", "apache", &[("config_file", "configfile"), ("httpd_options", "options")]),
    kind("mysql", "mysql", &[("config_file", "config"), ("mysql_options", "additional_parameters")]),
    kind("postgres-8", "pgsql", &[("config_file", "config"), ("postmaster_user", "pgdba"), ("postmaster_options", "start_opt")]),
    kind("named", "named", &[("named_config", "named_config"), ("named_options", "named_options")]),
    Kind {
        name: "tomcat-6",
        agent: "tomcat",
        parameters: &[
            ("catalina_home", "catalina_home"),
            ("catalina_base", "catalina_base"),
            ("tomcat_user", "tomcat_user"),
            ("catalina_options", "catalina_opts"),
        ],
        missing: &["java_home"],
    },
    kind("samba", "systemd:smb", &[]),
    kind("nfsserver", "nfsserver", &[]),
    kind("openldap", "slapd", &[("config_file", "config"), ("slapd_options", "parameters"), ("url_list", "services")]),
    kind("oracledb", "oracle", &[("name", "sid"), ("home", "home"), ("user", "user")]),
    kind("vm", "VirtualDomain", &[("xmlfile", "config"), ("hypervisor_uri", "hypervisor"), ("snapshot", "snapshot")]),
];

/// Returns the place of a kind in the order of starts.
pub(super) fn start_order(name: &str) -> usize {
    let last = KINDS.iter().position(|kind| kind.name == "script").unwrap_or(KINDS.len());
    KINDS.iter().position(|kind| kind.name == name).unwrap_or(last).min(last)
}
