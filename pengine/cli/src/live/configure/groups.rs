//! `pengine configure modgroup`: adds a member to a group, or takes one out.

use clap::{Args, ValueEnum};
use pengine::cib::{EditableCib, ElementRef};
use pengine::crm_language::{GroupChange, element, modgroup, quote_word};
use pengine::spelling::nearest_of_few;
use pengine_control::exit_status;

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
pub(super) fn joining(cib: &EditableCib, group: &str, member: &str, is_forced: bool) -> Result<String, CommandError> {
    let refused = |problem: String| CommandError::new(exit_status::USAGE, format_args!("nothing was changed, because {problem}"));
    let resources = cib.section("resources").into_iter().flat_map(ElementRef::descendants);
    let groups = Vec::from_iter(resources.filter(|resource| resource.name() == "group").filter_map(ElementRef::id));
    if groups.contains(&group) {
        return Ok(format!("\nmodgroup {} add {}", quote_word(group), quote_word(member)));
    }
    if element(cib, group).is_some() {
        return Err(refused(format!("'{group}' is not a group")));
    }
    // In a group of its own, the resource would start apart from those that it needs. Names such as web1 and web2 are no mistake.
    let stem = |name: &str| name.trim_end_matches(|last: char| last.is_ascii_digit()).to_owned();
    let others = groups.into_iter().filter(|other| stem(other) != stem(group));
    if let Some(similar) = nearest_of_few(group, others).filter(|_| !is_forced) {
        return Err(refused(format!("there is no group '{group}'; did you mean '{similar}'? To create the group, add --force")));
    }
    Ok(format!("\ngroup {} {}", quote_word(group), quote_word(member)))
}
