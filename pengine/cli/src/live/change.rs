//! Sends changes to the daemon, or asks what they would lead to.

use std::io::{self, IsTerminal};
use std::time::{Duration, Instant};

use clap::{Arg, Args};
use pengine::cib::{EditableCib, write_xml};
use pengine::outcome::{Outcome, Tense};
use pengine::report::fold_long_lines;
use pengine_control::{
    Aim, Change, CibChange, ClusterStatus, Forecast, NodeChange, Original, Reply, Request, RequestOptions, Version, exit_status,
    repeat_while_stale,
};
use pengine_controller::core::Ask;
use pengine_controller::forecast::{
    effect_text, kill_warnings, outcome_of, outcome_text, repair_warnings, set_outcome, stop_warning, stopping_text,
};
use pengine_controller::protocol::request_of;
use serde::Serialize;

use super::super::CommandError;
use super::super::output::{print_note, print_warning};
use super::super::question::ask;
use super::interruption::refuse_interruptions;
use super::palette::Palette;
use super::wait::WaitArgs;
use super::{Daemon, end_last_line, plan, preview, unexpected_reply};

/// How long a daemon gets to take back the stops of a removal whose time is up.
const RESTORE_TIME: Duration = Duration::from_secs(10);

/// Options of all commands that change something.
#[derive(Debug, Clone, Default, Args)]
pub(super) struct ChangeArgs {
    /// Change nothing, but show what the cluster would do
    #[arg(long, conflicts_with = "wait")]
    dry_run: bool,
    /// Change nothing if that would stop, restart, move or demote a resource that the command doesn't name
    #[arg(long)]
    no_interruption: bool,
    /// Make the change although it has errors, or there is no quorum; without quorum it can be lost
    #[arg(long)]
    force: bool,
    #[command(flatten)]
    wait: WaitArgs,
    /// The words of a text that the command loads.
    #[arg(skip)]
    words: Vec<String>,
}

/// Hides `--force` in the help of a command that changes only the state.
pub(super) fn unused_force(force: Arg) -> Arg {
    force.hide(true)
}

/// What the daemon needs to apply an edit of this CIB to a later one. The edit replaces the elements with these ids as a whole.
pub(super) fn original_of(cib: &EditableCib, replaced: Vec<String>) -> Option<Box<Original>> {
    Original::new(write_xml(cib.section("configuration")?), replaced)
}

/// Repeats a change of the newest configuration as long as others come first.
pub(super) fn repeat_if_stale(change: impl FnMut() -> Result<(), CommandError>) -> Result<(), CommandError> {
    repeat_while_stale(change, |error| error.is_stale)
}

impl Daemon {
    /// Changes the configuration as a step of a longer command. Old mistakes in it don't keep the change from being made.
    pub(super) fn edit(&self, edit: impl Fn(&mut EditableCib) -> Result<(), CommandError>) -> Result<(), CommandError> {
        repeat_if_stale(|| {
            let (mut cib, version) = self.configuration()?;
            let mut options = RequestOptions::default();
            (options.lenient, options.original) = (true, original_of(&cib, Vec::new()));
            edit(&mut cib)?;
            let change = Change::Cib(CibChange::Replace { xml: cib.to_xml_without_status(), base: Some(version) });
            self.send(&Request::Change { change, dry_run: false }, &options, None).map(drop)
        })
    }
}

/// A change on its way to the daemon.
#[derive(Debug, Clone)]
pub(super) struct Submission {
    /// What the user wants. `--wait` judges by it.
    goal: Change,
    form: Form,
    /// The resources that the command names.
    named: Vec<String>,
    lenient: bool,
    leaves_constraints: bool,
    /// If what it removes doesn't stop, the daemon restores the configuration.
    restores: bool,
    /// What a new configuration was made from.
    original: Option<Box<Original>>,
}

/// How a change is sent.
#[derive(Debug, Clone)]
enum Form {
    Change(Change),
    Ask(Ask),
}

/// The words of a text in the crm language. The ids that it names are among them.
pub(super) fn words_of(text: &str) -> Vec<String> {
    text.split(|letter: char| letter.is_whitespace() || letter == ':').map(str::to_owned).collect()
}

fn parts_of(change: &Change) -> &[Change] {
    if let Change::Several { changes, .. } = change { changes } else { std::slice::from_ref(change) }
}

