//! Carries out the steps of fencing: chooses callers, gives commands, and takes their results.

use std::collections::BTreeSet;
use std::hash::{DefaultHasher, Hash, Hasher};

use pengine::cib::parse_interval_ms;
use pengine::fencing::{DeviceUse, FenceSetup, WATCHDOG_DEVICE};
use pengine_control::Happening;

use super::UNFENCED;
use super::attempt::{self, Step};
use super::members::reason_to_call_off;
use super::missing_sbd;
use super::procedure::{ASK_AUTOMATIC, Activity, Fencing, IS_AUTOMATIC, has_succeeded, reason_of};
use super::self_reset::{begin_self_reset, wait_for_reset};
use super::{Fencer, UNFENCE, device, fence_setup, key, share_fencing};
use crate::core::attributes::newest_attribute;
use crate::core::context::Context;
use crate::core::may_have_rival;
use crate::core::open_commands::Purpose;
use crate::core::shared::Deadline;
use crate::core::{AgentCall, CallResult, Command, Work};

/// The timeout of a device's action if none is configured.
const DEFAULT_TIMEOUT_MS: u32 = 60_000;

impl Fencer {
    /// Continues each fencing that waits for nothing.
    pub(in crate::core) fn continue_fencing(&mut self, context: &mut Context) {
        while let Some(fencing) = next_ready_fencing(context) {
            self.advance_fencing(context, fencing);
        }
        self.inquiries.advance(context);
    }

    /// Takes steps until the fencing has to wait, or ends.
    fn advance_fencing(&mut self, context: &mut Context, mut fencing: Fencing) {
        match std::mem::replace(&mut fencing.activity, Activity::Ready) {
            Activity::Reset { .. } => self.end_reset_wait(context, &mut fencing),
            Activity::Returned { is_clean: true } => fencing.pass_step(),
            Activity::Returned { is_clean: false } if fencing.can_be_planned_again() => {
                return self.call_off_fencing(context, fencing, "it has come back");
            }
            _ => {}
        }
        if let Some(reason) = reason_to_call_off(context, &fencing) {
            return self.call_off_fencing(context, fencing, reason);
        }
        let delay_ms = std::mem::take(&mut fencing.options.delay_ms);
        delay_fencing(context, &mut fencing, delay_ms);
        let devices = fence_setup(context);
        while fencing.activity == Activity::Ready {
            if fencing.attempts.is_empty() && !fencing.record.unfences() {
                // Somebody may have added a device since the fencing began (STON-20).
                fencing.add_untried(attempt::plan(&devices, &fencing.record.target, &fencing.record.action));
            }
            match fencing.next_step() {
                Some(step) => begin_step(context, &mut fencing, &step, &devices),
                None if fencing.attempts.is_empty() => return self.fencing_failed(context, fencing),
                None => return self.fencing_succeeded(context, fencing),
            }
        }
        share_fencing(context, fencing);
    }

    /// Handles the result of a step, whichever coordinator has commanded it.
    pub(in crate::core) fn handle_fencing_result(&mut self, context: &mut Context, command: &Command, result: &CallResult) {
        let Work::Fencing { call, is_enough } = &command.work else { return };
        let (caller, succeeded) = (command.node.as_str(), has_succeeded(result));
        let activity = Activity::Call { command: command.id, node: caller.to_owned() };
        let Some(mut fencing) = context.shared.fencing.active().iter().find(|fencing| fencing.activity == activity).cloned()
        else {
            // The call was given up. People should still learn that it has worked.
            if let Some(target) = call.parameters.get(AgentCall::TARGET).filter(|_| succeeded && *is_enough) {
                context.publish(Happening::Succeeded { key: key(&call.action, target), node: target.clone(), took_ms: 0 });
            }
            return;
        };
        fencing.activity = Activity::Ready;
        let has_rebooted = std::mem::take(&mut fencing.has_rebooted);
        match fencing.step().cloned() {
            Some(Step::SelfReset) if succeeded => wait_for_reset(context, &mut fencing, true),
            Some(Step::SelfReset) => fencing.give_up_attempt(WATCHDOG_DEVICE, reason_of(result)),
            Some(Step::CheckAutomatic(_)) if succeeded && result.output == IS_AUTOMATIC => fencing.pass_step(),
            Some(Step::CheckAutomatic(id)) => fencing.leave_out(&id),
            Some(Step::Check(id)) => {
                let port = call.parameters.get(AgentCall::TARGET_PORT).filter(|_| call.action == "list");
                fencing.end_check(&id, caller, port.map(String::as_str), result);
            }
            Some(Step::Act(id, _)) if !succeeded => fencing.fail_action(&id, caller, result),
            Some(Step::Act(..)) => {
                // The target may be back before all devices have switched it on.
                if fencing.strikes_with_next_step() {
                    fencing.has_struck = true;
                    if !has_rebooted && !is_back_from_reboot(context, &fencing, call, caller) {
                        self.shut_out(context, &fencing.record.target);
                    }
                }
                fencing.pass_step();
            }
            Some(Step::SwitchOn(id)) => {
                if !succeeded {
                    let text = format!(
                        "the fence device {id} could not \
                             power {} back on: {}",
                        fencing.record.target,
                        reason_of(result)
                    );
                    context.publish(Happening::Warning { text });
                }
                fencing.pass_step();
            }
            Some(Step::Delay(_)) | None => {}
        }
        // If this node is the target and was the last member, nobody would continue.
        if fencing.has_struck && fencing.step().is_none() {
            return self.fencing_succeeded(context, fencing);
        }
        share_fencing(context, fencing);
    }
}

