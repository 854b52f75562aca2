//! `pengine configure modgroup`: adds a member to a group, or takes one out.

use clap::{Args, ValueEnum};
use pengine::cib::EditableCib;
use pengine::crm_language::{GroupChange, element, modgroup, quote_word};

use super::super::super::CommandError;
use super::EditArgs;
use super::changes::change;
use super::document::Document;

#[derive(Debug, Args)]
pub(super) struct ModgroupArgs {
    /// The id of the group
    group: String,
    task: Task,
    /// The id of a primitive
    member: String,
    /// Where a new member goes [default: to the end]
    #[arg(requires = "neighbour")]
    side: Option<Side>,
    /// The id of the member that it follows or comes before
    neighbour: Option<String>,
    #[command(flatten)]
    edit: EditArgs,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Task {
    /// Make a primitive that is in no group a member
    Add,
    /// Let a member go on as a resource of its own
    Remove,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Side {
    After,
    Before,
}

impl ModgroupArgs {
    pub(super) fn run(&self, document: &Document<'_>) -> Result<(), CommandError> {
        let how = match (self.task, self.side.zip(self.neighbour.as_deref())) {
            (Task::Remove, _) => GroupChange::Remove,
            (Task::Add, None) => GroupChange::Append,
            (Task::Add, Some((Side::Before, neighbour))) => GroupChange::Before(neighbour),
            (Task::Add, Some((Side::After, neighbour))) => GroupChange::After(neighbour),
        };
        let Self { group, member, .. } = self;
        change(document, &self.edit, &[group.clone(), member.clone()], |cib| modgroup(cib, group, member, how))
    }
}

/// The further line of a text that makes a new primitive the last member of a group, or its first one.
pub(super) fn joining(cib: &EditableCib, group: &str, member: &str) -> String {
    let exists = element(cib, group).is_some();
    let (group, member) = (quote_word(group), quote_word(member));
    if exists { format!("\nmodgroup {group} add {member}") } else { format!("\ngroup {group} {member}") }
}
