//! Recognises the format of an old configuration file.

use super::heartbeat;
use super::input::{InputFile, Word, lines};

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
