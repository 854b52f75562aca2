//! The messages for mistakes that people make.
#![allow(clippy::unwrap_used)]

use super::{LoadMode, LoadOptions, load};
use crate::cib::EditableCib;

const RESOURCES: &str = "node alice\nprimitive web apache\nprimitive db mysql\n";

/// The messages for a line behind some resources, each with its column.
fn messages(line: &str) -> Vec<String> {
    let mut cib = EditableCib::empty("pacemaker-4.0");
    let text = format!("{RESOURCES}{line}");
    let result = load(&mut cib, &text, &LoadOptions::new(LoadMode::Replace));
    let errors = result.unwrap_or_else(|errors| errors);
    errors.iter().map(|error| error.to_string().trim_start_matches("line 4, column ").to_owned()).collect()
}

#[test]
fn messages_name_the_mistake_and_the_remedy() {
    let mut wrong = Vec::new();
    for (line, expected) in [
        ("primitve x apache", "1: there is no command 'primitve'; did you mean 'primitive'?"),
        (
            "params ip=1",
            "1: 'params' is not a command; if it belongs to the command before, that line needs a backslash at its end",
        ),
        ("commit force", "1: this is a crm shell command, not part of a configuration; leave out 'commit'"),
        ("location l web 100 alice", "16: '100' needs a colon after it: write '100:'"),
        ("location l web infinty: alice", "16: 'infinty' is not a score; write a number, 'inf' or '-inf'"),
        ("location l web rule 100 #uname eq alice", "21: '100' needs a colon after it: write '100:'"),
        ("location l web 100: alcie", "21: there is no node 'alcie'; did you mean 'alice'?"),
        ("colocation c inf web db", "14: 'inf' needs a colon after it: write 'inf:'"),
        ("order o Mandatory web db", "9: 'Mandatory' needs a colon after it: write 'Mandatory:'"),
        ("order o web bd", "13: there is no resource 'bd'"),
        ("property fencing-enabled false", "10: 'fencing-enabled' has no value; write fencing-enabled=VALUE"),
        ("property fencing-enabled = false", "10: 'fencing-enabled' has no value; write fencing-enabled=VALUE"),
        ("primitive x apache port = 80", "25: '=' has a space beside the equals sign; write name=value"),
        ("primitive x apache op moniter interval=10s", "23: there is no operation 'moniter'; did you mean 'monitor'?"),
        (
            "primitive x apache op monitor timeout=10s",
            "23: the operation 'monitor' has no interval; write for example interval=10s",
        ),
        (
            "primitive x apache port=\u{201c}80\u{201d}",
            "20: these quotation marks are typographic, and become a part of the value; write \" or '",
        ),
        (
            "primitive 1st apache",
            "11: '1st' can't be an id: an id begins with a letter, and has only letters, digits, '_', '-' and '.'",
        ),
        ("primitive web nginx", "1: 'web' is defined twice; the first definition is in line 2"),
        ("group g web db web", "16: 'web' is a member twice"),
        (
            "primitive x apache port=80 # here",
            "28: a comment needs a line of its own; '#' has no special meaning after a command",
        ),
        ("clone c web:1", "9: there is no resource 'web:1'"),
    ] {
        let found = messages(line);
        if found != [expected] {
            wrong.push(format!("{line}: {found:?}"));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
    assert_eq!(
        messages("primitive x apache op start meta priority=1 op monitor interval=10s"),
        [""; 0],
        "operations may be apart"
    );
}
