//! Looks at the effect of a configuration change before it is made: new findings, and resources without a node.

use pengine::check::{self, Finding};
use pengine::cib::{ElementId, ElementRef};
use pengine::outcome::EffectKind;
use pengine::{Cib, Severity};
use pengine_control::{
    Change, ClientError, Forecast, NodeChange, Original, Refusal, Reply, Request, RequestOptions, ResourceChange, exit_status,
};
use pengine_controller::forecast::outcome_of;
use pengine_host::agents::{AgentCatalog, Remark, RemarkKind};

use super::super::check::{place, print_finding};
use super::super::output::{print_note, print_warning};
use super::super::{CommandError, real_now};
use super::{Daemon, unexpected_reply};

/// The maximum number of findings to show: a change may cause thousands.
const MAX_FINDINGS: usize = 20;

/// The configuration before and after a change.
pub(super) struct Preview {
    /// The current CIB, with its status.
    before: String,
    /// The configuration after the change, without status.
    after: String,
}

impl Preview {
    /// Asks the daemon for a preview. Returns `None` if the daemon refuses: the change itself then fails with the reason.
    fn with(daemon: &Daemon, change: &Change, options: &RequestOptions) -> Result<Option<Self>, CommandError> {
        let mut client = daemon.connect_with_timeout()?;
        let after = match client.ask_with(&Request::Preview { change: change.clone() }, options) {
            Ok((Reply::Cib { xml, .. }, _)) => xml,
            // The change would be refused, too, or else be made without its checks.
            Err(stale @ ClientError::Refused(Refusal::Stale { .. })) => return Err(stale.into()),
            _ => return Ok(None),
        };
        match client.ask(&Request::Cib { section: None })? {
            Reply::Cib { xml: before, .. } => Ok(Some(Self { before, after })),
            other => Err(unexpected_reply(other)),
        }
    }

    /// The CIB before and after the change, both with the present state.
    fn documents(&self) -> Option<(Cib, Cib)> {
        let (before, mut after) = (Cib::parse(self.before.as_str()).ok()?, Cib::parse(self.after.as_str()).ok()?);
        let root = after.root().element_id();
        let statuses: Vec<ElementId> = after.root().children_named("status").map(ElementRef::element_id).collect();
        statuses.into_iter().for_each(|status| after.tree_mut().remove(status));
        if let Some(status) = before.root().child("status") {
            after.tree_mut().add_copy(Some(root), status);
        }
        // `Cib` indexes its sections when it parses a text, so the changed document is parsed again.
        Some((before, Cib::parse(after.to_xml()).ok()?))
    }

    /// Calls [`check_agents`] for the change.
    pub(super) fn check_agents(&self, daemon: &Daemon, is_forced: bool) -> Result<(), CommandError> {
        self.documents().map_or(Ok(()), |(before, after)| {
            check_agents(&pengine_host::daemon::agents(&daemon.socket), before.root(), after.root(), is_forced, true)
        })
    }

    /// Returns the findings of `pengine check` that only the changed configuration has. Typos are errors among them.
    fn new_findings(&self) -> Vec<Finding> {
        check::check_change(&self.before, &self.after, None, real_now())
    }
}

/// The findings that keep a change from being made.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Refuses {
    Nothing,
    /// Errors, but not warnings.
    Errors,
    Everything,
}

impl Refuses {
    /// Everything with the option `--strict`, or else nothing.
    pub(super) fn of_strict(strict: bool) -> Self {
        if strict { Self::Everything } else { Self::Nothing }
    }

    /// What the options `--strict` and `--force` leave.
    pub(super) fn of(strict: bool, force: bool) -> Self {
        if strict || force { Self::of_strict(strict) } else { Self::Errors }
    }

    fn refuses(self, finding: &Finding) -> bool {
        match self {
            Self::Nothing => false,
            Self::Errors => finding.severity == Severity::Error,
            Self::Everything => true,
        }
    }
}

/// Prints the new findings that a change causes. Fails if one of them keeps the change from being made.
pub(super) fn check_change(daemon: &Daemon, change: &Change, refuses: Refuses) -> Result<Option<Preview>, CommandError> {
    check_edit(daemon, change, None, refuses)
}

/// The same for a new configuration, which the daemon may apply to a later one than its original.
pub(super) fn check_edit(
    daemon: &Daemon,
    change: &Change,
    original: Option<Box<Original>>,
    refuses: Refuses,
) -> Result<Option<Preview>, CommandError> {
    let mut options = RequestOptions::default();
    options.original = original;
    let preview = match Preview::with(daemon, change, &options)? {
        Some(preview) => preview,
        None if refuses == Refuses::Everything => {
            // The daemon says what is wrong with the change.
            daemon.connect_with_timeout()?.ask_with(&Request::Preview { change: change.clone() }, &options)?;
            let reason = "the daemon can't preview the change, which --strict requires; try without --strict to see what is \
             wrong with the change";
            return Err(CommandError::new(exit_status::FAILED, reason));
        }
        None => return Ok(None),
    };
    judge(&preview.new_findings(), refuses).map(|()| Some(preview))
}

