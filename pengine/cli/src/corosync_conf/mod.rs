//! Reads and writes corosync.conf: sections with names and values. Lines that aren't changed stay as they were read.

mod device;
pub(crate) mod node;
mod rejections;
mod votes;

pub(crate) use rejections::rejected_packets;
use std::fmt;

use self::node::{MAX_LINKS, Node};

/// Corosync's default `token`, in milliseconds.
const TOKEN_MS: u64 = 3000;
/// The short `consensus` for a cluster of two nodes, in milliseconds. Corosync's manual calls anything above `join` (50 ms) safe for them.
const PAIR_CONSENSUS_MS: u64 = 500;
/// How often such a cluster tests its links, in milliseconds. With knet's default, a link that was down for a second comes back only
/// after the short consensus has ended.
const PAIR_PING_MS: u64 = 200;

/// A section, or the whole file.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct Section {
    entries: Vec<Entry>,
    /// The lines that open and close it, if it was read from a file.
    braces: Option<(String, String)>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
enum Entry {
    /// A name and a value, with the line that they were read from.
    Value(String, String, Option<String>),
    Section(String, Section),
    /// A comment or an empty line.
    Remark(String),
}

/// An error in corosync.conf.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("corosync.conf, line {line}: can't understand '{text}'")]
pub(crate) struct ParseError {
    line: usize,
    text: String,
}

