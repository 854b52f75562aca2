//! What ordinary users of the machine can do with a daemon that runs as root.

use std::fs::{self, Permissions};
use std::io::Read as _;
use std::os::unix::fs::PermissionsExt as _;
use std::os::unix::process::CommandExt as _;
use std::process::{Command, Stdio};

use pengine_testing::needs;

use crate::support::{Home, cib_of};

/// A user without a name.
const READER: u32 = 61_234;

fn open_home(cib: &str) -> Home {
    needs::root();
    let home = Home::new(cib);
    fs::set_permissions(home.path(""), Permissions::from_mode(0o755)).unwrap();
    home
}

#[test]
fn a_user_who_holds_an_old_lock_file_does_not_keep_the_daemon_from_starting() {
    needs::programs(&["flock"]);
    let home = open_home(&cib_of(&[]));
    let lock = home.state().join("lock");
    fs::create_dir(home.state()).unwrap();
    fs::write(&lock, "1\n").unwrap();
    let mut holder = Command::new("flock");
    holder.arg(&lock).args(["sh", "-c", "echo; cat"]).uid(READER).gid(READER);
    let mut holder = holder.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
    holder.stdout.take().unwrap().read_exact(&mut [0]).unwrap();
    if fs::read_link(format!("/proc/{}/fd/0", holder.id())).is_err() {
        needs::not_offered("the right to see the open files of other users");
    }
    let mut daemon = home.start(&[]);
    daemon.client();
    assert_eq!(fs::metadata(&lock).unwrap().permissions().mode() & 0o777, 0o600);
    assert!(!home.start(&[]).wait().success() && home.log().contains(&format!("(process {})", daemon.pid)));
    holder.wait().unwrap();
}
