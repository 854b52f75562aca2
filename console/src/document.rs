//! The configuration that a user works on: the present one with the collected changes in it.

use std::collections::{BTreeSet, HashSet};
use std::sync::PoisonError;

use pengine::cib::{EditableCib, ElementId, ElementRef};
use pengine::crm_language::remove;
use pengine_control::{Change, CibChange, Reply, Request, Version};

use crate::app::App;
use crate::cluster::off_topic;
use crate::problem::Problem;
pub(crate) use crate::problem::editable;
use crate::session::{Draft, Edited, Rights, Session, User};

/// A configuration to work on, with the version that it comes from.
#[derive(Debug)]
pub(crate) struct WorkingCopy {
    pub(crate) text: String,
    pub(crate) version: Version,
    /// The revision of the collected changes that it contains.
    revision: u64,
}

/// Reads the configuration as it would be after the changes that the user has collected.
pub(crate) async fn working_copy(app: &App, session: &Session) -> Result<WorkingCopy, Problem> {
    let (text, version) = bring_up_to_date(app, session).await?;
    let (changes, revision): (Vec<Change>, u64) = {
        let basket = session.basket.lock().unwrap_or_else(PoisonError::into_inner);
        (basket.kept().iter().map(|draft| draft.change.clone()).collect(), basket.revision())
    };
    let text = if changes.is_empty() { text } else { outcome(app, &session.user, changes).await? };
    Ok(WorkingCopy { text, version, revision })
}

/// The same for a form that was sent. The answers to it could tell a user who may only look what a hidden value is.
pub(crate) async fn copy_to_change(app: &App, session: &Session) -> Result<WorkingCopy, Problem> {
    if session.user.rights == Rights::Look {
        return Err(Problem::Forbidden("You may look, but not change anything."));
    }
    working_copy(app, session).await
}

/// The CIB after some changes. Nothing is changed.
pub(crate) async fn outcome(app: &App, user: &User, changes: Vec<Change>) -> Result<String, Problem> {
    match app.cluster.ask(user, Request::Outcome { changes }).await? {
        Reply::Cib { xml, .. } => Ok(xml),
        other => Err(off_topic(other)),
    }
}

/// Edited configurations contain everything. If somebody else has changed the configuration since, or an earlier change was taken out, this
/// makes them again from what is there now. Returns the present CIB.
pub(crate) async fn bring_up_to_date(app: &App, session: &Session) -> Result<(String, Version), Problem> {
    let (present, version) = app.cluster.document(&session.user).await?;
    let (revision, mut drafts) = {
        let basket = session.basket.lock().unwrap_or_else(PoisonError::into_inner);
        (basket.revision(), basket.drafts().to_vec())
    };
    if renew(app, &session.user, &mut drafts, &present, version).await? {
        session.basket.lock().unwrap_or_else(PoisonError::into_inner).update(revision, drafts);
    }
    Ok((present, version))
}

