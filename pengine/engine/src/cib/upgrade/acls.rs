//! Upgrades access control lists from 1.3 to 2.0 (CIB-144): rights belong to roles only, and have another form.

use rustc_hash::FxHashSet;

use super::Upgrade;
use crate::cib::{ElementId, ElementRef};

/// The ids of a document, to find free ones.
struct UsedIds {
    used: FxHashSet<String>,
    /// Makes ids different. It only grows, so that many equal ids don't take long.
    number: usize,
}

impl Upgrade<'_> {
    /// Upgrades users and roles. Lists in the new form stay as they are.
    pub(super) fn upgrade_acls(&mut self) {
        let lists = self.tree.get(self.root).child("configuration").and_then(|configuration| configuration.child("acls"));
        let Some(lists) = lists.map(ElementRef::element_id) else { return };
        for role in self.children(lists, "acl_role") {
            self.upgrade_rights(role);
        }
        let mut ids = None;
        for user in self.children(lists, "acl_user") {
            self.upgrade_user(user, &mut ids);
        }
    }

    /// Turns a user into a target. Its own rights become a role of its own behind it.
    fn upgrade_user(&mut self, user: ElementId, ids: &mut Option<UsedIds>) {
        let rights = self.rights(user);
        self.edit().rename(user, "acl_target");
        for role in self.children(user, "role_ref") {
            self.edit().rename(role, "role");
        }
        if rights.is_empty() {
            return;
        }
        let wanted = format!("auto-{}", self.id_text(user));
        let role_id = ids.get_or_insert_with(|| self.used_ids()).free(wanted);
        let tree = self.edit();
        let role = tree.add_root("acl_role");
        tree.set(role, "id", &role_id);
        tree.move_behind(role, user);
        for right in rights {
            self.edit().move_to(right, role);
        }
        self.upgrade_rights(role);
        self.edit().add_child_with(user, "role", &[("id", &role_id)]);
    }

    fn used_ids(&self) -> UsedIds {
        let ids = self.elements().into_iter().map(|id| self.id_text(id));
        UsedIds { used: ids.collect(), number: 1 }
    }

    fn rights(&self, owner: ElementId) -> Vec<ElementId> {
        let children = self.tree.get(owner).children();
        children.filter(|child| matches!(child.name(), "read" | "write" | "deny")).map(ElementRef::element_id).collect()
    }

    fn upgrade_rights(&mut self, role: ElementId) {
        for right in self.rights(role) {
            self.upgrade_right(right);
        }
    }

    /// Turns a right into a permission. It is for an element with an id, for an XPath expression, or for all elements with a name.
    fn upgrade_right(&mut self, right: ElementId) {
        let kind = self.tree.get(right).name().to_owned();
        let [reference, xpath, tag, attribute] = ["ref", "xpath", "tag", "attribute"].map(|name| {
            let value = self.attr(right, name).map(str::to_owned);
            self.edit().unset(right, name);
            value
        });
        self.edit().rename(right, "acl_permission");
        self.edit().set(right, "kind", &kind);
        if let Some(reference) = reference {
            self.edit().set(right, "reference", &reference);
            if let Some(attribute) = attribute {
                self.warn_about_attribute(right, &format!("the whole element '{reference}'"), &attribute);
            }
        } else if let Some(xpath) = xpath {
            let Some(attribute) = attribute else { return self.edit().set(right, "xpath", &xpath) };
            self.edit().set(right, "xpath", &format!("{xpath}[@{attribute}]"));
            self.warn_about_attribute(right, "whole elements", &attribute);
        } else {
            for (name, value) in [("object-type", tag), ("attribute", attribute)] {
                if let Some(value) = value {
                    self.edit().set(right, name, &value);
                }
            }
        }
    }

    /// The new form can't name one attribute of such elements.
    fn warn_about_attribute(&mut self, right: ElementId, now: &str, attribute: &str) {
        let id = self.id_text(right);
        self.note(format!(
            "WARNING: The ACL permission {id} is now for {now}, and not only for the attribute '{attribute}'. Check whether it still \
             allows what you want"
        ));
    }
}

impl UsedIds {
    /// Returns this id, or one with a number if it is taken.
    fn free(&mut self, wanted: String) -> String {
        let mut id = wanted.clone();
        while !self.used.insert(id.clone()) {
            id = format!("{wanted}-{}", self.number);
            self.number += 1;
        }
        id
    }
}

#[cfg(test)]
mod tests {
    use super::super::tests::upgraded;

    /// The lists after the upgrade, and the messages about it.
    fn upgraded_lists(lists: &str) -> (String, Vec<String>) {
        let (xml, notes) = upgraded("pacemaker-1.2", &format!("<acls>{lists}</acls>"));
        let xml = xml.trim_start_matches("<configuration><acls>").trim_end_matches("</acls></configuration>");
        (xml.replace('"', "'"), notes)
    }

    #[test]
    fn a_user_with_rights_gets_a_role_of_its_own() {
        let (xml, notes) =
            upgraded_lists("<acl_user id='a'><read id='r' xpath='/cib'/><deny id='d' ref='db'/></acl_user><acl_user id='b'/>");
        let role = "<acl_role id='auto-a'><acl_permission id='r' kind='read' xpath='/cib'/>\
                    <acl_permission id='d' kind='deny' reference='db'/></acl_role>";
        assert_eq!(xml, format!("<acl_target id='a'><role id='auto-a'/></acl_target>{role}<acl_target id='b'/>"));
        assert_eq!(notes, [""; 0]);
    }

    #[test]
    fn a_user_keeps_its_roles_beside_its_own_rights() {
        let role = "<acl_role id='auto-a'><write id='w' tag='nvpair' attribute='value'/></acl_role>";
        let (xml, _) =
            upgraded_lists(&format!("{role}<acl_user id='a'><read id='r' xpath='/cib'/><role_ref id='auto-a'/></acl_user>"));
        let role =
            "<acl_role id='auto-a'><acl_permission id='w' kind='write' object-type='nvpair' attribute='value'/></acl_role>";
        let target = "<acl_target id='a'><role id='auto-a'/><role id='auto-a-1'/></acl_target>";
        let own = "<acl_role id='auto-a-1'><acl_permission id='r' kind='read' xpath='/cib'/></acl_role>";
        assert_eq!(xml, format!("{role}{target}{own}"));
    }

    #[test]
    fn a_right_that_becomes_wider_is_reported() {
        let rights = "<write id='1' ref='db' tag='primitive' attribute='type'/><read id='2' xpath='//op' attribute='name'/>";
        let (xml, notes) = upgraded_lists(&format!("<acl_role id='r'>{rights}</acl_role>"));
        let permissions =
            "<acl_permission id='1' kind='write' reference='db'/><acl_permission id='2' kind='read' xpath='//op[@name]'/>";
        assert_eq!(xml, format!("<acl_role id='r'>{permissions}</acl_role>"));
        assert!(
            notes[0].starts_with("WARNING: The ACL permission 1 is now for the whole element 'db', and not only for"),
            "{notes:?}"
        );
        assert!(
            notes[1]
                .starts_with("WARNING: The ACL permission 2 is now for whole elements, and not only for the attribute 'name'")
        );
    }

    #[test]
    fn lists_in_the_new_form_stay() {
        let lists = "<acl_target id='a'><role id='r'/></acl_target><acl_role id='r'><acl_permission id='p' kind='read' xpath='/cib'/></acl_role>";
        assert_eq!(upgraded_lists(lists).0, lists);
    }
}
