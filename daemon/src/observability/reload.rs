//! Reads the configuration file again, and opens the log again.

use pengine::AgentRecords;
use pengine::cib::EditableCib;
use pengine_control::{Change, CibChange, Refusal, Reply, Request, Version};
use tokio::task::spawn_blocking;
use tracing::{info, warn};

use super::Logging;
use crate::disk::{CibFile, ConfigurationError};
use crate::inbox::Inbox;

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
    let live = match inbox.request(Request::Cib { section: None }).await {
        Reply::Cib { xml, .. } => xml,
        reply => return Err(refusal(reply).into()),
    };
    let mut new = xml.clone();
    let with_records = spawn_blocking(move || {
        let live = EditableCib::parse(&live).map_err(|error| Refusal::Invalid { reason: error.to_string() })?;
        AgentRecords::keep_in_xml(&live, &mut new).notes().iter().for_each(|note| info!("{note}"));
        Ok::<_, Refusal>(new)
    });
    let change = Change::Cib(CibChange::Replace { xml: with_records.await??, base: None });
    match inbox.request(Request::Change { change, dry_run: false }).await {
        Reply::Changed { version } => {
            if let Err(error) = spawn_blocking(move || file.remember(&xml)).await? {
                warn!("the configuration's file will be taken for a new one next time: {error}");
            }
            Ok(Reloaded::Replaced(version))
        }
        reply => Err(refusal(reply).into()),
    }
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

    #[tokio::test]
    async fn a_file_is_taken_when_it_is_news_and_the_core_wants_it() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("cib.xml");
        let (store, _) = Store::open(folder.path(), 10).unwrap();
        let file = CibFile::new(path.clone(), &store);
        std::fs::write(&path, "<cib/>").unwrap();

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
