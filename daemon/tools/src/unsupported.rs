//! The options that Pacemaker 3.0 documents and our tools lack. A script that uses one learns what to do instead.

const TEXT_ONLY: &str = "the tool prints only text; redirect its output to write it to a file";
const BY_NAME: &str = "give the name instead of an id, or use cibadmin";

/// A tool, some of its options, and the alternative.
const UNSUPPORTED: [(&str, &str, &str); 19] = [
    ("cibadmin", "-5 --md5-sum -6 --md5-sum-versioned", "compare the epoch, or compare two documents with crm_diff"),
    ("cibadmin", "-S --show-access", "'cibadmin --query --user USER' prints what that user may read"),
    ("cibadmin", "--output-as --output-to", TEXT_ONLY),
    ("cibsecret", "--output-as --output-to", TEXT_ONLY),
    ("cibsecret", "--no-cib", "edit the file of the secret on each node"),
    ("crm_attribute", "-i --id", BY_NAME),
    ("crm_diff", "--output-as --output-to", TEXT_ONLY),
    ("crm_error", "--output-as --output-to", TEXT_ONLY),
    ("crm_error", "-n --name -l --list -r --rc", "only '--exit STATUS' is"),
    ("crm_failcount", "-n --operation -I --interval", "leave it out to mean all operations of the resource"),
    ("crm_mon", "-E --external-agent -e --external-recipient -W --watch-fencing", "configure an alert"),
    ("crm_mon", "--html-cgi --html-stylesheet --html-title --show-description", "use pengine-console, or --output-as=xml"),
    ("crm_resource", "-i --nvpair", BY_NAME),
    ("crm_shadow", "--output-as --output-to", TEXT_ONLY),
    ("crm_shadow", "-a --all", "the status belongs to the daemon, so only the configuration can be committed"),
    ("crm_standby", "-i --id", BY_NAME),
    (
        "crm_ticket",
        "--output-as --output-to -n --set-name -i --nvpair",
        "the tool prints only text, and addresses attributes by name",
    ),
    (
        "stonith_admin",
        "-R --register -D --deregister -r --register-level -d --deregister-level -e --env-option -v --device -i --index",
        "configure the device or level in the CIB",
    ),
    (
        "stonith_admin",
        "-s --list-targets -Q --query --html-cgi --html-stylesheet --html-title",
        "'pengine cluster doctor' checks the devices and their targets",
    ),
];

/// The message for an option that a tool lacks on purpose.
pub(super) fn message(tool: &str, option: &str) -> Option<String> {
    let is_meant = |(name, options, _): &&(&str, &str, &str)| *name == tool && options.split(' ').any(|known| known == option);
    let (_, _, alternative) = UNSUPPORTED.iter().find(is_meant)?;
    Some(format!("{tool}: {option} is not supported: {alternative}\n"))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::ffi::OsString;

    use super::*;
    use crate::Environment;

    /// Each line has a tool, and the options in its manual page of Pacemaker 3.0.3.
    const DOCUMENTED: &str = include_str!("documented_options.txt");

    #[test]
    fn each_documented_option_is_known_or_has_an_alternative() {
        for (tool, options) in DOCUMENTED.lines().filter_map(|line| line.split_once(' ')) {
            for option in options.split(' ') {
                // The last word is always refused, so that the tool does nothing.
                let words = [tool, option, "--no-such-option"].map(OsString::from);
                let err = crate::answer(&words, &Environment::default()).unwrap().err;
                assert!(!err.contains(&format!("unexpected argument '{option}'")), "{tool} {option}");
                assert!(message(tool, option).is_none_or(|message| message == err), "{tool} has {option}");
            }
        }
    }
}
