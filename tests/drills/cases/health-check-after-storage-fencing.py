"""Two nodes never both tell a load balancer that they have the primary.

Situation: the fence device cuts storage, so a fenced node stays on. Corosync hangs on the primary's node. The others
fence that node, and promote a replica.
Right result: when the new primary answers with 200, the old one does not.
Rules: NODE-85.
"""

import time

NOT_UNDER_PACEMAKER = "Pacemaker has no health checks"
SECONDS = 60
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive disk stonith:fence_drill params pcmk_host_list="n1 n2 n3" label=disk cuts=storage meta provides=unfencing
primitive db ocf:drill:Trace op monitor interval=3s role=Promoted op monitor interval=4s role=Unpromoted
clone dbs db meta promotable=true
property stonith-action=off
"""


def serves(c, node):
    request = "exec 3<>/dev/tcp/127.0.0.1/9664; printf 'GET /primary/db HTTP/1.0\\r\\n\\r\\n' >&3; cat <&3"
    return " 200 " in c.attempt(node, f'timeout 2 bash -c "{request}"').output


def steps(c):
    c.boot(*c.nodes)
    c.start_daemon(*c.nodes, options="--metrics 9664")
    c.wait_online(*c.nodes)
    for node, score in (("n2", 100), ("n1", 50)):
        c.run("n1", f"crm_attribute --node {node} --lifetime reboot --name master-db --update {score}")
    c.wait(lambda: serves(c, "n2"), "n2 does not serve")
    c.settle()
    c.may_fence("n2")
    c.signal("n2", "STOP", "corosync")
    c.wait(lambda: serves(c, "n1"), "n1 does not take over")
    began = time.monotonic()
    if serves(c, "n2"):
        c.happens(lambda: not serves(c, "n2"), within=60)
        c.expect(False, f"n1 and n2 both answer as the primary, for {time.monotonic() - began:.0f} s")
