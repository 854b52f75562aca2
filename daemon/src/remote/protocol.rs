//! The names and forms of the messages, which hosts and remote daemons have in common (REMOTE-7 to REMOTE-15, REMOTE-46).

use std::collections::BTreeMap;

use pengine_controller::core::{Agent, AgentClass, CallEnd, CallResult, execution_status};

use super::message::Element;

pub(crate) const USUAL_PORT: u16 = 3121;
/// The variable with another port, on which remote daemons listen and to which hosts connect.
pub(crate) const PORT_VARIABLE: &str = "PCMK_remote_port";
/// A host that says 1.2 is asked for schema files.
pub(crate) const VERSION: &str = "1.1";
/// The attribute of `register` by which a host of ours asks for the notice [`op::EXIT`]. Only `pengine-remoted` repeats it.
pub(crate) const TAKES_EXITS: &str = "pengine_takes_exits";
/// The attribute of the answer to `register` by which `pengine-remoted` says whether an sbd with disks runs on its machine (STON-52).
pub(crate) const RUNS_SBD: &str = "pengine_runs_sbd";
/// The IPC service through which `pengine-remoted` passes the requests of our own tools.
pub(crate) const OWN_SERVICE: &str = "pengine";
/// The flag of an IPC request whose tool waits for a response.
pub(crate) const WAITS: u32 = 512;
/// The status of an operation whose systemd unit is still starting or stopping.
pub(crate) const PENDING: i32 = -1;

/// The values of `lrmd_op`.
pub(crate) mod op {
    pub(crate) const REGISTER: &str = "register";
    pub(crate) const ADD_RESOURCE: &str = "lrmd_rsc_register";
    pub(crate) const REMOVE_RESOURCE: &str = "lrmd_rsc_unregister";
    pub(crate) const RESOURCE_INFO: &str = "lrmd_rsc_info";
    pub(crate) const EXEC: &str = "lrmd_rsc_exec";
    pub(crate) const CANCEL: &str = "lrmd_rsc_cancel";
    pub(crate) const LIST_RECURRING: &str = "lrmd_get_recurring";
    pub(crate) const POKE: &str = "lrmd_rsc_poke";
    pub(crate) const CHECK: &str = "lrmd_check";
    pub(crate) const NEW_HOST: &str = "lrmd_rsc_new_client";
    pub(crate) const FORWARD: &str = "ipc_fwd";
    /// Only ours: a process of the resource has exited.
    pub(crate) const EXIT: &str = "pengine_exit";
    /// Only ours: an operation has got the longer timeout that its agent advises.
    pub(crate) const EXTENDED: &str = "pengine_extended";
}

/// The names of attributes.
pub(crate) mod name {
    pub(crate) const TYPE: &str = "lrmd_remote_msg_type";
    pub(crate) const ID: &str = "lrmd_remote_msg_id";
    pub(crate) const OP: &str = "lrmd_op";
    pub(crate) const RESULT: &str = "lrmd_rc";
    pub(crate) const RESOURCE: &str = "lrmd_rsc_id";
    pub(crate) const ACTION: &str = "lrmd_rsc_action";
    pub(crate) const INTERVAL: &str = "lrmd_rsc_interval";
    pub(crate) const TIMEOUT: &str = "lrmd_timeout";
    pub(crate) const START_DELAY: &str = "lrmd_rsc_start_delay";
    pub(crate) const USER_DATA: &str = "lrmd_rsc_userdata_str";
    pub(crate) const STATUS: &str = "lrmd_exec_op_status";
    pub(crate) const KIND: &str = "lrmd_type";
    pub(crate) const START_STATE: &str = "node_start_state";
    /// Only ours: how a process has ended.
    pub(crate) const EXIT_KIND: &str = "pengine_exit_kind";
    pub(crate) const IPC_OP: &str = "lrmd_ipc_op";
    pub(crate) const SESSION: &str = "lrmd_ipc_session";
    pub(crate) const SERVICE: &str = "lrmd_ipc_server";
    pub(crate) const IPC_ID: &str = "lrmd_ipc_msg_id";
    pub(crate) const IPC_FLAGS: &str = "lrmd_ipc_msg_flags";
}

/// A request of a host, without its id.
pub(crate) fn command(op: &str, flags: u32, arguments: Element) -> Element {
    let command = Element::new("lrmd_command").with("t", "lrmd").with(name::OP, op).with("lrmd_callopt", flags);
    command.with_child(Element::new("lrmd_calldata").with_child(arguments))
}

/// The arguments of a request that is about a resource.
pub(crate) fn about(resource: &str) -> Element {
    Element::new("lrmd_rsc").with(name::RESOURCE, resource)
}

/// The arguments in a request.
pub(crate) fn arguments(command: &Element) -> Option<&Element> {
    command.child("lrmd_calldata")?.child("lrmd_rsc")
}

