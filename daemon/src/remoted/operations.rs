//! The resources that hosts have registered, and their operations. Only one operation of a resource runs at a time (EXEC-1, REMOTE-11
//! to REMOTE-15). This is pure: it says which calls to make, and which notices to send.

use std::collections::BTreeMap;
use std::time::Duration;

use pengine_controller::core::{Agent, AgentCall, CallEnd, CallId, CallResult};
use tokio::time::Instant;

use crate::remote::message::Element;
use crate::remote::protocol::{self, about, name, op};

/// What the daemon has to do.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Effect {
    Call(AgentCall),
    Cancel(CallId),
    Notify(Element),
}

#[derive(Debug)]
struct Operation {
    /// The number of its request.
    number: u64,
    /// The arguments of its request, which each result repeats.
    arguments: Element,
    due: Instant,
    /// How its last run has ended.
    last: Option<(CallEnd, i32)>,
}

#[derive(Debug)]
struct Resource {
    agent: Agent,
    /// The operations that have not ended, the oldest first.
    operations: Vec<Operation>,
    /// The number of the operation that runs. It may have been cancelled since.
    running: Option<u64>,
    /// The number and the result of its last operation, if that was a stop which failed.
    failed_stop: Option<(u64, CallResult)>,
}

/// All resources.
#[derive(Debug, Default)]
pub(super) struct Operations {
    resources: BTreeMap<String, Resource>,
    effects: Vec<Effect>,
    /// The number of the request with which the newest host has registered.
    host_since: u64,
}

/// The action and the interval of a recurring operation. None for other operations.
fn recurring_key(arguments: &Element) -> Option<(&str, u32)> {
    arguments.attr(name::ACTION).zip(arguments.number(name::INTERVAL).filter(|&interval_ms| interval_ms > 0))
}

impl Operation {
    fn is_stop(&self) -> bool {
        self.arguments.attr(name::ACTION) == Some("stop")
    }

    fn is_probe(&self) -> bool {
        self.arguments.attr(name::ACTION) == Some("monitor") && recurring_key(&self.arguments).is_none()
    }

    fn call(&self, resource: &str, agent: &Agent) -> AgentCall {
        let mut parameters = protocol::parameters_in(&self.arguments);
        // The delay is over, so the executor must not wait again. Agents get the same variable under both names.
        if let Some(delay) = parameters.remove("CRM_meta_start_delay") {
            parameters.insert("CRM_meta_start-delay".to_owned(), delay);
        }
        // A host that repeats monitors itself asks for another interval than the configured one.
        let configured = parameters.get("CRM_meta_interval").and_then(|text| text.parse().ok());
        AgentCall {
            id: CallId(self.number),
            resource: resource.to_owned(),
            agent: agent.clone(),
            action: self.arguments.attr(name::ACTION).unwrap_or_default().to_owned(),
            interval_ms: recurring_key(&self.arguments).map_or(0, |(_, interval_ms)| configured.unwrap_or(interval_ms)),
            timeout_ms: self.arguments.number(name::TIMEOUT).unwrap_or(20_000),
            parameters,
        }
    }

    fn notice(&self, result: &CallResult) -> Effect {
        let mut notice = self.arguments.clone().with(name::OP, op::EXEC).with("lrmd_callid", self.number);
        "lrmd_notify".clone_into(&mut notice.name);
        Effect::Notify(protocol::with_result(notice, result))
    }
}

impl Operations {
    pub(super) fn take_effects(&mut self) -> Vec<Effect> {
        std::mem::take(&mut self.effects)
    }

    /// A host has registered with the request that has this number.
    pub(super) fn note_new_host(&mut self, number: u64) {
        self.host_since = number;
    }

    pub(super) fn agent_of(&self, resource: &str) -> Option<&Agent> {
        self.resources.get(resource).map(|known| &known.agent)
    }

    /// Makes a resource known. With another agent it loses its monitors.
    pub(super) fn register(&mut self, resource: &str, agent: Agent) {
        if self.agent_of(resource).is_some_and(|known| *known != agent) {
            self.cancel(resource, |arguments| recurring_key(arguments).is_some());
        }
        let new = || Resource { agent: agent.clone(), operations: Vec::new(), running: None, failed_stop: None };
        self.resources.entry(resource.to_owned()).or_insert_with(new).agent = agent.clone();
    }

