//! Answers at a socket as `pengined` does.

use std::collections::HashMap;
use std::path::PathBuf;
use std::time::Duration;

use pengine_control::Reply;
use pengine_controller::Message;
use pengined::core::{RequestId, RequestSource};
use pengined::event_loop::Clock;
use pengined::inbox::{Inbox, Input};
use pengined::server::{Server, ServerError, ServerSettings};
use tokio::sync::oneshot;
use tokio::time::{Instant, sleep_until};

use crate::cluster::{PracticeCluster, PracticeError};

/// Why there is no practice cluster.
#[derive(Debug, thiserror::Error)]
pub enum ServeError {
    /// The configuration can't be used.
    #[error(transparent)]
    Practice(#[from] PracticeError),
    /// The socket can't be used.
    #[error(transparent)]
    Server(#[from] ServerError),
}

/// Runs a cluster with the configuration of a CIB, and answers at a socket until `stop` is done.
///
/// # Errors
///
/// [`ServeError`].
pub async fn serve(cib: &pengine::Cib, socket: PathBuf, stop: impl Future<Output = ()>) -> Result<(), ServeError> {
    let (start, clock) = (Instant::now(), Clock::start());
    let mut cluster = PracticeCluster::new(cib, clock.now())?;
    let server = Server::bind(&ServerSettings { path: socket, ..ServerSettings::default() })?;
    let (inbox, mut receiver) = Inbox::new();
    let (close, closed) = oneshot::channel::<()>();
    let server = tokio::spawn(server.serve(inbox, async { drop(closed.await) }));
    let mut open: HashMap<RequestId, oneshot::Sender<Reply>> = HashMap::new();
    let mut requests = 0;
    tokio::pin!(stop);
    loop {
        while let Some(message) = cluster.poll_message() {
            // The one who asked may be gone, and there may be no followers.
            match message {
                Message::Reply(id, reply) => drop(open.remove(&id).map(|answer| answer.send(reply))),
                Message::Event(event) => drop(receiver.events.send(event)),
            }
        }
        let due = cluster.deadline().map(|at| start + Duration::from_millis(at));
        let input = tokio::select! {
            () = &mut stop => break,
            input = receiver.inputs.recv() => input,
            () = async { match due { Some(due) => sleep_until(due).await, None => std::future::pending().await } } => None,
        };
        let (by, request, answer) = match input {
            Some(Input::Request(request, answer)) => (RequestSource::default(), request, answer),
            Some(Input::UserRequest(by, request, answer)) => (by, request, answer),
            Some(Input::Event(_)) | None => {
                cluster.tick(clock.now());
                continue;
            }
        };
        requests += 1;
        open.insert(RequestId(requests), answer);
        cluster.request(clock.now(), by, RequestId(requests), request);
    }
    drop(close);
    // The server only closes its connections now.
    let _ = server.await;
    Ok(())
}
