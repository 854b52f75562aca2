//! What users who may only read learn of passwords, and what becomes of the masks that they get.

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt as _;
use std::os::unix::process::CommandExt as _;
use std::process::Command;

use pengine_control::{Change, CibChange, Reply, Request, RequestOptions};
use pengine_host::users::group_id;
use pengine_testing::needs;

use crate::support::{Home, PROGRAM, cib_of, pengine};

const READER: u32 = 61_234;
const PARAMETERS: &str = r#""db-parameters"><nvpair id="password" name="password" value="WORD-own"/>
  <nvpair id="kg" name="hexadecimal_kg" value="WORD-kg"/>
  <nvpair id="options" name="options" value="-e POSTGRES_PASSWORD=WORD-env -e DB=postgres://shop:WORD-url@db/shop"/>"#;
const ALERTS: &str = r#"<alerts><alert id="ops" path="/bin/true"><recipient id="hook" value="http://127.0.0.1:9/T0/WORD-hook"/></alert>
  </alerts></configuration>"#;
const READ_ONLY: &str = r#"<acls><acl_role id="read"><acl_permission id="r" kind="read" xpath="/cib"/></acl_role>
  <acl_target id="reader" name="61234"><role id="read"/></acl_target></acls></configuration>"#;

fn with_secrets() -> String {
    cib_of(&["web", "db"]).replace(r#""db-parameters">"#, PARAMETERS).replace("</configuration>", ALERTS)
}

fn open_home(cib: &str) -> Home {
    needs::root();
    let home = Home::new(cib);
    fs::set_permissions(home.path(""), Permissions::from_mode(0o755)).unwrap();
    // Other users may not reach the directory of the build.
    fs::copy(pengine(), home.path("pengine")).unwrap();
    for tool in ["cibadmin", "crm_resource"] {
        fs::copy(PROGRAM, home.path(tool)).unwrap();
    }
    home
}

/// Whether a line of the shell has succeeded, and all that it has printed.
fn run(home: &Home, user: u32, line: &str) -> (bool, String) {
    let group = group_id("daemon").unwrap_or_else(|| needs::not_offered("the group 'daemon'"));
    let mut shell = Command::new("sh");
    shell.args(["-c", line]).current_dir(home.path("")).uid(user).gid(group).env("PENGINE_SOCKET", home.socket());
    let output = shell.env("PATH", format!("{}:/usr/bin:/bin", home.path("").display())).output().unwrap();
    (output.status.success(), String::from_utf8([output.stdout, output.stderr].concat()).unwrap())
}

#[test]
fn a_reader_gets_right_answers_without_any_secret() {
    let enabled = r#"<nvpair id="acl" name="enable-acl" value="true"/></cluster_property_set>"#;
    let with_lists = with_secrets().replace("</configuration>", READ_ONLY).replace("</cluster_property_set>", enabled);
    for (cib, option) in [(with_secrets(), "--read-group"), (with_lists, "--group")] {
        let home = open_home(&cib);
        let mut daemon = home.start(&[option, "daemon"]);
        daemon.status_with_running(&["web", "db"]);
        assert!(run(&home, 0, "pengine configure set db.params.password WORD-new --force --wait").0);
        for (line, expected) in [
            ("pengine cib query", "postgres://shop:******@db/shop"),
            ("cibadmin --query --scope alerts", "http://127.0.0.1:9/******"),
            ("pengine configure save -", r#"password="******""#),
            ("pengine configure save - | pengine simulate -R -x -", "Start"),
            ("pengine configure show xml", "******"),
            ("pengine configure log", "root"),
            ("crm_resource --resource db --get-parameter password", "******"),
            ("pengine simulate -L -R", "db"),
            ("pengine explain --live db", "db"),
            ("pengine status --nagios", "PENGINE"),
        ] {
            let (_, text) = run(&home, READER, line);
            assert!(
                text.contains(expected) && !text.contains("WORD-") && !text.contains("Restart") && !text.contains("Reload"),
                "{option}: {line}: {text}"
            );
        }
        if option == "--read-group" {
            let (_, text) = run(&home, READER, "pengine configure set web.params.colour red --force --dry-run");
            assert!(text.contains("web re") && !text.contains("db re"), "{text}");
            // A right guess has the same outcome as a wrong one.
            let (_, text) = run(&home, READER, "pengine configure set db.params.password WORD-new --force --dry-run");
            assert!(text.contains("db re"), "{text}");
        }
    }
}

#[test]
fn no_request_for_a_reader_uncovers_a_secret() {
    let home = open_home(&with_secrets());
    let mut daemon = home.start(&[]);
    daemon.status_with_running(&["web", "db"]);
    let xml = r#"<modify><nvpair id="password" name="banner"/></modify>"#.to_owned();
    let change = Change::Cib(CibChange::Patch { xml, base: None });
    for request in [Request::Preview { change: change.clone() }, Request::Outcome { changes: vec![change] }] {
        let (user, client) = ("ann".to_owned(), "console".to_owned());
        let reply = daemon.client().ask(&Request::OnBehalf { user, client, may_change: false, request: Box::new(request) });
        assert!(!format!("{reply:?}").contains("WORD-"), "{reply:?}");
    }
    let (reply, details) = daemon.client().ask_with(&Request::Configurations, &RequestOptions::default()).unwrap();
    assert!(matches!(reply, Reply::Cib { xml, .. } if xml.contains("WORD-own")));
    assert!(details.configurations.iter().all(|saved| saved.xml.contains("WORD-own")));
}

#[test]
fn only_its_owner_can_read_a_new_file_with_a_cib() {
    let home = open_home(&with_secrets());
    let mut daemon = home.start(&[]);
    daemon.status_with_running(&["web", "db"]);
    let line = "umask 022 && pengine simulate -L -R -I input -O output -G graph && \
                pengine configure --xml-file new.xml primitive --force --bare p ocf:test:Absent password=WORD-file";
    let (has_succeeded, text) = run(&home, 0, line);
    assert!(has_succeeded, "{text}");
    for name in ["input", "output", "graph", "new.xml"] {
        assert_eq!(fs::metadata(home.path(name)).unwrap().permissions().mode() & 0o777, 0o600, "{name}");
    }
}

#[test]
fn a_password_can_stay_off_the_command_line() {
    let home = open_home(&cib_of(&[]));
    let configure = "pengine configure --xml-file new.xml";
    for (line, expected) in [
        (
            format!("echo \"a 'b\" | {configure} primitive --force p ocf:test:Absent --ask password op monitor interval=5s"),
            "a 'b",
        ),
        (format!("echo second | {configure} set --force --ask p.password"), "second"),
        (format!("echo third | {configure} primitive --force q ocf:test:Absent params a=b --ask pin"), "third"),
    ] {
        let (has_succeeded, text) = run(&home, 0, &line);
        let saved = fs::read_to_string(home.path("new.xml")).unwrap().replace("&apos;", "'");
        assert!(has_succeeded && saved.contains(&format!(r#"value="{expected}""#)), "{line}: {text}{saved}");
    }
    let (has_succeeded, text) = run(&home, 0, &format!("{configure} set --ask p.password </dev/null"));
    assert!(!has_succeeded && text.contains("no value was given"), "{text}");
}

#[test]
fn a_mask_is_never_saved() {
    let home = open_home(&with_secrets());
    let mut daemon = home.start(&["--read-group", "daemon"]);
    daemon.status_with_running(&["web", "db"]);
    let (_, masked) = run(&home, READER, "cibadmin --query");
    fs::write(home.path("masked.xml"), masked.replace(r#"<primitive id="db""#, r#"<primitive description="new" id="db""#))
        .unwrap();
    for line in ["cibadmin --replace --xml-file masked.xml", "pengine configure show | pengine configure load --force update -"] {
        let (has_succeeded, text) = run(&home, 0, line);
        assert!(has_succeeded, "{line}: {text}");
        let (_, saved) = run(&home, 0, "pengine cib query");
        assert!(saved.matches("WORD-").count() == 5 && saved.contains(r#"description="new""#), "{line}: {saved}");
    }
    let (_, text) = run(&home, 0, &format!("{PROGRAM} --state-dir other --import masked.xml"));
    assert!(text.contains("is masked"), "{text}");
    let (has_succeeded, text) = run(&home, 0, "crm_resource --resource web --set-parameter password --parameter-value '******'");
    assert!(!has_succeeded && text.contains("'password' of web is masked"), "{text}");
}