    /// Forgets a resource. Returns false if it has to stay, because its agent is running.
    pub(super) fn unregister(&mut self, resource: &str) -> bool {
        let running = self.resources.get(resource).and_then(|known| known.running);
        self.cancel_where(resource, |operation| {
            Some(operation.number) != running || recurring_key(&operation.arguments).is_some()
        });
        if running.is_none() {
            self.resources.remove(resource);
        }
        running.is_none()
    }

    /// Queues the operation of a request with this number. Returns false if its resource is unknown.
    pub(super) fn add(&mut self, number: u64, arguments: Element, now: Instant) -> bool {
        let resource = arguments.attr(name::RESOURCE).unwrap_or_default().to_owned();
        if arguments.attr(name::ACTION) == Some("stop") {
            self.cancel(&resource, |other| recurring_key(other).is_some());
        }
        let Some(known) = self.resources.get_mut(&resource) else { return false };
        if let Some(key) = recurring_key(&arguments) {
            // The host takes the new request for the same operation, so it gets no notice of the old one.
            known.operations.retain(|other| recurring_key(&other.arguments) != Some(key));
        }
        let due = now + Duration::from_millis(arguments.number::<u32>(name::START_DELAY).unwrap_or(0).into());
        known.operations.push(Operation { number, arguments, due, last: None });
        self.advance(&resource, now);
        true
    }

    /// Cancels the recurring operation that some arguments name. Returns whether there was one.
    pub(super) fn cancel_named(&mut self, named: &Element) -> bool {
        let resource = named.attr(name::RESOURCE).unwrap_or_default();
        recurring_key(named).is_some() && self.cancel(resource, |arguments| recurring_key(arguments) == recurring_key(named))
    }

    /// Cancels all recurring operations, because no host is left to hear of them (REMOTE-18).
    pub(super) fn cancel_recurring(&mut self) {
        for resource in self.resources.keys().cloned().collect::<Vec<_>>() {
            self.cancel(&resource, |arguments| recurring_key(arguments).is_some());
        }
    }

    fn cancel(&mut self, resource: &str, is_meant: impl Fn(&Element) -> bool) -> bool {
        self.cancel_where(resource, |operation| is_meant(&operation.arguments))
    }

    fn cancel_where(&mut self, resource: &str, is_meant: impl Fn(&Operation) -> bool) -> bool {
        let Some(known) = self.resources.get_mut(resource) else { return false };
        let cancelled: Vec<Operation> = known.operations.extract_if(.., |operation| is_meant(operation)).collect();
        for operation in &cancelled {
            self.effects.extend(known.running.filter(|&number| number == operation.number).map(CallId).map(Effect::Cancel));
            let (exit_status, empty) = (operation.last.map_or(0, |(_, status)| status), String::new);
            let result =
                CallResult { end: CallEnd::Cancelled, exit_status, reason: empty(), output: empty(), exec_ms: 0, queue_ms: 0 };
            self.effects.push(operation.notice(&result));
        }
        !cancelled.is_empty()
    }

    /// The children of the reply that lists the recurring operations.
    pub(super) fn recurring(&self) -> Vec<Element> {
        let of_resource = |(resource, known): (&String, &Resource)| {
            let keys = known.operations.iter().filter_map(|operation| recurring_key(&operation.arguments));
            let entries = keys.map(|(action, interval_ms)| {
                Element::new("lrmd_rsc_op").with(name::ACTION, action).with(name::INTERVAL, interval_ms)
            });
            entries.fold(about(resource), Element::with_child)
        };
        self.resources.iter().map(of_resource).filter(|resource| !resource.children.is_empty()).collect()
    }

    /// Tells the host that a call has got the longer timeout which its agent advises (EXEC-14a).
    pub(super) fn note_extension(&mut self, call: CallId, timeout_ms: u32) {
        let mut operations = self.resources.values().flat_map(|known| &known.operations);
        let Some(operation) = operations.find(|operation| operation.number == call.0) else { return };
        let notice = Element::new("lrmd_notify").with(name::OP, op::EXTENDED).with(name::TIMEOUT, timeout_ms);
        self.effects.push(Effect::Notify(notice.with_optional(name::USER_DATA, operation.arguments.attr(name::USER_DATA))));
    }

