//! Looks at the effect of a configuration change before it is made: new findings, and resources without a node.

use std::collections::BTreeSet;

use pengine::audit::Premises;
use pengine::check::{self, Finding};
use pengine::cib::{ElementId, ElementRef};
use pengine::outcome::{EffectKind, Situation};
use pengine::record::configured_remotes;
use pengine::{Cib, Settings, Severity, Snapshot};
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
    pub(super) fn of(daemon: &Daemon, change: &Change) -> Result<Option<Self>, CommandError> {
        Self::with(daemon, change, &RequestOptions::default())
    }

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

    /// The nodes that must be fenced only because of the change.
    fn newly_unclean(&self) -> Vec<String> {
        let Some((before, after)) = self.documents() else { return Vec::new() };
        let settings = Settings { now: real_now(), ..Settings::default() };
        let nodes = |cib: &Cib, is_unclean: bool| -> BTreeSet<String> {
            let all = Snapshot::read(cib, &settings).status().nodes.into_iter();
            // A remote node is connected again instead.
            let remotes = configured_remotes(cib.root());
            let members = all.filter(|node| remotes.iter().all(|remote| remote.name != node.name));
            members.filter(|node| node.unclean == is_unclean).map(|node| node.name).collect()
        };
        nodes(&after, true).intersection(&nodes(&before, false)).cloned().collect()
    }

    /// The lost nodes that the cluster takes for off, only because the change disables fencing.
    fn given_up(&self) -> Vec<String> {
        let Some((before, after)) = self.documents() else { return Vec::new() };
        let settings = Settings { now: real_now(), ..Settings::default() };
        let mut before = Snapshot::read(&before, &settings);
        if !before.is_fencing_enabled() || Snapshot::read(&after, &settings).is_fencing_enabled() {
            return Vec::new();
        }
        before.status().nodes.into_iter().filter(|node| node.unclean && !node.online).map(|node| node.name).collect()
    }

    /// The remote nodes that the cluster connects to only because of the change.
    fn newly_connected(&self) -> Vec<String> {
        let Some((before, after)) = self.documents() else { return Vec::new() };
        let settings = Settings { now: real_now(), ..Settings::default() };
        let nodes = Snapshot::read(&before, &settings).unconnected_remotes();
        if nodes.is_empty() || Snapshot::read(&after, &settings).status().maintenance_mode { Vec::new() } else { nodes }
    }

    /// Whether the change leaves a resource without any node to run on. Only for an older daemon does the command decide that itself.
    fn strands(&self, resource: &str, forecast: Option<&Forecast>) -> bool {
        let Some((before, after)) = self.documents() else { return false };
        let outcome = forecast.filter(|forecast| forecast.outcome.is_some()).map(outcome_of).or_else(|| {
            let settings = Settings { now: real_now(), ..Settings::default() };
            let situation = Situation::recorded(before.clone(), settings, Premises::default());
            situation.difference_to(&situation.with_configuration_of(&after)).ok()
        });
        let elements = before.resources().into_iter().flat_map(ElementRef::descendants);
        let parts = elements.filter(|element| element.id() == Some(resource)).flat_map(ElementRef::descendants);
        let parts: BTreeSet<&str> = parts.filter_map(ElementRef::id).collect();
        outcome.is_some_and(|outcome| {
            !outcome.is_blocked() && !outcome.resources(|kind| kind == EffectKind::Down).is_disjoint(&parts)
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
            match daemon.connect_with_timeout()?.ask_with(&Request::Preview { change: change.clone() }, &options) {
                // The daemon understands the request, and says what is wrong with the change.
                Err(error) if !matches!(error, ClientError::Refused(Refusal::Malformed { .. })) => return Err(error.into()),
                _ => {}
            }
            let reason = "the daemon can't preview the change, which --strict requires; try without --strict to see what is \
             wrong with the change";
            return Err(CommandError::new(exit_status::FAILED, reason));
        }
        None => return Ok(None),
    };
    fencing_warning(&preview).iter().for_each(print_warning);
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
    Ok(match change {
        Change::Resource { resource, change: ResourceChange::Move { .. } | ResourceChange::Ban { .. } } => Preview::of(
            daemon, change,
        )?
        .filter(|preview| preview.strands(resource, forecast().as_ref()))
        .map(|_| {
            format!(
                "{resource} can't run on any node after this change; it stays stopped until 'pengine resource clear {resource}', or until a ban with a lifetime ends"
            )
        }),
        Change::Node { change: NodeChange::Maintenance { on: false }, .. }
        | Change::Resource { change: ResourceChange::Manage, .. } => {
            Preview::of(daemon, change)?.as_ref().and_then(fencing_warning)
        }
        Change::Node { change: NodeChange::Attribute { name, .. }, .. } if name == "maintenance" => {
            Preview::of(daemon, change)?.as_ref().and_then(fencing_warning)
        }
        Change::Several { changes, .. }
            if changes.iter().any(|part| matches!(part, Change::Resource { change: ResourceChange::Manage, .. })) =>
        {
            Preview::of(daemon, change)?.as_ref().and_then(fencing_warning)
        }
        _ => None,
    })
}

/// Managing the services of a node that has left gets it fenced (NODE-36). Disabling fencing may start its services twice.
fn fencing_warning(preview: &Preview) -> Option<String> {
    let nodes = preview.newly_unclean().join(", ");
    if !nodes.is_empty() {
        return Some(format!(
            "this change causes {nodes} to be fenced, because the cluster can't stop the resources there. If pengined is \
             not running there, start it first to avoid the fencing"
        ));
    }
    let lost = preview.given_up().join(", ");
    if !lost.is_empty() {
        return Some(format!(
            "resources may still be running on {lost}. Without fencing, the cluster starts them on other nodes anyway, which can corrupt their data"
        ));
    }
    let remotes = preview.newly_connected().join(", ");
    (!remotes.is_empty()).then(|| {
        format!(
            "the cluster is not connected to {remotes}. After this change it tries to connect, and fences any remote \
             node that it can't reach"
        )
    })
}
