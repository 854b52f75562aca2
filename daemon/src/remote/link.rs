//! The task for one remote node. It does the work of the connection's agent, and owns the channel (REMOTE-21 to REMOTE-27).

use std::time::Duration;

use pengine::agent::NOT_RUNNING;
use pengine_controller::core::{AgentCall, CallEnd, CallId, CallResult, ChannelEnd, ChannelEvent, Greeting};
use tokio::net::TcpStream;
use tokio::sync::mpsc;
use tokio::time::{Instant, sleep, timeout};
use tracing::warn;

use super::channel::{Channel, RemoteCall, Surroundings, ended};
use super::framing::ReadError;
use super::protocol::{PORT_VARIABLE, USUAL_PORT};
use super::stream::MessageStream;
use super::tls::{HandshakeError, Key, KeyError};

/// How long one attempt to connect may take.
const ATTEMPT_TIME: Duration = Duration::from_secs(10);
/// The pause between two attempts.
const PAUSE: Duration = Duration::from_secs(1);
/// After so many refused handshakes a start fails. A single one may come from a daemon that is exiting.
const MAX_REFUSALS: usize = 3;

const WRONG_ARGUMENTS: i32 = 2;

/// What the task is told.
#[derive(Debug)]
pub(super) enum Order {
    /// An operation of the connection itself.
    Connection(AgentCall),
    Call(RemoteCall),
    Cancel(CallId),
}

