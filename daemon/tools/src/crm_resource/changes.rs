//! Moves, restarts, cleans up and removes resources.

use std::collections::BTreeSet;

use pengine::cib::ElementRef;
use pengine::cib::edit::{Move, MoveKind, moves};
use pengine::record::remembers_failures;
use pengine::{Cib, Settings, Snapshot};
use pengine_control::{Change, Request, ResourceChange};
use pengine_controller::core::base_name;
use pengine_controller::core::change::{Move as LimitedMove, present_nodes};
use pengine_host::time_zone::with_assumed_zone;

use super::CrmResource;
use super::parameters::{element, parts};
use super::queries::{active_primitives, top_resources};
use crate::crm_rule::has_expired;
use crate::session::{Session, ToolError, real_now};

impl CrmResource {
    pub(super) fn move_or_ban(&self, session: &mut Session<'_>, resource: String) -> Result<(), ToolError> {
        let wish = LimitedMove {
            resource: resource.clone(),
            node: self.node.clone(),
            is_ban: !self.move_it,
            is_of_primary: self.promoted,
            lifetime_s: self.lifetime.map(|time| time.as_secs()),
            bans_origin: self.force,
        };
        if !wish.is_of_primary && wish.lifetime_s.is_none() && session.is_for_agent() {
            return session.change(wish.command()).map(drop);
        }
        // An agent knows best where its data is.
        let is_guarded = !self.force && !session.is_for_agent();
        session.change_cib(&|cib| {
            let present = |cib: &mut Cib, only_primaries| present_nodes(cib, &resource, only_primaries, real_now());
            let (nodes, primaries) = (present(cib, self.promoted)?, present(cib, true)?);
            let wish = match (&self.node, &nodes[..], &primaries[..]) {
                (Some(target), [node], _) if self.move_it && node.eq_ignore_ascii_case(target) && !self.force => {
                    return Err(ToolError::exists(format_args!("{resource} is on {node} already; --force ties it to that node")));
                }
                // Without a node, a promotable clone leaves the node of its primary.
                (None, [_, _, ..], [primary]) if nodes.contains(primary) => {
                    LimitedMove { node: Some(primary.clone()), is_ban: true, ..wish.clone() }
                }
                _ => wish.clone(),
            };
            Ok(wish.make(cib, is_guarded, real_now())?)
        })
    }

    pub(super) fn clear(&self, session: &mut Session<'_>) -> Result<(), ToolError> {
        if !self.expired && !self.promoted && session.is_for_agent() {
            let (resource, node) = (session.resource(self.resource.clone())?, self.node.clone());
            return session.change(Change::Resource { resource, change: ResourceChange::Clear { node } }).map(drop);
        }
        let resource = if self.expired { self.resource.clone() } else { Some(session.resource(self.resource.clone())?) };
        session.change_cib(&|cib| {
            let named = resource.as_ref().map(|resource| element(cib, resource)).transpose()?.map(|named| cib.element(named));
            // The constraints of an instance name its clone. Those of the members of a group stay.
            let family = named.map(|named| {
                std::iter::successors(named.parent(), |at| at.parent())
                    .filter(|at| at.name() != "group")
                    .chain([named])
                    .chain(named.child("primitive").filter(|_| named.name() == "bundle"))
            });
            let ids: Option<BTreeSet<&str>> = family.map(|family| family.filter_map(ElementRef::id).collect());
            let is_meant = |found: &Move<'_>, node: &String| found.is_on(node) || self.force && found.kind == MoveKind::Prefer;
            let zoned = with_assumed_zone(cib.clone());
            let found = moves(cib.root()).filter(|found| {
                ids.as_ref().is_none_or(|ids| ids.contains(found.resource))
                    && self.node.as_ref().is_none_or(|node| is_meant(found, node))
                    && (!self.promoted || matches!(found.element.attr("role"), Some("Promoted" | "Master")))
                    && (!self.expired || found.element.child("rule").is_some_and(|rule| has_expired(&zoned, rule, real_now())))
            });
            let found: Vec<_> = found.map(|found| found.element.element_id()).collect();
            found.into_iter().for_each(|constraint| cib.tree_mut().remove(constraint));
            Ok(())
        })
    }

