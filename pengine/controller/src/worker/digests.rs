//! Digests of parameters that agents mark in their meta-data.

use pengine::record::ParameterDigest;

use crate::core::{AgentMetadata, AgentParameter, Digests, Operation};

/// The digests that an agent's meta-data require.
pub(super) fn of(operation: &Operation, metadata: &AgentMetadata) -> Digests {
    Digests { restart: restart_parameters(operation, metadata), secure: secure_parameters(operation, metadata) }
}

/// The parameters whose change needs a restart. None if the agent can't reload parameters.
fn restart_parameters(operation: &Operation, metadata: &AgentMetadata) -> Option<ParameterDigest> {
    let (others, fixed): (Vec<&AgentParameter>, _) =
        metadata.parameters.iter().partition(|parameter| metadata.takes_by_reload(parameter));
    if others.is_empty() || operation.interval_ms > 0 {
        return None;
    }
    let names: Vec<String> = fixed.into_iter().map(|parameter| parameter.name.clone()).collect();
    let digest = operation.digest_of(|name| names.iter().any(|fixed| fixed == name));
    Some(ParameterDigest { names, digest })
}

/// The names of the secret parameters, and the digest of the others. None if there are no secret ones.
fn secure_parameters(operation: &Operation, metadata: &AgentMetadata) -> Option<ParameterDigest> {
    let private = metadata.parameters.iter().filter(|parameter| parameter.private);
    let names: Vec<String> = private.map(|parameter| parameter.name.clone()).collect();
    if names.is_empty() {
        return None;
    }
    let digest = operation.digest_of(|name| !names.iter().any(|private| private == name));
    Some(ParameterDigest { names, digest })
}
