//! The names and values that a remote node may give to node attributes, cluster properties and utilization.

use pengine::check::is_option;
use pengine::cib::ElementRef;
use pengine::cib::edit::is_resource;
use pengine_control::Dampening;

use super::sender::Sender;
use crate::core::attribute_names::{OF_THE_DAEMON, PROMOTION_SCORE, controls_node, reads};
use crate::core::base_name;
use crate::core::change::is_promotable;
use crate::core::change::records::{begins_like, is_own_record};
use crate::core::known_nodes::configured_nodes;
use crate::rejection::{Denial, MAX_DELAY_S, PUNCTUATION, require};
use crate::verdict::{SET_ASIDE, UNACKNOWLEDGED};

const HEALTH: &str = "#health";

/// What a node attribute means to the rest of the cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Meaning {
    /// The cluster acts on it directly.
    Control,
    /// Other resources depend on it, through a rule, a constraint, their agents or the health of nodes.
    Input,
    /// It concerns only the sender's own resources.
    Nothing,
}

pub(super) fn is_plain_name(name: &str) -> bool {
    !name.is_empty() && !name.contains(' ') && is_plain_value(name)
}

/// Agents trust what their peers have stored. That of MariaDB passes it to `eval`, as root.
pub(super) fn is_plain_value(value: &str) -> bool {
    value.chars().all(|letter| letter.is_alphanumeric() || letter == ' ' || PUNCTUATION.contains(letter))
}

fn check_characters(name: &str, value: Option<&str>) -> Result<(), Denial> {
    require(is_plain_name(name) && value.is_none_or(is_plain_value), Denial::Characters)
}

/// Fails if the sender may not set or remove an attribute of a node.
pub(super) fn check_attribute(sender: &Sender<'_>, node: &str, name: &str, value: Option<&str>) -> Result<(), Denial> {
    check_characters(name, value)?;
    require(!is_reserved(sender, name), Denial::Reserved(name.to_owned()))?;
    if sender.is(node) {
        return Ok(());
    }
    let (document, members) = (&sender.context.document, sender.context.members.online());
    let is_meant = |known: ElementRef<'_>| known.attr("uname").is_some_and(|known| known.eq_ignore_ascii_case(node));
    require(
        members.has(node) || document.defines_remote(node) || configured_nodes(document.cib()).any(is_meant),
        Denial::UnknownNode,
    )?;
    let is_allowed = match meaning(sender, name) {
        Meaning::Control => false,
        // With `container-attribute-target=host`, agents keep their attributes on the machine around them.
        Meaning::Input => is_of_own_agent(sender, name) && sender.is_guest_of(node),
        Meaning::Nothing => true,
    };
    require(is_allowed, Denial::Foreign(name.to_owned()))
}

/// Fails if the sender may not make a transient attribute private, or give it a delay. Both hold for the values of all nodes, and would
/// hide them from the scheduler (ATTR-9, ATTR-10).
pub(super) fn check_sharing(
    sender: &Sender<'_>,
    name: &str,
    is_private: bool,
    dampening: Option<Dampening>,
) -> Result<(), Denial> {
    let known = sender.context.shared.attributes.get(name);
    let hides = is_private && known.is_none();
    let delay_ms = dampening
        .filter(|new| known.is_none_or(|known| new.anew && new.delay_ms != known.delay_ms))
        .map_or(0, |new| new.delay_ms);
    if !hides && delay_ms == 0 {
        return Ok(());
    }
    let is_allowed = match meaning(sender, name) {
        Meaning::Control => false,
        Meaning::Input => !hides && (delay_ms <= MAX_DELAY_S * 1000 || sender.keeps(name)),
        Meaning::Nothing => true,
    };
    require(is_allowed, Denial::Sharing(name.to_owned()))
}

