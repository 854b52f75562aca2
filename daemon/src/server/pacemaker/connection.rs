//! One connection to one of Pacemaker's sockets: answers requests in their order, and tells of changes of the CIB.

use std::io;
use std::os::fd::{AsFd as _, OwnedFd};
use std::sync::Arc;
use std::time::Duration;

use pengine_control::Reply;
use pengine_controller::protocol::RequestLine;
use pengine_host::ipc::{self, Channel, Client, Form, Grantee, Message, TooLarge, flag};
use pengine_tools::{
    CibWatch, Fitness, IpcAnswer, IpcOrigin, IpcPurpose, IpcRequest, IpcService, Relay, SavedConfigurations, answer_for_sbd,
    launcher_answer, piping_pcs, reminder_for_sbd,
};
use tokio::io::AsyncReadExt as _;
use tokio::net::UnixStream;
use tokio::process::Command;
use tokio::runtime::Handle;
use tokio::sync::{oneshot, watch};
use tokio::task::spawn_blocking;
use tokio::time::{Instant, sleep_until, timeout};
use tracing::warn;

use super::super::access::Access;
use super::super::connection::{LONGEST_LINE, SEND_TIME, UNAUTHORIZED_TIME, call_for_process, peer};
use super::super::sender::Sender;
use super::{FAREWELL_ARGUMENT, Shared, named_user, sbd};
use crate::disk::saved_configurations;

/// The name of a program that hasn't introduced itself.
const UNKNOWN_PROGRAM: &str = "a tool of Pacemaker";
/// How often the CIB is compared for a client that follows it.
const WATCH_INTERVAL: Duration = Duration::from_secs(1);

/// A client that may send requests.
struct Connection {
    shared: Arc<Shared>,
    service: IpcService,
    channel: Channel,
    inbox: ipc::Inbox,
    caller: Caller,
    /// How the client writes messages.
    form: Form,
    /// What the client has seen of the CIB, if it follows the changes, and when to look again.
    watch: Option<(CibWatch, Instant)>,
    /// Fires when such a client of root has to make room for a newer one.
    displaced: Option<oneshot::Receiver<()>>,
    /// Only sbd has it: the daemon's end waits for its connections.
    departure: Option<watch::Receiver<bool>>,
    /// What sbd takes the node for, until it is told to ask again.
    told: Option<Fitness>,
    /// sbd has read that the node is leaving, and must now lose this connection (IPC-23).
    is_finished: bool,
}

/// Who sends the requests.
#[derive(Debug, Clone)]
struct Caller {
    sender: Sender,
    process: i32,
    program: String,
    is_privileged: bool,
    is_piped_by_pcs: bool,
    /// The user whom it has named last, or else by its environment. Its events show only what that user may read.
    named_user: Option<String>,
}

/// Talks to a client until one side ends the connection.
pub(super) async fn serve(
    mut stream: UnixStream,
    name: &str,
    service: IpcService,
    client: Client,
    shared: Arc<Shared>,
) -> io::Result<()> {
    let Some(wanted_size) = timeout(UNAUTHORIZED_TIME, ipc::read_greeting(&mut stream)).await? else { return Ok(()) };
    let sender = shared.policy.sender(&peer(&stream).await?);
    if sender.access == Access::Nothing {
        return timeout(UNAUTHORIZED_TIME, ipc::refuse(&mut stream)).await?;
    }
    // The client is waiting for the handshake, so its process still exists.
    let named_user = named_user::of_process(client.pid).await;
    let may_replace = service == IpcService::Cib { may_change: true };
    let pcs = if may_replace { spawn_blocking(move || piping_pcs(client.pid)).await?? } else { None };
    let size = shared.message_size.choose(wanted_size);
    let channel = timeout(SEND_TIME, Channel::open(&mut stream, name, client, Grantee::Client, size)).await??;
    let caller = Caller {
        sender,
        process: client.pid,
        is_piped_by_pcs: pcs.is_some(),
        program: pcs.unwrap_or_else(|| UNKNOWN_PROGRAM.to_owned()),
        is_privileged: shared.policy.is_privileged(client.uid),
        named_user,
    };
    let (inbox, form) = (ipc::Inbox::new(LONGEST_LINE), Form::Compressing);
    let mut connection = Connection {
        shared,
        service,
        channel,
        inbox,
        caller,
        form,
        watch: None,
        displaced: None,
        departure: None,
        told: None,
        is_finished: false,
    };
    // The client says nothing more on the stream. It only closes it.
    let mut rest = [0; 1];
    loop {
        if connection.is_finished {
            let Connection { channel, departure: _until_closed, .. } = connection;
            drop(channel);
            return stream.read(&mut rest).await.map(drop);
        }
        let (link, told) = (&connection.shared.sbd, connection.told);
        let next_look = connection.watch.as_ref().map(|(_, at)| *at);
        tokio::select! {
            biased;
            datagram = connection.channel.receive() => connection.take(&datagram?, &stream).await?,
            _ = stream.read(&mut rest) => break,
            Some(_) = async { Some(connection.displaced.as_mut()?.await) } => return Ok(()),
            // By itself, sbd would ask again only after half of the watchdog's timeout.
            Some(()) = async { link.outdated(told?).await; Some(()) } => {
                connection.told = None;
                connection.deliver(0, IpcAnswer { event: Some(reminder_for_sbd()), ..IpcAnswer::default() }).await?;
            }
            () = sleep_until(next_look.unwrap_or_else(Instant::now)), if next_look.is_some() => connection.tell_changes().await?,
        }
    }
    while let Some(datagram) = connection.channel.left_behind()? {
        connection.take(&datagram, &stream).await?;
    }
    Ok(())
}

