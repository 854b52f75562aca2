//! Writes the fencing topology (LANG-71).

use rustc_hash::FxHashMap;

use super::Writer;
use crate::cib::ElementRef;

impl Writer<'_> {
    /// In one line if all nodes have the same devices, or else with a line for each target.
    pub fn topology(&self, topology: ElementRef<'_>) -> Vec<String> {
        let mut targets: Vec<(String, Vec<(u32, &str)>)> = Vec::new();
        let mut places: FxHashMap<String, usize> = FxHashMap::default();
        for level in topology.children() {
            let target = self.target(level);
            let place = *places.entry(target.clone()).or_insert(targets.len());
            if place == targets.len() {
                targets.push((target, Vec::new()));
            }
            let index = level.attr("index").and_then(|index| index.parse().ok()).unwrap_or_default();
            if let Some((_, levels)) = targets.get_mut(place) {
                levels.push((index, level.attr("devices").unwrap_or_default()));
            }
        }
        let devices = |levels: &mut Vec<(u32, &str)>| {
            levels.sort_by_key(|(index, _)| *index);
            levels.iter().map(|(_, devices)| *devices).collect::<Vec<_>>().join(" ")
        };
        let lines: Vec<(String, String)> = targets.iter_mut().map(|(target, levels)| (target.clone(), devices(levels))).collect();
        let nodes = self.cib.section("nodes").map_or(0, |nodes| nodes.children().count());
        match lines.first() {
            Some((_, first)) if lines.len() == nodes && lines.iter().all(|(_, devices)| devices == first) => {
                vec![format!("fencing_topology {first}")]
            }
            _ => {
                let head = "fencing_topology".to_owned();
                [head].into_iter().chain(lines.into_iter().map(|(target, devices)| format!("{target} {devices}"))).collect()
            }
        }
    }

    fn target(&self, level: ElementRef<'_>) -> String {
        if let Some(pattern) = level.attr("target-pattern") {
            return format!("pattern:{pattern}");
        }
        match (level.attr("target-attribute"), level.attr("target-value")) {
            (Some(name), Some(value)) => format!("attr:{name}={value}"),
            _ => format!("{}:", self.name(level.attr("target").unwrap_or_default())),
        }
    }
}
