//! Tests of `pengine configure` on files.

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use pengine_testing::needs;
use tempfile::TempDir;

const TWO_NODES: &str = r#"<cib validate-with="SCHEMA" crm_feature_set="3.16.1" epoch="1" num_updates="0" admin_epoch="0">
  <!-- the whole site -->
  <configuration>
    <crm_config/>
    <nodes>
      <node id="1" uname="alice"/>
      <node id="2" uname="bob"/>
    </nodes>
    <resources/>
    <constraints/>
  </configuration>
  <status/>
</cib>
"#;

/// A CIB file with two nodes.
struct Scratch {
    folder: TempDir,
}

impl Scratch {
    fn new(schema: &str) -> Self {
        let folder = tempfile::tempdir().unwrap();
        fs::write(folder.path().join("cib.xml"), TWO_NODES.replace("SCHEMA", schema)).unwrap();
        Self { folder }
    }

    fn cib(&self) -> PathBuf {
        self.folder.path().join("cib.xml")
    }

    fn text(&self) -> String {
        fs::read_to_string(self.cib()).unwrap()
    }

    /// Runs `pengine configure` on the file. There are no agents, so the machine's own don't matter.
    fn run(&self, words: &[&str]) -> Output {
        let mut command = Command::new(env!("CARGO_BIN_EXE_pengine"));
        command.args(["configure", "--xml-file"]).arg(self.cib()).args(words);
        command.env("OCF_ROOT", self.folder.path()).current_dir(self.folder.path()).output().unwrap()
    }

    /// Edits the text with a script of `sed`.
    fn edit(&self, script: &str) -> Output {
        let mut command = Command::new(env!("CARGO_BIN_EXE_pengine"));
        command.args(["configure", "--xml-file"]).arg(self.cib()).arg("edit").env("EDITOR", format!("sed -i '{script}'"));
        command.env("OCF_ROOT", self.folder.path()).env_remove("VISUAL").stdin(std::process::Stdio::null()).output().unwrap()
    }

    /// Runs a command that must succeed, and returns its output.
    fn ok(&self, words: &[&str]) -> String {
        let output = self.run(words);
        assert!(output.status.success(), "{words:?}: {}", String::from_utf8_lossy(&output.stderr));
        String::from_utf8(output.stdout).unwrap()
    }

    /// Runs a command that must fail without a change, and returns its messages.
    fn refused(&self, words: &[&str]) -> String {
        let before = self.text();
        let output = self.run(words);
        assert!(!output.status.success(), "{words:?}");
        assert_eq!(self.text(), before, "{words:?}");
        String::from_utf8(output.stderr).unwrap()
    }
}

#[test]
fn single_commands_change_a_file() {
    let scratch = Scratch::new("pacemaker-4.0");
    scratch.ok(&["primitive", "web", "systemd:nginx", "description=all in one", "op", "monitor", "interval=10s"]);
    scratch.ok(&["location", "home", "web", "-inf:", "alice"]);
    scratch.ok(&["property", "maintenance-mode=true"]);
    scratch.ok(&["property", "fencing-enabled=false"]);
    scratch.ok(&["node", "alice", "rack=a"]);
    scratch.ok(&["set", "web.meta.target-role", "Stopped"]);
    scratch.ok(&["rename", "web", "site"]);
    let expected = "node 1: alice \\\n\tattributes rack=a\nnode 2: bob\nprimitive site systemd:nginx \\\n\tdescription=\"all in one\" \\\n\t\
                    op monitor interval=10s \\\n\tmeta target-role=Stopped\nlocation home site -inf: alice\n\
                    property cib-bootstrap-options: \\\n\tmaintenance-mode=true \\\n\tfencing-enabled=false\n";
    assert_eq!(scratch.ok(&["show"]), expected);
    assert!(scratch.text().contains("<!-- the whole site -->"), "comments stay");
    scratch.ok(&["delete", "site"]);
    assert!(!scratch.ok(&["show"]).contains("site"), "the constraint goes with the resource");
}

#[test]
fn errors_name_the_word_and_change_nothing() {
    let scratch = Scratch::new("pacemaker-4.0");
    scratch.ok(&["primitive", "web", "systemd:nginx"]);
    assert!(scratch.refused(&["primitive", "web", "systemd:apache"]).contains("'web' already exists"));
    assert!(scratch.refused(&["group", "site", "wbe"]).contains("there is no resource 'wbe'"));
    fs::write(scratch.folder.path().join("new.crm"), "primitive db \\\n  systemd:mysql \\\n  mta priority=1\nfoo\n").unwrap();
    let messages = scratch.refused(&["load", "update", "new.crm"]);
    assert!(messages.contains("new.crm:4:1") && messages.contains("there is no command 'foo'"), "{messages}");
    assert!(scratch.refused(&["show", "type:alert"]).contains("nothing in the configuration matches type:alert"));
    assert!(scratch.refused(&["show", "nobody"]).contains("there is no element with the id nobody"));
}

