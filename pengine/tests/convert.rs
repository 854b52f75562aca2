//! Tests of `pengine convert`. Each folder in `tests/convert` has the files of an old cluster, the expected results, and in `options` more
//! words for the command line.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use pengine::convert::{InputFile, convert as convert_text};
use pengine_testing::expected;
use pengine_testing::{Failed, Trial};

/// Files in the folders that are no input.
const OTHER_FILES: &[&str] = &["cluster.crm", "corosync.conf", "notes.txt", "options"];

#[cases]
fn old_clusters() -> Vec<Trial> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/convert");
    let mut folders: Vec<PathBuf> = fs::read_dir(root).unwrap().map(|entry| entry.unwrap().path()).collect();
    folders.sort();
    let cluster = |folder: PathBuf| {
        let name = folder.file_name().unwrap().to_string_lossy().into_owned();
        Trial::test(format!("convert::{name}"), move || gives_the_expected_files(&folder))
    };
    folders.into_iter().map(cluster).collect()
}

fn convert(folder: &Path, words: &[&str]) -> Output {
    Command::new(env!("CARGO_BIN_EXE_pengine")).arg("convert").args(words).current_dir(folder).output().unwrap()
}

fn message(output: &Output) -> String {
    String::from_utf8(output.stderr.clone()).unwrap()
}

fn gives_the_expected_files(folder: &Path) -> Result<(), Failed> {
    let names = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().file_name().into_string().unwrap());
    let mut names: Vec<String> = names.filter(|name| !OTHER_FILES.contains(&name.as_str())).collect();
    names.sort();
    let options = fs::read_to_string(folder.join("options")).unwrap_or_default();
    let results = tempfile::tempdir().unwrap();
    let words: Vec<&str> = names.iter().map(String::as_str).chain(options.split_whitespace()).collect();
    let output = convert(folder, &[&words[..], &["-o", results.path().to_str().unwrap()]].concat());
    assert_eq!(output.status.code(), Some(0), "{}", message(&output));

    let mut problems = Vec::new();
    problems.extend(expected::compare_with_file(&folder.join("notes.txt"), &message(&output)).err());
    for name in ["cluster.crm", "corosync.conf"] {
        match fs::read_to_string(results.path().join(name)) {
            Ok(text) => problems.extend(expected::compare_with_file(&folder.join(name), &text).err()),
            Err(_) => assert!(!folder.join(name).exists(), "{name} is missing"),
        }
    }
    if problems.is_empty() { Ok(()) } else { Err(problems.join("\n\n").into()) }
}

const NODES: &str = "node alice bob\nauto_failback on\nucast eth0 192.0.2.1\nucast eth0 192.0.2.2\n";

/// Makes the files of a small cluster.
fn small_cluster() -> tempfile::TempDir {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("haresources"), "alice 192.0.2.10 httpd\n").unwrap();
    fs::write(folder.path().join("ha.cf"), format!("{NODES}stonith_host * wti_nps 192.0.2.9 secret\n")).unwrap();
    folder
}

/// OLD-7: without a device, the command asks for a choice.
#[test]
fn only_a_person_switches_fencing_off() {
    let folder = small_cluster();
    fs::write(folder.path().join("ha.cf"), NODES).unwrap();
    let output = convert(folder.path(), &["ha.cf", "haresources", "-o", "new"]);
    assert_eq!(output.status.code(), Some(64));
    assert!(message(&output).contains("'--fencing on'") && !folder.path().join("new").exists(), "{}", message(&output));
    for (choice, is_off) in [("on", false), ("off", true)] {
        let output = convert(folder.path(), &["ha.cf", "haresources", "--fencing", choice]);
        assert_eq!(output.status.code(), Some(0), "{}", message(&output));
        assert_eq!(message(&output).contains("starts no service until you add one"), !is_off);
        assert_eq!(String::from_utf8(output.stdout).unwrap().contains("stonith-enabled=false"), is_off);
    }
    let of_library = convert_text(&[InputFile { name: "haresources", text: "alice httpd\n" }], &|_| None).unwrap();
    assert!(!of_library.configuration.contains("enabled=false"), "{}", of_library.configuration);
}

