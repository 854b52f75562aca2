//! Asks the cluster as its clients do, and translates the answers for the rules. No other file knows the types of the verdict.

use std::collections::{BTreeMap, BTreeSet};

use pengine::Cib;
use pengine::cib::EditableCib;
use pengine::crm_language::{self, LoadMode, LoadOptions};
use pengine_control::{
    Aim, Change, CibChange, ClusterStatus, Forecast, Health, Lifetime, NodeChange, Problem, ProblemKind, Reply, Request,
    RequestOptions, ResourceChange, Response, StepKind, TicketChange, TransitionState,
};
use pengine_controller::completion::{Expectation, Observation};
use pengine_controller::core::{Address, Call, RequestId, Settings};
use pengine_controller::verdict::reply::from_reply;
use pengine_controller::{Controller, Message, Time};
use pengine_test_world::World;

use super::layout::{DEFAULTS, Layout, OPTIONS, Primitive, TICKET};
use super::site::Place;
use super::step::{Command, Setting};

/// Whether a change succeeds. The reason is only printed.
pub type Verdict = Result<(), String>;

pub fn controller(layout: &Layout, settings: &[Setting], now: Time) -> Controller {
    let (mut cib, _) = crm_language::parse(&layout.commands.join("\n")).unwrap();
    for setting in settings {
        set(&mut cib, setting);
    }
    let run_id = "00000000-0000-0000-0000-000000000000".to_owned();
    // The controller is on no node, so it survives the loss of each.
    let settings = Settings { node: String::new(), node_id: String::new(), node_limit: 0, run_id, has_cluster: true };
    Controller::with_socket(settings, &Cib::parse(cib.to_xml()).unwrap(), &[], now).unwrap()
}

fn ask(world: &mut World, request: Request) -> Reply {
    call(world, request.into()).reply
}

fn ask_with_details(world: &mut World, request: Request, named: Vec<String>) -> Response {
    let mut options = RequestOptions::default();
    (options.without_quorum, options.lenient) = (true, true);
    options.aim = Some(Box::new(Aim { command: None, named }));
    call(world, Call::of_request(request, options))
}

/// The names on the command line of an edit.
fn named(command: &Command) -> Vec<String> {
    match command {
        Command::Port(id, _) | Command::Strand(id) | Command::Set(Setting { owner: id, .. }) => vec![id.clone()],
        _ => Vec::new(),
    }
}

fn call(world: &mut World, call: Call) -> Response {
    world.cluster.call(world.now, Address::of(RequestId(1)), call);
    loop {
        if let Message::Answer(_, answer) = world.cluster.poll_message().expect("a reply") {
            return (*answer).into();
        }
    }
}

fn status(world: &mut World) -> ClusterStatus {
    let Reply::Status(status) = ask(world, Request::Status) else { panic!("no status") };
    *status
}

fn health(world: &mut World) -> Vec<Problem> {
    let Reply::Health(health) = ask(world, Request::Health) else { panic!("no health") };
    health.problems
}

fn observe(world: &mut World) -> Observation {
    let details = ask_with_details(world, Request::Health, Vec::new()).details;
    Observation { status: status(world), verdict: from_reply(&Health::default(), &details) }
}

fn without_instance_number(name: &str) -> String {
    name.split(':').next().unwrap().to_owned()
}

/// What a problem says about its subject.
#[derive(Clone, Copy)]
pub enum Claim {
    Stopped,
    Failed,
    NoReplica,
    Other,
}

/// A problem in the status.
#[derive(Clone)]
pub struct Complaint {
    pub subject: String,
    pub claim: Claim,
    pub text: String,
    problem: Problem,
}

impl Complaint {
    /// Whether it says that nobody knows the state of a primitive on a node.
    pub fn doubts(&self, primitive: &str, node: &str) -> bool {
        self.text.contains(&format!("{primitive} on {node} is unknown"))
    }
}

pub fn problems(world: &mut World) -> Vec<Complaint> {
    let complaint = |problem: Problem| Complaint {
        subject: without_instance_number(&problem.subject),
        claim: match problem.kind {
            ProblemKind::StoppedResource => Claim::Stopped,
            ProblemKind::FailedResource => Claim::Failed,
            _ if problem.text.starts_with("no replica of") => Claim::NoReplica,
            _ => Claim::Other,
        },
        text: format!("{:?}: {} ({}) [{}]", problem.kind, problem.text, problem.cause, problem.remedy),
        problem,
    };
    health(world).into_iter().map(complaint).collect()
}

impl Complaint {
    pub fn is_same(&self, other: &Self) -> bool {
        self.subject == other.subject && self.problem.kind == other.problem.kind && self.problem.remedy == other.problem.remedy
    }

