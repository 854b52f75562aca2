//! Finds out where each service would go if its node failed now.
//!
//! The work is done by the pages that wait for it. So it ends when nobody looks, and nothing runs in an idle console.

use std::collections::{BTreeMap, HashMap};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use pengine::audit::{Audit, End, Scenario, ScenarioReport};
use pengine::{Cib, Settings};
use pengine_control::{TransitionState, Version};
use tokio::sync::OnceCell;

use crate::clock::now;
use crate::cluster::{Cluster, View, in_background};
use crate::problem::Problem;
use crate::session::{Rights, User};

/// A state has to last so long before the work begins. Changes often come in a row.
const SETTLING: Duration = Duration::from_millis(400);
/// An answer holds so long if the configuration has rules about the time.
const WITH_DATES: Duration = Duration::from_secs(60);
/// The pause before another try, if the cluster didn't answer.
const PAUSE: Duration = Duration::from_secs(5);

/// The newest question of each user. All pages of a user share it.
#[derive(Debug, Default)]
pub(crate) struct Questions(Mutex<HashMap<User, Arc<Question>>>);

/// What would happen in one state of the cluster?
#[derive(Debug)]
pub(crate) struct Question {
    version: Version,
    answer: OnceCell<Answer>,
}

#[derive(Debug)]
pub(crate) enum Answer {
    /// Access control lists hide something. An answer without it could be wrong, and one with it would give it away.
    Hidden,
    Known(Readiness),
}

/// What the failure of each node does.
#[derive(Debug)]
pub(crate) struct Readiness {
    /// For each service that is concerned: the failing nodes, and what becomes of it.
    pub(crate) fates: BTreeMap<String, Vec<(String, Fate)>>,
    /// Whether the cluster takes a lost node for off without fencing it.
    pub(crate) is_without_fencing: bool,
    expires: Option<Instant>,
}

/// What becomes of a service if a node fails. The worst comes first.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Fate {
    Lost,
    NoPrimary,
    /// The cluster would not come to rest.
    Unknown,
    /// It goes to these nodes, or its primary does.
    Moves(Vec<String>),
    /// Its other instances go on.
    Fewer,
}

impl Questions {
    /// The question for a state. There is none while the cluster is changing, or if its state may be old.
    pub(crate) fn about(&self, user: &User, view: &View) -> Option<Arc<Question>> {
        let status = &view.status;
        let is_busy = matches!(status.transition.state, TransitionState::Running | TransitionState::Aborting);
        if is_busy || view.local_copy.is_some() || status.resources.iter().any(|service| service.pending.is_some()) {
            return None;
        }
        let mut questions = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(known) = questions.get(user).filter(|known| known.version == status.version && !known.has_expired()) {
            return Some(known.clone());
        }
        let question = Arc::new(Question { version: status.version, answer: OnceCell::new() });
        questions.insert(user.clone(), question.clone());
        Some(question)
    }
}

impl Question {
    pub(crate) fn answer(&self) -> Option<&Answer> {
        self.answer.get()
    }

    fn has_expired(&self) -> bool {
        matches!(self.answer(), Some(Answer::Known(Readiness { expires: Some(time), .. })) if *time <= Instant::now())
    }

    /// Finds the answer, or waits for another page that does. If that page is closed, this one takes over.
    pub(crate) async fn work(&self, cluster: &Cluster, user: &User) {
        while self.answer.get_or_try_init(|| find(cluster, user)).await.is_err() {
            tokio::time::sleep(PAUSE).await;
        }
    }
}

/// The document may be newer than the question. Then the pages have a new question before they show anything again.
async fn find(cluster: &Cluster, user: &User) -> Result<Answer, Problem> {
    tokio::time::sleep(SETTLING).await;
    let (document, _) = cluster.document(user).await?;
    let whole = match user.rights {
        Rights::OfProcess => None,
        _ => Some(cluster.document(&User { name: String::new(), rights: Rights::OfProcess }).await?.0),
    };
    let begun = in_background(move || begin(document, whole)).await??;
    let Some((audit, mut readiness)) = begun else { return Ok(Answer::Hidden) };
    for scenario in audit.scenarios(1) {
        let Scenario::NodeFailure { node } = scenario.clone() else { continue };
        let audit = audit.clone();
        readiness.add(&node, in_background(move || audit.carry_out(&scenario)).await?);
    }
    readiness.fates.values_mut().for_each(|fates| fates.sort_by(|(_, one), (_, two)| one.cmp(two)));
    // The time counts from now, or the answer for a large cluster could be too old as soon as it is found.
    readiness.expires = readiness.expires.map(|_| Instant::now() + WITH_DATES);
    Ok(Answer::Known(readiness))
}

/// Begins the audit of a user's document, unless it lacks elements of the whole one. Hidden passwords change no plan.
fn begin(document: String, whole: Option<String>) -> Result<Option<(Arc<Audit>, Readiness)>, Problem> {
    let parse = |text: String| Cib::parse(text).map_err(|error| Problem::Internal(error.to_string()));
    let size = |cib: &Cib| cib.root().descendants().count();
    let Ok(cib) = parse(document) else { return Ok(None) };
    if whole.map(parse).transpose()?.is_some_and(|whole| size(&whole) != size(&cib)) {
        return Ok(None);
    }
    let expires = cib.root().descendants().any(|at| at.name() == "date_expression").then(|| Instant::now() + WITH_DATES);
    let audit = Audit::begin(&cib, &Settings { now: now(), ..Settings::default() });
    let is_without_fencing = audit.verdict(audit.report(Vec::new())).without_fencing;
    Ok(Some((Arc::new(audit), Readiness { fates: BTreeMap::new(), is_without_fencing, expires })))
}

impl Readiness {
    fn add(&mut self, node: &str, report: ScenarioReport) {
        let lost = report.lost.into_iter().map(|service| (service, Fate::Lost));
        let demoted = report.demoted.into_iter().map(|service| (service, Fate::NoPrimary));
        let moved = report.moved.into_iter().map(|moved| (moved.service, Fate::Moves(moved.to)));
        let fewer = report.reduced.into_iter().map(|reduced| (reduced.service, Fate::Fewer));
        let mut fates: Vec<(String, Fate)> = lost.chain(demoted).chain(moved).chain(fewer).collect();
        if report.end != End::Settled {
            fates.extend(report.survives.iter().map(|service| (service.clone(), Fate::Unknown)));
        }
        for (service, fate) in fates {
            self.fates.entry(service).or_default().push((node.to_owned(), fate));
        }
    }
}
