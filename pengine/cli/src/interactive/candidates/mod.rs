//! Completion: the words that can come next in a command. The shells bash, zsh, fish and others ask the program for them, and so does
//! `pengine shell`.

mod language;
mod place;

use std::ffi::{OsStr, OsString};
use std::io::Write as _;
use std::sync::Arc;

use clap::{Arg, Command, CommandFactory as _};
use clap_complete::engine::{ArgValueCandidates, CompletionCandidate, complete};
use clap_complete::env::{CompleteEnv, Shells};
use pengine::agent::AgentClass;
use pengine_host::agents::AgentCatalog;

use crate::{Cli, CommandError, interactive, status};
pub(super) use place::Place;

/// The variable in which a shell gives its name when it asks.
const VARIABLE: &str = "COMPLETE";
/// The variable with the number of the word that is being typed.
const INDEX: &str = "_CLAP_COMPLETE_INDEX";
/// The variable with the separator of answers for bash.
const SEPARATOR: &str = "_CLAP_IFS";

/// A command that is being typed.
#[derive(Debug)]
struct Typed {
    done: Vec<String>,
    current: String,
    place: Place,
}

/// Returns the script that makes a shell ask this program for the next word.
pub(crate) fn script(shell: &str) -> Result<String, CommandError> {
    let mut text = Vec::new();
    let shells = Shells::builtins();
    let unknown = || CommandError::new(status::USAGE, format_args!("there are no completions for '{shell}'"));
    let completer = shells.completer(shell).ok_or_else(unknown)?;
    let written = completer.write_registration(VARIABLE, "pengine", "pengine", "pengine", &mut text);
    written.map_err(|error| CommandError::new(status::SOFTWARE, error))?;
    Ok(String::from_utf8_lossy(&text).into_owned())
}

/// Answers if a shell asks for the next word. Returns whether it did.
pub(crate) fn answer_shell(arguments: &[OsString]) -> bool {
    let Some(shell) = std::env::var_os(VARIABLE).filter(|shell| !shell.is_empty()) else { return false };
    if arguments.get(1).is_none_or(|word| word != "--") {
        return false;
    }
    let words: Vec<String> = arguments.iter().skip(2).map(|word| word.to_string_lossy().into_owned()).collect();
    let index = std::env::var(INDEX).ok().and_then(|index| index.parse().ok()).unwrap_or(words.len().saturating_sub(1));
    let typed = words.get(..=index).unwrap_or(&words);
    if shell == "bash" {
        // bash cuts words at colons and equals signs.
        let (words, prefix) = join_parts(typed);
        let found = candidates(&words);
        let rest: Vec<&str> = found.iter().filter_map(|word| word.strip_prefix(&prefix)).collect();
        let separator = std::env::var(SEPARATOR).unwrap_or_else(|_| "\n".to_owned());
        // A shell that doesn't listen needs no message.
        let _ = std::io::stdout().write_all(rest.join(&separator).as_bytes());
        return true;
    }
    let command = || program(typed);
    CompleteEnv::with_factory(command).try_complete(arguments.iter().cloned(), None).unwrap_or(true)
}

/// The words that can come next in a command line. The last one of `words` is being typed, and can be empty.
pub(super) fn candidates(words: &[String]) -> Vec<String> {
    let folder = std::env::current_dir().ok();
    let arguments = words.iter().map(OsString::from).collect();
    let found = complete(&mut program(words), arguments, words.len().saturating_sub(1), folder.as_deref());
    found.unwrap_or_default().iter().map(|candidate| candidate.get_value().to_string_lossy().into_owned()).collect()
}

/// Joins what bash has cut. Also returns the part of the last word that bash doesn't replace.
fn join_parts(words: &[String]) -> (Vec<String>, String) {
    let (mut joined, mut is_open, mut prefix): (Vec<String>, bool, String) = (Vec::new(), false, String::new());
    for word in words {
        prefix.clear();
        let is_type = joined.last().is_some_and(|last| is_begin_of_type(last));
        let is_mark = matches!(word.as_str(), ":" | "=");
        match joined.last_mut() {
            Some(last) if is_mark || is_open && !word.is_empty() || is_type && word.is_empty() => {
                // bash leaves out the colon behind which somebody presses Tab.
                if word.is_empty() && !last.ends_with(':') {
                    last.push(':');
                }
                prefix.clone_from(last);
                last.push_str(word);
            }
            _ => joined.push(word.clone()),
        }
        // A score such as `inf:` is a word of its own, and a type such as `ocf:heartbeat:Dummy` is not.
        is_open = word == "=" || word == ":" && is_type;
    }
    (joined, prefix)
}

/// Whether a word is only the class of an agent, and perhaps its provider.
fn is_begin_of_type(word: &str) -> bool {
    let mut parts = word.trim_end_matches(':').split(':');
    let class = parts.next().and_then(AgentClass::from_name);
    match (class, parts.count()) {
        (Some(AgentClass::Ocf), parts) => parts < 2,
        (Some(_), parts) => parts == 0,
        (None, _) => false,
    }
}

