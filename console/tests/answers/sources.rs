//! The same cluster, another source: a live cluster, its saved CIB and its support bundle get the same answer.

use fastrand::Rng;

use super::predictions::Story;
use super::reading::{commands, first_line, list};
use super::{Findings, Live};

/// A bundle takes longer than all other commands together.
const BUNDLE_ONE_IN: u8 = 10;

/// Only a daemon knows corosync's settings, and what the other daemons have said about sbd.
fn needs_daemon(problem: &str) -> bool {
    problem.contains("watchdog fencing doesn't work for") || problem.contains("nobody would read the message to reset it")
}

pub fn judge(live: &Live, story: &Story, chance: &mut Rng, found: &mut Findings) {
    let program = &live.program;
    let resource = story.lost().pop_first().or_else(|| chance.choice(story.after.keys()).cloned()).unwrap();
    let answers = |source: &str| {
        let status = program.json(&format!("pengine status {}", source.trim_start_matches("-L")));
        let problems = list(&status["problems"]).iter().filter(|problem| !needs_daemon(&problem.to_string()));
        let mut problems = Vec::from_iter(problems.map(|problem| problem["subject"].to_string()));
        // A daemon that plans by component lists equally urgent problems by component.
        problems.sort();
        let is_quorum_lost = !status["outage"]["no_quorum"].is_null();
        assert!(!is_quorum_lost || !status["problems"].to_string().contains("confirm-off"), "unsafe advice from {source}");
        let explanation = program.run(&format!("pengine explain {resource} {source}")).text;
        (status["outage"].to_string(), problems, first_line(&explanation), commands(&explanation))
    };
    program.write("saved.xml", &live.cib());
    let expected = answers("-L");
    found.compare("3 file", &answers("saved.xml"), &expected);
    if chance.u8(..BUNDLE_ONE_IN) == 0 {
        let made = program.run("pengine cluster report --local --directory . --here here bundle");
        assert!(made.is_success, "{made:?}");
        found.compare("3 bundle", &answers("bundle.tar.bz2"), &expected);
    }
}
