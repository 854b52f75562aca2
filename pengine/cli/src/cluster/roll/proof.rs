//! Lets a patched node show that it can run a resource, before the next node is patched.

use pengine::roll::{Proof, TrialMove};
use pengine::shell_word;

use super::super::patience::{incomplete, items};
use super::record::Leniency;
use super::site::Site;
use super::visit::Visitor;
use super::watch::Watch;
use crate::CommandError;
use crate::live::steering::{Rest, failure_text};

impl Visitor<'_> {
    /// Returns whether the node has run a resource. `left` are the nodes that are not patched yet, and `began` is when the roll began.
    pub(super) fn prove(&self, left: &[String], began: i64) -> Result<bool, CommandError> {
        let (site, name) = (self.site, &self.target.name);
        let rest = site.patience.rest(&site.steering)?;
        self.refuse_failures(&rest, began)?;
        match self.leniency.proof(&rest, name, left) {
            Proof::Runs(resource) => self.say(&format!("{resource} runs here, so the node works")).map(|()| true),
            Proof::Move(trial) => self.try_move(&trial, &rest).map(|()| true),
            Proof::Impossible => self.say("no resource can run here, so none is tried").map(|()| false),
        }
    }

    /// A failure keeps its resource away from the node. Another resource would then pass the trial in its place.
    fn refuse_failures(&self, rest: &Rest, began: i64) -> Result<(), CommandError> {
        let name = &self.target.name;
        let Some(failure) = rest.status.failures.iter().find(|failure| failure.node == *name && failure.at >= began) else {
            return Ok(());
        };
        Err(incomplete(format_args!(
            "a resource has failed on {name} during this roll: {}\nWhen you have fixed the cause, run 'pengine resource cleanup {}'",
            failure_text(failure),
            shell_word(pengine::base_name(&failure.resource))
        )))
    }

    fn try_move(&self, trial: &TrialMove, rest: &Rest) -> Result<(), CommandError> {
        let (steering, TrialMove { resource, node, .. }) = (&self.site.steering, trial);
        let watch = Watch::begin(self.site, node, self.leniency)?;
        self.say(&format!("moving {resource} here, to prove that the node works"))?;
        steering.edit(|cib| trial.begin(cib))?;
        let Err(error) = watch.until_moved(trial, &self.leniency.survey(rest)) else {
            return if trial.ban.is_some() { steering.edit(TrialMove::lift_ban) } else { Ok(()) };
        };
        steering.edit(TrialMove::release)?;
        let failures = watch.own_failures()?;
        if failures.is_empty() {
            return Err(error);
        }
        // Otherwise the cluster might try it there again and again. But after the loss of another node, it needs this one.
        if watch.lost_nodes()?.is_empty() {
            self.say("putting it back in standby")?;
            self.set_standby(true)?;
        }
        Err(incomplete(format_args!(
            "{node} can't run {resource} after the patch, so no other node is patched:{}\nThe failed move may have interrupted \
             {resource}; 'pengine history --downtime' shows for how long.\nWhen you have repaired {node}, run 'pengine resource cleanup {}'",
            items(failures.iter().map(failure_text)),
            shell_word(resource)
        )))
    }
}

/// Lets the resource of the trial go where it prefers to be, and waits until it runs there.
pub(super) fn release(site: &Site<'_>, leniency: &Leniency) -> Result<(), CommandError> {
    let rest = site.patience.rest(&site.steering)?;
    if !TrialMove::is_in(&rest.cib) {
        return Ok(());
    }
    let watch = Watch::begin(site, "", leniency)?;
    site.steering.edit(TrialMove::release)?;
    watch.until_restored(&leniency.survey(&rest))
}
