//! The page for the whole cluster: its maintenance, its options, and the defaults of its services.

use axum::extract::State;
use maud::{Markup, html};
use pengine::cib::edit::{Sets, pairs_named};
use pengine::cib::{EditableCib, KnownOption, is_true};

use super::links::form_link;
use super::pairs::{OPTION_SETS, VALUE};
use super::values::SEEN;
use crate::access::Visitor;
use crate::app::Shared;
use crate::cluster::in_background;
use crate::document::{editable, working_copy};
use crate::layout::{page, token_field};
use crate::links::OPTIONS;
use crate::problem::Problem;
use crate::session::{Rights, Session};

pub(super) const FENCING_ENABLED: &str = "fencing-enabled";
const MAINTENANCE: &str = "maintenance-mode";

pub(super) async fn show(Visitor(session): Visitor, State(app): State<Shared>) -> Result<Markup, Problem> {
    let document = working_copy(&app, &session).await?.text;
    in_background(move || Ok(page(&session, OPTIONS, "Options", &content(&session, &editable(&document)?)))).await?
}

fn content(session: &Session, cib: &EditableCib) -> Markup {
    let is_resting = is_on(cib, MAINTENANCE);
    let set: Vec<_> = KnownOption::all().filter_map(|known| Some((option(cib, known.name)?, known))).collect();
    html! {
        h1 { "Options" }
        h2 { "Maintenance" }
        @if is_resting {
            p.verdict.notable { "The cluster is in maintenance. It starts, stops and monitors nothing." }
        } @else {
            p { "In maintenance mode, all resources are unmanaged, and nothing fails over. Use it while you work on many of them." }
        }
        (switch(session, cib, MAINTENANCE, if is_resting { "End the maintenance" } else { "Put the cluster in maintenance" }))
        h2 { "Options that are set" }
        @if set.is_empty() { p.soft { "None. All options have their defaults." } } @else {
            div.scroll tabindex="0" role="region" aria-label="Options that are set" {
                table {
                    thead { tr { @for title in ["Option", "Value", "Default", "What it does"] { th scope="col" { (title) } } } }
                    tbody {
                        @for ((name, value), known) in set {
                            tr { th scope="row" { (name) } td { (value) } td { (known.default) } td { (known.description) } }
                        }
                    }
                }
            }
        }
        div.buttons { (form_link("options", None, "All options")) (form_link("defaults", None, "Resource defaults")) }
    }
}

/// The name under which an option is set, and its value.
fn option<'c>(cib: &'c EditableCib, name: &str) -> Option<(&'static str, &'c str)> {
    let options = cib.section("crm_config")?;
    KnownOption::named(name)?
        .names()
        .find_map(|name| Some((name, pairs_named(options, OPTION_SETS, name).next()?.attr("value")?)))
}

pub(super) fn is_on(cib: &EditableCib, name: &str) -> bool {
    option(cib, name).map(|(_, value)| value).or(KnownOption::named(name).map(|known| known.default)).is_some_and(is_true)
}

/// A button that sends the form of the options with the opposite value for one of them.
pub(super) fn switch(session: &Session, cib: &EditableCib, name: &'static str, text: &str) -> Markup {
    let wanted = !is_on(cib, name);
    let (name, present) = option(cib, name).unwrap_or((name, ""));
    html! {
        @if session.user.rights != Rights::Look {
            form.inline method="post" action="/forms/options" {
                (token_field(session))
                input type="hidden" name={ (SEEN) (VALUE) (name) } value=(present);
                input type="hidden" name={ (VALUE) (name) } value=(wanted);
                button { (text) }
            }
        }
    }
}

/// Switches fencing on. Returns whether it was off.
pub(crate) fn switch_fencing_on(cib: &mut EditableCib) -> bool {
    let Some((name, _)) = option(cib, FENCING_ENABLED).filter(|(_, value)| !is_true(value)) else { return false };
    let options = cib.section_mut("crm_config");
    Sets::of(cib.tree_mut(), options, OPTION_SETS).set(name, Some("true"));
    true
}
