//! Answers requests of people and agents.

use std::fmt::Display;

use pengine::Cib;
use pengine::cib::write_xml;
use pengine_control::{Change, Lifetime, NodeChange, Refusal, Reply, ReplyDetails, Request, ResourceChange};

use super::change::{Editor, Forget, describe, primitives_below};
use super::configuration::{ConfigurationChange, PendingChange};
use super::document::{self, base_name};
use super::fencing::{HISTORY_SECTION, TERMINATE};
use super::storable::transient_value;
use super::{ClusterOption, Core, Document, RequestId, RequestSource, StateChange, version_of};

impl Core {
    /// Answers a request. Access control lists allow it, or will be asked when a change of the configuration is made.
    pub(super) fn answer(&mut self, request: RequestId, source: &RequestSource, what: Request) {
        if let Some(extended) = source.details.extended.as_deref().cloned() {
            return self.answer_extended(request, source, extended);
        }
        let reply = match what {
            Request::Status => Reply::Status(Box::new(self.status())),
            Request::Health => self.health_reply(source),
            Request::Cib { section: Some(name) } if name == HISTORY_SECTION => self.fencing_history(),
            Request::Cib { section } => self.document_text(section.as_deref()).unwrap_or_else(Reply::Refused),
            Request::Change { change, dry_run: true } => self.dry_run(source, Request::Change { change, dry_run: false }),
            Request::Change { change, dry_run: false } => return self.change(request, source, change),
            Request::Preview { change } => self.preview(change).unwrap_or_else(Reply::Refused),
            Request::Outcome { changes } => self.outcome_text(source, changes).unwrap_or_else(Reply::Refused),
            // The server has taken off the first one.
            Request::OnBehalf { .. } => {
                Reply::Refused(invalid("a request on behalf of somebody can't contain another request on behalf of somebody"))
            }
            Request::Follow => Reply::Following,
            Request::Agent(what) => return self.answer_agent(request, source, what),
            Request::Metrics => Reply::Metrics { text: self.metrics() },
        };
        self.reply_to(Some(request), reply);
    }

    fn document_text(&self, section: Option<&str>) -> Result<Reply, Refusal> {
        self.text_of(self.document.cib(), section)
    }

    /// A document, or a section of it, as text.
    pub(super) fn text_of(&self, cib: &Cib, section: Option<&str>) -> Result<Reply, Refusal> {
        let element = section.map_or(Some(cib.root()), |name| document::section(cib, name));
        let unknown = || Refusal::Unknown {
            what: "section".to_owned(),
            id: section.unwrap_or_default().to_owned(),
            known: "configuration, status, crm_config, nodes, resources, constraints, …".to_owned(),
        };
        Ok(Reply::Cib { xml: write_xml(element.ok_or_else(unknown)?), version: version_of(cib) })
    }

    /// The configuration as it would be with a change in it.
    fn preview(&self, change: Change) -> Result<Reply, Refusal> {
        let draft = self.draft(&ConfigurationChange::Command(change))?;
        Ok(Reply::Cib { xml: draft.configuration(), version: draft.version })
    }

    fn outcome_text(&mut self, source: &RequestSource, changes: Vec<Change>) -> Result<Reply, Refusal> {
        let outcome = self.outcome(changes.clone())?;
        self.with_forecast(self.text_of(outcome.cib(), None)?, source, changes)
    }

    /// Adds the forecast of some changes to a reply, if the client wants it.
    pub(super) fn with_forecast(&self, reply: Reply, source: &RequestSource, changes: Vec<Change>) -> Result<Reply, Refusal> {
        if !source.details.wants_forecast {
            return Ok(reply);
        }
        let mut details = ReplyDetails::default();
        details.forecast =
            Some(self.forecast(source, changes.into_iter().map(|change| Request::Change { change, dry_run: false }).collect())?);
        Ok(source.details.reply_with(reply, &details))
    }

    /// The document as it would be after some changes. Each is judged by the document after those before it.
    pub(super) fn outcome(&mut self, changes: Vec<Change>) -> Result<Document, Refusal> {
        if changes.len() > Request::MAX_OUTCOME {
            let reason =
                format!("there are {} changes, and at most {} can be tried at once", changes.len(), Request::MAX_OUTCOME);
            return Err(Refusal::Invalid { reason });
        }
        let present = self.document.clone();
        let tried = changes.into_iter().try_for_each(|change| {
            self.document = self.document_after(change)?;
            Ok(())
        });
        let outcome = std::mem::replace(&mut self.document, present);
        tried.map(|()| outcome)
    }

