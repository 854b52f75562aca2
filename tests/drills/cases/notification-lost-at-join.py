"""Instances hear of a promotion although a node joins in the middle of it.

Situation: db is being promoted on n2, slowly. Meanwhile n3, which may not run db, joins.
Right result: the instances on n1 and n2 both get post-promote.
Rules: NODE-31 (a join cancels no post notification), NODE-24 (agents run to their end).
"""

CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive db ocf:drill:Trace op promote interval=0 timeout=120s
clone dbs db meta promotable=true notify=true
location not-on-n3 dbs -inf: n3
"""


def steps(c):
    c.start(db="n1 n2")
    c.stop_daemon("n3")
    c.hold("n2", "db", "promote")
    c.run("n2", "crm_attribute --node n2 --lifetime reboot --name master-db --update 10")
    c.wait("n2 db promote begins", "db is not promoted")
    c.start_daemon("n3")
    c.happens(lambda: "n3" in c.online("n1"), within=40)  # the cluster may let n3 wait for the promotion
    c.watch(8)
    c.release("n2", "db", "promote")
    for node in ("n1", "n2"):
        c.wait(f"{node} db post-promote done", f"db on {node} gets no post-promote", within=30)
    c.wait_online(*c.nodes)
