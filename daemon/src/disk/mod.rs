//! Keeps the configuration and the inputs of transitions on disk, and locks the state folder.

mod action_log;
mod archive;
mod cib_file;
mod damage;
mod destroyed;
mod evidence;
mod folder;
pub(crate) mod generations;
mod instances;
mod lock;
mod notices;
mod open_saves;
mod pacemaker_file;
mod previous_mode;
mod record;
#[cfg(test)]
mod released_state;
mod retirement;
mod runtime_file;
mod runtime_writer;
pub(crate) mod shared_inputs;
mod standalone_fencing;
mod store;
mod writer_end;

use std::collections::VecDeque;
use std::io;
use std::path::Path;
use std::sync::mpsc as std_mpsc;
use std::time::{Duration, Instant};

pub use action_log::append_to_action_log;
pub(crate) use action_log::{ActionLogWriter, action_logs_since, is_action_log_full};
pub use archive::Archive;
pub(crate) use archive::saved_inputs;
pub use cib_file::{CibFile, ConfigurationError, EMPTY, first_configuration};
pub(crate) use damage::hold_after_damage;
pub(crate) use destroyed::set_aside;
pub(crate) use evidence::EvidenceStore;
pub(crate) use generations::saved_configurations;
pub use instances::InstanceStore;
pub use lock::{Lock, LockError};
use open_saves::{OpenSaves, is_older};
pub(crate) use pacemaker_file::PacemakerFile;
use pengine_control::Version;
use pengine_controller::core::{NO_TRANSITION, Successions, Tickets, TransitionInput};
use pengine_node::Input;
use pengine_node::stored::{NewestGeneration, TermRecord};
use pengine_node::term::LastTerm;
pub use previous_mode::PreviousMode;
pub(crate) use record::{Checkpoint, Line, RecordStore};
pub(crate) use retirement::{forget_secrets, masked_input};
pub use runtime_file::{RUNTIME_FOLDER, RuntimeFile};
pub(crate) use runtime_writer::{RuntimeChange, RuntimeWriter};
pub(crate) use standalone_fencing::take_back_disabled_fencing;
pub use store::{Loaded, Skipped, Store, StoreError};
use tokio::sync::mpsc;
use tokio::task::{JoinHandle, spawn_blocking};
use tracing::{error, info, warn};

use crate::inbox::Inbox;

/// The folder of configurations in a state folder.
const CONFIGURATION: &str = "configuration";
/// The directory of inputs in a state directory.
const INPUTS: &str = "inputs";

/// How many inputs of transitions may wait to be written. Further ones are dropped, so that a slow disk doesn't fill the
/// memory.
const MAX_WAITING_INPUTS: usize = 32;

/// After a save that has taken so long, further writes wait until the disk has had nothing to do for [`QUIET_TIME`].
const SLOW_SAVE: Duration = Duration::from_secs(1);
const QUIET_TIME: Duration = Duration::from_secs(10);

/// Something to save.
#[derive(Debug)]
enum SaveRequest {
    Configuration(Version, String),
    Aside(Version, String),
    Term(LastTerm),
    Tickets(Tickets),
    Successions(Successions),
}

/// Writes what the node wants to keep, in threads beside the event loop, and in the order of the requests.
#[derive(Debug)]
pub struct Disk {
    saves: std_mpsc::Sender<SaveRequest>,
    saving: JoinHandle<()>,
    inputs: mpsc::Sender<TransitionInput>,
    archiving: JoinHandle<()>,
}

impl Disk {
    /// Starts to write. The results go to the inbox. `copy` is Pacemaker's file to keep up to date, with its first configuration.
    pub(crate) fn start(store: Store, archive: Archive, inbox: Inbox, copy: Option<(PacemakerFile, String)>) -> Self {
        let (saves, waiting) = std_mpsc::channel();
        let saving = spawn_blocking(move || save_all(store, &waiting, &inbox, copy));
        let (inputs, waiting) = mpsc::channel(MAX_WAITING_INPUTS);
        let archiving = spawn_blocking(move || archive_all(archive, waiting));
        Self { saves, saving, inputs, archiving }
    }

    /// Saves a configuration. [`Input::Saved`] brings the result.
    pub fn save(&self, version: Version, xml: String) {
        self.keep(SaveRequest::Configuration(version, xml));
    }

    /// Keeps a replaced configuration.
    pub fn keep_aside(&self, version: Version, xml: String) {
        self.keep(SaveRequest::Aside(version, xml));
    }

    /// Keeps a term, before everything that is saved after it.
    pub fn keep_term(&self, last: LastTerm) {
        self.keep(SaveRequest::Term(last));
    }

