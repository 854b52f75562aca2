//! The CIB and its versions. A change of the configuration takes effect when it is saved, a change of the state at once.

mod parts;
mod rare_attributes;

use std::collections::BTreeSet;
use std::sync::{Arc, OnceLock};

use pengine::audit::Admission;
pub use pengine::base_name;
use pengine::careful::{Decider, Decision, FenceReasons};
use pengine::cib::{ElementRef, Escaped, Patch, PieceIndex, TimeZone, write_xml};
use pengine::fencing::FenceSetup;
use pengine::record::{
    ConfiguredRemote, StatusSection, TicketStates, configured_remotes, guest_of, is_instance, is_made_for, ticket_states,
};
use pengine::{Cib, CibError, Settings, TextPart};
use pengine_control::Version;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use self::parts::Part;
pub(super) use self::rare_attributes::UNFENCING_DIGESTS;
use super::catalog::Catalog;
use super::input_writer::InputWriter;
use super::option::OptionValues;
use super::status_change::{QUORUM_PANIC, SHUTDOWN_LOCK, StatusChange, histories_in, history_in, node_state, node_states};
use super::tickets::replace_tickets;
use super::unsupported::{Unsupported, unsupported};
use super::{Attributes, Author, Member, StateChange};
use crate::verdict::{VERSION, version_of};

/// The prefixes of attributes that count failures and keep their times.
pub(super) const FAILURES: [&str; 2] = ["fail-count-", "last-failure-"];
/// Changes in place only ever add text, so the document is copied from time to time. That happens after so many changes, and one
/// more for each element. So the cost for each change doesn't grow with the document.
const MIN_UPDATES: usize = 5_000;

/// Attributes of the root element that belong to the state.
const STATE: [&str; 3] = ["have-quorum", "dc-uuid", QUORUM_PANIC];

/// Attributes of the root element that say when, where, with what program and by whom the configuration was changed last.
const LAST_CHANGE: [&str; 4] = ["cib-last-written", "update-origin", "update-client", "update-user"];
/// The name of the daemon as the author of changes that nobody requested, and of the stops that prepare a removal.
pub const DAEMON: &str = "pengined";

/// The CIB.
#[derive(Debug, Clone)]
pub struct Document {
    cib: Cib,
    /// How many changes come before the document is copied.
    updates_left: usize,
    /// The last version that was given up, though some disks may have it.
    abandoned: Version,
    inputs: InputWriter,
    unsupported: OnceLock<Vec<Unsupported>>,
    remotes: OnceLock<Vec<ConfiguredRemote>>,
    allows_migration: OnceLock<bool>,
    catalog: OnceLock<Arc<Catalog>>,
    /// It has none if each change has to be made on the whole configuration.
    pieces: OnceLock<Option<Arc<PieceIndex>>>,
    /// The means of fencing. Each change of the document or of its time drops them.
    pub(super) fence_setup: OnceLock<Arc<FenceSetup>>,
    rare_attributes: OnceLock<Vec<&'static str>>,
    pub(super) options: OptionValues,
}

/// The ids of the primitives that are configured.
#[derive(Debug)]
pub struct Primitives<'d> {
    document: &'d Document,
    /// The resources for which the scheduler makes further primitives.
    bundles_and_launchers: Vec<ElementRef<'d>>,
}

impl Primitives<'_> {
    /// Whether one of them has an instance with this name.
    #[must_use]
    pub fn have(&self, instance: &str) -> bool {
        let is_primitive = |id: &str| self.document.resource(id).is_some_and(|element| element.name() == "primitive");
        is_primitive(instance)
            || is_primitive(base_name(instance))
            || self.bundles_and_launchers.iter().any(|&resource| is_made_for(instance, resource))
    }
}

/// A section of a document, by the name that people use.
pub fn section<'c>(cib: &'c Cib, name: &str) -> Option<ElementRef<'c>> {
    cib.root().child(name).or_else(|| cib.root().child("configuration")?.child(name))
}

