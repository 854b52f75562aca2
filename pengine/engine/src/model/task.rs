//! Tasks, and the keys that identify actions.

use std::hash::{Hash, Hasher};

use rustc_hash::FxHashMap;

macro_rules! tasks {
    ($($task:ident $name:literal,)*) => {
        /// What an action does.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
        #[allow(missing_docs)]
        pub enum Task {
            $($task,)*
            /// Any other name: a configured recurring operation, or a pseudo-action without resource.
            Other(OtherTask),
        }

        /// Numbers the predefined tasks.
        enum Position {
            $($task,)*
        }

        impl Task {
            /// The number of predefined tasks.
            pub const PREDEFINED: usize = [$($name,)*].len();

            /// Returns the position of a predefined task among them.
            #[must_use]
            pub fn position(self) -> Option<usize> {
                // With a number in each arm, the match needs no jump.
                let position = match self {
                    $(Self::$task => Position::$task as usize,)*
                    Self::Other(_) => Self::PREDEFINED,
                };
                (position < Self::PREDEFINED).then_some(position)
            }

            /// Returns the predefined task with this name (exact case).
            #[must_use]
            pub fn from_name(name: &str) -> Option<Self> {
                match name {
                    $($name => Some(Self::$task),)*
                    _ => None,
                }
            }

            /// Returns the name of a predefined task. [`TaskNames`] has the names of the others.
            fn known_name(self) -> Result<&'static str, OtherTask> {
                match self {
                    $(Self::$task => Ok($name),)*
                    Self::Other(other) => Err(other),
                }
            }
        }
    };
}

tasks! {
    Start "start",
    Running "running",
    Stop "stop",
    Stopped "stopped",
    Promote "promote",
    Promoted "promoted",
    Demote "demote",
    Demoted "demoted",
    Monitor "monitor",
    MigrateTo "migrate_to",
    MigrateFrom "migrate_from",
    ReloadAgent "reload-agent",
    Delete "delete",
    LrmDelete "lrm_delete",
    Cancel "cancel",
    ClearFailcount "clear_failcount",
    Notify "notify",
    Notified "notified",
    Fence "stonith",
    Shutdown "do_shutdown",
}

impl Task {
    /// Whether an operation with this task can have an interval.
    #[must_use]
    pub fn may_recur(self) -> bool {
        !matches!(
            self,
            Task::Start | Task::Stop | Task::Promote | Task::Demote | Task::ReloadAgent | Task::MigrateTo | Task::MigrateFrom
        )
    }

    /// Whether an action with this task keeps it. A recurring action may become a cancel.
    #[must_use]
    pub fn is_settled(self) -> bool {
        !matches!(self, Task::Monitor | Task::Cancel | Task::Other(_))
    }

    /// Returns the task that an order constraint uses in the opposite direction (ORD-6).
    #[must_use]
    pub fn inverse(self) -> Option<Task> {
        Some(match self {
            Task::Start => Task::Stop,
            Task::Stop => Task::Start,
            Task::Promote => Task::Demote,
            Task::Demote => Task::Promote,
            Task::Promoted => Task::Demoted,
            Task::Demoted => Task::Promoted,
            Task::Running => Task::Stopped,
            Task::Stopped => Task::Running,
            _ => return None,
        })
    }

    /// Returns the task that marks this one as done for a collective: `running` after `start`.
    #[must_use]
    pub fn done(self) -> Option<Task> {
        Some(match self {
            Task::Start | Task::Running => Task::Running,
            Task::Stop | Task::Stopped => Task::Stopped,
            Task::Promote | Task::Promoted => Task::Promoted,
            Task::Demote | Task::Demoted => Task::Demoted,
            _ => return None,
        })
    }

    /// Returns the task that `running`, `stopped` and so on are about. Other tasks are returned unchanged.
    #[must_use]
    pub fn original(self) -> Task {
        match self {
            Task::Running => Task::Start,
            Task::Stopped => Task::Stop,
            Task::Promoted => Task::Promote,
            Task::Demoted => Task::Demote,
            other => other,
        }
    }
}

/// The index of a name in [`TaskNames`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct OtherTask(u32);

/// The names of tasks that aren't predefined. They are kept here so that a task is small.
#[derive(Debug, Clone, Default)]
pub struct TaskNames {
    names: Vec<String>,
    by_name: FxHashMap<String, OtherTask>,
}

impl TaskNames {
    /// Returns the task with this name (exact case), and adds it if it is new.
    pub fn task(&mut self, name: &str) -> Task {
        self.find(name).unwrap_or_else(|| {
            let other = OtherTask(u32::try_from(self.names.len()).unwrap_or(u32::MAX));
            self.names.push(name.to_owned());
            self.by_name.insert(name.to_owned(), other);
            Task::Other(other)
        })
    }

    /// Returns the task with this name (exact case), if there is one.
    #[must_use]
    pub fn find(&self, name: &str) -> Option<Task> {
        Task::from_name(name).or_else(|| self.by_name.get(name).copied().map(Task::Other))
    }

    /// Returns a task's name.
    #[must_use]
    pub fn name(&self, task: Task) -> &str {
        match task.known_name() {
            Ok(name) => name,
            Err(OtherTask(at)) => self.names.get(at as usize).map_or("", String::as_str),
        }
    }
}

/// When a notification is sent.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[allow(missing_docs)]
pub enum NotifyPhase {
    Pre,
    ConfirmedPre,
    Post,
    ConfirmedPost,
}

impl NotifyPhase {
    /// Returns the phase's name in keys and attributes.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            NotifyPhase::Pre => "pre",
            NotifyPhase::ConfirmedPre => "confirmed-pre",
            NotifyPhase::Post => "post",
            NotifyPhase::ConfirmedPost => "confirmed-post",
        }
    }
}

/// The key of a resource's action. Printed after the resource's id, it is `TASK_INTERVAL` or `PHASE_notify_TASK_0` (ACT-3).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ActionKey {
    /// The phase, if it is a notification.
    pub notify: Option<NotifyPhase>,
    /// The task. A notification has the task that it is about, and a cancel has the task that it cancels.
    pub task: Task,
    /// The interval in milliseconds; 0 if the action isn't recurring.
    pub interval: u32,
}

impl Hash for ActionKey {
    /// Hashes one number instead of five. Each request for an action hashes a key.
    fn hash<H: Hasher>(&self, state: &mut H) {
        let task = match self.task {
            Task::Other(OtherTask(number)) => Task::PREDEFINED as u64 + u64::from(number),
            task => task.position().unwrap_or_default() as u64,
        };
        let phase = self.notify.map_or(0, |phase| phase as u64 + 1);
        state.write_u64((u64::from(self.interval) << 32) ^ (task << 3) ^ phase);
    }
}

impl ActionKey {
    /// The key of a one-time action.
    #[must_use]
    pub fn once(task: Task) -> Self {
        Self { notify: None, task, interval: 0 }
    }

    /// The key of a recurring action.
    #[must_use]
    pub fn recurring(task: Task, interval: u32) -> Self {
        Self { notify: None, task, interval }
    }

    /// The key of a notification.
    #[must_use]
    pub fn notification(phase: NotifyPhase, task: Task) -> Self {
        Self { notify: Some(phase), task, interval: 0 }
    }

    /// The key of a probe.
    #[must_use]
    pub fn probe() -> Self {
        Self::once(Task::Monitor)
    }
}
