//! Reads ordinary documents directly into a [`Tree`]. This is several times as fast as a parser for all of XML.
//!
//! Everything else is left to that parser, including each mistake: it knows what is wrong.

use super::comments::CommentPlace;
use super::names::NameId;
use super::{Element, ElementId, Span, Tree, index};

/// Documents with more elements and comments are left to the other parser, which has a limit.
const MAX_NODES: usize = 5_000_000;

const NAME_START: u8 = 1;
const NAME: u8 = 2;
const SPACE: u8 = 4;
/// What a value can have that needs no attention, except its quotation mark.
const VALUE: u8 = 8;

/// What each byte can be a part of.
static CLASSES: [u8; 256] = {
    let mut classes = [0; 256];
    let mut byte = 0;
    while byte < 256 {
        classes[byte] = match byte as u8 {
            b'a'..=b'z' | b'A'..=b'Z' | b'_' => NAME_START | NAME | VALUE,
            b'0'..=b'9' | b'-' | b'.' => NAME | VALUE,
            b' ' => SPACE | VALUE,
            b'\t' | b'\n' | b'\r' => SPACE,
            // The last one is the first byte of the characters U+FFFE and U+FFFF, which XML doesn't allow.
            0..=0x1f | b'<' | b'&' | 0xef => 0,
            _ => VALUE,
        };
        byte += 1;
    }
    classes
};

const DECLARATIONS: [&str; 4] = [
    r#"<?xml version="1.0" ?>"#,
    r#"<?xml version="1.0"?>"#,
    r#"<?xml version="1.0" encoding="UTF-8"?>"#,
    r#"<?xml version="1.0" encoding="utf-8"?>"#,
];

struct Reader<'t> {
    text: &'t str,
    /// What wasn't read yet.
    rest: &'t [u8],
    tree: Tree,
    /// The comments since the last tag.
    comments: Vec<Span>,
    /// The name of an attribute that came last behind each name. Elements with the same name mostly have the same attributes in the same
    /// order, and comparing a name is faster than reading it.
    next_names: Vec<Option<NameId>>,
}

impl Tree {
    /// Reads a document. The tree is complete only when it has the text of the document: call [`Tree::adopt_text`]. Returns `None` if the
    /// document is not an ordinary one.
    pub(in crate::cib) fn from_ordinary_text(text: &str) -> Option<(Self, ElementId)> {
        let declaration = DECLARATIONS.iter().find(|declaration| text.starts_with(**declaration));
        let rest = text.get(declaration.map_or(0, |declaration| declaration.len())..)?;
        let mut reader =
            Reader { text, rest: rest.as_bytes(), tree: Self::default(), comments: Vec::new(), next_names: Vec::new() };
        // Estimates for a typical CIB. Reserved memory that stays unused costs nothing.
        reader.tree.elements.reserve(text.len() / 120);
        reader.tree.attributes.reserve(text.len() / 24);
        let root = reader.read()?;
        Some((reader.tree, root))
    }
}

impl<'t> Reader<'t> {
    fn read(&mut self) -> Option<ElementId> {
        let root = ElementId::new(0);
        let mut parent = None;
        let mut is_complete = false;
        loop {
            self.skip(SPACE);
            let position = self.position();
            let Some((b'<', rest)) = self.rest.split_first() else {
                return (is_complete && self.rest.is_empty()).then(|| {
                    // A comment behind the root moves before it.
                    self.place_comments(CommentPlace::Before(root));
                    root
                });
            };
            self.rest = rest;
            match rest.first()? {
                b'!' => self.read_comment()?,
                b'/' => {
                    let closed: ElementId = parent?;
                    self.read_end(closed)?;
                    self.place_comments(CommentPlace::AtEndOf(closed));
                    parent = self.tree.elements[closed].parent;
                    is_complete = parent.is_none();
                }
                _ if is_complete => return None,
                _ => {
                    let (element, is_open) = self.read_start(position, parent)?;
                    self.place_comments(CommentPlace::Before(element));
                    if is_open {
                        parent = Some(element);
                    } else {
                        is_complete = parent.is_none();
                    }
                }
            }
        }
    }

