//! The alert agents of the configuration: which events they select, and how they are called.

use std::collections::BTreeMap;

use pengine::Cib;
use pengine::cib::{ElementRef, HealthWords, IdScope, NameValues, NextChange, RuleInput, is_true, parse_interval_ms, read_sets};

use super::Alert;
use super::event::AlertEvent;

/// The timeout of an agent if none is configured, in milliseconds.
const TIMEOUT_MS: u32 = 30_000;
/// The format of the time if none is configured.
const TIMESTAMP_FORMAT: &str = "%H:%M:%S.%06N";

/// An alert of the configuration.
#[derive(Debug)]
pub(super) struct AlertAgent<'c> {
    element: ElementRef<'c>,
    cib: &'c Cib,
    now: i64,
    pub(super) selection: Selection<'c>,
}

/// The events that an agent selects.
#[derive(Debug)]
pub(super) struct Selection<'c> {
    nodes: bool,
    fencing: bool,
    resources: bool,
    /// The names of attributes. Empty means all; none means that attributes aren't selected.
    attributes: Option<Vec<&'c str>>,
}

impl<'c> Selection<'c> {
    fn of(alert: ElementRef<'c>) -> Self {
        let select = alert.child("select").filter(|select| select.children().next().is_some());
        let Some(select) = select else { return Self { nodes: true, fencing: true, resources: true, attributes: None } };
        let names =
            |attributes: ElementRef<'c>| attributes.children_named("attribute").filter_map(|at| at.attr("name")).collect();
        Self {
            nodes: select.child("select_nodes").is_some(),
            fencing: select.child("select_fencing").is_some(),
            resources: select.child("select_resources").is_some(),
            attributes: select.child("select_attributes").map(names),
        }
    }

    /// The first of the attributes that are selected by name.
    pub(super) fn first_attribute(&self) -> Option<&'c str> {
        self.attributes.as_ref()?.first().copied()
    }

    /// Whether an event is selected.
    pub(super) fn has(&self, happened: &AlertEvent<'_>) -> bool {
        match happened {
            AlertEvent::Node { .. } => self.nodes,
            AlertEvent::Fencing { .. } => self.fencing,
            AlertEvent::Resource(_) => self.resources,
            AlertEvent::Attribute { name, .. } => {
                self.attributes.as_ref().is_some_and(|names| names.is_empty() || names.contains(name))
            }
        }
    }
}

impl<'c> AlertAgent<'c> {
    /// All alerts, in order.
    pub(super) fn all(cib: &'c Cib, now: i64) -> Vec<Self> {
        let alerts = cib.section("alerts").into_iter().flat_map(|section| section.children_named("alert"));
        alerts.map(|element| Self { element, cib, now, selection: Selection::of(element) }).collect()
    }

    /// The calls for an event.
    pub(super) fn calls(&self, told: &BTreeMap<String, String>) -> Vec<Alert> {
        self.recipients().filter(|recipient| !recipient.wants_incidents()).map(|recipient| recipient.call(told)).collect()
    }

    /// The enabled recipients. An alert without any is called once, too.
    pub(super) fn recipients(&self) -> impl Iterator<Item = Recipient<'_, 'c>> {
        let mut elements: Vec<Option<ElementRef<'c>>> = self.element.children_named("recipient").map(Some).collect();
        if elements.is_empty() {
            elements.push(None);
        }
        let all =
            elements.into_iter().map(|element| Recipient { agent: self, element, meta: self.values(element, "meta_attributes") });
        all.filter(|recipient| recipient.meta.get("enabled").is_none_or(is_true))
    }

    /// The values of a recipient override those of the alert.
    fn values(&self, recipient: Option<ElementRef<'c>>, kind: &str) -> NameValues {
        let scope = IdScope { cib: self.cib, own: None };
        let input = RuleInput { now: self.now, ..RuleInput::default() };
        let mut values = NameValues::default();
        for owner in recipient.into_iter().chain([self.element]) {
            let words = HealthWords::default();
            read_sets(owner.children(), kind, scope, &input, words, &mut values, &mut NextChange::default());
        }
        values
    }
}

/// A recipient of an alert, or the alert itself if it has none.
#[derive(Debug)]
pub(super) struct Recipient<'a, 'c> {
    agent: &'a AlertAgent<'c>,
    element: Option<ElementRef<'c>>,
    pub(super) meta: NameValues,
}

impl Recipient<'_, '_> {
    pub(super) fn id(&self) -> &str {
        self.element.unwrap_or(self.agent.element).id().unwrap_or_default()
    }

    /// Whether it is told about incidents instead of single events.
    pub(super) fn wants_incidents(&self) -> bool {
        self.meta.get("incidents").is_some_and(is_true)
    }

    pub(super) fn call(&self, told: &BTreeMap<String, String>) -> Alert {
        let mut variables: BTreeMap<String, String> = self
            .agent
            .values(self.element, "instance_attributes")
            .iter()
            // Other names can't be names of variables.
            .filter(|(name, _)| !name.is_empty() && !name.contains('='))
            .map(|(name, value)| (name.to_string(), value.to_string()))
            .collect();
        variables.extend(told.clone());
        if let Some(value) = self.element.and_then(|recipient| recipient.attr("value")) {
            variables.insert("CRM_alert_recipient".to_owned(), value.to_owned());
            variables.insert("CRM_notify_recipient".to_owned(), value.to_owned());
        }
        let timeout_ms = self.meta.get("timeout").and_then(parse_interval_ms).filter(|&timeout| timeout > 0);
        Alert {
            id: self.agent.element.id().unwrap_or_default().to_owned(),
            path: self.agent.element.attr("path").unwrap_or_default().to_owned(),
            timeout_ms: timeout_ms.unwrap_or(TIMEOUT_MS),
            timestamp_format: self.meta.get("timestamp-format").unwrap_or(TIMESTAMP_FORMAT).to_owned(),
            variables,
        }
    }
}