/// Why an attempt to connect has failed.
#[derive(Debug, thiserror::Error)]
enum ConnectError {
    #[error(transparent)]
    Key(#[from] KeyError),
    #[error("'{0}' is no port number")]
    Port(String),
    #[error("{0}. Check that the remote daemon runs, and that no firewall blocks its port")]
    Unreachable(#[from] std::io::Error),
    #[error(transparent)]
    Handshake(#[from] HandshakeError),
    #[error(transparent)]
    Greeting(#[from] ReadError),
    #[error("there is no answer. Check that the machine is on, and that no firewall blocks the port")]
    Silent,
}

struct Link {
    surroundings: Surroundings,
    channel: Option<Channel>,
    /// Why the last channel has closed, unless a stop did that.
    end: Option<ChannelEnd>,
}

/// Carries out the orders for one remote node, until the daemon ends.
pub(super) async fn run(surroundings: Surroundings, mut orders: mpsc::UnboundedReceiver<Order>) {
    let mut link = Link { surroundings, channel: None, end: None };
    loop {
        let happened = tokio::select! {
            order = orders.recv() => match order {
                Some(order) => { link.carry_out(order).await; continue }
                None => return,
            },
            Some(happened) = async { Some(link.channel.as_mut()?.next().await) } => happened,
        };
        if let Some(channel) = &mut link.channel
            && let Err(end) = channel.handle(happened).await
        {
            link.lose_channel(end).await;
        }
    }
}

impl Link {
    async fn carry_out(&mut self, order: Order) {
        match (order, &mut self.channel) {
            (Order::Connection(call), _) => {
                let begin = Instant::now();
                if let Some(result) = self.operate(&call).await {
                    let exec_ms = u64::try_from(begin.elapsed().as_millis()).unwrap_or(u64::MAX);
                    self.surroundings.finish(call.id, CallResult { exec_ms, ..result }).await;
                }
            }
            (Order::Call(call), Some(channel)) => channel.call(call).await,
            (Order::Cancel(call), Some(channel)) => channel.cancel(call).await,
            // The node knows that the channel is closed, or is about to learn it. Then it gives up its calls.
            (Order::Call(_) | Order::Cancel(_), None) => {}
        }
    }

    /// Does an operation of the connection. None if its result comes from the channel.
    async fn operate(&mut self, call: &AgentCall) -> Option<CallResult> {
        let is_probe = call.interval_ms == 0;
        Some(match (call.action.as_str(), &mut self.channel) {
            ("start" | "migrate_from", _) => self.start(call).await,
            ("monitor", Some(channel)) => {
                channel.poke(call);
                return None;
            }
            ("monitor", None) if is_probe && call.parameters.contains_key(AgentCall::MAY_RECONNECT) => {
                let opened = self.attempt(call, Instant::now() + Duration::from_millis(call.timeout_ms.into())).await;
                opened.map(|greeting| greeting.result()).unwrap_or_else(|error| {
                    warn!("can't connect to {} again: {error}", call.resource);
                    ended(CallEnd::Exited, NOT_RUNNING, "")
                })
            }
            ("monitor", None) => match self.end.as_ref().filter(|_| !is_probe) {
                Some(end) => end.result(),
                None => ended(CallEnd::Exited, NOT_RUNNING, ""),
            },
            ("stop", _) => {
                (self.channel, self.end) = (None, None);
                ended(CallEnd::Exited, 0, "")
            }
            // A reload and the first half of a move have nothing to do.
            _ => ended(CallEnd::Exited, 0, ""),
        })
    }

    /// Tries to connect until the time of the call is nearly over, because the machine may be booting.
    async fn start(&mut self, call: &AgentCall) -> CallResult {
        let deadline = Instant::now() + Duration::from_millis(call.timeout_ms.into());
        // The port of a container may accept connections before its daemon does.
        let (is_guest, mut refusals) = (call.parameters.contains_key("CRM_meta_container"), 0);
        loop {
            let error = match self.attempt(call, deadline).await {
                Ok(greeting) => return greeting.result(),
                Err(error) => error,
            };
            let (server, port) = address(call);
            let reason = format!("can't connect to {server}, port {port}: {error}");
            refusals += usize::from(matches!(error, ConnectError::Handshake(_)) && !is_guest);
            if refusals == MAX_REFUSALS || matches!(error, ConnectError::Key(_) | ConnectError::Port(_)) {
                return ended(CallEnd::Error, WRONG_ARGUMENTS, &reason);
            }
            // An attempt that is cut short would hide why the earlier ones have failed.
            if Instant::now() + 2 * PAUSE >= deadline {
                return ended(CallEnd::TimedOut, 1, &reason);
            }
            sleep(PAUSE).await;
        }
    }

    async fn attempt(&mut self, call: &AgentCall, deadline: Instant) -> Result<Greeting, ConnectError> {
        (self.channel, self.end) = (None, None);
        let open = async {
            let (server, port) = address(call);
            let port: u16 = port.parse().map_err(|_| ConnectError::Port(port))?;
            let key = Key::read(self.surroundings.key.present().await).await?;
            let socket = TcpStream::connect((server, port)).await?;
            socket.set_nodelay(true)?;
            let stream = MessageStream::new(key.connect(socket).await?);
            Ok::<_, ConnectError>(Channel::open(stream, self.surroundings.clone()).await?)
        };
        let time = ATTEMPT_TIME.min(deadline.saturating_duration_since(Instant::now()));
        let (channel, greeting) = timeout(time, open).await.map_err(|_| ConnectError::Silent)??;
        self.channel = Some(channel);
        Ok(greeting)
    }

    async fn lose_channel(&mut self, end: ChannelEnd) {
        if let Some(poke) = self.channel.take().and_then(|channel| channel.open_poke()) {
            self.surroundings.finish(poke, end.result()).await;
        }
        self.end = Some(end.clone());
        self.surroundings.tell(ChannelEvent::Ended(end));
    }
}

/// The machine and the port of a connection (REMOTE-1).
fn address(call: &AgentCall) -> (&str, String) {
    let parameter = |name: &str| call.parameters.get(name).filter(|value| !value.is_empty());
    let server = parameter("addr").or_else(|| parameter("server")).unwrap_or(&call.resource);
    let port = parameter("port").cloned().or_else(|| std::env::var(PORT_VARIABLE).ok().filter(|port| !port.is_empty()));
    (server, port.unwrap_or_else(|| USUAL_PORT.to_string()))
}