/// When the next wait of a fencing ends, in milliseconds.
pub(in crate::core) fn deadline(context: &Context) -> Option<u64> {
    fencing_in_turn(context).filter_map(|fencing| fencing.activity.deadline()).map(Deadline::at_ms).min()
}

/// The fencing that may take steps. Actions for one target take turns, so that an earlier `on` can't undo a later `off`.
fn fencing_in_turn(context: &Context) -> impl Iterator<Item = &Fencing> {
    let may_act = !context.members.online().members.is_empty() && !context.members.leaves_services();
    let mut targets = BTreeSet::new();
    context.shared.fencing.active().iter().filter(move |fencing| may_act && targets.insert(&fencing.record.target))
}

fn next_ready_fencing(context: &Context) -> Option<Fencing> {
    let is_ready = |fencing: &&Fencing| match &fencing.activity {
        Activity::Ready | Activity::ResetPostponed | Activity::Returned { .. } => true,
        Activity::Delay(until) | Activity::Reset { until, .. } => until.at_ms() <= context.now.monotonic_ms,
        Activity::Call { .. } => false,
    };
    fencing_in_turn(context).find(is_ready).cloned()
}

fn delay_fencing(context: &Context, fencing: &mut Fencing, delay_ms: u64) {
    if delay_ms > 0 {
        fencing.activity = Activity::Delay(Deadline::after(delay_ms, &context.settings.run_id, context.now));
    }
}

fn begin_step(context: &mut Context, fencing: &mut Fencing, step: &Step, devices: &FenceSetup) {
    let Some(id) = step.device() else { return begin_self_reset(context, fencing) };
    let Some((caller, used)) = choose_caller(context, fencing, step, id, devices) else {
        return match step {
            Step::CheckAutomatic(_) | Step::SwitchOn(_) => fencing.leave_out(id),
            _ => fencing.give_up_attempt(id, devices.obstacle(id, &fencing.record.target)),
        };
    };
    let target = &fencing.record.target;
    let is_strike = matches!(step, Step::Act(..)) && !fencing.record.unfences();
    if is_strike
        && used.device.agent == missing_sbd::SBD_AGENT
        && let Some(missing) = missing_sbd::on_node(context, target)
    {
        return fencing.give_up_attempt(id, missing.reason(target));
    }
    let action = match step {
        Step::CheckAutomatic(_) => Some(ASK_AUTOMATIC),
        Step::Check(_) => used.check,
        Step::Act(_, action) => Some(action.as_str()),
        Step::SwitchOn(_) => (!device::stays_off(used.device)).then_some(UNFENCE),
        Step::Delay(_) if !fencing.options.skips_device_delays => {
            let delay_ms = used.delay.fixed_ms + random_part(context, fencing, id, used.delay.random_ms);
            delay_fencing(context, fencing, delay_ms);
            None
        }
        Step::Delay(_) | Step::SelfReset => None,
    };
    let Some(action) = action else { return fencing.pass_step() };
    let mut call = device::call(&used, &fencing.record.target, &caller, action, fencing_timeout_ms(context, fencing));
    if is_strike && let Some(port) = own_port_to_check(context, id, &caller, &fencing.record.target, devices) {
        call.parameters.insert(AgentCall::OWN_PORT.to_owned(), port);
        let has_device_delay = used.delay.fixed_ms > 0 || used.delay.random_ms > 0;
        if has_device_delay || super::race::delay_of_loser(context, devices, &fencing.record.target).is_some() {
            call.parameters.insert(AgentCall::HAS_WAITED.to_owned(), "true".to_owned());
        }
        if super::race::is_second(context, devices, id, &caller, &fencing.record.target) {
            call.parameters.insert(AgentCall::IS_SECOND.to_owned(), "true".to_owned());
        }
    }
    match step {
        Step::SwitchOn(_) => drop(call.parameters.insert(AgentCall::AFTER_OFF.to_owned(), "true".to_owned())),
        Step::Act(..) => fencing.record.caller = Some(caller.clone()),
        _ => {}
    }
    let is_enough = fencing.strikes_with_next_step();
    command_step(context, fencing, caller, call, is_enough);
}

