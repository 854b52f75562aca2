//! A group, with the order of its members.

use pengine::cib::edit::keep_switches;
use pengine::cib::{ConfiguredResource, EditableCib, ElementId, ElementRef};

use super::Subject;
use super::clone::check_content;
use super::form::{Extra, Field, Form, Layout, Mistake, Section};
use super::names::{self, name_field, new_id, outermost, resource, sorted};
use super::values::Values;
use crate::links::{CREATE, service_path};

const MEMBER: &str = "member";
/// How many rows a form has for further members.
const SPARE_ROWS: usize = 5;

/// A group, or a new one.
pub(super) struct Group(Option<ElementId>);

impl Group {
    pub(super) fn find(cib: &EditableCib, id: Option<&str>) -> Option<Self> {
        let Some(id) = id else { return Some(Self(None)) };
        resource(cib, id).filter(|found| found.name() == "group").map(|group| Self(Some(group.element_id())))
    }

    fn members<'c>(&self, cib: &'c EditableCib) -> Vec<ElementRef<'c>> {
        self.0.into_iter().flat_map(|group| cib.element(group).children_named("primitive")).collect()
    }
}

impl Subject for Group {
    fn form(&self, cib: &EditableCib) -> Form {
        let members = self.members(cib);
        let free: Vec<ElementRef<'_>> =
            outermost(cib).filter(|top| top.name() == "primitive" && !ConfiguredResource::of(*top).is_fence_device()).collect();
        let choices = sorted(members.iter().chain(&free).copied());
        let row = |at: usize| {
            let (name, label) = (format!("{MEMBER}{}", at + 1), format!("Member {}", at + 1));
            vec![Field::one_of(&name, &label, members.get(at).and_then(|member| member.id()), "none", &choices)]
        };
        let rows = (0..(members.len() + free.len().min(SPARE_ROWS)).max(1)).map(row).collect();
        let list = Section::new("Members", rows).layout(Layout::Ordered);
        let about = "The members of a group run on one node. They start from top to bottom, and stop from bottom to top.";
        match self.0.and_then(|group| cib.element(group).id()) {
            Some(id) => {
                let sections = vec![list.hint("A resource that you take out stays in the cluster, by itself.")];
                let form = Form::new(format!("Members of {id}"), about, service_path(id), sections);
                Form { extra: Some(Extra::Dissolve(id.to_owned())), ..form }
            }
            None => {
                let list = list.hint("You can choose the resources that are in no group or clone. Create them first.");
                Form::new("New group", about, CREATE, vec![Section::new("Group", vec![vec![name_field()]]), list])
            }
        }
    }

    fn apply(&self, cib: &mut EditableCib, values: &Values) -> Result<String, Mistake> {
        let is_cloned = self.0.and_then(|group| cib.element(group).parent()).is_some_and(|parent| parent.name() != "resources");
        let known: Vec<&str> = self.members(cib).into_iter().filter_map(ElementRef::id).collect();
        let mut chosen: Vec<&str> = Vec::new();
        for (field, member) in values.numbered(MEMBER).filter(|(_, member)| !member.is_empty()) {
            if chosen.contains(&member) {
                return Err(Mistake::at(field, format!("{member} can be a member only once.")));
            }
            if is_cloned && !known.contains(&member) {
                check_content(resource(cib, member), field)?;
            }
            chosen.push(member);
        }
        let first = chosen.first().ok_or_else(|| Mistake::at("member1", "A group needs a member."))?;
        let members: Vec<ElementId> = chosen.iter().filter_map(|id| Some(resource(cib, id)?.element_id())).collect();
        let former: Vec<ElementId> = self.members(cib).into_iter().map(ElementRef::element_id).collect();
        let resources = cib.section_mut("resources");
        let group = match self.0 {
            Some(group) => group,
            None => {
                let id = new_id(&mut names::ids(cib), values, &format!("{first}-group"))?;
                cib.tree_mut().add_child_with(resources, "group", &[("id", &id)])
            }
        };
        former.iter().filter(|member| !members.contains(member)).for_each(|&member| keep_switches(cib.tree_mut(), group, member));
        former.into_iter().for_each(|member| cib.tree_mut().move_to(member, resources));
        members.into_iter().for_each(|member| cib.tree_mut().move_to(member, group));
        let (id, chosen) = (cib.element(group).id().unwrap_or_default(), chosen.join(", "));
        Ok(if self.0.is_some() {
            format!("Give {id} the members {chosen}")
        } else {
            format!("Create the group {id} of {chosen}")
        })
    }
}
