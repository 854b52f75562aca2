//! The plan of the collected changes, with all that the user has to know about them. Nothing is changed.

use std::hash::{BuildHasher as _, BuildHasherDefault, DefaultHasher};
use std::sync::Arc;

use maud::{Markup, html};
use pengine::agent::HIDDEN_VALUE;
use pengine::check::Code;
use pengine::explain::diagnose;
use pengine::simulate::Injections;
use pengine::{Cib, Settings};
use pengine_control::{Change, Forecast, ResourceChange, Version};

use super::removal::{Stopping, stopping};
use super::staying::{primitives_of, staying};
use super::{commands, configuration};
use crate::agents::{refusal, remarks};
use crate::app::App;
use crate::clock::now;
use crate::cluster::in_background;
use crate::diagnosis;
use crate::document::outcome;
use crate::findings::{self, Lines, new_findings};
use crate::plan::{self, Plan, PlannedFor};
use crate::problem::Problem;
use crate::session::{Draft, Session, User};

/// What a user sees before the changes are made.
pub(super) struct Preview {
    pub(super) markup: Markup,
    /// The version that the plan was made for.
    pub(super) version: Version,
    /// A number that differs if the changes, their findings or their [plan](Plan::fingerprint) do.
    pub(super) fingerprint: u64,
}

/// Whether a change leaves a constraint that keeps a service somewhere.
fn is_move(change: &Change) -> bool {
    matches!(change, Change::Resource { change: ResourceChange::Move { .. } | ResourceChange::Ban { .. }, .. })
}

/// The resource that a change starts, stops, restarts or moves.
fn placed(change: &Change) -> Option<&str> {
    let Change::Resource { resource, change: what } = change else { return None };
    (is_move(change) || matches!(what, ResourceChange::Start | ResourceChange::Stop | ResourceChange::Restart))
        .then_some(resource)
}

/// The service that a change wants to run, and the node that it chooses.
fn wanted_place(change: &Change) -> Option<(String, Option<String>)> {
    match change {
        Change::Resource { resource, change: ResourceChange::Start } => Some((resource.clone(), None)),
        Change::Resource { resource, change: ResourceChange::Move { node } } => Some((resource.clone(), node.clone())),
        _ => None,
    }
}

/// Why a service doesn't run where the user wants it, and what helps.
fn obstacle(session: &Session, cib: &Cib, resource: &str, node: Option<&str>) -> Option<Markup> {
    let mut diagnosis = diagnose(cib, &Settings { now: now(), ..Settings::default() }, resource, node).ok()?;
    // The page of the service has the rest.
    (diagnosis.companions, diagnosis.later, diagnosis.hints) = Default::default();
    let explanation = &mut diagnosis.explanation;
    (explanation.causes, explanation.actions) = Default::default();
    if node.is_none() {
        explanation.nodes.clear();
    }
    Some(diagnosis::element(session, &diagnosis, cib))
}

fn equal_commands(drafts: &[Draft]) -> Markup {
    let commands: Vec<String> = drafts.iter().flat_map(commands::of).collect();
    let text = commands.join("\n");
    html! {
        h2 { "The same on the command line" }
        pre #commands { (text) }
        @if commands.len() > 1 { p.soft { "Each command is a change of its own, so the cluster acts between them." } }
        @if text.contains(HIDDEN_VALUE) { p.soft { "Stars stand for a password. Type it in their place if it is new." } }
    }
}

fn changes_of(drafts: &[Draft]) -> Vec<Change> {
    drafts.iter().map(|draft| draft.change.clone()).collect()
}

/// The changes as the daemon gets them, each with the number of its drafts. Those of the configuration that follow each other are one
/// change: all of them are made, or none.
pub(super) fn batches(drafts: &[Draft]) -> Vec<(Change, usize)> {
    let batch = |drafts: &[Draft]| match drafts {
        [only] if only.change.is_of_state() => (only.change.clone(), 1),
        _ => (Change::Several { changes: drafts.iter().map(|draft| draft.change.clone()).collect(), base: None }, drafts.len()),
    };
    drafts.chunk_by(|one, next| !one.change.is_of_state() && !next.change.is_of_state()).map(batch).collect()
}

/// The first change that can't be made after those before it.
pub(super) async fn first_impossible<'d>(app: &App, user: &User, drafts: &'d [Draft]) -> Option<&'d Draft> {
    for at in 0..drafts.len() {
        if outcome(app, user, changes_of(&drafts[..=at])).await.is_err() {
            return drafts.get(at);
        }
    }
    None
}