/// The loser of a race outlasts a storage fencing, and a SAN switch would still let it cut the winner off. So it first asks the device
/// whether it has its own access (STON-48).
fn own_port_to_check(context: &Context, id: &str, caller: &str, target: &str, devices: &FenceSetup) -> Option<String> {
    let is_contested = may_have_rival(&context.document, context.members.corosync()?, context.members.node_list());
    let had_access = devices.unfences(id) && newest_attribute(context, caller, UNFENCED).is_some();
    if !is_contested || !had_access || context.is_online(target) {
        return None;
    }
    devices.as_called_by(id, caller, caller).map(|used| used.port)
}

pub(super) fn command_step(context: &mut Context, fencing: &mut Fencing, node: String, call: AgentCall, is_enough: bool) {
    debug_assert_eq!(fencing.activity, Activity::Ready, "a fencing takes one step at a time");
    debug_assert!(context.members.online().has(&node), "only an online node calls a device");
    context.command(node.clone(), Work::Fencing { call: Box::new(call), is_enough }, Some(Purpose::Fencing));
    fencing.activity = Activity::Call { command: context.commands.last(), node };
}

pub(super) fn fencing_timeout_ms(context: &Context, fencing: &Fencing) -> u32 {
    let configured = || context.document.named_option(&["fencing-timeout", "stonith-timeout"]).and_then(parse_interval_ms);
    fencing.options.timeout_ms.or_else(configured).unwrap_or(DEFAULT_TIMEOUT_MS)
}

/// The best node to call a device: one where the device is active and so known to work, then this one, then any other. The
/// target comes last, because it can't report its own end (STON-21). For unfencing it comes first, because some agents can
/// do that only there (STON-35).
fn choose_caller<'d>(
    context: &Context,
    fencing: &Fencing,
    step: &Step,
    id: &str,
    devices: &'d FenceSetup,
) -> Option<(String, DeviceUse<'d>)> {
    let (record, members) = (&fencing.record, &context.members.online().members);
    let may_be_target = match step {
        Step::SwitchOn(_) => false,
        _ => record.unfences() || fencing.options.is_requested || members.len() == 1,
    };
    let names = members.iter().map(|member| &member.name).filter(|name| may_be_target || !record.is_for(name));
    let untried = names.filter(|&name| !fencing.failed_callers.contains(&(id.to_owned(), name.clone())));
    best_caller(context, untried, id, &record.target, record.unfences(), devices)
}

/// The best of these nodes to call a device. The target comes first if `prefers_target` is set, and last otherwise.
pub(super) fn best_caller<'d, 'n>(
    context: &Context,
    names: impl Iterator<Item = &'n String>,
    id: &str,
    target: &str,
    prefers_target: bool,
    devices: &'d FenceSetup,
) -> Option<(String, DeviceUse<'d>)> {
    let callers = names.filter_map(|name| Some((name.clone(), devices.as_called_by(id, name, target)?)));
    callers.min_by_key(|(name, used)| {
        (target.eq_ignore_ascii_case(name) != prefers_target, !used.device.active_on.contains(name), !context.is_local(name))
    })
}

/// A random part of a time span. Other nodes get other values.
fn random_part(context: &Context, fencing: &Fencing, device: &str, span: u64) -> u64 {
    let mut mixed = DefaultHasher::new();
    (&context.settings.run_id, context.commands.last().0, &fencing.record.target, device).hash(&mut mixed);
    mixed.finish() % span.saturating_add(1)
}

/// Whether the target has booted and joined while a slow device was rebooting it (STON-3). A device that leaves its target cut
/// off hits the new boot, too.
fn is_back_from_reboot(context: &Context, fencing: &Fencing, call: &AgentCall, caller: &str) -> bool {
    let target = &fencing.record.target;
    if !fencing.has_new_boot || !context.members.online().has(target) || call.action != "reboot" {
        return false;
    }
    let setup = fence_setup(context);
    !setup.unfences(&call.resource)
        && setup.as_called_by(&call.resource, caller, target).is_some_and(|used| !device::stays_off(used.device))
}
