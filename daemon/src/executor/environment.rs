//! The environment that agents run in.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::path::Path;

use pengine_controller::core::AgentCall;
use pengine_host::agents::{Agent, Class, ocf_variables};

use super::agent_log::AgentLog;
use super::{ExecutorSettings, folders};

/// Variables and their values.
pub(super) type Environment = BTreeMap<String, OsString>;

/// The variable with an agent's timeout in milliseconds.
pub(super) const TIMEOUT: &str = "OCF_RESKEY_CRM_meta_timeout";

/// The variable with the name of an agent's resource.
pub(super) const INSTANCE: &str = "OCF_RESOURCE_INSTANCE";

/// The daemon's variables that agents don't get. A name that ends with `_` stands for all that begin with it.
const NOT_INHERITED: [&str; 20] = [
    // What systemd tells the daemon. A service would take it for its own.
    "NOTIFY_SOCKET",
    "WATCHDOG_PID",
    "WATCHDOG_USEC",
    "LISTEN_FDS",
    "LISTEN_FDNAMES",
    "LISTEN_PID",
    "INVOCATION_ID",
    "JOURNAL_STREAM",
    "SYSTEMD_EXEC_PID",
    "MEMORY_PRESSURE_",
    "RUNTIME_DIRECTORY",
    "STATE_DIRECTORY",
    // Agents read the messages of programs.
    "LC_",
    "LANGUAGE",
    // Only the configuration gives parameters.
    "OCF_RESKEY_",
    "OCF_RESOURCE_",
    "OCF_CHECK_LEVEL",
    // The tools of agents must work on the cluster.
    "CIB_file",
    "CIB_shadow",
    "CIB_user",
];

/// The variables that name the trusted authorities, which a proxy that inspects TLS needs.
const TRUSTED_CERTIFICATES: [&str; 4] = ["SSL_CERT_FILE", "SSL_CERT_DIR", "CURL_CA_BUNDLE", "REQUESTS_CA_BUNDLE"];

fn is_inherited(name: &str) -> bool {
    !NOT_INHERITED.iter().any(|&other| if other.ends_with('_') { name.starts_with(other) } else { name == other })
}

/// What an alert agent needs to reach its recipient. It runs as another user, so it gets no credentials of the other agents.
fn is_for_alerts(name: &str) -> bool {
    name.to_ascii_lowercase().ends_with("_proxy") || TRUSTED_CERTIFICATES.contains(&name)
}

fn own_variables(is_wanted: fn(&str) -> bool) -> Environment {
    let own = std::env::vars_os().filter_map(|(name, value)| Some((name.into_string().ok()?, value)));
    own.filter(|(name, _)| is_wanted(name)).collect()
}

fn set_home(environment: &mut Environment, home: &Path) {
    environment.remove("HOME");
    if !home.as_os_str().is_empty() {
        environment.insert("HOME".to_owned(), home.into());
    }
}

/// What all alert agents get.
pub(super) fn of_alerts(settings: &ExecutorSettings, home: &Path) -> Environment {
    let mut environment = own_variables(is_for_alerts);
    environment.extend([
        ("PATH".to_owned(), settings.path()),
        ("LANG".to_owned(), "C".into()),
        (pengine_control::SOCKET_VARIABLE.to_owned(), settings.socket.clone().into()),
    ]);
    set_home(&mut environment, home);
    environment.extend(settings.tools.clone().map(|tools| ("HA_SBIN_DIR".to_owned(), tools.into())));
    environment
}

/// The environment for one run of any agent. It has the daemon's own variables, such as proxies (EXEC-21).
pub(super) fn basic(settings: &ExecutorSettings) -> Environment {
    let mut environment = own_variables(is_inherited);
    for name in ["HA_DEBUG", "HA_debug"] {
        let value = environment.entry(name.to_owned()).or_insert_with(|| "0".into());
        if settings.debug {
            *value = "1".into();
        }
    }
    environment.extend([
        ("PATH".to_owned(), settings.path()),
        ("LANG".to_owned(), "C".into()),
        ("LC_ALL".to_owned(), "C".into()),
        (pengine_control::SOCKET_VARIABLE.to_owned(), settings.socket.clone().into()),
        (folders::MARKS.to_owned(), folders::marks(settings).into()),
        // This must be empty, not missing. Without it some agents use the system's log.
        ("HA_LOGFACILITY".to_owned(), OsString::new()),
    ]);
    set_home(&mut environment, &settings.home);
    if let Some(tools) = &settings.tools {
        // Debian's agents call tools as $HA_SBIN_DIR/crm_attribute.
        environment.insert("HA_SBIN_DIR".to_owned(), tools.into());
    }
    environment.extend(settings.cib_file.get().map(|file| ("CIB_file".to_owned(), file.into())));
    if settings.private {
        environment.insert("HA_VARRUN".to_owned(), settings.state.join("run").into());
        environment.insert("HA_VARLOCK".to_owned(), settings.state.join("lock").into());
        environment.insert("HA_VARLIB".to_owned(), settings.state.join("lib").into());
    }
    environment
}

