//! Runs a whole simulation: status, injections, schedule, transition summary, execution, and the status after it (SIM section 1).

use std::fmt::{Display, Write};

use crate::analysis::careful::Policy;
use crate::analysis::simulate::{
    EffectiveTime, Event, Execution, ExecutionOptions, Injections, PlannedTransition, SimulateError, execute, inject,
};
use crate::cib::Cib;
use crate::model::{SchedulerState, Settings, Severity};
use crate::plan::selection::inputs::Selection;
use crate::report;
use crate::report::document::SimulationReport;
use crate::report::document::recorder::Recorder;
use crate::report::page::{Chunk, Page};
use crate::report::remarks;
use crate::report::status::StatusOptions;
use crate::schedule::{Schedule, Snapshot};
use crate::transition::{DotOptions, Transition, dot, graph, write_dot, write_graph};

/// The options of a simulation.
#[derive(Debug, Clone, Default)]
pub struct SessionOptions {
    /// Schedule and show the transition summary.
    pub process: bool,
    /// Carry the transition out. This includes scheduling.
    pub execute: bool,
    /// Show node attributes.
    pub show_attributes: bool,
    /// Show fail counts and failed actions.
    pub show_failcounts: bool,
    /// Show scores.
    pub show_scores: bool,
    /// Show utilization.
    pub show_utilization: bool,
    /// Show only the parts that other options ask for.
    pub quiet: bool,
    /// Return the transition graph as XML.
    pub graph: bool,
    /// Return the transition.
    pub transition: bool,
    /// Return the transition graph for Graphviz, with these options.
    pub dot: Option<DotOptions>,
    /// Show problems of the configuration with at least this severity.
    pub diagnostics: Option<Severity>,
    /// Return a copy of the CIB after the injections.
    pub keep_input: bool,
    /// The effective time, as text.
    pub datetime: Option<String>,
    /// The CIB has no private parameters, so compare the digests without them (SIM-13).
    pub sanitized: bool,
    /// Changes to the input.
    pub injections: Injections,
    /// Operations that fail during the execution.
    pub failures: Vec<String>,
    /// The real time in seconds since the epoch.
    pub real_now: i64,
}

/// The result of a simulation.
#[derive(Debug, Clone)]
pub struct Session {
    /// The output in order.
    pub output: Vec<Chunk>,
    /// The transition, if the options ask for it.
    pub transition: Option<Transition>,
    /// The transition graph as XML, if the options ask for it.
    pub graph: Option<String>,
    /// The transition graph for Graphviz, if the options ask for it.
    pub dot: Option<String>,
    /// The CIB that the scheduler got, if the options ask for it.
    pub input: Option<Cib>,
    /// The CIB at the end.
    pub cib: Cib,
    /// Whether the execution finished, or there was none.
    pub complete: bool,
}

/// What a program can offer to make a simulation cheaper.
///
/// A writer takes a graph while it is made, and then the [`Session`] doesn't have it. A writer that fails gets no more text, and has to
/// remember its error.
#[derive(Default)]
pub struct Shortcuts<'w> {
    /// The writer for the XML.
    pub graph: Option<&'w mut dyn Write>,
    /// The writer for Graphviz.
    pub dot: Option<&'w mut dyn Write>,
    /// The process ends soon, so the plan need not be freed piece by piece.
    pub exits_next: bool,
}

