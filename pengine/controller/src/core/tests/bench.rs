//! A coordinator whose nodes do nothing but answer as a test says.

use std::collections::BTreeMap;

use pengine::{Cib, Snapshot};
use pengine_control::FenceAction;

use crate::core::context::Context;
use crate::core::{
    Address, AgentCall, Answer, Ask, Call, CallEnd, CallResult, Command, CoreInput, CoreOutput, CorosyncState, Digests, Document,
    FenceRequest, JoinedDaemon, Member, Membership, NodeDetails, Now, ReportSource, RequestId, ResumeState, Settings,
    SharedState, Takeover, Terms, Work, WorkerReport,
};

pub const WATCHDOG_MS: u64 = 30_000;
pub const BY_WATCHDOG: (&str, &str) = ("fencing-watchdog-timeout", "-1");
pub const WEB: &str = r#"<primitive id="web" class="ocf" provider="test" type="Web"/>"#;

/// A whole core, or a part of one.
pub(in crate::core) trait Coordinator {
    fn take_over(settings: Settings, document: Document, resume: ResumeState, takeover: Takeover, now: Now) -> Self;
    fn react(&mut self, now: Now, input: CoreInput) -> Vec<CoreOutput>;
    fn deadline(&self) -> Option<u64>;
    fn context(&self) -> &Context;

    fn transitions(&self) -> u32 {
        0
    }
}

