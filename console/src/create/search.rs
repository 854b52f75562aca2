//! Finds an agent by its name, or by what it is for.

use std::fs;

use maud::{Markup, html};
use pengine::agent::AgentName;

use crate::agents;

/// How many agents are shown at once.
const SHOWN: usize = 60;

/// What stands before and after the short description in the file of an agent: for shell and Python, units, and init scripts. Calling all
/// agents would take too long.
const DESCRIPTIONS: [(&str, &str); 5] = [
    ("<shortdesc lang=\"en\">", "<"),
    ("docs[\"shortdesc\"] = \"", "\""),
    ("shortdesc=\"", "\""),
    ("\nDescription=", "\n"),
    ("Short-Description:", "\n"),
];

/// An agent that fits the words of somebody.
#[derive(Debug)]
pub(super) struct Found {
    agent: AgentName,
    description: String,
}

/// The installed agents with all words of a text in their names and descriptions. Those with the words in their names come first.
pub(super) fn find(text: &str) -> Vec<Found> {
    let text = text.to_lowercase();
    let has_words = |title: &str| text.split_whitespace().all(|word| title.contains(word));
    let described =
        agents::catalog().names(None, None).into_iter().map(|agent| Found { description: description(&agent), agent });
    let (mut named, others): (Vec<Found>, Vec<Found>) =
        described.partition(|found| has_words(&found.agent.to_string().to_lowercase()));
    named.extend(others.into_iter().filter(|found| has_words(&format!("{} {}", found.agent, found.description).to_lowercase())));
    named
}

fn description(agent: &AgentName) -> String {
    let program = agents::catalog().file(agent).and_then(|file| fs::read(file).ok()).unwrap_or_default();
    described_in(&String::from_utf8_lossy(&program)).unwrap_or_default().to_owned()
}

fn described_in(program: &str) -> Option<&str> {
    let between = |(before, after): &(&str, &str)| Some(program.split_once(before)?.1.split_once(after)?.0.trim());
    DESCRIPTIONS.iter().find_map(between)
}

/// The form that looks for an agent.
pub(super) fn form(text: &str) -> Markup {
    html! {
        form action="/create/agent" role="search" {
            input type="search" name="name" size="32" value=(text) placeholder="What it is for, or its name" aria-label="Agent";
            " " button { "Search" }
        }
    }
}

/// The agents that a search found.
pub(super) fn results(found: &[Found]) -> Markup {
    let (first, others) = found.split_at(found.len().min(SHOWN));
    html! {
        @if found.is_empty() { p { "No agent on this node matches." } }
        (list(first))
        @if !others.is_empty() { details { summary { (others.len()) " more" } (list(others)) } }
    }
}

fn list(found: &[Found]) -> Markup {
    html! {
        ul.agents {
            @for Found { agent, description } in found {
                li { a href={ "/create/agent?name=" (agent) } { (agent) } @if !description.is_empty() { " " small { (description) } } }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_file_of_an_agent_says_what_it_is_for() {
        for program in [
            "<longdesc>…</longdesc>\n<shortdesc lang=\"en\">Manages an address</shortdesc>\n<shortdesc lang=\"en\">other</shortdesc>",
            "\tdocs[\"shortdesc\"] = \"Manages an address\"\n",
            "agent = ocf.Agent(\"a\",\n  shortdesc=\"Manages an address\",\n",
            "[Unit]\nDescription=Manages an address\n",
            "# Short-Description: Manages an address\n",
        ] {
            assert_eq!(described_in(program), Some("Manages an address"), "{program}");
        }
        assert_eq!(described_in("#!/bin/sh\n"), None);
    }
}
