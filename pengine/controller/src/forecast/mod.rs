//! What a forecast takes for granted, and all words for forecasts. The core makes them.

mod assumption;
mod text;

pub(crate) use assumption::{Assumption, Obstruction};
pub use text::{
    connection_text, details_text, effect_text, forecast_text, kill_warnings, miss_heading, outcome_text, repair_warnings,
    stop_warning, stopping_text,
};
