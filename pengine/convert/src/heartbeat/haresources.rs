//! `haresources`: a group for each line (OLD-1 to OLD-6).

use super::super::draft::Draft;
use super::super::drbd::{add_device, relate_to_device};
use super::super::input::{InputFile, Word, lines};
use super::super::notes::Advice;
use super::ha_cf::HaCf;
use super::scripts::{Naming, Service, is_address};
use pengine::cib::Score;
use pengine::crm_language::draft::{Command, Pairs, Place};

/// The score of the preferred node (OLD-6).
const HOME: i64 = 100;

/// Names of services, and what to call the resources around them.
const PURPOSES: &[(&str, &str)] = &[
    ("apache", "web"),
    ("apache2", "web"),
    ("httpd", "web"),
    ("nginx", "web"),
    ("mysql", "db"),
    ("mysqld", "db"),
    ("postgresql", "db"),
    ("named", "dns"),
    ("bind9", "dns"),
    ("postfix", "mail"),
    ("smb", "samba"),
    ("nfs", "nfs"),
];

/// Whether a line is one of `haresources`. Two words are not enough, unless one of them looks like a resource with arguments.
pub(crate) fn is_haresources_line(words: &[Word<'_>]) -> bool {
    words.iter().skip(1).any(|word| is_address(word.text) || word.text.contains("::"))
}

/// Converts all lines. `ha_cf` has the nodes, if there is such a file.
pub(crate) fn convert_haresources(file: InputFile<'_>, ha_cf: Option<&HaCf<'_>>, draft: &mut Draft<'_>) {
    for line in lines(file.text) {
        let Some((node, resources)) = line.split_first() else { continue };
        if resources.is_empty() || is_address(node.text) || node.text.contains("::") {
            draft.note(file.name, node.line, Advice::NoNodeInLine { word: node.text.to_owned() });
            continue;
        }
        let home = ha_cf.map_or_else(|| node.text.to_owned(), |ha_cf| ha_cf.find_node(file.name, *node, draft));
        Line { file: file.name, draft, base: base_name(resources), members: Vec::new(), devices: Vec::new() }
            .convert(resources, &home);
    }
}

/// A line while it is converted.
struct Line<'a, 'd> {
    file: &'a str,
    draft: &'a mut Draft<'d>,
    /// What the line is for, such as `web`.
    base: String,
    /// The ids of the resources.
    members: Vec<String>,
    /// The ids of the clones of DRBD devices.
    devices: Vec<String>,
}

impl Line<'_, '_> {
    fn convert(mut self, resources: &[Word<'_>], home: &str) {
        for word in resources {
            match Service::of(word.text) {
                Service::Drbd(name) => self.devices.push(add_device(&name, self.draft)),
                Service::Agent(agent) => {
                    let id = match &agent.naming {
                        Naming::Own(name) => self.draft.ids.take(name),
                        Naming::Part(ending) if self.base.is_empty() => self.draft.ids.take(ending),
                        Naming::Part(ending) => self.draft.ids.take(&format!("{}-{ending}", self.base)),
                    };
                    let primitive = self.draft.primitive(&id, &agent.name, agent.parameters);
                    self.draft.commands.push(Command::Primitive(primitive));
                    agent.advice.into_iter().for_each(|advice| self.draft.note(self.file, word.line, advice));
                    self.members.push(id);
                }
            }
        }
        let top = match self.members.as_slice() {
            [] => return self.prefer_device(home),
            [single] => single.clone(),
            _ => {
                let base = if self.base.is_empty() { "services" } else { &self.base };
                let id = self.draft.ids.take_first(&[base, &format!("{base}-group")]);
                self.draft.commands.push(Command::Group { id: id.clone(), members: self.members, meta: Pairs::new() });
                id
            }
        };
        for device in self.devices {
            relate_to_device(&top, &device, self.draft);
        }
        self.draft.prefer(&format!("{top}-home"), &top, Score::new(HOME), home);
    }

    /// In a line without other resources, the devices themselves prefer the node.
    fn prefer_device(self, home: &str) {
        for device in self.devices {
            let id = self.draft.ids.take(&format!("{device}-home"));
            let place = Place::Node(Score::new(HOME), home.to_owned());
            self.draft.commands.push(Command::Location { id, resource: device, role: Some("Promoted"), place });
        }
    }
}

/// Finds a name for what belongs to a line: that of a known service, or of the last one, because the others prepare for it. A line without
/// services is named after the folder that it mounts.
fn base_name(resources: &[Word<'_>]) -> String {
    let (mut last, mut folder) = (None, None);
    for word in resources.iter().rev() {
        let Service::Agent(agent) = Service::of(word.text) else { continue };
        let name = match agent.naming {
            Naming::Own(name) => name,
            Naming::Part("apache") => "apache".to_owned(),
            Naming::Part(_) => {
                let directory = agent.parameters.iter().find(|(name, _)| name == "directory");
                folder =
                    directory.and_then(|(_, path)| path.rsplit('/').find(|part| !part.is_empty())).map(str::to_owned).or(folder);
                continue;
            }
        };
        if let Some((_, purpose)) = PURPOSES.iter().find(|(service, _)| *service == name) {
            return (*purpose).to_owned();
        }
        last = last.or(Some(name));
    }
    last.or(folder).unwrap_or_default()
}
