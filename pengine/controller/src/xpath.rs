//! Finds the elements that `XPath` expressions select.

use std::cmp::Ordering;
use std::collections::{HashMap, HashSet};

use pengine::Cib;
use pengine::cib::{ElementId, ElementRef};
use xpath_eval::{EvaluationContext, ExpandedName, NodeKind, Value};

/// An expression that can't be used.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Unusable {
    /// Its index in the list of expressions.
    pub expression: usize,
    pub reason: String,
}

/// The elements that each expression selects, in document order. If it selects an attribute, the attribute's element counts.
pub fn select(cib: &Cib, expressions: &[&str]) -> Result<Vec<Vec<ElementId>>, Unusable> {
    let document = Document { cib, ranks: cib.root().descendants().map(ElementRef::element_id).zip(0..).collect() };
    let root = EvaluationContext::new(Node { document: &document, place: Place::Root });
    let elements = |expression: &str| -> Result<Vec<ElementId>, String> {
        let expression = xpath_eval::parse(expression).map_err(|error| error.to_string())?;
        let Value::NodeSet(mut nodes) = xpath_eval::evaluate(&expression, &root).map_err(|error| error.to_string())? else {
            return Err("it selects no elements".to_owned());
        };
        nodes.sort_by_key(|node| node.rank());
        let mut known = HashSet::new();
        Ok(nodes.into_iter().filter_map(|node| node.place.element()).filter(|&id| known.insert(id)).collect())
    };
    let select = |(expression, text): (usize, &&str)| elements(text).map_err(|reason| Unusable { expression, reason });
    expressions.iter().enumerate().map(select).collect()
}

/// A CIB as `XPath` sees it. It has no text, comments or name spaces.
struct Document<'c> {
    cib: &'c Cib,
    /// The place of each element in document order.
    ranks: HashMap<ElementId, usize>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Place<'c> {
    /// The parent of the root element.
    Root,
    Element(ElementId),
    Attribute {
        of: ElementId,
        index: usize,
        name: &'c str,
        value: &'c str,
    },
}

impl Place<'_> {
    /// The element itself, or that of an attribute.
    fn element(self) -> Option<ElementId> {
        match self {
            Self::Root => None,
            Self::Element(id) | Self::Attribute { of: id, .. } => Some(id),
        }
    }
}

#[derive(Clone, Copy)]
struct Node<'c> {
    document: &'c Document<'c>,
    place: Place<'c>,
}

impl PartialEq for Node<'_> {
    fn eq(&self, other: &Self) -> bool {
        self.place == other.place
    }
}

impl Eq for Node<'_> {}

impl<'c> Node<'c> {
    fn at(self, element: ElementRef<'c>) -> Self {
        Self { place: Place::Element(element.element_id()), ..self }
    }

    fn as_element(self) -> Option<ElementRef<'c>> {
        if let Place::Element(id) = self.place { Some(self.document.cib.element(id)) } else { None }
    }

    fn name(self) -> Option<&'c str> {
        if let Place::Attribute { name, .. } = self.place { Some(name) } else { self.as_element().map(ElementRef::name) }
    }

    fn value(self) -> &'c str {
        if let Place::Attribute { value, .. } = self.place { value } else { "" }
    }

    /// Sorts the root first, and attributes right after their element.
    fn rank(self) -> (Option<usize>, Option<usize>) {
        let attribute = if let Place::Attribute { index, .. } = self.place { Some(index) } else { None };
        (self.place.element().and_then(|id| self.document.ranks.get(&id).copied()), attribute)
    }
}

impl<'c> xpath_eval::Node<'c> for Node<'c> {
    fn kind(self) -> NodeKind {
        match self.place {
            Place::Root => NodeKind::Root,
            Place::Element(_) => NodeKind::Element,
            Place::Attribute { .. } => NodeKind::Attribute,
        }
    }

    fn parent(self) -> Option<Self> {
        let parent = match self.place {
            Place::Root => return None,
            Place::Element(id) => self.document.cib.element(id).parent().map(ElementRef::element_id),
            Place::Attribute { of, .. } => Some(of),
        };
        Some(Self { place: parent.map_or(Place::Root, Place::Element), ..self })
    }

    fn children(self) -> impl Iterator<Item = Self> + 'c {
        let root = (self.place == Place::Root).then(|| self.document.cib.root());
        root.into_iter().chain(self.as_element().into_iter().flat_map(ElementRef::children)).map(move |child| self.at(child))
    }

    fn attributes(self) -> impl Iterator<Item = Self> + 'c {
        self.as_element().into_iter().flat_map(move |element| {
            let of = element.element_id();
            let attributes = element.attributes().enumerate();
            attributes.map(move |(index, (name, value))| Self { place: Place::Attribute { of, index, name, value }, ..self })
        })
    }

    fn namespaces(self) -> impl Iterator<Item = Self> + 'c {
        std::iter::empty()
    }

    fn expanded_name(self) -> Option<ExpandedName> {
        self.name().map(|name| ExpandedName { namespace_uri: None, local_name: name.to_owned() })
    }

    fn has_expanded_name(self, namespace_uri: Option<&str>, local_name: &str) -> bool {
        namespace_uri.is_none() && self.name() == Some(local_name)
    }

    fn string_value(self) -> String {
        self.value().to_owned()
    }

    fn with_string_value<R>(self, read: impl FnOnce(&str) -> R) -> R {
        read(self.value())
    }

    fn document_order(self, other: Self) -> Ordering {
        self.rank().cmp(&other.rank())
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    const CIB: &str = r#"<cib id="root" validate-with="pacemaker-4.0"><configuration><resources>
        <group id="site"><primitive id="ip" type="IPaddr2"/><primitive id="web" type="apache"/></group>
        <primitive id="db" type="pgsql"/></resources></configuration></cib>"#;

    fn ids(expression: &str) -> Result<String, Unusable> {
        let cib = Cib::parse(CIB).unwrap();
        let selected = select(&cib, &["/cib", expression])?.remove(1);
        Ok(selected.into_iter().filter_map(|id| cib.element(id).id()).collect::<Vec<_>>().join(" "))
    }

    #[test]
    fn elements_come_once_and_in_document_order() {
        for (expression, expected) in [
            ("/cib", "root"),
            ("/", ""),
            ("//primitive[@id='db'] | //group | //primitive[@id='ip']", "site ip db"),
            ("//primitive/@*", "ip web db"),
            ("//primitive[starts-with(@type, 'IP') or contains(@type, 'sql')]", "ip db"),
            ("//primitive[last()]", "web db"),
            ("//*[@id='web']/ancestor::*[@id]", "root site"),
            ("//*[@id='web']/preceding-sibling::*[1]", "ip"),
            ("//@type[. = 'apache']/../..", "site"),
            ("//group[count(primitive) = 2][not(@type)]", "site"),
        ] {
            assert_eq!(ids(expression).unwrap(), expected, "{expression}");
        }
    }

    #[test]
    fn an_unusable_expression_is_named() {
        for expression in ["", "//primitive[", "count(//primitive)", "//primitive[unknown()]", "//primitive[@id = $name]"] {
            assert_eq!(ids(expression).unwrap_err().expression, 1, "{expression}");
        }
    }
}
