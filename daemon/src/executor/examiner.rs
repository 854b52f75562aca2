//! Looks whether this node could start a resource, without starting anything (NODE-98).

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use pengine::agent::PathKind;
use pengine::readiness::{Check, Finding, Gap, GapKind, Sight};
use pengine_controller::core::{Agent, AgentCall, AgentClass, CallEnd, CallId};
use pengine_host::agents::unit_name;
use tokio::time::timeout;

use super::call_limits::CallLimits;
use super::outcome::CallOutcome;
use super::process::Program;
use super::service_files::{self, Task, Wanted, out_of_sight};
use super::systemd::UnitNeeds;
use super::{Context, ocf, secrets};

const VALIDATE: &str = "validate-all";
/// How long a look or a validation may take.
const PATIENCE: Duration = Duration::from_secs(20);
/// The same for a validation where the resource runs. Its monitor has to wait meanwhile.
const PATIENCE_BESIDE_SERVICE: Duration = Duration::from_secs(5);
/// How long a validation may take to end when it is asked to. A start of its resource waits for that.
const GRACE: Duration = Duration::from_secs(2);

/// Carries out checks. Each of its answers is none if this node can't tell at the moment.
#[derive(Debug)]
pub(crate) struct Examiner(pub(super) Arc<Context>);

impl Examiner {
    /// Whether the node has more urgent work.
    pub(crate) fn is_busy(&self) -> bool {
        *self.0.precedence.busy().borrow()
    }

    /// The resources that were probed here since the last call. People do that after a repair.
    pub(crate) fn take_probed(&self) -> BTreeSet<String> {
        self.0.precedence.take_probed()
    }

    /// Looks for the agent, the secrets, the unit and the paths. That runs no program.
    pub(crate) async fn look(&self, check: &Check) -> Option<Finding> {
        timeout(PATIENCE, self.look_patiently(check)).await.ok()?
    }

    async fn look_patiently(&self, check: &Check) -> Option<Finding> {
        let (context, mut call) = (&self.0, call_for(check)?);
        let file = context.agent_files.find(&context.settings, &call.agent).await.ok()?;
        let is_unit = file.is_none() && matches!(call.agent.class, AgentClass::Systemd | AgentClass::Service);
        if !is_unit && file.is_none_or(|file| file.is_damaged) {
            return Some(Finding::Failed(Gap::new(GapKind::Agent, check.agent.to_string())));
        }
        let metadata = context.metadata.get(&call.agent).await;
        let secrets = match secrets::reveal(&context.settings, &mut call, metadata.as_ref()) {
            Ok(secrets) => context.secrets.beside(secrets),
            Err(reason) => return Some(Finding::Failed(Gap::new(GapKind::Secret, reason))),
        };
        let needs = if is_unit {
            match context.systemd.needs_of(&unit_name(&call.agent.name)).await.ok()? {
                Ok(needs) => needs,
                Err(gap) => return Some(Finding::Failed(gap)),
            }
        } else {
            UnitNeeds { paths: check.paths().map(|(kind, path)| (kind, path.to_owned())).collect(), ..UnitNeeds::default() }
        };
        if let Some(gap) = self.missing_program(check.usual_programs()).await {
            return Some(Finding::Failed(gap));
        }
        Some(match self.look_for_paths(needs, &check.sight).await? {
            Finding::Failed(Gap { kind, detail }) => Finding::Failed(Gap::new(kind, secrets::one_line(&detail, &secrets))),
            other => other,
        })
    }

    /// A gap if a program is at none of the places where its agent looks.
    async fn missing_program(&self, places: &[&str]) -> Option<Gap> {
        let first = places.first()?;
        let tasks = places.iter().map(|&path| Task { path: path.into(), wanted: Wanted::Presence }).collect();
        let findings = self.0.files.visit().into_findings(tasks).await;
        let missing = findings.iter().filter(|(_, finding)| matches!(finding, service_files::Finding::Missing(_)));
        (missing.count() == places.len()).then(|| Gap::new(GapKind::Program, *first))
    }