    /// Keeps the tickets of a cluster, also over a reboot.
    pub(crate) fn keep_tickets(&self, tickets: Tickets) {
        self.keep(SaveRequest::Tickets(tickets));
    }

    /// Keeps the successions of daemons, also over a reboot.
    pub(crate) fn keep_successions(&self, successions: Successions) {
        self.keep(SaveRequest::Successions(successions));
    }

    fn keep(&self, what: SaveRequest) {
        if let Err(lost) = self.saves.send(what) {
            error!("{:?} is lost: nothing is saved any more", lost.0);
        }
    }

    /// Keeps the input of a transition.
    pub fn archive(&self, input: TransitionInput) {
        let transition = input.transition;
        if self.inputs.try_send(input).is_err() {
            warn!("the input of transition {transition} is not kept: too many are waiting");
        }
    }

    /// Waits until everything is written, unless the disk hangs.
    pub async fn close(self) {
        drop((self.saves, self.inputs));
        tokio::join!(
            writer_end::wait(self.saving, "the configuration"),
            writer_end::wait(self.archiving, "the inputs of transitions")
        );
    }
}

fn save_all(
    mut store: Store,
    waiting: &std_mpsc::Receiver<SaveRequest>,
    inbox: &Inbox,
    mut copy: Option<(PacemakerFile, String)>,
) {
    let update = |copy: &Option<(PacemakerFile, String)>, store: &Store| {
        if let Some((file, xml)) = copy {
            file.update(store, xml);
        }
    };
    let (mut open_saves, unacknowledged) = OpenSaves::of(&store);
    if let Some(change) = unacknowledged {
        warn!("the last daemon ended while it was saving change {change}, and never acknowledged it");
        notices::post_unacknowledged(inbox, change);
    }
    update(&copy, &store);
    let mut record = TermRecord::new(store.term());
    let mut newest = NewestGeneration::default();
    let mut queue = VecDeque::new();
    let mut tidy_after = None;
    loop {
        // No change waits for these writes, so they yield to all others (EXEC-38).
        if queue.is_empty()
            && let Some(quiet_time) = tidy_after
        {
            match waiting.recv_timeout(quiet_time) {
                Ok(what) => queue.push_back(what),
                Err(_) => {
                    tidy_after = None;
                    OpenSaves::sync(&store);
                    update(&copy, &store);
                }
            }
        }
        let Some(what) = queue.pop_front().or_else(|| waiting.recv().ok()) else { break };
        match what {
            SaveRequest::Configuration(mut version, mut xml) => {
                // A disk that is behind would never catch up if it wrote each version. A later one has all changes of the earlier ones,
                // and the cluster no longer waits for those.
                let mut answered = vec![version];
                queue.extend(waiting.try_iter());
                while matches!(queue.front(), Some(SaveRequest::Configuration(next, _)) if !is_older(*next, version))
                    && let Some(SaveRequest::Configuration(next, next_xml)) = queue.pop_front()
                {
                    (version, xml) = (next, next_xml);
                    answered.push(version);
                }
                let began = Instant::now();
                let saved = open_saves.save(&mut store, version, &xml);
                if newest.must_go_after(version, saved.is_ok())
                    && let Err(error) = store.remove_newest()
                {
                    error!(
                        "the newest configuration in {} never took effect, and can't be removed ({error}). Remove it before pengined \
                         starts again on this node",
                        store.folder().display()
                    );
                }
                let is_saved = saved.is_ok();
                let result = record.configuration_saved(saved, |last| store.keep_term(last));
                let result = result.map_err(|error| not_saved(&error, store.folder()));
                queue.extend(waiting.try_iter());
                // If the node has given up on a slow disk, the configuration that is in effect is waiting behind this one.
                let is_withdrawn =
                    queue.iter().any(|next| matches!(next, SaveRequest::Configuration(next, _) if is_older(*next, version)));
                if !is_withdrawn {
                    OpenSaves::close(&store);
                }
                for version in answered {
                    inbox.send_blocking(Input::Saved(version, result.clone()));
                }
                if is_saved {
                    copy = copy.map(|(file, _)| (file, xml));
                    tidy_after = Some(if began.elapsed() < SLOW_SAVE { Duration::ZERO } else { QUIET_TIME });
                }
            }
            SaveRequest::Aside(version, xml) => match store.keep_aside(&xml) {
                Ok(path) => {
                    warn!("configuration {version}, which was replaced, is kept in {}", path.display());
                    notices::post_aside(inbox, &path);
                }
                Err(error) => {
                    error!("configuration {version}, which was replaced, can't be kept: {error}");
                    // The generations still have it.
                    store.newest().into_iter().for_each(|path| notices::post_aside(inbox, path));
                }
            },
            SaveRequest::Term(last) => {
                if let Err(error) = record.keep_term(last, |last| store.keep_term(last)) {
                    error!("the number of the present term can't be kept: {error}");
                }
            }
            SaveRequest::Tickets(tickets) => {
                if let Err(error) = store.keep_tickets(&tickets) {
                    warn!("the tickets can't be kept for the next run of the daemon: {error}");
                }
            }
            SaveRequest::Successions(successions) => {
                if let Err(error) = store.keep_successions(&successions) {
                    warn!("the record of fenced nodes can't be kept for the next run of the daemon: {error}");
                }
            }
        }
    }
    // As under Pacemaker, an edit of the file while the cluster runs has no effect.
    update(&copy, &store);
}

