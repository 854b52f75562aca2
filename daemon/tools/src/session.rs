//! A tool's connection to the daemon, and what the tool knows about the agent that calls it.

use std::fmt::Display;
use std::hash::{BuildHasher as _, RandomState};
use std::path::{Path, PathBuf};
use std::thread::sleep;
use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

use pengine_control::{
    AgentAnswer, AgentRequest, Change, Client, ClientError, DEFAULT_SOCKET, Lifetime, NodeName, NodeValue, Original, Refusal,
    Reply, ReplyDetails, Request, RequestOptions, SOCKET_VARIABLE, SavedConfiguration, StepKind, TransitionState, Version,
    exit_status,
};
use pengine_controller::protocol::RequestLine;
use pengine_controller::rejection::Rejection;

use crate::restart::Repetition;

/// How long to wait before looking again.
pub(super) const PAUSE: Duration = Duration::from_millis(200);

/// What a tool knows about the agent that calls it.
#[derive(Debug, Clone, Default)]
pub struct Environment {
    /// The daemon's socket.
    pub socket: PathBuf,
    /// The agent's resource.
    pub resource: Option<String>,
    /// The node whose attributes the agent uses, if it isn't this one: the host of a container, or a remote node.
    pub attribute_node: Option<String>,
    /// A file to use instead of the cluster's CIB. With one, no tool connects to the daemon.
    pub cib_file: Option<PathBuf>,
}

impl Environment {
    /// The environment of this process.
    #[must_use]
    pub fn of_process() -> Self {
        let variable = |name: &str| std::env::var(name).ok().filter(|value| !value.is_empty());
        let meta = |name: &str| variable(&format!("OCF_RESKEY_CRM_meta_{name}"));
        let is_for_host = meta("container_attribute_target").as_deref() == Some("host");
        Self {
            socket: variable(SOCKET_VARIABLE).unwrap_or_else(|| DEFAULT_SOCKET.to_owned()).into(),
            resource: variable("OCF_RESOURCE_INSTANCE"),
            attribute_node: meta("physical_host").filter(|_| is_for_host).or_else(|| meta("on_node")),
            cib_file: pengine_host::pacemaker::cib_file(),
        }
    }
}

/// Why a tool fails: an exit status, a message in one line, and what the tool prints in any case.
#[derive(Debug)]
pub(super) struct ToolError {
    pub(super) status: u8,
    pub(super) message: String,
    pub(super) out: String,
}

/// Exit statuses that scripts tell apart, beside those that all clients have.
pub(super) mod status {
    /// The change needs `--force`. From this status booth knows that all parts of a change are made at once.
    pub(crate) const NOT_ALLOWED: u8 = 4;
    /// The document can't be used.
    pub(crate) const UNUSABLE: u8 = 78;
    /// The change needs quorum.
    pub(crate) const NO_QUORUM: u8 = 101;
    /// The change was made from an outdated version.
    pub(crate) const OUTDATED: u8 = 103;
    /// It exists already.
    pub(crate) const EXISTS: u8 = 108;
    /// It took too long.
    pub(super) const TIMED_OUT: u8 = 124;
}

impl ToolError {
    pub(super) fn new(status: u8, message: impl Display) -> Self {
        Self { status, message: message.to_string(), out: String::new() }
    }

    pub(super) fn usage(message: impl Display) -> Self {
        Self::new(exit_status::USAGE, message)
    }

    pub(super) fn no_such(message: impl Display) -> Self {
        Self::new(exit_status::NO_SUCH, message)
    }

    pub(super) fn failed(message: impl Display) -> Self {
        Self::new(exit_status::FAILED, message)
    }

    pub(super) fn not_allowed(message: impl Display) -> Self {
        Self::new(status::NOT_ALLOWED, message)
    }

    pub(super) fn unusable(message: impl Display) -> Self {
        Self::new(status::UNUSABLE, message)
    }

    pub(super) fn outdated(message: impl Display) -> Self {
        Self::new(status::OUTDATED, message)
    }

    pub(super) fn exists(message: impl Display) -> Self {
        Self::new(status::EXISTS, message)
    }

    pub(super) fn timed_out(message: impl Display) -> Self {
        Self::new(status::TIMED_OUT, message)
    }

    /// There is a difference, which is no error. The output shows it.
    pub(super) fn differs(out: String) -> Self {
        Self { out, ..Self::new(exit_status::FAILED, "") }
    }
}

impl From<Rejection> for ToolError {
    fn from(rejection: Rejection) -> Self {
        Refusal::from(rejection).into()
    }
}

impl From<Refusal> for ToolError {
    fn from(refusal: Refusal) -> Self {
        ClientError::Refused(refusal).into()
    }
}