/// The same for some drafts and the present CIB. Returns whether any of them was out of date.
pub(crate) async fn renew(
    app: &App,
    user: &User,
    drafts: &mut [Draft],
    present: &str,
    version: Version,
) -> Result<bool, Problem> {
    let is_present = |at: Version| (at.admin_epoch, at.epoch) == (version.admin_epoch, version.epoch);
    let is_old = |edited: &Edited| !edited.version.is_some_and(is_present);
    if !drafts.iter().filter_map(|draft| draft.edited.as_ref()).any(is_old) {
        return Ok(false);
    }
    let mut before: Vec<Change> = Vec::new();
    for draft in drafts {
        if let (Some(edited), Change::Cib(CibChange::Replace { xml, .. })) = (&mut draft.edited, &mut draft.change) {
            let text = if before.is_empty() { present.to_owned() } else { outcome(app, user, before.clone()).await? };
            let mut merged = editable(&text)?;
            let begun = editable(&edited.before)?;
            let gone = &resources(&begun) - &resources(&merged);
            let (own, present) = (editable(xml)?, merged.clone());
            merged.merge(&begun, &own);
            // A new group or clone has its members inside, and would bring one back that is gone by now.
            let back: Vec<String> = gone.intersection(&resources(&merged)).cloned().collect();
            if !back.is_empty() {
                remove(&mut merged, &back).map_err(|error| Problem::Internal(error.to_string()))?;
                draft.label += &format!(" (without {}, which no longer exists)", back.join(", "));
            }
            let mut lacks = merged.lacks_of_change(&begun, &own);
            lacks.retain(|name| !back.contains(name));
            if !lacks.is_empty() {
                let names = Vec::from_iter(lacks).join(", ");
                draft.label += &format!(". This no longer applies to what was removed or moved meanwhile: {names}");
            }
            let overwritten = overwritten(&begun, &present, &merged);
            if !overwritten.is_empty() {
                draft.label +=
                    &format!(". This replaces what somebody else has set meanwhile: {}", Vec::from_iter(overwritten).join(", "));
            }
            *xml = merged.to_xml();
            if *xml == present.to_xml() {
                draft.label += ". Nothing is left to do";
            }
            (edited.before, edited.version) = (text, Some(version));
        }
        before.push(draft.change.clone());
    }
    Ok(true)
}

/// The names of the settings and elements that have changed from `begun` to `present`, and lose that change in `merged`.
fn overwritten(begun: &EditableCib, present: &EditableCib, merged: &EditableCib) -> BTreeSet<String> {
    fn attributes(cib: &EditableCib) -> impl Iterator<Item = (ElementRef<'_>, (&str, &str, &str))> {
        let elements = cib.section("configuration").into_iter().flat_map(ElementRef::descendants);
        let elements = elements.filter_map(|element| Some((element, element.id()?)));
        elements.flat_map(|(element, id)| element.attributes().map(move |(name, value)| (element, (id, name, value))))
    }
    let kept: HashSet<_> = attributes(begun).chain(attributes(merged)).map(|(_, attribute)| attribute).collect();
    let lost = attributes(present).filter(|(_, attribute)| !kept.contains(attribute));
    // The entries of a list have better names than the list.
    let lost = lost.filter(|(element, _)| element.children_named("nvpair").next().is_none());
    lost.map(|(element, (id, ..))| element.attr("name").unwrap_or(id).to_owned()).collect()
}

fn resources(cib: &EditableCib) -> BTreeSet<String> {
    let all = cib.section("resources").into_iter().flat_map(ElementRef::descendants);
    all.filter(|element| element.name() == "primitive").filter_map(ElementRef::id).map(str::to_owned).collect()
}

/// The change that makes an edited working copy the configuration.
pub(crate) fn replacement(label: String, copy: WorkingCopy, cib: &EditableCib) -> Draft {
    let edited = Edited { before: copy.text, version: Some(copy.version), revision: copy.revision };
    Draft { edited: Some(edited), ..Draft::new(label, Change::Cib(CibChange::Replace { xml: cib.to_xml(), base: None })) }
}

/// Removes lists without attributes. The end of a standby leaves one, for instance, and in the text it would be a line that says nothing.
pub(crate) fn remove_empty_lists(cib: &mut EditableCib) {
    let lists = || {
        cib.root()
            .descendants()
            .filter(|at| matches!(at.name(), "meta_attributes" | "instance_attributes" | "utilization" | "operations"))
    };
    let references: Vec<&str> = lists().filter_map(|list| list.attr("id-ref")).collect();
    let is_needed = |list: &ElementRef<'_>| {
        list.children().next().is_some() || list.attr("id-ref").is_some() || list.id().is_some_and(|id| references.contains(&id))
    };
    let empty: Vec<ElementId> = lists().filter(|list| !is_needed(list)).map(ElementRef::element_id).collect();
    empty.into_iter().for_each(|list| cib.tree_mut().remove(list));
}
