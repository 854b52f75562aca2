//! A practice cluster with a console of its own.

use std::path::Path;

use pengine::Cib;
use pengine_control::{Change, Client, ClusterStatus, Reply, Request, TransitionState, Version};
use pengine_testing::browser::Page;
use pengine_testing::browser::{RUNTIME, with_browser};
use pengine_testing::wait_for;
use tempfile::TempDir;
use tokio::sync::oneshot;

use crate::client::{Console, run};

/// Three nodes with a web service, which prefers alice, a database and a mail server.
pub const CONFIGURATION: &str = include_str!("cluster.xml");

/// The password of all users.
pub const PASSWORD: &str = "correct horse";

/// A cluster in memory, and a console that shows it.
pub struct Cluster {
    pub console: Console,
    folder: TempDir,
    /// The cluster ends when this is dropped.
    _running: oneshot::Sender<()>,
}

impl Cluster {
    /// Starts the cluster with a configuration, and waits until it has started its services.
    pub fn new(configuration: &str) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let (running, ended) = oneshot::channel::<()>();
        let (cib, socket) = (Cib::parse(configuration).unwrap(), folder.path().join("socket"));
        RUNTIME.spawn(async move { pengine_practice::serve(&cib, socket, async { drop(ended.await) }).await.unwrap() });
        let cluster = Self { console: Console::start(folder.path(), &[]), folder, _running: running };
        let is_ready = |status: &ClusterStatus| {
            status.transition.state == TransitionState::Idle && status.resources.iter().any(|service| service.node.is_some())
        };
        wait_for("running services", || cluster.status().filter(is_ready));
        cluster
    }

    /// What the cluster itself says about its state. None if it doesn't answer yet.
    pub fn status(&self) -> Option<ClusterStatus> {
        match self.ask(&Request::Status)? {
            Reply::Status(status) => Some(*status),
            other => panic!("{other:?}"),
        }
    }

    /// The configuration with the state.
    pub fn cib(&self) -> Cib {
        let Some(Reply::Cib { xml, .. }) = self.ask(&Request::Cib { section: None }) else { panic!("no document") };
        Cib::parse(xml).unwrap()
    }

    /// The present configuration.
    pub fn configuration(&self) -> String {
        self.document().0
    }

    /// The version of the present configuration.
    pub fn version(&self) -> Version {
        self.document().1
    }

    fn document(&self) -> (String, Version) {
        match self.ask(&Request::Cib { section: Some("configuration".to_owned()) }) {
            Some(Reply::Cib { xml, version }) => (xml, version),
            other => panic!("{other:?}"),
        }
    }

    /// Changes the cluster as somebody else would, without the console.
    pub fn change(&self, change: Change) {
        let reply = self.ask(&Request::Change { change, dry_run: false });
        assert!(matches!(reply, Some(Reply::Changed { .. })), "{reply:?}");
    }

    fn ask(&self, request: &Request) -> Option<Reply> {
        Client::connect(&self.folder.path().join("socket")).ok()?.ask(request).ok()
    }

    /// Changes the users of the console.
    pub fn user(&self, words: &[&str]) {
        let output = run(self.folder(), &[&["user"], words].concat(), PASSWORD);
        assert!(output.status.success(), "{output:?}");
    }

    pub fn folder(&self) -> &Path {
        self.folder.path()
    }

    /// The address of a page.
    pub fn url(&self, path: &str) -> String {
        format!("http://{}{path}", self.console.address)
    }

    /// Enters the console by the link that it printed. The overview appears.
    pub async fn enter(&self, page: &Page) {
        page.open(&self.url(&self.console.link)).await;
        page.has("//table[contains(@class, 'board')]").await;
    }
}

/// Runs a test in a browser, with a cluster that has this configuration.
pub fn in_browser(configuration: &str, test: impl AsyncFnOnce(&Page, &Cluster)) {
    with_browser(|| Cluster::new(configuration), test);
}