impl From<ClientError> for ToolError {
    fn from(error: ClientError) -> Self {
        if matches!(error, ClientError::Refused(Refusal::NoQuorum)) {
            return Self::new(status::NO_QUORUM, error);
        }
        // From these words agents know that it may work later.
        let prefix = if matches!(error, ClientError::Unreachable { .. }) { "not connected: " } else { "" };
        Self::new(error.exit_status(), format_args!("{prefix}{error}"))
    }
}

/// Hands a request to a daemon in the same process.
pub type Relay<'r> = &'r dyn Fn(RequestLine) -> Reply;

/// Reads the configurations that the node has saved, up to a version.
pub type SavedConfigurations<'s> = &'s dyn Fn(Version) -> Vec<SavedConfiguration>;

/// A tool's connection to the daemon.
pub(super) struct Session<'e> {
    environment: &'e Environment,
    /// It takes the place of the socket for Pacemaker's own tools.
    relay: Option<Relay<'e>>,
    /// The name of the `pcs` that has called the tool, and the saved configurations. Only a session inside the daemon has them.
    pub(super) relayed_pcs: Option<(&'e str, SavedConfigurations<'e>)>,
    client: Option<Client>,
    has_lost_daemon: bool,
    /// What goes with each change.
    options: RequestOptions,
    /// The user whom the command line or the request of one of Pacemaker's tools names.
    user: Option<String>,
    /// Lines for standard error.
    pub(super) warnings: String,
    /// The tool returns XML elements instead of text.
    pub(super) is_xml: bool,
}

impl<'e> Session<'e> {
    /// Agents change the configuration during a takeover, which may have no quorum (NODE-20), and ban resources to protect data.
    /// If the tool is not known to work for an agent, the daemon judges whether a change can wait.
    pub(super) fn new(environment: &'e Environment, tool: &str) -> Self {
        let mut options = RequestOptions::default();
        (options.without_quorum, options.lenient, options.program) = (true, true, Some(tool.to_owned()));
        options.only_urgent = environment.resource.as_deref().is_none_or(str::is_empty);
        Self {
            environment,
            relay: None,
            relayed_pcs: None,
            client: None,
            has_lost_daemon: false,
            options,
            user: None,
            warnings: String::new(),
            is_xml: false,
        }
    }

    /// A session inside the daemon.
    pub(super) fn relayed(environment: &'e Environment, relay: Relay<'e>) -> Self {
        Self { relay: Some(relay), ..Self::new(environment, "") }
    }

    /// Makes all requests for this user, whose access control lists then apply.
    pub(super) fn act_for(&mut self, user: Option<&str>) {
        self.user = user.filter(|user| !user.is_empty()).map(str::to_owned);
    }

    /// Has changes saved under the name of another program than the tool.
    pub(super) fn rename_program(&mut self, name: &str) {
        self.options.program = Some(name.to_owned());
    }

    /// Lets changes pass that give the configuration errors.
    pub(super) fn force(&mut self) {
        self.options.force = true;
    }

    /// Lets any change pass without quorum.
    pub(super) fn waive_quorum(&mut self) {
        self.options.only_urgent = false;
    }

    /// Whether changes pass that give the configuration errors.
    pub(super) fn is_forced(&self) -> bool {
        self.options.force
    }

    /// Whether an agent calls the tool.
    pub(super) fn is_for_agent(&self) -> bool {
        self.environment.resource.is_some()
    }

