//! The plan, the state and the result of a roll, for people.

use pengine::outcome::{Outcome, Tense};
use pengine::report::fold_long_lines;
use pengine::roll::Turn;
use pengine::shell_word;
use pengine_control::NodeStatus;

use super::super::patience::items;
use super::record::{Phase, Record, Task};

impl Task {
    /// The command line for it.
    pub(super) fn line(&self) -> String {
        let options = [self.reboots.then_some("--reboot"), (!self.command.is_empty()).then_some("--")].into_iter().flatten();
        let words: Vec<_> = options.map(Into::into).chain(self.command.iter().map(|word| shell_word(word))).collect();
        format!("pengine cluster roll {}", words.join(" "))
    }
}

pub(super) fn plan(turns: &[Turn]) -> String {
    let lines = turns.iter().zip(1..).flat_map(|(turn, number)| {
        let effects = turn.effect_texts();
        [format!("\n  {number}. {}", turn.node)].into_iter().chain(effects.into_iter().map(|effect| format!("\n       {effect}")))
    });
    fold_long_lines(&format!("The nodes take their turns in this order:{}", lines.collect::<String>()))
}

/// What a roll that has stopped leaves behind. `nodes` is empty if the daemon doesn't answer.
pub(super) fn state(record: &Record, nodes: &[NodeStatus]) -> String {
    format!(
        "The roll has stopped:{}\nFix the cause and run 'pengine cluster roll' on any node to continue, or give it up with --abandon.",
        progress(record, nodes)
    )
}

/// A list of the nodes that are done, the current one, and those that are left.
pub(super) fn progress(record: &Record, nodes: &[NodeStatus]) -> String {
    let current = record.current.as_ref().map(|visit| {
        let progress = match visit.phase {
            Phase::Drain if record.task.command.is_empty() => "it has not rebooted",
            Phase::Drain => "the command still has to be run",
            Phase::FollowCommand { .. } => "the command may still be running",
            Phase::Reboot => "it still has to reboot",
            Phase::AwaitBoot { .. } => "it was told to reboot",
            Phase::Rejoin => "it still has to join the cluster",
            Phase::Restore => "its resources still have to be confirmed",
        };
        let state = nodes.iter().find(|node| node.name == visit.node).map_or("", |node| match (node.online, node.standby) {
            (true, true) => " is in standby",
            (true, false) => " is online",
            (false, true) => " is offline and in standby",
            (false, false) => " is offline",
        });
        format!("{}{state}: {progress}", visit.node)
    });
    let list = |label: &str, nodes: &[String]| (!nodes.is_empty()).then(|| format!("{label}: {}", nodes.join(", ")));
    items([list("done", &record.done), current, list("not begun", &record.left)].into_iter().flatten())
}

/// `losses` is missing if the cluster has not logged its actions.
pub(super) fn result(record: &Record, losses: Option<&Outcome>) -> String {
    let downtime = match losses {
        None => "The downtimes are unknown, because the nodes have no log of their actions for the whole time.".to_owned(),
        Some(losses) if losses.effects.is_empty() => "No resource was interrupted.".to_owned(),
        Some(losses) => losses.to_text(Tense::Past),
    };
    fold_long_lines(&format!("The roll is complete on {}. {downtime}", record.done.join(", ")))
}
