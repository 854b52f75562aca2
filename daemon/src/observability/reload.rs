//! Reads the configuration file again, and opens the log again.
//!
//! Scripts send the same signal to rotate the log. So a reload overwrites nothing but what the file itself had said, and removes nothing.

use pengine::cib::edit::keep_first_stickiness;
use pengine::cib::{EditableCib, ElementRef};
use pengine::crm_language::have_same_settings;
use pengine::{AgentRecords, CibError, KeptHolds, dissolved_with_live_settings, keep_live_settings, removed_elements};
use pengine_control::{Change, CibChange, Refusal, Reply, Request, Version};
use pengine_controller::verdict::short_list;
use tokio::task::spawn_blocking;
use tracing::{info, warn};

use super::Logging;
use crate::disk::{CibFile, ConfigurationError};
use crate::inbox::Inbox;

/// How often a reload is tried if other changes come first.
const ATTEMPTS: usize = 10;
const ADVICE: &str = "To load the file anyway, use 'pengine configure apply', or 'pengine cib replace --force' for XML";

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
    /// A text is no CIB.
    #[error(transparent)]
    Cib(#[from] CibError),
    #[error("it was changed in another way since the file was last read, and the file might undo that. {ADVICE}")]
    Overtaken,
    #[error("the file would remove {0}. {ADVICE}")]
    Removes(String),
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
    let read = spawn_blocking(move || Ok::<_, ConfigurationError>((reader.last_read()?, reader.read()?)));
    let (last, xml) = read.await??;
    if last == xml {
        return Ok(Reloaded::Unchanged);
    }
    let mut attempt = 1;
    let version = loop {
        match replace(&inbox, last.clone(), xml.clone()).await {
            Err(ReloadError::Refused(Refusal::Stale { .. })) if attempt < ATTEMPTS => attempt += 1,
            result => break result?,
        }
    };
    if let Err(error) = spawn_blocking(move || file.remember(&xml)).await? {
        warn!("the text of the configuration's file can't be kept, so the next reload will be refused: {error}");
    }
    Ok(Reloaded::Replaced(version))
}

/// Replaces the configuration, unless it changes meanwhile: an agent may just have recorded something.
async fn replace(inbox: &Inbox, last: String, new: String) -> Result<Version, ReloadError> {
    let (live, base) = match inbox.request(Request::Cib { section: None }).await {
        Reply::Cib { xml, version } => (xml, Some(version)),
        reply => return Err(refusal(reply).into()),
    };
    let xml = spawn_blocking(move || reloaded(&live, &last, &new)).await??;
    match inbox.request(Request::Change { change: Change::Cib(CibChange::Replace { xml, base }), dry_run: false }).await {
        Reply::Changed { version } => Ok(version),
        reply => Err(refusal(reply).into()),
    }
}

/// The configuration after the file has changed from `last` to `new`.
fn reloaded(live: &str, last: &str, new: &str) -> Result<String, ReloadError> {
    let live = EditableCib::parse(live)?;
    let (last, _) = applied(&live, last)?;
    if !have_same_settings(&last, &live) {
        return Err(ReloadError::Overtaken);
    }
    let (new, notes) = applied(&live, new)?;
    let removed = [removed_elements(&live, &new), dissolved_with_live_settings(&live, &new)].concat();
    if !removed.is_empty() {
        return Err(ReloadError::Removes(short_list(removed.iter().map(String::as_str))));
    }
    notes.iter().for_each(|note| info!("{note}"));
    Ok(new.to_xml_without_status())
}