    /// The document as it would be after a change.
    fn document_after(&self, change: Change) -> Result<Document, Refusal> {
        let mut next = self.document.clone();
        let states = self.state_changes_for(&change)?;
        if states.is_empty() {
            self.ended_transient_switches(&change).iter().for_each(|state| next.apply(state));
            let draft = self.draft(&ConfigurationChange::Command(change))?;
            if self.document.differs(&draft) {
                next.adopt(&draft).map_err(invalid)?;
            }
        }
        for state in states {
            match state {
                StateChange::Forgotten { primitives, node, what: Forget::History } => {
                    self.clean_up(&mut next, &primitives, node.as_deref())
                }
                state => next.apply(&state),
            }
        }
        Ok(next)
    }

    /// Agents and Pacemaker's tools can set standby and maintenance until the next reboot. Ending the mode ends that, too.
    pub(super) fn ended_transient_switches(&self, change: &Change) -> Vec<StateChange> {
        let (node, name) = match change {
            Change::Node { node, change: NodeChange::Standby { on: false } } => (node, "standby"),
            Change::Node { node, change: NodeChange::Maintenance { on: false } } => (node, "maintenance"),
            Change::Several { changes, .. } => {
                return changes.iter().flat_map(|change| self.ended_transient_switches(change)).collect();
            }
            _ => return Vec::new(),
        };
        let node = self.node_name(Some(node));
        let is_set = self.newest_attribute(&node, name).is_some();
        is_set.then(|| StateChange::Attribute { node, name: name.to_owned(), value: None }).into_iter().collect()
    }

    fn change(&mut self, request: RequestId, source: &RequestSource, change: Change) {
        self.backoff.reset();
        let states =
            source.details.checks.check_names(&change, self.document.cib()).and_then(|()| self.state_changes_for(&change));
        match states.and_then(|states| self.check_restarts(&states).map(|()| states)) {
            Err(refusal) => self.reply_to(Some(request), Reply::Refused(refusal)),
            Ok(states) if states.is_empty() => {
                let change = ConfigurationChange::Command(change);
                self.change_configuration(PendingChange { request: Some(request), source: source.clone(), change });
            }
            Ok(states) => {
                self.record_state_before(source);
                for state in states {
                    if let StateChange::Attribute { node, name, .. } = &state {
                        self.drop_waiting_value(node, name);
                    }
                    self.make_requested_state_change(state, source);
                }
                if let Change::Node { node, change: NodeChange::Fence } = &change {
                    self.fence_unless_scheduled(&self.node_name(Some(node)), source);
                }
                self.record_request(source, describe(&change));
                self.reply_to(Some(request), self.changed());
                self.request_decision("somebody changed the state");
            }
        }
    }

    /// Restarts the instances of a resource on one node.
    pub(super) fn restart_on(&mut self, source: &RequestSource, resource: String, node: &str) -> Result<Reply, Refusal> {
        let node = Editor::new(&mut self.document.cib().clone()).node_name(node)?;
        let restart = Change::Resource { resource: resource.clone(), change: ResourceChange::Restart };
        let Some(StateChange::Forgotten { primitives, what, .. }) = self.state_change_for(&restart)? else {
            return Ok(self.changed());
        };
        if !self.active_resources().nodes_of(&primitives).contains(&node) {
            return Err(invalid(format_args!("{resource} does not run on {node}")));
        }
        let change = StateChange::Forgotten { primitives: primitives.clone(), node: Some(node.clone()), what };
        self.check_restarts(std::slice::from_ref(&change))?;
        self.backoff.reset();
        self.record_state_before(source);
        self.prepare_restart(&primitives, Some(&node));
        self.record_request(source, format!("{} on {node}", describe(&restart)));
        self.change_state(change);
        self.request_decision("somebody changed the state");
        Ok(self.changed())
    }

    /// The changes of the state that a request means. There are none if it is about the configuration.
    pub(super) fn state_changes_for(&self, change: &Change) -> Result<Vec<StateChange>, Refusal> {
        let is_of_history = |change: &Change| matches!(change, Change::Resource { .. }) && change.is_of_state();
        let changes = match change {
            Change::Several { changes, .. } if changes.len() <= Change::MAX_SEVERAL && changes.iter().all(is_of_history) => {
                changes
            }
            change => std::slice::from_ref(change),
        };
        changes.iter().filter_map(|change| self.state_change_for(change).transpose()).collect()
    }

