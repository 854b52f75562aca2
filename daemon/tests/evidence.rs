//! What the daemon finds out about a failed start, and what it must not show (EXEC-35, EXEC-36).

use std::fs;
use std::process::Command;

use pengine_control::{Request, RequestOptions};
use pengine_testing::namespace::Namespace;
use pengine_testing::needs;

use crate::support::{Daemon, Home, PROGRAM, cib_of, wait_for};

/// Its start runs the script with the name of the resource, and fails. `note` writes a file with a mode, and `shop` runs a command
/// as a user without rights.
const AGENT: &str = r#"#!/bin/sh
note() { install -m $1 /dev/null $2; echo MARKER >>$2; }
shop() { setpriv --reuid 61001 --regid 61001 --clear-groups sh -c "$1"; }
case $1 in
start) sleep 0.3; log=$OCF_RESKEY_logfile; . "/run/scripts/$OCF_RESOURCE_INSTANCE"; exit 1 ;;
monitor) exit 7 ;;
esac
"#;
/// A machine with empty logs, and with the user `shop`, who is also in the group 61002.
const MACHINE: &str = "for folder in /run /var/log; do mount -t tmpfs -o mode=755 none $folder; done
    umask 022; mkdir -p /run/scripts /run/etc /run/ocf/resource.d/test /var/log/shop; chown 61001 /var/log/shop
    cp /etc/passwd /etc/group /run/etc; echo shop:x:61001:61001::/:/bin/sh >>/run/etc/passwd; echo staff61:x:61002:shop >>/run/etc/group
    echo 0123456789abcdef0123456789abcdef >/run/etc/machine-id; mkdir -p /run/etc/audit; : >/run/etc/audit/auditd.conf
    mount -t overlay -o lowerdir=/run/etc:/etc none /etc";

/// A resource: its name, the path in its parameter `logfile`, and what its start does.
type Case<'c> = (&'c str, &'c str, &'c str);

struct Machine {
    namespace: Namespace,
    home: Home,
}

impl Machine {
    /// Each resource has the password `word-of-NAME`. The stopped resource `vault` has one, too.
    fn new(cases: &[Case<'_>]) -> Self {
        needs::programs(&["setpriv"]);
        let primitive = |&(id, log, _): &Case<'_>| {
            format!(
                r#"<primitive id="{id}" class="ocf" provider="test" type="Script"><instance_attributes id="{id}-parameters">
                     <nvpair id="{id}-log" name="logfile" value="{log}"/><nvpair id="{id}-word" name="password" value="word-of-{id}"/>
                   </instance_attributes></primitive>"#
            )
        };
        let resources: String = cases.iter().chain([&("vault", "", "")]).map(primitive).collect();
        let unseen = r#"<rsc_location id="away" rsc="vault" node="alice" score="-INFINITY" resource-discovery="never"/>"#;
        let cib = cib_of(&[]).replace("<resources>", &format!("<resources>{resources}"));
        let home = Home::new(&cib.replace("<constraints/>", &format!("<constraints>{unseen}</constraints>")));
        let machine = Self { namespace: Namespace::with_processes(), home };
        machine.run(MACHINE);
        machine.write("/run/ocf/resource.d/test/Script", AGENT);
        cases.iter().for_each(|(id, _, script)| machine.write(&format!("/run/scripts/{id}"), script));
        machine
    }

    fn run(&self, script: &str) {
        assert!(self.namespace.run(&format!("set -e; {script}")).is_some(), "{script}");
    }

    fn write(&self, path: &str, text: &str) {
        fs::write(self.home.path("text"), text).unwrap();
        self.run(&format!("install {} {path}", self.home.path("text").display()));
    }

    fn start_program(&self, program: &str) -> Daemon<'_> {
        let entrance = self.namespace.entrance();
        let mut command = Command::new(&entrance[0]);
        command.args(&entrance[1..]).args([program, "--standalone", "--agent-dir", "/run/ocf", "--cib"]).arg(self.home.cib());
        self.home.start_by(command)
    }

    fn start(&self) -> Daemon<'_> {
        self.start_program(PROGRAM)
    }
}

/// The clues on a resource, one in each line.
fn clues(daemon: &mut Daemon<'_>, resource: &str) -> String {
    let evidence = wait_for("evidence", || {
        let (_, details) = daemon.client().ask_with(&Request::Evidence, &RequestOptions::default()).ok()?;
        details.evidence.into_iter().find(|evidence| evidence.resource == resource)
    });
    evidence.clues.iter().map(|clue| format!("{}: {}\n", clue.source, clue.text)).collect()
}