impl From<Change> for Submission {
    fn from(change: Change) -> Self {
        let name = |part: &Change| if let Change::Resource { resource, .. } = part { Some(resource.clone()) } else { None };
        Self {
            named: parts_of(&change).iter().filter_map(name).collect(),
            goal: change.clone(),
            form: Form::Change(change),
            lenient: false,
            leaves_constraints: true,
            restores: false,
            original: None,
        }
    }
}

impl Submission {
    /// Fencing must not wait for a dry run, and nobody knows beforehand what a refresh will find.
    fn has_effect_line(&self) -> bool {
        !matches!(
            self.form,
            Form::Change(Change::Node { change: NodeChange::Fence | NodeChange::ConfirmOff, .. })
                | Form::Ask(Ask::Refresh { .. })
        )
    }

    /// Warns of the harm that an edit of the configuration does. Other commands have asked the user before.
    fn warn_of_hazard(&self, forecast: Option<&Forecast>) {
        if let (Form::Change(Change::Cib(_)), Some(hazard)) = (&self.form, forecast.and_then(|forecast| forecast.hazard.as_ref()))
        {
            print_warning(hazard);
        }
    }

    fn changes_nothing(&self, forecast: &Forecast) -> bool {
        let is_of_state = match &self.goal {
            Change::Several { changes, .. } => changes.iter().any(Change::is_of_state),
            change => change.is_of_state(),
        };
        forecast.same_configuration && !forecast.changes_node_mode && forecast.actions.is_empty() && !is_of_state
    }

    /// What the change sets off, in one line. `after` is the status after a wait.
    fn effect(&self, forecast: &Forecast, after: Option<&ClusterStatus>) -> String {
        if self.changes_nothing(forecast) {
            return "Nothing has changed, because the configuration is already as requested".to_owned();
        }
        after.map_or_else(|| effect_text(forecast), |after| outcome_text(forecast, after))
    }

    /// The same change, whose constraints the command removes again.
    pub(super) fn for_a_moment(self) -> Self {
        Self { leaves_constraints: false, ..self }
    }

    /// The same, with the resources that the command names.
    pub(super) fn naming(self, named: &[String]) -> Self {
        Self { named: named.to_vec(), ..self }
    }

    /// The same goal, which this edit of the constraints reaches.
    pub(super) fn by_constraints(self, edit: Change) -> Self {
        Self { form: Form::Change(edit), lenient: true, ..self }
    }

    /// The same goal, which the daemon reaches by this request.
    pub(super) fn by_ask(self, ask: Ask) -> Self {
        Self { form: Form::Ask(ask), ..self }
    }

    /// The same edit, which the daemon may apply to a later configuration than this one.
    pub(super) fn made_from(self, original: Option<Box<Original>>) -> Self {
        Self { original, ..self }
    }

    /// The same change, which the daemon takes back if what it removes doesn't stop.
    pub(super) fn restoring(self, restores: bool) -> Self {
        Self { restores, ..self }
    }
}

/// The answer to a dry run.
#[derive(Debug, Serialize)]
pub(super) struct Plan {
    /// The forecast as text.
    pub(super) plan: String,
    /// A user who may not read the whole CIB gets none.
    #[serde(flatten)]
    pub(super) forecast: Option<Forecast>,
}

impl Plan {
    pub(super) fn text(&self, palette: Palette) -> String {
        self.forecast.as_ref().map_or_else(|| end_last_line(self.plan.clone()), |forecast| plan::text(palette, forecast))
    }
}

/// The answer to a change: the new version of the CIB.
#[derive(Debug, Serialize)]
pub(super) struct Saved {
    pub(super) version: Version,
    /// What the change sets off, if a dry run has told that.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) effect: Option<String>,
    #[serde(skip)]
    pub(super) is_same: bool,
    /// A sentence for each standby, maintenance, move or ban that it has ended or begun.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    overrides: Vec<String>,
}

impl ChangeArgs {
    pub(super) fn waits(&self) -> bool {
        self.wait.is_wanted()
    }

    /// Only `--dry-run`.
    pub(super) fn dry_run() -> Self {
        Self { dry_run: true, ..Self::default() }
    }

    /// Whether the command must not change anything.
    pub(super) fn is_dry_run(&self) -> bool {
        self.dry_run
    }

    /// Whether the user has given `--force`.
    pub(super) fn is_forced(&self) -> bool {
        self.force
    }

