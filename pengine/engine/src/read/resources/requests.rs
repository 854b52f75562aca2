//! Finds out how many instances and replicas a configuration asks for, without creating any.

use super::bundle_config::BundleConfig;
use super::definition::{DefinitionSource, define};
use super::{allocate, clone, meta};
use crate::cib::ElementRef;
use crate::model::{ElementKind, SchedulerState};
use crate::read::nodes;

/// What a clone or bundle asks for. Each replica of a bundle with a resource inside is also an instance.
pub struct Request<'c> {
    pub id: &'c str,
    pub instances: u32,
    pub replicas: u32,
}

/// The clones and bundles of a configuration.
pub fn collectives<'c>(resources: Option<ElementRef<'c>>) -> impl Iterator<Item = ElementRef<'c>> {
    let all = resources.into_iter().flat_map(ElementRef::children);
    all.filter(|element| matches!(ElementKind::parse(element.name()), Some(ElementKind::Clone | ElementKind::Bundle)))
}

/// Reads the requests in a run that has read nothing else. The run is of no use afterwards.
pub fn read<'c>(mut run: SchedulerState<'c>) -> Vec<Request<'c>> {
    // A clone has an instance for each node by default, which includes the nodes of the bundles before it.
    nodes::read_nodes(&mut run);
    nodes::create_implicit_nodes(&mut run);
    let mut known_nodes = run.cluster.nodes.len();
    let mut requests = Vec::new();
    for element in collectives(run.cib.resources()) {
        if let Some(bundle) = BundleConfig::read(element) {
            let instances = if bundle.content.is_some() { bundle.replica_count } else { 0 };
            known_nodes = known_nodes.saturating_add(instances as usize);
            requests.push(Request { id: bundle.id, instances, replicas: bundle.replica_count });
        } else if let Some(id) = element.id()
            && let Some(definition) = define(&mut run, DefinitionSource::Document(element), None)
            && matches!(definition.kind, ElementKind::Clone)
        {
            let resource = allocate(&mut run, &definition, None, None);
            run[resource].meta = meta::read(&mut run, resource).into();
            requests.push(Request { id, instances: clone::wanted_instances(&run, resource, known_nodes), replicas: 0 });
        }
    }
    requests
}
