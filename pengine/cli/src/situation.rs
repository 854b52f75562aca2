//! All that a source tells of a cluster. Here a file without a state gets one, so that no command decides that for itself.

use std::cell::OnceCell;
use std::path::PathBuf;

use pengine::audit::Premises;
use pengine::careful::Policy;
use pengine::crm_language::{is_language, put_nodes_online};
use pengine::explain::{Chain, Tool};
use pengine::outcome::{self, Prediction};
use pengine::search::Events;
use pengine::{Cib, has_no_coordinator};
use pengine_control::Evidence;
use pengine_controller::verdict::evidence_on;

use super::input::Source;
use super::output::print_note;
use super::pasted::is_lone_configuration;
use super::socket::SocketArg;
use super::votes::note_votes;
use super::{CommandError, answer, corosync_conf, evidence, failure_logs, report_files, status};

/// A cluster, and the source that may know more than its CIB.
pub(super) struct Situation {
    pub source: Source,
    pub cluster: outcome::Situation,
    logs: OnceCell<Vec<(PathBuf, String)>>,
}

impl Situation {
    /// Reads a source, and says what it assumes.
    pub fn read(source: Source, datetime: Option<&str>) -> Result<Self, CommandError> {
        let text = source.read_text_or_bundle()?;
        Self::of_text(source, &text, datetime)
    }

    /// The same for a caller that has read the text.
    pub fn of_text(source: Source, text: &str, datetime: Option<&str>) -> Result<Self, CommandError> {
        let mut cib = source.parse(text)?;
        let has_nodes = cib.section("nodes").is_some_and(|nodes| nodes.children().next().is_some());
        let is_assumed = has_nodes && lacks_state(text, &cib) && !matches!(source, Source::RunningCluster { .. });
        if is_assumed && !has_node_states(&cib) {
            let mut editable = source.parse_editable(&cib.to_xml())?;
            put_nodes_online(&mut editable);
            cib = source.parse(editable.to_xml())?;
        }
        let (settings, premises) =
            (answer::settings(&source, &mut cib, datetime), note_votes(&source, &mut cib, Premises::default()));
        if !is_assumed {
            return Ok(Self { source, cluster: outcome::Situation::recorded(cib, settings, premises), logs: OnceCell::new() });
        }
        print_note(format!(
            "{} has no live state, so this is the state that the cluster settles in if all nodes are online and healthy, and agents set \
             their attributes as usual; 'cibadmin --query' prints the real state",
            source.name()
        ));
        let cluster = outcome::Situation::assumed(cib, settings, premises).map_err(|error| unusable(&source, error))?;
        Ok(Self { source, cluster, logs: OnceCell::new() })
    }

    /// The cluster in another file. If that has no state, it is a new configuration for this one.
    pub fn read_other(&self, source: Source, datetime: Option<&str>) -> Result<outcome::Situation, CommandError> {
        let text = source.read_text_or_bundle()?;
        let cib = source.parse_excerpt(text.clone())?;
        Ok(if lacks_state(&text, &cib) {
            self.cluster.with_configuration_of(&cib)
        } else {
            Self::of_text(source, &text, datetime)?.cluster
        })
    }

    /// The CIB for questions about actions. In a file without a state, these are about the first start.
    pub fn as_given(&self) -> &Cib {
        self.cluster.before_first_start.as_ref().unwrap_or(&self.cluster.cib)
    }

    /// The program that fits the cluster.
    pub fn tool(&self) -> Tool {
        Tool::of(self.as_given())
    }

    /// What the cluster does if nothing else happens.
    pub fn prediction(&self) -> Result<Prediction, CommandError> {
        self.cluster.predict(&Events::default()).map_err(|error| unusable(&self.source, error))
    }

    /// The evidence that the daemons have collected.
    pub fn evidence(&self) -> Vec<Evidence> {
        match &self.source {
            Source::RunningCluster { socket } => evidence::of_cluster(&SocketArg::of(socket.clone())),
            source => source.report().map(report_files::evidence).unwrap_or_default(),
        }
    }

    /// The same for the failures among some causes. If no daemon has collected any on them, it is what the logs have.
    pub fn evidence_for(&self, chains: &[Chain]) -> Vec<Evidence> {
        let (failures, cib) = (Chain::failures(chains), &self.cluster.cib);
        let collected = if failures.is_empty() { return Vec::new() } else { self.evidence() };
        if failures.iter().any(|&(failure, _)| evidence_on(failure, &collected).is_some()) {
            collected
        } else if self.is_live_pacemaker() {
            failure_logs::evidence(chains, cib, &failure_logs::of_this_machine(chains, cib))
        } else {
            failure_logs::evidence(chains, cib, self.logs())
        }
    }

    pub fn is_live_pacemaker(&self) -> bool {
        matches!(self.source, Source::RunningCluster { .. }) && Policy::of(&self.cluster.cib) == Policy::Pacemaker
    }

    /// The logs of a report.
    pub fn logs(&self) -> &[(PathBuf, String)] {
        self.logs.get_or_init(|| self.source.report().map(report_files::logs).unwrap_or_default())
    }

    /// The corosync.conf of a report, with what is wrong in it.
    pub fn flaws_of_corosync(&self) -> Option<(PathBuf, Vec<String>)> {
        let (path, text) = self.source.report().and_then(report_files::corosync_conf)?;
        let mut flaws = corosync_conf::Section::parse(&text).map_or_else(|error| vec![error.to_string()], |conf| conf.flaws());
        flaws.extend(corosync_conf::rejected_packets(self.logs()));
        Some((path, flaws))
    }
}

fn has_node_states(cib: &Cib) -> bool {
    cib.section("status").is_some_and(|status| status.child("node_state").is_some())
}

/// A node that has not found its coordinator has no states either, but that is its real state.
fn lacks_state(text: &str, cib: &Cib) -> bool {
    (is_language(text) || is_lone_configuration(text) || !has_node_states(cib)) && !has_no_coordinator(cib)
}

pub(super) fn unusable(source: &Source, error: impl std::fmt::Display) -> CommandError {
    CommandError::new(status::UNUSABLE, format_args!("{}: {error}", source.name()))
}
