//! The CIB: parses and upgrades the document, and reads its options, name-value sets, rules and times.

mod attributes;
mod configured;
mod data_uses;
mod datetime;
mod document;
// Only the programs of this project need it.
pub mod edit;
mod editable;
mod escape;
mod health_check;
mod ignored_options;
mod interval;
mod merge;
mod monitor_on_exit;
mod name_values;
mod names;
mod option_table;
mod options;
mod rules;
mod scalar;
mod score;
mod sets;
mod setting_table;
mod single_units;
pub mod storable;
mod ties;
mod tree;
mod upgrade;
mod version;
mod write;

pub use attributes::attributes_of;
pub use configured::ConfiguredResource;
// Only the programs of this project need these.
pub use data_uses::{DataUse, untied_data_uses};
use datetime::DateTime;
pub use datetime::{TimeZone, TimeZoneError, format_utc, parse_configured_time, parse_epoch_seconds};
pub(crate) use document::Occupant;
#[cfg(feature = "check")]
pub(crate) use document::parse_document;
#[cfg(feature = "configure")]
pub(crate) use document::parse_tree;
pub use document::{Cib, CibError, TIME_ZONE};
#[cfg(feature = "check")]
#[doc(hidden)]
pub use document::{Patch, PieceIndex, Reach};
pub use editable::EditableCib;
// Programs that use the library don't need these items. They stay public, because earlier versions had them.
pub use escape::write_attribute;
pub(crate) use escape::write_escaped;
pub use escape::{Escaped, xml_id};
pub use health_check::HealthCheck;
pub use ignored_options::{UNHEEDED_OPTIONS, UnheededOption, unheeded_options};
pub(crate) use interval::whole_minutes_text;
pub use interval::{ms_to_seconds, parse_interval_ms, parse_time_ms, parse_timeout_ms};
pub use monitor_on_exit::MonitorOnExit;
pub use name_values::NameValues;
pub use names::{compare_names, is_instance};
pub(crate) use option_table::other_option_name;
pub use option_table::{Accepts, KnownOption, OTHER_OPTIONS, SCHEDULER_OPTIONS, option_names};
pub use options::{HealthStrategy, NoQuorumPolicy, Options, PlacementStrategy};
pub(crate) use options::{OptionProblem, option_problems};
#[cfg(feature = "configure")]
pub(crate) use rules::date_passes;
pub(crate) use rules::passes_with;
pub use rules::{Agent, LocationInput, NextChange, RuleInput, expand_submatches, rule_passes};
pub use scalar::{LeadingInteger, is_true, leading_integer, parse_bool, parse_integer};
pub use score::{HealthWords, Score};
pub use sets::{IdScope, read_sets};
#[cfg(feature = "check")]
pub(crate) use setting_table::ON_FAIL;
pub use setting_table::{CLONE_ATTRIBUTES, ELEMENT_ATTRIBUTES, FENCE_PARAMETERS, META_ATTRIBUTES, RARE_ATTRIBUTES};
pub use single_units::single_unit;
pub use ties::{RESOURCE_REFERENCES, Tie, TieGraph, TieKind, makes_node, names_in, resources_share_capacity};
pub(crate) use tree::{Change, Watch};
pub use tree::{Element, ElementId, ElementRef, Tree};
pub use version::{FEATURE_SET, compare_versions};
pub use write::write_xml;
