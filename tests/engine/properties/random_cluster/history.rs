//! The history of a primitive on a node: the results of its operations.

use pengine_tests::Element;
use proptest::prelude::*;

use super::part::Part;

/// The time when the histories begin.
const BEGIN: i64 = 1_700_000_000;

/// The state of a primitive on a node according to its history.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum History {
    /// There was no probe yet.
    Unknown,
    /// A probe found the primitive inactive.
    Probed,
    Stopped,
    Started,
    Promoted,
    MonitorFailed,
    StartFailed,
    StopFailed,
    /// The stop of the connection to a guest or bundle node failed. The connection counts as stopped, because its machine or
    /// container restarts (HIST-39).
    StopFailureIgnored,
    StartPending,
    StopPending,
}

/// The history of one primitive of a resource on one node. Both numbers are taken modulo the number of items.
#[derive(Debug, Clone, Copy)]
pub struct Event {
    pub primitive: usize,
    pub node: usize,
    pub history: History,
}

pub fn event() -> impl Strategy<Value = Event> {
    let history = prop_oneof![
        6 => Just(History::Started),
        2 => Just(History::Unknown),
        1 => Just(History::Stopped),
        2 => Just(History::Promoted),
        1 => Just(History::MonitorFailed),
        1 => Just(History::StartFailed),
        1 => Just(History::StopFailed),
        1 => Just(History::StartPending),
        1 => Just(History::StopPending),
    ];
    (0..12usize, 0..12usize, history).prop_map(|(primitive, node, history)| Event { primitive, node, history })
}

/// The result of an operation: whether it is kept as a failure, its name, whether it is recurring, its exit status and its
/// execution status.
type Entry = (bool, &'static str, bool, u8, i8);

impl History {
    /// Whether the primitive is active or may be active.
    pub fn may_be_active(self) -> bool {
        !matches!(self, History::Unknown | History::Probed | History::Stopped | History::StopFailureIgnored)
    }

    fn entries(self) -> &'static [Entry] {
        match self {
            History::Unknown => &[],
            History::Probed => &[(false, "monitor", false, 7, 0)],
            History::Stopped => &[(false, "stop", false, 0, 0)],
            History::Started => &[(false, "start", false, 0, 0)],
            History::Promoted => &[(false, "promote", false, 0, 0)],
            History::MonitorFailed => &[(false, "start", false, 0, 0), (true, "monitor", true, 1, 0)],
            History::StartFailed => &[(false, "start", false, 1, 0), (true, "start", false, 1, 0)],
            History::StopFailed | History::StopFailureIgnored => &[(false, "stop", false, 1, 0), (true, "stop", false, 1, 0)],
            History::StartPending => &[(false, "start", false, 193, -1)],
            History::StopPending => &[(false, "monitor", true, 0, 0), (false, "stop", false, 193, -1)],
        }
    }

    /// The failed operation and its fail count.
    pub fn failure(self, part: &Part) -> Option<(String, &'static str)> {
        match self {
            History::MonitorFailed => Some((format!("monitor_{}", part.role.interval()), "1")),
            History::StartFailed => Some(("start_0".to_owned(), "INFINITY")),
            History::StopFailed | History::StopFailureIgnored => Some(("stop_0".to_owned(), "INFINITY")),
            _ => None,
        }
    }

    /// The entry of a primitive in the history of a node. There is none if no operation has a result.
    pub fn resource(self, part: &Part) -> Option<Element> {
        let entries: Vec<_> = (1i32..).zip(self.entries()).map(|(call, entry)| operation(part, call, entry)).collect();
        let (provider, agent) = part.role.agent();
        let resource = Element::bag("lrm_resource").with("id", &part.name).with("class", "ocf").with("provider", provider);
        (!entries.is_empty()).then(|| resource.with("type", agent).holding(entries))
    }
}

fn operation(part: &Part, call: i32, &(is_failure, task, is_recurring, exit, status): &Entry) -> Element {
    let name = &part.name;
    let interval = if is_recurring { part.role.interval() } else { 0 };
    let id = match (is_failure, is_recurring) {
        (true, _) => "last_failure_0".to_owned(),
        (false, true) => format!("{task}_{interval}"),
        (false, false) => "last_0".to_owned(),
    };
    let expected = if task == "monitor" && interval == 0 { 7 } else { 0 };
    let key = format!("1:1:{expected}:00000000-0000-0000-0000-000000000000");
    let call_id = if status < 0 { -1 } else { call };
    let operation = Element::new("lrm_rsc_op").with("id", format!("{name}_{id}")).with("operation", task);
    let operation = operation.with("operation_key", format!("{name}_{task}_{interval}")).with("interval", interval);
    let operation = operation.with("call-id", call_id).with("last-rc-change", BEGIN + i64::from(call)).with("rc-code", exit);
    let operation = operation.with("op-status", status).with("crm_feature_set", "3.20.5").with("transition-key", &key);
    let operation = operation.with("transition-magic", format!("{status}:{exit};{key}"));
    operation.with("op-digest", part.digest(interval))
}
