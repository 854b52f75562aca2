//! `pengine configure modgroup`: adds a member to a group, or takes one out.

use clap::{Args, ValueEnum};
use pengine::cib::{EditableCib, ElementId, ElementRef};
use pengine::crm_language::element;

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
        change(document, &self.edit, &[self.group.clone(), self.member.clone()], |cib| self.edit(cib))
    }

    fn edit(&self, cib: &mut EditableCib) -> Result<(), String> {
        let (Self { group: name, member, .. }, resources) = (self, cib.section_mut("resources"));
        let group =
            element(cib, name).filter(|found| found.name() == "group").ok_or_else(|| format!("there is no group '{name}'"))?;
        let in_group = |id: &String| primitive_in(group, id).ok_or_else(|| format!("'{id}' is not a member of {name}"));
        let (moved, parent, next) = match self.task {
            Task::Remove if in_group(member).is_ok() && group.children_named("primitive").count() == 1 => {
                return Err(format!(
                    "{member} is the last member of {name}; 'delete {name}' removes the group and keeps this \
                    resource"
                ));
            }
            Task::Remove => (in_group(member)?.element_id(), resources, None),
            Task::Add => {
                let free = primitive_in(cib.element(resources), member);
                let free = free.ok_or_else(|| format!("there is no primitive '{member}' outside of groups and clones"))?;
                let neighbour = self.neighbour.as_ref().map(in_group).transpose()?;
                let next = if self.side == Some(Side::Before) { neighbour } else { neighbour.and_then(ElementRef::next_sibling) };
                (free.element_id(), group.element_id(), next.map(ElementRef::element_id))
            }
        };
        cib.tree_mut().move_to(moved, parent);
        next.into_iter().for_each(|next: ElementId| cib.tree_mut().move_before(moved, next));
        Ok(())
    }
}

fn primitive_in<'c>(parent: ElementRef<'c>, id: &str) -> Option<ElementRef<'c>> {
    parent.children_named("primitive").find(|primitive| primitive.id() == Some(id))
}
