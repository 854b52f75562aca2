//! Describes cluster options, parameters of fence devices and meta-attributes in the form of an agent's meta-data.

use pengine::cib::{Accepts, KnownOption, UNHEEDED_OPTIONS};

use super::pacemakerd::VERSION;
use super::xml;

/// The actions of a fence device that have their own parameters.
const FENCE_ACTIONS: [&str; 6] = ["reboot", "off", "on", "list", "monitor", "status"];

/// Whom a description is for. Pacemaker 3 has other names for types, and marks advanced options.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Form {
    Daemon,
    Tool,
}

/// One entry of a list.
#[derive(Debug)]
pub(super) struct Setting {
    name: String,
    default: &'static str,
    accepts: Accepts,
    description: String,
    is_advanced: bool,
}

impl Setting {
    fn new(name: &str, default: &'static str, accepts: Accepts, description: &str) -> Self {
        Self { name: name.to_owned(), default, accepts, description: description.to_owned(), is_advanced: false }
    }

    fn element(&self, form: Form) -> String {
        let (kind, words): (&str, &[&str]) = match self.accepts {
            Accepts::Boolean => ("boolean", &[]),
            Accepts::Interval => (if form == Form::Tool { "duration" } else { "time" }, &[]),
            Accepts::Integer => (if form == Form::Tool { "score" } else { "integer" }, &[]),
            Accepts::Word(words) | Accepts::ExactWord(words) => ("select", words),
            _ => ("string", &[]),
        };
        let options: String = words.iter().map(|word| xml::element("option", &[("value", word)], "")).collect();
        let content = [("type", kind), ("default", self.default)].into_iter().filter(|(_, value)| !value.is_empty());
        let content = descriptions(&self.description) + &xml::element("content", &content.collect::<Vec<_>>(), &options);
        let marks = [("name", self.name.as_str()), ("advanced", if self.is_advanced { "1" } else { "0" }), ("generated", "0")];
        xml::element("parameter", if form == Form::Tool { &marks } else { &marks[..1] }, &content)
    }
}

/// Cluster options under all their names, because most clients know only the old ones.
pub(super) fn cluster_options(options: impl Iterator<Item = &'static KnownOption>) -> Vec<Setting> {
    let describe = |option: &'static KnownOption| {
        let unheeded = UNHEEDED_OPTIONS.iter().find(|unheeded| unheeded.name == option.name);
        let remark = unheeded.map(|unheeded| format!(". pengined ignores it: {}", unheeded.instead)).unwrap_or_default();
        let description = format!("{}{remark}", option.description);
        let setting = move |name| Setting::new(name, option.default, option.accepts, &description);
        option.names().map(move |name| Setting { is_advanced: unheeded.is_some(), ..setting(name) })
    };
    options.flat_map(describe).collect()
}

/// The parameters that each fence device has.
pub(super) fn fence_parameters() -> Vec<Setting> {
    let checks = Accepts::Word(&["dynamic-list", "static-list", "status", "none"]);
    let mut all = vec![
        Setting::new("pcmk_host_list", "", Accepts::Any, "The nodes that the device can fence"),
        Setting::new("pcmk_host_map", "", Accepts::Any, "The device's own names for nodes, such as alice:1;bob:2"),
        Setting::new("pcmk_host_check", "", checks, "How the cluster finds out which nodes the device can fence"),
        Setting::new("pcmk_host_argument", "", Accepts::Any, "The parameter that tells the agent the node"),
        Setting::new(
            "pcmk_delay_base",
            "0s",
            Accepts::Any,
            "The shortest time to wait before fencing, for all nodes or as alice:5s",
        ),
        Setting::new("pcmk_delay_max", "0s", Accepts::Interval, "The longest time to wait before fencing"),
        Setting::new("pcmk_action_limit", "1", Accepts::Integer, "How many actions a node runs on the device at once"),
    ];
    for action in FENCE_ACTIONS {
        let own = [
            ("action", action, Accepts::Any, "The action that the agent gets in place of"),
            ("timeout", "60s", Accepts::Interval, "The time for all tries of"),
            ("retries", "2", Accepts::Integer, "The number of all tries of"),
        ];
        all.extend(own.map(|(name, default, accepts, words)| Setting {
            is_advanced: true,
            ..Setting::new(&format!("pcmk_{action}_{name}"), default, accepts, &format!("{words} '{action}'"))
        }));
    }
    all
}

/// The meta-attributes of a primitive that the daemon acts on.
pub(super) fn meta_attributes() -> Vec<Setting> {
    let roles = Accepts::Word(&["Stopped", "Started", "Unpromoted", "Promoted"]);
    let needs = Accepts::Word(&["nothing", "quorum", "fencing", "unfencing"]);
    let recoveries = Accepts::Word(&["block", "stop_only", "stop_start", "stop_unexpected"]);
    vec![
        Setting::new("target-role", "Started", roles, "The highest role that the resource may have"),
        Setting::new("is-managed", "true", Accepts::Boolean, "Let the cluster start and stop the resource"),
        Setting::new("maintenance", "false", Accepts::Boolean, "Leave the resource alone, and end its monitors"),
        Setting::new("priority", "0", Accepts::Integer, "Resources with a higher number get a node first"),
        Setting::new("critical", "true", Accepts::Boolean, "Let the resource move what it is colocated with"),
        Setting::new("resource-stickiness", "", Accepts::Integer, "The score for staying on the present node"),
        Setting::new("requires", "", needs, "What must hold before the resource starts"),
        Setting::new("migration-threshold", "INFINITY", Accepts::Integer, "After this many failures the resource leaves a node"),
        Setting::new("failure-timeout", "0", Accepts::Interval, "After this time failures are forgotten; 0 keeps them"),
        Setting::new("multiple-active", "stop_start", recoveries, "What to do if the resource runs on several nodes"),
        Setting::new("allow-migrate", "false", Accepts::Boolean, "Move the resource without stopping it"),
        Setting::new("allow-unhealthy-nodes", "false", Accepts::Boolean, "Let the resource run on nodes with bad health"),
    ]
}

/// A list as the meta-data of an agent with this name.
pub(super) fn metadata(name: &str, summary: &str, settings: &[Setting], form: Form) -> String {
    let parameters: String = settings.iter().map(|setting| setting.element(form)).collect();
    let content = [xml::text("version", &[], "1.1"), descriptions(summary), xml::element("parameters", &[], &parameters)];
    xml::element("resource-agent", &[("name", name), ("version", VERSION)], &content.concat())
}

/// A list for `--list-options`.
pub(super) fn listed(name: &str, summary: &str, settings: &[Setting], is_xml: bool) -> String {
    if is_xml {
        return metadata(name, summary, settings, Form::Tool);
    }
    let line = |Setting { name, default, description, .. }: &Setting| match *default {
        "" => format!("  * {name}: {description}\n"),
        default => format!("  * {name}: {description} (default: {default})\n"),
    };
    format!("{summary}:\n{}", settings.iter().map(line).collect::<String>())
}

/// The two descriptions that each part of meta-data needs.
pub(super) fn descriptions(text: &str) -> String {
    ["longdesc", "shortdesc"].map(|name| xml::text(name, &[("lang", "en")], text)).concat()
}
