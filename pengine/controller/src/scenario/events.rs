//! Makes the events of a scenario happen.

use std::collections::BTreeSet;
use std::time::Duration;

use pengine::agent::AgentAttribute;
use pengine::cib::{format_utc, parse_epoch_seconds};
use pengine_control::{NodeChange, ResourceChange};

use super::Files;
use super::cluster::Cluster;
use super::faults::Fault;
use super::objection::{Mistake, Objection};
use super::step::{Event, FaultLine, Operation, Quorum, ResourceCommand, Target, Word};
use crate::controller::{self, Change, Outcome};
use crate::simulated_agents::Place;

const DAY_S: i64 = 24 * 60 * 60;

impl Cluster {
    /// Tells the cluster of an event. Returns how long it must run at least.
    pub(super) fn begin_event(&mut self, event: &Event<'_>, line: Word<'_>, files: &dyn Files) -> Result<Duration, Objection> {
        let refused = |error: controller::Error| Mistake::Refused(error.to_string()).at(line.span());
        self.diary.note_event();
        match event {
            Event::Isolate(nodes) => {
                if let Some(remote) = nodes.iter().find(|node| self.names.remotes.contains_key(node.text)) {
                    return Err(Mistake::IsolatedRemote(remote.to_string()).at(remote.span()));
                }
                self.isolate(&self.online_nodes(nodes)?);
            }
            Event::Begin => self.switch_on(&self.names.nodes.clone().iter().map(String::as_str).collect()),
            Event::Crash(nodes) => self.crash(nodes)?,
            Event::Fail(Target { name, node: None }) if self.names.is_node(*name)? => self.crash(&[*name])?,
            Event::Fail(target) => self.kill(*target)?,
            Event::Fault(fault) => self.add_fault(fault, line)?,
            Event::Repair(target) => self.repair(*target)?,
            Event::Leave(nodes) => {
                for node in self.online_nodes(nodes)? {
                    if self.names.remotes.contains_key(node) {
                        self.agents.shut_remote_down(node);
                    }
                    self.controller.handle(self.now, controller::Event::Leaving { node: node.to_owned() }).map_err(refused)?;
                }
            }
            Event::Join(nodes) => self.join(nodes)?,
            Event::Quorum(quorum) => {
                self.quorum = *quorum;
                if *quorum == Quorum::ByVotes && !self.has_quorum() {
                    return Err(Mistake::TooFewVotes.at(line.span()));
                }
                self.report_members();
            }
            Event::Attribute { name, value, nodes } => {
                let name = self.names.attribute(*name)?;
                for node in self.names.all_nodes(nodes)? {
                    self.set_attribute(node, name, *value).map_err(refused)?;
                }
            }
            Event::PromotionScore { resource, score, nodes, is_after_failure } => {
                let nodes = self.names.all_nodes(nodes)?;
                for primitive in self.names.promotable_primitives(*resource)?.to_vec() {
                    if *is_after_failure {
                        let places = nodes.iter().map(|&node| (primitive.clone(), node.to_owned()));
                        self.scores_after_failure.extend(places.map(|place| (place, score.map(str::to_owned))));
                        continue;
                    }
                    let name = AgentAttribute::promotion_score(&primitive).name;
                    nodes.iter().try_for_each(|node| self.set_attribute(node, &name, *score)).map_err(refused)?;
                }
            }
            Event::Ticket(ticket, change) => self.change(Change::of_ticket(self.names.ticket(*ticket)?, change.clone()), line)?,
            Event::Node(nodes, change) => {
                // Whoever ends the standby of a node that is off most likely means `join`.
                let must_be_online = *change == NodeChange::Standby { on: false };
                for node in if must_be_online { self.online_nodes(nodes)? } else { self.names.all_nodes(nodes)? } {
                    self.change(Change::of_node(node, change.clone()), line)?;
                }
            }
            Event::Resource(command, target) => self.change(self.resource_change(*command, *target)?, line)?,
            Event::Configure(edit) => self.configure(edit, line, files)?,
            Event::Wait(time) => return Ok(*time),
            Event::WaitUntil(time) => return self.time_until(*time),
        }
        Ok(Duration::ZERO)
    }

    pub(super) fn change(&mut self, change: Change, line: Word<'_>) -> Result<(), Objection> {
        self.controller.apply(self.now, change).map_err(|error| Mistake::Refused(error.to_string()).at(line.span()))
    }

