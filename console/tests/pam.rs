//! Logs in with accounts of the system. Debian's packages libpam-wrapper and libnss-wrapper pretend that the system has them.

use std::fs;
use std::path::{Path, PathBuf};

use pengine_testing::needs;

use crate::client::{Console, program};

/// The folder with the libraries of the two packages.
fn libraries() -> Option<PathBuf> {
    let folders = fs::read_dir("/usr/lib").ok()?.flatten().map(|entry| entry.path());
    folders.into_iter().find(|folder| folder.join("libpam_wrapper.so").exists() && folder.join("libnss_wrapper.so").exists())
}

#[test]
fn members_of_the_groups_log_in_with_their_own_passwords() {
    if !cfg!(feature = "pam") {
        needs::not_offered("a console with PAM: add --features pengine-console/pam");
    }
    let libraries = libraries().unwrap_or_else(|| needs::not_installed("libpam-wrapper and libnss-wrapper"));
    let folder = tempfile::tempdir().unwrap();
    let write = |name: &str, text: &str| {
        let path: PathBuf = folder.path().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(&path, text).unwrap();
        path
    };
    let passwords = write("passwords", "ann:secret:pengine-console\nben:secret:pengine-console\ncat:secret:pengine-console\n");
    let module = libraries.join("pam_wrapper/pam_matrix.so");
    let rule = |kind: &str| format!("{kind} required {} passdb={}\n", module.display(), passwords.display());
    let only_local =
        format!("account required {} quiet rhost = 127.0.0.1\n", libraries.join("security/pam_succeed_if.so").display());
    let services = write("services/pengine-console", &(rule("auth") + &rule("account") + &only_local));
    let users =
        write("passwd", &["ann:x:7001", "ben:x:7002", "cat:x:7003"].map(|user| format!("{user}:7009::/:/bin/sh\n")).concat());
    let groups = write("group", "all:x:7009:\nchangers:x:7010:ann\nreaders:x:7011:ben\n");

    let mut command = program(folder.path(), &["--group", "changers", "--read-group", "readers"]);
    let preload = ["libpam_wrapper.so", "libnss_wrapper.so"].map(|name| libraries.join(name).display().to_string());
    command.env("LD_PRELOAD", preload.join(" ")).env("PAM_WRAPPER", "1");
    command.env("PAM_WRAPPER_SERVICE_DIR", services.parent().unwrap_or(Path::new("/")));
    command.env("NSS_WRAPPER_PASSWD", users).env("NSS_WRAPPER_GROUP", groups);
    let console = Console::start_program(folder.path(), command);
    let status = |name: &str, password: &str| console.log_in(name, password, "/").status();
    assert_eq!(status("ann", "secret"), 303, "{}", console.log());
    assert_eq!(status("ben", "secret"), 303, "{}", console.log());
    assert_eq!(status("ann", "wrong"), 401);
    assert_eq!(status("cat", "secret"), 401, "this user is in no group that may log in");
    write("passwords", "ben:secret:another-service\n");
    assert_eq!(status("ben", "secret"), 401);
    assert!(console.log().contains("The PAM service pengine-console has refused"), "{}", console.log());
}
