//! Known events: what they change in a document, and which words name them.

use fastrand::Rng;
use pengine::Cib;
use pengine::cib::ElementRef;
use pengine::record::{Failure, Outcome, StatusSection, TransitionKey};
use pengine::report::document::Role;

use super::cluster::{Healthy, Kind, NOW, Place, pick};

/// The execution status of an operation that took too long.
const TIMED_OUT: i32 = 2;

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Event {
    /// An operation ends otherwise than `expected`. Without a status, it times out.
    Failure {
        primitive: String,
        node: String,
        operation: &'static str,
        interval: u32,
        expected: i32,
        status: Option<i32>,
    },
    /// A probe finds a primitive on a second node.
    SecondCopy {
        primitive: String,
        node: String,
    },
    Lost {
        node: String,
    },
    FencingRequested {
        node: String,
    },
    Attribute {
        node: String,
        name: String,
        value: &'static str,
    },
    Parameter {
        primitive: String,
    },
    Ticket {
        standby: bool,
    },
    /// A new location constraint.
    Location {
        service: String,
        node: String,
        score: &'static str,
        is_for_primary: bool,
    },
    /// A new colocation.
    Colocation {
        service: String,
        with: String,
        score: &'static str,
    },
    Stopped {
        resource: String,
    },
    Refresh {
        primitive: String,
    },
    NoQuorum,
}

impl Event {
    pub fn random(chance: &mut Rng, healthy: &Healthy) -> Self {
        std::iter::repeat_with(|| Self::attempt(chance, healthy)).flatten().next().unwrap()
    }

    fn attempt(chance: &mut Rng, healthy: &Healthy) -> Option<Self> {
        let Place { primitive, node, role } = pick(chance, &healthy.places())?;
        let service = healthy.services.iter().find(|service| service.primitives.contains(&primitive))?;
        let is_single = matches!(service.kind, Kind::Single | Kind::Group);
        let other_node = pick(chance, &healthy.nodes).filter(|other| *other != node);
        let attribute = |name: &str, value| Self::Attribute { node: node.clone(), name: name.to_owned(), value };
        Some(match chance.u8(..22) {
            0..8 => {
                let monitor = if role == Role::Promoted { ("monitor", 9000, 8) } else { ("monitor", 10_000, 0) };
                let mut operations = vec![monitor, monitor, ("start", 0, 0), ("stop", 0, 0), ("monitor", 0, 7)];
                operations.extend([("promote", 0, 0), ("demote", 0, 0)].into_iter().filter(|_| role == Role::Promoted));
                let (operation, interval, expected) = pick(chance, &operations)?;
                let status = pick(chance, &[1, 1, 2, 3, 4, 5, 6, 7, 7, 9, 137]).filter(|_| chance.u8(..6) > 0);
                let is_probe = (operation, interval) == ("monitor", 0);
                if status == Some(expected) || (status == Some(9) && service.kind != Kind::Promotable) {
                    return None;
                }
                let node = other_node.filter(|_| is_probe && is_single).unwrap_or(node);
                Self::Failure { primitive, node, operation, interval, expected, status }
            }
            8 => Self::SecondCopy { primitive, node: other_node.filter(|_| is_single)? },
            9 | 10 => Self::Lost { node },
            11 => Self::FencingRequested { node },
            12 => attribute("ping", "0"),
            13 => pick(chance, &[attribute("standby", "true"), attribute("#health-disk", "red")])?,
            14 if role == Role::Promoted => attribute(&format!("master-{primitive}"), pick(chance, &["-INFINITY", "-1", "1"])?),
            14 if role == Role::Unpromoted => attribute(&format!("master-{primitive}"), "9000"),
            15 => Self::Parameter { primitive },
            16 => Self::Ticket { standby: chance.bool() },
            17 => {
                let (node, score) = pick(chance, &[(node, "-INFINITY"), (other_node?, "INFINITY")])?;
                Self::Location {
                    service: service.id.clone(),
                    node,
                    score,
                    is_for_primary: role == Role::Promoted && chance.bool(),
                }
            }
            18 => {
                let earlier = healthy.services.iter().take_while(|other| other.id != service.id);
                let with = chance.choice(earlier.collect::<Vec<_>>()).filter(|_| is_single)?.id.clone();
                Self::Colocation { service: service.id.clone(), with, score: pick(chance, &["INFINITY", "-INFINITY"])? }
            }
            19 => Self::Stopped { resource: pick(chance, &[primitive, service.id.clone()])? },
            20 => Self::Refresh { primitive },
            21 if chance.bool() => Self::NoQuorum,
            _ => return None,
        })
    }

