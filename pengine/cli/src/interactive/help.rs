//! The lists of commands that `help` shows.

use clap::Command;

use super::level::Level;
use super::step::general_commands;
use super::vocabulary::own_commands;

/// The commands of a level, one in a line.
pub(super) fn commands(program: &Command, level: Level) -> String {
    let own: Vec<(&str, &str)> = own_commands(level).collect();
    let mut path = level.prefix().iter();
    let parent = path.try_fold(program, |command, name| command.find_subcommand(name));
    let shared = parent.into_iter().flat_map(Command::get_subcommands);
    let shared = shared.filter(|command| !command.is_hide_set() && !matches!(command.get_name(), "shell" | "help"));
    let mut lines: Vec<(String, String)> = shared
        .filter(|command| own.iter().all(|(name, _)| *name != command.get_name()))
        .map(|command| (command.get_name().to_owned(), command.get_about().map(ToString::to_string).unwrap_or_default()))
        .collect();
    lines.extend(own.iter().chain(general_commands()).map(|(name, help)| ((*name).to_owned(), (*help).to_owned())));
    let width = lines.iter().map(|(name, _)| name.len()).max().unwrap_or_default();
    lines.iter().map(|(name, help)| format!("  {name:width$}  {help}\n")).collect()
}
