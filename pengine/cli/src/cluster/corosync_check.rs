//! Lets corosync check a configuration before it is used.

use std::path::Path;

/// The exit status of [`command`] if corosync refuses the configuration.
pub(super) const REFUSED: i32 = 78;

/// Quotes an argument for a shell.
pub(super) fn quote(text: &str) -> String {
    format!("'{}'", text.replace('\'', "'\\''"))
}

/// Returns a shell command that checks a configuration with this key. It succeeds if corosync is not installed.
pub(super) fn command(configuration: &Path, key: &Path) -> String {
    let [configuration, key, copy] = [configuration.to_owned(), key.to_owned(), configuration.with_extension("trial")]
        .map(|path| quote(&path.display().to_string()));
    // Corosync looks for the key at another path, so the copy that it checks names the path of this key.
    format!(
        "PATH=$PATH:/usr/sbin:/sbin; ! command -v corosync >/dev/null || \
         {{ cp -p {configuration} {copy} && \
         if [ -e {key} ]; then echo; echo 'totem {{'; echo '  keyfile: '{key}; echo '}}'; fi >>{copy} && \
         if corosync -t -c {copy} >&2; then rm -f {copy}; else rm -f {copy}; exit {REFUSED}; fi; }}"
    )
}

/// Finds the reason in what corosync printed when it refused a configuration. Returns `None` if the reason doesn't matter, because the
/// configuration is not for this machine or not for now.
pub(super) fn refusal_reason(output: &str, directory: &Path) -> Option<String> {
    let mut errors =
        output.lines().filter(|line| line.contains("error")).map(|line| line.rsplit("] ").next().unwrap_or(line).trim());
    let reason = errors.clone().find(|line| !line.contains("exiting with status")).or_else(|| errors.next_back());
    // The checked copy is removed, so the message names the original.
    let reason = reason.unwrap_or_else(|| output.trim()).replace(".trial", ".conf");
    let is_unknown_host = reason.contains("No valid name found for local host");
    // Files in another folder can be for another machine, or for later.
    if directory != Path::new("/etc/corosync") && (is_unknown_host || reason.contains("failed to parse bindnet address")) {
        return None;
    }
    let hint = if is_unknown_host {
        "; corosync's node list must contain this machine's host \
         name or one of its addresses"
    } else {
        ""
    };
    Some(format!("{reason}{hint}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    const OUTPUT: &str = "\
Dec 19 01:54:47.292 error   [MAIN  ] parse error in config: No valid name found for local host
Dec 19 01:54:47.292 error   [MAIN  ] Corosync Cluster Engine exiting with status 8 at main.c:1445.
";

    #[test]
    fn the_reason_is_the_first_error() {
        let reason = refusal_reason(OUTPUT, Path::new("/etc/corosync")).unwrap_or_default();
        assert!(
            reason.starts_with("parse error in config: No valid name found for local host; corosync's node list"),
            "{reason}"
        );
        assert_eq!(refusal_reason(OUTPUT, Path::new("/tmp/other")), None);
        assert_eq!(refusal_reason("line 3 is wrong\n", Path::new("/tmp/other")).as_deref(), Some("line 3 is wrong"));
    }
}
