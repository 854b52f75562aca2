//! Keeps out of the document what other nodes and programs could not read again.

use crate::rejection::Rejection;
use pengine::agent::SecretNames;
use pengine::cib::storable::{as_stored, check_element, check_name, check_value};
use pengine::cib::{ElementRef, write_xml};
use pengine::{Cib, Settings};

/// A configuration travels to the other nodes in one message, and they drop messages of more than 256 MiB.
pub(super) const MAX_CONFIGURATION_MIB: usize = 64;

/// Linux runs no program with an environment variable of 128 KiB. Even the stop would fail, and get one node after the other fenced.
const MAX_PARAMETER_KIB: usize = 127;

/// The names of the parameters and meta-attributes that no agent can get.
fn oversized_parameters(cib: &Cib) -> impl Iterator<Item = &str> {
    let sections = ["resources", "rsc_defaults", "op_defaults"].into_iter().filter_map(|name| cib.section(name));
    let is_oversized = |pair: &ElementRef<'_>| pair.attr("value").is_some_and(|value| value.len() > MAX_PARAMETER_KIB << 10);
    sections.flat_map(ElementRef::descendants).filter(is_oversized).filter_map(|pair| pair.attr("name"))
}

/// Puts the present secrets in the place of their masks, whichever program has written these.
pub(super) fn keep_masked_secrets(before: &Cib, after: &mut Cib) -> Result<(), Rejection> {
    let root = after.root().element_id();
    SecretNames::unmask(after.tree_mut(), root, before.root()).map_err(|masked| Rejection::Mistake(masked.to_string()))
}

/// Checks a changed configuration. One that was beyond a limit before can still be changed.
pub(super) fn check_configuration(before: &Cib, after: &Cib, now: i64) -> Result<(), Rejection> {
    after.check_limits_since(before, &Settings { now, ..Settings::default() }).map_err(Rejection::PastLimit)?;
    if let Err(problem) = check_element(after.root())
        && check_element(before.root()).err().as_ref() != Some(&problem)
    {
        return Err(problem.into());
    }
    if let Some(name) = oversized_parameters(after).find(|name| oversized_parameters(before).all(|known| known != *name)) {
        return Err(Rejection::HugeParameter { name: name.to_owned(), most_kib: MAX_PARAMETER_KIB });
    }
    Ok(())
}

/// Checks the size of a whole configuration. One that was too large before can still be changed.
pub(super) fn check_size(before: &Cib, after: &Cib) -> Result<(), Rejection> {
    let size = |cib: &Cib| cib.root().child("configuration").map_or(0, |section| write_xml(section).len());
    let new_size = size(after);
    if new_size > MAX_CONFIGURATION_MIB << 20 && new_size > size(before) {
        return Err(Rejection::HugeConfiguration { most_mib: MAX_CONFIGURATION_MIB });
    }
    Ok(())
}

/// The value that a transient attribute gets. Agents store the output of programs there, and a refusal would fail their monitors. So
/// forbidden characters in the value are replaced.
pub(super) fn transient_value(name: &str, value: Option<&str>) -> Result<Option<String>, Rejection> {
    let Some(value) = value.map(as_stored) else { return Ok(None) };
    check_value(name, name).and_then(|()| check_value(name, &value))?;
    Ok(Some(value.into_owned()))
}

/// Checks an attribute of a ticket. Its name becomes that of an XML attribute.
pub(super) fn check_ticket_attribute(name: &str, value: &str) -> Result<(), Rejection> {
    check_name(name).and_then(|()| check_value(name, value)).map_err(Rejection::from)
}