/// A fence device for all nodes.
pub fn device(id: &str, parameters: &[(&str, &str)]) -> String {
    let list = (!parameters.iter().any(|(name, _)| name.starts_with("pcmk_host"))).then_some(&("pcmk_host_list", "n1 n2 n3"));
    let pairs =
        parameters.iter().chain(list).map(|(name, value)| format!(r#"<nvpair id="{id}-{name}" name="{name}" value="{value}"/>"#));
    let pairs: String = pairs.collect();
    format!(
        r#"<primitive id="{id}" class="stonith" type="fence_test"><instance_attributes id="{id}-p">{pairs}</instance_attributes></primitive>"#
    )
}

/// The same device with a meta-attribute.
pub fn with_meta(device: &str, name: &str, value: &str) -> String {
    let id = device.split('"').nth(1).unwrap();
    let meta =
        format!(r#"<meta_attributes id="{id}-m"><nvpair id="{id}-{name}" name="{name}" value="{value}"/></meta_attributes>"#);
    device.replace("</primitive>", &format!("{meta}</primitive>"))
}

/// The levels of n3.
pub fn levels(levels: &[&str]) -> String {
    let level =
        |(devices, index)| format!(r#"<fencing-level id="level-{index}" target="n3" index="{index}" devices="{devices}"/>"#);
    format!("<fencing-topology>{}</fencing-topology>", levels.iter().zip(1..).map(level).collect::<String>())
}

/// A configuration of n1, n2 and n3.
pub fn configuration(options: &[(&str, &str)], resources: &str, more: &str) -> Cib {
    let options: String =
        options.iter().map(|(name, value)| format!(r#"<nvpair id="{name}" name="{name}" value="{value}"/>"#)).collect();
    Cib::parse(format!(
        r#"<cib validate-with="pacemaker-4.0"><configuration>
             <crm_config><cluster_property_set id="options">{options}</cluster_property_set></crm_config>
             <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/><node id="3" uname="n3"/></nodes>
             <resources>{resources}</resources>{more}
           </configuration></cib>"#
    ))
    .unwrap()
}

/// A coordinator, and the fencing commands that wait for an answer. Operations of resources succeed at once.
pub(in crate::core) struct Bench<C> {
    pub core: C,
    pub now: Now,
    term: u64,
    pub open: Vec<Command>,
    replies: Vec<(u64, Answer)>,
    /// The runs of daemons that were restarted, by node.
    pub runs: BTreeMap<&'static str, &'static str>,
    pub watchdog_ms: Option<u64>,
    pub corosync: CorosyncState,
    /// The nodes with a version before 0.1.3.
    pub old_nodes: &'static [&'static str],
    /// What all nodes say about themselves.
    pub details: NodeDetails,
    /// For how many milliseconds corosync has paused before each term.
    pub pause_ms: u64,
}

impl<C: Coordinator> Bench<C> {
    /// A cluster with the device `power`.
    pub fn with_power(options: &[(&str, &str)]) -> Self {
        Self::new(&configuration(options, &device("power", &[]), ""))
    }

    pub fn with_watchdogs(cib: &Cib, nodes: &[&str]) -> Self {
        let mut bench = Self { watchdog_ms: Some(WATCHDOG_MS), ..Self::before_start(cib) };
        bench.begin_term(nodes);
        bench
    }

    /// A cluster of three nodes that has settled.
    pub fn new(cib: &Cib) -> Self {
        let mut bench = Self::before_start(cib);
        bench.begin_term(&["n1", "n2", "n3"]);
        bench
    }

    pub fn before_start(cib: &Cib) -> Self {
        let now = Now { monotonic_ms: 0, epoch_s: 1_700_000_000 };
        let core = C::take_over(settings("n1"), Document::new(cib).unwrap(), ResumeState::default(), Takeover::default(), now);
        let corosync = CorosyncState { has_exclusive_quorum: true, ..CorosyncState::default() };
        Self {
            core,
            now,
            term: 0,
            open: Vec::new(),
            replies: Vec::new(),
            runs: BTreeMap::new(),
            watchdog_ms: None,
            corosync,
            old_nodes: &[],
            details: NodeDetails::default(),
            pause_ms: 0,
        }
    }

    /// Begins a term of these nodes. The first of them coordinates.
    pub fn begin_term(&mut self, nodes: &[&str]) {
        self.begin_term_with(nodes, self.context().shared.clone());
    }

    pub fn begin_term_with(&mut self, nodes: &[&str], mut shared: SharedState) {
        self.term += 1;
        self.open.retain(|command| nodes.contains(&command.node.as_str()));
        let daemon = |node: &&str| {
            let run = self.runs.get(node).unwrap_or(node).to_string();
            let (has_watchdog, tells_sbd_at_once) = (self.watchdog_ms.is_some(), !self.old_nodes.contains(node));
            (
                node.to_string(),
                JoinedDaemon {
                    run,
                    boot: None,
                    has_watchdog,
                    runs_nothing: true,
                    tells_sbd_at_once,
                    lacks_sbd: self.details.lacks_sbd,
                },
            )
        };
        shared.fencing.note_joins(nodes.iter().map(daemon).collect(), &[].into());
        let watchdogs = nodes.iter().filter_map(|node| Some((node.to_string(), self.watchdog_ms?))).collect();
        let transitions = self.core.transitions();
        let resume =
            ResumeState { term: self.term, open_commands: self.open.clone(), watchdogs, transitions, ..ResumeState::default() };
        let details = nodes.iter().map(|node| (node.to_string(), self.details.clone())).collect();
        let last_contact_ms = Some(self.now.monotonic_ms);
        self.now.monotonic_ms += self.pause_ms;
        let takeover =
            Takeover { shared, nodes: details, corosync: Some(self.corosync.clone()), last_contact_ms, ..Takeover::default() };
        self.core = C::take_over(settings(nodes[0]), self.context().document.clone(), resume, takeover, self.now);
        let members = nodes.iter().map(|node| Member { name: node.to_string(), id: node[1..].to_owned() }).collect();
        self.handle(CoreInput::MembershipChanged(Membership { members, quorum: nodes.len() > 1 }));
        self.wait(100);
    }

    pub fn handle(&mut self, event: CoreInput) {
        for effect in self.core.react(self.now, event) {
            match effect {
                CoreOutput::Command(command) => match &command.work {
                    Work::Operation(operation) => self.report((*command).clone(), operation.expected, ""),
                    Work::Fencing { .. } => self.open.push(*command),
                },
                CoreOutput::Save { version, .. } => self.handle(CoreInput::Saved(version, Ok(()))),
                CoreOutput::Answer(address, answer) => self.replies.push((address.request.0, *answer)),
                _ => {}
            }
        }
    }

    pub fn report(&mut self, command: Command, exit_status: i32, output: &str) {
        let result = CallResult {
            end: CallEnd::Exited,
            exit_status,
            reason: String::new(),
            output: output.to_owned(),
            exec_ms: 0,
            queue_ms: 0,
        };
        let (node, source) = (command.node.clone(), ReportSource::Command(command));
        self.handle(CoreInput::WorkerReported(Box::new(WorkerReport {
            node,
            number: 0,
            source,
            result,
            digests: Digests::default(),
        })));
    }

    pub fn wait(&mut self, ms: u64) {
        let end_ms = self.now.monotonic_ms + ms;
        let at = |ms: u64| Now { monotonic_ms: ms, epoch_s: 1_700_000_000 + i64::try_from(ms / 1000).unwrap() };
        while let Some(due_ms) = self.core.deadline().filter(|&due_ms| due_ms <= end_ms) {
            self.now = at(due_ms.max(self.now.monotonic_ms));
            self.handle(CoreInput::Tick);
        }
        self.now = at(end_ms);
    }

    /// The calls that wait for an answer, as `n1: power reboot n3`.
    pub fn calls(&self) -> Vec<String> {
        let text = |command: &Command| {
            let call = call_of(command);
            format!("{}: {} {} {}", command.node, call.resource, call.action, call.parameters[AgentCall::TARGET])
        };
        self.open.iter().map(text).collect()
    }

    /// Answers a call, which must be the only one.
    #[track_caller]
    pub fn answer(&mut self, call: &str, exit_status: i32) {
        self.answer_with(call, exit_status, "");
    }

    #[track_caller]
    pub fn answer_with(&mut self, call: &str, exit_status: i32, output: &str) {
        assert_eq!(self.calls(), [call]);
        let command = self.open.remove(0);
        self.report(command, exit_status, output);
    }

    /// Sends a request with this number, which is also its key.
    pub fn request(&mut self, number: u64, what: Ask) {
        let call = Call { terms: Terms { key: Some(number.to_string()), ..Terms::default() }, ..Call::of(what) };
        self.handle(CoreInput::Call(Address::of(RequestId(number)), Box::new(call)));
    }

    pub fn ask(&mut self, what: Ask) -> Answer {
        self.request(0, what);
        self.replies.pop().unwrap().1
    }

    pub fn call(&mut self, call: Call) -> Answer {
        self.handle(CoreInput::Call(Address::of(RequestId(0)), Box::new(call)));
        self.replies.pop().unwrap().1
    }

    pub fn context(&self) -> &Context {
        self.core.context()
    }

    /// The numbers of the requests that have an answer, and whether it is a success.
    pub fn results(&self) -> Vec<(u64, bool)> {
        self.replies.iter().map(|(number, reply)| (*number, matches!(reply, Answer::Changed(_)))).collect()
    }

    /// Whether a node is `online`, `unclean` or `down`.
    pub fn state(&self, node: &str) -> &'static str {
        let status = Snapshot::read(self.context().document.cib(), &self.context().engine_settings()).status();
        let status = status.nodes.into_iter().find(|status| status.name == node).unwrap();
        match (status.unclean, status.online && !status.pending) {
            (true, _) => "unclean",
            (_, true) => "online",
            _ => "down",
        }
    }
}

pub fn settings(node: &str) -> Settings {
    Settings { node: node.to_owned(), node_id: node[1..].to_owned(), node_limit: 0, run_id: node.to_owned(), has_cluster: true }
}

pub fn call_of(command: &Command) -> &AgentCall {
    match &command.work {
        Work::Fencing { call, .. } => call,
        Work::Operation(_) => unreachable!("only fencing stays open"),
    }
}

pub fn fence(node: &str, action: FenceAction) -> Ask {
    let (node, client) = (node.to_owned(), "test".to_owned());
    Ask::Fence(FenceRequest { node, action, enough_since: None, timeout_s: None, delay_s: 0, client })
}

/// How long the cluster waits for a watchdog if it can't take off a pause of corosync.
pub fn reset_ms() -> u64 {
    (2 * WATCHDOG_MS).max(CorosyncState::default().connected_ms() + 5_000 + WATCHDOG_MS)
}

/// Keeps these devices running on n1, so that it is their first caller.
pub fn on_n1(devices: &[&str]) -> String {
    let locations = devices.iter().map(|id| format!(r#"<rsc_location id="{id}-home" rsc="{id}" node="n1" score="100"/>"#));
    format!("<constraints>{}</constraints>", locations.collect::<String>())
}
