//! Describes cluster options, parameters of fence devices and meta-attributes in the form of an agent's meta-data.

use pengine::cib::{Accepts, FENCE_PARAMETERS, KnownOption, META_ATTRIBUTES, UNHEEDED_OPTIONS};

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
    let mut all = settings(FENCE_PARAMETERS);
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
    settings(META_ATTRIBUTES)
}

fn settings(known: &[KnownOption]) -> Vec<Setting> {
    known.iter().map(|known| Setting::new(known.name, known.default, known.accepts, known.description)).collect()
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
