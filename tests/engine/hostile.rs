//! Calls the functions that fuzzers call, with random bytes and with damaged fixtures. None of them may panic.
//!
//! The seed is fixed, so each run is the same. The environment variable `PROPTEST_RNG_SEED` sets another seed, and `PROPTEST_CASES` the
//! number of cases.

use std::fs;
use std::path::Path;

use pengine::{Cib, Settings, schedule};
use pengine_host::pacemaker::Report;
use pengine_tests::entry::{self, ENTRIES, Entry};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::{Index, select};

use crate::repeatable::config;

/// Texts that a change inserts anywhere.
const TOKENS: [&str; 24] = [
    "",
    "<",
    "/>",
    "\"",
    "&lt;",
    "&#0;",
    "]]>",
    "<!--",
    "<rule id='r'>",
    "</rule>",
    "<rule id-ref='where'/>",
    "id=\"1\"",
    "INFINITY",
    "-INFINITY",
    "99999999999999999999",
    "-1",
    "P9999999Y",
    "9999999-12-31T23:59:60Z",
    "2026-W53-7",
    "0-",
    "\u{fc}\u{10ffff}",
    "%1(",
    "\0",
    ":",
];

/// Inputs that are damaged, besides the fixtures.
const SEEDS: [&str; 12] = [
    "<expression id='e' attribute='site' operation='eq' value='north'/>",
    "<expression id='e' attribute='site' operation='gte' type='version' value='1.2'/><rule id='r' boolean-op='or'/>",
    "<date_expression id='d' operation='in_range' start='2026-01-01' end='2026-002'><duration id='u' weeks='2'/></date_expression>",
    "<date_expression id='d' operation='date_spec'><date_spec id='s' hours='9-16' weekdays='1-5' yeardays='1-' moon='4'/></date_expression>",
    "2026-11-26T03:15:00+01:30",
    "P1Y2M3W4DT5H6M7S",
    "2026-330 / P1M",
    "1500ms",
    "primitive web apache params port=80 $id=x op monitor interval=10s OCF_CHECK_LEVEL=10 op start meta priority=1\nclone c web",
    "node 1: alice utilization cpu=4\nproperty fencing-enabled=false\n# note\ntag t: web\nrsc_ticket r T: web:Promoted loss-policy=fence",
    "primitive a Dummy\nprimitive b Dummy\norder o Mandatory: [ a b ] ( a:start b ) symmetrical=no\nlocation l a rule $id=r -inf: \\\n  \
     #uname eq \"x\" and date spec hours=1-2\nxml <rsc_colocation id='c' rsc='a' with-rsc='b'/>",
    "role r read cib write meta:a:b\nacl_target u r\nalert x /bin/true select attributes { a } to { b } meta timeout=1s\nfencing_topology a: f,g h",
];

/// Texts as people paste them.
const PASTED: [&str; 4] = [
    "Ann wrote:\n> oak% crm configure show\n> node oak\n>\n> primitive web Dummy \\\n>   op monitor interval=10s\n",
    "[root@oak ~]# cibadmin -Q\n<?xml version='1.0'?>\n<configuration>\n<nodes/>\n</configuration>\n[root@oak ~]# ",
    "\u{279c}  site git:(main) \u{2717} sudo crm configure node \u{1b}[33moak\u{1b}[0m\n",
    "Node List:\n  * Online: [ elm oak ]\n",
];

/// Lines of scenarios for the cluster of `entry::scenario`. Each is right by itself.
const SCENARIO_LINES: [&str; 30] = [
    "fail node alice",
    "fail web",
    "fail start web on bob with timeout 2 times",
    "fail stop web with not-installed once",
    "fail probe web on alice with exit 0",
    "fail monitor web with exit 8",
    "fail fencing bob",
    "repair web",
    "join alice",
    "leave bob",
    "standby alice, bob # both",
    "online alice",
    "fence alice",
    "lose quorum",
    "regain quorum",
    "attribute site= on alice",
    "move web to bob",
    "cleanup web",
    "unmanage web",
    "configure primitive fence stonith:fence_sbd \\\n  op monitor interval=1h",
    "configure property fencing-enabled=true no-quorum-policy=fence",
    "configure clone c web meta promotable=true",
    "configure delete web",
    "promotion score web 5 on bob",
    "wait 1h30m",
    "expect web on alice or bob",
    "expect web not promoted",
    "expect stop web before start web",
    "expect no fencing",
    "expect no actions for web",
];

