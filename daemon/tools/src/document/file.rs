//! Changes the file that replaces the cluster's CIB.

use std::path::Path;

use pengine::check::new_structure_findings;
use pengine::cib::storable::check_element;
use pengine::cib::write_xml;
use pengine::{Cib, Severity};
use pengine_control::{Refusal, Reply, Request, Response};
use pengine_controller::core::{Call, Mode, answer_offline, with_own_schema};
use pengine_host::files::{NewFile, is_packed};

use super::{Edit, parse, read, version_of};
use crate::session::{Session, ToolError, host_name, needs_cluster, real_now};

impl Session<'_> {
    pub(super) fn change_file(&mut self, path: &Path, edit: Edit<'_>) -> Result<(), ToolError> {
        let before = parse(read(path)?)?;
        let mut after = before.clone();
        edit(&mut after)?;
        self.save(path, &before, after)
    }

    /// Answers a request as the daemon would.
    pub(crate) fn ask_file(&mut self, path: &Path, request: &Request) -> Result<Result<Reply, Refusal>, ToolError> {
        let before = parse(read(path)?)?;
        let mut after = before.clone();
        let call = Call::from(request.clone());
        let answer = (call.mode == Mode::Do).then(|| answer_offline(&mut after, &host_name(), real_now(), &call.what));
        let answer = answer.flatten().ok_or_else(needs_cluster)?;
        let reply = answer.refusal().map_or_else(|| Ok(Response::from(answer).reply), |rejection| Err(rejection.into()));
        if reply.is_ok() {
            self.save(path, &before, after)?;
        }
        Ok(reply)
    }

    /// Writes into the same file, because the caller may hold it open. A file may be half done, so only the schema limits it.
    fn save(&self, path: &Path, before: &Cib, mut after: Cib) -> Result<(), ToolError> {
        let (old, new) = (before.to_xml(), after.to_xml());
        if old == new {
            return Ok(());
        }
        check_element(after.root()).map_err(ToolError::unusable)?;
        let findings = if self.is_forced() { Vec::new() } else { new_structure_findings(&old, &new) };
        if let Some(error) = findings.iter().find(|finding| finding.severity == Severity::Error) {
            return Err(ToolError::unusable(format_args!("nothing was changed: {}; --force changes it anyway", error.message)));
        }
        if is_packed(path) {
            return Err(ToolError::failed(format_args!(
                "{} is compressed; decompress it, and edit the decompressed file",
                path.display()
            )));
        }
        let configuration = |cib: &Cib| cib.root().child("configuration").map(write_xml);
        if configuration(before) != configuration(&after) {
            let epoch = version_of(after.root()).epoch.max(version_of(before.root()).epoch.saturating_add(1));
            let root = after.root().element_id();
            after.tree_mut().set(root, "epoch", &epoch.to_string());
            after.tree_mut().set(root, "num_updates", "0");
        }
        let written = NewFile::in_place(path).and_then(|file| file.write(&with_own_schema(after.to_xml())));
        written.map_err(|error| ToolError::failed(format_args!("can't write {}: {error}", path.display())))
    }
}
