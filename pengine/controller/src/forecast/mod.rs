//! What a forecast takes for granted, and all words for forecasts. The core makes them.

mod assumption;
mod hazard;
mod outcome;
mod summary;
mod text;

pub(crate) use assumption::{Assumption, Obstruction};
pub(crate) use hazard::Hazard;
pub(crate) use outcome::steps_of;
pub use outcome::{of_prediction, outcome_of, set_outcome};
pub use summary::of_actions;
pub use text::{
    connection_text, details_text, effect_text, forecast_text, kill_warnings, miss_heading, outcome_text, repair_warnings,
    stop_warning, stopping_text,
};
