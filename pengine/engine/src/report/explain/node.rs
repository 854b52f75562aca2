//! Shows the explanation of a node.

use crate::analysis::explain::{NodeCondition, NodeDiagnosis, Observation, Wait};
use crate::report::passage::{Passage, PassageKind, page_of};

use super::advice::advice;
use super::assumptions::{
    awaited_daemons_passage, failed_fencing_passages, quorum_passage, unawaited_fencing_passage, unconnected_passage,
};
use super::chain::{chain_passages, wait_passage};
use super::observations::{advisable, without_coordinator};
use super::resource::marked_part_text;
use super::text_of;
use super::words::condition_text;

impl NodeDiagnosis {
    /// The diagnosis as readable text.
    #[must_use]
    pub fn to_text(&self) -> String {
        text_of(page_of(&self.passages()))
    }

    /// The parts of [`NodeDiagnosis::to_text`].
    #[doc(hidden)]
    #[must_use]
    pub fn passages(&self) -> Vec<Passage> {
        if let Some((events, remedies)) = without_coordinator(&self.node, &self.observations, self.tool) {
            return events.into_iter().chain(remedies).collect();
        }
        let is_doubtful = self.troubles.unfenced.contains(&self.node)
            || self.waits.iter().any(|wait| matches!(wait, Wait::Fencing { obstacles: Some(_), .. }));
        let state = match self.condition {
            NodeCondition::Unclean if self.troubles.unconnected.contains(&self.node) => "not connected, so its state is unknown",
            NodeCondition::Unclean if is_doubtful => "unclean, and has to be fenced",
            NodeCondition::Unclean if self.is_fenced && self.is_member => "online, but will be fenced",
            NodeCondition::Unclean if self.is_fenced => "unclean, and will be fenced",
            NodeCondition::Unclean => "unclean, and the cluster can't fence it now",
            condition => condition_text(condition),
        };
        let mut passages = Vec::from_iter(awaited_daemons_passage(&self.troubles.awaited));
        passages.push(Passage::new(PassageKind::Sentence, format!("{} is {state}.", self.node)));
        if self.is_cordoned {
            passages.push(Passage::new(
                PassageKind::Sentence,
                "It is cordoned, so it keeps its resources and gets no new ones.".to_owned(),
            ));
        }
        let mut chains = self.chains.clone();
        // The first line has said that already.
        chains.retain(|chain| !chain.is_plain_state());
        passages.extend(chain_passages(&chains));
        passages.extend(self.waits.iter().filter_map(|wait| wait_passage(wait, None)));
        passages.extend(failed_fencing_passages(&self.waits, &self.troubles.unfenced, self.troubles.is_fencing_error_shown));
        passages.extend(unawaited_fencing_passage(&self.waits, &self.troubles.unfenced));
        passages.extend(quorum_passage(&self.troubles.last_voters));
        passages.extend(unconnected_passage(&self.troubles.unconnected));
        passages.extend(self.observations.iter().flat_map(Observation::passages));
        let below = self.observations.iter().flat_map(|observation| observation.advice(self.tool));
        passages.extend(Passage::list(
            "What helps",
            advice(&self.chains, &advisable(&self.waits, &self.observations), &self.troubles, self.tool).into_iter().chain(below),
        ));
        let is_lost = self.condition == NodeCondition::Unclean && !self.is_member;
        passages.extend(Passage::list(
            if is_lost { "Its resources, as last recorded" } else { "Its resources" },
            self.parts.iter().map(|part| marked_part_text(part, &self.troubles)),
        ));
        passages
    }
}
