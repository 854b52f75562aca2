//! The transition graph as a data structure.

use crate::actions::digest::parameter_digest;
use crate::model::{SchedulerState, parse_key_interval};
use crate::plan::selection::inputs::Selection;
use crate::transition::element::priority;
use crate::transition::header::header;
use std::sync::Arc;

use rustc_hash::FxHashMap;
use smol_str::SmolStr;

use super::attributes::Name;
use super::element::{ElementBody, ElementHeader, ElementWriter, number};

/// The transition graph: the actions that have to run, and what each of them waits for.
#[derive(Debug, Clone, Default)]
pub struct Transition {
    /// Attributes of the graph element, in order.
    pub header: Vec<(&'static str, String)>,
    /// The synapses in the order of the XML document.
    pub synapses: Vec<Synapse>,
    /// Inputs that are not in the graph themselves. The actions that wait for them never run (GRAPH-24).
    pub absent: Vec<GraphAction>,
}

impl Transition {
    /// The value of an attribute of the graph element.
    #[must_use]
    pub fn option(&self, name: &str) -> Option<&str> {
        self.header.iter().find(|(at, _)| *at == name).map(|(_, value)| value.as_str())
    }

    /// Whether a single failure of an operation sets the fail count to infinity.
    #[must_use]
    pub fn is_fatal(&self, operation: &str) -> bool {
        let name = match operation {
            "start" => "failed-start-offset",
            "stop" => "failed-stop-offset",
            _ => return false,
        };
        self.option(name).is_none_or(|value| value == "INFINITY")
    }
}

/// One action with its inputs.
#[derive(Debug, Clone)]
pub struct Synapse {
    /// The priority; 0 is left out in XML.
    pub priority: i32,
    /// The action.
    pub action: GraphAction,
    /// The numbers of the actions that it waits for, ascending.
    pub inputs: Vec<u32>,
}

/// The kind of XML element that an action becomes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ElementKind {
    /// `rsc_op`: executed by an agent.
    Resource,
    /// `pseudo_event`: nothing is executed.
    Pseudo,
    /// `crm_event`: executed by the cluster.
    Cluster,
}

impl ElementKind {
    /// The element's name.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            ElementKind::Resource => "rsc_op",
            ElementKind::Pseudo => "pseudo_event",
            ElementKind::Cluster => "crm_event",
        }
    }
}

/// An attribute that only the full element has, not the one among the inputs.
pub(super) const SHUTDOWN_LOCK: &str = "shutdown-lock";

/// An action of the graph.
#[derive(Debug, Clone)]
pub struct GraphAction {
    /// The kind of its element.
    pub kind: ElementKind,
    /// The action's number.
    pub id: u32,
    /// Its attributes in order, `id` included: `mode`, `id`, `operation`, `operation_key`, `internal_operation_key`,
    /// `on_node`, `on_node_uuid`, `router_node`, `shutdown-lock`.
    pub attributes: Vec<(&'static str, SmolStr)>,
    /// The children of the element; `None` for an action that is only an input.
    pub details: Option<Box<Details>>,
}

/// The children of an action's element.
#[derive(Debug, Clone, Default)]
pub struct Details {
    /// The `primitive` element's attributes in order.
    pub resource: Option<Vec<(&'static str, SmolStr)>>,
    /// The `attributes` element, sorted by name.
    pub attributes: Vec<(Arc<str>, SmolStr)>,
    /// `param` children of `attributes`.
    pub params: Vec<(String, String)>,
    /// Ids of nodes below `downed`.
    pub downed: Option<Vec<String>>,
    /// Node ids and whether they are in maintenance, below `maintenance`.
    pub maintenance: Option<Vec<(String, bool)>>,
}

impl GraphAction {
    /// The value of one of the element's own attributes.
    #[must_use]
    pub fn attribute(&self, name: &str) -> Option<&str> {
        self.attributes.iter().find(|(at, _)| *at == name).map(|(_, value)| value.as_str())
    }

    /// The value of an entry of the `attributes` element.
    #[must_use]
    pub fn detail(&self, name: &str) -> Option<&str> {
        let details = self.details.as_ref()?;
        details.attributes.iter().find(|(at, _)| **at == *name).map(|(_, value)| value.as_str())
    }

