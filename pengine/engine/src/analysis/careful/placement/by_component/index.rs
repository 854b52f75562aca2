//! Follows the changes of a document, and says which components they concern.

use std::collections::BTreeSet;
use std::sync::Arc;

use rustc_hash::FxHashSet;
use smol_str::SmolStr;

use super::definitions::Definitions;
use super::excerpt::SETTINGS;
use super::hosts::Hosts;
use super::records::{Records, name_of};
use crate::cib::{Change, Cib, ElementId, ElementRef, Watch};
use crate::model::{NodeId, Settings};
use crate::schedule::{RootContent, SECTIONS};

/// Where the parts of each component and of each node are in a document.
#[derive(Debug, Clone)]
pub(super) struct Index {
    watch: Watch,
    /// How many elements the document had at that moment.
    elements: usize,
    root: RootContent,
    pub definitions: Arc<Definitions>,
    pub hosts: Arc<Hosts>,
    pub records: Records,
    pub tickets: Option<ElementId>,
    /// Attributes about resources that a simulation gives to all online nodes. The document lacks them, so that the nodes stay alike.
    pub everywhere: Vec<(String, String)>,
}

/// What has changed.
#[derive(Debug, Default)]
pub(super) struct Changes {
    /// The names of resources.
    pub names: Vec<SmolStr>,
    /// The same for what has changed on nodes that are offline.
    pub on_offline_nodes: Vec<(NodeId, SmolStr)>,
    /// The nodes as they were, if they were read again.
    pub old_hosts: Option<Arc<Hosts>>,
}

/// What is left to do after the changes of single records.
#[derive(Default)]
struct Outdated {
    /// Resources, constraints and tags that were added, edited or removed.
    pieces: Option<FxHashSet<ElementId>>,
    hosts: bool,
    /// The states and definitions of the nodes that have changed.
    states: BTreeSet<ElementId>,
}

impl Index {
    /// Also returns all names that the state has. None if the document can't be planned by component.
    pub fn of(cib: &mut Cib, settings: &Settings) -> Option<(Self, Vec<SmolStr>)> {
        let (index, names) = Self::unwatched(cib, settings)?;
        Some((Self { watch: cib.tree_mut().watch(), ..index }, names))
    }

    /// The same for a document that will not change.
    pub fn unwatched(cib: &Cib, settings: &Settings) -> Option<(Self, Vec<SmolStr>)> {
        let (definitions, hosts) = (Definitions::of(cib).filter(|_| !cib.is_too_new())?, Hosts::read(cib, settings)?);
        let (mut records, mut names) = (Records::default(), Vec::new());
        for node in hosts.cluster.nodes.ids() {
            names.extend(records.scan(node, hosts.get(node).parts.state.map(|state| cib.element(state))));
        }
        let tickets = cib.section("status")?.child("tickets").map(ElementRef::element_id);
        let (root, watch) = (RootContent::of(cib), Watch::default());
        let elements = cib.root().tree().len();
        Some((
            Self {
                watch,
                elements,
                root,
                definitions: definitions.into(),
                hosts: hosts.into(),
                records,
                tickets,
                everywhere: Vec::new(),
            },
            names,
        ))
    }

    /// None if the changes since the last call may concern all components. The index is of no use then.
    pub fn follow(&mut self, cib: &mut Cib, settings: &Settings) -> Option<Changes> {
        let journal = cib.tree_mut().take_changes(&mut self.watch)?;
        self.follow_journal(cib, settings, &journal)
    }

    /// The same for a copy of the index. The original can still follow the document afterwards, and the copy can't.
    pub fn look_ahead(&mut self, cib: &Cib, settings: &Settings) -> Option<Changes> {
        self.follow_journal(cib, settings, cib.root().tree().changes_since(&self.watch)?)
    }

