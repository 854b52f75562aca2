//! Changes of the configuration. They are made one after the other. Each is saved as a draft, and takes effect when that has
//! succeeded.

use std::collections::{BTreeSet, VecDeque};

use pengine::{Cib, Snapshot};
use pengine_control::{AgentAnswer, AgentRequest, Change, CibChange, Happening, Refusal, Reply, Version};
use serde::{Deserialize, Serialize};

use super::acl::without_names;
use super::change::{self, ActiveResources};
use super::document::{Draft, version_of};
use super::held_changes::HeldChanges;
use super::known_nodes::{KnownNodes, Reconciliation};
use super::option::align_renamed_options;
use super::removal::configured_primitives;
use super::storable::check_configuration;
use super::thresholds::thresholds;
use super::{Authority, Core, CoreEffect, RequestId, RequestSource};

/// A change that is not saved yet.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct PendingChange {
    /// The request to answer. None if the core itself makes the change.
    pub(super) request: Option<RequestId>,
    pub(super) source: RequestSource,
    pub(super) change: ConfigurationChange,
}

/// A change of the configuration, by its origin.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) enum ConfigurationChange {
    /// By an administrator.
    Command(Change),
    /// By an agent.
    Agent(AgentRequest),
    /// By an agent, in the words of an administrator.
    AgentCommand(Change),
    /// Makes the configured nodes match the nodes of the cluster.
    ReconcileNodes,
}

impl ConfigurationChange {
    /// A person learns that a change was refused, and can try again. For an agent or for the cluster itself, a refusal does
    /// more harm than a change that may not last: a database would keep an old promotion score.
    fn is_by_person(&self) -> bool {
        matches!(self, Self::Command(_))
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

/// Changes of the configuration that are not finished.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(super) struct ConfigurationChanges {
    /// The change that is being saved.
    current: Option<(PendingChange, Draft)>,
    waiting: VecDeque<PendingChange>,
    held: HeldChanges,
    /// The present configuration is on no disk.
    is_unsaved: bool,
    /// Warnings about the present configuration that were published. Each is published once.
    warnings: BTreeSet<String>,
}

impl ConfigurationChanges {
    /// Whether a change of the configured nodes is not saved yet.
    pub(super) fn reconciles_nodes(&self) -> bool {
        let pending = self.current.iter().map(|(pending, _)| pending).chain(&self.waiting);
        pending.into_iter().any(|pending| matches!(pending.change, ConfigurationChange::ReconcileNodes))
    }

    /// When a change has waited long enough for a fencing, in milliseconds.
    pub(super) fn deadline(&self) -> Option<u64> {
        self.held.deadline()
    }

    /// Whether a change is being saved.
    pub(super) fn is_saving(&self) -> bool {
        self.current.is_some()
    }

    /// The version that is being saved.
    pub(super) fn saving(&self) -> Option<Version> {
        self.current.as_ref().map(|(_, draft)| draft.version)
    }

    /// Remembers a warning about the present configuration. Returns whether it is new.
    pub(super) fn add_warning(&mut self, text: &str) -> bool {
        self.warnings.insert(text.to_owned())
    }

    /// Takes the next change, unless one is being saved.
    fn take_next(&mut self) -> Option<PendingChange> {
        if self.current.is_some() { None } else { self.waiting.pop_front() }
    }

    /// Takes the change with this version, because saving it has ended.
    fn take_saved(&mut self, version: Version) -> Option<(PendingChange, Draft)> {
        self.current.take_if(|(_, draft)| draft.version == version)
    }
}

impl Core {
    /// Makes a change as soon as the earlier ones are saved, and as soon as no other partition can undo it.
    pub(super) fn change_configuration(&mut self, pending: PendingChange) {
        if self.demand_of(&pending) == SaveDemand::Lasting && self.expects_authority() && !self.repairs_fencing(&pending) {
            return self.configuration.held.hold(pending, self.now);
        }
        self.make_or_refuse(pending);
    }

