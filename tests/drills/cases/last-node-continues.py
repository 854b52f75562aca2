"""The last of three nodes runs the service again, once an administrator has lowered the expected votes.

Situation: n2 and n3 lose power, so n1 stops web. Somebody follows the guide docs/last-node.md.
Right result: n1 fences both, and only then starts web.
Rules: NODE-1 (a lost node is fenced before its services start).
"""

CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n1
"""


def steps(c):
    c.start(web="n1")
    c.may_fence("n2", "n3")
    c.power_off("n2")
    c.power_off("n3")
    c.wait("n1 web stop done", "web keeps running without quorum")
    c.run("n1", "corosync-quorumtool -e 1")
    c.wait_running("web", "n1")
    order = c.seen("n1 (?P<part>fence|web) (?:power reboot n. done|start begins)")
    c.expect(order == ["fence", "fence", "web"], f"wrong steps: {order}")
