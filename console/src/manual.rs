//! Shows the manual that the packages install beside the program. A cluster's nodes often can't reach the internet.

use std::io::{self, ErrorKind};
use std::path::{Component, Path, PathBuf};

use axum::Router;
use axum::extract::Path as UrlPath;
use axum::http::header::CONTENT_TYPE;
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use maud::{PreEscaped, html};
use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};

use crate::access::Visitor;
use crate::app::Shared;
use crate::cluster::in_background;
use crate::layout::page;
use crate::links::MANUAL;
use crate::problem::Problem;

/// Where the manual is, seen from the directory above that of the program.
const DIRECTORY: &str = "share/doc/pengine";

pub(crate) fn routes() -> Router<Shared> {
    Router::new().route("/manual/{*file}", get(show))
}

async fn show(Visitor(session): Visitor, UrlPath(file): UrlPath<String>) -> Result<Response, Problem> {
    let path = installed(&file)?;
    let content = match in_background(move || std::fs::read(path)).await? {
        Ok(picture) if has_extension(&file, "png") => return Ok(([(CONTENT_TYPE, "image/png")], picture).into_response()),
        Ok(text) if has_extension(&file, "md") => {
            html! { article.manual { (PreEscaped(to_html(&String::from_utf8_lossy(&text)))) } }
        }
        Ok(example) => html! { h1 { (file) } pre { (String::from_utf8_lossy(&example)) } },
        Err(error) if is_absent(&error) => html! {
            h1 { "Manual" }
            p {
                "This page of the manual is not installed on this machine. The packages install the manual in " code { "/usr/" (DIRECTORY) }
                ". The source code has it in the directory " code { "docs" } "."
            }
        },
        Err(error) => return Err(Problem::Internal(format!("{file}: {error}"))),
    };
    Ok(page(&session, MANUAL, "Manual", &content).into_response())
}

fn is_absent(error: &io::Error) -> bool {
    matches!(error.kind(), ErrorKind::NotFound | ErrorKind::IsADirectory | ErrorKind::NotADirectory)
}

fn has_extension(file: &str, extension: &str) -> bool {
    Path::new(file).extension().is_some_and(|own| own == extension)
}

/// The place of a file of the manual. No name leads out of its directory.
fn installed(file: &str) -> Result<PathBuf, Problem> {
    if file.contains('\0') || !Path::new(file).components().all(|part| matches!(part, Component::Normal(_))) {
        return Err(Problem::Missing("The manual has no such page.".to_owned()));
    }
    let program = std::env::current_exe().map_err(|error| Problem::Internal(format!("the path of the program: {error}")))?;
    Ok(program.ancestors().nth(2).unwrap_or(Path::new("/usr")).join(DIRECTORY).join(file))
}

/// Headings get the ids that the links in the manual use.
fn to_html(markdown: &str) -> String {
    let mut events: Vec<Event<'_>> = Parser::new_ext(markdown, Options::ENABLE_TABLES).collect();
    // Backwards, so that the words of a heading are known at its start.
    let mut words = String::new();
    for event in events.iter_mut().rev() {
        match event {
            Event::End(TagEnd::Heading(_)) => words.clear(),
            Event::Text(text) | Event::Code(text) => words.insert_str(0, text),
            Event::Start(Tag::Heading { id, .. }) => *id = Some(anchor(&words).into()),
            _ => {}
        }
    }
    let mut page = String::new();
    pulldown_cmark::html::push_html(&mut page, events.into_iter());
    page
}

fn anchor(heading: &str) -> String {
    heading.to_lowercase().replace(' ', "-").replace(|letter: char| !letter.is_alphanumeric() && !"-_".contains(letter), "")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn links_find_their_headings() {
        let page = to_html("# One\n\ntext\n\n## Why `node standby`, then?\n");
        assert!(page.contains(r#"<h1 id="one">"#) && page.contains(r#"<h2 id="why-node-standby-then">"#), "{page}");
    }

    #[test]
    fn only_files_in_the_manual_have_a_place() {
        assert!(installed("docs/console.md").is_ok_and(|path| path.ends_with("share/doc/pengine/docs/console.md")));
        for file in ["../other.md", "docs/../../other.md", "/other.md"] {
            assert!(installed(file).is_err(), "{file}");
        }
    }
}
