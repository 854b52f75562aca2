//! What ordinary users of the machine can do with a daemon that runs as root.

use std::fs::{self, Permissions};
use std::io::Read as _;
use std::os::unix::fs::PermissionsExt as _;
use std::os::unix::process::CommandExt as _;
use std::process::{Command, Stdio};

use pengine::record::WITHHELD;
use pengine_control::{Change, CibChange, Reply, Request};
use pengine_host::users::group_id;
use pengine_testing::needs;

use crate::support::{Home, PROGRAM, cib_of, pengine};

/// Users without names.
const READER: u32 = 61_234;
const OPERATOR: u32 = 61_235;
const WRITER: u32 = 61_236;

const LISTS: &str = r#"<acls>
  <acl_role id="read"><acl_permission id="r" kind="read" xpath="/cib"/><acl_permission id="d" kind="deny" reference="password"/></acl_role>
  <acl_role id="operate"><acl_permission id="o" kind="write" reference="db"/></acl_role>
  <acl_role id="write"><acl_permission id="w" kind="write" xpath="/cib"/></acl_role>
  <acl_target id="reader" name="61234"><role id="read"/></acl_target>
  <acl_target id="operator" name="61235"><role id="read"/><role id="operate"/></acl_target>
  <acl_target id="writer" name="61236"><role id="write"/></acl_target>
</acls></configuration>"#;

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

#[test]
fn access_control_lists_guard_versions_and_leave_logs_and_plans_usable() {
    let group = group_id("daemon").unwrap_or_else(|| needs::not_offered("the group 'daemon'"));
    let cib = cib_of(&["web", "db"])
        .replace("</configuration>", LISTS)
        .replace("</cluster_property_set>", r#"<nvpair id="acl" name="enable-acl" value="true"/></cluster_property_set>"#)
        .replace(r#""db-parameters">"#, r#""db-parameters"><nvpair id="password" name="password" value="hush"/>"#);
    let home = open_home(&cib);
    // Other users may not reach the directory of the build.
    fs::copy(pengine(), home.path("pengine")).unwrap();
    fs::copy(PROGRAM, home.path("cibadmin")).unwrap();
    let mut daemon = home.start(&["--group", "daemon"]);
    daemon.status_with_running(&["web", "db"]);
    let run = |user: u32, line: &str, succeeds: bool| {
        let mut words = line.split(' ');
        let mut command = Command::new(home.path(words.next().unwrap()));
        let output = command.args(words).env("PENGINE_SOCKET", home.socket()).uid(user).gid(group).output().unwrap();
        assert_eq!(output.status.success(), succeeds, "{user}: {line}: {output:?}");
        String::from_utf8([output.stdout, output.stderr].concat()).unwrap()
    };

    assert!(run(READER, "cibadmin -B", false).contains("change anything"));
    assert!(run(OPERATOR, "cibadmin -B", false).contains("increase the CIB"));
    run(WRITER, "cibadmin -B", true);

    assert!(run(WRITER, "pengine configure log", true).contains("cibadmin"));
    assert!(run(READER, "pengine configure log", false).contains("read access to the whole CIB"));

    for line in ["pengine explain --live web", "pengine explain --live db", "pengine simulate -L -R"] {
        let text = run(READER, line, true);
        assert!(!text.to_lowercase().contains("restart"), "{text}");
    }
    let view = run(READER, "cibadmin -Q", true);
    for (entry, is_withheld) in [("db_last_0", true), ("web_last_0", false)] {
        assert_eq!(view.lines().find(|line| line.contains(entry)).unwrap().contains(WITHHELD), is_withheld, "{view}");
    }

    // The plan of a new parameter still has its restart.
    let xml = r#"<create parent="db-parameters"><nvpair id="new" name="new" value="1"/></create>"#.to_owned();
    let request = Box::new(Request::Outcome { changes: vec![Change::Cib(CibChange::Patch { xml, base: None })] });
    let request = Request::OnBehalf { user: OPERATOR.to_string(), client: "test".to_owned(), may_change: true, request };
    let Reply::Cib { xml, .. } = daemon.client().ask(&request).unwrap() else { panic!("no document") };
    fs::write(home.path("outcome"), xml).unwrap();
    let plan = run(0, &format!("pengine simulate -R -x {}", home.path("outcome").display()), true);
    assert_eq!(plan.matches("Restart").count(), 1, "{plan}");
}
