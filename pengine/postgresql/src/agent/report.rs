//! What each instance tells the others. It is one attribute, so nobody reads half of a change.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::rule::election::{Claim, Voter, Voters};
use crate::rule::members::Members;
use crate::rule::position::{Lsn, Position};
use crate::server::sql::Endpoint;

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Report {
    pub(super) voter: Voter,
    pub(super) claim: Option<Claim>,
    /// Its data is not being repaired, so it can win.
    pub(super) is_intact: bool,
    /// Its promotion score is positive.
    pub(super) is_candidate: bool,
    /// It streams, and has room to be the primary.
    pub(super) can_relieve: bool,
    pub(super) primary: Option<Primary>,
}

/// The part of a report that only a running primary has. Its timeline is that of its announcement.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Primary {
    pub(super) endpoint: Endpoint,
    /// The nodes whose replicas stream. A replica without SQL learns it only here.
    pub(super) streaming: Members,
    /// The beginning of its oldest segment.
    pub(super) oldest: Lsn,
    /// How far the archive is complete, if there is one.
    pub(super) archived: Option<Position>,
}

/// The reports by their nodes.
pub(super) type Reports = BTreeMap<String, Report>;

pub(super) fn voters(reports: &Reports) -> Voters {
    reports.iter().map(|(node, report)| (node.clone(), report.voter.clone())).collect()
}
