//! Finds times that count otherwise than they read, wherever a setting has one.

use roxmltree::Node;

use super::{Code, collector::FindingCollector};
use crate::agent::ActionTime;
use crate::cib::{leading_integer, parse_interval_ms, parse_time_ms, parse_timeout_ms};

/// The units that count as they read.
const UNITS: [&str; 13] = ["", "ms", "msec", "us", "usec", "s", "sec", "seconds", "m", "min", "minutes", "h", "hr"];

/// The ends of the names of options and meta-attributes that are times.
const TIMES: [&str; 6] = ["timeout", "interval", "-delay", "-limit", "-escalation", "-deadtime"];

pub(super) fn check(collector: &mut FindingCollector<'_>) {
    for op in collector.named("op") {
        for name in ["timeout", "interval", "start-delay"] {
            op.attribute(name).into_iter().for_each(|text| check_time(collector, (op, name), name, text, true));
        }
    }
    collector.named("date_spec").for_each(|spec| check_ranges(collector, spec));
    for pair in collector.named("nvpair") {
        let Some((name, text)) = pair.attribute("name").zip(pair.attribute("value")) else { continue };
        let Some(set) = pair.parent().filter(|set| !set.has_tag_name("instance_attributes")) else { continue };
        let is_of_operation = set.parent().is_some_and(|owner| owner.has_tag_name("op") || owner.has_tag_name("op_defaults"));
        if TIMES.iter().any(|end| name.ends_with(end)) && !text.eq_ignore_ascii_case("#default") {
            check_time(collector, (pair, "value"), name, text, is_of_operation);
        }
    }
}

/// A range such as `hours=22-6` doesn't wrap around (CIB-66).
fn check_ranges<'d>(collector: &mut FindingCollector<'d>, spec: Node<'d, 'd>) {
    for range in spec.attributes().filter(|range| range.name() != "id") {
        let Some((Ok(low), Ok(high))) = range.value().split_once('-').map(|(low, high)| (low.parse::<u32>(), high.parse()))
        else {
            continue;
        };
        if low > high {
            let name = range.name();
            let message = format!(
                "{name}={low}-{high} never matches, because ranges don't wrap around. Use two open-ended ranges instead: \
                 '{name}={low}-' (from {low}) or '{name}=-{high}' (up to {high}), as two conditions joined with 'or'"
            );
            collector.typo(Code::InvalidValue, spec, name, message);
        }
    }
}

/// Other checks refuse the options and meta-attributes of resources that are no times at all.
fn check_time<'d>(
    collector: &mut FindingCollector<'d>,
    place: (Node<'d, 'd>, &str),
    name: &str,
    text: &str,
    is_of_operation: bool,
) {
    let (element, attribute) = place;
    let is_timeout = is_of_operation && name == "timeout";
    let counted = if is_timeout { parse_time_ms(text) } else { parse_interval_ms(text).map(i64::from) };
    let as_timeout = ActionTime { ms: parse_timeout_ms(text) };
    let unit = leading_integer(text).map(|number| number.rest.trim().to_ascii_lowercase());
    let (code, message) = match counted {
        None if is_timeout => {
            (Code::InvalidValue, format!("'{text}' is not a valid timeout, so it is treated as {as_timeout}; write 60s or 2min"))
        }
        None if is_of_operation && matches!(name, "interval" | "start-delay") => {
            (Code::InvalidValue, format!("'{text}' is not a valid {name}"))
        }
        None => return,
        Some(..=0) if is_timeout => (Code::SuspiciousUnit, format!("a timeout of '{text}' is treated as {as_timeout}")),
        Some(..1000) if is_timeout => {
            let message = format!("hardly any agent finishes within {text}; a timeout needs at least 1s");
            return collector.typo(Code::SuspiciousUnit, element, attribute, message);
        }
        Some(ms) if unit.is_some_and(|unit| !UNITS.contains(&unit.as_str())) => {
            let time = ActionTime { ms: u32::try_from(ms).unwrap_or(u32::MAX) };
            (
                Code::SuspiciousUnit,
                format!("{name}={text} is treated as {time}; write one whole number with one unit, such as 90s"),
            )
        }
        Some(_) => return,
    };
    collector.note(code, element, attribute, message);
}