    fn online_nodes<'t>(&self, words: &[Word<'t>]) -> Result<BTreeSet<&'t str>, Objection> {
        let nodes = self.names.all_nodes(words)?;
        let off = words.iter().find(|word| !self.is_online(word.text));
        off.map_or(Ok(nodes), |word| Err(Mistake::Off(word.to_string()).at(word.span())))
    }

    fn crash(&mut self, nodes: &[Word<'_>]) -> Result<(), Objection> {
        self.switch_off(self.online_nodes(nodes)?);
        Ok(())
    }

    fn join(&mut self, words: &[Word<'_>]) -> Result<(), Objection> {
        let nodes = self.names.all_nodes(words)?;
        for word in words {
            let is_guest = self.names.remotes.get(word.text);
            if is_guest == Some(&true) {
                return Err(Mistake::Launched(word.to_string()).at(word.span()));
            }
            if self.online.contains(word.text) || is_guest.is_some() && !self.agents.is_dead_remote(word.text) {
                return Err(Mistake::Joined(word.to_string()).at(word.span()));
            }
            if self.online.is_empty() {
                return Err(Mistake::NobodyLeft(word.to_string()).at(word.span()));
            }
        }
        self.switch_on(&nodes);
        Ok(())
    }

    /// The active instances of a resource.
    fn places(&self, target: Target<'_>) -> Result<Vec<Place>, Objection> {
        let node = self.names.optional_node(target.node)?;
        let instances = self.names.primitives(target.name)?.iter().flat_map(|primitive| self.agents.instances(primitive));
        Ok(instances.map(|(place, _)| place.clone()).filter(|(_, own)| node.is_none_or(|node| node == own)).collect())
    }

    fn kill(&mut self, target: Target<'_>) -> Result<(), Objection> {
        let places = self.places(target)?;
        check_one_node(target.name, &places)?;
        if places.is_empty() {
            let name = target.node.map_or_else(|| target.name.to_string(), |node| format!("{} on {node}", target.name));
            return Err(Mistake::NotRunning(name).at(target.name.span()));
        }
        places.iter().for_each(|place| self.agents.set(place.clone(), Outcome::Stopped));
        self.watched.extend(places);
        Ok(())
    }

    fn add_fault(&mut self, fault: &FaultLine<'_>, line: Word<'_>) -> Result<(), Objection> {
        let &FaultLine { operation, resource, node, end, times } = fault;
        if let Some(name) = resource.filter(|_| operation == Operation::Monitor) {
            let places = self.places(Target { name, node })?;
            if times.is_some() {
                check_one_node(name, &places)?;
            }
            self.watched.extend(places);
        }
        let resources = resource.map(|resource| self.names.primitives(resource).map(<[String]>::to_vec)).transpose()?;
        let node = self.names.optional_node(node)?.map(str::to_owned);
        self.faults.add(Fault {
            operation,
            resources,
            node,
            end,
            left: times,
            has_struck: false,
            line: line.to_string(),
            span: line.span(),
        });
        Ok(())
    }

    fn repair(&mut self, Target { name, node }: Target<'_>) -> Result<(), Objection> {
        let was_broken = if node.is_none() && self.names.is_node(name)? {
            self.faults.repair(|fault| fault.node.as_deref() == Some(name.text))
        } else {
            let (primitives, node) = (self.names.primitives(name)?, self.names.optional_node(node)?);
            self.faults.repair(|fault| {
                node.is_none_or(|node| fault.node.as_deref() == Some(node))
                    && fault.resources.iter().flatten().any(|own| primitives.contains(own))
            })
        };
        if was_broken { Ok(()) } else { Err(Mistake::NothingToRepair(name.to_string()).at(name.span())) }
    }

    fn resource_change(&self, command: ResourceCommand, target: Target<'_>) -> Result<Change, Objection> {
        self.names.primitives(target.name)?;
        let node = self.names.optional_node(target.node)?.map(str::to_owned);
        let change = match command {
            ResourceCommand::Start => ResourceChange::Start,
            ResourceCommand::Stop => ResourceChange::Stop,
            ResourceCommand::Restart => ResourceChange::Restart,
            ResourceCommand::Move => ResourceChange::Move { node },
            ResourceCommand::Ban => ResourceChange::Ban { node },
            ResourceCommand::Clear => ResourceChange::Clear { node },
            ResourceCommand::Cleanup => ResourceChange::Cleanup { node },
            ResourceCommand::Manage => ResourceChange::Manage,
            ResourceCommand::Unmanage => ResourceChange::Unmanage,
            ResourceCommand::Refresh => return Ok(Change::refresh(target.name.text)),
        };
        Ok(Change::of_resource(target.name.text, change))
    }

    /// A time without a date means the next such time.
    fn time_until(&self, time: Word<'_>) -> Result<Duration, Objection> {
        let now = self.epoch_s();
        let mut moments =
            [now, now.saturating_add(DAY_S)].into_iter().filter_map(|day| parse_epoch_seconds(time.text, day)).peekable();
        moments.peek().ok_or_else(|| time.is_not("a time", "18:00 or 2026-12-24 18:00"))?;
        let seconds = moments.find_map(|moment| u64::try_from(moment.checked_sub(now)?).ok());
        seconds.map(Duration::from_secs).ok_or_else(|| Mistake::Past(format_utc(now)).at(time.span()))
    }
}

/// Fails if it is unclear which instance is meant.
fn check_one_node(resource: Word<'_>, places: &[Place]) -> Result<(), Objection> {
    match places.split_first() {
        Some(((_, node), others)) if others.iter().any(|(_, other)| other != node) => {
            Err(Mistake::SeveralNodes { resource: resource.to_string(), node: node.clone() }.at(resource.span()))
        }
        _ => Ok(()),
    }
}