    /// Without full authority, other nodes may change the configuration at the same time, and only one change would last. So people
    /// must force it; agents can't wait (NODE-20).
    pub(super) fn make_or_refuse(&mut self, pending: PendingChange) {
        if self.demand_of(&pending) == SaveDemand::Lasting
            && let Err(refusal) = self.check_authority(|| self.repairs_fencing(&pending))
        {
            return self.reply_to(pending.request, Reply::Refused(refusal));
        }
        self.configuration.waiting.push_back(pending);
        self.save_next();
    }

    /// Goes on with the changes that need not wait for a fencing any more.
    pub(super) fn release_held_changes(&mut self) {
        if self.configuration.deadline().is_some() {
            let may_wait = self.expects_authority();
            for pending in self.configuration.held.release(self.now, may_wait) {
                self.make_or_refuse(pending);
            }
        }
    }

    pub(super) fn acts_as_with_quorum(&self) -> bool {
        self.membership.quorum || self.document.has_quorum_policy(&["ignore"])
    }

    fn authority(&self) -> Authority {
        Authority::of(&self.document, &self.shared, &self.node_list)
    }

    /// Whether the partition lacks authority only until a fencing ends, which has not failed so far.
    pub(super) fn expects_authority(&self) -> bool {
        self.membership.quorum && self.authority() == Authority::Contested && self.failed_fencing().is_empty()
    }

    fn repairs_fencing(&self, pending: &PendingChange) -> bool {
        self.draft(&pending.change).is_ok_and(|draft| self.fences_differently(&draft.cib))
    }

    /// Fails if a change may be lost later. One that repairs fencing is let through, because only fencing can end the doubt. If it is
    /// lost, the other side's fencing has worked without it.
    pub(super) fn check_authority(&self, repairs_fencing: impl FnOnce() -> bool) -> Result<(), Refusal> {
        if !self.membership.quorum {
            return Err(Refusal::NoQuorum);
        }
        let reason = match self.authority() {
            Authority::Full => return Ok(()),
            Authority::Contested if repairs_fencing() => return Ok(()),
            Authority::Contested => "a lost node is not fenced yet. If it is still running, it may fence this node, and the change would \
                                     be lost. Repair fencing, or run 'pengine node confirm-off' if you are certain that the node is \
                                     powered off, or use --force and accept that the change may be lost"
                .to_owned(),
            Authority::TooFewDaemons => format!(
                "pengined runs on only {} of {} nodes, so the configuration of the others could replace this one later. Start pengined on \
                 more nodes, or use --force and accept that the change may be lost",
                self.membership.members.len(),
                self.node_list.nodes.len()
            ),
        };
        Err(Refusal::NotSaved { reason })
    }

    fn demand_of(&self, pending: &PendingChange) -> SaveDemand {
        if !pending.change.is_by_person() {
            SaveDemand::Prompt
        } else if pending.source.details.needs_no_quorum || self.document.has_quorum_policy(&["ignore"]) {
            SaveDemand::BestEffort
        } else {
            SaveDemand::Lasting
        }
    }

    /// What the change needs that is being saved.
    pub fn save_demand(&self) -> SaveDemand {
        self.configuration.current.as_ref().map_or(SaveDemand::Prompt, |(pending, _)| self.demand_of(pending))
    }

    /// Whether the change that is being saved takes effect only if it is on enough disks.
    pub fn needs_safe_save(&self) -> bool {
        self.save_demand() != SaveDemand::Prompt
    }

    /// Makes the configured nodes match the nodes of the cluster. That needs quorum: otherwise a node that boots alone would get
    /// a higher version, and replace the configuration of the others.
    pub(super) fn configure_nodes(&mut self) {
        self.forget_start_states();
        let draft = self.draft(&ConfigurationChange::ReconcileNodes);
        if self.acts_as_with_quorum() && draft.is_ok_and(|draft| self.document.differs(&draft)) {
            let (source, change) = (RequestSource::default(), ConfigurationChange::ReconcileNodes);
            self.change_configuration(PendingChange { request: None, source, change });
        }
    }

