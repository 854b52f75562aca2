//! Writes the output of `--output-as=xml`.

use std::ffi::OsString;

use pengine::cib::Escaped;
use pengine::report::document::ExitStatus;

use super::installed::{self, SchemaVersion};

/// Attributes that older schemas refuse: the elements, the attribute, and a version that no such schema has.
const NEWER: [(&[&str], &str, SchemaVersion); 11] = [
    (&["ban"], "promoted-only", (2, 9)),
    (&["cluster_options"], "stonith-timeout-ms", (2, 13)),
    (&["cluster_options"], "priority-fencing-delay-ms", (2, 13)),
    (&["node"], "health", (2, 19)),
    (&["node"], "feature_set", (2, 21)),
    (&["current_dc"], "mixed_version", (2, 21)),
    (&["resource", "group", "clone", "bundle"], "maintenance", (2, 28)),
    (&["ticket"], "granted", (2, 35)),
    (&["resource", "resource_history"], "removed", (2, 39)),
    (&["cluster_options"], "fencing-enabled", (2, 39)),
    (&["cluster_options"], "fencing-timeout-ms", (2, 39)),
];

/// An element with other elements in it, each on its own lines.
pub(super) fn element(name: &str, attributes: &[(&str, &str)], content: &str) -> String {
    let tag = start_tag(name, attributes);
    if content.is_empty() {
        return format!("{tag}/>\n");
    }
    format!("{tag}>\n{}</{name}>\n", indented(content))
}

/// An element with a text in it. Its line breaks are escaped, so that it can be indented.
pub(super) fn text(name: &str, attributes: &[(&str, &str)], text: &str) -> String {
    format!("{}>{}</{name}>\n", start_tag(name, attributes), Escaped(text).to_string().replace('\n', "&#10;"))
}

/// The whole document. `message` says why the tool has failed.
pub(super) fn result(words: &[OsString], content: &str, status: u8, message: &str) -> String {
    let errors: String = message.lines().map(|line| text("error", &[], line)).collect();
    let errors = if errors.is_empty() { errors } else { element("errors", &[], &errors) };
    let status = element("status", &[("code", &status.to_string()), ("message", &ExitStatus::of(status).message)], &errors);
    let request = words.iter().map(|word| word.to_string_lossy()).collect::<Vec<_>>().join(" ");
    let (major, minor) = installed::api();
    element(
        "pacemaker-result",
        &[("api-version", &format!("{major}.{minor}")), ("request", &request)],
        &format!("{content}{status}"),
    )
}

/// Leaves out of a state what the schemas of an older version refuse. The engine writes each start tag on a line of its own.
pub(super) fn for_version(xml: &str, version: SchemaVersion) -> String {
    let fit = |line: &str| {
        let mut line = line.to_owned();
        let name = line.trim_start().strip_prefix('<').and_then(|tag| tag.split(' ').next()).unwrap_or_default().to_owned();
        for (_, attribute, _) in NEWER.iter().filter(|(elements, _, since)| version < *since && elements.contains(&name.as_str()))
        {
            let begin = format!(" {attribute}=\"");
            if let Some((before, (_, after))) =
                line.split_once(&begin).and_then(|(before, rest)| Some((before, rest.split_once('"')?)))
            {
                line = format!("{before}{after}");
            }
        }
        line
    };
    let attribute = |(major, minor): SchemaVersion| format!("<pacemaker-result api-version=\"{major}.{minor}\"");
    xml.split_inclusive('\n').map(fit).collect::<String>().replacen(&attribute(installed::NEWEST_API), &attribute(version), 1)
}

/// Moves all lines one level to the right.
pub(super) fn indented(lines: &str) -> String {
    lines.lines().flat_map(|line| ["  ", line, "\n"]).collect()
}

fn start_tag(name: &str, attributes: &[(&str, &str)]) -> String {
    let mut tag = format!("<{name}");
    // Writing into a string can't fail.
    attributes.iter().for_each(|(name, value)| pengine::cib::write_attribute(&mut tag, name, value).unwrap_or_default());
    tag
}

#[cfg(test)]
mod tests {
    #[test]
    fn older_versions_get_fewer_attributes() {
        let xml = "<node name=\"a\" maintenance=\"true\"/>\n  <resource id=\"b\" removed=\"false\" maintenance=\"true\">\n";
        assert_eq!(super::for_version(xml, (2, 42)), xml);
        assert_eq!(super::for_version(xml, (2, 25)), "<node name=\"a\" maintenance=\"true\"/>\n  <resource id=\"b\">\n");
    }
}
