//! Access control lists: what a user may read and change.
//!
//! The lists name parts of the document. So every request is judged by the parts that it shows or changes.

mod comparison;
mod digests;
mod rights;
#[cfg(test)]
mod tests;
mod view;

use std::fmt;

use pengine::Cib;
use pengine::cib::ElementRef;
use pengine_control::{AgentRequest, Change, CibChange, ExtendedRequest, Lifetime, Refusal, Reply, Request};
use serde::{Deserialize, Serialize};

use super::configuration::ConfigurationChange;
use super::{Core, Draft, RequestId, RequestSource};
use rights::{Rights, Table};

pub use rights::are_enabled;

/// A user who requests something.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Requester {
    /// The user's name, or number if it has none.
    pub user: String,
    /// The names of all their groups.
    pub groups: Vec<String>,
}

impl fmt::Display for Requester {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.user)
    }
}

/// The message for users who may not see the state.
const SEE_STATE: &str = "see the state: that needs the right to read all nodes, all resources and 'status'";
/// The message for users who may read nothing.
const READ_ANYTHING: &str = "read any part of the configuration";
/// The elements that the state shows.
const SHOWN: [&str; 7] = ["node", "node_state", "primitive", "group", "clone", "master", "bundle"];

/// How to answer a request.
enum Permitted {
    /// In full.
    Fully,
    /// With the part of the document that the user may read.
    PartOf(Box<Cib>),
}

impl Core {
    /// Answers somebody whom access control lists may limit.
    pub(super) fn answer_for(&mut self, source: &RequestSource, request: RequestId, what: Request) {
        let Some(requester) = &source.limited else { return self.answer(request, source, what) };
        let (judged, what) = match Rights::of(self.document.cib(), requester) {
            Ok(None) => (Ok(Permitted::Fully), what),
            Ok(Some(rights)) if source.details.extended.as_deref() == Some(&ExtendedRequest::Configurations) => {
                (self.check_saved_configurations(requester, &rights), what)
            }
            Ok(Some(rights)) => {
                let what = self.with_hidden(&rights, what);
                (self.check_request(requester, &rights, &what), what)
            }
            Err(refusal) => (Err(refusal), what),
        };
        match (judged, what) {
            (Ok(Permitted::Fully), what) => self.answer(request, source, what),
            (Ok(Permitted::PartOf(cib)), what) => {
                let section = if let Request::Cib { section } = what { section } else { None };
                let reply = self.text_of(&cib, section.as_deref()).unwrap_or_else(Reply::Refused);
                self.reply_to(Some(request), reply);
            }
            (Err(refusal), _) => self.reply_to(Some(request), Reply::Refused(without_names(refusal))),
        }
    }

    /// If a request replaces the document, adds the parts that the user couldn't see.
    fn with_hidden(&self, rights: &Rights, mut what: Request) -> Request {
        let changes = match &mut what {
            Request::Change { change, .. } | Request::Preview { change } => std::slice::from_mut(change),
            Request::Outcome { changes } => changes.as_mut_slice(),
            _ => return what,
        };
        for change in changes {
            match change {
                Change::Several { changes, .. } => changes.iter_mut().for_each(|change| self.add_hidden(rights, change)),
                change => self.add_hidden(rights, change),
            }
        }
        what
    }

    fn add_hidden(&self, rights: &Rights, change: &mut Change) {
        if let Change::Cib(CibChange::Replace { xml, .. }) = change
            && let (Ok(given), Ok(table)) = (Cib::parse(xml.clone()), rights.table(self.document.cib()))
        {
            *xml = view::with_hidden_parts(self.document.cib(), &table, given).to_xml();
        }
    }

    /// The part of the outcome of some changes that a user may read. The user must be allowed to make the changes.
    fn check_outcome(&mut self, requester: &Requester, rights: &Rights, changes: &[Change]) -> Result<Permitted, Refusal> {
        let outcome = self.outcome(changes.to_vec())?;
        let (before, after) = (self.document.cib(), outcome.cib());
        allow(before, after, requester)?;
        let mut table = rights.table(after)?;
        // A permission may depend on what the user can change. A trial must not show more than the document does now.
        comparison::keep_hidden(before, &rights.table(before)?, after, &mut table);
        let part = view::readable(after, before, &table).ok_or_else(|| forbidden(requester, READ_ANYTHING))?;
        Ok(Permitted::PartOf(Box::new(part)))
    }

    fn check_saved_configurations(&self, requester: &Requester, rights: &Rights) -> Result<Permitted, Refusal> {
        let cib = self.document.cib();
        if rights.table(cib)?.reads_all(cib) {
            return Ok(Permitted::Fully);
        }
        Err(forbidden(requester, "see earlier configurations: that needs the right to read everything"))
    }