    async fn look_for_paths(
        &self,
        UnitNeeds { mut paths, mounts, has_preparations }: UnitNeeds,
        sight: &Sight,
    ) -> Option<Finding> {
        if paths.is_empty() {
            return Some(Finding::Passed);
        }
        let sight = sight.clone().with_mounts(out_of_sight(mounts).ok()?);
        let sight = if has_preparations { sight.after_other_programs() } else { sight };
        paths.retain(|(_, path)| sight.reaches(path));
        let tasks = paths.iter().map(|(_, path)| Task { path: path.into(), wanted: Wanted::Presence }).collect();
        let (findings, mut is_complete) = (self.0.files.visit().into_findings(tasks).await, true);
        for (kind, path) in paths {
            let is_missing = match findings.iter().find(|(own, _)| *own == *path).map(|(_, finding)| finding) {
                // A link may lead to a file system that is mounted elsewhere.
                Some(service_files::Finding::Missing(place)) => place.to_str().is_some_and(|place| sight.reaches(place)),
                Some(service_files::Finding::Present { is_executable }) => kind == PathKind::Program && !is_executable,
                _ => {
                    is_complete = false;
                    false
                }
            };
            if is_missing {
                return Some(Finding::Failed(Gap::new(
                    if kind == PathKind::Program { GapKind::Program } else { GapKind::Path },
                    path,
                )));
            }
        }
        is_complete.then_some(Finding::Passed)
    }

    /// Calls the agent's `validate-all`, if it has one. Any operation of the cluster ends it.
    pub(crate) async fn validate(&self, check: &Check) -> Option<Finding> {
        let (context, mut call) = (&self.0, call_for(check)?);
        let file = timeout(PATIENCE, context.agent_files.find(&context.settings, &call.agent)).await.ok()?.ok()??;
        let Some(metadata) = context.metadata_for(&call, Some(&file)).await.filter(|metadata| metadata.offers(VALIDATE)) else {
            return Some(Finding::Inconclusive);
        };
        let secrets = context.secrets.beside(secrets::reveal(&context.settings, &mut call, Some(&metadata)).ok()?);
        // At this level the agent examines the node, and not only the parameters.
        call.parameters.insert("OCF_CHECK_LEVEL".to_owned(), "10".to_owned());
        let turn = async {
            context.leftovers.wait_for(&call.resource).await;
            context.precedence.turn_of_validation(&call.resource).await
        };
        let _turn = timeout(PATIENCE_BESIDE_SERVICE, turn).await.ok().filter(|_| !self.is_busy())?;
        let limits = CallLimits::new(if check.is_spare { PATIENCE } else { PATIENCE_BESIDE_SERVICE }, context.precedence.busy());
        let program = Program { grace: GRACE, ..ocf::program(&context.settings, &call, VALIDATE, &file) };
        // The runner keeps a record, so that the next daemon finds the agent after a crash.
        let result = context.run_program(&call, program, &limits).await;
        let outcome = CallOutcome::of_program(result, &secrets, |status, _| status);
        match outcome.end {
            CallEnd::Exited => Some(check.validation(outcome.exit_status, &outcome.reason)),
            CallEnd::NotInstalled => Some(Finding::Failed(Gap::new(GapKind::Agent, check.agent.to_string()))),
            CallEnd::Error => Some(Finding::Inconclusive),
            CallEnd::Cancelled | CallEnd::TimedOut => None,
        }
    }
}

fn call_for(check: &Check) -> Option<AgentCall> {
    let agent = &check.agent;
    Some(AgentCall {
        // The memo must not take it for one of the node's calls.
        id: CallId(u64::MAX),
        resource: check.resource.clone(),
        agent: Agent {
            class: AgentClass::from_name(agent.class.as_str())?,
            provider: agent.provider.clone(),
            name: agent.type_name.clone(),
        },
        action: VALIDATE.to_owned(),
        interval_ms: 0,
        timeout_ms: u32::try_from(PATIENCE.as_millis()).ok()?,
        parameters: check.parameters.clone(),
    })
}
