//! Turns an edit of the cluster's CIB into requests to the daemon.

use std::collections::BTreeMap;

use pengine::check::{Code, Finding, new_findings};
use pengine::cib::storable::check_element;
use pengine::cib::{EditableCib, ElementId, ElementRef, FEATURE_SET, write_xml};
use pengine::{Cib, Severity};
use pengine_control::{
    Change, CibChange, ClientError, Original, Refusal, Reply, Request, TicketChange, Version, repeat_while_stale,
};
use pengine_controller::core::change::records::is_own_record;
use pengine_controller::core::{TO_BE_REMOVED, own_schema, with_own_schema};
use pengine_host::agents::{AgentCatalog, RemarkKind};

use super::older::{check_guards, keep};
use super::{Edit, Reliance, epochs, parse, version_of};
use crate::installed;
use crate::session::{Session, ToolError, real_now, unexpected_reply};

const OF_THE_DAEMON: &str = "of the state, only node attributes can be changed in that way, and tickets apart from the configuration; use \
                             crm_resource --refresh or stonith_admin --confirm for the rest";

/// Values by node and name.
type Attributes<'c> = BTreeMap<(&'c str, &'c str), &'c str>;

/// The attributes of each ticket.
type Tickets<'c> = BTreeMap<&'c str, BTreeMap<&'c str, &'c str>>;

/// Why an attempt to change the configuration has failed.
enum Failure {
    /// Somebody else has changed it first.
    Overtaken(Refusal),
    Other(ToolError),
}

impl From<ToolError> for Failure {
    fn from(error: ToolError) -> Self {
        Self::Other(error)
    }
}

impl From<Failure> for ToolError {
    fn from(failure: Failure) -> Self {
        match failure {
            Failure::Overtaken(refusal) => Self::outdated(refusal),
            Failure::Other(error) => error,
        }
    }
}

