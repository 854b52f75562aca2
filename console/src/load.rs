//! How full each node is, and the live migrations that would even that out.

use std::collections::BTreeSet;
use std::num::NonZeroUsize;

use axum::Router;
use axum::extract::State;
use axum::response::Redirect;
use axum::routing::get;
use maud::{Markup, html};
use pengine::careful::{Rebalance, RebalanceError};
use pengine::{Cib, Settings, Snapshot, Utilization};
use pengine_controller::rebalance_change;
use serde::Deserialize;

use crate::access::{Posted, Visitor, WithToken};
use crate::app::{App, Shared};
use crate::change::collect;
use crate::clock::now;
use crate::cluster::in_background;
use crate::layout::{page, token_field};
use crate::links::{LOAD, node_path};
use crate::overview::Board;
use crate::problem::Problem;
use crate::session::{Draft, Rights, Secret, Session};
use crate::staleness;

pub(crate) fn routes() -> Router<Shared> {
    Router::new().route(LOAD, get(show).post(rebalance))
}

#[derive(Debug, Deserialize)]
struct Request {
    #[serde(default)]
    token: Secret,
    most_moves: f64,
}

impl WithToken for Request {
    fn token(&self) -> &Secret {
        &self.token
    }
}

async fn read(
    app: &App,
    session: &Session,
    most_moves: usize,
) -> Result<(Utilization, Result<Rebalance, RebalanceError>), Problem> {
    let (text, _) = app.cluster.document(&session.user).await?;
    in_background(move || {
        let cib = Cib::parse(text).map_err(|error| Problem::Internal(error.to_string()))?;
        let settings = Settings { now: now(), ..Settings::default() };
        Ok((Snapshot::read(&cib, &settings).utilization(), Rebalance::plan(&cib, &settings, most_moves)))
    })
    .await?
}

async fn show(Visitor(session): Visitor, State(app): State<Shared>) -> Result<Markup, Problem> {
    let (utilization, plan) = read(&app, &session, usize::MAX).await?;
    let view = app.cluster.fresh_view(&session.user).await?;
    let board = Board::of(&view.status, &view.outline);
    let content = html! {
        (staleness::notice(&view))
        h1 { "Load" }
        (table(&utilization, &board))
        @for migration in &utilization.migrations {
            p { (migration.resource) " is migrating from " (migration.from) " to " (migration.to) ", and counts on both nodes." }
        }
        @if app.cluster.is_changeable() {
            h2 { "Rebalance" }
            @match plan {
                Ok(plan) => (offer(&session, &plan)),
                Err(error) => p { "The cluster can't be rebalanced, because " (error) "." },
            }
        }
    };
    Ok(page(&session, "/", "Load", &content))
}

fn table(Utilization { loads, .. }: &Utilization, board: &Board) -> Markup {
    let capacities = BTreeSet::from_iter(loads.values().flat_map(|loads| loads.keys()));
    html! {
        table hidden[loads.is_empty()] {
            thead { tr { th scope="col" { "Node" } @for name in &capacities { th scope="col" { (name) } } } }
            tbody {
                @for (node, loads) in loads {
                    @let condition = board.nodes.iter().find(|column| column.name == *node).map(|column| column.condition);
                    @let hindrance = condition.filter(|condition| !condition.is_online());
                    tr {
                        th scope="row" { a href=(node_path(node)) { (node) } @if let Some(condition) = hindrance { " " (condition.badge()) } }
                        @for &name in &capacities {
                            td {
                                @match loads.get(name) {
                                    Some(load) if hindrance.is_some() && load.used == 0 => span.soft { "not available" },
                                    Some(load) => { meter value=(load.used) max=(load.total) aria-hidden="true" {} " " (load) }
                                    None => {}
                                }
                            }
                        }
                    }
                }
            }
        }
    }
}

fn offer(session: &Session, plan: &Rebalance) -> Markup {
    html! {
        p { (plan) }
        ul { @for relocation in &plan.moves { li { (relocation.resource) " from " (relocation.from) " to " (relocation.to) } } }
        @if !plan.moves.is_empty() && session.user.rights != Rights::Look {
            form method="post" action=(LOAD) {
                (token_field(session))
                label { "Migrations at most " input type="number" name="most_moves" required min="1" value=(plan.moves.len()); }
                " " button { "Rebalance …" }
            }
        }
    }
}

async fn rebalance(State(app): State<Shared>, Posted(session, form): Posted<Request>) -> Result<Redirect, Problem> {
    // A browser lets people write a whole number as 1.0 or 1e1.
    let Ok(most_moves) = form.most_moves.to_string().parse::<NonZeroUsize>() else {
        return Err(Problem::Invalid("The number of migrations has to be a whole number, and at least 1.".to_owned()));
    };
    // The page says why there is nothing to do any more.
    let plan = read(&app, &session, most_moves.get()).await?.1.ok().filter(|plan| !plan.moves.is_empty());
    let draft = |plan| {
        let draft = Draft::new("Rebalance the cluster".to_owned(), rebalance_change(&plan));
        Draft { rebalance: Some(plan), ..draft }
    };
    Ok(plan.map_or_else(|| Redirect::to(LOAD), |plan| collect(&session, draft(plan))))
}
