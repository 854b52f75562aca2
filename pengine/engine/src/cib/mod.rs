//! The CIB: parses and upgrades the document, and reads its options, name-value sets, rules and times.

mod attributes;
mod configured;
mod data_uses;
mod datetime;
mod document;
// Only the programs of this project need it.
#[doc(hidden)]
pub mod edit;
mod editable;
mod escape;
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
#[doc(hidden)]
pub mod storable;
mod ties;
mod tree;
mod upgrade;
mod version;
mod write;

pub use datetime::{TimeZone, TimeZoneError, format_utc, parse_epoch_seconds};
pub use document::{Cib, CibError};
pub use editable::EditableCib;
pub use escape::{Escaped, xml_id};
pub use ignored_options::{UnheededOption, unheeded_options};
pub use interval::parse_interval_ms;
pub use name_values::NameValues;
pub use rules::{Agent, LocationInput, NextChange, RuleInput};
pub use scalar::{is_true, parse_bool};
pub use score::{HealthWords, Score};
pub use sets::{IdScope, read_sets};
pub(crate) use tree::{Change, Watch};
pub use tree::{ElementId, ElementRef, Tree};
pub use version::FEATURE_SET;
pub use write::write_xml;

// Only the programs of this project need these.
#[doc(hidden)]
pub use data_uses::{DataUse, untied_data_uses};
#[doc(hidden)]
pub use single_units::single_unit;
#[doc(hidden)]
pub use {configured::ConfiguredResource, datetime::parse_configured_time, document::TIME_ZONE, monitor_on_exit::MonitorOnExit};

// Programs that use the library don't need these items. They stay public, because earlier versions had them.
#[doc(hidden)]
pub use escape::write_attribute;
#[doc(hidden)]
pub use ignored_options::UNHEEDED_OPTIONS;
#[doc(hidden)]
pub use interval::{ms_to_seconds, parse_time_ms, parse_timeout_ms};
#[doc(hidden)]
pub use names::{compare_names, is_instance};
#[doc(hidden)]
pub use option_table::{Accepts, KnownOption, OTHER_OPTIONS, SCHEDULER_OPTIONS, option_names};
#[doc(hidden)]
pub use options::{HealthStrategy, NoQuorumPolicy, Options, PlacementStrategy};
#[cfg(feature = "configure")]
pub(crate) use rules::date_passes;
pub(crate) use rules::passes_with;
#[doc(hidden)]
pub use rules::{expand_submatches, rule_passes};
#[doc(hidden)]
pub use scalar::{LeadingInteger, leading_integer, parse_integer};
#[doc(hidden)]
#[cfg(feature = "check")]
pub(crate) use setting_table::ON_FAIL;
pub use setting_table::{CLONE_ATTRIBUTES, FENCE_PARAMETERS, META_ATTRIBUTES};
#[doc(hidden)]
pub use setting_table::{ELEMENT_ATTRIBUTES, RARE_ATTRIBUTES};
#[doc(hidden)]
pub use ties::{RESOURCE_REFERENCES, Tie, TieGraph, TieKind, makes_node, names_in, resources_share_capacity};
#[doc(hidden)]
pub use tree::Element;
#[doc(hidden)]
pub use version::compare_versions;

#[doc(hidden)]
pub use attributes::attributes_of;
use datetime::DateTime;
#[cfg(feature = "check")]
pub(crate) use document::parse_document;
#[cfg(feature = "configure")]
pub(crate) use document::parse_tree;
pub(crate) use escape::write_escaped;
pub(crate) use interval::whole_minutes_text;
pub(crate) use option_table::other_option_name;
pub(crate) use options::{OptionProblem, option_problems};
