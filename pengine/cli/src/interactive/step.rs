//! Translates a command of the shell to steps: commands of `pengine`, or something that the shell itself does.

use clap::Command;
use pengine::agent::{nearest, suggestion};

use super::super::word_order::Sorted;
use super::level::Level;
use super::vocabulary::{Meaning, Own, meaning, words};

/// What a command leads to.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Step {
    /// Commands of `pengine`, one after the other.
    Run(Vec<Vec<String>>),
    /// A command of the shell itself, with its arguments.
    Own(Own, Vec<String>),
    Enter(Level),
    Leave,
    Quit,
    Help(Vec<String>),
}

/// The words that work in all levels.
const GENERAL: &[(&str, &str)] = &[
    ("up", "Leave the level; also 'end', 'exit' and 'cd ..'"),
    ("quit", "End the shell; also 'bye' and Ctrl-D"),
    ("help", "Show the commands of the level, or explain one: 'help COMMAND'"),
];

/// The words that work in all levels, with their help.
pub(super) fn general_commands() -> &'static [(&'static str, &'static str)] {
    GENERAL
}

/// Commands that can be given several resources. `pengine` takes one.
const FOR_EACH: &[&str] = &["start", "stop", "manage", "unmanage"];

/// Translates a command. The error says what is wrong with it, and what to use.
pub(super) fn translate(program: &Command, level: Level, command: &[String]) -> Result<Step, String> {
    let Some((word, rest)) = command.split_first() else { return Ok(Step::Run(Vec::new())) };
    match (word.as_str(), rest.first().map(String::as_str)) {
        ("help" | "?", _) => return Ok(Step::Help(rest.to_vec())),
        ("ls", None) => return Ok(Step::Help(Vec::new())),
        ("quit" | "bye", None) => return Ok(Step::Quit),
        ("exit", None) if level == Level::Top => return Ok(Step::Quit),
        ("up" | "end" | "exit" | "back" | "..", None) => return Ok(Step::Leave),
        ("cd", place) => return change_level(place.unwrap_or_default()),
        ("shell", _) => return Err("this is the shell".to_owned()),
        _ => {}
    }
    if let Some(whole) = completed(program, level, word) {
        return translate(program, level, &[&[whole], rest].concat());
    }
    if level == Level::Top
        && let Some(below) = Level::of_word(word)
    {
        return if rest.is_empty() { Ok(Step::Enter(below)) } else { translate_in(program, below, rest) };
    }
    match translate_in(program, level, command) {
        // The commands of the top level work everywhere, unless the level has one of this name.
        Err(_) if level != Level::Top && is_known(program, Level::Top, word) => translate(program, Level::Top, command),
        step => step,
    }
}

/// The only command of a level that begins with an unknown word.
fn completed(program: &Command, level: Level, word: &str) -> Option<String> {
    if word.is_empty() || is_known(program, level, word) || is_known(program, Level::Top, word) {
        return None;
    }
    let mut candidates = command_words(program, level).into_iter().filter(|name| name.starts_with(word) && name != word);
    candidates.next().filter(|_| candidates.next().is_none())
}

/// The level that `cd PLACE` leads to.
fn change_level(place: &str) -> Result<Step, String> {
    let name = place.trim_start_matches("../").trim_matches('/');
    match name {
        "" => Ok(Step::Enter(Level::Top)),
        ".." => Ok(Step::Leave),
        _ => Level::of_word(name).map(Step::Enter).ok_or_else(|| format!("there is no level '{name}'")),
    }
}

fn is_known(program: &Command, level: Level, word: &str) -> bool {
    level == Level::Top && Level::of_word(word).is_some()
        || meaning(level, word).is_some()
        || subcommand(program, level, word).is_some()
}

/// The command of `pengine` that a word names in a level.
fn subcommand<'c>(program: &'c Command, level: Level, word: &str) -> Option<&'c Command> {
    let mut path = level.prefix().iter();
    path.try_fold(program, |command, name| command.find_subcommand(name))?.find_subcommand(word)
}

/// Translates a command of one level.
fn translate_in(program: &Command, level: Level, command: &[String]) -> Result<Step, String> {
    let Some((word, rest)) = command.split_first() else { return Ok(Step::Enter(level)) };
    let word = &completed(program, level, word).unwrap_or_else(|| word.clone());
    // The language has its commands in any case of letters.
    let word = if level == Level::Configure { word.to_lowercase() } else { word.clone() };
    let run = |words: &[&str], rest: &[String]| {
        let words = level.prefix().iter().chain(words).map(|word| (*word).to_owned());
        words.chain(rest.iter().cloned()).collect::<Vec<_>>()
    };
    if (level, word.as_str(), rest.first().map(String::as_str)) == (Level::Configure, "show", Some("changed")) {
        return Ok(Step::Own(Own::Difference, Vec::new()));
    }
    match meaning(level, &word) {
        Some(Meaning::Words(words)) => Ok(Step::Run(vec![run(words, rest)])),
        Some(Meaning::Arranged(arrange)) => {
            let Sorted { words, options, literal } = sorted(program, rest);
            Ok(Step::Run(vec![run(&[], &[arrange(&[words, options].concat()), literal].concat())]))
        }
        Some(Meaning::Own(own)) => Ok(Step::Own(own, rest.to_vec())),
        Some(Meaning::Instead(advice)) => Err(format!("there is no '{word}' here; {advice}")),
        None if subcommand(program, level, &word).is_none() && !word.starts_with('-') => Err(unknown(program, level, &word)),
        None if level == Level::Resource
            && FOR_EACH.contains(&word.as_str())
            && !rest.iter().any(|word| word.starts_with('-')) =>
        {
            let one = |resource: &String| run(&[&word], std::slice::from_ref(resource));
            Ok(Step::Run(if rest.is_empty() { vec![run(&[&word], rest)] } else { rest.iter().map(one).collect() }))
        }
        None => Ok(Step::Run(vec![run(&[&word], rest)])),
    }
}

