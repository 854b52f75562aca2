//! The words of crmsh that `pengine` has other names for.

use pengine::cib::parse_interval_ms;

use super::level::Level;

/// What a word of crmsh means here.
#[derive(Debug, Clone, Copy)]
pub(super) enum Meaning {
    /// These words of `pengine`, in the same level. The rest of the command follows.
    Words(&'static [&'static str]),
    /// `pengine` has the rest of the command in another order. The function gets the options last, and returns all words in this level.
    Arranged(fn(&[String]) -> Vec<String>),
    /// The shell does it.
    Own(Own),
    /// There is no such command. The text says what to use.
    Instead(&'static str),
}

/// A command of the shell itself.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Own {
    /// Where resources run.
    ResourceStatus,
    /// Takes a node out of maintenance mode.
    Ready,
    /// The classes of agents.
    Classes,
    /// Who provides an agent.
    Providers,
    /// Checks the working copy.
    Verify,
    /// What differs in the working copy.
    Difference,
    /// What the cluster would do with the working copy.
    Plan,
    /// Saves the working copy.
    Commit,
    /// Drops the working copy.
    Refresh,
    /// The state of the cluster, in more or less detail.
    Status,
    /// The value of a cluster option, or its default.
    Property,
    /// The operations in the history.
    Operations,
    /// All nodes, or the configuration of some.
    Nodes,
    /// The scores of all resources.
    Scores,
    /// The constraints of a resource.
    Constraints,
    /// Shows or forgets the failures of a resource on a node.
    FailCount,
    /// Probes resources again.
    Reprobe,
    /// Shows, sets or removes what a resource needs or a node has.
    Utilization,
    /// Switches maintenance of the cluster or of a resource.
    Maintenance,
    /// Makes, uses or commits a shadow copy.
    Shadow,
}

impl Own {
    /// Whether it passes options on to a command of `pengine`, which judges them. The others have none.
    pub(super) fn has_options(self) -> bool {
        use Own::{Commit, FailCount, Maintenance, Nodes, Ready, Reprobe, Shadow, Status, Utilization};
        matches!(self, Commit | FailCount | Maintenance | Nodes | Ready | Reprobe | Shadow | Status | Utilization)
    }
}

use Meaning::{Arranged, Instead, Words};

/// A level, words of crmsh with the same meaning, and the meaning. Commands of the shell itself have a line for the help.
type Entry = (Level, &'static [&'static str], Meaning, &'static str);