    /// None if the remedy is only advice. Panics at an unknown command, so that none goes untested.
    pub fn remedy(&self) -> Option<Command> {
        let words: Vec<&str> = self.problem.remedy.strip_prefix("pengine ")?.split(' ').collect();
        let set = |owner, name, value| Command::Set(Setting::new(owner, name, Some(value)));
        let last_node = words.get(3).map(|&node| node.to_owned());
        Some(match words[..] {
            ["explain", ..] => return None,
            ["resource", "start", id] => Command::Start(id.into()),
            ["resource", "manage", id] => Command::Manage(id.into()),
            ["resource", "clear", id, ..] => Command::Clear(id.into(), last_node),
            ["resource", "cleanup", id, ..] => Command::Cleanup(id.into(), last_node),
            ["resource", "maintenance", id, "off"] => Command::EndMaintenance(id.into()),
            ["node", "online", node] => Command::Standby(node.into(), false),
            ["node", "maintenance", node, "off"] => Command::NodeMaintenance(node.into(), false),
            ["node", "confirm-off", node] => Command::ConfirmOff(node.into()),
            ["node", "attribute", "delete", node, name, "--lifetime=reboot"] => {
                Command::DeleteAttribute(node.into(), name.into())
            }
            ["configure", "delete", id] => Command::DeleteConstraint(id.into()),
            ["configure", "set", path, value] => set(path.split('.').next()?, path.rsplit('.').next()?, value),
            [list @ "property", pair] | ["configure", list @ ("property" | "rsc_defaults"), pair] => {
                let (name, value) = pair.split_once('=').unwrap();
                set(if list == "property" { OPTIONS } else { DEFAULTS }, name, value)
            }
            _ => panic!("the judge doesn't know the remedy '{}'", self.problem.remedy),
        })
    }
}

/// How the status shows a primitive on a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Shown {
    Stopped,
    Running,
    Promoted,
    Failed,
    Unknown,
}

pub fn roles(world: &mut World) -> BTreeMap<Place, Shown> {
    let status = status(world);
    let entries = status.resources.iter().cloned().filter_map(|resource| {
        let shown = match resource.role.as_str() {
            _ if status.is_unknown(&resource) => Shown::Unknown,
            _ if resource.failed => Shown::Failed,
            "Stopped" => Shown::Stopped,
            "Promoted" => Shown::Promoted,
            _ => Shown::Running,
        };
        Some(((without_instance_number(&resource.id), resource.node?), shown))
    });
    entries.collect()
}

pub fn problems_in_metrics(world: &mut World) -> usize {
    let Reply::Metrics { text } = ask(world, Request::Metrics) else { panic!("no metrics") };
    text.lines().find_map(|line| line.strip_prefix("pengine_problems ")).unwrap().parse().unwrap()
}

/// What a program learns that embeds the controller.
pub struct Library {
    pub subjects: Vec<String>,
    /// The nodes of each primitive.
    pub running: BTreeMap<String, BTreeSet<String>>,
}

pub fn library(world: &World) -> Library {
    let status = world.cluster.status();
    let subjects = status.problems.iter().map(|problem| problem.subject.as_deref().unwrap_or_default());
    let nodes = |name: &str| status.running_on(name).into_iter().map(str::to_owned).collect();
    Library {
        subjects: subjects.map(without_instance_number).collect(),
        running: status.resources.iter().map(|resource| (resource.name.clone(), nodes(&resource.name))).collect(),
    }
}

pub struct Explained {
    pub active_on: BTreeSet<String>,
    pub promises_start: bool,
    pub has_cause: bool,
}

pub fn explain(world: &World, resource: &str) -> Explained {
    let diagnosis = world.cluster.explain(resource).unwrap();
    let mut planned = diagnosis.explanation.actions.iter().filter(|action| action.verdict == pengine::explain::Verdict::Planned);
    Explained {
        active_on: diagnosis.explanation.active_on.iter().cloned().collect(),
        promises_start: planned.any(|action| action.node.is_some() && action.action.ends_with("_start_0")),
        has_cause: diagnosis.answer.is_some() || !diagnosis.chains.is_empty(),
    }
}

fn set(cib: &mut EditableCib, Setting { owner, name, value }: &Setting) {
    let list = if owner == DEFAULTS || owner == OPTIONS { "" } else { ".meta" };
    crm_language::set_value(cib, &format!("{owner}{list}.{name}"), value.as_deref()).unwrap();
}

