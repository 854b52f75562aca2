//! Tests that `pengine console` starts the console's program.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;
use std::process::{Command, Output};

/// Runs `pengine` from a folder that has only what the test puts there.
fn pengine(folder: &Path, words: &[&str]) -> Output {
    let program = folder.join("pengine");
    if !program.exists() {
        let built = env!("CARGO_BIN_EXE_pengine");
        fs::hard_link(built, &program).or_else(|_| fs::copy(built, &program).map(|_| ())).unwrap();
    }
    Command::new(program).args(words).env("PATH", folder.join("bin")).output().unwrap()
}

fn write_console(path: &Path) {
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(path, "#!/bin/sh\necho \"$PENGINE_SOCKET $*\"\nexit 7\n").unwrap();
    fs::set_permissions(path, fs::Permissions::from_mode(0o755)).unwrap();
}

#[test]
fn the_console_gets_the_words_and_the_socket() {
    for place in ["pengine-console", "bin/pengine-console"] {
        let folder = tempfile::tempdir().unwrap();
        write_console(&folder.path().join(place));
        for words in [&["user", "add", "alice", "--read-only"][..], &["--help"], &["--listen", "127.0.0.1:0"]] {
            let output = pengine(folder.path(), &[&["--socket", "/s", "console"], words].concat());
            assert_eq!(String::from_utf8(output.stdout).unwrap(), format!("/s {}\n", words.join(" ")));
            assert_eq!(output.status.code(), Some(7));
        }
    }
}

#[test]
fn without_the_program_the_error_says_how_to_get_it() {
    let folder = tempfile::tempdir().unwrap();
    let output = pengine(folder.path(), &["console"]);
    let error = String::from_utf8(output.stderr).unwrap();
    assert!(error.contains("cargo build --release -p pengine-console"), "{error}");
    assert_eq!(output.status.code(), Some(105));
}
