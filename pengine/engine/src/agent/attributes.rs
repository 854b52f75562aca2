//! The node attributes that well-known agents set while all is well.

use super::model::Activity;
use crate::cib::{NameValues, parse_integer};

/// A node attribute that follows a resource.
#[derive(Debug, Clone)]
pub struct AgentAttribute {
    /// Its name.
    pub name: String,
    /// Its value after a start or a demotion.
    pub(crate) started: String,
    /// The agent finds this value out. So a value that a node has had is a better guess.
    is_measured: bool,
    /// The cluster hears of a change only after some seconds. Simulations take that for the end of the transition.
    pub is_dampened: bool,
    /// Its value after a promotion, if that changes it.
    promoted: Option<&'static str>,
    /// What a stop does to it.
    stopped: AfterStop,
}

/// What a stop does to an attribute.
#[derive(Debug, Clone)]
enum AfterStop {
    /// It keeps its value.
    Stays,
    /// The agent removes it.
    Removed,
    /// It gets this value.
    Becomes(String),
}

impl AgentAttribute {
    fn measured(name: impl Into<String>, started: impl ToString, stopped: AfterStop) -> Self {
        Self { name: name.into(), started: started.to_string(), is_measured: true, is_dampened: false, promoted: None, stopped }
    }

    fn by_role(name: String, started: &str, promoted: &'static str, stopped: AfterStop) -> Self {
        Self { promoted: Some(promoted), ..Self::measured(name, started, stopped) }
    }

    /// The score that any agent of a promotable clone sets. It is the same on all nodes, so the constraints decide.
    #[must_use]
    pub fn promotion_score(resource: &str) -> Self {
        Self::measured(format!("master-{resource}"), 10, AfterStop::Removed)
    }

    /// Whether it is a promotion score.
    #[must_use]
    pub fn is_score(&self) -> bool {
        self.name.starts_with("master-")
    }

    /// The value for a node that has had none. A promotion score is guessed only if no instance has been active, or if the agent has
    /// given scores to `others`. It is no higher than theirs, so that no guess takes the role from a primary.
    #[must_use]
    pub fn guess<'v>(&self, is_new: bool, others: impl Iterator<Item = &'v str>) -> Option<String> {
        if is_new || !self.is_score() {
            return Some(self.started.clone());
        }
        let lowest = others.filter_map(parse_integer).filter(|&score| score >= 0).min()?;
        Some(lowest.min(parse_integer(&self.started)?).to_string())
    }

    /// The value for an instance that has come to an activity, or that there is none. Nothing if the agent leaves it as it is.
    /// `known` is what the node has had.
    #[must_use]
    pub fn value<'v>(&'v self, activity: Activity, known: Option<&'v str>, guess: Option<&'v str>) -> Option<Option<&'v str>> {
        // What a node has had in another role says nothing about this one.
        let is_of_other_role =
            |value: &str| Some(value) == self.promoted || matches!(&self.stopped, AfterStop::Becomes(off) if off == value);
        let while_running = known.filter(|value| self.is_measured && !is_of_other_role(value)).or(guess);
        match (activity, &self.stopped) {
            (Activity::Running, _) => while_running.map(Some),
            (Activity::Promoted, _) => self.promoted.or(while_running).map(Some),
            (Activity::Stopped, AfterStop::Stays) => None,
            (Activity::Stopped, AfterStop::Removed) => Some(None),
            (Activity::Stopped, AfterStop::Becomes(value)) => Some(Some(value)),
        }
    }

    /// What an OCF agent sets for a resource with these parameters, apart from a promotion score.
    #[must_use]
    pub fn of_agent(agent: &str, resource: &str, is_promotable: bool, parameters: &NameValues) -> Vec<Self> {
        let given = |name: &str| parameters.get(name).filter(|value| !value.is_empty());
        let or = |name: &str, default: &str| given(name).unwrap_or(default).to_owned();
        let becomes = |value: &str| AfterStop::Becomes(value.to_owned());
        let multiplier = given("multiplier").and_then(parse_integer).unwrap_or(1);
        match agent {
            "ping" | "pingd" => {
                let hosts = or("host_list", "").split_whitespace().map(|_| multiplier).reduce(i64::saturating_add);
                let reached = Self::measured(or("name", "pingd"), hosts.unwrap_or(multiplier), AfterStop::Removed);
                vec![Self { is_dampened: true, ..reached }]
            }
            "ethmonitor" => {
                let name = or("name", &format!("ethmonitor-{}", or("interface", "")));
                vec![Self::measured(name, multiplier, AfterStop::Removed)]
            }
            "attribute" => {
                let (name, stopped) = (or("name", &format!("opa-{resource}")), becomes(&or("inactive_value", "0")));
                vec![Self { is_measured: false, ..Self::measured(name, or("active_value", "1"), stopped) }]
            }
            // The others describe a replication.
            _ if !is_promotable => Vec::new(),
            "mysql" | "mariadb" => vec![Self::by_role(or("reader_attribute", "readable"), "1", "1", becomes("0"))],
            "pgsql" => vec![Self::by_role(format!("{resource}-status"), "HS:sync", "PRI", becomes("STOP"))],
            "SAPHana" | "SAPHanaController" => {
                let name = |what: &str| format!("hana_{}_{what}", or("SID", "").to_ascii_lowercase());
                let state = Self::by_role(name("clone_state"), "DEMOTED", "PROMOTED", becomes("UNDEFINED"));
                let (secondary, primary) = match agent {
                    "SAPHana" => ("4:S:master1:master:worker:master", "4:P:master1:master:worker:master"),
                    _ => ("master1:master:worker:master", "master1:master:worker:master"),
                };
                vec![
                    Self { is_measured: false, ..state },
                    Self::by_role(name("sync_state"), "SOK", "PRIM", AfterStop::Stays),
                    Self::by_role(name("roles"), secondary, primary, AfterStop::Stays),
                ]
            }
            _ => Vec::new(),
        }
    }
}
