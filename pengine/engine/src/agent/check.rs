//! Checks the parameters of a resource.

use std::collections::{HashMap, HashSet};

use super::{AgentMetadata, AgentName, SecretNames, ValueType};
use crate::base::spelling::{nearest, suggestion};

/// Something wrong with the parameters of a resource.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum AgentFinding {
    /// The agent needs a parameter that isn't set.
    Missing {
        /// The parameter.
        parameter: String,
    },
    /// The agent has no such parameter.
    Unknown {
        /// The name that it doesn't know.
        parameter: String,
        /// The parameter that was probably meant.
        meant: Option<String>,
    },
    /// The agent doesn't accept the value.
    WrongValue {
        /// The parameter.
        parameter: String,
        /// Its value.
        value: String,
        /// What the agent accepts.
        expected: ValueType,
    },
    /// The parameter should no longer be used.
    Deprecated {
        /// The parameter.
        parameter: String,
        /// The parameter to use in its place.
        successor: Option<String>,
    },
}

/// Parameters of each fence device, which the cluster itself reads.
const FENCING_PARAMETERS: [&str; 10] = [
    "pcmk_host_list",
    "pcmk_host_map",
    "pcmk_host_check",
    "pcmk_host_argument",
    "pcmk_delay_base",
    "pcmk_delay_max",
    "pcmk_action_limit",
    "stonith-timeout",
    "priority",
    "provides",
];

/// Whether the cluster reads a parameter for an action of a fence device, such as `pcmk_off_timeout`.
fn is_action_parameter(name: &str) -> bool {
    let parts = name.strip_prefix("pcmk_").and_then(|rest| rest.split_once('_'));
    let is_action = |action: &str| matches!(action, "on" | "off" | "reboot" | "list" | "monitor" | "status");
    parts.is_some_and(|(action, what)| is_action(action) && matches!(what, "action" | "timeout" | "retries"))
}

/// Whether each agent accepts a parameter, because the cluster or the agents' common functions use it.
fn is_special(metadata: &AgentMetadata, name: &str) -> bool {
    let is_common = matches!(name, "trace_ra" | "trace_file" | "OCF_CHECK_LEVEL" | "crm_feature_set");
    let is_of_fencing = || FENCING_PARAMETERS.contains(&name) || is_action_parameter(name);
    is_common || name.starts_with("CRM_meta_") || metadata.is_fence_agent() && is_of_fencing()
}

/// Compares the parameters of a resource with the meta-data of its agent. The findings have the order of the parameters; missing
/// ones come last.
pub fn check<'p>(metadata: &AgentMetadata, parameters: impl IntoIterator<Item = (&'p str, &'p str)>) -> Vec<AgentFinding> {
    let known: HashMap<&str, _> = metadata.parameters.iter().map(|known| (known.name.as_str(), known)).collect();
    let mut set = HashSet::new();
    let mut findings = Vec::new();
    for (name, value) in parameters {
        let parameter = || name.to_owned();
        let Some(known) = known.get(name) else {
            if !is_special(metadata, name) {
                let current = metadata.parameters.iter().filter(|known| !known.deprecated).map(|known| known.name.as_str());
                let of_fencing = FENCING_PARAMETERS.into_iter().filter(|_| metadata.is_fence_agent());
                let meant = nearest(name, current.chain(of_fencing)).map(str::to_owned);
                findings.push(AgentFinding::Unknown { parameter: parameter(), meant });
            }
            continue;
        };
        // Agents treat an empty value as none.
        if !value.is_empty() {
            set.insert(name);
            set.extend(known.successor.as_deref());
        }
        if known.deprecated {
            findings.push(AgentFinding::Deprecated { parameter: parameter(), successor: known.successor.clone() });
        }
        // Some agents declare a boolean, and describe further values, as Filesystem does for force_unmount="safe".
        let is_described = known.value == ValueType::Boolean && known.description.contains(&format!("\"{value}\""));
        // The value of a secret is in a file, or masked.
        if !["", super::STORED_SECRET, super::HIDDEN_VALUE].contains(&value) && !known.value.accepts(value) && !is_described {
            let value = SecretNames::default().with_agent(Some(metadata)).shown(name, value);
            let (value, expected) = (value.into_owned(), known.value.clone());
            findings.push(AgentFinding::WrongValue { parameter: parameter(), value, expected });
        }
    }
    let needed = metadata.parameters.iter().filter(|known| metadata.is_needed(known) && !set.contains(known.name.as_str()));
    findings.extend(needed.map(|known| AgentFinding::Missing { parameter: known.name.clone() }));
    findings
}