/// A changed configuration that is not saved yet.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Draft {
    /// The changed document, or the changed part.
    #[serde(with = "super::saving::cib")]
    pub cib: Cib,
    /// None if the change was made on the whole configuration.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    part: Option<Part>,
    /// Its version.
    pub version: Version,
    /// Corrections that were made in it, as text.
    pub corrections: Vec<String>,
}

impl Document {
    /// Creates a document from a CIB, without its status section.
    ///
    /// # Errors
    ///
    /// The document without its status section can't be parsed. This doesn't happen with a CIB that was parsed before.
    pub fn new(cib: &Cib) -> Result<Self, CibError> {
        let mut cib = Cib::parse(configuration_text(cib))?;
        drop_recorded_time(&mut cib);
        Ok(Self::of(cib))
    }

    pub(super) fn of(mut cib: Cib) -> Self {
        cib.catalog_histories();
        let updates_left = MIN_UPDATES + cib.root().descendants().count();
        let (inputs, options) = (InputWriter::default(), OptionValues::read(&cib, 0));
        Self {
            cib,
            updates_left,
            abandoned: Version::default(),
            inputs,
            unsupported: OnceLock::new(),
            remotes: OnceLock::new(),
            allows_migration: OnceLock::new(),
            catalog: OnceLock::new(),
            pieces: OnceLock::new(),
            fence_setup: OnceLock::new(),
            rare_attributes: OnceLock::new(),
            options,
        }
    }

    pub(super) fn replace(&mut self, cib: Cib) {
        let options = OptionValues::read(&cib, self.options.epoch_s());
        *self = Self { abandoned: self.abandoned, options, ..Self::of(cib) };
    }

    /// Sets the time for the rules of options, in seconds since the epoch.
    pub fn set_time(&mut self, epoch_s: i64) {
        if epoch_s != self.options.epoch_s() {
            self.fence_setup.take();
        }
        self.options.set_time(&self.cib, epoch_s);
    }

    /// Sets the time zone for rules. It is not replicated: each node has that of its machine, and the coordinator's applies.
    pub fn set_time_zone(&mut self, zone: &TimeZone) {
        self.cib.set_time_zone(zone);
        self.fence_setup.take();
        self.options = OptionValues::read(&self.cib, self.options.epoch_s());
    }

    /// Creates a document from a configuration and the states of nodes, all as text.
    ///
    /// # Errors
    ///
    /// A text can't be parsed. This doesn't happen with texts that the daemon wrote.
    pub fn assemble(configuration: &str, states: &[String]) -> Result<Self, CibError> {
        let configuration = configuration_text(&Cib::parse(configuration)?);
        let end = configuration.rfind("</cib>").unwrap_or(configuration.len());
        let (before, after) = configuration.split_at(end);
        let text = format!("{before}<status>{}</status>{after}", states.concat());
        Ok(Self::of(Cib::parse(text)?))
    }

    /// A document with these node states and an empty configuration.
    ///
    /// # Errors
    ///
    /// A state can't be parsed.
    pub fn of_states(states: &[String]) -> Result<Self, CibError> {
        let empty = r#"<cib validate-with="pacemaker-4.0"><configuration><crm_config/><nodes/><resources/><constraints/></configuration></cib>"#;
        Self::assemble(empty, states)
    }

    /// The document as it is saved on disk: without its status section.
    #[must_use]
    pub fn configuration(&self) -> String {
        configuration_text(&self.cib)
    }

    /// The configuration alone, without versions, as text.
    #[must_use]
    pub fn configuration_section(&self) -> String {
        self.cib.root().child("configuration").map(write_xml).unwrap_or_default()
    }

