//! Makes the command reference from the output of `--help`. It follows the lists of subcommands there, so it finds a new one by itself.

use std::fmt::Write;
use std::process::Command;

/// `help` only repeats `--help`, and `console` runs another program, which has a page of its own.
const LEFT_OUT: [&str; 2] = ["help", "console"];

/// This command has the options that all changes share, and no others.
const PLAIN_CHANGE: &str = "node standby";

/// The help of one command.
struct Help {
    about: String,
    usage: Vec<String>,
    subcommands: Vec<Entry>,
    /// The lists of arguments and options, each with its heading.
    lists: Vec<(String, Vec<Entry>)>,
    /// All that follows the options, such as examples.
    ending: Vec<String>,
}

/// A subcommand, an argument or an option.
#[derive(Clone, PartialEq)]
struct Entry {
    name: String,
    description: String,
}

/// The generated part of the page.
pub fn reference() -> String {
    let commands = Help::of("").subcommands;
    let common = Help::of(PLAIN_CHANGE).options();
    assert!(!commands.is_empty() && !common.is_empty(), "the layout of the help has changed");
    let mut page = String::new();
    write_subcommands(&mut page, "pengine", &commands);
    page += "\n## Common options\n\n";
    write_entries(&mut page, &common);
    for command in &commands {
        write_command(&mut page, &command.name, &common);
    }
    page
}

/// Writes a command and all commands below it. The options in `described` are only named.
fn write_command(page: &mut String, command: &str, described: &[Entry]) {
    let help = Help::of(command);
    let level = if command.contains(' ') { "###" } else { "##" };
    writeln!(page, "\n{level} pengine {command}\n\n{}", escaped(&help.about)).unwrap();
    write_block(page, &help.usage);
    write_subcommands(page, &format!("pengine {command}"), &help.subcommands);
    let mut shared = Vec::new();
    for (heading, entries) in &help.lists {
        let (known, own): (Vec<Entry>, Vec<Entry>) = entries.iter().cloned().partition(|entry| described.contains(entry));
        shared.extend(known.into_iter().map(|entry| format!("`{}`", entry.name)));
        if !own.is_empty() {
            writeln!(page, "\n{heading}\n").unwrap();
            write_entries(page, &own);
        }
    }
    if !shared.is_empty() {
        writeln!(page, "\nShared options: {}", shared.join(", ")).unwrap();
    }
    write_block(page, &help.ending);

    let described = [described, &help.options()].concat();
    for subcommand in &help.subcommands {
        write_command(page, &format!("{command} {}", subcommand.name), &described);
    }
}

fn write_subcommands(page: &mut String, parent: &str, subcommands: &[Entry]) {
    if !subcommands.is_empty() {
        *page += "\n| Command | Purpose |\n|---|---|\n";
    }
    for Entry { name, description } in subcommands {
        let anchor = format!("{parent} {name}").replace(' ', "-");
        writeln!(page, "| [{name}](#{anchor}) | {} |", escaped(description).replace('|', "\\|")).unwrap();
    }
}

fn write_entries(page: &mut String, entries: &[Entry]) {
    for Entry { name, description } in entries {
        writeln!(page, "* `{name}`: {}", escaped(description)).unwrap();
    }
}

fn write_block(page: &mut String, lines: &[String]) {
    if !lines.is_empty() {
        writeln!(page, "\n```text\n{}\n```", lines.join("\n")).unwrap();
    }
}

/// Keeps Markdown from taking a text for HTML or emphasis. What is between backticks is code already.
fn escaped(text: &str) -> String {
    let mut parts: Vec<String> = text.split('`').map(str::to_owned).collect();
    for part in parts.iter_mut().step_by(2) {
        *part = part.replace('<', "\\<").replace('*', "\\*");
    }
    parts.join("`")
}

impl Help {
    fn of(command: &str) -> Self {
        let mut program = Command::new(env!("CARGO_BIN_EXE_pengine"));
        // With so many columns, no description or example is wrapped.
        let output = program.args(command.split_whitespace()).arg("--help").env("COLUMNS", "10000").output().unwrap();
        assert!(output.status.success(), "pengine {command} --help: {output:?}");
        Self::parse(&String::from_utf8(output.stdout).unwrap())
    }

    fn parse(text: &str) -> Self {
        let (about, rest) = text.split_once("Usage: ").unwrap();
        let (usage, rest) = rest.split_once("\n\n").unwrap();
        let usage = usage.lines().map(|line| line.trim().to_owned()).collect();
        let mut help = Self { about: about.trim().to_owned(), usage, subcommands: vec![], lists: vec![], ending: vec![] };
        let lines: Vec<&str> = rest.lines().map(str::trim_end).collect();
        for section in lines.chunk_by(|_, next| next.is_empty() || next.starts_with(' ')) {
            let has_options = section.get(1).is_some_and(|line| line.trim_start().starts_with(['-', '<', '[']));
            if has_options && help.ending.is_empty() {
                help.lists.push((section[0].to_owned(), entries(&section[1..])));
            } else if help.lists.is_empty() {
                help.subcommands.extend(entries(&section[1..]));
            } else {
                help.ending.extend(section.iter().map(|line| line.strip_prefix("  ").unwrap_or(line).to_owned()));
            }
        }
        help
    }

    fn options(&self) -> Vec<Entry> {
        self.lists.iter().flat_map(|(_, entries)| entries).filter(|entry| entry.name.starts_with('-')).cloned().collect()
    }
}

/// Reads a list of the help. A description is beside its name, or indented below it.
fn entries(lines: &[&str]) -> Vec<Entry> {
    const INDENT_OF_DESCRIPTIONS: &str = "        ";
    let mut entries = Vec::new();
    for lines in lines.chunk_by(|_, next| next.is_empty() || next.starts_with(INDENT_OF_DESCRIPTIONS)) {
        let first = lines[0].trim_start();
        let (name, beside) = first.split_once("  ").unwrap_or((first, ""));
        let mut description = beside.trim().to_owned();
        for line in &lines[1..] {
            let words = line.split_whitespace().collect::<Vec<_>>().join(" ");
            if words.starts_with("- ") {
                // One of the possible values.
                description += "\n  ";
            } else if words == "Possible values:" {
                description += ". ";
            } else if !words.is_empty() && !description.is_empty() {
                description += " ";
            }
            description += &words;
        }
        if !LEFT_OUT.contains(&name) && !name.ends_with("--help") {
            entries.push(Entry { name: name.to_owned(), description });
        }
    }
    entries
}