    fn follow_journal(&mut self, cib: &Cib, settings: &Settings, journal: &[Change]) -> Option<Changes> {
        (self.root == RootContent::of(cib)).then_some(())?;
        let (mut changes, mut outdated) = (Changes::default(), Outdated::default());
        for &change in journal {
            self.follow_one(cib, change, &mut changes.names, &mut outdated)?;
        }
        let added = (std::mem::replace(&mut self.elements, cib.root().tree().len())..self.elements).map(ElementId::new);
        if let Some(mut touched) = outdated.pieces {
            // The journal doesn't name a piece that was put between others.
            touched.extend(added.filter(|&id| cib.element(id).parent().is_some_and(|list| is_list_of_pieces(cib, list))));
            match Arc::make_mut(&mut self.definitions).follow(cib, &touched) {
                Some(names) => changes.names.extend(names),
                None => {
                    let new = Definitions::of(cib)?;
                    changes.names.extend(new.changed_since(&self.definitions, &touched)?);
                    self.definitions = new.into();
                }
            }
        }
        let is_due = self.hosts.cluster.recheck_by.is_some_and(|at| at <= settings.now);
        if outdated.hosts || is_due || self.hosts.membership != settings.membership {
            let followed = self.hosts.following(cib, settings, &outdated.states);
            debug_assert!(
                followed.as_ref().is_none_or(|new| {
                    Hosts::read(cib, settings).is_some_and(|whole| whole.description() == new.description())
                })
            );
            let new = followed.or_else(|| Hosts::read(cib, settings)).filter(|new| new.continues(&self.hosts))?;
            let old = std::mem::replace(&mut self.hosts, new.into());
            for node in self.hosts.cluster.nodes.ids() {
                let state = self.hosts.get(node).parts.state;
                let is_new = node.index() >= old.len() || old.get(node).parts.state != state;
                if is_new || state.is_some_and(|state| outdated.states.contains(&state)) {
                    let names = self.records.scan(node, state.map(|state| cib.element(state)));
                    if self.hosts.cluster[node].online {
                        changes.names.extend(names);
                    } else {
                        changes.on_offline_nodes.extend(names.into_iter().map(|name| (node, name)));
                    }
                }
            }
            changes.old_hosts = Some(old);
        }
        Some(changes)
    }

    /// Goes back to an earlier index, after its document was rolled back. These elements had changed.
    pub fn roll_back_to(&mut self, original: &Self, cib: &Cib, touched: &[ElementId]) {
        (self.watch, self.elements, self.hosts) = (original.watch.clone(), original.elements, Arc::clone(&original.hosts));
        self.everywhere.clear();
        let states = touched.iter().filter_map(|&id| cib.element(id).ancestry().find(|element| element.name() == "node_state"));
        for state in BTreeSet::from_iter(states.map(ElementRef::element_id)) {
            if let Some(node) = self.hosts.with_state(state) {
                self.records.scan(node, Some(cib.element(state)));
            }
        }
    }

    fn follow_one(&mut self, cib: &Cib, change: Change, names: &mut Vec<SmolStr>, outdated: &mut Outdated) -> Option<()> {
        let mut path = Vec::from_iter(cib.element(change.place()).ancestry());
        path.reverse();
        let removed = if let Change::Removed { element, .. } = change { Some(element) } else { None };
        match path[..] {
            // What has left the document since has a change of its own.
            [top, ..] if top.element_id() != cib.root().element_id() => {}
            // The root's content was compared.
            [_] => {}
            [_, status] if status.name() == "status" => {
                outdated.hosts |= removed.is_some();
                removed.is_none_or(|element| Some(element) != self.tickets).then_some(())?;
            }
            [_, status, state, ref below @ ..] if status.name() == "status" => {
                (state.name() == "node_state").then_some(())?;
                let node = self.hosts.with_state(state.element_id());
                match node.and_then(|node| self.follow_record(node, below, removed)) {
                    Some(concerned) => names.extend(concerned),
                    None => {
                        outdated.hosts = true;
                        outdated.states.insert(state.element_id());
                    }
                }
            }
            [_, _, section, ref below @ ..] if SECTIONS.contains(&section.name()) => {
                outdated.pieces.get_or_insert_default().extend(below.first().map(|piece| piece.element_id()).or(removed));
            }
            [_, _, section, ref below @ ..] if section.name() == "nodes" => {
                outdated.hosts = true;
                outdated.states.extend(below.first().map(|node| node.element_id()));
            }
            [_, _, section, ..] if !SETTINGS.contains(&section.name()) => {}
            _ => return None,
        }
        Some(())
    }

    /// `path` leads from the state of a node to a change. None if that is not about one history or one attribute of a resource.
    fn follow_record(&mut self, node: NodeId, path: &[ElementRef<'_>], removed: Option<ElementId>) -> Option<Vec<SmolStr>> {
        match *path {
            [_, _] => self.records.remove(node, removed?).map(|name| vec![name]),
            [_, _, record, ..] => name_of(record).map(|_| self.records.add(node, record)),
            _ => None,
        }
    }
}

fn is_list_of_pieces(cib: &Cib, element: ElementRef<'_>) -> bool {
    SECTIONS.contains(&element.name()) && cib.section(element.name()).map(ElementRef::element_id) == Some(element.element_id())
}
