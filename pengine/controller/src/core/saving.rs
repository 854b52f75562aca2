//! How the engine's types in a core are copied and saved.

use pengine::Planner;

/// A planner only saves time, so a copy of a core begins with an empty one.
#[derive(Debug, Default)]
pub(super) struct PlannerCache(pub(super) Planner);

impl Clone for PlannerCache {
    fn clone(&self) -> Self {
        Self::default()
    }
}

/// A CIB as its text.
pub(super) mod cib {
    use pengine::Cib;
    use serde::de::Error;
    use serde::{Deserialize, Deserializer, Serializer};

    pub fn serialize<S: Serializer>(cib: &Cib, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&cib.to_xml())
    }

    pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Cib, D::Error> {
        Cib::parse(String::deserialize(deserializer)?).map_err(D::Error::custom)
    }
}

/// A transition, as far as a core reads it.
pub(super) mod transition {
    use pengine::transition::{Details, ElementKind, GraphAction, Synapse, Transition};
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    use crate::core::status_change::SHUTDOWN_LOCK;

    /// The attributes that a core reads: of the transition, of an action, and of the action's resource.
    const OPTIONS: [&str; 2] = ["failed-start-offset", "failed-stop-offset"];
    const ATTRIBUTES: [&str; 4] = ["operation", "operation_key", "on_node", SHUTDOWN_LOCK];
    const RESOURCE: [&str; 5] = ["id", "long-id", "class", "provider", "type"];

    #[derive(Serialize, Deserialize)]
    #[serde(remote = "ElementKind")]
    enum SavedKind {
        Resource,
        Pseudo,
        Cluster,
    }

    #[derive(Serialize, Deserialize)]
    struct SavedSynapse {
        priority: i32,
        inputs: Vec<u32>,
        id: u32,
        #[serde(with = "SavedKind")]
        kind: ElementKind,
        attributes: [Option<String>; ATTRIBUTES.len()],
        resource: [Option<String>; RESOURCE.len()],
        details: Vec<(String, String)>,
        params: Vec<(String, String)>,
    }

    type Saved = ([Option<String>; OPTIONS.len()], Vec<SavedSynapse>);

    pub fn serialize<S: Serializer>(transition: &Transition, serializer: S) -> Result<S::Ok, S::Error> {
        let save = |Synapse { priority, action, inputs }: &Synapse| {
            let details = || action.details.iter();
            SavedSynapse {
                priority: *priority,
                inputs: inputs.clone(),
                id: action.id,
                kind: action.kind,
                attributes: ATTRIBUTES.map(|name| action.attribute(name).map(str::to_owned)),
                resource: RESOURCE.map(|name| action.resource(name).map(str::to_owned)),
                details: details()
                    .flat_map(|all| &all.attributes)
                    .map(|(name, value)| (name.to_string(), value.to_string()))
                    .collect(),
                params: details().flat_map(|all| all.params.iter().cloned()).collect(),
            }
        };
        let saved: Saved =
            (OPTIONS.map(|name| transition.option(name).map(str::to_owned)), transition.synapses.iter().map(save).collect());
        saved.serialize(serializer)
    }

    pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Transition, D::Error> {
        let (options, synapses) = Saved::deserialize(deserializer)?;
        let restore = |saved: SavedSynapse| {
            let details = Details {
                resource: Some(named(RESOURCE, saved.resource)),
                attributes: saved.details.into_iter().map(|(name, value)| (name.into(), value.into())).collect(),
                params: saved.params,
                ..Details::default()
            };
            let attributes = named(ATTRIBUTES, saved.attributes);
            let action = GraphAction { kind: saved.kind, id: saved.id, attributes, details: Some(Box::new(details)) };
            Synapse { priority: saved.priority, action, inputs: saved.inputs }
        };
        Ok(Transition {
            header: named(OPTIONS, options),
            synapses: synapses.into_iter().map(restore).collect(),
            absent: Vec::new(),
        })
    }

    fn named<V: From<String>, const N: usize>(names: [&'static str; N], values: [Option<String>; N]) -> Vec<(&'static str, V)> {
        names.into_iter().zip(values).filter_map(|(name, value)| Some((name, value?.into()))).collect()
    }
}
