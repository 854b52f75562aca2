"""Agents get the daemon's variables, and find the marks that they left under another caller.

Situation: somebody starts a Dummy by hand, and then the daemon with a variable of their own and one of systemd.
Right result: the cluster finds the Dummy running.
Resource and fence agents get only the first variable, and the locale C.
Rules: EXEC-20 (HA_RSCTMP keeps its default), EXEC-21 (agents inherit variables), EXEC-17 (the variables of OCF).
"""

NODES = 1
CONFIG = """
node 1: n1
primitive power stonith:fence_telling params pcmk_host_list=n1
primitive app ocf:drill:Telling params level=3 op start interval=0 timeout=25s
primitive marked ocf:heartbeat:Dummy meta is-managed=false
"""
TELL = '{ env; echo "charmap=$(locale charmap)"; }'
AGENTS = {
    "Telling": f"""#!/bin/sh
[ "$1" != start ] || {TELL} >/srv/resource.variables
exec /usr/lib/ocf/resource.d/drill/Trace "$@"
""",
    "fence_telling": f"""#!/bin/sh
[ $# != 0 ] || input=$(cat)
case $input in *action=monitor*) {TELL} >/srv/fence.variables ;; esac
echo "$input" | fence_drill "$@"
""",
}
OCF = {
    "OCF_ROOT": "/usr/lib/ocf",
    "OCF_RESOURCE_INSTANCE": "app",
    "OCF_RESOURCE_PROVIDER": "drill",
    "OCF_RESOURCE_TYPE": "Telling",
    "OCF_RESKEY_level": "3",
    "OCF_RESKEY_CRM_meta_timeout": "25000",
}


def steps(c):
    c.boot("n1")
    c.run("n1", "mkdir /run/resource-agents")
    c.run("n1", "OCF_ROOT=/usr/lib/ocf OCF_RESOURCE_INSTANCE=marked /usr/lib/ocf/resource.d/heartbeat/Dummy start")
    c.start_daemon("n1", variables="CLOUD_REGION=north NOTIFY_SOCKET=/run/drill/notify")
    c.wait_running("app", "n1", within=120)
    c.wait(lambda: c.read("fence.variables"), "the fence agent is not called")
    c.settle()
    c.expect("n1" in c.run("n1", "crm_resource --resource marked --locate"), "the Dummy is not found running")
    for agent, own in (("fence", {}), ("resource", OCF)):
        found = dict(line.partition("=")[::2] for line in c.read(f"{agent}.variables").splitlines())
        if c.under_pacemaker and agent == "fence":  # it hides this variable from resource agents only
            found.pop("NOTIFY_SOCKET", None)
        for name, value in ({"CLOUD_REGION": "north", "NOTIFY_SOCKET": None} | own).items():
            c.expect(found.get(name) == value, f"the {agent} agent has {name}={found.get(name)} instead of {value}")
        c.expect(found["charmap"] == "ANSI_X3.4-1968", f"the {agent} agent has another locale than C")