impl Session<'_> {
    pub(crate) fn cluster_cib(&mut self) -> Result<(String, Version), ToolError> {
        match self.ask(&Request::Cib { section: None })? {
            Reply::Cib { xml, version } => Ok((xml, version)),
            other => Err(unexpected_reply(other)),
        }
    }

    /// The coordinator applies the edit to the configuration that it has by then. If it can't, the edit is made again.
    pub(super) fn change_cluster(&mut self, reliance: &Reliance, edit: Edit<'_>) -> Result<(), ToolError> {
        repeat_while_stale(|| self.attempt(reliance, edit), |failure| matches!(failure, Failure::Overtaken(_)))
            .map_err(Into::into)
    }

    fn attempt(&mut self, reliance: &Reliance, edit: Edit<'_>) -> Result<(), Failure> {
        let (text, version) = self.cluster_cib()?;
        let before = parse(text)?;
        let mut after = before.clone();
        edit(&mut after)?;
        check_element(after.root()).map_err(ToolError::unusable)?;
        follow_device_digests(&before, &mut after);
        let (old, new) = (transient_attributes(&before), transient_attributes(&after));
        let is_of_state = configuration_of(&before) == configuration_of(&after);
        if other_state(&before, &before, is_of_state) != other_state(&after, &before, is_of_state) {
            if is_of_state {
                return Err(ToolError::usage(OF_THE_DAEMON).into());
            }
            self.warn(OF_THE_DAEMON);
        }
        if is_of_state && ticket_states(&before) != ticket_states(&after) {
            self.change_tickets(&ticket_states(&before), &ticket_states(&after))?;
        } else if !is_of_state || old == new {
            self.accept_new_unfencing_digests(&old, &new)?;
            let original = match reliance {
                Reliance::Elements(ids) => configuration_of(&before).1.and_then(|text| Original::new(text, ids.clone())),
                Reliance::Everything => None,
            };
            self.replace(&before, &after, after.to_xml_without(|element| element.name() == "status"), version, original)?;
        }
        Ok(self.change_attributes(&old, &new)?)
    }

    pub(super) fn replace_in_cluster(&mut self, xml: String, new: &Cib) -> Result<(), ToolError> {
        let ((text, present), base) = (self.cluster_cib()?, version_of(new.root()));
        if epochs(base) < epochs(present) {
            return Err(ToolError::outdated(Refusal::Stale { base, present }));
        }
        let (live, mut new) = (parse(text)?, new.clone());
        // The daemon says what is wrong with a document that has no configuration.
        let notes = if new.root().child("configuration").is_some() { keep(&live, &mut new, base)? } else { Vec::new() };
        self.replace(&live, &new, if notes.is_empty() { xml } else { new.to_xml() }, present, None)?;
        notes.iter().for_each(|note| self.warn(note));
        Ok(())
    }

    fn replace(
        &mut self,
        before: &Cib,
        after: &Cib,
        xml: String,
        base: Version,
        original: Option<Box<Original>>,
    ) -> Result<(), Failure> {
        if !self.is_forced() {
            check_guards(before, after)?;
        }
        let doubts = if self.is_for_agent() { Vec::new() } else { self.doubts(before, after)? };
        match self.try_edit(Change::Cib(CibChange::Replace { xml, base: Some(base) }), original)? {
            Err(ClientError::Refused(stale @ Refusal::Stale { .. })) => return Err(Failure::Overtaken(stale)),
            Err(ClientError::Refused(invalid @ Refusal::Invalid { .. })) => return Err(ToolError::unusable(invalid).into()),
            result => result.map_err(ToolError::from)?,
        }
        doubts.iter().for_each(|doubt| self.warn(doubt));
        Ok(())
    }

    /// What looks misspelt in a change. Fails if a resource would lose its agent.
    fn doubts(&self, before: &Cib, after: &Cib) -> Result<Vec<String>, ToolError> {
        let remarks = AgentCatalog::new().remarks(before.root(), after.root());
        if let Some(remark) = remarks.iter().find(|remark| remark.kind == RemarkKind::Harmful && !self.is_forced()) {
            return Err(ToolError::unusable(format_args!(
                "nothing was changed, because of {} --force changes it anyway",
                remark.text
            )));
        }
        let remarks = remarks.into_iter().filter(|remark| remark.kind != RemarkKind::Absent).map(|remark| remark.text);
        let findings = new_findings(&before.to_xml(), &after.to_xml(), real_now()).into_iter().filter(is_slip);
        Ok(remarks.chain(findings.map(|finding| finding.message)).collect())
    }

    /// `pcs stonith update-scsi-devices` changes a fence device together with the digests that say how the nodes were unfenced. Here these
    /// are two steps. If the digests didn't match in between, the cluster would unfence again, and restart all services (STON-46).
    fn accept_new_unfencing_digests(&mut self, old: &Attributes<'_>, new: &Attributes<'_>) -> Result<(), ToolError> {
        for (place @ &(node, name), digests) in new.iter().filter(|((_, name), _)| name.starts_with("#digests-")) {
            if let Some(present) = old.get(place).filter(|present| *present != digests) {
                self.set_transient(node, name, Some(&format!("{present},{digests}")))?;
            }
        }
        Ok(())
    }

    fn change_tickets(&mut self, old: &Tickets<'_>, new: &Tickets<'_>) -> Result<(), ToolError> {
        for &ticket in old.keys().filter(|ticket| !new.contains_key(*ticket)) {
            self.change(Change::Ticket { ticket: ticket.to_owned(), change: TicketChange::Forget })?;
        }
        for (&ticket, wanted) in new.iter().filter(|(ticket, wanted)| old.get(*ticket) != Some(wanted)) {
            let present = old.get(ticket).cloned().unwrap_or_default();
            let changed = present.keys().chain(wanted.keys()).filter(|name| present.get(*name) != wanted.get(*name));
            let attributes = changed.map(|&name| (name.to_owned(), wanted.get(name).map(|&value| value.to_owned()))).collect();
            self.change(Change::Ticket { ticket: ticket.to_owned(), change: TicketChange::Set { attributes } })?;
        }
        Ok(())
    }

    fn change_attributes(&mut self, old: &Attributes<'_>, new: &Attributes<'_>) -> Result<(), ToolError> {
        let mut removed: Vec<_> = old.keys().filter(|place| !new.contains_key(place)).collect();
        // Whoever clears the attributes of a node doesn't mean the cluster's records among them.
        if !removed.iter().all(|(_, name)| is_own_record(name)) {
            removed.retain(|(_, name)| !is_own_record(name));
        }
        for place @ &(node, name) in removed.into_iter().chain(new.keys().filter(|place| old.get(place) != new.get(place))) {
            self.set_transient(node, name, new.get(place).copied())?;
        }
        Ok(())
    }
}

/// Whether a finding is about something that its author hardly meant. Other findings are advice.
pub(crate) fn is_slip(finding: &Finding) -> bool {
    let of_names = [Code::UnknownOption, Code::UnknownMetaAttribute, Code::UnknownNode, Code::MisplacedSetting];
    finding.severity == Severity::Error
        || of_names.contains(&finding.code)
        || [Code::InvalidValue, Code::SuspiciousUnit].contains(&finding.code)
}

