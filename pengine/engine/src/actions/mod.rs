//! Planned actions: finding, creating, updating and ordering them, and requests to fence a node.
//!
//! All phases that plan use these functions. Reading the operation histories already requests actions.

pub mod digest;
pub mod ensure;
mod fencing;
mod fencing_policy;
mod find;
mod operation;
mod orderings;

pub use ensure::*;
pub use fencing::*;
pub use fencing_policy::*;
pub use find::*;
pub use operation::*;
pub use orderings::*;
