//! Upgrades documents from 2.10 to 3.0 (CIB section 2.2). [`super::operations`] upgrades the operations.

use super::Upgrade;
use crate::cib::{ElementId, ElementRef};

/// The prefix of the ids of new elements.
pub(super) const NEW_ID_PREFIX: &str = "_2TO3_";

const USE_THRESHOLD: &str = "migration-threshold can be configured instead";
const USE_THRESHOLD_DEFAULT: &str = "migration-threshold in rsc_defaults can be configured instead";
const QUORUM_IS_TRACKED: &str = "corosync (2+) infrastructure tracks quorum on its own";
const USE_ALERTS: &str = "standalone alerts can be configured instead";
const USE_COROSYNC: &str = "corosync (2+) infrastructure can be used instead, though the value is not of significance";
const USE_BUNDLES: &str = "i.e. resource at hand disabled; isolation wrappers obsoleted with bundle resources";
const OLD_INFRASTRUCTURES: &str = "heartbeat|openais|classic openais|classic openais (with plugin)|cman";

/// The change to a pair.
enum PairChange {
    /// The pair gets a new name.
    Rename(String),
    /// The pair gets a new name, and its value loses this prefix.
    StripPrefix { new: &'static str, prefix: &'static str },
    /// The pair gets a new name and value. `matching` is the old value, if only one value is changed in this way.
    Replace { new: &'static str, value: &'static str, matching: Option<&'static str>, why: Option<&'static str> },
    /// The pair moves to the defaults in a section and gets a new name. An existing default with this name takes precedence.
    MoveToDefaults { section: &'static str, new: &'static str, value: Option<&'static str> },
    /// The pair is removed. `matching` has the old values for which this happens, if not for all.
    Drop { matching: Option<&'static str>, why: Option<&'static str> },
}

impl PairChange {
    /// Describes the change of a pair with this name, in the words of Pacemaker (CIB-18).
    fn description(&self, name: &str) -> String {
        match self {
            Self::Rename(new) => format!("renaming {name} as {new}"),
            Self::StripPrefix { new, prefix } => {
                format!("renaming {name} as {new} for matching {prefix} prefix that will, meanwhile, get dropped")
            }
            Self::Replace { new, value, matching, .. } => {
                let matching = matching.map_or_else(String::new, |matching| format!(", for matching {matching}"));
                format!("renaming {name} as {new}, redefined as {value}{matching}")
            }
            Self::MoveToDefaults { section, new, value } => {
                let redefined = value.map_or_else(String::new, |value| format!(", redefined as {value}, for matching -INFINITY"));
                format!("moving {name} under {section} as {new} unless already defined there{redefined}")
            }
            Self::Drop { matching, .. } => {
                let matching = matching.map_or_else(String::new, |matching| format!(" for matching {matching}"));
                format!("dropping {name}{matching}")
            }
        }
    }

    /// Returns the level of the message, and an explanation if there is one.
    fn level(&self) -> (&'static str, Option<&'static str>) {
        match self {
            Self::Replace { why: Some(why), .. } => ("WARNING", Some(why)),
            Self::Drop { why: Some(why), .. } => ("INFO", Some(why)),
            _ => ("DEBUG", None),
        }
    }
}

impl Upgrade<'_> {
    /// Upgrades the document if it has anything that is invalid in 3.0.
    pub(super) fn upgrade_to_3_0(&mut self) {
        let elements = self.elements();
        if !elements.iter().any(|&id| is_invalid_in_3_0(self.tree.get(id))) {
            return;
        }
        for id in elements {
            let element = self.tree.get(id);
            match element.name() {
                "cluster_property_set" => self.upgrade_set(id),
                "primitive" | "template" => self.upgrade_resource(id),
                "node" if is_normal_node(element) => self.upgrade_normal_node(id),
                "rsc_colocation" => self.drop_score_attributes(id),
                _ => {}
            }
        }
    }

    /// Reports a change, with an explanation if there is one.
    pub(super) fn report(&mut self, level: &str, subject: &str, context: &str, text: &str, why: Option<&str>) {
        self.note(format!("{level}: {subject}: {context}: {text}"));
        if let Some(why) = why {
            self.note(format!("{level}: {subject}: ... {why}"));
        }
    }

    fn upgrade_normal_node(&mut self, id: ElementId) {
        let context = format!("{} (id={})", self.attr(id, "uname").unwrap_or_default(), self.id_text(id));
        let text = "keeping type as type, redefined as member, for matching normal";
        self.report("DEBUG", "Cluster node", &context, text, None);
        self.edit().set(id, "type", "member");
    }

