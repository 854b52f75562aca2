//! A full disk with the daemon's state.

use pengine_control::{Change, Client, ClientError, Lifetime, NodeChange, Refusal, Reply, Request};
use pengine_testing::namespace::Namespace;
use rustix::process::{Pid, Signal, kill_process};

use crate::support::{Home, cib_of, is_idle, resource};

fn change(client: &mut Client, value: &str) -> Result<Reply, ClientError> {
    let change = NodeChange::Attribute { name: "rack".to_owned(), value: Some(value.to_owned()), lifetime: Lifetime::Forever };
    client.ask(&Request::Change { change: Change::Node { node: "alice".to_owned(), change }, dry_run: false })
}

/// EXEC-20: agents of root keep their marks in `/run/resource-agents`, so a full state disk doesn't disturb them.
#[test]
fn services_go_on_and_the_configuration_stays_as_it_is() {
    let home = Home::new(&cib_of(&["web"]));
    let state = home.state().display().to_string();
    let namespace = Namespace::with_processes();
    namespace.run(&format!("mkdir {state} && mount -t tmpfs -o size=2m none {state}")).unwrap();
    let mut daemon = home.start_in(&namespace);
    daemon.status_with_running(&["web"]);
    let first = home.process_of("web");
    daemon.signal(Signal::KILL);
    daemon.wait();
    namespace.run(&format!("cat /dev/zero >{state}/filling; ! echo more >{state}/more")).unwrap();

    let mut daemon = home.start_in(&namespace);
    daemon.status_with_running(&["web"]);
    assert_eq!(home.processes_of("web"), [first]);
    kill_process(Pid::from_raw(first).unwrap(), Signal::KILL).unwrap();
    daemon.status_when("recovery", |status| {
        is_idle(status) && !status.failures.is_empty() && resource(status, "web").role == "Started"
    });
    assert_ne!(home.process_of("web"), first);
    namespace.run("test -s /run/resource-agents/Service-web.pid").unwrap();

    let reply = change(&mut daemon.client(), "1");
    let Err(ClientError::Refused(Refusal::NotSaved { reason, may_return: false })) = &reply else { panic!("{reply:?}") };
    assert!(reason.starts_with("the disk is full; make room for "), "{reason}");
    namespace.run(&format!("rm {state}/filling")).unwrap();
    let reply = change(&mut daemon.client(), "2");
    assert!(matches!(reply, Ok(Reply::Changed { .. })), "{reply:?}");
    daemon.signal(Signal::TERM);
    assert!(daemon.wait().success());
}
