//! The parts of a transition graph that count when graphs are compared.

use std::collections::{BTreeMap, BTreeSet};

use roxmltree::{Document, Node};
use rustc_hash::FxHashMap;

use super::Step;
use crate::transition::{GraphAction, Transition};

/// Names with their values.
pub(super) type Values = BTreeMap<String, String>;

/// A text that is no transition graph.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum GraphError {
    /// It is no XML.
    #[error("the graph is not XML: {0}")]
    NotXml(#[from] roxmltree::Error),
    /// Its root is another element.
    #[error("this is not a transition graph but the element '{0}'")]
    NotAGraph(String),
}

/// A graph without numbers.
#[derive(Debug, Default)]
pub(super) struct ComparedGraph {
    /// Settings of the whole transition.
    pub settings: Values,
    pub actions: BTreeMap<Step, Content>,
}

/// What an action does, and what it waits for.
#[derive(Debug, Default)]
pub(super) struct Content {
    pub inputs: BTreeSet<Step>,
    pub values: Values,
}

/// The number of a transition, and the version of who wrote the graph, differ between equal decisions.
const NOT_COMPARED: [&str; 2] = ["transition_id", "crm_feature_set"];

/// The name of a setting in Pacemaker 3.0.2.
fn new_name(name: &str) -> &str {
    if name == "stonith-timeout" { "fencing-timeout" } else { name }
}

fn compared<'n>(values: impl Iterator<Item = (&'n str, &'n str)>) -> Values {
    let counting = values.filter(|(name, _)| !NOT_COMPARED.contains(name));
    counting.map(|(name, value)| (new_name(name).to_owned(), value.to_owned())).collect()
}

impl ComparedGraph {
    pub(super) fn of(transition: &Transition) -> Self {
        let all = transition.synapses.iter().map(|synapse| &synapse.action).chain(&transition.absent);
        let names: FxHashMap<u32, Step> = all.map(|action| (action.id, Step::of(|name| action.attribute(name)))).collect();
        let mut actions = BTreeMap::new();
        for synapse in &transition.synapses {
            let inputs = synapse.inputs.iter().filter_map(|id| names.get(id).cloned()).collect();
            let content = Content { inputs, values: values_of(&synapse.action) };
            actions.insert(Step::of(|name| synapse.action.attribute(name)), content);
        }
        Self { settings: compared(transition.header.iter().map(|(name, value)| (*name, value.as_str()))), actions }
    }

    pub(super) fn parse(text: &str) -> Result<Self, GraphError> {
        let document = Document::parse(text)?;
        let root = document.root_element();
        if !root.has_tag_name("transition_graph") {
            return Err(GraphError::NotAGraph(root.tag_name().name().to_owned()));
        }
        let mut actions = BTreeMap::new();
        for synapse in elements(root, "synapse") {
            let triggers = elements(synapse, "inputs").flat_map(|inputs| elements(inputs, "trigger"));
            let inputs = triggers.filter_map(|trigger| trigger.first_element_child());
            let inputs = inputs.map(|input| Step::of(|name| input.attribute(name))).collect();
            let Some(action) = elements(synapse, "action_set").find_map(|set| set.first_element_child()) else { continue };
            actions.insert(Step::of(|name| action.attribute(name)), Content { inputs, values: values_in(action) });
        }
        Ok(Self { settings: compared(root.attributes().map(|at| (at.name(), at.value()))), actions })
    }
}

impl Step {
    fn of<'v>(attribute: impl Fn(&str) -> Option<&'v str>) -> Self {
        let action = attribute("operation_key").or_else(|| attribute("operation")).unwrap_or_default();
        Self { action: action.to_owned(), node: attribute("on_node").map(str::to_owned) }
    }
}

fn elements<'a, 'd>(parent: Node<'a, 'd>, name: &'a str) -> impl Iterator<Item = Node<'a, 'd>> {
    parent.children().filter(move |child| child.has_tag_name(name))
}

/// The parameters of one of our actions.
fn values_of(action: &GraphAction) -> Values {
    let Some(details) = &action.details else { return Values::new() };
    let attributes = details.attributes.iter().map(|(name, value)| (&**name, value.as_str()));
    compared(attributes.chain(details.params.iter().map(|(name, value)| (name.as_str(), value.as_str()))))
}

/// The parameters of an action in XML.
fn values_in(action: Node<'_, '_>) -> Values {
    let Some(all) = elements(action, "attributes").next() else { return Values::new() };
    let params = elements(all, "param").filter_map(|param| Some((param.attribute("name")?, param.attribute("value")?)));
    compared(all.attributes().map(|at| (at.name(), at.value())).chain(params))
}
