"""After a power cut, the wait for the last primary lasts until its daemon has joined, and not only its corosync.

Situation: all nodes lose power. n1, the primary, boots late, and its daemon starts 10 s after its corosync.
Right result: no replica is promoted, and n1 becomes the primary again.
Rules: NODE-83 (the wait for the last primary).
"""

NOT_UNDER_PACEMAKER = "Pacemaker does not wait for the last primary"
SECONDS = 70
CONFIG = """
node 1: n1 attributes master-db=1001
node 2: n2 attributes master-db=1000
node 3: n3 attributes master-db=990
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive db ocf:drill:pgsqlms op monitor interval=3s role=Promoted op monitor interval=4s role=Unpromoted
clone dbs db meta promotable=true notify=true
"""
AGENTS = {"pgsqlms": '#!/bin/sh\nexec /usr/lib/ocf/resource.d/drill/Trace "$@"\n'}


def steps(c):
    c.start(db="n1 n2 n3")
    c.power_off(*c.nodes)

    c.mark()
    c.may_fence("n1")
    c.forbid("n[23] db promote begins", "a replica is promoted while the last primary is still booting")
    c.boot("n2", "n3")
    c.start_daemon("n2", "n3")
    c.wait_running("db", "n2", "n3")
    c.settle()
    c.boot("n1")
    c.watch(10)
    c.start_daemon("n1")
    c.wait("n1 db promote done", "the last primary is not promoted")