/// Receives the results of a simulation phase by phase, and presents them.
pub(crate) trait Presenter {
    /// A remark about the CIB.
    fn note(&mut self, note: &dyn Display);
    /// The state before the transition.
    fn current_status(&mut self, run: &mut SchedulerState<'_>);
    /// Changes to the input.
    fn modifications(&mut self, events: &[Event]);
    /// Problems of the configuration and the state. `is_planned` says whether the run has a plan.
    fn diagnostics(&mut self, run: &mut SchedulerState<'_>, is_planned: bool);
    /// The planned transition.
    fn schedule(&mut self, run: &mut SchedulerState<'_>, selection: &Selection);
    /// The result of the execution.
    fn execution(&mut self, execution: &Execution);
    /// The state after the execution.
    fn revised_status(&mut self, run: &mut SchedulerState<'_>);
}

/// Runs a simulation and returns its output as text.
///
/// # Errors
///
/// If an injection or the execution fails. Then there is no output.
pub fn simulate(cib: Cib, options: &SessionOptions) -> Result<Session, SimulateError> {
    simulate_with(cib, options, Shortcuts::default())
}

/// Does the same as [`simulate`], with less time and memory.
///
/// # Errors
///
/// The same. The writers may have got their texts before.
pub fn simulate_with(cib: Cib, options: &SessionOptions, shortcuts: Shortcuts<'_>) -> Result<Session, SimulateError> {
    let time = EffectiveTime::of(&cib, options.datetime.as_deref(), options.real_now);
    let page = Page::new(options.show_scores && options.quiet);
    let mut view = View { page, options, time: &time };
    let mut session = run_phases(cib, options, &time, &mut view, shortcuts)?;
    session.output = view.page.finish();
    Ok(session)
}

/// Runs a simulation and returns its output as data. Only the notes for standard error are text.
///
/// # Errors
///
/// If an injection or the execution fails.
pub fn simulate_report(cib: Cib, options: &SessionOptions) -> Result<(Session, SimulationReport), SimulateError> {
    let time = EffectiveTime::of(&cib, options.datetime.as_deref(), options.real_now);
    let mut recorder = Recorder::new(options, &time);
    let mut session = run_phases(cib, options, &time, &mut recorder, Shortcuts::default())?;
    let (report, notes) = recorder.finish();
    session.output = notes;
    Ok((session, report))
}

/// Runs the phases of a simulation in order (SIM section 1).
fn run_phases(
    mut cib: Cib,
    options: &SessionOptions,
    time: &EffectiveTime,
    presenter: &mut impl Presenter,
    shortcuts: Shortcuts<'_>,
) -> Result<Session, SimulateError> {
    cib.note_given_time(options.datetime.as_deref());
    cib.notes().iter().for_each(|note| presenter.note(note));
    let settings_now = settings(time, options, options.sanitized);
    cib.check_limits(&settings_now)?;
    let mut snapshot = Snapshot::read(&cib, &settings_now);
    presenter.current_status(&mut snapshot.run);
    if !options.injections.is_empty() {
        let cluster = snapshot.run.cluster;
        let events = inject(&mut cib, &cluster, &options.injections, options.real_now)?;
        presenter.modifications(&events);
        snapshot = Snapshot::read(&cib, &settings_now);
    }
    let input = options.keep_input.then(|| marked_input(&snapshot.run));
    if !options.process && !options.execute {
        presenter.diagnostics(&mut snapshot.run, false);
        return Ok(Session { output: Vec::new(), transition: None, graph: None, dot: None, input, cib, complete: true });
    }

    let Schedule { mut run, selection, .. } = snapshot.schedule().under(Policy::named_in(&cib));
    let graph = match shortcuts.graph {
        Some(writer) => {
            _ = write_graph(&run, &selection, writer);
            None
        }
        None => options.graph.then(|| graph(&run, &selection)),
    };
    let transition = options.transition.then(|| Transition::of(&run, &selection));
    let dot = options.dot.and_then(|dot_options| match shortcuts.dot {
        Some(writer) => {
            _ = write_dot(&run, &selection, dot_options, writer);
            None
        }
        None => Some(dot(&run, &selection, dot_options)),
    });
    presenter.diagnostics(&mut run, true);
    presenter.schedule(&mut run, &selection);
    let planned = options.execute.then(|| PlannedTransition::of(&run, &selection));
    let mut complete = true;
    if let Some(planned) = planned {
        let cluster = run.cluster;
        let execution = execute(&mut cib, &cluster, planned, options.execution())?;
        presenter.execution(&execution);
        complete = execution.complete;
        if !options.quiet {
            // The digests that the simulation wrote include private parameters, so nothing is left out here (SIM-50).
            let settings_then = settings(time, options, false);
            presenter.revised_status(&mut Snapshot::read(&cib, &settings_then).run);
        }
    } else if shortcuts.exits_next {
        std::mem::forget(run);
    } else {
        drop(run);
    }
    Ok(Session { output: Vec::new(), transition, graph, dot, input, cib, complete })
}

impl SessionOptions {
    fn execution(&self) -> ExecutionOptions<'_> {
        ExecutionOptions {
            failures: &self.failures,
            invents_nodes: self.injections.invents_nodes(),
            real_now: self.real_now,
            forgets: false,
        }
    }
}

fn settings(time: &EffectiveTime, options: &SessionOptions, sanitized: bool) -> Settings {
    Settings {
        now: time.now,
        sanitized,
        keep_scores: options.show_scores,
        keep_utilization: options.show_utilization,
        ..Settings::default()
    }
}

/// A copy of the CIB in which failed history entries are marked with node and resource, as Pacemaker does (SIM-15, HIST-76).
fn marked_input(run: &SchedulerState<'_>) -> Cib {
    let mut input = run.cib.clone();
    for failed in &run.history.failed {
        let (node, resource) = (&run[failed.node].name, &run[failed.resource].id);
        input.tree_mut().set(failed.entry, "uname", node);
        input.tree_mut().set(failed.entry, "rsc-id", resource);
    }
    input
}

/// Writes the text output of a simulation, with empty lines between the sections (SIM-34).
struct View<'a> {
    page: Page,
    options: &'a SessionOptions,
    time: &'a EffectiveTime,
}

impl View<'_> {
    fn date(&mut self) {
        if !self.options.quiet {
            report::effective_time(&mut self.page, self.time);
        }
    }

    fn status(&mut self, run: &mut SchedulerState<'_>, title: &str, pending: bool) {
        let (attributes, failures) = (self.options.show_attributes, self.options.show_failcounts);
        report::status(&mut self.page, run, title, StatusOptions { pending, attributes, failures });
    }

    fn scores(&mut self, run: &SchedulerState<'_>) {
        let heading = match (self.options.show_scores, self.options.show_utilization) {
            (true, true) => "Assignment Scores and Utilization Information",
            (true, false) => "Assignment Scores",
            (false, true) => "Utilization Information",
            (false, false) => return,
        };
        self.page.begin_section();
        self.page.begin(heading);
        report::scores(&mut self.page, &run.cluster, &run.scores, self.options.quiet);
        self.page.end();
    }

    fn summary(&mut self, run: &mut SchedulerState<'_>) {
        if self.options.quiet {
            return;
        }
        let lines = report::summary(run);
        self.page.separate_section();
        self.page.begin("Transition Summary");
        report::write_summary(&mut self.page, &run.cluster, &lines);
        self.page.end();
    }
}

impl Presenter for View<'_> {
    fn note(&mut self, note: &dyn Display) {
        self.page.note(note);
    }

