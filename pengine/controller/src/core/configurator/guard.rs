//! Refuses a change that gives the configuration a new error. Errors that it had before block nothing.

use pengine::agent::floating_addresses;
use pengine::check::{
    Code, Finding, changed_parts, check_change, name_problem, new_findings, node_attribute_doubt, node_attribute_problem,
    ticket_typo,
};
use pengine::cib::{ConfiguredResource, ElementRef};
use pengine::{Cib, Severity};
use pengine_control::{AgentRequest, Change, CibChange, NodeChange};
use serde::{Deserialize, Serialize};

use super::{ConfigurationChange, PendingChange};
use crate::core::acl::check_records_in_draft;
use crate::core::context::Context;
use crate::core::{Draft, acls_are_enabled};
use crate::rejection::Rejection;

/// How many errors a refusal names.
const NAMED: usize = 5;

/// The errors that keep a change from being made.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub enum Checks {
    /// All errors of `pengine check`, and typos.
    #[default]
    All,
    /// Only those that make the document invalid, or have a value or a reference that the cluster can't use.
    Validity,
    /// None.
    Nothing,
}

impl Checks {
    /// Whether a finding keeps a change from being made.
    #[must_use]
    pub fn refuse(self, finding: &Finding) -> bool {
        let is_doubtful = matches!(
            finding.code,
            Code::ContradictingLocations
                | Code::ContradictingColocations
                | Code::ContradictingRoles
                | Code::DuplicateOperation
                | Code::ImpossibleColocation
                | Code::OrderingLoop
                | Code::RunsNowhere
                | Code::UnofferedUtilization
        );
        finding.severity == Severity::Error && (self == Self::All || self == Self::Validity && !is_doubtful)
    }

    /// Fails for a node attribute that the cluster would read otherwise than it is meant.
    pub(in crate::core) fn check_attribute(self, name: &str, value: Option<&str>) -> Result<(), Rejection> {
        let problem = value
            .filter(|_| self != Self::Nothing)
            .and_then(|value| name_problem(name).or_else(|| node_attribute_problem(name, value)));
        problem.map_or(Ok(()), |reason| Err(Rejection::Mistake(reason)))
    }

    /// The same for the attributes that a change sets. Also fails for a typo in the name of an attribute or a ticket.
    pub(in crate::core) fn check_names(self, change: &Change, cib: &Cib) -> Result<(), Rejection> {
        let typo = match change {
            Change::Node { change: NodeChange::Attribute { name, value, .. }, .. } => {
                self.check_attribute(name, value.as_deref())?;
                // An attribute that a node has already is in use.
                let is_new = || !cib.root().descendants().any(|pair| pair.attr("name") == Some(name));
                node_attribute_doubt(name).filter(|_| value.is_some() && is_new())
            }
            Change::Ticket { ticket, .. } => ticket_typo(cib, ticket),
            Change::Several { changes, .. } => return changes.iter().try_for_each(|change| self.check_names(change, cib)),
            _ => None,
        };
        match typo.filter(|_| self == Self::All) {
            Some(typo) => Err(Rejection::Typo(typo)),
            None => Ok(()),
        }
    }
}

/// Commands for resources and nodes write only valid things. A ban may leave a resource no node: that is what it is for.
pub(in crate::core) fn may_write_anything(change: &Change) -> bool {
    match change {
        Change::Cib(_) => true,
        Change::Several { changes, .. } => changes.iter().any(may_write_anything),
        _ => false,
    }
}

/// Fails if a change brings a name that no pair may have. Those that are stored already may stay.
fn check_new_names(before: &Cib, after: &Cib) -> Result<(), Rejection> {
    let new = pair_names(after).find_map(|name| name_problem(name).filter(|_| pair_names(before).all(|known| known != name)));
    new.map_or(Ok(()), |problem| Err(Rejection::UnusableName(problem)))
}

fn pair_names(cib: &Cib) -> impl Iterator<Item = &str> {
    let elements = cib.root().children_named("configuration").flat_map(ElementRef::descendants);
    elements.filter(|element| element.name() == "nvpair").filter_map(|pair| pair.attr("name"))
}

