//! Reads and writes corosync.conf: sections with names and values.

use std::fmt;

use super::node::{MAX_LINKS, Node};

/// A section, or the whole file.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(super) struct Section {
    entries: Vec<Entry>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
enum Entry {
    Value(String, String),
    Section(String, Section),
}

/// An error in corosync.conf.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("corosync.conf, line {line}: can't understand '{text}'")]
pub(super) struct ParseError {
    line: usize,
    text: String,
}

impl Section {
    /// Makes the configuration of a new cluster.
    pub(super) fn new(cluster: &str, nodes: &[Node]) -> Self {
        let section = |values: &[(&str, &str)]| Self {
            entries: values.iter().map(|(name, value)| Entry::Value((*name).to_owned(), (*value).to_owned())).collect(),
        };
        let totem = [
            ("version", "2"),
            ("cluster_name", cluster),
            ("transport", "knet"),
            ("crypto_cipher", "aes256"),
            ("crypto_hash", "sha256"),
        ];
        let mut all = Self::default();
        for (name, content) in [
            ("totem", section(&totem)),
            ("quorum", section(&[("provider", "corosync_votequorum")])),
            ("nodelist", Self::default()),
            ("logging", section(&[("to_syslog", "yes")])),
        ] {
            all.entries.push(Entry::Section(name.to_owned(), content));
        }
        nodes.iter().for_each(|node| all.add_node(node));
        all
    }

    /// Parses the text of a file.
    pub(super) fn parse(text: &str) -> Result<Self, ParseError> {
        let mut open = vec![(String::new(), Self::default())];
        for (number, line) in (1..).zip(text.lines()) {
            let line = line.trim();
            let error = || ParseError { line: number, text: line.to_owned() };
            if line.is_empty() || line.starts_with('#') {
                continue;
            }
            if let Some(name) = line.strip_suffix('{') {
                open.push((name.trim().to_owned(), Self::default()));
                continue;
            }
            let entry = if line == "}" && open.len() > 1 {
                let (name, section) = open.pop().ok_or_else(error)?;
                Entry::Section(name, section)
            } else {
                let (name, value) = line.split_once(':').ok_or_else(error)?;
                Entry::Value(name.trim().to_owned(), value.trim().to_owned())
            };
            open.last_mut().ok_or_else(error)?.1.entries.push(entry);
        }
        let missing_end = ParseError { line: text.lines().count(), text: "a section without end".to_owned() };
        match open.len() {
            1 => open.pop().map(|(_, all)| all).ok_or(missing_end),
            _ => Err(missing_end),
        }
    }

    /// Sets a value in a section. Creates the section if it is missing.
    pub(super) fn set(&mut self, section: &str, name: &str, value: &str) {
        if self.section_mut(section).is_none() {
            self.entries.push(Entry::Section(section.to_owned(), Self::default()));
        }
        if let Some(section) = self.section_mut(section) {
            section.set_value(name, value);
        }
    }

    /// Sets a value of a node.
    pub(super) fn set_of_node(&mut self, node: &str, name: &str, value: &str) {
        let nodes = self.section_mut("nodelist").into_iter().flat_map(|list| &mut list.entries);
        for entry in nodes {
            if let Entry::Section(_, section) = entry
                && section.value("name") == Some(node)
            {
                section.set_value(name, value);
            }
        }
    }

    /// Sets the UDP port of a link.
    pub(super) fn set_port(&mut self, link: usize, port: u16) {
        let mut interface = Self::default();
        interface.set_value("linknumber", &link.to_string());
        interface.set_value("mcastport", &port.to_string());
        if let Some(totem) = self.section_mut("totem") {
            totem.entries.push(Entry::Section("interface".to_owned(), interface));
        }
    }

    /// A line end in a value would begin a new entry, so it becomes a blank.
    fn set_value(&mut self, name: &str, value: &str) {
        let value = value.replace(char::is_control, " ");
        let known = self.entries.iter_mut().find_map(|entry| match entry {
            Entry::Value(known, old) if known == name => Some(old),
            _ => None,
        });
        match known {
            Some(old) => *old = value,
            None => self.entries.push(Entry::Value(name.to_owned(), value)),
        }
    }