impl Connection {
    /// An error ends the connection, so that the client fails instead of waiting.
    async fn take(&mut self, datagram: &[u8], stream: &UnixStream) -> io::Result<()> {
        let Some(message) = self.inbox.take(datagram).map_err(|error| self.failure(error))? else { return Ok(()) };
        let id = message.id;
        self.form = message.form;
        let mut request = self.parse(message).await?;
        let purpose = request.purpose();
        if let IpcPurpose::Introduction(name) = &purpose
            && !self.caller.is_piped_by_pcs
        {
            // A program without a name of its own has this before its tag.
            self.caller.program = name.replace("(null)", UNKNOWN_PROGRAM);
        }
        if let Some(user) = request.user() {
            self.caller.named_user = Some(user.to_owned());
        }
        if let Some(event) = request.event_after_crash() {
            let datagrams = self.form.datagrams(id, flag::EVENT, &event, self.channel.largest());
            let datagram = datagrams.map_err(|error| self.too_large(error))?.concat();
            self.prepare_farewell(Some((&datagram, stream.as_fd().try_clone_to_owned()?)))?;
        }
        self.deliver(id, request.advance_notice()).await?;
        let failure = request.failure();
        let is_sbd = self.caller.is_privileged && self.caller.program == sbd::CLIENT_NAME;
        if is_sbd || purpose == IpcPurpose::Subscription(true) {
            self.prepare_farewell(None)?;
        }
        let answer = match (self.service, purpose) {
            (IpcService::Cib { .. }, IpcPurpose::Query) if is_sbd => {
                self.departure.get_or_insert_with(|| self.shared.sbd.hold_departure());
                let fitness = self.shared.sbd.fitness().await;
                self.told = Some(fitness);
                self.is_finished = fitness == Fitness::Leaving;
                Ok(answer_for_sbd(&request, fitness))
            }
            (IpcService::Launcher, _) if is_sbd => {
                let has_left = *self.departure.get_or_insert_with(|| self.shared.sbd.follow_departure()).borrow();
                launcher_answer(&request, has_left)
            }
            (service, purpose) => {
                if let (IpcService::Cib { .. }, IpcPurpose::Subscription(is_on)) = (service, purpose) {
                    self.watch = (is_on && !is_sbd).then(|| (CibWatch::default(), Instant::now()));
                    self.displaced = (self.watch.is_some() && self.caller.is_privileged).then(|| self.shared.watchers.admit());
                }
                let program = self.caller.program.clone();
                let store = self.shared.store.clone().filter(|_| self.caller.is_piped_by_pcs);
                let saved = store.map(|store| move |newest| saved_configurations(&store, newest));
                self.relayed(move |relay| {
                    request.answer_with(&program, relay, saved.as_ref().map(|read| read as SavedConfigurations<'_>))
                })
                .await?
            }
        };
        match (self.deliver(id, answer.map_err(|reason| self.failure(reason))?).await, failure) {
            // The tool wouldn't notice the end of its connection before its timeout.
            (Err(error), Some(failure)) if error.kind() == io::ErrorKind::FileTooLarge => self.deliver(id, failure).await,
            (result, _) => result,
        }
    }

    /// Unpacking and parsing a large message would hold up sbd's answers.
    async fn parse(&self, message: Message) -> io::Result<IpcRequest> {
        let (service, node, origin) = (self.service, self.shared.node.clone(), self.origin());
        let parsed = spawn_blocking(move || {
            let waits = message.flags & flag::WAITING != 0;
            IpcRequest::parse(service, &message.text().map_err(|error| error.to_string())?, waits, &node, origin)
        });
        parsed.await?.map_err(|reason| self.failure(reason))
    }

    fn origin(&self) -> IpcOrigin {
        IpcOrigin::Local { is_privileged: self.caller.is_privileged }
    }

    /// A client that stays connected must learn of a crash, or it would never connect to the next daemon (IPC-5).
    fn prepare_farewell(&mut self, last_event: Option<(&[u8], OwnedFd)>) -> io::Result<()> {
        let Some(program) = &self.shared.program else { return Ok(()) };
        self.channel.prepare_farewell(|| {
            let mut command = Command::new(program);
            // With the daemon's name, it would be killed together with the daemon.
            command.arg0("pengine-farewell").arg(FAREWELL_ARGUMENT);
            if let Some((event, stream)) = last_event {
                ipc::set_last_event(&mut command, event, stream);
            }
            command
        })
    }

    /// Runs a function in a thread where it can wait for the node's answers.
    async fn relayed<T: Send + 'static>(&self, work: impl FnOnce(Relay<'_>) -> T + Send + 'static) -> io::Result<T> {
        let (caller, shared, runtime) = (self.caller.clone(), self.shared.clone(), Handle::current());
        Ok(spawn_blocking(move || work(&|line| runtime.block_on(caller.request(&shared, line)))).await?)
    }