    /// Makes a change of the state that somebody requested. Some of them also affect failed fencing.
    fn make_requested_state_change(&mut self, change: StateChange, source: &RequestSource) {
        match &change {
            StateChange::Fenced { node } => return self.confirm_off(node, source),
            StateChange::Attribute { node, name, .. } if name == TERMINATE => self.fencing.retry_now(node),
            StateChange::Forgotten { primitives, what: Forget::History, node } => {
                self.forget_failed_fencing_by(primitives);
                return self
                    .cleanup_changes(primitives, node.as_deref())
                    .into_iter()
                    .for_each(|change| self.change_state(change));
            }
            StateChange::Forgotten { primitives, what: Forget::Parameters, .. } => self.prepare_restart(primitives, None),
            _ => {}
        }
        self.change_state(change);
    }

    /// The change of the state that a request means. None if it is about the configuration.
    pub(super) fn state_change_for(&self, change: &Change) -> Result<Option<StateChange>, Refusal> {
        let mut scratch = self.document.cib().clone();
        let mut editor = Editor::new(&mut scratch);
        Ok(Some(match change {
            Change::Resource { resource, change: ResourceChange::Cleanup { node } } => {
                node.as_ref().map(|node| editor.node(node)).transpose()?;
                let primitives = match editor.resource(resource) {
                    Ok(element) => primitives_below(editor.tree().get(element)),
                    // It may have been removed from the configuration, and still have a history.
                    Err(_) if self.document.has_history(resource) => vec![resource.clone()],
                    Err(refusal) => return Err(refusal),
                };
                StateChange::Forgotten { primitives, node: node.clone(), what: Forget::History }
            }
            Change::Resource { resource, change: ResourceChange::Restart } => {
                let element = editor.resource(resource)?;
                let primitives = primitives_below(editor.tree().get(element));
                self.are_managed(resource, &primitives)?;
                if !self.acts_as_with_quorum() {
                    let reason = format!("without quorum '{resource}' would stop, and could not start again");
                    return Err(Refusal::Invalid { reason });
                }
                StateChange::Forgotten { primitives, node: None, what: Forget::Parameters }
            }
            Change::Node { node, change: NodeChange::Fence } => {
                let node = editor.node_name(node)?;
                self.may_fence()?;
                self.may_be_fenced(&node)?;
                StateChange::Attribute { node, name: TERMINATE.to_owned(), value: Some("true".to_owned()) }
            }
            Change::Node { node, change: NodeChange::ConfirmOff } => {
                let node = editor.node_name(node)?;
                self.may_confirm_off(&node)?;
                StateChange::Fenced { node }
            }
            Change::Node { node, change: NodeChange::Attribute { name, value, lifetime: Lifetime::Reboot } } => {
                StateChange::Attribute {
                    node: editor.node_name(node)?,
                    name: name.clone(),
                    value: transient_value(name, value.as_deref())?,
                }
            }
            Change::Ticket { ticket, change } => self.ticket_change(ticket, change)?,
            _ => return Ok(None),
        }))
    }

    /// Fails if none of a resource's primitives is managed, because then nothing restarts them.
    fn are_managed(&self, resource: &str, primitives: &[String]) -> Result<(), Refusal> {
        let resources = self.status().resources;
        let mut own = resources.iter().filter(|at| primitives.iter().any(|primitive| primitive == base_name(&at.id))).peekable();
        if own.peek().is_some() && own.all(|at| !at.managed) {
            let reason =
                format!("nothing restarts '{resource}' as long as it is unmanaged, blocked by a failure, or in maintenance");
            return Err(Refusal::Invalid { reason });
        }
        Ok(())
    }

    /// Fails if no node can be fenced.
    fn may_fence(&self) -> Result<(), Refusal> {
        let reason = if self.document.is_off(ClusterOption::FencingEnabled) {
            "no node is fenced: fencing is switched off in the configuration (fencing-enabled)"
        } else if !self.membership.quorum {
            "no node is fenced without quorum"
        } else {
            return Ok(());
        };
        Err(Refusal::Invalid { reason: reason.to_owned() })
    }
}

fn invalid(error: impl Display) -> Refusal {
    Refusal::Invalid { reason: error.to_string() }
}
