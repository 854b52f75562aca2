//! Names of nodes, which old files spell in several ways.

use std::net::IpAddr;

use rustc_hash::FxHashMap;

/// The nodes by their names as written, in lower case, and in lower case without domain.
#[derive(Debug, Default)]
pub(super) struct NodeNames(FxHashMap<String, String>);

impl NodeNames {
    pub(super) fn new<'n>(nodes: impl Iterator<Item = &'n str> + Clone) -> Self {
        let mut names = FxHashMap::default();
        for form in FORMS {
            for node in nodes.clone() {
                names.entry(form(node)).or_insert_with(|| node.to_owned());
            }
        }
        Self(names)
    }

    /// Finds the node that a name means: one with the same name if there is one, else one with other letters or another domain.
    pub(super) fn find(&self, name: &str) -> Option<&str> {
        FORMS.iter().find_map(|form| self.0.get(&form(name))).map(String::as_str)
    }
}

const FORMS: [fn(&str) -> String; 3] = [str::to_owned, str::to_ascii_lowercase, |name| short(name).to_ascii_lowercase()];

/// Removes the domain of a name. An address stays as it is.
pub(super) fn short(name: &str) -> &str {
    if name.parse::<IpAddr>().is_ok() { name } else { name.split('.').next().unwrap_or(name) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn letters_and_domains_may_differ() {
        let names = NodeNames::new(["a.example.com", "A", "10.0.0.1"].into_iter());
        for (name, expected) in [
            ("A", Some("A")),
            ("a", Some("A")),
            ("A.Example.com", Some("a.example.com")),
            ("10.0.0.1", Some("10.0.0.1")),
            ("10.0.0.2", None),
            ("b", None),
        ] {
            assert_eq!(names.find(name), expected, "{name}");
        }
    }
}
