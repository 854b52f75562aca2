//! Uses each public item of the released `pengine_practice`. `generate.py` writes this file.

use crate::{Is, type_of};

const _: () = { fn pin(value: &pengine_practice::PracticeCluster) { match value {
    pengine_practice::PracticeCluster { .. } => { }
} } };
const _: fn(&pengine::Cib, pengined::core::Now) -> std::result::Result<pengine_practice::PracticeCluster, pengine_practice::PracticeError> = <pengine_practice::PracticeCluster>::new;
const _: () = { fn pin(value: pengine_practice::PracticeCluster) -> impl Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine_practice::PracticeError) { match value {
    pengine_practice::PracticeError::Cib(f0) => { let _: Is<pengine::CibError> = type_of(f0); }
    pengine_practice::PracticeError::NoNodes => { }
} } };
const _: () = { fn pin(value: pengine_practice::PracticeError) -> impl From<pengine::CibError> + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };
const _: () = { fn pin(value: pengine_practice::ServeError) -> impl From<pengine_practice::PracticeError> { value } };

const _: () = { fn pin(value: &pengine_practice::ServeError) { match value {
    pengine_practice::ServeError::Practice(f0) => { let _: Is<pengine_practice::PracticeError> = type_of(f0); }
    pengine_practice::ServeError::Server(f0) => { let _: Is<pengined::server::ServerError> = type_of(f0); }
} } };
const _: () = { fn pin(value: pengine_practice::ServeError) -> impl From<pengine_practice::PracticeError> + From<pengined::server::ServerError> + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { async fn pin(a0: &pengine::Cib, a1: std::path::PathBuf, a2: impl std::future::Future<Output = ()>) -> std::result::Result<(), pengine_practice::ServeError> { pengine_practice::serve(a0, a1, a2).await } };

const _: () = { fn pin(value: &pengine_practice::Controls) { match value {
    pengine_practice::Controls { .. } => { }
} } };
const _: for<'this> fn(&'this pengine_practice::Controls) -> &'this std::path::Path = <pengine_practice::Controls>::socket;
const _: for<'this> fn(&'this pengine_practice::Controls) -> &'this std::path::Path = <pengine_practice::Controls>::inputs;
const _: fn(&pengine_practice::Controls) -> pengine_practice::Damage = <pengine_practice::Controls>::damage;
const _: () = { async fn pin(a0: &pengine_practice::Controls, a1: pengine_practice::Incident) -> std::result::Result<(), pengine_practice::IncidentError> { <pengine_practice::Controls>::cause(a0, a1).await } };
const _: () = { fn pin(value: pengine_practice::Controls) -> impl Clone + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine_practice::Damage) { match value {
    pengine_practice::Damage { nodes, services, .. } => { let _: Is<std::collections::BTreeSet<String>> = type_of(nodes); let _: Is<std::collections::BTreeSet<(String, String)>> = type_of(services); }
} } };
const _: () = { fn pin(value: pengine_practice::Damage) -> impl Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine_practice::FileError) { match value {
    pengine_practice::FileError { .. } => { }
} } };
const _: () = { fn pin(value: pengine_practice::FileError) -> impl Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin(value: &pengine_practice::Incident) { match value {
    pengine_practice::Incident::NodeFails { node } => { let _: Is<String> = type_of(node); }
    pengine_practice::Incident::NodeReturns { node } => { let _: Is<String> = type_of(node); }
    pengine_practice::Incident::ServiceCrashes { service, node } => { let _: Is<String> = type_of(service); let _: Is<String> = type_of(node); }
    pengine_practice::Incident::ServiceBreaks { service, node } => { let _: Is<String> = type_of(service); let _: Is<String> = type_of(node); }
    pengine_practice::Incident::ServiceIsMended { service, node } => { let _: Is<String> = type_of(service); let _: Is<String> = type_of(node); }
    _ => {}
} } };
const _: () = { fn pin(value: pengine_practice::Incident) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine_practice::IncidentError) { match value {
    pengine_practice::IncidentError::NotOnline(f0) => { let _: Is<String> = type_of(f0); }
    pengine_practice::IncidentError::LastNode(f0) => { let _: Is<String> = type_of(f0); }
    pengine_practice::IncidentError::NotBroken(f0) => { let _: Is<String> = type_of(f0); }
    pengine_practice::IncidentError::Refused(f0) => { let _: Is<pengine::controller::Error> = type_of(f0); }
    pengine_practice::IncidentError::Ended => { }
    _ => {}
} } };
const _: () = { fn pin(value: pengine_practice::IncidentError) -> impl From<pengine::controller::Error> + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin(value: &pengine_practice::Practice) { match value {
    pengine_practice::Practice { .. } => { }
} } };
const _: fn(&pengine_practice::Setup, std::path::PathBuf) -> std::result::Result<pengine_practice::Practice, pengine_practice::ServeError> = <pengine_practice::Practice>::open;
const _: fn(&pengine_practice::Practice) -> pengine_practice::Controls = <pengine_practice::Practice>::controls;
const _: () = { async fn pin(a0: pengine_practice::Practice, a1: impl std::future::Future<Output = ()>) { <pengine_practice::Practice>::serve(a0, a1).await } };
const _: () = { fn pin(value: pengine_practice::Practice) -> impl Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine_practice::ServeError) { match value {
    pengine_practice::ServeError::Practice(f0) => { let _: Is<pengine_practice::PracticeError> = type_of(f0); }
    pengine_practice::ServeError::Server(f0) => { }
} } };
const _: () = { fn pin(value: pengine_practice::ServeError) -> impl From<pengine_practice::PracticeError> + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display { value } };

const _: () = { fn pin(value: &pengine_practice::Setup) { match value {
    pengine_practice::Setup { .. } => { }
} } };
const _: fn(&std::path::Path) -> std::result::Result<pengine_practice::Setup, pengine_practice::FileError> = <pengine_practice::Setup>::read;
const _: fn() -> std::result::Result<pengine_practice::Setup, pengine_practice::FileError> = <pengine_practice::Setup>::example;
const _: fn(pengine_practice::Setup) -> pengine_practice::Setup = <pengine_practice::Setup>::with_failures;
const _: () = { fn pin(value: pengine_practice::Setup) -> impl Send + Sync + std::fmt::Debug { value } };
