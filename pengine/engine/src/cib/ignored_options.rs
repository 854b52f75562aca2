//! Cluster options that Pacemaker uses, but the node daemon `pengined` ignores.

use super::{Cib, ElementRef};

/// A cluster option that the node daemon `pengined` ignores.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct UnheededOption {
    /// The name of the option.
    pub name: &'static str,
    /// What `pengined` does instead.
    pub instead: &'static str,
}

const fn option(name: &'static str, instead: &'static str) -> UnheededOption {
    UnheededOption { name, instead }
}

const TIMEOUTS: &str = "the timeout for nodes that don't answer follows from corosync's token";
const INPUTS: &str = "the option --archive of pengined sets how many inputs are kept";

/// All ignored options, under their current and old names.
pub const UNHEEDED_OPTIONS: &[UnheededOption] = &[
    option("election-timeout", TIMEOUTS),
    option("join-integration-timeout", TIMEOUTS),
    option("crmd-integration-timeout", TIMEOUTS),
    option("join-finalization-timeout", TIMEOUTS),
    option("crmd-finalization-timeout", TIMEOUTS),
    option("load-threshold", "the number of parallel actions is limited only by node-action-limit and batch-limit"),
    option("cluster-ipc-limit", "a program that sends too many requests has to wait"),
    option("pe-error-series-max", INPUTS),
    option("pe-warn-series-max", INPUTS),
    option("pe-input-series-max", INPUTS),
    option("remove-after-stop", "the history of a resource is always kept"),
];

/// Returns the ignored options that a configuration sets.
pub fn unheeded_options(cib: &Cib) -> impl Iterator<Item = UnheededOption> {
    let names: Vec<&str> = cib
        .section("crm_config")
        .into_iter()
        .flat_map(ElementRef::descendants)
        .filter(|element| element.name() == "nvpair")
        .filter_map(|pair| pair.attr("name"))
        .collect();
    UNHEEDED_OPTIONS.iter().copied().filter(move |option| names.contains(&option.name))
}