    fn section(&self, name: &'static str) -> Option<&Self> {
        self.sections(name).next()
    }

    fn sections(&self, wanted: &'static str) -> impl Iterator<Item = &Self> {
        self.entries.iter().filter_map(move |entry| match entry {
            Entry::Section(name, section) if name == wanted => Some(section),
            _ => None,
        })
    }

    fn section_mut(&mut self, wanted: &str) -> Option<&mut Self> {
        self.entries.iter_mut().find_map(|entry| match entry {
            Entry::Section(name, section) if name == wanted => Some(section),
            _ => None,
        })
    }

    fn value(&self, wanted: &str) -> Option<&str> {
        self.entries.iter().find_map(|entry| match entry {
            Entry::Value(name, value) if name == wanted => Some(value.as_str()),
            _ => None,
        })
    }

    /// Returns the nodes of the cluster. A node without a name is named after its first address.
    pub(super) fn nodes(&self) -> Vec<Node> {
        let node = |node: &Self| {
            let addresses: Vec<String> = links(node).map(|(_, address)| address.to_owned()).collect();
            let name = node.value("name").or(addresses.first().map(String::as_str))?.to_owned();
            (!addresses.is_empty()).then_some(Node { name, addresses })
        };
        self.node_sections().filter_map(node).collect()
    }

    /// Whether both configurations are of the same cluster: they have the same cluster name and share a node.
    pub(super) fn is_of_same_cluster(&self, other: &Self) -> bool {
        let name = |all: &Self| all.section("totem").and_then(|totem| totem.value("cluster_name")).map(str::to_owned);
        let other_nodes = other.nodes();
        name(self) == name(other) && self.nodes().iter().any(|node| other_nodes.contains(node))
    }

    fn node_sections(&self) -> impl Iterator<Item = &Self> {
        self.section("nodelist").into_iter().flat_map(|list| list.sections("node"))
    }

    /// Adds a node with the next free id and an address for each link.
    pub(super) fn add_node(&mut self, node: &Node) {
        let ids = self.node_sections().filter_map(|node| node.value("nodeid")?.parse::<u32>().ok());
        let id = ids.max().unwrap_or(0) + 1;
        let known: Vec<usize> =
            self.node_sections().next().map(|node| links(node).map(|(link, _)| link).collect()).unwrap_or_default();
        let links = if known.is_empty() { (0..node.addresses.len()).collect() } else { known };
        let addresses =
            links.into_iter().zip(&node.addresses).map(|(link, address)| (format!("ring{link}_addr"), address.clone()));
        let others = [("name", node.name.clone()), ("nodeid", id.to_string())];
        let values = addresses.chain(others.map(|(name, value)| (name.to_owned(), value)));
        let entries = values.map(|(name, value)| Entry::Value(name, value)).collect();
        if let Some(list) = self.section_mut("nodelist") {
            list.entries.push(Entry::Section("node".to_owned(), Self { entries }));
        }
        self.update_quorum(1);
    }

    /// Removes a node. Returns whether it was there.
    pub(super) fn remove_node(&mut self, name: &str) -> bool {
        let is_meant = |entry: &Entry| matches!(entry, Entry::Section(_, node) if node.value("name").or(node.value("ring0_addr")) == Some(name));
        let Some(list) = self.section_mut("nodelist").filter(|list| list.entries.iter().any(is_meant)) else { return false };
        list.entries.retain(|entry| !is_meant(entry));
        self.update_quorum(-1);
        true
    }

