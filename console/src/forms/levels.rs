//! The fencing levels of a node: which devices are tried, and in which order.

use pengine::cib::{EditableCib, ElementId, ElementRef};

use super::Subject;
use super::form::{Field, Form, Mistake, Section};
use super::names::{self, devices, node_names};
use super::values::Values;
use crate::links::FENCING;

/// A node has at most so many levels.
const MOST: usize = 9;

/// The levels that name this node.
pub(super) struct Levels(String);

impl Levels {
    pub(super) fn find(cib: &EditableCib, node: &str) -> Option<Self> {
        node_names(cib).contains(&node).then(|| Self(node.to_owned()))
    }

    fn at<'c>(&self, cib: &'c EditableCib, index: usize) -> impl Iterator<Item = ElementRef<'c>> {
        let levels = cib.section("fencing-topology").into_iter().flat_map(ElementRef::children);
        levels.filter(move |level| {
            level.attr("target") == Some(&self.0) && level.attr("index").and_then(|text| text.parse().ok()) == Some(index)
        })
    }
}

fn prefix(index: usize) -> String {
    format!("level{index}-")
}

impl Subject for Levels {
    fn form(&self, cib: &EditableCib) -> Form {
        let choices = devices(cib);
        let row = |index: usize| {
            let used: Vec<&str> =
                self.at(cib, index).filter_map(|level| level.attr("devices")).flat_map(|ids| ids.split(',')).collect();
            let field = |at: usize| {
                let label = if at == 0 { format!("Level {index}") } else { format!("Level {index}, device {}", at + 1) };
                Field::one_of(&format!("{}{}", prefix(index), at + 1), &label, used.get(at).copied(), "none", &choices)
            };
            (0..=used.len().max(1)).map(field).collect()
        };
        let highest = (1..=MOST).rfind(|&index| self.at(cib, index).next().is_some()).unwrap_or(0);
        let levels = Section::new("Levels", (1..=(highest + 2).min(MOST)).map(row).collect()).hint(
            "Levels for a pattern of names or for an attribute are not here. Change those in the text of the configuration.",
        );
        let about = "The cluster tries one level after the other. A level succeeds if all its devices do, such as both power supplies. \
                     Without levels, any device that knows the node will do.";
        Form::new(format!("Fencing levels of {}", self.0), about, FENCING, vec![levels])
    }

    fn apply(&self, cib: &mut EditableCib, values: &Values) -> Result<String, Mistake> {
        let (node, mut ids, mut told) = (&self.0, names::ids(cib), Vec::new());
        for index in 1..=MOST {
            let mut chosen: Vec<&str> = Vec::new();
            for (field, device) in values.numbered(&prefix(index)).filter(|(_, device)| !device.is_empty()) {
                if chosen.contains(&device) {
                    return Err(Mistake::at(field, format!("{device} can be in a level only once.")));
                }
                chosen.push(device);
            }
            let mut former: Vec<ElementId> = self.at(cib, index).map(ElementRef::element_id).collect();
            if !chosen.is_empty() {
                let level = former.pop().unwrap_or_else(|| {
                    let (topology, id) = (cib.section_mut("fencing-topology"), ids.take(&format!("fencing-{node}-{index}")));
                    let attributes = [("id", id.as_str()), ("target", node), ("index", &index.to_string())];
                    cib.tree_mut().add_child_with(topology, "fencing-level", &attributes)
                });
                cib.tree_mut().set(level, "devices", &chosen.join(","));
                told.push(chosen.join(" and "));
            }
            former.into_iter().for_each(|level| cib.tree_mut().remove(level));
        }
        if let Some(empty) =
            cib.section("fencing-topology").filter(|all| all.children().next().is_none()).map(ElementRef::element_id)
        {
            cib.tree_mut().remove(empty);
        }
        Ok(match told.len() {
            0 => format!("Delete the fencing levels of {node}"),
            _ => format!("Let {} fence {node}", told.join(", or else ")),
        })
    }
}
