//! The IPC service for fencing, which `stonith_admin`, `crm_mon` and DLM use (IPC-13 to IPC-15).

use std::time::Duration;

use pengine::cib::ElementRef;
use pengine_control::{Change, FenceAction, NodeChange, Request};

use super::{Answered, ack, has_flag};
use crate::session::{Session, ToolError, real_now};
use crate::stonith_admin::history::{self, Entry, Progress};
use crate::stonith_admin::{FenceRequest, configured_devices, name_of_id};
use crate::xml::element;

/// The flags in `st_callopt`.
mod flag {
    pub(super) const CONFIRM: u64 = 0x8;
    pub(super) const NODE_ID: u64 = 0x200;
    pub(super) const CLEAN_UP: u64 = 0x8_0000;
}

/// How long a tool is told to wait for its fencing, in seconds. A request that it has given up must not strike later.
const LONGEST_FENCING_S: &str = "86400";

pub(super) fn advance_notice(request: ElementRef<'_>) -> Option<String> {
    let call = request.attr("st_callid").filter(|_| request.attr("st_op") == Some("st_fence"))?;
    Some(element("notice", &[("t", "st-async-timeout-value"), ("st_callid", call), ("st_timeout", LONGEST_FENCING_S)], ""))
}

pub(super) fn answer(session: &mut Session<'_>, request: ElementRef<'_>, program: &str) -> Answered {
    let operation = request.attr("st_op").unwrap_or_default();
    let outcome = match operation {
        "register" => return (element("reply", &[("st_op", "register"), ("st_clientid", "pengined")], ""), None),
        "st_notify" => return (ack(0), None),
        "st_fence" => fence(session, request, program).map(|()| String::new()),
        "st_fence_history" => history(session, request),
        "st_query" => devices(session, request),
        "" if request.attr("crm_task") == Some("rm_node_cache") => return (ack(0), None),
        _ => Err(ToolError::usage(format_args!("the request '{operation}' for the fencer is not supported"))),
    };
    reply(request, outcome)
}

pub(super) fn answer_after_crash(request: ElementRef<'_>) -> String {
    reply(request, Err(ToolError::failed("pengined has exited, but the fencing may go on; check 'stonith_admin --history'"))).0
}

fn reply(request: ElementRef<'_>, outcome: Result<String, ToolError>) -> Answered {
    let mut attributes = vec![("t", "stonith-ng"), ("st_op", request.attr("st_op").unwrap_or_default())];
    attributes.extend(["st_callid", "st_callopt"].into_iter().filter_map(|name| Some((name, request.attr(name)?))));
    attributes.extend(result(outcome.as_ref().err().map(|error| error.message.as_str())));
    let data = outcome.as_ref().ok().filter(|data| !data.is_empty()).map(|data| element("st_calldata", &[], data));
    (element("st-reply", &attributes, &data.unwrap_or_default()), outcome.err())
}

/// The attributes that tell of a success, or of a failure with this reason.
fn result(failure: Option<&str>) -> Vec<(&str, &str)> {
    match failure {
        None => vec![("op-status", "0"), ("rc-code", "0"), ("st_rc", "0")],
        Some(reason) => vec![("op-status", "4"), ("rc-code", "1"), ("st_rc", "-201"), ("exit-reason", reason)],
    }
}

fn argument<'r>(request: ElementRef<'r>, name: &str) -> Option<&'r str> {
    request.child("st_calldata")?.children().next()?.attr(name)
}

fn target(session: &mut Session<'_>, request: ElementRef<'_>) -> Result<Option<String>, ToolError> {
    match argument(request, "st_target") {
        Some(id) if has_flag(request.attr("st_callopt"), flag::NODE_ID) && id.parse::<u32>().is_ok() => {
            name_of_id(session, id).map(Some)
        }
        name => Ok(name.map(str::to_owned)),
    }
}

fn fence(session: &mut Session<'_>, request: ElementRef<'_>, program: &str) -> Result<(), ToolError> {
    let node = target(session, request)?.ok_or_else(|| ToolError::usage("the request names no node"))?;
    if has_flag(request.attr("st_callopt"), flag::CONFIRM) {
        return session.change(Change::Node { node, change: NodeChange::ConfirmOff }).map(drop);
    }
    let action = match argument(request, "st_device_action").unwrap_or_default() {
        "off" => FenceAction::Off,
        "reboot" => FenceAction::Reboot,
        "on" => FenceAction::On,
        other => return Err(ToolError::usage(format_args!("'{other}' is no action of fencing"))),
    };
    let seconds = |name| argument(request, name).and_then(|text| text.parse::<u32>().ok()).filter(|&seconds| seconds > 0);
    let request = FenceRequest {
        node,
        action,
        enough_since: seconds("st_tolerance").map(|seconds| real_now() - i64::from(seconds)),
        timeout: seconds("st_timeout").map(|seconds| Duration::from_secs(seconds.into())),
        delay_s: argument(request, "st_delay").and_then(|text| text.parse().ok()).unwrap_or(0),
        client: program.to_owned(),
    };
    request.send(session)
}

fn history(session: &mut Session<'_>, request: ElementRef<'_>) -> Result<String, ToolError> {
    let node = target(session, request)?;
    if has_flag(request.attr("st_callopt"), flag::CLEAN_UP) {
        return session.perform(&Request::ClearFencingHistory { node }).map(|()| String::new());
    }
    let entries = history::read(session, node.as_deref().unwrap_or("*"))?;
    Ok(element("st_history", &[], &entries.iter().map(history_entry).collect::<String>()))
}

fn history_entry(entry: &Entry) -> String {
    let (state, at, failure) = match &entry.progress {
        Progress::Pending => ("1", 0, None),
        Progress::Succeeded { at } => ("2", *at, None),
        Progress::Failed { at, reason } => ("4", *at, Some(reason.as_str())),
    };
    let at = at.to_string();
    let mut attributes = vec![
        ("st_target", entry.target.as_str()),
        ("st_device_action", &entry.action),
        ("st_origin", &entry.origin),
        ("st_clientname", &entry.client),
        ("st_date", &at),
        ("st_date_nsec", "0"),
        ("st_state", state),
    ];
    attributes.extend(entry.caller.as_deref().map(|caller| ("st_delegate", caller)));
    attributes.extend(result(failure));
    element("st_execute", &attributes, "")
}

fn devices(session: &mut Session<'_>, request: ElementRef<'_>) -> Result<String, ToolError> {
    let target = target(session, request)?;
    let ids = configured_devices(session, target.as_deref())?;
    let devices: String = ids.iter().map(|id| element("st_device_id", &[("id", id), ("agent", "")], "")).collect();
    Ok(element("devices", &[("st-available-devices", &ids.len().to_string())], &devices))
}
