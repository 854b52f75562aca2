//! The files that agents need before they can start, and the directories that they provide.

use super::{AgentClass, AgentName};

/// The parameters that name a configuration file for most agents.
const CONFIGURATIONS: [&str; 7] = ["config", "configfile", "config_file", "conffile", "named_config", "xmfile", "ymlfile"];
/// The same for a program.
const PROGRAMS: [&str; 5] = ["binary", "binfile", "httpd", "pgctl", "named"];
/// The parameters with which well-known agents name a directory or device that they don't create.
const DATA: [(&str, &str); 7] = [
    ("Filesystem", "device"),
    ("exportfs", "directory"),
    ("mysql", "datadir"),
    ("mariadb", "datadir"),
    ("pgsql", "pgdata"),
    ("anything", "workdir"),
    ("tomcat", "catalina_home"),
];
/// The configuration files that well-known agents and units read if no parameter names one.
const USUAL_CONFIGURATIONS: [(&[&str], &str); 4] = [
    (&["nginx"], "/etc/nginx/nginx.conf"),
    (&["apache", "apache2"], "/etc/apache2/apache2.conf"),
    (&["apache", "httpd"], "/etc/httpd/conf/httpd.conf"),
    (&["haproxy"], "/etc/haproxy/haproxy.cfg"),
];

/// Where well-known agents look for their program if no parameter names it. `validate-all` would tell, but often may not be called.
const USUAL_PROGRAMS: [(&str, &[&str]); 2] = [
    ("nginx", &["/usr/sbin/nginx", "/usr/local/sbin/nginx"]),
    ("apache", &["/usr/sbin/apache2", "/usr/sbin/httpd", "/usr/sbin/httpd2", "/usr/sbin/apache", "/opt/IBMHTTPServer/bin/httpd"]),
];

/// What an agent finds at a path.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)]
pub enum PathKind {
    Program,
    Configuration,
    Data,
}

/// What a parameter names, if that has to exist before the start.
pub(crate) fn needed_path(agent: &AgentName, parameter: &str) -> Option<PathKind> {
    if agent.class != AgentClass::Ocf {
        None
    } else if PROGRAMS.contains(&parameter) {
        Some(PathKind::Program)
    } else if CONFIGURATIONS.contains(&parameter) {
        Some(PathKind::Configuration)
    } else {
        DATA.contains(&(&agent.type_name, parameter)).then_some(PathKind::Data)
    }
}

/// Where the configuration of a service is on the common distributions.
pub(crate) fn usual_configurations(agent: &AgentName) -> impl Iterator<Item = &'static str> {
    let name = agent.type_name.trim_end_matches(".service");
    USUAL_CONFIGURATIONS.into_iter().filter(move |(agents, _)| agents.contains(&name)).map(|(_, path)| path)
}

/// Where the program of a service is on the common distributions.
pub(crate) fn usual_programs(agent: &AgentName) -> &'static [&'static str] {
    let is_stock = agent.class == AgentClass::Ocf && agent.provider.as_deref() == Some("heartbeat");
    USUAL_PROGRAMS.iter().find(|(name, _)| is_stock && *name == agent.type_name).map_or(&[], |(_, places)| places)
}

/// The path below which files appear when a resource starts.
pub(crate) fn provided_path<'p>(agent: &AgentName, parameter: impl Fn(&str) -> Option<&'p str>) -> Option<String> {
    match (agent.class, agent.type_name.as_str()) {
        (AgentClass::Ocf, "Filesystem") => parameter("directory").map(str::to_owned),
        (AgentClass::Ocf, "symlink") => parameter("link").map(str::to_owned),
        (AgentClass::Systemd | AgentClass::Service, unit) => mount_point_of_unit(unit),
        _ => None,
    }
}

/// The directory of a mount unit, which its name spells out as systemd.unit(5) describes. None for another kind of unit.
#[must_use]
pub fn mount_point_of_unit(unit: &str) -> Option<String> {
    let name = unit.strip_suffix(".mount").or_else(|| unit.strip_suffix(".automount"))?.replace('-', "/");
    let mut parts = name.split("\\x");
    let mut path = format!("/{}", parts.next()?.trim_start_matches('/')).into_bytes();
    for part in parts {
        let (code, rest) = part.split_at_checked(2)?;
        path.push(u8::from_str_radix(code, 16).ok()?);
        path.extend(rest.as_bytes());
    }
    String::from_utf8(path).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_mount_unit_is_named_after_its_directory() {
        assert_eq!(mount_point_of_unit(r"srv-my\x2ddata.mount").as_deref(), Some("/srv/my-data"));
        assert_eq!(mount_point_of_unit("-.mount").as_deref(), Some("/"));
        assert_eq!(mount_point_of_unit("nginx.service"), None);
    }
}
