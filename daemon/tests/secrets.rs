//! Plants passwords in a running daemon, and searches every output for people for them.

use std::fs::{self, Permissions};
use std::os::unix::fs::{PermissionsExt as _, symlink};
use std::process::Command;

use crate::support::{Home, PROGRAM, is_idle, pengine, wait_for};

/// Each secret begins with this.
const PLANTED: &str = "Planted";

/// It prints its secrets wherever it can. Only its mark tells that `pin` is one.
const AGENT: &str = r#"#!/bin/sh
[ "$1" != meta-data ] || exec echo '<resource-agent name="Loud"><parameters>
    <parameter name="pin" private="1"><content type="integer"/></parameter>
    <parameter name="password"/><parameter name="api_token"/><parameter name="colour"/></parameters><actions/></resource-agent>'
said="login with $OCF_RESKEY_password $OCF_RESKEY_api_token $OCF_RESKEY_pin"
echo "$said"
echo "ocf-exit-reason:$said" >&2
echo "Loud(it)[1]: ERROR: $said" >>"${HA_LOGFILE:-/dev/null}"
case $1-$OCF_RESOURCE_INSTANCE in
    start-broken) exit 1 ;;
    start-*) touch "$0.$OCF_RESOURCE_INSTANCE" ;;
    stop-*) rm -f "$0.$OCF_RESOURCE_INSTANCE" ;;
    monitor-*) [ -e "$0.$OCF_RESOURCE_INSTANCE" ] || exit 7 ;;
esac
"#;

const CONFIGURATION: &str = "node 1: alice
primitive db ocf:test:Loud params password=Planted1 api_token='Planted 2' pin=Planted3 op monitor interval=10s timeout=60s
primitive broken ocf:test:Loud params password=Planted4 pin=Planted5
alert mail ALERT attributes smtp_password=Planted6
property stonith-enabled=false
";

/// Commands, each with a text that shows that it has done its work.
const COMMANDS: [(&str, &str); 28] = [
    ("pengine status", "login with ******"),
    ("pengine status --output-as json", "login with ******"),
    ("pengine explain --live broken", "broken"),
    ("pengine simulate -L -R", "broken"),
    ("pengine audit --live", "db"),
    ("pengine report --live", "login with ******"),
    ("pengine configure show", "pin=\"******\""),
    ("pengine configure show xml", "******"),
    ("pengine configure -x cib.xml show", "pin=\"******\""),
    ("pengine configure set db.pin Planted7 --dry-run", "******"),
    ("pengine configure set db.params.colour red --force --wait", "db"),
    ("pengine configure primitive new ocf:test:Loud params pin=Planted10 --force --wait", "new"),
    ("pengine configure log --output-as json", "******"),
    ("pengine configure diff", "pin=\"******\""),
    ("pengine configure undo --force --dry-run", "pin=\"******\""),
    ("pengine configure show db | pengine configure load --force update -; pengine cib query | grep -c Planted3", "1\n"),
    ("until pengine history --dir state/inputs | grep -q 'new '; do sleep 1; done; pengine history --dir state/inputs", "******"),
    ("pengine cib query | tr -d '\\n' | sed s/nvpair/nvpeer/g | pengine report -", "value=&quot;******"),
    ("pengine check finding.crm", "password=******"),
    ("pengine check finding.crm --output-as json", "findings"),
    ("pengine report finding.crm", "password=******"),
    ("echo 'node a\npassword=Planted8' | pengine check -", "password=******"),
    (
        "echo 'cluster cib.xml\nconfgure primitive x Dummy params password=Planted9 op\nexpect db on alice' >s; pengine test s",
        "******",
    ),
    ("crm_mon -1 --include all", "login with ******"),
    ("crm_mon --output-as xml", "login with ******"),
    ("crm_resource -r broken --force-start", "login with ******"),
    ("crm_resource -r db --force-check", "login with ******"),
    ("crm_resource -r db --validate --output-as xml", "login with ******"),
];

#[test]
fn no_output_for_people_has_a_password() {
    let home = Home::new("");
    fs::set_permissions(home.path(""), Permissions::from_mode(0o755)).unwrap();
    fs::create_dir_all(home.path("resource.d/test")).unwrap();
    for (name, text) in [("resource.d/test/Loud", AGENT), ("alert", "#!/bin/sh\necho no mail with $smtp_password\nexit 1")] {
        fs::write(home.path(name), text).unwrap();
        fs::set_permissions(home.path(name), Permissions::from_mode(0o755)).unwrap();
    }
    fs::write(home.cib(), CONFIGURATION.replace("ALERT", home.path("alert").to_str().unwrap())).unwrap();
    fs::write(home.path("finding.crm"), "node a\nprimitive x Dummy params password=Planted0 meta target-role=Of").unwrap();
    for (name, program) in [("pengine", pengine()), ("crm_mon", PROGRAM.into()), ("crm_resource", PROGRAM.into())] {
        symlink(program, home.path(name)).unwrap();
    }
    let root = home.path("").display().to_string();
    let mut daemon = home.start(&["--agent-dir", &root]);
    daemon.status_with_running(&["db"]);
    daemon.status_when("failed start", |status| is_idle(status) && !status.failures.is_empty());

    let mut wrong = Vec::new();
    for (line, expected) in COMMANDS {
        let mut shell = Command::new("timeout");
        shell.arg(pengine_testing::PATIENCE.as_secs().to_string()).args(["sh", "-c", line]).current_dir(&root);
        shell.env("PATH", format!("{root}:/usr/bin:/bin")).env("OCF_ROOT", &root).env("PENGINE_SOCKET", home.socket());
        let output = shell.output().unwrap();
        let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        if text.contains(PLANTED) || !text.contains(expected) {
            wrong.push(format!("$ {line}\n{text}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    let log = wait_for("failed alert", || Some(home.log()).filter(|log| log.contains("no mail with")));
    assert!(log.contains("login with ******") && !log.contains(PLANTED));
}
