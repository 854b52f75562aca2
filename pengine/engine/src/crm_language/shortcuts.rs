//! Short words for the paths that rights are often for (LANG-53).

/// Each shortcut with its path. `{}` stands for an argument; the second part is only there with a further argument.
const SHORTCUTS: &[(&str, &str, &str)] = &[
    ("meta", "//primitive[@id='{}']/meta_attributes", "/nvpair[@name='{}']"),
    ("params", "//primitive[@id='{}']/instance_attributes", "/nvpair[@name='{}']"),
    ("utilization", "//primitive[@id='{}']/utilization", ""),
    ("location", "//rsc_location[@id='cli-prefer-{}' and @rsc='{}']", ""),
    ("property", "//crm_config/cluster_property_set", "/nvpair[@name='{}']"),
    ("nodeattr", "//nodes/node/instance_attributes", "/nvpair[@name='{}']"),
    ("nodeutil", "//nodes/node/utilization", "[@uname='{}']"),
    ("node", "//nodes/node", "[@uname='{}']"),
    ("status", "/cib/status", ""),
    ("cib", "/cib", ""),
];

/// The path of a shortcut such as `meta:web:target-role`.
pub(super) fn path(word: &str) -> Option<String> {
    let mut parts = word.split(':');
    let name = parts.next()?;
    let (_, path, more) = SHORTCUTS.iter().find(|(known, ..)| *known == name)?;
    let mut text = (*path).to_owned();
    if path.contains("{}") {
        text = text.replace("{}", parts.next().filter(|argument| is_plain(argument))?);
    }
    if let Some(argument) = parts.next() {
        if more.is_empty() || !is_plain(argument) {
            return None;
        }
        text.push_str(&more.replace("{}", argument));
    }
    parts.next().is_none().then_some(text)
}

/// The shortcut for a path, if there is one.
pub(super) fn of_path(path: &str) -> Option<String> {
    let mut candidates = SHORTCUTS.iter().filter_map(|(name, pattern, more)| {
        let arguments: Vec<&str> = path.split('\'').skip(1).step_by(2).collect();
        let argument = arguments.first().copied().map(|argument| argument.strip_prefix("cli-prefer-").unwrap_or(argument));
        let second = if pattern.contains("{}") { arguments.get(1).copied().filter(|_| !more.is_empty()) } else { None };
        let words = [Some(*name), argument, second].into_iter().flatten().collect::<Vec<_>>();
        Some(words.join(":")).filter(|word| self::path(word).as_deref() == Some(path))
    });
    candidates.next()
}

fn is_plain(argument: &str) -> bool {
    !argument.is_empty() && !argument.contains(['\'', ' '])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shortcuts_and_paths_fit_together() {
        for (word, expected) in [
            ("cib", "/cib"),
            ("node:alice", "//nodes/node[@uname='alice']"),
            ("meta:web", "//primitive[@id='web']/meta_attributes"),
            ("meta:web:target-role", "//primitive[@id='web']/meta_attributes/nvpair[@name='target-role']"),
            ("location:web", "//rsc_location[@id='cli-prefer-web' and @rsc='web']"),
        ] {
            assert_eq!(path(word).as_deref(), Some(expected));
            assert_eq!(of_path(expected).as_deref(), Some(word));
        }
        for word in ["meta", "status:x", "cib:x:y", "meta:it's", "other"] {
            assert_eq!(path(word), None, "{word}");
        }
        assert_eq!(of_path("//constraints"), None);
    }
}
