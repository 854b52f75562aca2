//! The commands for remedies: those of `pengine`, or those of Pacemaker's tools.

use crate::analysis::explain::{Change, Measure, NewConstraint, Spot, Tool, ValueList};
use crate::base::shell::shell_word;
use crate::cib::{Escaped, KnownOption};

/// What stands between two commands in a line that can be pasted into a shell.
pub(super) const AND: &str = " && ";

/// One of three commands, for `pengine`, `pcs` and `crm`. Each `{N}` stands for an argument.
fn choose(tool: Tool, [pengine, pcs, crm]: [&str; 3], arguments: &[&str]) -> String {
    let pattern = match tool {
        Tool::Pengine | Tool::Library => pengine,
        Tool::Pcs => pcs,
        Tool::Crm => crm,
    };
    let word = |word: &str| {
        let filled = word.split(['{', '}']).enumerate().map(|(at, piece)| match at % 2 {
            1 => piece.parse().ok().and_then(|position: usize| arguments.get(position).copied()).unwrap_or_default(),
            _ => piece,
        });
        shell_word(&filled.collect::<String>()).into_owned()
    };
    pattern.split(' ').map(word).collect::<Vec<_>>().join(" ")
}

pub(super) fn cleanup(tool: Tool, resource: &str, node: &str) -> String {
    if tool == Tool::Library {
        return format!("Change::cleanup({resource:?})");
    }
    choose(
        tool,
        ["pengine resource cleanup {0} {1}", "pcs resource cleanup {0} node={1}", "crm resource cleanup {0} {1}"],
        &[resource, node],
    )
}

pub(super) fn refresh(tool: Tool, resource: &str) -> String {
    if tool == Tool::Library {
        return format!("Change::refresh({resource:?})");
    }
    choose(tool, ["pengine resource refresh {0}", "pcs resource refresh {0}", "crm resource refresh {0}"], &[resource])
}

pub(in crate::report) fn confirm_off(tool: Tool, node: &str) -> String {
    if tool == Tool::Library {
        return format!("Change::confirm_off({node:?})");
    }
    choose(tool, ["pengine node confirm-off {0}", "pcs stonith confirm {0}", "stonith_admin --confirm {0}"], &[node])
}

pub(super) fn remove_node(tool: Tool, node: &str) -> String {
    if tool == Tool::Library {
        return format!("Change::remove({node:?})");
    }
    choose(tool, ["pengine node remove {0}", "pcs cluster node clear {0}", "crm_node --force --remove {0}"], &[node])
}

/// Calls an agent with `start`, `stop` or `monitor`, and bypasses the cluster.
pub(super) fn run_by_hand(tool: Tool, resource: &str, action: &str) -> String {
    let (forced, general) = (if action == "monitor" { "check" } else { action }, "crm_resource --resource {0} --force-{2} -VV");
    choose(tool, [general, "pcs resource debug-{1} {0} --full", general], &[resource, action, forced])
}

pub(super) fn set_attribute(tool: Tool, node: &str, name: &str) -> String {
    if tool == Tool::Library {
        return format!("Change::attribute({node:?}, {name:?}, Some(VALUE))");
    }
    let patterns =
        ["pengine node attribute set {0} {1} VALUE", "pcs node attribute {0} {1}=VALUE", "crm node attribute {0} set {1} VALUE"];
    choose(tool, patterns, &[node, name])
}

pub(super) fn list_devices(tool: Tool) -> String {
    choose(tool, ["pengine agent list", "pcs stonith list", "crm ra list stonith"], &[])
}

/// The element whose XML attribute a step sets, and the same as an argument of `configure set`.
fn own_value(step: &Measure) -> Option<(&str, String)> {
    let Measure::SetValue { owner, list: ValueList::Own, name, value: Some(value) } = step else { return None };
    Some((owner, format!("{owner}.{name}={value}")))
}

