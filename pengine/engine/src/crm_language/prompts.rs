//! What people copy from a terminal or a guide along with their commands (LANG-1).

/// The commands of a script for crmsh that change nothing in the configuration (LANG-80).
pub(super) const SHELL_WORDS: [&str; 8] = ["configure", "commit", "verify", "quit", "exit", "bye", "end", "up"];

/// Where a command was typed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(super) enum Origin {
    #[default]
    File,
    Crmsh,
    Shell,
    /// One whose variables the shell expands.
    HereDocument,
}

impl Origin {
    /// Returns a further line of a command, without its prompt.
    pub fn bare_continuation(self, line: &str) -> &str {
        behind(">", line).filter(|_| self != Self::File).unwrap_or(line)
    }

    /// Whether a shell would have changed the command at this letter, so that crmsh would have got another one.
    pub fn interprets(self, letter: char, quote: Option<char>, begins_word: bool) -> bool {
        self == Self::HereDocument && matches!(letter, '$' | '`')
            || self == Self::Shell
                && match quote {
                    None => matches!(letter, ';' | '&' | '|' | '<' | '>' | '$' | '`') || letter == '#' && begins_word,
                    Some(mark) => mark == '"' && matches!(letter, '$' | '`'),
                }
    }
}

/// Returns the command of a line, without a prompt and `sudo crm configure` before it. The result is the end of the line. It is
/// empty if the line only opens crmsh or shows the configuration, also in an editor.
pub(super) fn bare_command(line: &str) -> (&str, Origin) {
    let typed = behind_prompt(line).map_or(line, str::trim_start);
    if SHELL_WORDS.contains(&line.trim()) {
        return ("", Origin::File);
    }
    let command = behind_call(typed).and_then(behind_configure);
    let (command, origin) = match command {
        Some(command) => (command, Origin::Shell),
        None if typed.is_empty() || line.starts_with("crm(") => (typed, Origin::Crmsh),
        None => return (line, Origin::File),
    };
    let is_shown = ["show", "edit"].into_iter().any(|word| behind(word, command).is_some());
    (if is_shown || SHELL_WORDS.contains(&command.trim()) { "" } else { command }, origin)
}

/// Returns the arguments of a call of crmsh, without the options that don't change what a command means.
pub(super) fn behind_call(text: &str) -> Option<&str> {
    let mut rest = behind("crm", behind("sudo", text).unwrap_or(text))?;
    while let Some(shorter) = ["-F", "--force", "-w", "--wait", "-Fw", "-wF"].into_iter().find_map(|option| behind(option, rest))
    {
        rest = shorter;
    }
    Some(rest)
}

/// crmsh takes any beginning of `configure` that no other level has.
pub(super) fn behind_configure(text: &str) -> Option<&str> {
    ["configure", "configur", "configu", "config", "confi", "conf"].into_iter().find_map(|word| behind(word, text))
}

/// Returns what follows a prompt such as `root@oak:~#`, `[root@oak ~]#`, `oak:~ #`, `$`, `oak%` or `crm(live)configure#`.
pub(super) fn behind_prompt(line: &str) -> Option<&str> {
    let first = line.split_whitespace().next()?;
    if let Some(rest) = behind("\u{279c}", line) {
        return Some(behind_folder(rest));
    }
    let is_host =
        |name: &str| name.starts_with(char::is_alphabetic) && name.chars().all(|at| at.is_alphanumeric() || "-.".contains(at));
    let is_prompt = matches!(first, "$" | "%" | "\u{276f}")
        || first.strip_suffix(['%', '#']).is_some_and(is_host)
        || first.starts_with("bash-")
        || first.starts_with('[')
        || first.starts_with("crm(")
        || first.contains(['@', ':']);
    let (prompt, typed) = line.split_once(['#', '$', '%', '>', '\u{276f}'])?;
    // A stray value such as `a:b=90%` must not pass for a prompt, and neither must XML.
    (is_prompt && !first.starts_with(['#', '<']) && !prompt.contains('=')).then_some(typed)
}

/// The usual prompt of Oh My Zsh has no end: an arrow, the folder, and perhaps the state of git.
fn behind_folder(text: &str) -> &str {
    let behind_word = |text| str::trim_start(str::trim_start_matches(text, |letter: char| !letter.is_whitespace()));
    let rest = behind_word(text);
    let rest = if rest.starts_with("git:(") { behind_word(rest) } else { rest };
    behind("\u{2717}", rest).unwrap_or(rest)
}

/// Returns the rest of a text that begins with this word.
fn behind<'a>(word: &str, text: &'a str) -> Option<&'a str> {
    text.strip_prefix(word).filter(|rest| rest.chars().next().is_none_or(char::is_whitespace)).map(str::trim_start)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn prompts_and_calls_of_crm_are_removed() {
        for before in ["sudo crm configure", "root@oak:~# crm configure", "[root@oak ~]# crm configure", "$ sudo  crm configure"]
            .into_iter()
            .chain(["oak:~ # crm configure", "crm(live/oak)configure#", "tux@oak:~> sudo crm configure", "% crm configure"])
            .chain(["oak% crm configure", "oak# crm configure", "tux@oak ~ % crm configure", "\u{276f} crm configure"])
            .chain(["\u{279c}  ~ crm configure", "\u{279c}  site git:(main) \u{2717} sudo crm configure"])
        {
            assert_eq!(bare_command(&format!("{before} node $id=1 oak")).0, "node $id=1 oak", "{before}");
            assert_eq!(bare_command(&format!("{before} show")).0, "", "{before}");
        }
        assert_eq!(bare_command("root@oak:~#").0, "");
    }

    #[test]
    fn comments_and_other_commands_stay() {
        for line in ["# crm configure node oak", "#a@b: crm configure node oak", "#: $", "node $id=1 oak", "root@oak:~# reboot"]
            .into_iter()
            .chain(["90%", "a:b=90%", "<a:b>", "oak% reboot", "\u{279c}  ~ reboot"])
        {
            assert_eq!(bare_command(line).0, line);
        }
    }
}
