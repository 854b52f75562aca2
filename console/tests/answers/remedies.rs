//! Each remedy works: after the printed command the wish holds, and nothing else is lost unless the text has said so.

use fastrand::Rng;
use pengine_practice::Places;

use super::predictions::{Story, lost, primaries};
use super::reading::{commands, named};
use super::subjects::Names;
use super::{Findings, LeftOut, Live, Subject};

pub fn judge(subject: &Subject, live: &Live, story: &Story, chance: &mut Rng, found: &mut Findings) -> Result<(), LeftOut> {
    let before = &story.after;
    // No command helps a node that is off, and none is suggested for a resource that counts as healthy.
    if story.is_unnoticed || story.event.failed_nodes().iter().any(|node| before.contains_key(node)) {
        return Ok(());
    }
    let missing = chance.choice(story.missing(subject));
    let name = missing.clone().or_else(|| chance.choice(before.keys()).cloned()).unwrap();
    let mut others = subject.nodes();
    others.retain(|node| !before[&name].contains_key(node) && !story.event.failed_nodes().contains(node));
    // The resource of a bundle runs on a node of its own, wherever its container is.
    if subject.elements("bundle").any(|bundle| subject.members(bundle.id().unwrap()).contains(&name)) {
        others.clear();
    }
    let wish = match (&missing, chance.choice(others)) {
        (Some(_), _) if before[&name].is_empty() => Wish::Running,
        (Some(_), _) => Wish::Promoted,
        (None, Some(node)) => Wish::On(node),
        (None, None) => return Ok(()),
    };
    let is_expectation = missing.is_none() || chance.u8(..3) == 0;
    let question = if is_expectation { format!("--expect '{name} {}'", wish.words()) } else { name.clone() };
    let text = live.program.run(&format!("pengine explain -L {question}")).text;
    let mut commands = commands(&text);
    // Nobody repairs anything here.
    commands.retain(|(_, result)| !result.starts_with("after "));
    let Some((command, result)) = chance.choice(commands) else { return Ok(()) };
    let command = if text.contains("needs --force") { forced(&command) } else { command };
    let made = live.program.run(&command);
    let after = live.settle()?;
    let details = || format!("{question}: {command} -> {result}\n  {}  {before:?}\n  {after:?}", made.errors);
    println!("{} has tried a remedy", subject.name);
    found.require(made.is_success && wish.holds(&after, &name), "4 wish", details);
    let mut harmed = lost(before, &after);
    if !result.contains("without this dependency") {
        harmed.extend(&astray(subject, &after) - &astray(subject, before));
    }
    found.require(harmed.is_subset(&named(subject, &result)), "4 harm", details);
    Ok(())
}

fn forced(commands: &str) -> String {
    let force = |one: &str| if one.contains(" -- ") { one.replace(" -- ", " --force -- ") } else { format!("{one} --force") };
    Vec::from_iter(commands.split(" && ").map(force)).join(" && ")
}

enum Wish {
    Running,
    Promoted,
    On(String),
}

impl Wish {
    fn words(&self) -> String {
        match self {
            Self::Running => "running".to_owned(),
            Self::Promoted => "promoted".to_owned(),
            Self::On(node) => format!("also on {node}"),
        }
    }

    fn holds(&self, places: &Places, name: &str) -> bool {
        match self {
            Self::Running => !places[name].is_empty(),
            Self::Promoted => !primaries(places, name).is_empty(),
            Self::On(node) => places[name].contains_key(node),
        }
    }
}

/// The services that run away from the primary that the original configuration has tied them to.
fn astray(subject: &Subject, places: &Places) -> Names {
    let ties = subject.elements("rsc_colocation");
    let ties = ties
        .filter(|tie| tie.attr("score") == Some("INFINITY") && matches!(tie.attr("with-rsc-role"), Some("Promoted" | "Master")));
    ties.flat_map(|tie| {
        let [followers, leaders] = ["rsc", "with-rsc"].map(|name| subject.members(tie.attr(name).unwrap()));
        let allowed: Names = leaders.iter().flat_map(|leader| primaries(places, leader)).collect();
        followers.into_iter().filter(move |name| places[name].keys().any(|node| !allowed.contains(node)))
    })
    .collect()
}
