//! Turns the file `memo.json` of a crashed daemon of 0.1.2 into today's memo.
//!
//! That release kept only what a probe can't find out again. All instances without a history in the result are therefore probed.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use pengine::cib::{ConfiguredResource, ElementRef, Escaped};
use pengine::record::last_failure_entry;
use pengine::{Cib, base_name};
use pengine_controller::core::{Document, StartedInstance, StateChange, WorkerReport};
use serde::Deserialize;
use serde::de::Error as _;
use serde_json::{Map, Value, json};

use super::Memo;

/// That release wrote the file only when something changed. After this time, it says too little about what is stopped.
const FRESH_FOR: Duration = Duration::from_secs(10 * 60);

/// What today's memo has, and the old one lacks.
#[derive(Debug, Clone, Copy)]
pub struct Migration<'a> {
    /// The id of the node.
    pub node_id: &'a str,
    /// The saved configuration.
    pub cib: &'a Cib,
    /// The instances that may be running.
    pub instances: &'a [StartedInstance],
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct OldMemo {
    name: String,
    has_cluster: bool,
    node: Option<OldNode>,
    tickets: Value,
    is_start_state_due: bool,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct OldNode {
    kept: Kept,
    /// The histories of the instances that are in the middle of something, as text.
    histories: BTreeMap<String, String>,
    /// The live migrations to the node.
    arrivals: Map<String, Value>,
    notifications: Vec<Value>,
    operations: Operations,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Kept {
    attributes: BTreeMap<String, String>,
    /// The names of the private ones among them.
    private: BTreeSet<String>,
    delayed: BTreeMap<String, Delayed>,
    failures: BTreeMap<String, Failure>,
}

#[derive(Deserialize)]
struct Delayed {
    delay_ms: u64,
    newest: Option<String>,
}

#[derive(Deserialize)]
struct Failure {
    /// The attributes of its entry in the history.
    entry: BTreeMap<String, String>,
    /// No result came after it, so the instance is still failed or blocked.
    is_newest: bool,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Operations {
    running: Map<String, Value>,
    ended: Vec<WorkerReport>,
}

impl Migration<'_> {
    /// The boot that a file of this age is from, and its memo.
    ///
    /// # Errors
    ///
    /// The file is damaged.
    pub fn read(self, bytes: &[u8], age: Duration) -> serde_json::Result<(String, Memo)> {
        let (boot, old): (String, OldMemo) = serde_json::from_slice(bytes)?;
        let Some(node) = &old.node else { return Ok((boot, Memo::default())) };
        let name = old.name.as_str();
        let reports: BTreeMap<u64, _> = node.operations.ended.iter().map(|report| (report.number, report)).collect();
        let instances: BTreeMap<&str, _> = self.instances.iter().map(|instance| (instance.resource.as_str(), instance)).collect();
        let memo = json!({
            "name": name,
            "id": self.node_id,
            "has_cluster": old.has_cluster,
            "series": boot,
            "tickets": old.tickets,
            "is_start_state_due": old.is_start_state_due,
            "state": {
                "states": { name: self.node_state(name, node)? },
                "is_old": age > FRESH_FOR,
                "shared": {
                    "attributes": hidden_attributes(name, &node.kept),
                    "migrations": node.arrivals,
                    "notifications": node.notifications,
                },
                "work": { "running": node.operations.running, "reports": reports, "instances": instances },
            },
        });
        Ok((boot, serde_json::from_value(memo)?))
    }

    /// The node's part of the status section.
    fn node_state(self, name: &str, node: &OldNode) -> serde_json::Result<String> {
        let mut histories: String = node.histories.values().map(String::as_str).collect();
        // Without the start that has ended it, a failure would count again. Its fail count is among the attributes.
        for (instance, failure) in node.kept.failures.iter().filter(|(_, failure)| failure.is_newest) {
            if !node.histories.contains_key(instance) {
                histories.extend(self.history_with(instance, failure));
            }
        }
        let (id, uname) = (Escaped(self.node_id), Escaped(name));
        let state = format!(
            r#"<node_state id="{id}" uname="{uname}"><lrm id="{id}"><lrm_resources>{histories}</lrm_resources></lrm></node_state>"#
        );
        let mut document = Document::of_states(&[state]).map_err(serde_json::Error::custom)?;
        let visible = node.kept.attributes.iter().filter(|(attribute, _)| !node.kept.private.contains(*attribute));
        let visible = visible.map(|(attribute, value)| (attribute, Some(value.clone())));
        // A value that was waiting for its delay takes effect now.
        let waiting = node.kept.delayed.iter().map(|(attribute, delayed)| (attribute, delayed.newest.clone()));
        for (attribute, value) in visible.chain(waiting) {
            document.apply(&StateChange::Attribute { node: name.to_owned(), name: attribute.clone(), value });
        }
        Ok(document.states().into_iter().map(|(_, state)| state).collect())
    }

    /// A history with only a failure. None if its resource is no longer configured.
    fn history_with(self, instance: &str, failure: &Failure) -> Option<String> {
        let mut elements = self.cib.resources().into_iter().flat_map(ElementRef::descendants);
        let primitive = elements.find(|element| element.name() == "primitive" && element.id() == Some(base_name(instance)))?;
        let agent = ConfiguredResource::of(primitive).agent_element();
        let of_agent = ["class", "provider", "type"].into_iter().filter_map(|name| Some((name, agent.attr(name)?)));
        let of_entry = failure.entry.iter().map(|(name, value)| (name.as_str(), value.as_str()));
        Some(format!(
            "<lrm_resource{}><lrm_rsc_op{}/></lrm_resource>",
            xml_attributes(instance, of_agent),
            xml_attributes(&last_failure_entry(instance), of_entry)
        ))
    }
}

fn xml_attributes<'a>(id: &str, others: impl Iterator<Item = (&'a str, &'a str)>) -> String {
    let mut text = format!(r#" id="{}""#, Escaped(id));
    for (name, value) in others {
        text += &format!(r#" {name}="{}""#, Escaped(value));
    }
    text
}

/// The private values and the delays, as the shared state has them.
fn hidden_attributes(node: &str, kept: &Kept) -> Map<String, Value> {
    let mut all = Map::new();
    for (name, delayed) in &kept.delayed {
        all.insert(name.clone(), json!({ "is_private": false, "delay_ms": delayed.delay_ms, "hidden": {} }));
    }
    for name in &kept.private {
        all.insert(name.clone(), json!({ "is_private": true, "delay_ms": 0, "hidden": { node: kept.attributes.get(name) } }));
    }
    all
}
