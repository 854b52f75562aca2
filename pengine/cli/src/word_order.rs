//! Tells options from the other words of a command. A word that begins with a dash is an option, unless it is a negative value or
//! follows `--`.

use std::ffi::OsString;

use clap::{Arg, Command};

/// All words after this one are values.
pub(super) const END_OF_OPTIONS: &str = "--";

/// Whether a word is an option, known or not. `-5`, `-inf` and `-INFINITY:` are values, and `-` is a standard stream.
pub(super) fn is_option(word: &str) -> bool {
    let Some(rest) = word.strip_prefix('-').filter(|rest| !rest.is_empty()) else { return false };
    let score = rest.split(':').next().unwrap_or(rest);
    !rest.starts_with(|sign: char| sign.is_ascii_digit())
        && !["inf", "infinity"].iter().any(|name| score.eq_ignore_ascii_case(name))
}

/// The option that a word names in one of some commands.
fn option_in<'c>(commands: &[&'c Command], word: &str) -> Option<&'c Arg> {
    let mut known = commands.iter().rev().flat_map(|command| command.get_arguments());
    match word.strip_prefix("--") {
        Some(long) => known.find(|arg| arg.get_long() == long.split('=').next()),
        None => known.find(|arg| arg.get_short().is_some_and(|letter| word.strip_prefix('-') == Some(&letter.to_string()))),
    }
}

/// Whether the word after an option is its value.
fn takes_next(commands: &[&Command], word: &str) -> bool {
    !word.contains('=') && option_in(commands, word).is_some_and(|arg| arg.get_action().takes_values())
}

/// The arguments of a command by their kinds, each in the order in which they were typed.
#[derive(Debug)]
pub(super) struct Sorted<W> {
    pub(super) words: Vec<W>,
    /// With their values. They may be unknown.
    pub(super) options: Vec<W>,
    /// [`END_OF_OPTIONS`] and the words after it.
    pub(super) literal: Vec<W>,
}

impl<W: AsRef<std::ffi::OsStr> + Clone> Sorted<W> {
    /// The commands say which options take a value.
    pub(super) fn of(commands: &[&Command], arguments: &[W]) -> Self {
        let (mut sorted, mut rest) = (Self { words: Vec::new(), options: Vec::new(), literal: Vec::new() }, arguments.iter());
        while let Some(argument) = rest.next() {
            let text = argument.as_ref().to_string_lossy();
            if text == END_OF_OPTIONS {
                sorted.literal = std::iter::once(argument).chain(rest.by_ref()).cloned().collect();
            } else if is_option(&text) {
                sorted.options.push(argument.clone());
                if takes_next(commands, &text) {
                    sorted.options.extend(rest.next().cloned());
                }
            } else {
                sorted.words.push(argument.clone());
            }
        }
        sorted
    }
}

/// Orders a command line so that clap reads it by that rule, and judges each option itself. Clap knows no `-inf`, so the words of a
/// command that allows negative numbers go behind `--`. Options before the name of their command go behind it.
pub(super) fn for_clap(program: &Command, arguments: &[OsString]) -> Vec<OsString> {
    let (mut command, mut path, mut rest) = (program, vec![program], arguments.iter());
    let mut ordered: Vec<OsString> = rest.next().cloned().into_iter().collect();
    let mut early = Vec::new();
    while command.has_subcommands() {
        let Some(argument) = rest.next() else { return arguments.to_vec() };
        let text = argument.to_string_lossy();
        if let Some(found) = command.find_subcommand(&*text) {
            command = found;
            path.push(found);
            ordered.push(argument.clone());
        } else if option_in(&path, &text).is_some() {
            ordered.push(argument.clone());
            if takes_next(&path, &text) {
                ordered.extend(rest.next().cloned());
            }
        } else if text.starts_with("--") {
            early.push(argument.clone());
        } else {
            return arguments.to_vec();
        }
    }
    // An option that is parted from its value would take another word.
    let is_whole = |word: &str| option_in(&[command], word).is_some() && !takes_next(&[command], word);
    if !early.iter().all(|option| is_whole(&option.to_string_lossy())) {
        return arguments.to_vec();
    }
    ordered.extend(early);
    let Sorted { words, options, literal } = Sorted::of(&path, rest.as_slice());
    let has_negative = words.iter().any(|word| word.as_encoded_bytes().starts_with(b"-"));
    if has_negative && command.get_positionals().any(Arg::is_allow_negative_numbers_set) {
        ordered.extend(options.into_iter().chain([END_OF_OPTIONS.into()]).chain(words).chain(literal.into_iter().skip(1)));
    } else {
        ordered.extend(rest.cloned());
    }
    ordered
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use clap::CommandFactory;
    use clap::error::ErrorKind;

    use super::*;
    use crate::Cli;

    fn parse(program: &mut Command, line: &str) -> Result<clap::ArgMatches, clap::Error> {
        let arguments: Vec<OsString> = line.split_whitespace().map(OsString::from).collect();
        let ordered = for_clap(program, &arguments);
        program.try_get_matches_from_mut(ordered)
    }

    /// A line for each command, with a value for each of its places.
    fn lines(command: &Command, start: &str) -> Vec<String> {
        let line = format!("{start} {}", command.get_name());
        if command.has_subcommands() {
            return command.get_subcommands().flat_map(|below| lines(below, &line)).collect();
        }
        let value = |arg: &Arg| arg.get_possible_values().first().map_or("1".to_owned(), |value| value.get_name().to_owned());
        vec![command.get_positionals().fold(line, |line, arg| format!("{line} {}", value(arg)))]
    }

    /// Nothing is carried out before a command line is parsed.
    #[test]
    fn each_command_refuses_an_unknown_option_in_each_position() {
        let mut program = Cli::command();
        let mut all = lines(&program, "");
        // These two pass their words on, to the other commands and to another program.
        all.retain(|line| !matches!(line.split_whitespace().nth(1), Some("shell" | "console")));
        assert!(all.len() > 80, "{all:?}");
        all.extend(
            ["resource create a Dummy b=1 op monitor interval=1", "configure location a b rule -inf: c eq -5"]
                .map(|line| format!("pengine {line}")),
        );
        for line in all {
            let words: Vec<&str> = line.split_whitespace().collect();
            for (position, option) in
                (1..=words.len()).flat_map(|position| ["--dryrun", "--no=1", "-Ä"].map(|word| (position, word)))
            {
                let wrong = [&words[..position], &[option], &words[position..]].concat().join(" ");
                let error = parse(&mut program, &wrong).err().map(|error| error.kind());
                assert_eq!(error, Some(ErrorKind::UnknownArgument), "{wrong}");
            }
        }
    }

    #[test]
    fn options_stand_anywhere_among_negative_values() {
        let words = ["configure", "location", "a", "b", "-inf:", "-5", "-INFINITY"];
        for position in 0..=words.len() {
            let line = [&["pengine"], &words[..position], &["--dry-run"], &words[position..], &["-x", "f", "--", "-y"]].concat();
            let matches = parse(&mut Cli::command(), &line.join(" ")).unwrap();
            let matches = matches.subcommand().unwrap().1.subcommand().unwrap().1;
            assert!(matches.get_flag("dry_run"));
            assert_eq!(
                Vec::from_iter(matches.get_many::<String>("words").unwrap()),
                ["a", "b", "-inf:", "-5", "-INFINITY", "-y"]
            );
        }
    }
}