    /// Whether one of two events would overwrite or erase the other in the document.
    pub fn hides(&self, other: &Self) -> bool {
        let history = |event: &Self| match event {
            Self::Failure { primitive, .. } | Self::SecondCopy { primitive, .. } | Self::Refresh { primitive } => {
                Some(primitive.clone())
            }
            _ => None,
        };
        std::mem::discriminant(self) == std::mem::discriminant(other) && self.words()[0] == other.words()[0]
            // Without fencing, nothing shows any more that the lost node had the first copy.
            || matches!((self, other), (Self::Lost { .. }, Self::SecondCopy { .. }) | (Self::SecondCopy { .. }, Self::Lost { .. }))
            || history(self).is_some_and(|own| history(other) == Some(own))
    }

    /// The words that one line must have to name the event.
    pub fn words(&self) -> Vec<String> {
        match self {
            Self::Failure { primitive, node, operation, interval, status, .. } => {
                let operation = if (*operation, *interval) == ("monitor", 0) { "probe" } else { operation };
                let (verb, result) =
                    status.map_or(("timed out", "timeout".to_owned()), |status| ("failed", format!("exit status {status}:")));
                vec![format!("{operation} of {primitive} {verb} on {node}"), result]
            }
            Self::SecondCopy { primitive, node } => {
                vec![format!("{primitive} is active on"), node.clone(), "at the same time".to_owned()]
            }
            Self::Lost { node } => vec![" lost: ".to_owned(), node.clone()],
            Self::FencingRequested { node } => vec!["has asked to fence".to_owned(), node.clone()],
            Self::Attribute { node, name, .. } if name == "standby" => vec!["attribute standby".to_owned(), node.clone()],
            Self::Attribute { node, name, value } => match name.strip_prefix("master-") {
                Some(primitive) => vec![format!("promotion score of {primitive}"), format!("{value} on {node}")],
                None => vec![format!("{name} is {value}"), node.clone()],
            },
            Self::Parameter { primitive } => vec![format!("parameters of '{primitive}' have changed")],
            Self::Ticket { standby } => {
                vec!["ticket site is".to_owned(), if *standby { "standby" } else { "not granted" }.to_owned()]
            }
            Self::Location { .. } => vec!["new-location".to_owned()],
            Self::Colocation { .. } => vec!["new-colocation".to_owned()],
            Self::Stopped { resource } => vec![format!("target-role=Stopped is set on {resource})")],
            Self::Refresh { .. } => vec!["has no record of".to_owned()],
            Self::NoQuorum => vec!["has no quorum".to_owned()],
        }
    }

    pub fn is_named_in(&self, line: &str) -> bool {
        self.words().iter().all(|word| line.contains(word))
    }