/// The environment of an OCF agent for a call.
pub(super) fn of_call(settings: &ExecutorSettings, call: &AgentCall, root: &Path) -> Environment {
    let mut environment = basic(settings);
    let mut set = |name: &str, value: OsString| environment.insert(name.to_owned(), value);
    set("OCF_ROOT", root.into());
    set("OCF_RESKEY_CRM_meta_interval", call.interval_ms.to_string().into());
    set(TIMEOUT, call.timeout_ms.to_string().into());
    let agent = Agent::new(Class::Ocf, call.agent.provider.as_deref(), &call.agent.name);
    environment
        .extend(ocf_variables(agent, &call.resource, &call.parameters).into_iter().map(|(name, value)| (name, value.into())));
    environment
}

/// Makes an agent log to a file, without the time.
pub(super) fn log_to(environment: &mut Environment, log: &AgentLog<'_>) {
    // Both must name the same file. Otherwise some entries are written twice.
    for name in ["HA_LOGFILE", "HA_DEBUGLOG"] {
        environment.insert(name.to_owned(), log.path().into());
    }
    environment.insert("HA_DATEFMT".to_owned(), " ".into());
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use pengine_controller::core::{Agent, AgentClass, CallId};

    use super::*;

    /// EXEC-20: a daemon that runs as root leaves marks in the agents' usual folder.
    #[test]
    fn only_a_private_daemon_has_marks_of_its_own() {
        // A folder in the environment of the test wins.
        let given = std::env::var(folders::MARKS).ok().filter(|folder| folder.starts_with('/'));
        for (private, marks) in [(false, "/run/resource-agents"), (true, "/state/rsctmp")] {
            let marks = given.as_deref().unwrap_or(marks);
            let environment = basic(&ExecutorSettings { private, ..ExecutorSettings::new("/state".into(), "/socket".into()) });
            assert_eq!(environment["HA_RSCTMP"], marks);
        }
    }

    /// EXEC-17: an OCF agent gets its parameters, its meta-attributes and its own names in variables.
    #[test]
    fn an_ocf_agent_gets_its_parameters_and_what_it_is() {
        let mut settings = ExecutorSettings::new("/state".into(), "/socket".into());
        settings.tools = Some("/tools".into());
        let parameters =
            [("ip", "192.0.2.1"), ("CRM_meta_on-fail", "fence"), ("OCF_CHECK_LEVEL", "10"), ("a-b", "c"), ("a_b", "d")];
        let call = AgentCall {
            id: CallId(1),
            resource: "vip:0".to_owned(),
            agent: Agent { class: AgentClass::Ocf, provider: Some("heartbeat".to_owned()), name: "IPaddr2".to_owned() },
            action: "monitor".to_owned(),
            interval_ms: 10_000,
            timeout_ms: 20_000,
            parameters: parameters.map(|(name, value)| (name.to_owned(), value.to_owned())).into(),
        };
        let environment = of_call(&settings, &call, Path::new("/usr/lib/ocf"));
        for (name, value) in [
            ("OCF_ROOT", "/usr/lib/ocf"),
            ("OCF_RESOURCE_INSTANCE", "vip:0"),
            ("OCF_RESOURCE_TYPE", "IPaddr2"),
            ("OCF_RESOURCE_PROVIDER", "heartbeat"),
            ("OCF_RESKEY_ip", "192.0.2.1"),
            ("OCF_RESKEY_CRM_meta_on_fail", "fence"),
            ("OCF_RESKEY_CRM_meta_interval", "10000"),
            ("OCF_RESKEY_CRM_meta_timeout", "20000"),
            ("OCF_RESKEY_a-b", "c"),
            ("OCF_RESKEY_a_b", "d"),
            ("OCF_CHECK_LEVEL", "10"),
            ("HA_SBIN_DIR", "/tools"),
            ("PENGINE_SOCKET", "/socket"),
            ("OCF_EXIT_REASON_PREFIX", "ocf-exit-reason:"),
        ] {
            assert_eq!(environment.get(name).and_then(|value| value.to_str()), Some(value), "{name}");
        }
    }
}