    /// The same options for a command that loads a text.
    pub(super) fn loading(&self, text: &str) -> Self {
        Self { words: words_of(text), ..self.clone() }
    }

    /// The same options for a step that the command has to wait for.
    pub(super) fn waiting(&self) -> Self {
        Self { wait: self.wait.required(), ..self.clone() }
    }

    /// The same options, in which `--timeout` alone doesn't ask for waiting.
    pub(super) fn not_waiting(&self) -> Self {
        Self { wait: self.wait.only_if_named(), ..self.clone() }
    }

    /// Returns the end of the time to wait, counted from now.
    pub(super) fn deadline(&self) -> Option<Instant> {
        self.wait.deadline()
    }

    /// Makes a change, or only tries it, and shows the result.
    pub(super) fn make(&self, daemon: &Daemon, change: impl Into<Submission>) -> Result<(), CommandError> {
        self.make_until(daemon, change, self.deadline())
    }

    /// The same for a command that has used a part of its time already.
    pub(super) fn make_until(
        &self,
        daemon: &Daemon,
        change: impl Into<Submission>,
        deadline: Option<Instant>,
    ) -> Result<(), CommandError> {
        let change = change.into();
        if self.dry_run {
            let plan = self.plan(daemon, &change)?;
            daemon.show(|palette| plan.text(palette), &plan)?;
            plan.forecast.iter().filter_map(stop_warning).for_each(print_warning);
            let would_fail = plan.forecast.is_some_and(|forecast| forecast.miss.is_some() || forecast.refusal.is_some());
            let error = || {
                CommandError::new(
                    exit_status::FAILED,
                    "nothing was changed (dry run); with --wait instead of --dry-run, this command would report a failure",
                )
            };
            return if would_fail { Err(CommandError { has_result: true, ..error() }) } else { Ok(()) };
        }
        self.show_saved(daemon, &self.carry_out(daemon, &change, deadline)?)
    }

    /// Says that a change is made.
    pub(super) fn show_saved(&self, daemon: &Daemon, saved: &Saved) -> Result<(), CommandError> {
        let done = if self.wait.is_wanted() { "saved and carried out" } else { "saved" };
        let effect = saved.effect.as_ref().map_or_else(String::new, |effect| format!("{effect}\n"));
        let version = format!("The change is {done}; the CIB is at version {}\n", saved.version);
        let overrides = String::from_iter(saved.overrides.iter().map(|sentence| format!("{sentence}\n")));
        daemon.show(|_| if saved.is_same { effect } else { fold_long_lines(&format!("{effect}{overrides}{version}")) }, saved)
    }

    /// Makes a change, and waits for it if the user wants that.
    pub(super) fn carry_out(
        &self,
        daemon: &Daemon,
        change: &Submission,
        deadline: Option<Instant>,
    ) -> Result<Saved, CommandError> {
        let daemon = &daemon.until(deadline);
        let is_tried = self.no_interruption || self.wait.is_wanted() || change.has_effect_line();
        let forecast = match is_tried.then(|| self.plan(daemon, change)).transpose() {
            Ok(plan) => plan.and_then(|plan| plan.forecast),
            Err(error) if self.no_interruption || error.status == exit_status::DISCONNECTED => return Err(error),
            // The change itself says what is wrong with it.
            Err(_) => None,
        };
        let waiter = self.wait.prepare(daemon, change.goal.clone(), forecast.as_ref(), deadline)?;
        let mut options = self.options(change);
        let time_left = deadline.filter(|_| change.restores).map(|deadline| deadline.saturating_duration_since(Instant::now()));
        options.restore_after_ms = time_left.and_then(|time| u64::try_from(time.as_millis()).ok());
        if let Some(text) = forecast.as_ref().and_then(stopping_text) {
            print_note(&text);
        }
        forecast.iter().filter(|forecast| forecast.refusal.is_none()).filter_map(stop_warning).for_each(print_warning);
        forecast.iter().filter(|forecast| forecast.refusal.is_none()).flat_map(kill_warnings).for_each(print_warning);
        let (reply, _) = match &change.form {
            Form::Change(edit) => {
                // The daemon first stops the resources that a new configuration lacks.
                let deadline = deadline.filter(|_| matches!(edit, Change::Cib(_)));
                let deadline = deadline.map(|deadline| if change.restores { deadline + RESTORE_TIME } else { deadline });
                daemon.send(&Request::Change { change: edit.clone(), dry_run: false }, &options, deadline)?
            }
            Form::Ask(ask) => daemon.send(&request_of(ask.clone(), false), &options, None)?,
        };
        let Reply::Changed { version } = reply else { return Err(unexpected_reply(reply)) };
        forecast.iter().flat_map(repair_warnings).for_each(print_warning);
        let after = waiter.map(|waiter| waiter.naming(&self.names(change)).wait(daemon)).transpose()?;
        if let Some(miss) = forecast.as_ref().and_then(|forecast| forecast.miss.as_ref()).filter(|_| !self.wait.is_wanted()) {
            print_warning(format_args!("after this change, {miss}"));
        }
        let is_same = forecast.as_ref().is_some_and(|forecast| change.changes_nothing(forecast));
        let overrides = forecast.as_ref().map(outcome_of).unwrap_or_default().override_sentences(Tense::Present).collect();
        let effect = forecast.map(|forecast| change.effect(&forecast, after.as_ref()));
        Ok(Saved { version, effect, is_same, overrides })
    }

