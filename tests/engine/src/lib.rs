//! What the tests share: recorded cases, fixtures, documents as trees, and the functions that fuzzers call.
//!
//! The recorded cases were recorded from Pacemaker 3.0.2 and are not part of the project. Tests look for them in the folder that the
//! environment variable `PENGINE_CONFORMANCE` names, or else in `../shared/conformance` beside the workspace.

mod case;
mod compare;
pub mod description;
mod element;
pub mod entry;
mod fixture;
pub mod walk;

pub use case::{Case, REAL_NOW, cases, merged, recorded_cases};
pub use compare::{Difference, PARTS, Part};
pub use element::{Arrangement, Element};
pub use fixture::Fixture;
