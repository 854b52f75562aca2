#![allow(clippy::unwrap_used)]

use super::*;

/// A worker whose calls end when a test says so.
struct Bench {
    worker: Worker,
    now: Now,
    last_command: u64,
    running: Vec<AgentCall>,
    cancelled: Vec<CallId>,
    reports: Vec<WorkerReport>,
}

fn operation(action: &str, interval_ms: u32) -> Operation {
    let instance = StartedInstance {
        resource: "db".to_owned(),
        class: "ocf".to_owned(),
        provider: Some("heartbeat".to_owned()),
        kind: "Dummy".to_owned(),
        parameters: BTreeMap::new(),
    };
    Operation { action: action.to_owned(), interval_ms, expected: 0, ..instance.probe("alice") }
}

fn with(mut operation: Operation, name: &str, value: &str) -> Operation {
    operation.parameters.insert(name.to_owned(), value.to_owned());
    operation
}

fn cancellation(interval_ms: u32) -> StateChange {
    StateChange::RecurringCancelled { node: "alice".to_owned(), key: operation("monitor", interval_ms).recurring_key().unwrap() }
}

impl Bench {
    fn new() -> Self {
        let worker = Worker::new("alice".to_owned());
        Self { worker, now: Now::default(), last_command: 0, running: Vec::new(), cancelled: Vec::new(), reports: Vec::new() }
    }

    /// A worker with a monitor that has run once, and is due in a second.
    fn monitoring() -> Self {
        let mut bench = Self::new();
        bench.command(operation("monitor", 1000));
        bench.end(0);
        bench.worker.confirm_report(bench.reports.remove(0).number);
        bench
    }

    fn take(&mut self, effects: Vec<WorkerEffect>) {
        for effect in effects {
            match effect {
                WorkerEffect::Call(call) => self.running.push(call),
                WorkerEffect::Cancel(call) => self.cancelled.push(call),
                WorkerEffect::Report(report) => self.reports.push(*report),
                WorkerEffect::KeepInstance(_) => {}
            }
        }
    }

    fn command(&mut self, operation: Operation) {
        self.work(Work::Operation(Box::new(operation)));
    }

    fn work(&mut self, work: Work) {
        self.last_command += 1;
        let effects =
            self.worker.handle_command(self.now, Command { id: CallId(self.last_command), node: "alice".to_owned(), work });
        self.take(effects);
    }

    fn change(&mut self, change: &StateChange) {
        let effects = self.worker.handle_state_change(change);
        self.take(effects);
    }

    fn pass(&mut self, milliseconds: u64) {
        self.now.monotonic_ms += milliseconds;
        if self.worker.deadline().is_some_and(|due| due <= self.now.monotonic_ms) {
            let effects = self.worker.tick(self.now);
            self.take(effects);
        }
    }

    /// Ends the oldest call by itself, even if it was cancelled.
    fn end(&mut self, exit_status: i32) {
        let call = self.running.remove(0);
        let effects = self.worker.handle_result(self.now, call.id, unanswered(CallEnd::Exited, exit_status, String::new()));
        self.take(effects);
    }

    fn running(&self) -> Vec<String> {
        self.running.iter().map(|call| format!("{}_{}", call.action, call.interval_ms)).collect()
    }

    fn ends(&self) -> Vec<(CallEnd, i32)> {
        self.reports.iter().map(|report| (report.result.end, report.result.exit_status)).collect()
    }
}

/// EXEC-1: a node runs one operation of a resource at a time, also notifications, probes and monitors.
#[test]
fn operations_of_a_resource_take_turns() {
    let mut bench = Bench::monitoring();
    bench.command(operation("notify", 0));
    bench.command(operation("monitor", 5000));
    bench.command(operation("monitor", 0));
    bench.pass(1000);
    assert_eq!(bench.worker.open_commands().count(), 3);
    for expected in ["notify_0", "monitor_5000", "monitor_0", "monitor_1000"] {
        assert_eq!(bench.running(), [expected]);
        bench.end(0);
    }
    assert!(bench.worker.is_idle() && bench.cancelled.is_empty());
    assert_eq!(bench.reports[1].result.queue_ms, 1000);
}

#[test]
fn other_resources_and_fencing_do_not_wait() {
    let mut bench = Bench::new();
    bench.command(operation("start", 0));
    bench.command(Operation { resource: "db2".to_owned(), ..operation("stop", 0) });
    bench.work(Work::Fencing { call: Box::new(operation("off", 0).call(CallId(0)).unwrap()), is_enough: true });
    assert_eq!(bench.running(), ["start_0", "stop_0", "off_0"]);
}

