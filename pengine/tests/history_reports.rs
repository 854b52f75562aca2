//! `pengine history` on reports: the inputs of several nodes, in folders and in archives.

use std::fs;
use std::path::Path;
use std::process::Command;
use std::time::{Duration, UNIX_EPOCH};

use pengine_testing::needs;

use crate::history::{expect, history, stand_in_for_crm_simulate};
use crate::history_causes::{Input, case, without_times};

/// Runs a script in a new folder, which has a copy of the report as `report`.
fn prepared(script: &str) -> tempfile::TempDir {
    needs::programs(&["tar", "gzip", "bzip2", "xz"]);
    let folder = tempfile::tempdir().unwrap();
    let script =
        format!("cp -R \"$0\" report; for input in report/*/*/*; do bzip2 <$input >${{input%xml}}bz2; rm $input; done; {script}");
    assert!(Command::new("sh").args(["-ec", &script]).arg(case("report")).current_dir(&folder).status().unwrap().success());
    folder
}

fn saved(inputs: &[(&str, Input)]) -> tempfile::TempDir {
    let folder = tempfile::tempdir().unwrap();
    inputs.iter().for_each(|(name, input)| input.save(folder.path().join(name)));
    folder
}

fn lines(path: &Path) -> Vec<String> {
    without_times(&history(path, &[]))
}

