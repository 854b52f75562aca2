//! The tools as agents and users call them, over a socket with a simulated core that only stores values.

use std::collections::BTreeMap;
use std::fs::{self, Permissions};
use std::io::Read as _;
use std::os::unix::fs::{PermissionsExt, symlink};
use std::os::unix::process::CommandExt;
use std::path::Path;
use std::process::{Command, Output, Stdio};
use std::sync::{Arc, Mutex};
use std::thread::{self, JoinHandle};

use pengine_control::{
    AgentAnswer, AgentRequest, NodeName, NodeValue, Refusal, Reply, Request, SOCKET_VARIABLE, UtilizationOwner, Version,
};
use pengine_host::users::group_id;
use pengine_testing::needs;
use pengined::inbox::{Inbox, InboxReceiver, Incoming};
use pengined::server::{Server, ServerSettings};
use tokio::sync::oneshot;

const AGENTS: &str = "/usr/lib/ocf/resource.d";

const CIB: &str = r#"<cib validate-with="pacemaker-4.0" crm_feature_set="3.20.5" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config/><nodes><node id="1" uname="alice"/></nodes><resources/><constraints/>
  </configuration>
  <status><node_state id="1" uname="alice" in_ccm="true" crmd="online" join="member" expected="member"/></status>
</cib>"#;

type Values = Arc<Mutex<BTreeMap<String, String>>>;

/// A server with a core that stores values, and a folder with the tools.
struct Node {
    folder: tempfile::TempDir,
    values: Values,
    stop: oneshot::Sender<()>,
    thread: JoinHandle<()>,
}

impl Node {
    fn start(group: Option<&str>, read_group: Option<&str>) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let program = folder.path().join("pengined");
        fs::copy(env!("CARGO_BIN_EXE_pengined"), &program).unwrap();
        for name in pengine_tools::names() {
            symlink(&program, folder.path().join(name)).unwrap();
        }
        // Other users must find the tools, too.
        fs::set_permissions(folder.path(), Permissions::from_mode(0o755)).unwrap();
        let (group, read_group) = (group.map(str::to_owned), read_group.map(str::to_owned));
        let settings = ServerSettings { path: folder.path().join("socket"), group, read_group };
        let values = Values::default();
        let (stop, stopped) = oneshot::channel();
        let (listening, listens) = oneshot::channel();
        let kept = values.clone();
        let thread = thread::spawn(move || {
            let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
            runtime.block_on(async move {
                let server = Server::bind(&settings).unwrap();
                let (inbox, outlet) = Inbox::new();
                listening.send(()).unwrap();
                tokio::spawn(keep_values(outlet, kept));
                server.serve(inbox, async { stopped.await.unwrap() }).await;
            });
        });
        listens.blocking_recv().unwrap();
        Self { folder, values, stop, thread }
    }

    fn path(&self) -> &Path {
        self.folder.path()
    }

    /// A command with the environment of an agent of the resource `db`.
    fn command(&self, program: impl AsRef<Path>) -> Command {
        let mut command = Command::new(program.as_ref());
        command.env_clear().env("TZ", "UTC").env("PATH", format!("{}:/usr/sbin:/usr/bin:/sbin:/bin", self.path().display()));
        command.env("HA_SBIN_DIR", self.path()).env(SOCKET_VARIABLE, self.path().join("socket")).env("SHELL", "/bin/bash");
        command.env("HA_RSCTMP", self.path()).env("OCF_ROOT", "/usr/lib/ocf").env("OCF_RESOURCE_INSTANCE", "db");
        command
    }

    /// The exit status of an agent.
    fn agent(&self, name: &str, action: &str, parameters: &[(&str, &str)]) -> Option<i32> {
        let mut command = self.command(format!("{AGENTS}/{name}"));
        command.arg(action).env("OCF_RESKEY_state", self.path().join("state")).env("OCF_RESKEY_crm_feature_set", "3.20.5");
        command.envs(parameters.iter().copied()).output().unwrap().status.code()
    }

    fn value(&self, key: &str) -> Option<String> {
        self.values.lock().unwrap().get(key).cloned()
    }

    fn end(self) {
        self.stop.send(()).unwrap();
        self.thread.join().unwrap();
    }
}

