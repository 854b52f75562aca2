//! The configuration whose ids are offered: that of a file, or of the running cluster.

use std::path::PathBuf;
use std::time::Duration;

use pengine::cib::{EditableCib, ElementRef};

use super::super::cluster;
use crate::input::Source;
use crate::socket::SocketArg;

/// How long the daemon may take. Who presses Tab doesn't want to wait.
const PATIENCE: Duration = Duration::from_millis(500);

/// Where ids come from.
#[derive(Debug, Clone, Default)]
pub(in super::super) struct Place {
    pub file: Option<PathBuf>,
    pub socket: Option<PathBuf>,
}

impl Place {
    /// Finds the options `--xml-file` and `--socket` in a command.
    pub(super) fn of_command(words: &[String]) -> Self {
        let value = |names: &[&str]| {
            let mut pairs = words.iter().zip(words.iter().skip(1));
            let separate = pairs.find(|(option, _)| names.contains(&option.as_str())).map(|(_, value)| value.as_str());
            let joined =
                || words.iter().find_map(|word| names.iter().find_map(|name| word.strip_prefix(name)?.strip_prefix('=')));
            separate.or_else(joined).map(PathBuf::from)
        };
        Self { file: value(&["--xml-file", "-x"]), socket: value(&["--socket"]) }
    }

    /// Reads the configuration. Without one there are no candidates, which is no reason for a message.
    fn read(&self) -> Option<EditableCib> {
        let text = match &self.file {
            Some(file) => Source::of(file).read_text(),
            None => cluster::cib(&SocketArg::of(self.socket.clone()).path(), Some(PATIENCE)),
        };
        EditableCib::parse(&text.ok()?).ok()
    }

    /// The names of the nodes.
    pub fn nodes(&self) -> Vec<String> {
        self.collect("nodes", |element| element.attr("uname"))
    }

    /// The ids of all resources.
    pub fn resources(&self) -> Vec<String> {
        let names = ["primitive", "group", "clone", "master", "bundle"];
        self.collect("resources", |element| element.id().filter(|_| names.contains(&element.name())))
    }

    /// The tickets that resources need.
    pub fn tickets(&self) -> Vec<String> {
        let mut tickets = self.collect("constraints", |element| element.attr("ticket"));
        tickets.sort_unstable();
        tickets.dedup();
        tickets
    }

    /// The agent of a primitive, as `class:provider:type`.
    pub fn agent_of(&self, id: &str) -> Option<String> {
        let cib = self.read()?;
        let primitive = cib.section("resources")?.descendants().find(|element| element.id() == Some(id))?;
        Some(["class", "provider", "type"].into_iter().filter_map(|part| primitive.attr(part)).collect::<Vec<_>>().join(":"))
    }

    /// The ids of templates.
    pub fn templates(&self) -> Vec<String> {
        self.collect("resources", |element| element.id().filter(|_| element.name() == "template"))
    }

    /// The names of everything that a command of the language makes.
    pub fn ids(&self) -> Vec<String> {
        let Some(cib) = self.read() else { return Vec::new() };
        let sections = ["constraints", "tags", "acls", "alerts", "crm_config"];
        let others = sections.into_iter().filter_map(|section| cib.section(section)).flat_map(ElementRef::children);
        let others: Vec<String> = others.filter_map(ElementRef::id).map(str::to_owned).collect();
        [self.resources(), self.templates(), self.nodes(), others].concat()
    }

    fn collect(&self, section: &str, name: impl Fn(ElementRef<'_>) -> Option<&str>) -> Vec<String> {
        let Some(cib) = self.read() else { return Vec::new() };
        let elements = cib.section(section).into_iter().flat_map(ElementRef::descendants);
        elements.filter_map(|element| name(element).map(str::to_owned)).collect()
    }
}
