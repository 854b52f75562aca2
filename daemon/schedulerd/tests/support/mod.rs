//! What the tests of the service share.

pub mod cib;
pub mod isolated;
pub mod service;
