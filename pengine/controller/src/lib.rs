//! The controller of `pengine`. Programs use it as `pengine::controller`.
#![forbid(unsafe_code)]

// `pengined` and its tools need these modules. They are no part of the API.
#[doc(hidden)]
pub mod alerts;
#[doc(hidden)]
#[allow(unnameable_types)]
pub mod core;
#[doc(hidden)]
pub mod worker;
#[doc(hidden)]
pub mod xpath;
