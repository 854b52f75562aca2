//! Access control lists: what a user may read and change.
//!
//! The lists name parts of the document. So every request is judged by the parts that it shows or changes.

mod comparison;
mod digests;
mod records;
mod remotes;
mod rights;
#[cfg(test)]
mod tests;
mod view;

use std::fmt;

use pengine::Cib;
use pengine::cib::ElementRef;
use pengine_control::{AgentRequest, Change, CibChange, Lifetime, Refusal};
use serde::{Deserialize, Serialize};

use super::calls::changes::state_changes_for;
use super::calls::outcome::document_after;
use super::configurator::{ConfigurationChange, draft};
use super::context::Context;
use super::{Ask, Call, Caller, Draft, Mode, StateChange};
use crate::rejection::{Rejection, SEE_CONFIGURATION};
use rights::{Rights, Table};

pub use digests::has_digests;
pub(super) use records::check_draft as check_records_in_draft;
pub(super) use remotes::check_draft as check_draft_of_remote;
pub use rights::are_enabled;

/// A user who requests something.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Requester {
    /// The user's name, or number if it has none.
    pub user: String,
    /// The names of all their groups.
    pub groups: Vec<String>,
}

impl Requester {
    /// Whether this user may do anything, whatever the lists say.
    #[must_use]
    pub fn is_unlimited(&self) -> bool {
        matches!(self.user.as_str(), "root" | "hacluster")
    }
}

impl fmt::Display for Requester {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.user)
    }
}

/// The message for users who may not see the state.
const SEE_STATE: &str = "view the cluster's status. That requires read access to all nodes, all resources and the 'status' \
    section";
/// The message for users who may read nothing.
const READ_ANYTHING: &str = "read any part of the configuration";
/// The elements that the state shows.
const SHOWN: [&str; 7] = ["node", "node_state", "primitive", "group", "clone", "master", "bundle"];

/// How to answer a call.
pub(super) enum Permitted {
    /// In full.
    Fully,
    /// With the part of the document that the user may read.
    PartOf(Box<Cib>),
}

/// Judges a call by the access control lists. If it replaces the document, adds the parts that the user couldn't see.
pub(super) fn permit(context: &Context, call: &mut Call) -> Result<Permitted, Rejection> {
    if let Some(remote) = &call.by.remote {
        remotes::check_call(context, remote, call)?;
    }
    records::check_call(call)?;
    let Some(requester) = call.by.limited.clone() else { return Ok(Permitted::Fully) };
    let Some(rights) = Rights::of(context.document.cib(), &requester)? else { return Ok(Permitted::Fully) };
    let changes = match &mut call.what {
        Ask::Change(change) | Ask::Preview(change) => std::slice::from_mut(change),
        Ask::Outcome { changes, .. } => changes.as_mut_slice(),
        _ => &mut [],
    };
    for change in changes {
        match change {
            Change::Several { changes, .. } => changes.iter_mut().for_each(|change| add_hidden(context, &rights, change)),
            change => add_hidden(context, &rights, change),
        }
    }
    check_call(context, &requester, &rights, call)
}

/// The part of the document that a caller may read. None if the lists don't limit the caller.
pub(super) fn readable_part(context: &Context, by: &Caller) -> Result<Option<Cib>, Rejection> {
    let cib = context.document.cib();
    let Some(requester) = &by.limited else { return Ok(None) };
    let Some(rights) = Rights::of(cib, requester)? else { return Ok(None) };
    view::readable(cib, cib, &rights.table(cib)?).map(Some).ok_or_else(|| forbidden(requester, READ_ANYTHING))
}

fn add_hidden(context: &Context, rights: &Rights, change: &mut Change) {
    if let Change::Cib(CibChange::Replace { xml, .. }) = change
        && let (Ok(given), Ok(table)) = (Cib::parse(xml.clone()), rights.table(context.document.cib()))
    {
        *xml = view::with_hidden_parts(context.document.cib(), &table, given).to_xml();
    }
}