#[test]
fn a_file_is_shown_only_if_all_who_have_a_say_in_its_path_may_read_it() {
    needs::programs(&["setfacl"]);
    let hidden: [Case<'_>; 9] = [
        ("link", "/var/log/shop/a.log", r#"note 600 /run/a; shop "ln -s /run/a $log""#),
        ("folder", "/var/log/shop/b/log", r#"mkdir -m 700 /run/b; note 644 /run/b/log; shop "ln -s /run/b /var/log/shop/b""#),
        ("hard-link", "/var/log/shop/c.log", "note 600 /var/log/c; ln /var/log/c $log"),
        ("opened", "", "note 600 /run/d; shop 'exec >>/var/log/shop/d.log; sleep 2; ln -sf /run/d /var/log/shop/d.log'"),
        ("write-only", "", "note 622 /var/log/e.log; shop 'exec >>/var/log/e.log; sleep 2'"),
        ("mentioned", "", "note 640 /var/log/f.log; shop 'echo see /var/log/f.log'"),
        ("group", "/var/log/g/log", "install -d -m 775 -g 61002 /var/log/g; note 600 $log"),
        ("listed", "/var/log/h/log", "mkdir /var/log/h; setfacl -m u:61001:rwx /var/log/h; note 600 $log"),
        ("sticky", "/var/log/i/log", "install -d -m 1777 /var/log/i; note 600 $log"),
    ];
    let shown: [Case<'_>; 6] = [
        ("of-root", "/var/log/j.log", "note 600 $log"),
        ("of-owner", "/var/log/shop/k.log", "note 600 $log; chown 61001 $log"),
        ("of-member", "/var/log/l/log", "install -d -m 1775 -g 61002 /var/log/l; note 600 $log; chown 61001 $log"),
        ("by-group", "/var/log/shop/m.log", "note 640 $log; chgrp 61002 $log"),
        ("by-link", "/var/log/n.log", "note 600 /run/n; ln -s ../../run/n $log"),
        ("public", "", "note 644 /var/log/o.log; echo see /var/log/o.log"),
    ];
    let machine = Machine::new(&[&hidden[..], &shown].concat());
    let mut daemon = machine.start();
    for (cases, expected) in [(&hidden[..], false), (&shown, true)] {
        for (resource, ..) in cases {
            let clues = clues(&mut daemon, resource);
            assert_eq!(clues.contains("MARKER"), expected, "{resource}: {clues}\n{}", machine.home.log());
        }
    }
    assert!(machine.home.log().contains("/var/log/shop/a.log is left out of the evidence, because the user with id 61001"));
}

#[test]
fn text_is_cleaned_and_then_masked_with_all_secrets() {
    let says = r"error: \033[3mpassword\033[0m=word-of-nobody, and word-\033[1mof-vault\n";
    let script = format!("printf 'ocf-exit-reason:bad {says}' >&2");
    let machine = Machine::new(&[("shop", "", &script), ("web", "/var/log/web.log", &format!("printf '{says}' >>$log"))]);
    let mut daemon = machine.start();
    let masked = "error: password=****** and ******\n";
    assert_eq!(clues(&mut daemon, "shop"), format!("agent: bad {masked}"));
    assert!(clues(&mut daemon, "web").contains(&format!("/var/log/web.log: {masked}")));
    let status = daemon.status_when("both failures", |status| status.failures.len() == 2);
    assert!(!format!("{status:?} {}", machine.home.log()).contains("word-"), "{status:?}");
}

#[test]
fn the_name_of_a_log_is_plain_text() {
    let machine = Machine::new(&[("shop", "", r#"echo error >>"$(printf '/var/log/script\033[7m\nword-of-vault')""#)]);
    assert_eq!(clues(&mut machine.start(), "shop"), "/var/log/script ******: error\n");
}

#[test]
fn denials_are_found_in_the_log_of_auditd() {
    let script = r#"deny() { printf 'type=AVC msg=audit(%s:7): avc:  denied  { %s } for  pid=%s tclass=dir\035AUID="x"\n' "$@"; }
        now=$(date +%s.%3N); { deny 1700000000.000 write $$; deny $now read $$; deny $now search 1; } >>/var/log/audit/audit.log"#;
    let machine = Machine::new(&[("shop", "", script)]);
    machine.run("mkdir -m 700 /var/log/audit");
    let clues = clues(&mut machine.start(), "shop");
    assert!(clues.lines().count() == 1 && clues.contains("avc:  denied  { read }") && clues.ends_with("tclass=dir\n"), "{clues}");
}

#[test]
fn no_line_of_the_journal_is_lost() {
    const JOURNALD: &str = "/lib/systemd/systemd-journald";
    needs::file(JOURNALD);
    // The start ends only when the journal has all lines.
    let script = r#"{ echo 'error: FIRST denied'; seq -f 'request %g' 6000; printf '\033[31merror\033[0m: COLOURED denied\n'
        printf 'error: LONG denied %05000d\n' 0; echo 'error: LAST denied'; } | systemd-cat -t "$(printf 'sh\033[1mop')"
        until journalctl --quiet --lines=5 | grep -q LAST; do sleep 0.1; done"#;
    let machine = Machine::new(&[("shop", "", script)]);
    machine.run("mkdir -p /run/systemd/journal /run/systemd/journald.conf.d");
    machine.write(
        "/run/systemd/journald.conf.d/test.conf",
        "[Journal]\nStorage=volatile\nReadKMsg=no\nAudit=\nRateLimitBurst=0\nRuntimeMaxUse=64M\n",
    );
    machine.run(&format!("setpriv --bounding-set -audit_control,-audit_read {JOURNALD} >/dev/null 2>&1 &"));
    wait_for("journald", || machine.namespace.run("test -S /run/systemd/journal/stdout"));
    let clues = clues(&mut machine.start(), "shop");
    for word in ["FIRST", "COLOURED", "LONG", "LAST"] {
        assert!(clues.contains(&format!("error: {word} denied")) && !clues.contains('\x1b'), "{word}: {clues}");
    }
}

#[test]
fn logs_are_read_after_an_upgrade_has_replaced_the_program_and_the_readers_were_killed() {
    let script = "rm /run/pengined; install /bin/false /run/pengined
        for reader in $(pgrep -f -- --read-service-file[s]); do kill $reader; while ps -o s= $reader | grep -qv Z; do sleep 0.1; done; done
        echo error >>$log";
    needs::programs(&["pgrep", "ps"]);
    let machine = Machine::new(&[("shop", "/var/log/shop.log", script)]);
    machine.run(&format!("cp {PROGRAM} /run/pengined"));
    assert_eq!(clues(&mut machine.start_program("/run/pengined"), "shop"), "/var/log/shop.log: error\n");
}
