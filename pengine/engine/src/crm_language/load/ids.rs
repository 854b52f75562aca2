//! Ids for the elements inside a command's element (LANG section 6).

use rustc_hash::FxHashMap;

use crate::cib::edit::Ids;
use crate::cib::{ElementId, ElementRef, Tree, xml_id};
use crate::crm_language::dialect::Dialect;

/// Makes ids that are not in use yet.
#[derive(Debug, Default)]
pub(super) struct IdMaker {
    ids: Ids,
    dialect: Dialect,
}

/// An element with its old version, for the ids that stay.
type Pair = (ElementId, Option<ElementId>);

impl IdMaker {
    pub fn new(dialect: Dialect) -> Self {
        Self { dialect, ..Self::default() }
    }

    /// Makes an id free again, with all ids inside its element.
    pub fn release(&mut self, element: ElementRef<'_>) {
        self.ids.release(defined_ids(element));
    }

    /// Takes the ids that an element and its content have already. Returns those that were in use.
    pub fn take(&mut self, element: ElementRef<'_>) -> Vec<String> {
        defined_ids(element).filter(|id| !self.ids.reserve(id)).map(str::to_owned).collect()
    }

    /// Gives ids to the elements inside `top`. Elements that were there before keep their ids (LANG-12).
    pub fn assign(&mut self, tree: &mut Tree, top: ElementId, old: Option<ElementId>) {
        let mut open: Vec<(Pair, String)> = vec![((top, old), prefix(tree.get(top)))];
        while let Some(((element, old), prefix)) = open.pop() {
            let mut children = pair_up(tree, element, old);
            // The last element of the list is the next one.
            children.reverse();
            if element != top && needs_id(tree.get(element)) {
                self.assign_one(tree, element, old, &prefix);
            }
            let inner =
                tree.get(element).id().filter(|_| element != top && defines_id(tree.get(element))).map_or(prefix, str::to_owned);
            open.extend(children.into_iter().map(|pair| (pair, inner.clone())));
        }
    }

    fn assign_one(&mut self, tree: &mut Tree, element: ElementId, old: Option<ElementId>, prefix: &str) {
        let kept = old.and_then(|old| tree.get(old).id()).filter(|id| self.ids.reserve(id)).map(str::to_owned);
        let id = kept.unwrap_or_else(|| {
            let id = format!("{prefix}{}", ending(tree.get(element)));
            // crmsh 4 keeps letters that an id can't have, and the schema refuses them.
            self.ids.take(&if self.dialect == Dialect::Crmsh4 { id } else { xml_id(&id) })
        });
        tree.set(element, "id", &id);
    }
}

/// The ids that an element and its content have.
fn defined_ids(element: ElementRef<'_>) -> impl Iterator<Item = &str> {
    element.descendants().filter(|element| defines_id(*element)).filter_map(ElementRef::id)
}

/// Finds the old version of each child: the next one of the same kind with the same name.
fn pair_up(tree: &Tree, element: ElementId, old: Option<ElementId>) -> Vec<Pair> {
    let key = |at: ElementRef<'_>| {
        let names = ["name", "interval", "kind"].map(|name| at.attr(name).unwrap_or_default().to_owned());
        (at.name().to_owned(), names)
    };
    let mut known: FxHashMap<_, Vec<ElementId>> = FxHashMap::default();
    let old_children: Vec<_> = old.map(|old| tree.get(old).children().collect()).unwrap_or_default();
    for child in old_children.into_iter().rev() {
        known.entry(key(child)).or_default().push(child.element_id());
    }
    let find = |child: ElementRef<'_>| (child.element_id(), known.get_mut(&key(child)).and_then(Vec::pop));
    tree.get(element).children().map(find).collect()
}

/// What the ids inside an element begin with: its id, or the name of a node.
fn prefix(element: ElementRef<'_>) -> String {
    let prefix = match element.name() {
        "node" => element.attr("uname").unwrap_or_default(),
        "fencing-topology" => "fencing",
        _ => element.id().unwrap_or_default(),
    };
    // An id can't begin with a digit (LANG-60).
    let is_number = !prefix.is_empty() && prefix.bytes().all(|byte| byte.is_ascii_digit());
    if is_number { format!("num-{prefix}") } else { prefix.to_owned() }
}

/// Whether an element has an id of its own, and not the id of something that it names (LANG-56).
pub(in crate::crm_language) fn defines_id(element: ElementRef<'_>) -> bool {
    !matches!(element.name(), "resource_ref" | "obj_ref" | "role" | "node")
}

fn needs_id(element: ElementRef<'_>) -> bool {
    const WITHOUT: [&str; 11] = [
        "operations",
        "fencing-topology",
        "docker",
        "podman",
        "rkt",
        "network",
        "storage",
        "select",
        "lifetime",
        "status",
        "primitive",
    ];
    let is_without = WITHOUT.contains(&element.name()) || element.name().starts_with("select_");
    defines_id(element) && !is_without && element.attr("id").is_none() && element.attr("id-ref").is_none()
}

/// What an id ends with (LANG-57).
fn ending(element: ElementRef<'_>) -> String {
    let attribute = |name| element.attr(name).unwrap_or_default();
    match element.name() {
        "nvpair" => format!("-{}", attribute("name")),
        "op" => format!("-{}-{}", attribute("name"), attribute("interval")),
        "expression" | "date_expression" => "-expression".to_owned(),
        name @ ("instance_attributes" | "meta_attributes" | "utilization" | "rule" | "duration" | "date_spec") => {
            format!("-{name}")
        }
        _ => String::new(),
    }
}
