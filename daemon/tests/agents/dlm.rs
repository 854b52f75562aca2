//! Our agent for the lock manager, with stand-ins for DLM's programs and for the kernel.

use std::fs;
use std::os::unix::fs::symlink;

use pengine_testing::namespace::Namespace;
use pengine_testing::needs;

const AGENT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/agents/resource.d/pengine/Dlm");

#[test]
fn the_lock_manager_needs_fencing_and_never_leaves_lockspaces_behind() {
    needs::programs(&["pidof", "pkill"]);
    let namespace = Namespace::with_processes();
    let folder = tempfile::tempdir().unwrap();
    let programs = folder.path().display();
    for program in ["modprobe", "mountpoint"] {
        symlink("/bin/true", folder.path().join(program)).unwrap();
    }
    let stand_in = |name: &str, script: &str| {
        namespace.run(&format!("cd {programs} && printf '#!/bin/sh\\n{script}' >{name} && chmod +x {name}")).unwrap()
    };
    stand_in("dlm_tool", "echo stateful_merge_wait=0");
    fs::create_dir(folder.path().join("real")).unwrap();
    fs::copy("/bin/sleep", folder.path().join("real/dlm_controld")).unwrap();
    let daemon = format!("#!/bin/sh\n{programs}/real/dlm_controld 600 >/dev/null 2>&1 &\nsleep 0.2\n");
    fs::write(folder.path().join("dlm_controld"), daemon).unwrap();
    let machine = "mount -t tmpfs none /sys/kernel && mount -t tmpfs none /etc && mkdir /etc/dlm /sys/kernel/dlm";
    namespace.run(&format!("chmod +x {programs}/dlm_controld && {machine}")).unwrap();
    let agent = |action: &str| namespace.run(&format!("PATH={programs}:$PATH {AGENT} {action} 2>&1; echo $?")).unwrap();

    stand_in("crm_attribute", "echo false");
    for (configuration, refusal) in [("enable_fencing=0", "remove enable_fencing=0"), ("", "set fencing-enabled=true")] {
        namespace.run(&format!("echo '{configuration}' >/etc/dlm/dlm.conf")).unwrap();
        assert!(agent("start").contains(refusal), "{configuration}");
    }
    for name in ["allow_fencing_disabled", "allow_stonith_disabled"] {
        assert!(agent("meta-data").contains(&format!(r#"<parameter name="{name}">"#)), "{name}");
        let allowed = format!("OCF_RESKEY_{name}=true PATH={programs}:$PATH {AGENT} start");
        assert_eq!((namespace.run(&allowed).unwrap(), agent("stop")), (String::new(), "0\n".to_owned()));
    }
    stand_in("crm_attribute", "exit 105");
    let life = ["monitor", "start", "monitor", "stop", "monitor"].map(agent);
    assert_eq!(life, ["7\n", "0\n", "0\n", "0\n", "7\n"]);

    assert_eq!(agent("start"), "0\n");
    for (script, reason) in [("echo stateful_merge_wait=1", "stateful merge"), ("exit 1", "doesn't answer")] {
        stand_in("dlm_tool", script);
        let answer = agent("monitor");
        assert!(answer.contains(reason) && answer.ends_with("\n1\n"), "{answer}");
    }
    assert_eq!(agent("stop"), "0\n");

    // The failed stop gets the node fenced.
    namespace.run("mkdir /sys/kernel/dlm/shared").unwrap();
    for action in ["monitor", "stop", "start"] {
        assert!(agent(action).ends_with("the kernel still has lockspaces; reboot this node\n1\n"), "{action}");
    }
}