/// The commands for a remedy, if each of its steps has one. `then` stands between two commands.
pub(super) fn commands(tool: Tool, measure: &Measure, spots: &[Spot], then: &str) -> Option<String> {
    if tool == Tool::Library {
        return None;
    }
    let mut lines: Vec<String> = Vec::new();
    let mut follows_start = false;
    let mut steps = measure.steps().iter().zip(spots).peekable();
    while let Some((step, spot)) = steps.next() {
        // Between two commands, a constraint that is turned round would name one resource twice, and be refused.
        if let Some((owner, first)) = own_value(step).filter(|_| tool == Tool::Pengine)
            && let Some((_, second)) = steps.peek().and_then(|(next, _)| own_value(next)).filter(|(same, _)| *same == owner)
        {
            lines.push(choose(tool, ["pengine configure set {0} {1}"; 3], &[&first, &second]));
            follows_start = false;
            steps.next();
            continue;
        }
        let special = special_command(tool, step, spot, then);
        let started = match step {
            Measure::Change { change: Change::Start { resource } } if special.is_none() => Some(resource),
            _ => None,
        };
        match (started, lines.last_mut()) {
            // One command starts several resources.
            (Some(resource), Some(line)) if follows_start => *line = format!("{line} {}", shell_word(resource)),
            _ => lines.push(special.or_else(|| command(tool, step, spot, then))?),
        }
        follows_start = started.is_some();
    }
    Some(lines.join(then))
}