/// Whether the load has changed since a rebalance was planned, or the changes before it would change it.
pub(super) async fn has_outdated_rebalance(app: &App, user: &User, drafts: &[Draft]) -> Result<bool, Problem> {
    for (at, draft) in drafts.iter().enumerate() {
        let Some(rebalance) = draft.rebalance.clone() else { continue };
        let cib = Cib::parse(outcome(app, user, changes_of(&drafts[..at])).await?)
            .map_err(|error| Problem::Internal(error.to_string()))?;
        if !in_background(move || rebalance.is_current(&cib, &Settings { now: now(), ..Settings::default() })).await? {
            return Ok(true);
        }
    }
    Ok(false)
}

/// A warning for each rebalance after which the cluster would no longer survive the loss of a node.
fn lost_reserves(drafts: &[Draft], before: &str) -> Result<Vec<String>, Problem> {
    let mut warnings = Vec::new();
    for rebalance in drafts.iter().filter_map(|draft| draft.rebalance.as_ref()) {
        warnings.extend(rebalance.warning(&plan::parse(before)?, &Settings { now: now(), ..Settings::default() }));
    }
    Ok(warnings)
}

/// The CIB after the changes, and what the cluster would do then. Fails if the cluster would refuse them.
pub(super) async fn forecast(app: &App, user: &User, drafts: &[Draft]) -> Result<(String, Option<Forecast>), Problem> {
    app.cluster.forecast(user, batches(drafts).into_iter().map(|(change, _)| change).collect()).await
}

/// Plans the changes from the present document on.
pub(super) async fn preview(
    app: &App,
    session: &Arc<Session>,
    drafts: &[Draft],
    (before, version): (String, Version),
) -> Result<Preview, Problem> {
    if has_outdated_rebalance(app, &session.user, drafts).await? {
        let reason = "The migrations of the rebalance were chosen for another load, and could now make it less even. Cancel the \
                      rebalance, and plan a new one on the page Load.";
        return Err(Problem::Invalid(reason.to_owned()));
    }
    let changes = changes_of(drafts);
    let (after, forecast) = forecast(app, &session.user, drafts).await?;
    let stopping = stopping(app, &session.user, &changes, forecast.as_ref()).await;
    let (session, drafts) = (session.clone(), drafts.to_vec());
    in_background(move || {
        let remarks = remarks(&before, &after);
        refusal(&remarks).map_or(Ok(()), |reason| Err(Problem::Invalid(reason)))?;
        let cib = Cib::parse(after.as_str()).map_err(|error| Problem::Internal(error.to_string()))?;
        let plan = match stopping {
            Some(Stopping { services, document }) => Plan::after_removal(services, &document, &after)?,
            None => Plan::of(&after, Injections::default(), PlannedFor::Now)?,
        };
        let plan = plan.starting_from(&before)?.with_forecast(forecast);
        let plan = plan.on_request_for(changes.iter().filter_map(placed).flat_map(|id| primitives_of(&cib, id)).map(str::to_owned).collect());
        let moves = changes.iter().any(is_move);
        let mut findings = new_findings(&before, &after);
        // The user has just asked for it.
        findings.retain(|finding| finding.code != Code::LeftoverConstraint || !moves);
        let unmoved = changes.iter().find_map(wanted_place).filter(|(resource, _)| !primitives_of(&cib, resource).iter().any(|part| plan.changes(part)));
        let obstacle = unmoved.and_then(|(resource, node)| obstacle(&session, &cib, &resource, node.as_deref()));
        let (findings, difference) = (findings::list(&findings, &remarks, &Lines::default()), configuration::difference_element(&before, &after));
        let labels: Vec<&String> = drafts.iter().map(|draft| &draft.label).collect();
        let fingerprint = BuildHasherDefault::<DefaultHasher>::new().hash_one((plan.fingerprint(), labels, &findings.0, &difference.0));
        let markup = html! {
            (findings)
            @for reserve in lost_reserves(&drafts, &before)? { p.verdict.bad { (reserve) } }
            (staying(&session, &changes, &plan, &cib))
            (plan::element(&plan))
            @if obstacle.is_some() {
                p.verdict.bad { "If you apply this, the request stays in force. The cluster then makes the move by itself, with downtime, as soon as it can." }
            }
            @if let Some(obstacle) = obstacle { section.panel { h2 { "Why it stays as it is" } (obstacle) } }
            @if moves { p.soft { "This leaves a location constraint. To remove it, choose " strong { "Clear moves and bans" } " on the page of the resource." } }
            (equal_commands(&drafts))
            (difference)
        };
        Ok(Preview { markup, version, fingerprint })
    })
    .await?
}
