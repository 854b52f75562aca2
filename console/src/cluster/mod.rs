//! The cluster that the console shows: that of pengine's daemon, or one that Pacemaker runs.

mod follower;
mod outline;
mod pacemaker;
mod view;

use std::collections::HashMap;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

pub use outline::Outline;
pub use pacemaker::state;
use pengine::cib::EditableCib;
use pengine::{Audience, Cib, Settings};
use pengine_control::{
    Change, Client, ClientError, Forecast, LONGEST_HOLD_UP, Reply, ReplyDetails, Request, RequestOptions, SavedConfiguration,
    Version,
};
use pengine_controller::verdict::reply::from_reply;
use pengine_host::pacemaker::live_cib;
use pengine_host::time_zone::{local_zone, record_zone, with_assumed_zone};
use pengine_practice::Controls;
use tokio::sync::{Mutex as AsyncMutex, watch};
pub(crate) use view::{Down, Outage, View};

use crate::agents;
use crate::clock::now;
use crate::cluster_name::ClusterName;
use crate::problem::Problem;
use crate::session::{Rights, User};

/// How long the daemon may take to answer a question.
const PATIENCE: Duration = Duration::from_secs(20);
/// How long it may take to tell its state. People look at it, so they must learn soon that it is old.
const PATIENCE_FOR_STATE: Duration = Duration::from_secs(8);

/// The name of the console in the configuration's note about the last change.
const CLIENT: &str = "pengine-console";

/// The newest view of a user.
type Slot = Arc<AsyncMutex<Option<Arc<View>>>>;

/// Who runs the cluster.
#[derive(Debug, Clone)]
enum Manager {
    /// The daemon that listens at this socket.
    Daemon(PathBuf),
    /// Pacemaker. The console changes nothing there.
    Pacemaker,
}

/// The way to the cluster.
#[derive(Debug)]
pub(crate) struct Cluster {
    manager: Manager,
    /// A number that grows when something may have happened in the cluster.
    moments: watch::Receiver<u64>,
    name: ClusterName,
    /// What each user sees. Access control lists can hide parts.
    views: Mutex<HashMap<User, Slot>>,
}

impl Cluster {
    /// The cluster of the daemon that listens at a socket.
    pub(crate) fn of_daemon(socket: PathBuf) -> Self {
        Self::at(socket, ClusterName::default())
    }

    /// A practice cluster.
    pub(crate) fn of_practice(practice: &Controls) -> Self {
        Self::at(practice.socket().to_owned(), ClusterName::of_practice())
    }

    fn at(socket: PathBuf, name: ClusterName) -> Self {
        let moments = follower::follow(socket.clone(), name.clone());
        Self { manager: Manager::Daemon(socket), moments, name, views: Mutex::default() }
    }

    /// The cluster that Pacemaker runs on this machine.
    pub(crate) fn of_pacemaker() -> Self {
        let name = ClusterName::default();
        Self { manager: Manager::Pacemaker, moments: follower::count(name.clone()), name, views: Mutex::default() }
    }

    /// Whether the console can change the cluster at all.
    pub(crate) fn is_changeable(&self) -> bool {
        matches!(self.manager, Manager::Daemon(_))
    }

    /// The name of the cluster.
    pub(crate) fn name(&self) -> ClusterName {
        self.name.clone()
    }

    /// Tells when something may have happened.
    pub(crate) fn moments(&self) -> watch::Receiver<u64> {
        self.moments.clone()
    }

    /// Sends a request for a user.
    pub(crate) async fn ask(&self, user: &User, request: Request) -> Result<Reply, Problem> {
        let [(reply, _)] = self.ask_all(user, [request], RequestOptions::default()).await?;
        Ok(reply)
    }

    /// Makes a change for a user. If what it removes doesn't stop, the configuration stays as it was.
    pub(crate) async fn change(&self, user: &User, change: Change) -> Result<Reply, Problem> {
        let mut options = RequestOptions::default();
        options.restore = true;
        let [(reply, _)] = self.ask_all(user, [Request::Change { change, dry_run: false }], options).await?;
        Ok(reply)
    }

    /// The CIB after some changes, and what the cluster would do then. There is no forecast for a user from whom
    /// access control lists hide something.
    pub(crate) async fn forecast(&self, user: &User, changes: Vec<Change>) -> Result<(String, Option<Forecast>), Problem> {
        let mut options = RequestOptions::default();
        (options.forecast, options.restore) = (true, true);
        match self.ask_all(user, [Request::Outcome { changes }], options).await? {
            [(Reply::Cib { xml, .. }, details)] => Ok((xml, details.forecast)),
            [(other, _)] => Err(off_topic(other)),
        }
    }

