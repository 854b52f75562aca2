//! Takes a recorded roll from node to node, until it is complete or meets a problem.

use super::super::print_line;
use super::record::{Phase, Record, Report, Visit};
use super::site::{Site, Target};
use super::store::Store;
use super::visit::Visitor;
use super::{boot, claim, proof, text};
use crate::{CommandError, real_now};

/// A roll under way.
#[derive(Debug)]
pub(super) struct Roll<'a> {
    pub(super) site: &'a Site<'a>,
    pub(super) store: Store<'a>,
    pub(super) record: Record,
}

impl Roll<'_> {
    /// `is_unattended` says that nobody reads the output.
    pub(super) fn run(mut self, is_unattended: bool) -> Result<(), CommandError> {
        self.store.save(&self.record)?;
        boot::cancel_continuation()?;
        self.visit_all().and_then(|()| self.finish(is_unattended)).map_err(|error| {
            // The state is worth telling even if the daemon is the problem.
            let nodes = self.site.steering.status().map(|status| status.nodes).unwrap_or_default();
            CommandError::new(error.status, format_args!("{}\n{}", error.message, text::state(&self.record, &nodes)))
        })
    }

    fn visit_all(&mut self) -> Result<(), CommandError> {
        while let Some(visit) = self.current_or_next()? {
            let Record { task, leniency, done, left, .. } = self.record.clone();
            print_line(&format!("Node {} of {}: {}", done.len() + 1, done.len() + 1 + left.len(), visit.node))?;
            let target = self.site.target(&visit.node)?;
            let visitor = Visitor { site: self.site, target: &target, task: &task, leniency: &leniency, visit: &visit };
            visitor.run(&mut |phase: &Phase| {
                // A phase is noted again after its step has begun, when the node may already be rebooting.
                let Some(visit) = self.record.current.as_mut().filter(|visit| visit.phase != *phase) else { return Ok(()) };
                visit.phase = phase.clone();
                self.store.save(&self.record)
            })?;
            // The node stays the current one until then, so a roll that is continued tries it again.
            if !(self.record.is_proven || left.is_empty() || leniency.skips_trial) {
                self.record.is_proven = visitor.prove(&left, self.record.began)?;
            }
            claim::set(&self.site.steering, &target.name, None)?;
            self.record.done.extend(self.record.current.take().map(|visit| visit.node));
            self.store.save(&self.record)?;
        }
        Ok(())
    }

    /// The next node is chosen from the cluster as it is now, because a resource may have gone elsewhere than planned.
    fn current_or_next(&mut self) -> Result<Option<Visit>, CommandError> {
        let (site, record) = (self.site, &mut self.record);
        if record.current.is_some() || record.left.is_empty() {
            return Ok(record.current.clone());
        }
        let rest = site.patience.rest(&site.steering)?;
        let targets: Vec<Target> = record.left.iter().map(|name| site.target(name)).collect::<Result<_, _>>()?;
        let turns = site.plan(&rest, &targets, record.task.reboots, &record.leniency);
        site.check(&rest, &targets, &turns, &record.leniency)?;
        let next = turns.first().and_then(|turn| targets.iter().find(|target| target.name == turn.node));
        record.current = next.map(|target| Visit::begin(target, &rest, &record.leniency)).transpose()?;
        record.left.retain(|name| next.is_none_or(|next| *name != next.name));
        self.store.save(record)?;
        Ok(record.current.clone())
    }

    fn finish(&mut self, is_unseen: bool) -> Result<(), CommandError> {
        let (site, record) = (self.site, &mut self.record);
        proof::release(site, &record.leniency)?;
        let rest = site.patience.rest(&site.steering)?;
        let losses = site.log(record.began).losses(&record.first, record.began, &rest.cib, &rest.settings);
        let text = text::result(record, losses.as_ref());
        record.report = Some(Report { ended: real_now(), text: text.clone(), is_unseen });
        self.store.save(record)?;
        print_line(&text)
    }
}
