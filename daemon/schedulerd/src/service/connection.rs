//! One client of the service, from its first message to its last.

use std::future::Future;
use std::io;
use std::pin::Pin;
use std::sync::Arc;
use std::time::Duration;

use pengine_host::ipc::{self, Channel, Client, Grantee, Inbox, Message, flag};
use tokio::io::AsyncReadExt as _;
use tokio::net::UnixStream;
use tokio::process::Command;
use tokio::time::timeout;

use super::Shared;
use super::planner::PlanError;
use super::worker::OWN_PROGRAM;
use crate::envelope::{Envelope, LONGEST_TAG, SERVICE};
use crate::log::{Level, log};

/// How long a client may take for its first message, and for reading an answer.
const PATIENCE: Duration = Duration::from_secs(30);

/// What the status of an acknowledgement means (SVC-31).
const NO_RESULT_YET: u32 = 193;
const NOT_UNDERSTOOD: u32 = 76;

/// The longest text of a request. The CIB of 32 nodes with 2000 resources has 26 MB.
const LONGEST_TEXT: usize = 200_000_000;

type Planning = Pin<Box<dyn Future<Output = Result<Vec<Vec<u8>>, PlanError>> + Send>>;

/// Talks to a client until one side ends the connection. An error is one of the client, or that neither decider has a plan.
pub async fn serve(mut stream: UnixStream, client: Client, shared: Arc<Shared>) -> io::Result<()> {
    if !timeout(PATIENCE, ipc::is_greeting(&mut stream)).await? {
        return Ok(());
    }
    let (access, group) = (shared.access, stream.peer_cred()?.gid());
    let is_allowed = tokio::task::spawn_blocking(move || access.allows(client.uid, group)).await??;
    if !is_allowed {
        log(
            Level::Warning,
            format_args!("Refused user {} (process {}): only members of haclient may connect", client.uid, client.pid),
        );
        return ipc::refuse(&mut stream).await;
    }
    let opening = Channel::open(&mut stream, SERVICE, client, Grantee::Group(access.group()), shared.largest);
    let channel = timeout(PATIENCE, opening).await??;
    // The client says nothing more on this socket. It only closes it.
    let mut rest = [0; 1];
    tokio::select! {
        _ = stream.read(&mut rest) => Ok(()),
        result = answer(channel, &shared) => result,
    }
}

/// Answers requests. A new request replaces an unfinished one: the controller ignores older answers (SVC-3).
async fn answer(mut channel: Channel, shared: &Shared) -> io::Result<()> {
    let mut inbox = Inbox::new(LONGEST_TEXT);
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
            received = channel.receive() => {
                let taken = inbox.take(&received?);
                channel.prepare_farewell(farewell)?;
                match taken {
                    Ok(None) => {}
                    Ok(Some(message)) => {
                        let envelope = Envelope::read(&message.beginning(LONGEST_TAG));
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

fn farewell() -> Command {
    let mut command = Command::new(OWN_PROGRAM);
    command.arg0("pengine-schedulerd").arg("farewell");
    command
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
