//! Puts the element of a command into its section.

use super::existing::node_names;
use super::{Command, LoadMode, Loader};
use crate::agent::{HIDDEN_VALUE, SecretNames, set_all};
use crate::cib::{ElementId, ElementRef, parse_interval_ms};
use crate::crm_language::command::CommandKind;
use crate::crm_language::dialect::Dialect;
use crate::crm_language::error::{Failure, Problem};

impl Loader<'_> {
    /// Puts a command's element into the configuration.
    pub(super) fn place(&mut self, command: &Command, number: usize) -> Result<(), Failure> {
        match command.kind {
            CommandKind::Node => self.place_node(command, number),
            CommandKind::Monitor => self.place_monitor(command, number),
            CommandKind::Property | CommandKind::ResourceDefaults | CommandKind::OperationDefaults => {
                self.place_set(command, number)
            }
            CommandKind::FencingTopology => self.place_topology(command, number),
            _ => self.place_element(command, number),
        }
    }

    /// Adds an element, or puts it in the place of the one with the same id.
    fn place_element(&mut self, command: &Command, number: usize) -> Result<(), Failure> {
        let id = self.draft.get(command.element).id().unwrap_or_default().to_owned();
        let old = self.existing.by_id.get(&id).copied();
        if old.is_some() && self.mode == LoadMode::Add {
            return Err(Failure::new(Problem::Exists { id }, command.span.clone()));
        }
        let section = self.cib.section_mut(command.kind.section());
        let draft = self.draft;
        let new = self.tree().add_copy(Some(section), draft.get(command.element));
        if command.kind == CommandKind::Master && self.cib.schema().starts_with("pacemaker-4") {
            self.make_promotable(new);
        }
        if let Some(old) = old {
            self.ids.release(self.cib.element(old));
            self.release_members(old);
            self.tree().move_before(new, old);
        }
        self.absorb_inner_resources(command, new)?;
        self.finish(new, old, command, number)?;
        self.take_members(command, new)?;
        if let Some(old) = old {
            self.tree().remove(old);
        }
        self.existing.by_id.insert(id, new);
        Ok(())
    }

    /// Gives ids to the content of an element, and checks those that the text has.
    pub(super) fn finish(
        &mut self,
        new: ElementId,
        old: Option<ElementId>,
        command: &Command,
        number: usize,
    ) -> Result<(), Failure> {
        let in_use = self.ids.take(self.cib.element(new));
        if let Some(id) = in_use.into_iter().next() {
            let place = command.place_of(&id);
            return Err(Failure::new(Problem::IdInUse { id }, place));
        }
        self.ids.assign(self.cib.tree_mut(), new, old);
        // A text that was shown and changed has its passwords only as stars.
        match SecretNames::behind_masks(self.get(new), old.map(|old| self.get(old)), self.cib.root()) {
            Ok(secrets) => set_all(self.cib.tree_mut(), &secrets),
            Err(_) if self.accepts_masks => {}
            Err(_) => return Err(Failure::new(Problem::HiddenPassword, command.place_of(HIDDEN_VALUE))),
        }
        self.made.push((new, number));
        Ok(())
    }

    /// Since schema 4.0 there is no `master` element (LANG-36).
    fn make_promotable(&mut self, master: ElementId) {
        self.tree().rename(master, "clone");
        let meta = self.get(master).child("meta_attributes").map(ElementRef::element_id);
        let meta = meta.unwrap_or_else(|| self.tree().add_child(master, "meta_attributes"));
        if !self.get(meta).children().any(|pair| pair.attr("name") == Some("promotable")) {
            self.tree().add_child_with(meta, "nvpair", &[("name", "promotable"), ("value", "true")]);
        }
    }

    /// A known node is changed, not made again (LANG-38).
    fn place_node(&mut self, command: &Command, number: usize) -> Result<(), Failure> {
        let draft = self.draft.get(command.element);
        let names = [draft.id(), draft.attr("uname")].into_iter().flatten();
        let known = names.into_iter().find_map(|name| self.existing.nodes.get(name)).copied();
        let section = self.cib.section_mut("nodes");
        let (tree, source) = (self.cib.tree_mut(), self.draft);
        let new = tree.add_copy(Some(section), source.get(command.element));
        if let Some(known) = known {
            let (old_id, keeps_id) =
                (tree.get(known).attr("id").unwrap_or_default().to_owned(), tree.get(new).attr("id").is_none());
            if keeps_id {
                tree.set(new, "id", &old_id);
            }
            self.ids.release(self.cib.element(known));
            if self.mode == LoadMode::Add {
                self.keep_old_lists(new, known);
            }
            self.tree().move_before(new, known);
            self.ids.assign(self.cib.tree_mut(), new, Some(known));
            self.tree().remove(known);
        } else {
            if tree.get(new).attr("id").is_none() {
                let name = tree.get(new).attr("uname").unwrap_or_default().to_owned();
                tree.set(new, "id", &name);
            }
            self.ids.assign(self.cib.tree_mut(), new, None);
        }
        self.made.push((new, number));
        for name in ["id", "uname"] {
            if let Some(name) = self.get(new).attr(name).map(str::to_owned) {
                self.existing.nodes.insert(name, new);
            }
        }
        Ok(())
    }

    /// Copies to a node the attributes that a command doesn't name.
    fn keep_old_lists(&mut self, new: ElementId, old: ElementId) {
        let lists: Vec<ElementId> = self.get(old).children().map(ElementRef::element_id).collect();
        for list in lists {
            let name = self.get(list).name().to_owned();
            let target = self.get(new).children_named(&name).next().map(ElementRef::element_id);
            let Some(target) = target else {
                self.tree().duplicate(list, new);
                continue;
            };
            let named: Vec<String> =
                self.get(target).children().filter_map(|pair| pair.attr("name")).map(str::to_owned).collect();
            let missing = self
                .get(list)
                .children()
                .filter(|pair| pair.attr("name").is_none_or(|name| !named.iter().any(|known| known == name)));
            let missing: Vec<ElementId> = missing.map(ElementRef::element_id).collect();
            missing.into_iter().for_each(|pair| {
                self.tree().duplicate(pair, target);
            });
        }
    }

    /// Adds a monitor to a resource (LANG-33).
    fn place_monitor(&mut self, command: &Command, number: usize) -> Result<(), Failure> {
        let Some(target) = command.members.first() else { return Ok(()) };
        let resource = self.existing.by_id.get(&target.text).copied();
        let resource = resource.filter(|&resource| matches!(self.get(resource).name(), "primitive" | "template"));
        let Some(resource) = resource else {
            return Err(Failure::new(self.unknown_resource(&target.text), target.span.clone()));
        };
        let operations = self.get(resource).child("operations").map(ElementRef::element_id);
        let operations = operations.unwrap_or_else(|| self.tree().add_child(resource, "operations"));
        let interval = |operation: ElementRef<'_>| operation.attr("interval").and_then(parse_interval_ms);
        let wanted = interval(self.draft.get(command.element));
        if self.get(operations).children().any(|known| known.attr("name") == Some("monitor") && interval(known) == wanted) {
            let problem = Problem::DuplicateOperation { resource: target.text.clone(), operation: "monitor".to_owned() };
            return Err(Failure::new(problem, command.span.clone()));
        }
        let draft = self.draft;
        let new = self.tree().add_copy(Some(operations), draft.get(command.element));
        let comments = self.tree().take_comments_in(new);
        self.tree().add_comments_first(resource, &comments);
        self.ids.assign(self.cib.tree_mut(), resource, None);
        self.made.push((new, number));
        Ok(())
    }

    /// Replaces the fencing topology. Levels without target are for every node (LANG-50).
    fn place_topology(&mut self, command: &Command, number: usize) -> Result<(), Failure> {
        let configuration = self.cib.section_mut("configuration");
        let old = self.get(configuration).child("fencing-topology").map(ElementRef::element_id);
        if let Some(old) = old {
            self.ids.release(self.cib.element(old));
            self.tree().remove(old);
        }
        let draft = self.draft;
        let new = self.tree().add_copy(Some(configuration), draft.get(command.element));
        let names = node_names(&self.cib);
        fill_in_targets(self.cib.tree_mut(), new, &names);
        self.finish(new, old, command, number)
    }

    /// Whether the text follows the rules of crmsh 4.
    pub(super) fn is_strict(&self) -> bool {
        self.dialect == Dialect::Crmsh4
    }
}

/// Repeats levels without target for each node.
pub(in crate::crm_language) fn fill_in_targets(tree: &mut crate::cib::Tree, topology: ElementId, nodes: &[String]) {
    let is_open = |level: &ElementRef<'_>| level.attributes().all(|(name, _)| !name.starts_with("target"));
    let open: Vec<ElementId> = tree.get(topology).children().filter(is_open).map(ElementRef::element_id).collect();
    for node in nodes {
        for &level in &open {
            let copy = tree.duplicate(level, topology);
            tree.set(copy, "target", node);
        }
    }
    open.into_iter().for_each(|level| tree.remove(level));
}