/// EXEC-2: the node cancels recurring operations before each change, and only a plan starts them again.
/// EXEC-3: a running monitor is killed before the next operation begins, and that is no failure.
#[test]
fn a_cancelled_monitor_ends_before_a_change_and_stays_cancelled() {
    for action in ["start", "stop", "promote", "demote", "reload", "reload-agent", "migrate_to", "migrate_from"] {
        let mut bench = Bench::monitoring();
        bench.pass(1000);
        if action != "stop" {
            bench.change(&cancellation(1000));
        }
        bench.command(operation(action, 0));
        assert_eq!(bench.running(), ["monitor_1000"]);
        assert_eq!(bench.cancelled, [bench.running[0].id]);
        bench.end(7);
        assert_eq!(bench.running(), [format!("{action}_0")]);
        bench.end(0);
        assert_eq!((bench.ends(), bench.worker.deadline()), (vec![(CallEnd::Exited, 0)], None));
    }
}

/// EXEC-2: no monitor runs during a change, even if the coordinator hasn't cancelled it.
#[test]
fn a_monitor_that_stays_in_the_history_goes_on_after_a_change() {
    for (action, status, goes_on) in
        [("reload", 0, true), ("promote", 1, true), ("migrate_to", 1, true), ("migrate_to", 0, false)]
    {
        let mut bench = Bench::monitoring();
        bench.pass(1000);
        bench.command(operation(action, 0));
        assert_eq!(bench.cancelled.len(), 1);
        bench.end(7);
        bench.pass(5000);
        bench.end(status);
        assert_eq!((bench.running.len(), bench.reports.len()), (0, 1));
        bench.pass(1000);
        assert_eq!(bench.running() == ["monitor_1000"], goes_on, "after {action} with status {status}");
    }
}

#[test]
fn a_monitor_that_is_cancelled_before_its_first_result_never_repeats() {
    let mut bench = Bench::new();
    bench.command(operation("monitor", 1000));
    bench.command(operation("monitor", 2000));
    bench.change(&cancellation(2000));
    assert!(bench.cancelled.is_empty());
    bench.change(&cancellation(1000));
    assert_eq!(bench.cancelled.len(), 1);
    bench.end(0);
    assert_eq!(bench.ends(), [(CallEnd::Cancelled, 1); 2]);
    assert!(bench.worker.is_idle() && bench.worker.deadline().is_none());
}

/// EXEC-4: the node repeats a monitor by itself, also after a failure, and reports each change.
/// EXEC-5: the interval runs from the end of one run to the beginning of the next.
#[test]
fn a_monitor_pauses_a_whole_interval_and_reports_changes() {
    let mut bench = Bench::monitoring();
    for status in [0, 7, 7, 0] {
        bench.pass(999);
        assert!(bench.running.is_empty());
        bench.pass(1);
        bench.pass(5000);
        assert_eq!(bench.running(), ["monitor_1000"]);
        bench.end(status);
    }
    assert_eq!(bench.ends(), [(CallEnd::Exited, 7), (CallEnd::Exited, 0)]);
}

/// EXEC-4: `start-delay` postpones only the first run.
#[test]
fn a_start_delay_postpones_only_the_first_run() {
    let mut bench = Bench::new();
    let monitor = with(operation("monitor", 1000), START_DELAY, "60000");
    bench.command(monitor.clone());
    bench.pass(30_000);
    bench.command(monitor);
    assert_eq!(bench.worker.deadline(), Some(60_000));
    bench.pass(30_000);
    bench.end(0);
    assert!(matches!(bench.reports[0].source, ReportSource::Recurring { is_first: true, .. }));
    assert_eq!(bench.worker.deadline(), Some(61_000));
}

/// EXEC-14: an operation that waits for its delay or its turn keeps its whole timeout.
#[test]
fn monitors_pass_a_delayed_command_but_other_commands_do_not() {
    let mut bench = Bench::monitoring();
    bench.command(with(operation("monitor", 0), START_DELAY, "1500"));
    bench.command(operation("notify", 0));
    assert!(bench.running.is_empty() && !bench.worker.is_idle());
    bench.pass(1000);
    assert_eq!(bench.running(), ["monitor_1000"]);
    bench.end(0);
    bench.pass(500);
    assert_eq!(bench.running(), ["monitor_0"]);
    assert_eq!((bench.running[0].start_delay().as_millis(), bench.running[0].timeout_ms), (0, 20_000));
    bench.end(0);
    assert_eq!(bench.running(), ["notify_0"]);
}