    /// Restarts a resource, and waits until it runs again.
    pub(super) fn restart(&self, session: &mut Session<'_>, resource: String) -> Result<(), ToolError> {
        let cib = session.cib()?;
        let (parts, before) = (parts(&cib, &resource)?, active_primitives(&cib, self.node.as_deref()));
        let running: Vec<String> = before.into_iter().filter(|primitive| parts.have(primitive)).collect();
        if running.is_empty() {
            return Err(ToolError::no_such(format_args!("{resource} is not running, so it can't be restarted")));
        }
        match self.node.clone() {
            Some(node) => session.perform(&Request::RestartOn { resource: resource.clone(), node, dry_run: false })?,
            None => drop(session.change(Change::Resource { resource: resource.clone(), change: ResourceChange::Restart })?),
        }
        session.wait_until_idle(self.timeout)?;
        let after = active_primitives(&session.cib()?, self.node.as_deref());
        // The replicas of a bundle may have changed places.
        let has_container = after.iter().any(|primitive| parts.is_container(primitive));
        let is_replaced = |primitive: &str| self.node.is_some() && has_container && parts.have(primitive);
        match running.iter().find(|primitive| !after.contains(*primitive) && !is_replaced(primitive)) {
            Some(lost) => Err(ToolError::failed(format_args!(
                "{lost} does not run after the restart; 'crm_resource --why -r {lost}' says why"
            ))),
            None => Ok(()),
        }
    }

    /// Makes a cleanup or a refresh.
    pub(super) fn forget(&self, session: &mut Session<'_>) -> Result<(), ToolError> {
        if let Some(operation) = &self.operation {
            return self.forget_operation(session, operation);
        }
        let resources = match session.named_resource(self.resource.clone()) {
            Some(resource) => vec![resource],
            None => top_resources(&session.cib()?).filter_map(ElementRef::id).map(str::to_owned).collect(),
        };
        for resource in resources {
            // The cleanup of a file is a refresh.
            if self.refresh && session.file().is_none() {
                session.perform(&Request::Refresh { resource, node: self.node.clone() })?;
            } else {
                session.change(Change::Resource { resource, change: ResourceChange::Cleanup { node: self.node.clone() } })?;
            }
        }
        Ok(())
    }

    /// Cleans up where only this operation has failed. Elsewhere it removes only the operation's count, so that the others stay.
    fn forget_operation(&self, session: &mut Session<'_>, operation: &str) -> Result<(), ToolError> {
        let (cib, end) = (session.cib()?, format!("#{operation}_{}", self.interval.unwrap_or(0)));
        let named = self.resource.as_ref().map(|resource| parts(&cib, resource)).transpose()?;
        let status = Snapshot::read(&cib, &Settings { now: real_now(), ..Settings::default() }).status();
        let all = status.primitives().into_iter().map(|primitive| base_name(&primitive.id).to_owned());
        let primitives: BTreeSet<String> = all.filter(|id| named.as_ref().is_none_or(|named| named.have(id))).collect();
        let states = cib
            .section("status")
            .into_iter()
            .flat_map(ElementRef::children)
            .filter_map(|state| Some((state.attr("uname")?, state)));
        for (node, state) in states.filter(|(node, _)| self.node.as_ref().is_none_or(|meant| meant.eq_ignore_ascii_case(node))) {
            let pairs = state.children_named("transient_attributes").flat_map(ElementRef::descendants);
            let names: Vec<&str> = pairs.filter_map(|pair| pair.attr("name")).filter(|name| name.contains('#')).collect();
            for resource in primitives.iter().filter(|_| !names.is_empty()) {
                let (meant, others): (Vec<&str>, Vec<&str>) =
                    names.iter().filter(|name| remembers_failures(name, resource)).partition(|name| name.ends_with(&end));
                if others.is_empty() && !meant.is_empty() {
                    let change = ResourceChange::Cleanup { node: Some(node.to_owned()) };
                    session.change(Change::Resource { resource: resource.clone(), change })?;
                } else {
                    meant.into_iter().try_for_each(|name| session.set_transient(node, name, None))?;
                }
            }
        }
        Ok(())
    }

    pub(super) fn delete(&self, session: &mut Session<'_>, resource: &str) -> Result<(), ToolError> {
        session.change_cib(&|cib| {
            let found = element(cib, resource)?;
            if self.resource_type.as_deref() != Some(cib.element(found).name()) {
                return Err(ToolError::no_such(format_args!(
                    "{resource} is a {}; say so by --resource-type",
                    cib.element(found).name()
                )));
            }
            cib.tree_mut().remove(found);
            Ok(())
        })
    }
}
