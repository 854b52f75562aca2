//! The lines and words of old configuration files, and which file is which.

use super::heartbeat;

/// A file to convert.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct InputFile<'a> {
    /// The name of the file, for notes. It also helps to recognise the file.
    pub name: &'a str,
    /// The content of the file.
    pub text: &'a str,
}

/// The format of a file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Format {
    Haresources,
    HaCf,
    Authkeys,
    /// The `cib.xml` of heartbeat 2.
    OldCib,
    /// The `cluster.conf` of rgmanager.
    ClusterConf,
}

/// A word and the number of its line.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Word<'t> {
    pub(super) text: &'t str,
    pub(super) line: u32,
}

/// Splits a text into lines of words. `#` begins a comment, and a backslash at the end continues the line (OLD-1). Blanks behind the
/// backslash don't matter, because nobody can see them. A comment that ends in a backslash doesn't take the next line with it.
pub(super) fn lines(text: &str) -> Vec<Vec<Word<'_>>> {
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    let mut lines = Vec::new();
    let mut current: Vec<Word<'_>> = Vec::new();
    for (number, raw) in (1..).zip(text.lines()) {
        let raw = raw.trim();
        let continued = raw.strip_suffix('\\');
        let words = continued.unwrap_or(raw).split_whitespace().take_while(|word| !word.starts_with('#'));
        current.extend(words.map(|text| Word { text, line: number }));
        if continued.is_none() && !current.is_empty() {
            lines.push(std::mem::take(&mut current));
        }
    }
    if !current.is_empty() {
        lines.push(current);
    }
    lines
}

impl Format {
    /// Recognises a file by its content, and by its name if that doesn't say enough.
    pub(super) fn of(file: InputFile<'_>) -> Option<Self> {
        let text = file.text.trim_start_matches('\u{feff}').trim_start();
        if text.starts_with('<') {
            return Self::of_xml(text);
        }
        let lines = lines(file.text);
        let share = |is_typical: fn(&[Word<'_>]) -> bool| {
            let count = lines.iter().filter(|line| is_typical(line)).count();
            !lines.is_empty() && 2 * count > lines.len()
        };
        if share(heartbeat::is_authkeys_line) {
            return Some(Self::Authkeys);
        }
        if share(heartbeat::is_ha_cf_line) {
            return Some(Self::HaCf);
        }
        if share(heartbeat::is_haresources_line) {
            return Some(Self::Haresources);
        }
        let name = file.name.rsplit('/').next().unwrap_or_default();
        [("haresources", Self::Haresources), ("ha.cf", Self::HaCf), ("authkeys", Self::Authkeys)]
            .into_iter()
            .find_map(|(part, format)| name.contains(part).then_some(format))
    }

    /// Recognises an XML file by its first element.
    fn of_xml(text: &str) -> Option<Self> {
        let is_name = |sign: char| sign.is_ascii_alphabetic();
        let mut rest = text;
        while let Some(tag) = rest.strip_prefix('<') {
            let end = match tag {
                _ if tag.starts_with("!--") => "-->",
                _ if tag.starts_with(['?', '!']) => ">",
                _ => {
                    let name = tag.split(|sign| !is_name(sign)).next().unwrap_or_default();
                    return [("cib", Self::OldCib), ("cluster", Self::ClusterConf)]
                        .into_iter()
                        .find_map(|(root, format)| (root == name).then_some(format));
                }
            };
            rest = tag.split_once(end)?.1.trim_start();
        }
        None
    }

    /// Whether the file belongs to heartbeat, not to rgmanager.
    pub(super) fn is_of_heartbeat(self) -> bool {
        self != Self::ClusterConf
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn texts(text: &str) -> Vec<Vec<&str>> {
        lines(text).iter().map(|line| line.iter().map(|word| word.text).collect()).collect()
    }

    #[test]
    fn lines_go_on_behind_a_backslash_and_end_at_a_comment() {
        let text = "# a \\\r\nn1 a\\ \r\n\tb \\\r\n# c \\\r\n d # e\r\n\r\nn2 f\\";
        assert_eq!(texts(text), [vec!["n1", "a", "b", "d"], vec!["n2", "f"]]);
        assert_eq!(lines(text)[0][3].line, 5);
    }

    #[test]
    fn files_are_recognised_by_their_content() {
        let format = |name, text| Format::of(InputFile { name, text });
        for (text, expected) in [
            ("auth 1\n1 sha1 secret\n", Some(Format::Authkeys)),
            ("deadtme 10\nkeepalive 2\nnode a b\n", Some(Format::HaCf)),
            ("node1 10.0.0.1 httpd\n", Some(Format::Haresources)),
            ("<?xml version='1.0'?>\n<!-- a > b -->\n<cluster name='a'/>", Some(Format::ClusterConf)),
            ("<cib/>", Some(Format::OldCib)),
            ("<html/>", None),
            ("root:x:0:0:root:/root:/bin/sh\n", None),
            ("", None),
        ] {
            assert_eq!(format("file", text), expected, "{text}");
        }
        assert_eq!(format("/etc/ha.d/haresources", "n1 httpd\n"), Some(Format::Haresources));
    }
}