    /// Reads the rest of a start tag. Returns whether the element has an end tag.
    fn read_start(&mut self, position: usize, parent: Option<ElementId>) -> Option<(ElementId, bool)> {
        let word = self.read_name()?;
        let name = self.tree.names.store(word);
        let start = self.tree.attributes.len();
        // A bit for each attribute name. Two names can have the same one.
        let mut seen = 0_u64;
        let mut previous = name;
        let is_open = loop {
            let (name, quote) = if let Some(usual) = self.read_usual_name(previous) {
                (usual, b'"')
            } else {
                let before = self.rest.len();
                self.skip(SPACE);
                match self.rest {
                    [b'>', rest @ ..] => {
                        self.rest = rest;
                        break true;
                    }
                    [b'/', b'>', rest @ ..] => {
                        self.rest = rest;
                        break false;
                    }
                    // There is no space before the attribute.
                    _ if self.rest.len() == before => return None,
                    _ => {}
                }
                self.read_other_name(previous)?
            };
            let bit = 1 << (name.index() % 64);
            if seen & bit != 0 && self.tree.attributes.get(start..)?.iter().any(|&other| self.tree.has_name(other, name)) {
                return None;
            }
            seen |= bit;
            let value = self.read_value(quote)?;
            let attribute = self.tree.new_attribute(name, value);
            self.tree.attributes.push(attribute);
            previous = name;
        };
        if self.tree.elements.len() + self.tree.comments.len() > MAX_NODES {
            return None;
        }
        let id = self.tree.elements.alloc(Element {
            name,
            attributes: index(start)..index(self.tree.attributes.len()),
            parent: None,
            first_child: None,
            last_child: None,
            previous_sibling: None,
            next_sibling: None,
            position: index(position),
        });
        if let Some(parent) = parent {
            self.tree.link_last(parent, id);
        }
        Some((id, is_open))
    }

    /// Reads the begin of an attribute up to its value, if it is written as usual and has the usual name behind the previous one.
    fn read_usual_name(&mut self, previous: NameId) -> Option<NameId> {
        let usual = self.next_names.get(previous.index()).copied().flatten()?;
        let begin = self.tree.names.begin_of_attribute(usual)?;
        let (found, rest) = self.rest.split_at_checked(begin.len())?;
        if !are_same(found, begin) {
            return None;
        }
        self.rest = rest;
        Some(usual)
    }

    /// Reads the name of an attribute and the quotation mark of its value.
    fn read_other_name(&mut self, previous: NameId) -> Option<(NameId, u8)> {
        let word = self.read_name()?;
        if word.starts_with("xmlns") {
            return None;
        }
        let name = self.tree.names.store(word);
        if self.next_names.len() <= previous.index() {
            self.next_names.resize(previous.index() + 1, None);
        }
        self.next_names[previous.index()] = Some(name);
        self.skip(SPACE);
        self.take(b'=')?;
        self.skip(SPACE);
        let (&quote, rest) = self.rest.split_first().filter(|(first, _)| matches!(first, b'"' | b'\''))?;
        self.rest = rest;
        Some((name, quote))
    }

    /// Reads the rest of an end tag.
    fn read_end(&mut self, closed: ElementId) -> Option<()> {
        self.take(b'/')?;
        let name = self.tree.names.read(self.tree.elements[closed].name);
        self.rest = self.rest.strip_prefix(name.as_bytes())?;
        self.skip(SPACE);
        self.take(b'>')
    }

    /// Reads the rest of a comment.
    fn read_comment(&mut self) -> Option<()> {
        let start = self.position() + "!--".len();
        let inside = self.text.get(start..).filter(|_| self.rest.starts_with(b"!--"))?;
        let inside = inside.get(..inside.find("--")?)?;
        let is_ordinary = |&byte: &u8| byte == b'\n' || byte == b'\t' || byte >= b' ' && byte != 0xef;
        let end = start + inside.len();
        self.rest = self.text.as_bytes().get(end..)?.strip_prefix(b"-->")?;
        self.comments.push(index(start)..index(end));
        inside.as_bytes().iter().all(is_ordinary).then_some(())
    }

    fn place_comments(&mut self, place: CommentPlace) {
        for comment in self.comments.drain(..) {
            self.tree.comments.entry(place).or_default().push(comment);
        }
    }

