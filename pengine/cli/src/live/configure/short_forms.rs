//! Short forms of commands that are typed every day: `pengine resource create|param|meta|maintenance` and `pengine property`.

use clap::Args;
use pengine::cib::edit::{OPTIONS_SET, pairs_named};
use pengine::cib::{EditableCib, KnownOption};
use pengine::crm_language::{WriteOptions, quote_word, set_value, value, write};
use serde_json::json;

use super::super::super::output::print_note;
use super::super::super::{CommandError, status};
use super::super::pair::pairs;
use super::super::{CommonArgs, Daemon, selection};
use super::document::Document;
use super::{EditArgs, WordArgs, change, load_command};

const PROPERTY_EXAMPLES: &str = "\
Examples:
    pengine property maintenance-mode=true
    pengine property maintenance-mode
    pengine property";

/// Set options of the cluster, or show them
#[derive(Debug, Args)]
#[command(after_help = PROPERTY_EXAMPLES)]
pub(crate) struct PropertyArgs {
    #[command(flatten)]
    pub(in super::super) common: CommonArgs,
    #[command(flatten)]
    command: WordArgs,
}

/// Values of a resource, to show or to change.
#[derive(Debug, Args)]
pub(in super::super) struct ValueArgs {
    /// The id of the resource
    resource: String,
    /// The attributes with their new values; one may also be given as NAME VALUE. NAME alone shows the present value
    #[arg(value_name = "NAME=VALUE", required = true, allow_negative_numbers = true)]
    settings: Vec<String>,
    /// Remove the attribute, so that its default applies again
    #[arg(long)]
    delete: bool,
    #[command(flatten)]
    edit: EditArgs,
}

/// Resources that begin or end their maintenance.
#[derive(Debug, Args)]
pub(in super::super) struct MaintenanceArgs {
    /// The ids of resources or tags, and then 'on' or 'off' [default: on]
    #[arg(value_name = "RESOURCE", required = true)]
    words: Vec<String>,
    #[command(flatten)]
    edit: EditArgs,
}

impl MaintenanceArgs {
    pub(in super::super) fn run(&self, daemon: &Daemon) -> Result<(), CommandError> {
        let (names, is_on) = match self.words.split_last() {
            Some((last, names)) if !names.is_empty() && matches!(last.as_str(), "on" | "off") => (names, last == "on"),
            _ => (self.words.as_slice(), true),
        };
        let named = selection::resources(daemon, names);
        // Maintenance asks for no action, so a repeated command doesn't fail if one is due.
        change(&Document::Cluster(daemon), &self.edit, if is_on { &[] } else { &named }, |cib| {
            // A member's own setting would outlast that of its group.
            let ids = if is_on { named.clone() } else { selection::with_members(cib.section("resources"), &named) };
            ids.iter().try_for_each(|id| set_value(cib, &format!("{id}.meta.maintenance"), is_on.then_some("true")))
        })
    }
}

#[derive(Debug, Args)]
pub(in super::super) struct ScaleArgs {
    /// The id of a clone, or of the resource in it
    resource: String,
    /// How many replicas it should have
    replicas: u32,
    #[command(flatten)]
    edit: EditArgs,
}

impl ScaleArgs {
    pub(in super::super) fn run(&self, daemon: &Daemon) -> Result<(), CommandError> {
        let (present, _) = daemon.configuration()?;
        let mut all = present.section("resources").into_iter().flat_map(pengine::cib::ElementRef::descendants);
        let Some(resource) = all.find(|element| element.id() == Some(&self.resource)) else {
            return Err(CommandError::new(
                pengine_control::exit_status::NO_SUCH,
                format_args!("there is no resource '{}'", self.resource),
            ));
        };
        let Some(clone) = std::iter::successors(Some(resource), |part| part.parent())
            .find(|part| matches!(part.name(), "clone" | "master"))
            .and_then(|clone| clone.id())
        else {
            let reason = format_args!(
                "{0} has no replicas. To give it some, run 'pengine configure clone {0}-clone {0}' first",
                self.resource
            );
            return Err(CommandError::new(status::USAGE, reason));
        };
        change(&Document::Cluster(daemon), &self.edit, std::slice::from_ref(&self.resource), |cib| {
            set_value(cib, &format!("{clone}.meta.clone-max"), Some(&self.replicas.to_string()))
        })
    }
}