#[test]
fn wrong_values_are_refused_unless_forced() {
    let scratch = Scratch::new("pacemaker-4.0");
    scratch.ok(&["primitive", "web", "systemd:nginx", "--force"]);
    assert!(scratch.refused(&["property", "no-quorum-policy=ingore"]).contains("invalid-value"));
    assert!(scratch.refused(&["set", "web.meta.is-managed", "flase"]).contains("invalid-value"));
    scratch.ok(&["property", "no-quorum-policy=ingore", "--force"]);
}

#[test]
fn a_trial_shows_the_plan_and_changes_nothing() {
    let scratch = Scratch::new("pacemaker-4.0");
    scratch.ok(&["property", "fencing-enabled=false"]);
    let before = scratch.text();
    let plan = scratch.ok(&["primitive", "web", "systemd:nginx", "--dry-run"]);
    assert!(plan.starts_with("web starts on alice."), "{plan}");
    assert_eq!(scratch.text(), before);
}

#[test]
fn hidden_passwords_stay() {
    let scratch = Scratch::new("pacemaker-4.0");
    scratch.ok(&["primitive", "power", "stonith:mine", "params", "password=secret", "op", "monitor", "interval=60s"]);
    let shown = scratch.ok(&["show"]);
    assert!(shown.contains("password=\"******\"") && !shown.contains("secret"));
    fs::write(scratch.folder.path().join("shown.crm"), shown.replace("60s", "30s")).unwrap();
    scratch.ok(&["load", "update", "shown.crm"]);
    assert!(scratch.ok(&["save", "-"]).contains("password=secret \\\n\top monitor interval=30s"));
    assert!(scratch.refused(&["primitive", "other", "stonith:mine", "password=******"]).contains("this password is masked"));
}

#[test]
fn a_saved_text_is_private_also_if_it_replaces_a_public_file() {
    let scratch = Scratch::new("pacemaker-4.0");
    scratch.ok(&["primitive", "web", "systemd:nginx"]);
    let file = scratch.folder.path().join("web.crm");
    fs::write(&file, "old").unwrap();
    fs::set_permissions(&file, Permissions::from_mode(0o644)).unwrap();
    assert!(scratch.refused(&["save", "web.crm"]).contains("--force replaces it"));
    scratch.ok(&["save", "web.crm", "--force"]);
    assert!(fs::read_to_string(&file).unwrap().contains("systemd:nginx"));
    assert_eq!(fs::metadata(&file).unwrap().permissions().mode() & 0o777, 0o600);
}

#[test]
fn an_editor_changes_the_text() {
    let scratch = Scratch::new("pacemaker-4.0");
    scratch.ok(&["primitive", "web", "systemd:nginx"]);
    let edit = |script| scratch.edit(script);
    assert!(edit("s/nginx/apache2/").status.success());
    assert!(scratch.ok(&["show", "web"]).contains("systemd:apache2"));
    scratch.ok(&["property", "fencing-enabled=false", "maintenance-mode=true"]);
    assert!(edit("/maintenance-mode/d; s/fencing-enabled=false .*/fencing-enabled=false/").status.success());
    assert!(!scratch.ok(&["show"]).contains("maintenance-mode"), "removed options are gone");
    let broken = edit("s/primitive/primitve/");
    assert!(!broken.status.success());
    assert!(String::from_utf8_lossy(&broken.stderr).contains("did you mean 'primitive'?"));
    assert!(scratch.ok(&["show", "web"]).contains("systemd:apache2"));
}