/// The same element with the name of an agent.
pub(crate) fn with_agent(element: Element, agent: &Agent) -> Element {
    element
        .with("lrmd_class", agent.class.as_str())
        .with_optional("lrmd_provider", agent.provider.as_ref())
        .with(name::KIND, &agent.name)
}

/// The agent that an element names. None if its class is unknown.
pub(crate) fn agent_in(element: &Element) -> Option<Agent> {
    let (class, name) = (AgentClass::from_name(element.attr("lrmd_class")?)?, element.attr(name::KIND)?.to_owned());
    Some(Agent { class, provider: element.attr("lrmd_provider").map(str::to_owned), name })
}

/// The element with the parameters of an operation. Those whose names XML doesn't allow become children (GRAPH-54).
pub(crate) fn parameters_element(parameters: &BTreeMap<String, String>) -> Element {
    parameters.iter().fold(Element::new("attributes"), |element, (name, value)| {
        let is_plain = name.starts_with(|first: char| first.is_ascii_alphabetic() || first == '_')
            && name.chars().all(|letter| letter.is_ascii_alphanumeric() || "_-.".contains(letter))
            && name != "xmlns";
        if is_plain {
            element.with(name, value)
        } else {
            element.with_child(Element::new("param").with("name", name).with("value", value))
        }
    })
}

/// The parameters in the arguments of an operation.
pub(crate) fn parameters_in(arguments: &Element) -> BTreeMap<String, String> {
    let Some(element) = arguments.child("attributes") else { return BTreeMap::new() };
    let others =
        element.children.iter().filter_map(|child| Some((child.attr("name")?.to_owned(), child.attr("value")?.to_owned())));
    element.attributes.clone().into_iter().chain(others).collect()
}

/// The same notice with a result (REMOTE-13).
pub(crate) fn with_result(notice: Element, result: &CallResult) -> Element {
    let text = |text: &String| Some(text.clone()).filter(|text| !text.is_empty());
    let notice = notice.with("lrmd_exec_rc", result.exit_status).with(name::STATUS, execution_status(result.end));
    let notice = notice.with("lrmd_exec_time", result.exec_ms).with("lrmd_queue_time", result.queue_ms);
    notice.with_optional("lrmd_rsc_exit_reason", text(&result.reason)).with_optional("lrmd_rsc_output", text(&result.output))
}

/// The result in a notice.
pub(crate) fn result_in(notice: &Element) -> CallResult {
    let known = [CallEnd::Exited, CallEnd::Cancelled, CallEnd::TimedOut, CallEnd::NotInstalled];
    let end = known.into_iter().find(|&end| Some(execution_status(end)) == notice.number(name::STATUS)).unwrap_or(CallEnd::Error);
    // The scheduler believes the exit status, so a call that did not finish must not have that of a success.
    let exit_status = notice.number("lrmd_exec_rc").filter(|&status| end == CallEnd::Exited || !matches!(status, 0 | 7 | 8));
    let text = |name| notice.attr(name).unwrap_or_default();
    let time_ms = |name| notice.number::<u32>(name).map_or(0, u64::from);
    CallResult {
        end,
        exit_status: exit_status.unwrap_or(1),
        reason: text("lrmd_rsc_exit_reason").to_owned(),
        // Pacemaker 2.1.5 writes a line break like this.
        output: text("lrmd_rsc_output").replace("\\n", "\n"),
        exec_ms: time_ms("lrmd_exec_time"),
        queue_ms: time_ms("lrmd_queue_time"),
    }
}

/// A message of an IPC session.
pub(crate) fn ipc(op: &str, session: Option<&str>) -> Element {
    Element::new("lrmd_ipc_proxy").with(name::IPC_OP, op).with_optional(name::SESSION, session)
}

/// The same message with a payload that is written as XML.
pub(crate) fn with_payload(message: Element, payload: String) -> Element {
    message.with_child(Element::new("lrmd_ipc_msg").with_written(payload))
}

/// The payload of a message of an IPC session.
pub(crate) fn payload(message: &Element) -> Option<&Element> {
    message.child("lrmd_ipc_msg")?.children.first()
}

/// The payload of [`OWN_SERVICE`] with a request or a reply, as XML.
pub(crate) fn own_payload(value: &impl serde::Serialize) -> String {
    // Requests and replies have only texts and numbers, so they can be written.
    Element::new(OWN_SERVICE).with("json", serde_json::to_string(value).unwrap_or_default()).to_string()
}

/// The request or the reply in a message of [`OWN_SERVICE`].
pub(crate) fn in_own_payload<T: serde::de::DeserializeOwned>(message: &Element) -> Result<T, serde_json::Error> {
    serde_json::from_str(payload(message).and_then(|payload| payload.attr("json")).unwrap_or_default())
}
