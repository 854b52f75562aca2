//! Lives whose settings are drawn from the engine's tables. Nobody knows what such a cluster should run, so `twins` compares two lives,
//! and `faults` checks what holds with any settings.

mod configuration;
mod faults;
mod life;
mod settings;
mod twins;
