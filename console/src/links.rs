//! The paths of pages that other pages lead to. Names can have any characters.

use std::fmt::Write;

/// The page with the collected changes and their plan.
pub(crate) const CHANGES: &str = "/changes";
/// The page for new services.
pub(crate) const CREATE: &str = "/create";
/// The page with all constraints.
pub(crate) const CONSTRAINTS: &str = "/constraints";
/// The page about fencing.
pub(crate) const FENCING: &str = "/fencing";
/// The page with the options of the cluster.
pub(crate) const OPTIONS: &str = "/options";
/// The page with the configuration as text.
pub(crate) const EDIT: &str = "/edit";
pub(crate) const LOAD: &str = "/load";
/// The table of contents of the manual.
pub(crate) const MANUAL: &str = "/manual/docs/SUMMARY.md";
/// The page that breaks a practice cluster.
pub(crate) const PRACTICE: &str = "/practice";

/// The page of a service, group, clone or bundle. An instance of a clone has no page of its own.
pub(crate) fn service_path(id: &str) -> String {
    format!("/service/{}", encoded(service_id(id)))
}

/// The id of a service, without the number of an instance.
pub(crate) use pengine::base_name as service_id;

/// The page of a node.
pub(crate) fn node_path(name: &str) -> String {
    format!("/node/{}", encoded(name))
}

/// The path of a form.
pub(crate) fn form_path(kind: &str, id: Option<&str>) -> String {
    let path = format!("/forms/{kind}");
    id.map_or_else(|| path.clone(), |id| path_below(&path, id))
}

/// The path for a name below another path.
pub(crate) fn path_below(path: &str, name: &str) -> String {
    format!("{path}/{}", encoded(name))
}

/// Replaces all characters that could have a meaning in a path.
pub(crate) fn encoded(name: &str) -> String {
    let mut text = String::with_capacity(name.len());
    for byte in name.bytes() {
        match byte {
            b'a'..=b'z' | b'A'..=b'Z' | b'0'..=b'9' | b'-' | b'_' | b'.' => text.push(char::from(byte)),
            _ => {
                let _ = write!(text, "%{byte:02X}");
            }
        }
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_with_any_characters_have_a_path() {
        assert_eq!(node_path("alice.example"), "/node/alice.example");
        assert_eq!(node_path("a/b?c#d é"), "/node/a%2Fb%3Fc%23d%20%C3%A9");
        assert_eq!(service_path("web:12"), "/service/web");
        assert_eq!(service_path("web:x"), "/service/web%3Ax");
    }
}