const ENTRIES: &[Entry] = &[
    (Level::Top, &["status", "st", "stat"], Meaning::Own(Own::Status), "Show the state of the cluster; 'status full' shows more"),
    (
        Level::Top,
        &["cib"],
        Meaning::Own(Own::Shadow),
        "Shadow copies: new, use, diff, commit, delete, list; also query, replace, patch",
    ),
    (Level::Top, &["site"], Words(&[]), ""),
    (Level::Top, &["history"], Instead("'events --follow' shows what happens from now on"), ""),
    (Level::Top, &["corosync"], Instead("'cluster' writes corosync's configuration; 'corosync-cfgtool -s' shows its state"), ""),
    (
        Level::Top,
        &["maintenance"],
        Meaning::Own(Own::Maintenance),
        "Set maintenance mode for the cluster or a resource: 'on|off \
        [RESOURCE]'",
    ),
    (Level::Top, &["options"], Instead("the shell has no options of its own; set EDITOR and NO_COLOR in the environment"), ""),
    (
        Level::Top,
        &["script", "template", "assist"],
        Instead(
            "use 'configure load update FILE' with a configuration file that you \
        have written",
        ),
        "",
    ),
    (Level::Resource, &["status", "show", "locate"], Meaning::Own(Own::ResourceStatus), "Show where resources run"),
    (Level::Resource, &["move", "migrate"], Arranged(|words| with_lifetime("move", words)), ""),
    (Level::Resource, &["ban"], Arranged(|words| with_lifetime("ban", words)), ""),
    (Level::Resource, &["unmove", "unmigrate", "unban"], Words(&["clear"]), ""),
    (Level::Resource, &["refresh", "reprobe"], Meaning::Own(Own::Reprobe), "Probe one resource again, or all resources"),
    (Level::Resource, &["failcount"], Meaning::Own(Own::FailCount), "Show or clear a fail count: 'RESOURCE show|delete NODE'"),
    (Level::Resource, &["scores"], Meaning::Own(Own::Scores), "Show the score of each resource on each node"),
    (Level::Resource, &["constraints"], Meaning::Own(Own::Constraints), "Show the constraints that name a resource"),
    (
        Level::Resource,
        &["promote"],
        Arranged(|words| target_role(words, "Promoted")),
        "Let a clone be promoted again after 'demote'",
    ),
    (
        Level::Resource,
        &["demote"],
        Arranged(|words| target_role(words, "Unpromoted")),
        "Keep all instances of a clone unpromoted",
    ),
    (Level::Resource, &["restart"], Arranged(restart), ""),
    (Level::Resource, &["operations"], Meaning::Own(Own::Operations), "Show the operations that have run"),
    (Level::Resource, &["secret"], Instead("use 'cibsecret'"), ""),
    (Level::Resource, &["param"], Arranged(parameter), ""),
    (Level::Resource, &["meta"], Arranged(meta_attribute), ""),
    (
        Level::Resource,
        &["utilization"],
        Meaning::Own(Own::Utilization),
        "Manage a resource's utilization: 'RESOURCE set|show|delete NAME [VALUE]'",
    ),
    (Level::Node, &["show", "status"], Meaning::Own(Own::Nodes), "List the nodes, or show the attributes of one"),
    (Level::Node, &["server"], Words(&["list"]), ""),
    (Level::Node, &["ready"], Meaning::Own(Own::Ready), "Manage resources on a node again after 'maintenance'"),
    (Level::Node, &["attribute"], Arranged(attribute), "Show, set or delete an attribute"),
    (
        Level::Node,
        &["status-attr"],
        Arranged(short_attribute),
        "Show, set or delete a transient attribute, which lasts until a \
        reboot",
    ),
    (Level::Node, &["clearstate"], Words(&["confirm-off"]), ""),
    (Level::Node, &["delete"], Instead("stop pengined on the node, then use 'configure delete NODE'"), ""),
    (
        Level::Node,
        &["utilization"],
        Meaning::Own(Own::Utilization),
        "Manage a node's capacity: 'NODE set|show|delete NAME \
        [VALUE]'",
    ),
    (Level::Node, &["standby"], Arranged(standby), ""),
    (Level::Agent, &["classes"], Meaning::Own(Own::Classes), "List the classes and providers of agents"),
    (Level::Agent, &["list"], Arranged(agents), "List agents: all, or those of CLASS [PROVIDER]"),
    (Level::Agent, &["providers"], Meaning::Own(Own::Providers), "List who provides an agent"),
    (Level::Agent, &["info", "meta"], Words(&["show"]), ""),
    (Level::Configure, &["verify"], Meaning::Own(Own::Verify), "Look for mistakes in the changed configuration"),
    (Level::Configure, &["diff"], Meaning::Own(Own::Difference), "Show what you have changed; also 'show changed'"),
    (Level::Configure, &["simulate", "ptest"], Meaning::Own(Own::Plan), "Show what the cluster would do after 'commit'"),
    (
        Level::Configure,
        &["commit"],
        Meaning::Own(Own::Commit),
        "Apply all changes together; 'commit force' overwrites other users' changes",
    ),
    (Level::Configure, &["refresh"], Meaning::Own(Own::Refresh), "Drop the changes"),
    (Level::Configure, &["get_property", "get-property"], Meaning::Own(Own::Property), "Show a cluster option, or its default"),
    (Level::Configure, &["filter", "assist", "template"], Instead("use 'edit'"), ""),
    (Level::Configure, &["erase"], Instead("use 'delete' or 'load replace FILE'"), ""),
    (Level::Configure, &["upgrade", "schema"], Instead("no upgrade is needed, because every schema version is accepted"), ""),
    (Level::Configure, &["rsctest"], Instead("use 'verify' and 'simulate'"), ""),
    (Level::Configure, &["graph"], Instead("use 'pengine simulate --save-dotfile FILE'"), ""),
];

/// The meaning of a word in a level. Words that `pengine` has under the same name need none.
pub(super) fn meaning(level: Level, word: &str) -> Option<Meaning> {
    ENTRIES.iter().find(|(of, names, ..)| *of == level && names.contains(&word)).map(|(_, _, meaning, _)| *meaning)
}

