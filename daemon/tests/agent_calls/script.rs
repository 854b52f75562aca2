//! Finds the calls of tools in scripts, without running the scripts.

/// Replaces a variable's value. It works as a number, a time and a name.
const SOMETHING: &str = "1";

/// A word of a call.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Word {
    pub text: String,
    /// A variable is the whole word, so it may be empty or several words.
    pub is_open: bool,
}

/// The lines of a script without comments and without the descriptions in its meta-data. Continued lines are joined.
fn lines(script: &str) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    let mut goes_on = false;
    let mut is_in_description = false;
    for line in script.lines().map(str::trim).filter(|line| !line.starts_with('#')) {
        if is_in_description || line.starts_with("<longdesc") || line.starts_with("<shortdesc") {
            is_in_description = !["</longdesc>", "</shortdesc>", "\"/>", "\" />"].iter().any(|end| line.contains(end));
            continue;
        }
        let text = line.trim_end_matches('\\');
        match lines.last_mut().filter(|_| goes_on) {
            Some(last) => *last += &format!(" {text}"),
            None => lines.push(text.to_owned()),
        }
        // A line of Python continues after a comma.
        goes_on = line.ends_with('\\') || (line.ends_with(',') && lines.last().is_some_and(|line| line.contains("_exec(")));
    }
    lines
}

/// The variables that contain the beginning of a call, such as `CRM_ATTR="${HA_SBIN_DIR}/crm_attribute -N $NODENAME"`.
pub fn variables(script: &str, tools: &[&str]) -> Vec<(String, String)> {
    lines(script).iter().filter_map(|line| variable(line, tools)).collect()
}

/// The variable that a line sets to the beginning of a call.
fn variable(line: &str, tools: &[&str]) -> Option<(String, String)> {
    let (name, value) = line.trim_start_matches("my ").trim_start_matches('$').split_once('=')?;
    let name = name.trim_end();
    let value = value.trim().trim_end_matches(';').trim_matches('"').trim();
    let is_name = !name.is_empty() && name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_');
    let program = value.split(' ').next()?.rsplit('/').next()?;
    (is_name && tools.contains(&program)).then(|| (name.to_owned(), value.to_owned()))
}

/// The calls of tools in a script.
pub fn calls(script: &str, variables: &[(String, String)], tools: &[&str]) -> Vec<Vec<Word>> {
    let mut found = Vec::new();
    // A call in a variable counts where the variable is used.
    for line in lines(script).into_iter().filter(|line| variable(line, tools).is_none()) {
        let line = variables.iter().fold(line, |line, (name, value)| put_in(&line, name, value));
        for tool in tools {
            for (at, _) in line.match_indices(tool) {
                let before = line[..at].chars().next_back();
                let is_word = before.is_none_or(|c| !c.is_alphanumeric() && !"_-.:".contains(c));
                let rest = &line[at + tool.len()..];
                // A description may contain a whole call in quotes.
                let rest =
                    if before == Some('"') && rest.starts_with(' ') { rest.split('"').next().unwrap_or(rest) } else { rest };
                let own = Word { text: (*tool).to_owned(), is_open: false };
                let words = match rest.strip_prefix("\",") {
                    Some(list) => python_words(list),
                    None => shell_words(rest.strip_prefix('"').unwrap_or(rest)),
                };
                let is_call = is_word && words.first().is_some_and(|word| word.is_open || word.text.starts_with('-'));
                if is_call && rest.starts_with([' ', '"']) {
                    found.push(std::iter::once(own).chain(words).collect());
                }
            }
        }
    }
    found
}

/// A line with the values of variables.
fn put_in(line: &str, name: &str, value: &str) -> String {
    let line = line.replace(&format!("\"${name}\""), value).replace(&format!("${{{name}}}"), value);
    let variable = format!("${name}");
    let mut parts = line.split(&variable);
    let mut text = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let is_longer = part.starts_with(|c: char| c.is_ascii_alphanumeric() || c == '_');
        text += if is_longer { &variable } else { value };
        text += part;
    }
    text
}

