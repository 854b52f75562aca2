//! Answers calls. Each kind of call has one line in [`carry_out`], which hands it to the part that it concerns.

pub(super) mod agents;
mod assumptions;
pub(super) mod changes;
pub(super) mod cleanup;
mod forecast;
mod former_primaries;
pub(super) mod local_copy;
mod masked;
pub(super) mod offline;
pub(super) mod outcome;
mod overtaken;
mod removal;
mod restart;
mod stuck_move;

use pengine::Cib;
use pengine::cib::write_xml;
use pengine_control::{AgentAnswer, AgentRequest, Refusal};

use super::acl::{Permitted, permit, without_names};
use super::attributes::release_attributes;
use super::configurator::{ConfigurationChange, ConfiguratorInput, PendingChange, draft};
use super::executor::ExecutorInput;
use super::fencing::{self, FencerInput};
use super::{Address, Answer, Ask, Call, Core, Mode, document, version_of};
use crate::rejection::Rejection;

/// How a call goes on.
#[allow(clippy::large_enum_variant)]
enum Next {
    Answer(Answer),
    /// The configurator makes this change, and answers when it is saved.
    Configure(ConfigurationChange),
    /// The fencer answers.
    Wait,
}

/// Answers a call, now or when it is carried out.
pub(super) fn answer(core: &mut Core, address: Address, mut call: Call) {
    if let Some(private) = call.by.masked.take().filter(|_| !call.needs_write()) {
        return masked::answer(core, address, call, &private);
    }
    overtaken::catch_up(&core.context, &mut call);
    match removal::rehearse(core, &call) {
        Ok(()) => answer_unrehearsed(core, address, call),
        Err(refusal) => core.context.reply_to(Some(address), Answer::Refused(refusal)),
    }
}

/// The same without a look at whether removed resources would stop. A rehearsal finds that out by itself.
pub(super) fn answer_unrehearsed(core: &mut Core, address: Address, mut call: Call) {
    let next = match permit(&core.context, &mut call) {
        Ok(Permitted::Fully) => carry_out(core, address, &call),
        Ok(Permitted::PartOf(cib)) => {
            section_answer(&cib, if let Ask::Cib { section } = &call.what { section.as_deref() } else { None }).map(Next::Answer)
        }
        Err(refusal) => Err(without_names(refusal)),
    };
    match next {
        Ok(Next::Answer(answer)) => core.context.reply_to(Some(address), answer),
        Ok(Next::Configure(change)) => {
            core.context.tell(ConfiguratorInput::Change(Box::new(PendingChange::new(
                Some(address),
                call.by,
                call.terms,
                change,
            ))));
        }
        Ok(Next::Wait) => {}
        Err(refusal) => core.context.reply_to(Some(address), Answer::Refused(refusal)),
    }
}

fn carry_out(core: &mut Core, address: Address, call: &Call) -> Result<Next, Rejection> {
    if let Mode::Try(aim) = &call.mode {
        let (forecast, status) = forecast::forecast(core, call, aim, vec![call.what.clone()])?;
        return Ok(Next::Answer(Answer::Forecast { status, forecast: Box::new(forecast) }));
    }
    stuck_move::rehearse(core, call)?;
    let (context, by) = (&mut core.context, &call.by);
    let version = context.document.version();
    Ok(Next::Answer(match &call.what {
        Ask::Status => Answer::Status(Box::new(core.overview().status())),
        Ask::Verdict => Answer::Verdict { verdict: core.overview().verdict_for(by), local_copy: None },
        Ask::Metrics => Answer::Metrics(core.overview().metrics()),
        Ask::Follow => Answer::Following,
        Ask::Cib { section } => section_answer(context.document.cib(), section.as_deref())?,
        Ask::FencingHistory => Answer::Document { xml: fencing::history_text(context), version, forecast: None },
        Ask::Configurations => Answer::Document { xml: context.document.configuration(), version, forecast: None },
        Ask::Preview(change) => {
            let draft = draft(context, &ConfigurationChange::Command(change.clone()))?;
            Answer::Document { xml: draft.configuration(), version: draft.version, forecast: None }
        }
        Ask::Outcome { changes, with_forecast } => {
            let document = outcome::document_after(context, changes)?;
            let asks = || changes.iter().cloned().map(Ask::Change).collect();
            let forecast = with_forecast.then(|| forecast::forecast(core, call, &Default::default(), asks())).transpose()?;
            Answer::Document {
                xml: write_xml(document.cib().root()),
                version: document.version(),
                forecast: forecast.map(|(forecast, _)| Box::new(forecast)),
            }
        }
        Ask::Change(change) => return changes::change(core, call, change),
        Ask::Patch(patch) => {
            context.tell(ExecutorInput::ForgetRepetitions);
            return Ok(Next::Configure(ConfigurationChange::Patch { patch: patch.clone(), is_checked: true }));
        }
        Ask::Move(wish) => {
            context.tell(ExecutorInput::ForgetRepetitions);
            return Ok(Next::Configure(ConfigurationChange::Move(wish.clone(), call.terms.checks)));
        }
        Ask::Refresh { resource, node } => cleanup::refresh(context, by, resource, node.as_deref())?,
        Ask::RestartOn { resource, node } => restart::restart_on(core, by, resource, node)?,
        Ask::FailResource { resource, node } => {
            let node = context.node_name(node.as_deref().or(by.remote.as_deref()).or(by.node.as_deref()));
            core.executor.fail_resource(context, resource, &node)?;
            context.changed()
        }
        Ask::Agent(request) => return agents::answer_agent(context, &call.terms, request),
        Ask::SetMatchingAttributes { pattern, value, node, lifetime } => {
            let node = context.node_name(node.as_deref().or(by.remote.as_deref()).or(by.node.as_deref()));
            return agents::set_matching_attributes(context, &node, pattern, value.as_deref(), *lifetime);
        }
        Ask::ReleaseAttributes => {
            release_attributes(context, u64::MAX);
            Answer::Agent(AgentAnswer::Done)
        }
        // All nodes receive the answer after everything that the node has sent before.
        Ask::AwaitCluster => return agents::answer_agent(context, &call.terms, &AgentRequest::Nodes),
        Ask::Fence(request) => {
            let (request, origin, key) = (request.clone(), by.node.clone(), call.terms.key.clone());
            context.tell(FencerInput::Request { address, request, origin, key });
            return Ok(Next::Wait);
        }
        Ask::ClearFencingHistory { node } => {
            fencing::clear_history(context, node.clone());
            context.changed()
        }
        Ask::RemoteShutdown => super::remotes::connections::request_shutdown(context, by)?,
        Ask::Unsupported { reason } => return Err(Refusal::Invalid { reason: reason.clone() }.into()),
    }))
}

/// A document, or a section of it, as text.
///
/// # Errors
///
/// There is no such section.
pub fn section_answer(cib: &Cib, section: Option<&str>) -> Result<Answer, Rejection> {
    let element = section.map_or(Some(cib.root()), |name| document::section(cib, name));
    let unknown = || Refusal::Unknown {
        what: "section".to_owned(),
        id: section.unwrap_or_default().to_owned(),
        known: "configuration, status, crm_config, nodes, resources, constraints, …".to_owned(),
    };
    Ok(Answer::Document { xml: write_xml(element.ok_or_else(unknown)?), version: version_of(cib), forecast: None })
}