#[test]
fn an_agent_named_in_the_editor_gets_its_provider() {
    let scratch = Scratch::new("pacemaker-4.0");
    scratch.ok(&["primitive", "lamp", "systemd:nginx"]);
    let provider = scratch.folder.path().join("resource.d/home");
    fs::create_dir_all(&provider).unwrap();
    fs::write(provider.join("Lamp"), "#!/bin/sh\nexit 3\n").unwrap();
    fs::set_permissions(provider.join("Lamp"), Permissions::from_mode(0o755)).unwrap();
    assert!(scratch.edit("s/systemd:nginx/Lamp/").status.success());
    assert!(scratch.text().contains(r#"provider="home" type="Lamp""#), "{}", scratch.text());
}

#[test]
fn other_commands_read_the_language() {
    let scratch = Scratch::new("pacemaker-4.0");
    let text = "node alice\nprimitive web systemd:nginx meta migation-threshold=3\nproperty fencing-enabled=false\n";
    fs::write(scratch.folder.path().join("web.crm"), text).unwrap();
    let run = |words: &[&str]| {
        let output = Command::new(env!("CARGO_BIN_EXE_pengine")).args(words).current_dir(scratch.folder.path()).output().unwrap();
        String::from_utf8(output.stdout).unwrap()
    };
    assert!(run(&["simulate", "-S", "web.crm"]).contains("* Start      web"));
    assert!(run(&["explain", "web", "web.crm"]).contains("is started on alice"));
    assert!(run(&["check", "web.crm"]).contains("web.crm:2:34"), "{}", run(&["check", "web.crm"]));
}

/// The tutorial's commands make the configuration that the tutorial promises.
#[test]
fn the_commands_of_the_tutorial_build_the_web_service() {
    let page = fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs/configure.md")).unwrap();
    let page = page.split("\n## ").find(|section| section.starts_with("A web service in four commands")).unwrap();
    let commands: Vec<&str> = page.lines().filter_map(|line| line.strip_prefix("    pengine configure ")).collect();
    assert_eq!(commands.len(), 4, "{commands:?}");
    let scratch = Scratch::new("pacemaker-4.0");
    for command in commands {
        scratch.ok(&command.split_whitespace().collect::<Vec<_>>());
    }
    scratch.ok(&["property", "stop-all-resources=true"]);
    let plan = scratch.ok(&["property", "stop-all-resources=false", "--dry-run"]);
    let steps: Vec<&str> = plan.lines().filter(|line| line.starts_with("Start ")).collect();
    let started = steps.iter().map(|line| line.split_whitespace().nth(1).unwrap()).collect::<Vec<_>>();
    assert_eq!(started, ["address", "pages", "httpd"], "{plan}");
}

/// Each example in the help of a command works on a configuration that has what the examples name.
#[test]
fn each_command_has_examples_that_work() {
    const BASE: &str = "primitive vip ocf:site:Address params ip=192.0.2.10 cidr_netmask=24 op monitor interval=10s
        primitive server ocf:site:Server\nprimitive pages ocf:site:Mount\nprimitive store ocf:site:Store
        primitive db ocf:site:Database\nclone dbs db meta promotable=true
        primitive ipmi stonith:fence_ipmilan\nprimitive pdu stonith:fence_apc\nrole viewer read xpath:/cib";
    let scratch = Scratch::new("pacemaker-4.0");
    fs::write(scratch.folder.path().join("web.crm"), BASE).unwrap();
    scratch.ok(&["load", "update", "web.crm"]);
    let (base, overview) = (scratch.text(), scratch.ok(&["--help"]));
    let listed = overview.split("Options:").next().unwrap().lines().filter_map(|line| line.strip_prefix("  ")?.split(' ').next());
    let names: Vec<&str> = listed.collect();
    assert!(names.len() > 30, "{overview}");
    for name in names {
        let help = scratch.ok(&[name, "--help"]);
        assert_eq!(help.contains("[WORD]..."), help.contains(&format!("Syntax:\n  {name} ")), "{help}");
        let examples: Vec<&str> = help.lines().filter_map(|line| line.strip_prefix("    pengine configure ")).collect();
        assert!(!examples.is_empty(), "{help}");
        for example in examples {
            fs::write(scratch.cib(), &base).unwrap();
            let parts = example.split('\'').enumerate();
            let mut words: Vec<&str> = parts
                .flat_map(|(index, part)| if index % 2 == 1 { vec![part] } else { part.split_whitespace().collect() })
                .collect();
            match name {
                // These need a running cluster or an editor, or judge the configuration, so only their words are checked.
                "apply" | "log" | "diff" | "undo" | "edit" | "verify" => words.push("--help"),
                "modgroup" => drop(scratch.ok(&["group", "web", "vip", "server"])),
                _ => {}
            }
            scratch.ok(&words);
        }
    }
}

/// The real crmsh shows the same text for a file that pengine wrote.
#[test]
fn crmsh_reads_what_is_written() {
    needs::programs(&["crm"]);
    let scratch = Scratch::new("pacemaker-3.9");
    let text = r#"node alice utilization cpu=4
# the address
primitive ip IPaddr2 params ip=192.0.2.8 op monitor interval=10s timeout=20s
primitive web apache description="the web server" params configfile=/etc/apache2/a.conf op monitor interval=10s OCF_CHECK_LEVEL=10
primitive db ocf:pacemaker:Stateful op monitor interval=10s role=Promoted
group site ip web meta resource-stickiness=100
clone db-clone db meta promotable=true
location home site rule 100: #uname eq alice or rack eq a
colocation near inf: site db-clone:Promoted
order first Mandatory: db-clone:promote site:start
rsc_ticket t T: site loss-policy=stop
fencing_topology alice: ip
property stonith-enabled=false
rsc_defaults migration-threshold=3
op_defaults timeout=60s
tag all site db
alert a /bin/true to /dev/null
"#;
    fs::write(scratch.folder.path().join("site.crm"), text).unwrap();
    scratch.ok(&["load", "replace", "site.crm"]);
    let mut crm = Command::new("crm");
    crm.args(["configure", "show"]).env("CIB_file", scratch.cib()).env("HOME", scratch.folder.path());
    let output = crm.output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    assert_eq!(String::from_utf8(output.stdout).unwrap(), scratch.ok(&["show"]));
}