/// The part of the outcome of some changes that a user may read. The user must be allowed to make the changes.
fn check_outcome(context: &Context, requester: &Requester, rights: &Rights, changes: &[Change]) -> Result<Permitted, Rejection> {
    let outcome = document_after(context, changes)?;
    let (before, after) = (context.document.cib(), outcome.cib());
    allow(before, after, requester)?;
    let mut table = rights.table(after)?;
    // A permission may depend on what the user can change. A trial must not show more than the document does now.
    comparison::keep_hidden(before, &rights.table(before)?, after, &mut table);
    let part = view::readable(after, before, &table).ok_or_else(|| forbidden(requester, READ_ANYTHING))?;
    Ok(Permitted::PartOf(Box::new(part)))
}

fn check_call(context: &Context, requester: &Requester, rights: &Rights, call: &Call) -> Result<Permitted, Rejection> {
    let cib = context.document.cib();
    let table = rights.table(cib)?;
    let needs = |is_allowed: bool, what: &str| {
        if is_allowed { Ok(Permitted::Fully) } else { Err(forbidden(requester, what)) }
    };
    if let Mode::Try(_) = call.mode {
        // The rehearsal asks the lists again for all that is no command.
        needs(may_see_state(cib, &table), SEE_STATE)?;
        return call.what.command().map_or(Ok(()), |change| check_change(context, requester, &change)).map(|()| Permitted::Fully);
    }
    let needs_everything = || needs(table.writes_all(cib), "make this request. It requires write access to the whole CIB");
    match &call.what {
        Ask::Cib { .. } => match view::readable(cib, cib, &table) {
            Some(cib) => Ok(Permitted::PartOf(Box::new(cib))),
            None => needs(false, READ_ANYTHING),
        },
        Ask::Configurations => needs(
            table.reads_all(cib),
            "view earlier configurations. That requires read access to the whole \
            CIB",
        ),
        Ask::Outcome { changes, .. } => check_outcome(context, requester, rights, changes),
        Ask::Preview(change) => {
            needs(table.reads_all(cib), "preview a change. That requires read access to the whole CIB")?;
            check_change(context, requester, change).map(|()| Permitted::Fully)
        }
        Ask::Change(_) | Ask::Move(_) | Ask::Refresh { .. } | Ask::RestartOn { .. } | Ask::Fence(_) => {
            let states = call.what.command().map(|change| state_changes_for(context, &change)).transpose()?;
            check_states(context, requester, &states.unwrap_or_default()).map(|()| Permitted::Fully)
        }
        // The first is refused for everybody. Changes of the configuration are checked when they are made.
        Ask::Unsupported { .. }
        | Ask::Patch(_)
        | Ask::SetMatchingAttributes { lifetime: Lifetime::Forever, .. }
        | Ask::Agent(
            AgentRequest::SetOption { .. }
            | AgentRequest::SetUtilization { .. }
            | AgentRequest::SetAttribute { lifetime: Lifetime::Forever, private: false, .. },
        ) => Ok(Permitted::Fully),
        what if what.is_change() => needs_everything(),
        Ask::Agent(AgentRequest::GetOption { .. }) => needs(
            table.reads(cib.section("crm_config")),
            "read cluster options. That requires read access to the whole \
                'crm_config' section",
        ),
        Ask::Agent(AgentRequest::GetParameter { resource, .. }) => {
            let mut resources = cib.section("resources").into_iter().flat_map(ElementRef::descendants);
            let resource = resources.find(|at| at.id() == Some(resource));
            let may_read = resource.is_some_and(|resource| table.reads(Some(resource)));
            needs(may_read, "read this parameter. That requires read access to the whole resource")
        }
        Ask::Agent(AgentRequest::GetAttribute { name, .. }) if digests::has_digests(name) => {
            needs(table.reads_all(cib), "read parameter digests. That requires read access to the whole CIB")
        }
        _ => needs(may_see_state(cib, &table), SEE_STATE),
    }
}

/// Fails if a user may not make a change.
pub(super) fn check_change(context: &Context, requester: &Requester, change: &Change) -> Result<(), Rejection> {
    match &state_changes_for(context, change)?[..] {
        [] => check_draft(context, requester, &draft(context, &ConfigurationChange::Command(change.clone()))?),
        states => check_states(context, requester, states),
    }
}

