//! Works on the raw arguments: warns about the deprecated form `-xFILE` (SIM-3), and quotes arguments for a shell.

use std::ffi::OsString;

use clap::{Arg, Command};

use super::output::print_stderr;

/// Warns about values that are joined to their short option, as in `-xFILE`.
pub(super) fn warn_about_joined_values(command: &Command, arguments: &[OsString]) {
    // Only `simulate` has the options of a Pacemaker tool.
    let subcommand = arguments.get(1).filter(|name| *name == "simulate").and_then(|name| command.find_subcommand(name));
    let Some(subcommand) = subcommand else { return };
    for argument in joined_values(subcommand, arguments.get(2..).unwrap_or_default()) {
        print_stderr(&format!("Deprecated argument format '{argument}' used."));
        let (option, value) = argument.split_at(argument.char_indices().nth(2).map_or(argument.len(), |(at, _)| at));
        let advice = "Support will be removed in a future release.";
        print_stderr(&format!("Please use '{option} {value}' instead.  {advice}"));
    }
}

/// Whether the arguments have `--output-as json`.
pub(super) fn asks_for_json(arguments: &[OsString]) -> bool {
    arguments.iter().any(|word| word == "--output-as=json")
        || arguments.windows(2).any(|pair| pair[0] == "--output-as" && pair[1] == "json")
}

/// Whether the arguments have `--nagios`.
pub(super) fn asks_for_nagios(arguments: &[OsString]) -> bool {
    let mut options = arguments.iter().take_while(|word| *word != "--");
    options.any(|word| word.to_string_lossy().split('=').next() == Some("--nagios"))
}

/// Joins arguments to a command line, and quotes those with special characters (SIM-150).
pub(super) fn quote(arguments: &[OsString]) -> String {
    let words: Vec<String> =
        arguments.iter().map(|argument| pengine::shell_word(&argument.to_string_lossy()).into_owned()).collect();
    words.join(" ")
}

/// Finds the values that are joined to a short option. Returns `-xFILE` for `-SxFILE`.
fn joined_values(command: &Command, arguments: &[OsString]) -> Vec<String> {
    let mut found = Vec::new();
    let mut arguments = arguments.iter().filter_map(|argument| argument.to_str());
    while let Some(argument) = arguments.next() {
        if argument == "--" {
            break;
        }
        if let Some(long) = argument.strip_prefix("--") {
            if takes_value(command, |arg| arg.get_long() == Some(long)) {
                arguments.next();
            }
            continue;
        }
        let Some(letters) = argument.strip_prefix('-') else { continue };
        let at = letters.char_indices().find(|&(_, letter)| takes_value(command, |arg| arg.get_short() == Some(letter)));
        let Some((at, letter)) = at else { continue };
        match letters.get(at + letter.len_utf8()..) {
            Some("") | None => {
                arguments.next();
            }
            Some(value) => found.push(format!("-{letter}{value}")),
        }
    }
    found
}

/// Whether an option of the command takes a value.
fn takes_value(command: &Command, is_wanted: impl Fn(&Arg) -> bool) -> bool {
    command.get_arguments().any(|arg| is_wanted(arg) && arg.get_action().takes_values())
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use clap::ArgAction;
    use std::ffi::OsStr;

    #[test]
    fn quotes_what_a_shell_would_change() {
        let words = ["pengine", "-x", "my file", "it's", ""].map(OsString::from);
        assert_eq!(quote(&words), r"pengine -x 'my file' 'it'\''s' ''");
    }

    #[test]
    fn finds_values_joined_to_their_option() {
        let flag = Arg::new("simulate").short('S').action(ArgAction::SetTrue);
        let command = Command::new("c").arg(flag).arg(Arg::new("xml-file").short('x').long("xml-file"));
        let joined = |words: &[&str]| {
            let words: Vec<OsString> = words.iter().map(|word| OsStr::new(word).to_owned()).collect();
            joined_values(&command, &words)
        };
        assert_eq!(joined(&["-Sxa.xml", "-x", "-xb"]), ["-xa.xml"]);
        assert_eq!(joined(&["--xml-file", "-xb", "-S", "--", "-xc"]), [""; 0]);
    }
}