/// The command for a value that the usual command of `pcs` or `crm` would miss.
fn special_command(tool: Tool, measure: &Measure, spot: &Spot, then: &str) -> Option<String> {
    let line = |pattern: &str, arguments: &[&str]| choose(tool, [pattern; 3], arguments);
    let (owner, name, value) = match measure {
        Measure::Change { change: Change::Start { resource } } => (resource.as_str(), "target-role", "Started"),
        Measure::Change { change: Change::Manage { resource } } => (resource.as_str(), "is-managed", "true"),
        Measure::Change { change: Change::LeaveStandby { node } } => (node.as_str(), "standby", ""),
        Measure::Change { change: Change::LeaveMaintenance { node } } => (node.as_str(), "maintenance", ""),
        Measure::SetMeta { resource, name, value } => (resource.as_str(), name.as_str(), value.as_str()),
        Measure::SetDefault { name, value } => ("", name.as_str(), value.as_str()),
        _ => return None,
    };
    match (tool, spot) {
        (Tool::Pcs, Spot::Device) if name == "target-role" => Some(line("pcs stonith enable {0}", &[owner])),
        (Tool::Pcs, Spot::Bundle) => Some(line("pcs resource bundle update {0} meta {1}={2}", &[owner, name, value])),
        (Tool::Pcs, Spot::Inherited) => Some(line("pcs resource meta {0} {1}={2}", &[owner, name, value])),
        // crm reaches all sets, except with 'resource meta'.
        (_, Spot::Pairs(ids)) if tool == Tool::Pcs || tool == Tool::Crm && matches!(measure, Measure::SetMeta { .. }) => {
            let set =
                |id: &String| line("cibadmin --modify --xml-text {0}", &[&format!(r#"<nvpair id="{id}" value="{value}"/>"#)]);
            Some(ids.iter().map(set).collect::<Vec<_>>().join(then))
        }
        (Tool::Pcs | Tool::Crm, Spot::Transient { is_permanent_too }) => {
            let transient = line("crm_attribute --node {0} --name {1} --delete --lifetime reboot", &[owner, name]);
            let permanent = command(tool, measure, spot, then).filter(|_| *is_permanent_too);
            Some([transient].into_iter().chain(permanent).collect::<Vec<_>>().join(then))
        }
        _ => None,
    }
}

/// The usual command for a single change, if there is one.
fn command(tool: Tool, measure: &Measure, spot: &Spot, then: &str) -> Option<String> {
    let choose = |patterns: [&str; 3], arguments: &[&str]| Some(choose(tool, patterns, arguments));
    match measure {
        Measure::SetOption { name, value } => {
            // Only the newest Pacemaker knows the new name.
            let old_name = KnownOption::named(name).and_then(|option| option.old_name);
            let name = old_name.filter(|_| tool != Tool::Pengine && *spot != Spot::NewName).unwrap_or(name);
            choose(["pengine property {0}={1}", "pcs property set {0}={1}", "crm configure property {0}={1}"], &[name, value])
        }
        Measure::SetDefault { name, value } => choose(
            [
                "pengine configure rsc_defaults {0}={1}",
                "pcs resource defaults update {0}={1}",
                "crm configure rsc_defaults {0}={1}",
            ],
            &[name, value],
        ),
        Measure::SetMeta { resource, name, value }
            if tool == Tool::Pengine && (&**name, &**value) == ("maintenance", "false") =>
        {
            choose(["pengine resource maintenance {0} off"; 3], &[resource])
        }
        Measure::CleanupEverywhere { resource } => {
            choose(["pengine resource cleanup {0}", "pcs resource cleanup {0}", "crm resource cleanup {0}"], &[resource])
        }
        Measure::ClearMoves { resource } => {
            choose(["pengine resource clear {0}", "pcs resource clear {0}", "crm resource clear {0}"], &[resource])
        }
        Measure::ConfirmOff { node } => Some(confirm_off(tool, node)),
        Measure::SetMeta { resource, name, value } => choose(
            ["pengine resource meta {0} {1} {2}", "pcs resource meta {0} {1}={2}", "crm resource meta {0} set {1} {2}"],
            &[resource, name, value],
        ),
        Measure::ActivateTicket { ticket } => {
            let pacemaker = "crm_ticket --ticket {0} --activate";
            choose(["pengine ticket activate {0}", pacemaker, pacemaker], &[ticket])
        }
        Measure::StopChecks { constraint, cleanup: Change::Cleanup { resource, node } } if tool == Tool::Pengine => {
            let first = choose(["pengine configure set {0}.resource-discovery never"; 3], &[constraint])?;
            Some(format!("{first}{then}{}", cleanup(tool, resource, node)))
        }
        Measure::SetValue { owner, list, name, value } => value_command(tool, (owner, *list, name), value.as_deref(), spot, then),
        Measure::SetTransient { node, name, value: Some(value) } => {
            let pacemaker = "crm_attribute --node {0} --name {1} --update {2} --lifetime reboot";
            choose(["pengine node attribute set {0} {1} {2} --lifetime reboot", pacemaker, pacemaker], &[node, name, value])
        }
        Measure::SetTransient { node, name, value: None } => {
            let pacemaker = "crm_attribute --node {0} --name {1} --delete --lifetime reboot";
            choose(["pengine node attribute delete {0} {1} --lifetime reboot", pacemaker, pacemaker], &[node, name])
        }
        Measure::Add { id, constraint } => Some(constraint_command(tool, id, constraint)),
        Measure::StopChecks { .. } | Measure::SetPriorities { .. } | Measure::Several { .. } => None,
        Measure::SetPromotionScore { resource, node, score } => {
            let pacemaker = "crm_attribute --node {0} --name master-{1} --update {2} --lifetime reboot";
            let patterns = ["pengine node attribute set {0} master-{1} {2} --lifetime reboot", pacemaker, pacemaker];
            choose(patterns, &[node, resource, &score.to_string()])
        }
        Measure::Change { change } => match change {
            Change::Cleanup { resource, node } => Some(cleanup(tool, resource, node)),
            Change::LeaveStandby { node } => {
                choose(["pengine node online {0}", "pcs node unstandby {0}", "crm node online {0}"], &[node])
            }
            Change::LeaveMaintenance { node } => {
                choose(["pengine node maintenance {0} off", "pcs node unmaintenance {0}", "crm node ready {0}"], &[node])
            }
            Change::Manage { resource } => {
                choose(["pengine resource manage {0}", "pcs resource manage {0}", "crm resource manage {0}"], &[resource])
            }
            Change::Start { resource } => {
                choose(["pengine resource start {0}", "pcs resource enable {0}", "crm resource start {0}"], &[resource])
            }
            Change::Grant { ticket } => {
                let pacemaker = "crm_ticket --ticket {0} --grant --force";
                choose(["pengine ticket grant {0}", pacemaker, pacemaker], &[ticket])
            }
            Change::Remove { constraint } => {
                choose(["pengine configure delete {0}", "pcs constraint delete {0}", "crm configure delete {0}"], &[constraint])
            }
            Change::Prefer { resource, node, score } => choose(
                [
                    "pengine configure location {0}-on-{1} {0} {2}: {1}",
                    "pcs constraint location {0} prefers {1}={2}",
                    "crm configure location {0}-on-{1} {0} {2}: {1}",
                ],
                &[resource, node, &score.to_string()],
            ),
            Change::Online { .. } | Change::Quorum | Change::Recover { .. } | Change::Enlarge { .. } => None,
        },
    }
}

/// The command that sets or removes a value. Pacemaker's own tools do that in the same way for users of `pcs` and `crm`.
fn value_command(
    tool: Tool,
    (owner, list, name): (&str, ValueList, &str),
    value: Option<&str>,
    spot: &Spot,
    then: &str,
) -> Option<String> {
    let line = |pattern: &str, arguments: &[&str]| choose(tool, [pattern; 3], arguments);
    if tool == Tool::Pengine {
        let list = match list {
            ValueList::Own => "",
            ValueList::Meta => "meta.",
            ValueList::Parameters if matches!(spot, Spot::Element { name, .. } if name == "node") => "attributes.",
            ValueList::Parameters => "params.",
            ValueList::Utilization => "utilization.",
        };
        let path = format!("{owner}.{list}{name}");
        return Some(match value {
            // The command would take a negative score for an option.
            Some(value) if value.starts_with('-') => line("pengine configure set {0} -- {1}", &[&path, value]),
            Some(value) => line("pengine configure set {0} {1}", &[&path, value]),
            None => line("pengine configure unset {0}", &[&path]),
        });
    }
    let Spot::Element { name: element, pairs } = spot else { return None };
    let of_pair = |id: &String| match value {
        Some(value) => line("cibadmin --modify --xml-text {0}", &[&format!(r#"<nvpair id="{id}" value="{}"/>"#, Escaped(value))]),
        None => line("cibadmin --delete --xml-text {0}", &[&format!(r#"<nvpair id="{id}"/>"#)]),
    };
    let utilization = if list == ValueList::Utilization { " --utilization" } else { "" };
    Some(match (value, list) {
        _ if !pairs.is_empty() => pairs.iter().map(of_pair).collect::<Vec<_>>().join(then),
        (Some(value), ValueList::Own) if element == "meta_attributes" => {
            let pair = format!(r#"<nvpair id="{owner}-{name}" name="{name}" value="{}"/>"#, Escaped(value));
            line("cibadmin --modify --xml-text {0}", &[&format!(r#"<{element} id="{owner}">{pair}</{element}>"#)])
        }
        (Some(value), ValueList::Own) => {
            line("cibadmin --modify --xml-text {0}", &[&format!(r#"<{element} id="{owner}" {name}="{}"/>"#, Escaped(value))])
        }
        (Some(value), _) if element == "node" => {
            line("crm_attribute --node {0} --name {1} --update {2}", &[owner, name, value]) + utilization
        }
        _ => return None,
    })
}

fn constraint_command(tool: Tool, id: &str, constraint: &NewConstraint) -> String {
    let either = |pcs: &str, language: &str, arguments: &[&str]| {
        choose(tool, [&format!("pengine configure {language}"), pcs, &format!("crm configure {language}")], arguments)
    };
    match constraint {
        NewConstraint::Location { resource, is_promoted, node, score } => {
            let (pcs, language) = match is_promoted {
                true => (
                    "pcs constraint location {1} rule id={0} role=Promoted score={3} #uname eq {2}",
                    "location {0} {1} role=Promoted {3}: {2}",
                ),
                false if score.is_negative() => ("pcs constraint location {1} avoids {2}", "location {0} {1} {3}: {2}"),
                false => ("pcs constraint location {1} prefers {2}={3}", "location {0} {1} {3}: {2}"),
            };
            either(pcs, language, &[id, resource, node, &score.to_string()])
        }
        NewConstraint::Colocation { resource, with, with_promoted, score } => {
            let (word, suffix) = if *with_promoted { ("Promoted ", ":Promoted") } else { ("", "") };
            let pcs = format!("pcs constraint colocation add {{1}} with {word}{{2}} score={{3}}");
            either(&pcs, &format!("colocation {{0}} {{3}}: {{1}} {{2}}{suffix}"), &[id, resource, with, &score.to_string()])
        }
        NewConstraint::Order { first, first_action, then, then_action, is_symmetrical } => {
            let option = if *is_symmetrical { "" } else { " symmetrical=false" };
            let (pcs, language) = ("pcs constraint order {2} {1} then {4} {3}", "order {0} Mandatory: {1}:{2} {3}:{4}");
            either(pcs, language, &[id, first, first_action, then, then_action]) + option
        }
    }
}
