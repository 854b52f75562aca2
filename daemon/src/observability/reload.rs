//! Reads the configuration file again, and opens the log again.

use pengine::AgentRecords;
use pengine::cib::EditableCib;
use pengine_control::{Change, CibChange, Refusal, Reply, Request, Version};
use pengine_host::agents::lifted_guards;
use tokio::task::spawn_blocking;
use tracing::{info, warn};

use super::Logging;
use crate::disk::{CibFile, ConfigurationError};
use crate::inbox::Inbox;

/// How often a reload is tried if other changes come first.
const ATTEMPTS: usize = 10;

/// The result of reading the file again.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Reloaded {
    /// The file has not changed.
    Unchanged,
    /// Its text is the configuration from now on.
    Replaced(Version),
}

/// Why the configuration has not changed.
#[derive(Debug, thiserror::Error)]
enum ReloadError {
    /// The file can't be read.
    #[error(transparent)]
    File(#[from] ConfigurationError),
    /// The node refuses the text.
    #[error("{0}")]
    Refused(#[from] Refusal),
    /// Reading was cut short.
    #[error("reading the file was cut short: {0}")]
    CutShort(#[from] tokio::task::JoinError),
}

/// What is read again at SIGHUP.
#[derive(Debug)]
pub struct Reloader {
    /// Where the configuration goes.
    pub inbox: Inbox,
    /// The configuration file.
    pub file: Option<CibFile>,
    /// The logs. Their file may have been renamed.
    pub logging: Logging,
}

impl Reloader {
    /// Opens the log again, and starts to read the configuration file. Needs a runtime.
    pub fn begin(&self) {
        if let Err(error) = self.logging.reopen() {
            warn!("the log can't be reopened: {error}");
        }
        let Some(file) = self.file.clone() else { return };
        let inbox = self.inbox.clone();
        tokio::spawn(async move {
            let path = file.file().display().to_string();
            match reload(inbox, file).await {
                Ok(Reloaded::Unchanged) => info!("{path} says nothing new"),
                Ok(Reloaded::Replaced(version)) => info!("{path} is the configuration from now on, with version {version}"),
                Err(error) => warn!("the configuration stays as it is: {error}"),
            }
        });
    }
}

/// Reads the file. If its text is new, it replaces the configuration.
async fn reload(inbox: Inbox, file: CibFile) -> Result<Reloaded, ReloadError> {
    let reader = file.clone();
    let read = spawn_blocking(move || reader.read().map(|text| reader.has_changed(&text).then_some(text)));
    let Some(xml) = read.await?? else { return Ok(Reloaded::Unchanged) };
    let mut attempt = 1;
    let version = loop {
        match replace(&inbox, xml.clone()).await {
            Err(ReloadError::Refused(Refusal::Stale { .. })) if attempt < ATTEMPTS => attempt += 1,
            result => break result?,
        }
    };
    if let Err(error) = spawn_blocking(move || file.remember(&xml)).await? {
        warn!("the configuration's file will be taken for a new one next time: {error}");
    }
    Ok(Reloaded::Replaced(version))
}

/// Replaces the configuration, unless it changes meanwhile: an agent may just have recorded something.
async fn replace(inbox: &Inbox, new: String) -> Result<Version, ReloadError> {
    let (live, base) = match inbox.request(Request::Cib { section: None }).await {
        Reply::Cib { xml, version } => (xml, Some(version)),
        reply => return Err(refusal(reply).into()),
    };
    let xml = spawn_blocking(move || with_records(&live, new)).await??;
    match inbox.request(Request::Change { change: Change::Cib(CibChange::Replace { xml, base }), dry_run: false }).await {
        Reply::Changed { version } => Ok(version),
        reply => Err(refusal(reply).into()),
    }
}

/// Gives a new configuration what agents have recorded in the live one (LANG-12a).
fn with_records(live: &str, mut new: String) -> Result<String, Refusal> {
    let parse = |xml: &str| EditableCib::parse(xml).map_err(|error| Refusal::Invalid { reason: error.to_string() });
    let live = parse(live)?;
    let records = AgentRecords::keep_in_xml(&live, &mut new);
    if let Some(remark) = lifted_guards(live.root(), parse(&new)?.root()).pop() {
        return Err(Refusal::Invalid { reason: remark.text });
    }
    records.notes().iter().for_each(|note| info!("{note}"));
    Ok(new)
}

/// Why an answer is not the expected one.
fn refusal(reply: Reply) -> Refusal {
    match reply {
        Reply::Refused(refusal) => refusal,
        reply => Refusal::Invalid { reason: format!("unexpected answer: {reply:?}") },
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use crate::disk::Store;
    use crate::inbox::{InboxReceiver, Input};

    /// Answers each change, and counts them.
    async fn answer(mut receiver: InboxReceiver, reply: Reply) -> usize {
        let mut changes = 0;
        while let Some(Input::Request(request, answer)) = receiver.inputs.recv().await {
            if matches!(request, Request::Change { dry_run: false, .. }) {
                changes += 1;
                answer.send(reply.clone()).unwrap();
            } else {
                answer.send(Reply::Cib { xml: crate::disk::EMPTY.to_owned(), version: Version::default() }).unwrap();
            }
        }
        changes
    }

    /// Reloads a file while DRBD adds its constraint. Also returns the configuration at the end.
    async fn reload_while_a_guard_is_added(text: &str) -> (Result<Reloaded, ReloadError>, String) {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("cib.crm");
        let (store, _) = Store::open(folder.path(), 10).unwrap();
        std::fs::write(&path, text).unwrap();
        let (inbox, mut receiver) = Inbox::new();
        let core = tokio::spawn(async move {
            let xml_of = |text: &str| pengine::crm_language::parse(text).unwrap().0.to_xml();
            let mut earlier = Some((xml_of("primitive db Dummy"), Version::default()));
            let mut live = xml_of("primitive db Dummy\nlocation drbd-fence-by-handler-r0-db db -inf: a");
            let present = Version { epoch: 1, ..Version::default() };
            while let Some(Input::Request(request, answer)) = receiver.inputs.recv().await {
                let reply = match request {
                    Request::Change { change: Change::Cib(CibChange::Replace { base: Some(base), .. }), .. }
                        if base != present =>
                    {
                        Reply::Refused(Refusal::Stale { base, present })
                    }
                    Request::Change { change: Change::Cib(CibChange::Replace { xml, .. }), .. } => {
                        live = xml;
                        Reply::Changed { version: present }
                    }
                    _ => {
                        let (xml, version) = earlier.take().unwrap_or_else(|| (live.clone(), present));
                        Reply::Cib { xml, version }
                    }
                };
                answer.send(reply).unwrap();
            }
            live
        });
        (reload(inbox, CibFile::new(path, &store)).await, core.await.unwrap())
    }

    #[tokio::test]
    async fn a_reload_keeps_a_ban_that_guards_data() {
        let (result, live) = reload_while_a_guard_is_added("primitive db Dummy\nprimitive web apache").await;
        assert!(result.is_ok() && live.contains("apache") && live.contains("drbd-fence-by-handler"), "{result:?}: {live}");

        let (result, live) = reload_while_a_guard_is_added("primitive web apache").await;
        assert!(result.unwrap_err().to_string().contains("also lifts drbd-fence-by-handler-r0-db"));
        assert!(!live.contains("apache") && live.contains("drbd-fence-by-handler"), "{live}");
    }

    #[tokio::test]
    async fn a_file_is_taken_when_it_is_news_and_the_core_wants_it() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("cib.xml");
        let (store, _) = Store::open(folder.path(), 10).unwrap();
        let file = CibFile::new(path.clone(), &store);
        std::fs::write(&path, crate::disk::EMPTY).unwrap();

        let (inbox, receiver) = Inbox::new();
        let refusal = Refusal::Invalid { reason: "no".to_owned() };
        let core = tokio::spawn(answer(receiver, Reply::Refused(refusal)));
        assert!(matches!(reload(inbox, file.clone()).await, Err(ReloadError::Refused(_))));
        assert_eq!(core.await.unwrap(), 1);

        let (inbox, receiver) = Inbox::new();
        let version = Version { epoch: 7, ..Version::default() };
        let core = tokio::spawn(answer(receiver, Reply::Changed { version }));
        assert_eq!(reload(inbox.clone(), file.clone()).await.unwrap(), Reloaded::Replaced(version));
        assert_eq!(reload(inbox.clone(), file.clone()).await.unwrap(), Reloaded::Unchanged);
        std::fs::remove_file(&path).unwrap();
        assert!(matches!(reload(inbox, file).await, Err(ReloadError::File(_))));
        assert_eq!(core.await.unwrap(), 1);
    }
}