/// Sorts the arguments of a command of crmsh, which may have the options of any command for nodes or resources.
pub(super) fn sorted(program: &Command, arguments: &[String]) -> Sorted<String> {
    let mut commands: Vec<&Command> = ["node", "resource"].into_iter().filter_map(|name| program.find_subcommand(name)).collect();
    commands.extend(commands.clone().into_iter().flat_map(Command::get_subcommands));
    Sorted::of(&commands, arguments)
}

fn unknown(program: &Command, level: Level, word: &str) -> String {
    let known = command_words(program, level);
    let place = if level == Level::Top { String::new() } else { format!(" in {}", level.word()) };
    let meant = nearest(word, known.iter().map(String::as_str));
    let advice = if meant.is_some() { suggestion(meant) } else { "; 'help' lists the commands".to_owned() };
    format!("there is no command '{word}'{place}{advice}")
}

/// The words that a command can begin with in a level.
pub(super) fn command_words(program: &Command, level: Level) -> Vec<String> {
    let mut path = level.prefix().iter();
    let parent = path.try_fold(program, |command, name| command.find_subcommand(name));
    let commands = parent.into_iter().flat_map(Command::get_subcommands).filter(|command| !command.is_hide_set());
    let mut names: Vec<String> = commands.map(|command| command.get_name().to_owned()).collect();
    names.extend(words(level).chain(GENERAL.iter().map(|(name, _)| *name)).map(str::to_owned));
    if level == Level::Top {
        names.extend(Level::words().map(str::to_owned));
    }
    names.sort_unstable();
    names.dedup();
    names
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use clap::CommandFactory;

    fn step(level: Level, line: &str) -> Result<Step, String> {
        let words: Vec<String> = line.split_whitespace().map(str::to_owned).collect();
        translate(&super::super::super::Cli::command(), level, &words)
    }

    fn runs(level: Level, line: &str) -> Vec<String> {
        match step(level, line) {
            Ok(Step::Run(commands)) => commands.iter().map(|words| words.join(" ")).collect(),
            other => vec![format!("{other:?}")],
        }
    }

    #[test]
    fn words_of_crmsh_become_commands_of_pengine() {
        for (line, expected) in [
            ("nodes list", "node list"),
            ("resources start web", "resource start web"),
            ("resource migrate web bob", "resource move web bob"),
            ("resource unmigrate web", "resource clear web"),
            ("node attribute alice set site north", "node attribute set alice site north"),
            ("node attribute alice show site", "node attribute get alice site"),
            ("ra info IPaddr2", "agent show IPaddr2"),
            ("configure Property a=b", "configure property a=b"),
            ("site ticket list", "ticket list"),
            ("reso mov web bob PT10M", "resource move web bob --lifetime=PT10M"),
            ("resource move web P1", "resource move web P1"),
            ("confi prim web nginx", "configure primitive web nginx"),
            ("node standby alice reboot", "node attribute set alice standby on --lifetime=reboot"),
            ("node standby --dry-run alice reboot", "node attribute set alice standby on --lifetime=reboot --dry-run"),
            ("resource param --timeout 5s web set a -- -b", "resource param web a --timeout 5s -- -b"),
            ("node status-attr alice set a -- -b", "node attribute set alice a --lifetime=reboot -- -b"),
            ("resource demote db", "resource meta db target-role Unpromoted"),
        ] {
            assert_eq!(runs(Level::Top, line), [expected]);
        }
        assert_eq!(runs(Level::Resource, "stop a b"), ["resource stop a", "resource stop b"]);
        assert_eq!(runs(Level::Configure, "node alice"), ["configure node alice"]);
        assert_eq!(step(Level::Configure, "status"), Ok(Step::Own(Own::Status, Vec::new())));
    }

    #[test]
    fn levels_are_entered_and_left() {
        assert_eq!(step(Level::Top, "configure"), Ok(Step::Enter(Level::Configure)));
        assert_eq!(step(Level::Configure, "cd ../resource"), Ok(Step::Enter(Level::Resource)));
        assert_eq!(step(Level::Configure, "resource"), Ok(Step::Enter(Level::Resource)));
        assert_eq!(step(Level::Node, "cd .."), Ok(Step::Leave));
        assert_eq!(step(Level::Top, "exit"), Ok(Step::Quit));
    }

    #[test]
    fn missing_commands_say_what_to_use() {
        assert!(step(Level::Top, "history").unwrap_err().contains("events"));
        assert!(step(Level::Resource, "un web").unwrap_err().contains("no command 'un'"));
        assert!(step(Level::Resource, "strat web").unwrap_err().contains("did you mean 'start'"));
    }
}
