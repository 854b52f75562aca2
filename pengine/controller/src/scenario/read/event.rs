//! Reads the lines that make something happen.

use std::time::Duration;

use jiff::{Span, SpanRelativeTo};
use pengine::crm_language::LoadMode;
use pengine::report::exit_text;
use pengine_control::{NodeChange, TicketChange};

use super::super::objection::Objection;
use super::super::step::{Edit, End, Event, FaultLine, Operation, Quorum, ResourceCommand, Target, Word};
use super::words::{Words, unquoted};

const OPERATIONS: [(&str, Operation); 9] = [
    ("probe", Operation::Probe),
    ("monitor", Operation::Monitor),
    ("start", Operation::Start),
    ("stop", Operation::Stop),
    ("promote", Operation::Promote),
    ("demote", Operation::Demote),
    ("migrate", Operation::MigrateTo),
    ("migrate_to", Operation::MigrateTo),
    ("migrate_from", Operation::MigrateFrom),
];

const NODE_COMMANDS: [(&[&str], &str, NodeChange); 6] = [
    (&["standby"], "standby NODE...", NodeChange::Standby { on: true }),
    (&["online", "unstandby"], "online NODE...", NodeChange::Standby { on: false }),
    (&["maintenance"], "maintenance NODE...", NodeChange::Maintenance { on: true }),
    (&["ready", "unmaintenance"], "ready NODE...", NodeChange::Maintenance { on: false }),
    (&["fence"], "fence NODE...", NodeChange::Fence),
    (&["confirm"], "confirm NODE...", NodeChange::ConfirmOff),
];

/// The commands, their forms, and the words that may come before a node.
const RESOURCE_COMMANDS: [(&str, &str, &[&str], ResourceCommand); 10] = [
    ("start", "start RESOURCE", &[], ResourceCommand::Start),
    ("stop", "stop RESOURCE", &[], ResourceCommand::Stop),
    ("restart", "restart RESOURCE", &[], ResourceCommand::Restart),
    ("move", "move RESOURCE [to NODE]", &["to"], ResourceCommand::Move),
    ("ban", "ban RESOURCE [from NODE]", &["from", "on"], ResourceCommand::Ban),
    ("clear", "clear RESOURCE [on NODE]", &["on"], ResourceCommand::Clear),
    ("cleanup", "cleanup RESOURCE [on NODE]", &["on"], ResourceCommand::Cleanup),
    ("refresh", "refresh RESOURCE", &[], ResourceCommand::Refresh),
    ("manage", "manage RESOURCE", &[], ResourceCommand::Manage),
    ("unmanage", "unmanage RESOURCE", &[], ResourceCommand::Unmanage),
];

/// The commands of the configuration language that need no `configure` before them.
const OF_LANGUAGE: [&str; 9] =
    ["property", "primitive", "group", "clone", "location", "colocation", "order", "rsc_defaults", "op_defaults"];

const FAIL: &str = "fail node NODE', 'fail RESOURCE [on NODE]', 'fail fencing NODE [by DEVICE]' or \
                    'fail OPERATION RESOURCE [on NODE] [with exit STATUS|with timeout] [once|N times|always]";

