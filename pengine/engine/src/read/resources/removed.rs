//! Resources that exist only in the operation history (RSC-92).

use crate::cib::{ElementRef, Score};
use crate::model::{Cause, ResourceId, SchedulerState, add_score};
use crate::read::resources::definition::DefinitionSource;

/// Builds a primitive for a history without configured resource, and adds it as the last top-level resource.
pub fn add_removed_resource(run: &mut SchedulerState<'_>, history: ElementRef<'_>) -> Option<ResourceId> {
    let definitions = &mut run.cluster.definitions;
    let element = definitions.add_root("primitive");
    for (name, value) in history.attributes() {
        definitions.set(element, name, value);
    }
    let resource = crate::read::resources::build(run, DefinitionSource::Created(element), None, None)?;
    crate::read::resources::add_top(run, resource);
    if run[resource].is_connection {
        let name = run[resource].id.clone();
        let node = crate::read::nodes::create_remote_node(&mut run.cluster, &name);
        crate::read::resources::connections::link_connection(run, resource);
        run[node].shutting_down = true;
    }
    run[resource].removed_launched = history.attr("container").is_some();
    run[resource].removed = true;
    if run.cluster.options.stop_removed_resources {
        add_score(run, resource, None, Score::MINUS_INFINITY, Cause::RemovedResource);
    } else {
        run[resource].managed = false;
    }
    Some(resource)
}