    fn drop_score_attributes(&mut self, id: ElementId) {
        for name in SCORE_ATTRIBUTES {
            if self.attr(id, name).is_some() {
                let (context, text) = (self.id_text(id), format!("dropping {name}"));
                self.report("INFO", "Constraints-colocation", &context, &text, Some("was actually never in effect"));
                self.edit().unset(id, name);
            }
        }
    }

    /// Upgrades the pairs of a set.
    pub(super) fn upgrade_set(&mut self, set: ElementId) {
        for pair in self.children(set, "nvpair") {
            self.upgrade_pair(pair);
        }
    }

    fn upgrade_pair(&mut self, id: ElementId) {
        let pair = self.tree.get(id);
        let (Some(change), Some(set)) = (change_of(pair), pair.parent()) else { return };
        let (level, why) = change.level();
        let text = change.description(pair.attr("name").unwrap_or_default());
        let (subject, context) = match set.name() {
            "cluster_property_set" => ("Cluster properties", self.id_text(id)),
            "instance_attributes" => ("Resource instance_attributes", self.id_text(id)),
            _ => {
                let resource = set.parent().map(|owner| self.id_text(owner.element_id())).unwrap_or_default();
                ("Resource meta_attributes", format!("{resource} (meta={})", self.id_text(set.element_id())))
            }
        };
        let set = set.element_id();
        self.report(level, subject, &context, &text, why);
        self.apply(id, set, change);
    }

    /// Applies a change to a pair.
    fn apply(&mut self, id: ElementId, set: ElementId, change: PairChange) {
        match change {
            PairChange::Rename(new) => self.edit().set(id, "name", &new),
            PairChange::StripPrefix { new, prefix } => {
                let value = self.attr(id, "value").and_then(|value| value.strip_prefix(prefix)).unwrap_or_default().to_owned();
                self.edit().set(id, "name", new);
                self.edit().set(id, "value", &value);
            }
            PairChange::Replace { new, value, .. } => {
                self.edit().set(id, "name", new);
                self.edit().set(id, "value", value);
            }
            PairChange::MoveToDefaults { section, new, value } => {
                self.edit().set(id, "name", new);
                if let Some(value) = value {
                    self.edit().set(id, "value", value);
                }
                self.move_to_defaults(id, set, section);
            }
            PairChange::Drop { .. } => self.discard(id),
        }
        self.remove_if_empty(set);
    }

    /// Moves a pair to the defaults. The pair is lost if its set has a rule, if there is a default with the same name, or if the section
    /// exists but has no set without a rule.
    fn move_to_defaults(&mut self, id: ElementId, from: ElementId, section: &str) {
        if !is_unconditional(self.tree.get(from)) {
            return self.discard(id);
        }
        let configuration = self.ensure_child(self.root, "configuration");
        let is_new = self.tree.get(configuration).child(section).is_none();
        let section_id = self.ensure_child(configuration, section);
        if is_new {
            let set_id = format!("{NEW_ID_PREFIX}-{}", section.replace('_', "-"));
            self.edit().add_child_with(section_id, "meta_attributes", &[("id", &set_id)]);
        }
        let name = self.attr(id, "name").unwrap_or_default().to_owned();
        match self.unconditional_meta(section_id).filter(|_| !self.has_meta(section_id, &name)) {
            Some(set) => self.edit().move_to(id, set),
            None => self.discard(id),
        }
    }

    /// Returns the first set of meta-attributes without a rule.
    pub(super) fn unconditional_meta(&self, owner: ElementId) -> Option<ElementId> {
        let mut sets = self.tree.get(owner).children_named("meta_attributes");
        sets.find(|&set| is_unconditional(set)).map(ElementRef::element_id)
    }

    /// Whether a set of meta-attributes without a rule has a pair with this name.
    pub(super) fn has_meta(&self, owner: ElementId, name: &str) -> bool {
        let sets = self.tree.get(owner).children_named("meta_attributes").filter(|&set| is_unconditional(set));
        sets.flat_map(|set| set.children_named("nvpair")).any(|pair| pair.attr("name") == Some(name))
    }

    pub(super) fn remove_if_empty(&mut self, set: ElementId) {
        if self.tree.get(set).child("nvpair").is_none() {
            self.discard(set);
        }
    }
}

const SCORE_ATTRIBUTES: [&str; 2] = ["score-attribute", "score-attribute-mangle"];

fn is_unconditional(set: ElementRef<'_>) -> bool {
    set.child("rule").is_none()
}

fn is_normal_node(node: ElementRef<'_>) -> bool {
    node.attr("type") == Some("normal")
}