#[test]
fn a_report_is_one_timeline_however_it_is_packed() {
    let folder = prepared(
        "tar -cf plain.tar report; tar -czf report.tgz report; tar -cjf report.tar.bz2 report; tar -cJf download report
         mkdir -p sos/sos_commands/pacemaker sos/var/log; seq 100000 >sos/var/log/messages; ln -s /var/lib sos/lib
         cp report.tar.bz2 sos/sos_commands/pacemaker/crm_report.tar.bz2; tar --format=pax -cJf sos.tar.xz sos
         mkdir all; for node in oak elm; do
           mkdir -p sosreport-$node/var/lib/pacemaker; cp -R report/$node/pengine sosreport-$node/var/lib/pacemaker
           tar -cJf all/sosreport-$node.tar.xz sosreport-$node
         done; tar -cf collected.tar all
         cp -R report copies; mkdir -p copies/ash/pengine; cp report/oak/pengine/* copies/ash/pengine
         ln -s oak copies/yew; mv copies/elm copies/elm.example.org",
    );
    expect("report.txt", &history(&case("report"), &[]));
    for name in
        ["report", "plain.tar", "report.tgz", "report.tar.bz2", "download", "sos", "sos.tar.xz", "all", "collected.tar", "copies"]
    {
        assert_eq!(history(&folder.path().join(name), &[]), history(&case("report"), &[]), "{name}");
    }
}

#[test]
fn an_input_of_an_archive_is_shown() {
    let folder = prepared("tar -cjf report.tar.bz2 report");
    let show = |name| history(&folder.path().join("report.tar.bz2"), &["show", name]);
    let text = show("elm/1");
    assert!(text.contains("saved in FOLDER/report/elm/pengine/pe-input-1.bz2") && text.contains("asked to fence oak"), "{text}");
    assert_eq!(show("elm/pengine/pe-input-1.bz2"), text);
    assert!(show("1").ends_with("'1' matches several saved inputs; specify one of oak/1, elm/1\n-- status 64\n"));
}

#[test]
fn the_inputs_of_an_archive_are_compared_by_their_names() {
    let folder = prepared("mkdir packed; tar -cjf packed/report.tar.bz2 report");
    let packed = folder.path().join("packed");
    stand_in_for_crm_simulate(&packed);
    let text = history(&packed, &["--compare", "--since", "2026-01-01 00:02"]);
    assert!(text.contains(" of the 3 inputs") && text.contains("\nelm/1:\n") && !text.contains("oak/0"), "{text}");
}

#[test]
fn pacemaker_gets_the_inputs_of_an_archive() {
    needs::programs(&["crm_simulate"]);
    let folder = prepared(
        "sed -i 's/pacemaker-4.0/pacemaker-3.0/; s/ crm_feature_set=\"[0-9.]*\" epoch/ epoch/' $(cp -R \"$0\" old; find old -type f); tar -czf old.tgz old",
    );
    let text = history(&folder.path().join("old.tgz"), &["--compare", "--output-as=json"]);
    assert!(text.contains("\"failed\": []"), "{text}");
}

#[test]
fn bad_archives_get_a_clear_answer() {
    let folder = prepared(
        "tar -cf whole.tar report/oak report/elm; head -c $(($(grep -abo -m1 report/elm whole.tar | cut -d: -f1 | head -1) + 100)) whole.tar >cut.tar
         echo text | gzip >text.gz; printf 'PK\\003\\004' >report.zip; echo log >log; tar -czf logs.tgz log
         head -c 1M /dev/zero | gzip >part; cat $(yes part | head -101) >pe-input-0.gz; tar -cf inner.tar pe-input-0.gz report
         mkdir many; for number in $(seq 400); do cp part many/pe-input-$number.gz; done; tar -czf many.tgz many
         truncate -s 5G huge; tar -cf - huge | head -c 9999 | gzip >huge.tgz",
    );
    for (name, words, status) in [
        ("cut.tar", "FOLDER: this archive is damaged or cut off", 0),
        ("text.gz", "this is not a tar archive", 65),
        ("report.zip", "this is a ZIP archive; unpack it", 65),
        ("logs.tgz", "has no saved inputs", 105),
        ("inner.tar", "pe-input-0.gz: this has more than 100 MiB", 65),
        ("many.tgz", "more than 1000 times its size", 65),
        ("huge.tgz", "more than 4096 MiB when unpacked", 65),
    ] {
        let text = history(&folder.path().join(name), &[]);
        assert!(text.contains(words) && text.ends_with(&format!("-- status {status}\n")), "{name}: {text}");
    }
}

#[test]
fn series_that_wrap_and_warnings_keep_their_order() {
    let (healthy, banned) = (Input::healthy(), Input::healthy().with_ban());
    let folder = saved(&[
        ("elm/pengine/pe-input-3999.xml", healthy.at_minute(1)),
        ("elm/pengine/pe-input-0.xml", banned.epoch(21).at_minute(1)),
        ("elm/pengine/pe-warn-7.xml", healthy.epoch(22).at_minute(2)),
        ("elm/pengine/pe-error-0.xml", banned.epoch(23).at_minute(3)),
        // This node's clock is late.
        ("oak/pengine/pe-input-0.xml", healthy.epoch(24).at_minute(0).set("<cib", "dc-uuid", 1)),
        ("later/elm/pengine/pe-input-0.xml", banned.epoch(25).at_minute(9)),
    ]);
    let told = lines(folder.path());
    let names: Vec<&str> = told.iter().filter_map(|line| line.split(' ').next()).collect();
    assert_eq!(names, ["elm/0", "elm/error-0", "elm/0.2"]);
    assert!(told[1].contains("[not done]. Cause: somebody added location away"), "{told:?}");
}

#[test]
fn the_halves_of_a_split_cluster_are_not_compared_with_each_other() {
    let healthy = Input::healthy();
    let folder = saved(&[
        ("elm/pengine/pe-input-0.xml", healthy.at_minute(1)),
        ("elm/pengine/pe-input-1.xml", healthy.without_member("oak").at_minute(2)),
        ("oak/pengine/pe-input-0.xml", healthy.without_member("elm").at_minute(3).set("<cib", "dc-uuid", 1)),
        ("elm/pengine/pe-input-2.xml", healthy.without_oak().at_minute(4)),
    ]);
    let told = lines(folder.path());
    let [elm, oak, end] = &told[..] else { panic!("{told:?}") };
    assert!(elm.starts_with("elm/1 fence oak (reboot) [done]") && elm.contains("oak is lost"), "{elm}");
    assert!(
        oak.starts_with("oak/0 fence elm") && oak.contains("[outcome unknown]. Cause: elm is lost") && !oak.contains("online"),
        "{oak}"
    );
    assert!(end.ends_with(": oak was fenced"), "{end}");
}

#[test]
fn missing_inputs_are_mentioned() {
    let folder = saved(&[("pe-input-1.xml", Input::healthy().at_minute(1)), ("pe-input-5.xml", Input::healthy().at_minute(2))]);
    assert!(history(folder.path(), &[]).contains("inputs are missing between 1 and 5;"));
}

#[test]
fn a_masked_password_is_no_reason_for_a_restart() {
    let address = r#"<nvpair name="ip""#;
    let masked = Input::healthy().with(address, &format!(r#"<nvpair id="p" name="password" value="****"/>{address}"#));
    // The digest without private parameters is the one that the resource had without a password.
    let entry = masked.0.lines().find(|line| line.contains("vip_last_0")).unwrap();
    let digest = entry.split(" op-digest=").nth(1).unwrap().split([' ', '/']).next().unwrap();
    let private = format!(r#"op-secure-params=" password " op-secure-digest={digest} id="vip_last_0""#);
    let input = masked.with(r#"id="vip_last_0""#, &private);
    let told = |input| lines(saved(&[("pe-input-1.xml", input)]).path()).concat();
    assert!(told(input.with("****", "other")).contains("restart vip"));
    assert!(!told(input).contains("restart"));
}

#[test]
fn one_of_many_inputs_is_found_whatever_times_their_files_have() {
    let folder = tempfile::tempdir().unwrap();
    let (healthy, banned) = (Input::healthy(), Input::healthy().with_ban().epoch(21));
    let path = |number: u64| folder.path().join(format!("pe-input-{number}.xml"));
    (0..250).for_each(|number| if number == 120 { &banned } else { &healthy }.at_minute(number as i64).save(path(number)));
    let times: [fn(u64) -> u64; 2] = [|number| 1_767_225_600 + 60 * number, |number| 1_800_000_000 + number * 101 % 250];
    for time in times {
        for number in 0..250 {
            fs::File::open(path(number)).unwrap().set_modified(UNIX_EPOCH + Duration::from_secs(time(number))).unwrap();
        }
        for words in [&["show", "120"][..], &["--since", "2026-01-01 02:00", "--until", "2026-01-01 02:00"]] {
            let text = history(folder.path(), words);
            assert!(text.contains("[not done]") && text.contains("added location away") && !text.contains("missing"), "{text}");
        }
    }
}

#[test]
fn the_actions_are_listed_on_a_node_that_never_was_the_coordinator() {
    let (state, log) = (tempfile::tempdir().unwrap(), "actions/actions-000001.jsonl");
    ["actions", "inputs"].into_iter().for_each(|name| fs::create_dir(state.path().join(name)).unwrap());
    let released = Path::new(env!("CARGO_MANIFEST_DIR")).join("../daemon/tests/service/state-of-0abdb427");
    fs::copy(released.join(log), state.path().join(log)).unwrap();
    for words in [&["--actions"][..], &["--actions", "--resource", "power"], &["--actions", "--node", "alice"]] {
        let text = history(state.path(), words);
        assert!(text.contains("of power on alice") && text.ends_with("-- stderr\n-- status 0\n"), "{words:?}: {text}");
    }
    assert!(history(state.path(), &[]).ends_with("-- status 105\n"));
}
