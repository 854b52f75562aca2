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