    /// Handles the end of a call. A recurring operation reports only its first result, and changes.
    pub(super) fn finish(&mut self, call: CallId, result: &CallResult, now: Instant) {
        let Some((resource, known)) = self.resources.iter_mut().find(|(_, known)| known.running == Some(call.0)) else { return };
        known.running = None;
        if let Some(at) = known.operations.iter().position(|operation| operation.number == call.0) {
            let mut operation = known.operations.remove(at);
            known.failed_stop = (operation.is_stop() && !result.is_success()).then(|| (operation.number, result.clone()));
            let summary = (result.end, result.exit_status);
            if operation.last.replace(summary) != Some(summary) {
                self.effects.push(operation.notice(result));
            }
            if let Some((_, interval_ms)) = recurring_key(&operation.arguments) {
                known.operations.push(Operation { due: now + Duration::from_millis(interval_ms.into()), ..operation });
            }
        }
        let resource = resource.clone();
        self.advance(&resource, now);
    }

    /// Whether an agent runs, or an operation waits that doesn't recur.
    pub(super) fn is_busy(&self) -> bool {
        let is_single = |operation: &Operation| recurring_key(&operation.arguments).is_none();
        self.resources.values().any(|known| known.running.is_some() || known.operations.iter().any(is_single))
    }

    /// When the next operation is due.
    pub(super) fn deadline(&self) -> Option<Instant> {
        let free = self.resources.values().filter(|known| known.running.is_none());
        free.flat_map(|known| &known.operations).map(|operation| operation.due).min()
    }

    /// Starts the operations that are due.
    pub(super) fn tick(&mut self, now: Instant) {
        for resource in self.resources.keys().cloned().collect::<Vec<_>>() {
            self.advance(&resource, now);
        }
    }

    fn advance(&mut self, resource: &str, now: Instant) {
        let Some(known) = self.resources.get_mut(resource).filter(|known| known.running.is_none()) else { return };
        let Some(next) = known.operations.iter().find(|operation| operation.due <= now) else { return };
        known.running = Some(next.number);
        // A new host may not know of a failed stop. A probe or a second stop could succeed only because the first one has removed a pid
        // file. So the probe fails, and the stop that follows gets the first one's result (REMOTE-30).
        let call = CallId(next.number);
        match known.failed_stop.take().filter(|(number, _)| *number < self.host_since) {
            Some((_, failure)) if next.is_stop() => self.finish(call, &failure, now),
            Some((number, failure)) if next.is_probe() => {
                let reason = "its last stop has failed, so a part of it may still run".to_owned();
                let notice = next.notice(&CallResult { end: CallEnd::Exited, exit_status: 1, reason, ..failure.clone() });
                known.operations.retain(|operation| operation.number != call.0);
                (known.running, known.failed_stop) = (None, Some((number, failure)));
                self.effects.push(notice);
                self.advance(resource, now);
            }
            _ => self.effects.push(Effect::Call(next.call(resource, &known.agent))),
        }
    }
}

#[cfg(test)]
mod tests {
    use pengine_controller::core::AgentClass;

    use super::*;

    /// The exit status with which a request is answered at once. None if its agent is called.
    fn answer(operations: &mut Operations, number: u64, action: &str) -> Option<i32> {
        operations.add(number, about("web").with(name::ACTION, action), Instant::now());
        match &operations.take_effects()[..] {
            [Effect::Notify(notice)] => Some(protocol::result_in(notice).exit_status),
            [Effect::Call(_)] => None,
            other => unreachable!("{other:?}"),
        }
    }

    /// REMOTE-30: each new host learns of a failed stop once. After that, a cleanup reaches the agent.
    #[test]
    fn a_new_host_learns_of_a_failed_stop() {
        let mut operations = Operations::default();
        operations.register("web", Agent { class: AgentClass::Lsb, provider: None, name: "web".to_owned() });
        assert_eq!(answer(&mut operations, 1, "stop"), None);
        let (reason, output) = (String::new(), String::new());
        let failure = CallResult { end: CallEnd::Exited, exit_status: 4, reason, output, exec_ms: 0, queue_ms: 0 };
        operations.finish(CallId(1), &failure, Instant::now());
        operations.take_effects();
        operations.note_new_host(2);
        let answers =
            [(3, "monitor"), (4, "stop"), (5, "monitor")].map(|(number, action)| answer(&mut operations, number, action));
        assert_eq!(answers, [Some(1), Some(4), None]);
    }
}