    pub fn inject(&self, cib: &mut Cib) {
        let root = cib.root().element_id();
        let constraints = cib.section("constraints").unwrap().element_id();
        let find =
            |cib: &Cib, id: &str| cib.resources().unwrap().descendants().find(|at| at.id() == Some(id)).unwrap().element_id();
        match self {
            Self::Parameter { primitive } => {
                let size = cib.element(find(cib, primitive)).descendants().find(|at| at.attr("name") == Some("size"));
                let size = size.map(ElementRef::element_id).unwrap();
                cib.tree_mut().set(size, "value", "2");
            }
            Self::Location { service, node, score, is_for_primary } => {
                let values = [("id", "new-location"), ("rsc", service), ("node", node), ("score", score), ("role", "Promoted")];
                cib.tree_mut().add_child_with(constraints, "rsc_location", &values[..4 + usize::from(*is_for_primary)]);
            }
            Self::Colocation { service, with, score } => {
                let values = [("id", "new-colocation"), ("rsc", service), ("with-rsc", with), ("score", score)];
                cib.tree_mut().add_child_with(constraints, "rsc_colocation", &values);
            }
            Self::Stopped { resource } => {
                let (owner, id) = (find(cib, resource), format!("{resource}-stop"));
                let set = cib.tree_mut().add_child_with(owner, "meta_attributes", &[("id", &id)]);
                let values = [("id", &*format!("{id}-role")), ("name", "target-role"), ("value", "Stopped")];
                cib.tree_mut().add_child_with(set, "nvpair", &values);
            }
            Self::NoQuorum => cib.tree_mut().set(root, "have-quorum", "0"),
            _ => self.change_status(cib),
        }
    }

    fn change_status(&self, cib: &mut Cib) {
        let is_start_fatal = !cib
            .root()
            .descendants()
            .any(|at| at.attr("name") == Some("start-failure-is-fatal") && at.attr("value") == Some("false"));
        let digest = cib.root().descendants().find(|at| at.attr("operation") == Some("start") && at.id() != Some("power_last_0"));
        let digest = digest.and_then(|entry| entry.attr("op-digest")).map(str::to_owned);
        let mut section = StatusSection::new(cib, false);
        let record = |section: &mut StatusSection<'_>, outcome: Outcome<'_>| {
            let state = section.node_state(outcome.node, None).unwrap();
            let history = section.find_history(state, outcome.resource, Some(&format!("{}:0", outcome.resource))).unwrap();
            // All services have the same parameters. Only the digest of a recurring operation has more.
            Outcome { real_now: NOW, digest: digest.as_deref().filter(|_| outcome.interval == 0), ..outcome }
                .record(section, history);
            state
        };
        match self {
            &Self::Failure { primitive: ref resource, ref node, operation, interval, expected, status } => {
                let (key, execution) = (TransitionKey { expected, ..TransitionKey::default() }, status.map_or(TIMED_OUT, |_| 0));
                let status = status.unwrap_or(1);
                let outcome =
                    Outcome { resource, operation, interval, node, status, execution, failed: true, key, ..Outcome::default() };
                let state = record(&mut section, outcome);
                let fatal = operation == "stop" || (operation == "start" && is_start_fatal);
                if (operation, interval) != ("monitor", 0) {
                    Failure { resource, operation, interval, status: 1, fatal, real_now: NOW }.count(&mut section, state);
                }
            }
            Self::SecondCopy { primitive, node } => {
                let key = TransitionKey { expected: 7, ..TransitionKey::default() };
                record(&mut section, Outcome { resource: primitive, operation: "monitor", node, key, ..Outcome::default() });
            }
            Self::Lost { node } => {
                let state = section.node_state(node, None).unwrap();
                section.set_lost(state, "test");
            }
            Self::FencingRequested { node } => set_attribute(&mut section, node, "terminate", "true"),
            Self::Attribute { node, name, value } => set_attribute(&mut section, node, name, value),
            Self::Ticket { standby: true } => section.set_ticket("site", "standby", Some("true")),
            Self::Ticket { standby: false } => section.set_ticket("site", "granted", Some("false")),
            Self::Refresh { primitive } => {
                section.states().into_iter().for_each(|(state, _)| section.remove_history(state, primitive))
            }
            _ => panic!("{self:?} is a change of the configuration"),
        }
        section.finish();
    }
}

fn set_attribute(section: &mut StatusSection<'_>, node: &str, name: &str, value: &str) {
    let state = section.node_state(node, None).unwrap();
    section.set_transient_attribute(state, name, value);
}
