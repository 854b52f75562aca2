//! The options `--include` and `--exclude`. They apply in the order of the command line.

use clap::{Arg, ArgAction, ArgMatches, Args, Command, Error, FromArgMatches};

use pengine::report::monitor::{Section, View};

/// The lists of sections, each with a flag: true for `--include`, false for `--exclude`.
#[derive(Debug, Clone, Default)]
pub struct Choices(Vec<(bool, String)>);

const NAMES: [(&str, &[Section]); 20] = [
    ("all", &Section::ALL),
    ("attributes", &[Section::Attributes]),
    ("bans", &[Section::Bans]),
    ("counts", &[Section::Counts]),
    ("dc", &[Section::Dc]),
    ("failcounts", &[Section::Failcounts]),
    ("failures", &[Section::Failures]),
    // The CIB has no history of fencing. The tool `crm_mon` asks the daemon for it.
    ("fencing", &[]),
    ("fencing-failed", &[]),
    ("fencing-pending", &[]),
    ("fencing-succeeded", &[]),
    ("maint-mode", &[Section::MaintMode]),
    ("nodes", &[Section::Nodes]),
    ("operations", &[Section::Operations]),
    ("options", &[Section::Options]),
    ("resources", &[Section::Resources]),
    ("stack", &[Section::Stack]),
    ("summary", &Section::SUMMARY),
    ("tickets", &[Section::Tickets]),
    ("times", &[Section::Times]),
];

impl Choices {
    pub(super) fn fencing_level(&self) -> Option<i64> {
        let names = self.0.iter().flat_map(|(is_included, list)| list.split(',').map(move |name| (name, *is_included)));
        let mut levels = names.filter_map(|choice| match choice {
            ("all" | "fencing" | "fencing-succeeded", true) => Some(2),
            ("fencing-failed" | "fencing-pending", true) => Some(1),
            ("all" | "fencing", false) | ("none", true) => Some(0),
            _ => None,
        });
        levels.next_back()
    }

    fn arguments() -> [Arg; 2] {
        let argument = |name: &'static str, letter, help: &'static str| {
            Arg::new(name).short(letter).long(name).value_name("SECTIONS").action(ArgAction::Append).help(help)
        };
        [
            argument("include", 'I', "Also show these sections, separated by commas; all, none and default are possible, too"),
            argument("exclude", 'U', "Leave out these sections"),
        ]
    }
}

impl Args for Choices {
    fn augment_args(command: Command) -> Command {
        command.args(Self::arguments())
    }

    fn augment_args_for_update(command: Command) -> Command {
        Self::augment_args(command)
    }
}

impl FromArgMatches for Choices {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Self, Error> {
        let mut found: Vec<(usize, bool, String)> = Vec::new();
        for (name, is_included) in [("include", true), ("exclude", false)] {
            let places = matches.indices_of(name).into_iter().flatten();
            let lists = matches.get_many::<String>(name).into_iter().flatten();
            found.extend(places.zip(lists).map(|(place, list)| (place, is_included, list.clone())));
        }
        found.sort();
        Ok(Self(found.into_iter().map(|(_, is_included, list)| (is_included, list)).collect()))
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), Error> {
        *self = Self::from_arg_matches(matches)?;
        Ok(())
    }
}

/// Applies the options to the sections of a view.
pub(super) fn apply_choices(choices: &Choices, defaults: &[Section], view: &mut View) -> Result<(), String> {
    for (is_included, list) in &choices.0 {
        for name in list.split(',') {
            // Excluding `none` means including `all`, and the other way round.
            let (name, is_included) = if name == "none" { ("all", !is_included) } else { (name, *is_included) };
            if let Some(prefix) = name.strip_prefix("bans:").filter(|_| is_included) {
                view.ban_prefix = prefix.to_owned();
                view.sections.insert(Section::Bans);
                continue;
            }
            if name == "default" {
                view.sections = defaults.iter().copied().collect();
                continue;
            }
            let Some((_, sections)) = NAMES.iter().find(|(known, _)| *known == name) else {
                let known: Vec<&str> = NAMES.iter().map(|(name, _)| *name).chain(["default", "none", "bans:PREFIX"]).collect();
                return Err(format!("there is no section '{name}'; known: {}", known.join(", ")));
            };
            match is_included {
                true => view.sections.extend(*sections),
                false => view.sections.retain(|section| !sections.contains(section)),
            }
        }
    }
    Ok(())
}
