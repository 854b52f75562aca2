//! Reads the outputs as a person would.

use pengine_testing::expected::unfolded;
use serde_json::Value;

use super::subjects::{Names, Subject};

/// The ways to say that a resource or its primary is missing.
const OUTAGES: [&str; 6] = [" down", " no primary", " not running", " is lost", " are lost", " not run"];

pub fn first_line(text: &str) -> String {
    unfolded(text).into_iter().next().unwrap_or_default()
}

/// The text of the first paragraph of a page whose tag has an attribute.
pub fn paragraph(page: &str, attribute: &str) -> String {
    let rest = page.split_once(attribute).unwrap_or_else(|| panic!("no {attribute} in {page}")).1;
    without_tags(rest.split("</p>").next().unwrap())
}

/// The text of a piece of HTML that begins within a tag.
fn without_tags(html: &str) -> String {
    html.split('<').filter_map(|part| Some(part.split_once('>')?.1)).collect::<String>().replace("&#39;", "'")
}

/// The services that a text names, also by their group or clone.
pub fn named(subject: &Subject, text: &str) -> Names {
    text.split([' ', ',', ';', ':', '\'', '(', ')']).flat_map(|word| subject.members(word.trim_end_matches('.'))).collect()
}

/// The services of which a line says that they are down, or have no primary.
pub fn outages(subject: &Subject, line: &str) -> Names {
    let clauses = line.split(". ").flat_map(|sentence| sentence.split([';', ':', '|']));
    let subjects = clauses.filter_map(|clause| Some(&clause[..OUTAGES.iter().filter_map(|words| clause.rfind(words)).max()?]));
    subjects.flat_map(|names| named(subject, names)).collect()
}

/// The commands that a text recommends, each with its condition and its result.
pub fn commands(text: &str) -> Vec<(String, String)> {
    let command = |line: &String| {
        let (advice, result) = line.trim_start().strip_prefix("* ")?.split_once(" -> ")?;
        let (condition, command) =
            advice.split_once("pengine ").filter(|(condition, _)| condition.is_empty() || condition.ends_with(": "))?;
        Some((format!("pengine {command}").replace(", then pengine", " && pengine"), format!("{condition}{result}")))
    };
    unfolded(text).iter().filter_map(command).collect()
}

pub fn list(value: &Value) -> &[Value] {
    value.as_array().unwrap_or_else(|| panic!("{value} is no list"))
}

pub fn names(value: &Value) -> Names {
    list(value).iter().map(|name| name.as_str().unwrap().to_owned()).collect()
}
