"""A refresh does not take the replica that the minimum keeps on a node in standby.

Situation: all three replicas are needed, and one of their nodes goes into standby. Its daemon crashes.
Then somebody refreshes web.
Right result: no replica stops.
Rules: NODE-90, NODE-93.
"""

NOT_UNDER_PACEMAKER = "Pacemaker keeps no minimum of replicas"
SECONDS = 60
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace params password=old op monitor interval=3s
clone webs web meta clone-max=3 min-available=3
op_defaults timeout=120s
"""


def steps(c):
    c.start(web="n1 n2 n3")
    coordinator, drained, _ = c.coordinator_first()
    c.forbid("n. web stop begins", "a replica stops that the minimum needs")
    c.attempt(coordinator, f"pengine node standby {drained}")
    c.watch(5)
    c.crash_daemon(drained)
    c.watch(5)
    c.run(coordinator, "pengine resource refresh web")
    c.watch(8)
