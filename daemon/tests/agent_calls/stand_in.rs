//! A simulated daemon with one answer to each kind of request.

use std::io::{BufRead, BufReader, Write};
use std::os::unix::net::{UnixListener, UnixStream};
use std::path::PathBuf;
use std::thread;

use pengine_control::{
    AgentAnswer, AgentRequest, Change, CibChange, ClusterStatus, Event, Happening, NodeChange, NodeName, NodeStatus, NodeValue,
    Refusal, Reply, Request, TransitionState, TransitionStatus, Version,
};

pub const CIB: &str = r#"<cib validate-with="pacemaker-4.0" crm_feature_set="3.20.5" admin_epoch="0" epoch="7" num_updates="3" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config/>
    <nodes><node id="1" uname="alice"/><node id="2" uname="bob"/></nodes>
    <resources>
      <clone id="dbs">
        <meta_attributes id="dbs-meta"><nvpair id="dbs-promotable" name="promotable" value="true"/></meta_attributes>
        <primitive id="db" class="ocf" provider="heartbeat" type="pgsql"/>
      </clone>
    </resources>
    <constraints/>
  </configuration>
  <status>
    <node_state id="1" uname="alice" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1"><instance_attributes id="status-1">
        <nvpair id="status-1-cookie" name="rmq-node-attr-rabbit" value="rabbit@alice"/>
      </instance_attributes></transient_attributes>
      <lrm id="1"><lrm_resources><lrm_resource id="db" class="ocf" provider="heartbeat" type="pgsql">
        <lrm_rsc_op id="db_last_0" operation_key="db_promote_0" operation="promote" call-id="7" rc-code="0" op-status="0"
          interval="0" exec-time="42" crm_feature_set="3.20.5" transition-key="1:1:0:x" transition-magic="0:0;1:1:0:x"/>
      </lrm_resource></lrm_resources></lrm>
    </node_state>
    <node_state id="2" uname="bob" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="2"><instance_attributes id="status-2">
        <nvpair id="status-2-cookie" name="rmq-node-attr-rabbit" value="rabbit@bob"/>
      </instance_attributes></transient_attributes>
    </node_state>
  </status>
</cib>
"#;

/// Starts a daemon that listens until the folder of its socket is gone.
pub struct StandIn {
    _folder: tempfile::TempDir,
    pub socket: PathBuf,
}

impl StandIn {
    pub fn start() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let socket = folder.path().join("socket");
        let listener = UnixListener::bind(&socket).unwrap();
        thread::spawn(move || {
            for stream in listener.incoming() {
                let stream = stream.unwrap();
                thread::spawn(move || serve(&stream));
            }
        });
        Self { _folder: folder, socket }
    }
}

fn serve(stream: &UnixStream) {
    for line in BufReader::new(stream).lines() {
        let Ok(line) = line else { return };
        let reply = reply(serde_json::from_str(&line).unwrap());
        writeln!(&*stream, "{}", serde_json::to_string(&reply).unwrap()).unwrap();
        if reply == Reply::Following {
            let what = Happening::Succeeded { key: "reboot of bob".to_owned(), node: "alice".to_owned(), took_ms: 1 };
            writeln!(&*stream, "{}", serde_json::to_string(&Event { at: 1, what }).unwrap()).unwrap();
        }
    }
}

fn reply(request: Request) -> Reply {
    match request {
        Request::Cib { section: Some(section) } if section == "fence_history" => {
            let xml = r#"<fence_history><fence_event action="reboot" target="carol" origin="alice"/></fence_history>"#;
            Reply::Cib { xml: xml.to_owned(), version: Version::default() }
        }
        Request::Cib { .. } => {
            Reply::Cib { xml: CIB.to_owned(), version: Version { epoch: 7, num_updates: 3, ..Version::default() } }
        }
        Request::Change { change: Change::Cib(CibChange::Replace { base: Some(base), .. }), .. } if base.epoch != 7 => {
            Reply::Refused(Refusal::Stale { base, present: Version { epoch: 7, ..Version::default() } })
        }
        Request::Change { change: Change::Node { node, change: NodeChange::Fence }, .. } if node != "bob" => {
            Reply::Refused(Refusal::Unknown { what: "node".to_owned(), id: node, known: "alice, bob".to_owned() })
        }
        Request::Fence { node, .. } => {
            reply(Request::Change { change: Change::Node { node, change: NodeChange::Fence }, dry_run: false })
        }
        Request::AwaitCluster => reply(Request::Agent(AgentRequest::Nodes)),
        Request::Change { .. } | Request::Refresh { .. } | Request::RestartOn { .. } => {
            Reply::Changed { version: Version::default() }
        }
        Request::FailResource { .. } | Request::SetMatchingAttributes { .. } | Request::ReleaseAttributes => {
            Reply::Agent(AgentAnswer::Done)
        }
        Request::Directories => reply(Request::Status),
        Request::Agent(request) => Reply::Agent(agent_answer(&request)),
        Request::Status => Reply::Status(Box::new(status())),
        Request::Health => Reply::Health(Box::default()),
        Request::Follow => Reply::Following,
        _ => Reply::Refused(Refusal::ShuttingDown),
    }
}

fn agent_answer(request: &AgentRequest) -> AgentAnswer {
    let node = |name: &str, id: &str, online| NodeName { name: name.to_owned(), id: id.to_owned(), online };
    match request {
        AgentRequest::Nodes => {
            AgentAnswer::Nodes { nodes: vec![node("alice", "1", true), node("bob", "2", true)], have_quorum: true }
        }
        AgentRequest::Locate { .. } => AgentAnswer::Active { nodes: vec![("alice".to_owned(), true), ("bob".to_owned(), false)] },
        request if request.needs_write() => AgentAnswer::Done,
        _ => AgentAnswer::Values { values: vec![NodeValue { node: "alice".to_owned(), value: "7".to_owned() }] },
    }
}

fn status() -> ClusterStatus {
    let node = |name: &str, dc| NodeStatus {
        name: name.to_owned(),
        online: true,
        standby: false,
        maintenance: false,
        dc,
        unclean: false,
    };
    ClusterStatus {
        nodes: vec![node("alice", true), node("bob", false)],
        transition: TransitionStatus {
            state: TransitionState::Idle,
            running: vec!["reboot of carol on alice".to_owned()],
            ..TransitionStatus::default()
        },
        ..ClusterStatus::default()
    }
}