impl AgentFinding {
    /// Says what is wrong, in one line.
    #[must_use]
    pub fn message(&self, agent: &AgentName) -> String {
        match self {
            Self::Missing { parameter } => format!("{agent} needs the parameter '{parameter}'"),
            Self::Unknown { parameter, meant } => {
                format!("{agent} has no parameter '{parameter}'{}", suggestion(meant.as_deref()))
            }
            Self::WrongValue { parameter, value, expected } => {
                format!("the parameter '{parameter}' of {agent} has to be {expected}, not '{value}'")
            }
            Self::Deprecated { parameter, successor: Some(successor) } => {
                format!("the parameter '{parameter}' of {agent} is deprecated; use '{successor}' instead")
            }
            Self::Deprecated { parameter, successor: None } => {
                format!("the parameter '{parameter}' of {agent} is deprecated, and may be removed")
            }
        }
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    const LAMP: &str = r#"<resource-agent><parameters>
        <parameter name="address" required="1"/>
        <parameter name="bulb" required="1"><content type="string" default="E27"/></parameter>
        <parameter name="watts"><content type="integer"/></parameter>
        <parameter name="dim"><content type="boolean"/></parameter>
        <parameter name="fade"><content type="second"/></parameter>
        <parameter name="colour"><content type="select"><option value="red"/><option value="green"/></content></parameter>
        <parameter name="host" required="1" deprecated="1"/>
        <parameter name="old" deprecated="1"/>
        <parameter name="site" obsoletes="host" required="0"/>
        </parameters><actions/></resource-agent>"#;

    fn messages(text: &str, parameters: &[(&str, &str)]) -> Vec<String> {
        let found = check(&AgentMetadata::parse(text).unwrap(), parameters.iter().copied());
        found.iter().map(|finding| finding.message(&AgentName::ocf("home", "lamp"))).collect()
    }

    #[test]
    fn a_boolean_may_have_a_value_that_its_description_names() {
        let described =
            LAMP.replace(r#"<content type="boolean"/>"#, r#"<longdesc>"night": after dusk</longdesc><content type="boolean"/>"#);
        let wrong = |value| messages(&described, &[("address", "a"), ("dim", value)]).len();
        assert_eq!([wrong("night"), wrong("dusk")], [0, 1]);
    }

    #[test]
    fn correct_parameters_have_no_findings() {
        let parameters = [
            ("address", "a"),
            ("watts", "40"),
            ("dim", "Yes"),
            ("fade", "5s"),
            ("colour", "red"),
            ("trace_ra", "1"),
            ("CRM_meta_timeout", "20000"),
        ];
        assert_eq!(messages(LAMP, &parameters), [""; 0]);
        assert_eq!(messages(LAMP, &[("address", "lrm://"), ("watts", "lrm://")]), [""; 0], "secrets");
    }

    #[test]
    fn a_needed_parameter_without_default_must_be_set() {
        assert_eq!(messages(LAMP, &[]), ["ocf:home:lamp needs the parameter 'address'"]);
        assert_eq!(messages(LAMP, &[("address", "")]), ["ocf:home:lamp needs the parameter 'address'"]);
    }

    #[test]
    fn a_misspelt_parameter_is_suggested() {
        let found = messages(LAMP, &[("address", "a"), ("adress", "a"), ("wheels", "4")]);
        let expected =
            ["ocf:home:lamp has no parameter 'adress'; did you mean 'address'?", "ocf:home:lamp has no parameter 'wheels'"];
        assert_eq!(found, expected);
    }

    #[test]
    fn values_have_to_fit_their_type() {
        let found = messages(LAMP, &[("address", "a"), ("watts", "4O"), ("dim", "maybe"), ("fade", "soon"), ("colour", "blue")]);
        let expected = [
            "the parameter 'watts' of ocf:home:lamp has to be a whole number, not '4O'",
            "the parameter 'dim' of ocf:home:lamp has to be true or false, not 'maybe'",
            "the parameter 'fade' of ocf:home:lamp has to be a time such as 20s, not 'soon'",
            "the parameter 'colour' of ocf:home:lamp has to be one of red, green, not 'blue'",
        ];
        assert_eq!(found, expected);
    }

    #[test]
    fn a_deprecated_parameter_counts_as_its_successor() {
        let expected = [
            "the parameter 'host' of ocf:home:lamp is deprecated; use 'site' instead",
            "the parameter 'old' of ocf:home:lamp is deprecated, and may be removed",
        ];
        assert_eq!(messages(LAMP, &[("address", "a"), ("host", "h"), ("old", "o")]), expected);
        let renamed = LAMP.replace(r#"obsoletes="host" required="0""#, r#"obsoletes="host" required="1""#);
        assert_eq!(messages(&renamed, &[("address", "a"), ("host", "h")]).len(), 1);
    }

    #[test]
    fn the_cluster_tells_a_fence_agent_what_to_fence() {
        let fence = r#"<resource-agent><parameters><parameter name="plug" required="1"/><parameter name="ip" required="1"/>
            </parameters><actions><action name="off"/></actions></resource-agent>"#;
        assert_eq!(messages(fence, &[("ip", "i"), ("pcmk_host_list", "a b")]), [""; 0]);
        assert_eq!(messages(LAMP, &[("address", "a"), ("pcmk_host_list", "a b")]).len(), 1, "only fence agents");
    }
}