pub(super) fn read<'t>(words: &mut Words<'t>) -> Result<Event<'t>, Objection> {
    if words.command(&["fail", "crash", "kill"], FAIL) {
        return failure(words);
    }
    if words.command(&["repair"], "repair RESOURCE [on NODE]' or 'repair fencing NODE") {
        words.skip(&["fencing", "unfencing", "resource"]);
        words.skip(&["of"]);
        return Ok(Event::Repair(target(words)?));
    }
    if words.command(&["isolate"], "isolate NODE...") {
        return Ok(Event::Isolate(nodes(words)?));
    }
    if words.command(&["join"], "join NODE...") {
        return Ok(Event::Join(nodes(words)?));
    }
    if words.command(&["leave", "shutdown"], "leave NODE...") {
        return Ok(Event::Leave(nodes(words)?));
    }
    for (word, quorum) in [("lose", Quorum::Lost), ("regain", Quorum::ByVotes), ("keep", Quorum::Kept)] {
        if words.command(&[word], "lose quorum', 'regain quorum' or 'keep quorum") {
            return if words.take(&["quorum"]) { Ok(Event::Quorum(quorum)) } else { Err(words.wrong("the word 'quorum'")) };
        }
    }
    if words.command(&["quorum"], "lose quorum', 'regain quorum' or 'keep quorum") {
        let states = [("lost", Quorum::Lost), ("off", Quorum::Lost), ("regained", Quorum::ByVotes), ("on", Quorum::ByVotes)];
        return words.choose(&states).map(Event::Quorum).ok_or_else(|| words.wrong("what happens to it"));
    }
    if words.command(&["attribute", "set"], "attribute NAME=VALUE on NODE...") {
        return attribute(words);
    }
    if words.command(&["promotion"], "promotion score RESOURCE SCORE on NODE... [after failure]") {
        return promotion_score(words);
    }
    if words.command(&["configure"], "configure COMMAND") || words.peek(0).is_some_and(|word| OF_LANGUAGE.contains(&word)) {
        return edit(words).map(Event::Configure);
    }
    if words.command(&["wait"], "wait DURATION' or 'wait until TIME") {
        return wait(words);
    }
    if let Some(change) = ticket_change(words) {
        words.skip(&["ticket"]);
        return Ok(Event::Ticket(words.name("the ticket")?, change));
    }
    if let Some((_, _, change)) = NODE_COMMANDS.into_iter().find(|(known, form, _)| words.command(known, form)) {
        return Ok(Event::Node(nodes(words)?, change));
    }
    let found = RESOURCE_COMMANDS.into_iter().find(|(known, form, ..)| words.command(&[known], form));
    let (_, _, prepositions, command) = found.ok_or_else(|| words.wrong("a command"))?;
    let name = words.name("the resource")?;
    // `crm` and `pcs` have no word before the node.
    let has_node = words.take(prepositions) || !prepositions.is_empty() && words.peek(0).is_some() && words.peek(1).is_none();
    Ok(Event::Resource(command, Target { name, node: has_node.then(|| words.name("the node")).transpose()? }))
}

fn nodes<'t>(words: &mut Words<'t>) -> Result<Vec<Word<'t>>, Objection> {
    words.skip(&["node", "nodes"]);
    words.names("the node")
}

fn nodes_after_on<'t>(words: &mut Words<'t>) -> Result<Vec<Word<'t>>, Objection> {
    if words.take(&["on"]) { words.names("the node") } else { Err(words.wrong("the node")) }
}

fn target<'t>(words: &mut Words<'t>) -> Result<Target<'t>, Objection> {
    Ok(Target { name: words.name("the resource")?, node: words.name_after(&["on"], "the node")? })
}

fn ticket_change(words: &mut Words<'_>) -> Option<TicketChange> {
    let changes = [("grant", "granted", true), ("revoke", "granted", false), ("activate", "standby", false)];
    let standby = (words.peek(1) == Some("ticket") && words.peek(2).is_some()).then_some(("standby", "standby", true));
    let form = "grant|revoke|standby|activate ticket TICKET";
    let (_, name, value) = changes.into_iter().chain(standby).find(|(word, ..)| words.command(&[word], form))?;
    Some(TicketChange::set(name, value))
}

fn failure<'t>(words: &mut Words<'t>) -> Result<Event<'t>, Objection> {
    if words.take(&["node", "nodes"]) {
        return Ok(Event::Crash(words.names("the node")?));
    }
    // A resource may be called `fence` or `monitor`.
    if matches!(words.peek(1), None | Some("on")) || words.take(&["resource"]) {
        return Ok(Event::Fail(target(words)?));
    }
    let fencing = [("fencing", Operation::Fence), ("fence", Operation::Fence), ("unfencing", Operation::Unfence)];
    let operation = words.choose(&fencing).or_else(|| words.choose(&OPERATIONS)).ok_or_else(|| words.wrong("the operation"))?;
    words.skip(&["of"]);
    let (resource, node) = if matches!(operation, Operation::Fence | Operation::Unfence) {
        let node = words.name("the node")?;
        (words.name_after(&["by"], "the device")?, Some(node))
    } else {
        let Target { name, node } = target(words)?;
        (Some(name), node)
    };
    let early_times = times(words)?;
    let end = end(words, operation)?.unwrap_or(End::Exit(1));
    let times = if early_times.is_some() { early_times } else { times(words)? };
    let usual = (operation == Operation::Monitor).then_some(1);
    Ok(Event::Fault(FaultLine { operation, resource, node, end, times: times.unwrap_or(usual) }))
}

/// How often an operation fails, if the line says so.
fn times(words: &mut Words<'_>) -> Result<Option<Option<u32>>, Objection> {
    if matches!(words.peek(1), Some("times" | "time")) {
        let count = words.name("the number")?;
        words.take(&["times", "time"]);
        let number = count.text.parse().ok().filter(|&number| number > 0);
        return Ok(Some(Some(number.ok_or_else(|| count.is_not("a number above 0", "3 times"))?)));
    }
    if words.take(&["for"]) {
        return if words.take(&["good", "ever"]) { Ok(Some(None)) } else { Err(words.wrong("the word 'good'")) };
    }
    Ok(words.choose(&[("once", Some(1)), ("twice", Some(2)), ("always", None), ("forever", None)]))
}