/// A file's configuration with all that belongs to the running cluster (LANG-12b), and the notes on that.
fn applied(live: &EditableCib, xml: &str) -> Result<(EditableCib, Vec<String>), CibError> {
    let mut cib = EditableCib::parse(xml)?;
    // The cluster adds the nodes that a file lacks, and gives them their ids.
    let section = cib.section_mut("nodes");
    for node in live.section("nodes").into_iter().flat_map(ElementRef::children) {
        let same =
            cib.element(section).children().find(|own| own.attr("uname") == node.attr("uname")).map(ElementRef::element_id);
        match (same, node.id()) {
            (Some(same), Some(id)) => cib.tree_mut().set(same, "id", id),
            (Some(_), None) => {}
            (None, _) => _ = cib.tree_mut().add_copy(Some(section), node),
        }
    }
    keep_first_stickiness(live, &mut cib);
    let mut notes = AgentRecords::keep(live, &mut cib).notes();
    let overruled = Vec::from_iter(keep_live_settings(live, &mut cib)).join(", ");
    if !overruled.is_empty() {
        notes.push(format!("the running cluster decides about these, so the file's values are ignored: {overruled}"));
    }
    notes.extend(KeptHolds::keep(live, &mut cib).note());
    Ok((cib, notes))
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
    use crate::inbox::{InboxReceiver, Incoming};

    const LAST: &str = "primitive db Dummy\nprimitive web Dummy";

    fn xml_of(text: &str) -> String {
        pengine::crm_language::parse(text).unwrap().0.to_xml()
    }

    /// Changes the file from [`LAST`] to a text, and reloads it twice. The configuration becomes `live` just after the first query.
    /// Also returns the configuration at the end.
    async fn reload_into(live: &str, text: &str) -> ([Result<Reloaded, ReloadError>; 2], String) {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("cib.crm");
        let (store, _) = Store::open(folder.path(), 10).unwrap();
        std::fs::write(&path, text).unwrap();
        let file = CibFile::new(path, &store);
        file.remember(&xml_of(LAST)).unwrap();
        let (inbox, receiver) = Inbox::new();
        let core = tokio::spawn(answer(receiver, xml_of(live)));
        ([reload(inbox.clone(), file.clone()).await, reload(inbox, file).await], core.await.unwrap())
    }

    async fn answer(mut receiver: InboxReceiver, mut live: String) -> String {
        let mut earlier = Some((xml_of(LAST), Version::default()));
        let present = Version { epoch: 1, ..Version::default() };
        while let Some(Incoming::Call(call, answer)) = receiver.inputs.recv().await {
            let reply = match pengine_controller::protocol::request_of(call.what, false) {
                Request::Change { change: Change::Cib(CibChange::Replace { base: Some(base), .. }), .. } if base != present => {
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
            answer.send(reply.into()).unwrap();
        }
        live
    }

    #[tokio::test]
    async fn a_reload_keeps_what_belongs_to_the_running_cluster() {
        let live = format!(
            "node 1: a attributes standby=on\n{LAST} meta target-role=Stopped\nlocation drbd-fence-by-handler-r0-db db -inf: a\n\
             property dc-version=3 maintenance-mode=true"
        );
        let (results, live) = reload_into(&live, &format!("{LAST}\nprimitive www apache")).await;
        assert!(matches!(results, [Ok(Reloaded::Replaced(_)), Ok(Reloaded::Unchanged)]), "{results:?}");
        for word in ["apache", "standby", "Stopped", "drbd-fence-by-handler", "maintenance-mode"] {
            assert!(live.contains(word), "{word}: {live}");
        }
    }

    #[tokio::test]
    async fn a_reload_undoes_no_other_change() {
        for change in [" params state=/run/web", "\nprimitive mail Dummy", "\nproperty batch-limit=3"] {
            let (results, live) = reload_into(&format!("{LAST}{change}"), &format!("{LAST}\nprimitive www apache")).await;
            assert!(matches!(results, [Err(ReloadError::Overtaken), Err(ReloadError::Overtaken)]), "{change}: {results:?}");
            assert!(!live.contains("apache"), "{live}");
        }
    }

    #[tokio::test]
    async fn a_reload_removes_nothing() {
        let ([result, _], live) = reload_into(LAST, "primitive db Dummy").await;
        assert!(result.unwrap_err().to_string().contains("would remove web"));
        assert_eq!(live, xml_of(LAST));
    }
}
