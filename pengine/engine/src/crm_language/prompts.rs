//! What people copy from a terminal or a guide along with their commands (LANG-1).

/// Returns the command of a line, without a prompt and `sudo crm configure` before it. The result is the end of the line. It is
/// empty if the line only opens crmsh or shows the configuration.
pub(super) fn bare_command(line: &str) -> &str {
    let typed = behind_prompt(line).map_or(line, str::trim_start);
    let command = behind("crm", behind("sudo", typed).unwrap_or(typed)).and_then(|rest| behind("configure", rest));
    let command = match command {
        Some(command) => command,
        None if typed.is_empty() || line.starts_with("crm(") => typed,
        None => return line,
    };
    if behind("show", command).is_some() { "" } else { command }
}

/// Returns what follows a prompt such as `root@oak:~#`, `[root@oak ~]#`, `oak:~ #`, `$` or `crm(live)configure#`.
fn behind_prompt(line: &str) -> Option<&str> {
    let first = line.split_whitespace().next()?;
    let is_prompt = first == "$" || first.starts_with('[') || first.starts_with("crm(") || first.contains(['@', ':']);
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
            assert_eq!(bare_command(&format!("{before} node $id=1 oak")), "node $id=1 oak", "{before}");
            assert_eq!(bare_command(&format!("{before} show")), "", "{before}");
        }
        assert_eq!(bare_command("root@oak:~#"), "");
    }

    #[test]
    fn comments_and_other_commands_stay() {
        for line in ["# crm configure node oak", "#a@b: crm configure node oak", "#: $", "node $id=1 oak", "root@oak:~# reboot"] {
            assert_eq!(bare_command(line), line);
        }
    }
}
