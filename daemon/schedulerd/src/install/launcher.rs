//! The script that stands in the place of Pacemaker's own scheduler.
//!
//! It starts this program only if that passes its test. So the original decides again if this program is removed or broken. Calls with
//! arguments, such as `metadata`, are for the original.

use std::fs;
use std::path::Path;

/// What decides after the next start.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Mode {
    /// pengine decides.
    Pengine,
    /// Pacemaker's own scheduler decides, and pengine compares its plans.
    Shadow,
    /// Pacemaker's own scheduler decides alone.
    Original,
}

/// The line by which the script is recognised.
const MARK: &str = "# Written by 'pengine-schedulerd install'. To take it back: 'pengine-schedulerd uninstall'.";

const SHADOW: &str = " --shadow ";

/// Returns the script for a program. None for [`Mode::Original`], which needs no script.
pub fn script(mode: Mode, program: &Path, original: &Path) -> Option<String> {
    let option = match mode {
        Mode::Pengine => " ",
        Mode::Shadow => SHADOW,
        Mode::Original => return None,
    };
    let (program, original) = (quoted(program), quoted(original));
    Some(format!(
        "#!/bin/sh\n{MARK}\n\
         if [ $# = 0 ]; then\n  \
           problem=$({program} self-test 2>&1) && exec {program}{option}--original {original}\n  \
           logger -p daemon.err -t pengine-schedulerd \"Pacemaker's own scheduler decides: $problem\"\n\
         fi\n\
         exec {original} \"$@\"\n"
    ))
}

/// Returns the mode of the file that `pacemakerd` starts.
pub fn installed_mode(scheduler: &Path) -> Mode {
    let text = fs::read(scheduler).unwrap_or_default();
    let text = String::from_utf8_lossy(&text);
    match text.contains(MARK) && text.starts_with("#!") {
        false => Mode::Original,
        true if text.contains(SHADOW) => Mode::Shadow,
        true => Mode::Pengine,
    }
}

/// A path as a word of the shell.
fn quoted(path: &Path) -> String {
    format!("'{}'", path.display().to_string().replace('\'', r"'\''"))
}