    /// The nodes that can be part of the cluster.
    pub(super) fn known_cluster_nodes(&self) -> KnownNodes<'_> {
        KnownNodes::new(&self.node_list, &self.membership, !self.settings.has_cluster)
    }

    /// A person's change is acknowledged only when it is on a disk, even if an agent has made the same one.
    fn needs_saving(&self, pending: &PendingChange, draft: &Draft) -> bool {
        self.document.differs(draft)
            || (self.configuration.is_unsaved && pending.change.is_by_person())
            || self.raises_version(pending)
    }

    /// Whether a new document has a higher version. That makes this configuration win against those of absent nodes.
    fn raises_version(&self, pending: &PendingChange) -> bool {
        let ConfigurationChange::Command(Change::Cib(CibChange::Replace { xml, .. })) = &pending.change else { return false };
        let configuration = |version: Version| (version.admin_epoch, version.epoch);
        Cib::parse(xml.as_str()).is_ok_and(|cib| configuration(version_of(&cib)) > configuration(self.document.version()))
    }

    fn save_next(&mut self) {
        while let Some(pending) = self.configuration.take_next() {
            let check = |draft: Draft| {
                if let Some(requester) = &pending.source.limited {
                    self.check_draft(requester, &draft)?;
                    if self.raises_version(&pending) {
                        self.check_new_version(requester, &draft)?;
                    }
                }
                self.check_findings(&pending, &draft).map(|()| draft)
            };
            match self.draft(&pending.change).and_then(check) {
                Ok(draft) if !self.needs_saving(&pending, &draft) => {
                    // If corrections have undone the whole change, a success would be a lie.
                    let reply = if pending.change.is_by_person() && !draft.corrections.is_empty() {
                        Reply::Refused(Refusal::Invalid {
                            reason: format!("nothing was changed: {}", draft.corrections.join("; ")),
                        })
                    } else {
                        self.end_transient_switches(&pending.change);
                        success_reply(&pending.change, self.document.version())
                    };
                    self.reply_to(pending.request, reply);
                }
                Ok(draft) => {
                    let Some((pending, mut draft)) = self.first_step(pending, draft) else { continue };
                    let node = pending.source.node.as_ref().unwrap_or(&self.settings.node);
                    draft.sign(pending.source.author.as_ref(), node, self.now.epoch_s);
                    self.emit(CoreEffect::Save { version: draft.version, xml: draft.configuration() });
                    self.configuration.current = Some((pending, draft));
                }
                Err(refusal) => {
                    let refusal = if pending.source.limited.is_some() { without_names(refusal) } else { refusal };
                    self.reply_to(pending.request, Reply::Refused(refusal));
                }
            }
        }
    }

    /// The document with a change in it.
    pub(super) fn draft(&self, change: &ConfigurationChange) -> Result<Draft, Refusal> {
        let present = self.document.version();
        let mut reconciliation = Reconciliation::Change(self.document.cib());
        let mut corrections = Vec::new();
        let draft = self.document.draft(|cib| {
            match change {
                ConfigurationChange::Command(change) | ConfigurationChange::AgentCommand(change) => {
                    change::configure(cib, change, &self.active_resources(), present)?;
                }
                ConfigurationChange::Agent(request) => self.configure_for_agent(cib, request)?,
                ConfigurationChange::ReconcileNodes => reconciliation = Reconciliation::Present,
            }
            check_configuration(self.document.cib(), cib)?;
            align_renamed_options(self.document.cib(), cib);
            corrections = self.known_cluster_nodes().reconcile(cib, reconciliation)?;
            self.check_watchdogs(cib)?;
            self.write_own_options(cib);
            if matches!(change, ConfigurationChange::ReconcileNodes) {
                self.write_start_states(cib);
            }
            Ok(())
        })?;
        self.check_removal_of_failed(&draft.cib)?;
        self.check_removed_can_stop(&draft.cib)?;
        Ok(Draft { corrections, ..draft })
    }

