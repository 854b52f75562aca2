//! Waits until the resources have followed a standby or its end, and notices what goes wrong meanwhile.

use std::time::{Duration, Instant};

use pengine::roll::{Lack, Survey, TrialMove};
use pengine_control::{ClusterStatus, Failure};

use super::super::patience::{incomplete, items};
use super::record::Leniency;
use super::site::Site;
use crate::CommandError;
use crate::live::steering::{Rest, failure_text};

/// For so long an idle cluster may wait for an agent to set an attribute. Only a replica may take longer, to catch up.
const GRACE: Duration = Duration::from_secs(60);

/// Knows the cluster from the time when the work on a node began or was continued.
#[derive(Debug)]
pub(super) struct Watch<'a> {
    site: &'a Site<'a>,
    node: &'a str,
    leniency: &'a Leniency,
    earlier: ClusterStatus,
}

impl<'a> Watch<'a> {
    pub(super) fn begin(site: &'a Site<'a>, node: &'a str, leniency: &'a Leniency) -> Result<Self, CommandError> {
        Ok(Self { site, node, leniency, earlier: site.patience.wait(|| site.steering.status().map(Ok))? })
    }

    /// Waits until nothing runs on the node, and all resources run elsewhere.
    pub(super) fn until_drained(&self, before: &Survey) -> Result<(), CommandError> {
        self.until(|now| now.lacks_without(self.node, before), |_| Duration::ZERO)
    }

    /// Waits until all resources are as strong as before, by scores that are younger than the node's instances.
    pub(super) fn until_restored(&self, before: &Survey) -> Result<(), CommandError> {
        self.until(|now| now.lacks(before), |now| now.age_of_scores(self.node))
    }

    /// Waits until the resource of a trial runs on the node, and all others are as strong as before.
    pub(super) fn until_moved(&self, trial: &TrialMove, before: &Survey) -> Result<(), CommandError> {
        // A cluster that repeats a failed start doesn't come to rest, and the resource is down meanwhile.
        self.site.patience.wait(|| match self.own_failures()?.first() {
            Some(failure) => Err(incomplete(failure_text(failure))),
            None => Ok(self.site.steering.rest()?.map(drop)),
        })?;
        self.until(|now| now.lacks_after(trial, before), |_| Duration::ZERO)?;
        self.until_restored(before)
    }

    /// What has failed on the node since then.
    pub(super) fn own_failures(&self) -> Result<Vec<Failure>, CommandError> {
        let mut failures = self.site.steering.status()?.failures;
        failures.retain(|failure| failure.node == self.node && self.is_new(failure));
        Ok(failures)
    }

    fn is_new(&self, new: &Failure) -> bool {
        !self.earlier.failures.iter().any(|old| (&old.resource, &old.node, old.at) == (&new.resource, &new.node, new.at))
    }

    fn until(&self, lacks: impl Fn(&Survey) -> Vec<Lack>, hold: impl Fn(&Survey) -> Duration) -> Result<(), CommandError> {
        let (mut first_rest, mut stuck_since) = (None, None);
        self.site.patience.wait(|| {
            let rest = match self.site.steering.rest()? {
                Ok(rest) => rest,
                Err(work) => {
                    stuck_since = None;
                    return Ok(Err(work));
                }
            };
            self.refuse_trouble(&rest)?;
            let survey = self.leniency.survey(&rest);
            let (lacks, hold) = (lacks(&survey), hold(&survey));
            if let Some(lack) = lacks.iter().find(|lack| !lack.kind.is_of_replication()) {
                first_rest = None;
                let is_stuck = stuck_since.get_or_insert_with(Instant::now).elapsed() > GRACE;
                let service = &lack.service;
                return if is_stuck {
                    Err(incomplete(format_args!("{lack}; 'pengine explain {service}' says why")))
                } else {
                    Ok(Err(lack.to_string()))
                };
            }
            stuck_since = None;
            // The monitors need a little time themselves.
            let are_scores_old = first_rest.get_or_insert_with(Instant::now).elapsed() < hold.mul_f32(1.2);
            Ok(match lacks.first() {
                Some(lack) => Err(lack.to_string()),
                None if are_scores_old => Err("the monitors have not confirmed the promotion scores yet".to_owned()),
                None => Ok(()),
            })
        })
    }

    /// The other cluster nodes that have gone since then.
    pub(super) fn lost_nodes(&self) -> Result<Vec<String>, CommandError> {
        let is_other =
            |name: &str| name != self.node && self.site.members.iter().any(|member| member.name.eq_ignore_ascii_case(name));
        let gone = self.site.steering.status()?.nodes.into_iter().filter(|node| !node.online).map(|node| node.name);
        Ok(gone.filter(|name| is_other(name) && self.was_online(name)).collect())
    }

    /// Those of these other nodes that were lost before then, while the roll was interrupted.
    pub(super) fn missed_losses(&self, nodes: &[String]) -> Vec<String> {
        nodes.iter().filter(|name| *name != self.node && !self.was_online(name)).cloned().collect()
    }

    fn was_online(&self, name: &str) -> bool {
        self.earlier.nodes.iter().any(|node| node.name == name && node.online)
    }

    fn refuse_trouble(&self, rest: &Rest) -> Result<(), CommandError> {
        let (earlier, now) = (&self.earlier, &rest.status);
        // The connection of a remote node has the node's name, and fails while the node is away.
        let failures = now.failures.iter().filter(|new| new.resource != self.node && self.is_new(new));
        let is_machine = |name: &str| name != self.node && self.site.targets(&rest.cib).iter().any(|target| target.name == name);
        let gone =
            now.nodes.iter().filter(|node| node.unclean || !node.online && self.was_online(&node.name) && is_machine(&node.name));
        let gone =
            gone.map(|node| format!("{} {}", node.name, if node.unclean { "has to be fenced" } else { "has gone offline" }));
        let quorum = (earlier.have_quorum && !now.have_quorum).then(|| "the cluster has lost quorum".to_owned());
        let trouble = items(quorum.into_iter().chain(gone).chain(failures.map(failure_text)));
        if trouble.is_empty() { Ok(()) } else { Err(incomplete(format_args!("something has failed meanwhile:{trouble}"))) }
    }
}
