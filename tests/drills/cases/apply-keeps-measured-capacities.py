"""Applying the file from git keeps the capacities that an agent has measured.

Situation: the stock agent NodeUtilization writes each node's memory into the configuration, so the file has no
capacities. A pipeline applies the same file again, with one more comment on a resource.
Right result: the virtual machines are left alone.
Rules: LANG-12a.
"""

NOT_UNDER_PACEMAKER = "Pacemaker has no such command"
NEEDS = ["/usr/lib/ocf/resource.d/heartbeat/NodeUtilization"]
SECONDS = 40
CANNOT_BEAR = {"busy-site": "the file lacks the other services"}
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive measure ocf:heartbeat:NodeUtilization params utilization_hv_memory=false op monitor interval=60s timeout=60s
clone measures measure
primitive vm1 ocf:drill:Trace utilization host_memory=256 op monitor interval=5s
primitive vm2 ocf:drill:Trace utilization host_memory=256 op monitor interval=5s meta owner=sales
property placement-strategy=balanced
rsc_defaults resource-stickiness=100
"""


def steps(c):
    c.start()
    c.wait(lambda: c.where("vm1") and c.where("vm2"), "the machines don't start")
    c.settle()
    c.mark()
    c.forbid("n. vm. stop begins", "a healthy machine is stopped")
    c.write("git.crm", CONFIG.replace("owner=sales", "owner=support"))
    c.run("n1", "pengine configure apply /srv/git.crm --wait")
    c.watch(5)