    /// The primitives that are configured.
    #[must_use]
    pub fn primitives(&self) -> Primitives<'_> {
        let resources = self.cib.resources().filter(|_| self.catalog().makes_nodes).into_iter().flat_map(ElementRef::descendants);
        let bundles_and_launchers = resources.filter(|&element| element.name() == "bundle" || guest_of(element).is_some());
        Primitives { document: self, bundles_and_launchers: bundles_and_launchers.collect() }
    }

    pub(super) fn catalog(&self) -> &Catalog {
        self.catalog.get_or_init(|| Catalog::of(&self.cib).into())
    }

    /// The primitive, group, clone or bundle with this id.
    pub(crate) fn resource(&self, id: &str) -> Option<ElementRef<'_>> {
        self.catalog().element_of(id).map(|element| self.cib.element(element))
    }

    /// The remote, guest and bundle nodes that are configured.
    pub(crate) fn remotes(&self) -> &[ConfiguredRemote] {
        self.remotes.get_or_init(|| configured_remotes(self.cib.root()))
    }

    pub(super) fn defines_remote(&self, node: &str) -> bool {
        self.remotes().iter().any(|remote| remote.name.eq_ignore_ascii_case(node))
    }

    /// Whether any resource may migrate live, under any rule.
    #[must_use]
    pub fn allows_migration(&self) -> bool {
        *self.allows_migration.get_or_init(|| parts::mentions_migration(&self.cib))
    }

    /// Whether a primitive has a history, even if it isn't configured.
    #[must_use]
    pub fn has_history(&self, primitive: &str) -> bool {
        self.histories_of(&[base_name(primitive)].into())
            .any(|(_, history)| history.id().is_some_and(|name| is_instance(name, primitive)))
    }

    /// The histories of some primitives and of their instances, with the names of their nodes.
    pub(super) fn histories_of<'d>(
        &'d self,
        primitives: &BTreeSet<&str>,
    ) -> impl Iterator<Item = (&'d str, ElementRef<'d>)> + use<'d> {
        let node = |history: ElementRef<'d>| history.parent()?.parent()?.parent()?.attr("uname");
        self.cib.histories_of(primitives).into_iter().map(move |history| (node(history).unwrap_or_default(), history))
    }

    /// The histories of resources, with the names of their nodes.
    pub fn histories(&self) -> impl Iterator<Item = (&str, ElementRef<'_>)> {
        node_states(&self.cib)
            .flat_map(|state| histories_in(state).map(move |history| (state.attr("uname").unwrap_or_default(), history)))
    }

    /// The histories on a node.
    pub(super) fn histories_on(&self, node: &str) -> impl Iterator<Item = ElementRef<'_>> {
        node_state(&self.cib, node).into_iter().flat_map(histories_in)
    }

    /// The history of a resource on a node.
    pub(crate) fn history(&self, node: &str, resource: &str) -> Option<ElementRef<'_>> {
        history_in(node_state(&self.cib, node)?, resource)
    }

    /// Like [`Self::history`], but by an index. Each operation needs this, and a node may have thousands of histories.
    pub(super) fn indexed_history(&mut self, node: &str, resource: &str) -> Option<ElementRef<'_>> {
        let list = node_state(&self.cib, node)?.child("lrm")?.child("lrm_resources")?.element_id();
        let history = self.cib.tree_mut().find_child(list, "lrm_resource", resource)?;
        Some(self.cib.element(history))
    }

    /// The nodes that the state has as online.
    pub fn online_members(&self) -> Vec<Member> {
        let online = node_states(&self.cib).filter(|state| state.attr("crmd") == Some("online"));
        online.filter_map(|state| Some(Member { name: state.attr("uname")?.to_owned(), id: state.id()?.to_owned() })).collect()
    }

    /// The state of a node with only the histories that lock a resource to it, as text. None if it has no such history.
    pub fn locks_of(&self, node: &str) -> Option<String> {
        let state = node_state(&self.cib, node)?;
        let histories: String =
            histories_in(state).filter(|history| history.attr(SHUTDOWN_LOCK).is_some()).map(write_xml).collect();
        let (id, name) = (Escaped(state.id()?), Escaped(state.attr("uname")?));
        let list = format!(r#"<lrm id="{id}"><lrm_resources>{histories}</lrm_resources></lrm>"#);
        (!histories.is_empty()).then(|| format!(r#"<node_state id="{id}" uname="{name}">{list}</node_state>"#))
    }

    /// The states of nodes as text, with the nodes' names.
    #[must_use]
    pub fn states(&self) -> Vec<(String, String)> {
        let states = node_states(&self.cib);
        states.filter_map(|state| Some((state.attr("uname")?.to_owned(), write_xml(state)))).collect()
    }

    /// The present document.
    #[must_use]
    pub fn cib(&self) -> &Cib {
        &self.cib
    }

    /// The resources that need remote nodes.
    pub(super) fn unsupported(&self) -> &[Unsupported] {
        self.unsupported.get_or_init(|| unsupported(&self.cib))
    }

    /// Decides for the present document.
    pub(super) fn decide(&mut self, decider: &mut Decider, settings: &Settings, fence_reasons: FenceReasons) -> Decision {
        decider.decide(&mut self.cib, settings, fence_reasons)
    }

    /// Whether the placer's model proves that a patch is admitted.
    pub(super) fn proves_admission(
        &mut self,
        decider: &mut Decider,
        settings: &Settings,
        patch: &Patch,
        admission: &Admission,
    ) -> bool {
        decider.proves_admission(&mut self.cib, settings, patch, admission)
    }

    /// The document as the input of a decision at this time, in seconds since the epoch.
    #[must_use]
    pub fn input(&mut self, epoch_s: i64) -> String {
        self.input_parts(epoch_s, &[]).iter().map(TextPart::as_str).collect()
    }

    /// The same text in parts. Only those that have changed are written again.
    pub(super) fn input_parts(&mut self, epoch_s: i64, request: &[(&str, String)]) -> Vec<TextPart> {
        let text = self.inputs.write(&self.cib, epoch_s, request);
        debug_assert!(text == InputWriter::default().write(&self.cib, epoch_s, request), "a kept text is out of date");
        text
    }

    /// Its version.
    #[must_use]
    pub fn version(&self) -> Version {
        version_of(&self.cib)
    }

    /// Changes the state.
    pub fn apply(&mut self, change: &StateChange) {
        apply(&mut self.cib, change);
        self.inputs.note(change);
        if rare_attributes::are_changed_by(change) {
            self.rare_attributes.take();
        }
        self.count_updates(1);
    }

    /// Like [`Self::apply`], for the other kind of change.
    pub(super) fn apply_status_change(&mut self, change: &StatusChange) {
        change.apply(&mut self.cib);
        self.inputs.note_status_change(change);
        if matches!(change, StatusChange::Remote { .. }) {
            self.rare_attributes.take();
        }
        self.count_updates(1);
    }

    fn count_updates(&mut self, count: usize) {
        self.fence_setup.take();
        self.updates_left = self.updates_left.saturating_sub(count);
        if self.updates_left == 0 {
            self.replace(self.cib.without(|_| false));
        }
        self.cib.catalog_histories();
    }

    /// The transient attributes of a node, except those that count failures: they belong to the history.
    #[must_use]
    pub fn attributes(&self, node: &str) -> Attributes {
        let states = node_states(&self.cib);
        let state = states.into_iter().find(|state| state.attr("uname") == Some(node));
        let told = state.into_iter().flat_map(|state| state.children_named("transient_attributes"));
        let pairs = told.flat_map(ElementRef::descendants).filter(|element| element.name() == "nvpair");
        let pairs = pairs.filter_map(|pair| Some((pair.attr("name")?.to_owned(), pair.attr("value")?.to_owned())));
        pairs.filter(|(name, _)| !FAILURES.iter().any(|begin| name.starts_with(begin))).collect()
    }

    /// Replaces the tickets.
    pub fn set_tickets(&mut self, states: &TicketStates) {
        let before = ticket_states(&self.cib);
        if before != *states {
            let mut section = StatusSection::new(&mut self.cib, false);
            replace_tickets(&mut section, &before, states);
            section.finish();
            self.inputs = InputWriter::default();
            self.fence_setup.take();
        }
    }

    /// Changes the state in a way that only a trial or a copy for answers needs.
    pub(super) fn change_state(&mut self, change: impl FnOnce(&mut StatusSection<'_>)) {
        let mut section = StatusSection::new(&mut self.cib, false);
        change(&mut section);
        section.finish();
        self.inputs = InputWriter::default();
        self.fence_setup.take();
        self.rare_attributes.take();
    }

    /// The document after a change of the state.
    #[must_use]
    pub fn with(&self, change: &StateChange) -> Cib {
        let mut cib = self.cib.clone();
        apply(&mut cib, change);
        cib
    }

    /// The document with a changed configuration, to be saved and then adopted.
    ///
    /// # Errors
    ///
    /// The errors of `change`.
    pub fn draft<E>(&self, change: impl FnOnce(&mut Cib) -> Result<(), E>) -> Result<Draft, E> {
        self.draft_from(self.cib.clone(), change)
    }

    /// The same for a change that reads no history. The draft has none.
    pub(super) fn draft_without_histories<E>(&self, change: impl FnOnce(&mut Cib) -> Result<(), E>) -> Result<Draft, E> {
        self.draft_from(self.without_histories(), change)
    }

    /// A copy that costs only as much as the configuration.
    pub(super) fn without_histories(&self) -> Cib {
        self.cib.without(|element| element.name() == "lrm")
    }

    fn draft_from<E>(&self, mut cib: Cib, change: impl FnOnce(&mut Cib) -> Result<(), E>) -> Result<Draft, E> {
        change(&mut cib)?;
        drop_recorded_time(&mut cib);
        let last = self.version().max(self.abandoned);
        let admin_epoch = version_of(&cib).admin_epoch.max(last.admin_epoch);
        let epoch = if admin_epoch > last.admin_epoch { version_of(&cib).epoch } else { last.epoch + 1 };
        let version = Version { admin_epoch, epoch, num_updates: 0 };
        set_version(&mut cib, version);
        Ok(Draft { cib, part: None, version, corrections: Vec::new() })
    }

    /// Gives up a draft. No later draft gets its version.
    pub fn abandon(&mut self, version: Version) {
        self.abandoned = version;
    }

    /// Whether a draft changes the configuration. The version and the record of the last change don't count.
    #[must_use]
    pub fn differs(&self, draft: &Draft) -> bool {
        !self.before(draft).has_configuration_of(&draft.cib, is_bookkeeping)
    }

    /// The document with the configuration of a draft and the present state.
    ///
    /// # Errors
    ///
    /// As [`Document::adopt`].
    pub fn with_draft(&self, draft: &Draft) -> Result<Cib, CibError> {
        let mut next = self.clone();
        next.adopt(draft)?;
        Ok(next.cib)
    }

    /// The present state with the configuration of another document.
    pub(super) fn with_configuration(&self, other: &Cib) -> Cib {
        self.combine(self.cib.clone(), other.without(is_status))
    }

    pub(super) fn combine(&self, mut state: Cib, mut configuration: Cib) -> Cib {
        self.lend_state_attributes(&mut configuration);
        state.take_configuration_of(&configuration);
        state
    }

    fn lend_state_attributes(&self, other: &mut Cib) {
        let root = other.root().element_id();
        for name in STATE {
            match self.cib.root().attr(name) {
                Some(value) => other.tree_mut().set(root, name, value),
                None => other.tree_mut().unset(root, name),
            }
        }
    }

    /// Takes over the configuration of a draft, and keeps the present state.
    ///
    /// # Errors
    ///
    /// The result can't be parsed, and nothing is changed. This doesn't happen with drafts that the daemon made.
    pub fn adopt(&mut self, draft: &Draft) -> Result<(), CibError> {
        if let Some(part) = &draft.part {
            self.adopt_part(&draft.cib, part);
            return Ok(());
        }
        // All nodes get the draft as text, and must come to the same document.
        let mut next = Cib::parse(draft.configuration())?;
        self.lend_state_attributes(&mut next);
        let copied = self.cib.take_configuration_of(&next);
        self.inputs.note_configuration();
        (self.unsupported, self.options) = (OnceLock::new(), OptionValues::read(&self.cib, self.options.epoch_s()));
        (self.remotes, self.allows_migration, self.catalog, self.pieces) = Default::default();
        self.count_updates(copied + 1);
        Ok(())
    }
}

/// What is saved of a document. The rest follows from it.
#[derive(Serialize, Deserialize)]
struct SavedDocument {
    cib: String,
    abandoned: Version,
    epoch_s: i64,
}

impl Serialize for Document {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        SavedDocument { cib: self.cib.to_xml(), abandoned: self.abandoned, epoch_s: self.options.epoch_s() }.serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Document {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let SavedDocument { cib, abandoned, epoch_s } = SavedDocument::deserialize(deserializer)?;
        let mut document = Self { abandoned, ..Self::of(Cib::parse(cib).map_err(serde::de::Error::custom)?) };
        document.set_time(epoch_s);
        Ok(document)
    }
}

impl Draft {
    /// Parses a draft that another node made.
    ///
    /// # Errors
    ///
    /// The text can't be parsed. This doesn't happen with texts that the daemon wrote.
    pub fn read(configuration: &str) -> Result<Self, CibError> {
        let cib = Cib::parse(configuration)?;
        Ok(Self { version: version_of(&cib), cib, part: None, corrections: Vec::new() })
    }

    /// Records in the document who made the change, at which node, and when. Without an author it was the daemon itself.
    pub fn sign(&mut self, author: Option<&Author>, node: &str, epoch_s: i64) {
        let time = TimeZone::default().date_text(epoch_s);
        let client = author.map_or(DAEMON, |author| author.client.as_str());
        let values = [Some(time.as_str()), Some(node), Some(client), author.map(|author| author.user.as_str())];
        let root = self.cib.root().element_id();
        for (name, value) in LAST_CHANGE.into_iter().zip(values) {
            match value {
                Some(value) => self.cib.tree_mut().set(root, name, value),
                None => self.cib.tree_mut().unset(root, name),
            }
        }
    }

    /// Whether the daemon has made it by itself.
    #[must_use]
    pub fn is_automatic(&self) -> bool {
        let [.., client, user] = LAST_CHANGE.map(|name| self.cib.root().attr(name));
        client == Some(DAEMON) && user.is_none()
    }

    /// Its document or its part as text, without the status section.
    #[must_use]
    pub fn configuration(&self) -> String {
        configuration_text(&self.cib)
    }
}

fn apply(cib: &mut Cib, change: &StateChange) {
    let mut section = StatusSection::new(cib, false);
    change.apply(&mut section);
    section.finish();
}

/// A document as text, without its status section.
pub(crate) fn configuration_text(cib: &Cib) -> String {
    if cib.root().attr(QUORUM_PANIC).is_none() {
        return cib.to_xml_without(is_status);
    }
    let mut kept = cib.without(is_status);
    // A node that starts with it would fence itself, although it never had quorum.
    let root = kept.root().element_id();
    kept.tree_mut().unset(root, QUORUM_PANIC);
    kept.to_xml()
}

/// A saved input of the scheduler has the time of its decision. If a cluster kept that, each copy of its CIB would be judged for that time.
fn drop_recorded_time(cib: &mut Cib) {
    let root = cib.root().element_id();
    if cib.root().attr("execution-date").is_some() {
        cib.tree_mut().unset(root, "execution-date");
    }
}

/// Whether the daemon writes an attribute of the root itself, whatever a change says.
pub(super) fn is_bookkeeping(name: &str) -> bool {
    LAST_CHANGE.iter().chain(&STATE).chain(&VERSION).any(|own| *own == name)
}

pub(super) fn is_status(element: ElementRef<'_>) -> bool {
    element.name() == "status" && element.parent().is_some_and(|parent| parent.parent().is_none())
}

fn set_version(cib: &mut Cib, version: Version) {
    let root = cib.root().element_id();
    for (name, number) in VERSION.into_iter().zip([version.admin_epoch, version.epoch, version.num_updates]) {
        cib.tree_mut().set(root, name, &number.to_string());
    }
}