    /// What the tool knows about its caller.
    pub(super) fn environment(&self) -> &'e Environment {
        self.environment
    }

    /// Adds a line to standard error, unless an agent calls the tool. Agents would fill their logs with it.
    pub(super) fn warn(&mut self, text: impl Display) {
        if !self.is_for_agent() {
            self.warnings += &format!("warning: {text}\n");
        }
    }

    /// Fails if the caller wants XML. It is for the calls that have only text.
    pub(super) fn refuse_xml(&self) -> Result<(), ToolError> {
        if self.is_xml { Err(ToolError::usage("this call has no XML output; leave out --output-as")) } else { Ok(()) }
    }

    fn send(&mut self, request: &Request) -> Result<Result<(Reply, ReplyDetails), ClientError>, ToolError> {
        if let Some(path) = self.file() {
            return Ok(self.ask_file(path, request)?.map(|reply| (reply, ReplyDetails::default())).map_err(ClientError::Refused));
        }
        if let Some(relay) = self.relay {
            let line = RequestLine { request: request.clone(), options: self.options.clone(), for_user: self.user.clone() };
            return Ok(match relay(line) {
                Reply::Refused(refusal) => Err(ClientError::Refused(refusal)),
                reply => Ok((reply, ReplyDetails::default())),
            });
        }
        self.exchange(request, self.options.clone())
    }

    /// Sends a request to the daemon. If that crashes before it answers, the next one gets the request, unless it could count twice.
    fn exchange(
        &mut self,
        request: &Request,
        mut options: RequestOptions,
    ) -> Result<Result<(Reply, ReplyDetails), ClientError>, ToolError> {
        let repetition = Repetition::of(request);
        options.key = (repetition == Repetition::WithKey).then(|| RandomState::new().hash_one(std::process::id()));
        let answer = self.client()?.ask_with(request, &options);
        if repetition == Repetition::Forbidden || !matches!(answer, Err(ClientError::Broken { .. })) {
            return Ok(answer);
        }
        (self.client, self.has_lost_daemon) = (None, true);
        // It is sent only once more: it may itself be what makes the daemon crash, and a third crash gets the node fenced.
        Ok(self.client()?.ask_with(request, &options))
    }

    /// Warns if a change gets a node fenced. A change that can't be tried fails later with the reason.
    pub(super) fn warn_of_fencing(&mut self, change: Change) -> Result<(), ToolError> {
        let forecast = self.send(&Request::Change { change, dry_run: true })?.ok().and_then(|(_, details)| details.forecast);
        for step in forecast.iter().flat_map(|forecast| &forecast.summary).filter(|step| step.action == StepKind::Fence) {
            self.warnings += &format!("warning: the cluster now fences {}, because services there can't be stopped\n", step.node);
        }
        Ok(())
    }

    /// The file that replaces the cluster's CIB.
    pub(super) fn file(&self) -> Option<&'e Path> {
        self.environment.cib_file.as_deref()
    }

    /// Opens another connection to the daemon.
    pub(super) fn connect(&self) -> Result<Client, ToolError> {
        // With a file, the user doesn't want to change the cluster.
        if self.file().is_some() {
            return Err(needs_cluster());
        }
        let mut client = crate::restart::connect(&self.environment.socket, self.has_lost_daemon)?;
        if let Some(user) = &self.user {
            client.act_for(user);
        }
        Ok(client)
    }

    fn client(&mut self) -> Result<&mut Client, ToolError> {
        let client = match self.client.take() {
            Some(client) => client,
            None => self.connect()?,
        };
        Ok(self.client.insert(client))
    }

    /// Sends a request to the daemon, or answers it from the file.
    pub(super) fn ask(&mut self, request: &Request) -> Result<Reply, ToolError> {
        if self.file().is_some() || self.relay.is_some() {
            return Ok(self.send(request)??.0);
        }
        Ok(self.exchange(request, RequestOptions::default())??.0)
    }

    /// Sends a request that no file can answer. The caller handles a refusal.
    pub(super) fn ask_cluster(&mut self, request: &Request) -> Result<Result<Reply, ClientError>, ToolError> {
        if self.relay.is_some() {
            return Ok(self.send(request)?.map(|(reply, _)| reply));
        }
        Ok(self.exchange(request, RequestOptions::default())?.map(|(reply, _)| reply))
    }

    /// Sends a request that only a cluster can answer, and whose reply says nothing. It is never repeated.
    pub(super) fn perform(&mut self, request: &Request) -> Result<(), ToolError> {
        let Some(relay) = self.relay else { return Ok(self.client()?.ask(request).map(drop)?) };
        match relay(RequestLine { for_user: self.user.clone(), ..request.clone().into() }) {
            Reply::Refused(refusal) => Err(refusal.into()),
            _ => Ok(()),
        }
    }

    /// The configurations that the node has saved, up to the present one. This fails for a user who may read only a part of the CIB.
    pub(super) fn saved_configurations(&mut self, present: Version) -> Result<Vec<SavedConfiguration>, ToolError> {
        let request = Request::Configurations;
        if let Some((_, saved)) = self.relayed_pcs {
            return self.perform(&request).map(|()| saved(present));
        }
        Ok(self.client()?.ask_with(&request, &RequestOptions::default())?.1.configurations)
    }

    /// Makes a change. The caller handles a refusal.
    pub(super) fn try_change(&mut self, change: Change) -> Result<Result<(), ClientError>, ToolError> {
        Ok(self.send(&Request::Change { change, dry_run: false })?.map(|_| ()))
    }

    /// The same for a new configuration, which may be applied to a later version if it has an original.
    pub(super) fn try_edit(
        &mut self,
        change: Change,
        original: Option<Box<Original>>,
    ) -> Result<Result<(), ClientError>, ToolError> {
        self.options.original = original;
        let result = self.try_change(change);
        self.options.original = None;
        result
    }

    /// Makes a change. There is nothing to print.
    pub(super) fn change(&mut self, change: Change) -> Result<String, ToolError> {
        self.try_change(change)??;
        Ok(String::new())
    }

    /// Waits until the cluster has nothing more to do.
    pub(super) fn wait_until_idle(&mut self, timeout: Option<Duration>) -> Result<(), ToolError> {
        let begin = Instant::now();
        loop {
            match self.ask(&Request::Status)? {
                Reply::Status(status) if status.transition.state == TransitionState::Idle => return Ok(()),
                Reply::Status(_) => {}
                other => return Err(unexpected_reply(other)),
            }
            if timeout.is_some_and(|timeout| timeout <= begin.elapsed()) {
                return Err(ToolError::timed_out("the cluster is still at work"));
            }
            sleep(PAUSE);
        }
    }

    /// Requests values.
    pub(super) fn values(&mut self, request: AgentRequest) -> Result<Vec<NodeValue>, ToolError> {
        match self.ask(&Request::Agent(request))? {
            Reply::Agent(AgentAnswer::Values { values }) => Ok(values),
            other => Err(unexpected_reply(other)),
        }
    }

    /// Requests one value.
    pub(super) fn value(&mut self, request: AgentRequest) -> Result<Option<String>, ToolError> {
        Ok(self.values(request)?.into_iter().next().map(|value| value.value))
    }

    /// Makes an agent's change. There is nothing to print.
    pub(super) fn make_change(&mut self, request: AgentRequest) -> Result<String, ToolError> {
        match self.send(&Request::Agent(request))??.0 {
            Reply::Agent(AgentAnswer::Done) => Ok(String::new()),
            other => Err(unexpected_reply(other)),
        }
    }

    /// Sets or removes an attribute that lasts until its node restarts.
    pub(super) fn set_transient(&mut self, node: &str, name: &str, value: Option<&str>) -> Result<(), ToolError> {
        let (name, value, node) = (name.to_owned(), value.map(str::to_owned), Some(node.to_owned()));
        self.make_change(AgentRequest::SetAttribute {
            name,
            value,
            node,
            lifetime: Lifetime::Reboot,
            private: false,
            dampening: None,
        })
        .map(drop)
    }

    /// All nodes, the local one first, and whether there is quorum.
    pub(super) fn nodes(&mut self) -> Result<(Vec<NodeName>, bool), ToolError> {
        match self.ask(&Request::Agent(AgentRequest::Nodes))? {
            Reply::Agent(AgentAnswer::Nodes { nodes, have_quorum }) => Ok((nodes, have_quorum)),
            other => Err(unexpected_reply(other)),
        }
    }

    /// The local node.
    pub(super) fn local_node(&mut self) -> Result<NodeName, ToolError> {
        if self.file().is_some() {
            let known = self.nodes()?.0.into_iter().find(|node| node.name.eq_ignore_ascii_case(&host_name()));
            return known.ok_or_else(|| ToolError::no_such(format_args!("the file has no node '{}'; name a node", host_name())));
        }
        self.nodes()?.0.into_iter().next().ok_or_else(|| ToolError::failed("the daemon knows no node, not even its own"))
    }

    /// The node whose attributes to use, if the command line or the agent names one.
    pub(super) fn named_node(&self, given: Option<String>) -> Option<String> {
        given.or_else(|| self.environment.attribute_node.clone())
    }

    /// The node whose attributes to use.
    pub(super) fn node(&mut self, given: Option<String>) -> Result<String, ToolError> {
        match self.named_node(given) {
            Some(node) => Ok(node),
            None => Ok(self.local_node()?.name),
        }
    }

    /// The resource, if the command line or the agent names one.
    pub(super) fn named_resource(&self, given: Option<String>) -> Option<String> {
        given.filter(|resource| !resource.is_empty()).or_else(|| self.environment.resource.clone())
    }

    /// The resource from the command line, or else the agent's.
    pub(super) fn resource(&self, given: Option<String>) -> Result<String, ToolError> {
        self.named_resource(given).ok_or_else(|| {
            ToolError::usage("no resource is named, neither by an option nor by OCF_RESOURCE_INSTANCE in the environment")
        })
    }
}

/// The error for what only a running cluster can do.
pub(super) fn needs_cluster() -> ToolError {
    ToolError::usage("that can't be done with a file, but CIB_shadow or CIB_file is set; unset it to ask the cluster")
}

/// The name of this machine.
pub(super) fn host_name() -> String {
    rustix::system::uname().nodename().to_string_lossy().into_owned()
}

/// The real time in seconds since the epoch.
pub(super) fn real_now() -> i64 {
    let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    i64::try_from(since.as_secs()).unwrap_or(i64::MAX)
}

/// The error for an answer that doesn't fit the request.
pub(super) fn unexpected_reply(reply: Reply) -> ToolError {
    ClientError::OffTopic(Box::new(reply)).into()
}
