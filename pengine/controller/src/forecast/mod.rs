//! What a forecast takes for granted, and all words for forecasts. The core makes them.

mod assumption;
mod outcome;
mod text;

pub(crate) use assumption::{Assumption, Obstruction};
pub(crate) use outcome::steps_of;
pub use outcome::{of_prediction, outcome_of, set_outcome};
pub use text::{
    connection_text, details_text, effect_text, forecast_text, kill_warnings, miss_heading, outcome_text, repair_warnings,
    stop_warning, stopping_text,
};