    /// Sends requests for a user, one after the other.
    async fn ask_all<const N: usize>(
        &self,
        user: &User,
        requests: [Request; N],
        options: RequestOptions,
    ) -> Result<[(Reply, ReplyDetails); N], Problem> {
        let requests = requests.map(|request| on_behalf(user, request));
        let manager = self.manager.clone();
        in_background(move || {
            let replies = match manager {
                Manager::Daemon(socket) => {
                    let mut client = Client::connect(&socket)?;
                    // Without an answer it would be unknown whether a change was made.
                    let patience = if requests.iter().all(is_about_state) { PATIENCE_FOR_STATE } else { PATIENCE };
                    let patience = (!requests.iter().any(Request::needs_write)).then_some(patience);
                    client.set_patience(patience)?;
                    // The banner of each page says why the cluster is held up.
                    client.wait_for_cluster(Instant::now() + LONGEST_HOLD_UP, |_| {});
                    requests.iter().map(|request| client.ask_with(request, &options)).collect::<Result<Vec<_>, _>>()?
                }
                Manager::Pacemaker => requests
                    .iter()
                    .map(|request| Ok((ask_pacemaker(request)?, ReplyDetails::default())))
                    .collect::<Result<_, Problem>>()?,
            };
            replies.try_into().map_err(|_| Problem::Internal("a reply is missing".to_owned()))
        })
        .await?
    }

    /// The whole CIB as text, with its version.
    pub(crate) async fn document(&self, user: &User) -> Result<(String, Version), Problem> {
        match self.ask(user, Request::Cib { section: None }).await? {
            Reply::Cib { xml, version } => Ok((xml, version)),
            other => Err(off_topic(other)),
        }
    }

    /// The configurations that the node has saved, the oldest first. The daemon can't be asked this for a user, so they have everything.
    pub(crate) async fn saved_configurations(&self) -> Result<Vec<SavedConfiguration>, Problem> {
        let Manager::Daemon(socket) = self.manager.clone() else { return Ok(Vec::new()) };
        in_background(move || {
            let mut client = Client::connect(&socket)?;
            client.set_patience(Some(PATIENCE))?;
            Ok(client.ask_with(&Request::Configurations, &RequestOptions::default())?.1.configurations)
        })
        .await?
    }

    /// The evidence on failures, if a user may read all parameters.
    pub(crate) async fn evidence(&self, user: &User) -> Result<Vec<pengine_control::Evidence>, Problem> {
        let Manager::Daemon(socket) = self.manager.clone() else { return Ok(Vec::new()) };
        if user.rights != Rights::OfProcess && !self.hides_nothing(user).await? {
            return Ok(Vec::new());
        }
        in_background(move || {
            let mut client = Client::connect(&socket)?;
            client.set_patience(Some(PATIENCE))?;
            match client.ask_with(&Request::Evidence, &RequestOptions::default()) {
                Err(ClientError::Refused(_)) => Ok(Vec::new()),
                reply => Ok(reply?.1.evidence),
            }
        })
        .await?
    }

    /// Whether a user sees all that the console itself sees, apart from secrets.
    pub(crate) async fn hides_nothing(&self, user: &User) -> Result<bool, Problem> {
        // Root has the same masks as a user with the same rights, and no list hides anything from it.
        let itself = User { name: "root".to_owned(), rights: user.rights };
        let configuration = || Request::Cib { section: Some("configuration".to_owned()) };
        let of_user = self.ask(user, configuration()).await;
        let Ok(Reply::Cib { xml: of_user, .. }) = of_user else { return Ok(false) };
        match self.ask(&itself, configuration()).await? {
            Reply::Cib { xml, .. } => Ok(xml == of_user),
            other => Err(off_topic(other)),
        }
    }

    /// What a user sees of the present state. Several browsers of the same user share the work.
    pub(crate) async fn view(&self, user: &User) -> Result<Arc<View>, Problem> {
        self.read_view(user, false).await
    }

    /// The same, but read just now. Not everything that changes the state is an event.
    pub(crate) async fn fresh_view(&self, user: &User) -> Result<Arc<View>, Problem> {
        self.read_view(user, true).await
    }

    async fn read_view(&self, user: &User, must_be_new: bool) -> Result<Arc<View>, Problem> {
        let slot = self.views.lock().unwrap_or_else(PoisonError::into_inner).entry(user.clone()).or_default().clone();
        let mut slot = slot.lock().await;
        let moment = *self.moments.borrow();
        // Pacemaker doesn't say when something happens, so its state is always read.
        if let Some(view) = slot.as_ref().filter(|view| !must_be_new && view.moment == moment && self.is_changeable()) {
            return Ok(view.clone());
        }
        let view = match self.manager {
            Manager::Daemon(_) => self.daemon_view(user, moment, slot.as_deref()).await?,
            Manager::Pacemaker => {
                let known = slot.clone();
                in_background(move || pacemaker_view(moment, known.as_deref())).await??
            }
        };
        let view = Arc::new(view);
        *slot = Some(view.clone());
        Ok(view)
    }

