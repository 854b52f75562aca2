//! Changes of the configuration. They are made one after the other. Each is saved as a draft, and takes effect when that has
//! succeeded.

mod admission;
mod drafting;
pub(super) mod guard;
mod held_changes;
mod monitor_settings;
pub(super) mod own_settings;
mod permanent_attributes;
mod queue;
pub(super) mod removal;
mod replaced_agents;
mod restoration;
mod unfenced_devices;
mod urgency;

use std::collections::VecDeque;

use pengine::Cib;
use pengine::cib::Patch;
use pengine_control::{AgentAnswer, AgentRequest, Change, CibChange, Happening, NodeChange, Refusal, Version};
use serde::{Deserialize, Serialize};

use super::acl::{check_draft, check_draft_of_remote, check_new_version, without_names};
use super::attributes::newest_attribute;
use super::change::{self, Move};
use super::context::Context;
use super::document::Draft;
use super::executor::failed_starts::forget_failed_starts_of_changed;
use super::executor::removed_order::note_stop_order;
use super::fencing::FencerInput;
use super::fencing::failures::{fences_differently, has_fence_devices_of};
use super::journal::{record_request, record_state_before};
use super::members::changes::{forget_removed_nodes, note_quorum_panic};
use super::members::restarts::awaited_daemons;
use super::remotes::removal::check_removed_remotes;
use super::unproven_checks::{changed_checks, note_changed_checks};
use super::version_of;
use super::{Address, Answer, Authority, Caller, Checks, CoreOutput, StartState, StateChange, Terms, Urgency};
use crate::rejection::{Aftermath, Rejection, Risk, StuckRemoval};
use drafting::whole_draft;
pub(super) use drafting::{draft, smallest_draft};
use guard::check_findings;
use held_changes::HeldChanges;
use monitor_settings::{changed_monitors, renew_monitors};
pub(super) use permanent_attributes::set_permanent_attributes;
use removal::{check_stoppable, missing_primitives};
use replaced_agents::{forget_replaced_agents, new_agents};

/// A change that is not saved yet.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct PendingChange {
    /// Where the answer goes. None if the core itself makes the change.
    address: Option<Address>,
    by: Caller,
    terms: Terms,
    change: ConfigurationChange,
    stage: Stage,
    /// The changes that are saved together with it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    merged: Vec<PendingChange>,
}

/// The place of a change in a removal of running resources.
#[derive(Debug, Clone, Serialize, Deserialize)]
enum Stage {
    /// It is as it was requested. If it removes running resources, these stop first.
    Requested,
    /// The same, but it was refused together with other changes, and is tried by itself now.
    Alone,
    /// They have stopped.
    AfterStops,
    /// It takes their stops back, and the caller gets this answer then.
    Restoring(StuckRemoval),
}

impl PendingChange {
    pub(super) fn new(address: Option<Address>, by: Caller, terms: Terms, change: ConfigurationChange) -> Self {
        Self { address, by, terms, change, stage: Stage::Requested, merged: Vec::new() }
    }

    /// The answer when it has been made, or has failed.
    fn answer(&self, result: Result<Version, Rejection>) -> Answer {
        match (&self.stage, result, &self.change) {
            (Stage::Restoring(stuck), result, _) => {
                let aftermath =
                    result.map_or_else(|refusal| Aftermath::NotRestored(refusal.to_string()), |_| Aftermath::Restored);
                Answer::Stuck(StuckRemoval { aftermath, ..stuck.clone() })
            }
            (_, Err(refusal), _) => Answer::Refused(refusal),
            (_, Ok(_), ConfigurationChange::Agent(_) | ConfigurationChange::AgentCommand(_)) => Answer::Agent(AgentAnswer::Done),
            (_, Ok(version), _) => Answer::Changed(version),
        }
    }

    /// Makes an edit apply to the present configuration, if others have been saved while it waited.
    fn catch_up(&mut self, context: &Context) {
        let version = context.document.version();
        if let (Some(original), ConfigurationChange::Command(edit)) = (self.terms.original.take(), &mut self.change)
            && change::is_overtaken(edit, version)
            && let Some(newer) = change::rebased(edit, &original, context.document.cib(), version)
        {
            *edit = newer;
        }
    }

    fn reply(&self, context: &mut Context, result: Result<Version, Rejection>) {
        for part in std::iter::once(self).chain(&self.merged) {
            context.reply_to(part.address, part.answer(result.clone()));
        }
    }
}

