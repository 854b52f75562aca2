//! Shows explanations as text.

mod action;
mod advice;
mod assumptions;
mod cause;
mod chain;
mod commands;
mod diagnosis;
mod difference;
mod facts;
mod failures;
mod levers;
mod loops;
mod node;
mod observations;
mod placement;
mod remedy;
mod resource;
#[cfg(feature = "check")]
pub(crate) mod why_not;
mod words;

use super::{Chunk, Page};

pub use assumptions::fencing_caveats;
pub(super) use chain::chain_passages;
pub(super) use resource::section;
#[cfg(feature = "configure")]
pub(super) use {advice::for_failure, commands::confirm_off};

/// The whole text of a page.
pub(super) fn text_of(page: Page) -> String {
    let text = |chunk| match chunk {
        Chunk::Out(text) | Chunk::Err(text) => text,
    };
    page.finish().into_iter().map(text).collect()
}
