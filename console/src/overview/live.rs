//! Sends changes of the overview to the browser while they happen.

use std::convert::Infallible;
use std::future::pending;
use std::pin::Pin;
use std::sync::Arc;
use std::time::{Duration, Instant};

use axum::extract::{Query, State};
use axum::response::sse::{Event, KeepAlive, Sse};
use futures_util::stream::{Stream, unfold};
use serde::Deserialize;
use tokio::sync::watch;

use super::fates::{self, Knowledge};
use super::table::Changes;
use super::{Board, verdict};
use crate::access::Visitor;
use crate::app::Shared;
use crate::cluster::Down;
use crate::readiness::Question;
use crate::session::Session;

/// Changes that come together are sent together.
const GATHERING: Duration = Duration::from_millis(150);
/// The pause after an update is so many times as long as the update took. So a busy cluster isn't kept busy with telling its state.
const RELIEF: u32 = 4;
/// After this time without an event, the state is read anyway.
const QUIET: Duration = Duration::from_secs(10);
/// How often an idle stream says that it is still there. The page waits twice as long before it calls its state old.
const KEEP_ALIVE: Duration = Duration::from_secs(10);

/// The moment that the page in the browser shows.
#[derive(Debug, Deserialize)]
pub(super) struct Since {
    moment: u64,
    /// The time of its state.
    read_at: i64,
}

/// What a browser shows.
struct Shown {
    app: Shared,
    session: Arc<Session>,
    moments: watch::Receiver<u64>,
    board: Board,
    down: Down,
    verdict: String,
    /// The time of the state, in seconds since the epoch.
    read_at: i64,
    /// How long it took to get the newest state.
    last_update: Duration,
    /// The line about the readiness, and what the cell of each row says.
    readiness: (String, Vec<String>),
    /// The search for the readiness of the shown state, while it goes on.
    search: Option<Search>,
}

/// A question, and the work on it. The work ends when this is dropped.
struct Search {
    question: Arc<Question>,
    work: Pin<Box<dyn Future<Output = ()> + Send>>,
}

/// A stream of events. If the page is older than the present state, the first one brings it up to date.
pub(super) async fn stream(
    Visitor(session): Visitor,
    State(app): State<Shared>,
    Query(since): Query<Since>,
) -> Sse<impl Stream<Item = Result<Event, Infallible>>> {
    let mut moments = app.cluster.moments();
    moments.mark_changed();
    let (board, verdict) = (Board::default(), String::new());
    let mut shown = Shown {
        moments,
        app,
        session,
        board,
        down: Down::new(),
        verdict,
        read_at: since.read_at,
        last_update: Duration::ZERO,
        readiness: Default::default(),
        search: None,
    };
    if let Ok(view) = shown.app.cluster.view(&shown.session.user).await
        && view.moment == since.moment
    {
        shown.board = Board::of(&view.status, &view.outline);
        shown.down = view.down();
        shown.verdict = verdict::element(&shown.session, &view, &shown.board).into_string();
    }
    let events = unfold(shown, async |mut shown| Some((Ok(shown.next().await?), shown)));
    let sign_of_life = Event::default().event("alive").data("yes");
    Sse::new(events).keep_alive(KeepAlive::new().interval(KEEP_ALIVE).event(sign_of_life))
}

impl Shown {
    /// Waits until something on the page changes. `None` ends the stream.
    async fn next(&mut self) -> Option<Event> {
        loop {
            let (mut is_quiet, mut is_answered) = (false, false);
            let search = async {
                match &mut self.search {
                    Some(search) => search.work.as_mut().await,
                    None => pending().await,
                }
            };
            tokio::select! {
                () = search => is_answered = true,
                changed = self.moments.changed() => changed.ok()?,
                () = self.session.ended() => return None,
                // The daemon may hang, or have left something out.
                () = tokio::time::sleep(QUIET) => is_quiet = true,
            }
            if is_answered {
                self.search = None;
            }
            tokio::time::sleep(GATHERING.max(self.last_update * RELIEF)).await;
            self.moments.mark_unchanged();
            let begun = Instant::now();
            let cluster = &self.app.cluster;
            // An answer is shown only if the state is still the one that it is about.
            let view = if is_quiet || is_answered {
                cluster.fresh_view(&self.session.user).await
            } else {
                cluster.view(&self.session.user).await
            };
            let question = view.as_ref().ok().and_then(|view| self.app.audits.readiness.about(&self.session.user, view));
            let (mut changes, verdict) = match view {
                Ok(view) => {
                    let board = Board::of(&view.status, &view.outline);
                    let down = view.down();
                    let changes = Changes::between_marked((&self.board, &self.down), (&board, &down));
                    let verdict = verdict::element(&self.session, &view, &board);
                    (self.board, self.down, self.read_at) = (board, down, view.read_at);
                    (changes, verdict)
                }
                Err(problem) => (Changes::default(), verdict::unknown(&problem, self.read_at)),
            };
            self.show_readiness(question, &mut changes);
            self.last_update = begun.elapsed();
            let verdict = verdict.into_string();
            if verdict != self.verdict {
                changes.add(verdict::ID, verdict.clone());
                self.verdict = verdict;
            }
            if !changes.is_empty() {
                return Some(Event::default().data(serde_json::to_string(&changes).ok()?));
            }
        }
    }

    /// Shows the answer for the present state. Until there is one, it takes the old one away and searches.
    fn show_readiness(&mut self, question: Option<Arc<Question>>, changes: &mut Changes) {
        let knowledge =
            question.as_ref().map_or(Knowledge::Unsettled, |it| it.answer().map_or(Knowledge::Coming, Knowledge::Found));
        let (line, cells) = &mut self.readiness;
        let new = fates::line(knowledge, &self.board, &self.down).into_string();
        if new != *line {
            changes.add(fates::ID, new.clone());
            *line = new;
        }
        cells.resize(self.board.services.len(), String::new());
        for (at, (service, shown)) in self.board.services.iter().zip(cells).enumerate() {
            // A new row has an empty cell.
            if changes.has_row(at) {
                shown.clear();
            }
            let content = fates::content(knowledge, service, &self.board);
            if content.0 != *shown {
                changes.add(&fates::cell_id(at), fates::cell(at, &content).into_string());
                *shown = content.0;
            }
        }
        // Whether it is open was decided above. Another page may have found the answer since.
        let is_open = matches!(knowledge, Knowledge::Coming);
        let running = self.search.take();
        self.search = question.filter(|_| is_open).map(|question| {
            running.filter(|search| Arc::ptr_eq(&search.question, &question)).unwrap_or_else(|| {
                let (asked, app, user) = (question.clone(), self.app.clone(), self.session.user.clone());
                let work = Box::pin(async move { asked.work(&app.cluster, &user).await });
                Search { question, work }
            })
        });
    }
}
