//! `modgroup`: adds a member to a group, or takes one out.

use super::error::{Failure, Problem};
use super::words::{BLANKS, CommandText};
use crate::cib::{EditableCib, ElementRef};

pub(super) const WORD: &str = "modgroup";

/// What happens to a member.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum GroupChange<'c> {
    /// It becomes the last one.
    Append,
    /// It is added before this one.
    Before(&'c str),
    /// It is added after this one.
    After(&'c str),
    /// It goes on as a resource of its own.
    Remove,
}

/// Changes the members of the group with this name.
///
/// # Errors
///
/// If one of the resources is not where the change expects it.
pub fn modgroup(cib: &mut EditableCib, name: &str, member: &str, change: GroupChange<'_>) -> Result<(), Problem> {
    let resources = cib.section_mut("resources");
    let group = cib.element(resources).descendants().find(|found| found.name() == "group" && found.id() == Some(name));
    let group = group.ok_or_else(|| Problem::UnknownGroup { id: name.to_owned() })?;
    let in_group =
        |id: &str| primitive_in(group, id).ok_or_else(|| Problem::NoMember { id: id.to_owned(), group: name.to_owned() });
    let free = || primitive_in(cib.element(resources), member).ok_or_else(|| Problem::NoFreePrimitive { id: member.to_owned() });
    let (moved, parent, next) = match change {
        GroupChange::Remove if in_group(member).is_ok() && group.children_named("primitive").count() == 1 => {
            return Err(Problem::LastMember { id: member.to_owned(), group: name.to_owned() });
        }
        GroupChange::Remove => (in_group(member)?, resources, None),
        GroupChange::Append => (free()?, group.element_id(), None),
        GroupChange::Before(neighbour) => (free()?, group.element_id(), Some(in_group(neighbour)?)),
        GroupChange::After(neighbour) => (free()?, group.element_id(), in_group(neighbour)?.next_sibling()),
    };
    let (moved, next) = (moved.element_id(), next.map(ElementRef::element_id));
    cib.tree_mut().move_to(moved, parent);
    next.into_iter().for_each(|next| cib.tree_mut().move_before(moved, next));
    Ok(())
}

fn primitive_in<'c>(parent: ElementRef<'c>, id: &str) -> Option<ElementRef<'c>> {
    parent.children_named("primitive").find(|primitive| primitive.id() == Some(id))
}

pub(super) fn is_modgroup(command: &CommandText) -> bool {
    command.text.split(BLANKS).next() == Some(WORD)
}

/// Carries out the command in a text.
pub(super) fn carry_out(cib: &mut EditableCib, command: &CommandText) -> Result<(), Failure> {
    let words = command.words()?;
    let result = match Vec::from_iter(words.iter().skip(1).map(|word| word.text.as_str()))[..] {
        [group, "add", member] => modgroup(cib, group, member, GroupChange::Append),
        [group, "add", member, "before", other] => modgroup(cib, group, member, GroupChange::Before(other)),
        [group, "add", member, "after", other] => modgroup(cib, group, member, GroupChange::After(other)),
        [group, "remove", member] => modgroup(cib, group, member, GroupChange::Remove),
        _ => Err(Problem::ModgroupSyntax),
    };
    result.map_err(|problem| Failure::new(problem, command.span()))
}