#[test]
fn standard_output_has_the_configuration_only() {
    let folder = small_cluster();
    let output = convert(folder.path(), &["ha.cf", "haresources"]);
    assert_eq!(output.status.code(), Some(0));
    assert!(output.stdout.starts_with(b"node "));
    assert!(message(&output).ends_with("To write corosync.conf and its key as well, name an output directory with -o.\n"));
    assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 2);
}

#[test]
fn existing_files_are_replaced_only_with_force() {
    let folder = small_cluster();
    fs::write(folder.path().join("authkey"), "old").unwrap();
    let output = convert(folder.path(), &["ha.cf", "haresources", "-o", "."]);
    assert_eq!(output.status.code(), Some(105));
    assert!(message(&output).contains("--force"), "{}", message(&output));
    assert!(!folder.path().join("cluster.crm").exists());
    for _ in 0..2 {
        let output = convert(folder.path(), &["ha.cf", "haresources", "-o", ".", "--force"]);
        assert_eq!(output.status.code(), Some(0), "{}", message(&output));
    }
    assert_eq!(fs::read(folder.path().join("authkey")).unwrap().len(), 256);
}

#[test]
fn secrets_are_for_the_owner_only() {
    let folder = small_cluster();
    for results in ["one", "two"] {
        assert_eq!(convert(folder.path(), &["ha.cf", "haresources", "-o", results]).status.code(), Some(0));
        for (name, mode) in [("authkey", 0o400), ("cluster.crm", 0o600)] {
            let found = fs::metadata(folder.path().join(results).join(name)).unwrap().permissions().mode();
            assert_eq!(found & 0o777, mode, "{name}");
        }
    }
    let keys = ["one", "two"].map(|results| fs::read(folder.path().join(results).join("authkey")).unwrap());
    assert_ne!(keys[0], keys[1]);
}

#[test]
fn a_node_without_address_is_an_error_that_names_the_option() {
    let folder = small_cluster();
    // This name always leads to the machine itself, so other nodes can't use it.
    fs::write(folder.path().join("ha.cf"), "node localhost\n").unwrap();
    let output = convert(folder.path(), &["ha.cf", "-o", "new"]);
    assert_eq!(output.status.code(), Some(64));
    assert!(message(&output).contains("--address localhost=ADDRESS"), "{}", message(&output));
    let output =
        convert(folder.path(), &["ha.cf", "-o", "new", "--address", "localhost=192.0.2.1", "--address", "bob=192.0.2.2"]);
    assert!(message(&output).contains("no node 'bob'"), "{}", message(&output));
    assert!(!folder.path().join("new").exists());
}

#[test]
fn files_that_do_not_fit_are_refused() {
    let folder = small_cluster();
    let write = |name: &str, text: &str| fs::write(folder.path().join(name), text).unwrap();
    write("cluster.conf", "<cluster name='a'/>");
    write("cib.xml", "<cib validate-with='pacemaker-3.0'/>");
    write("cut.xml", "<cluster>\n<rm>\n");
    write("letter", "Dear cluster,\nplease run.\n");
    for (files, status, text) in [
        (&["haresources", "cluster.conf"][..], 64, "different clusters"),
        (&["cib.xml"], 65, "needs no conversion"),
        (&["cut.xml"], 65, "cut.xml:2: this is not well-formed XML: the file ends too early"),
        (&["letter"], 65, "letter: this is no configuration"),
        (&["none"], 65, "none: "),
        (&[], 64, "<FILE>"),
    ] {
        let output = convert(folder.path(), files);
        assert_eq!(output.status.code(), Some(status), "{files:?}: {}", message(&output));
        assert!(message(&output).contains(text), "{}", message(&output));
    }
}

#[test]
fn damaged_files_never_cause_a_panic() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/convert");
    for folder in fs::read_dir(root).unwrap() {
        for name in ["haresources", "ha.cf", "cib.xml", "cluster.conf"] {
            let Ok(text) = fs::read_to_string(folder.as_ref().unwrap().path().join(name)) else { continue };
            for at in (0..text.len()).step_by(41).filter(|&at| text.is_char_boundary(at)) {
                let (before, behind) = text.split_at(at);
                let next_value = behind.find(['"', ' ']).unwrap_or(0);
                for damaged in [before.to_owned(), format!("{before}{}", &behind[next_value..]), format!("{before}\\::/{behind}")]
                {
                    // Whether the rest can be converted doesn't matter here.
                    let _ = convert_text(&[InputFile { name, text: &damaged }], &|_| None);
                }
            }
        }
    }
}