    fn check_request(&mut self, requester: &Requester, rights: &Rights, what: &Request) -> Result<Permitted, Refusal> {
        let cib = self.document.cib();
        let table = rights.table(cib)?;
        let needs = |is_allowed: bool, what: &str| {
            if is_allowed { Ok(Permitted::Fully) } else { Err(forbidden(requester, what)) }
        };
        match what {
            Request::Cib { .. } => match view::readable(cib, cib, &table) {
                Some(cib) => Ok(Permitted::PartOf(Box::new(cib))),
                None => needs(false, READ_ANYTHING),
            },
            Request::Outcome { changes } => self.check_outcome(requester, rights, changes),
            Request::Status | Request::Health | Request::Follow | Request::Metrics => {
                needs(may_see_state(cib, &table), SEE_STATE)
            }
            Request::Change { change, dry_run: true } => {
                needs(may_see_state(cib, &table), SEE_STATE)?;
                self.check_change(requester, change).map(|()| Permitted::Fully)
            }
            Request::Preview { change } => {
                needs(table.reads_all(cib), "see the configuration with a change in it: that needs the right to read all of it")?;
                self.check_change(requester, change).map(|()| Permitted::Fully)
            }
            Request::Change { change, dry_run: false } => {
                self.check_states(requester, &self.state_changes_for(change)?).map(|()| Permitted::Fully)
            }
            // This is refused for everybody.
            Request::OnBehalf { .. } => Ok(Permitted::Fully),
            // Changes of the configuration are checked when they are made.
            Request::Agent(
                AgentRequest::SetOption { .. }
                | AgentRequest::SetUtilization { .. }
                | AgentRequest::SetAttribute { lifetime: Lifetime::Forever, private: false, .. },
            ) => Ok(Permitted::Fully),
            Request::Agent(request) if request.needs_write() => {
                needs(table.writes_all(cib), "do this: it needs the right to change everything")
            }
            Request::Agent(AgentRequest::GetOption { .. }) => {
                needs(table.reads(cib.section("crm_config")), "see options: that needs the right to read all of 'crm_config'")
            }
            Request::Agent(AgentRequest::GetParameter { resource, .. }) => {
                let mut resources = cib.section("resources").into_iter().flat_map(ElementRef::descendants);
                let resource = resources.find(|at| at.id() == Some(resource));
                let may_read = resource.is_some_and(|resource| table.reads(Some(resource)));
                needs(may_read, "see this: that needs the right to read all of the resource")
            }
            Request::Agent(AgentRequest::GetAttribute { name, .. }) if digests::has_digests(name) => {
                needs(table.reads_all(cib), "see digests of parameters: that needs the right to read everything")
            }
            Request::Agent(_) => needs(may_see_state(cib, &table), SEE_STATE),
        }
    }

    /// Fails if a user may not make a change.
    fn check_change(&self, requester: &Requester, change: &Change) -> Result<(), Refusal> {
        match &self.state_changes_for(change)?[..] {
            [] => self.check_draft(requester, &self.draft(&ConfigurationChange::Command(change.clone()))?),
            states => self.check_states(requester, states),
        }
    }

    fn check_states(&self, requester: &Requester, states: &[super::StateChange]) -> Result<(), Refusal> {
        states.iter().try_for_each(|state| allow_change(self.document.cib(), &self.document.with(state), requester))
    }

    /// Fails if a user may not make the configuration of a draft.
    pub(super) fn check_draft(&self, requester: &Requester, draft: &Draft) -> Result<(), Refusal> {
        let after = self.document.with_draft(draft).map_err(|error| Refusal::Invalid { reason: error.to_string() })?;
        allow_change(self.document.cib(), &after, requester)
    }

    /// Fails if a user may not raise the version without another change. The version is in the attributes of the root.
    pub(super) fn check_new_version(&self, requester: &Requester, draft: &Draft) -> Result<(), Refusal> {
        let (cib, no_rights) = (self.document.cib(), Table::default());
        let after = self.document.with_draft(draft).map_err(|error| Refusal::Invalid { reason: error.to_string() })?;
        let changes_an_element = comparison::forbidden(cib, &no_rights, &after, &no_rights).is_some();
        match Rights::of(cib, requester)? {
            Some(rights) if !changes_an_element && !rights.table(cib)?.may_write(cib.root().element_id()) => {
                Err(forbidden(requester, "raise the version: that needs the right to write <cib>"))
            }
            _ => Ok(()),
        }
    }
}

/// Fails if a user may not follow events.
///
/// # Errors
///
/// The lists don't allow it, or can't be used.
pub fn may_follow(cib: &Cib, requester: &Requester) -> Result<(), Refusal> {
    match Rights::of(cib, requester)? {
        Some(rights) if !may_see_state(cib, &rights.table(cib)?) => Err(forbidden(requester, SEE_STATE)),
        _ => Ok(()),
    }
}

/// Fails if a user may not turn one document into another.
fn allow(before: &Cib, after: &Cib, requester: &Requester) -> Result<(), Refusal> {
    let Some(rights) = Rights::of(before, requester)? else { return Ok(()) };
    // New elements are judged by their place, and by the lists before the change.
    let tables = (rights.table(before)?, rights.table(after)?);
    let element = comparison::forbidden(before, &tables.0, after, &tables.1);
    element.map_or(Ok(()), |element| Err(forbidden(requester, &format!("change {element}"))))
}

/// The same for a request that takes effect. Even if no element differs, it may push real changes out of the saved configurations and inputs.
fn allow_change(before: &Cib, after: &Cib, requester: &Requester) -> Result<(), Refusal> {
    allow(before, after, requester)?;
    match Rights::of(before, requester)? {
        Some(rights) if rights.are_read_only() => Err(forbidden(requester, "change anything")),
        _ => Ok(()),
    }
}

/// A refusal without names that the user may not know.
pub(super) fn without_names(refusal: Refusal) -> Refusal {
    match refusal {
        Refusal::Unknown { what, id, .. } => Refusal::Unknown { what, id, known: "see 'pengine cib query'".to_owned() },
        refusal => refusal,
    }
}

fn forbidden(requester: &Requester, what: &str) -> Refusal {
    Refusal::Invalid { reason: format!("the access control lists don't let {requester} {what}") }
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