    async fn outline(&self, user: &User) -> Result<Outline, Problem> {
        match self.ask(user, Request::Cib { section: Some("resources".to_owned()) }).await? {
            Reply::Cib { xml, version } => Ok(Outline::read(&xml, version)),
            other => Err(off_topic(other)),
        }
    }

    async fn daemon_view(&self, user: &User, moment: u64, known: Option<&View>) -> Result<View, Problem> {
        let read_at = now();
        let [(status, _), (health, details)] =
            self.ask_all(user, [Request::Status, Request::Health], RequestOptions::default()).await?;
        let (Reply::Status(status), Reply::Health(health)) = (status, health) else {
            return Err(Problem::Internal("the daemon answers something else than its state".to_owned()));
        };
        let outline = match known.map(|known| &known.outline).filter(|outline| outline.is_of(status.version)) {
            Some(outline) => outline.clone(),
            None => Arc::new(self.outline(user).await?),
        };
        let mut verdict = from_reply(&health, &details);
        if verdict.has_failures() && health.local_copy.is_none() {
            verdict.add_evidence(&self.evidence(user).await?);
        }
        Ok(View { moment, read_at, status: *status, verdict, local_copy: health.local_copy, outline })
    }
}

/// Whether a request asks for the state of the cluster.
fn is_about_state(request: &Request) -> bool {
    match request {
        Request::OnBehalf { request, .. } => is_about_state(request),
        request => matches!(request, Request::Status | Request::Health),
    }
}

/// The request as one of the user. Whoever has the one-time link may do what the console's own process may.
fn on_behalf(user: &User, request: Request) -> Request {
    if user.rights == Rights::OfProcess {
        return request;
    }
    Request::OnBehalf {
        user: user.name.clone(),
        client: CLIENT.to_owned(),
        may_change: user.rights == Rights::Change,
        request: Box::new(request),
    }
}

fn ask_pacemaker(request: &Request) -> Result<Reply, Problem> {
    match request {
        Request::OnBehalf { request, may_change: true, .. } => ask_pacemaker(request),
        Request::OnBehalf { request, .. } => match ask_pacemaker(request)? {
            Reply::Cib { xml, version } => Ok(Reply::Cib { xml: without_secrets(xml)?, version }),
            other => Err(off_topic(other)),
        },
        Request::Cib { .. } => {
            let xml = live_cib().map_err(|error| Problem::Unreachable(error.to_string()))?;
            let mut cib = EditableCib::parse(&xml).map_err(|error| Problem::Internal(error.to_string()))?;
            record_zone(&mut cib, &local_zone());
            Ok(Reply::Cib { xml: cib.to_xml(), version: Version::default() })
        }
        Request::Outcome { changes } if changes.is_empty() => ask_pacemaker(&Request::Cib { section: None }),
        _ => Err(Problem::Forbidden(
            "The console only shows clusters that Pacemaker runs. Use Pacemaker's own commands to change them.",
        )),
    }
}

/// Pacemaker gives the console all secrets, so it does for a reader what our daemon would do.
fn without_secrets(xml: String) -> Result<String, Problem> {
    let cib = Cib::parse(xml).map_err(|error| Problem::Internal(error.to_string()))?;
    let settings = Settings { now: now(), ..Settings::default() };
    Ok(agents::catalog().secret_names([cib.root()]).view_for(Audience::Reader, &cib, &settings).to_xml())
}

fn pacemaker_view(moment: u64, known: Option<&View>) -> Result<View, Problem> {
    let read_at = now();
    let text = live_cib().map_err(|error| Problem::Unreachable(error.to_string()))?;
    let cib = Cib::parse(text).map(with_assumed_zone).map_err(|error| Problem::Internal(error.to_string()))?;
    let status = pacemaker::status(&cib);
    let known = known.filter(|known| known.status.version == status.version);
    let verdict = known.map_or_else(|| pacemaker::verdict(&cib), |known| known.verdict.clone());
    Ok(View { moment, read_at, outline: Arc::new(Outline::of(&cib, status.version)), status, verdict, local_copy: None })
}

/// Does something that takes a while without keeping other requests waiting.
pub(crate) async fn in_background<T: Send + 'static>(work: impl FnOnce() -> T + Send + 'static) -> Result<T, Problem> {
    tokio::task::spawn_blocking(work).await.map_err(|error| Problem::Internal(error.to_string()))
}

/// The error for a reply that doesn't fit the request.
pub(crate) fn off_topic(reply: Reply) -> Problem {
    ClientError::OffTopic(Box::new(reply)).into()
}
