//! The commands of crmsh that take several steps here, or print what scripts expect.

use pengine::cib::edit::{Sets, pairs_named};
use pengine::cib::{EditableCib, ElementRef, KnownOption};
use pengine::crm_language::{element, value};
use pengine_control::{AgentAnswer, AgentRequest, Reply, Request};

use super::super::live::pair::pairs;
use super::super::output::print_stdout;
use super::super::word_order::END_OF_OPTIONS;
use super::super::{CommandError, status};
use super::cluster;
use super::level::Level;
use super::own::{refuse_options, words};
use super::session::Session;

/// The words of `crm status`, with the options of `crm_mon` for them.
const STATUS_WORDS: [(&str, &str); 11] = [
    ("full", "-ncrft"),
    ("bynode", "-n"),
    ("inactive", "-r"),
    ("ops", "-o"),
    ("timing", "-t"),
    ("failcounts", "-f"),
    ("tickets", "-c"),
    ("verbose", "-V"),
    ("noheaders", "-D"),
    ("xml", "--output-as=xml"),
    ("html", "--output-as=html"),
];

fn texts(arguments: &[String]) -> Vec<&str> {
    arguments.iter().map(String::as_str).collect()
}

fn usage(form: &str) -> CommandError {
    CommandError::new(status::USAGE, format_args!("write '{form}'"))
}

fn unknown(what: impl std::fmt::Display) -> CommandError {
    CommandError::new(status::CANNOT_CREATE, format_args!("there is no {what}"))
}

impl Session {
    pub(super) fn show_status(&mut self, arguments: &[String]) -> Result<u8, CommandError> {
        let option = |word: &String| STATUS_WORDS.iter().find(|(known, _)| known == word).map(|(_, option)| (*option).to_owned());
        match arguments.iter().map(option).collect::<Option<Vec<String>>>().filter(|options| !options.is_empty()) {
            Some(options) => self.run(&[words(["crm_mon", "-1"]), options].concat()),
            None => self.run(&[&words(["status"]), arguments].concat()),
        }
    }

    pub(super) fn show_scores(&mut self) -> Result<u8, CommandError> {
        let file = self.working_copy()?.path().display().to_string();
        Ok(self.execute(&words(["simulate", "--show-scores", "--show-utilization", "--xml-file", &file])))
    }

    pub(super) fn show_property(&mut self, names: &[String]) -> Result<u8, CommandError> {
        let cib = self.configuration()?;
        let mut lines = String::new();
        for name in names {
            let known = KnownOption::named(name);
            let all_names = known.map_or_else(|| vec![name.as_str()], |option| option.names().collect());
            let set = cib.section("crm_config").and_then(|section| {
                all_names
                    .iter()
                    .find_map(|name| pairs_named(section, "cluster_property_set", name).find_map(|pair| pair.attr("value")))
            });
            lines.extend([
                set.or(known.map(|option| option.default)).ok_or_else(|| unknown(format_args!("option '{name}'")))?,
                "\n",
            ]);
        }
        if names.is_empty() { Err(usage("get_property NAME")) } else { print_stdout(lines).map(|_| 0) }
    }

    pub(super) fn show_constraints(&mut self, arguments: &[String]) -> Result<u8, CommandError> {
        let ([id], cib) = (arguments, self.configuration()?) else { return Err(usage("constraints RESOURCE")) };
        let own = element(&cib, id).ok_or_else(|| unknown(format_args!("resource '{id}'")))?;
        let family: Vec<&str> = std::iter::successors(Some(own), |at| at.parent()).filter_map(ElementRef::id).collect();
        let constraints = cib.section("constraints").into_iter().flat_map(ElementRef::children);
        let ids: Vec<String> = constraints
            .filter(|at| pengine::cib::names_in(*at).any(|name| family.contains(&name)))
            .filter_map(|at| Some(at.id()?.to_owned()))
            .collect();
        if ids.is_empty() { Ok(0) } else { self.run(&[words(["configure", "show"]), ids].concat()) }
    }