async fn keep_values(mut outlet: InboxReceiver, values: Values) {
    while let Some(input) = outlet.inputs.recv().await {
        let Incoming::Call(call, answer) = input else { continue };
        let reply = match pengine_controller::protocol::request_of(call.what, false) {
            Request::Agent(request) => agent_reply(request, &mut values.lock().unwrap()),
            Request::Cib { .. } => Reply::Cib { xml: CIB.to_owned(), version: Version::default() },
            _ => Reply::Refused(Refusal::ShuttingDown),
        };
        answer.send(reply.into()).unwrap();
    }
}

fn agent_reply(request: AgentRequest, values: &mut BTreeMap<String, String>) -> Reply {
    let of_node = |of: UtilizationOwner, name: String| match of {
        UtilizationOwner::Node(node) => format!("{node}/{name}"),
        UtilizationOwner::Resource(resource) => format!("{resource}:{name}"),
    };
    let alice = || "alice".to_owned();
    let get = |key: String| {
        let values = values.get(&key).map(|value| NodeValue { node: alice(), value: value.clone() }).into_iter().collect();
        Reply::Agent(AgentAnswer::Values { values })
    };
    let (key, value) = match request {
        AgentRequest::Nodes => {
            let nodes = vec![NodeName { name: alice(), id: "1".to_owned(), online: true }];
            return Reply::Agent(AgentAnswer::Nodes { nodes, have_quorum: true });
        }
        AgentRequest::GetAttribute { name, node, .. } => return get(format!("{}/{name}", node.unwrap_or_default())),
        AgentRequest::GetUtilization { of, name } => return get(of_node(of, name)),
        AgentRequest::SetAttribute { name, value, node, .. } => (format!("{}/{name}", node.unwrap_or_else(alice)), value),
        AgentRequest::SetUtilization { of, name, value } => (of_node(of, name), value),
        _ => return Reply::Refused(Refusal::ShuttingDown),
    };
    match value {
        Some(value) => values.insert(key, value),
        None => values.remove(&key),
    };
    Reply::Agent(AgentAnswer::Done)
}

/// Whether an agent is installed. A test that needs a missing one says so.
fn text(output: &Output) -> (Option<i32>, String, String) {
    let read = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    (output.status.code(), read(&output.stdout), read(&output.stderr))
}

#[test]
fn promotable_agents_set_their_scores() {
    for agent in ["heartbeat/Stateful", "pacemaker/Stateful"] {
        needs::agents(&[agent]);
        let node = Node::start(None, None);
        for (action, status, score) in [
            ("monitor", 7, None),
            ("start", 0, Some("5")),
            ("promote", 0, Some("10")),
            ("monitor", 8, Some("10")),
            ("demote", 0, Some("5")),
            ("stop", 0, None),
        ] {
            assert_eq!(node.agent(agent, action, &[]), Some(status), "{agent} {action}");
            assert_eq!(node.value("alice/master-db").as_deref(), score, "{agent} {action}");
        }
        node.end();
    }
}

#[test]
fn agents_find_their_attributes_again() {
    needs::agents(&["pacemaker/attribute"]);
    let node = Node::start(None, None);
    let parameters =
        [("OCF_RESKEY_name", "opinion"), ("OCF_RESKEY_active_value", "very good"), ("OCF_RESKEY_inactive_value", "none")];
    for (action, status, value) in [
        ("monitor", 7, None),
        ("start", 0, Some("very good")),
        ("monitor", 0, Some("very good")),
        ("stop", 0, Some("none")),
        ("monitor", 7, Some("none")),
    ] {
        assert_eq!(node.agent("pacemaker/attribute", action, &parameters), Some(status), "{action}");
        assert_eq!(node.value("alice/opinion").as_deref(), value, "{action}");
    }
    node.end();
}

#[test]
fn the_agents_shell_functions_know_the_node_and_the_cluster() {
    let functions = Path::new("/usr/lib/ocf/lib/heartbeat/ocf-shellfuncs");
    needs::file(functions);
    let node = Node::start(None, None);
    let shell = |script: &str| {
        let script = format!(". {}; {script}", functions.display());
        text(&node.command("/bin/bash").args(["-c", &script]).output().unwrap())
    };
    assert_eq!(shell("ocf_local_nodename"), (Some(0), "alice\n".to_owned(), String::new()));
    let (status, out, err) = shell("crm_mon_no_validation -1 --output-as=xml");
    assert_eq!((status, err.as_str()), (Some(0), ""));
    assert!(out.contains("<node name=\"alice\" id=\"1\" online=\"true\""), "{out}");
    node.end();
}