/// Fails if a change gives a resource an address that corosync uses for a node. The agent would find the address and report the resource
/// as running, and its first stop would cut that node off.
fn check_new_addresses(context: &Context, after: &Cib) -> Result<(), Rejection> {
    let Some(corosync) = context.members.corosync() else { return Ok(()) };
    for (resource, address) in addresses_in(after) {
        if let Some(node) = corosync.addresses.get(&address)
            && !addresses_in(context.document.cib()).iter().any(|(_, known)| *known == address)
        {
            return Err(Rejection::AddressOfNode { resource: resource.to_owned(), address, node: node.clone() });
        }
    }
    Ok(())
}

/// The id of each primitive that has a floating address, with that address.
fn addresses_in(cib: &Cib) -> Vec<(&str, String)> {
    let mut found = Vec::new();
    for primitive in cib.resources().into_iter().flat_map(ElementRef::descendants).filter(|at| at.name() == "primitive") {
        for address in floating_addresses(ConfiguredResource::of(primitive)) {
            found.push((primitive.id().unwrap_or_default(), address.to_string()));
        }
    }
    found
}

pub(super) fn check_findings(context: &Context, pending: &PendingChange, draft: &Draft) -> Result<(), Rejection> {
    let before = context.document.before(draft);
    check_records_in_draft(before, &draft.cib)?;
    let checks = pending.terms.checks;
    if checks != Checks::Nothing {
        check_new_names(before, &draft.cib)?;
        check_new_addresses(context, &draft.cib)?;
    }
    let is_checked = match &pending.change {
        ConfigurationChange::Command(change) => may_write_anything(change),
        ConfigurationChange::Patch { is_checked, .. } => !is_checked,
        ConfigurationChange::Agent(request) => matches!(request, AgentRequest::SetOption { .. }),
        ConfigurationChange::Move(..)
        | ConfigurationChange::AgentCommand(_)
        | ConfigurationChange::ReconcileNodes
        | ConfigurationChange::StartState { .. } => false,
    };
    if !is_checked || checks == Checks::Nothing {
        return Ok(());
    }
    let draft = &context.document.whole(draft);
    let added = |[before, after]: [String; 2]| match checks {
        Checks::All => check_change(&before, &after, Some(context.document.cib()), context.now.epoch_s),
        _ => new_findings(&before, &after, context.now.epoch_s),
    };
    // Only the whole configuration gives an error its right words.
    let in_parts = changed_parts(context.document.cib(), &draft.cib).map(added);
    let in_parts = in_parts.filter(|found| !found.iter().any(|finding| checks.refuse(finding)));
    let mut errors = in_parts.unwrap_or_else(|| added([context.document.configuration(), draft.configuration()]));
    if let ConfigurationChange::Command(Change::Cib(CibChange::Replace { xml, .. })) = &pending.change
        && !errors.iter().any(|finding| checks.refuse(finding))
        && !draft.cib.root().attr("validate-with").is_some_and(|schema| xml.contains(schema))
    {
        // The upgrade from an older schema drops what it can't use, such as a pair with a misspelt `value`.
        errors = new_findings(&context.document.configuration(), xml, context.now.epoch_s);
        errors.retain(|finding| finding.code == Code::UnknownAttribute);
    }
    errors.retain(|finding| checks.refuse(finding));
    if errors.is_empty() {
        return Ok(());
    }
    // A suggestion may name something that the user may not read.
    let hides = pending.by.limited.is_some() && acls_are_enabled(context.document.cib());
    let describe = |Finding { message, id, code, .. }: &Finding| {
        let message = message.split_once("; did you mean").filter(|_| hides).map_or(message.as_str(), |(first, _)| first);
        let place = id.as_ref().map_or_else(String::new, |id| format!("in '{id}': "));
        format!("{place}{message} [{}]", code.name())
    };
    let more = errors.len().checked_sub(NAMED).filter(|&more| more > 0).map(|more| format!("and {more} more"));
    Err(Rejection::Findings(errors.iter().take(NAMED).map(describe).chain(more).collect()))
}
