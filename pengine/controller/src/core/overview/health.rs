//! Completes the verdict on the CIB with what only the coordinator knows.

use std::collections::BTreeSet;

use pengine::careful::Triage;
use pengine::cib::{UnheededOption, unheeded_options};
use pengine::wanted::{Circumstances, Hindrance, Shortfall, Wanted};
use pengine::{Cib, Snapshot, uncounted};
use pengine_control::{FailedFencing, ProblemKind, TransitionState};

use super::Overview;
use crate::core::attributes::newest_attribute;
use crate::core::change::records::FAILED_ALERT;
use crate::core::fencing::self_reset::{short_message_waits, useless_watchdogs};
use crate::core::fencing::{loops, missing_sbd};
use crate::core::known_nodes::configured_nodes;
use crate::core::members::changes::is_pending;
use crate::core::members::restarts::awaited_daemons;
use crate::core::status_change::node_states;
use crate::core::{Caller, ClusterOption, acls_are_enabled, obstacles, unsupported};
use crate::verdict::{Absence, Aftermath, Issue, IssueKind, Level, Reading, Remedy, TERMINATE, Verdict};

/// For how long a fencing is recent, in seconds.
const RECENT_S: i64 = 24 * 3600;

impl Overview<'_> {
    /// The verdict, as far as a user may see it.
    pub(in crate::core) fn verdict_for(&self, by: &Caller) -> Verdict {
        let mut verdict = self.verdict();
        if by.limited.is_some() && acls_are_enabled(self.context.document.cib()) {
            verdict.hide_explanations();
        }
        verdict
    }

    pub(crate) fn verdict(&self) -> Verdict {
        let triage = self.triage(&[]);
        let verdict = self.verdict_on(triage.as_ref()).0;
        if cfg!(debug_assertions) && triage.is_some() {
            // The order of the issues, and which lack of room an explanation names first, depend on the order in which the scheduler places.
            let mut both = [verdict.clone(), uncounted(|| self.verdict_on(None)).0];
            both.iter_mut().for_each(Verdict::hide_explanations);
            both.iter_mut().for_each(Verdict::sort_by_subject);
            debug_assert_eq!(both[0], both[1]);
        }
        verdict
    }

    /// Sets the healthy resources apart, other than some, if that is possible.
    pub(crate) fn triage(&self, resources: &[&str]) -> Option<Triage> {
        self.executor.triage(self.context, resources)
    }

    /// The same, and the state as the document has it.
    pub(crate) fn verdict_with_reading(&self) -> (Verdict, Reading) {
        self.verdict_on(None)
    }

    /// The same, but with a triage the state has only the doubtful resources.
    pub(crate) fn verdict_on(&self, triage: Option<&Triage>) -> (Verdict, Reading) {
        let (mut verdict, reading) =
            self.verdict_on_document(triage.map_or(self.context.document.cib(), |triage| &triage.doubtful));
        self.add_node_issues(&mut verdict);
        self.add_repeated_actions(&mut verdict);
        verdict.extend(loops::issues(self.context));
        let watchdogs = useless_watchdogs(self.context).into_iter().map(|watchdogs| {
            let remedy = Remedy::RepairWatchdog(watchdogs.obstacle);
            Issue::problem(IssueKind::UselessWatchdogs(watchdogs), remedy)
        });
        verdict.extend(
            watchdogs.chain(self.unsaved_configurations()).chain(self.nodes_that_cannot_leave()).chain(self.failed_alerts()),
        );
        let obstacles = obstacles::in_cluster(self.context, self.context.document.cib());
        verdict.extend(obstacles.iter().map(|obstacle| Issue::reported(&obstacle.problem(), false)));
        verdict.extend(short_message_waits(self.context).iter().map(|short| Issue::reported(&short.problem(), false)));
        verdict.extend(missing_sbd::problems(self.context).iter().map(|problem| Issue::reported(problem, false)));
        let is_unfenced = self.context.settings.has_cluster && self.context.document.is_off(ClusterOption::FencingEnabled);
        let notes =
            unheeded_options(self.context.document.cib()).map(unheeded).chain(is_unfenced.then_some(IssueKind::FencingDisabled));
        let notes = notes.chain(self.is_probing().then_some(IssueKind::Probing));
        verdict.extend(notes.map(|what| Issue::note(what, None)).chain(self.recent_fencing()));
        verdict.extend(self.lagging_replicas(&reading.redundancy));
        (verdict, reading)
    }

    pub(in crate::core) fn circumstances(&self) -> Circumstances {
        let is_idle = self.executor.state(self.context) == TransitionState::Idle;
        Circumstances { is_careful: true, is_idle, fencing_fails: self.fencer.has_failures() }
    }

    fn verdict_on_document(&self, cib: &Cib) -> (Verdict, Reading) {
        let (settings, unsupported) = (self.context.engine_settings(), self.context.unsupported());
        let (mut verdict, reading) = if unsupported.is_empty() {
            Verdict::with_reading(cib, &settings, self.circumstances())
        } else {
            let changed = unsupported::with_placeholders(unsupported, cib.clone());
            (Verdict::of(&changed, &settings, self.circumstances()), Reading::of(&mut Snapshot::read(cib, &settings)))
        };
        let is_unsupported = |name: &str| unsupported.iter().any(|found| found.resource == name);
        let is_starting = self.executor.state(self.context) == TransitionState::Starting;
        let is_restarting = self.is_rediscovering() || !awaited_daemons(self.context).is_empty();
        let (has_quorum, is_ignored) = (self.context.members.online().quorum, self.context.acts_as_with_quorum());
        let mut no_quorum = Issue::problem(IssueKind::NoQuorum { is_ignored }, Remedy::RestoreQuorum);
        verdict.retain(|issue| match &mut issue.what {
            IssueKind::Faulty { is_blocked: false, is_on_several: false, .. } => !is_restarting,
            IssueKind::UncleanNode { node, .. } => !self.only_looks_lost(node),
            // Before the first decision nothing has been probed, so a resource without a history may well run.
            IssueKind::Unmet(shortfall) if is_starting => matches!(shortfall.wanted, Wanted::Recovery(_)),
            // A placeholder only looks as if it were in maintenance.
            IssueKind::Unmet(Shortfall { resource, hindrance, .. }) => {
                if let Hindrance::Held(by, _) = hindrance
                    && is_unsupported(by)
                {
                    (*hindrance, issue.remedy) = (Hindrance::Awaits(by.clone()), None);
                }
                !is_unsupported(resource)
            }
            IssueKind::Unmanaged { resources, .. } => {
                resources.retain(|resource| !is_unsupported(resource));
                !resources.is_empty()
            }
            // A node's copy of the document may be older than its membership.
            IssueKind::NoQuorum { .. } => {
                (no_quorum.explanation, no_quorum.remedy) = (issue.explanation.clone(), issue.remedy.clone());
                false
            }
            IssueKind::Votes(_) => has_quorum,
            _ => true,
        });
        verdict.extend((!has_quorum).then_some(no_quorum));
        verdict.extend(unsupported.iter().map(|found| Issue::problem(found.issue(), None)));
        (verdict, reading)
    }

    /// Says more about an unclean node than the document can.
    fn add_node_issues(&self, verdict: &mut Verdict) {
        let failed = self.fencer.failures().cloned().map(|failure| self.failed_to_fence(failure));
        let daemons = awaited_daemons(self.context);
        let awaited = daemons.keys().map(|&node| Issue::problem(IssueKind::AwaitedDaemon { node: node.to_owned() }, None));
        let known: Vec<Issue> = failed.chain(awaited).chain(self.missing_nodes()).collect();
        let mut due = Vec::new();
        verdict.retain(|issue| {
            if let IssueKind::Unmet(Shortfall { hindrance, .. }) = &mut issue.what
                && let Hindrance::Fencing(nodes) = hindrance
                && nodes.iter().any(|node| daemons.contains_key(node.as_str()))
            {
                *hindrance = Hindrance::AwaitedDaemons(std::mem::take(nodes));
            }
            let (IssueKind::UncleanNode { node, .. } | IssueKind::DueFencing { node }) = issue.what.clone() else { return true };
            if matches!(issue.what, IssueKind::DueFencing { .. }) {
                issue.remedy = self.withdrawal(&node);
                due.push(node.clone());
            }
            if self.context.shared.fencing.is_fencing(&node) {
                (issue.what, issue.remedy) = (IssueKind::UncleanNode { node: node.clone(), is_being_fenced: true }, None);
            }
            known.iter().all(|known| known.subject() != node)
        });
        if self.context.members.loses_quorum_without(&due) && !self.context.document.has_quorum_policy(&["ignore"]) {
            let issue =
                |node: &String| Issue::problem(IssueKind::FencingCostsQuorum { node: node.clone() }, self.withdrawal(node));
            verdict.extend(due.iter().map(issue));
        }
        // No cleanup reaches a node while its fencing is requested.
        due.retain(|node| self.withdrawal(node).is_some());
        verdict.retain(|issue| {
            if matches!(&issue.what, IssueKind::Failed { failure, .. } if due.contains(&failure.node)) {
                issue.remedy = None;
            }
            true
        });
        verdict.extend(known);
        verdict.drop_unsafe_confirmations();
    }

    /// None unless a person has requested the fencing.
    fn withdrawal(&self, node: &str) -> Option<Remedy> {
        newest_attribute(self.context, node, TERMINATE).map(|_| Remedy::WithdrawFencing { node: node.to_owned() })
    }

    fn failed_to_fence(&self, failure: FailedFencing) -> Issue {
        let (node, is_online) = (failure.node.clone(), self.context.is_online(&failure.node));
        let remedy = if is_online { self.withdrawal(&node) } else { Some(Remedy::ConfirmOff { node }) };
        Issue::problem(IssueKind::FailedFencing { failure, is_online, is_forecast: false }, remedy)
    }

    /// The configured nodes that were never online, or can't be.
    fn missing_nodes(&self) -> impl Iterator<Item = Issue> {
        let cib = self.context.document.cib();
        let unlisted = self.context.members.known(self.context.settings.has_cluster).unlisted(cib);
        let seen: BTreeSet<&str> =
            node_states(cib).filter(|state| !is_pending(*state)).filter_map(|state| state.attr("uname")).collect();
        configured_nodes(cib).filter_map(move |element| {
            let name = element.attr("uname")?;
            let node = name.to_owned();
            let (absence, remedy) = match () {
                () if unlisted.contains(&node) => (Absence::Unlisted, Remedy::DeleteNode { node }),
                () if seen.contains(name) => return None,
                () if self.context.members.node_list().nodes.is_empty() => (Absence::NeverSeen, Remedy::DeleteNode { node }),
                // The configuration always has all nodes of the list.
                () => (Absence::NotJoined, Remedy::StartOrUnlist { node }),
            };
            Some(Issue::problem(IssueKind::MissingNode { node: name.to_owned(), absence }, remedy))
        })
    }

    /// Actions that are repeated without lasting effect take the place of the single failures.
    fn add_repeated_actions(&self, verdict: &mut Verdict) {
        for resource in self.executor.repeated() {
            let mut failure = None;
            verdict.retain(|issue| {
                if issue.subject() != resource {
                    return true;
                }
                match &issue.what {
                    IssueKind::Failed { failure: found, .. } => failure = Some(found.clone()),
                    IssueKind::Unmet(Shortfall { hindrance: Hindrance::Postponed, .. }) => issue.level = Level::Implied,
                    _ => {}
                }
                // Nothing else says that the primary is missing.
                matches!(issue.what, IssueKind::Failed { aftermath: Aftermath::NotPromoted, .. })
                    || issue.what.category() != ProblemKind::FailedResource
            });
            let what = IssueKind::RepeatedActions { resource: resource.clone(), failure };
            verdict.extend([Issue::problem(what, Remedy::cleanup(resource))]);
        }
    }

    /// The nodes that want to leave, and stay although the cluster has done all that it can.
    fn nodes_that_cannot_leave(&self) -> impl Iterator<Item = Issue> {
        let is_at_rest = self.executor.is_at_rest(self.context);
        let leaving = self
            .context
            .members
            .online()
            .members
            .iter()
            .filter(move |member| is_at_rest && self.context.members.is_leaving(&member.name));
        leaving.map(|member| Issue::problem(IssueKind::CannotLeave { node: member.name.clone() }, Remedy::RepairOrUnmanage))
    }

    /// The nodes that have an old configuration on their disks.
    fn unsaved_configurations(&self) -> impl Iterator<Item = Issue> {
        self.context.members.details().iter().filter_map(|(node, details)| {
            let what = IssueKind::UnsavedConfiguration { node: node.clone(), error: details.disk_error.clone()? };
            Some(Issue::problem(what, Remedy::FreeDisk { node: node.clone() }))
        })
    }

    /// The configured alerts whose last call on a node has failed.
    fn failed_alerts(&self) -> impl Iterator<Item = Issue> {
        let alerts =
            self.context.document.cib().section("alerts").into_iter().flat_map(|section| section.children_named("alert"));
        alerts.filter_map(|alert| alert.id()).flat_map(|id| {
            let failures =
                self.context.shared.attributes.get(&format!("{FAILED_ALERT}{id}")).into_iter().flat_map(|failed| &failed.hidden);
            failures.filter_map(move |(node, error)| {
                let what = IssueKind::FailedAlert { alert: id.to_owned(), node: node.clone(), error: error.clone()? };
                Some(Issue::problem(what, Remedy::RepairAlert))
            })
        })
    }

    /// The last fencing of each node, if it is recent.
    fn recent_fencing(&self) -> impl Iterator<Item = Issue> {
        let mut named = BTreeSet::new();
        let fenced = self.context.shared.fencing.history().iter().rev().filter(|record| !record.unfences());
        fenced.filter_map(move |record| {
            let at =
                record.succeeded_at().filter(|at| self.context.now.epoch_s - at < RECENT_S && named.insert(&record.target))?;
            let offset_s = self.context.document.cib().zone_or_utc().offset_at(at);
            let what = IssueKind::RecentFencing { node: record.target.clone(), at, offset_s, is_confirmed: record.is_confirmed };
            Some(Issue::note(what, Remedy::ShowHistory { node: record.target.clone() }))
        })
    }
}

pub(in crate::core) fn unheeded(UnheededOption { name, instead }: UnheededOption) -> IssueKind {
    IssueKind::UnheededOption { name: name.to_owned(), instead: instead.to_owned() }
}