/// The daemon's document with a schema that the clients of this machine have, and with the feature set that they ask for.
pub(crate) fn for_clients(xml: String) -> Result<String, ToolError> {
    let mut cib = EditableCib::parse(&with_own_schema(xml)).map_err(ToolError::unusable)?;
    let root = cib.root().element_id();
    if let Some(schema) = older_schema(cib.schema()) {
        cib.tree_mut().set(root, "validate-with", &schema);
    }
    if cib.root().attr("crm_feature_set").is_none() {
        cib.tree_mut().set(root, "crm_feature_set", FEATURE_SET);
    }
    Ok(cib.to_xml())
}

/// The schema that [`for_clients`] gives a document.
pub(crate) fn schema_for_clients(cib: &Cib) -> String {
    let own = own_schema(cib).or_else(|| cib.root().attr("validate-with")).unwrap_or("none");
    older_schema(own).unwrap_or_else(|| own.to_owned())
}

/// The newest schema of the clients, if they don't know this one.
fn older_schema(schema: &str) -> Option<String> {
    let newest = installed::cib_schema();
    (installed::version(schema.strip_prefix("pacemaker-")?)? > newest).then(|| installed::schema_name(newest))
}

/// Older versions of `pcs` give a fence device new digests only in its history. Those of the unfencing are the same, and follow them.
fn follow_device_digests(before: &Cib, after: &mut Cib) {
    let digests = |cib: &Cib| -> BTreeMap<ElementId, String> {
        let devices = states(cib).flat_map(ElementRef::descendants).filter(|history| history.attr("class") == Some("stonith"));
        let starts = devices.flat_map(ElementRef::children).filter(|entry| entry.attr("interval") == Some("0"));
        starts.filter_map(|entry| Some((entry.element_id(), entry.attr("op-digest")?.to_owned()))).collect()
    };
    let (old, new) = (digests(before), digests(after));
    let changed: Vec<(&String, &String)> =
        old.iter().filter_map(|(entry, old)| Some((old, new.get(entry).filter(|new| *new != old)?))).collect();
    let lists = states(after).flat_map(ElementRef::descendants).filter(|pair| pair.attr("name") == Some("#digests-all"));
    let renewed = |list: &str| changed.iter().fold(list.to_owned(), |list, (old, new)| list.replace(*old, new));
    let lists: Vec<(ElementId, String)> =
        lists.filter_map(|pair| Some((pair.element_id(), renewed(pair.attr("value")?)))).collect();
    for (pair, list) in lists {
        after.tree_mut().set(pair, "value", &list);
    }
}

fn configuration_of(cib: &Cib) -> (Vec<(&str, &str)>, Option<String>) {
    (cib.root().attributes().collect(), cib.root().child("configuration").map(write_xml))
}

fn states(cib: &Cib) -> impl Iterator<Item = ElementRef<'_>> {
    cib.root().children_named("status").flat_map(ElementRef::children)
}

pub(crate) fn transient_attributes(cib: &Cib) -> Attributes<'_> {
    let pairs = states(cib).flat_map(|state| {
        let pairs = state.children_named("transient_attributes").flat_map(ElementRef::descendants);
        pairs.filter_map(move |pair| Some(((state.attr("uname")?, pair.attr("name")?), pair.attr("value")?)))
    });
    pairs.collect()
}

fn ticket_states(cib: &Cib) -> Tickets<'_> {
    let tickets = states(cib).filter(|state| state.name() == "tickets").flat_map(ElementRef::children);
    tickets.filter_map(|ticket| Some((ticket.id()?, ticket.attributes().filter(|(name, _)| *name != "id").collect()))).collect()
}

/// The attributes of all other elements of the state. A change of the configuration may renew digests, but may not change tickets.
fn other_state<'c>(cib: &'c Cib, before: &Cib, is_of_state: bool) -> Vec<(&'c str, &'c str)> {
    let parts = |state| {
        ElementRef::children(state).filter(|part| part.name() != "transient_attributes").flat_map(ElementRef::descendants)
    };
    let marked = before.section("nodes").into_iter().flat_map(ElementRef::children);
    let marked: Vec<_> = marked.filter(|node| node.descendants().any(|pair| pair.attr("name") == Some(TO_BE_REMOVED))).collect();
    // The state of such a node goes with the node, so crmsh may delete it.
    let states = states(cib).filter(|state| marked.iter().all(|node| node.id() != state.id()));
    let states = states.filter(|state| !is_of_state || state.name() != "tickets");
    let attributes = states.flat_map(|state| parts(state).chain([state])).flat_map(ElementRef::attributes);
    attributes.filter(|(name, _)| is_of_state || !name.ends_with("-digest")).collect()
}
