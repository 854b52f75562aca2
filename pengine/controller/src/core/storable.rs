//! Keeps out of the document what other nodes and programs could not read again.

use pengine::Cib;
use pengine::cib::storable::{Unstorable, as_stored, check_element, check_name, check_value};
use pengine::cib::write_xml;
use pengine_control::Refusal;

/// A configuration travels to the other nodes in one message, and they drop messages of more than 256 MiB.
const MAX_CONFIGURATION_MIB: usize = 64;

/// Checks a changed configuration. One that was beyond a limit before can still be changed.
pub(super) fn check_configuration(before: &Cib, after: &Cib) -> Result<(), Refusal> {
    if let Err(problem) = check_element(after.root())
        && check_element(before.root()).err().as_ref() != Some(&problem)
    {
        return Err(refusal(problem));
    }
    let size = |cib: &Cib| cib.root().child("configuration").map_or(0, |section| write_xml(section).len());
    let new_size = size(after);
    if new_size > MAX_CONFIGURATION_MIB << 20 && new_size > size(before) {
        let reason = format!("the configuration would be larger than {MAX_CONFIGURATION_MIB} MiB; keep large values in files");
        return Err(Refusal::Invalid { reason });
    }
    Ok(())
}

/// The value that a transient attribute gets. Agents store the output of programs there, and a refusal would fail their monitors. So
/// forbidden characters in the value are replaced.
pub(super) fn transient_value(name: &str, value: Option<&str>) -> Result<Option<String>, Refusal> {
    let Some(value) = value.map(as_stored) else { return Ok(None) };
    check_value(name, name).and_then(|()| check_value(name, &value)).map_err(refusal)?;
    Ok(Some(value.into_owned()))
}

/// Checks an attribute of a ticket. Its name becomes that of an XML attribute.
pub(super) fn check_ticket_attribute(name: &str, value: &str) -> Result<(), Refusal> {
    check_name(name).and_then(|()| check_value(name, value)).map_err(refusal)
}

fn refusal(problem: Unstorable) -> Refusal {
    Refusal::Invalid { reason: problem.to_string() }
}
