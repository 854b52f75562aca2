//! One client of the service, from its first message to its last.

use std::future::Future;
use std::io;
use std::pin::Pin;
use std::sync::Arc;
use std::time::Duration;

use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::UnixStream;
use tokio::time::timeout;

use super::Shared;
use super::channel::Channel;
use super::planner::PlanError;
use super::shared_folder::SharedFolder;
use crate::log::{Level, log};
use crate::protocol::{Envelope, Greeting, Inbox, Message, REQUEST_SIZE, Welcome, flag};

/// How long a client may take for its first message, and for reading an answer.
const PATIENCE: Duration = Duration::from_secs(30);

/// What the status of an acknowledgement means (SVC-31).
const NO_RESULT_YET: u32 = 193;
const NOT_UNDERSTOOD: u32 = 76;

/// A client.
#[derive(Debug, Clone, Copy)]
pub struct Client {
    /// Its process.
    pub pid: i32,
    /// Its user.
    pub uid: u32,
    /// Its group.
    pub gid: u32,
    /// The number of the connection, from 1.
    pub connection: u64,
}

type Planning = Pin<Box<dyn Future<Output = Result<Vec<Vec<u8>>, PlanError>> + Send>>;

/// Talks to a client until one side ends the connection. An error is one of the client, or that neither decider has a plan.
pub async fn serve(mut stream: UnixStream, client: Client, shared: Arc<Shared>) -> io::Result<()> {
    let mut greeting = [0; REQUEST_SIZE];
    if timeout(PATIENCE, stream.read_exact(&mut greeting)).await?.is_err() || !Greeting::is_valid(&greeting) {
        return Ok(());
    }
    let access = shared.access;
    let is_allowed = tokio::task::spawn_blocking(move || access.allows(client.uid, client.gid)).await?;
    if !is_allowed {
        log(
            Level::Warning,
            format_args!("Refused user {} (process {}): only members of haclient may connect", client.uid, client.pid),
        );
        return stream.write_all(&Welcome::Refused.to_bytes()).await;
    }
    let group = access.group();
    let folder = SharedFolder::create(client.pid, client.connection, group)?;
    let channel = Channel::open(folder.path(), client.uid, shared.largest)?;
    let welcome = Welcome::Accepted {
        folder: folder.path(),
        control: &folder.control(),
        largest: u32::try_from(shared.largest).unwrap_or(u32::MAX),
        connection: client.connection.cast_signed(),
    };
    timeout(PATIENCE, stream.write_all(&welcome.to_bytes())).await??;
    // The client says nothing more on this socket. It only closes it.
    let mut rest = [0; 1];
    tokio::select! {
        _ = stream.read(&mut rest) => Ok(()),
        result = answer(channel, &shared) => result,
    }
}

/// Answers requests. A new request replaces an unfinished one: the controller ignores older answers (SVC-3).
async fn answer(mut channel: Channel, shared: &Shared) -> io::Result<()> {
    let mut inbox = Inbox::default();
    let mut buffer = Vec::new();
    let mut planning: Option<Planning> = None;
    loop {
        let finished = async {
            match planning.as_mut() {
                Some(planning) => planning.await,
                None => std::future::pending().await,
            }
        };
        tokio::select! {
            result = finished => {
                planning = None;
                match result {
                    Ok(datagrams) => {
                        for datagram in &datagrams {
                            timeout(PATIENCE, channel.send_event(datagram)).await??;
                        }
                    }
                    Err(error @ PlanError::Unreadable(_)) => log(Level::Error, error),
                    Err(error @ PlanError::Undecided { .. }) => shared.give_up(&error),
                }
            }
            received = channel.receive(&mut buffer) => {
                received?;
                let taken = inbox.take(&buffer);
                // An idle connection needs no memory.
                buffer = Vec::new();
                match taken {
                    Ok(None) => {}
                    Ok(Some(message)) => {
                        let envelope = Envelope::read(&message.beginning());
                        acknowledge(&channel, &message, envelope.as_ref()).await?;
                        if envelope.is_some_and(|envelope| envelope.asks_for_plan()) {
                            planning = Some(Box::pin(shared.planner.clone().plan(message, shared.largest)));
                        }
                    }
                    Err(error) => log(Level::Warning, format_args!("Ignored a request: {error}")),
                }
            }
        }
    }
}

/// Answers a request immediately if the client waits for it (SVC-31).
async fn acknowledge(channel: &Channel, message: &Message, envelope: Option<&Envelope>) -> io::Result<()> {
    if message.flags & flag::WAITING == 0 {
        return Ok(());
    }
    let status = if envelope.is_some_and(Envelope::is_request) { NO_RESULT_YET } else { NOT_UNDERSTOOD };
    let text = format!("<ack function=\"pengine\" line=\"0\" status=\"{status}\"/>");
    for datagram in message.form.datagrams(message.id, 0, &text, usize::MAX).unwrap_or_default() {
        timeout(PATIENCE, channel.respond(&datagram)).await??;
    }
    Ok(())
}
