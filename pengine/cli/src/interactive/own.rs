//! The commands of the shell itself.

use pengine::Severity;
use pengine::agent::{AgentClass, AgentName};
use pengine::check::check;
use pengine::cib::EditableCib;
use pengine::record::Parts;
use pengine_host::agents::AgentCatalog;

use super::super::check::print_finding;
use super::super::input::Source;
use super::super::output::{print_note, print_stdout};
use super::super::question::ask;
use super::super::word_order::Sorted;
use super::super::{CommandError, real_now, status};
use super::cluster;
use super::level::Level;
use super::session::Session;
use super::shadow::SHADOW_COMMANDS;
use super::step::sorted;
use super::vocabulary::Own;

impl Session {
    /// Carries out a command of the shell itself. Returns the exit status.
    pub(super) fn run_own(&mut self, own: Own, arguments: &[String]) -> Result<u8, CommandError> {
        let Sorted { words: names, options, literal } = sorted(&self.program, arguments);
        let names = [&names[..], literal.get(1..).unwrap_or_default()].concat();
        if !own.has_options() {
            refuse_options(&options)?;
        }
        let result = match own {
            Own::ResourceStatus if arguments.is_empty() || self.settings.file.is_some() => self.run(&words(["resource", "list"])),
            Own::ResourceStatus => self.show_resources(arguments),
            Own::Ready => {
                let local = || cluster::status(&self.settings.socket).map(|status| status.local_node);
                let node = names.first().cloned().map_or_else(local, Ok)?;
                self.run(&[words(["node", "maintenance", &node, "off"]), options].concat())
            }
            Own::Classes => show_classes(),
            Own::Providers => show_providers(arguments),
            Own::Verify => verify(&self.working_copy()?.text()?),
            Own::Difference => print_stdout(self.working_copy()?.difference()?).map(|_| 0),
            Own::Plan => {
                let file = self.working_copy()?.path().display().to_string();
                Ok(self.execute(&words(["simulate", "--simulate", "--xml-file", &file])))
            }
            Own::Status => self.show_status(arguments),
            Own::Property => self.show_property(arguments),
            Own::Operations => self.run(&words(["crm_mon", "-1", "--include=none,operations"])),
            Own::Nodes if arguments.first().is_none_or(|word| word.starts_with('-')) => {
                self.run(&[&words(["node", "list"]), arguments].concat())
            }
            Own::Nodes => self.run(&[&words(["configure", "show"]), arguments].concat()),
            Own::Scores => self.show_scores(),
            Own::Constraints => self.show_constraints(arguments),
            Own::FailCount => self.fail_count(&names, &options),
            Own::Reprobe => self.reprobe(&names, &options),
            Own::Utilization => self.utilization(&names, &options),
            Own::Maintenance => self.maintenance(&names, &options),
            Own::Shadow if options.is_empty() => self.shadow(arguments),
            Own::Shadow if names.first().is_some_and(|verb| SHADOW_COMMANDS.contains(&verb.as_str())) => {
                refuse_options(&options).map(|()| 0)
            }
            Own::Shadow => self.run(&[&words(["cib"]), arguments].concat()),
            Own::Commit => self.commit(arguments),
            Own::Refresh => {
                self.copy = None;
                Ok(0)
            }
        };
        // A single command from another level leaves no working copy behind.
        if self.level != Level::Configure {
            self.copy = None;
        }
        result
    }

    /// Shows where resources run.
    fn show_resources(&self, ids: &[String]) -> Result<u8, CommandError> {
        let resources = cluster::status(&self.settings.socket)?.resources;
        let text = cluster::cib(&self.settings.socket, None)?;
        let cib = EditableCib::parse(&text).map_err(|error| CommandError::new(status::UNREADABLE, error))?;
        let mut lines = String::new();
        for id in ids {
            let parts = Parts::of(cib.root(), id);
            let parts =
                parts.ok_or_else(|| CommandError::new(status::CANNOT_CREATE, format_args!("there is no resource '{id}'")))?;
            for resource in resources.iter().filter(|resource| parts.have(&resource.id)) {
                let place = resource.node.as_ref().map(|node| format!(" on {node}")).unwrap_or_default();
                let line = format!("{}: {}{place}\n", resource.id, resource.role);
                // A group or clone repeats its primitive if it begins with it.
                if !lines.ends_with(&line) {
                    lines.push_str(&line);
                }
            }
        }
        print_stdout(lines).map(|_| 0)
    }