fn change_for(world: &World, command: &Command) -> Change {
    let of_resource = |resource, change| Change::Resource { resource, change };
    let of_node = |node, change| Change::Node { node, change };
    let edited = |edit: &dyn Fn(&mut EditableCib)| {
        let mut cib = EditableCib::parse(&world.cluster.cib().to_xml()).unwrap();
        edit(&mut cib);
        Change::Cib(CibChange::Replace { xml: cib.to_xml(), base: None })
    };
    let loaded = |text: String| edited(&|cib| drop(crm_language::load(cib, &text, &LoadOptions::new(LoadMode::Update)).unwrap()));
    match command.clone() {
        Command::Start(id) => of_resource(id, ResourceChange::Start),
        Command::Stop(id) => of_resource(id, ResourceChange::Stop),
        Command::Restart(id) => of_resource(id, ResourceChange::Restart),
        Command::Manage(id) => of_resource(id, ResourceChange::Manage),
        Command::Unmanage(id) => of_resource(id, ResourceChange::Unmanage),
        Command::Move(id, node) => of_resource(id, ResourceChange::Move { node: Some(node) }),
        Command::Ban(id, node) => of_resource(id, ResourceChange::Ban { node: Some(node) }),
        Command::Clear(id, node) => of_resource(id, ResourceChange::Clear { node }),
        Command::Cleanup(id, node) => of_resource(id, ResourceChange::Cleanup { node }),
        Command::Standby(node, on) => of_node(node, NodeChange::Standby { on }),
        Command::NodeMaintenance(node, on) => of_node(node, NodeChange::Maintenance { on }),
        Command::ConfirmOff(node) => of_node(node, NodeChange::ConfirmOff),
        Command::DeleteAttribute(node, name) => {
            of_node(node, NodeChange::Attribute { name, value: None, lifetime: Lifetime::Reboot })
        }
        Command::Ticket(on) => Change::Ticket { ticket: TICKET.to_owned(), change: TicketChange::set("granted", on) },
        Command::Set(setting) => edited(&|cib| set(cib, &setting)),
        Command::Port(id, port) => {
            edited(&|cib| crm_language::set_value(cib, &format!("{id}.port"), Some(&port.to_string())).unwrap())
        }
        Command::EndMaintenance(id) => edited(&|cib| {
            let mut resources = world.cluster.cib().section("resources").unwrap().descendants();
            let resource = resources.find(|element| element.id() == Some(&id)).unwrap();
            for part in resource.descendants().filter(|part| matches!(part.name(), "primitive" | "group" | "clone")) {
                set(cib, &Setting::new(part.id().unwrap(), "maintenance", None));
            }
        }),
        Command::Create(primitive) => loaded(primitive.text()),
        Command::Strand(id) => loaded(format!("location {id}-west {id} rule -inf: room ne west")),
        Command::DeleteConstraint(id) => edited(&|cib| drop(crm_language::remove(cib, std::slice::from_ref(&id)).unwrap())),
    }
}

/// Makes a change without waiting. Fails if it is refused.
pub fn send(world: &mut World, command: &Command) -> Result<(), String> {
    match ask_with_details(world, Request::Change { change: change_for(world, command), dry_run: false }, Vec::new()).reply {
        Reply::Refused(refusal) => Err(refusal.to_string()),
        _ => Ok(()),
    }
}

pub struct DryRun {
    pub verdict: Verdict,
    change: Change,
    forecast: Option<Forecast>,
}

pub fn dry_run(world: &mut World, command: &Command) -> DryRun {
    let change = change_for(world, command);
    match ask_with_details(world, Request::Change { change: change.clone(), dry_run: true }, named(command)) {
        Response { reply: Reply::Refused(refusal), .. } => DryRun { verdict: Err(refusal.to_string()), change, forecast: None },
        Response { details, .. } => {
            let verdict = details.forecast.as_ref().unwrap().miss.clone().map_or(Ok(()), Err);
            DryRun { verdict, change, forecast: details.forecast }
        }
    }
}

impl DryRun {
    pub fn fences(&self, node: &str) -> bool {
        self.forecast
            .iter()
            .flat_map(|forecast| &forecast.actions)
            .any(|step| step.action == StepKind::Fence && step.node == node)
    }

    pub fn assumes_fencing_of(&self, node: &str) -> bool {
        self.has_assumption_about(node)
    }

    pub fn expects_no_rest(&self) -> bool {
        self.has_assumption_about("repeating")
    }

    pub fn assumes_state_of(&self, primitive: &Primitive) -> bool {
        primitive.family().any(|id| self.has_assumption_about(id))
    }

    /// Assumptions are sentences, so any that has the name is accepted.
    fn has_assumption_about(&self, name: &str) -> bool {
        let assumptions = self.forecast.iter().flat_map(|forecast| &forecast.assumptions);
        assumptions.flat_map(|text| text.split(|letter: char| !letter.is_alphanumeric())).any(|word| word == name)
    }
}

/// The option `--wait`.
pub struct Waiter(Expectation);

impl Waiter {
    /// Looks at the cluster before the change.
    pub fn new(world: &mut World, command: &Command, dry_run: &DryRun) -> Self {
        Self(Expectation::new(dry_run.change.clone(), observe(world), dry_run.forecast.as_ref()).naming(&named(command)))
    }

    /// None while the command keeps waiting.
    pub fn poll(&mut self, world: &mut World) -> Option<Verdict> {
        let status = status(world);
        self.0.observe(&status);
        if status.transition.state != TransitionState::Idle {
            return None;
        }
        let judgement = self.0.judge(&observe(world), world.cluster.cib(), &pengine::Settings::default());
        Some(judgement.miss.map_or(Ok(()), |miss| Err(miss.to_string())))
    }
}
