//! Work on a cluster that somebody has begun, and that is easy to overlook.

use pengine::Cib;
use pengine::careful::CORDON;
use pengine::cib::edit::pairs_named;
use pengine::cib::{ElementRef, is_true};

use super::{Issue, IssueKind, Remedy};

/// The permanent attribute of the node that `pengine cluster roll` works on. Its value is the node on which the roll runs.
pub const ROLL: &str = "pengine-roll";

/// The nodes that have this attribute, each with the node of its roll.
pub fn rolled_nodes(cib: &Cib) -> impl Iterator<Item = (&str, &str)> {
    nodes_with(cib, ROLL)
}

/// The nodes that keep their resources, and get no new ones.
pub fn cordoned_nodes(cib: &Cib) -> impl Iterator<Item = &str> {
    nodes_with(cib, CORDON).filter(|(_, value)| is_true(value)).map(|(node, _)| node)
}

/// The nodes that have a permanent attribute, each with its value.
fn nodes_with<'c>(cib: &'c Cib, name: &'static str) -> impl Iterator<Item = (&'c str, &'c str)> {
    let nodes = cib.section("nodes").into_iter().flat_map(ElementRef::children);
    nodes.filter_map(move |node| node.attr("uname").zip(pairs_named(node, "instance_attributes", name).next()?.attr("value")))
}

pub(super) fn notes(cib: &Cib, stops_all: bool) -> impl Iterator<Item = Issue> {
    let start = || Remedy::SetOption { name: "stop-all-resources".to_owned(), value: false };
    let all_stopped = stops_all.then(|| Issue::note(IssueKind::AllStopped, start()));
    let roll =
        |(node, origin): (&str, &str)| Issue::note(IssueKind::Rolling { node: node.to_owned(), origin: origin.to_owned() }, None);
    let cordon =
        |node: &str| Issue::note(IssueKind::Cordoned { node: node.to_owned() }, Remedy::Uncordon { node: node.to_owned() });
    let cordons = cordoned_nodes(cib).map(cordon);
    all_stopped.into_iter().chain(rolled_nodes(cib).map(roll)).chain(cordons)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use pengine::Settings;
    use pengine::crm_language::parse;
    use pengine::wanted::Circumstances;

    use super::super::Verdict;
    use super::*;

    #[test]
    fn a_cluster_that_was_stopped_by_its_command_has_no_problem() {
        let (mut cib, _) = parse("node a\nprimitive web ocf:heartbeat:Dummy\nproperty fencing-enabled=false\n").unwrap();
        super::super::Hold::Maintenance.set(&mut cib);
        let state = "<node_state id='a' uname='a' in_ccm='true' crmd='online' join='member' expected='member'/>";
        let xml =
            cib.to_xml().replace("<status/>", &format!("<status>{state}</status>")).replacen("<cib ", "<cib have-quorum='1' ", 1);
        assert!(xml.contains("node_state"), "{xml}");
        let verdict = Verdict::of(&Cib::parse(xml).unwrap(), &Settings::default(), Circumstances::default());
        let issues = Vec::from_iter(verdict.issues().iter().map(|issue| (&issue.what, issue.remedy.clone())));
        assert_eq!(issues, [(&IssueKind::ClusterStopped, Some(Remedy::StartCluster))]);
    }

    #[test]
    fn a_stop_of_all_resources_and_a_roll_are_noted() {
        let (cib, _) = parse("node a\nnode b attributes pengine-roll=a\nproperty stop-all-resources=true\n").unwrap();
        let verdict = Verdict::of(&Cib::parse(cib.to_xml()).unwrap(), &Settings::default(), Circumstances::default());
        let notes: Vec<&IssueKind> = verdict.notes().map(|note| &note.what).collect();
        assert_eq!(notes, [&IssueKind::AllStopped, &IssueKind::Rolling { node: "b".to_owned(), origin: "a".to_owned() }]);
    }
}