/// Fails if the sender may not set or remove a cluster property.
pub(super) fn check_property(sender: &Sender<'_>, name: &str, value: Option<&str>) -> Result<(), Denial> {
    check_characters(name, value)?;
    require(!is_option(&name.to_ascii_lowercase()) && !name.starts_with(OF_THE_DAEMON), Denial::Reserved(name.to_owned()))?;
    require(namesake(sender, name).is_none_or(|(id, _)| sender.runs(id)), Denial::Foreign(name.to_owned()))
}

pub(super) fn check_utilization(name: &str, value: Option<&str>) -> Result<(), Denial> {
    require(is_plain_name(name) && value.is_none_or(|value| value.parse::<u32>().is_ok()), Denial::Utilization)
}

/// Whether an attribute says what a node is or how it is fenced and unfenced, or is a record of the cluster.
fn is_reserved(sender: &Sender<'_>, name: &str) -> bool {
    let mut levels = sender.context.document.cib().section("fencing-topology").into_iter().flat_map(ElementRef::children);
    (begins_like(name, "#") && !name.starts_with(HEALTH) && !name.starts_with(pengine::record::REPORTED_CAPACITY))
        || is_own_record(name)
        || [SET_ASIDE, UNACKNOWLEDGED].contains(&name)
        || name.starts_with(OF_THE_DAEMON)
        || levels.any(|level| level.attr("target-attribute") == Some(name))
}

fn meaning(sender: &Sender<'_>, name: &str) -> Meaning {
    if controls_node(name) {
        return Meaning::Control;
    }
    if let Some(scored) = name.strip_prefix(PROMOTION_SCORE).map(base_name)
        && sender.configured_primitives().any(|primitive| primitive.id() == Some(scored))
    {
        return if sender.runs(scored) { Meaning::Nothing } else { Meaning::Control };
    }
    match namesake(sender, name) {
        _ if name.starts_with(HEALTH) => Meaning::Input,
        Some((id, _)) if !sender.runs(id) => Meaning::Input,
        // A primary records the state of its replicas, and rules place addresses by that.
        Some((_, primitive)) if is_promotable(primitive) => Meaning::Nothing,
        _ if is_tested_for_others(sender, name) => Meaning::Input,
        _ => Meaning::Nothing,
    }
}

fn is_of_own_agent(sender: &Sender<'_>, name: &str) -> bool {
    sender.keeps(name) || namesake(sender, name).is_some_and(|(id, _)| sender.runs(id))
}

/// The primitive after which an attribute or a property is named, as `db-gtid` and `db_REPL_INFO` are after `db`.
fn namesake<'c>(sender: &Sender<'c>, name: &str) -> Option<(&'c str, ElementRef<'c>)> {
    let named = sender.configured_primitives().filter_map(|primitive| Some((primitive.id()?, primitive)));
    let fitting = named.filter(|(id, _)| name.strip_prefix(id).is_some_and(|rest| rest.starts_with(['-', '_', ':'])));
    // A connection has the name of a node, and no agent.
    fitting.filter(|(id, _)| !sender.context.document.defines_remote(id)).max_by_key(|(id, _)| id.len())
}

/// Whether a rule or a constraint reads an attribute for anything but the sender's own resources.
fn is_tested_for_others(sender: &Sender<'_>, name: &str) -> bool {
    let elements = || sender.context.document.cib().section("configuration").into_iter().flat_map(ElementRef::descendants);
    let is_shared = |part: ElementRef<'_>| part.id().is_some() && elements().any(|other| other.attr("id-ref") == part.id());
    let is_own = |reader: ElementRef<'_>| {
        let mut around = std::iter::successors(Some(reader), |inner| inner.parent()).take_while(|&part| !is_shared(part));
        let subject = around.find_map(|part| match part.name() {
            "rsc_location" if part.attr("rsc-pattern").is_none() => part.attr("rsc"),
            kind if is_resource(kind) => part.id(),
            _ => None,
        });
        subject.is_some_and(|resource| sender.runs(resource))
    };
    !elements().filter(|&element| reads(element, name)).all(is_own)
}
