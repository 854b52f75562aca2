//! The CIB in a form that all versions of Pacemaker's tools understand (REMOTE-51), and its changes (IPC-12).

use pengine::Cib;
use pengine::cib::{ElementRef, write_xml};
use pengine_controller::core::{section, set_own_schema, use_old_option_names};

use super::{IpcOrigin, relayed_environment};
use crate::document::{difference, parse, schema_for_clients};
use crate::session::{Relay, Session, ToolError};
use crate::xml::element;

/// The tools of Pacemaker 2.1 fail with a newer schema. Which version a remote node has is unknown.
const REMOTE_SCHEMA: &str = "pacemaker-3.9";
/// That of Pacemaker 2.1.5. The tools of 3.0 take a CIB with a newer one than theirs for empty.
pub(super) const FEATURE_SET: &str = "3.16.1";
/// The name of the events that tell of changes.
pub(super) const CHANGES: &str = "cib_diff_notify";

pub(super) fn read(session: &mut Session<'_>, origin: IpcOrigin) -> Result<Cib, ToolError> {
    let mut cib = parse(session.cluster_cib()?.0)?;
    let schema = if origin == IpcOrigin::Remote { REMOTE_SCHEMA.to_owned() } else { schema_for_clients(&cib) };
    set_own_schema(&mut cib, None);
    use_old_option_names(&mut cib);
    let root = cib.root().element_id();
    cib.tree_mut().set(root, "validate-with", &schema);
    cib.tree_mut().set(root, "crm_feature_set", FEATURE_SET);
    let states = cib.root().children_named("status").flat_map(ElementRef::children);
    let pending = states.filter(|state| state.attr("in_ccm").is_some_and(|since| since.parse::<i64>().is_ok()));
    for state in pending.map(ElementRef::element_id).collect::<Vec<_>>() {
        cib.tree_mut().set(state, "in_ccm", "true");
    }
    Ok(cib)
}

/// Makes an edit that was meant for the view. The options keep their new names unless it changes one of them.
pub(super) fn edit(cib: &mut Cib, edit: impl Fn(&mut Cib) -> Result<(), ToolError>) -> Result<(), ToolError> {
    let options = |cib: &Cib| section(cib, "crm_config").map(write_xml);
    let mut view = cib.clone();
    use_old_option_names(&mut view);
    let shown = options(&view);
    if shown != options(cib) {
        edit(&mut view)?;
        if options(&view) != shown {
            *cib = view;
            return Ok(());
        }
    }
    edit(cib)
}

/// The CIB as a tool that follows its changes has last seen it.
#[derive(Debug, Default)]
pub struct CibWatch(Option<Cib>);

impl CibWatch {
    /// The event that tells of the changes since the last call, if there are any that `user` may read. This blocks while the relay does.
    ///
    /// # Errors
    ///
    /// The CIB can't be read.
    pub fn next_event(&mut self, origin: IpcOrigin, user: Option<&str>, relay: Relay<'_>) -> Result<Option<String>, String> {
        let environment = relayed_environment();
        let session = &mut Session::relayed(&environment, relay);
        session.act_for(user);
        let present = read(session, origin).map_err(|error| error.message)?;
        let patch = self.0.as_ref().and_then(|last| difference(last.root(), present.root(), true));
        self.0 = Some(present);
        Ok(patch.as_deref().map(change_event))
    }
}

/// The event that brings a client a patch.
pub(super) fn change_event(patch: &str) -> String {
    let attributes = [("t", "cib_notify"), ("subt", CHANGES), ("cib_op", "cib_apply_diff"), ("cib_rc", "0")];
    element("notify", &attributes, &element("cib_update_result", &[], patch))
}
