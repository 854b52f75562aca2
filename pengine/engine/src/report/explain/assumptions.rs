//! Says what an explanation takes for granted, although the cluster can't count on it.

use std::collections::BTreeSet;

use super::words::names_text;
use crate::analysis::explain::Wait;
use crate::analysis::record::{FAILED_FENCING, nodes_with_attribute};
use crate::cib::Cib;
use crate::model::Settings;
use crate::report::passage::{Passage, PassageKind};
use crate::schedule::Snapshot;

/// Says that the plan isn't carried out yet, if the cluster waits for crashed daemons.
pub(super) fn awaited_daemons_passage(nodes: &BTreeSet<String>) -> Option<Passage> {
    let nodes = (!nodes.is_empty()).then(|| names_text(&Vec::from_iter(nodes)))?;
    let text = format!(
        "The cluster waits for the daemon of {nodes} to restart, and decides again as soon as it is back. The rest of this \
         answer assumes that it doesn't restart in time."
    );
    Some(Passage::new(PassageKind::Sentence, text))
}

/// Says that a plan takes these fencings for a success, although they have failed so far.
pub(super) fn assumed_fencing_passage<'n>(nodes: impl IntoIterator<Item = &'n String>) -> Option<Passage> {
    let nodes = Vec::from_iter(nodes);
    let nodes = (!nodes.is_empty()).then(|| names_text(&nodes))?;
    let text = format!(
        "The fencing of {nodes} has failed so far. The outcomes shown here assume that it succeeds, and the cluster \
         may hold back starts and moves until then. After the fencing it plans again, and may do more."
    );
    Some(Passage::new(PassageKind::Sentence, text))
}

/// Says that a plan ends with a fencing after which too few nodes are left.
pub(super) fn quorum_passage(nodes: &[String]) -> Option<Passage> {
    (!nodes.is_empty()).then(|| {
        let text = format!(
            "Once the fencing of {} succeeds, too few nodes are left for quorum, unless a quorum device votes. The \
             outcomes shown here don't take that into account. Without quorum, the cluster by default stops all resources.",
            names_text(nodes)
        );
        Passage::new(PassageKind::Sentence, text)
    })
}

/// What has to be said with any plan for a CIB, about fencing that has failed so far or would cost the quorum.
#[must_use]
pub fn fencing_caveats(cib: &Cib, settings: &Settings) -> Vec<String> {
    let cluster = Snapshot::read(cib, settings).run.cluster;
    let last_voters: Vec<String> = cluster.fenced_out_of_quorum().into_iter().map(|node| cluster[node].name.clone()).collect();
    let passages = [assumed_fencing_passage(&nodes_with_attribute(cib, FAILED_FENCING)), quorum_passage(&last_voters)];
    passages.into_iter().flatten().map(|passage| passage.text).collect()
}

/// Names the failed fencings that a resource doesn't wait for by an ordering.
pub(super) fn unawaited_fencing_passage(waits: &[Wait], unfenced: &BTreeSet<String>) -> Option<Passage> {
    let is_awaited = |name: &String| waits.iter().any(|wait| matches!(wait, Wait::Fencing { node, .. } if node == name));
    assumed_fencing_passage(unfenced.iter().filter(|node| !is_awaited(node)))
}

/// Warns that the end of the maintenance may get remote nodes fenced.
pub(super) fn unconnected_passage(nodes: &BTreeSet<String>) -> Option<Passage> {
    (!nodes.is_empty()).then(|| {
        let text = format!(
            "The cluster is not connected to {}, where resources may be running. When the maintenance ends, it connects, and fences \
             a node that it can't reach. If 'pengine cluster adopt' has failed, run it again on the same node instead of ending the maintenance.",
            names_text(&Vec::from_iter(nodes))
        );
        Passage::new(PassageKind::Sentence, text)
    })
}

/// Says which of the awaited fencings have failed so far. The plan takes each of them for a success.
pub(super) fn failed_fencing_passages(waits: &[Wait], unfenced: &BTreeSet<String>, is_error_shown: bool) -> Vec<Passage> {
    let hint = if is_error_shown { "" } else { "'pengine status' shows the error and how to fix it. " };
    let passage = |wait: &Wait| match wait {
        Wait::Fencing { node, .. } if unfenced.contains(node) => Some(Passage::new(
            PassageKind::Sentence,
            format!(
                "The fencing of {node} has failed so far, and nothing that waits for it happens until it succeeds. \
                 {hint}The outcomes below assume that the fencing succeeds. \
                 The cluster then plans again, so an action that is blocked now may run later."
            ),
        )),
        _ => None,
    };
    waits.iter().filter_map(passage).collect()
}
