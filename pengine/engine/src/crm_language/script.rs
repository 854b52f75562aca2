//! The lines of a shell script that only carry commands to crmsh, such as the frame of a here-document (LANG-80).

use super::prompts::{Origin, bare_command, behind_call, behind_configure, behind_prompt};

/// Follows a text line by line.
#[derive(Default)]
pub(super) struct Script<'t> {
    /// The word that ends the open here-document, and how its lines are read.
    document: Option<(&'t str, Origin)>,
    /// The files that here-documents have written.
    files: Vec<&'t str>,
}

impl<'t> Script<'t> {
    /// The same as [`bare_command`], for the next line that begins a command.
    pub fn command(&mut self, line: &'t str) -> (&'t str, Origin) {
        if let Some((end, origin)) = self.document {
            let line = origin.bare_continuation(line);
            if line == end {
                self.document = None;
                return ("", origin);
            }
            let command = bare_command(behind_configure(line).unwrap_or(line)).0;
            return (if command == "show" { "" } else { command }, origin);
        }
        let typed = behind_prompt(line).map_or(line, str::trim_start);
        self.document = self.opening(typed);
        let is_frame = self.document.is_some() || typed.starts_with("set -") || self.files.iter().any(|file| reads(typed, file));
        if is_frame { ("", Origin::Shell) } else { bare_command(line) }
    }

    fn opening(&mut self, line: &'t str) -> Option<(&'t str, Origin)> {
        let (before, rest) = line.split_once("<<")?;
        let rest = rest.trim_start_matches('-').trim_start();
        let (word, after) = rest.split_at(rest.find([' ', '|', '>']).unwrap_or(rest.len()));
        let redirection = before.strip_prefix("cat").map(|rest| if rest.trim().is_empty() { after } else { rest }.trim());
        match redirection.and_then(|text| text.split_at_checked(1)) {
            Some((">", file)) => self.files.push(file.trim()),
            Some(("|", call)) if reads(call.trim(), "-") => {}
            None if after.is_empty() && reads(before.trim(), "-") => {}
            _ => return None,
        }
        let end = word.trim_matches(['\'', '"', '\\']);
        (!end.is_empty() && !end.starts_with('<'))
            .then_some((end, if end == word { Origin::HereDocument } else { Origin::Crmsh }))
    }
}

/// Whether a line of the shell lets crmsh add the commands of a file. `-` is standard input.
fn reads(line: &str, file: &str) -> bool {
    let Some(arguments) = behind_call(line) else { return false };
    match Vec::from_iter(behind_configure(arguments).unwrap_or(arguments).split_whitespace())[..] {
        [] => file == "-",
        ["load", "update", name] | ["-f" | "<", name] => name == file,
        _ => false,
    }
}