/// The definition of the command line, with candidates for the arguments. Options are offered only to those who type a dash.
fn program(words: &[String]) -> Command {
    let (current, done) = words.split_last().map_or((String::new(), &[][..]), |(last, done)| (last.clone(), done));
    let typed = Arc::new(Typed { done: done.to_vec(), place: Place::of_command(done), current });
    let is_crm = done.first().is_some_and(|name| interactive::is_crm(OsStr::new(name)));
    let program = if is_crm { interactive::command_line() } else { Cli::command() };
    let program = if is_crm { program.mut_args(|arg| with_candidates("shell", arg, &typed)) } else { program };
    let has_dash = typed.current.starts_with('-');
    add_candidates(program.disable_help_flag(!has_dash).disable_version_flag(!has_dash), &typed)
}

/// Adds candidates to the arguments of all commands below one. The command line has three levels of commands.
fn add_candidates(program: Command, typed: &Arc<Typed>) -> Command {
    program.mut_subcommands(|command| {
        let group = command.get_name().to_owned();
        let command = command.mut_args(|arg| with_candidates(&group, arg, typed));
        command.mut_subcommands(|command| {
            let command = command.mut_args(|arg| with_candidates(&group, arg, typed));
            command.mut_subcommands(|command| command.mut_args(|arg| with_candidates(&group, arg, typed)))
        })
    })
}

/// Adds the candidates for an argument. `group` is the main command.
fn with_candidates(group: &str, arg: Arg, typed: &Arc<Typed>) -> Arg {
    let arg = if arg.is_positional() || typed.current.starts_with('-') { arg } else { arg.hide(true) };
    let offer: fn(&Typed) -> Vec<String> = match (group, arg.get_id().as_str()) {
        ("node" | "resource" | "explain" | "history", "node" | "named_node") => |typed| typed.place.nodes(),
        ("resource" | "history", "resource" | "resources" | "ids") => |typed| typed.place.resources(),
        ("explain", "resource") => |typed| [typed.place.resources(), typed.place.nodes()].concat(),
        ("resource", "settings") => |typed| match typed.done.iter().skip_while(|word| *word != "param").nth(1) {
            Some(resource) => language::parameter_names(resource, &typed.place),
            None => language::meta_names(),
        },
        ("resource", "words") => |typed| match typed.done.iter().position(|word| word == "create") {
            Some(at) => {
                let words = ["primitive".to_owned()].into_iter().chain(typed.done.iter().skip(at + 1).cloned());
                language::next_words(&words.collect::<Vec<_>>(), &typed.current, &typed.place)
            }
            None => [typed.place.resources(), vec!["on".to_owned(), "off".to_owned()]].concat(),
        },
        ("property", "words") => |typed| language::next_words(&["property".to_owned()], &typed.current, &typed.place),
        ("ticket", "ticket") => |typed| typed.place.tickets(),
        ("configure", "ids" | "old" | "path" | "settings") => |typed| typed.place.ids(),
        ("configure", "words") => |typed| {
            let start = typed.done.iter().position(|word| word == "configure").map_or(0, |at| at + 1);
            let start = typed.done.iter().skip(start).position(|word| is_command(word)).map_or(start, |at| start + at);
            language::next_words(typed.done.get(start..).unwrap_or_default(), &typed.current, &typed.place)
        },
        ("agent", "name") => |typed| {
            let catalog = AgentCatalog::new();
            let names = catalog.names(None, None);
            let is_full = typed.current.contains(':');
            names.into_iter().map(|agent| if is_full { agent.to_string() } else { agent.type_name }).collect()
        },
        ("agent", "class") => |_| AgentCatalog::new().classes().iter().map(ToString::to_string).collect(),
        ("shell", "command") => |typed| interactive::next_words(&typed.done, &typed.current),
        _ => return arg,
    };
    let typed = Arc::clone(typed);
    arg.add(ArgValueCandidates::new(move || offer(&typed).into_iter().map(CompletionCandidate::new).collect()))
}

/// Whether a word is a command of `pengine configure`, and not one of the options before it.
fn is_command(word: &str) -> bool {
    Cli::command().find_subcommand("configure").is_some_and(|configure| configure.find_subcommand(word).is_some())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_that_bash_has_cut_are_joined() {
        let join = |text: &str| {
            let words: Vec<String> = text.split(' ').map(str::to_owned).collect();
            let (words, prefix) = join_parts(&words);
            (words.join(" "), prefix)
        };
        assert_eq!(join("a x ocf : heartbeat : IP"), ("a x ocf:heartbeat:IP".to_owned(), "ocf:heartbeat:".to_owned()));
        assert_eq!(join("a x ocf "), ("a x ocf:".to_owned(), "ocf:".to_owned()));
        assert_eq!(join("a x ocf : heartbeat "), ("a x ocf:heartbeat:".to_owned(), "ocf:heartbeat:".to_owned()));
        assert_eq!(join("a inf : bo"), ("a inf: bo".to_owned(), String::new()));
        assert_eq!(join("a inf : "), ("a inf: ".to_owned(), String::new()));
        assert_eq!(join("a ip = 1 mas"), ("a ip=1 mas".to_owned(), String::new()));
    }
}