fn check_states(context: &Context, requester: &Requester, states: &[StateChange]) -> Result<(), Rejection> {
    states.iter().try_for_each(|state| allow_change(context.document.cib(), &context.document.with(state), requester))
}

/// Fails if a user may not make the configuration of a draft.
pub(super) fn check_draft(context: &Context, requester: &Requester, draft: &Draft) -> Result<(), Rejection> {
    let after = context.document.with_draft(draft)?;
    allow_change(context.document.cib(), &after, requester)
}

/// Fails if a user may not raise the version without another change. The version is in the attributes of the root.
pub(super) fn check_new_version(context: &Context, requester: &Requester, draft: &Draft) -> Result<(), Rejection> {
    let (cib, no_rights) = (context.document.cib(), Table::default());
    let after = context.document.with_draft(draft)?;
    let changes_an_element = comparison::forbidden(cib, &no_rights, &after, &no_rights).is_some();
    match Rights::of(cib, requester)? {
        Some(rights) if !changes_an_element && !rights.table(cib)?.may_write(cib.root().element_id()) => {
            Err(forbidden(requester, "increase the CIB's epoch or admin_epoch. That requires write access to the <cib> element"))
        }
        _ => Ok(()),
    }
}

/// Whether the lists let a user change nothing. Lists that can't be used allow nothing either.
#[must_use]
pub fn may_only_read(cib: &Cib, requester: &Requester) -> bool {
    match Rights::of(cib, requester) {
        Ok(rights) => rights.is_some_and(|rights| rights.are_read_only()),
        Err(_) => true,
    }
}

/// Fails if a user may not follow events.
///
/// # Errors
///
/// The lists don't allow it, or can't be used.
pub fn may_follow(cib: &Cib, requester: &Requester) -> Result<(), Refusal> {
    match Rights::of(cib, requester)? {
        Some(rights) if !may_see_state(cib, &rights.table(cib)?) => Err(forbidden(requester, SEE_STATE).into()),
        _ => Ok(()),
    }
}

/// Fails if a user may not turn one document into another.
fn allow(before: &Cib, after: &Cib, requester: &Requester) -> Result<(), Rejection> {
    let Some(rights) = Rights::of(before, requester)? else { return Ok(()) };
    // New elements are judged by their place, and by the lists before the change.
    let tables = (rights.table(before)?, rights.table(after)?);
    let element = comparison::forbidden(before, &tables.0, after, &tables.1);
    element.map_or(Ok(()), |element| Err(forbidden(requester, &format!("change {element}"))))
}

/// The same for a request that takes effect. Even if no element differs, it may push real changes out of the saved configurations and inputs.
fn allow_change(before: &Cib, after: &Cib, requester: &Requester) -> Result<(), Rejection> {
    allow(before, after, requester)?;
    match Rights::of(before, requester)? {
        Some(rights) if rights.are_read_only() => Err(forbidden(requester, "change anything")),
        _ => Ok(()),
    }
}

/// A refusal without names that the user may not know.
pub(super) fn without_names(refusal: Rejection) -> Rejection {
    match refusal {
        Rejection::General(Refusal::Unknown { what, id, .. }) => {
            Refusal::Unknown { what, id, known: SEE_CONFIGURATION.to_owned() }.into()
        }
        refusal => refusal,
    }
}

fn forbidden(requester: &Requester, what: &str) -> Rejection {
    Rejection::Forbidden { user: requester.to_string(), what: what.to_owned() }
}

/// Whether a user may see the state. The state shows no parameters, so this takes only the right to know all nodes and
/// resources.
fn may_see_state(cib: &Cib, table: &Table) -> bool {
    let mut sections = ["nodes", "resources", "status"].into_iter().filter_map(|name| cib.section(name));
    let is_shown = |element: &ElementRef<'_>| SHOWN.contains(&element.name());
    sections.all(|section| {
        let may_read = |element: ElementRef<'_>| table.may_read(element.element_id());
        may_read(section) && section.descendants().filter(is_shown).all(may_read)
    })
}
