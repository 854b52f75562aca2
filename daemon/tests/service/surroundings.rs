//! What agents get from the daemon's process, and what they don't.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::process::Command;

use pengine_testing::namespace::Namespace;
use pengine_testing::{needs, wait_for};

use crate::support::{Home, PROGRAM, cib_of};

/// An agent that writes down its surroundings when it starts.
const AGENT: &str = r#"#!/bin/sh
case $1 in
start) exec >"$NOTES"; env; echo "group=$(($(ps -o pgid= $$) - $$)) nice=$(nice)"; chrt -p $$; ls /proc/self/fd | xargs echo files
       sh -c 'kill -PIPE $$'; echo "pipe=$?" ;;
monitor) [ -e "$NOTES" ] || exit 7 ;;
esac
"#;

/// What the agent sees under a daemon that is run by this shell command, with the daemon's words in `"$@"`.
fn surroundings(launcher: &str) -> String {
    let home = Home::new(&cib_of(&["web"]).replace(r#"provider="pengine""#, r#"provider="test""#));
    let agent = home.path("ocf/resource.d/test/Service");
    fs::create_dir_all(agent.parent().unwrap()).unwrap();
    fs::write(&agent, AGENT).unwrap();
    fs::set_permissions(&agent, fs::Permissions::from_mode(0o755)).unwrap();
    let mut command = Command::new("sh");
    command.args(["-c", launcher, "sh", PROGRAM, "--standalone", "--cib"]).arg(home.cib());
    command.arg("--agent-dir").arg(home.path("ocf")).env("NOTES", home.path("notes"));
    home.start_by(command).status_with_running(&["web"]);
    fs::read_to_string(home.path("notes")).unwrap()
}

/// EXEC-21: agents inherit the daemon's variables, with the locale C and without systemd's socket.
#[test]
fn agents_inherit_proxies_and_paths() {
    let seen = surroundings(
        r#"https_proxy=http://proxy.example PATH=/opt/cloud:$PATH LC_TIME=de_DE LANG=de_DE NOTIFY_SOCKET=/nowhere OCF_RESKEY_ip=1 exec "$@""#,
    );
    let value = |name: &str| seen.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix('='));
    assert_eq!(["https_proxy", "LANG"].map(value), [Some("http://proxy.example"), Some("C")]);
    assert_eq!(["LC_TIME", "NOTIFY_SOCKET", "OCF_RESKEY_ip"].map(value), [None; 3]);
    assert!(value("PATH").unwrap().contains("/tools:/opt/cloud:"), "{seen}");
}

/// EXEC-21: systemd gives the daemon no `HOME`, and the daemon invents none.
#[test]
fn agents_have_a_home_only_if_the_daemon_has_one() {
    for (launcher, expected) in [(r#"unset HOME; exec "$@""#, None), (r#"HOME=/srv/cloud exec "$@""#, Some("/srv/cloud"))] {
        assert_eq!(surroundings(launcher).lines().find_map(|line| line.strip_prefix("HOME=")), expected);
    }
}

/// EXEC-21: alert agents run as another user, and inherit only what they need to reach their recipients.
#[test]
fn alert_agents_inherit_proxies_but_no_credentials() {
    let folder = tempfile::tempdir().unwrap();
    let (agent, notes) = (folder.path().join("alert"), folder.path().join("notes"));
    fs::write(&agent, format!("#!/bin/sh\nenv >{0}.$$; mv {0}.$$ {0}\n", notes.display())).unwrap();
    for path in [folder.path(), &agent] {
        fs::set_permissions(path, fs::Permissions::from_mode(0o777)).unwrap();
    }
    let alerts = format!(r#"<constraints/><alerts><alert id="note" path="{}"/></alerts>"#, agent.display());
    let home = Home::new(&cib_of(&["web"]).replace("<constraints/>", &alerts));
    let variables = [("https_proxy", "http://proxy.example"), ("NO_PROXY", "oak"), ("AWS_SECRET_ACCESS_KEY", "key")];
    let _daemon = home.start_with(&[], &variables);
    let seen = wait_for("an alert", || fs::read_to_string(&notes).ok());
    assert_eq!(variables.map(|(name, value)| seen.contains(&format!("{name}={value}\n"))), [true, true, false]);
}

/// EXEC-22: an agent leads a process group, has normal scheduling, nice value 0 and SIGPIPE, and no open files of the daemon.
#[test]
fn agents_are_ordinary_processes() {
    needs::root();
    needs::programs(&["chrt", "ps"]);
    let seen = surroundings(r#"trap '' PIPE; exec nice -n 3 chrt --batch 0 "$@" 7</dev/null"#);
    // Without the right for that, root can't lower a nice value.
    let may_lower = Command::new("nice").args(["-n", "-1", "true"]).output().unwrap().stderr.is_empty();
    // The last file is the folder that `ls` reads.
    for expected in ["group=0 ", "SCHED_OTHER", "files 0 1 2 3\n", "pipe=141"].into_iter().chain(may_lower.then_some("nice=0")) {
        assert!(seen.contains(expected), "no {expected} in {seen}");
    }
}

#[test]
fn the_daemon_does_not_start_beside_pacemaker() {
    needs::programs(&["python3"]);
    let namespace = Namespace::with_processes();
    let home = Home::new(&cib_of(&[]));
    let controller = r#"import os, socket, time
listener = socket.socket(socket.AF_UNIX); listener.bind(b"\0crmd".ljust(108, b"\0")); listener.listen()
if not os.fork(): time.sleep(600)"#;
    namespace.run(&format!("python3 -c '{controller}' >/dev/null 2>&1")).unwrap();
    let refusal = namespace.run(&format!("! {PROGRAM} --standalone --state-dir {} 2>&1", home.state().display())).unwrap();
    assert!(refusal.contains("Pacemaker is running on this machine"), "{refusal}");
    // Another network namespace is another machine.
    home.start(&[]).client();
}

/// IPC-1: any user can take the name of an abstract socket.
#[test]
fn a_user_who_takes_pacemakers_sockets_does_not_keep_the_daemon_from_starting() {
    needs::programs(&["python3"]);
    let namespace = Namespace::with_processes();
    let home = Home::new(&cib_of(&[]));
    let squatter = r#"import os, socket, time
os.setuid(65534)
held = {name: socket.socket(socket.AF_UNIX) for name in (b"lrmd", b"crmd", b"cib_rw", b"pengined")}
for name, listener in held.items(): listener.bind((b"\0" + name).ljust(108, b"\0"))
held[b"lrmd"].listen()
if not os.fork(): time.sleep(600)"#;
    namespace.run(&format!("python3 -c '{squatter}' >/dev/null 2>&1")).unwrap();
    let state = home.state();
    let daemon = format!("{PROGRAM} --standalone --state-dir {} --log plain >{}.log 2>&1 &", state.display(), state.display());
    namespace
        .run(&format!("for folder in /run /var/lib /dev/shm; do mount -t tmpfs none $folder; done; mkdir /run/pengine; {daemon}"))
        .unwrap();
    let log = state.with_extension("log");
    wait_for("the daemon", || fs::read_to_string(&log).ok().filter(|log| log.contains("ready")));
    let listener = || namespace.run("grep '00010000 0001 01 .* @cib_rw@' /proc/net/unix");
    assert_eq!(listener(), None);
    namespace.run("kill $(grep -ls '^Uid:.65534' /proc/[0-9]*/status | cut -d/ -f3)").unwrap();
    wait_for("the socket", listener);
}
