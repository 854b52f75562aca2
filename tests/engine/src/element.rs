//! XML documents as trees. A tree can be written with its unordered parts in another order.

/// An element of a document.
#[derive(Debug, Clone)]
pub struct Element {
    name: &'static str,
    attributes: Vec<(&'static str, String)>,
    children: Vec<Element>,
    /// The order of the children means nothing.
    is_bag: bool,
}

/// The order in which unordered attributes and elements are written.
#[derive(Debug, Clone, Copy, Default)]
pub struct Arrangement {
    /// The number of items that move from the beginning to the end.
    pub turn: usize,
    /// Whether the order is reversed after that.
    pub backwards: bool,
}

impl Element {
    /// Creates an element without attributes and children.
    #[must_use]
    pub fn new(name: &'static str) -> Self {
        Self { name, attributes: Vec::new(), children: Vec::new(), is_bag: false }
    }

    /// Creates an element whose children have no order.
    #[must_use]
    pub fn bag(name: &'static str) -> Self {
        Self { is_bag: true, ..Self::new(name) }
    }

    /// Creates a set of `nvpair` elements. Returns nothing if there are no pairs.
    pub fn set(name: &'static str, id: &str, pairs: impl IntoIterator<Item = (impl AsRef<str>, impl ToString)>) -> Option<Self> {
        let pairs = pairs.into_iter().map(|(name, value)| {
            let id = format!("{id}-{}", name.as_ref());
            Element::new("nvpair").with("id", id).with("name", name.as_ref()).with("value", value.to_string())
        });
        let set = Element::bag(name).with("id", id).holding(pairs);
        (!set.children.is_empty()).then_some(set)
    }

    /// Adds an attribute.
    #[must_use]
    pub fn with(mut self, name: &'static str, value: impl ToString) -> Self {
        self.attributes.push((name, value.to_string()));
        self
    }

    /// Adds children.
    #[must_use]
    pub fn holding(mut self, children: impl IntoIterator<Item = Element>) -> Self {
        self.children.extend(children);
        self
    }

    /// Writes the document as text.
    #[must_use]
    pub fn to_xml(&self, arrangement: Arrangement) -> String {
        let mut xml = String::new();
        self.write(arrangement, &mut xml);
        xml
    }

    fn write(&self, arrangement: Arrangement, xml: &mut String) {
        xml.extend(["<", self.name]);
        for (name, value) in arrangement.of(&self.attributes) {
            xml.extend([" ", name, "='", &pengine::cib::Escaped(value).to_string().replace('\'', "&apos;"), "'"]);
        }
        xml.push('>');
        let as_written = Arrangement::default();
        for child in if self.is_bag { arrangement } else { as_written }.of(&self.children) {
            child.write(arrangement, xml);
        }
        xml.extend(["</", self.name, ">"]);
    }
}

impl Arrangement {
    fn of<T>(self, things: &[T]) -> Vec<&T> {
        let mut arranged: Vec<&T> = things.iter().collect();
        if !arranged.is_empty() {
            let turn = self.turn % arranged.len();
            arranged.rotate_left(turn);
        }
        if self.backwards {
            arranged.reverse();
        }
        arranged
    }
}
