//! The troubles of a cluster, for the alerts about incidents.

use std::collections::BTreeSet;

use pengine::base_name;
use pengine::outcome::{Effect, EffectKind, Groups, Outcome};
use pengine_control::{Evidence, TransitionState};

use super::Overview;
use super::troubles::{Trouble, recovering, troubles};
use crate::verdict::pending_word;

/// What is wrong with a cluster at one moment.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Survey {
    /// The name of the cluster, or else that of the coordinator.
    pub cluster: String,
    /// The cluster nodes that are online.
    pub members: Vec<String>,
    /// The coordinator, if its partition has no quorum.
    pub without_quorum: Option<String>,
    /// The troubles, the most urgent first.
    pub troubles: Vec<Trouble>,
    /// What is down.
    pub outage: Outcome,
    /// The resources that are about to start, or whose start has not ended.
    pub starting: BTreeSet<String>,
    /// The groups and fence devices.
    pub groups: Groups,
    /// Whether all else is known to be well. That isn't so while the cluster finds out what runs.
    pub is_complete: bool,
}

impl Overview<'_> {
    pub(in crate::core) fn survey(&self, evidence: &[Evidence]) -> Survey {
        let (context, members) = (self.context, &self.context.members);
        let mut survey = Survey {
            cluster: context.document.named_option(&["cluster-name"]).unwrap_or(&context.settings.node).to_owned(),
            members: members.online().members.iter().map(|member| member.name.clone()).collect(),
            without_quorum: (!members.online().quorum).then(|| context.settings.node.clone()),
            ..Survey::default()
        };
        // The last nodes stop everything on purpose.
        if !survey.members.iter().all(|member| members.is_leaving(member)) {
            let (mut verdict, reading) = self.verdict_with_reading();
            verdict.add_evidence(evidence);
            let status = self.status_without_text(&reading.status);
            survey.groups = Groups::of(context.document.cib());
            survey.outage = verdict.outage(&status, &survey.groups);
            // A promotion that is under way is no problem, but a message about an incident must not pass over it.
            let awaited = BTreeSet::from_iter(verdict.awaited_primaries(&survey.outage));
            survey.outage.effects.splice(..0, awaited.iter().map(|name| Effect::new(EffectKind::NoPrimary, name)));
            survey.troubles = troubles(&verdict, &reading.status.nodes);
            survey.troubles.extend(recovering(&status, &awaited));
            let begun = status.resources.iter().filter(|found| found.pending.as_deref() == pending_word("start"));
            survey.starting =
                begun.map(|found| base_name(&found.id).to_owned()).chain(verdict.starting().iter().cloned()).collect();
            survey.is_complete = self.executor.state(context) != TransitionState::Starting && !self.is_probing();
        }
        survey
    }
}