    pub(super) fn fail_count(&mut self, arguments: &[String], options: &[String]) -> Result<u8, CommandError> {
        match texts(arguments)[..] {
            [resource, "show", node] => {
                refuse_options(options)?;
                let question = AgentRequest::GetFailCount { resource: resource.to_owned(), node: Some(node.to_owned()) };
                // The daemon counts no failures for names that it doesn't know.
                let cib = self.configuration()?;
                [resource, node]
                    .into_iter()
                    .try_for_each(|id| element(&cib, id).map(drop).ok_or_else(|| unknown(format_args!("'{id}'"))))?;
                let Reply::Agent(AgentAnswer::Values { values }) =
                    cluster::answer(&self.settings.socket, &Request::Agent(question))?
                else {
                    return Err(CommandError::new(status::SOFTWARE, "the daemon did not return a fail count"));
                };
                let count = values.first().map_or("0", |count| &count.value);
                print_stdout(format!("scope=status  name=fail-count-{resource} value={count}\n")).map(|_| 0)
            }
            [resource, "delete", node] | [resource, "set", node, "0"] => {
                self.run(&[&words(["resource", "cleanup", resource, node]), options].concat())
            }
            [_, "set", ..] => Err(usage("failcount RESOURCE set NODE 0")),
            _ => self.run(&[&words(["resource", "failcount"]), arguments, options].concat()),
        }
    }

    pub(super) fn reprobe(&mut self, arguments: &[String], options: &[String]) -> Result<u8, CommandError> {
        let is_node = |cib: &EditableCib, name: &String| element(cib, name).is_some_and(|found| found.name() == "node");
        let cib = (arguments.len() < 2).then(|| self.configuration()).transpose()?;
        let Some(cib) = cib.filter(|cib| arguments.iter().all(|name| is_node(cib, name))) else {
            return self.run(&[&words(["resource", "refresh"]), arguments, options].concat());
        };
        let resources = cib.section("resources").into_iter().flat_map(ElementRef::children).filter(|at| at.name() != "template");
        let commands =
            resources.filter_map(ElementRef::id).map(|id| [&words(["resource", "refresh", id]), arguments, options].concat());
        self.run_all(&commands.collect::<Vec<_>>())
    }

    pub(super) fn utilization(&mut self, arguments: &[String], options: &[String]) -> Result<u8, CommandError> {
        let path = |id: &str, name: &str| format!("{id}.utilization.{name}");
        match texts(arguments)[..] {
            [id, "set", _, ..] => {
                let values = pairs(&arguments[2..])?.into_iter().map(|(name, amount)| format!("{}={amount}", path(id, name)));
                self.run(&[words(["configure", "set"]), options.to_vec(), words([END_OF_OPTIONS]), values.collect()].concat())
            }
            [id, "show", name] => {
                refuse_options(options)?;
                let found = value(&self.configuration()?, &path(id, name))
                    .map_err(|error| CommandError::new(status::CANNOT_CREATE, error))?;
                print_stdout(found.ok_or_else(|| unknown(format_args!("'{name}' in the utilization of {id}")))? + "\n").map(|_| 0)
            }
            [id, "delete", name] => {
                refuse_options(options)?;
                let mut cib = self.configuration()?;
                let owner = element(&cib, id).ok_or_else(|| unknown(format_args!("'{id}'")))?.element_id();
                Sets::of(cib.tree_mut(), owner, "utilization").set(name, None);
                self.working_copy()?.replace(&cib)?;
                if self.level == Level::Configure { Ok(0) } else { self.leave_copy() }
            }
            _ => Err(usage("utilization ID set|show|delete NAME [VALUE]")),
        }
    }

    pub(super) fn maintenance(&mut self, arguments: &[String], options: &[String]) -> Result<u8, CommandError> {
        match texts(arguments)[..] {
            [switch @ ("on" | "off")] => {
                self.run(&[&words(["configure", "property", &format!("maintenance-mode={}", switch == "on")]), options].concat())
            }
            [switch @ ("on" | "off"), resource] => {
                self.run(&[&words(["resource", "maintenance", resource, switch]), options].concat())
            }
            _ => Err(usage("maintenance on|off [RESOURCE]")),
        }
    }

    /// The configuration with the changes that aren't committed.
    fn configuration(&mut self) -> Result<EditableCib, CommandError> {
        EditableCib::parse(&self.working_copy()?.text()?).map_err(|error| CommandError::new(status::UNREADABLE, error))
    }
}
