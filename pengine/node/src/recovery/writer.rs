//! Keeps the memo up to date. An event adds only what it has changed about this node.

use pengine_controller::core::{Document, NodeMemo, NodeNote, Now, Progress, Settings, SharedChange, SharedState, StateChange};
use pengine_controller::worker::{Worker, WorkerEffect};

use super::{AcceptedUpdate, KnownTickets, Memo, MemoEntry, UpdateChanges};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Stage {
    /// The node has no state yet.
    Starting,
    /// The document doesn't have the node's state yet, so that of the earlier daemon's memo stays.
    Inheriting,
    Member,
    Over,
}

#[derive(Debug, Clone)]
pub(crate) struct MemoWriter {
    /// A member's state is in its document and its worker, and only its devices are here.
    memo: Memo,
    stage: Stage,
    notes: Vec<NodeNote>,
    progress: Progress,
    /// The accepted updates as the last entry has left them, if they have changed since.
    written_updates: Option<Vec<AcceptedUpdate>>,
    needs_snapshot: bool,
}

impl MemoWriter {
    pub(crate) fn new(settings: &Settings) -> Self {
        let Settings { node: name, node_id, has_cluster, run_id: series, .. } = settings.clone();
        let memo = Memo { name, id: Some(node_id), has_cluster, series, ..Memo::default() };
        Self {
            memo,
            stage: Stage::Starting,
            notes: Vec::new(),
            progress: Progress::default(),
            written_updates: None,
            needs_snapshot: false,
        }
    }

    /// Goes on with the memo of a crashed daemon, and lets a new worker continue its operations.
    pub(crate) fn inherit(&mut self, mut memo: Memo, now: Now, worker: &mut Worker) -> Vec<WorkerEffect> {
        let mut effects = Vec::new();
        if memo.is_given_up {
            // The cluster has no count of the earlier reports, so a new series begins.
            memo.series.clone_from(&self.memo.series);
        } else {
            effects = worker.resume_instances(&memo.state.work);
        }
        effects.extend(worker.resume(now, &mut memo.state.work));
        worker.take_notes();
        (self.memo, self.stage, self.needs_snapshot) = (memo, Stage::Inheriting, true);
        effects
    }

    pub(crate) fn memo(&self) -> &Memo {
        &self.memo
    }

    /// The memo of the crashed daemon, until the cluster has taken the node in.
    pub(crate) fn inherited(&self) -> Option<&Memo> {
        (self.stage == Stage::Inheriting).then_some(&self.memo)
    }

    pub(crate) fn has_joined(&self) -> bool {
        matches!(self.stage, Stage::Member | Stage::Over)
    }

    /// From now on, the document has the node's state.
    pub(crate) fn join(&mut self) {
        if self.stage != Stage::Over {
            self.memo.state.devices = std::mem::take(&mut self.memo.state).devices;
            self.memo.is_given_up = false;
            (self.stage, self.needs_snapshot) = (Stage::Member, true);
        }
    }

    /// A term has begun without the inherited state, so no later one may continue with it.
    pub(crate) fn give_up_state(&mut self) {
        (self.memo.is_given_up, self.needs_snapshot) = (true, true);
    }

    pub(crate) fn want_snapshot(&mut self) {
        self.needs_snapshot = true;
    }

    pub(crate) fn note_state_change(&mut self, change: &StateChange, document: &Document) {
        if !self.has_joined() && matches!(change, StateChange::Members { membership, .. } if membership.has(&self.memo.name)) {
            self.join();
        }
        self.memo.state.follow_devices(&self.memo.name, change);
        self.note(|name| NodeNote::of_state(change, name, document));
    }

    pub(crate) fn note_shared_change(&mut self, change: &SharedChange, document: &Document) {
        self.note(|name| NodeNote::of_shared(change, name, document));
    }

    /// Notes the shared state with which a term begins, as far as the next daemon needs it.
    pub(crate) fn note_term(&mut self, shared: &SharedState) {
        self.note(|_| Some(NodeNote::Successions(shared.successions.clone())));
    }

    /// A snapshot that is due will have the change anyway.
    fn note(&mut self, note: impl FnOnce(&str) -> Option<NodeNote>) {
        if self.stage == Stage::Member && !self.needs_snapshot {
            self.notes.extend(note(&self.memo.name));
        }
    }

    /// Notes what only a node of a cluster has.
    pub(crate) fn note_cluster(
        &mut self,
        progress: Progress,
        tickets: Option<KnownTickets>,
        is_start_state_due: bool,
        accepted: Vec<AcceptedUpdate>,
    ) {
        self.progress = progress;
        if !self.notes.is_empty() {
            self.notes.push(NodeNote::Progress(progress));
        }
        self.needs_snapshot |= (&tickets, is_start_state_due) != (&self.memo.tickets, self.memo.is_start_state_due);
        self.written_updates.get_or_insert(std::mem::replace(&mut self.memo.accepted, accepted));
        (self.memo.tickets, self.memo.is_start_state_due) = (tickets, is_start_state_due);
    }

    /// The node has left in order or was fenced, so the next daemon begins anew.
    pub(crate) fn end(&mut self) {
        (self.stage, self.needs_snapshot) = (Stage::Over, true);
    }

    /// What the memo lacks since the last call.
    pub(crate) fn take(&mut self, document: &Document, shared: &SharedState, worker: &mut Worker) -> Option<MemoEntry> {
        let (work, notes) = (worker.take_notes(), std::mem::take(&mut self.notes));
        let is_whole = std::mem::take(&mut self.needs_snapshot);
        let accepted = self.written_updates.take().and_then(|written| UpdateChanges::between(&written, &self.memo.accepted));
        if self.stage == Stage::Inheriting {
            for note in &work {
                self.memo.state.work.apply(note.clone());
            }
        }
        let snapshot = match self.stage {
            Stage::Over if is_whole => Memo::default(),
            Stage::Starting | Stage::Over => return None,
            Stage::Inheriting if is_whole => self.memo.clone(),
            Stage::Member if is_whole => {
                let mut state = NodeMemo::of(&self.memo.name, document, shared, worker.memo(), self.progress);
                state.devices.clone_from(&self.memo.state.devices);
                Memo { state, ..self.memo.clone() }
            }
            Stage::Inheriting | Stage::Member => {
                let notes: Vec<NodeNote> = work.into_iter().map(NodeNote::Work).chain(notes).collect();
                return (!notes.is_empty() || accepted.is_some()).then_some(MemoEntry::Changes(notes, accepted));
            }
        };
        Some(MemoEntry::Snapshot(Box::new(snapshot)))
    }
}