/// A change of the configuration, by its origin.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) enum ConfigurationChange {
    /// By an administrator.
    Command(Change),
    /// By a program. The checks of the configuration may have seen it already.
    Patch { patch: Patch, is_checked: bool },
    /// By an administrator, with the checks that apply to it.
    Move(Move, Checks),
    /// By an agent.
    Agent(AgentRequest),
    /// By an agent, in the words of an administrator.
    AgentCommand(Change),
    /// Makes the configured nodes match the nodes of the cluster.
    ReconcileNodes,
    /// Puts a remote node into the state that its daemon asks for (REMOTE-44).
    StartState { node: String, state: StartState },
}

impl ConfigurationChange {
    /// A person learns that a change was refused, and can try again. For an agent or for the cluster itself, a refusal does
    /// more harm than a change that may not last: a database would keep an old promotion score.
    fn is_by_person(&self) -> bool {
        matches!(self, Self::Command(_) | Self::Patch { .. } | Self::Move(..))
    }
}

/// What must hold before a change is acknowledged.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SaveDemand {
    /// No later partition with quorum can lack it.
    Lasting,
    /// It is as safe as the online nodes can make it. Forced changes and Pacemaker's tools ask for no more.
    BestEffort,
    /// A stalled disk must not delay it, because an agent or the cluster itself is waiting.
    Prompt,
}

/// The part of the core that changes the configuration. It has the changes that are not finished.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(super) struct Configurator {
    /// The change that is being saved.
    current: Option<(PendingChange, Draft)>,
    waiting: VecDeque<PendingChange>,
    held: HeldChanges,
    /// The present configuration is on no disk.
    is_unsaved: bool,
    /// The changes that wait for resources to stop.
    removals: Vec<removal::Removal>,
    /// The unfinished removals of earlier coordinators are taken back.
    has_restored_inherited: bool,
}

/// What the configurator is told.
#[derive(Debug, Clone)]
pub(super) enum ConfiguratorInput {
    Change(Box<PendingChange>),
    /// Make the configured nodes match the nodes of the cluster.
    ReconcileNodes,
    /// A configuration was saved, or could not be.
    Saved(Version, Result<(), String>),
    /// Go on with the changes that need wait no longer.
    Continue,
}

impl Configurator {
    pub(super) fn handle(&mut self, context: &mut Context, input: ConfiguratorInput) {
        match input {
            ConfiguratorInput::Change(pending) => self.change_configuration(context, *pending),
            ConfiguratorInput::ReconcileNodes => self.configure_nodes(context),
            ConfiguratorInput::Saved(version, result) => self.saved(context, version, result),
            ConfiguratorInput::Continue => {
                self.release_held_changes(context);
                self.continue_removals(context);
                self.review_undos(context);
            }
        }
    }

    pub(super) fn check_invariants(&self, context: &Context) {
        debug_assert!(self.current.is_some() || self.waiting.is_empty(), "a change waits only while another is saved");
        let configuration = |version: Version| (version.admin_epoch, version.epoch);
        debug_assert!(
            self.saving().is_none_or(|version| configuration(version) > configuration(context.document.version())),
            "each change has a higher version"
        );
    }

    /// Whether a change of the configured nodes is not saved yet.
    pub(super) fn reconciles_nodes(&self) -> bool {
        let pending = self.current.iter().map(|(pending, _)| pending).chain(&self.waiting);
        pending
            .into_iter()
            .any(|pending| matches!(pending.change, ConfigurationChange::ReconcileNodes | ConfigurationChange::StartState { .. }))
    }

    /// When a change has waited long enough for a fencing or a stop, in milliseconds.
    pub(super) fn deadline(&self) -> Option<u64> {
        self.held.deadline().into_iter().chain(self.removal_deadline()).min()
    }

    /// The version that is being saved.
    pub(super) fn saving(&self) -> Option<Version> {
        self.current.as_ref().map(|(_, draft)| draft.version)
    }

    /// Whether the change that is being saved must not wait long for a disk: it is no person's, or a recovery waits behind it. What a
    /// monitor records can wait, because its timeout stands still meanwhile (EXEC-39). During a start, a stop or a promotion, any record
    /// may be that agent's.
    pub(super) fn is_save_urgent(&self, context: &Context) -> bool {
        let is_recovering = context.commands.operations().any(|operation| operation.changes_role());
        let holds_up_recovery =
            |pending: &PendingChange| !pending.change.is_by_person() && (is_recovering || pending.urgency() > Urgency::Routine);
        self.current.iter().any(|(pending, _)| !pending.change.is_by_person()) || self.waiting.iter().any(holds_up_recovery)
    }