/// EXEC-19: a monitor gets the parameters that its plan names.
#[test]
fn a_monitor_gets_the_planned_parameters() {
    let mut bench = Bench::new();
    bench.command(with(operation("start", 0), "password", "wrong"));
    bench.end(0);
    bench.command(with(operation("monitor", 1000), "password", "right"));
    for _ in 0..2 {
        assert_eq!(bench.running[0].parameters["password"], "right");
        bench.end(0);
        bench.pass(1000);
    }
}

#[test]
fn a_removed_history_ends_its_monitors_unless_a_report_brings_them_back() {
    let removal = |node: &str| StateChange::HistoriesRemoved { node: node.to_owned(), names: vec!["db".to_owned()] };
    let mut bench = Bench::monitoring();
    bench.change(&removal("bob"));
    bench.pass(1000);
    bench.end(7);
    bench.change(&removal("alice"));
    assert!(bench.worker.deadline().is_some());
    bench.worker.confirm_report(bench.reports[0].number);
    bench.change(&removal("alice"));
    assert_eq!(bench.worker.deadline(), None);
}

#[test]
fn a_stop_does_not_wait_for_ever() {
    let mut bench = Bench::new();
    bench.command(operation("start", 0));
    bench.pass(80_000);
    bench.command(operation("stop", 0));
    assert_eq!((bench.running.len(), bench.cancelled.len()), (1, 1));
    bench.pass(15_000);
    assert_eq!(bench.running(), ["start_0", "stop_0"]);
}

impl Bench {
    /// A process of the resource exits. Returns whether that starts a call.
    fn exit(&mut self) -> bool {
        let before = self.running.len();
        self.worker.monitor_early(self.now, "db", recurring::Heeded::AnyFailure);
        self.pass(0);
        self.running.len() > before
    }
}

/// EXEC-32: an exit makes the most frequent monitor run at once, and that decides.
#[test]
fn an_exit_is_checked_at_once() {
    let mut bench = Bench::monitoring();
    bench.command(operation("monitor", 60_000));
    bench.end(0);
    assert!(bench.exit());
    assert_eq!(bench.running(), ["monitor_1000"]);
    bench.end(7);
    assert_eq!(bench.ends().last(), Some(&(CallEnd::Exited, 7)));
}

/// EXEC-32: at most two extra runs come between two regular ones.
#[test]
fn processes_that_keep_exiting_cause_few_monitors() {
    let mut bench = Bench::monitoring();
    for _ in 0..2 {
        for _ in 0..2 {
            assert!(bench.exit());
            bench.end(0);
        }
        assert!(!bench.exit());
        bench.pass(1000);
        bench.end(0);
    }
    assert!(bench.reports.is_empty());
}

/// EXEC-32: nothing extra runs without a monitor, beside or right after another operation, or against the monitor's setting.
#[test]
fn an_exit_may_cause_no_monitor() {
    assert!(!Bench::new().exit());
    for action in ["notify", "demote"] {
        let mut bench = Bench::monitoring();
        bench.command(operation(action, 0));
        assert!(!bench.exit());
        bench.end(0);
        assert_eq!(bench.running(), [""; 0]);
        assert_eq!(bench.exit(), action == "notify");
    }
    for name in ["CRM_meta_monitor_on_exit", "monitor-on-exit"] {
        let mut bench = Bench::new();
        bench.command(with(operation("monitor", 1000), name, "false"));
        bench.end(0);
        assert!(!bench.exit());
    }
}

/// EXEC-32: after a tolerated failure, the monitor keeps its interval.
#[test]
fn exits_do_not_use_up_a_failure_threshold() {
    let mut bench = Bench::new();
    bench.command(with(operation("monitor", 1000), "CRM_meta_failure_threshold", "2"));
    bench.end(0);
    assert!(bench.exit());
    bench.end(7);
    assert!(!bench.exit());
    assert_eq!(bench.ends(), [(CallEnd::Exited, 0)]);
}

/// EXEC-33: a result that bans or stops a resource was not tried, so only the regular monitor may report it.
#[test]
fn an_early_monitor_reports_only_the_failure_that_was_tried() {
    for (exit_status, is_reported) in [(7, true), (1, true), (5, false), (6, false), (8, false)] {
        let mut bench = Bench::monitoring();
        bench.pass(600);
        bench.worker.monitor_early(bench.now, "db", recurring::Heeded::FailureAsTried);
        bench.pass(0);
        bench.end(exit_status);
        assert_eq!(bench.reports.len(), usize::from(is_reported), "{exit_status}");
        if !is_reported {
            bench.pass(400);
            bench.end(exit_status);
            assert_eq!(bench.ends(), [(CallEnd::Exited, exit_status)]);
        }
    }
}
