//! What people copy from a terminal or a guide along with their commands (LANG-1).

/// Where a command was typed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(super) enum Origin {
    #[default]
    File,
    Crmsh,
    Shell,
}

impl Origin {
    /// Returns a further line of a command, without its prompt.
    pub fn bare_continuation(self, line: &str) -> &str {
        behind(">", line).filter(|_| self != Self::File).unwrap_or(line)
    }

    /// Whether a shell would have changed the command at this letter, so that crmsh would have got another one.
    pub fn interprets(self, letter: char, quote: Option<char>, begins_word: bool) -> bool {
        self == Self::Shell
            && match quote {
                None => matches!(letter, ';' | '&' | '|' | '<' | '>' | '$' | '`') || letter == '#' && begins_word,
                Some(mark) => mark == '"' && matches!(letter, '$' | '`'),
            }
    }
}

/// Returns the command of a line, without a prompt and `sudo crm configure` before it. The result is the end of the line. It is
/// empty if the line only opens crmsh or shows the configuration.
pub(super) fn bare_command(line: &str) -> (&str, Origin) {
    let typed = behind_prompt(line).map_or(line, str::trim_start);
    let command = behind("crm", behind("sudo", typed).unwrap_or(typed)).and_then(|rest| behind("configure", rest));
    let (command, origin) = match command {
        Some(command) => (command, Origin::Shell),
        None if typed.is_empty() || line.starts_with("crm(") => (typed, Origin::Crmsh),
        None => return (line, Origin::File),
    };
    (if behind("show", command).is_some() { "" } else { command }, origin)
}

/// Returns what follows a prompt such as `root@oak:~#`, `[root@oak ~]#`, `oak:~ #`, `$` or `crm(live)configure#`.
fn behind_prompt(line: &str) -> Option<&str> {
    let first = line.split_whitespace().next()?;
    let is_prompt = first == "$"
        || first.starts_with("bash-")
        || first.starts_with('[')
        || first.starts_with("crm(")
        || first.contains(['@', ':']);
    line.split_once(['#', '$']).filter(|_| is_prompt && !first.starts_with('#')).map(|(_, typed)| typed)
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
            .chain(["oak:~ # crm configure", "crm(live/oak)configure#"])
        {
            assert_eq!(bare_command(&format!("{before} node $id=1 oak")).0, "node $id=1 oak", "{before}");
            assert_eq!(bare_command(&format!("{before} show")).0, "", "{before}");
        }
        assert_eq!(bare_command("root@oak:~#").0, "");
    }

    #[test]
    fn comments_and_other_commands_stay() {
        for line in ["# crm configure node oak", "#a@b: crm configure node oak", "#: $", "node $id=1 oak", "root@oak:~# reboot"] {
            assert_eq!(bare_command(line).0, line);
        }
    }
}