/// Why a configuration could not be saved, and what to do about it.
fn not_saved(error: &io::Error, folder: &Path) -> String {
    match error.kind() {
        io::ErrorKind::StorageFull | io::ErrorKind::QuotaExceeded => {
            format!("the disk is full; make room for {}. What runs goes on meanwhile", folder.display())
        }
        _ => error.to_string(),
    }
}

fn archive_all(mut archive: Archive, mut waiting: mpsc::Receiver<TransitionInput>) {
    while let Some(input) = waiting.blocking_recv() {
        let transition = input.transition;
        match archive.keep_input(&input) {
            Ok(Some(path)) if transition == NO_TRANSITION => info!("the state is kept in {}", path.display()),
            Ok(Some(path)) => info!("the input of transition {transition} is kept in {}", path.display()),
            Ok(None) => {}
            Err(error) => warn!("the input of transition {transition} is not kept: {error}"),
        }
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use crate::inbox::Incoming;

    #[tokio::test]
    async fn configurations_are_saved_in_order_and_then_reported() {
        let folder = tempfile::tempdir().unwrap();
        let (store, _) = Store::open(folder.path(), 10).unwrap();
        let archive = Archive::open(folder.path(), 10).unwrap();
        let (inbox, mut receiver) = Inbox::new();
        let disk = Disk::start(store, archive, inbox, None);
        let versions: Vec<Version> = (1..=20).map(|epoch| Version { epoch, ..Version::default() }).collect();
        for &version in &versions {
            disk.save(version, format!("<cib epoch=\"{}\"/>", version.epoch));
            disk.archive(TransitionInput { transition: version.epoch, parts: pengine::TextPart::split("<cib/>") });
        }
        for &version in &versions {
            let Some(Incoming::Input(told)) = receiver.inputs.recv().await else { unreachable!() };
            assert_eq!(told, Input::Saved(version, Ok(())));
        }
        disk.close().await;
        let (_, loaded) = Store::open(folder.path(), 10).unwrap();
        assert_eq!(loaded.document.as_deref(), Some("<cib epoch=\"20\"/>"));
    }

    #[test]
    fn a_folder_of_an_earlier_version_is_read_whole() {
        let state = tempfile::tempdir().unwrap();
        let [configuration, inputs] = [CONFIGURATION, "inputs"].map(|name| state.path().join(name));
        [&configuration, &inputs].iter().for_each(|folder| std::fs::create_dir(folder).unwrap());
        let cib = "<cib validate-with=\"pacemaker-4.0\" epoch=\"7\"/>\n";
        let digest = "36fd7542c3b408eca77a17736b7e22420c65196d2272960d4dab999e5080e61f";
        let files = [
            ("generation-00000007.xml", format!("{cib}\n<!-- sha256 {digest} -->\n")),
            ("term", "{\"number\":3,\"coordinator\":2,\"origin\":9,\"quorate\":3}\n".to_owned()),
        ];
        files.iter().for_each(|(name, text)| std::fs::write(configuration.join(name), text).unwrap());
        let old_input = inputs.join("pe-input-000123-transition-7.bz2");
        std::fs::write(&old_input, pengine_host::files::pack_bzip2(cib).unwrap()).unwrap();

        let (store, loaded) = Store::open(state.path(), 10).unwrap();
        assert_eq!(loaded, Loaded { document: Some(cib.to_owned()), skipped: Vec::new() });
        assert_eq!(store.term().map(|last| (last.term.number, last.quorate)), Some((3, Some(3))));
        let mut archive = Archive::open(state.path(), 2).unwrap();
        let new_input = archive.keep(1, cib).unwrap().unwrap();
        assert_eq!(new_input, inputs.join("pe-input-000124-transition-1.xml.gz"));
        assert_eq!([&old_input, &new_input].map(|input| pengine_host::files::read(input).unwrap()), [cib, cib]);
        archive.keep(2, cib).unwrap();
        assert!(!old_input.exists() && new_input.exists(), "the oldest input is removed first");
    }
}