/// Prints what the agents of this machine say about changed resources. Fails for a wrong parameter, or if a resource would lose its
/// agent. An agent that is missing here may be on the machines of the cluster, so a new resource gets only a warning. A file
/// is often written on another machine, and gets none.
pub(super) fn check_agents(
    catalog: &AgentCatalog,
    before: ElementRef<'_>,
    after: ElementRef<'_>,
    is_forced: bool,
    is_for_cluster: bool,
) -> Result<(), CommandError> {
    let remarks = catalog.remarks(before, after);
    if let Some(Remark { text, .. }) = remarks.iter().find(|remark| remark.refuses_change() && !is_forced) {
        let reason = format_args!("{text}\nNothing was changed. --force makes the change anyway");
        return Err(CommandError::new(exit_status::FAILED, reason));
    }
    remarks
        .iter()
        .filter(|remark| is_for_cluster || remark.kind != RemarkKind::Absent)
        .for_each(|remark| print_warning(&remark.text));
    Ok(())
}

/// Like [`check_change`], for a configuration in a file, before and after a change.
pub(super) fn check_texts(before: String, after: String, refuses: Refuses) -> Result<(), CommandError> {
    judge(&Preview { before, after }.new_findings(), refuses)
}

fn judge(findings: &[Finding], refuses: Refuses) -> Result<(), CommandError> {
    let refused = findings.iter().position(|finding| refuses.refuses(finding));
    let mut others = findings.to_vec();
    // The error itself names this finding.
    let first = refused.map(|position| others.remove(position));
    print_findings(&others);
    let Some(first) = first else { return Ok(()) };
    let way_out = if refuses == Refuses::Errors { "\n--force makes the change anyway" } else { "" };
    let reason = format_args!(
        "nothing was changed, because the change would cause a problem\n  why: {}{}\n  see: pengine check --explain {}{way_out}",
        first.message,
        place(&first),
        first.code.name()
    );
    Err(CommandError::new(exit_status::FAILED, reason))
}

/// Prints findings of `pengine check`, each in a line.
pub(super) fn print_findings(findings: &[Finding]) {
    findings.iter().take(MAX_FINDINGS).for_each(print_finding);
    if let Some(more) = findings.len().checked_sub(MAX_FINDINGS).filter(|&more| more > 0) {
        print_note(format_args!("there are {more} more findings; 'pengine check' shows all"));
    }
}

/// Returns a warning if a command does harm that its user may not expect.
pub(super) fn warning(
    daemon: &Daemon,
    change: &Change,
    forecast: impl Fn() -> Option<Forecast>,
) -> Result<Option<String>, CommandError> {
    match change {
        Change::Resource { resource, change: ResourceChange::Move { .. } | ResourceChange::Ban { .. } } => {
            let Some(forecast) = forecast() else { return Ok(None) };
            Ok(strands(daemon, resource, &forecast)?.then(|| {
                format!(
                    "{resource} can't run on any node after this change; it stays stopped until 'pengine resource clear {resource}', or until a ban with a lifetime ends"
                )
            }))
        }
        _ if may_manage_again(change) => Ok(forecast().and_then(|forecast| forecast.hazard)),
        _ => Ok(None),
    }
}

/// Whether a change may end a maintenance, so that its user is asked before it gets a node fenced.
fn may_manage_again(change: &Change) -> bool {
    match change {
        Change::Node { change: NodeChange::Maintenance { on: false }, .. }
        | Change::Resource { change: ResourceChange::Manage, .. } => true,
        Change::Node { change: NodeChange::Attribute { name, .. }, .. } => name == "maintenance",
        Change::Several { changes, .. } => changes.iter().any(may_manage_again),
        _ => false,
    }
}

/// Whether a part of a resource is down after a change, although nothing blocks the cluster.
fn strands(daemon: &Daemon, resource: &str, forecast: &Forecast) -> Result<bool, CommandError> {
    let outcome = outcome_of(forecast);
    let down = outcome.resources(|kind| kind == EffectKind::Down);
    if down.is_empty() || outcome.is_blocked() {
        return Ok(false);
    }
    let cib = super::configuration_over(&mut daemon.connect_with_timeout()?)?;
    let elements = cib.resources().into_iter().flat_map(ElementRef::descendants);
    let mut parts = elements.filter(|element| element.id() == Some(resource)).flat_map(ElementRef::descendants);
    Ok(parts.any(|part| part.id().is_some_and(|id| down.contains(id))))
}
