//! Digests of parameters that agents mark in their meta-data.

use pengine::record::{ParameterDigest, parameter_digest};

use crate::core::{AgentMetadata, AgentParameter, Digests, Operation};

/// The digest of some parameters of an operation. The interval is 0, so that the timeout isn't included (HIST-84).
fn digest_of(operation: &Operation, counts: impl Fn(&str) -> bool) -> String {
    let given = operation.parameters.iter().filter(|(name, _)| counts(name));
    parameter_digest(given.map(|(name, value)| (name.as_str(), value.as_str())), 0)
}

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
    let digest = digest_of(operation, |name| names.iter().any(|fixed| fixed == name));
    Some(ParameterDigest { names, digest })
}

/// The names of the secret parameters, and the digest of the others. None if there are no secret ones.
fn secure_parameters(operation: &Operation, metadata: &AgentMetadata) -> Option<ParameterDigest> {
    let private = metadata.parameters.iter().filter(|parameter| parameter.private);
    let names: Vec<String> = private.map(|parameter| parameter.name.clone()).collect();
    if names.is_empty() {
        return None;
    }
    let digest = digest_of(operation, |name| !names.iter().any(|private| private == name));
    Some(ParameterDigest { names, digest })
}