/// The names and help of the commands that the shell itself has in a level.
pub(super) fn own_commands(level: Level) -> impl Iterator<Item = (&'static str, &'static str)> {
    let own = ENTRIES.iter().filter(move |(of, _, _, help)| *of == level && !help.is_empty());
    own.filter_map(|(_, names, _, help)| Some((*names.first()?, *help)))
}

/// All words that have a meaning in a level, except those that only lead to an advice.
pub(super) fn words(level: Level) -> impl Iterator<Item = &'static str> {
    let known = ENTRIES.iter().filter(move |(of, _, meaning, _)| *of == level && !matches!(meaning, Instead(_)));
    known.flat_map(|(_, names, ..)| names.iter().copied())
}

/// `web bob PT10M force` becomes `move web bob --lifetime=PT10M --away`. crmsh has a lifetime also without a node.
fn with_lifetime(command: &str, words: &[String]) -> Vec<String> {
    let is_lifetime =
        |word: &str| word.starts_with('P') && word.ends_with(char::is_uppercase) && parse_interval_ms(word).is_some();
    let arranged = words.iter().enumerate().map(|(at, word)| match word.as_str() {
        _ if at == 0 || words[at - 1] == "--lifetime" => word.clone(),
        "force" if at > 1 && !is_lifetime(&words[1]) => "--away".to_owned(),
        "force" => "--force".to_owned(),
        word if is_lifetime(word) => format!("--lifetime={word}"),
        _ => word.clone(),
    });
    std::iter::once(command.to_owned()).chain(arranged).collect()
}

/// crmsh returns when the resources run again.
fn restart(words: &[String]) -> Vec<String> {
    let waits = !words.iter().any(|word| matches!(word.as_str(), "--wait" | "--dry-run"));
    std::iter::once("restart").chain(waits.then_some("--wait")).map(str::to_owned).chain(words.iter().cloned()).collect()
}

fn target_role(words: &[String], role: &str) -> Vec<String> {
    [&["meta".to_owned()], words, &["target-role".to_owned(), role.to_owned()]].concat()
}

/// `alice reboot` sets an attribute that lasts until the node restarts.
fn standby(words: &[String]) -> Vec<String> {
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    let arranged = match words[..] {
        [node, "reboot", ref options @ ..] => {
            [&["attribute", "set", node, "standby", "on", "--lifetime=reboot"], options].concat()
        }
        [node, "forever", ref options @ ..] => [&["standby", node], options].concat(),
        [ref nodes @ .., "forever"] => [&["standby"], nodes].concat(),
        _ => [&["standby"], &words[..]].concat(),
    };
    arranged.into_iter().map(str::to_owned).collect()
}

/// `alice set site north` becomes `attribute set alice site north`.
fn attribute(words: &[String]) -> Vec<String> {
    let mut words = words.to_vec();
    let is_verb = |word: &String| matches!(word.as_str(), "set" | "show" | "get" | "delete");
    if words.get(1).is_some_and(is_verb) && !words.first().is_some_and(is_verb) {
        words.swap(0, 1);
    }
    if let Some(verb) = words.first_mut().filter(|verb| *verb == "show") {
        "get".clone_into(verb);
    }
    words.insert(0, "attribute".to_owned());
    words
}

/// `web set port 8080` becomes `param web port 8080`.
fn parameter(words: &[String]) -> Vec<String> {
    value("param", words)
}

/// `web set target-role Stopped` becomes `meta web target-role Stopped`.
fn meta_attribute(words: &[String]) -> Vec<String> {
    value("meta", words)
}

fn value(command: &str, words: &[String]) -> Vec<String> {
    let mut words = words.to_vec();
    let verb = words.get(1).filter(|verb| matches!(verb.as_str(), "set" | "show" | "delete")).cloned();
    if let Some(verb) = verb {
        words.remove(1);
        words.extend((verb == "delete").then(|| "--delete".to_owned()));
    }
    words.insert(0, command.to_owned());
    words
}

/// The same for an attribute that lasts until the node restarts.
fn short_attribute(words: &[String]) -> Vec<String> {
    let mut words = attribute(words);
    words.push("--lifetime=reboot".to_owned());
    words
}

/// `ocf heartbeat` becomes `list ocf:heartbeat`.
fn agents(words: &[String]) -> Vec<String> {
    let group = Some(words.join(":")).filter(|group| !group.is_empty());
    std::iter::once("list".to_owned()).chain(group).collect()
}