    fn read_name(&mut self) -> Option<&'t str> {
        let start = self.position();
        if !is(*self.rest.first()?, NAME_START) {
            return None;
        }
        self.skip(NAME);
        self.text.get(start..self.position())
    }

    /// Reads a value and the quotation mark behind it.
    fn read_value(&mut self, quote: u8) -> Option<Span> {
        let start = self.position();
        self.skip_to_end_of_value(quote)?;
        if self.rest.first() == Some(&b'&') {
            return self.read_escaped_value(start, quote);
        }
        let end = self.position();
        self.take(quote)?;
        Some(index(start)..index(end))
    }

    /// Goes on to the end of a value, or to an escape in it.
    fn skip_to_end_of_value(&mut self, quote: u8) -> Option<()> {
        loop {
            self.rest = self.rest.get(ordinary_length(self.rest, quote)..)?;
            match *self.rest.first()? {
                found if found == quote || found == b'&' => return Some(()),
                found if is(found, VALUE) => self.rest = self.rest.get(1..)?,
                _ => return None,
            }
        }
    }

    /// Reads the rest of a value that has escapes. It is stored behind the text of the document.
    #[cold]
    fn read_escaped_value(&mut self, start: usize, quote: u8) -> Option<Span> {
        const ESCAPES: [(&[u8], char); 5] =
            [(b"&lt;", '<'), (b"&gt;", '>'), (b"&amp;", '&'), (b"&quot;", '"'), (b"&apos;", '\'')];
        let begin = self.text.len() + self.tree.text.len();
        let mut copied = start;
        while self.rest.first() == Some(&b'&') {
            self.tree.text.push_str(self.text.get(copied..self.position())?);
            let (escape, meaning) = ESCAPES.iter().find(|(escape, _)| self.rest.starts_with(escape))?;
            self.tree.text.push(*meaning);
            self.rest = self.rest.get(escape.len()..)?;
            copied = self.position();
            self.skip_to_end_of_value(quote)?;
        }
        self.tree.text.push_str(self.text.get(copied..self.position())?);
        self.take(quote)?;
        Some(index(begin)..index(self.text.len() + self.tree.text.len()))
    }

    /// The number of bytes that were read.
    fn position(&self) -> usize {
        self.text.len() - self.rest.len()
    }

    fn skip(&mut self, class: u8) {
        let length = self.rest.iter().position(|&byte| !is(byte, class)).unwrap_or(self.rest.len());
        self.rest = self.rest.get(length..).unwrap_or_default();
    }

    fn take(&mut self, wanted: u8) -> Option<()> {
        let (first, rest) = self.rest.split_first()?;
        self.rest = rest;
        (*first == wanted).then_some(())
    }
}

/// The number of bytes at the beginning of a value that are ordinary ASCII characters. It looks at eight bytes at once.
fn ordinary_length(text: &[u8], quote: u8) -> usize {
    const ONES: u64 = u64::from_le_bytes([1; 8]);
    // A quotation mark and `&` differ in only one bit.
    let (mask, end) = (ONES * u64::from(!(quote ^ b'&')), ONES * u64::from(quote & b'&'));
    let mut length = 0;
    while let Some(chunk) = text.get(length..).and_then(<[u8]>::first_chunk) {
        let chunk = u64::from_le_bytes(*chunk);
        // Subtracting sets the highest bit of each byte that is too small. It may also set that of bytes behind such a byte.
        let is_control = chunk.wrapping_sub(ONES * 0x20);
        let is_end = ((chunk & mask) ^ end).wrapping_sub(ONES);
        let is_tag = (chunk ^ (ONES * u64::from(b'<'))).wrapping_sub(ONES);
        let special = (is_control | is_end | is_tag | chunk) & (ONES << 7);
        if special != 0 {
            return length + special.trailing_zeros() as usize / 8;
        }
        length += 8;
    }
    length
}

fn is(byte: u8, class: u8) -> bool {
    CLASSES[usize::from(byte)] & class != 0
}