#[test]
fn a_shadow_copy_keeps_all_tools_from_the_cluster() {
    let node = Node::start(None, None);
    let shadow = node.path().join("shadow.trial");
    fs::write(&shadow, CIB).unwrap();
    let tool = |name: &str, line: &str| {
        let mut words = line.split(' ');
        let mut command = node.command(node.path().join(words.next().unwrap()));
        command.env("CIB_shadow", name).env("CIB_shadow_dir", node.path()).env("CIB_file", "/comes/second");
        text(&command.args(words).output().unwrap())
    };
    assert_eq!(tool("trial", "cibadmin --delete --xpath //node").0, Some(0));
    assert!(!fs::read_to_string(shadow).unwrap().contains("<node "));
    assert_eq!(tool("trial", "crm_attribute -n maintenance-mode -v true").0, Some(0));
    assert_eq!(tool("trial", "crm_attribute -n maintenance-mode -Gq").1, "true\n");
    for line in ["stonith_admin --reboot bob", "crmadmin -D", "attrd_updater --refresh", "cibsecret sync"] {
        let (status, _, err) = tool("trial", line);
        assert!(status == Some(64) && err.contains("CIB_shadow"), "{line}: {err}");
    }
    for line in ["cibadmin --query", "crm_mon -1"] {
        let (status, _, err) = tool("missing", line);
        assert!(status != Some(0) && err.contains("shadow.missing"), "{line}: {err}");
    }
    assert!(node.values.lock().unwrap().is_empty());
    node.end();
}

#[test]
fn users_may_do_what_their_groups_may() {
    let (Some(operators), Some(watchers)) = (group_id("daemon"), group_id("bin")) else {
        needs::not_offered("the groups 'daemon' and 'bin'");
    };
    needs::root();
    let node = Node::start(Some("daemon"), Some("bin"));
    let tool = |line: &str, group: u32| {
        let mut words = line.split(' ');
        let program = node.path().join(words.next().unwrap());
        text(&node.command(program).args(words).uid(61_234).gid(group).output().unwrap())
    };
    let (look, change) = ("crm_node -n", "attrd_updater -n x -U 1");
    let nobody = 61_234;
    assert_eq!(tool(look, operators), (Some(0), "alice\n".to_owned(), String::new()));
    assert_eq!(tool(change, operators).0, Some(0));
    assert_eq!(tool(look, watchers).0, Some(0));
    for (line, group) in [(change, watchers), (look, nobody), (change, nobody)] {
        let (status, out, err) = tool(line, group);
        assert_eq!((status, out.as_str()), (Some(77), ""), "{line}");
        assert!(err.contains(": you are not allowed to do that. Changes need root or membership in"), "{err}");
    }
    node.end();
    let node = Node::start(None, None);
    let output = node.command(node.path().join("crm_node")).arg("-n").uid(nobody).gid(nobody).output().unwrap();
    let (status, _, err) = text(&output);
    assert_eq!(status, Some(77));
    assert!(err.starts_with("crm_node: you are not allowed to use the daemon's socket at "), "{err}");
    node.end();
}

#[test]
fn idle_connections_of_one_user_keep_nobody_else_out() {
    needs::root();
    needs::file("/usr/bin/python3");
    let group = group_id("daemon").unwrap_or_else(|| needs::not_offered("the group 'daemon'"));
    let node = Node::start(None, Some("daemon"));
    let script = "import socket, sys\nheld = [socket.socket(socket.AF_UNIX) for _ in range(300)]\n\
                  for one in held: one.connect(sys.argv[1])\nprint(flush=True)\nsys.stdin.read()";
    let mut holder = Command::new("/usr/bin/python3");
    holder.args(["-c", script]).arg(node.path().join("socket")).uid(61_234).gid(group);
    let mut holder = holder.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
    holder.stdout.take().unwrap().read_exact(&mut [0]).unwrap();
    let ask = |user| text(&node.command(node.path().join("crm_node")).arg("-n").uid(user).gid(group).output().unwrap());
    assert_eq!([ask(0).1, ask(61_235).1], ["alice\n"; 2]);
    pengine_testing::wait_for("refusal", || ask(61_234).2.contains("64 of them are yours").then_some(()));
    holder.wait().unwrap();
    node.end();
}
