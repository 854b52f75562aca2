//! Fencing levels: which devices fence a node together, and in which order (STON-22).

use std::collections::BTreeMap;

use regex_lite::Regex;

use crate::cib::parse_integer;
use crate::model::SchedulerState;
use crate::read::constraints::location::pattern;

/// The levels of all nodes. All names of nodes are in lower case.
#[derive(Debug, Default)]
pub(crate) struct Levels {
    by_name: BTreeMap<String, Vec<Level>>,
    by_pattern: Vec<(Regex, Level)>,
    /// The levels for node attributes, by the nodes that have them.
    by_attribute: BTreeMap<String, Vec<Level>>,
}

#[derive(Debug, Clone)]
struct Level {
    index: Option<i64>,
    devices: Vec<String>,
}

impl Levels {
    pub(crate) fn read(run: &SchedulerState<'_>) -> Self {
        let topology = run.cib.root().child("configuration").and_then(|configuration| configuration.child("fencing-topology"));
        let mut levels = Self::default();
        for element in topology.into_iter().flat_map(|topology| topology.children_named("fencing-level")) {
            let devices = level_devices(element.attr("devices").unwrap_or_default()).map(str::to_owned).collect();
            let level = Level { index: element.attr("index").and_then(parse_integer), devices };
            if let Some(name) = element.attr("target") {
                levels.by_name.entry(name.to_ascii_lowercase()).or_default().push(level.clone());
            }
            if let Some((name, value)) = element.attr("target-attribute").zip(element.attr("target-value")) {
                for (_, node) in run.cluster.nodes.iter().filter(|(_, node)| node.attribute(name) == Some(value)) {
                    levels.by_attribute.entry(node.name.to_ascii_lowercase()).or_default().push(level.clone());
                }
            }
            levels.by_pattern.extend(element.attr("target-pattern").and_then(pattern::compile).map(|pattern| (pattern, level)));
        }
        levels
    }

    /// The ids of the devices in each level of a node. Levels for its name win over patterns, and these over attributes.
    pub(crate) fn of(&self, node: &str) -> Vec<Vec<String>> {
        let name = node.to_ascii_lowercase();
        let mut levels: Vec<&Level> = self.by_name.get(&name).into_iter().flatten().collect();
        if levels.is_empty() {
            levels.extend(self.by_pattern.iter().filter(|(pattern, _)| pattern.is_match(node)).map(|(_, level)| level));
        }
        if levels.is_empty() {
            levels.extend(self.by_attribute.get(&name).into_iter().flatten());
        }
        let devices = |index: i64| -> Vec<String> {
            levels.iter().filter(|level| level.index == Some(index)).flat_map(|level| level.devices.iter().cloned()).collect()
        };
        (1..=9).map(devices).filter(|devices| !devices.is_empty()).collect()
    }
}

/// The ids in the attribute `devices` of a level.
pub(crate) fn level_devices(list: &str) -> impl Iterator<Item = &str> {
    list.split(',').map(str::trim).filter(|name| !name.is_empty())
}
