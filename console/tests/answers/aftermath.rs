//! After an event, `status`, the banner, Nagios, the metrics and `history` agree on what is down.

use pengine_testing::expected::unfolded;

use super::predictions::{Event, Story};
use super::reading::{first_line, outages, paragraph};
use super::subjects::Names;
use super::{Findings, Live, Subject};

pub fn judge(subject: &Subject, live: &Live, story: &Story, found: &mut Findings) {
    let run = |line| live.program.run(line).text;
    let metrics = live.metrics();
    let down = metrics.lines().filter_map(|line| line.strip_prefix("pengine_resource_outage{resource=\"")?.strip_suffix("\"} 1"));
    let down: Names = down.flat_map(|name| subject.members(name)).collect();
    // What stops because a resource was told to stop is no outage.
    let is_complete = story.lost().is_subset(&down) || matches!(story.event, Event::Stop(_)) || story.is_unnoticed;
    found.require(is_complete && down.is_subset(&story.missing(subject)), "1 metrics", || format!("{down:?}\n  {story:?}"));
    let status = run("pengine status");
    let mut awaited =
        status.split("it waits for ").skip(1).filter_map(|rest| Some(rest.lines().next()?.split_once(", which does not run")?.0));
    let has_primary = |name: &str| story.after.get(name).is_some_and(|nodes| nodes.values().any(|&is_promoted| is_promoted));
    found.require(!awaited.any(has_primary), "1 reasons", || status.clone());
    if let Some(name) = status.lines().find_map(|line| Some(line.strip_prefix("  * ")?.split_once(" should stop on ")?.0)) {
        let text = live.program.run(&format!("pengine explain -L {name}")).text;
        let is_misleading = ["stays as it is.", "will be stopped."].iter().any(|end| first_line(&text).ends_with(end));
        found.require(!is_misleading, "1 blocked stop", || format!("{status}{text}"));
    }
    let (nagios, headline) = (run("pengine status --nagios"), first_line(&status));
    let count = nagios.split("problems=").nth(1).and_then(|rest| rest.split(';').next()).unwrap();
    found.require(count == "0" || headline.contains(&format!("has {count} problem")), "1 count", || {
        format!("{headline}\n{nagios}")
    });
    let page = live.page("/");
    for (who, line) in [
        ("1 status", first_line(&status)),
        ("1 Nagios", first_line(&nagios)),
        ("1 banner", paragraph(&page, "class=\"headline\"")),
    ] {
        let said = outages(subject, &line);
        let agrees = if line.contains(" more ") { said.is_subset(&down) } else { said == down };
        found.require(agrees, who, || format!("{line}\n  but the metrics have {down:?}"));
    }
    if !story.event.failed_nodes().is_empty() {
        let history = unfolded(&run("pengine history"));
        let incidents = Vec::from_iter(history.iter().filter_map(|line| Some(line.split_once("Incident: ")?.1)));
        // The second of two nodes may fail while it takes over from the first.
        let names_loss =
            |line: &str| story.event.failed_nodes().iter().any(|node| line.contains(&format!("Then {node} was lost")));
        found.require(history.iter().all(|line| !line.contains("outcome unknown") || names_loss(line)), "1 history", || {
            history.join("\n")
        });
        story.judge_outages(subject, "1 history", &incidents.join(" "), found);
    }
}