    /// Takes the next change, unless one is being saved.
    fn take_next(&mut self) -> Option<PendingChange> {
        if self.current.is_some() { None } else { queue::take(&mut self.waiting) }
    }

    /// Takes the change with this version, because saving it has ended.
    fn take_saved(&mut self, version: Version) -> Option<(PendingChange, Draft)> {
        self.current.take_if(|(_, draft)| draft.version == version)
    }
}

impl Configurator {
    /// Makes a change as soon as the earlier ones are saved, and as soon as no other partition can undo it.
    fn change_configuration(&mut self, context: &mut Context, pending: PendingChange) {
        if needs_authority(context, &pending) && expects_authority(context) && !repairs_fencing(context, &pending) {
            return self.held.hold(pending, context.now);
        }
        self.make_or_refuse(context, pending);
    }

    /// Without full authority, other nodes may change the configuration at the same time, and only one change would last. So people
    /// must force it; agents can't wait (NODE-20).
    fn make_or_refuse(&mut self, context: &mut Context, pending: PendingChange) {
        if needs_authority(context, &pending)
            && let Err(refusal) = check_authority(context, || repairs_fencing(context, &pending))
        {
            return pending.reply(context, Err(refusal));
        }
        queue::add(&mut self.waiting, pending);
        self.save_next(context);
    }

    /// Goes on with the changes that need not wait for a fencing any more.
    fn release_held_changes(&mut self, context: &mut Context) {
        if self.held.deadline().is_some() {
            let may_wait = expects_authority(context);
            for pending in self.held.release(context.now, may_wait) {
                self.make_or_refuse(context, pending);
            }
        }
    }

    /// What the change needs that is being saved.
    pub fn save_demand(&self, context: &Context) -> SaveDemand {
        self.current.as_ref().map_or(SaveDemand::Prompt, |(pending, _)| demand_of(context, pending))
    }

    /// Makes the configured nodes match the nodes of the cluster. That needs quorum: otherwise a node that boots alone would get
    /// a higher version, and replace the configuration of the others.
    fn configure_nodes(&mut self, context: &mut Context) {
        context.members.forget_start_states(&context.document);
        let draft = smallest_draft(context, &ConfigurationChange::ReconcileNodes, &[]);
        if context.acts_as_with_quorum() && draft.is_ok_and(|draft| context.document.differs(&draft)) {
            self.change_configuration(
                context,
                PendingChange::new(None, Caller::default(), Terms::default(), ConfigurationChange::ReconcileNodes),
            );
        }
    }

    /// A person's change is acknowledged only when it is on a disk, even if an agent has made the same one.
    fn needs_saving(&self, context: &Context, pending: &PendingChange, draft: &Draft) -> bool {
        context.document.differs(draft) || (self.is_unsaved && pending.change.is_by_person()) || raises_version(context, pending)
    }

    fn save_next(&mut self, context: &mut Context) {
        while let Some(mut pending) = self.take_next() {
            pending.catch_up(context);
            let check = |draft: Draft| {
                if let Some(requester) = &pending.by.limited {
                    check_draft(context, requester, &draft)?;
                    if raises_version(context, &pending) {
                        check_new_version(context, requester, &draft)?;
                    }
                }
                if let Some(remote) = &pending.by.remote {
                    check_draft_of_remote(context, remote, &draft, raises_version(context, &pending))?;
                }
                check_findings(context, &pending, &draft)?;
                if pending.terms.checks != guard::Checks::Nothing {
                    check_removed_remotes(context, &draft.cib, matches!(pending.stage, Stage::Requested))?;
                }
                admission::check_admission(context, &pending, &draft)?;
                check_stoppable(context, &pending, &draft).map(|()| draft)
            };
            // Permissions are judged on the whole configuration.
            let make = if pending.by.limited.is_some() || pending.by.remote.is_some() { whole_draft } else { smallest_draft };
            match make(context, &pending.change, &pending.merged).and_then(check) {
                Ok(draft) if !self.needs_saving(context, &pending, &draft) => {
                    // If corrections have undone the whole change, a success would be a lie.
                    let result = if pending.change.is_by_person() && !draft.corrections.is_empty() {
                        Err(Rejection::Corrected(draft.corrections.clone()))
                    } else {
                        end_transient_switches(context, &pending.change);
                        self.keep_requested_stops(context, &pending);
                        Ok(context.document.version())
                    };
                    pending.reply(context, result);
                }
                Ok(draft) => {
                    let Some((pending, mut draft)) = self.first_step(context, pending, draft) else { continue };
                    let node = pending.by.node.as_ref().unwrap_or(&context.settings.node);
                    draft.sign(pending.by.author.as_ref(), node, context.now.epoch_s);
                    context.emit(match context.journal.is_kept() {
                        true => CoreOutput::Save { version: draft.version, xml: context.document.whole(&draft).configuration() },
                        false => CoreOutput::Drafted(draft.version),
                    });
                    self.current = Some((pending, draft));
                }
                Err(_) if !pending.merged.is_empty() => {
                    for part in pending.into_parts().into_iter().rev() {
                        self.waiting.push_front(part);
                    }
                }
                Err(refusal) => {
                    let refusal = if pending.by.limited.is_some() { without_names(refusal) } else { refusal };
                    pending.reply(context, Err(refusal));
                }
            }
        }
    }

