//! Groups the commands in the help, and leads from the words of `pcs` and `crm` to them.

use clap::Command;
use clap::error::{ContextKind, ContextValue};

pub(super) const PRACTICE: &str = "To try things without a cluster, run 'pengine console --practice'. It runs one in memory.";

/// A heading, and the names of its commands.
type Group = (&'static str, &'static [&'static str]);

const MAIN: &[Group] = &[
    ("Daily work", &["status", "resource", "node", "explain", "history", "events", "console"]),
    ("Configuration", &["configure", "property", "ticket", "agent", "cib"]),
    ("Checks and simulations", &["check", "audit", "test", "simulate", "report"]),
    ("Setup and migration", &["cluster", "postgresql", "convert", "shell", "crm_mon"]),
    ("Help", &["completions", "manual"]),
];

const CONFIGURE: &[Group] = &[
    ("Look", &["show", "verify", "log", "diff", "save"]),
    ("Change", &["edit", "apply", "load", "set", "unset", "rename", "delete", "undo"]),
    ("Resources", &["primitive", "group", "modgroup", "clone", "ms", "bundle", "monitor", "rsc_template", "tag"]),
    ("Constraints", &["location", "colocation", "order", "rsc_ticket"]),
    ("Cluster", &["property", "rsc_defaults", "op_defaults", "node", "fencing_topology", "alert", "xml"]),
    ("Access control", &["role", "acl_target", "acl_group"]),
];

/// Commands of other programs that have no equal here, each with what to use.
const TIPS: &[(&str, &str)] = &[
    ("config", "'pengine configure show' shows the configuration"),
    ("constraint", "'pengine configure location', 'colocation' and 'order' add constraints"),
    ("constraints", "'pengine configure show related:RESOURCE' shows the constraints of a resource"),
    ("show", "'pengine configure show ID' shows a part of the configuration, and 'pengine status' the state"),
    ("locate", "'pengine resource list RESOURCE' shows where a resource runs"),
    ("stonith", "'pengine resource create ID stonith:AGENT' adds a fence device, and 'pengine node fence NODE' fences a node"),
    ("fence", "'pengine node fence NODE' fences a node"),
    ("standby", "'pengine node standby NODE' puts a node in standby"),
    ("quorum", "'pengine status' shows whether the cluster has quorum"),
    ("maintenance", "'pengine property maintenance-mode=true' puts the whole cluster in maintenance mode"),
    ("update", "'pengine resource param RESOURCE NAME=VALUE' changes a parameter"),
    (
        "defaults",
        "'pengine configure rsc_defaults NAME=VALUE' sets a default for all resources, and 'op_defaults' for all operations",
    ),
    ("status", "'pengine status' shows the nodes, the resources and their problems"),
    (
        "debug-start",
        "'pengine explain RESOURCE' shows why a start has failed, and 'crm_resource --force-start -r RESOURCE' calls the agent",
    ),
    ("debug-stop", "'crm_resource --force-stop -r RESOURCE' calls the agent without the cluster"),
    ("debug-monitor", "'crm_resource --force-check -r RESOURCE' calls the agent without the cluster"),
    ("practice", "'pengine console --practice' runs a cluster in memory"),
    ("ra", "'pengine agent list' lists the agents"),
    ("describe", "'pengine agent show AGENT' describes an agent"),
];

/// Lists the commands of the program, and those of `configure`, in groups.
pub(super) fn with_groups(program: Command) -> Command {
    grouped(program, MAIN).mut_subcommand("configure", |configure| grouped(configure, CONFIGURE))
}

/// Clap has headings only for options, so the list of commands becomes a part of the template.
fn grouped(command: Command, groups: &[Group]) -> Command {
    let styles = command.get_styles();
    let (header, literal) = (styles.get_header(), styles.get_literal());
    let width = groups.iter().flat_map(|(_, names)| *names).map(|name| name.len()).max().unwrap_or(0);
    let line = |name: &&str| {
        let about = command.find_subcommand(name)?.get_about()?;
        Some(format!("  {literal}{name:width$}{literal:#}  {about}\n"))
    };
    let section = |(heading, names): &Group| {
        format!("{header}{heading}:{header:#}\n{}\n", names.iter().filter_map(line).collect::<String>())
    };
    let commands: String = groups.iter().map(section).collect();
    let template = format!(
        "{{about-with-newline}}\n{{usage-heading}} {{usage}}\n\n{commands}{header}Options:{header:#}\n{{options}}{{after-help}}"
    );
    command.help_template(template)
}

/// Replaces the guess at a misspelt command if the word is known from another program.
pub(super) fn with_tip(mut error: clap::Error) -> clap::Error {
    let Some(ContextValue::String(word)) = error.get(ContextKind::InvalidSubcommand) else { return error };
    if let Some((_, tip)) = TIPS.iter().find(|(known, _)| known == word) {
        error.remove(ContextKind::SuggestedSubcommand);
        error.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![(*tip).into()]));
    }
    error
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use clap::CommandFactory;

    use super::*;

    #[test]
    fn each_command_is_in_a_group() {
        let program = crate::Cli::command();
        for (command, groups) in [(Some(&program), MAIN), (program.find_subcommand("configure"), CONFIGURE)] {
            let names: BTreeSet<&str> = command.into_iter().flat_map(Command::get_subcommands).map(Command::get_name).collect();
            assert_eq!(names, groups.iter().flat_map(|(_, names)| *names).copied().collect());
        }
    }
}
