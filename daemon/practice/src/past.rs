//! Plays what has happened before a practice cluster opens, so that its history has something to show.

use pengine::Cib;
use pengine::cib::ElementRef;
use pengine_control::{Change, CibChange, NodeChange, Request, ResourceChange};
use pengine_controller::core::{Author, Call, Now, RequestId};

use crate::cluster::{PracticeCluster, PracticeError};
use crate::controls::Incident;

/// How long ago the cluster has started, in seconds. All events fit into that time.
const AGE_S: i64 = 3 * 60 * 60;
/// How long ago the last event was, in seconds. The cluster's next periodic check counts from there, and must not lie in the past.
const RECENT_S: i64 = 3 * 60;
/// The time between two events, in seconds.
const PAUSE_S: i64 = 17 * 60;
/// The cluster gets at least the first time to react to an event, and at most the second, in milliseconds.
const REACTION_MS: (u64, u64) = (2_000, 120_000);
/// The shortest step of the clock, in milliseconds.
const STEP_MS: u64 = 10;
/// A cluster with more primitives times nodes has no past, because playing it would delay the start.
const MOST_PLACES: usize = 500;

/// What has happened.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Past {
    None,
    /// A service and a node have failed, and were mended. The configuration is as it was.
    Failures,
    /// People have also changed the configuration. This fits only the example.
    FailuresAndChanges,
}

impl Past {
    pub(crate) fn failures_if_small(cib: &Cib) -> Self {
        let count = |section, name| {
            cib.section(section).into_iter().flat_map(ElementRef::descendants).filter(|element| element.name() == name).count()
        };
        if count("resources", "primitive") * count("nodes", "node") > MOST_PLACES { Self::None } else { Self::Failures }
    }

    /// The cluster after this past, and how many milliseconds its clock has counted by then. That clock began at `present`.
    pub(crate) fn play(self, cib: &Cib, present: Now) -> Result<(PracticeCluster, u64), PracticeError> {
        if self == Self::None {
            return Ok((PracticeCluster::new(cib, present)?, 0));
        }
        let now = Now { monotonic_ms: 0, epoch_s: present.epoch_s - AGE_S };
        let mut player = Player { cluster: PracticeCluster::new(cib, now)?, now, last_event_s: present.epoch_s - RECENT_S };
        player.wait();
        let problems = player.cluster.problems();
        player.failures(self == Self::Failures);
        // Some clusters don't recover from these failures by themselves, and nobody wants to begin with a broken one.
        if self == Self::Failures && player.cluster.problems() > problems {
            return Self::None.play(cib, present);
        }
        if self == Self::FailuresAndChanges {
            player.changes();
        }
        // Nobody waits for the answers and events of the past.
        while player.cluster.poll_message().is_some() {}
        Ok((player.cluster, player.now.monotonic_ms))
    }
}

struct Player {
    cluster: PracticeCluster,
    now: Now,
    /// The date of the last event.
    last_event_s: i64,
}

impl Player {
    fn failures(&mut self, ends_the_past: bool) {
        let Some((service, node)) = self.cluster.some_service() else { return };
        self.cause(Incident::ServiceCrashes { service: service.clone(), node: node.clone() });
        self.change("operator", Change::Resource { resource: service, change: ResourceChange::Cleanup { node: None } });
        self.cause(Incident::NodeFails { node: node.clone() });
        if ends_the_past {
            self.now.epoch_s = self.last_event_s;
        }
        self.cause(Incident::NodeReturns { node });
    }

    fn changes(&mut self) {
        for on in [true, false] {
            self.change("operator", Change::Node { node: "alice".to_owned(), change: NodeChange::Standby { on } });
        }
        // A move would leave a constraint that `check` warns about.
        let xml = r#"<create parent="constraints"><rsc_location id="mail-prefers-carol" rsc="mail" node="carol" score="100"/></create>"#;
        self.now.epoch_s = self.last_event_s;
        self.change("admin", Change::Cib(CibChange::Patch { xml: xml.to_owned(), base: None }));
    }

    fn cause(&mut self, incident: Incident) {
        // The only node of a cluster can't fail. Then the past is shorter.
        if self.cluster.suffer(self.now, incident).is_ok() {
            self.now.monotonic_ms += self.cluster.skip_to_monitors(self.now);
            self.wait();
        }
    }

    fn change(&mut self, user: &str, change: Change) {
        let mut call = Call::from(Request::Change { change, dry_run: false });
        call.by.author = Some(Author::new(user, "pengine"));
        self.cluster.request(self.now, RequestId(0), call);
        self.wait();
    }

    /// Lets the cluster react. Then only the date moves on, so that no monitors have to be played for the pause.
    fn wait(&mut self) {
        let begin = self.now;
        loop {
            self.cluster.tick(self.now);
            let next_ms = self.cluster.deadline().map(|due_ms| due_ms.max(self.now.monotonic_ms + STEP_MS));
            let limit_ms = if self.cluster.is_settled() { REACTION_MS.0 } else { REACTION_MS.1 };
            let Some(next_ms) = next_ms.filter(|next_ms| next_ms - begin.monotonic_ms <= limit_ms) else { break };
            let waited_s = i64::try_from((next_ms - begin.monotonic_ms) / 1000).unwrap_or(0);
            self.now = Now { monotonic_ms: next_ms, epoch_s: begin.epoch_s + waited_s };
        }
        self.now.epoch_s += PAUSE_S;
    }
}