    /// A configuration was saved, or could not be.
    fn saved(&mut self, context: &mut Context, version: Version, result: Result<(), String>) {
        let Some((pending, draft)) = self.take_saved(version) else { return };
        self.is_unsaved &= result.is_err();
        let result = match result {
            Err(reason) if !pending.change.is_by_person() => {
                self.is_unsaved = true;
                let text = format!(
                    "configuration {version} is in effect, but could not be saved to disk, and will be saved with a later change: {reason}"
                );
                context.publish(Happening::Warning { text });
                Ok(())
            }
            result => result,
        };
        let before = context.document.before(&draft);
        let (monitors, agents) = (changed_monitors(before, &draft.cib), new_agents(before, &draft.cib));
        let checks = if monitors.is_empty() { Default::default() } else { changed_checks(before, &draft.cib) };
        let remotes = context.document.remotes().to_vec();
        if result.is_ok() {
            note_stop_order(context, &draft);
            if pending.change.is_by_person() {
                forget_failed_starts_of_changed(context, &draft);
            }
            // Somebody may have repaired the fencing.
            if context.situation.fencing_fails && !has_fence_devices_of(context, &context.document.after(&draft)) {
                context.tell(FencerInput::RetryAll);
            }
            record_state_before(context, &pending.by);
        }
        let adopted = result.and_then(|()| context.document.adopt(&draft).map_err(|error| error.to_string()));
        match adopted {
            Ok(()) => {
                context.emit(CoreOutput::Adopted(version));
                context.forget_warnings();
                draft.corrections.into_iter().for_each(|text| context.publish(Happening::Warning { text }));
                record_request(context, &pending.by, what_changed(&pending.change));
                let what = describe(&pending);
                context.publish(Happening::Configured { version, what });
                end_transient_switches(context, &pending.change);
                self.keep_requested_stops(context, &pending);
                pending.reply(context, Ok(version));
                forget_replaced_agents(context, &agents);
                note_changed_checks(context, checks);
                renew_monitors(context, &monitors);
                // These two read the state of all nodes, and a patch changes no fence device and no node.
                if !matches!(pending.change, ConfigurationChange::Patch { .. }) {
                    unfenced_devices::probe_instead_of_restarting(context);
                    forget_removed_nodes(context);
                }
                super::remotes::note_added(context, &remotes);
                context.members.forget_start_states(&context.document);
                note_quorum_panic(context);
                let cause = "the configuration changed";
                match pending.attribute_names() {
                    Some(names) => context.decide_for_attributes(names, cause),
                    None => context.request_decision(cause),
                }
            }
            Err(reason) => {
                context.document.abandon(version);
                self.abandon_removal(context, version, &reason);
                context.emit(CoreOutput::Abandoned(version));
                let reason = if missing_primitives(context, &draft).is_empty() {
                    reason
                } else {
                    format!(
                        "{reason}. Resources that were already stopped for this removal stay stopped; repeat the \
                         removal, or start them again"
                    )
                };
                pending.reply(context, Err(Refusal::NotSaved { reason, may_return: false }.into()));
            }
        }
        self.save_next(context);
    }
}

pub(super) fn authority(context: &Context) -> Authority {
    Authority::of(&context.document, &context.shared, context.members.node_list())
}

/// Whether the partition lacks authority only until a crashed daemon is back, or a fencing ends that has not failed so far.
pub(super) fn expects_authority(context: &Context) -> bool {
    let may_end = || !context.situation.fencing_fails || !awaited_daemons(context).is_empty();
    context.members.online().quorum && authority(context) == Authority::Contested && may_end()
}

fn repairs_fencing(context: &Context, pending: &PendingChange) -> bool {
    draft(context, &pending.change)
        .is_ok_and(|draft| fences_differently(context, &context.document.with_configuration(&draft.cib)))
}