    /// An attribute of the resource that the action is for: `id`, `long-id`, `class`, `provider`, `type`.
    #[must_use]
    pub fn resource(&self, name: &str) -> Option<&str> {
        let attributes = self.details.as_ref()?.resource.as_ref()?;
        attributes.iter().find(|(at, _)| *at == name).map(|(_, value)| value.as_str())
    }

    /// The interval of a recurring action in milliseconds; 0 for a single one.
    #[must_use]
    pub fn interval_ms(&self) -> u32 {
        self.detail("CRM_meta_interval").map_or(0, parse_key_interval)
    }

    /// The exit status that the agent should return. A probe of a resource that should not run expects 7.
    #[must_use]
    pub fn expected_status(&self) -> i32 {
        self.detail("CRM_meta_op_target_rc").and_then(|text| text.parse().ok()).unwrap_or(0)
    }

    /// The digest of the action's parameters, as the operation history keeps it (SIM-94). It includes the parameters that can't be
    /// XML attributes.
    #[must_use]
    pub fn parameter_digest(&self) -> String {
        let details = || self.details.iter();
        let attributes = details().flat_map(|details| &details.attributes).map(|(name, value)| (&**name, value.as_str()));
        let params = details().flat_map(|details| &details.params).map(|(name, value)| (name.as_str(), value.as_str()));
        parameter_digest(attributes.chain(params), self.interval_ms())
    }
}

impl Transition {
    /// Builds the graph of the selected actions.
    pub(crate) fn of(run: &SchedulerState<'_>, selection: &Selection) -> Self {
        let mut names = SharedNames::default();
        let synapses = selection.chosen.iter().map(|&id| Synapse {
            priority: priority(run, id),
            action: GraphAction::of(ElementWriter::new(run, id), &mut names),
            inputs: selection.triggers(id).map(number).collect(),
        });
        let synapses = synapses.collect();
        let absent = selection.absent().into_iter().map(|id| GraphAction::input(ElementWriter::new(run, id))).collect();
        Self { header: header(run), synapses, absent }
    }
}

/// Attribute names, shared between the actions to save memory.
#[derive(Default)]
struct SharedNames {
    known: FxHashMap<String, Arc<str>>,
    shown: String,
}

impl SharedNames {
    fn share(&mut self, name: &Name<'_>) -> Arc<str> {
        self.shown.clear();
        self.shown.extend(name.pieces());
        if let Some(known) = self.known.get(&self.shown) {
            return Arc::clone(known);
        }
        let shared: Arc<str> = self.shown.as_str().into();
        self.known.insert(self.shown.clone(), Arc::clone(&shared));
        shared
    }
}

impl GraphAction {
    fn of(writer: ElementWriter<'_, '_>, known: &mut SharedNames) -> Self {
        let (header, body) = writer.element();
        Self { details: Some(Box::new(Details::of(body, known))), ..Self::from_header(header) }
    }

    fn input(writer: ElementWriter<'_, '_>) -> Self {
        Self::from_header(writer.header())
    }

    fn from_header(header: ElementHeader<'_>) -> Self {
        let attributes = header.names.into_iter().map(|(name, value)| (name, value.into())).collect();
        Self { kind: header.kind, id: header.number, attributes, details: None }
    }
}

impl Details {
    fn of(body: ElementBody<'_>, known: &mut SharedNames) -> Self {
        let ElementBody { resource, attributes, params, downed, maintenance } = body;
        let owned = |(name, value): (&'static str, &str)| (name, SmolStr::new(value));
        // This list has no spare room, because a plan may have hundreds of thousands of them.
        let mut shared = Vec::with_capacity(attributes.len());
        shared.extend(attributes.into_iter().map(|(name, value)| (known.share(&name), value.into())));
        Self {
            resource: resource.map(|resource| resource.into_iter().map(owned).collect()),
            attributes: shared,
            params: params.into_iter().map(|(name, value)| (name.to_owned(), value.to_owned())).collect(),
            downed: downed.map(|ids| ids.into_iter().map(str::to_owned).collect()),
            maintenance: maintenance.map(|nodes| nodes.into_iter().map(|(id, on)| (id.to_owned(), on)).collect()),
        }
    }
}
