//! The changes of the configuration, each with its author and a button that takes it back.

use maud::{Markup, html};
use pengine::crm_language::ChangeKind;
use pengine_controller::configuration_log::{self, Entry};
use serde::Deserialize;

use super::PATH;
use crate::access::WithToken;
use crate::agents;
use crate::app::App;
use crate::change::changed_lines;
use crate::clock::time_text;
use crate::cluster::in_background;
use crate::document::{copy_to_change, editable, replacement};
use crate::layout::token_field;
use crate::problem::Problem;
use crate::session::{Draft, Rights, Secret, Session};

/// How many of the newest changes are listed, and how many of the scores that agents have written.
const LISTED: usize = 50;
const LISTED_SCORES: usize = 5;

const OF_AGENT: &str = "A resource agent may have written this, so the console doesn't offer to undo it.";

/// The form of the button.
#[derive(Debug, Deserialize)]
pub(super) struct Undo {
    #[serde(default)]
    token: Secret,
    number: u32,
}

impl WithToken for Undo {
    fn token(&self) -> &Secret {
        &self.token
    }
}

impl Undo {
    /// The change that takes the chosen one back, or the reason why there is none.
    pub(super) async fn draft(&self, app: &App, session: &Session) -> Result<Result<Draft, String>, Problem> {
        let copy = copy_to_change(app, session).await?;
        let number = self.number;
        let log = entries(app, session).await?;
        let Some(at) = log.iter().rposition(|entry| entry.number == number) else {
            return Ok(Err(format!("Change {number} can't be undone, because this node no longer has it.")));
        };
        if log[at].may_be_of_agent() {
            return Ok(Err(format!("Change {number} can't be undone here. {OF_AGENT}")));
        }
        in_background(move || {
            let (entry, present) = (&log[at], editable(&copy.text)?);
            Ok(match entry.check_undo(&log, &present) {
                Ok(()) => {
                    Ok(replacement(format!("Undo change {number}, which {}", entry.summary()), copy, &entry.undone(&present)))
                }
                Err(later) => Err(format!("Change {number} can't be undone, because {later}. {}", later.advice())),
            })
        })
        .await?
    }
}

/// The changes that the node knows, the oldest first.
async fn entries(app: &App, session: &Session) -> Result<Vec<Entry>, Problem> {
    let saved = app.cluster.saved_configurations().await?;
    let (present, _) = app.cluster.document(&session.user).await?;
    in_background(move || {
        let present = editable(&present)?;
        configuration_log::entries(&saved, |saved| agents::catalog().secret_names(saved).with_history(present.root()))
            .map_err(|error| Problem::Internal(error.to_string()))
    })
    .await?
}

/// The list, the newest first. Pacemaker doesn't hand out its earlier configurations.
pub(super) async fn element(app: &App, session: &Session) -> Markup {
    if !app.cluster.is_changeable() {
        return html! {};
    }
    let entries = entries(app, session).await;
    html! {
        section.panel {
            h2 { "Configuration changes" }
            @match entries {
                Err(problem) => p.verdict.notable { "The changes can't be shown: " (problem) },
                Ok(entries) if entries.is_empty() => p { "This node has saved no changes yet. Each one will be here, with its author." },
                Ok(entries) => {
                    @let listed = newest(&entries);
                    ol.edits { @for entry in &listed { (item(session, entry)) } }
                    @if listed.len() < entries.len() { p { "These are the newest. " code { "pengine configure log --all" } " shows all." } }
                }
            }
        }
    }
}

/// The newest first. Scores don't push out the other changes.
fn newest(entries: &[Entry]) -> Vec<&Entry> {
    let (mut listed, mut scores) = (Vec::new(), 0);
    for entry in entries.iter().rev() {
        let is_routine = entry.is_routine();
        scores += usize::from(is_routine);
        if !is_routine || scores <= LISTED_SCORES {
            listed.push(entry);
        }
    }
    listed.truncate(LISTED);
    listed
}

fn item(session: &Session, entry: &Entry) -> Markup {
    let Entry { number, seconds, user, program, changes, .. } = entry;
    html! {
        li {
            div {
                p { strong { (user.as_deref().unwrap_or("The cluster")) } " " (entry.summary()) }
                small {
                    "Change " (number)
                    @if let Some(seconds) = seconds { ", " (time_text(*seconds)) }
                    @if let Some(program) = program { ", with " (program) }
                }
                @if entry.may_be_of_agent() { p { small { (OF_AGENT) } } }
                @if !changes.is_empty() {
                    // The summary names only the element, so a change of one line would stay a riddle.
                    @let is_short = matches!(&changes[..], [one] if one.kind == ChangeKind::Changed && one.added.len().max(one.removed.len()) <= 2);
                    details open[is_short] {
                        summary { "What changed" }
                        (changed_lines(changes))
                    }
                }
            }
            @if !entry.may_be_of_agent() && session.user.rights != Rights::Look {
                form method="post" action=(PATH) {
                    (token_field(session))
                    button name="number" value=(number) aria-label={ "Undo change " (number) } { "Undo" }
                }
            }
        }
    }
}