/// The words of a command, until the shell begins another one.
fn shell_words(text: &str) -> Vec<Word> {
    // All arguments of a function. Even in quotes there may be none.
    let text = text.replace("\"$@\"", "$@");
    let mut words = Vec::new();
    let mut word: Option<Word> = None;
    let mut quote = None;
    let mut rest = text.chars().peekable();
    while let Some(c) = rest.next() {
        match c {
            _ if quote == Some(c) => quote = None,
            '\'' | '"' if quote.is_none() => {
                quote = Some(c);
                word.get_or_insert_with(|| Word { text: String::new(), is_open: false }).is_open = false;
            }
            ' ' | '\t' if quote.is_none() => words.extend(word.take()),
            '|' | ';' | '&' | '<' | '>' | ')' | '`' | '}' if quote.is_none() => break,
            '$' | '`' | '%' if quote != Some('\'') && rest.peek().is_some_and(|c| !" \"'".contains(*c)) => {
                skip_variable(c, &mut rest);
                let is_new = word.is_none() && quote.is_none();
                let word = word.get_or_insert_with(|| Word { text: String::new(), is_open: is_new });
                word.text += SOMETHING;
            }
            '\\' => {}
            c => {
                let word = word.get_or_insert_with(|| Word { text: String::new(), is_open: false });
                word.is_open = false;
                word.text.push(c);
            }
        }
    }
    words.extend(word);
    words.retain(|word| word.text != "2");
    words
}

/// Skips the rest of a part that a shell, or a format, replaces.
fn skip_variable(begin: char, rest: &mut std::iter::Peekable<std::str::Chars<'_>>) {
    let closing = match (begin, rest.peek()) {
        ('`', _) => Some('`'),
        ('$', Some('(')) => Some(')'),
        ('$', Some('{')) => Some('}'),
        ('%', _) => {
            rest.next();
            return;
        }
        _ => None,
    };
    match closing {
        Some(closing) => {
            let mut depth = 0;
            for c in rest.by_ref() {
                depth += i32::from(c == '(' || c == '{');
                depth -= i32::from(c == ')' || c == '}');
                if c == closing && depth <= 0 {
                    return;
                }
            }
        }
        None => {
            rest.next();
            while rest.next_if(|c| c.is_ascii_alphanumeric() || *c == '_').is_some() {}
        }
    }
}

/// The strings of a Python call. Other expressions may be several words.
fn python_words(list: &str) -> Vec<Word> {
    let list = list.split(", clusterHelper").next().unwrap_or(list).trim_end_matches(')');
    let items = list.split(',').map(str::trim).filter(|item| !item.is_empty());
    let words = items.map(|item| match item.strip_prefix('"') {
        Some(text) => Word { text: text.trim_end_matches(')').trim_end_matches('"').to_owned(), is_open: false },
        None => Word { text: SOMETHING.to_owned(), is_open: true },
    });
    words.collect()
}

#[test]
fn calls_are_found_in_shell_and_python() {
    let tools = ["crm_attribute", "crm_node"];
    let script = "# crm_attribute -x\nATTR=\"${SBIN}/crm_attribute -N $NODE \"\nv=$($ATTR --name \"a-$b\" -v $(crm_node -n) 2>/dev/null | cat)\n\
                  _exec(\"crm_attribute\",\n  \"-n\", key)\necho crm_node is there, (\"crm_node -i\") too\n";
    let found = calls(script, &variables(script, &tools), &tools);
    let texts: Vec<String> =
        found.iter().map(|call| call.iter().map(|word| word.text.as_str()).collect::<Vec<_>>().join(" ")).collect();
    assert_eq!(texts, ["crm_attribute -N 1 --name a-1 -v 1", "crm_node -n", "crm_attribute -n 1", "crm_node -i"]);
}

#[test]
fn descriptions_have_no_calls() {
    let script =
        "<longdesc lang=\"en\">\nIt asks (using crm_node -x).\n</longdesc>\n<shortdesc>crm_node -y</shortdesc>\ncrm_node -n\n";
    let found = calls(script, &[], &["crm_node"]);
    assert_eq!(found.iter().map(|call| call[1].text.as_str()).collect::<Vec<_>>(), ["-n"]);
}
