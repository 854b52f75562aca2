//! New services: by recipe, or by the meta-data of an agent.

mod addition;
mod agent;
mod recipe;
mod search;

use axum::Router;
use axum::extract::{Path, State};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use maud::{Markup, html};

use crate::access::{Posted, Visitor};
use crate::app::{App, Shared};
use crate::fields::Fields;
use crate::layout::{page, token_field};
use crate::links::CREATE;
use crate::problem::Problem;
use crate::session::{Rights, Session};
use addition::{add, fencing_field, stopped_field};
use recipe::{RECIPES, Recipe};

/// A form with more fields than that has narrow ones.
const FEW: usize = 8;

pub(crate) fn routes() -> Router<Shared> {
    Router::new()
        .route(CREATE, get(choose))
        .route("/create/recipe/{name}", get(show_recipe).post(cook))
        .route("/create/agent", get(agent::show).post(agent::create))
}

async fn choose(Visitor(session): Visitor) -> Result<Markup, Problem> {
    if session.user.rights == Rights::Look {
        return Err(Problem::Forbidden("You may look, but not change anything."));
    }
    let content = html! {
        h1 { "Create a resource" }
        h2 { "Recipes" }
        div.choices {
            @for recipe in RECIPES {
                a.choice href={ "/create/recipe/" (recipe.name) } { strong { (recipe.title) } span { (recipe.about) } }
            }
        }
        h2 { "Any other resource" }
        p { "An agent is the program that starts, stops and monitors a kind of resource." }
        (search::form(""))
        h2 { "From resources that exist" }
        div.choices {
            a.choice href="/forms/group" { strong { "Group" } span { "Several resources run on one node, and start in order." } }
            a.choice href="/forms/clone" { strong { "Clone" } span { "A resource runs on several nodes, perhaps with a primary." } }
        }
    };
    Ok(page(&session, CREATE, "Create", &content))
}

fn recipe(name: &str) -> Result<&'static Recipe, Problem> {
    RECIPES.iter().find(|recipe| recipe.name == name).ok_or_else(|| Problem::Missing(format!("There is no recipe '{name}'.")))
}

async fn show_recipe(Visitor(session): Visitor, State(app): State<Shared>, Path(name): Path<String>) -> Result<Markup, Problem> {
    let nodes = node_names(&app, &session).await?;
    Ok(recipe_page(&session, recipe(&name)?, &nodes, None, ""))
}

async fn node_names(app: &App, session: &Session) -> Result<Vec<String>, Problem> {
    Ok(app.cluster.view(&session.user).await?.status.nodes.iter().map(|node| node.name.clone()).collect())
}

fn recipe_page(session: &Session, recipe: &Recipe, nodes: &[String], filled: Option<&Fields>, problem: &str) -> Markup {
    let content = html! {
        h1 { (recipe.title) }
        p { (recipe.about) }
        @if !problem.is_empty() { p.verdict.bad role="alert" { (problem) } }
        form method="post" {
            (token_field(session))
            @let fields = recipe.fields(nodes);
            div.fields.many[fields.len() > FEW] {
                @for field in fields {
                    div {
                        label for=(field.name) { (field.label) }
                        input #(field.name) name=(field.name) required[field.is_needed] type=(if field.is_secret { "password" } else { "text" })
                            autocomplete="off" value=(filled.map_or(field.value.as_str(), |filled| filled.get(&field.name)));
                        small { (field.hint) }
                    }
                }
            }
            @if recipe.is_for_each_node { (fencing_field()) } @else { (stopped_field(filled)) }
            div.buttons { button.main { "Show the plan" } a href=(CREATE) { "Back" } }
        }
    };
    page(session, CREATE, recipe.title, &content)
}

async fn cook(
    State(app): State<Shared>,
    Path(name): Path<String>,
    Posted(session, fields): Posted<Fields>,
) -> Result<Response, Problem> {
    let recipe = recipe(&name)?;
    let nodes = node_names(&app, &session).await?;
    if let Some(problem) = recipe.problem(&nodes, &fields) {
        return Ok(recipe_page(&session, recipe, &nodes, Some(&fields), &problem).into_response());
    }
    let text = recipe.text(&nodes, &fields);
    // Fence devices have no name of their own. They may move.
    let id = Some(fields.get("id")).filter(|id| !id.is_empty());
    Ok(
        match add(&app, &session, format!("Create {}", id.unwrap_or("a fence device for each node")), &text, id, &fields).await? {
            Ok(response) => response,
            Err(problem) => recipe_page(&session, recipe, &nodes, Some(&fields), &problem).into_response(),
        },
    )
}