/// Fails if a change may be lost later. One that repairs fencing is let through, because only fencing can end the doubt. If it is
/// lost, the other side's fencing has worked without it.
pub(super) fn check_authority(context: &Context, repairs_fencing: impl FnOnce() -> bool) -> Result<(), Rejection> {
    if !context.members.online().quorum {
        return Err(Refusal::NoQuorum.into());
    }
    let (online, all) = (context.members.online().members.len(), context.members.node_list().nodes.len());
    match authority(context) {
        Authority::Full => Ok(()),
        Authority::Contested if repairs_fencing() => Ok(()),
        Authority::Contested => Err(Risk::Contested.into()),
        Authority::TooFewDaemons => Err(Risk::TooFewDaemons { online, all }.into()),
    }
}

/// Whether a change is made only if no other partition can undo it. `pcs` and `crm` have no way to force one, so they may go on where
/// the other daemons are merely absent.
fn needs_authority(context: &Context, pending: &PendingChange) -> bool {
    if !pending.terms.only_urgent {
        return demand_of(context, pending) == SaveDemand::Lasting;
    }
    // A change that has no draft is refused for its own reason.
    authority(context) == Authority::Contested
        && !context.document.has_quorum_policy(&["ignore"])
        && draft(context, &pending.change).is_ok_and(|draft| !urgency::is_urgent(&context.document, &draft))
}

fn demand_of(context: &Context, pending: &PendingChange) -> SaveDemand {
    if !pending.change.is_by_person() {
        SaveDemand::Prompt
    } else if pending.terms.needs_no_quorum || context.document.has_quorum_policy(&["ignore"]) {
        SaveDemand::BestEffort
    } else {
        SaveDemand::Lasting
    }
}

/// Whether a new document has a higher version. That makes this configuration win against those of absent nodes.
fn raises_version(context: &Context, pending: &PendingChange) -> bool {
    let ConfigurationChange::Command(Change::Cib(CibChange::Replace { xml, .. })) = &pending.change else { return false };
    let configuration = |version: Version| (version.admin_epoch, version.epoch);
    Cib::parse(xml.as_str()).is_ok_and(|cib| configuration(version_of(&cib)) > configuration(context.document.version()))
}

/// Ends the transient standby or maintenance that a successful change ends.
fn end_transient_switches(context: &mut Context, change: &ConfigurationChange) {
    let ConfigurationChange::Command(change) = change else { return };
    for state in ended_transient_switches(context, change) {
        context.change_state(state);
        context.request_decision("somebody changed the state");
    }
}

/// Agents and Pacemaker's tools can set standby and maintenance until the next reboot. Ending the mode ends that, too.
pub(super) fn ended_transient_switches(context: &Context, change: &Change) -> Vec<StateChange> {
    let (node, name) = match change {
        Change::Node { node, change: NodeChange::Standby { on: false } } => (node, "standby"),
        Change::Node { node, change: NodeChange::Maintenance { on: false } } => (node, "maintenance"),
        Change::Several { changes, .. } => {
            return changes.iter().flat_map(|change| ended_transient_switches(context, change)).collect();
        }
        _ => return Vec::new(),
    };
    let node = context.node_name(Some(node));
    let is_set = newest_attribute(context, &node, name).is_some();
    is_set.then(|| StateChange::Attribute { node, name: name.to_owned(), value: None }).into_iter().collect()
}

fn what_changed(change: &ConfigurationChange) -> String {
    match change {
        ConfigurationChange::Command(change) => change::describe(change),
        ConfigurationChange::Patch { .. } => "a change of resources and constraints".to_owned(),
        ConfigurationChange::Move(wish, _) => change::describe(&wish.command()),
        ConfigurationChange::Agent(AgentRequest::SetOption { name, .. }) => format!("a change of the cluster option {name}"),
        ConfigurationChange::Agent(AgentRequest::SetUtilization { .. }) => "a change of a utilization attribute".to_owned(),
        ConfigurationChange::Agent(_) | ConfigurationChange::AgentCommand(_) => "a change of a node attribute".to_owned(),
        ConfigurationChange::ReconcileNodes => "members".to_owned(),
        ConfigurationChange::StartState { node, .. } => format!("the start state of {node}"),
    }
}

/// What was changed, and by whom.
fn describe(pending: &PendingChange) -> String {
    let what = what_changed(&pending.change);
    match &pending.by.author {
        Some(author) => format!("{what} (requested by {} with {})", author.user, author.client),
        None => what,
    }
}
