//! The two deciders: pengine's engine, and Pacemaker's own scheduler.

use std::io::Write as _;
use std::time::Duration;

use pengine::cib::{NextChange, Options, RuleInput, TimeZone};
use pengine::report::{Chunk, Page};
use pengine::{Cib, CibError, Excess, Schedule, Settings, Severity, Snapshot};
use pengine_host::pacemaker::{CrmSimulate, CrmSimulateError, Series};

use super::trouble;

/// The most frequent mistake of new clusters.
const NO_FENCE_DEVICE: &str =
    "Nothing starts, because fencing is enabled, but there is no fence device: configure one, or set stonith-enabled to false";

/// The plan for a CIB that can't be read.
const EMPTY_GRAPH: &str = "<transition_graph transition_id=\"0\" cluster-delay=\"0\"/>";

/// A plan, and what the answer and the log say about it.
#[derive(Debug)]
pub struct Decision {
    /// The transition graph.
    pub graph: String,
    /// The series that the input belongs to.
    pub series: Series,
    /// The problems of the configuration that are at least warnings, as text.
    pub problems: Vec<(Severity, String)>,
    /// The planned changes, in the words of `pengine simulate`.
    pub actions: Vec<String>,
    /// How many inputs the configuration wants to keep, if it says so.
    pub most_inputs: Option<i64>,
}

/// Why a decider has no plan.
#[derive(Debug, thiserror::Error)]
pub enum Undecided {
    /// The engine can't read the CIB.
    #[error("the engine can't read this CIB: {0}")]
    Cib(#[from] CibError),
    /// The CIB is from a newer Pacemaker.
    #[error("the engine doesn't know the feature set {0} of this Pacemaker")]
    TooNew(String),
    /// The configuration is past one of the engine's limits.
    #[error("the configuration is larger than the engine supports: {0}")]
    Limit(#[from] Excess),
    /// There is no `crm_simulate`.
    #[error("Pacemaker's program 'crm_simulate' is not installed (Debian: pacemaker-cli-utils)")]
    NotInstalled,
    /// It didn't help.
    #[error("{0}")]
    CrmSimulate(#[from] CrmSimulateError),
    /// There is no place for its input.
    #[error("can't write the input of crm_simulate: {0}")]
    Io(#[from] std::io::Error),
}

impl Decision {
    /// Whether the configuration has problems of this severity.
    pub fn has(&self, severity: Severity) -> bool {
        self.problems.iter().any(|(at, _)| *at == severity)
    }
}

/// Lets pengine's engine decide.
pub fn by_engine(text: &str, now: i64, zone: &TimeZone, transition_id: u32) -> Result<Decision, Undecided> {
    let mut cib = Cib::parse(text)?;
    cib.set_time_zone(zone);
    if cib.is_too_new() {
        return Err(Undecided::TooNew(cib.root().attr("crm_feature_set").unwrap_or_default().to_owned()));
    }
    let settings = Settings { now, transition_id, ..Settings::default() };
    cib.check_limits(&settings)?;
    let mut snapshot = Snapshot::read(&cib, &settings);
    let series = trouble::series(&snapshot.status());
    let misses_fence_device = snapshot.misses_fence_device();
    let schedule = snapshot.schedule();
    let diagnostics = schedule.diagnostics();
    let problems = diagnostics.iter().filter(|at| at.severity >= Severity::Warning);
    let mut problems: Vec<_> = problems.map(|at| (at.severity, at.what.to_string())).collect();
    if misses_fence_device {
        problems.push((Severity::Error, NO_FENCE_DEVICE.to_owned()));
    }
    let options = Options::read(&cib, &RuleInput { now, ..RuleInput::default() }, true, &mut NextChange::default());
    let most_inputs = options.text(series.option()).parse().ok();
    Ok(Decision { graph: schedule.graph(), series, problems, actions: actions(&schedule), most_inputs })
}

/// Returns a line for each planned change.
fn actions(schedule: &Schedule<'_>) -> Vec<String> {
    let mut page = Page::new(true);
    schedule.write_summary(&mut page);
    let texts = page.finish().into_iter().filter_map(|chunk| match chunk {
        Chunk::Out(text) => Some(text),
        Chunk::Err(_) => None,
    });
    texts.flat_map(|text| text.lines().map(str::to_owned).collect::<Vec<_>>()).collect()
}

/// Lets Pacemaker's own scheduler decide. The engine isn't asked for a plan here, because it has just failed.
pub fn by_original(cib: &str, transition_id: u32, time_limit: Duration) -> Result<Decision, Undecided> {
    let program = CrmSimulate::find().ok_or(Undecided::NotInstalled)?;
    let mut file = tempfile::Builder::new().suffix(".xml").tempfile()?;
    file.write_all(cib.as_bytes())?;
    let graph = match program.graph_of_complete_cib(file.path(), time_limit) {
        Ok(graph) => numbered(&graph, transition_id),
        // Nobody can read this CIB. The controller goes on with an empty plan (SVC-34).
        Err(CrmSimulateError::Failed(_)) if Cib::parse(cib).is_err() => EMPTY_GRAPH.to_owned(),
        Err(error) => return Err(error.into()),
    };
    Ok(Decision { graph, series: Series::Input, problems: Vec::new(), actions: Vec::new(), most_inputs: None })
}

/// Gives a graph its number. `crm_simulate` always writes another one.
fn numbered(graph: &str, transition_id: u32) -> String {
    const NAME: &str = " transition_id=\"";
    match graph.split_once(NAME).and_then(|(before, rest)| Some((before, rest.split_once('"')?.1))) {
        Some((before, after)) => format!("{before}{NAME}{transition_id}\"{after}"),
        None => graph.to_owned(),
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn rules_use_the_zone() {
        let cib = "<cib validate-with='pacemaker-4.0'><configuration><crm_config><cluster_property_set id='a'><rule id='b'>\
            <date_expression id='c' operation='lt' end='1970-01-01 06:00'/></rule></cluster_property_set></crm_config></configuration></cib>";
        let decide = |zone| by_engine(cib, 0, &zone, 1).is_ok_and(|decision| decision.graph.contains("recheck-by=\"1800\""));
        assert!("IST-5:30".parse().is_ok_and(decide));
    }

    #[test]
    fn a_graph_gets_its_number() {
        assert_eq!(
            numbered("<transition_graph transition_id=\"0\" a=\"\"/>", 12),
            "<transition_graph transition_id=\"12\" a=\"\"/>"
        );
    }

    #[test]
    fn a_newer_pacemaker_decides_itself() {
        let cib = "<cib validate-with=\"pacemaker-4.0\" crm_feature_set=\"99.0\"><configuration/></cib>";
        assert!(matches!(by_engine(cib, 0, &TimeZone::default(), 1), Err(Undecided::TooNew(version)) if version == "99.0"));
    }
}
