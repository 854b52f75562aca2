"""A node that was cut off from storage stays cut off.

Situation: the fence device cuts off storage only. A stop of web fails on n2, so n2 is fenced, but it stays on.
Right result: n2 does not get its storage back, and web runs on n1 undisturbed.
Not judged: the service manager must not restart a daemon that ends for this reason.
Rules: STON-3 (a node that hears of its own fencing does not go on).
"""

SECONDS = 60
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3" cuts=storage meta provides=unfencing
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
property stonith-action=off cluster-recheck-interval=15s
"""


def steps(c):
    c.start(web="n2")
    c.may_fence("n2")
    c.make_fail("n2", "web", "stop")
    c.forbid("n. fence power on n2 begins", "n2 is unfenced")
    c.forbid("n1 web stop begins", "web is disturbed on its new node")
    c.admin("n1", "resource move web n1")
    c.wait("n1 web start done", "web does not start on n1")
    c.watch(40)