/// A change that damages an input.
#[derive(Debug, Clone)]
enum Change {
    Cut(Index, usize),
    Repeat(Index, usize),
    Insert(Index, &'static str),
    Overwrite(Index, u8),
}

impl Change {
    fn apply(&self, bytes: &mut Vec<u8>) {
        let at = |index: &Index| index.index(bytes.len() + 1);
        match self {
            Change::Cut(index, length) => {
                let at = at(index);
                bytes.drain(at..(at + length).min(bytes.len()));
            }
            Change::Repeat(index, length) => {
                let at = at(index);
                let repeated = bytes[at..(at + length).min(bytes.len())].to_vec();
                bytes.splice(at..at, repeated);
            }
            Change::Insert(index, token) => {
                let at = at(index);
                bytes.splice(at..at, token.bytes());
            }
            Change::Overwrite(index, byte) => {
                let at = at(index);
                bytes.splice(at..(at + 1).min(bytes.len()), [*byte]);
            }
        }
    }
}

fn changes() -> impl Strategy<Value = Change> {
    prop_oneof![
        (any::<Index>(), 1..40_usize).prop_map(|(at, length)| Change::Cut(at, length)),
        (any::<Index>(), 1..400_usize).prop_map(|(at, length)| Change::Repeat(at, length)),
        (any::<Index>(), select(&TOKENS[..])).prop_map(|(at, token)| Change::Insert(at, token)),
        (any::<Index>(), any::<u8>()).prop_map(|(at, byte)| Change::Overwrite(at, byte)),
    ]
}

/// All inputs that are damaged: the fixtures and `SEEDS`.
fn seeds() -> Vec<Vec<u8>> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../fixtures");
    let mut folders: Vec<_> =
        fs::read_dir(folder).expect("fixtures are part of the project").flatten().map(|at| at.path()).collect();
    folders.sort();
    let fixtures = folders.iter().filter_map(|folder| fs::read(folder.join("cib.xml")).ok());
    fixtures.chain(SEEDS.map(|seed| seed.as_bytes().to_vec())).collect()
}

fn scenarios() -> impl Strategy<Value = Vec<u8>> {
    vec(select(&SCENARIO_LINES[..]), 0..8)
        .prop_map(|lines| format!("cluster a\n{}\nexpect quorum", lines.join("\n")).into_bytes())
}

fn damaged(inputs: impl Strategy<Value = Vec<u8>>, most_changes: usize) -> impl Strategy<Value = Vec<u8>> {
    (inputs, vec(changes(), 0..=most_changes)).prop_map(|(mut bytes, changes)| {
        changes.iter().for_each(|change| change.apply(&mut bytes));
        bytes
    })
}

/// The archives in `fuzz/archives`.
fn archives() -> Vec<Vec<u8>> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../fuzz/archives");
    let mut files: Vec<_> = fs::read_dir(folder).expect("they are part of the project").flatten().map(|at| at.path()).collect();
    files.sort();
    files.iter().map(|file| fs::read(file).unwrap()).collect()
}

/// Corrects the checksums of a plain tar archive. Otherwise its reader would refuse each damaged header at once.
fn correct_checksums(archive: &mut [u8]) {
    for header in archive.as_chunks_mut::<512>().0.iter_mut().filter(|block| block[257..].starts_with(b"ustar")) {
        header[148..156].fill(b' ');
        let sum: u32 = header.iter().copied().map(u32::from).sum();
        header[148..155].copy_from_slice(format!("{sum:06o}\0").as_bytes());
    }
}

fn damaged_archives() -> impl Strategy<Value = Vec<u8>> {
    // Where a header has its size, its time and its type, and bytes that mean something there.
    let field = (0..16_usize, 124..157_usize, select(&b"07\0\x80\xff125LKSxg"[..]));
    (select(archives()), vec(changes(), 0..3), vec(field, 0..8)).prop_map(|(mut bytes, changes, fields)| {
        for (block, at, byte) in fields {
            bytes.get_mut(block * 512 + at).into_iter().for_each(|old| *old = byte);
        }
        changes.iter().for_each(|change| change.apply(&mut bytes));
        correct_checksums(&mut bytes);
        bytes
    })
}

#[test]
fn each_whole_archive_has_a_saved_input() {
    for bytes in archives() {
        let report = Report::of_archive(&bytes[..], Path::new("report")).unwrap();
        assert!(report.unreadable.is_empty() && report.inputs[0].text().unwrap().starts_with("<cib"), "{report:?}");
    }
}

fn entries() -> impl Strategy<Value = (&'static str, Entry)> {
    select(&ENTRIES[..])
}

/// Inputs that made a function panic or hang when it was fuzzed.
const FOUND_BY_FUZZING: [(Entry, &[u8]); 1] = [(entry::dates, b"P-3000103333333H")];

#[test]
fn inputs_found_by_fuzzing_do_not_panic() {
    FOUND_BY_FUZZING.iter().for_each(|(entry, bytes)| entry(bytes));
}

#[test]
fn no_time_makes_the_scheduler_panic() {
    for bytes in seeds() {
        let Ok(cib) = Cib::parse(String::from_utf8(bytes).unwrap()) else { continue };
        for now in [i64::MIN, -1, i64::MAX] {
            let _ = schedule(&cib, &Settings { now, ..Settings::default() }).transition();
        }
    }
}

proptest! {
    #![proptest_config(config(256, None))]

    #[test]
    fn random_bytes_do_not_panic((_, entry) in entries(), bytes in vec(any::<u8>(), 0..600)) {
        entry(&bytes);
    }

    #[test]
    fn random_text_does_not_panic((_, entry) in entries(), text in "\\PC{0,200}") {
        entry(text.as_bytes());
    }

    #[test]
    fn damaged_archives_do_not_panic(bytes in damaged_archives()) {
        entry::archive(&bytes);
    }

    #[test]
    fn damaged_inputs_do_not_panic((_, entry) in entries(), bytes in damaged(select(seeds()), 5)) {
        entry(&bytes);
    }

    #[test]
    fn damaged_pasted_texts_do_not_panic(bytes in damaged(select(&PASTED[..]).prop_map(Vec::from), 3)) {
        entry::pasted(&bytes);
    }

    #[test]
    fn random_and_damaged_scenarios_do_not_panic(bytes in damaged(scenarios(), 1)) {
        entry::scenario(&bytes);
    }
}