/// Compares two texts of the same length. Short ones are compared by their two ends, which needs no call of `memcmp`.
#[inline]
fn are_same(one: &[u8], other: &[u8]) -> bool {
    fn by_ends<const LENGTH: usize>(one: &[u8], other: &[u8]) -> bool {
        one.first_chunk::<LENGTH>() == other.first_chunk() && one.last_chunk::<LENGTH>() == other.last_chunk()
    }
    debug_assert_eq!(one.len(), other.len());
    match one.len() {
        4..8 => by_ends::<4>(one, other),
        8..16 => by_ends::<8>(one, other),
        16..32 => by_ends::<16>(one, other),
        _ => one == other,
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use crate::cib::document::parse_document;

    /// All that a tree has, in document order.
    fn content(tree: &Tree, root: ElementId) -> Vec<String> {
        let of = |element: crate::cib::ElementRef<'_>| {
            let attributes: Vec<_> = element.attributes().collect();
            let comments: Vec<_> = element.comments_before().chain(["|"]).chain(element.comments_at_end()).collect();
            let parent = element.parent().map(|parent| parent.element_id());
            format!("{parent:?} {} {attributes:?} {comments:?} {:?}", element.name(), element.position())
        };
        tree.get(root).descendants().map(of).collect()
    }

    /// Whether a document is ordinary. If so, the other parser reads the same.
    fn is_ordinary(text: &str) -> bool {
        let Some(read) = Tree::from_ordinary_text(text) else { return false };
        let [ours, other] = [read, Tree::from_document(&parse_document(text).unwrap())].map(|(mut tree, root)| {
            tree.adopt_text(text.to_owned());
            content(&tree, root)
        });
        assert_eq!(ours, other, "{text}");
        true
    }

    #[test]
    fn ordinary_documents_are_read_as_by_the_other_parser() {
        for text in [
            "<a/>",
            "\n <a x='1' y = \"2\" ></a >\n",
            "<?xml version=\"1.0\"?>\n<a><b x=\"'\" y='\"'/><c></c></a>",
            "<a x='&lt;&gt;&amp;&quot;&apos;' y='a&amp;b&lt;c' z='&amp;'/>",
            "<!--1--><!-- 2 --><a><!--3--><b/><!--4\n--><c><!--5--></c><!--6--><!--ü--></a><!--7-->",
            "<a x='größer € 😀 \u{7f}'/>",
            "<a ax='1' xa='2' aax='3' xaa='4' id='5' di='6' iid='7'/>",
        ] {
            assert!(is_ordinary(text), "{text}");
        }
    }

    #[test]
    fn everything_else_is_left_to_the_other_parser() {
        for text in [
            "",
            "a",
            "<a",
            "<a>",
            "<a></b>",
            "<a/><b/>",
            "<a/>x",
            "<a>x</a>",
            "<a x=1/>",
            "<a x='1'y='2'/>",
            "<a x='<'/>",
            "<a x='1' x='2'/>",
            "<a x='\n'/>",
            "<a x='&#10;'/>",
            "<a x='&other;'/>",
            "<a x='\u{fffe}'/>",
            "<a x='\u{1}'/>",
            "<a:b/>",
            "<a xmlns='b'/>",
            "<1/>",
            "< a/>",
            "<a><!-- -- --></a>",
            "<a><!-- --->",
            "<a><![CDATA[]]></a>",
            "<a><?b?></a>",
            "<!DOCTYPE a><a/>",
            " <?xml version=\"1.0\"?><a/>",
            "</a>",
            "<a/ >",
            "<é/>",
            "<a><!--\r--></a>",
            "<a x='1",
        ] {
            assert!(!is_ordinary(text), "{text}");
        }
    }

    #[test]
    fn damaged_documents_are_read_as_by_the_other_parser() {
        let text = "<?xml version=\"1.0\"?>\n<cib a=\"1\" b='&lt;x'>\n<!--c--><d e='f'><g/></d><!-- h -->\n</cib>";
        let parts = ["", "<", ">", "/", "&", "'", "\"", "=", " ", "-", "!", "a", "<!--", "-->", "\u{ffff}", "&amp;"];
        let mut ordinary = 0;
        for at in 0..text.len() {
            for length in 0..3.min(text.len() - at) {
                for part in parts {
                    ordinary += usize::from(is_ordinary(&[&text[..at], part, &text[at + length..]].concat()));
                }
            }
        }
        assert!(ordinary > 100, "{ordinary}");
    }
}