    /// Saves the working copy as one change.
    fn commit(&mut self, arguments: &[String]) -> Result<u8, CommandError> {
        if !matches!(&self.copy, Some(copy) if copy.is_changed()?) {
            print_note("there is nothing to commit");
            return Ok(0);
        }
        let is_forced = arguments.iter().any(|word| matches!(word.as_str(), "force" | "--force"));
        let options: Vec<String> =
            arguments.iter().filter(|word| !matches!(word.as_str(), "force" | "--force")).cloned().collect();
        let file = self.settings.file.clone();
        let copy = self.working_copy()?;
        let status = if let Some(file) = file {
            refuse_options(&options)?;
            copy.save_to(&file, &Source::of(&file).read_text()?, is_forced)?;
            0
        } else {
            let mut command = words(["cib", "replace", &copy.path().display().to_string()]);
            command.push(if is_forced { "--force" } else { "--stop-first" }.to_owned());
            command.extend(options);
            self.run(&command)?
        };
        if status == 0 && !arguments.iter().any(|word| word == "--dry-run") {
            self.copy = None;
        }
        Ok(status)
    }

    /// Saves or drops the changes before the level `configure` is left. A person is asked; a script saves them. Returns the exit status.
    pub(super) fn leave_copy(&mut self) -> Result<u8, CommandError> {
        let is_changed = matches!(&self.copy, Some(copy) if copy.is_changed()?);
        let status = if is_changed
            && (!self.settings.is_interactive || ask("There are changes that are not committed. Commit them?", true)?)
        {
            self.commit(&[])?
        } else {
            0
        };
        if status == 0 {
            self.copy = None;
        }
        Ok(status)
    }
}

/// Fails if a command that has no options was given one.
pub(super) fn refuse_options(options: &[String]) -> Result<(), CommandError> {
    options.first().map_or(Ok(()), |option| {
        Err(CommandError::new(status::USAGE, format_args!("nothing was done, because this command has no option '{option}'")))
    })
}

pub(super) fn words<const N: usize>(words: [&str; N]) -> Vec<String> {
    words.map(str::to_owned).to_vec()
}

/// Shows the findings of `pengine check` with the ids of the elements, because the user doesn't see the XML. Errors make it fail.
fn verify(text: &str) -> Result<u8, CommandError> {
    let found = check(text, real_now()).map_err(|error| CommandError::new(status::SOFTWARE, error))?;
    found.findings.iter().for_each(print_finding);
    let has_errors = found.findings.iter().any(|finding| finding.severity == Severity::Error);
    Ok(if has_errors { status::INCOMPLETE } else { 0 })
}

/// Shows the classes of agents, and the providers of OCF agents.
fn show_classes() -> Result<u8, CommandError> {
    let catalog = AgentCatalog::new();
    let mut text = String::new();
    for class in catalog.classes() {
        text.push_str(class.as_str());
        if class == AgentClass::Ocf {
            let mut providers: Vec<String> =
                catalog.names(Some(class), None).into_iter().filter_map(|agent| agent.provider).collect();
            providers.dedup();
            text.push_str(&format!(" / {}", providers.join(" ")));
        }
        text.push('\n');
    }
    print_stdout(text).map(|_| 0)
}

/// Shows who provides an OCF agent.
fn show_providers(arguments: &[String]) -> Result<u8, CommandError> {
    let Some(name) = arguments.first() else {
        return Err(CommandError::new(status::USAGE, "name an agent, as in 'providers IPaddr2'"));
    };
    let found = AgentCatalog::new().find(name);
    let providers: Vec<&str> = found.iter().filter_map(|agent: &AgentName| agent.provider.as_deref()).collect();
    print_stdout(format!("{}\n", providers.join(" "))).map(|_| 0)
}
