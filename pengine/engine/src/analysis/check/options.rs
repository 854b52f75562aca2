//! Checks the names and values of cluster options.

use super::meta::is_unknown_attribute;
use super::vocabulary::{accepts, all_options, is_option, meta_attribute};
use super::{Code, collector::FindingCollector};
use crate::base::spelling::nearest;
use crate::cib::UNHEEDED_OPTIONS;
use crate::cib::edit::OPTIONS_SET;

/// `is_of_pengined` says whether the document comes from a cluster of pengined.
pub(super) fn check(collector: &mut FindingCollector<'_>, is_of_pengined: bool) {
    for set in collector.named("cluster_property_set") {
        let is_for_options = set.attribute("id") == Some(OPTIONS_SET);
        for pair in set.descendants().filter(|pair| pair.has_tag_name("nvpair")) {
            let Some(name) = pair.attribute("name") else { continue };
            let value = pair.attribute("value").unwrap_or_default();
            if is_option(name) {
                if let Some(option) = UNHEEDED_OPTIONS.iter().find(|option| option.name == name && is_of_pengined) {
                    let message = format!("pengined ignores the option {name}, because {}", option.instead);
                    collector.note(Code::UnheededOption, pair, "name", message);
                }
                if let Some(replacement) =
                    successor(name).filter(|_| collector.follows_modern_schema() && !collector.is_upgraded())
                {
                    collector.warn(
                        Code::InvalidValue,
                        pair,
                        "name",
                        format!("{name} no longer has an effect; set {replacement} instead"),
                    );
                }
                if accepts(name, value) == Some(false) && !value.eq_ignore_ascii_case("#default") {
                    collector.note(
                        Code::InvalidValue,
                        pair,
                        "value",
                        format!("'{value}' is not a valid value for the option {name}{}", choices(name)),
                    );
                } else if let ("admission", Some(attribute)) = (name, value.strip_prefix("domain:"))
                    && is_unknown_attribute(collector, attribute)
                {
                    let message = format!("no node has the attribute '{attribute}', so the option would not check any domain");
                    collector.typo(Code::InvalidValue, pair, "value", message);
                }
            } else if meta_attribute(name).is_some_and(|known| known.distinct) {
                let message = format!("{name} is a meta-attribute of resources; a default for all belongs in rsc_defaults");
                collector.typo(Code::MisplacedSetting, pair, "name", message);
            } else {
                let similar = nearest(name, all_options());
                if similar.is_some() || is_for_options {
                    collector.unknown(
                        Code::UnknownOption,
                        (pair, "name"),
                        &format!("there is no cluster option '{name}'"),
                        similar,
                    );
                }
            }
        }
    }
}

/// The values of the options that only pengined has.
fn choices(name: &str) -> &'static str {
    match name {
        "admission" => "; use any, fits, host or domain:ATTRIBUTE",
        "preemption" => "; use lower-priority or never",
        _ => "",
    }
}

/// Where the value of a former option belongs today.
fn successor(name: &str) -> Option<&'static str> {
    Some(match name {
        "default-resource-stickiness" => "resource-stickiness in rsc_defaults",
        "default-migration-threshold" => "migration-threshold in rsc_defaults",
        "is-managed-default" => "is-managed in rsc_defaults",
        "default-action-timeout" => "timeout in op_defaults",
        _ => return None,
    })
}
