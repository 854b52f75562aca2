//! Shadow mode: Pacemaker's own scheduler decides, and pengine compares.

use std::fs;
use std::path::Path;

use pengine_testing::needs;

use crate::support::cib::cib;
use crate::support::isolated::isolated;
use crate::support::service::Service;

#[test]
fn new_inputs_are_compared_until_the_scheduler_ends() {
    isolated(|| {
        needs::file("/usr/sbin/crm_simulate");
        // The original only has to live for a while. It saves nothing, so the test does.
        let mut service = Service::start_silent(&["--shadow", "--original", "/usr/bin/cat"]);
        service.wait_for_log("pengine compares its plans");
        fs::write(service.inputs().join("pe-input-0.bz2"), pengine_host::files::pack_bzip2(&cib(3)).unwrap()).unwrap();
        service.wait_for_log("pengine agrees with the plan for pe-input-0.bz2");
        fs::write(service.inputs().join("pe-input-1.bz2"), "garbage").unwrap();
        service.wait_for_log("pengine can't compare the plan for pe-input-1.bz2");
        assert!(service.shadow_record().contains("\"agreeing\":1"));
        assert_eq!(watchers(), 1);
        service.terminate();
        while watchers() > 0 {}
    });
}

/// Counts the processes that compare.
fn watchers() -> usize {
    let processes = fs::read_dir("/proc").unwrap().flatten();
    let is_watcher = |path: &Path| {
        let words = fs::read(path.join("cmdline")).unwrap_or_default();
        words.starts_with(b"pengine-schedulerd\0") && words.split(|byte| *byte == 0).any(|word| word == b"watch")
    };
    processes.filter(|process| is_watcher(&process.path())).count()
}