impl Section {
    /// Makes the configuration of a new cluster.
    pub(crate) fn new(cluster: &str, nodes: &[Node]) -> Self {
        let section = |values: &[(&str, &str)]| Self {
            entries: values.iter().map(|(name, value)| Entry::Value((*name).to_owned(), (*value).to_owned(), None)).collect(),
            braces: None,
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

    /// Shortens the time for agreeing on the members, if there are two nodes. The one that is left has nobody to agree with.
    pub(crate) fn with_consensus_of_pair(mut self) -> Self {
        if self.nodes().len() == 2 {
            self.set("totem", "consensus", &PAIR_CONSENSUS_MS.to_string());
            let links: Vec<usize> = self.node_sections().take(1).flat_map(links).map(|(link, _)| link).collect();
            for link in links {
                // Corosync takes the interval only together with a timeout. This one is its default.
                let values =
                    [("linknumber", link as u64), ("knet_ping_interval", PAIR_PING_MS), ("knet_ping_timeout", TOKEN_MS / 2)];
                let entries = values.map(|(name, value)| Entry::Value(name.to_owned(), value.to_string(), None)).into();
                let interface = Entry::Section("interface".to_owned(), Self { entries, braces: None });
                if let Some(totem) = self.section_mut("totem") {
                    totem.entries.push(interface);
                }
            }
        }
        self
    }

    /// With more than two nodes, a `consensus` below the token can drop healthy ones. Corosync's default applies again.
    fn drop_short_consensus(&mut self) {
        if self.nodes().len() > 2
            && let Some(totem) = self.section_mut("totem")
            && totem.number("consensus").is_some_and(|consensus| consensus < totem.number("token").unwrap_or(TOKEN_MS))
        {
            totem.entries.retain(|entry| !matches!(entry, Entry::Value(name, ..) if name == "consensus"));
        }
    }

    /// Parses the text of a file.
    pub(crate) fn parse(text: &str) -> Result<Self, ParseError> {
        let mut open = vec![("", Self::default())];
        for (number, whole) in (1..).zip(text.lines()) {
            let line = whole.trim();
            let error = || ParseError { line: number, text: line.to_owned() };
            let entry = if line.is_empty() || line.starts_with('#') {
                Entry::Remark(whole.to_owned())
            } else if line.ends_with('{') {
                open.push((whole, Self::default()));
                continue;
            } else if line == "}" && open.len() > 1 {
                let (first, section) = open.pop().ok_or_else(error)?;
                let name = first.trim().trim_end_matches('{').trim_end();
                Entry::Section(name.to_owned(), Self { braces: Some((first.to_owned(), whole.to_owned())), ..section })
            } else {
                let (name, value) = line.split_once(':').ok_or_else(error)?;
                Entry::Value(name.trim().to_owned(), value.trim().to_owned(), Some(whole.to_owned()))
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
    pub(crate) fn set(&mut self, section: &str, name: &str, value: &str) {
        if self.section_mut(section).is_none() {
            self.entries.push(Entry::Section(section.to_owned(), Self::default()));
        }
        if let Some(section) = self.section_mut(section) {
            section.set_value(name, value);
        }
    }

    /// Sets a value of a node.
    pub(crate) fn set_of_node(&mut self, node: &str, name: &str, value: &str) {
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
    pub(crate) fn set_port(&mut self, link: usize, port: u16) {
        let mut interface = Self::default();
        interface.set_value("linknumber", &link.to_string());
        interface.set_value("mcastport", &port.to_string());
        if let Some(totem) = self.section_mut("totem") {
            totem.entries.push(Entry::Section("interface".to_owned(), interface));
        }
    }

    /// A line end in a value would begin a new entry, so it becomes a blank.
    fn set_value(&mut self, name: &str, value: &str) {
        let new = Entry::Value(name.to_owned(), value.replace(char::is_control, " "), None);
        match self.entries.iter_mut().find(|entry| matches!(entry, Entry::Value(known, ..) if known == name)) {
            Some(old) => *old = new,
            None => self.entries.push(new),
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
            Entry::Value(name, value, _) if name == wanted => Some(value.as_str()),
            _ => None,
        })
    }

    fn number(&self, name: &str) -> Option<u64> {
        self.value(name)?.parse().ok()
    }

    /// Whether an option of the quorum section, such as `two_node`, is switched on.
    pub(crate) fn has_quorum_flag(&self, name: &str) -> bool {
        self.section("quorum").and_then(|quorum| quorum.number(name)).is_some_and(|flag| flag != 0)
    }

    /// The names and the ids of the nodes.
    pub(crate) fn voters(&self) -> impl Iterator<Item = &str> {
        self.node_sections().flat_map(|node| [name_of(node), node.value("nodeid")]).flatten()
    }

    /// The mistakes that keep nodes from meeting, or from having quorum.
    pub(crate) fn flaws(&self) -> Vec<String> {
        let (nodes, quorum) = (self.nodes(), self.section("quorum"));
        let alone = nodes.iter().filter(|node| nodes.len() > 1 && node.is_unreachable());
        let mut flaws =
            Vec::from_iter(alone.map(|node| format!("{} has a loopback address, where no other node can reach it", node.name)));
        if quorum.and_then(|quorum| quorum.value("provider")).is_none() {
            flaws.push("it names no quorum provider, so the cluster never starts".to_owned());
        } else if nodes.len() == 2
            && self.counting().is_some_and(|counting| (counting.expected, counting.needed, counting.tie_breaker) == (2, 2, None))
        {
            flaws.push(
                "it has two nodes, and neither two_node nor a quorum device, so one node alone never has quorum".to_owned(),
            );
        }
        flaws
    }

    /// Whether the secret key is in the configuration itself.
    pub(crate) fn contains_key(&self) -> bool {
        self.sections("totem").any(|totem| totem.value("key").is_some())
    }

    /// The file of the secret key, if the configuration names one.
    pub(crate) fn key_file(&self) -> Option<&str> {
        self.sections("totem").filter_map(|totem| totem.value("keyfile")).last()
    }

    pub(crate) fn cluster_name(&self) -> Option<&str> {
        self.section("totem")?.value("cluster_name")
    }

    pub(crate) fn id_of(&self, name: &str) -> Option<&str> {
        self.node_section(name)?.value("nodeid")
    }

    fn node_section(&self, name: &str) -> Option<&Self> {
        self.node_sections().find(|node| name_of(node) == Some(name))
    }

    /// Returns the nodes of the cluster.
    pub(crate) fn nodes(&self) -> Vec<Node> {
        let node = |node: &Self| {
            let addresses: Vec<String> = links(node).map(|(_, address)| address.to_owned()).collect();
            let name = name_of(node)?.to_owned();
            (!addresses.is_empty()).then_some(Node { name, addresses })
        };
        self.node_sections().filter_map(node).collect()
    }

    /// Whether both configurations are of the same cluster: they have the same cluster name and share a node.
    pub(crate) fn is_of_same_cluster(&self, other: &Self) -> bool {
        let other_nodes = other.nodes();
        self.cluster_name() == other.cluster_name() && self.nodes().iter().any(|node| other_nodes.contains(node))
    }

    fn node_sections(&self) -> impl Iterator<Item = &Self> {
        self.section("nodelist").into_iter().flat_map(|list| list.sections("node"))
    }

    /// Adds a node with the next free id and an address for each link.
    pub(crate) fn add_node(&mut self, node: &Node) {
        let ids: Vec<u64> = self.node_sections().filter_map(|node| node.number("nodeid")).collect();
        // The ids of knet have 16 bits.
        let (next, limit) = (ids.iter().max().map_or(1, |id| id.saturating_add(1)), u64::from(u16::MAX));
        let id = (next..=limit).chain(1..=limit).find(|id| !ids.contains(id)).unwrap_or(next);
        let known: Vec<usize> =
            self.node_sections().next().map(|node| links(node).map(|(link, _)| link).collect()).unwrap_or_default();
        let links = if known.is_empty() { (0..node.addresses.len()).collect() } else { known };
        let addresses =
            links.into_iter().zip(&node.addresses).map(|(link, address)| (format!("ring{link}_addr"), address.clone()));
        let others = [("name", node.name.clone()), ("nodeid", id.to_string())];
        let values = addresses.chain(others.map(|(name, value)| (name.to_owned(), value)));
        let entries = values.map(|(name, value)| Entry::Value(name, value, None)).collect();
        if let Some(list) = self.section_mut("nodelist") {
            list.entries.push(Entry::Section("node".to_owned(), Self { entries, braces: None }));
        }
        self.update_quorum(1);
        self.drop_short_consensus();
        self.raise_version();
    }

    /// Removes a node with its votes.
    pub(crate) fn remove_node(&mut self, name: &str) {
        let Some(votes) = self.votes_of(name) else { return };
        if let Some(list) = self.section_mut("nodelist") {
            list.entries.retain(|entry| !matches!(entry, Entry::Section(_, node) if name_of(node) == Some(name)));
        }
        self.update_quorum(-i64::from(votes));
        self.raise_version();
    }

    /// Adapts the quorum section to so many more votes. A cluster of two nodes needs `two_node` to go on when one fails.
    fn update_quorum(&mut self, more: i64) {
        let (has_two_nodes, had_flag) = (self.nodes().len() == 2, self.has_quorum_flag("two_node"));
        let has_tie_breaker = self.has_quorum_flag("auto_tie_breaker");
        let Some(quorum) = self.section_mut("quorum") else { return };
        // A tie breaker or a quorum device already decides between two nodes, and excludes `two_node`.
        if has_two_nodes && !has_tie_breaker && quorum.section("device").is_none() {
            quorum.set_value("two_node", "1");
        } else if had_flag {
            quorum.entries.retain(|entry| !matches!(entry, Entry::Value(name, ..) if name == "two_node"));
        }
        if let Some(votes) = quorum.number("expected_votes") {
            quorum.set_value("expected_votes", &votes.saturating_add_signed(more).max(1).to_string());
        }
    }

    /// With `config_version`, corosync keeps a node with an outdated file from joining. 0 switches that off.
    fn raise_version(&mut self) {
        if let Some(totem) = self.section_mut("totem")
            && let Some(version @ 1..) = totem.number("config_version")
        {
            totem.set_value("config_version", &version.saturating_add(1).to_string());
        }
    }

    /// One level of indentation in the file that was read.
    fn indentation(&self) -> Option<&str> {
        self.section("totem")?.entries.iter().find_map(|entry| match entry {
            Entry::Value(_, _, Some(line)) => line.strip_suffix(line.trim_start()),
            _ => None,
        })
    }

    fn write(&self, f: &mut fmt::Formatter<'_>, level: &str, depth: usize) -> fmt::Result {
        let indent = level.repeat(depth);
        for entry in &self.entries {
            match entry {
                Entry::Remark(line) | Entry::Value(_, _, Some(line)) => writeln!(f, "{line}")?,
                Entry::Value(name, value, None) => writeln!(f, "{indent}{name}: {value}")?,
                Entry::Section(name, section) => {
                    let (first, last) =
                        section.braces.clone().unwrap_or_else(|| (format!("{indent}{name} {{"), format!("{indent}}}")));
                    writeln!(f, "{first}")?;
                    section.write(f, level, depth + 1)?;
                    writeln!(f, "{last}")?;
                }
            }
        }
        Ok(())
    }
}

impl fmt::Display for Section {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.write(f, self.indentation().unwrap_or("  "), 0)
    }
}

/// A node without a name is named after its first address.
fn name_of(node: &Section) -> Option<&str> {
    node.value("name").or_else(|| links(node).next().map(|(_, address)| address))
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
        let read = Section::parse(&text).unwrap();
        assert_eq!(read.to_string(), text);
        assert_eq!(read.nodes(), [node("alice=192.0.2.1"), node("bob=bob")]);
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
    fn wait_for_all_outlasts_joins_and_removals() {
        let mut all = Section::new("web", &[node("a"), node("b"), node("c")]);
        all.set("quorum", "wait_for_all", "1");
        all.remove_node("c");
        all.add_node(&node("d"));
        assert!(all.has_quorum_flag("wait_for_all") && !all.has_quorum_flag("two_node"), "{all}");
    }

    #[test]
    fn only_two_nodes_have_a_short_consensus() {
        let nodes = [node("a"), node("b"), node("c")];
        assert!(!Section::new("web", &nodes).with_consensus_of_pair().to_string().contains("consensus"));
        let mut pair = Section::new("web", &nodes[..2]).with_consensus_of_pair();
        assert!(pair.to_string().contains("  consensus: 500\n"), "{pair}");
        assert!(pair.to_string().contains("knet_ping_interval: 200"), "{pair}");
        let mut tuned = pair.clone();
        tuned.set("totem", "consensus", "4000");
        [&mut pair, &mut tuned].into_iter().for_each(|all| all.add_node(&nodes[2]));
        assert!(!pair.to_string().contains("consensus") && tuned.to_string().contains("consensus: 4000"), "{pair}{tuned}");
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
    fn a_removed_node_takes_all_its_votes_along() {
        let mut all = Section::new("web", &[node("a"), node("b"), node("c")]);
        all.set_of_node("c", "quorum_votes", "3");
        all.set("quorum", "expected_votes", "5");
        all.remove_node("c");
        assert!(all.to_string().contains("expected_votes: 2\n") && all.has_quorum_flag("two_node"), "{all}");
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
