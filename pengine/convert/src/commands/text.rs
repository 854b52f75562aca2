//! The text of the commands in the language of crmsh.

use std::fmt::{self, Write};

use super::{Command, Member, Operation, Pairs, Place, Primitive, Rule, Test};
use pengine::cib::Score;

impl Command {
    /// Returns the head and the parts, each of which gets a line (LANG-62 to LANG-64).
    fn parts(&self) -> Vec<String> {
        match self {
            Self::Node(name) => vec![format!("node {}", Quoted(name))],
            Self::Primitive(primitive) => primitive.parts(),
            Self::Group { id, members, meta } => {
                let head = format!("group {id} {}", members.join(" "));
                std::iter::once(head).chain(list("meta", meta)).collect()
            }
            Self::Clone { id, resource, meta } => {
                std::iter::once(format!("clone {id} {resource}")).chain(list("meta", meta)).collect()
            }
            Self::Location { id, resource, role, place } => {
                let role = role.map(|role| format!(" role={role}")).unwrap_or_default();
                let head = format!("location {id} {resource}{role}");
                match place {
                    Place::Node(score, node) => vec![format!("{head} {}: {}", ScoreText(*score), Quoted(node))],
                    Place::Rules(rules) => std::iter::once(head).chain(rules.iter().map(Rule::to_string)).collect(),
                }
            }
            Self::Colocation { id, score, resource, with } => {
                vec![format!("colocation {id} {}: {resource} {with}", ScoreText(*score))]
            }
            Self::Order { id, score, first, then, is_symmetrical } => {
                let score = score.map(|score| format!("{}: ", if score == Score::ZERO { "Optional" } else { "Mandatory" }));
                let symmetrical = if *is_symmetrical { "" } else { " symmetrical=false" };
                vec![format!("order {id} {}{first} {then}{symmetrical}", score.unwrap_or_default())]
            }
            Self::Xml(text) => vec![text.trim_end().replace('\n', " \\\n")],
            Self::FencingTopology(targets) => {
                let levels =
                    |levels: &Vec<Vec<String>>| levels.iter().map(|devices| devices.join(",")).collect::<Vec<_>>().join(" ");
                let targets = targets.iter().map(|(node, devices)| format!("{}: {}", Quoted(node), levels(devices)));
                std::iter::once("fencing_topology".to_owned()).chain(targets).collect()
            }
            Self::Property(pairs) => options("property cib-bootstrap-options:", pairs),
            Self::RscDefaults(pairs) => options("rsc_defaults rsc-options:", pairs),
            Self::OpDefaults(pairs) => options("op_defaults op-options:", pairs),
        }
    }
}

impl Primitive {
    fn parts(&self) -> Vec<String> {
        let operation = |operation: &Operation| format!("op {}{}", operation.name, PairsText(&operation.attributes));
        std::iter::once(format!("primitive {} {}", self.id, self.agent))
            .chain(list("params", &self.parameters))
            .chain(list("meta", &self.meta))
            .chain(self.operations.iter().map(operation))
            .collect()
    }
}

fn list(word: &str, pairs: &Pairs) -> Option<String> {
    (!pairs.is_empty()).then(|| format!("{word}{}", PairsText(pairs)))
}

fn options(head: &str, pairs: &Pairs) -> Vec<String> {
    let each = pairs.iter().map(|(name, value)| format!("{}={}", Quoted(name), Quoted(value)));
    std::iter::once(head.to_owned()).chain(each).collect()
}

/// Writes the commands as text. Each command has a line of its own, and its parts have indented ones.
pub(crate) fn text(commands: &[Command]) -> String {
    commands.iter().map(|command| format!("{}\n", command.parts().join(" \\\n\t"))).collect()
}

impl fmt::Display for Member {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.resource)?;
        self.state.iter().try_for_each(|state| write!(f, ":{state}"))
    }
}

impl fmt::Display for Rule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "rule {}:", ScoreText(self.score))?;
        for (at, test) in self.tests.iter().enumerate() {
            if at > 0 {
                f.write_str(if self.is_any { " or" } else { " and" })?;
            }
            match test {
                Test::Presence(operation, attribute) => write!(f, " {operation} {attribute}")?,
                Test::Comparison(attribute, operation, value) => write!(f, " {attribute} {operation} {}", Quoted(value))?,
            }
        }
        Ok(())
    }
}

/// A score as the language writes it: infinity is `inf`.
struct ScoreText(Score);

impl fmt::Display for ScoreText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            score if score.is_infinite() => f.write_str("inf"),
            score if score.is_minus_infinite() => f.write_str("-inf"),
            score => write!(f, "{score}"),
        }
    }
}

/// Pairs with a blank before each.
struct PairsText<'a>(&'a Pairs);

impl fmt::Display for PairsText<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|(name, value)| write!(f, " {}={}", Quoted(name), Quoted(value)))
    }
}

/// A word, between quotation marks if it needs them (LANG-68). Backslashes are doubled, because the reader removes one of two.
struct Quoted<'a>(&'a str);

impl fmt::Display for Quoted<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let is_plain = |sign: char| sign.is_ascii_alphanumeric() || matches!(sign, '_' | '.' | '-');
        if !self.0.is_empty() && self.0.chars().all(is_plain) {
            return f.write_str(self.0);
        }
        f.write_char('"')?;
        for sign in self.0.chars() {
            match sign {
                '"' | '\\' => write!(f, "\\{sign}")?,
                // The language has no line ends in values.
                sign if sign.is_control() => f.write_char(' ')?,
                sign => f.write_char(sign)?,
            }
        }
        f.write_char('"')
    }
}

#[cfg(test)]
mod tests {
    use super::super::pairs;
    use super::*;

    #[test]
    fn values_are_quoted_if_they_need_it() {
        let quoted = |text: &str| Quoted(text).to_string();
        assert_eq!(quoted("192.0.2.10"), "192.0.2.10");
        assert_eq!(quoted(""), "\"\"");
        assert_eq!(quoted("/dev/sdb"), "\"/dev/sdb\"");
        assert_eq!(quoted("say \"no\"\\"), r#""say \"no\"\\""#);
    }

    #[test]
    fn each_part_of_a_command_has_a_line() {
        let web = Primitive {
            id: "web".to_owned(),
            agent: "apache".to_owned(),
            parameters: pairs(&[("configfile", "/etc/a.conf")]),
            operations: vec![Operation { name: "monitor".to_owned(), attributes: pairs(&[("interval", "10s")]) }],
            ..Primitive::default()
        };
        let rule = Rule {
            score: Score::MINUS_INFINITY,
            is_any: true,
            tests: vec![
                Test::Presence("not_defined".to_owned(), "pingd".to_owned()),
                Test::Comparison("pingd".to_owned(), "number:lte".to_owned(), "0".to_owned()),
            ],
        };
        let location =
            Command::Location { id: "l".to_owned(), resource: "web".to_owned(), role: None, place: Place::Rules(vec![rule]) };
        assert_eq!(
            text(&[Command::Primitive(web), location]),
            "primitive web apache \\\n\tparams configfile=\"/etc/a.conf\" \\\n\top monitor interval=10s\n\
             location l web \\\n\trule -inf: not_defined pingd or pingd number:lte 0\n"
        );
    }
}
