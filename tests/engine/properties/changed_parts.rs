//! A check of what a change concerns finds each error that a check of the whole configuration finds.

use pengine::check::{changed_parts, check_change};
use pengine::{Cib, Severity};

const RESOURCES: [&str; 9] = [
    "<primitive id='$' class='ocf' provider='heartbeat' type='Dummy'/>",
    "<primitive id='$' class='ocf' provider='heartbeat' type='Dummy'><meta_attributes id='$-m'>\
     <nvpair id='$-p' name='target-role' value='Stopped'/></meta_attributes></primitive>",
    "<primitive id='$' class='ocf' provider='heartbeat' type='Dummy'><meta_attributes id='%-m'>\
     <nvpair id='$-p' name='target-rol' value='Stopped'/></meta_attributes></primitive>",
    "<primitive id='$' class='ocf' provider='heartbeat' type='Dummy'><meta_attributes id-ref='%-m'/></primitive>",
    "<group id='$'><primitive id='$-1' class='lsb' type='x'/><primitive id='$-2' class='lsb' type='y'/></group>",
    "<clone id='$'><primitive id='$-1' class='lsb' type='x'/></clone>",
    "<primitive id='$' class='stonith' type='fence_xvm'/>",
    "<primitive id='$' class='ocf' provider='pacemaker' type='remote'/>",
    "",
];

const CONSTRAINTS: [&str; 10] = [
    "<rsc_location id='#' rsc='$' node='a' score='-INFINITY'/>",
    "<rsc_location id='#' rsc='$' node='b' score='-INFINITY'/>",
    "<rsc_location id='#' rsc='$' node='a' score='INFINITY'/>",
    "<rsc_location id='#' rsc='$' node='%' score='1'/>",
    "<rsc_location id='#' rsc-pattern='r[01]' node='b' score='-INFINITY'/>",
    "<rsc_colocation id='#' rsc='$' with-rsc='%' score='INFINITY'/>",
    "<rsc_colocation id='#' rsc='$-1' with-rsc='%' score='-INFINITY'/>",
    "<rsc_order id='#' first='$' then='%'/>",
    "<rsc_order id='#'><resource_set id='#-s'><resource_ref id='$'/><resource_ref id='%'/></resource_set></rsc_order>",
    "",
];

/// The number of places for resources, and for constraints.
const PLACES: usize = 8;

/// Most pieces are of the first kinds, so that most configurations can be divided.
fn piece(random: &mut fastrand::Rng, place: usize) -> String {
    let resource = |random: &mut fastrand::Rng| format!("r{}", random.usize(..PLACES));
    let text = match (place < PLACES, random.usize(..4) == 0) {
        (true, is_any) => RESOURCES[random.usize(..if is_any { RESOURCES.len() } else { 2 })].replace('$', &format!("r{place}")),
        (false, true) => String::new(),
        (false, false) => CONSTRAINTS[random.usize(..CONSTRAINTS.len())].replace('$', &resource(random)),
    };
    text.replace('%', &resource(random)).replace('#', &format!("c{place}"))
}

fn cib(pieces: &[String], is_symmetric: bool) -> Cib {
    let (resources, constraints) = (pieces[..PLACES].concat(), pieces[PLACES..].concat());
    let text = format!(
        "<cib validate-with='pacemaker-4.0'><configuration><crm_config><cluster_property_set id='o'>\
         <nvpair id='s' name='symmetric-cluster' value='{is_symmetric}'/></cluster_property_set></crm_config>\
         <nodes><node id='1' uname='a'/><node id='2' uname='b'/></nodes>\
         <resources>{resources}</resources><constraints>{constraints}</constraints></configuration></cib>"
    );
    Cib::parse(text).unwrap()
}

#[test]
fn the_changed_parts_have_an_error_whenever_the_whole_change_has_one() {
    let (mut random, mut errors_in_parts) = (fastrand::Rng::with_seed(78), 0);
    let changes = pengine_testing::sample::of(4000);
    for _ in 0..changes {
        let mut pieces: Vec<String> = (0..2 * PLACES).map(|place| piece(&mut random, place)).collect();
        let is_symmetric = random.bool();
        let before = cib(&pieces, is_symmetric);
        let place = random.usize(..pieces.len());
        pieces[place] = piece(&mut random, place);
        let after = cib(&pieces, is_symmetric);
        let Some(parts) = changed_parts(&before, &after) else { continue };
        let has_error =
            |[before, after]: &[String; 2]| check_change(before, after, None, 0).iter().any(|at| at.severity == Severity::Error);
        let whole = [before.to_xml(), after.to_xml()];
        if has_error(&whole) {
            assert!(has_error(&parts), "{}\n{}", whole[0], whole[1]);
            errors_in_parts += u64::from(parts[1].matches('<').count() + 1 < whole[1].matches('<').count());
        }
    }
    assert!(errors_in_parts * 80 > changes, "{errors_in_parts}");
}
