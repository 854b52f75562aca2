//! `crm_rule`: whether a rule with a date is in effect.

use std::path::Path;

use clap::Parser;
use pengine::Cib;
use pengine::cib::{ElementRef, IdScope, NextChange, RuleInput, Tree, parse_configured_time, rule_passes};
use pengine_control::exit_status;
use pengine_host::time_zone::with_assumed_zone;

use super::document::{parse, read};
use super::session::{Session, ToolError, real_now};
use super::{CommonArgs, OutputArgs, Tool, xml};

/// Says whether rules are in effect; the exit status is 110 if one has expired, and 111 if it has not begun
#[derive(Debug, Parser)]
#[command(name = "crm_rule", version, disable_version_flag = true)]
pub(super) struct CrmRule {
    /// Check the rules
    #[arg(short, long, required = true)]
    check: bool,
    /// The id of a rule with one date expression
    #[arg(short, long, value_name = "ID", required = true)]
    rule: Vec<String>,
    /// The time, if it isn't now
    #[arg(short, long, value_name = "DATE")]
    date: Option<String>,
    /// The CIB, if it isn't the cluster's; `-` is standard input
    #[arg(short = 'X', long, value_name = "XML", allow_hyphen_values = true)]
    xml_text: Option<String>,
    #[command(flatten)]
    output: OutputArgs,
    #[command(flatten)]
    common: CommonArgs,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Verdict {
    InEffect,
    Expired,
    NotYet,
    /// It repeats, and doesn't hold now.
    Between,
    NoSingleDate,
    Unknown,
}

impl Verdict {
    fn status_and_words(self) -> (u8, &'static str) {
        match self {
            Self::InEffect => (0, "is still in effect"),
            Self::Expired => (110, "is expired"),
            Self::NotYet => (111, "has not yet taken effect"),
            Self::Between => (112, "does not satisfy conditions"),
            Self::NoSingleDate => (3, "can't be checked, because it hasn't exactly one date expression"),
            Self::Unknown => (exit_status::NO_SUCH, "does not exist"),
        }
    }
}

impl Tool for CrmRule {
    fn run(self, session: &mut Session<'_>) -> Result<String, ToolError> {
        let no_date = |text| ToolError::usage(format_args!("'{text}' is not a date like '2026-11-24 15:30:00Z'"));
        let mut cib = match self.xml_text {
            Some(text) => with_assumed_zone(parse(if text == "-" { read(Path::new("-"))? } else { text })?),
            None => session.cib()?,
        };
        let now = match &self.date {
            Some(text) => cib.zone_or_utc().parse_time(text, real_now()).ok_or_else(|| no_date(text))?,
            None => real_now(),
        };
        cib.note_given_time(self.date.as_deref());
        let (mut out, mut last) = (String::new(), 0);
        for id in &self.rule {
            let rule = cib.root().descendants().find(|element| element.name() == "rule" && element.id() == Some(id));
            let (status, words) = rule.map_or(Verdict::Unknown, |rule| verdict(&cib, rule, now)).status_and_words();
            out += &if session.is_xml {
                xml::element("rule-check", &[("rule-id", id), ("rc", &status.to_string())], "")
            } else {
                format!("Rule {id} {words}\n")
            };
            last = if status == 0 { last } else { status };
        }
        if last == 0 { Ok(out) } else { Err(ToolError { out, ..ToolError::new(last, "") }) }
    }

    fn output(&self) -> Option<&OutputArgs> {
        Some(&self.output)
    }
}

/// Whether the date in a rule has passed for good.
pub(super) fn has_expired(cib: &Cib, rule: ElementRef<'_>, now: i64) -> bool {
    verdict(cib, rule, now) == Verdict::Expired
}

/// Judges only the date. The other conditions are about nodes.
fn verdict(cib: &Cib, rule: ElementRef<'_>, now: i64) -> Verdict {
    let [date] = rule.descendants().filter(|part| part.name() == "date_expression").collect::<Vec<_>>()[..] else {
        return Verdict::NoSingleDate;
    };
    let mut tree = Tree::default();
    let alone = tree.add_root("rule");
    tree.set(alone, "id", rule.id().unwrap_or_default());
    tree.add_copy(Some(alone), date);
    let input = RuleInput { now, ..RuleInput::default() };
    match date.attr("start").and_then(|start| parse_configured_time(start, now, &cib.zone_or_utc())) {
        _ if rule_passes(tree.get(alone), IdScope { cib, own: None }, &input, &mut NextChange::default()) => Verdict::InEffect,
        _ if date.attr("operation") == Some("date_spec") => Verdict::Between,
        Some(start) if start >= now && date.attr("operation") != Some("lt") => Verdict::NotYet,
        _ => Verdict::Expired,
    }
}
