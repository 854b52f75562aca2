//! Records how this node's corosync counts votes, if that is not the usual way.

use std::time::Duration;

use pengine::cib::is_true;
use pengine::votes::{DeviceState, VOTES};
use pengine_node::Node;
use tokio::time::{Instant, sleep};

use super::OwnAttributes;
use crate::inspection::Inspections;

const TICK: Duration = Duration::from_secs(3);
/// How long a bad state has to last. A quorum device withholds its vote for a moment after each change of the members, and corosync's
/// state is read only every ten seconds.
const SETTLING_TIME: Duration = Duration::from_secs(14);

/// The attribute as it is, and as it should be.
struct Look {
    present: Option<String>,
    wanted: Option<String>,
    /// It can't be a passing state that would raise a false alarm.
    is_certain: bool,
}

impl Look {
    fn at(node: &Node, name: &str) -> Option<Self> {
        let node = node.clustered().filter(|node| node.term().is_some())?;
        let (document, counting) = (node.replica().document(), node.corosync().counting.as_ref()?);
        let wanted = counting.record_for(document.cib());
        let has_quorum = document.cib().root().attr("have-quorum").is_some_and(is_true);
        let is_voting = counting.device.is_some_and(|device| device.state == DeviceState::Voting);
        let is_certain = !has_quorum || wanted.is_none() || is_voting || counting.is_lowered;
        Some(Self { present: document.attributes(name).remove(VOTES), wanted, is_certain })
    }
}

/// Runs until the daemon ends.
pub(super) async fn follow(own: OwnAttributes, inspections: Inspections) {
    let (mut last, mut since) = (None, Instant::now());
    loop {
        sleep(TICK).await;
        let name = own.node.clone();
        let Some(look) = inspections.read_node(move |node, _| Look::at(node, &name)).await else { return };
        let Some(Look { present, wanted, is_certain }) = look else { continue };
        if wanted != last {
            (last, since) = (wanted.clone(), Instant::now());
        }
        if wanted != present && (is_certain || since.elapsed() >= SETTLING_TIME) {
            own.set(VOTES, wanted.as_deref(), false).await;
        }
    }
}
