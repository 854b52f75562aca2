//! Which program the administrator of a cluster uses.

use crate::analysis::careful::is_of_pengined;
use crate::cib::{Cib, ElementRef};

/// The program that the commands in an explanation are for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
#[non_exhaustive]
pub enum Tool {
    /// `pengine`, for a cluster of `pengined`.
    #[default]
    Pengine,
    /// `pcs`, for Pacemaker.
    Pcs,
    /// `crm`, for Pacemaker.
    Crm,
    /// A program that embeds the controller. It has no command line, so remedies are described, or named as changes.
    Library,
}

impl Tool {
    /// Guesses the program from a document. Pacemaker writes its version there, and SUSE's builds have a `+` in it.
    #[must_use]
    pub fn of(cib: &Cib) -> Self {
        let mut pairs = cib.section("crm_config").into_iter().flat_map(ElementRef::descendants);
        match pairs.find(|pair| pair.attr("name") == Some("dc-version")).and_then(|pair| pair.attr("value")) {
            Some(version) if !is_of_pengined(cib) => {
                if version.contains('+') {
                    Self::Crm
                } else {
                    Self::Pcs
                }
            }
            _ => Self::Pengine,
        }
    }
}