/// How an operation ends, if the line says so.
fn end(words: &mut Words<'_>, operation: Operation) -> Result<Option<End>, Objection> {
    let is_announced = words.take(&["with"]);
    if words.take(&["timeout"]) {
        return Ok(Some(End::Timeout));
    }
    let has_exit = words.take(&["exit", "rc"]);
    if !(words.take(&["status", "code"]) || has_exit || is_announced) {
        return Ok(None);
    }
    let word = words.name("the exit status")?;
    let is_called = |status: &u8| exit_text((*status).into()).replace(' ', "-").eq_ignore_ascii_case(word.text);
    let status = word.text.parse().ok().or_else(|| (1..=9).find(is_called));
    // A monitor that ends with 0 may surprise the cluster. For other operations it is a success.
    let status = status.filter(|&status| status > 0 || matches!(operation, Operation::Monitor | Operation::Probe));
    let example = "'with exit 5', 'with not-installed' or 'with timeout'";
    Ok(Some(End::Exit(status.ok_or_else(|| word.is_not("the exit status of a failure", example))?)))
}

fn attribute<'t>(words: &mut Words<'t>) -> Result<Event<'t>, Objection> {
    words.skip(&["attribute"]);
    let node_first = words.peek(1).is_some_and(|second| second.contains('=')).then(|| words.name("the node")).transpose()?;
    let pair = words.name("the attribute")?;
    let parts = pair.text.split_once('=').filter(|(name, _)| !name.is_empty());
    let (name, value) = parts.ok_or_else(|| pair.is_not("a name with a value", "pingd=0, or pingd= to remove it"))?;
    let nodes = node_first.map_or_else(|| nodes_after_on(words), |node| Ok(vec![node]))?;
    Ok(Event::Attribute { name: pair.part(name), value: (!value.is_empty()).then(|| unquoted(value)), nodes })
}

fn promotion_score<'t>(words: &mut Words<'t>) -> Result<Event<'t>, Objection> {
    words.skip(&["score"]);
    words.skip(&["of"]);
    let (resource, word) = (words.name("the resource")?, words.name("the score")?);
    let score = match word.text {
        "none" => None,
        "inf" | "INFINITY" => Some("INFINITY"),
        "-inf" | "-INFINITY" => Some("-INFINITY"),
        number if number.parse::<i32>().is_ok() => Some(number),
        _ => return Err(word.is_not("a score", "'promotion score db 100 on alice', or 'none' for the score")),
    };
    let is_after_failure = match words.take_end("after") {
        Some(end) if !matches!(end.text, "failure" | "a failure") => return Err(end.is_not("an occasion", "'after failure'")),
        end => end.is_some(),
    };
    Ok(Event::PromotionScore { resource, score, nodes: nodes_after_on(words)?, is_after_failure })
}

fn edit<'t>(words: &mut Words<'t>) -> Result<Edit<'t>, Objection> {
    if words.command(&["delete"], "configure delete ID...") {
        Ok(Edit::Delete(words.names("the id")?))
    } else if words.command(&["set"], "configure set RESOURCE.PARAMETER VALUE") {
        Ok(Edit::Set { path: words.name("the parameter")?, value: words.rest("the value")?.text })
    } else if words.command(&["load"], "configure load update|replace|push FILE") {
        let mode = words.choose(&[("update", LoadMode::Update), ("replace", LoadMode::Replace), ("push", LoadMode::Push)]);
        Ok(Edit::Load(mode.ok_or_else(|| words.wrong("the file"))?, words.rest("the file")?))
    } else {
        words.rest_of_line("the command").map(Edit::Command)
    }
}

fn wait<'t>(words: &mut Words<'t>) -> Result<Event<'t>, Objection> {
    if words.take(&["until"]) {
        return words.rest("the time").map(Event::WaitUntil);
    }
    words.skip(&["for"]);
    duration(words.rest("the duration")?).map(Event::Wait)
}

pub(super) fn duration(time: Word<'_>) -> Result<Duration, Objection> {
    let with_unit = || time.text.parse::<Span>().ok()?.to_duration(SpanRelativeTo::days_are_24_hours()).ok()?.try_into().ok();
    let duration = time.text.parse().ok().map(Duration::from_secs).or_else(with_unit);
    duration.ok_or_else(|| time.is_not("a duration", "90s, 5min or 1h30m"))
}
