//! Keeps clients from changing the cluster's own records (ATTR-15).

use pengine::Cib;
use pengine::cib::ElementRef;
use pengine_control::{AgentRequest, Change, NodeChange};

use crate::core::change::records::is_own_record;
use crate::core::{Ask, Call, Caller};
use crate::rejection::Rejection;
use crate::verdict::{SET_ASIDE, UNACKNOWLEDGED};

fn is_client(caller: &Caller) -> bool {
    caller.author.is_some() || caller.remote.is_some() || caller.limited.is_some()
}

/// Fails if a client wants to set or remove a record.
pub(super) fn check_call(call: &Call) -> Result<(), Rejection> {
    match &call.what {
        _ if !is_client(&call.by) => Ok(()),
        Ask::Agent(AgentRequest::SetAttribute { name, value, .. }) => check_update(name, value.as_deref()),
        Ask::Change(Change::Several { changes, .. }) => changes.iter().try_for_each(check_change),
        Ask::Change(change) => check_change(change),
        _ => Ok(()),
    }
}

fn check_change(change: &Change) -> Result<(), Rejection> {
    match change {
        Change::Node { change: NodeChange::Attribute { name, value, .. }, .. } => check_update(name, value.as_deref()),
        _ => Ok(()),
    }
}

fn check_update(name: &str, value: Option<&str>) -> Result<(), Rejection> {
    // An administrator removes a notice about the configuration after reading it.
    if is_own_record(name) || [SET_ASIDE, UNACKNOWLEDGED].contains(&name) && value.is_some() {
        Err(Rejection::OwnRecord(name.to_owned()))
    } else {
        Ok(())
    }
}

/// Fails if an edit of the configuration gives a node a permanent attribute that could be taken for a record.
pub(in crate::core) fn check_draft(before: &Cib, after: &Cib) -> Result<(), Rejection> {
    fn records(cib: &Cib) -> impl Iterator<Item = &str> {
        let elements = cib.section("nodes").into_iter().flat_map(ElementRef::descendants);
        elements.filter_map(|pair| pair.attr("name")).filter(|name| name.starts_with('#') && is_own_record(name))
    }
    let new = records(after).find(|name| records(before).all(|known| known != *name));
    new.map_or(Ok(()), |name| Err(Rejection::OwnRecord(name.to_owned())))
}
