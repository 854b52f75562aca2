//! Names a loop, and the ways out of it.

use super::commands::commands;
use super::words::names_text;
use crate::analysis::audit::loops::{Feedback, Loop};
use crate::analysis::explain::Spot;
use crate::report::passage::{Item, Passage, PassageKind};

impl Loop {
    /// What is repeated, why, and what ends that.
    #[must_use]
    pub fn passage(&self) -> Passage {
        let resources = names_text(&Vec::from_iter(&self.resources));
        let mut text = format!("The cluster is in a loop: it repeats its actions for {resources} without end.");
        if let Some(Feedback { resource, attribute, constraint }) = &self.feedback {
            text += &format!(
                " Each stop and start of {resource} changes the node attribute {attribute}. The rule in '{constraint}' reads that \
                 attribute, so the cluster cancels its plan, and begins again."
            );
        }
        let way_out = |id: &String| {
            let command = commands(self.tool, &Self::removal(id), &[Spot::Usual], "");
            let command = command.map_or_else(String::new, |command| format!(": {command}"));
            Item::from(format!("the loop ends without the constraint '{id}'{command}"))
        };
        Passage { kind: PassageKind::Sentence, text, items: self.constraints.iter().map(way_out).collect() }
    }
}