impl PropertyArgs {
    pub(in super::super) fn run(&self, daemon: &Daemon) -> Result<(), CommandError> {
        let document = Document::Cluster(daemon);
        match self.command.words.as_slice() {
            [word, _, ..] if word == "set" => {
                Err(CommandError::new(status::USAGE, "leave out 'set', and write 'pengine property NAME=VALUE'"))
            }
            [name] if !name.contains('=') => show_option(daemon, &document.read()?.0, name),
            [] => {
                let (cib, _) = document.read()?;
                let ids = [String::from("property")];
                let text = write(&cib, &WriteOptions { ids: Some(&ids), hides_passwords: true, dialect: None });
                daemon.show(|_| text.clone(), &json!({ "text": text }))
            }
            [name, value] if !name.contains('=') && !value.contains('=') && !name.ends_with(':') => {
                let text = format!("property {}", quote_word(&format!("{name}={value}")));
                load_command(&document, &text, &self.command.edit)
            }
            _ => load_command(&document, &super::command_text("property", &self.command.words), &self.command.edit),
        }
    }
}

impl ValueArgs {
    /// Shows a value, or changes some. `list` is `params` or `meta`.
    pub(in super::super) fn run(&self, daemon: &Daemon, list: &str) -> Result<(), CommandError> {
        let document = Document::Cluster(daemon);
        let path = |name: &str| format!("{}.{list}.{name}", self.resource);
        let values = match (&self.settings[..], self.delete) {
            ([name], false) if !name.contains('=') => return show(daemon, &document, &path(name), name),
            (words, false) => pairs(words)?.into_iter().map(|(name, value)| (path(name), Some(value))).collect(),
            // An earlier version may have stored a name with `=`.
            ([name], true)
                if !name.contains('=') || value(&document.read()?.0, &path(name)).is_ok_and(|found| found.is_some()) =>
            {
                vec![(path(name), None)]
            }
            (_, true) => return Err(CommandError::new(status::USAGE, "--delete takes one name, without a value")),
        };
        change(&document, &self.edit, std::slice::from_ref(&self.resource), |cib| {
            values.iter().try_for_each(|(path, value)| set_value(cib, path, *value))
        })
    }
}

/// Shows the value of a cluster option, or else its default.
fn show_option(daemon: &Daemon, cib: &EditableCib, name: &str) -> Result<(), CommandError> {
    let known = KnownOption::named(name);
    let configured = |name: &str| {
        let pairs = pairs_named(cib.section("crm_config")?, "cluster_property_set", name);
        // The usual set comes before all others, and of these the last one counts (CIB-34).
        pairs.max_by_key(|pair| pair.parent().and_then(|set| set.id()) == Some(OPTIONS_SET))?.attr("value")
    };
    if let Some(found) = known.map_or_else(|| configured(name), |option| option.names().find_map(configured)) {
        return daemon.show(|_| format!("{found}\n"), &json!({ "name": name, "value": found, "is_default": false }));
    }
    let default = known.map(|option| option.default).filter(|default| !default.is_empty());
    let default = default.ok_or_else(|| CommandError::new(status::CANNOT_CREATE, format_args!("{name} is not set")))?;
    daemon.show(|_| format!("{default}\n"), &json!({ "name": name, "value": default, "is_default": true }))?;
    print_note(format!("{name} is not set, so this is its default"));
    Ok(())
}

fn show(daemon: &Daemon, document: &Document<'_>, path: &str, name: &str) -> Result<(), CommandError> {
    let (cib, _) = document.read()?;
    let found = value(&cib, path).map_err(|error| CommandError::new(status::CANNOT_CREATE, error))?;
    let found = found.ok_or_else(|| CommandError::new(status::CANNOT_CREATE, format_args!("{name} is not set")))?;
    daemon.show(|_| format!("{found}\n"), &json!({ "name": name, "value": found }))
}