    /// What the daemon can't tell from an edit of the configuration alone.
    fn aim(&self, change: &Submission) -> Option<Aim> {
        let Form::Change(edit @ Change::Cib(_)) = &change.form else { return None };
        let aim = Aim { command: (change.goal != *edit).then(|| change.goal.clone()), named: self.names(change) };
        (aim != Aim::default()).then_some(aim)
    }

    fn names(&self, change: &Submission) -> Vec<String> {
        [&change.named[..], &self.words].concat()
    }

    /// Asks what a change would lead to. Fails if the daemon would refuse it, or if `--no-interruption` does.
    pub(super) fn plan(&self, daemon: &Daemon, change: &Submission) -> Result<Plan, CommandError> {
        let mut options = self.options(change);
        options.aim = self.aim(change).map(Box::new);
        let (reply, mut details) = match &change.form {
            Form::Change(change) => daemon.send(&Request::Change { change: change.clone(), dry_run: true }, &options, None)?,
            Form::Ask(ask) => daemon.send(&request_of(ask.clone(), true), &options, None)?,
        };
        let Reply::Plan { text } = reply else { return Err(unexpected_reply(reply)) };
        if let Some(forecast) = details.forecast.as_mut().filter(|_| !change.leaves_constraints) {
            set_outcome(forecast, &Outcome { begun: Vec::new(), ..outcome_of(forecast) });
        }
        change.warn_of_hazard(details.forecast.as_ref());
        if self.no_interruption {
            refuse_interruptions(daemon, details.forecast.as_ref(), &change.named)?;
        }
        Ok(Plan { plan: text, forecast: details.forecast })
    }

    pub(super) fn options(&self, change: &Submission) -> RequestOptions {
        let mut options = RequestOptions::default();
        (options.force, options.lenient, options.restore) = (self.force, change.lenient, change.restores);
        options.original.clone_from(&change.original);
        options
    }

    /// Warns if a change may leave a resource without a node, or get a node fenced. On a terminal, it then asks whether to go on.
    pub(super) fn warn(&self, daemon: &Daemon, change: &Change, yes: bool) -> Result<(), CommandError> {
        // If the daemon refuses the dry run, the change itself says why.
        let forecast = || self.plan(daemon, &change.clone().into()).ok().and_then(|plan| plan.forecast);
        if !self.dry_run
            && let Some(warning) = preview::warning(daemon, change, forecast)?
        {
            print_warning(warning);
            confirm("Make the change anyway?", yes)?;
        }
        Ok(())
    }

    /// Makes a change after [`Self::warn`].
    pub(super) fn make_with_warning(&self, daemon: &Daemon, change: Change, yes: bool) -> Result<(), CommandError> {
        self.warn(daemon, &change, yes)?;
        self.make(daemon, change)
    }
}

/// Fails unless the user agrees. Without a terminal, the answer is yes.
pub(crate) fn confirm(question: &str, yes: bool) -> Result<(), CommandError> {
    let agrees = yes || !io::stdin().is_terminal() || !io::stderr().is_terminal() || ask(question, false)?;
    if agrees { Ok(()) } else { Err(CommandError::new(exit_status::FAILED, "nothing was changed")) }
}
