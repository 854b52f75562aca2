//! The verdict on a cluster that can't be asked: one in a file, or one that Pacemaker runs.

use pengine::careful::Policy;
use pengine::explain::Tool;
use pengine::record::{FAILED_FENCING, nodes_with_attribute};
use pengine::wanted::Circumstances;
use pengine::{Cib, Settings, base_name, pengine_command};
use pengine_control::ClusterStatus;

use super::{Remedy, Verdict, status_of};

impl Verdict {
    /// The status and the verdict from a CIB alone.
    #[must_use]
    pub fn with_status(cib: &Cib, settings: &Settings) -> (ClusterStatus, Self) {
        let fencing_fails = !nodes_with_attribute(cib, FAILED_FENCING).is_empty();
        let circumstances =
            Circumstances { is_careful: Policy::of(cib) == Policy::Careful, fencing_fails, ..Circumstances::default() };
        let (mut verdict, reading) = Self::with_reading(cib, settings, circumstances);
        verdict.drop_unsafe_confirmations();
        (status_of(cib, &reading.status), verdict)
    }

    /// Makes the remedies fit a file. Ours are commands for `pengined`, and only `explain` knows those of other tools.
    pub fn refer_to_explain(&mut self, file: Option<&str>, tool: Tool) {
        for issue in &mut self.issues {
            let subject = match &issue.remedy {
                Some(Remedy::Explain { resource }) => resource,
                Some(remedy) if tool != Tool::Pengine && remedy.measure().is_some() => base_name(issue.subject()),
                _ => continue,
            };
            let words = Vec::from_iter(["explain", subject].into_iter().chain(file));
            issue.remedy = (!subject.is_empty()).then(|| Remedy::Reported(pengine_command(&words)));
        }
    }

    /// Leaves out all remedies.
    pub fn drop_remedies(&mut self) {
        self.issues.iter_mut().for_each(|issue| issue.remedy = None);
    }
}
