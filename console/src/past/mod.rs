//! What the cluster did and why, from the inputs that its scheduler saved on this machine.

mod headline;
mod inputs;
mod places;

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::SystemTime;

use pengine::crm_language::{CommandChange, difference};
use pengine::history::{ActionLog, Cause, Decision, Moment, NodeChange, Selection, Timeline, causes};
use pengine::report::document::{NodeVerb, PlannedAction};
use pengine::{Settings, Snapshot};
use pengine_controller::verdict::status_of;
use pengine_host::pacemaker::SavedInput;

use crate::problem::Problem;
use crate::problem::editable;
pub(crate) use inputs::{READ, parse, read, saved, time_of};
pub(crate) use places::{Nodes, Places, Presence, present};
use places::{Seen, failed_service};

/// What the newest inputs say.
#[derive(Debug, Default)]
pub(crate) struct Past {
    /// How many were read.
    pub(crate) saved: usize,
    /// The names of those that can't be read.
    pub(crate) damaged: Vec<String>,
    /// What happened between them, the oldest first.
    pub(crate) entries: Vec<Entry>,
}

/// A decision that is worth telling.
#[derive(Debug)]
pub(crate) struct Entry {
    pub(crate) decision: Decision,
    pub(crate) kind: Kind,
    /// What it is about, in few words.
    pub(crate) headline: String,
    /// The services that have just failed.
    pub(crate) failed: BTreeSet<String>,
    /// The nodes that it wanted fenced, and whose fencing has failed.
    pub(crate) unfenced: BTreeSet<String>,
    /// Where the services ran until then.
    pub(crate) before: Places,
}

/// The gravest thing that an entry tells of.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Kind {
    Fencing,
    /// A service has failed, or a node or the quorum was lost.
    Failure,
    /// The configuration has changed, or a user has asked for something.
    Change,
    Other,
}

/// The files of inputs, each with its time, and the newest file of the action log with its size.
type Files = (Vec<(PathBuf, Option<SystemTime>)>, Option<(PathBuf, usize)>);

/// The past that was read last. Reading takes a plan for each input.
#[derive(Debug, Clone, Default)]
pub(crate) struct Memory(Arc<Mutex<(Files, Arc<Past>)>>);

impl Memory {
    /// The past in a folder, or else that of the scheduler that saved the newest input on this machine.
    pub(crate) fn past(&self, folder: Option<PathBuf>) -> Result<Arc<Past>, Problem> {
        let mut known = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let inputs = inputs::newest(folder)?;
        let logs = inputs::logs_beside(&inputs)?;
        let files: Files = (
            inputs.iter().map(|input| (input.path.clone(), input.modified())).collect(),
            logs.last().map(|(path, text)| (path.clone(), text.len())),
        );
        if known.0 != files || !known.1.damaged.is_empty() {
            let log = ActionLog::of(logs.iter().map(|(_, text)| ActionLog::parse(text)));
            *known = (files, Arc::new(Past::of(inputs, log)));
        }
        Ok(known.1.clone())
    }
}

/// A saved input with what it says.
struct Recorded {
    input: SavedInput,
    moment: Moment,
    seen: Seen,
}

impl Recorded {
    fn read(input: SavedInput) -> Result<Self, Problem> {
        let cib = parse(read(&input)?)?;
        let settings = Settings { now: time_of(&input, &cib), ..Settings::default() };
        Ok(Self {
            moment: Moment::of(&cib, &settings),
            seen: Seen::of(&status_of(&cib, &Snapshot::read(&cib, &settings).status())),
            input,
        })
    }

    /// How the configuration differs from that of an earlier input. `None` if it doesn't, or if a file is gone by now.
    fn changes_since(&self, earlier: &Self) -> Option<Vec<CommandChange>> {
        let configuration = |recorded: &Self| editable(&read(&recorded.input).ok()?).ok();
        if self.moment.has_configuration_of(&earlier.moment) {
            return None;
        }
        Some(difference(&configuration(earlier)?, &configuration(self)?))
    }
}

impl Past {
    fn of(inputs: Vec<SavedInput>, log: ActionLog) -> Self {
        let (mut recorded, mut damaged) = (Vec::new(), Vec::new());
        for input in inputs {
            let (name, path) = (input.short_name(), input.path.clone());
            match Recorded::read(input) {
                Ok(input) => recorded.push(input),
                // The scheduler removes old inputs at any time.
                Err(_) if !path.exists() => {}
                Err(_) => damaged.push(name),
            }
        }
        recorded.sort_by_key(|at| (at.moment.time, at.moment.version));
        let mut earlier = None;
        for Recorded { seen, .. } in &mut recorded {
            if let Some(earlier) = earlier {
                seen.follow(earlier);
            }
            earlier = Some(&*seen);
        }
        let timeline = Timeline::of(recorded.iter().map(|at| (at.input.short_name(), at.moment.clone()))).with_log(log);
        // The first one only shows what has changed afterwards.
        let entries = recorded.iter().zip(recorded.iter().enumerate().skip(1)).filter_map(|(earlier, (at, now))| {
            let decision = timeline.news(at, Selection::default(), |at| read(&recorded.get(at)?.input).ok())?;
            Some(Entry::of(decision, earlier, now, recorded.get(at + 1)))
        });
        Self { saved: recorded.len(), damaged, entries: entries.collect() }
    }
}

impl Entry {
    fn of(decision: Decision, earlier: &Recorded, now: &Recorded, next: Option<&Recorded>) -> Self {
        let causes = causes(Some(&earlier.moment), &now.moment, now.changes_since(earlier).unwrap_or_default());
        let failed: BTreeSet<String> = causes
            .iter()
            .filter_map(
                |cause| if let Cause::Failure { operation } = cause { Some(failed_service(operation).to_owned()) } else { None },
            )
            .collect();
        let is_loss =
            |cause: &Cause| matches!(cause, Cause::Node { change: NodeChange::Lost, .. } | Cause::Quorum { has_quorum: false });
        let is_fencing = |action: &PlannedAction| matches!(action, PlannedAction::Node(node) if node.action == NodeVerb::Fence);
        let is_of_agents = causes.iter().any(headline::is_of_node_attributes)
            && causes.iter().all(|cause| headline::is_of_node_attributes(cause) || matches!(cause, Cause::Attribute { .. }));
        // A request that has changed the configuration is better described by that change.
        let request = now.moment.request().filter(|_| now.moment.has_configuration_of(&earlier.moment));
        let kind = if decision.changes().any(|change| is_fencing(&change.action)) {
            Kind::Fencing
        } else if !failed.is_empty() || causes.iter().any(is_loss) {
            Kind::Failure
        } else if request.is_some() || causes.iter().any(|cause| matches!(cause, Cause::Forgotten { .. })) {
            Kind::Change
        } else if now.moment.has_configuration_of(&earlier.moment) || is_of_agents {
            Kind::Other
        } else {
            Kind::Change
        };
        let headline = headline::headline(&causes, request, &now.moment).unwrap_or_else(|| {
            match kind {
                Kind::Fencing => "A node had to be fenced",
                Kind::Change => "The configuration was changed",
                Kind::Failure | Kind::Other => "The cluster made a decision",
            }
            .to_owned()
        });
        let is_due = |node: &&String| decision.changes().any(|change| is_fencing(&change.action) && change.is_about_node(node));
        let unfenced = next.into_iter().flat_map(|next| next.moment.unfenced()).filter(is_due).cloned().collect();
        Self {
            decision,
            kind,
            headline,
            failed,
            unfenced,
            before: now.seen.since(&earlier.seen, &earlier.moment.changes, &causes),
        }
    }
}
