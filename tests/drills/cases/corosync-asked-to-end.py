"""Asking corosync to end does not get the node fenced.

Situation: somebody runs `corosync-cfgtool -H` on n2, which runs web.
Right result: the request is refused, or n2 leaves in order. Either way web runs on a node that is online.
Rules: NODE-46 (the daemon answers corosync's question before a shutdown).
"""

CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
"""


def steps(c):
    c.start(web="n2")
    c.attempt("n2", "corosync-cfgtool -H")
    c.watch(25)
    c.expect(c.online("n1") & set(c.where("web")), "web runs on no node that is online")