    async fn tell_changes(&mut self) -> io::Result<()> {
        let (Some((mut watch, _)), origin) = (self.watch.take(), self.origin()) else { return Ok(()) };
        let user = self.caller.named_user.clone();
        let (event, watch) = self.relayed(move |relay| (watch.next_event(origin, user.as_deref(), relay), watch)).await?;
        self.watch = Some((watch, Instant::now() + WATCH_INTERVAL));
        self.deliver(0, IpcAnswer { event: event.map_err(|reason| self.failure(reason))?, ..IpcAnswer::default() }).await
    }

    async fn deliver(&self, id: i32, answer: IpcAnswer) -> io::Result<()> {
        answer.failure.into_iter().for_each(|reason| drop(self.failure(reason)));
        for (text, flags) in [(answer.response, 0), (answer.event, flag::EVENT)] {
            let (Some(text), form, largest) = (text, self.form, self.channel.largest()) else { continue };
            let datagrams = spawn_blocking(move || form.datagrams(id, flags, &text, largest)).await?;
            for datagram in datagrams.map_err(|error| self.too_large(error))? {
                if ipc::Header::read(&datagram).is_ok_and(|header| header.packed_size > 0) {
                    self.shared.message_size.note(datagram.len());
                }
                let sent = match flags {
                    flag::EVENT => timeout(SEND_TIME, self.channel.send_event(&datagram)).await?,
                    _ => timeout(SEND_TIME, self.channel.respond(&datagram)).await?,
                };
                match sent {
                    // The client has gone. Its other requests still count (IPC-4).
                    Err(error) if matches!(error.kind(), io::ErrorKind::ConnectionRefused | io::ErrorKind::NotConnected) => {}
                    sent => sent?,
                }
            }
        }
        Ok(())
    }

    fn too_large(&self, error: TooLarge) -> io::Error {
        self.shared.message_size.note(error.packed);
        let advice = "the next connection allows more, up to 4 MB. To have that from the start, raise PCMK_ipc_buffer and the sysctl \
                      net.core.wmem_max";
        io::Error::new(io::ErrorKind::FileTooLarge, self.failure(format_args!("{error}; {advice}")))
    }

    /// Logs why a request has failed, because Pacemaker's tools show only a number.
    fn failure(&self, reason: impl ToString) -> io::Error {
        let (Caller { sender, program, .. }, reason) = (&self.caller, reason.to_string());
        warn!(
            user = sender.user,
            "a request of {} has failed: {}",
            program.escape_debug(),
            reason.replace(char::is_control, " ")
        );
        io::Error::other(reason)
    }
}

impl Caller {
    async fn request(&self, shared: &Shared, mut line: RequestLine) -> Reply {
        line.for_user = line.for_user.or_else(|| self.named_user.clone());
        line.options.program = Some(self.program.clone());
        match self.sender.judge(line).await {
            Ok(mut call) => {
                call.terms.takes_copy = true;
                call_for_process(&shared.inbox, Some(self.process), call).await.reply
            }
            Err(refusal) => Reply::Refused(refusal),
        }
    }
}
