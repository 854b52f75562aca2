//! Answers at a socket as `pengined` does.

use std::collections::HashMap;
use std::path::PathBuf;
use std::time::Duration;

use pengine_control::Response;
use pengine_controller::Message;
use pengine_controller::core::{Now, RequestId};
use pengined::Clock;
use pengined::inbox::{Inbox, Incoming};
use pengined::server::{BindError, Server, ServerError, ServerSettings};
use tokio::sync::{mpsc, oneshot, watch};
use tokio::time::{Instant, sleep_until};

use crate::cluster::{PracticeCluster, PracticeError};
use crate::controls::{Controls, Damage, Order};
use crate::past::Past;
use crate::records::Records;
use crate::setup::Setup;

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
    Practice::with_past(cib, Past::None, socket)?.serve(stop).await;
    Ok(())
}

/// A practice cluster with its socket and its history.
#[derive(Debug)]
pub struct Practice {
    cluster: PracticeCluster,
    /// How far the cluster's clock has counted in the past.
    past_ms: u64,
    server: Server,
    records: Records,
    controls: Controls,
    orders: mpsc::UnboundedReceiver<Order>,
    damage: watch::Sender<Damage>,
}

impl Practice {
    /// Opens the socket, and a temporary folder beside it for the history. This needs a runtime.
    ///
    /// # Errors
    ///
    /// [`ServeError`].
    pub fn open(setup: &Setup, socket: PathBuf) -> Result<Self, ServeError> {
        Self::with_past(&setup.cib, setup.past, socket)
    }

    fn with_past(cib: &pengine::Cib, past: Past, socket: PathBuf) -> Result<Self, ServeError> {
        let (mut cluster, past_ms) = past.play(cib, Clock::start().now())?;
        let server = Server::bind(&ServerSettings { path: socket.clone(), ..ServerSettings::default() })?;
        let unusable = |source| ServerError::Bind(BindError::System { path: socket.clone(), source });
        let mut records = Records::beside(&socket).map_err(unusable)?;
        records.keep(&mut cluster);
        let ((sender, orders), (damage, receiver)) = (mpsc::unbounded_channel(), watch::channel(Damage::default()));
        let controls = Controls { socket, inputs: records.inputs(), orders: sender, damage: receiver };
        let server = server.with_store(records.configurations()).with_only_archive(cluster.nodes(), records.inputs());
        Ok(Self { cluster, past_ms, server, records, controls, orders, damage })
    }

    /// The way to the cluster while it runs.
    #[must_use]
    pub fn controls(&self) -> Controls {
        self.controls.clone()
    }

    /// Runs the cluster until `stop` is done. Then its socket and its history are removed.
    pub async fn serve(self, stop: impl Future<Output = ()>) {
        let Self { mut cluster, mut past_ms, server, mut records, mut orders, damage, .. } = self;
        let (start, clock) = (Instant::now(), Clock::start());
        let (inbox, mut receiver) = Inbox::new();
        let (close, closed) = oneshot::channel::<()>();
        let server = tokio::spawn(server.serve(inbox, async { drop(closed.await) }));
        let mut open: HashMap<RequestId, oneshot::Sender<Response>> = HashMap::new();
        let mut requests = 0;
        tokio::pin!(stop);
        loop {
            let (clock, ahead_ms) = (&clock, past_ms);
            let now = move || Now { monotonic_ms: clock.now().monotonic_ms + ahead_ms, ..clock.now() };
            // Whoever learns of a change must find it in the history.
            records.keep(&mut cluster);
            while let Some(message) = cluster.poll_message() {
                // The one who asked may be gone, and there may be no followers.
                match message {
                    Message::Answer(address, answer) => {
                        if let Some(client) = open.remove(&address.request) {
                            drop(client.send(Response::from(*answer)));
                        }
                    }
                    Message::Event(event) => drop(receiver.events.send(event)),
                }
            }
            let due = cluster.deadline().map(|at| start + Duration::from_millis(at.saturating_sub(past_ms)));
            let input = tokio::select! {
                () = &mut stop => break,
                input = receiver.inputs.recv() => input,
                Some(order) = orders.recv() => {
                    match order {
                        Order::Suffer(incidents, answer) => {
                            let result = incidents.into_iter().try_for_each(|incident| cluster.suffer(now(), incident));
                            past_ms += cluster.skip_to_monitors(now());
                            damage.send_replace(cluster.damage().clone());
                            drop(answer.send(result));
                        }
                        Order::Metrics(answer) => drop(answer.send(cluster.metrics())),
                        Order::Hurry(answer) => {
                            let (skipped_ms, places) = cluster.hurry(now());
                            past_ms += skipped_ms;
                            records.keep(&mut cluster);
                            drop(answer.send(places));
                        }
                    }
                    continue;
                }
                () = async { match due { Some(due) => sleep_until(due).await, None => std::future::pending().await } } => None,
            };
            let Some(Incoming::Call(call, answer)) = input else {
                cluster.tick(now());
                continue;
            };
            requests += 1;
            open.insert(RequestId(requests), answer);
            cluster.request(now(), RequestId(requests), *call);
        }
        drop(close);
        // The server only closes its connections now.
        let _ = server.await;
    }
}
