"""Killing the runner in the middle of an operation never runs a service twice.

Situation: the runner of n2 is killed while web starts, and then with the daemon while mail starts. At last it is killed
while db stops.
Right result: each agent is ended, and its operation has failed. web and mail are stopped before they start elsewhere,
and n2 is fenced before db does.
Rules: NODE-66, NODE-1.
"""

NOT_UNDER_PACEMAKER = "Pacemaker has no runner"
SECONDS = 40
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace meta target-role=Stopped
primitive mail ocf:drill:Trace meta target-role=Stopped
primitive db ocf:drill:Trace
location home /web|mail|db/ 100: n2
op_defaults timeout=300s
"""


def steps(c):
    c.start(db="n2")
    c.forbid("n2 (web|mail) start done", "an agent has outlived its runner")
    for service, with_daemon in (("web", False), ("mail", True)):
        c.hold("n2", service, "start")
        c.run("n1", f"crm_resource --resource {service} --meta --delete-parameter target-role")
        c.wait(f"n2 {service} start begins", f"{service} does not start")
        c.kill_runner("n2", with_daemon)
        c.wait(f"n[13] {service} start done", f"{service} does not start elsewhere")
        c.release("n2", service, "start")
        c.watch(2)
    c.hold("n2", "db", "stop")
    c.run("n1", "crm_resource --resource db --move --node n1")
    c.wait("n2 db stop begins", "db does not stop")
    c.may_fence("n2")
    c.launch("n2", "killer", "pkill -KILL -x pengine-runner")
    c.wait("n1 db start done", "db does not start elsewhere")