    /// Adapts the quorum section to so many more nodes. A cluster of two nodes needs `two_node` to go on when one fails.
    fn update_quorum(&mut self, more: i32) {
        // Corosync refuses `two_node` beside a quorum device.
        let has_two_nodes =
            self.nodes().len() == 2 && self.section("quorum").is_none_or(|quorum| quorum.section("device").is_none());
        let Some(quorum) = self.section_mut("quorum") else { return };
        quorum.entries.retain(|entry| !matches!(entry, Entry::Value(name, _) if name == "two_node"));
        if has_two_nodes {
            quorum.entries.push(Entry::Value("two_node".to_owned(), "1".to_owned()));
        }
        for entry in &mut quorum.entries {
            if let Entry::Value(name, value) = entry
                && name == "expected_votes"
                && let Ok(votes) = value.parse::<u32>()
            {
                *value = votes.saturating_add_signed(more).to_string();
            }
        }
    }

    fn write(&self, f: &mut fmt::Formatter<'_>, depth: usize) -> fmt::Result {
        let indent = "  ".repeat(depth);
        for entry in &self.entries {
            match entry {
                Entry::Value(name, value) => writeln!(f, "{indent}{name}: {value}")?,
                Entry::Section(name, section) => {
                    writeln!(f, "{indent}{name} {{")?;
                    section.write(f, depth + 1)?;
                    writeln!(f, "{indent}}}")?;
                }
            }
        }
        Ok(())
    }
}

impl fmt::Display for Section {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.write(f, 0)
    }
}

/// Returns the number of each link of a node, with the node's address there.
fn links(node: &Section) -> impl Iterator<Item = (usize, &str)> {
    (0..MAX_LINKS).filter_map(|link| Some((link, node.value(&format!("ring{link}_addr"))?)))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn node(text: &str) -> Node {
        text.parse().unwrap()
    }

    #[test]
    fn written_text_parses_to_the_same_configuration() {
        let pair = Section::new("web", &[node("alice=192.0.2.1"), node("bob")]);
        let text = pair.to_string();
        assert!(text.contains("  two_node: 1\n") && text.contains("    nodeid: 2\n"), "{text}");
        assert_eq!(Section::parse(&text), Ok(pair.clone()));
        assert_eq!(pair.nodes(), [node("alice=192.0.2.1"), node("bob=bob")]);
    }

    #[test]
    fn a_third_node_removes_the_setting_for_two() {
        let mut all =
            Section::parse("# ours\nquorum {\n two_node: 1\n}\nnodelist {\n node {\n ring0_addr: a\n nodeid: 4\n }\n}\n")
                .unwrap();
        all.add_node(&node("b"));
        assert!(all.to_string().contains("two_node"));
        all.add_node(&node("c=192.0.2.3"));
        let text = all.to_string();
        assert!(!text.contains("two_node") && text.contains("nodeid: 6"), "{text}");
    }

    #[test]
    fn a_new_node_has_an_address_on_each_link_and_a_vote() {
        let text = "quorum {\n expected_votes: 2\n}\nnodelist {\n node {\n ring0_addr: a0\n ring2_addr: a2\n nodeid: 1\n }\n}\n";
        let mut all = Section::parse(text).unwrap();
        assert_eq!(all.nodes(), [node("a0=a0,a2")]);
        all.add_node(&node("b=b0,b2"));
        let text = all.to_string();
        assert!(text.contains("expected_votes: 3\n"), "{text}");
        assert!(text.contains("    ring0_addr: b0\n    ring2_addr: b2\n    name: b\n"), "{text}");
    }

    #[test]
    fn values_are_replaced_or_added() {
        let mut all = Section::new("web", &[node("a"), node("b")]);
        all.set("totem", "token", "1000");
        all.set("totem", "token", "2000\nx: y");
        all.set_of_node("b", "nodeid", "7");
        all.set_port(0, 5000);
        let text = all.to_string();
        assert!(text.contains("  token: 2000 x: y\n") && !text.contains("1000"), "{text}");
        assert!(text.contains("    name: b\n    nodeid: 7\n"), "{text}");
        assert!(text.contains("  interface {\n    linknumber: 0\n    mcastport: 5000\n"), "{text}");
    }

    #[test]
    fn errors_name_the_line() {
        assert_eq!(Section::parse("totem {\n  version\n}\n").unwrap_err().line, 2);
        assert!(Section::parse("totem {\n").is_err() && Section::parse("}\n").is_err());
    }
}