    fn current_status(&mut self, run: &mut SchedulerState<'_>) {
        self.date();
        if !self.options.quiet {
            report::restrictions(&mut self.page, run);
            self.page.begin_section();
            self.status(run, "Current cluster status", true);
        }
    }

    fn modifications(&mut self, events: &[Event]) {
        self.page.begin_section();
        if !self.options.quiet {
            self.page.begin("Performing Requested Modifications");
        }
        report::write_events(&mut self.page, events, self.options.quiet);
        if !self.options.quiet {
            self.page.end();
        }
        self.date();
    }

    fn diagnostics(&mut self, run: &mut SchedulerState<'_>, is_planned: bool) {
        let Some(least) = self.options.diagnostics else { return };
        remarks::lines(run, least, is_planned).iter().for_each(|line| self.page.note(line));
    }

    fn schedule(&mut self, run: &mut SchedulerState<'_>, _: &Selection) {
        self.scores(run);
        self.summary(run);
    }

    fn execution(&mut self, execution: &Execution) {
        self.page.separate_section();
        if !self.options.quiet {
            self.page.begin("Executing Cluster Transition");
        }
        report::write_events(&mut self.page, &execution.events, self.options.quiet);
        if !execution.complete {
            report::execution::INCOMPLETE.iter().for_each(|line| self.page.note(line));
        }
        if !self.options.quiet {
            self.page.end();
        }
    }

    fn revised_status(&mut self, run: &mut SchedulerState<'_>) {
        self.date();
        self.page.blank();
        self.status(run, "Revised Cluster Status", false);
    }
}
