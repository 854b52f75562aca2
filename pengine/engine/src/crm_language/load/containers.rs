//! Moves resources into groups, clones and bundles (LANG-34, LANG-35, LANG-55).

use super::references::RESOURCE_ATTRIBUTES;
use super::{Command, LoadMode, Loader};
use crate::cib::edit::is_resource;
use crate::cib::{ElementId, ElementRef};
use crate::crm_language::command::CommandKind;
use crate::crm_language::error::{Failure, Problem};
use crate::crm_language::nearest;

impl Loader<'_> {
    /// Moves the members of a container back to the other resources, before it is replaced.
    pub(super) fn release_members(&mut self, container: ElementId) {
        let resources = self.cib.section_mut("resources");
        let members = self.get(container).children().filter(|child| is_resource(child.name()));
        let members: Vec<ElementId> = members.map(ElementRef::element_id).collect();
        for member in members {
            // The ids of the members were released with the container.
            self.ids.take(self.cib.element(member));
            self.tree().move_to(member, resources);
        }
    }

    /// Handles resources that a container has inside, because it was written as XML. They replace those of the same id. crmsh 4 wants
    /// commands of their own for them as well.
    pub(super) fn absorb_inner_resources(&mut self, command: &Command, container: ElementId) -> Result<(), Failure> {
        let inner = self.get(container).descendants().skip(1).filter(|element| is_resource(element.name()));
        let inner: Vec<(ElementId, String)> =
            inner.filter_map(|element| Some((element.element_id(), element.id()?.to_owned()))).collect();
        for (element, id) in inner {
            match self.existing.by_id.insert(id.clone(), element) {
                Some(outer) => {
                    self.ids.release(self.cib.element(outer));
                    self.tree().remove(outer);
                }
                None if self.is_strict() => return Err(Failure::new(self.unknown_resource(&id), command.span.clone())),
                None => {}
            }
        }
        Ok(())
    }

    /// Moves the members of a command into its element.
    pub(super) fn take_members(&mut self, command: &Command, container: ElementId) -> Result<(), Failure> {
        for word in &command.members {
            let failure = |problem| Err(Failure::new(problem, word.span.clone()));
            let id = word.text.clone();
            let member = self.existing.by_id.get(&id).copied().filter(|&member| is_resource(self.get(member).name()));
            let Some(member) = member else { return failure(self.unknown_resource(&id)) };
            let parent = self.get(member).parent();
            if parent.is_some_and(|parent| parent.element_id() == container) {
                continue;
            }
            if let Some(other) = parent.filter(|parent| parent.name() != "resources") {
                return failure(Problem::InOtherContainer { id, container: other.id().unwrap_or_default().to_owned() });
            }
            let kind = self.get(member).name();
            let fits = match command.kind {
                CommandKind::Group | CommandKind::Bundle => kind == "primitive",
                _ => matches!(kind, "primitive" | "group"),
            };
            if !fits {
                return failure(Problem::NotContainable { id, container: command.kind.word() });
            }
            if self.mode == LoadMode::Add && matches!(command.kind, CommandKind::Clone | CommandKind::Master) {
                self.move_constraints(&id, container);
            }
            // In a bundle, an empty element stands where the resource belongs.
            let place =
                self.get(container).children_named("primitive").find(|child| child.id().is_none()).map(ElementRef::element_id);
            match place {
                Some(place) => {
                    self.tree().move_before(member, place);
                    self.tree().remove(place);
                }
                None => self.tree().move_to(member, container),
            }
        }
        Ok(())
    }

    /// Lets constraints name a new clone in place of the resource in it, because the instances can't be named one by one.
    fn move_constraints(&mut self, member: &str, clone: ElementId) {
        let clone = self.get(clone).id().unwrap_or_default().to_owned();
        let constraints = self.cib.section("constraints").into_iter().flat_map(ElementRef::descendants);
        let mut changes: Vec<(ElementId, &str)> = Vec::new();
        for element in constraints {
            let names = RESOURCE_ATTRIBUTES.iter().filter(|name| element.attr(name) == Some(member));
            changes.extend(names.map(|name| (element.element_id(), *name)));
            if element.name() == "resource_ref" && element.id() == Some(member) {
                changes.push((element.element_id(), "id"));
            }
        }
        changes.into_iter().for_each(|(element, name)| self.tree().set(element, name, &clone));
    }

    pub(super) fn unknown_resource(&self, id: &str) -> Problem {
        let known = self.existing.by_id.iter().filter(|(_, element)| is_resource(self.get(**element).name()));
        Problem::UnknownResource { id: id.to_owned(), nearest: nearest(id, known.map(|(id, _)| id.as_str())) }
    }
}
