//! The configuration while it is made.

use super::agents::{Advised, Monitor};
use super::notes::{Advice, Note};
use pengine::cib::Score;
use pengine::cib::edit::Ids;
use pengine::crm_language::draft::{Command, Operation, Pairs, Place, Primitive};

/// The commands so far, and what they have in common.
pub(super) struct Draft<'a> {
    pub(super) ids: Ids,
    pub(super) commands: Vec<Command>,
    pub(super) notes: Vec<Note>,
    pub(super) properties: Pairs,
    pub(super) rsc_defaults: Pairs,
    pub(super) op_defaults: Pairs,
    advised: Advised<'a>,
}

impl<'a> Draft<'a> {
    pub(super) fn new(advised: Advised<'a>) -> Self {
        Self {
            ids: Ids::readable(),
            commands: Vec::new(),
            notes: Vec::new(),
            properties: Vec::new(),
            rsc_defaults: Vec::new(),
            op_defaults: Vec::new(),
            advised,
        }
    }

    pub(super) fn note(&mut self, file: &str, line: u32, advice: Advice) {
        self.notes.push(Note { file: file.to_owned(), line: Some(line), advice });
    }

    /// Makes a primitive with the monitor that is advised for its agent (OLD-5).
    pub(super) fn primitive(&self, id: &str, agent: &str, parameters: Pairs) -> Primitive {
        let monitor = Operation { name: "monitor".to_owned(), attributes: Monitor::of(agent, self.advised).attributes() };
        Primitive { id: id.to_owned(), agent: agent.to_owned(), parameters, operations: vec![monitor], ..Primitive::default() }
    }

    /// Adds a score for a resource on a node.
    pub(super) fn prefer(&mut self, id: &str, resource: &str, score: Score, node: &str) {
        let place = Place::Node(score, node.to_owned());
        let id = self.ids.take(id);
        self.commands.push(Command::Location { id, resource: resource.to_owned(), role: None, place });
    }

    /// Whether a device can fence nodes.
    pub(super) fn has_fencing(&self) -> bool {
        self.commands
            .iter()
            .any(|command| matches!(command, Command::Primitive(primitive) if primitive.agent.starts_with("stonith:")))
    }

    /// Returns all commands in the order of the text.
    pub(super) fn finish(self) -> (Vec<Command>, Vec<Note>) {
        let Self { mut commands, notes, properties, rsc_defaults, op_defaults, .. } = self;
        for (pairs, command) in [
            (properties, Command::Property as fn(Pairs) -> Command),
            (rsc_defaults, Command::RscDefaults),
            (op_defaults, Command::OpDefaults),
        ] {
            if !pairs.is_empty() {
                commands.push(command(pairs));
            }
        }
        commands.sort_by_key(Command::rank);
        (commands, notes)
    }
}
