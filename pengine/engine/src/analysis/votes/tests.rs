use super::*;
use crate::model::Settings;
use crate::schedule::Snapshot;

/// A cluster of pengined. Each node is absent (`-`), or a member with this record.
fn cluster(has_quorum: bool, nodes: &[&str]) -> Cib {
    let (mut configured, mut states) = (String::new(), String::new());
    for (id, record) in (1..).zip(nodes) {
        configured += &format!("<node id='{id}' uname='n{id}'/>");
        let (is_member, daemon) = if *record == "-" { (false, "offline") } else { (true, "online") };
        states += &format!(
            "<node_state id='{id}' uname='n{id}' in_ccm='{is_member}' crmd='{daemon}' join='member' crm-debug-origin='pengined'>\
             <transient_attributes id='{id}'><instance_attributes id='s{id}'><nvpair id='v{id}' name='{VOTES}' value='{record}'/>\
             </instance_attributes></transient_attributes></node_state>"
        );
    }
    Cib::parse(format!(
        "<cib validate-with='none' have-quorum='{has_quorum}'><configuration><crm_config><cluster_property_set id='o'><nvpair id='i' \
         name='{STACK}' value='corosync'/></cluster_property_set></crm_config><nodes>{configured}</nodes><resources/></configuration>\
         <status>{states}</status></cib>"
    ))
    .unwrap()
}

fn trouble(has_quorum: bool, nodes: &[&str]) -> Option<VoteTrouble> {
    let cib = cluster(has_quorum, nodes);
    VoteTrouble::of(&cib, &Snapshot::read(&cib, &Settings::default()).run.cluster)
}

const VOTING: &str = "expected=3 needed=2 device=1:voting:30000";
const STOPPED: &str = "expected=3 needed=2 device=1:stopped:30000";

/// NODE-99: a missing vote is known before it costs the quorum.
#[test]
fn a_device_that_fails_one_node_is_trouble() {
    assert_eq!(trouble(true, &[VOTING, VOTING]), None);
    assert_eq!(trouble(true, &[VOTING, "-"]), None);
    let Some(VoteTrouble::SilentDevice(tally)) = trouble(true, &[VOTING, STOPPED]) else { unreachable!() };
    assert_eq!((tally.present, tally.without_device), (2, vec!["n2".to_owned()]));
    let votes = Votes::of(&cluster(true, &[VOTING, STOPPED])).unwrap();
    assert!(votes.give_quorum_in(&cluster(true, &["", "-"])) && !votes.give_quorum_in(&cluster(true, &["-", ""])));
    assert_eq!(votes.nodes_for_quorum(), 2);
}

#[test]
fn a_lost_quorum_has_its_sum() {
    let text = |nodes: &[&str]| trouble(false, nodes).unwrap().cause();
    assert_eq!(text(&["", "-", "-"]), "it has 1 of 3 votes, and needs 2. n2 and n3 are missing");
    assert!(text(&[STOPPED, "-"]).ends_with("n2 is missing, and corosync-qdevice isn't running on n1"));
    assert!(text(&["", "", "-"]).contains("wait_for_all"));
    assert!(text(&[VOTING, "-"]).contains("the quorum device gives n1 no vote"), "the record is outdated");
    assert!(text(&[&format!("{VOTING} wait-for-all=yes"), "-"]).contains("wait_for_all"));
}

#[test]
fn only_a_pair_that_needs_both_votes_is_unexpected() {
    let is_expected = |nodes: &[&str]| trouble(true, nodes).map(|trouble| trouble.is_expected());
    assert_eq!([is_expected(&["", ""]), is_expected(&["", "", ""])], [None; 2]);
    assert_eq!(is_expected(&["", "", "-"]), Some(true));
    assert_eq!(is_expected(&["expected=2 needed=2 tie-breaker=1"; 2]), Some(true));
    assert_eq!(is_expected(&["expected=3 needed=2 node=1:2"; 2]), Some(true));
    assert_eq!(is_expected(&["expected=2 needed=2"; 2]), Some(false));
}

/// NODE-99: the status reminds of `go-on-alone` until the others are back.
#[test]
fn lowered_votes_are_named_while_nodes_are_missing() {
    let alone = "expected=1 needed=1 lowered=yes device=1:stopped:30000";
    let found = trouble(true, &[alone, "-", "-"]).unwrap();
    assert!(found.is_expected() && found.to_string().contains("without n2 and n3"), "{found}");
    assert!(found.to_string().ends_with("'pengine cluster return-to-normal'"), "{found}");
    assert_eq!(trouble(true, &["expected=1 needed=1", "-"]), None, "corosync's list may have only one node");
}

/// NODE-99: `go-on-alone` takes the device from its node, and the return of the other node doesn't bring it back.
#[test]
fn a_node_that_has_forgotten_the_device_is_trouble() {
    let forgotten = "expected=3 needed=2";
    for nodes in [[forgotten, VOTING], [VOTING, forgotten], [STOPPED, forgotten]] {
        let Some(VoteTrouble::SilentDevice(tally)) = trouble(true, &nodes) else { unreachable!() };
        assert_eq!((tally.without_device.len(), tally.device), (1, Some(DeviceState::Forgotten)));
    }
    assert!(!Votes::of(&cluster(true, &[forgotten, VOTING])).unwrap().give_quorum_in(&cluster(true, &["", "-"])));
}

#[test]
fn a_record_is_read_as_it_was_written() {
    let record = "expected=5 needed=3 lowered=yes node=1:2 tie-breaker=1 device=1:silent:30000 wait-for-all=yes watchdog=5000";
    assert_eq!(Counting::of_record(&format!("{record} later=1")).unwrap().record(), record);
    assert_eq!(Counting::of_record("needed=many"), None);
    assert_eq!(Counting::usual(2).record_for(&cluster(true, &["", ""])), None);
}
