//! Basic building blocks: typed ids, limits, number formatting, suggestions for unknown names, and sorting in Pacemaker's order.

pub mod arena;
pub mod limits;
pub mod number_text;
pub mod pacemaker_order;
#[allow(missing_docs)]
pub mod passes;
pub mod shell;
#[cfg(feature = "check")]
pub mod spelling;
pub mod text_part;
