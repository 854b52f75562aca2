use pengine::wanted::{Hindrance, Restraint};
use pengine_control::{Health, Problem, ProblemKind, ReplyDetails, ResourceStatus, Step, StepKind, TicketChange};

use super::*;
use crate::verdict::IssueKind;
use crate::verdict::reply::from_reply;

fn problem(kind: ProblemKind, text: &str, remedy: &str) -> Problem {
    Problem { kind, subject: "web".to_owned(), text: text.to_owned(), cause: String::new(), remedy: remedy.to_owned() }
}

/// Instances of `web`: the role, the node, and whether a failure blocks it.
fn status(instances: &[(&str, &str, bool)]) -> ClusterStatus {
    let instance = |&(role, node, blocked): &(&str, &str, bool)| ResourceStatus {
        id: "web".to_owned(),
        agent: "ocf:heartbeat:apache".to_owned(),
        role: role.to_owned(),
        node: (role != "Stopped").then(|| node.to_owned()),
        managed: !blocked,
        maintenance: false,
        failed: blocked,
        blocked,
        pending: None,
    };
    ClusterStatus { resources: instances.iter().map(instance).collect(), ..ClusterStatus::default() }
}

type State = (ClusterStatus, Vec<Problem>);

/// The problems are those of an older daemon, which has only categories and sentences.
fn observation((status, problems): State) -> Observation {
    Observation { status, verdict: from_reply(&Health { problems, ..Health::default() }, &ReplyDetails::default()) }
}

#[allow(clippy::unwrap_used)]
fn succeeds(expectation: &Expectation, after: State, role: &str, constraint: &str) -> bool {
    let cib = Cib::parse(format!(
        r#"<cib validate-with="none"><configuration><resources><primitive id="web" class="lsb" type="web">
             <meta_attributes id="meta"><nvpair id="role" name="target-role" value="{role}"/></meta_attributes>
           </primitive></resources><constraints>{constraint}</constraints></configuration></cib>"#
    ));
    expectation.judge(&observation(after), &cib.unwrap(), &Settings::default()).miss.is_none()
}

fn is_carried_out(change: ResourceChange, steps: Vec<Step>, before: State, after: State) -> bool {
    let role = if change == ResourceChange::Stop { "Stopped" } else { "Started" };
    let mut forecast = pengine_control::Forecast::default();
    (forecast.actions, forecast.summary) = (steps.clone(), steps);
    forecast.problems.clone_from(&after.1);
    let change = Change::Resource { resource: "web".to_owned(), change };
    succeeds(&Expectation::new(change, observation(before), Some(&forecast)), after, role, "")
}

#[test]
fn a_stop_succeeds_although_an_old_probe_found_no_agent() {
    let missing = || vec![problem(ProblemKind::NotInstalled, "web can't run on bob", "")];
    let (runs, stopped) = (status(&[("Started", "alice", false)]), status(&[("Stopped", "", false)]));
    assert!(is_carried_out(ResourceChange::Stop, vec![], (runs, vec![]), (stopped.clone(), missing())));
    assert!(!is_carried_out(ResourceChange::Clear { node: None }, vec![], (stopped.clone(), vec![]), (stopped, missing())));
}

#[test]
fn an_old_problem_stays_old_when_its_words_change() {
    let state = |kind, text, remedy| (status(&[("Started", "alice", false)]), vec![problem(kind, text, remedy)]);
    let clear = |before, after| is_carried_out(ResourceChange::Clear { node: None }, vec![], before, after);
    let blocked = |text, remedy| state(ProblemKind::BlockedResource, text, remedy);
    assert!(clear(blocked("web should restart", "manage db"), blocked("web should restart", "manage log")));
    assert!(!clear(state(ProblemKind::FailedResource, "web failed", ""), blocked("web should move", "manage db")));
    assert!(clear(state(ProblemKind::FailedResource, "web failed", ""), state(ProblemKind::RepeatedActions, "again", "")));
}

#[test]
fn a_cleanup_has_to_end_only_what_failures_cause() {
    let cleanup = |node: Option<&str>, instance, kind| {
        let state = || (status(&[instance]), vec![problem(kind, "as before", "")]);
        is_carried_out(ResourceChange::Cleanup { node: node.map(str::to_owned) }, vec![], state(), state())
    };
    assert!(cleanup(None, ("Stopped", "", false), ProblemKind::StoppedResource));
    assert!(cleanup(None, ("Started", "alice", false), ProblemKind::BlockedResource));
    assert!(cleanup(Some("bob"), ("Started", "alice", true), ProblemKind::BlockedResource));
    assert!(!cleanup(None, ("Started", "alice", true), ProblemKind::BlockedResource));
    assert!(!cleanup(None, ("Stopped", "", false), ProblemKind::NotInstalled));
}

#[test]
fn a_restart_of_one_instance_succeeds_beside_a_blocked_one() {
    let blocked = problem(ProblemKind::BlockedResource, "web is left alone", "");
    let state = || (status(&[("Started", "alice", false), ("Started", "bob", true)]), vec![blocked.clone()]);
    let stop = Step::new(StepKind::Stop, Some("web"), "alice");
    assert!(is_carried_out(ResourceChange::Restart, vec![stop], state(), state()));
    assert!(!is_carried_out(ResourceChange::Restart, vec![], state(), state()));
}

#[test]
fn a_ticket_is_not_given_up_while_its_resource_runs() {
    let (standby, revoke) = (("standby", "true"), ("granted", "false"));
    let is_done = |(name, value): (&str, &str), policy: &str, role| {
        let change = TicketChange::set(name, value);
        let constraint = format!(r#"<rsc_ticket id="t" rsc="web" ticket="site" loss-policy="{policy}"/>"#);
        let (change, state) = (Change::Ticket { ticket: "site".to_owned(), change }, status(&[(role, "alice", true)]));
        succeeds(&Expectation::new(change, observation((state.clone(), vec![])), None), (state, vec![]), "Started", &constraint)
    };
    assert!(!is_done(standby, "stop", "Started") && !is_done(revoke, "stop", "Started"));
    assert!(is_done(standby, "stop", "Stopped") && is_done(revoke, "freeze", "Started"));
}

#[test]
fn a_start_succeeds_although_an_unmanaged_dependent_stays_down() {
    let is_done = |held: &str| {
        let hindrance = Hindrance::Held(held.to_owned(), Restraint::Unmanaged(None));
        let shortfall = Shortfall { resource: held.to_owned(), wanted: Wanted::Running, hindrance };
        let mut after = Observation { status: status(&[("Started", "alice", false)]), ..Observation::default() };
        after.verdict.extend([Issue::problem(IssueKind::Unmet(shortfall), None)]);
        let change = Change::Resource { resource: "web".to_owned(), change: ResourceChange::Start };
        let cib = r#"<cib validate-with="none"><configuration><resources><primitive id="web" class="lsb" type="web"/></resources>
                     </configuration></cib>"#;
        let judge = |cib| Expectation::new(change, Observation::default(), None).judge(&after, &cib, &Settings::default());
        Cib::parse(cib).map(judge).is_ok_and(|judgement| judgement.miss.is_none() && judgement.warnings.len() == 1)
    };
    assert!(is_done("proxy") && !is_done("web"));
}