    /// Where resources are active.
    pub(super) fn active_resources(&self) -> ActiveResources {
        let settings = self.engine_settings();
        ActiveResources::of(&mut Snapshot::read(self.document.cib(), &settings))
    }

    /// A configuration was saved, or could not be.
    pub(super) fn saved(&mut self, version: Version, result: Result<(), String>) {
        let Some((pending, draft)) = self.configuration.take_saved(version) else { return };
        self.configuration.is_unsaved &= result.is_err();
        let result = match result {
            Err(reason) if !pending.change.is_by_person() => {
                self.configuration.is_unsaved = true;
                let text = format!("configuration {version} takes effect, but is saved only with a later change: {reason}");
                self.publish(Happening::Warning { text });
                Ok(())
            }
            result => result,
        };
        let thresholds = thresholds(self.document.cib());
        if result.is_ok() {
            self.note_stop_order(&draft.cib);
            self.retry_with_changed_devices(&draft.cib);
            self.record_state_before(&pending.source);
        }
        let adopted = result.and_then(|()| self.document.adopt(&draft).map_err(|error| error.to_string()));
        match adopted {
            Ok(()) => {
                self.emit(CoreEffect::Adopted(version));
                self.configuration.warnings.clear();
                draft.corrections.into_iter().for_each(|text| self.publish(Happening::Warning { text }));
                self.record_request(&pending.source, what_changed(&pending.change));
                let what = describe(&pending);
                self.publish(Happening::Configured { version, what });
                self.end_transient_switches(&pending.change);
                self.reply_to(pending.request, success_reply(&pending.change, version));
                self.forget_replaced_agents();
                self.renew_monitors(&thresholds);
                self.forget_removed_nodes();
                self.forget_start_states();
                self.note_quorum_panic();
                self.request_decision("the configuration changed");
            }
            Err(reason) => {
                self.document.abandon(version);
                self.abandon_removal(version, &reason);
                self.emit(CoreEffect::Abandoned(version));
                let reason = if configured_primitives(self.document.cib()).is_subset(&configured_primitives(&draft.cib)) {
                    reason
                } else {
                    format!(
                        "{reason}. Resources that were already stopped for this removal stay stopped; repeat it, or start them again"
                    )
                };
                self.reply_to(pending.request, Reply::Refused(Refusal::NotSaved { reason }));
            }
        }
        self.save_next();
    }

    /// Ends the transient standby or maintenance that a successful change ends.
    fn end_transient_switches(&mut self, change: &ConfigurationChange) {
        let ConfigurationChange::Command(change) = change else { return };
        for state in self.ended_transient_switches(change) {
            self.change_state(state);
            self.request_decision("somebody changed the state");
        }
    }

    pub(super) fn reply_to(&mut self, request: Option<RequestId>, reply: Reply) {
        match (request, reply) {
            (Some(request), reply) => self.emit(CoreEffect::Reply(request, reply)),
            (None, Reply::Refused(refusal)) => self.publish(Happening::Warning { text: refusal.to_string() }),
            (None, _) => {}
        }
    }
}

fn success_reply(change: &ConfigurationChange, version: Version) -> Reply {
    match change {
        ConfigurationChange::Agent(_) | ConfigurationChange::AgentCommand(_) => Reply::Agent(AgentAnswer::Done),
        ConfigurationChange::Command(_) | ConfigurationChange::ReconcileNodes => Reply::Changed { version },
    }
}

fn what_changed(change: &ConfigurationChange) -> String {
    match change {
        ConfigurationChange::Command(change) => change::describe(change),
        ConfigurationChange::Agent(_) | ConfigurationChange::AgentCommand(_) => "an attribute, by an agent".to_owned(),
        ConfigurationChange::ReconcileNodes => "members".to_owned(),
    }
}

/// What was changed, and by whom.
fn describe(pending: &PendingChange) -> String {
    let what = what_changed(&pending.change);
    match &pending.source.author {
        Some(author) => format!("{what} (requested by {} with {})", author.user, author.client),
        None => what,
    }
}
