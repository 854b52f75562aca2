//! Checks that the commands in the documentation exist, and that their options are valid.
#![allow(clippy::panic, clippy::unwrap_used)]

use std::ffi::OsString;
use std::fs;
use std::path::Path;

use clap::CommandFactory;

use super::Cli;
use super::word_order::for_clap;

/// Returns the texts of the README and the pages in `docs/`.
fn documentation() -> Vec<String> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let entries = fs::read_dir(root.join("docs")).unwrap();
    let pages =
        entries.map(|entry| entry.unwrap().path()).filter(|path| path.extension().is_some_and(|extension| extension == "md"));
    pages.chain([root.join("README.md")]).map(|path| fs::read_to_string(path).unwrap()).collect()
}

/// Returns the words of a command, without what the shell treats specially, such as a pipe or a comment.
fn words(line: &str) -> impl Iterator<Item = &str> {
    line.split_whitespace().take_while(|word| !word.starts_with(['|', '>', '&', '#', ';']))
}

#[test]
fn commands_in_code_blocks_are_valid() {
    let pages = documentation();
    let lines = pages.iter().flat_map(|page| page.lines()).filter_map(|line| line.strip_prefix("    "));
    let parts = lines.flat_map(|line| line.split(" | ")).map(str::trim);
    let commands: Vec<&str> =
        parts.filter_map(|part| part.strip_prefix("pengine ").or_else(|| part.strip_prefix("cargo run -- "))).collect();
    assert!(commands.len() >= 10, "{commands:?}");
    for command in commands {
        // What is in quotes is one word.
        let join = |(index, part): (usize, &str)| if index % 2 == 1 { part.replace(' ', "_") } else { part.to_owned() };
        let joined: String = command.split('\'').enumerate().map(join).collect();
        let words: Vec<OsString> = std::iter::once("pengine").chain(words(&joined)).map(OsString::from).collect();
        let definition = Cli::command();
        if let Err(error) = definition.clone().try_get_matches_from(for_clap(&definition, &words)) {
            panic!("pengine {command}: {error}");
        }
    }
}

#[test]
fn commands_in_the_text_exist() {
    let pages = documentation();
    let quoted = pages.iter().flat_map(|page| page.split('`').skip(1).step_by(2));
    let mentioned: Vec<&str> = quoted.filter_map(|text| text.strip_prefix("pengine ")).collect();
    assert!(mentioned.len() >= 5, "{mentioned:?}");
    for text in mentioned {
        let mut command = &Cli::command();
        for word in words(text) {
            if !command.has_subcommands() || word.starts_with('-') {
                break;
            }
            match command.find_subcommand(word) {
                Some(found) => command = found,
                None => panic!("there is no pengine {text}"),
            }
        }
    }
}