/// Whether an element is invalid in 3.0. Failure stickiness is valid there, but without effect.
fn is_invalid_in_3_0(element: ElementRef<'_>) -> bool {
    match element.name() {
        "nvpair" => {
            let is_stickiness = element.attr("name").is_some_and(is_failure_stickiness);
            change_of(element).is_some() && !is_stickiness || super::operations::is_misplaced(element)
        }
        "op" => element.attr("requires").is_some(),
        "node" => is_normal_node(element),
        "rsc_colocation" => SCORE_ATTRIBUTES.into_iter().any(|name| element.attr(name).is_some()),
        _ => false,
    }
}

fn is_failure_stickiness(name: &str) -> bool {
    matches!(name, "resource-failure-stickiness" | "resource_failure_stickiness")
}

/// Returns the change to a pair, or `None` if it stays as it is.
fn change_of(pair: ElementRef<'_>) -> Option<PairChange> {
    let set = pair.parent()?;
    let (name, value) = (pair.attr("name")?, pair.attr("value").unwrap_or_default());
    match (set.parent()?.name(), set.name()) {
        ("crm_config", "cluster_property_set") => option_change(name, value),
        ("primitive" | "template", "instance_attributes") => parameter_change(name, value),
        ("primitive" | "template", "meta_attributes") => meta_attribute_change(name, value),
        _ => None,
    }
}

fn option_change(name: &str, value: &str) -> Option<PairChange> {
    let default = |section, new| Some(PairChange::MoveToDefaults { section, new, value: None });
    let drop = |why| Some(PairChange::Drop { matching: None, why: Some(why) });
    match name {
        "no_quorum_policy"
        | "symmetric_cluster"
        | "startup_fencing"
        | "stonith_action"
        | "stonith_enabled"
        | "remove_after_stop"
        | "stop_orphan_actions"
        | "stop_orphan_resources"
        | "cluster_recheck_interval"
        | "dc_deadtime"
        | "election_timeout"
        | "shutdown_escalation" => Some(PairChange::Rename(name.replace('_', "-"))),
        "transition_idle_timeout" => Some(PairChange::Rename("cluster-delay".to_owned())),
        "default-action-timeout" | "default_action_timeout" => default("op_defaults", "timeout"),
        "default-resource-stickiness" | "default_resource_stickiness" => default("rsc_defaults", "resource-stickiness"),
        "is-managed-default" | "is_managed_default" => default("rsc_defaults", "is-managed"),
        "default-resource-failure-stickiness" | "default_resource_failure_stickiness" if value == "-INFINITY" => {
            Some(PairChange::MoveToDefaults { section: "rsc_defaults", new: "migration-threshold", value: Some("1") })
        }
        "default-resource-failure-stickiness"
        | "default_resource_failure_stickiness"
        | "default-migration-threshold"
        | "default_migration_threshold" => drop(USE_THRESHOLD_DEFAULT),
        "expected-quorum-votes" => drop(QUORUM_IS_TRACKED),
        "notification-agent" | "notification-recipient" => drop(USE_ALERTS),
        "cluster-infrastructure" if OLD_INFRASTRUCTURES.split('|').any(|old| value == old) => {
            Some(PairChange::Drop { matching: Some(OLD_INFRASTRUCTURES), why: Some(USE_COROSYNC) })
        }
        _ => None,
    }
}

fn parameter_change(name: &str, value: &str) -> Option<PairChange> {
    if name == "pcmk_arg_map" {
        let prefix = "port:";
        let is_port_alone = value.starts_with(prefix) && !value.contains(',');
        return Some(if is_port_alone {
            PairChange::StripPrefix { new: "pcmk_host_argument", prefix }
        } else {
            PairChange::Drop { matching: None, why: None }
        });
    }
    let command = name.strip_prefix("pcmk_")?.strip_suffix("_cmd")?;
    let is_known = matches!(command, "list" | "monitor" | "off" | "on" | "reboot" | "status");
    is_known.then(|| PairChange::Rename(format!("pcmk_{command}_action")))
}

fn meta_attribute_change(name: &str, value: &str) -> Option<PairChange> {
    match name {
        "isolation" | "isolation-host" | "isolation-instance" | "isolation-wrapper" => {
            Some(PairChange::Replace { new: "target-role", value: "Stopped", matching: None, why: Some(USE_BUNDLES) })
        }
        name if is_failure_stickiness(name) => Some(if value == "-INFINITY" {
            PairChange::Replace { new: "migration-threshold", value: "1", matching: Some("-INFINITY"), why: None }
        } else {
            PairChange::Drop { matching: None, why: Some(USE_THRESHOLD) }
        }),
        _ => None,
    }
}
