//! `install` and `uninstall` in a system of its own.

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use pengine_testing::needs;
use tempfile::TempDir;

use crate::support::isolated::isolated;

const DAEMONS: &str = "usr/lib/pacemaker";

/// What Pacemaker's own scheduler is in these tests.
const ORIGINAL: &str = "#!/bin/sh\necho \"original $*\"\n";

/// A system with Pacemaker's scheduler.
struct System(TempDir);

impl System {
    fn new() -> Self {
        let system = Self(tempfile::tempdir().unwrap());
        fs::create_dir_all(system.0.path().join(DAEMONS)).unwrap();
        write_program(&system.scheduler(), ORIGINAL);
        system
    }

    fn scheduler(&self) -> PathBuf {
        self.0.path().join(DAEMONS).join("pacemaker-schedulerd")
    }

    fn kept(&self) -> PathBuf {
        self.0.path().join(DAEMONS).join("pacemaker-schedulerd.distrib")
    }

    fn run(&self, arguments: &[&str]) -> String {
        let output = pengine(Path::new(env!("CARGO_BIN_EXE_pengine-schedulerd")), arguments, self.0.path());
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        String::from_utf8(output.stdout).unwrap()
    }

    fn names(&self) -> Vec<String> {
        let entries = fs::read_dir(self.0.path().join(DAEMONS)).unwrap();
        let mut names: Vec<_> = entries.map(|entry| entry.unwrap().file_name().into_string().unwrap()).collect();
        names.sort();
        names
    }
}

fn write_program(path: &Path, text: &str) {
    fs::write(path, text).unwrap();
    fs::set_permissions(path, Permissions::from_mode(0o755)).unwrap();
}

fn pengine(program: &Path, arguments: &[&str], root: &Path) -> Output {
    Command::new(program).args(arguments).arg("--root").arg(root).output().unwrap()
}

#[test]
fn the_original_comes_back() {
    let system = System::new();
    system.run(&["install"]);
    assert_eq!(fs::read_to_string(system.kept()).unwrap(), ORIGINAL);
    let script = fs::read_to_string(system.scheduler()).unwrap();
    assert!(script.contains("'/usr/lib/pacemaker/pacemaker-schedulerd.distrib'"), "{script}");
    assert!(system.run(&["install"]).contains("Nothing to do"));
    system.run(&["install", "--shadow"]);
    assert_eq!(fs::read_to_string(system.kept()).unwrap(), ORIGINAL);
    assert!(fs::read_to_string(system.scheduler()).unwrap().contains(" --shadow "));
    system.run(&["uninstall"]);
    assert_eq!(fs::read_to_string(system.scheduler()).unwrap(), ORIGINAL);
    assert_eq!(system.names(), ["pacemaker-schedulerd"]);
    assert!(system.run(&["uninstall"]).contains("Nothing to do"));
}

#[test]
fn a_dry_run_changes_nothing() {
    let system = System::new();
    assert!(system.run(&["install", "--dry-run"]).contains("Would write a script"));
    assert_eq!(system.names(), ["pacemaker-schedulerd"]);
    assert_eq!(fs::read_to_string(system.scheduler()).unwrap(), ORIGINAL);
}

/// On systems without diversions, an upgrade of Pacemaker overwrites the script.
#[test]
fn a_newer_original_is_kept() {
    let system = System::new();
    system.run(&["install"]);
    let newer = format!("{ORIGINAL}# newer\n");
    fs::remove_file(system.scheduler()).unwrap();
    write_program(&system.scheduler(), &newer);
    system.run(&["install"]);
    assert_eq!(fs::read_to_string(system.kept()).unwrap(), newer);
}

#[test]
fn without_pacemaker_there_is_nothing_to_replace() {
    let empty = tempfile::tempdir().unwrap();
    let output = pengine(Path::new(env!("CARGO_BIN_EXE_pengine-schedulerd")), &["install"], empty.path());
    assert_eq!(output.status.code(), Some(1));
    assert!(String::from_utf8_lossy(&output.stderr).contains("install Pacemaker first"));
}

/// The script starts the original if it gets arguments, and if our program is missing or broken.
#[test]
fn the_original_runs_if_the_program_is_broken() {
    isolated(|| {
        let real = Path::new("/").join(DAEMONS);
        needs::file(&real);
        let system = System::new();
        let program = system.0.path().join("pengine-schedulerd");
        fs::copy(env!("CARGO_BIN_EXE_pengine-schedulerd"), &program).unwrap();
        assert!(pengine(&program, &["install"], system.0.path()).status.success());
        let mounted = Command::new("mount").arg("--bind").arg(system.0.path().join(DAEMONS)).arg(&real).status().unwrap();
        assert!(mounted.success());
        let output = |arguments: &[&str]| {
            let output = Command::new(real.join("pacemaker-schedulerd")).args(arguments).output().unwrap();
            String::from_utf8(output.stdout).unwrap()
        };
        assert_eq!(output(&["metadata"]), "original metadata\n");
        fs::remove_file(&program).unwrap();
        assert_eq!(output(&[]), "original \n");
        write_program(&program, "#!/bin/sh\nexit 1\n");
        assert_eq!(output(&[]), "original \n");
    });
}
