//! What happens if the engine or the service fails.

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::process::Command;

use pengine_testing::controller::{Client, Form};
use pengine_testing::{needs, wait_for};
use tempfile::TempDir;

use crate::support::cib::cib;
use crate::support::isolated::isolated;
use crate::support::service::Service;

const CRM_SIMULATE: &str = "/usr/sbin/crm_simulate";

/// A program in the place of Pacemaker's own scheduler. It only ends, with a status of its own.
struct Original {
    _folder: TempDir,
    program: PathBuf,
}

impl Original {
    fn new() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let program = folder.path().join("original");
        fs::write(&program, "#!/bin/sh\nexit 42\n").unwrap();
        fs::set_permissions(&program, Permissions::from_mode(0o755)).unwrap();
        Self { _folder: folder, program }
    }

    fn option(&self) -> [&str; 2] {
        ["--original", self.program.to_str().unwrap()]
    }
}

/// The original decides if the engine has too little memory, or too little time.
#[test]
fn the_original_decides_if_the_engine_fails() {
    isolated(|| {
        needs::file(CRM_SIMULATE);
        for (limit, reason) in [(["--memory-limit", "1"], "memory"), (["--time-limit", "0"], "takes longer than 0 seconds")] {
            let service = Service::start(&limit);
            let mut client = Client::connect(Form::Compressing).unwrap();
            for number in ["1", "2"] {
                let plan = client.plan(&cib(200));
                assert!(plan.has_operation("r0_start_0"));
                assert_eq!(plan.attribute("transition_id"), number);
            }
            assert!(service.log().contains("Pacemaker's own scheduler decides transition 1, because"));
            assert!(service.log().contains(reason), "{}", service.log());
            assert!(service.record().contains("\"by_original\":2"));
        }
    });
}

#[test]
fn a_cib_that_nobody_can_read_has_an_empty_plan() {
    isolated(|| {
        needs::file(CRM_SIMULATE);
        let _service = Service::start(&[]);
        let plan = Client::connect(Form::Compressing).unwrap().plan("<cib validate-with=\"unknown\"><configuration/></cib>");
        assert_eq!([plan.attribute("transition_id"), plan.attribute("cluster-delay")], ["0", "0"]);
    });
}

#[test]
fn the_original_takes_over_if_nobody_can_decide() {
    isolated(|| {
        if Path::new(CRM_SIMULATE).exists() {
            let hidden = Command::new("mount").args(["--bind", "/dev/null", CRM_SIMULATE]).status().unwrap();
            assert!(hidden.success());
        }
        let original = Original::new();
        let mut service = Service::start(&[&["--time-limit", "0"], &original.option()[..]].concat());
        let mut client = Client::connect(Form::Compressing).unwrap();
        client.request("pe_calc", &cib(1));
        assert_eq!(service.wait().code(), Some(42));
        assert!(service.log().contains("'crm_simulate' is not installed"));
    });
}

#[test]
fn the_original_takes_over_after_several_crashes() {
    isolated(|| {
        let original = Original::new();
        let mut service = Service::start(&original.option());
        service.restart_after_crash();
        service.restart_after_crash();
        service.crash();
        assert_eq!(service.wait().code(), Some(42));
        assert!(service.log().contains("it crashed 3 times within a few minutes"));
    });
}

#[test]
fn nothing_is_left_over() {
    isolated(|| {
        let folders = || fs::read_dir("/dev/shm").unwrap().count();
        let wait_until_empty = || wait_for("empty /dev/shm", || (folders() == 0).then_some(()));
        let mut service = Service::start(&[]);
        let client = Client::connect(Form::Compressing).unwrap();
        assert_ne!(folders(), 0);
        drop(client);
        wait_until_empty();
        let _client = Client::connect(Form::Compressing).unwrap();
        service.restart_after_crash();
        wait_until_empty();
        let _client = Client::connect(Form::Compressing).unwrap();
        assert_eq!(service.terminate().code(), Some(0));
        assert_eq!(folders(), 0);
    });
}
